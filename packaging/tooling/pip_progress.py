# SPDX-License-Identifier: Apache-2.0
"""Reports what pip is doing, at a terminal or in a log."""

import queue
import re
import shutil
import threading
import time
from collections.abc import Iterable
from typing import TextIO

LOG_INTERVAL_S = 10
"""How often a log gets another line while one activity continues."""
_TICK_S = 0.5
_ACTIVITIES = (
    (r"Collecting ([\w.-]+)", r"looking up \1"),
    (r"Downloading (?:\S*/)?([\w.]+)-\S+\.(?:whl|tar\.gz) (\(.+\))", r"downloading \1 \2"),
    (r"Processing ", "checking the downloaded packages"),
    (r"Building wheel for ([\w.-]+).*started", r"building \1"),
    (r"Installing collected packages", "unpacking the packages"),
)


def activity_of(pip_line: str) -> str:
    """Return the activity that a line of pip's output starts, or "" if it starts none."""
    for pattern, template in _ACTIVITIES:
        if match := re.match(pattern, pip_line.strip()):
            return match.expand(template)
    return ""


class PipProgress:
    """A display with one changing line at a terminal, or one line per activity in a log."""

    def __init__(self, output: TextIO) -> None:
        self._output = output
        self._is_terminal = output.isatty()
        self._activity = "starting pip"
        self._logged_s = 0.0

    def follow(self, pip_lines: Iterable[str]) -> None:
        """Show the progress until pip's output ends."""
        lines: queue.SimpleQueue[str | None] = queue.SimpleQueue()

        def read() -> None:
            try:
                for line in pip_lines:
                    lines.put(line)
            finally:
                lines.put(None)

        threading.Thread(target=read, daemon=True).start()
        started = time.monotonic()
        try:
            while True:
                try:
                    line = lines.get(timeout=_TICK_S)
                except queue.Empty:
                    line = ""
                if line is None:
                    return
                self.update(line, time.monotonic() - started)
        finally:
            if self._is_terminal:
                print("\r\x1b[K", end="", file=self._output, flush=True)

    def update(self, pip_line: str, elapsed_s: float) -> None:
        """Show the current activity. ``pip_line`` is empty if pip has printed nothing new."""
        before, self._activity = self._activity, activity_of(pip_line) or self._activity
        text = f"dev.py: {elapsed_s:4.0f} s  {self._activity}"
        if self._is_terminal:
            width = shutil.get_terminal_size().columns - 1
            print(f"\r{text[:width]}\x1b[K", end="", file=self._output, flush=True)
        elif self._activity != before or elapsed_s - self._logged_s >= LOG_INTERVAL_S:
            self._logged_s = elapsed_s
            print(text, file=self._output, flush=True)
