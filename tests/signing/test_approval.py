# SPDX-License-Identifier: Apache-2.0
"""Tests that ``approve`` enforces its rules in order, for any caller and key."""

from dataclasses import replace

import pytest

from approver_gui.signing.approval import (
    Decision,
    Event,
    approve,
    is_reason,
    name_fault,
    require_consent,
    signed_file,
)
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.signing.messages import BadSignatureError, RefusedError, TokenFileError, say
from approver_gui.signing.token_file import digests, parse
from approver_gui.tokens.operation_file import PREDICATE_TYPE, encoding, write_statement
from tests.builders import (
    a_login_token,
    a_registration_token,
    a_service_token,
    a_signature,
    an_approval,
)
from tests.keys.stand_ins import a_key, another_key

GOOD, DOUBT, STOP = ((Finding("T0", verdict, say("found")),) for verdict in Verdict)
DECISION = Decision("mine", "user1", "crypto-user")
ACKNOWLEDGED = replace(DECISION, acknowledgement="I am logging in")
STATEMENT = b"what will be done"
TOKENS = {
    "service": a_service_token(approvals=[an_approval("user2")]),
    "registration": a_registration_token(entries=2),
    "login": a_login_token(entries=3),
}


class SigningHarness:
    """A fake signing key and a fake log, both of which can be made to fail.

    Calls to both are recorded in one list, so that tests can check their order.
    """

    def __init__(self, *, refuses=None, digests_by=a_key, sheets_by=a_key):
        self.calls = []
        self.public = a_key().public
        self._refuses, self._digests_by, self._sheets_by = refuses, digests_by, sheets_by

    def sign(self, digest):
        self.calls.append(digest)
        return self._digests_by().sign(digest)

    def sign_sheet(self, encoding):
        self.calls.append(encoding)
        return self._sheets_by().sign_sheet(encoding)

    def log(self, event):
        if event is self._refuses:
            raise OSError("the medium is full")
        self.calls.append(event)

    def approve(
        self, token=TOKENS["service"], statement=None, findings=GOOD, decision=ACKNOWLEDGED
    ):
        return approve(
            token, statement, findings=findings, decision=decision, key=self, log=self.log
        )


@pytest.mark.parametrize("kind", TOKENS)
def test_approve_logs_the_decision_then_signs_then_logs_the_signature(kind):
    approver, token = SigningHarness(), TOKENS[kind]
    signed, over_statement = approver.approve(token, STATEMENT)
    assert approver.calls == [Event.DECIDED, *digests(token), STATEMENT, Event.SIGNED]
    assert digests(signed) == digests(token)
    assert over_statement == a_key().sign_sheet(STATEMENT)


def a_sheet_body(digest, kind=PREDICATE_TYPE):
    return write_statement(kind, {"payload": bytes(32), "token": digest}, {"reason": "M\xe4rz"})


BODY_FORMS = {
    "plain": lambda body: body,
    "marked": lambda body: body.decode().encode("utf-8-sig"),
    "utf-16": lambda body: body.decode().encode("utf-16"),
    "utf-16-be": lambda body: body.decode().encode("utf-16-be"),
    "space, utf-16-le": lambda body: f"\u2003{body.decode()}".encode("utf-16-le"),
    "space, utf-16-be": lambda body: f"\u2003{body.decode()}".encode("utf-16-be"),
    "no-break space": lambda body: body.replace(b"{", "{\xa0".encode()),
    "escaped": lambda body: body.replace(b"urn:", rb"\u0075rn:"),
}


@pytest.mark.parametrize("form", BODY_FORMS)
@pytest.mark.parametrize("kind", TOKENS)
def test_approve_refuses_sheet_of_another_token(kind, form):
    approver, sheet = SigningHarness(), encoding(BODY_FORMS[form](a_sheet_body(b"x" * 32)))
    overruled = replace(ACKNOWLEDGED, overrule="I am sure")
    with pytest.raises(RefusedError, match="sheet"):
        approver.approve(TOKENS[kind], sheet, decision=overruled)
    assert approver.calls == []


