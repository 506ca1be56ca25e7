# SPDX-License-Identifier: Apache-2.0
"""Tests for reading HSM audit logs in any format and size, and for finding gaps."""

import base64
import csv
import gc
import gzip
import io
import json
import random
import tracemalloc
from collections import deque
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from approver_gui.errors import FileAccessError
from approver_gui.features.evidence.audit_log import (
    MAX_EVENT_LINES,
    MAX_FINDINGS,
    MAX_LINE_CHARACTERS,
    MAX_STRAY_LINES,
    MAX_STREAMS,
    AuditEvent,
    LogWatch,
    read_events,
    read_log,
)
from approver_gui.features.evidence.audit_pages import (
    CHUNK_BYTES,
    MAX_ENTRY_CHARACTERS,
    log_files,
    messages,
)
from tests.hsm.log_text import PUBLISHED, GeneratedStream, a_page, an_event, read
from tests.hsm.log_text import examine_audit_log as examine

# --- Single events ---


def only(untrusted: str | bytes) -> AuditEvent:
    (event,) = read(untrusted)
    return event


def with_line(name: str, value: str) -> AuditEvent:
    """Return the published event with the value of one line replaced."""
    lines = PUBLISHED.splitlines()
    return only(
        "\n".join(f"{name} : {value}" if line.startswith(name) else line for line in lines)
    )


def test_published_event_is_fully_parsed():
    assert only(PUBLISHED) == AuditEvent(
        stream="",
        line=1,
        at=datetime(2017, 12, 19, 21, 1, 17, 174902, UTC),
        sequence=2,
        reboots=0xE8,
        opcode="CN_CREATE_APPLIANCE_USER",
        response="SUCCESS",
        response_code=0,
        log_type="MGMT_USER_DETAILS_LOG",
        username="app_user",
        private_handle=None,
        raw=tuple(PUBLISHED.splitlines()),
    )


@pytest.mark.parametrize("between", [": ", "\t: ", ":", "   :   "])
@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_whitespace_and_line_endings_do_not_affect_parsing(between, end):
    keys = "Priv/Secret Key Handle : 131079\nPublic Key Handle : 131078\n"
    lines = [line.replace(" : ", between, 1) for line in (PUBLISHED + keys).splitlines()]
    event, original = only(end.join(lines) + end), only(PUBLISHED + keys)
    assert event.raw == tuple(lines)
    for name in ("opcode", "sequence", "username", "at", "response_code", "private_handle"):
        assert getattr(event, name) == getattr(original, name)
    assert event.private_handle == 131079


@pytest.mark.parametrize(
    ("line", "logged", "names", "expected"),
    [
        ("Opcode", "CN_SET_M_VALUE (0x97)", "opcode", ("CN_SET_M_VALUE",)),
        ("Opcode", "CN_LOGIN", "opcode", ("CN_LOGIN",)),
        ("Opcode", "0xd", "opcode", ("CN_LOGIN",)),
        ("Opcode", "(0xd)", "opcode", ("CN_LOGIN",)),
        ("Opcode", "0x7777", "opcode", ("",)),
        ("Opcode", "CN_ODD (name) (0x5)", "opcode", ("CN_ODD (name)",)),
        ("Opcode", "0x" + "f" * 17, "opcode", ("0x" + "f" * 17,)),
        ("Response", "0: HSM Return: SUCCESS", "response response_code", ("SUCCESS", 0)),
        ("Response", "163:HSM Error: RET_NO", "response response_code", ("RET_NO", 163)),
        ("Response", "157:a: b", "response response_code", ("a: b", 157)),
        ("Response", "SUCCESS", "response response_code", ("SUCCESS", None)),
        ("Sequence No", "0xno", "sequence reboots", (None, 0xE8)),
        ("Reboot counter", "-1", "sequence reboots", (2, None)),
        ("User Name", "a\x1b[2Jb\ufffd", "username", ("a\x1b[2Jb\ufffd",)),
        ("Time", "1/2/18 03:04:05.000006", "at", (datetime(2018, 1, 2, 3, 4, 5, 6, UTC),)),
        ("Time", "odd, usecs:1000001", "at", (datetime(1970, 1, 1, 0, 0, 1, 1, UTC),)),
        ("Time", "unreadable", "at", (None,)),
        ("Time", "13/13/18 03:04:05.000006", "at", (None,)),
        ("Time", f"12/19/17 21:01:17.174902, usecs:{10**18 - 1}", "at", (None,)),
    ],
)
def test_each_field_is_parsed_or_left_empty(line, logged, names, expected):
    event = with_line(line, logged)
    assert tuple(getattr(event, name) for name in names.split()) == expected


