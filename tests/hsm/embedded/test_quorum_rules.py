# SPDX-License-Identifier: Apache-2.0
"""Tests for token contents, lifetime and scope, and for which approvals count."""

import base64
import hashlib
import json
from dataclasses import replace

import pytest

from approver_gui.hsm import requests as r
from approver_gui.hsm.answers import LiveToken
from approver_gui.hsm.embedded import error_messages as messages
from approver_gui.hsm.embedded.quorum_rules import read_token
from approver_gui.hsm.embedded.state import Fault, FaultKind, RuleError
from approver_gui.hsm.types import KeyFilter, Mechanism, Service, TokenScope
from approver_gui.signing.checks import read_records
from approver_gui.tokens.codec import parse
from tests.builders import a_file, a_service_token, an_approval, fields_of, sample
from tests.hsm.embedded.fake_crypto import approved
from tests.hsm.embedded.memory import START
from tests.hsm.embedded.stage import ADMIN, CU, KEY, PUBLIC, Stage, a_pair, a_sign, create

USAGE = r.GenerateToken(Service.KEY_USAGE, KEY)
MANAGE = r.GenerateToken(Service.KEY_MANAGEMENT, KEY)
ASK_USER = r.GenerateToken(Service.USER)
REGISTRATION = r.GenerateToken(Service.REGISTRATION)


@pytest.fixture
def hsm(stage):
    """Return a session of user1, who owns a key with a quorum value of 2."""
    return stage.owner("user2", quorum=2)


# --- Token contents ---


def test_key_token_records_requester_time_and_key():
    stage = Stage(("HSM-0001", "HSM-0002", "HSM-0003"))
    hsm = stage.owner("user2", quorum=2)
    stage.pass_time(5.5)
    file = hsm.ask(USAGE)
    names = "version service key_reference approval_data token signatures"
    assert " ".join(json.loads(file)) == names
    token = parse(file)
    assert (token.service, token.key_reference) == ("key-usage", "0x000000000000220e")
    assert token.digest == hashlib.sha256(token.approval_data).digest()
    records = read_records(token.approval_data)
    assert len({record.hsm_number for record in records}) == len(records) == 3
    assert len({record.random for record in records}) == 3
    for record in records:
        assert (record.service_code, record.key_handle) == (5, 0x220E)
        assert (record.requester, record.reserved) == ("user1", 0)
        assert record.issued_s == int(START.timestamp()) + 5


def test_token_has_no_record_for_missing_hsm_and_is_listed_as_inconsistent(stage):
    whole = stage.user("officer1", ADMIN).ask(ASK_USER)
    stage.lose_hsm()
    files = whole, stage.admin.ask(ASK_USER)
    stage.admin.ask(REGISTRATION)
    stage.clear_faults()
    records = [read_records(parse(file).approval_data) for file in files]
    assert [[record.service_code for record in group] for group in records] == [[3, 3], [3]]
    listed = [(t.service, t.coverage) for t in stage.admin.ask(r.ListTokens())]
    assert listed == [("user", "full"), ("user", "inconsistent"), ("registration", "full")]


def test_user_token_matches_fields_of_published_sample(stage):
    generated = json.loads(stage.admin.ask(ASK_USER))
    published = json.loads(sample("user-service.user-management.json"))
    assert list(generated) == list(published)
    for name in ("version", "service", "signatures"):
        assert generated[name] == published[name]


def test_key_management_and_quorum_management_tokens_have_their_own_service_names(stage, hsm):
    files = hsm.ask(MANAGE), stage.admin.ask(r.GenerateToken(Service.QUORUM))
    services = [json.loads(file)["service"] for file in files]
    assert services == ["key-management", "quorum-management"]


@pytest.mark.parametrize(("name", "role"), [("user1", CU), ("admin", ADMIN)])
def test_registration_token_has_an_empty_signature_entry_for_its_user(stage, name, role):
    fields = json.loads(stage.user(name, role).ask(REGISTRATION))
    assert list(fields) == ["version", "tokens", "signatures"]
    assert fields["signatures"] == [{"username": name, "role": role.value, "signature": ""}]
    (entry,) = fields["tokens"]
    assert list(entry) == ["approval_data", "unsigned", "signed"]
    assert entry["signed"] == ""


def test_registration_entries_contain_no_decodable_records():
    stage = Stage(("HSM-0001", "HSM-0002", "HSM-0003"))
    stage.set_fault(Fault(FaultKind.SEVERAL_ENTRIES))
    stage.lose_hsm()
    fields = json.loads(stage.admin.ask(REGISTRATION))
    hashed = [base64.b64decode(entry["approval_data"]) for entry in fields["tokens"]]
    assert len(set(hashed)) == 2
    for data, entry in zip(hashed, fields["tokens"], strict=True):
        assert read_records(data) == ()
        assert len(data) == 245
        assert base64.b64decode(entry["unsigned"]) == hashlib.sha256(data).digest()


