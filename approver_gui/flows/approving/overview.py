# SPDX-License-Identifier: Apache-2.0
"""Summarises an operation at the top of the review page: a headline and a few details."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from textwrap import wrap

from approver_gui.flows.approving.draft_summary import summarise_draft
from approver_gui.flows.approving.draft_titles import (
    draft_title,
    is_named_after_title,
    payload_title,
)
from approver_gui.flows.approving.files.related_files import AttachedSheet
from approver_gui.payloads.display import CONTENT_NOT_SHOWN, grouped_account
from approver_gui.payloads.generic.plain_text import TEXT_SUMMARY
from approver_gui.payloads.payments import amounts
from approver_gui.payloads.payments.payment_checks import Sums, format_sums, sums_by_currency
from approver_gui.payloads.preview import (
    MAX_DRAWN_BYTES,
    Coverage,
    PayloadPreview,
    Value,
    shortened_value,
)
from approver_gui.text import Figures, Sentence, grouped, say, verbatim
from approver_gui.tokens.findings import LabelledValue
from approver_gui.tokens.operation_kinds import (
    KINDS,
    Summary,
)
from approver_gui.tokens.sheet import OperationRequest, PayloadFacts
from approver_gui.tokens.statements import requester_statements

_MOST_VALUES = 3
"""The maximum number of values per key fact, and of currencies in a headline."""
_VALUE = Sentence("{value}")
_PAIR = Sentence("{first} \u00b7 {second}")
_ARGUMENTS = {
    "username": say("User name"),
    "role": say("Role"),
    "attribute": say("Attribute"),
    "value": say("New value"),
    "target": say("Service"),
    "subject": say("Subject"),
    "sha256": say("SHA-256 fingerprint"),
    "expires": say("Expires"),
    "issuers": say("Issuers"),
    "reference": say("Reference"),
    "level": say("Enforcement level"),
}


@dataclass(frozen=True, slots=True)
class OperationOverview:
    """The summary of an operation. Render each sentence with ``translate``."""

    kicker: Sentence  # the action and the file name
    headline: Sentence  # the main fact, such as an amount, a subject or a user name
    detail: Sentence | None = None
    facts: tuple[LabelledValue, ...] = ()  # read from the payload, such as the paying account


def overview(attached_sheet: AttachedSheet) -> OperationOverview:
    """Summarise a sheet's operation and its payload."""
    sheet = attached_sheet.file.sheet
    preview = attached_sheet.preview
    if summary := KINDS[sheet.operation].summary:
        return _operation(summary, sheet, attached_sheet.sole_key_name)
    assert sheet.payload  # noqa: S101  the parser requires it
    kicker = say("Sign file \u00b7 {name}").format(name=sheet.payload.name)
    size = say("{count} bytes").format(count=grouped(sheet.payload.size))
    if preview is None:
        reason = say("The file is missing")
        if sheet.payload.size > MAX_DRAWN_BYTES:
            reason = say("Over 16 MiB, not sent with a token")
        if attached_sheet.seen in (PayloadFacts.OTHER, PayloadFacts.SAVED_AGAIN):
            reason = say("The supplied file does not match")
        if attached_sheet.seen.is_unverified:
            kicker = say("Sign a digest \u00b7 unverified name: {name}").format(
                name=sheet.payload.name
            )
            size = say("unverified size: {size}").format(size=size)
        elif isinstance(claimed := payload_title(sheet.payload.name), Sentence):
            kicker = claimed
        return OperationOverview(
            kicker, CONTENT_NOT_SHOWN, _PAIR.format(first=reason, second=size)
        )
    if sheet.is_transaction:
        return _transaction(preview, sheet.payload.name)
    return _file(attached_sheet, preview, sheet.payload.name, kicker, size)


def _file(
    attached: AttachedSheet,
    preview: PayloadPreview,
    name: str,
    kicker: Sentence,
    size: Sentence,
) -> OperationOverview:
    if preview.coverage is Coverage.NONE:
        return OperationOverview(
            kicker, CONTENT_NOT_SHOWN, _PAIR.format(first=preview.kind, second=size)
        )
    if preview.comparable_facts.payments:
        return _payments(attached, preview, name)
    document = _document(preview, kicker, size)
    if draft := summarise_draft(attached):
        subjects = (
            certificate.subject for certificate in preview.comparable_facts.certificates
        )
        facts = (*_fact(say("Subject"), subjects), *document.facts)
        # Another name is shown too, because the requester chose it.
        title = draft_title(preview) or kicker
        if not is_named_after_title(name, preview):
            title = _PAIR.format(first=title, second=name)
        return OperationOverview(title, draft.headline, draft.detail, facts)
    return document


def _transaction(preview: PayloadPreview, name: str) -> OperationOverview:
    kicker = say("Sign transaction \u00b7 {name}").format(name=name)
    if preview.transaction is None or preview.summary is None:
        return OperationOverview(kicker, say("The transaction cannot be verified"))
    values: dict[Sentence, list[Value]] = {}
    for label, value in preview.transaction.key_facts:
        values.setdefault(label, []).append(value)
    facts = tuple(LabelledValue(label, _first(items)) for label, items in values.items())
    return OperationOverview(kicker, preview.summary, preview.transaction.detail, facts)


