# SPDX-License-Identifier: Apache-2.0
"""Reads the HSM audit log as a stream of events.

1. An event consists of several ``Name : value`` lines. Every event is expected to start with
   the same field as the first event, usually ``Time``.
2. A file contains these lines, either plain or in a CloudWatch format (see ``audit_pages``).
   Entries from other streams of the log group are counted and skipped.
3. Unknown fields, unknown opcodes and the original lines are preserved.
4. Gaps in the log are reported as findings, not raised as errors. A log with a gap is still
   evidence and is read to the end; a truncated log is read as far as it goes. Only text that is
   not a log is rejected.
5. Lines, events and entries have size limits, so memory use does not grow with the file.

The log is not proof by itself: anyone with write access to the file can alter it.

Source: AWS CloudHSM User Guide, "Interpreting HSM audit logs" and "HSM audit log reference".
"""

import io
import os
import re
from collections import Counter
from collections.abc import Generator, Iterator
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from itertools import chain
from pathlib import Path
from typing import BinaryIO

from approver_gui.features.evidence import audit_pages as pages
from approver_gui.filesystem import MAX_PIPE_BYTES, is_allowed_pipe, open_regular, read_limited
from approver_gui.text import Sentence, say

MAX_LINE_CHARACTERS = 4096
MAX_EVENT_LINES = 64
MAX_STRAY_LINES = 64
"""The maximum number of lines allowed before the first event."""

SIGNATURES_ARE_NOT_LOGGED = say(
    "CloudHSM does not log signing operations, so a missing entry does not prove that nothing"
    " was signed."
)

OPCODES = {
    0x1: "CN_INIT_TOKEN",
    0x3: "CN_CREATE_USER",
    0x4: "CN_CREATE_CO",
    0x9: "CN_CHANGE_PSWD",
    0xD: "CN_LOGIN",
    0xE: "CN_LOGOUT",
    0x11: "CN_DESTROY_OBJECT",
    0x12: "CN_SHARE_OBJECT",
    0x17: "CN_GENERATE_KEY",
    0x19: "CN_GENERATE_KEY_PAIR",
    0x1A: "CN_WRAP_KEY",
    0x1B: "CN_UNWRAP_KEY",
    0x1D: "CN_GEN_PSWD_ENC_KEY",
    0x1E: "CN_NIST_AES_WRAP",
    0x95: "CN_INIT_DONE",
    0xA1: "CN_DELETE_USER",
    0xF0: "CN_EXTRACT_MASKED_OBJECT_USER",
    0xF1: "CN_INSERT_MASKED_OBJECT_USER",
    0xFC: "CN_CREATE_APPLIANCE_USER",
}
"""The opcodes with published numbers. Other opcodes are named in the log itself."""

_TIME = "time"
_SEQUENCE = "sequence no"
_TARGET = "target user name"
_STARTS = frozenset({_TIME, _SEQUENCE})
_FIELDS = frozenset(
    {
        *(_TIME, _SEQUENCE, "reboot counter", "command type(hex)", "opcode", "session handle"),
        *("response", "log type", "user name", "user type", "version no", "user id"),
        *("target user name", "target user type"),
        *("priv/secret key handle", "public key handle"),
    }
)
_NEXT_BEHIND = re.compile(r"\t(?=Time\s*:)")
_BLANKS = str.maketrans({"\u00a0": " ", "\0": None})
"""Cleans up no-break spaces from web pages and NUL padding from fixed-width fields."""
_CONTROL = "CWL CONTROL MESSAGE"
"""The start of the message that CloudWatch sends to test a subscription."""
_MOST_SPELLINGS = 64
"""The maximum number of cached field name spellings. A log has one per field."""
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_NUMBER = re.compile(r"0x([0-9a-fA-F]{1,16})|([0-9]{1,20})")
_NAMED = re.compile(r"(.*?)\s*\((0x[0-9a-fA-F]{1,16}|[0-9]{1,20})\)")
_MICROSECONDS = re.compile(r"usecs:([0-9]{1,18})\b")
_RESPONSE = re.compile(r"([0-9]{1,10})\s*:\s*(?:HSM (?:Return|Error):\s*)?(.*)")


