# SPDX-License-Identifier: Apache-2.0
"""Tests for generating, listing, sharing, changing, deleting and using keys."""

import json
from dataclasses import replace

import pytest

from approver_gui.hsm import requests as r
from approver_gui.hsm.embedded import error_messages as messages
from approver_gui.hsm.embedded.rules import new_cluster
from approver_gui.hsm.types import (
    ClusterMode,
    Curve,
    Hash,
    HsmType,
    KeyClass,
    KeyFilter,
    Mechanism,
    Service,
)
from approver_gui.keys.algorithms import KeyKind, kind_of
from approver_gui.keys.signatures import digest_info, digester, verifies
from approver_gui.keys.simulated_keys import ClusterKeys
from tests.hsm.embedded.fake_crypto import FakeClusterKeys, approved
from tests.hsm.embedded.memory import SERIALS, MemoryCluster
from tests.hsm.embedded.stage import ADMIN, KEY, PUBLIC, Stage, a_pair, a_sign, create
from tests.hsm.harness import PAYLOAD, password
from tests.keys.stand_ins import FAST_ARGON2

THREE = ("HSM-0001", "HSM-0002", "HSM-0003")


@pytest.fixture
def hsm(stage):
    """Return a session of user1, whose key is shared with user2."""
    return stage.owner("user2")


def the_key(hsm, key_filter=KEY):
    (key,) = hsm.ask(r.ListKeys(key_filter)).keys
    return key


def a_verify(signature, key=PUBLIC, payload=PAYLOAD):
    return r.Verify(Mechanism.ECDSA, Hash.SHA256, key, payload, signature)


# --- Generating keys ---


def test_cluster_is_limited_to_3333_asymmetric_keys(stage, hsm):
    (public, _private) = stage.state.keys.values()
    many_keys = {at: replace(public, handle=at) for at in range(1, 3332)}
    stage.state = replace(stage.state, keys=many_keys)
    hsm.ask(a_pair())
    assert hsm.refusal(a_pair()) == "The maximum number of keys is reached"


def test_key_pair_gets_consecutive_handles_and_one_log_event(stage):
    pair = stage.user("user1").ask(a_pair("USER2", "user3", "user2", quorum=3))
    public, private = pair.public, pair.private
    assert (public.reference, private.reference) == (f"0x{0x220D:016x}", f"0x{0x220E:016x}")
    assert (public.key_class, private.key_class) == ("public-key", "private-key")
    assert (public.shared_with, private.shared_with) == ((), ("user2", "user3"))
    assert (public.use_quorum, private.use_quorum) == (0, 3)
    event = stage.log[-1]
    assert (event.opcode, event.number) == ("CN_GENERATE_KEY_PAIR", 0x19)
    assert (event.public_handle, event.private_handle) == (0x220D, 0x220E)


def test_key_attributes_are_json_with_cloudhsm_cli_names(stage):
    hsm, label = stage.user("user1"), 'a "quoted" label'
    pair = hsm.ask(r.GenerateKeyPair("public", label, rsa_bits=3072))
    public, private = (
        {name: json.loads(text) for name, text in key.attributes}
        for key in (pair.public, pair.private)
    )
    assert private["label"] == pair.private.label == label
    assert private["class"] == "private-key"
    assert (private["key-type"], private["modulus-size-bits"]) == ("rsa", 3072)
    assert (private["sign"], private["verify"], private["sensitive"]) == (True, False, True)
    assert (public["sign"], public["verify"], public["private"]) == (False, True, False)
    ec = dict(hsm.ask(a_pair()).private.attributes)
    assert (ec["key-type"], ec["curve"]) == ('"ec"', '"secp256r1"')


@pytest.mark.parametrize(
    ("can", "expected"), [(False, ("false", "true")), (True, ("true", "false"))]
)
def test_extractable_option_sets_private_key_attributes(stage, can, expected):
    pair = stage.user("user1").ask(replace(a_pair(), is_extractable=can))
    assert (pair.private.is_extractable, pair.public.is_extractable) == (can, None)
    attributes = dict(pair.private.attributes)
    assert (attributes["extractable"], attributes["never-extractable"]) == expected


def of_two(manage, use):
    return replace(a_pair("user2", "user3"), manage_quorum=manage, use_quorum=use)


