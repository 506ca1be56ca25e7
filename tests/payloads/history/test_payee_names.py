# SPDX-License-Identifier: Apache-2.0
"""Tests for names that resemble those of known payees, or that a format has cut."""

from dataclasses import replace

import pytest

from approver_gui.payloads.history.key_history import (
    KeyHistory,
    compare_payload,
    record_payload,
)
from approver_gui.payloads.preview import Payee
from tests.payloads.history.monthly_runs import (
    FIRST_RUN_DAY,
    NEW_PAYEE_PROFILE,
    NOTE,
    URGENT,
    a_payment,
    last_run_findings,
)
from tests.payloads.history.payment_previews import payment_preview

FREIGHT = Payee("Consolidated Freightways Inc", "1234567")
LONDON = ["London", *(f"London {word}" for word in ("Taxis", "Print", "Glass", "Hotels"))]


def finding_for(name, *known):
    """Return the only finding for a small payment to a name with a new account."""
    listed = [Payee(other, f"GB{number}") for number, other in enumerate(known)]
    (finding,) = last_run_findings([a_payment(900, Payee(name, "LT9"))], payee_list=listed)
    return finding


@pytest.mark.parametrize(
    ("known", "name", "typed", "correct"),
    [
        ("Harbour Tools Ltd", "Habrour Tools Ltd", "habrour", "harbour"),
        ("Harbour Tools Ltd", "Tools, Harbor", "harbor", "harbour"),
        ("Harbour Tools Ltd", "Harbour Toolss", "toolss", "tools"),
        ("Harbour Tools Ltd", "Harbour T0ols", "t0ols", "tools"),
        ("Harbour Tools Ltd", "HarbourTools Ltd", "harbourtools", "harbour tools"),
        ("Northgate Ltd", "North Gate Ltd", "north gate", "northgate"),
        ("Samuel Roth", "Samxel Roth", "samxel", "samuel"),
        ("M\u00fcller Bau", "Muellre Bau", "muellre", "mueller"),
        (
            "\u0418\u0432\u0430\u043d",
            "\u0418\u0432\u043d",
            "\u0438\u0432\u043d",
            "\u0438\u0432\u0430\u043d",
        ),
    ],
)
def test_name_with_one_typing_error_is_similar(known, name, typed, correct):
    rank, text = finding_for(name, known)
    assert (rank, f'It has "{typed}" instead of "{correct}".' in text) == (URGENT, True), text


@pytest.mark.parametrize(
    ("known", "name"),
    [
        ("Harbour Tools", "Harbour Tiles"),
        ("Harbour Tools", "Habrour Foods"),
        ("Depot 12", "Depot 21"),
        ("Depot A12", "Depot A2"),
    ],
)
def test_name_with_another_word_or_another_number_is_only_new(known, name):
    assert finding_for(name, known)[0] == NOTE


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("London Services UK", "London"),
        ("London Glass International Trading Group", "London Glass"),
        ("Hotels", "Hotels"),
    ],
)
def test_similar_name_says_which_words_matched(name, message):
    rank, text = finding_for(name, *LONDON)
    assert (rank, f"Matching words: {message}." in text) == (URGENT, True), text


def test_one_shared_word_in_a_long_name_is_ignored_only_if_many_payees_have_it():
    assert finding_for("London South East Colleges", *LONDON)[0] == NOTE
    assert finding_for("London South East Colleges", *LONDON[:-1])[0] == URGENT


@pytest.mark.parametrize("width", [15, 16, 18, 22])
@pytest.mark.parametrize("is_cut_first", [False, True])
def test_cut_name_is_the_same_payee(width, is_cut_first):
    names = [FREIGHT.name, FREIGHT.name.upper()[:width]]
    before, now = reversed(names) if is_cut_first else names
    earlier = [a_payment(900, Payee(before, FREIGHT.account))]
    assert last_run_findings(earlier, [a_payment(800, Payee(now, FREIGHT.account))]) == []
    ((rank, text),) = last_run_findings(earlier, [a_payment(800, Payee(now, "999666"))])
    assert (rank, "has changed" in text) == (URGENT, True)


