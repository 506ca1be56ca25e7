# SPDX-License-Identifier: Apache-2.0
"""Tests for the explanations and headings on the review screen."""

from dataclasses import replace

import pytest

from approver_gui.tokens.sheet import SheetKey
from approver_gui.ui.approver.review.view import ReviewView
from approver_gui.ui.approver.token_facts import DecodedToken, TokenFacts
from approver_gui.ui.controls.widgets import Label
from tests.builders import (
    a_login_token,
    a_record,
    a_registration_token,
    a_service_token,
    an_entry,
)
from tests.flows.approving.operation import DESPITE_FINDINGS, a_sheet, write_token
from tests.flows.approving.reviews import accept_request, open_token, send_request
from tests.flows.harness import USER1, ApproverHarness
from tests.keys.stand_ins import secret
from tests.ui.findings import visible_text

REGISTRATION = a_registration_token()


@pytest.fixture
def harness(tmp_path) -> ApproverHarness:
    return ApproverHarness(tmp_path)


def review(show, harness, opened) -> ReviewView:
    view = show(ReviewView())
    view.resize(1000, 640)
    view.show_opened(opened, harness.store.key_infos(), harness.clock())
    return view


@pytest.mark.parametrize("panel", [DecodedToken, TokenFacts])
@pytest.mark.parametrize(
    ("token", "is_random"),
    [
        (REGISTRATION, True),
        (
            replace(
                REGISTRATION, entries=(replace(REGISTRATION.entries[0], digest=bytes(32)),)
            ),
            False,
        ),
        (replace(REGISTRATION, entries=(*REGISTRATION.entries, an_entry(a_record()))), False),
        (a_service_token(data=b"\xff" * 7), False),
        (a_login_token(), False),
    ],
    ids=["registration", "hidden data", "disguised request", "unknown layout", "login"],
)
def test_only_an_honest_registration_is_called_random(show, panel, token, is_random):
    view = show(panel())
    view.show_token(token)
    assert ("by design" in visible_text(view)) is is_random
    assert not is_random or "cannot be decoded" not in visible_text(view)


def test_fields_are_shown_beside_the_bytes_of_the_earliest_record(show):
    data = b"".join(
        a_record(service_code=5, key_handle=0x220E, requester="treasurer", issued_at=seconds)
        for seconds in (0x60000009, 0x60000000)
    )
    view = show(DecodedToken(is_large=True))
    view.show_token(a_service_token(data=data))
    shown = " ".join(visible_text(view).split())
    for expected in (
        "approval_data: 160 bytes, record 2 of 2",
        "key-usage (code 5) bytes 82\u201383 00 05",
        "0x220e bytes 88\u201395 00 00 00 00 00 00 22 0e",
        "treasurer bytes 112\u2013143 74 72 65 61 73 75 72 65 72 00\u2026",
        "08:25:36 UTC bytes 144\u2013151 00 00 00 00 60 00 00 00",
        'You sign "token", which is the SHA-256',
    ):
        assert expected in shown


@pytest.mark.parametrize(
    ("token", "text", "has_bytes"),
    [
        (a_service_token(data=a_record() + a_record(requester="eve")), "contradict", False),
        (a_service_token(data=b"unknown"), "approval_data: 7 bytes", False),
        (a_service_token(digest=bytes(32)), "is not the SHA-256", False),
        (REGISTRATION, 'you sign "unsigned"', False),
        (
            replace(REGISTRATION, entries=(replace(an_entry(b"x"), digest=bytes(32)),)),
            "is not the SHA-256",
            False,
        ),
        (a_login_token(), "has no approval_data", False),
    ],
)
def test_bytes_and_digest_are_described_for_each_kind_of_token(show, token, text, has_bytes):
    view = show(DecodedToken(is_large=True))
    view.show_token(a_service_token())
    view.show_token(token)
    assert text in visible_text(view)
    assert ("bytes 2\u20133" in visible_text(view)) is has_bytes


