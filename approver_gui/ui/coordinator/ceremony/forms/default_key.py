# SPDX-License-Identifier: Apache-2.0
"""The selection of a signing key by the purpose of the files to sign."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial

from PySide6.QtCore import QObject, Signal

from approver_gui.errors import JournalError
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.ceremony.operations.key_purposes import (
    KeyPurposes,
    purpose_warning,
    read_key_purposes,
)
from approver_gui.flows.ceremony.operations.kinds import KeyName
from approver_gui.payloads.formats import Purpose
from approver_gui.text import Sentence, say
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import translate
from approver_gui.ui.controls.widgets import FormRows
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import KeyChoice
from approver_gui.ui.coordinator.context import CoordinatorContext

type FindPurposes = Callable[[], Sequence[Purpose | None]]


class DefaultKey(QObject):
    """Keeps the key that was last used for a purpose selected, until the user chooses one."""

    changed = Signal()  # a look-up has finished
    _selected = Signal()  # the key or the files may have changed

    def __init__(self, choice: KeyChoice, context: CoordinatorContext) -> None:
        super().__init__(choice)
        self._choice = choice
        self._context = context
        self._worker = Worker(self)  # A large file must not delay the session.
        self.keys = KeyPurposes()
        self._purposes: Sequence[Purpose | None] = ()
        self._suggested: KeyName | None = None
        self._only_for: Purpose | None = None
        self._pending: object = None
        self._is_chosen = self._is_selecting = False
        choice.currentTextChanged.connect(lambda _text: self._on_chosen())
        choice.activated.connect(lambda _index: self._on_chosen())

    @property
    def is_busy(self) -> bool:
        return self._pending is not None

    @property
    def warnings(self) -> tuple[Sentence, ...]:
        """A warning for each purpose of the files that the selected key does not have."""
        return self._warnings_for(self._choice.name())

    def _warnings_for(self, key: KeyName | None) -> tuple[Sentence, ...]:
        known = self.keys.of(key) if key and not self.is_busy else ()
        return tuple(
            filter(None, (purpose_warning(known, p) for p in dict.fromkeys(self._purposes)))
        )

    def add_note(self, form: FormRows) -> None:
        """Add the row that says why the only key, or the suggested one, is not selected."""
        note = MessagePanel("note")
        form.addRow(note)
        form.setRowVisible(note, False)

        self._selected.connect(lambda: note.show_or_hide_row(form, self._why_not_selected()))

    def _why_not_selected(self) -> str:
        names = self._choice.names
        key = names[0] if len(names) == 1 else self._suggested
        if key is None or key not in names or self._choice.currentText():
            return ""
        if not (warnings := self._warnings_for(key)):
            return ""
        message = say("{key} was not selected automatically. {why}")
        return translate(message.format(key=key.label or key.short, why=warnings[0]))

    def show_state(self, state: LoggedIn) -> None:
        with self._selecting():
            self._choice.offer_signing_keys(state)
        self._is_chosen &= bool(self._choice.currentText())
        self._select()

    def reset(self, suggested: KeyName | None = None, only_for: Purpose | None = None) -> None:
        """Forget the user's choice, and select ``suggested`` for as long as it fits the files.

        With ``only_for``, it fits exactly the files that have this purpose.
        """
        self._is_chosen = False
        self._suggested = suggested
        self._only_for = only_for
        self._select()

    def keep(self, key: KeyName | None) -> None:
        """Select a key as if the user had chosen it, so that no default replaces it."""
        self._is_chosen = True
        with self._selecting():
            self._choice.select(key)

    def look_up(self, find_purposes: FindPurposes) -> None:
        """Find the purposes of the files and keys in the background, then select a key."""
        context = self._context
        state = self._context.state
        cluster = state.known_cluster if isinstance(state, LoggedIn) else None

        def find() -> tuple[Sequence[Purpose | None], KeyPurposes]:
            purposes = find_purposes()
            with suppress(JournalError):  # The journal's error is shown when a request fails.
                return purposes, read_key_purposes(context.journal, cluster, context.ca_keys())
            return purposes, KeyPurposes()

        self._pending = find
        self._worker.run(find, partial(self._finish, find), self._worker.crashed.emit)

    def forget_files(self) -> None:
        self._pending = None
        self._purposes = ()
        self._select()

    def _finish(
        self, job: object, result: tuple[Sequence[Purpose | None], KeyPurposes]
    ) -> None:
        if job is self._pending:
            self._pending = None
            (self._purposes, self.keys) = result
            self._select()
            self.changed.emit()

    def _select(self) -> None:
        if not self._is_chosen:
            with self._selecting():
                self._choice.select(self._default())
        self._selected.emit()

    def _default(self) -> KeyName | None:
        suggested = self._suggested
        key = self.keys.default_key(
            self._purposes, self._choice.names, None if self._only_for else suggested
        )
        if suggested and self._only_for and {*self._purposes} <= {self._only_for, None}:
            return suggested
        return key

    @contextmanager
    def _selecting(self) -> Iterator[None]:
        before, self._is_selecting = self._is_selecting, True
        try:
            yield
        finally:
            self._is_selecting = before

    def _on_chosen(self) -> None:
        self._is_chosen |= not self._is_selecting
        self._selected.emit()
