# SPDX-License-Identifier: Apache-2.0
"""Realistic, complete payload files, generated for the tests."""

import base64
import json
import struct
import zlib
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from hashlib import sha256
from xml.sax.saxutils import escape

from cryptography import x509
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding
from cryptography.x509.oid import ExtendedKeyUsageOID

from approver_gui.keys.certifying import key_usage
from tests.hsm.embedded.owned import a_key

GERMAN = "Freigabe f\u00fcr M\u00e4rz"
START = datetime(2026, 3, 1, tzinfo=UTC)
Payment = tuple[str, str, str, str, str]
"""Payee, account, amount, currency and purpose."""
OWN_IBAN, OTHER_IBAN = "DE89370400440532013000", "NL91ABNA0417164300"

SUPPLIERS: tuple[Payment, ...] = (
    ("Nordwind Papier GmbH", "DE02120300000000202051", "830.00", "EUR", "Invoice 2026-118"),
    ("Atelier Lumi\u00e8re", "FR1420041010050500013M02606", "270.50", "EUR", "Facture 77"),
    ("Kade & Zoon B.V.", "NL91ABNA0417164300", "104.00", "EUR", "Order 5512"),
)


# --- Payments ---


def iban(number: int, bank: int = 50010517) -> str:
    """Return a German IBAN with correct check digits."""
    account = f"{bank:08}{number:010}"
    return f"DE{98 - int(f'{account}131400') % 97:02}{account}"


def order(*blocks: str, head: str = "") -> bytes:
    """Return an ISO 20022 payment order (pain.001.001.09) made of the given blocks.

    Each block must start with the payer's details.
    """
    inside = "".join(f"<PmtInf>{block}</PmtInf>" for block in blocks)
    return (
        '<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>'
        f"<GrpHdr><MsgId>M1</MsgId>{head}</GrpHdr>{inside}</CstmrCdtTrfInitn></Document>"
    ).encode()


def payer(account: str = OWN_IBAN, day: str = "<Dt>2026-03-16</Dt>", more: str = "") -> str:
    return (
        f"{more}<ReqdExctnDt>{day}</ReqdExctnDt><Dbtr><Nm>Own firm</Nm></Dbtr>"
        f"<DbtrAcct><Id><IBAN>{account}</IBAN></Id></DbtrAcct>"
    )


def payment(
    to: str = "Firm",
    account: str = f"<IBAN>{OTHER_IBAN}</IBAN>",
    amount: str = '<InstdAmt Ccy="EUR">100.00</InstdAmt>',
    more: str = "",
    alias: str = "",
) -> str:
    return (
        f"<CdtTrfTxInf><Amt>{amount}</Amt>{more}<Cdtr><Nm>{escape(to)}</Nm></Cdtr>"
        f"<CdtrAcct><Id>{account}</Id>{alias}</CdtrAcct></CdtTrfTxInf>"
    )


def totals(count: object, total: str) -> str:
    """Return the XML that states the count and control sum of an order or block."""
    return f"<NbOfTxs>{count}</NbOfTxs>" + (f"<CtrlSum>{total}</CtrlSum>" if total else "")


def payments(every: Sequence[Payment], *, told: str = "") -> bytes:
    """Return a payment order file that states ``told`` as its control sum."""
    lines = (
        payment(
            to,
            f"<IBAN>{account}</IBAN>",
            f'<InstdAmt Ccy="{currency}">{amount}</InstdAmt>',
            f"<RmtInf><Ustrd>{escape(why)}</Ustrd></RmtInf>",
        )
        for to, account, amount, currency, why in every
    )
    head = f"<CreDtTm>2026-03-14T09:30:00</CreDtTm>{totals(len(every), told)}"
    declared = b'<?xml version="1.0" encoding="UTF-8"?>\n'
    return declared + order(payer() + "".join(lines), head=head)


def due_on(file: bytes, day: str = "2026-04-16") -> bytes:
    """Return a payment order with another execution date, by default a month later."""
    return file.replace(b"<Dt>2026-03-16</Dt>", f"<Dt>{day}</Dt>".encode())


