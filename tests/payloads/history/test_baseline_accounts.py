# SPDX-License-Identifier: Apache-2.0
"""Tests for the canonical forms of accounts, and for the accounts and names in payee lists."""

from dataclasses import replace
from datetime import date

import pytest

from approver_gui.payloads.history import accounts
from approver_gui.payloads.history.baseline_tables import read_baseline
from approver_gui.payloads.history.payee_names import ListedAccounts
from approver_gui.payloads.history.payment_runs import PaymentRun, RunDetails
from approver_gui.payloads.preview import Payee
from tests.payloads.history.payment_cases import SALT, hashed, pay

GERMAN, BRITISH = "DE89370400440532013000", "GB29NWBK60161331926819"
ADDRESS = "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2"


def payee(text, former_route=None):
    """Return a payee for an account, or for "account|bank"."""
    account, _, route = text.partition("|")
    return Payee("Acme", account, route, former_route)


def iban(country, domestic):
    digits = "".join(str(int(it, 36)) for it in f"{domestic}{country}00")
    return f"{country}{98 - int(digits) % 97:02}{domestic}"


@pytest.mark.parametrize(
    ("account", "text", "former", "kind", "form"),
    [
        ("", "none acme", "none acme", "", ""),
        ("0a-1_2", "0A12", "0A12", "number", "0A12"),
        ("+49 30", "4930", "4930", "number", "004930"),
        ("012|-", "012 ", "012 ", "number", "012"),
        ("012|03-4", "012 034", "012 034", "number", "34/12"),
        ("012|USABA021000021", *["012 USABA021000021"] * 2, "number", "21000021/012"),
        ("12|cobadeffxxx", "12 COBADEFF", "12 COBADEFFXXX", "number", "COBADEFF/12"),
        ("19-123/0800", "190000000123 0800", "191230800", "number", "800/190000000123"),
        ("123/0800", "123 0800", "1230800", "number", "800/123"),
        ("a.b@x.de", "=A.B@X.DE", "ABXDE", "", ""),
        ("$tag", "=$TAG", "TAG", "", ""),
        ("acme.eth", "=ACME.ETH", "ACMEETH", "", ""),
        ("12|a@b", "=12 A@B", "12 AB", "", ""),
        (ADDRESS, f"={ADDRESS}", ADDRESS.upper(), "", ""),
        ("1" * 34, "1" * 34, "1" * 34, "number", "1" * 34),
        ("1" * 35, "1" * 35, "1" * 35, "", ""),
        ("1\u00c4", "1\u00c4", "1\u00c4", "", ""),
        ("1", "1", "1", "number", "1"),
        (GERMAN, GERMAN, GERMAN, "iban", "37040044/532013000"),
        (f"{GERMAN}|1", f"{GERMAN} 1", f"{GERMAN} 1", "", ""),
        (*[GERMAN.replace("89", "88")] * 3, "", ""),
    ],
)
def test_account_has_a_canonical_text_and_a_national_form(account, text, former, kind, form):
    own = payee(account)
    assert (accounts.account_text(own), accounts.former_text(own)) == (text, former)
    expected = {kind: {hashed(form): "a b"}} if kind else {}
    assert accounts.national_forms({"a": own, "b": own}, SALT) == expected


@pytest.mark.parametrize(
    ("countries", "start", "end"),
    [
        ("BE16 EE20 GR27 LU20 SE24", 0, 3),
        ("NL18 DK18", 0, 4),
        ("AT20 CH21 LI21", 0, 5),
        ("FI18", 0, 6),
        ("DE22 ES24 HU28 PL28 PT25", 0, 8),
        ("FR27 MC27", 0, 10),
        ("IT27 SM27", 1, 11),
        ("GB22 IE22", 4, 10),
    ],
)
def test_iban_has_its_bank_code_at_the_position_of_its_country(countries, start, end):
    for country in countries.split():
        domestic = ("123456789" * 3)[: int(country[2:]) - 4]
        forms = accounts.national_forms({"a": payee(iban(country[:2], domestic))}, SALT)
        assert forms == {"iban": {hashed(f"{domestic[start:end]}/{domestic[end:]}"): "a"}}


