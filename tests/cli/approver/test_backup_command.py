# SPDX-License-Identifier: Apache-2.0
"""Tests for the output and exit codes of ``backup``."""

import io
import json
import os
import re
import shutil
import subprocess
import sys
from functools import partial
from pathlib import Path

import pytest

from approver_gui.keys.cards.smart_cards import SmartCardKey, SmartCardKeys
from tests.cli.codes import DONE, FILE, LOCKED, REFUSED, USAGE
from tests.cli.console import Console, child, everything_below, piped
from tests.flows.backup.homes import CODE, NOW, OTHER_CODE, RecordsHome, files_in
from tests.keys.stand_ins import PASSPHRASE, a_key

pytestmark = pytest.mark.long


@pytest.fixture
def create(keyed_console, tmp_path):
    (drive := tmp_path / "drive").mkdir()
    return lambda *options, **more: keyed_console.run(
        "backup", "create", "--out", drive, *options, **more
    )


@pytest.fixture
def new(tmp_path):
    return Console(tmp_path / "new")


def with_code(console, action, file, code, *options):
    with piped(code) as descriptor:
        return console.run("backup", action, file, "--recovery-code-fd", descriptor, *options)


def test_code_is_shown_once_and_opens_later_backups_until_it_is_replaced(create, new):
    (code,) = re.findall(r"(?:\w{5}-){5}\w{5}", create().out)
    second, third = create("--json").json, create("--json", "--new-code").json

    assert second["recovery_code"] is None
    verified = with_code(new, "verify", second["file"], code, "--json").json
    assert verified.pop("unusable_keys") == []
    assert verified.items() <= second.items()
    assert {"made_at", "last_seal", "holds", "files"} <= verified.keys()
    assert with_code(new, "verify", third["file"], code).code == LOCKED
    assert with_code(new, "verify", third["file"], third["recovery_code"]).code == DONE
    assert not new.home.exists()


def test_closed_output_leaves_neither_a_backup_nor_a_code(create, keyed_console, tmp_path):
    class Closed(io.StringIO):
        def flush(self):
            raise BrokenPipeError

    assert create(out=Closed()).code != DONE
    assert not list((tmp_path / "drive").iterdir())
    assert not keyed_console.places.backup_config_file.exists()


def test_null_device_receives_no_new_code_but_later_backups(create, keyed_console, tmp_path):
    with os.fdopen(os.open(os.devnull, os.O_WRONLY), "w") as null:
        assert create(out=null).code == FILE
        assert not list((tmp_path / "drive").iterdir())
        assert not keyed_console.places.backup_config_file.exists()
        create()
        config = keyed_console.places.backup_config_file.read_bytes()
        assert create("--new-code", out=null).code == FILE
        assert keyed_console.places.backup_config_file.read_bytes() == config
        assert create(out=null).code == DONE


@pytest.mark.linux_only("it reads /proc")
@pytest.mark.parametrize("job", ['"$@"', 'piped=$("$@")', '"$@" >>"$0" 2>&1'])
def test_first_backup_fails_under_cron(keyed_console, tmp_path, job):
    (cron := tmp_path / "cron").symlink_to(shutil.which("sh"))
    program = (sys.executable, "-m", "approver_gui", "--home", keyed_console.home)
    command = (
        "sh",
        "-c",
        job,
        tmp_path / "log",
        *program,
        "backup",
        "create",
        "--out",
        tmp_path,
    )
    ended = subprocess.run(
        (cron, "-c", '"$@"; exit $?', "cron", *command), capture_output=True, check=False
    )
    assert ended.returncode == FILE, ended.stderr
    assert not keyed_console.places.backup_config_file.exists()


def test_create_refuses_no_records_the_home_and_a_missing_folder(keyed_console, new, tmp_path):
    tried = (
        (new, tmp_path),
        (keyed_console, keyed_console.places.data),
        (keyed_console, tmp_path / "missing"),
    )
    codes = [console.run("backup", "create", "--out", out).code for console, out in tried]
    assert codes == [REFUSED, REFUSED, FILE]


def test_broken_journal_is_copied_and_restored_with_a_warning(create, keyed_console, new):
    path = keyed_console.places.journal_file
    path.write_bytes(path.read_bytes().replace(b"mine", b"ours"))
    created = create("--json")
    file, code = created.json["file"], created.json["recovery_code"]
    assert (created.code, created.json["holds"]) == (FILE, False)
    assert with_code(new, "verify", file, code).code == FILE
    assert "damaged or was changed" in with_code(new, "restore", file, code).out
    assert new.places.journal_file.read_bytes() == path.read_bytes()


