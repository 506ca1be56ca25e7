# SPDX-License-Identifier: Apache-2.0
"""Which files form one hand-over, and so share one set of comparison words.

The coordinator applies the rule to a batch, and the approver to a folder. It uses only the
sheets, so neither a clock nor a decision changes the result.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from datetime import datetime

from approver_gui.tokens.content import content_digest
from approver_gui.tokens.sheet import OperationRequest


@dataclass(frozen=True, slots=True)
class FileWords:
    """What two people compare for one file of a hand-over."""

    name: str
    digest: bytes  # from ``codec.comparison_digest``
    token_start: str = ""  # for an approver who has no sheet


def hand_over[T](files: Iterable[T], sheet_of: Callable[[T], OperationRequest]) -> list[T]:
    """Return the files of the latest hand-over, given the requests or the tokens of a batch.

    Each file counts with its newest sheet, even if it has been signed or rejected. It does not
    count if that sheet had expired before the last one was created.
    """
    sheets = [(file, sheet_of(file)) for file in files]
    newest: dict[tuple[str, str], datetime] = {}
    for _file, sheet in sheets:
        subject = _subject(sheet)
        newest[subject] = max(sheet.made_at, newest.get(subject, sheet.made_at))
    last = max(newest.values(), default=None)
    return [
        file
        for file, sheet in sheets
        if sheet.made_at == newest[_subject(sheet)]
        if last and (last == sheet.made_at or last < sheet.valid_until)
    ]


def can_share_batch(first: OperationRequest, second: OperationRequest) -> bool:
    """Return whether both are tokens, or both requests, of one requester, key and reason."""
    if any(sheet.payload is None or sheet.is_transaction for sheet in (first, second)):
        return False
    return _batch_fields(first) == _batch_fields(second)


def _batch_fields(sheet: OperationRequest) -> tuple[object, ...]:
    return bool(sheet.token), sheet.cluster, sheet.key, sheet.requester.lower(), sheet.reason


def _subject(sheet: OperationRequest) -> tuple[str, str]:
    return content_digest(sheet), sheet.payload.name if sheet.payload else ""
