# SPDX-License-Identifier: Apache-2.0
"""Dialogs of ceremonies: copy tokens or signatures to a medium, read a digest aloud."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFont
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.flows.ceremony.batch import (
    Batch,
    BatchStatus,
    hand_out_together,
    save_together,
)
from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.flows.ceremony.objections import Acknowledgement, acknowledge
from approver_gui.flows.ceremony.operations import SignPayload
from approver_gui.flows.ceremony.payload import PayloadSource
from approver_gui.flows.ceremony.sheets import (
    HandedOutToken,
    attached_files,
    code_hand_out,
    hand_out,
)
from approver_gui.flows.ceremony.signatures import propose_name
from approver_gui.flows.code_exchange import left_out_words
from approver_gui.text import SHOWN_WORDS, Sentence, grouped_hex, say, to_pgp_words
from approver_gui.tokens.sheet import MAX_REASON_CHARACTERS
from approver_gui.ui.codes import LARGE_PX, CodePanel
from approver_gui.ui.coordinator.ceremony_view import ObjectionPanels
from approver_gui.ui.coordinator.ceremony_words import clock_face
from approver_gui.ui.coordinator.context import CoordinatorContext, FolderWatch
from approver_gui.ui.coordinator.operation_forms import OutputChoice
from approver_gui.ui.dialogs import PlainDialog, TaskDialog, ask_folder
from approver_gui.ui.fields import ComboBox
from approver_gui.ui.layouts import TurningRow, clear, grid, hbox, vbox
from approver_gui.ui.page_stack import ScrollArea, room_for, scaled
from approver_gui.ui.panels import MessagePanel
from approver_gui.ui.tables import Column, Table
from approver_gui.ui.theme import fixed_font, tr, translate
from approver_gui.ui.widgets import (
    RIGHT,
    DigestLabel,
    Label,
    button,
    button_words,
    set_property,
)
from approver_gui.ui.worker import Timer

SCALE = 2.0
WORDS_A_LINE, TICK_MS = 4, 1000


class ReadAloudDialog(PlainDialog):
    """Shows the token's digest, or the payload's; the other windows stay usable."""

    def __init__(self, ceremony: Ceremony, parent: QWidget | None) -> None:
        super().__init__(tr("Read aloud"), parent)
        self.resize(1000, 660)
        self._digests = _digests(ceremony)
        names = [name for name, _ in self._digests]
        self.which = ComboBox(tr("What is read aloud"), names)
        self.which.currentIndexChanged.connect(self._show)
        self.hex = Label(fixed=True)
        self.hex.setFont(_large(fixed_font(), SCALE))
        self.hex.setStyleSheet(f"font-size: {self.hex.font().pointSizeF():.1f}pt")
        self._words = grid(16, 8)
        what = Label(translate(ceremony.operation.sentence()), wrap=True)
        parts = (what, hbox(self.which, None), self.hex, self._words, None)
        content = vbox(None, *parts, spacing=24, margin=24)
        self.finish = button(tr("Close"), self.reject)
        foot = hbox(None, self.finish, margin=(24, 12, 24, 12))
        vbox(self, ScrollArea(content), foot, spacing=0, grows=0)
        self._show(0)
        self.which.setVisible(len(self._digests) > 1)
        self.finish.setFocus()

    def _show(self, at: int) -> None:
        _, digest = self._digests[at]
        words = to_pgp_words(digest)
        self.hex.show_text(grouped_hex(digest))
        self.hex.setAccessibleName(digest.hex(" "))
        self.setAccessibleDescription(" ".join(words))
        clear(self._words)
        for number, word in enumerate(words):
            line, place = divmod(number, WORDS_A_LINE)
            count = Label(str(number + 1), role="small")
            count.setAlignment(RIGHT | Qt.AlignmentFlag.AlignVCenter)
            label = Label(word)
            label.setFont(_large(self.font(), SCALE))
            self._words.addWidget(count, line, 2 * place)
            self._words.addWidget(label, line, 2 * place + 1)
            self._words.setColumnStretch(2 * place + 1, 1)


def _digests(ceremony: Ceremony) -> list[tuple[str, bytes]]:
    """Return what can be read aloud: a name, and the digest, 32 to 64 bytes."""
    found = [(tr("digest of the token, which approvers sign"), ceremony.token.digest)]
    if isinstance(ceremony.operation, SignPayload):
        payload = ceremony.operation.payload
        words, digest = tr("SHA-256 of {name}"), payload.sha256
        if payload.given is PayloadSource.DIGEST:
            words, digest = tr("the digest in {name}"), payload.digest
        found.append((words.format(name=payload.name), digest))
    return found


def _large(font: QFont, scale: float) -> QFont:
    larger = QFont(font)
    larger.setPointSizeF(font.pointSizeF() * scale)
    return larger


class ConfirmExecutionDialog(TaskDialog):
    """Asks before executing despite a rejection, or with approvals of the token only."""

    def __init__(
        self,
        ceremonies: Sequence[Ceremony],
        execute: Callable[[Acknowledgement], None],
        parent: QWidget | None,
    ) -> None:
        is_rejected = any(ceremony.verified_rejections for ceremony in ceremonies)
        question = tr("Execute with approvals of the token only?")
        if is_rejected:
            question = tr("Execute despite the rejection?")
        super().__init__(question, tr("Execute anyway"), parent, role="")
        self._ceremonies, self._execute = ceremonies, execute
        if len(ceremonies) == 1:
            self.note(translate(ceremonies[0].operation.sentence()))
        objections = ObjectionPanels()
        self.put_above(objections)
        objections.show_ceremonies(ceremonies, with_titles=len(ceremonies) > 1)
        self.reason = QLineEdit(maxLength=MAX_REASON_CHARACTERS)
        if is_rejected:
            self.note(
                tr("The journal, report and receipt record the rejection and your reason.")
            )
            self.field(tr("Reason for executing anyway"), self.reason)
        (self.reason if is_rejected else self.cancel).setFocus()

    def is_complete(self) -> bool:
        return self.is_filled_in()

    def act(self) -> None:
        acknowledged = acknowledge(self._ceremonies, self.reason.text())
        self.succeed()
        self._execute(acknowledged)


# --- Copying to a medium ---

ROW, TWO_LINES, ROWS_IN_SIGHT = 30, 48, 6
"""Pixels of a row, and of one with words to compare; so many are seen without scrolling."""
TABLE_PX, AROUND_TABLE = 800, 80
"""Pixels of a table in which names and the words to compare stand whole, and around it."""


class MediumField(QWidget):
    """Where files are put: a medium that is there, or another folder."""

    changed = Signal()

    def __init__(self, watch: FolderWatch, own: tuple[Path, ...], title: str) -> None:
        super().__init__()
        self._watch, self._own, self._title = watch, own, title
        self.list = ComboBox(tr("Medium or folder"))
        self.list.currentIndexChanged.connect(lambda _at: self.changed.emit())
        self.choose = button(tr("Choose a folder..."), self._choose)
        self.setLayout(hbox(self.list, self.choose, grows=0))
        self.setFocusProxy(self.list)
        watch.looked.connect(self._offer)
        self._offer()

    def folder(self) -> Path | None:
        folder = self.list.thing()
        return folder if isinstance(folder, Path) else None

    def add_folder(self, folder: Path) -> None:
        """Offer a folder that is no medium, and choose it."""
        self._own = (folder, *self._own)
        self._offer()
        self.list.choose(folder)

    def _choose(self) -> None:
        if chosen := ask_folder(self, self._title, self.folder()):
            self.add_folder(chosen)

    def _offer(self) -> None:
        folders = dict.fromkeys((*self._watch.media, *self._own))
        # Its own name comes first, which is seen in the narrowest list.
        names = (f"{one.name} ({one.parent})" if one.name else str(one) for one in folders)
        self.list.offer([*zip(folders, names, strict=True)])
        self.changed.emit()


HandedOut = Callable[[str, Sequence[HandedOutToken], Sentence, bool], None]
"""Takes the id of a ceremony or batch, the copies of its tokens and the words about them, and
whether signed files are looked for beside them."""


class CopyDialog(TaskDialog):
    """Asks for a medium or folder, and names it on the button.

    ``words`` are those of the button, without and with the name of a folder; ``own`` folders
    are offered beside the media, else the one that is watched.
    """

    def __init__(
        self,
        question: str,
        where: str,
        words: tuple[str, str],
        context: CoordinatorContext,
        watch: FolderWatch,
        *,
        parent: QWidget | None,
        own: Iterable[Path] = (),
    ) -> None:
        super().__init__(question, "", parent)
        self._context, self._words = context, words
        watched = (watch.watch.folder,) if watch.watch else ()
        self.where = MediumField(watch, tuple(own) or watched, where)
        self.choose, self.folder = self.where.choose, self.where.folder
        self.add_folder = self.where.add_folder
        self.where.changed.connect(self.refresh)
        self.captioned(tr("Medium or folder"), self.where, self.where)

    def lacks(self) -> str:
        return "" if self.folder() else tr("Choose a folder.")

    def refresh(self) -> None:
        folder = self.folder()
        name = button_words(folder.name or str(folder)) if folder else ""
        self.primary.setText(self._words[bool(folder)].format(folder=name))
        super().refresh()

    def show_copied(self, words: str) -> None:
        """Stay open for another medium; closing is the next step."""
        self.go_on()
        self.result_panel.tell(words)
        self.cancel.setText(tr("Close"))
        set_property(self.cancel, "role", "primary")
        set_property(self.primary, "role", "")

    def widen(self, table: QWidget) -> None:
        most = room_for(self).width() - AROUND_TABLE
        table.setMinimumWidth(min(scaled(TABLE_PX), most))

    def add_results(self, *widgets: QWidget) -> None:
        self.result_panel = MessagePanel("good")
        self.put_below(self.result_panel, *widgets)


class ShowCodeDialog(TaskDialog):
    """Shows tokens as codes, as long as they live; ``read`` goes on to the answer."""

    def __init__(
        self,
        context: CoordinatorContext,
        ceremonies: Sequence[Ceremony],
        read: Callable[[], None],
        parent: QWidget | None,
    ) -> None:
        super().__init__(tr("Show this code to the approvers"), tr("Read an answer..."), parent)
        self._context, self._live, self._read = context, list(ceremonies), read
        self.code = CodePanel(f"token-{ceremonies[0].id}", LARGE_PX)
        self.left = Label(role="strong")
        self.payload = QCheckBox(tr("Include the payload"))
        self.payload.setChecked(True)
        self.left_out = MessagePanel("doubt")
        self.payload.toggled.connect(lambda _on: self._draw())
        self.payload.setVisible(isinstance(ceremonies[0].operation, SignPayload))
        words = tr(
            "Approvers press Read a code, or open a picture of this screen. Who sees it can"
            " read what is to be signed; nobody can approve with it."
        )
        note = Label(words, role="small", wrap=True)
        voice = Label(tr("Compare by voice: the approver's review begins with"), wrap=True)
        beside, said = QWidget(), (part for one in ceremonies for part in _compared(one))
        vbox(
            beside, self.left, self.payload, self.left_out, note, voice, *said, None, spacing=12
        )
        self.body.insertWidget(0, TurningRow(self.code, beside), 1)
        self.cancel.setText(tr("Close"))
        self._clock = Timer(self, TICK_MS, self.look)
        self._clock.start()
        self._draw()
        self.look()

    def _draw(self) -> None:
        content, warning = b"", ""
        if self._live:
            try:
                codes = code_hand_out(self._live, with_payloads=self.payload.isChecked())
            except ApproverError as error:
                self.trouble.show_trouble(error)
                return
            content = codes.parcel
            warning = translate(left_out_words(codes.left_out)) if codes.left_out else ""
        self.left_out.tell(warning)
        self.code.show_content(content)

    def look(self) -> None:
        """Say how much time is left, and show no code of a token that is over."""
        now = self._context.clock()
        for over in [one.id for one in self._live if one.deadline.at <= now]:
            self.end(over)
        if self._live:
            left = min(one.deadline.at for one in self._live) - now
            self.left.show_text(tr("{time} left").format(time=clock_face(left)))

    def end(self, ident: str) -> None:
        """Show no code of a token that is dead."""
        if any(one.id == ident for one in self._live):
            self._live = [one for one in self._live if one.id != ident]
            self._draw()
        if not self._live:
            self._clock.stop()
            self.left.show_text(tr("The token is no longer valid: ask for a new one"))

    def act(self) -> None:
        self.succeed()
        self._read()


def _compared(ceremony: Ceremony) -> tuple[QWidget, QWidget]:
    """Return what a token is for, and the words by which it is compared."""
    words = DigestLabel(groups_per_line=4, words=8, focus=True)
    words.show_digest(ceremony.token.digest)
    return Label(translate(ceremony.operation.sentence()), wrap=True), words


class HandOutDialog(CopyDialog):
    """Copies a ceremony's token to a medium, and shows the words to compare by voice."""

    def __init__(
        self,
        context: CoordinatorContext,
        ceremony: Ceremony,
        watch: FolderWatch,
        done: HandedOut,
        parent: QWidget | None,
    ) -> None:
        where = tr("Where the token goes")
        words = tr("Copy the token"), tr("Copy the token to {folder}")
        super().__init__(tr("Hand out the token"), where, words, context, watch, parent=parent)
        self._ceremony, self._tell, self._is_live = ceremony, done, True
        note = tr(
            "The cluster's file is copied unchanged, read back and compared. Nothing else on"
            " the medium is changed."
        )
        self.note(note)
        inside = attached_files(ceremony)
        self.payload = QCheckBox()
        if inside and inside.payload is not None:
            self.payload = self.check_box(tr("Put the file to be signed beside it"))
        elif inside and inside.name:
            note = tr(
                "The file to be signed is too large to go with the token: approvers see its"
                " digest, unless you copy the file yourself."
            )
            self.note(note)
        self.watched = self.check_box(tr("Look there for the signed files"))
        self.digest = DigestLabel(groups_per_line=8, words=32, focus=True)
        self.digest.show_digest(ceremony.token.digest)
        compare = tr("Approvers compare these words before they sign:")
        self.add_results(Label(compare, wrap=True), self.digest)

    def lacks(self) -> str:
        return super().lacks() if self._is_live else tr("Ask for a new token.")

    def end(self, ident: str) -> None:
        if ident == self._ceremony.id and self._is_live:
            self._is_live = False
            self.question.show_text(tr("The token is no longer valid: do not hand it out"))
            self.cancel.setText(tr("Close"))
            self.refresh()

    def act(self) -> None:
        folder, ceremony = self.folder() or Path(), self._ceremony
        together = attached_files(ceremony, with_payload=self.payload.isChecked())

        def copied(handed_out: HandedOutToken) -> None:
            words = handed_out.words()
            self.show_copied(translate(words))
            self.result_panel.setFocus()
            self._tell(ceremony.id, (handed_out,), words, self.watched.isChecked())

        args = ceremony.original, folder, self._context.journal, ceremony.id
        self._context.worker.run(partial(hand_out, *args, together=together), copied, self.fail)


