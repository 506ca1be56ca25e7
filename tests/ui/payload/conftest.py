# SPDX-License-Identifier: Apache-2.0
"""Fixtures shared by the tests of a payload's preview."""

import pytest

from approver_gui.signing.checks import Verdict
from approver_gui.ui.payload.content_view import ContentView
from tests.flows.approving.operation import Request, open_next
from tests.flows.harness import ACKNOWLEDGED, Harness


@pytest.fixture
def approver_harness(tmp_path) -> Harness:
    return Harness(tmp_path)


@pytest.fixture
def review(approver_harness, show):
    """Return a function that approves the earlier payloads and shows the last one."""

    def show_last(*payloads: bytes) -> tuple[ContentView, list]:
        for payload in payloads[:-1]:
            approver_harness.approve(
                open_next(approver_harness, Request(payload, "earlier")), ACKNOWLEDGED
            )
            approver_harness.clock.move(seconds=1)
        opened = open_next(approver_harness, Request(payloads[-1], "current"))
        warnings = [item for item in opened.findings if item.verdict is Verdict.DOUBT]
        view = show(ContentView())
        view.resize(800, 500)
        view.show_content(opened.attached_sheet, warnings)
        return view, warnings

    return show_last