def test_cut_name_with_another_ending_is_only_new():
    assert finding_for("CONSOLIDATED FRESH PRO", FREIGHT.name)[0] == NOTE


def test_account_decides_between_payees_with_the_same_cut_name():
    other = Payee("Consolidated Freightwagons", "7654321")
    for payee in (FREIGHT, other):
        run = [a_payment(900, Payee("CONSOLIDATED FREIGHTWA", payee.account))]
        assert [
            rank for rank, _text in last_run_findings(run, payee_list=[FREIGHT, other])
        ] == [NOTE]


def test_cut_name_next_to_the_whole_name_cannot_split_a_total():
    run = [
        a_payment(900, FREIGHT),
        a_payment(900, Payee("CONSOLIDATED FREIGHTWA", FREIGHT.account)),
    ]
    ((rank, text),) = last_run_findings([a_payment(900, FREIGHT)], run)
    assert (rank, "account of another payee" in text) == (URGENT, True)


@pytest.mark.parametrize(
    ("name", "kind", "is_older", "expected"),
    [
        ("CONSOLIDATED FREIGHTWA", "nacha", False, "Old account: \u2026567."),
        ("CONSOLIDATED FREIGHTWA", "nacha", True, 'instead of "freightways"'),
        ("CONSOLIDATED FRESH", "nacha", True, None),
        ("CONSOLIDATED FRESHFOOD", "csv", True, None),
        ("Consolidated Freightways", "csv", True, "New account: 999666. Verify it"),
        ("Consolidated Frieghtways", "csv", True, 'instead of "freightways"'),
    ],
)
def test_changed_account_warns_with_current_and_older_runs(name, kind, is_older, expected):
    history = record_payload(
        KeyHistory(bytes(16)), payment_preview(a_payment(900, FREIGHT)), b"1", FIRST_RUN_DAY
    )
    if is_older:  # as version 0.3.0 stored it
        runs = (replace(history.payments.runs[0], cut_names=None, endings=None),)
        history = replace(history, payments=replace(history.payments, runs=runs))
    preview = payment_preview(a_payment(800, Payee(name, "999666")))
    preview = replace(preview, comparable_facts=replace(preview.comparable_facts, kind=kind))
    warnings = compare_payload(
        preview, b"2", [history], (), FIRST_RUN_DAY, options=NEW_PAYEE_PROFILE
    ).warnings
    assert [expected in str(warning) for warning in warnings] == ([True] if expected else [])


def test_name_cut_at_35_characters_is_similar_to_one_in_an_older_run():
    known = Payee("Consolidated Freightways Intercontinental", "1234567")
    history = record_payload(
        KeyHistory(bytes(16)), payment_preview(a_payment(900, known)), b"1", FIRST_RUN_DAY
    )
    runs = (replace(history.payments.runs[0], cut_names=None, endings=None),)
    history = replace(history, payments=replace(history.payments, runs=runs))
    preview = payment_preview(a_payment(800, Payee(known.name[:35], "999666")))
    (warning,) = compare_payload(
        preview, b"2", [history], (), FIRST_RUN_DAY, options=NEW_PAYEE_PROFILE
    ).warnings
    assert "Matching words: Consolidated Freightways." in str(warning)


@pytest.mark.parametrize(("count", "is_limited"), [(500, False), (501, True)])
def test_limit_of_the_search_for_typing_errors_is_noted(count, is_limited):
    run = [a_payment(900, Payee(f"Depot {number}", f"LT{number}")) for number in range(count)]
    note = (NOTE, "Only the first 500 unknown names were checked for typing errors.")
    assert (note in last_run_findings(run, payee_list=[FREIGHT])) == is_limited
