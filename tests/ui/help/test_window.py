# SPDX-License-Identifier: Apache-2.0
"""Tests for the help window, F1 and the links from findings."""

import re
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtCore import Qt, QUrl
from PySide6.QtGui import QImage, QPageSize
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton

from approver_gui import ui
from approver_gui.flows.manual import Manual
from approver_gui.ui.approver.review.view import WarningBanner
from approver_gui.ui.controls.tables import FindingsTable
from approver_gui.ui.controls.theme import LIGHT
from approver_gui.ui.help.document import HelpDocument, section_as_pdf
from approver_gui.ui.help.topics import TOPICS, current_topic
from approver_gui.ui.help.window import HelpWindow
from approver_gui.ui.shell.settings_dialog import SettingsDialog
from tests.builders import a_service_token
from tests.flows.approving.operation import write_token

ENGLISH = Manual("en")
LANGUAGES = pytest.mark.parametrize("language", ["en", "de"])


@pytest.fixture
def window(show) -> HelpWindow:
    return _activated(show(HelpWindow("T1", "en", None)))


def _activated(widget):
    QApplication.processEvents()
    widget.activateWindow()
    QApplication.processEvents()
    assert QApplication.activeWindow() is widget
    return widget


def _shows(window: HelpWindow, topic: str) -> bool:
    section = ENGLISH.section(ENGLISH.locate(topic))
    return window.section == section and section.title in window.browser.toPlainText()


def _document(markdown: str) -> HelpDocument:
    section = replace(ENGLISH.sections[0], markdown=markdown)
    return HelpDocument(section, LIGHT, QApplication.font())


# --- Navigation and search ---


@pytest.mark.long
def test_history_works_with_keys_and_mouse_buttons(window):
    assert not window.back.isEnabled()
    window.next.click()
    window.next.click()
    assert _shows(window, "T3")
    QTest.keySequence(window, "Alt+Left")
    assert _shows(window, "T2")
    QTest.mouseClick(window.browser.viewport(), Qt.MouseButton.BackButton)
    assert _shows(window, "T1")
    QTest.keySequence(window, "Alt+Right")
    QTest.mouseClick(window.contents.viewport(), Qt.MouseButton.ForwardButton)
    assert _shows(window, "T3")
    window.back.click()
    window.previous.click()
    assert _shows(window, "T1")
    assert not window.forward.isEnabled()


@pytest.mark.long
def test_back_restores_the_scroll_position(window):
    window.show_page("S10")
    window.browser.verticalScrollBar().setValue(120)
    window.next.click()
    assert window.browser.verticalScrollBar().value() == 0
    window.back.click()
    assert window.browser.verticalScrollBar().value() == 120


@pytest.mark.long
def test_contents_open_a_section_by_keyboard(window):
    QTest.keyClick(window.contents, Qt.Key.Key_Down)
    QTest.keyClick(window.contents, Qt.Key.Key_Return)
    assert _shows(window, "T2")
    assert window.contents.currentItem().text() == window.section.title


@pytest.mark.long
def test_search_works_by_keyboard_and_highlights_matches(window):
    QTest.keySequence(window, "Ctrl+F")
    QTest.keyClicks(window.focusWidget(), "revoke certificate")
    QTest.keyClick(window.search, Qt.Key.Key_Return)
    assert _shows(window, "root-ca#revoke-a-certificate")
    marked = {s.cursor.selectedText().lower() for s in window.browser.extraSelections()}
    assert {"revoke", "certificate"} <= marked
    QTest.keyClick(window.search, Qt.Key.Key_Down)
    QTest.keyClick(window.search, Qt.Key.Key_Return)
    assert window.section == ENGLISH.search("revoke certificate")[1].section
    window.search.setText("zzzzqq")
    assert window.count.text() == "No section has any of these words."
    QTest.keyClick(window.search, Qt.Key.Key_Escape)
    assert window.isVisible()
    assert not window.results.isVisible()


