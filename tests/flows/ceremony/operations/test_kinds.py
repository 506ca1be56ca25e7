# SPDX-License-Identifier: Apache-2.0
"""Tests for operations: descriptions, requests, validation and secrecy."""

from functools import partial

import pytest
from Crypto.Hash import SHA512
from Crypto.PublicKey import ECC
from Crypto.Signature import eddsa
from cryptography.hazmat.primitives.serialization import load_pem_public_key
from dilithium_py.ml_dsa import ML_DSA_44, ML_DSA_65, ML_DSA_87

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.operations.admin import (
    ChangePasswordOperation,
    CreateUserOperation,
    DeleteUserOperation,
    SetQuorum,
)
from approver_gui.flows.ceremony.operations.base import MOST_NAMED, join_names
from approver_gui.flows.ceremony.operations.kinds import (
    ChangeKeyAttribute,
    GenerateKeyOperation,
    KeyName,
    NewKeyConfig,
    ShareKeyWith,
    SignPayload,
    UnshareKeyFrom,
    checks_of,
    possible_hashes,
    possible_kinds,
    usual_hash,
)
from approver_gui.flows.ceremony.operations.payload import (
    MAX_CONTENT_BYTES,
    of_data,
    payload_of,
    read_source,
)
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.receipts import receipt_of
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.receipts.receipt import check_receipt, read_signed_file
from approver_gui.hsm import requests
from approver_gui.hsm.answers import HsmInfo
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.hsm.types import MAX_PAYLOAD_BYTES, Hash, KeyFilter, Mechanism, Role, Service
from approver_gui.journal.entry import truncate_facts
from approver_gui.keys.algorithms import KeyKind
from approver_gui.signing.key_file import Secret
from tests.cases import cases
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import DOCUMENT, a_key, ecdsa, forms_of
from tests.hsm.embedded.memory import START as NOW
from tests.keys.stand_ins import openssl

KEY = KeyName("0x000000000000220d", "release-key")
FILTER = KeyFilter(reference="0x000000000000220d")
SECRET = Secret("lamp orbit cactus")
APPROVAL, USER = b"merged", Role.CRYPTO_USER
OPERATIONS = {
    "sign": (
        SignPayload(KEY, ecdsa()),
        "payment-0042.json: sign payment-0042.json",
        "Sign payment-0042.json (12 bytes, ecdsa, sha256) once with key release-key (0x220d).",
        "Sign payment-0042.json with key release-key (0x220d) now",
        requests.Sign(
            Mechanism.ECDSA, Hash.SHA256, FILTER, DOCUMENT, is_digest=False, approval=APPROVAL
        ),
        Service.KEY_USAGE,
    ),
    "share": (
        ShareKeyWith(KEY, "user4"),
        "share release-key: share release-key with user4",
        "Share key release-key (0x220d) with crypto user user4, who can then use it and"
        " approve its use.",
        "Share key release-key (0x220d) with user4 now",
        requests.ShareKey(FILTER, "user4", APPROVAL),
        Service.KEY_MANAGEMENT,
    ),
    "unshare": (
        UnshareKeyFrom(KEY, "user3"),
        "unshare release-key: stop sharing release-key with user3",
        "Stop sharing key release-key (0x220d) with crypto user user3, who can then no longer"
        " approve its use.",
        "Stop sharing key release-key (0x220d) with user3 now",
        requests.UnshareKey(FILTER, "user3", APPROVAL),
        Service.KEY_MANAGEMENT,
    ),
    "attribute": (
        ChangeKeyAttribute(KEY, "label", "new name"),
        "attribute of release-key: set label of release-key",
        "Set the attribute label of key release-key (0x220d) to new name.",
        "Set label of key release-key (0x220d) to new name now",
        requests.SetKeyAttribute(FILTER, "label", "new name", APPROVAL),
        Service.KEY_MANAGEMENT,
    ),
    "create": (
        CreateUserOperation("user4", USER, SECRET),
        "create user4: create user user4",
        "Create the user user4 with the role crypto-user.",
        "Create user user4 (crypto-user) now",
        requests.CreateUser("user4", USER, SECRET, APPROVAL),
        Service.USER,
    ),
    "delete": (
        DeleteUserOperation("officer1", Role.ADMIN),
        "delete officer1: delete user officer1",
        "Permanently delete the user officer1 with the role admin.",
        "Delete user officer1 (admin) now",
        requests.DeleteUser("officer1", Role.ADMIN, APPROVAL),
        Service.USER,
    ),
    "password": (
        ChangePasswordOperation("user1", USER, SECRET),
        "password of user1: change the password of user1",
        "Change the password of user1 (crypto-user) and unlock the account.",
        "Change the password of user1 (crypto-user) now",
        requests.ChangePassword("user1", USER, SECRET, APPROVAL),
        Service.USER,
    ),
    "quorum": (
        SetQuorum(Service.USER, 2),
        "quorum value of user: set the quorum value of user to 2",
        "Require 2 admin approvals for the user service from now on. The value can be changed"
        " later, but never back to 1.",
        "Set the quorum value of user to 2 now",
        requests.SetQuorumValue(Service.USER, 2, APPROVAL),
        Service.QUORUM,
    ),
}


