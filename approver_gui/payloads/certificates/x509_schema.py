# SPDX-License-Identifier: Apache-2.0
"""The ASN.1 structure of certificates, CSRs and CRLs, and the text form of their names.

Sources: RFC 5280, appendix A; RFC 2986, section 4; RFC 4514; [MS-WCCE], section 2.2.2.7.7.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from ipaddress import ip_address, ip_network

from approver_gui.parsing.der import (
    BIT_STRING,
    BOOLEAN,
    INTEGER,
    OCTET_STRING,
    OID,
    SEQUENCE,
    SET,
)
from approver_gui.payloads.certificates.asn1 import (
    ENUMERATED,
    GENERALIZED_TIME,
    IA5_STRING,
    UTC_TIME,
    Asn1Member,
    DerNode,
    decode_string,
    is_canonical,
    key_of,
    time_fields,
    type_name,
)
from approver_gui.payloads.certificates.oids import DOTTED_OIDS
from approver_gui.payloads.preview import Field

# --- Names ---

_SHORT_NAMES = {
    "commonName": "CN",
    "localityName": "L",
    "stateOrProvinceName": "ST",
    "organizationName": "O",
    "organizationalUnitName": "OU",
    "countryName": "C",
    "streetAddress": "STREET",
    "domainComponent": "DC",
    "userId": "UID",
}
_SPECIAL = re.compile(r'[\\"+,;<>]|\A[ #]| \Z')
_ADDRESS_BYTES = (4, 16)


def name_attributes(name: DerNode) -> Iterator[tuple[str, str]]:
    """Yield the type and value of each attribute in a distinguished name."""
    for rdn in name.children:
        for attribute in rdn.children:
            if key := key_of(attribute):
                yield key, _attribute_text(attribute.children[-1], escapes=False)


def _attribute_text(value: DerNode, *, escapes: bool) -> str:
    try:
        text = decode_string(value.tag, value.content)
    except ValueError:
        return f"#{value.encoded.hex()}"
    return _SPECIAL.sub(r"\\\g<0>", text).replace("\0", r"\00") if escapes else text


def distinguished_name(name: DerNode, *, is_dotted: bool = False) -> str:
    """Format a distinguished name according to RFC 4514.

    If ``is_dotted`` is true, attribute types that the RFC does not abbreviate are written as
    dotted OIDs, which is the form that the history stores.
    """

    def text(attribute: DerNode) -> str:
        if not (key := key_of(attribute)):
            return f"#{attribute.encoded.hex()}"
        label = _SHORT_NAMES.get(key) or (DOTTED_OIDS.get(key, key) if is_dotted else key)
        return f"{label}={_attribute_text(attribute.children[-1], escapes=True)}"

    return ",".join("+".join(map(text, rdn.children)) for rdn in reversed(name.children))


def _name_fields(name: DerNode) -> Sequence[Field]:
    attributes = [attribute for rdn in reversed(name.children) for attribute in rdn.children]
    has_sets = all(rdn.tag == SET and rdn.children for rdn in name.children)
    has_pairs = all(
        pair.tag == SEQUENCE and key_of(pair) and len(pair.children) == 2  # noqa: PLR2004
        for pair in attributes
    )
    if not (has_sets and has_pairs and is_canonical(name)):
        raise ValueError("malformed name")
    types = ", ".join(type_name(pair.children[1].tag) for pair in attributes)
    return [("", distinguished_name(name)), *([("string types", types)] if types else [])]


def _address_fields(node: DerNode) -> Sequence[Field]:
    """Return an IP address, or the address range of a name constraint."""
    if len(node.content) in _ADDRESS_BYTES:
        return [("", str(ip_address(node.content)))]
    half = len(node.content) // 2
    address = ip_address(node.content[:half])
    mask = ip_address(node.content[half:])
    try:
        network = ip_network(f"{address}/{int(mask).bit_count()}")
    except ValueError:
        return [("", f"{address}/{mask}")]
    return [("", str(network) if network.netmask == mask else f"{address}/{mask}")]


# --- Building blocks ---


def _field(name: str, tag: int, *members: Asn1Member) -> Asn1Member:
    return Asn1Member(name, (tag,), members)


def _sequence(name: str, *members: Asn1Member) -> Asn1Member:
    return _field(name, SEQUENCE, *members)


def _implicit(name: str, number: int, universal_type: int) -> Asn1Member:
    return Asn1Member(name, (0x80 + number,), implicit=universal_type)


def _tagged(name: str, number: int, *members: Asn1Member) -> Asn1Member:
    return _field(name, 0xA0 + number, *members)


def _each(member: Asn1Member) -> Asn1Member:
    return replace(member, repeats=True)


def _keyed(
    name: str, *members: Asn1Member, by_oid: Mapping[str, tuple[Asn1Member, ...]] | None = None
) -> Asn1Member:
    return Asn1Member(name, (SEQUENCE,), members, repeats=True, by_oid=by_oid or {})


def _any(name: str) -> Asn1Member:
    return Asn1Member(name, is_lenient=True)


def _time(name: str) -> Asn1Member:
    return Asn1Member(name, (UTC_TIME, GENERALIZED_TIME), collapse=time_fields)


def _name(name: str) -> Asn1Member:
    rdn = _each(_field("rdn", SET, _keyed("attribute", _any(""))))
    return Asn1Member(name, (SEQUENCE,), (rdn,), collapse=_name_fields)


def _algorithm(name: str) -> Asn1Member:
    return _sequence(name, _field("algorithm", OID), _any("parameters"))


_GENERAL_NAME = (
    _tagged("otherName", 0, _field("type", OID), _tagged("value", 0, _any(""))),
    _implicit("rfc822Name", 1, IA5_STRING),
    _implicit("dNSName", 2, IA5_STRING),
    _tagged("x400Address", 3),
    _tagged("directoryName", 4, _name("")),
    _tagged("ediPartyName", 5),
    _implicit("uniformResourceIdentifier", 6, IA5_STRING),
    Asn1Member("iPAddress", (0x87,), collapse=_address_fields),
    _implicit("registeredID", 8, OID),
)
_GENERAL_NAMES = tuple(map(_each, _GENERAL_NAME))

# --- Extensions ---

_POINT_NAME = _tagged(
    "distributionPoint",
    0,
    _tagged("fullName", 0, *_GENERAL_NAMES),
    _tagged("nameRelativeToCRLIssuer", 1, _keyed("attribute", _any(""))),
)
_POINT = _sequence(
    "point",
    _POINT_NAME,
    _implicit("reasons", 1, BIT_STRING),
    _tagged("cRLIssuer", 2, *_GENERAL_NAMES),
)
_SUBTREE = _sequence(
    "subtree",
    *_GENERAL_NAME,
    _implicit("minimum", 0, INTEGER),
    _implicit("maximum", 1, INTEGER),
)
_ACCESS = _sequence("access", _field("accessMethod", OID), *_GENERAL_NAME)
_POLICY = _sequence(
    "policy",
    _field("policyIdentifier", OID),
    _sequence("policyQualifiers", _keyed("qualifier", _any(""))),
)
_MAPPING = _sequence(
    "mapping", _field("issuerDomainPolicy", OID), _field("subjectDomainPolicy", OID)
)
_STRICT_VALUES = {
    "basicConstraints": _sequence(
        "", _field("cA", BOOLEAN), _field("pathLenConstraint", INTEGER)
    ),
    "subjectAltName": _sequence("", *_GENERAL_NAMES),
    "keyUsage": _field("", BIT_STRING),
    "extKeyUsage": _sequence("", _each(_field("purpose", OID))),
    "nameConstraints": _sequence(
        "",
        _tagged("permittedSubtrees", 0, _each(_SUBTREE)),
        _tagged("excludedSubtrees", 1, _each(_SUBTREE)),
    ),
    "reasonCode": _field("", ENUMERATED),
}
"""The schemas of the extensions that determine what is trusted.

