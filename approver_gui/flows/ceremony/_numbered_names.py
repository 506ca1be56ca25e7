# SPDX-License-Identifier: Apache-2.0
"""Warnings about new files that get a number, because older files have their usual names.

No file is ever replaced, so a script that takes the usual name gets the older file.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from pathlib import Path
from typing import NamedTuple

from approver_gui.flows.ceremony.batch import BatchFileStatus
from approver_gui.flows.ceremony.operations import SignPayload
from approver_gui.flows.ceremony.receipts import ENDING
from approver_gui.flows.ceremony.signatures import OutputForm, payload_name, propose_name
from approver_gui.text import Sentence, say

_MAX_NAMED = 10


class NumberedName(NamedTuple):
    """The name that an older file has, and the name that the new file got instead."""

    usual: str
    saved: str


def result_name(operation: SignPayload) -> str:
    """Return the usual name of an operation's result in a folder, before it is signed."""
    header = b""
    if operation.output is OutputForm.PEM:
        from approver_gui.pki.drafts import DraftKind, read_draft

        headers = {
            DraftKind.CSR: b"-----BEGIN CERTIFICATE REQUEST-----",
            DraftKind.CRL: b"-----BEGIN X509 CRL-----",
        }
        draft = read_draft(operation.payload.given_bytes or b"")
        header = headers.get(draft.kind, b"") if draft else b""
    return propose_name(operation.payload.name, operation.output, artefact=header)


def receipt_name(name: str) -> str:
    """Return the usual name of the receipt that is saved next to a file."""
    return f"{payload_name(name) or name}{ENDING}"


def part_receipt_names(name: str, parts: int) -> list[str]:
    """Return the usual names of the receipts that are saved next to a transaction."""
    if parts == 1:
        return [receipt_name(name)]
    return [receipt_name(f"{name}.{part}") for part in range(1, parts + 1)]


def if_numbered(saved: Path | None, usual_names: Collection[str]) -> Iterator[NumberedName]:
    """Yield a file's names if it was saved under one of the usual names with a number."""
    if saved is None or saved.name in usual_names:
        return
    for number in re.finditer(r"-[0-9]+(?=\.)", saved.name):
        usual = saved.name[: number.start()] + saved.name[number.end() :]
        if usual in usual_names:
            yield NumberedName(usual, saved.name)
            return


def numbered_results(files: Iterable[BatchFileStatus]) -> Iterator[NumberedName]:
    """Yield the numbered names of a batch's results and receipts. No folder is read."""
    for file in files:
        if file.item.saved and file.receipt and file.receipt.forms:
            name = file.item.wish.payload.name
            artefact = file.receipt.forms.artefact
            usual_names = {propose_name(name, form, artefact=artefact) for form in OutputForm}
            yield from if_numbered(file.item.saved, usual_names)
            yield from if_numbered(
                file.item.saved_receipt, [receipt_name(file.item.saved.name)]
            )


def in_use_words(names: Sequence[str]) -> Sentence:
    """Return the warning for names that are in use before anything is saved."""
    message = say(
        "{count} older files already have the usual names: {names}. They will not be replaced,"
        " so the new files will get a number."
    )
    return message.put(count=len(names), names=_listed(names))


def numbered_words(names: Sequence[NumberedName]) -> Sentence:
    """Return the warning for files that were saved with a number."""
    message = say(
        "{count} older files still have the usual names: {older}. Use the new files instead:"
        " {new}."
    )
    older = _listed([name.usual for name in names])
    new = _listed([name.saved for name in names])
    return message.put(count=len(names), older=older, new=new)


def _listed(names: Sequence[str]) -> tuple[str | Sentence, ...]:
    if len(names) <= _MAX_NAMED:
        return tuple(names)
    return (*names[:_MAX_NAMED], say("and {count} more").put(count=len(names) - _MAX_NAMED))