@dataclass(frozen=True, slots=True)
class AuditEvent:
    """One untrusted audit log event. Fields that cannot be parsed are None or empty."""

    stream: str  # name of the log stream (one per HSM); empty if unknown
    # the event's starting position, from 1: the line of a text file or the entry of a JSON
    # export
    line: int
    at: datetime | None
    sequence: int | None  # the event's number in its stream, from 0
    reboots: int | None  # the reboot counter of the HSM
    opcode: str  # the operation, ``CN_...``
    response: str  # ``SUCCESS`` or the HSM's error text; its number is in ``response_code``
    response_code: int | None
    log_type: str  # determines which fields the event has
    username: str  # the target user if there is one, otherwise the acting user
    # handle of the affected private or secret key, or of the only key
    private_handle: int | None
    raw: tuple[str, ...]  # the original lines, without empty ones
    by: str = ""  # the acting user, if the log also names a target user


@dataclass(frozen=True, slots=True)
class LogCut:
    """The position at which a log is truncated."""

    stream: str
    line: int  # start of the last event before the truncation, as in :class:`AuditEvent`
    rest: str  # the message that the download tool printed there; untrusted, may be empty


def read_log(
    path: Path,
    stream: str = "",
    progress: pages.Progress | None = None,
    passed_over: Counter[str] | None = None,
    cuts: list[LogCut] | None = None,
) -> Iterator[AuditEvent]:
    """Yield the events in a text file or in any CloudWatch export.

    ``stream`` is the stream name to use if the file has none. Entries that are not events are
    counted per stream in the ``passed_over`` counter. The positions at which the log is
    truncated are appended to the ``cuts`` list.
    """
    with pages.reading_log(path), _open(path) as file:
        yield from read_events(file, stream, progress, passed_over, cuts)


def _open(path: Path) -> BinaryIO:
    if is_allowed_pipe(path):
        return io.BytesIO(read_limited(path, MAX_PIPE_BYTES))
    return os.fdopen(open_regular(path, os.O_RDONLY), "rb", 0)


def read_events(
    file: BinaryIO,
    stream: str = "",
    progress: pages.Progress | None = None,
    passed_over: Counter[str] | None = None,
    cuts: list[LogCut] | None = None,
) -> Iterator[AuditEvent]:
    reader = _EventReader(
        Counter() if passed_over is None else passed_over, [] if cuts is None else cuts
    )
    try:
        yield from _events(reader, pages.decoded(file, progress), stream)
    except pages.LogCutError as cut:
        if not reader.head:
            raise
        yield from reader.end()
        reader.note_cut(cut.rest)


def _events(reader: _EventReader, chunks: Iterator[str], stream: str) -> Iterator[AuditEvent]:
    start = next((chunk for chunk in chunks if not chunk.isspace()), "")
    everything = chain([start], chunks)
    pages.refuse_other_forms(start)
    if (begin := pages.json_begins(start)) is not None:
        entries = pages.messages(chain([start[begin:]], chunks))
    elif pages.is_packed(start):
        entries = pages.packed(everything)
    elif pages.is_table(start):
        entries = pages.rows(f"{line}\n" for _, lines in _lines(everything) for line in lines)
    else:
        for first, lines in _lines(everything):
            yield from reader.take(stream, first, lines, is_text=True)
        yield from reader.end()
        return
    for entry, (stream_name, message) in enumerate(entries, 1):
        yield from reader.take(
            stream_name or stream, entry, message.split("\n"), is_named=bool(stream_name)
        )
    yield from reader.end()


