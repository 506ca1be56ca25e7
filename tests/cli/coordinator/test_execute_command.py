# SPDX-License-Identifier: Apache-2.0
"""Tests for ``execute``: requesting, collecting, executing and verifying.

Also covers signing a folder, in which each file is signed as soon as it has enough approvals.
"""

import base64
import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from typing import Any

import pytest

from approver_gui.cli.coordinator.execute_session import POLL_S
from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    HsmRefusedError,
    HsmSessionLostError,
    JournalError,
    RefusedError,
    UsageError,
)
from approver_gui.hsm.answers import KeyPage, Signature
from approver_gui.hsm.embedded.rules import end_session
from approver_gui.hsm.requests import GenerateToken, ListKeys, Sign
from approver_gui.keys.signatures import verifies
from approver_gui.text import say
from tests.cli.codes import CLUSTER, DONE, FILE, REFUSED, TOO_FEW, UNKNOWN
from tests.cli.execute_harness import (
    BATCH_FILES,
    AdminTerminal,
    BatchTerminal,
    ExecuteHarness,
    both_approve,
    receipt_path,
)
from tests.cli.roster_console import a_plain_list
from tests.flows.cluster_harness import (
    ADMINS,
    DOCUMENT,
    alter_response,
    fail_after,
    fail_before,
    hsm_refusal,
    lost_session,
    unknown_outcome,
)
from tests.hsm.approvers import approved

AS_DATA: dict[str, Any] = {"is_digest": False, "salt_bytes": None}
SEAL_KEY = ("seal-key", "private-key")


@pytest.fixture
def terminal(tmp_path):
    return ExecuteHarness(tmp_path)


def test_sign_with_two_approvals_writes_signature_that_verifies(terminal):
    ended = terminal.sign(
        meanwhile=[terminal.add_approvals("user2"), terminal.add_approvals("user3")]
    )
    assert ended.code == DONE
    assert "payment.json was signed with key release-key" in ended.out
    assert all(f"Approvals counted: {count} of 2" in ended.err for count in (1, 2))
    assert 'without a sheet compare the start of "token"' in ended.err
    signature = base64.b64decode(terminal.out.read_bytes())
    assert verifies(terminal.public(), "ecdsa", "sha256", DOCUMENT, signature, **AS_DATA)
    assert terminal.desk.asked_for(Sign) == 1
    assert "signature_saved" in terminal.desk.event_names()
    assert terminal.signature_store.waiting() == ()


def test_token_and_signature_of_one_file_are_saved_in_the_given_folders(terminal, tmp_path):
    (tokens := tmp_path / "tokens").mkdir()
    (results := tmp_path / "results").mkdir()
    terminal.token = tokens / "token.json"
    folders = ("--out-token", tokens, "--out", f"{results}/")

    assert terminal.sign(*folders, meanwhile=[both_approve(terminal)]).code == DONE

    signature = base64.b64decode((results / "payment.json.sig.b64").read_bytes())
    assert verifies(terminal.public(), "ecdsa", "sha256", DOCUMENT, signature, **AS_DATA)


@pytest.mark.parametrize("option", ["--out-token", "--out"])
def test_missing_folder_does_not_become_a_file(terminal, tmp_path, option):
    with pytest.raises(FileAccessError, match="Folder not found"):
        terminal.sign(option, f"{tmp_path / 'new'}/")
    assert not (tmp_path / "new").exists()
    assert terminal.desk.asked_for(GenerateToken) == 0


def test_changed_file_is_reported_only_on_stderr_and_the_approved_content_is_signed(terminal):
    correct = partial((terminal.folder / "payment.json").write_bytes, b"corrected")
    ended = terminal.sign("--json", meanwhile=[correct, both_approve(terminal)])
    assert ended.code == DONE
    assert "payment.json has changed since you chose it. The signature is for" in ended.err
    assert "has changed" not in ended.out
    signature = base64.b64decode(terminal.out.read_bytes())
    assert verifies(terminal.public(), "ecdsa", "sha256", DOCUMENT, signature, **AS_DATA)


