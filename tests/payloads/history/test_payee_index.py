# SPDX-License-Identifier: Apache-2.0
"""Tests for the searches of the index of known payees, at their limits."""

from dataclasses import replace

import pytest

from approver_gui.payloads.history.payee_names import PayeeIndex
from approver_gui.payloads.history.payment_runs import PaymentRun, RunDetails
from approver_gui.payloads.preview import Payee
from tests.payloads.history.payment_cases import ACME, BOLT, SALT, hashed, pay

COMMON = [f"North Sea Oil {trade}" for trade in ("Rigs", "Pipes", "Ships", "Pumps")]
LONG = "Consolidated Freightways International Forwarding and Warehousing Services"


def run_of(*payees):
    return PaymentRun.of([pay(9, payee) for payee in payees], SALT, RunDetails())


def index_of(*names, **changes):
    run = run_of(*(Payee(name, "AT01") for name in names))
    return PayeeIndex(SALT, [(0, replace(run, **changes))])


def numbers(count):
    return " ".join(map(str, range(count)))


def values(message):
    return message and tuple(value for _name, value in message.values)


def test_index_lists_the_runs_of_each_payee_and_the_payees_of_each_account():
    second = run_of(ACME, Payee(ACME.name, "BE02"))
    index = PayeeIndex(SALT, [(3, run_of(ACME, BOLT)), (7, second)])
    acme, bolt = hashed("acme tools"), hashed("bolt freight")
    assert index.runs == {acme: [3, 7], bolt: [3]}
    assert index.owners == {hashed("AT01"): {acme}, hashed("BE02"): {acme, bolt}}
    assert index.words[acme] == {hashed("acme"), hashed("tools")}


@pytest.mark.parametrize(
    ("known", "name", "message"),
    [
        (["ABC Tools"], "A.B.C. Tools Europe GmbH", "ABC Tools"),
        (["Acme Tools Europe"], "Tools, Acme", "Tools Acme"),
        (["Acme", "Acme Tools"], "Acme Tools Europe", "Acme Tools"),
        (["Acme"], "Acme Tools", "Acme"),
        (["Renee Adler"], "Rene\u0301e", "Rene\u0301e"),
        (["Acme Tools"], "Acme Foods", None),
        (["Acme Tools", ""], "", None),
        ([*COMMON, "North"], "North 1 2", "North"),
        ([*COMMON, "North"], "North 1 2 3", None),
        ([*COMMON[1:], "North"], "North 1 2 3", "North"),
        ([*COMMON, "North Sea Oil"], "North Sea Oil 1 2 3", "North Sea Oil"),
        ([*COMMON, "North Sea Oil"], "North Sea Oil 1 2 3 4", None),
        ([*COMMON, "North Star"], "North Star 1 2 3", "North Star"),
        ([numbers(10)], numbers(12), numbers(10)),
        ([numbers(11)], numbers(12), None),
        ([f"{numbers(30)} A", f"{numbers(30)} B", "Y Z"], f"{numbers(30)} Y Z", "Y Z"),
    ],
)
def test_shared_words_are_named_unless_they_are_common_and_few(known, name, message):
    assert values(index_of(*known).shared_words(name)) == (message and (message,))


@pytest.mark.parametrize(
    ("known", "name", "error"),
    [
        ("Acme Tools", "Came Tools", ("came", "acme")),
        ("Acme Tools", "Acme Toosl Ltd", ("toosl", "tools")),
        ("Acme Tools", "Acme Tool", ("tool", "tools")),
        ("Acme Tools", "Acme Ools", ("ools", "tools")),
        ("Acme Tools", "Acme Fools", ("fools", "tools")),
        ("Acme Tools", "Acme Toxols", ("toxols", "tools")),
        ("Acme Tools", "Acme Tools Gmbx", ("gmbx", "gmbh")),
        ("Acme Tools", "Acmetools", ("acmetools", "acme tools")),
        (
            "New Northgate Hotel Group",
            "New North Gate Hotel Group",
            ("north gate", "northgate"),
        ),
        ("Unit A1", "Unit 1A", ("1a", "a1")),
        ("Unit 12A", "Unit 1A2", ("1a2", "12a")),
        ("Unit 12A", "Unit 21A", None),
        ("Unit A12", "Unit A21", None),
        ("Unit 1 2", "Unit 12", None),
        ("", "Ltdx", None),
        ("x" * 39 + "y", "x" * 40, ("x" * 40, "x" * 39 + "y")),
        ("x" * 40 + "y", "x" * 41, None),
        (f"{numbers(19)} Acme", f"{numbers(19)} Acne More", ("acne", "acme")),
        (f"{numbers(20)} Acme", f"{numbers(20)} Acne", None),
    ],
)
def test_typing_error_is_one_change_of_letters_in_a_word(known, name, error):
    assert values(index_of(known).typing_error(name)) == error


@pytest.mark.parametrize(
    ("word", "letters"), [("bc", "az"), ("\u03b2", "\u03b1\u03c9"), ("\u0431", "\u0430\u045f")]
)
def test_typing_error_is_corrected_only_with_the_words_own_alphabet(word, letters):
    for letter in "az\u03b1\u03c9\u0430\u045f":
        expected = (word, word + letter) if letter in letters else None
        assert values(index_of(word + letter).typing_error(word)) == expected


@pytest.mark.parametrize(("is_nacha", "widths"), [(True, [15, 16, 22]), (False, [35, 70])])
def test_cut_word_is_guessed_at_the_widths_of_the_format(is_nacha, widths):
    index, arguments = index_of(LONG, cut_names=None), {"is_nacha": True} if is_nacha else {}
    found = {width: index.cut_word(LONG[:width], **arguments) for width in range(len(LONG))}
    assert {width: values(message) for width, message in found.items() if message} == {
        width: (LONG[: LONG.rindex(" ", 0, width)],) for width in widths
    }


def test_cut_word_needs_a_longer_name_in_a_run_without_cut_names():
    assert index_of(LONG).cut_word(LONG[:35]) is None
    assert index_of("Consolidated Freightways", cut_names=None).cut_word(LONG[:35]) is None
