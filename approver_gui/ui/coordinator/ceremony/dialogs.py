# SPDX-License-Identifier: Apache-2.0
"""Ceremony dialogs, such as those that copy tokens or signatures to a drive."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QFont
from PySide6.QtWidgets import QCheckBox, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.code_exchange import CodeHandOut, left_out_message
from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.flows.approving.overview import overview
from approver_gui.flows.ceremony.batch import Batch, BatchStatus, save_together
from approver_gui.flows.ceremony.execution.final_check import FinalCheck
from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.flows.ceremony.operation_folders import send_tokens
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.payload import PayloadSource, large_file_note
from approver_gui.flows.ceremony.operations.signatures import propose_name
from approver_gui.flows.ceremony.page.execution_steps import is_vetoed
from approver_gui.flows.ceremony.page.headlines import veto_message
from approver_gui.flows.ceremony.page.recipient_files import require_free_names
from approver_gui.flows.ceremony.rejections.objections import (
    override_message,
    rejected_by,
    token_only_message,
)
from approver_gui.flows.ceremony.sheets import (
    CopiedToken,
    attached_files,
    excused_message,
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
    rejection_message,
)
from approver_gui.text import SHOWN_WORDS, Sentence, grouped_hex, say, to_pgp_words
from approver_gui.tokens.codec import token_start
from approver_gui.ui.controls.batch_words import BatchPhrase
from approver_gui.ui.controls.blocks import format_countdown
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
    safe_button_text,
    set_property,
)
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.coordinator.ceremony.answer_dialog import AnswerDialog
from approver_gui.ui.coordinator.ceremony.forms.signing_form import OutputChoice
from approver_gui.ui.coordinator.ceremony.texts import (
    sentence_of_whole,
)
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


def _objection_panels(ceremonies: Sequence[Ceremony], *, with_titles: bool) -> list[QWidget]:
    """Return the rejections and token-only approvals to confirm before an execution."""
    panels: list[tuple[str, str, Sentence, str]] = []  # mark, title, message and check ID
    for ceremony in ceremonies:
        title = translate(ceremony.operation.title()) if with_titles else ""
        sentences = [rejection_message(file) for file in ceremony.verified_rejections]
        if ceremony.override_reason is not None:
            sentences.append(override_message(ceremony.override_reason))
        panels += [("stop", title, message, "M28") for message in sentences]
    if names := sorted({name for ceremony in ceremonies for name in ceremony.unexcused}):
        titles = (translate(c.operation.title()) for c in ceremonies if c.unexcused)
        title = ", ".join(titles) if with_titles else ""
        panels.append(("doubt", title, token_only_message(names), "M24"))
    if names := sorted({name for ceremony in ceremonies for name in ceremony.excused}):
        panels.append(("note", "", excused_message(names), "M24"))
    # The outcome of a single ceremony already says how to continue.
    if vetoed := [c for c in ceremonies if is_vetoed(c) and (c.is_live or with_titles)]:
        has_token = all(ceremony.is_live for ceremony in vetoed)
        panels.append(("note", "", veto_message(rejected_by(vetoed), has_token=has_token), ""))
    # The tokens of a transaction repeat a rejection.
    unique = {(mark, title, translate(text)): check for mark, title, text, check in panels}
    return [MessagePanel(*panel).link_checks([check]) for panel, check in unique.items()]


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
        self.put_above(*_objection_panels(ceremonies, with_titles=not is_one))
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
    note = tr(
        "This signature has not been saved yet. It will be kept so that you can save it later."
    )
    if is_batch:
        question = tr("Remove from list without saving the signatures?")
        template = tr(
            "Unsaved signatures: {count}. They will be kept so that you can save them later."
        )
        note = template.format(count=unsaved)
    return ask_to_discard(parent, question, note, tr("Remove"))


# --- Copying to a drive ---

ROW, ROWS_IN_SIGHT = 30, 6
"""The row height in pixels, and the number of rows visible without scrolling."""
TABLE_PX, AROUND_TABLE = 800, 80
"""The table width that fits two file names, and its margin, in pixels."""


class CopyDialog(TaskDialog):
    """A dialog that asks for the drive or folder to copy files to.

    The action button names the destination. The folders in ``own`` are listed in addition to
    the drives. If ``own`` is empty, the watched folder is listed instead.
    """

    def __init__(
        self,
        question: str,
        context: CoordinatorContext,
        watch: FolderWatch,
        parent: QWidget | None,
        own: Iterable[Path] = (),
    ) -> None:
        super().__init__(question, "", parent)
        self._context = context
        self._watch = watch
        self._own = tuple(own) or ((watch.watch.folder,) if watch.watch else ())
        self._is_for_approvers = not own
        self.result_panel = MessagePanel("good")
        self.where = ComboBox(tr("Drive or folder"))
        self.choose = button(tr("Choose a folder..."), self._choose)
        line = hbox(self.where, self.choose, grows=0)
        self.captioned(tr("Drive or folder"), line, self.where)
        self._offer()
        if watch.watch and watch.watch.folder_is_there and not own:
            self.where.choose(watch.watch.folder)
        self.where.currentTextChanged.connect(lambda _text: self.refresh())
        watch.looked.connect(self._offer)

    def folder(self) -> Path | None:
        """Return the destination. Operations' folders are never created inside each other."""
        if not isinstance(folder := self.where.current_value(), Path):
            return None
        return drive_folder(folder) if self._is_for_approvers else folder

    def add_folder(self, folder: Path) -> None:
        """Add a folder that is not a drive to the list, and select it."""
        self._own = (folder, *self._own)
        self._offer()
        self.where.choose(folder)

    def _choose(self) -> None:
        if chosen := ask_folder(self, self.windowTitle(), self.folder()):
            self.add_folder(chosen)

    def _offer(self) -> None:
        folders = dict.fromkeys((*self._watch.media, *self._own))
        # Put the folder name first, so that it is visible even in a narrow list.
        self.where.offer(
            [(it, f"{it.name} ({it.parent})" if it.name else str(it)) for it in folders]
        )

    def missing_input(self) -> str:
        return "" if self.folder() else tr("Choose a drive or folder.")

    def _button_text(self, name: str) -> str:
        return tr("Copy to {drive}").format(drive=name) if name else tr("Copy")

    def refresh(self) -> None:
        folder = self.folder()
        name = safe_button_text(folder.name or str(folder)) if folder else ""
        self.primary.setText(self._button_text(name))
        super().refresh()

    def show_copied(self, message: Sentence, folder: Path) -> None:
        """Show the result and make Close the primary button.

        The dialog stays open so that the user can copy to another drive. ``folder`` is the
        operation's folder.
        """
        drive = folder.parent.name or str(folder.parent)
        advice = tr("Take {drive} to the approvers.").format(drive=drive)
        self.finish_step()
        self.result_panel.show_or_hide(f"{translate(message)} {advice}")
        self.result_panel.setFocus()
        self.cancel.setText(tr("Close"))
        set_property(self.cancel, "role", "primary")
        set_property(self.primary, "role", "")


