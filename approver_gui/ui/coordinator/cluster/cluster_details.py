# SPDX-License-Identifier: Apache-2.0
"""The cluster's details on the Team tab: tokens, quorum values, HSMs and missed HSMs."""

from collections.abc import Iterator, Sequence
from datetime import timedelta
from functools import partial

from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.flows.ceremony.model import CoordinatorState, LoggedIn, SignedOut
from approver_gui.flows.ceremony.operations.consequences import NO_CLUSTER_STATE
from approver_gui.flows.cluster.cluster_state import (
    KeyName,
    agreement,
    number_in,
)
from approver_gui.hsm.answers import (
    HsmInfo,
    LiveToken,
)
from approver_gui.hsm.types import Role, TokenScope
from approver_gui.text import Sentence
from approver_gui.ui.controls.blocks import format_countdown
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.tables import Column, Table, TableToolBar
from approver_gui.ui.controls.theme import fixed_font, tr, translate
from approver_gui.ui.controls.widgets import Label, button
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.context import CoordinatorContext

MOST_ROWS = 12
"""The maximum number of visible rows. A longer table has its own scroll bar."""


class TitledTable[R](QWidget):
    """A captioned table sized to fit its rows, replaced by a message when empty.

    If ``name`` is given, the table can be searched and saved. ``name`` is the file name without
    its extension.
    """

    def __init__(
        self, caption: str, columns: Sequence[Column[R]], nothing: str, name: str = ""
    ) -> None:
        super().__init__()
        self.view = Table(columns, caption, most=MOST_ROWS, one_line=True)
        self.view.draw_as_card()
        self.model = self.view.rows
        self._nothing = Label(nothing, role="muted", wrap=True)
        self.bar = TableToolBar(self.view, name) if name else None
        title = hbox(Label(caption, role="question", wrap=not name), spacing=16)
        if self.bar:
            title.addWidget(self.bar, 1)
        vbox(self, title, self._nothing, self.view, spacing=8)

    def show_rows(self, rows: Sequence[R]) -> None:
        if self.bar:
            self.bar.show_rows(rows)
            self.bar.setVisible(bool(rows))
        else:
            self.model.set_rows(rows)
        self.view.fit_to(rows)  # keeps the widgets below in place while the user types a filter
        self.view.setVisible(bool(rows))
        self._nothing.setVisible(not rows)


def _tokens_table(details: ClusterDetails) -> TitledTable[LiveToken]:
    """Return the table of live tokens.

    If the cluster does not report a value for a token, the value is derived from other parts of
    the cluster state.
    """

    def key(token: LiveToken) -> str:
        reference = token.key_reference or ""
        return reference if number_in(reference) is None else KeyName(reference).short

    def needed(token: LiveToken) -> str:
        value = details.cluster_state.approvals_for(token)
        return tr("not reported") if value is None else str(value)

    def left(token: LiveToken) -> str:
        if token.seconds_left is not None:
            return format_countdown(timedelta(seconds=token.seconds_left))
        return tr("not reported")

    return TitledTable(
        tr("Valid tokens"),
        (
            Column(tr("Service"), lambda token: token.service),
            Column(tr("Key"), key, font=fixed_font()),
            Column(tr("Requested by"), lambda token: token.username),
            Column(tr("Tokens"), lambda token: str(token.count)),
            Column(tr("Approvals needed"), needed),
            Column(tr("Time left at refresh"), left),
            Column(tr("Replication"), lambda token: translate(agreement(token.coverage))),
        ),
        tr("There were no valid tokens at the last refresh."),
        "tokens",
    )


def _values_table() -> TitledTable[tuple[str, int]]:
    return TitledTable(
        tr("Quorum values"),
        (
            Column(tr("Service"), lambda value: value[0]),
            Column(tr("Approvals needed"), lambda value: str(value[1])),
        ),
        tr("The cluster reports no quorum values."),
    )


def _hsms_table() -> TitledTable[HsmInfo]:
    return TitledTable(
        tr("HSMs"),
        (
            Column(tr("Serial number"), lambda hsm: hsm.serial_number, font=fixed_font()),
            Column(tr("Model"), lambda hsm: f"{hsm.vendor} {hsm.model}"),
            Column(tr("FIPS state"), lambda hsm: hsm.fips_state),
        ),
        tr("The cluster reports no HSMs."),
    )


