# SPDX-License-Identifier: Apache-2.0
"""Fixtures shared by the tests of a payload's preview."""

from datetime import timedelta

import pytest

from approver_gui.signing.checks import Verdict
from approver_gui.ui.payload.content_view import ContentView
from tests.flows.approving.operation import Request, open_next
from tests.flows.harness import ACKNOWLEDGED, ApproverHarness
from tests.payloads.real_life import due_on


@pytest.fixture
def approver_harness(tmp_path) -> ApproverHarness:
    return ApproverHarness(tmp_path)


@pytest.fixture
def review(approver_harness, show):
    """Return a function that approves last month's payloads, and shows the last one."""

    def show_last(*payloads: bytes) -> tuple[ContentView, list]:
        for payload in payloads[:-1]:
            sheet = {"made_at": approver_harness.clock() - timedelta(days=28)}
            earlier = Request(due_on(payload, "2026-02-16"), "earlier", sheet=sheet)
            approver_harness.approve(open_next(approver_harness, earlier), ACKNOWLEDGED)
            approver_harness.clock.move(seconds=1)
        opened = open_next(approver_harness, Request(payloads[-1], "current"))
        warnings = [item for item in opened.findings if item.verdict is Verdict.DOUBT]
        view = show(ContentView())
        view.resize(800, 500)
        view.show_content(opened.attached_sheet, warnings)
        return view, warnings

    return show_last