def test_wrong_code_and_damaged_file_change_nothing(create, keyed_console):
    created = create("--json").json
    file, before = Path(created["file"]), everything_below(keyed_console.home)
    wrong = with_code(keyed_console, "restore", file, OTHER_CODE.reveal(), "--json")
    file.write_bytes(file.read_bytes()[:-1])
    damaged = with_code(keyed_console, "restore", file, created["recovery_code"], "--json")
    assert [ended.json["exit_code"] for ended in (wrong, damaged)] == [LOCKED, FILE]
    assert everything_below(keyed_console.home) == before


@pytest.mark.linux_only("it limits the size of files")
def test_write_error_changes_nothing(tmp_path, dice):
    old, new = RecordsHome(tmp_path / "old"), RecordsHome(tmp_path / "new")
    old.decide()
    old.write("data/a", "state/large", content=dice.randbytes(50_000).hex())
    new.write("data/a")
    file = old.back_up().file
    before = files_in(tmp_path)
    limited = {"through": ("prlimit", "--fsize=20000"), "home": tmp_path}
    limited["environ"] = {"PYTHONDONTWRITEBYTECODE": "1"}  # The limit would truncate the cache.
    for home, *argv in (
        (old, "create", "--out", old.drive),
        (new, "restore", file, "--recovery-code-fd", 0),
    ):
        ended = child("--home", home.folder, "backup", *argv, data=CODE.reveal(), **limited)
        assert (ended.code, "Cannot write the file" in ended.err) == (FILE, True), ended.err
    assert "size limit" in ended.err
    assert files_in(tmp_path) == before


def test_restored_approver_still_refuses_what_she_rejected(
    create, keyed_console, new, token_with_sheet, tmp_path
):
    whom = ("--key", "mine", "--as", "user1", "--out", tmp_path / "rejected.json")
    assert (
        keyed_console.run(
            "reject", token_with_sheet, "--reason", "Forged", *whom, typed=[PASSPHRASE]
        ).code
        == DONE
    )
    created, verdicts = (
        create("--json").json,
        keyed_console.run("inspect", token_with_sheet, "--json").json["checks"],
    )
    assert new.run("inspect", token_with_sheet, "--json").json["checks"] != verdicts

    restored = with_code(new, "restore", created["file"], created["recovery_code"], "--json")

    assert created["made_at"] in restored.json["note"]
    assert new.run("inspect", token_with_sheet, "--json").json["checks"] == verdicts
    assert "Forged" in str(verdicts)


@pytest.mark.parametrize(
    "command",
    ["keys list", "journal verify", "inspect a", "backup create --out a", "profile list"]
    + [
        pytest.param(command, marks=pytest.mark.linux_only("it is a coordinator's command"))
        for command in (
            "executor serve --coordinator carol",
            "report 0123",
            "roster policy show",
        )
    ],
)
def test_commands_refuse_to_start_until_the_restore_is_repeated(create, keyed_console, command):
    created = create("--json").json
    keyed_console.places.restore_marker.touch()
    refused = keyed_console.run(*command.split())
    assert (refused.code, "A restore is unfinished" in refused.err) == (FILE, True)
    for action in ("verify", "restore"):
        assert (
            with_code(keyed_console, action, created["file"], created["recovery_code"]).code
            == DONE
        )
    assert keyed_console.run("journal", "verify").code == DONE


def test_keys_restore_names_the_command_for_a_backup_of_records(create, new, tmp_path):
    (other := tmp_path / "other").write_text("no key")
    ended = new.run("keys", "restore", create("--json").json["file"])
    assert "approver-gui backup restore" in ended.err
    assert ended.code == new.run("keys", "restore", other).code


def with_key(create, *options, code=None, passphrase=PASSPHRASE):
    with piped(code or "") as code_fd, piped(passphrase) as passphrase_fd:
        secrets = ("--passphrase-fd", passphrase_fd)
        secrets += ("--recovery-code-fd", code_fd) if code else ()
        return create("--with-key", "mine", *secrets, *options)


def test_key_and_records_are_restored_with_one_code(create, keyed_console, new):
    code = with_key(create, "--json").json["recovery_code"]
    created = with_key(create, "--json", code=code).json
    assert created["recovery_code"] is None
    assert keyed_console.run("keys", "list", "--json").json["keys"][0]["backed_up_at"]

    assert with_code(new, "restore", created["file"], code).code == DONE
    with piped(code) as code_fd, piped(PASSPHRASE) as passphrase_fd:
        secrets = ("--recovery-code-fd", code_fd, "--passphrase-fd", passphrase_fd)
        result = new.run("keys", "restore", created["key_file"], "--passphrase-only", *secrets)
    assert (result.code, "backup restore" in result.err) == (DONE, False)


def test_new_code_names_the_key_that_it_does_not_open(create):
    with_key(create)
    assert "earlier code" not in with_key(create, "--new-code").err
    assert "key mine still needs its earlier code" in create("--new-code").err


