# SPDX-License-Identifier: Apache-2.0
"""The first set-up step, which chooses the cluster.

Also contains the cost meter and the dialogs that create or delete clusters and HSMs in AWS.
"""

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.cluster.port import MODES as MODES_BY_KIND
from approver_gui.cluster.port import NO_LONGER_CREATED, Description, NewCluster
from approver_gui.errors import ApproverError
from approver_gui.flows.cluster_connection import (
    TOOL,
    Connection,
    Embedded,
    Local,
    OverSsh,
    embedded,
    local,
)
from approver_gui.flows.embedded_cluster import HSM_TYPE, ZONE
from approver_gui.flows.setup import by_hand, cost
from approver_gui.flows.setup.cluster import is_at_work
from approver_gui.flows.setup.facts import Facts
from approver_gui.flows.setup.flow import SetupFlow
from approver_gui.flows.setup.steps import SetupStep
from approver_gui.flows.setup.target import (
    AwsChoice,
    ByHandChoice,
    EmbeddedChoice,
    SetupTarget,
    aws,
    choice_by_hand,
)
from approver_gui.ui.coordinator.connect_page import (
    EMBEDDED,
    INDENT,
    ConnectionKindForm,
    SshDestinationField,
)
from approver_gui.ui.coordinator.fields import CommandLines, Fields
from approver_gui.ui.coordinator.setup.dialogs import PriceDialog
from approver_gui.ui.coordinator.setup.step_panel import (
    SetupController,
    SetupDialog,
    StepPanel,
)
from approver_gui.ui.fields import ComboBox
from approver_gui.ui.layouts import hbox, vbox, widget_of
from approver_gui.ui.panels import EdgeFrame
from approver_gui.ui.theme import colours, tr, translate
from approver_gui.ui.widgets import Icon, Label, button, plain_tip
from approver_gui.ui.worker import Timer

if TYPE_CHECKING:
    from datetime import datetime

# --- Choosing the cluster ---

AWS, BY_HAND = 1, 2
HERE, OVER_SSH = range(2)


class TargetForm(ConnectionKindForm):
    """A form for choosing one of three cluster types, with the fields for that type."""

    def __init__(self) -> None:
        super().__init__()
        file = Fields(self.changed.emit, self.entered.emit)
        file.add(
            tr("Cluster file"), self.state_file, hbox(self.state_file, self.choose, self.new)
        )
        self._add(tr("Embedded cluster (for rehearsals, not a real HSM)"), file)
        self.region, self.profile = QLineEdit(placeholderText="eu-central-1"), QLineEdit()
        self.profile.setPlaceholderText(tr("Leave empty to use the default AWS profile"))
        asked = ((tr("Region"), self.region), (tr("Profile"), self.profile))
        self.tool = ToolFields(asked, self.changed.emit, self.entered.emit)
        self._add(tr("AWS cluster, managed through Approver GUI"), self.tool)
        self.cluster = QLineEdit(placeholderText="cluster-abc234")
        self.far_region = QLineEdit(
            placeholderText=tr("Leave empty to use the AWS configuration")
        )
        carried = ((tr("Cluster ID"), self.cluster), (tr("Region"), self.far_region))
        self.far_tool = ToolFields(carried, self.changed.emit, self.entered.emit)
        self._add(tr("AWS cluster, managed manually (you transfer the files)"), self.far_tool)
        self.start()

    def _add(self, label: str, fields: Fields) -> None:
        self.add_way(label, widget_of(vbox(None, fields, margin=(INDENT, 0, 0, 0))))

    def target(self) -> SetupTarget | None:
        with suppress(ValueError):
            if self.ways.checkedId() == AWS:
                plane = aws(self.region.text(), profile=self.profile.text())
                return SetupTarget(plane, self.tool.connection(""))
            if self.ways.checkedId() == BY_HAND:
                chosen = choice_by_hand(self.cluster.text(), self.far_region.text())
                return SetupTarget(chosen, self.far_tool.connection(chosen.cluster_id))
            return SetupTarget(EmbeddedChoice(), embedded(self.state_file.text()))
        return None

    def lacks(self) -> str:
        kind, tools = self.ways.checkedId(), {AWS: self.tool, BY_HAND: self.far_tool}
        if self.target():
            return ""
        if kind in tools and (error := tools[kind].lacks()):
            return error
        return {
            EMBEDDED: tr("Open an embedded cluster file or create a new one."),
            AWS: tr(
                "Enter the region, such as eu-central-1, and the location of cloudhsm-cli."
            ),
            BY_HAND: tr(
                "Enter the cluster ID, such as cluster-abc234, and its region, such as"
                " eu-central-1."
            ),
        }[kind]

    def show_target(self, target: SetupTarget) -> None:
        plane = target.plane
        match plane:
            case EmbeddedChoice():
                self.ways.button(EMBEDDED).setChecked(True)
                if isinstance(target.connection, Embedded):
                    self.state_file.setText(str(target.connection.state_file))
            case AwsChoice():
                self.ways.button(AWS).setChecked(True)
                self.region.setText(plane.region)
                self.profile.setText(plane.profile)
                self.tool.show_connection(target.connection)
            case ByHandChoice():
                self.ways.button(BY_HAND).setChecked(True)
                self.cluster.setText(plane.cluster_id)
                self.far_region.setText(plane.region)
                self.far_tool.show_connection(target.connection)
        self.note_old()


