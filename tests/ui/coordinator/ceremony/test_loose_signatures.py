# SPDX-License-Identifier: Apache-2.0
"""Tests for ceremonies with colleagues who return what OpenSSL wrote, and no sheet."""

from base64 import b64encode, encodebytes
from dataclasses import replace
from hashlib import sha256, shake_128

import pytest
from PySide6.QtGui import QGuiApplication

from approver_gui.flows.ceremony.model import Executed
from approver_gui.journal import JournalEvent
from approver_gui.tokens.voters import Policy
from approver_gui.ui.coordinator.ceremony.dialogs import ConfirmExecutionDialog
from approver_gui.ui.coordinator.people.keys_dialog import PublicKeysDialog
from tests.cli.execute_harness import ExecuteHarness
from tests.flows.cluster_harness import a_roster
from tests.hsm.approvers import approved_sheet, key_of, public_pem
from tests.journeys.coordinator.driver import CeremonyDriver
from tests.ui.base_driver import drop_on
from tests.ui.coordinator.ceremony.reply_files import json_entry, token_signature
from tests.ui.coordinator.shown_pages import BatchPageDriver
from tests.ui.findings import visible_text

NOISE = shake_128(b"noise").digest(256)


def approvers(ceremony):
    return [approval.username for approval in ceremony.tally.approvals]


def checks(ceremony):
    return [finding.check_id for finding in ceremony.tally.findings]


def alarms(table):
    events = table.page.page_state.event_log(table.ceremony.id).entries
    return [str(it.message) for it in events if it.verdict and it.verdict.value != "good"]


@pytest.fixture
def collecting_ui(logged_in_ui):
    table = CeremonyDriver(logged_in_ui)
    table.ask_to_sign()
    return table


@pytest.mark.long
@pytest.mark.parametrize("form", [bytes, encodebytes, json_entry])
@pytest.mark.parametrize("way", ["added", "watched"])
def test_signature_counts_for_its_key_whatever_the_file_name(collecting_ui, form, way):
    data = form(token_signature("user2", collecting_ui.ceremony))
    if way == "added":
        collecting_ui.add(collecting_ui.stage.write_file(data, "user3.dat"))
    else:
        collecting_ui.hand_out().with_name("user3.dat").write_bytes(data)
        collecting_ui.scan()
    assert (approvers(collecting_ui.ceremony), alarms(collecting_ui)) == (["user2"], [])
    (added,) = collecting_ui.stage.journal.find(JournalEvent.FILES_ADDED)
    assert added.texts("sha256") == (sha256(data).hexdigest(),)


@pytest.mark.long
def test_pasted_signature_counts(collecting_ui):
    QGuiApplication.clipboard().setText(
        b64encode(token_signature("user2", collecting_ui.ceremony)).decode()
    )
    collecting_ui.page.replies.paste()
    collecting_ui.settle()
    assert approvers(collecting_ui.ceremony) == ["user2"]


@pytest.mark.long
def test_wrong_signatures_are_explained_and_not_counted(collecting_ui):
    good = token_signature("user2", collecting_ui.ceremony)
    collecting_ui.add(("a.json", json_entry(good, name="user3")))
    assert checks(collecting_ui.ceremony) == ["M11"]
    collecting_ui.add(
        (
            "b.json",
            json_entry(token_signature("user3", collecting_ui.ceremony), "user3", "admin"),
        ),
        ("c.bin", key_of("user1").sign(bytes(32))),
        ("d.bin", NOISE),
        ("user1.sig", token_signature("stranger", collecting_ui.ceremony)),
    )
    assert (approvers(collecting_ui.ceremony), checks(collecting_ui.ceremony)) == (
        [],
        ["M11", "M10", "M12", "M14"],
    )
    assert any("d.bin: This signature does not count" in it for it in alarms(collecting_ui))


