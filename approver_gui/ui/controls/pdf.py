# SPDX-License-Identifier: Apache-2.0
"""Create a PDF file in memory."""

from collections.abc import Callable

from PySide6.QtCore import QBuffer, QIODevice
from PySide6.QtGui import QPdfWriter


def painted_pdf(title: str, paint: Callable[[QPdfWriter], None]) -> bytes:
    buffer = QBuffer()
    buffer.open(QIODevice.OpenModeFlag.WriteOnly)
    writer = QPdfWriter(buffer)
    writer.setTitle(title)
    writer.setCreator("Approver GUI")
    paint(writer)
    del writer  # the PDF is complete only once the writer is destroyed
    return bytes(buffer.data().data())
