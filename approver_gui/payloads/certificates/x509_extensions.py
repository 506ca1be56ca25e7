# SPDX-License-Identifier: Apache-2.0
"""Formats X.509 extensions for display and extracts their facts for the history.

Each formatter marks as displayed only the fields that its text shows exactly. All other fields
stay in the tree and are listed under "Other fields".

Source: RFC 5280, sections 4.2, 5.2 and 5.3.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass

from approver_gui.payloads.certificates.asn1 import UTF8_STRING, DerNode, key_of
from approver_gui.payloads.certificates.oids import DOTTED_OIDS
from approver_gui.payloads.certificates.x509_schema import distinguished_name
from approver_gui.payloads.preview import Value, shortened_value
from approver_gui.text import Sentence, safe_text, say

_SEE_OTHER_FIELDS = say("see Other fields")


@dataclass(frozen=True, slots=True)
class X509Extension:
    """An X.509 extension in a payload's field tree."""

    name: str  # the OID's name or dotted form
    node: DerNode
    value: DerNode | None  # None if the value does not have the expected type

    @property
    def octets(self) -> bytes:
        return self.node.children[-1].content


def read_extensions(nodes: Iterable[DerNode]) -> list[X509Extension]:
    """Return the extensions among these elements of a tree."""
    return [
        X509Extension(name, node, next(iter(node.select("", "")), None))
        for node in nodes
        if (name := key_of(node))
    ]


def values_of(extensions: Iterable[X509Extension], name: str) -> list[DerNode]:
    """Return the values of all extensions with this name, including duplicates."""
    return [item.value for item in extensions if item.name == name and item.value]


def is_true(nodes: Iterable[DerNode]) -> bool:
    """Return whether a lenient parser would read any of these BOOLEANs as true."""
    return any(any(node.content) for node in nodes)


def _claim_true(nodes: Sequence[DerNode]) -> bool:
    for node in nodes:
        if node.text == "TRUE":
            node.claim()
    return is_true(nodes)


# --- General names ---

_NAME_TYPES = {
    "otherName": "otherName",
    "rfc822Name": "email",
    "dNSName": "DNS",
    "x400Address": "x400Address",
    "directoryName": "DirName",
    "ediPartyName": "ediPartyName",
    "uniformResourceIdentifier": "URI",
    "iPAddress": "IP",
    "registeredID": "RID",
}
_SEPARATORS = re.compile(r'[\s,;"]')


def general_names(parents: Iterable[DerNode]) -> list[DerNode]:
    """Return the GeneralName elements that are children of these elements."""
    return [node for parent in parents for node in parent.children if node.name in _NAME_TYPES]


def name_value(name: DerNode) -> str:
    """Return a general name without its type, in the form that the history stores."""
    if name.name == "directoryName" and name.children:
        return distinguished_name(name.children[0], is_dotted=True)
    if name.name == "registeredID":
        return DOTTED_OIDS.get(name.text, name.text)
    values = name.select("value") if name.name == "otherName" else [name]
    return " ".join(leaf.text for value in values for leaf in value.leaves())


def _claim_name(name: DerNode) -> str:
    """Format a general name with its type.

    The parts that the text shows exactly are marked as displayed.
    """
    label = _NAME_TYPES[name.name or ""]
    if name.name == "otherName":
        types = name.select("type")
        values = name.select("value", "")
        text = name_value(name)
        if types and types[0].text == "userPrincipalName":
            label = "UPN"
        elif types:
            label = f"otherName {types[0].text}"
        if types and values and values[0].tag == UTF8_STRING:
            types[0].claim()
            values[0].claim()
    elif name.name == "directoryName":
        text = "".join(inner.claim() for inner in name.select("")) or name_value(name)
    else:
        text = name.claim() or name_value(name)
    # Quotation marks prevent one name from being mistaken for several.
    is_plain = not _SEPARATORS.search(text)
    return f"{label}:{text if is_plain else _quoted(text)}"