@pytest.mark.long
def test_watched_folder_warns_only_about_signatures_meant_for_this_token(collecting_ui):
    folder, earlier = collecting_ui.hand_out().parent, key_of("user2").sign(bytes(32))
    unrelated = {"a.bin": NOISE, "payment.sig": b64encode(NOISE), "user2.sig": earlier}
    for name, data in {**unrelated, "old.json": json_entry(earlier)}.items():
        (folder / name).write_bytes(data)
    collecting_ui.scan()
    assert (checks(collecting_ui.ceremony), alarms(collecting_ui)) == ([], [])
    assert "Not for this token: old.json, user2.sig" in collecting_ui.happened
    hashed_twice = key_of("user3").sign(sha256(collecting_ui.ceremony.token.digest).digest())
    (folder / "x.bin").write_bytes(hashed_twice)
    (folder / "user1.sig").write_bytes(token_signature("stranger", collecting_ui.ceremony))
    collecting_ui.scan()
    assert (checks(collecting_ui.ceremony), len(alarms(collecting_ui))) == (["M13"], 2)


@pytest.mark.long
@pytest.mark.parametrize("name", ["user2.sig", "user3.sig", "signature.bin"])
@pytest.mark.parametrize("way", ["added", "watched"])
def test_signature_counts_once_its_public_key_is_dropped(logged_in_ui, name, way):
    logged_in_ui.roster_store.save(
        logged_in_ui.roster_store.load().with_key("crypto-user/user2", None)
    )
    table = CeremonyDriver(logged_in_ui)
    data = token_signature("user2", table.ask_to_sign())
    if way == "added":
        table.add((name, data))
    else:
        table.hand_out().with_name(name).write_bytes(data)
        table.scan()
    assert approvers(table.ceremony) == []
    drop_on(table.page, logged_in_ui.write_file(public_pem("user2"), "user2.pub"))
    table.settle()
    dialog = logged_in_ui.dialog(PublicKeysDialog)
    dialog.compared.click()
    logged_in_ui.press(dialog.primary)
    assert (approvers(table.ceremony), checks(table.ceremony)) == (["user2"], ["M1"])
    assert logged_in_ui.journal.find(JournalEvent.FILES_ADDED)[-1].texts("approvers") == (
        "user2",
    )


@pytest.mark.long
@pytest.mark.parametrize("way", ["added", "watched"])
def test_missing_key_warning_ends_only_for_the_file_that_now_counts(logged_in_ui, way):
    logged_in_ui.roster_store.save(
        logged_in_ui.roster_store.load().with_key("crypto-user/user2", None)
    )
    table = CeremonyDriver(logged_in_ui)
    ceremony, folder = table.ask_to_sign(), table.hand_out().parent
    for name, signer in (("user2.sig", "user2"), ("signature.bin", "stranger")):
        if way == "added":
            table.add((name, token_signature(signer, ceremony)))
        else:
            (folder / name).write_bytes(token_signature(signer, ceremony))
            table.scan()
    warning = "No public key is known for user2" if way == "added" else "user2.sig"
    assert visible_text(table.page.view).count(warning) == 1

    drop_on(table.page, logged_in_ui.write_file(public_pem("user2"), "user2.pub"))
    table.settle()
    dialog = logged_in_ui.dialog(PublicKeysDialog)
    dialog.compared.click()
    logged_in_ui.press(dialog.primary)

    assert approvers(table.ceremony) == ["user2"]
    assert warning not in visible_text(table.page.view)
    assert "signature.bin" in visible_text(table.page.view.problems)
    assert any(line.startswith("user2.sig") for line in table.happened)


def test_batch_assigns_each_signature_to_its_token_and_signs_without_a_question(coordinator_ui):
    batch = BatchPageDriver(coordinator_ui)
    signed = [
        token_signature(name, c) for c in batch.begin_all() for name in ("user2", "user3")
    ]
    batch.add(*(("signature.bin", data) for data in reversed(signed)))
    batch.bar.main_button.click()
    batch.settle()
    assert batch.statuses == ["signed"] * 3


def test_execute_counts_signatures_and_notes_the_missing_sheets(tmp_path):
    command = ExecuteHarness(tmp_path)

    def hand_in():
        first, second = (key_of(it).sign(command.asked().digest) for it in ("user2", "user3"))
        for name, data in {"a": first, "b.b64": encodebytes(second), "c.sig": NOISE}.items():
            (command.drive / name).write_bytes(data)
        (command.drive / "user1.sig").write_bytes(first[:200])
        (command.drive / "reply.txt").write_text(first.hex())

    result = command.sign("--json", meanwhile=[hand_in])
    assert (result.code, result.json["token_only"]) == (0, ["user2", "user3"])
    assert "Note: This computer has no record of a sheet from user2, user3." in result.err
    assert "c.sig" not in result.err
    assert "user1.sig: This file looks like a damaged signature" in result.err
    assert "It is in hex" in " ".join(result.err.split())


