# SPDX-License-Identifier: Apache-2.0
"""Tests for the conditions and prompts of ``executor init`` and ``executor update``."""

import os
from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.filesystem import lock_folder
from approver_gui.flows.cluster.roster_file import read_roster
from approver_gui.hsm import requests
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.types import KeyFilter, Role, Service
from approver_gui.keys.team.roster import Roster, dump, present_terms
from approver_gui.signing.messages import Secret
from approver_gui.text import first_words
from approver_gui.tokens.sheet import SheetCluster
from approver_gui.tokens.voters import Policy
from tests.cli.codes import DONE, FILE, REFUSED, USAGE
from tests.cli.console import everything_below
from tests.features.executor.harness import (
    APPROVERS,
    CLUSTER_NAME,
    OWNER,
    SHEETS,
    SSH_KEY,
    USERS,
    secrets_of,
)
from tests.features.executor.init_findings import assert_init_refused, stop_lines, warning_lines
from tests.flows.cluster_harness import alter_response
from tests.flows.people.rosters import EMPTY_POLICY, with_last_steps, with_policy_step
from tests.hsm.approvers import key_of, public_pem, signed
from tests.hsm.harness import as_user, password

pytestmark = pytest.mark.long

OTHER_CLUSTER = SheetCluster("Test", "cluster-other", ("OTHER-0001",))


def logins(host, name) -> int:
    return sum(isinstance(r, requests.LogIn) and r.username == name for r in host.asked)


def keyboard(asked: list[str], **wrong: list[str]):
    """Return a prompt that answers correctly, after the answers in ``wrong``."""

    def answer(question: str) -> str:
        asked.append(question)
        is_password = question.startswith("Password")
        name = question.split()[2].strip(":,") if is_password else question.split("'")[1]
        if answers := wrong.get(f"password_{name}" if is_password else name):
            return answers.pop()
        return password(name).reveal().decode() if is_password else name

    return answer


def test_init_locks_every_user_and_keeps_only_the_owners_password(host):
    ended = host.init()
    assert (ended.code, warning_lines(ended)) == (DONE, [])
    assert ended.out.startswith('restrict,command="')
    assert ended.out.endswith(f' executor serve --coordinator carol" {SSH_KEY} carol@desk\n')
    assert ended.out.count("\n") == 1
    assert not any(map(host.can_log_in, USERS))
    assert host.can_log_in(OWNER, host.folder.password())
    assert set(host.folder.config().locked) == set(USERS)
    assert host.folder.roster_file.load().policy == SHEETS
    files = {path.name for path in host.folder.path.iterdir() if path.suffix != ".lock"}
    assert files == {"executor.json", "rosters", "roster.json", "password"}
    locked = [entry.text("username") for entry in host.journal.find("user_locking_done")]
    assert locked == list(USERS)


def test_dry_run_lists_users_and_writes_nothing(host):
    ended = host.init("--dry-run")
    assert (ended.code, ended.out) == (DONE, "")
    assert "Users to lock: owner, user1, user2, user3" in ended.err
    assert not host.home.exists()
    assert all(map(host.can_log_in, USERS))


def test_dry_run_at_terminal_asks_only_for_the_owners_password(host):
    asked: list[str] = []
    ended = host.run(*host.init_arguments(), "--dry-run", typed=keyboard(asked))
    assert (ended.code, asked) == (DONE, ["Password for owner: "])
    assert "passwords were not checked" in ended.err


def test_all_failed_conditions_are_reported_together(host):
    host.faults[requests.ListQuorumValues] = alter_response(lambda _: (("user", 1),))
    roster = host.write_roster("other.json", USERS[:2], Policy(needed=2), OTHER_CLUSTER)
    host.ssh_key.write_text(f"no-pty {SSH_KEY}\n")
    secrets = secrets_of(OWNER, "user1", user2="not the password")
    ended = host.init("--roster", roster, "--coordinator", "a b", secrets=secrets)
    assert_init_refused(
        host,
        ended,
        *("(E2)", "(P9)", "does not require signed sheets", "exactly one OpenSSH public key"),
        *("coordinator's name", "Cannot log in as user2", "password of user3 is missing"),
    )
    assert logins(host, "user2") == 1


