# SPDX-License-Identifier: Apache-2.0
"""Tests for the keys and payloads that an executor signs, and for altered ``sign`` messages."""

import base64
import hashlib
import itertools
import json
from collections import Counter
from contextlib import closing
from dataclasses import replace

import pytest
from cryptography import x509

from approver_gui import verify
from approver_gui.coins.secp256k1 import public_key_of
from approver_gui.coins.transactions import finish_transaction
from approver_gui.features.certificates.pki.orders import prepare_order
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.payload import (
    MAX_CONTENT_BYTES,
    of_bytes,
    of_data,
    payload_of,
    read_source,
)
from approver_gui.flows.ceremony.transactions import transaction_operations
from approver_gui.flows.receipts import receipt_file
from approver_gui.hsm import executor_protocol as protocol
from approver_gui.hsm import requests
from approver_gui.hsm.answers import Signature
from approver_gui.hsm.executor_protocol import FailureKind
from approver_gui.hsm.types import Hash, Mechanism
from approver_gui.journal import JournalEvent
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.signatures import forms
from approver_gui.keys.team.signers import signature_of
from approver_gui.pki.drafts import read_draft, with_signature
from approver_gui.signing.checks import Verdict
from approver_gui.tokens import operation_file
from approver_gui.tokens.sheet import SheetFile
from tests.cli.console import Console
from tests.coins import wallet
from tests.features.executor.served import (
    CLUSTER,
    DOCUMENT,
    OTHER_PAYLOAD,
    PAYLOAD,
    QUORUM,
    ServedExecutor,
)
from tests.flows.cluster_harness import alter_response
from tests.hsm.approvers import key_of
from tests.hsm.embedded.memory import START
from tests.pki.authority import ROOT

pytestmark = [pytest.mark.linux_only("the executor requires Linux"), pytest.mark.long]

KEY = "other-key"
ECDSA = (Mechanism.ECDSA, Hash.SHA256)


@pytest.fixture
def host(tmp_path):
    with closing(ServedExecutor(tmp_path)) as host:
        yield host


@pytest.fixture(scope="module")
def large_file(tmp_path_factory):
    path = tmp_path_factory.mktemp("large") / "image.iso"
    path.write_bytes(bytes(MAX_CONTENT_BYTES + 1))
    return path


def session_with(host, kind):
    host.generate(KEY, kind)
    return host.connect()


def sign_and_verify(host, session, operation, data) -> bytes:
    """Sign with ``KEY``, verify the receipt for ``data``, and return the signature."""
    signature = session.sign(session.propose(operation, KEY).approved())
    file = (
        host.folder.path / host.last(JournalEvent.EXECUTION_DONE).text("receipt")
    ).read_bytes()
    fingerprint = verify.key_fingerprint(host.public_pem(KEY))
    result = verify.verify_receipt(file, host.roster, need=2, payload=data, hsm_key=fingerprint)
    assert (result.verdict, result.approvers) == (Verdict.GOOD, QUORUM), result.summary
    assert receipt_file.parse(file).signature == signature
    return signature


@pytest.mark.parametrize("kind", KeyKind)
def test_every_mechanism_hash_and_form_gives_a_receipt_that_verifies(host, kind):
    session = session_with(host, kind)
    for mechanism in kind.mechanisms:
        for hash_function in mechanism.hashes if kind is KeyKind.RSA_2048 else [kind.fitting]:
            how = (mechanism, hash_function)
            payloads = [of_data("small", DOCUMENT, *how)]
            if mechanism.prehashed:
                payloads.append(of_data("larger", bytes(mechanism.most_bytes + 1), *how))
                digest = b"\7" * hash_function.digest_bytes
                payloads.append(of_data("digest", digest, *how, is_digest=True))
            for payload in payloads:
                sign_and_verify(host, session, payload, payload.given_bytes)
                sent = host.sent(requests.Sign)[-1]
                expected = SignPayload(host.key(KEY), payload.bound_to(host.public_pem(KEY)))
                assert sent == expected.request(sent.approval)


@pytest.mark.parametrize("salt_bytes", [0, 20])
def test_salt_length_is_taken_from_the_sheet(host, salt_bytes):
    payload = of_data("a", DOCUMENT, Mechanism.RSA_PKCS_PSS, Hash.SHA256, salt_bytes=salt_bytes)
    sign_and_verify(host, session_with(host, KeyKind.RSA_2048), payload, DOCUMENT)
    assert host.sent(requests.Sign)[0].salt_bytes == salt_bytes


@pytest.mark.parametrize("mechanism", sorted(set(Mechanism) - {Mechanism.ECDSA}))
def test_mechanism_that_the_key_does_not_support_is_refused(host, mechanism):
    session = host.connect()
    proposal = session.propose()
    arguments = of_data("a", DOCUMENT, mechanism, mechanism.hashes[0]).arguments()
    failure = session.ask(proposal.with_sheet(arguments=arguments).approved())
    assert (failure.kind, host.receipts()) == (FailureKind.REFUSED, [])


