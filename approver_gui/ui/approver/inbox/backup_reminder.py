# SPDX-License-Identifier: Apache-2.0
"""The inbox's reminder that a key has no backup."""

from contextlib import suppress

from approver_gui.flows.approving.own_keys.key_management import KeyManager
from approver_gui.keys.store import KeyStore, no_keyring
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.controls.worker import Timer, ignore

_POLL_MS = 3000


class KeyBackupReminder(MessagePanel):
    """A panel that is shown while a key has no backup. A smart card's key needs none."""

    def __init__(self, context: ApproverContext) -> None:
        back_up = button(tr("Back up now..."), context.backup_asked.emit)
        super().__init__("doubt", buttons=(back_up,))
        store = KeyStore(context.places.keys_folder, no_keyring, context.clock)
        self._key_manager = KeyManager(store, context.journal)
        self._journal_file = context.journal.path
        self._journal_size = -1  # at the last check; only the worker uses it
        # Reading a long journal must not delay signing.
        self._worker = context.separate_worker(self)
        self._timer = Timer(self, _POLL_MS, self._poll)
        context.keys_changed.connect(self._refresh)

    def _refresh(self) -> None:
        self._worker.run(self._find_keys, self._render, ignore)

    def _poll(self) -> None:
        """Notice a backup that a command has made since the reminder appeared."""
        if self.isVisible() and not self._worker.is_busy:
            self._worker.run(self._has_journal_changed, self._refresh_if, ignore)

    def _refresh_if(self, has_changed: bool) -> None:
        if has_changed:
            self._refresh()

    def _has_journal_changed(self) -> bool:
        before = self._journal_size
        with suppress(OSError):
            self._journal_size = self._journal_file.stat().st_size
        return self._journal_size != before

    def _find_keys(self) -> tuple[str, ...]:
        self._has_journal_changed()
        return self._key_manager.keys_without_backup()

    def _render(self, names: tuple[str, ...]) -> None:
        text = tr("No backup yet: {keys}.").format(keys=", ".join(names))
        advice = tr("Without a backup, a lost key cannot be recovered.")
        self.show_or_hide(f"{text} {advice}" if names else "")
        self._timer.turn(on=bool(names))
