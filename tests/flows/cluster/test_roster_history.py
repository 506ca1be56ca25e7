# SPDX-License-Identifier: Apache-2.0
"""Tests for the journal's record of rosters and policies, and the refusals based on it."""

import json
from dataclasses import replace
from functools import cache
from hashlib import sha256
from pathlib import Path

import pytest

from approver_gui.errors import ApproverError, FileAccessError, JournalError, RefusedError
from approver_gui.flows.cluster.roster_file import (
    PolicyMemory,
    RosterFile,
    SeenPolicy,
    earlier_rosters_folder,
    keep_roster_version,
    keys_at,
    policy_facts,
    require_lawful,
)
from approver_gui.journal import JournalEvent
from approver_gui.keys.team.roster import Roster, RosterError, RosterUser, dump, present_terms
from approver_gui.tokens.policy import predicate
from approver_gui.tokens.sheet import SheetCluster
from approver_gui.tokens.voters import Policy
from tests.builders import NOW
from tests.flows.people.harness import CoordinatorEnv
from tests.flows.people.rosters import EMPTY_POLICY, with_last_steps, with_policy_step
from tests.hsm.approvers import key_of
from tests.tokens.policies import NAMES, PAYMENTS, STRICT, terms

OTHER = SheetCluster("Other", "cluster-other", ("9.9",))
THREE = Policy(needed=3)
USER_IDS = tuple(f"crypto-user/{name}" for name in NAMES)


def user(name, key=None, **fields) -> RosterUser:
    return RosterUser(
        name, "crypto-user", f"Person {name}", key_of(key or name).public, **fields
    )


@cache
def version(number: int) -> Roster:
    """Return a roster with this many policies, of which the first is STRICT."""
    if not number:
        return Roster(tuple(map(user, NAMES)))
    old = version(number - 1)
    if number == 1:
        return with_policy_step(old, EMPTY_POLICY, terms())
    return with_policy_step(old, present_terms(old), terms(Policy(needed=number + 1)), NAMES)


@cache
def fork(cluster=PAYMENTS) -> Roster:
    """Return a roster with two policies, neither of which is in :func:`version`."""
    first = with_policy_step(version(0), EMPTY_POLICY, terms(THREE), cluster=cluster)
    return with_policy_step(first, terms(THREE), terms(), NAMES, cluster=cluster)


def digest(roster) -> str:
    return sha256(roster.steps[-1].token.body).hexdigest()


def seen(roster, **more) -> dict:
    """Return the journal facts of a roster's policy."""
    after = json.dumps(predicate(roster.steps[-1].token)["after"], sort_keys=True)
    return {
        "cluster": "cluster-abc234",
        "hsms": ("3.0A0101", "3.0A0102"),
        "rules_number": roster.policy_number,
        "rules_sha256": digest(roster),
        "terms_sha256": sha256(after.encode()).hexdigest(),
        **more,
    }


def facts_of(env, event) -> list[dict]:
    return [dict(entry.facts) for entry in env.journal.find(event)]


def refusal(action, *arguments, kind=RefusedError, **options) -> str:
    with pytest.raises(kind) as error:
        action(*arguments, **options)
    return str(error.value)


@pytest.fixture
def env(tmp_path):
    return CoordinatorEnv(tmp_path)


@pytest.fixture
def memory(env):
    return PolicyMemory(env.journal)


# --- The latest policy ---

