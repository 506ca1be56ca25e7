# SPDX-License-Identifier: Apache-2.0
"""Tests for the pages that show and sign a token without a sheet, and for the result page."""

import base64
import json

import pytest
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QLineEdit, QWidget

from approver_gui.flows.approving.code_exchange import pack_files
from approver_gui.flows.approving.states import TokenSaved
from approver_gui.qr.series import split
from approver_gui.text import to_pgp_words
from approver_gui.tokens.codec import token_start
from approver_gui.ui.approver.review.dialogs import ApproveDialog
from approver_gui.ui.controls.blocks import ComparisonPhrase
from approver_gui.ui.controls.qr_codes import ReadCodeDialog
from tests.builders import a_file, a_registration_token, a_service_token, an_approval
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.approver.requests import send_request, send_token
from tests.ui.findings import visible_text
from tests.ui.font_scaling import scaled_font
from tests.ui.layout_checks import layout_problems


def a_token(**fields):
    return a_service_token(**{"service": "key-usage", "requester": "cus", **fields})


def visible(top: QWidget) -> str:
    widgets = (
        it for kind in (QLabel, QAbstractButton, QLineEdit) for it in top.findChildren(kind)
    )
    return "\n".join(it.text() for it in widgets if it.isVisible()).replace("\u200b", "")


# --- The token's page ---


@pytest.mark.long
def test_first_screen_has_the_start_of_the_token_field_and_the_details_have_the_rest(approver):
    path, page = approver.open(a_token()).path, approver.page
    assert json.loads(path.read_bytes())["token"][:24] in visible(page).replace(" ", "")
    assert "cus may sign anything with this key" in visible(page)
    moved = ("nverified", f"Operation {page.operation_id(page.state)}", "Key profile...")
    assert [text for text in moved if text in visible(page)] == []
    page.review.card.details.click()
    assert [text for text in moved if text not in visible(page)] == []


@pytest.mark.long
def test_words_of_a_bare_token_are_only_in_the_technical_details(approver):
    token = a_token()
    words = " \u00b7 ".join(to_pgp_words(token.digest)[:2])
    approver.open(token)
    review = approver.page.review
    assert "0x220d" in review.headline.text()
    screens = [visible(approver.window)]
    review.card.details.click()
    assert words in visible(review.bare_words)
    dialog = approver.ask_to_approve()
    screens.append(visible(dialog))
    dialog.passphrase.setText(PASSPHRASE)
    approver.click(dialog.primary)
    approver.page.done.show_code.click()
    screens.append(visible(approver.window))
    for screen in screens:
        assert words not in screen
        assert token_start(token) in screen.replace(" ", "")


def test_phrase_keeps_the_chosen_value_until_the_token_changes(show):
    phrase = show(ComparisonPhrase())
    phrase.show_digest(bytes(32), token_start="AAAABBBB")
    assert "AAAA" not in visible(phrase)
    phrase.other.click()
    phrase.show_digest(bytes(32), token_start="AAAABBBB")
    assert "AAAA BBBB" in visible(phrase)
    assert phrase.words[0] not in visible(phrase)
    assert phrase.accessibleDescription() == "AAAA BBBB"
    phrase.show_digest(bytes(range(32)), token_start="CCCCDDDD")
    assert phrase.words[0] in visible(phrase)


@pytest.mark.long
def test_side_card_shows_token_start_on_one_line_and_its_links_in_full(keyless_stage):
    keyless_stage.open_window(size=(1100, 630)).open(a_token())
    card = keyless_stage.page.review.card
    start = card.words.token_start
    assert start.fontMetrics().horizontalAdvance(start.text()) <= start.width()
    assert card.contentsRect().contains(card.details.geometry())


@pytest.mark.long
def test_token_start_that_has_only_letters_fits_a_small_window(keyless_stage, qapp):
    tokens = (a_token(requester=f"user{number}") for number in range(10_000))
    token = next(token for token in tokens if token_start(token).isalpha())
    with scaled_font(qapp, 1.5):
        keyless_stage.open_window(size=(1024, 560)).open(token)
        assert token_start(token) in visible(keyless_stage.page).replace(" ", "")
        assert layout_problems("token", keyless_stage.window) == []


@pytest.mark.long
@pytest.mark.parametrize(
    ("token", "text"),
    [
        (a_service_token(service="quorum"), "it claims service quorum"),
        (a_token(approvals=[an_approval("bob")]), "Approvals (unverified)"),
        (a_token(data=b"unknown layout"), "Service (unverified)"),
    ],
)
def test_claim_that_does_not_repeat_the_signed_data_stays_on_the_first_screen(
    approver, token, text
):
    approver.open(token)
    assert text in visible(approver.page)