def test_unknown_lines_are_preserved():
    more = "Target User ID : 7\nUser Name : user2\nno field at all\n : nameless\n\n"
    event = only(PUBLISHED + more)
    assert event.username == "app_user"
    assert event.raw[10:] == tuple(more.splitlines()[:4])


def test_acting_user_is_distinguished_from_target_user():
    deletion = an_event(0, opcode="CN_DELETE_USER (0xa1)").replace("user1", "head")
    more = "Target User Name : lena\nTarget User Type : CN_CRYPTO_USER (1)\n"
    without = deletion.replace("User Name : head", "Target User Name : lena")
    for text, expected in (
        (deletion, ("head", "")),
        (deletion + more, ("lena", "head")),
        (without, ("lena", "")),
    ):
        event = only(text)
        assert (event.username, event.by) == expected


# --- Multiple events ---


def test_event_may_lack_time_or_start_with_sequence_number():
    timeless = an_event(1).split("\n", 1)[1]
    events = read(an_event(0) + timeless + an_event(2))
    assert [(e.sequence, e.at is None) for e in events] == [(0, False), (1, True), (2, False)]
    turned = ""
    for number in range(3):
        time, sequence, *others = an_event(number).splitlines()
        turned += "\n".join([sequence, time, *others]) + "\n"
    assert [(event.sequence, event.at is None) for event in read(turned)] == [
        (number, False) for number in range(3)
    ]


def test_bom_and_leading_lines_are_skipped():
    text = "\ufeff" + "$ cat log\n" * MAX_STRAY_LINES + "\n" * 50 + PUBLISHED
    assert only(text).line == MAX_STRAY_LINES + 51


@given(st.binary(max_size=300))
@example(b"{")
@example(b'{"events": [')
@example(b"Time:")
def test_arbitrary_bytes_yield_events_or_file_error(untrusted):
    for before in (b"", b"Time: 1\n", b'{"events": [{"message": "Time: '):
        with suppress(FileAccessError):
            assert all(event.raw for event in read(before + untrusted))


LINES = [
    *PUBLISHED.splitlines(),
    "Time",
    "Sequence No",
    "Opcode : (0x)",
    "a:b:c",
    "",
    " ",
    "\r",
]


@given(st.lists(st.sampled_from(LINES), max_size=60))
def test_raw_lines_are_preserved_in_order(lines):
    untrusted = "Time: 1\n" + "\n".join(lines)
    raw = [line for event in read(untrusted) for line in event.raw]
    assert "".join("".join(raw).split()) == "".join(untrusted.split())


# --- Large files ---


def a_long_log(events):
    for start in range(0, events, 500):
        yield "".join(map(an_event, range(start, start + 500))).encode()


def a_long_page(events):
    yield b'{"events": ['
    for number in range(events):
        (wrapped,) = a_page([an_event(number)]).split('"events": [')[1].split("],")[:1]
        yield (b"," if number else b"") + wrapped.encode()
    yield b"]}"


