# SPDX-License-Identifier: Apache-2.0
"""Combine signatures into one token file, for ``merge``, ``tally`` and the approver's window.

1. A signature counts only if it verifies with a key from the roster or, if there is no roster,
   from a public key file.
2. A signature without a public key never counts. It is written only on request and without a
   roster, and only as many are written as are missing: one wrong signature can make the cluster
   refuse the whole file.
3. Only a roster contains the approval policy. It is therefore required if the files or this
   computer's records show that the team has one.
4. As before an execution, a window asks for a reason after any rejection of the operation.
"""

import os
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime
from enum import Enum, auto
from functools import cached_property
from hashlib import sha256
from pathlib import Path, PurePath

from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    KeyStoreError,
    RefusedError,
    TokenFileError,
    UsageError,
)
from approver_gui.flows.approving.folder_search import related_files
from approver_gui.flows.approving.folder_search import sheets as sheets_in
from approver_gui.flows.approving.record import POLICY, records_of
from approver_gui.flows.approving.sheet import sheet_path_for
from approver_gui.flows.cluster.roster_keeper import PolicyMemory, read_roster
from approver_gui.flows.exchange._returned import (
    HandedInRejection,
    HandedInSheet,
    count_returned,
    rejection_findings,
    sort_returned,
)
from approver_gui.flows.exchange.listing import list_folder
from approver_gui.flows.files import read_file, write_file
from approver_gui.incoming.file_types import FileKind, identify_file
from approver_gui.journal import Act, Journal
from approver_gui.keys import _loose_files
from approver_gui.keys.pem import parse_public_pem
from approver_gui.keys.roster import Roster, RosterUser, plain_roster
from approver_gui.keys.roster import parse as parse_roster
from approver_gui.settings import AppFolders
from approver_gui.signing.checks import Verdict, is_hsm_name, service_of, worst_verdict
from approver_gui.signing.rsa_key import PublicKey
from approver_gui.signing.token_file import MAX_FILE_BYTES, Approval, ServiceToken
from approver_gui.text import Sentence, say
from approver_gui.tokens import approval_count
from approver_gui.tokens.approval_count import ApprovalCount, FileFinding, HandedIn
from approver_gui.tokens.codec import dump, parse
from approver_gui.tokens.content import rejection_scope
from approver_gui.tokens.operation_file import is_sheet, parse_operation
from approver_gui.tokens.rejection import REJECTION_NAME, is_rejection
from approver_gui.tokens.request_file import REQUEST_ENDING, ReviewRequest, parse_request
from approver_gui.tokens.sheet import SignedOperationRequest
from approver_gui.tokens.statements import check
from approver_gui.tokens.voters import Policy, role_for

MAX_FILES = 100  # in the window
SESSION_RULE = say(
    "The file works only in the cloudhsm-cli session that requested the token. Stay logged in."
)
BLOCKED = say("The policy blocks execution after a rejection, unless a reason is given.")
_SUPERSEDED_CHECKS = ("T9", "T11")
"""Checks of approvals that run without public keys. The count supersedes them."""

# --- The input files ---


class InputKind(Enum):
    """What a file contains, judged by its content alone."""

    TOKEN = auto()  # a service token, signed or not
    SIGNATURES = auto()  # a bare signature or JSON entries
    PUBLIC_KEY = auto()  # possibly of an unsuitable type
    ROSTER = auto()
    SHEET = auto()  # possibly damaged
    REJECTION = auto()  # possibly damaged
    OTHER = auto()


_READ_HERE = (InputKind.PUBLIC_KEY, InputKind.SIGNATURES)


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
    current, following = arrange(listed)[0], arrange(new)[0]
    if not (current and current.token and following and following.token):
        return False
    is_other = following.token.digest != current.token.digest
    return is_other and (is_saved or not following.token.approvals)


def would_lose_approval(earlier: InputFile, later: InputFile) -> bool:
    """Return whether a file has a signature that its later version neither has nor corrects."""

    def signers(file: InputFile) -> dict[bytes, str]:
        entries = file.token.approvals if file.token else file.signatures
        return {it.signature: (it.username or file.username).lower() for it in entries}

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


