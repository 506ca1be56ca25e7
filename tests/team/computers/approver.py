# SPDX-License-Identifier: Apache-2.0
"""An approver's window and commands."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from itertools import count
from pathlib import Path

from approver_gui import settings
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.code_exchange import content_of, keep_received, pack_files
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.inbox.rows import InboxNote, InboxRow, InboxState
from approver_gui.journal import Journal
from approver_gui.keys.store import no_keyring
from approver_gui.signing.approval import Decision
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.ui.approver.approve_page import ApprovePage
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.inbox.dialogs import ReplyCodeDialog
from approver_gui.ui.controls.dialogs import TaskDialog
from tests.cli.console import printed_despite
from tests.flows.operation_computers import PreloadedKeyStore, key_file, write_files
from tests.keys.stand_ins import FAST_ARGON2, PASSPHRASE
from tests.team.computers.backups import Verdicts
from tests.team.computers.front_ends import (
    CHECKED,
    Home,
    PageWindow,
    text_of,
)


@dataclass(frozen=True)
class ShownRow:
    """A row of the inbox."""

    operation_id: str
    name: str
    is_done: bool
    is_stop: bool
    text: str
    waits_for: str  # the digest of the request or token that it offers or has accepted


@dataclass(frozen=True)
class ShownChecks:
    """The IDs and messages of the checks that a request or token did not pass."""

    warnings: dict[str, str]
    stops: dict[str, str]
    is_confirmation: bool  # whether an earlier review replaces this one


@dataclass(frozen=True)
class ShownReview:
    findings: tuple[tuple[str, str, str], ...]  # the ID, mark and message of each
    is_confirmation: bool


def _awaited_digest(row: InboxRow) -> str:
    if row.state not in (InboxState.REVIEW, InboxState.CONFIRM) or row.reminder or row.receipt:
        return ""
    return row.acceptance.request if row.acceptance else row.file.digest


def _checks_of(opened: TokenOpened) -> ShownChecks:
    findings = [finding for part in opened.parts for finding in part.findings]
    warnings, stops = (
        {f.check_id: str(f.words) for f in findings if f.verdict is verdict}
        for verdict in (Verdict.DOUBT, Verdict.STOP)
    )
    return ShownChecks(warnings, stops, opened.is_confirmation)


class ApproverComputer:
    """An approver's home, with a window that opens when it is first used, and commands."""

    def __init__(self, home: Home, shared: Path) -> None:
        self.move_to(home)
        self._name = home.folder.name
        self.key = ("keys",), self._name  # its commands and its name
        self._shared, self._downloads = shared, home.folder.with_suffix(".downloads")
        self._numbers, self._window = count(1), None
        keys = home.places.keys_folder
        keys.mkdir(0o700, parents=True)
        self._downloads.mkdir()
        write_files(key_file(self._name), keys)

    def move_to(self, home: Home) -> None:
        self.home, self._places = home, home.places
        self._store = PreloadedKeyStore(
            home.places.keys_folder, no_keyring, home.clock, FAST_ARGON2
        )

    def shut_down(self) -> None:
        if window := self._window:
            self._window = None
            window.close()

    @property
    def has_window(self) -> bool:
        return self._window is not None

    @property
    def window(self) -> PageWindow:
        if self._window is None:
            places, clock = self._places, self.home.clock
            stored = settings.load(places.settings_file).settings
            context = ApproverContext(
                places=places,
                settings=replace(stored, inbox_folder=str(self._shared)),
                store=self._store,
                journal=Journal(places.journal_file, clock),
                clock=clock,
                drives=self.home.drives,
            )
            context.look_for_keys()
            self._window = PageWindow(context, ApprovePage(context))
        return self._window

    def archive_journal(self) -> None:
        """Do what the Journal page does, in the window if that is open."""
        journal = Journal(self._places.journal_file, self.home.clock)
        (self.window.context.journal if self.has_window else journal).set_aside()

    def _return_to_inbox(self) -> None:
        self.window.dismiss()
        self.window.page.clear_queue()
        self.window.settle()

    def inbox(self) -> list[ShownRow]:
        self.window.poll()
        return [
            ShownRow(
                row.operation_id,
                str(row.name),
                row.state is InboxState.DONE and not row.pending,
                row.note is InboxNote.MISMATCH,
                f"{row.operation_id} {row.name}: {row.state.value}, {row.note.name}",
                _awaited_digest(row),
            )
            for row in self.window.page.finder.inbox.rows
        ]

    def attend_to(self, is_wanted: Callable[[str, str], bool]) -> None:
        """Open the rows with a wanted ID and name, and close each that can be closed."""
        window = self.window
        for row in window.page.finder.inbox.rows:
            if is_wanted(row.operation_id, str(row.name)):
                requests = window.page.blank.requests
                is_closable = row.pending or row.reminder
                (requests.closing_asked if is_closable else requests.chosen).emit(row)
                window.settle()
                if isinstance(window.dialog, TaskDialog):
                    window.confirm()
                self._return_to_inbox()

    def show_reply_code(self, is_wanted: Callable[[str, str], bool]) -> bool:
        """Show a row's unsaved reply as a QR code. Returns whether a row offered this."""
        window = self.window
        for row in window.page.finder.inbox.rows:
            if is_wanted(row.operation_id, str(row.name)) and row.note is InboxNote.UNSENT:
                window.page.blank.requests.chosen.emit(row)
                assert window.click(window.dialog.show_code)
                assert isinstance(window.dialog, ReplyCodeDialog)
                self._return_to_inbox()
                return True
        return False

    @contextmanager
    def reviewing(self, path: Path) -> Iterator[ShownChecks]:
        """Open a request or token for the duration of a block."""
        page = self.window.page
        page.open_files([path])
        self.window.settle()
        assert isinstance(page.state, TokenOpened), text_of(page.message_bar)
        yield _checks_of(page.state)
        self._return_to_inbox()

    def consent(self, before_signing: Callable[[], None]) -> None:
        """Accept the open request, or approve the open token."""
        window, page = self.window, self.window.page
        if page.confirming:
            page.confirmation.repeat.setChecked(True)
            page.confirmation.passphrase.setText(PASSPHRASE)
            before_signing()
            assert window.click(page.confirmation.approve), text_of(page.confirmation)
        else:
            page.decisions.ask_to_approve()
            window.dialog.username.setText(self._name)
            before_signing()
            window.confirm()
        assert not isinstance(page.state, TokenOpened), text_of(window.dialog or page)

    def reject(self, reason: str, before_signing: Callable[[], None], *, signs: bool) -> None:
        window, page = self.window, self.window.page
        page.decisions.ask_to_reject(page.state)
        window.dialog.signer.username.setText(self._name)
        before_signing()
        if signs:
            window.confirm(reason)
        else:
            window.dialog.reason.setText(reason)
            window.dialog.no_key.set_open(True)
            window.click(window.dialog.unsigned)
        assert window.dialog is None, text_of(window.dialog)

    def open_receipt(self, data: bytes, *, is_scanned: bool) -> None:
        files = {f"{next(self._numbers)}.receipt.json": data}
        if is_scanned:
            content, folder = content_of(pack_files(files)), self._places.received_folder
            paths = keep_received(content, folder, self.home.clock())
        else:
            write_files(files, self._downloads)
            paths = [self._downloads / name for name in files]
        self.window.page.open_files(paths)
        self.window.settle()
        assert self.window.page.match, text_of(self.window.page.message_bar)
        self._return_to_inbox()

    def _flow(self) -> ApproverFlow:
        clock, places = self.home.clock, self._places
        journal = Journal(places.journal_file, clock)
        return ApproverFlow(self._store, journal, clock, received=places.received_folder)

    def verdicts(self, files: dict[str, Path]) -> Verdicts:
        """Return the inbox, the profiles, and every finding about some requests and tokens."""
        verdicts: Verdicts = {"the inbox": self.inbox()}
        flow = self._flow()
        for label, path in files.items():
            opened = flow.open(path, self._name)
            verdicts[label] = ShownReview(
                tuple((it.check_id, it.mark, str(it.words)) for it in opened.findings),
                opened.is_confirmation,
            )
        verdicts["the profiles"] = self.home.run("profile", "list", "--json")
        listed = self.home.run("journal", "pending", "--json").json
        for name in "pending", "reminders":  # A restore adds entries, so their numbers change.
            verdicts[name] = [{**it, "number": None} for it in listed[name]]
        return verdicts

    def consent_without_page(self, path: Path) -> ShownChecks:
        """Call the flow behind the Approve button, which is ten times faster than the page."""
        flow = self._flow()
        opened = flow.open(path, self._name)
        if opened.verdict is not Verdict.STOP:
            reason = CHECKED * (opened.verdict is Verdict.DOUBT)
            decision = Decision(self._name, self._name, "crypto-user", reason)
            signed = flow.approve(opened, decision, Secret(PASSPHRASE), keep_unlocked=False)
            flow.save(signed, flow.propose_path(opened, self._name))
        return _checks_of(opened)

    # --- Commands ---

    def _run(self, *argv: object, typed_name: str = "") -> None:
        signer = "--key", self._name, "--as", typed_name or self._name, "--role", "crypto-user"
        ended = self.home.run(*argv, *signer)
        if names := printed_despite(ended):
            ended = self.home.run(*argv, *signer, *names)
        assert ended.code == ExitCode.DONE, ended.err

    def run_inspect(self, path: Path) -> ShownChecks:
        fields = self.home.run("inspect", path, "--json").json
        checks = fields["checks"]
        return ShownChecks(
            *(
                {check["id"]: check["words"] for check in checks if check["verdict"] == verdict}
                for verdict in ("doubt", "stop")
            ),
            is_confirmation=bool(fields["reviewed_at"]) and ".request" not in path.name,
        )

    def run_decision(self, path: Path, rejection: str, typed_name: str = "") -> None:
        """Run ``reject`` if there is a reason for a rejection, and otherwise ``sign``."""
        if rejection:
            self._run("reject", path, "--reason", rejection, typed_name=typed_name)
            return
        kind = ".request" * (".request" in path.name)
        stem = path.name.removesuffix(".json").removesuffix(".request")
        out = path.with_name(f"{stem}-{next(self._numbers)}.{self._name}.signed{kind}.json")
        self._run("sign", path, "--out", out, "--acknowledge", CHECKED)
