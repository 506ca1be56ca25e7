# SPDX-License-Identifier: Apache-2.0
"""Tests that TaskDialog stays open and keeps its input while its action runs."""

import pytest
import shiboken6
from PySide6.QtCore import QCoreApplication, QEvent, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLineEdit, QProgressBar, QSpinBox, QWidget

from approver_gui.errors import RefusedError, WrongPassphraseError
from approver_gui.text import say
from approver_gui.ui.controls.dialogs import SecretField, TaskDialog, if_open
from approver_gui.ui.controls.widgets import Label, button
from tests.ui.findings import visible_text

ERROR = RefusedError(say("Not so"), say("It is so. " * 60), say("Do this. " * 30))
ENTER = Qt.Key.Key_Return


class Question(TaskDialog):
    def __init__(self) -> None:
        super().__init__("Which name?", "Take the name", None)
        self.submissions = 0
        self.why = self.note("A note that is long enough to go on in a second line. " * 4)
        self.name = QLineEdit()
        self.field("Name", self.name)
        self.refresh()

    def is_complete(self) -> bool:
        return bool(self.name.text())

    def submit(self) -> None:
        self.submissions += 1


@pytest.fixture
def question(show) -> Question:
    return show(Question())


@pytest.fixture
def named(question) -> Question:
    question.name.setText("user1")
    return question


def test_primary_button_is_disabled_and_explains_missing_fields(question):
    question.field("Motto", QLineEdit(), optional=True)
    question.refresh()
    assert question.name.accessibleName() == "Name"
    assert question.form.labelForField(question.name).buddy() is question.name
    message = "Still missing: Name"
    assert not question.primary.isEnabled()
    assert message in visible_text(question)
    assert question.primary.toolTip() == question.primary.accessibleDescription() == message
    question.findChildren(QLineEdit)[-1].setFocus()
    question.focusNextChild()
    heard = question.focusWidget()  # the Tab key skips a disabled button
    assert heard.text() == message
    question.name.setText("user1")
    assert question.primary.isEnabled()
    assert (message in visible_text(question), question.primary.toolTip()) == (False, "")


def test_busy_dialog_cannot_be_clicked_or_closed(named, qtbot):
    named.primary.click()
    assert named.findChildren(QProgressBar)[0].isVisible()
    assert not named.primary.isEnabled()
    assert not named.cancel.isEnabled()
    named.primary.click()
    QTest.keyClick(named, Qt.Key.Key_Escape)
    named.close()
    assert (named.isVisible(), named.submissions) == (True, 1)
    with qtbot.waitSignal(named.accepted):
        named.succeed()
    assert not named.isVisible()


def test_failure_keeps_dialog_open_and_shows_whole_error_until_retry(named, qtbot):
    before = named.height()
    named.primary.click()
    named.fail(ERROR)
    assert (named.isVisible(), named.name.text()) == (True, "user1")
    assert named.focusWidget() is named.message_bar
    assert not named.findChildren(QProgressBar)[0].isVisible()
    labels = [label for label in named.findChildren(Label) if label.isVisible()]
    assert len(labels) > 4
    qtbot.waitUntil(
        lambda: all(label.height() >= label.heightForWidth(label.width()) for label in labels)
    )
    assert named.height() > before
    named.primary.click()
    assert (named.submissions, named.message_bar.isVisible()) == (2, False)
    before = named.height()
    named.why.show_text("These words take several lines. " * 40)
    qtbot.waitUntil(lambda: named.height() > before)


def test_cancel_escape_and_close_button_reject_dialog(question, qtbot):
    for leave in (
        question.cancel.click,
        lambda: QTest.keyClick(question, Qt.Key.Key_Escape),
        question.close,
        lambda: QTest.keyClick(question.cancel, ENTER),
    ):
        question.open()
        with qtbot.waitSignal(question.rejected):
            leave()
    assert question.submissions == 0


def test_enter_key_moves_focus_to_an_empty_field_or_else_to_the_primary_button(question):
    spin = QSpinBox()
    question.field("Number", spin)
    spin.setFocus()
    QTest.keyClick(spin, Qt.Key.Key_Enter)
    assert question.focusWidget() is question.name
    question.name.setText("user1")
    QTest.keyClick(question.name, ENTER)
    assert (question.submissions, question.focusWidget()) == (0, question.primary)
    QTest.keyClick(question.primary, ENTER)
    assert question.submissions == 1


def test_enter_key_submits_a_reversible_action_unless_it_is_auto_repeated(named):
    named.enter_submits = True
    for widget in (named.name, named.primary):
        plain = Qt.KeyboardModifier.NoModifier
        repeated = QKeyEvent(QEvent.Type.KeyPress, ENTER, plain, "\r", autorep=True)
        QCoreApplication.sendEvent(widget, repeated)
    assert named.submissions == 0
    QTest.keyClick(named.name, ENTER)
    assert named.submissions == 1


def test_tab_key_visits_the_fields_then_cancel_then_the_primary_button(named):
    added = button("Refresh")
    named.body.insertWidget(0, added)
    for _ in range(2):
        QCoreApplication.processEvents()  # let the layout change reach the dialog
    added.setFocus()
    visited: list[QWidget | None] = []
    for _ in range(5):
        visited.append(named.focusWidget())
        named.focusNextChild()
    assert visited == [added, named.name, named.cancel, named.primary, added]


def test_wrong_passphrase_clears_and_focuses_its_field(show):
    dialog = TaskDialog("Open?", "Open it", None, role="stop")
    assert dialog.primary.isEnabled()  # there are no required fields
    assert dialog.primary.property("role") == "stop"
    secret = SecretField("Passphrase")
    dialog.field("Passphrase", secret)
    show(dialog)
    secret.setText("wrong")
    wrong = WrongPassphraseError(
        say("Wrong passphrase"), say("It stayed locked."), say("Again.")
    )
    dialog.fail(wrong)
    secret.ask_again(wrong)
    assert (dialog.focusWidget(), secret.text()) == (secret, "")
    assert secret.accessibleDescription() == "Wrong passphrase. Again."
    QTest.keyClicks(secret, "x")
    assert secret.accessibleDescription() == ""


@pytest.mark.parametrize("end", [TaskDialog.close, TaskDialog.succeed, shiboken6.delete])
def test_if_open_diverts_outcomes_once_the_dialog_is_closed_or_deleted(show, end):
    window = show(QWidget())
    dialog = TaskDialog("Question", "Save", window)
    shown, late = [], []
    deliver = if_open(dialog, shown.append, late.append)
    deliver("before opening")
    dialog.open()
    end(dialog)
    deliver("late")
    assert (shown, late) == (["before opening"], ["late"])
