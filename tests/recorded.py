# SPDX-License-Identifier: Apache-2.0
"""Compares complete results, including messages and their values, with a text file.

The other tests assert verdicts and parts of messages. These files also detect a wrong amount,
name or label in any other part. After an intended change, run the test with
``APPROVER_RECORD=1`` and review the differences in ``tests/data/recorded``.
"""

import hashlib
import os
from collections.abc import Callable, Iterator, Mapping
from dataclasses import fields, is_dataclass
from datetime import datetime
from enum import Enum
from functools import cached_property
from pathlib import Path

import pytest

from approver_gui.signing.checks import Finding
from approver_gui.signing.messages import ApproverError, Sentence

_FOLDER = Path(__file__).parent / "data/recorded"
_LINE_CHARACTERS, _VALUE_CHARACTERS = 150, 100


def _short(text: str) -> str:
    if len(text) <= _VALUE_CHARACTERS:
        return text
    return f"{text[:24]}...#{hashlib.sha256(text.encode()).hexdigest()[:8]}"


def _group(start: str, items: list[str], end: str) -> str:
    line = ", ".join(items)
    if len(items) < 2 or (len(line) <= _LINE_CHARACTERS and "\n" not in line):
        return f"{start}{line}{end}"
    return start + "".join(f"\n{item}" for item in items).replace("\n", "\n  ") + end


def describe(value: object) -> str:  # noqa: PLR0911
    """Return a value as readable text. Fields that have their default value are omitted."""
    match value:
        case Sentence(values=()):  # may be a template that is filled in later
            return f"<{value.template}>"
        case Sentence() | datetime() | Enum():
            return f"<{value}>"
        case ApproverError():
            return f"{type(value).__name__}: {value}" + " (has a cause)" * bool(value.__cause__)
        case Finding():
            extras = [getattr(value, name, None) for name in ("file", "username", "subject")]
            labels = [value.check_id, value.mark, "featured" * value.is_featured, *extras]
            return f"{' '.join(filter(None, labels))}: {value.words}"
        case bytes():
            return _short(f"0x{value.hex()}")
        case Mapping():
            return _group("{", [f"{key}: {describe(it)}" for key, it in value.items()], "}")
        case set() | frozenset():
            return _group("{", sorted(map(describe, value)), "}")
        case tuple() | list() | Iterator():
            return _group("[", [describe(item) for item in value], "]")
        case _ if is_dataclass(value):
            pairs = ((field, getattr(value, field.name)) for field in fields(value))
            items = [f"{f.name}={describe(it)}" for f, it in pairs if it != f.default]
            return _group(f"{type(value).__name__}(", items, ")")
    return _short(ascii(value))


class RecordedResults:
    """The expected results of named cases. A case may return a value or raise an error."""

    def __init__(self, name: str, cases: Mapping[str, Callable[[], object]]) -> None:
        self._path, self._cases = _FOLDER / f"{name}.txt", cases
        self.each_case = pytest.mark.parametrize("case", cases)

    def actual(self, case: str) -> str:
        try:
            text = describe(self._cases[case]())
        except ApproverError as error:
            text = describe(error)
        return text.encode("ascii", "backslashreplace").decode()

    @cached_property
    def expected(self) -> dict[str, str]:
        if os.environ.get("APPROVER_RECORD"):
            text = "".join(f"\n## {case}\n{self.actual(case)}\n" for case in self._cases)
            temporary = self._path.with_suffix(f".{os.getpid()}")
            temporary.write_text(text, "ascii")
            temporary.replace(self._path)
        sections = self._path.read_text("ascii").split("\n## ")[1:]
        return dict(section.removesuffix("\n").split("\n", 1) for section in sections)
