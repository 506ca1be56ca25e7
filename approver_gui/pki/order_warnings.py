# SPDX-License-Identifier: Apache-2.0
"""Warn of names that a certificate will lack, although its order is valid."""

import warnings
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from cryptography import x509

from approver_gui.incoming.file_types import whole_elements
from approver_gui.keys.certifying import NOT_UNDERSTOOD
from approver_gui.pki.alternative_names import type_of, valid_names
from approver_gui.pki.drafts import check_server_names, read_draft
from approver_gui.pki.order_file import OrderTable
from approver_gui.pki.orders import read_holder
from approver_gui.text import Sentence, say, verbatim

_Holder = x509.Certificate | x509.CertificateSigningRequest
_UPN = x509.ObjectIdentifier("1.3.6.1.4.1.311.20.2.3")


def order_warnings(
    values: Mapping[str, object], folder: Path, draft: bytes
) -> tuple[Sentence, ...]:
    """Return the warnings about the draft that was prepared from an order."""
    parsed = read_draft(draft)
    if parsed is None or isinstance(parsed.parsed, x509.CertificateRevocationList):
        return ()
    messages: list[Sentence] = []
    if "for" in values:
        holder, _key = OrderTable(values, folder).file("for", read_holder)
        messages += _left_out(holder, labelled_names(parsed.parsed))
    return (*messages, *(finding.words for finding in check_server_names(parsed)))


def csr_warnings(pem: bytes, names: str) -> tuple[Sentence, ...]:
    """Return the warnings about a certificate for a valid CSR that gets the typed names."""
    csr = x509.load_pem_x509_csr(pem)
    addresses = csr.subject.get_attributes_for_oid(x509.NameOID.EMAIL_ADDRESS)
    included = list(valid_names(names))
    return tuple(_left_out(csr, included + [f"email:{item.value!s}" for item in addresses]))


def _left_out(holder: _Holder, included: Iterable[str]) -> Iterator[Sentence]:
    try:
        requested = labelled_names(holder)
    except (ValueError, *NOT_UNDERSTOOD):
        yield say("The CSR's extensions cannot be read, so it may request other names.")
        return
    known = {name.lower() for name in included}
    if names := tuple(dict.fromkeys(name for name in requested if name.lower() not in known)):
        if isinstance(holder, x509.Certificate):
            message = say("These names in the existing certificate are left out: {names}.")
        else:
            message = say(
                "The CSR requests names that are left out of the certificate: {names}."
            )
        yield message.put(names=verbatim(", ".join(names)))


def labelled_names(holder: _Holder) -> list[str]:
    """Return the Subject Alternative Names, each with its type."""
    with warnings.catch_warnings(action="ignore"):
        values = [item.value for item in holder.extensions]
    return [
        _describe(name)
        for value in values
        if isinstance(value, x509.SubjectAlternativeName)
        for name in value
    ]


def _describe(name: x509.GeneralName) -> str:
    match name:
        case x509.DirectoryName():
            return f"DirName:{name.value.rfc4514_string()}"
        case x509.RegisteredID():
            return f"RID:{name.value.dotted_string}"
        case x509.OtherName() if name.type_id == _UPN:
            text = name.value
            with suppress(ValueError):
                text = b"".join(content for _tag, content, _whole in whole_elements(text))
            return f"UPN:{text.decode(errors='replace')}"
        case x509.OtherName():
            return f"otherName:{name.type_id.dotted_string}"
        case _:
            name_type = type_of(name)
            return f"{name_type.label if name_type else type(name).__name__}:{name.value}"
