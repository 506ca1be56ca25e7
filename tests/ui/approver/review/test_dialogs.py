# SPDX-License-Identifier: Apache-2.0
"""Tests for the approve, reject and signed data dialogs."""

from dataclasses import replace
from datetime import timedelta
from hashlib import sha256
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QGuiApplication, QValidator
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialog, QLineEdit, QPlainTextEdit, QPushButton, QScrollArea

from approver_gui.errors import WrongPassphraseError
from approver_gui.flows.approving.flow import MAX_DECISION_REASON_CHARACTERS
from approver_gui.flows.approving.signer import expected_key
from approver_gui.keys.passphrase import REASON, misplaced_secret_error
from approver_gui.settings import Settings
from approver_gui.signing.approval import Decision
from approver_gui.text import grouped_hex, say, to_pgp_words
from approver_gui.tokens.codec import Token, digests
from approver_gui.ui.approver.review.bytes_dialog import BytesDialog
from approver_gui.ui.approver.review.dialogs import (
    ApproveDialog,
    OwnKeys,
    RejectDialog,
)
from approver_gui.ui.controls.panels import Panel
from tests.builders import (
    NOW,
    a_login_token,
    a_record,
    a_registration_token,
    a_service_token,
    a_signature,
    an_approval,
    an_entry,
)
from tests.flows.approving.operation import write_payload
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.findings import opened, visible_text

WRONG = WrongPassphraseError(say("Wrong passphrase"), say("It stayed locked."), say("Again."))
HERE = Path("/media/stick/a.officer1.signed.json")
DOUBTFUL, STOPPED = a_service_token(requester=b"user-7"), a_service_token(service="quorum")


@pytest.fixture
def open_dialog(show, stage):
    """Return a function that opens the approve dialog.

    The settings record that the key ``user1`` was last used by the HSM user ``officer1``.
    Submitted approvals are collected in the dialog's ``taken`` list.
    """

    def opening(
        token: Token | None = None,
        *,
        locked: bool = True,
        keys: OwnKeys | None = None,
        name: str = "a.json",
    ) -> ApproveDialog:
        key_infos, settings = stage.store.key_infos(), Settings(idle_lock_s=300)
        settings = settings.with_user(key_infos[0].fingerprint.hex(), "officer1", "crypto-user")
        dialog = ApproveDialog(
            opened=opened(token or a_service_token(service="key-usage"), name=name),
            keys=keys or OwnKeys(key_infos, settings, "" if locked else "user1"),
            propose=lambda name: HERE.with_name(f"a.{name or 'nobody'}.signed.json"),
            approve=lambda dialog, asked: dialog.taken.append(asked),
            parent=None,
        )
        dialog.taken = []
        return show(dialog)

    return opening


def _panels(dialog: QDialog) -> list[Panel]:
    return [p for p in dialog.findChildren(Panel) if p.isVisible() and p is not dialog.words]


# --- Required input ---


def test_token_that_passes_all_checks_needs_only_the_passphrase(open_dialog):
    dialog = open_dialog()
    assert dialog.windowTitle() == "Allow one use of private key 0x220d?"
    assert dialog.words.words == to_pgp_words(dialog.opened.comparison_digest)[:8]
    assert (dialog.reason.isVisible(), _panels(dialog)) == (False, [])
    assert dialog.focusWidget() is dialog.passphrase
    assert dialog.primary.text() == "Approve"
    assert not dialog.primary.isEnabled()
    dialog.passphrase.setText(PASSPHRASE)
    QTest.keyClick(dialog.passphrase, Qt.Key.Key_Return)
    assert dialog.taken == []  # Enter does not approve.
    dialog.primary.click()
    (approving,) = dialog.taken
    assert approving.decision == Decision("user1", "officer1", "crypto-user")
    assert approving.passphrase.reveal() == PASSPHRASE.encode()
    assert (approving.path, approving.keep_unlocked) == (HERE, False)


