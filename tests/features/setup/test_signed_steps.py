# SPDX-License-Identifier: Apache-2.0
"""Tests for key registration, the user quorum value and the first signature."""

import base64
import hashlib
from dataclasses import replace
from hashlib import sha256

import pytest

from approver_gui.errors import (
    ApproverError,
    BadSignatureError,
    FileAccessError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmSessionLostError,
    JournalError,
    KeyStoreError,
    RefusedError,
    TokenFileError,
)
from approver_gui.features.setup.facts import KnownKey
from approver_gui.features.setup.login import Login
from approver_gui.features.setup.signed_steps import (
    begin_first_signature,
    pick_registration_files,
    read,
    signed_files_of,
    verified_pair,
)
from approver_gui.flows.ceremony.model import DeadlineSource
from approver_gui.flows.ceremony.operations.kinds import KeyKind
from approver_gui.hsm import requests
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.types import Role
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.signing.key_file import Secret
from approver_gui.signing.token_file import with_signatures
from approver_gui.text import Sentence, say, to_pgp_words
from approver_gui.tokens.codec import comparison_digest, dump, parse
from tests.builders import (
    KEY_HANDLE,
    a_file,
    a_login_token,
    a_registration_token,
    a_service_token,
    an_entry,
    approval_data,
)
from tests.features.setup.tool_harness import FoundingHarness, login
from tests.flows.cluster_harness import (
    ADMINS,
    CoordinatorHarness,
    alter_response,
    fail_after,
    fail_before,
    lost_session,
    password_of,
    unknown_outcome,
)
from tests.flows.harness import pem_of
from tests.hsm.approvers import approved, key_of, public_pem, signed

# --- Reading the signed token ---

TOKEN = a_registration_token()
(ENTRY,) = TOKEN.entries
DISGUISED = a_registration_token(service_code=3, requester="admin")
KEY = key_of("user1")
PEM = public_pem("user1")


def the_signature(name: str = "user1") -> bytes:
    return key_of(name).sign(ENTRY.digest)


@pytest.mark.parametrize(
    "file",
    [
        signed(dump(TOKEN), "user1"),
        signed(dump(TOKEN).replace(b'"tokens"', b'"extra": "words", "tokens"'), "user1"),
        the_signature(),
        base64.b64encode(the_signature()),
        base64.encodebytes(the_signature()).replace(b"\n", b"\r\n"),
    ],
)
def test_all_signature_formats_produce_same_signed_file(file):
    reply = read(TOKEN, file, PEM)
    assert reply.key == KEY.public
    assert reply.signed_file == signed(dump(TOKEN), "user1")


def test_registration_is_refused_unless_every_entry_is_signed():
    two = replace(TOKEN, entries=(ENTRY, replace(ENTRY, digest=bytes(32))))
    both = [KEY.sign(entry.digest) for entry in two.entries]
    whole = dump(with_signatures(two, both))
    assert parse(read(two, whole, PEM).signed_file) == with_signatures(two, both)

    half_signed = dump(
        replace(two, entries=(replace(ENTRY, signature=both[0]), two.entries[1]))
    )
    with pytest.raises(RefusedError, match="1 of 2 entries"):
        read(two, half_signed, PEM)
    with pytest.raises(RefusedError, match="1 of 2 entries"):
        read(two, both[0], PEM)


NO_KEY = b"-----BEGIN PUBLIC KEY-----\n-----END PUBLIC KEY-----\n"


@pytest.mark.parametrize(
    ("file", "error", "message"),
    [
        (dump(TOKEN), RefusedError, "not signed"),
        (dump(a_service_token()), RefusedError, "not a registration token"),
        (dump(a_login_token()), RefusedError, "not a registration token"),
        (
            signed(dump(replace(TOKEN, entries=(replace(ENTRY, digest=bytes(32)),))), "user1"),
            RefusedError,
            "comparison words are aardvark",
        ),
        (
            signed(dump(replace(TOKEN, entries=(ENTRY, *DISGUISED.entries))), "user1"),
            RefusedError,
            "entry 2 approves service user for admin",
        ),
        (b"", TokenFileError, "token file"),
        (b"{}", TokenFileError, "token file"),
        (bytes(255), TokenFileError, "token file"),
        # for a bad signature, the error names the likely mistake
        (the_signature("user2"), BadSignatureError, "not created with this key"),
        (the_signature()[::-1], BadSignatureError, "reverse order"),
        (KEY.sign(sha256(ENTRY.digest).digest()), BadSignatureError, "hashed again"),
        (KEY.sign(bytes(32)), BadSignatureError, "different digest"),
        (bytes(256), BadSignatureError, "not created with this key"),
    ],
)
def test_file_is_refused_if_it_is_unsigned_badly_signed_or_for_another_token(
    file, error, message
):
    with pytest.raises(error, match=message) as caught:
        read(TOKEN, file, PEM)
    assert error is not BadSignatureError or "Nothing was sent" in str(caught.value.hint)
    for pem in (b"", pem_of(KEY), NO_KEY):
        with pytest.raises(KeyStoreError):
            read(TOKEN, file, pem)


