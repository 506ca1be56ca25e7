# SPDX-License-Identifier: Apache-2.0
"""The first query of ``cluster setup``, and its options for a changed ID and new HSMs."""

from argparse import Namespace

from approver_gui.errors import (
    ApproverError,
    OtherClusterError,
    RefusedError,
    UnknownHsmsError,
    UsageError,
)
from approver_gui.flows.cluster._changed_id import CANNOT_CHANGE_ID
from approver_gui.flows.cluster.cluster_selection import ONLY_USERS_COMPARED
from approver_gui.flows.setup._signing_key import checked_key
from approver_gui.flows.setup.facts import Facts
from approver_gui.flows.setup.flow import SetupFlow
from approver_gui.flows.setup.plan import SetupPlan
from approver_gui.headless._setup_output import SetupOutput
from approver_gui.headless.exit_codes import exit_code
from approver_gui.headless.terminal import Terminal
from approver_gui.text import safe_text, say

_IF_RESTORED = (
    "After a restore from a backup, put the cluster's new ID in the plan and add --same-cluster"
    " FORMER-ID, so that its users and keys are checked."
)


def confirm_same_cluster(
    terminal: Terminal, flow: SetupFlow, output: SetupOutput, arguments: Namespace
) -> bool:
    """Apply ``--same-cluster`` or say why not, and return whether the ID was changed.

    Repeated with ``--new-hsms``, the option takes effect in :func:`inspect_cluster`.
    Raises OtherClusterError if the cluster has new HSMs and lacks a remembered user.
    """
    if not getattr(arguments, "same_cluster", ""):  # absent from older callers
        return False
    if arguments.other_cluster:
        raise UsageError(
            CANNOT_CHANGE_ID,
            say("--same-cluster and --other-cluster contradict each other."),
            say("Use only one of them."),
        )
    if arguments.dry_run:
        terminal.warn("--same-cluster has no effect with --dry-run.")
        return False
    try:
        warnings = flow.confirm_same_cluster(arguments.same_cluster)
    except OtherClusterError as error:
        output.answer(flow.look_here(), exit_code(error), str(error), error)
        raise
    except RefusedError as error:
        if not flow.confirm_restore(arguments.same_cluster):
            cluster = flow.means.meeting and flow.means.meeting.face
            is_repeated = cluster and cluster.cluster_id == flow.cluster_id
            if not (is_repeated and getattr(arguments, "new_hsms", False)):
                terminal.warn(f"--same-cluster has no effect. {error.detail}")
            return False
        warnings = ()
    _report_id_change(terminal, flow, output)
    for warning in warnings:
        terminal.warn(warning)
    return True


def _report_id_change(terminal: Terminal, flow: SetupFlow, output: SetupOutput) -> None:
    change, flow.id_change = flow.id_change, None
    if change:
        output.line(str(change.message))
        for warning in change.warnings(has_executor=flow.means.has_executor):
            terminal.warn(warning)


def inspect_cluster(
    terminal: Terminal,
    plan: SetupPlan,
    flow: SetupFlow,
    output: SetupOutput,
    arguments: Namespace,
) -> Facts:
    """Query the cluster. Raises an error if its HSMs are unknown or its roster is missing."""
    is_other = getattr(arguments, "other_cluster", False)
    flow.may_switch_cluster = is_other and not arguments.dry_run
    facts = flow.look()
    recognition = flow.means.meeting
    has_new_hsms = getattr(arguments, "new_hsms", False) and not arguments.dry_run
    if recognition and has_new_hsms and isinstance(facts.tool_trouble, UnknownHsmsError):
        recognition.expect_new_hsms()
        facts = flow.look()
        if not facts.tool_trouble:
            output.line(f"WARNING: {ONLY_USERS_COMPARED}")
            if flow.confirm_restore(getattr(arguments, "same_cluster", "")):
                facts = flow.look()
            else:
                output.line(_IF_RESTORED)
    _report_id_change(terminal, flow, output)
    try:
        if isinstance(facts.tool_trouble, UnknownHsmsError):
            raise facts.tool_trouble
        if facts.is_activated:
            flow.means.keeper.load()
    except ApproverError as error:
        output.answer(facts, exit_code(error), str(error), error)
        raise
    if not facts.key and (key := checked_key(flow.entries(), plan.wishes.key)):
        advice = " Only a backup of the cluster can restore a deleted key."
        output.line(
            f"WARNING: The key {safe_text(key.label)} ({key.reference}) is missing from the"
            f" last key list.{'' if facts.after_restore.missing_key else advice}"
        )
    return facts
