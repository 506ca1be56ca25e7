# SPDX-License-Identifier: Apache-2.0
"""``approver-gui rehearse --executor`` in a subprocess, with no display and an empty home."""

import json
import shutil

import pytest

from approver_gui.flows.approving.profiles.store import ProfileStore
from approver_gui.settings import AppFolders
from tests.cli.console import Console, child, everything_below
from tests.journeys.rehearsal_output import REHEARSAL_APPROVERS, retained_cluster

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
def rehearsed(tmp_path_factory):
    """Run a rehearsal; yield its result, output folder and home folder."""
    folder = tmp_path_factory.mktemp("rehearsed")
    home, out = folder / "home", folder / "out"
    home.mkdir()
    ended = child("rehearse", "--executor", "--keep", "--out", out, home=home)
    yield ended, out, home
    shutil.rmtree(retained_cluster(ended))


def test_swapped_payload_is_refused_before_the_approved_one_is_signed(rehearsed):
    ended, _out, home = rehearsed
    assert (ended.code, ended.err) == (0, "")
    assert "All 35 steps passed." in ended.out
    assert "locked user1, user2, user3, user4" in ended.out
    steps = ("(E6)", "passed verify the signature", "(E3)")
    assert sorted(steps, key=ended.out.index) == list(steps)
    assert everything_below(home).keys() <= {".cache"}


def test_executor_keeps_one_receipt_and_it_is_for_the_approved_payload(rehearsed, tmp_path):
    ended, out, _home = rehearsed
    folder = AppFolders.under(retained_cluster(ended) / "executor").executor_folder
    (receipt,) = folder.glob("*.receipt.json")
    verified = Console(tmp_path).run(
        *("receipt", "verify", receipt, "--roster", out / "roster.json", "--need", "2"),
        *("--payload", out / "payment-0042.json"),
    )
    assert verified.code == 0, verified.err
    assert json.loads((folder / "executor.json").read_text())["username"] == "user1"
    password = (folder / "password").read_bytes()
    assert not any(password in path.read_bytes() for path in out.iterdir())


def test_approvers_have_saved_the_requester(rehearsed):
    for name in REHEARSAL_APPROVERS:
        (folder,) = (retained_cluster(rehearsed[0]) / name).rglob("profiles")
        assert [it.requester for it in ProfileStore(folder).read()[0].values()] == ["user1"]


def test_kept_passwords_omit_the_locked_users(rehearsed):
    passwords = (retained_cluster(rehearsed[0]) / "passwords.txt").read_text()
    assert "admin2 at the cluster" in passwords
    assert "the approver's key admin2" in passwords
    assert "user1 at the cluster" not in passwords
