# SPDX-License-Identifier: Apache-2.0
"""Explaining why the files that were returned for a registration token do not count."""

from base64 import b64encode
from collections.abc import Iterator
from contextlib import suppress

from approver_gui.cluster import x509
from approver_gui.errors import TokenFileError
from approver_gui.flows.exchange.watched_folder import Files
from approver_gui.flows.setup.registration import Registration, verified_pair
from approver_gui.incoming.file_types import EXTRACT_KEY_ADVICE, is_certificate, kind_of
from approver_gui.incoming.pem import blocks, is_key_like
from approver_gui.incoming.text import decode_text
from approver_gui.signing.token_file import RegistrationToken
from approver_gui.text import Sentence, say
from approver_gui.tokens.codec import digests, parse

_TITLE = say("Cannot verify the signed file")


def certificate_error(files: Files, registration: Registration) -> TokenFileError | None:
    """Return an error if the signer's public key was returned only inside a certificate."""
    keys = tuple(_certified_keys(files))
    others = (file for file in files if not is_key_like(file[1]))
    pair = verified_pair((*others, *keys), registration.check) if keys else None
    if pair is None:
        return None
    _signed, (name, _key) = pair
    message = say("{file} is a certificate, not a public key.").put(file=name)
    return TokenFileError(_TITLE, message, EXTRACT_KEY_ADVICE)


def _certified_keys(files: Files) -> Iterator[tuple[str, bytes]]:
    """Yield the name of each certificate's file, and its public key in base64."""
    for name, data in files:
        with suppress(ValueError, IndexError):
            if is_certificate(data):
                der = data if kind_of(data) else blocks(decode_text(data))[0].der
                yield name, b64encode(x509.certificate(der).key.spki)


def invalid_reply_error(files: Files, registration: Registration) -> TokenFileError | None:
    """Return why a signed reply does not count, or None if there is none."""
    if error := certificate_error(files, registration):
        return error
    name = next((name for name, data in files if _is_signed(data, registration)), None)
    if name is None:
        return None
    message = say("{file} is signed, but its public key is missing.")
    if any(is_key_like(data) and not is_certificate(data) for _name, data in files):
        message = say("None of the public keys verifies the signature in {file}.")
    # A folder is not searched for certificates in binary form, so there may still be one.
    hint = Sentence("{hint} {fix}").put(
        hint=say("Add the signer's public key, or have the token signed again."),
        fix=EXTRACT_KEY_ADVICE,
    )
    return TokenFileError(_TITLE, message.put(file=name), hint)


def _is_signed(untrusted: bytes, registration: Registration) -> bool:
    try:
        token = parse(untrusted)
    except TokenFileError:
        return False
    return (
        isinstance(token, RegistrationToken)
        and digests(token) == registration.digests
        and any(entry.signature for entry in token.entries)
    )
