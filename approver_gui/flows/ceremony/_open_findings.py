# SPDX-License-Identifier: Apache-2.0
"""Which findings and notes on returned files still hold.

A problem ends only with its own cause. Signs of tampering, and files that may be rejections, do
not end because approvals arrive.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence

from approver_gui.flows.ceremony._reply_notes import (
    NoteCause,
    ReplyNote,
    about_file,
    is_file_name,
)
from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.flows.ceremony.request_groups import RequestGroup
from approver_gui.flows.ceremony.request_replies import ReplyState
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import ServiceToken
from approver_gui.tokens.approval_count import FileFinding
from approver_gui.tokens.rejection import RejectionFile

_VERIFIED = ("M1", "M10", "M16", "M17", "M18", "M24", "M25")
"""The checks that apply only to a valid signature on the token."""


def token_signers(ceremony: Ceremony) -> set[str]:
    """Return the lower-case names of those who signed the token, even if it does not count."""
    findings = ceremony.tally.findings
    return {it.username.lower() for it in findings if it.username and it.check_id in _VERIFIED}


def open_findings(ceremony: Ceremony, notes: Iterable[ReplyNote]) -> list[FileFinding]:
    """Return the warnings and stops that still hold, unless a note or rejection has them."""
    findings = [it for it in ceremony.tally.findings if it.verdict is not Verdict.GOOD]
    if not ceremony.is_live:
        findings = [it for it in findings if it.check_id in ("M4", "M23", "M25", "M29")]
    if not findings:
        return []
    replies = _ReceivedReplies(ceremony, [*notes])
    return [finding for finding in findings if not replies.is_settled(finding)]


class _ReceivedReplies:
    """An index of a ceremony's files, of which there can be thousands."""

    def __init__(self, ceremony: Ceremony, notes: Sequence[ReplyNote]) -> None:
        self._ceremony = ceremony
        self._is_complete = ceremony.tally.is_complete
        self._signers = token_signers(ceremony)
        self._counted = {vote.voter.name for vote in ceremony.tally.votes}
        self._late = {it.file for it in notes if it.cause is NoteCause.EARLIER_TOKEN}
        self._unsigned = {it.file for it in notes if it.cause is NoteCause.UNSIGNED}
        self._tokens: dict[str, list[ServiceToken]] = {}
        self._readable = {name for name, _file in (*ceremony.sheet_files, *ceremony.rejections)}
        self._readable |= {it.file for it in notes if it.cause is NoteCause.EARLIER_REJECTION}
        self._signed_sheets = {name for name, file in ceremony.sheet_files if file.signatures}
        self._unanswered: set[str] = set()  # the files since the last signed token
        for name, content in ceremony.files:
            self._unanswered.add(name)
            if isinstance(content, ServiceToken):
                self._tokens.setdefault(name, []).append(content)
                self._readable.add(name)
                if content.approvals and content.digest == ceremony.token.digest:
                    self._unanswered.clear()
            elif name in self._tokens:
                self._readable.discard(name)

    def is_settled(self, finding: FileFinding) -> bool:
        """Return whether a finding's cause has ended, or is reported in another way."""
        ceremony = self._ceremony
        file = finding.file or ""
        name = (finding.username or "").lower()
        is_complete = self._is_complete
        match finding.check_id:
            case "M3":
                is_settled = self._is_unsigned_settled(
                    file, is_followed=file not in self._unanswered
                )
            case "M4":
                is_read = is_file_name(file) and file in self._readable
                is_settled = is_read or _has_sender_approved(file, ceremony)
            case "M5":
                is_settled = all(
                    self._is_corrected(file, token) for token in self._tokens[file]
                )
            case "M10":
                is_settled = name in self._counted
            case "M11":
                is_settled = str(dict(finding.words.values)["holder"]).lower() in self._signers
            case "M12":
                is_settled = name in self._signers or file in self._late
            case "M13" | "M14":
                is_settled = name in self._signers
            case "M22":
                is_settled = file in self._late or _has_sender_approved(file, ceremony)
            case "M26":
                is_followed = ceremony.sheet_files[-1][0] in self._signed_sheets
                is_settled = file not in self._signed_sheets and self._is_unsigned_settled(
                    file, is_followed=is_followed
                )
            case "M28":
                rejections = ceremony.verified_rejections
                is_settled = any(it.rejection.username.lower() == name for it in rejections)
            case "M30":
                is_settled = is_complete
            case _:
                is_settled = False
        return is_settled

    def _is_unsigned_settled(self, file: str, *, is_followed: bool) -> bool:
        """Return whether an unsigned file no longer matters.

        Another person's approval settles only the coordinator's own copy in a folder.
        """
        if self._is_complete or _has_sender_approved(file, self._ceremony):
            return True
        return is_followed and file not in self._unsigned

    def _is_corrected(self, file: str, token: ServiceToken) -> bool:
        """Return whether another token's signers have signed this one. An altered one stays."""
        own = self._ceremony.token
        matches = (token.digest == own.digest, token.approval_data == own.approval_data)
        if any(matches):
            return all(matches)
        if not token.approvals:
            return self._is_complete
        names = {approval.username.lower() for approval in token.approvals}
        return file in self._late or names <= self._signers


