# SPDX-License-Identifier: Apache-2.0
"""The roster's file in the coordinator's own folder: read, reviewed, kept whole or not at all.

1. A key that is new to its user is kept only when that user was named: see ``keys.roster``.
2. A file that changed since it was read is not overwritten.
3. The journal is written before the file and after it; if it cannot be, nothing is kept.
4. A roster from elsewhere is looked at first. When a key proved itself is known here or
   nowhere: no file is believed about that.
5. A policy gives way only to one that came from it. No roster can prove that no later one
   exists; only what the journal has seen can. A roster with an older policy was copied back,
   and is refused wherever one is used. One without a number, as earlier versions wrote it, goes
   on. Whoever sets the journal aside begins anew, and the journal says so.
"""

import os
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from hashlib import sha256
from pathlib import Path

from approver_gui.errors import ApproverError, KeyStoreError, RefusedError
from approver_gui.files import write_atomically
from approver_gui.flows.files import changing, read_file, write_and_record
from approver_gui.journal import Act, Fact, Journal
from approver_gui.keys.pem import MAX_PEM_BYTES, parse_public_pem
from approver_gui.keys.policy import PolicyStep, fault_of
from approver_gui.keys.roster import (
    MAX_FILE_BYTES,
    Changes,
    Roster,
    RosterError,
    RosterUser,
    accept,
    changes,
    dump,
    parse,
)
from approver_gui.signing import rsa_key
from approver_gui.text import Sentence, say
from approver_gui.tokens.policy import is_same_cluster, named
from approver_gui.tokens.sheet import SheetCluster
from approver_gui.tokens.voters import Policy

# --- Which policy of each cluster was seen last on this machine ---


@dataclass(frozen=True, slots=True)
class SeenPolicy:
    """A policy that was used here."""

    cluster: SheetCluster
    number: int
    digest: str  # SHA-256 of the statement that made it, in hex
    at: datetime


class PolicyMemory:
    """Knows the last policy of each cluster. Used by one thread; raises JournalError."""

    def __init__(self, journal: Journal) -> None:
        self._journal = journal

    def last(self, cluster: SheetCluster) -> SeenPolicy | None:
        found = []
        for entry in self._journal.find(Act.RULES_SEEN):
            whose = SheetCluster("", entry.text("cluster"), entry.texts("hsms"))
            number, digest = entry.amount("rules_number"), entry.text("rules_sha256")
            if is_same_cluster(whose, cluster):
                found.append(SeenPolicy(whose, number, digest, entry.at))
        return max(found, key=lambda one: one.number, default=None)

    def whose(self, file: bytes) -> SheetCluster | None:
        """Return the cluster whose roster a file was, None where it never was one here."""
        kept = self._journal.find(sha256=sha256(file).hexdigest())
        names = [name for one in kept if (name := one.text("cluster"))]
        return SheetCluster("", names[-1]) if names else None

    def require_latest(self, roster: Roster, cluster: SheetCluster | None) -> None:
        """Refuse an old policy as :meth:`check` does; remember a new one."""
        step = self.check(roster, cluster)
        if step:
            self._journal.record(Act.RULES_SEEN, **policy_facts(step))

    def check(self, roster: Roster, cluster: SheetCluster | None) -> PolicyStep | None:
        """Return the change that made a policy, where it is to be remembered.

        Raises RefusedError where it is older than the last one here (P7), does not come from it
        (P8), or is another cluster's (P9).
        """
        step = roster.steps[-1] if roster.steps else None
        if step and cluster and not is_same_cluster(step.change.cluster, cluster):
            words = say(
                "The approval rules in it are those of {theirs}, and this is {ours} (P9)."
            )
            raise RefusedError(
                say("This roster is another cluster's"),
                words.put(theirs=named(step.change.cluster), ours=named(cluster)),
                say("Nothing was done. Take the roster of this cluster."),
            )
        whose = cluster or (step.change.cluster if step else None)
        if whose is None:
            return None
        last, number = self.last(whose), roster.policy_number
        if last is None:
            return step
        if number < last.number:
            raise _older(last, number)
        is_later = number > last.number
        is_same = not step or step.digest.hex() == last.digest
        if not (_leads_on(roster, last) if is_later else is_same):
            words = say(
                "The approval rules in this roster have number {number}, and do not come from"
                " number {known}, which was in force here on {date} (P8)."
            )
            raise _not_latest(say("The roster has other approval rules"), words, last, number)
        return step if is_later else None


