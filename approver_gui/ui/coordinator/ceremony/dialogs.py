# SPDX-License-Identifier: Apache-2.0
"""Ceremony dialogs, such as those that copy tokens or signatures to a drive."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QFont
from PySide6.QtWidgets import QCheckBox, QWidget

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.flows.approving.code_exchange import left_out_words
from approver_gui.flows.approving.overview import overview
from approver_gui.flows.approving.related_files import AttachedSheet
from approver_gui.flows.ceremony.batch import Batch, BatchStatus, save_together
from approver_gui.flows.ceremony.final_check import FinalCheck
from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.flows.ceremony.operation_folders import send_tokens
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.payload import PayloadSource, large_file_note
from approver_gui.flows.ceremony.operations.signatures import propose_name
from approver_gui.flows.ceremony.output_files import receipt_name, require_unused
from approver_gui.flows.ceremony.sheets import (
    CopiedToken,
    attached_files,
    pack_tokens,
    token_words,
)
from approver_gui.flows.ceremony.transactions import comparison_digest as whole_digest
from approver_gui.flows.ceremony.transactions import transaction_of
from approver_gui.flows.exchange.operation_names import drive_folder
from approver_gui.flows.gate.objections import (
    REJECTIONS,
    Clearance,
    Kind,
    Remedy,
    messages_of,
)
from approver_gui.text import SHOWN_WORDS, Sentence, grouped_hex, say, to_pgp_words
from approver_gui.tokens.codec import comparison_digest, token_start
from approver_gui.ui.controls.batch_words import BatchPhrase
from approver_gui.ui.controls.blocks import ComparisonPhrase
from approver_gui.ui.controls.dialogs import PlainDialog, TaskDialog, ask_folder, ask_to_discard
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import clear, grid, hbox, vbox
from approver_gui.ui.controls.page_stack import (
    ScrollArea,
    font_scale,
    maximum_window_size,
    scaled,
)
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.qr_codes import LARGE_PX, CodePanel
from approver_gui.ui.controls.tables import Column, Table
from approver_gui.ui.controls.theme import fixed_font, tr, translate
from approver_gui.ui.controls.widgets import (
    RIGHT,
    CheckBox,
    Label,
    button,
    button_words,
    set_property,
)
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.coordinator.ceremony.answer_dialog import AnswerDialog
from approver_gui.ui.coordinator.ceremony.forms.signing_form import OutputChoice
from approver_gui.ui.coordinator.ceremony.texts import (
    format_countdown,
    sentence_of_whole,
)
from approver_gui.ui.coordinator.ceremony.widgets import ObjectionPanels
from approver_gui.ui.coordinator.context import CoordinatorContext, FolderWatch
from approver_gui.ui.payload.content_view import ContentView, HeadlineView

SCALE = 2.0
WORDS_A_LINE = 4
TICK_MS = 1000


class ReadAloudDialog(PlainDialog):
    """A non-modal dialog that shows the token or payload digest for reading aloud."""

    def __init__(
        self, ceremony: Ceremony, parent: QWidget | None, parts: Sequence[Ceremony] = ()
    ) -> None:
        super().__init__(tr("Read aloud"), parent, 1000, 660)
        self._scale = max(1.0, SCALE / font_scale())  # large text is not enlarged twice
        self._digests = _digests(ceremony, parts)
        names = [name for name, _ in self._digests]
        self.which = ComboBox(tr("Digest to read aloud"), names)
        self.which.currentIndexChanged.connect(self._show)
        self.hex = Label(fixed=True)
        self.hex.setFont(_large(fixed_font(), self._scale))
        self.hex.setStyleSheet(f"font-size: {self.hex.font().pointSizeF():.1f}pt")
        self._words = grid(8, 8)  # four long words must fit a screen of 800 pixels
        self.in_full = CheckBox(tr("Show all words"))
        self.in_full.toggled.connect(lambda _on: self._show(self.which.currentIndex()))
        what = Label(translate(sentence_of_whole(ceremony)), wrap=True)
        rows = (what, hbox(self.which, None), self.hex, self._words, self.in_full, None)
        content = vbox(None, *rows, spacing=24, margin=24)
        self.finish = button(tr("Close"), self.reject)
        foot = hbox(None, self.finish, margin=(24, 12, 24, 12))
        vbox(self, ScrollArea(content), foot, spacing=0, grows=0)
        self._show(0)
        self.finish.setFocus()

    def _show(self, at: int) -> None:
        _, digest = self._digests[at]
        is_compared = at == 0  # The other digests are read in full.
        self.in_full.setVisible(is_compared)
        is_short = is_compared and not self.in_full.isChecked()
        words = to_pgp_words(digest)[: SHOWN_WORDS if is_short else None]
        self.hex.show_text(grouped_hex(digest))
        self.hex.setAccessibleName(digest.hex(" "))
        self.setAccessibleDescription(" ".join(words))
        clear(self._words)
        for number, word in enumerate(words):
            line, place = divmod(number, WORDS_A_LINE)
            count = Label(str(number + 1), role="small")
            count.setAlignment(RIGHT | Qt.AlignmentFlag.AlignVCenter)
            label = Label(word)
            label.setFont(_large(self.font(), self._scale))
            self._words.addWidget(count, line, 2 * place)
            self._words.addWidget(label, line, 2 * place + 1)
            self._words.setColumnStretch(2 * place + 1, 1)


def _digests(ceremony: Ceremony, parts: Sequence[Ceremony]) -> list[tuple[str, bytes]]:
    """Return the label and value (32 to 64 bytes) of each digest to read aloud."""
    digests = [
        (
            tr("Comparison words (the first eight)"),
            whole_digest(ceremony, parts),
        ),
        (tr("Token digest (signed by approvers)"), ceremony.token.digest),
    ]
    if len(parts) > 1:  # There is no single token.
        digests.pop()
    if isinstance(ceremony.operation, SignPayload):
        payload = ceremony.operation.payload
        label = tr("SHA-256 of {name}")
        digest = payload.sha256
        if payload.given is PayloadSource.DIGEST and not transaction_of(ceremony.operation):
            label = tr("Digest in {name}")
            digest = payload.digest
        digests.append((label.format(name=payload.name), digest))
    return digests


def _large(font: QFont, scale: float) -> QFont:
    larger = QFont(font)
    larger.setPointSizeF(font.pointSizeF() * scale)
    return larger


class ContentDialog(PlainDialog):
    """A dialog that shows a payload as the approvers see it."""

    def __init__(self, content: AttachedSheet, parent: QWidget | None) -> None:
        super().__init__(tr("Content"), parent)
        self.resize(maximum_window_size(self).boundedTo(QSize(scaled(1000), scaled(660))))
        self.headline = HeadlineView()
        self.content = ContentView()
        self.finish = button(tr("Close"), self.reject)
        vbox(
            self,
            self.headline,
            self.content,
            hbox(None, self.finish),
            spacing=12,
            margin=24,
            grows=1,
        )
        self.headline.show_overview(overview(content))
        self.content.show_content(content)


class ConfirmExecutionDialog(AnswerDialog):
    """A dialog that shows the final check's objections, and asks for any reason they need."""

    def __init__(
        self, check: FinalCheck, execute: Callable[[Clearance], None], parent: QWidget | None
    ) -> None:
        ceremonies = check.ceremonies
        is_rejected = any(it.kind in REJECTIONS for it in check.objections)
        in_panels = Kind.REJECTION, Kind.MISSING_SHEET
        warnings = messages_of(it for it in check.objections if it.kind not in in_panels)
        question = tr("Execute although only the token was approved?")
        if is_rejected:
            question = tr("Execute despite the rejection?")
        elif warnings:
            question = tr("Execute despite the warning?")
        super().__init__(question, tr("Execute anyway"), check.objections, execute, parent)
        is_one = len(ceremonies) == 1 or bool(transaction_of(ceremonies[0].operation))
        if is_one:
            self.note(translate(sentence_of_whole(ceremonies[0])))
        objections = ObjectionPanels()
        self.put_above(objections)
        objections.show_ceremonies(ceremonies, with_titles=not is_one)
        if warnings:
            self.put_above(MessagePanel("doubt", "", "\n\n".join(map(translate, warnings))))
        if is_rejected:
            self.note(
                tr("The journal, report and receipt record the rejection and your reason.")
            )
        self.add_answers(tr("Reason for executing anyway"))
        self._offer_earlier_answer(check)

    def _offer_earlier_answer(self, check: FinalCheck) -> None:
        """Fill in the answer from before the token, unless more needs a reason now."""
        answers = [it.clearance for it in check.ceremonies if it.clearance]
        answered = {objection for answer in answers for objection in answer.objections}
        if answers and answered.issuperset(
            it for it in check.objections if it.remedy is Remedy.REASON
        ):
            self.reason.setText(answers[0].reason)
            self.different.setChecked(all(answer.is_different for answer in answers))


