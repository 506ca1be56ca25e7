# SPDX-License-Identifier: Apache-2.0
"""The review of a transaction, and the code that the Bitcoin and Ethereum readers share."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal

from approver_gui.coins.networks import Asset, Network
from approver_gui.payloads.display import grouped_address
from approver_gui.payloads.preview import (
    MOST_NAMED,
    AddressUse,
    ComparableFacts,
    Coverage,
    Field,
    Payee,
    PayloadPreview,
    Payment,
    PreviewSection,
    TransactionFacts,
    Value,
    about_rows,
    summary_of,
)
from approver_gui.signing.checks import Finding, Verdict, stop, worst_verdict
from approver_gui.text import Sentence, grouped, say

_PREFIX = re.compile(r"0x|(?:bc|tb|bcrt)1.|.")  # the part that all addresses of a form share
_END_CHARACTERS = 4
_MOST_ASSETS = 3  # in a headline


@dataclass(frozen=True, slots=True)
class Transfer:
    """A payment to an address."""

    address: str
    units: int
    asset: Asset
    other_fields: tuple[Field, ...] = field(default=(), repr=False, compare=False)


@dataclass(frozen=True, slots=True)
class TransactionReview:
    """A transaction's digests and effects, computed from the file, the key and the network."""

    digests: tuple[bytes, ...]  # one for each signature, and therefore for each token
    findings: tuple[Finding, ...]
    transfers: tuple[Transfer, ...]
    fee: int | None  # for Ethereum, the maximum; None for typed data
    change: int  # the satoshis that return to the same wallet
    preview: PayloadPreview = field(repr=False)
    fee_rate: Decimal | None = (
        None  # in sat/vB, if a Bitcoin transaction's size can be estimated
    )

    @property
    def verdict(self) -> Verdict:
        return worst_verdict(self.findings)


def address_ends(address: str) -> str:
    """Return the first and last four characters of an address, in lower case.

    These are the characters that people usually compare. The address's prefix is skipped.
    """
    body = _PREFIX.sub("", address.lower(), count=1)
    return f"{body[:_END_CHARACTERS]} {body[-_END_CHARACTERS:]}"


