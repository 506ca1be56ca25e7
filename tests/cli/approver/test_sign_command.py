# SPDX-License-Identifier: Apache-2.0
"""Tests that ``sign`` enforces the checks and leaks no secrets."""

import base64
import errno
import hashlib
import json
import os
from pathlib import Path

import pytest

from approver_gui.airgap import detect_airgap
from approver_gui.cli import command_table
from approver_gui.keys.store import KeyFolder
from approver_gui.signing.approval import ROLES
from approver_gui.signing.key_file import UnlockFactors
from tests.builders import (
    a_file,
    a_login_token,
    a_registration_token,
    a_service_token,
    an_approval,
)
from tests.cli.codes import DONE, FILE, LOCKED, REFUSED, USAGE
from tests.cli.console import SAMPLE, everything_below, piped
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE, legacy_key_file

FILES = {
    "good": a_file(a_service_token()),
    "of the key": a_file(a_service_token(service="key-usage")),
    "signed before": a_file(a_service_token(approvals=[an_approval("user2")])),
    "edited": a_file(a_service_token(digest=bytes(32))),
    "broken": a_file()[:-20],
    "login": a_file(a_login_token()),
    "registration": a_file(a_registration_token(entries=2)),
    "sample": SAMPLE.read_bytes(),
}


@pytest.fixture
def out(tmp_path):
    return tmp_path / "out.json"


@pytest.fixture
def sign(keyed_console, tmp_path, out):
    """Return a function that signs one of FILES with the key ``mine``."""
    for name, data in FILES.items():
        (tmp_path / f"{name}.json").write_bytes(data)

    def signing(*options, file="good", out=out, typed=(PASSPHRASE,)):
        keyed_console.asked.clear()
        whom = ("--key", "mine", "--as", "user1", "--role", "crypto-user", "--out", out)
        return keyed_console.run(
            "sign", tmp_path / f"{file}.json", *whom, *options, typed=typed
        )

    return signing


def test_expired_token_gets_advice_unless_a_reason_is_given(sign):
    assert "If it is right, ask for a new token." in sign(file="sample").err
    ended = sign("--acknowledge", "the clock is wrong", "--role", "admin", file="sample")
    assert (ended.code, ended.err) == (DONE, "")


@pytest.mark.parametrize(
    ("file", "option"), [("sample", "--acknowledge"), ("edited", "--overrule")]
)
def test_option_to_sign_anyway_is_named_only_until_it_has_a_reason(sign, file, option):
    assert f"To sign anyway, use {option}" in sign(option, "x", file=file).out
    ended = sign(option, "a drill", file=file)
    assert (ended.code, "Problems found:" in ended.out) == (DONE, True)
    assert "To sign anyway" not in ended.out


def test_journal_records_the_computers_interfaces(sign, keyed_console):
    assert sign().code == DONE
    entries = keyed_console.run("journal", "show", "--json").json["entries"]
    (facts,) = (entry["facts"] for entry in entries if entry["act"] == "token_signed")
    assert detect_airgap().journal_facts.items() <= facts.items()


def test_signature_out_writes_own_signature_as_one_base64_line(sign, tmp_path, out):
    path = tmp_path / "user1.sig"

    ended = sign("--signature-out", path, "--acknowledge", "seen", file="signed before")

    assert ended.code == DONE, ended.err
    _other, own = json.loads(out.read_text())["signatures"]
    assert path.read_text() == own["signature"] + "\n"
    assert str(path) in ended.out


@pytest.mark.parametrize(
    ("file", "name", "code"),
    [
        ("registration", "a.sig", USAGE),
        ("good", "out.json", USAGE),
        ("good", "good.json", FILE),
    ],
)
def test_signature_out_is_refused_before_signing(
    sign, keyed_console, tmp_path, out, file, name, code
):
    ended = sign("--signature-out", tmp_path / name, file=file)

    assert (ended.code, keyed_console.asked, out.exists()) == (code, [], False)


