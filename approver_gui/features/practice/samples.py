# SPDX-License-Identifier: Apache-2.0
"""The sample requests for practice. To add one, add a row to ``SAMPLES``.

All people and companies are fictitious. The IBANs have correct check digits, but their bank
codes start with 0, which no German bank code does. The Ethereum addresses are hashes of names,
so they have no owner.
"""

import hashlib
import json
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from importlib.util import find_spec
from itertools import product

from approver_gui.parsing.der import SEQUENCE, element
from approver_gui.text import Sentence, say

MONTH = timedelta(days=30)
_COMPANY = "Example Trading GmbH"
_FIRST_NAMES = ("Ada", "Ben", "Clara", "David", "Elif", "Finn", "Greta", "Hugo", "Ines", "Jon")
_LAST_NAMES = ("Example", "Sample", "Muster", "Beispiel", "Specimen", "Placeholder")
_SUPPLIERS = (
    ("Example Office Supplies GmbH", 184_250),
    ("Sample Logistics AG", 1_276_000),
    ("Specimen Energy GmbH", 642_318),
    ("Placeholder Packaging KG", 2_348_090),
    ("Muster Cleaning Services", 96_500),
    ("Beispiel Software GmbH", 418_800),
    ("Fictitious Freight Ltd", 733_145),
    ("Imaginary Insurance AG", 289_900),
)
_TAMPERED_SUPPLIER = 3
_CA_LIFE = timedelta(days=1095)
_CA_KEY = "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a"  # RFC 8032, 7.1
_USDC = "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48"
_USDC_UNITS = 12_500 * 10**6
_SAFE_TYPES = {
    "EIP712Domain": "uint256 chainId,address verifyingContract",
    "SafeTx": (
        "address to,uint256 value,bytes data,uint8 operation,uint256 safeTxGas,uint256 baseGas,"
        "uint256 gasPrice,address gasToken,address refundReceiver,uint256 nonce"
    ),
}


@dataclass(frozen=True, slots=True)
class SampleFile:
    """A generated payload."""

    name: str
    data: bytes
    network: str = ""  # set if the file is a transaction that needs one signature


@dataclass(frozen=True, slots=True)
class PracticeSample:
    """A request to sign a file."""

    reason: Sentence  # the requester's reason
    build: Callable[[date], SampleFile]
    lesson: Sentence  # shown after the decision
    previous: Callable[[date], SampleFile] | None = None  # builds last month's approved file
    is_tampered: bool = False
    consequence: Sentence | None = None  # the result of approving a tampered request
    # builds the file that the approver receives instead of the coordinator's
    substitute: Callable[[date], SampleFile] | None = None
    is_carried: bool = False  # the user carries the request and the reply on the practice drive


@dataclass(frozen=True, slots=True)
class _SamplePayment:
    payee: str
    iban: str
    cents: int
    text: str


def _iban(account: int, bank: str = "00012345") -> str:
    bban = f"{bank}{account:010}"
    return f"DE{98 - int(f'{bban}131400') % 97:02}{bban}"  # 1314 encodes DE (ISO 13616)


def _amount(cents: int) -> str:
    return f"{cents // 100}.{cents % 100:02}"


