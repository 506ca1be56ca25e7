# SPDX-License-Identifier: Apache-2.0
"""An MFA login within a change of people. Its challenge is exchanged like any other token."""

from collections.abc import Iterable
from contextlib import suppress
from datetime import datetime, timedelta
from pathlib import Path

from approver_gui.errors import TokenFileError
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.ceremony.session import require_signed_challenge
from approver_gui.flows.ceremony.sheets import HandedOutToken, write_token_files
from approver_gui.flows.setup.config import UserConfig
from approver_gui.tokens.codec import digests, parse

_LIFE = timedelta(minutes=10)  # the cluster does not report a challenge's lifetime


class MfaLogin:
    """A session that is waiting for a user's signed challenge."""

    def __init__(self, coordinator: CoordinateFlow, user: UserConfig, challenge: bytes) -> None:
        self.coordinator = coordinator
        self.user = user
        self._challenge = challenge
        self.token = parse(challenge)
        self.signed = b""
        self.digest = b"".join(digests(self.token))
        self.ends_at = coordinator.session.clock() + _LIFE

    @property
    def missing(self) -> int:
        return int(not self.signed)

    def hand_out(self, folder: Path) -> HandedOutToken:
        name = f"login-{self.user.username}"
        journal = self.coordinator.session.journal
        return write_token_files(self._challenge, folder, journal, name, about=name)

    def take(self, files: Iterable[tuple[str, bytes]]) -> None:
        """Keep a signed copy of the challenge, and ignore all other files."""
        for _name, data in files:
            with suppress(TokenFileError):
                self.check(data)
                self.signed = data

    def check(self, untrusted: bytes) -> None:
        """Raise TokenFileError unless a file is a signed copy of the challenge."""
        require_signed_challenge(self.token, parse(untrusted))

    def tick(self, now: datetime) -> bool:
        return now < self.ends_at

    def cancel(self) -> None:
        self.coordinator.session.close()

    def abort(self) -> None:
        self.coordinator.session.abort()
