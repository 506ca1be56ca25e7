# SPDX-License-Identifier: Apache-2.0
"""Tests that the commands give advice about keys and decisions only if it applies."""

import json
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.serialization import (
    BestAvailableEncryption,
    Encoding,
    NoEncryption,
    PrivateFormat,
)

from approver_gui.cli.command_line import parse_arguments
from approver_gui.flows.cluster.cluster_connection import local, over_ssh
from tests.builders import a_file, a_login_token, a_service_token, an_approval
from tests.cli.codes import DONE, USAGE
from tests.keys.stand_ins import PASSPHRASE, a_key, another_key

SIGNER = ("--key", "mine", "--as", "user1", "--role", "crypto-user")


def private_file(encoding=Encoding.PEM, form=PrivateFormat.PKCS8, passphrase=b""):
    encryption = BestAvailableEncryption(passphrase) if passphrase else NoEncryption()
    return a_key()._handle.private_bytes(encoding, form, encryption)


def sign(console, path):
    options = (
        "--out",
        path.with_name("signed.json"),
        "--acknowledge",
        "I called the requester",
    )
    ended = console.run("sign", path, *SIGNER, *options, typed=[PASSPHRASE])
    assert ended.code == DONE, ended.err
    return ended


@pytest.fixture
def key_list(tmp_path):
    (tmp_path / "carol.pub").write_bytes(a_key().public.pem())
    (tmp_path / "ben.pub").write_bytes(another_key().public.pem())
    path = tmp_path / "keys.json"
    path.write_text(json.dumps({"carol": "carol.pub", "ben": "ben.pub"}))
    return path


@pytest.mark.parametrize("passphrase", ["", "of the file"])
def test_import_says_that_only_a_file_without_a_passphrase_is_exposed(
    console, tmp_path, passphrase
):
    path = tmp_path / "ann.key"
    path.write_bytes(private_file(passphrase=passphrase.encode()))
    typed = [*filter(None, [passphrase]), PASSPHRASE, PASSPHRASE]
    ended = console.run("keys", "import", "ann", path, typed=typed)
    assert "locked away" in ended.err
    assert ("anyone who copies it" in ended.err) == (not passphrase)


def test_key_backup_is_neither_requested_again_nor_assumed_to_exist(
    keyed_console, token_file, key_list
):
    backup = token_file.with_name("backup.json")
    keyed_console.run("keys", "backup", "mine", "--out", backup, typed=[PASSPHRASE])
    ended = keyed_console.run(
        "tally", token_file, backup, "--roster", key_list, "--need", 2, "--json"
    )
    assert "Ask for the signed token instead" in ended.out
    assert "Check that you still have it" in keyed_console.run("keys", "delete", "mine").err


def test_renamed_key_file_works_again_under_the_advised_name(keyed_console, token_file):
    (path,) = keyed_console.home.rglob("mine.key.json")
    renamed = path.rename(path.with_name("other.key.json"))
    assert str(path) in keyed_console.run("keys", "list").err
    assert str(path) in keyed_console.run("keys", "export-public", "other").err
    assert (
        "Rename it"
        in keyed_console.run("reject", token_file, *SIGNER, "--reason", "Not mine").err
    )
    renamed.rename(path)
    sign(keyed_console, token_file)


@pytest.mark.parametrize(
    ("content", "is_private"),
    [
        (private_file, True),
        (lambda: private_file(Encoding.DER), True),
        (lambda: private_file(form=PrivateFormat.OpenSSH), True),
        (lambda: private_file() + a_key().public.pem(), True),
        (lambda: private_file().replace(b"PRIVATE", b"PUBLIC"), True),
        (lambda: a_key().public.pem()[:-40], False),
    ],
)
def test_private_key_in_a_key_list_must_be_replaced(
    console, token_file, key_list, content, is_private
):
    key_list.with_name("carol.pub").write_bytes(content())
    ended = console.run("tally", token_file, token_file, "--roster", key_list, "--need", 2)
    assert "carol.pub" in ended.err
    assert ("tell its owner to replace it" in ended.err) == is_private


