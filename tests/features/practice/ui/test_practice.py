# SPDX-License-Identifier: Apache-2.0
"""Tests that play the practice samples in the real windows."""

import os
import subprocess
import sys
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest
from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QCloseEvent
from PySide6.QtWidgets import QApplication

from approver_gui.airgap import detect_airgap
from approver_gui.errors import RefusedError
from approver_gui.features.practice.session import PracticeStage
from approver_gui.features.practice.ui.app import PracticeWindows
from approver_gui.features.practice.ui.guide import PracticeEndDialog
from approver_gui.features.practice.ui.lesson import LessonAction
from approver_gui.features.practice.ui.screen import halves
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.ceremony.transactions import finished_transaction
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.journal import JournalEvent
from approver_gui.keys.store import Protection
from approver_gui.settings import Settings
from approver_gui.signing.approval import Decision
from approver_gui.signing.checks import Verdict
from approver_gui.text import SHOWN_WORDS, to_pgp_words
from approver_gui.ui.controls.blocks import ComparisonPhrase
from tests.builders import a_file, a_registration_token
from tests.flows.approving.operation import write_token
from tests.flows.harness import pem_of
from tests.keys.stand_ins import a_key, secret

TIMEOUT_MS = 60_000
CARRIED, TAMPERED, REPLACED, CERTIFICATE, TRANSACTION = range(1, 6)
needs_coordinator = pytest.mark.linux_only("the coordinator requires Linux")


class Player:
    """A user who plays the samples and counts their clicks."""

    def __init__(self, qtbot, folder: Path, *, is_alone: bool, width: int = 1024) -> None:
        self.qtbot, self.clicks = qtbot, 0
        self.practice = PracticeWindows(
            folder,
            Settings(),
            lambda: datetime.now(UTC),
            detect_airgap,
            is_alone=is_alone,
            screen_area=QRect(0, 0, width, 900),
        )
        self.wait(lambda: self.practice.guide)
        self.guide = self.practice.guide
        self.banner, self.page = self.guide.banners[0], self.guide.approver.controller.approve
        self.wait_for_request()

    def wait(self, condition) -> None:
        self.qtbot.waitUntil(lambda: bool(condition()), timeout=TIMEOUT_MS)

    def wait_for_request(self, name: str = "salaries") -> None:
        def is_open() -> bool:
            state = self.page.state
            if not isinstance(state, TokenOpened) or state.attached_sheet is None:
                return False
            return name in state.attached_sheet.file.sheet.payload.name

        self.wait(is_open)

    def reach(self, stage: PracticeStage) -> None:
        self.wait(lambda: self.guide.progress.stage is stage)

    def click(self, button) -> None:
        self.wait(lambda: button.isVisible() and button.isEnabled())
        self.qtbot.mouseClick(button, Qt.MouseButton.LeftButton)
        self.clicks += 1

    def dialog(self):
        self.wait(QApplication.activeModalWidget)
        return QApplication.activeModalWidget()

    @property
    def shown_banner(self):
        return next(banner for banner in self.guide.banners if banner.isVisible())

    def take_step(self, action: LessonAction, button=None) -> None:
        self.wait(lambda: self.guide.step.action is action)
        button = button or self.shown_banner.step
        self.wait(lambda: button.text() == action.label())
        self.click(button)

    def skip_to(self, index: int) -> None:
        for at in range(self.guide.progress.index + 1, index + 1):
            self.click(self.shown_banner.skip)
            self.wait(lambda at=at: self.guide.progress.index == at)
        if not self.practice.session.sample.is_carried:
            self.wait(lambda: self.guide.step.action is LessonAction.WORDS_MATCH)

    def accept(self) -> None:
        self.click(self.page.review.approve)
        self.click(self.dialog().primary)

    def reject(self, button) -> None:
        self.click(button)
        dialog = self.dialog()
        self.qtbot.keyClicks(dialog.reason, "Not what I expected")
        self.click(dialog.primary)
        self.reach(PracticeStage.REJECTED)

    def shown_words(self) -> tuple[str, ...]:
        return to_pgp_words(self.page.state.comparison_digest)[:SHOWN_WORDS]

    def approve_first_sample(self) -> None:
        assert self.page.state.verdict is Verdict.GOOD, self.page.state.findings
        self.click(self.page.review.approve)
        self.click(self.dialog().primary)
        self.reach(PracticeStage.ACCEPTED)
        self.click(self.banner.step)
        self.wait(lambda: isinstance(self.page.state, TokenOpened))
        assert self.page.confirming, self.page.state.findings
        self.click(self.page.confirmation.approve)
        self.wait(lambda: self.practice.session.user.journal.find(JournalEvent.TOKEN_SIGNED))


