# SPDX-License-Identifier: Apache-2.0
"""Tests that records round-trip through JSON and that errors locate invalid values."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from enum import StrEnum
from typing import Annotated

import pytest

from approver_gui.parsing import records


class Colour(StrEnum):
    RED = "red"


@dataclass(frozen=True)
class Person:
    name: Annotated[str, records.Text(5, "[a-z]+"), records.Named("called")]
    seen_at: datetime | None = None


@dataclass(frozen=True)
class House:
    people: Annotated[tuple[Person, ...], records.MaxItems(2)]
    rooms: Annotated[int, records.Between(1, 9)] | None
    seal: Annotated[bytes, records.HEX]
    data: bytes
    colours: frozenset[Colour]
    sizes: Mapping[str, float]
    is_old: bool


HOUSE = House(
    people=(Person("ann", datetime(2026, 3, 1, 14, 5, tzinfo=UTC)), Person("bob")),
    rooms=3,
    seal=b"\xab",
    data=b"\0\1",
    colours=frozenset({Colour.RED}),
    sizes={"door": 2.5, "step": 1},
    is_old=True,
)
ANN = {"called": "ann", "seen_at": "2026-03-01T14:05:00Z"}
PLAIN = {
    "people": [ANN, {"called": "bob", "seen_at": None}],
    "rooms": 3,
    "seal": "ab",
    "data": "AAE=",
    "colours": ["red"],
    "sizes": {"door": 2.5, "step": 1},
    "is_old": True,
}


@pytest.mark.parametrize("house", [HOUSE, replace(HOUSE, people=(), rooms=None)])
def test_record_round_trips_through_file(house):
    assert records.load(House, records.dump(house, format="house/1"), format="house/1") == house


def test_each_field_type_has_expected_json_form():
    assert records.plain(HOUSE) == PLAIN
    assert records.read(House, PLAIN) == HOUSE


@pytest.mark.parametrize(
    ("name", "value", "where", "message"),
    [
        ("people", {}, "people", "expected a JSON array"),
        ("people", [{}] * 3, "people", "expected a list of at most 2 items"),
        ("people", ["ann"], "people[0]", "expected a JSON object"),
        ("people", [{"called": "ann"}], "people[0]", "the field seen_at is missing"),
        ("people", [ANN, {"called": "ann", "seen_at": 1}], "people[1].seen_at", "1"),
        ("people", [{**ANN, "called": "Ann"}], "people[0].called", "Ann has an invalid format"),
        ("people", [{**ANN, "called": "annabel"}], "people[0].called", "at most 5"),
        ("rooms", True, "rooms", "expected a number from 1 to 9"),
        ("rooms", 10, "rooms", "expected a number from 1 to 9"),
        ("seal", "AB", "seal", "AB has an invalid format"),
        ("data", "AAE", "data", "the value is not valid base64"),
        ("data", "AAF=", "data", "the value is not valid base64"),  # non-zero trailing bits
        ("colours", ["blue"], "colours[0]", "blue has an invalid format"),
        ("sizes", {"door": "wide"}, "sizes.door", "wide has an invalid format"),
        ("colours", [None], "colours[0]", "the value must not be null"),
        ("sizes", {"door": None}, "sizes.door", "the value must not be null"),
        ("sizes", {"door": True}, "sizes.door", "true has an invalid format"),
        ("is_old", 1, "is_old", "expected true or false"),
        ("garden", 1, "", "the field garden is unknown"),
    ],
)
def test_invalid_field_is_rejected_with_its_location(name, value, where, message):
    with pytest.raises(records.RecordError) as refused:
        records.read(House, {**PLAIN, name: value})
    assert refused.value.where == where
    assert message in str(refused.value.what)


@pytest.mark.long
def test_load_rejects_other_formats_and_deeply_nested_values():
    others = [json.dumps(PLAIN), json.dumps({**PLAIN, "format": "house/2"})]
    fields = json.dumps({**PLAIN, "data": 7, "format": "house/1"})
    for depth in range(500, 1001):  # the deepest values that parse are too deep to display
        others.append(fields.replace(": 7", ": " + "[" * depth + "]" * depth))
    for data in (b"", b"[]", b"\xff", b"[" * 200_000, *(text.encode() for text in others)):
        with pytest.raises(ValueError):  # noqa: PT011  each reader has its own words for it
            records.load(House, data, format="house/1")