@pytest.mark.parametrize(
    ("request_", "why"),
    [
        (r.GenerateKeyPair("a", "b"), messages.BAD_KEY_KIND),
        (r.GenerateKeyPair("a", "b", 2048, Curve.P256), messages.BAD_KEY_KIND),
        (r.GenerateKeyPair("a", "b", 1024), messages.BAD_KEY_KIND),
        (r.GenerateKeyPair("a", "b", 2047), messages.BAD_KEY_KIND),
        (a_pair(label="x" * 124), messages.BAD_ATTRIBUTE),  # too long once "_pub" is appended
        (a_pair("nobody"), messages.NO_USER),
        (a_pair("admin"), messages.NO_USER),
        (a_pair("user1"), messages.SHARED_ALREADY),
        *(
            (of_two(*values), messages.BOTH_VALUES)
            for values in ((0, 2), (2, 0), (1, 1), (-2, 2))
        ),
        *((of_two(*values), messages.BAD_QUORUM_VALUE) for values in ((2, 4), (9, 2))),
        *(
            (r.ListKeys(KeyFilter(reference=odd)), messages.BAD_KEY_FILTER)
            for odd in ("220e", "0x220g", "0x" + "0" * 17, "")
        ),
        *(
            (r.ListKeys(start=odd), messages.BAD_START)
            for odd in ("", "0x220d", "0x000000000000220D")
        ),
        (r.DeleteKey(KeyFilter(label="no")), messages.NO_KEY),
        (r.DeleteKey(KeyFilter()), messages.BAD_KEY_FILTER),
        (r.ShareKey(KEY, "user1"), messages.SHARED_ALREADY),
        (r.ShareKey(KEY, "user2"), messages.SHARED_ALREADY),
        (r.ShareKey(KEY, "nobody"), messages.NO_USER),
        (r.UnshareKey(KEY, "user3"), messages.NOT_SHARED),
        *(
            (r.SetKeyAttribute(KEY, name, value), messages.BAD_ATTRIBUTE)
            for name, value in (
                *(("class", "public-key"), ("sign", "yes"), ("label", "x" * 128), ("id", "7")),
                *(("", ""), ("modulus-size-bits", "1"), ("extractable", "false")),
                *(("curve", "secp384r1"), ("private", "false"), ("modifiable", "true")),
                *(("token", "false"), ("never-extractable", "true")),
            )
        ),
        (a_sign(key=PUBLIC), messages.WRONG_KEY),
        (a_verify(b"", KEY), messages.WRONG_KEY),
        (a_verify(b"another"), messages.NOT_VERIFIED),
        (r.ExportPublicKey(KEY), messages.WRONG_KEY),
    ],
)
def test_invalid_key_requests_are_refused_even_for_the_key_owner(hsm, request_, why):
    assert hsm.refusal(request_) == why


def test_key_quorum_value_is_limited_to_8(stage):
    names = [f"extra{at}" for at in range(9)]
    for name in names:
        stage.admin.ask(create(name))
    hsm = stage.user("user1")
    assert hsm.refusal(a_pair(*names, quorum=9)) == messages.BAD_QUORUM_VALUE
    assert hsm.ask(a_pair(*names, quorum=8)).private.use_quorum == 8


def test_key_commands_require_logged_in_crypto_user(stage, hsm):
    for request in (
        *(a_pair(), r.DeleteKey(KEY), r.ShareKey(KEY, "user2")),
        *(a_sign(), a_verify(b""), r.ExportPublicKey(PUBLIC)),
    ):
        assert stage.admin.refusal(request) == messages.WRONG_ROLE
        assert stage.session().refusal(request) == messages.NOT_LOGGED_IN


# --- Listing keys ---


def test_listing_keys_needs_a_login_of_either_role_but_listing_tokens_does_not(stage):
    assert stage.admin.ask(r.ListKeys()).keys == ()
    assert stage.session().refusal(r.ListKeys()) == messages.NOT_LOGGED_IN
    assert stage.session().ask(r.ListTokens()) == ()


def test_filters_match_visible_keys_by_reference_label_and_class(stage, hsm):
    hsm.ask(a_pair())  # the same labels again

    def count(hsm=hsm, **wanted):
        return hsm.ask(r.ListKeys(KeyFilter(**wanted))).total

    assert [count(), count(stage.user("user2")), count(stage.user("user3"))] == [4, 3, 2]
    assert count(label="key") == count(key_class=KeyClass.PRIVATE) == 2
    assert count(reference="0x220e") == count(reference="0x000000000000220E") == 1
    assert count(reference="0x220e", label="key", key_class=KeyClass.PRIVATE) == 1
    assert count(reference="0x220e", label="key_pub") == count(label="KEY") == 0
    assert hsm.refusal(r.DeleteKey(KEY)) == messages.several_keys(2)


