# SPDX-License-Identifier: Apache-2.0
"""Tests for ``roster policy``: changing and enforcing the approval policy."""

import hashlib
import json
from dataclasses import replace

import pytest

from approver_gui.cli.coordinator.roster_command import GivenRoster, read_roster
from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.hsm.requests import Activate
from approver_gui.keys.team.roster import Roster, present_terms
from approver_gui.keys.team.roster import dump as dump_roster
from approver_gui.keys.team.signers import signature_over
from approver_gui.text import first_words
from approver_gui.tokens.codec import comparison_digest
from approver_gui.tokens.policy import QuorumPolicy, differences
from approver_gui.tokens.policy import parse as parse_change
from approver_gui.tokens.rejection import Rejection, body_of, signed_bytes
from approver_gui.tokens.rejection import dump as dump_rejection
from approver_gui.tokens.voters import Policy
from tests.cli.codes import DONE, REFUSED, TOO_FEW, USAGE
from tests.cli.console import output_of, piped
from tests.cli.roster_console import RosterConsole, a_plain_list
from tests.flows.cluster_harness import a_roster
from tests.flows.receipts.sample_receipt import SAMPLE_FOLDER
from tests.hsm.approvers import key_of
from tests.hsm.embedded.in_file import FileCluster
from tests.hsm.harness import password

pytestmark = pytest.mark.long

TOKEN, RECEIPT = SAMPLE_FOLDER / "token.json", SAMPLE_FOLDER / "receipt.json"


@pytest.fixture
def coordinator(console, tmp_path):
    return RosterConsole(console, tmp_path)


@pytest.fixture
def strict(coordinator):
    """Return a coordinator whose approval policy requires signed sheets."""
    assert coordinator.policy("change", "--sheet", "required").code == DONE
    return coordinator


def test_first_policy_needs_no_approvals_and_is_shown(strict):
    assert strict.stored_roster.policy == Policy(requires_sheet=True)
    shown = strict.policy("show").out
    for text in (
        "The operation sheet must also be approved.",
        "Number          1",
        "Changes need    2 approvals",
    ):
        assert text in shown
    report = strict.policy("show", "--json").json
    assert (report["cluster"], report["number"], report["needed"]) == ("Payments", 1, 2)
    assert report["policy"]["requires_sheet"] is True


def test_rejection_blocks_is_written_only_if_set(strict):
    assert "rejection_blocks" not in strict.policy("show", "--json").json["policy"]


def test_rejection_blocks_is_kept_by_a_change_and_disabling_it_loosens(coordinator):
    coordinator.keep(replace(a_roster(), policy=Policy(rejection_blocks=True)))
    ended = coordinator.policy("adopt", *coordinator.asked_and_signed("--sheet", "required"))
    assert (ended.code, "LOOSEN" in ended.out) == (DONE, False)
    assert coordinator.stored_roster.policy == Policy(
        requires_sheet=True, rejection_blocks=True
    )
    assert coordinator.policy("show", "--json").json["policy"]["rejection_blocks"] is True
    loosening = differences(
        present_terms(coordinator.stored_roster), QuorumPolicy(Policy(requires_sheet=True))
    )
    assert [str(change.message) for change in loosening if change.is_looser] == [
        "version 0.11.4 or earlier can execute a rejected operation without a reason"
    ]


def test_policy_change_shows_the_words_that_approvers_see(strict):
    path = strict.folder / "change.json"
    change = ("change", "--sheet", "wanted", "--as", "user1", "--out", path)
    shown = strict.policy(*change).out
    words = first_words(comparison_digest(parse_change(path.read_bytes())))
    assert words in " ".join(shown.split())
    assert words in " ".join(strict.console.run("inspect", path).out.split())
    path.unlink()
    listed = strict.policy(*change, "--json").json["comparison_words"]
    assert listed == first_words(comparison_digest(parse_change(path.read_bytes())))


