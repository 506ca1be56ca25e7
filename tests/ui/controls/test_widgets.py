# SPDX-License-Identifier: Apache-2.0
"""Tests for the basic widgets that show escaped text, icons, digests and errors."""

import hashlib

import pytest
from PySide6.QtCore import QCoreApplication, QPointF, Qt
from PySide6.QtGui import QEnterEvent, QGuiApplication, QImage, QTextDocument
from PySide6.QtWidgets import QLabel, QLineEdit, QMessageBox, QWidget

from approver_gui.errors import FileAccessError
from approver_gui.text import say, to_pgp_words
from approver_gui.ui.controls.dialogs import SecretField
from approver_gui.ui.controls.fields import NUMBER_MARGIN, NumberField
from approver_gui.ui.controls.layouts import hbox, reading_order, set_tab_order, vbox
from approver_gui.ui.controls.panels import MessageBar, Panel, show_bug, show_error
from approver_gui.ui.controls.theme import (
    DARK,
    LIGHT,
    apply_style_sheet,
    colours,
    set_appearance,
    translate,
)
from approver_gui.ui.controls.widgets import (
    DigestLabel,
    DigestList,
    ElidedLabel,
    Heading,
    Icon,
    Label,
    StatusButton,
    button,
    plain_tip,
    safe_button_text,
)
from tests.ui.findings import visible_text

HOSTILE = "\u202eapproved\u2066 <b>bold</b> <img src='x'>\x07"


@pytest.fixture
def active(show, qtbot):
    """Return a function that shows a styled widget as the active window."""

    def shown(widget: QWidget) -> QWidget:
        apply_style_sheet(widget)
        show(widget).activateWindow()
        qtbot.waitUntil(lambda: QGuiApplication.focusWindow() is widget.windowHandle())
        return widget

    return shown


def _screenshot(widget: QWidget) -> QImage:
    return widget.grab().toImage()


# --- Text ---


def test_label_shows_untrusted_text_escaped_and_without_markup(qapp):
    for text, shown in (
        (HOSTILE, "\\u{202e}approved\\u{2066} <b>bold</b> <img src='x'>\\u{7}"),
        ("one\ntwo\u2028three\rfour", "one\ntwo\\u{2028}three\\u{d}four"),
        ("x" * 100_000, "x" * 2000 + "... (98000 more characters)"),
    ):
        label = Label(text)
        assert label.textFormat() is Qt.TextFormat.PlainText
        assert label.text() == shown
    label = Label("Until 2026-03-14T12:00:00Z, in /media/stick/long-name.crt.", wrap=True)
    pieces = label.text().split("\u200b")  # times and file extensions are not split
    assert (pieces[0], pieces[-1]) == ("Until 2026-03-14T12:00:00Z, in /", "crt.")


def test_omitted_characters_are_counted_in_the_language_of_the_window(german):
    message = say("key {key}").format(key="x" * 1999)
    assert translate(message).endswith("x... (noch 1799 Zeichen)")
    assert Label("x" * 2001).text().endswith("x... (noch 1 Zeichen)")
    assert str(message).endswith("x... (1799 more characters)")


@pytest.mark.parametrize(
    "text",
    ["Wiederherstellungscodes", "iFpnaHypzrYHApSNqWmMbxTe", "iFpn2+NL91ABNA0417164300"],
)
def test_fixed_width_text_wraps_even_if_it_resembles_a_word_or_an_iban(qapp, text):
    assert "\u200b" not in Label(text, wrap=True).text()
    assert Label(text, wrap=True, fixed=True).text().split("\u200b") == [text[:16], text[16:]]


def test_fixed_width_label_can_be_selected_with_mouse(qtbot, active):
    label = active(Label("d25d 8b66", fixed=True))
    inside = QPointF(2, label.height() / 2)
    QCoreApplication.sendEvent(label, QEnterEvent(inside, inside, inside))
    qtbot.mouseDClick(label, Qt.MouseButton.LeftButton, pos=inside.toPoint())
    qtbot.mouseRelease(label, Qt.MouseButton.LeftButton, pos=inside.toPoint())
    assert label.selectedText() == "d25d"


def test_copied_selection_has_no_invisible_break_points(qtbot, active):
    command, clipboard = "aws cloudhsmv2 describe-clusters", QGuiApplication.clipboard()
    label, inside = active(Label(command, fixed=True, wrap=True)), QPointF(2, 2)
    QCoreApplication.sendEvent(label, QEnterEvent(inside, inside, inside))
    label.setSelection(0, len(label.text()))
    qtbot.keyClick(label, Qt.Key.Key_C, Qt.KeyboardModifier.ControlModifier)
    qtbot.waitUntil(lambda: clipboard.text() == command)
    clipboard.setText("other\u200btext")
    QCoreApplication.processEvents()
    assert clipboard.text() == "other\u200btext"