def test_unlocked_key_needs_no_passphrase_until_it_is_locked(open_dialog):
    dialog = open_dialog(locked=False)
    assert not dialog.passphrase.isEnabled()
    assert dialog.focusWidget() is dialog.words
    assert "after 5 min" in dialog.keep.text()
    dialog.primary.click()
    assert (dialog.taken[0].passphrase, dialog.taken[0].keep_unlocked) == (None, True)
    dialog.fail(WRONG)
    dialog.signer.take_unlocked("")
    assert dialog.passphrase.isEnabled()
    assert not dialog.primary.isEnabled()
    dialog.passphrase.setText(PASSPHRASE)
    dialog.keep.click()
    dialog.primary.click()
    assert dialog.taken[1].passphrase is not None
    assert not dialog.taken[1].keep_unlocked


def test_dialog_shows_combined_comparison_words_and_keeps_passphrase_field_visible(
    open_dialog, qtbot
):
    for entries in (2, 28):
        token = a_registration_token(entries=entries)
        dialog = open_dialog(token)
        assert dialog.words.words == to_pgp_words(dialog.opened.comparison_digest)[:8]
        line = dialog.passphrase
        qtbot.waitUntil(lambda line=line: line.visibleRegion().boundingRect() == line.rect())


@pytest.mark.usefixtures("german")
def test_dialog_does_not_scroll_if_content_fits_screen(open_dialog, qtbot):
    bar = open_dialog(STOPPED).findChildren(QScrollArea)[0].verticalScrollBar()
    qtbot.waitUntil(lambda: bar.maximum() == 0)


@pytest.mark.long
def test_passphrase_is_the_last_field_and_no_stored_field_has_the_focus(open_dialog, qtbot):
    """Users start typing the passphrase out of habit."""
    for token in (None, STOPPED, a_login_token(), a_registration_token()):
        for locked in (True, False):
            dialog = open_dialog(token, locked=locked)
            qtbot.waitUntil(dialog.passphrase.isVisible)
            lines = [line for line in dialog.findChildren(QLineEdit) if line.isVisible()]
            tops = [line.mapTo(dialog, QPoint()).y() for line in lines]
            assert tops[lines.index(dialog.passphrase)] == max(tops)
            assert dialog.focusWidget() is (dialog.passphrase if locked else dialog.words)


def test_enter_leads_to_the_reason_only_after_the_passphrase(open_dialog):
    dialog = open_dialog(DOUBTFUL)
    QTest.keyClick(dialog.passphrase, Qt.Key.Key_Return)
    assert dialog.focusWidget() is dialog.passphrase
    QTest.keyClicks(dialog.passphrase, PASSPHRASE)
    QTest.keyClick(dialog.passphrase, Qt.Key.Key_Return)
    assert dialog.focusWidget() is dialog.reason


def test_options_are_folded_and_follow_their_link_in_the_tab_order(open_dialog, qapp):
    dialog = open_dialog()
    dialog.passphrase.setText(PASSPHRASE)
    assert (dialog.keep.isVisible(), dialog.path.isVisible()) == (False, False)
    for following in (dialog.cancel, dialog.keep):
        qapp.processEvents()
        dialog.passphrase.setFocus()
        for expected in (dialog.location.link, following):
            QTest.keyClick(dialog.focusWidget(), Qt.Key.Key_Tab)
            assert dialog.focusWidget() is expected
        dialog.location.link.click()


def test_passphrase_and_unfolded_options_stay_in_view_if_content_scrolls(open_dialog, qtbot):
    def is_in_view(field: QLineEdit) -> bool:
        return field.visibleRegion().boundingRect() == field.rect()

    dialog = open_dialog(STOPPED)
    dialog.setFixedHeight(380)
    dialog.fail(WRONG)
    bar = dialog.findChild(QScrollArea).verticalScrollBar()
    qtbot.waitUntil(lambda: bar.value() > 0 and is_in_view(dialog.passphrase))
    dialog.location.link.setFocus()
    dialog.location.link.click()
    qtbot.waitUntil(lambda: is_in_view(dialog.path))