SEEN, RESET = JournalEvent.RULES_SEEN, JournalEvent.POLICY_RESET
OURS, THEIRS = {"cluster": "cluster-abc234"}, {"cluster": "cluster-other"}
NEW_FORMAT = {"terms_sha256": "terms", **OURS}


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        ([], None),
        ([(SEEN, 1, THEIRS)], None),
        ([(SEEN, 1, THEIRS), (SEEN, 2, OURS), (SEEN, 3, THEIRS)], 1),
        ([(SEEN, 1, {"hsms": ("3.0A0102",)})], 0),
        ([(SEEN, 1, OURS), (SEEN, 2, OURS)], 1),
        ([(SEEN, 2, OURS), (SEEN, 2, OURS), (SEEN, 1, OURS)], 0),
        ([(SEEN, 1, OURS), (SEEN, 2, NEW_FORMAT)], 0),
        ([(SEEN, 1, OURS), (SEEN, 2, {**NEW_FORMAT, "old_sha256": "digest0"})], 1),
        ([(SEEN, 1, OURS), (SEEN, 2, {**THEIRS, "old_sha256": "digest0"})], 1),
        ([(SEEN, 5, OURS), (RESET, 1, NEW_FORMAT)], 1),
        ([(SEEN, 5, OURS), (RESET, 1, THEIRS)], 0),
        ([(SEEN, 5, OURS), (RESET, 0, OURS)], None),
        ([(JournalEvent.KEY_CHANGED, 1, OURS)], None),
    ],
)
def test_latest_policy_follows_successors_and_resets(env, memory, entries, expected):
    for at, (event, number, facts) in enumerate(entries):
        env.journal.record(event, rules_number=number, rules_sha256=f"digest{at}", **facts)
    last = None
    if expected is not None:
        _event, number, facts = entries[expected]
        last = SeenPolicy(number, f"digest{expected}", NOW, facts.get("terms_sha256", ""))
    assert memory.last(PAYMENTS) == last


def test_roster_file_belongs_to_the_cluster_that_it_was_last_saved_for(env, memory):
    assert memory.whose(b"roster") is None
    for data, cluster in zip(["roster"] * 4 + ["other"], ["a", "b", "c", "", "d"], strict=True):
        env.journal.record(
            JournalEvent.ROSTER_CHANGED,
            sha256=sha256(data.encode()).hexdigest(),
            cluster=cluster,
        )
    assert memory.whose(b"roster") == SheetCluster("", "c")


@pytest.mark.parametrize("cluster", [PAYMENTS, None])
def test_each_new_policy_is_recorded_once_with_its_predecessor(env, memory, cluster):
    assert memory.check(version(1), cluster) == version(1).steps[0]
    for number in (0, 1, 1, 3, 3):
        memory.require_latest(version(number), cluster)
    assert facts_of(env, SEEN) == [
        seen(version(1), old_sha256=""),
        seen(version(3), old_sha256=digest(version(1))),
    ]
    assert memory.check(version(3), cluster) is None
    assert memory.check(version(4), cluster) == version(4).steps[3]


def test_entry_of_an_earlier_version_is_completed_when_the_journal_allows_it(env, memory):
    env.journal.record(SEEN, **policy_facts(version(3).steps[-1]))
    env.journal.fails_at = (SEEN,)
    memory.require_latest(version(3), PAYMENTS)
    with pytest.raises(JournalError):
        memory.require_latest(version(4), PAYMENTS)
    env.journal.fails_at = ()
    memory.require_latest(version(3), PAYMENTS)
    assert facts_of(env, SEEN)[1:] == [seen(version(3), old_sha256=digest(version(3)))]


def test_stored_roster_supplies_the_terms_that_an_earlier_version_did_not_record(env, memory):
    env.journal.record(SEEN, **policy_facts(version(2).steps[-1]))
    successor = with_last_steps(version(3))
    for stored in (None, version(1), fork()):
        assert "(P8)" in refusal(memory.check, successor, PAYMENTS, stored)
    assert memory.check(successor, PAYMENTS, version(3)) == successor.steps[0]
    memory.require_latest(successor, PAYMENTS, version(2))
    assert memory.last(PAYMENTS).number == 3


USE_LATEST = (
    " Nothing was changed. Use the roster with the latest policy, or import a roster that was"
    " exported after that policy took effect. If there is none, see Reset the policy in the"
    " help."
)
OUTDATED = (
    "The roster's approval policy is outdated: This roster has {}, but number 2 was in effect"
    " on this computer on 2026-03-14 (P7). An older copy of the roster was restored."
) + USE_LATEST
DIFFERENT = (
    "The roster has a different approval policy: This roster has approval policy number {},"
    " which is not derived from number 2, the policy in effect on this computer on 2026-03-14"
    " (P8)."
) + USE_LATEST
FOREIGN = (
    "This roster belongs to another cluster: The roster contains the approval policy of Other,"
    " but this cluster is Payments (P9). Nothing was changed. Use this cluster's roster. If all"
    " its HSMs were replaced, run a command once with --roster and --new-hsms."
)


