# SPDX-License-Identifier: Apache-2.0
"""Tests for the set-up steps that use cloudhsm-cli, and their failures."""

import itertools
from dataclasses import replace

import pytest

from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmSessionLostError,
    HsmUnreachableError,
    JournalError,
    RefusedError,
)
from approver_gui.features.setup.facts import keys_sent, proved_admins
from approver_gui.features.setup.hsm_commands import (
    HsmCommands,
    find,
    quorum_cautions,
    require_enough_proved,
    require_same,
)
from approver_gui.flows.approving.profiles.setup_test_file import setup_test
from approver_gui.flows.ceremony.operations.kinds import (
    KeyKind,
    key_cautions,
    request,
    require_possible,
    require_users,
)
from approver_gui.flows.cluster.cluster_state import MAX_PAGES, ClusterState, team_of
from approver_gui.hsm import requests
from approver_gui.hsm.answers import KeyPage, User
from approver_gui.hsm.embedded import error_messages
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.types import Curve, KeyFilter, Role
from approver_gui.journal import Entry
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.signing.key_file import Secret
from tests.features.setup.tool_harness import EVERYBODY, KEY_CONFIG, FoundingHarness, login
from tests.flows.cluster_harness import (
    ADMINS,
    USERS,
    a_key,
    alter_response,
    fail_after,
    fail_before,
    logged_in,
    lost_session,
    password_of,
    unknown_outcome,
)
from tests.hsm.approvers import key_of
from tests.keys.stand_ins import Clock

NOW, ADMIN = Clock().now, login("admin")


@pytest.fixture
def env(tmp_path):
    env = FoundingHarness(tmp_path)
    yield env
    assert env.all_sessions_closed()


def test_cluster_check_distinguishes_known_states_and_raises_other_errors(env):
    tool_info = env.founding.query()
    assert tool_info.error is None
    assert tool_info.cluster_state.user("admin", "unactivated-admin")
    assert env.activated().founding.query().cluster_state.user("admin", "admin")
    for message in (
        error_messages.NOT_INITIALISED,
        error_messages.NO_ISSUER,
        error_messages.OTHER_ISSUER,
    ):
        env.faults[requests.ListUsers] = fail_before(refusal(message))
        tool_info = env.founding.query()
        assert (tool_info.cluster_state, tool_info.error.sentence) == (None, message)
    env.faults[requests.ListUsers] = fail_before(refusal("The moon is full"))
    with pytest.raises(HsmRefusedError, match="moon"):
        env.founding.query()
    env.cluster.set_fault(Fault(FaultKind.HSM_MISSING, 2))
    env.faults.clear()
    with pytest.raises(HsmUnreachableError):
        env.founding.query()


# --- Activation and users ---


def create(it: HsmCommands, name="user9", role=Role.CRYPTO_USER, by=ADMIN):
    return it.create_user(by, name, role, password_of(name))


def test_activation_and_user_creation_are_idempotent(env):
    password = password_of("admin")
    env.founding.activate(password)
    assert password == password_of("admin")  # the caller's secret is not wiped
    with pytest.raises(HsmRefusedError):
        create(env.founding, "user1", by=replace(ADMIN, password=password_of("nobody")))
    create(env.founding, "user1")

    again, user = env.founding.activate(password_of("another")), create(env.founding, "USER1")

    assert "already activated" in str(again.message)
    assert "not changed" in str(user.message)
    assert (env.asked_for(requests.Activate), env.asked_for(requests.CreateUser)) == (1, 1)
    env.faults[requests.LogOut] = fail_before(lost_session())  # a failed logout undoes nothing
    create(env.founding, "user1", Role.ADMIN)  # a different user, because of its role
    assert env.asked_for(requests.CreateUser) == 2
    written = env.journal.path.read_bytes()
    assert not any(password_of(name).reveal() in written for name in ("admin", "user1"))


def test_inconsistent_user_is_created_again(env):
    env.activated()
    env.cluster.set_fault(Fault(FaultKind.HSM_MISSING, 1))
    create(env.founding, "user1")
    env.cluster.clear_faults()
    assert env.users()["user1"].coverage == "inconsistent"
    create(env.founding, "user1")
    assert env.users()["user1"].coverage == "full"


def test_user_with_inconsistent_mfa_is_not_created_again(env):
    env.activated()
    create(env.founding, "user1")
    env.cluster.set_fault(Fault(FaultKind.INCONSISTENT_ATTRIBUTES, 1))
    with pytest.raises(RefusedError) as refused:
        create(env.founding, "user1")
    assert "remove its MFA" in str(refused.value.hint)