@pytest.mark.long
def test_new_words_are_explained_only_for_a_token_that_follows_a_review(show, harness):
    assert review(show, harness, open_token(harness)).card.words.note.isHidden()
    request = harness.flow.open(send_request(harness))
    assert review(show, harness, request).card.words.note.isHidden()
    accept_request(harness)
    assert "new words" in visible_text(review(show, harness, open_token(harness)).card.words)


def test_text_file_has_a_heading_and_shows_its_first_line_below(show, harness):
    summary = review(show, harness, harness.flow.open(send_request(harness, b"go\n"))).summary
    assert summary.headline.text() == "Text file"
    assert summary.detail.text() == "3 bytes \u00b7 Starts with: go"


@pytest.mark.parametrize(
    ("second", "label"),
    [(b"first\nsecond", "Not identical"), (b"first\nthird\n", "Differences ")],
)
def test_changed_digest_alone_is_not_counted_as_a_difference(show, harness, second, label):
    accept_request(harness, b"first\nsecond\n")
    harness.flow.approve(
        open_token(harness, b"first\nsecond\n"), USER1, secret(), keep_unlocked=False
    )
    view = review(show, harness, harness.flow.open(send_request(harness, second)))
    assert view.content.changes.isVisible()
    assert view.content.changes.text().startswith(label)


def test_window_quotes_the_start_of_a_text_and_commands_keep_their_wording(harness):
    opened = harness.flow.open(send_request(harness, b"Go.\n"))
    assert ', a text file that starts with "Go.", with ' in str(opened.window_question)
    assert ", text starting with: Go., with " in str(opened.question)


@pytest.mark.parametrize(
    ("label", "is_request", "claim"),
    [
        ("treasury", True, "treasury (0x220d)"),
        ("treasury", False, "treasury (0x220d)"),
        ("", True, "0x220d"),
        ("", False, None),
    ],
)
def test_key_is_a_claim_unless_it_only_repeats_the_token(
    show, harness, label, is_request, claim
):
    opened = open_token(harness, key=SheetKey("0x220d", label))
    view = show(ReviewView())
    panel = view.claims
    panel.show_claims(opened.attached_sheet, is_request=is_request)
    shown = [it.text() for it in panel.findChildren(Label)]
    assert [text for text in shown if "0x220d" in text] == ([claim] if claim else [])


def approve_token(harness) -> None:
    accept_request(harness)
    harness.flow.approve(open_token(harness), USER1, secret(), keep_unlocked=False)


@pytest.mark.long
def test_service_code_and_confirmed_keys_reference_are_only_in_the_details(show, harness):
    card = visible_text(review(show, harness, open_token(harness)).card)
    assert ("0x220d" in card, "code 5" in card) == (True, False)
    approve_token(harness)
    view = review(show, harness, open_token(harness))
    assert "release-key" in visible_text(view.card.decoded)
    assert "0x220d" not in visible_text(view.card)
    view.card.details.click()
    assert "key-usage (code 5)" in visible_text(view.statements)
    assert "0x220d" in visible_text(view.statements)


@pytest.mark.long
def test_decoded_values_are_complete_if_the_sheet_contradicts_the_token(show, harness):
    approve_token(harness)
    opened = open_token(harness, key=SheetKey("0x2210", "release-key"))
    decoded = visible_text(review(show, harness, opened).card.decoded)
    assert "key-usage (code 5)" in decoded
    assert "0x220d" in decoded


@pytest.mark.long
def test_reference_stays_visible_if_another_key_had_the_same_label(show, harness):
    approve_token(harness)
    data = a_record(service_code=5, key_handle=0x2210, requester="user9")
    token = a_service_token(service="key-usage", key_reference="0x2210", data=data)
    sheet = a_sheet(token, key=SheetKey("0x2210", "release-key"))
    other = harness.flow.open(write_token(harness.drive, token, sheet))
    harness.flow.approve(other, DESPITE_FINDINGS, secret(), keep_unlocked=False)
    assert "0x220d" in visible_text(review(show, harness, open_token(harness)).card.decoded)