@pytest.fixture
def alone(qtbot, tmp_path) -> Iterator[Player]:
    player = Player(qtbot, tmp_path, is_alone=True)
    yield player
    player.practice.close()


@pytest.fixture
def both(qtbot, tmp_path) -> Iterator[Player]:
    player = Player(qtbot, tmp_path, is_alone=False)
    yield player
    player.practice.close()


@pytest.mark.long
def test_first_sample_takes_at_most_five_clicks_in_approver_only_practice(alone):
    alone.approve_first_sample()
    assert 1 + alone.clicks <= 5  # Start practice is the first click
    alone.reach(PracticeStage.FINISHED)
    assert "genuine" in alone.banner.text.text()
    assert len(alone.practice.windows) == 1
    assert alone.banner.isAncestorOf(alone.banner.text)
    assert alone.banner.window() is alone.guide.approver


@pytest.mark.long
def test_practice_records_the_computers_interfaces(alone):
    alone.approve_first_sample()
    (entry,) = alone.practice.session.user.journal.find(JournalEvent.TOKEN_SIGNED)
    assert detect_airgap().journal_facts.items() <= entry.facts.items()


@pytest.mark.long
def test_rejecting_the_tampered_sample_explains_the_changed_account(alone):
    alone.skip_to(TAMPERED)
    assert alone.page.state.verdict is Verdict.DOUBT
    alone.reject(alone.page.review.reject)
    assert "You caught it. The account of Placeholder" in alone.banner.text.text()


@pytest.mark.long
def test_accepting_the_tampered_sample_is_a_mistake_that_can_be_repeated(alone):
    alone.skip_to(TAMPERED)
    user, opened = alone.practice.session.user, alone.page.state
    decision = Decision(user.name, user.name, "crypto-user", "It looked right to me")
    signed = user.flow.approve(opened, decision, user.passphrase(), keep_unlocked=False)
    user.flow.save(signed, user.flow.propose_path(opened, user.name))
    alone.reach(PracticeStage.ACCEPTED)
    assert alone.banner.property("panel") == "stop"
    assert "would have been paid to a fraudster" in alone.banner.text.text()
    alone.take_step(LessonAction.RETRY)
    alone.wait(lambda: alone.guide.step.action is LessonAction.WORDS_MATCH)
    concerns = [
        [f.check_id for f in state.findings if f.verdict is not Verdict.GOOD]
        for state in (opened, alone.page.state)
    ]
    assert concerns[0] == concerns[1]
    alone.reject(alone.page.review.reject)
    assert alone.banner.property("panel") == "good"


@pytest.mark.long
def test_wrong_answer_about_matching_words_is_corrected(alone):
    assert " \u00b7 ".join(alone.shown_words()) in alone.banner.message_label.text()
    assert "simulates the coordinator" in alone.banner.note.text()
    alone.click(alone.banner.other)
    assert alone.banner.text.text().startswith("Look again")
    alone.take_step(LessonAction.WORDS_MATCH)
    assert alone.banner.text.text().startswith("Correct")


