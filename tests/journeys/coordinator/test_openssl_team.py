# SPDX-License-Identifier: Apache-2.0
"""A coordinator adopts the window, while the cluster and the approvers stay as they are."""

import subprocess
from contextlib import closing
from datetime import UTC, datetime

import pytest

from approver_gui import dependencies
from approver_gui.features.evidence.history import entries_about
from approver_gui.features.evidence.past_reports import report_of
from approver_gui.features.evidence.report import ReportContext
from approver_gui.features.evidence.report_html import report_html
from approver_gui.flows.ceremony.receipts import receipt_of
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.hsm.types import Role
from approver_gui.journal import JournalEvent
from approver_gui.signing.messages import Secret
from approver_gui.ui.coordinator.ceremony.dialogs import ConfirmExecutionDialog
from tests.journeys.coordinator.driver import CeremonyDriver
from tests.journeys.manual_team import APPROVERS, PASSWORD, ManualTeam
from tests.journeys.window_user import Effort, WindowUser
from tests.ui.coordinator.stage import CoordinatorStage


class ManualClusterStage(CoordinatorStage):
    def _open_hsm(self, connection):
        self.sessions.append(dependencies.open_hsm(connection))
        return self.sessions[-1]


@pytest.mark.long
def test_first_login_and_ceremony_with_openssl_signatures(qtbot, tmp_path):
    stage = ManualClusterStage(qtbot, tmp_path, with_roster=False, knows_clusters=True)
    with closing(ManualTeam(tmp_path)) as team, closing(stage):
        stage.clock.now = datetime.now(UTC)
        stage.open_window(Embedded(team.cluster))
        stage.do(lambda flow: flow.session.log_in("cus", Role.CRYPTO_USER, Secret(PASSWORD)))
        user = WindowUser(stage, Effort(), by_keyboard=False)
        user.click("First use")
        user.click_and_choose("Add files", *(team.folder / f"{it}.pub" for it in APPROVERS))
        user.read("ben.pub")
        for name in APPROVERS:
            command = user.front.command.text().replace("PRIVATE_KEY", f"{name}.key")
            printed = subprocess.check_output(
                ["sh", "-c", command], cwd=team.private, text=True
            )
            assert printed.split()[-1] in user.text.replace(" ", "")
        user.click("I compared these fingerprints with ann, ben")
        user.click("Add 2 keys")

        table = CeremonyDriver(stage)
        table.ask_to_sign("release.txt", team.payload.read_bytes())
        token = table.hand_out()
        team.sign_with_openssl("ann", token)
        team.sign_with_openssl("ben", token, as_base64=True)
        table.scan()
        user.read("(?s)ann.Signed only the token.*ben.Signed only the token")
        stage.press(table.page.view.main_button)
        user.settle()
        assert not stage.dialogs(ConfirmExecutionDialog)

        ceremony = table.ceremony
        assert team.verify(ceremony.stage.receipt.forms.raw) == b"Verified OK\n"
        assert tuple(it.username for it in receipt_of(ceremony).token.approvals) == APPROVERS
        assert (
            stage.journal.find(JournalEvent.EXECUTION_BEGUN)[0].texts("token_only") == APPROVERS
        )
        entries = entries_about(stage.context.journal, ceremony.id)
        context = ReportContext("", True, stage.state.roster, entries, "", stage.clock())
        report = report_html(report_of(ceremony, context))
        assert "approved the token but not the sheet: ann, ben" in report
