# SPDX-License-Identifier: Apache-2.0
"""Subject Alternative Names as order keys, and as text such as ``IP:192.0.2.1``."""

import re
import warnings
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from cryptography import x509

from approver_gui.features.certificates.pki.order_file import (
    parse_email_address,
    parse_host,
    parse_ip_address,
    parse_uri,
)
from approver_gui.keys.x509_files import NOT_UNDERSTOOD, Csr
from approver_gui.parsing.text import ParseError


@dataclass(frozen=True, slots=True)
class NameType:
    """A type of name that an order can put in a certificate."""

    order_key: str
    label: str  # as OpenSSL prints it
    general_name: Callable[[Any], x509.GeneralName]
    parse: Callable[[str], object]  # raises ParseError


DNS = NameType("dns_names", "DNS", x509.DNSName, parse_host)
IP = NameType("ip_addresses", "IP", x509.IPAddress, parse_ip_address)
EMAIL = NameType("email_addresses", "email", x509.RFC822Name, parse_email_address)
URI = NameType("uris", "URI", x509.UniformResourceIdentifier, parse_uri)
NAME_TYPES = (DNS, IP, EMAIL, URI)
_LABEL = "(DNS|IP(?: Address)?|e-?mail|URI):"
_NEXT_NAME = re.compile(rf",?(?:\s+|\Z)|,(?={_LABEL})", re.IGNORECASE)
_BY_INITIAL = {name_type.label[0].lower(): name_type for name_type in NAME_TYPES}


def type_of(name: x509.GeneralName) -> NameType | None:
    return next((known for known in NAME_TYPES if known.general_name is type(name)), None)


def split_names(text: str) -> Iterator[tuple[NameType, str]]:
    """Yield the type and unvalidated value of each name in a list that a user typed.

    Names are separated by commas or white space, but a URI keeps the commas inside it. The
    type of a name without a label is inferred from its form.
    """
    tight = re.sub(rf"(?<![^\s,]){_LABEL}[ \t]*", _short_label, text, flags=re.IGNORECASE)
    for word in filter(None, _NEXT_NAME.split(tight)[::2]):
        rest = word
        while rest:
            first, _comma, after = rest.partition(",")
            name_type, value = _typed(first)
            if name_type is URI:
                value = _typed(rest)[1]
                after = ""
            if first:
                yield name_type, value
            rest = after


def _short_label(match: re.Match[str]) -> str:
    return f"{_BY_INITIAL[match[1][0].lower()].label}:"


def _typed(word: str) -> tuple[NameType, str]:
    for name_type in NAME_TYPES:
        if word.startswith(f"{name_type.label}:"):
            return name_type, word.partition(":")[2]
    if re.fullmatch(r"[0-9.]+|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*", word):
        return IP, word
    if re.match(r"[A-Za-z][A-Za-z0-9+-]*:(?![0-9]+\Z)", word):  # not a host with a port
        return URI, word
    return EMAIL if "@" in word else DNS, word


def valid_names(text: str) -> Iterator[str]:
    """Yield the valid names in a typed list, each in its normal form and with its label."""
    for name_type, value in split_names(text):
        with suppress(ParseError):
            yield f"{name_type.label}:{name_type.parse(value)}"


def requested_names(csr: Csr) -> tuple[str, ...]:
    """Return the names that a CSR requests and an order can contain, each with its label."""
    names: list[x509.GeneralName] = []
    with suppress(ValueError, *NOT_UNDERSTOOD), warnings.catch_warnings(action="ignore"):
        for item in csr.extensions:
            if isinstance(item.value, x509.SubjectAlternativeName):
                names += item.value
    offered = []
    for name in names:
        if name_type := type_of(name):
            with suppress(ParseError):
                text = f"{name_type.label}:{name_type.parse(str(name.value))}"
                # A name must not become a different name, or several, when it is read back.
                if [*valid_names(text)] == [text]:
                    offered.append(text)
    return tuple(dict.fromkeys(offered))
