# SPDX-License-Identifier: Apache-2.0
"""Tests for the ``profile`` command."""

import re
from pathlib import Path

import pytest

from tests.payloads.real_life import SUPPLIERS, payments

pytestmark = pytest.mark.long

TOKEN = "137:0x" + "12" * 20


def shown(console):
    return console.run("profile", "show", "0x220e", "--json").json


def test_settings_are_added_journalled_and_unset(console):
    limit = ("--limit", "5000", "--cap", "15,000.00", "--currency", "EUR")
    assert console.run("profile", "set", "0x220E", *limit).code == 0
    console.run("profile", "set", "0x220e", "--purpose", "any", "--token", f"{TOKEN}=ABC,6")
    assert (shown(console)["cap"], shown(console)["tokens"][0]["decimals"]) == ("15000.00", 6)
    console.run("profile", "set", "0x220e", "--unset", "limit")
    assert (shown(console)["cap"], shown(console)["purpose"]) == (None, "any")
    assert console.event_names().count("profile_changed") == 3
    assert "Key 0x220e" in console.run("profile", "list").out


@pytest.mark.parametrize(("answer", "code", "count"), [("y", 0, 1), ("", 3, 0)])
def test_learn_asks_for_confirmation(console, tmp_path, answer, code, count):
    (path := tmp_path / "march.xml").write_bytes(payments(SUPPLIERS))
    ended = console.run("profile", "learn", "0x220e", path, typed=[answer])
    assert (ended.code, "march.xml: " in ended.out) == (code, True)
    assert len(console.run("profile", "list", "--json").json["profiles"]) == count


def test_files_may_follow_yes_and_clear_keeps_the_profile(console, tmp_path):
    (path := tmp_path / "march.xml").write_bytes(payments(SUPPLIERS))
    assert console.run("profile", "learn", "0x220e", "--yes", path).code == 0
    assert [file["file"] for file in shown(console)["baseline"]] == ["march.xml"]
    assert console.run("profile", "learn", "0x220e", "--clear").code == 0
    assert shown(console)["baseline"] == []


def test_other_file_exits_with_3_and_bad_value_with_2(console, tmp_path):
    (path := tmp_path / "notes.txt").write_text("Hello")
    assert console.run("profile", "learn", "0x220e", "--yes", path).code == 3
    assert console.run("profile", "set", "payments-key").code == 2
    assert console.run("profile", "list", "--json").json["profiles"] == []


def test_unknown_columns_can_be_chosen_and_are_remembered(console, tmp_path):
    (path := tmp_path / "list.csv").write_text("Wer;Wohin;Ort\nAcme;12345678;Kiel\nBolt;;Ulm\n")
    learn = ("profile", "learn", "0x220e", path)
    refused = console.run(*learn, "--yes")
    assert (refused.code, "--name-column" in refused.err) == (3, True)
    assert console.run(*learn, "--yes", "--name-column", "Was").code == 2
    ended = console.run(*learn, "--yes", "--name-column", "wer", "--account-column", "2")
    assert "Name = Wer; Account = Wohin; Amount = no column" in ended.out
    assert "Row 3: Bolt;;Ulm: no account number" in ended.out
    path.write_text("Wer;Wohin;Ort\nAcme;87654321;Kiel\nZeta;11223344;Ulm\n")
    preview = console.run(*learn, "--json")
    assert (preview.code, len(shown(console)["baseline"])) == (3, 1)
    assert [it["kind"] for it in preview.json["files"][0]["changes"]] == ["changed", "new"]
    assert console.run(*learn, "--json", "--yes").json == preview.json | {"added": 1}


def test_second_profile_for_a_key_reference_is_created_with_a_warning(console, tmp_path):
    (path := tmp_path / "march.xml").write_bytes(payments(SUPPLIERS))
    learn = ("profile", "learn", "0x220e", "--yes", path, "--cluster")
    change = ("profile", "set", "0x220e", "--purpose", "any", "--cluster")
    assert console.run(*learn, "Payments").err == ""
    assert console.run(*change, "Payments").err == ""
    for ended in (console.run(*change, "Paymnets"), console.run(*learn, "Test")):
        assert ended.code == 0
        assert "already has a profile for the cluster " in ended.err
        assert "Payments" in ended.err
    assert console.run(*change, "Test").err == ""
    assert console.run("profile", "set", "0x220f", "--cluster", "Other").err == ""


def test_mistyped_profile_is_removed_by_deleting_its_listed_files(console, tmp_path):
    (path := tmp_path / "march.xml").write_bytes(payments(SUPPLIERS))
    learn = ("profile", "learn", "0x220e", "--yes", path, "--cluster")
    console.run(*learn, "Payments")
    assert "delete the files that 'profile list' shows" in console.run(*learn, "Paymnets").err
    assert console.run("profile", "show", "0x220e").code == 2
    listed = console.run("profile", "list")
    assert ".json" not in listed.out  # The output keeps its released form.
    for file in re.findall("^File of .+ in Paymnets: (.+)$", listed.err, re.MULTILINE):
        Path(file).unlink()
    assert console.run("profile", "list").err == ""
    assert (shown(console)["cluster"], len(shown(console)["baseline"])) == ("Payments", 1)


def test_read_as_overrules_the_detected_kind_and_is_remembered(console, tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("Name;Account number;Turnover\nAcme;12345678;900.00\nBolt;22345678;70.00\n")
    learn = ("profile", "learn", "0x220e", path, "--yes", "--json")
    for kind, expected in (("", "list"), ("payments",) * 2, ("", "payments"), ("list",) * 2):
        ended = console.run(*learn, *(("--read-as", kind) if kind else ()))
        assert ended.json["files"][0]["read_as"] == expected
    path.write_text("Name;Account number\nAcme;12345678\n")
    assert console.run(*learn, "--read-as", "payments").code == 2
