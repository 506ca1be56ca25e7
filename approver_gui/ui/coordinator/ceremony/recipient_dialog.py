# SPDX-License-Identifier: Apache-2.0
"""The dialog with the public key, signatures and OpenSSL commands for a file's recipients."""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from approver_gui.flows.ceremony.operations.changed_files import (
    Origins,
    changed_files,
    changed_words,
)
from approver_gui.flows.ceremony.page.recipient_files import (
    RecipientFiles,
    save_copy,
    save_recipient_files,
    with_copy_name,
)
from approver_gui.ui.controls.blocks import StatusLine
from approver_gui.ui.controls.dialogs import TaskDialog, ask_folder, if_open, last_folder
from approver_gui.ui.controls.layouts import FlowLayout, vbox, widget_of
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import fixed_font, tr, translate
from approver_gui.ui.controls.widgets import Label, button, copy_text, text_view
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.context import CoordinatorContext

_LINES_PER_COMMAND = 4
_MOST_LINES = 9
_PADDING_PX = 24


class RecipientDialog(TaskDialog):
    """A dialog that shows a command for each signed file, and saves the files that it reads.

    It stays open after saving, because a name that was already in use changes the command.
    ``origins`` has the chosen files by execution ID. They are compared now and before saving,
    in ``worker``, so that a large file does not delay the session.
    """

    saved = Signal(str, object)  # the execution's ID and the path of its signature

    def __init__(
        self,
        context: CoordinatorContext,
        files: Sequence[RecipientFiles],
        parent: QWidget,
        origins: Mapping[str, Origins],
        worker: Worker,
    ) -> None:
        super().__init__(tr("Verification for recipients"), tr("Save to folder..."), parent)
        self._context = context
        self._files = files
        self._origins = origins
        self._copies: dict[str, bytes] = {}  # the content to save too, by execution ID
        self._worker = worker
        self.changes = MessagePanel("doubt")
        self.put_above(self.changes)
        self.note(
            tr(
                "Save the public key and each signature in binary form, because OpenSSL cannot"
                " verify the base64 form. Give recipients the key through a channel that they"
                " trust."
            )
        )
        self.put_above(self._create_command_panel())
        for limitation in dict.fromkeys(translate(file.limitation) for file in files):
            if limitation:
                self.note(limitation)
        self.status = StatusLine(wrap=True)
        self.status.hide()
        self.show_below(self.status)
        self.cancel.setText(tr("Close"))
        self._show_commands(files)
        self._compare()

    def _create_command_panel(self) -> QWidget:
        caption = Label(tr("Recipients run this in the folder with the files:"), wrap=True)
        self.commands = text_view(tr("OpenSSL command"))
        self.commands.setFont(fixed_font())
        lines = min(_LINES_PER_COMMAND * len(self._files), _MOST_LINES)
        height = self.commands.fontMetrics().lineSpacing() * lines
        self.commands.setFixedHeight(height + _PADDING_PX)
        self.copy = button(tr("Copy"), self._copy)
        panel = widget_of(vbox(None, caption, self.commands, FlowLayout(self.copy)))
        if self._files[0].command is None:
            panel.hide()
        return panel

    def _copy(self) -> None:
        copy_text(self.commands.toPlainText(), self.copy)

    def _show_commands(self, files: Sequence[RecipientFiles]) -> None:
        # With &&, a later success cannot hide a failure.
        commands = filter(None, (file.command for file in files))
        self.commands.setPlainText(" &&\n".join(commands))

    def _compare(self, then: Callable[[], None] = lambda: None) -> None:
        def compared(changed: Origins) -> None:
            self._show_changes(changed)
            then()

        origins = [it for file in self._files for it in self._origins[file.execution_id]]
        self._worker.run(partial(changed_files, origins), if_open(self, compared), self.fail)

    def _show_changes(self, changed: Origins) -> None:
        files = [it for it in self._files if {*self._origins[it.execution_id]} & {*changed}]
        self._copies = {
            it.execution_id: data for it in files if (data := it.payload.given_bytes)
        }
        texts = [translate(changed_words(changed))] if changed else []
        if self._copies:
            texts.append(
                tr("The signed content will be saved too. Give that copy to recipients.")
            )
        if len(self._copies) < len(files):
            texts.append(
                tr(
                    "No copy of a file over 16 MiB is kept, so recipients need the version that"
                    " was signed."
                )
            )
        self.changes.tell(" ".join(texts))
        self._show_commands(self._proposed())

    def _proposed(self) -> list[RecipientFiles]:
        return [
            with_copy_name(it) if it.execution_id in self._copies else it for it in self._files
        ]

    def act(self) -> None:
        folder = ask_folder(self, tr("Destination for the signatures"), last_folder())
        if folder is None:
            self.go_on()
            return
        self.status.hide()
        self._compare(partial(self._save, folder))

    def _save(self, folder: Path) -> None:
        context = self._context
        files = self._files
        copies = self._copies

        def save(file: RecipientFiles) -> RecipientFiles:
            if data := copies.get(file.execution_id):
                file = save_copy(file, data, folder)
            return save_recipient_files(file, folder, context.journal, context.signature_store)

        context.worker.run(
            lambda: [save(file) for file in files], partial(self._on_saved, folder), self.fail
        )

    def _on_saved(self, folder: Path, files: Sequence[RecipientFiles]) -> None:
        self.go_on()
        self._show_commands(files)
        if [*files] == self._proposed():
            self.status.show_status("good", tr("Saved in {folder}").format(folder=folder))
        else:
            message = tr("Saved in {folder}. A name was in use, so the command has changed.")
            self.status.show_status("note", message.format(folder=folder))
        self.status.show()
        for file in files:
            self.saved.emit(file.execution_id, folder / file.signature_name)
