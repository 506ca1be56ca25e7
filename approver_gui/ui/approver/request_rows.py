# SPDX-License-Identifier: Apache-2.0
"""The list of the approver's requests, and the navigation bar above an open request."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QPushButton, QWidget

from approver_gui.flows.approving.request_list import ListedRequest, NextStep
from approver_gui.flows.approving.token_queue import FileOutcome
from approver_gui.text import Sentence, local_time, safe_text
from approver_gui.ui.blocks import GAP, Disclosure, Rule, StatusLine, Surface, icon_button
from approver_gui.ui.fields import ComboBox
from approver_gui.ui.layouts import (
    TurningRow,
    clear,
    hbox,
    reading_order,
    set_tab_order,
    vbox,
    widget_of,
)
from approver_gui.ui.page_stack import scaled
from approver_gui.ui.theme import tr, translate
from approver_gui.ui.widgets import ElidedLabel, Label, button, set_accessible, shortened

MAX_ROWS = 50
"""The maximum number of rows in each part of the list. The others are counted."""
FEWEST_LETTERS, _BUTTON_WIDTH = 12, 120
_STEP_MARKS = {NextStep.REVIEW: "clock", NextStep.CONFIRM: "good", NextStep.TOKEN: "waiting"}
_OUTCOME_MARKS = {
    FileOutcome.APPROVED: "good",
    FileOutcome.ACCEPTED: "good",
    FileOutcome.REJECTED: "stop",
    FileOutcome.UNREADABLE: "stop",
    FileOutcome.UNSIGNED: "doubt",
}


def shown_name(name: Sentence | str) -> str:
    """Return the name to display for a request.

    A payload's name is returned unchanged. An operation is described by a question, which is
    translated and returned without its question mark.
    """
    return translate(name).removesuffix("?") if isinstance(name, Sentence) else name


def status_of(row: ListedRequest) -> tuple[str, str]:
    """Return the icon name and the text for a row's status."""
    if row.outcome is FileOutcome.WAITING:
        return _STEP_MARKS[row.step], translate(row.step.value)
    words = translate(row.outcome.value)
    return _OUTCOME_MARKS.get(row.outcome, "note"), words[:1].upper() + words[1:]


class ListedRequestRow(QWidget):
    """One request's name, expiry and status, with a button to open or withdraw it."""

    def __init__(self, row: ListedRequest) -> None:
        super().__init__()
        self.row, name = row, shown_name(row.name)
        facts = [row.path.name] if row.path and row.path.name != name else []
        if row.expires and (row.is_open or row.outcome is FileOutcome.EXPIRED):
            expiry = tr("Expires at {time}") if row.is_open else tr("Expired at {time}")
            facts.insert(0, expiry.format(time=local_time(row.expires)))
        detail = " \u00b7 ".join(facts)
        self.name = Label(name, role="strong", wrap=True, focus=row.path is None)
        self.status = StatusLine(*status_of(row), wrap=True)
        label = tr("Confirm") if row.step is NextStep.CONFIRM else tr("Review")
        label = tr("Withdraw...") if row.acceptance else label if row.is_open else tr("Open")
        self.open: QPushButton = button(label)
        self.open.setMinimumWidth(max(scaled(_BUTTON_WIDTH), self.open.sizeHint().width()))
        policy = self.open.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.open.setSizePolicy(policy)
        description = f"{self.status.words.text()}. {safe_text(detail)}"
        set_accessible(self.open, f"{self.open.text()} {safe_text(name)}", description)
        self.name.setAccessibleDescription(description)
        title = widget_of(vbox(None, self.name, ElidedLabel(detail, role="small"), spacing=1))
        columns = TurningRow(title, self.status, narrowest=180)
        columns.line.setStretch(0, 2)
        self.setLayout(hbox(columns, self.open, spacing=GAP, margin=(0, 10, 0, 10), grows=0))
        self.open.setVisible(row.path is not None or row.acceptance is not None)