def _quoted(text: str) -> str:
    return '"' + text.replace('"', '""') + '"'


def _claim_names(parents: Iterable[DerNode]) -> str:
    return ", ".join(map(_claim_name, general_names(parents)))


def _plain_names(parents: Iterable[DerNode]) -> str:
    return ", ".join(map(name_value, general_names(parents)))


# --- Bit strings ---

_KEY_USAGES = (
    ("digitalSignature", "digital signature"),
    ("nonRepudiation", "content commitment"),
    ("keyEncipherment", "key encipherment"),
    ("dataEncipherment", "data encipherment"),
    ("keyAgreement", "key agreement"),
    ("keyCertSign", "key cert sign"),
    ("cRLSign", "crl sign"),
    ("encipherOnly", "encipher only"),
    ("decipherOnly", "decipher only"),
)
"""The name of each Key Usage bit in RFC 5280, and the name that the history stores."""
_REASON_FLAGS = (
    "unused",
    "keyCompromise",
    "cACompromise",
    "affiliationChanged",
    "superseded",
    "cessationOfOperation",
    "certificateHold",
    "privilegeWithdrawn",
    "aACompromise",
)
REASONS = {
    str(code): name
    for code, name in (
        *enumerate(("unspecified", *_REASON_FLAGS[1:7])),
        *enumerate(("removeFromCRL", *_REASON_FLAGS[7:]), 8),
    )
}
"""The name of each reason code in a CRL entry."""


