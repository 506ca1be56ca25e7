# SPDX-License-Identifier: Apache-2.0
"""A private desktop: an X server with a German keyboard, D-Bus and IBus."""

import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

from tests.cli.console import bare_environment

TIMEOUT_S = 60
_PROGRAM = (sys.executable, "-m", "approver_gui")
_READ_SELECTIONS = """from PySide6.QtGui import QClipboard, QGuiApplication
application = QGuiApplication([])
for mode in (QClipboard.Mode.Clipboard, QClipboard.Mode.Selection):
    print(application.clipboard().text(mode))"""
_BUS_CONFIG = """<busconfig>
  <type>session</type>
  <listen>unix:path={home}/bus</listen>
  <servicedir>{home}/services</servicedir>
  <policy context="default">
    <allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/>
  </policy>
</busconfig>"""


class DesktopSession:
    """Starts the desktop's processes. ``stack`` ends them and their children."""

    def __init__(self, home: Path, stack: ExitStack, qtbot) -> None:
        self.home = home
        self._stack = stack
        self.environment = bare_environment(home) | {
            "XDG_RUNTIME_DIR": str(home),
            "XDG_CURRENT_DESKTOP": "GNOME",
            "GSETTINGS_BACKEND": "keyfile",
            "GIO_USE_VFS": "local",
            "QT_QPA_PLATFORM": "xcb",
            "QT_IM_MODULE": "ibus",
            "QT_LINUX_ACCESSIBILITY_ALWAYS_ON": "1",
        }
        self._start_x_server()
        self._start_bus()
        self._start("ibus-daemon", "--single", "--emoji-extension=disable")
        addresses = home / ".config/ibus/bus"
        qtbot.waitUntil(lambda: any(addresses.glob("*")))

    def _start_x_server(self) -> None:
        screen = ("-screen", "0", "1366x768x24", "-fbdir", self.home)
        number = self._serve("Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-noreset", *screen)
        self.environment["DISPLAY"] = f":{number}"
        self.press("shift")  # The virtual keyboard's first key resets the layout.
        self.run("setxkbmap", "de")

    def _start_bus(self) -> None:
        service = Path("/usr/share/dbus-1/services/org.a11y.Bus.service")
        (self.home / "services").mkdir()
        (self.home / "services" / service.name).symlink_to(service)
        config = self.home / "bus.conf"
        config.write_text(_BUS_CONFIG.format(home=self.home))
        for bus in ("SESSION", "SYSTEM"):
            self.environment[f"DBUS_{bus}_BUS_ADDRESS"] = f"unix:path={self.home}/bus"
        self._serve("dbus-daemon", f"--config-file={config}", "--print-address")

    def _start(self, *command, stdout=None) -> subprocess.Popen:
        process = subprocess.Popen(
            command, env=self.environment, stdout=stdout, text=True, start_new_session=True
        )
        self._stack.enter_context(process)
        self._stack.callback(_end_group, process)
        return process

    def _serve(self, *command) -> str:
        """Start a server, and return the line that it prints when it is ready."""
        line = self._start(*command, stdout=subprocess.PIPE).stdout.readline()
        assert line, f"{command[0]} did not start"
        return line.strip()

    def run(self, *command, stdin: str = "") -> str:
        return subprocess.check_output(
            command, env=self.environment, input=stdin, encoding="utf-8", timeout=TIMEOUT_S
        )

    def create_key(self, passphrase: str) -> None:
        options = ("--passphrase-only", "--passphrase-fd", "0")
        self.run(*_PROGRAM, "keys", "create", "user1", *options, stdin=f"{passphrase}\n")

    def open_window(self, *files: Path) -> None:
        self._start(*_PROGRAM, *files)

    def activate_newest_window(self) -> None:
        """Wait for a window and give it the keyboard, as a window manager would."""
        windows = self.run(
            "xdotool", "search", "--sync", "--onlyvisible", "--class", "approver"
        )
        self.run("xdotool", "windowfocus", max(windows.split(), key=int))

    def press(self, *keys: str) -> None:
        self.run("xdotool", "key", *keys)

    @contextmanager
    def holding(self, key: str) -> Iterator[None]:
        self.run("xdotool", "keydown", key)
        yield
        self.run("xdotool", "keyup", key)

    def type(self, text: str) -> None:
        self.run("xdotool", "type", "--file", "-", stdin=text)

    def copied_text(self) -> str:
        """Return what another program reads from the clipboard and the X11 selection."""
        return self.run(sys.executable, "-c", _READ_SELECTIONS)

    def shows_background(self, colour: str) -> bool:
        """Return whether the screen has a long row of pixels in a colour such as #15181d."""
        pixel = re.escape(bytes.fromhex(colour[1:])[::-1])
        screen = (self.home / "Xvfb_screen0").read_bytes()
        return bool(re.search(b"(?s)(?:%b.){300}" % pixel, screen))


def _end_group(process: subprocess.Popen) -> None:
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGTERM)