def test_last_reply_is_executed_within_one_and_a_half_seconds(terminal):
    (terminal.drive / "notes.txt").write_text("Call the bank, please.")
    start = terminal.desk.clock()
    assert terminal.sign(meanwhile=[both_approve(terminal)]).code == DONE
    assert (terminal.desk.clock() - start).total_seconds() < 1.5


@pytest.mark.parametrize(
    ("name", "part", "seconds"),
    [
        ("user2.signed.json", b'{"version": "2.0", "serv', 9),
        ("user2.signed.json", b"", 9),
        ("user2.signed.json", bytes(900), 9),
        ("user2.sig", bytes(range(128, 256)), 1.5),
    ],
    ids=["truncated", "empty", "preallocated", "signature"],
)
def test_half_written_reply_is_not_reported_while_its_copy_stalls(
    terminal, name, part, seconds
):
    def copy() -> Iterator[Callable[[], object]]:
        start = terminal.desk.clock()
        (terminal.drive / name).write_bytes(part)
        while (terminal.desk.clock() - start).total_seconds() < seconds:
            yield lambda: None
        (terminal.drive / name).unlink()
        yield both_approve(terminal)

    ended = terminal.sign("--json", meanwhile=copy())
    assert (ended.code, ended.json["findings"]) == (DONE, [])
    assert not re.search("Stop|Warning|damaged|Not for this token", ended.err)


@pytest.mark.long
def test_extractable_key_caution_is_shown_before_waiting_for_approvals(terminal):
    def leaky(page: KeyPage) -> KeyPage:
        return replace(page, keys=tuple(replace(k, is_extractable=True) for k in page.keys))

    assert "Caution" not in terminal.sign(meanwhile=[both_approve(terminal)]).err
    terminal.out = terminal.folder / "second signature"
    terminal.token.unlink()
    terminal.desk.faults[ListKeys] = alter_response(leaky)
    ended = terminal.sign(meanwhile=[both_approve(terminal)])
    assert ended.err.index("Caution: This private key is extractable") < ended.err.index(
        "Waiting for"
    )


def test_refused_key_list_is_shown_instead_of_a_missing_key(terminal):
    terminal.desk.faults[ListKeys] = fail_before(hsm_refusal())
    with pytest.raises(HsmRefusedError, match="There is no room"):
        terminal.sign()


def test_json_output_contains_all_result_fields(terminal):
    terminal.token = terminal.drive / "token.json"  # must not be mistaken for a signed file
    output = terminal.sign("--json", meanwhile=[both_approve(terminal)]).json
    assert output["format"] == "approver-gui/execute/1"
    assert (output["stage"], output["exit_code"]) == ("executed", 0)
    assert output["approvers"] == ["user2", "user3"]
    assert output["digest"] == terminal.asked().digest.hex()
    assert (output["needed"], output["signature"]) == (2, str(terminal.out))
    assert (output["checks"], output["findings"]) == ([], [])
    assert terminal.asked().approvals == ()


def test_files_without_approvals_are_reported_and_execute_keeps_waiting(terminal):
    def unsigned() -> None:
        (terminal.drive / "empty.json").write_bytes(terminal.token.read_bytes())

    for number in range(5):
        (terminal.drive / f"settings{number}.json").write_bytes(b"{}")
    ended = terminal.sign("--json", meanwhile=[unsigned, lambda: None, both_approve(terminal)])
    assert ended.code == DONE
    assert "empty.json: This file is not signed" in ended.err
    names = "settings0.json, settings1.json, settings2.json and 2 more"
    assert f"Not for this token: {names}" in ended.err
    assert [finding["id"] for finding in ended.json["findings"]] == ["M3"]


def test_missing_watched_folder_is_reported_and_watching_resumes(terminal):
    away = terminal.folder / "away"
    moves = [lambda: terminal.drive.rename(away), lambda: away.rename(terminal.drive)]
    ended = terminal.sign(meanwhile=[*moves, both_approve(terminal)])
    assert ended.code == DONE
    assert "stick is not available; watching resumes when it is available again" in ended.err


