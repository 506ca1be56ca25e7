# SPDX-License-Identifier: Apache-2.0
"""Tests for a restore into a home that has newer records or is used by another process."""

import errno
import os
import subprocess
import sys
from contextlib import contextmanager
from itertools import count
from pathlib import Path

import pytest

from approver_gui.errors import FileAccessError, JournalError, RefusedError
from approver_gui.flows.backup.archive import open_backup
from approver_gui.flows.backup.restoring import restore_backup
from approver_gui.home_lock import using_home
from approver_gui.journal import JournalEvent
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import Console, child, piped
from tests.flows.backup.homes import CODE, RecordsHome, error_of, files_in

_USER = """
import sys, datetime, pathlib
from approver_gui.journal import JournalEvent, Journal
from approver_gui.home_lock import using_home
state = pathlib.Path(sys.argv[1])
with using_home(state):
    clock = lambda: datetime.datetime.now(datetime.UTC)
    Journal(state / "journal.jsonl", clock).record(JournalEvent.RECORDS_BACKED_UP)
    print(flush=True)
    input()
"""


@contextmanager
def crashing_user_of(home):
    command = [sys.executable, "-c", _USER, str(home.places.state)]
    pipe, root = subprocess.PIPE, Path(__file__).parents[3]
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, cwd=root) as process:
        try:
            assert process.stdout.readline()
            yield
        finally:
            process.kill()


def home_with_archived_decision(folder):
    """Return a home and its backup, which lacks one archived and one current decision."""
    home = RecordsHome(folder)
    home.decide()
    file = home.back_up().file
    home.decide()
    home.journal.set_aside()
    home.decide()
    home.write("data/keys/ann", "data/authorities/ca", "data/newer")
    return home, file


def set_aside(home, file):
    return restore_backup(home.places, home.now, open_backup(file, CODE), set_aside=True)


def test_decision_that_is_only_in_an_archived_journal_refuses_the_restore(old):
    file = old.back_up().file
    old.decide()
    old.journal.set_aside()
    assert "(1 in all" in error_of(RefusedError, old.restore, file)


def test_archived_decisions_that_the_backup_has_do_not_refuse_the_restore(old):
    old.decide()
    before = old.back_up().file
    old.journal.set_aside()
    old.restore(old.back_up().file)
    old.restore(before)


def test_set_aside_loses_nothing_and_is_recorded_after_any_interruption(tmp_path, monkeypatch):
    real = os.replace
    for allowed in count():
        home, file = home_with_archived_decision(tmp_path / str(allowed))
        before, calls = files_in(home.folder), count()

        def replace(source, target, calls=calls, allowed=allowed, home=home):
            if home.places.restore_marker.exists() and next(calls) == allowed:
                raise OSError(errno.EIO, "Failed")
            real(source, target)

        with monkeypatch.context() as patch:
            patch.setattr(os, "replace", replace)
            try:
                result, is_interrupted = set_aside(home, file), False
            except JournalError:
                result, is_interrupted = home.restore(file), True  # The choice is remembered.
        aside_files, after = files_in(result.aside_folder), files_in(home.folder)
        for name, content in before.items():
            if name.startswith(("data/keys", "data/authorities")):
                assert after[name] == content
            elif not name.startswith("config/"):
                assert content in (aside_files.get(name), after.get(name)), name
        (entry,) = home.journal.find(JournalEvent.RECORDS_RESTORED)
        assert (entry.facts["set_aside"], entry.text("folder")) == (2, result.aside_folder.name)
        assert str(result.aside_folder) in " ".join(map(str, result.notes))
        if not is_interrupted:
            break
    assert allowed > 3


def test_command_sets_aside_only_with_the_option(tmp_path):
    home, file = home_with_archived_decision(tmp_path / "home")
    for options, code in (((), REFUSED), (("--set-aside",), DONE)):
        with piped(CODE.reveal()) as descriptor:
            command = "backup", "restore", file, "--recovery-code-fd", descriptor, *options
            ended = Console(home.folder).run(*command)
        assert (ended.code, "--set-aside" in ended.err) == (code, code == REFUSED)


def test_restore_is_refused_until_the_other_process_has_crashed(old, new):
    file = old.back_up().file
    with crashing_user_of(new):
        before = files_in(new.folder)
        assert "The records are in use" in error_of(RefusedError, set_aside, new, file)
        assert files_in(new.folder) == before
    new.restore(file)


@pytest.mark.long
def test_window_can_restore_and_still_uses_the_home_afterwards(old, new, tmp_path):
    file = old.back_up().file
    command = "--home", new.folder, "backup", "restore", file, "--recovery-code-fd", 0
    with using_home(new.places.state):
        new.restore(file)
        with crashing_user_of(new):
            pass
        assert child(*command, data=CODE.reveal(), home=tmp_path).code == REFUSED
    assert child(*command, data=CODE.reveal(), home=tmp_path).code == DONE


@pytest.mark.linux_only("it replaces fcntl.lockf")
def test_drive_that_refuses_every_lock_is_not_mistaken_for_a_restore(old, monkeypatch):
    def refuse(*_arguments):
        raise OSError(errno.EACCES, "Refused")

    file = old.back_up().file
    monkeypatch.setattr("fcntl.lockf", refuse)
    with using_home(old.places.state):
        assert "lacks file locks" in error_of(FileAccessError, old.restore, file)
