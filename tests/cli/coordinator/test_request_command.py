# SPDX-License-Identifier: Apache-2.0
"""Tests for ``request`` and ``execute --request``."""

import shutil
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest

from approver_gui.cli.coordinator import execute_command, request_command
from approver_gui.cli.coordinator.execute_session import ExecuteContext
from approver_gui.errors import RefusedError, UsageError
from approver_gui.flows.ceremony.reviews.requests import RequestStore
from approver_gui.hsm.requests import GenerateToken
from approver_gui.keys.signatures import verifies
from approver_gui.keys.team.roster import dump as dump_roster
from approver_gui.keys.team.signers import signature_of
from approver_gui.signing.token_file import Approval
from approver_gui.tokens import codec, operation_file
from approver_gui.tokens.codec import parse
from approver_gui.tokens.request_file import parse_request
from approver_gui.tokens.voters import Policy
from tests.cli.codes import DONE, REFUSED, TOO_FEW
from tests.cli.console import PASSPHRASE, Console, printed_despite, run_directly
from tests.cli.execute_harness import FIRST_CA, AdminTerminal, ExecuteHarness, root_pem
from tests.cli.request_steps import (
    approver_console,
    create_request,
    request_signature,
    run_in_session,
    save_replies,
)
from tests.flows.ceremony.replies import rejection_of, token_rejection
from tests.flows.cluster_harness import ADMINS, USERS, a_roster
from tests.hsm.approvers import approved, key_of
from tests.payloads.real_life import SUPPLIERS, payments

pytestmark = pytest.mark.long


def test_request_stays_open_after_too_few_approvals_and_is_closed_once_executed(tmp_path):
    terminal = ExecuteHarness(tmp_path)
    options = ("--request", request_signature(terminal), "--out", terminal.out)
    terminal.desk.pass_time(24 * 60 * 60)
    assert terminal.run(*options, meanwhile=[terminal.add_approvals("user2")]).code == TOO_FEW
    terminal.token = tmp_path / "second.json"
    ended = terminal.run(*options, meanwhile=[terminal.add_approvals("user2", "user3")])
    assert ended.code == DONE
    assert "Comparison words: " in ended.err
    with pytest.raises(RefusedError, match="no longer open"):
        terminal.run(*options)


def test_request_and_execute_print_the_words_that_sign_prints_for_a_batch(tmp_path):
    terminal, files = ExecuteHarness(tmp_path), tmp_path / "files"
    files.mkdir()
    for name in "ab":
        (files / f"{name}.txt").write_text(f"Notes {name}\n")
    approver = approver_console(terminal, "user2")
    sign = (
        "--key",
        "mine",
        "--as",
        "user2",
        "--role",
        "crypto-user",
        "--out",
        tmp_path / "out",
    )

    def batch_line(text):
        (line,) = (
            it for it in text.splitlines() if it.startswith("Comparison words for 2 files")
        )
        return line

    def sign_all(pattern):
        paths = list(terminal.drive.rglob(pattern))
        lines.append(batch_line(approver.run("sign", *paths, *sign, typed=[PASSPHRASE]).out))

    lines = []
    cluster = terminal.desk
    context = ExecuteContext(cluster._connect, cluster.journal, cluster.clock, terminal.roster)
    created = run_directly(
        partial(request_command.create, context=context),
        *("request", "create", "--connect", "embedded:x", "--as", "user1"),
        *("--role", "crypto-user", "--sign", files, "--key", "release-key"),
        *("--out", terminal.drive),
        typed=lambda _prompt: "word of user1",
    )
    sign_all("*.request.json")
    terminal.token = terminal.drive
    options = ("--request", terminal.drive, "--out", tmp_path, "--wait", 3)
    executed = terminal.run(*options, meanwhile=[partial(sign_all, "*.sheet.json")])
    assert lines == [batch_line(created.out), batch_line(executed.err)]


@pytest.mark.parametrize("fault", ["changed", "missing", "expired", "requester"])
def test_no_token_is_requested_for_a_wrong_payload_wrong_requester_or_expired_request(
    tmp_path, fault
):
    terminal = ExecuteHarness(tmp_path)
    request, payload = request_signature(terminal), terminal.drive / "payment.json"
    if fault == "changed":
        payload.write_bytes(payload.read_bytes()[::-1])
    elif fault == "missing":
        payload.unlink()
    elif fault == "expired":
        terminal.desk.pass_time(8 * 24 * 60 * 60)
    who = "user2" if fault == "requester" else "user1"
    with pytest.raises(RefusedError):
        terminal.run("--request", request, "--out", terminal.out, who=who)
    assert not any(isinstance(sent, GenerateToken) for sent in terminal.desk.asked)