@pytest.mark.long
@pytest.mark.parametrize(("generate", "events"), [(a_long_log, 2_000), (a_long_page, 1_500)])
def test_memory_use_does_not_grow_with_log_size(generate, events, request):
    # Opening a window in an earlier test makes the garbage collector run less often.
    request.addfinalizer(partial(gc.set_threshold, *gc.get_threshold()))
    gc.set_threshold(700, 10, 10)
    reported: list[int] = []
    stream = read_events(
        GeneratedStream(generate(events)), progress=lambda done, _: reported.append(done)
    )
    first = next(stream)
    tracemalloc.start()
    try:
        (last,) = deque(stream, 1)
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
    assert (first.sequence, last.sequence) == (0, events - 1)
    assert peak < 3 * 1024 * 1024
    assert reported == sorted(reported)
    assert reported[-1] > events * 300


def test_progress_is_reported_for_every_chunk(tmp_path):
    path = tmp_path / "log"
    path.write_text("".join(map(an_event, range(2000))))
    reported: list[tuple[int, int]] = []
    events = list(read_log(path, "hsm-a", lambda done, total: reported.append((done, total))))
    size = path.stat().st_size
    assert (len(events), events[0].stream) == (2000, "hsm-a")
    assert reported == [(CHUNK_BYTES, size), (2 * CHUNK_BYTES, size), (size, size)]


def test_multibyte_character_may_span_reads():
    class OneByteStream(io.BytesIO):
        def read(self, _size: int | None = -1) -> bytes:
            return super().read(1)

    text = an_event().replace("user1", "us\u00e9r") * 3
    assert [event.username for event in read_events(OneByteStream(text.encode()))] == [
        "us\u00e9r"
    ] * 3


@pytest.mark.parametrize("place", ["missing", "folder"])
def test_unreadable_log_error_includes_path(tmp_path, place):
    (tmp_path / "folder").mkdir()
    with pytest.raises(FileAccessError, match=f"Cannot read the log.*{place}"):
        list(read_log(tmp_path / place))


# --- Gaps ---


def log(*numbers: int | tuple[int, int], stream: str = "hsm-a") -> list[AuditEvent]:
    """Return one audit log event for each argument.

    An argument is a sequence number or a (sequence number, reboot counter) pair.
    """
    pairs = (item if isinstance(item, tuple) else (item, 0xE8) for item in numbers)
    return read("".join(an_event(number, reboots=count) for number, count in pairs), stream)


NUMBERLESS = read(an_event(1).replace("0x1\n", "?\n", 1), "hsm-a")
COUNTERLESS = read(an_event(1).replace("Reboot counter", "Counter"), "hsm-a")
RESTARTED = ("A3", 21, "The HSM was restarted: its reboot counter changed from 0xe8 to 0xe9.")
MISSING = ("A2", 21, "Missing events: 3 (sequence numbers 2 to 4).")
BEGINS = "The stream starts at sequence number {}. Earlier events are not in this file."


@pytest.mark.parametrize(
    ("events", "expected"),
    [
        (log(0, 1, 2, 3), []),
        (log(0, 1, 5), [MISSING]),
        (log(7, 8), [("A1", 1, BEGINS.format(7))]),
        (
            log(0, 1, 1, 2, 0, 1),
            [
                ("A4", 21, "The event repeats sequence number 1."),
                ("A5", 41, "The sequence number decreases from 2 to 0."),
            ],
        ),
        (log(0, 1, (2, 0xE9)), [RESTARTED]),
        (log(0, 1, (0, 0xE9)), [RESTARTED]),
        (log(0, 1, (5, 0xE9)), [RESTARTED, MISSING]),
        (log(0, 1, (1, 0xE9)), [RESTARTED, ("A1", 21, BEGINS.format(1))]),
        (
            [*log(0), *NUMBERLESS, *log(5, 9)],
            [
                ("A6", 1, "The event has no readable sequence number."),
                ("A2", 11, "Missing events: 3 (sequence numbers 6 to 8)."),
            ],
        ),
        ([*log(0), *COUNTERLESS, *log(2)], []),
        ([], [("A9", 0, "The log contains no events.")]),
    ],
)
def test_gaps_repeats_and_restarts_are_reported_with_line_number(events, expected):
    findings = examine(events).findings
    assert [
        (finding.finding_id, finding.line, str(finding.message)) for finding in findings
    ] == expected


