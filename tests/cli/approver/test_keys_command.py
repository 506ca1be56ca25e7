# SPDX-License-Identifier: Apache-2.0
"""Tests for ``keys``: managing local keys and prompting for secrets."""

import os
import re
import shutil
import subprocess

import pytest

from approver_gui.system import IS_WINDOWS
from tests.cli.codes import DONE, FILE, LOCKED, REFUSED, USAGE
from tests.cli.console import everything_below, piped
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE, a_key, openssl

CODE = re.compile(r"^  ((?:[0-9A-Z]{5}-){5}[0-9A-Z]{5})$", re.MULTILINE)
TWICE = [PASSPHRASE, PASSPHRASE]


@pytest.fixture
def pem_file(tmp_path):
    """Return the path of an unencrypted private key written by openssl."""
    if shutil.which("openssl") is None:
        pytest.skip("needs the openssl program")
    path = tmp_path / "theirs.pem"
    path.write_bytes(openssl("pkey", "-inform", "DER", data=a_key().der()))
    return path


def can_unlock(console, name, passphrase):
    out = console.home.with_name(f"proof-{len(console.asked)}")
    return console.run("keys", "backup", name, "--out", out, typed=[passphrase]).code == DONE


def listed(console):
    return console.run("keys", "list", "--json").json["keys"]


def test_create_protects_key_with_keyring_and_passphrase(console):
    ended = console.run("keys", "create", "mine", typed=["lamp orbit cactus"] * 2)
    assert ended.code == DONE
    asked = "New passphrase for key mine"
    assert console.asked == [f"{asked}: ", f"{asked}, again: "]
    assert "lamp orbit" not in ended.out + ended.err
    for text in (
        "cannot restore it",
        "approver-gui keys backup mine --out FILE",
        " and passphrase\n",
        "in words",
    ):
        assert text in ended.out
    for text in ("a box in memory", "Strength: fair"):
        assert text in ended.err
    assert len(console.keyring.secrets) == 1
    console.keyring.is_broken = True
    gone = console.run("keys", "delete", "mine", "--confirm", "mine")
    assert gone.code == DONE
    assert any(name in gone.err for name in ("keyring", "Credential Manager"))


def test_create_without_keyring_requires_passphrase_only_option(console):
    console.keyring = None
    ended = console.run("keys", "create", "mine", typed=TWICE)
    assert (ended.code, console.asked) == (LOCKED, [])
    assert "--passphrase-only" in ended.err
    assert not console.home.exists()
    console.make_key()
    assert "passphrase only" in console.run("keys", "list").out
    assert [key["protection"] for key in listed(console)] == ["passphrase"]


@pytest.mark.parametrize(
    ("name", "typed", "code", "asked"),
    [
        ("mine", [PASSPHRASE, OTHER_PASSPHRASE], USAGE, 2),
        ("mine", ["short"], LOCKED, 1),
        *((name, TWICE, LOCKED, 0) for name in ("", "../up", "a/b", ".hidden", "x" * 300)),
    ],
)
def test_create_rejects_invalid_name_or_passphrase(console, name, typed, code, asked):
    ended = console.run("keys", "create", "--passphrase-only", "--", name, typed=typed)
    assert (ended.code, len(console.asked)) == (code, asked)
    assert listed(console) == []


def test_commands_handle_empty_key_store(console):
    assert f"no keys in {console.places.keys_folder}." in console.run("keys", "list").out
    report = console.run("keys", "list", "--json").json
    assert report == {"format": "approver-gui/keys/1", "keys": [], "troubles": []}
    assert not console.home.exists()
    for command in ("export-public none", "passwd none", "backup none --out b", "delete none"):
        assert console.run("keys", *command.split()).code == LOCKED
    assert console.asked == []


def test_list_shows_backup_time_and_damaged_files(keyed_console, tmp_path):
    assert "none recorded" in keyed_console.run("keys", "list").out
    assert listed(keyed_console)[0]["backed_up_at"] is None
    keyed_console.run(
        "keys", "backup", "mine", "--out", tmp_path / "b.json", typed=[PASSPHRASE]
    )
    moment = listed(keyed_console)[0]["backed_up_at"]
    assert f"Backed up {moment}" in keyed_console.run("keys", "list").out
    (keyed_console.places.keys_folder / "broken.key.json").write_text("{}")
    keyed_console.places.journal_file.unlink()
    keyed_console.places.journal_file.mkdir()
    shown, report = (
        keyed_console.run("keys", "list"),
        keyed_console.run("keys", "list", "--json").json,
    )
    assert shown.code == DONE
    assert all(text in shown.out for text in ("Key: mine", "none recorded"))
    assert "broken.key.json" in shown.err
    assert [problem["file"] for problem in report["troubles"]] == ["broken.key.json"]