# --- Identifying the files ---


def test_registration_accepts_bare_public_key_and_signature_with_prompt():
    key = b"".join(PEM.splitlines()[1:-1])
    files = [("k", key), ("s", base64.b64encode(the_signature()) + b"ann@desk:~$ ")]
    assert read(TOKEN, *pick_registration_files(files)).key.pem() == PEM


def test_signature_and_key_files_are_identified_whatever_their_names_and_order():
    file, bare = signed(dump(TOKEN), "user1"), the_signature()
    assert pick_registration_files([("a.signed.json", file), ("a.public.pem", PEM)]) == (
        file,
        PEM,
    )
    assert pick_registration_files([("s.bin", bare), ("k", PEM)]) == (bare, PEM)
    assert pick_registration_files([("t", dump(TOKEN)), ("k", PEM)]) == (
        dump(TOKEN),
        PEM,
    )  # not signed
    unsigned = ("token.json", dump(TOKEN))
    wide = PEM.decode().encode("utf-16")
    for saved in (b"\n" + PEM, b"\xef\xbb\xbf" + PEM, b"My key:\n\n" + PEM, wide):
        assert pick_registration_files([("k", saved), unsigned, ("y", file)]) == (file, saved)
        assert read(TOKEN, file, saved).key.pem() == PEM


@pytest.mark.parametrize(
    "files",
    [
        [],
        [("k", PEM)],
        [("s", the_signature())],
        [("s", the_signature()), ("k", PEM), ("l", PEM)],
        [("s", the_signature()), ("r", b"other"), ("k", PEM)],
        [("s", the_signature()), ("r", dump(a_service_token())), ("k", PEM)],
    ],
)
def test_registration_requires_exactly_one_signature_file_and_one_key_file(files):
    with pytest.raises(TokenFileError, match="Exactly two files are required"):
        pick_registration_files(files)


def test_error_for_a_wrong_key_names_the_supplied_key_and_the_actual_signer():
    known = tuple((name, key_of(name).public) for name in ("user1", "user2"))
    for keys, whose, signer in (
        (known, "and belongs to user1", "but with the key of user2"),
        ((), "", "but with an unknown key"),
    ):
        with pytest.raises(BadSignatureError) as caught:
            read(TOKEN, the_signature("user2"), PEM, keys)
        key_words = " ".join(to_pgp_words(KEY.public.fingerprint())[:8])
        assert all(part in str(caught.value.detail) for part in (key_words, whose, signer))
        assert "Provide the public key that matches the signature" in str(caught.value.hint)


# --- Matching files to a token by content ---


def test_approval_files_are_recognised_as_modified_copies_of_the_original_token():
    original = a_file()
    signed = approved(original, "user1")
    files = (("token.json", original), ("one.json", signed), ("key.pem", b"no token"))
    assert signed_files_of(original, files) == (("one.json", signed),)
    assert signed_files_of(signed, (("one.json", original),)) == (("one.json", original),)


def test_matching_signature_and_key_files_are_found_among_other_files():
    key, other, signed = b"-----BEGIN a", b"-----BEGIN b", b"signed"
    files = [("b.pem", other), ("torn.json", b"{"), ("s.json", signed), ("a.pem", key)]

    def check(file: bytes, pem: bytes) -> None:
        if (file, pem) != (signed, key):
            raise TokenFileError(say("Not these"), say("They differ."), say("Take others."))

    assert verified_pair(files, check) == (("s.json", signed), ("a.pem", key))
    assert verified_pair(files[:3], check) is None