def test_log_watch_reports_every_finding_immediately_but_caps_its_summary():
    watch = LogWatch()
    first, second = log(0, 2)
    assert watch.check(first) == ()
    (finding,) = watch.check(second)
    assert (finding.finding_id, finding.stream) == ("A2", "hsm-a")
    assert watch.summary().findings == (finding,)
    for _ in range(MAX_FINDINGS + 4):
        watch.check(second)
    summary = watch.summary()
    assert (len(summary.findings), summary.more_findings) == (MAX_FINDINGS, 5)


@pytest.mark.long
def test_too_many_streams_are_refused():
    watch = LogWatch()
    for number in range(MAX_STREAMS):
        watch.check(*log(0, stream=f"hsm-{number}"))
    with pytest.raises(FileAccessError):
        watch.check(*log(0, stream="one more"))
    assert watch.check(*log(1, stream="hsm-0")) == ()


TEXTS = [an_event(number).rstrip("\n") for number in range(3)]
HSM, CLUSTER = "hsm-abc", "cluster-abc"
OTHER = '{"object_handle": 4, "op_code": "CreateObject", "response": "OK"}'


def table(names, rows, delimiter=","):
    out = io.StringIO()
    csv.writer(out, delimiter=delimiter).writerows([names, *rows] if names else rows)
    return out.getvalue()


def exported(text):
    return f"2026-02-17T10:00:00.000Z {text}\n"


def packed(text):
    return base64.b64encode(gzip.compress(text.encode(), mtime=0)).decode()


SUBSCRIPTION = json.dumps(
    {"logStream": HSM, "logEvents": [{"id": "1", "message": text} for text in TEXTS]}
)
HEALTH = json.dumps(
    {"logStream": "", "logEvents": [{"message": "CWL CONTROL MESSAGE: Checking health"}]}
)
ROWS = [["1", text] for text in TEXTS]
STAMP = "2026-02-17T10:00:00.174902+00:00"
GREEN, CYAN, PLAIN = "\x1b[32m", "\x1b[36m", "\x1b[0m"

