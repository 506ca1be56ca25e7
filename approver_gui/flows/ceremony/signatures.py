# SPDX-License-Identifier: Apache-2.0
"""Signatures that the cluster made: kept from its answer on, and saved where people want them.

They are written down before they are verified and before anybody is told, and offered until
somebody has saved them: the approvals are used, and no cluster makes a signature twice.
"""

import base64
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import Annotated

from approver_gui.errors import FileAccessError, KeyStoreError
from approver_gui.files import make_private_folder, sync_folder, write_atomically
from approver_gui.flows.ceremony.operations import OutputForm, SignPayload
from approver_gui.flows.files import free_name, read_file, write_and_record, writing
from approver_gui.incoming.records import HEX, Form, Named, Text, dump, exactly, load
from approver_gui.journal import Act, Journal
from approver_gui.keys.signatures import SignatureEncodings, forms, sent_digest, verifies
from approver_gui.text import say, verbatim

FORMAT = "approver-gui/made/1"
SAVED, RECEIPTS = "saved", "receipts"
MAX_FILE_BYTES = 1024 * 1024
MAX_RECEIPT_BYTES = 4 * 1024 * 1024
_PEM = Form(lambda text: exactly(str, text).encode("ascii"), lambda pem: pem.decode("ascii"))


@dataclass(frozen=True, slots=True)
class KeptSignature:
    """A signature as the cluster answered it, with what it takes to verify it."""

    ceremony: Annotated[str, Text(64, "[0-9a-f]+")]  # or run: as the journal names it
    cluster: str  # its name; empty where nobody tells
    at: datetime
    file: str  # the payload's name; untrusted
    sha256: str  # of the payload, in hex
    key: str
    key_label: str
    mechanism: str
    hash_function: Annotated[str, Named("hash")]
    # of the payload as it was signed; of ed25519, which has none, the payload
    digest: Annotated[bytes, HEX] = field(repr=False)
    salt_bytes: int | None  # of rsa-pkcs-pss; as long as the digest where None
    public_pem: Annotated[bytes, Named("public_key"), _PEM] = field(repr=False)
    signature: bytes = field(repr=False)

    def forms(self) -> SignatureEncodings | None:
        """Return the signature in every form, None where it does not verify."""
        with suppress(KeyStoreError, KeyError, ValueError):  # no such hash, or not its digest
            digest = sent_digest(self.mechanism, self.hash_function, self.digest)
            signed = (self.mechanism, self.hash_function, digest, self.signature)
            if verifies(self.public_pem, *signed, is_digest=True, salt_bytes=self.salt_bytes):
                return forms(self.signature, self.mechanism)
        return None


def signature_to_keep(
    ident: str,
    cluster: str,
    operation: SignPayload,
    *,
    public_pem: bytes,
    signature: bytes,
    at: datetime,
) -> KeptSignature:
    payload = operation.payload
    return KeptSignature(
        ceremony=ident,
        cluster=cluster,
        at=at,
        file=payload.name,
        sha256=payload.sha256.hex(),
        key=operation.key.short,
        key_label=operation.key.label,
        mechanism=payload.mechanism.value,
        hash_function=payload.hash_function.value,
        digest=payload.covered,
        salt_bytes=payload.salt_bytes,
        public_pem=public_pem,
        signature=signature,
    )


class SignatureStore:
    """Keeps signatures in a folder, those that nobody has saved yet apart."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def place(self, ident: str) -> Path:
        return self.folder / f"{ident}.json"

    def keep(self, one: KeptSignature) -> Path:
        return self._write(self.place(one.ceremony), dump(one, format=FORMAT))

    def keep_receipt(self, ident: str, data: bytes) -> None:
        """Keep the receipt of a ceremony, whether anybody saves it elsewhere or not."""
        self._write(self.folder / RECEIPTS / f"{ident}.json", data)

    def _write(self, path: Path, data: bytes) -> Path:
        with writing(path):
            make_private_folder(self.folder)
            make_private_folder(path.parent)
            write_atomically(path, data, replace=True)
        return path

    def receipt(self, ident: str) -> bytes | None:
        try:
            return read_file(self.folder / RECEIPTS / f"{ident}.json", MAX_RECEIPT_BYTES)
        except FileAccessError:
            return None

    def waiting(self) -> tuple[KeptSignature, ...]:
        """Return the signatures that nobody has saved yet, oldest first."""
        if not self.folder.is_dir():
            return ()
        found = []
        with writing(self.folder):
            paths = sorted(self.folder.glob("*.json"))
        for path in paths:
            with suppress(FileAccessError, ValueError):
                data = read_file(path, MAX_FILE_BYTES)
                found.append(load(KeptSignature, data, format=FORMAT))
        return tuple(sorted(found, key=lambda one: one.at))

    def saved(self, ident: str) -> None:
        """Offer a signature no longer: somebody has saved it, or wants it no more."""
        path, there = self.place(ident), self.folder / SAVED
        if not path.exists():
            return
        with writing(path):
            make_private_folder(there)
            path.replace(there / path.name)
            sync_folder(self.folder)


def not_kept_error(one: KeptSignature, error: FileAccessError) -> FileAccessError:
    """Return the error for a signature that could not be written down anywhere."""
    return _told(base64.b64encode(one.signature).decode("ascii"), error)


def _told(signature: str, error: FileAccessError) -> FileAccessError:
    words = say("{detail} The signature, in base64: {signature}")
    return FileAccessError(
        say("The signature is made, but not saved"),
        words.put(detail=error.detail, signature=verbatim(signature)),
        say("Copy it now: the cluster does not make it again."),
    )


# --- Saved where it is wanted ---

_ENDINGS = {OutputForm.BASE64: ".sig.b64", OutputForm.DER: ".sig.der", OutputForm.RAW: ".sig"}


def content(forms: SignatureEncodings, form: OutputForm) -> bytes:
    return {
        OutputForm.BASE64: forms.base64.encode("ascii") + b"\n",
        OutputForm.DER: forms.der,
        OutputForm.RAW: forms.raw,
    }[form]


def propose_name(payload_name: str, form: OutputForm) -> str:
    name = Path(payload_name.replace("\0", "")).name or "signature"
    return f"{name}{_ENDINGS[form]}"


def payload_name(name: str) -> str | None:
    """Return the name of the file that a signature is of, None where it is named otherwise."""
    ending = next((one for one in _ENDINGS.values() if name.endswith(one)), None)
    return name.removesuffix(ending) if ending else None


def free_path(folder: Path, payload_name: str, form: OutputForm) -> Path:
    """Return the proposed name in a folder, with a number where it is taken."""
    stem = propose_name(payload_name, form).removesuffix(_ENDINGS[form])
    return free_name(folder, stem, _ENDINGS[form])


def not_saved_error(
    forms: SignatureEncodings, error: FileAccessError, kept: Path | None
) -> FileAccessError:
    """Return the error for a signature that lies elsewhere, or is nowhere but in it."""
    if kept is None:
        return _told(forms.base64, error)
    words = say("{detail} It is in {path}, in the field signature, in base64.")
    return FileAccessError(
        say("The signature is made, but lies elsewhere"),
        words.put(detail=error.detail, path=str(kept)),
        say("Save it from the coordinator's window, or copy it from there."),
    )


def save(
    forms: SignatureEncodings, form: OutputForm, path: Path, journal: Journal, ceremony: str
) -> Path:
    """Write a signature to a new file and read it back; the file stays if the journal fails."""
    data, act = content(forms, form), Act.SIGNATURE_SAVED
    write_and_record(path, data, journal, act, ceremony=ceremony, form=form.value)
    return path