def test_known_user_is_displayed_and_can_be_changed(open_dialog, show, stage):
    key_infos = stage.store.key_infos()
    known = Settings().with_user(key_infos[0].fingerprint.hex(), "officer1", "crypto-user")
    keys, token = OwnKeys(key_infos, known), opened(a_service_token(service="key-usage"))
    for dialog in (
        open_dialog(),
        show(RejectDialog(token, lambda *_: None, None, keys=keys)),
    ):
        signer = dialog.signer
        assert "officer1 (crypto-user)" in visible_text(dialog)
        assert not signer.username.isVisible()
        signer.change.click()
        assert (signer.known.isVisible(), dialog.focusWidget()) == (False, signer.username)
        QTest.keyClicks(signer.username, "eve")
        assert signer.decision == Decision("user1", "eve", "crypto-user")
    assert open_dialog(keys=OwnKeys(key_infos, Settings())).username.isVisible()


def test_user_name_is_required_and_used_in_proposed_file_name(open_dialog, stage):
    dialog = open_dialog(keys=OwnKeys(stage.store.key_infos(), Settings()))
    dialog.passphrase.setText(PASSPHRASE)
    dialog.username.clear()
    assert "HSM user name" in dialog.primary.toolTip()
    dialog.username.setText("officer2")
    assert dialog.primary.isEnabled()
    assert dialog.path.text() == "/media/stick/a.officer2.signed.json"
    dialog.path.setText("/media/stick/mine.json")
    dialog.username.setText("officer3")
    assert dialog.path.text() == "/media/stick/mine.json"


# --- Warnings and stops ---


LABELS = {
    "doubt": (
        "Approve with warning",
        "Reason for approving",
    ),
    "stop": ("Approve anyway", "Reason for approving anyway"),
}


@pytest.mark.parametrize(
    ("token", "kind", "message"),
    [
        (DOUBTFUL, "doubt", "name user-7 is not a valid"),
        (STOPPED, "stop", "contradicts itself"),
        (a_login_token(), "doubt", "the signer's MFA"),
    ],
)
def test_warning_or_stop_requires_a_reason(open_dialog, token, kind, message):
    button_text, reason_label = LABELS[kind]
    dialog = open_dialog(token)
    assert dialog.focusWidget() is dialog.passphrase
    assert [panel.property("panel") for panel in _panels(dialog)] == [kind]
    assert message in visible_text(dialog)
    assert dialog.primary.text() == button_text
    assert dialog.primary.property("role") == kind
    assert dialog.reason.accessibleName() == reason_label
    dialog.passphrase.setText(PASSPHRASE)
    for too_little in ("", "  ", "ok", "  ok  "):
        dialog.reason.setText(too_little)
        assert not dialog.primary.isEnabled()
    dialog.reason.setText("I asked her")
    dialog.primary.click()
    decision = dialog.taken[0].decision
    reasons = (decision.acknowledgement, decision.overrule)
    assert reasons == (("I asked her", "") if kind == "doubt" else ("", "I asked her"))


def test_dialog_lists_the_worst_finding_first_and_counts_those_that_do_not_fit(open_dialog):
    again = [an_approval(f"user{n % 9}", signature=a_signature(str(n))) for n in range(18)]
    (panel,) = _panels(open_dialog(a_service_token(service="quorum", approvals=again)))
    lines = visible_text(panel).splitlines()
    assert lines[0].startswith("This file contradicts itself")
    assert lines[-1] == "and 5 more"
    assert "user8" in panel.accessibleDescription()


# --- While the dialog is open ---


