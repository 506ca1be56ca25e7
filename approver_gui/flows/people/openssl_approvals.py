# SPDX-License-Identifier: Apache-2.0
"""Approvals of a policy change that were created with OpenSSL.

They are bare signatures of the change's DSSE encoding. That uses SHA-512 and tokens use
SHA-256, so neither kind of signature can serve as the other.
"""

import shlex
from collections.abc import Collection, Iterable
from hashlib import sha256
from pathlib import Path

from approver_gui.flows.ceremony.sheets import place_for
from approver_gui.flows.user_files import write_file
from approver_gui.journal import Entry, Fact
from approver_gui.keys.team.loose_signatures import read_signatures
from approver_gui.keys.team.policy import signing_keys
from approver_gui.signing import rsa_key
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say, verbatim
from approver_gui.tokens.approval_count import FileFinding
from approver_gui.tokens.operation_file import encoding
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.tokens.sheet import SheetSignature

ENDING = ".to-sign.txt"
_WRONG_SIGNATURE = say(
    "This signature is for another file, or its key is not in the roster. Have the change's"
    " .to-sign.txt file signed with openssl dgst -sha512 -sign."
)


def write_text_to_sign(token: PolicyToken, beside: Path) -> tuple[Path, bytes]:
    """Write what OpenSSL must sign next to a change's file. Raises FileAccessError."""
    data = encoding(token.body)
    path, exists = place_for(beside.parent, beside.stem.removesuffix(".unsigned"), data, ENDING)
    if not exists:
        write_file(path, data)
    return path, data


def text_facts(path: Path, data: bytes) -> dict[str, Fact]:
    """Return the journal facts from which :func:`openssl_instruction` is shown later."""
    return {"to_sign": path.name, "to_sign_sha256": sha256(data).hexdigest()}


def openssl_instruction(request: Entry, username: str = "USER") -> Sentence | None:
    """Return the command for a requested change, or None if an earlier version requested it."""
    if not (name := request.text("to_sign")):
        return None
    file = f"./{name}" if name.startswith("-") else name
    options = ["-sign", f"{username}.key", "-out", f"{username}.sig", file]
    message = say("With OpenSSL, run {command} after comparing that file's SHA-256: {digest}")
    return message.format(
        command=verbatim(shlex.join(["openssl", "dgst", "-sha512", *options])),
        digest=verbatim(request.text("to_sign_sha256")),
    )


def with_bare_signatures(
    token: PolicyToken, files: Iterable[tuple[str, bytes]], keys: Collection[rsa_key.PublicKey]
) -> tuple[PolicyToken, list[FileFinding]]:
    """Add the signatures that verify. A file that was later replaced gets no finding."""
    wrong: dict[str, FileFinding] = {}
    for name, data in files:
        signatures = [SheetSignature("", it.signature) for it in read_signatures(data)]
        signers = signing_keys(encoding(token.body), signatures, keys)
        wrong.pop(name, None)
        if None in signers:
            wrong[name] = FileFinding("P5", Verdict.DOUBT, _WRONG_SIGNATURE, name)
        for key, signature in zip(signers, signatures, strict=True):
            if key:
                token = token.signed(SheetSignature(key.ssh_fingerprint(), signature.signature))
    return token, [*wrong.values()]
