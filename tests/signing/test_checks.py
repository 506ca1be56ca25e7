# SPDX-License-Identifier: Apache-2.0
"""Tests for each token check and each of its verdicts."""

import hashlib
import random
import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from approver_gui.hsm.types import Service
from approver_gui.signing.checks import (
    KNOWN_SERVICES,
    Finding,
    Record,
    Verdict,
    check,
    digest_matches,
    format_duration,
    is_hsm_name,
    known_service,
    leading_records,
    note,
    read_entries,
    read_records,
    service_of,
    worst_verdict,
)
from approver_gui.signing.messages import TokenFileError, say, utc
from approver_gui.signing.token_file import (
    ClusterToken,
    LoginEntry,
    LoginToken,
    RegistrationEntry,
    RegistrationToken,
    ServiceToken,
    digests,
    dump,
    parse,
    with_signatures,
)
from approver_gui.tokens.approval_count import merged
from approver_gui.tokens.findings import with_verdict
from approver_gui.tokens.statements import meaning
from approver_gui.tokens.voters import Policy
from tests.builders import (
    ISSUED_AT,
    KEY_HANDLE,
    KEY_REFERENCE,
    MAX_ENTRY_BYTES,
    NOW,
    UNKNOWN_CODE,
    a_file,
    a_login_token,
    a_record,
    a_registration_token,
    a_service_token,
    a_signature,
    an_approval,
    an_entry,
    approval_data,
    sample,
)
from tests.signing.judging import a_token_reading, found, ids, judged, nobody, require
from tests.tokens.fake_approvers import Key, a_tally, a_voter

GOOD, DOUBT, STOP = Verdict
LATER = ISSUED_AT + timedelta(seconds=1)


# --- All checks together ---


@pytest.mark.parametrize("service", ["user", "key-usage"])
@pytest.mark.parametrize("hsms", [1, 28, 64])
def test_fresh_unsigned_token_passes_every_check(service, hsms):
    token = a_service_token(service=service, hsms=hsms)
    assert ids(token) == ["T1", "T2", "T3", "T4", "T5", "T6", "T7", "T8"]
    assert worst_verdict(check(token, NOW, nobody)) is GOOD
    assert f"{hsms} complete HSM records" in str(found(token, "T2").words)


def test_published_sample_token_passes_every_check_except_age():
    findings = check(parse(sample("user-service.unsigned.json")), NOW, nobody)
    assert [f.check_id for f in findings if f.verdict is not GOOD] == ["T6"]
    assert len(findings) == 8


JUST_AFTER_ISSUE = datetime(2023, 2, 11, 2, 5, tzinfo=UTC)


@pytest.mark.parametrize(
    ("name", "then", "expected_text"),
    [
        ("user-service.unsigned", JUST_AFTER_ISSUE, "matches the signed data"),
        ("user-service.user-management", JUST_AFTER_ISSUE, "the same"),
        ("user-service.no-service", JUST_AFTER_ISSUE, "does not state a service"),
        ("key-usage", datetime(2024, 11, 19, 21, 20, tzinfo=UTC), "matches the signed data"),
    ],
)
def test_service_check_accepts_every_published_spelling(name, then, expected_text):
    token = parse(sample(f"{name}.json"))
    assert worst_verdict(check(token, then, nobody)) is GOOD
    assert expected_text in judged(token, "T4", now=then)[1]


def test_worst_finding_determines_the_verdict_of_a_truncated_token():
    findings = check(parse(sample("seed-key-usage.truncated.json")), NOW, nobody)
    assert [(f.check_id, f.verdict) for f in findings] == [("T1", STOP), ("T2", DOUBT)]
    assert worst_verdict(findings) is worst_verdict(reversed(findings)) is STOP
    assert worst_verdict(findings[1:]) is DOUBT
    assert worst_verdict([]) is GOOD


@pytest.mark.parametrize(
    ("name", "claim", "check_id"),
    [
        ("user-service.unsigned.json", {"service": "key-usage"}, "T4"),
        ("user-service.unsigned.json", {"service": "quorum"}, "T4"),
        ("key-usage.synthetic.json", {"service": "user"}, "T4"),
        ("key-usage.synthetic.json", {"key_reference": "0x0000000000000009"}, "T5"),
    ],
)
def test_edited_service_or_key_reference_in_sample_token_causes_a_stop(name, claim, check_id):
    token = replace(parse(sample(name)), **claim)
    stopped = with_verdict(check(token, NOW, nobody), STOP)
    assert [finding.check_id for finding in stopped] == [check_id]
    assert str(stopped[0].words).startswith("This file contradicts itself")


