# SPDX-License-Identifier: Apache-2.0
"""A report as an HTML page."""

from collections.abc import Iterator
from html import escape

from approver_gui.features.evidence.report import Report, Section, Translate, Value, value_text
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, grouped_hex, to_pgp_words
from approver_gui.tokens.findings import VERDICT_LABELS

WORDS_A_LINE = 8
"""Comparison words per line. A line of hex has half as many groups, so they align."""
_MARKS = {
    Verdict.GOOD: ("good", "&#9679;"),
    Verdict.DOUBT: ("doubt", "&#9650;"),
    Verdict.STOP: ("stop", "&#9632;"),
}
# The named families are the bundled fonts. The generic ones are for web browsers.
_STYLE = """
body { font-family: Inter, sans-serif; font-size: 9pt; color: #1b1b1b; background: #ffffff; }
body { font-variant-ligatures: none; }
h1, h2 { font-weight: 600; }
h1 { font-size: 14pt; margin-bottom: 2px; }
h2 { font-size: 10.5pt; margin-top: 10px; margin-bottom: 2px; }
p { margin-top: 2px; margin-bottom: 2px; }
th { text-align: left; font-weight: normal; color: #4a4a4a; }
.what { font-size: 10.5pt; }
.banner { font-weight: 600; color: #7a4a00; }
.good { font-weight: 600; color: #1d6b34; }
.doubt { font-weight: 600; color: #7a4a00; }
.stop { font-weight: 600; color: #a31515; }
.digest { font-family: 'DejaVu Sans Mono', monospace; font-size: 8pt; white-space: nowrap; }
.words { font-size: 8pt; }
.digest, .words { line-height: 14px; }
.note { font-size: 8pt; color: #4a4a4a; }
"""
_POLICY = "default-src 'none'; style-src 'unsafe-inline'"


def report_html(report: Report, translate: Translate = str, language: str = "en") -> str:
    """Render a report as translated HTML. ``language`` is a code such as ``de``."""
    return "\n".join(_lines(report, translate, language)) + "\n"


def _lines(report: Report, translate: Translate, language: str) -> Iterator[str]:
    def render(sentence: Sentence) -> str:
        return escape(sentence.render(translate))

    name, mark = _MARKS[report.verdict]
    yield "<!DOCTYPE html>"
    yield f'<html lang="{escape(language)}"><head><meta charset="utf-8">'
    yield f'<meta http-equiv="Content-Security-Policy" content="{_POLICY}">'
    yield f"<title>{render(report.title)}</title><style>{_STYLE}</style></head><body>"
    yield f"<h1>{render(report.title)}</h1>"
    if report.banner:
        yield f'<p class="banner">{render(report.banner)}</p>'
    yield f'<p class="what">{render(report.what)}</p>'
    if report.approved_by:
        yield f'<p class="what">{render(report.approved_by)}</p>'
    label = f"{mark} {render(VERDICT_LABELS[report.verdict.value])}:"
    yield f'<p><span class="{name}">{label}</span> {render(report.outcome)}</p>'
    for section in report.sections:
        yield f"<h2>{render(section.title)}</h2>"
        yield from _section(section, translate)
        if section.note:
            yield f'<p class="note">{render(section.note)}</p>'
    yield "</body></html>"


def _section(section: Section, translate: Translate) -> Iterator[str]:
    if section.rows:
        yield '<table width="100%" cellpadding="2" cellspacing="0">'
        for label, value in section.rows:
            head = f'<th width="20%" valign="top">{escape(label.render(translate))}</th>'
            yield f"<tr>{head}{_cells(value, translate)}</tr>"
        yield "</table>"
    if section.columns:
        yield '<table width="100%" border="1" cellpadding="2" cellspacing="0">'
        heads = (f"<th>{escape(column.render(translate))}</th>" for column in section.columns)
        yield f"<tr>{''.join(heads)}</tr>"
        for line in section.lines:
            cells = (
                f'<td valign="top">{escape(value_text(cell, translate))}</td>' for cell in line
            )
            yield f"<tr>{''.join(cells)}</tr>"
        yield "</table>"


def _cells(value: Value, translate: Translate) -> str:
    """Return the HTML table cells for a value.

    A digest has two cells, for hex and comparison words. Any other value has one.
    """
    if not isinstance(value, bytes):
        return f'<td valign="top" colspan="2">{escape(value_text(value, translate))}</td>'
    groups = grouped_hex(value, WORDS_A_LINE // 2).replace("\n", "<br>")
    words = to_pgp_words(value)
    rows = (words[at : at + WORDS_A_LINE] for at in range(0, len(words), WORDS_A_LINE))
    spoken = "<br>".join(" ".join(row) for row in rows)
    shown = f'<td valign="top" width="20%" class="digest">{groups}</td>'
    return f'{shown}<td valign="top" class="words">{spoken}</td>'