@pytest.mark.long
def test_execute_exits_with_too_few_approvals_if_the_wait_or_the_token_expires(terminal):
    ended = terminal.sign("--wait", "30", meanwhile=[terminal.add_approvals("user2")])
    assert (ended.code, "before enough approvals were received" in ended.out) == (TOO_FEW, True)
    assert terminal.waits == 30 / POLL_S
    assert not terminal.out.exists()
    terminal.next_token()
    ended = terminal.sign("--json")
    assert (ended.code, ended.json["stage"], ended.json["signature"]) == (TOO_FEW, "void", None)
    assert terminal.desk.asked_for(Sign) == 0


def _without_tokens(state):
    for session in {token.session for token in state.tokens.values()}:
        state = end_session(state, session)
    return state


@pytest.mark.long
def test_failed_execution_is_reported_and_never_retried(terminal):
    def deleted_meanwhile() -> None:
        both_approve(terminal)()
        terminal.desk.cluster.state = _without_tokens(terminal.desk.cluster.state)

    terminal.desk.faults[Sign] = fail_after(unknown_outcome())
    ended = terminal.sign(meanwhile=[both_approve(terminal)])
    assert ended.code == UNKNOWN
    assert "The outcome is unknown" in ended.out
    assert "audit log does not record signing operations" in ended.out
    assert terminal.desk.asked_for(Sign) == 1
    terminal.next_token()
    output = terminal.sign("--json", meanwhile=[both_approve(terminal)]).json
    assert (output["stage"], output["exit_code"], len(output["checks"]) > 1) == (
        "unknown",
        8,
        True,
    )

    terminal.next_token()
    terminal.desk.faults[Sign] = alter_response(lambda _answer: Signature("0x1", b"\1" * 64))
    assert terminal.sign(meanwhile=[both_approve(terminal)]).code == REFUSED
    terminal.next_token()
    ended = terminal.sign(meanwhile=[deleted_meanwhile])
    assert (ended.code, "permanently refused the token" in ended.out) == (CLUSTER, True)
    assert not terminal.out.exists()


def test_session_is_closed_after_any_error(terminal):
    def fails() -> None:
        raise ApproverError(say("Stop"), say("Something."), say("Look."))

    with pytest.raises(ApproverError, match="Something"):
        terminal.sign(meanwhile=[fails])
    assert terminal.desk.sessions[-1].is_closed
    terminal.next_token()
    terminal.desk.faults[GenerateToken] = fail_before(lost_session())
    with pytest.raises(HsmSessionLostError):
        terminal.sign()
    assert terminal.desk.sessions[-1].is_closed
    terminal.password = "not the word"
    with pytest.raises(HsmRefusedError):
        terminal.run("--delete-user", "user3", who="admin")
    assert terminal.desk.sessions[-1].is_closed


def test_signature_is_saved_if_journal_fails_after_execution(terminal):
    terminal.desk.journal.fails_at = ("execution_done",)
    with pytest.raises(JournalError):
        terminal.sign(meanwhile=[both_approve(terminal)])
    assert terminal.out.exists()


@pytest.mark.parametrize("is_kept", [True, False])
def test_signature_is_stored_elsewhere_or_shown_in_the_error_if_the_output_is_unwritable(
    terminal, is_kept
):
    def taken() -> None:
        both_approve(terminal)()
        terminal.out.write_text("in the way")
        if not is_kept:
            terminal.signature_store.folder.write_text("in the way")

    with pytest.raises(FileAccessError, match="signature was created but") as caught:
        terminal.sign(meanwhile=[taken])
    if is_kept:
        (stored,) = terminal.signature_store.waiting()
        assert stored.forms()
        assert str(terminal.signature_store.place(stored.ceremony)) in str(caught.value.detail)
    else:
        signature = base64.b64decode(str(caught.value.detail).rpartition(" ")[2])
        assert verifies(terminal.public(), "ecdsa", "sha256", DOCUMENT, signature, **AS_DATA)


def test_no_token_is_requested_if_no_approvals_are_needed(terminal):
    what = ["--sign", terminal.folder / "payment.json", "--key", "free-key"]
    ended = terminal.run(*what, "--out", terminal.out, "--form", "raw", "--json")
    assert (ended.code, "requires no approvals" in ended.err) == (DONE, True)
    assert (ended.json["token"], ended.json["digest"], ended.json["needed"]) == (None, None, 0)
    assert len(terminal.out.read_bytes()) == 96
    assert not terminal.token.exists()


