# SPDX-License-Identifier: Apache-2.0
"""Warn of what a certificate or CRL will lack, although its order is valid."""

import warnings
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from cryptography import x509

from approver_gui.features.certificates.pki.alternative_names import type_of, valid_names
from approver_gui.features.certificates.pki.order_file import OrderTable
from approver_gui.features.certificates.pki.orders import read_holder, read_old_root
from approver_gui.keys.certifying import KEY_USES, is_authority, key_identifier
from approver_gui.keys.x509_files import (
    NOT_UNDERSTOOD,
    CertificateOrCsr,
    Crl,
    Csr,
    X509Certificate,
)
from approver_gui.parsing.der import whole_elements
from approver_gui.pki.drafts import check_server_names, extension, read_draft
from approver_gui.pki.record import (
    draft_crl_warnings,
    is_from,
    read_issuer,
    readable_files,
)
from approver_gui.text import Sentence, say, verbatim

_UPN = x509.ObjectIdentifier("1.3.6.1.4.1.311.20.2.3")
_ROOT_LIMITS: Mapping[str, type[x509.ExtensionType]] = {
    "path_length": x509.BasicConstraints,
    "permitted_dns": x509.NameConstraints,
    "policies": x509.CertificatePolicies,
    # An order for a root has no keys for these.
    "Extended Key Usage": x509.ExtendedKeyUsage,
    "Policy Constraints": x509.PolicyConstraints,
    "Inhibit anyPolicy": x509.InhibitAnyPolicy,
}


def order_warnings(
    values: Mapping[str, object], folder: Path, draft: bytes
) -> tuple[Sentence, ...]:
    """Return the warnings about the draft that was prepared from an order."""
    parsed = read_draft(draft)
    if parsed is None:
        return ()
    order = OrderTable(values, folder)
    new = parsed.parsed
    messages: list[Sentence] = []
    with warnings.catch_warnings(action="ignore"):  # such as a long country name
        if isinstance(new, Crl):
            issuer = order.file("issuer", read_issuer)[0]
            return tuple(draft_crl_warnings(order.file("record", Path), issuer, new))
        if isinstance(new, X509Certificate) and "for" in order:
            messages += _left_out(order.file("for", read_holder)[0], labelled_names(new))
        elif isinstance(new, X509Certificate) and "renews" in order:
            messages += _check_renewal(new, order.file("renews", Path))
        elif isinstance(new, X509Certificate):
            is_renewal = values.get("subject_order") == "rfc4514"  # It has no other use.
            messages += _check_new_root(new, folder, is_renewal=is_renewal)
    return (*messages, *(finding.words for finding in check_server_names(parsed)))


def _check_renewal(new: X509Certificate, path: Path) -> Iterator[Sentence]:
    old, _key = read_old_root(path)
    limits = _ROOT_LIMITS.items()
    if keys := tuple(k for k, kind in limits if extension(old, kind) != extension(new, kind)):
        yield say("The renewed root differs from {file} in: {keys}.").format(
            file=path.name, keys=keys
        )
    if dropped := tuple(use for use in _key_uses(old) if use not in _key_uses(new)):
        yield say(
            "The renewed root lacks these key usages of {file}: {usages}. Signatures that need"
            " them, such as on OCSP responses, may be rejected."
        ).format(file=path.name, usages=dropped)
    names = tuple(
        other_path.name
        for other_path, other in readable_files(path.parent)
        if other.issuer_serial == old.serial_number
        and other.issuer == old.subject != getattr(other, "subject", None)
    )
    if names:
        yield say(
            "These files name the old root's serial number, so OpenSSL will not verify them"
            " with the renewed root: {files}. Issue them again."
        ).format(files=names)


def _key_uses(certificate: X509Certificate) -> Iterator[str]:
    usage = extension(certificate, x509.KeyUsage)
    for name in KEY_USES if usage else ():
        with suppress(ValueError):  # Two of them are undefined without key_agreement.
            if getattr(usage, name):
                yield name


def _check_new_root(
    new: X509Certificate, folder: Path, *, is_renewal: bool
) -> Iterator[Sentence]:
    """Warn if a root cannot replace an earlier root of the same key near its order."""
    places = [folder, *([folder.parent] if folder.name == "orders" else [])]
    with suppress(OSError):
        places += sorted(folder.iterdir())
    roots = [
        (path, old)
        for place in places
        for path, old in readable_files(place)
        if isinstance(old, X509Certificate)
        and is_from(old, old)
        and is_authority(old)
        and old.public_key() == new.public_key()
    ]
    identity = new.subject_der, key_identifier(new)
    if any((old.subject_der, key_identifier(old)) == identity for _, old in roots):
        return
    if roots:
        yield say(
            "{file} is a root for the same key with another key identifier or encoded name, so"
            " its certificates may not verify with this root. To renew it, name it in the"
            " order's renews field."
        ).format(file=roots[0][0].name)
    elif is_renewal:
        yield say(
            "If this renews a root, name it in the order's renews field. Otherwise the key"
            " identifier or the encoded name may change, and its certificates may not verify."
        )


def csr_warnings(pem: bytes, names: str) -> tuple[Sentence, ...]:
    """Return the warnings about a certificate for a valid CSR that gets the typed names."""
    csr = Csr.in_pem(pem)[0]
    addresses = csr.subject.get_attributes_for_oid(x509.NameOID.EMAIL_ADDRESS)
    included = list(valid_names(names))
    return tuple(_left_out(csr, included + [f"email:{item.value!s}" for item in addresses]))


def _left_out(holder: CertificateOrCsr, included: Iterable[str]) -> Iterator[Sentence]:
    try:
        requested = labelled_names(holder)
    except (ValueError, *NOT_UNDERSTOOD):
        yield say("The CSR's extensions cannot be read, so it may request other names.")
        return
    known = {name.lower() for name in included}
    if names := tuple(dict.fromkeys(name for name in requested if name.lower() not in known)):
        if isinstance(holder, X509Certificate):
            message = say("These names in the existing certificate are left out: {names}.")
        else:
            message = say(
                "The CSR requests names that are left out of the certificate: {names}."
            )
        yield message.format(names=verbatim(", ".join(names)))


def labelled_names(holder: CertificateOrCsr) -> list[str]:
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