def ask_to_cancel(parent: QWidget, *, is_batch: bool) -> bool:
    """Ask whether to cancel a live ceremony or batch."""
    question = tr("Cancel this operation?")
    lost = tr("Its token will not be used, and the approvals received so far will be lost.")
    if is_batch:
        question = tr("Cancel signing these files?")
        lost = tr(
            "Their tokens will not be used, and the approvals received so far will be lost."
        )
    return ask_to_discard(parent, question, lost, tr("Cancel operation"))


def ask_to_remove(parent: QWidget, unsaved: int, *, is_batch: bool) -> bool:
    """Ask whether to remove a ceremony or batch that has unsaved signatures."""
    question = tr("Remove from list without saving the signature?")
    kept = tr(
        "This signature has not been saved yet. It will be kept so that you can save it later."
    )
    if is_batch:
        question = tr("Remove from list without saving the signatures?")
        template = tr(
            "Unsaved signatures: {count}. They will be kept so that you can save them later."
        )
        kept = template.format(count=unsaved)
    return ask_to_discard(parent, question, kept, tr("Remove"))


# --- Copying to a drive ---

ROW, ROWS_IN_SIGHT = 30, 6
"""The row height in pixels, and the number of rows visible without scrolling."""
TABLE_PX, AROUND_TABLE = 800, 80
"""The table width that fits two file names, and its margin, in pixels."""


