# SPDX-License-Identifier: Apache-2.0
"""The notice that an action is waiting for a slow drive."""

from threading import Event

import pytest
from PySide6.QtWidgets import QLabel, QWidget

from approver_gui.flows.folder_timeout import in_folder
from approver_gui.ui.controls.notices import run_with_notice
from approver_gui.ui.controls.worker import Timer


@pytest.mark.long
def test_notice_is_shown_for_a_hidden_window_until_the_drive_responds(qtbot, tmp_path):
    qtbot.addWidget(window := QWidget())
    responds = Event()

    def is_shown() -> bool:
        labels = window.findChildren(QLabel)
        return any(it.isVisible() and "Waiting for" in it.text() for it in labels)

    Timer(window, 10, lambda: is_shown() and responds.set()).start()
    assert run_with_notice(lambda: in_folder(tmp_path, responds.wait), "Backup", window)
    assert not is_shown()
