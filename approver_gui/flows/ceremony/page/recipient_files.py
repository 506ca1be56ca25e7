# SPDX-License-Identifier: Apache-2.0
"""The public key, signature file and OpenSSL command with which a recipient verifies a file.

OpenSSL reads only binary signatures, and ECDSA signatures only in DER. Sources: openssl-dgst(1)
and openssl-pkeyutl(1).
"""

import hashlib
import os
import shlex
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import assert_never

from approver_gui.errors import ApproverError, FileAccessError
from approver_gui.flows.ceremony.batch import BatchFileStatus, Execution
from approver_gui.flows.ceremony.model import Ceremony, Executed
from approver_gui.flows.ceremony.operations.artefacts import public_key_pem
from approver_gui.flows.ceremony.operations.changed_files import (
    FileOrigin,
    Origins,
    changed_files,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.payload import Payload, PayloadSource
from approver_gui.flows.ceremony.operations.signatures import (
    BATCH_COMMAND_STEM,
    COMMAND_ENDING,
    KEY_ENDING,
    OutputForm,
    SignatureStore,
    StoredSignature,
    content,
    free_path,
    payload_name,
    propose_name,
    save,
)
from approver_gui.flows.ceremony.output_files import receipt_name, require_unused
from approver_gui.flows.ceremony.receipts import save_receipt_next_to
from approver_gui.flows.ceremony.sheets import place_for
from approver_gui.flows.ceremony.transactions import transaction_of
from approver_gui.flows.folder_timeout import require_response, time_limited
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.user_files import (
    contains,
    names_in,
    portable_file_name,
    write_file,
)
from approver_gui.hsm.types import Hash, Mechanism
from approver_gui.journal import Journal
from approver_gui.keys.pem import public_der
from approver_gui.keys.signatures import SignatureEncodings
from approver_gui.text import Sentence, say

_RECENT_MECHANISMS = (Mechanism.ED25519PH, Mechanism.ML_DSA)
_OPENSSL_LIMIT_BYTES = 2**31  # for ``pkeyutl -rawin`` before OpenSSL 4.1
_VERIFY_RECEIPT = say(
    "For a file of 2 GiB or more, OpenSSL before 4.1 reports a genuine signature as false, so"
    " recipients verify the receipt. Replace RECEIPT with its file, ROSTER with the approvers'"
    " public keys, and M with the quorum."
)
_USE_NEWER_OPENSSL = say(
    "Use OpenSSL 4.1 or newer. For a file of 2 GiB or more, earlier versions report a genuine"
    " signature as false."
)


@dataclass(frozen=True, slots=True)
class RecipientFiles:
    """A verified signature and its public key, with the file names that the command uses."""

    execution_id: str
    payload: Payload
    encodings: SignatureEncodings = field(repr=False)
    public_pem: bytes = field(repr=False)
    key_name: str
    signature_name: str
    has_receipt: bool  # A key without a quorum gives none.

    def named_like(self, path: Path) -> RecipientFiles:
        """Return the files with the same stem as the signature that is saved as ``path``."""
        stem = payload_name(path.name) or path.name
        return replace(self, signature_name=propose_name(stem, _form(self.payload)))

    @property
    def stem(self) -> str:
        return payload_name(self.signature_name) or ""

    def require_unused_names(self, folder: Path) -> None:
        """Refuse a folder in which these names belong to another signature."""
        forms = (OutputForm.BASE64, OutputForm.DER, OutputForm.RAW)
        own = {propose_name(self.stem, form): content(self.encodings, form) for form in forms}
        if not any(contains(folder / name, data) for name, data in own.items()):
            names = (self.stem + COMMAND_ENDING, receipt_name(self.signature_name))
            require_unused(folder, (self.signature_name, *names))

    def has_other_signature(self, folder: Path) -> bool:
        """Return whether the file in which recipients expect this signature has another."""
        path = folder / _usual_name(self.payload)
        return os.path.lexists(path) and not contains(path, self._binary)

    @property
    def _binary(self) -> bytes:
        return content(self.encodings, _form(self.payload))

    @property
    def command(self) -> str | None:
        """The command for a Unix shell, or None if there is none for this kind of signature."""
        payload = self.payload
        is_digest = payload.given is PayloadSource.DIGEST
        file = _shell_word(payload.name)
        if self._is_too_large_for_openssl and self.has_receipt:
            fingerprint = hashlib.sha256(public_der(self.public_pem)).hexdigest()
            options = f"--roster ROSTER --need M --payload {file} --hsm-key {fingerprint}"
            return f"approver-gui receipt verify RECEIPT {options}"
        key = _shell_word(self.key_name)
        signature = _shell_word(self.signature_name)
        pkeyutl = f"openssl pkeyutl -verify -pubin -inkey {key} -sigfile {signature} -in {file}"
        match payload.mechanism:
            case Mechanism.ED25519 | Mechanism.ML_DSA:
                return None if is_digest else f"{pkeyutl} -rawin"
            case Mechanism.ED25519PH:
                return None if is_digest else f"{pkeyutl} -rawin -pkeyopt instance:Ed25519ph"
            case Mechanism.RSA_PKCS | Mechanism.RSA_PKCS_PSS | Mechanism.ECDSA:
                if is_digest:
                    padding = _padding_options(payload, "-pkeyopt")
                    return f"{pkeyutl} -pkeyopt digest:{payload.hash_function}{padding}"
                options = f"-{payload.hash_function}{_padding_options(payload, '-sigopt')}"
                return f"openssl dgst {options} -verify {key} -signature {signature} {file}"
            case _:
                assert_never(payload.mechanism)

    @property
    def _is_too_large_for_openssl(self) -> bool:
        payload = self.payload
        return payload.mechanism in _RECENT_MECHANISMS and payload.size >= _OPENSSL_LIMIT_BYTES

    @property
    def limitation(self) -> Sentence | None:
        """A note on the command's requirements or absence, or None if none is needed."""
        if self.command is None:
            return say(
                "No OpenSSL command is offered for a pre-computed hash with {mechanism}."
                " Recipients can check the receipt with approver-gui receipt verify."
            ).format(mechanism=self.payload.mechanism.label)
        if self._is_too_large_for_openssl:
            return _VERIFY_RECEIPT if self.has_receipt else _USE_NEWER_OPENSSL
        if self.payload.mechanism in _RECENT_MECHANISMS:
            return say("Use OpenSSL 3.5 or newer.")
        if self.payload.mechanism is Mechanism.ED25519:
            return say("Use OpenSSL 3.0 or newer.")
        if self.payload.given is PayloadSource.DIGEST:
            return say(
                "This verifies only the pre-computed hash. Recipients must also compare it"
                " with the hash of their file."
            )
        return None


def recipient_files(executions: Iterable[Execution]) -> Iterator[RecipientFiles]:
    """Yield the files for each execution that created a plain, verified signature.

    Transactions, certificates, CSRs, CRLs and CMS files are omitted.
    """
    for execution in executions:
        operation = execution.operation
        encodings = isinstance(execution.stage, Executed) and execution.stage.receipt.forms
        if not (encodings and execution.public_pem and isinstance(operation, SignPayload)):
            continue
        if not (operation.output.is_finished or transaction_of(operation)):
            yield RecipientFiles(
                execution.id,
                operation.payload,
                encodings,
                execution.public_pem,
                key_name=_key_name(operation.key.label),
                signature_name=_usual_name(operation.payload),
                has_receipt=isinstance(execution, Ceremony),
            )


def require_free_names(
    files: Iterable[BatchFileStatus], folder: Path, form: OutputForm
) -> None:
    """Refuse a folder with earlier results. A file's own signature is from an earlier try."""
    names = list[str]()
    for file in files:
        if not (file.execution and file.receipt and (forms := file.receipt.forms)):
            continue
        output = file.receipt.output if form.is_finished else form
        name = propose_name(file.item.operation.payload.name, output, artefact=forms.artefact)
        if not contains(folder / name, content(forms, output)):
            names.append(name)
            names += [receipt_name(name)] if isinstance(file.execution, Ceremony) else []
            names += (it.signature_name for it in recipient_files([file.execution]))
    require_unused(folder, names)


def save_stored(
    stored: StoredSignature,
    encodings: SignatureEncodings,
    path: Path,
    store: SignatureStore,
    journal: Journal,
) -> Verification:
    """Save a signature that is no longer listed, with its receipt and its recipients' files.

    The signed content is not stored, so there is no copy of a file that has changed.
    """
    receipt = store.receipt(stored.ceremony)
    files = RecipientFiles(
        stored.ceremony,
        payload := _stored_payload(stored, receipt),
        encodings,
        stored.public_pem,
        key_name=_key_name(stored.key_label),
        signature_name=_usual_name(payload),
        has_receipt=receipt is not None,
    ).named_like(path)
    files.require_unused_names(path.parent)
    save(encodings, OutputForm.BASE64, path, journal, stored.ceremony)
    store.saved(stored.ceremony)
    if receipt:
        save_receipt_next_to(receipt, path, journal, stored.ceremony)
    return save_verification([files], {}, path.parent, journal)


def save_all_stored(
    signatures: Iterable[StoredSignature], folder: Path, store: SignatureStore, journal: Journal
) -> list[Sentence]:
    """Save signatures in a folder like :func:`save_stored`, and return the warnings.

    If one does not verify, raises FileAccessError after it has saved the others.
    """
    encodings = {stored: stored.forms() for stored in signatures}
    warnings: list[Sentence] = []
    for stored, forms in encodings.items():
        if forms:
            path = free_path(folder, stored.file, OutputForm.BASE64)
            warnings += save_stored(stored, forms, path, store, journal).warnings
    if None in encodings.values():
        raise unverified_error()
    return [*dict.fromkeys(warnings)]


def unverified_error() -> FileAccessError:
    return FileAccessError(
        say("The signature does not verify"),
        say("It does not verify with the public key that was stored with it."),
        say("Do not use the signature. The file is kept as evidence."),
    )


def _stored_payload(stored: StoredSignature, receipt: bytes | None) -> Payload:
    """Return the facts that the command needs. Without a receipt, the size is taken as 0."""
    mechanism = Mechanism(stored.mechanism)
    is_digest = (
        mechanism.prehashed and hashlib.sha256(stored.digest).hexdigest() == stored.sha256
    )
    approved = None
    with suppress(ApproverError):
        approved = receipt_file.parse(receipt or b"").sheet.sheet.payload
    return Payload(
        stored.file,
        mechanism,
        Hash(stored.hash_function),
        given=PayloadSource.DIGEST if is_digest else PayloadSource.DATA,
        size=approved.size if approved else 0,
        digest=stored.digest,
        sha256=bytes.fromhex(stored.sha256),
        content=b"",
        salt_bytes=stored.salt_bytes,
    )


def _key_name(label: str) -> str:
    return portable_file_name(label or "key") + KEY_ENDING


def _usual_name(payload: Payload) -> str:
    return propose_name(portable_file_name(payload.name), _form(payload))


@dataclass(frozen=True, slots=True)
class Verification:
    """The saved files with which recipients verify one or more signatures."""

    files: tuple[RecipientFiles, ...]
    copies: tuple[str, ...]  # the names of the approved copies of files that have changed
    lacks_copy: bool  # whether a file that has changed was too large to keep
    outdated: tuple[str, ...]  # the other signatures that have these files' usual names
    command_name: str = ""  # of the file with the command; "" if there is no command

    @property
    def command(self) -> str:
        """One command for all files. With ``&&``, a later success cannot hide a failure."""
        return " &&\n".join(filter(None, (file.command for file in self.files)))

    @property
    def warnings(self) -> tuple[Sentence, ...]:
        message = say("{file} contains an earlier signature, which may be for other content.")
        return tuple(message.format(file=name) for name in self.outdated)

    @property
    def limitations(self) -> tuple[Sentence, ...]:
        return tuple(dict.fromkeys(filter(None, (file.limitation for file in self.files))))


def save_verification(
    files: Sequence[RecipientFiles],
    origins: Mapping[str, Origins],
    folder: Path,
    journal: Journal,
) -> Verification:
    """Save the public key, the binary signatures, the command and the copies of changed files.

    ``origins`` has the chosen files of the executions to compare, by ID. An identical file is
    reused, and no file is overwritten. Raises FileAccessError.
    """
    require_response(folder)
    saved = []
    copies = []
    lacks_copy = False
    for file in files:
        signed = file
        chosen = origins.get(file.execution_id)
        if chosen is not None and _has_changed(file.payload, chosen, folder):
            if (data := file.payload.given_bytes) is None:
                lacks_copy = True
            else:
                signed = _save_copy(file, data, folder)
                copies.append(signed.payload.name)
        saved.append(_save_key_and_signature(signed, folder, journal))
    outdated = (_usual_name(it.payload) for it in saved if it.has_other_signature(folder))
    verification = Verification(tuple(saved), tuple(copies), lacks_copy, tuple(outdated))
    if not verification.command:
        return verification
    comments = "".join(f"# {limitation}\n" for limitation in verification.limitations)
    script = f"{comments}{verification.command}\n".encode()
    stem = saved[0].stem if len(saved) == 1 else BATCH_COMMAND_STEM
    paths = names_in(folder, stem, COMMAND_ENDING)
    path = _write_once(paths, script, partial(write_file, data=script))
    return replace(verification, command_name=path.name)


def _has_changed(payload: Payload, origins: Origins, folder: Path) -> bool:
    """Return whether the chosen file, or its namesake in the folder, has other content.

    A reviewed file has no origins after a restart.
    """
    path = folder / portable_file_name(payload.name)
    if all(origin.path != path for origin in origins):
        origins = (*origins, FileOrigin(path, payload.size, payload.sha256))
    return bool(changed_files(origins))


def _save_key_and_signature(
    files: RecipientFiles, folder: Path, journal: Journal
) -> RecipientFiles:
    """Save the public key and the signature, and return them with the names that were used."""
    # The user may have supplied the key in an encoding that OpenSSL does not read.
    pem = public_key_pem(public_der(files.public_pem))
    key_stem = files.key_name.removesuffix(KEY_ENDING)
    key_paths = names_in(folder, key_stem, KEY_ENDING)
    key_path = _write_once(key_paths, pem, partial(write_file, data=pem))

    form = _form(files.payload)
    paths = names_in(folder, files.stem, files.signature_name.removeprefix(files.stem))
    write = partial(save, files.encodings, form, journal=journal, ceremony=files.execution_id)
    path = _write_once(paths, content(files.encodings, form), write)
    return replace(files, key_name=key_path.name, signature_name=path.name)


def _write_once(paths: Iterable[Path], data: bytes, write: Callable[[Path], object]) -> Path:
    """Return the first path that already contains ``data``, or write to the first free one."""
    for path in paths:
        if not time_limited(path.parent, partial(os.path.lexists, path)):
            write(path)
            return path
        if contains(path, data):
            return path
    raise AssertionError("names_in raises an error if it runs out of names")


def _form(payload: Payload) -> OutputForm:
    return OutputForm.DER if payload.mechanism is Mechanism.ECDSA else OutputForm.RAW


def _padding_options(payload: Payload, flag: str) -> str:
    if payload.mechanism is not Mechanism.RSA_PKCS_PSS:
        return ""
    hash_function = payload.hash_function
    salt = hash_function.digest_bytes if payload.salt_bytes is None else payload.salt_bytes
    values = ("rsa_padding_mode:pss", f"rsa_pss_saltlen:{salt}", f"rsa_mgf1_md:{hash_function}")
    return "".join(f" {flag} {value}" for value in values)


def _shell_word(untrusted_name: str) -> str:
    """Quote a file name, so that it is never read as an option and has no hidden characters."""
    name = f"./{untrusted_name}" if untrusted_name.startswith(("-", "=")) else untrusted_name
    if name.isprintable():
        return shlex.quote(name)
    escaped = (
        chr(byte) if bytes([byte]).isalnum() or byte in b"._-/" else f"\\{byte:03o}"
        for byte in os.fsencode(name)
    )
    return f"$'{''.join(escaped)}'"


def _save_copy(files: RecipientFiles, data: bytes, folder: Path) -> RecipientFiles:
    """Save the signed content, such as ``pay-approved.csv``, and return the files for it."""
    name = Path(portable_file_name(files.payload.name))
    stem = name.stem.removesuffix(".tar")
    ending = name.name.removeprefix(stem)
    path, exists = place_for(folder, f"{stem}-approved{ending}", data, ending)
    if not exists:
        write_file(path, data)
    return replace(files, payload=replace(files.payload, name=path.name)).named_like(path)