# --- T1 digest, T2 layout ---


def test_wrong_digest_causes_a_stop_and_undecodable_data_causes_a_warning():
    token = a_service_token(digest=bytes(32))
    computed = hashlib.sha256(token.approval_data).hexdigest()
    other = "its digest is 0000 0000..., but the SHA-256 of the approval data"
    require(token, "T1", STOP, other, f" is {computed[:4]} {computed[4:8]}...")
    token = a_service_token(service="key-usage", data=b"something new")
    assert ids(token) == ["T1", "T2"]  # The other checks are skipped.
    require(token, "T2", DOUBT, "(13 bytes) cannot be decoded")


# --- T3 consistency of the HSM records ---


@pytest.mark.parametrize(
    ("other", "differs"),
    [
        ({"service_code": 5}, "service differs (user, key-usage)."),
        ({"service_code": 7}, "service differs (user, code 7)."),
        ({"key_handle": KEY_HANDLE}, "key differs (no key, 0x220d)."),
        ({"requester": "user1"}, "requester differs (admin, user1)."),
        (
            {"issued_at": ISSUED_AT + timedelta(seconds=61)},
            "issue time differs (2026-03-14T11:59:00Z, 2026-03-14T12:00:01Z).",
        ),
        ({"issued_at": 2**60}, f"issue time differs ({utc(ISSUED_AT)}, {2**60} s after 1970)."),
    ],
)
def test_inconsistent_hsm_records_cause_a_stop_that_lists_the_values(other, differs):
    token = a_token_reading(a_record(), a_record(**other), a_record())
    assert judged(token, "T3") == (STOP, f"The HSM records contradict one another: {differs}")
    if other != {"key_handle": KEY_HANDLE}:  # Each inconsistent field is a separate stop.
        token = a_token_reading(a_record(), a_record(**other, key_handle=9))
        assert ids(token).count("T3") == 2


def test_records_may_differ_in_hsm_number_random_bytes_and_leading_bytes():
    other = a_record(hsm_number=7, random=bytes(16), leading=9)
    assert found(a_token_reading(a_record(), other), "T3").verdict is GOOD


# --- T6 age ---


@pytest.mark.parametrize(
    ("age_s", "expected", "expected_text"),
    [
        (0, GOOD, "the token is less than 10 minutes old."),
        (599, GOOD, "the token is less than 10 minutes old."),
        (599.999, GOOD, "the token is less than 10 minutes old."),
        (600, DOUBT, "issued at 2026-03-14T11:59:00Z and is 10 min 0 s old. Tokens expire"),
        (86400 * 400, DOUBT, "is 400 d 0 h old"),
        (
            -600,
            DOUBT,
            "2026-03-14T11:59:00Z, is 10 min 0 s in the future. Either this computer's clock",
        ),
        (-86400, DOUBT, "is 1 d 0 h in the future"),
    ],
)
def test_expired_or_future_token_causes_a_warning(age_s, expected, expected_text):
    now = ISSUED_AT + timedelta(seconds=age_s)
    require(a_service_token(), "T6", expected, expected_text, now=now)


@pytest.mark.parametrize(
    ("issued_at", "expected", "named"),
    [
        (0, STOP, "1970-01-01T00:00:00Z, is impossible: CloudHSM clusters did not exist"),
        (datetime(2017, 4, 27, tzinfo=UTC), STOP, "2017-04-27T00:00:00Z"),
        (datetime(2017, 4, 28, tzinfo=UTC), DOUBT, "2017-04-28T00:00:00Z"),
        (datetime(2099, 12, 31, tzinfo=UTC), DOUBT, "2099-12-31T00:00:00Z"),
        (datetime(2100, 1, 1, tzinfo=UTC), STOP, "2100-01-01T00:00:00Z"),
        (datetime(9999, 12, 31, tzinfo=UTC), STOP, "9999-12-31T00:00:00Z"),
        (2**63, STOP, f"is out of range: {2**63} seconds after 1970"),
    ],
)
def test_impossible_issue_time_causes_a_stop_that_shows_the_time(issued_at, expected, named):
    require(a_service_token(issued_at=issued_at), "T6", expected, named)


