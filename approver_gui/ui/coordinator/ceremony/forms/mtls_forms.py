# SPDX-License-Identifier: Apache-2.0
"""The forms for changes to a cluster's mutual TLS (mTLS) settings."""

from pathlib import Path

from PySide6.QtCore import Signal

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.ceremony.operations.admin import (
    DeregisterAnchorOperation,
    RegisterAnchorOperation,
    SetEnforcementOperation,
)
from approver_gui.flows.ceremony.operations.trust_anchors import (
    AnchorChain,
    RegisteredAnchor,
    describe_anchor,
    read_anchor,
)
from approver_gui.hsm.types import MtlsLevel
from approver_gui.signing.messages import Secret
from approver_gui.ui.controls.dialogs import ask_file
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import hbox
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import ElidedLabel, Label, button
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import OperationForm
from approver_gui.ui.coordinator.context import CoordinatorContext


class RegisterAnchorForm(OperationForm):
    """A form for choosing the PEM file of a new trust anchor.

    The file is read once, and that copy is sent later.
    """

    failed = Signal(object)  # the ApproverError that explains why the file cannot be used

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self._context = context
        self._path: Path | None = None
        self._chain: AnchorChain | None = None
        self.file = ElidedLabel(tr("No file selected"))
        self.choose = button(tr("Choose..."), self._on_choose)
        line = hbox(self.choose, self.file, grows=1)
        self.form.captioned(tr("CA certificate"), self.choose, line)

    def _on_choose(self) -> None:
        if path := ask_file(self, tr("CA certificate and its issuers (PEM)")):
            self.take(path)

    def take(self, path: Path) -> None:
        def done(chain: AnchorChain) -> None:
            if self._path is path:  # otherwise another file was chosen in the meantime
                self._show(path, chain)

        def fail(error: ApproverError) -> None:
            if self._path is path:
                self.clear()
                self.failed.emit(error)

        self._show(path, None)
        self._context.worker.run(lambda: read_anchor(path), done, fail)

    def _show(self, path: Path | None, chain: AnchorChain | None) -> None:
        self._path = path
        self._chain = chain
        self.file.show_text(path.name if path else tr("No file selected"))
        self.changed.emit()

    def missing(self) -> str:
        if self._path is None:
            return tr("Choose the PEM file of the CA that issues your client certificates.")
        return "" if self._chain else tr("Reading the file...")

    def build_operation(self, password: Secret) -> RegisterAnchorOperation:
        if self._chain is None:
            raise AssertionError("no certificate is selected")
        return RegisterAnchorOperation(self._chain)

    def clear(self) -> None:
        self._show(None, None)


class DeregisterAnchorForm(OperationForm):
    """A form for choosing the trust anchor to deregister."""

    def __init__(self) -> None:
        super().__init__()
        self.anchor = self.field(tr("Trust anchor"), ComboBox())

    def show_state(self, state: LoggedIn) -> None:
        anchors = map(describe_anchor, state.cluster_state.trust_anchors or ())
        self.anchor.offer(
            [(anchor, f"{anchor.reference} {anchor.subject}") for anchor in anchors]
        )

    def missing(self) -> str:
        return "" if self.anchor.current_value() else tr("The cluster has no trust anchor.")

    def build_operation(self, password: Secret) -> DeregisterAnchorOperation:
        anchor = self.anchor.current_value()
        if not isinstance(anchor, RegisteredAnchor):
            raise AssertionError("no trust anchor is selected")  # noqa: TRY004
        return DeregisterAnchorOperation(anchor)


class EnforcementForm(OperationForm):
    """A form that shows the current mTLS enforcement level and selects a new one."""

    def __init__(self) -> None:
        super().__init__()
        self.current = Label()
        self.form.addRow(Label(tr("Current level")), self.current)
        self.level = self.field(tr("New level"), ComboBox())
        self.level.offer(
            [
                (MtlsLevel.CLUSTER, tr("cluster: every client must use mTLS")),
                (MtlsLevel.NONE, tr("none: mTLS is optional")),
            ]
        )

    def show_state(self, state: LoggedIn) -> None:
        self.current.show_text(state.cluster_state.mtls_level or "?")

    def build_operation(self, password: Secret) -> SetEnforcementOperation:
        return SetEnforcementOperation(MtlsLevel(str(self.level.current_value())))
