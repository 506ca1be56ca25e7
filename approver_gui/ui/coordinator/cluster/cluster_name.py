# SPDX-License-Identifier: Apache-2.0
"""A cluster's name, purpose and colour, and the dialog that changes them."""

from collections.abc import Callable

from PySide6.QtCore import QSize
from PySide6.QtGui import QColor, QIcon, QPixmap
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.flows.cluster.cluster_identity import (
    MAX_NAME_CHARACTERS,
    USUAL_COLOUR,
    ClusterPurpose,
    Colour,
    KnownCluster,
)
from approver_gui.ui.controls.cluster_badge import ClusterBadge
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.theme import colours, tr, translate

_SHADES = {
    Colour.RED: ("#c62828", "#ff7b72"),
    Colour.ORANGE: ("#c25e00", "#ffab5e"),
    Colour.GREEN: ("#2e7d32", "#7fce83"),
    Colour.TEAL: ("#00796b", "#5fd0c0"),
    Colour.BLUE: ("#1f5fc4", "#82b1ff"),
    Colour.VIOLET: ("#7b3fb5", "#cfa3ff"),
    Colour.GREY: ("#6b6b70", "#a8aab0"),
}
"""The shades of each cluster colour in the light and dark themes."""
SAMPLE = 14


def shade(colour: Colour) -> Callable[[], str]:
    """Return a function that gives a cluster's colour in the current theme."""
    return lambda: _SHADES[colour][colours().scheme == "dark"]


def swatch(colour: Colour) -> QIcon:
    sample = QPixmap(QSize(SAMPLE, SAMPLE))
    sample.fill(QColor(shade(colour)()))
    return QIcon(sample)


def with_purpose(cluster: KnownCluster, name: str, purpose: str) -> str:
    """Join a cluster's name and purpose, leaving out a name that only repeats the purpose."""
    repeats = (cluster.purpose.value, purpose.partition(",")[0].casefold())
    return purpose if name.casefold() in repeats else f"{name} \u00b7 {purpose}"


def label_of(cluster: KnownCluster) -> str:
    return with_purpose(cluster, translate(cluster.label()), translate(cluster.purpose.label()))


def badge_of(cluster: KnownCluster) -> ClusterBadge:
    return ClusterBadge(label_of(cluster), shade(cluster.colour))


class ClusterNameDialog(TaskDialog):
    """A dialog for setting a cluster's local name, purpose and colour."""

    def __init__(self, cluster: KnownCluster, parent: QWidget | None) -> None:
        super().__init__(tr("Name this cluster"), tr("Save name and colour"), parent)
        self._before = (cluster.name, cluster.colour, cluster.purpose)
        text = tr(
            "The name and colour appear on every page and in every report, so that you do"
            " not confuse one cluster with another."
        )
        self.note(text)
        self.name = self.field(
            tr("Name"), QLineEdit(cluster.name, maxLength=MAX_NAME_CHARACTERS)
        )
        self.purpose = self.field(tr("Purpose"), ComboBox())
        self.purpose.offer(
            [(purpose, translate(purpose.label())) for purpose in ClusterPurpose]
        )
        self.purpose.choose(cluster.purpose)
        self.colour = self.field(tr("Colour"), ComboBox())
        self.colour.offer([(colour, translate(colour.label())) for colour in Colour])
        self.colour.choose(cluster.colour)
        for at, colour in enumerate(Colour):
            self.colour.setItemIcon(at, swatch(colour))
        self.purpose.currentIndexChanged.connect(lambda _at: self._on_purpose())
        self.colour.currentIndexChanged.connect(lambda _at: self.refresh())

    def _on_purpose(self) -> None:
        _name, _colour, purpose = self.entered_values()
        self.colour.choose(USUAL_COLOUR[purpose])
        self.refresh()

    def entered_values(self) -> tuple[str, Colour, ClusterPurpose]:
        purpose = ClusterPurpose(str(self.purpose.current_value()))
        return self.name.text(), Colour(str(self.colour.current_value())), purpose

    def missing_input(self) -> str:
        if not self.name.text().strip():
            return tr("Enter a name.")
        is_same = self.entered_values() == self._before
        return tr("Change the name, the purpose or the colour.") if is_same else ""