@pytest.mark.long
def test_search_highlights_the_synonyms_that_it_found(window):
    window.search.setText("my notebook was nicked")
    QTest.keyClick(window.search, Qt.Key.Key_Return)
    assert _shows(window, "recovery#lost-or-stolen-laptop")
    marked = {s.cursor.selectedText().lower() for s in window.browser.extraSelections()}
    assert marked == {"laptop", "stolen", "computer"}


@pytest.mark.long
@pytest.mark.parametrize(
    ("query", "name"),
    [
        ("invalid quorum signature", "InvalidQuorumSignature"),
        ("estimated fee rate", "estimated_fee_rate"),
    ],
)
def test_search_scrolls_to_a_name_that_is_typed_as_words(window, query, name):
    window.search.setText(query)
    QTest.keyClick(window.search, Qt.Key.Key_Return)
    browser = window.browser
    selections = browser.extraSelections()
    starts = [s.cursor.selectionStart() for s in selections if s.cursor.selectedText() == name]
    assert browser.textCursor().position() in starts
    assert browser.viewport().rect().contains(browser.cursorRect())


def test_links_outside_the_guides_are_reported_and_not_followed(window):
    for link in ("https://example.com/", "file:///elsewhere/checks.md", "../x.md"):
        window.browser.anchorClicked.emit(QUrl(link))
        assert _shows(window, "T1")
        assert link in window.notice.accessibleName()
    window.browser.anchorClicked.emit(QUrl("setup.md#plan-files"))
    assert _shows(window, "setup#plan-files")
    assert not window.notice.isVisible()
    assert not window.browser.openLinks()


@pytest.mark.long
def test_links_in_the_text_work_by_keyboard(window):
    window.show_page("checks")
    QTest.keyClick(window.browser, Qt.Key.Key_Tab)
    QTest.keyClick(window.browser, Qt.Key.Key_Return)
    assert not _shows(window, "checks")


@pytest.mark.long
def test_check_in_a_table_is_scrolled_into_view(window):
    window.resize(800, 400)
    window.show_page("P1")
    [mark] = window.browser.extraSelections()
    assert mark.cursor.selectedText() == "P1"
    assert window.browser.viewport().rect().contains(window.browser.cursorRect(mark.cursor))


# --- Layout and paper ---


@pytest.mark.long
@LANGUAGES
def test_every_section_fits_a_narrow_column(language):
    too_wide = []
    for section in Manual(language).sections:
        document = HelpDocument(section, LIGHT, QApplication.font())
        document.fit_pictures(480)
        document.setTextWidth(500)
        if document.size().width() > 501:
            too_wide.append(section.title)
    assert too_wide == []


def test_long_command_wraps_with_a_hanging_indent_and_is_copied_as_one_line(window):
    command = "key generate" + " --public-label demo" * 12
    document = _document(f"Before\n\n    {command}\n    quit\n\nAfter")
    window.browser.show_document(document)
    first, second = (it for it in document.blocks() if it.text() in (command, "quit"))
    document.size()  # completes the layout

    start, rest = (first.layout().lineAt(at).x() for at in (0, 1))
    assert start == second.layout().lineAt(0).x() < rest
    end = first.position() + len(command)
    window.browser.setTextCursor(document.select(first.position(), end))
    assert window.browser.createMimeDataFromSelection().text() == command


def test_block_quote_is_a_warning_box():
    document = _document("Before\n\n> **Title** Text\n\nAfter")
    [box] = document.rootFrame().childFrames()
    assert box.frameFormat().background().color().name() == LIGHT.doubt_back
    text = document.select(box.firstPosition(), box.lastPosition()).selectedText()
    assert text.endswith("Title\u2028Text")


def test_picture_outside_the_resources_is_replaced_by_its_description(tmp_path):
    QImage(8, 8, QImage.Format.Format_RGB32).save(str(tmp_path / "other.png"))
    document = _document(f"![Description]({(tmp_path / 'other.png').as_posix()})")
    assert document.toRawText().rstrip().endswith("Description")


