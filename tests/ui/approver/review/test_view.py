# SPDX-License-Identifier: Apache-2.0
"""Tests for the review view: headline, countdown, checks and operation details."""

from dataclasses import replace
from datetime import timedelta

import pytest
from PySide6.QtCore import QCoreApplication, QPoint, QRect, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton, QTableView

from approver_gui.payloads.preview import MAX_DRAWN_BYTES, urgent_headlines
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import MAX_HSMS, RegistrationToken, ServiceToken
from approver_gui.text import to_pgp_words
from approver_gui.tokens.codec import Token, digests
from approver_gui.tokens.findings import with_verdict
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.ui.approver.review.view import MAX_ROWS_IN_FULL, ReviewView
from approver_gui.ui.approver.token_facts import TokenFacts
from approver_gui.ui.controls.panels import Panel
from approver_gui.ui.controls.theme import LIGHT, translate
from approver_gui.ui.controls.widgets import Label
from tests.builders import (
    ISSUED_AT,
    NOW,
    a_login_token,
    a_record,
    a_registration_token,
    a_service_token,
    a_signature,
    an_approval,
    an_entry,
    approval_data,
)
from tests.flows.approving.operation import (
    FAULTY_REQUESTS,
    PAYLOAD,
    SALARIES,
    a_sheet,
    key_token,
    write_payload,
    write_token,
)
from tests.flows.approving.reviews import accept_request, open_token, send_request
from tests.flows.harness import USER1, ApproverHarness
from tests.keys.stand_ins import secret
from tests.payloads.real_life import EXTREMES, SUPPLIERS, payments
from tests.ui.findings import MARKUP, column, opened, visible_text
from tests.ui.font_scaling import scaled_font
from tests.ui.stage import Stage


@pytest.fixture
def view(show) -> ReviewView:
    view = show(ReviewView())
    view.resize(1000, 640)
    return view


@pytest.fixture
def key_infos(stage):
    return stage.store.key_infos()


def _show(view, token: Token | None = None, key_infos=(), now=NOW) -> None:
    view.show_opened(opened(token, now), key_infos, now)


# --- Headline ---


@pytest.mark.parametrize(
    ("token", "headline", "button_text", "appearance", "warned"),
    [
        (a_service_token(service="key-usage"), "Allow one use of private key 0x220d?",
         "Approve...", ("note", "primary"), ["may sign anything with this key"]),
        (a_service_token(approvals=[an_approval("user3")]),
         "Allow one change to the HSM users?",
         "Approve...", ("note", "primary"), []),
        (a_service_token(service="key-usage", requester=b"user-1"),
         "The requester's name user-1 is not a valid HSM user name.",
         "Approve with warning...", ("doubt", "doubt"),
         ["contact details that you already have"]),
        (a_service_token(service="quorum"), (
"This file contradicts itself: it claims service quorum, but the signed data says"
" user."
), "Approve anyway...", ("stop", "stop"),
         ["Do not sign"]),
        (a_login_token(), "Let someone log in as you?", "Approve with warning...",
         ("doubt", "doubt"), ["This looks like a login", "log in as you"]),
        (a_registration_token(entries=2), "Register your key for quorum approvals?",
         "Approve...", ("note", "primary"), []),
    ],
)  # fmt: skip
def test_worst_finding_sets_banner_and_approve_button(
    view, key_infos, token, headline, button_text, appearance, warned
):
    _show(view, a_service_token(service="quorum"), key_infos)
    _show(view, token, key_infos)
    assert headline in (view.headline.text(), view.warning.title)
    assert view.approve.text() == button_text
    assert (view.warning.property("panel"), view.approve.property("role")) == appearance
    assert [fragment for fragment in warned if fragment not in visible_text(view.warning)] == []
    question = translate(opened(token).question)
    assert view.headline.text() == view.headline.accessibleName() == question
    knows_who = isinstance(token, ServiceToken)
    assert view.decoded.isVisible()
    is_random = isinstance(token, RegistrationToken)
    assert ("cannot be decoded" in visible_text(view.decoded)) == (
        not knows_who and not is_random
    )
    assert view.countdown.isVisible() == knows_who