def test_receipt_passes_receipt_verify(host, tmp_path):
    session, file = host.connect(), tmp_path / "payment.json"
    session.sign(session.propose().approved())
    file.write_bytes(DOCUMENT)
    options = (
        "--roster",
        host.folder.roster_file.path,
        "--need",
        2,
        "--payload",
        file,
        "--json",
    )
    ended = Console(tmp_path / "auditor").run("receipt", "verify", *host.receipts(), *options)
    assert (ended.code, ended.json["verdict"]) == (0, "good")


def test_payload_name_is_never_used_as_a_file_name(host, tmp_path):
    payload = of_data("../$(name)\n.json", DOCUMENT, *ECDSA)
    sign_and_verify(host, session_with(host, KeyKind.P256), payload, DOCUMENT)
    assert list(tmp_path.rglob("*name*")) == []


# --- Large payloads ---


@pytest.mark.parametrize("kind", [KeyKind.P256, KeyKind.RSA_2048])
def test_payload_over_16_mib_is_signed_from_the_sheets_sha256(host, large_file, kind):
    session = session_with(host, kind)
    for mechanism in kind.mechanisms:
        payload = payload_of(read_source(large_file), mechanism, Hash.SHA256)
        assert payload.given_bytes is None
        sign_and_verify(host, session, payload, large_file)


@pytest.mark.parametrize("kind", [KeyKind.P384, KeyKind.ML_DSA_44, KeyKind.ED25519])
def test_e6_refuses_payload_over_16_mib_with_another_hash(host, large_file, kind):
    session = session_with(host, kind)
    payload = payload_of(read_source(large_file), kind.mechanisms[-1], kind.fitting)
    why = session.refusal("E6", session.propose(payload, KEY).approved())
    assert why == "The payload is missing."


def test_payload_of_16_mib_must_be_sent(host):
    session = host.connect()
    proposal = session.propose(of_data("image.iso", bytes(MAX_CONTENT_BYTES), *ECDSA))
    assert session.refusal("E6", proposal.approved(payload=None)) == "The payload is missing."
    session.sign(proposal.approved())


# --- Certificates and transactions ---


def test_signature_completes_a_certificate_draft(host, tmp_path):
    session = session_with(host, KeyKind.P256)
    (tmp_path / "key.pem").write_bytes(host.public_pem(KEY))
    draft = read_draft(prepare_order(ROOT, tmp_path, START))
    payload = of_data("root.tbs", draft.data, *ECDSA)
    der = forms(sign_and_verify(host, session, payload, draft.data), "ecdsa").der
    signed = with_signature(draft.kind, draft.data, draft.identifier, der)
    certificate = x509.load_der_x509_certificate(signed.der)
    certificate.verify_directly_issued_by(certificate)


def transaction_parts(host, network):
    pem = host.public_pem(KEY)
    data = wallet.ethereum_payment()
    if network == "bitcoin":
        data = wallet.bitcoin_payment(public_key_of(pem), 3)
    return data, transaction_operations(host.key(KEY), of_bytes("payment", data), network, pem)


@pytest.mark.parametrize(("network", "count"), [("bitcoin", 3), ("eip155:1", 1)])
def test_every_part_of_a_transaction_is_signed(host, network, count):
    session = session_with(host, KeyKind.K256)
    data, parts = transaction_parts(host, network)
    signatures = [sign_and_verify(host, session, part, data) for part in parts]
    assert len(signatures) == count
    assert finish_transaction(data, public_key_of(host.public_pem(KEY)), network, signatures)


def test_transaction_signature_without_its_leading_zero_is_padded_in_the_receipt(host):
    host.generate(KEY, KeyKind.K256)
    host.faults[requests.ExportPublicKey] = alter_response(lambda _pem: wallet.KEY.pem)
    files = (of_bytes("payment", wallet.ethereum_payment(nonce=n)) for n in itertools.count())
    parts = (
        transaction_operations(host.key(KEY), f, "eip155:1", wallet.KEY.pem) for f in files
    )
    signed = ((part, wallet.KEY.sign(part.payload.content)) for (part,) in parts)
    part, raw = next(pair for pair in signed if pair[1][0] == 0)
    host.faults[requests.Sign] = alter_response(
        lambda answer: replace(answer, signature=raw[1:])
    )
    session = host.connect()

    session.sign(session.propose_operation(part, wallet.KEY.pem, CLUSTER, START).approved())

    assert host.event_names()[-1] == JournalEvent.EXECUTION_DONE
    assert receipt_file.parse(host.receipts()[0].read_bytes()).signature[:32] == raw[:32]


@pytest.mark.parametrize(
    "changed",
    [
        {"digest": hashlib.sha256(b"another transaction").hexdigest()},
        {"public_key": wallet.KEY.point.hex()},
        *({"part": part} for part in ("0", "2", "4", "03", "-1")),
        {"parts": "4"},
        {"network": "eip155:1"},
        {"network": "none"},
    ],
    ids=lambda changed: "=".join(*changed.items())[:20],
)
def test_e6_refuses_approved_transaction_sheet_that_contradicts_its_file(host, changed):
    session = session_with(host, KeyKind.K256)
    proposal = session.propose(transaction_parts(host, "bitcoin")[1][2], KEY)
    arguments = tuple((dict(proposal.sheet.sheet.arguments) | changed).items())
    why = session.refusal("E6", proposal.with_sheet(arguments=arguments).approved())
    assert why.startswith("The operation in the sheet is not possible")
    assert why.endswith((".", ")"))
    assert (". " in why) == (changed != {"part": "4"})  # The cause follows, if it is known.
    session.sign(proposal.approved())


