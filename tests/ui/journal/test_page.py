# SPDX-License-Identifier: Apache-2.0
"""Tests for the Journal page.

They cover verification, filtering, export and a broken hash chain.
"""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialog, QProgressBar
from pytestqt.qtbot import QtBot

from approver_gui.journal import Journal, examine
from approver_gui.journal.entry import line_of, with_hash
from approver_gui.settings import AppFolders
from approver_gui.text import to_pgp_words
from approver_gui.ui.journal.page import ArchiveJournalDialog, JournalPage, SealDialog
from tests.keys.stand_ins import Clock
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


@pytest.fixture
def book(tmp_path) -> Journal:
    book = Journal(AppFolders.under(tmp_path).journal_file, Clock())
    book.record("token_opened", file="/media/a.json", verdict="good", digests=("ab" * 32,))
    book.record("token_rejected", reason="Nobody told me", file="/media/<b>\u202ex</b>")
    return book


@pytest.fixture
def page(book, qtbot) -> Iterator[JournalPage]:
    with showing(book, qtbot) as page:
        yield page


@contextmanager
def showing(book: Journal, qtbot: QtBot, *, decisions: bool = False) -> Iterator[JournalPage]:
    page = JournalPage(book, book.path, lists_decisions=decisions)
    page.resize(1000, 600)
    page.show()
    assert not page.chain.isVisible()  # not shown as verified before it is read
    read(page, qtbot)
    yield page
    page.worker.finish()
    page.deleteLater()


def read(page: JournalPage, qtbot: QtBot) -> None:
    page.read()
    qtbot.waitUntil(lambda: not page.worker.is_busy)


def _column(page: JournalPage, column: int) -> list[str]:
    rows = page.rows
    return [rows.index(row, column).data() for row in range(rows.rowCount())]


def _break(book: Journal) -> None:
    book.path.write_bytes(book.path.read_bytes().replace(b"good", b"stop"))


def _asked(page: JournalPage, kind: type[QDialog]) -> QDialog:
    (dialog,) = page.findChildren(kind)
    return dialog


# --- Display ---


def test_latest_entry_is_first_and_selection_shows_details(page):
    assert _column(page, 0) == ["3", "2", "1"]
    assert _column(page, 1) == ["2026-03-14 12:00:00 UTC"] * 3
    assert _column(page, 2) == ["token rejected", "token opened", "journal started"]
    assert _column(page, 3)[0].startswith("reason Nobody told me")
    assert "/media/<b>\\u{202e}x</b>" in _column(page, 3)[0]
    page.table.selectRow(1)
    assert page.both.detail.isVisible()
    lines = page.both.detail.toPlainText().split("\n")
    assert lines[0] == "2026-03-14 12:00:00 UTC \u00b7 token opened"
    assert f"digests: {'ab' * 32}" in lines
    page.table.selectRow(0)
    assert "file: /media/<b>\\u{202e}x</b>" in page.both.detail.toPlainText()


def test_verified_journal_shows_the_comparison_words_of_its_last_seal(page, book, qtbot):
    words = to_pgp_words(bytes.fromhex(examine(book.path).last_seal))
    shown = page.chain.accessibleName()
    assert shown.startswith("Journal verified: 3 entries.")
    assert " \u00b7 ".join(words[:8]) in shown
    assert page.chain.property("panel") == "good"
    assert not page.aside.isVisible()
    with book.path.open("ab") as file:
        file.write(b'{"act":"tok')  # an incomplete line does not break the chain
    read(page, qtbot)
    assert "Incomplete lines found and kept: 1." in visible_text(page)
    assert page.chain.property("panel") == "good"


def test_empty_journal_explains_how_first_entry_is_created(qtbot, tmp_path):
    with showing(Journal(tmp_path / "j", Clock()), qtbot) as page:
        assert "The journal is empty" in visible_text(page)
        assert "Journal verified: 0 entries." in visible_text(page)


def test_progress_bar_is_shown_while_reading(page, qtbot):
    gate = threading.Event()
    page.worker.run(gate.wait, lambda _value: None, lambda _error: None)
    (bar,) = page.findChildren(QProgressBar)
    qtbot.waitUntil(bar.isVisible)
    gate.set()
    qtbot.waitUntil(lambda: not bar.isVisible())


def test_unreadable_journal_is_not_shown_as_verified(page, book, qtbot):
    book.path.unlink()
    book.path.mkdir()
    read(page, qtbot)
    assert "The journal cannot be read" in visible_text(page.message_bar)
    assert not page.chain.isVisible()
    book.path.rmdir()
    read(page, qtbot)
    assert not page.message_bar.isVisible()
    assert page.chain.isVisible()


