# SPDX-License-Identifier: Apache-2.0
"""Tests for the withdrawal notices of ``request withdraw`` and ``execute``."""

from pathlib import Path

import pytest

from approver_gui.cli.coordinator import request_command
from approver_gui.cli.signals import StoppedError
from approver_gui.flows.ceremony.withdrawal_notices import save_notices
from approver_gui.flows.exchange.reply_checks import signature_damage
from approver_gui.flows.exchange.withdrawals import dump_notice
from approver_gui.journal import Journal
from approver_gui.tokens.codec import parse
from tests.cli.codes import DONE, REFUSED, TOO_FEW
from tests.cli.console import PASSPHRASE, Console
from tests.cli.execute_harness import ExecuteHarness
from tests.cli.request_steps import approver_console, run_in_session


@pytest.fixture
def terminal(tmp_path):
    return ExecuteHarness(tmp_path)


@pytest.fixture
def coordinator(terminal):
    console = Console(terminal.folder / "coordinator")
    console.clock = terminal.desk.clock
    return console


def create(terminal, coordinator) -> Path:
    what = "--sign", terminal.folder / "payment.json", "--key", "release-key"
    command = "request", "create"
    created = run_in_session(
        terminal, coordinator, request_command.create, command, *what, "--out", terminal.drive
    )
    return Path(created.json["requests"][0]["file"])


def notices(folder):
    return [path.read_text() for path in sorted(folder.glob("*.withdrawn.txt"))]


def withdraw_without_drive(terminal, coordinator):
    """Withdraw a request while another drive has its mount point. Returns the kept copy."""
    copy = terminal.folder / "kept.request.json"
    copy.write_bytes(create(terminal, coordinator).read_bytes())
    terminal.drive.rename(terminal.folder / "away")
    terminal.drive.mkdir()
    (terminal.drive / "photo.txt").write_text("unrelated")
    ended = coordinator.run("request", "withdraw", copy)
    assert ended.code == DONE
    assert f"could not be saved in {terminal.drive}" in " ".join(ended.err.split())
    assert notices(terminal.drive) == []
    return copy


@pytest.mark.long
def test_sign_refuses_a_withdrawn_request_and_accepts_a_new_one(terminal, coordinator):
    first = create(terminal, coordinator)
    for _run in range(2):
        ended = coordinator.run("request", "withdraw", first)
        assert (ended.code, ended.err) == (DONE, "")
    digest = parse(first.read_bytes()).digest.hex()
    assert (terminal.drive / f"{digest[:8]}.withdrawn.txt").read_text() == (
        f"The coordinator has withdrawn operation {digest[:8]}, so do not approve it.\n"
        f"withdrawn: {digest}\n"
    )
    assert len(notices(terminal.drive)) == 1

    approver = approver_console(terminal, "user2")
    checks = approver.run("inspect", first, "--json").json["checks"]
    assert [it["id"] for it in checks if it["verdict"] == "doubt"] == ["V7"]
    signer = "--key", "mine", "--as", "user2", "--role", "crypto-user"
    options = *signer, "--out", terminal.folder / "reply.json"
    assert approver.run("sign", first, *options).code == REFUSED
    second = create(terminal, coordinator)
    assert approver.run("sign", second, *options, typed=[PASSPHRASE]).code == DONE


def test_second_run_reaches_a_drive_that_has_returned(terminal, coordinator):
    copy = withdraw_without_drive(terminal, coordinator)
    terminal.drive.rename(terminal.folder / "other")
    (terminal.folder / "away").rename(terminal.drive)
    assert coordinator.run("request", "withdraw", copy).err == ""
    assert len(notices(terminal.drive)) == 1
    terminal.drive.rename(terminal.folder / "away")
    assert coordinator.run("request", "withdraw", copy).err == ""


@pytest.mark.parametrize(("days", "count"), [(6, 1), (8, 0)])
def test_drive_at_a_new_mount_point_gets_a_notice_until_expiry(
    terminal, coordinator, days, count
):
    withdraw_without_drive(terminal, coordinator)
    terminal.desk.pass_time(days * 24 * 60 * 60)
    journal = Journal(coordinator.places.journal_file, coordinator.clock)
    drive = terminal.folder / "away"
    withdrawals = save_notices(journal, [terminal.drive, drive], coordinator.clock())
    assert [withdrawal.unreached for withdrawal in withdrawals] == [()] * count
    assert len(notices(drive)) == count


def test_execute_withdraws_its_token_when_the_wait_ends(terminal):
    terminal.token = terminal.drive / "token.json"
    assert terminal.sign("--wait", 3).code == TOO_FEW
    (notice,) = notices(terminal.drive)
    sentence, line = notice.splitlines()
    assert "withdrawn token 1 of operation" in sentence
    assert line == f"withdrawn: {parse(terminal.token.read_bytes()).digest.hex()}"


def test_execute_withdraws_its_token_when_it_is_interrupted(terminal):
    def interrupt():
        raise StoppedError

    terminal.token = terminal.drive / "token.json"
    with pytest.raises(StoppedError):
        terminal.sign(meanwhile=[interrupt])
    (notice,) = notices(terminal.drive)
    assert parse(terminal.token.read_bytes()).digest.hex() in notice


def test_expired_token_gets_no_notice(terminal):
    terminal.token = terminal.drive / "token.json"
    assert terminal.sign(meanwhile=[lambda: terminal.desk.pass_time(660)]).code == TOO_FEW
    assert save_notices(terminal.desk.journal, [], terminal.desk.clock()) == []
    assert notices(terminal.drive) == []


def test_notice_of_any_length_is_not_taken_for_a_signature(dice):
    for count in range(1, 40):
        digests = [dice.randbytes(32).hex() for _ in range(count)]
        assert signature_damage(dump_notice("0123abcd", digests, count % 2)) is None