def after_second(before=None, **fields) -> Roster:
    """Return a roster with only a change that claims to follow the second policy."""
    return with_last_steps(
        with_policy_step(version(2), before or terms(THREE), terms(), NAMES, **fields)
    )


@pytest.mark.parametrize(
    ("roster", "message"),
    [
        (lambda: version(0), OUTDATED.format("an unnumbered approval policy")),
        (lambda: version(1), OUTDATED.format("approval policy number 1")),
        (fork, DIFFERENT.format(2)),
        (lambda: with_last_steps(version(4)), DIFFERENT.format(4)),
        (lambda: after_second(number=4), DIFFERENT.format(4)),
        (lambda: after_second(present=bytes(32)), DIFFERENT.format(3)),
        (lambda: after_second(terms(STRICT)), DIFFERENT.format(3)),
        (lambda: fork(OTHER), FOREIGN),
        (lambda: replace(version(3), steps=(*version(2).steps, fork(OTHER).steps[1])), FOREIGN),
    ],
)
def test_policy_that_does_not_follow_the_latest_is_refused(memory, roster, message):
    memory.require_latest(version(2), PAYMENTS)
    assert refusal(memory.check, roster(), PAYMENTS) == message
    assert refusal(memory.require_latest, roster(), PAYMENTS) == message
    assert memory.check(after_second(), PAYMENTS) == after_second().steps[0]
    assert memory.check(with_last_steps(version(4), 2), PAYMENTS) == version(4).steps[3]


def test_roster_is_compared_with_its_own_cluster_if_none_is_given(memory):
    memory.require_latest(version(2), PAYMENTS)
    assert "(P7)" in refusal(memory.check, version(1), None)
    assert memory.check(version(0), None) is None
    assert memory.check(fork(OTHER), None) == fork(OTHER).steps[1]


# --- Changes without approvals ---

NOT_APPROVED = (
    "Changing the approval policy requires approvals: {} Request approvals for the change, and"
    " apply it when you have enough."
)
NOT_DERIVED = NOT_APPROVED.format(
    "The current policy would be replaced by one that is not derived from it (P11)."
)


def unnumbered(policy=STRICT) -> Roster:
    return replace(version(0), policy=policy)


def numbered(after, *members) -> Roster:
    return with_policy_step(Roster((*version(0).members, *members)), EMPTY_POLICY, after)


def then(roster, *signers) -> Roster:
    return with_policy_step(roster, present_terms(roster), terms(Policy(needed=1)), signers)


STRANGERS = ("stranger", "new")
CHANGES = {
    "unchanged": (unnumbered, unnumbered, True),
    "free policy": (lambda: version(0), unnumbered, True),
    "successor": (lambda: version(1), lambda: version(3), True),
    "direct successor": (lambda: version(3), lambda: with_last_steps(version(4)), True),
    "gap": (lambda: version(1), lambda: with_last_steps(version(3)), False),
    "predecessor": (lambda: version(3), lambda: version(2), False),
    "fork": (lambda: version(1), fork, False),
    "history removed": (lambda: version(1), unnumbered, False),
    "edited": (unnumbered, lambda: unnumbered(THREE), False),
    "numbered": (unnumbered, lambda: version(1), True),
    "numbered with a higher quorum": (unnumbered, lambda: numbered(terms(STRICT, 3)), True),
    "numbered with a lower quorum": (
        lambda: unnumbered(THREE),
        lambda: numbered(terms(THREE, 2)),
        False,
    ),
    "numbered with other rules": (unnumbered, lambda: numbered(terms(THREE, 3)), False),
    "numbered with fewer people": (
        unnumbered,
        lambda: numbered(terms(STRICT, 2, *NAMES[:2])),
        True,
    ),
    "numbered with a hidden person": (
        unnumbered,
        lambda: numbered(terms(STRICT, 2, *NAMES, "stranger")),
        False,
    ),
    "numbered with a reviewed person": (
        unnumbered,
        lambda: numbered(terms(STRICT, 2, *NAMES, "stranger"), user("stranger")),
        True,
    ),
    "numbered and changed": (unnumbered, lambda: then(version(1), *NAMES[:2]), True),
    "numbered and changed by strangers": (
        unnumbered,
        lambda: then(numbered(terms(STRICT, 2, *STRANGERS)), *STRANGERS),
        False,
    ),
    "changed with approvals": (
        unnumbered,
        lambda: with_policy_step(unnumbered(), terms(), terms(STRICT, 1, *STRANGERS), NAMES),
        True,
    ),
}


