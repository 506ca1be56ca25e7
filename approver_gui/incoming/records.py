# SPDX-License-Identifier: Apache-2.0
"""JSON records, read strictly and written by the types of frozen dataclasses.

Each field is there and has its type; one more or one less refuses the record. ``bytes`` are
base64, times ISO 8601 and written in UTC, enums their values, sets sorted lists. What a type
does not say stands beside it::

    key: Annotated[bytes, Named("sha256"), HEX]
    needed: Annotated[int, Between(1, 8)] | None
"""

import base64
import json
import re
from collections.abc import Callable, Hashable, Iterable, Mapping
from dataclasses import fields, is_dataclass
from datetime import datetime
from enum import Enum
from functools import cache, partial
from itertools import repeat
from types import UnionType
from typing import (
    Annotated,
    Any,
    NamedTuple,
    TypeVar,
    Union,
    cast,
    get_args,
    get_origin,
    get_type_hints,
)

from approver_gui.incoming.text import base64_bytes, moment
from approver_gui.text import Sentence, say, utc

V = TypeVar("V")
Fields = Mapping[str, object]


class RecordError(ValueError):
    """A value is not what its field, such as ``users[3].role``, holds; ``what`` is a clause."""

    def __init__(self, what: Sentence, where: str = "") -> None:
        super().__init__(f"{where}: {what}")
        self.what, self.where = what, where


# --- what stands beside a type -----------------------------------------------------------


class Named(NamedTuple):
    """What the field is called in the file."""

    name: str


class Omitted(NamedTuple):
    """The field is there only where its value is not this one."""

    value: object = None


class Text(NamedTuple):
    """Text of so many characters at the most, written as a regular expression says."""

    most: int
    pattern: str = "(?s).*"

    def check(self, untrusted: object) -> None:
        if not isinstance(untrusted, str) or len(untrusted) > self.most:
            words = say("text of at most {count} characters is wanted")
            raise RecordError(words.put(count=self.most))
        if not re.fullmatch(self.pattern, untrusted):
            raise RecordError(MISWRITTEN.put(value=untrusted))


class Most(NamedTuple):
    """A list of so many items at the most."""

    items: int

    def check(self, untrusted: object) -> None:
        if len(exactly(list, untrusted)) > self.items:
            words = say("a list of at most {count} is wanted")
            raise RecordError(words.put(count=self.items))


class Between(NamedTuple):
    """The numbers that are possible."""

    least: int
    most: int

    def check(self, untrusted: object) -> None:
        if type(untrusted) is not int or not self.least <= untrusted <= self.most:
            words = say("a number from {least} to {most} is wanted")
            raise RecordError(words.put(least=self.least, most=self.most))


class Form(NamedTuple):
    """How values stand in JSON, where that is not the usual way."""

    read: Callable[[Any], Any]  # returns the value of what JSON has, or raises RecordError
    write: Callable[[Any], object] = lambda value: value  # returns what JSON gets


# --- reading and writing -----------------------------------------------------------------


def read(kind: type[V], untrusted: object) -> V:
    """Return the value of a type that JSON data hold, or raise RecordError or ValueError."""
    return cast("V", _form(cast("Hashable", kind)).read(untrusted))


def plain(value: object) -> Any:  # noqa: ANN401
    """Return a record as JSON data; equal ones give equal data."""
    return _form(cast("Hashable", type(value))).write(value)


def load(kind: type[V], untrusted: bytes, **head: object) -> V:
    """Return the record that :func:`dump` wrote after the same fields, or raise ValueError."""
    try:
        value = exactly(dict, json.loads(untrusted.decode("ascii")))
        if {name: value.pop(name, None) for name in head} != head:
            raise ValueError(head)
        return read(kind, value)
    except RecursionError as error:
        raise ValueError("nested too deeply") from error


def dump(value: object, **head: object) -> bytes:
    """Return a record as a file, after some fields that tell its format."""
    return json.dumps({**head, **plain(value)}, indent=1).encode("ascii") + b"\n"


def exactly(kind: type[V], value: object) -> V:
    """Return what JSON has in this very type; true is no number."""
    if type(value) is not kind:
        raise RecordError(_WANTED.get(kind, MISWRITTEN).put(value=str(value)))
    return value


def require_fields(untrusted: Fields, names: set[str]) -> None:
    for name in sorted(names ^ untrusted.keys()):
        words = say("the field {name} is missing")
        if name in untrusted:
            words = say("the field {name} is unknown")
        raise RecordError(words.put(name=name))


MISWRITTEN = say("{value} is not written as it must be")
_WANTED: Mapping[type, Sentence] = {
    dict: say("an object in braces is wanted"),
    list: say("a list in brackets is wanted"),
    bool: say("true or false is wanted"),
}


# --- the types ---------------------------------------------------------------------------


