# SPDX-License-Identifier: Apache-2.0
"""An operation's token, sheet and payload, as an approver has received them."""

__lazy_modules__ = [
    "approver_gui.flows.approving.draft_titles",
    "approver_gui.payloads.preview",
    "approver_gui.tokens.statements",
]

from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING

from approver_gui.flows.approving.draft_titles import draft_title, is_named_after_title
from approver_gui.payloads.preview import Coverage
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import Sentence, say
from approver_gui.tokens.codec import (
    Token,
    combined_digest,
    comparison_digest,
    digests,
    is_altered,
)
from approver_gui.tokens.rejection import Rejection
from approver_gui.tokens.sheet import OperationRequest, PayloadFacts, SheetFile
from approver_gui.tokens.statements import headline

if TYPE_CHECKING:
    from approver_gui.coins.networks import AssetNames
    from approver_gui.flows.approving.corrections import Correction
    from approver_gui.flows.approving.history_types import ApprovedCrl, Comparison, SavedColumns
    from approver_gui.payloads.history.comparing import StoredFacts
    from approver_gui.payloads.preview import CrlFacts, PayloadPreview


@dataclass(frozen=True, slots=True)
class TransactionPart:
    """One of the tokens of a transaction, with its sheet."""

    path: Path
    token: ServiceToken = field(repr=False)
    sheet_path: Path
    file: SheetFile = field(repr=False)
    several: int  # the number of different sheets for this token


@dataclass(frozen=True, slots=True)
class AttachedSheet:
    """A token's sheet and the result of searching for its payload."""

    path: Path
    # includes the signatures from all copies in the folder
    file: SheetFile = field(repr=False)
    seen: PayloadFacts
    payload: Path | None = None
    # built from exactly the bytes whose digest was compared
    preview: PayloadPreview | None = field(default=None, repr=False)
    several: int = 1  # the number of different sheets for this token
    # the comparison with earlier payloads; None if it was not run
    compared: Comparison | None = field(default=None, repr=False)
    key_name: str = ""  # set if earlier approvals confirm this name for the key reference
    sole_key_name: str = ""  # ``key_name``, if it cannot be mistaken for another key
    is_own_copy: bool = False  # whether the approver located ``payload`` themselves
    # Set by ``judge`` for the draft of a CRL. Older versions stored only ``StoredFacts``.
    last_crl: ApprovedCrl | StoredFacts | None = field(default=None, repr=False)
    # the tokens for a transaction's other signatures, which are decided together with this one
    other_parts: tuple[TransactionPart, ...] = field(default=(), repr=False)
    # further tokens for signatures that already have one
    spare_tokens: tuple[TransactionPart, ...] = field(default=(), repr=False)
    # the content digests of the requests that this one replaces, and is not compared with
    replaced: frozenset[str] = frozenset()
    # the content digests of the files that the approver now calls different payments
    different: frozenset[str] = frozenset()
    asset_names: AssetNames | None = None  # from the key's profile, for a transaction
    saved_columns: tuple[SavedColumns, ...] = ()  # the profile's, once they have been applied

    @property
    def crl(self) -> CrlFacts | None:
        """The payload's facts if it is the draft of a CRL, otherwise None."""
        return self.preview.draft.crl if self.preview and self.preview.draft else None

    @property
    def correction(self) -> Correction | None:
        """The comparison with the payment file that this one corrects, if there is one."""
        return self.compared.correction if self.compared else None

    @property
    def is_last_crl(self) -> bool:
        """Whether the payload is identical to the last approved CRL."""
        payload = self.file.sheet.payload
        return bool(payload and self.last_crl and payload.sha256 == self.last_crl.sha256)


