# SPDX-License-Identifier: Apache-2.0
"""Tests for login, MFA, user management and quorum key registration."""

import base64
import hashlib
import json
from dataclasses import replace

import pytest

from approver_gui.hsm import requests as r
from approver_gui.hsm.answers import UserRef
from approver_gui.hsm.embedded import audit
from approver_gui.hsm.embedded import error_messages as messages
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.types import Service
from approver_gui.signing.key_file import Secret
from approver_gui.tokens.codec import dump, parse
from tests.hsm.embedded.fake_crypto import FakeClusterKeys, approved, fake_key, signed
from tests.hsm.embedded.memory import MemoryCluster
from tests.hsm.embedded.stage import ADMIN, CU, KEY, PUBLIC, Stage, a_sign, create, log_in
from tests.hsm.harness import password as password_of

REGISTRATION = r.GenerateToken(Service.REGISTRATION)
WRONG = r.LogIn("user1", CU, Secret("wrong"))
MFA_LOGIN = r.LogInWithMfa("user1", CU, password_of("user1"))
NEW = password_of("new")


def finish(file, signer="phone", key=None):
    return r.FinishMfa(signed(file, signer), key or fake_key(signer))


def with_mfa(hsm):
    """Register an MFA key for the logged-in user."""
    who = hsm.session.who
    hsm.ask(finish(hsm.ask(r.StartMfa(who.username, who.role)).file))
    return hsm


@pytest.fixture
def two_admins():
    """A cluster in which user management needs two admins and user1 has MFA."""
    stage = Stage()
    with_mfa(stage.user("user1"))
    stage.raise_m()
    return stage


# --- Login ---


def test_activation_sets_admin_password_once():
    cluster = MemoryCluster(FakeClusterKeys())
    hsm = cluster.session()
    assert hsm.refusal(log_in("admin", ADMIN)) == messages.LOGIN_FAILED
    for password, why in (("", messages.NO_PASSWORD), ("a" * 7, messages.BAD_PASSWORD)):
        assert hsm.refusal(r.Activate(Secret(password))) == why
    hsm.ask(r.Activate(password_of("admin")))
    assert hsm.refusal(r.Activate(password_of("admin"))) == messages.ALREADY_ACTIVE
    assert hsm.ask(log_in("admin", ADMIN)) == UserRef("admin", "admin")
    assert [event.opcode for event in cluster.log[-2:]] == ["CN_CHANGE_PSWD", "CN_LOGIN"]


def test_each_login_starts_new_session(stage):
    hsm = stage.user("user1")
    first = hsm.session
    assert hsm.refusal(log_in("user1")) == messages.ALREADY_LOGGED_IN
    hsm.ask(r.LogOut())
    assert hsm.refusal(r.LogOut()) == messages.NOT_LOGGED_IN
    hsm.ask(r.LogIn("USER1", CU, password_of("user1")))
    assert hsm.session.who == first.who == UserRef("user1", "crypto-user")
    assert hsm.session.id != first.id
    assert hsm.session.master == first.master is not None
    assert {(e.username, e.user_type) for e in stage.log} == {("user1", audit.CRYPTO_USER)}
    assert stage.opcodes() == ["CN_LOGIN", "CN_LOGOUT", "CN_LOGIN"]


def test_unknown_user_and_wrong_password_get_same_error_but_differ_in_log(stage):
    for request in (log_in("nobody"), log_in("user1", ADMIN), log_in("app_user"), WRONG):
        assert stage.session().refusal(request) == messages.LOGIN_FAILED
    responses = [*[audit.NO_SUCH_USER] * 3, audit.WRONG_PASSWORD]
    assert [event.response for event in stage.log] == responses


def test_fifth_consecutive_wrong_password_locks_account(stage):
    hsm = stage.session()
    for _ in range(4):
        hsm.refusal(WRONG)
    hsm.ask(log_in("user1"))
    hsm.ask(r.LogOut())
    for is_locked in (False, False, False, False, True):
        assert hsm.refusal(WRONG) == messages.LOGIN_FAILED
        assert stage.shown("user1").is_locked == is_locked
    assert hsm.refusal(log_in("user1")) == messages.LOCKED
    stage.admin.ask(r.ChangePassword("user1", CU, password_of("user1")))
    assert not stage.shown("user1").is_locked
    hsm.ask(log_in("user1"))


