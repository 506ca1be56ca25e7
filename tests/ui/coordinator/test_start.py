# SPDX-License-Identifier: Apache-2.0
"""Tests for the coordinator's first page and the modules that it loads."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from approver_gui.flows.cluster.cluster_connection import to_text
from approver_gui.settings import AppFolders, Settings, save
from approver_gui.ui.coordinator.controller import SETUP

_START = """
import json, sys
from pathlib import Path
from approver_gui import dependencies, launcher
from approver_gui.settings import AppFolders

def opened(window):
    print(json.dumps(sorted(sys.modules)))
    if window.welcome.isVisible():
        window.welcome.connect_button.click()  # before the flows are loaded

def shown(window):
    from PySide6.QtCore import QTimer
    print(window.controller.connecting.isVisible())
    QTimer.singleShot(0, window.close)

places, ports = AppFolders.under(Path(sys.argv[1])), dependencies.real_dependencies()
sys.exit(launcher.open_coordinator(None, places, ports, None, shown, opened=opened))
"""
NOT_FOR_CONNECTING = (
    "Crypto",
    "approver_gui.coins",
    "approver_gui.flows.ceremony.coordinator",
    "approver_gui.flows.ceremony.operations.kinds",
    "approver_gui.features.setup",
    "approver_gui.hsm.requests",
    "approver_gui.payloads",
    "approver_gui.tokens.codec",
    "approver_gui.tokens.sheet",
    "approver_gui.ui.payload.content_view",
    "approver_gui.ui.coordinator.ceremony.page",
    "approver_gui.ui.coordinator.ceremony.operation_page",
    "approver_gui.features.practice.ui",
    "boto3",
    "cryptography",
    "pexpect",
    "zxingcpp",
)
NOT_FOR_WELCOME = (
    *NOT_FOR_CONNECTING,
    "approver_gui.flows.ceremony",
    "approver_gui.hsm",
    "approver_gui.journal",
    "approver_gui.ui.coordinator.controller",
)


@pytest.mark.long
@pytest.mark.linux_only("the coordinator requires Linux")
@pytest.mark.parametrize("is_first_start", [True, False])
def test_first_page_opens_without_importing_the_modules_of_later_pages(
    tmp_path, is_first_start
):
    if not is_first_start:
        settings = Settings().with_connection(f"embedded:{tmp_path / 'cluster'}")
        save(AppFolders.under(tmp_path).settings_file, settings)
    result = subprocess.run(
        [sys.executable, "-c", _START, tmp_path],
        cwd=Path(__file__).parents[3],
        env={**os.environ, "QT_QPA_PLATFORM": "offscreen"},
        capture_output=True,
        text=True,
        timeout=60,
        check=True,
    )
    modules, is_connect_page_shown = result.stdout.splitlines()
    unwanted = NOT_FOR_WELCOME if is_first_start else NOT_FOR_CONNECTING
    assert [name for name in json.loads(modules) if name.startswith(unwanted)] == []
    assert is_connect_page_shown == "True"


def test_welcome_page_leads_to_setup_and_to_connecting(opened):
    welcome = opened.controller.welcome
    assert welcome.practise.isVisible()
    opened.press(welcome.set_up)
    assert opened.window.tabs.currentIndex() == SETUP
    opened.select_page(0)
    opened.press(welcome.connect_button)
    assert opened.controller.connecting.isVisible()


def test_returning_coordinator_skips_the_welcome_page(coordinator_ui):
    context = coordinator_ui.context
    context.settings = context.settings.with_connection(to_text(coordinator_ui.a_connection()))
    page = coordinator_ui.open_window().controller.connecting
    assert page.practise.isVisible()
    coordinator_ui.press(page.connect_button)
    assert page.login.user.hasFocus()


def test_two_windows_fit_side_by_side_on_laptop(opened):
    assert opened.window.minimumSizeHint().width() <= 1366 / 2