@dataclass(frozen=True, slots=True)
class RelatedFiles:
    """The token, sheet and payload found for a file that the user opened."""

    path: Path
    token: Token
    attached_sheet: AttachedSheet | None = None
    misfit: str = ""  # the name of a file that is named like this token's sheet but is not
    # why ``misfit`` cannot be parsed; None if it is the sheet of another token
    why: Sentence | None = None
    strays: tuple[str, ...] = ()  # names of unrelated files, most similar first
    limits: tuple[Sentence, ...] = ()  # what the search of the folder has left out
    rejections: tuple[Rejection, ...] = ()  # the operation's, unverified, from its folder
    answered: frozenset[Rejection] = frozenset()  # those whose author approved a later token
    is_withdrawn: bool = False  # according to an unsigned notice in its folder
    folder_stamp: int = field(default=0, compare=False)  # from when these claims were read
    original_digest: bytes = b""  # of an altered token, if a sheet in its folder gives it
    original_scope: frozenset[str] = frozenset()  # the digests of that sheet's rejection scope

    @property
    def belonging(self) -> tuple[Path, ...]:
        """The paths of the other files that the decision on this token also covers.

        These are its sheet and payload, and a transaction's other tokens and their sheets. The
        approver's own copy of the payload is not included.
        """
        attached = self.attached_sheet
        if attached is None:
            return ()
        others = (
            path for part in attached.other_parts for path in (part.path, part.sheet_path)
        )
        if attached.payload is None or attached.is_own_copy:
            return (attached.path, *others)
        return (attached.path, attached.payload, *others)

    @property
    def other_parts(self) -> tuple[RelatedFiles, ...]:
        """The files of a transaction's other tokens. They share this token's payload.

        An altered token has no sheet, because none describes what its signature would approve.
        """
        if (attached := self.attached_sheet) is None or not attached.other_parts:
            return ()
        shared = replace(attached, other_parts=(), spare_tokens=())
        parts = []
        for part in attached.other_parts:
            sheet = replace(shared, path=part.sheet_path, file=part.file, several=part.several)
            parts.append(
                RelatedFiles(part.path, part.token, None if is_altered(part.token) else sheet)
            )
        return tuple(parts)

    @property
    def all_digests(self) -> tuple[str, ...]:
        """The digests of this token and of its transaction's other tokens, in hex."""
        others = self.attached_sheet.other_parts if self.attached_sheet else ()
        tokens = (self.token, *(part.token for part in others))
        return tuple(digest.hex() for token in tokens for digest in digests(token))

    @property
    def in_order(self) -> tuple[TransactionPart, ...]:
        """All tokens of the transaction, including this one, sorted by part number.

        The tuple is empty if the token is not part of a transaction.
        """
        token = self.token
        attached = self.attached_sheet
        if not (isinstance(token, ServiceToken) and attached):
            return ()
        own = TransactionPart(self.path, token, attached.path, attached.file, attached.several)
        parts = (own, *attached.other_parts) if attached.file.sheet.is_transaction else ()
        return tuple(sorted(parts, key=lambda part: part.file.sheet.part))

    @property
    def comparison_digest(self) -> bytes:
        """The digest from which the comparison words are derived.

        For a transaction, the digest covers all its tokens.
        """
        if parts := self.in_order:
            return combined_digest([comparison_digest(part.token, part.file) for part in parts])
        return comparison_digest(
            self.token, self.attached_sheet.file if self.attached_sheet else None
        )


def preview_for(sheet: OperationRequest, untrusted: bytes) -> PayloadPreview:
    """Preview a sheet's payload. A transaction is read with the sheet's key and network."""
    if not sheet.is_transaction:
        from approver_gui.payloads.readers import build_digest_preview, build_preview

        if sheet.signs_digest:
            return build_digest_preview(untrusted)
        return build_preview(untrusted)
    from approver_gui.coins.transactions import preview_transaction

    return preview_transaction(
        untrusted, sheet.argument("public_key"), sheet.argument("network")
    )


def question(attached_sheet: AttachedSheet) -> Sentence:
    """Return the headline, with a remark if the payload's content cannot be shown."""
    summary = _summary(attached_sheet.preview)
    if attached_sheet.preview and attached_sheet.preview.coverage is Coverage.NONE:
        summary = say("{kind} (content not shown)").format(kind=summary)
    sheet = attached_sheet.file.sheet
    if (
        summary
        and sheet.payload
        and is_named_after_title(sheet.payload.name, attached_sheet.preview)
    ):
        # The file name would only repeat the summary.
        values = dict(headline(sheet, None, attached_sheet.key_name).values)
        what = summary
        if attached_sheet.preview and attached_sheet.preview.comparable_facts.kind == "crl":
            what = say("{what} ({detail})").format(
                what=draft_title(attached_sheet.preview), detail=summary
            )
        if not sheet.is_transaction:
            return say("Sign {payload} with {key}?").format(payload=what, key=values["key"])
    return headline(sheet, summary, attached_sheet.key_name)


def recorded_question(attached_sheet: AttachedSheet) -> str:
    """Return the sheet's headline in the form that is recorded in the journal.

    The wording is the same as in entries written by earlier versions.
    """
    return str(headline(attached_sheet.file.sheet, _summary(attached_sheet.preview)))


def _summary(preview: PayloadPreview | None) -> Sentence | None:
    return (preview.summary or preview.kind) if preview else None
