# SPDX-License-Identifier: Apache-2.0
"""What a restore reports about the backup's omissions and the recovery code."""

from collections.abc import Iterator

from approver_gui.flows.backup.archive import OpenedBackup
from approver_gui.flows.backup.status import BackupConfig
from approver_gui.settings import AppFolders
from approver_gui.text import Sentence, say


def backup_notes(opened: OpenedBackup, places: AppFolders) -> Iterator[Sentence]:
    """Yield the notes for a backup that was just restored."""
    for path in opened.backup.not_included:
        message = say("Not included in the backup, so restore it separately: {path}")
        yield message.put(path=str(path))
    if BackupConfig.load(places).key == opened.key.hex():
        yield say(
            "The recovery code that you entered also opens later backups. After a theft, back"
            " up with a new code."
        )
    else:
        yield say(
            "Later backups use this computer's own recovery code, not the one that you entered."
            " Keep both. If you do not have this computer's code, back up with a new one."
        )
