# SPDX-License-Identifier: Apache-2.0
"""People of a rehearsal, each at a window that a program works."""

import json
import shutil
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import TypeVar

from PySide6.QtCore import Qt

from approver_gui.airgap import Airgap
from approver_gui.flows.approving.flow import TokenSaved
from approver_gui.flows.approving.judging import TokenOpened
from approver_gui.flows.ceremony.ceremony import Ceremony, Connected, LoggedIn, SignedOut
from approver_gui.flows.cluster_connection import Connection
from approver_gui.flows.cluster_identity import ClusterRecognition
from approver_gui.flows.evidence.hsm_log import LogBesideJournal
from approver_gui.flows.evidence.receipt import verify
from approver_gui.flows.people.policy import PolicyChanging
from approver_gui.flows.people.roster import read_roster
from approver_gui.flows.rehearsal_cluster import NEEDED
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.types import Role
from approver_gui.journal import Journal
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.roster import Roster
from approver_gui.keys.sealed import STANDARD_COST
from approver_gui.keys.softhsm_card import FACTORY_PIN, SoftCard
from approver_gui.keys.store import KeyStore
from approver_gui.settings import AppFolders, Settings
from approver_gui.signing.checks import Verdict
from approver_gui.signing.key_file import Argon2Parameters
from approver_gui.signing.messages import Secret
from approver_gui.text import safe_text
from approver_gui.tokens.findings import with_verdict
from approver_gui.ui.approver.approve_dialogs import ApproveDialog
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.key_dialogs import CardDialog, NewKeyDialog, NewKeyStepsDialog
from approver_gui.ui.approver.window import ApproverController, MainWindow
from approver_gui.ui.coordinator.ceremony_dialogs import HandOutDialog
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.coordinator.controller import EVIDENCE, CoordinatorController
from approver_gui.ui.coordinator.window import CoordinatorWindow
from approver_gui.ui.rehearsal.window_driver import (
    Act,
    StepFailedError,
    WindowDriver,
    of_kind,
    put_away,
)

T = TypeVar("T")
SETTINGS = Settings(appearance="light", language="en")


@dataclass(frozen=True, slots=True)
class RehearsalFiles:
    """What a rehearsal is given from outside."""

    store: Callable[[Path], KeyStore]  # makes a key store in a folder
    clock: Callable[[], datetime]  # gives the aware time
    with_card: bool = False  # whether one approver's key is on a card (of software)
    cost: Argon2Parameters = STANDARD_COST  # of guessing the issuing CA's passphrase
    kind: KeyKind = KeyKind.RSA_2048  # of the key that signs


# --- An approver ---


class ApproverDriver:
    """A person with a window, played; ``name`` is that of the HSM user and of their key."""

    def __init__(
        self, hand: WindowDriver, name: str, home: Path, props: RehearsalFiles, secret: Secret
    ) -> None:
        self.name, self._hand, self._typed = name, hand, secret.reveal().decode()
        places = AppFolders.under(home)
        journal = Journal(places.journal_file, props.clock)
        self.window = MainWindow()
        context = ApproverContext(
            places=places,
            settings=SETTINGS,
            store=props.store(places.keys_folder),
            journal=journal,
            clock=props.clock,
        )
        self.controller = ApproverController(self.window, context, journal, lambda: Airgap(()))
        context.worker.crashed.connect(hand.bugs.append)
        hand.watch(self.window)
        self.window.show()

    def close(self) -> None:
        put_away(self.window)

    # --- the key -----------------------------------------------------------------------

    def make_key(self) -> str:
        self._hand.wait(lambda: self.controller.context.keys_known, "the list of keys")
        self.controller.at_keys().make_key()
        asked = self._hand.dialog(self.window, NewKeyDialog)
        asked.name.setText(self.name)
        asked.passphrase.first.setText(self._typed)
        asked.passphrase.again.setText(self._typed)
        asked.alone.setChecked(True)
        asked.primary.click()
        self._hand.dialog(self.window, NewKeyStepsDialog).close()
        (card,) = self.controller.context.inventory.cards
        return card.fingerprint.hex()[:16]

    # --- tokens ------------------------------------------------------------------------

    def open(self, path: Path) -> TokenOpened:
        """Open a token file and return the review; a step fails where a check says stop."""
        page = self.controller.approve
        self.controller.open_files([path])

        def found() -> TokenOpened | None:
            state = page.state
            if isinstance(state, TokenOpened) and state.path == path.absolute():
                return state
            if page.trouble.isVisible():
                raise StepFailedError(f"{path.name} could not be opened")
            return None

        opened = self._hand.wait(found, "the token to open")
        for stop in with_verdict(opened.findings, Verdict.STOP):
            raise StepFailedError(f"{stop.check_id}: {stop.words}")
        return opened

    def approve(self) -> TokenSaved:
        page = self.controller.approve
        page.review.approve.click()
        asked = self._hand.dialog(self.window, ApproveDialog)
        asked.username.setText(self.name)
        asked.role.setCurrentText(Role.CRYPTO_USER.value)
        asked.reason.setText("Rehearsal")
        asked.unseen.setChecked(True)
        asked.passphrase.setText(self._typed)
        asked.primary.click()
        return self._hand.wait(lambda: of_kind(page.state, TokenSaved), "the signed file")


