# SPDX-License-Identifier: Apache-2.0
"""The screen on which an approver confirms a token whose operation they have reviewed."""

from datetime import datetime

from PySide6.QtCore import QRect, QSize, Qt, Signal
from PySide6.QtGui import QHideEvent, QKeyEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.approving.checks.checksums import ChecksumOutcome
from approver_gui.flows.approving.checks.preconditions import UnseenConsent
from approver_gui.flows.approving.checks.reviews import REPEAT_ACKNOWLEDGEMENT
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.overview import overview
from approver_gui.flows.approving.record import AcceptedRequest
from approver_gui.flows.approving.states import PendingSignature
from approver_gui.keys.store import Protection
from approver_gui.signing.approval import Decision
from approver_gui.text import local_time
from approver_gui.ui.approver.review.dialogs import OwnKeys, keep_unlocked_label, secret_caption
from approver_gui.ui.approver.review.warning_banner import (
    FindingLines,
    RejectionPanel,
    note_lines,
)
from approver_gui.ui.approver.token_facts import (
    DecodedToken,
    TokenCountdown,
    approval_limit,
    first_issued,
    is_low,
    prominent_notes,
    show_comparison,
)
from approver_gui.ui.controls.blocks import GAP, CaptionedValue, ComparisonPhrase, Surface
from approver_gui.ui.controls.dialogs import SecretField
from approver_gui.ui.controls.layouts import (
    FlowLayout,
    ResponsiveRow,
    clear,
    reading_order,
    set_tab_order,
    vbox,
)
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import CheckBox, Label, button, is_enter, set_property
from approver_gui.ui.payload.checksum_view import ChecksumSummary, is_checksum_the_content
from approver_gui.ui.payload.content_view import HeadlineView

CARD_WIDTH = 820
"""The width of the card, in pixels at the default font size."""
_PADDING = 24
_LOW_PADDING = 12
_SPACING = 8
_ROOMY_HEIGHT, _CAPTIONS_HEIGHT = 540, 500
"""The heights that the full padding and the decoded token's captions need, in pixels."""


class ConfirmedToken(QWidget):
    """One token's summary, review note, decoded data and comparison words."""

    def __init__(self, opened: TokenOpened) -> None:
        super().__init__()
        review = _review_of(opened)
        self.words = ComparisonPhrase()
        show_comparison(self.words, opened)
        self.decoded = DecodedToken()
        self.decoded.show_token(opened.token, opened.matching_sheet)
        self.headline = HeadlineView()
        if opened.attached_sheet:
            self.headline.show_overview(overview(opened.attached_sheet))
        layout = vbox(self, self.headline, spacing=_SPACING)
        if (state := opened.checksum) and (
            is_checksum_the_content(opened.attached_sheet)
            or state.is_list
            or state.outcome is ChecksumOutcome.MATCH
        ):
            checksum = ChecksumSummary()
            checksum.show_state(state)
            layout.addWidget(checksum)
        if inside := self.words.layout():
            inside.setAlignment(Qt.AlignmentFlag.AlignTop)
        layout.addWidget(ResponsiveRow(self.decoded, self.words, narrowest=220))
        layout.addWidget(notes := FindingLines(are_notes=True))
        notes.show_lines(note_lines(prominent_notes(opened)))
        if review.note:
            note = CaptionedValue(tr("Your note"), review.note)
            note.value.setFocusPolicy(Qt.FocusPolicy.TabFocus)
            layout.addWidget(note)


def _review_of(opened: TokenOpened) -> AcceptedRequest:
    if opened.review is None or not opened.is_confirmation:
        raise ValueError("the token needs a full review")
    return opened.review


def _identity(opened: TokenOpened) -> object:
    return opened.comparison_digest, opened.repeat_warning


