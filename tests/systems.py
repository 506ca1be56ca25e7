# SPDX-License-Identifier: Apache-2.0
"""Pytest marks for tests that cannot run on every system. Each gives a reason.

``linux_only`` can also mark a whole module, alone or in a list. On other systems that module is
not imported, so it may use Linux-only imports.
"""

import ctypes
import re
import stat
import sys

import pytest

_IS_LINUX = sys.platform == "linux"
_IS_WINE = sys.platform == "win32" and hasattr(ctypes.windll.ntdll, "wine_get_version")
_LEFT_OUT = {"linux_only": not _IS_LINUX, "not_under_wine": _IS_WINE}

if _IS_WINE:  # Wine 8 aborts in this function. Without it, ``shutil`` copies files by itself.
    import _winapi

    del _winapi.CopyFile2
_WHOLE_MODULE = re.compile(
    r'^pytestmark = (?:\[[^]]*?)?pytest\.mark\.linux_only\(\s*"(.+?)",?\s*\)', re.M
)


def has_mode(path, mode):
    """Return whether a path has this mode. Always true on Windows, which uses ACLs."""
    return not _IS_LINUX or stat.S_IMODE(path.stat().st_mode) == mode


def pytest_runtest_setup(item):
    for name, is_left_out in _LEFT_OUT.items():
        mark = item.get_closest_marker(name)
        if mark and is_left_out:
            (reason,) = mark.args
            pytest.skip(f"{name}: {reason}")


def reason_to_leave_out(module):
    """Return the ``linux_only`` reason in a module's source, or an empty string."""
    match = _WHOLE_MODULE.search(module)
    return match[1] if match else ""


def pytest_pycollect_makemodule(module_path, parent):
    reason = "" if _IS_LINUX else reason_to_leave_out(module_path.read_text("utf-8"))
    if not reason:
        return None
    left_out = _LeftOut.from_parent(parent, path=module_path)
    left_out.reason = f"linux_only: {reason}"
    return left_out


class _LeftOut(pytest.Module):
    def collect(self):
        pytest.skip(self.reason, allow_module_level=True)
