# SPDX-License-Identifier: Apache-2.0
"""Tests for the review's banner, and for messages that background work must leave alone."""

from dataclasses import replace

import pytest
from PySide6.QtCore import QRect
from PySide6.QtWidgets import QApplication, QPushButton

from approver_gui.flows.approving.replies import signed_rejection
from approver_gui.signing.checks import doubt, note, stop
from approver_gui.text import Sentence, say
from approver_gui.tokens import policy
from approver_gui.tokens.findings import featured
from approver_gui.ui.controls.theme import set_text_size, tr, translate
from approver_gui.ui.controls.widgets import Label
from tests.builders import a_service_token
from tests.flows.approving.payment_attempts import SALARIES, send_payments
from tests.flows.approving.reviews import accept_request, open_token
from tests.flows.harness import ApproverHarness
from tests.keys.stand_ins import another_key
from tests.payloads.payments.accounts import salary_rows
from tests.payloads.real_life import payments
from tests.tokens.policies import STRICT, a_policy_token, people, terms
from tests.ui.approver.baseline_steps import offer_baseline, open_salaries
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long

EARLIER = featured(note("V2", say("You reviewed another request with this name yesterday.")))
REJECTED = featured(
    note("V6", say("Unverified: a file in the folder says that ben rejected this: wrong month"))
)
HARMLESS = doubt("T6", say("The token is 11 min old by this computer's clock."))
LONG_STOP = stop("S1", say("The file differs from the one that its sheet describes. " * 5))


def add_findings(stage, *findings) -> None:
    state = stage.page.state
    stage.page.show_state(replace(state, findings=(*state.findings, *findings)))
    stage.settle()


def open_changed_account(stage) -> None:
    open_salaries(stage)
    dialog = offer_baseline(stage, (payments(salary_rows(8)), "last month.xml"))
    dialog.limit.limit.setText("5000")
    dialog.limit.cap.setText("15000")
    stage.click(dialog.primary)


def test_changed_account_is_followed_by_its_explanation_and_instruction(approver):
    open_changed_account(approver)
    add_findings(approver, EARLIER, HARMLESS)
    banner = approver.page.review.warning
    title, text, *further = visible_text(banner).splitlines()
    assert title == "Account changed: Person 4"
    assert "Person 4" in text
    assert visible_text(banner).lower().count("verify") == 1
    assert "Do not rely on the coordinator." in text
    assert str(HARMLESS.words) in further
    assert further[-1].startswith("Flagged payees")
    assert str(EARLIER.words) in visible_text(banner.notes)


def test_each_check_is_linked_once(approver):
    open_changed_account(approver)
    links = approver.page.review.warning.findChildren(QPushButton)
    texts = [(link.text(), link.toolTip()) for link in links if link.isVisible()]
    assert [it for it in texts if "S10" in it[1]] == [("Help", "Explain check S10")]


def test_colleagues_rejection_has_its_own_panel(approver):
    open_salaries(approver)
    add_findings(approver, EARLIER, HARMLESS, REJECTED)
    banner = approver.page.review.warning
    assert banner.title == str(HARMLESS.words)
    assert "rejected" not in visible_text(banner)
    assert "rejected" not in visible_text(banner.notes)
    assert str(REJECTED.words) in visible_text(approver.page.review.rejections)
    dialog = approver.ask_to_approve()
    assert str(REJECTED.words) in visible_text(dialog)
    dialog.reject()


def is_in_view(view, text) -> bool:
    """Return whether a label with the text is visible in full, without scrolling."""
    return any(
        text in label.text().replace("\u200b", "")
        and label.visibleRegion().boundingRect() == label.rect()
        for label in view.findChildren(Label)
    )


@pytest.mark.parametrize("is_confirmation", [False, True])
def test_rejection_and_advice_are_in_view_at_double_text_size(
    approver, qapp, tmp_path, is_confirmation
):
    (tmp_path / "other").mkdir()
    harness = ApproverHarness(tmp_path / "other")
    accept_request(harness)
    harness.approve(open_token(harness))
    opened = open_token(harness)
    opened = replace(opened, findings=(*opened.findings, REJECTED))
    approver.page.show_state(opened, confirming=is_confirmation)
    view = approver.page.confirmation if is_confirmation else approver.page.review
    try:
        set_text_size(qapp, 200)
        for size in ((1024, 600), (1366, 768), (1920, 1080)):
            approver.window.resize(*size)
            approver.settle()
            view.start_reading()
            approver.settle()
            assert is_in_view(view, str(REJECTED.words)), size
            assert is_in_view(view, "First ask" if is_confirmation else "Before you sign"), size
    finally:
        set_text_size(qapp, 100)


