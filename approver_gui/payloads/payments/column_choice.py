# SPDX-License-Identifier: Apache-2.0
"""A choice of columns, which a key profile can store without loading the table reader."""

from dataclasses import dataclass
from typing import Annotated

from approver_gui.parsing.records import Omitted


@dataclass(frozen=True, slots=True)
class ColumnChoice:
    """Column indexes by role. None means that the columns are found automatically."""

    name: tuple[int, ...] | None = None  # Several columns are joined.
    accounts: tuple[int, ...] | None = None
    amount: tuple[int, ...] | None = None
    date: tuple[int, ...] | None = None
    bank: Annotated[tuple[int, ...] | None, Omitted(None)] = None  # Several are joined.
