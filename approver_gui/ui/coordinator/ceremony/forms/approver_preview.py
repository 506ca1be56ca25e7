# SPDX-License-Identifier: Apache-2.0
"""The preview of a new operation as its approvers will see it."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QSignalBlocker, Signal
from PySide6.QtGui import QIcon
from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.checks.content_checks import COMPARISON_ADVICE
from approver_gui.flows.ceremony.operations.payload import large_file_note
from approver_gui.flows.ceremony.page.drafts import DraftPreview, OperationDraft, preview_draft
from approver_gui.signing.checks import Verdict
from approver_gui.text import grouped_hex
from approver_gui.ui.controls.blocks import CaptionedValue, StatusLine, Surface
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import FlowLayout, clear, hbox, vbox, widget_of
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from approver_gui.ui.controls.theme import mark, tr, translate, window_text
from approver_gui.ui.controls.widgets import Label, button, set_accessible, set_property
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.payload.checksum_view import is_checksum_the_content
from approver_gui.ui.payload.content_view import ContentView, HeadlineView

_CONTENT_HEIGHT = 260
_CHOICE_CHARACTERS = 24
_CONTENT_STRETCH = 1000  # While it is visible, the content takes all the spare height.


class _ChecksumCard(Surface):
    """The SHA-256 that approvers see for a file whose content cannot be shown."""

    def __init__(self) -> None:
        super().__init__()
        text = tr("Approvers will see this SHA-256 instead of the content")
        self._caption = Label(text, role="muted", wrap=True)
        self.digest = Label(wrap=True, focus=True)
        set_property(self.digest, "fixed", "big")
        self.advice = Label(
            tr("Ask the file's author to send them the checksum directly."), wrap=True
        )
        vbox(self, self._caption, self.digest, self.advice, spacing=10, margin=16)

    def show_digest(self, digest: bytes) -> None:
        """Show a digest, or hide the card if it is empty."""
        self.setVisible(bool(digest))
        self.digest.show_text(grouped_hex(digest, 8))
        set_accessible(self.digest, f"{self._caption.text()}: {self.digest.text()}", "")


def _checksum_of(preview: DraftPreview) -> bytes:
    """Return the file's SHA-256 if approvers see it instead of the content, otherwise b""."""
    sheet = preview.attached_sheet.file.sheet
    if (
        sheet.payload
        and not sheet.signs_digest
        and is_checksum_the_content(preview.attached_sheet)
    ):
        return sheet.payload.sha256
    return b""


