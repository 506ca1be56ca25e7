# SPDX-License-Identifier: Apache-2.0
"""Describes in plain words what a draft will be able to do once it is signed."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from approver_gui.flows.approving.draft_checks import (
    CheckedDraft,
    checked_draft,
    count_new_revocations,
    new_revocations,
)
from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.payloads.preview import (
    CertificateFacts,
    CrlFacts,
    DraftFacts,
    PayloadPreview,
    Value,
    shortened_value,
)
from approver_gui.text import Sentence, grouped, say

_MOST_VALUES = 3
_PURPOSES = {
    "serverAuth": say("TLS server"),
    "clientAuth": say("TLS client"),
    "codeSigning": say("code signing"),
    "emailProtection": say("email protection"),
    "timeStamping": say("time stamping"),
    "OCSPSigning": say("OCSP signing"),
    "msSmartcardLogin": say("smart card logon"),
}
_ANY_PURPOSE = "2.5.29.37.0"
_CA_RIGHTS = {  # by whether it can issue CAs, and whether its DNS names are restricted
    (True, False): say(
        "{subject} can issue certificates for any name, including CA certificates"
    ),
    (True, True): say(
        "{subject} can issue certificates under {names}, including CA certificates"
    ),
    (False, False): say("{subject} can issue only end-entity certificates, for any name"),
    (False, True): say("{subject} can issue only end-entity certificates under {names}"),
}


@dataclass(frozen=True, slots=True)
class DraftSummary:
    """The effect of signing a draft."""

    headline: Sentence
    detail: Sentence


def summarise_draft(attached_sheet: AttachedSheet) -> DraftSummary | None:
    """Describe a sheet's payload. Returns None if it is not a readable draft."""
    preview = attached_sheet.preview
    checked = checked_draft(attached_sheet)
    if preview is None or preview.draft is None or checked is None:
        return None
    draft = preview.draft
    if draft.crl:
        summary = _summarise_crl(draft, draft.crl, count_new_revocations(attached_sheet))
        return _with_revoked_names(summary, draft.crl, attached_sheet)
    (certificate,) = preview.comparable_facts.certificates
    details = [*_ca_limits(certificate, draft)] if certificate.is_ca else []
    headline = _rights(certificate, draft)
    if preview.comparable_facts.kind == "csr":
        is_specific = certificate.is_ca or draft.purposes
        headline = say("CSR: {rights}").format(rights=headline if is_specific else draft.owner)
        details.append(
            say("the issuing CA decides the certificate's permissions and validity period")
        )
        return DraftSummary(headline, _joined(details))
    can_be_ca = checked.is_root or "key cert sign" in certificate.usages
    if can_be_ca and "ca" not in dict(preview.comparable_facts.facts):
        message = say("{subject} has no Basic Constraints, so some programs accept it as a CA")
        headline = message.format(subject=draft.owner)
    validity = say("validity: {start} to {end}").format(start=draft.start, end=draft.end)
    return DraftSummary(headline, _joined([*_origin(certificate, checked), validity, *details]))


def _origin(certificate: CertificateFacts, checked: CheckedDraft) -> Iterator[Sentence]:
    if checked.is_root and checked.is_for_signing_key:
        is_ca = certificate.is_ca
        yield say("the key's own root certificate") if is_ca else say("self-signed")


def _rights(certificate: CertificateFacts, draft: DraftFacts) -> Sentence:
    if certificate.is_ca:
        domains = _permitted_domains(certificate)
        message = _CA_RIGHTS[certificate.path_length != 0, bool(domains)]
        return message.format(subject=draft.owner, names=_first(domains))
    names = _first(certificate.names) or draft.owner
    if not draft.purposes or _ANY_PURPOSE in draft.purposes:
        return say("End-entity certificate for {names}, for any purpose").format(names=names)
    return say("{purposes} for {names}").format(purposes=_purposes(draft), names=names)


