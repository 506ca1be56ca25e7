# SPDX-License-Identifier: Apache-2.0
"""The Settings dialog."""

from collections.abc import Mapping
from dataclasses import replace

from PySide6.QtWidgets import QComboBox, QWidget

from approver_gui.settings import (
    LONGEST_COMMAND_TIMEOUT_S,
    LONGEST_IDLE_LOCK_S,
    SHORTEST_COMMAND_TIMEOUT_S,
    SHORTEST_IDLE_LOCK_S,
    TEXT_SIZES,
)
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.fields import ComboBox, NumberField
from approver_gui.ui.controls.theme import shown_text_size, tr
from approver_gui.ui.controls.widgets import Label, button
from approver_gui.ui.shell.context import WindowContext


class SettingsDialog(TaskDialog):
    """The dialog for timeouts, appearance, text size, language and recent files."""

    has_badge = False
    enter_submits = True

    def __init__(
        self, context: WindowContext, parent: QWidget | None, *, has_keys: bool = True
    ) -> None:
        super().__init__(tr("Settings"), tr("Save settings"), parent)
        self._context = context
        settings = context.settings
        least = SHORTEST_IDLE_LOCK_S
        most = LONGEST_IDLE_LOCK_S
        self.idle = NumberField(least, most, settings.idle_lock_s, tr(" seconds"))
        least = SHORTEST_COMMAND_TIMEOUT_S
        most = LONGEST_COMMAND_TIMEOUT_S
        self.patience = NumberField(least, most, settings.command_timeout_s, tr(" seconds"))
        for seconds in (self.idle, self.patience):
            seconds.setSingleStep(30)
        if has_keys:
            self.field(tr("Lock an idle key after"), self.idle)
        else:
            self.field(tr("cloudhsm-cli response timeout"), self.patience)
        themes = {"light": tr("Light"), "dark": tr("Dark")}
        self.appearance = self.field(tr("Appearance"), _choice(themes, settings.appearance))
        self.text_size = self.field(tr("Text size"), ComboBox())
        for percent in TEXT_SIZES:
            self.text_size.addItem(tr("{percent}%").format(percent=percent), percent)
        if shown_text_size(TEXT_SIZES[0]) != TEXT_SIZES[0]:
            self.text_size.setItemText(0, tr("System default"))
        self.text_size.setCurrentIndex(TEXT_SIZES.index(settings.text_size))
        languages = {"en": "English", "de": "Deutsch"}
        self.language = self.field(tr("Language"), _choice(languages, settings.language))
        self.form.addRow(
            Label(), Label(tr("The new language is used after a restart."), role="small")
        )
        self._recent = settings.recent
        self.forget = button(tr("Clear the list of recent files"), self._forget)
        self._draw_forget()
        if has_keys:
            self.form.addRow(Label(), self.forget)

    def submit(self) -> None:
        changed = replace(
            self._context.settings,
            idle_lock_s=self.idle.value(),
            command_timeout_s=self.patience.value(),
            appearance=self.appearance.currentData(),
            text_size=self.text_size.currentData(),
            language=self.language.currentData(),
            recent=self._recent,
        )
        self._context.change_settings(changed)
        self.succeed()

    def _forget(self) -> None:
        self._recent = ()
        self._draw_forget()

    def _draw_forget(self) -> None:
        hint = "" if self._recent else tr("The list is empty.")
        self.forget.setEnabled(bool(self._recent))
        self.forget.setToolTip(hint)
        self.forget.setAccessibleDescription(hint)


def _choice(options: Mapping[str, str], chosen: str) -> QComboBox:
    combo = ComboBox()
    for value, label in {"system": tr("System default"), **options}.items():
        combo.addItem(label, value)
    combo.setCurrentIndex(max(0, combo.findData(chosen)))
    return combo
