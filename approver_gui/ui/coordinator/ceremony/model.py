# SPDX-License-Identifier: Apache-2.0
"""The state that the stages of the Ceremony page share, and the ways to change it."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.flows.ceremony.page.event_log import NewEvents
from approver_gui.flows.ceremony.page.recipient_files import Verification
from approver_gui.flows.ceremony.page.reply_notes import ReplyNote
from approver_gui.flows.ceremony.page.state import CeremonyPageState
from approver_gui.flows.ceremony.reviews.requests import ceremony_preview
from approver_gui.qr.pictures import require_reader
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence
from approver_gui.ui.coordinator.ceremony.dialogs import ContentDialog
from approver_gui.ui.coordinator.context import CoordinatorContext

if TYPE_CHECKING:
    from approver_gui.flows.ceremony.operations.changed_files import Origins
    from approver_gui.flows.ceremony.page.unread_replies import UnreadEntries

CACHED_CONTENTS = 8


class CeremonyModel(QObject):
    """The holder of the page's immutable state."""

    changed = Signal(object)  # the previous state
    failed = Signal()
    noticed = Signal(object)  # an error of background work, which replaces no other message
    reported = Signal(object, str)  # such an error and its cause; None when the cause has ended
    status_changed = Signal(str)  # for the status bar

    def __init__(self, context: CoordinatorContext, page: QWidget) -> None:
        super().__init__(page)
        self.context = context
        self.page = page
        state = CeremonyPageState().after(context.state, context.clock())
        self.state = context.sent_files.follow(state)
        self.notes = tuple[ReplyNote, ...]()
        self.unread: UnreadEntries = {}
        self.changed_files: Origins = ()
        self.verifications = dict[str, Verification]()  # as last saved, by the item's ID
        self.contents = DecodedContents(self)

    def set(self, state: CeremonyPageState) -> None:
        before, self.state = self.state, state
        self.changed.emit(before)

    def refresh(self, state: CeremonyPageState) -> None:
        """Set a state, updated with the flow's current ceremonies."""
        state = state.after(self.context.state, self.context.clock())
        self.set(self.context.sent_files.follow(state))

    def fail(self, error: ApproverError) -> None:
        self.set(replace(self.state, acting="", error=error))
        self.failed.emit()

    def clear_error(self) -> None:
        self.set(replace(self.state, error=None))

    def run(self, step: Callable[[CoordinatorFlow], object]) -> None:
        """Clear the previous step's error, and run a step in the background."""
        self.clear_error()
        self.context.do(step, failed=self.fail)

    def log_success(self, item_id: str, message: Sentence) -> None:
        log = self.state.event_log(item_id).add(self.context.clock(), Verdict.GOOD, message)
        self.set(self.state.with_event_log(item_id, log))

    def add_events(self, item_id: str, events: NewEvents) -> None:
        self.set(self.state.with_news(item_id, events))

    def has_codes(self) -> bool:
        """Return whether QR codes are available, and show the reason if they are not."""
        try:
            require_reader()
        except ApproverError as error:
            self.noticed.emit(error)
            return False
        return True


class PagePart(QObject):
    """The base class for the objects that share a :class:`CeremonyModel`."""

    def __init__(self, model: CeremonyModel) -> None:
        super().__init__(model.page)
        self._model = model
        self._context = model.context
        self._page = model.page

    @property
    def _state(self) -> CeremonyPageState:
        return self._model.state


class DecodedContents(PagePart):
    """The decoded payloads of the selection and of the most recent earlier selections."""

    decoded = Signal()

    def __init__(self, model: CeremonyModel) -> None:
        super().__init__(model)
        self._contents: dict[str, AttachedSheet | None] = {}  # by ID; None while decoding
        self._selected: AttachedSheet | None = None

    def select(
        self, item_id: str, decode: Callable[[], AttachedSheet | None]
    ) -> AttachedSheet | None:
        """Return an operation's content, or None while it is decoded in the background."""

        def done(content: AttachedSheet | None) -> None:
            self._contents = dict([*self._contents.items()][-CACHED_CONTENTS:])
            self._contents[item_id] = content
            self.decoded.emit()

        if item_id not in self._contents:
            self._contents[item_id] = None
            self._context.worker.run(decode, done, self._model.noticed.emit)
        self._selected = self._contents[item_id]
        return self._selected

    def select_ceremony(self) -> AttachedSheet | None:
        """Return the content of the selected ceremony or transaction, if it has any."""
        first = None if self._state.has_files else next(iter(self._state.shown), None)
        if isinstance(first, Ceremony):
            return self.select(first.id, partial(ceremony_preview, first))
        self._selected = None
        return None

    def open_dialog(self) -> None:
        if self._selected:
            ContentDialog(self._selected, self._page).open()
