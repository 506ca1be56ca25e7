# SPDX-License-Identifier: Apache-2.0
"""Tests the complete result of each receipt check, and which file a signature covers."""

import base64
import hashlib
import json
from dataclasses import replace
from datetime import timedelta
from functools import cache, partial

import pytest
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding

from approver_gui.flows.receipts import receipt as receipts
from approver_gui.flows.receipts.receipt import (
    check_execution,
    check_receipt,
    hash_payload,
    key_fingerprint,
)
from approver_gui.flows.receipts.receipt_file import (
    ReceiptFile,
    RejectedFile,
    dump,
    parse,
    with_rejections,
)
from approver_gui.pki.finishing import Finisher
from approver_gui.tokens.operation_file import new
from approver_gui.tokens.sheet import SheetKey, SheetPayload
from tests.builders import a_service_token, an_approval
from tests.coins.wallet import COSIGNER, bitcoin_payment
from tests.flows.approving.transactions import Transaction
from tests.flows.receipts import receipt_builders
from tests.flows.receipts.receipt_builders import (
    SIGNED_AT,
    a_rejected_request,
    a_rejection,
    a_user_receipt,
    an_earlier_token,
    private_key_of,
    receipt_roster,
)
from tests.flows.receipts.sample_receipt import (
    SAMPLE_FOLDER,
    SAMPLE_PAYLOAD,
    SAMPLE_RECEIPT,
    SAMPLE_RECEIPT_FILE,
    SAMPLE_ROSTER,
)
from tests.hsm.embedded.owned import a_key
from tests.pki.foreign_drafts import ED25519_SHA512, ROOT_DRAFT, STRANGER, STRANGER_PEM
from tests.recorded import RecordedResults

APPROVED, OTHER = b"pay 10", b"pay 900000"
a_receipt = cache(receipt_builders.a_receipt)


def with_sheet(receipt, **changes):
    return replace(receipt, sheet=new(replace(receipt.sheet.sheet, **changes)))


def signed_by(pem, payload, result, **arguments):
    """Return a receipt for a payload. ``result`` is the signature and the signed digest."""
    named = {"mechanism": "rsa-pkcs", "hash": "sha512", "sent_as": "data", "salt_bytes": ""}
    return with_sheet(
        replace(SAMPLE_RECEIPT, signature=result[0], digest=result[1], public_pem=pem),
        arguments=tuple((named | arguments).items()),
        key=SheetKey("0x1", "key", key_fingerprint(pem)),
        payload=SheetPayload("file", len(payload), hashlib.sha256(payload).digest()),
    )


def rsa_receipt(approved, signed, hash_name, scheme=None, **arguments):
    algorithm = getattr(hashes, hash_name.upper())()
    signature = a_key("hsm").sign(signed, scheme or padding.PKCS1v15(), algorithm)
    result = signature, hashlib.new(hash_name, signed).digest()
    return signed_by(
        private_key_of("hsm").public.pem(), approved, result, hash=hash_name, **arguments
    )


def executed(receipt, payload=None, **options):
    seen = None if payload is None else hash_payload([payload[:3], payload[3:]], receipt)
    return check_execution(receipt, seen, **options)


@pytest.mark.parametrize("sent_as", ["data", "digest"])
@pytest.mark.parametrize("hash_name", ["sha256", "sha384", "sha512"])
@pytest.mark.parametrize(("signed", "mark"), [(APPROVED, "good"), (OTHER, "stop")])
def test_genuine_signature_passes_q4_only_if_it_covers_the_approved_file(
    signed, mark, hash_name, sent_as
):
    payload = APPROVED if sent_as == "data" else hashlib.new(hash_name, APPROVED).digest()
    file, signature = executed(
        rsa_receipt(payload, signed, hash_name, sent_as=sent_as), payload
    )
    assert (file.mark, signature.check_id, signature.mark) == ("good", "Q4", mark)
    assert ("something other than the approved file" in str(signature.words)) == (
        mark == "stop"
    )