EXPORTS_WITH_COMMAS = table(["timestamp", "message"], ROWS)
EXPORTS = {
    "plain": "\n\n".join(TEXTS),
    "events": json.dumps({"events": [{"logStreamName": HSM, "message": t} for t in TEXTS]}),
    "a list alone": json.dumps([{"logStreamName": HSM, "message": t} for t in TEXTS], indent=2),
    "subscription": SUBSCRIPTION,
    "handed to a function": json.dumps({"awslogs": {"data": packed(SUBSCRIPTION)}}),
    "handed on by a stream": json.dumps(
        {"Records": [{"kinesis": {"data": packed(page)}} for page in (HEALTH, SUBSCRIPTION)]}
    ),
    "handed on by Firehose": json.dumps(
        {"records": [{"recordId": "1", "data": packed(SUBSCRIPTION)}]}, indent=2
    ),
    "taken from a stream": json.dumps({"Records": [{"Data": packed(SUBSCRIPTION)}]}),
    "a record alone": packed(SUBSCRIPTION),
    "records one a line": packed(HEALTH) + "\n" + packed(SUBSCRIPTION) + "\n",
    "pages without anything between": HEALTH + SUBSCRIPTION,
    "messages alone": json.dumps(TEXTS),
    "names in another order": json.dumps(json.loads(SUBSCRIPTION), sort_keys=True),
    "JSON in Markdown": f"```json\n{SUBSCRIPTION}\n```\n",
    "JSON below a command": f"$ aws logs get-log-events\n\n{SUBSCRIPTION}",
    "a comma too many": SUBSCRIPTION.replace("}]", "},]"),
    "insights": json.dumps(
        {
            "results": [
                [{"field": "@message", "value": t}, {"field": "@logStream", "value": HSM}]
                for t in TEXTS
            ]
        }
    ),
    "insights list": json.dumps([{"@message": t, "@logStream": HSM} for t in TEXTS]),
    "insights table": table(["@timestamp", "@message"], [["1", text] for text in TEXTS]),
    "console table": EXPORTS_WITH_COMMAS,
    "output text": "".join(f"EVENTS\t36\t177\t{HSM}\t{text}\t1771322400000\n" for text in TEXTS)
    + "SEARCHEDLOGSTREAMS\tTrue\thsm-abc\n",
    "output text of one stream": "".join(f"EVENTS\t17\t{t}\t1771322400000\n" for t in TEXTS),
    "s3": "".join(map(exported, TEXTS)),
    "semicolons": table(["timestamp", "message"], ROWS, ";"),
    "tabs": table(["timestamp", "message"], ROWS, "\t"),
    "a title above": "HSM log\n\n" + table(["timestamp", "message"], ROWS, ";"),
    "Excel's first line": "sep=;\n" + table(["timestamp", "message", ""], ROWS, ";"),
    "empty columns": table(["timestamp", "message", ""], [[*row, ""] for row in ROWS], ";"),
    "quotes lost": table(["timestamp", "message"], ROWS, ";").replace('"', ""),
    "quotes lost from commas": EXPORTS_WITH_COMMAS.replace('"', ""),
    "no header": table([], ROWS, ";"),
    "messages of a table": table(["message"], [[text] for text in TEXTS]),
    "tail": "".join(f"{STAMP} {HSM} {text}\n" for text in TEXTS),
    "tail, short": "".join(f"2026-02-17T10:00:00 {text}\n" for text in TEXTS),
    "tail, in colours": "".join(
        f"{GREEN}{STAMP}{PLAIN} {CYAN}{HSM}{PLAIN} {text}\n" for text in TEXTS
    ),
    "tail, line by line": "".join(
        f"{STAMP} {HSM} {line}\n" for text in TEXTS for line in text.split("\n")
    ),
    "messages in a row": "\t".join(TEXTS) + "\n",
    "quoted": "".join(f"> {line}\n" for text in TEXTS for line in text.split("\n")),
    "in colours": "".join(
        f"{CYAN}{line}{PLAIN}\n" for text in TEXTS for line in text.split("\n")
    ),
    "hard blanks": "\n".join(TEXTS).replace("User Name", "User\u00a0Name"),
    "one width": "\n".join(TEXTS).replace("user1", "user1\0\0"),
    "found by grep": "".join(f"{HSM}:{line}\n" for text in TEXTS for line in text.split("\n")),
}
SAVED = {
    "as it is": str.encode,
    "utf-16": lambda text: text.encode("utf-16"),
    "bom": lambda text: text.encode("utf-8-sig"),
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
    "old Mac": lambda text: text.replace("\n", "\r").encode(),
    "gzip": lambda text: gzip.compress(text.encode()),
    "gzip twice": lambda text: gzip.compress(gzip.compress(text.encode())),
    "gzip in members": lambda text: (
        gzip.compress(text[:99].encode()) + gzip.compress(text[99:].encode())
    ),
}


@pytest.mark.parametrize("name", EXPORTS)
def test_every_export_format_and_encoding_yields_same_events(name):
    plain = [(e.at, e.sequence, e.username, e.log_type, HSM) for e in read(EXPORTS["plain"])]
    assert len(plain) == 3
    for saved, save in SAVED.items():
        events = read(save(EXPORTS[name]), HSM)
        actual = [(e.at, e.sequence, e.username, e.log_type, e.stream) for e in events]
        assert actual == plain, saved


def watched(saved, stream="log"):
    """Return a log's events and the ``LogWatch`` that examined them."""
    watch, events = LogWatch(), []
    data = saved.encode() if isinstance(saved, str) else saved
    for event in read_events(io.BytesIO(data), stream, None, watch.passed_over, watch.cuts):
        watch.check(event)
        events.append(event)
    return events, watch