A malformed value in one of them causes a warning.
"""
_LENIENT_VALUES = {
    "subjectKeyIdentifier": _field("", OCTET_STRING),
    "authorityKeyIdentifier": _sequence(
        "",
        _implicit("keyIdentifier", 0, OCTET_STRING),
        _tagged("authorityCertIssuer", 1, *_GENERAL_NAMES),
        _implicit("authorityCertSerialNumber", 2, INTEGER),
    ),
    "issuerAltName": _sequence("", *_GENERAL_NAMES),
    "certificateIssuer": _sequence("", *_GENERAL_NAMES),
    "cRLNumber": _field("", INTEGER),
    "deltaCRLIndicator": _field("", INTEGER),
    "inhibitAnyPolicy": _field("", INTEGER),
    "cRLDistributionPoints": _sequence("", _each(_POINT)),
    "freshestCRL": _sequence("", _each(_POINT)),
    "authorityInfoAccess": _sequence("", _each(_ACCESS)),
    "subjectInfoAccess": _sequence("", _each(_ACCESS)),
    "certificatePolicies": _sequence("", _each(_POLICY)),
    "policyMappings": _sequence("", _each(_MAPPING)),
    "policyConstraints": _sequence(
        "",
        _implicit("requireExplicitPolicy", 0, INTEGER),
        _implicit("inhibitPolicyMapping", 1, INTEGER),
    ),
    "privateKeyUsagePeriod": _sequence(
        "",
        _implicit("notBefore", 0, GENERALIZED_TIME),
        _implicit("notAfter", 1, GENERALIZED_TIME),
    ),
    "issuingDistributionPoint": _sequence(
        "",
        _POINT_NAME,
        _implicit("onlyContainsUserCerts", 1, BOOLEAN),
        _implicit("onlyContainsCACerts", 2, BOOLEAN),
        _implicit("onlySomeReasons", 3, BIT_STRING),
        _implicit("indirectCRL", 4, BOOLEAN),
        _implicit("onlyContainsAttributeCerts", 5, BOOLEAN),
    ),
    "msCertificateTemplate": _sequence(
        "",
        _field("templateID", OID),
        _field("majorVersion", INTEGER),
        _field("minorVersion", INTEGER),
    ),
}


def _extension_members(value: Asn1Member, *, is_lenient: bool) -> tuple[Asn1Member, ...]:
    wrapper = Asn1Member(
        "", (OCTET_STRING,), (value,), encapsulates=True, is_lenient=is_lenient
    )
    return _field("critical", BOOLEAN), wrapper


_EXTENSION = _keyed(
    "extension",
    *_extension_members(_any(""), is_lenient=True),
    by_oid={
        name: _extension_members(value, is_lenient=name in _LENIENT_VALUES)
        for name, value in (_STRICT_VALUES | _LENIENT_VALUES).items()
    },
)

# --- The signed parts ---

_PUBLIC_KEY = _sequence(
    "subjectPublicKeyInfo", _algorithm(""), _field("subjectPublicKey", BIT_STRING)
)
_VERSIONS = {b"\0": "0 (v1)", b"\1": "1 (v2)", b"\2": "2 (v3)"}


def _version(name: str) -> Asn1Member:
    def fields(node: DerNode) -> Sequence[Field]:
        if node.content not in _VERSIONS:
            raise ValueError("unknown version")
        return [("", _VERSIONS[node.content])]

    return Asn1Member(name, (INTEGER,), collapse=fields)


TBS_CERTIFICATE = _sequence(
    "",
    _tagged("version", 0, _version("")),
    _field("serialNumber", INTEGER),
    _algorithm("signature"),
    _name("issuer"),
    _sequence("validity", _time("notBefore"), _time("notAfter")),
    _name("subject"),
    _PUBLIC_KEY,
    _implicit("issuerUniqueID", 1, BIT_STRING),
    _implicit("subjectUniqueID", 2, BIT_STRING),
    _tagged("extensions", 3, _sequence("", _EXTENSION)),
)
EXTENSION_REQUESTS = ("extensionRequest", "msExtensionRequest")
_ATTRIBUTE = _keyed(
    "attribute",
    _field("", SET, _each(_any(""))),
    by_oid=dict.fromkeys(
        EXTENSION_REQUESTS, (_field("", SET, _each(_sequence("", _EXTENSION))),)
    ),
)
REQUEST_INFO = _sequence(
    "", _version("version"), _name("subject"), _PUBLIC_KEY, _tagged("attributes", 0, _ATTRIBUTE)
)
_CRL_ENTRY = Asn1Member(
    "entry",
    (SEQUENCE,),
    (
        _field("userCertificate", INTEGER),
        _time("revocationDate"),
        _sequence("crlEntryExtensions", _EXTENSION),
    ),
    repeats=True,
    is_record=True,
)
TBS_CERT_LIST = _sequence(
    "",
    _version("version"),
    _algorithm("signature"),
    _name("issuer"),
    _time("thisUpdate"),
    _time("nextUpdate"),
    _sequence("revokedCertificates", _CRL_ENTRY),
    _tagged("crlExtensions", 0, _sequence("", _EXTENSION)),
)


def signed(body: Asn1Member) -> Asn1Member:
    """Return the schema of a signed object: ``body``, an algorithm and a signature."""
    return _sequence(
        "", body, _algorithm("signatureAlgorithm"), _field("signatureValue", BIT_STRING)
    )
