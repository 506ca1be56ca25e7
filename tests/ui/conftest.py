# SPDX-License-Identifier: Apache-2.0
"""Fixtures shared by the UI tests."""

from collections.abc import Callable, Iterator

import pytest
from PySide6.QtCore import QCoreApplication, QEvent, Qt
from PySide6.QtWidgets import QApplication, QWidget
from pytestqt.qtbot import QtBot

from approver_gui.keys.store import Protection
from approver_gui.ui.controls.theme import (
    apply_theme,
    install_translations,
    set_appearance,
    top_windows,
)
from tests.flows.harness import pem_of
from tests.hsm.approvers import key_of
from tests.keys.stand_ins import Clock, secret
from tests.ui.stage import Stage

Approvers = Callable[..., Stage]


@pytest.fixture(scope="session", autouse=True)
def _apply_theme(qapp):
    apply_theme(qapp, "light")


@pytest.fixture(autouse=True)
def _delete_leftover_widgets(qapp):
    """Delete the windows that a test has closed, so that later style changes skip them."""
    earlier = top_windows()
    yield
    for window in top_windows():
        if window.parent() is None and not window.isVisible() and window not in earlier:
            window.deleteLater()
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)


@pytest.fixture(autouse=True)
def _release_mouse(qapp):
    """Check that no mouse button stays pressed, which would affect later tests."""
    yield
    assert qapp.mouseButtons() is Qt.MouseButton.NoButton


@pytest.fixture
def keyless_stage(qtbot, tmp_path) -> Iterator[Stage]:
    stage = Stage(qtbot, tmp_path)
    yield stage
    stage.close()


@pytest.fixture
def stage(qtbot, tmp_path) -> Iterator[Stage]:
    stage = Stage(qtbot, tmp_path, ["user1"])
    yield stage
    stage.close()


@pytest.fixture
def approver(stage: Stage) -> Stage:
    return stage.open_window()


@pytest.fixture
def german(qapp: QApplication) -> Iterator[None]:
    install_translations(qapp, "de")
    yield
    install_translations(qapp, "en")


@pytest.fixture
def dark(qapp: QApplication) -> Iterator[None]:
    set_appearance(qapp, "dark")
    yield
    set_appearance(qapp, "light")


@pytest.fixture
def show[W: QWidget](qtbot: QtBot) -> Callable[[W], W]:
    """Return a function that shows a widget and keeps it alive until the test ends."""

    shown_widgets: list[QWidget] = []  # Qt deletes the children of an unreferenced parent

    def shown(widget: W) -> W:
        shown_widgets.append(widget)
        widget.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose, on=False)
        qtbot.addWidget(widget)
        widget.show()
        return widget

    return shown


@pytest.fixture
def open_approver(qtbot, tmp_path) -> Iterator[Approvers]:
    """Yield a factory for approver windows, each with its own home and key."""
    stages: list[Stage] = []

    def called_in(name: str, clock: Clock | None = None) -> Stage:
        folder = tmp_path / f"machine of {name}"
        folder.mkdir()
        stage = Stage(qtbot, folder, clock=clock)
        stage.store.import_pem(name, pem_of(key_of(name)), None, secret(), Protection.KEYRING)
        stages.append(stage.open_window())
        return stage

    yield called_in
    for stage in stages:
        stage.close()