def test_advice_names_its_warning_only_while_the_banner_is_out_of_view(approver):
    open_salaries(approver)
    rejections = (replace(REJECTED, words=Sentence(f"Reason {n}")) for n in range(40))
    add_findings(approver, HARMLESS, *rejections)
    review = approver.page.review
    labels = [it for it in review.findChildren(Label) if not review.area.isAncestorOf(it)]

    def is_named() -> bool:
        return str(HARMLESS.words) in [it.text() for it in labels if it.isVisible()]

    approver.bot.waitUntil(is_named)
    assert review.warning.visibleRegion().isEmpty()
    review.area.ensureWidgetVisible(review.warning)
    approver.bot.waitUntil(lambda: not is_named())
    assert is_in_view(review, str(HARMLESS.words))


def test_no_warning_is_shown_twice_if_a_colleagues_rejection_is_in_the_folder(stage):
    stage.open_window((1024, 600)).open_files(path := send_payments(stage, SALARIES))
    token = stage.page.state.token
    stage.approve()
    stage.click(stage.page.done.next)
    rejection = signed_rejection(another_key(), token, "ben", "Wrong month", stage.clock())
    path.with_name("request.token.ben.rejected.json").write_bytes(rejection)
    stage.open_files(path)

    findings = [it for it in stage.page.state.findings if it.mark == "doubt" or it.is_featured]
    assert {it.check_id for it in findings} == {"T13", "V6"}
    QApplication.processEvents()  # completes the layout
    text = " ".join(visible_text(stage.page.review).split())
    assert [text.count(translate(it.words)) for it in findings] == [1, 1]


def test_words_of_each_new_key_start_a_line(approver):
    added = [
        replace(people()[0], username=f"new{n}", fingerprint=bytes([n]) * 32) for n in (1, 2)
    ]
    after = replace(terms(STRICT), people=(*added, *people()))
    approver.open(policy.dump(a_policy_token(after=after)))
    lines = visible_text(approver.page.review.warning).splitlines()
    assert [line[:5] for line in lines[1:3]] == ["new1:", "new2:"]


def test_stop_comes_before_an_urgent_warning(approver):
    open_changed_account(approver)
    add_findings(approver, LONG_STOP)
    assert visible_text(approver.page.review.warning).splitlines()[:3] == [
        str(LONG_STOP.words),
        "Do not sign this. Ask the coordinator for a new token.",
        "Account changed: Person 4",
    ]


def test_stop_that_a_new_token_cannot_end_has_its_own_advice(approver):
    approver.open(a_service_token())
    add_findings(approver, stop("S3", say("The file differs.")))
    lines = visible_text(approver.page.review.warning).splitlines()
    assert lines[1].startswith("Do not sign this. Ask the coordinator for the unchanged file")


def test_warning_does_not_hide_what_a_token_without_a_sheet_allows(approver):
    approver.open(a_service_token(service="key-usage", requester=b"user-1"))
    assert "may sign anything with this key" in visible_text(approver.page.review.warning.notes)


@pytest.mark.parametrize("language", ["en", "de"])
@pytest.mark.parametrize(
    ("findings", "advice"),
    [
        ((), "Verify each row through your own contact, not the coordinator, then tick it."),
        ((LONG_STOP,), "Ask the coordinator for a new token."),
    ],
)
def test_advice_is_on_the_screen_at_double_text_size(request, qapp, language, findings, advice):
    if language == "de":
        request.getfixturevalue("german")
    approver = request.getfixturevalue("approver")
    open_changed_account(approver)
    add_findings(approver, EARLIER, HARMLESS, *findings)
    window = approver.window
    try:
        set_text_size(qapp, 200)
        for size in ((1024, 600), (1366, 768), (1024, 1100), (1920, 1080)):
            window.resize(*size)
            approver.settle()
            labels = [it for it in approver.page.review.findChildren(Label) if it.isVisible()]
            advising = [it for it in labels if tr(advice) in it.text().replace("\u200b", "")]
            # If there is room for the whole warning, it says how to verify the account.
            (label,) = advising or [approver.page.review.warning.message_label]
            assert (window.width(), window.height()) == size
            assert label.visibleRegion().boundingRect() == label.rect(), size
            assert label.height() >= label.heightForWidth(label.width()), size
            place = QRect(label.mapTo(window, label.rect().topLeft()), label.size())
            bar = approver.page.review.bar
            assert place.bottom() <= bar.mapTo(window, bar.rect().topLeft()).y(), size
    finally:
        set_text_size(qapp, 100)


def test_expiry_of_the_open_token_does_not_clear_a_message(approver):
    approver.open(a_service_token())
    approver.page.show_done("The key was imported.")
    approver.tick(hours=2)
    assert "old" in approver.page.review.warning.title
    assert "The key was imported." in visible_text(approver.page)