def test_verify_reads_both_files_and_applies_the_quorum_and_fingerprint():
    options = {"need": 3, "hsm_key": bytes(32)}
    receipt, checked = receipts.verify(
        SAMPLE_FOLDER / "receipt.json", SAMPLE_ROSTER, payload=SAMPLE_PAYLOAD, **options
    )
    seen = hash_payload([SAMPLE_PAYLOAD.read_bytes()], SAMPLE_RECEIPT)
    assert (receipt, checked) == (
        SAMPLE_RECEIPT,
        check_receipt(SAMPLE_RECEIPT, SAMPLE_ROSTER, payload=seen, **options),
    )
    assert receipts.verify(SAMPLE_FOLDER / "receipt.json", SAMPLE_ROSTER)[1] == check_receipt(
        SAMPLE_RECEIPT, SAMPLE_ROSTER
    )


def test_repr_omits_payloads_keys_and_signatures():
    seen = hash_payload([TWO.payload], part())
    values = (
        seen.data,
        SAMPLE_RECEIPT.signature,
        SAMPLE_RECEIPT.public_pem,
        SAMPLE_RECEIPT.sheet.body,
    )
    text = repr((seen, SAMPLE_RECEIPT.sheet, replace(SAMPLE_RECEIPT, token=None)))
    assert not [
        it for it in (*values, SAMPLE_RECEIPT.sheet.signatures[0].signature) if repr(it) in text
    ]


def report(receipt, trusted=None, **options):
    checked = check_receipt(receipt, trusted or receipt_roster(), **options)
    questions = [checked.question(finding) for finding in checked.findings]
    return checked, checked.message(), checked.is_approved, questions


def findings(check_id, receipt, trusted=None, **options):
    checked = check_receipt(receipt, trusted or receipt_roster(), **options)
    return [
        (finding, checked.question(finding))
        for finding in checked.findings
        if finding.check_id == check_id
    ]


def rejected(digest=None, files=(), reason="", **rules):
    receipt = a_receipt()
    rejection = a_rejection(digest or receipt.token.digest, "USER1", signer="user1")
    receipt = with_rejections(receipt, [rejection], files, reason)
    checked = check_receipt(parse(dump(receipt)), receipt_roster(**rules))
    return checked.findings[4:], checked.rejections


def rejected_file(file):
    return rejected(file.digest, [file])


def with_token(**changes):
    return replace(a_receipt(), token=replace(a_receipt().token, **changes))


def for_token(token):
    return with_sheet(replace(a_receipt(), token=token), token=token.digest)


def late(minutes, seconds):
    receipt = with_sheet(
        SAMPLE_RECEIPT, made_at=SIGNED_AT, valid_until=SIGNED_AT + timedelta(minutes=minutes)
    )
    done_at = SIGNED_AT + timedelta(seconds=seconds)
    return executed(
        replace(receipt, token=a_service_token(issued_at=SIGNED_AT), done_at=done_at)
    )[1:]


def pss(salt_bytes):
    scheme = padding.PSS(padding.MGF1(hashes.SHA256()), 20)
    arguments = {"mechanism": "rsa-pkcs-pss", "salt_bytes": salt_bytes}
    return executed(rsa_receipt(APPROVED, APPROVED, "sha256", scheme, **arguments))


def certificate(change):
    signature = STRANGER.sign(ROOT_DRAFT)
    result = signature, hashlib.sha512(ROOT_DRAFT).digest()
    pem = Finisher(STRANGER_PEM, ED25519_SHA512, b"").pem("root", ROOT_DRAFT, signature)
    return executed(
        *change(signed_by(STRANGER_PEM, ROOT_DRAFT, result, mechanism="ed25519"), pem)
    )


TWO = Transaction(bitcoin_payment(inputs=2))


def part(**arguments):
    return TWO.receipt(TWO.token(2), new(TWO.sheet(2, **arguments)))


def signed_transaction(encode):
    return executed(part(), encode(b"x" + part().signature[:32]))


def field(name, value):
    return dump(parse(json.dumps(json.loads(SAMPLE_RECEIPT_FILE) | {name: value}).encode()))


