# SPDX-License-Identifier: Apache-2.0
"""The preview of a new operation as its approvers will see it."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QSignalBlocker, Signal
from PySide6.QtGui import QIcon
from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.drafts import DraftPreview, OperationDraft, preview_draft
from approver_gui.flows.ceremony.payload import large_file_note
from approver_gui.signing.checks import Verdict
from approver_gui.text import safe_text
from approver_gui.ui.controls.blocks import CaptionedValue, Rule, StatusLine
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import FlowLayout, clear, hbox, vbox, widget_of
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from approver_gui.ui.controls.theme import mark, tr, translate
from approver_gui.ui.controls.widgets import Label
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.payload.content_view import ContentView, HeadlineView

_CONTENT_HEIGHT, _CHOICE_CHARACTERS = 260, 24


class ApproverPreview(QWidget):
    """The headline, warnings and content of one operation, or of each file in a batch.

    Previews are built in a separate worker, so that a large file does not delay the session.
    """

    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._worker = Worker(self)
        self._drafts: Sequence[OperationDraft] = ()
        self._warning_counts: dict[OperationDraft, int] = {}
        self._shown: OperationDraft | None = None
        self.preview: DraftPreview | None = None
        self.file = ComboBox(tr("File to preview"))
        self.file.set_width_in_characters(_CHOICE_CHARACTERS)
        self.file.currentIndexChanged.connect(lambda _index: self._update())
        self.status, self.error = StatusLine(wrap=True), MessageBar()
        self.headline, self.content = HeadlineView(), ContentView()
        self.content.setMinimumHeight(scaled(_CONTENT_HEIGHT))
        self._facts, self._findings = vbox(), vbox()
        parts = (self.headline, self._facts, self._findings, self.content)
        self._body = widget_of(vbox(None, *parts, spacing=10, grows=3))
        self._caption, self._has_approvers = Label(role="strong"), True
        top = hbox(self._caption, self.file, self.status, spacing=16, grows=2)
        self.large_files = MessagePanel("note")
        vbox(self, Rule(), top, self.error, self.large_files, self._body, spacing=10, grows=4)
        self.hide()

    @property
    def is_complete(self) -> bool:
        """Whether every operation has been checked."""
        return all(draft in self._warning_counts for draft in self._drafts)

    def show_drafts(
        self, drafts: Sequence[OperationDraft], *, has_approvers: bool = True
    ) -> None:
        """Preview the operations, or hide the preview if there are none."""
        self._has_approvers = has_approvers
        self._caption.show_text(tr("Preview for approvers") if has_approvers else tr("Preview"))
        note = large_file_note(draft.sheet for draft in drafts) if has_approvers else None
        self.large_files.tell(translate(note))
        if drafts == self._drafts:
            return
        self._drafts = drafts
        counts = self._warning_counts
        self._warning_counts = {draft: counts[draft] for draft in drafts if draft in counts}
        names = [safe_text(draft.name) for draft in drafts]
        if names != [self.file.itemText(index) for index in range(self.file.count())]:
            with QSignalBlocker(self.file):
                self.file.clear()
                self.file.addItems(names)
        self.file.setVisible(len(drafts) > 1)
        self.setVisible(bool(drafts))
        self._update()

    def _selected(self) -> OperationDraft | None:
        return self._drafts[self.file.currentIndex()] if self._drafts else None

    def _update(self) -> None:
        """Build the next missing preview, starting with the selected one."""
        selected, shown = self._selected(), self._shown
        if selected is None:
            self._shown = self.preview = None
            return
        self._body.setVisible(
            bool(self.preview and shown and shown.has_same_operation(selected))
        )
        self._show_status()
        waiting = [selected] if selected != shown else []
        waiting += [draft for draft in self._drafts if draft not in self._warning_counts]
        if waiting and not self._worker.is_busy:
            finish = partial(self._finish, waiting[0])
            self._worker.run(partial(preview_draft, waiting[0]), finish, finish)

    def _finish(self, draft: OperationDraft, result: DraftPreview | ApproverError) -> None:
        if draft in self._drafts:
            count = len(result.warnings) if isinstance(result, DraftPreview) else 1
            self._warning_counts[draft] = count
        if draft == self._selected():
            self._shown = draft
            self.error.show_trouble(result if isinstance(result, ApproverError) else None)
            self._show(result if isinstance(result, DraftPreview) else None)
        self._update()
        self.changed.emit()

    def _show(self, preview: DraftPreview | None) -> None:
        self.preview = preview
        clear(self._facts)
        clear(self._findings)
        if preview is None:
            return
        self.headline.show_overview(preview.overview)
        if facts := preview.overview.facts:
            values = (
                CaptionedValue(translate(fact.label), "\n".join(map(translate, fact.values)))
                for fact in facts
            )
            self._facts.addWidget(widget_of(FlowLayout(*values, spacing=24)))
        self.content.show_content(preview.enclosed, preview.warnings)
        for finding in preview.findings:
            if finding.mark != "good" and finding not in self.content.row_warnings:
                panel = MessagePanel(finding.mark, words=translate(finding.words))
                self._findings.addWidget(panel.link_checks([finding.check_id]))

    def _show_status(self) -> None:
        counts = [self._warning_counts.get(draft, 0) for draft in self._drafts]
        for index, count in enumerate(counts):
            self.file.setItemIcon(index, mark(Verdict.DOUBT) if count else QIcon())
        warnings = self.preview.warnings if self.preview and len(counts) == 1 else ()
        stops = sum(finding.verdict is Verdict.STOP for finding in warnings)
        if not self.is_complete:
            self.status.show_status("clock", tr("Checking..."))
        elif stops:
            self.status.show_status("stop", tr("Stops: {count}").format(count=stops))
        elif any(counts):
            self.status.show_status("doubt", tr("Warnings: {count}").format(count=sum(counts)))
        elif not self._has_approvers:
            self.status.show_status("note", tr("Not compared with earlier operations."))
        else:
            self.status.show_status(
                "note",
                tr("Not yet compared with earlier approvals. Approvers may see warnings."),
            )