@pytest.mark.parametrize("option", [("--key", "release-key"), ("--new-role", "crypto-user")])
def test_operation_options_are_refused_with_a_request(tmp_path, option):
    with pytest.raises(UsageError, match=option[0]):
        ExecuteHarness(tmp_path).run("--request", "r.json", *option)


def test_execute_refuses_a_request_whose_record_is_missing(tmp_path):
    terminal = ExecuteHarness(tmp_path)
    request = request_signature(terminal)
    shutil.rmtree(tmp_path / "open-requests")
    with pytest.raises(RefusedError, match="Unknown request"):
        terminal.run("--request", request, "--out", terminal.out)
    assert terminal.desk.asked_for(GenerateToken) == 0


@pytest.mark.parametrize("options", [(), ("--with-payload",)])
@pytest.mark.parametrize("is_folder", [False, True])
def test_payload_is_not_saved_with_the_token_by_default_if_all_approvers_accepted_it(
    tmp_path, options, is_folder
):
    terminal, tokens = ExecuteHarness(tmp_path), tmp_path / "tokens"
    tokens.mkdir()
    request = request_signature(terminal)
    save_replies(request, *USERS)
    terminal.token = tokens if is_folder else tokens / "token.json"
    source, out = (terminal.drive, tmp_path) if is_folder else (request, terminal.out)
    ended = terminal.run("--request", source, "--out", out, "--wait", 3, *options)
    assert ended.code == TOO_FEW  # replies are not approvals
    assert len(list(tokens.rglob("payment.json"))) == len(options)


def test_execute_reports_a_rejection_of_the_request(tmp_path):
    terminal = ExecuteHarness(tmp_path)
    request = request_signature(terminal)
    save_replies(request, "user3", make=rejection_of)
    options = ("--request", request, "--out", terminal.out)
    ended = terminal.run(*options, meanwhile=[terminal.add_approvals("user1", "user2")])
    assert "*** REJECTED *** user3 rejected this operation: wrong account" in ended.err
    assert "different token" not in ended.err


@pytest.mark.parametrize(
    ("policy", "names", "code"),
    [
        (Policy(), ("user1", "user2"), DONE),
        (Policy(), ("user1", "stranger"), TOO_FEW),
        (Policy(needed=3), ("user1", "user2"), TOO_FEW),
        (Policy(excludes_requester=True), ("user1", "user2"), TOO_FEW),
        (Policy(excludes_requester=True), ("user2", "user3"), DONE),
        (Policy(required_persons=frozenset({"Person user3"})), ("user1", "user2"), TOO_FEW),
        (Policy(required_persons=frozenset({"Person user3"})), ("user1", "user3"), DONE),
    ],
)
def test_status_applies_the_policy_to_a_request_that_is_not_stored_on_this_computer(
    tmp_path, policy, names, code
):
    terminal, console = ExecuteHarness(tmp_path), Console(tmp_path / "home")
    request = request_signature(terminal)
    save_replies(request, *names)
    terminal.roster.write_bytes(dump_roster(replace(a_roster(), policy=policy)))
    status = ("request", "status", request, "--watch", terminal.drive)
    ended = console.run(*status, "--roster", terminal.roster, "--json")
    assert (ended.code, ended.json["stored"]) == (code, False), ended.err
    assert "not stored on this computer" in ended.err
    assert ("stranger" in ended.err) is ("stranger" in names)
    console.clock.move(days=8)
    assert console.run(*status, "--roster", terminal.roster).code == REFUSED


@pytest.mark.parametrize("command", ["merge", "tally"])
def test_merge_and_tally_never_count_a_signature_on_a_request(tmp_path, command):
    terminal, console = ExecuteHarness(tmp_path), Console(tmp_path / "home")
    path = request_signature(terminal)
    terminal.run("--request", path, "--out", terminal.out, "--wait", 1)
    request, token = parse_request(path.read_bytes()), terminal.asked()
    sheet = operation_file.parse_operation((tmp_path / "token.sheet.json").read_bytes())
    for name in USERS:
        signature = signature_of(key_of(name), request)
        sheet = sheet.signed(signature)
        token = token.with_approval(Approval(name, "crypto-user", signature.signature))
    pasted = tmp_path / "pasted.json", tmp_path / "pasted.sheet.json"
    pasted[0].write_bytes(codec.dump(token))
    pasted[1].write_bytes(operation_file.dump(sheet))
    out = ("--out", tmp_path / "merged.json") if command == "merge" else ()

    def count(*files):
        options = ("--roster", terminal.roster, "--need", 2, "--json", *out)
        ended = console.run(command, terminal.token, *files, *options)
        assert ended.code != DONE
        assert (ended.json["counted"], ended.json["sheet_approvals"]) == (0, [])
        return [finding["id"] for finding in ended.json["findings"]], ended.out

    assert count(*save_replies(path, *USERS))[0] == ["M31"] * 3
    assert "M26" in count(*pasted)[0]
    ids, output = count(*save_replies(path, "user3", make=rejection_of))
    assert (ids, "user3 rejected the request for this operation" in output) == (["M28"], True)
    other = create_request(terminal, "--unshare", "user3", "--key", "release-key")
    ids, output = count(*save_replies(other, "user3", make=rejection_of))
    assert (ids, "review request that cannot be matched" in output) == (["M29"], True)


