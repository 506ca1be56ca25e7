# SPDX-License-Identifier: Apache-2.0
"""What each of two coordinators learns from the folder that they share."""

import json
from base64 import b64decode, b64encode
from contextlib import closing

import pytest

from approver_gui.cli.coordinator import request_command
from approver_gui.coins.secp256k1 import public_key_of
from approver_gui.flows.cluster.newer_policy import newer_policies
from approver_gui.flows.exchange.rejection_reader import ListedFile
from approver_gui.keys.team import roster as rosters
from approver_gui.keys.team.roster import Roster
from approver_gui.tokens import codec
from approver_gui.ui.coordinator.controller import EVIDENCE, TEAM
from tests.coins.wallet import bitcoin_payment
from tests.flows.approving.payment_attempts import SALARIES, as_csv, as_pain, invoices
from tests.flows.ceremony.replies import acceptance_of
from tests.pki.foreign_drafts import crl_draft
from tests.team.computers.desks import DIFFERENT, OTHERS, Office

pytestmark = pytest.mark.linux_only("the coordinator requires Linux")

PAY, OTHER = ({"pay.csv": as_csv(invoices(first), "")} for first in (1000, 5000))
REASON = "The bank refused it"
ELSEWHERE = "done on another computer"
front_ends = pytest.mark.parametrize(
    "in_window", [False, pytest.param(True, marks=pytest.mark.long)], ids=["command", "window"]
)


@pytest.fixture
def office(qtbot, tmp_path):
    with closing(Office(qtbot, tmp_path)) as office:
        yield office


def is_quiet(sent):
    words = "another computer", "approval policy number", "cannot be verified", "earlier file"
    return sent.signatures > 0 and not any(it in sent.shown for it in words)


def outcomes(desk):
    return sorted((row["file"], row["outcome"]) for row in desk.export()[0])


def evidence(desk):
    """Open the Evidence tab, and return its text and its rows."""
    desk.window.select_page(EVIDENCE)
    desk.poll()
    return desk.user.text, desk.window.controller.features.evidence.done.rows.rowCount()


def edit_receipt(office, **fields):
    (path,) = office.shared.rglob("*.receipt.json")
    receipt = json.loads(path.read_bytes())
    path.write_text(
        json.dumps(receipt | {name: it(receipt[name]) for name, it in fields.items()})
    )
    return path


def with_one_approval(text):
    token = json.loads(b64decode(text))
    return b64encode(
        json.dumps(token | {"signatures": token["signatures"][:1]}).encode()
    ).decode()


def reversed_bytes(text):
    return b64encode(b64decode(text)[::-1]).decode()


# --- Files that the colleague has signed ---


@pytest.mark.long
@front_ends
@pytest.mark.parametrize(
    "again", [PAY, {"pay.xml": as_pain(invoices(1000), "2026-12-24")}], ids=["same", "export"]
)
def test_signed_file_is_stopped_after_the_folder_was_read_and_emptied(office, in_window, again):
    assert office.south.send(PAY, in_window=in_window).signatures == 1
    if in_window:
        office.north.poll()
    else:
        office.north.send({"note.txt": b"a note"}, in_window=False)
    office.empty_folder()
    refused = office.north.send(again, in_window=in_window)
    assert refused.tokens == 0
    assert "user2 had that file signed" in refused.shown
    assert office.north.send(again, in_window=in_window, reason=REASON).signatures == 1


@pytest.mark.long
@front_ends
@pytest.mark.parametrize("state", ["live", "expired", "without receipt"])
def test_colleagues_token_needs_one_answer(office, in_window, state):
    office.south.send(
        PAY, in_window=False, approvers=OTHERS if state == "without receipt" else ()
    )
    office.empty_folder("*.receipt.json")
    office.clock.move(days=state == "expired")
    refused = office.north.send(PAY, in_window=in_window)
    assert refused.tokens == 0
    assert "may have been signed" in refused.shown
    assert is_quiet(office.north.send(OTHER, in_window=in_window))
    assert office.north.send(PAY, in_window=in_window, reason=REASON).signatures == 1


def test_colleagues_token_counts_for_30_days(office):
    office.south.send(PAY, in_window=False, approvers=())
    office.clock.move(days=29)
    assert office.north.send(PAY, in_window=False).tokens == 0
    office.clock.move(days=2)
    assert is_quiet(office.north.send(PAY, in_window=False))


