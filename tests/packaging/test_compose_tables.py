# SPDX-License-Identifier: Apache-2.0
"""Tests that the packages have the library and tables with which secret fields compose."""

from pathlib import Path

from live.packages import LOCK, SYSTEM, read_list
from live.tree import _prune

DEB = Path(__file__).parents[2] / "packaging" / "deb"


def test_deb_depends_on_the_compose_library_and_may_read_its_tables():
    lines = (DEB / "control").read_text("utf-8").splitlines()
    depends = next(line for line in lines if line.startswith("Depends:")).split(", ")
    assert {"libxkbcommon0", "libx11-6"} <= set(depends)  # libx11-6 depends on libx11-data
    rules = [line.strip() for line in (DEB / "apparmor").read_text("utf-8").splitlines()]
    assert "file," in rules


def test_live_image_keeps_the_compose_library_and_its_tables(tmp_path):
    names = {package.name for package in read_list(LOCK.read_text("utf-8")).of(SYSTEM)}
    assert {"libxkbcommon0", "libx11-data"} <= names
    needed = [
        tmp_path / "usr/lib/x86_64-linux-gnu/libxkbcommon.so.0",
        tmp_path / "usr/share/X11/locale/compose.dir",
        tmp_path / "usr/share/X11/locale/en_US.UTF-8/Compose",
    ]
    for path in needed:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()
    (tmp_path / "usr/share/locale").mkdir()
    _prune(tmp_path)
    assert all(path.exists() for path in needed)
