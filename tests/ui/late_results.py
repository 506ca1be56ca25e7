# SPDX-License-Identifier: Apache-2.0
"""Closes a dialog before the outcome of its job is delivered."""

from PySide6.QtCore import QCoreApplication, QEvent
from PySide6.QtWidgets import QDialog, QMessageBox


def close_early(stage, dialog: QDialog) -> list[str]:
    """Close and delete a dialog, finish its jobs, and return the titles of the errors shown.

    The event loop delivers outcomes, so it must not have run since the job was started.
    """
    assert dialog.close()
    QCoreApplication.sendPostedEvents(dialog, QEvent.Type.DeferredDelete)
    stage.settle()
    titles = []
    for box in stage.dialogs(QMessageBox):
        titles.append(box.text())
        box.close()
    return titles