def policy_facts(step: PolicyStep) -> dict[str, Fact]:
    cluster = step.change.cluster
    return {
        "cluster": cluster.known_as,
        "hsms": cluster.hsms,
        "rules_number": step.change.number,
        "rules_sha256": step.digest.hex(),
    }


def _leads_on(roster: Roster, last: SeenPolicy) -> bool:
    """Tell whether the changes in a roster begin with the last policy, or before it."""
    first = roster.steps[0].change
    follows = first.number == last.number + 1 and first.present.hex() == last.digest
    return follows or any(one.digest.hex() == last.digest for one in roster.steps)


def _not_latest(
    title: Sentence, words: Sentence, last: SeenPolicy, number: int
) -> RefusedError:
    date = f"{last.at:%Y-%m-%d}"
    hint = say(
        "Nothing was done. Take the roster with the latest rules, or import one that was"
        " exported since. If there is none, set the journal aside: that shows that the rules"
        " begin again."
    )
    return RefusedError(title, words.put(number=number, known=last.number, date=date), hint)


def _older(last: SeenPolicy, number: int) -> RefusedError:
    words = say(
        "The approval rules in this roster have number {number}, and number {known} was in"
        " force here on {date} (P7). An older state was copied back."
    )
    if not number:
        words = say(
            "The approval rules in this roster have no number, and number {known} was in"
            " force here on {date} (P7). An older state was copied back."
        )
    return _not_latest(say("The roster's approval rules are older"), words, last, number)


def require_lawful(old: Roster, new: Roster) -> None:
    """Raise a RefusedError where the policy would change without approvals (P10, P11)."""
    if (old.policy, old.steps) == (new.policy, new.steps):
        return
    fault = fault_of(new.steps, new.policy)
    if fault:
        raise _refused(say("Not approved: {what} (P10).").put(what=fault))
    if not _comes_from(old, new):
        raise _refused(say("The rules in force would give way to others (P11)."))


def _comes_from(old: Roster, new: Roster) -> bool:
    if old.steps:
        last = old.steps[-1].digest
        return any(last in (one.digest, one.change.present) for one in new.steps)
    if old.policy == Policy():
        return True
    # A policy of an earlier version has no number; it gets one as it is, or is changed.
    first = new.steps[0].change if new.steps else None
    return first is not None and old.policy in (first.before.policy, first.after.policy)


def _refused(detail: Sentence) -> RefusedError:
    return RefusedError(
        say("The approval rules need approvals to change"),
        detail,
        say("Ask for approvals of the change, and put it into force when there are enough."),
    )


