# SPDX-License-Identifier: Apache-2.0
"""Runs the review's checksum comparison in the worker."""

from collections.abc import Callable, Sequence
from pathlib import Path

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.checksums import ChecksumOutcome
from approver_gui.flows.approving.flow import ChecksumCompared
from approver_gui.flows.approving.folder_search import HashingProgress
from approver_gui.flows.approving.judging import TokenOpened
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.review import ReviewView
from approver_gui.ui.controls._speech import announce
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.worker import BackgroundSearch


class ChecksumSteps:
    """One comparison at a time, during which the review offers no decision."""

    def __init__(
        self,
        context: ApproverContext,
        review: ReviewView,
        show: Callable[[TokenOpened], None],
        fail: Callable[[ApproverError], None],
    ) -> None:
        self._context = context
        self._review = review
        self._show = show
        self._fail = fail
        self._search: BackgroundSearch[HashingProgress | ChecksumCompared] | None = None

    def compare(self, opened: TokenOpened, source: str | Path) -> None:
        def failed(error: ApproverError) -> None:
            if search is self._search:
                self.stop()
                self._review.checksum.show_notice(translate(error.title))
                self._fail(error)

        self.stop()
        steps = self._context.approving.comparing_checksum(opened, source)
        search = BackgroundSearch(steps, self._on_progress)
        self._search = search
        self._review.set_comparing(True)
        self._review.checksum.show_notice(tr("Checking..."), "clock")
        self._context.worker.search(search, failed)

    def stop(self) -> None:
        """Stop the running comparison, if any. Its result may already be in the journal."""
        if self._search:
            self._search.stop()
            self._search = None
            self._review.set_comparing(False)
            self._review.checksum.show_notice("")

    def _on_progress(self, updates: Sequence[HashingProgress | ChecksumCompared]) -> None:
        update = updates[-1]
        if isinstance(update, HashingProgress):
            self._review.checksum.show_progress(update)
            return
        self.stop()
        self._show(update.opened)
        announce(self._review, translate(update.message))
        if update.outcome is ChecksumOutcome.INCONCLUSIVE:
            self._review.checksum.show_notice(translate(update.message))