@pytest.mark.parametrize("name", OPERATIONS)
def test_each_operation_has_the_expected_texts_request_and_journal_facts(name):
    operation, named, sentence, button, request, service = OPERATIONS[name]
    assert f"{operation.title()}: {operation.action()}" == named
    assert (str(operation.sentence()), str(operation.button())) == (sentence, button)
    assert operation.request(APPROVAL) == request
    assert operation.request(None).approval is None
    assert operation.service is service
    facts = truncate_facts(operation.facts())
    assert (facts["operation"], facts["service"]) == (operation.kind, service)
    assert "lamp" not in f"{facts} {operation!r} {sentence} {button}"
    assert "pay" not in repr(operation).replace("payment", "").replace("payload", "")
    checks = checks_of(operation.kind)  # advice for an unknown outcome
    assert len(checks) >= 3
    assert "will not be used again" in str(checks[-1])


def test_unknown_operation_kind_gets_generic_outcome_checks():
    assert len(checks_of("odd")) == 2


def test_key_name_shows_label_and_short_reference():
    assert str(KEY.display_name()) == "key release-key (0x220d)"
    assert str(KeyName("0x9").display_name()) == "key 0x9"
    assert str(ShareKeyWith(KeyName("0x9"), "user3").title()) == "share 0x9"
    assert KEY.number == 0x220D
    assert KEY.filter() == FILTER


@pytest.mark.parametrize("reference", ["", "220d", "0x", "0x22 --all", "0x" + "0" * 17])
def test_key_name_rejects_invalid_reference(reference):
    with pytest.raises(ValueError, match="hexadecimal digits"):
        KeyName(reference)


def password(word: str):
    secret = Secret(word)
    return (
        lambda: CreateUserOperation("user4", USER, secret),
        lambda: ChangePasswordOperation("user4", USER, secret),
    )


def about(name: str):
    return (
        lambda: ShareKeyWith(KEY, name),
        lambda: UnshareKeyFrom(KEY, name),
        lambda: CreateUserOperation(name, USER, SECRET),
        lambda: DeleteUserOperation(name, USER),
        lambda: ChangePasswordOperation(name, USER, SECRET),
    )


NO_ATTRIBUTES = [("", "x"), ("-label", "x"), ("la bel", "x"), ("label", ""), ("label", "-x")]
NO_VALUES = ("a\nb", "\x1b[A", " ", "x" * 256, "\u202e")
NO_QUORUM = [(Service.USER, 1), (Service.USER, 9), (Service.KEY_USAGE, 2)]


