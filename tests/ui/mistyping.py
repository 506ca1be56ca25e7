# SPDX-License-Identifier: Apache-2.0
"""Helpers that simulate typing a passphrase into the wrong field."""

from collections.abc import Callable
from pathlib import Path

from PySide6.QtWidgets import QAbstractSpinBox, QLineEdit

from approver_gui.ui.controls.dialogs import SecretField, TaskDialog
from tests.ui.base_driver import BaseDriver

HABIT = "lamp_orbit_cactus"
"""A passphrase that is also valid as a key, user or file name."""
HARMLESS = "something1"


def type_everywhere(stage: BaseDriver, opened: Callable[[], TaskDialog]) -> list[str]:
    """Submit a dialog repeatedly, with the passphrase in a different field each time.

    Only fields that are not meant for secrets are tried. Returns their names.
    """
    names: list[str] = []
    while True:
        dialog = opened()
        others = _others(dialog)
        if len(names) == len(others):
            dialog.close()
            return names
        for line in dialog.findChildren(SecretField):
            line.setText(HABIT)
        for line in others:
            if not line.text():
                line.setText(HARMLESS[: line.maxLength()])
        others[len(names)].setText(HABIT)
        names.append(others[len(names)].accessibleName())
        stage.click(dialog.primary)
        dialog.close()


def _others(dialog: TaskDialog) -> list[QLineEdit]:
    return [
        line
        for line in dialog.findChildren(QLineEdit)
        if line.isVisible()
        and not isinstance(line, SecretField)
        and not isinstance(line.parent(), QAbstractSpinBox)
        and line.maxLength() >= len(HABIT)
    ]


def holding(folder: Path) -> list[str]:
    """Return the files under a folder whose name or content contains the passphrase."""
    files = [path for path in folder.rglob("*") if path.is_file()]
    return [
        path.name
        for path in files
        if HABIT in path.name.lower() or HABIT.encode() in path.read_bytes().lower()
    ]
