# SPDX-License-Identifier: Apache-2.0
"""The form for signing a Bitcoin or Ethereum transaction, and the choice of a network.

The form is built at start-up, but ``coins`` is imported only when it is shown.
"""

import re
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.flows.ceremony.batch import BatchFile
from approver_gui.flows.ceremony.model import LoggedIn
from approver_gui.flows.ceremony.operations.changed_files import (
    Origins,
    origins_of,
    read_chosen,
)
from approver_gui.flows.ceremony.operations.kinds import KeyName, SignPayload
from approver_gui.flows.ceremony.operations.payload import FileSource
from approver_gui.flows.ceremony.transactions import (
    SignTransaction,
    UnsignedTransaction,
    transaction_of,
    transaction_operations,
)
from approver_gui.hsm.answers import Key
from approver_gui.payloads.formats import Purpose
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import grouped, say
from approver_gui.tokens.sheet import MAX_SHEET_REASON_CHARACTERS
from approver_gui.ui.controls.dialogs import TaskDialog, ask_file
from approver_gui.ui.controls.fields import ComboBox, reason_problem
from approver_gui.ui.controls.layouts import FlowLayout, hbox
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import ElidedLabel, button, with_accessible_name
from approver_gui.ui.coordinator.ceremony.forms.default_key import DefaultKey
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import (
    KeyChoice,
    OperationForm,
    is_secp256k1,
    may_sign_transactions,
)
from approver_gui.ui.coordinator.context import CoordinatorContext

_ANY_CHAIN = "eip155:"
_CHAIN_ID = re.compile(r"[1-9][0-9]{0,31}")
MAX_STOPS = 5
"""The number of stops that the confirmation repeats. The preview shows all of them."""


class NetworkChoice(QWidget):
    """A list of the named networks, and a field for any other chain ID.

    No network is preselected, because a PSBT does not name its network.
    """

    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.list = ComboBox(tr("Network"))
        self.list.offer([("", tr("Choose a network"))])
        self.list.setSizeAdjustPolicy(ComboBox.SizeAdjustPolicy.AdjustToContents)
        caption = tr("Chain ID")
        self.chain = with_accessible_name(QLineEdit(placeholderText=caption), caption)
        self.setLayout(FlowLayout(self.list, self.chain))
        self.setFocusProxy(self.list)
        self.chain.hide()
        self.list.currentIndexChanged.connect(lambda _at: self._on_chosen())
        self.chain.textChanged.connect(lambda _text: self.changed.emit())

    def showEvent(self, event: QShowEvent) -> None:
        self._offer_networks()
        super().showEvent(event)

    def _offer_networks(self) -> None:
        from approver_gui.coins.networks import NAMED_NETWORKS

        named = ((network.name, translate(network.label)) for network in NAMED_NETWORKS)
        self.list.offer(
            [("", self.list.itemText(0)), *named, (_ANY_CHAIN, tr("Another chain"))]
        )

    def select(self, name: str) -> None:
        self._offer_networks()
        self.list.choose(name)
        if self.name() != name:
            self.list.choose(_ANY_CHAIN)
            self.chain.setText(name.removeprefix(_ANY_CHAIN))

    def _on_chosen(self) -> None:
        self.chain.setVisible(self.list.current_value() == _ANY_CHAIN)
        self.changed.emit()

    def name(self) -> str:
        """Return the name of the selected network, or "" if the choice is incomplete."""
        chosen = str(self.list.current_value() or "")
        chain_id = self.chain.text().strip()
        if chosen != _ANY_CHAIN:
            return chosen
        return chosen + chain_id if _CHAIN_ID.fullmatch(chain_id) else ""

    def missing_input(self) -> str:
        if self.name():
            return ""
        if self.list.current_value() == _ANY_CHAIN:
            return tr("Enter the chain ID as a decimal number, such as 56.")
        return tr("Choose the network.")

    def clear(self) -> None:
        self.list.choose("")
        self.chain.clear()


