# SPDX-License-Identifier: Apache-2.0
"""Tests for signing Bitcoin and Ethereum transactions in the coordinator's window."""

import base64
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from threading import Event

import pytest
from PySide6.QtWidgets import QApplication, QLabel, QMessageBox

from approver_gui.coins.transactions import finish_transaction, key_addresses
from approver_gui.features.certificates.root_ca import CaFolder
from approver_gui.features.certificates.ui.certificate_dialogs import CreateRootDialog
from approver_gui.flows.approving.code_exchange import CodeContent
from approver_gui.flows.ceremony.operations.kinds import KeyKind
from approver_gui.flows.ceremony.operations.payload import looks_like_transaction
from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.hsm.requests import GenerateToken, Sign
from approver_gui.keys.team.signers import signature_of, signature_over
from approver_gui.qr.parcel import SignedAnswer
from approver_gui.text import to_pgp_words
from approver_gui.tokens import codec, rejection
from approver_gui.ui.controls.blocks import ComparisonPhrase
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.qr_codes import ReadCodeDialog
from approver_gui.ui.coordinator.ceremony.dialogs import (
    ConfirmExecutionDialog,
    HandOutDialog,
    ReadAloudDialog,
    ShowCodeDialog,
)
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import KeyChoice
from approver_gui.ui.coordinator.ceremony.forms.transaction_form import ConfirmStopDialog
from approver_gui.ui.coordinator.ceremony.stages.hand_over import ReceiptCodeDialog
from approver_gui.ui.coordinator.cluster.address_dialog import AddressDialog
from approver_gui.ui.coordinator.controller import TEAM
from approver_gui.ui.coordinator.window import EndSessionDialog
from tests.coins.safe_exports import a_pending_export, export_file
from tests.coins.wallet import NOBODY, bitcoin_payment, ethereum_payment, safe_transaction
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import fail_before, hsm_refusal
from tests.flows.harness import ApproverHarness
from tests.hsm.approvers import key_of
from tests.ui.coordinator.ceremony.reply_files import acceptance_file
from tests.ui.coordinator.transaction_window import TransactionWindow
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def window(logged_in_ui) -> TransactionWindow:
    return TransactionWindow(logged_in_ui)


def words_of(ceremonies):
    digests = [codec.comparison_digest(part.token, part.sheet) for part in ceremonies]
    return to_pgp_words(codec.combined_digest(digests))[:8]


def expected_result(window, unsigned, network="bitcoin"):
    state = window.stage.state
    executed = [e for e in (*state.ceremonies, *state.runs) if e.stage.name == "executed"]
    signatures = [e.stage.receipt.forms.raw for e in executed if e.stage.receipt.forms]
    return finish_transaction(unsigned, window.point, network, signatures).data


def save(window, name):
    path = window.stage.folder / "result" / name
    path.parent.mkdir(exist_ok=True)
    window.stage.choose(path)
    window.press(window.outcome.save)
    return path


def rejected(ceremony, name):
    entry = rejection.Rejection(
        ceremony.token.digest, name, "Wrong payee", ceremony.requested_at
    )
    body = rejection.body_of(entry)
    signed = signature_over(key_of(name), rejection.signed_bytes(body))
    return f"{ceremony.id}.rejected.json", rejection.dump(body, signed)


# --- The form ---


def test_form_offers_only_secp256k1_keys_and_needs_a_network(window):
    window.prepare(network="")
    form, page = window.form, window.operation
    assert [form.key.itemText(at) for at in range(form.key.count())] == [
        "treasury, 2 approvals"
    ]
    assert page.missing.text() == "Choose the network."
    assert (page.ask.isEnabled(), page.review.isEnabled()) == (False, False)
    form.network.list.choose("bitcoin")
    window.settle()
    assert "makes one decision that covers all 3 signatures" in visible_text(page.panel)
    assert "1.5 BTC" in visible_text(page.approver_preview)
    assert page.approver_preview.preview.warnings == ()
    assert not page.approver_preview.file.isVisible()
    window.press(page.ask)
    assert form.network.name() == ""


def test_form_is_offered_as_soon_as_there_is_a_key_for_it(logged_in_ui):
    kind = logged_in_ui.controller.operation.kind
    assert kind.findText("Sign a transaction") == -1
    TransactionWindow(logged_in_ui)
    assert kind.findText("Sign a transaction") == 1