def test_key_list_is_paged_by_100(hsm):
    for _ in range(124):
        hsm.ask(a_pair())
    first = hsm.ask(r.ListKeys())
    hsm.ask(r.DeleteKey(KeyFilter(reference=first.keys[0].reference)))
    second = hsm.ask(r.ListKeys(start=first.next_token))
    third = hsm.ask(r.ListKeys(start=second.next_token))
    pages = (first, second, third)
    sizes = [(len(page.keys), page.total) for page in pages]
    assert sizes == [(100, 250), (100, 249), (50, 249)]
    assert third.next_token is None
    everything = [key.reference for page in pages for key in page.keys]
    assert everything == sorted(set(everything))


# --- Sharing, changing and deleting keys ---


def test_only_owner_can_share_and_unshare_key(stage, hsm):
    other = stage.user("user3")
    assert hsm.ask(r.ShareKey(KEY, "USER3")) == "Key shared successfully"
    assert other.ask(a_sign()).signature
    for request in (
        *(r.ShareKey(KEY, "user9"), r.UnshareKey(KEY, "user2")),
        *(r.SetKeyAttribute(KEY, "label", "x"), r.DeleteKey(KEY)),
    ):
        assert other.refusal(request) in (messages.NOT_OWNER, messages.NO_USER)
    assert hsm.ask(r.UnshareKey(KEY, "USER3")) == "Key unshared successfully"
    assert other.refusal(a_sign()) == messages.NO_KEY
    assert stage.opcodes()[-2:] == ["CN_SHARE_OBJECT"] * 2


def test_unshare_is_refused_if_quorum_would_become_unreachable(stage):
    hsm = stage.owner("user2", quorum=2)
    file = approved(hsm.ask(r.GenerateToken(Service.KEY_MANAGEMENT, KEY)), "user1", "user2")
    assert hsm.refusal(r.UnshareKey(KEY, "user2", file)) == messages.BAD_QUORUM_VALUE
    hsm.ask(r.ShareKey(KEY, "user3", file))  # the token was not used up
    assert the_key(hsm).shared_with == ("user2", "user3")


@pytest.mark.parametrize(
    ("name", "value", "shown"),
    [
        ("label", "new label", '"new label"'),
        ("id", "0x0aFF", '"0x0aFF"'),
        ("id", "", '""'),
        ("sign", "FALSE", "false"),
        ("modifiable", "false", "false"),
        ("token", "true", "true"),
    ],
)
def test_set_attribute_updates_key_and_logs_event(stage, hsm, name, value, shown):
    assert hsm.ask(r.SetKeyAttribute(KEY, name, value)) == "Attribute set successfully"
    key = the_key(hsm, KeyFilter(reference="0x220e"))
    assert dict(key.attributes)[name] == shown
    assert key.label == (value if name == "label" else "key")
    assert stage.opcodes()[-1] == "CN_MODIFY_OBJECT"


def test_attributes_can_forbid_delete_modify_sign_and_verify(stage, hsm):
    signature = hsm.ask(a_sign()).signature
    for key, name, forbidden in (
        (KEY, "destroyable", r.DeleteKey(KEY)),
        (PUBLIC, "verify", a_verify(signature)),
        (KEY, "sign", a_sign()),
        (KEY, "modifiable", r.SetKeyAttribute(KEY, "sign", "true")),
    ):
        hsm.ask(r.SetKeyAttribute(KEY, "destroyable", "true"))
        hsm.ask(r.SetKeyAttribute(key, name, "false"))
        assert hsm.refusal(forbidden) == messages.WRONG_KEY

    assert hsm.ask(r.DeleteKey(KEY)) == "Key deleted successfully"
    event = stage.log[-1]
    logged = (event.opcode, event.number, event.private_handle)
    assert logged == ("CN_DESTROY_OBJECT", 0x11, 0x220E)
    assert hsm.ask(r.ExportPublicKey(PUBLIC)).startswith(b"PEM of ")
    # handles are never reused
    assert hsm.ask(a_pair()).private.reference == "0x0000000000002210"