# --- Decisions ---

PAYMENT = {"payload_name": "pay.csv", "payment_total": "1,200.00 EUR", "requester": "carol"}
PAY = '"pay.csv" (1,200.00 EUR) from carol'


def test_each_decision_is_one_sentence(tmp_path, qtbot):
    book = Journal(tmp_path / "j", Clock())
    decisions = (
        ("request_accepted", PAYMENT, f"You accepted {PAY}."),
        ("token_signed", PAYMENT, f"You approved {PAY}."),
        (
            "token_rejected",
            {**PAYMENT, "reason": "Wrong <b>\u202eIBAN"},
            f"You rejected {PAY}. (reason: Wrong <b>\\u{{202e}}IBAN)",
        ),
        (
            "token_signed",
            {"operation": "Delete the user ben?", "overrule": "He has left"},
            'You approved "Delete the user ben". (reason for overriding a Stop: He has left)',
        ),
        (
            "token_signed",
            {"payload_name": "a.psbt", "operation": "Pay 1 BTC?", "transaction_network": "m"},
            'You approved a signature for "Pay 1 BTC".',
        ),
        ("token_signed", {"hsm_key": "0x2a"}, "You approved a token for key 0x2a."),
        ("token_signed", {"kind": "registration"}, "You approved a key registration."),
        ("receipt_mismatched", {"payload_name": "a"}, 'A receipt for "a" failed its checks.'),
    )
    for event, facts, _sentence in decisions:
        book.record("token_opened", **facts)
        book.record(event, **facts)
    with showing(book, qtbot, decisions=True) as page:
        assert _column(page, 4)[::-1] == [sentence for _event, _facts, sentence in decisions]


def test_raw_entries_are_shown_on_request_and_a_broken_chain_always(book, qtbot):
    _break(book)  # in an entry that is not a decision
    with showing(book, qtbot, decisions=True) as page:
        assert _column(page, 0) == ["3"]
        assert [at for at in range(5) if not page.table.isColumnHidden(at)] == [1, 4]
        assert "The hash chain is broken at line 2" in visible_text(page)
        page.table.selectRow(0)
        assert "file: /media/" in page.both.detail.toPlainText()
        page.filter.setText("opened")
        qtbot.waitUntil(lambda: "No decisions found" in visible_text(page))
        page.all_entries.click()
        qtbot.waitUntil(lambda: _column(page, 0) == ["2"])
        assert [at for at in range(5) if page.table.isColumnHidden(at)] == [4]


# --- Filter ---


def test_filter_matches_all_words_and_persists_after_reload(page, book, qtbot):
    for typed, numbers in (
        ("  ", ["3", "2", "1"]),
        ("NOBODY told", ["3"]),
        ("token_opened", ["2"]),
        ("abab", ["2"]),
        ("2026-03-14", ["3", "2", "1"]),
        ("no such thing", []),
        ("abgelehnt", ["3"]),  # displayed text is searched in both languages
    ):
        page.filter.clear()
        QTest.keyClicks(page.filter, typed)
        qtbot.waitUntil(lambda: not page.worker.is_busy)
        assert _column(page, 0) == numbers, typed
        assert ("No entry matches the filter." in visible_text(page)) == (not numbers)
    book.record("token_rejected", reason="Twice")
    read(page, qtbot)
    assert _column(page, 0) == ["4", "3"]
    assert "Entries found: 2." in visible_text(page)


@pytest.mark.usefixtures("berlin")
def test_month_filter_uses_local_time_zone(tmp_path, qtbot):
    clock = Clock()
    book = Journal(tmp_path / "j", clock)
    clock.now = datetime(2026, 2, 28, 22, 59, tzinfo=UTC)  # a minute before March in Berlin
    for key in ("0x1", "0x2", "0x3"):
        book.record("token_opened", hsm_key=key)
        book.record("token_signed", hsm_key=key)
        clock.move(minutes=2)
    clock.move(days=31)
    book.record("token_signed", hsm_key="0x4")
    with showing(book, qtbot) as page:
        months = [page.month.itemText(at) for at in range(page.month.count())]
        assert months == ["All months", "April 2026", "March 2026", "February 2026"]
        page.month.setFocus()
        QTest.keyClicks(page.month, "Mar")
        page.filter.setText("signed")
        qtbot.waitUntil(lambda: not page.worker.is_busy)
        assert _column(page, 0) == ["7", "5"]
        assert _column(page, 1) == ["2026-03-01 00:03:00 CET", "2026-03-01 00:01:00 CET"]
        read(page, qtbot)
        assert page.month.currentText() == "March 2026"
        assert _column(page, 0) == ["7", "5"]


