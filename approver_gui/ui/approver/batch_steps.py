# SPDX-License-Identifier: Apache-2.0
"""The steps on a batch's page: opening its files, comparing checksums and deciding."""

from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Protocol

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.batch.batch_review import BatchReview
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.decisions import DecisionPage, DecisionSteps
from approver_gui.ui.approver.review.batch_view import BatchReviewView
from approver_gui.ui.approver.review.checksum_steps import ChecksumSteps
from approver_gui.ui.controls.theme import tr


class BatchHost(DecisionPage, Protocol):
    """The page that keeps the open batch."""

    batch: BatchReview | None
    decisions: DecisionSteps

    def change_batch(self, batch: BatchReview) -> None: ...
    def open_in_batch(self, opened: TokenOpened) -> None: ...


class BatchSteps:
    """A batch's view, and the jobs that its controls start."""

    def __init__(self, page: BatchHost, context: ApproverContext) -> None:
        self._page = page
        self._context = context
        self._blocking_checks = 0
        self.view = view = BatchReviewView()
        self.comparison = ChecksumSteps(context, view, lambda _opened: self.check(), page.fail)
        view.checksum.compare_requested.connect(self._compare)
        view.open.clicked.connect(lambda: self._with_selected(page.open_in_batch))
        view.reject.clicked.connect(lambda: self._with_selected(page.decisions.ask_to_reject))
        view.leave_out.clicked.connect(self._toggle_left_out)
        view.approve.clicked.connect(self._ask_to_sign)

    def render(self, batch: BatchReview) -> None:
        obstacle = tr("Checking...") if self._blocking_checks else ""
        if not self._context.inventory.key_infos:
            obstacle = tr("You have no approval key yet. Open a file to add one.")
        self.view.show_batch(batch, obstacle, self._context.clock())

    def check(self, *, blocks: bool = True) -> None:
        """Check every file again. With ``blocks``, the batch cannot be signed meanwhile."""
        page = self._page
        if (batch := page.batch) is None:
            return

        def finish(checked: BatchReview | None) -> None:
            self._blocking_checks -= blocks
            if checked and page.batch and page.batch.words == checked.words:
                page.change_batch(page.batch.with_checks(checked))
            else:
                page.render_state()

        def failed(error: ApproverError) -> None:
            finish(None)
            page.fail(error)

        self._blocking_checks += blocks
        page.render_state()
        job = partial(batch.check_again, self._context.approving)
        self._context.worker.run(job, finish, failed)

    def _with_selected(self, step: Callable[[TokenOpened], None]) -> None:
        if entry := self.view.table.current():
            step(entry.opened)

    def _toggle_left_out(self) -> None:
        entry = self.view.table.current()
        if entry and (batch := self._page.batch):
            is_left_out = not entry.is_left_out
            changed = batch.with_left_out(entry.opened.path, is_left_out=is_left_out)
            self._page.change_batch(changed)

    def _compare(self, source: str | Path) -> None:
        if self._page.batch and (files := self._page.batch.comparable):
            others = tuple(it.attached_sheet for it in files[1:] if it.attached_sheet)
            self.comparison.compare(files[0], source, others)

    def _ask_to_sign(self) -> None:
        self.view.checksum.field.submit_typed()  # The field may still have the focus.
        if self._page.batch and not self.view.is_comparing:
            self._page.decisions.ask_to_sign_batch(self._page.batch)