def test_duration_is_formatted_with_two_largest_units():
    spans = (0, 59.9, 60, 3599, 3600, 86399, 86400, 90000)
    assert [str(format_duration(timedelta(seconds=seconds))) for seconds in spans] == [
        *("0 s", "59 s", "1 min 0 s", "59 min 59 s"),
        *("1 h 0 min", "23 h 59 min", "1 d 0 h", "1 d 1 h"),
    ]


# --- T7 reserved bytes, T8 requester name ---


def test_nonzero_reserved_bytes_cause_a_warning_that_shows_the_value():
    token = a_token_reading(a_record(), a_record(reserved=0xBEEF))
    require(
        token, "T7", DOUBT, "bytes that are normally zero contain 0xbeef, so the decoded values"
    )


@pytest.mark.parametrize(
    ("name", "expected", "shown"),
    [
        ("a", GOOD, "a"),
        ("User_1", GOOD, "User_1"),
        ("a" * 31, GOOD, "a" * 31),
        (b"ad min", DOUBT, "name ad min is not a valid"),
        (b"admin-2", DOUBT, "name admin-2 is not a valid"),
        (b"admin\n", DOUBT, "name admin\\u{a} is not a valid"),
        (b"\x1b[31m", DOUBT, "name \\u{1b}[31m is not a valid"),
        (b"\xe9lise", DOUBT, "name \u00e9lise is not a valid"),
    ],
)
def test_invalid_requester_name_is_escaped_and_causes_a_warning(name, expected, shown):
    require(a_service_token(requester=name), "T8", expected, shown)
    assert not any(map(is_hsm_name, ("", "a" * 32, "admin\n")))


# --- T4 service ---


USER_NAMES = ("user", "user-management", "User", "user ", "")
CLAIMS = {
    GOOD: {
        3: USER_NAMES,
        4: ("quorum", "quorum-management", ""),
        5: ("key-usage", "Key_Usage", ""),
    },
    DOUBT: {
        0: ["cluster"],
        3: ["release"],
        4: ["key-management"],
        6: ["key-management"],
        7: ["quorum", "", "release"],
    },
    STOP: {
        3: ("key-usage", "quorum", "registration"),
        4: ("key-usage", "user"),
        5: ("user", "key-management", "quorum_management", "User-Management"),
    },
}


def test_claimed_service_is_compared_with_signed_service_code():
    messages = {}
    for expected, codes in CLAIMS.items():
        for code, claimed in (
            (code, claim) for code, claims in codes.items() for claim in claims
        ):
            token = a_token_reading(a_record(service_code=code), service=claimed)
            verdict, messages[code, claimed] = judged(token, "T4")
            assert verdict is expected, (code, claimed)
    assert "claims service user, but the signed data says key-usage." in messages[5, "user"]
    assert (
        "claims service key-usage, but the signed data says quorum" in messages[4, "key-usage"]
    )
    assert "the signed data contains service code 7" in messages[7, "quorum"]


# --- T5 key ---


SPELT = (KEY_REFERENCE, "0x220d", "0x000000000000220D")
MISSPELT = (
    *("0x0000000000000009", "220d", "0X220d", "0x22_0d", "0x220d ", "0x0000000000000220d"),
    *("0x\u0662\u0662\u0660d", "release-key"),
)


def test_claimed_key_reference_is_compared_with_signed_key():
    for claimed, handle, expected in (
        *((reference, KEY_HANDLE, GOOD) for reference in SPELT),
        ("0xffffffffffffffff", 2**64 - 1, GOOD),
        *((reference, KEY_HANDLE, STOP) for reference in MISSPELT),
        (KEY_REFERENCE, 0, STOP),
        ("0x", 0, STOP),
    ):
        record = a_record(service_code=5, key_handle=handle)
        token = a_token_reading(record, service="key-usage", key_reference=claimed)
        assert found(token, "T5").verdict is expected, claimed


@pytest.mark.parametrize(
    ("service", "code", "claimed", "handle", "expected_text"),
    [
        ("key-usage", 5, "0x0", 0, "Service key-usage requires a key, but the signed data"),
        (
            "user",
            3,
            "0x220d",
            KEY_HANDLE,
            "does not use a key, but the signed data names key 0x220d.",
        ),
        ("quorum", 7, "0x9", 9, "Service quorum does not use a key"),
    ],
)
def test_missing_or_unexpected_key_for_the_service_causes_a_warning(
    service, code, claimed, handle, expected_text
):
    record = a_record(service_code=code, key_handle=handle)
    token = a_token_reading(record, service=service, key_reference=claimed)
    require(token, "T5", DOUBT, expected_text)


