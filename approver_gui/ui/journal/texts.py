# SPDX-License-Identifier: Apache-2.0
"""Display text for journal events, their facts and the hash chain's status."""

import re
from collections.abc import Mapping
from datetime import datetime

from approver_gui.flows.journal_terms import LABELS, VALUES, VERDICTS, event_sentence
from approver_gui.journal import Entry, Fact, JournalSummary
from approver_gui.payloads.history.comparing import fact_name
from approver_gui.text import SHOWN_WORDS, local_time, to_pgp_words
from approver_gui.ui.controls.theme import tr, translate

# --- Facts ---

_TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z")


def label_of(name: str) -> str:
    return translate(LABELS[name]) if name in LABELS else name.replace("_", " ")


def values_of(name: str, fact: Fact) -> tuple[str, ...]:
    """Return the display values of a journal fact. External text is untrusted."""
    match fact:
        case bool():
            return (tr("yes") if fact else tr("no"),)
        case tuple():
            return tuple(_value(name, value) for value in fact)
        case _:
            return (_value(name, str(fact)),)


def _value(name: str, value: str) -> str:
    known = VALUES.get(name, {}).get(value)
    if known:
        return translate(known)
    if _TIME.fullmatch(value):
        return local_time(datetime.fromisoformat(value))
    if name == "findings":  # such as "T6 doubt"
        parts = value.split(" ")
        return " ".join(
            translate(VERDICTS[part]) if part in VERDICTS else part for part in parts
        )
    if name == "payload_facts":
        called, _, rest = value.partition("=")
        return f"{translate(fact_name(called))}: {rest}"
    if name == "why":  # an error title, sometimes followed by details
        title, mark, rest = value.partition(": ")
        return f"{tr(title)}{mark}{rest}"
    return value


# --- Events ---

_ORDER = (
    *("question", "operation", "words", "approvers"),
    *("reason", "requester_reason", "why", "overrule", "acknowledgement"),
    *("service", "hsm_key", "requester", "issued_at"),
    *("key", "username", "role"),
)
"""The facts that are shown first, most informative first."""
_LAST = (
    *("digests", "findings", "fingerprint", "work", "token", "sheet"),
    *("approval_sha256", "payload_digest", "sha256"),
)
_DIGEST_DIGITS = 64
_DOT = " \u00b7 "


def event_text(event: str) -> str:
    known = event_sentence(event)
    return translate(known) if known else event.replace("_", " ")


def facts_text(facts: Mapping[str, Fact], separator: str = " ") -> str:
    """Format an entry's facts on one line, with digests shortened."""
    return ", ".join(
        f"{label_of(name)}{separator}{' '.join(map(_short, values_of(name, fact)))}"
        for name, fact in _in_order(facts)
    )


def entry_text(entry: Entry) -> str:
    """Format an entry with one fact per line and comparison words for its digests."""
    lines = [f"{local_time(entry.at)}{_DOT}{event_text(entry.event)}"]
    for name, fact in _in_order(entry.facts):
        for value in values_of(name, fact):
            lines.append(f"{label_of(name)}: {value}")
            if name == "digests" and _is_digest(value):
                pgp_words = to_pgp_words(bytes.fromhex(value))[:SHOWN_WORDS]
                lines.append(f"    {_DOT.join(pgp_words)}")
    return "\n".join(lines)


def _in_order(facts: Mapping[str, Fact]) -> list[tuple[str, Fact]]:
    def rank(fact: tuple[str, Fact]) -> int:
        name = fact[0]
        if name in _ORDER:
            return _ORDER.index(name) - len(_ORDER)
        return _LAST.index(name) + 1 if name in _LAST else 0

    return sorted((fact for fact in facts.items() if fact[1] not in {"", ()}), key=rank)


def _is_digest(value: str) -> bool:
    return len(value) == _DIGEST_DIGITS and not value.strip("0123456789abcdef")


def _short(value: str) -> str:
    return f"{value[:4]} {value[4:8]}..." if _is_digest(value) else value


# --- Hash chain ---


def chain_message(found: JournalSummary) -> str:
    if found.breaks:
        first = found.breaks[0]
        broken = tr("The hash chain is broken at line {line}: {words}")
        return broken.format(line=first.line, words=translate(first.message))
    lines = [tr("Journal verified: {count} entries.").format(count=found.count)]
    if found.last_seal:
        seal = bytes.fromhex(found.last_seal)
        spoken = " \u00b7 ".join(to_pgp_words(seal)[:SHOWN_WORDS])
        lines.append(tr("First words of the last seal: {words}").format(words=spoken))
        lines.append(
            tr(
                "Save these words elsewhere. They are the only way to detect a rewritten"
                " journal."
            )
        )
    if found.tears:
        torn = tr("Incomplete lines found and kept: {count}.")
        lines.append(torn.format(count=len(found.tears)))
    return "\n".join(lines)


def noted_text(entry: Entry | None) -> str:
    """Describe what a saved seal proves about a journal with an intact hash chain.

    ``entry`` is the entry with that seal, or None if there is none.
    """
    if entry is None:
        return tr(
            "No entry has the seal that you saved. The journal has since been rewritten or"
            " truncated, or this is a different journal."
        )
    message = tr(
        "The saved seal belongs to entry {number} ({when}). Up to that entry, the journal is"
        " unchanged since you saved the seal."
    )
    return message.format(number=entry.number, when=local_time(entry.at))
