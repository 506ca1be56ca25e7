# SPDX-License-Identifier: Apache-2.0
"""The coordinator's home, a paused set-up and an executor's folder that version 0.3.0 wrote.

``test_released_approver`` describes the coordinator's operations. Commands that log in use the
real clock, as the cluster's process does. They depend on nothing that expires.
"""

import json
from collections.abc import Iterator

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QListWidget

from approver_gui.flows.receipts.receipt_file import parse as parse_receipt
from tests.cli.codes import CLUSTER, DONE, REFUSED, TOO_FEW
from tests.cli.console import CommandResult, Console, piped
from tests.journeys.released_homes import (
    DAY_AFTER_0_3,
    clock_after_0_3,
    extract_and_relocate,
    rename_plan,
)
from tests.journeys.released_site import OWNERS_PASSWORD, ReleasedSite, execute_again
from tests.journeys.setup_computers import CoordinatorComputer
from tests.journeys.window_user import Effort, WindowUser

pytestmark = [pytest.mark.linux_only("the coordinator runs only on Linux"), pytest.mark.long]

REJECTED = [
    f"{kind}-{form}" for kind in ("payment", "transaction") for form in ("request", "token")
]


# --- The coordinator's home ---


@pytest.fixture
def team(tmp_path) -> ReleasedSite:
    return ReleasedSite(extract_and_relocate("team", tmp_path / "team"))


@pytest.fixture
def console(team) -> Console:
    coordinator = Console(team.home)
    coordinator.clock = clock_after_0_3()
    return coordinator


@pytest.mark.parametrize("name", REJECTED)
def test_active_rejection_stops_an_execution(team, name):
    ended = execute_again(team, f"{name}-standing")

    assert (ended.code, (team.folder / "signed").exists()) == (REFUSED, False), ended.err
    rejections = {(it["username"], it["reason"]) for it in ended.json["rejections"]}
    assert rejections == {("user2", "Not ordered")}


@pytest.mark.parametrize("end", ["approved", "overridden"])
@pytest.mark.parametrize("name", REJECTED)
def test_ended_rejection_does_not_stop_an_execution(team, name, end):
    ended = execute_again(team, f"{name}-{end}")

    assert (ended.code, (team.folder / "signed").exists()) == (DONE, True), ended.err
    assert ended.json["rejections"] == []


def test_reports_show_each_rejection_in_its_state(console):
    journal = console.run("journal", "show", "--json").json
    assert journal["holds"]
    added = [it["facts"] for it in journal["entries"] if it["act"] == "rejection_added"]
    names = [(facts.get("review_request") or facts["token"])[:8] for facts in added]

    reports = [console.run("report", name, "--json").json["rejections"] for name in names]

    assert reports == [
        [{"username": "user2", "reason": "Not ordered", "state": state}]
        for state in ("standing", "approved", "overridden") * len(REJECTED)
    ]


def test_policy_requires_sheets_and_lets_rejections_block(console):
    shown = console.run("roster", "policy", "show", "--json").json
    policy = shown["policy"]
    assert (shown["number"], policy["requires_sheet"], policy["rejection_blocks"]) == (
        1,
        True,
        True,
    )
    assert [it["username"] for it in policy["people"]] == ["owner", "user1", "user2", "user3"]


@pytest.mark.parametrize(
    ("month", "code", "accepted"),
    [("april", DONE, ["user2", "user3"]), ("june", TOO_FEW, [])],
)
def test_open_request_keeps_its_replies(team, console, tmp_path, month, code, accepted):
    (request,) = team.folder.glob(f"APPROVALS/*-{month}-*/????????.request.json")
    alone = tmp_path / request.name
    alone.write_bytes(request.read_bytes())

    status = console.run("request", "status", alone, "--json")

    assert status.code == code, status.err
    (shown,) = status.json["requests"]
    assert [
        it["username"] for it in shown["approvers"] if it["state"] == "accepted"
    ] == accepted


@pytest.fixture
def window(qtbot, team) -> Iterator[WindowUser]:
    """Return the user of the coordinator's window, logged in with the drive connected."""
    computer = CoordinatorComputer(qtbot, team.home.parent, clock_after_0_3())
    computer.drives = [team.folder / "APPROVALS"]
    computer.open_window()
    user = WindowUser(computer, Effort(), by_keyboard=False)
    user.click("Connect")
    user.select("User", "owner")
    user.type("Password", OWNERS_PASSWORD, enter=True)
    yield user
    computer.close()


