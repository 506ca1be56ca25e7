# SPDX-License-Identifier: Apache-2.0
"""Extracts audit log messages from CloudWatch exports, tool output and CSV files.

1. A folder is read as the files it contains. CloudWatch exports one folder per stream, with
   files ``000000.gz`` and so on. These are read in order, and the stream's name is taken from
   the folder's name or from the part of the file name before the number. The files may be
   compressed once or twice and use any encoding.
2. A file may contain one or more JSON pages: ``{"events": [{"timestamp", "message"}, ...]}``. A
   subscription uses ``logEvents`` and names the stream once. A Logs Insights query uses
   ``results``, each a list of fields. A bare list of entries or messages is also accepted.
3. A page may be compressed and encoded in base64, as a subscription delivers it to a function
   or a stream: ``{"awslogs": {"data": ...}}``, or records with ``data``.
4. A file may be a table with a ``message`` or ``@message`` column, or with events in any
   column.
5. A file may be text with a timestamp and stream name before each event or each line.

Truncated input is read as far as it goes. Memory use is limited to the longest entry.

Source: AWS CLI Command Reference, ``logs get-log-events``, ``filter-log-events``, ``tail`` and
``get-query-results``; Amazon CloudWatch Logs User Guide, "Subscription filters".
"""

import binascii
import codecs
import csv
import io
import json
import os
import re
import zlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from io import IncrementalNewlineDecoder
from itertools import chain, dropwhile, islice
from operator import itemgetter
from pathlib import Path
from typing import BinaryIO

from approver_gui.errors import FileAccessError
from approver_gui.parsing.text import encoding_of
from approver_gui.text import Sentence, say

# --- Files ---

MAX_FILES = 10_000
CHUNK_BYTES = 256 * 1024
MAX_UNPACKED_BYTES = 16 * 1024**3
"""The decompressed size limit. A busy cluster logs about 100 MB a year."""
_GZIP = b"\x1f\x8b"
_GZIP_WINDOW = 31  # zlib: the largest window size, with a gzip header
_TIMES_PACKED = 2
"""The maximum number of gzip layers: Firehose recompresses CloudWatch's output."""
_OFFICE = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")
_PART = re.compile(r"(?:(.+)[-_.])?00[0-9]{4}(?:\.|$)")
_NO_LOGS = frozenset({"aws-logs-write-test"})
"""The test file that CloudWatch writes to a bucket to check its write access."""

Progress = Callable[[int, int], None]
"""A callback that receives the number of bytes read and the total."""


class LogCutError(FileAccessError):
    """The log is truncated.

    The downloading program, such as the AWS CLI, may have printed a message at the point of
    truncation. ``rest`` is that message.
    """

    def __init__(self, what: Sentence, rest: str = "") -> None:
        super().__init__(*_error_texts(what))
        self.rest = rest


def not_a_log(what: Sentence) -> FileAccessError:
    return FileAccessError(*_error_texts(what))


def _error_texts(what: Sentence) -> tuple[Sentence, Sentence, Sentence]:
    return (
        say("The file is not an HSM audit log"),
        say("The content is not in the HSM's log format: {what}.").format(what=what),
        say(
            "Export the log again, as text or as the output of filter-log-events, and open the"
            " new file."
        ),
    )


@contextmanager
def reading_log(path: Path) -> Iterator[None]:
    """Add the log's file name to any error raised while reading it."""
    try:
        yield
    except FileAccessError as error:
        detail = say("{where}: {why}").format(where=path.name, why=error.detail)
        raise FileAccessError(error.title, detail, error.hint) from error
    except OSError as error:
        raise FileAccessError(
            say("Cannot read the log"),
            say("{path}: the operating system reported: {answer}.").format(
                path=str(path), answer=error.strerror or type(error).__name__
            ),
            say("Check the file and its drive, or export the log again."),
        ) from error


def log_files(given: Sequence[Path]) -> list[tuple[Path, str]]:
    folders: dict[Path, int] = {}
    entries: list[tuple[tuple[int, str], Path, str]] = []
    for at, path in enumerate(chain.from_iterable(map(_files_under, given))):
        if part := _PART.match(path.name):
            folder = path.absolute().parent
            place = folders.setdefault(folder / (part[1] or ""), at)
            entries.append(((place, path.name), path, part[1] or folder.name))
        else:
            entries.append(((at, ""), path, path.name))
    return [(path, stream) for _place, path, stream in sorted(entries, key=itemgetter(0))]