@pytest.mark.long
def test_accepting_the_replaced_request_is_a_mistake(alone):
    alone.skip_to(REPLACED)
    assert alone.page.state.verdict is Verdict.GOOD, alone.page.state.findings
    alone.take_step(LessonAction.WORDS_MATCH)
    assert "Look again: the words differ" in alone.banner.text.text()
    alone.accept()
    alone.take_step(LessonAction.RETRY, alone.page.done.next)
    alone.take_step(LessonAction.WORDS_MATCH)


@pytest.mark.long
@needs_coordinator
def test_windows_side_by_side_show_different_words_only_for_the_replaced_request(
    qtbot, tmp_path
):
    player = Player(qtbot, tmp_path, is_alone=False, width=1920)
    coordinator, approver = player.practice.windows

    def coordinator_words() -> list[tuple[str, ...]]:
        return [p.words for p in coordinator.findChildren(ComparisonPhrase) if p.isVisible()]

    try:
        assert coordinator.isVisible()
        assert approver.isVisible()
        assert not coordinator.frameGeometry().intersects(approver.frameGeometry())
        player.wait(lambda: coordinator_words() == [player.shown_words()])
        assert player.banner.message_label.isHidden()
        player.skip_to(REPLACED)
        player.wait(lambda: coordinator_words() == [player.guide.progress.words])
        assert player.shown_words() != player.guide.progress.words
        player.click(player.banner.other)
        player.reject(player.banner.step)
        assert "You caught it" in player.banner.text.text()
    finally:
        player.practice.close()


@pytest.mark.parametrize(
    ("width", "platform", "count"), [(1920, "xcb", 2), (1024, "xcb", 0), (1920, "wayland", 0)]
)
def test_windows_take_turns_if_they_cannot_be_placed(qapp, width, platform, count):
    assert len(halves(QRect(0, 0, width, 600), platform)) == count


@pytest.mark.long
@pytest.mark.parametrize("mode", ["alone", pytest.param("both", marks=needs_coordinator)])
def test_request_and_reply_are_carried_on_the_practice_drive(request, mode):
    player = request.getfixturevalue(mode)
    session = player.practice.session
    player.skip_to(CARRIED)
    player.reach(PracticeStage.COPY)
    player.take_step(LessonAction.COPY)
    player.reach(PracticeStage.CARRY_REQUEST)
    assert not player.guide.approver.controller.context.drives()
    player.take_step(LessonAction.CARRY_REQUEST)
    player.wait(lambda: any(row.open.isVisible() for row in player.page.blank.requests.rows))
    assert player.guide.step.action is LessonAction.OPEN
    player.click(
        next(r.open for r in player.page.blank.requests.rows if "SHA256" in r.name.text())
    )
    player.take_step(LessonAction.WORDS_MATCH)
    assert player.shown_words() == player.guide.progress.words
    player.accept()
    player.reach(PracticeStage.CARRY_REPLY)
    (reply,) = session.drive.at_approver.glob("key-usage-*/*.alex.signed*")
    if mode == "both":
        replies = len(session.request.request.signatures)
    player.take_step(LessonAction.CARRY_REPLY, player.page.done.next)
    player.reach(PracticeStage.ACCEPTED)
    assert not reply.exists()
    if mode == "both":
        assert len(session.request.request.signatures) == replies + 1
    assert [window.isVisible() for window in player.practice.windows].count(True) == 1
    player.take_step(LessonAction.GET_TOKEN)
    player.wait(lambda: player.page.confirming)
    assert player.shown_words() == player.guide.progress.words


@pytest.mark.long
def test_ending_practice_suggests_the_next_steps(alone):
    alone.click(alone.banner.end)
    alone.click(alone.dialog().cancel)
    QApplication.sendEvent(alone.guide.approver.windowHandle(), QCloseEvent())  # the title bar
    dialog = alone.dialog()
    assert alone.guide.approver.isVisible()
    assert isinstance(dialog, PracticeEndDialog)
    with alone.qtbot.waitSignal(alone.practice.closed):
        alone.click(dialog.primary)


