# SPDX-License-Identifier: Apache-2.0
"""The results of scanning an approver's drives and folders."""

from dataclasses import dataclass, field
from pathlib import Path

from approver_gui.flows.approving.request_list import ListedRequest
from approver_gui.text import Sentence
from approver_gui.tokens.content import RejectionScope
from approver_gui.tokens.rejection import RejectionFile


@dataclass(frozen=True, slots=True)
class ReceiptOnDrive:
    """An unverified receipt file. It compares equal for as long as the file is unchanged."""

    path: Path
    digest: str  # of its token, in hex
    stamp: tuple[int, ...]
    payload_name: str = ""
    scope: RejectionScope = field(default=RejectionScope(""), compare=False)  # of its sheet


@dataclass(frozen=True, slots=True)
class InboxFiles:
    """The listed files of one or more folders, and a message for each that is not listed."""

    rows: tuple[ListedRequest, ...] = ()
    receipts: tuple[ReceiptOnDrive, ...] = ()
    problems: tuple[Sentence, ...] = ()
    rejections: tuple[tuple[Path, RejectionFile], ...] = ()  # unverified, by anyone
