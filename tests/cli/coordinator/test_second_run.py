# SPDX-License-Identifier: Apache-2.0
"""Tests for commands that are run again, or after a certificate or roster has changed."""

import shutil
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding

from approver_gui.errors import ApproverError, FileAccessError
from approver_gui.flows.ceremony.operations.artefacts import chain_caution
from approver_gui.flows.ceremony.operations.signatures import OutputForm
from approver_gui.flows.receipts import receipt_file
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.keys.team.roster import Roster, dump
from approver_gui.tokens.operation_file import new
from tests.cli.codes import DONE, REFUSED, TOO_FEW, UNKNOWN
from tests.cli.console import Console
from tests.cli.execute_harness import (
    BatchTerminal,
    ExecuteHarness,
    both_approve,
    receipt_path,
    sign_with_approvals,
    write_input,
)
from tests.cli.request_steps import create_request
from tests.cli.transaction_terminal import TransactionTerminal
from tests.flows.cluster_harness import DOCUMENT, a_roster, fail_after, unknown_outcome
from tests.pki.foreign_drafts import END, START, certificate_of, crl_draft, csr_draft

NEW_NAME = "Note: Another attempt needs a new name for --out-token"
EXPIRED = "Caution: A certificate for the CMS signature expired at 2035-12-30"


@pytest.fixture
def terminal(tmp_path):
    return ExecuteHarness(tmp_path)


@pytest.fixture
def folders(tmp_path):
    return BatchTerminal(tmp_path)


def about_older_files(text):
    return [line for line in text.splitlines() if "older file" in line]


# --- Names in use ---


def test_first_run_of_a_folder_mentions_no_older_file(folders):
    (folders.files / "a-2.json").write_bytes(b"not a numbered copy")
    ended = folders.sign_all(key="free-key")
    assert (ended.code, about_older_files(ended.err)) == (DONE, [])


def test_older_results_in_a_folder_are_refused_before_any_token(folders):
    for name in ("a.json.sig.b64", "b.json.receipt.json"):
        (folders.out / name).write_text("older")
    with pytest.raises(FileAccessError, match=r"contains a\.json\.sig\.b64, b\.json\.receipt"):
        folders.sign_all()
    assert folders.desk.asked_for(GenerateToken) == 0
    assert (folders.out / "a.json.sig.b64").read_text() == "older"


@pytest.mark.long
def test_second_run_signs_only_the_files_that_an_interrupted_one_left(folders):
    assert folders.sign_all("--wait", "9", meanwhile=[folders.approve("a")]).code == TOO_FEW
    folders.token = folders.folder / "more tokens"
    folders.token.mkdir()
    ended = folders.sign_all(meanwhile=[folders.approve("b", "c")])
    assert (ended.code, "Signed: 3 of 3 files" in ended.out) == (DONE, True)
    assert folders.saved() == ["a.json.sig.b64", "b.json.sig.b64", "c.json.sig.b64"]
    ended = folders.sign_all("--json")
    assert (ended.code, folders.desk.asked_for(Sign)) == (DONE, 3)
    assert [file["words"].startswith("Skipped") for file in ended.json["files"]] == [True] * 3


@pytest.mark.parametrize("change", ["payload", "signature", "receipt", "key"])
def test_earlier_result_is_refused_unless_it_verifies_for_this_file_and_key(folders, change):
    assert folders.sign_all(meanwhile=[folders.approve(*"abc")]).code == DONE
    if change == "payload":
        (folders.files / "b.json").write_bytes(b"rebuilt")
    elif change == "signature":
        shutil.copy(folders.out / "a.json.sig.b64", folders.out / "b.json.sig.b64")
    elif change == "receipt":
        (folders.out / "b.json.receipt.json").unlink()
    with pytest.raises(FileAccessError, match=r"already contains .*b\.json\.sig\.b64"):
        folders.sign_all(key="seal-key" if change == "key" else "release-key")
    assert folders.desk.asked_for(GenerateToken) == 3