def _show_words(phrase: BatchPhrase, ceremonies: Sequence[Ceremony], start: str = "") -> None:
    """Show the comparison words of a token, a transaction or a batch."""
    first = ceremonies[0]
    if _is_batch(ceremonies):
        phrase.show_files(token_words(ceremonies))
    else:
        digest = whole_digest(first, ceremonies)
        phrase.show_digest(digest, follows_request=bool(first.review), token_start=start)


def _is_batch(ceremonies: Sequence[Ceremony]) -> bool:
    """Return whether these are several tokens, each of which can be used without the others."""
    return len(ceremonies) > 1 and not transaction_of(ceremonies[0].operation)


class SendCodeDialog(TaskDialog):
    """A dialog that shows a request or tokens as QR codes. The caller fills in ``words``.

    ``pack`` is told whether to include the payload. If the approvers have already reviewed
    the request, it is left out unless the user includes it. "Scan response..." accepts the
    dialog, so that the caller can scan a reply.
    """

    def __init__(
        self,
        title: str,
        file_stem: str,
        pack: Callable[[bool], CodeHandOut],
        parent: QWidget | None,
        *,
        has_payload: bool,
        is_reviewed: bool = False,
    ) -> None:
        super().__init__(
            tr("Show this QR code to the approvers"), tr("Scan response..."), parent
        )
        self._pack = pack
        self._is_payload_known = has_payload and is_reviewed
        self.code = CodePanel(file_stem, LARGE_PX)
        self.words = BatchPhrase()
        self.left_out = MessagePanel("doubt")
        self.payload = QCheckBox(tr("Include the payload"))
        self.payload.setChecked(not is_reviewed)
        self.payload.toggled.connect(lambda _on: self._draw())
        text = tr(
            "Approvers click Scan QR code, or open an image of this screen. Anyone who sees"
            " the QR code can read what will be signed, but cannot use it to approve."
        )
        note = Label(text, role="small", wrap=True)
        self.put_above(Label(title, wrap=True), self.words, self.left_out, self.payload, note)
        self.payload.setVisible(has_payload)
        self.code.place_in(self)
        self.cancel.setText(tr("Close"))
        self._draw()

    def _draw(self) -> None:
        try:
            codes = self._pack(self.payload.isChecked())
        except ApproverError as error:
            self.message_bar.show_error(error)
            return
        if self._is_payload_known and not self.payload.isChecked():
            text = tr(
                "Approvers who reviewed the operation already have the payload."
                " Include it for anyone who did not."
            )
            self.left_out.show_or_hide(text, "note")
        else:
            warning = left_out_message(codes.left_out) if codes.left_out else None
            self.left_out.show_or_hide(translate(warning), "doubt")
        self.code.show_content(codes.parcel)

    def submit(self) -> None:
        self.succeed()


