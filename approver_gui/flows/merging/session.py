# SPDX-License-Identifier: Apache-2.0
"""The list of files in *Combine signatures*, and what is remembered from token to token."""

import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial
from hashlib import sha256
from pathlib import Path

from approver_gui.errors import ApproverError, JournalError, RefusedError, TokenFileError
from approver_gui.flows.cluster.roster_file import PolicyMemory
from approver_gui.flows.gate.objections import REJECTIONS, Clearance, Kind, Objection
from approver_gui.flows.merging.combiner import (
    Combination,
    Combiner,
    OwnPublicKey,
    last_decision,
    own_rejection,
)
from approver_gui.flows.merging.input_files import (
    MAX_FILES,
    NO_SWITCH,
    FileSelection,
    InputFile,
    InputKind,
    TokenSwitch,
    loose_signatures,
    read_inputs,
    select_files,
    token_digests,
    too_many_files,
    with_files,
)
from approver_gui.flows.merging.roster_requirement import (
    has_recorded_policy,
    has_sheet,
    recorded_separated_keys,
)
from approver_gui.journal import Entry, Journal, JournalEvent
from approver_gui.settings import AppFolders
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens.codec import parse

KEY_KINDS = (InputKind.PUBLIC_KEY, InputKind.ROSTER)
_REJECTION_KINDS = (*REJECTIONS, Kind.POSSIBLE_REJECTION)
_RECENT_S = 12 * 3600  # covers a slow clock, and a drive that was written in another time zone


@dataclass(frozen=True, slots=True)
class CombineState:
    """The files on the page and their count."""

    files: tuple[InputFile, ...] = ()
    need: int | None = None  # None until the user sets it for this key and service
    switch: TokenSwitch = NO_SWITCH
    folder: Path | None = None  # of the file that was added last
    # Each change computes the remaining fields again.
    selection: FileSelection = field(default_factory=FileSelection)
    result: Combination | ApproverError | None = None  # None while there is no token
    unsaved_tokens: tuple[InputFile, ...] = ()  # other than the current one
    recent_signatures: tuple[InputFile, ...] = ()  # set aside only because of their dates
    is_plain: bool = False  # whether the token is intact and has no sheet
    decision: Entry | None = None  # this computer's latest on the token
    own_rejection: Objection | None = None  # that decision, unless its file is listed
    was_saved: bool = False  # whether the token was saved before the last change
    saved: Path | None = None
    failure: ApproverError | None = None  # of the last attempt to add files or to save

    def username_of(self, file: InputFile) -> str:
        usernames = self.result.usernames if isinstance(self.result, Combination) else {}
        return usernames.get(file.name, file.username)

    def other_tokens(self, now: datetime) -> tuple[InputFile, ...]:
        """Return one file for each other token that is valid and has not been saved."""
        current = self.selection.original
        if current and current.issued_at:
            now = max(now, current.issued_at)  # This computer's clock may be slow.
        return tuple(file for file in self.unsaved_tokens if not file.has_expired(now))

    @property
    def late_replies(self) -> tuple[InputFile, ...]:
        """The replies to the expired token that this one replaces, while they are needed."""
        if not isinstance(result := self.result, Combination) or self.saved:
            return ()
        return self.selection.late_replies if result.tally.missing else ()

    def awaits_decision(self, now: datetime) -> bool:
        """Return whether the token is plain, valid, unsaved and undecided on this computer."""
        current = self.selection.original
        if current is None or self.decision or self.saved or self.was_saved:
            return False
        return self.is_plain and not current.has_expired(now)

    @property
    def token_path(self) -> Path | None:
        """A file with the current token. None if it was only pasted, or was overwritten."""
        current = self.selection.original
        for file in self.selection.listed:
            is_copy = current and file.token and file.token_digest == current.token_digest
            if is_copy and file.path and not file.is_earlier_version:
                return file.path
        return None


