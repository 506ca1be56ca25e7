# SPDX-License-Identifier: Apache-2.0
"""Lock files that distinguish the tokens of a running process from those of a crashed one."""

import secrets
from contextlib import ExitStack, suppress

from approver_gui.files import locked
from approver_gui.journal import Journal


class TokenLock:
    """A locked file next to the journal that lists the digests of one session's tokens."""

    def __init__(self, journal: Journal) -> None:
        self._path = journal.path.with_name(f"tokens-{secrets.token_hex(8)}.lock")
        self._stack = ExitStack()

    def add(self, digest: bytes) -> None:
        with suppress(OSError):  # The token is valid without the lock.
            if not self._path.exists():
                self._stack.callback(self._path.unlink)
                self._stack.enter_context(locked(self._path))
            with self._path.open("a", encoding="ascii") as file:
                file.write(f"{digest.hex()}\n")

    def release(self) -> None:
        with suppress(OSError):
            self._stack.close()


def locked_tokens(journal: Journal) -> set[str]:
    """Return the hex digests of open sessions' tokens, and delete abandoned lock files."""
    digests = set[str]()
    for path in journal.path.parent.glob("tokens-*.lock"):
        with suppress(OSError):
            if listed := path.read_text("ascii", "replace").split():  # A new file is empty.
                try:
                    with locked(path, patience_s=0):
                        path.unlink()
                except TimeoutError:
                    digests.update(listed)
    return digests