def test_invalid_options_and_paths_are_refused_before_login(terminal):
    for given in (
        *("--sign x", "--sign x --key k", "--share user2", "--delete-user user2 --key k"),
        *("--delete-user user2 --out x", "--set-quorum user", "--delete-user user2 --value 2"),
    ):
        with pytest.raises(UsageError):
            terminal.run(*given.split())
    for taken in (terminal.token, terminal.out):
        taken.write_bytes(b"mine")
        with pytest.raises(FileAccessError):
            terminal.sign()
        assert taken.read_bytes() == b"mine"
        taken.unlink()
    terminal.drive.rmdir()
    with pytest.raises(FileAccessError, match="folder to watch for signed files"):
        terminal.sign()
    assert terminal.desk.sessions == []


def test_invalid_user_name_or_password_is_refused_before_login(terminal):
    terminal.new_password = "a" * 7
    for name, why in (("user4", "8 to 32 characters"), ("user-4", "must be 1 to 31 letters")):
        with pytest.raises(RefusedError, match=why):
            terminal.run("--create-user", name, who="admin")
    for option in ("--create-user", "--delete-user"):
        with pytest.raises(RefusedError, match="must be 1 to 31 letters"):
            terminal.run(option, "", who="admin")  # for example, an unset shell variable
    for option in ("--share", "--unshare"):
        with pytest.raises(RefusedError, match="must be 1 to 31 letters"):
            terminal.run(option, "", "--key", "release-key")
    assert terminal.desk.sessions == []


def test_unknown_key_is_usage_error(terminal):
    with pytest.raises(UsageError, match="0 private keys") as refused:
        terminal.run("--unshare", "user2", "--key", "no-such-key")
    hint = str(refused.value.hint)
    assert "reference of the private key, such as 0x220d" in hint
    assert "must own the private key, or its owner must share it" in hint


@pytest.mark.long
def test_user_and_quorum_changes_are_executed_with_admin_approvals(terminal):
    terminal.desk.raise_m()
    terminal.new_password = "a password of user4"

    def changed(*what):
        ended = terminal.run(*what, who="admin", meanwhile=[terminal.add_approvals(*ADMINS)])
        assert ended.code == DONE, ended.out + ended.err
        terminal.next_token()
        return terminal.desk.cluster.state

    assert "crypto-user/user4" in changed("--create-user", "user4").accounts
    assert "crypto-user/user4" not in changed("--delete-user", "user4").accounts
    for service in ("quorum", "user"):
        assert changed("--set-quorum", service, "--value", 3).quorum_values[service] == 3


@pytest.mark.long
def test_creating_and_sharing_say_on_stderr_if_the_user_has_to_register_a_key(terminal):
    terminal.desk.raise_m()
    terminal.new_password = "a password of user4"
    users = ("user1", "user2")
    for options, people, count in (
        (("--create-user", "user4"), ADMINS, 1),
        (("--share", "user4", "--key", "seal-key"), users, 1),
        (("--unshare", "user3", "--key", "seal-key"), users, 0),
        (("--share", "user3", "--key", "seal-key"), users, 0),
    ):
        who = "admin" if people is ADMINS else "user1"
        terminal.password = f"word of {who}"
        ended = terminal.run(*options, who=who, meanwhile=[terminal.add_approvals(*people)])
        assert ended.code == DONE
        assert ended.err.count("still has to register a key") == count
        assert "register" not in ended.out
        terminal.next_token()


def test_key_to_share_or_unshare_can_be_given_by_label_or_reference(terminal):
    def private():
        keys = terminal.desk.cluster.state.keys.values()
        return next(key for key in keys if (key.label, key.key_class) == SEAL_KEY)

    for option, key, shared in (
        ("--unshare", f"0x{private().handle:x}", ("user2",)),
        ("--share", "seal-key", ("user2", "user3")),
    ):
        people = [terminal.add_approvals("user1", "user2")]
        assert terminal.run(option, "user3", "--key", key, meanwhile=people).code == DONE
        assert private().shared_with == shared
        terminal.next_token()


