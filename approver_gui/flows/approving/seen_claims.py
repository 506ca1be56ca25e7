# SPDX-License-Identifier: Apache-2.0
"""The colleagues' rejections and the withdrawals that this computer has seen.

An approver can verify neither, so they only add caution. Anyone can write such files, so the
journal takes only a limited number. None is ever removed to make room: the others are kept in
memory, and shown in the same way.
"""

from collections import Counter
from collections.abc import Collection
from contextlib import suppress
from datetime import date

from approver_gui.journal import Entry, JournalEvent
from approver_gui.parsing.text import moment
from approver_gui.text import say
from approver_gui.tokens.content import RejectionScope
from approver_gui.tokens.rejection import Rejection

MAX_FOR_FILE, MAX_A_DAY = 5, 200
NOT_RECORDED = say(
    "There are more rejections or withdrawals than this computer records: five for each file,"
    " and 200 a day. Note the others now, because they may not be shown without their drive."
)


class SeenClaims:
    """A part of the journal's summary. Another thread may add to it at any time."""

    EVENTS = JournalEvent.REJECTION_SEEN, JournalEvent.WITHDRAWAL_SEEN

    def __init__(self) -> None:
        self.rejections: dict[Rejection, Entry] = {}
        self.withdrawn: set[str] = set()  # the digests of requests and tokens
        self.unrecorded: set[Rejection | str] = set()  # those that are only in memory
        self._by_digest: dict[str, tuple[Rejection, ...]] = {}  # of any kind that names a file
        self._daily = Counter[tuple[str, date]]()

    def add(self, entry: Entry, *, is_recorded: bool = True) -> None:
        digests = entry.texts("digests")
        claims: Collection[Rejection | str] = digests
        if entry.event == JournalEvent.WITHDRAWAL_SEEN:
            self.withdrawn.update(digests)
        else:
            claims = self._add_rejection(entry)
        if is_recorded:
            self._daily[entry.event, entry.at.date()] += 1
            self.unrecorded.difference_update(claims)
        else:
            self.unrecorded.update(claims)

    def _add_rejection(self, entry: Entry) -> list[Rejection]:
        with suppress(ValueError, OverflowError):
            token = bytes.fromhex(entry.text("token"))
            at = moment(entry.text("rejected_at"))
            claim = Rejection(token, entry.text("username"), entry.text("reason"), at)
            self.rejections[claim] = entry
            scope = _scope_of(entry)
            for digest in {token.hex(), scope.content, *scope.digests} - {""}:
                self._by_digest[digest] = (*self._by_digest.get(digest, ()), claim)
            return [claim]
        return []

    def has_room_for(self, entry: Entry) -> bool:
        """Return whether an entry is within the limits."""
        same = self.rejections_of(_scope_of(entry), [entry.text("token")])
        recorded = [claim for claim in same if claim not in self.unrecorded]
        return (
            len(recorded) < MAX_FOR_FILE
            and self._daily[entry.event, entry.at.date()] < MAX_A_DAY
        )

    def rejections_of(
        self, scope: RejectionScope, digests: Collection[str] = ()
    ) -> list[Rejection]:
        """Return the rejections in a scope, and those of these requests and tokens."""
        keys = (*digests, scope.content, *sorted(scope.digests))
        claims = dict.fromkeys(it for key in keys for it in self._by_digest.get(key, ()))
        return [
            claim
            for claim in claims
            if claim.token.hex() in digests or scope.overlaps(_scope_of(self.rejections[claim]))
        ]


def _scope_of(entry: Entry) -> RejectionScope:
    return RejectionScope.from_facts(entry.text("content"), entry.texts("scope"))
