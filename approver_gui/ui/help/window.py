# SPDX-License-Identifier: Apache-2.0
"""The help window, which shows the built-in guides, and the About dialog."""

import os

from PySide6.QtCore import QUrl
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QTextBrowser, QWidget

from approver_gui import __version__
from approver_gui.translations import resources
from approver_gui.ui.controls.dialogs import PlainDialog
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.theme import help_page, tr
from approver_gui.ui.controls.widgets import Label, button, with_accessible_name
from approver_gui.ui.help.diagnostics import diagnostics


class HelpWindow(PlainDialog):
    """A window that shows a page from ``resources/help``.

    Only links to other help pages are followed.
    """

    def __init__(
        self, page: str, language: str, parent: QWidget | None, guide: str = "approver"
    ) -> None:
        super().__init__(tr("Help"), parent, 760, 640)
        self._language = language
        self.browser = with_accessible_name(QTextBrowser(openLinks=False), tr("Help"))
        self.browser.document().setDocumentMargin(16)
        self.browser.anchorClicked.connect(self._on_link)
        above = hbox(
            button(tr("Guide"), lambda: self.show_page(guide)),
            button(tr("Checks"), lambda: self.show_page("checks")),
            None,
        )
        below = hbox(None, button(tr("Close"), self.accept))
        vbox(self, above, self.browser, below, spacing=12, margin=16, grows=1)
        self.show_page(page)

    def show_page(self, name: str) -> None:
        self.browser.setMarkdown(help_page(name, self._language))

    def _on_link(self, url: QUrl) -> None:
        name = url.fileName().removesuffix(".md").removesuffix(".de")
        if name in {page.stem for page in (resources() / "help").glob("*.md")}:
            self.show_page(name)


class AboutDialog(PlainDialog):
    """A dialog with the product description, version and diagnostics."""

    def __init__(self, parent: QWidget | None) -> None:
        super().__init__(tr("About Approver GUI"), parent)
        title = Label("Approver GUI", role="headline")
        version = Label(tr("Version {version}").format(version=__version__), role="muted")
        description = tr(
            "Review and approve AWS CloudHSM operations offline. Approver GUI contains no"
            " network code. It is free software under the Apache License 2.0."
        )
        text = Label(description, wrap=True)
        text.setMinimumWidth(420)
        self.copy = button(tr("Copy diagnostics"), self._on_copy)
        self.copy.setToolTip(
            tr(
                "Copies version and desktop details for a bug report, without names, files or"
                " secrets"
            )
        )
        below = hbox(self.copy, None, button(tr("Close"), self.accept))
        vbox(self, title, version, text, below, spacing=12, margin=24)

    def _on_copy(self) -> None:
        QGuiApplication.clipboard().setText(diagnostics(os.environ))
        self.copy.setText(tr("Copied"))