def test_invalid_password_or_user_name_is_not_sent(env):
    for action in (
        lambda: env.founding.activate(Secret("two\nlines")),
        lambda: env.founding.create_user(ADMIN, "user9", Role.ADMIN, Secret("a" * 7)),
        lambda: create(env.founding, "o'user"),
        lambda: env.founding.begin_registration(replace(ADMIN, username="a b")),
    ):
        with pytest.raises(RefusedError):
            action()
    assert env.asked == []


# --- Quorum values ---


def test_only_the_first_change_of_the_quorum_value_needs_no_approvals(env):
    env.populated(ADMINS[1:], ADMINS)
    for value in (0, 1, 9):
        with pytest.raises(RefusedError):
            env.founding.set_quorum_values(ADMIN, value)

    done = env.founding.set_quorum_values(ADMIN, 2)
    again = env.founding.set_quorum_values(ADMIN, 2)

    assert env.values() == {"user": 1, "quorum": 2}
    for result in (done, again):
        assert "Next, set the value for the user service" in str(result.next_step_message)
        assert "fewer than 4 approvers is risky" in str(result.cautions[0])
    with pytest.raises(RefusedError, match="now requires approvals"):
        env.founding.set_quorum_values(ADMIN, 3)
    assert env.asked_for(requests.SetQuorumValue) == 1
    for values, message in (
        ((("user", 2),), "now requires approvals"),
        ((), "Unknown quorum value"),
    ):
        env.faults[requests.ListQuorumValues] = alter_response(
            lambda _response, listed=values: listed
        )
        with pytest.raises(RefusedError, match=message):
            create(env.founding)
        assert "user9" not in env.users()


# --- Failures ---


EVENTS = [
    (requests.Activate, "activation", lambda it: it.activate(password_of("admin"))),
    (requests.CreateUser, "user_creation", create),
    (requests.SetQuorumValue, "quorum_setting", lambda it: it.set_quorum_values(ADMIN, 2)),
    (
        requests.GenerateKeyPair,
        "key_making",
        lambda it: it.make_key(login("user1"), KEY_CONFIG),
    ),
]


@pytest.mark.parametrize(("kind", "event", "do"), EVENTS)
def test_step_is_retried_only_if_its_request_did_not_take_effect(env, kind, event, do):
    if kind is not requests.Activate:
        env.populated(EVERYBODY, ADMINS)
    env.asked.clear()
    env.journal.fails_at = (f"{event}_begun",)
    with pytest.raises(JournalError):
        do(env.founding)
    assert env.asked_for(kind) == 0

    env.journal.fails_at = ()
    env.faults[kind] = fail_before(lost_session())
    with pytest.raises(HsmSessionLostError):
        do(env.founding)
    assert env.event_names()[-1] == f"{event}_refused"

    env.faults[kind] = fail_after(unknown_outcome())
    with pytest.raises(HsmOutcomeUnknownError):
        do(env.founding)
    assert env.event_names()[-2:] == [f"{event}_begun", f"{event}_unknown"]
    do(env.founding)
    assert env.asked_for(kind) == 2


def test_abort_ends_running_step(env):
    def abort(_hsm, _request):
        env.founding.abort()
        assert env.all_sessions_closed()
        raise lost_session()

    env.faults[requests.Activate] = abort
    with pytest.raises(HsmSessionLostError):
        env.founding.activate(password_of("admin"))
    env.founding.abort()


# --- The signing key ---


def test_key_is_generated_once_by_its_owner_and_found_afterwards(env):
    env.populated(EVERYBODY, USERS[:2])
    with pytest.raises(RefusedError, match="Another user must generate the key"):
        env.founding.make_key(login("user2"), KEY_CONFIG)

    generated = env.founding.make_key(login("user1"), KEY_CONFIG)
    again = env.founding.make_key(login("user1"), KEY_CONFIG)
    listed = env.founding.find_key(login("user1"), KEY_CONFIG.label)

    assert "was generated" in str(generated.message)
    assert "already exists" in str(again.message)
    pair = (generated.private, generated.public)
    assert pair == (again.private, again.public) == (listed.private, listed.public)
    assert "cannot approve yet: user3" in str(generated.cautions[0])
    assert env.founding.find_key(login("user1"), "no-such-key") is None
    done, *_ = env.journal.find(key=generated.private.reference)
    assert (done.event, done.facts["label"]) == ("key_making_done", "release-key")

    for change, message in (
        ({"kind": KeyKind.RSA_2048}, "Kind: ec instead of rsa."),
        ({"kind": KeyKind.P384}, "Curve: secp256r1 instead of secp384r1."),
        ({"share_with": ("user2",)}, "Shared with: user2, user3 instead of user2."),
        ({"manage": 3}, "Approvals required to manage the key: 2 instead of 3."),
        ({"use": 3}, "Approvals required to use the key: 2 instead of 3."),
    ):
        with pytest.raises(RefusedError, match="Another key has this label") as caught:
            env.founding.make_key(login("user1"), replace(KEY_CONFIG, **change))
        assert message in str(caught.value.detail)
    assert env.asked_for(requests.GenerateKeyPair) == 1

    hsm = logged_in(env.cluster, "user1")
    hsm.ask(requests.GenerateKeyPair("release-key", "release-key", rsa_bits=2048))
    with pytest.raises(RefusedError, match="Several keys"):
        env.founding.make_key(login("user1"), KEY_CONFIG)


