# SPDX-License-Identifier: Apache-2.0
"""Matching of HSM audit log events with journal entries.

1. Each journal entry implies a set of required and optional events in the audit log (see
   ``traces``).

2. Events are stored in columns, because a year's log can contain a million of them.

3. The clock offset is the time difference on which most actions agree. If several differences
   are almost equally good, the smallest is used, because clocks are usually correct.

4. An event matches an expected event if the topic, the user or key, and the outcome are the
   same and the times fit. As many pairs as possible are formed, starting with the interval that
   ends first. A pair is ambiguous if either side could have been paired differently.

5. AWS does not document the quorum events. If a log never uses the assumed name of one, each
   such expected event can account for one event with an unknown name at the same time. These
   pairs are "not matched": they are neither a confirmation nor a discrepancy.
"""

from array import array
from bisect import bisect_left, bisect_right
from collections import OrderedDict, defaultdict
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from enum import Enum
from heapq import heappop, heappush
from math import inf
from sys import intern

from approver_gui.errors import FileAccessError
from approver_gui.features.evidence.audit_log import OPCODES, AuditEvent
from approver_gui.journal import Entry, JournalEvent, Task, TaskOutcome, task_event, task_of
from approver_gui.text import say

# --- Comparing two clocks, in microseconds since 1970 UTC ---

SECOND_US = 1_000_000
MAX_OFFSET_US = 26 * 3600 * SECOND_US
"""The largest clock offset considered: one day plus a time zone error."""
MIN_AGREEING = 2
_NEARLY = 0.9
_MAX_SPANS = 200
_MAX_MOMENTS = 500

Span = tuple[int, int, int]
"""A time interval: start, end and the index of the expected event."""
type Moment = tuple[int, int]
"""A point in time and the index of the logged event."""


@dataclass(frozen=True, slots=True)
class EstimatedOffset:
    """The estimated offset of the audit log's clock from the journal's clock."""

    us: int  # microseconds; negative if the log is behind, 0 if unknown
    agreeing: int
    compared: int

    @property
    def is_known(self) -> bool:
        """Whether enough actions agree on the clock offset for it to be reliable.

        A single match could be a coincidence.
        """
        return self.agreeing >= MIN_AGREEING


@dataclass(frozen=True, slots=True)
class TimePair:
    """An expected event's time span and the logged time that was matched with it."""

    span: int  # ``span`` and ``moment`` are the indexes stored in the matched tuples
    moment: int
    is_ambiguous: bool  # whether either could have been paired with another


