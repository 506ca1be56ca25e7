# SPDX-License-Identifier: Apache-2.0
"""The search for the desktop keyring."""

from collections.abc import Callable

from PySide6.QtCore import QObject, Signal

from approver_gui.errors import ApproverError
from approver_gui.keys.store import KeyringAbsentError
from approver_gui.ui.controls.worker import Worker


class KeyringStatus(QObject):
    """The result of searching for the desktop keyring, shared between dialogs.

    ``name`` is None until a keyring is found. ``error`` is the error of a failed search, and
    None while searching. If ``may_exist`` is false, as for a portable folder, no search is
    made.
    """

    changed = Signal()

    def __init__(
        self, worker: Worker, ask: Callable[[], str], *, may_exist: bool = True
    ) -> None:
        super().__init__(worker)
        self._worker = worker
        self._ask = ask
        self._may_exist = may_exist
        self.name: str | None = None
        self.error: ApproverError | None = None

    @property
    def is_absent(self) -> bool:
        """Whether there is no keyring at all.

        This is false if a keyring exists but is locked or reports an error.
        """
        return not self._may_exist or isinstance(self.error, KeyringAbsentError)

    def check(self) -> None:
        self._set_result(None, None)
        if self._may_exist:
            self._worker.run(
                self._ask, self._set_result, lambda error: self._set_result(None, error)
            )

    def _set_result(self, name: str | None, error: ApproverError | None = None) -> None:
        self.name = name
        self.error = error
        self.changed.emit()