def test_policy_changes_only_with_enough_approvals(strict):
    first, second = strict.asked_and_signed("--sheet", "wanted", "--reason", "openssl")
    few = strict.policy("adopt", first, "--json")
    assert (few.code, few.json["missing"], few.json["approvers"]) == (TOO_FEW, 1, ["user2"])
    assert (strict.stored_roster.policy, strict.stored_roster.policy_number) == (
        Policy(requires_sheet=True),
        1,
    )
    ended = strict.policy("adopt", first, second)
    assert ended.code == DONE, ended.err
    assert "LOOSEN the approval policy of Payments" in ended.out
    assert (strict.stored_roster.policy, strict.stored_roster.policy_number) == (Policy(), 2)


def test_policy_change_accepts_every_option_and_keeps_omitted_settings(coordinator):
    more = ("--need", "3", "--requester", "excluded", "--count", "persons")
    coordinator.policy("change", *more, "--person", "Person user2")
    wanted = Policy(3, frozenset(), frozenset({"Person user2"}), True, True)
    assert coordinator.stored_roster.policy == wanted
    out = ("--as", "user1", "--out", coordinator.folder / "same")
    after = coordinator.policy("change", *out, "--json", "--person", "").json["change"]["after"]
    assert (after["required_persons"], after["needed"]) == ([], "3")


@pytest.mark.parametrize(
    ("argv", "code", "message"),
    [
        ("--need 3 --as user1", USAGE, "The change needs 2 approvals"),
        ("--need 3 --out f", REFUSED, ""),
        ("--sheet required --as user1 --out f", REFUSED, "The approval policy is unchanged"),
        (
            "--need 8 --as user1 --out f",
            REFUSED,
            "8 approvals, but only 6 could be given",
        ),
    ],
)
def test_invalid_policy_change_is_refused(strict, argv, code, message):
    ended = strict.policy("change", *argv.split())
    assert (ended.code, message in ended.err) == (code, True)


@pytest.mark.parametrize("has_number", [True, False])
def test_roster_with_outdated_policy_is_refused_by_every_command(coordinator, has_number):
    before = coordinator.copy("before.json")
    coordinator.policy("change", "--sheet", "required")
    old = coordinator.copy("old.json") if has_number else before
    coordinator.policy("adopt", *coordinator.asked_and_signed("--need", "3"))
    now, merged = coordinator.copy("now.json"), coordinator.folder / "merged.json"
    for command in (
        ("tally", TOKEN, TOKEN, "--need", "2"),
        ("merge", TOKEN, TOKEN, "--out", merged, "--need", "2"),
        ("receipt", "verify", RECEIPT),
    ):
        refused = coordinator.console.run(*command, "--roster", old)
        assert refused.code == REFUSED, command
        assert "number 2 was in effect on this computer on 2026-03-14 (P7)" in output_of(
            refused
        )
        assert "(P7)" not in coordinator.console.run(*command, "--roster", now).err
    assert not merged.exists()
    coordinator.roster_file.write_bytes(old.read_bytes())
    assert "(P7)" in coordinator.policy("show").err
    assert coordinator.policy("change", "--need", "0").code == REFUSED


def test_need_option_can_raise_but_not_lower_policy_quorum(coordinator):
    coordinator.policy("change", "--need", "3")
    for given, needed in ((2, 3), (4, 4)):
        more = ("--roster", coordinator.roster_file, "--need", given, "--json")
        assert coordinator.console.run("tally", TOKEN, TOKEN, *more).json["needed"] == needed
        assert (
            coordinator.console.run("receipt", "verify", RECEIPT, *more).json["needed"]
            == needed
        )


def test_users_added_to_roster_cannot_approve_pending_change(strict):
    new_users = ("stranger1", "stranger2")
    signed = strict.asked_and_signed("--sheet", "wanted", people=new_users)
    whole = json.loads(strict.roster_file.read_bytes())
    for name in new_users:
        key = key_of(name).public.pem().decode()
        whole["users"].append({**whole["users"][0], "username": name, "key": key})
    strict.roster_file.write_text(json.dumps(whole))
    ended = strict.policy("adopt", *signed)
    assert ended.code == TOO_FEW
    assert "stranger1 signed with a key that was added after the current policy" in output_of(
        ended
    )