def test_form_accepts_any_chain_id_and_previews_a_stop_for_the_wrong_chain(window):
    window.prepare(ethereum_payment(chain=56), "eip155:", "payment.txt")
    page, chain = window.operation, window.form.network.chain
    chain.setText("0x89")
    assert page.missing.text().startswith("Enter the chain ID as a decimal number")
    for chain_id, mark in (("56", "doubt"), ("10", "stop")):
        chain.setText(chain_id)
        window.settle()
        assert window.form.transaction.network == f"eip155:{chain_id}"
        assert page.approver_preview.status.mark == mark


def test_form_reports_unreadable_files_until_the_input_is_corrected(window):
    window.prepare(ethereum_payment(), "bitcoin", "payment.txt")
    form = window.form
    assert "The file is not a PSBT" in visible_text(form.error)
    assert not window.operation.ask.isEnabled()
    form.network.list.choose("eip155:1")
    window.settle()
    assert not form.error.isVisible()
    assert window.operation.ask.isEnabled()
    form.take(window.stage.drive / "absent.txt")
    window.settle()
    assert "absent.txt" in visible_text(form.error)
    assert not window.operation.ask.isEnabled()


@pytest.mark.parametrize(
    "data", [bitcoin_payment(), base64.b64encode(bitcoin_payment()), safe_transaction()]
)
def test_signing_form_offers_to_switch_to_the_transaction_form(window, data):
    page, sign = window.operation, window.operation.sign
    sign.key.choose(window.stage.a_signing().key)
    assert not sign.as_transaction.isVisible()
    sign.key.choose(window.key)
    assert "This key is for Bitcoin and Ethereum" in visible_text(sign)
    sign.take(window.stage.write_file(data, "unsigned"))
    window.settle()
    assert "This file looks like a transaction" in visible_text(sign)
    window.press(sign.as_transaction)
    assert window.form.isVisible()
    assert window.form.file.text().startswith("unsigned")
    assert page.missing.text() == "Choose the network."


def test_stop_is_visible_without_scrolling_in_a_small_window(qtbot, logged_in_ui):
    window = TransactionWindow(logged_in_ui)
    window.operation.window().resize(1024, 600)
    window.prepare(ethereum_payment(NOBODY), "eip155:1", "burn.txt")
    labels = window.operation.approver_preview.findChildren(QLabel)
    stop = next(label for label in labels if "will be lost" in label.text())
    qtbot.waitUntil(lambda: stop.visibleRegion().boundingRect() == stop.rect(), timeout=5000)


def test_stop_requires_a_reason_before_signing_even_if_the_key_needs_no_approvals(logged_in_ui):
    window, unsigned = TransactionWindow(logged_in_ui, quorum=0), ethereum_payment(NOBODY)
    window.prepare(unsigned, "eip155:1", "burn.txt")
    assert window.operation.approver_preview.status.mark == "stop"
    assert window.operation.missing.text() == "Stops: 1"
    assert not window.operation.review.isVisible()
    window.press(window.operation.ask)
    window.press(logged_in_ui.dialog(ConfirmStopDialog).cancel)
    assert logged_in_ui.harness.asked_for(Sign) == 0
    window.press(window.operation.ask)
    dialog = logged_in_ui.dialog(ConfirmStopDialog)
    assert not dialog.primary.isEnabled()
    dialog.reason.setText("Burning on purpose")
    window.press(dialog.primary)
    assert "Burning on purpose" in [
        entry.facts.get("reason") for entry in logged_in_ui.entries()
    ]
    assert save(window, "x.txt").read_bytes() == expected_result(window, unsigned, "eip155:1")


def test_key_without_quorum_signs_all_inputs_immediately(logged_in_ui):
    window = TransactionWindow(logged_in_ui, quorum=0)
    window.begin()
    assert window.outcome.headline.text() == "Signed and verified"
    assert not window.outcome.receipt_code.isVisible()
    unsigned = bitcoin_payment(window.point, 3)
    assert save(window, "x.psbt").read_bytes() == expected_result(window, unsigned)


# --- The ceremony ---