@pytest.mark.parametrize(
    ("users", "policy"),
    [
        (("user1", "stranger"), SHEETS),
        ((OWNER, "user1", "stranger"), replace(SHEETS, excludes_requester=True)),
        (("user1", "user2", "stranger"), replace(SHEETS, needed=3)),
    ],
)
def test_roster_that_cannot_reach_the_quorum_is_refused(host, users, policy):
    roster = host.write_roster("few.json", users, policy)
    ended = host.init("--roster", roster, "--confirm", "stranger")
    assert_init_refused(host, ended, "cannot reach the quorum of key release-key")


def test_unnumbered_policy_is_pinned_with_a_warning(host):
    host.roster.write_bytes(dump(replace(read_roster(host.roster), steps=())))
    ended = host.init()
    assert (ended.code, "Warning: The policy has no number" in ended.err) == (0, True)
    assert host.folder.roster_file.load().policy == SHEETS


def test_user_without_a_quorum_key_of_their_own_is_refused(host):
    assert_init_refused(host, host.init("--as", "user1"), "user1 owns no key")


def test_extractable_key_is_named_and_does_not_count(host):
    def extractable(page):
        return replace(page, keys=tuple(replace(k, is_extractable=True) for k in page.keys))

    host.faults[requests.ListKeys] = alter_response(extractable)
    ended = host.init()
    assert_init_refused(host, ended, "owner owns no key")
    assert all(text in warning_lines(ended)[0] for text in ("release-key", "exported", "(E2)"))
    assert "release-key: This private key is extractable" in warning_lines(ended)[1]


def test_keys_that_become_unusable_are_named(host):
    host.make_key("free", users=(OWNER,), quorum=0)
    host.make_key("personal", users=("user2",), quorum=0)
    ended = host.init()
    first, second = warning_lines(ended)
    assert ended.code == DONE
    assert all(text in first for text in ("key free", "will refuse"))
    assert "user2 can no longer log in to use key personal" in second


def test_active_token_of_a_user_is_reported(host):
    with closing(as_user(host, "user1")) as hsm:
        key = KeyFilter(reference=host.reference)
        hsm.ask(requests.GenerateToken(Service.KEY_USAGE, key))
        assert "End the sessions of user1" in host.init("--dry-run").err


def test_mfa_user_and_locked_out_user_are_refused_without_a_login(host):
    with closing(as_user(host, "user1")) as hsm:
        challenge = hsm.ask(requests.StartMfa("user1", Role.CRYPTO_USER))
        hsm.ask(requests.FinishMfa(signed(challenge.file, "user1"), public_pem("user1")))
    for _ in range(5):
        host.can_log_in("user2", Secret("not the password"))
    assert_init_refused(
        host, host.init(), "user1 logs in with MFA", "account of user2 is locked"
    )
    assert logins(host, "user1") == logins(host, "user2") == 0


def test_update_warns_about_a_leavers_key_before_it_is_confirmed(executor):
    roster = read_roster(executor.roster)
    *staying, leaver = roster.members
    members = (*staying, replace(leaver, username="user4", person="Dana"))
    (path := executor.base / "new.json").write_bytes(dump(replace(roster, members=members)))
    ended = executor.run("update", "--roster", path, typed=keyboard([]))
    assert ended.err.count("The key for user4 belongs to crypto-user/user3") == 1
    assert ended.err.index("belongs to") < ended.err.index("Compare these words")


def test_inconsistent_owner_is_refused(host):
    host.cluster.set_fault(Fault(FaultKind.INCONSISTENT_ATTRIBUTES))
    assert_init_refused(host, host.init(), "owner is inconsistent")


def test_data_folder_that_is_a_file_is_refused(host):
    host.home.mkdir()
    host.places.data.write_text("")
    assert_init_refused(host, host.init(), "not a writable folder")


def test_connection_to_an_executor_is_refused(host):
    assert_init_refused(host, host.init("--connect", host.via), "not through an executor")
    assert host.asked == []


def test_relative_tool_path_is_refused(host):
    ended = host.init("--connect", "local: tool=cloudhsm-cli", "--hsms", 2)
    assert_init_refused(host, ended, "must be absolute")


def test_failed_checks_are_also_shown_if_the_cluster_is_missing(host):
    ended = host.init("--connect", f"embedded:{host.base / 'none'}", "--coordinator", "a b")
    assert (ended.code, len(stop_lines(ended))) == (FILE, 1)


def test_unknown_user_is_refused_without_a_warning_about_their_key(executor):
    ended = executor.run("update", "--lock", "missing", secrets=secrets_of(*USERS))
    assert "no crypto user named missing" in ended.err
    assert not warning_lines(ended)