# --- Login with MFA ---


@pytest.fixture
def mfa_session(stage):
    """Return a logged-out session after registering MFA for user1."""
    hsm = with_mfa(stage.user("user1"))
    hsm.ask(r.LogOut())
    return hsm


def test_mfa_login_succeeds_once_the_challenge_for_each_hsm_is_signed(mfa_session):
    assert mfa_session.refusal(log_in("user1")) == messages.MFA_NEEDED
    assert (
        mfa_session.refusal(r.LogInWithMfa("user1", CU, Secret("wrong")))
        == messages.LOGIN_FAILED
    )
    assert (
        mfa_session.refusal(r.LogInWithMfa("user2", CU, password_of("user2")))
        == messages.NO_MFA
    )
    file = mfa_session.ask(MFA_LOGIN).file
    assert len({entry.digest for entry in parse(file).entries}) == 2
    assert mfa_session.session.who is None
    assert mfa_session.ask(r.AnswerLogIn(signed(file, "phone"))) == UserRef(
        "user1", "crypto-user"
    )
    assert mfa_session.session.master is not None
    assert mfa_session.session.waiting is None


def half_signed(file, _other):
    first, last = parse(signed(file, "phone")).entries
    return dump(replace(parse(file), entries=(first, replace(last, signature=None))))


@pytest.mark.parametrize(
    ("corrupt", "why"),
    [
        (lambda file, _other: file, messages.BAD_MFA),
        (lambda file, _other: signed(file, "user1"), messages.BAD_MFA),
        (half_signed, messages.BAD_MFA),
        (lambda _file, other: signed(other, "phone"), messages.BAD_MFA),
        (lambda _file, _other: b"{}", messages.BAD_FILE),
    ],
    ids=["unsigned", "by another", "half", "of another challenge", "no token"],
)
def test_invalid_mfa_response_ends_login_and_counts_as_wrong_password(
    stage, mfa_session, corrupt, why
):
    other, file = mfa_session.ask(MFA_LOGIN).file, mfa_session.ask(MFA_LOGIN).file
    assert mfa_session.refusal(r.AnswerLogIn(corrupt(file, other))) == why
    assert stage.state.accounts["crypto-user/user1"].wrong_tries == (why == messages.BAD_MFA)
    assert mfa_session.refusal(r.AnswerLogIn(signed(file, "phone"))) == messages.NOTHING_WAITS


def test_five_invalid_mfa_responses_lock_account(stage, mfa_session):
    other = stage.session()
    late = other.ask(MFA_LOGIN).file
    for _ in range(5):
        mfa_session.refusal(r.AnswerLogIn(mfa_session.ask(MFA_LOGIN).file))
    assert mfa_session.refusal(MFA_LOGIN) == messages.LOCKED
    assert other.refusal(r.AnswerLogIn(signed(late, "phone"))) == messages.LOCKED


def test_mfa_login_and_registration_challenges_are_not_interchangeable(stage, mfa_session):
    assert (
        mfa_session.refusal(finish(mfa_session.ask(MFA_LOGIN).file)) == messages.NOTHING_WAITS
    )
    user = stage.user("user2")
    file = signed(user.ask(r.StartMfa("user2", CU)).file, "phone")
    assert user.refusal(r.AnswerLogIn(file)) == messages.NOTHING_WAITS


@pytest.mark.parametrize("action", [r.DeleteUser("user1", CU), r.RemoveMfa("user1", CU)])
def test_mfa_login_fails_if_the_user_is_modified_after_the_challenge_is_issued(
    stage, mfa_session, action
):
    file = signed(mfa_session.ask(MFA_LOGIN).file, "phone")
    stage.admin.ask(action)
    assert mfa_session.refusal(r.AnswerLogIn(file)) == messages.LOGIN_FAILED


# --- Creating, changing and deleting users ---