def _original(file: InputFile) -> ServiceToken:
    if isinstance(file.untrusted, FileAccessError):
        raise file.untrusted
    token = parse(file.untrusted)
    if not isinstance(token, ServiceToken):
        message = say("{path} is a registration or login token, which has only one signer.")
        raise RefusedError(
            say("Only service tokens can be merged"),
            message.put(path=file.name),
            say("Specify the token that the cluster issued for an operation."),
        )
    return token


def _sheet_next_to(file: InputFile) -> SignedOperationRequest | None:
    """Return the sheet that is named after a token file. Raises an error if it is damaged."""
    path = sheet_path_for(file.path) if file.path else None
    if not (path and os.path.lexists(path)):
        return None
    return parse_operation(read_file(path, MAX_FILE_BYTES))


def _own_sheet(
    original: InputFile, token: ServiceToken, sheets: Iterable[HandedInSheet]
) -> SignedOperationRequest | None:
    """Return the token's sheet, or None if there is none.

    A sheet stored next to the token is preferred to one among the submitted files.
    """
    digest = sha256(token.approval_data).digest()
    with suppress(ApproverError):
        if (stored := _sheet_next_to(original)) and stored.sheet.token == digest:
            return stored
    own = (file for _name, file in sheets if file.sheet.token == digest)
    return min(own, key=lambda file: file.body, default=None)


def _requests(
    original: InputFile, files: Iterable[HandedIn], rejected: Sequence[HandedInRejection]
) -> list[ReviewRequest]:
    """Return the review requests that the rejections may refer to.

    These are the requests among the submitted files, and those in the same folder as the token
    or a rejection.
    """
    if not rejected:
        return []
    requests = [content for _name, content in files if isinstance(content, ReviewRequest)]
    for folder in {Path(name).parent for name in (original.name, *dict(rejected))}:
        for file in list_folder(folder).paths(with_links=True):
            with suppress(ApproverError):
                if file.name.endswith(REQUEST_ENDING):
                    requests.append(parse_request(read_file(file, MAX_FILE_BYTES)))
    return requests


def _applicable(
    rejected: Sequence[HandedInRejection],
    tally: ApprovalCount,
    own: SignedOperationRequest | None,
    requests: Sequence[ReviewRequest],
    users: Sequence[RosterUser],
) -> Iterator[Sentence]:
    """Describe the rejections of the token's operation, whether or not they verify."""
    for name, file in rejected:
        digest, path = file.rejection.token, Path(name)
        (finding,) = rejection_findings(digest, [(name, file)], users)
        sheets = [request.sheet for request in requests if request.digest == digest]
        # Approving this sheet ends the rejection of another token.
        if own and finding.username not in tally.sheet.names:
            nearby = sheets_in(related_files(path, most_bytes=MAX_FILE_BYTES))
            sheets += (it.sheet for _path, it in nearby if it.sheet.token == digest)
        if digest == sha256(tally.original.approval_data).digest() or (
            own and any(map(rejection_scope(own.sheet).overlaps, map(rejection_scope, sheets)))
        ):
            yield finding.words


def _damaged_rejections(files: Iterable[InputFile]) -> Iterator[Sentence]:
    message = say("{files} may be a rejection, but the file is damaged or incomplete.")
    for file in files:
        name = PurePath(file.name).name
        is_named = file.kind is InputKind.OTHER and REJECTION_NAME.search(name)
        if is_named or file.kind is InputKind.REJECTION:
            yield message.put(files=name)


# --- Whether a roster is required ---


class RosterRequiredError(RefusedError):
    """The signatures may be subject to a policy, so the user must provide the roster."""


def has_recorded_policy(journal: Journal, places: AppFolders) -> bool:
    """Return whether this computer has used, approved or stored an approval policy."""
    if journal.find(Act.RULES_SEEN) or any(records_of(journal).latest_approvals(POLICY)):
        return True
    stored = (places.roster_file, *list_folder(places.rosters_folder).paths())
    return any(_may_have_policy(path) for path in stored if path.suffix == ".json")


def _may_have_policy(roster_file: Path) -> bool:
    try:
        roster = read_roster(roster_file)
    except ApproverError:
        return os.path.lexists(roster_file)
    return bool(roster.steps) or roster.policy != Policy()


