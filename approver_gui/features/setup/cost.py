# SPDX-License-Identifier: Apache-2.0
"""Cost estimates for a cluster, and reminders that it is still running.

1. A cluster without HSMs costs nothing. Each HSM is charged for every hour that it exists.
2. AWS does not report when an HSM was created. The journal has that time for HSMs added on this
   computer. Other HSMs are counted from the cluster's creation, which may overestimate the cost
   but never underestimates it.
3. A partial hour counts as a full hour.
4. An embedded cluster costs nothing; the meter shows what a real one would cost.

Prices change and differ by region, so the amount is only an estimate of the AWS bill.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from decimal import ROUND_HALF_UP, Decimal, InvalidOperation
from enum import Enum

from approver_gui.cluster.port import AwsClusterState, ClusterDescription
from approver_gui.features.setup.cluster_actions import LISTED_BY
from approver_gui.journal import Entry, JournalEvent
from approver_gui.settings import HIGHEST_HSM_PRICE, Settings
from approver_gui.text import Sentence, say, utc

_HOUR = timedelta(hours=1)
_CENT = Decimal("0.01")
_SOURCE = say("AWS CloudHSM pricing page; check it for your region")


class StartTimeBasis(Enum):
    """The source of an HSM's start time."""

    JOURNAL = "journal"
    CLUSTER_CREATION = "cluster creation"


@dataclass(frozen=True, slots=True)
class Price:
    """The hourly price of an HSM, and the date (as text) when it was looked up."""

    per_hsm_hour: Decimal
    currency: str
    noted_on: str

    def message(self) -> Sentence:
        message = say("{price} {currency} per HSM-hour ({source}; as of {date})")
        return message.format(
            price=self.per_hsm_hour, currency=self.currency, source=_SOURCE, date=self.noted_on
        )


def parse_price(text: str) -> str:
    """Convert an entered price to the format used in the settings.

    Raises ValueError if the text is not a valid price.
    """
    try:
        value = Decimal(text.strip().replace(",", "."))
    except InvalidOperation:
        raise ValueError(text) from None
    if not (value.is_finite() and 0 <= value <= HIGHEST_HSM_PRICE):
        raise ValueError(text)
    return f"{abs(value).quantize(Decimal('0.0001')).normalize():f}"  # abs() turns -0 into 0


def price_of(settings: Settings) -> Price:
    price = Decimal(settings.hsm_hour_price)
    return Price(price, settings.price_currency, settings.price_noted_on)