@pytest.mark.parametrize("option", ["--create-user", "--register-trust-anchor"])
def test_admin_operation_is_executed_from_a_request(tmp_path, option):
    terminal = AdminTerminal(tmp_path)
    value = (
        "newcomer" if option == "--create-user" else terminal.anchor_file(root_pem(FIRST_CA))
    )
    request = create_request(terminal, option, value, who="admin")
    ended = terminal.run(
        "--request", request, who="admin", meanwhile=[terminal.add_approvals(*ADMINS)]
    )
    assert ended.code == DONE
    assert ("can replace the user's approval key" in ended.err) is (option == "--create-user")


def test_batch_with_a_large_file_is_signed_from_its_requests(tmp_path):
    terminal, files = ExecuteHarness(tmp_path), tmp_path / "files"
    for folder in (files, terminal.token, terminal.out):
        folder.mkdir()
    (files / "small.txt").write_text("small")
    (files / "large.bin").write_bytes(bytes(17 * 1024 * 1024))
    create_request(terminal, "--sign", files, "--key", "release-key")

    def approve() -> None:
        for path in terminal.token.glob("*/*.json"):
            if not path.name.endswith(".sheet.json"):
                (terminal.drive / path.name).write_bytes(
                    approved(path.read_bytes(), "user2", "user3")
                )

    ended = terminal.run(
        "--request", terminal.drive, "--out", terminal.out, meanwhile=[approve]
    )
    assert (ended.code, ended.out.splitlines()[0]) == (DONE, "Signed: 2 of 2 files.")


def test_damaged_record_does_not_hide_other_requests(tmp_path):
    request_signature(ExecuteHarness(tmp_path))
    store = RequestStore(tmp_path / "open-requests")
    (store.folder / "unidentified" / "damaged.json").write_text("{")
    listing = store.open_requests(None)
    assert (len(listing.requests), len(listing.damaged)) == (1, 1)


def test_status_refuses_a_request_from_another_computer(tmp_path):
    request = request_signature(ExecuteHarness(tmp_path))
    ended = Console(tmp_path / "home").run("request", "status", request)
    assert (ended.code, "Unknown request" in ended.err) == (3, True)


