# SPDX-License-Identifier: Apache-2.0
"""Tests for ceremony reports and the history of past operations."""

import base64
import hashlib
import re
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from html.parser import HTMLParser

import pytest

from approver_gui.errors import HsmOutcomeUnknownError, HsmRefusedError, RefusedError
from approver_gui.features.evidence.history import (
    History,
    JournalledCeremony,
    JournalledOutcome,
    PastOperation,
    entries_about,
    open_questions,
    settle,
    transaction_ceremonies,
)
from approver_gui.features.evidence.past_reports import report_of, report_of_journalled_ceremony
from approver_gui.features.evidence.report import REHEARSAL, Report, Section, report_of_ceremony
from approver_gui.features.evidence.report_html import report_html
from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.ceremony.operations.admin import (
    CreateUserOperation,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.signatures import OutputForm, save
from approver_gui.hsm.answers import Signature
from approver_gui.hsm.embedded import error_messages
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.requests import CreateUser, GenerateToken, Sign
from approver_gui.hsm.types import Hash, Mechanism, Role
from approver_gui.journal import examine
from approver_gui.keys.team.roster import Roster
from approver_gui.signing.checks import Verdict
from approver_gui.text import grouped_hex, say, to_pgp_words
from tests.features.evidence.histories import ceremonies_in_journal, history
from tests.features.evidence.report_text import (
    LIMITS_TITLE,
    journal_limits,
    report_rows,
    report_table,
)
from tests.flows.ceremony.cluster_states import an_unchecked_deletion
from tests.flows.ceremony.digests import of_digest
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import (
    DOCUMENT,
    CoordinatorHarness,
    alter_response,
    ecdsa,
    fail_after,
    fail_before,
    password_of,
    unknown_outcome,
)
from tests.flows.registry import Registry, signature_of
from tests.hsm.approvers import approved, key_of
from tests.journal.builders import a_journal
from tests.payloads.real_life import SUPPLIERS, payments

NOT_COUNTED = "Warnings and items that were not counted"


@pytest.fixture
def registry(tmp_path):
    return Registry(tmp_path)


@pytest.fixture
def coordinator(registry):
    registry.log_in()
    return registry


def later(registry: Registry) -> Report:
    """Return the only ceremony's report, built from the journal as after a restart."""
    (journalled,) = ceremonies_in_journal(registry.entries())
    return report_of_journalled_ceremony(journalled, registry.report_context())


def both(registry: Registry, ceremony_id: str) -> tuple[Report, Report]:
    """Return the live report and the report built from the journal."""
    return registry.report(ceremony_id), later(registry)


def labels(report: Report) -> list[str]:
    return [str(name) for part in report.sections for name, _ in part.rows]


def notes(report: Report) -> dict[str, str]:
    return {str(part.title): str(part.note) for part in report.sections}


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def in_groups(digest: bytes) -> str:
    return grouped_hex(digest, 2 * len(digest))


def test_report_of_signed_document_contains_all_evidence(coordinator):
    ceremony = coordinator.request()
    for name in ("user3", "user2"):
        coordinator.pass_time(60)
        coordinator.approve(ceremony, name)
    ceremony = execute_ceremony(coordinator.flow, ceremony.id).ceremonies[-1]
    here, then = both(coordinator, ceremony.id)
    for report in (here, then):
        assert str(report.what) == str(ceremony.operation.sentence())
        assert (report.verdict, report.banner) == (Verdict.GOOD, None)
        fields = report_rows(report)
        assert str(fields["Requester"]) == "user1 (crypto-user)"
        assert str(fields["Key"]) == str(ceremony.operation.key.display_name())
        assert fields["Signed file"] == "payment-0042.json"
        assert fields["SHA-256 of the file"] == sha256(DOCUMENT)
        assert str(fields["Approvals needed"]) == "2 approvals"
        assert fields["Digest"] == ceremony.token.digest
        assert fields["Requested"] == ceremony.requested_at
        assert "assumed to be ten minutes" in str(fields["Valid until"])
        assert fields["Signature's SHA-256"] == sha256(signature_of(ceremony).raw)
        assert fields["Seal of the journal's last entry"] == bytes.fromhex(
            coordinator.entries()[-1].seal
        )
        assert fields["Report created"] == coordinator.clock()
        assert NOT_COUNTED not in notes(report)

    asked_at, now = ceremony.requested_at, coordinator.clock()
    first, seal = now - timedelta(seconds=60), coordinator.entries()[-1].seal
    raw, der = signature_of(ceremony).raw, signature_of(ceremony).der
    fields = report_rows(here)
    assert str(here.title) == f"Report on ceremony {ceremony.id}"
    assert "The public key verifies the signature" in str(here.outcome)
    assert (fields["Cluster"], fields["Executed"]) == ("cluster-abc", now)
    assert fields["Issued (cluster time)"] == asked_at
    assert fields["SHA-256 of the DER signature"] == in_groups(sha256(der))
    assert fields["SHA-256 of that file"] == in_groups(sha256(base64.b64encode(raw) + b"\n"))
    assert str(fields["Output format"]) == "base64, 89 bytes"
    assert str(fields["Verified"]).startswith(
        "yes, on this computer, with the previously exported public key"
    )
    assert fields["Seal of that entry"] == in_groups(bytes.fromhex(seal))
    for line, name, at in zip(
        report_table(here, "Approvals"), ("user2", "user3"), (now, first), strict=True
    ):
        key = " ".join(to_pgp_words(key_of(name).public.fingerprint())[:8])
        assert line == (name, "crypto-user", f"Person {name}", key, str(at))
    fields = report_rows(then)
    assert str(then.title).endswith(f"{ceremony.id}, based only on the journal")
    assert "payment-0042.json was signed" in str(then.outcome)
    assert (fields["Recorded"], str(fields["Cluster"])) == (asked_at, "not recorded")
    assert fields["Sent as"] == "ecdsa, sha256, data"
    assert fields["Execution started"] == fields["Recorded as executed"] == now
    assert str(fields["Verified"]).startswith("yes, at the time of signing")
    assert fields["Seal of this cluster's last entry"] == in_groups(bytes.fromhex(seal))
    assert report_table(then, "Approvals") == [("user2", str(now)), ("user3", str(first))]
    assert "Which people and keys" in journal_limits(then)
    assert "Which cluster was used" in journal_limits(then)
    html = report_html(then)
    assert signature_of(ceremony).base64 not in html
    assert ceremony.original.decode() not in html


PAYMENT_ROWS = {
    "Signed file": "march.xml",
    "Reason": "Invoices of March",
    "Content type": "payments (ISO 20022 pain.001)",
    "Payments": "3",
    "Sum: EUR": "1,204.50",
    "Payer": "Own firm",
    "Payer's account": "DE89370400440532013000",
}


def test_report_shows_the_reason_the_question_to_approvers_and_the_payment_summary(coordinator):
    operation = coordinator.a_signing(ecdsa(payments(SUPPLIERS), "march.xml"))
    ceremony = coordinator.flow.request(operation, "Invoices of March").ceremonies[-1]
    for report in both(coordinator, ceremony.id):
        assert report_rows(report)["File to be signed"] == "march.xml"
    coordinator.approve(ceremony, "user2", "user3")
    execute_ceremony(coordinator.flow, ceremony.id)
    for report in both(coordinator, ceremony.id):
        fields = {name: str(value) for name, value in report_rows(report).items()}
        asked = (
            "Sign march.xml, 3 payments, 1,204.50 EUR in total, with key"
            f" {operation.key.short}?"
        )
        assert fields["Question put to approvers"] == asked
        assert fields.items() >= PAYMENT_ROWS.items()


def test_report_of_admin_operation_has_no_signature_rows(registry):
    registry.raise_m()
    registry.log_in("admin")
    ceremony = registry.request(an_unchecked_deletion())
    for report in both(registry, ceremony.id):
        assert not any("signed" in label for label in labels(report))
        asked = str(report_rows(report)["Question put to approvers"])
        assert asked == "Delete the user user3 (crypto-user)?"
        assert notes(report)["Approvals"] == "No approval was counted."
        assert report.verdict is Verdict.DOUBT
    assert "the outcome is unknown" in str(later(registry).outcome)
    assert "This is not the final report." in str(registry.report(ceremony.id).outcome)
    assert "Which people and keys" not in journal_limits(later(registry))
    registry.flow.session.log_out()
    void = registry.report(ceremony.id)
    assert str(void.outcome).startswith("Nothing was executed. The session")


def test_report_of_operation_without_approvals_has_no_token_section(registry):
    registry.log_in("admin")
    state = registry.flow.run(
        CreateUserOperation("user9", Role.CRYPTO_USER, password_of("user9"))
    )
    here = report_of(state.runs[-1], registry.report_context())
    for report in (here, later(registry)):
        assert report.verdict is Verdict.GOOD
        assert str(report.outcome) == (
            "The operation was executed. Cluster response: user9 (crypto-user)."
        )
        assert str(report_rows(report)["Approvals needed"]) == "none"
        assert "Key" not in report_rows(report)
        parts = ["Request", "Result", "The journal"]
        assert [title for title in notes(report) if title != LIMITS_TITLE] == parts
    assert "based only on the journal" in notes(later(registry))[parts[0]]


@pytest.mark.parametrize(
    ("absent", "verdict"), [((), Verdict.GOOD), (("crypto-user/user2",), Verdict.DOUBT)]
)
def test_drill_of_an_earlier_version_is_reported_from_the_journal(coordinator, absent, verdict):
    """A drill's entries name no sheet, content or question."""
    record, token = coordinator.flow.session.journal.record, "6e" * 32
    key = {"service": "key-usage", "key": "0x220e", "key_label": "release-key"}
    requester = {"requester": "user1", "requester_role": "crypto-user"}
    message = "All approvers of key release-key (0x220e) sign a token."
    record("operation_fixed", operation="drill", needed=2, words=message, **key, **requester)
    drill = coordinator.entries()[-1].seal[:12]
    record("token_asked", ceremony=drill)
    deadline = {"deadline": "2026-03-14T12:10:00Z", "deadline_source": "assumed"}
    record("token_issued", ceremony=drill, token=token, **deadline)
    record("drill_ended", ceremony=drill, proven=("crypto-user/user1",), absent=absent)
    record("token_void", ceremony=drill, reason="drill ended", token=token)

    report = later(coordinator)

    assert report.verdict is verdict
    assert "The drill ended and nothing was executed" in str(report.outcome)
    assert "still running the ceremony" not in journal_limits(report)


def test_report_lists_uncounted_files_with_reason(coordinator):
    ceremony = coordinator.request()
    forged = approved(ceremony.original, "user2").replace(b'"user2"', b'"user3"')
    files = [("user3.json", forged), ("plain.json", ceremony.original), ("broken.json", b"{")]
    coordinator.flow.add(ceremony.id, files)
    here, then = both(coordinator, ceremony.id)
    uncounted = {line[0]: line[1:] for line in report_table(here, NOT_COUNTED)}
    ids = {name: line[1] for name, line in uncounted.items()}
    assert ids == {"user3.json": "M11", "plain.json": "M3", "broken.json": "M4"}
    assert uncounted["user3.json"][0] == "user3"
    assert "user2" in uncounted["user3.json"][2]
    handed_in = report_table(then, "Submitted files")
    assert (str(coordinator.clock()), "broken.json", in_groups(sha256(b"{"))) in handed_in
    findings = {text for _, what, text in handed_in if what == "Finding"}
    assert {"M4 doubt broken.json", "M11 doubt user3"} <= findings


def test_report_of_unknown_outcome_lists_what_to_check(coordinator):
    ceremony = coordinator.ready()
    coordinator.faults[Sign] = fail_after(unknown_outcome())
    execute_ceremony(coordinator.flow, ceremony.id)
    here, then = both(coordinator, ceremony.id)
    assert "The outcome is unknown" in str(here.outcome)
    assert "the outcome is unknown" in str(then.outcome)
    for report in (here, then):
        assert report.verdict is Verdict.STOP
        steps = report_table(report, "Result")
        assert [number for number, _ in steps] == ["1", "2", "3", "4"]
        assert "does not record signing operations" in steps[1][1]
    fields = report_rows(then)
    assert fields["Recorded as outcome unknown"] == coordinator.clock()
    assert "No answer came." in str(fields["Recorded reason"])
    assert fields["Approvals sent"] == "user1, user2"
    assert "SHA-256 of that file" in fields
    assert "End of execution" not in fields
    assert "can be determined only on the cluster" in journal_limits(then)
    assert "still running the ceremony" in journal_limits(then)


def test_report_has_a_stop_verdict_if_the_signature_does_not_verify(coordinator):
    ceremony = coordinator.ready()
    wrong = alter_response(lambda answer: Signature(answer.key_reference, bytes(64)))
    coordinator.faults[Sign] = wrong
    execute_ceremony(coordinator.flow, ceremony.id)
    for report in both(coordinator, ceremony.id):
        assert report.verdict is Verdict.STOP
        assert "does not verify" in str(report.outcome)
        assert str(report_rows(report)["Verified"]).startswith("NO")
        assert report_rows(report)["Signature's SHA-256"] == sha256(bytes(64))
    assert "What the cluster signed" in journal_limits(later(coordinator))


def test_report_marks_missing_or_undecodable_data_as_unknown(registry):
    ceremony = registry.signed()
    context = replace(registry.report_context(), roster=Roster(), entries=(), last_seal="")
    odd = replace(ceremony, token=replace(ceremony.token, approval_data=b"?"), public_pem=b"?")
    report = report_of_ceremony(odd, context)
    fields = report_rows(report)
    assert report_table(report, "Approvals")[0][3:] == ("unknown", "not recorded")
    assert (
        not {"Seal of the journal's last entry", "Last entry of the ceremony"} & fields.keys()
    )
    assert str(fields["Issued (cluster time)"]) == "could not be decoded"
    assert fields["Public key's SHA-256"] == in_groups(sha256(b"?"))
    without = report_of_ceremony(replace(ceremony, public_pem=None), context)
    assert "Public key's SHA-256" not in report_rows(without)


def test_report_of_rsa_signature_has_no_der_hash(coordinator):
    digest = of_digest("d", sha256(DOCUMENT), Mechanism.RSA_PKCS, Hash.SHA256)
    ceremony = coordinator.ready(
        SignPayload(coordinator.key("seal-key"), digest, OutputForm.RAW)
    )
    execute_ceremony(coordinator.flow, ceremony.id)
    fields = report_rows(coordinator.report(ceremony.id))
    assert str(fields["Output format"]) == "raw, 256 bytes"
    assert "SHA-256 of the DER signature" not in fields
    (executed,) = coordinator.flow.session.state.ceremonies
    assert fields["SHA-256 of that file"] == in_groups(sha256(signature_of(executed).raw))


def test_report_lists_journal_entries_and_saved_signature_path(registry, tmp_path):
    ceremony = registry.signed()
    registry.journal.record("report_saved", ceremony="another")
    events = (
        "operation_fixed token_asked token_issued files_added execution_begun execution_done"
    )
    assert [
        event for _, _, event in report_table(later(registry), "The journal")
    ] == events.split()
    assert "It may be lost" in journal_limits(later(registry))
    path = tmp_path / "payment.sig"
    save(signature_of(ceremony), OutputForm.RAW, path, registry.journal, ceremony.id)
    assert report_rows(later(registry))["Signature saved as"] == str(path)
    assert "It may be lost" not in journal_limits(later(registry))
    (journalled,) = ceremonies_in_journal(registry.entries())
    bare = replace(registry.report_context(), entries=(), last_seal="")
    report = report_of_journalled_ceremony(journalled, bare)
    assert "Valid until" not in report_rows(report)
    assert report_table(report, "Approvals") == [
        ("user1", "not recorded"),
        ("user2", "not recorded"),
    ]
    assert report_table(report, "The journal") == []
    assert (
        not {"Seal of this cluster's last entry", "Seal of the journal's last entry"}
        & report_rows(report).keys()
    )


def test_report_lists_every_execution_attempt_including_an_interrupted_one(coordinator):
    ceremony = coordinator.ready()
    coordinator.faults[Sign] = fail_before(refusal(error_messages.UNAVAILABLE_KEY))
    with pytest.raises(HsmRefusedError):
        execute_ceremony(coordinator.flow, ceremony.id)
    refused = later(coordinator)
    assert refused.verdict is Verdict.DOUBT
    assert str(refused.outcome).startswith("The cluster refused to execute it: ")
    # simulates the process being killed
    coordinator.faults[Sign] = fail_after(KeyboardInterrupt())
    with pytest.raises(KeyboardInterrupt):
        execute_ceremony(coordinator.flow, ceremony.id)
    report = later(coordinator)
    tries = [label for label in labels(report) if "Recorded as" in label or "started" in label]
    assert tries == ["Execution started", "Recorded as refused", "Execution started"]
    assert (
        str(report_rows(report)["End of execution"])
        == "not recorded: Approver GUI exited first"
    )


@pytest.mark.parametrize(
    "fault", [fail_before(unknown_outcome()), fail_before(refusal(error_messages.TABLE_FULL))]
)
def test_report_says_nothing_was_executed_only_if_token_was_refused(coordinator, fault):
    coordinator.faults[GenerateToken] = fault
    with suppress(HsmRefusedError, HsmOutcomeUnknownError):
        coordinator.request()
    report = later(coordinator)
    assert report.verdict is Verdict.DOUBT
    assert "Digest" not in report_rows(report)
    (journalled,) = ceremonies_in_journal(coordinator.entries())
    is_asked = journalled.known is JournalledOutcome.ASKED
    assert ("Whether a token was issued" in journal_limits(report)) == is_asked
    assert ("the outcome is unknown" in str(report.outcome)) == is_asked
    assert (notes(report)["Result"] == "Nothing was executed.") != is_asked


def test_report_shows_malformed_journal_facts_safely(registry):
    note = registry.journal.record
    facts = {"words": "<b>Pay</b>", "needed": "two", "operation": 7, "file": "f", "sha256": "x"}
    ceremony_id = note("operation_fixed", **facts).seal[:12]
    note("execution_begun", ceremony=("a", "b"), approvers="user1")
    note("token_asked", ceremony=ceremony_id)
    note("token_issued", ceremony=ceremony_id, token="odd")
    note("files_added", ceremony=ceremony_id, files="one", approvers="two")
    note("execution_begun", ceremony=ceremony_id, approval_sha256="odd, too")
    report = later(registry)
    fields = report_rows(report)
    assert (fields["SHA-256 of the file"], fields["Digest"]) == ("x", "odd")
    assert fields["SHA-256 of that file"] == "odd, too"
    assert str(fields["Requester"]) == " (not recorded)"
    assert "&lt;b&gt;Pay&lt;/b&gt;" in report_html(report)


class Page(HTMLParser):
    """Collects the tags, attributes and text of an HTML page."""

    def __init__(self, source: str) -> None:
        super().__init__()
        self.tags: list[str] = []
        self.attributes: set[str] = set()
        self.open: list[str] = []
        self.text = ""
        self.feed(source)
        self.close()

    def handle_starttag(self, tag, attrs):
        self.tags.append(tag)
        self.attributes |= {name for name, _ in attrs}
        if tag not in ("meta", "br"):
            self.open.append(tag)

    def handle_endtag(self, tag):
        assert self.open.pop() == tag

    def handle_data(self, data):
        if self.open[-1:] != ["style"]:
            self.text += data + "\n"


KNOWN_TAGS = {
    *("html", "head", "meta", "title", "style", "body", "h1", "h2", "p", "span", "br"),
    *("table", "tr", "th", "td"),
}
KNOWN_ATTRIBUTES = {
    *("lang", "charset", "http-equiv", "content", "class"),
    *("width", "colspan", "border", "cellpadding", "cellspacing", "valign"),
}


def test_html_report_is_well_formed_self_contained_and_shows_comparison_words(registry):
    ceremony = registry.signed()
    source = report_html(
        report_of_ceremony(ceremony, registry.report_context(is_embedded=True))
    )
    shown = Page(source)
    assert shown.open == []
    assert set(shown.tags) <= KNOWN_TAGS
    assert shown.attributes <= KNOWN_ATTRIBUTES
    assert "url(" not in source
    assert "//" not in source
    assert source.isascii()
    digest = ceremony.token.digest
    assert set(grouped_hex(digest, 4).split("\n")) <= set(shown.text.split("\n"))
    assert " ".join(to_pgp_words(digest)[:8]) in shown.text
    assert " ".join(to_pgp_words(sha256(DOCUMENT))[24:]) in shown.text
    assert "2026-03-14T12:00:30Z" in shown.text
    assert "\u25cf Passed:" in shown.text
    assert "The token cannot be rebuilt from this report" in shown.text
    assert str(REHEARSAL) in shown.text


@pytest.mark.parametrize("is_executed", [False, True])
def test_html_report_contains_no_approval_data_or_signatures(coordinator, is_executed):
    ceremony = coordinator.ready()
    if is_executed:
        ceremony = execute_ceremony(coordinator.flow, ceremony.id).ceremonies[-1]
    source = report_html(coordinator.report(ceremony.id))
    secret = [ceremony.token.approval_data]
    secret += [approval.signature for approval in ceremony.tally.approvals]
    secret += [signature_of(ceremony).raw, signature_of(ceremony).der] if is_executed else []
    packed = "".join(source.split())
    for data in secret:
        for form in (base64.b64encode(data).decode(), data.hex(), repr(data)[2:-1]):
            assert form[:24] not in source
            assert form[:24] not in packed


HOSTILE = '<script>alert("1")</script><img src=x onerror=y>&amp;\u202e\n\x1b[2J'


def test_html_report_escapes_untrusted_text(coordinator):
    ceremony = coordinator.request(coordinator.a_signing(ecdsa(name=HOSTILE)))
    coordinator.flow.add(ceremony.id, [(HOSTILE, b"{")])
    (updated,) = coordinator.flow.session.state.ceremonies
    hostile = replace(coordinator.report_context(), cluster=HOSTILE)
    source = report_html(report_of_ceremony(updated, hostile), language='"><script>')
    shown = Page(source)
    assert set(shown.tags) <= KNOWN_TAGS
    assert shown.text.count('<script>alert("1")</script>') >= 3
    assert "\u202e" not in source
    assert "\x1b" not in source
    assert "\\u{202e}" in shown.text


def test_html_report_translates_every_message(coordinator):
    ceremony = coordinator.ready()
    coordinator.faults[Sign] = fail_before(unknown_outcome())
    execute_ceremony(coordinator.flow, ceremony.id)
    report = replace(coordinator.report(ceremony.id), banner=REHEARSAL)
    asked: list[str] = []
    page = report_html(report, lambda template: asked.append(template) or "\u00e4", "de")
    assert '<html lang="de">' in page
    templates = {match[1] for match in re.finditer(r"template=('.*?'|\".*?\"),", repr(report))}
    assert templates <= set(map(repr, asked))
    assert len(templates) > 30


def test_digest_in_table_is_grouped_on_one_line():
    title = say("Digests")
    part = Section(title, columns=(title,), lines=((bytes(range(32)),),))
    report = Report(title, title, Verdict.DOUBT, title, None, (part,))
    assert f'<td valign="top">{grouped_hex(bytes(range(32)), 64)}</td>' in report_html(report)


GOOD, DOUBT, STOP = Verdict


def current_history(coordinator: CoordinatorHarness) -> tuple[PastOperation, ...]:
    return history(coordinator.flow.session.state, coordinator.entries(), 0)


def history_after_restart(coordinator: CoordinatorHarness) -> tuple[PastOperation, ...]:
    return history(SignedOut(), coordinator.entries(), len(coordinator.entries()))


def lines(operations: tuple[PastOperation, ...]) -> list[tuple[Verdict | None, str]]:
    return [(operation.verdict, str(operation.status)) for operation in operations]


def test_history_is_newest_first_and_identical_after_restart(coordinator):
    execute_ceremony(coordinator.flow, coordinator.ready().id)
    coordinator.clock.move(seconds=1)
    coordinator.flow.forget(coordinator.request().id)
    coordinator.clock.move(seconds=1)
    coordinator.faults[Sign] = alter_response(lambda _answer: Signature("0x1", b"wrong"))
    execute_ceremony(coordinator.flow, coordinator.ready().id)
    coordinator.clock.move(seconds=1)
    collecting = coordinator.request()
    assert lines(current_history(coordinator))[0] == (None, "collecting")
    assert str(current_history(coordinator)[0].what) == str(collecting.operation.sentence())
    coordinator.clock.move(seconds=1)
    coordinator.faults[Sign] = fail_after(unknown_outcome())
    ready = coordinator.ready()
    assert lines(current_history(coordinator))[0] == (None, "ready")
    execute_ceremony(coordinator.flow, ready.id)  # also ends the session
    here, later = current_history(coordinator), history_after_restart(coordinator)
    assert (
        lines(here)
        == lines(later)
        == [
            (STOP, "outcome unknown"),
            (DOUBT, "session lost"),
            (STOP, "signature does not verify"),
            (DOUBT, "cancelled"),
            (GOOD, "done"),
        ]
    )
    for operations in (here, later):
        assert [operation.id for operation in open_questions(operations)] == [
            here[0].id,
            here[2].id,
        ]
        assert [bool(operation.checks) for operation in operations] == [True, *[False] * 4]
        for operation in operations:
            assert (
                report_of(operation.execution, coordinator.report_context()).verdict
                is operation.verdict
            )


def test_history_includes_closed_and_refused_ceremonies_from_journal(coordinator):
    ceremony = coordinator.ready()
    execute_ceremony(coordinator.flow, ceremony.id)
    coordinator.flow.forget(ceremony.id)
    (operation,) = current_history(coordinator)
    assert isinstance(operation.execution, JournalledCeremony)
    assert lines((operation,)) == [(GOOD, "done")]
    coordinator.clock.move(seconds=1)
    coordinator.faults[GenerateToken] = fail_before(refusal("No tokens today"))
    with pytest.raises(HsmRefusedError):
        coordinator.request()
    assert lines(current_history(coordinator)) == [(DOUBT, "no token"), (GOOD, "done")]
    coordinator.journal.record("operation_fixed", operation="sign", words="Sign.", needed=2)
    assert len(current_history(coordinator)) == 2  # the new operation is still in progress


def test_history_updates_incrementally_as_journal_grows(coordinator):
    first, second = coordinator.ready(), coordinator.ready()
    past = History()
    entries = coordinator.entries()
    for entry in entries:
        past.memory.take(entry)
    before = {operation.id: operation for operation in past.past_operations(SignedOut())}
    assert before.keys() == {first.id, second.id}
    assert len(past.memory) == 2  # kept for compatibility with earlier versions
    execute_ceremony(coordinator.flow, second.id)
    for entry in coordinator.entries()[len(entries) :]:
        past.memory.take(entry)
    after = {operation.id: operation for operation in past.past_operations(SignedOut())}
    assert str(after[second.id].status) == "done"
    assert after[first.id] == before[first.id]
    events = [entry.event for entry in entries_about(coordinator.journal, second.id)]
    assert events[:2] == ["operation_fixed", "token_asked"]
    assert events[-1] == "execution_done"
    assert events.count("operation_fixed") == 1


def test_settling_unknown_outcome_records_reason_and_updates_history(registry):
    registry.log_in("admin")
    registry.faults[CreateUser] = fail_after(unknown_outcome())
    registry.flow.run(CreateUserOperation("user4", Role.CRYPTO_USER, password_of("user4")))
    (operation,) = history_after_restart(registry)
    assert "list of users" in str(operation.checks[0])
    with pytest.raises(RefusedError, match="A reason is required"):
        settle(registry.journal, operation.id, " \n", was_done=True)
    for was_done, verdict, status in (
        (True, GOOD, "confirmed as executed"),
        (False, DOUBT, "confirmed as not executed"),
    ):
        settle(registry.journal, operation.id, "The  file\nis there", was_done=was_done)
        assert registry.entries()[-1].facts["reason"] == "The file is there"
        assert (
            lines(current_history(registry))
            == lines(history_after_restart(registry))
            == [(verdict, status)]
        )


@pytest.mark.parametrize("purpose", [{"purpose": "transactions"}, {}], ids=["current", "0.2.0"])
def test_signatures_of_a_transaction_are_found_for_a_report_and_an_export(tmp_path, purpose):
    journal = a_journal(tmp_path, entries=0)
    facts = {"sha256": "ab", "key": "0x1", "transaction_network": "bitcoin", **purpose}
    for part in (1, 2, 1, 2):
        journal.record(
            "operation_fixed", operation="sign-transaction", part=part, parts=2, **facts
        )
    stored = examine(journal.path).entries[-4:]
    ids = tuple(entry.seal[:12] for entry in stored)
    assert transaction_ceremonies(journal, entries_about(journal, ids[1])) == ids[:2]
    assert transaction_ceremonies(journal, stored[2:3]) == ids[2:]
