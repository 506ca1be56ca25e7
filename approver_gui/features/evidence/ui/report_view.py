# SPDX-License-Identifier: Apache-2.0
"""The view that shows, saves and prints a report."""

from functools import partial

from PySide6.QtCore import QMarginsF, QRectF, QSizeF, Qt, QUrl, Signal
from PySide6.QtGui import (
    QPageLayout,
    QPageSize,
    QPainter,
    QPdfWriter,
    QTextDocument,
)
from PySide6.QtPrintSupport import QPrintDialog, QPrinter
from PySide6.QtWidgets import QWidget

from approver_gui.features.evidence.hsm_log import save_report
from approver_gui.features.evidence.report import Report
from approver_gui.features.evidence.report_html import report_html as page_of
from approver_gui.ui.controls.dialogs import (
    ask_new_file,
)
from approver_gui.ui.controls.layouts import vbox
from approver_gui.ui.controls.page_stack import WrappingBrowser
from approver_gui.ui.controls.panels import MessageBar
from approver_gui.ui.controls.pdf import painted_pdf
from approver_gui.ui.controls.theme import language_of, paper_font, tr, translate
from approver_gui.ui.controls.widgets import set_property
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.context import CoordinatorContext

MARGIN_MM = 10.0
"""The page margin, which lets a ceremony with a few approvals fit on one page."""


class ReportView(QWidget):
    """A print preview of a report.

    The ``status_changed`` signal carries messages for the status bar. Errors go to
    ``error_bar``, because a report can be saved while it is not shown.
    """

    status_changed = Signal(str)

    def __init__(
        self, worker: Worker, context: CoordinatorContext, error_bar: MessageBar
    ) -> None:
        super().__init__()
        self._worker = worker
        self._context = context
        self._ceremony_id = self._title = self._kind = ""
        self.paper = ReportBrowser()
        self._error_bar = error_bar
        vbox(self, self.paper)

    def show_report(self, report: Report, ceremony_id: str, kind: str = "operation") -> None:
        """Show a report. ``kind`` and ``ceremony_id`` make up the proposed file name."""
        self._kind = kind
        place = (
            self.paper.verticalScrollBar().value() if ceremony_id == self._ceremony_id else 0
        )
        if self.paper.show_report(report, self._context.settings.language):
            self._ceremony_id, self._title = ceremony_id, translate(report.title)
            self.paper.verticalScrollBar().setValue(place)
            self.paper.setAccessibleName(self._title)

    def save(self, suffix: str) -> None:
        html = self.paper.source_html
        data = as_pdf(html, self._title) if suffix == "pdf" else html.encode()
        ceremony_id = self._ceremony_id
        name = f"{self._kind}-{self._ceremony_id}.{suffix}"
        if path := ask_new_file(self, tr("Save report"), name):
            save = partial(save_report, data, path, ceremony_id, self._context.journal)
            message = tr("Saved to {path}").format(path=path)
            self._error_bar.show_error(None)
            self._worker.run(
                save,
                lambda _none: self.status_changed.emit(message),
                self._error_bar.show_error,
            )

    def print_report(self) -> None:
        printer = QPrinter(QPrinter.PrinterMode.HighResolution)
        _lay_out(printer)
        printer.setDocName(self._title)
        dialog = QPrintDialog(printer, self)
        dialog.setWindowTitle(tr("Print report"))
        html = self.paper.source_html
        title = self._title
        dialog.accepted.connect(lambda: _paint(html, title, printer))
        dialog.finished.connect(dialog.deleteLater)
        dialog.setModal(True)
        dialog.show()


class ReportBrowser(WrappingBrowser):
    """An HTML viewer that never follows links or loads external resources."""

    def __init__(self) -> None:
        super().__init__()
        set_property(self, "paper", value=True)
        self.source_html = ""  # the original HTML, which is also what is saved

    def show_report(self, report: Report, language: str) -> bool:
        """Show a report and return whether it differs from the previous one."""
        before, self.source_html = self.source_html, page_of(report, tr, language_of(language))
        if self.source_html != before:
            self.setHtml(self.source_html)
            self.setAccessibleDescription(
                f"{translate(report.what)} {translate(report.outcome)}"
            )
        return self.source_html != before

    def loadResource(self, _kind: int, _name: QUrl | str) -> None:
        """Refuse to load any resource, because reports are self-contained."""


def as_pdf(html: str, title: str) -> bytes:
    def paint(writer: QPdfWriter) -> None:
        _lay_out(writer)
        _paint(html, title, writer)

    return painted_pdf(title, paint)


def _lay_out(device: QPdfWriter | QPrinter) -> None:
    device.setPageSize(QPageSize(QPageSize.PageSizeId.A4))
    device.setPageMargins(QMarginsF(*[MARGIN_MM] * 4), QPageLayout.Unit.Millimeter)


def _paint(html: str, title: str, device: QPdfWriter | QPrinter) -> None:
    """Paint all pages, each with the title and page number in its footer."""
    document = QTextDocument()
    document.setDefaultFont(paper_font())
    document.setHtml(html)
    document.setDocumentMargin(0)
    document.documentLayout().setPaintDevice(device)
    painter = QPainter(device)
    painter.setFont(document.defaultFont())
    whole = QRectF(device.pageLayout().paintRectPixels(device.resolution()))
    width = whole.width()
    height = whole.height() - 2 * painter.fontMetrics().height()
    document.setPageSize(QSizeF(width, height))
    pages = document.pageCount()
    for page in range(pages):
        if page:
            device.newPage()
        painter.save()
        painter.translate(0, -page * height)
        document.drawContents(painter, QRectF(0, page * height, width, height))
        painter.restore()
        template = tr("{title}, page {page} of {pages}")
        below = QRectF(0, height, width, whole.height() - height)
        place = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignBottom
        painter.drawText(below, place, template.format(title=title, page=page + 1, pages=pages))
    painter.end()
