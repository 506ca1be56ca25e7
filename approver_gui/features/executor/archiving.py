# SPDX-License-Identifier: Apache-2.0
"""``executor archive-journal``: start a new journal that keeps the rejections and the policy.

The new journal is completed under another name and then replaces the old one, so neither a
session nor an interruption can find it without them.
"""

import hashlib
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from approver_gui.errors import ApproverError, FileAccessError, TokenFileError
from approver_gui.features.executor.folder import ExecutorFolder
from approver_gui.filesystem import make_backup_copy, sync_folder
from approver_gui.flows.ceremony.record import RecordedRejection, index_of
from approver_gui.flows.ceremony.rejections.store import RejectionStore
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.user_files import changing, read_file
from approver_gui.journal import Entry, Fact, Journal, JournalEvent
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import RejectionScope
from approver_gui.tokens.rejection import parse_rejection


@dataclass(frozen=True, slots=True)
class ArchivedJournal:
    """The result of archiving an executor's journal."""

    archive: Path | None  # None if the journal was missing
    active_count: int  # the number of rejections that apply
    warnings: tuple[Sentence, ...]


def archive_journal(
    folder: ExecutorFolder, reason: str, clock: Callable[[], datetime]
) -> ArchivedJournal:
    """Archive the journal, whether or not it is intact. The caller holds the folder's lock."""
    old = folder.journal
    archive = None
    new = Journal(old.path.with_name(f"{old.path.name}.new"), clock)
    with changing(old.path):  # This is the lock that the journal's writers take.
        new.path.unlink(missing_ok=True)
        index = index_of(old)
        for entry in _entries_to_keep(old):
            scope = index.scope_of(RejectionScope(entry.text("content"))).facts()
            copied = {**entry.facts, **scope, "archived_entry": entry.number}
            new.record(JournalEvent(entry.event), **copied)
        warnings = [*recover_rejections(new)]
        try:  # This records the pinned policy again if its entry is damaged.
            RosterFile(folder.roster_file.path, new).load()
        except ApproverError as error:
            warnings.append(error.detail)
        facts: dict[str, Fact] = {"reason": reason}
        if old.path.exists():
            with old.path.open("rb") as file:
                facts["sha256"] = hashlib.file_digest(file, "sha256").hexdigest()
            archive = make_backup_copy(old.path, "set-aside", clock())
            facts["file"] = archive.name
        new.record(JournalEvent.JOURNAL_ARCHIVED, **facts)
        active_count = len({it.id for it in _rejections(new) if it.approved is None})
        new.path.replace(old.path)
        sync_folder(old.path.parent)
    return ArchivedJournal(archive, active_count, tuple(warnings))


def _rejections(journal: Journal) -> list[RecordedRejection]:
    return [it for record in index_of(journal).records for it in record.rejections]


def _entries_to_keep(journal: Journal) -> list[Entry]:
    """Return the sealed entries about policies and rejections, and what ended these."""
    ends = [it.approved for it in _rejections(journal) if it.approved]
    seals = {end.seal for end in ends}
    ceremonies = {end.text("ceremony") for end in ends}
    always = (JournalEvent.RULES_SEEN, JournalEvent.POLICY_RESET, JournalEvent.REJECTION_ADDED)
    return [
        entry
        for entry in journal.find(*always, JournalEvent.TOKEN_ISSUED, JournalEvent.FILES_ADDED)
        if entry.event in always
        or entry.seal in seals
        or (entry.event == JournalEvent.TOKEN_ISSUED and entry.text("ceremony") in ceremonies)
    ]


def recover_rejections(journal: Journal) -> Iterator[Sentence]:
    """Record each stored rejection that has no entry, and yield a message about it."""
    store = RejectionStore(journal)
    paths = sorted(store.folder.glob("*.rejected.json"))
    known = {it.id for it in _rejections(journal)} if paths else set()
    for path in paths:
        if path.name.partition(".")[0] in known:
            continue
        file = None
        with suppress(FileAccessError, TokenFileError):
            file = parse_rejection(read_file(path, MAX_FILE_BYTES))
        rejected = store.rejected_files([file] if file else [])
        if not (file and rejected):
            message = say(
                "The rejection in {path} cannot be recovered. Ask the approvers which"
                " operations they rejected."
            )
            yield message.format(path=str(path))
        elif store.add(file, rejected[0]):
            message = say(
                "The rejection by {user} ({reason}) was recovered from its file. It applies"
                " even if it had ended, until that user approves a later token."
            )
            yield message.format(user=file.rejection.username, reason=file.rejection.reason)