def test_digest_option_signs_the_file_without_hashing_it_again(terminal):
    plain, digest = a_plain_list(terminal.folder, "user2", "user3"), bytes(48)
    (terminal.folder / "payment.json").write_bytes(digest)
    how = ["--mechanism", "rsa-pkcs-pss", "--hash", "sha384", "--digest"]
    how += ["--form", "der", "--all-approvals"]
    what = ["--sign", terminal.folder / "payment.json", "--key", "seal-key", *how]
    more = ["--out", terminal.out, "--roster", plain]
    assert terminal.run(*what, *more, meanwhile=[both_approve(terminal)]).code == DONE
    signature, parameters = terminal.out.read_bytes(), ("rsa-pkcs-pss", "sha384", digest)
    assert verifies(
        terminal.public("seal-key"), *parameters, signature, is_digest=True, salt_bytes=None
    )


@pytest.fixture
def folders(tmp_path):
    return BatchTerminal(tmp_path)


@pytest.mark.long
def test_every_file_in_folder_is_signed_and_saved(folders):
    ended = folders.sign_all(meanwhile=[folders.approve("a"), folders.approve("b", "c")])
    assert ended.code == DONE, ended.out
    assert "Signed: 3 of 3 files." in ended.out
    assert "Not for this token" not in ended.err
    assert folders.saved() == [f"{name}.sig.b64" for name in BATCH_FILES]
    assert len(list(folders.out.glob("*.receipt.json"))) == 3
    assert folders.desk.asked_for(Sign) == 3
    assert folders.signature_store.waiting() == ()


@pytest.mark.long
def test_unsignable_file_does_not_stop_rest_of_folder(folders):
    (folders.files / "empty.json").touch()
    ended = folders.sign_all("--json", meanwhile=[folders.approve(*"abc")])
    output = ended.json
    assert (ended.code, output["exit_code"]) == (REFUSED, 3)
    assert output["words"] == "Signed: 3 of 4 files."
    stages = {entry["file"].rpartition("/")[2]: entry["stage"] for entry in output["files"]}
    assert stages == {**dict.fromkeys(BATCH_FILES, "executed"), "empty.json": None}
    assert output["approvers"] == ["user2", "user3"]


@pytest.mark.long
def test_batch_is_not_delayed_by_many_unrelated_files_in_the_watched_folder(folders):
    for number in range(400):
        (folders.drive / f"{number}.json").write_bytes(b"{}")
    ended = folders.sign_all(meanwhile=[folders.approve(*"abc")])
    assert (ended.code, folders.waits < 5) == (DONE, True)
    assert "Not for this token: " in ended.err


@pytest.mark.long
def test_batch_reports_files_without_approvals_when_wait_expires(folders):
    def others() -> None:
        (token,) = folders.token.glob("*/?-b-????????.json")
        signed = approved(token.read_bytes(), "user1", "user2")
        token.with_suffix(".signed.json").write_bytes(signed)

    ended = folders.sign_all("--json", "--wait", "30", meanwhile=[folders.approve("a"), others])
    assert (ended.code, ended.json["words"]) == (TOO_FEW, "Signed: 2 of 3 files.")
    assert ended.json["approvers"] == ["user1", "user2", "user3"]
    assert folders.saved() == ["a.json.sig.b64", "b.json.sig.b64"]


@pytest.mark.long
@pytest.mark.parametrize(
    ("fault", "code", "message"),
    [
        (fail_after(unknown_outcome()), UNKNOWN, str(unknown_outcome().title)),
        (fail_before(hsm_refusal()), CLUSTER, "a.json: There is no room."),
    ],
)
def test_batch_failure_sets_exit_code_and_is_not_retried(folders, fault, code, message):
    folders.desk.faults[Sign] = fault
    ended = folders.sign_all("--wait", "30", meanwhile=[folders.approve("a")])
    assert (ended.code, message in ended.out + ended.err) == (code, True)
    assert folders.desk.asked_for(Sign) == 1


def test_batch_does_not_wait_if_key_needs_no_approvals(folders):
    assert folders.sign_all(key="free-key").code == DONE
    assert (folders.waits, folders.desk.asked_for(GenerateToken)) == (0, 0)
    assert len(folders.saved()) == 3


