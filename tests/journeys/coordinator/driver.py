# SPDX-License-Identifier: Apache-2.0
"""A test driver for the coordinator's window."""

from pathlib import Path

from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.ui.coordinator.ceremony.dialogs import HandOutDialog
from approver_gui.ui.coordinator.ceremony.operation_page import OperationPage
from tests.flows.cluster_harness import DOCUMENT
from tests.ui.coordinator.shown_pages import CoordinatorEnv
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text
from tests.ui.stage import Stage as ApproverStage


class CeremonyDriver(CoordinatorEnv):
    """The coordinator's window on the Ceremony tab."""

    def __init__(self, stage: CoordinatorStage) -> None:
        self.stage, self.page = stage, stage.controller.ceremony

    @property
    def operation_page(self) -> OperationPage:
        return self.stage.controller.operation

    # --- Actions ---

    def ask_to_sign(self, name: str = "payment-0042.json", data: bytes = DOCUMENT) -> Ceremony:
        """Choose a file on the New operation page and request the token."""
        self.stage.controller.new_operation()
        (path := self.stage.folder / name).write_bytes(data)
        self.operation_page.sign.key.setCurrentIndex(0)
        self.operation_page.sign.take(path)
        self.stage.settle()
        assert self.operation_page.ask.text() == "Request token"
        self.operation_page.ask.click()
        self.stage.settle()
        return self.ceremony

    def hand_out(self) -> Path:
        """Save the token to the USB drive, which is then watched; return its path."""
        self.page.hand_over.ask_and_copy()
        dialog = self.stage.dialog(HandOutDialog)
        dialog.add_folder(self.stage.drive)
        dialog.primary.click()
        self.stage.settle()
        assert "checked by reading it back" in visible_text(dialog.result_panel)
        dialog.cancel.click()
        name = f"{self.ceremony.operation_id}-token-{self.ceremony.token_number}.json"
        (path,) = self.stage.drive.glob(f"*/{name}")
        return path

    def scan(self) -> None:
        """Poll the watched folder twice, because a file is added only once it is stable."""
        for _ in range(2):
            super().scan()

    def click_main_button(self) -> None:
        """Click the button that executes the operation."""
        assert self.page.view.main_button.isEnabled()
        self.press(self.page.view.main_button)

    # --- Visible state ---

    @property
    def ceremony(self) -> Ceremony:
        """The displayed ceremony."""
        return self.page.page_state.execution

    @property
    def headline(self) -> str:
        """The visible headline."""
        shown = (self.page.view.headline, self.page.outcome.headline)
        (text,) = (label.text() for label in shown if label.isVisible())
        return text

    def approver_status(self, name: str) -> str:
        """Return the status text on a user's card."""
        (text,) = (
            visible_text(card)
            for card in self.page.view.approver_statuses.cards
            if card.accessibleName().startswith((f"{name}:", f"{name} "))
        )
        return text


def approve(approver: ApproverStage, name: str, token: Path, role: str = "crypto-user") -> Path:
    """Open and approve a token in an approver's window; return the signed file."""
    approver.window.open_files([token])
    approver.settle()
    approver.signs_as, approver.signs_in_role = name, role
    return approver.approve("I spoke with the coordinator").path
