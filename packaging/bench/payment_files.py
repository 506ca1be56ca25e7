# SPDX-License-Identifier: Apache-2.0
"""Writes payment files, and requests to sign them with the key 0x1, for the benchmarks."""

import csv
import hashlib
import io
from collections.abc import Iterable, Sequence
from datetime import date, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple
from xml.sax.saxutils import escape

from tooling.sample_transaction import write_token

from approver_gui.tokens.operation_file import dump, new
from approver_gui.tokens.sheet import OperationRequest, SheetCluster, SheetKey, SheetPayload

KEY = "0x1"


class TransferRow(NamedTuple):
    """One payment in euros. A negative amount is a credit note."""

    name: str
    account: str
    cents: int
    reference: str


def iban(number: int) -> str:
    """Return a valid German IBAN for an account number of up to ten digits."""
    account = f"50010517{number:010}"
    return f"DE{98 - int(f'{account}131400') % 97:02}{account}"  # ISO 13616: D is 13, E is 14


def as_pain_001(rows: Sequence[TransferRow], due: date, message_id: str) -> bytes:
    """Encode payments as an ISO 20022 credit transfer initiation."""
    total = _euros(sum(row.cents for row in rows))
    totals = f"<NbOfTxs>{len(rows)}</NbOfTxs><CtrlSum>{total}</CtrlSum>"
    transfers = "".join(
        f"<CdtTrfTxInf><PmtId><EndToEndId>{message_id}-{number}</EndToEndId></PmtId>"
        f'<Amt><InstdAmt Ccy="EUR">{_euros(row.cents)}</InstdAmt></Amt>'
        f"<Cdtr><Nm>{escape(row.name)}</Nm></Cdtr>"
        f"<CdtrAcct><Id><IBAN>{row.account}</IBAN></Id></CdtrAcct>"
        f"<RmtInf><Ustrd>{escape(row.reference)}</Ustrd></RmtInf></CdtTrfTxInf>\n"
        for number, row in enumerate(rows, 1)
    )
    return (
        '<?xml version="1.0" encoding="UTF-8"?>\n'
        '<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>\n'
        f"<GrpHdr><MsgId>{message_id}</MsgId><CreDtTm>{due}T07:30:00</CreDtTm>{totals}"
        "<InitgPty><Nm>Example Works</Nm></InitgPty></GrpHdr>\n"
        f"<PmtInf><PmtInfId>{message_id}</PmtInfId><PmtMtd>TRF</PmtMtd>{totals}"
        f"<ReqdExctnDt><Dt>{due}</Dt></ReqdExctnDt><Dbtr><Nm>Example Works</Nm></Dbtr>"
        f"<DbtrAcct><Id><IBAN>{iban(0)}</IBAN></Id></DbtrAcct>\n"
        f"{transfers}</PmtInf></CstmrCdtTrfInitn></Document>\n"
    ).encode()


def as_csv(rows: Iterable[TransferRow], due: date) -> bytes:
    """Encode payments as a table with one execution date."""
    cells = ((it.name, it.account, _euros(it.cents), "EUR", it.reference, due) for it in rows)
    return _table(("name", "iban", "amount", "currency", "reference", "execution date"), cells)


def as_payee_list(payees: Iterable[tuple[str, str]]) -> bytes:
    """Encode names and accounts as a table."""
    return _table(("name", "iban"), payees)


def write_request(folder: Path, name: str, payload: bytes, now: datetime) -> Path:
    """Write a payload, a new token and its sheet to a new folder; return the token's path."""
    folder.mkdir(parents=True)
    digest = hashlib.sha256(payload).digest()
    sheet = OperationRequest(
        work=digest[:16].hex(),
        cluster=SheetCluster("Bench"),
        service="key-usage",
        operation="sign",
        arguments=(
            ("mechanism", "rsa-pkcs"),
            ("hash", "sha256"),
            ("sent_as", "data sent as digest"),
            ("salt_bytes", ""),
        ),
        key=SheetKey(KEY, "payments"),
        payload=SheetPayload(name, len(payload), digest),
        token=write_token(folder / "token.json", digest[:16], now),
        requester="user1",
        requester_role="crypto-user",
        reason="Payment run",
        needed=2,
        made_at=now,
        valid_until=now + timedelta(minutes=10),
    )
    (folder / "token.sheet.json").write_bytes(dump(new(sheet)))
    (folder / name).write_bytes(payload)
    return folder / "token.json"


def _euros(cents: int) -> Decimal:
    return Decimal(cents).scaleb(-2)


def _table(headings: Sequence[str], rows: Iterable[Sequence[object]]) -> bytes:
    text = io.StringIO()
    csv.writer(text, delimiter=";").writerows([headings, *rows])
    return text.getvalue().encode()