def test_key_check_also_runs_if_file_claims_no_key():
    for service, code, handle, expected in (
        *(("user", 3, 0, GOOD), ("", 3, 0, GOOD), ("quorum", 7, 0, GOOD)),
        *(("user", 3, KEY_HANDLE, DOUBT), ("key-usage", 5, KEY_HANDLE, DOUBT)),
        *(("key-usage", 5, 0, DOUBT), ("", 5, 0, DOUBT)),
        *(("key-management", 7, 0, DOUBT), ("Key_Management", 7, 0, DOUBT)),
    ):
        record = a_record(service_code=code, key_handle=handle)
        token = replace(a_token_reading(record, service=service), key_reference=None)
        require(token, "T5", expected)


KEY = Key("user2")
VOTER = a_voter("user2", KEY, role=None)
CODES = (0, 2, 3, 4, 5, 6, 7, 0xFFFF)
HSMS = (1, 2, 3)
GENUINE_ENTRIES = a_registration_token(entries=2).entries
FRAME = a_registration_token().frame

Disguise = Callable[[ServiceToken], RegistrationToken]


def requests(hsms: tuple[int, ...] = HSMS) -> Iterator[ServiceToken]:
    """Yield every kind of service token that fits into a registration entry."""
    for code, key, count in product(CODES, (0, KEY_HANDLE), hsms):
        data = approval_data(hsms=count, service_code=code, key_handle=key)
        yield a_service_token(data=data, key_reference=KEY_REFERENCE if key else None)


def registration_with(*entries: RegistrationEntry) -> RegistrationToken:
    return RegistrationToken(entries, FRAME)


def altered(request: ServiceToken, data: bytes) -> RegistrationToken:
    """Return a registration with an entry that has ``data`` but the request's digest."""
    return registration_with(
        GENUINE_ENTRIES[0],
        RegistrationEntry(data, request.digest, None, GENUINE_ENTRIES[0].frame),
    )


def disguised_entry(request: ServiceToken) -> RegistrationEntry:
    return an_entry(request.approval_data)


REGISTRATIONS: dict[str, Disguise] = {
    "alone": lambda request: registration_with(disguised_entry(request)),
    "first": lambda request: registration_with(disguised_entry(request), *GENUINE_ENTRIES),
    "last": lambda request: registration_with(*GENUINE_ENTRIES, disguised_entry(request)),
    "in the middle": lambda request: registration_with(
        GENUINE_ENTRIES[0], disguised_entry(request), GENUINE_ENTRIES[1]
    ),
    "twice": lambda request: registration_with(
        disguised_entry(request), GENUINE_ENTRIES[0], disguised_entry(request)
    ),
    "beside another": lambda request: registration_with(
        an_entry(approval_data(hsms=1, service_code=7, requester="user9")),
        disguised_entry(request),
    ),
    "cut": lambda request: altered(request, request.approval_data[:-1]),
    "cut to nearly nothing": lambda request: altered(request, request.approval_data[:1]),
    "padded": lambda request: altered(request, request.approval_data + b"\0"),
    "padded in front": lambda request: altered(request, b"\0" + request.approval_data),
    "under honest bytes": lambda request: altered(request, GENUINE_ENTRIES[1].approval_data),
}


def signed(token: ClusterToken) -> list[bytes]:
    """Sign a token, write and parse it again, and return the signatures in it."""
    file = dump(with_signatures(token, [KEY.sign(digest) for digest in digests(token)]))
    return [entry.signature for entry in parse(file).entries]


def counts(request: ServiceToken, signatures: list[bytes]) -> bool:
    """Return whether any of the signatures counts as an approval of the request."""
    for signature in signatures:
        stolen = request.with_approval(an_approval("user2", None, signature=signature))
        tally = a_tally(stolen, original=request, voters=[VOTER], policy=Policy(needed=1))
        if tally.is_complete:
            assert merged(tally, at_most_needed=True).approvals
            return True
    return False


def problems(token: ClusterToken) -> list[Finding]:
    return [
        finding for finding in check(token, NOW, nobody) if finding.verdict is not Verdict.GOOD
    ]