class HandOutBatchDialog(CopyDialog):
    """Copies all valid tokens of a batch into one new folder."""

    def __init__(
        self,
        context: CoordinatorContext,
        read: Callable[[], BatchStatus],
        watch: FolderWatch,
        done: HandedOut,
        parent: QWidget | None,
    ) -> None:
        where = tr("Where the tokens go")
        words = tr("Copy the tokens"), tr("Copy the tokens to {folder}")
        super().__init__(tr("Hand out the tokens"), where, words, context, watch, parent=parent)
        self._read, self._tell = read, done
        note = tr(
            "A new folder is made there for all tokens and their sheets. Approvers open the"
            " folder, and decide on each token."
        )
        self.note(note)
        self.payloads = self.check_box(tr("Put the files to be signed beside them"))
        self.watched = self.check_box(tr("Look there for the signed files"))
        columns: Sequence[Column[HandedOutToken]] = (
            Column(tr("token"), lambda one: one.path.name),
            Column(
                tr("words to compare"),
                lambda one: " \u00b7 ".join(to_pgp_words(one.digest)[:SHOWN_WORDS]),
            ),
        )
        name = tr("Words that approvers compare before they sign")
        self.table = Table(columns, name, row=TWO_LINES, most=ROWS_IN_SIGHT)
        self.table.hide()
        self.add_results(self.table)

    def act(self) -> None:
        found = self._read()
        if not found.live:
            title, what = (
                say("No token is valid any more"),
                say("There is nothing to hand out."),
            )
            self.fail(RefusedError(title, what, say("Close this, and ask for new tokens.")))
            return
        deeds = [one.deed for one in found.places if one.deed]
        args = found.batch, deeds, self.folder() or Path(), self._context.journal

        def copied(handed_out: Sequence[HandedOutToken]) -> None:
            words = say("The tokens are in {folder}, read back and compared: {count}.")
            words = words.put(folder=str(handed_out[0].path.parent), count=len(handed_out))
            self.show_copied(translate(words))
            self.table.show_rows(handed_out)
            self.widen(self.table)
            self.table.show()
            self._tell(found.batch.id, handed_out, words, self.watched.isChecked())

        job = partial(hand_out_together, *args, with_payloads=self.payloads.isChecked())
        self._context.worker.run(job, copied, self.fail)


