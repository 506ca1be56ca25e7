# SPDX-License-Identifier: Apache-2.0
"""The cluster's name and colour, as shown in every window and dialog."""

from collections.abc import Callable
from dataclasses import dataclass

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QColor, QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from approver_gui.ui.controls.layouts import hbox
from approver_gui.ui.controls.widgets import Label

STRIPE = 5
PATCH = 14
_GREY_SATURATION = 0.1


@dataclass(frozen=True, slots=True)
class ClusterBadge:
    """The label and colour that identify a window's cluster.

    ``colour`` returns the colour for the current scheme.
    """

    text: str
    colour: Callable[[], str]

    @property
    def has_stripe(self) -> bool:
        """Whether the window shows a stripe. A grey one would look like a rendering error."""
        return QColor(self.colour()).hsvSaturationF() > _GREY_SATURATION


class ColourStripe(QWidget):
    """A stripe in a badge's colour, or a swatch if a size is given."""

    def __init__(self, size: QSize | None = None) -> None:
        super().__init__()
        self._colour: Callable[[], str] | None = None
        if size is None:
            self.setFixedHeight(STRIPE)
            self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        else:
            self.setFixedSize(size)

    def show_colour(self, colour: Callable[[], str]) -> None:
        self._colour = colour
        self.update()

    def paintEvent(self, event: QPaintEvent) -> None:
        if self._colour is not None:
            with QPainter(self) as painter:
                painter.fillRect(event.rect(), QColor(self._colour()))


class ClusterBadgeLabel(QWidget):
    """A cluster badge shown as a colour swatch followed by its label."""

    def __init__(self, badge: ClusterBadge) -> None:
        super().__init__()
        patch = ColourStripe(QSize(PATCH, PATCH))
        patch.show_colour(badge.colour)
        self.message_label = Label(badge.text, role="strong", wrap=True)
        line = hbox(patch, self.message_label, grows=1)
        line.setAlignment(patch, Qt.AlignmentFlag.AlignVCenter)
        self.setLayout(line)


def badge_of_window(parent: QWidget | None) -> ClusterBadge | None:
    while parent is not None:
        badge = getattr(parent.window(), "badge", None)
        if isinstance(badge, ClusterBadge):
            return badge
        parent = parent.window().parentWidget()
    return None
