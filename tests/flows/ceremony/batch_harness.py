# SPDX-License-Identifier: Apache-2.0
"""Test harness for signing a batch of files, without a window."""

from approver_gui.flows.ceremony.batch import (
    Batch,
    BatchFile,
    execute_one,
    overview,
    request_next_token,
)
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import decide
from tests.flows.cluster_harness import CoordinatorHarness, ecdsa

BATCH_FILES = ("a.json", "b.json", "c.json", "d.json")


def write_batch_files(folder, *names):
    folder.mkdir(exist_ok=True)
    for name in names:
        (folder / name).write_bytes(name.encode())
    return folder


class BatchHarness:
    def __init__(self, folder) -> None:
        self.coordinator = CoordinatorHarness(folder)
        self.coordinator.log_in()
        self.files = write_batch_files(folder / "files", *BATCH_FILES)
        key = self.coordinator.key("release-key")
        items = tuple(
            BatchFile(self.files / name, SignPayload(key, ecdsa(name.encode(), name)))
            for name in BATCH_FILES
        )
        self.batch = Batch("files", items)

    @property
    def flow(self):
        return self.coordinator.flow

    @property
    def summary(self):
        state = self.flow.session.state
        return overview(self.batch, (*state.ceremonies, *state.runs))

    def _take(self, step):
        self.batch = self.batch.after(step)
        return step.halt

    def ask(self):
        while self.batch.next is not None:
            if halt := self._take(request_next_token(self.flow, self.batch)):
                return halt
        return None

    def approve(self, *names):
        for ceremony in self.summary.live:
            self.coordinator.approve(ceremony, *names)

    def execute(self):
        for at in self.summary.ready:
            if halt := self._take(
                execute_one(self.flow, self.batch, at, decide((), "", None), ReplyCollector())
            ):
                return halt
        return None

    def statuses(self):
        return [str(row.message) for row in self.summary.file_statuses]
