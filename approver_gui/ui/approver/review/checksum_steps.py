# SPDX-License-Identifier: Apache-2.0
"""Runs a review's or batch's checksum comparison in the worker."""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMessageBox

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.checks.checksums import ChecksumOrigin, ChecksumOutcome
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.files.folder_search import HashingProgress
from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.flows.approving.states import ChecksumCompared
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.review.view import ReviewView
from approver_gui.ui.controls.screen_reader import announce
from approver_gui.ui.controls.theme import tr, translate, window_text
from approver_gui.ui.controls.widgets import add_help_key
from approver_gui.ui.controls.worker import BackgroundSearch

if TYPE_CHECKING:
    from approver_gui.ui.approver.review.batch_view import BatchReviewView


class ChecksumSteps:
    """One comparison at a time, during which the review offers no decision."""

    def __init__(
        self,
        context: ApproverContext,
        review: ReviewView | BatchReviewView,
        show: Callable[[TokenOpened], None],
        fail: Callable[[ApproverError], None],
    ) -> None:
        self._context = context
        self._review = review
        self._show = show
        self._fail = fail
        self._search: BackgroundSearch[HashingProgress | ChecksumCompared] | None = None
        self._question: QMessageBox | None = None

    def compare(
        self,
        opened: TokenOpened,
        source: str | Path,
        others: tuple[AttachedSheet, ...] | None = None,
        *,
        is_confirmed: bool = False,
    ) -> None:
        """Compare a file. A batch's page also passes its ``others``."""

        def steps() -> Iterator[HashingProgress | ChecksumCompared]:
            places = (*self._context.drives(), *([Path(inbox)] if inbox else []))
            origin = ChecksumOrigin(
                places,
                needs_confirmation=True,
                is_confirmed=is_confirmed,
                others=others,
            )
            yield from self._context.approving.comparing_checksum(opened, source, origin)

        def failed(error: ApproverError) -> None:
            if search is self._search:
                self.stop()
                self._review.checksum.show_notice(translate(error.title))
                self._fail(error)

        self.stop()
        inbox = self._context.settings.inbox_folder
        search = BackgroundSearch(steps(), partial(self._on_progress, source, others))
        self._search = search
        self._review.set_comparing(True)
        self._review.checksum.show_notice(tr("Checking..."), "clock")
        self._context.worker.search(search, failed)

    def stop(self) -> None:
        """Stop the running comparison, if any. Its result may already be in the journal."""
        if self._question:
            self._question.reject()
        if self._search:
            self._search.stop()
            self._search = None
            self._review.set_comparing(False)
            self._review.checksum.show_notice("")

    def _on_progress(
        self,
        source: str | Path,
        others: tuple[AttachedSheet, ...] | None,
        updates: Sequence[HashingProgress | ChecksumCompared],
    ) -> None:
        update = updates[-1]
        if isinstance(update, HashingProgress):
            self._review.checksum.show_progress(update)
            return
        self.stop()
        self._show(update.opened)
        remarks = (*update.warnings, *update.notes)
        announce(self._review, " ".join(map(translate, (update.message, *remarks))))
        is_inconclusive = update.outcome is ChecksumOutcome.INCONCLUSIVE
        is_shown = any(finding.words == update.message for finding in update.opened.findings)
        if remarks or (is_inconclusive and not is_shown):
            # A notice hides the result, unless that is a mismatch.
            if update.outcome is not ChecksumOutcome.MISMATCH and not is_shown:
                remarks = (update.message, *remarks)
            mark = "doubt" if is_inconclusive or update.warnings else "note"
            self._review.checksum.show_notice("\n".join(map(translate, remarks)), mark)
        if update.is_unconfirmed:
            self._ask_about_origin(update, Path(source), others)

    def _ask_about_origin(
        self, result: ChecksumCompared, path: Path, others: tuple[AttachedSheet, ...] | None
    ) -> None:
        def answered() -> None:
            self._question = None
            box.deleteLater()
            if box.clickedButton() is box.button(choices.Yes):
                self.compare(result.opened, path, others, is_confirmed=True)

        choices = QMessageBox.StandardButton
        question = tr(
            "Did you get {name} from the author? It is on the drive or shared folder that"
            " brought this operation, so the sender could have put it there."
        ).format(name=window_text(path.name))
        box = QMessageBox(
            QMessageBox.Icon.Question,
            tr("Compare checksum"),
            question,
            choices.Yes | choices.No,
            self._review,
        )
        if result.is_batch:
            box.setInformativeText(
                tr("For this batch, Yes also covers the other files in the same folder.")
            )
        box.setTextFormat(Qt.TextFormat.PlainText)
        box.button(choices.Yes).setText(tr("Yes"))
        box.button(choices.No).setText(tr("No"))
        box.setDefaultButton(choices.No)
        add_help_key(box)
        box.finished.connect(answered)
        self._question = box
        box.open()
