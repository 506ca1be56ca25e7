# SPDX-License-Identifier: Apache-2.0
"""Tests for the table of a payload's main list, its flagged rows and their ticks."""

import json
from collections.abc import Sequence
from dataclasses import replace

import pytest
from PySide6.QtCore import Qt

from approver_gui.flows.approving.overview import operation_facts, overview
from approver_gui.payloads.main_list import MainList
from approver_gui.payloads.preview import (
    MOST_NAMED,
    PreviewSection,
    RowFinding,
    about_rows,
    capped,
    untrusted_texts,
)
from approver_gui.payloads.readers import build_preview
from approver_gui.signing.checks import doubt
from approver_gui.text import say
from approver_gui.tokens.operation_kinds import (
    KINDS,
)
from approver_gui.ui.controls.theme import set_text_size
from approver_gui.ui.controls.widgets import breakable
from approver_gui.ui.payload.content_view import ContentView
from tests.flows.approving.drafts import approve_draft, open_draft
from tests.flows.approving.operation import Request, open_next
from tests.flows.harness import ACKNOWLEDGED
from tests.payloads.payments.accounts import numbered_iban, salary_rows
from tests.payloads.real_life import (
    OTHER_IBAN,
    SUPPLIERS,
    Payment,
    a_revocation_list,
    due_on,
    payments,
    to_be_signed,
)
from tests.pki.draft_builders import LEAF_CONSTRAINTS, STRANGER_KEY, tbs_certificate, tbs_crl
from tests.ui.findings import visible_text
from tests.ui.payload.tables import column_by_title

pytestmark = pytest.mark.long


def as_csv(rows: Sequence[Payment]) -> bytes:
    lines = (",".join(row[:4]) for row in rows)
    return "\n".join(("Name,IBAN,Amount,Currency", *lines, "")).encode()


def as_json(rows: Sequence[Payment]) -> bytes:
    names = ("name", "iban", "amount", "currency")
    entries = [dict(zip(names, row, strict=False)) for row in rows]
    return json.dumps({"payments": entries}).encode()


FORMATS = pytest.mark.parametrize("write", [payments, as_csv, as_json])


@FORMATS
def test_flagged_rows_are_listed_first_and_compared_with_the_previous_payment(review, write):
    now = salary_rows(5)
    now[0] = (*now[0][:2], "60.00", "EUR", "")
    now[1] = (*now[1][:2], "101.00", "EUR", "")
    now[2] = (*now[2][:2], "15000.00", "EUR", "")
    now[3] = (now[3][0], OTHER_IBAN, "201.00", "EUR", "")
    view, warnings = review(write(salary_rows(4)), write(now))
    assert column_by_title(view, "Payee") == [f"Person {number}" for number in (4, 3, 5, 1, 2)]
    assert column_by_title(view, "Change") == [
        *("Account changed", "Unusually high", "New payee", "+10.00", "+1.00")
    ]
    assert column_by_title(view, "Usual") == ["200.00", "150.00", "\u2013", "50.00", "100.00"]
    assert column_by_title(view, "Account")[0] == "NL91 ABNA 0417 1643 00"
    assert list(view.row_warnings) == warnings
    view.table.selectRow(0)
    assert "Do not rely on the coordinator" in view.row_detail.view.toPlainText()


def test_unflagged_rows_are_ordered_by_their_difference_from_the_usual_amount(review):
    now = salary_rows(4)
    now[1] = (*now[1][:2], "101.00", "EUR", "")
    now[3] = (*now[3][:2], "170.00", "EUR", "")
    now[0], now[2] = (*now[0][:2], "50.50", "EUR", ""), (*now[2][:2], "150.10", "EUR", "")
    view, _warnings = review(payments(salary_rows(4)), payments(now))
    assert column_by_title(view, "Payee") == [f"Person {number}" for number in (4, 2, 1, 3)]
    view.table.selectRow(0)
    assert "Usual amount: 200.00" in view.row_detail.view.toPlainText()


@pytest.mark.parametrize("account", ["NL91ABNA0417164300", "NL91 ABNA 0417 1643 00"])
def test_account_in_a_message_is_grouped_and_cannot_wrap(account):
    shown = breakable(f"Pay {account}.")
    assert shown == "Pay " + "NL91 ABNA 0417 1643 00.".replace(" ", "\u00a0")
    assert "\u00a0" not in breakable("NL91ABNA0417164300.xml")


