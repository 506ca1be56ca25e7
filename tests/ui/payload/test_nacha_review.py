# SPDX-License-Identifier: Apache-2.0
"""Tests for the review of NACHA files: the history, the headline and the table."""

from approver_gui.flows.approving.overview import overview
from approver_gui.payloads.history.stated_figures import contradictions
from approver_gui.payloads.readers import build_preview
from tests.flows.approving.operation import Request, open_next
from tests.payloads.payments.accounts import BOFA_ROUTING, routed_csv
from tests.payloads.payments.ach_files import OTHER_BANK, ach_file, batch, entry
from tests.ui.payload.tables import column_by_title

ANN, BOB = entry("ANN LEE", 150_000, number="104217"), entry("BOB RAY", 99_000)
MIXED = ach_file(batch(ANN, BOB, entry("MEMBER", 4_800, 27)))


def test_next_payroll_to_the_same_accounts_has_no_warnings(review):
    _view, warnings = review(ach_file(batch(ANN, BOB)), ach_file(batch(ANN, BOB, day="360515")))
    assert warnings == []


def test_changed_bank_and_new_payee_are_flagged_despite_an_earlier_prenote(review):
    earlier = ach_file(batch(ANN, BOB, entry("EVE FOX", 0, 23)))
    moved = entry("BOB RAY", 99_000, bank=OTHER_BANK)
    view, _warnings = review(
        earlier, ach_file(batch(ANN, moved, entry("EVE FOX", 90_000), day="360515"))
    )
    assert column_by_title(view, "Payee") == ["BOB RAY", "EVE FOX", "ANN LEE"]
    assert column_by_title(view, "Change")[:2] == ["Account changed", "New payee"]


def test_direct_debit_among_transfers_is_labelled(review):
    view, _warnings = review(MIXED)
    assert column_by_title(view, "Payee") == ["ANN LEE", "BOB RAY", "MEMBER (direct debit)"]


def test_headline_does_not_add_direct_debits_to_transfers(approver_harness):
    shown = repr(
        overview(open_next(approver_harness, Request(MIXED, "current")).attached_sheet)
    )
    assert "2,490.00" in shown
    assert "2,538.00" not in shown


def test_reason_may_state_only_the_transfers():
    payments = build_preview(MIXED).comparable_facts.payments
    assert not any(contradictions("2 payments, total 2,490.00 USD", payments))
    assert any(contradictions("Total 1,490.00 USD", payments))


def test_short_routing_number_in_a_table_is_a_note_on_its_row(review, approver_harness):
    data = routed_csv(BOFA_ROUTING, "21000021")
    view, warnings = review(data)
    assert (warnings, view.table.rows.row_flags.notes.keys()) == ([], {2})
    findings = open_next(approver_harness, Request(data, "again")).findings
    assert [it.check_id for it in findings if "too short" in str(it.words)] == ["S9"]