@dataclass(frozen=True, slots=True)
class _CombinedToken:
    """A combined token, and the tokens and signatures that were on the page at that time."""

    token: ServiceToken
    digests: frozenset[bytes]
    signatures: frozenset[bytes]


class CombineSession:
    """The changes to the list, each of which updates ``state``. Use it from one thread."""

    def __init__(
        self, journal: Journal, places: AppFolders, clock: Callable[[], datetime]
    ) -> None:
        self.state = CombineState()
        self.own_keys: Sequence[OwnPublicKey] = ()
        self.quorum_values: Mapping[str, int] = {}  # by ``FileSelection.quorum_scope``
        self._journal = journal
        self._clock = clock
        has_policy = partial(has_recorded_policy, journal, places)
        separated_keys = partial(recorded_separated_keys, journal, places)
        self._combiner = Combiner(PolicyMemory(journal), has_policy, separated_keys)
        self._saved: list[_CombinedToken] = []
        self._folders: tuple[Path, ...] = ()  # those that the user has added
        self._removed_files: list[InputFile] = []  # rejections that were removed or found
        self._removed_rejections: dict[bytes, tuple[Objection, ...]] = {}  # by token digest

    # --- Changing the list ---

    def add(self, new: Sequence[InputFile], version_label: str) -> None:
        """Add files, as :func:`with_files` does. Raises RefusedError if there are too many."""
        state = self.state
        has_roster = any(file.kind is InputKind.ROSTER for file in new)
        folders = [file.path.parent for file in new if file.path]
        changed = replace(
            state,
            files=with_files(state.files, new, version_label),
            need=None if has_roster else state.need,
            switch=state.switch.after_adding(new, state.files),
            folder=folders[-1] if folders else state.folder,
        )
        self._update(changed)

    def add_paths(self, paths: Sequence[Path], version_label: str) -> None:
        """Add files and folders. The subfolders are searched only for rejections."""
        files = read_inputs(paths)
        before = self._folders
        self._folders = tuple(dict.fromkeys((*before, *filter(os.path.isdir, paths))))
        try:
            self.add(files, version_label)
        except RefusedError:
            self._folders = before
            raise

    def add_decided(self, paths: Sequence[Path], version_label: str) -> None:
        """Add a token and then this computer's reply, and make that token the current one."""
        shown = self.state.selection.original
        new = read_inputs(paths)
        self.add(new, version_label)
        # The reply identifies the token even if the token's file has been overwritten.
        digest = next((file.token_digest for file in reversed(new) if file.token_digest), None)
        files = self.state.files
        decided = next((it for it in files if it.token and it.token_digest == digest), None)
        current = self.state.selection.original
        if not (decided and decided.token and current):
            return
        if current.token_digest != digest or (shown and _is_rival(shown, decided)):
            self.switch_to(decided.token)

    def remove(self, name: str) -> None:
        files = self._keep_only(lambda file: file.name != name)
        self._update(replace(self.state, files=files))

    def rename(self, name: str, username: str) -> None:
        files = (
            replace(file, given_username=username) if file.name == name else file
            for file in self.state.files
        )
        self._update(replace(self.state, files=tuple(files)))

    def set_need(self, need: int) -> None:
        self._update(replace(self.state, need=need))

    def switch_to(self, token: ServiceToken) -> None:
        """Make another token the current one. No file is removed."""
        self._update(replace(self.state, switch=TokenSwitch.to(token.digest, self.state.files)))

    def start_next(self) -> None:
        """Empty the list, except for the public keys and the roster."""
        self._folders = ()
        keys = self._keep_only(lambda file: file.kind in KEY_KINDS)
        files = tuple(replace(file, is_carried_over=True) for file in keys)
        self._update(replace(self.state, files=files, switch=NO_SWITCH))

    def has_new_decision(self) -> bool:
        """Return whether this computer has decided on the token since the last count."""
        with suppress(JournalError):  # Each count reports it.
            return (
                last_decision(self._journal, self.state.selection.original)
                != self.state.decision
            )
        return False

    def recount(self) -> None:
        """Count the same files again. They stay saved unless they were rejected here."""
        saved = self.state.saved
        self._update(self.state)
        if not self.state.own_rejection:
            self.state = replace(self.state, saved=saved)

    def _keep_only(self, is_kept: Callable[[InputFile], bool]) -> tuple[InputFile, ...]:
        """Return the files to keep, and remember the rejections among the others."""
        state = self.state
        rejections = (file for file in state.files if file.kind is InputKind.REJECTION)
        removed = [file for file in rejections if not is_kept(file)]
        self._removed_files += removed
        if removed and isinstance(result := state.result, Combination):
            in_files = tuple(
                it
                for it in result.objections
                if it != state.own_rejection and it.kind in _REJECTION_KINDS
            )
            self._removed_rejections[result.tally.original.digest] = in_files
        return tuple(filter(is_kept, state.files))

    # --- Saving ---

    def save(self, result: Combination, path: Path, clearance: Clearance) -> None:
        """Save the count that the user has seen, including the unverified signatures it needs.

        Raises RefusedError if there is a new objection, and the errors of writing.
        """
        is_current = self.state.result is result
        if self.has_new_decision():
            self.recount()
        if own := self.state.own_rejection:
            result = replace(result, objections=(*result.objections, own))
        try:
            result.save(path, self._journal, clearance, with_unverified=True)
        except RefusedError:
            self.recount()  # to show the objection
            raise
        files = self.state.files
        self._saved.append(
            _CombinedToken(result.merged(), token_digests(files), loose_signatures(files))
        )
        if is_current:
            self.state = replace(self.state, saved=path)

    def belongs_in_review(self, files: Sequence[InputFile]) -> bool:
        """Return whether the list has been saved, and the files are only new tokens to sign."""
        tokens = [file for file in files if file.kind is not InputKind.SHEET]
        if not (self.state.saved and self.own_keys and tokens):
            return False
        known = {*token_digests(self.state.files), *(it.token.digest for it in self._saved)}
        for file in tokens:
            if file.token:
                if file.token.digest in known or self._is_reply(file):
                    return False
                known.add(file.token.digest)  # A second copy is a reply.
            elif not _is_token_file(file):
                return False
        return True

    def _is_reply(self, file: InputFile) -> bool:
        """Return whether a file is a signed copy of a token that was decided here."""
        with suppress(JournalError):  # Both pages report it.
            return not file.is_unsigned_token and last_decision(self._journal, file) is not None
        return False

    # --- Counting ---

    def _update(self, changed: CombineState) -> None:
        """Select the current token and count. Raises RefusedError if the list is too long."""
        own_keys = [key.public for key in self.own_keys]
        saved = [it.token for it in self._saved]
        selection = select_files(changed.files, self._clock(), own_keys, saved, changed.switch)
        if len(selection.listed) > MAX_FILES and len(changed.files) > len(self.state.files):
            raise too_many_files()
        digest = selection.original.token_digest if selection.original else None
        if digest and digest in changed.switch.tokens:  # The chosen token was removed.
            self._update(replace(changed, switch=TokenSwitch.to(digest, changed.files)))
            return
        is_same_scope = changed.selection.quorum_scope in ("", selection.quorum_scope)
        need = changed.need if is_same_scope else None
        state = CombineState(
            changed.files,
            need,
            changed.switch,
            changed.folder,
            selection,
            result=self._count(selection, need),
            unsaved_tokens=_unsaved_tokens(selection, saved),
            recent_signatures=self._recent_signatures(selection),
            is_plain=_is_plain(selection),
            was_saved=any(token.digest == digest for token in saved),
        )
        self.state = self._with_own_decision(state)

    def _count(
        self, selection: FileSelection, need: int | None
    ) -> Combination | ApproverError | None:
        combiner = replace(self._combiner, own_keys=self.own_keys)
        try:
            result = combiner.combine_selection(
                selection,
                self._clock(),
                need=need,
                remembered_need=self.quorum_values.get(selection.quorum_scope),
                removed=self._removed_files,
                folders=self._folders,
            )
        except ApproverError as error:
            return error
        if result is None:
            return None
        if found := [file for file in result.found if file not in self._removed_files]:
            self._removed_files += found  # They still apply if their drive is removed.
            return self._count(selection, need)  # This computer's keys may verify them.
        removed = self._removed_rejections.get(result.tally.original.digest, ())
        return replace(result, objections=tuple(dict.fromkeys(removed + result.objections)))

    def _recent_signatures(self, selection: FileSelection) -> tuple[InputFile, ...]:
        """Return the signatures that a slow clock may have dated before their token.

        Those left over from a token that was saved before this one was added are omitted.
        """
        current = selection.original
        if not (current and current.issued_at):
            return ()
        earlier = (it for it in self._saved if current.token_digest not in it.digests)
        left_over = {signature for it in earlier for signature in it.signatures}
        earliest_s = current.issued_at.timestamp() - _RECENT_S
        recent = (it for it in selection.dated_earlier if (it.modified_s or 0) > earliest_s)
        return tuple(file for file in recent if loose_signatures([file]) - left_over)

    def _with_own_decision(self, state: CombineState) -> CombineState:
        """Add this computer's latest decision on the token, which may be a rejection."""
        try:
            decision = last_decision(self._journal, state.selection.original)
        except JournalError as error:
            return replace(state, failure=error)
        state = replace(state, decision=decision)
        if (
            not decision
            or decision.event != JournalEvent.TOKEN_REJECTED
            or self._has_file(state, decision)
        ):
            return state
        objection = own_rejection(decision)
        result = state.result
        if isinstance(result, Combination):
            result = replace(result, objections=(*result.objections, objection))
        return replace(state, result=result, own_rejection=objection)

    def _has_file(self, state: CombineState, decision: Entry) -> bool:
        """Return whether the signed file of this computer's rejection has been added."""
        files = (*state.selection.others, *self._removed_files)
        signed = (file.rejection_by(key.public) for file in files for key in self.own_keys)
        return any(
            it.token.hex() in decision.texts("digests") and it.reason == decision.text("reason")
            for it in filter(None, signed)
        )