class MediumField(QWidget):
    """A field for choosing the destination: a connected drive or another folder."""

    changed = Signal()

    def __init__(self, watch: FolderWatch, own: tuple[Path, ...], title: str) -> None:
        super().__init__()
        self._watch = watch
        self._own = own
        self._title = title
        self.list = ComboBox(tr("Drive or folder"))
        self.list.currentIndexChanged.connect(lambda _at: self.changed.emit())
        self.choose = button(tr("Choose a folder..."), self._choose)
        self.setLayout(hbox(self.list, self.choose, grows=0))
        self.setFocusProxy(self.list)
        watch.looked.connect(self._offer)
        self._offer()

    def folder(self) -> Path | None:
        folder = self.list.current_value()
        return folder if isinstance(folder, Path) else None

    def add_folder(self, folder: Path) -> None:
        """Add a folder that is not a drive to the list, and select it."""
        self._own = (folder, *self._own)
        self._offer()
        self.list.choose(folder)

    def _choose(self) -> None:
        if chosen := ask_folder(self, self._title, self.folder()):
            self.add_folder(chosen)

    def _offer(self) -> None:
        folders = dict.fromkeys((*self._watch.media, *self._own))
        # Put the folder name first, so that it is visible even in a narrow list.
        names = (
            f"{folder.name} ({folder.parent})" if folder.name else str(folder)
            for folder in folders
        )
        self.list.offer([*zip(folders, names, strict=True)])
        self.changed.emit()


type HandedOut = Callable[[str, Sequence[CopiedToken], Sentence], None]
"""The callback that is run after tokens have been copied.

It receives the ceremony or batch ID, the token copies and a message about them.
"""