def token_only_marks(table) -> dict[str, str]:
    rows = (
        row
        for row in table.page.view.approver_statuses.cards
        if "Signed only the token" in visible_text(row)
    )
    return {row.name.text(): row.status.mark for row in rows}


def approve_without_sheets(table):
    table.add(*((name, token_signature(name, table.ceremony)) for name in ("user2", "user3")))


@pytest.mark.long
def test_missing_sheet_is_a_note_until_the_user_has_returned_one(collecting_ui):
    approve_without_sheets(collecting_ui)
    assert token_only_marks(collecting_ui) == {"user2": "good", "user3": "good"}
    collecting_ui.add(
        ("user2.sheet.json", approved_sheet(collecting_ui.ceremony.sheet, "user2"))
    )
    collecting_ui.stage.press(collecting_ui.page.view.main_button)
    collecting_ui.settle()
    assert isinstance(collecting_ui.ceremony.stage, Executed)
    collecting_ui.ask_to_sign("second.json", b"{}")
    approve_without_sheets(collecting_ui)
    collecting_ui.stage.press(collecting_ui.page.view.main_button)
    dialog = collecting_ui.stage.dialog(ConfirmExecutionDialog)
    assert "but not the sheet: user2." in visible_text(dialog)
    assert "no record of a sheet from user3." in visible_text(dialog)


@pytest.mark.long
def test_missing_sheet_is_a_warning_if_the_user_has_accepted_a_request(collecting_ui):
    collecting_ui.stage.journal.record(JournalEvent.REVIEW_REPLY_ADDED, accepted_by=("user3",))
    approve_without_sheets(collecting_ui)
    assert token_only_marks(collecting_ui) == {"user2": "good", "user3": "doubt"}


@pytest.mark.long
def test_signature_does_not_count_if_the_policy_requires_sheets(logged_in_ui):
    logged_in_ui.roster_store.save(replace(a_roster(), policy=Policy(requires_sheet=True)))
    table = CeremonyDriver(logged_in_ui)
    table.ask_to_sign()
    approve_without_sheets(table)
    assert (approvers(table.ceremony), checks(table.ceremony)) == ([], ["M24", "M24"])


MISTAKES = {
    "signature.bin": (lambda _good, c: token_signature("stranger", c), "no key in the roster"),
    "x.dat": (lambda good, _c: good + b"\n", "257 bytes"),
    "user2.sig.b64": (lambda good, _c: b64encode(good)[:300], "225 bytes"),
    "user2.b64": (lambda good, _c: b64encode(good)[:301], "incomplete signature"),
    "user2.txt": (lambda good, _c: b"Here it is:\n" + b64encode(good), "other text"),
    "entry.json": (lambda good, _c: json_entry(good[:200])[:-2], "incomplete signature"),
    "z.txt": (lambda good, _c: good.hex("\n", -30).encode(), "in hex"),
    "user3.sig.hex": (lambda _good, _c: NOISE.hex(":").encode("utf-16"), "in hex"),
    "y.dat": (
        lambda _good, c: key_of("user2").sign(sha256(c.original).digest()),
        "whole token",
    ),
}


@pytest.mark.long
@pytest.mark.parametrize("way", ["added", "watched"])
def test_each_unusable_signature_gets_one_warning_with_the_reason(collecting_ui, way):
    folder, good = (
        collecting_ui.hand_out().parent,
        token_signature("user2", collecting_ui.ceremony),
    )
    for number, (name, (mistake, reason)) in enumerate(MISTAKES.items(), 1):
        data = mistake(good, collecting_ui.ceremony)
        if way == "added":
            collecting_ui.add((name, data))
        else:
            (folder / name).write_bytes(data)
            collecting_ui.scan()
        assert len(alarms(collecting_ui)) == number
        assert any(it.startswith(name) and reason in it for it in alarms(collecting_ui))
    assert approvers(collecting_ui.ceremony) == []


