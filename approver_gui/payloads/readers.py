# SPDX-License-Identifier: Apache-2.0
"""Chooses the reader for a payload and runs the checks that apply to every format.

All readers are listed in ``_READERS``, and the first one that returns a preview is used. Each
reader imports its module only if the payload may have its format, which keeps start-up fast.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import chain

from approver_gui.incoming.file_types import SEQUENCE
from approver_gui.incoming.text import plain_bytes
from approver_gui.payloads import payments, plain_text
from approver_gui.payloads.preview import (
    HEAD_BYTES,
    MAX_DRAWN_BYTES,
    NOT_SHOWN,
    CheckOutcome,
    ComparableFacts,
    Coverage,
    PayloadCheck,
    PayloadPreview,
    PreviewSection,
    UnreadablePayloadError,
    capped,
    check_results,
    not_checked,
    untrusted_texts,
)
from approver_gui.text import Sentence, grouped_hex, misleading, say

_SHOWN_BYTES = 64
_PEM = "-----BEGIN "
_LAST_LATIN_LETTER = "\u024f"
_MIB = 1024 * 1024

_MAGIC: tuple[tuple[bytes, Sentence], ...] = (
    (b"%PDF-", say("PDF document")),
    (b"\xed\xab\xee\xdb", say("RPM package")),
    (b"\x8e\xad\xe8\x01", say("header of an RPM package")),
    (b"!<arch>\n", say("Debian package or archive")),
    (b"PK\x03\x04", say("ZIP archive or ZIP-based document")),
    (b"\x7fELF", say("Linux program")),
    (b"MZ", say("Windows program")),
    (b"\x1f\x8b", say("gzip archive")),
    (b"\xfd7zXZ\0", say("xz archive")),
    (b"\x28\xb5\x2f\xfd", say("Zstandard archive")),
    (b"\x89PNG\r\n", say("PNG image")),
    (b"\xff\xd8\xff", say("JPEG image")),
    (b"\xd0\x0d\xfe\xed", say("device tree or FIT firmware image")),
    (b"\x27\x05\x19\x56", say("U-Boot firmware image")),
)
"""The file type for each magic number, used if no reader can show the content."""


@dataclass
class _Source:
    """A payload, or the first ``HEAD_BYTES`` of one that is too large to read."""

    data: bytes
    size: int

    @property
    def is_whole(self) -> bool:
        return len(self.data) == self.size

    @cached_property
    def magic(self) -> tuple[bytes, Sentence | None]:
        for start, kind in _MAGIC:
            # Text can begin with "MZ" too, but a program's header contains zero bytes.
            if self.data.startswith(start) and (start != b"MZ" or b"\0" in self.data[:64]):
                return start, kind
        return b"", None

    @cached_property
    def decoded(self) -> plain_text.DecodedText | None:
        return None if self.magic[0] else plain_text.decode(self.data, is_whole=self.is_whole)

    @cached_property
    def text(self) -> str:
        """The text with CRLF replaced by LF, or "" if the payload is not text."""
        return self.decoded.text.replace("\r\n", "\n") if self.decoded else ""

    @property
    def whole_data(self) -> bytes:
        """The payload's bytes, or empty bytes if the payload is too large."""
        return self.data if self.is_whole else b""

    @property
    def whole_text(self) -> str:
        """All the text, or "" if the payload is too large or is not text."""
        return self.text if self.is_whole else ""


_Reader = Callable[[_Source], PayloadPreview | None]


def build_preview(untrusted: bytes) -> PayloadPreview:
    """Build the preview of a payload. This succeeds for any input."""
    if not untrusted:
        return PayloadPreview(
            say("nothing"), None, (), is_understood=False, coverage=Coverage.COMPLETE
        )
    is_large = len(untrusted) > MAX_DRAWN_BYTES
    return build_large_preview(
        untrusted[:HEAD_BYTES] if is_large else untrusted, len(untrusted)
    )


def build_large_preview(head: bytes, size: int) -> PayloadPreview:
    """Preview a payload of ``size`` bytes from its first bytes."""
    source = _Source(head, size)
    unreadable: UnreadablePayloadError | None = None
    for read in _READERS:
        try:
            preview = read(source)
        except UnreadablePayloadError as error:
            unreadable = unreadable or error
            continue
        if preview:
            return _checked(_with_certificates(preview, source), source, unreadable)
    return _checked(_opaque(source), source, unreadable)


# --- Readers ---


