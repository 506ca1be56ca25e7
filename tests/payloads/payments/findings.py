# SPDX-License-Identifier: Apache-2.0
"""Formats findings and check results with all their details, for comparison in tests."""

from approver_gui.payloads.preview import PayloadCheck, RowFinding


def described(findings):
    """Return each finding's text, with its check's name and outcome and the rows it marks."""
    return [*map(_described, findings)]


def _described(finding):
    if isinstance(finding, PayloadCheck):
        return f"{finding.name} {finding.outcome.name}: {_described(finding.message)}"
    if not isinstance(finding, RowFinding):
        return str(finding)
    marks = ", ".join(f"{mark.number} {mark.label}" for mark in finding.marks)
    scope = {True: "", False: "; whole file"}[finding.is_only_about_rows]
    return f"{finding} [{marks}{scope}]"