@pytest.mark.parametrize("focus", [True, False])
def test_mouse_over_a_fixed_width_label_does_not_change_the_tab_order(show, focus):
    label, inside = show(Label("d25d 8b66", fixed=True, focus=focus)), QPointF(2, 2)
    QCoreApplication.sendEvent(label, QEnterEvent(inside, inside, inside))
    assert bool(label.focusPolicy() & Qt.FocusPolicy.TabFocus) is focus


def test_long_label_is_elided_and_complete_in_tool_tip(show):
    label = show(ElidedLabel("from /media/" + "very-" * 60 + "long"))
    label.resize(200, 30)
    assert "\u2026" in label.text()
    assert label.toolTip().endswith("very-long")
    assert label.accessibleName() == label.toolTip()
    label.resize(label.sizeHint().width(), 30)
    assert "\u2026" not in label.text()
    assert label.minimumSizeHint().width() == 60


def test_tool_tips_and_buttons_show_names_literally():
    for name in ("plain.json", "<b>x</b>", "a&lt;b", "<img src='http://x/y.png'>", "A & B"):
        tip = plain_tip(name)
        assert tip == name or tip.startswith("<qt>")
        document = QTextDocument()
        document.setHtml(tip)
        assert document.toPlainText() == name
        assert safe_button_text(f"{name}\u202e") == name.replace("&", "&&") + "\\u{202e}"


# --- Focus ---


def test_focus_is_visible_except_on_initially_focused_headline(active):
    holder, headline = QWidget(), Heading("Verify that the HSM is genuine")
    buttons = [button("Approve...", role=role) for role in ("", "primary", "stop", "pill")]
    vbox(holder, headline, *buttons, margin=8)
    active(holder)
    headline.clearFocus()
    for part in (headline, *buttons):
        part.setFocus(Qt.FocusReason.TabFocusReason)
        with_focus = _screenshot(holder)
        part.clearFocus()
        without = _screenshot(holder)
        assert with_focus != without
    headline.begin()
    assert headline.hasFocus()
    assert _screenshot(holder) == without


def test_tab_key_follows_reading_order(active):
    holder, group = QWidget(), Panel("read")
    last, first, inner = QLineEdit(), QLineEdit(), QLineEdit()
    vbox(group, inner)
    layout = vbox(holder, hbox(first, None, Label("no stop")), group, last)
    order = list(reading_order(layout))
    assert order == [first, group, inner, last]
    set_tab_order(order)
    active(holder)
    first.setFocus()
    visited: list[QWidget | None] = []
    for _ in range(4):
        visited.append(holder.focusWidget())
        holder.focusNextChild()
    assert visited == order


# --- Icons, panels, buttons and fields ---


def test_icons_and_panels_take_colour_from_their_kind(active):
    mark = active(Icon("good"))

    def painted() -> set[str]:
        image = _screenshot(mark)
        return {image.pixelColor(x, y).name() for x in range(16) for y in range(16)}

    assert LIGHT.good in painted()
    mark.draw("good", lambda: colours().stop)
    assert {LIGHT.good, LIGHT.stop} & painted() == {LIGHT.stop}
    panel = Panel("good")
    panel.resize(100, 40)
    active(panel).clearFocus()
    assert panel.focusPolicy() is Qt.FocusPolicy.TabFocus
    assert _screenshot(panel).pixelColor(50, 20).name() == LIGHT.good_back
    panel.set_kind("stop")
    assert _screenshot(panel).pixelColor(50, 20).name() == LIGHT.stop_back


def test_number_field_is_wide_enough_for_its_value(active):
    for suffix in ("", " seconds"):
        field = active(NumberField(1, 999, 999, suffix))
        needed = field.fontMetrics().horizontalAdvance(field.text())
        assert field.lineEdit().width() >= needed + NUMBER_MARGIN


def test_secret_field_hides_passphrase_and_is_cleared_when_taken(qapp):
    field = SecretField("Passphrase")
    field.setText("lamp orbit cactus")
    assert field.displayText() != field.text()
    assert field.echoMode() is QLineEdit.EchoMode.Password
    assert field.inputMethodHints() & Qt.InputMethodHint.ImhSensitiveData
    assert field.take().reveal() == b"lamp orbit cactus"
    assert field.text() == ""


