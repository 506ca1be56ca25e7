# SPDX-License-Identifier: Apache-2.0
"""A read-only view that shows text or bytes of any length one page at a time."""

from collections.abc import Callable

from PySide6.QtCore import QSignalBlocker
from PySide6.QtWidgets import QWidget

from approver_gui.payloads.display import TAB_WIDTH, escape_lines, hex_lines
from approver_gui.ui.controls.fields import NumberField
from approver_gui.ui.controls.layouts import hbox, vbox, widget_of
from approver_gui.ui.controls.theme import fixed_font, tr
from approver_gui.ui.controls.widgets import (
    Label,
    button,
    set_property,
    text_view,
    with_accessible_name,
    with_whole_accounts,
)

PAGE_CHARACTERS, PAGE_BYTES = 5_000, 4_096
"""The page sizes for text and bytes, small enough to keep the window responsive."""
_LINE_SEARCH = 1_000
"""The maximum characters added to a page so that it ends with a complete line."""
_PADDING_PX = 16


class PagedText(QWidget):
    """A paged view of untrusted text, escaped and wrapped.

    The page controls appear only if there is more than one page.
    """

    def __init__(self, name: str, *, fixed: bool = True, groups_accounts: bool = False) -> None:
        super().__init__()
        self._groups_accounts = groups_accounts
        self._page_text: Callable[[int], str] = lambda _index: ""
        self.view = text_view(name)
        if fixed:
            self.view.setFont(fixed_font())
            set_property(self.view, "fixed", value=True)
        self.view.setTabStopDistance(self.view.fontMetrics().horizontalAdvance(" " * TAB_WIDTH))
        self.page = with_accessible_name(NumberField(1, 1, 1), tr("Page"))
        self.page.setKeyboardTracking(False)
        self.page.valueChanged.connect(lambda _number: self._render())
        self.previous = button(tr("Previous page"), self.page.stepDown)
        self.next = button(tr("Next page"), self.page.stepUp)
        self._count = Label()
        controls = (Label(tr("Page")), self.page, self._count, self.previous, self.next)
        self._controls = widget_of(hbox(*controls, None))
        vbox(self, self.view, self._controls, grows=0)
        self._controls.hide()

    def set_visible_lines(self, count: int) -> None:
        """Fix the height of the text area; longer pages scroll."""
        self.view.setFixedHeight(self.view.fontMetrics().lineSpacing() * count + _PADDING_PX)

    def show_text(self, untrusted: str, line_end: str = "\n") -> None:
        """Show untrusted text, divided into pages.

        Only a line feed or the string ``line_end`` starts a new line.
        """

        def page_start(index: int) -> int:
            offset = index * PAGE_CHARACTERS
            if not offset:
                return 0
            return untrusted.find("\n", offset - 1, offset + _LINE_SEARCH) + 1 or offset

        def page_text(index: int) -> str:
            text = untrusted[page_start(index) : page_start(index + 1)]
            shown = escape_lines(text.replace(line_end, "\n").removesuffix("\n"))
            return with_whole_accounts(shown) if self._groups_accounts else shown

        count = -(-len(untrusted) // PAGE_CHARACTERS)
        is_last_empty = page_start(max(count - 1, 0)) >= len(untrusted)
        self._show_pages(count - is_last_empty, page_text)

    def show_bytes(self, data: bytes) -> None:
        """Show bytes as a hex dump."""

        def page_text(index: int) -> str:
            return "\n".join(hex_lines(data, index * PAGE_BYTES, (index + 1) * PAGE_BYTES))

        self._show_pages(-(-len(data) // PAGE_BYTES), page_text)

    def _show_pages(self, count: int, page_text: Callable[[int], str]) -> None:
        self._page_text = page_text
        with QSignalBlocker(self.page):
            self.page.setRange(1, max(count, 1))
            self.page.setValue(1)
        self._count.show_text(tr("of {count}").format(count=count))
        self._controls.setVisible(count > 1)
        self._render()

    def _render(self) -> None:
        number = self.page.value()
        self.view.setPlainText(self._page_text(number - 1))
        self.previous.setEnabled(number > 1)
        self.next.setEnabled(number < self.page.maximum())