def test_psbt_with_three_inputs_is_one_ceremony_with_one_result(window):
    stage, view, outcome = window.stage, window.view, window.outcome
    parts = window.begin()
    assert (len(parts), view.title.text()) == (3, "payment.psbt")
    assert window.page.ceremony_list.list.count() == 2  # the other row generated the key
    assert view.signatures.text().startswith("3 signatures")
    assert view.phrase.words == words_of(parts)
    window.page.show_ceremony(parts[1].id)
    assert view.isVisible()
    window.approve("user2")
    window.approve("user3", parts=slice(2))
    assert window.approver_statuses["user2"].startswith("Approved")
    assert (view.headline.text(), window.approver_statuses["user3"]) == (
        "1 of 2 approvals",
        "Incomplete",
    )
    assert not view.main_button.isEnabled()
    window.approve("user3", parts=slice(2, 3))
    assert view.headline.text() == "2 of 2 approvals"
    assert not view.problems.isVisible()
    window.press(view.main_button)
    assert (outcome.headline.text(), window.page.unsaved()) == ("Signed and verified", 1)
    assert "does not broadcast" in visible_text(outcome)
    assert not stage.window.close()
    assert "Unsaved signatures: 1" in visible_text(stage.dialog(EndSessionDialog))
    window.press(stage.dialog(EndSessionDialog).cancel)
    path = save(window, "out.psbt")
    assert path.read_bytes() == expected_result(window, bitcoin_payment(window.point, 3))
    receipts = [f"out.psbt.{part}.receipt.json" for part in (1, 2, 3)]
    assert sorted(file.name for file in path.parent.iterdir()) == ["out.psbt", *receipts]
    assert window.page.unsaved() == 0
    window.press(outcome.away)
    assert (stage.state.ceremonies, window.page.page_state.batches) == ((), ())


def test_transaction_is_sent_by_drive_and_collected_from_the_watched_folder(window):
    stage, parts = window.stage, window.begin()
    (drive := stage.folder / "drive").mkdir()
    window.press(window.view.copy_options)
    dialog = stage.dialog(HandOutDialog)
    assert dialog.digest.words == words_of(parts)
    dialog.add_folder(drive)
    window.press(dialog.primary)
    window.press(dialog.cancel)
    (folder,) = drive.iterdir()
    assert len(list(folder.glob("[!.]*"))) == 7
    assert len(list(folder.glob(f"{parts[0].operation_id}-token-1-part-00[123].json"))) == 3
    (home := stage.folder / "approver").mkdir()
    opened = ApproverHarness(home).flow.open(min(folder.glob("*.json")))
    assert to_pgp_words(opened.comparison_digest)[:8] == window.view.phrase.words
    for name, data in window.signed_files("user2", parts):
        (folder / name).write_bytes(data)
    for _scan in range(3):
        window.page.watch.scan()
        window.settle()
    assert window.view.headline.text() == "1 of 2 approvals"
    assert not window.view.problems.isVisible()
    window.add(*window.signed_files("user3", parts))
    window.press(window.view.main_button)
    window.press(window.page.transaction_outcome.save_here)
    assert len(list(folder.glob("*.receipt.json"))) == 3
    assert window.page.page_state.batch.items[0].saved.parent == folder


def test_transaction_tokens_share_comparison_words_and_are_approved_by_one_qr_reply(window):
    stage, parts = window.stage, window.begin()
    window.press(window.view.show_code)
    dialog = stage.dialog(ShowCodeDialog)
    assert [p.words for p in dialog.findChildren(ComparisonPhrase)] == [words_of(parts)]
    window.press(dialog.primary)
    key = key_of("user2")
    first, *others = (
        SignedAnswer(
            part.token.digest[:8],
            "user2",
            "crypto-user",
            (key.sign(part.token.digest), signature_of(key, part.sheet).signature),
        )
        for part in parts
    )
    answer = replace(first, other_parts=tuple(others))
    window.page.replies.take_code(stage.dialog(ReadCodeDialog), CodeContent({}, answer))
    window.settle()
    assert window.view.headline.text() == "1 of 2 approvals"
    assert not window.view.problems.isVisible()
    window.view.read_aloud.trigger()
    spoken = stage.dialog(ReadAloudDialog).accessibleDescription()
    assert tuple(spoken.split()[:8]) == words_of(parts)


