# SPDX-License-Identifier: Apache-2.0
"""Copying an operation's request, tokens and receipts to its folder on a drive.

The first copy needs a click. After that, new tokens and the receipts are written to the
operation's folder whenever it is available.
"""

import os
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QWidget

from approver_gui.flows.ceremony.batch import BatchStatus, overview
from approver_gui.flows.ceremony.ceremony import Ceremony, Collecting, Executed
from approver_gui.flows.ceremony.operation_folders import (
    WaitingReceipt,
    WrittenFiles,
    save_receipts,
    send_requests,
    send_tokens,
    waiting_receipts,
    write_receipts,
)
from approver_gui.flows.ceremony.sheets import HandedOutToken
from approver_gui.text import Sentence, say
from approver_gui.ui.controls.dialogs import ask_folder
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.worker import ignore
from approver_gui.ui.coordinator.ceremony_dialogs import (
    HandOutBatchDialog,
    HandOutDialog,
    ShowCodeDialog,
)
from approver_gui.ui.coordinator.ceremony_list import CeremonyPageState
from approver_gui.ui.coordinator.ceremony_parts import HandOverState
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.drive_watch import DriveWatch
from approver_gui.ui.coordinator.request_actions import OpenRequests, RequestGroup
from approver_gui.ui.coordinator.request_view import CopyRequestDialog
from approver_gui.ui.coordinator.transaction_view import HandOutTransactionDialog

SendDialog = HandOutDialog | HandOutTransactionDialog | ShowCodeDialog
_Group = Sequence[Ceremony]  # the ceremonies that share a folder
_Copy = tuple[str, bool]  # an automatic copy: the ceremony ID, and whether it is the receipt


