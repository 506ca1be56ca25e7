# SPDX-License-Identifier: Apache-2.0
"""Measures ``inspect`` and the approver's window with a pain.001 file of 10,000 payments."""

import hashlib
import os
import resource
import subprocess
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bench.figures import child, say
from tooling.sample_transaction import write_token

from approver_gui.tokens.operation_file import dump, new
from approver_gui.tokens.sheet import OperationRequest, SheetCluster, SheetKey, SheetPayload

ROOT = Path(__file__).resolve().parents[2]
PAYMENTS, INSPECT_RUNS, WINDOW_RUNS = 10_000, 7, 3
_STEPS = ("opening", "scrolling", "raw content")
_PARSE_ONLY = "import sys, xml.etree.ElementTree as tree; tree.parse(sys.argv[1])"


def measure_payments(folder: Path) -> None:
    """Print the cost of ``inspect`` relative to parsing, and the window's longest stalls."""
    token, payload = _write_request(folder / "request")
    inspect = ["-m", "approver_gui", "--home", str(folder / "home"), "inspect", str(token)]
    runs = [
        (_cpu_seconds(inspect, folder), _cpu_seconds(["-c", _PARSE_ONLY, str(payload)], folder))
        for _ in range(INSPECT_RUNS)
    ]
    inspect_s, parse_s = map(min, zip(*runs, strict=True))
    say("inspect of 10,000 payments / ElementTree", f"{inspect_s / parse_s:.1f}", "<= 7")
    say("  inspect, CPU time", f"{inspect_s * 1000:.0f} ms")
    windows = [child("payments", folder / f"window{run}")[1] for run in range(WINDOW_RUNS)]
    for step, stalls_ms in zip(_STEPS, zip(*windows, strict=True), strict=True):
        what = f"longest stall with 10,000 payments: {step}"
        say(what, f"{min(stalls_ms):.0f} ms", "<= 100 ms")


def _cpu_seconds(arguments: list[str], folder: Path) -> float:
    """Run Python in a child process and return its CPU time in seconds.

    Bytecode is cached, as it is for an installed program.
    """
    environment = {**os.environ, "PYTHONPYCACHEPREFIX": str(folder / "compiled")}
    environment.pop("PYTHONDONTWRITEBYTECODE", None)
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    command = [sys.executable, *arguments]
    subprocess.run(command, cwd=ROOT, env=environment, stdout=subprocess.DEVNULL, check=True)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def _write_request(folder: Path) -> tuple[Path, Path]:
    """Write a new token, its sheet and the payments; return the token and payload paths."""
    now = datetime.now(UTC).replace(microsecond=0)
    folder.mkdir(parents=True)
    digest, order = write_token(folder / "token.json", bytes(16), now), _payment_order()
    sheet = OperationRequest(
        work="0f" * 16,
        cluster=SheetCluster("Bench"),
        service="key-usage",
        operation="sign",
        arguments=(
            ("mechanism", "rsa-pkcs"),
            ("hash", "sha256"),
            ("sent_as", "data sent as digest"),
            ("salt_bytes", ""),
        ),
        key=SheetKey("0x1", "payments"),
        payload=SheetPayload("payments.xml", len(order), hashlib.sha256(order).digest()),
        token=digest,
        requester="user1",
        requester_role="crypto-user",
        reason="Supplier payments",
        needed=2,
        made_at=now,
        valid_until=now + timedelta(minutes=10),
    )
    (folder / "token.sheet.json").write_bytes(dump(new(sheet)))
    (folder / "payments.xml").write_bytes(order)
    return folder / "token.json", folder / "payments.xml"


def _iban(number: int) -> str:
    account = f"50010517{number:010}"
    return f"DE{98 - int(f'{account}131400') % 97:02}{account}"  # ISO 13616: D is 13, E is 14


def _payment_order() -> bytes:
    amounts = [100 + number % 900 for number in range(PAYMENTS)]
    totals = f"<NbOfTxs>{PAYMENTS}</NbOfTxs><CtrlSum>{sum(amounts)}.00</CtrlSum>"
    transfers = "".join(
        f"<CdtTrfTxInf><PmtId><EndToEndId>E2E-{number}</EndToEndId></PmtId>"
        f'<Amt><InstdAmt Ccy="EUR">{amount}.00</InstdAmt></Amt>'
        f"<Cdtr><Nm>B\u00e4ckerei {number}</Nm></Cdtr>"
        f"<CdtrAcct><Id><IBAN>{_iban(number)}</IBAN></Id></CdtrAcct>"
        f"<RmtInf><Ustrd>Invoice 2026-{number}</Ustrd></RmtInf></CdtTrfTxInf>\n"
        for number, amount in enumerate(amounts, 1)
    )
    return (
        '<?xml version="1.0" encoding="UTF-8"?>\n'
        '<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>\n'
        f"<GrpHdr><MsgId>BENCH</MsgId><CreDtTm>2026-03-14T09:30:00</CreDtTm>{totals}"
        "<InitgPty><Nm>Example Works</Nm></InitgPty></GrpHdr>\n"
        f"<PmtInf><PmtInfId>BENCH-1</PmtInfId><PmtMtd>TRF</PmtMtd>{totals}"
        "<ReqdExctnDt><Dt>2026-03-16</Dt></ReqdExctnDt><Dbtr><Nm>Example Works</Nm></Dbtr>"
        f"<DbtrAcct><Id><IBAN>{_iban(0)}</IBAN></Id></DbtrAcct>\n"
        f"{transfers}</PmtInf></CstmrCdtTrfInitn></Document>\n"
    ).encode()
