# SPDX-License-Identifier: Apache-2.0
"""The Ceremony page's list of ceremonies and requests."""

from collections.abc import Sequence
from datetime import datetime

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from approver_gui.flows.ceremony._late_rejections import (
    LateRejection,
    late_status,
    late_verdict,
)
from approver_gui.flows.ceremony.batch import Batch, Execution
from approver_gui.flows.ceremony.ceremony import Ceremony, Executed
from approver_gui.flows.ceremony.page_state import CeremonyPageState, RequestRow
from approver_gui.signing.checks import Verdict
from approver_gui.text import safe_text, say
from approver_gui.ui.controls.fields import SideList
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.theme import mark, tr, translate
from approver_gui.ui.controls.widgets import Label, plain_tip
from approver_gui.ui.coordinator.ceremony.ceremony_words import row_of


def _was_overridden(execution: Execution) -> bool:
    if not isinstance(execution, Ceremony):
        return False
    return isinstance(execution.stage, Executed) and bool(execution.verified_rejections)


class CeremonyList(QWidget):
    """The list of ceremonies, newest first. ``chosen`` emits the selected ID."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self._row_ids: tuple[str, ...] = ()
        self.list = SideList(tr("Operations"), lambda at: self.chosen.emit(self._row_ids[at]))
        title = Label(tr("Operations"), role="question")
        vbox(self, title, self.list, margin=(12, 16, 4, 16), grows=1)

    def show_executions(
        self, board: CeremonyPageState, now: datetime, late: Sequence[LateRejection] = ()
    ) -> None:
        """Update the list, which is hidden if its only row is already shown in full."""
        rows = board.rows()
        row_ids = tuple(rows)
        chosen = board.selected_row()
        self.setVisible(len(rows) > 1 or chosen != board.chosen)
        if row_ids != self._row_ids:
            self._row_ids = row_ids
            self.list.clear()
            self.list.addItems([""] * len(row_ids))
        for at, row in enumerate(rows.values()):
            if isinstance(row, RequestRow):
                what = row.title
                status = row.status
                verdict = row.verdict
            else:
                what, status, verdict = row_of(row, board.deeds, now)
                members = (
                    [*row.among(board.deeds).values()] if isinstance(row, Batch) else [row]
                )
                if verdict is Verdict.GOOD and any(map(_was_overridden, members)):
                    status = say("done despite a rejection")
                    verdict = Verdict.DOUBT
                ids = {member.id for member in members}
                if own := [it for it in late if it.ceremony in ids]:
                    status = late_status(own)
                    verdict = late_verdict(own)
            name = translate(what)
            how = translate(status)
            op_id = board.operation_id(row.id)
            item = self.list.item(at)
            text = f"{safe_text(name)}\n{how}\n{op_id}".rstrip()
            if item.text() != text:
                item.setText(text)
                item.setToolTip(plain_tip(safe_text(f"{name}: {how} ({op_id or row.id})")))
            item.setIcon(mark(verdict))
        if chosen in row_ids and self.list.currentRow() != row_ids.index(chosen):
            self.list.setCurrentRow(row_ids.index(chosen))