# --- Certificates ---


def _name(common: str) -> x509.Name:
    return x509.Name.from_rfc4514_string(f"CN={common},O=Example Works")


def _hosts(names: Sequence[str]) -> x509.SubjectAlternativeName:
    return x509.SubjectAlternativeName(map(x509.DNSName, names or ("pay.example.org",)))


def a_request(common: str = "Web server 7", *names: str) -> bytes:
    """Return a PEM-encoded CSR for the given host names."""
    builder = x509.CertificateSigningRequestBuilder().subject_name(_name(common))
    builder = builder.add_extension(_hosts(names), critical=False)
    return builder.sign(a_key("owner"), SHA256()).public_bytes(Encoding.PEM)


def to_be_signed(
    common: str = "Web server 7",
    *names: str,
    is_ca: bool = False,
    days: int = 90,
    below=None,
    serial: int = 7,
) -> bytes:
    """Return a DER-encoded TBSCertificate."""
    key = a_key("owner").public_key()
    uses = ("key_cert_sign", "crl_sign") if is_ca else ("digital_signature", "key_encipherment")
    builder = (
        x509.CertificateBuilder(_name("Example Issuing CA 3"), _name(common), key)
        .serial_number(serial)
        .not_valid_before(START)
        .not_valid_after(START + timedelta(days=days))
        .add_extension(x509.BasicConstraints(ca=is_ca, path_length=below), critical=True)
        .add_extension(key_usage(*uses), critical=True)
        .add_extension(_hosts(names), critical=False)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key), critical=False)
    )
    if not is_ca:
        purposes = [ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH]
        builder = builder.add_extension(x509.ExtendedKeyUsage(purposes), critical=False)
    return builder.sign(a_key("owner"), SHA256()).tbs_certificate_bytes


# --- Software ---


def firmware(name: str = "Linux-6.1.55 gateway") -> bytes:
    """Return a U-Boot ``mkimage`` image: a 64-byte header followed by the program."""
    program = bytes(at * 7 % 251 for at in range(4096))
    created_at = int(START.timestamp())
    title = name.encode()[:32].ljust(32, b"\0")

    def header(checksum: int) -> bytes:
        numbers = (0x27051956, checksum, created_at, len(program), 0x80008000, 0x80008000)
        kinds = (5, 2, 2, 1)  # Linux, ARM, kernel, gzip
        return struct.pack(">7I4B32s", *numbers, zlib.crc32(program), *kinds, title)

    return header(zlib.crc32(header(0))) + program


def fit(
    choices: Mapping[str, Sequence[str]] | None = None,
    default: str = "",
    *,
    is_digest: bool = True,
    **parts: bytes,
) -> bytes:
    """Return a FIT image in the format of ``mkimage -f``.

    ``parts`` maps image names to their content, and ``choices`` maps configuration names
    to the images that they load. If ``is_digest`` is false, images have a CRC32.
    """
    names = b""
    places: dict[str, int] = {}

    def node(name: str, inside: bytes = b"", **values: bytes) -> bytes:
        nonlocal names
        properties = b""
        for key, value in values.items():
            if key not in places:
                places[key] = len(names)
                names += key.encode() + b"\0"
            properties += struct.pack(">3I", 3, len(value), places[key])
            properties += value + bytes(-len(value) % 4)
        title = name.encode() + b"\0"
        start = struct.pack(">I", 1) + title + bytes(-len(title) % 4)
        return start + properties + inside + struct.pack(">I", 2)

    tree = b""
    for name, content in parts.items():
        value = sha256(content).digest()
        if not is_digest:
            value = struct.pack(">I", zlib.crc32(content))
        algorithm = b"sha256\0" if is_digest else b"crc32\0"
        digest = node("hash-1", algo=algorithm, value=value)
        tree += node(name, digest, description=name.encode() + b"\0")
    tree = node("images", tree)
    if choices:
        inside = b"".join(
            node(name, loadables=b"".join(part.encode() + b"\0" for part in used))
            for name, used in choices.items()
        )
        properties = {"default": default.encode() + b"\0"} if default else {}
        tree += node("configurations", inside, **properties)
    tree = node("", tree, description=b"Gateway firmware 7.1\0") + struct.pack(">I", 9)
    start = 40 + 16
    sizes = (start + len(tree) + len(names), start, start + len(tree), 40, 17, 16, 0)
    head = struct.pack(">10I", 0xD00DFEED, *sizes, len(names), len(tree))
    return head + bytes(16) + tree + names


