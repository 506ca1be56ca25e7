# SPDX-License-Identifier: Apache-2.0
"""The coordinator's home, a paused set-up and an executor's folder that version 0.3.0 wrote.

``test_released_approver`` describes the coordinator's operations. Commands that log in use the
real clock, as the cluster's process does. They depend on nothing that expires.
"""

import hashlib
import io
import json
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QListWidget

from approver_gui.app import main
from approver_gui.dependencies import Ports
from approver_gui.flows.receipts.receipt_file import parse as parse_receipt
from approver_gui.headless.terminal import Terminal
from approver_gui.keys.operation_approvals import signature_of
from approver_gui.signing.rsa_key import APPROVER, require_ours
from approver_gui.signing.token_file import Approval
from approver_gui.tokens import codec, operation_file
from tests.flows.executor.harness import now
from tests.headless.codes import CLUSTER, DONE, REFUSED, TOO_FEW
from tests.headless.console import CommandResult, Console, fail_on_prompt, piped
from tests.hsm.harness import password
from tests.journeys.setup_computers import CoordinatorComputer
from tests.journeys.setup_driver import setup_journey
from tests.journeys.test_executor_commands import WatchedStream
from tests.journeys.test_released_approver import NEXT_DAY, RELEASED, next_day, unpack
from tests.journeys.window_user import Effort, WindowUser
from tests.keys.stand_ins import FAST_ARGON2, raise_no_keyring

__all__ = ["setup_journey"]
pytestmark = [pytest.mark.linux_only("the coordinator runs only on Linux"), pytest.mark.long]

WRITTEN_IN = "/srv/approver"
OWNERS_PASSWORD = password("owner").reveal().decode()
REJECTED = [
    f"{kind}-{form}" for kind in ("payment", "transaction") for form in ("request", "token")
]


def moved(part: str, folder: Path, archive: Path = RELEASED) -> Path:
    """Extract a folder and correct the paths in its settings. Journals keep the old paths."""
    unpack(part, folder, archive)
    for name in ("settings.json", "clusters.json", "executor.json"):
        for path in folder.rglob(name):
            path.write_text(path.read_text().replace(f"{WRITTEN_IN}/{part}", str(folder)))
    return folder


def rename_plan(folder: Path) -> None:
    """Rename a cluster's own copy of the plan, which is named after the cluster's path."""
    (plan,), (cluster,) = folder.rglob("embedded-*.toml"), folder.rglob("*.cluster")
    plan.rename(plan.with_stem(f"embedded-{hashlib.sha256(bytes(cluster)).hexdigest()[:16]}"))


class Site:
    """An extracted cluster with its approvers' keys, and a coordinator's home next to it."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.home = folder, folder / "coordinator/home"
        self.exchange = folder / "exchange"

    def run(self, *argv, home: Path | None = None, meanwhile=lambda: None) -> CommandResult:
        out, err = io.StringIO(), WatchedStream(meanwhile)
        terminal = Terminal(out, err, fail_on_prompt, fail_on_prompt)
        ports = Ports(terminal, {}, now, raise_no_keyring, FAST_ARGON2, released_at=now())
        code = main(["--home", str(home or self.home), *map(str, argv)], ports)
        return CommandResult(code, out.getvalue(), err.getvalue())

    def execute(self, *argv, by: Sequence[str]) -> CommandResult:
        self.exchange.mkdir()
        return self.run(
            *("execute", "--as", "owner", *argv, "--watch", self.exchange, "--json"),
            *("--out-token", self.exchange / "token.json", "--out", self.folder / "signed"),
            *("--wait", 60),
            meanwhile=lambda: self.approve(self.exchange, by),
        )

    def approve(self, folder: Path, names: Sequence[str]) -> None:
        """Sign every token in a folder, and its sheet."""
        for path in sorted(folder.glob("*.sheet.json")):
            stem = str(path).removesuffix(".sheet.json")
            token = codec.parse(Path(f"{stem}.json").read_bytes())
            sheet = operation_file.parse_operation(path.read_bytes())
            for name in names:
                pem = (self.folder / f"{name}.pem").read_bytes()
                key = require_ours(load_pem_private_key(pem, None), APPROVER)
                approval = Approval(name, "crypto-user", key.sign(token.digest))
                signed = codec.dump(replace(token, approvals=(approval,)))
                Path(f"{stem}.{name}.signed.json").write_bytes(signed)
                signed = operation_file.dump(sheet.signed(signature_of(key, sheet)))
                Path(f"{stem}.{name}.signed.sheet.json").write_bytes(signed)


# --- The coordinator's home ---


@pytest.fixture
def team(tmp_path) -> Site:
    return Site(moved("team", tmp_path / "team"))


@pytest.fixture
def console(team) -> Console:
    coordinator = Console(team.home)
    coordinator.clock = next_day()
    return coordinator


def execute_again(team: Site, name: str) -> CommandResult:
    """Request a new token for one of the files, which everyone but user2 approves."""
    (file,) = team.folder.glob(f"files/{name}.*")
    operation = ("--sign", file, "--key", "payment-key")
    if file.suffix == ".psbt":
        operation = ("--sign-transaction", file, "--network", "bitcoin", "--key", "release-key")
    with piped(OWNERS_PASSWORD) as descriptor:
        return team.execute(
            *("--connect", f"embedded:{team.folder / 'test.cluster'}", *operation),
            *("--role", "crypto-user", "--password-fd", descriptor),
            by=("user1", "user3"),
        )


@pytest.mark.parametrize("name", REJECTED)
def test_standing_rejection_stops_an_execution(team, name):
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
    computer = CoordinatorComputer(qtbot, team.home.parent, next_day())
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
    approver.clock = next_day()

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
    rename_plan(moved("setup/coordinator", setup_journey.coordinator.folder))
    setup_journey.clock.now = NEXT_DAY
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
def executor(tmp_path) -> Site:
    """Return an executor that has signed one payment and recorded user3's rejection of another.

    Its ``update --lock user4`` lost the cluster's response. The coordinator's home is new.
    """
    return Site(moved("executor", tmp_path / "executor"))


def sign_through(executor: Site, amount: str, *approvers: str) -> CommandResult:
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
