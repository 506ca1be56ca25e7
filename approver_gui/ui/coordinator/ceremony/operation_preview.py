# SPDX-License-Identifier: Apache-2.0
"""The preview of an operation that is being defined: its summary, approvers and warnings."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta

from PySide6.QtWidgets import QLineEdit

from approver_gui.errors import ApproverError, HsmRefusedError, RefusedError
from approver_gui.flows.ceremony.batch import BatchFile, sentence_of
from approver_gui.flows.ceremony.execution.outcomes import registration_note
from approver_gui.flows.ceremony.execution.via_executor import require_offered
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.ceremony.operations.base import join_names
from approver_gui.flows.ceremony.operations.checks import (
    approvals_needed,
    cautions,
    require_allowed,
)
from approver_gui.flows.ceremony.operations.consequences import (
    Consequence,
    consequences,
    listed_keys_note,
    unchecked_objections,
    worst_of,
)
from approver_gui.flows.ceremony.operations.kinds import Operation
from approver_gui.flows.ceremony.reviews.requests import (
    DEFAULT_REVIEW,
)
from approver_gui.flows.ceremony.transactions import transaction_of
from approver_gui.flows.cluster.cluster_state import key_quorum, team_of
from approver_gui.flows.gate.objections import Objection
from approver_gui.keys.team.quorum import ClusterQuorum, quorum_of
from approver_gui.signing.approval import is_reason
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import (
    clear,
    hbox,
    vbox,
)
from approver_gui.ui.controls.panels import MessagePanel, Panel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import (
    Label,
    set_accessible,
)
from approver_gui.ui.coordinator.ceremony.forms.consent import ConsentFields
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import (
    OperationForm,
)
from approver_gui.ui.coordinator.ceremony.texts import with_key_label


@dataclass(frozen=True, slots=True)
class OperationPreview:
    """A preview of what an operation will do and which approvals it needs."""

    sentence: Sentence
    needed: int  # the quorum value; 0 if no approvals are needed
    approvers: Sentence  # how many approvals are needed and how many users can approve
    button: Sentence  # the button label if no approvals are needed
    cautions: tuple[Sentence, ...] = ()
    refusal: ApproverError | None = None  # why the operation cannot be started
    losses: tuple[Consequence, ...] = ()  # the keys that the user would have to abandon
    objections: tuple[Objection, ...] = ()  # if this computer cannot check what it would cost


def preview_of(operation: Operation, state: LoggedIn) -> OperationPreview:
    """Return a preview of an operation, based on the last known cluster state."""
    sentence = with_key_label(operation.sentence(), operation, state)
    button = with_key_label(operation.button(), operation, state)
    found = worst_of(
        consequences([operation], state.cluster_state, state.known_keys, state.roster)
    )
    losses = tuple(item for item in found if item.key and item.verdict is Verdict.STOP)
    try:
        require_offered(state.user, operation)
        labels = [loss.name for loss in losses]  # The page asks for each of them.
        require_allowed(operation, state, labels)
        how_many = approvals_needed(operation, state.cluster_state, state.user)
        warnings = cautions(
            operation, state.cluster_state, state.known_keys, state.roster, state.user
        )
    except (RefusedError, HsmRefusedError) as error:
        return OperationPreview(sentence, 0, error.detail, button, refusal=error)
    if note := listed_keys_note(operation, state.known_keys):
        sentence = Sentence("{sentence} {note}").format(sentence=sentence, note=note)
    if note := registration_note(operation, state.cluster_state):
        sentence = Sentence("{sentence} {note}").format(sentence=sentence, note=note)
    stops = {loss.message for loss in losses}
    warnings = tuple(warning for warning in warnings if warning not in stops)
    objections = tuple(
        unchecked_objections(operation, state.cluster_state, state.known_keys, state.roster)
    )
    if not how_many:
        return OperationPreview(
            sentence, 0, _AT_ONCE, button, warnings, None, losses, objections
        )
    key = state.cluster_state.key(operation.key) if operation.key else None
    subject = key_quorum(key, how_many) if key else ClusterQuorum(operation.service, how_many)
    quorum = quorum_of(
        subject, team_of(state.roster, state.cluster_state), [state.user.username.lower()]
    )
    template = say("{needed} approvals are needed; {able} users can approve.")
    approvers = template.format(needed=quorum.needed, able=quorum.votes)
    if not quorum.is_met:
        warnings = (*warnings, _TOO_FEW if quorum.spare < 0 else quorum.forecast())
    if keyless := [user.username for user in quorum.candidates if user.verify is None]:
        warnings = (*warnings, _NO_KEY.format(users=join_names(keyless)))
    return OperationPreview(
        sentence, quorum.needed, approvers, button, warnings, None, losses, objections
    )


def preview_of_files(
    first: OperationPreview, items: Sequence[BatchFile], state: LoggedIn
) -> OperationPreview:
    """Return the preview of a batch, based on the preview of its first file."""
    key = state.cluster_state.key_display_name(items[0].operation.key)
    first = replace(first, sentence=sentence_of(items).format(key=key))
    if transaction_of(items[0].operation):
        message = say(
            "{approvers} Each approver makes one decision that covers all {count} signatures."
        )
        approvers = message.format(approvers=first.approvers, count=len(items))
        return replace(first, approvers=approvers) if first.needed else first
    if not first.needed:
        button = say("Sign {count} files with {key} now").format(count=len(items), key=key)
        return replace(first, button=button)
    message = say("{approvers} Each approver makes one decision that covers all {count} files.")
    return replace(first, approvers=message.format(approvers=first.approvers, count=len(items)))


_AT_ONCE = say("The cluster requires no approvals for this operation, so it runs immediately.")
_TOO_FEW = say(
    "Too few users can approve, so this operation cannot be completed. First share the key, or"
    " ask more users to register their keys."
)
_NO_KEY = say(
    "The roster has no public key for {users}, so their approvals cannot be verified and will"
    " not count. First add their keys on the Team tab."
)
MAX_PURPOSE_CHARACTERS = 500
REVIEW_DAYS = (1, 2, 3, 5, 7, 10, 14)


def no_reason(typed: str) -> str:
    """Return an error message if the text is not a usable reason.

    Returns "" if the reason is acceptable or empty.
    """
    if not typed.strip() or is_reason(typed):
        return ""
    return tr("Enter a reason that the approvers will understand, or leave the field empty.")


class PreviewPanel(Panel):
    """A summary of the operation, with its warnings and confirmations.

    The page places ``reason_row`` and ``period_row`` below the fields of the selected form.
    """

    def __init__(self) -> None:
        super().__init__("read")
        self.sentence = Label(role="strong", wrap=True)
        self.approvers = Label(wrap=True)
        self._cautions = vbox()
        self.consent = ConsentFields()
        hint = tr("Optional, shown to the approvers")
        self.reason = QLineEdit(maxLength=MAX_PURPOSE_CHARACTERS, placeholderText=hint)
        self.reason_row = OperationForm()
        self.reason_row.field(tr("Reason"), self.reason)
        self.period = ComboBox(tr("Review period"))
        for days in REVIEW_DAYS:
            text = tr("1 day") if days == 1 else tr("{count} days").format(count=days)
            self.period.addItem(text)
        self.period.setCurrentIndex(REVIEW_DAYS.index(DEFAULT_REVIEW.days))
        hint = tr("Applies only if you send the operation for review.")
        line = hbox(self.period, Label(hint, role="small", wrap=True), spacing=12, grows=1)
        self.period_row = OperationForm()
        self.period_row.form.captioned(tr("Review period"), self.period, line)
        labels = (Label(tr("Summary"), role="small"), self.sentence, self.approvers)
        vbox(self, *labels, self._cautions, self.consent, margin=16, spacing=6)

    @property
    def review_period(self) -> timedelta:
        return timedelta(days=REVIEW_DAYS[self.period.currentIndex()])

    def ask_consent(self, preview: OperationPreview | None) -> str:
        """Show the confirmations that an operation needs, and return what is still missing."""
        if preview:
            self.consent.ask(preview.sentence, preview.losses, preview.objections)
        else:
            self.consent.ask(None, (), ())
        return self.consent.missing()

    def show_prospect(self, preview: OperationPreview | None) -> None:
        clear(self._cautions)
        if preview is None:
            return
        self.sentence.show_text(translate(preview.sentence))
        self.approvers.show_or_hide("" if preview.refusal else translate(preview.approvers))
        description = [translate(preview.approvers)]
        for kind, text in preview_warnings(preview):
            self._cautions.addWidget(MessagePanel(kind, message=text))
            description.append(text)
        set_accessible(self, translate(preview.sentence), " ".join(description))


def preview_warnings(preview: OperationPreview) -> Iterator[tuple[str, str]]:
    if preview.refusal:
        yield "stop", f"{translate(preview.refusal.title)}: {translate(preview.refusal.detail)}"
    for loss in preview.losses:
        yield "stop", translate(loss.message)
    for caution in preview.cautions:
        yield "doubt", translate(caution)