@pytest.mark.parametrize("prepared", ["alice", "bob"])
@pytest.mark.parametrize("shown", ["alice", "bob"])
def test_view_describes_only_the_shown_token_whichever_was_prepared(view, prepared, shown):
    files = {name: opened(a_service_token(requester=name), NOW) for name in ("alice", "bob")}
    view.show_opened(files["alice"], (), NOW)
    view.prepare(files[prepared])
    view.show_opened(files[shown], (), NOW)
    assert [name for name in files if name in visible_text(view)] == [shown]


def test_banner_lists_several_findings_with_links_to_their_checks(view):
    old = ISSUED_AT - timedelta(hours=3)
    twice = [an_approval("user1"), an_approval("user1", signature=a_signature("again"))]
    token = a_service_token(
        service="pay",
        requester=b"a b",
        approvals=twice,
        data=approval_data(requester=b"a b", issued_at=old, reserved=3),
    )
    _show(view, token)
    assert "unknown service, pay" in view.warning.title
    warning_text = visible_text(view.warning)
    assert "3 h 1 min old" in warning_text
    assert "contain 0x3" in warning_text
    assert "name a b" in warning_text
    links = view.warning.findChildren(QPushButton)
    concerns = with_verdict(opened(token).findings, Verdict.DOUBT)
    shown = (
        link.toolTip().removeprefix("Explain check ") for link in links if link.isVisible()
    )
    assert sorted(shown) == sorted(finding.check_id for finding in concerns)


@pytest.mark.long
def test_requester_and_time_are_shown_if_known(view):
    two = a_record(requester="user1") + a_record(requester="user2")
    for data, asked in (
        (a_record(requester="user9", issued_at=2**60), "Issued\ninvalid time"),
        (two, "user1\nuser2\nIssued\n2026-03-14 11:59:00 UTC"),
    ):
        _show(view, a_service_token(data=data))
        QCoreApplication.sendPostedEvents()
        assert asked in visible_text(view.decoded)
        assert "Requester\nuser" in visible_text(view.decoded)
        assert view.countdown.isVisible() == ("UTC" in asked)


# --- Countdown ---


def test_countdown_states_that_it_uses_local_clock(view):
    _show(view)
    for age, display, note in (
        (0, "10:00", "left"),
        (139, "7:41", "left"),
        (599, "0:01", "left, expires soon"),
        (600, "0:00", "expired"),
        (93_600, "0:00", "expired"),
        (-1, "10:00", "or less left; this computer's clock is slow"),
        (-600, "not yet", "issued in the future, by this computer's clock"),
    ):
        view.show_time(ISSUED_AT + timedelta(seconds=age))
        assert view.countdown.text() == display
        assert view.countdown.accessibleName() == f"{display} {note}"
        assert "by this computer's clock" in view.countdown.accessibleDescription()
        assert note in visible_text(view.bar)


# --- Checks ---


def test_worst_finding_is_listed_first_with_label_icon_and_colour(view):
    token = a_service_token(service="quorum", approvals=[an_approval()])
    _show(view, token)
    assert not view.table.isVisible()
    assert view.card.checks.text() == "7 of 8 checks passed"
    view.card.checks.click()
    assert view.table.isVisible()
    model = view.table.rows
    assert column(model, 0) == ["Stop", "Note", *["Passed"] * 7]
    assert model.index(0, 0).data(Qt.ItemDataRole.ForegroundRole).name() == LIGHT.stop
    for row in range(2):
        assert not model.index(row, 0).data(Qt.ItemDataRole.DecorationRole).isNull()
    assert model.index(0, 1).data() == "T4"
    assert "Passed: 7, Note: 1, Stop: 1" in visible_text(view)


def test_checks_table_scrolls_only_if_it_has_many_rows(view, qtbot):
    _show(view)
    view.card.checks.click()
    needed = sum(view.table.rowHeight(row) for row in range(view.table.rows.rowCount()))
    assert view.table.minimumHeight() >= needed
    names = [an_approval(f"user{n}") for n in range(40)]
    _show(view, a_service_token(approvals=names))
    assert view.table.rows.rowCount() == 48
    in_full = sum(view.table.rowHeight(row) for row in range(MAX_ROWS_IN_FULL))
    assert view.table.minimumHeight() <= in_full + 10


# --- Signing key ---