class ConfirmationView(QWidget):
    """The view for confirming a token, or the tokens of a transaction.

    After ``approve_asked``, the view waits until its owner calls :meth:`succeed` or
    :meth:`fail`. The owner also calls :meth:`show_time` every second, and :meth:`show_token`
    whenever the checks have run again or the key has been locked or unlocked.
    """

    approve_asked = Signal(object, object)  # a PendingSignature, and its Secret or None

    def __init__(self) -> None:
        super().__init__()
        self._opened: TokenOpened | None = None
        self.entry: ConfirmedToken | None = None
        self._is_locked = True
        self._is_on_card = False
        self._has_key = True
        self._is_working = False
        self._issued: datetime | None = None
        self._is_low = False
        self.rejections = RejectionPanel()
        self.banner = MessagePanel("good")
        self._advice = Label(role="doubt", wrap=True, focus=True)
        self._entries = vbox(spacing=_SPACING)
        self.limit = Label(role="small", wrap=True, focus=True)
        self._match = FindingLines(are_notes=True)
        parts = (self.rejections, self.banner, self._match, self._entries, self.limit, None)
        self._summary = vbox(None, *parts, spacing=_SPACING)
        self.area = ScrollArea(self._summary)
        self.repeat = CheckBox(tr("I have approved this before and want to approve it again"))
        self._caption = Label(role="small", wrap=True)
        self.passphrase = SecretField()
        self._caption.setBuddy(self.passphrase)
        self.keep = CheckBox("")
        self.status = Label(role="small", wrap=True)
        self.countdown = TokenCountdown()
        self.review_again = button(tr("Review again"))
        self.reject = button(tr("Reject..."))
        self.approve = button(tr("Approve"), self._approve, role="primary")
        buttons = FlowLayout(
            self.countdown, self.review_again, self.reject, self.approve, apart=3
        )
        fields = (self._advice, self.repeat, self._caption, self.passphrase, self.keep)
        self._answer = vbox(None, *fields, self.status, buttons, spacing=4)
        self._card = Surface()
        self._card.setParent(self)
        self._inside = vbox(self._card, self.area, self._answer, spacing=_SPACING, grows=0)
        self.passphrase.textChanged.connect(lambda _text: self._update_controls())
        self.passphrase.textEdited.connect(lambda _text: self._show_status("", "small"))
        self.repeat.toggled.connect(lambda _on: self._update_controls())

    # --- Showing ---

    def show_token(self, opened: TokenOpened, keys: OwnKeys, now: datetime) -> None:
        """Show a token whose operation the approver has reviewed. Raises ValueError otherwise.

        The passphrase and the ticks are cleared if they were entered for another token.
        """
        review = _review_of(opened)
        before, self._opened = self._opened, opened
        if before is None or _identity(before) != _identity(opened):
            self._clear_input()
            self.area.verticalScrollBar().setValue(0)
            self._render_token(opened)
        elif before.findings != opened.findings:
            self._render_token(opened)
        key_info = next((key for key in keys.key_infos if key.name == review.key_name), None)
        self._has_key, self._is_locked = key_info is not None, keys.unlocked != review.key_name
        self._is_on_card = key_info is not None and key_info.protection is Protection.CARD
        caption = secret_caption(review.key_name, is_on_card=self._is_on_card)
        self.passphrase.setAccessibleName(caption)
        if not self._is_locked:
            caption = tr("Key {key} is unlocked").format(key=review.key_name)
            self.passphrase.clear()
        signer = tr("You are approving as {user} ({role})").format(
            user=review.username, role=review.role
        )
        self._caption.show_text(f"{caption} \u00b7 {signer}")
        if not self._has_key:
            missing = tr("You reviewed this with key {key}, which is not on this computer.")
            self._caption.show_text(missing.format(key=review.key_name))
        self.keep.setText(keep_unlocked_label(keys.settings))
        self.passphrase.setVisible(self._is_locked and self._has_key)
        self._share_status_line()
        self.show_time(now)
        self._update_controls()
        self._place_card()

    def show_time(self, now: datetime) -> None:
        """Show the time until the token expires."""
        self.countdown.show_age(self._issued, now)

    def start_reading(self) -> None:
        """Focus the passphrase field if there is one. The Approve button is never focused."""
        self.area.verticalScrollBar().setValue(0)
        first = self.banner if self.rejections.isHidden() else self.rejections
        (first if self.passphrase.isHidden() else self.passphrase).setFocus()

    def _render_token(self, opened: TokenOpened) -> None:
        clear(self._entries)
        self.entry = ConfirmedToken(opened)
        self._entries.addWidget(self.entry)
        self.entry.show()  # now, so that the card is measured with it
        self._render_banner(opened)
        self.repeat.setVisible(opened.repeat_warning is not None)
        self.limit.show_text(approval_limit(opened))
        set_property(self.approve, "role", "doubt" if opened.repeat_warning else "primary")
        self._issued = first_issued(opened)
        set_tab_order([*reading_order(self._summary), *reading_order(self._answer)])

    def _render_banner(self, opened: TokenOpened) -> None:
        """Show the banner that says that the token matches the reviewed operation.

        A warning about a repeated approval takes its place, and the match becomes a note. In a
        short window, the note is omitted and the warning starts with its instruction.
        """
        review = _review_of(opened)
        title = tr("Identical to the operation that you reviewed at {time}")
        if review.is_approval:
            title = tr("Identical to the operation that you approved at {time}")
        title = title.format(time=local_time(review.at))
        text = tr("Same content, same key, same cluster.")
        repeat = opened.repeat_warning
        self._match.show_lines([("", title)] if repeat and not self._is_low else [])
        if repeat:
            title = translate(repeat.words)
            text = tr("First ask the coordinator what happened.")
        self.rejections.show_findings(opened.findings)
        # Rejections can be long enough to push the banner out of view.
        is_advice_apart = repeat is not None and not self.rejections.isHidden()
        self._advice.show_or_hide(text if is_advice_apart else "")
        if self._is_low or is_advice_apart:
            text = f"{text} {title}" if repeat and not is_advice_apart else title
            title = ""
        if (count := len(opened.parts)) > 1:
            text += "\n" + tr("Your approval allows {count} signatures.").format(count=count)
        self.banner.show_or_hide(text, "doubt" if repeat else "good", title)
        self.banner.link_checks([repeat.check_id] if repeat else [])

    # --- Approving ---

    def succeed(self) -> None:
        self._is_working = False
        self._clear_input()
        self._update_controls()

    def fail(self, error: ApproverError) -> None:
        """Show why nothing was signed, and let the approver try again."""
        self._is_working = False
        self._update_controls()
        parts = (f"{translate(error.title)}.", translate(error.detail), translate(error.hint))
        self._show_status(" ".join(parts), "wrong")
        self.status.setFocus()
        self.passphrase.ask_again(error)

    def _missing_input(self) -> str:
        if not self._has_key:
            return self._caption.text()
        if self._opened and self._opened.journal_error:
            return tr("You cannot approve or reject until the journal can be written.")
        if not self.repeat.isHidden() and not self.repeat.isChecked():
            return tr("Tick the box to approve again.")
        if self._is_locked and not self.passphrase.text():
            return self.passphrase.accessibleName()
        return ""

    def _update_controls(self) -> None:
        missing = self._missing_input()
        self.approve.setEnabled(not missing and not self._is_working)
        self.approve.setAccessibleDescription(missing)
        self.passphrase.setReadOnly(self._is_working)
        for control in (self.review_again, self.reject, self.repeat):
            control.setEnabled(not self._is_working)

    def _approve(self) -> None:
        if (opened := self._opened) is None:
            return
        review = _review_of(opened)
        ticked = REPEAT_ACKNOWLEDGEMENT if opened.repeat_warning else ""
        decision = Decision(review.key_name, review.username, review.role, ticked)
        secret = self.passphrase.secret() if self._is_locked else None
        touch = tr("The smart card is signing. Touch it each time it blinks.")
        self._show_status(touch if self._is_on_card else tr("Signing..."), "small")
        self._is_working = True
        self._update_controls()
        item = PendingSignature(opened, decision, UnseenConsent.WITHHELD)
        self.approve_asked.emit(item, secret)

    def _show_status(self, text: str, role: str) -> None:
        set_property(self.status, "role", role)
        self.status.show_text(text)
        self._share_status_line()

    def _share_status_line(self) -> None:
        """Offer to keep the key unlocked in the status line, while that is empty."""
        is_offered = not self.passphrase.isHidden() and not self.status.text()
        self.keep.setVisible(is_offered)
        self.status.setVisible(not is_offered)

    def _clear_input(self) -> None:
        self.passphrase.setText("")  # unlike clear(), this also empties the undo history
        self.repeat.setChecked(False)
        self.keep.setChecked(False)
        self._show_status("", "small")

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Approve when Enter is pressed in the passphrase field, and nowhere else."""
        if not is_enter(event) or self.focusWidget() is not self.passphrase:
            super().keyPressEvent(event)
        elif not event.isAutoRepeat():
            if not self.repeat.isHidden() and not self.repeat.isChecked():
                self._show_status(self._missing_input(), "wrong")
                self.repeat.setFocus()
            self.approve.click()

    def hideEvent(self, event: QHideEvent) -> None:
        if not event.spontaneous():
            self._clear_input()
        super().hideEvent(event)

    # --- Layout ---

    def minimumSizeHint(self) -> QSize:
        return self._card.minimumSizeHint()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._place_card()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._place_card()

    def _place_card(self) -> None:
        """Centre the card in the view.

        The card's size does not depend on the status line, so the buttons never move.
        """
        self._card.ensurePolished()
        was_low, self._is_low = self._is_low, is_low(self)
        if self._opened and was_low != self._is_low:
            self._render_banner(self._opened)
        is_roomy = self.height() >= scaled(_ROOMY_HEIGHT)
        padding = _PADDING if is_roomy else _LOW_PADDING
        self._inside.setContentsMargins(padding, padding, padding, padding)
        is_compact = self.height() < scaled(_CAPTIONS_HEIGHT) or not (
            is_roomy or self.repeat.isHidden()
        )
        if self.entry:
            self.entry.decoded.set_compact(is_compact)
            self.entry.headline.set_compact(self._is_low)
        width = min(scaled(CARD_WIDTH), self.width() - 2 * GAP)
        inside = width - 2 * padding - 2 * self._card.frameWidth()
        bar = self.area.verticalScrollBar().sizeHint().width()
        line = self.keep.sizeHint().height()
        extra = max(self.status.heightForWidth(inside) - line, 0) if self.status.text() else 0
        self.status.setMinimumHeight(line)
        content = self._summary.totalHeightForWidth(inside - bar)
        content += self._answer.totalHeightForWidth(inside) - extra
        height = min(content + 2 * padding + 2 * _SPACING, self.height() - _SPACING)
        place = QRect(0, 0, width, height)
        place.moveCenter(self.rect().center())
        self._card.setGeometry(place)
