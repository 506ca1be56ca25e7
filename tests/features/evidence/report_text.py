# SPDX-License-Identifier: Apache-2.0
"""Reads the rows and tables of a ceremony's report as plain text."""

from approver_gui.features.evidence.report import Report, Value

LIMITS_TITLE = "What the journal cannot show"


def report_rows(report: Report) -> dict[str, Value]:
    return {str(name): value for part in report.sections for name, value in part.rows}


def report_table(report: Report, title: str) -> list[tuple[str, ...]]:
    (section,) = (part for part in report.sections if str(part.title) == title)
    return [tuple(str(cell) for cell in line) for line in section.lines]


def journal_limits(report: Report) -> str:
    """Return the report's section on what the journal cannot show."""
    return " ".join(text for (text,) in report_table(report, LIMITS_TITLE))