class ToolFields(Fields):
    """Fields that specify whether cloudhsm-cli runs on this computer or over SSH.

    ``before`` contains AWS fields, which are shown above the other fields.
    """

    def __init__(
        self,
        before: Sequence[tuple[str, QLineEdit]],
        changed: Callable[[], None],
        entered: Callable[[], None],
    ) -> None:
        super().__init__(changed, entered)
        for caption, field in before:
            self.add(caption, field)
        places = (tr("On this computer"), tr("On another host, over SSH"))
        self.place = self.add(tr("cloudhsm-cli location"), ComboBox(items=places))
        self.destination = self.add(tr("Destination"), SshDestinationField())
        self.path = self.add(tr("Path to cloudhsm-cli"), QLineEdit(TOOL))
        self.place.currentIndexChanged.connect(lambda _at: self._turn())
        self._turn()

    def _turn(self) -> None:
        self.form.setRowVisible(self.destination, self.place.currentIndex() == OVER_SSH)

    def lacks(self) -> str:
        """Return why the SSH destination is invalid, or "" if it is valid or not needed."""
        is_remote = self.place.currentIndex() == OVER_SSH
        return self.destination.lacks() if is_remote else ""

    def connection(self, cluster_id: str) -> Connection:
        """Return the connection to cloudhsm-cli.

        Raises ValueError if the fields are invalid.
        """
        if self.place.currentIndex() == OVER_SSH:
            return self.destination.way(self.path.text(), cluster_id)
        return local(self.path.text(), cluster_id)

    def show_connection(self, connection: Connection) -> None:
        if isinstance(connection, OverSsh):
            self.place.setCurrentIndex(OVER_SSH)
            self.destination.show_way(connection)
            self.path.setText(connection.tool)
        elif isinstance(connection, Local):
            self.place.setCurrentIndex(HERE)
            self.path.setText(connection.tool)


# --- Cost ---

TICK_MS = 60_000