CASES = {
    "sample": lambda: report(
        SAMPLE_RECEIPT,
        SAMPLE_ROSTER,
        need=2,
        payload=hash_payload([SAMPLE_PAYLOAD.read_bytes()], SAMPLE_RECEIPT),
    ),
    "no signature": lambda: report(
        a_user_receipt(),
        replace(
            receipt_roster(),
            members=tuple(replace(it, role="admin") for it in receipt_roster().members),
        ),
    ),
    "summary of a part": lambda: [
        replace(
            check_receipt(part(), receipt_roster()), findings=(), sheet_approvers=("a", "b")
        ).message(),
        receipts.CheckedReceipt(("a",), ("a",), 1, (), position=(1, 1)).message(),
    ],
    "unknown quorum": lambda: report(a_receipt(), receipt_roster(needed=None))[:2],
    "quorum of 0": lambda: (
        check_receipt(a_receipt(needed=0), receipt_roster(needed=None)).needed
    ),
    "no approvals": lambda: report(a_receipt(on_sheet=(), on_token=()))[:3],
    "one sheet signature": lambda: report(a_receipt(on_sheet=("user2",)))[:3],
    "missing person": lambda: report(a_receipt(), receipt_roster(required_persons={"Ann"}))[:3],
    "other approval data": lambda: findings("Q2", with_token(approval_data=b"x")),
    "other digest": lambda: findings("Q2", with_token(digest=bytes(32))),
    "other key label": lambda: findings("Q2", with_token(key_reference="0x1")),
    "other service label": lambda: findings("Q2", with_token(service="user")),
    "unknown service label": lambda: findings("Q2", with_token(service="other")),
    "records differ": lambda: findings(
        "Q2",
        for_token(
            a_service_token(
                service="key-usage",
                data=a_receipt().token.approval_data + a_service_token().approval_data,
            )
        ),
    ),
    **{
        f"bad approval {name}": lambda sign=sign: findings(
            "Q2",
            with_token(
                approvals=(
                    *a_receipt().token.approvals,
                    an_approval("user1", signature=sign(a_receipt().token.digest)),
                )
            ),
        )
        for name, sign in {
            "with another key": lambda digest: private_key_of("user4").sign(digest),
            "of another digest": lambda _digest: private_key_of("user1").sign(bytes(32)),
            "hashed twice": lambda digest: private_key_of("user1").sign(
                hashlib.sha256(digest).digest()
            ),
            "that is random": lambda _digest: b"\1" * 256,
        }.items()
    },
    "expected key": lambda: findings(
        "Q5", a_receipt(), hsm_key=private_key_of("hsm").public.fingerprint()
    ),
    "unexpected key": lambda: findings("Q5", a_receipt(), hsm_key=bytes(32)),
    "no key": lambda: findings("Q5", a_receipt(key=None), hsm_key=bytes(32)),
    "no fingerprint": lambda: findings("Q5", a_receipt(key=SheetKey("0x1")), hsm_key=bytes(32)),
    **{
        f"valid for {minutes} min, executed after {seconds} s": partial(late, minutes, seconds)
        for minutes, limit in ((1, 720), (30, 1920), (90, 3720), (10, -121))
        for seconds in (limit, limit + 1)
    },
    "question about the time": lambda: findings(
        "Q6", replace(a_receipt(), done_at=SIGNED_AT.replace(year=2090))
    ),
    "rejection": rejected,
    "rejection that blocks": lambda: rejected(reason=" ", rejection_blocks=True),
    "overridden rejection": lambda: rejected(reason="Agreed", rejection_blocks=True),
    "unlinked rejection": lambda: rejected(bytes(32)),
    "rejected request": lambda: rejected_file(a_rejected_request()),
    "rejected token": lambda: rejected_file(an_earlier_token()),
    "rejected other content": lambda: rejected_file(a_rejected_request(OTHER)),
    "rejected sheet with another token": lambda: rejected_file(
        replace(an_earlier_token(), token=a_receipt().token)
    ),
    "rejected sheet for another requester": lambda: (
        RejectedFile(a_receipt(requester="user4").sheet, a_receipt().token).is_intact
    ),
    "unverified rejections": lambda: findings(
        "Q7",
        replace(a_receipt(), rejections=(b"?", a_rejection(bytes(32), signer="stranger").data)),
    ),
    "missing rejections": lambda: findings(
        "Q7", replace(a_receipt(), omitted_rejections=2, rejected_files=(a_rejected_request(),))
    ),
    "other file": lambda: executed(a_receipt(), OTHER),
    "file without a payload": lambda: executed(a_user_receipt(), OTHER),
    **{
        f"unexpected {name}": lambda name=name: executed(
            replace(a_user_receipt(), **{name: b"x"})
        )
        for name in ("signature", "public_pem", "digest")
    },
    "other signer": lambda: executed(a_receipt(key=SheetKey("0x1"))),
    "no signer": lambda: executed(a_receipt(key=None)),
    "unknown hash": lambda: executed(
        signed_by(STRANGER_PEM, OTHER, (b"", b""), hash="x"), OTHER
    ),
    "SHA-512 without the file": lambda: executed(rsa_receipt(APPROVED, APPROVED, "sha512")),
    "SHA-512 with another file": lambda: executed(
        rsa_receipt(APPROVED, OTHER, "sha512"), OTHER
    ),
    **{f"PSS with a salt of {n}": partial(pss, n) for n in ("20", "21")},
    "certificate": lambda: certificate(lambda receipt, pem: (receipt, b"text\n" * 9999 + pem)),
    "certificate with another signature": lambda: certificate(
        lambda receipt, pem: (replace(receipt, signature=bytes(64)), pem)
    ),
    "Ed25519 without the file": lambda: certificate(lambda receipt, _pem: (receipt,)),
    "transaction": lambda: executed(part(), TWO.payload)[:2],
    "transaction without the file": lambda: executed(part())[:1],
    "transaction with a verified digest": lambda: executed(part(), is_digest_verified=True)[:1],
    **{
        f"transaction with {arguments}": lambda arguments=arguments: executed(
            part(**arguments), TWO.payload
        )[1]
        for arguments in (
            {"part": "1"},
            {"parts": "3"},
            {"digest": "01" * 32},
            {"public_key": COSIGNER.point.hex()},
            {"network": "eip155:1"},
        )
    },
    "transaction with another fingerprint": lambda: executed(with_sheet(part(), key=None))[0],
    "transaction with a bad signature": lambda: executed(replace(part(), signature=b"x"))[0],
    "transaction with another digest": lambda: executed(
        replace(part(digest="01" * 32), sheet=part().sheet)
    )[0],
    "signed transaction": lambda: signed_transaction(bytes),
    "signed transaction in base64": lambda: signed_transaction(base64.b64encode),
    "signed transaction in hex": lambda: signed_transaction(
        lambda it: it.hex().upper().encode()
    ),
    **{
        f"file with an r of {n} bytes": lambda n=n: executed(
            replace(part(), signature=(b"X" * n).rjust(32, b"\0") + bytes(32)), b"X" * n
        )[0]
        for n in (15, 16)
    },
    **{
        f"certificate padded to {more} bytes over the limit": lambda more=more: certificate(
            lambda receipt, pem: (receipt, pem.rjust(8 * len(ROOT_DRAFT) + (1 << 20) + more))
        )[0]
        for more in (0, 1)
    },
    "claims": lambda: receipts.claims_of(replace(SAMPLE_RECEIPT, override_reason="Agreed")),
    **{
        f"fingerprint {text!r}": partial(receipts.parse_fingerprint, text)
        for text in ("aB: " * 32, "ab" * 31)
    },
    **{
        f"field {name} {value!a:.20} ({len(str(value))})": partial(field, name, value)
        for name, value in (
            *(("format", "x"), ("token", "e30="), ("done_at", 1), ("public_key", "\xe4")),
            *(("omitted_rejections", n) for n in (-1, 1, 10**6, 10**6 + 1)),
            *(("rejections", ["AAAA"] * n) for n in (256, 257)),
            *(("override_reason", "x" * n) for n in (16_384, 16_385)),
            ("result", "x" * 16_385),
        )
    },
    **{f"{n} bytes": partial(parse, b"{".ljust(n)) for n in (4 << 20, (4 << 20) + 1)},
    "defaults": lambda: (
        json.loads(dump(ReceiptFile(SAMPLE_RECEIPT.sheet, SAMPLE_RECEIPT.token, SIGNED_AT, "")))
        | {"sheet": None}
    ),
}
RESULTS = RecordedResults("receipts", CASES)


@pytest.mark.long
@RESULTS.each_case
def test_result_equals_the_recorded_result(case):
    assert RESULTS.actual(case) == RESULTS.expected[case]
