# SPDX-License-Identifier: Apache-2.0
"""The first lesson of practice: approve a bare token and merge a colleague's signature."""

import secrets
from contextlib import closing
from enum import Enum, auto
from pathlib import Path

from approver_gui.features.practice.session import (
    COLLEAGUE,
    PracticeApprover,
    PracticeSession,
    simulated_token,
)
from approver_gui.flows.user_files import read_file, write_file
from approver_gui.journal import JournalEvent
from approver_gui.signing.checks import TOKEN_LIFE
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.tokens.codec import digests, parse

_KEY_HANDLE = 0x2209  # No sample uses this key, so it has no history of sheets.


class FirstLessonStage(Enum):
    """The step that the first lesson has reached."""

    NO_TOKEN = auto()
    APPROVE = auto()
    REJECTED = auto()
    VOID = auto()  # the token has expired or was cancelled
    APPROVED = auto()
    COMBINED = auto()  # the last stage without a cluster
    # The stages that need a cluster:
    NOT_COUNTED = auto()
    ONE_APPROVAL = auto()
    QUORUM = auto()
    SIGNED = auto()
    REFUSED_WITHOUT_TOKEN = auto()
    REFUSED_USED_TOKEN = auto()
    AUDIT_LOG = auto()


class FirstLesson:
    """The lesson without a cluster, on a simulated token. Use it from the session's thread."""

    def __init__(self, session: PracticeSession) -> None:
        self.session = session
        self.token_path = Path()
        self.files_to_combine: tuple[Path, ...] = ()
        self._issued_at = session.clock()
        self._earlier_rejections = 0

    def issue_token(self) -> None:
        """Start the lesson, or start it again, with a new token."""
        session = self.session
        self._issued_at = session.clock().replace(microsecond=0)
        path = session.folder_for(secrets.token_hex(16)) / "token.json"
        write_file(path, self._new_token())
        session.allow(path)
        self.token_path, self._earlier_rejections = path, self._rejections()

    def hand_in(self) -> None:
        """Collect the token, both signatures and both public keys for combining."""
        session = self.session
        folder = self.token_path.parent
        colleague = PracticeApprover(COLLEAGUE, folder, session.clock)
        files = dict([self._signature_of(colleague)])
        for approver in (session.user, colleague):
            with closing(approver.store.unlock(approver.name, approver.passphrase())) as key:
                files[f"{approver.name}.pem"] = key.public.pem()
        for name, data in files.items():
            write_file(folder / name, data)
        written = (folder / name for name in files)
        self.files_to_combine = (self.token_path, *self._signed_files(), *written)

    def stage(self) -> FirstLessonStage:
        if self.files_to_combine:
            return FirstLessonStage.COMBINED
        if self.session.clock() >= self._issued_at + TOKEN_LIFE:
            return FirstLessonStage.VOID
        return self._decision()

    def close(self) -> None:
        """Remove anything that would interfere with a new token or the samples."""

    def _new_token(self) -> bytes:
        return simulated_token(_KEY_HANDLE, self._issued_at)

    def _decision(self) -> FirstLessonStage:
        if self._rejections() > self._earlier_rejections:
            return FirstLessonStage.REJECTED
        return FirstLessonStage.APPROVED if self._signed_files() else FirstLessonStage.APPROVE

    def _rejections(self) -> int:
        return len(self.session.user.journal.find(JournalEvent.TOKEN_REJECTED))

    def _signed_files(self) -> list[Path]:
        return sorted(self.token_path.parent.glob("[!.]*.signed*.json"))

    def _signature_of(self, colleague: PracticeApprover) -> tuple[str, bytes]:
        """Return the name and content of a file with a colleague's bare signature."""
        (digest,) = digests(parse(read_file(self.token_path, MAX_FILE_BYTES)))
        with closing(colleague.store.unlock(colleague.name, colleague.passphrase())) as key:
            return f"{colleague.name}.sig", key.sign(digest)
