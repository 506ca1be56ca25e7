# SPDX-License-Identifier: Apache-2.0
from datetime import date

import pytest

from approver_gui.payloads.payments.dates import certain_dates, unclear_dates_note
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