@pytest.mark.parametrize(
    ("file", "options", "message"),
    [
        ("good", (), "Allow one change to the HSM users?"),
        (
            "good",
            (),
            "This token needs approvals from admins. Your approval as crypto-user may not"
            " count.",
        ),
        ("signed before", (), "Notes:\n  T11 note   The file contains an approval from user2"),
        ("sample", ("--acknowledge", "a published sample"), "user1 (crypto-user)"),
        ("edited", ("--overrule", "a drill"), "Comparison words: "),
        ("login", ("--acknowledge", "I am logging in myself"), "out.json"),
    ],
)
def test_sign_prompts_only_for_passphrase(sign, keyed_console, file, options, message):
    ended = sign(*options, file=file)
    assert ended.code == DONE, ended.err
    assert keyed_console.asked == ["Passphrase for key mine: "]
    assert message in ended.out


@pytest.mark.parametrize(
    ("code", "file", "options", "message"),
    [
        (REFUSED, "sample", (), "--acknowledge TEXT"),
        (REFUSED, "sample", ("--acknowledge", "   "), "T6  doubt"),
        (REFUSED, "sample", ("--overrule", "   "), "T6  doubt"),
        (REFUSED, "edited", ("--acknowledge", "never mind"), "--overrule TEXT"),
        (REFUSED, "login", (), "MFA"),
        (REFUSED, "good", ("--as", "user 1"), ""),
        (LOCKED, "good", ("--key", "other"), ""),
        (FILE, "broken", (), ""),
        (FILE, "good", ("--out", "/nowhere/out.json"), ""),
        (USAGE, "good", ("--role", "auditor"), ""),
        *(
            (USAGE, "good", ("--passphrase-fd", descriptor), "")
            for descriptor in ("999", "three")
        ),
    ],
)
def test_sign_fails_before_prompting_if_token_or_options_are_invalid(
    sign, keyed_console, out, code, file, options, message
):
    ended = sign(*options, file=file)
    assert (ended.code, keyed_console.asked) == (code, [])
    assert message in ended.out
    assert not out.exists()
    assert command_table.ROLES.split("|") == list(ROLES)


def test_sign_reports_digest_output_path_and_file_hash(sign, out, tmp_path):
    output = sign().out
    (approval,) = json.loads(out.read_bytes())["signatures"]
    assert (approval["username"], approval["role"]) == ("user1", "crypto-user")
    assert str(out) in output
    assert hashlib.sha256(out.read_bytes()).hexdigest() in output
    assert base64.b64decode(json.loads(FILES["good"])["token"]).hex()[:4] in output
    assert (tmp_path / "good.json").read_bytes() == FILES["good"]
    assert "may not count" not in sign(file="of the key", out=tmp_path / "fits.json").out


@pytest.mark.parametrize("name", ["out.json", "good.json"])
def test_sign_refuses_existing_output_before_prompting(sign, keyed_console, tmp_path, name):
    path = tmp_path / name
    path.write_bytes(FILES["good"])
    assert (sign(out=path).code, keyed_console.asked) == (FILE, [])
    assert path.read_bytes() == FILES["good"]
    assert "token_signed" not in keyed_console.event_names()


@pytest.mark.parametrize(
    ("token", "step"),
    [(a_service_token(), "keys restore FILE"), (a_registration_token(), "keys create NAME")],
    ids=["request", "registration"],
)
def test_sign_without_keys_suggests_restore_or_create(console, tmp_path, token, step):
    path = tmp_path / "token.json"
    path.write_bytes(a_file(token))
    whom = ("--key", "mine", "--as", "user1", "--role", "crypto-user")
    ended = console.run("sign", path, *whom, "--out", tmp_path / "out.json")
    assert (ended.code, console.asked) == (LOCKED, [])
    assert step in ended.err


def test_registration_signs_every_entry_and_exports_public_key(
    sign, keyed_console, tmp_path, out
):
    ended = sign(file="registration")
    assert ended.code == DONE, ended.err
    assert all(entry["signed"] for entry in json.loads(out.read_bytes())["tokens"])
    (public,) = tmp_path.glob("*.public.pem")
    assert str(public) in ended.out
    assert (
        public.read_text().strip()
        == keyed_console.run("keys", "export-public", "mine").out.strip()
    )