class CostLine(EdgeFrame):
    """A bar that shows the cluster's cost, hidden until a cluster is chosen.

    It has buttons for setting the price and deleting the cluster.
    """

    reminded = Signal(str)  # the reminder text, or "" if no reminder is due
    tear_down_asked = Signal()

    def __init__(self, acts: SetupController) -> None:
        super().__init__("header")
        self._acts = acts
        self.meter: cost.CostMeter | None = None
        self._seen_at: datetime | None = None
        self._mark = Icon("waiting", self._colour, 14)
        self.words = Label(wrap=True)
        self.price = button(tr("Price..."), lambda: PriceDialog(acts.context, self).open())
        delete = tr("Delete cluster...")
        self.tear_down = button(delete, self.tear_down_asked.emit, role="stop")
        parts = (self._mark, self.words, self.price, self.tear_down)
        vbox(self, hbox(*parts, spacing=12, margin=(20, 8, 24, 8), grows=1))
        self.hide()
        self._timer = Timer(self, TICK_MS, self.read)
        self._timer.start()
        acts.changed.connect(self.read)
        acts.context.settings_changed.connect(self.read)

    def _colour(self) -> str:
        is_running = self.meter is not None and self.meter.running and self.meter.is_real
        return colours().doubt if is_running else colours().muted

    def read(self) -> None:
        facts, context, target = self._acts.facts, self._acts.context, self._acts.target
        if target is None or not facts.cluster_id:
            self._take(None)
            return
        price, now = cost.price_of(context.settings), context.clock()
        known, is_real = (facts.cluster_id, facts.described), not target.is_rehearsal

        def count() -> cost.CostMeter:
            entries = context.journal.find(cluster=facts.cluster_id)
            return cost.read_meter(*known, entries, price, now, is_real=is_real)

        def failed(error: ApproverError) -> None:
            self.words.show_text(translate(error.title))

        context.worker.run(count, self._take, failed)

    def _take(self, meter: cost.CostMeter | None) -> None:
        self.meter = meter
        self.setVisible(meter is not None)
        if meter is None:
            self.reminded.emit("")
            return
        self.words.show_text(translate(meter.words()))
        tip = translate(meter.basis())
        self.words.setToolTip(plain_tip(tip))
        self.setAccessibleName(f"{self.words.text()} {tip}")
        is_counting = meter.is_real and meter.running > 0
        self._mark.draw("doubt" if is_counting else "waiting", self._colour)
        self.tear_down.setVisible(self._acts.facts.described is not None)
        every = self._acts.context.settings.cost_reminder_h
        due = cost.reminder(meter, every, self._seen_at) if meter.is_real else None
        self.reminded.emit(translate(cost.reminder_words(meter)) if due and due.is_due else "")

    def seen(self) -> None:
        """Dismiss the cost reminder until the configured interval has passed again."""
        self._seen_at = self._acts.context.clock()
        self.reminded.emit("")


# --- Creating a cluster or an HSM ---

KIND = "hsm2m.medium"
"""The HSM type for new clusters. AWS does not offer any other type."""


class ClusterDialog(SetupDialog):
    """A dialog for a new cluster's mode and a subnet in each Availability Zone."""

    def __init__(self, acts: SetupController, parent: QWidget | None) -> None:
        super().__init__(acts, tr("Create a cluster?"), tr("Create the cluster"), parent)
        text = tr(
            "An empty cluster is free. Charges start with its first HSM. The mode cannot be"
            " changed later."
        )
        self.note(text)
        text = tr(
            "The HSM type is {kind}. AWS no longer creates clusters of type {old}, but"
            " existing ones keep running."
        )
        self.note(text.format(kind=KIND, old=", ".join(NO_LONGER_CREATED)))
        self.mode = self.field(tr("Mode"), ComboBox(items=[*MODES_BY_KIND[KIND]]))
        self.subnets = QLineEdit(placeholderText="subnet-0a1b2c3d, subnet-4e5f6a7b")
        self.field(tr("Subnets"), self.subnets)

    def wish(self) -> NewCluster:
        subnets = tuple(self.subnets.text().replace(",", " ").split())
        return NewCluster(KIND, subnets, self.mode.currentText())

    def is_complete(self) -> bool:
        return bool(self.wish().subnets)

    def act(self) -> None:
        config = self.wish()
        self.do(lambda flow: flow.create_cluster(config))


