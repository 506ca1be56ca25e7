# SPDX-License-Identifier: Apache-2.0
"""The Certificates page, which shows a root CA's folder and starts its operations."""

from collections.abc import Callable
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtGui import QShowEvent

from approver_gui.errors import ApproverError
from approver_gui.flows import root_ca
from approver_gui.flows.ceremony.batch import Deed
from approver_gui.flows.ceremony.ceremony import LoggedIn
from approver_gui.flows.root_ca import CaFolder, IssuedRow
from approver_gui.signing.checks import Verdict
from approver_gui.ui.blocks import GAP, PAGE_MARGIN, CaptionedValue, StatusLine, Surface
from approver_gui.ui.coordinator.certificate_dialogs import (
    CreateRootDialog,
    IssueCertificateDialog,
    OrderDialog,
    PublishCrlDialog,
)
from approver_gui.ui.coordinator.cluster_page import TitledTable
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.dialogs import ask_folder
from approver_gui.ui.layouts import FlowLayout, TurningRow, hbox, vbox, widget_of
from approver_gui.ui.page_stack import ScrollArea
from approver_gui.ui.panels import MessageBar, MessagePanel
from approver_gui.ui.tables import Column, verdict_column
from approver_gui.ui.theme import tr, translate
from approver_gui.ui.widgets import ElidedLabel, Label, button, set_property
from approver_gui.ui.window import Page


