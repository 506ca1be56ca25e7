# SPDX-License-Identifier: Apache-2.0
"""A coordinator harness that can build ceremony reports."""

from approver_gui.features.evidence.report import Report, ReportContext, report_of_ceremony
from approver_gui.flows.ceremony.model import Ceremony, Executed
from approver_gui.keys.signatures import SignatureEncodings
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import CoordinatorHarness


class Registry(CoordinatorHarness):
    def report_context(self, *, is_embedded: bool = False) -> ReportContext:
        entries = self.entries()
        return ReportContext(
            cluster="cluster-abc",
            is_embedded=is_embedded,
            roster=self.roster_store.roster,
            entries=entries,
            last_seal=entries[-1].seal,
            made_at=self.clock(),
        )

    def report(self, ceremony_id: str) -> Report:
        (match,) = (
            ceremony
            for ceremony in self.flow.session.state.ceremonies
            if ceremony.id == ceremony_id
        )
        return report_of_ceremony(match, self.report_context())

    def signed(self) -> Ceremony:
        self.log_in()
        ceremony = self.ready()
        self.pass_time(30)
        state = execute_ceremony(self.flow, ceremony.id)
        return state.ceremonies[-1]


def signature_of(ceremony: Ceremony) -> SignatureEncodings:
    assert isinstance(ceremony.stage, Executed)
    assert ceremony.stage.receipt.forms is not None
    return ceremony.stage.receipt.forms