def estimate[K: Hashable](
    spans: Mapping[K, Sequence[Span]], moments: Mapping[K, Sequence[Moment]], tolerance_us: int
) -> EstimatedOffset:
    """Estimate the clock offset. Differences within the tolerance count as agreeing."""
    differences, compared = _differences(spans, moments)
    counts: dict[int, int] = defaultdict(int)
    candidates: list[tuple[int, int]] = []
    first = 0
    for last, (difference, span) in enumerate(differences):
        counts[span] += 1
        while difference - differences[first][0] > tolerance_us:
            left = differences[first][1]
            counts[left] -= 1
            if not counts[left]:
                del counts[left]
            first += 1
        candidates.append((len(counts), differences[(first + last) // 2][0]))
    best = max((agreeing for agreeing, _ in candidates), default=0)
    if best < MIN_AGREEING:
        return EstimatedOffset(0, best, compared)
    good = [candidate for candidate in candidates if candidate[0] >= best * _NEARLY]
    agreeing, us = min(
        good,
        key=lambda candidate: (
            abs(candidate[1]) // tolerance_us,
            -candidate[0],
            abs(candidate[1]),
        ),
    )
    return EstimatedOffset(us, agreeing, compared)


def pairs(
    spans: Sequence[Span], moments: Sequence[Moment], offset_us: int, tolerance_us: int
) -> list[TimePair]:
    """Pair the time spans of expected events with the times of logged events.

    All of the events must have the same event key, and ``moments`` (the logged times) must be
    sorted. The clock offset is subtracted from each logged time, which may then be outside its
    span by up to the tolerance.
    """
    opening = sorted(
        (begin - tolerance_us, end + tolerance_us, place) for begin, end, place in spans
    )
    begins = [begin for begin, _, _ in opening]
    ends = sorted(end for _, end, _ in opening)
    times = [at - offset_us for at, _ in moments]
    matched: list[TimePair] = []
    waiting: list[Span] = []
    following = 0
    for now, (_, moment) in zip(times, moments, strict=True):
        while following < len(opening) and opening[following][0] <= now:
            begin, end, place = opening[following]
            heappush(waiting, (end, begin, place))
            following += 1
        while waiting and waiting[0][0] < now:
            heappop(waiting)
        if waiting:
            end, begin, place = heappop(waiting)
            rivals = bisect_right(begins, now) - bisect_left(ends, now)
            others = bisect_right(times, end) - bisect_left(times, begin)
            matched.append(TimePair(place, moment, is_ambiguous=rivals > 1 or others > 1))
    return matched


def _differences[K: Hashable](
    spans: Mapping[K, Sequence[Span]], moments: Mapping[K, Sequence[Moment]]
) -> tuple[list[tuple[int, int]], int]:
    """Return the sorted candidate clock offsets and the number of spans compared.

    Each offset is paired with the index of its span.
    """
    known = [(key, end) for key, some in spans.items() if key in moments for _, end, _ in some]
    step = len(known) // _MAX_SPANS + 1
    times = {key: [at for at, _ in moments[key]] for key, _ in known[::step]}
    differences = []
    compared = 0
    for number, (key, end) in enumerate(known[::step]):
        key_times = times[key]
        middle = bisect_left(key_times, end)
        near = key_times[max(0, middle - _MAX_MOMENTS) : middle + _MAX_MOMENTS]
        close = [at - end for at in near if abs(at - end) <= MAX_OFFSET_US]
        compared += bool(close)
        differences += [(difference, number) for difference in close]
    return sorted(differences), compared


# --- Events expected for a journal entry ---


class EventTopic(Enum):
    """The topic of an audit log event, with the opcodes that belong to it."""

    # faster than Enum's default hash; a log can have a million events
    __hash__ = object.__hash__

    OTHER = ()
    LOGIN = ("CN_LOGIN",)
    LOGOUT = ("CN_LOGOUT",)
    SESSION_END = ("CN_CLOSE_SESSION", "CN_APP_FINALIZE")
    TOKEN = ("CN_GET_TOKEN",)
    APPROVAL = ("CN_APPROVE_TOKEN",)
    TOKENS_DELETED = ("CN_DELETE_TOKEN",)
    QUORUM_VALUE = ("CN_SET_M_VALUE",)
    USER_CREATED = ("CN_CREATE_USER", "CN_CREATE_CO")
    USER_DELETED = ("CN_DELETE_USER",)
    PASSWORD = ("CN_CHANGE_PSWD",)
    KEY_SHARED = ("CN_SHARE_OBJECT",)
    KEY_CHANGED = ("CN_MODIFY_OBJECT",)
    KEY_MADE = ("CN_GENERATE_KEY_PAIR",)
    KEY_SPREAD = ("CN_EXTRACT_MASKED_OBJECT_USER", "CN_INSERT_MASKED_OBJECT_USER")
    # The first events in the log of a cluster's first HSM. They need no login.
    START = ("CN_INIT_TOKEN", "CN_GEN_PSWD_ENC_KEY", "CN_CREATE_APPLIANCE_USER", "CN_INIT_DONE")

    def __init__(self, *opcodes: str) -> None:
        self.opcodes = opcodes


STARTING = frozenset(EventTopic.START.opcodes)
_ACTION_TOPICS = [topic for topic in EventTopic if topic is not EventTopic.START]
FAMILIES = {opcode: topic for topic in _ACTION_TOPICS for opcode in topic.opcodes}
"""The topic of each opcode that Approver GUI can cause. Others have no topic."""

_COMMANDS: Mapping[str, EventTopic] = {
    "create-user": EventTopic.USER_CREATED,
    "delete-user": EventTopic.USER_DELETED,
    "change-password": EventTopic.PASSWORD,
    "share-key": EventTopic.KEY_SHARED,
    "unshare-key": EventTopic.KEY_SHARED,
    "change-key-attribute": EventTopic.KEY_CHANGED,
    "set-quorum-value": EventTopic.QUORUM_VALUE,
    "make-key": EventTopic.KEY_MADE,
    Task.ACTIVATION: EventTopic.PASSWORD,
    Task.USER_LOCKING: EventTopic.PASSWORD,
    Task.PASSWORD_RESTORING: EventTopic.PASSWORD,
    Task.USER_CREATION: EventTopic.USER_CREATED,
    Task.QUORUM_SETTING: EventTopic.QUORUM_VALUE,
    Task.KEY_MAKING: EventTopic.KEY_MADE,
}
"""The event topic under which each operation or set-up task is logged."""
_FIRST_ADMIN = "admin"
"""The user whose first password activates a cluster."""
_ENDS: Mapping[str, tuple[bool | None, bool]] = {
    JournalEvent.EXECUTION_DONE: (True, True),
    JournalEvent.EXECUTION_UNPROVEN: (True, True),
    JournalEvent.EXECUTION_UNKNOWN: (None, True),
    JournalEvent.EXECUTION_REFUSED: (False, False),
    TaskOutcome.DONE: (True, True),
    TaskOutcome.UNKNOWN: (None, True),
    TaskOutcome.REFUSED: (False, False),
}
"""By outcome: whether the command succeeded, and whether it must have been logged."""
_BEFORE: Mapping[str, str] = {
    JournalEvent.LOGGED_IN: JournalEvent.LOGIN_TRIED,
    JournalEvent.LOGIN_REFUSED: JournalEvent.LOGIN_TRIED,
    JournalEvent.LOGGED_OUT: JournalEvent.LOGOUT_ASKED,
    JournalEvent.TOKEN_ISSUED: JournalEvent.TOKEN_ASKED,
    JournalEvent.TOKENS_DELETED: JournalEvent.DELETION_ASKED,
    JournalEvent.EXECUTION_DONE: JournalEvent.EXECUTION_BEGUN,
    JournalEvent.EXECUTION_UNPROVEN: JournalEvent.EXECUTION_BEGUN,
    JournalEvent.EXECUTION_UNKNOWN: JournalEvent.EXECUTION_BEGUN,
    JournalEvent.EXECUTION_REFUSED: JournalEvent.EXECUTION_BEGUN,
    **{
        task_event(task, end): task_event(task, TaskOutcome.BEGUN)
        for task in Task
        for end in TaskOutcome
    },
}
"""Maps the journal event for a response to the one recorded before the command."""
_MOST_REFERRED_TO = 10_000
type _Expected = Iterator[tuple[EventTopic, str, int, bool | None, bool]]
"""Expected events: topic, user, key, success, and whether logging is certain."""


@dataclass(frozen=True, slots=True)
class ExpectedEvents:
    """An event that the HSM's audit log must or may contain for one journal entry."""

    entry: int  # index of the journal entry
    family: EventTopic
    username: str  # the user named in the event, in lower case; empty if none
    key_handle: int  # 0 if the event names no private key
    is_success: bool | None
    is_sure: bool  # whether the event must be logged, so that its absence is significant
    # start of the interval in which it happened, by the journal's clock; timezone-aware
    begin: datetime
    end: datetime


class _Latest[K: Hashable](OrderedDict[K, Entry]):
    """A size-limited map that keeps only the latest journal entries.

    Older entries are dropped, because new entries never refer to them.
    """

    def __setitem__(self, key: K, entry: Entry) -> None:
        super().__setitem__(key, entry)
        if len(self) > _MOST_REFERRED_TO:
            self.popitem(last=False)


def traces(entries: Iterable[Entry]) -> Iterator[ExpectedEvents]:
    """Yield the audit log events expected for journal entries, given in order."""
    all_fixed = _Latest[str]()
    all_begun = _Latest[tuple[str, str]]()
    session_user = ""
    for place, entry in enumerate(entries):
        if entry.event == JournalEvent.OPERATION_FIXED:
            all_fixed[entry.seal[:12]] = entry
        ceremony = _text(entry, "ceremony")
        all_begun[entry.event, ceremony] = entry
        begun = all_begun.get((_BEFORE.get(entry.event, ""), ceremony), entry)
        if entry.event == JournalEvent.LOGGED_IN:
            session_user = _text(entry, "username")
        for left in _expected_for(entry, begun, all_fixed.get(ceremony), session_user):
            yield ExpectedEvents(place, *left, begun.at, entry.at)


def _expected_for(
    entry: Entry, begun: Entry, fixed: Entry | None, session_user: str
) -> _Expected:
    """Yield the events expected for one entry, using the entries that it refers to.

    ``session_user`` is the logged-in user.
    """
    # Set-up sessions run alongside the window's session, so their entries name the user.
    named = _text(entry, "username") or _text(begun, "username") or session_user
    requester = _text(fixed, "requester") if fixed else session_user
    match entry.event:
        case JournalEvent.LOGGED_IN:
            yield EventTopic.LOGIN, session_user, 0, True, True
        case JournalEvent.LOGIN_REFUSED:
            yield EventTopic.LOGIN, _text(entry, "username"), 0, False, False
        case JournalEvent.LOGGED_OUT:
            yield EventTopic.LOGOUT, named, 0, True, True
            yield EventTopic.SESSION_END, named, 0, True, False
        case JournalEvent.SESSION_CLOSED | JournalEvent.SESSION_LOST:
            yield EventTopic.SESSION_END, session_user, 0, True, False
        case JournalEvent.TOKEN_ISSUED:
            yield EventTopic.TOKEN, requester, 0, True, True
        case JournalEvent.TOKENS_DELETED:
            yield EventTopic.TOKENS_DELETED, named, 0, True, True
        case JournalEvent.REGISTRATION_ASKED:  # AWS does not document whether this is logged
            yield EventTopic.TOKEN, _text(entry, "username"), 0, True, False
        case (
            JournalEvent.EXECUTION_DONE
            | JournalEvent.EXECUTION_UNPROVEN
            | JournalEvent.EXECUTION_UNKNOWN
        ):
            for username in begun.texts("approvers"):
                yield EventTopic.APPROVAL, username.lower(), 0, True, False
        case _ if task := task_of(entry.event):
            yield from _expected_for_command(*task, entry, _text(entry, "by"))
        case _:
            pass
    if fixed:
        yield from _expected_for_command(fixed.text("operation"), entry.event, fixed, requester)


def _expected_for_command(command: str, end: str, about: Entry, by: str) -> _Expected:
    """Yield the events expected for a command with the given outcome.

    ``about`` is the entry that contains the command's arguments.
    """
    topic = _COMMANDS.get(command)
    how = _ENDS.get(end)
    if command == "remove-mfa" and how:
        # It sets a password, but AWS does not document whether that is logged.
        yield EventTopic.PASSWORD, _text(about, "username"), 0, how[0], False
    if topic is None or how is None:
        return
    match topic:
        case EventTopic.QUORUM_VALUE:
            yield topic, by, 0, *how
        case EventTopic.KEY_SHARED | EventTopic.KEY_CHANGED:
            yield topic, "", _number(about, "key"), *how
        case EventTopic.KEY_MADE:
            yield topic, "", 0, *how
            # cloudhsm-cli copies the public and the private key to any other HSMs.
            yield from ((EventTopic.KEY_SPREAD, "", 0, True, False) for _ in range(2))
            for _ in about.texts("share_with"):
                yield EventTopic.KEY_SHARED, "", _number(about, "key"), True, False
        case _:
            username = _text(about, "username")
            yield topic, _FIRST_ADMIN if command == Task.ACTIVATION else username, 0, *how


def _text(entry: Entry, name: str) -> str:
    return entry.text(name).lower()


def _number(entry: Entry, name: str) -> int:
    try:
        return int(_text(entry, name), 16)
    except ValueError:
        return 0


# --- Events and their matches ---

MICROSECOND = timedelta(microseconds=1)
NO_TIME = -1
"""The placeholder in a time column for a time that cannot be read."""
MAX_EVENTS = 1_000_000
"""The maximum number of events in a timeline, about ten million log lines."""
MAX_RAW_CHARACTERS = 1_000
"""The maximum length of an event's stored text. A typical event has about 400."""
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_SUCCESS = "SUCCESS"
_OF_KEYS = {EventTopic.KEY_SHARED, EventTopic.KEY_CHANGED}
_OF_NO_KEY = {EventTopic.KEY_MADE, EventTopic.KEY_SPREAD, EventTopic.START, EventTopic.OTHER}
_FIRST_EVENTS = 16
"""The number of initial events that can belong to the HSM's start-up.

The same opcodes later in the log would indicate an attack.
"""


class MatchKind(Enum):
    """The match status of one timeline row."""

    MATCHED = "matched"
    ONLY_HERE = "only in the journal"
    ONLY_THERE = "only in the HSM's log"
    NOT_LOGGED = "not logged by the HSM"
    NOT_COVERED = "the other side does not cover this time"
    STARTUP = "the HSM's own start"
    NOT_MATCHED = "not matched"


@dataclass(frozen=True, slots=True)
class EventKey:
    """The fields on which a logged event and an expected event must agree."""

    family: EventTopic
    username: str  # in lower case; empty if the topic has no user
    key_handle: int  # 0 if the topic has no key
    is_success: bool


@dataclass(slots=True)
class EventColumns:
    """Audit log events, stored as one array per field to save memory.

    Each event takes a few numbers and one text.
    """

    # ``stream_of`` and ``key_of`` contain indexes into ``streams`` and ``keys``.
    streams: list[str] = field(default_factory=list)
    keys: list[EventKey] = field(default_factory=list)
    stream_of: array[int] = field(default_factory=lambda: array("H"))
    key_of: array[int] = field(default_factory=lambda: array("q"))
    # microseconds since 1970 UTC by the HSM's clock, or NO_TIME
    times: array[int] = field(default_factory=lambda: array("q"))
    # each event's opcode and its original lines, truncated if too long
    opcodes: list[str] = field(default_factory=list)
    raw: list[str] = field(default_factory=list)
    _users: list[tuple[str, str]] = field(default_factory=list)  # for each of ``keys``
    _stream_places: dict[str, int] = field(default_factory=dict)
    _key_places: dict[tuple[object, str], int] = field(default_factory=dict)

    def __len__(self) -> int:
        return len(self.raw)

    def users_of(self, index: int) -> tuple[str, str]:
        """Return an event's ``username`` and ``by``."""
        return self._users[self.key_of[index]]

    def take(self, event: AuditEvent) -> None:
        """Append an event. Raises FileAccessError if there are too many."""
        if len(self.raw) == MAX_EVENTS:
            raise FileAccessError(
                say("The log is too long"),
                say("The log has more than {count} events.").format(count=MAX_EVENTS),
                say("Export a shorter period, or open fewer logs at once."),
            )
        stream = self._stream_places.setdefault(event.stream, len(self.streams))
        if stream == len(self.streams):
            self.streams.append(event.stream)
        is_success = event.response_code == 0 or event.response == _SUCCESS
        is_early = event.sequence is not None and event.sequence < _FIRST_EVENTS
        is_start = is_early and event.opcode in STARTING
        fields = (event.opcode, event.username, event.private_handle or 0, is_success, is_start)
        key = self._key_places.setdefault((fields, event.by), len(self.keys))
        if key == len(self.keys):
            self.keys.append(_key(*fields))
            self._users.append((event.username, event.by))
        self.stream_of.append(stream)
        self.key_of.append(key)
        self.times.append(NO_TIME if event.at is None else _microseconds(event.at))
        self.opcodes.append(intern(event.opcode))
        text = "\n".join(event.raw)
        is_long = len(text) > MAX_RAW_CHARACTERS
        self.raw.append(f"{text[:MAX_RAW_CHARACTERS]}..." if is_long else text)


@dataclass(frozen=True, slots=True)
class MatchedLog:
    """Audit log events and journal entries, merged in time order."""

    order: array[int]  # for each row, an event's index, or -1 minus an entry's index
    kinds: list[MatchKind]
    matches: array[int]  # for each event, the index of its journal entry, or -1
    is_ambiguous: bytearray  # for each event, whether another pairing would fit equally well
    offsets: tuple[EstimatedOffset, ...]


def match_events(
    log: EventColumns, entries: Iterable[Entry], tolerance: timedelta
) -> MatchedLog:
    """Match events with journal entries and sort them all by time."""
    times = array("q")
    tolerance_us = tolerance // MICROSECOND
    clusters: list[str] = []
    matcher = _Matcher(log, list(traces(_recording(entries, times, clusters))), tolerance_us)
    offsets = tuple(matcher.match(stream) for stream in range(len(log.streams)))
    begins = times[0] - tolerance_us if times else inf
    at = array("q")
    places = array("q")
    kinds = []
    last = [0] * len(offsets)
    for place, us in enumerate(log.times):
        stream = log.stream_of[place]
        if us != NO_TIME:  # an event without a time keeps its position in the log
            last[stream] = us - offsets[stream].us
        if matcher.matches[place] >= 0:
            is_known = log.keys[log.key_of[place]].family is not EventTopic.OTHER
            kind = MatchKind.MATCHED if is_known else MatchKind.NOT_MATCHED
        elif log.keys[log.key_of[place]].family is EventTopic.START:
            kind = MatchKind.STARTUP
        else:
            is_covered = last[stream] >= begins
            kind = MatchKind.ONLY_THERE if is_covered else MatchKind.NOT_COVERED
        at.append(last[stream])
        places.append(place)
        kinds.append(kind)
    matched = set(matcher.matches)
    missing = matcher.missing()
    # One journal serves all clusters, and a log's events do not name theirs.
    if logged := {clusters[place] for place in matched if place >= 0} - {""}:
        missing = {place for place in missing if clusters[place] in ("", *logged)}
    for place, us in enumerate(times):
        if place in missing:
            is_covered = any(begin <= us <= end for begin, end in matcher.covered)
            kind = MatchKind.ONLY_HERE if is_covered else MatchKind.NOT_COVERED
        elif place in matched:  # the entry is shown in its event's row
            continue
        else:
            kind = MatchKind.NOT_LOGGED
        at.append(us)
        places.append(-1 - place)
        kinds.append(kind)
    order = sorted(range(len(at)), key=at.__getitem__)
    return MatchedLog(
        order=array("q", (places[row] for row in order)),
        kinds=[kinds[row] for row in order],
        matches=matcher.matches,
        is_ambiguous=matcher.is_ambiguous,
        offsets=offsets,
    )


def _recording(
    entries: Iterable[Entry], times: array[int], clusters: list[str]
) -> Iterator[Entry]:
    """Yield the entries in a single pass, appending each one's time and cluster to a list."""
    for entry in entries:
        times.append(_microseconds(entry.at))
        clusters.append(intern(entry.text("cluster")))
        yield entry


def moment(us: int) -> datetime | None:
    """Convert a value from a time column to a datetime, or None if it has no time."""
    try:
        return None if us == NO_TIME else _EPOCH + us * MICROSECOND
    except OverflowError:  # the offset moved it outside the datetime range
        return None


class _Matcher:
    """A matcher that pairs expected events with logged ones, one stream at a time."""

    def __init__(
        self, log: EventColumns, wanted: Sequence[ExpectedEvents], tolerance_us: int
    ) -> None:
        self._log = log
        self._wanted = wanted
        self._tolerance_us = tolerance_us
        self._keys = list(map(_keys, wanted))
        self._unseen = _QUORUM_TOPICS - {key.family for key in log.keys}
        self._found: set[int] = set()  # expected events that were matched in any stream
        self.matches = array("q", [-1]) * len(log)
        self.is_ambiguous = bytearray(len(log))
        # the period that each stream covers, by the journal's clock
        self.covered: list[tuple[int, int]] = []

    def match(self, stream: int) -> EstimatedOffset:
        """Match one stream and return its clock offset."""
        times, moments = self._moments(stream)
        left = set(range(len(self._wanted)))
        sure = self._spans((at for at in left if self._wanted[at].is_sure), 0)
        offset = estimate(sure, moments, self._tolerance_us)
        for turn in range(_TURNS):
            for key, spans in self._spans(left, turn).items():
                free = [event for event in moments.get(key, ()) if self.matches[event[1]] < 0]
                for pair in pairs(spans, free, offset.us, self._tolerance_us):
                    left.remove(pair.span)
                    self._found.add(pair.span)
                    self.matches[pair.moment] = self._wanted[pair.span].entry
                    is_ambiguous = pair.is_ambiguous or turn == _TURNS - 1
                    self.is_ambiguous[pair.moment] = is_ambiguous
        self._pair_unnamed_logins(left, moments, offset.us)
        self._pair_unknown(left, moments.get(_UNKNOWN_EVENT, []), offset.us)
        if times:
            apart = self._tolerance_us
            self.covered.append(
                (min(times) - offset.us - apart, max(times) - offset.us + apart)
            )
        return offset

    def _pair_unnamed_logins(
        self, left: set[int], moments: Mapping[EventKey, list[Moment]], offset_us: int
    ) -> None:
        """Pair refused logins whose name the journal left out with anyone's failed logins."""
        spans = self._spans((at for at in left if self._keys[at][0] == _UNNAMED_LOGIN), 0)
        free = [
            event
            for key, events in moments.items()
            if key.family is EventTopic.LOGIN and not key.is_success
            for event in events
            if self.matches[event[1]] < 0
        ]
        for pair in pairs(spans[_UNNAMED_LOGIN], sorted(free), offset_us, self._tolerance_us):
            self.matches[pair.moment] = self._wanted[pair.span].entry
            self.is_ambiguous[pair.moment] = True

    def _pair_unknown(self, left: set[int], unknown: list[Moment], offset_us: int) -> None:
        """Pair expected quorum events with events of unknown names, required ones first."""
        for is_sure in (True, False):
            spans = [
                (_microseconds(expected.begin), _microseconds(expected.end), at)
                for at in (left if unknown else ())
                if (expected := self._wanted[at]).family in self._unseen
                and expected.is_sure is is_sure
            ]
            free = [event for event in unknown if self.matches[event[1]] < 0]
            for pair in pairs(spans, free, offset_us, self._tolerance_us):
                self._found.add(pair.span)
                self.matches[pair.moment] = self._wanted[pair.span].entry

    def missing(self) -> set[int]:
        """Return the indexes of entries for which a required event is missing."""
        wanted = enumerate(self._wanted)
        return {
            expected.entry
            for at, expected in wanted
            if expected.is_sure and at not in self._found
        }

    def _moments(self, stream: int) -> tuple[list[int], dict[EventKey, list[Moment]]]:
        """Return all times in a stream, and its events' times grouped by event key."""
        log = self._log
        times: list[int] = []
        by_key: dict[EventKey, list[Moment]] = defaultdict(list)
        for place, (at, us) in enumerate(zip(log.stream_of, log.times, strict=True)):
            if at == stream and us != NO_TIME:
                times.append(us)
                key = log.keys[log.key_of[place]]
                if key.family is not EventTopic.OTHER:
                    by_key[key].append((us, place))
                elif log.opcodes[place] not in _PUBLISHED:
                    by_key[_UNKNOWN_EVENT].append((us, place))
        for some in by_key.values():
            some.sort()
        return times, by_key

    def _spans(self, left: Iterable[int], turn: int) -> dict[EventKey, list[Span]]:
        spans: dict[EventKey, list[Span]] = defaultdict(list)
        for at in left:
            if key := self._keys[at][turn]:
                expected = self._wanted[at]
                spans[key].append(
                    (_microseconds(expected.begin), _microseconds(expected.end), at)
                )
        return spans


_TURNS = 3
_QUORUM_TOPICS = {
    EventTopic.TOKEN,
    EventTopic.APPROVAL,
    EventTopic.TOKENS_DELETED,
    EventTopic.QUORUM_VALUE,
}
_PUBLISHED = frozenset(OPCODES.values())
_UNNAMED_LOGIN = EventKey(EventTopic.LOGIN, "", 0, is_success=False)
_UNKNOWN_EVENT = EventKey(EventTopic.OTHER, "", 0, is_success=True)


def _keys(expected: ExpectedEvents) -> tuple[EventKey | None, ...]:
    """Return the event keys under which to look for an expected event, in order.

    1. The exact event key.
    2. The event key for a failed command, if the outcome is unknown.
    3. The event key without a user or key handle, in case the log omits them.
    """
    about = (expected.family, expected.username, expected.key_handle)
    is_success = expected.is_success is not False
    return (
        EventKey(*about, is_success),
        EventKey(*about, is_success=False) if expected.is_success is None else None,
        EventKey(expected.family, "", 0, is_success) if any(about[1:]) else None,
    )


def _key(
    opcode: str, username: str, key_handle: int, is_success: bool, is_start: bool
) -> EventKey:
    family = EventTopic.START if is_start else FAMILIES.get(opcode, EventTopic.OTHER)
    return EventKey(
        family,
        "" if family in _OF_KEYS | _OF_NO_KEY else username.lower(),
        key_handle if family in _OF_KEYS else 0,
        is_success,
    )


def _microseconds(moment: datetime) -> int:
    return (moment - _EPOCH) // MICROSECOND