class CopyDialog(TaskDialog):
    """A dialog that asks for the drive or folder to copy files to.

    The action button shows the name of the destination. ``words`` contains two labels for that
    button: one without the name and one with it. The folders in ``own`` are listed in addition
    to the drives. If ``own`` is empty, the watched folder is listed instead.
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
        self._context = context
        self._words = words
        watched = (watch.watch.folder,) if watch.watch else ()
        self.where = MediumField(watch, tuple(own) or watched, where)
        self.choose = self.where.choose
        self._is_for_approvers = not own
        if watch.watch and watch.watch.folder_is_there and not own:
            self.where.list.choose(watch.watch.folder)
        self.add_folder = self.where.add_folder
        self.where.changed.connect(self.refresh)
        self.captioned(tr("Drive or folder"), self.where, self.where)

    def folder(self) -> Path | None:
        """Return the destination. Operations' folders are never created inside each other."""
        folder = self.where.folder()
        return drive_folder(folder) if folder and self._is_for_approvers else folder

    def missing_input(self) -> str:
        return "" if self.folder() else tr("Choose a folder.")

    def refresh(self) -> None:
        folder = self.folder()
        name = button_words(folder.name or str(folder)) if folder else ""
        self.primary.setText(self._words[bool(folder)].format(folder=name))
        super().refresh()

    def show_copied(self, message: str, folder: Path | None = None) -> None:
        """Show the result and make Close the primary button.

        The dialog stays open so that the user can copy to another drive. ``folder`` is the
        operation's folder.
        """
        if folder:
            drive = folder.parent.name or str(folder.parent)
            message += " " + tr("Take {drive} to the approvers.").format(drive=drive)
        self.go_on()
        self.result_panel.tell(message)
        self.cancel.setText(tr("Close"))
        set_property(self.cancel, "role", "primary")
        set_property(self.primary, "role", "")

    def widen(self, table: QWidget) -> None:
        most = maximum_window_size(self).width() - AROUND_TABLE
        table.setMinimumWidth(min(scaled(TABLE_PX), most))

    def add_results(self, *widgets: QWidget) -> None:
        self.result_panel = MessagePanel("good")
        self.put_below(self.result_panel, *widgets)


class ShowCodeDialog(TaskDialog):
    """A dialog that shows tokens as QR codes while they are live.

    ``read`` is called when the user clicks "Scan response...". If the approvers have already
    reviewed the request, the payload is left out unless the user includes it.
    """

    def __init__(
        self,
        context: CoordinatorContext,
        ceremonies: Sequence[Ceremony],
        read: Callable[[], None],
        parent: QWidget | None,
        *,
        is_reviewed: bool = False,
    ) -> None:
        super().__init__(
            tr("Show this QR code to the approvers"), tr("Scan response..."), parent
        )
        self._context = context
        self._live = list(ceremonies)
        self._read = read
        self.code = CodePanel(f"token-{ceremonies[0].id}", LARGE_PX)
        self.left = Label(role="strong")
        self.payload = QCheckBox(tr("Include the payload"))
        self.payload.setChecked(not is_reviewed)
        self._is_reviewed = is_reviewed
        self.left_out = MessagePanel("doubt")
        self.payload.toggled.connect(lambda _on: self._draw())
        self.payload.setVisible(isinstance(ceremonies[0].operation, SignPayload))
        text = tr(
            "Approvers click Scan QR code, or open an image of this screen. Anyone who sees"
            " the QR code can read what will be signed, but cannot use it to approve."
        )
        note = Label(text, role="small", wrap=True)
        self._is_transaction = bool(transaction_of(ceremonies[0].operation))
        self.words = BatchPhrase()
        first = ceremonies[0]
        title = tr("Batch of {count} files").format(count=len(ceremonies))
        if self._is_transaction or len(ceremonies) == 1:
            title = translate(sentence_of_whole(first))
            is_after_review = first.review is not None
            self.words.show_digest(
                whole_digest(first, ceremonies), follows_request=is_after_review
            )
        else:
            self.words.show_files(token_words(ceremonies))
        about = (Label(title, wrap=True), self.words)
        self.put_above(self.left, *about, self.left_out, self.payload, note)
        self.code.place_in(self)
        self.cancel.setText(tr("Close"))
        self._clock = Timer(self, TICK_MS, self.look)
        self._clock.start()
        self._draw()
        self.look()

    def _draw(self) -> None:
        content = b""
        warning = ""
        if self._live:
            try:
                codes = pack_tokens(self._live, with_payloads=self.payload.isChecked())
            except ApproverError as error:
                self.trouble.show_trouble(error)
                return
            content = codes.parcel
            warning = translate(left_out_words(codes.left_out)) if codes.left_out else ""
        if self._is_reviewed and not self.payload.isChecked() and not self.payload.isHidden():
            text = tr(
                "Approvers who reviewed the operation already have the payload."
                " Include it for anyone who did not."
            )
            self.left_out.tell(text, "note")
        else:
            self.left_out.tell(warning, "doubt")
        self.code.show_content(content)

    def look(self) -> None:
        """Update the remaining time and remove the QR codes of expired tokens."""
        now = self._context.clock()
        for over in [ceremony.id for ceremony in self._live if ceremony.deadline.at <= now]:
            self.end(over)
        if self._live:
            left = min(ceremony.deadline.at for ceremony in self._live) - now
            self.left.show_text(tr("{time} left").format(time=format_countdown(left)))

    def end(self, ident: str) -> None:
        """Remove the QR code of a token that can no longer be used."""
        if any(ceremony.id == ident for ceremony in self._live):
            others = [ceremony for ceremony in self._live if ceremony.id != ident]
            self._live = [] if self._is_transaction else others
            self._draw()
        if not self._live:
            self._clock.stop()
            self.left.show_text(tr("The token is no longer valid. Request a new one."))

    def act(self) -> None:
        self.succeed()
        self._read()