def test_rejection_of_one_token_applies_to_the_whole_transaction(window):
    view, parts = window.view, window.begin()
    window.approve("user1", "user2")
    window.add(rejected(parts[1], "user3"))
    assert view.approver_statuses.cards[0].accessibleName() == "user3: Rejected. Wrong payee"
    assert window.approver_statuses["user3"] == "Rejected"
    window.add(rejected(parts[2], "user3"))
    window.press(view.main_button)
    dialog = window.stage.dialog(ConfirmExecutionDialog)
    assert len(dialog.findChildren(MessagePanel)) == 1
    assert window.stage.harness.asked_for(Sign) == 0
    dialog.reason.setText("Payee confirmed by telephone")
    window.press(dialog.primary)
    assert window.outcome.headline.text() == "Signed and verified"


def test_approved_transaction_with_a_stop_needs_a_confirmation(window):
    window.begin(ethereum_payment(NOBODY), "eip155:1", "burn.txt")
    window.approve("user2", "user3")
    window.press(window.view.main_button)
    dialog = window.stage.dialog(ConfirmExecutionDialog)
    assert "The transaction has a stop" in visible_text(dialog)
    assert window.stage.harness.asked_for(Sign) == 0
    window.press(dialog.primary)
    assert window.outcome.headline.text() == "Signed and verified"


def test_transaction_is_cancelled_and_requested_again_as_a_whole(window):
    stage, outcome, first = window.stage, window.outcome, window.begin()
    window.approve("user2")
    stage.answer(QMessageBox.StandardButton.Discard)
    window.press(window.view.give_up)
    assert [part.stage.name for part in stage.state.ceremonies] == ["void"] * 3
    assert outcome.headline.text() == "Cancelled. Nothing was executed."
    window.press(outcome.again)
    assert window.view.headline.text() == "Send the tokens to the approvers"
    assert window.view.phrase.words == words_of(stage.state.live()) != words_of(first)
    stage.pass_time(660)
    window.page.tick()
    window.settle()
    assert outcome.headline.text() == "Token expired. Nothing was executed."
    stage.harness.faults[GenerateToken] = fail_before(hsm_refusal())
    window.press(outcome.again)
    assert window.page.message_bar.isVisible()
    stage.harness.faults.clear()
    window.press(outcome.again)
    assert (len(stage.state.live()), window.page.ceremony_list.list.count()) == (3, 2)


def test_partly_signed_transaction_cannot_be_saved(window):
    stage, outcome = window.stage, window.outcome
    window.begin()
    window.approve("user2", "user3")
    stage.do(lambda flow: execute_ceremony(flow, stage.state.live()[0].id))
    stage.pass_time(660)
    window.page.tick()
    window.settle()
    assert outcome.headline.text() == "Not signed: 1 of 3 signatures were created"
    assert (outcome.save.isVisible(), window.page.unsaved()) == (False, 0)
    assert outcome.again.isVisible()


def test_report_lists_only_the_ceremonies_of_the_same_attempt_to_sign_a_transaction(window):
    stage, cancelled = window.stage, window.begin()
    stage.answer(QMessageBox.StandardButton.Discard)
    window.press(window.view.give_up)
    window.press(window.outcome.again)
    signed = stage.state.live()
    window.approve("user2", "user3")
    window.press(window.view.main_button)
    window.press(window.outcome.receipt_code)
    assert "these 3 receipts" in visible_text(stage.dialog(ReceiptCodeDialog))
    window.press(stage.dialog(ReceiptCodeDialog).cancel)
    assert window.outcome.steps.marks[-1] == "good"
    paper, every = stage.controller.features.evidence.done.report.paper, (*cancelled, *signed)

    def named(part):
        text = f"covers only signature {part} of 3"
        stage.bot.waitUntil(lambda: text in paper.toPlainText(), timeout=20_000)
        return [ceremony.id for ceremony in every if ceremony.id in paper.toPlainText()]

    window.press(window.outcome.report)
    assert named(1) == [ceremony.id for ceremony in signed]
    stage.controller.features.show_report(cancelled[1].id)
    assert named(2) == [ceremony.id for ceremony in cancelled]


