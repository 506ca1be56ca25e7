# SPDX-License-Identifier: Apache-2.0
"""Tests for approving a token with only the keyboard, including on small screens."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QFileDialog, QLineEdit, QWidget

from approver_gui.flows.approving.flow import TokenOpened
from approver_gui.flows.approving.states import NoToken, TokenSaved
from approver_gui.ui.approver.review.dialogs import ApproveDialog
from approver_gui.ui.controls.page_stack import TITLE_BAR
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.font_scaling import scaled_font
from tests.ui.stage import Stage

CTRL = Qt.KeyboardModifier.ControlModifier
MOST_TABS = 40


def here(window: QWidget) -> QWidget:
    """Return the focused widget."""
    return window.focusWidget()


def tab_to(window: QWidget, wanted: QWidget) -> None:
    """Press Tab until a widget has the focus."""
    for _ in range(MOST_TABS):
        if here(window) is wanted:
            return
        QTest.keyClick(here(window), Qt.Key.Key_Tab)
    pytest.fail(f"Tab does not reach {wanted}")


def press(window: QWidget, wanted: QWidget) -> None:
    """Go to a button with Tab and press it with Space."""
    tab_to(window, wanted)
    QTest.keyClick(wanted, Qt.Key.Key_Space)


def type_into(window: QWidget, field: QWidget, text: str) -> None:
    """Go to a field with Tab and type into it."""
    tab_to(window, field)
    QTest.keyClicks(field, text)


def open_by_shortcut(approver: Stage, path: Path) -> None:
    """Open a file with Ctrl+O and the file dialog."""

    def name_it(dialog: QFileDialog) -> None:
        field = dialog.findChild(QLineEdit, "fileNameEdit")
        # typing would open a completer popup, which gets no keys offscreen
        field.setText(str(path))
        QTest.keyClick(field, Qt.Key.Key_Return)

    approver.activate()
    approver.when_modal(QFileDialog, name_it)
    QTest.keyClick(approver.window, Qt.Key.Key_O, CTRL)
    approver.settle()
    approver.activate()
    assert isinstance(approver.page.state, TokenOpened)


def out_of_sight(*widgets: QWidget) -> list[str]:
    """Return the widgets that are clipped, scrolled away or outside the window."""
    QApplication.processEvents()
    return [
        f"{widget.accessibleName() or getattr(widget, 'text', str)()}: {widget.geometry()}"
        for widget in widgets
        if widget.visibleRegion().boundingRect() != widget.rect()
        or not widget.window()
        .rect()
        .contains(
            widget.rect().translated(widget.mapTo(widget.window(), widget.rect().topLeft()))
        )
    ]


LAPTOP = {"x": 0, "y": 0, "width": 1366, "height": 768}
SCALED = "APPROVER_TEST_SCALED"
"""Set in a child process that simulates a laptop screen scaled to 150%."""


def _approve_by_keyboard(approver: Stage) -> None:
    open_by_shortcut(approver, approver.write_file())
    window, review = approver.window, approver.page.review
    decisions = (review.reject, review.approve, review.countdown)
    assert out_of_sight(*decisions, here(window)) == []
    _read(window, review.countdown, *decisions)
    press(window, review.approve)
    asked = approver.dialog(ApproveDialog)
    type_into(asked, asked.passphrase, PASSPHRASE)
    assert out_of_sight(asked.passphrase) == []
    type_into(asked, asked.username, "officer1")
    assert out_of_sight(asked.username, asked.cancel, asked.primary) == []
    press(asked, asked.primary)
    approver.settle()
    assert isinstance(approver.page.state, TokenSaved)
    done = approver.page.done
    assert out_of_sight(done.headline, done.next) == []
    press(window, done.next)
    assert isinstance(approver.page.state, NoToken)
    assert out_of_sight(here(window)) == []


def _read(window: QWidget, last: QWidget, *decisions: QWidget) -> None:
    """Tab to a widget, asserting that the top of each focused widget is visible."""
    while here(window) is not last:
        QTest.keyClick(here(window), Qt.Key.Key_Tab)
        assert out_of_sight(*decisions) == []
        seen = here(window).visibleRegion().boundingRect()
        assert seen.top() == 0
        assert seen.height() > 20


@pytest.mark.long
@pytest.mark.parametrize(
    ("size", "scale"),
    [((1024, 700), 1), ((1366, 728), 2), ((800, 560), 1)],
    ids=["old laptop", "doubled letters", "smallest"],
)
def test_keyboard_only_approval_works_in_small_window(stage: Stage, qapp, size, scale):
    with scaled_font(qapp, scale):
        _approve_by_keyboard(stage.open_window(size=size))
        assert stage.window.size().toTuple() == size


@pytest.mark.skipif(SCALED not in os.environ, reason="runs in the process of the test below")
def test_keyboard_only_approval_works_at_default_window_size(stage: Stage, qapp):
    with scaled_font(qapp, 1):
        _approve_by_keyboard(stage.open_window(size=None))
        free, taken = stage.window.screen().availableSize(), stage.window.size()
        assert free.toTuple() == (911, 512)
        assert taken.width() <= free.width()
        assert taken.height() + TITLE_BAR <= free.height()


@pytest.mark.long
def test_keyboard_only_approval_works_on_screen_scaled_to_150_percent(tmp_path: Path):
    screens = tmp_path / "screens.json"
    shape = {"logicalDpi": 96, "logicalBaseDpi": 96, "dpr": 1}
    screens.write_text(json.dumps({"screens": [{"name": "laptop", **LAPTOP, **shape}]}))
    environment = {
        **os.environ,
        SCALED: "1",
        "QT_SCALE_FACTOR": "1.5",
        "QT_QPA_PLATFORM": f"offscreen:configfile={screens}",
    }
    name = f"{__file__}::{test_keyboard_only_approval_works_at_default_window_size.__name__}"
    done = subprocess.run(
        [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", name],
        env=environment,
        cwd=Path(__file__).parents[2],
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout
    assert "1 passed" in done.stdout
