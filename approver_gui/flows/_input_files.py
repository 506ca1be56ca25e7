# SPDX-License-Identifier: Apache-2.0
"""Read and classify the files that a user wants to combine, and check changes to their list."""

import os
from collections.abc import Container, Sequence
from contextlib import suppress
from dataclasses import dataclass
from enum import Enum, auto
from functools import cached_property
from pathlib import Path, PurePath

from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    RefusedError,
    TokenFileError,
)
from approver_gui.flows.exchange._returned import (
    sort_returned,
)
from approver_gui.flows.files import read_file
from approver_gui.incoming.file_types import FileKind, identify_file
from approver_gui.keys import _loose_files
from approver_gui.keys.roster import Roster
from approver_gui.keys.roster import parse as parse_roster
from approver_gui.signing.checks import is_hsm_name
from approver_gui.signing.token_file import MAX_FILE_BYTES, Approval, ServiceToken
from approver_gui.text import Sentence, say
from approver_gui.tokens.codec import parse
from approver_gui.tokens.operation_file import is_sheet
from approver_gui.tokens.rejection import is_rejection

MAX_FILES = 100  # in the window


class InputKind(Enum):
    """What a file contains, judged by its content alone."""

    TOKEN = auto()  # a service token, signed or not
    SIGNATURES = auto()  # a bare signature or JSON entries
    PUBLIC_KEY = auto()  # possibly of an unsuitable type
    ROSTER = auto()
    SHEET = auto()  # possibly damaged
    REJECTION = auto()  # possibly damaged
    OTHER = auto()


@dataclass(frozen=True)
class InputFile:
    """A file or pasted text that the user has given."""

    name: str  # the path, or a label for pasted text
    untrusted: bytes | FileAccessError
    path: Path | None = None
    given_username: str | None = None  # replaces the user name in the file name

    @property
    def username(self) -> str:
        """The owner of a public key or likely signer of a bare signature; "" if unknown."""
        return self.username_among(())

    @property
    def possible_names(self) -> list[str]:
        """The user names that the file's name may mean, longest first."""
        if self.path and self.given_username is None:
            return _loose_files.possible_names(self.name)
        return [self.username] if self.username else []

    def username_among(self, known: Container[str]) -> str:
        if self.given_username is None:
            return _loose_files.name_in(self.name, known) if self.path else ""
        return self.given_username.lower() if is_hsm_name(self.given_username) else ""

    @cached_property
    def token(self) -> ServiceToken | None:
        with suppress(TokenFileError):
            token = parse(self.data)
            return token if isinstance(token, ServiceToken) else None
        return None

    @cached_property
    def signatures(self) -> tuple[_loose_files.LooseSignature, ...]:
        return _loose_files.read_signatures(self.data)

    @property
    def entries(self) -> Sequence[Approval | _loose_files.LooseSignature]:
        """The approvals in a token file, or the signatures in any other file."""
        return self.token.approvals if self.token else self.signatures

    @property
    def data(self) -> bytes:
        """The content, which is empty if the file could not be read."""
        return self.untrusted if isinstance(self.untrusted, bytes) else b""

    @cached_property
    def kind(self) -> InputKind:
        if self.token:
            return InputKind.TOKEN
        if self.signatures:
            return InputKind.SIGNATURES
        if is_rejection(self.data):
            return InputKind.REJECTION
        if is_sheet(self.data):
            return InputKind.SHEET
        if known := identify_file(self.data):
            kinds = {
                FileKind.PUBLIC_KEY: InputKind.PUBLIC_KEY,
                FileKind.ROSTER: InputKind.ROSTER,
            }
            return kinds.get(known.kind, InputKind.OTHER)
        return InputKind.ROSTER if _is_key_list(self.data, self.path) else InputKind.OTHER


def _is_key_list(untrusted: bytes, path: Path | None) -> bool:
    with suppress(ApproverError):
        listed = parse_roster(untrusted)
        if path and not isinstance(listed, Roster) and "signature" not in listed:
            return any(os.path.isfile(path.parent / file) for file in listed.values())  # noqa: PTH113
    return False


def read_input(path: Path, username: str | None = None) -> InputFile:
    """Read a file. If that fails, the error becomes a finding and the other files count."""
    try:
        return InputFile(str(path), read_file(path, MAX_FILE_BYTES), path, username)
    except FileAccessError as error:
        return InputFile(str(path), error, path, username)


def too_many_files() -> RefusedError:
    return RefusedError(
        say("Too many files"),
        say("The list can contain at most {most} files.").put(most=MAX_FILES),
        say("Add only the token, its signatures and the public keys."),
    )


def arrange(
    files: Sequence[InputFile],
) -> tuple[InputFile | None, Path | None, list[InputFile]]:
    """Return the original token, the roster's path and the other files, from a mixed list.

    The original is the first unsigned token, or else the first signed one.
    """
    tokens = [file for file in files if file.token]
    original = min(tokens, key=lambda it: bool(it.token and it.token.approvals), default=None)
    roster = next((file for file in files if file.kind is InputKind.ROSTER and file.path), None)
    others = [file for file in files if file is not original and file is not roster]
    return original, roster.path if roster else None, others


def require_one_roster(files: Sequence[InputFile]) -> None:
    rosters = {file.data: file.name for file in files if file.kind is InputKind.ROSTER}
    if len(rosters) > 1:
        names = tuple(PurePath(name).name for name in rosters.values())
        raise RefusedError(
            say("Only one roster can be used"),
            say("These rosters differ: {files}.").put(files=names),
            say("Remove all but your team's current roster."),
        )


def starts_over(
    listed: Sequence[InputFile], new: Sequence[InputFile], *, is_saved: bool
) -> bool:
    """Return whether new files are for the next token, so that the listed ones are outdated.

    A signed file of another token is more likely a mistake, unless the work is finished.
    """
    current = arrange(listed)[0]
    following = arrange(new)[0]
    if not (current and current.token and following and following.token):
        return False
    is_other = following.token.digest != current.token.digest
    return is_other and (is_saved or not following.token.approvals)


def would_lose_approval(earlier: InputFile, later: InputFile) -> bool:
    """Return whether a file has a signature that its later version neither has nor corrects."""

    def signers(file: InputFile) -> dict[bytes, str]:
        return {
            entry.signature: (entry.username or file.username).lower() for entry in file.entries
        }

    current = signers(later)
    return any(
        signature not in current and not (name and name in current.values())
        for signature, name in signers(earlier).items()
    )


def problem_of(file: InputFile) -> Sentence | None:
    """Return why a file is of no known kind, or None if it is of one or can be parsed."""
    if file.kind is not InputKind.OTHER:
        return None
    if isinstance(file.untrusted, FileAccessError):
        return file.untrusted.detail
    errors = (content for _name, content in sort_returned([(file.name, file.untrusted)])[0])
    return next((error.detail for error in errors if isinstance(error, ApproverError)), None)