def _software(source: _Source) -> PayloadPreview | None:
    if source.text:
        return None
    from approver_gui.payloads.firmware_images import firmware
    from approver_gui.payloads.software import package

    return package(source.data, source.size) or firmware(source.data, source.size)


def _certificate(source: _Source) -> PayloadPreview | None:
    data = source.whole_data
    if not data or (data[0] != SEQUENCE and _PEM.encode() not in plain_bytes(data)):
        return None
    from approver_gui.payloads.x509 import certificate

    return certificate(data)


def _signed_data(source: _Source) -> PayloadPreview | None:
    # CMS attributes are a DER SET, and an RRSIG's data begins with a record type below 256.
    if not source.whole_data.startswith((b"\x31", b"\0")):
        return None
    from approver_gui.payloads.signed_data import attributes, signed_keys

    return attributes(source.data) or signed_keys(source.data)


def _xml(source: _Source) -> PayloadPreview | None:
    if "<" not in source.whole_text:
        return None
    from approver_gui.payloads.xml_documents import read_xml

    return read_xml(source.text)


def _json(source: _Source) -> PayloadPreview | None:
    # A web token can be followed by bytes that are not text.
    text = source.whole_text
    if not text and not source.whole_data.startswith(b"e"):
        return None
    from approver_gui.payloads.json_documents import read_json, read_jwt

    return (
        (read_json(text) or read_jwt(text)) if text else read_jwt(source.data.decode("latin-1"))
    )


def _zone_file(source: _Source) -> PayloadPreview | None:
    if "DNSKEY" not in source.whole_text.upper():
        return None
    from approver_gui.payloads.signed_data import zone_keys

    return zone_keys(source.text)


def _csv(source: _Source) -> PayloadPreview | None:
    if not source.whole_text:
        return None
    from approver_gui.payloads.csv_tables import read_csv

    return read_csv(source.text)


def _plain_text(source: _Source) -> PayloadPreview | None:
    return plain_text.read_plain_text(source.text) if source.whole_text else None


def _opaque(source: _Source) -> PayloadPreview:
    start, kind = source.magic
    first = PreviewSection(
        say("First bytes"),
        text=grouped_hex(source.data[:_SHOWN_BYTES], 8),
        left_out=max(0, source.size - _SHOWN_BYTES),
    )
    return PayloadPreview(
        kind or (say("text") if source.text else say("unrecognised data")),
        None,
        (first,),
        is_understood=False,
        notes=(NOT_SHOWN,),
        traits=ComparableFacts(f"magic {start.hex()}"),
        coverage=Coverage.NONE,
    )


_READERS: tuple[_Reader, ...] = (
    _software,
    _certificate,
    _signed_data,
    _xml,
    _json,
    _zone_file,
    _csv,
    _plain_text,
)


# --- Checks for every format ---


def _with_certificates(preview: PayloadPreview, source: _Source) -> PayloadPreview:
    """Add the PEM certificates that appear inside text, a table, JSON or XML."""
    if preview.traits.kind not in ("text", "csv", "json", "xml") or _PEM not in source.text:
        return preview
    from approver_gui.payloads.x509 import certificates_in

    texts = (*(part.text for part in preview.parts), *_displayed_fields(preview))
    values = [text for text in texts if _PEM in text]
    try:
        inner = certificates_in("\n".join(values))
    except UnreadablePayloadError as error:
        return replace(preview, checks=(*preview.checks, *_format_not_checked(error)))
    if not inner:
        return preview
    certificates = tuple(facts for block in inner for facts in block.traits.certificates)
    summary = say("text that contains {what}").put(what=inner[0].summary)
    return replace(
        preview,
        summary=preview.summary if preview.traits.payees else summary,
        parts=(*preview.parts, *(part for block in inner for part in block.parts)),
        notes=(
            *preview.notes,
            say("The text around the PEM data was not checked against that data."),
            *(note for block in inner for note in block.notes),
        ),
        doubts=(*preview.doubts, *(doubt for block in inner for doubt in block.doubts)),
        checks=(*preview.checks, *(check for block in inner for check in block.checks)),
        traits=replace(preview.traits, certificates=certificates),
    )


def _displayed_fields(preview: PayloadPreview) -> list[str]:
    """Return the distinct untrusted strings in all cells of a preview."""
    cells: dict[object, None] = {}
    for part in preview.parts:
        rows = (*part.rows, part.columns, *part.lines, *chain.from_iterable(part.other_fields))
        cells |= dict.fromkeys(chain.from_iterable(rows))
    return [*untrusted_texts(tuple(cells))]