# --- Registration ---


@pytest.fixture
def env(tmp_path):
    env = FoundingHarness(tmp_path).populated(("officer1", "user1"))
    yield env
    assert env.all_sessions_closed()


@pytest.fixture
def begun(env):
    begun = env.founding.begin_registration(login("user1"))
    yield begun
    begun.cancel()


def finish(registration, name="user1"):
    return registration.finish(signed(registration.token_file, name), public_pem(name))


def again(env, name="user1", key=None):
    """Run a whole registration for a user, with their own key or the given one."""
    return finish(env.founding.begin_registration(login(name)), key or name)


def a_refusal():
    return refusal("InvalidQuorumSignature")


def test_registered_key_is_confirmed_and_its_proof_of_possession_is_stored(
    env, begun, tmp_path
):
    assert begun.digests == tuple(entry.digest for entry in parse(begun.token_file).entries)
    assert (begun.deadline.at - env.clock()).total_seconds() == 600
    assert begun.deadline.source is DeadlineSource.TOKEN_LIST
    handed = begun.hand_out(tmp_path)
    assert handed.path.read_bytes() == begun.token_file
    assert handed.path.name == f"registration-user1-{handed.digest.hex()[:8]}.json"
    assert begun.hand_out(tmp_path).was_there
    both = base64.encodebytes(key_of("user1").sign(*begun.digests)), public_pem("user1")
    reply = begun.check(*both)  # checking sends nothing
    assert (reply.key, len(reply.words.split())) == (key_of("user1").public, 8)
    assert env.asked_for(requests.RegisterQuorumKey) == 0
    assert (begun.is_over, env.member("user1")) == (False, None)

    registered = begun.finish(*both)

    assert env.users()["user1"].quorum == ("token-sign",)
    member = env.member("user1")
    assert member.key == key_of("user1").public
    assert member.proven_at == env.clock()
    assert member.user_id == "crypto-user/user1"
    assert (registered.cautions, begun.is_over) == ((), True)
    assert "registration_done" in env.event_names()


def test_registration_deadline_has_a_fallback_if_tokens_cannot_be_listed(env):
    env.cluster.set_fault(Fault(FaultKind.SEVERAL_ENTRIES))
    env.faults[requests.ListTokens] = fail_before(a_refusal())
    begun = env.founding.begin_registration(login("user1"))
    assert len(set(begun.digests)) == 2
    covered = hashlib.sha256(b"".join(begun.digests)).digest()
    assert comparison_digest(begun.token) == covered
    assert begun.deadline.source is DeadlineSource.ASSUMED
    finish(begun)
    assert env.member("user1").proven_at == env.clock()
    begun = env.founding.begin_registration(login("officer1"))
    assert begun.deadline.source is DeadlineSource.ASSUMED
    begun.abort()  # normally called from another thread


def assert_held(env, name, key, holder):
    sent, roster = env.asked_for(requests.RegisterQuorumKey), env.roster_store.load()
    begun = env.founding.begin_registration(login(name))
    assert f"belongs to {holder}," in str(begun.doubts(key_of(key).public))
    with pytest.raises(RefusedError, match="used before"):
        finish(begun, key)
    begun.cancel()
    assert (env.asked_for(requests.RegisterQuorumKey), env.roster_store.load()) == (
        sent,
        roster,
    )


def test_key_serves_both_roles_unless_they_are_different_persons(env):
    again(env)
    members = (env.member("user1"), RosterUser("officer1", "admin"))
    env.roster_store.save(Roster(tuple(replace(it, person=it.username) for it in members)))
    assert_held(env, "officer1", "user1", "crypto-user/user1")
    env.roster_store.save(Roster(members))
    registered = finish(env.founding.begin_registration(login("officer1")), "user1")
    assert "separate quorums" in str(*registered.cautions)
    assert env.member("officer1").key == env.member("user1").key


def test_current_key_can_be_registered_again_but_a_replaced_key_cannot(env):
    again(env)
    again(env)
    env.pass_time(60)
    again(env, key="another")
    member = env.member("user1")
    assert (member.key, member.proven_at) == (key_of("another").public, env.clock())
    assert_held(env, "user1", "user1", "crypto-user/user1")