def test_user_name_is_lower_cased_and_unique_per_role(stage):
    stage.admin.ask(r.CreateUser("USER_9", CU, password_of("x")))
    stage.admin.ask(create("officer9", ADMIN))
    assert stage.admin.ask(create("user1", ADMIN)).role == "admin"
    assert stage.shown("user_9").role == "crypto-user"
    assert stage.shown("officer9").quorum == ()
    assert stage.opcodes() == ["CN_CREATE_USER", "CN_CREATE_CO", "CN_CREATE_CO"]
    for count in (8, 32):  # the shortest and the longest password
        stage.admin.ask(r.CreateUser(f"user{count}", CU, Secret("\u00e4" * count)))


@pytest.mark.parametrize(
    ("who", "request_", "why"),
    [
        *(
            ("admin", r.CreateUser(name, CU, password_of("x")), messages.BAD_USERNAME)
            for name in ("", "a-b", "a b", "\u00e4", "x" * 32, "a\n")
        ),
        ("admin", create("user1"), messages.USER_EXISTS),
        ("admin", r.CreateUser("x", CU, Secret("")), messages.NO_PASSWORD),
        ("user1", create("x"), messages.WRONG_ROLE),
        ("", create("x"), messages.NOT_LOGGED_IN),
        ("admin", r.DeleteUser("ADMIN", ADMIN), messages.OWN_ACCOUNT),
        ("admin", r.DeleteUser("nobody", CU), messages.NO_USER),
        ("user1", r.ChangePassword("user2", CU, NEW), messages.WRONG_ROLE),
        ("", r.ChangePassword("user2", CU, NEW), messages.NOT_LOGGED_IN),
        ("admin", r.ChangePassword("nobody", CU, NEW), messages.NO_USER),
        ("admin", r.ChangePassword("user2", CU, Secret("")), messages.NO_PASSWORD),
        ("user1", r.RemoveMfa("user1", CU), messages.NO_MFA),
        ("user1", r.StartMfa("user2", CU), messages.WRONG_ROLE),
        *(
            (who, request, messages.BAD_PASSWORD)
            for password in map(Secret, ("a" * 7, "a" * 33, "a colon: here"))
            for who, request in (
                ("admin", r.CreateUser("user9", CU, password)),
                ("user1", r.ChangePassword("user1", CU, password)),
                ("user1", r.StartMfa("user1", CU, password=password)),
            )
        ),
    ],
)
def test_invalid_or_unauthorised_user_requests_are_refused(stage, who, request_, why):
    assert stage.somebody(who).refusal(request_) == why


def test_cluster_is_limited_to_1024_users(stage):
    user = stage.state.accounts["crypto-user/user1"]
    many_users = {f"crypto-user/u{at}": replace(user, username=f"u{at}") for at in range(1018)}
    stage.state = replace(stage.state, accounts={**stage.state.accounts, **many_users})
    stage.admin.ask(create("the_last"))
    assert stage.admin.refusal(create("another")) == "The maximum number of users is reached"
    stage.admin.ask(r.DeleteUser("u0", CU))
    stage.admin.ask(create("another"))


def test_key_owner_cannot_be_deleted_but_admin_with_same_name_can(stage):
    hsm, delete = stage.owner(), r.DeleteUser("user1", CU)
    stage.admin.ask(create("user1", ADMIN))
    assert stage.admin.ask(r.DeleteUser("user1", ADMIN)).role == "admin"
    assert stage.admin.refusal(delete) == messages.OWNS_KEYS
    for key in (KEY, PUBLIC):
        hsm.ask(r.DeleteKey(key))
    assert stage.admin.ask(delete).username == "user1"
    assert stage.session().refusal(log_in("user1")) == messages.LOGIN_FAILED
    assert stage.opcodes()[-2:] == ["CN_DELETE_USER", "CN_LOGIN"]


def test_deleting_user_removes_their_key_shares(stage):
    hsm = stage.owner("user2", "user3", quorum=2)
    stage.admin.ask(r.DeleteUser("user3", CU))
    stage.admin.ask(create("user3"))
    assert hsm.ask(r.ListKeys(KEY)).keys[0].shared_with == ("user2",)
    assert stage.user("user3").refusal(a_sign()) == messages.NO_KEY
    stage.admin.ask(r.DeleteUser("user2", CU))  # the key is now permanently unusable
    usage = approved(hsm.ask(r.GenerateToken(Service.KEY_USAGE, KEY)), "user1")
    assert hsm.refusal(a_sign(usage)) == messages.too_few(1, 2)


