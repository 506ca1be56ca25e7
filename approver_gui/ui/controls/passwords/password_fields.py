# SPDX-License-Identifier: Apache-2.0
"""Form fields for a new key: its name, its protection and its passphrase.

The passphrase comes before any field whose text is stored unencrypted, because people type it
first by habit.
"""

from collections.abc import Callable

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.errors import KeyStoreError
from approver_gui.keys.passphrase import (
    MIN_CHARACTERS,
    Level,
    Strength,
    guessability_problem,
    invisible_character_problem,
    strength,
)
from approver_gui.keys.sealed import MAX_NAME_CHARACTERS
from approver_gui.keys.store import Protection
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence
from approver_gui.ui.controls.dialogs import SecretField, TaskDialog
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.passwords.keyring_status import KeyringStatus
from approver_gui.ui.controls.passwords.shown_secret import ShownSecret
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import (
    CheckBox,
    Icon,
    Label,
    button,
    plain_tip,
    progress_bar,
    set_property,
)

FULL_STRENGTH_BITS = 80
ADVICE_LINES = 3


class NameField(QLineEdit):
    """The field for a new key's name.

    ``require`` is a function that validates the name as the user types.
    """

    def __init__(self, require: Callable[[str], None], example: str, name: str = "") -> None:
        super().__init__(name, maxLength=MAX_NAME_CHARACTERS)
        self.setObjectName("key_name")
        self._require = require
        self._example = example
        self._is_valid = False
        self.advice = Label(role="small", wrap=True)
        self.textChanged.connect(lambda _text: self._validate())
        self._validate()

    @property
    def typed(self) -> str:
        return self.text().strip()

    def join(self, dialog: TaskDialog, caption: str) -> None:
        self.setAccessibleName(caption)
        self.textChanged.connect(lambda _text: dialog.refresh())
        dialog.captioned(caption, vbox(None, self, self.advice, spacing=4), self)

    def missing_input(self) -> str:
        """Return the validation error, or "" if the name is valid or empty."""
        return self.advice.text() if self.typed and not self._is_valid else ""

    def _validate(self) -> None:
        hint = self._example
        role = "small"
        self._is_valid = bool(self.typed)
        try:
            if self.typed:
                self._require(self.typed)
        except KeyStoreError as error:
            hint = translate(error.detail)
            role = "wrong"
            self._is_valid = False
        set_property(self.advice, "role", role)
        self.advice.show_text(hint)
        self.setAccessibleDescription(hint)


class ProtectionChoice(CheckBox):
    """The check box for protecting a key with only its passphrase."""

    def __init__(self) -> None:
        super().__init__(tr("Passphrase only, without this desktop's keyring"))
        tooltip = tr(
            "This is weaker: anyone who copies the key file can try to guess the passphrase on"
            " another computer. It is meant for computers without a keyring. The key is marked"
            " as passphrase-only."
        )
        self.setToolTip(tooltip)

    @property
    def protection(self) -> Protection:
        return Protection.PASSPHRASE_ONLY if self.isChecked() else Protection.KEYRING


class ProtectionField(QWidget):
    """The field that selects whether the keyring also protects a new key.

    The passphrase-only check box, ``alone``, is offered only if a keyring exists. Place this
    field below all others, because its height changes when the keyring responds.
    """

    def __init__(self, keyring: KeyringStatus, changed: Callable[[], None]) -> None:
        super().__init__()
        self._keyring = keyring
        self._on_changed = changed
        self._mark = Icon("waiting", size=14)
        self._message_label = Label(wrap=True)
        self.again = button(tr("Refresh"), keyring.check)
        self.alone = ProtectionChoice()
        self.alone.toggled.connect(lambda _on: self._draw())
        status = hbox(self._mark, self._message_label, self.again, grows=1)
        vbox(self, Label(tr("Protected by"), role="strong"), status, self.alone)
        self.alone.hide()
        self._is_forced = False
        keyring.changed.connect(self._draw)

    def is_settled(self) -> bool:
        return self._keyring.name is not None or self.alone.isChecked()

    def missing_input(self) -> str:
        if self.is_settled():
            return ""
        if self._keyring.error is None:
            return tr("Looking for this desktop's keyring...")
        return tr("No keyring is available yet. Choose how to protect the key.")

    def _draw(self) -> None:
        name = self._keyring.name
        error = self._keyring.error
        is_absent = self._keyring.is_absent
        if is_absent != self._is_forced:
            self._is_forced = is_absent
            self.alone.setChecked(is_absent)
        if name is not None or error is not None:
            self.alone.setVisible(not is_absent)
        if is_absent:
            mark = "doubt"
            status = tr(
                "Only your passphrase. Choose a long one: anyone who copies the key file can"
                " try to guess it."
            )
        elif self.alone.isChecked():
            mark = "doubt"
            status = tr(
                "Anyone who copies the key file can try to guess the passphrase on another"
                " computer."
            )
        elif name is not None:
            mark = "good"
            status = tr("Your passphrase and this desktop's keyring")
        elif error is not None:
            mark = "doubt"
            status = f"{translate(error.detail)} {translate(error.hint)}"
        else:
            mark = "waiting"
            status = tr("Looking for this desktop's keyring...")
        self._mark.draw(mark)
        self._message_label.show_text(status)
        self._message_label.setToolTip(
            plain_tip(translate(error.detail) if error else name or "")
        )
        self.again.setVisible(error is not None and not self.alone.isChecked())
        for control in (self.again, self.alone):
            control.setAccessibleDescription(status)
        self._on_changed()


