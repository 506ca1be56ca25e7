# SPDX-License-Identifier: Apache-2.0
"""Test driver for signing transactions in the coordinator's window."""

from approver_gui.coins.secp256k1 import public_key_of
from approver_gui.flows.ceremony.operations.kinds import (
    GenerateKeyOperation,
    KeyKind,
    KeyName,
    NewKeyConfig,
)
from tests.coins.wallet import bitcoin_payment
from tests.hsm.approvers import approved_sheet
from tests.ui.base_driver import activate


class TransactionWindow:
    """Drives an open window in which ``user1`` has the secp256k1 key ``treasury``."""

    def __init__(self, stage, quorum=2, label="treasury") -> None:
        self.stage = stage
        config = NewKeyConfig("user1", label, KeyKind.K256, ("user2", "user3"), quorum, quorum)
        stage.do(lambda flow: flow.run(GenerateKeyOperation(config)))
        listed, exported = stage.state.cluster_state.keys[-1], []
        self.key = KeyName(listed.reference, listed.label)
        stage.do(lambda flow: flow.export_public_key(self.key), exported.append)
        self.point = public_key_of(exported[0])
        self.operation, self.page = stage.controller.operation, stage.controller.ceremony
        self.form, self.view = self.operation.transaction, self.page.transaction_view
        self.outcome = self.page.transaction_outcome

    def prepare(self, data=None, network="bitcoin", name="payment.psbt") -> None:
        """Fill in the form, by default with a PSBT that has three inputs."""
        self.stage.controller.new_operation()
        self.operation.choose(self.form)
        self.form.take(self.stage.write_file(data or bitcoin_payment(self.point, 3), name))
        self.form.network.list.choose(network)
        self.settle()

    def begin(self, *args):
        self.prepare(*args)
        self.press(self.operation.ask)
        return self.stage.state.live()

    def signed_files(self, name, ceremonies):
        return [
            (f"{ceremony.id}.{name}.{kind}json", data)
            for ceremony in ceremonies
            for kind, data in (
                ("", self.stage.signed_by(ceremony, name)),
                ("sheet.", approved_sheet(ceremony.sheet, name)),
            )
        ]

    def approve(self, *names, parts=slice(None)) -> None:
        for name in names:
            self.add(*self.signed_files(name, self.stage.state.live()[parts]))

    def add(self, *files) -> None:
        self.page.take_files(files)
        self.settle()

    def press(self, button) -> None:
        assert button.isVisible()
        assert button.isEnabled()
        activate(button)
        self.settle()

    def settle(self) -> None:
        self.stage.settle()
        self.stage.bot.waitUntil(
            lambda: not self.page.replies.importer.is_adding, timeout=20_000
        )
        self.stage.settle()

    @property
    def approver_statuses(self):
        return {
            card.name.text(): card.status.message_label.text()
            for card in self.view.approver_statuses.cards
        }