def test_receipt_without_its_file_stops_the_identical_one(office):
    office.south.send(PAY, in_window=False)
    office.empty_folder("*.csv")
    assert "user2 had that file signed" in office.north.send(PAY, in_window=False).shown


@front_ends
def test_crl_with_the_colleagues_number_is_stopped(office, in_window):
    (key,) = office.south.computer.desk.glob("key-*.pem")
    drafts = ({"crl.der": crl_draft(key.read_bytes(), entries, number=2)} for entries in (2, 1))
    assert office.south.send(next(drafts), in_window=in_window).signatures == 1
    refused = office.north.send(next(drafts), in_window=in_window)
    assert refused.tokens == 0
    assert "but the earlier CRL crl.der has 2" in refused.shown


@pytest.mark.long
@front_ends
def test_batch_leaves_its_receipts_for_the_colleague(office, in_window):
    batch = {"a.csv": PAY["pay.csv"], "b.csv": OTHER["pay.csv"]}
    assert office.south.send(batch, in_window=in_window).signatures == 2
    mixed = {"c.csv": OTHER["pay.csv"], "d.csv": as_csv(invoices(9000), "")}
    sent = office.north.send(mixed, in_window=in_window)
    assert sent.signatures == 1
    assert "c.csv is identical to the earlier file b.csv" in sent.shown


@pytest.mark.long
def test_transaction_has_a_row_for_each_signature(office):
    transaction = bitcoin_payment(public_key_of(office.installed.coin_key), 2)
    assert office.south.send({"payout.psbt": transaction}, in_window=False).signatures == 2
    own, theirs = (desk.export()[0] for desk in (office.south, office.north))
    assert [(it["id"], it["total"]) for it in theirs] == [(it["id"], it["total"]) for it in own]
    report = office.north.home.run("report", theirs[0]["id"])
    assert theirs[1]["id"] in report.out


@pytest.mark.long
def test_signature_through_an_executor_is_known_to_both(office):
    office.use_executor()
    assert office.south.send(PAY, in_window=False).signatures == 1
    assert "on another computer" in office.north.send(PAY, in_window=False).shown
    assert outcomes(office.north) == [("pay.csv", ELSEWHERE)]


def test_request_status_knows_the_colleagues_signature(office):
    office.south.send(PAY, in_window=False)
    path = office.folder / "pay.csv"
    path.write_bytes(PAY["pay.csv"])
    argv = "request", "create", "--key", "release-key", "--sign", path, "--out", office.shared
    created = office.north.computer.in_session(request_command.create, *argv)
    assert "user2 had that file signed" in " ".join(created.output.split())
    (request,) = office.shared.glob("*.request.json")
    status = office.north.home.run("request", "status", request)
    assert "user2 had that file signed" in " ".join((status.out + status.err).split())


# --- Honest routine ---


@pytest.mark.long
@front_ends
def test_weekly_wages_in_turns_are_quiet(office, in_window):
    for week, desk in enumerate((office.north, office.south, office.north, office.south)):
        office.clock.move(days=7)
        rows = (row._replace(reference=f"Week {week}") for row in SALARIES)
        wages = {"wages.csv": as_csv(rows, office.clock().date())}
        assert is_quiet(desk.send(wages, in_window=in_window))


@pytest.mark.long
@front_ends
def test_daily_routine_can_be_taken_over_but_excuses_no_own_repetition(office, in_window):
    def next_sweep():
        office.clock.move(days=1)
        return {"sweep.csv": as_csv(SALARIES[:1], office.clock().date())}

    for _day in range(4):
        assert office.south.send(next_sweep(), in_window=False, reason=DIFFERENT).signatures
    assert is_quiet(office.north.send(next_sweep(), in_window=in_window))
    assert (
        "This key signed that file"
        in office.north.send(next_sweep(), in_window=in_window).shown
    )


@pytest.mark.long
@front_ends
def test_release_signed_twice_and_own_renewed_token_are_quiet(office, in_window):
    for desk in office.desks:
        assert is_quiet(desk.send({"release.txt": b"a release"}, in_window=in_window))
    office.south.send(PAY, in_window=in_window, approvers=())
    assert is_quiet(office.south.send(PAY, in_window=in_window))