def _checked(
    preview: PayloadPreview, source: _Source, unreadable: UnreadablePayloadError | None
) -> PayloadPreview:
    """Add the common checks and the raw content, and turn failed checks into warnings."""
    checks = [*preview.checks]
    if unreadable:
        checks += _format_not_checked(unreadable)
    if not source.is_whole:
        message = say(
            "The file is too large to be shown or checked in full (limit: {limit} MiB)."
        )
        checks += not_checked("size", message.put(limit=MAX_DRAWN_BYTES // _MIB))
    looks_like_payments = preview.looks_like_payments or bool(preview.traits.payees)
    if preview.traits.payments:
        checks += payments.check_duplicates(preview.traits.payments)
    elif not looks_like_payments:
        text = source.text or _damaged_text(source)
        looks_like_payments = payments.resembles_payments(text)
        if looks_like_payments or (source.text and payments.has_account_numbers(text)):
            message = say(
                "Payees and totals were not checked: the file contains account numbers or"
                " payments, but is not a payment list that can be read."
            )
            checks += not_checked("payments", message)
    doubts, notes = preview.doubts, preview.notes
    if preview.is_understood:
        checks += _check_text(preview)
        if source.decoded:
            doubts += (*source.decoded.doubts, *_line_endings(preview, source.decoded.text))
            notes += source.decoded.notes
    calm = {CheckOutcome.PASSED, *([] if looks_like_payments else [CheckOutcome.NOT_CHECKED])}
    failed = (check.words for check in checks if check.outcome not in calm)
    return replace(
        preview,
        doubts=capped(dict.fromkeys((*doubts, *failed))),
        notes=notes,
        checks=tuple(dict.fromkeys(checks)),
        looks_like_payments=looks_like_payments,
        size=source.size,
        raw=source.data,
        raw_text=source.decoded.text if source.text and source.decoded else None,
    )


def _damaged_text(source: _Source) -> str:
    """Return the text of a payload that would be text except for a few control bytes.

    Returns an empty string for any other payload. Programs and archives are excluded, because
    they can contain any markup.
    """
    data = plain_bytes(source.data[:HEAD_BYTES]).rstrip(b"\0")
    control_bytes = len(data) - len(data.translate(None, bytes(range(9))))
    if source.magic[0] or control_bytes * 20 > len(data):
        return ""
    return data.replace(b"\0", b"").decode("latin-1")


def _format_not_checked(error: UnreadablePayloadError) -> tuple[PayloadCheck, ...]:
    message = say("The content was not checked as {format}: {reason}.")
    return not_checked("format", message.put(format=error.format_name, reason=error.reason))


def _line_endings(preview: PayloadPreview, text: str) -> tuple[Sentence, ...]:
    kind = preview.traits.kind
    # XML and JSON define what a carriage return means. A table may end every line with one.
    is_defined = kind in ("xml", "json", "pain.001", "pain.008")
    if is_defined or (kind == "csv" and "\n" not in text.rstrip("\r\n")):
        return ()
    return plain_text.lone_carriage_return(text)


def with_text_check(preview: PayloadPreview) -> PayloadPreview:
    """Return a preview with the results of the check for deceptive text.

    Use this for previews that do not come from ``build_preview``, which runs the check itself.
    """
    checks = _check_text(preview)
    failed = (check.words for check in checks if check.outcome is CheckOutcome.FAILED)
    return replace(preview, checks=checks, doubts=capped(failed))


def _check_text(preview: PayloadPreview) -> tuple[PayloadCheck, ...]:
    """Check all displayed text, after decoding, for characters and layout that can deceive."""
    fields = _displayed_fields(preview)
    texts = [part.text for part in preview.parts if part.text]

    def failures() -> Iterator[Sentence]:
        findings = [*misleading("\n".join((*texts, *fields)))]
        # Each name is also checked separately, because other names in the same alphabet would
        # make its letters seem normal.
        for name in {payee.name: None for payee in preview.traits.payees}:
            if max(name, default="") > _LAST_LATIN_LETTER:
                findings += misleading(name)
        yield from {finding.template: finding for finding in reversed(findings)}.values()
        yield from plain_text.hidden_by_whitespace(
            "\0".join(fields), plain_text.MOST_BLANKS_IN_FIELD
        )
        for text in texts:
            yield from plain_text.hidden_by_whitespace(text, plain_text.MOST_BLANKS_IN_TEXT)

    passed = say("The text has no invisible characters, look-alike letters or hidden content.")
    return check_results("text", failures(), passed)
