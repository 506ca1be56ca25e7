# SPDX-License-Identifier: Apache-2.0
"""Converts the parts of a preview to plain text, so that tests can compare whole results."""

from approver_gui.payloads.preview import RowFinding
from approver_gui.payloads.readers import build_preview
from approver_gui.text import full_text


def texts(values):
    return [*map(full_text, values)]


def table_text(section):
    """Return a table's headings and rows, each with its cells joined by a bar."""
    return ["|".join(texts(cells)) for cells in (section.columns, *section.lines)]


def row_text(section):
    return {full_text(label): full_text(value) for label, value in section.rows}


def marks_of(message):
    """Return the payment number and the label of each row that a message marks."""
    marks = message.marks if isinstance(message, RowFinding) else ()
    return [(mark.number, str(mark.label)) for mark in marks]


def check_text(checks):
    """Return each check's name, its outcome (with NOTE if it is a note) and its message."""
    return [
        (it.name, f"{it.outcome.name}{' NOTE' * it.is_note}", full_text(it.message))
        for it in checks
    ]


def section_text(preview):
    """Return the text of every section."""
    lines = []
    for part in preview.parts:
        others = [field for fields in part.other_fields for field in fields]
        rows = (*part.rows, part.columns, *part.lines, *others, (part.text,))
        lines += [" | ".join(map(full_text, row)) for row in rows]
    return "\n".join(lines)


def preview_warnings(data):
    return [str(doubt) for doubt in build_preview(data).doubts]
