# SPDX-License-Identifier: Apache-2.0
"""A token under review, with its findings. ``judging`` creates it."""

__lazy_modules__ = [
    "approver_gui.flows.approving.checks.profile_checks",
    "approver_gui.flows.approving.checks.reviews",
    "approver_gui.payloads.generic.plain_text",
    "approver_gui.tokens.statements",
]

from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING

from approver_gui.errors import JournalError
from approver_gui.flows.approving.checks.profile_checks import key_of, signed_requester
from approver_gui.flows.approving.checks.reviews import REPEAT
from approver_gui.flows.approving.files.related_files import (
    AttachedSheet,
    RelatedFiles,
    question,
)
from approver_gui.flows.approving.record import AcceptedRequest
from approver_gui.payloads.generic.plain_text import TEXT_SUMMARY
from approver_gui.signing.checks import TOKEN_LIFE, Finding, Verdict, is_hsm_name, worst_verdict
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import Sentence, say
from approver_gui.tokens.codec import Token
from approver_gui.tokens.request_file import ReviewRequest
from approver_gui.tokens.statements import meaning

if TYPE_CHECKING:
    from approver_gui.flows.approving.checks.checksums import ChecksumState
    from approver_gui.flows.approving.history_types import ClusterKey
    from approver_gui.flows.approving.profiles.store import KeyProfile


