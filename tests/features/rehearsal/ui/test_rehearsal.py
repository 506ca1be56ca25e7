# SPDX-License-Identifier: Apache-2.0
"""Tests for waiting, timeouts and errors in the rehearsal's window drivers."""

import json
import signal
import sys
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from itertools import chain

import pytest
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QDialog, QWidget

from approver_gui.cli.signals import SignalHandler, StoppedError
from approver_gui.errors import FileAccessError
from approver_gui.features.rehearsal.ui.drivers import (
    ApproverDriver,
    CoordinatorDriver,
    ReceiptChecker,
    RehearsalFiles,
)
from approver_gui.features.rehearsal.ui.steps import collecting_exceptions, play, played
from approver_gui.features.rehearsal.ui.window_driver import (
    StepFailedError,
    WindowDriver,
    dispose,
    offscreen_app,
)
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.rehearsal.rehearsal_cluster import RehearsalStep
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.tool_host import ToolCommandLine
from approver_gui.keys.store import KeyStore
from approver_gui.signing.key_file import Secret
from approver_gui.text import say
from approver_gui.ui.controls.theme import top_windows
from approver_gui.ui.controls.worker import Worker
from tests.builders import a_file, a_service_token
from tests.flows.receipts.sample_receipt import SAMPLE_FOLDER, SAMPLE_PAYLOAD
from tests.keys.stand_ins import FAST_ARGON2, raise_no_keyring


def now() -> datetime:
    return datetime.now(UTC)


FILES = RehearsalFiles(
    lambda folder: KeyStore(folder, raise_no_keyring, now, FAST_ARGON2), now, cost=FAST_ARGON2
)

# --- Waiting ---


@pytest.fixture
def driver(qapp, tmp_path):
    assert offscreen_app() is qapp
    return WindowDriver(qapp, tmp_path)


@pytest.fixture
def impatient_driver(qapp):
    return WindowDriver(qapp, patience_ms=50)


@pytest.fixture
def window(qtbot):
    window = QWidget()
    qtbot.addWidget(window)
    return window


def test_wait_returns_when_condition_holds_and_times_out_with_message(
    driver, impatient_driver, window
):
    done: list[int] = []
    assert driver.wait(lambda: len(done) == 3 and "spring", "spring", lambda: done.append(1))
    Worker(window).run(lambda: 4, done.append, pytest.fail)
    driver.settle(window)
    assert done == [1, 1, 1, 4]
    with pytest.raises(StepFailedError, match="timed out waiting for spring"):
        impatient_driver.wait(lambda: False, "spring")


