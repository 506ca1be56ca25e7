# SPDX-License-Identifier: Apache-2.0
"""An approver sends a private key as a reply, or the coordinator saves their own."""

from dataclasses import replace

import pytest

from approver_gui.flows.ceremony.reply_delivery import ReturnedFile, add_returned
from approver_gui.journal import JournalEvent
from approver_gui.signing.key_file import UnlockFactors, dump, encrypt_key
from tests.cli.codes import DONE
from tests.cli.execute_harness import ExecuteHarness, both_approve
from tests.flows.cluster_harness import CoordinatorHarness, a_roster, ecdsa
from tests.hsm.approvers import key_of, private_pem
from tests.keys.stand_ins import FAST_ARGON2, secret
from tests.signing.key_headers import FACTOR, KEY_FILE_HEADER

pytestmark = pytest.mark.linux_only("coordinators need Linux")

NOTICE = "This is a private key, not an approval."


def own_format(user: str, guard=KEY_FILE_HEADER.guard) -> bytes:
    header = replace(KEY_FILE_HEADER, public=key_of(user).public, guard=guard)
    return dump(encrypt_key(key_of(user), header, secret(), FACTOR, FAST_ARGON2))


def copies(folder, data: bytes) -> set[str]:
    line = data.splitlines()[5]
    return {it.name for it in folder.rglob("*") if it.is_file() and line in it.read_bytes()}


def is_named(coordinator: CoordinatorHarness, file: ReturnedFile) -> bool:
    coordinator.log_in("user1")
    coordinator.request(coordinator.a_signing(ecdsa(b"payload")))
    delivery = add_returned(coordinator.flow, [file])
    assert not delivery.counted
    return any(NOTICE in str(notice.message) for notice in delivery.notices)


@pytest.mark.parametrize(
    ("name", "owner", "form", "expected"),
    [
        ("private.pem", "user2", "plain", True),
        ("a", "user2", "der", True),
        ("a.txt", "user2", "utf-16", True),
        ("user2_private_key.pem", "user2", "encrypted", True),
        ("signature.bin", "user2", "encrypted", True),
        ("private.pem", "user2", "encrypted", False),
        ("my-signature.key", "user1", "encrypted", False),
        ("user2.pem", "user1", "plain", False),
        ("user1.pem", "user1", "encrypted", False),
        ("server.pem", "stranger", "plain", False),
    ],
)
def test_key_in_a_folder_is_named_only_if_it_is_evidently_a_colleagues(
    tmp_path, name, owner, form, expected
):
    data = private_pem(owner, b"quince" if form == "encrypted" else b"")
    data = {"der": key_of(owner).der(), "utf-16": data.decode().encode("utf-16")}.get(
        form, data
    )
    assert is_named(CoordinatorHarness(tmp_path), ReturnedFile(name, data)) == expected


def test_key_is_named_while_no_token_is_active(tmp_path):
    coordinator = CoordinatorHarness(tmp_path)
    coordinator.log_in("user1")
    delivery = add_returned(
        coordinator.flow, [ReturnedFile("private.pem", private_pem("user2"))]
    )
    assert [NOTICE in str(notice.message) for notice in delivery.notices] == [True]


@pytest.mark.parametrize(("owner", "expected"), [("user2", True), ("user1", False)])
def test_key_file_of_approver_gui_is_recognised_by_its_public_key(tmp_path, owner, expected):
    file = ReturnedFile("a.json", own_format(owner))
    assert is_named(CoordinatorHarness(tmp_path), file) == expected


def test_backup_on_an_approvers_drive_is_not_named(tmp_path):
    file = ReturnedFile("user2-backup.json", own_format("user2", UnlockFactors.RECOVERY_CODE))
    assert not is_named(CoordinatorHarness(tmp_path), file)


def test_digest_info_is_not_taken_for_a_key(tmp_path):
    data = bytes.fromhex("3031300d060960864801650304020105000420") + bytes(32)
    assert not is_named(CoordinatorHarness(tmp_path), ReturnedFile("user2.bin", data))


def test_key_that_the_user_adds_is_always_named(tmp_path):
    file = ReturnedFile("a.pem", private_pem("stranger", b"quince"), is_found=False)
    assert is_named(CoordinatorHarness(tmp_path), file)


@pytest.mark.parametrize("evidence", ["roster", "journal"])
def test_key_of_the_coordinators_other_account_is_not_named(tmp_path, evidence):
    coordinator = CoordinatorHarness(tmp_path)
    if evidence == "journal":
        fingerprint = key_of("user2").public.fingerprint().hex()
        coordinator.journal.record(
            JournalEvent.KEY_IMPORTED, key="own", fingerprint=fingerprint
        )
    else:
        members = (
            replace(it, person="Person user1") if it.username == "user2" else it
            for it in a_roster().members
        )
        coordinator.roster_store.roster = replace(a_roster(), members=tuple(members))
    assert not is_named(coordinator, ReturnedFile("private.pem", private_pem("user2")))


@pytest.mark.long
def test_execute_names_a_key_that_arrives_but_not_one_that_was_in_the_folder(tmp_path):
    terminal = ExecuteHarness(tmp_path)
    sent = private_pem("user2")
    (terminal.drive / "earlier.pem").write_bytes(private_pem("user3"))
    (terminal.drive / "earlier.json").write_bytes(own_format("user3"))
    (terminal.drive / "user3.key.sig").write_bytes(private_pem("user3"))

    def send():
        (terminal.drive / "private.pem").write_bytes(sent)

    ended = terminal.sign(meanwhile=[send, both_approve(terminal)])

    assert ended.code == DONE
    assert f"private.pem: {NOTICE}" in ended.err
    assert "user3.key.sig" in ended.err
    assert "earlier" not in ended.err
    assert copies(tmp_path, sent) == {"private.pem"}


@pytest.mark.long
def test_window_names_a_key_in_the_operations_folder(ceremony_ui, tmp_path):
    ceremony_ui.ask_to_sign()
    sent = private_pem("user2", b"quince")
    ceremony_ui.hand_out().with_name("user2.key").write_bytes(sent)

    for _scan in range(3):
        ceremony_ui.scan()

    problems = [
        str(problem.message) for problem in ceremony_ui.page.collecting.status().problems
    ]
    assert [f"user2.key: {NOTICE}" in problem for problem in problems] == [True]
    assert copies(tmp_path, sent) == {"user2.key"}