@pytest.mark.parametrize("name", REGISTRATIONS)
def test_service_token_disguised_as_registration_is_always_reported(name):
    for request in requests():
        token = parse(dump(REGISTRATIONS[name](request)))
        assert counts(request, signed(token))
        numbers = [
            n for n, entry in enumerate(token.entries, 1) if entry.digest == request.digest
        ]
        findings = problems(token)
        for number in numbers:
            assert any(f"ntry {number} " in str(finding.words) for finding in findings), (
                request,
                findings,
            )
        assert str(meaning(token).question) != "Register your key for quorum approvals?"


@pytest.mark.parametrize("name", REGISTRATIONS)
def test_disguised_token_causes_a_stop_if_it_is_recognisable_or_its_digest_is_wrong(name):
    for request in requests():
        token = REGISTRATIONS[name](request)
        record_says = request.key_reference or request.approval_data[2:4] in (b"\0\3", b"\0\5")
        if record_says or not all(map(digest_matches, token.entries)):
            assert worst_verdict(check(token, NOW, nobody)) is Verdict.STOP, request


def test_disguised_token_that_was_truncated_to_fit_an_entry_causes_a_stop():
    for request in requests(hsms=(4, 28)):
        token = parse(dump(altered(request, request.approval_data[:MAX_ENTRY_BYTES])))
        assert counts(request, signed(token))
        assert worst_verdict(check(token, NOW, nobody)) is Verdict.STOP


@pytest.mark.parametrize("other_entries", [0, 2])
def test_login_token_warns_that_its_signature_could_count_as_an_approval(other_entries):
    frame = a_login_token().entries[0].frame
    honest = a_login_token(entries=other_entries).entries
    for request in requests():
        entries = (*honest, LoginEntry(request.digest, None, frame))
        token = parse(dump(LoginToken(entries, a_login_token().frame)))
        assert counts(request, signed(token))
        (finding,) = problems(token)
        assert "approval" in str(finding.words)
        assert "as your approval" in str(meaning(token).warning)


def test_signatures_on_a_genuine_registration_do_not_approve_any_service_token():
    token = parse(dump(registration_with(*GENUINE_ENTRIES)))
    assert problems(token) == []
    assert not any(counts(request, signed(token)) for request in requests())


UNREADABLE = an_entry(b"something that nobody can read")


def registration_with_data(*data: bytes) -> RegistrationToken:
    """Return a registration token with one entry for each argument.

    An entry that cannot be decoded comes before them.
    """
    token = a_registration_token()
    return replace(token, entries=(UNREADABLE, *map(an_entry, data)))


def results_of(token: RegistrationToken, check_id: str) -> list[tuple[Verdict, str]]:
    every = check(token, NOW, nobody)
    return [
        (finding.verdict, str(finding.words))
        for finding in every
        if finding.check_id == check_id
    ]


@pytest.mark.parametrize("entries", [1, 2, 64])
def test_registration_with_undecodable_data_passes_every_check(entries):
    token = a_registration_token(entries=entries)
    assert ids(token) == ["T1", "T2"]
    require(token, "T1", GOOD)
    require(token, "T2", GOOD, "which is normal for a registration")
    assert found(token, "T2").mark == "note"


def test_random_registration_data_is_not_mistaken_for_service_token():
    chance = random.Random(20)
    drawn = [chance.randbytes(MAX_ENTRY_BYTES) for _ in range(3_000)]
    alike = [data for data in drawn if leading_records(data)]
    assert alike  # These decode as records, but with invalid user names.
    for data in alike:
        assert worst_verdict(check(registration_with_data(data), NOW, nobody)) is GOOD


def test_registration_digest_mismatch_causes_a_stop_that_names_the_entry():
    first, two = GENUINE_ENTRIES
    for number, entries in (
        (1, (replace(first, digest=bytes(32)), two)),
        (2, (first, replace(two, digest=bytes(32)))),
    ):
        named = f"the digest 0000 0000... of entry {number} is not"
        require(registration_with(*entries), "T1", STOP, named)
        assert ids(registration_with(*entries)) == ["T1"]


KEY_AND_USER = {"key_handle": KEY_HANDLE, "requester": "user1"}


@pytest.mark.parametrize(
    ("record", "expected_text"),
    [
        ({"service_code": 5, **KEY_AND_USER}, "service key-usage on key 0x220d for user1."),
        ({"service_code": 3}, "service user for admin."),
        ({"service_code": 7, **KEY_AND_USER}, "service code 7 on key 0x220d for user1."),
    ],
)
def test_registration_entry_that_approves_a_service_causes_a_stop(record, expected_text):
    token = registration_with_data(approval_data(**record))
    expected = f"This is not a registration: entry 2 approves {expected_text}"
    assert results_of(token, "T4") == [(STOP, expected)]
    assert results_of(token, "T2") == []