def test_receipts_that_do_not_fit_in_qr_codes_are_refused_with_advice(window):
    window.begin(bitcoin_payment(window.point, 64))
    window.approve("user2", "user3")
    window.press(window.view.main_button)
    window.press(window.outcome.receipt_code)
    assert "The 64 receipts do not fit in QR codes" in visible_text(window.page.message_bar)
    assert "USB drive" in visible_text(window.page.message_bar)
    assert window.outcome.steps.marks[-1] == "clock"


def test_progress_of_token_requests_is_redrawn_by_a_timer(window):
    stage, view, drawn_at_once = window.stage, window.view, []
    window.prepare()
    released, answers = Event(), iter((False, False, True))

    def hold_last(hsm, request):
        if next(answers):
            released.wait(20)
        return hsm.ask(request)

    stage.harness.faults[GenerateToken] = hold_last
    stage.context.state_changed.connect(
        lambda state: drawn_at_once.extend(c.id in view.facts.text() for c in state.live()[-1:])
    )
    window.operation.ask.click()
    stage.bot.waitUntil(lambda: "Signature 2:" in view.facts.text(), timeout=20_000)
    released.set()
    window.settle()
    assert drawn_at_once == [False] * 3
    assert view.phrase.words == words_of(stage.state.live())


def test_result_can_be_saved_after_logging_in_again(window):
    window.begin()
    window.approve("user2", "user3")
    window.press(window.view.main_button)
    expected = expected_result(window, bitcoin_payment(window.point, 3))
    window.stage.do(lambda flow: flow.session.log_out())
    window.stage.log_in()
    assert save(window, "x.psbt").read_bytes() == expected


def test_lost_session_during_signing_is_shown_for_the_whole_transaction(window):
    window.begin()
    window.approve("user2", "user3")
    window.stage.lose_at(Sign)
    window.press(window.view.main_button)
    assert window.outcome.headline.text() == "Nothing was executed."
    assert window.stage.controller.lost.again.isVisible()
    assert not window.outcome.save.isVisible()


def test_psbt_with_three_inputs_is_reviewed_as_one_request_before_tokens_are_requested(window):
    page, request_view = window.page, window.page.request_view
    window.prepare()
    window.press(window.operation.review)
    (stored,) = page.requests.groups[page.page_state.chosen].requests
    assert request_view.title.text() == "payment.psbt"
    window.add(acceptance_file(stored, "user2"), acceptance_file(stored, "user3"))
    assert request_view.main_button.text() == "Request tokens"
    window.press(request_view.main_button)
    assert window.approver_statuses["user2"] == "Reviewed"
    window.stage.pass_time(660)
    page.tick()
    window.settle()
    window.press(window.outcome.again)
    window.approve("user2", "user3")
    window.press(window.view.main_button)
    assert page.requests.groups == {}
    unsigned = bitcoin_payment(window.point, 3)
    assert save(window, "x.psbt").read_bytes() == expected_result(window, unsigned)


@pytest.mark.parametrize(
    ("unsigned", "label"),
    [
        (ethereum_payment(), "Save signed transaction..."),
        (safe_transaction(), "Save the signature..."),
    ],
)
def test_ethereum_result_is_saved_with_its_receipt(window, unsigned, label):
    (part,) = window.begin(unsigned, "eip155:1", "payment")
    assert window.view.phrase.words == words_of([part])
    window.approve("user2", "user3")
    window.press(window.view.main_button)
    assert window.outcome.save.text() == label
    path = save(window, "x.txt")
    assert path.read_bytes() == expected_result(window, unsigned, "eip155:1")
    assert path.with_name("x.txt.receipt.json").is_file()
    window.press(window.outcome.like)
    assert window.form.isVisible()


@pytest.mark.parametrize(
    ("network", "unsigned"),
    [
        ("bitcoin-test", None),
        ("eip155:56", ethereum_payment(chain=56)),
        ("eip155:56", export_file(a_pending_export(56))),
    ],
    ids=["PSBT", "Ethereum", "Safe service"],
)
def test_unsaved_transaction_can_be_saved_in_full_after_a_restart(
    recognising_ui, network, unsigned
):
    recognising_ui.open_window().log_in()
    window, is_bitcoin = TransactionWindow(recognising_ui), network.startswith("bitcoin")
    unsigned = unsigned or bitcoin_payment(window.point, 3)
    window.form.network.chain.setText("56")
    window.begin(unsigned, network.removesuffix("56"), "payment")
    window.approve("user2", "user3")
    window.press(window.view.main_button)
    expected, path = expected_result(window, unsigned, network), recognising_ui.folder / "x"
    notice = recognising_ui.restart().open_window().controller.unsaved
    assert "signed the transaction payment" in visible_text(notice)
    recognising_ui.choose(recognising_ui.drive / "payment")
    notice.save.click()
    recognising_ui.choose(path)
    recognising_ui.settle()
    assert path.read_bytes() == expected
    assert len(list(recognising_ui.folder.glob("x*.receipt.json"))) == (3 if is_bitcoin else 1)
    assert not notice.isVisible()


