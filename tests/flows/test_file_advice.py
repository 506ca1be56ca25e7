# SPDX-License-Identifier: Apache-2.0
"""Tests that the advice after a file error fits its cause, wherever the error occurs."""

import errno
import os

import pytest

from approver_gui import settings
from approver_gui.errors import ApproverError
from approver_gui.flows.user_files import changing
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from tests.builders import NOW
from tests.keys.stand_ins import secret

pytestmark = pytest.mark.linux_only("it makes flock fail")

ADVICE = {
    "ENOLCK": "local drive",
    "ENOTSUP": "--home",
    "EROFS": "write protection",
    "ENOSPC": "Free some space on",
    "EDQUOT": "quota",
    "EACCES": "permissions",
    "ENAMETOOLONG": "shorter name",
    "EIO": "Reconnect",
    "ESTALE": "is connected",
    "EPROTO": "Check the file",
}


def change(folder):
    with changing(folder / "file"):
        pass


WRITERS = {
    "journal": lambda folder: Journal(folder / "j", lambda: NOW).record(
        JournalEvent.TOKEN_REJECTED
    ),
    "settings": lambda folder: settings.save(folder / "s", settings.Settings()),
    "keys": lambda folder: KeyStore(folder, no_keyring, lambda: NOW).create(
        "ann", secret(), Protection.PASSPHRASE_ONLY
    ),
    "records": change,
}


@pytest.mark.parametrize("writer", WRITERS)
def test_advice_fits_the_cause_and_no_other(tmp_path, monkeypatch, writer):
    for name in ADVICE if writer != "keys" else ["ENOLCK"]:  # Creating a key is slow.

        def flock(_descriptor, _mode, name=name):
            raise OSError(getattr(errno, name), os.strerror(getattr(errno, name)))

        monkeypatch.setattr("fcntl.flock", flock)
        with pytest.raises(ApproverError) as caught:
            WRITERS[writer](tmp_path)
        hint = str(caught.value.hint)
        assert ADVICE[name] in hint
        assert ("space" in hint) == (name in ("ENOSPC", "EDQUOT"))
        assert ("permissions" in hint) == (name == "EACCES")