class _EventReader:
    """Assembles log lines into events."""

    def __init__(self, passed_over: Counter[str], cuts: list[LogCut]) -> None:
        self._passed_over = passed_over
        self._cuts = cuts
        self._prefixes = pages.LinePrefixes()
        self.head = ""  # the field name that starts every event; empty before the first event
        self._stream = ""
        self._start = 0
        self._strays = self._others_strays = 0
        self._is_in_json = False
        self._names: dict[str, str] = {}
        self._fields: dict[str, str] = {}
        self._raw: list[str] = []

    def note_cut(self, rest: str) -> None:
        """Record that the log is truncated after the last event, unless already recorded."""
        places = [(cut.stream, cut.line) for cut in self._cuts[-1:]]
        if (self._stream, self._start) not in places:
            self._cuts.append(LogCut(self._stream, self._start, rest))

    def take(
        self,
        stream: str,
        first: int,
        lines: list[str],
        *,
        is_text: bool = False,
        is_named: bool = False,
    ) -> Iterator[AuditEvent]:
        """Process log lines, and yield each event as soon as it is complete.

        ``first`` is the position of the first line. If ``is_text`` is true, the lines are from
        a text file: they continue those of the previous call and may name a different stream.
        """
        if stream != self._stream and not (is_text and self._stream):
            yield from self._flush_event()
            self._stream = stream
        for at, raw_line in enumerate(lines):
            line = raw_line
            place = first + at if is_text else first
            name, colon, value = line.partition(":")
            # fast path for almost every line; the block below handles the rest
            key = self._names.get(name, "")
            if not key or "\t" in value:
                line = yield from self._unwrap_line(line, is_text=is_text)
                if not line:
                    continue
                name, colon, value = line.partition(":")
                key = _key(name)
                if key in _FIELDS and len(self._names) < _MOST_SPELLINGS:
                    self._names[name] = key
            if key in _STARTS and self._is_start(key):
                yield from self._flush_event()
                self._start = place
            elif not self._raw and is_named:
                self._passed_over[stream] += 1
                self._others_strays += 1
                break
            elif not self._raw:
                self._strays += 1
                if self._strays > MAX_STRAY_LINES:
                    message = say("no event was recognised up to line {place}")
                    raise pages.not_a_log(message.format(place=place))
                continue
            self._keep(line, key, value if colon else None)
        if not is_text and len(lines) > 1:  # a multi-line entry contains a complete event
            yield from self._flush_event()

    def _keep(self, line: str, key: str, value: str | None) -> None:
        if len(line) > MAX_LINE_CHARACTERS or len(self._raw) == MAX_EVENT_LINES:
            raise pages.not_a_log(
                say("the event at position {place} is too long").format(place=self._start)
            )
        self._raw.append(line)
        if key in _FIELDS and key not in self._fields and value is not None:
            self._fields[key] = value.strip()

    def _unwrap_line(self, line: str, *, is_text: bool) -> Generator[AuditEvent, None, str]:
        """Yield any event that ends before this line, and return the line's log text.

        Returns an empty string if the line should be skipped.
        """
        if self._is_in_json:
            self._is_in_json = not line.startswith("}")
            return ""
        if is_text:
            # AWS CLI output with --query ... text
            if _is_field(line) and (match := _NEXT_BEHIND.search(line)):
                name, _, value = line[: match.start()].partition(":")
                self._keep(line[: match.start()], _key(name), value)
                return line[match.end() :]
            stream_name, line = self._prefixes.taken_off(line)
            if stream_name and stream_name != self._stream:
                yield from self._flush_event()
                self._stream = stream_name
        if not line or line.isspace():
            return ""
        if line[0] == "{" or line.startswith(_CONTROL):
            # an entry from the cluster's own stream (about certificates) or from CloudWatch
            # itself
            yield from self._flush_event()
            self._passed_over[self._stream] += 1
            self._is_in_json = line.rstrip() == "{"
            return ""
        if self.head and not _is_field(line) and (rest := pages.tool_message(line)):
            yield from self._flush_event()
            self.note_cut(rest)
            return ""
        return line

    def end(self) -> Iterator[AuditEvent]:
        yield from self._flush_event()
        if (self._strays or self._others_strays) and not self.head:
            raise pages.not_a_log(say("it contains no events"))

    def _is_start(self, key: str) -> bool:
        self.head = self.head or key
        return key == self.head or key in self._fields or not self._raw

    def _flush_event(self) -> Iterator[AuditEvent]:
        if not self._raw:
            return
        fields = self._fields
        get = self._fields.get
        opcode, opcode_number = _named(get("opcode", ""))
        response, code = _response(get("response", ""))
        username = _plain_text(get("user name", ""))
        target = _plain_text(get(_TARGET, ""))
        is_about_another = _TARGET in fields
        yield AuditEvent(
            stream=self._stream,
            line=self._start,
            at=_time(get(_TIME, "")),
            sequence=_number(get(_SEQUENCE, "")),
            reboots=_known_number(get("reboot counter", "")),
            opcode=opcode or OPCODES.get(opcode_number or 0, ""),
            response=response,
            response_code=code,
            log_type=_named(get("log type", ""))[0],
            username=target if is_about_another else username,
            private_handle=_known_number(get("priv/secret key handle", "")),
            raw=tuple([raw_line.removesuffix("\r") for raw_line in self._raw]),
            by=username if is_about_another else "",
        )
        self._fields = {}
        self._raw = []


