# SPDX-License-Identifier: Apache-2.0
"""The first query of ``cluster setup``, and its options for a changed ID and new HSMs."""

from approver_gui.cli.exit_codes import exit_code
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import (
    ApproverError,
    OtherClusterError,
    RefusedError,
    UnknownHsmsError,
    UsageError,
)
from approver_gui.features.setup.action_base import checked_key
from approver_gui.features.setup.cli.setup_input import SetupOptions
from approver_gui.features.setup.cli.setup_output import SetupOutput
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.flow import SetupFlow
from approver_gui.features.setup.plan import SetupPlan
from approver_gui.flows.cluster.changed_id import CANNOT_CHANGE_ID
from approver_gui.flows.cluster.cluster_identity import RESTORE_ADVICE
from approver_gui.flows.cluster.cluster_selection import ONLY_USERS_COMPARED
from approver_gui.text import safe_text, say


def inspect_cluster(
    terminal: Terminal,
    plan: SetupPlan,
    flow: SetupFlow,
    output: SetupOutput,
    options: SetupOptions,
) -> tuple[SetupFacts, bool]:
    """Query the cluster, and return its facts and whether ``--same-cluster`` had an effect.

    Raises an error if its HSMs are unknown or its roster is missing.
    """
    former_id = _former_id(terminal, options)
    refusal = _change_id(terminal, flow, output, former_id) if former_id else None
    has_new_hsms = options.new_hsms and not options.dry_run
    if refusal and not has_new_hsms:
        _warn_no_effect(terminal, refusal)
    flow.may_switch_cluster = options.other_cluster and not options.dry_run
    facts = flow.read_facts()
    if has_new_hsms:
        has_accepted = _accept_new_hsms(flow, output, facts)
        facts = flow.read_local_facts()
        if refusal and not facts.cli_error and flow.confirm_restore(former_id):
            refusal = None
            facts = flow.read_facts()
        elif has_accepted and not flow.id_change:
            output.line(str(RESTORE_ADVICE))
        if refusal:
            _warn_no_effect(terminal, refusal)
    _report_id_change(terminal, flow, output)
    _check_facts(plan, flow, output, facts)
    return facts, bool(former_id) and refusal is None


def _former_id(terminal: Terminal, options: SetupOptions) -> str:
    """Return the value of ``--same-cluster``, or "" if it is absent or does not apply."""
    if not options.same_cluster:
        return ""
    if options.other_cluster:
        raise UsageError(
            CANNOT_CHANGE_ID,
            say("--same-cluster and --other-cluster contradict each other."),
            say("Use only one of them."),
        )
    if options.dry_run:
        terminal.warn("--same-cluster has no effect with --dry-run.")
        return ""
    return options.same_cluster


def _change_id(
    terminal: Terminal, flow: SetupFlow, output: SetupOutput, former_id: str
) -> RefusedError | None:
    """Give the cluster the plan's ID, or return the reason why that does not apply.

    Raises OtherClusterError if the cluster has new HSMs and lacks a remembered user.
    """
    try:
        warnings = flow.confirm_same_cluster(former_id)
    except OtherClusterError as error:
        output.answer(flow.read_local_facts(), exit_code(error), str(error), error)
        raise
    except RefusedError as error:
        return error
    _report_id_change(terminal, flow, output)
    for warning in warnings:
        terminal.warn(warning)
    return None


def _warn_no_effect(terminal: Terminal, refusal: RefusedError) -> None:
    terminal.warn(f"--same-cluster has no effect. {refusal.detail}")


def _accept_new_hsms(flow: SetupFlow, output: SetupOutput, facts: SetupFacts) -> bool:
    """Apply ``--new-hsms``, and return whether any unknown HSMs were accepted."""
    recognition = flow.services.recognition
    if not (recognition and isinstance(facts.cli_error, UnknownHsmsError)):
        return False
    recognition.expect_new_hsms()
    if flow.read_facts().cli_error:
        return False
    output.line(f"WARNING: {ONLY_USERS_COMPARED}")
    return True


def _report_id_change(terminal: Terminal, flow: SetupFlow, output: SetupOutput) -> None:
    change, flow.id_change = flow.id_change, None
    if change:
        output.has_changed_id = True
        output.line(str(change.message))
        for warning in change.warnings(has_executor=flow.services.has_executor):
            terminal.warn(warning)


def _check_facts(
    plan: SetupPlan, flow: SetupFlow, output: SetupOutput, facts: SetupFacts
) -> None:
    try:
        if isinstance(facts.cli_error, UnknownHsmsError):
            raise facts.cli_error
        if facts.is_activated:
            flow.services.roster_file.load()
    except ApproverError as error:
        output.answer(facts, exit_code(error), str(error), error)
        raise
    if not facts.key and (key := checked_key(flow.entries(), plan.cluster_config.key)):
        advice = " Only a backup of the cluster can restore a deleted key."
        output.line(
            f"WARNING: The key {safe_text(key.label)} ({key.reference}) is missing from the"
            f" last key list.{'' if facts.after_restore.missing_key else advice}"
        )