def test_review_offers_an_existing_key_and_for_a_registration_also_a_new_one(view):
    for token, message in (
        (a_service_token(), "Your key is not on this computer."),
        (a_registration_token(), "Generate one and register it with this token"),
    ):
        _show(view, token)
        assert not view.approve.isVisible()
        assert message in visible_text(view.bar)
        assert view.make_key.isVisible() == ("Generate one" in message)
        assert view.bar.other_key.isVisible()
        assert (view.bar.other_key.property("role") == "primary") != view.make_key.isVisible()


def test_start_reading_method_scrolls_to_the_top_and_focuses_the_headline(view, key_infos):
    _show(view, key_infos=key_infos)
    view.activateWindow()
    view.area.verticalScrollBar().setValue(50)
    view.start_reading()
    assert view.area.verticalScrollBar().value() == 0
    assert view.focusWidget() is view.headline


# --- Action bar ---


def test_action_bar_fits_any_width_and_uses_one_row_on_laptop(view, key_infos):
    _show(view, key_infos=key_infos)
    bar = view.bar
    parts = [view.countdown, bar.reject, bar.approve]
    for width in (1200, 1024, 800, 300):
        bar.resize(width, bar.heightForWidth(width))
        bar.layout().activate()
        places = [QRect(part.mapTo(bar, QPoint(0, 0)), part.size()) for part in parts]
        assert all(bar.rect().contains(place) for place in places)
        assert not places[1].intersects(places[2])
        centres = [place.center().y() for place in places]
        assert max(centres) - min(centres) <= 6 or width < 1024
    view.countdown.setFocus()
    for part in parts:
        assert view.focusWidget() is part
        view.focusNextChild()


# --- Signed, decoded and unverified data have separate panels ---


@pytest.fixture
def panels(show):
    """Return a function that shows a token and returns its three panels.

    Another token is shown first, to check that none of its content remains.
    """

    def shown(token: Token) -> list[Panel]:
        facts = show(TokenFacts())
        for shown_token in (a_service_token(requester="before"), token):
            facts.show_token(shown_token)
        QCoreApplication.sendPostedEvents()  # show the added widgets
        token_panels = facts.findChildren(Panel)
        assert [panel.property("panel") for panel in token_panels] == [
            "signed",
            "read",
            "claimed",
        ]
        heard = [visible_text(panel) + panel.accessibleDescription() for panel in token_panels]
        assert "before" not in " ".join(heard)
        return token_panels

    return shown


APPROVALS = [an_approval(f"user{n}") for n in range(9)]
STRANGE = a_record(service_code=99, key_handle=0, issued_at=2**60)
HOSTILE = a_service_token(
    service=MARKUP, approvals=[an_approval("user\u202e2")], requester=b"<b>x</b>"
)


@pytest.mark.parametrize(
    ("token", "signed", "read", "claimed"),
    [
        (
            a_service_token(service="key-usage", requester="user1"),
            ("240 bytes",),
            ("key-usage (code 5)", "0x220d", "user1", "2026-03-14 11:59:00 UTC"),
            ("Unverified metadata", "key-usage", "0x000000000000220d", "none yet"),
        ),
        (a_service_token(service="quorum"), (), ("user (code 3)",), ("quorum",)),
        (
            a_service_token(approvals=APPROVALS),
            (),
            (),
            ("user0 (crypto-user)\nuser1 (crypto-user)", "and 3 more"),
        ),
        (
            a_service_token(service="quorum", data=STRANGE),
            (),
            ("undocumented (code 99)", "invalid time", "none"),
            (),
        ),
        (a_service_token(data=b"\1" * 30), ("30 bytes",), ("cannot be decoded",), ()),
        (a_login_token(entries=2), ("each of the 2",), ("cannot be decoded",), ("login",)),
        (
            a_registration_token(entries=3, signatures=[a_signature()]),
            ("each of the 3 entries",),
            ("random by design",),
            ("registration", "1 of 3"),
        ),
        (HOSTILE, (), ("<b>x</b>",), (MARKUP, "user\\u{202e}2")),
    ],
)
def test_panels_separate_signed_decoded_and_unverified_data(
    panels, token, signed, read, claimed
):
    token_panels = panels(token)
    for panel, parts in zip(token_panels, (signed, read, claimed), strict=True):
        assert [part for part in parts if part not in visible_text(panel)] == []
        heard = panel.accessibleName() + panel.accessibleDescription()
        assert [part for part in parts if part.replace("\n", ", ") not in heard] == []
        assert "\u202e" not in heard
    others = visible_text(token_panels[0]) + visible_text(token_panels[1])
    assert not {"unverified", "claimed", "quorum", "user0"} & set(others.lower().split())
    for digest in digests(token):
        assert " \u00b7 ".join(to_pgp_words(digest)[:8]) in visible_text(token_panels[0])
        assert " ".join(to_pgp_words(digest)[:8]) in token_panels[0].accessibleDescription()