def _key(name: str) -> str:
    return " ".join(name.split()).casefold()


def _is_field(line: str) -> bool:
    return _key(line.partition(":")[0]) in _FIELDS


def _number(text: str) -> int | None:
    match = _NUMBER.fullmatch(text)
    if match is None:
        return None
    return int(match[1], 16) if match[1] else int(match[2])


_known_number = lru_cache(256)(_number)
"""A cached parser for numbers that recur in many events."""


@lru_cache(256)
def _plain_text(text: str) -> str:
    return text.translate(_BLANKS).strip()


@lru_cache(256)
def _named(text: str) -> tuple[str, int | None]:
    """Parse ``NAME (0x1)``, ``NAME`` or ``0x1`` into a name and a number."""
    text = _plain_text(text)
    if (number := _number(text)) is not None:
        return "", number
    match = _NAMED.fullmatch(text)
    return (match[1], _number(match[2])) if match else (text, None)


@lru_cache(256)
def _response(text: str) -> tuple[str, int | None]:
    text = _plain_text(text)
    match = _RESPONSE.fullmatch(text)
    return (match[2], int(match[1])) if match else (text, None)


def _time(text: str) -> datetime | None:
    match = _MICROSECONDS.search(text)
    try:
        if match:
            return _EPOCH + timedelta(microseconds=int(match[1]))
        spelled = text.partition(",")[0].strip()
        return datetime.strptime(spelled, "%m/%d/%y %H:%M:%S.%f").replace(tzinfo=UTC)
    except ValueError, OverflowError:
        return None


def _lines(chunks: Iterator[str]) -> Iterator[tuple[int, list[str]]]:
    """Yield batches of lines without line endings, each with its first line number."""
    number = 1
    rest = ""
    for chunk in chunks:
        *lines, rest = (rest + chunk).split("\n")
        yield number, lines
        number += len(lines)
        if len(rest) > MAX_LINE_CHARACTERS:
            raise pages.not_a_log(say("line {place} is too long").format(place=number))
    yield number, [rest]


# --- Detecting gaps, duplicates and restarts in each stream ---

MAX_FINDINGS = 1000
MAX_STREAMS = 1000


@dataclass(frozen=True, slots=True)
class LogFinding:
    """An irregularity in an audit log, such as a gap or a restart."""

    # A1 starts late, A2 gap, A3 restart, A4 duplicate, A5 number decreases, A6 no number, A7 no
    # time, A8 truncated, A9 empty
    finding_id: str
    stream: str
    line: int  # position of the affected event, as in :class:`AuditEvent`
    message: Sentence


@dataclass(frozen=True, slots=True)
class StreamSummary:
    """One stream of a log, with its first and its last event."""

    stream: str
    events: int
    first: AuditEvent
    last: AuditEvent


@dataclass(frozen=True, slots=True)
class LogSummary:
    """A summary of the streams and findings of an audit log."""

    streams: tuple[StreamSummary, ...]  # in order of first appearance
    findings: tuple[LogFinding, ...]  # the first 1,000 findings
    more_findings: int  # the number of further findings
    # the number of skipped entries (not events) per stream
    passed_over: tuple[tuple[str, int], ...] = ()