def test_older_crl_and_csr_are_recognised_by_the_kind_of_draft(folders):
    public = folders.public("free-key")
    for path in folders.files.iterdir():
        path.unlink()
    (folders.files / "a.der").write_bytes(crl_draft(public, hash_name="sha384"))
    (folders.files / "b.der").write_bytes(csr_draft(public))
    for name in ("a.crl", "b.csr", "a.pem"):
        (folders.out / name).write_text("older")
    chain = write_input(folders, "root.pem", certificate_of(public))
    with pytest.raises(FileAccessError, match=r"contains a\.crl, b\.csr\."):
        folders.sign_all("--form", "pem", "--certificate", chain, key="free-key")


def test_result_of_the_same_run_is_not_called_an_older_file(folders):
    for name in ("d.der", "d.tbs"):
        (folders.files / name).write_bytes(csr_draft(folders.public("free-key")))
    ended = folders.sign_all("--form", "pem", key="free-key")
    assert sorted(path.name for path in folders.out.iterdir()) == ["d-2.csr", "d.csr"]
    assert about_older_files(ended.err) == []


def test_older_sheet_of_a_single_file_is_named(terminal):
    (terminal.folder / "token.sheet.json").write_text("older")
    ended = terminal.sign(meanwhile=[both_approve(terminal)])
    (sheet,) = about_older_files(ended.err)
    assert sheet.endswith("sheet.json, so the new file was saved as token-2.sheet.json.")
    assert NEW_NAME not in ended.err


def test_older_receipt_of_a_single_file_is_refused(terminal):
    (terminal.folder / "signature.receipt.json").write_text("older")
    with pytest.raises(FileAccessError, match="earlier results"):
        terminal.sign()
    assert not (terminal.folder / "token.json").exists()


def test_older_receipt_of_a_transaction_is_refused(tmp_path):
    terminal = TransactionTerminal(tmp_path, inputs=2)
    terminal.out.with_name("signed.2.receipt.json").write_text("older")
    with pytest.raises(FileAccessError, match=r"signed\.2\.receipt\.json"):
        terminal.sign()


# --- The token's name ---


def test_advice_to_use_a_new_token_name_works(terminal):
    ended = terminal.sign("--wait", "1")
    assert (ended.code, f"{NEW_NAME}.\n" in ended.err) == (TOO_FEW, True)
    with pytest.raises(ApproverError, match="already exists"):
        terminal.sign()
    terminal.next_token()
    ended = terminal.sign(meanwhile=[both_approve(terminal)])
    assert (ended.code, about_older_files(ended.err)) == (DONE, [])


def test_transaction_with_several_tokens_also_needs_a_new_folder(tmp_path):
    ended = TransactionTerminal(tmp_path, inputs=2).sign("--wait", "1")
    assert f"{NEW_NAME}, in a new folder." in ended.err


def test_folder_of_tokens_needs_no_new_name(folders):
    ended = folders.sign_all("--wait", "1")
    assert (ended.code, NEW_NAME in ended.err) == (TOO_FEW, False)


def test_another_attempt_is_not_mentioned_after_an_unknown_outcome(terminal):
    terminal.desk.faults[Sign] = fail_after(unknown_outcome())
    ended = terminal.sign(meanwhile=[both_approve(terminal)])
    assert (ended.code, NEW_NAME in ended.err) == (UNKNOWN, False)


# --- Certificates ---


@pytest.mark.parametrize(
    ("now", "form", "message"),
    [
        (START - timedelta(minutes=4), OutputForm.CMS, ""),
        (END, OutputForm.CMS, ""),
        (END + timedelta(seconds=1), OutputForm.PEM, ""),
        (END + timedelta(seconds=1), OutputForm.CMS, "expired at 2035-12-30"),
        (START - timedelta(minutes=6), OutputForm.CMS, "not valid until 2026-01-01"),
    ],
)
def test_caution_names_a_certificate_that_is_not_valid(terminal, now, form, message):
    caution = chain_caution(form, certificate_of(terminal.public(), "Releases"), now)
    assert (caution is None) == (not message)
    if message:
        assert message in str(caution)
        assert str(caution).endswith("Its subject is CN=Releases.")


def test_irregular_subject_of_a_later_certificate_causes_no_python_warning(terminal):
    leaf = certificate_of(terminal.public())
    der = x509.load_pem_x509_certificate(leaf).public_bytes(Encoding.DER)
    as_country = der.replace(b"\x55\x04\x03\x0c\x04Root", b"\x55\x04\x06\x0c\x04Root")
    assert as_country != der
    issuer = x509.load_der_x509_certificate(as_country).public_bytes(Encoding.PEM)
    assert chain_caution(OutputForm.CMS, leaf + issuer, END) is None