@pytest.mark.parametrize(
    ("user", "signer", "warns", "code"),
    [
        ("ann", "user1", True, REFUSED),
        ("ann", "Ann", True, DONE),
        ("Mine", "user1", False, DONE),
        ("user1", "user1", False, DONE),
    ],
)
def test_registration_for_an_unfamiliar_user_is_signed_only_under_that_name(
    sign, tmp_path, out, user, signer, warns, code
):
    assert sign(out=tmp_path / "earlier.json").code == DONE
    (tmp_path / f"registration-{user}.json").write_bytes(FILES["registration"])
    ended = sign("--as", signer, file=f"registration-{user}")
    assert (ended.code, out.exists()) == (code, code == DONE)
    assert (f"registration is for {user}" in ended.err) == warns
    assert ("If ann is your account, give it as --as" in ended.err) == (code == REFUSED)


def test_passphrase_never_appears_in_output_or_files(sign, keyed_console, tmp_path):
    ended = [sign(), sign(typed=[OTHER_PASSPHRASE])]
    for options in (
        {"file": "login", "out": tmp_path / "a login.json"},
        {"out": tmp_path / f"{PASSPHRASE}.json"},
    ):
        refused = sign("--acknowledge", f"because {PASSPHRASE}", **options)
        assert refused.code == REFUSED
        assert "contains your passphrase" in refused.err
        ended.append(refused)
    with piped(PASSPHRASE) as descriptor:
        ended.append(sign("--passphrase-fd", descriptor, out=tmp_path / "piped.json"))
        assert keyed_console.asked == []
    everything = everything_below(tmp_path)
    for typed in (PASSPHRASE, OTHER_PASSPHRASE):
        assert all(typed not in result.out + result.err for result in ended)
        assert [
            n for n, data in everything.items() if typed in n or typed.encode() in (data or b"")
        ] == []


@pytest.mark.parametrize("is_signature", [False, True])
def test_full_drive_is_refused_before_signing(
    sign, keyed_console, tmp_path, monkeypatch, is_signature
):
    (drive := tmp_path / "drive").mkdir()
    fill_drive(monkeypatch, drive, lambda: True)

    ended = sign("--signature-out", drive / "a") if is_signature else sign(out=drive / "a")

    assert (ended.code, keyed_console.asked) == (FILE, [])
    assert sign().code == DONE


def test_failure_to_save_says_that_the_token_was_signed(
    sign, keyed_console, tmp_path, monkeypatch
):
    (drive := tmp_path / "drive").mkdir()
    fill_drive(monkeypatch, drive, lambda: keyed_console.asked)

    ended = sign(out=drive / "a")

    assert (ended.code, "You have signed" in ended.err) == (FILE, True)
    assert "Nothing was" not in ended.err


def fill_drive(monkeypatch, drive, is_full):
    real_open = os.open

    def open_file(path, *arguments, **options):
        if Path(path).parent == drive and is_full():
            raise OSError(errno.ENOSPC, "No space left on device")
        return real_open(path, *arguments, **options)

    monkeypatch.setattr("os.open", open_file)


def test_existing_passphrase_with_a_control_character_is_pointed_out_and_still_signs(
    sign, keyed_console
):
    phrase, folder = f"\t{PASSPHRASE}", KeyFolder(keyed_console.places.keys_folder)
    folder.add(legacy_key_file(phrase, UnlockFactors.PASSPHRASE_ONLY))

    ended = sign("--key", "user1", typed=(phrase,))

    assert (ended.code, "invisible" in ended.err) == (DONE, True)


def test_saved_file_is_named_if_the_journal_then_fails(sign, keyed_console, out, fill_home):
    fill_home(keyed_console.places.journal_file, once=out)
    ended = sign()
    assert (ended.code, f"{out} was saved and can be used" in ended.err) == (FILE, True)


def test_missing_key_is_reported_with_the_folder_that_was_searched(console, token_file, out):
    def refusal(name):
        options = ("--key", name, "--as", "user1", "--role", "crypto-user", "--out", out)
        ended = console.run("sign", token_file, *options)
        return ended.code, str(console.places.keys_folder) in ended.err

    assert refusal("mine") == (LOCKED, True)
    console.make_key()
    assert refusal("other") == (LOCKED, True)
