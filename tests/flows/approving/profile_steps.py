# SPDX-License-Identifier: Apache-2.0
"""Sets the profile of the test key, and approves payloads for it."""

from approver_gui.flows.approving.history_types import ClusterKey
from approver_gui.flows.approving.profiles.options import ProfileChange
from approver_gui.payloads.preview import urgent_headlines
from tests.flows.approving.operation import DESPITE_FINDINGS, open_next

PROFILE_KEY = ClusterKey("", "0x220d", "", "")


def set_profile(approver, **settings):
    return approver.flow.profiles.set(PROFILE_KEY, ProfileChange(**settings))


def approve_request(approver, request):
    approver.approve(open_next(approver, request), DESPITE_FINDINGS)


def urgent_texts(opened):
    return [str(text) for it in opened.findings for text in urgent_headlines(it.words)]
