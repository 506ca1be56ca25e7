# SPDX-License-Identifier: Apache-2.0
"""Opens and approves drafts of certificates, CSRs and CRLs as an approver."""

from approver_gui.tokens.sheet import SheetKey
from tests.flows.approving.operation import DESPITE_FINDINGS, Request, open_next
from tests.pki.draft_builders import ROOT_FINGERPRINT

ROOT_SHEET_KEY = SheetKey("0x220d", "release-key", ROOT_FINGERPRINT)


def open_draft(approver, data, **sheet):
    return open_next(
        approver, Request(data, "draft.tbs", sheet={"key": ROOT_SHEET_KEY, **sheet})
    )


def approve_draft(approver, data):
    assert approver.approve(open_draft(approver, data), DESPITE_FINDINGS)
    approver.clock.move(seconds=1)