def _set_bits(node: DerNode, count: int) -> list[int]:
    """Return the positions of the set bits among the first ``count`` bits."""
    data = node.content[1:]
    return [at for at in range(min(count, 8 * len(data))) if data[at // 8] & 0x80 >> at % 8]


def _claim_bits(node: DerNode, names: Sequence[str]) -> str:
    """Return the names of the bits that are set in a BIT STRING.

    If the field is exactly the DER encoding of those bits, it is marked as displayed.
    """
    bits = _set_bits(node, len(names))
    if bits:
        size = bits[-1] // 8 + 1
        value = sum(1 << (8 * size - 1 - bit) for bit in bits)
        if node.content == bytes([7 - bits[-1] % 8]) + value.to_bytes(size):
            node.claim()
    return ", ".join(names[bit] for bit in bits)


def key_usages(value: DerNode) -> list[str]:
    """Return the key usages in the form that the history stores."""
    return [_KEY_USAGES[bit][1] for bit in _set_bits(value, len(_KEY_USAGES))]


_STORED_BY_NAME = frozenset(
    {"serverAuth", "clientAuth", "codeSigning", "emailProtection", "timeStamping"}
    | {"OCSPSigning", "msSmartcardLogin", "pkInitKDC"}
)


def purposes(value: DerNode) -> list[str]:
    """Return the extended key usages in the form that the history stores."""
    names = (node.text for node in value.select("purpose"))
    return [name if name in _STORED_BY_NAME else DOTTED_OIDS.get(name, name) for name in names]


# --- Formatters ---


def path_length(value: DerNode) -> int | None:
    """Return the path length in Basic Constraints, or None if there is no usable limit."""
    texts = (node.text for node in value.select("pathLenConstraint"))
    return next((int(text) for text in texts if text.isdecimal()), None)


def _basic_constraints(value: DerNode) -> Value:
    if not _claim_true(value.select("cA")):
        value.claim()
        return say("not a CA")
    if lengths := value.select("pathLenConstraint"):
        return say("CA, path length at most {length}").format(length=lengths[0].claim())
    return say("CA, unlimited path length")


def _key_identifier(node: DerNode) -> str:
    node.claim()
    return node.content.hex(" ", -2) or "-"


def _distribution_points(value: DerNode) -> str:
    names = (point.select("distributionPoint", "fullName") for point in value.select("point"))
    return "; ".join(_claim_names(parents) or "-" for parents in names)


def _access(value: DerNode) -> str:
    return "; ".join(
        f"{_claim_all(access.select('accessMethod'))}: {_claim_names([access])}"
        for access in value.select("access")
    )


def _claim_all(nodes: Iterable[DerNode]) -> str:
    return ", ".join(node.claim() for node in nodes)


def _policies(value: DerNode) -> str:
    policies = value.select("policy")
    return ", ".join(_claim_all(node.select("policyIdentifier")) or "-" for node in policies)


def _alternative_names(value: DerNode) -> list[Value]:
    return [*map(_claim_name, general_names([value]))]


def _name_constraints(value: DerNode) -> list[Value]:
    return [
        template.format(name=_claim_names([subtree]) or "-")
        for field, template in (
            ("permittedSubtrees", say("permitted: {name}")),
            ("excludedSubtrees", say("excluded: {name}")),
        )
        for subtree in value.select(field, "subtree")
    ]


def _crl_scope(value: DerNode) -> Value:
    flags = {
        "onlyContainsUserCerts": say("only end-entity certificates"),
        "onlyContainsCACerts": say("only CA certificates"),
        "onlyContainsAttributeCerts": say("only attribute certificates"),
        "indirectCRL": say("also certificates from other issuers"),
    }
    limits = [label for name, label in flags.items() if _claim_true(value.select(name))]
    for reasons in value.select("onlySomeReasons"):
        template = say("only the reasons {reasons}")
        limits.append(template.format(reasons=_claim_bits(reasons, _REASON_FLAGS)))
    if names := _claim_names(value.select("distributionPoint", "fullName")):
        limits.append(say("distribution point {names}").format(names=names))
    return say("{limits}").format(limits=tuple(limits)) if limits else ""


def _named_fields(value: DerNode) -> str:
    return ", ".join(f"{node.name} {node.claim()}" for node in value.select("*"))


_PRESENTERS: dict[str, tuple[Sentence, Callable[[DerNode], Value | list[Value]]]] = {
    "basicConstraints": (say("Basic Constraints"), _basic_constraints),
    "subjectAltName": (say("Subject Alternative Name"), _alternative_names),
    "issuerAltName": (say("Issuer Alternative Name"), _alternative_names),
    "keyUsage": (
        say("Key Usage"),
        lambda value: _claim_bits(value, [name for name, _stored in _KEY_USAGES]),
    ),
    "extKeyUsage": (say("Extended Key Usage"), lambda value: _claim_all(value.select("*"))),
    "subjectKeyIdentifier": (say("Subject Key Identifier"), _key_identifier),
    "authorityKeyIdentifier": (
        say("Authority Key Identifier"),
        lambda value: "".join(map(_key_identifier, value.select("keyIdentifier"))),
    ),
    "cRLDistributionPoints": (say("CRL Distribution Points"), _distribution_points),
    "freshestCRL": (say("Freshest CRL"), _distribution_points),
    "authorityInfoAccess": (say("Authority Information Access"), _access),
    "subjectInfoAccess": (say("Subject Information Access"), _access),
    "certificatePolicies": (say("Certificate Policies"), _policies),
    "nameConstraints": (say("Name Constraints"), _name_constraints),
    "policyConstraints": (say("Policy Constraints"), _named_fields),
    "inhibitAnyPolicy": (say("Inhibit anyPolicy"), DerNode.claim),
    "cRLNumber": (say("CRL Number"), DerNode.claim),
    "deltaCRLIndicator": (say("Delta CRL Indicator"), DerNode.claim),
    "issuingDistributionPoint": (say("Issuing Distribution Point"), _crl_scope),
    "msCertificateTemplate": (say("Microsoft Certificate Template"), _named_fields),
}


def extension_rows(extensions: Iterable[X509Extension]) -> Iterator[tuple[Value, Value]]:
    """Yield the rows of each extension, and mark the fields that they show as displayed.

    Each alternative name and name constraint has its own row, because a view may shorten a
    long cell.
    """
    for extension in extensions:
        title: Value = extension.name
        text: Value | list[Value] = ""
        if extension.name in _PRESENTERS:
            title, present = _PRESENTERS[extension.name]
            text = present(extension.value) if extension.value else ""
        elif extension.value:
            text = extension.value.text
        if _claim_true(extension.node.select("critical")):
            title = say("{what} (critical)").format(what=title)
        cells = text or _SEE_OTHER_FIELDS
        yield from ((title, cell) for cell in (cells if isinstance(cells, list) else [cells]))


# --- Facts for the history. Released versions stored these names and values. ---


def _ca_fact(value: DerNode) -> str:
    length = path_length(value)
    return f"CA {'' if length is None else length}" if is_true(value.select("cA")) else "-"


def _constraints_fact(value: DerNode) -> str:
    permitted, excluded = (
        safe_text(shortened_value(_plain_names(value.select(name, "subtree"))) or "-")
        for name in ("permittedSubtrees", "excludedSubtrees")
    )
    return f"allowed: {permitted}; barred: {excluded}"


def _points_fact(value: DerNode) -> str:
    return _plain_names(value.select("point", "distributionPoint", "fullName"))


def _policies_fact(value: DerNode) -> str:
    policies = value.select("policy", "policyIdentifier")
    return ", ".join(DOTTED_OIDS.get(node.text, node.text) for node in policies)


def _generic_fact(value: DerNode) -> str:
    return ", ".join(f"{leaf.name or ''} {leaf.text}".strip() for leaf in value.leaves())


_FACTS: dict[str, tuple[str, Callable[[DerNode], str]]] = {
    "basicConstraints": ("ca", _ca_fact),
    "subjectAltName": ("names", lambda value: _plain_names([value])),
    "keyUsage": ("usage", lambda value: ", ".join(key_usages(value))),
    "extKeyUsage": ("purposes", lambda value: ", ".join(purposes(value))),
    "issuerAltName": ("extension:IssuerAlternativeName", lambda value: _plain_names([value])),
    "authorityKeyIdentifier": (
        "extension:AuthorityKeyIdentifier",
        lambda value: "".join(
            key.content.hex(" ", -2) for key in value.select("keyIdentifier")
        ),
    ),
    "cRLDistributionPoints": ("extension:CRLDistributionPoints", _points_fact),
    "freshestCRL": ("extension:FreshestCRL", _points_fact),
    "authorityInfoAccess": (
        "extension:AuthorityInformationAccess",
        lambda value: _plain_names(value.select("access")),
    ),
    "certificatePolicies": ("extension:CertificatePolicies", _policies_fact),
    "nameConstraints": ("extension:NameConstraints", _constraints_fact),
    **{
        name: (f"extension:{stored}", _generic_fact)
        for name, stored in {
            "subjectInfoAccess": "SubjectInformationAccess",
            "policyConstraints": "PolicyConstraints",
            "inhibitAnyPolicy": "InhibitAnyPolicy",
            "privateKeyUsagePeriod": "PrivateKeyUsagePeriod",
            "msCertificateTemplate": "MSCertificateTemplate",
            "ocspNoCheck": "OCSPNoCheck",
            "tlsFeature": "TLSFeature",
            "precertificatePoison": "PrecertPoison",
            "signedCertificateTimestamps": "PrecertificateSignedCertificateTimestamps",
            "1.3.36.8.3.3": "Admissions",
        }.items()
    },
}


def extension_facts(extensions: Iterable[X509Extension]) -> Iterator[tuple[str, str]]:
    """Yield the name and value of the fact to store in the history for each extension.

    The Subject Key Identifier is skipped, because it is derived from the public key.
    """
    for extension in extensions:
        if extension.name in _FACTS and extension.value:
            name, extract = _FACTS[extension.name]
            yield name, shortened_value(extract(extension.value)).strip()
        elif extension.name != "subjectKeyIdentifier":
            oid = DOTTED_OIDS.get(extension.name, extension.name)
            yield f"extension:{oid}", shortened_value(extension.octets.hex(" ", -2)).strip()