@cache
def _form(hint: Hashable) -> Form:
    marks = _beside(hint)
    if not marks:
        return _form_of(hint)
    checks = [one.check for one in marks.values() if isinstance(one, Text | Most | Between)]
    form = marks.get(Form) or _form(get_args(hint)[0])

    def checked(untrusted: object) -> object:
        for check in checks:
            check(untrusted)
        return form.read(untrusted)

    return Form(checked, form.write) if checks else form


def _beside(hint: object) -> dict[type, Any]:
    is_marked = get_origin(hint) is Annotated
    return {type(one): one for one in get_args(hint)[1:]} if is_marked else {}


def _form_of(hint: Any) -> Form:  # noqa: ANN401
    origin, arguments = get_origin(hint), get_args(hint)
    if origin is None:
        return _USUAL.get(hint) or _form_of_class(hint)
    if origin in (Union, UnionType):
        return _form_or_none(_form(arguments[0]))
    if origin is Mapping:
        return _form_of_mapping(_form(arguments[1]))
    if origin is tuple and arguments[-1] is not ...:
        return _form_of_items(tuple, tuple(map(_form, arguments)), is_fixed=True)
    return _form_of_items(origin, repeat(_form(arguments[0])), is_fixed=False)


def _form_or_none(one: Form) -> Form:
    return Form(
        lambda untrusted: None if untrusted is None else one.read(untrusted),
        lambda value: None if value is None else one.write(value),
    )


def _form_of_mapping(one: Form) -> Form:
    def read_items(untrusted: object) -> object:
        items = exactly(dict, untrusted).items()
        return {name: _read_at(name, one, item) for name, item in items}

    return Form(read_items, lambda value: {name: one.write(it) for name, it in value.items()})


def _form_of_items(
    kind: Callable[[Iterable[object]], object], forms: Iterable[Form], *, is_fixed: bool
) -> Form:
    """Return the form of a list by those of its items; a fixed one has an item for each."""

    def read_items(untrusted: object) -> object:
        items = enumerate(zip(forms, exactly(list, untrusted), strict=is_fixed))
        return kind(_read_at(f"[{at}]", *item) for at, item in items)

    def write_items(value: Any) -> object:  # noqa: ANN401
        items = sorted(value) if kind is frozenset else value
        return [one.write(item) for one, item in zip(forms, items, strict=is_fixed)]

    return Form(read_items, write_items)


def _form_of_class(kind: type[Any]) -> Form:
    if issubclass(kind, Enum):
        return Form(partial(_read_enum, kind), lambda value: value.value)
    return _form_of_fields(kind) if is_dataclass(kind) else Form(partial(exactly, kind))


def _form_of_fields(kind: Any) -> Form:  # noqa: ANN401
    hints = get_type_hints(kind, include_extras=True)
    rows, omitted = [], {}
    for one in fields(kind):
        marks = _beside(hints[one.name])
        name = marks.get(Named, Named(one.name)).name
        rows.append((one.name, name, _form(hints[one.name])))
        if Omitted in marks:
            omitted[name] = marks[Omitted].value
    names = {name for _attribute, name, _form_ in rows}

    def read_fields(untrusted: object) -> object:
        found = {**omitted, **exactly(dict, untrusted)}
        require_fields(found, names)
        return kind(**{at: _read_at(name, form, found[name]) for at, name, form in rows})

    def write_fields(value: object) -> object:
        found = {name: form.write(getattr(value, at)) for at, name, form in rows}
        return {name: it for name, it in found.items() if (name, it) not in omitted.items()}

    return Form(read_fields, write_fields)


def _read_at(place: str, form: Form, untrusted: object) -> object:
    try:
        return form.read(untrusted)
    except RecordError as error:
        joint = "." if error.where and error.where[0] != "[" else ""
        raise RecordError(error.what, f"{place}{joint}{error.where}") from error


def _read_enum(kind: type[Enum], untrusted: object) -> object:
    try:
        return kind(untrusted)
    except ValueError as error:
        raise RecordError(MISWRITTEN.put(value=str(untrusted))) from error


def _read_text(parse: Callable[[str], object], fault: Sentence, untrusted: object) -> object:
    try:
        return parse(exactly(str, untrusted))
    except ValueError as error:
        raise RecordError(fault) from error


def _read_hex(untrusted: object) -> bytes:
    text = exactly(str, untrusted)
    if not re.fullmatch("([0-9a-f]{2})*", text):
        raise RecordError(MISWRITTEN.put(value=text))
    return bytes.fromhex(text)


_read_bytes = partial(_read_text, base64_bytes, say("this is no whole base64"))
_read_moment = partial(_read_text, moment, say("a time such as 2026-03-01T14:05:00Z is wanted"))


HEX = Form(_read_hex, bytes.hex)
"""Bytes as hex digits in small letters."""
_USUAL: Mapping[object, Form] = {
    bytes: Form(_read_bytes, lambda value: base64.b64encode(value).decode("ascii")),
    datetime: Form(_read_moment, utc),
    object: Form(lambda value: value),
    float: Form(lambda value: value if type(value) is int else exactly(float, value)),
}
