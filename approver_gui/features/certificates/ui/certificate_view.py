# SPDX-License-Identifier: Apache-2.0
"""The list of a CA's certificates, the card for the selected ones, and the full view."""

import hashlib
from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QItemSelectionModel, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QButtonGroup, QMenu, QPushButton, QSizePolicy, QWidget

from approver_gui.features.certificates import root_ca
from approver_gui.features.certificates.issued_certificates import (
    CertificateReceipt,
    ExportFormat,
)
from approver_gui.features.certificates.root_ca import IssuedRow
from approver_gui.payloads.preview import PayloadPreview
from approver_gui.signing.checks import Verdict
from approver_gui.text import grouped_hex
from approver_gui.ui.controls.blocks import (
    GAP,
    CaptionedValue,
    Disclosure,
    Rule,
    StatusLine,
    Surface,
    icon_button,
)
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.layouts import FlowLayout, hbox, vbox, widget_of
from approver_gui.ui.controls.page_stack import ScrollArea, maximum_window_size, scaled
from approver_gui.ui.controls.tables import Column, Table, TableToolBar, verdict_column
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Label, button, copy_text, set_property
from approver_gui.ui.payload.sections import SectionsView

_ROW_HEIGHT = 40
_LEAST_HEIGHT = 130
_SEARCH_WIDTH = 170
_MOST_NAMES = 12
_DIALOG_WIDTH = 860


class CertificateList(Surface):
    """The issued certificates, with filters by status and a search field."""

    selection_changed = Signal()

    def __init__(self, *footer: QWidget) -> None:
        super().__init__()
        self._rows: Sequence[IssuedRow] = ()
        self._selected: set[str] = set()  # serial numbers; kept while the rows are replaced
        columns: tuple[Column[IssuedRow], ...] = (
            Column(tr("Name"), lambda row: row.name),
            Column(tr("Kind"), lambda row: translate(row.kind)),
            Column(tr("Expires"), lambda row: root_ca.day_of(row.expiry)),
            verdict_column(
                tr("Status"), lambda row: translate(row.status), lambda row: row.verdict
            ),
            # These columns are only searched and exported.
            Column(tr("Subject"), lambda row: row.subject),
            Column(
                tr("Alternative names"),
                lambda row: " ".join(row.details.names if row.details else ()),
            ),
            Column(tr("Serial number"), lambda row: row.serial),
            Column(tr("File"), lambda row: row.path.name),
        )
        name = tr("Issued certificates")
        self.view = Table(columns, name, row=scaled(_ROW_HEIGHT), one_line=True)
        for column in range(4, len(columns)):
            self.view.hideColumn(column)
        self.view.spare = (1,)
        self.view.whole = (2, 3)
        self.view.setMinimumHeight(scaled(_LEAST_HEIGHT))
        self.view.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)
        self.bar = TableToolBar(self.view, "certificates")
        self.bar.setParent(self)
        self.bar.hide()  # its search field and button are placed separately
        set_property(self.view, "card", value=False)
        self.view.setObjectName("content")
        self.search, self.export = self.bar.filter, self.bar.export_button
        self.search.setPlaceholderText(tr("Search"))
        self.search.setMaximumWidth(scaled(_SEARCH_WIDTH))
        set_property(self.export, "role", "link")
        self._chips = QButtonGroup(self)
        self.all = self._chip()
        self.expiring = self._chip()
        self.revoked = self._chip()
        self._filters: dict[QPushButton, tuple[str, Callable[[IssuedRow], bool]]] = {
            self.all: (tr("All {count}"), lambda _row: True),
            self.expiring: (tr("Expiring {count}"), lambda row: row.verdict is Verdict.DOUBT),
            self.revoked: (tr("Revoked {count}"), lambda row: row.is_revoked),
        }
        self.all.setChecked(True)
        self._nothing = Label(role="muted", wrap=True)
        top = FlowLayout(*self._filters, self.search, apart=1)
        vbox(
            self,
            vbox(None, top, self._nothing, margin=(12, 10, 12, 4)),
            hbox(self.view),  # a layout keeps the minimum height despite the size policy
            Rule(),
            hbox(*footer, self.export, margin=(GAP, 2, 8, 2), grows=0),
            spacing=0,
            margin=1,
            grows=1,
        )
        self.bar.arranged.connect(self._on_arranged)
        self.view.selectionModel().selectionChanged.connect(lambda *_: self._on_selection())

    def _chip(self) -> QPushButton:
        chip = button("", self._filter, role="chip")
        chip.setCheckable(True)
        self._chips.addButton(chip)
        return chip

    @property
    def selected(self) -> tuple[IssuedRow, ...]:
        """The selected rows. Rows that a filter hides are never included."""
        indexes = sorted(index.row() for index in self.view.selectionModel().selectedRows())
        return tuple(self.view.rows.rows[at] for at in indexes)

    def show_rows(self, rows: Sequence[IssuedRow]) -> None:
        if rows and rows == self._rows:
            return
        self._rows = rows
        for chip, (text, matches) in self._filters.items():
            count = sum(map(matches, rows))
            chip.setText(text.format(count=count))
            chip.setVisible(count > 0)
            if chip.isChecked() and not count:
                self.all.setChecked(True)
        self._filter()
        self.view.fit_to(rows)

    def _filter(self) -> None:
        matches = next(test for chip, (_, test) in self._filters.items() if chip.isChecked())
        self.bar.show_rows([row for row in self._rows if matches(row)])

    def _on_arranged(self) -> None:
        rows = self.view.rows.rows
        wanted = self._selected
        self.search.setVisible(bool(self._rows))
        text = tr("No certificate matches the search.")
        if not self._rows:
            text = tr("This root has not issued any certificates yet.")
        self._nothing.show_or_hide("" if rows else text)
        indexes = [at for at, row in enumerate(rows) if row.serial in wanted]
        if rows:
            self.view.choose(indexes[0] if indexes else 0)
        flags = QItemSelectionModel.SelectionFlag
        for at in indexes[1:]:
            index = self.view.rows.index(at, 0)
            self.view.selectionModel().select(index, flags.Select | flags.Rows)
        self._on_selection()

    def _on_selection(self) -> None:
        self._selected = {row.serial for row in self.selected}
        self.selection_changed.emit()