def _files_under(path: Path) -> Iterator[Path]:
    if not path.is_dir():
        yield path
        return
    count = 0
    with reading_log(path):
        for folder, folders, names in os.walk(path, onerror=_fail):
            folders.sort()
            for name in sorted(names):
                if name.startswith(".") or name in _NO_LOGS:
                    continue
                count += 1
                if count > MAX_FILES:
                    message = say("the folder has more than {count} files")
                    raise not_a_log(message.format(count=MAX_FILES))
                yield Path(folder, name)
        if not count:
            raise not_a_log(say("the folder contains no files"))


def _fail(error: OSError) -> None:
    raise error


def decoded(file: BinaryIO, progress: Progress | None) -> Iterator[str]:
    """Yield the text of a file in chunks.

    Raises LogCutError if a compressed file is truncated.
    """
    pieces = _pieces(file, progress)
    for _ in range(_TIMES_PACKED):
        pieces = _decompressed(pieces)
    start = next(pieces, b"")
    while len(start) < len(codecs.BOM_UTF32_LE) and (more := next(pieces, b"")):
        start += more
    if start.startswith(_OFFICE):
        raise not_a_log(say("it is a spreadsheet or an archive; save the table as CSV"))
    characters = codecs.getincrementaldecoder(encoding_of(start))("replace")
    decoder = IncrementalNewlineDecoder(characters, translate=True)
    for piece in chain([start], pieces):
        if text := decoder.decode(piece):
            yield text
    if text := decoder.decode(b"", final=True):
        yield text


def _pieces(file: BinaryIO, progress: Progress | None) -> Iterator[bytes]:
    done = 0
    total = _size(file)
    while data := file.read(CHUNK_BYTES):
        done += len(data)
        yield data
        if progress:
            progress(done, max(done, total))


def _size(file: BinaryIO) -> int:
    try:
        return os.fstat(file.fileno()).st_size
    except OSError:  # not backed by a file descriptor
        return 0


def _decompressed(pieces: Iterator[bytes]) -> Iterator[bytes]:
    """Decompress gzip data with any number of members; yield other data unchanged."""
    start = next(pieces, b"")
    if not start.startswith(_GZIP):
        if start:
            yield start
        yield from pieces
        return
    total = 0
    unpacker = zlib.decompressobj(_GZIP_WINDOW)
    data = start
    while True:
        try:
            output = unpacker.decompress(data, CHUNK_BYTES)
        except zlib.error as error:
            raise not_a_log(say("the compressed data is damaged")) from error
        total += len(output)
        if total > MAX_UNPACKED_BYTES:
            raise not_a_log(say("it is larger than 16 GiB when decompressed"))
        if output:
            yield output
        if unpacker.eof:
            data = unpacker.unused_data.lstrip(b"\0") or next(pieces, b"")
            unpacker = zlib.decompressobj(_GZIP_WINDOW)
            if not data:
                return
        elif unpacker.unconsumed_tail:
            data = unpacker.unconsumed_tail
        elif not (data := next(pieces, b"")):
            raise LogCutError(say("the compressed data is truncated"))


# --- Formats that wrap the events ---

MAX_ENTRY_CHARACTERS = 64 * 1024
MAX_PACKED_CHARACTERS = 16 * 1024 * 1024
"""The size limit for compressed entries, above any single subscription delivery."""
_WHITE = " \t\r\n"
_LISTS = ("events", "logEvents", "results")
_PACKED_LISTS = ("Records", "records")
_MESSAGE_FIELDS = ("message", "@message")
_STREAM_FIELDS = ("logStreamName", "@logStream", "logstreamname", "@logstream")
_DECODER = json.JSONDecoder()
_PACKED = "H4sI"
"""The prefix of every base64-encoded gzip file."""
_DEPTH = 4
"""The maximum nesting depth of the compressed data within a record."""