def test_every_entry_of_a_registration_token_is_checked():
    token = registration_with_data(
        a_record(service_code=UNKNOWN_CODE, requester="user1"),
        a_record(service_code=3),
        b"unreadable",
        a_record(service_code=5, key_handle=KEY_HANDLE),
    )
    findings = results_of(token, "T4")
    assert [verdict for verdict, _message in findings] == [DOUBT, STOP, STOP]
    unclear = "Entry 2 decodes as a request by user1 for service code 7."
    named = (unclear, "entry 3 approves", "entry 5 approves")
    assert all(
        name in message for name, (_verdict, message) in zip(named, findings, strict=True)
    )
    names = [[record.requester for record in entry.records] for entry in read_entries(token)]
    assert names == [[], ["user1"], ["admin"], [], ["admin"]]


def test_disguised_token_is_detected_despite_odd_values_or_trailing_bytes():
    several = a_record(service_code=UNKNOWN_CODE) + a_record(service_code=5)
    odd = ({"requester": "release-team"}, {"requester": b"\xe9lise"}, {"reserved": 1})
    after = (b"\0", b"padding that is no record", bytes(80))
    for data in (
        several,
        *(a_record(service_code=5, key_handle=KEY_HANDLE, **fields) for fields in odd),
        *(approval_data(hsms=2, service_code=5) + padding for padding in after),
    ):
        assert found(registration_with_data(data), "T4").verdict is STOP


def sample_records(name: str) -> tuple[Record, ...]:
    return read_records(parse(sample(name)).approval_data)


def test_published_sample_tokens_decode_to_expected_fields():
    records = sample_records("user-service.unsigned.json")
    at = datetime(2023, 2, 11, 2, 1, 2, tzinfo=UTC)
    assert {
        (
            record.leading,
            record.service_code,
            record.key_handle,
            record.requester,
            record.issued_at,
        )
        for record in records
    } == {(1, 3, 0, "admin", at)}
    assert [
        (record.hsm_number, record.random.hex(), record.reserved) for record in records
    ] == [
        (0x18, "9f5e1647dc3f798dcc90257caf8e59b3", 0),
        (0x15, "5bfbf912e93cdda9aad5f8a3d33caf0f", 0),
        (0x14, "43c365c3c1f2b8841f1ad795e1d44d27", 0),
    ]
    records = sample_records("key-usage.synthetic.json")
    fields = [
        (record.leading, record.service_code, record.key_handle, record.requester)
        for record in records
    ]
    assert fields == [(0x18F, 5, 0x220D, "user1")] * 2
    assert len({record.random for record in records}) == 2
    assert sample_records("seed-key-usage.truncated.json") == ()


MALFORMED_RECORDS = {
    "nothing": b"",
    "a byte short": a_record()[:-1],
    "a byte long": a_record() + b"\0",
    "65 records": approval_data(hsms=65),
    "no name": a_record(requester=""),
    "a name without end": a_record(requester="a" * 32),
    "a NUL inside the name": a_record(requester=b"ad\0min"),
    "a NUL before the name": a_record(requester=b"\0admin"),
    "one record of two": a_record() + a_record(requester=""),
    "all ones": b"\xff" * 80,
    "all zeros": bytes(80),
}


def test_read_records_rejects_malformed_data_and_accepts_boundary_values():
    assert [name for name, data in MALFORMED_RECORDS.items() if read_records(data)] == []
    for name in (b"a" * 31, b"\x01\xc3\xa4"):
        (record,) = read_records(a_record(requester=name))
        assert record.requester == name.decode("latin-1")
    for seconds, moment in (
        (0, datetime(1970, 1, 1, tzinfo=UTC)),
        (253402214400, datetime(9999, 12, 31, tzinfo=UTC)),
        (253402214401, None),
        (2**64 - 1, None),
    ):
        (record,) = read_records(a_record(issued_at=seconds))
        assert record.issued_at == moment


@given(st.binary(min_size=80, max_size=80) | st.binary(max_size=400))
def test_read_records_never_fails_on_arbitrary_bytes(data):
    records = read_records(data)
    assert len(records) in {0, len(data) / 80}
    assert all(record.issued_at is None or record.issued_at.tzinfo for record in records)


