# SPDX-License-Identifier: Apache-2.0
"""Tests for the checks that ``execute`` makes before it uses approvals."""

import os
import re
import shutil
from pathlib import Path

import pytest

from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.exchange.watched_folder import MAX_FILES_PER_SCAN
from approver_gui.flows.receipts.receipt_file import parse as parse_receipt
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.tokens.codec import parse
from approver_gui.tokens.operation_file import parse_operation
from tests.cli.codes import DONE, REFUSED, TOO_FEW
from tests.cli.console import Console, printed_despite
from tests.cli.execute_harness import BatchTerminal, ExecuteHarness, both_approve
from tests.cli.request_steps import request_signature
from tests.cli.transaction_terminal import TransactionTerminal
from tests.flows.ceremony.replies import token_rejection
from tests.hsm.approvers import approved_sheet
from tests.pki.foreign_drafts import csr_draft


@pytest.fixture
def terminal(tmp_path):
    return ExecuteHarness(tmp_path)


def reject(terminal, pattern="token.json", name="user1"):
    """Return an action in which a user rejects the token whose path matches a pattern."""

    def put():
        (path,) = terminal.folder.glob(pattern)
        file, data = token_rejection(parse(path.read_bytes()), name)
        (terminal.drive / file).write_bytes(data)

    return put


def test_only_a_new_rejection_image_is_named_outside_an_operation_folder(terminal):
    def put():
        for name in ("rejection.png", "beach.jpg"):
            (terminal.drive / name).write_bytes(b"blurred")

    (terminal.drive / "rejection-old.png").write_bytes(b"old")
    with pytest.raises(RefusedError, match="png may be") as raised:
        terminal.sign("--wait", "9", meanwhile=[put, both_approve(terminal)])
    _option, name = printed_despite(raised.value)
    assert re.fullmatch("rejection.png-[0-9a-f]{6}", name)


def test_new_rejection_image_in_the_watched_folder_blocks_until_it_is_removed(terminal):
    image = terminal.drive / "rejection.png"
    (terminal.drive / "rejection-old.png").write_bytes(b"old")

    def remove():
        assert terminal.desk.asked_for(Sign) == 0
        image.unlink()

    script = [image.touch, both_approve(terminal), *[lambda: None] * 10, remove]
    ended = terminal.sign(meanwhile=script)
    assert f"{image} may be a rejection, but its QR code has not been scanned" in ended.err
    assert (ended.code, image.exists()) == (DONE, False)


def test_any_image_is_named_in_an_operation_folder(terminal):
    def put():
        op_id = parse(terminal.token.read_bytes()).digest.hex()[:8]
        (folder := terminal.drive / f"key-usage-payment-{op_id}").mkdir()
        (folder / "IMG_1.jpg").write_bytes(b"blurred")

    ended = terminal.sign(meanwhile=[put, both_approve(terminal)])
    assert re.findall("for a rejection: (.*)", ended.err) == ["IMG_1.jpg"]


@pytest.mark.long
def test_rejection_exits_with_3_until_it_is_named_with_a_reason(terminal):
    ended = terminal.sign("--json", meanwhile=[reject(terminal)])
    assert (ended.code, terminal.waits < 5) == (REFUSED, True)
    assert "--override-reason" in ended.json["words"]
    for script in ([], [both_approve(terminal)]):
        terminal.next_token()
        ended = terminal.sign("--json", meanwhile=script)
        assert (ended.code, len(ended.json["rejections"])) == (REFUSED, 1)
    assert terminal.desk.asked_for(Sign) == 0
    terminal.next_token()
    answer = "--override-reason", "Checked", *printed_despite(ended)
    assert terminal.sign(*answer, meanwhile=[both_approve(terminal)]).code == DONE


@pytest.mark.long
def test_rejection_ends_if_its_user_approves_the_next_token(terminal):
    assert terminal.sign("--wait", "3").code == TOO_FEW
    reject(terminal, name="user3")()
    terminal.token = terminal.folder / "second.json"

    def approve():
        sheet = parse_operation(terminal.token.with_suffix(".sheet.json").read_bytes())
        (terminal.drive / "z.sheet.json").write_bytes(approved_sheet(sheet, "user2", "user3"))
        both_approve(terminal)()

    ended = terminal.sign("--json", meanwhile=[approve])
    assert "*** REJECTED *** user3" in ended.err
    assert (ended.code, ended.json["rejections"]) == (DONE, [])