@dataclass(slots=True)
class LogWatch:
    """Checks audit events one at a time, with bounded memory for a log of any length."""

    # pass this and ``cuts`` to ``read_log``
    passed_over: Counter[str] = field(default_factory=Counter)
    cuts: list[LogCut] = field(default_factory=list)
    _streams: dict[str, StreamSummary] = field(default_factory=dict)
    _timeless: dict[str, tuple[int, int]] = field(default_factory=dict)
    _findings: list[LogFinding] = field(default_factory=list)
    _more: int = 0

    def check(self, event: AuditEvent) -> tuple[LogFinding, ...]:
        """Check the next event and return its findings."""
        before = self._streams.get(event.stream)
        if before is None and len(self._streams) == MAX_STREAMS:
            raise pages.not_a_log(
                say("it has more than {most} streams").format(most=MAX_STREAMS)
            )
        findings = tuple(
            LogFinding(finding_id, event.stream, event.line, message)
            for finding_id, message in _between(before.last if before else None, event)
        )
        if before and _is_cut_off(before) and not self._is_cut_recorded(before):
            message = say("The event is truncated: data is missing after it.")
            findings = (LogFinding("A8", event.stream, before.last.line, message), *findings)
        first, count = (before.first, before.events) if before else (event, 0)
        self._streams[event.stream] = StreamSummary(event.stream, count + 1, first, event)
        if event.at is None:
            line, count = self._timeless.get(event.stream, (event.line, 0))
            self._timeless[event.stream] = line, count + 1
        # A7 findings are reported together in the summary
        noted = [finding for finding in findings if finding.finding_id != "A7"]
        capacity = MAX_FINDINGS - len(self._findings)
        self._findings += noted[:capacity]
        self._more += len(noted[capacity:])
        return findings

    def _is_cut_recorded(self, summary: StreamSummary) -> bool:
        return any(
            (cut.stream, cut.line) == (summary.stream, summary.last.line) for cut in self.cuts
        )

    def summary(self) -> LogSummary:
        streams = tuple(self._streams.values())
        ends = [
            LogFinding("A8", cut.stream, cut.line, _truncation_message(cut))
            for cut in self.cuts
        ]
        ends += [
            LogFinding("A8", stream_summary.stream, stream_summary.last.line, _CUT_OFF)
            for stream_summary in streams
            if _is_cut_off(stream_summary) and not self._is_cut_recorded(stream_summary)
        ]
        timeless = [
            LogFinding(
                "A7", stream, line, _no_time_message(count, self._streams[stream].events)
            )
            for stream, (line, count) in self._timeless.items()
        ]
        if not streams:
            ends = [LogFinding("A9", "", 0, say("The log contains no events."))]
        others = tuple(sorted(self.passed_over.items()))
        return LogSummary(streams, (*timeless, *self._findings, *ends), self._more, others)


_NO_TIME = say("The event has no readable timestamp.")
_CUT_OFF = say("The last event is incomplete, because the file is truncated.")


def _no_time_message(count: int, events: int) -> Sentence:
    if count == 1:
        return _NO_TIME
    message = say("{count} events have no readable timestamp; this is the first of them.")
    if count == events:
        message = say(
            "None of the {count} events has a readable timestamp, so they cannot be compared"
            " with the journal. Download the log again and open it unmodified."
        )
    return message.format(count=count)


def _truncation_message(cut: LogCut) -> Sentence:
    if not cut.rest:
        return _CUT_OFF
    message = say("The log is truncated here. The program that downloaded it reported: {rest}")
    return message.format(rest=cut.rest)


def _is_cut_off(summary: StreamSummary) -> bool:
    """Return whether the stream's last event lacks its usual final field."""
    return not (summary.last.log_type or (summary.last.response and not summary.first.log_type))


def _between(before: AuditEvent | None, event: AuditEvent) -> Iterator[tuple[str, Sentence]]:
    number = event.sequence
    if number is None:
        yield "A6", say("The event has no readable sequence number.")
    if event.at is None:
        yield "A7", _NO_TIME
    if before is None:
        if number:
            yield "A1", _begins_late(number)
        return
    restarted = None not in (before.reboots, event.reboots) and event.reboots != before.reboots
    if restarted:
        message = say("The HSM was restarted: its reboot counter changed from {old} to {new}.")
        yield "A3", message.format(old=f"0x{before.reboots:x}", new=f"0x{event.reboots:x}")
    last = before.sequence
    if number is None or last is None or number == last + 1 or (restarted and number == 0):
        return
    if number > last + 1:
        message = say("Missing events: {count} (sequence numbers {first} to {last}).")
        yield "A2", message.format(count=number - last - 1, first=last + 1, last=number - 1)
    elif restarted:
        yield "A1", _begins_late(number)
    elif number == last:
        yield "A4", say("The event repeats sequence number {number}.").format(number=number)
    else:
        message = say("The sequence number decreases from {last} to {number}.")
        yield "A5", message.format(last=last, number=number)


def _begins_late(number: int) -> Sentence:
    message = say(
        "The stream starts at sequence number {number}. Earlier events are not in this file."
    )
    return message.format(number=number)
