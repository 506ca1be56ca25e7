# SPDX-License-Identifier: Apache-2.0
"""Recognising output that neither a user nor a script reads."""

import os
import stat
from contextlib import suppress
from pathlib import Path
from typing import TextIO

_SCHEDULERS = ("cron", "crond", "anacron", "atd")


def is_unread(out: TextIO) -> bool:
    """Return whether output is discarded, or may go to a cron job's log."""
    return is_discarded(out) or (not out.isatty() and _is_cron_job())


def is_discarded(out: TextIO) -> bool:
    """Return whether output goes to the null device or the system log.

    Any other file or pipe counts as read, because scripts capture the output.
    """
    try:
        target = os.fstat(out.fileno())
    except (OSError, ValueError):
        return False
    if stat.S_ISCHR(target.st_mode):
        with suppress(OSError, ValueError):  # On Windows, isatty is true for NUL too.
            os.get_terminal_size(out.fileno())
            return False
        return True
    return os.environ.get("JOURNAL_STREAM") == f"{target.st_dev}:{target.st_ino}"


def _is_cron_job() -> bool:
    process = Path("/proc/self")
    with suppress(OSError):  # The first process has no parent, and Windows has no /proc.
        while True:
            fields = (process / "stat").read_bytes().rpartition(b")")[2].split()
            process = Path("/proc", fields[1].decode())
            if os.fsdecode((process / "comm").read_bytes()).strip() in _SCHEDULERS:
                return True
    return False
