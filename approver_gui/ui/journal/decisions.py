# SPDX-License-Identifier: Apache-2.0
"""One sentence for each decision in an approver's journal."""

from collections.abc import Mapping

from approver_gui.flows.approving.record import POLICY, values_of
from approver_gui.journal import Entry, JournalEvent
from approver_gui.text import Figures, Sentence, say
from approver_gui.tokens.statements import as_title
from approver_gui.ui.controls.theme import translate
from approver_gui.ui.journal.texts import facts_text

_REJECTED = say("You rejected {what}.")
DECISION_SENTENCES: Mapping[str, Sentence] = {
    JournalEvent.TOKEN_SIGNED: say("You approved {what}."),
    JournalEvent.REQUEST_ACCEPTED: say("You accepted {what}."),
    JournalEvent.TOKEN_REJECTED: _REJECTED,
    JournalEvent.REJECTION_RECOGNISED: _REJECTED,
    JournalEvent.ACCEPTANCE_WITHDRAWN: say("You withdrew your acceptance of {what}."),
    JournalEvent.APPROVAL_CLOSED: say("You closed {what} without a receipt."),
    JournalEvent.REJECTION_OVERRIDDEN: say("You combined signatures despite a rejection."),
    JournalEvent.RECEIPT_MISMATCHED: say("A receipt for {what} failed its checks."),
}
"""The events of the approver's decisions, and that of a receipt that contradicts one."""
_REMARKS = ("reason", "overrule", "acknowledgement", "override_reason", "note", "rejected_at")


def decision_text(entry: Entry) -> str:
    """Describe a decision with the approver's reasons. Returns "" for any other entry."""
    if entry.event not in DECISION_SENTENCES:
        return ""
    what = _subject(entry)
    if entry.event == JournalEvent.TOKEN_SIGNED and entry.text("transaction_network"):
        what = say("a signature for {what}").format(what=what)  # Each part has its own entry.
    if requesters := values_of(entry.facts.get("requester")):
        what = say("{what} from {requester}").format(what=what, requester=requesters)
    text = translate(DECISION_SENTENCES[entry.event].format(what=what))
    remarks = facts_text({name: entry.text(name) for name in _REMARKS}, separator=": ")
    return f"{text} ({remarks})" if remarks else text


def _subject(entry: Entry) -> Sentence:
    name = "" if entry.text("transaction_network") else entry.text("payload_name")
    if title := name or as_title(entry.text("operation")):
        quoted = say('"{title}"').format(title=title)
        if name and (total := entry.text("payment_total")):
            return say("{what} ({detail})").format(what=quoted, detail=Figures(total))
        return quoted
    if entry.text("kind") == "registration":
        return say("a key registration")
    if entry.text("service") == POLICY:
        return say("a change of the approval policy")
    if keys := values_of(entry.facts.get("hsm_key")):
        return say("a token for key {key}").format(key=keys)
    return say("a token")