def a_user(name, *quorum, role="crypto-user", coverage="full", is_locked=False) -> User:
    return User(name, role, is_locked, False, quorum, coverage)


PEOPLE = tuple(a_user(name, "token-sign") for name in USERS)


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"label": "--help"}, "label cannot be passed to cloudhsm-cli"),
        ({"label": "x" * 128}, "at most 127 characters"),
        ({"owner": "o'user"}, "Invalid HSM user name"),
        ({"share_with": ("user2", "user2")}, "listed twice"),
        ({"share_with": ("user1", "user2")}, "listed twice"),
        ({"manage": 0}, "between 2 and 8"),
        ({"use": 1}, "between 2 and 8"),
        ({"use": 9, "manage": 9}, "between 2 and 8"),
        (
            {"use": 4},
            "4 approvals would be required, but only 3 users would have access to the key",
        ),
    ],
)
def test_invalid_key_config_is_refused(change, message):
    with pytest.raises(RefusedError, match=message):
        require_possible(replace(KEY_CONFIG, **change))


def a_team(*users):
    return team_of(Roster(), ClusterState(NOW, users=users))


def test_new_key_is_refused_for_unknown_users_and_gets_a_caution_for_unregistered_ones():
    require_users(KEY_CONFIG, PEOPLE)
    with pytest.raises(RefusedError, match="user2, user3"):
        require_users(KEY_CONFIG, (a_user("user2", role="admin"), a_user("user1")))
    alone = replace(KEY_CONFIG, manage=0, use=0, share_with=())
    require_possible(alone)
    (caution,) = key_cautions(alone, a_team(*PEOPLE))
    assert "can sign without anyone else" in str(caution)
    mute, scarce = map(
        str, key_cautions(KEY_CONFIG, a_team(PEOPLE[0], a_user("user2"), PEOPLE[2]))
    )
    assert "user2" in mute
    assert "fewer than 4 approvers is risky" in scarce
    many = replace(KEY_CONFIG, share_with=("user2", "user3", "user4"))
    assert key_cautions(many, a_team(*PEOPLE, a_user("user4", "token-sign"))) == ()


def test_each_key_kind_maps_to_its_generation_parameters():
    asked = [request(replace(KEY_CONFIG, kind=kind)) for kind in KeyKind]
    pairs = (2048, 3072, 4096, Curve.P256, Curve.P384, Curve.P521, Curve.K256)
    pairs += ("ML-DSA-44", "ML-DSA-65", "ML-DSA-87", Curve.ED25519)
    assert (
        tuple(request.rsa_bits or request.curve or request.mldsa for request in asked) == pairs
    )


def test_key_comparison_ignores_size_that_is_not_reported():
    require_same(KEY_CONFIG, a_key())
    rsa = replace(KEY_CONFIG, kind=KeyKind.RSA_2048)
    attributes = (("modulus-size-bits", "3072"),)
    with pytest.raises(RefusedError, match="Bits: 3072 instead of 2048"):
        require_same(rsa, a_key(key_type="rsa", attributes=attributes))
    with pytest.raises(RefusedError, match="Shared with: none instead of user2, user3"):
        require_same(KEY_CONFIG, a_key(shared_with=()))


def test_find_key_reads_each_page_once_and_ignores_ambiguous_public_key():
    def found(page):
        def ask(request: requests.ListKeys) -> KeyPage:
            assert request.key_filter == KeyFilter(label="release-key")
            return page(request.start)

        return find(ask, "release-key")

    public = a_key(key_class="public-key", reference="0x0000000000000042")
    pages: dict[str | None, KeyPage] = {
        None: KeyPage((a_key(label="release-key-2"),), 3, "b"),
        "b": KeyPage((public,), 3, "c"),
        "c": KeyPage((a_key(),), 3, "c"),
    }
    assert found(pages.__getitem__) == (a_key(), public)
    two_halves = KeyPage((a_key(), public, replace(public, reference="0x11")), 3)
    assert found(lambda _start: two_halves) == (a_key(), None)
    with pytest.raises(RefusedError, match="0x0000000000000042"):
        found(lambda _start: KeyPage((public,), 1))
    numbers = itertools.count()
    assert found(lambda _start: KeyPage((), 1, str(next(numbers)))) is None
    assert next(numbers) == MAX_PAGES


