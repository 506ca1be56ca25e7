# SPDX-License-Identifier: Apache-2.0
"""Warnings about new files that get a number, because older files have their usual names.

No file is ever replaced, so a script that takes the usual name gets the older file.
"""

import re
from collections.abc import Collection, Iterator, Sequence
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


def numbered_results(files: Sequence[BatchFileStatus]) -> Iterator[NumberedName]:
    """Yield the names that older files kept from a batch's results. No folder is read."""
    own = {path for file in files for path in (file.item.saved, file.item.saved_receipt)}
    for file in files:
        saved = file.item.saved
        if saved and file.receipt and file.receipt.forms:
            name = file.item.wish.payload.name
            artefact = file.receipt.forms.artefact
            usual_names = {propose_name(name, form, artefact=artefact) for form in OutputForm}
            names = (
                *if_numbered(saved, usual_names),
                *if_numbered(file.item.saved_receipt, [receipt_name(saved.name)]),
            )
            # Two drafts, such as root.der and root.tbs, can have the same usual name.
            yield from (it for it in names if saved.with_name(it.usual) not in own)


def in_use_words(names: Sequence[str]) -> Sentence:
    """Return the warning for names that are in use before anything is saved."""
    message = say(
        "{count} older files already have the usual names: {names}. They will not be replaced,"
        " so the new files will get a number."
    )
    return message.put(count=len(names), names=_listed(names, _MAX_NAMED))


def numbered_words(names: Sequence[NumberedName], limit: int = _MAX_NAMED) -> Sentence:
    """Return the warning for files that were saved with a number, naming up to ``limit``."""
    message = say(
        "{count} older files had the usual names: {older}. The new files were saved as {new}."
    )
    older = _listed([name.usual for name in names], limit)
    new = _listed([name.saved for name in names], limit)
    return message.put(count=len(names), older=older, new=new)


def _listed(names: Sequence[str], limit: int) -> tuple[str | Sentence, ...]:
    if len(names) <= limit:
        return tuple(names)
    return (*names[:limit], say("and {count} more").put(count=len(names) - limit))