class FileRosterKeeper:
    """Keeps the roster in one file, which need not exist. Several may keep the same one.

    Each has one thread. Each method raises RosterError, FileAccessError and JournalError.
    """

    cluster: SheetCluster | None = None  # whose roster it is, once that is known

    def __init__(self, path: Path, journal: Journal) -> None:
        self.path = path
        self._memory = PolicyMemory(journal)
        self._journal = journal
        self._loaded: bytes | None = None

    def load(self) -> Roster:
        """Return the roster; RefusedError where its policy is older than the last one."""
        roster = self.stored()
        if self._loaded is not None:
            self._memory.require_latest(roster, self.cluster)
        return roster

    def stored(self) -> Roster:
        """Return what the file holds, to be compared with; nothing is counted by it."""
        self._loaded, roster = self._read()
        return roster

    def save(self, roster: Roster, named: Collection[str] = ()) -> None:
        """Keep a roster in place of the one that was loaded.

        ``named`` has ``role/username`` of each user whose new key was compared and is trusted.
        Raises RefusedError where one is missing, the file changed since, or the new policy was
        not approved.
        """
        self._keep(roster, named, Act.ROSTER_CHANGED, {})

    def review(self, path: Path) -> Changes:
        """Return what would change if the roster of another file took the place of this one.

        A plain JSON object of user name to the path of a PEM file brings keys, and takes nobody
        away.
        """
        old = self.stored()
        read = parse(read_file(path, MAX_FILE_BYTES))
        if isinstance(read, Roster):
            self._require_policy(old, read)
            return changes(old, _without_proofs(read, old))
        return changes(old, _with_keys(old, keys_at(path.parent, read)))

    def take(self, proposed: Changes, named: Collection[str], source: Path) -> Roster:
        """Keep what :meth:`review` gave of the file ``source``; raises as :meth:`save`."""
        self._keep(proposed.new, named, Act.ROSTER_IMPORTED, {"file": str(source)})
        return proposed.new

    def export(self, path: Path) -> None:
        """Write the roster, as it is kept, to a new file elsewhere."""
        write_and_record(path, dump(self.load()), self._journal, Act.ROSTER_EXPORTED)

    def _keep(
        self, roster: Roster, named: Collection[str], act: Act, facts: Mapping[str, Fact]
    ) -> None:
        data = dump(roster)
        with changing(self.path):
            now, old = self._read()
            if now != self._loaded:
                raise self.changed_meanwhile()
            if data == now:
                return
            proposed = changes(old, roster)
            accept(proposed, named)
            self._require_policy(old, roster)
            proven = {(one.ident, one.proven_at) for one in old.members}
            proving = (one for one in roster.members if one.proven_at)
            facts = {
                **facts,
                "users": len(roster.members),
                "changes": tuple(f"{one.kind.value} {one.ident}" for one in proposed.items),
                "named": tuple(sorted(proposed.to_be_named)),
                "proved": tuple(
                    one.ident for one in proving if (one.ident, one.proven_at) not in proven
                ),
                "old_sha256": _hex(now) if now else "",
                "sha256": _hex(data),
            }
            self._journal.record(Act.ROSTER_CHANGE_DECIDED, **facts)
            write_atomically(self.path, data, replace=True)
            self._loaded = data
            self._memory.require_latest(roster, self.cluster)
            for key_facts in _key_changes(old, roster):
                self._journal.record(Act.KEY_CHANGED, **key_facts)
            self._journal.record(act, **facts)

    def changed_meanwhile(self) -> RefusedError:
        return RefusedError(
            say("The roster changed meanwhile"),
            say("{path} is not what it was when it was read.").put(path=str(self.path)),
            say("Load it again, see what changed, and make your change again."),
        )

    def _require_policy(self, old: Roster, new: Roster) -> None:
        self._memory.check(new, self.cluster)
        if self.cluster or old.steps or new.steps:  # else nobody could approve a change
            require_lawful(old, new)

    def _read(self) -> tuple[bytes | None, Roster]:
        if not os.path.lexists(self.path):
            return None, Roster()
        data = read_file(self.path, MAX_FILE_BYTES)
        roster = parse(data)
        if isinstance(roster, Roster):
            return data, roster
        raise RosterError(
            say("This is not a usable roster"),
            say("{path} is a plain list of keys.").put(path=str(self.path)),
            say("Move it elsewhere and import it from there."),
        )


def keys_at(
    folder: Path, files: Mapping[str, str], error_kind: type[ApproverError] = RosterError
) -> dict[str, rsa_key.PublicKey]:
    """Return the keys in the PEM files of a plain list, by user name."""
    found = {}
    for name, pem in files.items():
        path = folder / pem
        try:
            found[name] = parse_public_pem(read_file(path, MAX_PEM_BYTES))
        except KeyStoreError as error:
            raise error_kind(
                say("A key of the roster cannot be used"),
                say("{path}: {why}").put(path=str(path), why=error.detail),
                say("Put the registered public key there, as openssl pkey -pubout writes it."),
            ) from error
    return found


def _with_keys(old: Roster, keys: Mapping[str, rsa_key.PublicKey]) -> Roster:
    """Return the roster with other keys; names that are new come without a role."""
    roster, new = old, dict(keys)
    for one in old.members:
        if one.username in keys:
            roster = roster.with_key(one.ident, keys[one.username])
            new.pop(one.username, None)
    strangers = (RosterUser(name, key=key) for name, key in new.items())
    return replace(roster, members=(*roster.members, *strangers))


def _without_proofs(new: Roster, old: Roster) -> Roster:
    known = {(one.ident, one.key): one.proven_at for one in old.members if one.key}
    members = (
        replace(one, proven_at=known.get((one.ident, one.key)) if one.key else None)
        for one in new.members
    )
    return replace(new, members=tuple(members))


def _key_changes(old: Roster, new: Roster) -> Iterator[dict[str, Fact]]:
    before, after = (
        {one.ident: one.key.fingerprint().hex() for one in roster.members if one.key}
        for roster in (old, new)
    )
    for ident in sorted(before.keys() | after.keys()):
        was, comes = before.get(ident, ""), after.get(ident, "")
        if was != comes:
            yield {"user": ident, "old_fingerprint": was, "new_fingerprint": comes}


def _hex(data: bytes) -> str:
    return sha256(data).hexdigest()
