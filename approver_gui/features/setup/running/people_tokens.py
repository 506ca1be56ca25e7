# SPDX-License-Identifier: Apache-2.0
"""The policy change and the MFA login within a change of people."""

from collections.abc import Collection, Iterable
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path

from approver_gui.errors import RefusedError, TokenFileError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.signed_steps import token_digests
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.session import require_signed_challenge
from approver_gui.flows.ceremony.sheets import CopiedToken, SheetSigners, write_token_files
from approver_gui.flows.exchange.reply_checks import without_rejections
from approver_gui.flows.gate.collector import ReplyCollector, read_replies
from approver_gui.flows.gate.objections import Objection, decide
from approver_gui.flows.people.openssl_approvals import openssl_instruction, write_text_to_sign
from approver_gui.flows.people.policy import PolicyEditor
from approver_gui.journal import Entry, Journal
from approver_gui.keys.team.loose_signatures import read_signatures
from approver_gui.text import Sentence, say
from approver_gui.tokens.approval_count import FileFinding
from approver_gui.tokens.codec import digests, parse
from approver_gui.tokens.policy import change_of, dump
from approver_gui.tokens.policy_token import PolicyToken

_LIFE = timedelta(minutes=10)  # the cluster does not report a challenge's lifetime


class PolicyRenewal:
    """A policy change that is waiting for approvals. It needs no session."""

    def __init__(self, changing: PolicyEditor, token: PolicyToken, journal: Journal) -> None:
        self._changing = changing
        self.token = token
        self._journal = journal
        self.digest = digests(token)[0]
        self.ends_at = change_of(token).valid_until
        self.file = dump(token)
        self._files = [("", self.file)]
        self.approvals = changing.collect(self._files)
        self.clearance = decide((), "", shown=())
        self.request: Entry | None = None  # the journal's record of the last copy
        self._earlier: dict[Path, set[bytes]] = {}  # the files that each folder had before

    def watch_with(self, collector: ReplyCollector) -> None:
        """Let the final check see the drives, and the files that ``collector`` waits for."""
        self._changing.watcher = collector

    def check_objections(self) -> tuple[Objection, ...]:
        """Return the objections. With enough approvals, the final check runs again first."""
        if not self.missing:
            self.recount()
        return self.approvals.objections

    def confirm(self, reason: str, messages: Collection[Sentence]) -> None:
        """Accept the objections whose messages a window has shown."""
        shown = [it for it in self.approvals.objections if it.message in messages]
        self.clearance = decide(shown, reason, shown)

    def is_cleared(self) -> bool:
        try:
            self.clearance.renew(self.approvals.objections)
        except RefusedError:
            return False
        return True

    @property
    def is_rejected(self) -> bool:
        """Whether this very proposal has a verified rejection."""
        return any(it.rejection.token == self.digest for it in self.approvals.rejections)

    def recount(self) -> None:
        self.approvals = self._changing.collect(self._files)

    @property
    def missing(self) -> int:
        return self.approvals.votes.missing

    @property
    def findings(self) -> tuple[FileFinding, ...]:
        """The findings about returned files, without the one about the unsigned original."""
        return tuple(it for it in self.approvals.findings if it.file != "")

    def hand_out(self, folder: Path) -> CopiedToken:
        self._earlier.setdefault(folder, {data for _name, data in read_replies(folder)})
        saved = write_token_files(self.file, folder, self._journal, "policy", about="policy")
        if saved.was_there:
            with suppress(OSError):  # so that it is listed as the newest file again
                saved.path.touch()
        text = write_text_to_sign(self.token, saved.path)
        self.request = self._changing.record_request(self.token, saved.path, text)
        return replace(saved, beside=(*saved.beside, text))

    def instructions(self) -> dict[str, Sentence | None]:
        """Return the OpenSSL command for each approver who has never returned a sheet."""
        change = change_of(self.token)
        if self.request is None or change.before.policy.requires_sheet:
            return {}
        signers = self._journal.summary(SheetSigners)
        return {
            person.username: openssl_instruction(self.request, person.username)
            for person in change.before.people
            if not signers.has_sent_sheet(person.username, [change.cluster.known_as])
        }

    def take(self, files: Iterable[tuple[str, bytes]]) -> None:
        """Count the files that answer this change, and ignore all others."""
        others, rejections = without_rejections(fresh := tuple(files))
        names = {name for name, file in rejections if file.rejection.token == self.digest}
        names |= {name for name, data in others if token_digests(data) == self.digest}
        names |= {name for name, data in others if self._is_bare_reply(data)}
        known = {data for _name, data in self._files}
        if new := [(name, data) for name, data in fresh if name in names and data not in known]:
            self._files += new
            self.recount()

    def _is_bare_reply(self, untrusted: bytes) -> bool:
        """Return whether a file has a bare signature, except one for an earlier step."""
        if not read_signatures(untrusted):
            return False
        is_new = not any(untrusted in files for files in self._earlier.values())
        return is_new or self._changing.is_approval(self.token, untrusted)

    def tick(self, now: datetime) -> bool:
        return now < self.ends_at

    def finish(self) -> Sentence:
        roster = self._changing.put_into_force(self.approvals.token, self.clearance)
        number = roster.policy_number
        return say("Approval policy number {number} is now in effect.").format(number=number)

    def cancel(self) -> None:
        """Do nothing, because there is no session to end."""

    abort = cancel


class MfaLogin:
    """A session that is waiting for a user's signed challenge.

    The challenge is exchanged like any other token.
    """

    def __init__(
        self, coordinator: CoordinatorFlow, user: UserConfig, challenge: bytes
    ) -> None:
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

    def hand_out(self, folder: Path) -> CopiedToken:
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
