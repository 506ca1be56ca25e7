# SPDX-License-Identifier: Apache-2.0
"""Tests for signing a transaction with ``execute``, ``request create`` and ``finish``."""

import base64
import re
from pathlib import Path

import pytest

from approver_gui.cli.coordinator import execute_command, request_command
from approver_gui.errors import FileAccessError, HsmRefusedError, RefusedError, UsageError
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.hsm.types import Curve
from tests.cli.codes import CLUSTER, DONE, FILE, REFUSED, TOO_FEW, UNKNOWN
from tests.cli.console import PASSPHRASE
from tests.cli.execute_harness import ExecuteHarness
from tests.cli.request_steps import (
    approver_console,
    create_request,
    despite,
    run_in_session,
    save_replies,
)
from tests.cli.transaction_terminal import TransactionTerminal
from tests.coins import wallet
from tests.flows.ceremony.replies import rejection_of
from tests.flows.cluster_harness import (
    USERS,
    fail_after,
    fail_before,
    fault_on_request,
    hsm_refusal,
    lost_session,
    unknown_outcome,
    zeroed_signature,
)

pytestmark = pytest.mark.long

UNLIMITED = wallet.ethereum_payment(
    wallet.USDC, 0, wallet.call_data("095ea7b3", wallet.PAYEE, 2**256 - 1)
)


@pytest.fixture
def terminal(tmp_path):
    return TransactionTerminal(tmp_path)


def names_in(folder):
    return sorted(path.name for path in folder.iterdir())


def test_nothing_is_signed_until_every_token_has_its_quorum(terminal):
    sent = []
    script = [terminal.approve(1, 3), lambda: sent.append(terminal.desk.asked_for(Sign))]
    ended = terminal.sign(meanwhile=[*script, terminal.approve(2)])
    assert (ended.code, sent, terminal.verified_signatures()) == (DONE, [0], 3)
    assert "Pay 1.5 BTC to bc1q" in ended.err
    assert "Tokens with enough approvals: 2 of 3." in ended.err
    assert ended.err.count("Comparison words") == 1
    assert "unrelated" not in ended.err
    assert names_in(terminal.out.parent) == [
        "signed",
        *(f"signed.{part}.receipt.json" for part in (1, 2, 3)),
    ]
    assert terminal.signature_store.waiting() == ()


def test_first_token_file_is_written_last_and_the_token_folder_is_watched_for_approvals(
    terminal,
):
    folder = terminal.token.parent
    ended = terminal.sign("--json", meanwhile=[terminal.approve(folder=folder)])
    parts = ended.json["transaction"]["parts"]
    names = ["token.json", "token.part2.json", "token.part3.json"]
    assert [part["token"] for part in parts] == [str(folder / name) for name in names]
    journal = terminal.desk.journal.path.read_text()
    assert re.findall(r"tokens/(token[.\w]*)", journal) == names[::-1]
    assert (folder / "payment.psbt").read_bytes() == terminal.file.read_bytes()


def test_json_output_has_the_usual_result_fields_and_an_extra_transaction_field(
    terminal, tmp_path
):
    terminal.token = terminal.token.parent
    output = terminal.sign("--json", meanwhile=[terminal.approve()]).json
    (tmp_path / "other").mkdir()
    other = ExecuteHarness(tmp_path / "other")
    single = other.sign("--json", meanwhile=[other.add_approvals("user2", "user3")]).json
    assert output.keys() == {*single, "transaction"}
    assert (output["stage"], output["signature"]) == ("executed", str(terminal.out))
    assert (output["needed"], output["approvers"]) == (2, ["user2", "user3"])
    transaction = output["transaction"]
    assert (transaction["network"], transaction["verdict"]) == ("bitcoin", "good")
    assert (transaction["public_key"], transaction["signed"]) == (terminal.point.hex(), 3)
    assert Path(transaction["parts"][2]["token"]).parent.parent == terminal.token
    assert transaction["parts"][2]["receipt"] == f"{terminal.out}.3.receipt.json"


def test_execute_and_inspect_show_the_same_comparison_words(terminal, console):
    output = terminal.sign("--json", "--wait", 0).json
    shown = console.run("inspect", terminal.token.with_name("token.part2.json")).out
    assert output["transaction"]["comparison_words"] in " ".join(shown.split())