def test_all_record_values_are_shown_even_if_records_conflict(panels):
    names = [f"user{number}" for number in range(MAX_HSMS)]
    data = b"".join(
        a_record(requester=name, key_handle=0x2200 + at, service_code=5, issued_at=1 + at)
        for at, name in enumerate(names)
    )
    shown = visible_text(panels(a_service_token(service="key-usage", data=data))[1])
    assert "HSM records: 64" in shown
    assert "\n".join(names) in shown
    assert "\n".join(f"0x{0x2200 + at:x}" for at in range(MAX_HSMS)) in shown
    assert "1970-01-01 00:00:01 UTC\n1970-01-01 00:00:02 UTC" in shown
    assert "more" not in shown
    asked = (a_record(service_code=3), a_record(service_code=5, requester="user1"))
    whole = a_registration_token()
    disguise = replace(whole, entries=(*whole.entries, *map(an_entry, asked)))
    shown = visible_text(panels(disguise)[1])
    assert "user (code 3)\nkey-usage (code 5)" in shown
    assert "admin\nuser1" in shown


# --- Warnings are visible without scrolling on a laptop ---

LAPTOP = (1366, 768)
PASSES = 5


def _visible_text(stage: Stage) -> str:
    """Return the text of all fully visible labels."""
    labels = (label for label in stage.page.findChildren(Label) if label.isVisible())
    seen = (
        label.text() for label in labels if label.visibleRegion().boundingRect() == label.rect()
    )
    return "\n".join(seen).replace("\u200b", "").replace("\u00a0", " ")


@pytest.mark.long
def test_every_forged_request_shows_a_finding_and_relabels_the_approve_button(stage, tmp_path):
    page, hidden = stage.open_window(size=LAPTOP).page, []
    stage.window.setUpdatesEnabled(False)  # only the layout is needed
    for number, (name, request) in enumerate(FAULTY_REQUESTS.items()):
        (place := tmp_path / f"{number}").mkdir()
        opened = request.opened(ApproverHarness(place))
        page.show_state(opened)
        page.review.start_reading()
        for _pass in range(PASSES):
            QApplication.processEvents()  # wrapped text gets its height in a later pass
        text, against = _visible_text(stage), with_verdict(opened.findings, Verdict.STOP)
        against += with_verdict(opened.findings, Verdict.DOUBT)
        messages = (m for f in against for m in (f.words, *urgent_headlines(f.words)))
        is_shown = any(translate(message) in text for message in messages)
        is_login = "This looks like a login" in text
        if not (is_shown or is_login) or page.review.approve.text() == "Approve...":
            hidden.append(name)
    assert hidden == []


@pytest.mark.long
def test_review_area_keeps_half_of_small_screen_at_double_font_size(stage, qapp):
    with scaled_font(qapp, 2):
        stage.open_window(size=(1024, 600)).open(key_token())
        assert stage.window.size().toTuple() == (1024, 600)
        assert stage.page.review.area.height() >= 300


# --- Operation sheet and payload ---


@pytest.mark.long
def test_operation_is_shown_and_one_approval_signs_token_and_sheet(approver):
    write_token(approver.drive)
    names = (SALARIES, "request.sheet.json", "request.token.json")
    approver.open_files(*(approver.drive / name for name in names))
    view = approver.page.review
    asked = "Sign salaries.csv, 2 lines, amount 1,204.50, with key 0x220d?"
    assert view.headline.accessibleName() == asked
    assert "Reason (unverified)\nMarch salaries" in visible_text(view.card.claims)
    assert "user9" in visible_text(view.card.decoded)
    assert str(approver.drive) not in visible_text(view)
    view.card.details.click()
    assert str(approver.drive) in visible_text(view)
    assert "service code 5" in view.signed_data.toPlainText()
    for claim in ("release-key", "March salaries", "Payments"):
        assert claim in visible_text(view.operation.told)
        assert claim not in visible_text(view.operation.sheet)
    assert "0x220d" in visible_text(view.operation.sheet)
    assert approver.outcomes() == ["waiting"]
    saved = approver.approve()
    assert len(parse_operation(saved.sheet_path.read_bytes()).signatures) == 1
    assert approver.outcomes() == ["approved"]
    assert "saved in the folder" in approver.page.done.what.text()


