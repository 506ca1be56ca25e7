# SPDX-License-Identifier: Apache-2.0
"""Tests for the comparison that precedes loading a baseline, and for its effect on reviews."""

from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.baseline_changes import compare_baseline
from approver_gui.flows.approving.profiles import read_baseline_files
from approver_gui.payloads.history.payment_history import MAX_PAYEES, MAX_REFERENCES
from tests.builders import NOW
from tests.flows.approving.operation import Request, open_next
from tests.flows.approving.test_profiles import KEY, approve
from tests.flows.approving.test_profiles import urgent as ALIAS_urgent
from tests.flows.approving.test_reviews import reject
from tests.payloads.payments.accounts import numbered_iban

CHANGED = ["Account changed: Acme"]


def urgent(opened):
    return [it for it in ALIAS_urgent(opened) if not it.startswith("Paid again")]


def listing(**accounts):
    return "Name;IBAN\n" + "".join(
        f"{name};{numbered_iban(it)}\n" for name, it in accounts.items()
    )


def paying(day=None, **accounts):
    rows = (f"{name};{numbered_iban(it)};90.00;{day or ''}\n" for name, it in accounts.items())
    return "Name;IBAN;Amount;Execution date\n" + "".join(rows)


def read(approver, text, name="file.csv", columns=None):
    (path := approver.folder / name).write_bytes(text.encode())
    return read_baseline_files(
        [path], approver.flow.profiles.chooser(KEY, lambda _: columns or {})
    )


def load(approver, text, name="file.csv", columns=None):
    files = read(approver, text, name, columns)
    (comparison,) = compare_baseline(approver.flow.profiles, KEY, files, NOW)
    approver.flow.profiles.learn(KEY, files, NOW)
    return comparison


def changes(comparison):
    return [(it.kind.name, str(it.subject), str(it.description)) for it in comparison.changes]


def review(approver, text):
    return open_next(approver, Request(text.encode(), "pay.csv"))


@pytest.mark.parametrize("source", ["list", "run", "approval"])
def test_list_replaces_the_earlier_accounts_of_only_its_payees(approver, source):
    if source == "approval":
        approve(approver, Request(paying(Acme=666, Bolt=2).encode(), "first.csv"))
    else:
        load(approver, (listing if source == "list" else paying)(Acme=666, Bolt=2))
    assert changes(load(approver, listing(Acme=1, Zeta=3) + "Yale;\n")) == [
        ("CHANGED", "Acme", f"{numbered_iban(1)} (replaces \u2026{numbered_iban(666)[-4:]})"),
        ("SKIPPED", "Row 4: Yale;", "no account number"),
        ("NEW", "Zeta", numbered_iban(3)),
    ]
    assert urgent(review(approver, paying(Acme=666))) == CHANGED
    assert urgent(review(approver, paying(Acme=1, Bolt=2))) == []


def test_account_approved_after_a_list_is_known(approver):
    load(approver, listing(Acme=1))
    approve(approver, Request(paying(Acme=7).encode(), "first.csv"))
    assert urgent(review(approver, paying(Acme=7, Zeta=3))) == []


@pytest.mark.parametrize(("days", "kind"), [(-30, "OUTDATED"), (1, "CHANGED")])
def test_run_loaded_after_a_list_ranks_by_its_date(approver, days, kind):
    load(approver, listing(Acme=1))
    comparison = load(approver, paying(NOW.date() + timedelta(days), Acme=7))
    assert changes(comparison) == [(kind, "Acme", numbered_iban(7))]
    assert urgent(review(approver, paying(Acme=7))) == (CHANGED if days < 0 else [])


@pytest.mark.parametrize("source", ["list", "approval"])
def test_list_that_is_loaded_again_is_named_and_replaces_later_accounts(approver, source):
    load(approver, listing(Acme=1), "old.csv")
    if source == "approval":
        approve(approver, Request(paying(Acme=666, Bolt=2).encode(), "first.csv"))
    else:
        load(approver, listing(Acme=666))
    comparison = load(approver, listing(Acme=1), "copy.csv")
    assert comparison.is_loaded
    assert "as old.csv" in str(comparison.warnings[0])
    assert [it[:2] for it in changes(comparison)] == [("CHANGED", "Acme")]
    assert urgent(review(approver, paying(Acme=666))) == CHANGED
    assert urgent(review(approver, paying(Acme=1))) == []
    assert "not loaded again" in str(load(approver, listing(Acme=1)).notes[0])


def test_repeated_loading_keeps_the_order_of_two_lists(approver):
    files = [*read(approver, listing(Acme=666)), *read(approver, listing(Acme=1))]
    assert [approver.flow.profiles.learn(KEY, files, NOW) for _ in range(2)] == [2, 0]
    load(approver, listing(Acme=7))
    assert approver.flow.profiles.learn(KEY, files, NOW) == 2
    assert urgent(review(approver, paying(Acme=666))) == CHANGED
    assert urgent(review(approver, paying(Acme=1))) == []


def test_rejected_file_is_named(approver):
    reject(approver, review(approver, paying(Acme=666)).path)
    assert "You rejected this file" in str(load(approver, paying(Acme=666)).warnings[0])
    assert not load(approver, paying(Bolt=2)).is_rejected


def test_chosen_columns_apply_to_later_files_and_reviews_in_any_order(approver):
    table = "Name;Firm code;IBAN;Amount\n{};Acme;{};90.00\n".format
    load(approver, table("Jo Doe", numbered_iban(1)), "first.csv")
    opened = review(
        approver, f"IBAN;amount;firm code;Name\n{numbered_iban(7)};90.00;Acme;Al Roe\n"
    )
    assert urgent(opened) == []
    assert not load(approver, table("Jo Roe", numbered_iban(1)), "second.csv").warnings
    again = load(approver, table("Jo Doe", numbered_iban(1)), "first.csv", {"name": (1,)})
    assert "second.csv was loaded with other columns" in str(again.warnings[0])
    opened = approver.flow.refresh(opened)
    assert urgent(opened) == CHANGED
    assert "Name = firm code" in str(opened.enclosed.picture.notes[0])
    assert read(approver, table("Al Poe", numbered_iban(1)))[0].reading.samples[0][0] == "Acme"


@pytest.mark.long
def test_large_list_is_kept_whole_or_refused(approver):
    rows = "".join(f"P{number};{10**7 + number}\n" for number in range(MAX_PAYEES))
    profiles = approver.flow.profiles
    (file,) = read(approver, f"Name;Account number\nAcme;{numbered_iban(1)}\n{rows}")
    profiles.learn(KEY, [file], NOW)
    assert urgent(review(approver, paying(Acme=7))) == CHANGED
    with pytest.raises(RefusedError) as refusal:
        profiles.learn(KEY, [replace(file, sha256="0" * 64)], NOW)
    assert dict(refusal.value.detail.values)["limit"] == MAX_REFERENCES
    assert len(profiles.learned(KEY)) == 1
