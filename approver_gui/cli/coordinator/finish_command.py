# SPDX-License-Identifier: Apache-2.0
"""The ``finish`` command, which creates the result of a sign operation from its receipt."""

from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.coordinator.execute_result import warn_of_duplicate_crls
from approver_gui.cli.coordinator.operation_options import refuse_options
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import UsageError
from approver_gui.flows.ceremony.operations.artefacts import (
    chain_caution,
    finish_receipt,
    is_draft,
    read_certificate,
)
from approver_gui.flows.ceremony.operations.payload import MAX_CONTENT_BYTES, read_source
from approver_gui.flows.ceremony.operations.signatures import OutputForm, artefact_name
from approver_gui.flows.ceremony.transactions import finish_from_receipts
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.user_files import read_file, require_free, write_file
from approver_gui.text import safe_text, say


@dataclass(frozen=True, slots=True)
class _FinishOptions:
    receipt: Path
    payload: Path
    form: str | None
    certificate: Path | None
    out: Path


def run(
    terminal: Terminal, command_line: CommandLine, *, now: datetime | None = None
) -> ExitCode:
    """Write the result. A certificate's validity is checked only if ``now`` is given."""
    options = command_line.options(_FinishOptions)
    require_free(options.out)
    receipt = receipt_file.parse(read_file(options.receipt, receipt_file.MAX_FILE_BYTES))
    if receipt.sheet.sheet.is_transaction:
        refuse_options("a transaction", form=options.form, certificate=options.certificate)
        signed = finish_from_receipts(receipt, options.receipt, options.payload)
        data = signed.data
        kind = signed.kind
    elif options.form:
        form = OutputForm(options.form)
        if not form.is_finished:
            refuse_options(f"--form {form.value}", certificate=options.certificate)
        chain = read_certificate(options.certificate) if options.certificate else b""
        data = finish_receipt(receipt, options.payload, form, chain)
        if now and (caution := chain_caution(form, chain, now)):
            terminal.remark(f"Caution: {caution}")
        if not form.is_finished and _is_for_draft(receipt, options.payload):
            terminal.remark(
                f"Note: --form {form.value} writes only the signature. For the certificate, CSR"
                " or CRL itself, use --form pem."
            )
        kind = artefact_name(data) if form.is_finished else say("Signature")
    else:
        raise UsageError(
            say("Invalid combination of options"),
            say("--form is required unless the receipt is for a transaction."),
            say("Add --form with der, raw, pem or cms."),
        )
    write_file(options.out, data)
    path = safe_text(str(options.out))
    terminal.show(f"{kind}, verified with the public key: {path}")
    terminal.show("The approvals were not checked. Use 'receipt verify' to check them.")
    is_pem = options.form == OutputForm.PEM.value
    if is_pem and warn_of_duplicate_crls(terminal, [options.out]):
        return ExitCode.REFUSED
    return ExitCode.DONE


def _is_for_draft(receipt: receipt_file.ReceiptFile, file: Path) -> bool:
    """Return whether a receipt's payload is a draft. A large file is not read again."""
    payload = receipt.sheet.sheet.payload
    is_small = payload is not None and payload.size <= MAX_CONTENT_BYTES
    return is_small and is_draft(read_source(file))
