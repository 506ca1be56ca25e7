# SPDX-License-Identifier: Apache-2.0
"""The home folder that version 0.3.0 wrote for the approver user2, and the drive APPROVALS.

The drive has a folder for each of these payment files, all for ``payment-key``:

- ``january.xml`` was signed, and its receipt matched.
- ``february.xml`` was signed, and its receipt has a false signature.
- ``march.xml`` was signed while the drive was away, so its folder has no receipt.
- ``april.xml`` was accepted by user2 and user3, and has no token yet.
- ``may.xml`` was rejected by user2 without a signature.
- ``june.xml`` has no reply.

user2 scanned the request for ``july.xml`` as QR codes, and decided nothing. user2 also rejected
each ``files/KIND-FORM-END``, a payment file or transaction, as a request or token. The
rejection is still standing, or user2 approved a later token, or it was overridden.
"""

import hashlib
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.settings import AppFolders, load
from approver_gui.tokens import request_file
from tests.cli.codes import DONE
from tests.cli.console import Console
from tests.coins.wallet import USDC
from tests.flows.approving.operation import a_sheet, key_token
from tests.journeys.released_homes import (
    clock_after_0_3,
    extract_folder,
)
from tests.journeys.window_user import Effort, WindowUser, plain
from tests.keys.stand_ins import PASSPHRASE
from tests.payloads.real_life import SUPPLIERS, iban, payments
from tests.ui.stage import Stage

CLUSTER = "cluster-embedded-executor"
_, IN_BASELINE, IN_HISTORY = SUPPLIERS


@pytest.fixture
def drive(tmp_path) -> Path:
    return extract_folder("team/APPROVALS", tmp_path / "APPROVALS")


@pytest.fixture
def console(tmp_path) -> Console:
    approver = Console(extract_folder("team/user2/home", tmp_path / "home"))
    approver.clock = clock_after_0_3()
    return approver


@pytest.fixture
def computer(qtbot, tmp_path) -> Iterator[Stage]:
    stage = Stage(qtbot, tmp_path, clock=clock_after_0_3())
    extract_folder("team/user2/home", tmp_path / "home")
    yield stage
    stage.close()


@pytest.fixture
def warnings_for(console, drive, tmp_path):
    """Return a function that inspects a new request for payment-key with other content."""

    def warnings(payload: bytes, **changes) -> list[tuple[str, str]]:
        (june,) = drive.glob("*-june-*/*.request.json")
        sheet = request_file.parse_request(june.read_bytes()).sheet
        sheet = replace(sheet, payload=a_sheet(key_token(), payload).payload, **changes)
        (tmp_path / sheet.payload.name).write_bytes(payload)
        path = tmp_path / "new.request.json"
        path.write_bytes(request_file.dump(request_file.new(sheet)))
        checks = console.run("inspect", path, "--json").json["checks"]
        return [(it["id"], it["words"]) for it in checks if it["verdict"] != "good"]

    return warnings


def payment_to(payee: str, account: str, amount: str = "120.00") -> bytes:
    file = payments([(payee, account, amount, "EUR", "Invoice 99")])
    return file.replace(b"2026-03-16", b"2026-12-30").replace(b"2026-03-14", b"2026-12-28")


def test_every_key_profile_has_all_its_values(console, tmp_path):
    listed = console.run("profile", "list", "--json")

    assert (listed.code, listed.json["damaged"]) == (DONE, [])
    baseline = (extract_folder("team/files", tmp_path / "files") / "baseline.xml").read_bytes()
    unset = dict.fromkeys(("cluster", "limit", "cap", "currency", "requester"))
    unset |= {"chains": [], "tokens": [], "baseline": []}
    assert sorted(listed.json["profiles"], key=lambda profile: profile["key"]) == [
        unset
        | {"key": "0x220e", "cluster": CLUSTER, "purpose": "transactions", "requester": "owner"}
        | {"chains": [{"chain_id": 424242, "name": "Example Chain", "symbol": "EXC"}]}
        | {"tokens": [{"chain_id": 424242, "address": USDC, "symbol": "EXT", "decimals": 6}]},
        unset
        | {"key": "0x2210", "cluster": CLUSTER, "purpose": "payments", "requester": "owner"}
        | {"limit": "5000", "cap": "15000.50", "currency": "EUR"}
        | {
            "baseline": [
                {
                    "file": "baseline.xml",
                    "sha256": hashlib.sha256(baseline).hexdigest(),
                    "payees": 2,
                    "learned_at": "2026-12-27T06:21:22Z",
                    "truncated": False,
                }
            ]
        },
        unset | {"key": "0x4000", "purpose": "releases"},
    ]
    assert "Key 0x2210 payment-key" in console.run("profile", "show", "0x2210").out


@pytest.mark.parametrize("known", [IN_BASELINE, IN_HISTORY], ids=["baseline", "history"])
def test_known_payee_warns_only_if_the_account_has_changed(warnings_for, known):
    payee, account, *_ = known
    assert warnings_for(payment_to(payee, account)) == []
    ((check, message),) = warnings_for(payment_to(payee, iban(7)))
    assert (check, f"The account of {payee} has changed" in message) == ("S10", True)