class HandOutDialog(CopyDialog):
    """A dialog that copies a token to a drive and shows its comparison words."""

    def __init__(
        self,
        context: CoordinatorContext,
        ceremony: Ceremony,
        watch: FolderWatch,
        done: HandedOut,
        parent: QWidget | None,
    ) -> None:
        where = tr("Token destination")
        labels = tr("Copy the token"), tr("Copy the token to {folder}")
        super().__init__(
            tr("Send the token to approvers"), where, labels, context, watch, parent=parent
        )
        self._ceremony = ceremony
        self._on_success = done
        self._is_live = True
        note = tr(
            "The token file from the cluster is copied unchanged, then read back and compared."
            " It replaces the operation's earlier token, if there is one."
        )
        self.note(note)
        inside = attached_files(ceremony, with_payload=True)
        self.payload = QCheckBox()
        if inside.payload is not None:
            label = tr("Include the file to be signed")
            self.payload = self.check_box(label, on=ceremony.needs_payload)
        elif large := large_file_note([ceremony.sheet.sheet]):
            self.note(translate(large))
        self.digest = ComparisonPhrase()
        self.digest.show_digest(
            comparison_digest(ceremony.token, ceremony.sheet),
            token_start=token_start(ceremony.token),
        )
        self.add_results(self.digest)

    def missing_input(self) -> str:
        return super().missing_input() if self._is_live else tr("Request a new token.")

    def end(self, ident: str) -> None:
        if ident == self._ceremony.id and self._is_live:
            self._is_live = False
            self.question.show_text(tr("The token is no longer valid. Do not send it."))
            self.cancel.setText(tr("Close"))
            self.refresh()

    def act(self) -> None:
        folder = self.folder() or Path()
        ceremony = self._ceremony

        def copied(handed_out: Sequence[CopiedToken]) -> None:
            message = handed_out[0].words()
            self.show_copied(translate(message), handed_out[0].path.parent)
            self.result_panel.setFocus()
            self._on_success(ceremony.id, handed_out, message)

        args = [ceremony], folder, self._context.journal
        job = partial(send_tokens, *args, with_payloads=self.payload.isChecked())
        self._context.worker.run(job, copied, self.fail)