@pytest.mark.parametrize(("old", "new", "is_lawful"), CHANGES.values(), ids=CHANGES)
def test_new_policy_must_be_derived_from_the_stored_one(old, new, is_lawful):
    if is_lawful:
        require_lawful(old(), new())
    else:
        assert refusal(require_lawful, old(), new()) == NOT_DERIVED


def test_policy_must_be_the_approved_one():
    assert refusal(require_lawful, version(0), replace(version(1), policy=THREE)) == (
        NOT_APPROVED.format(
            "Not approved: the policy differs from the one that was approved (P10)."
        )
    )


# --- The roster file ---


def hex_of(roster) -> str:
    return sha256(dump(roster)).hexdigest()


def test_saving_records_every_difference_and_keeps_both_versions(env):
    old = Roster((user("user1", proven_at=NOW), user("user2"), user("user3")))
    new = Roster((*old.members[:1], user("user2", "new", proven_at=NOW), user("new", "user2")))
    env.path.parent.mkdir()
    env.path.write_bytes(dump(old))
    assert env.roster_store.load() == old
    env.roster_store.save(new, ["crypto-user/user2", "crypto-user/new", "crypto-user/user1"])
    facts = {
        "users": 3,
        "changes": (
            *("user added crypto-user/new", "key added crypto-user/new"),
            *("key changed crypto-user/user2", "user removed crypto-user/user3"),
        ),
        "named": ("crypto-user/new", "crypto-user/user2"),
        "proved": ("crypto-user/user2",),
        "old_sha256": hex_of(old),
        "sha256": hex_of(new),
    }
    assert facts_of(env, JournalEvent.ROSTER_CHANGE_DECIDED) == [facts]
    assert facts_of(env, JournalEvent.ROSTER_CHANGED) == [facts]
    marks = {name: key_of(name).public.fingerprint().hex() for name in (*NAMES, "new")}
    assert facts_of(env, JournalEvent.KEY_CHANGED) == [
        {"user": f"crypto-user/{name}", "old_fingerprint": before, "new_fingerprint": after}
        for name, before, after in (
            ("new", "", marks["user2"]),
            ("user2", marks["user2"], marks["new"]),
            ("user3", marks["user3"], ""),
        )
    ]
    stored = {
        path.name: path.read_bytes() for path in env.folder.glob("data/rosters/earlier/*")
    }
    assert stored == {f"{hex_of(it)}.json": dump(it) for it in (old, new)}
    env.roster_store.save(old, USER_IDS)  # The keeper need not load its own file again.
    assert env.path.read_bytes() == dump(old)


@pytest.mark.parametrize("file", ["data/roster.json", "data/rosters/cluster.json"])
def test_all_rosters_share_one_folder_of_earlier_versions(file):
    assert earlier_rosters_folder(Path(file)) == Path("data/rosters/earlier")


def test_earlier_version_is_rewritten_only_if_it_is_damaged(tmp_path):
    name = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"  # FIPS 180-2
    path = tmp_path / "earlier" / f"{name}.json"
    assert keep_roster_version(path.parent, b"abc") == name
    inode = path.stat().st_ino
    assert (keep_roster_version(path.parent, b"abc"), path.stat().st_ino) == (name, inode)
    for damaged in (b"ab", b"abcd"):
        path.write_bytes(damaged)
        assert (keep_roster_version(path.parent, b"abc"), path.read_bytes()) == (name, b"abc")
    assert str(path) in refusal(keep_roster_version, path, b"abc", kind=FileAccessError)