@pytest.mark.long
def test_token_with_a_sheet_keeps_its_operation_id_and_key_profile(approver):
    send_request(approver, "march").unlink()  # leaves the payload
    approver.open_files(send_token(approver, "march"))
    page = approver.page
    assert f"Operation {page.operation_id(page.state)}" in visible(page.queue)
    assert (page.review.card.profile.isVisible(), 'start of "token"' in visible(page)) == (
        True,
        False,
    )


@pytest.mark.long
def test_existing_key_is_offered_and_the_token_can_be_signed_once_it_is_found(keyless_stage):
    opened = keyless_stage.open_window().open(a_token())
    bar = keyless_stage.page.review.bar
    assert "Your key is not on this computer" in visible(bar)
    assert "Use a key I already have..." in visible(bar)
    with keyless_stage.bot.waitSignal(keyless_stage.page.other_key_asked):
        bar.other_key.click()
    keyless_stage.settle()
    QApplication.activeModalWidget().close()
    keyless_stage.install_keys("user2")
    keyless_stage.context.look_for_keys()
    keyless_stage.settle()
    assert keyless_stage.page.state is opened
    assert "key" not in visible(bar)
    assert keyless_stage.approve().signed.decision.username == "user2"


@pytest.mark.long
def test_name_of_a_key_is_suggested_until_the_key_has_signed_as_a_user(approver):
    for suggested in ("user1", "ann"):
        approver.open(a_token(requester=f"for_{suggested}"), f"{suggested}.json")
        approver.page.review.approve.click()
        dialog = approver.dialog(ApproveDialog)
        assert dialog.username.text() == suggested
        dialog.username.setText("ann")
        dialog.passphrase.setText(PASSPHRASE)
        approver.click(dialog.primary)


def test_token_is_signed_with_two_clicks_and_at_most_330_words(approver):
    approver.open(a_token())
    screens = [visible(approver.window)]
    approver.page.review.approve.click()
    dialog = approver.dialog(ApproveDialog)
    screens.append(visible(dialog))
    dialog.passphrase.setText(PASSPHRASE)
    approver.click(dialog.primary)
    assert isinstance(approver.page.state, TokenSaved)
    screens.append(visible(approver.window))
    assert len(" ".join(screens).split()) <= 330


# --- The result ---


@pytest.mark.long
def test_result_names_the_file_and_the_requester_and_counts_down(approver):
    approver.open(a_token(), "token.json")
    approver.approve()
    done = approver.page.done
    assert done.headline.text() == "Signed. Send this file to cus"
    assert "token.user1.signed.json" in visible(done)
    assert str(approver.drive) in visible(done)
    assert (done.code.isVisible(), done.manual.entry.isVisible()) == (False, False)
    approver.tick(minutes=10)
    assert "expired" in visible(done.countdown)


@pytest.mark.long
def test_result_does_not_ask_the_requester_to_send_the_file_to_themselves(approver):
    approver.open(a_token(requester="user1"))
    approver.approve()
    assert approver.page.done.headline.text() == "Approval saved"


@pytest.mark.long
def test_entry_and_signature_file_have_the_own_signature_despite_a_false_entry(approver):
    token = a_token(approvals=[an_approval("user1")])
    approver.open(token)
    saved, manual = approver.approve("Checked by telephone"), approver.page.done.manual
    manual.link.click()
    manual.copy.click()
    entry = json.loads(QApplication.clipboard().text())
    assert entry == json.loads(saved.path.read_bytes())["signatures"][-1]
    assert saved.signed.key_info.public.verify(
        token.digest, base64.b64decode(entry["signature"])
    )
    assert "sheet" not in visible(manual)
    approver.choose(target := approver.folder / "user1.sig.b64")
    approver.click(manual.save)
    assert target.read_bytes() == entry["signature"].encode() + b"\n"
    assert "user1.sig.b64 is saved in the folder" in visible_text(approver.page.message_bar)


@pytest.mark.long
def test_copy_equals_the_signed_file_and_never_replaces_a_file(approver):
    path = approver.open(a_token()).path
    saved, before = approver.approve(), path.read_bytes()
    approver.choose(path)
    approver.click(approver.page.done.save_copy)
    assert (path.read_bytes(), approver.page.state) == (before, saved)
    assert approver.page.error
    approver.choose(copy := approver.folder / "copy.json")
    approver.click(approver.page.done.save_copy)
    assert copy.read_bytes() == saved.path.read_bytes()