class ShowCodeDialog(SendCodeDialog):
    """A dialog that shows tokens as QR codes while they are live."""

    def __init__(
        self,
        context: CoordinatorContext,
        ceremonies: Sequence[Ceremony],
        parent: QWidget | None,
    ) -> None:
        first = ceremonies[0]
        title = translate(sentence_of_whole(first))
        if _is_batch(ceremonies):
            title = tr("Batch of {count} files").format(count=len(ceremonies))
        self._live = list(ceremonies)
        super().__init__(
            title,
            f"token-{first.id}",
            self._pack_live,
            parent,
            has_payload=isinstance(first.operation, SignPayload),
            is_reviewed=all(ceremony.review for ceremony in ceremonies),
        )
        self._context = context
        _show_words(self.words, ceremonies)
        self.left = Label(role="strong")
        self.body.insertWidget(0, self.left)
        Timer(self, TICK_MS, self.update_codes).start()
        self.update_codes()

    def _pack_live(self, with_payloads: bool) -> CodeHandOut:
        if not self._live:
            return CodeHandOut(b"")
        return pack_tokens(self._live, with_payloads=with_payloads)

    def update_codes(self) -> None:
        """Update the remaining time and remove the QR codes of expired tokens."""
        now = self._context.clock()
        for over in [ceremony.id for ceremony in self._live if ceremony.deadline.at <= now]:
            self.end(over)
        if self._live:
            left = min(ceremony.deadline.at for ceremony in self._live) - now
            self.left.show_text(tr("{time} left").format(time=format_countdown(left)))

    def end(self, ceremony_id: str) -> None:
        """Remove the QR code of a token that can no longer be used."""
        if any(ceremony.id == ceremony_id for ceremony in self._live):
            self._live = _usable_without(ceremony_id, self._live)
            self._draw()
        if not self._live:
            self.left.show_text(tr("The token is no longer valid. Request a new one."))


def _usable_without(ended_id: str, live: Sequence[Ceremony]) -> list[Ceremony]:
    """Return the tokens that remain when one of them ends. A transaction needs them all."""
    return [it for it in live if it.id != ended_id] if _is_batch(live) else []