def test_unreadable_or_changed_file_is_named_in_the_error(env):
    env.path.parent.mkdir()
    env.path.write_bytes(dump(version(0)))
    assert refusal(env.roster_store.save, Roster()) == (
        f"The roster has changed in the meantime: {env.path} was modified after it was read."
        " Reload the roster, check what changed, and repeat your change."
    )
    env.path.write_text('{"user1": "user1.pem"}')
    assert refusal(env.roster_store.load, kind=RosterError) == (
        f"Cannot use this roster: {env.path} is only a list of keys, not a complete roster."
        " Move the file to another folder and import it from there."
    )


def test_first_roster_can_be_saved_without_loading(env):
    env.roster_store.save(version(1), USER_IDS)
    assert facts_of(env, SEEN) == [seen(version(1), old_sha256="")]


@pytest.mark.parametrize("kind", [RosterError, RefusedError])
def test_invalid_key_file_is_reported_with_the_reason(tmp_path, kind):
    (tmp_path / "a.pem").write_bytes(b"no key")
    with pytest.raises(ApproverError) as error:
        keys_at(tmp_path, {"ann": "a.pem"}, kind)
    assert type(error.value) is kind
    assert str(error.value) == (
        f"Cannot use a key in the roster: {tmp_path / 'a.pem'}: {error.value.__cause__.detail}"
        f" {error.value.__cause__.hint}"
    )


def test_key_list_sets_the_key_of_every_user_with_that_name(env):
    env.keep(
        Roster((RosterUser("ann", "admin"), RosterUser("ann", "crypto-user"), user("new")))
    )
    key = key_of("user1").public
    (env.folder / "a.pem").write_bytes(key.pem())
    members = env.roster_store.review(
        env.write_file(b'{"ann": "a.pem", "bob": "a.pem"}')
    ).new.members
    assert [(it.user_id, it.key) for it in members] == [
        *(("admin/ann", key), ("crypto-user/ann", key), ("/bob", key)),
        ("crypto-user/new", key_of("new").public),
    ]


def test_import_keeps_only_local_proofs_of_the_same_key(env):
    keyless = RosterUser("user3", "crypto-user", proven_at=NOW)
    env.keep(Roster((user("user1", proven_at=NOW), user("user2", proven_at=NOW), keyless)))
    path = env.write_file(Roster((user("user1"), user("user2", "new", proven_at=NOW), keyless)))
    assert [it.proven_at for it in env.roster_store.review(path).new.members] == [
        NOW,
        None,
        None,
    ]


def test_missing_file_and_a_restored_copy_are_refused(env):
    env.roster_store.cluster = PAYMENTS
    env.keep(version(2))
    env.path.unlink()
    assert "is missing (P7)" in refusal(env.roster_store.load)
    env.path.write_bytes(dump(version(0)))
    assert "(P7)" in refusal(env.roster_store.load)
    assert "(P7)" in refusal(env.roster_store.export, env.folder / "out.json")
    assert env.roster_store.stored() == env.another_roster_file().load() == version(0)


@pytest.mark.parametrize(
    ("cluster", "old", "new", "code"),
    [
        (None, unnumbered, lambda: unnumbered(THREE), ""),
        (PAYMENTS, unnumbered, lambda: unnumbered(THREE), "(P11)"),
        (None, unnumbered, lambda: numbered(terms(THREE)), "(P11)"),
        (None, lambda: version(1), unnumbered, "(P11)"),
        (PAYMENTS, lambda: version(1), unnumbered, "(P7)"),
        (PAYMENTS, lambda: version(0), lambda: fork(OTHER), "(P9)"),
    ],
)
def test_policy_is_checked_on_review_and_on_saving(env, cluster, old, new, code):
    env.roster_store.cluster = cluster
    env.keep(old())
    if code:
        assert code in refusal(env.roster_store.review, env.write_file(new()))
        assert code in refusal(env.roster_store.save, new())
    else:
        env.roster_store.save(new())
    assert env.roster_store.stored() == (old() if code else new())


def test_successor_is_saved_if_only_the_stored_roster_has_the_terms(env):
    env.keep(version(2))
    env.journal.set_aside()
    env.journal.record(SEEN, **policy_facts(version(2).steps[-1]))
    env.roster_store.save(with_last_steps(version(3)))
    assert facts_of(env, SEEN)[2:] == [seen(version(3), old_sha256=digest(version(2)))]