def test_stop_verdict_is_shown_but_an_approved_transaction_is_still_signed(terminal):
    terminal.use_ethereum(UNLIMITED)
    ended = terminal.sign(meanwhile=[terminal.approve()])
    assert ended.code == DONE
    assert re.search(r"X11 +stop", ended.err, re.IGNORECASE)
    assert "WARNING: The transaction has a stop" in ended.err
    assert terminal.out.read_text().startswith("0x02")
    assert names_in(terminal.out.parent) == ["signed", "signed.receipt.json"]


@pytest.mark.parametrize("options", [(), ("--wait", 4)])
def test_whole_transaction_times_out_if_one_token_is_not_approved(terminal, options):
    ended = terminal.sign("--json", *options, meanwhile=[terminal.approve(1, 2)])
    assert (ended.code, terminal.desk.asked_for(Sign)) == (TOO_FEW, 0)
    assert [part["stage"] for part in ended.json["transaction"]["parts"]] == ["void"] * 3
    assert not terminal.out.exists()


def test_key_that_requires_no_approvals_signs_immediately(tmp_path):
    terminal = TransactionTerminal(tmp_path, quorum=0)
    output = terminal.sign("--json").json
    assert (output["exit_code"], output["token"], terminal.verified_signatures()) == (
        0,
        None,
        3,
    )
    assert names_in(terminal.token.parent) == []


def test_stop_verdict_needs_an_override_reason_if_the_key_requires_no_approvals(tmp_path):
    terminal = TransactionTerminal(tmp_path, quorum=0)
    terminal.use_ethereum(UNLIMITED)
    with pytest.raises(RefusedError, match="The transaction failed a check"):
        terminal.sign("--override-reason", " ")
    assert terminal.desk.asked_for(Sign) == 0
    assert terminal.sign("--override-reason", "our own router").code == DONE
    assert "our own router" in terminal.desk.journal.path.read_text()


@pytest.mark.parametrize(
    "option",
    [("--mechanism", "ecdsa"), ("--hash", "sha256"), ("--digest",), ("--form", "der")],
)
def test_signing_options_are_refused_before_login(terminal, option):
    with pytest.raises(UsageError, match=f"{option[0]} is not allowed with --sign-transaction"):
        terminal.sign(*option)
    assert terminal.desk.asked == []


def test_network_option_is_required_for_a_transaction_and_refused_otherwise(terminal):
    for operation in (
        ("--sign-transaction", terminal.file),
        ("--sign", terminal.file, "--network", "bitcoin"),
    ):
        with pytest.raises(UsageError, match="--network is required with"):
            terminal.run(*operation, "--key", "coin-key", "--out", terminal.out)


@pytest.mark.parametrize(
    ("network", "data", "problem"),
    [
        ("dogecoin", b"psbt\xff", "not the name of a network"),
        ("bitcoin", b"", "file is empty"),
        ("bitcoin", wallet.bitcoin_payment()[:-9], "PSBT"),
        ("eip155:1", wallet.bitcoin_payment(), "neither an Ethereum transaction"),
        ("eip155:1", b"00" * 300_000, "larger than the limit"),
    ],
    ids=["network", "empty", "truncated", "other chain", "oversized"],
)
def test_unusable_file_is_refused_before_login(terminal, network, data, problem):
    terminal.network = network
    terminal.file.write_bytes(data)
    with pytest.raises(RefusedError, match=problem):
        terminal.sign()
    assert terminal.desk.asked == []


def test_key_on_another_curve_is_refused_before_any_token(terminal):
    terminal.desk.make_pair("other-key", Curve.P256)
    with pytest.raises(RefusedError, match="not a secp256k1 key"):
        terminal.sign("--key", "other-key")
    assert terminal.desk.asked_for(GenerateToken) == 0


def test_given_public_key_is_checked_before_login_and_then_used(terminal):
    pem = terminal.folder / "public.pem"
    pem.write_bytes(wallet.KEY.pem)
    with pytest.raises(RefusedError):
        terminal.sign("--public-key", pem)
    assert terminal.desk.asked == []
    pem.write_bytes(terminal.public("coin-key"))
    assert terminal.sign("--public-key", pem, meanwhile=[terminal.approve()]).code == DONE