@dataclass(frozen=True, slots=True)
class TokenOpened:
    """A token file under review, with its findings at one point in time."""

    path: Path
    token: Token
    findings: tuple[Finding, ...]
    judged_at: datetime
    # set if the journal could not be read or written; the token can then only be viewed
    journal_error: JournalError | None = None
    # includes the key's name, if known from earlier approvals
    found: RelatedFiles | None = None
    review: AcceptedRequest | None = None  # the unexpired review of the same operation
    key_name: str = ""  # if set, only this key's reviews were considered
    # for a request: the waiting requests that have the same key and file name
    replaceable: tuple[AcceptedRequest, ...] = ()
    profile: KeyProfile | None = None  # the profile that applies to the HSM key
    checksum: ChecksumState | None = None  # None if the operation has no payload

    @property
    def cluster_key(self) -> ClusterKey | None:
        """The HSM key that the token or request is for, if any."""
        return key_of(self.related)

    @property
    def offered_requester(self) -> str:
        """The requester that an approval can save in the key's profile, or "" if none."""
        if self.verdict is Verdict.STOP or (self.profile and self.profile.requester):
            return ""
        requester = signed_requester(self.related)
        return requester if is_hsm_name(requester) else ""

    @property
    def is_plain(self) -> bool:
        """Whether this is a service token without a sheet."""
        return isinstance(self.token, ServiceToken) and not (
            self.is_request or self.attached_sheet
        )

    def has_expired(self, now: datetime) -> bool:
        """Return whether the token has an issue time, and its lifetime has passed."""
        issued_at = meaning(self.token).issued_at
        return issued_at is not None and now - issued_at >= TOKEN_LIFE

    @property
    def is_altered(self) -> bool:
        """Whether this token, or another one of its transaction, fails check T1."""
        return any(it.check_id == "T1" and it.verdict is Verdict.STOP for it in self.findings)

    @property
    def is_request(self) -> bool:
        """Whether this is a request for review, which has no token yet."""
        return isinstance(self.token, ReviewRequest)

    @property
    def replaced(self) -> tuple[AcceptedRequest, ...]:
        """The waiting acceptances that are withdrawn if this file is accepted or approved."""
        attached = self.attached_sheet
        if attached is None:
            return ()
        attempts = attached.correction.attempts if attached.correction else ()
        corrected = (attempt.record.awaiting_token(self.judged_at) for attempt in attempts)
        chosen = (review for review in self.replaceable if review.content in attached.replaced)
        return (*filter(None, corrected), *chosen)

    def as_different(self) -> TokenOpened:
        """Return the file with the answer "different payments" to S10's present question.

        When it is checked again, S10 asks about the next file that it matches, if there is one.
        """
        attached = self.attached_sheet
        if attached is None or attached.correction is None:
            return self
        named = {it.record.content for it in attached.correction.attempts if it.may_be_signed}
        if named <= attached.different:
            return self
        attached = replace(attached, different=attached.different | named)
        return replace(self, found=replace(self.related, attached_sheet=attached))

    def replacing(self, *, replaces: bool = True) -> TokenOpened:
        """Return a request that replaces the acceptances in ``replaceable``, or none.

        When it is checked again, it is not compared with the requests that it replaces.
        """
        contents = frozenset(review.content for review in self.replaceable if replaces)
        if self.attached_sheet is None or contents == self.attached_sheet.replaced:
            return self
        attached = replace(self.attached_sheet, replaced=contents)
        return replace(self, found=replace(self.related, attached_sheet=attached))

    @property
    def is_confirmation(self) -> bool:
        """Whether the approver has reviewed this token's operation and only has to confirm it.

        Every check must have passed, except that there may be a :attr:`repeat_warning`.
        """
        unresolved = {f.check_id for f in self.findings if f.verdict is not Verdict.GOOD}
        return self.follows_request and unresolved <= {REPEAT}

    @property
    def follows_request(self) -> bool:
        """Whether this is a token for an operation that the approver has reviewed."""
        return self.review is not None and not self.is_request

    @property
    def repeat_warning(self) -> Finding | None:
        """The warning that the reviewed request was already approved with another token."""
        return next((finding for finding in self.findings if finding.check_id == REPEAT), None)

    @property
    def comparison_digest(self) -> bytes:
        """The digest from which the comparison words are derived.

        The approver compares these words with the coordinator's. For a transaction, the digest
        covers all its tokens, regardless of which one was opened.
        """
        return self.related.comparison_digest

    @property
    def parts(self) -> tuple[TokenOpened, ...]:
        """This token, followed by its transaction's other tokens. All share the findings."""
        others = self.related.other_parts
        return (self, *(replace(self, path=p.path, token=p.token, found=p) for p in others))

    @property
    def related(self) -> RelatedFiles:
        return self.found or RelatedFiles(self.path, self.token)

    @property
    def attached_sheet(self) -> AttachedSheet | None:
        """The token's sheet, or None if it has no sheet."""
        return self.related.attached_sheet

    @property
    def question(self) -> Sentence:
        """The question that the approver is asked.

        It is based on the sheet if the sheet matches the token, and on the token otherwise.
        """
        attached = self.matching_sheet
        return question(attached) if attached else meaning(self.token).question

    @property
    def matching_sheet(self) -> AttachedSheet | None:
        """The attached sheet, unless a check found that it conflicts with the token."""
        stops = {it.check_id for it in self.findings if it.verdict is Verdict.STOP}
        return self.attached_sheet if stops.isdisjoint(("S1", "S2", "S7")) else None

    @property
    def window_question(self) -> Sentence:
        """The question as a heading, with the start of a text file in quotation marks.

        Commands and the journal use :attr:`question`, whose wording must not change.
        """
        asked = self.question
        if (attached := self.matching_sheet) and attached.sole_key_name:
            asked = asked.format(key=say("key {key}").format(key=attached.sole_key_name))
        summary = dict(asked.values).get("summary")
        if (
            self.attached_sheet
            and self.attached_sheet.seen.is_unverified
            and "payload" in dict(asked.values)
        ):
            return say("Sign a digest with {key} (unverified name: {payload})?").format(
                **dict(asked.values)
            )
        if isinstance(summary, Sentence) and summary.template == TEXT_SUMMARY.template:
            quoted = say('a text file that starts with "{words}"')
            return asked.format(summary=quoted.format(**dict(summary.values)))
        return asked

    @property
    def verdict(self) -> Verdict:
        return worst_verdict(self.findings)

    def has_warning(self, check_id: str) -> bool:
        return any(
            it.check_id == check_id and it.verdict is Verdict.DOUBT for it in self.findings
        )