class ReviewBuilder:
    """Collects the results of the Bitcoin or Ethereum reader, and builds the review.

    Attributes:
        headline: The main effect. By default, the transfers are summarised.
        facts: The labelled values for the first screen, after the headline.
        familiar: Addresses that a payee must not imitate, such as the wallet's own.
        named: Addresses other than payees that gain rights or are called.
        exempt: Payees that are certainly the paying wallet itself.
    """

    def __init__(self, network: Network) -> None:
        self.network = network
        self.headline: Sentence | None = None
        self.findings: list[Finding] = []
        self.transfers: list[Transfer] = []
        self.facts: list[tuple[Sentence, Value]] = []
        self.sections: list[PreviewSection] = []
        self.familiar: list[str] = []
        self.named: list[str] = []
        self.exempt: set[str] = set()

    def build(
        self,
        kind: Sentence,
        digests: Sequence[bytes],
        detail: Sentence,
        *,
        fee: int | None = None,
        change: int = 0,
    ) -> TransactionReview:
        """Return the review. ``detail`` is shown next to the headline."""
        addresses = self._addresses()
        allowed = say("one signature") if len(digests) == 1 else say("{count} signatures")
        facts = (
            *self.facts,
            (say("Network"), self.network.label),
            (say("Your approval allows"), allowed.format(count=len(digests))),
        )
        label = say("Signature {number}")
        rows = tuple((label.format(number=n), d.hex()) for n, d in enumerate(digests, 1))
        preview = PayloadPreview(
            kind,
            self.summary(),
            (
                *self._transfer_table(),
                PreviewSection(say("Summary"), facts),
                *self.sections,
                PreviewSection(say("Digests"), rows),
            ),
            comparable_facts=ComparableFacts(TransactionFacts.KIND, self._totals_as_facts()),
            coverage=Coverage.COMPLETE,
            looks_like_payments=True,
            transaction=TransactionFacts(self.network.name, detail, facts, addresses),
        )
        findings = _capped((*self.findings, *self._look_alikes(addresses)))
        transfers = tuple(self.transfers)
        return TransactionReview(tuple(digests), findings, transfers, fee, change, preview)

    def _addresses(self) -> tuple[AddressUse, ...]:
        numbers: dict[str, list[int]] = {}
        for number, transfer in enumerate(self.transfers, 1):
            if transfer.address not in self.exempt:
                numbers.setdefault(transfer.address, []).append(number)
        paid = {transfer.address for transfer in self.transfers if transfer.units}
        return tuple(
            AddressUse(
                address, address_ends(address), tuple(numbers.get(address, ())), address in paid
            )
            for address in dict.fromkeys((*numbers, *self.named))
        )

    def _look_alikes(self, addresses: Sequence[AddressUse]) -> Iterator[Finding]:
        seen = {address_ends(address): address for address in reversed(self.familiar)}
        message = say(
            "The address {address} begins and ends like {other}, but it is a different address."
        )
        for use in addresses:
            if (other := seen.setdefault(use.ends, use.address)) != use.address:
                sentence = message.format(address=use.address, other=other)
                yield stop("X13", about_rows(sentence, say("Look-alike address"), use.payments))

    def _totals(self) -> dict[Asset, int]:
        totals: dict[Asset, int] = {}
        for transfer in self.transfers:
            totals[transfer.asset] = totals.get(transfer.asset, 0) + transfer.units
        return totals

    def _totals_as_facts(self) -> tuple[tuple[str, str], ...]:
        totals = self._totals().items()
        sums = ((f"sum:{asset.symbol}", f"{asset.value(units):,f}") for asset, units in totals)
        return (("payments", str(len(self.transfers))), *sums)

    def total(self) -> Sentence | tuple[Sentence, ...]:
        """Return the sum paid in each asset, or the number of assets if there are many."""
        totals = self._totals()
        if len(totals) > _MOST_ASSETS:
            return say("{count} different assets").format(count=len(totals))
        return tuple(asset.format(units) for asset, units in totals.items())

    def summary(self) -> Sentence:
        """Return the headline, or a summary of the transfers if none is set."""
        if self.headline:
            return self.headline
        total = self.total()
        if len(self.transfers) == 1:
            address = grouped_address(self.transfers[0].address)
            return say("Pay {amount} to {address}").format(amount=total, address=address)
        message = say("Pay {amount} in {count} payments")
        return message.format(amount=total, count=grouped(len(self.transfers)))

    def _transfer_table(self) -> Iterator[PreviewSection]:
        transfers = self.transfers
        if not transfers:
            return
        section = PreviewSection(
            say("Payments"),
            columns=(say("Address"), say("Amount")),
            lines=tuple((item.address, item.asset.format(item.units)) for item in transfers),
            whole_columns=2,
            payments=tuple(
                Payment(
                    number,
                    Payee("", item.address),
                    item.asset.value(item.units),
                    item.asset.symbol,
                )
                for number, item in enumerate(transfers, 1)
            ),
        )
        others = tuple(item.other_fields for item in transfers)
        yield replace(section, other_fields=others) if any(others) else section


def _capped(findings: Sequence[Finding]) -> tuple[Finding, ...]:
    """Return the first few findings of each kind, followed by a count of the others."""
    kinds: dict[tuple[str, str, str], list[Finding]] = {}
    for finding in findings:
        kind = finding.check_id, finding.mark, finding.words.template
        kinds.setdefault(kind, []).append(finding)
    more = say("More findings like these: {count}.")
    shown = list[Finding]()
    for group in kinds.values():
        shown += group[:MOST_NAMED]
        if hidden := [finding.words for finding in group[MOST_NAMED:]]:
            message = summary_of(more.format(count=len(hidden)), hidden)
            shown.append(replace(group[0], words=message))
    return tuple(shown)