def return_sheets(terminal, *names):
    def put():
        sheet = parse_operation(terminal.token.with_suffix(".sheet.json").read_bytes())
        (terminal.drive / "z.sheet.json").write_bytes(approved_sheet(sheet, *names))

    return put


def sign_with_sheets(terminal) -> None:
    script = [return_sheets(terminal, "user2", "user3"), both_approve(terminal)]
    assert terminal.sign(meanwhile=script).code == DONE
    next_run(terminal)


def next_run(terminal) -> None:
    terminal.next_token()
    terminal.out = terminal.out.with_stem(f"{terminal.out.stem}-next")


@pytest.mark.long
def test_late_sheet_is_waited_for(terminal):
    sign_with_sheets(terminal)
    late = return_sheets(terminal, "user2", "user3")
    ended = terminal.sign(
        "--json", meanwhile=[both_approve(terminal), *[lambda: None] * 3, late]
    )
    assert "Not executing yet. An approval covers only the token" in ended.err
    assert (ended.code, ended.json["token_only"]) == (DONE, [])


@pytest.mark.long
def test_missing_usual_sheet_needs_a_reason_once_until_another_is_returned(terminal):
    def sign_without_sheets(*options):
        script = [return_sheets(terminal, "user2"), both_approve(terminal)]
        ended = terminal.sign("--json", *options, meanwhile=script)
        next_run(terminal)
        return ended

    sign_with_sheets(terminal)
    with pytest.raises(RefusedError, match=r"not the sheet: user3\..*--override-reason"):
        sign_without_sheets("--wait", "5")
    next_run(terminal)
    ended = sign_without_sheets("--override-reason", "OpenSSL")
    assert (ended.code, ended.json["override_reason"]) == (DONE, "OpenSSL")
    ended = sign_without_sheets()
    assert (ended.code, ended.json["override_reason"]) == (DONE, None)
    sign_with_sheets(terminal)
    with pytest.raises(RefusedError, match="not the sheet: user3"):
        sign_without_sheets("--wait", "5")


def test_old_image_with_a_reused_token_name_does_not_block(terminal):
    (terminal.drive / "token.user1.rejected.png").write_bytes(b"blurred")
    assert terminal.sign(meanwhile=[both_approve(terminal)]).code == DONE


def test_closed_subfolder_that_appears_during_the_run_gets_one_warning(terminal, close_folder):
    close_folder(terminal.drive / "old")
    script = [lambda: close_folder(terminal.drive / "private"), both_approve(terminal)]
    ended = terminal.sign(meanwhile=script)
    assert (ended.code, ended.err.count("private")) == (DONE, 1), ended.err
    assert "old may contain" not in ended.err


@pytest.mark.long
def test_rejection_stops_only_its_own_file_of_a_batch(tmp_path):
    terminal = BatchTerminal(tmp_path)
    script = [reject(terminal, "tokens/*/?-b-????????.json"), terminal.approve(*"abc")]
    assert terminal.sign_all(meanwhile=script).code == REFUSED
    assert terminal.saved() == ["a.json.sig.b64", "c.json.sig.b64"]


@pytest.mark.long
def test_rejection_of_one_part_applies_to_the_whole_transaction_and_has_one_name(tmp_path):
    terminal = TransactionTerminal(tmp_path)
    script = [reject(terminal, "tokens/token.part2.json"), terminal.approve()]
    refused = terminal.sign("--override-reason", "Checked", meanwhile=script)
    _option, name = printed_despite(refused)
    assert (refused.code, terminal.desk.asked_for(Sign)) == (REFUSED, 0)
    for path in terminal.token.parent.iterdir():
        path.unlink()
    answer = "--override-reason", "Checked", "--despite", name
    assert terminal.sign(*answer, meanwhile=[terminal.approve()]).code == DONE
    receipts = map(Path.read_bytes, terminal.out.parent.glob("*.receipt.json"))
    assert [len(parse_receipt(it).rejections) for it in receipts] == [1, 1, 1]


