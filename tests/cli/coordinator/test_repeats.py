# SPDX-License-Identifier: Apache-2.0
"""Tests for ``execute`` with payments or a CRL number that this computer has already signed."""

import re
from functools import partial

import pytest
from cryptography import x509

from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.gate.objections import ObjectionError
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.tokens.codec import parse
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import Console, output_of, printed_despite
from tests.cli.execute_harness import (
    BatchTerminal,
    ExecuteHarness,
    both_approve,
    sign_with_approvals,
    write_input,
)
from tests.cli.request_steps import create_request
from tests.features.evidence.exports import StoringCoordinator
from tests.flows.approving.payment_attempts import NEW_AMOUNT, SALARIES, as_csv, invoices
from tests.flows.ceremony.replies import token_rejection
from tests.flows.cluster_harness import ecdsa
from tests.pki.foreign_drafts import certificate_of, crl_draft

FIRST, CORRECTED, OTHER = (as_csv(rows, "") for rows in (SALARIES, NEW_AMOUNT, invoices(1000)))


@pytest.fixture
def terminal(tmp_path):
    return ExecuteHarness(tmp_path)


def sign_in_a_window(terminal, data):
    """Sign in another session on the same computer."""
    coordinator = terminal.desk
    coordinator.log_in()
    coordinator.execute(coordinator.ready(coordinator.a_signing(ecdsa(data, "first.csv"))))


@pytest.mark.long
@pytest.mark.parametrize("is_reviewed", [False, True])
@pytest.mark.parametrize(
    ("data", "refused", "answer"),
    [
        (FIRST, ["--different"], ["--override-reason", "The bank refused it"]),
        (CORRECTED, [], ["--different"]),
    ],
    ids=["identical", "corrected"],
)
def test_repeat_gets_a_token_only_with_an_answer(terminal, is_reviewed, data, refused, answer):
    sign_in_a_window(terminal, FIRST)
    what = ["--sign", write_input(terminal, "pay.csv", data), "--key", "release-key"]
    if is_reviewed:
        what = ["--request", create_request(terminal, *what)]
    with pytest.raises(ObjectionError, match=r"pay\.csv .* the earlier file first\.csv"):
        terminal.run(*what, "--out", terminal.out, *refused)
    assert terminal.desk.asked_for(GenerateToken) == 1
    ended = terminal.run(
        *what, "--out", terminal.out, *answer, meanwhile=[both_approve(terminal)]
    )
    assert (ended.code, "first.csv" in ended.err) == (DONE, True)


@pytest.mark.long
def test_reason_for_a_correction_does_not_pass_its_rejection(terminal):
    sign_in_a_window(terminal, FIRST)
    what = "--sign", write_input(terminal, "pay.csv", CORRECTED), "--key", "release-key"
    run = partial(terminal.run, *what, "--out", terminal.out)
    reason = "--override-reason", "The bank refused it"

    def reject():
        name, data = token_rejection(parse(terminal.token.read_bytes()), "user1")
        (terminal.drive / name).write_bytes(data)

    refused = run(*reason, meanwhile=[reject, both_approve(terminal)])
    assert (refused.code, terminal.desk.asked_for(Sign)) == (REFUSED, 1)
    terminal.next_token()
    with pytest.raises(ObjectionError):  # before the token, and with the name for later
        run()
    short = run("--override-reason", "OK", "--different", "--wait", "3")
    assert "at least 3 characters" in output_of(short)
    terminal.next_token()
    answer = *reason, *printed_despite(refused)
    assert run(*answer, meanwhile=[both_approve(terminal)]).code == DONE


def test_command_ends_at_once_if_the_payments_are_signed_while_it_waits(terminal):
    write_input(terminal, "payment.json", CORRECTED)
    meanwhile = [lambda: sign_in_a_window(terminal, FIRST), both_approve(terminal)]
    with pytest.raises(ObjectionError, match="repeats payments"):
        terminal.sign(meanwhile=meanwhile)
    assert terminal.desk.asked_for(Sign) == 1
    assert terminal.waits < 10


@pytest.mark.long
def test_batch_leaves_out_only_the_repeated_file(tmp_path):
    terminal = BatchTerminal(tmp_path)
    sign_in_a_window(terminal, FIRST)
    (terminal.files / "a.json").write_bytes(CORRECTED)
    (terminal.files / "b.json").write_bytes(OTHER)
    ended = terminal.sign_all(meanwhile=[terminal.approve("b", "c")])
    assert (ended.code, terminal.saved()) == (REFUSED, ["b.json.sig.b64", "c.json.sig.b64"])
    assert "add --different" in ended.err
    terminal.token = terminal.folder / "more tokens"
    terminal.token.mkdir()
    assert terminal.sign_all("--different", meanwhile=[terminal.approve("a")]).code == DONE


@pytest.mark.long
@pytest.mark.parametrize("key", ["release-key", "free-key"])
def test_batch_signs_only_one_of_two_versions(tmp_path, key):
    terminal = BatchTerminal(tmp_path)
    (terminal.files / "a.json").write_bytes(FIRST)
    (terminal.files / "b.json").write_bytes(CORRECTED)
    ended = terminal.sign_all(key=key, meanwhile=[terminal.approve(*"abc")])
    assert (ended.code, terminal.saved()) == (REFUSED, ["a.json.sig.b64", "c.json.sig.b64"])
    assert "b.json repeats payments in the earlier file a.json" in ended.out
    assert terminal.waits < 10


def test_restored_backup_remembers_the_signed_payments(tmp_path):
    old, new = (StoringCoordinator(tmp_path / name) for name in ("old", "new"))
    old.sign(100, "user1", "user2")
    new.flow.session.close()
    (drive := tmp_path / "backup").mkdir()
    backup = Console(old.folder).run("backup", "create", "--out", drive, "--json").json
    restored = Console(new.folder).run(
        "backup", "restore", backup["file"], "--set-aside", typed=[backup["recovery_code"]]
    )
    assert restored.code == DONE, restored.err
    new.flow.session.recognition.approach(Local())
    new.log_in()
    with pytest.raises(ObjectionError, match="is identical to the earlier file"):
        new.request(new.payment(100))


@pytest.mark.long
def test_crl_that_was_saved_elsewhere_is_restored_as_the_refusal_says(terminal):
    public = terminal.public()
    chain = write_input(terminal, "root.pem", certificate_of(public))
    options = "--form", "pem", "--certificate", chain
    sign_with_approvals(
        terminal, "published", crl_draft(public, 2, number=2), *options
    ).unlink()
    with pytest.raises(ObjectionError, match=r"published\.der has 2") as raised:
        sign_with_approvals(terminal, "next", crl_draft(public, 1, number=2), *options)
    (receipt,) = re.findall(r"finish (.+) --form pem", str(raised.value.hint))
    draft, out = terminal.folder / "published.der", terminal.folder / "restored.crl"
    console = Console(terminal.folder / "home")
    assert (
        console.run("finish", receipt, "--payload", draft, *options, "--out", out).code == DONE
    )
    assert len(x509.load_pem_x509_crl(out.read_bytes())) == 2
