# SPDX-License-Identifier: Apache-2.0
"""Executing a ceremony through the gate, without a front end."""

from approver_gui.flows.ceremony.execution.final_check import final_check
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import decide


def execute_ceremony(flow, ceremony_id, reason="", *, shown=None, watched=(), **options):
    """Execute as a command does or, with the objections that were ``shown``, as a window.

    A command with a reason also names each rejection.
    """
    names = []
    if reason and shown is None:
        ceremony = flow.session.require_login().ceremony(ceremony_id)
        names = [
            it.name for it in final_check(flow, [ceremony], ReplyCollector(watched)).objections
        ]
    clearance = decide((), reason, shown, despite=names)
    return flow.execute(ceremony_id, clearance, ReplyCollector(watched), **options)


def messages(check, *kinds) -> list[str]:
    """Return the messages of a final check's objections, or only of those of some kinds."""
    return [str(it.message) for it in check.objections if it.kind in kinds or not kinds]
