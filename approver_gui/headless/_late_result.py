# SPDX-License-Identifier: Apache-2.0
"""The JSON form of a late rejection, for ``execute`` and ``report``."""

from approver_gui.flows.ceremony._late_rejections import LateRejection


def late_fields(late: LateRejection) -> dict[str, object]:
    return {
        "ceremony": late.ceremony,
        "operation_id": late.operation_id,
        "username": late.recorded.username,
        "reason": late.recorded.reason,
        "verified": late.is_verified,
        "closed_reason": late.closed.text("reason") if late.closed else None,
    }
