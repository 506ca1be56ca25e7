# SPDX-License-Identifier: Apache-2.0
"""Tests the complete findings and errors for sheets and approvals."""

import json
from collections import Counter
from dataclasses import astuple, fields, replace
from datetime import UTC, datetime, timedelta
from functools import partial

from approver_gui.errors import TokenFileError
from approver_gui.parsing import records
from approver_gui.signing.token_file import dump, parse
from approver_gui.text import say
from approver_gui.tokens import operation_file
from approver_gui.tokens import sheet as sheets
from approver_gui.tokens.approval_count import SheetCount, merged, with_sheet
from approver_gui.tokens.content import content_facts, content_fields
from approver_gui.tokens.operation_kinds import (
    KINDS,
)
from approver_gui.tokens.sheet import PayloadFacts, SheetKey, SheetSignature
from approver_gui.tokens.voters import Approver, MistakeKind, Policy, SigningMistake, role_for
from tests.builders import (
    ISSUED_AT,
    NOW,
    a_login_token,
    a_record,
    a_registration_token,
    a_service_token,
    an_approval,
)
from tests.flows.approving.operation import a_sheet, key_token
from tests.recorded import RecordedResults
from tests.signing.json_fields import MISSING, value_label, with_value
from tests.tokens.fake_approvers import (
    ORIGINAL,
    UNPUBLISHED,
    VOTERS,
    Key,
    a_copy,
    a_tally,
    a_voter,
    approval_of,
    hashed_twice,
    ids,
    signed,
)

TOKEN = key_token()
SHEET = a_sheet(TOKEN)
NO_PAYLOAD = replace(SHEET, operation="share-key", arguments=(("username", "a"),), payload=None)
PART = replace(
    SHEET,
    operation="sign-transaction",
    arguments=(("network", "n"), ("part", "9999"), ("parts", "10000"), ("digest", "d")),
)


def checked(check_id, token=TOKEN, now=NOW, payload=PayloadFacts.SAME, **changes):
    def case():
        findings = sheets.check_sheet(replace(SHEET, **changes), token, now, payload)
        return [finding for finding in findings if finding.check_id == check_id]

    return case


def after(seconds):
    return ISSUED_AT + timedelta(seconds=seconds)


def signing(size=32, **arguments):
    arguments = {**dict(SHEET.arguments), **arguments}
    payload = replace(SHEET.payload, size=size)
    sheet = replace(SHEET, arguments=tuple(arguments.items()), payload=payload)
    return lambda: sheets.check_operation(sheet, PayloadFacts.SAME)[1:]


def statement_with(path, value):
    statement = with_value(json.loads(operation_file.new(SHEET).body), path, value)
    data = operation_file.in_envelope(json.dumps(statement).encode(), ())
    return operation_file.dump(operation_file.new(operation_file.parse_operation(data).sheet))


def envelope_with(path, value):
    file = operation_file.new(SHEET).signed(SheetSignature("k", bytes(256)))
    fields = with_value(json.loads(operation_file.dump(file)), path, value)
    return operation_file.parse_operation(json.dumps(fields).encode()).signatures


def body_of(size):
    return len(operation_file.out_of_envelope(operation_file.in_envelope(bytes(size), ()))[0])


