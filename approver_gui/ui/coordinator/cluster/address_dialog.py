# SPDX-License-Identifier: Apache-2.0
"""The dialog that shows the Bitcoin and Ethereum addresses of a secp256k1 key.

This module imports ``coins``, so it is itself imported on first use.
"""

from PySide6.QtGui import QTextOption
from PySide6.QtWidgets import QWidget

from approver_gui.coins.secp256k1 import public_key_of
from approver_gui.coins.transactions import TEST_BEFORE_FUNDING, key_addresses
from approver_gui.errors import ApproverError
from approver_gui.flows.cluster.cluster_state import KeyName
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.layouts import clear, hbox, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import fixed_font, tr, translate
from approver_gui.ui.controls.widgets import Label, button, copy_text, text_view
from approver_gui.ui.controls.worker import Failed
from approver_gui.ui.coordinator.ceremony.forms.operation_forms import cosigner_advice
from approver_gui.ui.coordinator.ceremony.forms.transaction_form import NetworkChoice
from approver_gui.ui.coordinator.context import CoordinatorContext

LINES = 2
PADDING_PX = 24


class CopyableValue(QWidget):
    """A captioned value that wraps without added characters, and a button that copies it."""

    def __init__(self, caption: str, value: str) -> None:
        super().__init__()
        self.text = text_view(caption, value)
        self.text.setFont(fixed_font())
        self.text.setWordWrapMode(QTextOption.WrapMode.WrapAnywhere)
        self.text.setFixedHeight(self.text.fontMetrics().lineSpacing() * LINES + PADDING_PX)
        self.copy = button(tr("Copy"), lambda: copy_text(value, self.copy))
        self.copy.setAccessibleDescription(caption)
        line = hbox(self.text, self.copy, grows=0)
        vbox(self, Label(caption, role="small", wrap=True), line, spacing=2)


class AddressDialog(TaskDialog):
    """A dialog that shows a public key and its addresses on the chosen network.

    For a new key, it shows the main Bitcoin and Ethereum addresses until a network is chosen.
    """

    def __init__(
        self,
        key: KeyName,
        public_key: bytes,
        parent: QWidget,
        *,
        is_embedded: bool = False,
        is_new: bool = False,
    ) -> None:
        title = tr("Addresses of {key}").format(key=translate(key.display_name()))
        super().__init__(title, tr("Close"), parent)
        self._public_key = public_key
        self._is_new = is_new
        self.cancel.hide()
        if is_embedded:
            warning = tr(
                "Never send real funds to these addresses. The key is in an embedded cluster,"
                " which is not an HSM. A practice cluster is deleted on exit."
            )
            self.put_above(MessagePanel("doubt", message=warning))
        else:
            self.note(translate(TEST_BEFORE_FUNDING))
        self.note(cosigner_advice())
        self.network = NetworkChoice()
        self.captioned(tr("Network"), self.network, self.network.list)
        self.network.changed.connect(self._render)
        self.values: list[CopyableValue] = []
        self._rows = vbox(spacing=8)
        self.put_below(self._rows)
        self._render()

    def _render(self) -> None:
        values = []
        network = self.network.name()
        self.message_bar.show_error(None)
        try:
            if network:
                addresses = key_addresses(self._public_key, network)
                values = [(_caption(form), address) for form, address in addresses.items()]
            elif self._is_new and not self.network.list.current_value():
                bitcoin = key_addresses(self._public_key, "bitcoin")["p2wpkh"]
                ethereum = key_addresses(self._public_key, "eip155:1")["account"]
                values = [(tr("Bitcoin address"), bitcoin), (tr("Ethereum address"), ethereum)]
        except ApproverError as error:  # the extra that provides the hash functions is missing
            self.message_bar.show_error(error)
        clear(self._rows)
        values.append((tr("Compressed public key"), self._public_key.hex()))
        self.values = [CopyableValue(*value) for value in values]
        for row in self.values:
            self._rows.addWidget(row)

    def submit(self) -> None:
        self.succeed()


def show_addresses(
    context: CoordinatorContext,
    key: KeyName,
    parent: QWidget,
    failed: Failed,
    *,
    is_new: bool = False,
) -> None:
    """Export a key's public key from the cluster, then open the dialog with its addresses."""
    is_embedded = context.is_embedded

    def show(public_key: bytes) -> None:
        AddressDialog(key, public_key, parent, is_embedded=is_embedded, is_new=is_new).open()

    context.do(lambda flow: public_key_of(flow.export_public_key(key)), show, failed)


def _caption(form: str) -> str:
    if form == "account":
        return tr("Address")
    text = tr("Address ({form}, recommended)") if form == "p2wpkh" else tr("Address ({form})")
    return text.format(form=form.upper())
