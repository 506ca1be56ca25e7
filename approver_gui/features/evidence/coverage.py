# SPDX-License-Identifier: Apache-2.0
"""The coverage of an export: its computer, its time span, and the gaps in its journals."""

from dataclasses import dataclass
from datetime import datetime

from approver_gui.text import Sentence, say, utc


@dataclass(frozen=True, slots=True)
class Gap:
    """A time span whose operations may be missing. None is an open end."""

    reason: str  # the value for JSON output
    since: datetime | None
    until: datetime | None
    message: Sentence

    def overlaps(self, start: datetime, end: datetime) -> bool:
        return (self.since or start) <= end and start <= (self.until or end)


@dataclass(frozen=True, slots=True)
class ExportCoverage:
    """The part of a period that an export covers."""

    computer: str = ""  # the exporting computer's name; untrusted, and empty for version 0.4.0
    journal: str = ""  # the start of the first seal, which a restored journal keeps
    exported_at: datetime | None = None
    span: tuple[datetime, datetime] | None = None
    gaps: tuple[Gap, ...] = ()

    def message(self) -> Sentence:
        message = say(
            "This export covers only one computer ({computer}, journal {journal}), from {since}"
            " to {until}. Of the operations on other computers, it has only the signatures"
            " whose receipts this one has read."
        )
        if self.span is None:
            message = say(
                "This export is from one computer ({computer}, journal {journal}), whose"
                " journal covers no part of the period."
            )
        since, until = self.span or ("", "")
        computer = self.computer or say("name not recorded")
        return message.format(computer=computer, journal=self.journal, since=since, until=until)

    def fields(self) -> dict[str, object]:
        """Return the content of ``coverage.json``, which is also part of the JSON output."""
        return {
            "computer": self.computer or None,
            "journal": self.journal,
            "exported_at": self.exported_at and utc(self.exported_at),
            **_span_fields(*self.span or (None, None)),
            "gaps": [
                {
                    "reason": it.reason,
                    **_span_fields(it.since, it.until),
                    "words": str(it.message),
                }
                for it in self.gaps
            ],
        }


def _span_fields(since: datetime | None, until: datetime | None) -> dict[str, str | None]:
    return {"from": utc(since) if since else None, "until": utc(until) if until else None}