@pytest.mark.parametrize(
    "damage", [(b'"token"', b'"other"'), (b'"digest"', b'"other"'), (b"{", b"")]
)
def test_approve_refuses_sheet_without_readable_token_digest(damage):
    body = a_sheet_body(TOKENS["service"].digest).replace(*damage)
    with pytest.raises(RefusedError, match="sheet"):
        SigningHarness().approve(statement=encoding(body))


def test_approve_compares_sheet_with_the_digest_that_it_signs():
    token = replace(TOKENS["service"], digest=b"x" * 32)
    sheet = encoding(a_sheet_body(TOKENS["service"].digest))
    with pytest.raises(RefusedError, match="sheet"):
        SigningHarness().approve(token, sheet, decision=replace(DECISION, overrule="I am sure"))


@pytest.mark.parametrize(
    "statement",
    [
        *(encoding(it(a_sheet_body(TOKENS["service"].digest))) for it in BODY_FORMS.values()),
        encoding(a_sheet_body(b"x" * 32, "urn:example:other")),
        encoding(a_sheet_body(b"x" * 32), "text/plain"),
        encoding(b"not JSON"),
        encoding(b"[]"),
    ],
    ids=[*BODY_FORMS, "other predicate", "other payload type", "text", "list"],
)
def test_approve_signs_matching_sheet_and_other_statements(statement):
    assert SigningHarness().approve(statement=statement)[1] == a_key().sign_sheet(statement)


def test_approve_appends_to_existing_approvals():
    signed, over_statement = SigningHarness().approve()
    others, ours = signed.approvals
    assert others == an_approval("user2")
    assert (ours.username, ours.role) == ("user1", "crypto-user")
    assert ours.signature == a_key().sign(signed.digest)
    assert over_statement is None


def test_approve_signs_each_entry_over_its_own_digest():
    for token in (TOKENS["registration"], TOKENS["login"]):
        signed, _ = SigningHarness().approve(token)
        signatures = [entry.signature for entry in signed.entries]
        assert signatures == list(map(a_key().sign, digests(token)))


def test_statement_can_be_approved_without_token():
    approver = SigningHarness()
    assert approver.approve(None, STATEMENT) == (None, a_key().sign_sheet(STATEMENT))
    assert approver.calls == [Event.DECIDED, STATEMENT, Event.SIGNED]


def test_approve_requires_findings():
    with pytest.raises(TypeError, match="findings"):
        approve(TOKENS["service"], None, decision=DECISION, key=a_key(), log=print)
    approver = SigningHarness()
    with pytest.raises(ValueError, match="has not been checked"):
        approver.approve(findings=())
    assert approver.calls == []


@pytest.mark.parametrize(
    ("findings", "typed", "may_sign"),
    [
        (GOOD, {}, True),
        (DOUBT, {}, False),
        (DOUBT, {"overrule": "I know why"}, False),
        (DOUBT, {"acknowledgement": "I know why"}, True),
        (STOP, {}, False),
        (STOP, {"acknowledgement": "I know why"}, False),
        (STOP, {"overrule": "I know why"}, True),
        (STOP, {"overrule": "  xx  "}, False),
        (GOOD + STOP + DOUBT, {"acknowledgement": "I know why"}, False),
        (STOP + GOOD, {}, False),
        (DOUBT + GOOD, {}, False),
    ],
)
def test_approve_refuses_unless_warnings_are_acknowledged_and_stops_are_overruled(
    findings, typed, may_sign
):
    approver = SigningHarness()
    if may_sign:
        approver.approve(findings=findings, decision=replace(DECISION, **typed))
        assert approver.calls[-1] is Event.SIGNED
        return
    with pytest.raises(RefusedError, match=r"Result of the checks on this token: (doubt|stop)"):
        approver.approve(findings=findings, decision=replace(DECISION, **typed))
    assert approver.calls == []