def _document(preview: PayloadPreview, kicker: Sentence, size: Sentence) -> OperationOverview:
    facts = dict(preview.comparable_facts.facts)
    kind = _PAIR.format(first=preview.kind, second=size)
    if len(preview.comparable_facts.certificates) == 1 and facts.get("subject"):
        (certificate,) = preview.comparable_facts.certificates
        key_facts = (
            *_fact(say("Issuer"), [facts.get("issuer", "")]),
            *_fact(say("Subject Alternative Names"), certificate.names),
            *_fact(say("Validity (days)"), [facts.get("days", "")]),
        )
        subject = _VALUE.format(value=certificate.subject)
        return OperationOverview(kicker, subject, preview.summary, key_facts)
    issuer = tuple(_fact(say("Issuer"), [facts.get("issuer", "")]))
    if preview.summary is None:
        return OperationOverview(kicker, preview.kind, size, issuer)
    if preview.summary.template == TEXT_SUMMARY.template:
        start = say("Starts with: {words}").format(**dict(preview.summary.values))
        return OperationOverview(
            kicker, say("Text file"), _PAIR.format(first=size, second=start)
        )
    return OperationOverview(kicker, preview.summary, kind, issuer)


def _operation(summary: Summary, sheet: OperationRequest, key_name: str) -> OperationOverview:
    key = key_name or (sheet.key.reference if sheet.key else "")
    values = {**dict(sheet.arguments), "key": key}
    detail = summary.detail.format(**values) if summary.detail else None
    return OperationOverview(summary.kicker, summary.headline.format(**values), detail)


def operation_facts(attached_sheet: AttachedSheet) -> tuple[LabelledValue, ...]:
    """Return the effect and all arguments of an operation that has no payload."""
    sheet = attached_sheet.file.sheet
    if sheet.payload:
        return ()
    effect = next(
        (fact.values[0] for fact in requester_statements(sheet) if fact.label == say("effect")),
        KINDS[sheet.operation].effect,
    )
    facts: list[tuple[Sentence, Value | None]] = [(say("Effect"), effect)]
    for name, value in sheet.arguments:
        is_digest = name in ("sha256", "issuers")
        text = " ".join(wrap(value.replace(" ", ""), 4)) if is_digest else value
        facts.append((_ARGUMENTS.get(name, _VALUE.format(value=name)), text))
    if sheet.key:
        facts += (
            (
                say("Key reference"),
                None if attached_sheet.sole_key_name else sheet.key.reference,
            ),
            (say("Key label"), sheet.key.label),
        )
    return tuple(
        LabelledValue(label, (verbatim(value) if isinstance(value, str) else value,))
        for label, value in facts
        if value
    )


def _payments(attached: AttachedSheet, preview: PayloadPreview, name: str) -> OperationOverview:
    payments = preview.comparable_facts.payments
    is_debit = all(payment.is_debit for payment in payments)
    kicker = say("Sign payment file \u00b7 {name}")
    count = say("one payment") if len(payments) == 1 else say("{count} payments")
    if is_debit:
        kicker = say("Sign direct debit file \u00b7 {name}")
        count = say("one direct debit") if len(payments) == 1 else say("{count} direct debits")
    kicker = kicker.format(name=name)
    count = count.format(count=grouped(len(payments)))
    accounts = dict.fromkeys(payment.own_account for payment in payments)
    owner = dict(preview.comparable_facts.facts).get("who pays", "")
    facts = (
        *_fact(
            say("Creditor's account") if is_debit else say("Payer's account"),
            (owner, *map(grouped_account, accounts)),
        ),
        *_fact(say("Execution date"), (payment.due for payment in payments)),
    )
    sums = sums_by_currency(payments)
    has_negative = any(payment.amount and payment.amount < 0 for payment in payments)
    is_mixed = has_negative or any(payment.is_debit != is_debit for payment in payments)
    if not 0 < len(sums) <= _MOST_VALUES or is_mixed or preview.has_unread_payments:
        # A plain total would mislead, and the reader's summary explains why.
        return OperationOverview(kicker, preview.summary or count, preview.kind, facts)
    totals = (f"{currency} {amounts.shown(sums[currency])}".strip() for currency in sums)
    if change := _change_of_total(attached, sums):
        count = _PAIR.format(first=count, second=change)
    return OperationOverview(
        kicker, _VALUE.format(value=Figures(" + ".join(totals))), count, facts
    )


def _change_of_total(attached: AttachedSheet, sums: Sums) -> Sentence | None:
    """Compare the total with that of the last similar file.

    Returns None unless both files have one total, in the same currency.
    """
    last = attached.compared.last if attached.compared else None
    if last is None or len(sums) > 1:
        return None
    ((currency, total),) = sums.items()
    stored = {
        name: text for name, text in last.stored_facts.facts.items() if name.startswith("sum:")
    }
    before = amounts.amount(stored.get(f"sum:{currency}", "").replace(",", ""))
    if before is None or len(stored) > 1:
        return None
    difference = amounts.total((total, before.copy_negate()))
    message = say("same total as {name}")
    if difference > Decimal():
        message = say("{amount} more than {name}")
    elif difference:
        message = say("{amount} less than {name}")
    return message.format(amount=format_sums({"": difference.copy_abs()}), name=last.name)


def _fact(label: Sentence, values: Iterable[str]) -> Iterator[LabelledValue]:
    """Yield a label with the first few distinct values, or nothing if there are no values."""
    shown = _first([shortened_value(value) for value in dict.fromkeys(values) if value])
    if shown:
        yield LabelledValue(label, shown)


def _first(values: Sequence[Value]) -> tuple[Value, ...]:
    shown = tuple(values[:_MOST_VALUES])
    rest = len(values) - _MOST_VALUES
    return (*shown, say("and {count} more").format(count=rest)) if rest > 0 else shown