def _permitted_domains(certificate: CertificateFacts) -> list[str]:
    """Return the domains to which a CA is restricted. An empty constraint permits all."""
    domains = [name for name_type, name in certificate.permitted if name_type == "dNSName"]
    return domains if all(name.strip(".") for name in domains) else []


def _ca_limits(certificate: CertificateFacts, draft: DraftFacts) -> Iterator[Sentence]:
    """Yield the restrictions on a CA certificate that the summary's headline omits."""
    if certificate.path_length:
        yield say("path length {length}").format(length=certificate.path_length)
    if draft.purposes and _ANY_PURPOSE not in draft.purposes:
        yield say("purposes: {purposes}").format(purposes=_purposes(draft))
    if certificate.excluded or any(kind != "dNSName" for kind, _name in certificate.permitted):
        yield say("see Name Constraints for the limits on each type of name")
    elif _permitted_domains(certificate):
        yield say("IP addresses and other types of name are not restricted")


def _purposes(draft: DraftFacts) -> tuple[Value, ...]:
    """Return a draft's Extended Key Usages for display.

    All usages that have a display name are listed, but only the first few of the others.
    """
    known = (label for name, label in _PURPOSES.items() if name in draft.purposes)
    return (*known, *_first([name for name in draft.purposes if name not in _PURPOSES]))


def _summarise_crl(draft: DraftFacts, crl: CrlFacts, new: int | None) -> DraftSummary:
    headline = say("CRL of {issuer}: {count} revoked")
    if new is not None:
        headline = say("CRL of {issuer}: {count} revoked, {new} new")
    number = say("no CRL number") if crl.number is None else say("CRL number {number}")
    update = say("next update {time}") if draft.end else say("no next update")
    return DraftSummary(
        headline.format(
            issuer=draft.owner, count=grouped(len(crl.serials)), new=grouped(new or 0)
        ),
        _joined([number.format(number=crl.number), update.format(time=draft.end)]),
    )


def preview_with_names(attached: AttachedSheet) -> PayloadPreview | None:
    """Return a sheet's preview. A CRL's table also names the certificates approved here."""
    preview = attached.preview
    compared = attached.compared
    if not (
        preview
        and compared
        and compared.revoked_names
        and preview.comparable_facts.kind == "crl"
    ):
        return preview
    names = compared.revoked_names
    (table, *rest) = preview.parts
    lines = ((serial, names.get(str(serial), "-"), *cells) for serial, *cells in table.lines)
    columns = (table.columns[0], say("Subject"), *table.columns[1:])
    return replace(preview, parts=(replace(table, columns=columns, lines=tuple(lines)), *rest))


def _with_revoked_names(
    summary: DraftSummary, crl: CrlFacts, attached: AttachedSheet
) -> DraftSummary:
    """Name the newly revoked certificates in the headline, if any were approved here."""
    known = attached.compared.revoked_names if attached.compared else {}
    new = new_revocations(attached)
    serials = crl.serials if new is None else new
    names = sorted(known[serial] for serial in serials if serial in known)[:_MOST_VALUES]
    if not names or attached.is_last_crl:
        return summary
    rest = len(serials) - len(names)
    headline = say("Revoke {names} and {count} more") if rest else say("Revoke {names}")
    return DraftSummary(
        headline.format(names=tuple(names), count=grouped(rest)),
        _joined([summary.headline, summary.detail]),
    )


def _first(values: Sequence[str]) -> tuple[Value, ...]:
    shown: tuple[Value, ...] = tuple(map(shortened_value, values[:_MOST_VALUES]))
    rest = len(values) - len(shown)
    return (*shown, say("and {count} more").format(count=rest)) if rest else shown


def _joined(parts: Sequence[Sentence]) -> Sentence:
    values = {f"part{number}": part for number, part in enumerate(parts)}
    return Sentence(" \u00b7 ".join(f"{{{name}}}" for name in values)).format(**values)