@dataclass(frozen=True, slots=True)
class HsmSpan:
    """The period during which an HSM existed. ``until`` is None if it still exists."""

    hsm_id: str
    since: datetime
    until: datetime | None
    basis: StartTimeBasis

    def hours(self, now: datetime) -> int:
        """Return the hours used, rounded up, or 0 if ``now`` is before the start."""
        passed = max(timedelta(), (self.until or now) - self.since)
        return -(-passed // _HOUR)


@dataclass(frozen=True, slots=True)
class CostMeter:
    """The estimated cost of a cluster so far."""

    cluster_id: str
    spans: tuple[HsmSpan, ...]  # one for each known HSM, earliest first
    now: datetime
    price: Price
    is_complete: bool = True  # False if an HSM was omitted because its start is unknown
    is_known: bool = True  # False if it is unknown whether, or since when, an HSM runs

    @property
    def since(self) -> datetime | None:
        """The start time of the oldest running HSM, or None if none is running."""
        return min((span.since for span in self.spans if span.until is None), default=None)

    @property
    def running(self) -> int:
        return sum(span.until is None for span in self.spans)

    @property
    def hsm_hours(self) -> int:
        return sum(span.hours(self.now) for span in self.spans)

    @property
    def cost(self) -> Decimal:
        return _rounded(self.hsm_hours * self.price.per_hsm_hour)

    @property
    def per_day(self) -> Decimal:
        """The cost of one more day with the current HSMs."""
        return _rounded(24 * self.running * self.price.per_hsm_hour)

    def message(self) -> Sentence:
        message = _STOPPED if self.since is None else _RUNS
        if not self.is_known:
            message = _UNKNOWN
        return message.format(
            cluster=self.cluster_id,
            since=_to_the_minute(self.since or self.now),
            running=hsm_count_text(self.running),
            hours=say("{count} HSM-hours").format(count=self.hsm_hours),
            cost=self.cost,
            currency=self.price.currency,
            day=self.per_day,
        )

    def basis(self) -> Sentence:
        if not self.is_complete:
            message = _INCOMPLETE
        elif any(span.basis is StartTimeBasis.CLUSTER_CREATION for span in self.spans):
            message = _FROM_CREATION
        else:
            message = _FROM_JOURNAL
        return message.format(price=self.price.message())


def spans_of(
    cluster_id: str, described: ClusterDescription | None, entries: Iterable[Entry]
) -> tuple[tuple[HsmSpan, ...], bool]:
    """Return the lifetime of each HSM of a cluster, and whether the list is complete.

    If ``described`` is None, only the journal is used.
    """
    created, gone = _hsm_times(cluster_id, entries)
    existing = created.keys() - gone.keys()
    created_at = None
    if described:
        existing = {
            member.hsm_id
            for member in described.hsms
            if member.state != AwsClusterState.DELETED
        }
        created_at = described.created_at
    spans: list[HsmSpan] = []
    known = existing | created.keys() | gone.keys()
    for hsm in known:
        since = created.get(hsm, created_at)
        until = None if hsm in existing else gone.get(hsm)
        if since and (hsm in existing or until):  # otherwise the period is unknown
            basis = (
                StartTimeBasis.JOURNAL if hsm in created else StartTimeBasis.CLUSTER_CREATION
            )
            spans.append(HsmSpan(hsm, since, until, basis))
    in_order = sorted(spans, key=lambda span: (span.since, span.hsm_id))
    return tuple(in_order), len(spans) == len(known)


def read_meter(
    cluster_id: str,
    described: ClusterDescription | None,
    entries: Iterable[Entry],
    price: Price,
    now: datetime,
) -> CostMeter:
    entries = tuple(entries)
    spans, is_complete = spans_of(cluster_id, described, entries)
    is_known = described is not None or bool(spans) or not is_complete
    if described and any(hsm.state != AwsClusterState.DELETED for hsm in described.hsms):
        is_known = any(span.until is None for span in spans)
    elif described:  # AWS may not list a new HSM yet
        created, gone = _hsm_times(cluster_id, entries)
        is_known = all(hsm in gone or now >= at + LISTED_BY for hsm, at in created.items())
    return CostMeter(cluster_id, spans, now, price, is_complete, is_known)


@dataclass(frozen=True, slots=True)
class Reminder:
    """The time of the next cost reminder, and whether it is due."""

    at: datetime
    is_due: bool


def reminder(meter: CostMeter, every_h: int, seen_at: datetime | None) -> Reminder | None:
    """Return the next reminder after ``seen_at``, or None if no HSM is running."""
    if meter.since is None:
        return None
    at = max(meter.since, seen_at or meter.since) + timedelta(hours=every_h)
    return Reminder(at, is_due=at <= meter.now)


def reminder_message(meter: CostMeter) -> Sentence:
    message = say("{meter} Delete the cluster if you no longer need it.")
    return message.format(meter=meter.message())


def hsm_count_text(count: int) -> Sentence:
    return say("1 HSM") if count == 1 else say("{count} HSMs").format(count=count)


def _to_the_minute(moment: datetime) -> str:
    return f"{utc(moment)[:16].replace('T', ' ')} UTC"


def _hsm_times(
    cluster_id: str, entries: Iterable[Entry]
) -> tuple[Mapping[str, datetime], Mapping[str, datetime]]:
    """Return the first creation time and the last deletion time of each HSM."""
    own = [
        entry for entry in entries if entry.text("cluster") == cluster_id and entry.text("hsm")
    ]
    created = {
        entry.text("hsm"): entry.at
        for entry in reversed(own)
        if entry.event == JournalEvent.HSM_CREATED
    }
    gone = {
        entry.text("hsm"): entry.at for entry in own if entry.event == JournalEvent.HSM_DELETED
    }
    return created, gone


def _rounded(amount: Decimal) -> Decimal:
    return amount.quantize(_CENT, ROUND_HALF_UP)


_RUNS = say(
    "{cluster} has been running since {since} and now has {running}. Usage so far is"
    " {hours}, which costs about {cost} {currency}. Each day costs {day} {currency}."
)
_UNKNOWN = say(
    "The cost of {cluster} is unknown, because AWS was not queried or did not report a start"
    " time. You are charged for each HSM for as long as it exists."
)
_STOPPED = say(
    "{cluster} has no HSMs and incurs no further charges. It cost about {cost} {currency}"
    " ({hours})."
)
_FROM_JOURNAL = say(
    "Calculated from the times in the journal. A partial hour counts as a full hour. {price}."
)
_FROM_CREATION = say(
    "AWS does not report when an HSM was created. HSMs that are not in the journal are counted"
    " from the cluster's creation. A partial hour counts as a full hour. {price}."
)
_INCOMPLETE = say(
    "The estimate is incomplete: it omits HSMs that were added or deleted elsewhere. A partial"
    " hour counts as a full hour. {price}."
)
