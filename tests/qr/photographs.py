# SPDX-License-Identifier: Apache-2.0
"""Simulates laptop camera photos of a screen: skewed, blurred, noisy JPEGs."""

from random import Random

from PySide6.QtCore import QBuffer, QIODevice, QPointF, QSize, Qt
from PySide6.QtGui import QColor, QImage, QPainter, QPolygonF, QTransform

from approver_gui.qr.pictures import ImageScanner

WIDTH, HEIGHT, QUALITY = 1280, 720, 60
BLUR, NOISE = 0.5, 0.12
"""The scale factor used to blur the image, and the opacity of the noise."""
CORNERS = ((0, 0), (1, 0), (1, 1), (0, 1))


def photograph(screen: QImage, dice: Random) -> bytes:
    """Return a simulated hand-held photo of a screen."""
    size = screen.size().scaled(HEIGHT - 80, HEIGHT - 80, Qt.AspectRatioMode.KeepAspectRatio)
    left, top = (WIDTH - size.width()) / 2, (HEIGHT - size.height()) / 2
    skewed_corners = [
        QPointF(
            left + x * size.width() + dice.uniform(-25, 25),
            top + y * size.height() + dice.uniform(-25, 25),
        )
        for x, y in CORNERS
    ]
    whole = [QPointF(x * screen.width(), y * screen.height()) for x, y in CORNERS]
    askew = QTransform()
    assert QTransform.quadToQuad(QPolygonF(whole), QPolygonF(skewed_corners), askew)
    taken = QImage(WIDTH, HEIGHT, QImage.Format.Format_RGB32)
    taken.fill(QColor(60, 60, 60))
    painter = QPainter(taken)
    painter.setRenderHint(QPainter.RenderHint.SmoothPixmapTransform)
    painter.setTransform(askew)
    painter.drawImage(0, 0, screen)
    painter.end()
    smooth = Qt.TransformationMode.SmoothTransformation
    ratio = Qt.AspectRatioMode.IgnoreAspectRatio
    taken = taken.scaled(QSize(int(WIDTH * BLUR), int(HEIGHT * BLUR)), ratio, smooth)
    taken = taken.scaled(QSize(WIDTH, HEIGHT), ratio, smooth)
    grain = QImage(
        dice.randbytes(WIDTH * HEIGHT), WIDTH, HEIGHT, WIDTH, QImage.Format.Format_Grayscale8
    )
    painter = QPainter(taken)
    painter.setOpacity(NOISE)
    painter.drawImage(0, 0, grain)
    painter.end()
    buffer = QBuffer()
    buffer.open(QIODevice.OpenModeFlag.WriteOnly)
    assert taken.save(buffer, "JPEG", QUALITY)
    return bytes(buffer.data().data())


def read_picture(untrusted: bytes) -> tuple[str, ...]:
    """Return the texts of the QR codes in a single image."""
    with ImageScanner() as scanner:
        return scanner.scan(untrusted)