def _reason_for_roster(files: Sequence[InputFile], token: ServiceToken) -> Sentence | None:
    reasons = {
        InputKind.SHEET: say("{file} is an operation sheet."),
        InputKind.REJECTION: say("{file} is a rejection."),
        InputKind.ROSTER: say("{file} is a roster."),
    }
    for file in files:
        if file.kind in reasons:
            return reasons[file.kind].put(file=PurePath(file.name).name)
    sheet_path = next(_stored_sheets([file for file in files if file.token], token), None)
    return reasons[InputKind.SHEET].put(file=sheet_path.name) if sheet_path else None


def _stored_sheets(token_files: Sequence[InputFile], token: ServiceToken) -> Iterator[Path]:
    """Yield the token's sheets in the folders of its files, and damaged ones named after it."""
    folders: dict[Path, Path] = {}
    for file in token_files:
        if file.path:
            folders.setdefault(file.path.parent, file.path)
            try:
                _sheet_next_to(file)
            except ApproverError:
                yield sheet_path_for(file.path)
    digest = sha256(token.approval_data).digest()
    for path in folders.values():
        nearby = related_files(path, sheet_path_for(path).name, most_bytes=MAX_FILE_BYTES)
        yield from (found for found, file in sheets_in(nearby) if file.sheet.token == digest)


def _require_no_policy(
    files: Sequence[InputFile], token: ServiceToken, has_policy: Callable[[], bool]
) -> None:
    reason = _reason_for_roster(files, token)
    if reason is None and has_policy():
        reason = say("This computer has recorded an approval policy.")
    if reason:
        raise RosterRequiredError(
            say("A roster is required"),
            say("{why} Only the roster shows which approvals your team requires.").put(
                why=reason
            ),
            say(
                "Specify --roster: your team's roster or, if it has none, a JSON list of key"
                " files."
            ),
        )


# --- Public key files ---


class _SignerNames:
    """The user names that accompany a token's signatures, in entries and in file names."""

    def __init__(self, token: ServiceToken, files: Iterable[InputFile]) -> None:
        self._digest = token.digest
        self._entries: set[tuple[str, bytes]] = set()
        self._bare: list[tuple[InputFile, bytes]] = []
        self._keys: dict[str, PublicKey] = {}  # by the whole name of the file
        for file in files:
            if file.kind is InputKind.PUBLIC_KEY and file.possible_names:
                with suppress(KeyStoreError):
                    self._keys[file.possible_names[0]] = parse_public_pem(file.data)
            for entry in file.token.approvals if file.token else file.signatures:
                if entry.username:
                    self._entries.add((entry.username.lower(), entry.signature))
                elif file.username:
                    self._bare.append((file, entry.signature))
        self.in_entries = {name for name, _signature in self._entries}

    def owner_of(self, file: InputFile, key: PublicKey) -> str:
        """Return the user in a key file's name, preferring a name on the key's signature.

        ``ann_rsa.sig`` and ``ann_rsa.pub`` are ann's, unless ``ann.pub`` is another key.
        """
        is_taken = self._keys.get(file.username, key) != key
        in_file_names = [
            (name, signature)
            for bare, signature in self._bare
            for name in (bare.possible_names if is_taken else [bare.username])
        ]
        for claims in (self._entries, in_file_names):
            for name in file.possible_names:
                signatures = (signature for other, signature in claims if other == name)
                if any(key.verify(self._digest, signature) for signature in signatures):
                    return name
        return file.username_among({file.username, *self.in_entries})

    def shortened(
        self, files: Sequence[InputFile], usernames: Mapping[str, str], signers: Iterable[str]
    ) -> Iterator[FileFinding]:
        """Yield a note for each signer whose name is known only as part of a file name."""
        for name in set(signers) - self.in_entries:
            sources = [file for file in files if usernames.get(file.name) == name]
            if sources and all(file.possible_names[0] != name for file in sources):
                file = sources[0]
                message = _SHORTENED.put(name=name, whole=file.possible_names[0])
                yield FileFinding("M32", Verdict.GOOD, message, file.name, name, is_note=True)


_SHORTENED = say(
    "The user name {name} was shortened from {whole}. Correct it if the HSM user is not {name}."
)