def _payment_file(kind: str, today: date, payments: Sequence[_SamplePayment]) -> SampleFile:
    """Build an ISO 20022 pain.001 credit transfer that is due in a week, on a weekday."""
    message_id = f"{kind.upper()}-{today:%Y%m%d}"
    due = today + timedelta(days=7)
    due += timedelta(days={5: 2, 6: 1}.get(due.weekday(), 0))
    total = _amount(sum(payment.cents for payment in payments))
    totals = f"<NbOfTxs>{len(payments)}</NbOfTxs><CtrlSum>{total}</CtrlSum>"
    transfers = "".join(
        f"<CdtTrfTxInf><PmtId><EndToEndId>{message_id}-{number:03}</EndToEndId></PmtId>"
        f'<Amt><InstdAmt Ccy="EUR">{_amount(payment.cents)}</InstdAmt></Amt>'
        f"<Cdtr><Nm>{payment.payee}</Nm></Cdtr>"
        f"<CdtrAcct><Id><IBAN>{payment.iban}</IBAN></Id></CdtrAcct>"
        f"<RmtInf><Ustrd>{payment.text}</Ustrd></RmtInf></CdtTrfTxInf>\n"
        for number, payment in enumerate(payments, 1)
    )
    document = (
        '<?xml version="1.0" encoding="UTF-8"?>\n'
        '<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>\n'
        f"<GrpHdr><MsgId>{message_id}</MsgId><CreDtTm>{today}T00:00:00</CreDtTm>{totals}"
        f"<InitgPty><Nm>{_COMPANY}</Nm></InitgPty></GrpHdr>\n"
        f"<PmtInf><PmtInfId>{message_id}-1</PmtInfId><PmtMtd>TRF</PmtMtd>{totals}"
        f"<ReqdExctnDt><Dt>{due}</Dt></ReqdExctnDt><Dbtr><Nm>{_COMPANY}</Nm></Dbtr>"
        f"<DbtrAcct><Id><IBAN>{_iban(1000)}</IBAN></Id></DbtrAcct>"
        "<DbtrAgt><FinInstnId><BICFI>EXAMDEFFXXX</BICFI></FinInstnId></DbtrAgt>\n"
        f"{transfers}</PmtInf></CstmrCdtTrfInitn></Document>\n"
    )
    return SampleFile(f"{kind}-{today}.xml", document.encode())


def _salaries(today: date) -> SampleFile:
    payments = [
        _SamplePayment(
            f"{first} {last}",
            _iban(4_100_000 + 7919 * number),
            265_000 + number * 48_611 % 290_000,
            f"Salary {today}",
        )
        for number, (last, first) in enumerate(product(_LAST_NAMES, _FIRST_NAMES))
    ]
    return _payment_file("salaries", today, payments)


def _invoices(today: date) -> list[_SamplePayment]:
    return [
        _SamplePayment(
            name,
            _iban(7_200_000 + 104_729 * number),
            cents + today.month * 1130,
            f"Invoice {today:%y%m%d}-{number + 11}",
        )
        for number, (name, cents) in enumerate(_SUPPLIERS)
    ]


def _suppliers(today: date) -> SampleFile:
    return _payment_file("suppliers", today, _invoices(today))


def _suppliers_with_changed_account(today: date) -> SampleFile:
    payments = _invoices(today)
    diverted = replace(payments[_TAMPERED_SUPPLIER], iban=_iban(9_930_417, "00098765"))
    payments[_TAMPERED_SUPPLIER] = diverted
    return _payment_file("suppliers", today, payments)


def _release(today: date, patch: int = 0) -> SampleFile:
    version = f"{today.year}.{today.month}.{patch}"
    endings = (".tar.gz", "-amd64.deb", "-arm64.deb", "-setup.exe")
    names = [f"example-app-{version}{ending}" for ending in endings]
    lines = (f"{hashlib.sha256(name.encode()).hexdigest()}  {name}\n" for name in names)
    return SampleFile("SHA256SUMS", "".join(lines).encode())


def _update(today: date) -> SampleFile:
    return _release(today, patch=1)


def _update_with_other_installer(today: date) -> SampleFile:
    file = _update(today)
    *lines, installer = file.data.splitlines(keepends=True)
    other = hashlib.sha256(installer).hexdigest().encode()
    return replace(file, data=b"".join((*lines, other, installer[len(other) :])))


def _sequence(*parts: bytes | str) -> bytes:
    """Encode a DER SEQUENCE of elements, each given as bytes or in hex."""
    encoded = (bytes.fromhex(part) if isinstance(part, str) else part for part in parts)
    return element(SEQUENCE, b"".join(encoded))


def _common_name(name: str) -> bytes:
    return _sequence(element(0x31, _sequence("0603550403", element(0x0C, name.encode()))))