def test_receipt_that_missed_its_drive_is_saved_there(team, window):
    window.read("The receipt is saved in key-usage-march")

    receipts = sorted(team.folder.glob("APPROVALS/*/*.receipt.json"))
    signed = [parse_receipt(path.read_bytes()).sheet.sheet.payload.name for path in receipts]
    assert signed == ["february.xml", "january.xml", "march.xml"]


def test_open_request_is_confirmed_without_its_payload_and_executed(team, window):
    (folder,) = team.folder.glob("APPROVALS/*-april-*")
    operations = window.find(QListWidget, "Operations")
    (item,) = operations.findItems("april", Qt.MatchFlag.MatchContains)
    operations.itemClicked.emit(item)
    window.click("Request token")
    window.read(f"The token is saved in {folder.name}")
    (folder / "april.xml").unlink()
    approver = Console(team.folder / "user2/home")
    approver.clock = clock_after_0_3()

    (token,) = folder.glob("*-token-1.json")
    shown = approver.run("inspect", token, "--json").json
    assert (shown["verdict"], shown["reviewed_at"][:10]) == ("good", "2026-12-27")
    assert shown["payload"]["summary"] == "one payment, 128.00 EUR"
    team.approve(folder, ("user2", "user3"))
    window.click("Sign with payment-key")
    window.read("Signed and verified")
    window.read(f"The receipt is saved in {folder.name}")


# --- The set-up ---


def test_paused_setup_continues_to_its_end(setup_journey):
    """It was paused after user2, the first crypto user, got a registration token."""
    rename_plan(extract_and_relocate("setup/coordinator", setup_journey.coordinator.folder))
    setup_journey.clock.now = DAY_AFTER_0_3
    setup_journey.users = ["user1", "user2", "user3"]
    setup_journey.known_passwords = dict.fromkeys(
        ["admin", *setup_journey.users], "lamp-Orbit-9 cactus"
    )
    before = setup_journey.events()

    setup_journey.open()
    setup_journey.finish()

    added = setup_journey.events() - before
    assert not {"cluster_created", "csr_signed", "initialised", "activation_begun"} & {*added}
    assert (added["user_creation_begun"], added["registration_done"]) == (2, 3)
    setup_journey.check_result()
    policy = setup_journey.policy()
    assert (policy.requires_sheet, policy.rejection_blocks) == (True, True)


# --- The executor ---


@pytest.fixture
def executor(tmp_path) -> ReleasedSite:
    """Return an executor that has signed one payment and recorded user3's rejection of another.

    Its ``update --lock user4`` lost the cluster's response. The coordinator's home is new.
    """
    return ReleasedSite(extract_and_relocate("executor", tmp_path / "executor"))


def sign_through(executor: ReleasedSite, amount: str, *approvers: str) -> CommandResult:
    payload = executor.folder / "payment.json"
    payload.write_text(json.dumps({"pay": amount, "to": "supplier"}))
    return executor.execute(
        *("--connect", f"executor:home={executor.folder / 'host'}"),
        *("--sign", payload, "--key", "release-key"),
        *("--roster", executor.folder / "roster.json"),
        by=approvers,
    )


def test_executor_signs_an_approved_payload(executor):
    ended = sign_through(executor, "20.00", "user1", "user2")
    assert (ended.code, ended.json["stage"]) == (DONE, "executed"), ended.err
    assert executor.run("journal", "verify", home=executor.folder / "host").code == DONE


def test_executor_refuses_the_rejected_payload(executor):
    ended = sign_through(executor, "99.00", "user1", "user2")
    assert (ended.code, (executor.folder / "signed").exists()) == (CLUSTER, False), ended.err
    assert "rejected by user3. (E4)" in ended.json["words"]


def test_executor_signs_the_rejected_payload_once_its_author_approves(executor):
    ended = sign_through(executor, "99.00", "user1", "user3")
    assert ended.code == DONE, ended.err


def test_interrupted_locking_is_completed_with_the_pending_password(executor):
    host = executor.folder / "host"
    with piped("[passwords]") as descriptor:
        ended = executor.run(
            *("executor", "update", "--lock", "user4", "--secrets-fd", descriptor), home=host
        )

    assert ended.code == DONE, ended.err
    config = json.loads((host / "data/executor/executor.json").read_text())
    assert config["locked"] == ["owner", "user1", "user2", "user3", "user4"]
    assert not {"locking.json", "password.pending"} & {
        it.name for it in host.glob("data/executor/*")
    }
