# SPDX-License-Identifier: Apache-2.0
"""The dialogs that the approver's inbox opens."""

from collections.abc import Sequence
from datetime import datetime

from PySide6.QtWidgets import QWidget

from approver_gui.flows.approving.inbox import InboxNote, InboxRow
from approver_gui.flows.approving.record import PENDING_LIMIT
from approver_gui.text import Sentence, safe_text
from approver_gui.ui.approver.inbox_view import note_of
from approver_gui.ui.approver.request_rows import shown_id, shown_name
from approver_gui.ui.controls.dialogs import PlainDialog, TaskDialog, ask_to_discard
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import MAX_LABEL_CHARACTERS, Label, button, text_view


class OperationDialog(TaskDialog):
    """What the journal says about an operation. One without a receipt can be closed here."""

    def __init__(self, row: InboxRow, now: datetime, parent: QWidget | None) -> None:
        self._is_pending = bool(row.pending)
        action = tr("Close without receipt...") if row.pending else tr("Close")
        super().__init__(shown_name(row.name), action, parent)
        state = f"{translate(row.state.value)}: {note_of(row, now)}."
        self.note(f"{shown_id(row.operation_id)} \u00b7 {state}")
        self.show_file = button(tr("Show receipt") if row.receipt else tr("Show token"))
        if row.sender:
            self.note(tr("Requested by {sender} (unverified).").format(sender=row.sender))
        if row.note is InboxNote.MISMATCH:
            text = tr(
                "The mismatching receipt is no longer available, but the Journal tab shows when"
                " it was found. Inform the other approvers and the person responsible for the"
                " key."
            )
            self.note(text)
        elif row.pending:
            self.note(translate(PENDING_LIMIT))
        else:
            self.note(tr("Its files are not available. The Journal tab has the full record."))
        if row.receipt or row.file:
            self.put_below(hbox(self.show_file, None))

    def act(self) -> None:
        if not self._is_pending:
            self.succeed()
            return
        question = tr(
            "Close it only if you know that the token was not used, or if you have checked its"
            " use in another way. Your decision is recorded in the journal. A receipt that"
            " arrives later is still checked."
        )
        title = tr("Close without receipt")
        if ask_to_discard(self, title, question, title):
            super().act()
        else:
            self._set_working(working=False)


class UnlistedFilesDialog(PlainDialog):
    """A dialog that shows why each file or folder is missing from the inbox."""

    def __init__(self, problems: Sequence[Sentence], parent: QWidget | None) -> None:
        title = tr("Some files are not listed")
        super().__init__(title, parent, 760, 440)
        lines = (safe_text(translate(problem), MAX_LABEL_CHARACTERS) for problem in problems)
        self.text = text_view(title, "\n\n".join(lines))
        heading = Label(title, role="question", wrap=True)
        close = hbox(None, button(tr("Close"), self.close))
        vbox(self, heading, self.text, close, spacing=12, margin=24, grows=1)