class SaveBatchDialog(CopyDialog):
    """Saves all signatures of a batch into one folder, each under the name of its file."""

    def __init__(
        self,
        context: CoordinatorContext,
        found: BatchStatus,
        watch: FolderWatch,
        done: Callable[[Batch], None],
        parent: QWidget | None,
    ) -> None:
        self._found, self._done = found, done
        self._signed = [one for one in found.places if one.receipt and not one.item.saved]
        question, where = tr("Where do the signatures go?"), tr("Where the signatures go")
        words = tr("Save the signatures"), tr("Save the signatures in {folder}")
        own = dict.fromkeys(one.item.path.parent for one in self._signed)
        super().__init__(question, where, words, context, watch, parent=parent, own=own)
        self.add_folder(self._signed[0].item.path.parent)
        self.output = self.field(tr("Signature as"), OutputChoice())
        self.output.choose(self._signed[0].item.wish.output)
        self.output.currentIndexChanged.connect(lambda _at: self._list())
        columns: Sequence[Column[str]] = (
            Column(tr("file"), str),
            Column(
                tr("name of its signature"), lambda name: propose_name(name, self.output.form())
            ),
        )
        name = tr("Names of the signatures")
        self.table = Table(columns, name, row=ROW, most=ROWS_IN_SIGHT)
        self.add_results(self.table)
        self.widen(self.table)
        self._list()

    def _list(self) -> None:
        self.table.show_rows([one.item.wish.payload.name for one in self._signed])

    def act(self) -> None:
        """Save them; what cannot be saved is told with its file."""
        context, deeds = self._context, [one.deed for one in self._found.places if one.deed]
        args = self._found.batch, deeds, self.folder() or Path(), self.output.form()

        def saved(after: Batch) -> None:
            self.succeed()
            self._done(after)

        job = partial(save_together, *args, journal=context.journal, made=context.made)
        context.worker.run(job, saved, self.fail)