def test_users_can_change_their_own_password_and_admins_can_change_those_of_others(stage):
    stage.user("user1").ask(r.ChangePassword("User1", CU, NEW))
    stage.admin.ask(r.ChangePassword("user2", CU, NEW))
    for name in ("user1", "user2"):
        assert stage.session().refusal(log_in(name)) == messages.LOGIN_FAILED
        stage.session().ask(r.LogIn(name, CU, NEW))


@pytest.mark.parametrize(
    "request_",
    [
        create("user9"),
        r.DeleteUser("user3", CU),
        r.ChangePassword("user2", CU, NEW),
        r.StartMfa("user2", CU),
        r.RemoveMfa("user1", CU),
    ],
    ids=lambda request: type(request).__name__,
)
def test_managing_another_user_consumes_an_approved_user_service_token(two_admins, request_):
    assert two_admins.admin.refusal(request_) == messages.APPROVAL_NEEDED
    for_m = replace(request_, approval=two_admins.both(Service.QUORUM))
    assert two_admins.admin.refusal(for_m) == messages.BAD_APPROVAL
    two_admins.admin.ask(replace(request_, approval=two_admins.both()))
    approving = [(event.opcode, event.username) for event in two_admins.log[2:4]]
    assert approving == [("CN_APPROVE_TOKEN", "admin"), ("CN_APPROVE_TOKEN", "officer1")]
    is_at_its_end = not isinstance(request_, r.StartMfa)
    left = {token.service for token in two_admins.state.tokens.values()}
    assert left == {Service.QUORUM, *([] if is_at_its_end else [Service.USER])}


def test_managing_own_account_needs_no_approval(two_admins):
    hsm = with_mfa(two_admins.user("user2"))
    hsm.ask(r.RemoveMfa("user2", CU))
    hsm.ask(r.ChangePassword("user2", CU, NEW))
    two_admins.admin.ask(r.ChangePassword("admin", ADMIN, NEW))


# --- A missing HSM ---


def test_user_made_inconsistent_by_a_missing_hsm_is_repaired_by_repeating_the_change(stage):
    def change():
        stage.admin.ask(create("user9"))
        stage.admin.ask(r.ChangePassword("user2", CU, password_of("user2")))
        stage.register("user3")

    def coverages(*names):
        return {stage.shown(name).coverage for name in names}

    stage.lose_hsm()
    change()
    stage.register("user9")
    stage.clear_faults()
    assert coverages("user9", "user2", "user3") == {"inconsistent"}
    assert coverages("user1", "app_user") == {"full"}
    change()
    assert coverages("user9", "user2", "user3") == {"full"}
    assert stage.shown("user9").quorum == ("token-sign",)


def test_user_deleted_while_hsm_is_missing_reappears_as_inconsistent(stage):
    delete = r.DeleteUser("user2", CU)
    stage.lose_hsm()
    stage.admin.ask(delete)
    assert stage.session().refusal(log_in("user2")) == messages.LOGIN_FAILED
    assert stage.admin.refusal(delete) == messages.NO_USER
    stage.clear_faults()
    assert stage.shown("user2").coverage == "inconsistent"
    stage.admin.ask(delete)
    assert "user2" not in {user.username for user in stage.admin.ask(r.ListUsers())}


def test_admin_who_exists_only_on_a_missing_hsm_cannot_approve(stage):
    stage.admin.ask(r.SetQuorumValue(Service.QUORUM, 2))
    stage.lose_hsm()
    stage.admin.ask(r.DeleteUser("officer1", ADMIN))
    raising = r.SetQuorumValue(Service.USER, 2, stage.both(Service.QUORUM))
    assert stage.admin.refusal(raising) == messages.BAD_APPROVAL


# --- Quorum key registration ---


def key_of(stage):
    """Return user1's registered quorum key."""
    return stage.state.accounts["crypto-user/user1"].quorum_key


