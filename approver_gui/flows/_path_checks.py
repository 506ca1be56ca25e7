# SPDX-License-Identifier: Apache-2.0
"""Tests for a path that do not mistake an unreadable one for a missing one.

From Python 3.14, ``Path.exists``, ``is_file`` and ``is_dir`` return False for every error. Use
these functions if a missing file changes a result. Each raises FileAccessError if the path
cannot be examined, for example because the account cannot enter its folder.
"""

import errno
import stat
from pathlib import Path

from approver_gui.flows.files import unreadable

_MISSING = (errno.ENOENT, errno.ENOTDIR, errno.ELOOP)


def path_exists(path: Path) -> bool:
    return _mode(path) is not None


def is_regular_file(path: Path) -> bool:
    return stat.S_ISREG(_mode(path) or 0)


def is_directory(path: Path) -> bool:
    return stat.S_ISDIR(_mode(path) or 0)


def _mode(path: Path) -> int | None:
    try:
        return path.stat().st_mode
    except OSError as error:
        if error.errno in _MISSING:
            return None
        raise unreadable(path, error) from error