@pytest.mark.parametrize("count", [1, 500])
def test_non_hsm_streams_are_counted_and_skipped(count):
    others = [{"logStreamName": CLUSTER, "message": OTHER}] * count
    ours = [{"logStreamName": HSM, "message": text} for text in TEXTS]
    line = f"EVENTS\t36\t177\t{CLUSTER}\t{OTHER}\t1771322400000\n"
    in_lines = f"{STAMP} {CLUSTER} \n{json.dumps(json.loads(OTHER), indent=4)}\n"
    for saved in (
        json.dumps({"events": [*others, *ours]}),
        line * count + EXPORTS["output text"],
        in_lines * count + EXPORTS["tail"],
    ):
        events, watch = watched(saved, "")
        assert [event.stream for event in events] == [HSM] * 3
        assert watch.passed_over == {CLUSTER: count}


def test_streams_of_several_hsms_may_be_interleaved():
    entries = [
        {"logStreamName": name, "message": text}
        for text in TEXTS
        for name in ("hsm-a", "hsm-b")
    ]
    events, watch = watched(json.dumps({"events": entries}))
    assert [event.sequence for event in events if event.stream == "hsm-a"] == [0, 1, 2]
    assert [event.sequence for event in events if event.stream == "hsm-b"] == [0, 1, 2]
    assert watch.summary().findings == ()


def test_event_split_across_log_messages_is_reassembled_and_stray_messages_are_ignored():
    lines = [
        (e.sequence, e.line, len(e.raw)) for e in read(a_page("\n".join(TEXTS).split("\n")))
    ]
    assert lines == [(0, 1, 10), (1, 11, 10), (2, 21, 10)]
    events = read(a_page([TEXTS[0], "User Name : user2\nOpcode : CN_ODD", TEXTS[1]]))
    assert [(event.line, len(event.raw)) for event in events] == [(1, 10), (3, 10)]


UNTIMED = TEXTS[0].partition("\n")[2]


@pytest.mark.parametrize(
    ("saved", "expected"),
    [
        (EXPORTS["plain"], set()),
        (f"START RequestId: 1\n{EXPORTS['handed to a function']}\nEND RequestId: 1\n", set()),
        (UNTIMED, {"A7"}),
        ("", {"A9"}),
        ("  \n\t\n" * 9, {"A9"}),
        ('{"events": []}', {"A9"}),
        (EXPORTS["plain"][:-150], {"A8"}),
        (EXPORTS["plain"].partition("Response")[0], {"A8"}),
    ],
)
def test_finding_is_reported_if_a_log_is_empty_truncated_or_lacks_timestamps(saved, expected):
    assert {finding.finding_id for finding in watched(saved)[1].summary().findings} == expected


def test_missing_timestamps_are_reported_as_the_first_finding():
    _, watch = watched("\n".join(TEXTS).replace("Time", "Moment"))
    assert str(watch.summary().findings[0].message).startswith(
        "None of the 3 events has a readable timestamp"
    )