@pytest.mark.long
@LANGUAGES
@pytest.mark.parametrize("topic", ["approver#approve-the-token", "openssl"])
@pytest.mark.parametrize("paper", [QPageSize.PageSizeId.A4, QPageSize.PageSizeId.Letter])
def test_short_section_prints_on_one_page(language, topic, paper):
    manual = Manual(language)
    short_section = manual.section(manual.locate(topic))
    long_section = manual.section(manual.locate("S10"))
    pages = [
        len(re.findall(rb"/Type /Page\b", section_as_pdf(section, QPageSize(paper))))
        for section in (short_section, long_section)
    ]
    assert pages[0] == 1 < pages[1]


@pytest.mark.long
def test_section_is_saved_as_pdf_without_replacing_a_file(approver, tmp_path):
    approver.controller.open_help("T1")
    window, path = approver.dialog(HelpWindow), tmp_path / "section.pdf"
    approver.choose(path)
    window.save_pdf.click()
    assert path.read_bytes().startswith(b"%PDF")
    path.write_bytes(b"other")
    approver.choose(path)
    window.save_pdf.click()
    assert path.read_bytes() == b"other"
    assert window.notice.property("panel") == "stop"


# --- F1 and findings ---


@LANGUAGES
def test_every_topic_names_a_widget_class_and_a_section(language):
    paths = Path(ui.__file__).parents[1].glob("**/ui/**/*.py")
    source = "".join(path.read_text() for path in paths)
    classes = (name.partition(":")[0] for name in TOPICS)
    assert [name for name in classes if f"\nclass {name}(" not in source] == []
    topics = {*TOPICS.values(), *re.findall(r'open_help(?:\(|, )"([a-z].+?)"', source)}
    assert [topic for topic in topics if not Manual(language).locate(topic)] == []


@pytest.mark.long
def test_f1_opens_the_section_for_the_current_page_in_one_window(approver):
    approver.open()
    for page, topic in ((0, "openssl#sign-a-token"), (2, "journal#search-the-journal")):
        approver.select_page(page)
        QTest.keySequence(_activated(approver.window), "F1")
        [window] = approver.dialogs(HelpWindow)
        assert _shows(window, topic)


@pytest.mark.long
def test_f1_in_a_modal_dialog_opens_help_that_is_not_blocked(approver):
    approver.controller.open_settings()
    dialog = _activated(approver.dialog(SettingsDialog))
    QTest.keySequence(dialog, "F1")
    window = approver.dialog(HelpWindow)
    assert _shows(window, TOPICS["SettingsDialog"])
    assert window.parent() is dialog


@pytest.mark.long
def test_f1_in_a_dialog_without_a_topic_uses_the_page_behind_it(approver):
    approver.open()
    QTest.keySequence(_activated(approver.ask_to_reject()), "F1")
    assert _shows(approver.dialog(HelpWindow), "openssl#sign-a-token")


@pytest.mark.long
def test_finding_in_a_table_opens_its_check_by_keyboard_and_mouse(approver):
    approver.open()
    approver.page.review.card.checks.click()
    table = next(t for t in approver.page.findChildren(FindingsTable) if t.rows.rows)
    table.choose(1)
    QTest.keyClick(table, Qt.Key.Key_Return)
    assert _shows(approver.dialog(HelpWindow), table.rows.rows[1].check_id)
    cell = table.visualRect(table.rows.index(0, 1)).center()
    QTest.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=cell)
    assert _shows(approver.dialog(HelpWindow), table.rows.rows[0].check_id)


@pytest.mark.long
def test_finding_in_the_banner_opens_its_check(approver):
    approver.tick(hours=2)
    approver.open(a_service_token())
    banner = approver.page.findChild(WarningBanner)
    [link] = [b for b in banner.findChildren(QPushButton) if b.toolTip() == "Explain check T6"]
    QTest.keyClick(link, Qt.Key.Key_Return)
    assert _shows(approver.dialog(HelpWindow), "T6")


@pytest.mark.long
def test_topic_of_a_review_depends_on_its_sheet(approver, tmp_path):
    approver.open()
    assert current_topic(approver.window) == "openssl#sign-a-token"
    approver.reject()
    (folder := tmp_path / "operation").mkdir()
    approver.open_files(write_token(folder))
    assert current_topic(approver.window) == "approver#review-an-operation"