class TransactionForm(OperationForm):
    """A form for the key, the file and the network of a transaction."""

    failed = Signal(object)  # the error if the public key cannot be exported
    reselected = Signal()  # the file was cleared, or the user chose another

    def __init__(self, context: CoordinatorContext) -> None:
        super().__init__()
        self._context = context
        self._state: LoggedIn | None = None
        self._path: Path | None = None
        self._source: FileSource | None = None
        self._exported: tuple[Key, bytes] | None = None  # a key and its public key as PEM
        self._inputs: object = None  # those of the latest job; earlier results are dropped
        self._is_busy = False
        self._operations: tuple[SignTransaction, ...] = ()
        self.key = KeyChoice(may_sign_transactions, has_default=False)
        self.default_key = DefaultKey(self.key, context)
        self.default_key.changed.connect(self.changed)
        self.file = ElidedLabel(tr("No file selected"), role="strong")
        self.choose = button(tr("Choose file..."), self._on_choose)
        self.form.captioned(tr("File"), self.choose, hbox(self.file, self.choose, grows=0))
        self.field(tr("Key"), self.key)
        self.default_key.add_note(self.form)
        self.network = NetworkChoice()
        self.form.captioned(tr("Network"), self.network.list, self.network)
        self.error = MessageBar()
        self.form.addRow(self.error)
        self.key.currentTextChanged.connect(lambda _text: self._update())
        self.network.changed.connect(self._update)

    def show_state(self, state: LoggedIn) -> None:
        self._state = state
        self.default_key.show_state(state)
        wallets = [
            name
            for name in self.key.names
            if (key := state.cluster_state.key(name)) and is_secp256k1(key)
        ]
        if len(wallets) == 1 and self.key.name() is None:  # its curve implies its purpose
            self.default_key.reset(wallets[0])
        self._update()

    def _on_choose(self) -> None:
        if path := ask_file(self, tr("PSBT, unsigned Ethereum transaction or typed data")):
            self.take(path)

    def take(self, path: Path) -> None:
        self.reselected.emit()
        self._path = path
        self._source = None
        self.default_key.look_up(lambda: [Purpose.TRANSACTIONS])
        self.retry()

    def take_all(self, paths: Sequence[Path]) -> None:
        if len(paths) == 1:
            self.take(paths[0])
        elif paths:
            self.failed.emit(
                RefusedError(
                    say("Too many files at once"),
                    say("Each transaction must be approved separately."),
                    say("Choose one file."),
                )
            )

    @property
    def origins(self) -> Origins:
        return origins_of(self._source)

    def read_again(self, _changed: Origins) -> None:
        """Show the file's present content, and keep the key and the network."""
        self.default_key.keep(self.key.name())
        self._source = None
        self._update()

    def retry(self) -> None:
        """Export the public key and read the transaction again."""
        self._inputs = self._exported = None
        self._update()

    def _update(self) -> None:
        """Start the next background job if an input has changed.

        The jobs read the file, export the public key and parse the transaction, in that order.
        """
        name = self.key.name()
        network = self.network.name()
        key = self._state.cluster_state.key(name) if self._state and name else None
        path = self._path
        source = self._source
        pem = self._exported[1] if self._exported and self._exported[0] == key else None
        inputs = (path, source, key, pem, network) if source else (path,)
        if inputs == self._inputs:
            if source is None:
                self.changed.emit()
            return
        self._inputs = inputs
        self._operations = ()
        self._is_busy = True
        self.error.show_error(None)
        finish = partial(self._finish, inputs)
        run = self._context.worker.run
        if path and source is None:
            run(partial(read_chosen, path), finish, finish)
        elif not (source and name and key and network):
            self._is_busy = False
        elif pem is None:
            self._context.do(
                lambda flow: flow.export_public_key(name),
                partial(self._on_exported, inputs, key),
                partial(self._on_export_failed, inputs),
            )
        else:
            run(partial(transaction_operations, name, source, network, pem), finish, finish)
        self._render()

    def _on_exported(self, inputs: object, key: Key, pem: bytes) -> None:
        if inputs is self._inputs:
            self._exported = key, pem
            self._update()

    def _on_export_failed(self, inputs: object, error: ApproverError) -> None:
        if inputs is self._inputs:
            self._is_busy = False
            self._render()
            self.failed.emit(error)

    def _finish(
        self, inputs: object, result: FileSource | tuple[SignTransaction, ...] | ApproverError
    ) -> None:
        if inputs is not self._inputs:
            return
        self._is_busy = False
        if isinstance(result, FileSource):
            self._source = result
            self._update()
            return
        if isinstance(result, ApproverError):
            self.error.show_error(result)
        else:
            self._operations = result
        self._render()

    def _render(self) -> None:
        text = self._path.name if self._path else tr("No file selected")
        if source := self._source:
            size = grouped(source.size).localised(tr)
            text = tr("{name}, {size} bytes").format(name=source.name, size=size)
        self.file.show_text(text)
        self.changed.emit()

    @property
    def transaction(self) -> UnsignedTransaction | None:
        return self._operations[0].payload.transaction if self._operations else None

    def stops(self) -> tuple[Finding, ...]:
        findings = self.transaction.review.findings if self.transaction else ()
        return tuple(finding for finding in findings if finding.verdict is Verdict.STOP)

    def missing(self) -> str:
        no_key = tr("Transactions need a key of the type ec-secp256k1. Generate one first.")
        if self._path is None and self.key.names:
            return tr("Choose the file to sign.")
        if self.key.names and (self._is_busy or self.default_key.is_busy):
            return tr("Reading the file...")
        if lacking := self.key.missing_input(no_key):
            return lacking
        if self._source and (lacking := self.network.missing_input()):
            return lacking
        return "" if self._operations else tr("Choose another file, key or network.")

    def build_operation(self, password: Secret) -> SignPayload:
        return self._operations[0]

    def batch_files(self) -> tuple[BatchFile, ...]:
        """Return one item for each signature that the transaction needs."""
        return tuple(BatchFile(self._path or Path(), part) for part in self._operations)

    def fill(self, key: KeyName | None, path: Path | None = None) -> None:
        """Select a key and a file. The network always has to be chosen again."""
        self.clear()
        self.key.choose(key)
        if path:
            self.take(path)
        (self.network if path else self.choose).setFocus()

    def fill_correction(self, before: SignPayload) -> None:
        """Restore an earlier transaction's key and network."""
        self.clear()
        self.default_key.keep(before.key)
        if transaction := transaction_of(before):
            self.network.select(transaction.network)

    def fill_changed(self, before: SignPayload) -> None:
        """Restore an earlier transaction's key and network, and read its file again."""
        self.fill_correction(before)
        self.take(origins_of(before)[0].path)

    def clear(self) -> None:
        self.reselected.emit()
        self._path = self._source = None
        self.network.clear()
        self.retry()


class ConfirmStopDialog(TaskDialog):
    """A dialog that asks whether to sign a transaction although a check reported a stop.

    It is used for keys that need no approvals. The user must enter a reason, which is passed to
    the caller and recorded in the journal.
    """

    def __init__(self, stops: Sequence[Finding], parent: QWidget) -> None:
        super().__init__(
            tr("Sign despite the Stop verdict?"), tr("Sign anyway"), parent, role="stop"
        )
        self.note(tr("This key needs no approvals, so no one else will check the transaction."))
        for finding in stops[:MAX_STOPS]:
            panel = MessagePanel("stop", message=translate(finding.words))
            self.put_above(panel.link_checks([finding.check_id]))
        if len(stops) > MAX_STOPS:
            self.note(tr("And {count} more.").format(count=len(stops) - MAX_STOPS))
        self.reason = QLineEdit(maxLength=MAX_SHEET_REASON_CHARACTERS)
        self.field(tr("Reason for signing anyway"), self.reason).setFocus()

    def is_complete(self) -> bool:
        return self.is_filled_in()

    def missing_input(self) -> str:
        return reason_problem(self.reason.text())

    def submit(self) -> None:
        reason = " ".join(self.reason.text().split())
        self.succeed()
        self.wanted.emit(reason)