def test_unreadable_certificate_gets_no_caution():
    assert chain_caution(OutputForm.CMS, b"not a certificate", END) is None


def cms_options(terminal):
    chain = write_input(terminal, "chain.pem", certificate_of(terminal.public()))
    return "--form", "cms", "--certificate", chain


@pytest.mark.parametrize("is_reviewed", [False, True])
@pytest.mark.parametrize("kind", [ExecuteHarness, BatchTerminal])
def test_expired_certificate_gets_one_caution_before_the_token(tmp_path, kind, is_reviewed):
    terminal = kind(tmp_path)
    terminal.desk.clock.now = END - timedelta(hours=1)
    source = terminal.files if kind is BatchTerminal else terminal.folder / "payment.json"
    options = ("--sign", source, "--key", "release-key", *cms_options(terminal))
    if is_reviewed:
        request = create_request(terminal, *options)
        options = ("--request", request.parent if kind is BatchTerminal else request)
    terminal.desk.clock.move(hours=2)
    ended = terminal.run(*options, "--out", terminal.out, "--wait", "1")
    assert (ended.code, ended.err.count(EXPIRED)) == (TOO_FEW, 1)
    assert ended.err.index(EXPIRED) < ended.err.index("Comparison words")


def test_finish_cautions_by_the_injected_clock_and_still_writes(terminal):
    options = cms_options(terminal)
    out = sign_with_approvals(terminal, "notes", DOCUMENT, *options)
    console = Console(terminal.folder / "home")
    finish = ("finish", receipt_path(out), "--payload", out.with_suffix(".der"), *options)
    assert console.run(*finish, "--out", terminal.folder / "valid.p7s").err == ""
    console.clock.now = END + timedelta(days=1)
    ended = console.run(*finish, "--out", terminal.folder / "expired.p7s")
    assert (ended.code, EXPIRED in ended.err) == (DONE, True)


# --- Old receipts ---


@pytest.mark.parametrize(
    "fault", ["", "other file", "removed approval", "other token", "other requester"]
)
def test_old_roster_is_advised_only_if_nothing_else_is_wrong(terminal, fault):
    out = sign_with_approvals(terminal, "notes", DOCUMENT)
    receipt = receipt_file.parse(receipt_path(out).read_bytes())
    token = receipt.token
    if fault == "removed approval":
        receipt = replace(receipt, token=replace(token, approvals=token.approvals[:1]))
    elif fault == "other token":
        receipt = replace(receipt, token=replace(token, digest=bytes(32)))
    elif fault == "other requester":
        receipt = replace(receipt, sheet=new(replace(receipt.sheet.sheet, requester="user9")))
    path = write_input(terminal, "copy.json", receipt_file.dump(receipt))
    payload = write_input(terminal, "payload", b"other" if fault == "other file" else DOCUMENT)
    staying = tuple(user for user in a_roster().members if user.username != "user3")
    today = write_input(terminal, "today.json", dump(Roster(staying)))

    def verify(roster, home):
        options = ("--roster", roster, "--payload", payload, "--need", "2")
        return Console(terminal.folder / home).run("receipt", "verify", path, *options)

    ended = verify(today, "home")
    assert (ended.code, "an empty folder as --home" in ended.err) == (REFUSED, not fault)
    if not fault:
        ended = verify(terminal.roster, "empty")
        assert (ended.code, ended.err) == (DONE, "")


def test_receipts_own_quorum_counts_only_on_the_computer_that_recorded_it(terminal):
    receipt = receipt_path(sign_with_approvals(terminal, "notes", DOCUMENT))
    console = Console(terminal.folder / "home")
    verify = partial(console.run, "receipt", "verify", receipt, "--roster", terminal.roster)
    assert (verify().code, verify("--need", 2).code) == (REFUSED, DONE)
    console.places.journal_file.parent.mkdir(parents=True, exist_ok=True)
    shutil.copy(terminal.desk.journal.path, console.places.journal_file)
    assert verify().code == DONE
