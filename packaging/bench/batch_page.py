# SPDX-License-Identifier: Apache-2.0
"""Benchmarks the approver's window with a batch of 100 archives and their checksum list.

A pause is the CPU time that the window's thread uses between two ticks of a 1 ms timer, so
other processes do not affect it.
"""

import time
from datetime import UTC, datetime
from hashlib import sha256
from itertools import pairwise
from pathlib import Path

from bench.figures import child, say
from PySide6.QtCore import QTimer
from tooling.sample_approval import Rehearsal
from tooling.sample_operation import add_token, write_operation

from approver_gui.features.rehearsal.ui.window_driver import WindowDriver, offscreen_app
from approver_gui.ui.approver.review.dialogs import SignBatchDialog
from approver_gui.ui.controls.batch_words import FileWordsDialog

FILES = 100
_STEPS = (
    *("opening", "the checksum list", "one file", "back to the batch"),
    *("each file's words", "the passphrase", "signing and the result"),
)


def measure_batch_page(folder: Path) -> None:
    for step, pause_ms in zip(_STEPS, child("batch", folder / "home")[1], strict=True):
        say(f"longest pause with {FILES} files: {step}", f"{pause_ms:.0f} ms", "<= 100 ms")


def _write_batch(drive: Path) -> str:
    """Write the tokens, sheets and archives to one folder, and return the checksum list."""
    folder = drive / f"key-usage-{FILES}-files-app-0123abcd"
    folder.mkdir(parents=True)
    now = datetime.now(UTC)
    lines = []
    for number in range(FILES):
        name = f"app-{number}.bin"
        payload = bytes(range(256)) * 40 + bytes([number])
        request = write_operation(drive.with_name("sender"), name, payload, now)
        add_token(request, now)
        request.unlink()
        for path in list(request.parent.iterdir()):
            path.rename(folder / path.name)
        lines.append(f"{sha256(payload).hexdigest()}  {name}")
    return "\n".join(lines)


def approve_batch(home: Path) -> list[float]:
    """Approve the batch in a window, and return each step's longest pause in milliseconds."""
    driver = WindowDriver(offscreen_app(), patience_ms=600_000)
    home.mkdir()
    drive = home.with_name("drive")
    checksums = _write_batch(drive)
    rehearsal = Rehearsal(driver.app, home, lambda: datetime.now(UTC))
    rehearsal.make_key()
    driver.wait(lambda: rehearsal.controller.preloader.is_finished, "the views to be built")
    page = rehearsal.controller.approve
    ticks = [time.thread_time()]
    timer = QTimer(interval=1)
    timer.timeout.connect(lambda: ticks.append(time.thread_time()))
    timer.start()
    pauses_ms = []

    def finish_step() -> None:
        driver.wait(lambda: not rehearsal.controller.context.worker.is_busy, "the step")
        driver.wait_for_painting()
        ticks.append(time.thread_time())
        pauses_ms.append(1000 * max(after - before for before, after in pairwise(ticks)))
        del ticks[:-1]

    rehearsal.controller.open_files([drive])
    driver.wait(lambda: page.batch is not None, "the batch")
    finish_step()
    view = page.batch_steps.view
    view.checksum.compare_requested.emit(checksums)
    finish_step()
    for button in (view.open, page.queue.back, view.words.each_file):
        button.click()
        finish_step()
    driver.dialog(rehearsal.window, FileWordsDialog).close()
    view.approve.click()
    dialog = driver.dialog(rehearsal.window, SignBatchDialog)
    dialog.signer.username.setText("user2")
    dialog.passphrase.setText(rehearsal.passphrase)
    finish_step()
    dialog.primary.click()
    finish_step()
    if len(page.decisions.results) != FILES:
        raise SystemExit("Not every file was signed.")
    return pauses_ms
