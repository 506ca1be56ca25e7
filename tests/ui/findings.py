# SPDX-License-Identifier: Apache-2.0
"""Helpers that open tokens without a window and read text from widgets."""

from datetime import datetime
from pathlib import Path

from PySide6.QtCore import QAbstractItemModel
from PySide6.QtWidgets import QComboBox, QWidget

from approver_gui.flows.approving.flow import TokenOpened
from approver_gui.tokens.codec import Token
from approver_gui.tokens.statements import check
from approver_gui.ui.controls.widgets import Label
from tests.builders import NOW, a_service_token

HOSTILE_NAME = "a\u202edmin"
SHOWN_NAME = "a\\u{202e}dmin"
MARKUP = "<b>bold</b><img src=x>"


def opened(
    token: Token | None = None, now: datetime = NOW, name: str = "a.json"
) -> TokenOpened:
    chosen = token or a_service_token()
    return TokenOpened(
        Path("/media/stick") / name, chosen, check(chosen, now, lambda _d, _s: None), now
    )


def visible_text(widget: QWidget) -> str:
    """Return a widget's visible text, one label per line, without zero-width spaces."""
    labels = widget.findChildren(Label)
    shown = [label.text() for label in labels if label.isVisibleTo(widget)]
    return "\n".join(shown).replace("\u200b", "").replace("\u00a0", " ")


def column(model: QAbstractItemModel, at: int) -> list[str]:
    return [model.index(row, at).data() for row in range(model.rowCount())]


def rows(model: QAbstractItemModel) -> list[list[str]]:
    columns = (column(model, at) for at in range(model.columnCount()))
    return [list(row) for row in zip(*columns, strict=True)]


def texts(combo: QComboBox) -> list[str]:
    return [combo.itemText(at) for at in range(combo.count())]