def test_input_is_kept_for_retry_after_failure(open_dialog):
    dialog = open_dialog(a_login_token())
    dialog.reason.setText("x" * 5000)
    assert len(dialog.reason.text()) == MAX_DECISION_REASON_CHARACTERS
    dialog.reason.setText("It is me")
    dialog.keep.click()
    dialog.path.setText("/media/stick/other.json")
    dialog.passphrase.setText("wrong")
    dialog.primary.click()
    dialog.fail(WRONG)
    assert "Wrong passphrase" in visible_text(dialog)
    stored = (dialog.reason.text(), dialog.path.text(), dialog.keep.isChecked())
    assert stored == ("It is me", "/media/stick/other.json", True)
    assert (dialog.focusWidget(), dialog.passphrase.text()) == (dialog.passphrase, "")
    assert not dialog.primary.isEnabled()
    dialog.passphrase.setText("right")
    dialog.primary.click()
    assert len(dialog.taken) == 2
    dialog.fail(misplaced_secret_error(REASON))  # This error keeps the passphrase.
    assert "The reason contains your passphrase" in visible_text(dialog)
    assert dialog.passphrase.text() == "right"
    dialog.cancel.click()
    assert not dialog.isVisible()


def test_error_disappears_when_its_field_is_edited(open_dialog, show, stage):
    keys = OwnKeys(stage.store.key_infos(), Settings())
    rejection = show(RejectDialog(opened(), lambda *_: None, None, keys=keys))
    for dialog in (open_dialog(DOUBTFUL), rejection):
        dialog.passphrase.setText("wrong")
        dialog.fail(WRONG)
        QTest.keyClicks(dialog.reason, "a")
        assert dialog.message_bar.isVisible()
        QTest.keyClicks(dialog.passphrase, "r")
        assert not dialog.message_bar.isVisible()

        dialog.fail(misplaced_secret_error(REASON))
        dialog.signer.take_unlocked("user1")  # clears the passphrase
        assert dialog.message_bar.isVisible()
        QTest.keyClick(dialog.reason, Qt.Key.Key_Backspace)
        assert not dialog.message_bar.isVisible()


def test_editing_keeps_a_message_that_replaced_the_error(open_dialog):
    dialog = open_dialog()
    dialog.fail(WRONG)
    dialog.message_bar.show_done("Saved")
    QTest.keyClicks(dialog.passphrase, "r")
    assert dialog.message_bar.isVisible()


def test_token_that_expires_while_dialog_is_open_requires_reason(open_dialog, qtbot):
    dialog = open_dialog()
    dialog.passphrase.setText("lamp orbit")
    height = dialog.height()
    dialog.judge(opened(dialog.opened.token, NOW + timedelta(minutes=10)))
    qtbot.waitUntil(lambda: bool(_panels(dialog)))
    assert "Tokens expire after 10 minutes" in visible_text(dialog)
    assert (dialog.reason.isVisible(), dialog.primary.isEnabled()) == (True, False)
    # The focus must not move, or the rest of the passphrase would go into the journal.
    assert dialog.focusWidget() is dialog.passphrase
    assert dialog.passphrase.text() == "lamp orbit"
    assert dialog.height() >= height
    dialog.judge(opened(STOPPED))
    qtbot.waitUntil(lambda: [p.property("panel") for p in _panels(dialog)] == ["stop"])
    dialog.judge(opened())
    assert (_panels(dialog), dialog.reason.isVisible()) == ([], False)


# --- Content that cannot be shown ---

FIRMWARE = bytes(range(256))


@pytest.mark.long
def test_dialogs_identify_a_binary_file_by_its_hash(approver):
    approver.open_files(write_payload(approver.drive / "a", "app-1.0.bin", FIRMWARE))
    for ask in (approver.ask_to_approve, approver.ask_to_reject):
        dialog = ask()
        assert dialog.checksum.summary.digest.text() == grouped_hex(
            sha256(FIRMWARE).digest(), 8
        )
        assert visible_text(dialog).count("app-1.0.bin") == 1
        assert ("Not compared" in visible_text(dialog)) == isinstance(dialog, ApproveDialog)
        dialog.leave()
    approver.open_files(write_payload(approver.drive / "b", "notes.txt", b"Notes\n", hsms=2))
    assert approver.ask_to_approve().checksum is None