@cases(
    ("makers", "message"),
    {
        "names": (
            [make for name in ("", "-u", "user 1", "a" * 32, "user\n") for make in about(name)],
            "Invalid HSM user name",
        ),
        "passwords that nobody can type": (
            [make for word in ("", "a\nb", "a\x7fb", "a\tb") for make in password(word)],
            "empty or contains control characters",
        ),
        "passwords that no cluster takes": (
            [make for word in ("a" * 7, "a" * 33, "a colon: here") for make in password(word)],
            "8 to 32 characters and must not contain a colon",
        ),
        "the password as a name": (
            [lambda: CreateUserOperation("lamp_orbit_9", USER, Secret("Lamp_Orbit"))],
            "The user name contains",
        ),
        "attributes": (
            [
                partial(ChangeKeyAttribute, KEY, *arguments)
                for arguments in (*NO_ATTRIBUTES, *(("label", value) for value in NO_VALUES))
            ],
            "Cannot set this attribute",
        ),
        "a long label": ([lambda: ChangeKeyAttribute(KEY, "label", "x" * 128)], "at most 127"),
        "quorum values": (
            [partial(SetQuorum, *arguments) for arguments in NO_QUORUM],
            "Cannot set this quorum value",
        ),
    },
)
def test_operation_with_invalid_arguments_is_refused_on_creation(makers, message):
    for make in makers:
        with pytest.raises(RefusedError, match=message):
            make()


LATTICES = {"ML-DSA-44": ML_DSA_44, "ML-DSA-65": ML_DSA_65, "ML-DSA-87": ML_DSA_87}
SMALL, LARGE = b"release 1.4.2\n", bytes(MAX_PAYLOAD_BYTES + 1)
SIGNING_CASES = [
    (kind, mechanism, data)
    for kind in KeyKind
    if kind.attribute_value not in ("3072", "4096")
    for mechanism in kind.mechanisms
    for data in (SMALL, LARGE)
    if len(data) <= mechanism.most_bytes or mechanism.prehashed
]
SHA2 = Mechanism.ECDSA.hashes


def verify_independently(case, pem, signature, folder):
    """Verify a signature with an independent implementation, which raises on failure."""
    kind, mechanism, data = case
    key = load_pem_public_key(pem)
    match mechanism:
        case Mechanism.ML_DSA:
            assert LATTICES[kind.attribute_value].verify(
                key.public_bytes_raw(), data, signature.raw
            )
        case Mechanism.ED25519 | Mechanism.ED25519PH:
            message = SHA512.new(data) if mechanism is Mechanism.ED25519PH else data
            eddsa.new(ECC.import_key(pem.decode()), "rfc8032").verify(message, signature.raw)
        case _:
            paths = [folder / name for name in ("public.pem", "signature", "data")]
            for path, content in zip(paths, (pem, signature.der, data), strict=True):
                path.write_bytes(content)
            pss = ["-sigopt", "rsa_padding_mode:pss"] * (mechanism is Mechanism.RSA_PKCS_PSS)
            openssl(
                *("dgst", f"-{kind.fitting}", "-verify", str(paths[0]), *pss),
                *("-signature", str(paths[1]), str(paths[2])),
            )


@pytest.mark.parametrize(
    ("kind", "mechanism", "data"),
    SIGNING_CASES,
    ids=[
        f"{kind} {mechanism} {'small' if data is SMALL else 'large'}"
        for kind, mechanism, data in SIGNING_CASES
    ],
)
def test_approved_signature_verifies_with_independent_implementation(
    coordinator, tmp_path, kind, mechanism, data
):
    coordinator.make_key("new-key", kind)
    coordinator.log_in()
    coordinator.flow.session.signature_store = SignatureStore(tmp_path / "made")
    payload = of_data("release.img", data, mechanism, kind.fitting)
    ceremony = coordinator.ready(coordinator.a_signing(payload, "new-key"))
    done = execute_ceremony(coordinator.flow, ceremony.id).ceremony(ceremony.id)
    assert done.stage.name == "executed"
    signature = forms_of(done.stage.receipt)
    verify_independently((kind, mechanism, data), ceremony.public_pem, signature, tmp_path)
    (sent,) = (request for request in coordinator.asked if isinstance(request, Sign))
    assert len(sent.payload) < 100
    (stored,) = coordinator.flow.session.signature_store.waiting()
    assert stored.forms() == signature
    receipt = receipt_of(done)
    for content, marks in ((data, "good good"), (data[:-1] + b"?", "stop")):
        path = tmp_path / "release.img"
        path.write_bytes(content)
        seen = read_signed_file(path, receipt)
        judged = check_receipt(receipt, coordinator.roster_store.load(), payload=seen)
        verdicts = {finding.check_id: finding.verdict.value for finding in judged.findings}
        assert f"{verdicts['Q3']} {verdicts['Q4']}".startswith(marks)