# --- The coordinator, and who checks the receipt later ---

LOG_PAGE = 2


class CoordinatorDriver:
    """The coordinator with a window, played; their home is an empty folder."""

    def __init__(
        self,
        hand: WindowDriver,
        home: Path,
        *,
        open_hsm: Callable[[Connection], HsmSession],
        clock: Callable[[], datetime],
    ) -> None:
        self._hand = hand
        places = AppFolders.under(home)
        meeting = ClusterRecognition(places, clock)
        self.window = CoordinatorWindow()
        self.context = CoordinatorContext(
            places=places,
            settings=SETTINGS,
            journal=meeting.journal,
            keeper=meeting.keeper,
            meeting=meeting,
            clock=clock,
            open_hsm=open_hsm,
        )
        self.controller = CoordinatorController(self.window, self.context)
        self.context.worker.crashed.connect(hand.bugs.append)
        hand.watch(self.window)
        self.window.show()

    def close(self) -> None:
        self.controller.leave()
        put_away(self.window)

    def keep(self, roster: Roster) -> None:
        """Keep the approvers' keys; nobody need compare them, since they were made here."""
        self.context.keeper.load()
        self.context.keeper.save(roster, {one.ident for one in roster.members})

    def require_sheets(self) -> None:
        """Create the approval rules that the set-up window creates. Requires a login."""
        context, username = self.context, self.state.who.username
        rules = PolicyChanging(context.keeper, context.journal, context.clock)
        context.do(lambda _flow: rules.require_sheets(username, NEEDED))
        context.do(lambda flow: flow.reload_roster())
        self._until(lambda: self.state.roster.policy.requires_sheet or None, "the rules")

    # --- the session -------------------------------------------------------------------

    def connect(self, connection: Connection) -> Connected:
        page = self.controller.connecting
        page.way.show_connection(connection)
        page.connect_button.click()
        return self._until(lambda: of_kind(self.context.state, Connected), "the session")

    def log_in(self, username: str, password: Secret) -> LoggedIn:
        form = self.controller.connecting.login
        names = (form.user.itemText(at) for at in range(form.user.count()))
        users = [name.replace(",", " ").split()[0] for name in names]
        form.user.setCurrentIndex(users.index(username) if username in users else -1)
        form.password.setText(password.reveal().decode())
        self.controller.connecting.log_in.click()
        return self._until(lambda: of_kind(self.context.state, LoggedIn), "the login")

    @property
    def state(self) -> LoggedIn:
        if state := of_kind(self.context.state, LoggedIn):
            return state
        raise StepFailedError("nobody is logged in any more")

    def log_out(self) -> None:
        self.context.do(lambda flow: flow.log_out())
        self._until(lambda: isinstance(self.context.state, SignedOut), "the end of the session")

    # --- the ceremony ------------------------------------------------------------------

    def fill_in(self, payload: Path, label: str) -> None:
        self.controller.new_operation()
        page, form = self.controller.operation, self.controller.operation.sign
        page.choose(form)
        form.key.setCurrentIndex(form.key.findText(label, Qt.MatchFlag.MatchContains))
        page.panel.reason.setText("To practise")
        form.take(payload)
        self._until(page.ask.isEnabled, "the file to be read")

    def ask(self) -> Ceremony:
        before, pages = len(self.state.ceremonies), self.controller
        pages.operation.ask.click()
        self._until(lambda: len(self.state.ceremonies) > before, "the token")
        self._until(lambda: pages.place.currentWidget() is pages.ceremony, "its page")
        return self.state.ceremonies[-1]

    def hand_out(self, folder: Path) -> Path:
        """Copy the token to a folder that stands for a medium, and return its file."""
        self.controller.ceremony.view.hand_out.click()
        asked = self._hand.dialog(self.window, HandOutDialog)
        asked.add_folder(folder)
        before = set(folder.iterdir())
        asked.primary.click()
        self._hand.wait(asked.result_panel.isVisible, "the copy of the token")
        asked.close()
        deed = self.controller.ceremony.board.deed
        token = deed.original if isinstance(deed, Ceremony) else b""
        made = {one for one in folder.iterdir() if one.read_bytes() == token} - before
        if len(made) != 1:
            raise StepFailedError("not exactly one file was handed out")
        return made.pop()

    def see(self, ident: str, counted: int) -> Ceremony:
        watch = self.controller.ceremony.watch
        self._until(
            lambda: len(self.state.ceremony(ident).tally.votes) >= counted,
            "the signed file",
            watch.look,
        )
        self._settle()
        return self.state.ceremony(ident)

    def execute(self, ident: str) -> Ceremony:
        act = self.controller.ceremony.view.act
        if not act.isEnabled():
            raise StepFailedError("the last button is dead")
        act.click()
        self._until(lambda: not self.state.ceremony(ident).is_live, "the cluster's answer")
        self._settle()
        return self.state.ceremony(ident)

    def look_back(self) -> LogBesideJournal:
        page = self.controller.evidence
        self.controller.turn_to(EVIDENCE)
        page.turn_to(LOG_PAGE)
        page.log.embedded.click()
        return self._until(lambda: page.log.beside, "the HSM's log")

    def _settle(self) -> None:
        for top in (self.context, self.window):
            self._hand.settle(top)

    def _until(
        self, until: Callable[[], T | None], what: str, meanwhile: Act = lambda: None
    ) -> T:
        pages = self.controller.connecting, self.controller.operation, self.controller.ceremony

        def holds() -> T | None:
            for page in pages:
                if page.trouble.isVisible():
                    words = safe_text(page.trouble.accessibleName())
                    raise StepFailedError(f"the window says: {words}")
            return until()

        return self._hand.wait(holds, what, meanwhile)


