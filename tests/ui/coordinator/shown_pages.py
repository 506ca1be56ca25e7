# SPDX-License-Identifier: Apache-2.0
"""Test drivers for single coordinator pages with a logged-in user."""

from approver_gui.flows.ceremony.batch import Batch, BatchFile
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.hsm.types import Hash
from approver_gui.ui.coordinator.ceremony.dialogs import ConfirmExecutionDialog
from approver_gui.ui.coordinator.ceremony.operation_page import OperationPage
from approver_gui.ui.coordinator.ceremony.page import CeremonyPage
from tests.flows.cluster_harness import ecdsa
from tests.hsm.approvers import approved_sheet
from tests.ui.base_driver import activate
from tests.ui.findings import column, visible_text

BATCH_FILES = ("a.json", "b.json", "c.json")


class CoordinatorEnv:
    """Test driver for the ceremony page, with a cluster and ``user1`` logged in."""

    def __init__(self, stage) -> None:
        self.stage = stage
        self.media = ()
        stage.log_in()
        self.page = stage.show(CeremonyPage(stage.context, lambda: self.media))
        self.status_messages: list[str] = []
        self.page.status_changed.connect(self.status_messages.append)

    def begin(self, operation=None):
        return self.stage.request(operation)

    def ready(self):
        ceremony = self.begin()
        self.add(("a.json", self.stage.signed_by(ceremony, "user2", "user3")))
        return ceremony

    def add(self, *files) -> None:
        self.page.take_files(files)
        self.settle()

    def press(self, button) -> None:
        activate(button)
        self.settle()  # The final check runs in the background.
        self.confirm()
        self.settle()

    def confirm(self) -> None:
        """Confirm the execution if the window asks about approvals that have no sheet.

        This does not override a rejection, which also requires a reason.
        """
        for dialog in self.stage.dialogs(ConfirmExecutionDialog):
            dialog.primary.click()

    def do(self, step) -> None:
        """Run a flow step, bypassing the page."""
        self.stage.context.do(step)
        self.settle()

    def settle(self) -> None:
        """Wait until all imports and background jobs have finished."""
        self.stage.settle()
        self.stage.bot.waitUntil(
            lambda: not self.page.replies.importer.is_adding, timeout=20_000
        )
        self.stage.settle()

    def scan(self) -> None:
        self.page.watch.scan()
        self.page.late.scan()
        self.settle()

    @property
    def happened(self) -> list[str]:
        """The events on the visible page, newest first."""
        views = (self.page.view, self.page.outcome)
        (rows,) = (view.event_table.rows for view in views if view.isVisible())
        return column(rows, 3)

    @property
    def ending(self):
        return self.page.page_state.execution.stage


class OperationPageDriver:
    """Test driver for the New operation page, with a cluster and a logged-in user."""

    def __init__(self, coordinator, name: str = "user1") -> None:
        self.stage = coordinator
        coordinator.log_in(name)
        self.page: OperationPage = coordinator.show(OperationPage(coordinator.context))
        self.begun: list[str] = []
        self.page.begun.connect(self.begun.append)

    def open_files(self, data: bytes, name: str = "payment-0042.json") -> None:
        """Select a file and, if no key is preselected, the first key."""
        self.page.sign.take(self.stage.write_file(data, name))
        self.stage.settle()
        self.stage.choose_key(self.page.sign)

    def ask(self) -> None:
        assert self.page.ask.isEnabled(), self.page.missing.text()
        self.page.ask.click()
        self.stage.settle()

    @property
    def panel(self) -> str:
        """The text that describes the operation and any objections to it."""
        self.stage.settle()
        return visible_text(self.page.panel)

    @property
    def asked_for(self):
        """The operation that was started most recently, with or without a ceremony."""
        state = self.stage.context.state
        executions = {execution.id: execution for execution in (*state.ceremonies, *state.runs)}
        return executions[self.begun[-1]].operation


class BatchPageDriver(CoordinatorEnv):
    """Test driver for the ceremony page when it shows a batch of files."""

    def __init__(self, stage) -> None:
        super().__init__(stage)
        self.view, self.bar = self.page.batch_view, self.page.batch_view.bar

    def begin_all(self, label="release-key"):
        """Request a token for each file, or sign directly if the key needs no approvals."""
        at_once = label == "free-key"
        key, hashed = self.stage.a_signing(label).key, Hash.SHA384 if at_once else Hash.SHA256
        items = tuple(
            BatchFile(
                self.stage.write_file(name.encode(), name),
                SignPayload(key, ecdsa(name.encode(), name, hashed)),
            )
            for name in BATCH_FILES
        )
        self.page.execution.batches.add(Batch("", items, at_once=at_once))
        self.settle()
        return self.stage.context.state.ceremonies

    def approve(self, *ceremonies, with_sheets=True):
        signed = [self.stage.signed_by(ceremony, "user2", "user3") for ceremony in ceremonies]
        if with_sheets:
            signed += [
                approved_sheet(ceremony.sheet, "user2", "user3") for ceremony in ceremonies
            ]
        self.add(*((f"{at}.json", data) for at, data in enumerate(signed)))

    @property
    def statuses(self):
        return column(self.view.rows, 2)
