# SPDX-License-Identifier: Apache-2.0
"""Tests for the messages about missing packages, libraries and displays."""

import io
import re
import sys
import tomllib

import pytest

from approver_gui.cli.exit_codes import crash_report
from approver_gui.cli.missing_packages import (
    _PACKAGES,
    QT_LIBRARIES,
    X11_LIBRARIES,
    all_missing,
    extra_missing,
    has_screen,
    install_line,
    named_missing,
    pip_line,
)
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import HsmUnreachableError, NotInstalledError
from approver_gui.system import pip_command
from tests.cli.console import ROOT, fail_on_prompt

LACKING = ("libxcb-cursor.so.0", "libEGL.so.1")


@pytest.mark.linux_only("Windows always has a screen")
def test_missing_display_suggests_command_line(monkeypatch):
    terminal = Terminal(io.StringIO(), io.StringIO(), fail_on_prompt, fail_on_prompt)
    for name in ("DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM"):
        assert has_screen(terminal, {name: "x"})
    assert not has_screen(terminal, {"DISPLAY": ""})
    assert "Use a command instead" in terminal.err.getvalue()
    monkeypatch.setattr(sys, "platform", "darwin")
    assert has_screen(terminal, {})


def test_only_import_errors_of_known_dependencies_are_reported_as_missing_packages():
    assert isinstance(extra_missing(ModuleNotFoundError(name="pexpect")), HsmUnreachableError)
    library = f"{LACKING[0]}: cannot open shared object file: No such file or directory"
    missing = extra_missing(ImportError(library))
    assert isinstance(missing, NotInstalledError)
    assert LACKING[0] in str(missing)
    for bug in (ModuleNotFoundError(name="something"), ImportError("cannot import name 'x'")):
        assert extra_missing(bug) is bug
    assert named_missing(str(bug)) == ""
    error = ModuleNotFoundError(name="boto3")
    assert pip_command("boto3") in str(extra_missing(error, is_packaged=False))
    assert "pip" not in str(extra_missing(error, is_packaged=True))


def test_crash_report_handles_exception_raised_from_itself():
    bug = ModuleNotFoundError(name="something")
    with pytest.raises(ModuleNotFoundError) as caught:
        raise extra_missing(bug) from bug
    assert "internal error: ModuleNotFoundError.\n" in crash_report(caught.value)


def test_all_missing_libraries_are_listed_together(tmp_path):
    known = {**QT_LIBRARIES, **X11_LIBRARIES}
    installed = [f"/usr/lib/{name}".encode() for name in known if name not in LACKING]
    (tmp_path / "cache").write_bytes(b"\0" + b"\0".join(installed) + b"\0")
    assert all_missing(LACKING[0], tmp_path / "cache") == LACKING
    assert all_missing(LACKING[0], tmp_path / "none") == LACKING[:1]


def test_install_command_matches_distribution(tmp_path):
    for release, line in {
        'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nID=debian\n': (
            "sudo apt-get install --no-install-recommends libegl1 libxcb-cursor0"
        ),
        'ID="rocky"\nID_LIKE="rhel centos fedora"\n': (
            "sudo dnf install 'libEGL.so.1()(64bit)' 'libxcb-cursor.so.0()(64bit)'"
        ),
        "ID=manjaro\nID_LIKE=arch\n": "sudo pacman -S --needed libglvnd xcb-util-cursor",
        "ID=other\n": "",
    }.items():
        (tmp_path / "os-release").write_text(release)
        assert install_line(LACKING, tmp_path / "os-release") == line


@pytest.mark.linux_only("Windows quotes commands differently")
@pytest.mark.parametrize(
    ("marker", "text", "command"),
    [
        ("pipx_metadata.json", "{}", "pipx inject approver-gui pexpect"),
        ("pyvenv.cfg", "home = /usr/bin\nuv = 0.9.0\n", "uv pip install --python '{}' pexpect"),
    ],
)
def test_install_hint_uses_the_tool_that_created_the_environment(
    tmp_path, marker, text, command
):
    environment = tmp_path / "my tools" / "approver-gui"
    environment.mkdir(parents=True)
    (environment / marker).write_text(text)
    assert str(pip_line("pexpect", str(environment))) == command.format(environment)


@pytest.mark.linux_only("Windows quotes commands differently")
def test_pip_command_targets_current_environment():
    pipx = "/home/ann/.local/share/pipx/venvs/approver-gui"
    assert str(pip_line("pexpect", pipx)) == "pipx inject approver-gui pexpect"
    assert str(pip_line("cryptography", "/venv")).endswith("-m pip install cryptography")
    assert "'PySide6-Essentials>=6.12.1'" in str(pip_line("PySide6", "/venv"))
    project = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))["project"]
    extras = [
        requirement
        for group in project["optional-dependencies"].values()
        for requirement in group
    ]
    asked = {
        re.split(r"[<>=!]", requirement)[0]
        for requirement in (*project["dependencies"], *extras)
    }
    assert {re.split(r"[<>=!]", requirement)[0] for requirement in _PACKAGES.values()} <= asked


def test_dll_load_failure_is_reported_with_its_cause():
    cause = "DLL load failed while importing QtGui: The specified module could not be found."
    error = extra_missing(ImportError(cause, name="QtGui"))
    assert str(error.title) == "Cannot load part of the program"
    assert str(error.detail) == cause
