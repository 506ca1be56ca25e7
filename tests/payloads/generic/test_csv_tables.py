# SPDX-License-Identifier: Apache-2.0
"""Tests for previews of CSV payment lists and other tables."""

import csv
import io
from decimal import Decimal

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from approver_gui.payloads.generic.csv_layout import MAX_COLUMNS
from approver_gui.payloads.payments.payment_checks import format_sums, sums_by_currency
from approver_gui.payloads.preview import Coverage, Payee
from approver_gui.payloads.readers import build_preview
from tests.cases import cases

A, B, OWN = "DE02120300000000202051", "NL91ABNA0417164300", "DE89370400440532013000"
HEAD = "Name;IBAN;Amount\n"
ROWS = f"Anna;{A};1200,00\nBela;{B};34,50\n"
PAYEES = (Payee("Anna", A), Payee("Bela", B))


def preview_of(text):
    return build_preview(text.encode())


def warnings_of(text):
    return "\n".join(map(str, preview_of(text).doubts))


def with_headings(headings):
    return f"{headings}\n{ROWS}"


@cases(
    "text",
    {
        "plain": HEAD + ROWS,
        "no headings": ROWS,
        "no headings, numbered": f"1;{OWN};{A};Anna;1200,00\n2;{OWN};{B};Bela;34,50\n",
        "no headings, title": f"March\n{ROWS}Total;;1234,50\n",
        "title and notes": f"Run 7, March\n\n{HEAD}{ROWS}\nChecked by Cem; 2027-01-04\n",
        "padded title": f"Run 7;;\n;;\n{HEAD}{ROWS};;\n",
        "bank lines": f"Konto:;{OWN}\nSaldo:;9.000,00 EUR\n\n{HEAD}{ROWS}",
        "declared separator": f"sep=;\n{HEAD}{ROWS}",
        "tabs": (HEAD + ROWS).replace(";", "\t"),
        "pipes": (HEAD + ROWS).replace(";", "|"),
        "quoted": f'"Name","IBAN","Amount"\n"Anna","{A}","1,200.00"\nBela,{B},34.50\n',
        "carriage returns": (HEAD + ROWS).replace("\n", "\r"),
        "trailing separators": HEAD + ROWS.replace("\n", ";\n"),
        "ragged": f"Name;IBAN;Amount;Memo\nAnna;{A};1200,00;Rent\nBela;{B};34,50\n",
        "repeated headings": f"{HEAD}Anna;{A};1200,00\n{HEAD}Bela;{B};34,50\n",
        "German": with_headings("Empf\u00e4nger;Kontonummer;Betrag"),
        "French": with_headings("B\u00e9n\u00e9ficiaire;Compte;Montant"),
        "Dutch": with_headings("Naam;Rekeningnummer;Bedrag"),
        "Spanish": with_headings("Beneficiario;Cuenta;Importe"),
        "Italian": with_headings("Nome;Conto;Importo"),
        "unknown language": with_headings("Saaja;Tili;Maksu"),
        "total": f"{HEAD}{ROWS}Summe M\u00e4rz;;1.234,50\n",
        "total without a label": f"{HEAD}{ROWS};;1234,50\n",
        "total first": f"{HEAD}Total;;1234,50\n{ROWS}",
        "total and count": f"{HEAD}{ROWS}Total;2 payments;1234,50\nCount;;2\n",
        "subtotals": f"{HEAD}Anna;{A};1200,00\nSubtotal;;1200,00\nBela;{B};34,50\n"
        "Subtotal;;34,50\nTotal;;1234,50\n",
        "totals by payee": f"{HEAD}{ROWS}Total Anna;;1200,00\nTotal Bela;;34,50\n",
        "other numbers": "Supplier no;Name;Postcode;Bank name;IBAN;Date;Amount\n"
        f"70001;Anna;10115;DKB;{A};04.01.2027;1200,00\n"
        f"70009;Bela;80331;ABN;{B};04.01.2027;34,5\n",
        "net and gross": "Name;IBAN;Net;VAT;Gross\n"
        f"Anna;{A};1000;200;1200\nBela;{B};30;4,5;34,5\n",
        "discount": "Name;IBAN;Rechnungsbetrag;Skonto;Zahlbetrag\n"
        f"Anna;{A};1224,00;24,00;1200,00\nBela;{B};34,50;;34,50\n",
        "domestic number too": "Name;Kontonummer;IBAN;Betrag\n"
        f"Anna;202051;{A};1200,00\nBela;417164300;{B};34,50\n",
        "cents": f"name,iban,amount_cents\nAnna,{A},120000\nBela,{B},3450\n",
    },
)
def test_payment_list_is_read_without_warnings(text):
    preview = preview_of(text)
    assert preview.doubts == ()
    assert preview.comparable_facts.payees == PAYEES
    assert [payment.amount for payment in preview.comparable_facts.payments] == [
        1200,
        Decimal("34.5"),
    ]
    assert str(preview.summary).startswith("2 lines, ")
    assert "1,234.50" in str(preview.summary)
    assert preview.coverage is Coverage.COMPLETE