@pytest.mark.parametrize(
    "identifier", ["RE2026123000045", "DE2026123000045", "BE70B13E55AD34B1", "AB70 B13E 55AD"]
)
def test_identifier_in_a_message_is_shown_as_typed(identifier):
    assert breakable(f"Invoice {identifier}") == f"Invoice {identifier}"


def test_changed_bank_is_flagged_on_its_row_with_advice(review):
    def listed(bic: str, cents: int) -> bytes:
        rows = (
            f"Ann,{numbered_iban(1)},5.{cents},COBADEFFXXX\n"
            f"Bob,{numbered_iban(2)},6.{cents},{bic}\n"
        )
        return f"Name,IBAN,Amount,BIC\n{rows}".encode()

    view, (warning,) = review(listed("COBADEFFXXX", 10), listed("DEUTDEFFXXX", 20))
    assert column_by_title(view, "Change") == ["Bank or routing changed", "+0.10"]
    assert view.row_warnings == (warning,)
    assert "Do not rely on the coordinator" in str(warning.words)


@pytest.mark.parametrize("by_sorting", [False, True])
def test_column_widens_when_a_longer_amount_comes_into_view(review, by_sorting):
    rows = [(name, account, "1.00", "EUR", "") for name, account, *_rest in salary_rows(300)]
    rows[-1] = (*rows[-1][:2], "123456789012.00", "EUR", "")
    table = review(payments(rows))[0].table
    at = [item.kind for item in table.rows.columns].index("amount")
    needed = table.fontMetrics().horizontalAdvance("123,456,789,012.00")
    assert table.columnWidth(at) < needed
    if by_sorting:
        table.horizontalHeader().setSortIndicator(at, Qt.SortOrder.DescendingOrder)
    else:
        table.scrollToBottom()
    assert table.columnWidth(at) > needed


@pytest.mark.parametrize("is_visible", [True, False])
def test_table_returns_to_its_layout_when_enlarged_text_is_reduced_again(
    review, qapp, is_visible
):
    view, _warnings = review(payments([(*SUPPLIERS[0][:2], "987654321098.76", "EUR", "x")]))
    table = view.table

    def layout() -> list[int]:
        qapp.processEvents()
        return [table.rowHeight(0), *map(table.columnWidth, range(len(table.rows.columns)))]

    before = layout()
    try:
        set_text_size(qapp, 200)
        assert layout()[0] > before[0]
        view.setVisible(is_visible)
    finally:
        set_text_size(qapp, 100)
    view.show()
    view.resize(800, 500)
    assert layout() == before


def test_comparison_columns_are_hidden_if_there_are_no_earlier_payments(review):
    view, _warnings = review(payments(SUPPLIERS))
    assert not {"Change", "Usual"} & {item.title for item in view.table.rows.columns}
    assert "no earlier payments to compare these with" in visible_text(view)
    assert view.is_accepted
    assert not view.acknowledgement()


@FORMATS
def test_every_flagged_row_must_be_ticked_even_if_the_warnings_name_only_five_rows(
    review, qtbot, write
):
    count = MOST_NAMED + 3
    raised = [(*row[:2], "90000.00", "EUR", "") for row in salary_rows(count)]
    view, warnings = review(
        write(salary_rows(count + 1)), write([*raised, salary_rows(count + 1)[-1]])
    )
    table = view.table
    assert (view.flagged_count, list(view.row_warnings)) == (count, warnings)
    tick = table.visualRect(table.rows.index(0, 0)).center()
    qtbot.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=tick)
    for _row in range(count - 1):
        assert not view.is_accepted
        qtbot.keyClick(table, Qt.Key.Key_Down)
        qtbot.keyClick(table, Qt.Key.Key_Space)
    assert view.is_accepted
    assert "8 (numbers 1, 2, 3" in view.acknowledgement()
    qtbot.keyClick(table, Qt.Key.Key_Space)
    assert not view.is_accepted


def test_payee_with_several_rows_has_one_tick_and_shows_the_compared_total(review):
    first, second, third = salary_rows(3)
    split = [(*first[:2], amount, "EUR", "") for amount in ("20.00", "4000.00", "5000.00")]
    raised = (*second[:2], "2000.00", "EUR", "")
    view, _warnings = review(as_csv(salary_rows(3)), as_csv([*split, raised, third]))
    rows, total = view.table.rows, "Unusually high (9,020.00 in 3 payments)"
    assert column_by_title(view, "Change") == [
        total,
        "Unusually high",
        total,
        total,
        "Same amount",
    ]
    assert rows.number(rows.rows[0]) == 3  # the largest payment
    assert [rows.toggle(position) for position in (0, 2, 3)] == [True, False, False]
    assert (view.ticked_count, view.flagged_count, view.is_accepted) == (1, 2, False)
    rows.toggle(1)
    assert view.is_accepted
    assert "4 (numbers 1, 2, 3, 4)" in view.acknowledgement()