def test_coordinator_without_ssh_key_is_refused(host):
    ended = host.run(*host.init_arguments()[:-2], secrets=secrets_of(*USERS))
    assert_init_refused(host, ended, "must be specified together")


def test_unconfirmed_key_is_refused_in_a_script(host):
    arguments = ["init", "--connect", host.connect, "--as", OWNER, "--roster", host.roster]
    ended = host.run(*arguments, "--confirm", "OWNER", secrets=secrets_of(*USERS))
    assert_init_refused(
        host, ended, *(f"key of {name} was not confirmed" for name in APPROVERS)
    )


def test_terminal_asks_for_keys_then_passwords_then_the_cluster_name(host):
    asked: list[str] = []
    arguments = ["init", "--connect", host.connect, "--as", "Owner", "--roster", host.roster]
    ended = host.run(*arguments, typed=keyboard(asked, password_user2=["a typing error"]))
    assert (ended.code, ended.out) == (DONE, "")
    assert asked == [
        "Password for owner: ",
        *(f"If the words match, type '{name}': " for name in USERS),
        *("Password for user1: ", "Password for user2: ", "Password for user2, last try: "),
        *("Password for user3: ", f"To lock these users, type '{CLUSTER_NAME}': "),
    ]
    assert all(first_words(key_of(name).public.fingerprint()) in ended.err for name in USERS)


def test_wrong_cluster_name_changes_nothing(host):
    ended = host.run(*host.init_arguments(), typed=keyboard([], Production=["yes"]))
    assert_init_refused(host, ended)


def test_finished_init_only_admits_another_coordinator(executor):
    executor.asked = []
    ended = executor.run(*executor.init_arguments(), "--coordinator", "dave")
    assert (ended.code, executor.asked) == (DONE, [])
    assert "--coordinator dave" in ended.out
    assert "dave is neither a person nor a user" in warning_lines(ended)[0]
    before = everything_below(executor.home)
    assert executor.init().code == DONE
    for other in (("--as", "user1"), ("--connect", "local:")):
        ended = executor.init(*other)
        assert (ended.code, ended.out) == (REFUSED, "")
    assert everything_below(executor.home) == before


def test_finished_init_refuses_a_roster_that_is_not_the_pinned_one(executor):
    pinned, path = executor.folder.roster_file.load(), executor.base / "new.json"
    for roster in (
        pinned.with_key("crypto-user/user1", key_of("new").public),
        replace(pinned, members=pinned.members[1:]),
        Roster(pinned.members, policy=replace(SHEETS, needed=3)),
    ):
        path.write_bytes(dump(roster))
        ended = executor.init("--roster", path)
        assert (ended.code, ended.out) == (REFUSED, "")
        assert "executor update --roster" in stop_lines(ended)[0]
    path.write_bytes(
        dump(pinned.proved(["crypto-user/user1"], executor.cluster.status().created_at))
    )
    for same in (path, executor.folder.roster_file.path):
        assert executor.init("--roster", same).code == DONE


def test_second_run_is_refused_while_the_first_is_locking(host):
    others = []

    def meanwhile(hsm, request):
        others.append(host.init())
        return hsm.ask(request)

    host.faults[requests.ChangePassword] = meanwhile
    assert host.init().code == DONE
    assert {(ended.code, "Another command" in ended.err) for ended in others} == {
        (REFUSED, True)
    }
    os.close(lock_folder(host.folder.path))


def test_run_is_refused_if_another_finished_during_its_checks(host):
    def answer(question):
        if CLUSTER_NAME in question:
            assert host.init().code == DONE
        return keyboard([])(question)

    ended = host.run(*host.init_arguments(), typed=answer)
    assert (ended.code, "Another command" in ended.err) == (REFUSED, True)
    assert host.can_log_in(OWNER, host.folder.password())


# --- update ---


def test_update_needs_an_option_and_a_finished_init(host):
    assert host.run("update").code == USAGE
    assert host.run("update", "--lock", "user1").code == REFUSED
    assert not host.home.exists()


def test_update_pins_a_new_key_only_after_confirmation(executor):
    old = executor.folder.roster_file.load()
    path = executor.base / "new.json"
    path.write_bytes(dump(old.with_key("crypto-user/user1", key_of("new").public)))
    ended = executor.run("update", "--roster", path)
    assert ended.code == REFUSED
    assert first_words(key_of("new").public.fingerprint()) in ended.err
    assert executor.folder.roster_file.load() == old
    assert executor.run("update", "--roster", path, "--confirm", "user1").code == DONE
    assert key_of("new").public in [
        user.key for user in executor.folder.roster_file.load().members
    ]