@front_ends
def test_folder_that_was_emptied_before_it_was_read_leaves_no_trace(office, in_window):
    office.south.send(PAY, in_window=False)
    office.empty_folder()
    assert is_quiet(office.north.send(PAY, in_window=in_window))
    assert outcomes(office.north) == [("pay.csv", "done")]


# --- The evidence ---


@front_ends
def test_receipt_that_appears_twice_has_one_row(office, in_window):
    office.south.send(PAY, in_window=in_window)
    (receipt,) = office.shared.rglob("*.receipt.json")
    (office.shared / "copy.receipt.json").write_bytes(receipt.read_bytes())
    if in_window:
        assert evidence(office.north)[1] == 2  # with the first policy
    (own,), (theirs,) = (desk.export()[0] for desk in (office.south, office.north))
    same = "id", "operation_id", "key", "file", "sha256", "total", "requester", "approvers"
    assert [theirs[name] for name in same] == [own[name] for name in same]
    assert theirs["outcome"] == ELSEWHERE
    report = office.north.home.run("report", theirs["operation_id"].lstrip("'"))
    assert "Another computer executed the operation" in report.out


@pytest.mark.long
@front_ends
@pytest.mark.parametrize("damage", ["cut", "signature", "one approval", "roster"])
def test_false_file_adds_no_row_and_stops_no_other_file(office, in_window, damage):
    office.south.send(PAY, in_window=False)
    if damage == "signature":
        edit_receipt(office, signature=reversed_bytes)
    elif damage == "one approval":
        edit_receipt(office, token=with_one_approval)
    else:
        path = edit_receipt(office)
        path.write_bytes(path.read_bytes()[:900])
    if damage == "roster":
        office.south.change_policy("--need", 3)
        (path,) = office.shared.glob("*.roster.json")
        roster = json.loads(path.read_bytes())
        del roster["policy_changes"][-1]["sheet"]["signatures"][1:]
        path.write_text(json.dumps(roster))
    assert office.north.send(OTHER, in_window=in_window).signatures == 1
    is_named = damage in ("signature", "one approval")
    if in_window:
        assert evidence(office.north)[0].count("cannot be verified") == is_named
    rows, readme = office.north.export()
    assert [row["outcome"] for row in rows] == ["done"]
    assert readme.count("cannot be verified") == is_named


def test_receipt_of_a_key_that_this_computer_has_never_used_is_ignored(office):
    office.south.send(PAY, in_window=False)
    clusters = office.north.home.places.clusters_file
    known = json.loads(clusters.read_bytes())
    known["clusters"][0]["keys"] = []
    clusters.write_text(json.dumps(known))
    rows, readme = office.north.export()
    assert (rows, "cannot be verified" in readme) == ([], False)


def test_own_receipts_are_not_stored_again_after_the_journal_was_archived(office):
    office.north.send(PAY, in_window=False)
    office.north.computer.archive_journal()
    assert outcomes(office.north) == [("pay.csv", "done")]


# --- Policies ---


@pytest.mark.long
@front_ends
@pytest.mark.parametrize("was_adopted", [True, False])
def test_newer_policy_stops_until_it_is_imported_or_removed(office, in_window, was_adopted):
    assert office.north.change_policy("--need", 3).code == 0
    (roster,) = office.shared.glob("*.roster.json")
    refused = office.south.send(PAY, in_window=in_window)
    assert refused.tokens == 0
    for text in "policy-2.roster.json", "It loosens nothing", "whether that policy was adopted":
        assert text in refused.shown
    office.south.close_window()
    office.south.computer.import_roster(roster) if was_adopted else roster.unlink()
    approvers = ("user1", *OTHERS) if was_adopted else OTHERS
    assert is_quiet(office.south.send(PAY, in_window=in_window, approvers=approvers))


@pytest.mark.long
def test_newer_policy_says_what_it_loosens_and_stops_a_fork(office):
    office.north.change_policy("--need", 3)
    office.south.computer.import_roster(office.shared / "policy-2.roster.json")
    office.north.change_policy("--need", 2)
    refused = office.south.change_policy("--sheet", "required")
    assert refused.code == 3
    assert "It loosens the policy" in " ".join(refused.err.split())
    assert (
        office.south.change_policy("--sheet", "required", reason="It was withdrawn").code == 0
    )