def test_public_key_of_another_account_is_refused_before_any_token(terminal):
    terminal.use_ethereum(wallet.ethereum_payment())
    (pem := terminal.folder / "public.pem").write_bytes(wallet.KEY.pem)
    with pytest.raises(RefusedError, match="is not the public key of key coin-key"):
        terminal.sign("--public-key", pem)
    assert terminal.desk.asked_for(GenerateToken) == 0


def test_no_token_file_is_written_if_the_cluster_allows_only_one_token(terminal):
    terminal.desk.allow_one_key_token()
    with pytest.raises(RefusedError, match="refused another token"):
        terminal.sign()
    assert names_in(terminal.token.parent) == []


def test_error_is_raised_if_the_hsm_refuses_the_first_signature(terminal):
    terminal.desk.faults[Sign] = fail_before(hsm_refusal())
    with pytest.raises(HsmRefusedError):
        terminal.sign(meanwhile=[terminal.approve()])
    assert terminal.desk.asked_for(Sign) == 1


@pytest.mark.parametrize(
    ("fault", "code"),
    [
        (fail_before(hsm_refusal()), CLUSTER),
        (fail_before(lost_session()), CLUSTER),
        (fail_after(unknown_outcome()), UNKNOWN),
        (zeroed_signature, REFUSED),
    ],
)
def test_failure_after_the_first_signature_writes_no_file(terminal, fault, code):
    terminal.desk.faults[Sign] = fault_on_request(2, fault)
    ended = terminal.sign(meanwhile=[terminal.approve()])
    assert (ended.code, terminal.desk.asked_for(Sign), terminal.waits) == (code, 2, 2)
    assert ended.out.startswith("Only 1 of 3 signatures were received")
    assert "Nothing was" not in ended.out
    assert names_in(terminal.out.parent) == []


def test_finish_command_recovers_a_signed_transaction_that_could_not_be_saved(
    terminal, console
):
    def approve_and_block():
        terminal.approve()()
        terminal.out.mkdir()

    with pytest.raises(FileAccessError, match="signed but not saved") as raised:
        terminal.sign(meanwhile=[approve_and_block])
    receipt = str(raised.value.hint).split()[3]
    terminal.out.rmdir()
    ended = console.run("finish", receipt, "--payload", terminal.file, "--out", terminal.out)
    assert (ended.code, terminal.verified_signatures()) == (DONE, 3)


def test_error_message_contains_the_signed_transaction_if_it_cannot_be_saved_anywhere(terminal):
    terminal.signature_store = SignatureStore(terminal.file / "signatures")
    with pytest.raises(FileAccessError, match="signed but not saved") as raised:
        terminal.sign(meanwhile=[lambda: (terminal.approve()(), terminal.out.mkdir())])
    terminal.out.rmdir()
    terminal.out.write_bytes(base64.b64decode(str(raised.value.detail).split()[-1]))
    assert terminal.verified_signatures() == 3


# --- finish ---


def finish(terminal, console, *options, part=2):
    receipt, out = f"{terminal.out}.{part}.receipt.json", terminal.folder / "again"
    return console.run("finish", receipt, "--payload", terminal.file, "--out", out, *options)


def test_finish_rebuilds_the_same_file_from_any_receipt(terminal, console):
    terminal.sign(meanwhile=[terminal.approve()])
    ended = finish(terminal, console)
    assert ended.out.startswith("Signed PSBT, verified with the public key")
    assert (terminal.folder / "again").read_bytes() == terminal.out.read_bytes()


def test_finish_refuses_a_missing_receipt_a_different_file_and_the_form_option(
    terminal, console
):
    terminal.sign(meanwhile=[terminal.approve()])
    assert "--form is not allowed" in finish(terminal, console, "--form", "cms").err
    assert finish(terminal, console, part=4).code == FILE
    Path(f"{terminal.out}.3.receipt.json").write_text("{}")
    ended = finish(terminal, console)
    assert ended.code == REFUSED
    assert "no usable receipt for these signatures of the transaction: 3." in ended.err
    terminal.file.write_bytes(wallet.bitcoin_payment(terminal.point, 2))
    assert "not the one that was approved" in finish(terminal, console).err
    assert not (terminal.folder / "again").exists()