def test_update_can_remove_approvers_below_the_quorum(executor):
    old = executor.folder.roster_file.load()
    path = executor.base / "new.json"
    path.write_bytes(dump(replace(old, members=old.members[:1])))
    ended = executor.run("update", "--roster", path)
    assert (ended.code, len(executor.folder.roster_file.load().members)) == (DONE, 1)
    assert "cannot reach the quorum" in warning_lines(ended)[0]


def test_update_refuses_policies_that_do_not_follow_the_pinned_one(executor):
    old = executor.folder.roster_file.load()
    unnumbered = executor.base / "unnumbered.json"
    unnumbered.write_bytes(dump(Roster(old.members, policy=SHEETS)))
    for check_id, path in (
        ("P7", unnumbered),
        ("P8", executor.write_roster("again.json", policy=replace(SHEETS, needed=3))),
        ("P9", executor.write_roster("other.json", cluster=OTHER_CLUSTER)),
    ):
        ended = executor.run("update", "--roster", path)
        assert (ended.code, f"({check_id})" in stop_lines(ended)[0]) == (REFUSED, True)
    assert executor.folder.roster_file.load() == old


def test_update_refuses_unsigned_change_that_claims_the_pinned_policy_had_no_rules(executor):
    pinned, path = executor.folder.roster_file.load(), executor.base / "forged.json"
    cluster = pinned.steps[-1].change.cluster
    path.write_bytes(
        dump(
            with_last_steps(
                with_policy_step(pinned, EMPTY_POLICY, present_terms(pinned), cluster=cluster)
            )
        )
    )
    ended = executor.run("update", "--roster", path)
    assert (ended.code, stop_lines(ended)[0].count("(P")) == (REFUSED, 1)
    assert "(P8)" in ended.err or "(P11)" in ended.err
    assert executor.folder.roster_file.load() == pinned


def test_update_warns_of_a_cut_history_and_the_pinned_cluster_cannot_be_swapped(executor):
    roster_file = executor.folder.roster_file
    pinned = roster_file.load()
    other = executor.write_roster("other.json", cluster=OTHER_CLUSTER)
    roster_file.path.write_bytes(other.read_bytes())
    with pytest.raises(RefusedError, match="P9"):
        roster_file.load()
    cluster = pinned.steps[-1].change.cluster
    forged = with_policy_step(pinned, EMPTY_POLICY, present_terms(pinned), cluster=cluster)
    roster_file.path.write_bytes(dump(with_last_steps(forged)))
    assert "(P12)" in warning_lines(executor.run("update", "--roster", executor.roster))[0]


def test_update_locks_a_new_user_and_one_whose_password_was_reset(executor):
    executor.add_user("user4")
    executor.reset_password("user1")
    names = ("user1", "user4")
    ended = executor.run(
        "update", "--lock", "User1", "--lock", "user4", secrets=secrets_of(*names)
    )
    assert (ended.code, ended.out, warning_lines(ended)) == (DONE, "", [])
    assert not any(map(executor.can_log_in, names))
    assert set(executor.folder.config().locked) == {*USERS, "user4"}


@pytest.mark.parametrize("is_file_lost", [True, False])
def test_update_locks_the_owner_after_a_reset(executor, is_file_lost):
    executor.reset_password(OWNER)
    if is_file_lost:
        (executor.folder.path / "password").unlink()
    ended = executor.run("update", "--roster", executor.roster)
    assert (ended.code, "executor update --lock" in ended.err) == (REFUSED, True)
    assert executor.run("update", "--lock", OWNER, secrets=secrets_of(OWNER)).code == DONE
    assert executor.can_log_in(OWNER, executor.folder.password())
    assert not executor.can_log_in(OWNER)


def test_update_with_a_wrong_password_or_name_changes_nothing(executor):
    before = everything_below(executor.folder.path)
    ended = executor.run(
        "update", "--lock", "user1", "--lock", "x", secrets=secrets_of("user1")
    )
    assert (ended.code, len(stop_lines(ended))) == (REFUSED, 2)
    assert everything_below(executor.folder.path) == before


def test_update_replaces_the_stored_password_if_none_is_given(executor):
    old = executor.folder.password()
    assert executor.run("update", "--lock", OWNER, secrets=secrets_of()).code == DONE
    assert executor.can_log_in(OWNER, executor.folder.password())
    assert not executor.can_log_in(OWNER, old)
