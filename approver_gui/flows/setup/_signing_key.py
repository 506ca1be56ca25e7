# SPDX-License-Identifier: Apache-2.0
"""A plan's signing key, according to the record of keys that the windows also use.

The set-up's journal entries add only the attributes that this record does not store.
"""

from collections.abc import Iterable
from dataclasses import replace

from approver_gui.flows.ceremony.operations import NewKeyConfig
from approver_gui.flows.cluster.cluster_state import number_in
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.flows.setup.facts import KEY_ACTS, KnownKey, known_key
from approver_gui.journal import Entry, Task, TaskOutcome, act_of


def checked_key(entries: Iterable[Entry], config: NewKeyConfig | None) -> KnownKey | None:
    """Return the key with the configured label that the set-up last generated or found."""
    own = list[Entry]()
    requested = ""  # the cluster may have given the key another label
    for entry in entries:
        if entry.act == act_of(Task.KEY_MAKING, TaskOutcome.BEGUN):
            requested = entry.text("label")
        if entry.act not in KEY_ACTS:
            continue
        is_generated = entry.act == act_of(Task.KEY_MAKING, TaskOutcome.DONE)
        labels = entry.text("label"), requested if is_generated else ""
        is_same = bool(own) and entry.text("key") == own[-1].text("key")
        if not config or config.label in labels or is_same:
            own.append(entry)
    return known_key(own)


def signing_key(
    checked: KnownKey | None, config: NewKeyConfig | None, known: KnownKeys
) -> KnownKey | None:
    """Return the key as this computer last saw it, or None if it is unknown or was deleted."""
    wanted = checked or config
    if wanted is None:
        return None
    number = number_in(checked.reference) if checked else None
    owned = [it for it in known.keys if wanted.owner in it.owners]
    matches = [it for it in owned if number_in(it.reference) == number]
    # A restore can give the same key a new reference.
    matches = matches or [it for it in owned if it.label == wanted.label]
    if len(matches) != 1:
        listed_at = known.covered_at(wanted.owner, None)
        is_gone = checked and checked.at and listed_at and listed_at > checked.at
        return None if is_gone else checked
    (record,) = matches
    reference = f"{int(record.reference, 16):#018x}"
    key = checked or KnownKey(record.label, reference, wanted.owner)
    changed = record.shared_with ^ {name.lower() for name in key.share_with}
    if not key.at or record.listed_at > key.at:
        key = replace(key, label=record.label, manage=record.manage, use=record.use)
    if number_in(record.reference) != number:
        key = replace(key, reference=reference, kind="")
    if checked and not changed:
        return key
    return replace(
        key,
        share_with=tuple(sorted(record.shared_with)),
        at=record.listed_at,
        is_listed=True,
        changed_shares=changed if checked else frozenset(),
    )