# --- Review first ---


def test_request_can_be_used_again_after_its_tokens_expire(terminal):
    request = create_request(terminal, *terminal.options)
    assert names_in(terminal.drive) == ["payment.psbt", request.name]
    options = ("--request", terminal.drive, "--out", terminal.out)
    assert terminal.run(*options, meanwhile=[terminal.approve(1, 2)]).code == TOO_FEW
    terminal.token = terminal.token.with_name("second.json")
    ended = terminal.run(*options, meanwhile=[terminal.approve()])
    assert (ended.code, terminal.verified_signatures()) == (DONE, 3)
    assert "Pay 1.5 BTC to bc1q" in ended.err
    assert terminal.desk.asked_for(GenerateToken) == 6
    terminal.out.unlink()
    with pytest.raises(RefusedError, match="no longer open"):
        terminal.run(*options)


@pytest.mark.parametrize("is_late", [False, True])
def test_rejection_of_the_request_is_recorded_for_every_token(terminal, is_late):
    request = create_request(terminal, *terminal.options)
    script = [lambda: save_replies(request, "user1", make=rejection_of), terminal.approve()]
    if not is_late:
        script.pop(0)()
    options = ("--request", request, "--out", terminal.out, "--override-reason", "checked")
    ended = terminal.run(*options, *despite(request, "user1"), "--json", meanwhile=script)
    assert "*** REJECTED *** user1 rejected this operation: wrong account" in ended.err
    assert (len(ended.json["rejections"]), ended.json["override_reason"]) == (3, "checked")


@pytest.mark.parametrize("option", [("--network", "bitcoin"), ("--form", "der")])
def test_options_that_do_not_apply_are_refused_with_a_request(terminal, option):
    request = create_request(terminal, *terminal.options)
    with pytest.raises(UsageError, match=option[0]):
        terminal.run("--request", request, "--out", terminal.out, *option)


def test_approvers_review_a_transaction_once_and_then_confirm_its_reissued_tokens(
    terminal, console
):
    console.clock, drive = terminal.desk.clock, terminal.drive
    approvers = {name: approver_console(terminal, name) for name in USERS[1:]}

    def sign(file, ending, *options):
        for name, approver in approvers.items():
            who = ("--key", "mine", "--as", name, "--role", "crypto-user")
            out = ("--out", drive / f"{name}.signed{ending}")
            ended = approver.run("sign", file, *who, *out, *options, typed=[PASSPHRASE])
            assert ended.code == DONE, ended.out + ended.err

    def execute(token, *script):
        terminal._script = iter(script)
        options = ("--request", request, "--out", terminal.out, "--out-token", token)
        return run_in_session(
            terminal, console, execute_command.run, ["execute"], *options, "--watch", drive
        )

    command = (request_command.create, ["request", "create"], *terminal.options, "--out", drive)
    request = run_in_session(terminal, console, *command).json["requests"][0]["file"]
    sign(request, ".request.json", "--acknowledge", "a new payee")
    assert execute(terminal.token).code == TOO_FEW
    second = terminal.token.with_name("second.json")
    output = execute(second, lambda: sign(second, ".json")).json
    assert (output["exit_code"], output["token_only"], terminal.verified_signatures()) == (
        0,
        [],
        3,
    )
    receipt = output["transaction"]["parts"][1]["receipt"]
    options = ("--roster", terminal.roster, "--need", 2, "--payload", terminal.file, "--json")
    assert console.run("receipt", "verify", receipt, *options).json["verdict"] == "good"


def test_second_run_keeps_the_live_tokens_in_the_same_folder(terminal):
    names = []

    def run_again():
        terminal.token = terminal.token.with_name("second.json")
        terminal.sign("--wait", 1)
        names.extend(path.name for path in terminal.token.parent.glob("*.json"))

    terminal.sign("--wait", 1, meanwhile=[run_again])
    assert len(names) == 12


def test_new_tokens_replace_the_void_ones_in_the_same_folder(terminal):
    terminal.sign("--wait", 1)
    terminal.token = terminal.token.with_name("second.json")
    terminal.sign("--wait", 1)
    names = [path.name for path in terminal.token.parent.glob("*.json")]
    assert (len(names), {name.partition(".")[0] for name in names}) == (6, {"second"})
