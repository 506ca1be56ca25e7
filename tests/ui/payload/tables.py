# SPDX-License-Identifier: Apache-2.0
"""Reads the table in a payload's preview."""

from approver_gui.ui.payload.content_view import ContentView


def column_by_title(view: ContentView, title: str) -> list[str]:
    model = view.table.rows
    (at,) = (at for at, item in enumerate(model.columns) if item.title.startswith(title))
    return [model.shown(position, at) for position in range(model.rowCount())]
