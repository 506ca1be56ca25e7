# SPDX-License-Identifier: Apache-2.0
"""Tests for the progress that dev.py shows while pip runs."""

import io

from tooling.pip_progress import LOG_INTERVAL_S, PipProgress

PIP_OUTPUT = (
    "Collecting pyside6-essentials==6.9.0 (from -r requirements.lock (line 3))\n",
    "  Downloading pyside6_essentials-6.9.0-cp39-abi3-manylinux_2_28_x86_64.whl (84.6 MB)\n",
    "Saved ./build/wheels/pyside6_essentials-6.9.0-cp39-abi3-manylinux_2_28_x86_64.whl\n",
    "Installing collected packages: pyside6-essentials\n",
)


class TerminalOutput(io.StringIO):
    def isatty(self) -> bool:
        return True


def test_log_gets_one_plain_line_for_each_activity():
    log = io.StringIO()
    PipProgress(log).follow(PIP_OUTPUT)
    assert [line.partition(" s  ")[2] for line in log.getvalue().split("\n")[:-1]] == [
        "looking up pyside6-essentials",
        "downloading pyside6_essentials (84.6 MB)",
        "unpacking the packages",
    ]


def test_log_repeats_a_long_activity_at_intervals():
    log = io.StringIO()
    progress = PipProgress(log)
    progress.update(PIP_OUTPUT[1], 0)
    for second in range(1, 2 * LOG_INTERVAL_S + 1):
        progress.update("", second)
    assert log.getvalue().count("downloading") == 3


def test_terminal_gets_one_line_that_is_cleared_at_the_end():
    terminal = TerminalOutput()
    PipProgress(terminal).follow(PIP_OUTPUT)
    assert "downloading pyside6_essentials" in terminal.getvalue()
    assert "\n" not in terminal.getvalue()
    assert terminal.getvalue().endswith("\r\x1b[K")
