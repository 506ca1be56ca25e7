# SPDX-License-Identifier: Apache-2.0
"""Tests for the comparison that precedes loading a baseline, and for its effect on reviews."""

from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.payloads.history.payment_history import MAX_PAYEES, MAX_REFERENCES
from tests.builders import NOW
from tests.flows.approving.baselines import (
    ACME_CHANGED,
    alerts,
    baseline_changes,
    load_baseline,
    open_csv,
    payee_list_csv,
    payments_csv,
    read_baseline,
)
from tests.flows.approving.operation import Request
from tests.flows.approving.profile_steps import PROFILE_KEY, approve_request
from tests.flows.approving.reviews import reject_file
from tests.payloads.payments.accounts import numbered_iban


@pytest.mark.parametrize("source", ["list", "run", "approval"])
def test_list_replaces_the_earlier_accounts_of_only_its_payees(approver, source):
    if source == "approval":
        approve_request(approver, Request(payments_csv(Acme=666, Bolt=2).encode(), "first.csv"))
    else:
        load_baseline(
            approver, (payee_list_csv if source == "list" else payments_csv)(Acme=666, Bolt=2)
        )
    assert baseline_changes(
        load_baseline(approver, payee_list_csv(Acme=1, Zeta=3) + "Yale;\n")
    ) == [
        ("CHANGED", "Acme", f"{numbered_iban(1)} (replaces \u2026{numbered_iban(666)[-4:]})"),
        ("SKIPPED", "Row 4: Yale;", "no account number"),
        ("NEW", "Zeta", numbered_iban(3)),
    ]
    assert alerts(open_csv(approver, payments_csv(Acme=666))) == ACME_CHANGED
    assert alerts(open_csv(approver, payments_csv(Acme=1, Bolt=2))) == []


def test_account_approved_after_a_list_is_known(approver):
    load_baseline(approver, payee_list_csv(Acme=1))
    approve_request(approver, Request(payments_csv(Acme=7).encode(), "first.csv"))
    assert alerts(open_csv(approver, payments_csv(Acme=7, Zeta=3))) == []


@pytest.mark.parametrize(("days", "kind"), [(-30, "OUTDATED"), (1, "CHANGED")])
def test_run_loaded_after_a_list_ranks_by_its_date(approver, days, kind):
    load_baseline(approver, payee_list_csv(Acme=1))
    comparison = load_baseline(approver, payments_csv(NOW.date() + timedelta(days), Acme=7))
    assert baseline_changes(comparison) == [(kind, "Acme", numbered_iban(7))]
    assert alerts(open_csv(approver, payments_csv(Acme=7))) == (
        ACME_CHANGED if days < 0 else []
    )


@pytest.mark.parametrize("source", ["list", "approval"])
def test_list_that_is_loaded_again_is_named_and_replaces_later_accounts(approver, source):
    load_baseline(approver, payee_list_csv(Acme=1), "old.csv")
    if source == "approval":
        approve_request(approver, Request(payments_csv(Acme=666, Bolt=2).encode(), "first.csv"))
    else:
        load_baseline(approver, payee_list_csv(Acme=666))
    comparison = load_baseline(approver, payee_list_csv(Acme=1), "copy.csv")
    assert comparison.is_loaded
    assert "as old.csv" in str(comparison.warnings[0])
    assert [it[:2] for it in baseline_changes(comparison)] == [("CHANGED", "Acme")]
    assert alerts(open_csv(approver, payments_csv(Acme=666))) == ACME_CHANGED
    assert alerts(open_csv(approver, payments_csv(Acme=1))) == []
    assert "not loaded again" in str(load_baseline(approver, payee_list_csv(Acme=1)).notes[0])


def test_repeated_loading_keeps_the_order_of_two_lists(approver):
    files = [
        *read_baseline(approver, payee_list_csv(Acme=666)),
        *read_baseline(approver, payee_list_csv(Acme=1)),
    ]
    assert [approver.flow.profiles.learn(PROFILE_KEY, files, NOW) for _ in range(2)] == [2, 0]
    load_baseline(approver, payee_list_csv(Acme=7))
    assert approver.flow.profiles.learn(PROFILE_KEY, files, NOW) == 2
    assert alerts(open_csv(approver, payments_csv(Acme=666))) == ACME_CHANGED
    assert alerts(open_csv(approver, payments_csv(Acme=1))) == []


def test_rejected_file_is_named(approver):
    reject_file(approver, open_csv(approver, payments_csv(Acme=666)).path)
    assert "You rejected this file" in str(
        load_baseline(approver, payments_csv(Acme=666)).warnings[0]
    )
    assert not load_baseline(approver, payments_csv(Bolt=2)).is_rejected


def test_chosen_columns_apply_to_later_files_and_reviews_in_any_order(approver):
    table = "Name;Firm code;IBAN;Amount\n{};Acme;{};90.00\n".format
    load_baseline(approver, table("Jo Doe", numbered_iban(1)), "first.csv")
    opened = open_csv(
        approver, f"IBAN;amount;firm code;Name\n{numbered_iban(7)};90.00;Acme;Al Roe\n"
    )
    assert alerts(opened) == []
    assert not load_baseline(approver, table("Jo Roe", numbered_iban(1)), "second.csv").warnings
    again = load_baseline(
        approver, table("Jo Doe", numbered_iban(1)), "first.csv", {"name": (1,)}
    )
    assert "second.csv was loaded with other columns" in str(again.warnings[0])
    opened = approver.flow.refresh(opened)
    assert alerts(opened) == ACME_CHANGED
    assert "Name = firm code" in str(opened.attached_sheet.preview.notes[0])
    assert (
        read_baseline(approver, table("Al Poe", numbered_iban(1)))[0].reading.samples[0][0]
        == "Acme"
    )


@pytest.mark.long
def test_large_list_is_kept_whole_or_refused(approver):
    rows = "".join(f"P{number};{10**7 + number}\n" for number in range(MAX_PAYEES))
    profiles = approver.flow.profiles
    (file,) = read_baseline(approver, f"Name;Account number\nAcme;{numbered_iban(1)}\n{rows}")
    profiles.learn(PROFILE_KEY, [file], NOW)
    assert alerts(open_csv(approver, payments_csv(Acme=7))) == ACME_CHANGED
    with pytest.raises(RefusedError) as refusal:
        profiles.learn(PROFILE_KEY, [replace(file, sha256="0" * 64)], NOW)
    assert dict(refusal.value.detail.values)["limit"] == MAX_REFERENCES
    assert len(profiles.learned(PROFILE_KEY)) == 1
