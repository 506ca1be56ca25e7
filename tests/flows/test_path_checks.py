# SPDX-License-Identifier: Apache-2.0
"""Tests that an unreadable path is not treated as missing, on any Python version."""

import pytest

from approver_gui.errors import FileAccessError
from approver_gui.flows.ceremony.batch import files_in
from approver_gui.flows.ceremony.past_rosters import journal_files
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.flows.user_files import is_directory, is_regular_file, path_exists

pytestmark = pytest.mark.linux_only("creating links needs privileges on Windows")

CHECKS = (path_exists, is_regular_file, is_directory)
READERS = {
    **{check.__name__: check for check in CHECKS},
    "batch": lambda path: files_in([path.parent]),
    "known clusters": lambda path: KnownClusters(path).all(),
    "journals": journal_files,
}


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("file", [True, True, False]),
        ("folder", [True, False, True]),
        ("missing", [False] * 3),
        ("file/below", [False] * 3),
        ("loop", [False] * 3),
    ],
)
def test_checks_distinguish_files_folders_and_missing_paths(tmp_path, name, expected):
    (tmp_path / "file").touch()
    (tmp_path / "folder").mkdir()
    (tmp_path / "loop").symlink_to("loop")
    assert [check(tmp_path / name) for check in CHECKS] == expected


@pytest.mark.parametrize("reader", READERS)
def test_path_that_cannot_be_examined_is_an_error(tmp_path, reader):
    link = tmp_path / "pay.json"
    link.symlink_to("n" * 300)  # Unlike a missing permission, this also stops root.
    with pytest.raises(FileAccessError, match=r"pay\.json"):
        READERS[reader](link)