def _public_keys(
    files: Iterable[InputFile], names: _SignerNames
) -> tuple[dict[str, PublicKey], dict[str, str], dict[str, str], list[FileFinding]]:
    """Return the keys and their file names by user, each file's user, and any problems."""
    owners: dict[str, str] = {}
    keys: dict[str, PublicKey] = {}
    key_files: dict[str, str] = {}
    unusable = []
    for file in files:
        try:
            key = parse_public_pem(file.data)
        except KeyStoreError as error:
            message = say("This public key cannot be used. {why} {fix}")
            message = message.put(why=error.detail, fix=error.hint)
            unusable.append(FileFinding("M4", Verdict.DOUBT, message, file.name))
            continue
        name = names.owner_of(file, key)
        short = PurePath(file.name).name
        if not name:
            raise UnclearKeyError(_UNCLEAR_OWNER.put(file=short))
        if keys.setdefault(name, key) != key:
            message = say("{first} and {second} are different keys for {name}.")
            raise UnclearKeyError(message.put(first=key_files[name], second=short, name=name))
        key_files.setdefault(name, short)
        owners[file.name] = name
    return keys, key_files, owners, unusable


_UNCLEAR_OWNER = say(
    "It is unclear whose key {file} is. An HSM user name has only letters, digits and"
    " underscores."
)


class UnclearKeyError(UsageError):
    """The user must say whose key a public key file contains."""

    def __init__(self, detail: Sentence) -> None:
        hint = say("Name the key's HSM user by writing USER=FILE.")
        super().__init__(say("Cannot match the public keys to users"), detail, hint)


# --- The result ---


@dataclass(frozen=True, slots=True)
class Combination:
    """The approvals of a token, and what can be written."""

    tally: ApprovalCount
    findings: tuple[FileFinding, ...]  # of the original token, then of the other files
    sheet: SignedOperationRequest | None = None
    has_roster: bool = True
    # These two are empty if there is a roster.
    key_files: Mapping[str, str] = field(default_factory=dict)  # by user name
    unverified: tuple[Approval, ...] = ()  # unambiguous signatures that have no public key
    rejections: tuple[Sentence, ...] = ()  # including unverified and damaged ones
    # the owners of keys and likely signers of bare signatures, by ``InputFile.name``
    usernames: Mapping[str, str] = field(default_factory=dict)

    @property
    def is_blocked(self) -> bool:
        """Whether the policy allows execution only with a reason."""
        return bool(self.rejections) and self.tally.policy.rejection_blocks

    @property
    def verdict(self) -> Verdict:
        return max((self.tally.verdict, worst_verdict(self.findings)), key=list(Verdict).index)

    @property
    def needed_unverified(self) -> tuple[Approval, ...]:
        """The unverified signatures that would take the place of missing approvals."""
        return self.unverified[: self.tally.missing]

    def can_save(self, *, with_unverified: bool) -> bool:
        substitutes = len(self.needed_unverified) if with_unverified else 0
        return self.verdict is not Verdict.STOP and substitutes == self.tally.missing

    def save(self, path: Path, *, with_unverified: bool, at_most_needed: bool = False) -> None:
        """Write the file for ``--approval``. Raises RefusedError if it is incomplete."""
        if not self.can_save(with_unverified=with_unverified):
            raise RefusedError(
                say("The signatures cannot be combined"),
                say("Approvals are missing, or a file does not belong to this token."),
                say("Nothing was written. Check the list of files."),
            )
        token = approval_count.merged(
            self.tally, at_most_needed=at_most_needed, is_partial=True
        )
        approvals = (*token.approvals, *self.needed_unverified)
        write_file(path, dump(replace(token, approvals=approvals)))

    def record_override(self, journal: Journal, reason: str, path: Path) -> None:
        """Record any rejections, and the reason for saving ``path`` despite them."""
        if self.rejections:
            journal.record(
                Act.REJECTION_OVERRIDDEN,
                token=self.tally.original.digest.hex(),
                approvers=tuple(approval.username for approval in self.tally.approvals),
                rejections=tuple(map(str, self.rejections)),
                override_reason=" ".join(reason.split()),
                file=str(path),
            )


