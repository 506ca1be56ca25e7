# SPDX-License-Identifier: Apache-2.0
"""Tests for reading the files next to a token."""

import os

from approver_gui.flows.exchange.nearby_files import documents, related_files
from tests.builders import a_file, a_service_token


def read_folder(path):
    return [document for _path, document in documents(related_files(path))]


def test_unchanged_file_is_parsed_once(tmp_path):
    (path := tmp_path / "token.json").write_bytes(a_file(a_service_token()))
    (first,) = read_folder(path)
    (tmp_path / "notes.txt").write_text("Another file arrives.")

    (second,) = read_folder(path)

    assert second is first


def test_file_that_is_replaced_with_the_same_size_and_time_is_parsed_again(tmp_path):
    old, new = (a_service_token(requester=name) for name in ("ann", "ben"))
    (path := tmp_path / "token.json").write_bytes(a_file(old))
    before = path.stat()
    assert read_folder(path) == [old]

    (other := tmp_path / "other").write_bytes(a_file(new))
    os.utime(other, ns=(before.st_atime_ns, before.st_mtime_ns + (os.name == "nt") * 10**9))
    other.replace(path)

    assert path.stat().st_size == before.st_size
    assert read_folder(path) == [new]
    path.unlink()
    assert not read_folder(path)