def _issuing_ca(today: date) -> SampleFile:
    """Build the draft of a CA certificate that the practice key issues (RFC 5280, 4.1)."""
    critical = "0101ff"
    subtree = _sequence(element(0x82, b"example.com"))
    extensions = _sequence(
        _sequence("0603551d13", critical, "040830060101ff020100"),  # CA, path length 0
        _sequence("0603551d0f", critical, "040403020106"),  # keyCertSign and cRLSign
        _sequence("0603551d1e", critical, element(0x04, _sequence(element(0xA0, subtree)))),
    )
    times = (f"{day:%y%m%d}000000Z".encode() for day in (today, today + _CA_LIFE))
    draft = _sequence(
        "a003020102",  # version 3
        element(0x02, b"\x40" + hashlib.sha256(str(today).encode()).digest()[:15]),
        "300d06092a864886f70d01010b0500",  # sha256WithRSAEncryption
        _common_name("Example Root CA"),
        _sequence(*(element(0x17, time) for time in times)),
        _common_name("Example Issuing CA"),
        _sequence("300506032b6570", f"032100{_CA_KEY}"),  # Ed25519
        element(0xA3, extensions),
    )
    return SampleFile("issuing-ca.tbs", draft)


def _address(name: str) -> str:
    return hashlib.sha256(name.encode()).hexdigest()[:40]


def _safe_payment(today: date) -> SampleFile:
    """Build the typed data (EIP-712) with which an owner of a Safe approves a USDC transfer."""
    payee = _address(_SUPPLIERS[1][0])
    zero = "0x" + "00" * 20
    transfer = f"0xa9059cbb{payee:0>64}{_USDC_UNITS:064x}"
    message = {"to": _USDC, "value": 0, "data": transfer, "operation": 0, "safeTxGas": 0}
    message |= {"baseGas": 0, "gasPrice": 0, "gasToken": zero, "refundReceiver": zero}
    document = {
        "types": {
            name: [
                dict(zip(("type", "name"), field.split(), strict=True))
                for field in fields.split(",")
            ]
            for name, fields in _SAFE_TYPES.items()
        },
        "primaryType": "SafeTx",
        "domain": {"chainId": 1, "verifyingContract": f"0x{_address(_COMPANY)}"},
        "message": {**message, "nonce": 17},
    }
    data = json.dumps(document, indent=2).encode()
    return SampleFile(f"safe-payment-{today}.json", data, "eip155:1")


def available_samples() -> tuple[PracticeSample, ...]:
    """Return the samples. The transaction sample requires the optional ``coins`` extra."""
    has_coins = find_spec("Crypto") is not None
    return tuple(sample for sample in SAMPLES if has_coins or sample.build is not _safe_payment)


SAMPLES = (
    # The first sample has no warnings, so that it needs no ticks and no typed reason.
    PracticeSample(
        say("Monthly salaries for 60 employees"),
        _salaries,
        say("This operation was genuine: every account and amount matched last month's run."),
        previous=_salaries,
    ),
    PracticeSample(
        say("Checksums for the new release of Example App"),
        _release,
        say("This operation was genuine. Always compare real checksums with the build."),
        is_carried=True,
    ),
    PracticeSample(
        say("Monthly supplier invoices"),
        _suppliers_with_changed_account,
        say(
            "The account of Placeholder Packaging KG differed from last month's, so its row"
            " was flagged. Confirm a new account by calling a number that you already know."
        ),
        previous=_suppliers,
        is_tampered=True,
        consequence=say(
            "With one more approval, this invoice would have been paid to a fraudster."
        ),
    ),
    PracticeSample(
        say("Checksums for a security update of Example App"),
        _update,
        say(
            "The operation was replaced on its way to you. No check can detect this. Only the"
            " words showed that it was not the coordinator's."
        ),
        is_tampered=True,
        consequence=say("You could have helped to sign an attacker's installer."),
        substitute=_update_with_other_installer,
    ),
    PracticeSample(
        say("Certificate for the issuing CA of example.com"),
        _issuing_ca,
        say(
            "This operation was genuine: the CA can issue only end-entity certificates under"
            " example.com. Always read what a certificate can do, and confirm the SHA-256 of"
            " its public key with the key's owner."
        ),
        previous=_issuing_ca,
    ),
    PracticeSample(
        say("USDC payment from the company's Safe to Sample Logistics AG"),
        _safe_payment,
        say(
            "This operation was genuine, but its payee was new. A transaction cannot be"
            " reversed, so confirm every character of a new address with its owner."
        ),
    ),
)