@dataclass(frozen=True, slots=True)
class Combiner:
    """The combining of signatures with this computer's records. Use it from one thread."""

    memory: PolicyMemory | None
    has_policy: Callable[[], bool]

    def combine(
        self,
        original: InputFile,
        files: Sequence[InputFile],
        roster_file: Path | None,
        now: datetime,
        *,
        need: int | None,
        default_need: int | None = None,
    ) -> Combination:
        """Count the approvals of ``original`` in the files.

        ``default_need`` applies if neither ``need`` nor the roster gives the quorum value.
        Raises RosterRequiredError, UnclearKeyError, and the errors of ``read_roster``.
        """
        token = _original(original)
        key_inputs = [file for file in files if file.kind is InputKind.PUBLIC_KEY]
        loose = [file for file in files if file.kind is InputKind.SIGNATURES]
        others = [file for file in files if file.kind not in _READ_HERE]
        handed_in, sheets, rejected = sort_returned(
            (file.name, file.untrusted) for file in others if isinstance(file.untrusted, bytes)
        )
        handed_in += [
            (file.name, file.untrusted)
            for file in others
            if isinstance(file.untrusted, FileAccessError)
        ]
        own = _own_sheet(original, token, sheets)
        key_files: dict[str, str] = {}
        usernames: dict[str, str] = {}
        names = _SignerNames(token, (original, *files))
        if roster_file:
            roster = read_roster(roster_file, self.memory, own.sheet.cluster if own else None)
            more = [
                FileFinding("M4", Verdict.DOUBT, _IGNORED, file.name) for file in key_inputs
            ]
        else:
            _require_no_policy((original, *files), token, self.has_policy)
            keys, key_files, usernames, more = _public_keys(key_inputs, names)
            roster = plain_roster(keys)
        known = names.in_entries | {member.username for member in roster.members}
        for file in loose:
            usernames[file.name] = file.username_among(known)
            approvals = [
                _loose_files.approval_of(signature, token, roster, usernames[file.name])
                for signature in file.signatures
            ]
            if named := [approval for approval in approvals if approval]:
                handed_in.append((file.name, _loose_files.signed_with(token, named)))
            if None in approvals:
                more.append(FileFinding("M8", Verdict.DOUBT, _UNKNOWN_SIGNER, file.name))
        service, requests = service_of(token), _requests(original, handed_in, rejected)
        _own, sheet_count = count_returned(
            token, own, sheets, rejected, roster.signers(service), requests=requests
        )
        needed = _needed(roster.needed(need) or default_need, has_roster=bool(roster_file))
        tally = approval_count.count(
            token,
            handed_in,
            roster.voters(service, token.key_reference),
            replace(roster.policy, needed=needed),
            roster.diagnose,
            sheet=sheet_count,
        )
        unverified: tuple[Approval, ...] = ()
        if not roster_file:
            tally, unverified = _judged_by_key_files(tally, roster, key_files)
            signers = (approval.username for approval in (*tally.approvals, *unverified))
            more += names.shortened((*key_inputs, *loose), usernames, signers)
        findings = approval_count.in_order([*tally.findings, *more])
        rejections = [*_applicable(rejected, tally, own, requests, roster.signers(service))]
        rejections += _damaged_rejections(it for it in others if it.name not in dict(rejected))
        return Combination(
            tally,
            (*_check_original(token, now), *findings),
            own,
            roster_file is not None,
            key_files,
            unverified,
            tuple(dict.fromkeys(rejections)),
            usernames,
        )


_IGNORED = say("This public key is ignored, because only the roster's keys are used.")
_UNKNOWN_SIGNER = say(
    "This is a signature, but it was not made with any known key. Add the signer's public key,"
    " or ask which user they are."
)


def _needed(needed: int | None, *, has_roster: bool) -> int:
    if needed is None:
        raise UsageError(
            say("The number of required approvals is unknown"),
            say("The roster does not specify how many approvals are required.")
            if has_roster
            else say("A token does not specify how many approvals are required."),
            say("Specify --need M, using the cluster's quorum value."),
        )
    return needed


