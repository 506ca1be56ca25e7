# SPDX-License-Identifier: Apache-2.0
"""The objections to a payment file or CRL that conflicts with one that was signed earlier.

A key is identified by its public key, so no other cluster's key or rehearsal is confused with
it. An execution counts from its start, unless it was refused or settled as not done. That stays
true after a reset of the policy, so the journals that were set aside are read too. The
files that other computers have had signed count once their receipts are stored.
"""

import hashlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING

from approver_gui.flows.ceremony.operations.kinds import Operation, SignPayload
from approver_gui.flows.ceremony.operations.payload import FileSource, Payload
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.record import ID_DIGITS, index_of
from approver_gui.flows.ceremony.rejections.late_rejections import (
    ExecutionEntries,
    execution_of,
)
from approver_gui.flows.ceremony.transactions import transaction_of
from approver_gui.flows.gate.objections import REPEATS, Clearance, Kind, Objection, decide
from approver_gui.flows.user_files import changing, path_exists
from approver_gui.journal import Entry, Fact, Journal
from approver_gui.keys.pem import public_der
from approver_gui.payloads.preview import CrlFacts, PayloadPreview
from approver_gui.text import Sentence, say, verbatim
from approver_gui.tokens.sheet import OperationRequest

if TYPE_CHECKING:
    from approver_gui.flows.approving.profiles.history_log import HistoryEntry
    from approver_gui.flows.ceremony.signed.signed_history import SignedHistory

FOLDER = "signed"
_DAMAGED = say(
    "This computer's record of signed files is damaged, so a repeated payment file or CRL"
    " number may go unnoticed: {path}"
)


@dataclass(frozen=True, slots=True)
class _SignedFile:
    entry: HistoryEntry
    is_certain: bool  # False if the outcome is unknown, or the signature did not verify
    receipt: Entry | None = None  # set if another computer signed it

    @property
    def ceremony_id(self) -> str:
        return self.entry.heading.content