@pytest.mark.long
def test_qr_code_is_shown_on_request_or_at_once_for_a_scanned_token(approver):
    approver.open(a_token())
    approver.approve()
    done = approver.page.done
    assert "Show this QR code" not in done.what.text()
    done.show_code.click()
    assert (done.code.isVisible(), "Show this QR code" in done.what.text()) == (True, True)
    done.show_code.click()
    assert not done.code.isVisible()
    approver.click(done.next)
    approver.page.inbox_steps.read_code()
    files = pack_files({"t.json": a_file(a_token(requester="bob"))})
    approver.dialog(ReadCodeDialog).take_texts(split(files).texts)
    approver.bot.waitUntil(approver.page.review.isVisible)
    approver.approve()
    assert (done.code.isVisible(), "Show this QR code" in done.what.text()) == (True, True)
    assert "reply_shown" in approver.event_names()


@pytest.mark.long
def test_result_with_a_sheet_names_both_files_and_what_the_entry_lacks(approver):
    approver.open_files(send_token(approver, "march"))
    saved, done = approver.approve("The payload follows by post"), approver.page.done
    done.manual.link.click()
    for text in (saved.path.name, saved.sheet_path.name, "Requested by", "on the sheet"):
        assert text in visible(done)


@pytest.mark.long
def test_results_of_a_registration_and_a_request_have_no_entry(approver):
    approver.open(a_registration_token())
    saved, done = approver.approve(), approver.page.done
    assert saved.public_key_path.name in visible(done)
    assert (done.manual.isVisible(), done.key_words.isVisible()) == (False, True)
    approver.open_files(send_request(approver, "march"))
    assert approver.approve().path.name in visible(done)
    assert (done.manual.isVisible(), done.countdown.isVisible()) == (False, False)


@pytest.mark.long
def test_result_names_no_file_if_saving_failed(approver):
    approver.open(a_token())
    dialog = approver.ask_to_approve()
    dialog.passphrase.setText(PASSPHRASE)
    approver.drive.rename(approver.folder / "away")
    approver.click(dialog.primary)
    done = approver.page.done
    assert done.headline.text() == "Signed, but not saved yet"
    assert (done.files.isVisible(), done.show_code.isVisible()) == (False, False)


# --- Later days ---


@pytest.mark.long
@pytest.mark.parametrize(("requester", "has_other_warning"), [("cus", False), ("c-s", True)])
def test_expired_token_advises_a_new_one(approver, requester, has_other_warning):
    approver.clock.move(minutes=15)
    approver.open(a_token(requester=requester))
    text = visible_text(approver.page.review.warning)
    assert "ask for a new token" in text
    assert ("contact details" in text) == has_other_warning


@pytest.mark.long
@pytest.mark.parametrize("is_signed", [False, True])
def test_row_does_not_open_a_newer_file_of_the_same_name(approver, is_signed):
    page = approver.page
    approver.open(a_token())
    if is_signed:
        approver.approve()
    page.show_list()
    approver.settle()
    (row,) = page.finder.inbox.rows
    newer = a_token(requester="eve")
    path = approver.write_file(newer)
    page.blank.requests.chosen.emit(row)
    approver.settle()
    assert "The file has been replaced" in visible(page)
    assert approver.event_names().count("token_opened") == 1
    assert [str(it.name) for it in page.finder.inbox.rows] == [str(row.name)] * is_signed
    approver.open_files(path)
    assert page.state.token.digest == newer.digest


@pytest.mark.long
@pytest.mark.parametrize("is_signed", [False, True])
@pytest.mark.parametrize("way", ["file", "folder", "row"])
def test_todays_token_opens_under_yesterdays_name(approver, way, is_signed):
    page = approver.page
    approver.open(a_token())
    if is_signed:
        approver.approve()
    newer = a_token(requester="eve")
    path = approver.write_file(newer)
    if way == "row":
        page.inbox_steps.use_folder(path.parent)
        page.show_list()
        approver.settle()
        rows = {it.file.digest: it for it in page.finder.inbox.rows if it.file}
        page.blank.requests.chosen.emit(rows[newer.digest.hex()])
        approver.settle()
    else:
        approver.open_files(path if way == "file" else path.parent)
    assert "replaced" not in visible(page)
    assert page.state.token.digest == newer.digest


@pytest.mark.long
@pytest.mark.parametrize("count", [1, 2])
def test_result_page_has_one_done_button_whether_or_not_files_are_waiting(approver, count):
    tokens = [a_token(requester=f"user{number}") for number in range(count)]
    approver.open_files(*(approver.write_file(it, f"{n}.json") for n, it in enumerate(tokens)))
    approver.approve()
    buttons = approver.page.done.findChildren(QAbstractButton)
    (done,) = (it for it in buttons if it.isVisible() and it.text() == "Done")
    approver.click(done)
    assert approver.page.blank.isVisible()
    assert approver.outcomes().count("waiting") == count - 1