@pytest.mark.long
def test_large_file_is_reread_for_ml_dsa_and_must_be_unchanged(coordinator, tmp_path):
    coordinator.make_key("new-key", KeyKind.ML_DSA_44)
    coordinator.log_in()
    path, data = tmp_path / "disk.img", bytes(MAX_CONTENT_BYTES + 1)
    path.write_bytes(data)
    payload = payload_of(read_source(path), Mechanism.ML_DSA, Hash.SHAKE256)
    operation = coordinator.a_signing(payload, "new-key")
    ceremony = coordinator.ready(operation)
    path.unlink()
    done = execute_ceremony(coordinator.flow, ceremony.id).ceremony(ceremony.id)
    signature = forms_of(done.stage.receipt)
    load_pem_public_key(ceremony.public_pem).verify(signature.raw, data)
    path.write_bytes(data[:-1] + b"!")
    with pytest.raises(RefusedError, match="has changed"):
        coordinator.request(operation)


def test_key_type_unsupported_by_cluster_is_refused_before_token_request(custodian):
    assert KeyKind.ML_DSA_65 not in possible_kinds(custodian.state.cluster_state)
    for kind in (KeyKind.ML_DSA_65, KeyKind.ED25519):
        with pytest.raises(RefusedError, match="available only on these clusters"):
            custodian.flow.run(
                GenerateKeyOperation(NewKeyConfig("user1", "k", kind, manage=0, use=0))
            )
    assert custodian.asked_for(GenerateToken) == 0


# --- hash functions as strong as the curve -----------------------------------------------


@pytest.mark.parametrize("kind", [KeyKind.P256, KeyKind.P384, KeyKind.P521])
def test_hash_weaker_than_curve_is_refused_before_token_request(coordinator, kind):
    coordinator.make_pair("curve-key", kind.attribute_value)
    coordinator.log_in()
    cluster_state = coordinator.state.cluster_state
    key = cluster_state.key(coordinator.key("curve-key"))
    assert usual_hash(key, cluster_state) is kind.fitting
    assert possible_hashes(key, cluster_state) == SHA2[SHA2.index(kind.fitting) :]
    for weak in SHA2[: SHA2.index(kind.fitting)]:
        operation = coordinator.a_signing(ecdsa(hash_function=weak), "curve-key")
        with pytest.raises(RefusedError, match=f"with {weak}.* Choose {kind.fitting}"):
            coordinator.request(operation)
    assert coordinator.asked_for(GenerateToken) == 0


def test_non_fips_cluster_allows_any_sha2_hash():
    key = a_key(attributes=(("curve", '"secp384r1"'),))
    fips, other = (
        ClusterState(NOW, hsms=(HsmInfo("Marvell", "LS2", "1", state),))
        for state in ("2 [FIPS mode with single factor authentication]", "0 [non-FIPS mode]")
    )
    assert possible_hashes(key, fips) == (Hash.SHA384, Hash.SHA512)
    assert possible_hashes(key, other) == SHA2
    assert usual_hash(key, other) is Hash.SHA384


def test_default_hash_depends_on_the_public_key_curve_if_the_private_key_has_no_curve():
    curve = (("curve", '"secp521r1"'),)
    public = a_key(key_class="public-key", reference="0x1", attributes=curve)
    private = a_key()
    assert usual_hash(private, ClusterState(NOW, keys=(private, public))) is Hash.SHA512
    assert usual_hash(private, ClusterState(NOW, keys=(private,))) is Hash.SHA256


def test_long_user_list_is_truncated_with_count_of_rest():
    names = [f"user{at}" for at in range(1000)]
    assert str(join_names(names[:2])) == "user0, user1"
    assert str(join_names(names)).endswith(f"user{MOST_NAMED - 1} and {1000 - MOST_NAMED} more")