# --- Signatures ---


def test_only_the_owner_and_users_who_share_a_key_can_sign_but_any_user_can_verify(stage, hsm):
    result = hsm.ask(a_sign())
    assert result.key_reference == "0x000000000000220e"
    assert stage.user("user2").ask(a_sign()) == result
    other = stage.user("user3")
    assert other.ask(a_verify(result.signature)) == "Signature verified successfully"
    assert other.refusal(a_sign()) == messages.NO_KEY
    assert other.refusal(a_verify(result.signature, payload=b"other")) == messages.NOT_VERIFIED


def test_mechanism_must_match_key_type(stage):
    hsm = stage.user("user1")
    hsm.ask(r.GenerateKeyPair("key_pub", "key", rsa_bits=2048))
    assert hsm.refusal(a_sign()) == messages.DOES_NOT_FIT
    assert hsm.refusal(a_verify(b"")) == messages.DOES_NOT_FIT
    sign = r.Sign(Mechanism.RSA_PKCS_PSS, Hash.SHA512, KEY, PAYLOAD, salt_bytes=0)
    assert hsm.ask(sign).signature


@pytest.mark.parametrize("mode", ClusterMode)
def test_ecdsa_requires_hash_as_strong_as_curve_only_in_fips_mode(stage, mode):
    values = {**stage.state.quorum_values, "cluster": 1}
    stage.state = replace(stage.state, mode=mode, quorum_values=values)
    hsm = stage.user("user1")
    hsm.ask(r.GenerateKeyPair("key_pub", "key", curve=Curve.P384))
    if mode is ClusterMode.FIPS:
        assert hsm.refusal(a_sign()) == "invalid mechanism"
    else:
        assert hsm.ask(a_sign()).signature
    assert hsm.ask(r.Sign(Mechanism.ECDSA, Hash.SHA512, KEY, PAYLOAD)).signature


# --- A missing HSM ---


def test_using_a_key_needs_two_hsms_but_exporting_its_public_key_needs_only_one(stage, hsm):
    signature = hsm.ask(a_sign()).signature
    stage.lose_hsm()
    for request in (
        *(a_pair(), a_sign(), a_verify(signature)),
        *(r.ShareKey(KEY, "user3"), r.UnshareKey(KEY, "user2")),
        r.SetKeyAttribute(KEY, "label", "x"),
    ):
        assert hsm.refusal(request) == messages.UNAVAILABLE_KEY
    assert hsm.ask(r.ExportPublicKey(PUBLIC))
    assert the_key(hsm).coverage == "full"
    stage.clear_faults()
    assert hsm.ask(a_sign()).signature


def test_single_hsm_cluster_uses_keys_only_if_two_hsm_check_is_disabled():
    stage = Stage(("HSM-0001",))
    hsm = stage.user("user1")
    assert hsm.refusal(a_pair()) == messages.UNAVAILABLE_KEY
    stage.state = replace(stage.state, needs_two_units=False)
    hsm.ask(a_pair())
    assert hsm.ask(a_sign()).signature


def test_inconsistent_key_is_repaired_by_repeating_the_change():
    stage = Stage(THREE)
    hsm, share = stage.owner(), r.ShareKey(KEY, "user2")
    stage.lose_hsm()
    hsm.ask(share)
    stage.clear_faults()
    assert the_key(hsm).coverage == "inconsistent"
    assert hsm.ask(a_sign()).signature
    hsm.ask(share)
    assert (the_key(hsm).coverage, the_key(hsm).shared_with) == ("full", ("user2",))
    assert hsm.refusal(share) == messages.SHARED_ALREADY


def test_key_deleted_while_hsm_is_missing_reappears_unusable():
    stage = Stage(THREE)
    hsm = stage.owner()
    stage.lose_hsm()
    hsm.ask(r.DeleteKey(KEY))
    assert hsm.refusal(r.DeleteKey(KEY)) == messages.NO_KEY
    stage.clear_faults()
    assert the_key(hsm).coverage == "inconsistent"
    assert hsm.refusal(a_sign()) == messages.UNAVAILABLE_KEY
    hsm.ask(r.DeleteKey(KEY))
    assert hsm.ask(r.ListKeys(KEY)).keys == ()


# --- Every key type, cluster type and mechanism ---