ROSTER = "roster.json"


class ReceiptChecker:
    """A desk of its own, to which files are carried; its folder is not there yet."""

    def __init__(self, context: Path) -> None:
        self._context = context

    def take_keys(self, keys: Mapping[str, Path]) -> Path:
        self._context.mkdir()
        for key in keys.values():
            self._take(key)
        roster = self._context / ROSTER
        roster.write_text(json.dumps({name: key.name for name, key in keys.items()}, indent=1))
        return roster

    def check(self, receipt: Path, payload: Path, needed: int) -> tuple[str, ...]:
        """Do what ``receipt verify`` does, and return who approved both token and operation."""
        roster = read_roster(self._context / ROSTER)
        file, signed = self._take(receipt), self._take(payload)
        _receipt, judged = verify(file, roster, need=needed, payload=signed)
        for bad in (one for one in judged.findings if one.verdict is not Verdict.GOOD):
            raise StepFailedError(f"{bad.check_id}: {bad.words}")
        if judged.sheet_approvers != judged.token_approvers:
            raise StepFailedError("not the same people approved token and sheet")
        return judged.sheet_approvers

    def _take(self, file: Path) -> Path:
        return Path(shutil.copyfile(file, self._context / file.name))


def make_key_on(card: SoftCard, approver: ApproverDriver, hand: WindowDriver) -> str:
    """Make an approver's key on a card by the dialog; return how its fingerprint begins."""
    context = approver.controller.context
    hand.wait(lambda: context.keys_known, "the list of keys")
    approver.controller.at_keys().card.click()
    asked = hand.dialog(approver.window, CardDialog)
    asked.look_by(card.module)  # and not at the cards that this machine has
    hand.wait(lambda: not context.worker.is_busy and asked.make.isVisible(), "the card")
    asked.name.setText(approver.name)
    asked.pin.setText(FACTORY_PIN)
    asked.make.click()
    hand.wait(asked.primary.isEnabled, "the key on the card")
    asked.primary.click()
    hand.wait(lambda: bool(context.inventory.cards), "the key to be taken into use")
    (kept,) = context.inventory.cards
    return f"{kept.fingerprint.hex()[:16]} on a card"
