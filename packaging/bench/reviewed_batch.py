# SPDX-License-Identifier: Apache-2.0
"""Benchmarks the coordinator's window from a reviewed batch's tokens to *Save*.

The window runs on the embedded cluster, and watches a folder for the replies. The CPU time is
that of its process, without the approvers' signing. A pause is the CPU time that the window's
thread uses between two ticks of a 1 ms timer.
"""

import os
import sys
import time
import traceback
from collections.abc import Callable
from dataclasses import replace
from itertools import pairwise
from pathlib import Path
from typing import NoReturn

from bench.cluster import PAYLOAD, WORD, BenchCluster
from bench.figures import child, say
from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QWidget

from approver_gui import dependencies, launcher
from approver_gui.features.rehearsal.ui.window_driver import WindowDriver, offscreen_app
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import Ceremony, Connected, LoggedIn, ReadyToExecute
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.payload import of_data
from approver_gui.flows.ceremony.reviews.store import StoredRequest
from approver_gui.flows.cluster.cluster_connection import Embedded, to_text
from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.flows.rehearsal.rehearsal_cluster import LABEL, USERS
from approver_gui.hsm.types import KeyClass, Role
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.keys.team.signers import signature_over
from approver_gui.settings import AppFolders
from approver_gui.signing.token_file import Approval
from approver_gui.tokens import codec, operation_file
from approver_gui.tokens.mechanisms import Hash, Mechanism
from approver_gui.ui.coordinator.ceremony.dialogs import SaveBatchDialog
from approver_gui.ui.coordinator.ceremony.request_view import RequestTokenDialog
from approver_gui.ui.coordinator.controller import CoordinatorController

FEW, MANY = 10, 100
_STEPS = ("requesting the tokens", "reading the replies", "signing", "saving")


def measure_reviewed_batch(folder: Path) -> None:
    few, many = (child("reviewed", folder / str(count))[1] for count in (FEW, MANY))
    steps = len(_STEPS)
    ratio = sum(many[:steps]) / sum(few[:steps])
    say(f"CPU time for a reviewed file among {MANY} / among {FEW}", f"{ratio:.2f}", "<= 1.5")
    for at, step in enumerate(_STEPS):
        say(f"  {step}, for each file", f"{many[at]:.0f} ms / {few[at]:.0f} ms")
        say("    longest pause", f"{many[steps + at]:.0f} ms", "<= 100 ms")


