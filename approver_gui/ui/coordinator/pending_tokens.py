# SPDX-License-Identifier: Apache-2.0
"""Widgets that send a token to its approvers and wait for the signed files."""

from collections.abc import Callable, Iterable, Sequence
from datetime import timedelta
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from approver_gui.flows.exchange.watched_folder import FileKinds, Files, FolderState
from approver_gui.flows.files import read_file
from approver_gui.flows.setup.registration import (
    Registration,
    VerifiedReply,
    pick_registration_files,
    verified_pair,
)
from approver_gui.text import Sentence, say
from approver_gui.tokens.codec import comparison_digest
from approver_gui.ui.controls.blocks import ComparisonPhrase
from approver_gui.ui.controls.dialogs import ask_files, ask_folder
from approver_gui.ui.controls.layouts import clear, hbox, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import (
    RIGHT,
    Label,
    button,
)
from approver_gui.ui.controls.worker import Timer, ignore
from approver_gui.ui.coordinator.ceremony_words import expiry_message, format_countdown
from approver_gui.ui.coordinator.context import CoordinatorContext, FolderWatch
from approver_gui.ui.coordinator.fields import FilesDrop

MAX_FILE_BYTES = 1024 * 1024
TICK_MS = 500


class PendingToken(QWidget):
    """A widget with a token's digest, a countdown, a copy button and a drop area.

    ``run`` runs a job like ``Worker.run`` and also shows its progress and any error.
    """

    brought = Signal(list)  # received files as (name, content)
    failed = Signal(object)  # a file could not be read
    seen = Signal(list)  # new or changed files in the watched folder
    ended = Signal()  # the token has expired

    def __init__(
        self,
        context: CoordinatorContext,
        run: Callable[..., None],
        drop_words: str,
        *,
        watches: bool = False,
    ) -> None:
        super().__init__()
        self._context, self._run = context, run
        self._token: Registration | None = None
        self.is_late = False
        self.folder = FolderWatch(context.worker, lambda: (), self, FileKinds.REPLIES)
        self.folder.fresh.connect(self.seen)
        self.folder.unreadable.connect(lambda files: self.failed.emit(files[0][1]))
        self.folder.looked.connect(self._show_folder_status)
        self.watch = button(tr("Watch a folder..."), self._on_watch)
        if not watches:  # showing it before it has a parent would open a separate window
            self.watch.hide()
        self.watched = Label(role="muted", wrap=True)
        self.watched.hide()
        self.countdown = Label(role="countdown", align=RIGHT)
        clock = tr("left (by this computer's clock)")
        self.note = Label(clock, role="small", wrap=True, align=RIGHT)
        self.hand_out = button(tr("Copy the token to a folder..."), self._on_hand_out)
        self.handed = MessagePanel("good")
        self.choose = button(tr("Choose files..."), self._choose)
        self.drop = FilesDrop(drop_words, self.choose)
        self.drop.dropped.connect(self.take)
        time = vbox(None, self.countdown, self.note, None, spacing=0)
        compare = Label(tr("Compare these words before signing:"), wrap=True)
        self._digests = vbox()
        digests = hbox(vbox(None, compare, self._digests), time, spacing=16, grows=0)
        buttons = hbox(self.hand_out, self.watch, None)
        vbox(self, digests, buttons, self.handed, self.drop, self.watched, spacing=12)
        self._timer = Timer(self, TICK_MS, self.tick)
        self.hide()

    def show_token(self, token: Registration | None) -> None:
        """Show a token, or hide the widget if the token is None."""
        is_new, self._token = token is not self._token, token
        self.setVisible(token is not None)
        self.folder.turn(on=token is not None)
        self._timer.turn(on=token is not None)
        if token is not None and is_new:
            self.note.show_text(translate(expiry_message(token.deadline)))
            clear(self._digests)
            phrase = ComparisonPhrase()
            phrase.show_digest(comparison_digest(token.token))
            self._digests.addWidget(phrase)
            self.handed.tell("")
            self.drop.show_names(())
            self.folder.begin_anew()
        self.tick()

    def tick(self) -> None:
        if self._token is None:
            return
        left = max(timedelta(), self._token.deadline.at - self._context.clock())
        was_late, self.is_late = self.is_late, not left
        text = tr("expired") if self.is_late else format_countdown(left)
        self.countdown.show_text(text)
        self.countdown.setAccessibleName(f"{text} {self.note.text()}")
        if self.is_late and not was_late:
            self.ended.emit()

    def lacks(self) -> str:
        """Return instructions if the token has expired, otherwise ""."""
        if not self.is_late:
            return ""
        return tr("This token has expired. Cancel it, then request a new one.")

    def _on_watch(self) -> None:
        if chosen := ask_folder(self, tr("Folder to watch for signed files")):
            self.folder.choose(chosen)

    def _show_folder_status(self) -> None:
        watch = self.folder.watch
        if watch is None:
            return
        message = watch.words()
        if watch.state is FolderState.WATCHED:
            message = say("Signed files are imported from {path} as soon as they appear.")
        self.watched.tell(translate(message.put(path=str(watch.folder))))

    def take(self, paths: Sequence[Path]) -> None:
        def read() -> list[tuple[str, bytes]]:
            return [(path.name, read_file(path, MAX_FILE_BYTES)) for path in paths]

        if paths:
            self._context.worker.run(read, self.brought.emit, self.failed.emit)

    def _on_hand_out(self) -> None:
        if chosen := ask_folder(self, tr("Token destination")):
            self.hand_out_to(chosen)

    def hand_out_to(self, folder: Path) -> None:
        token = self._token
        if token is not None:
            self._run(
                lambda: token.hand_out(folder),
                lambda handed: self.handed.tell(translate(handed.words())),
                ignore,
            )

    def _choose(self) -> None:
        self.take(ask_files(self, tr("Open the returned files")))