# --- Which admins count before a quorum value is raised ---


def fingerprint_of(whose="admin"):
    return key_of(whose).public.fingerprint().hex()


def an_admin(name, **other):
    return a_user(name, "token-sign", role="admin", **other)


def a_member(name, *, role="admin", key="admin", proven=NOW):
    return RosterUser(name, role, key=key and key_of(key).public, proven_at=proven)


def make_cluster_state(*users, **values):
    """Return a cluster state and the set of keys that were sent for registration.

    The set contains one (username, fingerprint) pair for each user.
    """
    values = {"user": 1, "quorum": 1, **values}
    cluster_state = ClusterState(NOW, users=users, quorum_values=tuple(values.items()))
    return cluster_state, frozenset((user.username, fingerprint_of()) for user in users)


def test_admin_is_usable_only_with_a_registered_key_and_proof_of_possession():
    cluster_state, sent = make_cluster_state(
        *map(an_admin, ("good", "unproved", "unknown", "keyless")),
        a_user("unregistered", role="admin"),
        an_admin("differing", coverage="inconsistent"),
        an_admin("locked", is_locked=True),
        an_admin("perhaps", is_locked=None),
        a_user("user", "token-sign"),
    )
    roster = Roster(
        (
            *map(a_member, ("good", "unregistered", "differing", "locked", "perhaps")),
            a_member("unproved", proven=None),
            a_member("keyless", key=None),
            a_member("user", role="crypto-user"),
            a_member("stranger"),
        )
    )
    assert proved_admins(cluster_state, roster, sent) == {"good"}
    require_enough_proved(cluster_state, roster, sent, 1)
    with pytest.raises(RefusedError, match=r"known to work: 1 \(good\)"):
        require_enough_proved(cluster_state, roster, sent, 2)
    with pytest.raises(RefusedError, match="none"):
        require_enough_proved(cluster_state, Roster(), (), 2)


def test_quorum_cautions_recommend_two_spare_admins():
    names = ("admin", "officer1", "officer2", "officer3")
    roster = Roster(tuple(a_member(name, key=name) for name in names))
    sent = {(name, key_of(name).public.fingerprint().hex()) for name in names}
    cluster_state, _ = make_cluster_state(*map(an_admin, names))
    assert [str(caution) for caution in quorum_cautions(cluster_state, roster, sent, 2)] == [
        "A quorum value can be changed later with approvals, but it can never return to 1."
    ]
    cluster_state, _ = make_cluster_state(*map(an_admin, names), cluster=1)
    scarce, open_, _ = map(str, quorum_cautions(cluster_state, roster, sent, 3))
    assert "fewer than 5 approvers is risky" in scarce
    assert "cluster service stays at 1" in open_


def test_proof_of_key_possession_on_another_cluster_does_not_count():
    cluster_state, _ = make_cluster_state(an_admin("good"), an_admin("other"))
    roster = Roster((a_member("good"), a_member("other", key="officer1")))
    good, other = fingerprint_of(), fingerprint_of("officer1")
    events = (
        ("registration_begun", "Good", "admin", good),
        ("registration_begun", "other", "admin", good),
        ("registration_begun", "x", "crypto-user", other),
        ("registration_refused", "other", "admin", other),
    )
    sent = keys_sent(
        Entry(1, NOW, event, {"username": name, "role": role, "fingerprint": key}, "", "")
        for event, name, role, key in events
    )
    assert proved_admins(cluster_state, roster, sent) == {"good"}


def test_rehearsal_payload_identifies_itself_and_sanitises_cluster_id():
    name, content = setup_test("cluster-abc234", NOW)
    assert name == "rehearsal-cluster-abc234.txt"
    assert content.startswith(b"This is a rehearsal.\n")
    assert b"Cluster: cluster-abc234\nTime: 2026-03-14T12:00:00Z\n" in content
    for cluster_id in ("", "../../etc/\n\x1b[31m", "\u00e4" * 300):
        name, content = setup_test(cluster_id, NOW)
        assert not {"/", "\x1b"} & set(name)
        assert len(name) < 100
        assert content.count(b"\n") == 7