def test_reviewed_request_is_signed_after_its_token_is_reissued(tmp_path):
    terminal, coordinator = ExecuteHarness(tmp_path), Console(tmp_path / "coordinator")
    cluster, drive = terminal.desk, terminal.drive
    coordinator.clock = cluster.clock
    approvers = {name: approver_console(terminal, name) for name in ("user1", "user2", "user3")}

    coordinate = partial(run_in_session, terminal, coordinator)

    def sign(name, file, out, *options):
        who = ("--key", "mine", "--as", name, "--role", "crypto-user")
        return approvers[name].run(
            "sign", file, *who, "--out", drive / out, *options, typed=[PASSPHRASE]
        )

    document = payments(SUPPLIERS, told="204.50")  # the stated total is wrong
    (tmp_path / "payment.xml").write_bytes(document)
    payload = ("--sign", tmp_path / "payment.xml", "--key", "release-key", "--out", drive)
    request = coordinate(request_command.create, ("request", "create"), *payload).json[
        "requests"
    ][0]["file"]
    status = ("request", "status", request, "--watch", drive, "--roster", terminal.roster)
    assert coordinator.run(*status).code == TOO_FEW
    for name in approvers:
        out = f"r.{name}.signed.request.json"
        assert sign(name, request, out).code != DONE
        assert not (drive / out).exists()
        ended = sign(name, request, out, "--acknowledge", "read")
        assert ended.code == DONE, ended.out + ended.err
    assert coordinator.run(*status).code == DONE
    cluster.pass_time(24 * 60 * 60)

    def execute(token, confirm):
        token.parent.mkdir()
        terminal._script = iter([confirm])
        options = (
            "--request",
            request,
            "--out",
            terminal.out,
            "--form",
            "raw",
            "--watch",
            drive,
        )
        return coordinate(execute_command.run, ("execute",), *options, "--out-token", token)

    first, second = tmp_path / "first" / "token.json", tmp_path / "second" / "token.json"

    def confirm_first() -> None:
        assert not (first.parent / "payment.xml").exists()
        (images := tmp_path / "images").mkdir()
        assert coordinator.run("code", "show", first, "--out", images).code == DONE
        assert len(list(images.glob("*.png"))) == 1
        assert "Accepted in your review" in approvers["user2"].run("inspect", first).out
        ended = sign("user2", first, "a.signed.json")
        assert ended.code == DONE, ended.out + ended.err

    def confirm_second() -> None:
        assert sign("user2", second, "b.signed.json").code != DONE
        assert sign("user2", second, "b.signed.json", "--acknowledge", "expired").code == DONE
        assert sign("user3", second, "c.signed.json").code == DONE

    assert execute(first, confirm_first).code == TOO_FEW
    ended = execute(second, confirm_second)
    assert (ended.code, ended.json["findings"]) == (DONE, [])
    signed = ("ecdsa", "sha256", document, terminal.out.read_bytes())
    assert verifies(terminal.public(), *signed, is_digest=False, salt_bytes=None)
    for command in (status, ("request", "withdraw", request)):
        refusal = coordinator.run(*command)
        assert (refusal.code, "has already sent" in refusal.err) == (REFUSED, True)
    report = tmp_path / "report.html"
    coordinator.run("report", ended.json["ceremony"], "--out", report)
    assert "Review before the token was issued" in report.read_text(encoding="utf-8")


def test_status_reports_stored_rejections_and_withdrawal(tmp_path):
    terminal, coordinator = ExecuteHarness(tmp_path), Console(tmp_path / "coordinator")
    options = ("--unshare", "user3", "--key", "release-key", "--out", terminal.drive)
    created = run_in_session(
        terminal, coordinator, request_command.create, ("request", "create"), *options
    )
    request = created.json["requests"][0]["file"]
    save_replies(Path(request), "user2")
    save_replies(Path(request), "user3", make=rejection_of)
    status = ("request", "status", request, "--roster", terminal.roster)
    coordinator.run(*status, "--watch", terminal.drive)
    ended = coordinator.run(*status)
    assert (ended.code, "user2 accepted the operation" in ended.out) == (TOO_FEW, True)
    assert "user3 rejected the operation: wrong account" in ended.out
    ended = coordinator.run("request", "withdraw", request)
    assert (ended.code, ended.err) == (DONE, "")
    refusal = coordinator.run(*status)
    assert (refusal.code, "was withdrawn" in refusal.err) == (REFUSED, True)


@pytest.mark.parametrize("is_stored", [True, False])
@pytest.mark.parametrize("rejecter", ["user1", "stranger"])
def test_status_exits_with_3_if_enough_accept_but_one_rejects(tmp_path, rejecter, is_stored):
    terminal, coordinator = ExecuteHarness(tmp_path), Console(tmp_path / "coordinator")
    options = ("--unshare", "user3", "--key", "release-key", "--out", terminal.drive)
    request = run_in_session(
        terminal, coordinator, request_command.create, ("request", "create"), *options
    ).json["requests"][0]["file"]
    console = coordinator if is_stored else Console(tmp_path / "other")
    status = "request", "status", request, "--roster", terminal.roster, "--json"
    save_replies(Path(request), "user2", "user3")
    assert console.run(*status, "--watch", terminal.drive).code == DONE
    save_replies(Path(request), rejecter, make=rejection_of)
    ended = console.run(*status, "--watch", terminal.drive)
    assert (ended.code, ended.json["ready"]) == (REFUSED, False)
    assert "must approve a new token" in ended.err
    status += "--watch", terminal.drive, "--override-reason", "Agreed"
    assert console.run(*status).code == REFUSED
    assert console.run(*status, *printed_despite(ended)).json["ready"] is True


def test_status_gives_each_file_of_a_batch_its_own_answer(tmp_path):
    terminal, coordinator = ExecuteHarness(tmp_path), Console(tmp_path / "coordinator")
    (files := tmp_path / "files").mkdir()
    for name in "ab":
        (files / name).write_text(f"Release {name}")
    options = "--sign", files, "--key", "release-key", "--out", terminal.drive
    created = run_in_session(
        terminal, coordinator, request_command.create, ("request", "create"), *options
    )
    paths = {row["payload"]: Path(row["file"]) for row in created.json["requests"]}
    for name, path in paths.items():
        for reply in save_replies(path, "user2", "user3"):
            reply.rename(reply.with_name(f"{name}.{reply.name}"))
    save_replies(paths["b"], "user1", make=rejection_of)
    folders = terminal.drive, "--watch", terminal.drive
    ended = coordinator.run(
        "request", "status", *folders, "--roster", terminal.roster, "--json"
    )
    ready = {row["payload"]: row["ready"] for row in ended.json["requests"]}
    assert (ended.code, ready) == (REFUSED, {"a": True, "b": False})