class RequestList(QWidget):
    """A list of the open requests, with the expired and used ones collapsed below it."""

    chosen = Signal(object)  # carries the path of the file to open
    withdrawal_asked = Signal(object)  # carries the AcceptedRequest

    def __init__(self) -> None:
        super().__init__()
        self.listed: tuple[ListedRequest, ...] = ()
        self.rows: list[ListedRequestRow] = []
        self._open, self._closed = Surface(), Surface()
        margin = (20, 4, 20, 4)
        self._layouts = [
            vbox(card, spacing=0, margin=margin) for card in (self._open, self._closed)
        ]
        self.folded = Disclosure("", self._closed)
        self._layout = vbox(self, self._open, self.folded)
        self.hide()

    def show_rows(self, listed: Sequence[ListedRequest]) -> bool:
        """Show the rows, and return whether they differ from those shown before."""
        if tuple(listed) == self.listed:
            return False
        self.listed, self.rows = tuple(listed), []
        parts = [[row for row in listed if row.is_open is is_open] for is_open in (True, False)]
        for layout, rows in zip(self._layouts, parts, strict=True):
            clear(layout)
            for index, row in enumerate(rows[:MAX_ROWS]):
                if index:
                    layout.addWidget(Rule())
                widget = ListedRequestRow(row)
                widget.open.clicked.connect(partial(self._choose, row))
                layout.addWidget(widget)
                self.rows.append(widget)
            if len(rows) > MAX_ROWS:
                more = tr("and {count} more").format(count=len(rows) - MAX_ROWS)
                layout.addWidget(Label(more, role="muted"))
        self.folded.link.setText(tr("Expired or used ({count})").format(count=len(parts[1])))
        self._open.setVisible(bool(parts[0]))
        self.folded.setVisible(bool(parts[1]))
        self.setVisible(bool(listed))
        set_tab_order(list(reading_order(self._layout)))
        return True

    def _choose(self, row: ListedRequest, _checked: bool = False) -> None:
        if row.acceptance:
            self.withdrawal_asked.emit(row.acceptance)
        else:
            self.chosen.emit(row.path)


class FileQueue(QWidget):
    """The navigation bar above an open request.

    It lets the user return to the list, switch to another queued file or scan a QR code.
    """

    chosen = Signal(int)

    def __init__(self) -> None:
        super().__init__()
        self.back = icon_button("back", tr("Requests"), role="link")
        self.back.setAccessibleName(tr("Back to the list of requests"))
        self.line, self._count = ComboBox(tr("Open files")), ElidedLabel(role="small")
        self.line.set_width_in_characters(FEWEST_LETTERS)
        self.line.setMaximumWidth(scaled(460))
        self.line.activated.connect(lambda at: self.chosen.emit(self.line.itemData(at)))
        self.read_code = icon_button("qr", tr("Scan QR code..."), role="link")
        row = hbox(
            self.back, self.line, self._count, self.read_code, spacing=12, margin=(20, 4, 20, 0)
        )
        row.setStretch(1, 3)
        row.setStretch(2, 1)
        row.setAlignment(self._count, Qt.AlignmentFlag.AlignVCenter)
        self.setLayout(row)
        self.hide()

    def show_queue(self, rows: Sequence[ListedRequest], current: int | None) -> None:
        """List the queued files. An expired or replaced file is listed only while open."""
        folded = (FileOutcome.EXPIRED, FileOutcome.REPLACED)
        shown = [
            at for at, row in enumerate(rows) if row.outcome not in folded or at == current
        ]
        waiting = sum(row.outcome is FileOutcome.WAITING for row in rows)
        count = tr("{waiting} of {all} to review").format(waiting=waiting, all=len(shown))
        self._count.show_text(count if len(shown) > 1 else "")
        self.line.setVisible(len(shown) > 1)
        self.line.clear()
        for at in shown:
            name = shortened(safe_text(shown_name(rows[at].name)))
            self.line.addItem(f"{name}: {status_of(rows[at])[1]}", at)
        self.line.setCurrentIndex(-1 if current is None else shown.index(current))