def test_each_new_account_of_one_payee_needs_its_own_tick(review):
    changed = [("Person 1", numbered_iban(n), f"{n}.00", "EUR", "") for n in (7, 8)]
    view, _warnings = review(as_csv(salary_rows(1)), as_csv(changed))
    assert (view.flagged_count, column_by_title(view, "Change")[0][:15]) == (
        2,
        "Account changed",
    )


def test_ticking_rows_does_not_accept_a_warning_about_the_whole_file(review):
    view, warnings = review(payments([*SUPPLIERS, SUPPLIERS[1]], told="1.00"))
    assert column_by_title(view, "Finding") == [
        *["Duplicate (541.00 in 2 payments)"] * 2,
        "",
        "",
    ]
    (other,) = (item for item in warnings if item not in view.row_warnings)
    assert "Control sum mismatch" in str(other.words)


def test_row_with_an_unreadable_amount_has_a_warning_that_ticking_cannot_accept(review):
    view, warnings = review(as_csv([*salary_rows(4), ("Eve", OTHER_IBAN, "12x", "EUR", "")]))
    assert column_by_title(view, "Finding")[0] == "Amount unreadable"
    assert warnings
    assert (view.row_warnings, view.flagged_count) == ((), 0)


def test_warning_summary_is_not_row_specific_if_it_includes_a_general_warning():
    tied = [about_rows(say("a"), say("b"), [number]) for number in range(MOST_NAMED + 1)]
    summary = doubt("S9", capped([*tied, *[say("c")] * (MOST_NAMED + 1)])[-1]).words
    assert isinstance(summary, RowFinding)
    assert ([mark.number for mark in summary.marks], summary.is_only_about_rows) == ([5], False)


def test_ticked_rows_are_cleared_when_another_payload_is_shown(review, approver_harness):
    view, _warnings = review(payments([*SUPPLIERS, SUPPLIERS[1]]))
    view.table.rows.toggle(0)
    opened = open_next(
        approver_harness, Request(payments([*SUPPLIERS, SUPPLIERS[1], *salary_rows(1)]))
    )
    view.show_content(opened.attached_sheet, opened.findings)
    assert (view.flagged_count, view.ticked_count) == (1, 0)


def test_list_can_be_sorted_searched_and_filtered(review):
    view, _warnings = review(payments(salary_rows(29)), payments(salary_rows(30)))
    amount = [item.kind for item in view.table.rows.columns].index("amount")
    view.table.horizontalHeader().setSortIndicator(amount, Qt.SortOrder.DescendingOrder)
    assert column_by_title(view, "Amount")[:3] == ["1,500.00", "1,450.00", "1,400.00"]
    view.search.setText(numbered_iban(7)[:4].lower() + " " + numbered_iban(7)[4:])
    assert column_by_title(view, "Payee") == ["Person 7"]
    assert "Matching rows: 1 of 30" in visible_text(view)
    view.search.clear()
    view.flagged_rows.click()
    assert (view.flagged_rows.text(), column_by_title(view, "Payee")) == (
        "Flagged 1",
        ["Person 30"],
    )


def test_csv_total_row_is_left_out_of_the_payment_list_but_available_in_the_details(review):
    view, _warnings = review(as_csv(salary_rows(3)) + b"Total,,300.00,EUR\n")
    assert len(column_by_title(view, "Payee")) == 3
    view.details.click()
    assert "Table" in visible_text(view.sections)


def test_crl_is_shown_as_a_table_and_a_certificate_as_sections(review):
    assert column_by_title(review(a_revocation_list(7, 8))[0], "Serial number")
    view, _warnings = review(to_be_signed())
    assert view.table is None
    assert view.sections.isVisible()


def test_overview_shows_the_total_and_its_difference_from_the_previous_file(approver_harness):
    approver_harness.approve(
        open_next(approver_harness, Request(payments(salary_rows(2)), "may.xml")), ACKNOWLEDGED
    )
    summary = overview(
        open_next(
            approver_harness, Request(due_on(payments(salary_rows(3))), "june.xml")
        ).attached_sheet
    )
    assert [str(text) for text in (summary.kicker, summary.headline, summary.detail)] == [
        "Sign payment file \u00b7 june.xml",
        "EUR 300.00",
        "3 payments \u00b7 150.00 more than may.xml",
    ]
    assert "DE89 3704 0044 0532 0130 00" in summary.facts[0].values


