# SPDX-License-Identifier: Apache-2.0
"""The exit code and output of the ``execute`` command."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from approver_gui.cli.coordinator.operation_options import ExecuteOptions
from approver_gui.cli.coordinator.transaction_result import (
    TransactionResult,
    transaction_fields,
)
from approver_gui.cli.exit_codes import ExitCode, error_fields, exit_code
from approver_gui.cli.rows import finding_fields, show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony import batch
from approver_gui.flows.ceremony.model import (
    Ceremony,
    Collecting,
    Executed,
    OutcomeUnknown,
    ReadyToExecute,
    SignatureUnverified,
    TokenUnusable,
    VoidReason,
    status_of,
)
from approver_gui.flows.ceremony.operations.artefacts import duplicate_crls
from approver_gui.flows.ceremony.operations.changed_files import (
    changed_files,
    origins_of,
    signed_message,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.signatures import OutputForm, artefact_name
from approver_gui.flows.ceremony.rejections import objections
from approver_gui.flows.ceremony.rejections.late_rejections import LateRejection, late_status
from approver_gui.flows.ceremony.sheets import CopiedToken, excused_message
from approver_gui.flows.cluster.missed_hsms import without_advice
from approver_gui.flows.exchange.nearby_files import sheet_path_for
from approver_gui.flows.folder_timeout import ask_quickly
from approver_gui.flows.gate.objections import rejection_message
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, safe_text

FORMAT = "approver-gui/execute/1"
_FINISHED_EARLIER = "Skipped: it was signed earlier, and its signature verifies."
_WORST_FIRST = (
    ExitCode.OUTCOME_UNKNOWN,
    ExitCode.CLUSTER,
    ExitCode.REFUSED,
    ExitCode.LOCKED,
    ExitCode.FILE,
    ExitCode.TOO_FEW,
)


@dataclass(frozen=True, slots=True)
class FolderResult:
    """The result of signing a folder, including the files that could not be signed."""

    found: batch.BatchStatus
    left_out: tuple[batch.ChosenFiles, ...]
    halt: ApproverError | None  # the error that stopped the whole batch
    finished_earlier: tuple[batch.BatchFile, ...] = ()  # skipped, because their results verify


type Result = FolderResult | TransactionResult | batch.Execution


def outcome(result: Result) -> tuple[ExitCode, str]:
    """Return the exit code and the summary message for a result.

    For a folder, the exit code is that of the file with the worst outcome.
    """
    if isinstance(result, TransactionResult):
        return _transaction_outcome(result)
    if not isinstance(result, FolderResult):
        code = _code(result)
        if code is ExitCode.TOO_FEW:
            text = "Time ran out before enough approvals were received. Nothing was executed."
            findings = result.tally.findings if isinstance(result, Ceremony) else ()
            unmet = (str(finding.words) for finding in findings if finding.check_id == "M19")
            return code, " ".join((text, *unmet))
        return code, str(execution_message(result))
    codes = {_code_of_file(file, result.halt) for file in result.found.file_statuses}
    codes |= {exit_code(file.error) for file in result.left_out if file.error}
    worst = next((candidate for candidate in _WORST_FIRST if candidate in codes), ExitCode.DONE)
    earlier = len(result.finished_earlier)
    count = len(result.found.file_statuses) + len(result.left_out) + earlier
    return worst, f"Signed: {result.found.signed + earlier} of {count} files."


def execution_message(execution: batch.Execution) -> Sentence:
    """Return the outcome, without the advice on a missed HSM that standard error shows."""
    return without_advice(status_of(execution.stage).message)


def _transaction_outcome(result: TransactionResult) -> tuple[ExitCode, str]:
    stage = result.decisive.stage
    signed = result.status.signed
    parts = result.transaction.parts
    if result.saved:
        name = result.transaction.source.name
        key = result.status.batch.items[0].operation.key
        message = f"{safe_text(name)} was signed with {key.display_name()}."
        return ExitCode.DONE, f"{message} The transaction has not been broadcast."
    if not signed:
        return outcome(result.decisive)
    code = _code(result.decisive)
    why = str(status_of(stage).why)
    if isinstance(stage, OutcomeUnknown | SignatureUnverified):
        why = str(status_of(stage).message)
    elif halt := result.halt:
        code = exit_code(halt)
        why = f"{halt.title}: {halt.detail}"
    elif code is ExitCode.TOO_FEW:
        code = ExitCode.CLUSTER  # The other code would mean that nothing was executed.
    return code, (
        f"Only {signed} of {parts} signatures were received, so no transaction was written."
        f" {why} To try again, all tokens must be requested and approved again."
    )


def _code(execution: batch.Execution) -> ExitCode:
    match stage := execution.stage:
        case TokenUnusable(VoidReason.REJECTED) if execution.requester.is_executor:
            return ExitCode.CLUSTER  # as for the executor's other refusals
        case Executed():
            return ExitCode.REFUSED if stage.receipt.finish_error else ExitCode.DONE
        case SignatureUnverified() | TokenUnusable(VoidReason.REJECTED):
            return ExitCode.REFUSED
        case OutcomeUnknown():
            return ExitCode.OUTCOME_UNKNOWN
        case TokenUnusable(VoidReason.EXPIRED | VoidReason.GIVEN_UP):
            return ExitCode.TOO_FEW
        case TokenUnusable() | Collecting() | ReadyToExecute():
            return ExitCode.CLUSTER


def _code_of_file(file_status: batch.BatchFileStatus, halt: ApproverError | None) -> ExitCode:
    if not (
        file_status.item.is_asked or halt
    ):  # --wait ended the batch before this file's turn
        return ExitCode.TOO_FEW
    code = _code(file_status.execution) if file_status.execution else ExitCode.CLUSTER
    if code is ExitCode.DONE:
        return code if file_status.item.saved else ExitCode.FILE
    error = file_status.item.error or (halt if code is ExitCode.CLUSTER else None)
    return exit_code(error) if error and code in (ExitCode.CLUSTER, ExitCode.TOO_FEW) else code


def warn_of_duplicate_crls(terminal: Terminal, paths: Iterable[Path | None]) -> bool:
    """Return whether a saved CRL must not be published, after saying why."""
    errors = duplicate_crls(paths)
    for error in errors:
        terminal.warn(f"{error.detail} {error.hint}")
    return bool(errors)


def saved_pem_files(options: ExecuteOptions, result: Result) -> list[Path | None]:
    if isinstance(result, FolderResult):
        items = (file.item for file in result.found.file_statuses)
        return [item.saved for item in items if item.operation.output is OutputForm.PEM]
    if isinstance(result, TransactionResult) or not isinstance(result.stage, Executed):
        return []
    return [options.out] if result.stage.receipt.output is OutputForm.PEM else []


def show(
    terminal: Terminal,
    options: ExecuteOptions,
    result: Result,
    code: ExitCode,
    message: str,
    *,
    _late: Iterable[LateRejection] = (),
) -> None:
    """Print the result. For a folder, print the outcome of each file."""
    _remark_next_step(terminal, result)
    ids = {ceremony.id for ceremony in _ceremonies(result)}
    late = [rejection for rejection in _late if rejection.ceremony in ids]
    if options.json:
        head = {"format": FORMAT, "exit_code": int(code), "words": message}
        head["late_rejections"] = [late_fields(rejection) for rejection in late]
        terminal.show_json(
            {**head, **_fields(options, result), "warnings": terminal.output_state.warnings}
        )
    else:
        terminal.show(message)
        for line in dict.fromkeys(
            f"*** {late_status([it])} *** {it.message()} ({it.advice()})" for it in late
        ):
            terminal.show(line)
        _show_details(terminal, options, result)
    terminal.flush()
    with suppress(KeyboardInterrupt):  # This can be slow, and must not change the exit code.
        _remark_changed_files(terminal, result)


def _remark_next_step(terminal: Terminal, result: Result) -> None:
    stage = result.stage if isinstance(result, batch.Execution) else None
    if isinstance(stage, Executed) and stage.receipt.next_step:
        terminal.remark(f"Note: {stage.receipt.next_step}")


def _remark_changed_files(terminal: Terminal, result: Result) -> None:
    signed = (it for it in _executions(result) if isinstance(it.stage, Executed))
    origins = (origin for execution in signed for origin in origins_of(execution.operation))
    if changed := changed_files(origins):
        message = signed_message(changed, had_approvals=bool(_ceremonies(result)))
        terminal.remark(f"WARNING: {message}")  # ``Terminal.warn`` would add it to the JSON.


def _show_details(terminal: Terminal, options: ExecuteOptions, result: Result) -> None:
    if isinstance(result, TransactionResult):
        if result.saved:
            path = safe_text(str(result.saved))
            terminal.show(f"Signed transaction, verified with the public key: {path}")
        for line in transaction_objections(result.ceremonies):
            terminal.show(line)
        return
    if isinstance(result, FolderResult):
        rows = [(file.item.path.name, file.message) for file in result.found.file_statuses]
        rows += [(file.path.name, file.error.detail) for file in result.left_out if file.error]
        skipped = [(file.path.name, _FINISHED_EARLIER) for file in result.finished_earlier]
        show_rows(terminal, ((safe_text(name), str(why)) for name, why in (*skipped, *rows)))
        if result.halt:
            terminal.show(f"{result.halt.title}: {result.halt.detail} {result.halt.hint}")
    elif isinstance(result.stage, OutcomeUnknown):
        show_rows(
            terminal, ((str(n), str(check)) for n, check in enumerate(result.stage.checks, 1))
        )
    elif isinstance(result.stage, Executed) and result.stage.receipt.forms:
        path = safe_text(str(options.out))
        artefact = result.stage.receipt.forms.artefact
        if not result.stage.receipt.finish_error:
            kind = artefact_name(artefact) if artefact else "Signature"
            terminal.show(f"{kind}, verified with the public key: {path}")
    for ceremony in _ceremonies(result):
        is_folder = isinstance(result, FolderResult)
        if is_folder and not ceremony.verified_rejections:
            continue  # the file's row marks token-only approvals
        operation = ceremony.operation
        name = (
            operation.payload.name if isinstance(operation, SignPayload) else operation.title()
        )
        for line in objection_lines(ceremony):
            terminal.show(f"{name}: {line}" if is_folder else line)


def _executions(result: Result) -> list[batch.Execution]:
    if isinstance(result, TransactionResult):
        return [*result.executions]
    if isinstance(result, FolderResult):
        return [place.execution for place in result.found.file_statuses if place.execution]
    return [result]


def _ceremonies(result: Result) -> list[Ceremony]:
    return [execution for execution in _executions(result) if isinstance(execution, Ceremony)]


def objection_lines(ceremony: Ceremony) -> list[str]:
    """Return the warning lines to print for a ceremony.

    They list each rejection, the reason for executing anyway, and the approvers who signed the
    token but not the sheet.
    """
    rejections = map(rejection_message, ceremony.verified_rejections)
    lines = [f"*** REJECTED *** {message}" for message in rejections]
    if ceremony.override_reason is not None:
        lines.append(str(objections.override_message(ceremony.override_reason)))
    if ceremony.unexcused:
        lines.append(f"WARNING: {objections.token_only_message(ceremony.unexcused)}")
    if ceremony.excused:
        lines.append(f"Note: {excused_message(ceremony.excused)}")
    return lines


def transaction_objections(ceremonies: Iterable[Ceremony]) -> list[str]:
    """Return the distinct warning lines for all tokens of a transaction."""
    return list(dict.fromkeys(line for part in ceremonies for line in objection_lines(part)))


# --- JSON output ---


def late_fields(late: LateRejection) -> dict[str, object]:
    """Return the JSON fields of a late rejection, for ``execute`` and ``report``."""
    return {
        "ceremony": late.ceremony,
        "operation_id": late.operation_id,
        "username": late.recorded.username,
        "reason": late.recorded.reason,
        "verified": late.is_verified,
        "closed_reason": late.closed.text("reason") if late.closed else None,
    }


def _objection_fields(executions: Iterable[batch.Execution | None]) -> dict[str, object]:
    ceremonies = [execution for execution in executions if isinstance(execution, Ceremony)]
    reasons = (ceremony.override_reason for ceremony in ceremonies)
    return {
        "token_only": sorted({name for ceremony in ceremonies for name in ceremony.token_only}),
        "rejections": [
            {
                "ceremony": ceremony.id,
                "username": file.rejection.username,
                "reason": file.rejection.reason,
            }
            for ceremony in ceremonies
            for file in ceremony.verified_rejections
        ],
        "override_reason": next(filter(None, reasons), None),
    }


def _fields(options: ExecuteOptions, result: Result) -> dict[str, object]:
    """Return the JSON fields for a result.

    A folder has the same fields as a single operation, but most of them are empty.
    """
    if isinstance(result, FolderResult):
        executions, more = (
            [file.execution for file in result.found.file_statuses],
            _folder_fields(result),
        )
        if result.finished_earlier:
            more["signature"] = str(options.out)
    elif isinstance(result, TransactionResult):
        executions, more = [*result.executions], _transaction_fields(result)
    else:
        executions, more = [result], _execution_fields(result)
    ceremonies = _ceremonies(result)
    signed = (
        execution.stage.receipt.forms
        for execution in executions
        if execution and isinstance(execution.stage, Executed)
    )
    votes = {vote.voter.username for ceremony in ceremonies for vote in ceremony.tally.votes}
    return {
        "token": str(options.out_token) if ceremonies else None,
        "needed": ceremonies[0].tally.needed if ceremonies else 0,
        "approvers": sorted(votes),
        **_objection_fields(executions),
        "signature": str(options.out) if any(signed) else None,
        **dict.fromkeys(("ceremony", "stage", "digest")),
        "findings": [],
        "checks": [],
        **more,
    }


def _execution_fields(execution: batch.Execution) -> dict[str, object]:
    fields: dict[str, object] = {"ceremony": execution.id, "stage": execution.stage.name}
    fields["operation"] = str(execution.operation.sentence())
    if isinstance(execution, Ceremony):
        findings = (
            finding
            for finding in execution.tally.findings
            if finding.verdict is not Verdict.GOOD
        )
        fields |= {
            "digest": execution.token.digest.hex(),
            "findings": [*map(finding_fields, findings)],
        }
    if isinstance(execution.stage, OutcomeUnknown):
        fields["checks"] = [*map(str, execution.stage.checks)]
    return fields


def _transaction_fields(result: TransactionResult) -> dict[str, object]:
    findings = (finding for part in result.ceremonies for finding in part.tally.findings)
    return {
        **_execution_fields(result.decisive),
        "operation": str(batch.sentence_of(result.status.batch.items)),
        "signature": str(result.saved) if result.saved else None,
        "findings": [finding_fields(f) for f in findings if f.verdict is not Verdict.GOOD],
        "transaction": transaction_fields(result),
        **({"error": error_fields(result.halt)} if result.halt else {}),
    }


def _folder_fields(result: FolderResult) -> dict[str, object]:
    """Return the JSON fields for each file and for any error that stopped the batch."""
    files = [
        {
            "file": str(file.item.path),
            "ceremony": file.execution.id if file.execution else None,
            "stage": file.execution.stage.name if file.execution else None,
            "words": str(file.message),
            "signature": str(file.item.saved) if file.item.saved else None,
            **_objection_fields([file.execution]),
        }
        for file in result.found.file_statuses
    ]
    nothing = dict.fromkeys(("ceremony", "stage", "signature")) | _objection_fields([])
    files += [
        {"file": str(file.path), **nothing, "words": str(file.error.detail)}
        for file in result.left_out
        if file.error
    ]
    skipped = {**nothing, "stage": Executed.name, "words": _FINISHED_EARLIER}
    files += [
        {"file": str(file.path), **skipped, "signature": str(file.saved)}
        for file in result.finished_earlier
    ]
    items = [*(file.item for file in result.found.file_statuses), *result.finished_earlier]
    return {
        "operation": str(batch.sentence_of(items)),
        "files": files,
        **({"error": error_fields(result.halt)} if result.halt else {}),
    }


# --- File names that an earlier run has used, or a later one needs ---
# ``Terminal.warn`` is not used, because it would add the warnings to the JSON result.


def warn_of_numbered_sheets(terminal: Terminal, tokens: Iterable[CopiedToken]) -> None:
    """Warn if a sheet got a number, as it does after only the earlier token was deleted."""
    for token in tokens:
        usual = sheet_path_for(token.path).name
        for path, _data in token.beside:
            if path.name.endswith(".sheet.json") and path.name != usual:
                terminal.remark(
                    f"WARNING: An older file had the name {safe_text(usual)}, so the new file"
                    f" was saved as {safe_text(path.name)}."
                )


def note_used_token_name(
    terminal: Terminal, path: Path, ceremonies: Sequence[Ceremony]
) -> None:
    """Say that the file of an unused token is in the way of another attempt.

    Nothing is said after an unknown outcome, which must not be repeated.
    """
    stages = [ceremony.stage for ceremony in ceremonies]
    is_done = all(isinstance(stage, Executed) for stage in stages)
    if is_done or any(isinstance(it, OutcomeUnknown | SignatureUnverified) for it in stages):
        return
    if ask_quickly(path.parent, path.is_file, default=False):
        # Approvers get a stop if a folder has two sets of tokens for one transaction.
        place = ", in a new folder" if len(ceremonies) > 1 else ""
        terminal.remark(f"Note: Another attempt needs a new name for --out-token{place}.")