# --- Keys ---


@pytest.mark.parametrize("is_embedded", [False, True])
def test_addresses_advise_a_test_payment_only_on_a_real_cluster(qtbot, is_embedded):
    point = bytes.fromhex("0281742f005555954e17e5e8990d2cfd8c57f6f7c75a38e183de8789342405545d")
    dialog = AddressDialog(KeyName("0x220d", "wallet"), point, None, is_embedded=is_embedded)
    qtbot.addWidget(dialog)
    dialog.show()
    assert ("Before you fund this key" in visible_text(dialog)) is not is_embedded


def test_team_tab_shows_full_addresses_for_the_chosen_network(window):
    window.stage.select_page(TEAM)
    page = window.stage.controller.team
    window.settle()
    page.quorums.selectRow([row.subject for row in page.quorums.rows.rows].index("treasury"))
    assert page.key_panel.addresses.isVisible()
    window.press(page.key_panel.addresses)
    dialog = window.stage.dialog(AddressDialog)
    for network in ("bitcoin", "eip155:1"):
        dialog.network.list.choose(network)
        expected = [*key_addresses(window.point, network).values(), window.point.hex()]
        assert [row.text.toPlainText() for row in dialog.values] == expected
    dialog.values[0].copy.click()
    assert QApplication.clipboard().text() == expected[0]


def test_secp256k1_option_mentions_bitcoin_and_its_keys_are_not_offered_for_a_root_ca(window):
    form = window.operation.new_key
    window.operation.choose(form)
    form.label.setText("cold")
    form.kind.setCurrentText("ec-secp256k1 (Bitcoin, Ethereum)")
    assert form.config().kind is KeyKind.K256
    stage = window.stage
    keys = CreateRootDialog(stage.context, CaFolder(stage.folder), stage.window).key
    labels = {keys.itemText(at).split(",")[0] for at in range(keys.count())}
    assert labels == {"release-key", "seal-key", "free-key"}


_BUILD_PAGES = """
import sys
from pathlib import Path
from approver_gui import dependencies, launcher
from approver_gui.settings import AppFolders

def shown(window):
    from PySide6.QtCore import QTimer
    window.controller._import_flows()
    list(window.controller._preload_steps())
    print([name for name in sys.modules if name.startswith(("approver_gui.coins", "Crypto"))])
    QTimer.singleShot(0, window.close)

places, ports = AppFolders.under(Path(sys.argv[1])), dependencies.real_dependencies()
sys.exit(launcher.open_coordinator(None, places, ports, None, shown))
"""


@pytest.mark.linux_only("the coordinator requires Linux")
def test_building_all_pages_imports_neither_the_coins_package_nor_pycryptodome(tmp_path):
    command, root = [sys.executable, "-c", _BUILD_PAGES, tmp_path], Path(__file__).parents[4]
    result = subprocess.run(command, cwd=root, capture_output=True, timeout=60, check=True)
    assert result.stdout.strip() == b"[]"


def test_transaction_key_is_not_the_default_for_ordinary_files(logged_in_ui):
    window = TransactionWindow(logged_in_ui, label="a-wallet")
    choice = KeyChoice()
    logged_in_ui.bot.addWidget(choice)
    choice.offer_keys(logged_in_ui.state.cluster_state.keys, manage=False)
    assert choice.name() not in (None, window.key)
    choice.choose(window.key)
    assert choice.name() == window.key


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_json_response_looks_like_a_transaction_only_if_it_contains_a_psbt(encoding):
    assert looks_like_transaction('{\n  "psbt": "cHNidP8BAH"}'.encode(encoding))
    assert not looks_like_transaction('{"result": "passed"}'.encode(encoding))