class SignedFiles:
    """This computer's record of the payment files and CRLs that each key has signed.

    Its methods raise FileAccessError and JournalError.
    """

    def __init__(
        self,
        journal: Journal,
        clock: Callable[[], datetime],
        warn: Callable[[Sentence], object],
        signature_store: SignatureStore | None = None,
        open_sheets: Callable[[bytes], Sequence[OperationRequest]] = lambda _fingerprint: (),
    ) -> None:
        self._journal = journal
        self._clock = clock
        self._warn = warn
        self._signature_store = signature_store
        self._histories: dict[Path, SignedHistory] = {}
        self._damaged: set[Path] = set()  # those that have been reported
        self._open_sheets = open_sheets  # those of other computers that have no receipt here

    def objections(self, operation: Operation, public_pem: bytes | None) -> list[Objection]:
        if not (public_pem and _remembered_preview(operation)):
            return []
        return self.for_key(_fingerprint(public_pem), lambda: operation)

    def for_key(self, fingerprint: bytes, load: Callable[[], Operation]) -> list[Objection]:
        """Like :meth:`objections`, but load the operation only if the key has signed a file."""
        path = self._path(fingerprint)
        sheets = self._open_sheets(fingerprint)
        if not (sheets or path_exists(path) or self._executions.receipts):
            return []
        operation = load()
        if not (
            isinstance(operation, SignPayload) and (preview := _remembered_preview(operation))
        ):
            return []
        payload = operation.payload
        signed = self._signed(path) if path_exists(path) else []
        if crl := _numbered_crl(preview):
            return [*self._crl_objections(payload, crl, signed)]
        signed = sorted(
            (*signed, *self._without_file(payload, preview, path, signed)), key=_signed_at
        )
        found = [*self._payment_objections(payload, preview, path, signed)]
        if len(own := [it for it in signed if not it.receipt]) < len(signed):
            # A colleague's routine must not excuse a repetition of this computer's file.
            found += self._payment_objections(payload, preview, path, own)
        return [*dict.fromkeys((*found, *_sheet_objections(payload, sheets)))]

    def add(self, ceremony_id: str, file: FileSource, public_pem: bytes, at: datetime) -> None:
        """Store a file that another computer has had signed. It counts with its receipt."""
        if preview := _if_remembered(file.preview()):
            path = self._path(_fingerprint(public_pem))
            with changing(path):
                self._history(path).add(ceremony_id, file, preview, at)

    def _without_file(
        self,
        payload: Payload,
        preview: PayloadPreview,
        path: Path,
        signed: Sequence[_SignedFile],
    ) -> Iterator[_SignedFile]:
        """Yield this very file for each of its receipts that was stored without it."""
        stored = {file.ceremony_id for file in signed}
        wanted = {"sha256": payload.sha256.hex(), "fingerprint": path.stem}
        for ceremony_id, receipt in tuple(self._executions.receipts.items()):
            if ceremony_id not in stored and receipt.holds(wanted):
                at = datetime.fromisoformat(receipt.text("issued_at"))
                named = replace(payload, name=receipt.text("file"))
                entry = self._history(path).entry_for(ceremony_id, named, preview, at)
                yield _SignedFile(entry, is_certain=True, receipt=receipt)

    @property
    def _executions(self) -> ExecutionEntries:
        return self._journal.summary(ExecutionEntries, all_archives=True)

    @contextmanager
    def recording(
        self,
        ceremony_id: str,
        operation: Operation,
        public_pem: bytes | None,
        clearance: Clearance,
    ) -> Iterator[Clearance]:
        """Decide again, store the file, and yield the clearance. Raises RefusedError.

        The block must record the start of the execution. Until then, other processes wait, so
        that two of them cannot each miss the other's file.
        """
        preview = _remembered_preview(operation)
        if not (preview and public_pem and isinstance(operation, SignPayload)):
            yield clearance
            return
        path = self._path(_fingerprint(public_pem))
        with changing(path):
            others = (it for it in clearance.objections if it.kind not in REPEATS)
            clearance = clearance.renew((*others, *self.objections(operation, public_pem)))
            now = self._clock()
            self._history(path).add(ceremony_id, operation.payload, preview, now)
            yield clearance

    def _path(self, fingerprint: bytes) -> Path:
        return self._journal.path.with_name(FOLDER) / f"{fingerprint.hex()}.jsonl"

    def _history(self, path: Path) -> SignedHistory:
        from approver_gui.flows.ceremony.signed.signed_history import SignedHistory

        if path not in self._histories:
            self._histories[path] = SignedHistory(path)
        return self._histories[path]

    def _signed(self, path: Path) -> list[_SignedFile]:
        """Return the files that a key has signed or may have signed, oldest first."""
        entries, is_damaged = self._history(path).entries()
        if is_damaged and path not in self._damaged:
            self._damaged.add(path)
            self._warn(_DAMAGED.format(path=str(path)))
        executions = self._executions
        signed = []
        for entry in entries:
            ceremony_id = entry.heading.content
            position, is_certain = execution_of(executions.entries.get(ceremony_id, ()))
            receipt = executions.receipts.get(ceremony_id)
            if position or receipt:
                signed.append(_SignedFile(entry, is_certain or bool(receipt), receipt))
        return signed

    def _replaced(self, signed: Sequence[_SignedFile]) -> set[str]:
        """Return the ceremonies whose payments were signed again, and not as different ones."""
        steps = self._executions.entries
        # A receipt does not name the file that it replaced, so its own file counts instead.
        others = {
            it.ceremony_id for it in signed if it.receipt and it.receipt.text("override_reason")
        }
        return others | {
            ceremony_id[:ID_DIGITS]
            for file in signed
            for step in steps.get(file.ceremony_id, ())
            if not step.facts.get("different_payments")
            for ceremony_id in step.texts("repeats")
        }

    def _payment_objections(
        self,
        payload: Payload,
        preview: PayloadPreview,
        path: Path,
        signed: Sequence[_SignedFile],
    ) -> Iterator[Objection]:
        from approver_gui.flows.ceremony.signed.signed_history import has_same_run

        now = self._clock()
        replaced = self._replaced(signed)  # They must not make repetitions look routine.
        files = {file.ceremony_id: file for file in signed}
        entries = [
            file.entry.as_corrected if file.ceremony_id in replaced else file.entry
            for file in signed
        ]
        matches = self._history(path).matching(payload, preview, entries, now)
        for entry in reversed(matches):
            file = files[entry.heading.content]
            kind = Kind.SIGNED_PAYMENTS
            message = say("{name} repeats payments in the earlier file {earlier}.")
            if file.entry.history.has_approved(payload.sha256):
                kind = Kind.SIGNED_FILE
                message = say("{name} is identical to the earlier file {earlier}.")
            elif has_same_run(file.entry, preview.comparable_facts.payments, now.date()):
                kind = Kind.SIGNED_FILE
                message = say(
                    "{name} has the same payments and date as the earlier file {earlier}."
                )
            yield self._objection(kind, message, payload, file)

    def _crl_objections(
        self, payload: Payload, crl: CrlFacts, signed: Sequence[_SignedFile]
    ) -> Iterator[Objection]:
        """Object with the highest CRL that is not below this one, unless it is this draft."""
        others = [
            (earlier.number, position, file)
            for position, file in enumerate(signed)
            if (earlier := file.entry.crl) and earlier.number is not None
            if earlier.issuer == crl.issuer and earlier.sha256 != payload.sha256
        ]
        if not others:
            return
        highest, _position, file = max(others)
        if crl.number is not None and crl.number <= highest:
            message = say(
                "{name} has CRL number {number}, but the earlier CRL {earlier} has {highest},"
                " so its revocations may be missing."
            ).format(number=str(crl.number), highest=str(highest))
            yield self._objection(
                Kind.SIGNED_CRL, message, payload, file, self._restoring(file)
            )

    def _restoring(self, file: _SignedFile) -> Sentence | None:
        """Explain how to create a CRL again. Returns None if it has no stored receipt."""
        store = self._signature_store
        if not (store and store.receipt(file.ceremony_id)):
            return None
        return say(
            "Copy the earlier CRL into the CA's record, and prepare this one again. If it is"
            " lost, run approver-gui finish {receipt} --form pem with its draft as --payload,"
            " the CA's certificate as --certificate, and a new file in the record as --out."
        ).format(receipt=verbatim(str(store.receipt_path(file.ceremony_id))))

    def _objection(
        self,
        kind: Kind,
        conflict: Sentence,
        payload: Payload,
        file: _SignedFile,
        advice: Sentence | None = None,
    ) -> Objection:
        heading = file.entry.heading
        status = say("This key signed that file at {time}, in operation {id}.")
        if file.receipt:
            status = say(
                "{user} had that file signed on another computer, with a token of {time}, in"
                " operation {id}."
            ).format(user=file.receipt.text("requester"))
        elif not file.is_certain:
            status = say(
                "This key may have signed that file at {time}, because operation {id} has no"
                " verified result."
            )
        operation_id = index_of(self._journal).operation_id_of(file.ceremony_id)
        if file.receipt:
            operation_id = file.receipt.text("operation_id")
        message = Sentence("{first} {second}").format(
            first=conflict.format(name=payload.name, earlier=heading.name),
            second=status.format(time=heading.at, id=operation_id or file.ceremony_id),
        )
        objection_id = f"{file.ceremony_id} {payload.sha256.hex()}"
        return Objection(kind, message, id=objection_id, advice=advice)


