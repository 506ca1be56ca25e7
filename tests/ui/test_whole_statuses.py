# SPDX-License-Identifier: Apache-2.0
"""Tests that long statuses in lists and tables are shown in full."""

from datetime import UTC, datetime
from pathlib import Path

import pytest
from PySide6.QtCore import QModelIndex, Qt
from PySide6.QtWidgets import QAbstractItemView, QApplication, QStyle, QStyleOptionViewItem

from approver_gui.signing.checks import Verdict
from approver_gui.text import say
from approver_gui.ui.controls.fields import SideList
from approver_gui.ui.controls.theme import mark
from tests.ui.approver.requests import send_request

STATUS = "Signiert, danach von einer genehmigenden Person abgelehnt, noch 09:59 Minuten"


def is_whole(view: QAbstractItemView, index: QModelIndex) -> bool:
    """Return whether a cell's text fits the space in which the style draws it."""
    QApplication.processEvents()
    option = QStyleOptionViewItem()
    view.initViewItemOption(option)
    view.itemDelegate().initStyleOption(option, index)
    option.rect = view.visualRect(index)
    space = view.style().subElementRect(QStyle.SubElement.SE_ItemViewItemText, option, view)
    margin = view.style().pixelMetric(QStyle.PixelMetric.PM_FocusFrameHMargin) + 1
    space.adjust(margin, 0, -margin, 0)
    flags = Qt.TextFlag.TextWordWrap if view.wordWrap() else 0
    needed = view.fontMetrics().boundingRect(space, flags, index.data())
    return needed.width() <= space.width() and needed.height() <= space.height()


def test_side_list_shows_the_whole_status_and_the_id(show):
    view = show(SideList("Operations", lambda _at: None))
    view.addItem(f"payment.xml\n{STATUS}\nOP-1234")
    view.item(0).setIcon(mark(Verdict.STOP))
    for width in range(150, 300, 3):
        view.resize(width, 400)
        view.doItemsLayout()
        assert is_whole(view, view.model().index(0, 0)), width
        assert view.visualItemRect(view.item(0)).width() <= width


@pytest.mark.long
def test_batch_shows_the_whole_stop_of_a_late_file(german, approver):
    approver.window.resize(1024, 570)
    names = [f"salaries-of-the-subsidiaries-in-march-{number:02}" for number in range(26)]
    paths = [send_request(approver, name) for name in names]
    for name in names:
        (approver.drive / f"{name}.txt").write_bytes(b"changed")
    approver.open_files(*paths)
    table = approver.page.batch_steps.view.table
    assert table.isVisible()
    assert table.rowHeight(25) >= 2 * table.fontMetrics().height()
    assert all(is_whole(table, table.rows.index(at, 2)) for at in range(len(names)))


@pytest.mark.linux_only("the coordinator requires Linux")
def test_certificate_list_shortens_the_name_before_the_status(german, show):
    from approver_gui.features.certificates.root_ca import IssuedRow
    from approver_gui.features.certificates.ui.certificate_view import CertificateList

    day = datetime(2030, 1, 1, tzinfo=UTC)
    status = say("Not valid until {time}").format(time=day)
    name = "issuing-ca.production.eu-central-1.example.com"
    row = IssuedRow(
        Path("a.crt"), name, "1", say("End entity"), day, False, Verdict.STOP, status
    )
    listed = show(CertificateList())
    listed.resize(600, 300)
    listed.show_rows([row])
    assert all(is_whole(listed.view, listed.view.rows.index(0, at)) for at in (2, 3))