def test_approve_runs_the_checks_again_even_if_the_caller_passes_good_findings():
    approver, altered = SigningHarness(), a_service_token(digest=bytes(32))
    for token, decision in ((altered, ACKNOWLEDGED), (TOKENS["login"], DECISION)):
        with pytest.raises(RefusedError):
            approver.approve(token, findings=GOOD, decision=decision)
    with pytest.raises(ValueError, match="has not been checked"):
        approver.approve(findings=iter(()))
    assert approver.calls == []


def test_reason_needs_at_least_three_characters_that_are_not_all_the_same():
    assert all(map(is_reason, ("yes", "a drill", " ab1 ", "\u00fcbt")))
    assert not any(map(is_reason, ("", "   ", "ab", " ab ", "aaa", "aAa", "...", "a..")))


def test_approve_rejects_invalid_hsm_user_name_or_role():
    approver, role = SigningHarness(), "neither crypto-user nor admin"
    for edited, message in (
        ({"username": ""}, "must be 1 to 31 .* Found: Nothing"),
        ({"username": "u" * 32}, "must be 1 to 31"),
        ({"username": "user 1"}, "must be 1 to 31 .* Found: user 1"),
        ({"role": "crypto-officer"}, role),
        ({"role": ""}, role),
    ):
        with pytest.raises(RefusedError, match=message):
            approver.approve(decision=replace(DECISION, **edited))
    assert approver.calls == []
    for decision in (replace(DECISION, role="admin"), replace(DECISION, username="u" * 31)):
        require_consent(Verdict.GOOD, decision)
        assert name_fault(decision.username) is None


@pytest.mark.parametrize("event", Event)
def test_approve_aborts_if_event_cannot_be_logged(event):
    approver = SigningHarness(refuses=event)
    with pytest.raises(OSError, match="full"):
        approver.approve(statement=STATEMENT)
    assert event not in approver.calls
    assert bool(approver.calls) is (event is Event.SIGNED)


@pytest.mark.parametrize("wrong", ["digests_by", "sheets_by"])
def test_bad_signature_is_rejected_and_error_names_the_key(wrong):
    approver = SigningHarness(**{wrong: another_key})
    with pytest.raises(BadSignatureError, match="key mine does not verify"):
        approver.approve(statement=STATEMENT)
    assert Event.SIGNED not in approver.calls


# --- Signed file ---


@pytest.mark.parametrize("kind", TOKENS)
def test_output_of_signed_file_can_be_parsed_back_into_the_same_token(kind):
    signed, _ = SigningHarness().approve(TOKENS[kind])
    assert parse(signed_file(signed, DECISION, a_key().public)) == signed


def test_signed_file_is_refused_unless_the_signer_has_signed_every_entry():
    login, _ = SigningHarness().approve(TOKENS["login"])
    under_another_name, _ = SigningHarness().approve(
        decision=replace(DECISION, username="user3")
    )
    invalid_tokens = [
        TOKENS["service"],
        a_service_token(approvals=[an_approval("user1")]),
        TOKENS["login"],
        a_registration_token(signatures=[a_signature()]),
        under_another_name,
    ]
    for at, entry in enumerate(login.entries):
        entries = [*login.entries]
        entries[at] = replace(entry, signature=a_signature())
        invalid_tokens.append(replace(login, entries=tuple(entries)))
    for token in invalid_tokens:
        with pytest.raises(BadSignatureError, match="does not verify"):
            signed_file(token, DECISION, a_key().public)


def test_signed_file_verifies_the_serialised_bytes_instead_of_the_token_in_memory():
    signed, _ = SigningHarness().approve()
    (*others, ours) = signed.approvals
    without_place = replace(ours, frame='{"username":null}')
    with pytest.raises(TokenFileError, match="signature: the field is missing"):
        signed_file(
            replace(signed, approvals=(*others, without_place)), DECISION, a_key().public
        )
