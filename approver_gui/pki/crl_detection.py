# SPDX-License-Identifier: Apache-2.0
"""Decide whether a file that cannot be parsed may be a CRL.

This looks only at the first DER tags, so it works on truncated files and does not depend on
what ``cryptography`` accepts. Sources: RFC 5280, 2986, 5652 and 5958.
"""

import base64
import re
from contextlib import suppress

from approver_gui.parsing.der import whole_elements
from approver_gui.parsing.text import ParseError, decode_text, plain_bytes

_LENGTH = rb"(?:[\x00-\x80]|\x81.|\x82..|\x83...|\x84....)"
_SEQUENCE = rb"\x30" + _LENGTH
_CRL_START = _SEQUENCE * 2 + rb"(?:\x02\x01\x01)?" + _SEQUENCE + rb"\x06"
_CRL_IN_PKCS7 = rb"\xa1" + _LENGTH + _CRL_START
_OTHER_STARTS = (
    _SEQUENCE + rb"[\x02\x06\xa0]",  # a draft, private key, ECDSA signature, PKCS #7 or #12
    _SEQUENCE * 2 + rb"\x06",  # a public key or an encrypted private key
    _SEQUENCE * 2 + rb"\xa0\x03\x02",  # a certificate
    _SEQUENCE * 2 + rb"\x02\x01\x00" + _SEQUENCE + rb"[\x30\x31]",  # a CSR
    rb"\x06.[\x2a\x2b]",  # the name of a curve
)
_NAME_ATTRIBUTE = b"\x06\x03\x55\x04"
# Raw ECDSA and EdDSA, RSA and ML-DSA signatures have no structure, only a size.
_SIGNATURE_BYTES = (56, 64, 65, 96, 114, 128, 132, *range(256, 513, 32), 2420, 3309, 4627)
_START_BYTES = 256
_PEM_BLOCK = re.compile(r"-----BEGIN ?([^\n-]*)-*([^-]*)")


def may_be_crl(untrusted: bytes) -> bool:
    """Return whether a DER, PEM or base64 file cannot be identified as anything else."""
    if _is_other_object(untrusted):
        return False
    try:
        text = decode_text(untrusted)
    except ParseError:
        return True
    blocks = _PEM_BLOCK.findall(text) or [("", text)]
    return not all(_is_other_block(label, body) for label, body in blocks)


def looks_like_crl(untrusted: bytes) -> bool:
    """Return whether a file has a CRL's PEM block, or starts as a CRL does in DER or base64."""
    plain = plain_bytes(untrusted)
    if re.search(rb"^-----BEGIN X509 CRL-+\s+M", plain, re.MULTILINE):
        return True
    start = plain[:_START_BYTES].decode("ascii", "replace")
    forms = untrusted, _decoded(start.removeprefix("-----BEGIN CERTIFICATE-----"))
    return any(re.match(_CRL_START, data, re.DOTALL) for data in forms)


def _is_other_block(label: str, body: str) -> bool:
    if label.endswith(("KEY", "PARAMETERS", "REQUEST", "SIGNATURE", "TRUSTED CERTIFICATE")):
        return True
    # Other labels prove nothing: certutil -encode labels any file CERTIFICATE.
    return "CRL" not in label and _is_other_object(_decoded(body))


def _decoded(body: str) -> bytes:
    """Decode base64 that may be truncated."""
    digits = re.sub(r"[^A-Za-z0-9+/]", "", body)
    if len(digits) % 4 == 1:  # less than a byte
        digits = digits[:-1]
    return base64.b64decode(digits + "==")


def _is_other_object(data: bytes) -> bool:
    if any(re.match(start, data, re.DOTALL) for start in _OTHER_STARTS):
        return not (re.search(_CRL_IN_PKCS7, data, re.DOTALL) or _is_followed_by_crl(data))
    return _is_raw_signature(data)


def _is_followed_by_crl(data: bytes) -> bool:
    """Return whether a CRL was appended to other DER objects."""
    end = 0
    with suppress(ValueError):
        for _tag, _content, whole in whole_elements(data):
            end += len(whole)
            if re.match(_CRL_START, data[end : end + _START_BYTES], re.DOTALL):
                return True
    return False


def _is_raw_signature(data: bytes) -> bool:
    if len(data) not in _SIGNATURE_BYTES or looks_like_crl(data) or _NAME_ATTRIBUTE in data:
        return False
    return not data.strip(b"\xef\xbb\xbf\xfe\xff").isascii()  # Text, or an erased block.