def pasting_problem(*fields: SecretField) -> str:
    """Return a message if a field for a new secret has an invisible character, otherwise ""."""
    problem = invisible_character_problem("".join(field.text() for field in fields))
    advice = tr("Clear the fields and type it instead.")
    return f"{translate(problem)} {advice}" if problem else ""


class NewPasswordField(QWidget):
    """Two fields for entering and confirming a new secret, with a strength meter.

    Subclasses validate the secret.
    """

    rule = differing = ""

    def __init__(self, name: str, changed: Callable[[], None]) -> None:
        super().__init__()
        self._changed = changed
        self.first = SecretField(name)
        self.again = SecretField(tr("Repeat to confirm"))
        self._bar = progress_bar(tr("Strength"), FULL_STRENGTH_BITS)
        self._advice = Label(role="small", wrap=True)
        self._advice.setAlignment(Qt.AlignmentFlag.AlignTop)
        # Reserve the space, so that the fields below stay in place while the advice changes.
        self._advice.setMinimumHeight(ADVICE_LINES * self.fontMetrics().lineSpacing())
        self._parts = vbox(self, self.first, self.again, self._bar, self._advice)
        self.first.setObjectName("passphrase")
        self.again.setObjectName("passphrase_again")
        for field in (self.first, self.again):
            field.setPlaceholderText(field.accessibleName())
            field.textChanged.connect(lambda _text: self.judge())
        self._estimate()

    def advice(self, found: Strength) -> str:
        return translate(found.advice)

    def secret(self) -> Secret:
        return self.first.secret()

    def take(self) -> Secret:
        self.again.clear()
        return self.first.take()

    def judge(self) -> None:
        self._estimate()
        self._changed()

    def _estimate(self) -> None:
        typed = self.first.text()
        estimate = strength(typed)
        self._bar.setValue(min(estimate.bits, FULL_STRENGTH_BITS) if typed else 0)
        hint = self.advice(estimate) if typed else self.rule
        if self.again.text() and not typed.startswith(self.again.text()):
            hint = self.differing
        hint = pasting_problem(self.first, self.again) or hint
        self._advice.show_text(hint)
        self._bar.setAccessibleDescription(hint)


class NewPassphraseField(NewPasswordField):
    """The fields for a key's new passphrase."""

    def __init__(self, changed: Callable[[], None]) -> None:
        self.rule = tr("Use five unrelated words, or something as hard to guess.")
        self.differing = tr("The passphrases do not match.")
        super().__init__(tr("New passphrase"), changed)
        self.show_text = CheckBox(tr("Show the passphrase"))
        warning = Label(tr("No one can reset a forgotten passphrase."), role="small", wrap=True)
        self.first.setAccessibleDescription(warning.text())
        self._parts.insertWidget(2, self.show_text)
        for field in (self.first, self.again):
            shown = ShownSecret(field)
            self._parts.insertWidget(self._parts.indexOf(field) + 1, shown)
            self.show_text.toggled.connect(shown.setVisible)
        self._parts.addWidget(warning)

    def _fault(self) -> Sentence | None:
        typed = self.first.text()
        return None if len(typed) < MIN_CHARACTERS else guessability_problem(typed)

    def is_complete(self) -> bool:
        return bool(self.first.text()) and not self.missing_input()

    def missing_input(self) -> str:
        """Return the validation error, or "" if the passphrase is valid or empty."""
        typed = self.first.text()
        if problem := pasting_problem(self.first, self.again):
            return problem
        if len(typed) < MIN_CHARACTERS:
            return self.rule if typed else ""
        if fault := self._fault():
            return translate(fault)
        return "" if typed == self.again.text() else tr("Type the same passphrase again.")

    def advice(self, found: Strength) -> str:
        level = {
            Level.WEAK: tr("Weak"),
            Level.FAIR: tr("Fair"),
            Level.GOOD: tr("Good"),
            Level.STRONG: tr("Strong"),
        }[found.level]
        return f"{level}. {translate(self._fault() or found.advice)}"


class KeyProtectionFields:
    """The passphrase and protection fields for a new key.

    The passphrase field is never disabled and the focus is never moved. Otherwise, the user
    could continue typing the passphrase into a field that shows its text.
    """

    def __init__(self, dialog: TaskDialog, keyring: KeyringStatus, caption: str) -> None:
        self.protection = ProtectionField(keyring, dialog.refresh)
        self.passphrase = NewPassphraseField(dialog.refresh)
        dialog.captioned(caption, self.passphrase, self.passphrase.first)
        dialog.put_below(self.protection)

    def missing_input(self) -> str:
        return self.protection.missing_input() or self.passphrase.missing_input()