@pytest.mark.parametrize("newcomer", ["user1", "officer1"])
def test_leavers_key_is_refused_under_any_user_name(env, newcomer):
    again(env)
    env.roster_store.load()
    env.roster_store.save(Roster())
    assert_held(env, newcomer, "user1", "crypto-user/user1")


@pytest.mark.parametrize("error", [a_refusal(), unknown_outcome()])
@pytest.mark.parametrize("is_replacement", [False, True])
def test_failed_registration_can_be_repeated_with_the_same_key(env, error, is_replacement):
    if is_replacement:
        again(env, key="another")
    env.faults[requests.RegisterQuorumKey] = fail_before(error)
    with pytest.raises(type(error)):
        again(env)
    env.faults.clear()
    again(env)
    assert env.member("user1").key == key_of("user1").public


def test_invalid_reply_is_refused_before_anything_is_sent(env, begun):
    other = env.founding.begin_registration(login("officer1"))
    theirs = signed(other.token_file, "user1")
    other.cancel()
    for file, error, message in (
        (b"", ApproverError, "token file"),
        (signed(begun.token_file, "user2"), BadSignatureError, "not created with this key"),
        (theirs, RefusedError, "not the token that was sent for signing"),
    ):
        with pytest.raises(error, match=message):
            begun.finish(file, public_pem("user1"))
    assert env.asked_for(requests.RegisterQuorumKey) == 0
    assert (begun.is_over, env.member("user1")) == (False, None)
    finish(begun)
    assert env.users()["user1"].quorum


def test_cancelled_or_expired_registration_is_not_sent(env, begun):
    begun.cancel()
    begun.cancel()
    assert env.event_names().count("registration_cancelled") == 1
    assert not env.cluster.state.tokens
    late = env.founding.begin_registration(login("user1"))
    env.pass_time(600)
    for registration in (begun, late):
        with pytest.raises(RefusedError, match="registration has ended"):
            finish(registration)
        assert registration.is_over
    assert env.asked_for(requests.RegisterQuorumKey) == 0


# --- Cluster errors ---


@pytest.mark.parametrize("error", [a_refusal(), lost_session()])
def test_refused_registration_leaves_roster_unchanged(env, error):
    faults = {requests.RegisterQuorumKey: fail_before(error)}
    env.faults |= faults
    with pytest.raises(type(error)):
        again(env)
    assert env.member("user1") is None
    env.faults.clear()
    again(env)
    stored_roster = env.roster_store.load()
    env.faults |= faults
    with pytest.raises(type(error)):
        again(env, key="another")
    assert env.roster_store.load() == stored_roster
    assert env.event_names()[-1] == "registration_refused"


def test_registration_with_unknown_outcome_keeps_key_in_roster(env):
    env.faults[requests.LogOut] = fail_before(lost_session())  # a failed logout undoes nothing
    again(env, "officer1")
    assert env.users()["officer1"].quorum
    env.asked.clear()
    env.faults[requests.RegisterQuorumKey] = fail_after(unknown_outcome())
    with pytest.raises(HsmOutcomeUnknownError):
        again(env)
    assert env.event_names()[-1] == "registration_unknown"
    assert env.users()["user1"].quorum
    member = env.member("user1")
    assert (member.key, member.proven_at) == (key_of("user1").public, env.clock())
    assert env.asked_for(requests.RegisterQuorumKey) == 1

    # the user list cannot show whether an existing key was replaced
    env.faults[requests.RegisterQuorumKey] = fail_before(unknown_outcome())
    with pytest.raises(HsmOutcomeUnknownError):
        again(env, key="another")
    assert env.users()["user1"].quorum
    member = env.member("user1")
    assert (member.key, member.proven_at) == (key_of("another").public, None)
    env.faults.clear()
    again(env, key="another")
    assert env.member("user1").proven_at == env.clock()


@pytest.mark.parametrize(
    "change", [{"quorum": ()}, {"coverage": "inconsistent"}, {"username": "else"}]
)
def test_registration_fails_if_user_list_does_not_confirm_it(env, change):
    env.faults[requests.ListUsers] = alter_response(
        lambda users: tuple(
            replace(user, **change) if user.username == "user1" else user for user in users
        )
    )
    with pytest.raises(RefusedError, match="Cannot confirm the registration"):
        again(env)