def without_signatures(file):
    """Return the file without its ``signatures`` field, as in the AWS User Guide."""
    fields = json.loads(file)
    del fields["signatures"]
    return json.dumps(fields).encode()


@pytest.mark.parametrize("shape", [bytes, without_signatures])
def test_registration_token_has_one_entry_and_works_once(stage, shape):
    hsm = stage.user("user1")
    file = hsm.ask(REGISTRATION)
    assert len(parse(file).entries) == 1
    both = r.RegisterQuorumKey(fake_key("new"), shape(signed(file, "new")))
    hsm.ask(both)
    assert key_of(stage) == fake_key("new")
    assert hsm.refusal(both) == messages.BAD_REGISTRATION


def test_registration_requires_every_entry_signed_in_order():
    stage = Stage(("HSM-0001", "HSM-0002", "HSM-0003"))
    stage.set_fault(Fault(FaultKind.SEVERAL_ENTRIES))
    hsm = stage.user("user1")
    token = parse(signed(hsm.ask(REGISTRATION), "new"))
    first, second, third = token.entries
    for entries in (
        (first, second),
        (second, first, third),
        (first, second, replace(third, signature=None)),
        (first, second, replace(third, digest=second.digest, signature=second.signature)),
    ):
        wrong = r.RegisterQuorumKey(fake_key("new"), dump(replace(token, entries=entries)))
        assert hsm.refusal(wrong) == messages.BAD_REGISTRATION
    assert len(hsm.ask(r.ListTokens())) == 1
    hsm.ask(r.RegisterQuorumKey(fake_key("new"), dump(token)))
    assert key_of(stage) == fake_key("new")
    assert hsm.ask(r.ListTokens()) == ()


def with_data(file, data, *, is_hashed):
    """Return the token file with the data of its first entry replaced.

    If ``is_hashed`` is true, the entry's digest is updated to match.
    """
    fields = json.loads(file)
    fields["tokens"][0]["approval_data"] = base64.b64encode(data).decode()
    if is_hashed:
        digest = hashlib.sha256(data).digest()
        fields["tokens"][0]["unsigned"] = base64.b64encode(digest).decode()
    return json.dumps(fields).encode()


@pytest.mark.parametrize(
    "corrupt",
    [
        lambda file: signed(file, "other"),
        bytes,
        lambda file: with_data(signed(file, "new"), b"other", is_hashed=False),
        lambda file: signed(with_data(file, bytes(245), is_hashed=True), "new"),
    ],
    ids=["signed by another", "unsigned", "other data", "own challenge"],
)
def test_invalid_registration_is_refused_and_can_be_retried(stage, corrupt):
    hsm = stage.user("user1")
    file = hsm.ask(REGISTRATION)
    assert (
        hsm.refusal(r.RegisterQuorumKey(fake_key("new"), corrupt(file)))
        == messages.BAD_REGISTRATION
    )
    hsm.ask(r.RegisterQuorumKey(fake_key("new"), signed(file, "new")))


def test_registration_token_is_bound_to_its_session_and_service(stage):
    hsm = stage.owner("user2", quorum=2)
    file = hsm.ask(REGISTRATION)
    mine = r.RegisterQuorumKey(fake_key("new"), signed(file, "new"))
    assert stage.user("user1").refusal(mine) == messages.BAD_REGISTRATION
    assert stage.session().refusal(mine) == messages.NOT_LOGGED_IN
    for wrong in (b"", hsm.ask(r.GenerateToken(Service.KEY_USAGE, KEY))):
        assert hsm.refusal(r.RegisterQuorumKey(fake_key("new"), wrong)) == messages.BAD_FILE
    assert hsm.refusal(r.RegisterQuorumKey(b"no pen", file)) == messages.BAD_PUBLIC_KEY
    assert hsm.refusal(a_sign(file)) == messages.BAD_FILE


# --- MFA registration ---


def test_registering_mfa_for_other_user_consumes_token_only_on_completion(two_admins):
    start = r.StartMfa("user2", CU, two_admins.both())
    two_admins.admin.ask(start)
    # the first attempt did not consume the token
    two_admins.admin.ask(finish(two_admins.admin.ask(start).file))
    assert two_admins.shown("user2").has_mfa
    assert two_admins.admin.refusal(start) == messages.BAD_APPROVAL