def _signed_at(file: _SignedFile) -> datetime:
    return file.entry.heading.at


def _sheet_objections(
    payload: Payload, sheets: Iterable[OperationRequest]
) -> Iterator[Objection]:
    message = say(
        "{user} had a token for {name} at {time}, on another computer. No valid receipt has"
        " arrived, so it may have been signed."
    )
    for sheet in sheets:
        if sheet.payload and sheet.payload.sha256 == payload.sha256:
            yield Objection(
                Kind.SIGNED_FILE,
                message.format(user=sheet.requester, name=payload.name, time=sheet.made_at),
                # It is longer than the ceremony's ID, so an answer does not pass the receipt.
                id=f"{sheet.work} {payload.sha256.hex()}",
                advice=say("Ask the other coordinator whether it was or will be signed."),
            )


def repeat_facts(clearance: Clearance) -> dict[str, Fact]:
    """Return the journal facts for the earlier ceremonies that an execution repeats."""
    repeats = [it for it in clearance.objections if it.kind in REPEATS]
    facts: dict[str, Fact] = {
        "repeats": tuple(objection.id.partition(" ")[0] for objection in repeats),
        "different_payments": clearance.is_different
        and any(it.is_about_payments for it in repeats),
    }
    return {name: value for name, value in facts.items() if value}


def answer_facts(clearance: Clearance) -> dict[str, Fact]:
    """Return the journal facts that store an answer about repeats with a request."""
    facts = repeat_facts(clearance)
    return facts | {"repeat_reason": clearance.reason} if facts else {}


def recorded_answer(created: Entry, sheet: OperationRequest) -> Clearance:
    """Read :func:`answer_facts`. The answer covers only the signed files that they name."""
    payload_digest = sheet.payload.sha256.hex() if sheet.payload else ""
    shown = [
        Objection(kind, Sentence(""), id=f"{ceremony_id} {payload_digest}")
        for ceremony_id in created.texts("repeats")
        for kind in REPEATS
    ]
    is_different = bool(created.facts.get("different_payments"))
    return decide((), created.text("repeat_reason"), shown, is_different=is_different)


def _fingerprint(public_pem: bytes) -> bytes:
    return hashlib.sha256(public_der(public_pem)).digest()


def _remembered_preview(operation: Operation) -> PayloadPreview | None:
    """Return the preview of a payment file or a numbered complete CRL, otherwise None."""
    if not isinstance(operation, SignPayload) or transaction_of(operation):
        return None
    return _if_remembered(operation.payload.preview())


def _if_remembered(preview: PayloadPreview | None) -> PayloadPreview | None:
    is_remembered = preview and (preview.comparable_facts.payments or _numbered_crl(preview))
    return preview if is_remembered else None


def _numbered_crl(preview: PayloadPreview) -> CrlFacts | None:
    crl = preview.draft.crl if preview.draft else None
    return crl if crl and crl.number is not None and not crl.scope else None