def test_newer_policy_also_stops_a_computer_that_has_none(office):
    office.north.change_policy("--need", 3)
    (path,) = office.shared.glob("*.roster.json")
    own = Roster(rosters.parse(path.read_bytes()).members)
    (objection,) = newer_policies([ListedFile(path, 1, 1)], own)
    assert "this computer uses number 0" in str(objection.message)


@pytest.mark.long
def test_deputy_of_an_abandoned_change_is_not_shown_as_linked(office):
    user = office.north.user
    office.north.window.select_page(TEAM)
    user.click("Change policy")
    user.select("The key owner's deputy", "user2")
    user.click_and_choose("Save file", office.shared / "change.json")
    user.click("Change policy")
    assert "Neither coordinator counts" not in user.text
    user.select("The key owner's deputy", "user2")
    user.read("Neither coordinator counts")


@pytest.mark.long
@front_ends
def test_signature_under_a_replaced_policy_is_marked_everywhere(office, in_window):
    office.south.send(OTHER, in_window=False)
    office.north.change_policy("--need", 3)
    assert office.south.send(PAY, in_window=in_window, reason="It is urgent").signatures == 1
    if in_window:
        evidence(office.north)
        rows = office.north.window.controller.features.evidence.done.rows
        cells = (
            rows.index(at, column).data()
            for at in range(rows.rowCount())
            for column in range(rows.columnCount())
        )
        assert sum("replaced policy" in str(it) for it in cells) == 1
    rows, readme = office.north.export()
    assert [row["outcome"] for row in rows] == [
        ELSEWHERE,
        f"{ELSEWHERE}, under a replaced policy",
    ]
    assert readme.count("under a replaced policy") == 1
    assert "under a replaced policy" in office.north.report().err
    assert office.north.send(PAY, in_window=False).tokens == 0


@pytest.mark.long
def test_waiting_reply_counts_after_the_roster_was_imported(office):
    desk, path = office.south, office.folder / "note.txt"
    path.write_bytes(b"a note")
    with desk.computer.roster_without("user4"):
        user = desk.user
        desk.window.controller.new_operation()
        desk.window.controller.operation.take_files([path])
        user.select("Key", "release-key")
        user.click("Send for review")
        desk.poll()
        (request,) = office.shared.glob("*/*.request.json")
        name, reply = acceptance_of(codec.parse(request.read_bytes()), "user4")
        request.with_name(name).write_bytes(reply)
        desk.poll()
        user.read("0 of 2 ready")
    desk.window.do(lambda flow: flow.reload_roster())
    user.read("1 of 2 ready")
    assert "user4" not in user.text.partition("Ready")[2].replace("user4\nReady", "")


@pytest.mark.long
def test_transaction_asks_about_a_newer_policy_in_the_window(office):
    office.north.change_policy("--sheet", "required")
    files = {"payout.psbt": bitcoin_payment(public_key_of(office.installed.coin_key), 2)}
    assert "policy-2.roster.json" in office.south.send(files, in_window=True).shown
    assert office.south.send(files, in_window=True, reason="It was withdrawn").signatures == 2


@pytest.mark.long
@front_ends
def test_neither_coordinator_counts_for_the_other(office, in_window):
    user, change = office.north.user, office.shared / "change.json"
    office.north.window.select_page(TEAM)
    user.click("Change policy")
    user.select("The key owner's deputy", "user2")
    user.read("The cluster itself still counts both")
    user.click_and_choose("Save file", change)
    assert office.north.adopt(change).code == 0
    office.south.computer.import_roster(office.shared / "policy-2.roster.json")
    for desk, other in (office.north, "user2"), (office.south, "user1"):
        sent = desk.send(
            {f"{other}.txt": b"a note"}, in_window=in_window, approvers=(other, "user3")
        )
        assert (sent.tokens, sent.signatures) == (1, 0)
    assert is_quiet(office.south.send(PAY, in_window=in_window))
    assert [row["requester"] for row in office.north.export()[0]] == ["user2"]
    assert "The coordinators (user1, user2) can sign alone" in " ".join(
        office.north.home.run("roster", "policy", "show").err.split()
    )