def test_status_names_a_missing_roster_and_checks_the_rejection_again(tmp_path):
    terminal, coordinator = ExecuteHarness(tmp_path), Console(tmp_path / "coordinator")
    options = ("--unshare", "user3", "--key", "release-key", "--out", terminal.drive)
    request = run_in_session(
        terminal, coordinator, request_command.create, ("request", "create"), *options
    ).json["requests"][0]["file"]
    (path,) = save_replies(Path(request), "user3", make=rejection_of)
    ended = coordinator.run("request", "status", request, "--watch", terminal.drive)
    assert "user3 cannot be verified. This computer has no roster" in ended.err
    path.unlink()
    ended = coordinator.run("request", "status", request, "--roster", terminal.roster)
    assert "user3 rejected the operation: wrong account" in ended.out
    assert "cannot be verified" not in ended.err


@pytest.mark.parametrize("is_stored", [True, False])
def test_status_reads_the_operation_folder_in_the_watched_drive(tmp_path, is_stored):
    terminal, coordinator = ExecuteHarness(tmp_path), Console(tmp_path / "coordinator")
    options = ("--unshare", "user3", "--key", "release-key", "--out", terminal.drive)
    created = run_in_session(
        terminal, coordinator, request_command.create, ("request", "create"), *options
    ).json["requests"][0]
    folder = tmp_path / "drive" / f"key-management-unshare-{created['sha256'][:8]}"
    folder.mkdir(parents=True)
    (copy := folder / "r.request.json").write_bytes(Path(created["file"]).read_bytes())
    save_replies(copy, "user2")
    save_replies(copy, "user3", make=rejection_of)
    (folder / "r.user1.rejected.json.nextcloud").write_bytes(b" ")
    console = coordinator if is_stored else Console(tmp_path / "elsewhere")
    options = ("--watch", folder.parent, "--roster", terminal.roster)
    ended = console.run("request", "status", created["file"], *options)
    assert "user2 accepted the operation" in ended.out
    assert "user3 rejected the operation: wrong account" in ended.out
    assert "user1.rejected.json.nextcloud may be a rejection" in ended.err


def test_execute_reports_a_late_rejection_in_the_folder_of_a_recent_operation(tmp_path):
    terminal = ExecuteHarness(tmp_path)
    (first := tmp_path / "first").mkdir()
    terminal.token = first / "token.json"
    options = ("--request", request_signature(terminal), "--out", terminal.out)
    assert (
        terminal.run(*options, meanwhile=[terminal.add_approvals("user1", "user2")]).code
        == DONE
    )
    name, data = token_rejection(terminal.asked(), "user3")
    (first / name).write_bytes(data)
    terminal.token = tmp_path / "second.json"
    ended = terminal.run("--unshare", "user3", "--key", "release-key", "--wait", 1)
    assert "user3 rejected operation" in ended.err


def test_execute_reports_a_rejection_in_the_folder_of_an_earlier_token(tmp_path):
    terminal = ExecuteHarness(tmp_path)
    for name in ("first", "second"):
        (tmp_path / name).mkdir()
        terminal.token = tmp_path / name / "token.json"
        terminal.sign("--wait", 1)
    first = parse((tmp_path / "first" / "token.json").read_bytes())
    (tmp_path / "first" / "no.txt").write_bytes(token_rejection(first, "user1")[1])
    terminal.token = tmp_path / "token.json"
    ended = terminal.sign(meanwhile=[terminal.add_approvals("user2", "user3")])
    assert (ended.code, "*** REJECTED *** user1" in ended.err) == (REFUSED, True)


def test_execute_names_an_absent_folder_and_continues(tmp_path):
    terminal = ExecuteHarness(tmp_path)
    request = request_signature(terminal).rename(tmp_path / "r.request.json")
    terminal.drive = terminal.drive.rename(tmp_path / "other")
    options = ("--request", request, "--out", terminal.out)
    ended = terminal.run(*options, meanwhile=[terminal.add_approvals("user2", "user3")])
    assert (ended.code, "WARNING: A drive or folder named stick" in ended.err) == (DONE, True)
