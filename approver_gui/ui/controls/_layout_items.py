# SPDX-License-Identifier: Apache-2.0
"""Safe access to the contents of layouts. No other module calls ``itemAt``.

PySide6 keeps the wrapper of each item that ``itemAt`` returns, and is not notified when Qt
deletes the item because its widget was moved or deleted. If another object then gets the item's
address, destroying that object corrupts the heap. The wrappers are therefore released at once.
"""

from types import MethodType

from PySide6.QtWidgets import QFormLayout, QLayout, QLayoutItem, QVBoxLayout, QWidget
from shiboken6 import createdByPython


def layout_contents(layout: QLayout) -> list[QWidget | QLayout]:
    """Return a layout's widgets and nested layouts, in order."""
    items = [item for index in range(layout.count()) if (item := layout.itemAt(index))]
    contents = [content for item in items if (content := item.widget() or item.layout())]
    if not isinstance(layout.itemAt, MethodType):  # A Python layout stores these wrappers.
        _release_wrappers(items)
    return contents


def form_label(form: QFormLayout, row: int) -> QWidget | None:
    """Return the label of a form's row, or None if the row has no label."""
    item = form.itemAt(row, QFormLayout.ItemRole.LabelRole)
    if not item:
        return None
    label = item.widget()
    _release_wrappers([item])
    return label


def _release_wrappers(items: list[QLayoutItem]) -> None:
    """Free the wrappers of widget items and spacers, which stay in their layout.

    Qt ignores the removal of another layout's item, but PySide6 still frees the wrapper.
    ``shiboken6.invalidate`` would keep it in memory for as long as its layout exists.
    """
    empty_layout = QVBoxLayout()
    for item in items:
        # An item that was created in Python would be deleted with its wrapper.
        if item.layout() is None and not createdByPython(item):
            empty_layout.removeItem(item)