STATEMENT_VALUES = {
    "_type": ("x", MISSING),
    "predicateType": ("x",),
    "subject": ([],),
    "subject.0.digest.sha256": ("00",),
    "predicate.work": ("0" * 33,),
    "predicate.operation": ("x",),
    "predicate.arguments": ({},),
    "predicate.payload": (None,),
    "predicate.payload.size": ("0", str(10**17), str(10**17 + 1)),
    "predicate.needed": ("0", "1024", "1025", "01", 1),
    "predicate.reason": ("x" * 2000, "x" * 2001, "\ud800"),
    "predicate.service": ("x" * 1024, "x" * 1025),
    "predicate.cluster.hsms": (["x"] * 64, ["x"] * 65),
    "predicate.key.reference": ("0x0", "0x01"),
    "predicate.key.sha256": ("ab" * 32, "ab"),
    "predicate.requester.username": ("a b",),
    "predicate.made_at": ("2026-03-14T12:00:00+00:00",),
}
ENVELOPE_VALUES = {
    "payload": (1, "e30=", "eA=="),
    "payloadType": ("x",),
    "PayloadType": ("x",),
    "other": ("x",),
    "signatures.0.sig": ("AAAA", "-_-_" * 85 + "AA=="),
    "signatures.0.keyid": (MISSING, "other"),
}
SHEET_CASES = {
    "valid sheet": lambda: sheets.check_sheet(SHEET, TOKEN, NOW, PayloadFacts.SAME),
    "another token": checked("S1", key_token(hsms=1)),
    "undecodable token": checked("S2", a_service_token(data=b"x")),
    "every field differs": checked("S2", a_service_token(), service="quorum"),
    "sheet without a key": checked("S2", key=None),
    **{f"made after {n} s": checked("S2", made_at=after(n)) for n in (600, 601, -601)},
    **{f"payload {facts.value}": checked("S3", payload=facts) for facts in PayloadFacts},
    **{f"valid for {n} s": checked("S4", valid_until=after(n)) for n in (60, 61, 3600, 3601)},
    "year 2100": checked("S4", valid_until=datetime(2100, 1, 1, tzinfo=UTC)),
    **{
        f"slow coordinator, {n} s after issue": checked(
            "S4", now=after(n), made_at=after(-120), valid_until=after(480)
        )
        for n in (479, 480, 599, 600)
    },
    "unknown mechanism": signing(mechanism="x"),
    "digest": signing(sent_as="digest"),
    "32 bytes": signing(mechanism="ecdsa", hash="sha256"),
    "33 bytes": signing(33, mechanism="ecdsa", hash="sha256"),
    "single findings": lambda: [
        sheets.wrong_request_finding("a.json"),
        sheets.wrong_request_finding("a.json", say("Damaged.")),
        sheets.own_request("user1"),
        sheets.several(2),
        sheets.approved_before(NOW),
    ],
    "operations": lambda: {
        name: (kind.service, kind.arguments) for name, kind in KINDS.items()
    },
    "parts": lambda: [(it.part, it.parts, it.shared_arguments) for it in (SHEET, PART)],
    "issued together": lambda: {
        name: (PART.is_issued_with(other), other.is_issued_with(PART))
        for name, other in {
            "other token": replace(PART, work="", token=b"", arguments=PART.arguments[:3]),
            "overlapping": replace(PART, made_at=after(599), valid_until=after(999)),
            "later": replace(PART, made_at=after(600), valid_until=after(999)),
            "other reason": replace(PART, reason=""),
            "other network": replace(PART, arguments=PART.arguments[1:]),
        }.items()
    },
    "content": lambda: [
        (content_fields(sheet), content_facts(sheet))
        for sheet in (
            SHEET,
            replace(NO_PAYLOAD, key=None),
            replace(PART, key=SheetKey("0x1", "", b"f")),
        )
    ],
    "cluster names": lambda: [SHEET.cluster.known_as, sheets.SheetCluster("a").known_as],
    "request with a token": lambda: operation_file.read_operation(
        operation_file.new(SHEET).body.replace(b"operation:1", b"x"),
        "urn:approver-gui:x",
        say("other"),
    ),
    **{
        f"statement {path} {value_label(value)}": partial(statement_with, path, value)
        for path, values in STATEMENT_VALUES.items()
        for value in values
    },
    **{
        f"envelope {path} {value_label(value)}": partial(envelope_with, path, value)
        for path, values in ENVELOPE_VALUES.items()
        for value in values
    },
    **{f"body of {n} bytes": partial(body_of, n) for n in (65_536, 65_537)},
    **{
        f"file of {n} bytes": partial(operation_file.parse_operation, b"{}".ljust(n))
        for n in (1 << 20, (1 << 20) + 1)
    },
    "file types": lambda: [
        (operation_file.is_sheet(data), operation_file.predicate_type(data))
        for data in (
            operation_file.dump(operation_file.new(SHEET)),
            *(operation_file.in_envelope(body, ()) for body in (b"{}", b"[]", b"{")),
            b'"payloadType" "signatures"',
            b'"payloadType"',
            b'"signatures"',
            b'"payloadType" "signatures" "approver-gui/receipt/1"',
        )
    ],
}


def summary(tally):
    approver_statuses = [
        (it.voter.name, it.state, it.why)
        for it in tally.approver_statuses
        if it.state.name != "WAITING"
    ]
    approvals = [(it.username, it.role, it.frame) for it in tally.approvals]
    return tally.findings, approver_statuses, approvals, tally.missing, tally.verdict


def counted(*files, **options):
    return lambda: summary(a_tally(*files, **options))


def mistaken(kind):
    mistake = SigningMistake(kind, say("It was hashed twice."))
    return counted(signed("user1", key="x"), diagnose=lambda *_arguments: mistake)


def unmet(**rules):
    tally = a_tally(signed("user1"), policy=Policy(needed=1, **rules))
    return summary(tally), merged(tally, at_most_needed=False, is_partial=True).digest


def fewest(needed, **rules):
    tally = a_tally(
        signed("user1", "user2", "user3", token=UNPUBLISHED),
        original=UNPUBLISHED,
        voters=PEOPLE,
        policy=Policy(needed=needed, **rules),
    )
    return [approval.username for approval in merged(tally, at_most_needed=True).approvals]