_EVENT_TIME = re.compile(r"\bTime\s*:\s*[0-9]{1,2}/[0-9]{1,2}/[0-9]{2}")
_TOOL = re.compile(
    r"^\s*(?:aws|[A-Z][a-z]+-[A-Z]\w+)\s*$|\berror (?:occurred|when|parsing)"
    r"|\b(?:timeout|timed out|unable to|exception|traceback|keyboardinterrupt|credentials?"
    r"|expired|denied|errno|aborted|endpoint|terminated|killed|could not connect"
    r"|validation failed|rate exceeded|ended prematurely"
    r"|connection (?:was )?(?:closed|reset|broken|refused))\b",
    re.IGNORECASE,
)
_BEGUN_MESSAGE = re.compile(
    r'"((?:Time|Sequence No)\s*:(?:[^"\\\x00-\x1f]|\\["\\/bfnrt]|\\u[0-9a-fA-F]{4})*)'
)
_STREAM_OF_ENTRY = re.compile(r'"@?logStream(?:Name)?"\s*(?::|,\s*"value"\s*:)\s*"([^"\\]*)"')
_EVENT_LINE = re.compile(r'^[^"{\n]*\bTime\s*:\s*[0-9]{1,2}/', re.MULTILINE)
_JSON_BEGINS = re.compile(r"\ufeff?\s*(?:(?![0-9]{4}-)[^\s{\[][^\n]*\n\s*){0,8}[{\[]")
_PAGE = re.compile(r"\n(?=[{\[])")
_OTHER_LINE = re.compile(r"[A-Za-z0-9`#$/(]")
_LONGEST_TIME = 100
"""The overlap in characters needed to find a timestamp split across two chunks."""


def tool_message(line: str) -> str:
    """Return a line if it is a message from the program that downloaded the log.

    Returns an empty string for any other line.
    """
    return line.strip() if _TOOL.search(line.partition(":")[0]) else ""


# --- JSON ---


def messages(chunks: Iterator[str]) -> Iterator[tuple[str, str]]:
    """Yield the stream name (if the page has one) and the message of each entry.

    If the text is truncated, the partial message is yielded and then LogCutError is raised. Any
    message that the downloading program printed at that point is yielded as a separate line.
    """
    text = _Text(chunks)
    last = ""
    while True:
        try:
            for last, message in _pages(text):
                yield last, message
        except _BrokenJsonError as broken:
            for last, message in text.unnamed():
                yield last, message
            named, message, rest = text.until_cut()
            if message or rest:
                yield named or last, "\n".join(filter(None, (message, rest)))
            if not text.next_page(broken.what):
                raise LogCutError(broken.what, rest) from None
        else:
            return


def json_begins(start: str) -> int | None:
    """Return the offset at which JSON starts, allowing a few other lines before it.

    Returns None if the text is not JSON.
    """
    if _EVENT_LINE.search(start):
        return None
    match = _JSON_BEGINS.match(start)
    return match.end() - 1 if match else None


def packed(chunks: Iterable[str]) -> Iterator[tuple[str, str]]:
    """Yield the stream name and message of each entry in base64-encoded gzip records."""
    text = ""
    for chunk in chunks:
        text += chunk
        if len(text) > MAX_PACKED_CHARACTERS:
            raise not_a_log(say("an entry is too long or malformed"))
    for record in re.split(rf"\s+(?={_PACKED})", text):
        yield from _unpacked(record)


def is_packed(start: str) -> bool:
    return start.lstrip().startswith(_PACKED)


def _pages(text: _Text) -> Iterator[tuple[str, str]]:
    while start := text.peek():
        if start == "[":
            text.has_events = True
            yield from _entries(text)
            continue
        # unrelated text from a terminal, a log or Markdown
        if text.has_events and _OTHER_LINE.match(start):
            if rest := tool_message(text.line()):
                yield text.stream, rest
            continue
        text.take("{")
        text.stream = ""
        while text.peek() != "}":
            key = text.value()
            text.take(":")
            if key in _LISTS or (key in _PACKED_LISTS and text.peek() == "["):
                text.has_events = True
                for named, message in _entries(text):
                    if named or key != "logEvents" or not text.keep(message):
                        yield named, message
            elif key == "awslogs":
                text.has_events = True
                yield from _entry(text.value(), text)
            elif isinstance(value := text.value(), str) and key == "logStream":
                text.stream = value
            if text.peek() != "}":
                text.take(",")
        text.take("}")
        yield from text.unnamed()
    if not text.has_events:
        raise not_a_log(say("the JSON contains no events"))


def _entries(text: _Text) -> Iterator[tuple[str, str]]:
    text.take("[")
    while text.peek() != "]":
        yield from _entry(text.value(), text)
        if text.peek() != "]":
            text.take(",")
    text.take("]")