@cases(
    ("text", "expected"),
    {
        "false total": (f"{HEAD}{ROWS};;\nTotal;;234,50\n", "total of Amount is 234,50"),
        "false whole total": (f"{HEAD}Anna;{A};900\nTotal;;90\n", "the computed sum is 900.00"),
        "total equals count": (f"{HEAD}{ROWS}Total;;2\n", "total of Amount is 2,"),
        "false short total": (f"{HEAD}{ROWS}Total;234,50\n", "total of Amount is 234,50"),
        "false total in title": (
            f"Total: 234,50 EUR\n{HEAD}{ROWS}",
            "total of Amount is 234,50 EUR",
        ),
        "false total in note": (f"{HEAD}{ROWS}Total: 234,50\n", "total of Amount is 234,50"),
        "false subtotal": (f"{HEAD}{ROWS}Subtotal;;34,50\n", "total of Amount is 34,50"),
        "false count": (f"{HEAD}{ROWS}Count;;1\n", "number of entries is 1,"),
        "payment after total": (f"{HEAD}{ROWS}Total;;1234,50\nCem;{OWN};9,00\n", "1,243.50"),
        "odd cell": (f"{HEAD}{ROWS}Cem;{OWN};9OO\n", "row 4 is not a number (9OO)"),
        "empty amount": (f"{HEAD}{ROWS}Cem;{OWN};\n", "row 4 is not a number"),
        "ambiguous amount": (f"{HEAD}Anna;{A};1.204\n", "row 2 can be read in two ways"),
        "other separator": (f"{HEAD}{ROWS}Cem;{OWN};9.50\n", "different decimal separator"),
        "missing account": (f"{HEAD}{ROWS}Cem;;9,00\n", "no account in row 4"),
        "no accounts": ("Payee;Amount\nAnna;9,00\n", "Payees were not checked"),
        "two amounts": (f"Name;IBAN;Amount;Value\nAnna;{A};1,00;900,00\n", "Two amounts"),
        "two accounts": (f"Name;IBAN;Account;Amount\nAnna;{A};{B};1,00\n", "Two accounts"),
        "two currencies": (f"Name;IBAN;Amount EUR\nAnna;{A};$1.00\n", "Two currencies"),
        "duplicate headings": (
            f"Name;IBAN;Amount;Name\nAnna;{A};1,00;Cem\n",
            "Duplicate fields",
        ),
        "two separators": (
            f"Name;IBAN;Amount;x,Name,IBAN,Amount\nAnna;{A};1.00;x,Cem,{B},900.00\n",
            "could be separated by",
        ),
        "unclosed quote": (f'{HEAD}Cem;{OWN};9,00;"\n{ROWS}', "Row 2 has a stray quotation"),
        "rows in a cell": (f'{HEAD[:-1]};Memo\nCem;{OWN};9,00;"\n{ROWS}"\n', "stray quotation"),
        "second table": (f"{HEAD}{ROWS}\nIBAN;Payee;Sum\n{OWN};Cem;9,00\n", "starts in row 5"),
        "more cells": (f"Name,IBAN,Amount\nAnna,{A},1,900\n", "Row 2 has more cells"),
        "payment above": (f"Cem;{OWN};900,00\n{HEAD}{ROWS}", "Row 1 looks like a payment"),
        "payment below": (f"{HEAD}{ROWS}Cem,{OWN},900\n", "Row 4 looks like a payment"),
        "shifted cells": (f"{HEAD}Anna;{A};5,00\nCem;9000;{B}\n", "row 3 is not a number"),
        "domestic payment below": (
            "Name;Account number;Amount\nAnna;12345678;5,00\nCem,87654321,900.00\n",
            "Row 3 looks like a payment",
        ),
        "unknown heading": (
            f"Name;IBAN;Maksu\nAnna;{A};900\nTotal;;90\n",
            "the computed sum is 900.00",
        ),
        "duplicate": (f"{HEAD}{ROWS}{ROWS}", "Payments 1 and 3 are the same"),
        "duplicate with new ID": (f"ID;{HEAD}a7;Anna;{A};5,00\nb9;Anna;{A};5,00\n", "the same"),
    },
)
def test_misleading_payment_list_raises_warning(text, expected):
    assert expected in warnings_of(text)