class _ReviewedBatch:
    """A coordinator's window with as many reviewed files as the name of ``folder`` says."""

    def __init__(self, folder: Path, bench: BenchCluster, top: QWidget) -> None:
        self._driver = WindowDriver(offscreen_app(), patience_ms=600_000)
        self._folder = folder
        self._count = int(folder.name)
        self._bench = bench
        self._top = top
        (self._pages,) = top.findChildren(CoordinatorController)
        self._context = self._pages.context
        self._ticks: list[float] = []
        self._timer = QTimer(interval=1)
        self._timer.timeout.connect(lambda: self._ticks.append(time.thread_time()))

    def run(self) -> list[float]:
        """Return each step's CPU time for one file, and then its longest pause, in ms."""
        self._log_in()
        self._send_for_review()
        self._timer.start()
        tokens = self._timed(self._request_tokens)
        replies = self._write_replies()
        reading = self._timed(lambda: self._read_replies(replies))
        steps = tokens, reading, self._timed(self._sign), self._timed(self._save)
        return [figure for figures in zip(*steps, strict=True) for figure in figures]

    def _timed(self, step: Callable[[], object]) -> tuple[float, float]:
        self._ticks = [time.thread_time()]
        begun = time.process_time()
        step()
        self._driver.settle(self._top)
        self._driver.wait_for_painting()
        pause_s = max(after - before for before, after in pairwise(self._ticks))
        return 1000 * (time.process_time() - begun) / self._count, 1000 * pause_s

    def _wait(self, is_done: Callable[[], object]) -> None:
        self._driver.wait(is_done, "the next step")

    def _log_in(self) -> None:
        self._wait(lambda: self._pages.preloader.is_finished)
        self._wait(lambda: isinstance(self._context.state, Connected))
        connecting = self._pages.connecting
        users = connecting.login.user
        users.setCurrentIndex(users.findText(USERS[0], Qt.MatchFlag.MatchStartsWith))
        connecting.login.password.setText(WORD)
        self._wait(connecting.log_in.isEnabled)
        connecting.log_in.click()
        self._wait(lambda: isinstance(self._context.state, LoggedIn))

    def _send_for_review(self) -> None:
        def create(flow: CoordinatorFlow) -> tuple[StoredRequest, ...]:
            keys = self._bench.keys.items()
            users = tuple(
                RosterUser(name, Role.CRYPTO_USER, name, it.public) for name, it in keys
            )
            self._context.roster_file.load()
            self._context.roster_file.save(Roster(users), {user.user_id for user in users})
            (key,) = (
                KeyName(it.reference, it.label)
                for it in flow.reload_roster().cluster_state.keys
                if (it.label, it.key_class) == (LABEL, KeyClass.PRIVATE)
            )
            payloads = (
                of_data(f"{n}.bin", PAYLOAD + bytes([n]), Mechanism.RSA_PKCS, Hash.SHA256)
                for n in range(self._count)
            )
            return self._context.reviews.create(flow, [SignPayload(key, it) for it in payloads])

        (drive := self._folder / "drive").mkdir()
        page = self._pages.ceremony
        page.watch.choose(drive)
        self._context.do(create, self._pages.show_request)
        self._wait(lambda: len([*drive.glob("*/*.request.json")]) == self._count)
        self._driver.settle(self._top)

    def _live(self) -> tuple[Ceremony, ...]:
        state = self._context.state
        return state.live() if isinstance(state, LoggedIn) else ()

    def _request_tokens(self) -> None:
        page = self._pages.ceremony
        page.review.request_selected()
        self._driver.dialog(self._top, RequestTokenDialog).primary.click()
        self._wait(lambda: len(self._live()) == self._count)
        self._wait(
            lambda: all(it.id in page.hand_over.copied_ids() for it in self._live()[-1:])
        )

    def _write_replies(self) -> Path:
        """Save two approvers' replies in a folder that is not watched, and return it."""
        (replies := self._folder / "replies").mkdir()
        for ceremony in self._live():
            for name in USERS[1:3]:
                key = self._bench.keys[name]
                approval = Approval(name, Role.CRYPTO_USER, key.sign(ceremony.token.digest))
                token = replace(ceremony.token, approvals=(approval,))
                signature = signature_over(key, operation_file.encoding(ceremony.sheet.body))
                sheet = operation_file.in_envelope(ceremony.sheet.body, (signature,))
                stem = f"{ceremony.operation_id}-token-1.{name}.signed"
                (replies / f"{stem}.json").write_bytes(codec.dump(token))
                (replies / f"{stem}.sheet.json").write_bytes(sheet)
        return replies

    def _read_replies(self, replies: Path) -> None:
        (folder,) = (self._folder / "drive").glob("*/")
        for path in [*replies.iterdir()]:
            path.rename(folder / path.name)
        self._wait(lambda: all(isinstance(it.stage, ReadyToExecute) for it in self._live()))

    def _sign(self) -> None:
        self._pages.ceremony.execution.execute_batch()
        self._wait(lambda: not self._live())
        self._wait(lambda: not self._pages.ceremony.page_state.stepping)

    def _save(self) -> None:
        (results := self._folder / "results").mkdir()
        self._pages.ceremony.saver.save_batch()
        dialog = self._driver.dialog(self._top, SaveBatchDialog)
        dialog.add_folder(results)
        dialog.primary.click()
        self._wait(lambda: not self._pages.ceremony.unsaved())


def _fail(_kind: object, error: BaseException, _trace: object) -> None:
    traceback.print_exception(error)
    os._exit(1)


def sign_reviewed_batch(folder: Path, end: Callable[..., NoReturn]) -> None:
    """Run the benchmark in this process, and pass its figures to ``end``."""
    bench = BenchCluster(folder)

    def shown(top: QWidget) -> None:
        sys.excepthook = _fail  # The crash dialog would wait for a user.
        QTimer.singleShot(0, lambda: end(*_ReviewedBatch(folder, bench, top).run()))

    places = AppFolders.under(folder / "home")
    connection = to_text(Embedded(bench.file))
    launcher.open_coordinator(connection, places, dependencies.real_dependencies(), None, shown)