def test_export_public_writes_to_stdout_or_new_file(keyed_console, tmp_path):
    export = ("keys", "export-public", "mine")
    shown, path = keyed_console.run(*export).out, tmp_path / "mine.pem"
    assert shown.startswith("-----BEGIN PUBLIC KEY-----\n")
    assert [keyed_console.run(*export, "--out", path).code for _ in range(2)] == [DONE, FILE]
    assert path.read_text() == shown
    assert "public_key_exported" in keyed_console.event_names()


def test_import_accepts_openssl_key_and_leaves_file_unchanged(console, pem_file):
    before = pem_file.read_bytes()
    importing = ("keys", "import", "theirs", pem_file, "--passphrase-only")
    ended = console.run(*importing, typed=TWICE)
    assert ended.code == DONE
    assert [question for question in console.asked if "file" in question] == []
    assert console.run("keys", "export-public", "theirs").out.encode() == a_key().public.pem()
    assert pem_file.read_bytes() == before
    assert "The PEM file is unchanged" in ended.err


def test_import_refuses_a_dsa_key_without_the_librarys_warning(console, pem_file):
    parameters = pem_file.with_name("parameters")
    parameters.write_bytes(openssl("dsaparam", "1024"))
    pem_file.write_bytes(openssl("gendsa", str(parameters)))
    ended = console.run("keys", "import", "k", pem_file, "--passphrase-only", typed=TWICE)
    assert "another type (DSA)" in ended.err
    assert "deprecated" not in ended.err


@pytest.mark.linux_only("needs /dev/fd")
def test_import_reads_key_from_pipe(console, pem_file):
    with piped(pem_file.read_text()) as key:
        console.run("keys", "import", "k", f"/dev/fd/{key}", "--passphrase-only", typed=TWICE)
    assert console.run("keys", "export-public", "k").out.encode() == a_key().public.pem()


@pytest.mark.linux_only("needs /dev/fd")
def test_import_refuses_endless_pipe(console):
    with subprocess.Popen(["/usr/bin/yes"], stdout=subprocess.PIPE) as writer:
        ended = console.run("keys", "import", "k", f"/dev/fd/{writer.stdout.fileno()}")
    assert "The file is too large" in ended.err


@pytest.mark.parametrize("typed", ["Zw\u00f6lf", "Zwoelf"])
def test_import_names_encoding_if_non_ascii_passphrase_fails(console, pem_file, typed):
    stored = pem_file.with_name("passphrase")
    stored.write_bytes("Zw\u00f6lf".encode("cp850"))
    arguments = ("pkcs8", "-topk8", "-passout", f"file:{stored}", "-in", str(pem_file))
    pem_file.write_bytes(openssl(*arguments))
    importing = ("keys", "import", "theirs", pem_file, "--passphrase-only")
    ended = console.run(*importing, typed=[typed, *TWICE])
    assert (ended.code, "encoding" in ended.err) == (LOCKED, not typed.isascii())


def test_import_prompts_for_passphrase_of_encrypted_file(console, pem_file):
    arguments = ("pkcs8", "-topk8", "-passout", "pass:pem pass", "-in", str(pem_file))
    pem_file.write_bytes(openssl(*arguments))
    importing = ("keys", "import", "theirs", pem_file, "--passphrase-only")
    assert console.run(*importing, typed=["other", *TWICE]).code == LOCKED
    assert console.asked[0] == "Passphrase for the file theirs.pem: "
    with piped("pem pass", PASSPHRASE) as descriptor:  # two lines on one descriptor
        ended = console.run(
            *importing, "--passphrase-fd", descriptor, "--file-passphrase-fd", descriptor
        )
    assert ended.code == DONE, ended.err
    assert "Strength" not in ended.err
    assert can_unlock(console, "theirs", PASSPHRASE)


def test_import_rejects_invalid_key_file_before_prompting(console, tmp_path):
    path = tmp_path / "other.pem"
    for content in (None, b"", b"-----BEGIN CERTIFICATE-----", b"\x30\x82"):
        if content is not None:
            path.write_bytes(content)
        ended = console.run("keys", "import", "theirs", path, "--passphrase-only")
        assert (ended.code, console.asked) == (FILE if content is None else LOCKED, [])


def test_passwd_changes_passphrase(keyed_console):
    change, new = ("keys", "passwd", "mine"), [OTHER_PASSPHRASE] * 2
    assert keyed_console.run(*change, typed=[OTHER_PASSPHRASE, *new]).code == LOCKED
    assert can_unlock(keyed_console, "mine", PASSPHRASE)
    assert keyed_console.run(*change, typed=[PASSPHRASE, *new]).code == DONE
    assert not can_unlock(keyed_console, "mine", PASSPHRASE)
    with piped(OTHER_PASSPHRASE, PASSPHRASE) as descriptor:  # the old passphrase is read first
        more = ("--new-passphrase-fd", descriptor, "--passphrase-fd", descriptor)
        assert keyed_console.run(*change, *more).code == DONE
    assert can_unlock(keyed_console, "mine", PASSPHRASE)