def test_rejection_of_change_is_reported_with_reason(strict):
    path = strict.ask("--sheet", "wanted")
    digest = hashlib.sha256(parse_change(path.read_bytes()).body).digest()
    body = body_of(Rejection(digest, "user3", "openssl can sign", strict.console.clock()))
    (rejection_file := strict.folder / "no.json").write_bytes(
        dump_rejection(body, signature_over(key_of("user3"), signed_bytes(body)))
    )
    for signed, code in (((), REFUSED), ((strict.signed(path, "user2"),), TOO_FEW)):
        ended = strict.policy("adopt", *signed, rejection_file)
        assert ended.code == code
        assert "user3 rejected the operation: openssl can sign" in output_of(ended)


def test_expired_policy_change_is_refused(strict):
    signed = strict.asked_and_signed("--sheet", "wanted")
    strict.console.clock.move(days=7)
    ended = strict.policy("adopt", *signed)
    assert (ended.code, "This policy change has expired" in ended.err) == (REFUSED, True)


def test_execute_refuses_roster_with_outdated_or_missing_policy(console, tmp_path):
    cluster = FileCluster(state := tmp_path / "a.cluster")
    cluster.session().ask(Activate(password("admin")))
    cluster.close()
    (drive := tmp_path / "stick").mkdir()
    where = ("--connect", f"embedded:{state}", "--watch", drive)
    who = ("--as", "admin", "--role", "admin", "--out-token", tmp_path / "token.json")

    def create(name, *more):
        with piped(password("admin").reveal()) as password_fd, piped("a pass 1") as new:
            secrets = ("--password-fd", password_fd, "--new-password-fd", new)
            return console.run("execute", *where, *who, "--create-user", name, *secrets, *more)

    assert create("user1").code == DONE
    recognition = ClusterRecognition(console.places, console.clock)
    recognition.select()
    recognition.roster_file.load()
    recognition.roster_file.save(a_roster(), [member.user_id for member in a_roster().members])
    path = recognition.roster_file.path
    old = path.read_bytes()
    assert console.run("roster", "policy", "change", "--sheet", "required").code == DONE
    refused = create("user2", "--roster", a_plain_list(tmp_path, "user2"))
    assert (refused.code, "(P7)" in refused.err) == (REFUSED, True)
    path.write_bytes(old)
    assert create("user2").code == REFUSED


def test_roster_file_given_as_an_option_is_read_only(tmp_path):
    whole, path = tmp_path / "roster.json", a_plain_list(tmp_path, "user1", "user2")
    whole.write_bytes(dump_roster(a_roster()))
    assert read_roster(whole) == GivenRoster(whole, "admin").load() == a_roster()
    assert {member.role for member in read_roster(path).members} == {""}
    given, before = GivenRoster(path, "crypto-user"), path.read_bytes()
    assert [member.user_id for member in given.load().members] == [
        *("crypto-user/user1", "crypto-user/user2")
    ]
    with pytest.raises(RefusedError):
        given.save(Roster())
    assert path.read_bytes() == before
    (tmp_path / "user1.pem").write_bytes(b"no key")
    with pytest.raises(FileAccessError, match=r"user1\.pem"):
        read_roster(path)


def test_show_warns_only_if_the_policy_history_was_cut(strict):
    assert strict.policy("adopt", *strict.asked_and_signed("--need", "2")).code == DONE
    assert strict.policy("show").err == ""
    content = json.loads(strict.roster_file.read_bytes())
    del content["policy_changes"][0]
    strict.roster_file.write_text(json.dumps(content))
    ended = strict.policy("show")
    assert (ended.code, "(P12)" in ended.err) == (DONE, True)
