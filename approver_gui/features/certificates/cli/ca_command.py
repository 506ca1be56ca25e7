# SPDX-License-Identifier: Apache-2.0
"""The ``prepare`` and ``issued`` commands of a CA. Neither needs a cluster."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode, fail
from approver_gui.cli.rows import show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import ApproverError
from approver_gui.features.certificates.pki import orders
from approver_gui.features.certificates.pki.order_file import read_order
from approver_gui.features.certificates.pki.order_warnings import order_warnings
from approver_gui.flows.user_files import write_file
from approver_gui.pki.record import CaRecord, IssuedCertificate, read_record
from approver_gui.text import safe_text, utc

FORMAT = "approver-gui/issued/1"


@dataclass(frozen=True, slots=True)
class _PrepareOptions:
    order: Path
    out: Path


@dataclass(frozen=True, slots=True)
class _IssuedOptions:
    folder: Path
    issuer: Path
    json: bool


def prepare(terminal: Terminal, command_line: CommandLine, now: datetime) -> ExitCode:
    """Build the unsigned draft that an order file describes, and write it to a new file."""
    options = command_line.options(_PrepareOptions)
    try:
        values = read_order(options.order)
        folder = options.order.parent
        draft = orders.prepare_order(values, folder, now)
        warnings = order_warnings(values, folder, draft)
        write_file(options.out, draft)
    except ApproverError as error:
        return fail(terminal, error, None, is_locked=False)
    terminal.show(f"Saved the draft as {safe_text(str(options.out))}. It is not signed yet.")
    show_rows(terminal, [("SHA-256", sha256(draft).hexdigest())])
    for warning in warnings:
        terminal.remark(f"Warning: {warning}")
    return ExitCode.DONE


def issued(terminal: Terminal, command_line: CommandLine, now: datetime) -> ExitCode:
    """Print the issued certificates and the newest CRL that are stored in a CA's folder."""
    options = command_line.options(_IssuedOptions)
    try:
        record = read_record(options.folder, options.issuer)
    except ApproverError as error:
        answer = {"format": FORMAT} if options.json else None
        return fail(terminal, error, answer, is_locked=False)
    for warning in record.warnings:
        terminal.remark(f"Warning: {warning}")
    if options.json:
        rows = [
            {"serial": f"{c.serial:x}", "subject": c.subject, "revoked": bool(c.revoked_at)}
            for c in record.certificates
        ]
        number = record.crl.number if record.crl else None
        terminal.show_json({"format": FORMAT, "certificates": rows, "list_number": number})
        return ExitCode.DONE
    terminal.show(f"Issuer: {safe_text(record.subject)}")
    show_rows(terminal, _issuer_rows(record, now))
    for certificate in record.certificates:
        terminal.show()
        terminal.show(safe_text(certificate.path.name))
        show_rows(terminal, _certificate_rows(certificate, now))
    return ExitCode.DONE


def _issuer_rows(record: CaRecord, now: datetime) -> Iterator[tuple[str, str]]:
    yield _expiry(record.expires_at, now)
    yield "Certificates", f"{len(record.certificates):,} in this folder"
    if (crl := record.crl) is None:
        yield "CRL", "none in this folder"
        return
    yield "CRL", f"number {crl.number}, in {safe_text(crl.path.name)}"
    absent = crl.entries - len({c.serial for c in record.certificates if c.revoked_at})
    yield (
        "Revoked",
        f"{crl.entries:,}" + (f" ({absent:,} not in this folder)" if absent else ""),
    )
    if crl.next_update is None:
        yield "Next update", "not specified"
    else:
        left = (
            "overdue; publish a new CRL" if crl.next_update < now else _in(crl.next_update, now)
        )
        yield "Next update", f"{utc(crl.next_update)} ({left})"


def _certificate_rows(
    certificate: IssuedCertificate, now: datetime
) -> Iterator[tuple[str, str]]:
    yield "Subject", safe_text(certificate.subject) or "(empty)"
    kind = "CA" if certificate.is_ca else "end entity"
    yield "Type", "the issuer's own certificate" if certificate.is_issuer else kind
    yield "Serial", f"{certificate.serial:x}"
    yield _expiry(certificate.expires_at, now)
    revoked_at = certificate.revoked_at
    yield "Revoked", f"{utc(revoked_at)} ({certificate.reason})" if revoked_at else "no"


def _expiry(end: datetime, now: datetime) -> tuple[str, str]:
    return ("Expired", utc(end)) if end < now else ("Expires", f"{utc(end)} ({_in(end, now)})")


def _in(end: datetime, now: datetime) -> str:
    days = (end - now).days
    if not days:
        return "in less than a day"
    return "in 1 day" if days == 1 else f"in {days:,} days"