def diagnosed(count):
    approvals = [an_approval("user1", signature=bytes([n]) * 256) for n in range(count)]
    return sorted(
        Counter(ids(a_tally(a_copy(ORIGINAL, approvals), diagnose=hashed_twice))).items()
    )


def edited(**fields):
    return parse(json.dumps(json.loads(dump(signed("user2"))) | fields).encode())


ADMIN, CAROL = frozenset({"admin", "auditor"}), frozenset({"Carol", "Dan"})
PEOPLE = tuple(
    a_voter(f"user{n}", person=name) for n, name in enumerate(("Ann", "Ann", "Carol"), 1)
)
UNDECODABLE = a_service_token(data=b"x")
COUNT_CASES = {
    "duplicate": counted(signed("USER1", "user2"), signed("user1")),
    "no role": counted(a_copy(ORIGINAL, [replace(approval_of("user1"), role=None)])),
    "unsigned": counted(ORIGINAL),
    "unreadable": counted(("a", TokenFileError(say("A"), say("Damaged."), say("C")))),
    "other kinds": counted(
        a_login_token(), a_registration_token(), a_registration_token(service_code=3)
    ),
    "other tokens": counted(
        a_service_token(data=a_record(issued_at=2**60)),
        UNDECODABLE,
        replace(ORIGINAL, digest=bytes(32)),
        replace(ORIGINAL, approval_data=b"x"),
    ),
    "edited fields": counted(edited(service="user", key_reference="0x1", more=1)),
    "service with another name": counted(edited(service="Key Usage")),
    "removed key": counted(replace(signed("user2"), key_reference=None)),
    "unknown user": counted(signed("user9")),
    "no key": counted(signed("user1"), voters=[a_voter(verify=None)]),
    "other role": counted(signed("user1"), voters=[a_voter(role="admin")]),
    "wrong role": counted(
        a_copy(ORIGINAL, [an_approval("user1", "admin", approval_of("user1").signature)]),
        voters=[a_voter(role="admin")],
    ),
    "key of another user": counted(signed("user1", "user2", "user3", key="user2")),
    "wrong key": counted(signed("user1", key="x")),
    **{f"mistake {kind.name}": mistaken(kind) for kind in MistakeKind},
    "same key": counted(
        signed("user1", "user2", key="user1"),
        voters=[VOTERS[0], a_voter("user2", Key("user1"))],
    ),
    "same person": counted(
        signed("user1", "user2", "user3"),
        voters=PEOPLE,
        policy=Policy(needed=2, one_vote_a_person=True),
    ),
    "requester": counted(
        signed("user1", "user2", "user3"),
        voters=PEOPLE,
        policy=Policy(needed=2, excludes_requester=True),
    ),
    "unknown requester": counted(
        original=UNDECODABLE, policy=Policy(needed=2, excludes_requester=True)
    ),
    "key not shared": counted(signed("user1"), voters=[a_voter(has_key=False)]),
    "missing roles": partial(unmet, required_roles=ADMIN),
    "missing people": partial(unmet, required_persons=CAROL),
    "missing roles and people": partial(unmet, required_roles=ADMIN, required_persons=CAROL),
    "merged too early": lambda: merged(a_tally(signed("user1")), at_most_needed=False),
    "merged without a person": partial(fewest, 1, required_persons=CAROL),
    **{
        f"fewest for {n}": partial(fewest, n, required_persons=frozenset({"Carol"}))
        for n in (1, 2)
    },
    **{f"{n} failed signatures": partial(diagnosed, n) for n in (64, 65)},
    "default approver": lambda: [
        getattr(Approver("User1"), it.name) for it in fields(Approver) if not it.kw_only
    ],
    "default policy": lambda: [astuple(Policy()), astuple(SheetCount())],
    "roles": lambda: [
        role_for(name) for name in ("user", "cluster", "Key Usage", "registration")
    ],
    "policy file": lambda: records.read(
        Policy,
        records.plain(Policy(1024)) | {"required_roles": [" Admin", "CRYPTO-USER", "Auditor"]},
    ),
    "sheets": lambda: summary(
        with_sheet(
            a_tally(
                signed("user1", "user2", "user3"), policy=Policy(needed=2, requires_sheet=True)
            ),
            SheetCount(frozenset({"user1"}), frozenset({"user2"})),
        )
    ),
}
RESULTS = RecordedResults("sheets-and-approvals", SHEET_CASES | COUNT_CASES)


@RESULTS.each_case
def test_result_equals_the_recorded_result(case):
    assert RESULTS.actual(case) == RESULTS.expected[case]


def test_requester_in_sheet_matches_the_token_in_any_case():
    assert checked("S2", requester=SHEET.requester.upper())() == checked("S2")()
