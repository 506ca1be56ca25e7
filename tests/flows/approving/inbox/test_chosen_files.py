# SPDX-License-Identifier: Apache-2.0
"""Tests for the queue of token files that an approver decides one by one."""

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.inbox.chosen_files import (
    with_folders,
)
from approver_gui.tokens.codec import dump
from tests.builders import a_file, a_registration_token, a_service_token, an_approval
from tests.hsm.approvers import signed as signed_by


def test_folder_expands_to_each_service_token_once(tmp_path):
    folder = tmp_path / "tokens"
    folder.mkdir()
    with pytest.raises(RefusedError, match="contains no request to approve"):
        with_folders([folder])
    for name in ("02-b", "01-a"):
        token = a_service_token(requester=name)
        (folder / f"{name}.json").write_bytes(a_file(token))
        signed = token.with_approval(an_approval())
        (folder / f"00-{name}.user2.signed.json").write_bytes(dump(signed))
    (folder / "registration.json").write_bytes(a_file(a_registration_token()))
    (folder / "holiday.jpg").write_bytes(b"\xff\xd8")
    paths = with_folders([tmp_path / "alone.json", folder])
    assert [path.name for path in paths] == ["alone.json", "01-a.json", "02-b.json"]


def test_folder_includes_unsigned_registration_tokens_on_request(tmp_path):
    unsigned = a_file(a_registration_token())
    (tmp_path / "registration.json").write_bytes(unsigned)
    (tmp_path / "a-signed-copy.json").write_bytes(signed_by(unsigned, "user1"))
    assert with_folders([tmp_path], registrations=True) == (tmp_path / "registration.json",)
    (tmp_path / "registration.json").unlink()
    with pytest.raises(RefusedError):
        with_folders([tmp_path], registrations=True)
