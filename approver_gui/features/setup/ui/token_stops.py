# SPDX-License-Identifier: Apache-2.0
"""The stops at which a token is open. They collect replies with the card of Requests."""

from collections.abc import Sequence
from functools import partial
from pathlib import Path

from approver_gui.errors import ApproverError
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.runner import SetupRunner
from approver_gui.features.setup.running.token_status import token_status
from approver_gui.features.setup.steps import SetupStep
from approver_gui.features.setup.ui.people_stops import fingerprint_view, introduce
from approver_gui.features.setup.ui.stop_view import SetupController, StopView, StopViews
from approver_gui.flows.approving.code_exchange import CodeContent, CodeHandOut
from approver_gui.flows.ceremony.page.importing import code_images
from approver_gui.flows.exchange.watched_folder import FolderContent
from approver_gui.flows.gate.objections import Clearance, Remedy, remedy_of
from approver_gui.qr.pictures import require_reader
from approver_gui.system import supports_qr_codes
from approver_gui.tokens.approval_count import ApprovalCount
from approver_gui.ui.controls.blocks import ComparisonPhrase, Rule, TimeLeft
from approver_gui.ui.controls.dialogs import ask_files, ask_folder
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from approver_gui.ui.controls.qr_codes import ReadCodeDialog
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.coordinator.ceremony.dialogs import ConfirmExecutionDialog, SendCodeDialog
from approver_gui.ui.coordinator.ceremony.widgets import (
    DropBox,
    ReplyCard,
    WatchedFolderState,
    highlight,
)

TICK_MS = 500


class TokenView[TokenStop: stops.RegistrationStop | stops.ApprovalsStop](StopView[TokenStop]):
    """The base class for a token that is waiting for signed files."""

    def __init__(
        self,
        controller: SetupController,
        stop: TokenStop,
        title: str,
        phrase: ComparisonPhrase,
        *,
        has_codes: bool = False,
    ) -> None:
        super().__init__(controller, stop, title)
        self.phrase = phrase
        self.left = TimeLeft()
        self.problem = MessageBar()
        self.card = card = ReplyCard(DropBox(is_destination=True))
        card.lay_out((), has_codes=has_codes)
        card.box.dropped.connect(self._add)
        card.box.folder_chosen.connect(controller.choose_folder)
        card.box.folder_asked.connect(self._ask_for_folder)
        card.hand_out.triggered.connect(self._ask_for_folder)
        card.add_files.triggered.connect(self._ask_for_files)
        self.more_actions = (card.hand_out, card.add_files)
        if has_codes:
            self.more_actions = (card.hand_out, card.show_code, card.add_files, card.read_code)
        self.footer_buttons = (self.left,)
        Timer(self, TICK_MS, self._tick).start()

    def accepts(self, stop: stops.Stop | None) -> bool:
        return isinstance(stop, type(self.stop)) and stop.token.digest == self.stop.token.digest

    def show_stop(self, stop: TokenStop) -> None:
        token = stop.token
        status = token_status(stop)
        self.problem.show_error(token.problem)
        self.card.show_status(status, lacks_replies=False)
        highlight(self.card.next_actions, status.next_action)
        drives = self.controller.drives.media
        self.card.box.show_watched(WatchedFolderState(FolderContent(token.folder), drives))
        if token.is_expired:
            self.card.segments.hide()
            for part in (self.about, self.phrase, self.left, self.card.box):
                part.hide()
        for action in self.more_actions:
            action.setVisible(not (token.is_expired or self.card.isHidden()))
        self._tick()

    def _tick(self) -> None:
        self.left.show_left(self.stop.token.expires_at - self.controller.context.clock())

    def _ask_for_folder(self) -> None:
        if folder := ask_folder(self, tr("Token destination"), self.stop.token.folder):
            self.controller.choose_folder(folder)
        else:
            self.controller.changed.emit()  # The list shows the present folder again.

    def _ask_for_files(self) -> None:
        self._add(ask_files(self, tr("Add signed files")))

    def _add(self, paths: Sequence[Path]) -> None:
        if paths:
            self.controller.offer_files(paths)

    def button_text(self) -> str:
        return tr("Request a new token") if self.stop.token.is_expired else ""

    def note(self) -> str:
        if self.stop.token.is_expired:
            return super().note()
        if getattr(self.stop, "kind", None) is stops.ChangeStep.POLICY:
            return tr("Approvals in this folder still count after a pause.")
        return tr("Pausing or closing the window cancels this token.")

    def run_action(self) -> None:
        self.answer(lambda runner: runner.replace_token())


