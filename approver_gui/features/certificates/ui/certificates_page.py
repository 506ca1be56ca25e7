# SPDX-License-Identifier: Apache-2.0
"""The Certificates page, which shows a root CA's folder and starts its operations."""

from collections.abc import Callable
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtGui import QResizeEvent, QShowEvent

from approver_gui.errors import ApproverError
from approver_gui.features.certificates import root_ca
from approver_gui.features.certificates.issued_certificates import (
    CertificateReceipt,
    ExportFormat,
    export_certificate,
    find_receipt,
)
from approver_gui.features.certificates.pki.ca_folder import CertificateDetails, details_of
from approver_gui.features.certificates.root_ca import CaFolder, IssuedRow
from approver_gui.features.certificates.ui.certificate_dialogs import (
    CreateRootDialog,
    IssueCertificateDialog,
    OrderDialog,
    PublishCrlDialog,
)
from approver_gui.features.certificates.ui.certificate_view import (
    CertificateCard,
    CertificateDialog,
    CertificateList,
)
from approver_gui.features.evidence.ui.receipt_dialog import OpenedReceipt, ReceiptDialog
from approver_gui.flows.approving.draft_titles import title_in_name
from approver_gui.flows.ceremony.batch import Execution
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.ceremony.past_rosters import RosterHistory
from approver_gui.flows.cluster.roster_errors import MissingRosterError
from approver_gui.flows.user_files import write_file
from approver_gui.keys.team.roster import Roster
from approver_gui.payloads.preview import PayloadPreview
from approver_gui.payloads.readers import build_preview
from approver_gui.signing.checks import Verdict
from approver_gui.text import say
from approver_gui.ui.controls.blocks import GAP, PAGE_MARGIN, SIDE_SHARE, SIDE_WIDTH, Surface
from approver_gui.ui.controls.dialogs import ask_folder, ask_new_file
from approver_gui.ui.controls.layouts import FlowLayout, hbox, vbox, widget_of
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from approver_gui.ui.controls.theme import tr, translate, window_text
from approver_gui.ui.controls.widgets import ElidedLabel, Label, button, plain_tip, set_property
from approver_gui.ui.coordinator.context import CoordinatorContext
from approver_gui.ui.shell.window import Page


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
        self.message_bar = MessageBar()
        self.news = MessageBar()
        self._receipt: CertificateReceipt | None = None
        self._shown: tuple[IssuedRow, ...] = ()
        self.root = Label(role="muted", wrap=True)
        self.view_root = button(tr("View root"), self._on_view_root)
        self.refresh = button(tr("Refresh"), self.reload)
        self.change = button(tr("Change folder..."), self._on_choose)
        self.issue = button(tr("Issue certificate..."), self._on_issue, role="primary")
        show = button(tr("Show operations"), self.requests_asked.emit)
        self.under_review = MessagePanel("note", buttons=(show,))
        log_in = button(tr("Log in..."), self.login_asked.emit)
        self.login = MessagePanel("note", buttons=(log_in,))
        self.root_warning = MessagePanel("doubt")
        self.lost_revocations = MessagePanel("stop")
        actions = (self.change, self.refresh, self.view_root, self.issue)
        title = FlowLayout(Label(tr("Certificates"), role="headline"), *actions, apart=4)
        self._build_start()
        self._build_record()
        notices = (
            self.message_bar,
            self.news,
            self.root_warning,
            self.login,
            self.under_review,
        )
        parts = (vbox(None, title, self.root, spacing=0), *notices, self._start, self._record)
        layout = vbox(None, *parts, None, spacing=12, margin=PAGE_MARGIN)
        layout.setStretchFactor(self._record, 10_000)
        vbox(self, ScrollArea(layout))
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
        self.publish = button(tr("Publish CRL..."), self._on_publish)
        self.export_crl = button(
            tr("Export CRL..."), lambda: self.reload(self._export_crl), role="link"
        )
        self.crl = MessagePanel("note", buttons=(self.publish,))
        self._path = ElidedLabel(role="small")
        change = button(tr("Change..."), self._on_choose, role="link")
        change.setAccessibleName(tr("Change folder..."))
        self.issued = CertificateList(self._path, change, self.export_crl)
        self.issued.bar.report_to(self.status_changed, self.message_bar)
        self.issued.selection_changed.connect(self._on_selection)
        self.issued.view.activated.connect(lambda _index: self._on_view())
        self.card = CertificateCard()
        self.revoke = self.card.revoke
        self.revoke.clicked.connect(self._on_revoke)
        self.card.view.clicked.connect(self._on_view)
        self.card.receipt.clicked.connect(self._on_receipt)
        self.card.export_asked.connect(self._on_export)
        self.card.setFixedWidth(scaled(SIDE_WIDTH))
        left = vbox(None, self.lost_revocations, self.crl, self.issued, spacing=12, grows=2)
        self._record = widget_of(hbox(left, self.card, spacing=GAP, grows=0))

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        share = max(int(self.width() * SIDE_SHARE), self.card.minimumSizeHint().width())
        wanted = max(scaled(SIDE_WIDTH), self.width() // 4, self.card.width_for_buttons())
        self.card.setFixedWidth(min(wanted, share))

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
        self._clear_news()
        self._render()
        self.reload()

    def reload(self, then: Callable[[CaFolder], None] | None = None) -> None:
        """Read the folder and the open requests again, then call ``then`` on success."""
        context = self._context
        folder = self.folder
        if folder is None:
            return
        store = context.reviews.store
        state = context.state
        now = context.clock()

        def show(ca: CaFolder | None, error: ApproverError | None = None) -> None:
            if folder != self.folder:
                return
            self.ca = ca
            self.message_bar.add_error(error, "folder")
            self._render()
            if ca and then:
                then(ca)

        context.worker.run(
            lambda: root_ca.read_folder(folder, root_ca.open_drafts(store, state, now), now),
            show,
            partial(show, None),
        )

    def file_artefact(self, execution: Execution) -> None:
        """Save a finished certificate or CRL, if it belongs in a remembered CA's folder."""
        context = self._context
        folders = tuple(map(Path, context.settings.ca_folders))

        def done(path: Path | None) -> None:
            if path:
                self.news.add_done(tr("Saved to {path}").format(path=path), cause="filed")
                self.filed.emit(execution.id, path)
                self.reload()

        job = partial(
            root_ca.file_artefact, execution, folders, context.journal, context.signature_store
        )
        context.worker.run(job, done, context.error_occurred.emit)

    def _clear_news(self) -> None:
        for bar in (self.news, self.message_bar):
            bar.show_error(None)
        self.news.add_error(None, "filed")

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
                self._clear_news()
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
        selected = self.issued.selected

        def create(ca: CaFolder) -> OrderDialog:
            current = {row.serial: row for row in ca.issued}
            rows = (current.get(row.serial, row) for row in selected)
            return PublishCrlDialog(self._context, ca, self, *rows)

        if selected:
            self._open(create)

    # --- The selected certificate ---

    def _on_selection(self) -> None:
        rows = self.issued.selected
        if rows != self._shown or not rows:
            self._shown = rows
            self._receipt = None
            self.card.show_rows(rows)
            self.card.show_receipt(None, tr("Checking the receipt..."))
            self._find_receipt()
        self._render_actions()

    def _find_receipt(self) -> None:
        rows = self._shown
        roster_file = self._context.roster_file
        journal = self._context.journal
        if len(rows) != 1 or (details := rows[0].details) is None:
            return

        def find() -> CertificateReceipt | None:
            if rows is not self._shown:  # the user only passed over this row
                return None
            history = RosterHistory(self._context.places)
            try:
                return find_receipt(rows[0].path, details, roster_file.load(), journal, history)
            except MissingRosterError:  # The roster of the receipt's time is enough.
                receipt = find_receipt(rows[0].path, details, Roster(), journal, history)
                if receipt and not receipt.roster.members:
                    raise
                return receipt

        def show(receipt: CertificateReceipt | None, absence: str = "") -> None:
            if rows is self._shown:
                self._receipt = receipt
                text = absence or tr("Unknown. The folder has no receipt for this certificate.")
                self.card.show_receipt(receipt, text)

        def failed(error: ApproverError) -> None:
            show(None, tr("Not verified: {reason}").format(reason=translate(error.detail)))

        self._context.worker.run(find, show, failed)

    def _on_receipt(self) -> None:
        if receipt := self._receipt:
            title = say("Certificate for {name}").format(name=self._shown[0].name)
            opened = OpenedReceipt(
                receipt.path.name,
                receipt.receipt,
                receipt.result,
                title,
                receipt.payload,
                receipt.quorum,
                receipt.roster_note,
            )
            ReceiptDialog(opened, receipt.roster, self._context.worker, self).open()

    def _on_view(self) -> None:
        if len(self._shown) == 1 and (row := self._shown[0]).details:
            self._view(row.name, row.details, row.path.stem)

    def _on_view_root(self) -> None:
        if self.ca and self.ca.root:
            details = details_of(self.ca.root.certificate)
            self._view(details.common_name or self.ca.subject, details, self.ca.root.path.stem)

    def _view(self, name: str, details: CertificateDetails, stem: str) -> None:
        def show(preview: PayloadPreview) -> None:
            if any(dialog.isVisible() for dialog in self.findChildren(CertificateDialog)):
                return  # after a double click
            dialog = CertificateDialog(name, preview, self)

            def export(_values: object) -> None:
                dialog.succeed()
                self._export(details, stem, ExportFormat.PEM)

            dialog.open_for(export)

        self._context.worker.run(
            partial(build_preview, details.der), show, self.message_bar.fail
        )

    def _on_export(self, export_format: ExportFormat) -> None:
        if len(self._shown) == 1 and (row := self._shown[0]).details:
            self._export(row.details, row.path.stem, export_format)

    def _export(
        self, details: CertificateDetails, stem: str, export_format: ExportFormat
    ) -> None:
        root = self.ca.root if self.ca else None
        path = ask_new_file(self, tr("Export the certificate"), stem + export_format.ending)
        if root and path:
            self._save(path, partial(export_certificate, details, root, export_format, path))

    def _export_crl(self, ca: CaFolder) -> None:
        """Save the newest CRL as DER, which RFC 5280 4.2.1.13 requires at its URL."""
        if ca.crl and (path := ask_new_file(self, tr("Export the CRL as DER"), "root.crl")):
            advice = tr(
                "Publish this file under the name in your certificates' CRL URL, such as"
                " root.crl. It must replace any earlier CRL there."
            )
            self._save(path, partial(write_file, path, ca.crl.der), advice)

    def _save(self, path: Path, write: Callable[[], object], advice: str = "") -> None:
        self._clear_news()
        self._context.worker.run(
            write,
            lambda _none: self.news.show_done(tr("Saved to {path}").format(path=path), advice),
            self.message_bar.fail,
        )

    # --- Rendering ---

    def _render(self) -> None:
        ca = self.ca
        folder = self.folder
        has_root = bool(ca and ca.root)
        needs_root = ca is not None and ca.root is None
        self.refresh.setVisible(folder is not None)
        self.change.setVisible(folder is not None and not has_root)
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
        titles = (title_in_name(name) or name for name in (ca.under_review if ca else ()))
        names = ", ".join(map(translate, titles))
        self.under_review.show_or_hide(
            names and tr("Under review: {names}").format(names=names)
        )
        for part in (self._record, self.issue, self.view_root):
            part.setVisible(has_root)
        self.root.show_or_hide(str(folder or ""))
        self.root_warning.show_or_hide("")
        if ca and ca.root:
            self._render_root(ca, details_of(ca.root.certificate).common_name or ca.subject)
            self._render_crl(ca)
            self._path.show_text(tr("Saved in the folder {path}").format(path=ca.path.name))
            self._path.setToolTip(plain_tip(window_text(str(ca.path))))
            self.card.setVisible(bool(ca.issued))
            before = self._shown
            self.issued.show_rows(ca.issued)
            if before is self._shown:  # the receipt or the roster may have changed
                self._find_receipt()
        self._render_actions()

    def _render_root(self, ca: CaFolder, name: str) -> None:
        state = self._context.state
        key = (
            state.cluster_state.key_display_name(found)
            if isinstance(state, LoggedIn)
            and (found := root_ca.remembered_key(ca, state.cluster_state))
            else None
        )
        verdict, status = ca.root_status(self._context.clock())
        parts = (name, translate(key), translate(status))
        self.root.show_or_hide(" \u00b7 ".join(filter(None, parts)))
        if verdict is not Verdict.GOOD:
            self.root_warning.show_or_hide(
                translate(status), verdict.value, tr("Root certificate")
            )

    def _render_crl(self, ca: CaFolder) -> None:
        verdict, status = ca.crl_status(self._context.clock())
        is_due = verdict is not Verdict.GOOD
        caption = tr("No CRL yet")
        text = translate(status)
        if ca.crl:
            is_current = not (is_due or ca.warnings)
            caption = tr("CRL {number} is current") if is_current else tr("CRL {number}")
            caption = caption.format(number=ca.crl.number)
            few = {
                0: tr("{file} lists no revoked certificates."),
                1: tr("{file} lists 1 revoked certificate."),
            }
            entries = few.get(ca.crl.entries, tr("{file} lists {count} revoked certificates."))
            entries = entries.format(file=ca.crl.path.name, count=ca.crl.entries)
            text = f"{entries} {text.removesuffix('.')}."
        elif ca.warnings:
            caption = tr("No usable CRL")
            text = tr("Correct the folder before you publish a CRL.")
        self.crl.show_or_hide(text, verdict.value, caption)
        self.export_crl.setVisible(ca.crl is not None)
        lost = "\n".join(map(translate, ca.warnings))
        self.lost_revocations.show_or_hide(lost, "stop", tr("Revocations may be missing"))
        if not is_due:
            self.crl.set_kind("read")
        is_next_step = is_due and (ca.crl is not None or not ca.warnings)
        set_property(self.publish, "role", "primary" if is_next_step else "")
        set_property(self.issue, "role", "" if is_due else "primary")

    def _render_actions(self) -> None:
        is_logged_in = isinstance(self._context.state, LoggedIn)
        text = tr("To create, issue or revoke certificates, log in as a user of the CA's key.")
        offers_login = not (is_logged_in or self._context.is_session_lost)
        self.login.show_or_hide(text if offers_login and self.ca is not None else "")
        for action in (self.create_root, self.issue, self.publish):
            action.setEnabled(is_logged_in)
        self.revoke.setEnabled(is_logged_in and bool(self._shown))
        self.revoke.setToolTip(
            tr("To revoke several in one CRL, select them with Ctrl or Shift.")
        )
