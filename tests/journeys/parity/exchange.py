# SPDX-License-Identifier: Apache-2.0
"""The approvers' side of a parity cell: drives, and the files that appear on them."""

import json
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from hashlib import sha256
from pathlib import Path

from approver_gui.errors import TokenFileError
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.journal import Entry, Journal, JournalEvent, examine
from approver_gui.keys.team import roster as rosters
from approver_gui.keys.team.policy import PolicyStep
from approver_gui.keys.team.signers import signature_of, signature_over
from approver_gui.settings import AppFolders
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens import codec, rejection
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.tokens.request_file import ReviewRequest
from tests.flows.ceremony.replies import REJECTED_AT, REJECTION_REASON, acceptance_of
from tests.hsm.approvers import approved, approved_sheet, key_of
from tests.journeys.parity.terms import Situation
from tests.keys.stand_ins import Clock

_SCANS_BETWEEN_STEPS = 2  # A file is read by the second scan that finds it.


class Exchange:
    """A coordinator's home, a drive that receives the tokens, and a folder for mail.

    ``silence`` and ``close_folder`` are the fixtures of these names.
    """

    def __init__(self, folder: Path, situation: Situation, silence, close_folder) -> None:
        folder.mkdir()
        self.folder, self.situation = folder, situation
        self.silence, self.close_folder = silence, close_folder
        self.places = AppFolders.under(folder / "home")
        self.drive, self.mail = folder / "stick", folder / "mail"
        self.mail.mkdir()
        self.connected = [self.drive]
        self.approvers, self.role = ("user2", "user3"), "crypto-user"
        self.objector = self.objectors_key = "user1"
        self.approvals: list[Path] = []
        self.was_named = False  # whether this is the second attempt
        self._earlier_tokens: set[Path] = set()
        self.has_damaged_file = False  # A front end waits some time for the rest of it.
        self.before_each_scan: Callable[[], object] = lambda: None

    def drives(self) -> tuple[Path, ...]:
        return tuple(self.connected)

    def entries(self) -> tuple[Entry, ...]:
        path = self.places.journal_file
        return examine(path).entries if path.exists() else ()

    def has_second_policy(self) -> bool:
        recognition = ClusterRecognition(self.places, Clock())
        recognition.select()
        return recognition.roster_file.load().policy_number == 2

    # --- For the drivers ---

    def begin(self) -> None:
        """Call this before the operation begins."""
        self.drive.mkdir(exist_ok=True)
        if self.situation.before:
            self.situation.before(self)

    def earlier(self) -> Exchange:
        """Return the exchange of an uneventful operation on the same computer."""
        exchange = Exchange(self.folder / "earlier", Situation(), None, None)
        exchange.places = self.places
        exchange.begin()
        return exchange

    def next_attempt(self) -> None:
        """Leave everything as it is, and from now on only approve the new tokens."""
        self.was_named = True
        self.situation = replace(self.situation, steps=())
        self._earlier_tokens = {*self.__dict__.pop("tokens", ())}
        if self.situation.by_mail:  # The first drive may be silent.
            self.drive = self.connect_other_drive()

    def play(self) -> Iterator[None]:
        """Take the steps and save the approvals. Yields whenever the front end should look."""
        assert self.tokens or self.was_named  # They are read before a step removes their drive.
        for step in self.situation.steps[:-1]:
            step(self)
            yield from [None] * _SCANS_BETWEEN_STEPS
        for step in self.situation.steps[-1:]:
            step(self)
        self._approve()

    @cached_property
    def tokens(self) -> dict[Path, tuple[bytes, bytes]]:
        """The content of each token, request or policy change on the drive, and its sheet."""
        tokens = {}
        for path in sorted((*self.drive.glob("*.json"), *self.drive.glob("*/*.json"))):
            with suppress(TokenFileError):
                token = codec.parse(data := path.read_bytes())
                is_new = path not in self._earlier_tokens and ".signed" not in path.name
                if is_new and isinstance(token, ServiceToken | PolicyToken | ReviewRequest):
                    sheet = path.with_suffix(".sheet.json")
                    tokens[path] = data, sheet.read_bytes() if sheet.exists() else b""
        return tokens

    def copy_token(self) -> Path:
        """Return a copy of the token that stays on this computer."""
        copy = self.folder / "copies" / self.token.name
        copy.parent.mkdir()
        copy.write_bytes(self.tokens[self.token][0])
        return copy

    def _approve(self) -> None:
        names = self.approvers
        if self.situation.has_third_signer:
            names = ("user1", "user2", "user3")
        for path, (data, sheet) in self.tokens.items():
            folder = self.mail if self.situation.by_mail else path.parent
            for name in names:
                files = {"signed.json": self._signed(data, name)}
                is_lost = self.situation.is_sheet_lost and name == names[0]
                if sheet and self.situation.has_sheets and not is_lost:
                    files["signed.sheet.json"] = approved_sheet(parse_operation(sheet), name)
                for ending, content in files.items():
                    self.approvals.append(folder / f"{_stem(path)}.{name}.{ending}")
                    self.approvals[-1].write_bytes(content)

    def _signed(self, data: bytes, name: str) -> bytes:
        match token := codec.parse(data):
            case ReviewRequest():
                return acceptance_of(token, name)[1]
            case PolicyToken():
                return codec.dump(token.signed(signature_of(key_of(name), token)))
            case _:
                return approved(data, name, role=self.role)

    # --- For the situations ---

    @property
    def token(self) -> Path:
        """The token that a situation is about: the last, if there are several."""
        return [*self.tokens][-1]

    @property
    def rejection_path(self) -> Path:
        """The path that an approver's program proposes for a rejection."""
        return self.token.with_name(f"{_stem(self.token)}.{self.objector}.rejected.json")

    def rejection(self, *, by_stranger: bool = False, of_other_token: bool = False) -> bytes:
        match token := codec.parse(self.tokens[self.token][0]):
            case _ if of_other_token:
                digest = sha256(b"another token").digest()
            case ReviewRequest():
                digest = token.digest
            case PolicyToken():
                digest = sha256(token.body).digest()
            case _:
                digest = sha256(token.approval_data).digest()
        name, key = ("stranger",) * 2 if by_stranger else (self.objector, self.objectors_key)
        body = rejection.body_of(
            rejection.Rejection(digest, name, REJECTION_REASON, REJECTED_AT)
        )
        return rejection.dump(body, signature_over(key_of(key), rejection.signed_bytes(body)))

    def save_rejection(self, folder: Path) -> None:
        folder.mkdir(exist_ok=True)
        (folder / self.rejection_path.name).write_bytes(self.rejection())

    def save_half(self, path: Path, data: bytes) -> None:
        path.write_bytes(data[: len(data) // 2])
        self.has_damaged_file = True

    def save_rejection_again(self) -> None:
        """Save it under another name, as an editor on Windows would."""
        text = json.dumps(json.loads(self.rejection()), indent=4).replace("\n", "\r\n")
        self.token.with_name("answer.json").write_bytes(text.encode("utf-8-sig"))

    def save_next_roster(self, *, is_approved: bool) -> None:
        """Save the roster of another coordinator, who has adopted another change."""
        recognition = ClusterRecognition(self.places, Clock())
        recognition.select()
        roster_file = recognition.roster_file
        roster = roster_file.load()
        policy = replace(roster.policy, needed=2)
        token = PolicyEditor(roster_file, recognition.journal, Clock()).draft(
            WantedPolicy(policy, "admin")
        )
        keys = [key_of(name) for name in self.approvers if is_approved]
        token = token.signed(*(signature_of(key, token) for key in keys))
        step = PolicyStep(token, tuple(key.public for key in keys))
        newer = replace(roster, policy=policy, steps=(*roster.steps, step))
        (self.drive / "policy-2.roster.json").write_bytes(rosters.dump(newer))

    def connect_other_drive(self) -> Path:
        self.connected.append(self.folder / "other stick")
        self.connected[-1].mkdir()
        return self.connected[-1]

    def remove_drive(self) -> None:
        self.connected.remove(self.drive)
        self.drive.rename(self.folder / "in a pocket")

    def copy_slowly(self) -> None:
        """Begin a file that has grown each time the front end looks."""

        def grow() -> None:
            with self.token.with_name("answer.json").open("ab") as file:
                file.write(b'{"more": ')

        self.before_each_scan = grow
        self.has_damaged_file = True
        grow()

    def finish_copy(self) -> None:
        self.before_each_scan = lambda: None
        self.token.with_name("answer.json").write_bytes(b'{"agenda": []}')

    def record_earlier_sheets(self) -> None:
        """Record that the approvers returned signed sheets for an earlier operation."""
        Journal(self.places.journal_file, Clock()).record(
            JournalEvent.FILES_ADDED, sheet_signers=("user1", *self.approvers)
        )

    def record_earlier_use(self) -> None:
        """Record that the cluster was used before this journal began."""
        Journal(self.places.journal_file, Clock()).record(
            JournalEvent.FIRST_LOGIN_ANSWERED, used_before=True
        )

    def save_damaged_sheet(self) -> None:
        sheet = approved_sheet(parse_operation(self.tokens[self.token][1]), "user1")
        damaged = json.dumps(json.loads(sheet) | {"payload": "AAAA"})
        self.token.with_name("last-year.user1.signed.sheet.json").write_text(damaged)

    def close_own_folder(self) -> None:
        self.close_folder(self.token.with_name(f"{_stem(self.token)}.user1"))


def _stem(token: Path) -> str:
    return token.stem.removesuffix(".request")