# --- Service names ---


def test_known_service_accepts_spelling_variants_and_rejects_other_words():
    assert set(KNOWN_SERVICES) == {service.value for service in Service}
    for name in KNOWN_SERVICES:
        spelt = (name, name.upper(), name.replace("-", "_"), name.replace("-", " "))
        for word in (*spelt, f" {name} ", f"{name}-management", f"{name}_Management"):
            assert known_service(word) == name
    for word in ("", "-", "management", "users", "user-use", "key", "lease", "key-us\u0430ge"):
        assert known_service(word) is None


@pytest.mark.parametrize(
    ("claimed", "code", "service"),
    [
        ("user-management", 3, "user"),
        ("", 3, "user"),
        ("key-usage", 3, "user"),
        ("user", 5, "key-usage"),
        ("quorum-management", 7, "quorum"),
        ("Cluster", 7, "cluster"),
        ("something new", 7, "something new"),
        ("", 7, ""),
        ("key_usage", None, "key-usage"),
    ],
)
def test_signed_service_code_takes_precedence_over_claimed_service(claimed, code, service):
    data = a_record(service_code=code) if code else b"something new"
    assert service_of(a_service_token(service=claimed, data=data)) == service


OURS = a_signature("ours")


def own_key(digest: bytes, signature: bytes) -> str | None:
    """Return the key name ``mine`` if the signature is ``OURS``, otherwise None.

    This replaces the search of the key store for the key that made a signature.
    """
    assert len(digest) == 32
    return "mine" if signature == OURS else None


def results_with_own_key(token: ClusterToken, check_id: str) -> list[tuple[Verdict, str]]:
    findings: tuple[Finding, ...] = check(token, NOW, own_key)
    return [(f.verdict, str(f.words)) for f in findings if f.check_id == check_id]


TWICE = (Verdict.DOUBT, "user1 appears twice in the list of approvals.")
TWO_NAMES = "The same signature is listed under two names: user1 and user2."


def test_duplicate_user_causes_a_warning_and_shared_signature_causes_a_stop():
    again = an_approval("USER1", signature=a_signature("again"))
    same = [an_approval(name, signature=a_signature()) for name in ("user2", "user1")]
    for approvals, twice, two_names in (
        ([an_approval(), again], [TWICE], []),
        ([an_approval(), an_approval()], [TWICE], []),
        ([an_approval("user1"), an_approval("user2")], [], []),
        ([*same, an_approval("user3")], [], [(STOP, TWO_NAMES)]),
    ):
        token = a_service_token(approvals=approvals)
        assert (results_with_own_key(token, "T9"), results_with_own_key(token, "T10")) == (
            twice,
            two_names,
        )


def test_existing_approval_causes_a_warning_only_if_made_with_own_key():
    token = a_service_token(approvals=[an_approval("user2")])
    message = say(
        "The file contains an approval from {name}, which is not verified here."
    ).format(name="user2")
    assert check(token, NOW, own_key)[-1] == note("T11", message)
    assert worst_verdict(check(token, NOW, own_key)) is GOOD
    names = [f"user{at}" for at in range(8)]
    token = a_service_token(approvals=[an_approval(name) for name in (*names, "u\u202e1")])
    *usual, odd = (message for _, message in results_with_own_key(token, "T11"))
    assert [message.split()[6].rstrip(",") for message in usual] == names
    assert "u\\u{202e}1" in odd
    ours = a_service_token(approvals=[an_approval("user2", signature=OURS)])
    message = "The approval listed as user2 was made with your own key mine."
    assert results_with_own_key(ours, "T11") == [(Verdict.DOUBT, message)]


@pytest.mark.parametrize("make", [a_registration_token, a_login_token])
def test_already_signed_entry_causes_a_warning_that_names_the_entry(make):
    second, third = results_with_own_key(
        make(entries=3, signatures=[None, a_signature(), OURS]), "T11"
    )
    assert second[0] is third[0] is Verdict.DOUBT
    assert second[1].startswith("Entry 2 already has a signature, which is not verified here.")
    assert third[1] == "Entry 3 is already signed with your own key mine."
    assert results_with_own_key(make(entries=3), "T11") == []


