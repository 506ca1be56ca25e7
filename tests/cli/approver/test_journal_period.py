# SPDX-License-Identifier: Apache-2.0
"""Tests that the ``journal`` commands say which part of the history they cover."""

import pytest

from approver_gui.journal import Journal
from tests.cli.codes import DONE


@pytest.mark.parametrize(
    ("options", "first", "last"),
    [
        (
            ("--from", "2020-03", "--until", "2020-03"),
            "2020-03-01T00:00:00Z",
            "2020-03-31T23:59:59Z",
        ),
        (("--from", "2020-03-01T08:00:00+13:00"), "2020-02-29T19:00:00Z", None),
        (("--until", "2020"), None, "2020-12-31T23:59:59Z"),
    ],
)
def test_show_names_its_period_and_time_zone(console, options, first, last):
    line = f"Period: {first or 'the first entry'} to {last or 'the last entry'} (UTC)"
    assert line in console.run("journal", "show", *options).out
    period = console.run("journal", "show", *options, "--json").json["period"]
    assert period == {"from": first, "to": last, "time_zone": "UTC"}
    assert "Period" not in console.run("journal", "show").out


def test_pending_includes_an_archive_and_reports_its_loss(console):
    journal = Journal(console.places.journal_file, console.clock)
    journal.record("token_signed", digests=("ab" * 32,), sheet="cd" * 32, operation="Pay")
    archive = journal.set_aside()
    ended = console.run("journal", "pending")
    assert ("(archived journal)" in ended.out, ended.err) == (True, "")
    (pending,) = console.run("journal", "pending", "--json").json["pending"]
    assert (pending["number"], pending["archived"]) == (2, True)
    archive.unlink()
    ended = console.run("journal", "pending")
    assert (ended.code, "without a receipt: 0" in ended.out) == (DONE, True)
    assert (ended.err.count("history is incomplete"), archive.name in ended.err) == (1, True)
