# SPDX-License-Identifier: Apache-2.0
"""Tests for the removal of temporary files that killed processes left in the home."""

import os
import time

import pytest

from tests.cli.codes import DONE

OWN = ".approver-gui-0123456789abcdef.part"


def leave(path, age_s=2 * 60 * 60):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(b"salaries")
    os.utime(path, (time.time() - age_s,) * 2)
    return path


def test_command_removes_only_abandoned_temporary_files_of_the_home(keyed_console):
    places = keyed_console.places
    abandoned = [
        leave(places.config / OWN),
        leave(places.state / "reviewed" / OWN),
        leave(places.data / "open-requests" / "1a2b" / ".approver-gui-k3_x9qzt.part"),
    ]
    others = [
        leave(places.state / OWN, age_s=60),  # Its writer may be alive.
        leave(places.data / "received" / "1" / "download.part"),
        leave(places.data / ".approver-gui-notes.part"),
        leave(places.data / ".approver-gui-restore.part" / OWN),
        leave(keyed_console.home / "drive" / OWN),
    ]

    assert keyed_console.run("keys", "list").code == DONE

    assert [path for path in (*abandoned, *others) if path.exists()] == others


@pytest.mark.linux_only("creating a link needs a privilege on Windows")
def test_link_is_followed_only_if_it_replaces_a_folder_of_the_home(keyed_console, tmp_path):
    own, shared = leave(tmp_path / "volume" / OWN), leave(tmp_path / "share" / OWN)
    keyed_console.places.received_folder.symlink_to(own.parent)
    (keyed_console.places.data / "share").symlink_to(shared.parent)

    assert keyed_console.run("keys", "list").code == DONE

    assert (own.exists(), shared.exists()) == (False, True)
