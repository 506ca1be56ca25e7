# SPDX-License-Identifier: Apache-2.0
"""Keep real keys and real requests out of practice, whose folder is deleted on exit."""

from collections.abc import Callable, Iterator, Mapping
from datetime import datetime
from pathlib import Path

from approver_gui.errors import OtherFileError, RefusedError
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.files.folder_search import HashingProgress, find_related_files
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.own_keys.key_management import KeyManager
from approver_gui.flows.receipts import receipt_file
from approver_gui.flows.user_files import read_file
from approver_gui.journal import Journal
from approver_gui.keys.store import KeyStore
from approver_gui.text import say
from approver_gui.tokens.codec import Token


class PracticeKeyManager(KeyManager):
    """A key manager that adds no keys."""

    def new_key_refusal(self) -> RefusedError:
        return _new_key_refusal()


class PracticeApproveFlow(ApproverFlow):
    """An approver's flow that opens only the requests, tokens and receipts of its session."""

    def __init__(
        self,
        store: KeyStore,
        journal: Journal,
        clock: Callable[[], datetime],
        network: Callable[[], str | Mapping[str, str]] | None = None,
        *,
        is_own: Callable[[Token], bool],
        received: Path | None = None,
    ) -> None:
        super().__init__(store, journal, clock, network, received=received)
        self._is_own = is_own

    def opening(
        self, path: Path, key_name: str = "", *, digest: str = ""
    ) -> Iterator[HashingProgress | TokenOpened]:
        try:
            related = yield from find_related_files(path)
        except OtherFileError as error:
            if error.kind in ("private_key", "key_backup"):
                raise _new_key_refusal() from error
            if error.kind == "receipt":
                self._require_own(
                    receipt_file.parse(read_file(path, receipt_file.MAX_FILE_BYTES)).token
                )
            raise
        self._require_own(related.token)
        yield from super().opening(path, key_name, digest=digest)

    def _require_own(self, token: Token) -> None:
        if not self._is_own(token):
            raise RefusedError(
                say("This file is not part of the practice"),
                say(
                    "Practice opens only its own operations, tokens and receipts, because its"
                    " key and journal are deleted on exit."
                ),
                say("Open the file in the real Approver GUI window, outside practice."),
            )


def _new_key_refusal() -> RefusedError:
    return RefusedError(
        say("Cannot add keys in practice"),
        say("Practice uses a temporary key, and everything in it is deleted on exit."),
        say("Manage your own keys in the real Approver GUI window, outside practice."),
    )