@cases(
    ("text", "summary"),
    {
        "bookkeeping": ("Konto;Gegenkonto;Betrag\n4400;1200;10,50\n", "one line, Betrag 10.50"),
        "ledger": ("Account no,Name,Balance\n100400,Cash,5.00\n", "one line, Balance 5.00"),
        "staff": (f"Name;IBAN;Room\nAnna;{A};12\nBela;{B};31\nCem;;4\n", "3 lines"),
        "IDs": ("ID,Zip,Phone,Version\n7,10115,301234,1.2\n9,80331,891234,1.4\n", "2 lines"),
        "serial numbers": ("SN20240001234567,100\nSN20240001234568,200\n", "2 lines"),
        "digests": (f"{'de12' * 8},100\n{'ab34' * 8},200\n", "2 lines"),
        "odd cell": ("Item,Amount\nA,1.50\nB,n/a\n", "2 lines"),
        "count": ("Who,Sum\nA,1.50\nB,1.00\nTotal lines,2\n", "2 lines, Sum 2.50"),
        "firm called Total": ("Who,Sum\nA,1.50\nTotal Energies,1.00\n", "2 lines, Sum 2.50"),
    },
)
def test_table_without_payments_is_not_treated_as_a_payment_list(text, summary):
    preview = preview_of(text)
    assert (str(preview.summary), preview.doubts, preview.comparable_facts.payments) == (
        summary,
        (),
        (),
    )


@cases(
    "text",
    {
        "letter": "Dear Anna,\n\nthe amount, as agreed, is due today.\nRegards\nBela\n",
        "invoice": f"Invoice 7\nPlease pay 12.50 EUR, by Friday, to {A}.\nThank you\n",
        "prose": "Changes\n\nFixed the account page, and the amount\nAdded a, b\nDone\n",
        "script": "#!/bin/sh\ncd /tmp; ls | wc\nrm a; rm b\n",
        "ini": "[server]\nhosts = a, b\nport = 80\n",
        "log": "[1] started, pid 7\n[2] stopped\n",
    },
)
def test_ordinary_text_that_contains_separators_is_not_read_as_a_table(text):
    preview = preview_of(text)
    assert (preview.comparable_facts.kind, preview.doubts) == ("text", ())


@cases(
    "text",
    {
        "column": f"Name;IBAN;Amount;Currency\nAnna;{A};5,00;EUR\nBela;{B};7,00;chf\n"
        "Total;;5,00;EUR\nTotal;;7,00;CHF\n",
        "signs": f"{HEAD}Anna;{A};5,00 \u20ac\nBela;{B};CHF 7,00\nTotal CHF;;7,00\n",
        "headings": f"Name;IBAN;Amount EUR;Amount (CHF)\nAnna;{A};5,00;\nBela;{B};;7,00\n",
        "no headings": f"Anna;{A};5;EUR\nBela;{B};7;CHF\n",
    },
)
def test_currencies_are_summed_separately(text):
    preview = preview_of(text)
    assert (
        format_sums(sums_by_currency(preview.comparable_facts.payments))
        == "5.00 EUR + 7.00 CHF"
    )
    assert preview.doubts == ()


def test_all_payment_fields_are_extracted_and_payee_columns_are_shown_first():
    preview = preview_of(
        "Nr;Von IBAN;Betrag;Vorname;Name;Abteilung;IBAN;BIC;Zweck;F\u00e4llig\n"
        f"1;{OWN};10,00;Anna;Kern;Acme;DE02 1203 0000 0000 2020 51;BYLADEM1001;R-7;4.1.2027\n"
    )
    (payment,) = preview.comparable_facts.payments
    assert preview.parts[0].columns[:4] == ("Vorname", "Name", "IBAN", "Nr")
    assert payment.payee == Payee("Anna Kern", A)
    assert (payment.own_account, payment.reference, payment.due) == (OWN, "R-7", "4.1.2027")
    assert payment.routing == (("bank", "BYLADEM1001"),)


def test_payee_includes_the_bank_if_the_account_is_not_an_iban():
    text = f"name;account no;bic\nanna;000123;CHASUS33\nbela;{B};ABNANL2A\n"
    expected = (Payee("anna", "000123", "CHASUS33"), Payee("bela", B))
    assert preview_of(text).comparable_facts.payees == expected