@pytest.mark.parametrize(
    ("who", "request_", "why"),
    [
        *(
            ("user1", r.GenerateToken(service), messages.WRONG_ROLE)
            for service in (Service.USER, Service.QUORUM, Service.CLUSTER)
        ),
        ("user1", r.GenerateToken(Service.KEY_USAGE, PUBLIC), messages.NO_KEY_QUORUM),
        ("user1", r.GenerateToken(Service.KEY_USAGE), messages.BAD_FILTER_USE),
        ("user1", r.GenerateToken(Service.KEY_USAGE, KeyFilter()), messages.BAD_KEY_FILTER),
        ("user1", r.GenerateToken(Service.REGISTRATION, KEY), messages.BAD_FILTER_USE),
        ("user1", r.DeleteTokens(TokenScope.USER), messages.WRONG_ROLE),
        ("user1", r.SetQuorumValue(Service.QUORUM, 2), messages.WRONG_ROLE),
        ("user3", USAGE, messages.NO_KEY),
        ("admin", USAGE, messages.WRONG_ROLE),
        ("admin", r.GenerateToken(Service.CLUSTER), messages.BAD_SERVICE),
        *(
            ("admin", r.SetQuorumValue(Service.QUORUM, m), messages.BAD_QUORUM_VALUE)
            for m in (-1, 1, 9)
        ),
        ("admin", r.SetQuorumValue(Service.USER, 2), messages.USER_ABOVE_QUORUM),
        ("admin", r.SetQuorumValue(Service.KEY_USAGE, 2), messages.BAD_SERVICE),
        ("admin", r.SetQuorumValue(Service.CLUSTER, 2), messages.BAD_SERVICE),
        *(("", request, messages.NOT_LOGGED_IN) for request in (USAGE, ASK_USER, REGISTRATION)),
        ("", r.DeleteTokens(TokenScope.USER), messages.NOT_LOGGED_IN),
    ],
)
def test_invalid_or_unauthorised_token_requests_are_refused(stage, hsm, who, request_, why):
    asking = hsm if who == "user1" else stage.somebody(who)
    assert asking.refusal(request_) == why


# --- Token limits, expiry, listing and deletion ---


@pytest.mark.parametrize("service", [Service.USER, Service.QUORUM])
def test_admin_can_have_only_one_unexpired_token_per_service(stage, service):
    ask = r.GenerateToken(service)
    stage.admin.ask(ask)
    assert stage.admin.refusal(ask) == messages.ONE_TOKEN
    assert stage.user("admin", ADMIN).refusal(ask) == messages.ONE_TOKEN
    assert stage.user("officer1", ADMIN).ask(ask)
    stage.pass_time(600)
    assert stage.admin.ask(ask)
    stage.admin.ask(r.DeleteTokens(TokenScope.USER))
    assert stage.admin.ask(ask)


def test_token_table_is_limited_to_1024_unexpired_tokens(stage, hsm):
    hsm.ask(USAGE)
    (token,) = stage.state.tokens.values()
    many_tokens = {
        f"{at:064x}": replace(token, digest=at.to_bytes(32, "big")) for at in range(1024)
    }
    stage.state = replace(stage.state, tokens=many_tokens)
    assert hsm.refusal(USAGE) == messages.TABLE_FULL
    stage.pass_time(600)
    assert hsm.ask(USAGE)
    assert len(stage.state.tokens) == 1
    stage.set_fault(Fault(FaultKind.CROWDED))
    assert hsm.refusal(USAGE) == messages.TABLE_FULL


def key_line(username, service="key-usage", key=0x220E, count=1):
    """Return the list entry for a user's key tokens.

    The entry has no quorum value or timeout.
    """
    return LiveToken(username, service, None, None, None, "unknown", f"0x{key:016x}", count)


def test_any_user_can_list_all_tokens_and_similar_key_tokens_share_one_row(stage, hsm):
    stage.admin.ask(ASK_USER)
    hsm.ask(REGISTRATION)
    stage.pass_time(30)
    hsm.ask(a_pair("user2", quorum=2, label="seal"))
    seal = r.GenerateToken(Service.KEY_USAGE, KeyFilter(label="seal"))
    for asking, ask in ((hsm, USAGE), (stage.user("user2"), USAGE), (hsm, seal), (hsm, USAGE)):
        asking.ask(ask)
    hsm.ask(MANAGE)
    hsm.ask(r.DeleteKey(KEY))  # its tokens outlive the key
    assert stage.user("user3").ask(r.ListTokens()) == (
        LiveToken("admin", "user", 1, 0, 570, "full"),
        LiveToken("user1", "registration", 1, 0, 570, "full"),
        key_line("user1", count=2),
        key_line("user2"),
        key_line("user1", key=0x2210),
        key_line("user1", "key-management"),
    )