def _entry(value: object, text: _Text) -> Iterator[tuple[str, str]]:
    if isinstance(value, str) and not is_packed(value):
        yield text.stream, value
        return
    if isinstance(value, list):  # a Logs Insights result: a list of field and value pairs
        pairs = [
            (item.get("field"), item.get("value")) for item in value if isinstance(item, dict)
        ]
        value = {str(name): content for name, content in pairs}
    if isinstance(value, dict):
        named = next((value[name] for name in _STREAM_FIELDS if name in value), text.stream)
        for name in _MESSAGE_FIELDS:
            if isinstance(message := value.get(name), str):
                yield str(named), message
                return
    records = [] if text.is_unpacked else list(_packed_in(value, _DEPTH))
    if not records:
        raise not_a_log(say("an entry has no message"))
    for record in records:
        yield from _unpacked(record)


def _packed_in(value: object, depth: int) -> Iterator[str]:
    if isinstance(value, str) and value.startswith(_PACKED):
        yield value
    elif isinstance(value, dict | list) and depth:
        for item in value.values() if isinstance(value, dict) else value:
            yield from _packed_in(item, depth - 1)


def _unpacked(record: str) -> Iterator[tuple[str, str]]:
    try:
        data = binascii.a2b_base64(record)
    except ValueError as error:
        raise not_a_log(say("a compressed entry is damaged")) from error
    text = _Text(decoded(io.BytesIO(data), None), is_unpacked=True)
    try:
        yield from _pages(text)
    except _BrokenJsonError as broken:
        raise not_a_log(broken.what) from broken


class _BrokenJsonError(Exception):
    """The text is not valid JSON from this point on."""

    def __init__(self, what: Sentence) -> None:
        super().__init__(str(what))
        self.what = what


class _Text:
    """A streaming JSON reader that discards text once it has been read."""

    def __init__(self, chunks: Iterator[str], *, is_unpacked: bool = False) -> None:
        self._chunks = chunks
        self._text = ""
        self._at = 0
        self._is_whole = False
        # decompressed from another page, so it has no further compressed data
        self.is_unpacked = is_unpacked
        self.stream = ""  # the stream name that applies to all entries of the page
        self.has_events = False  # whether a list of entries was found, even an empty one
        self._unnamed: list[str] = []
        self._unnamed_characters = 0

    def keep(self, message: str) -> bool:
        """Buffer a message until its stream name has been read from the JSON page.

        Returns False if the buffer is full.
        """
        self._unnamed_characters += len(message)
        is_kept = self._unnamed_characters < MAX_PACKED_CHARACTERS
        if is_kept:
            self._unnamed.append(message)
        return is_kept

    def unnamed(self) -> Iterator[tuple[str, str]]:
        """Yield the buffered messages, with their stream name if it is known."""
        unnamed, self._unnamed, self._unnamed_characters = self._unnamed, [], 0
        return ((self.stream, message) for message in unnamed)

    def peek(self) -> str:
        """Return the next non-whitespace character, or "" at the end of the text."""
        while True:
            while self._at < len(self._text):
                if (character := self._text[self._at]) not in _WHITE:
                    return character
                self._at += 1
            if not self._more():
                return ""

    def line(self) -> str:
        while (end := self._text.find("\n", self._at)) < 0 and self._more():
            pass
        end = end if end >= 0 else len(self._text)
        text, self._at = self._text[self._at : end], end
        return text

    def take(self, character: str) -> None:
        if self.peek() != character:
            raise _BrokenJsonError(say("the JSON is malformed"))
        self._at += 1

    def value(self) -> object:
        self.peek()
        while True:
            try:
                parsed: object
                parsed, end = _DECODER.raw_decode(self._text, self._at)
                if end < len(self._text) or self._is_whole:
                    self._at = end
                    return parsed
            except RecursionError as error:
                raise not_a_log(say("the JSON is nested too deeply")) from error
            except ValueError:
                pass  # malformed, or not yet completely read
            is_packed_here = not self.is_unpacked and _PACKED in self._text
            most = MAX_PACKED_CHARACTERS if is_packed_here else MAX_ENTRY_CHARACTERS
            if len(self._text) - self._at > most:
                raise not_a_log(say("an entry is too long or malformed"))
            if not self._more():
                raise _BrokenJsonError(say("the JSON is malformed or truncated"))

    def until_cut(self) -> tuple[str, str, str]:
        """Return the stream name and partial text of the entry at which the log ends.

        The third item is any message that the downloading program printed after the truncated
        entry.
        """
        left = self._text[self._at :]
        named = _STREAM_OF_ENTRY.search(left)
        begun = _BEGUN_MESSAGE.search(left)
        if begun:
            self._at += begun.end()
        rest = next(filter(None, map(tool_message, self._text[self._at :].split("\n"))), "")
        message = json.loads(f'"{begun[1]}"') if begun else ""
        return named[1] if named else self.stream, str(message), rest

    def next_page(self, what: Sentence) -> bool:
        """Skip to the page after a malformed one, and return whether there is one."""
        while True:
            match = _PAGE.search(self._text, self._at)
            end = match.end() if match else len(self._text)
            if _EVENT_TIME.search(self._text, self._at, end):
                raise not_a_log(what)
            if match:
                self._at = end
                return True
            self._at = max(self._at, end - _LONGEST_TIME)
            if not self._more():
                return False

    def _more(self) -> bool:
        chunk = next(self._chunks, None)
        if chunk is None:
            self._is_whole = True
            return False
        self._text = self._text[self._at :] + chunk
        self._at = 0
        return True