@pytest.mark.parametrize(("name", "is_mistyped"), [("carl", True), ("Ben", False)])
def test_only_a_name_outside_the_roster_may_be_mistyped(
    console, token_file, key_list, name, is_mistyped
):
    token = a_service_token()
    signature = a_key().sign(token.digest)
    for username in (name, "carol"):
        token = token.with_approval(an_approval(username, signature=signature))
    signed = token_file.with_name("signed.json")
    signed.write_bytes(a_file(token))
    ended = console.run(
        "tally", token_file, signed, "--roster", key_list, "--need", 2, "--json"
    )
    messages = {it["id"]: it["words"] for it in ended.json["findings"]}
    assert ["mistyped" in messages[check] for check in ("M11", "M15")] == [is_mistyped] * 2


@pytest.mark.parametrize("is_approved", [True, False])
def test_rejection_warns_only_after_an_approval(keyed_console, token_with_sheet, is_approved):
    if is_approved:
        sign(keyed_console, token_with_sheet)
    ended = keyed_console.run(
        "reject", token_with_sheet, *SIGNER, "--reason", "A wrong payee", typed=[PASSPHRASE]
    )
    assert ended.code == DONE
    assert ("still send the rejection" in ended.err) == is_approved


def test_signed_login_token_is_only_for_the_own_login(keyed_console, token_file):
    token_file.write_bytes(a_file(a_login_token()))
    assert "only for a login that you started" in sign(keyed_console, token_file).err


@pytest.mark.parametrize(
    ("line", "option"),
    [
        ("keys create --passphrase Heron ann", "--passphrase-fd"),
        ("--passphrase Heron keys create ann", "--passphrase-fd"),
        ("execute --new-password=Heron", "--new-password-fd"),
        ("cluster setup --password Heron", "--secrets-fd"),
    ],
)
def test_usage_error_names_the_fd_option_instead_of_the_secret(capsys, line, option):
    with pytest.raises(SystemExit) as caught:
        parse_arguments(line.split())
    error = capsys.readouterr().err
    assert (caught.value.code, option in error, "Heron" in error) == (USAGE, True, False)


def test_reason_may_start_like_a_secret_option(capsys):
    reject = ["reject", "token.json", *SIGNER]
    reason = "--password=x was in the mail"
    assert parse_arguments([*reject, "--reason", reason])._values["reason"] == reason
    with pytest.raises(SystemExit):
        parse_arguments([*reject, "--json", "--passphrase=Heron and more"])
    assert "Heron" not in capsys.readouterr().err


@pytest.mark.linux_only("coordinators need Linux")
def test_tilde_is_expanded_only_for_a_local_tool(console):
    expanded = str(Path.home() / "cli")
    assert local("~/cli", "").tool == expanded
    assert over_ssh("bastion", "~/cli", "").tool == "~/cli"
    assert expanded in console.run("hsm", "check", "--tool=~/cli").out


def test_tilde_is_expanded_unless_the_current_folder_has_one(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    assert parse_arguments(["--home=~/x"]).home == Path.home() / "x"
    for literal in ("./~/x", "~$x"):
        assert parse_arguments([f"--home={literal}"]).home == Path(literal)
    Path("~").mkdir()
    assert parse_arguments(["--home=~/x"]).home == Path("~/x")


def test_private_key_after_a_public_one_is_not_to_be_shared(console, token_file):
    token_file.write_bytes(a_key().public.pem() + private_file())
    assert "Do not share it" in console.run("inspect", token_file).err


def test_private_key_in_place_of_a_path_is_not_printed(console, token_file, key_list):
    key_list.write_text(json.dumps({"carol": private_file().decode()}))
    ended = console.run("tally", token_file, token_file, "--roster", key_list, "--need", 2)
    assert "tell its owner to replace it" in ended.err
    assert "MII" not in ended.err
