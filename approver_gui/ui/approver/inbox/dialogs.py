# SPDX-License-Identifier: Apache-2.0
"""The dialogs that the approver's inbox opens."""

from collections.abc import Sequence
from datetime import datetime

from PySide6.QtWidgets import QWidget

from approver_gui.flows.approving.code_exchange import ANSWER_VERSION
from approver_gui.flows.approving.inbox.rows import InboxRow, InboxState
from approver_gui.flows.approving.record import PENDING_LIMIT, InboxReminder
from approver_gui.system import supports_qr_codes
from approver_gui.text import Sentence
from approver_gui.ui.approver.inbox.rows import note_of, state_of
from approver_gui.ui.approver.request_rows import shown_id, shown_name
from approver_gui.ui.controls.dialogs import PlainDialog, TaskDialog, ask_to_discard
from approver_gui.ui.controls.layouts import FlowLayout, hbox, vbox
from approver_gui.ui.controls.qr_codes import CodePanel, CodePanelDialog
from approver_gui.ui.controls.theme import tr, translate, window_text
from approver_gui.ui.controls.widgets import MAX_LABEL_CHARACTERS, Label, button, text_view


def _advice(row: InboxRow) -> str:
    match row.reminder:
        case InboxReminder.MISMATCH if not row.receipt:
            return tr(
                "The mismatching receipt is no longer available, but the Journal tab shows when"
                " it was found. Inform the other approvers and the person responsible for the"
                " key."
            )
        case InboxReminder.MISMATCH | InboxReminder.OVERRIDDEN | InboxReminder.DUPLICATE:
            return tr("Inform the other approvers and the person responsible for the key.")
        case InboxReminder.UNSENT:
            return tr(
                "Your signed reply is stored on this computer. It is saved automatically when"
                " the operation's drive or folder is available."
            )
        case InboxReminder.UNSIGNED:
            return tr(
                "The coordinator has not been told, and the other approvers can still approve."
                " Contact the coordinator, or open the file and reject it with a signature."
            )
        case _ if row.pending:
            return translate(PENDING_LIMIT)
        case _:
            return tr("Its files are not available. The Journal tab has the full record.")


def _closing(row: InboxRow) -> tuple[str, str]:
    """Return the action that closes a row and its confirmation, or two empty strings."""
    if row.pending:
        confirmation = tr(
            "Close it only if you know that the token was not used, or if you have checked its"
            " use in another way. Your decision is recorded in the journal. A receipt that"
            " arrives later is still checked."
        )
        return tr("Close without receipt..."), confirmation
    if row.reminder is InboxReminder.UNSENT:
        return tr("Discard reply..."), tr(
            "The coordinator will not receive this reply. Your decision stays in the journal."
        )
    if row.reminder is InboxReminder.UNSIGNED:
        return tr("I have told the coordinator..."), tr(
            "The inbox will stop reminding you. This is recorded in the journal."
        )
    if row.reminder:
        return tr("Close warning..."), tr(
            "Close it only if you know what happened. This is recorded in the journal."
        )
    return "", ""


class OperationDialog(TaskDialog):
    """What the journal says about an operation. Anything still open can be closed here."""

    def __init__(self, row: InboxRow, now: datetime, parent: QWidget | None) -> None:
        self._action, self._confirmation = _closing(row)
        is_unsent = row.reminder is InboxReminder.UNSENT
        has_reply = is_unsent or row.shown_reply is not None
        action = self._action or tr("Close")
        awaits_receipt = bool(row.pending) and row.state is InboxState.RECEIPT
        role = "" if has_reply or awaits_receipt else "primary"
        super().__init__(shown_name(row.name), action, parent, role=role)
        self.cancel.setVisible(bool(self._action))
        self.open_receipt = button(tr("Open receipt..."), role="" if is_unsent else "primary")
        if awaits_receipt:
            self.buttons.insert(self.buttons.count(), self.open_receipt)
        if awaits_receipt and not is_unsent:
            self.open_receipt.setFocus()
        self.note(f"{shown_id(row.operation_id)} \u00b7 {state_of(row)}: {note_of(row, now)}.")
        self.show_file = button(
            tr("Show operation") if row.file and row.file.is_request else tr("Show token")
        )
        if row.receipt:
            self.show_file.setText(tr("Show receipt"))
        self.save_reply = button(tr("Save in a folder..."), role="primary")
        code_role = "" if is_unsent or awaits_receipt else "primary"
        self.show_code = button(tr("Show QR code..."), role=code_role)
        if row.sender:
            self.note(tr("Requested by {sender} (unverified).").format(sender=row.sender))
        again = tr("If the coordinator could not scan your reply, show its QR code again.")
        self.note(again if row.shown_reply else _advice(row))
        offers = [self.save_reply] * is_unsent + [self.show_code] * (
            has_reply and supports_qr_codes()
        )
        if offers := offers + [self.show_file] * bool(row.receipt or row.file):
            self.put_below(FlowLayout(*offers))

    def submit(self) -> None:
        title = self._action.removesuffix("...")
        if not title:
            self.succeed()
        elif ask_to_discard(self, title, self._confirmation, title):
            super().submit()
        else:
            self._set_working(working=False)


class ReplyCodeDialog(CodePanelDialog):
    """A dialog that shows a stored reply as QR codes."""

    def __init__(self, content: bytes, parent: QWidget | None) -> None:
        advice = tr("Let the coordinator scan this before you close the dialog.")
        super().__init__(tr("Your signed reply"), advice, CodePanel("reply"), parent)
        self.code.show_content(content, ANSWER_VERSION)


class UnlistedFilesDialog(PlainDialog):
    """A dialog that shows why each file or folder is missing from the inbox."""

    def __init__(self, problems: Sequence[Sentence], parent: QWidget | None) -> None:
        title = tr("Some files are not listed")
        super().__init__(title, parent, 760, 440)
        lines = (window_text(translate(problem), MAX_LABEL_CHARACTERS) for problem in problems)
        self.text = text_view(title, "\n\n".join(lines))
        heading = Label(title, role="question", wrap=True)
        close = hbox(None, button(tr("Close"), self.close))
        vbox(self, heading, self.text, close, spacing=12, margin=24, grows=1)