@pytest.mark.long
@pytest.mark.parametrize("known", [IN_BASELINE, IN_HISTORY], ids=["baseline", "history"])
def test_new_payee_list_replaces_a_stored_account(console, warnings_for, tmp_path, known):
    payee, account, *_ = known
    (path := tmp_path / "list.csv").write_text(f"Name;IBAN\n{payee};{iban(7)}\n", "utf-8")
    baseline = extract_folder("team/files", tmp_path / "files") / "baseline.xml"
    learned = console.run("profile", "learn", "0x2210", baseline, path, "--yes").out
    assert "(replaces an earlier account)" in learned
    assert "Already in it: 1." in learned
    assert warnings_for(payment_to(payee, iban(7))) == []
    assert [check for check, _ in warnings_for(payment_to(payee, account))] == ["S10"]


def test_new_payee_warns_only_above_the_profiles_limit(warnings_for):
    assert warnings_for(payment_to("Firm", iban(7), "4999.00")) == []
    assert [check for check, _ in warnings_for(payment_to("Firm", iban(7), "5001.00"))] == [
        "S10"
    ]


def test_profile_stops_another_requester(warnings_for):
    warnings = warnings_for(payment_to(*IN_BASELINE[:2]), requester="user1")
    assert [check for check, _ in warnings] == ["T16"]


@pytest.mark.long
@pytest.mark.parametrize(
    ("name", "check", "message"),
    [
        ("may.xml", "V4", "Nobody told me"),
        ("payment-request-standing.xml", "V4", "Not ordered"),
        ("payment-token-standing.xml", "V4", "Not ordered"),
        ("january.xml", "V5", "was executed"),
        ("payment-token-overridden.xml", "V5", "was executed"),
    ],
)
def test_new_request_for_a_rejected_or_executed_file_warns(
    warnings_for, tmp_path, name, check, message
):
    warnings = warnings_for(
        (extract_folder("team/files", tmp_path / "files") / name).read_bytes()
    )
    assert message in dict(warnings)[check]


def test_settings_and_journal_load_completely(console):
    loaded = load(AppFolders.under(console.home).settings_file)
    assert (loaded.problem, loaded.settings.unknown) == (None, {})
    assert [signer.username for signer in loaded.settings.remembered] == ["user2"]
    assert console.run("journal", "verify").code == DONE
    events = Counter(console.event_names())
    expected = {"request_accepted": 4, "token_signed": 8, "token_rejected": 13}
    expected |= {"receipt_matched": 6, "receipt_noted": 5, "receipt_mismatched": 1}
    assert {event: events[event] for event in expected} == expected
    pending = console.run("journal", "pending", "--json").json["pending"]
    assert [item["operation"].split()[1] for item in pending] == ["february.xml,", "march.xml,"]


@pytest.mark.long
def test_inbox_lists_each_operation_in_its_state(computer, drive):
    computer.drives = [drive]
    user = WindowUser(computer.open_window(), Effort(), by_keyboard=False)
    user.read("june.xml")
    user.read("the receipt does not match")
    user.click(r"\d+ more done")
    user.read("january.xml")
    user.read("may.xml\n.*rejected")

    rows = computer.page.blank.requests.rows
    states = {plain(row.name.text()): row.state.text() for row in rows}
    expected = {
        "january.xml": "Done",
        "february.xml": "To review",
        "march.xml": "Waiting for receipt",
        "april.xml": "To confirm",
        "june.xml": "To review",
        "july.xml": "To review",
        "payment-request-approved.xml": "Done",
        "payment-token-approved.xml": "Done",
        "transaction-request-approved.psbt": "Done",
        "transaction-token-approved.psbt": "Done",
    }
    assert {name: states.get(name) for name in expected} == expected
    assert len(rows) == len({row.row.operation_id for row in rows})
    assert "not listed" not in user.text


@pytest.mark.long
@pytest.mark.parametrize(
    ("days", "stored"), [(0, (True, True)), (7, (False, True)), (31, (False, False))]
)
def test_stored_payloads_are_kept_while_a_token_or_receipt_may_arrive(computer, days, stored):
    computer.clock.move(days=days)
    user = WindowUser(computer.open_window(), Effort(), by_keyboard=False)
    user.read("march.xml")

    scanned = [*computer.places.data.glob("received/*/july.xml")]
    reviewed = [*computer.places.state.glob("reviewed/*")]
    assert (bool(scanned), bool(reviewed)) == stored


def test_key_accepts_a_request_without_a_warning(console, drive, tmp_path):
    (request,) = drive.glob("*-june-*/*.request.json")
    accepted = console.run(
        *("sign", request, "--key", "user2", "--as", "user2", "--role", "crypto-user"),
        *("--out", tmp_path / "reply.json"),
        typed=[PASSPHRASE],
    )
    assert accepted.code == DONE, accepted.out + accepted.err