@pytest.mark.long
def test_mismatch_is_stated_once_and_a_match_replaces_the_tick(approver):
    approver.open_files(write_payload(approver.drive / "a", "app-1.0.bin", FIRMWARE))
    dialog = approver.ask_to_approve()
    dialog.passphrase.setText(PASSPHRASE)
    QTest.keyClick(dialog.passphrase, Qt.Key.Key_Return)
    assert (dialog.focusWidget(), dialog.primary.isEnabled()) == (dialog.unseen, False)

    def compare_with(data: bytes) -> None:
        flow = approver.context.approving
        *_progress, result = flow.comparing_checksum(dialog.opened, sha256(data).hexdigest())
        dialog.judge(result.opened)

    compare_with(b"other")
    assert visible_text(dialog).count("Does not match") == 1
    assert (dialog.primary.text(), dialog.reason.isVisible()) == ("Approve anyway", True)
    compare_with(FIRMWARE)
    assert "Matches" in visible_text(dialog)
    assert (dialog.unseen.isVisible(), dialog.primary.isEnabled()) == (False, True)


# --- Output path ---


@pytest.mark.long
def test_output_path_is_relative_to_original_folder_and_can_be_chosen(open_dialog, stage):
    for typed, place in (
        ("  ", None),
        (" mine.json ", "mine.json"),
        ("~nobody-of-this-name/a.json", "~nobody-of-this-name/a.json"),
        ("a\0b.json", "ab.json"),
    ):
        dialog = open_dialog(locked=False)
        dialog.path.setText(typed)
        dialog.primary.click()
        assert [approval.path for approval in dialog.taken] == (
            [HERE.parent / place] if place else []
        )
    dialog = open_dialog(locked=False)
    choose = next(b for b in dialog.findChildren(QPushButton) if b.text() == "Choose...")
    elsewhere = stage.drive / "elsewhere.json"
    for chosen, place in (((), HERE), ((elsewhere,), elsewhere)):
        met = stage.choose(*chosen)
        choose.click()
        assert met
        assert dialog.path.text() == str(place)


# --- Rejecting ---


def test_offer_to_reject_without_signing_says_who_tells_the_coordinator(show, stage):
    keys = OwnKeys(stage.store.key_infos(), Settings())
    dialog = show(RejectDialog(opened(), pytest.fail, None, keys=keys))
    dialog.no_key.link.click()
    assert "you must tell them yourself" in visible_text(dialog)


@pytest.mark.long
def test_rejection_requires_meaningful_reason(show, open_dialog):
    reasons: list[str] = []
    dialog = show(RejectDialog(opened(), lambda _dialog, why: reasons.append(why), None))
    assert dialog.focusWidget() is dialog.reason
    assert dialog.reason.placeholderText() == "recorded in the journal"
    for typed, tooltip in (
        ("ok", "The reason must be at least 3 characters long."),
        ("xxx", "Describe the reason in words."),
        ("...", "Describe the reason in words."),
    ):
        for asked in (dialog, open_dialog(a_login_token())):
            asked.reason.setText(typed)
            assert (asked.primary.isEnabled(), asked.primary.toolTip()) == (False, tooltip)
    dialog.reason.setText("Nobody told me")
    QTest.keyClick(dialog.reason, Qt.Key.Key_Return)
    assert reasons == []
    dialog.primary.click()
    assert reasons == ["Nobody told me"]


# --- Signed data dialog ---


@pytest.fixture
def pages(show):
    """Return a function that opens the signed data dialog for a token.

    The function returns the text of the digest, bytes and JSON tabs.
    """

    def shown(token: Token) -> list[str]:
        tabs = show(BytesDialog(token, None)).tabs
        return [tabs.widget(at).toPlainText() for at in range(tabs.count())]

    return shown