class CertificatesPage(Page):
    """The page that shows the root, the latest CRL and the issued certificates of a CA."""

    prepared = Signal(object)  # a PreparedDraft to preview and send for review
    filed = Signal(str, object)  # an execution's ID, and the path of its saved artefact
    login_asked = Signal()
    requests_asked = Signal()

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self._context = context
        self.ca: CaFolder | None = None
        self.trouble, self.news = MessageBar(), MessageBar()
        self._path = ElidedLabel(role="muted")
        self.change = button(tr("Change folder..."), self._on_choose)
        self.refresh = button(tr("Refresh"), self.reload)
        self.issue = button(tr("Issue certificate..."), self._on_issue, role="primary")
        self.revoke = button(tr("Revoke..."), self._on_revoke)
        self.publish = button(tr("Publish CRL..."), self._on_publish)
        show = button(tr("Show requests"), self.requests_asked.emit)
        self.under_review = MessagePanel("note", acts=(show,))
        log_in = button(tr("Log in..."), self.login_asked.emit)
        self.login = MessagePanel("note", acts=(log_in,))
        actions = (self.change, self.refresh, self.issue)
        title = FlowLayout(Label(tr("Certificates"), role="headline"), *actions, apart=3)
        self._build_start()
        self._build_record()
        notices = (self.trouble, self.news, self.login, self.under_review)
        parts = (vbox(None, title, self._path, spacing=4), *notices, self._start, self._record)
        vbox(self, ScrollArea(vbox(None, *parts, None, spacing=12, margin=PAGE_MARGIN)))
        context.state_changed.connect(self._on_state)
        self._render()

    def _build_start(self) -> None:
        self._start = Surface()
        self._step, self._advice = Label(role="question"), Label(role="muted", wrap=True)
        self.choose = button(tr("Choose folder..."), self._on_choose, role="primary")
        self.create_root = button(tr("Create root..."), self._on_create_root, role="primary")
        buttons = hbox(self.choose, self.create_root, None)
        vbox(self._start, self._step, self._advice, buttons, spacing=12, margin=24)

    def _build_record(self) -> None:
        self.root, self.root_status = CaptionedValue(tr("Root")), StatusLine(wrap=True)
        self.crl, self.crl_status = CaptionedValue(tr("Latest CRL")), StatusLine(wrap=True)
        root_card, crl_card = Surface(), Surface()
        vbox(root_card, self.root, self.root_status, None, margin=GAP)
        crl = hbox(self.crl, self.publish, grows=0)
        vbox(crl_card, crl, self.crl_status, None, margin=GAP)
        self.issued = TitledTable[IssuedRow](
            tr("Issued certificates"),
            (
                Column(tr("Subject"), lambda row: row.subject),
                Column(tr("Kind"), lambda row: translate(row.kind)),
                Column(tr("Expires"), lambda row: root_ca.day_of(row.expiry)),
                verdict_column(
                    tr("Status"), lambda row: translate(row.status), lambda row: row.verdict
                ),
                Column(tr("File"), lambda row: row.path.name),
            ),
            tr("This root has not issued any certificates yet."),
            "certificates",
        )
        if bar := self.issued.bar:
            bar.report_to(self.said, self.trouble)
            bar.arranged.connect(self._render_actions)
        self.issued.view.on_row_changed(self._render_actions)
        self._hint = Label(role="muted", wrap=True)
        below = hbox(self.revoke, self._hint, spacing=12, grows=1)
        cards = TurningRow(root_card, crl_card)
        self._record = widget_of(vbox(None, cards, self.issued, below, spacing=GAP))

    # --- The CA's folder ---

    @property
    def folder(self) -> Path | None:
        return next(map(Path, self._context.settings.ca_folders), None)

    def _on_choose(self) -> None:
        if folder := ask_folder(self, tr("Choose or create the CA's folder"), self.folder):
            self.open_folder(folder)

    def open_folder(self, folder: Path) -> None:
        settings = self._context.settings
        folders = [str(folder.absolute()), *settings.ca_folders]
        self._context.change_settings(settings.changed(ca_folders=folders))
        self.ca = None
        self.news.hide()
        self._render()
        self.reload()

    def reload(self, then: Callable[[CaFolder], None] | None = None) -> None:
        """Read the folder and the open requests again, then call ``then`` on success."""
        context, folder = self._context, self.folder
        if folder is None:
            return
        store, state, now = context.reviews.store, context.state, context.clock()

        def show(ca: CaFolder | None, error: ApproverError | None = None) -> None:
            if folder != self.folder:
                return
            self.ca = ca
            self.trouble.show_trouble(error)
            self._render()
            if ca and then:
                then(ca)

        context.worker.run(
            lambda: root_ca.read_folder(folder, root_ca.open_drafts(store, state, now), now),
            show,
            partial(show, None),
        )

    def file_artefact(self, execution: Deed) -> None:
        """Save a finished certificate or CRL, if it belongs in a remembered CA's folder."""
        context = self._context
        folders = tuple(map(Path, context.settings.ca_folders))

        def done(path: Path | None) -> None:
            if path:
                self.news.show_done(tr("Saved to {path}").format(path=path))
                self.filed.emit(execution.id, path)
                self.reload()

        job = partial(root_ca.file_artefact, execution, folders, context.journal, context.made)
        context.worker.run(job, done, context.trouble.emit)

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self.reload()

    def _on_state(self, _state: object) -> None:
        self._render_actions()

    # --- Forms ---

    def _open(
        self, create: Callable[[CaFolder], OrderDialog], *, has_root: bool = True
    ) -> None:
        """Reload the CA's folder, which other programs may have changed, then open a form."""

        def is_open() -> bool:  # after a double click
            return any(dialog.isVisible() for dialog in self.findChildren(OrderDialog))

        def show(ca: CaFolder) -> None:
            if (ca.root is not None) == has_root and not is_open():
                self.news.hide()
                dialog = create(ca)
                dialog.prepared.connect(self.prepared)
                dialog.open()

        self.reload(show)

    def _on_create_root(self) -> None:
        self._open(lambda ca: CreateRootDialog(self._context, ca, self), has_root=False)

    def _on_issue(self) -> None:
        self._open(lambda ca: IssueCertificateDialog(self._context, ca, self))

    def _on_publish(self) -> None:
        self._open(lambda ca: PublishCrlDialog(self._context, ca, self))

    def _on_revoke(self) -> None:
        if row := self.issued.view.current():
            self._open(lambda ca: PublishCrlDialog(self._context, ca, self, row))

    # --- Rendering ---

    def _render(self) -> None:
        ca, folder, now = self.ca, self.folder, self._context.clock()
        self._path.show_text(str(folder or ""))
        for widget in (self._path, self.change, self.refresh):
            widget.setVisible(folder is not None)
        needs_root = ca is not None and ca.root is None
        self._start.setVisible(folder is None or needs_root)
        self.choose.setVisible(folder is None)
        self.create_root.setVisible(needs_root)
        step = tr("Run a root CA with a quorum-protected key")
        advice = tr(
            "Choose or create a folder for the CA. It stores the root, the issued"
            " certificates and the CRLs, and contains no secrets. Back it up, because each"
            " new CRL is based on the previous one."
        )
        if needs_root:
            step = tr("This folder has no root yet")
            advice = tr(
                "Create a root certificate for a key on the cluster, or copy your existing"
                " root, certificates and CRLs to this folder."
            )
        self._step.show_text(step)
        self._advice.show_text(advice)
        names = ", ".join(ca.under_review) if ca else ""
        self.under_review.tell(names and tr("Under review: {names}").format(names=names))
        for part in (self._record, self.issue):
            part.setVisible(bool(ca and ca.root))
        if ca and ca.root:
            self.root.value.show_text(ca.subject)
            verdict, status = ca.root_status(now)
            self.root_status.show_status(verdict.value, translate(status))
            text = tr("None")
            if ca.crl:
                text = tr("Number {number}, in {file}")
                text = text.format(number=ca.crl.number, file=ca.crl.path.name)
            self.crl.value.show_text(text)
            verdict, status = ca.crl_status(now)
            self.crl_status.show_status(verdict.value, translate(status))
            is_due = verdict is not Verdict.GOOD
            set_property(self.publish, "role", "primary" if is_due else "")
            set_property(self.issue, "role", "" if is_due else "primary")
            if tuple(self.issued.model.rows) != ca.issued:  # keeps the selection
                self.issued.show_rows(ca.issued)
            elif not ca.issued:
                self.issued.show_rows(())
        self._render_actions()

    def _render_actions(self) -> None:
        is_logged_in, row = (
            isinstance(self._context.state, LoggedIn),
            self.issued.view.current(),
        )
        text = tr("To create, issue or revoke certificates, log in as a user of the CA's key.")
        self.login.tell("" if is_logged_in or self.ca is None else text)
        for action in (self.create_root, self.issue, self.publish):
            action.setEnabled(is_logged_in)
        has_rows = bool(self.ca and self.ca.issued)
        self.revoke.setVisible(has_rows)
        self.revoke.setEnabled(is_logged_in and row is not None)
        self._hint.tell(
            tr("Select a certificate to revoke it.") if has_rows and not row else ""
        )