CLUSTER_TYPES = (
    (HsmType.HSM1, ClusterMode.FIPS),
    (HsmType.HSM2M, ClusterMode.FIPS),
    (HsmType.HSM2M, ClusterMode.NON_FIPS),
)


def user_at(cluster_type, safe):
    """Return a crypto user's session on a new cluster."""
    cluster = MemoryCluster(safe)
    cluster.state = new_cluster(SERIALS, *cluster_type)
    cluster.session().ask(r.Activate(password("admin")))
    cluster.session().log_in("admin", ADMIN).ask(create("user1"))
    return cluster.session().log_in("user1")


def a_pair_of(kind):
    match kind.attribute:
        case "modulus-size-bits":
            return r.GenerateKeyPair("key_pub", "key", rsa_bits=int(kind.attribute_value))
        case "curve":
            return r.GenerateKeyPair("key_pub", "key", curve=Curve(kind.attribute_value))
        case _:
            return r.GenerateKeyPair("key_pub", "key", mldsa=kind.attribute_value)


@pytest.mark.parametrize("cluster_type", CLUSTER_TYPES, ids=" ".join)
def test_available_key_types_depend_on_hsm_type_and_mode(cluster_type):
    hsm = user_at(cluster_type, FakeClusterKeys())
    for kind in KeyKind:
        if cluster_type not in kind.places:
            assert hsm.refusal(a_pair_of(kind)) == messages.BAD_KEY_KIND
            continue
        pair = hsm.ask(a_pair_of(kind))
        for half in (pair.public, pair.private):
            assert kind_of(half.key_type, dict(half.attributes)) is kind


@pytest.mark.parametrize(
    "kind", [kind for kind in KeyKind if kind.attribute_value not in ("3072", "4096")]
)
def test_every_mechanism_signs_raw_data_and_digests(kind):
    hsm = user_at(CLUSTER_TYPES[-1], ClusterKeys(FAST_ARGON2))
    hsm.ask(a_pair_of(kind))
    pem = hsm.ask(r.ExportPublicKey(PUBLIC))
    for mechanism in kind.mechanisms:
        how, sent = (mechanism, kind.fitting), [(PAYLOAD, False)]
        if mechanism.prehashed:
            digest = digester(pem, *how)
            digest.update(PAYLOAD)
            ready = digest.digest()
            if mechanism == "rsa-pkcs":
                ready = digest_info(kind.fitting, ready)
            sent.append((ready, True))
        for payload, is_digest in sent:
            signature = hsm.ask(r.Sign(*how, KEY, payload, is_digest=is_digest)).signature
            assert hsm.ask(r.Verify(*how, PUBLIC, PAYLOAD, signature))
            assert verifies(pem, *how, PAYLOAD, signature, is_digest=False, salt_bytes=None)
            assert verifies(pem, *how, payload, signature, is_digest=is_digest, salt_bytes=None)
            assert hsm.refusal(r.Verify(*how, PUBLIC, PAYLOAD + b"!", signature))


def test_ed25519_enforces_its_data_size_limit():
    hsm, kind = user_at(CLUSTER_TYPES[-1], ClusterKeys(FAST_ARGON2)), KeyKind.ED25519
    hsm.ask(a_pair_of(kind))
    for mechanism in kind.mechanisms:
        whole = r.Sign(mechanism, kind.fitting, KEY, bytes(mechanism.most_bytes))
        assert hsm.ask(whole).signature
        more = replace(whole, payload=bytes(mechanism.most_bytes + 1))
        assert hsm.refusal(more) == messages.TOO_MUCH_DATA


def test_only_hsm2m_can_make_a_key_non_extractable_and_never_the_reverse(stage):
    hsm, key = stage.user("user1"), KeyFilter(label="key")
    hsm.ask(replace(a_pair(), is_extractable=True))
    change = r.SetKeyAttribute(key, "extractable", "false")
    assert hsm.refusal(change) == messages.BAD_ATTRIBUTE
    stage.state = replace(stage.state, quorum_values={"user": 1, "quorum": 1, "cluster": 1})
    hsm.ask(change)
    assert hsm.refusal(replace(change, value="true")) == messages.BAD_ATTRIBUTE
    (listed,) = hsm.ask(r.ListKeys(key)).keys
    assert (listed.is_extractable, listed.is_never_extractable) == (False, False)