# --- Long journals ---


def test_long_journal_is_loaded_incrementally(book, qtbot):
    entry, lines = examine(book.path).entries[-1], []
    for number in range(4, 2004):
        entry = with_hash(number, entry.at, "key_made", {"name": "x" * 500}, entry.seal)
        lines.append(line_of(entry))
    with book.path.open("ab") as file:
        file.write(b"".join(lines))
    counts: list[int] = []
    with showing(book, qtbot) as page:
        for changed in (page.rows.modelReset, page.rows.rowsInserted):
            changed.connect(lambda *_: counts.append(page.rows.rowCount()))
        read(page, qtbot)
        assert counts == sorted(counts)
        assert counts[-1] == 2003
        assert page.rows.index(0, 0).data() == "2003"
        assert page.rows.index(2002, 2).data() == "journal started"


# --- Export ---


def test_journal_export_never_overwrites_a_file(page, book, stage, qtbot):
    stage.choose()
    page.export()  # the file dialog is cancelled
    assert not page.worker.is_busy
    target = stage.drive / "copy.jsonl"
    stage.choose(target)
    with qtbot.waitSignal(page.status_changed) as blocker:
        page.export_button.click()
    assert target.read_bytes() == book.path.read_bytes()
    assert blocker.args == [f"Saved to {target}"]
    target.write_bytes(b"mine")
    stage.choose(target)
    page.export_button.click()
    qtbot.waitUntil(lambda: not page.worker.is_busy)
    assert "will not be overwritten" in visible_text(page.message_bar)
    assert target.read_bytes() == b"mine"
    assert page.chain.isVisible()


# --- Comparing a saved seal ---


def _compare(page: JournalPage, typed: str) -> SealDialog:
    page.compare.click()
    asked = _asked(page, SealDialog)
    QTest.keyClicks(asked.noted, typed)
    asked.primary.click()
    return asked


def test_saved_seal_verifies_the_journal_up_to_the_sealed_entry(page, book, qtbot):
    words = to_pgp_words(bytes.fromhex(examine(book.path).last_seal or ""))[:8]
    book.record("token_rejected", reason="Twice")
    read(page, qtbot)
    _compare(page, " ".join(words))
    expected = "The saved seal belongs to entry 3 (2026-03-14 12:00:00 UTC)."
    qtbot.waitUntil(lambda: expected in page.chain.accessibleName())
    assert page.chain.property("panel") == "good"


@pytest.mark.parametrize(
    ("typed", "message", "panel"),
    [
        ("ab" * 8, "No entry has this seal", "stop"),  # the journal was rewritten
        ("zebra", "Invalid seal", "good"),
    ],
)
def test_unknown_and_invalid_seals_are_reported(page, qtbot, typed, message, panel):
    asked = _compare(page, typed)
    qtbot.waitUntil(asked.message_bar.isVisible)
    assert message in visible_text(asked)
    assert page.chain.property("panel") == panel
    assert page.aside.isVisible() == (panel == "stop")
    asked.close()


# --- Broken hash chain ---


def test_broken_chain_names_the_line_and_offers_to_archive_journal(page, book, qtbot):
    _break(book)
    read(page, qtbot)
    shown = page.chain.accessibleName()
    assert shown.startswith("The hash chain is broken at line 2: ")
    assert page.chain.property("panel") == "stop"
    assert len(_column(page, 0)) == 3
    page.aside.click()
    asked = _asked(page, ArchiveJournalDialog)
    assert "Keep it as evidence" in visible_text(asked)
    hidden = book.path.rename(book.path.with_suffix(".hidden"))
    asked.primary.click()
    qtbot.waitUntil(asked.message_bar.isVisible)  # the action can then be retried
    hidden.rename(book.path)
    asked.primary.click()
    qtbot.waitUntil(lambda: "Journal verified: 1 entry." in page.chain.accessibleName())
    (moved,) = [path for path in book.path.parent.iterdir() if "set-aside" in path.name]
    assert not examine(moved).holds


def test_archived_approval_is_pending_until_the_archive_is_lost(book, page, qtbot):
    book.record("token_signed", digests=("ab" * 32,), sheet="cd" * 32, operation="Pay")
    archive = book.set_aside()
    read(page, qtbot)
    assert "Approvals without a receipt: 1" in visible_text(page)
    assert not page.gap.isVisible()
    archive.unlink()
    read(page, qtbot)
    assert "The history is incomplete" in visible_text(page)