def test_signed_data_dialog_shows_digests_raw_bytes_and_decoded_records(pages):
    token = a_login_token(entries=2)
    shown = pages(token)
    for number, digest in enumerate(digests(token), 1):
        for part in (f"Digest {number}", digest.hex()[:4], *to_pgp_words(digest)):
            assert part in shown[0]
    assert "only digests" in shown[1]
    token = a_service_token(service="key-usage", requester="user7", hsms=2)
    shown = pages(token)[1]
    heading = (
        "HSM 20: service code 5, key 0x220d, requester user7, issued 2026-03-14 11:59:00 UTC"
    )
    assert heading in shown
    assert "HSM 21: " in shown
    assert token.approval_data.hex()[:160] in shown.replace("\n", "").replace(" ", "")
    assert f"issued {2**60}" in pages(a_service_token(issued_at=2**60))[1]
    unread = pages(a_service_token(data=b"\xab" * 100))[1]
    assert unread.replace("\n", "").replace(" ", "") == "ab" * 100
    whole = a_registration_token(entries=3)
    shown = pages(replace(whole, entries=(*whole.entries, an_entry(a_record() + b"\xab"))))[1]
    for number, entry in enumerate(whole.entries, 1):
        compact = shown.replace(" ", "").replace("\n", "")
        assert f"Entry{number}{entry.approval_data.hex()}" in compact
    assert "Entry 4\nHSM 20: service code 3, key 0x0, requester admin" in shown
    assert shown.endswith("\n\nab")


def test_json_tab_is_marked_unverified_and_is_copyable_but_read_only(show):
    dialog = show(BytesDialog(a_service_token(approvals=[an_approval("u\u202e<b>2")]), None))
    dialog.tabs.setCurrentIndex(2)
    assert "unverified" in dialog.tabs.tabText(2)
    shown = dialog.tabs.widget(2).toPlainText()
    assert '"service": "user"' in shown
    assert "<b>2" in shown
    assert "\u202e" not in shown
    copy, close = (b for b in dialog.findChildren(QPushButton) if b.text())
    copy.click()
    assert QGuiApplication.clipboard().text() == shown
    assert all(page.isReadOnly() for page in dialog.findChildren(QPlainTextEdit))
    close.click()
    assert not dialog.isVisible()


# --- User name and role ---


@pytest.fixture
def both_keys(stage):
    stage.install_keys("user2")
    return stage.store.key_infos()


@pytest.mark.long
def test_user_name_field_accepts_only_valid_hsm_user_names(open_dialog, both_keys):
    username = open_dialog(keys=OwnKeys(both_keys, Settings())).username
    username.clear()
    QTest.keyClicks(username, "a b.-c" + "x" * 40)
    assert username.text() == "abc" + "x" * 28
    assert username.validator().validate("a-b", 0)[0] is QValidator.State.Invalid


def test_dialog_warns_if_role_changed_or_signer_is_requester(open_dialog):
    # officer1 last signed as a crypto user.
    signer = open_dialog(a_service_token(requester="admin")).signer
    assert signer.decision == Decision("user1", "officer1", "admin")
    assert "officer1 last signed as crypto-user" in signer.question.text()
    signer.username.setText("Admin")
    assert signer.question.text() == "You requested this operation yourself, as Admin."


@pytest.mark.parametrize(("service", "key"), [("user", "user1"), ("key-usage", "user2")])
@pytest.mark.parametrize("unlocked", ["", "user1", "user2"])
def test_key_is_preselected_by_the_tokens_role(show, both_keys, service, key, unlocked):
    known = Settings()
    for key_info, role in zip(both_keys, ("admin", "crypto-user"), strict=True):
        known = known.with_user(key_info.fingerprint.hex(), key_info.name, role)
    keys = OwnKeys(both_keys, known, unlocked, unlocked)
    token = opened(a_service_token(service=service))
    for dialog in (
        ApproveDialog(opened=token, keys=keys, propose=Path, approve=pytest.fail, parent=None),
        RejectDialog(token, pytest.fail, None, keys=keys),
    ):
        assert show(dialog).signer.decision.key_name == key


