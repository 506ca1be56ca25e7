# SPDX-License-Identifier: Apache-2.0
"""The dialog that shows a token's bytes and digests."""

from PySide6.QtWidgets import QPlainTextEdit, QTabWidget, QWidget

from approver_gui.text import grouped_hex, to_pgp_words
from approver_gui.tokens.codec import Token, digests, dump
from approver_gui.ui.approver.review.decision_bar import format_signed_data
from approver_gui.ui.controls.dialogs import PlainDialog
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.theme import tr, window_text
from approver_gui.ui.controls.widgets import (
    button,
    copy_text,
    set_property,
    text_view,
    with_accessible_name,
)
from approver_gui.ui.shell.window import Tabs

WORDS_PER_LINE = 4


class BytesDialog(PlainDialog):
    """A dialog with the full digests, the signed data in hex and the file's JSON."""

    def __init__(self, token: Token, parent: QWidget | None) -> None:
        super().__init__(tr("Bytes and JSON"), parent, 820, 600)
        self.tabs = with_accessible_name(QTabWidget(), self.windowTitle())
        self.tabs.setTabBar(Tabs(self.windowTitle()))
        self.tabs.setDocumentMode(True)
        for title, text in (
            (tr("Digests"), _digests(token)),
            (tr("Signed data"), format_signed_data(token)),
            (tr("JSON (unverified)"), dump(token).decode("ascii")),
        ):
            lines = (window_text(line, 20_000) for line in text.split("\n"))
            page = text_view(title, "\n".join(lines))
            set_property(page, "fixed", value=True)
            page.setLineWrapMode(QPlainTextEdit.LineWrapMode.NoWrap)
            self.tabs.addTab(page, title)
        self._copy = button(tr("Copy this page"), self._copy_page)
        below = hbox(None, self._copy, button(tr("Close"), self.accept))
        vbox(self, self.tabs, below, spacing=16, margin=16, grows=0)

    def _copy_page(self) -> None:
        page = self.tabs.currentWidget()
        if isinstance(page, QPlainTextEdit):
            copy_text(page.toPlainText(), self._copy)


def _digests(token: Token) -> str:
    parts = []
    for at, digest in enumerate(digests(token)):
        pgp_words = to_pgp_words(digest)
        lines = [
            " ".join(f"{word:<12}" for word in pgp_words[n : n + WORDS_PER_LINE])
            for n in range(0, len(pgp_words), WORDS_PER_LINE)
        ]
        title = tr("Digest {number}").format(number=at + 1)
        parts.append("\n".join((title, grouped_hex(digest), "", *lines)))
    return "\n\n".join(parts)