def test_worker_crash_ends_the_wait(driver, window):
    worker = Worker(window)
    driver.watch(window)
    worker.run(lambda: 1 // 0, pytest.fail, pytest.fail)
    with pytest.raises(StepFailedError, match="ZeroDivisionError"):
        driver.wait(lambda: False, "anything")


def test_driver_finds_only_open_dialogs(driver, impatient_driver, window):
    dialog = QDialog(window)
    with pytest.raises(StepFailedError, match="QDialog to open"):
        impatient_driver.dialog(window, QDialog)
    dialog.open()
    assert driver.dialog(window, QDialog) is dialog


@pytest.mark.long
def test_screenshots_are_saved_only_if_there_is_a_folder(qapp, driver, window):
    driver.picture("empty", window)
    (picture,) = driver.out.glob("*.png")
    assert picture.name == "empty-light.png"
    assert picture.stat().st_size
    without_place = WindowDriver(qapp)
    without_place.picture("other", window)
    assert [*driver.out.glob("*.png")] == [picture]
    with pytest.raises(StepFailedError, match="cannot write the screenshot"):
        WindowDriver(qapp, driver.out / "nowhere").picture("empty", window)


def test_dispose_deletes_the_window(qapp):
    window = QWidget()
    window.setObjectName("to be put away")
    window.show()
    dispose(window)
    names = {top.objectName() for top in top_windows()}
    assert "to be put away" not in names


# --- Approver, coordinator and auditor ---


@pytest.mark.long
def test_approver_driver_raises_an_error_for_an_invalid_token(driver, tmp_path):
    secret = Secret("lamp orbit cactus")
    edited = a_file(a_service_token(service="user")).replace(b'"user"', b'"quorum"', 1)
    edited_file, other = tmp_path / "edited.json", tmp_path / "no.json"
    edited_file.write_bytes(edited)
    other.write_bytes(b"nothing")
    with closing(ApproverDriver(driver, "user2", tmp_path / "home", FILES, secret)) as approver:
        assert len(approver.make_key()) == 16
        for path, message in ((edited_file, "T4"), (other, "could not be opened")):
            with pytest.raises(StepFailedError, match=message):
                approver.open(path)


def test_coordinator_driver_raises_errors_shown_by_window(driver, tmp_path):
    nothing = CloudhsmCli(ToolCommandLine((str(tmp_path / "no-tool"),)))
    home, cluster_file = tmp_path / "home", tmp_path / "cluster"
    cluster_file.touch()
    coordinator = CoordinatorDriver(driver, home, open_hsm=lambda _to: nothing, clock=now)
    with closing(coordinator) as custodian:
        with pytest.raises(StepFailedError, match="no longer logged in"):
            _ = custodian.state
        with pytest.raises(StepFailedError, match="the window shows an error"):
            custodian.connect(Embedded(cluster_file))


def test_receipt_checker_needs_only_public_keys(tmp_path):
    auditor = ReceiptChecker(tmp_path / "desk")
    keys = {name: SAMPLE_FOLDER / f"{name}.pem" for name in ("user2", "user3")}
    roster = json.loads(auditor.take_keys(keys).read_text())
    assert roster == json.loads((SAMPLE_FOLDER / "roster.json").read_text())
    receipt = SAMPLE_FOLDER / "receipt.json"
    assert auditor.check(receipt, SAMPLE_PAYLOAD, 2) == ("user2", "user3")
    other = tmp_path / SAMPLE_PAYLOAD.name
    other.write_bytes(SAMPLE_PAYLOAD.read_bytes().replace(b"42", b"43"))
    with pytest.raises(StepFailedError, match=r"^Q3: The file is not the one"):
        auditor.check(receipt, other, 2)
    fields = json.loads(receipt.read_text())
    fields["sheet"]["signatures"].pop()
    partial = tmp_path / "partial.json"
    partial.write_text(json.dumps(fields))
    with pytest.raises(StepFailedError, match="have different approvers"):
        auditor.check(partial, SAMPLE_PAYLOAD, 1)


# --- Steps ---


def test_failed_step_is_reported_and_ends_rehearsal(qapp, tmp_path):
    def script(error: Exception) -> Iterator[str]:
        yield from ("step 1", "well", "step 2")
        raise error

    full = FileAccessError(say("The stick is full"), say("It is."), say("Take another."))
    reported: list[RehearsalStep] = []
    for error, message in (
        (full, "The stick is full: It is."),
        (StepFailedError("it did not hold"), "it did not hold"),
    ):
        whole = chain(script(error), ["step 3", "never tried"])
        steps = [
            RehearsalStep(1, "step 1", "well", holds=True),
            RehearsalStep(2, "step 2", message, holds=False),
        ]
        assert list(played(whole, reported.append)) == reported[-2:] == steps
    (tmp_path / "registrations").mkdir()  # the first step creates this folder
    (only,) = play(tmp_path, None, FILES, reported.append)
    assert (only.title, only.holds) == ("create an uninitialised embedded cluster", False)
    assert "File exists" in only.message


def test_exception_in_slot_is_recorded_and_printed(monkeypatch):
    printed, bugs = list[object](), list[BaseException]()
    hook = lambda _kind, bug, _trace: printed.append(bug)  # noqa: E731
    monkeypatch.setattr(sys, "excepthook", hook)
    bug = ZeroDivisionError("in a slot")
    with collecting_exceptions(bugs):
        sys.excepthook(ZeroDivisionError, bug, None)
    assert bugs == printed == [bug]
    assert sys.excepthook is hook


def test_signal_inside_a_slot_ends_the_wait_without_an_unexpected_exception(qapp):
    stops = SignalHandler()
    driver = WindowDriver(qapp, raise_if_stopped=stops.raise_if_stopped)
    QTimer.singleShot(0, lambda: signal.raise_signal(signal.SIGINT))
    with stops.installed(), stops.uninterrupted(), pytest.raises(StoppedError):
        driver.wait(lambda: False, "nothing")
