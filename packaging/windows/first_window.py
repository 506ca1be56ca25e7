# SPDX-License-Identifier: Apache-2.0
"""Starts a program as Explorer does, without standard streams, and closes its first window.

    first_window.py PROGRAM [ARGUMENT ...]

Runs in Windows' Python. Prints the text of a message box, or "main window", and exits with
the low byte of the program's exit code.
"""

import ctypes
import subprocess
import sys
import time

_TITLE, _DIALOG_CLASS = "Approver GUI", "#32770"
_TEXT_CONTROL = 0xFFFF
_WM_GETTEXT = 0x0D
_WM_CLOSE = 0x10
_TIMEOUT_S = 120

if sys.platform == "win32":
    _USER = ctypes.WinDLL("user32")

    def _text(window: int) -> str:
        buffer = ctypes.create_unicode_buffer(4096)
        _USER.SendMessageW(window, _WM_GETTEXT, len(buffer), buffer)
        return str(buffer.value)

    def _find_window() -> int:
        window = 0
        title = ctypes.create_unicode_buffer(256)
        while window := _USER.FindWindowExW(None, window, None, None):
            _USER.GetWindowTextW(window, title, len(title))
            if _USER.IsWindowVisible(window) and _TITLE in title.value:
                break
        return int(window)

    def main(command: list[str]) -> int:
        """Run the command and return its exit code."""
        process = subprocess.Popen(command, creationflags=subprocess.DETACHED_PROCESS)
        deadline = time.monotonic() + _TIMEOUT_S
        while process.poll() is None and time.monotonic() < deadline:
            if window := _find_window():
                is_box = window == _USER.FindWindowW(_DIALOG_CLASS, _TITLE)
                text = _text(_USER.GetDlgItem(window, _TEXT_CONTROL)) if is_box else ""
                print(ascii(text) if is_box else "main window")
                _USER.PostMessageW(window, _WM_CLOSE, 0, 0)
                break
            time.sleep(0.1)
        return process.wait(_TIMEOUT_S) & 0xFF  # times out if a second message box follows

    sys.exit(main(sys.argv[1:]))