def _check_original(original: ServiceToken, judged_at: datetime) -> Iterator[FileFinding]:
    for finding in check(original, judged_at, lambda _digest, _signature: None):
        if finding.verdict is not Verdict.GOOD and finding.check_id not in _SUPERSEDED_CHECKS:
            # The token's age is only a warning here: merging signs nothing, and the cluster
            # enforces expiry.
            verdict = Verdict.DOUBT if finding.check_id == "T6" else finding.verdict
            yield FileFinding(finding.check_id, verdict, finding.words)


# --- Findings without a roster ---

_WITH_KEY_FILE = {
    "M1": say("The signature from {name} matches {file}."),
    "M14": say(
        "The signature from {name} does not match {file}. Check that this is their public key,"
        " or ask them to sign again."
    ),
    "M15": say(
        "Two users have the same signature or public key, and one person cannot sign for two."
        " Check the user names."
    ),
}
"""Messages that replace those about registered keys, which only the cluster knows."""
_NO_PUBLIC_KEY = say("The signature from {name} is not verified, because it has no public key.")
_OTHER_KEY = say(
    "This signature is listed under {name} but was made with the key in {file}. If that is the"
    " key of {name}, correct its user name. Otherwise, ask the signer to use their own name."
)
_TWO_SIGNATURES = say(
    "There are different signatures from {name}, and at most one can be correct. Add their"
    " public key."
)


def _judged_by_key_files(
    tally: ApprovalCount, roster: Roster, key_files: Mapping[str, str]
) -> tuple[ApprovalCount, tuple[Approval, ...]]:
    """Return the count with findings that suit key files, and the unverified signatures."""
    token = tally.original
    listed = {
        (approval.username.lower(), approval.role, approval.signature)
        for file in tally.papers
        if isinstance(file.content, ServiceToken) and file.content.digest == token.digest
        for approval in file.content.approvals
    }
    rulings = {
        name: _without_key(name, listed, token, roster, key_files)
        for name in sorted({name for name, _role, _signature in listed} - key_files.keys())
    }

    def reworded(finding: FileFinding) -> FileFinding:
        name = (finding.username or "").lower()
        if finding.check_id == "M8":
            ruling = rulings[name]
            unproven = "M8", _NO_PUBLIC_KEY.put(name=name)
            check_id, message = unproven if isinstance(ruling, Approval) else ruling
            return replace(finding, check_id=check_id, words=message)
        if finding.check_id == "M11":
            holder = str(dict(finding.words.values)["holder"])
            return replace(finding, words=_OTHER_KEY.put(name=name, file=key_files[holder]))
        if template := _WITH_KEY_FILE.get(finding.check_id):
            return replace(finding, words=template.put(name=name, file=key_files.get(name, "")))
        return finding

    findings = tuple(dict.fromkeys(map(reworded, tally.findings)))
    reasons = {
        (finding.username or "").lower(): finding.words
        for finding in reversed(findings)
        if finding.verdict is not Verdict.GOOD
    }
    seats = tuple(
        replace(seat, why=reasons[seat.voter.name]) if seat.why else seat
        for seat in tally.seats
    )
    unverified = tuple(ruling for ruling in rulings.values() if isinstance(ruling, Approval))
    return replace(tally, findings=findings, seats=seats), unverified


def _without_key(
    name: str,
    listed: set[tuple[str, str | None, bytes]],
    token: ServiceToken,
    roster: Roster,
    key_files: Mapping[str, str],
) -> Approval | tuple[str, Sentence]:
    """Return the approval of a user without a public key, or why it must not be written."""
    wanted = role_for(service_of(token))
    roles = {role for other, role, _signature in listed if other == name and role}
    signature, *different = {signature for other, _role, signature in listed if other == name}
    if not is_hsm_name(name):
        return "M8", say("{name} is not a valid HSM user name.").put(name=name)
    if different:
        return "M14", _TWO_SIGNATURES.put(name=name)
    if any(other != name and same == signature for other, _role, same in listed):
        return "M15", _WITH_KEY_FILE["M15"]
    if signer := _loose_files.signer_of(signature, token, roster):
        return "M11", _OTHER_KEY.put(name=name, file=key_files[signer.name])
    if wanted and roles and wanted not in roles:
        message = approval_count.WRONG_ENTRY_ROLE
        return "M10", message.put(name=name, claimed=min(roles), role=wanted)
    return _loose_files.plain_approval(name, wanted or min(roles, default=None), signature)