def test_pending_mfa_registration_is_rechecked_on_completion(stage):
    officer = stage.user("officer1", ADMIN)
    before = officer.ask(r.StartMfa("user2", CU)).file
    gone = stage.admin.ask(r.StartMfa("user3", CU)).file
    stage.user("officer1", ADMIN).ask(r.DeleteUser("user3", CU))
    assert stage.admin.refusal(finish(gone)) == messages.NO_USER
    stage.raise_m()
    assert officer.refusal(finish(before)) == messages.BAD_APPROVAL
    file = stage.admin.ask(r.StartMfa("user2", CU, stage.both())).file
    stage.pass_time(600)
    assert stage.admin.refusal(finish(file)) == messages.BAD_APPROVAL


def test_mfa_change_sets_password_and_unlocks_account(two_admins):
    for _ in range(5):
        two_admins.session().refusal(WRONG)
    file = two_admins.admin.ask(
        r.StartMfa("user1", CU, two_admins.both(), password_of("another"))
    ).file
    assert two_admins.shown("user1").is_locked  # nothing changes until completion
    two_admins.admin.ask(finish(file))
    assert not two_admins.shown("user1").is_locked
    hsm = two_admins.session()
    asked = hsm.ask(r.LogInWithMfa("user1", CU, password_of("another")))
    hsm.ask(r.AnswerLogIn(signed(asked.file, "phone")))
    hsm.ask(r.RemoveMfa("user1", CU, password=password_of("a third")))
    two_admins.session().ask(r.LogIn("user1", CU, password_of("a third")))


def test_mfa_registration_requires_key_that_signed_challenge(stage):
    hsm, start = stage.user("user1"), r.StartMfa("user1", CU)
    for key, signer, why in (
        (fake_key("phone"), "other", messages.BAD_MFA),
        (b"no pen", "phone", messages.BAD_PUBLIC_KEY),
    ):
        assert hsm.refusal(finish(hsm.ask(start).file, signer, key)) == why
    hsm.ask(start)
    assert hsm.refusal(r.FinishMfa(b"[]", fake_key("phone"))) == messages.BAD_FILE


OFFICER = ("officer1", ADMIN)


@pytest.mark.parametrize(
    ("request_", "one_for_both", "each_its_own"),
    [
        (r.RemoveMfa(*OFFICER), (False, False), (False, True)),
        (r.RemoveMfa(*OFFICER, change_quorum=True), (False, False), (False, False)),
        (r.ChangePassword(*OFFICER, NEW), (True, False), (True, True)),
        (r.ChangePassword(*OFFICER, NEW, None, True), (False, False), (False, True)),
        (r.ChangePassword(*OFFICER, NEW, None, False, True), (True, False), (True, False)),
    ],
)
def test_key_used_for_both_mfa_and_quorum_is_deregistered_for_both(
    request_, one_for_both, each_its_own
):
    for signer, left in (("officer1", one_for_both), ("phone", each_its_own)):
        stage = Stage()
        hsm = stage.user(*OFFICER)
        hsm.ask(finish(hsm.ask(r.StartMfa(*OFFICER)).file, signer))
        assert stage.shown("officer1").quorum == ("token-sign",)
        stage.admin.ask(request_)
        user = stage.shown("officer1")
        assert (user.has_mfa, bool(user.quorum)) == left, signer


@pytest.mark.parametrize(
    ("change_quorum", "approver"), [(False, None), (True, fake_key("phone"))]
)
def test_new_mfa_key_replaces_the_quorum_key_only_with_the_change_quorum_option(
    stage, change_quorum, approver
):
    hsm = stage.user(*OFFICER)
    hsm.ask(finish(hsm.ask(r.StartMfa(*OFFICER)).file, "officer1"))
    hsm.ask(finish(hsm.ask(r.StartMfa(*OFFICER, change_quorum=change_quorum)).file))
    officer = stage.state.accounts["admin/officer1"]
    assert (officer.mfa_key, officer.quorum_key) == (fake_key("phone"), approver)