def test_total_row_with_an_account_is_a_payment():
    assert str(preview_of(f"{HEAD}{ROWS}Total;{OWN};1234,50\n").summary).endswith("2,469.00")


def test_rows_that_differ_in_a_comment_are_not_duplicates():
    text = f"Name;IBAN;Amount;Site\nAnna;{A};5,00;North\nAnna;{A};5,00;South\n"
    assert warnings_of(text) == ""
    assert "Payments 2 and 3" in warnings_of(f"{text}Anna;{A};5,00;South\n")


def test_summary_also_shows_total_without_negative_amounts():
    summary = str(preview_of(f"{HEAD}Anna;{A};9000,00\nBela;{B};(8990,00)\n").summary)
    assert summary == "2 lines, Amount 10.00 (9,000.00 without the negative amounts)"


def test_table_with_too_many_columns_is_reported_as_not_checked():
    (check,) = preview_of(("a;" * MAX_COLUMNS + "a\n") * 2).unchecked
    assert f"more than {MAX_COLUMNS} columns" in str(check.message)


PAYMENTS = st.lists(
    st.tuples(
        st.from_regex(r'[A-Z][a-z]{2,6}(?:[ ,;"|]{1,2}[A-Z][a-z]{2})?', fullmatch=True),
        st.sampled_from((A, B, OWN)),
        st.integers(1, 10**9).map(lambda cents: f"{Decimal(cents) / 100:.2f}"),
    ).map(list),
    min_size=1,
    max_size=5,
)
SEPARATORS = st.sampled_from(",;\t|")


def written(rows, separator):
    output = io.StringIO()
    csv.writer(output, delimiter=separator).writerows(rows)
    return output.getvalue()


@pytest.mark.long
@settings(max_examples=150, deadline=None)
@given(PAYMENTS, SEPARATORS, st.data())
def test_any_changed_cell_or_row_changes_the_preview(payments, separator, data):
    rows = [["Run 7"], ["Name", "IBAN", "Amount"], *payments, ["Checked by Cem"]]
    before = preview_of(written(rows, separator))
    at = data.draw(st.integers(0, len(rows) - 1))
    index = data.draw(st.integers(0, len(rows[at]) - 1))
    value = data.draw(
        st.sampled_from(("x", "7", "9.99", "Total", "Amount", OWN, 'a"b', "a\nb"))
    )
    match data.draw(
        st.sampled_from(("change", "add", "append", "remove", "add row", "drop row"))
    ):
        case "change":
            assume(rows[at][index] != value)
            rows[at][index] = value
        case "add":
            rows[at].insert(index, value)
        case "append":
            rows[at].append(value)
        case "remove":
            del rows[at][index]
        case "add row":
            rows.insert(at, [value] * (index + 1))
        case _:
            del rows[at]
    after = preview_of(written(rows, separator))
    assert after.parts != before.parts or after.doubts


@pytest.mark.long
@settings(max_examples=100, deadline=None)
@given(PAYMENTS, SEPARATORS, st.permutations(range(3)), st.booleans())
def test_payments_agree_with_the_csv_module(payments, separator, order, has_headings):
    headings, *rows = (
        [row[i] for i in order] for row in (["Name", "IBAN", "Amount"], *payments)
    )
    text = written([headings, *rows] if has_headings else rows, separator)
    names = None if has_headings else headings
    expected = [*csv.DictReader(io.StringIO(text, newline=""), names, delimiter=separator)]
    actual = preview_of(text).comparable_facts.payments
    assert [p.payee for p in actual] == [Payee(row["Name"], row["IBAN"]) for row in expected]
    assert sums_by_currency(actual) == {"": sum(Decimal(row["Amount"]) for row in expected)}


def test_formula_in_a_payment_list_raises_warning():
    def warnings_for(cell):
        return warnings_of(f"Name;IBAN;Amount;Reference\nAnna;{A};12,00;{cell}\n")

    for formula in ("=HYPERLINK(B2)", "=IF(A1,1,2)", "+cmd|'/c calc'!A0"):
        assert "Row 2 contains a formula" in warnings_for(formula)
    for text in ('="007"', "+49 30 1234", "-Discount(2%)", "@anna", "=> see invoice"):
        assert not warnings_for(text)


def test_company_name_after_a_cyrillic_legal_form_is_not_a_look_alike():
    legal_form, name = "\u041e\u041e\u041e", "\u0420\u043e\u0441\u0430"
    assert not warnings_of(f"{HEAD}{legal_form} \u00ab{name}\u00bb;{A};12,00\n")
    assert "different alphabets" in warnings_of(f"{HEAD}{name} Ltd;{A};12,00\n")