class HsmDialog(SetupDialog):
    """A dialog that confirms adding an HSM, because a real HSM incurs charges."""

    def __init__(
        self, acts: SetupController, zone: str, parent: QWidget | None, *, is_real: bool
    ) -> None:
        question = tr("Add an HSM in {zone}?").format(zone=zone)
        super().__init__(acts, question, tr("Add the HSM"), parent)
        self._zone = zone
        text = tr("This HSM is embedded and free. A real HSM is charged by the hour.")
        if is_real:
            text = tr(
                "The HSM is charged by the hour until you delete it. The bar at the top of"
                " this page shows the cluster's cost so far."
            )
        self.note(text)

    def act(self) -> None:
        self.do(lambda flow: flow.create_hsm(self._zone))


# --- Step panel ---


class ClusterPanel(StepPanel):
    """The panel for choosing the cluster.

    On AWS, it also creates the cluster and its first HSM if they do not exist.
    """

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "Rehearse everything on an embedded cluster first. The steps are the same, it"
            " costs nothing, and everything can be re-created."
        )
        super().__init__(SetupStep.CLUSTER, acts, tr("Choose the cluster"), about)
        self._is_choosing = acts.flow is None
        self._clusters: tuple[Description, ...] = ()
        self.target = TargetForm()
        if last := acts.remembered():
            self.target.show_target(last)
        self.target.changed.connect(self.enable)
        self.target.entered.connect(self._press)
        self.chosen = Label(role="strong", wrap=True)
        self.there = Fields(self.enable)
        self.which = self.there.add(tr("Cluster"), ComboBox())
        self.zone = self.there.add(tr("HSM Availability Zone"), ComboBox())
        self.lines = CommandLines()
        self.fill(self.target, self.chosen, self.there, self.lines)
        self.cancel = self.add_button(tr("Cancel"), self._on_cancel)
        self.another = self.add_button(tr("Choose another cluster..."), self._on_another)
        self.again = self.add_button(tr("Refresh"), self._on_refresh)
        self.make = self.add_button(
            tr("Create a cluster..."), lambda: ClusterDialog(self.acts, self).open()
        )
        self.carry = self.add_button(tr("Continue manually"), self._on_by_hand)
        self.carry.hide()
        self.first = self.target.ways.button(0)

    def reopen(self) -> None:
        """Open the previously used cluster, if there is one."""
        if self.acts.flow is None and self.acts.remembered() and self.acts.context.office:
            self._open()

    def use_connection(self, connection: Connection) -> None:
        """Use an existing connection for the set-up.

        For an embedded cluster, this opens the set-up immediately. For other clusters, it only
        fills in the cloudhsm-cli connection fields.
        """
        if isinstance(connection, Embedded):
            self.target.show_target(SetupTarget(EmbeddedChoice(), connection))
            self._open()
        else:
            self.target.tool.show_connection(connection)
            self.target.far_tool.show_connection(connection)
            self.target.cluster.setText(connection.cluster_id or "")

    def draw(self, facts: Facts) -> None:
        target = self.acts.target
        self._is_choosing = self._is_choosing or target is None
        is_aws = target is not None and isinstance(target.plane, AwsChoice)
        has_none = is_aws and not facts.cluster_id
        self.target.setVisible(self._is_choosing)
        self.chosen.setVisible(not self._is_choosing)
        self.chosen.show_text(translate(target.words()) if target else "")
        wants_hsm = self._wants_hsm() and is_aws
        self.there.setVisible(not self._is_choosing and (has_none or wants_hsm))
        self.there.form.setRowVisible(self.which, has_none)
        self.there.form.setRowVisible(self.zone, wants_hsm)
        self.make.setVisible(not self._is_choosing and has_none)
        if not self._is_choosing:
            self.carry.hide()
            self.lines.show_instruction(None)
        self.cancel.setVisible(self._is_choosing and target is not None)
        for control in (self.another, self.again):
            control.setVisible(not self._is_choosing)
        self.proven.setVisible(self.proven.isVisibleTo(self) and not self._is_choosing)
        if wants_hsm and facts.described:
            self.zone.offer_names(facts.described.zones)
        self.first = self.target.ways.checkedButton() if self._is_choosing else self.which

    def show_clusters(self, clusters: Sequence[Description]) -> None:
        self._clusters = tuple(clusters)
        self.which.offer_names(
            f"{cluster.cluster_id} ({cluster.state})" for cluster in clusters
        )
        self.enable()

    def is_open(self) -> bool:
        return self._is_choosing or self._wants_cluster() or self._wants_hsm()

    def act_words(self) -> str:
        if self._is_choosing:
            if self.target.is_new:
                return tr("Create embedded cluster")
            return tr("Set up this cluster")
        if self._wants_cluster():
            if self._is_rehearsal():
                return tr("Create embedded cluster")
            return tr("Continue with this cluster") if self._clusters else ""
        if self._wants_hsm():
            return tr("Add an HSM") if self._is_rehearsal() else tr("Add the first HSM...")
        return ""

    def lacks(self) -> str:
        if self.acts.context.office is None:
            return tr("This window cannot set up a cluster.")
        if self._is_choosing:
            return self.target.lacks()
        needs_zone = self._wants_hsm() and not self._is_rehearsal()
        if needs_zone and not self.zone.currentText():
            return tr(
                "AWS has not reported an Availability Zone for the HSM yet. Click Refresh."
            )
        return ""

    def _is_rehearsal(self) -> bool:
        target = self.acts.target
        return target is not None and target.is_rehearsal

    def _wants_cluster(self) -> bool:
        target = self.acts.target
        return target is not None and not self.acts.facts.cluster_id

    def _wants_hsm(self) -> bool:
        described = self.acts.facts.described
        return described is not None and not (is_at_work(described) or described.hsms)

    def act(self) -> None:
        if self._is_choosing:
            self._open()
        elif self._is_rehearsal():
            self.run(_make if self._wants_cluster() else _add)
        elif self._wants_cluster():
            chosen = self._clusters[self.which.currentIndex()].cluster_id
            self.run(lambda flow: flow.choose_cluster(chosen))
        else:
            HsmDialog(self.acts, self.zone.currentText(), self, is_real=True).open()

    def _open(self) -> None:
        target, is_new = self.target.target(), self.target.is_new
        if target is None:
            raise AssertionError("the button is disabled when there is no target")

        def first(flow: SetupFlow) -> None:
            if is_new:
                _make(flow)

        def done(_facts: object) -> None:
            self._is_choosing = False
            self.show_working(on=False)
            self.acts.changed.emit()
            if isinstance(target.plane, AwsChoice) and not self.acts.facts.cluster_id:
                self._list()

        def failed(error: ApproverError) -> None:
            self.show_working(on=False)
            self.fail(error)
            self._show_by_hand(target)

        self.trouble.show_trouble(None)
        self.show_working(on=True)
        self.acts.open(target, first, done, failed)

    def _list(self) -> None:
        self.run(lambda flow: flow.clusters(), self.show_clusters)

    def _show_by_hand(self, target: SetupTarget) -> None:
        """Offer manual set-up without boto3, for when AWS cannot be reached."""
        plane, lines = target.plane, None
        if isinstance(plane, AwsChoice):
            lines = by_hand.list_clusters(by_hand.AwsLocation(plane.region, plane.profile))
        self.lines.show_instruction(lines)
        self.carry.setVisible(lines is not None)

    def _on_by_hand(self) -> None:
        self.target.ways.button(BY_HAND).setChecked(True)
        self.target.far_region.setText(self.target.region.text())
        self.target.cluster.setFocus()

    def _on_another(self) -> None:
        self._is_choosing = True
        self.acts.changed.emit()
        self.start()

    def _on_cancel(self) -> None:
        """Return to the current cluster, discarding any changes in the form."""
        if target := self.acts.target:
            self.target.show_target(target)
        self._is_choosing = False
        self.trouble.show_trouble(None)
        self.acts.changed.emit()
        self.start()

    def _on_refresh(self) -> None:
        if self._wants_cluster():
            self._list()
        else:
            self.run(lambda flow: flow.look())


def _make(flow: SetupFlow) -> None:
    flow.create_cluster(NewCluster(HSM_TYPE, ()))
    _add(flow)


def _add(flow: SetupFlow) -> None:
    flow.create_hsm(ZONE)