@pytest.mark.parametrize("operation", sorted(KINDS.keys() - {"sign", "sign-transaction"}))
def test_operation_without_a_payload_shows_every_argument(approver_harness, show, operation):
    attached = open_next(approver_harness, Request(b"text")).attached_sheet
    arguments = tuple((name, f"x{at}") for at, name in enumerate(KINDS[operation].arguments))
    sheet = replace(attached.file.sheet, operation=operation, arguments=arguments, payload=None)
    attached = replace(attached, file=replace(attached.file, sheet=sheet), preview=None)
    view = show(ContentView())
    view.show_content(attached)
    assert "x" in str(overview(attached).headline)
    assert operation_facts(attached)
    assert all(value in visible_text(view) for _name, value in arguments)


@pytest.mark.parametrize(
    "payload",
    [
        payments(SUPPLIERS),
        as_json(SUPPLIERS),
        as_csv(salary_rows(3)) + b"Total,,300.00,EUR\n",
        b"a,b,c\n1,2,3\n4,5,6\n",
        a_revocation_list(7, 8),
        to_be_signed(),
    ],
    ids=["pain.001", "json", "csv with total", "other csv", "crl", "certificate"],
)
def test_main_list_and_other_sections_contain_every_value(payload):
    def values(sections: Sequence[PreviewSection]) -> set[str]:
        parts = (
            (part.rows, part.columns, part.lines, part.other_fields, part.text)
            for part in sections
        )
        return {*untrusted_texts(tuple(parts))} - {""}

    preview = build_preview(payload)
    entries = MainList(preview)
    in_list = untrusted_texts(tuple(tuple(entries.fields(row)) for row in range(len(entries))))
    assert {*in_list, *values(entries.other_sections)} >= values(preview.parts)


def test_crl_rows_name_the_certificates_approved_on_this_computer(approver_harness, show):
    approve_draft(
        approver_harness,
        tbs_certificate(LEAF_CONSTRAINTS, subject="pay.example.com", key=STRANGER_KEY),
    )
    view = show(ContentView())
    view.show_content(open_draft(approver_harness, tbs_crl(1, [1, 6])).attached_sheet)
    assert column_by_title(view, "Subject") == ["pay.example.com", "-"]


def test_narrow_table_shows_account_and_previous_amount_on_a_second_line(review, qtbot):
    changed = [(*row[:2], "9000.00", *row[3:]) for row in salary_rows(3)]
    view, _warnings = review(payments(salary_rows(3)), payments(changed))
    view.resize(560, 400)
    model = view.table.rows
    qtbot.waitUntil(lambda: model.is_stacked)
    visible = [at for at in range(model.columnCount()) if not view.table.isColumnHidden(at)]
    cells = [model.index(0, at).data() for at in visible]
    assert f"Person 1\n{model.entries.account(0)}" in cells
    assert "9,000.00\nusually 50.00" in cells


def test_payment_ids_are_shown_only_for_the_selected_row_but_other_fields_stay(review, qtbot):
    ids = b"<CdtTrfTxInf><PmtId><EndToEndId>E-17</EndToEndId></PmtId>"
    file = payments(salary_rows(2)).replace(b"<CdtTrfTxInf>", ids)
    view, _warnings = review(file)
    assert column_by_title(view, "Other fields") == ["", ""]
    qtbot.waitUntil(lambda: view.table.isColumnHidden(len(view.table.rows.columns) - 1))
    view.table.selectRow(0)
    assert "PmtId/EndToEndId: E-17" in view.row_detail.view.toPlainText()
    view, _warnings = review(file.replace(b"</PmtId>", b"<Via>X1</Via></PmtId>", 1))
    assert column_by_title(view, "Other fields") == ["PmtId/Via: X1", ""]


def test_csv_column_that_is_named_like_a_payment_id_stays_visible(review):
    file = f"Name,IBAN,Amount,PmtId/UETR\nAnn,{OTHER_IBAN},5.00,X1\n".encode()
    assert column_by_title(review(file)[0], "Other fields") == ["PmtId/UETR: X1"]


def test_flagged_payments_of_one_payee_are_counted_as_one_payee(review):
    new = [("New firm", OTHER_IBAN, f"{number}0.00", "EUR", "") for number in (1, 2, 3)]
    view, _warnings = review(
        payments(salary_rows(4)), due_on(payments([*salary_rows(4), *new]))
    )
    assert view.flagged_rows.text() == "Flagged 3"
    assert "Payees ticked: 0 of 1." in view.status.text()