@pytest.mark.parametrize(
    ("saved", "cause"),
    [
        ("hello\n", "it contains no events"),
        ("line\n" * (MAX_STRAY_LINES + 1), "no event was recognised up to line 65"),
        ("x" * (CHUNK_BYTES + 1), "line 1 is too long"),
        (an_event() + "x" * (MAX_LINE_CHARACTERS + 1), "line 11 is too long"),
        (
            an_event() + "x" * (MAX_LINE_CHARACTERS + 1) + "\n",
            "the event at position 1 is too long",
        ),
        (an_event() + "y\n" * MAX_EVENT_LINES, "the event at position 1 is too long"),
        (b"\x00\xff" * 99, "it contains no events"),
        (a_page(["hello"]), "it contains no events"),
        (a_page(["hello\n"] * 99), "no event was recognised up to line 65"),
        ("{}", "no events"),
        ('{"a": 1}', "no events"),
        ('{"events"', "malformed or truncated"),
        ('{"events": {}}', "malformed"),
        ('{"events": [1]}', "no message"),
        ('{"events": [{"message": 1}]}', "no message"),
        ('{"events": []', "malformed"),
        ('{"events": []}}', "malformed"),
        ('{"events": []}, {"events": []}', "malformed"),
        ('{"events": [' + "[" * 200_000, "nested too deep"),
        ('{"a": ' + "1" * 5000 + "}", "malformed or truncated"),
        (gzip.compress(random.Random(1).randbytes(999), mtime=0)[:-20], "truncated"),
        (b"\x1f\x8bnonsense and more of it", "damaged"),
        (EXPORTS["events"][:40], "truncated"),
        (EXPORTS["events"].replace("}, {", "} {", 1), "malformed"),
        (EXPORTS["console table"].replace("user1", '"user1"', 1), "malformed"),
        (
            EXPORTS["console table"] + '1,"' + "a cell without end\n" * 9_000,
            "malformed or truncated",
        ),
        (b"PK\x03\x04 a workbook", "save the table as CSV"),
        ("----------\n||  message|  Time: 12/19/17 21:01 ||\n", "formatted as a text table"),
        ("events:\n- message: 'Time: 1'\n", "YAML"),
        (EXPORTS["messages alone"].replace("[", "- "), "joined into one"),
        ('{"awslogs": {"data": "H4sInonsense"}}', "damaged"),
    ],
)
def test_error_for_an_invalid_log_states_the_cause(saved, cause):
    with pytest.raises(FileAccessError, match=cause) as refused:
        read(saved)
    assert str(refused.value.title) == "The file is not an HSM audit log"


# --- Truncated logs ---

TIMED_OUT = '\n\nRead timeout on endpoint URL: "https://logs.example.org/"\n'
BEGUN = an_event(3).partition("Response")[0]
CUT = {
    "text": EXPORTS["plain"] + "\n" + BEGUN,
    "json": EXPORTS["a list alone"].removesuffix("\n]")
    + f',\n  {{"logStreamName": "{HSM}", "message": {json.dumps(BEGUN)[:-1]}',
    "json, between two": EXPORTS["a list alone"].removesuffix("\n]") + ",",
    "table": EXPORTS["console table"] + f'1,"{BEGUN}',
    "table, between two": EXPORTS["console table"],
    "semicolons": EXPORTS["semicolons"] + f'1;"{BEGUN}',
}


@pytest.mark.parametrize("error_text", ["", TIMED_OUT, "\naws: [ERROR]: Rate exceeded\n"])
@pytest.mark.parametrize("name", CUT)
def test_interrupted_download_is_read_up_to_truncation(name, error_text):
    events, watch = watched(CUT[name] + error_text, HSM)
    assert [event.sequence for event in events][:3] == [0, 1, 2]
    assert len(events) == 3 + ("between two" not in name)
    findings = watch.summary().findings
    if name != "table, between two" or error_text:  # otherwise the log is complete
        assert [(finding.finding_id, finding.stream) for finding in findings] == [("A8", HSM)]
        assert error_text.strip() in str(findings[0].message)


@pytest.mark.parametrize("error_text", ["", TIMED_OUT])
@pytest.mark.parametrize(
    ("name", "again"), [("text", "plain"), ("json", "a list alone"), ("table", "console table")]
)
def test_log_is_read_if_a_second_download_is_appended_to_a_truncated_one(
    name, again, error_text
):
    events, watch = watched(f"{CUT[name]}{error_text}\n{EXPORTS[again]}", HSM)
    assert [event.sequence for event in events] == [0, 1, 2, 3, 0, 1, 2]
    cut, back = watch.summary().findings[::-1] if error_text else watch.summary().findings
    assert (cut.finding_id, back.finding_id) == ("A8", "A5")
    assert error_text.strip() in str(cut.message)


