# SPDX-License-Identifier: Apache-2.0
"""Adding the public keys of several users to the roster in one reviewed change."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

from approver_gui.errors import ApproverError, FileAccessError, KeyStoreError
from approver_gui.flows.ceremony.model import CoordinatorState
from approver_gui.flows.people.held_keys import held_key_error
from approver_gui.flows.people.roster import RosterReview, compare_rosters, shown
from approver_gui.flows.user_files import read_file
from approver_gui.journal import Journal
from approver_gui.keys.pem import MAX_PEM_BYTES, parse_public_pem
from approver_gui.keys.team.loose_signatures import name_in
from approver_gui.keys.team.roster import MAX_FILE_BYTES, Roster, RosterUser, parse
from approver_gui.parsing.file_types import FileKind, identify_file
from approver_gui.signing.rsa_key import PublicKey
from approver_gui.text import Sentence, joined, say

FINGERPRINT_COMMAND = "openssl pkey -in PRIVATE_KEY -pubout -outform DER | openssl sha256"
MAX_EXAMINED = 64
"""The number of dropped files that are checked for being a public key."""
File = Path | tuple[str, bytes]


@dataclass(frozen=True, slots=True)
class KeyFile:
    """A public key that was read from a file, and the user that it is meant for."""

    name: str
    key: PublicKey
    user_id: str = ""  # ``role/username``; empty until a user has been chosen


@dataclass(frozen=True, slots=True)
class KeysReview:
    """The effect of adding key files. They can be added only if there is no ``obstacle``."""

    files: tuple[KeyFile, ...]
    users: tuple[RosterUser, ...]  # with their current keys
    review: RosterReview
    obstacle: Sentence | None
    held: tuple[Sentence, ...] = ()  # a message for each key that was held before

    def user_of(self, file: KeyFile) -> RosterUser | None:
        return next((user for user in self.users if user.user_id == file.user_id), None)

    @property
    def waiting(self) -> tuple[RosterUser, ...]:
        """The users who have registered a key that neither the roster nor a file has."""
        chosen = {file.user_id for file in self.files}
        return tuple(
            user
            for user in self.users
            if user.is_registered and not user.key and user.user_id not in chosen
        )


def _read(file: File) -> KeyFile:
    name, data = (file.name, read_file(file, MAX_PEM_BYTES)) if isinstance(file, Path) else file
    return KeyFile(name, parse_public_pem(data))


def public_keys_among(files: Sequence[File]) -> list[File]:
    keys = []
    for file in files[:MAX_EXAMINED]:
        with suppress(FileAccessError, KeyStoreError):
            _read(file)
            keys.append(file)
    return keys


def is_roster(path: Path) -> bool:
    """Return whether a file is a roster or a plain list of keys, even an invalid roster."""
    with suppress(ApproverError):
        data = read_file(path, MAX_FILE_BYTES)
        file_type = identify_file(data)
        return file_type.kind is FileKind.ROSTER if file_type else bool(parse(data))
    return False


def read_keys(
    files: Iterable[File], users: Sequence[RosterUser]
) -> tuple[list[KeyFile], list[tuple[str, ApproverError]]]:
    """Return the keys with the users in their file names, and each other file's error."""
    keys = []
    errors = list[tuple[str, ApproverError]]()
    for file in files:
        try:
            key_file = _read(file)
        except (FileAccessError, KeyStoreError) as error:
            errors.append((file.name if isinstance(file, Path) else file[0], error))
            continue
        name = name_in(key_file.name, {user.username for user in users})
        named = [user for user in users if user.username == name]
        named = [user for user in named if user.is_registered] or named
        keys.append(replace(key_file, user_id=named[0].user_id if len(named) == 1 else ""))
    return keys, errors


def review_keys(
    files: Iterable[KeyFile], state: CoordinatorState, old: Roster, journal: Journal
) -> KeysReview:
    """Return the changes that trusting the files would cause in the stored roster ``old``."""
    unique = tuple({(it.key, it.user_id or it.name): it for it in files}.values())
    users = shown(state, old).members
    by_id = {user.user_id: user for user in users}
    obstacle = None
    new = old
    chosen = set[str]()
    for file in unique:
        if (user := by_id.get(file.user_id)) is None:
            obstacle = say("Choose the user that {file} belongs to.").format(file=file.name)
        elif user.user_id in chosen:
            message = say("There are two keys for {user}. Remove one, or choose another user.")
            obstacle = message.format(user=user.username)
        else:
            chosen.add(user.user_id)
            new = new.including(user.username, user.role).with_key(user.user_id, file.key)
    review = compare_rosters(old, new, state)
    held = []
    for user_id in sorted(review.proposed.to_be_named):
        if error := held_key_error(old, new, user_id, journal):
            obstacle = obstacle or error.title
            held.append(joined(error.detail, error.hint))
    message = say("The cluster reports that {user} has no registered key.")
    unregistered = [
        message.format(user=by_id[it].username)
        for it in sorted(chosen)
        if by_id[it].is_registered is False
    ]
    if not (obstacle or review.proposed.to_be_named):
        obstacle = say("Add a public key that is not in the roster yet.")
    review = replace(review, warnings=(*unregistered, *review.warnings))
    return KeysReview(unique, users, review, obstacle, tuple(held))