HIDDEN = an_entry(approval_data(service_code=5, key_handle=KEY_HANDLE, requester="user1"))
"""A key-usage approval disguised as a registration entry."""


@pytest.mark.parametrize(
    ("answer", "message"),
    [
        (dump(a_service_token()), "unexpected token"),
        (dump(a_login_token()), "unexpected token"),
        (dump(a_registration_token(requester="officer1", service_code=7)), "unexpected token"),
        (dump(a_registration_token(service_code=3)), "unexpected token"),
        (b"no token", "unexpected token"),
        (dump(replace(TOKEN, entries=(HIDDEN, ENTRY))), "entry 1 approves service key-usage"),
        (dump(replace(TOKEN, entries=(ENTRY, HIDDEN))), "entry 2 .* key 0x220d for user1"),
    ],
)
def test_registration_refuses_unexpected_token_from_cluster(env, answer, message):
    env.faults[requests.GenerateToken] = alter_response(lambda _file: answer)
    with pytest.raises(RefusedError, match=message):
        env.founding.begin_registration(login("user1"))


def test_registration_is_not_sent_if_the_journal_or_roster_cannot_be_written(env):
    for event in ("registration_begun", "registration_asked"):
        env.journal.fails_at = (event,)
        with pytest.raises(JournalError):
            again(env)
    env.journal.fails_at = ()
    lock = env.roster_store.path.with_name(f"{env.roster_store.path.name}.lock")
    lock.unlink(missing_ok=True)
    lock.mkdir()
    with pytest.raises(FileAccessError):
        again(env)
    assert env.asked_for(requests.RegisterQuorumKey) == 0
    lock.rmdir()
    env.journal.fails_at = ("registration_done",)
    with pytest.raises(JournalError):
        again(env)
    assert env.users()["user1"].quorum
    assert env.member("user1").proven_at


# --- The quorum value of the user service ---


@pytest.fixture
def quorum_env(tmp_path):
    """Yield a harness in which the quorum service's value is 2."""
    quorum_env = FoundingHarness(tmp_path).populated(ADMINS[1:], ADMINS)
    quorum_env.founding.set_quorum_values(login("admin"), 2)
    yield quorum_env
    assert quorum_env.all_sessions_closed()


@pytest.fixture
def change(quorum_env):
    change = quorum_env.founding.begin_user_value(login("admin"), 2)
    yield change
    change.cancel()


def sign(value, *names):
    for name in names:
        value.take([(f"{name}.json", approved(value.ceremony.original, name, role="admin"))])


def test_user_quorum_value_is_set_with_two_approvals(quorum_env, change, tmp_path):
    assert change.hand_out(tmp_path).digest == change.ceremony.token.digest
    assert (change.ceremony.deadline.at - quorum_env.clock()).total_seconds() == 600
    assert not change.is_over
    sign(change, "officer1")
    assert change.missing == 1
    with pytest.raises(RefusedError):
        change.finish()
    other = ("token.json", change.ceremony.original), ("other.json", b"{}")
    assert change.take(
        [*other, ("2.json", approved(change.ceremony.original, "officer2", role="admin"))]
    )

    message = change.finish()

    assert "The quorum value of the user service is now 2" in str(message)
    assert quorum_env.values() == {"user": 2, "quorum": 2}
    assert change.is_over
    done = quorum_env.founding.set_quorum_values(login("admin"), 2)
    assert done.next_step_message is None
    assert "Nothing was changed" in str(done.message)
    with pytest.raises(RefusedError, match="already set"):
        quorum_env.founding.begin_user_value(login("admin"), 2)


def test_usable_admins_are_recounted_before_the_quorum_value_is_set(quorum_env, change):
    sign(change, "officer1", "officer2")
    for name in ("officer1", "officer2"):
        wrong = requests.LogIn(name, Role.ADMIN, Secret("another word"))
        for _ in range(5):
            with pytest.raises(HsmRefusedError):
                quorum_env.cluster.session().ask(wrong)
    with pytest.raises(RefusedError, match="known to work: 1 \\(admin\\)"):
        change.finish()
    assert quorum_env.values() == {"user": 1, "quorum": 2}
    assert not change.is_over