def test_wrong_secret_writes_nothing(create, keyed_console, tmp_path):
    assert with_key(create, passphrase="wrong wrong wrong").code == LOCKED
    assert not keyed_console.places.backup_config_file.exists()
    Path(create("--json").json["file"]).unlink()
    assert with_key(create, code=OTHER_CODE.reveal().decode()).code == LOCKED
    assert create("--passphrase-fd", 0).code == USAGE
    assert not list((tmp_path / "drive").iterdir())


def test_smart_card_key_is_refused(create, keyed_console, tmp_path):
    key = SmartCardKey("card", NOW, "card.so", "S1", "Card", "01", a_key().public)
    SmartCardKeys(keyed_console.places.keys_folder).add(key)
    result = create("--with-key", "card")
    assert (result.code == DONE, "from its smart card" in result.err) == (False, True)
    assert not list((tmp_path / "drive").iterdir())


def test_verify_and_keys_list_report_a_damaged_key_file(create, keyed_console, new):
    created = with_key(create, "--json").json
    arguments = (new, "verify", created["file"], created["recovery_code"])
    assert "well formed. Not checked:" in with_code(*arguments).err
    assert not keyed_console.run("keys", "list").err
    Path(created["key_file"]).write_bytes(b"{")
    assert "mine.key-backup.json is damaged" in with_code(*arguments).err
    assert "no readable backup of key mine" in keyed_console.run("keys", "list").err
    assert (
        "no readable backup"
        in keyed_console.run("keys", "delete", "mine", "--confirm", "mine").err
    )


@pytest.mark.parametrize(
    ("fate", "here", "elsewhere"),
    [
        ("kept", DONE, DONE),
        ("deleted", FILE, FILE),
        ("cut", FILE, FILE),
        ("changed", FILE, DONE),
    ],
)
def test_verify_fails_if_a_key_file_is_damaged_or_missing(
    create, keyed_console, new, fate, here, elsewhere
):
    created = with_key(create, "--json").json
    path = Path(created["key_file"])
    (second := path.parent.with_name("second drive")).mkdir()
    later = partial(keyed_console.run, "backup", "create", "--out", second)
    assert with_key(later, code=created["recovery_code"]).code == DONE
    text = path.read_text()
    secret = max((it for it in json.loads(text).values() if isinstance(it, str)), key=len)
    changed = text.replace(secret, secret[:100] + "AB"[secret[100] == "A"] + secret[101:])
    path.write_text({"cut": text[:50], "changed": changed}.get(fate, text))
    if fate == "deleted":
        path.unlink()
    drive = path.parent.rename(path.parent.with_name("other mount point"))
    arguments = "verify", drive / Path(created["file"]).name, created["recovery_code"]
    assert [with_code(it, *arguments).code for it in (keyed_console, new)] == [here, elsewhere]


def test_verify_passes_records_whose_key_was_never_saved_with_them(create, keyed_console):
    created = create("--json").json
    ended = with_code(keyed_console, "verify", created["file"], created["recovery_code"])
    assert (ended.code, "Only the records were checked" in ended.err) == (DONE, True)


def test_drive_that_got_only_the_records_is_reported_after_it_is_unplugged(
    create, keyed_console
):
    key_file = Path(with_key(create, "--json").json["key_file"])
    drive, away = key_file.parent, key_file.parent.with_name("away")
    key_file.unlink()
    create()
    drive.rename(away)
    assert "Key mine was not in the backup folder" in keyed_console.run("keys", "list").err
    away.rename(drive)
    with_key(create, "--new-code")
    drive.rename(away)
    assert not keyed_console.run("keys", "list").err


def test_unattended_backup_does_not_repeat_the_note_on_two_codes(
    create, keyed_console, tmp_path
):
    with piped(PASSPHRASE) as fd:
        keyed_console.run(
            "keys", "backup", "mine", "--out", tmp_path / "drive/a.json", "--passphrase-fd", fd
        )
    assert "two codes" in create().err
    with os.fdopen(os.open(os.devnull, os.O_WRONLY), "w") as null:
        assert "two codes" not in create(out=null).err


def test_unattended_backup_names_a_key_only_without_a_current_backup_elsewhere(
    create, keyed_console, tmp_path
):
    def mail(folder: Path) -> str:
        with os.fdopen(os.open(os.devnull, os.O_WRONLY), "w") as null:
            return keyed_console.run("backup", "create", "--out", folder, out=null).err

    nas = tmp_path / "nas"
    nas.mkdir()
    create()
    assert "key mine" in mail(nas)
    key_file = Path(with_key(create, "--new-code", "--json").json["key_file"])
    assert "key mine" not in mail(nas)
    assert "saved elsewhere" in keyed_console.run("backup", "create", "--out", nas).err
    nas.rename(tmp_path / "away")
    assert "saved elsewhere" in keyed_console.run("keys", "list").err
    key_file.unlink()
    assert "key mine" in mail(key_file.parent)
    create("--new-code")
    assert "key mine" in mail(tmp_path / "away")
