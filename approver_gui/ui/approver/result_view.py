# SPDX-License-Identifier: Apache-2.0
"""The view after signing: the result, and how to return it to the coordinator."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QWidget

from approver_gui.codes.pictures import is_installed
from approver_gui.flows.approving.code_exchange import ANSWER_VERSION, answer_to
from approver_gui.flows.approving.flow import TokenSaved, TokenSigned
from approver_gui.flows.approving.judging import TokenOpened
from approver_gui.flows.approving.request_list import name_of
from approver_gui.signing.token_file import LoginToken, RegistrationToken
from approver_gui.text import grouped_hex
from approver_gui.ui.approver.drive_notices import EjectNotice, place_of
from approver_gui.ui.approver.request_rows import shown_id, shown_name
from approver_gui.ui.controls.blocks import (
    GAP,
    PAGE_MARGIN,
    ComparisonPhrase,
    Disclosure,
    StatusLine,
    Surface,
)
from approver_gui.ui.controls.codes import CodePanel
from approver_gui.ui.controls.layouts import FlowLayout, TurningRow, hbox, vbox, widget_of
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.panels import EdgeFrame, MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import (
    Heading,
    Icon,
    Label,
    button,
    is_enter,
    set_property,
)
from approver_gui.ui.shell.welcome import centred

Result = TokenSigned | TokenSaved
_SMALLEST_CODE, _AROUND_CODE = 220, 90  # in pixels
_MOST_NAMED = 3  # a transaction with more tokens is described by its first and last file


@dataclass(frozen=True, slots=True)
class OutgoingReply:
    """An approval, acceptance or rejection to return to the coordinator."""

    opened: TokenOpened
    code: bytes  # the content of its QR code; empty if it must be returned as a file
    is_rejection: bool = False
    files: tuple[str, ...] = ()  # the names of the saved tokens of a transaction with several
    key_fingerprint: bytes = b""  # of the key that signed


def _signed(result: Result) -> TokenSigned:
    return result.signed if isinstance(result, TokenSaved) else result


def _token_names(result: Result) -> tuple[str, ...]:
    parts = result.parts if isinstance(result, TokenSaved) and result.other_parts else ()
    return tuple(sorted(part.path.name for part in parts))


def _describe_files(names: Sequence[str]) -> str:
    if not names:
        return ""
    heading = tr("{count} signed tokens, each with its sheet:").format(count=len(names))
    if len(names) > _MOST_NAMED:
        names = (names[0], "\u2026", names[-1])
    return "\n".join((heading, *names))


class SavedView(QWidget):
    """The result of signing one or more files, or a prompt to save them.

    The replies of a batch are shown one after another, each with its own QR code and words.
    """

    code_shown = Signal(object)  # carries the digests of the reply whose QR code is displayed

    def __init__(
        self,
        drives: Callable[[], Sequence[Path]] = tuple,
        operation_id: Callable[[TokenOpened], str] = lambda _opened: "",
    ) -> None:
        super().__init__()
        self._drives, self._operation_id = drives, operation_id
        self.operation_id = Label(role="muted")
        self.replies: tuple[OutgoingReply, ...] = ()
        self._at = 0
        self._mark, self.headline = Icon("good", size=32), Heading()
        self.what = Label(wrap=True)
        self.code, self._code_card = CodePanel("answer"), Surface()
        vbox(self._code_card, self.code, None, margin=12, grows=0)
        self.subject, self.status = Label(role="question", wrap=True), StatusLine(wrap=True)
        self._position = Label(role="small")
        self.previous_reply = button(tr("Previous"), lambda: self._show_reply(self._at - 1))
        self.next_reply = button(tr("Next reply"), lambda: self._show_reply(self._at + 1))
        self._pager = widget_of(
            FlowLayout(self._position, self.previous_reply, self.next_reply, apart=2)
        )
        self.words, self.stick = ComparisonPhrase(), EjectNotice()
        self.key_words = ComparisonPhrase(tr("Words of your key"))
        self._afterwards = Label(role="muted", wrap=True)
        self.files = Label(role="small", wrap=True, focus=True)
        self.problem = MessagePanel("doubt")
        self.where = Label(role="small", wrap=True, focus=True)
        self.details = Disclosure(tr("Technical details"), self.where)
        card = Surface()
        phrases = (self.words, self.key_words)
        status = hbox(self.status, self.operation_id, grows=0)
        parts = (self._pager, self.subject, status, *phrases, self.stick, self.problem)
        below = (self.files, self._afterwards, self.code.controls, None, self.details)
        vbox(card, *parts, *below, spacing=8, margin=GAP)
        self.next = button("", role="primary")
        self.save = button(tr("Save the signed file..."), role="primary")
        title = hbox(
            self._mark, vbox(None, self.headline, self.what, spacing=0), spacing=12, grows=1
        )
        self._cards = TurningRow(self._code_card, card)
        content = widget_of(vbox(None, title, self._cards, spacing=12))
        page = vbox(None, None, centred(content), None, spacing=0, margin=PAGE_MARGIN)
        footer = EdgeFrame("footer")
        footer.setLayout(hbox(None, self.next, self.save, margin=(24, 12, 24, 12)))
        vbox(self, ScrollArea(page), footer, spacing=0, grows=0)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Limit the QR code's height, so that it can be scanned without scrolling."""
        super().resizeEvent(event)
        around = _AROUND_CODE + scaled(_AROUND_CODE)  # margins, then the headline and footer
        height = max(_SMALLEST_CODE, self.height() - around)
        self.code.view.setMaximumHeight(height)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Activate the next step's button when Enter is pressed."""
        if is_enter(event) and not event.isAutoRepeat():
            (self.save if self.save.isVisible() else self.next).click()
        else:
            super().keyPressEvent(event)

    def start_reading(self) -> None:
        self.headline.setAccessibleDescription(self.what.text())
        self.headline.begin()

    def show_results(
        self,
        results: Sequence[Result],
        rejections: Sequence[tuple[TokenOpened, bytes]],
        waiting: int,
    ) -> None:
        """Show signed files, and rejections with the content of their QR codes.

        ``waiting`` is the number of files that are still to be reviewed.
        """
        signed = [_signed(result) for result in results]
        saved = [result for result in results if isinstance(result, TokenSaved)]
        is_saved, is_request = len(saved) == len(results), signed[0].opened.is_request
        has_codes = is_saved and is_installed()
        replies = (
            *(
                OutgoingReply(
                    reply.opened,
                    (has_codes and answer_to(reply)) or b"",
                    files=_token_names(result),
                    key_fingerprint=reply.card.fingerprint,
                )
                for reply, result in zip(signed, results, strict=True)
            ),
            *(OutgoingReply(*pair, is_rejection=True) for pair in rejections if has_codes),
        )
        if replies != self.replies:
            self.replies = replies
            self._show_reply(0)
            self.details.set_open(False)
        if is_saved:
            self._show_saved(saved, is_request=is_request)
        else:
            self.headline.show_text(tr("Signed, but not saved yet"))
            text = tr("The signed file is only in memory. Save it so that you can return it.")
            if signed[0].other_parts:
                text = tr(
                    "Not all signed files were saved. Save them so that you can return them."
                )
            if all(reply.is_stored for reply in signed):
                text = tr(
                    "Your reply is stored on this computer. Connect the drive again, or save"
                    " the reply in another folder."
                )
            self.what.show_text(text)
            self.save.setText(
                tr("Save the signed files...")
                if len(signed) > 1 or signed[0].other_parts
                else tr("Save the signed file...")
            )
            self.stick.hide()
        self._mark.draw("good" if is_saved else "doubt")
        self._afterwards.tell(
            tr("Nothing is approved yet. When the token arrives, you only need to confirm it.")
            if is_request
            else ""
        )
        errors = (translate(reply.history_error) for reply in signed if reply.history_error)
        self.problem.tell("\n".join(dict.fromkeys(errors)))
        self.where.show_text(_technical_details(signed[0], saved))
        label = tr("Review the next file ({count} waiting)").format(count=waiting)
        self.next.setText(label if waiting else tr("Done") if is_saved else tr("Save later"))
        self.next.setVisible(is_saved or all(reply.is_stored for reply in signed))
        set_property(self.next, "role", "primary" if is_saved else "")
        self.save.setVisible(not is_saved)

    def _show_saved(self, saved: Sequence[TokenSaved], *, is_request: bool) -> None:
        headline = tr("Request accepted") if is_request else tr("Approval saved")
        text = tr("Return your reply to the coordinator. It is saved {place}.")
        if self.replies[0].code:
            text = tr(
                "Show this QR code to the coordinator, or return your reply. It is saved"
                " {place}."
            )
            if saved[0].other_parts:
                text = tr(
                    "Show all QR codes to the coordinator, or return your reply. It is saved"
                    " {place}."
                )
        if len(saved) > 1:
            headline = (
                tr("{count} requests accepted") if is_request else tr("{count} approvals saved")
            )
        if len(self.replies) > 1:
            text = tr("Return your replies to the coordinator. They are saved {place}.")
            if self.replies[0].code:
                text = tr(
                    "Show each reply's QR code to the coordinator, or return your replies. They"
                    " are saved {place}."
                )
        drives = self._drives()
        places = dict.fromkeys(place_of(result.path, drives) for result in saved)
        self.headline.show_text(headline.format(count=len(saved)))
        self.what.show_text(text.format(place=", ".join(places)))
        self.stick.follow(saved[0].path)

    def _show_reply(self, index: int) -> None:
        self._at = index % len(self.replies)
        reply = self.replies[self._at]
        opened = reply.opened
        sheet = opened.enclosed.file.sheet if opened.enclosed else None
        self.subject.show_text(shown_name(name_of(opened.token, sheet)))
        self.operation_id.tell(shown_id(self._operation_id(opened)))
        if reply.is_rejection:
            self.status.show_status("stop", tr("Rejected"))
        elif isinstance(opened.token, RegistrationToken | LoginToken):
            self.status.show_status("good", tr("Signed"))
        else:
            self.status.show_status(
                "good", tr("Accepted") if opened.is_request else tr("Approved")
            )
        self.files.tell(_describe_files(reply.files))
        self.words.show_digest(opened.comparison_digest, follows_request=opened.follows_request)
        # After a registration, the coordinator compares the key's words, not the token's.
        registers = isinstance(opened.token, RegistrationToken) and not reply.is_rejection
        self.words.setVisible(not registers)
        self.key_words.setVisible(registers)
        self.key_words.show_digest(reply.key_fingerprint)
        position = tr("Reply {number} of {count}")
        self._position.show_text(position.format(number=self._at + 1, count=len(self.replies)))
        self._pager.setVisible(len(self.replies) > 1)
        for part in (self._code_card, self.code.controls):
            part.setVisible(bool(reply.code))
        self.code.show_content(reply.code, ANSWER_VERSION)
        self._cards.fit()
        if reply.code:
            self.code_shown.emit(opened.related.all_digests)


def _technical_details(signed: TokenSigned, saved: Sequence[TokenSaved]) -> str:
    message = tr("Signed as {user} with key {key}.")
    lines = [message.format(key=signed.card.name, user=signed.decision.username)]
    for file in (part for result in saved for part in result.parts):
        lines += ["", str(file.path), f"SHA-256 {grouped_hex(file.file_digest)}"]
        lines += [str(path) for path in (file.sheet_path, file.public_key_path) if path]
    return "\n".join(lines)