# --- Tables ---

_DELIMITERS = ",;\t|"
_FIRST_LINES = 16
"""The number of leading lines that are searched for the start of a table."""
_BROKEN_TABLE = say("the table is malformed or truncated")
_CELL = re.compile(r'(?:^|.*?([,;\t|]))"Time\s*:')


@dataclass(frozen=True, slots=True)
class _TableForm:
    """The layout of a table: its start, its delimiter and its relevant columns.

    ``first`` is the zero-based index of the first row. ``message`` and ``stream`` are column
    indexes.
    """

    first: int
    delimiter: str
    message: int
    stream: int | None = None
    is_last: bool = True


def is_table(start: str) -> bool:
    return _form_of(start.split("\n", _FIRST_LINES)[:_FIRST_LINES]) is not None


def rows(lines: Iterator[str]) -> Iterator[tuple[str, str]]:
    """Yield the stream name and message of each table row.

    Raises the same errors as :func:`messages`.
    """
    start = list(islice(lines, _FIRST_LINES))
    form = _form_of(start) or _TableForm(0, ",", 0)
    left = chain(start[form.first :], lines)
    row: list[str] = []

    def noted() -> Iterator[str]:
        for line in left:
            row.append(line)
            yield line

    last = ""
    try:
        for cells in csv.reader(noted(), delimiter=form.delimiter, strict=True):
            row.clear()
            last, message = _row(cells, form, last)
            yield last, message
    except csv.Error:
        yield from _broken_row(row, left, form, last)


def _row(cells: list[str], form: _TableForm, last: str) -> tuple[str, str]:
    """Return a row's stream name and message. An unquoted message may span rows."""
    if len(cells) <= form.message:
        return last, form.delimiter.join(cells).rstrip(form.delimiter)
    message = cells[form.message :] if form.is_last else cells[form.message : form.message + 1]
    is_named = form.stream is not None and len(cells) > form.stream
    return cells[form.stream or 0] if is_named else "", form.delimiter.join(message)


def _broken_row(
    row: list[str], left: Iterator[str], form: _TableForm, last: str
) -> Iterator[tuple[str, str]]:
    """Yield the readable part of a truncated row, then any table that follows it."""
    end = next((at for at, line in enumerate(row) if at and _form_of([line])), len(row))
    tool_lines = list(filter(tool_message, row[:end]))
    whole = [line for line in row[:end] if not tool_message(line)]
    try:
        for cells in csv.reader(whole, delimiter=form.delimiter):
            last, message = _row(cells, form, last)
            yield last, message
    except csv.Error as error:  # an unterminated cell
        raise not_a_log(_BROKEN_TABLE) from error
    yield from ((last, line) for line in tool_lines)
    if tool_lines or end < len(
        row
    ):  # the log may have been downloaded again into the same file
        again = dropwhile(lambda line: _form_of([line]) is None, chain(row[end:], left))
        if begin := next(again, ""):
            yield from rows(chain([begin], again))
            return
    if any(map(_EVENT_TIME.search, left)):
        raise not_a_log(_BROKEN_TABLE)
    raise LogCutError(_BROKEN_TABLE, tool_message(tool_lines[0]) if tool_lines else "")