def test_saved_policy_continues_the_history_of_the_known_cluster(env):
    env.journal.record(SEEN, **seen(version(1), cluster="", hsms=("new",)))
    env.roster_store.cluster = replace(PAYMENTS, hsms=("new",))
    env.roster_store.save(version(2), USER_IDS)
    assert facts_of(env, SEEN)[1:] == [seen(version(2), old_sha256=digest(version(1)))]


def reset(env, roster) -> Path:
    path = env.write_file(roster)
    proposed = env.roster_store.review(path, resets_policy=True)
    assert env.roster_store.reset_policy(proposed, USER_IDS, path, "Keys lost") == roster
    return path


@pytest.mark.parametrize(
    ("cluster", "roster", "facts"),
    [
        (None, lambda: version(1), {}),
        (None, lambda: version(3), {}),  # The reset is recorded even if nothing changes.
        (replace(PAYMENTS, hsms=("new",)), fork, {"hsms": ("new",)}),
        (replace(PAYMENTS, ident=""), fork, {"cluster": "Payments"}),
    ],
)
def test_reset_starts_the_history_again_and_records_why(env, cluster, roster, facts):
    env.keep(version(3))
    env.roster_store.cluster = cluster
    path = reset(env, roster())
    assert facts_of(env, RESET) == [seen(roster(), reason="Keys lost", **facts)]
    assert [it["file"] for it in facts_of(env, JournalEvent.ROSTER_IMPORTED)] == [str(path)]
    assert env.roster_store.load() == roster()


def test_reset_can_remove_the_history_and_needs_new_keys_to_be_confirmed(env, memory):
    env.roster_store.cluster = PAYMENTS
    env.keep(version(2))
    reset(env, version(0).with_key(USER_IDS[0], key_of("new").public))
    assert facts_of(env, RESET) == [{**OURS, "hsms": PAYMENTS.hsms, "reason": "Keys lost"}]
    assert memory.last(PAYMENTS) is None


def test_reset_refuses_the_roster_of_another_cluster(env):
    proposed = env.roster_store.review(path := env.write_file(fork(OTHER)), resets_policy=True)
    env.roster_store.cluster = PAYMENTS
    assert refusal(env.roster_store.review, path, resets_policy=True) == FOREIGN
    assert (
        refusal(env.roster_store.reset_policy, proposed, USER_IDS, path, "Keys lost") == FOREIGN
    )
    assert facts_of(env, RESET) == []


@pytest.mark.parametrize(
    ("entries", "is_refused"),
    [
        ([], False),
        ([(SEEN, OURS, "a")], True),
        ([(RESET, OURS, "a")], True),
        ([(RESET, THEIRS, ""), (RESET, THEIRS, ""), (SEEN, OURS, "a")], True),
        ([(SEEN, OURS, "a"), (RESET, OURS, "")], False),
        ([(SEEN, OURS, "a"), (JournalEvent.KEY_CHANGED, OURS, "")], True),
    ],
)
def test_only_roster_belongs_to_the_cluster_of_the_last_policy(env, entries, is_refused):
    for event, cluster, rules in entries:
        env.journal.record(event, rules_number=len(rules), rules_sha256=rules, **cluster)
    path = env.write_file(fork(OTHER))
    only = RosterFile(path, env.journal, is_only=True)
    if is_refused:
        assert "this cluster is cluster-abc234 (P9)" in refusal(only.load)
    else:
        assert only.load() == fork(OTHER)
    assert RosterFile(path, env.journal).load() == fork(OTHER)


def test_import_and_export_are_recorded_with_their_files(env):
    path, out = env.write_file(version(0)), env.folder / "out.json"
    assert env.roster_store.take(env.roster_store.review(path), USER_IDS, path) == version(0)
    (imported,) = facts_of(env, JournalEvent.ROSTER_IMPORTED)
    assert (imported["file"], imported["old_sha256"]) == (str(path), "")
    env.roster_store.export(out)
    assert facts_of(env, JournalEvent.ROSTER_EXPORTED) == [
        {"file": str(out), "sha256": hex_of(version(0))}
    ]