@pytest.mark.parametrize(
    ("uses", "current"),
    [
        pytest.param([], "user2", id="no history"),
        pytest.param([(0, "crypto-user", "")], "user1", id="unused before the other role"),
        pytest.param([(1, "admin", "there")], "user1", id="role before unused"),
        pytest.param([(1, "admin", "here"), (0, "admin", "")], "user1", id="this cluster"),
        pytest.param([(1, "admin", ""), (0, "admin", "there")], "user1", id="other cluster"),
        pytest.param([(1, "admin", ""), (0, "admin", "")], "user2", id="current"),
        pytest.param([(0, "admin", ""), (1, "admin", "")], "", id="most recent"),
    ],
)
def test_expected_key_ranks_by_role_cluster_and_last_use(both_keys, uses, current):
    known = Settings()
    for index, role, cluster in uses:
        known = known.with_user(both_keys[index].fingerprint.hex(), "alex", role, cluster)
    assert expected_key(a_service_token(), "here", both_keys, known, current) == "user2"


@pytest.mark.parametrize(("current", "expected"), [("", "user2"), ("user1", "user1")])
def test_expected_key_for_a_login_is_the_unlocked_or_last_used_one(
    both_keys, current, expected
):
    known = Settings()
    deleted = bytes(32)
    for fingerprint in (both_keys[0].fingerprint, both_keys[1].fingerprint, deleted):
        known = known.with_user(fingerprint.hex(), "alex", "admin")
    assert expected_key(a_login_token(), "", both_keys, known, current) == expected


def test_folded_option_does_not_keep_another_key_unlocked(open_dialog, both_keys):
    dialog = open_dialog(keys=OwnKeys(both_keys, Settings(), "user2", "user2"))
    assert dialog.keep.isChecked()
    dialog.key.setCurrentText("user1")
    assert not dialog.keep.isChecked()


def test_selecting_a_key_updates_the_user_name_role_and_lock_state(
    open_dialog, both_keys, qtbot
):
    known = Settings()
    for key, role in zip(both_keys, ("admin", "crypto-user"), strict=True):
        known = known.with_user(key.fingerprint.hex(), f"as_{key.name}", role)
    keys = OwnKeys(both_keys, known, unlocked="user2", chosen="user2")
    signer = open_dialog(a_registration_token(), keys=keys).signer
    assert signer.decision == Decision("user2", "as_user2", "crypto-user")
    assert not signer.is_locked
    with qtbot.waitSignal(signer.changed):
        signer.key.setCurrentText("user1")
    assert signer.decision == Decision("user1", "as_user1", "admin")
    assert signer.is_locked
    signer.take_unlocked("user1")
    assert not signer.is_locked


@pytest.mark.parametrize(
    ("name", "user"),
    [
        ("registration-asmith-0a1b2c3d.json", "asmith"),
        ("registration-asmith-0a1b2c3d-2.json", "asmith"),
        ("registration-asmith.json", "asmith"),
        ("registration-token.json", "officer1"),
        ("a.json", "officer1"),
    ],
)
def test_registration_suggests_the_user_for_whom_it_was_requested(open_dialog, name, user):
    dialog = open_dialog(a_registration_token(), name=name)
    assert (dialog.username.text(), dialog.username.isVisible()) == (user, True)


def test_reason_field_is_wide_enough_for_its_example(open_dialog):
    field = open_dialog(DOUBTFUL).reason
    assert field.width() > field.fontMetrics().horizontalAdvance(field.placeholderText()) + 20