def test_narrow_pill_shows_short_text_and_keeps_full_accessible_name(active, qapp):
    window, pill = QWidget(), StatusButton()
    pill.setParent(window)
    active(window)
    pill.show()
    full_text = "network: eth\\u{202e}0 is reachable"
    for short, visible in (("network", "network"), ("", "\u2026")):
        pill.show_state("network: eth\u202e0 is reachable", "doubt", short=short)
        pill.resize(pill.sizeHint())
        assert pill.text().strip() == pill.accessibleName() == full_text
        pill.resize(pill.sizeHint().width() - 20, pill.height())
        assert visible in pill.text()
        assert pill.accessibleName() == full_text
    light = pill.icon().pixmap(12, 12).toImage()
    set_appearance(qapp, DARK.scheme)
    try:
        assert pill.icon().pixmap(12, 12).toImage() != light
    finally:
        set_appearance(qapp, LIGHT.scheme)


# --- Digests ---

DIGESTS = [hashlib.sha256(bytes([at])).digest() for at in range(64)]


def test_digest_is_shown_as_hex_and_comparison_words(qapp):
    label = DigestLabel(groups_per_line=8)
    for digest in (bytes(range(32)), b"\0\xff"):
        label.show_digest(digest)
        shown = [part.text() for part in label.findChildren(Label)]
        assert shown[0].startswith(digest.hex()[:4])
        assert label.accessibleName().split() == list(to_pgp_words(digest))
        assert shown[1].startswith("first words: ") == (len(digest) == 32)


def test_digest_list_shows_comparison_words_for_each_entry(show):
    shown = show(DigestList())
    for count in (1, 2, 64, 3, 1):
        shown.show_digests(DIGESTS[:count])
        QCoreApplication.sendPostedEvents()
        assert (DIGESTS[0].hex()[:4] in visible_text(shown)) == (count == 1)
        for number, digest in enumerate(DIGESTS[:count] if count > 1 else (), 1):
            words = to_pgp_words(digest)[:8]
            assert "\n".join((f"entry {number}", " \u00b7 ".join(words))) in visible_text(shown)
            assert f"Entry {number}, first words: {' '.join(words)}" in shown.accessibleName()


# --- Error messages and crash reports ---

ERROR = FileAccessError(
    say("Cannot read the file"),
    say("{path}: The medium was removed.").format(path="/media/<b>\u202estick</b>"),
    say("Check the drive and open the file again."),
)


def test_error_shows_title_cause_and_hint_until_cleared(qtbot):
    bar = MessageBar()
    assert bar.isHidden()
    bar.show_error(ERROR, about="re\u202equest.json")
    assert not bar.isHidden()
    assert visible_text(bar).splitlines() == [
        "re\\u{202e}quest.json: Cannot read the file",
        "/media/<b>\\u{202e}stick</b>: The medium was removed.",
        "Check the drive and open the file again.",
    ]
    assert bar.accessibleName() == visible_text(bar).splitlines()[0]
    assert "Check the drive" in bar.accessibleDescription()
    bar.show_error(None)
    assert bar.isHidden()
    box = show_error(ERROR, None)  # not tied to a page, and not blocking
    qtbot.addWidget(box)
    assert (box.isVisible(), box.text()) == (True, "Cannot read the file")
    assert box.informativeText().endswith("Check the drive and open the file again.")
    for label in box.findChildren(QLabel):
        assert label.textFormat() is Qt.TextFormat.PlainText or not label.text()
    box.button(QMessageBox.StandardButton.Close).click()
    assert not box.isVisible()


def test_crash_report_shows_location_but_no_values(qtbot):
    def strike() -> None:
        try:
            int("lamp orbit cactus")
        except ValueError as error:
            raise KeyError("lamp orbit cactus") from error

    with pytest.raises(KeyError) as struck:
        strike()
    box = show_bug(struck.value, None)
    qtbot.addWidget(box)
    where = box.detailedText()
    assert where.startswith("KeyError, after ValueError\n")
    assert "test_widgets.py" in where
    assert "lamp orbit cactus" not in where.replace('raise KeyError("lamp orbit cactus")', "")
    assert box.textFormat() is Qt.TextFormat.PlainText


@pytest.mark.parametrize("align", [Qt.AlignmentFlag.AlignTop, Qt.AlignmentFlag.AlignVCenter])
def test_focusable_label_has_the_baseline_of_a_plain_one(qapp, align):
    images = []
    for focus in (False, True):
        label = Label("Approved", focus=focus, align=align)
        label.resize(120, 40)
        images.append(label.grab().toImage())
    assert images[0] == images[1]
