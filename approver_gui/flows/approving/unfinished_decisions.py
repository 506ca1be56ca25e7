# SPDX-License-Identifier: Apache-2.0
"""The file that lets the steps after a decision be completed if they were interrupted.

It has the token, sheet and payload, because their drive may be gone by then. It is written just
before the stored reply, and deleted as soon as the history is up to date.
"""

from dataclasses import dataclass, field
from pathlib import Path

from approver_gui.flows.approving.files.related_files import (
    AttachedSheet,
    RelatedFiles,
    preview_for,
)
from approver_gui.parsing import records
from approver_gui.payloads.preview import MAX_DRAWN_BYTES, PayloadPreview
from approver_gui.tokens import codec, operation_file
from approver_gui.tokens.request_file import ReviewRequest
from approver_gui.tokens.sheet import OperationRequest, PayloadFacts

UNFINISHED_FORMAT = "approver-gui/unfinished/1"


@dataclass(frozen=True, slots=True)
class _UnfinishedDecision:
    token: bytes = field(repr=False)  # or the request
    sheet: bytes = field(repr=False)  # empty for a request
    seen: PayloadFacts
    payload: bytes | None = field(repr=False)  # only the start of a large one
    replaced: frozenset[str]


def dump_unfinished(token: codec.Token, attached: AttachedSheet) -> bytes:
    unfinished = _UnfinishedDecision(
        codec.dump(token),
        b"" if isinstance(token, ReviewRequest) else operation_file.dump(attached.file),
        attached.seen,
        attached.preview.raw if attached.preview else None,
        attached.replaced,
    )
    return records.dump(unfinished, format=UNFINISHED_FORMAT)


def parse_unfinished(path: Path, untrusted: bytes) -> RelatedFiles:
    """Return the files that were decided on. Raises ValueError or TokenFileError."""
    unfinished = records.load(_UnfinishedDecision, untrusted, format=UNFINISHED_FORMAT)
    token = codec.parse(unfinished.token)
    if isinstance(token, ReviewRequest):
        file = token.as_sheet
    else:
        file = operation_file.parse_operation(unfinished.sheet)
    preview = None if unfinished.payload is None else _preview(file.sheet, unfinished.payload)
    attached = AttachedSheet(
        path, file, unfinished.seen, preview=preview, replaced=unfinished.replaced
    )
    return RelatedFiles(path, token, attached)


def _preview(sheet: OperationRequest, data: bytes) -> PayloadPreview:
    from approver_gui.payloads.readers import build_large_preview

    if sheet.payload and sheet.payload.size > MAX_DRAWN_BYTES:
        return build_large_preview(data, sheet.payload.size)
    return preview_for(sheet, data)