def test_transaction_is_not_parsed_before_its_quorum_and_hash_are_verified(host):
    session = session_with(host, KeyKind.K256)
    proposal = session.propose(transaction_parts(host, "bitcoin")[1][0], KEY)
    session.refusal("E5", proposal.approved("user1", payload=b"psbt\xff"))
    why = session.refusal("E6", proposal.approved(payload=b"psbt\xff"))
    assert why == "The payload is not the approved one."


def test_rejection_of_one_part_applies_to_the_whole_transaction(host):
    session = session_with(host, KeyKind.K256)
    first, second, _ = (session.propose(p, KEY) for p in transaction_parts(host, "bitcoin")[1])
    session.refusal("E4", first.approved(rejections=(first.rejection("user3"),)))
    session.refusal("E4", second.approved())


# --- Altered messages ---

REMOVED = object()
SUBSTITUTES = (
    *(REMOVED, None, True, 0, -1, 1.5, [], {}, "", "0", "1", "1024", "0x220d", "user3"),
    *("digest", "sha384", "\ud800", "a" * 2000, OTHER_PAYLOAD.sha256.hex()),
    base64.b64encode(OTHER_PAYLOAD.content).decode(),
)


def opened(value):
    """Return the JSON in a base64 string, or None if it contains none."""
    try:
        return json.loads(base64.b64decode(value, validate=True))
    except ValueError, TypeError:
        return None


def paths_in(value, path=()):
    """Yield the path of every value. A step of None enters base64-encoded JSON."""
    yield path
    if isinstance(value, dict | list):
        for step, item in value.items() if isinstance(value, dict) else enumerate(value):
            yield from paths_in(item, (*path, step))
    elif isinstance(inner := opened(value), dict) and path != ("payload",):
        yield from paths_in(inner, (*path, None))


def altered(value, path, dice):
    """Return a copy of JSON data in which the value at a path is removed or replaced."""
    if not path:
        if isinstance(value, str) and value and dice.random() < 0.5:
            at = dice.randrange(len(value))
            return value[:at] + dice.choice("01ab".replace(value[at], "")) + value[at + 1 :]
        if isinstance(value, dict) and dice.random() < 0.3:
            return {**value, dice.choice(["key", "digest", "mechanism"]): "0x220d"}
        return dice.choice([other for other in SUBSTITUTES if other != value])
    step, *rest = path
    if step is None:
        inner = altered(opened(value), rest, dice)
        return base64.b64encode(
            b"" if inner is REMOVED else json.dumps(inner).encode()
        ).decode()
    copy = value.copy()
    copy[step] = altered(value[step], rest, dice)
    if copy[step] is REMOVED:
        del copy[step]
    return copy


def signed_again(sheet: str, name: str) -> str:
    """Return a sheet with one more signature, which is valid for its altered statement."""
    envelope = opened(sheet)
    file = SheetFile(base64.b64decode(envelope["payload"]), None)
    again = operation_file.in_envelope(file.body, [signature_of(key_of(name), file)])
    envelope["signatures"] += json.loads(again)["signatures"] * 2
    return base64.b64encode(json.dumps(envelope).encode()).decode()


@pytest.mark.parametrize("field", ["ask", "token", "sheet", "payload", "rejections"])
def test_altered_field_gives_refusal_or_signature_of_approved_payload(host, dice, cases, field):
    expected = SignPayload(host.key(), PAYLOAD).request(None)
    session, results = host.connect(), Counter()

    def new_message():
        proposal = session.propose()
        forged = proposal.rejection("user3", signer="outsider")
        request = proposal.approved(*QUORUM, "carol", rejections=(forged,))
        return json.loads(protocol.encode(request))

    message = new_message()
    for path in list(paths_in(message[field], (field,))) * cases(5, 2):
        changed = altered(message, path, dice)
        is_statement = path[:4] == ("sheet", None, "payload", None)
        if is_statement and dice.random() < 0.5:
            changed["sheet"] = signed_again(changed["sheet"], "user1")
        answer = session.send("sign", json.dumps(changed).encode() + b"\n")
        result = "signed" if isinstance(answer, Signature) else answer.code
        results[result] += 1
        assert result in ("signed", "E1", "E3", "E5", "E6"), path
        assert result == "E5" or not is_statement, path
        assert len(host.sent(requests.Sign)) == results["signed"], path
        if result == "signed":
            assert replace(host.sent(requests.Sign)[-1], approval=None) == expected, path
            message = new_message()
        elif answer.kind is not FailureKind.REFUSED:
            session = host.connect()
            message = new_message()

    assert results.total() > results["signed"] or field == "rejections"
    assert isinstance(session.send("sign", json.dumps(message).encode() + b"\n"), Signature)