def test_backup_can_be_restored_on_another_computer_with_its_recovery_code(
    keyed_console, tmp_path
):
    other, backup = type(keyed_console)(tmp_path / "elsewhere"), tmp_path / "backup.json"
    shown = keyed_console.run("keys", "backup", "mine", "--out", backup, typed=[PASSPHRASE])
    (code,) = CODE.findall(shown.out)
    assert (shown.out.count(code), code in shown.err) == (1, False)
    for content in everything_below(tmp_path).values():
        assert code.encode() not in (content or b"")
        assert code.replace("-", "").encode() not in (content or b"")
    typed = [code.lower().replace("-", " "), PASSPHRASE]
    restored = other.run("keys", "restore", backup, typed=typed)
    assert restored.code == DONE, restored.err
    assert "earlier rejections" in restored.err
    assert "backup restore" in restored.err
    assert "the restore is refused" in restored.err
    assert "rejections" not in restored.out
    mine = keyed_console.run("keys", "export-public", "mine").out
    assert other.run("keys", "export-public", "mine").out == mine

    keyed_console.asked.clear()
    with piped(code, PASSPHRASE) as descriptor:  # non-interactive, under another name
        more = (
            "--passphrase-only",
            "--recovery-code-fd",
            descriptor,
            "--passphrase-fd",
            descriptor,
        )
        restored = keyed_console.run("keys", "restore", backup, "--name", "spare", *more)
    assert (restored.code, keyed_console.asked) == (DONE, []), restored.err
    assert "rejections" not in restored.err  # This computer has its records.
    assert keyed_console.run("keys", "export-public", "spare").out == mine
    taken = keyed_console.run("keys", "restore", backup, "--passphrase-only", typed=typed)
    assert (taken.code, keyed_console.asked) == (LOCKED, [])
    again = keyed_console.run("keys", "backup", "mine", "--out", backup, typed=[PASSPHRASE])
    assert (again.code, keyed_console.asked) == (FILE, [])


def test_delete_requires_typing_key_name(keyed_console):
    delete = ("keys", "delete", "mine")
    assert keyed_console.run(*delete, "--confirm", "m").code == REFUSED
    assert keyed_console.run(*delete).code == USAGE
    ended = keyed_console.run(*delete, typed=["mine"])
    assert (ended.code, "Key to be deleted permanently: mine" in ended.out) == (DONE, True)
    assert keyed_console.asked[-1] == "Type the name mine to delete the key: "
    assert "no record of a backup of mine" in ended.err
    assert listed(keyed_console) == []


def test_backup_is_deleted_if_its_recovery_code_is_discarded(keyed_console, tmp_path):
    (key,), path = listed(keyed_console), tmp_path / "backup.json"
    with os.fdopen(os.open(os.devnull, os.O_WRONLY), "w") as null:
        line = ("keys", "backup", key["name"], "--out", path)
        assert keyed_console.run(*line, typed=[PASSPHRASE], out=null).code == FILE
    assert not path.exists()
    assert listed(keyed_console) == [key]


def test_key_backups_are_refused_in_own_folders(keyed_console):
    path = keyed_console.places.keys_folder / "backup.json"
    keyed_console.asked.clear()
    for command in (("keys",), ("cluster", "authority"))[: 1 if IS_WINDOWS else 2]:
        ended = keyed_console.run(*command, "backup", "mine", "--out", path)
        assert (ended.code, keyed_console.asked, path.exists()) == (REFUSED, [], False)
        assert "own folders" in ended.err


def test_delete_warns_if_backup_needs_earlier_passphrase(keyed_console, tmp_path):
    keyed_console.run(
        "keys", "backup", "mine", "--out", tmp_path / "b.json", typed=[PASSPHRASE]
    )
    assert (
        "earlier passphrase"
        not in keyed_console.run("keys", "delete", "mine", "--confirm", "").err
    )
    keyed_console.run(
        "keys", "passwd", "mine", typed=[PASSPHRASE, OTHER_PASSPHRASE, OTHER_PASSPHRASE]
    )
    assert (
        "earlier passphrase" in keyed_console.run("keys", "delete", "mine", "--confirm", "").err
    )


@pytest.mark.parametrize(
    ("passphrase", "problem"),
    [
        ("lamp orbit", "is weak"),
        (f"{PASSPHRASE}\u200b", "invisible"),
        (f"{PASSPHRASE}\x1b[D", "invisible"),
    ],
)
def test_weak_or_untypable_new_passphrase_is_refused_even_with_a_keyring(
    console, passphrase, problem
):
    ended = console.run("keys", "create", "mine", typed=[passphrase] * 2)
    assert (ended.code, problem in ended.err, listed(console)) == (LOCKED, True, [])
    assert console.run("keys", "create", "mine", typed=[PASSPHRASE] * 2).code == DONE
    ended = console.run("keys", "passwd", "mine", typed=[PASSPHRASE, passphrase, passphrase])
    assert (ended.code, problem in ended.err) == (LOCKED, True)