def test_rejection_behind_many_newer_files_is_read_before_signing(terminal):
    def return_drive():
        reject(terminal)()
        os.utime(terminal.drive / "user1.rejected.json", (0, 0))
        for number in range(3 * MAX_FILES_PER_SCAN):
            (terminal.drive / f"x{number}.json").write_bytes(b"{}")
        both_approve(terminal)()

    assert len(terminal.sign("--json", meanwhile=[return_drive]).json["rejections"]) == 1


def test_execution_waits_for_an_incomplete_file_but_not_for_a_growing_log(terminal):
    def write_log():
        with (terminal.drive / "log.txt").open("a") as log:
            log.write("line\n")

    def start_writing():
        both_approve(terminal)()
        (terminal.drive / "user1.rejected.json").write_bytes(b'{"payl')

    script = [start_writing, write_log, reject(terminal), *[write_log] * 20]
    ended = terminal.sign("--json", meanwhile=script)
    assert "have not been read yet: user1.rejected.json" in ended.err
    assert (len(ended.json["rejections"]), terminal.waits < 8) == (1, True)


@pytest.mark.parametrize("name", ["a.user1.rejected.json", "a.user1.signed.request.json"])
def test_damaged_reply_is_named(terminal, name):
    (terminal.drive / name).write_bytes(b'{"payload": 1}')
    ended = terminal.sign(meanwhile=[both_approve(terminal)])
    assert f"{name}: The reply is damaged" in ended.err


def test_no_token_is_requested_if_the_receipt_cannot_be_written(terminal):
    terminal.out = terminal.folder / ("n" * 250)
    with pytest.raises(FileAccessError, match=r"receipt\.json|too long"):
        terminal.sign()
    assert terminal.desk.asked_for(GenerateToken) == 0


@pytest.mark.long
@pytest.mark.parametrize("is_restored", [False, True])
def test_approvals_are_not_used_while_the_output_folder_is_missing(terminal, is_restored):
    folder = terminal.folder / "out"
    folder.mkdir()
    terminal.out = folder / "signature"
    script = [folder.rmdir, both_approve(terminal), *[lambda: None] * 3]
    if is_restored:
        assert terminal.sign(meanwhile=[*script, folder.mkdir]).code == DONE
    else:
        with pytest.raises(FileAccessError):
            terminal.sign("--wait", "30", meanwhile=script)
    assert terminal.desk.asked_for(Sign) == is_restored


def test_error_for_an_unsaved_csr_names_finish_and_a_usable_receipt(terminal):
    draft = terminal.folder / "csr.der"
    draft.write_bytes(csr_draft(terminal.public()))
    options = ("--sign", draft, "--key", "release-key", "--form", "pem", "--out", terminal.out)
    with pytest.raises(FileAccessError) as raised:
        terminal.run(*options, meanwhile=[terminal.out.touch, both_approve(terminal)])
    (receipt,) = (terminal.signature_store.folder / "receipts").iterdir()
    assert f"finish {receipt} --form pem" in str(raised.value.detail)
    again = ("--form", "pem", "--payload", draft, "--out", terminal.folder / "again.csr")
    assert Console(terminal.folder / "home").run("finish", receipt, *again).code == DONE


def test_missing_stored_payload_is_restored_from_a_renamed_file(terminal):
    request = request_signature(terminal)
    next(terminal.folder.glob("open-requests/*/*.payload")).unlink()
    (terminal.drive / "payment.json").rename(terminal.drive / "renamed.bin")
    options = ("--request", request, "--out", terminal.out)
    assert terminal.run(*options, meanwhile=[both_approve(terminal)]).code == DONE


