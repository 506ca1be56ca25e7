# SPDX-License-Identifier: Apache-2.0
"""Small homes with records, and a second implementation of the backup format."""

import io
import json
import warnings
import zipfile
from datetime import timedelta
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from approver_gui.flows.backup.archive import open_backup
from approver_gui.flows.backup.creating import back_up_automatically, create_backup
from approver_gui.flows.backup.restoring import restore_backup
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.sealed import parse_code
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from tests.builders import NOW

CODE, OTHER_CODE = map(
    Secret, ("BTSPR-X53JE-C1Q3B-XZ3M1-NH54J-GNQYN", "EGCW7-ZHHZN-NFMJN-3GY2X-0T1VJ-CAR43")
)
ODD_NAMES = ("a:b?", "con.json", "dot.", "Alice", "alice", "back\\slash", "A~1", "caf\xe9")
"""File names that are valid on Linux, but mostly not on Windows."""
_MAGIC, _HEADER_BYTES = b"approver-gui/records/1\n", 63


class RecordsHome:
    """A home in a folder, which saves its backups in the folder ``drive`` next to it."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.places, self.now = folder, AppFolders.under(folder), NOW
        self.journal = Journal(self.places.journal_file, lambda: self.now)
        self.drive = folder.with_name("drive")
        self.drive.mkdir(exist_ok=True)

    def write(self, *names: str, content: str = "") -> None:
        for name in names:
            (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
            (self.folder / name).write_bytes((content or ascii(name)).encode())

    def decide(self):
        return self.journal.record(JournalEvent.TOKEN_REJECTED, reason=self.folder.name)

    def back_up(self, code=CODE, **more):
        return create_backup(self.places, self.journal, self.now, self.drive, code, **more)

    def restore(self, file: Path):
        return restore_backup(self.places, self.now, open_backup(file, CODE))


def error_of(kind: type[Exception], action, *arguments) -> str:
    """Return the whole text of the error that an action raises."""
    with pytest.raises(kind) as caught:
        action(*arguments)
    return str(caught.value)


def files_in(folder: Path) -> dict[str, bytes]:
    """Map the name of every file but the locks to its content."""
    return {
        path.relative_to(folder).as_posix(): path.read_bytes()
        for path in folder.rglob("*")
        if path.is_file() and not path.name.endswith((".lock", ".decisions"))
    }


def records_in(folder: Path) -> dict[str, bytes]:
    """Return the files that a restore reproduces byte for byte."""
    others = ("config/", "data/keys/", "data/received/", "state/reviewed/", "state/journal.")
    files = files_in(folder).items()
    return {name: data for name, data in files if not name.startswith(others)}


def _derive(secret, info, salt=None):
    return HKDF(SHA256(), 32, salt, _MAGIC + info).derive(secret)


_KEY = _derive(parse_code(CODE), b"key")


def read_independently(file: Path) -> zipfile.ZipFile:
    data = file.read_bytes()
    header, cipher = data[:_HEADER_BYTES], AESGCM(_derive(_KEY, b"file", data[31:63]))
    assert header.startswith(_MAGIC + _derive(_KEY, b"id")[:8])
    return zipfile.ZipFile(io.BytesIO(cipher.decrypt(bytes(12), data[_HEADER_BYTES:], header)))


def write_independently(file: Path, members, edit=lambda _archive: None, *, holds=True) -> Path:
    """Write a backup with any members. ``edit`` can change the ZIP's directory."""
    manifest = {"made_at": "2026-01-02T03:04:05Z", "last_seal": "00" * 32, "holds": holds}
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive, warnings.catch_warnings(action="ignore"):
        for name, data in (("manifest.json", json.dumps(manifest)), *members):
            member = zipfile.ZipInfo()
            member.filename = name  # The constructor would correct it.
            archive.writestr(member, data)
        edit(archive)
    header = _MAGIC + _derive(_KEY, b"id")[:8] + bytes(32)
    cipher = AESGCM(_derive(_KEY, b"file", bytes(32)))
    file.write_bytes(header + cipher.encrypt(bytes(12), content.getvalue(), header))
    return file


def next_auto_backup(home, step=timedelta(seconds=-1)):
    """Record a decision, let time pass, and return the automatic backup's file."""
    home.decide()
    home.now += step  # The order of backups does not depend on the clock.
    return back_up_automatically(home.places, home.journal, home.now).file


def drop_newer_settings(home):
    """Remove the settings that 0.4.0 did not have."""
    stored = json.loads((file := home.places.backup_config_file).read_text())
    file.write_text(json.dumps({name: it for name, it in stored.items() if name[0] != "_"}))