@pytest.mark.parametrize(
    ("stored", "paid", "matches", "is_spelled"),
    [
        (GERMAN, "532013000|37040044", True, True),
        (GERMAN, "370400440532013000", True, True),
        (GERMAN, "532013000|37040045", False, False),
        (GERMAN, GERMAN, False, False),
        ("532013000|37040044", GERMAN, True, True),
        ("370400440532013000", GERMAN, True, True),
        ("37040044532013000", GERMAN, True, True),
        (GERMAN[2:], GERMAN, True, False),
        (BRITISH[4:], BRITISH, True, False),
        ("60161331926819", BRITISH, True, True),
        ("60161331926819", "31926819|601613", True, True),
        ("601613123", "0123|601613", False, False),
        (iban("DK", "12345678901234"), "5678901234|1234", True, True),
        (BRITISH, iban("GB", "BARC60161331926819"), False, False),
        ("4567890|123", "1234567890", True, True),
        ("456789|123", "123456789", False, False),
        ("34567890|12", "1234567890", False, False),
        ("12|1234567890", "123456789012", True, True),
        ("2|12345678901", "123456789012", False, False),
        ("004930123", "+49 30 123", True, False),
        ("12", "a@b.de", False, False),
    ],
)
def test_account_matches_only_its_other_notations(stored, paid, matches, is_spelled):
    old, new = (accounts.account_text(payee(it)) for it in (stored, paid))
    forms = accounts.national_forms({hashed(old): payee(stored)}, SALT)
    notations = accounts.Notations(iter([payee(paid)]), [(SALT, forms)])
    expected = {hashed(old): {hashed(new): None}} if matches else {}
    for is_former in (False, True):
        assert notations.replacements(SALT, is_former=is_former) == expected
    assert notations.spellings == ({new: {old} if is_spelled else set()} if matches else {})


def test_stored_notation_stays_known_if_the_file_has_both():
    forms = accounts.national_forms({hashed(GERMAN): payee(GERMAN)}, SALT)
    notations = accounts.Notations([payee(GERMAN), payee(GERMAN[4:])], [(SALT, forms)])
    assert notations.replacements(SALT, is_former=False) == {
        hashed(GERMAN): dict.fromkeys((hashed(GERMAN[4:]), hashed(GERMAN)))
    }


@pytest.mark.parametrize(
    ("paid", "forms", "former", "ages"),
    [
        (payee("12|34", "56"), {}, "12 56", [False, True]),
        (payee("12|34", ""), None, "12", [True]),
        (payee("12|34", ""), {}, "12", []),
        (payee("12|34"), None, "12 34", []),
        (payee("12|a@b", "56"), {}, "12 56", []),
        (payee("a@b.de"), None, "ABDE", [True]),
    ],
)
def test_part_of_an_account_matches_only_in_an_earlier_version(paid, forms, former, ages):
    notations, text = accounts.Notations([paid], [(SALT, forms)]), accounts.account_text(paid)
    for is_former in (False, True):
        expected = {hashed(former): {hashed(text): None}} if is_former in ages else {}
        assert notations.replacements(SALT, is_former=is_former) == expected
    assert notations.spellings == ({text: {former}} if ages else {})


def test_warning_counts_each_national_number_without_a_bank_once():
    others = [*map(payee, (GERMAN, "12|34", "+4930", "123/0800", ""))]
    assert [*accounts.missing_bank_warning(others)] == []
    (warning,) = accounts.missing_bank_warning([*others, *map(payee, ("56", "78", "56"))])
    assert str(warning) == (
        "Account numbers without a bank code: 2, such as 56. Unless the number includes the"
        " code, the same number at another bank counts as known. Choose the column with the"
        " bank code if the file has one."
    )


def listing(rank, *entries, **fields):
    """Return a payee list with entries such as "acme 11"."""
    payments = [pay(None, Payee(*entry.split())) for entry in entries]
    run = PaymentRun.of(payments, SALT, RunDetails(is_learned=True))
    return SALT, replace(run, rank=(rank,), **fields)


def approval(rank, day, *, is_learned=False):
    return PaymentRun(day, is_learned, {}, {}, {}, rank=rank and (rank,))


@pytest.mark.parametrize(
    ("day", "later", "paid_in", "has_expired"),
    [
        (10, [], [], False),
        (11, [], [], True),
        (11, ["acme 11"], [], False),
        (11, ["bolt 22"], [], True),
        (11, [], [approval(3, 11)], False),
        (11, [], [approval(3, 10)], True),
        (11, [], [approval(3, None)], True),
        (11, [], [approval(2, 11)], True),
        (11, [], [approval(None, 11)], True),
        (11, [], [approval(3, 11, is_learned=True)], True),
    ],
)
def test_account_expires_unless_a_later_list_or_approval_has_it(
    day, later, paid_in, has_expired
):
    closing = listing(2, "acme 11", last_days={hashed("11"): 10})
    listed = ListedAccounts([listing(4, *later), closing, listing(1, "acme 11")])
    assert listed.has_expired("11", day, paid_in) is has_expired
    assert not listed.has_expired("99", day, paid_in)