def test_truncated_gzip_log_is_read_up_to_truncation():
    saved = gzip.compress("".join(map(an_event, range(2000))).encode(), mtime=0)
    events, watch = watched(saved[:-999], HSM)
    assert 1000 < len(events) < 2000
    assert [(cut.stream, cut.line) for cut in watch.cuts] == [(HSM, events[-1].line)]


# --- Files and folders ---


def test_s3_export_has_one_stream_per_folder(tmp_path):
    for name in ("hsm-a", "hsm-b"):
        folder = tmp_path / "export/task" / name
        folder.mkdir(parents=True)
        for part, first in enumerate((0, 2)):
            text = "".join(exported(an_event(number).rstrip()) for number in (first, first + 1))
            (folder / f"{part:06}.gz").write_bytes(gzip.compress(text.encode()))
    (tmp_path / "export/aws-logs-write-test").write_text("Permission Check Successful")
    (tmp_path / "export/.DS_Store").write_bytes(b"\0")
    parts = sorted(tmp_path.rglob("*.gz"))
    for given_ in ([tmp_path / "export"], parts, parts[::-1]):
        watch = LogWatch()
        for path, stream in log_files(given_):
            for event in read_log(path, stream):
                watch.check(event)
        summary = watch.summary()
        assert {entry.stream: entry.events for entry in summary.streams} == {
            "hsm-a": 4,
            "hsm-b": 4,
        }
        assert summary.findings == ()


def test_export_parts_in_one_folder_are_grouped_by_name(tmp_path):
    names = [f"{name}-00000{part}.gz" for name in ("hsm-a", "hsm-b") for part in range(2)]
    for name in names:
        (tmp_path / name).write_bytes(b"")
    listed = [(path.name, stream) for path, stream in log_files([tmp_path])]
    assert listed == [(name, name[:5]) for name in names]


def test_folder_without_log_is_refused(tmp_path):
    with pytest.raises(FileAccessError, match=f"{tmp_path.name}: .* no files"):
        log_files([tmp_path])
    (tmp_path / "notes.txt").write_text("Fetched by hand\n")
    ((path, stream),) = log_files([tmp_path])
    with pytest.raises(FileAccessError, match=r"notes\.txt: .* it contains no events"):
        list(read_log(path, stream))


# --- JSON pages ---


def messages_in(*chunks: str) -> list[str]:
    return [message for stream, message in messages(iter(chunks)) if stream == ""]


@given(st.lists(st.text(max_size=20), max_size=4), st.integers(1, 40))
def test_json_parsing_is_independent_of_chunk_boundaries(texts, size):
    page = a_page(texts, more=[{"a": 1.5}, None])
    assert messages_in(*(page[at : at + size] for at in range(0, len(page), size))) == texts


@pytest.mark.long
@given(st.lists(st.text(max_size=5), min_size=1, max_size=3))
def test_truncated_json_page_is_refused(texts):
    page = json.dumps({"events": [{"message": text} for text in texts]})
    for end in range(1, len(page)):
        with pytest.raises(FileAccessError):
            messages_in(page[:end])


def test_json_fields_other_than_events_are_skipped_and_long_events_are_read():
    assert messages_in('{"a": {"events": 1}, "events": [{"message": "m"}], "b": 1234}') == ["m"]
    assert messages_in('{} {"events": []} {} ') == []
    assert messages_in('{"a": 12', '34, "events": []}') == []  # a number may span chunks
    long = "a" * (MAX_ENTRY_CHARACTERS - 50)
    assert messages_in(a_page([long, "b"])) == [long, "b"]


def test_reading_stops_at_oversized_entry():
    def endless():
        yield '{"events": [{"message": "'
        for _ in range(100):
            yield "a" * 8192
        pytest.fail("it reads on although the entry is far too long")

    with pytest.raises(FileAccessError, match="too long or malformed"):
        list(messages(endless()))