def test_token_count_includes_only_tokens_on_every_hsm():
    stage = Stage(("A", "B", "C"))
    hsm = stage.owner("user2", quorum=2)
    hsm.ask(USAGE)
    stage.lose_hsm()
    hsm.ask(USAGE)
    assert hsm.ask(r.ListTokens()) == (key_line("user1", count=2),)
    stage.clear_faults()
    assert hsm.ask(r.ListTokens()) == (key_line("user1", count=1),)


def test_tokens_are_deleted_by_admin_or_at_logout(stage, hsm):
    hsm.ask(REGISTRATION)
    stage.admin.ask(ASK_USER)
    stage.log.clear()
    stage.admin.ask(r.DeleteTokens(TokenScope.USER))
    assert [t.username for t in hsm.ask(r.ListTokens())] == ["user1"]
    stage.admin.ask(r.DeleteTokens(TokenScope.ALL))
    assert hsm.ask(r.ListTokens()) == ()
    assert stage.opcodes() == ["CN_DELETE_TOKEN"] * 2
    hsm.ask(REGISTRATION)
    hsm.ask(r.LogOut())
    assert stage.admin.ask(r.ListTokens()) == ()


# --- Quorum values ---


def test_quorum_value_of_the_user_service_cannot_exceed_that_of_the_quorum_service(stage):
    assert stage.session().ask(r.ListQuorumValues()) == (("user", 1), ("quorum", 1))
    assert stage.session().ask(r.ListTimeouts()).approved_s == 600
    stage.raise_m(2)
    file = stage.both(Service.QUORUM)
    assert (
        stage.admin.refusal(r.SetQuorumValue(Service.USER, 3, file))
        == messages.USER_ABOVE_QUORUM
    )
    stage.admin.ask(r.SetQuorumValue(Service.QUORUM, 3, file))
    assert stage.opcodes() == ["CN_GET_TOKEN", *["CN_APPROVE_TOKEN"] * 2, "CN_SET_M_VALUE"]


def test_hsm2m_has_quorum_value_for_cluster_service(stage):
    values = {**stage.state.quorum_values, "cluster": 1}
    stage.state = replace(stage.state, quorum_values=values)
    assert stage.admin.ask(r.GenerateToken(Service.CLUSTER))
    stage.admin.ask(r.SetQuorumValue(Service.CLUSTER, 2))
    assert dict(stage.admin.ask(r.ListQuorumValues()))["cluster"] == 2


# --- Which approvals count ---


def approved_by(*names, old=b"", new=b"", **role):
    """Return a function that adds these users' approvals to a token file.

    The function then replaces the first occurrence of ``old`` with ``new``.
    """
    return lambda file: approved(file, *names, **role).replace(old, new, 1 if old else 0)


def with_other_metadata(file):
    claims = {"service": "key-management", "key_reference": "0x1"}
    return json.dumps(json.loads(approved(file, "user1", "user2")) | claims).encode()


@pytest.mark.parametrize(
    "approve",
    [
        approved_by("user1", "user2"),
        approved_by("user1", "user2", role="crypto-user"),
        approved_by("user1", "user2", old=b'"user2"', new=b'"USER2"'),
        with_other_metadata,
    ],
)
def test_token_can_be_used_for_only_one_signature_whatever_its_metadata_claims(hsm, approve):
    for file in [approve(hsm.ask(USAGE)) for _ in range(2)]:
        assert hsm.ask(a_sign(file)).signature
        assert hsm.refusal(a_sign(file)) == messages.BAD_APPROVAL


INVALID_FILES = {
    "nobody's": (lambda _file: None, messages.QUORUM_FAILED),
    "empty": (lambda _file: b"", messages.BAD_FILE),
    "two files": (lambda _file: b"{}" * 10, messages.BAD_FILE),
    "unsigned": (bytes, messages.NO_SIGNATURES),
    "one user twice": (
        approved_by("user2", "user2", old=b'"user2"', new=b'"User2"'),
        messages.too_few(1, 2),
    ),
    "a stranger's": (approved_by("user1", "user2", "user3"), messages.BAD_APPROVAL),
    "an unknown user's": (approved_by("user1", "user2", "nobody"), messages.BAD_APPROVAL),
    "an admin's": (approved_by("user1", "user2", "admin"), messages.BAD_APPROVAL),
    "another's name": (
        approved_by("user1", "user3", old=b'"user3"', new=b'"user2"'),
        messages.BAD_APPROVAL,
    ),
    "a wrong role": (approved_by("user1", "user2", role="admin"), messages.BAD_APPROVAL),
    "other data": (
        approved_by("user1", "user2", old=b': "AAEA', new=b': "AAEB'),
        messages.BAD_APPROVAL,
    ),
}