class PendingRegistration(PendingToken):
    """A widget that collects the signed file and the public key, then verifies them."""

    changed = Signal()  # the received files changed or were cleared
    checked = Signal(object, object)  # the verified reply, and a warning or None

    def __init__(self, context: CoordinatorContext, run: Callable[..., None]) -> None:
        text = tr("Drop the signed file and the public key here")
        super().__init__(context, run, text, watches=True)
        self.asked: Registration | None = None
        self.files: dict[str, bytes] = {}  # received files, by name
        self.is_verified = False  # whether the public key verifies the signed file
        self._found: dict[str, bytes] = {}
        self.brought.connect(self.bring)
        self.seen.connect(self._on_seen)

    def show_registration(self, asked: Registration | None) -> None:
        if asked is not self.asked:
            self.asked, self._found = asked, {}
            self._keep({})
        self.show_token(asked)

    def bring(self, files: Iterable[tuple[str, bytes]]) -> None:
        """Add newly received files, and verify them once there are at least two."""
        asked = self.asked
        if asked is None:
            return
        self._keep({**self.files, **dict(files)})
        known = tuple(self.files.items())

        def check() -> tuple[VerifiedReply, Sentence | None]:
            reply = asked.check(*pick_registration_files(known))
            return reply, asked.doubts(reply.key)

        def checked(answer: tuple[VerifiedReply, Sentence | None]) -> None:
            self.is_verified = True
            self.checked.emit(*answer)

        if len(known) > 1:
            self._run(check, checked, lambda _error: self._keep({}))

    def _keep(self, files: dict[str, bytes]) -> None:
        self.files, self.is_verified = files, False
        self.drop.show_names(tuple(files))
        self.changed.emit()

    def _on_seen(self, files: Sequence[tuple[str, bytes]]) -> None:
        """Import a signed file and its public key once both are in the watched folder."""
        asked = self.asked
        if asked is None or self.is_verified:
            return
        self._found.update(files)
        candidates = tuple(self._found.items())

        def take(pair: Files | None) -> None:
            if pair and self.asked is asked:
                self._keep({})
                self.bring(pair)

        job = partial(verified_pair, candidates, asked.check)
        self._context.worker.run(job, take, self.failed.emit)