def _is_rival(shown: InputFile, decided: InputFile) -> bool:
    """Return whether another token was still valid when the decided one was issued.

    The date of an unverified signature then does not show which of them it is for.
    """
    if shown.token_digest == decided.token_digest:
        return False
    return decided.issued_at is None or not shown.has_expired(decided.issued_at)


def _is_token_file(file: InputFile) -> bool:
    """Return whether a file has any kind of token, such as a registration, or a request."""
    try:
        parse(file.data)
    except TokenFileError:
        return False
    return True


def _is_intact(token: ServiceToken) -> bool:
    return sha256(token.approval_data).digest() == token.digest


def _is_plain(selection: FileSelection) -> bool:
    token = selection.original.token if selection.original else None
    return token is not None and _is_intact(token) and not has_sheet(selection.listed, token)


def _unsaved_tokens(
    selection: FileSelection, saved: Iterable[ServiceToken]
) -> tuple[InputFile, ...]:
    """Return one file, preferably the unsigned one, of each other token with an issue time."""
    if selection.original is None:
        return ()
    known = {selection.original.token_digest, *(token.digest for token in saved)}
    files = (*selection.others, *selection.set_aside)
    tokens: dict[bytes, InputFile] = {}
    for file in sorted(files, key=lambda file: (not file.is_unsigned_token, file.name)):
        token = file.token
        if token and file.issued_at and token.digest not in known and _is_intact(token):
            tokens.setdefault(token.digest, file)
    return tuple(tokens.values())