@pytest.mark.parametrize("name", INVALID_FILES)
def test_invalid_approval_file_is_refused_but_token_stays_usable(hsm, name):
    corrupt, why = INVALID_FILES[name]
    file = hsm.ask(USAGE)
    assert hsm.refusal(a_sign(corrupt(file))) == why
    assert hsm.ask(a_sign(approved(file, "user1", "user2")))


def test_failed_signing_does_not_consume_token(hsm):
    sign = a_sign(approved(hsm.ask(USAGE), "user1", "user2"))
    assert hsm.refusal(replace(sign, mechanism=Mechanism.RSA_PKCS)) == messages.DOES_NOT_FIT
    assert hsm.ask(sign).signature


def test_approval_beyond_the_quorum_is_refused_if_its_user_has_no_registered_key(stage):
    stage.admin.ask(create("user9"))
    hsm = stage.owner("user2", "user9", quorum=2)
    sign = a_sign(approved(hsm.ask(USAGE), "user1", "user2", "user9"))
    assert hsm.refusal(sign) == messages.BAD_APPROVAL
    stage.register("user9")
    assert hsm.ask(sign).signature


def test_approver_role_must_match_the_service_even_if_the_username_exists_in_both_roles(
    stage, hsm
):
    stage.admin.ask(create("user1", ADMIN))
    assert hsm.ask(a_sign(approved(hsm.ask(USAGE), "user1", "user2"))).signature
    stage.raise_m()
    file = approved(stage.admin.ask(ASK_USER), "admin", "user2")
    assert stage.admin.refusal(create("user9", approval=file)) == messages.BAD_APPROVAL


@pytest.mark.parametrize("service", ["user-management", "user", None])
@pytest.mark.parametrize("role", ["admin", None])
def test_every_published_signed_file_format_is_accepted(stage, service, role):
    stage.raise_m()
    fields = json.loads(approved(stage.admin.ask(ASK_USER), "admin", "officer1", role=role))
    fields["service"] = service
    if service is None:
        del fields["service"]
    stage.admin.ask(create("user9", approval=json.dumps(fields).encode()))
    assert "crypto-user/user9" in stage.state.accounts


def test_embedded_cluster_rejects_files_that_need_lenient_parsing():
    token = a_service_token(approvals=[an_approval()])
    wrapped = fields_of(token)
    assert read_token(a_file(token)) == read_token(json.dumps(wrapped).encode()) == token
    wrapped["signatures"][0]["signature"] += "\n"
    in_utf_16 = a_file(token).decode().encode("utf-16")
    for data in (in_utf_16, json.dumps(wrapped).encode(), b"{"):
        with pytest.raises(RuleError):
            read_token(data)


# --- Which operations need approvals (see also test_histories.py) ---


@pytest.mark.parametrize(
    "request_",
    [
        r.ShareKey(KEY, "user3"),
        r.UnshareKey(KEY, "user9"),
        r.SetKeyAttribute(KEY, "label", "new"),
    ],
)
def test_key_management_needs_approvals_from_users_who_already_own_or_share_the_key(
    stage, request_
):
    stage.admin.ask(create("user9"))
    hsm = stage.owner("user2", "user9", quorum=2)
    stage.log.clear()
    assert hsm.refusal(request_) == messages.QUORUM_FAILED
    file = hsm.ask(MANAGE)
    strange = replace(request_, approval=approved(file, "user1", "user3"))
    assert hsm.refusal(strange) == messages.BAD_APPROVAL
    hsm.ask(replace(request_, approval=approved(file, "user1", "user2")))
    assert stage.opcodes().count("CN_APPROVE_TOKEN") == 2


def test_approval_is_optional_and_ignored_if_the_operation_needs_none(stage, hsm):
    assert hsm.ask(r.DeleteKey(KEY)) == "Key deleted successfully"
    assert stage.admin.ask(create("user9", approval=b"anything")).username == "user9"


def test_audit_log_records_the_approvals_but_not_the_signing_itself(stage, hsm):
    hsm.ask(a_pair(label="free"))
    file = approved(hsm.ask(USAGE), "user1", "user2")
    stage.log.clear()
    hsm.ask(a_sign(None, KeyFilter(label="free")))
    assert stage.log == []
    hsm.ask(a_sign(file))
    assert stage.opcodes() == ["CN_APPROVE_TOKEN"] * 2
