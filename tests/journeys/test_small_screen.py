# SPDX-License-Identifier: Apache-2.0
"""Every page and dialog fits small screens, in either language and with large text."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication

from approver_gui.airgap import Airgap
from approver_gui.ui.controls.widgets import StatusButton
from tests.ui.layout_checks import layout_problems
from tests.ui.scenes import LONG_NAME
from tests.ui.stage import Stage

WIDTH, HEIGHT = 1024, 700


@pytest.mark.long
@pytest.mark.parametrize(
    ("width", "height", "language", "percent"),
    [
        (1024, 600, "en", 100),
        pytest.param(1024, 600, "en", 150, marks=pytest.mark.thorough),
        pytest.param(1024, 600, "de", 100, marks=pytest.mark.thorough),
        (1024, 600, "de", 150),
        (800, 600, "en", 100),
    ],
)
def test_every_page_and_dialog_fits_the_screen(tmp_path, width, height, language, percent):
    """Run the scenes in a child process, because Qt reads the screen's size only at start."""
    screen = {"width": width, "height": height, "logicalDpi": 96, "logicalBaseDpi": 96}
    (tmp_path / "screen.json").write_text(json.dumps({"screens": [{"name": "small"} | screen]}))
    variables = {
        "QT_QPA_PLATFORM": "offscreen:configfile=screen.json",
        "SCENE_LANGUAGE": language,
        "SCENE_PERCENT": str(percent),
    }
    script = Path(__file__).with_name("small_screen_child.py")
    options = [
        "-q",
        "--tb=short",
        "--show-capture=no",
        "--capture=sys",  # so that the C library's reason for an abort is not lost
        "-p",
        "no:cacheprovider",
        "--basetemp=scenes",
    ]
    if width < WIDTH:  # a payment table with earlier amounts scrolls sideways at this width
        options += ["-k", "not test_payments and not has_a_scene"]
    child = subprocess.run(
        [sys.executable, "-m", "pytest", *options, str(script)],
        cwd=tmp_path,
        env=os.environ | variables,
        capture_output=True,
        check=False,
    )
    if child.returncode:
        output = (child.stdout + child.stderr).decode(errors="replace")
        pytest.fail(f"{output}\nThe screenshots are in {tmp_path}", pytrace=False)


def test_review_panels_are_side_by_side_if_wide_and_stacked_if_narrow(approver: Stage):
    approver.open()
    approver.window.resize(1400, 700)
    approver.click(approver.page.review.card.details)
    statements = approver.page.review.statements
    panels = statements.panels
    approver.bot.waitUntil(lambda: len({panel.y() for panel in panels}) == 1)
    assert max(p.width() for p in panels) - min(p.width() for p in panels) <= 1
    assert len({panel.height() for panel in panels}) == 1
    statements.setFixedWidth(400)
    approver.bot.waitUntil(lambda: len({panel.x() for panel in panels}) == 1)
    tops = [panel.y() for panel in panels]
    assert tops == sorted(set(tops))


@pytest.mark.long
def test_long_path_does_not_widen_window(approver: Stage):
    deep = approver.drive / ("d" * 200) / ("e" * 200)
    deep.mkdir(parents=True)
    path = deep / f"{'x' * 200}.json"
    path.write_bytes(approver.write_file(name=LONG_NAME).read_bytes())
    approver.window.open_files([path])
    approver.settle()
    approver.signs_as = "user1"
    approver.approve()
    QApplication.processEvents()
    assert approver.window.size().toTuple() == (WIDTH, HEIGHT)
    assert approver.page.done.where.width() <= WIDTH
    approver.window.open_files([deep / "gone.json"])
    approver.settle()
    assert layout_problems("gone", approver.window) == []
    assert approver.window.size().toTuple() == (WIDTH, HEIGHT)


def test_many_network_interfaces_do_not_widen_window(approver: Stage):
    approver.settle()
    approver.controller._render_network(Airgap(tuple(f"veth{n}" for n in range(40))))
    QApplication.processEvents()
    assert approver.window.width() == WIDTH
    (network,) = [
        p for p in approver.window.findChildren(StatusButton) if p is approver.window.network
    ]
    assert "\u2026" in network.text()
    assert "veth39" in network.accessibleName()
