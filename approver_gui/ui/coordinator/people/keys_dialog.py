# SPDX-License-Identifier: Apache-2.0
"""The dialog that adds any number of public keys to the roster."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QDragEnterEvent, QDropEvent
from PySide6.QtWidgets import QGridLayout, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.operations.base import join_names
from approver_gui.flows.people.public_keys import (
    FINGERPRINT_COMMAND,
    File,
    KeyFile,
    KeysReview,
    read_keys,
    review_keys,
)
from approver_gui.flows.people.roster import RosterChanges, shown
from approver_gui.text import first_words, grouped_hex, say
from approver_gui.ui.controls.dialogs import TaskDialog, ask_files, if_open
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import clear, hbox, vbox, widget_of
from approver_gui.ui.controls.panels import (
    DropArea,
    MessagePanel,
    Panel,
    accept_files,
    local_paths,
    take_copies,
)
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import CheckBox, Icon, Label, button, safe_button_text
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.fields import first_lines
from approver_gui.ui.coordinator.people.people_dialogs import TrustedKeyPanel

MAX_WAITING_ROWS = 6
NAME_CHARACTERS = 10


class PublicKeysDialog(TaskDialog):
    """A dialog that assigns key files to users and has their fingerprints confirmed.

    One check box confirms all first keys. To replace a key, the user's name must be typed.
    """

    def __init__(
        self, context: CoordinatorContext, parent: QWidget, files: Sequence[File] = ()
    ) -> None:
        super().__init__(tr("Add the approvers' public keys"), tr("Add the key"), parent)
        self._context = context
        self._people = RosterChanges(context.roster_file)
        self._keys: KeysReview | None = None
        self._is_reading = False
        self.users: list[ComboBox] = []
        self.replaced: list[TrustedKeyPanel] = []
        self._list = Panel("read", tr("Public keys"))
        self._grid = QGridLayout(self._list)
        self._grid.setContentsMargins(16, 12, 16, 12)
        self._grid.setSpacing(12)
        self._grid.setColumnStretch(2, 1)
        self._replacements = vbox()
        message = tr("Drop public key files here.")
        self.add = button(tr("Add files..."), self._ask_files)
        area = DropArea(message)
        area.setLayout(
            hbox(Label(message, role="muted", wrap=True), self.add, margin=12, grows=0)
        )
        area.dropped.connect(self.take_files)
        self.setAcceptDrops(True)
        self.refused = MessagePanel("stop")
        self.warnings = MessagePanel("doubt")
        text = tr("Owners of OpenSSL keys can print their fingerprint with:")
        self.command = Label(FINGERPRINT_COMMAND, fixed=True, wrap=True)
        how = vbox(None, Label(text, role="muted", wrap=True), self.command, spacing=4)
        self.compared = CheckBox("")
        self.compared.toggled.connect(lambda _on: self.refresh())
        self.put_above(self._list, area, self.refused, self.warnings, self._replacements, how)
        self.show_below(self.compared)  # It must not scroll out of view below many keys.
        self.compared.hide()
        self.cancel.setText(tr("Later"))
        self.add.setFocus()
        self.take_files(files)

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        accept_files(event)

    def dropEvent(self, event: QDropEvent) -> None:
        take_copies(event)
        self.take_files(local_paths(event))

    def _ask_files(self) -> None:
        if paths := ask_files(self, tr("Open the approvers' public keys (PEM)")):
            self.take_files(paths)

    def take_files(self, files: Sequence[File]) -> None:
        known = self._files
        errors = list[tuple[str, ApproverError]]()

        def read(flow: CoordinatorFlow) -> Sequence[KeyFile]:
            keys, failed = read_keys(
                files, shown(flow.session.state, self._people.load()).members
            )
            errors.extend(failed)
            listed = {(file.name, file.key) for file in known}
            return (*known, *(key for key in keys if (key.name, key.key) not in listed))

        self._review(read, errors)

    @property
    def _files(self) -> tuple[KeyFile, ...]:
        return self._keys.files if self._keys else ()

    def _assign(self, file: KeyFile, choice: ComboBox, _index: int) -> None:
        changed = replace(file, user_id=choice.currentData())
        files = [changed if it == file else it for it in self._files]
        self._review(lambda _flow: files, focus=changed)

    def _remove(self, file: KeyFile) -> None:
        files = [it for it in self._files if it != file]
        self._review(lambda _flow: files)

    def _review(
        self,
        files: Callable[[CoordinatorFlow], Sequence[KeyFile]],
        errors: Sequence[tuple[str, ApproverError]] = (),
        focus: KeyFile | None = None,
    ) -> None:
        def done(keys: KeysReview) -> None:
            self._keys = keys
            self._is_reading = False
            line = say("{file}: {detail} {hint}")
            refused = [
                line.format(file=name, detail=it.detail, hint=it.hint) for name, it in errors
            ]
            self.refused.show_or_hide(first_lines([*keys.held, *refused]))
            self._render(keys)
            if focus in keys.files:
                self.users[keys.files.index(focus)].setFocus()

        def step(flow: CoordinatorFlow) -> KeysReview:
            return review_keys(
                files(flow), flow.session.state, self._people.load(), flow.session.journal
            )

        self._is_reading = True
        self.refresh()
        self._context.do(step, if_open(self, done), if_open(self, self.fail))

    def _render(self, keys: KeysReview) -> None:
        for layout in (self._grid, self._replacements):
            clear(layout)
        self.users = []
        self.replaced = []
        first = []
        for row, file in enumerate(keys.files):
            self._add_row(row, file, keys)
            if (user := keys.user_of(file)) is None or user.key == file.key:
                continue
            if user.key is None:
                first.append(user.username)
                continue
            title = tr("Changed key for {user}").format(user=user.user_id)
            self.replaced.append(TrustedKeyPanel(user.username, user.key, file.key, title))
            self.replaced[-1].changed.connect(self.refresh)
            self._replacements.addWidget(self.replaced[-1])
        waiting = [user.username for user in keys.waiting]
        if len(waiting) > MAX_WAITING_ROWS:
            waiting = [translate(join_names(waiting))]
        for row, name in enumerate(waiting, len(keys.files)):
            self._grid.addWidget(Icon("waiting"), row, 0)
            self._grid.addWidget(Label(name, role="strong", wrap=True), row, 1)
            self._grid.addWidget(Label(tr("No key yet"), role="muted"), row, 2, 1, 2)
        self._list.setVisible(bool(keys.files or waiting))
        self.warnings.show_or_hide(first_lines(keys.review.warnings))
        text = tr("I compared these fingerprints with {users}")
        text = text.format(users=translate(join_names(first)))
        self.compared.setText(safe_button_text(text, len(text)))
        self.compared.setChecked(False)  # It confirms only the list as it was shown.
        self.compared.setVisible(bool(first))
        count = len(keys.review.proposed.to_be_named)
        text = tr("Add {count} keys") if count > 1 else tr("Add the key")
        self.primary.setText(text.format(count=count))
        self.refresh()

    def _add_row(self, row: int, file: KeyFile, keys: KeysReview) -> None:
        choice = ComboBox(tr("Owner of {file}").format(file=file.name))
        choice.setPlaceholderText(tr("Choose a user"))
        names = [user.username for user in keys.users]
        for user in keys.users:
            is_unique = names.count(user.username) == 1
            choice.addItem(user.username if is_unique else user.user_id, user.user_id)
        choice.setCurrentIndex(choice.findData(file.user_id))
        choice.set_width_in_characters(NAME_CHARACTERS)
        choice.activated.connect(partial(self._assign, file, choice))
        self.users.append(choice)
        text = file.name
        owner = keys.user_of(file)
        if owner and owner.key == file.key:
            text = tr("{file} is already in the roster").format(file=file.name)
        words = Label(first_words(file.key.fingerprint()), wrap=True, focus=True)
        fingerprint = Label(grouped_hex(file.key.fingerprint()), fixed=True, focus=True)
        remove = button(tr("Remove"), partial(self._remove, file))
        remove.setAccessibleName(f"{remove.text()} {file.name}")
        about = vbox(None, Label(text, role="muted", wrap=True), words, fingerprint, spacing=2)
        cells = (Icon("key"), choice, widget_of(about), remove)
        for column, cell in enumerate(cells):
            self._grid.addWidget(cell, row, column, Qt.AlignmentFlag.AlignVCenter)

    def is_complete(self) -> bool:
        return not self._is_reading and super().is_complete()

    def missing_input(self) -> str:
        if self._keys is None or self._keys.obstacle:
            return translate(self._keys.obstacle) if self._keys else ""
        if not all(panel.is_trusted() for panel in self.replaced):
            return tr("To replace a key, type the user's name.")
        if not (self.compared.isHidden() or self.compared.isChecked()):
            return tr("Compare each fingerprint with its owner, in person or by phone.")
        return ""

    def submit(self) -> None:
        if self._keys:
            review = self._keys.review
            step = partial(self._people.accept, review, review.proposed.to_be_named)
            self._context.do(step, self._added, self.fail)

    def _added(self, _roster: object) -> None:
        self._context.status_changed.emit(tr("The roster was changed"))
        self.succeed()