def test_login_token_always_causes_a_warning():
    ((verdict, message),) = results_with_own_key(a_login_token(), "T12")
    assert verdict is Verdict.DOUBT
    assert "its content cannot be decoded" in message
    assert "Anyone who has the signed file can use it to pass the signer's MFA check" in message
    assert (
        results_with_own_key(a_service_token(), "T12")
        == results_with_own_key(a_registration_token(), "T12")
        == []
    )
    assert ids(a_login_token()) == ["T12"]
    findings = check(parse(sample("mfa-login.json")), NOW, own_key)
    assert [f.check_id for f in findings] == ["T12", "T11", "T11"]
    assert {f.verdict for f in findings} == {DOUBT}


TOKENS: dict[str, ClusterToken] = {
    "service": a_service_token(hsms=1),
    "service with a key": a_service_token(service="key-usage", hsms=1),
    "signed service": a_service_token(service="key-usage", hsms=1, approvals=[an_approval()]),
    "registration": a_registration_token(),
    "registration of two": a_registration_token(entries=2),
    "signed registration": a_registration_token(signatures=[a_signature()]),
    "login": a_login_token(),
    "signed login": a_login_token(signatures=[a_signature(), a_signature("other")]),
}
UNSIGNED = ("service", "service with a key", "registration", "registration of two")
OTHER_BYTES = b"\0 \"',0:Ax\\]}\xff"
SIGNED_HERE = {
    (digest, a_signature("user1")) for token in TOKENS.values() for digest in digests(token)
}
KEY_NUMBER = re.compile(r"0x[0-9A-Fa-f]{1,16}")


def signed_here(digest: bytes, signature: bytes) -> str | None:
    """Return the key name ``mine`` for the first signature of a signed test token.

    Returns None for any other signature.
    """
    return "mine" if (digest, signature) in SIGNED_HERE else None


def normalised(token: ClusterToken) -> ClusterToken:
    """Return the token in a normal form, so that equivalent tokens compare equal.

    A key reference has several spellings, such as 0x220D and 0x0220d. The claimed service is
    only another name for the signed service code, and a ``service`` field with a damaged name
    counts as an unknown field. Approvals are dropped, because the checks only list them as
    unverified.
    """
    if not isinstance(token, ServiceToken):
        return token
    key = token.key_reference
    if key and KEY_NUMBER.fullmatch(key):
        key = hex(int(key, 16))
    service = service_of(token)
    return replace(token, key_reference=key, service=service, approvals=(), frame="")


def is_change_undetected(data: bytes, whole: ClusterToken) -> bool:
    try:
        token = parse(data)
    except TokenFileError:
        return False
    if worst_verdict(check(token, NOW, signed_here)) is not Verdict.GOOD:
        return False
    return normalised(token) != normalised(whole)


@pytest.mark.parametrize("name", TOKENS)
def test_truncated_token_file_is_rejected_unless_only_whitespace_is_lost(name):
    data = a_file(TOKENS[name])
    is_good = worst_verdict(check(parse(data), NOW, signed_here)) is GOOD
    assert is_good is (name in UNSIGNED)
    whole = len(data.rstrip())
    assert all(parse(data[:size]) == TOKENS[name] for size in range(whole, len(data)))
    for size in range(whole):
        with pytest.raises(TokenFileError):
            parse(data[:size])


@pytest.mark.parametrize("name", TOKENS)
def test_changed_byte_in_token_file_is_always_detected(name, dice):
    data = a_file(TOKENS[name])
    unseen = []
    for at, byte in enumerate(data):
        others = {byte ^ 1 << bit for bit in range(8)} | set(OTHER_BYTES)
        for other in dice.sample(sorted(others - {byte}), 2):
            changed = data[:at] + bytes([other]) + data[at + 1 :]
            if is_change_undetected(changed, TOKENS[name]):
                unseen.append((at, other))
    assert not unseen


@pytest.mark.parametrize("name", TOKENS)
def test_deleted_or_duplicated_byte_in_token_file_is_always_detected(name):
    data = a_file(TOKENS[name])
    unseen = [
        at
        for at in range(len(data))
        for changed in (data[:at] + data[at + 1 :], data[: at + 1] + data[at:])
        if is_change_undetected(changed, TOKENS[name])
    ]
    assert not unseen


def test_is_change_undetected_returns_true_for_a_different_token_that_passes():
    other = a_service_token(hsms=2)
    assert is_change_undetected(a_file(other), TOKENS["service"])
    assert not is_change_undetected(a_file(other), other)