@pytest.mark.long
@needs_coordinator
def test_practice_with_both_roles_ends_with_a_receipt_and_refuses_other_clusters(
    both, tmp_path
):
    assert [w.windowTitle().startswith("Practice") for w in both.practice.windows] == [True] * 2
    assert both.guide.coordinator.cluster.text().count("rehearsal") == 1
    both.approve_first_sample()
    assert 1 + both.clicks <= 5  # Start practice is the first click
    both.reach(PracticeStage.APPROVED)
    both.click(both.guide.banners[1].step)
    both.reach(PracticeStage.FINISHED)
    both.wait(lambda: both.page.match)
    ceremony = both.practice.session.ceremony
    assert ceremony.operation_id in both.page.queue.operation_id.text()
    times = both.guide.controller.ceremony.page_state.event_log(ceremony.id).approved_at
    assert ceremony.requested_at <= times["robin"] < times["alex"]
    both.take_step(LessonAction.NEXT, both.page.receipt.next)
    both.reach(PracticeStage.COPY)
    with pytest.raises(RefusedError, match="only its own cluster"):
        both.practice.session.open_hsm(Embedded(tmp_path / "other.cluster"))


@pytest.mark.long
@needs_coordinator
def test_certificate_sample_is_signed_after_a_payment_sample(both):
    both.approve_first_sample()
    both.reach(PracticeStage.APPROVED)
    both.click(both.guide.banners[1].step)
    both.reach(PracticeStage.FINISHED)
    both.wait(lambda: both.page.match)
    both.take_step(LessonAction.NEXT)
    both.reach(PracticeStage.COPY)
    both.skip_to(CERTIFICATE)
    headline = both.page.review.summary.headline.text()
    assert headline.endswith("can issue only end-entity certificates under example.com")
    both.approve_first_sample()
    both.reach(PracticeStage.APPROVED)
    both.click(both.guide.banners[1].step)
    both.reach(PracticeStage.FINISHED)


@pytest.mark.long
def test_practice_adds_no_key_by_any_route(alone, tmp_path):
    controller, path = alone.guide.approver.controller, tmp_path / "real.key"
    manager, protection = controller.context.manager, Protection.PASSPHRASE_ONLY
    path.write_bytes(pem_of(a_key()))
    for add in (
        lambda: manager.create("real", secret(), protection),
        lambda: manager.import_key("real", path, None, secret(), protection),
        lambda: manager.restore(path, secret(), secret(), None, protection),
        lambda: manager.make_on_card(None, "real", secret()),
        lambda: manager.use_card(None),
        lambda: controller.context.approving.open(path),
    ):
        with pytest.raises(RefusedError, match="Cannot add keys in practice"):
            add()
    keys = controller.at_keys()
    assert "deleted on exit" in keys.notice.message_label.text()
    assert not any(b.isEnabled() for b in (keys.new, keys.load, keys.restore, keys.card))
    for action in (keys.make_key, keys.import_key, keys.restore_key, keys.use_card):
        action()
        assert keys.message_bar.isVisible()
        assert QApplication.activeModalWidget() is None
    assert [key.name for key in manager.inventory().key_infos] == ["alex"]


@pytest.mark.long
@pytest.mark.parametrize("mode", ["alone", pytest.param("both", marks=needs_coordinator)])
def test_practice_refuses_real_files_even_in_its_own_folder(request, mode):
    player = request.getfixturevalue(mode)
    folder, flow = (
        player.practice.session.exchange,
        player.guide.approver.controller.context.approving,
    )
    registration = folder / "registration.json"
    registration.write_bytes(a_file(a_registration_token()))
    for path in (write_token(folder), folder / "request.sheet.json", registration):
        with pytest.raises(RefusedError, match="not part of the practice"):
            flow.open(path)
    player.page.open_files([registration])
    player.wait(player.page.message_bar.isVisible)
    assert not isinstance(player.page.state, TokenOpened)