def test_batch_needs_output_folder_and_non_empty_files(folders):
    folders.out.rmdir()
    with pytest.raises(
        FileAccessError, match="must be a folder, because several files are signed"
    ):
        folders.sign_all()
    folders.out.mkdir()
    for name in BATCH_FILES:
        (folders.files / name).write_bytes(b"")
    with pytest.raises(RefusedError, match="is empty"):
        folders.sign_all()
    assert folders.desk.asked_for(GenerateToken) == 0


def test_folder_is_signed_one_file_at_a_time_if_second_token_is_refused(folders):
    def approve_newest() -> None:
        for letter in "abc":
            has_token = any(folders.token.glob(f"*/?-{letter}-*.sheet.json"))
            if has_token and not any(folders.token.glob(f"*/?-{letter}-*.signed.json")):
                folders.approve(letter)()
                (signed,) = folders.token.glob(f"*/?-{letter}-*.signed.json")
                (folders.drive / signed.name).write_bytes(signed.read_bytes())

    folders.desk.allow_one_key_token()
    ended = folders.sign_all(meanwhile=[approve_newest] * 20)
    assert ended.code == DONE, ended.out
    assert "Continuing one file at a time" in ended.err
    assert "Not for this token" not in ended.err
    assert len(folders.saved()) == folders.desk.asked_for(Sign) == 3
    assert folders.desk.asked_for(GenerateToken) == 4


def test_sequential_batch_continues_after_a_token_expires(folders):
    folders.desk.allow_one_key_token()
    ended = folders.sign_all(meanwhile=[partial(folders.desk.pass_time, 600)] * 9)
    assert ended.code == TOO_FEW
    assert len(list(folders.token.iterdir())) == 3


@pytest.mark.long
def test_sequential_batch_ends_when_wait_runs_out(folders):
    folders.desk.allow_one_key_token()
    ended = folders.sign_all("--wait", "30")
    assert (ended.code, "not requested yet" in ended.out) == (TOO_FEW, True)
    assert folders.desk.asked_for(GenerateToken) == 2


@pytest.mark.long
def test_execute_says_what_approvers_need_for_a_large_file(tmp_path):
    terminal = ExecuteHarness(tmp_path)
    path = tmp_path / "disk.img"
    path.write_bytes(bytes(16 * 1024 * 1024 + 1))
    options = ("--sign", path, "--key", "release-key", "--out", terminal.out)
    ended = terminal.run(*options, meanwhile=[terminal.add_approvals("user2", "user3")])
    assert "not sent with a token: disk.img. Approvers need the author's" in ended.err


def test_deleting_an_approver_needs_a_reason_if_no_keys_have_been_seen(tmp_path):
    terminal = AdminTerminal(tmp_path)
    with pytest.raises(RefusedError, match=r"Cannot check this change.*--override-reason"):
        terminal.run("--delete-user", "user3", who="admin")
    assert not terminal.token.exists()
    sheet = terminal.execute("--delete-user", "user3", "--override-reason", "The owner agreed")
    assert sheet.argument("username") == "user3"


@pytest.mark.long
def test_deleting_a_user_without_a_registered_key_needs_no_reason(tmp_path):
    terminal = AdminTerminal(tmp_path)
    terminal.execute("--create-user", "user4")
    assert terminal.execute("--delete-user", "user4").argument("username") == "user4"


@pytest.mark.linux_only("creating a link needs a privilege on Windows")
def test_broken_link_in_a_batch_is_named_and_fails_the_run(tmp_path):
    terminal = BatchTerminal(tmp_path)
    (terminal.files / "d.json").symlink_to(tmp_path / "not built")
    ended = terminal.sign_all(key="free-key")
    assert (ended.code, "Signed: 3 of 4 files" in ended.out) == (FILE, True)
    assert "d.json" in ended.out


def test_saved_signature_and_receipt_are_named_if_the_journal_then_fails(terminal, fill_home):
    fill_home(terminal.desk.journal.path, once=terminal.out)
    with pytest.raises(JournalError, match=r"receipt\.json was saved and can be used"):
        terminal.sign(meanwhile=[both_approve(terminal)])
    assert (terminal.out.exists(), receipt_path(terminal.out).exists()) == (True, True)
