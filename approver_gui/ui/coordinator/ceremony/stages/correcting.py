# SPDX-License-Identifier: Apache-2.0
"""The stage after a rejection: correcting the file, or withdrawing the operation."""

from functools import partial

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.ceremony.page.corrections import (
    RejectedOperation,
    withdraw,
    without_corrected,
)
from approver_gui.flows.ceremony.page.file_notes import FileCorrection, correction_of
from approver_gui.text import say
from approver_gui.ui.coordinator.ceremony.model import CeremonyModel, PagePart
from approver_gui.ui.coordinator.ceremony.stages.collecting import CollectingStage
from approver_gui.ui.coordinator.ceremony.stages.file_watch import ChosenFileWatch
from approver_gui.ui.coordinator.ceremony.stages.hand_over import HandOver
from approver_gui.ui.coordinator.ceremony.stages.reviewing import ReviewStage


class CorrectionStage(PagePart):
    """The actions on the selection's rejected operation, which in a batch is one file."""

    def __init__(
        self,
        model: CeremonyModel,
        collecting: CollectingStage,
        review: ReviewStage,
        files: ChosenFileWatch,
        hand_over: HandOver,
    ) -> None:
        super().__init__(model)
        self._collecting = collecting
        self._review = review
        self._files = files
        self._hand_over = hand_over

    def _rejected(self) -> RejectedOperation | None:
        """Return the file that is selected in a review if it was rejected, or the first."""
        rejected = self._collecting.rejected()
        selected = (it for it in rejected if it.operation_id == self._review.selected_file())
        return next(selected, next(iter(rejected), None))

    def correct(self) -> None:
        """Open the form with the rejected file's settings. Nothing is withdrawn yet."""
        session = self._context.state
        reviews = self._context.reviews
        if (rejected := self._rejected()) and isinstance(session, LoggedIn):
            self._files.open_form(
                lambda: correction_of(rejected, rejected.template(reviews, session))
            )

    def finish(self, correction: FileCorrection, sent: object) -> None:
        """Withdraw the rejected operation, and copy its correction to the same places.

        ``sent`` is the new token's ID. A new request or batch is delivered once it is listed.
        """
        self._hand_over.inherit_destinations(correction.withdraws)
        if isinstance(sent, str):
            self._hand_over.deliver(sent)
        self._model.set(without_corrected(self._state, correction.withdraws))
        self._withdraw(correction.withdraws, is_corrected=True)

    def withdraw(self) -> None:
        rejected = self._rejected()
        if rejected and self._review.confirm_withdrawal(rejected.title):
            self._withdraw(rejected.operation_id, is_corrected=False)

    def _withdraw(self, operation_id: str, *, is_corrected: bool) -> None:
        step = partial(
            withdraw,
            reviews=self._context.reviews,
            operation_id=operation_id,
            is_corrected=is_corrected,
        )

        def failed(error: ApproverError) -> None:
            title = say("Cannot withdraw the rejected operation {id}").format(id=operation_id)
            self._model.noticed.emit(RefusedError(title, error.detail, error.hint))

        self._context.do(
            step, lambda _none: self._review.report_withdrawal([operation_id]), failed
        )