def rpm_header(
    version: str = "2.4.1",
    scripts: Mapping[int, str] | None = None,
    lists: Mapping[int, Sequence[str | int]] | None = None,
    **files: str,
) -> bytes:
    """Return an RPM package header, which is the data that ``rpmsign`` signs.

    ``scripts`` and ``lists`` are keyed by tag. ``files`` maps names in ``/usr/bin`` to
    digests. Source: the RPM documentation, "RPM V4 Package format".
    """
    values: dict[int, Sequence[str | int]] = {
        1000: ["paygate"],
        1001: [version],
        1002: ["3.el9"],
        1004: ["Payment gateway"],
        1006: [int(START.timestamp())],
        1009: [7_340_032],
        1011: ["Example Works"],
        1022: ["x86_64"],
        **{tag: [text] for tag, text in (scripts or {}).items()},
        1035: [*files.values()],
        1116: [0] * len(files),
        1117: [*files],
        1118: ["/usr/bin/"],
    }
    index, store = b"", b""
    for tag, many in (*values.items(), *(lists or {}).items()):
        data = b"".join(item.encode() + b"\0" for item in many if isinstance(item, str))
        kind = {1004: 9}.get(tag, 6 if len(many) == 1 else 8)
        if not data:
            store += bytes(-len(store) % 4)
            kind, data = 4, struct.pack(f">{len(many)}I", *many)
        index += struct.pack(">4I", tag, kind, len(store), len(many))
        store += data
    sizes = struct.pack(">2I", len(index) // 16, len(store))
    return b"\x8e\xad\xe8\x01" + bytes(4) + sizes + index + store


ATTRIBUTES = bytes.fromhex(
    "3181e4301806092a864886f70d010903310b06092a864886f70d010701301c06092a864886f70d010905310f"
    "170d3236313232313034313032335a302f06092a864886f70d010904312204205891b5b522d5df086d0ff0b1"
    "10fbd9d21bb4fc7163af34d08286a2e846f6be03307906092a864886f70d01090f316c306a300b0609608648"
    "01650304012a300b0609608648016503040116300b0609608648016503040102300a06082a864886f70d0307"
    "300e06082a864886f70d030202020080300d06082a864886f70d0302020140300706052b0e030207300d0608"
    "2a864886f70d0302020128"
)
"""The signed attributes from ``openssl cms -sign`` for the line ``hello``."""


# --- DNSSEC ---

KEY_SIGNING = (257, b"\x11" * 64)
ZONE_SIGNING = (256, b"\x22" * 64)


def dnskeys(
    keys: Iterable[tuple[int, bytes]] = (KEY_SIGNING, ZONE_SIGNING), days: int = 14
) -> bytes:
    """Return the signed data of a DNSKEY record set (RFC 4034, section 3.1.8.1)."""
    zone = b"\x07example\x03org\x00"
    first = int(START.timestamp())
    last = int((START + timedelta(days=days)).timestamp())
    head = struct.pack(">HBBIIIH", 48, 13, 2, 3600, last, first, 30909) + zone
    records = []
    for flags, key in keys:
        content = struct.pack(">HBB", flags, 3, 13) + key
        records.append(zone + struct.pack(">HHIH", 48, 1, 3600, len(content)) + content)
    return head + b"".join(sorted(records))


def a_web_token(about: str = "anna") -> bytes:
    """Return the signing input of a JSON Web Token."""
    header = {"alg": "ES256", "kid": "k1"}
    claims = {"sub": about, "admin": True, "exp": int(START.timestamp())}
    parts = (json.dumps(part).encode() for part in (header, claims))
    return b".".join(base64.urlsafe_b64encode(part).rstrip(b"=") for part in parts)


def a_revocation_list(
    *numbers: int,
    extensions: Iterable[x509.ExtensionType] = (),
    reason: x509.ReasonFlags | None = None,
) -> bytes:
    """Return the DER-encoded TBSCertList of a CRL."""
    builder = x509.CertificateRevocationListBuilder().issuer_name(_name("Example Issuing CA 3"))
    builder = builder.last_update(START).next_update(START + timedelta(days=7))
    for extension in extensions:
        builder = builder.add_extension(extension, critical=False)
    for number in numbers:
        line = x509.RevokedCertificateBuilder().serial_number(number).revocation_date(START)
        if reason:
            line = line.add_extension(x509.CRLReason(reason), critical=False)
        builder = builder.add_revoked_certificate(line.build())
    return builder.sign(a_key("owner"), SHA256()).tbs_certlist_bytes


# --- Documents ---


def a_policy(**changes: object) -> bytes:
    """Return the JSON configuration file of a service."""
    policy = {
        "service": "paygate",
        "version": "14",
        "limits": {"single": 5000, "daily": 100000.00},
        "approvers": ["anna", "bela", "cem"],
        "allow_foreign": False,
        **changes,
    }
    return json.dumps(policy, indent=2).encode()


def salaries(count: int = 4, **raised: str) -> bytes:
    """Return a salary table as CSV in the German spreadsheet format."""
    lines = [f"P{n:05};Person {n};{2000 + n % 900},50" for n in range(1, count + 1)]
    changed = [f"{employee};Person {int(employee[1:])};{to}" for employee, to in raised.items()]
    remaining = [line for line in lines if line.partition(";")[0] not in raised]
    return "\r\n".join(["Nr;Name;Betrag", *sorted(remaining + changed), ""]).encode("utf-8-sig")


def a_letter() -> bytes:
    """Return a text in the encoding that Windows editors call "Unicode" (UTF-16)."""
    lines = (GERMAN, "", "Der Schl\u00fcssel release-key wird am 16.03. gewechselt.", "Anna")
    return "\r\n".join(lines).encode("utf-16")


PDF = b"%PDF-1.4\n%\xe2\xe3\xcf\xd3\n1 0 obj\n<</Type/Catalog>>\nendobj\n%%EOF\n"
EVERY: Mapping[str, bytes] = {
    "payment-0042.xml": payments(SUPPLIERS, told="1204.50"),
    "web-server-7.csr": a_request(),
    "web-server-7.tbs": to_be_signed(),
    "gateway-6.1.img": firmware(),
    "paygate-2.4.1.hdr": rpm_header(),
    "example.org.dnskeys": dnskeys(),
    "policy.json": a_policy(),
    "salaries-march.csv": salaries(),
    "release.txt": a_letter(),
    "contract.pdf": PDF,
}
"""Ten sample payloads by file name."""

LONG_NAME = "minutes-of-the-meeting-" * 13 + ".txt"
"""A 303-character name, which is allowed on a sheet but too long for a file."""
INVISIBLE = "Pay 100\u200b0 EUR to \u202eRUE 1\u202c Firm A\u0430\u2060.\n"
EXTREMES: Mapping[str, bytes] = {
    "pay\x1b[2J\u202efdp.exe\n": a_letter(),
    LONG_NAME: a_letter(),
    "amounts.xml": payments(
        [
            ("Bank of Far Away", "KW81CBKU0000000000001234560101", "1234567.891", "KWD", ""),
            ("Central Bank", "GB33BUKB20201555555555", "999999999999999999.99", "GBP", "All"),
            ("Someone", "DE02120300000000202051", "0.01", "EUR", "A test, as agreed"),
            ("Someone", "DE02120300000000202051", "98765432109876543.21", "EUR", "x" * 140),
        ]
    ),
    "everybody.csv": salaries(10_000),
    "invisible.txt": INVISIBLE.encode(),
}