class CertificateCard(Surface):
    """The details and actions of one certificate, or the names of several."""

    export_asked = Signal(object)  # an ExportFormat

    def __init__(self) -> None:
        super().__init__()
        self._pem = b""
        self.title = Label(role="question", wrap=True)
        self.status = StatusLine(wrap=True)
        self.subject = CaptionedValue(tr("Subject"))
        self.names = CaptionedValue(tr("Alternative names"))
        self.kind = CaptionedValue(tr("Kind and public key"))
        self.validity = CaptionedValue(tr("Validity"))
        self.approvers = CaptionedValue(tr("Approved by"))
        self.view = icon_button("more", tr("View certificate"), role="link")
        self.receipt = icon_button("more", tr("Receipt"), role="link")
        self.serial = CaptionedValue(tr("Serial number"))
        self.file = CaptionedValue(tr("File"))
        self.fingerprint = Label(fixed=True)
        caption = Label(tr("SHA-256 fingerprint"), role="small")
        digest = vbox(None, caption, self.fingerprint, spacing=1)
        more = Disclosure(tr("Technical details"), vbox(None, self.serial, digest, self.file))
        links = vbox(None, hbox(self.view, None), hbox(self.receipt, None), more, spacing=0)
        facts = (self.subject, self.names, self.kind, self.validity, self.approvers)
        self._single = widget_of(vbox(None, *facts, None, links))
        self._several = Label(wrap=True)
        self._hint = Label(
            tr("To revoke several in one CRL, select them with Ctrl or Shift."),
            role="small",
            wrap=True,
        )
        self.export = icon_button("file", tr("Export..."), self._open_menu)
        self.formats = QMenu(self)
        for export_format in ExportFormat:
            asked = partial(self.export_asked.emit, export_format)
            self.formats.addAction(translate(export_format.value), asked)
        self.copy = button(tr("Copy"), lambda: copy_text(self._pem.decode(), self.copy))
        self.copy.setToolTip(tr("Copy the certificate as PEM"))
        self.revoke = button(tr("Revoke..."), role="stop")
        content = vbox(None, self._single, self._several, None, self._hint)
        content.setStretch(0, 100)
        area = ScrollArea(content)
        area.setObjectName("content")
        actions = FlowLayout(self.export, self.copy, self.revoke, spacing=6, apart=1)
        heading = vbox(None, self.title, self.status, spacing=2)
        vbox(self, heading, Rule(), area, Rule(), actions, margin=(GAP, 12, GAP, 12), grows=2)

    def width_for_buttons(self) -> int:
        """Return the width at which the buttons fit in one row."""
        buttons = (self.export, self.copy, self.revoke)
        return sum(action.sizeHint().width() + 6 for action in buttons) + 2 * GAP

    def _open_menu(self) -> None:
        self.formats.popup(self.export.mapToGlobal(self.export.rect().bottomLeft()))

    def show_rows(self, rows: Sequence[IssuedRow]) -> None:
        details = rows[0].details if len(rows) == 1 else None
        for widget in (self._single, self.status, self.export, self.copy):
            widget.setVisible(details is not None)
        self._hint.setVisible(not rows)
        self._several.show_or_hide("" if details else "\n".join(row.name for row in rows))
        if details is None:
            title = tr("{count} certificates selected").format(count=len(rows))
            self.title.show_text(title if rows else tr("No certificate selected"))
            return
        (row,), self._pem = rows, details.pem
        start = root_ca.day_of(details.valid_from)
        end = root_ca.day_of(row.expiry)
        self.title.show_text(row.name)
        self.status.show_status(row.verdict.value, translate(row.full_status))
        names = [name.removeprefix("DNS:") for name in details.names[:_MOST_NAMES]]
        if rest := len(details.names) - len(names):
            names.append(tr("and {count} more").format(count=rest))
        for field, value in (
            (self.subject, row.subject),
            (self.names, ", ".join(names)),
            (self.kind, " \u00b7 ".join(filter(None, (translate(row.kind), details.key)))),
            (self.validity, tr("{start} to {end}").format(start=start, end=end)),
            (self.serial, row.serial),
            (self.file, row.path.name),
        ):
            field.value.show_text(value)
            field.setVisible(bool(value))
        self.fingerprint.show_text(grouped_hex(hashlib.sha256(details.der).digest(), 4))

    def show_receipt(self, receipt: CertificateReceipt | None, absence: str) -> None:
        """Show a receipt's verified approvers, or ``absence`` if there is no receipt."""
        text = absence
        if receipt:
            text = ", ".join(receipt.approvers) or tr("Not verified. Open the receipt.")
            if receipt.approvers and receipt.result.verdict is Verdict.DOUBT:
                text = tr("{names}. The receipt has a warning.").format(names=text)
            label = tr("Receipt for {id}").format(id=receipt.operation_id)
            self.receipt.setText(label if receipt.operation_id else tr("Receipt"))
        self.approvers.value.show_text(text)
        self.receipt.setVisible(receipt is not None)


class CertificateDialog(TaskDialog):
    """A dialog that shows every field of a certificate. The caller exports it on request."""

    def __init__(self, name: str, preview: PayloadPreview, parent: QWidget | None) -> None:
        title = tr("Certificate for {name}").format(name=name)
        super().__init__(title, tr("Export..."), parent)
        self.sections = SectionsView()
        self.put_above(self.sections)
        self.sections.show_sections(preview, preview.parts, with_notes=True)
        self.cancel.setText(tr("Close"))

    def showEvent(self, event: QShowEvent) -> None:
        """Widen the dialog, so that a serial number or digest fits on one line."""
        super().showEvent(event)
        width = min(scaled(_DIALOG_WIDTH), maximum_window_size(self).width())
        self.resize(max(width, self.width()), self.height())