def test_user_quorum_change_ends_when_it_expires_or_is_cancelled(quorum_env, change):
    assert change.tick(quorum_env.clock())
    quorum_env.pass_time(600)
    assert not change.take(
        [("1.json", approved(change.ceremony.original, *ADMINS, role="admin"))]
    )
    assert change.is_over
    assert quorum_env.all_sessions_closed()
    change = quorum_env.founding.begin_user_value(login("admin"), 2)
    change.cancel()
    change.cancel()
    assert change.is_over
    assert not quorum_env.cluster.state.tokens
    with pytest.raises(RefusedError):
        change.finish()


def test_user_quorum_change_fails_if_the_value_is_too_high_or_the_session_is_lost(quorum_env):
    for value, message in ((4, "lock out all admins"), (3, "user service is too high")):
        with pytest.raises(RefusedError, match=message):
            quorum_env.founding.begin_user_value(login("admin"), value)
    quorum_env.faults[requests.GenerateToken] = fail_before(lost_session())
    for begin in (
        lambda: quorum_env.founding.begin_user_value(login("admin"), 2),
        lambda: quorum_env.founding.begin_registration(login("admin")),
    ):
        with pytest.raises(HsmSessionLostError):
            begin()
        assert quorum_env.all_sessions_closed()


def test_user_quorum_value_is_unchanged_if_the_token_expired_on_the_cluster(quorum_env, change):
    sign(change, *ADMINS)
    quorum_env.cluster.pass_time(600)
    with pytest.raises(RefusedError, match="Nothing was executed"):
        change.finish()
    assert quorum_env.values() == {"user": 1, "quorum": 2}
    assert quorum_env.all_sessions_closed()


# --- The first signature ---

_TEXT = b"This is a rehearsal.\n"


@pytest.fixture
def coordinator(tmp_path):
    coordinator = CoordinatorHarness(tmp_path)
    yield coordinator
    assert all(session.is_closed for session in coordinator.sessions)


def begin_signature(coordinator, tmp_path, label="release-key", kind=KeyKind.P256):
    coordinator.log_in("user1")
    key = coordinator.key(label)
    coordinator.flow.session.close()
    file = tmp_path / "rehearsal.txt"
    file.write_bytes(_TEXT)
    coordinator.journal.record("rehearsal_written", sha256=sha256(_TEXT).hexdigest())
    return begin_first_signature(
        coordinator.new_flow(),
        Login("user1", Role.CRYPTO_USER, password_of("user1")),
        KnownKey(key.label, key.reference, "user1"),
        kind=kind,
        file=file,
        journal=coordinator.journal,
    )


@pytest.mark.parametrize(
    ("label", "kind"), [("release-key", KeyKind.P256), ("seal-key", KeyKind.RSA_2048)]
)
def test_first_signature_needs_the_approvals_required_by_key(
    coordinator, tmp_path, label, kind
):
    begun = begin_signature(coordinator, tmp_path, label, kind)
    with pytest.raises(RefusedError):  # nothing is signed without enough approvals
        begun.finish()
    assert coordinator.asked_for(requests.Sign) == 0
    begun = begin_signature(coordinator, tmp_path, label, kind)
    token = begun.hand_out(tmp_path).path.read_bytes()
    assert not begun.take([("one.json", approved(token, "user1"))])
    assert begun.take([("two.json", approved(token, "user2"))])
    assert "signature" in str(begun.finish()).lower()
    assert coordinator.event_names().count("execution_done") == 1


def test_first_signature_is_made_immediately_if_the_key_needs_no_approvals(
    coordinator, tmp_path
):
    result = begin_signature(coordinator, tmp_path, "free-key", KeyKind.P384)
    assert isinstance(result, Sentence)
    coordinator.faults[requests.Sign] = fail_after(
        HsmSessionLostError(*[unknown_outcome().title] * 3)
    )
    with pytest.raises(HsmSessionLostError):
        begin_signature(coordinator, tmp_path, "free-key", KeyKind.P384)


def test_first_signature_raises_an_error_without_retrying_if_the_outcome_is_unknown(
    coordinator, tmp_path
):
    coordinator.faults[requests.Sign] = fail_after(unknown_outcome())
    begun = begin_signature(coordinator, tmp_path)
    begun.take([("both.json", approved(begun.ceremony.original, "user1", "user2"))])
    with pytest.raises(HsmOutcomeUnknownError):
        begun.finish()
    assert coordinator.asked_for(requests.Sign) == 1