@pytest.mark.long
def test_digest_files_and_payload_cause_no_warning_and_no_delay(logged_in_ui):
    table = CeremonyDriver(logged_in_ui)
    digest = table.ask_to_sign("user2.bin", NOISE[:200]).token.digest
    folder = table.hand_out().parent
    for name, data in {
        "user2.bin": NOISE[:200],
        "user3.bin": digest,
        "user3.b64": b64encode(digest),
        "user3.txt": digest.hex().encode(),
        "user2.sha256": NOISE.hex("\n", 32).encode(),
        "user2.txt": NOISE.hex("\n", 64).encode(),
        "earlier.txt.hex": NOISE.hex().encode(),
        "earlier.txt.sig": NOISE[:71],
        "user2.sig": token_signature("user2", table.ceremony),
        "user3.sig": token_signature("user3", table.ceremony),
    }.items():
        (folder / name).write_bytes(data)
    table.scan()
    assert alarms(table) == []
    logged_in_ui.press(table.page.view.main_button)
    table.settle()
    assert isinstance(table.ceremony.stage, Executed)


@pytest.mark.long
def test_signatures_are_reassigned_once_after_swapped_keys_are_corrected(logged_in_ui):
    right, ids = logged_in_ui.roster_store.load(), ["crypto-user/user2", "crypto-user/user3"]
    swapped = right.with_key(ids[0], key_of("user3").public)
    logged_in_ui.roster_store.save(swapped.with_key(ids[1], key_of("user2").public), ids)
    table = CeremonyDriver(logged_in_ui)
    table.ask_to_sign()
    approve_without_sheets(table)
    assert table.headline == "2 of 2 approvals"
    assert "roster's key" not in visible_text(table.page.view)
    logged_in_ui.roster_store.save(right, ids)
    for _ in range(2):
        logged_in_ui.do(lambda flow: flow.reload_roster())
        assert approvers(table.ceremony) == ["user2", "user3"]
        assert checks(table.ceremony) == ["M1", "M1"]
        assert len(logged_in_ui.journal.find(JournalEvent.FILES_ADDED)) == 2


@pytest.mark.long
def test_one_file_of_entries_counts_for_every_token_of_a_batch(coordinator_ui):
    batch = BatchPageDriver(coordinator_ui)
    ceremonies = batch.begin_all()
    for name in ("user2", "user3"):
        batch.add(
            (name, b"".join(json_entry(token_signature(name, c), name) for c in ceremonies))
        )
    live = coordinator_ui.context.state.live()
    assert [checks(ceremony) for ceremony in live] == [["M1", "M1"]] * 3


@pytest.mark.long
def test_damaged_sheet_does_not_make_a_missing_sheet_a_warning(collecting_ui):
    approve_without_sheets(collecting_ui)
    collecting_ui.add(
        ("user2.signed.sheet.json", approved_sheet(collecting_ui.ceremony.sheet, "user2")[:-40])
    )
    assert token_only_marks(collecting_ui) == {"user2": "good", "user3": "good"}


@pytest.mark.long
@pytest.mark.parametrize("gap", ["archive lost", "used before"])
def test_incomplete_journal_excuses_users_who_never_sent_a_sheet(logged_in_ui, gap):
    if gap == "archive lost":
        logged_in_ui.close()
        logged_in_ui.journal.set_aside().unlink()
        logged_in_ui._start()
        logged_in_ui.open_window().log_in()
    else:
        logged_in_ui.journal.record(JournalEvent.FIRST_LOGIN_ANSWERED, used_before=True)
    table = CeremonyDriver(logged_in_ui)
    table.ask_to_sign()
    approve_without_sheets(table)
    assert token_only_marks(table) == {"user2": "good", "user3": "good"}


@pytest.mark.long
def test_refusal_of_an_outdated_key_advises_checking_the_roster(logged_in_ui):
    outdated = logged_in_ui.roster_store.load().with_key(
        "crypto-user/user2", key_of("outdated").public
    )
    logged_in_ui.roster_store.save(outdated, ["crypto-user/user2"])
    table = CeremonyDriver(logged_in_ui)
    table.ask_to_sign()
    table.add(
        *((name, token_signature(name, table.ceremony)) for name in ("outdated", "user3"))
    )
    logged_in_ui.press(table.page.view.main_button)
    table.settle()
    assert "Check that the roster contains the keys" in visible_text(logged_in_ui.window)