@pytest.mark.long
def test_swapped_payload_is_reported_in_banner_and_not_previewed(approver):
    write_token(approver.drive)
    (approver.drive / SALARIES).write_bytes(PAYLOAD.replace(b"2", b"9"))
    approver.open_files(approver.drive / "request.token.json")
    assert "was modified or replaced" in approver.page.review.warning.title
    assert approver.page.review.approve.text().startswith("Approve anyway")
    assert approver.page.review.content.findChildren(QTableView) == []


@pytest.mark.long
def test_review_warns_and_shows_no_operation_if_the_token_has_no_sheet(approver):
    approver.open(key_token())
    view = approver.page.review
    assert not view.content.isVisible()
    assert "does not say what will be signed" in view.warning.title
    assert view.approve.property("role") == "primary"


@pytest.mark.long
def test_large_payload_shows_reading_progress(approver):
    large = bytes(MAX_DRAWN_BYTES * 16)  # large enough that progress appears on any computer
    token = key_token()
    write_token(approver.drive, token, a_sheet(token, large), payload=None)
    with (approver.drive / SALARIES).open("wb") as file:
        file.truncate(len(large))
    approver.window.open_files([approver.drive / "request.token.json"])
    approver.bot.waitUntil(approver.page.reading.isVisible)
    assert approver.page.reading.message_label.text().startswith("Reading salaries.csv: ")
    approver.settle()
    assert not approver.page.reading.isVisible()


@pytest.mark.long
def test_extreme_payloads_do_not_break_review_layout(approver):
    approver.window.resize(800, 560)
    view = approver.page.review
    for number, (name, data) in enumerate(EXTREMES.items()):
        approver.open_files(write_payload(approver.drive / f"{number}", name, data))
        assert view.approve.isVisible()
        assert view.headline.text().replace("\u200b", "").isprintable()
        assert view.headline.height() < view.area.height() / 2
        assert view.content.width() <= view.area.width()


# --- Requests, and tokens that follow them ---


@pytest.fixture
def harness(tmp_path) -> ApproverHarness:
    (tmp_path / "other").mkdir()
    return ApproverHarness(tmp_path / "other")


@pytest.mark.long
def test_request_has_no_countdown_and_is_accepted_instead_of_approved(view, harness):
    view.show_opened(harness.flow.open(send_request(harness)), harness.store.key_infos(), NOW)
    assert "No time limit yet.\nOpen for review until 2026-03-21" in visible_text(view.bar)
    assert (view.approve.text(), view.headline.text()) == ("Accept...", "EUR 1,204.50")
    assert not view.card.decoded.isVisible()


@pytest.mark.long
def test_banner_title_reports_that_the_token_differs_from_the_reviewed_request(view, harness):
    accept_request(harness)
    view.show_opened(open_token(harness, requester="user8"), (), harness.clock())
    assert view.warning.title.startswith("Differs from the request that you reviewed")
    assert "can go out twice" in visible_text(view.warning)
    assert view.warning.different.isVisible()


@pytest.mark.long
def test_row_warnings_count_as_accepted_only_when_every_row_is_ticked(view, harness):
    first = payments(SUPPLIERS[:2])
    accept_request(harness, first)
    harness.flow.approve(open_token(harness, first), USER1, secret(), keep_unlocked=False)
    request = harness.flow.open(send_request(harness, payments(SUPPLIERS[2:])))
    view.show_opened(request, (), harness.clock())
    assert "is a new payee" in view.warning.title
    assert "not the coordinator" in visible_text(view.warning)
    assert not view.ticked.covers(request)
    table = view.content.table
    table.setCurrentIndex(table.model().index(0, 0))
    QTest.keyClick(table, Qt.Key.Key_Space)
    assert view.ticked.covers(request)
    again = harness.flow.refresh(request)
    view.show_opened(again, (), harness.clock())
    assert view.ticked.covers(again)
    harness.clock.move(days=8)
    expired = harness.flow.refresh(request)
    view.show_opened(expired, (), harness.clock())
    assert not view.ticked.covers(expired)
