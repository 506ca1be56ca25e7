# SPDX-License-Identifier: Apache-2.0
"""Files created on Windows open on Linux, and vice versa.

``dev.py test --windows`` sets the command for Windows Python and the path of the screen dump.
"""

import base64
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, utils

from tests.cli.console import ROOT, SAMPLE, CommandResult, child
from tests.flows.backup.homes import ODD_NAMES, records_in
from tests.journeys.released_homes import extract_folder
from tests.keys.stand_ins import PASSPHRASE

PYTHON, SCREEN = (os.environ.get(f"WINDOWS_{name}", "") for name in ("PYTHON", "SCREEN"))
pytestmark = pytest.mark.skipif(not PYTHON, reason="dev.py test --windows runs it")
SIGN = (*("sign", SAMPLE, "--as", "user1", "--role", "crypto-user"), "--passphrase-fd", 0)
DOUBT = ("--acknowledge", "a published sample")


def windows_argv(home, argv):
    """Return the Windows command line; Wine maps this computer's folders to drive Z."""
    given = ("--home", home, *argv)
    arguments = [
        f"Z:{argument}" if isinstance(argument, Path) else str(argument) for argument in given
    ]
    return [PYTHON, "-m", "approver_gui", *arguments]


def on_windows(home, *argv, typed=()):
    """Run a command on Windows."""
    data = "".join(f"{line}\n" for line in typed).encode()
    done = subprocess.run(
        windows_argv(home, argv), input=data, capture_output=True, check=False, cwd=ROOT
    )
    return CommandResult(done.returncode, done.stdout.decode(), done.stderr.decode())


def on_linux(home, *argv, typed=()):
    """Run a command on Linux."""
    data = "".join(f"{line}\n" for line in typed).encode()
    return child("--home", home, *argv, data=data, home=home)


def work(run, folder):
    """Generate, use and back up a key; return the backup's recovery code."""
    new = ("keys", "create", "mine", "--passphrase-only", "--passphrase-fd", 0)
    out = folder / "signed.json"
    backup = ("keys", "backup", "mine", "--out", folder / "backup.json", "--passphrase-fd", 0)
    ended = [
        run(folder / "home", *arguments, typed=[PASSPHRASE])
        for arguments in (new, (*SIGN, *DOUBT, "--key", "mine", "--out", out), backup)
    ]
    assert [result.code for result in ended] == [0, 0, 0], "\n".join(
        result.err for result in ended
    )
    (code,) = (line.strip() for line in ended[-1].out.splitlines() if line.startswith("  "))
    return code


def is_signed_by(path, public_pem):
    """Verify the only signature in a token file directly with ``cryptography``."""
    token = json.loads(path.read_bytes())
    (approval,) = token["signatures"]
    public = serialization.load_pem_public_key(public_pem)
    signature, digest = (
        base64.b64decode(text) for text in (approval["signature"], token["token"])
    )
    public.verify(signature, digest, padding.PKCS1v15(), utils.Prehashed(hashes.SHA256()))
    return True


@pytest.mark.parametrize(
    ("first", "then"), [(on_windows, on_linux), (on_linux, on_windows)], ids=["there", "here"]
)
def test_keys_backups_and_journal_are_portable_between_windows_and_linux(tmp_path, first, then):
    code, home = work(first, tmp_path), tmp_path / "home"
    public = then(home, "keys", "export-public", "mine")
    assert is_signed_by(tmp_path / "signed.json", public.out.encode())

    again = then(
        *(home, *SIGN, *DOUBT, "--key", "mine", "--out", tmp_path / "again.json"),
        typed=[PASSPHRASE],
    )
    assert again.code == 0, again.err
    assert is_signed_by(tmp_path / "again.json", public.out.encode())

    restored = then(
        *(home, "keys", "restore", tmp_path / "backup.json", "--name", "restored"),
        *("--passphrase-only", "--recovery-code-fd", 0, "--passphrase-fd", 0),
        typed=[code, PASSPHRASE],
    )
    assert restored.code == 0, restored.err
    assert first(home, "journal", "verify").code == 0
    for path in home.rglob("*"):
        assert path.is_dir() or b"\r" not in path.read_bytes(), path


def test_records_move_from_linux_to_windows_and_back(tmp_path):
    first, windows, last = (tmp_path / name for name in ("first", "windows", "last"))
    extract_folder("team/user2/home", first)
    for name in ODD_NAMES:
        (first / "data" / name).write_text(name, errors="backslashreplace")
    (drive := tmp_path / "drive").mkdir()
    create, typed = ("backup", "create", "--json", "--out", drive), ("--recovery-code-fd", 0)
    created = on_linux(first, *create).json
    code = [created["recovery_code"]]

    there = on_windows(windows, "backup", "restore", Path(created["file"]), *typed, typed=code)
    assert there.code == 0, there.err
    assert on_windows(windows, "profile", "set", "0x99", "--purpose", "payments").code == 0
    assert on_windows(windows, *create).json["recovery_code"] is None
    (again,) = set(drive.iterdir()) - {Path(created["file"])}
    back = on_linux(last, "backup", "restore", again, *typed, typed=code)

    assert back.code == 0, back.err
    before, after = records_in(first), records_in(last)
    assert len(before) > len(ODD_NAMES)
    assert before.items() <= after.items()
    for command in (("journal", "pending", "--json"), ("profile", "list", "--json")):
        assert on_linux(last, *command).json == on_windows(windows, *command).json
    assert on_linux(last, "journal", "verify").code == 0


SETTINGS = """
import sys
from pathlib import Path
from approver_gui.settings import load, save
path = Path(sys.argv[1])
if "change" in sys.argv:
    save(path, load(path).settings.changed(language="de", idle_lock_s=77))
print(load(path))
"""


@pytest.mark.parametrize("windows_first", [True, False], ids=["there", "here"])
def test_settings_are_portable_between_windows_and_linux(tmp_path, windows_first):
    path = tmp_path / "config" / "settings.json"
    commands = (
        [PYTHON, "-c", SETTINGS, f"Z:{path}"],
        [sys.executable, "-c", SETTINGS, str(path)],
    )
    first, then = commands if windows_first else reversed(commands)

    def output_of(argv):
        done = subprocess.run(argv, capture_output=True, check=True, cwd=ROOT, input=b"")
        return done.stdout.decode().strip()

    assert "language='de'" in (changed := output_of([*first, "change"]))
    assert output_of(then) == changed


def colours_on_the_screen():
    """Return the number of distinct colours in the screen dump.

    The header gives the offset of the pixels. Source: X11/XWDFile.h, as Xvfb writes it.
    """
    data = Path(SCREEN).read_bytes()
    head, colours = (int.from_bytes(data[at : at + 4], "big") for at in (0, 76))
    pixels = memoryview(data)[head + 12 * colours :].cast("I")
    return len(set(pixels))


def test_window_is_drawn_on_windows(tmp_path):
    before = colours_on_the_screen()
    pipe = subprocess.PIPE  # under Wine, Python exits if its standard streams are files
    with subprocess.Popen(
        windows_argv(tmp_path / "home", ()), cwd=ROOT, stdin=pipe, stdout=pipe, stderr=pipe
    ) as window:
        try:
            while window.poll() is None and colours_on_the_screen() < before + 50:
                with pytest.raises(subprocess.TimeoutExpired):
                    window.wait(timeout=0.5)
        finally:
            window.kill()
    assert window.returncode == -9