class HandOutDialog(CopyDialog):
    """A dialog that copies the live tokens of an operation or batch to a drive.

    ``read`` returns the present ceremonies, at least one of which is live at first.
    """

    def __init__(
        self,
        context: CoordinatorContext,
        read: Callable[[], Sequence[Ceremony]],
        watch: FolderWatch,
        done: Callable[[Sequence[CopiedToken], Sentence], None],
        parent: QWidget | None,
    ) -> None:
        ceremonies = read()
        first = ceremonies[0]
        is_single = len(ceremonies) == 1 and not transaction_of(first.operation)
        question = tr("Send the token to the approvers")
        if len(ceremonies) > 1:
            question = tr("Send the tokens to the approvers")
        super().__init__(question, context, watch, parent)
        self._read = read
        self._on_success = done
        self._live = [ceremony for ceremony in ceremonies if ceremony.is_live]
        self.note(
            tr(
                "Each token is copied unchanged, then read back and compared. It replaces the"
                " operation's earlier token, if there is one."
            )
        )
        self.payload: QCheckBox | None = None  # A transaction is always included.
        if transaction_of(first.operation):
            self.note(
                tr("Approvers need the whole folder, and make one decision for all the tokens.")
            )
        elif any(
            attached_files(it, with_payload=True).payload is not None for it in self._live
        ):
            is_needed = not is_single or first.needs_payload
            self.payload = self.check_box(tr("Include the payload"), on=is_needed)
        if large := large_file_note(ceremony.sheet.sheet for ceremony in self._live):
            self.note(translate(large))
        self.digest = BatchPhrase()
        _show_words(self.digest, ceremonies, token_start(first.token) if is_single else "")
        self.put_below(self.result_panel, self.digest)

    def missing_input(self) -> str:
        return super().missing_input() if self._live else tr("Request a new token.")

    def end(self, ceremony_id: str) -> None:
        if any(ceremony.id == ceremony_id for ceremony in self._live):
            self._live = _usable_without(ceremony_id, self._live)
        if not self._live:
            self.question.show_text(tr("The token is no longer valid. Do not send it."))
            self.cancel.setText(tr("Close"))
            self.refresh()

    def submit(self) -> None:
        def copied(tokens: Sequence[CopiedToken]) -> None:
            folder = tokens[0].path.parent
            message = tokens[0].message()
            if len(tokens) > 1:
                message = say("Tokens copied to {folder}, read back and compared: {count}.")
                message = message.format(folder=str(folder), count=len(tokens))
            self.show_copied(message, folder)
            self._on_success(tokens, message)

        job = partial(
            send_tokens,
            self._read(),
            self.folder() or Path(),
            self._context.journal,
            with_payloads=self.payload is None or self.payload.isChecked(),
        )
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
        # A reviewed file is known only by its name.
        default = watch.watch.folder if watch.watch else Path.home()
        own = dict.fromkeys(
            default if e.item.review else e.item.path.parent for e in self._signed
        )
        super().__init__(question, context, watch, parent, own)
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
        self.put_below(self.table)
        most = maximum_window_size(self).width() - AROUND_TABLE
        self.table.setMinimumWidth(min(scaled(TABLE_PX), most))
        self._list()

    def _button_text(self, name: str) -> str:
        text = tr("Save the signatures in {folder}") if name else tr("Save the signatures")
        return text.format(folder=name)

    def _list(self) -> None:
        self.table.show_rows([entry.item.operation.payload.name for entry in self._signed])

    def _output_name(self, name: str) -> str:
        receipt = next(e.receipt for e in self._signed if e.item.operation.payload.name == name)
        artefact = receipt.forms.artefact if receipt and receipt.forms else b""
        return propose_name(name, self.output.form(), artefact=artefact)

    def submit(self) -> None:
        """Save the signatures. Any error is reported next to the affected file."""
        context = self._context
        executions = [
            entry.execution for entry in self._status.file_statuses if entry.execution
        ]
        folder = self.folder() or Path()
        form = self.output.form()

        def job() -> Batch:
            require_free_names(self._signed, folder, form)
            return save_together(
                self._status.batch,
                executions,
                folder,
                form,
                journal=context.journal,
                signature_store=context.signature_store,
            )

        def saved(after: Batch) -> None:
            self.succeed()
            self._done(after, folder)

        context.worker.run(job, saved, self.fail)