@pytest.mark.parametrize(
    ("later", "holders", "is_replaced"),
    [
        (["acme 22", "bolt 33"], [], True),
        (["acme 22"], [], False),
        (["acme 22", "bolt 11"], [], False),
        (["acme 22", "bolt 11"], ["bolt"], True),
    ],
)
def test_account_is_replaced_if_no_supplier_keeps_it(later, holders, is_replaced):
    newest = listing(2, *later, holders=frozenset(map(hashed, holders)) or None)
    listed = ListedAccounts([listing(1, "acme 11", "bolt 11"), newest])
    assert (listed.is_replaced("11"), listed.is_replaced("99")) == (is_replaced, False)


def read(*lines):
    return read_baseline("\n".join(lines).encode()).payee_list


def test_list_has_every_name_last_day_and_note():
    first, second, third, fourth = (iban("DE", f"37040044{it:010}") for it in range(1, 5))
    listed = read(
        "Vendor;Alias;Account holder;IBAN;Valid until;Blocked",
        f"Acme;Alpha;Nord;{first};2999-01-01;",
        f"Acme;;;{first};2001-02-03;",
        f"Bolt;;;{second};;x",
        f"Cole;;;{third};week 5;",
        f"Dahl;;;{fourth};week 6;",
    )
    main = [Payee("Acme", first), Payee("Cole", third), Payee("Dahl", fourth)]
    assert ([*listed.payees], listed.aliases) == (main, {"Alpha", "Nord"})
    names = [Payee("Alpha", first), Payee("Nord", first)]
    entries = [main[0], *names, *main[1:], Payee("Bolt", "")]
    assert [(it.number, it.payee, it.amount, it.routing) for it in listed.payments] == [
        (number, it, None, ()) for number, it in enumerate(entries, 1)
    ]
    assert listed.closed == [Payee("Acme", first), Payee("Bolt", second)]
    assert [(index, str(reason)) for index, reason in listed.skipped] == [
        (1, f"the account {first} expired on 2001-02-03"),
        (2, f"the account {second} is blocked or inactive"),
    ]
    assert [*map(str, listed.notes)] == [
        "Expired or blocked accounts, which are not trusted: 2.",
        "The date week 5 cannot be read, so its account counts as active.",
    ]
    run = listed.as_run(SALT)
    assert (run.is_payee_list, run.holders) == (True, {hashed("nord")})
    assert run.last_days == {hashed(first): date(2999, 1, 1).toordinal(), hashed(second): 1}
    assert run.forms["iban"][hashed("37040044/2")] == hashed(second)


def test_simple_list_stores_no_holders_and_no_last_days():
    run = read("Name;IBAN", f"Acme;{GERMAN}", f"Bolt;{BRITISH}").as_run(SALT)
    assert (run.holders, run.last_days, len(run.forms["iban"])) == (None, None, 2)


@pytest.mark.parametrize(
    ("headings", "cells", "names"),
    [
        *(
            (f"Vendor;{heading}", "Acme;Nord", {"Acme", "Nord"})
            for heading in ("Alias", "DBA", "Trading as", "Supplier legal name", "Firmierung")
        ),
        *(
            (f"Vendor;{heading}", "Acme;Nord", {"Acme", "Nord"})
            for heading in ("Empfaenger", "Inhaber", "Titulaire", "Alternative payee")
        ),
        *(("Vendor;Alias", f"Acme;{it}", {"Acme"}) for it in ("-", "K123", "NONE", "same")),
        ("Vendor;Account holder", ";Nord", {"Nord"}),
        ("Vendor;Name 2", "Acme;Nord", {"Acme"}),
    ],
)
def test_further_column_gives_a_name_unless_it_has_a_placeholder(headings, cells, names):
    listed = read(f"{headings};IBAN", f"{cells};{GERMAN}", f"Bolt;Other;{BRITISH}")
    assert {it.name for it in listed.entries if it.account == GERMAN} == names


@pytest.mark.parametrize(
    ("heading", "expected"),
    [("Account holder", [GERMAN, BRITISH]), ("Account holder 2", [BRITISH])],
)
def test_numbered_holder_has_only_the_account_with_that_number(heading, expected):
    listed = read(f"Vendor;IBAN;IBAN 2;{heading}", f"Acme;{GERMAN};{BRITISH};Nord")
    assert [it.account for it in listed.entries if it.name == "Nord"] == expected


def test_bic_next_to_a_national_bank_code_is_kept():
    listed = read("Vendor;Account number;Sort code;BIC", "Acme;31926819;601613;NWBKGB2L")
    (payment,) = listed.payments
    assert payment.payee == Payee("Acme", "31926819", "601613")
    assert [value for _label, value in payment.routing] == ["NWBKGB2L"]