class ApproverPreview(QWidget):
    """The headline, warnings and content of one operation, or of each file in a batch.

    A headline and content that would only repeat the form are behind *Full preview*.
    Previews are built in a separate worker, so that a large file does not delay the session.
    """

    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._worker = Worker(self)
        self._drafts: Sequence[OperationDraft] = ()
        self._warning_counts: dict[OperationDraft, int] = {}
        self._shown: OperationDraft | None = None
        self._next_name = ""
        self.preview: DraftPreview | None = None
        self.file = ComboBox(tr("File to preview"))
        self.file.set_width_in_characters(_CHOICE_CHARACTERS)
        self.file.currentIndexChanged.connect(lambda _index: self._update())
        self.status = StatusLine(wrap=True)
        self.error = MessageBar()
        self.headline = HeadlineView()
        self.content = ContentView()
        self.content.setMinimumHeight(scaled(_CONTENT_HEIGHT))
        self._facts = vbox()
        self._stops = vbox()  # above the headline, so that a small window shows them
        self._findings = vbox()
        self.checksum = _ChecksumCard()
        self.full = button(tr("Full preview"), self._unfold, role="link")
        self._is_unfolded = False
        self._summary = widget_of(vbox(None, self.headline, self._facts, spacing=10))
        parts = (self._stops, self._summary, self._findings, self.checksum, self.content)
        body = vbox(None, *parts, hbox(self.full, None), None, spacing=10)
        self._body = widget_of(body)
        self._caption = Label(role="strong")
        self._has_approvers = True
        self._top = widget_of(hbox(self._caption, self.file, self.status, spacing=16, grows=2))
        self.large_files = MessagePanel("note")
        vbox(self, self._top, self.error, self.large_files, self._body, spacing=10, grows=3)
        body.setStretchFactor(self.content, _CONTENT_STRETCH)
        self.hide()

    @property
    def is_complete(self) -> bool:
        """Whether every operation has been checked."""
        return all(draft in self._warning_counts for draft in self._drafts)

    @property
    def has_warnings(self) -> bool:
        return any(self._warning_counts.values())

    def show_drafts(
        self, drafts: Sequence[OperationDraft], *, has_approvers: bool = True
    ) -> None:
        """Preview the operations, or hide the preview if there are none."""
        self._has_approvers = has_approvers
        self._caption.show_text(tr("Preview for approvers") if has_approvers else tr("Preview"))
        note = large_file_note(draft.sheet for draft in drafts) if has_approvers else None
        self.large_files.show_or_hide(translate(note))
        if drafts == self._drafts:
            return
        self._drafts = drafts
        counts = self._warning_counts
        self._warning_counts = {draft: counts[draft] for draft in drafts if draft in counts}
        names = [window_text(draft.name) for draft in drafts]
        if names != [self.file.itemText(index) for index in range(self.file.count())]:
            with QSignalBlocker(self.file):
                self.file.clear()
                self.file.addItems(names)
        if drafts:
            with QSignalBlocker(self.file):
                if self._next_name in names:
                    self.file.setCurrentIndex(names.index(self._next_name))
            self._next_name = ""
        self.file.setVisible(len(drafts) > 1)
        self.setVisible(bool(drafts))
        self._update()

    def select_next(self, name: str) -> None:
        """Select this file in the next batch that is previewed."""
        self._next_name = window_text(name)

    def _selected(self) -> OperationDraft | None:
        return self._drafts[self.file.currentIndex()] if self._drafts else None

    def _update(self) -> None:
        """Build the next missing preview, starting with the selected one."""
        selected = self._selected()
        shown = self._shown
        if selected is None:
            self._shown = self.preview = None
            self._is_unfolded = False
            return
        self._body.setVisible(
            bool(self.preview and shown and shown.has_same_operation(selected))
        )
        self._show_status()
        self._fold()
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
            self.error.show_error(result if isinstance(result, ApproverError) else None)
            self._show(result if isinstance(result, DraftPreview) else None)
        self._update()
        self.changed.emit()

    def _show(self, preview: DraftPreview | None) -> None:
        self.preview = preview
        clear(self._facts)
        clear(self._stops)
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
        self.content.show_content(preview.attached_sheet, preview.warnings)
        for finding in preview.findings:
            if finding.words == COMPARISON_ADVICE and _checksum_of(preview):
                continue  # The checksum's card has the advice for the coordinator.
            if finding.mark != "good" and finding not in self.content.row_warnings:
                panel = MessagePanel(finding.mark, message=translate(finding.words))
                layout = self._stops if finding.verdict is Verdict.STOP else self._findings
                layout.addWidget(panel.link_checks([finding.check_id]))

    def _unfold(self) -> None:
        self._is_unfolded = True
        self._fold()

    def _fold(self) -> None:
        """Show only the parts that add to the form. Findings are never hidden."""
        preview = self.preview
        if preview is None:
            self._top.show()
            return
        digest = _checksum_of(preview)
        has_payload = preview.attached_sheet.file.sheet.payload is not None
        is_unsent = bool(digest) and preview.attached_sheet.preview is None
        can_fold = bool(digest) or not (has_payload or preview.warnings)
        is_folded = is_unsent or (can_fold and not self._is_unfolded)
        self.checksum.show_digest(digest if is_folded else b"")
        self.checksum.advice.setVisible(not is_unsent)  # ``large_files`` has its own advice.
        self._summary.setVisible(not is_folded)
        self.content.setVisible(not is_folded)
        self.full.setVisible(is_folded and not is_unsent)
        self._top.setVisible(not is_folded or len(self._drafts) > 1 or self._body.isHidden())

    def _show_status(self) -> None:
        counts = [self._warning_counts.get(draft, 0) for draft in self._drafts]
        for index, count in enumerate(counts):
            self.file.setItemIcon(index, mark(Verdict.DOUBT) if count else QIcon())
        warnings = self.preview.warnings if self.preview and len(counts) == 1 else ()
        stops = sum(finding.verdict is Verdict.STOP for finding in warnings)
        self.status.show()
        if not self.is_complete:
            self.status.show_status("clock", tr("Checking..."))
        elif stops:
            self.status.show_status("stop", tr("Stops: {count}").format(count=stops))
        elif any(counts):
            self.status.show_status("doubt", tr("Warnings: {count}").format(count=sum(counts)))
        elif not self._has_payments():
            self.status.hide()
        elif not self._has_approvers:
            self.status.show_status("note", tr("Not compared with earlier operations."))
        else:
            self.status.show_status(
                "note",
                tr("Not yet compared with earlier approvals. Approvers may see warnings."),
            )

    def _has_payments(self) -> bool:
        content = self.preview.attached_sheet.preview if self.preview else None
        return bool(content and content.comparable_facts.payments)