class HandOutBatchDialog(CopyDialog):
    """A dialog that copies all live tokens of a batch into one new folder."""

    def __init__(
        self,
        context: CoordinatorContext,
        read: Callable[[], BatchStatus],
        watch: FolderWatch,
        done: HandedOut,
        parent: QWidget | None,
    ) -> None:
        where = tr("Destination for the tokens")
        labels = tr("Copy the tokens"), tr("Copy the tokens to {folder}")
        super().__init__(
            tr("Send the tokens to approvers"), where, labels, context, watch, parent=parent
        )
        self._read = read
        self._on_success = done
        self.note(tr("A new folder is created for all the tokens and their sheets."))
        self.payloads = self.check_box(tr("Include the files to be signed"))
        self.words = BatchPhrase()
        self.words.hide()
        self.add_results(self.words)

    def act(self) -> None:
        status = self._read()
        if not status.live:
            title = say("No valid tokens remain")
            what = say("There are no tokens to send.")
            self.fail(
                RefusedError(title, what, say("Close this dialog and request new tokens."))
            )
            return
        ceremonies = status.ceremonies
        args = ceremonies, self.folder() or Path(), self._context.journal

        def copied(handed_out: Sequence[CopiedToken]) -> None:
            message = say("Tokens copied to {folder}, read back and compared: {count}.")
            message = message.format(
                folder=str(handed_out[0].path.parent), count=len(handed_out)
            )
            self.show_copied(translate(message), handed_out[0].path.parent)
            self.words.show_files(token_words(ceremonies))
            self.words.show()
            self._on_success(status.batch.id, handed_out, message)

        job = partial(send_tokens, *args, with_payloads=self.payloads.isChecked())
        self._context.worker.run(job, copied, self.fail)


class SaveBatchDialog(CopyDialog):
    """A dialog that saves all signatures of a batch to one folder.

    Each signature is named after the file that was signed.
    """

    def __init__(
        self,
        context: CoordinatorContext,
        found: BatchStatus,
        watch: FolderWatch,
        done: Callable[[Batch, Path], None],
        parent: QWidget | None,
    ) -> None:
        self._status = found
        self._done = done
        self._signed = [
            entry for entry in found.file_statuses if entry.receipt and not entry.item.saved
        ]
        question = tr("Choose where to save the signatures")
        where = tr("Destination for the signatures")
        labels = tr("Save the signatures"), tr("Save the signatures in {folder}")
        # A reviewed file is known only by its name.
        default = watch.watch.folder if watch.watch else Path.home()
        own = dict.fromkeys(
            default if e.item.review else e.item.path.parent for e in self._signed
        )
        super().__init__(question, where, labels, context, watch, parent=parent, own=own)
        self.add_folder(next(iter(own)))
        self.output = self.field(tr("Signature format"), OutputChoice())
        self.output.offer_finished(self._signed[0].item.operation.output)
        self.output.choose(self._signed[0].item.operation.output)
        self.output.currentIndexChanged.connect(lambda _at: self._list())
        columns: Sequence[Column[str]] = (
            Column(tr("File"), str),
            Column(tr("Signature file"), self._output_name),
        )
        name = tr("Signature file names")
        self.table = Table(columns, name, row=ROW, most=ROWS_IN_SIGHT)
        self.add_results(self.table)
        self.widen(self.table)
        self._list()

    def _list(self) -> None:
        self.table.show_rows([entry.item.operation.payload.name for entry in self._signed])

    def _output_name(self, name: str) -> str:
        receipt = next(e.receipt for e in self._signed if e.item.operation.payload.name == name)
        artefact = receipt.forms.artefact if receipt and receipt.forms else b""
        return propose_name(name, self.output.form(), artefact=artefact)

    def act(self) -> None:
        """Save the signatures. Any error is reported next to the affected file."""
        context = self._context
        executions = [
            entry.execution for entry in self._status.file_statuses if entry.execution
        ]
        folder = self.folder() or Path()
        args = self._status.batch, executions, folder, self.output.form()
        names = [self._output_name(entry.item.operation.payload.name) for entry in self._signed]
        if not self._status.batch.at_once:
            names += [receipt_name(name) for name in names]

        def job() -> Batch:
            require_unused(folder, names)
            return save_together(*args, journal=context.journal, made=context.signature_store)

        def saved(after: Batch) -> None:
            self.succeed()
            self._done(after, folder)

        context.worker.run(job, saved, self.fail)