def _form_of(lines: list[str]) -> _TableForm | None:
    for at, line in enumerate(lines):
        for delimiter in _DELIMITERS:
            cells = line.strip("\ufeff\r\n ").split(delimiter)
            names = [cell.strip().strip('"').casefold() for cell in cells]
            message = next(
                (names.index(column) for column in _MESSAGE_FIELDS if column in names), None
            )
            if message is not None:
                stream = (names.index(name) for name in _STREAM_FIELDS if name in names)
                is_last = message == len(names) - 1
                return _TableForm(at + 1, delimiter, message, next(stream, None), is_last)
        if match := _CELL.match(line):  # a table without a header row
            delimiter = match[1] or ","
            return _TableForm(at, delimiter, match[0].count(delimiter))
    return None


# --- Text ---

_COLOUR = re.compile(r"\x1b\[[0-9;]*[mK]")
_STAMP = re.compile(
    r"[0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9:.,]{8,16}(?:Z|[+-][0-9]{2}:?[0-9]{2})?(?:[ \t]+|$)"
)
_STREAM = re.compile(r"([^\s:*]+)(?:\s+|$)")
_EVENT = re.compile(r"(?:Time|Sequence No)\s*:|\{")
_TIME_INSIDE = re.compile(r"Time\s*:\s*[0-9/]{6,10} [0-9:.]{8,15}, usecs:")
_TIME_BEHIND = re.compile(r"\t[0-9]{10,16}\s*$")
_ROW = re.compile(r"[A-Z]{4,40}\t")
_FILE_BEFORE = re.compile(r"([^\s:]*[^\s:0-9][^\s:]*):\s*")
_OTHER_FORMS = (
    (
        re.compile(
            r"(?:- )?(?:events|eventId|ingestionTime|logStreamName|message):\s", re.MULTILINE
        ),
        say("it is in YAML format; download it with --output json"),
    ),
    (
        re.compile(r"[-+|=]{5}"),
        say(
            "it is formatted as a text table; download it with --output json, or save it as CSV"
        ),
    ),
)


def refuse_other_forms(start: str) -> None:
    """Raise an error for log formats in which events cannot be reliably separated."""
    for form, message in _OTHER_FORMS:
        if form.match(start.lstrip("\ufeff \r\n")):
            raise not_a_log(message)


def unwrapped(line: str) -> tuple[str, str] | None:
    """Extract the stream name and log text from a line in an export tool's format.

    Returns None if the line is in the HSM's own format. The text is empty for a row that
    contains no event.
    """
    if _STAMP.match(_COLOUR.sub("", line)):
        return LinePrefixes().taken_off(line)
    if "\t" not in line:
        return None
    plain = _TIME_BEHIND.sub("", line)
    if not _ROW.match(plain):
        return "", plain
    cells = plain.split("\t")
    for at, cell in enumerate(cells):
        if _EVENT.match(cell):
            stream = cells[at - 1]
            return "" if stream.isdecimal() or at == 1 else stream, "\t".join(cells[at:])
    return "", ""


class LinePrefixes:
    """Removes the prefixes that export tools add to the lines of a log.

    The text before the first event's timestamp is taken to be the prefix. It is then expected
    either on every line or on the first line of each event.
    """

    def __init__(self) -> None:
        self._is_named = False
        self._same = ""
        self._stream = ""

    def taken_off(self, line: str) -> tuple[str, str]:
        """Return the stream name in the prefix, if any, and the line without the prefix."""
        line = _COLOUR.sub("", line)
        if self._same and line.startswith(self._same):
            return self._stream, line[len(self._same) :]
        if match := _STAMP.match(line):
            rest = line[match.end() :]
            named = None if _EVENT.match(rest) else _STREAM.match(rest)
            after = rest[named.end() :] if named else rest
            if not after or _EVENT.match(after):
                self._is_named = named is not None
            return (named[1], after) if named and self._is_named else ("", rest)
        if "\t" in line:
            return unwrapped(line) or ("", line)
        if (inside := _TIME_INSIDE.search(line)) and inside.start():
            if "\\n" in line:
                raise not_a_log(
                    say("its lines have been joined into one; open the original JSON file")
                )
            self._same = line[: inside.start()]
            file = _FILE_BEFORE.fullmatch(self._same)
            self._stream = file[1] if file else ""
            return self._stream, line[inside.start() :]
        return "", line