class RegistrationView(TokenView[stops.RegistrationStop]):
    """The wait for a person's signed token, then the comparison of their key's words."""

    def __init__(self, controller: SetupController, stop: stops.RegistrationStop) -> None:
        title = tr("{user}, sign the token on your own computer")
        about = tr(
            "Open the token in Approver GUI, check that it shows these words, and sign it. Then"
            " bring back the signed file and your public key."
        )
        if stop.key_fingerprint:
            title = tr("{user}, compare the words of your key")
            about = tr(
                "Your signature was verified. Register the key only if your own computer shows"
                " the same eight words for it."
            )
        if stop.warning:
            title = tr("This key has been used before")
            about = ""
        if stop.is_other_key:
            title = tr("The token was signed with another key")
        if stop.has_conflict:
            title = tr("Different keys signed this registration")
        phrase = ComparisonPhrase(
            tr("Words of the received key") if stop.key_fingerprint else ""
        )
        phrase.show_digest(stop.key_fingerprint or stop.token.digest)
        super().__init__(controller, stop, title.format(user=stop.user.username), phrase)
        introduce(self, stop)
        self.about.show_or_hide(about)
        warnings = (
            [MessagePanel("stop", message=translate(stop.warning))] if stop.warning else []
        )
        key = None if stop.warning else stop.key_fingerprint
        fingerprint = [fingerprint_view(key)] if key else []
        self.fill(phrase, *fingerprint, *warnings, self.problem, self.card)
        self.card.setVisible(not stop.key_fingerprint)
        phrase.setVisible(not stop.warning)
        if key:
            differ = button(tr("The words differ"), super().run_action)
            self.footer_buttons = (*self.footer_buttons, differ)

    def show_stop(self, stop: stops.RegistrationStop) -> None:
        super().show_stop(stop)
        self.card.segments.hide()

    def accepts(self, stop: stops.Stop | None) -> bool:
        is_same_key = (
            isinstance(stop, stops.RegistrationStop)
            and stop.key_fingerprint == self.stop.key_fingerprint
            and stop.warning == self.stop.warning
        )
        return is_same_key and super().accepts(stop)

    def button_text(self) -> str:
        if self.stop.warning:
            return tr("Request a new token")
        return tr("Register key") if self.stop.key_fingerprint else super().button_text()

    def run_action(self) -> None:
        if self.stop.token.is_expired or self.stop.warning:
            super().run_action()
        else:
            self.answer(lambda runner: runner.register_key())


class ApprovalsView(TokenView[stops.ApprovalsStop]):
    """The approvals of a step, or the signature of an MFA challenge."""

    def __init__(self, controller: SetupController, stop: stops.ApprovalsStop) -> None:
        title = tr("Approve the test signature")
        if stop.step is SetupStep.QUORUM:
            title = tr("Approve the admin quorum")
        about = tr("This step runs as soon as there are enough approvals.")
        if stop.is_login:
            about = tr("Open the file on your own computer, check these words and sign it.")
        super().__init__(
            controller,
            stop,
            translate(stop.operation) or title,
            ComparisonPhrase(),
            has_codes=supports_qr_codes() and not stop.is_login,
        )
        needs_sheet = isinstance(stop.tally, ApprovalCount) and stop.tally.policy.requires_sheet
        start = "" if needs_sheet else stop.token.start
        self.phrase.show_digest(stop.token.digest, token_start=start)
        self.about.show_or_hide(about)
        self._anyway = button(tr("Execute anyway..."), self._confirm)
        self.footer_buttons = (*self.footer_buttons, self._anyway)
        self.card.show_code.triggered.connect(self._show_code)
        self.card.read_code.triggered.connect(lambda: self._read_codes((), ()))
        self.place_beside_title(self.phrase)
        self.fill(Rule(), self.problem, self.card, None)

    def show_stop(self, stop: stops.ApprovalsStop) -> None:
        super().show_stop(stop)
        self.card.segments.show_count(stop.counted, stop.tally.needed)
        if stop.is_login:
            self.card.segments.hide()
        if stop.rejections or stop.findings:
            self.about.hide()
        remedy = remedy_of(stop.findings.objections if stop.findings else ())
        self._anyway.setVisible(remedy in (Remedy.SHOW, Remedy.REASON))

    def button_text(self) -> str:
        return tr("Request a new token") if self.stop.rejections else super().button_text()

    def _confirm(self) -> None:
        def execute(clearance: Clearance) -> None:
            self.answer(lambda runner: runner.execute_anyway(clearance))

        if check := self.stop.findings:
            ConfirmExecutionDialog(check, execute, self).open()

    def _show_code(self) -> None:
        def show(parcel: bytes) -> None:
            codes = CodeHandOut(parcel)
            title = self.heading.accessibleName()
            dialog = SendCodeDialog(
                title, "token", lambda _payload: codes, self, has_payload=False
            )
            dialog.words.show_digest(self.stop.token.digest)
            dialog.accepted.connect(lambda: self._read_codes((), ()))
            dialog.open()

        self.work(self.controller.runner.token_parcel, show)

    def _add(self, paths: Sequence[Path]) -> None:
        if images := code_images(paths):
            self._read_codes(images, [path for path in paths if path not in images])
        else:
            super()._add(paths)

    def _add_replies(self, contents: Sequence[CodeContent], paths: Sequence[Path]) -> None:
        """Add all replies in one answer, so that the step cannot run between two of them."""

        def add(runner: SetupRunner) -> None:
            steps = [partial(runner.add_scanned, content) for content in contents]
            if paths:
                steps.append(partial(runner.add_files, paths))
            errors = []
            for step in steps:
                try:
                    step()
                except ApproverError as error:
                    errors.append(error)
            if errors:
                raise errors[0]

        if contents or paths:
            self.answer(add)

    def _read_codes(self, images: Sequence[Path], other_files: Sequence[Path]) -> None:
        contents: list[CodeContent] = []

        def take(dialog: ReadCodeDialog, content: CodeContent) -> None:
            contents.append(content)
            dialog.succeed()

        def open_dialog(_none: None) -> None:
            title = tr("Scan the approver's QR code")
            dialog = ReadCodeDialog(title, take, self, images=images)
            dialog.finished.connect(lambda _result: self._add_replies(contents, other_files))
            dialog.open()

        self.work(require_reader, open_dialog)


TOKEN_VIEWS: StopViews = {
    stops.RegistrationStop: RegistrationView,
    stops.ApprovalsStop: ApprovalsView,
}