class ClusterDetails(QWidget):
    """The valid tokens, quorum values and HSMs, as of the last refresh."""

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self._context = context
        self.cluster_state = NO_CLUSTER_STATE
        self.tokens = _tokens_table(self)
        self.values = _values_table()
        self.hsms = _hsms_table()
        self._note = Label(role="muted", wrap=True)
        self.delete = button(
            tr("Delete tokens..."),
            lambda: DeleteTokensDialog(context, self).open(),
            role="stop",
        )
        tokens = vbox(None, self.tokens, self._note, hbox(self.delete, None), spacing=8)
        vbox(self, tokens, self.values, self.hsms, spacing=16, margin=(0, 0, 0, 16))
        context.state_changed.connect(self._render)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._render()

    def _render(self) -> None:
        state = self._context.state
        if isinstance(state, SignedOut) or not self.isVisible():
            return
        is_logged_in = isinstance(state, LoggedIn)
        self.tokens.setVisible(is_logged_in)
        self.delete.setVisible(isinstance(state, LoggedIn) and state.user.role == Role.ADMIN)
        self._note.show_or_hide("\n".join(self._token_notes(state)))
        if state.cluster_state is not self.cluster_state:
            self.cluster_state = state.cluster_state
            self.tokens.show_rows(state.cluster_state.tokens)
            self.values.show_rows(state.cluster_state.quorum_values)
            self.hsms.show_rows(state.cluster_state.hsms)

    @staticmethod
    def _token_notes(state: CoordinatorState) -> Iterator[str]:
        if not isinstance(state, LoggedIn):
            yield tr("Log in to see the valid tokens.")
            return
        if count := sum(it.requested_at >= state.cluster_state.taken_at for it in state.live()):
            yield tr("Valid tokens requested since that refresh: {count}.").format(count=count)
        if state.user.is_executor:
            yield tr(
                "The executor does not delete tokens. Your tokens become invalid when you"
                " log out."
            )
        elif state.user.role != Role.ADMIN:
            yield tr(
                "Only admins can delete tokens. Your tokens become invalid when you log out."
            )


class DeleteTokensDialog(TaskDialog):
    """A dialog that deletes tokens on the cluster after a typed confirmation."""

    def __init__(self, context: CoordinatorContext, parent: QWidget) -> None:
        super().__init__(tr("Delete tokens?"), tr("Delete the tokens"), parent, role="stop")
        self._context = context
        state = context.state
        live = len(state.live()) if isinstance(state, LoggedIn) else 0
        lost = tr("Operations that will end: {count}. All their approvals will be lost.")
        template = lost if live else tr("No operation in this window needs a token.")
        self.note(template.format(count=live))
        self.whose = self.field(tr("Tokens to delete"), ComboBox())
        own = tr("My tokens")
        every = tr("All users' tokens")
        self.whose.offer([(TokenScope.USER, own), (TokenScope.ALL, every)])
        self.word = tr("delete")
        self.typed = self.field(tr("Type {word}").format(word=self.word), QLineEdit())
        self.accepted.connect(
            partial(
                context.status_changed.emit, tr("The tokens were deleted from the cluster.")
            )
        )

    def missing_input(self) -> str:
        is_typed = self.typed.text().strip().lower() == self.word
        return "" if is_typed else tr("Type {word}").format(word=self.word)

    def submit(self) -> None:
        scope = TokenScope(str(self.whose.current_value()))
        self._context.do(lambda flow: flow.delete_tokens(scope), self.succeed, self.fail)


# --- Changes of users that may have missed an HSM ---


class HsmGoneDialog(TaskDialog):
    """A dialog that records why the missed HSMs no longer matter."""

    def __init__(self, context: CoordinatorContext, parent: QWidget) -> None:
        super().__init__(tr("Is the HSM gone?"), tr("Record as gone"), parent)
        self._context = context
        self.note(
            tr(
                "Continue only if AWS has deleted every HSM that did not respond. An HSM that"
                " returns, or a copy of it, still has the old users, passwords and approval"
                " keys."
            )
        )
        self.reason = self.field(tr("Reason"), QLineEdit())

    def missing_input(self) -> str:
        if self.reason.text().strip():
            return ""
        return tr("State how you know that the HSM no longer exists.")

    def submit(self) -> None:
        reason = self.reason.text()
        self._context.do(
            lambda flow: flow.session.missed_hsms.record_gone(reason), self.succeed, self.fail
        )


class MissedHsmsPanel(MessagePanel):
    """A panel that is visible while a change of the cluster's users is in doubt."""

    def __init__(self, context: CoordinatorContext, worker: Worker) -> None:
        gone = button(tr("The HSM is gone..."))
        super().__init__("doubt", buttons=(gone,))
        self._context = context
        self._worker = worker
        self.gone = gone
        gone.clicked.connect(self._ask)

    def reload(self) -> None:
        missed = self._context.flow.session.missed_hsms
        self._worker.run(missed.warnings, self._show, self._context.error_occurred.emit)

    def _show(self, warnings: tuple[Sentence, ...]) -> None:
        self.show_or_hide("\n\n".join(map(translate, warnings)))

    def _ask(self) -> None:
        dialog = HsmGoneDialog(self._context, self.window())
        dialog.accepted.connect(self.reload)
        dialog.open()