def accept_transaction(player: Player) -> None:
    """Skip to the last sample, tick its new payee, accept it and confirm its token."""
    player.skip_to(TRANSACTION)
    review, opened = player.page.review, player.page.state
    assert review.headline.text().startswith("Pay 12,500 USDC to\n0x")
    assert [f.check_id for f in opened.findings if f.verdict is not Verdict.GOOD] == ["X13"]
    review.content.table.rows.toggle(0)
    player.click(review.approve)
    player.click(player.dialog().primary)
    player.reach(PracticeStage.ACCEPTED)
    player.click(player.banner.step)
    player.wait(lambda: player.page.confirming)
    player.click(player.page.confirmation.approve)


@pytest.mark.long
def test_sample_transaction_can_be_confirmed_in_approver_only_practice(alone):
    accept_transaction(alone)
    alone.reach(PracticeStage.FINISHED)
    assert "confirm every character of a new address" in alone.banner.text.text()


@pytest.mark.long
@needs_coordinator
def test_transaction_is_signed_by_the_wallet_key_and_its_receipt_matches(both):
    accept_transaction(both)
    both.reach(PracticeStage.APPROVED)
    both.click(both.guide.banners[1].step)
    both.reach(PracticeStage.FINISHED)
    both.wait(lambda: both.page.match)
    assert both.page.match.verdict is Verdict.GOOD
    assert both.guide.controller.ceremony.page_state.batch.transaction
    ceremony = both.practice.session.ceremony
    assert ceremony.operation.key.label == "practice-wallet"
    signed = finished_transaction(ceremony.operation, [ceremony])
    assert len(bytes.fromhex(signed.data.decode().removeprefix("0x"))) == 65


_RUN_UNTIL_OPEN = """
import os, sys
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QLabel, QMainWindow
from approver_gui import dependencies, launcher, no_network
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.settings import AppFolders
from approver_gui.features.practice.ui.first_lesson import FirstLessonGuide

if sys.argv[1] == "1":
    for missing_on_windows in ("pexpect", "ptyprocess", "Crypto", "jeepney", "secretstorage"):
        sys.modules[missing_on_windows] = None

def shown(window):
    def close():
        if not isinstance(window.controller.approve.state, TokenOpened):
            return
        if window.controller.approve.state.attached_sheet is None:
            QTimer.singleShot(0, window.findChild(FirstLessonGuide).banners[window].skip.click)
            return
        windows = [w for w in QApplication.topLevelWidgets() if isinstance(w, QMainWindow)]
        notes = " ".join(label.text() for label in window.findChildren(QLabel))
        assert ("needs pycryptodome" in notes) == (sys.argv[1] == "1")
        print(len(windows), no_network.is_given_up(), "approver_gui.coins" in sys.modules)
        QTimer.singleShot(0, window.close)

    window.controller.approve.state_changed.connect(close)

places = AppFolders.from_environment(os.environ)
sys.exit(launcher.open_practice(places, dependencies.real_dependencies(), shown))
"""


@pytest.mark.long
@needs_coordinator
@pytest.mark.parametrize("windows", ["1", "2"])
def test_practice_is_offline_and_leaves_no_files(tmp_path, windows):
    home, temporary = tmp_path / "home", tmp_path / "tmp"
    home.mkdir()
    temporary.mkdir()
    environ = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
    environ |= {"HOME": str(home), "TMPDIR": str(temporary), "XDG_CACHE_HOME": str(tmp_path)}
    environ["XDG_RUNTIME_DIR"] = str(tmp_path)
    result = subprocess.run(
        [sys.executable, "-c", _RUN_UNTIL_OPEN, windows],
        env=environ,
        cwd=Path(__file__).parents[4],
        capture_output=True,
        text=True,
        timeout=TIMEOUT_MS / 1000,
        check=False,
    )
    assert (result.returncode, result.stdout) == (0, f"{windows} True False\n"), result.stderr
    assert [*home.rglob("*"), *temporary.rglob("*")] == []