class HandOver(QObject):
    """The Ceremony page's actions that write to a drive."""

    logged = Signal(str, object)  # ID of a ceremony, batch or request, and a Sentence
    failed = Signal(object)
    said = Signal(str)  # for the status bar

    def __init__(
        self,
        context: CoordinatorContext,
        watch: DriveWatch,
        requests: OpenRequests,
        state: Callable[[], CeremonyPageState],
        page: QWidget,
    ) -> None:
        super().__init__(page)
        self._context, self._watch, self._requests = context, watch, requests
        self._state, self._page = state, page
        self._dialog: SendDialog | None = None
        self._copied: dict[str, Path] = {}  # folders by ceremony ID or request group ID
        self._receipts: dict[str, Path] = {}  # folders by ceremony ID
        self._tried: set[_Copy] = set()  # Each is tried once whenever its folder appears.
        self._listed: set[str] | None = None  # the executed ceremonies on the page
        self._unlisted: dict[str, list[WaitingReceipt]] = {}  # by operation ID
        self._tried_unlisted: set[str] = set()  # operation IDs
        watch.looked.connect(self._write_due_files)
        watch.looked.connect(self._write_unlisted_receipts)

    # --- State ---

    def _groups(self) -> Iterator[tuple[str, _Group]]:
        """Yield the ID and the latest ceremonies of each batch, then each other ceremony."""
        board = self._state()
        for batch in board.batches:
            members = batch.among(board.deeds).values()
            yield batch.id, [member for member in members if isinstance(member, Ceremony)]
        for execution in board.deeds:
            if isinstance(execution, Ceremony) and not board.batch_of(execution.id):
                yield execution.id, [execution]

    def _selected(self) -> tuple[str, _Group]:
        board = self._state()
        batch = board.batch_of(board.chosen)
        target_id = batch.id if batch else board.chosen
        return target_id, next((group for key, group in self._groups() if key == target_id), ())

    def _unsaved(self, group: _Group) -> list[Ceremony]:
        return [ceremony for ceremony in _executed(group) if ceremony.id not in self._receipts]

    def _folders(self, group: _Group) -> tuple[Path, ...]:
        present = self._watch.found.present
        return tuple(dict.fromkeys(f for c in group for f in present.get(c.operation_id, ())))

    def follow(self) -> None:
        """Watch the folders of the operations that expect replies or still need a receipt."""
        collecting = {
            s.operation_id for g in self._requests.groups.values() for s in g.requests
        }
        finished = {ceremony.operation_id for ceremony in _executed(self._selected()[1])}
        self._read_unlisted_receipts()
        finished |= self._unlisted.keys()
        is_waiting = bool(self._unlisted)
        for _target_id, group in self._groups():
            if any(ceremony.is_live for ceremony in group):
                collecting |= {ceremony.operation_id for ceremony in group}
            elif self._unsaved(group):
                finished |= {ceremony.operation_id for ceremony in group}
                is_waiting = True
        self._watch.follow(collecting, finished)
        self._watch.turn(on=bool(collecting) or is_waiting)
        self._write_due_files()

    def _read_unlisted_receipts(self) -> None:
        """Read the waiting receipts at start-up, and when a ceremony has left the list."""
        store, before = self._context.made, self._listed
        if store is None or self._watch.watch is None:
            return
        self._listed = listed = {
            c.id for c in self._state().deeds if isinstance(c.stage, Executed)
        }

        def take(waiting: dict[str, list[WaitingReceipt]]) -> None:
            self._unlisted = {
                op_id: receipts
                for op_id, receipts in waiting.items()
                if any(receipt.ceremony not in listed for receipt in receipts)
            }
            if self._unlisted:
                self.follow()

        if before is None or before - listed:
            job = partial(waiting_receipts, store, self._context.journal)
            self._context.worker.run(job, take, ignore)  # The next action reports the error.

    def receipt_folder(self) -> Path | None:
        """Return the folder that has the selected ceremony's receipt, or None."""
        return self._receipts.get(self._state().chosen) or next(
            (self._receipts.get(ceremony.id) for ceremony in self._selected()[1]), None
        )

    def state(self) -> HandOverState:
        """Describe where the selection's files are, and what to do with them next."""
        watch, (target_id, group) = self._watch, self._selected()
        root = watch.destination
        shown = partial(HandOverState, watch.name_of(root) if root else "")
        waiting = [c.id for c in group if isinstance(c.stage, Collecting)]
        if (
            requests := self._requests.groups.get(target_id)
        ) and requests.ready < requests.needed:
            waiting = [target_id]
        if waiting and all(key in self._copied for key in waiting):
            return shown(
                self._saved_words(self._copied[waiting[0]], 0 if requests else len(waiting))
            )
        last = next(filter(None, (watch.found.last.get(c.operation_id) for c in group)), None)
        absent = watch.name_of(last.parent) if last and not self._folders(group) else ""
        if waiting and absent:
            return shown(
                say("Connect {drive} to copy the token.").put(drive=absent), is_due=True
            )
        if not (executed := _executed(group)):
            return shown()
        if not self._unsaved(group):
            folder = self._receipts[executed[0].id]
            return shown(
                self._receipt_words(folder), receipt_drive=watch.name_of(folder.parent)
            )
        message = say("The receipt has not been saved for the approvers yet.")
        if absent:
            message = say(
                "Connect {drive} to save the receipt for the approvers, or save it to another"
                " drive or folder."
            ).put(drive=absent)
        return shown(message, is_due=True, needs_receipt=True)

    def _receipt_words(self, folder: Path) -> Sentence:
        return say(
            "The receipt is saved in {folder}. Take {drive} to the approvers, so that"
            " they can check it."
        ).put(folder=folder.name, drive=self._watch.name_of(folder.parent))

    def _saved_words(self, folder: Path, tokens: int) -> Sentence:
        """Describe a copy of this many tokens or, if there are none, of a request."""
        message = (
            say("The request is saved in {folder}. Take {drive} to the approvers."),
            say("The token is saved in {folder}. Take {drive} to the approvers."),
            say("The tokens are saved in {folder}. Take {drive} to the approvers."),
        )[min(tokens, 2)]
        return message.put(folder=folder.name, drive=self._watch.name_of(folder.parent))

    # --- Actions ---

    def copy(self) -> None:
        """Copy the selected request or tokens, and ask for a destination if none is known."""
        root, (target_id, group) = self._watch.destination, self._selected()
        if not (self._watch.media or self._watch.watch):  # The dialog's list would be empty.
            root = ask_folder(self._page, tr("Drive or folder for the approvers"), None)
            if root is None:
                return
            target_id, group = self._selected()  # A token may have expired in the meantime.
        if root is None:
            self.ask_and_copy()
        elif requests := self._requests.groups.get(target_id):
            done = partial(self._on_request_copied, target_id)
            self._context.worker.run(
                partial(self._write_requests, requests, root), done, self.failed.emit
            )
        elif any(ceremony.is_live for ceremony in group):
            self._send_tokens(target_id, group, root, is_chosen=True)

    def ask_and_copy(self) -> None:
        """Open the dialog with the destination and options for the selection."""
        board, context, watch = self._state(), self._context, self._watch
        rest = watch, self._on_handed_out, self._page
        if requests := self._requests.groups.get(board.chosen):
            write = partial(self._write_requests, requests)
            dialog = CopyRequestDialog(context, watch, write, self._page)
            dialog.copied.connect(partial(self._on_request_copied, requests.id))
            dialog.open()
        elif board.ceremony:
            self.open_dialog(HandOutDialog(context, board.ceremony, *rest))
        elif (batch := board.batch) and batch.id not in board.stepping:
            if batch.transaction:
                status = overview(batch, board.deeds)
                self.open_dialog(HandOutTransactionDialog(context, status, *rest))
            else:
                read = partial(_status, self._state, batch.id)
                HandOutBatchDialog(context, read, *rest).open()

    def save_receipts(self) -> None:
        """Save the selection's receipts in its folder, which is created if it is missing."""
        root, (target_id, group) = self._watch.destination, self._selected()
        if root is None:
            root = ask_folder(self._page, tr("Drive or folder for the receipt"), None)
        if root and _executed(group):
            self._save_receipts(target_id, group, root)

    def open_dialog(self, dialog: SendDialog | None) -> None:
        """Open a dialog for sending tokens, and keep it for :meth:`end`."""
        self._dialog = dialog
        if dialog:
            dialog.finished.connect(lambda _result: self.open_dialog(None))
            dialog.open()

    def end(self, ceremony_id: str) -> None:
        """Notify the open dialog that a token can no longer be used."""
        if self._dialog:
            self._dialog.end(ceremony_id)

    # --- Writing ---

    def _write_due_files(self) -> None:
        if not (self._watch.found.present or self._tried):
            return
        for target_id, group in self._groups():
            if not (folders := self._folders(group)):
                self._tried -= {(c.id, kind) for c in group for kind in (False, True)}
            if not folders or target_id in self._state().stepping:
                continue
            # A batch's file that has never been copied needs its payload, and so a click.
            live = [c for c in group if c.is_live and c.id not in self._copied]
            is_known = all(c.operation_id in self._watch.found.last for c in live)
            tokens = {(ceremony.id, False) for ceremony in live if is_known}
            receipts = {(ceremony.id, True) for ceremony in self._unsaved(group)}
            tokens, receipts = tokens - self._tried, receipts - self._tried
            self._tried |= tokens | receipts
            for folder in folders if tokens or receipts else ():
                # The drive may have been removed or exchanged since the last scan.
                self._context.worker.run(
                    partial(os.path.isdir, folder),
                    partial(self._write_to, folder, target_id, group, tokens | receipts),
                    self.failed.emit,
                )

    def _write_unlisted_receipts(self) -> None:
        present, context = self._watch.found.present, self._context
        self._tried_unlisted &= present.keys()
        for op_id in (self._unlisted.keys() & present.keys()) - self._tried_unlisted:
            self._tried_unlisted.add(op_id)
            for folder in present[op_id]:
                job = partial(write_receipts, self._unlisted[op_id], folder, context.journal)
                done = partial(self._on_unlisted_saved, op_id)
                context.worker.run(job, done, self.failed.emit)

    def _on_unlisted_saved(self, op_id: str, files: WrittenFiles) -> None:
        self._unlisted.pop(op_id, None)
        for path, data in files:
            self._watch.leave_out(path, data)
        self.said.emit(translate(self._receipt_words(files[0][0].parent)))
        self.follow()

    def _write_to(
        self, folder: Path, target_id: str, group: _Group, due: set[_Copy], is_there: bool
    ) -> None:
        if not is_there:
            self._tried -= due
            self._watch.look_again()
            return
        if not all(is_receipt for _id, is_receipt in due):
            self._send_tokens(target_id, group, folder.parent, is_chosen=False)
        if any(is_receipt for _id, is_receipt in due):
            self._save_receipts(target_id, group, folder.parent)

    def _write_requests(self, group: RequestGroup, root: Path) -> WrittenFiles:
        context = self._context
        return send_requests(self._requests.reviews, group.requests, root, context.journal)

    def _on_request_copied(
        self,
        group_id: str,
        files: WrittenFiles,
        message: Sentence | None = None,
        is_watched: bool = True,
    ) -> None:
        folder = self._copied[group_id] = files[0][0].parent
        self._on_written(group_id, files, message or self._saved_words(folder, 0), is_watched)

    def _send_tokens(
        self, target_id: str, group: _Group, root: Path, *, is_chosen: bool
    ) -> None:
        """Copy tokens. An automatic copy never adds a payload, which may have been left out."""
        job = partial(send_tokens, group, root, self._context.journal, with_payloads=is_chosen)

        def done(files: Sequence[HandedOutToken]) -> None:
            message = self._saved_words(files[0].path.parent, len(files))
            self._on_handed_out(target_id, files, message, is_chosen)

        self._context.worker.run(job, done, self.failed.emit)

    def _on_handed_out(
        self,
        target_id: str,
        tokens: Sequence[HandedOutToken],
        message: Sentence,
        is_watched: bool,
    ) -> None:
        live = {ceremony.token.digest: ceremony for ceremony in self._state().live}
        files: list[tuple[Path, bytes]] = []
        for token in tokens:
            ceremony = live.get(token.digest)
            files += [(token.path, ceremony.original if ceremony else b""), *token.beside]
            if ceremony:
                self._copied[ceremony.id] = token.path.parent
        self._on_written(target_id, files, message, is_watched)

    def _save_receipts(self, target_id: str, group: _Group, root: Path) -> None:
        def done(files: WrittenFiles) -> None:
            folder = files[0][0].parent
            self._receipts |= {ceremony.id: folder for ceremony in _executed(group)}
            message = say("The receipt was saved to {path}, read back and compared.")
            path = files[0][0] if len(files) == 1 else folder
            self._on_written(
                target_id, files, message.put(path=str(path)), self._watch.watch is None
            )

        job = partial(save_receipts, group, root, self._context.journal)
        self._context.worker.run(job, done, self.failed.emit)

    def _on_written(
        self, target_id: str, files: WrittenFiles, message: Sentence, is_watched: bool
    ) -> None:
        for path, data in files:
            self._watch.leave_out(path, data)
        if is_watched:
            self._watch.choose(files[0][0].parent)
        self._watch.look_again()
        self.logged.emit(target_id, message)


def _status(state: Callable[[], CeremonyPageState], batch_id: str) -> BatchStatus:
    board = state()
    return overview(next(b for b in board.batches if b.id == batch_id), board.deeds)


def _executed(group: _Group) -> list[Ceremony]:
    """Return the ceremonies that have a receipt. A transaction needs all its signatures."""
    executed = [c for c in group if c.sheet and isinstance(c.stage, Executed)]
    parts = executed[0].sheet.sheet.parts if executed and executed[0].sheet else 0
    return executed if len(executed) >= parts else []