@pytest.mark.parametrize("place", ["stick/user1", "."])
def test_rejection_in_a_subfolder_or_next_to_the_token_is_found(terminal, place):
    def put():
        folder = terminal.drive / "user1" if place != "." else terminal.folder
        folder.mkdir(exist_ok=True)
        _file, data = token_rejection(
            parse((terminal.folder / "token.json").read_bytes()), "user1"
        )
        (folder / "token.user1.rejected.json").write_bytes(data)
        both_approve(terminal)()

    ended = terminal.sign("--json", meanwhile=[put])
    assert (ended.code, terminal.desk.asked_for(Sign)) == (REFUSED, 0)


@pytest.mark.long
def test_rejection_that_arrives_as_the_command_is_interrupted_applies_to_the_next_token(
    terminal,
):
    def reject_and_interrupt():
        reject(terminal)()
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        terminal.sign(meanwhile=[reject_and_interrupt])
    for path in terminal.drive.glob("*"):
        path.unlink()
    terminal.next_token()
    assert (
        len(terminal.sign("--json", meanwhile=[both_approve(terminal)]).json["rejections"]) == 1
    )


@pytest.mark.long
def test_damaged_rejection_blocks_execution(terminal):
    def put():
        (terminal.drive / "token.user1.rejected.json").write_bytes(b'{"payload": "ey')
        both_approve(terminal)()

    with pytest.raises(RefusedError, match="may be a rejection"):
        terminal.sign("--wait", "60", meanwhile=[put])
    assert terminal.desk.asked_for(Sign) == 0


@pytest.mark.long
def test_damaged_rejection_blocks_the_next_run_after_its_folder_has_gone(terminal):
    def put():
        (terminal.drive / ".syncthing.token.user1.rejected.json.tmp").write_bytes(b"{")

    assert terminal.sign("--wait", "5", meanwhile=[put]).code == TOO_FEW
    terminal.drive.rename(terminal.folder / "offline")
    terminal.drive = terminal.folder / "another folder"
    terminal.drive.mkdir()
    terminal.next_token()
    with pytest.raises(RefusedError, match="stick is no longer connected") as raised:
        terminal.sign("--wait", "30", meanwhile=[both_approve(terminal)])
    assert terminal.desk.asked_for(Sign) == 0
    terminal.next_token()
    ended = terminal.sign(
        "--override-reason",
        "I asked",
        *printed_despite(raised.value),
        meanwhile=[both_approve(terminal)],
    )
    assert ended.code == DONE


def test_rejection_applies_although_it_is_gone_after_one_scan(terminal):
    path = terminal.drive / "token.user1.rejected.json"

    def put():
        path.write_bytes(token_rejection(terminal.asked())[1])

    script = [put, path.unlink, both_approve(terminal)]
    assert terminal.sign(meanwhile=script).code == REFUSED


@pytest.mark.long
@pytest.mark.parametrize("name", ["user3", "user9"])
def test_open_late_warning_is_repeated_until_the_report_command_closes_it(tmp_path, name):
    terminal = ExecuteHarness(tmp_path)
    (first := tmp_path / "first").mkdir()
    terminal.token, replies = first / "token.json", [terminal.add_approvals("user1", "user2")]
    request = request_signature(terminal)
    assert (
        terminal.run("--request", request, "--out", terminal.out, meanwhile=replies).code
        == DONE
    )
    (first / "late.rejected.json").write_bytes(token_rejection(terminal.asked(), name)[1])

    def next_command(number: int) -> str:
        terminal.token = tmp_path / f"token-{number}.json"
        return terminal.run("--unshare", "user3", "--key", "release-key", "--wait", 1).err

    assert "Do not use the result" in next_command(1)
    terminal.desk.clock.move(days=31)
    (command,) = re.findall(r"Then run '(.*) REASON'", next_command(2))
    console = Console(tmp_path / "home")
    console.clock, journal = terminal.desk.clock, terminal.desk.journal.path
    console.places.journal_file.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(journal, console.places.journal_file)
    assert console.run(*command.split(), " ").code == REFUSED
    ended = console.run(*command.split(), "Payment recalled")
    assert (ended.code, "Payment recalled" in ended.out) == (DONE, True)
    assert "no warning to close" in console.run(*command.split(), "Again").err
    shutil.copy(console.places.journal_file, journal)
    assert "Do not use the result" not in next_command(3)
