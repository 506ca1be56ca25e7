# SPDX-License-Identifier: Apache-2.0
"""The view shown when no file is open: the request list or, without a key, the welcome page."""

from collections.abc import Callable, Sequence
from functools import cached_property, partial
from pathlib import Path

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QPushButton, QWidget

from approver_gui.flows.approving.request_list import ListedRequest
from approver_gui.text import safe_text
from approver_gui.ui.approver.drive_notices import StickNotice
from approver_gui.ui.approver.request_rows import RequestList
from approver_gui.ui.blocks import GAP, PAGE_MARGIN, Disclosure, icon_button
from approver_gui.ui.layouts import (
    FlowLayout,
    clear,
    hbox,
    reading_order,
    set_tab_order,
    vbox,
    widget_of,
)
from approver_gui.ui.page_stack import PageStack, ScrollArea
from approver_gui.ui.panels import DropArea, MessagePanel
from approver_gui.ui.theme import colours, tr
from approver_gui.ui.welcome import WelcomeCard, WelcomeView, centred, practice_card, practise
from approver_gui.ui.widgets import ElidedLabel, Icon, Label, button, button_words

MAX_RECENT_SHOWN = 5


class StartView(QWidget):
    """The list of requests and the ways to open one, or the welcome page if there is no key.

    ``find_drives`` returns the connected USB drives.
    """

    dropped = Signal(list)  # of Path
    file_asked = Signal()
    scan_asked = Signal()
    key_asked = Signal()
    other_key_asked = Signal()  # a smart card or a backup

    def __init__(self, find_drives: Callable[[], Sequence[Path]] = tuple) -> None:
        super().__init__()
        self._needs_key, self._recent_names = False, tuple[str, ...]()
        self.headline = Label(tr("Requests"), role="headline")
        self.open = icon_button(
            "file", tr("Open a request..."), self.file_asked.emit, role="primary"
        )
        self.read_code = icon_button("qr", tr("Scan QR code..."), self.scan_asked.emit)
        self.drives, self.requests = StickNotice(find_drives), RequestList()
        self.drives.chosen.connect(self.dropped)
        self.list_old_scans = button(tr("Show the list..."))
        self.old_scans = MessagePanel("note", acts=(self.list_old_scans,))
        self.old_scans.hide()
        self._found = widget_of(
            vbox(None, self.drives, self.requests, self.old_scans, spacing=GAP)
        )
        prompt = tr("Drop requests, tokens or receipts here, or plug in a USB drive.")
        area, centre = DropArea(prompt), Qt.AlignmentFlag.AlignCenter
        area.dropped.connect(self.dropped)
        self._empty = Label(tr("No open requests"), role="question", wrap=True, align=centre)
        icon = hbox(None, Icon("usb", lambda: colours().accent, 32), None)
        hint = Label(prompt, role="muted", wrap=True, align=centre)
        vbox(area, None, icon, self._empty, hint, None, margin=GAP)
        self._recent = vbox(spacing=4)
        self.recent = Disclosure(tr("Recent files"), self._recent)
        self._key_words = Label(role="muted", wrap=True)
        self.practice = icon_button(
            "play", tr("Start practice"), lambda: practise(self), role="link"
        )
        keys = hbox(Icon("key"), self._key_words, self.practice, spacing=12, grows=1)
        title = FlowLayout(self.headline, self.open, self.read_code, apart=2)
        parts = (title, self._found, area, self.recent, keys)
        self._content = vbox(None, *parts, spacing=GAP, margin=PAGE_MARGIN, grows=2)
        self._list = ScrollArea(centred(widget_of(self._content)))
        self._pages = PageStack(self._list)
        vbox(self, self._pages)
        self.recent.hide()
        self.show_keys((), known=False)

    @cached_property
    def welcome(self) -> WelcomeView:
        key = WelcomeCard(
            "key",
            tr("I approve requests"),
            tr("Create your approval key, back it up and register it with your coordinator."),
            tr("Create my key"),
            tr("Use a smart card or a backup"),
            is_primary=True,
        )
        request = WelcomeCard(
            "usb",
            tr("I have a request"),
            tr("Open it from a file, a USB drive or a QR code. You can read it without a key."),
            tr("Open a request..."),
            tr("Scan QR code..."),
        )
        practice = practice_card(
            tr("Review sample requests. One of them has been tampered with.")
        )
        key.button.clicked.connect(self.key_asked)
        key.link.clicked.connect(self.other_key_asked)
        request.button.clicked.connect(self.file_asked)
        request.link.clicked.connect(self.scan_asked)
        view = WelcomeView((key, request, practice))
        self._pages.addWidget(view)
        return view

    @property
    def make_key(self) -> QPushButton:
        return self.welcome.cards[0].button

    def show_requests(self, rows: Sequence[ListedRequest]) -> None:
        had_focus = self.requests.isAncestorOf(self.window().focusWidget() or self.window())
        if self.requests.show_rows(rows):
            self._empty.setVisible(not any(row.is_open for row in rows))
            self._order_tabs()
            if had_focus:
                self.setFocus()

    def show_old_scans(self, count: int) -> None:
        message = tr("Unencrypted files from earlier QR code scans on this computer: {count}")
        self.old_scans.tell(message.format(count=count) if count else "")

    def show_recent(self, recent: Sequence[str]) -> None:
        if tuple(recent) == self._recent_names:
            return
        self._recent_names = tuple(recent)
        clear(self._recent)
        self.recent.setVisible(bool(recent))
        for name in recent[:MAX_RECENT_SHOWN]:
            path = Path(name)
            opener = button(button_words(path.name), partial(self.dropped.emit, [path]))
            opener.setAccessibleName(tr("Open {path}").format(path=safe_text(name)))
            line = hbox(opener, ElidedLabel(str(path.parent), role="muted"))
            self._recent.addWidget(widget_of(line))
        self._order_tabs()

    def show_keys(self, names: Sequence[str], *, known: bool) -> None:
        text = tr("Your keys: {names}").format(names=", ".join(names))
        self._key_words.show_text(text if known else tr("Looking for keys..."))
        needs_key = known and not names
        # This also works before the window is active.
        had_focus = self.isAncestorOf(self.window().focusWidget() or self.window())
        self.setFocusProxy(self.make_key if needs_key else self.open)
        if needs_key == self._needs_key:
            return
        self._needs_key = needs_key
        if needs_key:
            self.welcome.below.addWidget(self._found)
        else:
            self._content.insertWidget(1, self._found)
        self._pages.setCurrentWidget(self.welcome if needs_key else self._list)
        self._order_tabs()
        if had_focus:
            self.setFocus()

    def _order_tabs(self) -> None:
        if not self._needs_key:
            set_tab_order(list(reading_order(self._content)))
