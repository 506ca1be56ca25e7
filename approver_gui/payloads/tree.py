# SPDX-License-Identifier: Apache-2.0
"""A tree of all the fields in a payload, which ensures that every field is shown.

A parser puts every value of a payload into a tree of records, without interpreting the values.
A reader then "claims" the fields that it displays itself, such as a payee or an amount.
``record_table`` and ``complete`` list all remaining fields, so a reader cannot omit one.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from approver_gui.payloads.preview import (
    ComparableFacts,
    Coverage,
    Field,
    Item,
    PayloadPreview,
    PreviewSection,
    Value,
    compared,
)
from approver_gui.text import Sentence, say

OTHER_FIELDS = say("Other fields")
MAX_DEPTH = 64
MAX_ELEMENTS = 1_000_000
"""The limits for nested formats. A payload that exceeds one is shown as text."""
_INDEX = re.compile(r"\[[0-9]+\]")


class FieldRecord:
    """A group of related fields in a payload, such as a payment or a row.

    Attributes:
        path: The record's position in its parent; empty for the root.
        fields: Every value, by its path relative to the record, in document order.
        repeated: The paths that occur more than once. Later ones are stored as ``path[2]``, ...
        children: The records inside this one.
    """

    __slots__ = ("_claimed", "_is_listed", "children", "fields", "path", "repeated")

    def __init__(self, path: str = "", fields: Iterable[Field] = ()) -> None:
        self.path = path
        self.fields: dict[str, str] = {}
        self.repeated: dict[str, int] = {}
        self.children: list[FieldRecord] = []
        self._claimed: set[str] = set()
        self._is_listed = False
        for name, value in fields:
            self.add(name, value)

    def add(self, path: str, value: str) -> None:
        """Add a field, keeping any existing field that has the same path."""
        unique = path
        while unique in self.fields:
            count = self.repeated[path] = self.repeated.get(path, 1) + 1
            unique = f"{path}[{count}]"
        self.fields[unique] = value

    def get(self, *paths: str) -> str:
        """Return the first non-empty field at these paths, or "" if there is none.

        The field is not marked as displayed.
        """
        for path in paths:
            if value := self.fields.get(path):
                return value
        return ""

    def claim(self, *paths: str) -> str:
        """Return the first non-empty field at these paths, and mark it as displayed.

        Returns "" if there is none. The caller must show the value. The other paths remain
        unmarked.
        """
        for path in paths:
            if value := self.fields.get(path):
                self._claimed.add(path)
                return value
        return ""

    def claim_exactly(self, paths: Iterable[str]) -> None:
        """Mark all these fields as displayed, even empty ones. The caller must show them."""
        self._claimed.update(paths)

    def take_unclaimed(self) -> tuple[Field, ...]:
        """Return the fields of this record and its children that are not shown anywhere yet."""
        return tuple(self._take("")) if self.children else self._take_own()

    def _take_own(self) -> tuple[Field, ...]:
        if self._is_listed:
            return ()
        self._is_listed = True
        return tuple([item for item in self.fields.items() if item[0] not in self._claimed])

    def _take(self, prefix: str) -> Iterator[Field]:
        for path, value in self._take_own():
            yield f"{prefix}{path}", value
        for child in self.children:
            if child.children or not child._is_listed:  # noqa: SLF001 -- same class
                yield from child._take(f"{prefix}{child.path}/")  # noqa: SLF001 -- same class


def record_table(
    title: Sentence,
    columns: Sequence[Value],
    rows: Iterable[tuple[FieldRecord, tuple[Value, ...]]],
    whole_columns: int = 0,
) -> PreviewSection:
    """Build a table in which each row also lists the fields that no column displays.

    Args:
        title: The section's title.
        columns: The headings.
        rows: Each record with its cells. Build the tables of child records first.
        whole_columns: The number of leading columns that must never be shortened.
    """
    lines = []
    others = []
    for record, cells in rows:
        lines.append(cells)
        others.append(record.take_unclaimed())
    return PreviewSection(
        title,
        columns=tuple(columns),
        lines=tuple(lines),
        whole_columns=whole_columns,
        other_fields=tuple(others) if any(others) else (),
    )


def outline(format_name: str, kind: Sentence, root: FieldRecord) -> PayloadPreview:
    """Preview a document of no known type as a list of all its fields."""
    fields = root.take_unclaimed()
    template = say("{format} with {count} values")
    if len(fields) == 1:
        template = say("{format} with one value")
    # Ignore list positions, so that inserting one entry does not change all later ones.
    items = (Item(_INDEX.sub("[]", path), value, path) for path, value in fields)
    preview = PayloadPreview(
        kind,
        template.format(format=format_name, count=len(fields)),
        (PreviewSection(say("Content"), fields),),
        comparable_facts=ComparableFacts(
            format_name.lower(), (), compared(items), has_field_names=True
        ),
    )
    return complete(preview, root)


def complete(
    preview: PayloadPreview, root: FieldRecord, title: Sentence = OTHER_FIELDS
) -> PayloadPreview:
    """Append every field that is not shown yet, and mark the preview as complete."""
    rest = root.take_unclaimed()
    parts = (*preview.parts, PreviewSection(title, rest)) if rest else preview.parts
    return replace(preview, parts=parts, coverage=Coverage.COMPLETE)
