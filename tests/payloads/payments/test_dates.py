# SPDX-License-Identifier: Apache-2.0
from datetime import date

import pytest

from approver_gui.payloads.payments.dates import (
    certain_dates,
    column_readings,
    unclear_dates_note,
)
from approver_gui.payloads.readers import build_preview


@pytest.mark.parametrize(
    "text",
    [
        *("25.10.2025", "25.10.25", "25. 10. 2025", "25/10/2025", "10/25/25", "25-10-2025"),
        *("25-Oct-25", "25OCT2025", "Oct 25, 2025", "25. Oktober 2025", "Sat, 25th Oct 2025"),
        *("20251025", "2025/10/25", "2025-10-25+01:00", "2025-10-25T23:00:00.123Z"),
        *("10/25/2025 3:04:05 PM", "25.10.2025, 10:00 Uhr"),
    ],
)
def test_local_date_is_read(text):
    assert certain_dates([text]) == {text: date(2025, 10, 25)}
    assert unclear_dates_note([text]) is None


@pytest.mark.parametrize(
    ("other", "day"), [("25/04/2025", date(2025, 4, 3)), ("04/25/2025", date(2025, 3, 4))]
)
def test_other_cell_decides_order_of_day_and_month(other, day):
    assert certain_dates(["03/04/2025", other, ""])["03/04/2025"] == day


@pytest.mark.parametrize("others", [[], ["05/05/2025"], ["25/04/2025", "04/25/2025"]])
def test_date_is_not_guessed_if_column_is_ambiguous_or_contradictory(others):
    assert "03/04/2025" not in certain_dates(["03/04/2025", *others])
    assert "two ways" in str(unclear_dates_note(["03/04/2025", *others]))


@pytest.mark.parametrize(
    ("due", "note"),
    [("03/04/2025", "two ways"), ("31.02.2025", "cannot be read"), ("45955", "cannot be read")],
)
def test_preview_notes_date_that_is_not_used(due, note):
    text = f"Name;IBAN;Amount;Date\nAnna;DE02120300000000202051;1.00;{due}\n"
    preview = build_preview(text.encode())
    assert note in str(preview.notes[0])
    assert not preview.doubts


def test_words_and_placeholders_are_not_reported_as_dates():
    assert unclear_dates_note(["", "sofort", "30", "00.00.0000"]) is None


@pytest.mark.parametrize(
    "names",
    [
        "January February March April May June July August September October November December",
        "Januar Februar M\u00e4rz April Mai Juni Juli August Sep Oktober November Dezember",
        "JAN FEB MRZ APR MAI JUN JUL AUG SEPT OKT NOV DEZ",
    ],
    ids=["English", "German", "abbreviated"],
)
def test_month_names_are_read(names):
    cells = [f"3 {name} 2025" for name in names.split()]
    assert [*certain_dates(cells).values()] == [date(2025, month, 3) for month in range(1, 13)]


@pytest.mark.parametrize(
    ("text", "days"),
    [
        ("03.04.2025", ["2025-04-03"]),
        ("2025-03-04", ["2025-03-04"]),
        ("19990304", ["1999-03-04"]),
        ('="03.04.2025"', ["2025-04-03"]),
        ("'03.04.2025", ["2025-04-03"]),
        (" 3\u00a0Apr \t 2025 ", ["2025-04-03"]),
        ("2025-03-04Z", ["2025-03-04"]),
        ("03/04/2025", ["2025-04-03", "2025-03-04"]),
        ("03/04/05", ["2005-04-03", "2005-03-04"]),
        ("03-04-2025", ["2025-04-03", "2025-03-04"]),
        ("03-04-05 10:00", ["2005-04-03", "2005-03-04", "2003-04-05"]),
        ("05/05/2025", ["2025-05-05"]),
    ],
    ids=ascii,
)
def test_each_distinct_reading_of_a_date_is_returned(text, days):
    assert column_readings([text]) == [{text: date.fromisoformat(day)} for day in days]


@pytest.mark.parametrize("text", ["", "X03.04.2025", "31.02.2025", "13/13/2025"])
def test_column_without_dates_has_one_empty_reading(text):
    assert column_readings([text]) == [{}]


def test_dates_with_a_fixed_order_do_not_affect_the_others():
    assert column_readings(["2025-01-02", "03/04/2025", "25/04/2025"]) == [
        {
            "2025-01-02": date(2025, 1, 2),
            "03/04/2025": date(2025, 4, 3),
            "25/04/2025": date(2025, 4, 25),
        }
    ]


def test_contradictory_column_keeps_the_dates_that_have_one_meaning():
    assert certain_dates(["25/04/2025", "03/04/2025", "04/26/2025"]) == {
        "25/04/2025": date(2025, 4, 25),
        "04/26/2025": date(2025, 4, 26),
    }


@pytest.mark.parametrize(
    ("text", "problem"),
    [("03/04/2025", "can be read in two ways"), ("1.2.3.4", "cannot be read")],
)
def test_note_names_the_first_unclear_date(text, problem):
    assert str(unclear_dates_note(iter(["2025-01-02", "123", "1.0.0.0", text, "45955"]))) == (
        f"The date {text} {problem}, so it is not used to order payment runs."
        " Export dates as YYYY-MM-DD."
    )