def _named_sender(file: str, users: Collection[str]) -> str:
    """Return the last of the lower-case user names in a file's name, or "" if it has none."""
    return next((word for word in reversed(re.split(r"\W", file.lower())) if word in users), "")


def _has_sender_approved(file: str, ceremony: Ceremony) -> bool:
    """Return whether a file is named as the approval of a user whose approval now counts."""
    file = file.lower()
    names = {vote.voter.name for vote in ceremony.tally.votes}
    if ".sheet." in file:
        names &= ceremony.tally.sheet.names
    words = re.split(r"\W", file)
    sender = _named_sender(file, {seat.voter.name for seat in ceremony.seats})
    return sender in names and not {"sig", "signed", "signature"}.isdisjoint(words)


def still_unread(
    earlier: Ceremony, later: Sequence[Ceremony], notes: Sequence[ReplyNote]
) -> Iterator[ReplyNote]:
    """Yield notes on a replaced token's unreadable files, unless they were added again."""
    for finding in open_findings(earlier, notes):
        if finding.check_id != "M4" or not (file := finding.file):
            continue
        names = {
            name for it in later for name, _ in (*it.files, *it.sheet_files, *it.rejections)
        }
        names.update(note.file for note in notes if note.cause is not NoteCause.UNSIGNED)
        is_added_again = is_file_name(file) and file in names
        if not is_added_again and not any(_has_sender_approved(file, it) for it in later):
            yield ReplyNote(file, NoteCause.UNREAD, about_file(file, finding.words))


def carried_over(
    notes: Sequence[ReplyNote], earlier: Iterable[Ceremony]
) -> Sequence[ReplyNote]:
    """Return the notes on an operation, updated with the replies to its earlier tokens."""
    for ceremony in earlier:
        signers = token_signers(ceremony)
        kept = [
            note
            for note in notes
            if note.signer not in signers
            or note.operation_id != ceremony.operation_id
            or note.token_number >= ceremony.token_number
        ]
        rejections = dict(ceremony.rejections)
        for finding in ceremony.tally.findings:
            if finding.check_id == "M29" and (file := finding.file):
                cause = NoteCause.UNVERIFIED_REJECTION
                words = about_file(file, finding.words)
                kept.append(ReplyNote(file, cause, words, rejection=rejections[file]))
        notes = kept
    return notes


def without_accepted(
    notes: Sequence[ReplyNote], groups: Iterable[RequestGroup]
) -> list[ReplyNote]:
    """Remove the notes on faulty acceptances whose senders have a verified one."""
    replies = {
        stored.request.digest: {row.voter.name: row.state for row in status.reviewers}
        for group in groups
        for stored, status in zip(group.requests, group.statuses, strict=True)
    }

    def holds(note: ReplyNote) -> bool:
        states = replies.get(note.request)
        verified = (ReplyState.ACCEPTED, ReplyState.NOT_COUNTED)
        return not states or states.get(_named_sender(note.file, states)) not in verified

    return [*filter(holds, notes)]


def open_notes(
    notes: Iterable[ReplyNote],
    live: Sequence[Ceremony],
    rejections: Iterable[RejectionFile],
    *,
    is_in_review: bool = False,
    is_complete: bool = False,
) -> list[ReplyNote]:
    """Return those of an operation's notes that still hold. ``rejections`` are verified."""
    verified = {(it.rejection.token, it.rejection.at, it.rejection.reason) for it in rejections}

    def holds(note: ReplyNote) -> bool:
        if note.cause is NoteCause.UNSIGNED:
            return False
        own = [ceremony for ceremony in live if ceremony.operation_id == note.operation_id]
        if note.cause is NoteCause.UNREAD:
            return True
        if note.rejection:
            rejection = note.rejection.rejection
            return (rejection.token, rejection.at, rejection.reason) not in verified
        if note.signer and all(note.signer in token_signers(ceremony) for ceremony in own):
            return False
        if note.cause is NoteCause.EARLIER_TOKEN:
            return True
        is_current = is_in_review or any(ceremony.id in note.live_ids for ceremony in live)
        return is_current and not _is_note_settled(note, live, is_complete=is_complete)

    return [*filter(holds, notes)]


def _is_note_settled(note: ReplyNote, live: Sequence[Ceremony], *, is_complete: bool) -> bool:
    if note.cause is NoteCause.EARLIER_REJECTION:  # The rejected operation shows it.
        shown = {note.operation_id, *(ceremony.operation_id for ceremony in live)}
        return not shown.isdisjoint(note.rejected_ids)
    if note.cause is NoteCause.WRONG_FILE:
        return is_complete
    if note.signatures and note.signatures <= _signatures_in(live):
        return True  # Its key has been added, so the count explains it.
    return bool(live) and all(_has_sender_approved(note.file, it) for it in live)


def _signatures_in(ceremonies: Iterable[Ceremony]) -> set[bytes]:
    files = (content for ceremony in ceremonies for _name, content in ceremony.files)
    tokens = (content for content in files if isinstance(content, ServiceToken))
    return {approval.signature for token in tokens for approval in token.approvals}
