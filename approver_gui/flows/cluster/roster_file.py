# SPDX-License-Identifier: Apache-2.0
"""Reading, reviewing and atomically saving the coordinator's roster file.

1. A user's new key is saved only if the user was confirmed by name (see ``keys.team.roster``).

2. A file that has changed since it was read is not overwritten.

3. A journal entry is written before and after the file is saved. If the journal cannot be
   written, nothing is saved.

4. An imported roster is reviewed first. The time at which a key was proven is taken only from
   the local roster, never from an imported file.

5. A policy can be replaced only by one derived from it. A roster cannot prove that no later
   policy exists, so the journal records the latest one seen. A roster with an older policy has
   been rolled back and is refused everywhere. An unnumbered policy from an earlier version is
   still accepted.

6. A change is judged by the policy in effect here. Anyone can write a change, so its account
   of the previous policy counts only if it matches the journal or the stored roster.

7. Every version of a roster is kept, so that a receipt can be verified with that of its time.

8. A missing file is not an empty policy. It is refused if the journal records a policy.

9. Two histories are joined by an ordinary change that gives one the other's exact terms, and
   names the other's digest in its reason. The history with the higher number can then replace
   the other, because that drops no requirement.
"""

import json
import os
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from hashlib import sha256
from pathlib import Path

from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    JournalError,
    KeyStoreError,
    RefusedError,
)
from approver_gui.filesystem import make_private_folder, write_atomically
from approver_gui.flows.cluster.history import cluster_history
from approver_gui.flows.cluster.roster_errors import ForkedPolicyError, MissingRosterError
from approver_gui.flows.user_files import changing, read_file, write_and_record, writing
from approver_gui.journal import Entry, Fact, Journal, JournalEvent
from approver_gui.keys.pem import MAX_PEM_BYTES, parse_public_pem
from approver_gui.keys.team.policy import PolicyStep, fault_of, votes
from approver_gui.keys.team.roster import (
    MAX_FILE_BYTES,
    Changes,
    Roster,
    RosterError,
    RosterUser,
    accept,
    changes,
    dump,
    parse,
    people_of,
    plain_roster,
    present_terms,
)
from approver_gui.parsing.file_types import EXPOSED_KEY_ADVICE
from approver_gui.signing import rsa_key
from approver_gui.text import Sentence, say
from approver_gui.tokens.policy import (
    LEAST_TO_CHANGE,
    QuorumPolicy,
    is_same_cluster,
    joined_digest,
    named,
    separated_keys,
    terms_fields,
)
from approver_gui.tokens.sheet import SheetCluster

# --- The latest policy of each cluster seen on this computer ---


@dataclass(frozen=True, slots=True)
class SeenPolicy:
    """A policy that was used on this computer."""

    number: int
    digest: str  # SHA-256 of the change that created it, in hex
    at: datetime
    # SHA-256 of its rules, quorum and approvers, in hex; empty if an earlier version saw it
    terms_digest: str = ""
    joined_digest: str = ""  # the digest of the policy that it joined, if any
    has_keys: bool = False  # whether the journal lists its ``separated_keys``


class PolicyMemory:
    """The journal's record of each cluster's latest policy.

    Use an instance from one thread. Its methods raise JournalError.
    """

    def __init__(self, journal: Journal) -> None:
        self._journal = journal

    def last(self, cluster: SheetCluster) -> SeenPolicy | None:
        """Return the latest policy, from the newest journal that mentions the cluster.

        Earlier versions forgot the policy with an archive, so a later one can be unrelated.
        """
        last: SeenPolicy | None = None
        age = 0
        for entry in self._journal.find(JournalEvent.RULES_SEEN, JournalEvent.POLICY_RESET):
            whose = _cluster_in(entry)
            number = entry.amount("rules_number")
            digest = entry.text("rules_sha256")
            seen = SeenPolicy(
                number,
                digest,
                entry.at,
                entry.text("terms_sha256"),
                entry.text("joins"),
                has_keys="separated_keys" in entry.facts,
            )
            if last and entry.text("old_sha256") == last.digest:
                last = seen
            elif not is_same_cluster(whose, cluster):
                continue
            elif last is None or entry.event == JournalEvent.POLICY_RESET or entry.age < age:
                last = seen if number else None
            # Earlier versions did not record the predecessor. Any other policy was not compared
            # with this cluster's, for example because it names only a new HSM.
            elif not seen.terms_digest and number > last.number:
                last = seen
            age = entry.age
        return last

    def whose(self, file: bytes) -> SheetCluster | None:
        """Return the cluster that a roster file was saved for on this computer, or None."""
        entries = self._journal.find(sha256=sha256(file).hexdigest())
        names = [name for entry in entries if (name := entry.text("cluster"))]
        return SheetCluster("", names[-1]) if names else None

    def require_latest(
        self, roster: Roster, cluster: SheetCluster | None, stored: Roster | None = None
    ) -> None:
        """Refuse an outdated policy as :meth:`check` does, and record a newer one."""
        step, last = self._compare(roster, cluster, stored)
        if step:
            self._record(step, last)
        elif last and _is_incomplete(last, roster):
            with suppress(JournalError):  # completing an earlier version's entry can wait
                self._record(roster.steps[-1], last)

    def check(
        self, roster: Roster, cluster: SheetCluster | None, stored: Roster | None = None
    ) -> PolicyStep | None:
        """Check a roster's policy against the latest one that the journal records.

        Returns the change that created the policy if it is not yet recorded, otherwise None.
        ``stored`` is the roster being replaced, which supplies the terms of the recorded policy
        if the journal lacks them.

        Raises RefusedError if the policy is older than the latest one seen (P7), is not derived
        from it (P8), or belongs to another cluster (P9).
        """
        return self._compare(roster, cluster, stored)[0]

    def _record(self, step: PolicyStep, last: SeenPolicy | None) -> None:
        previous = last.digest if last else ""
        self._journal.record(JournalEvent.RULES_SEEN, **_seen_facts(step), old_sha256=previous)

    def _compare(
        self, roster: Roster, cluster: SheetCluster | None, stored: Roster | None
    ) -> tuple[PolicyStep | None, SeenPolicy | None]:
        step = roster.steps[-1] if roster.steps else None
        _require_cluster(roster, cluster)
        whose = cluster or (step.change.cluster if step else None)
        last = self.last(whose) if whose else None
        number = roster.policy_number
        if last is None:
            return step, None
        for held in stored.steps if stored else ():
            if held.digest.hex() == last.digest:
                last = replace(last, terms_digest=_terms_digest(held.change.after))
        if number < last.number:
            raise _older(last, number)
        if not _continues_from(roster, last):
            message = say(
                "This roster has approval policy number {number}, which is not derived from"
                " number {known}, the policy in effect on this computer on {date} (P8)."
            )
            raise _not_latest(
                say("The roster has a different approval policy"), message, last, number
            )
        return step if step and step.digest.hex() != last.digest else None, last


def _cluster_in(entry: Entry) -> SheetCluster:
    return SheetCluster("", entry.text("cluster"), entry.texts("hsms"))


def _require_cluster(roster: Roster, cluster: SheetCluster | None) -> None:
    step = roster.steps[-1] if roster.steps else None
    if step and cluster and not is_same_cluster(step.change.cluster, cluster):
        message = say(
            "The roster contains the approval policy of {theirs}, but this cluster is"
            " {ours} (P9)."
        )
        raise RefusedError(
            say("This roster belongs to another cluster"),
            message.format(theirs=named(step.change.cluster), ours=named(cluster)),
            say(
                "Nothing was changed. Use this cluster's roster. If all its HSMs were replaced,"
                " run a command once with --roster and --new-hsms."
            ),
        )


def policy_facts(step: PolicyStep) -> dict[str, Fact]:
    cluster = step.change.cluster
    return {
        "cluster": cluster.known_as,
        "hsms": cluster.hsms,
        "rules_number": step.change.number,
        "rules_sha256": step.digest.hex(),
    }


def _seen_facts(step: PolicyStep) -> dict[str, Fact]:
    facts = {**policy_facts(step), "terms_sha256": _terms_digest(step.change.after)}
    if keys := separated_keys(step.change.after):
        facts["separated_keys"] = keys
    return {**facts, "joins": joined} if (joined := joined_digest(step.change)) else facts


def _is_incomplete(seen: SeenPolicy, roster: Roster) -> bool:
    """Return whether an earlier version recorded a roster's policy with fewer facts."""
    lacks_keys = not seen.has_keys and bool(separated_keys(present_terms(roster)))
    return lacks_keys or not seen.terms_digest


def _terms_digest(terms: QuorumPolicy) -> str:
    return _hex(json.dumps(terms_fields(terms), sort_keys=True).encode())


def _continues_from(roster: Roster, known: SeenPolicy) -> bool:
    """Return whether a roster's verified history leads on from a known policy.

    It must include that policy, or start directly after it. In the second case, the first
    change was verified against its own ``before``, which must therefore be the known terms.
    Otherwise, the two histories must have been joined.
    """
    if not roster.steps:
        return False
    first = roster.steps[0].change
    claimed = (first.number - 1, first.present.hex(), _terms_digest(first.before))
    is_included = any(step.digest.hex() == known.digest for step in roster.steps)
    is_next = claimed == (known.number, known.digest, known.terms_digest)
    return is_included or is_next or _is_joined(roster, known)


def _is_joined(roster: Roster, known: SeenPolicy) -> bool:
    """Return whether a policy of the roster joins the known one, or is joined by it."""
    for step in roster.steps if roster.policy_number >= known.number else ():
        terms = step.change.after
        if _terms_digest(terms) != known.terms_digest:
            continue
        # Anyone can write a history, so the known approvers must have signed the join.
        if step.digest.hex() == known.joined_digest or (
            joined_digest(step.change) == known.digest
            and len(votes(step.token, step.keys, terms).approvers) >= LEAST_TO_CHANGE
        ):
            return True
    return False


def _has_forked(own: Roster, other: Roster) -> bool:
    """Return whether both rosters have a policy of some number, and neither leads on."""
    numbers = {step.change.number for step in own.steps}
    return any(step.change.number in numbers for step in other.steps) and not (
        _derives_from(own, other) or _derives_from(other, own)
    )


def _fork_error(own: Roster, other: Roster, *, is_executor: bool) -> ForkedPolicyError:
    message = say(
        "This computer has approval policy number {own} and the file has number {other}, but"
        " neither is derived from the other (P8)."
    )
    hint = say(
        "Nothing was changed. Join the policies with the usual approvals: import the file on"
        " the Team tab, or run roster policy change --join FILE. If the team has reset the"
        " policy, see Reset the policy in the help instead."
    )
    if is_executor:
        hint = say(
            "Nothing was changed. Have the coordinators join the two policies, then pin the"
            " roster of the computer on which that change was approved."
        )
    detail = message.format(own=own.policy_number, other=other.policy_number)
    return ForkedPolicyError(say("The approval policy has forked"), detail, hint)


def _not_latest(
    title: Sentence, message: Sentence, last: SeenPolicy, number: int
) -> RefusedError:
    date = f"{last.at:%Y-%m-%d}"
    hint = say(
        "Nothing was changed. Use the roster with the latest policy, or import a roster that"
        " was exported after that policy took effect. If there is none, see Reset the policy"
        " in the help."
    )
    return RefusedError(
        title, message.format(number=number, known=last.number, date=date), hint
    )


def _older(last: SeenPolicy, number: int) -> RefusedError:
    message = say(
        "This roster has approval policy number {number}, but number {known} was in effect on"
        " this computer on {date} (P7). An older copy of the roster was restored."
    )
    if not number:
        message = say(
            "This roster has an unnumbered approval policy, but number {known} was in effect"
            " on this computer on {date} (P7). An older copy of the roster was restored."
        )
    return _not_latest(say("The roster's approval policy is outdated"), message, last, number)


def require_lawful(old: Roster, new: Roster) -> None:
    """Raise RefusedError if the policy would change without approvals (P10, P11)."""
    if (old.policy, old.steps) == (new.policy, new.steps):
        return
    fault = fault_of(new.steps, new.policy)
    if fault:
        raise _refused(say("Not approved: {what} (P10).").format(what=fault))
    if not _derives_from(old, new):
        raise _refused(
            say(
                "The current policy would be replaced by one that is not derived from it (P11)."
            )
        )


def _derives_from(old: Roster, new: Roster) -> bool:
    terms = present_terms(old)
    if old.steps:
        step = old.steps[-1]
        digests = _terms_digest(terms), joined_digest(step.change)
        change = step.change
        digest = step.digest.hex()
        known = SeenPolicy(change.number, digest, change.made_at, *digests)
        return _continues_from(new, known)
    if terms.is_free:
        return True
    if not new.steps:
        return False
    # A policy from an earlier version has no number. Numbering it needs no approvals, so that
    # step cannot vouch for anyone: the next one is counted with the stored roster's keys.
    first, *later = new.steps
    numbered = first.change.after
    if first.change.before.is_free and numbered.policy == old.policy:
        if not later:
            reviewed = {*terms.people, *people_of(new)}
            return numbered.to_change >= terms.to_change and reviewed >= {*numbered.people}
        first = later[0]
    return not votes(first.token, first.keys, terms).missing


def _refused(detail: Sentence) -> RefusedError:
    return RefusedError(
        say("Changing the approval policy requires approvals"),
        detail,
        say("Request approvals for the change, and apply it when you have enough."),
    )


def earlier_rosters_folder(roster_file: Path) -> Path:
    """Return the folder ``rosters/earlier`` for a roster in or next to ``rosters``."""
    folder = roster_file.parent
    return (folder if folder.name == "rosters" else folder / "rosters") / "earlier"


def keep_roster_version(folder: Path, data: bytes) -> str:
    """Store a roster file under its SHA-256, and return that. Raises FileAccessError."""
    path = folder / f"{_hex(data)}.json"
    with suppress(FileAccessError):
        if read_file(path, len(data)) == data:
            return path.stem
    with writing(path):
        make_private_folder(folder)
        write_atomically(path, data, replace=True)
    return path.stem


class RosterFile:
    """Storage of the roster in one file, which need not exist yet.

    Several instances may share the file. Use each from one thread. Every method can raise
    RosterError, FileAccessError or JournalError.

    ``is_only`` means that the journal serves no other roster, so its policy cannot be escaped
    by naming another cluster in the file.
    """

    cluster: SheetCluster | None = None  # the cluster that the roster belongs to, once known

    def __init__(
        self,
        path: Path,
        journal: Journal,
        *,
        is_only: bool = False,
        last_users: Callable[[], Collection[str]] = tuple,
        highest_quorum: Callable[[], int] = lambda: 0,
        key_owners: Callable[[], Collection[str]] = tuple,
    ) -> None:
        self.path = path
        self.journal = journal
        self._is_only = is_only
        self._memory = PolicyMemory(journal)
        self._loaded: bytes | None = None
        # These return what was last seen on the cluster, if that is known.
        self.last_users = last_users
        self.highest_quorum = highest_quorum
        self.key_owners = key_owners

    def load(self) -> Roster:
        """Return the roster. Raises RefusedError if its policy is outdated or lost."""
        roster = self.stored()
        if self._loaded is None:
            self._require_no_policy()
        else:
            self._memory.require_latest(roster, self.cluster or self._recorded_cluster())
        return roster

    def stored(self) -> Roster:
        """Return the stored roster without checking its policy.

        Use it only for comparison, never to count approvals.
        """
        self._loaded, roster = self._read()
        return roster

    def save(self, roster: Roster, named: Collection[str] = ()) -> None:
        """Replace the loaded roster with a new one.

        ``named`` lists, as ``role/username``, each user whose new key was compared and is
        trusted. Raises RefusedError if a user with a new key is not listed, the file has
        changed since it was loaded, or the new policy was not approved.
        """
        self._keep(roster, named, JournalEvent.ROSTER_CHANGED, {})

    def review(self, path: Path, *, resets_policy: bool = False) -> Changes:
        """Return the changes that importing another roster file would cause.

        A plain JSON object that maps user names to PEM file paths adds keys and removes no
        users. With ``resets_policy``, the policy need not be derived from the current one, and
        the result is for :meth:`reset_policy`.
        """
        old = self.stored()
        read = parse(read_file(path, MAX_FILE_BYTES))
        if isinstance(read, Roster):
            if resets_policy:
                _require_cluster(read, self.cluster)
            else:
                self._require_policy(old, read)
            return changes(old, _without_proofs(read, old))
        return changes(old, _with_keys(old, keys_at(path.parent, read)))

    def take(self, proposed: Changes, named: Collection[str], source: Path) -> Roster:
        """Save the changes that :meth:`review` returned for the file ``source``.

        Raises the same errors as :meth:`save`.
        """
        self._keep(proposed.new, named, JournalEvent.ROSTER_IMPORTED, {"file": str(source)})
        return proposed.new

    def reset_policy(
        self, proposed: Changes, named: Collection[str], source: Path, reason: str
    ) -> Roster:
        """Like :meth:`take`, but start the policy history again, and record the reason."""
        self._keep(
            proposed.new, named, JournalEvent.ROSTER_IMPORTED, {"file": str(source)}, reason
        )
        return proposed.new

    def export(self, path: Path) -> None:
        """Write the stored roster to a new file."""
        write_and_record(path, dump(self.load()), self.journal, JournalEvent.ROSTER_EXPORTED)

    def _keep(
        self,
        roster: Roster,
        named: Collection[str],
        event: JournalEvent,
        facts: Mapping[str, Fact],
        reset_reason: str | None = None,
    ) -> None:
        data = dump(roster)
        with changing(self.path):
            now, old = self._read()
            if now != self._loaded:
                raise self.changed_meanwhile()
            if data == now and reset_reason is None:
                return
            proposed = changes(old, roster)
            accept(proposed, named)
            if reset_reason is None:
                self._require_policy(old, roster)
            else:
                self._record_reset(roster, reset_reason)
            proven = {(member.user_id, member.proven_at) for member in old.members}
            proving = (member for member in roster.members if member.proven_at)
            facts = {
                **facts,
                "users": len(roster.members),
                "changes": tuple(
                    f"{change.kind.value} {change.user_id}" for change in proposed.items
                ),
                "named": tuple(sorted(proposed.to_be_named)),
                "proved": tuple(
                    member.user_id
                    for member in proving
                    if (member.user_id, member.proven_at) not in proven
                ),
                "old_sha256": _hex(now) if now else "",
                "sha256": _hex(data),
            }
            for version in filter(None, (now, data)):
                keep_roster_version(earlier_rosters_folder(self.path), version)
            self.journal.record(JournalEvent.ROSTER_CHANGE_DECIDED, **facts)
            write_atomically(self.path, data, replace=True)
            self._loaded = data
            self._memory.require_latest(roster, self.cluster, old)
            for key_facts in _key_changes(old, roster):
                self.journal.record(JournalEvent.KEY_CHANGED, **key_facts)
            self.journal.record(event, **facts)

    def changed_meanwhile(self) -> RefusedError:
        return RefusedError(
            say("The roster has changed in the meantime"),
            say("{path} was modified after it was read.").format(path=str(self.path)),
            say("Reload the roster, check what changed, and repeat your change."),
        )

    def is_user_list_newer(self) -> bool:
        """Return whether the cluster's users were listed after the roster last gained a key."""
        listings = (JournalEvent.SESSION_OPENED, JournalEvent.USERS_MISSING)
        events = (
            *listings,
            JournalEvent.KEY_CHANGED,
            JournalEvent.ROSTER_IMPORTED,
            JournalEvent.RULES_SEEN,
        )
        entries = self.journal.find(
            *events, cluster=self.cluster.known_as if self.cluster else ""
        )
        return bool(entries) and entries[-1].event in listings

    def record_missing_users(self, names: Collection[str]) -> None:
        """Record once that a new listing lacks users whom the policy names."""
        terms = present_terms(self._read()[1])
        missing = sorted({person.username for person in terms.people} - {*names})
        if names and missing and not (terms.is_free or self.is_user_list_newer()):
            self.journal.record(JournalEvent.USERS_MISSING, users=tuple(missing))

    def _require_no_policy(self) -> None:
        """Raise MissingRosterError if the journal records a policy that was not waived."""
        cluster = self.cluster or self._recorded_cluster()
        if cluster is None:
            return
        events = (
            JournalEvent.ROSTER_CHANGED,
            JournalEvent.ROSTER_IMPORTED,
            JournalEvent.RULES_SEEN,
            JournalEvent.ROSTER_WAIVED,
        )
        entries = cluster_history(self.journal, cluster.known_as, *events)
        if entries and entries[-1].event == JournalEvent.ROSTER_WAIVED:
            return
        saved = next((it.text("sha256") for it in reversed(entries) if it.text("sha256")), "")
        copy = earlier_rosters_folder(self.path) / f"{saved}.json"
        stored = None
        with suppress(ApproverError):
            stored = parse(read_file(copy, MAX_FILE_BYTES)) if saved else None
        # The journal does not record a policy that has no number, but the kept copy has it.
        had_policy = isinstance(stored, Roster) and not present_terms(stored).is_free
        if not (had_policy or self._memory.last(cluster)):
            return
        hint = say(
            "Import the latest roster on the Team tab, copy it to that path, or use --roster"
            " with execute and request."
        )
        if stored:
            hint = say("{hint} The last one saved here is {copy}.").format(
                hint=hint, copy=str(copy)
            )
        message = say(
            "The journal records an approval policy for this cluster, but {path} is missing"
            " (P7)."
        )
        raise MissingRosterError(
            say("The roster is missing"), message.format(path=str(self.path)), hint
        )

    def _recorded_cluster(self) -> SheetCluster | None:
        entries = (
            self.journal.find(JournalEvent.RULES_SEEN, JournalEvent.POLICY_RESET)
            if self._is_only
            else ()
        )
        return (
            _cluster_in(entries[-1]) if entries and entries[-1].text("rules_sha256") else None
        )

    def _record_reset(self, roster: Roster, reason: str) -> None:
        _require_cluster(roster, self.cluster)
        facts = _seen_facts(roster.steps[-1]) if roster.steps else {}
        if self.cluster:
            facts |= {"cluster": self.cluster.known_as, "hsms": self.cluster.hsms}
        self.journal.record(JournalEvent.POLICY_RESET, **facts, reason=reason)

    def _require_policy(self, old: Roster, new: Roster) -> None:
        _require_cluster(new, self.cluster)
        if _has_forked(old, new):
            raise _fork_error(old, new, is_executor=self._is_only)
        self._memory.check(new, self.cluster, old)
        # otherwise there is no one who could approve a change
        if self.cluster or old.steps or new.steps:
            require_lawful(old, new)

    def _read(self) -> tuple[bytes | None, Roster]:
        if not os.path.lexists(self.path):
            return None, Roster()
        data = read_file(self.path, MAX_FILE_BYTES)
        roster = parse(data)
        if isinstance(roster, Roster):
            return data, roster
        raise RosterError(
            say("Cannot use this roster"),
            say("{path} is only a list of keys, not a complete roster.").format(
                path=str(self.path)
            ),
            say("Move the file to another folder and import it from there."),
        )


def read_roster(
    path: Path, memory: PolicyMemory | None = None, cluster: SheetCluster | None = None
) -> Roster:
    """Read a roster file. Users from a plain list of keys have no role.

    Raises RefusedError if ``memory`` has a later policy for the cluster, or if the roster
    belongs to another cluster.
    """
    data = read_file(path, MAX_FILE_BYTES)
    roster = parse(data)
    if not isinstance(roster, Roster):
        roster = plain_roster(keys_at(path.parent, roster, FileAccessError))
    if memory:
        memory.require_latest(roster, cluster or (None if roster.steps else memory.whose(data)))
    return roster


def keys_at(
    folder: Path, files: Mapping[str, str], error_kind: type[ApproverError] = RosterError
) -> dict[str, rsa_key.PublicKey]:
    """Return the keys from the PEM files named in a plain list, by user name."""
    keys = {}
    for name, pem in files.items():
        if "PRIVATE KEY-----" in pem:  # An error about this path would print the key.
            raise FileAccessError(
                say("Cannot use a key in the roster"),
                say("The entry for {user} is a private key instead of a path.").format(
                    user=name
                ),
                EXPOSED_KEY_ADVICE.format(otherwise=say("Only the public key is needed here.")),
            )
        path = folder / pem
        try:
            keys[name] = parse_public_pem(read_file(path, MAX_PEM_BYTES))
        except KeyStoreError as error:
            raise error_kind(
                say("Cannot use a key in the roster"),
                say("{path}: {why}").format(path=str(path), why=error.detail),
                error.hint,
            ) from error
    return keys


def _with_keys(old: Roster, keys: Mapping[str, rsa_key.PublicKey]) -> Roster:
    """Return the roster with these keys set. New users are added without a role."""
    roster = old
    new = dict(keys)
    for member in old.members:
        if member.username in keys:
            roster = roster.with_key(member.user_id, keys[member.username])
            new.pop(member.username, None)
    added = (RosterUser(name, key=key) for name, key in new.items())
    return replace(roster, members=(*roster.members, *added))


def _without_proofs(new: Roster, old: Roster) -> Roster:
    known = {
        (member.user_id, member.key): member.proven_at for member in old.members if member.key
    }
    members = (
        replace(
            member, proven_at=known.get((member.user_id, member.key)) if member.key else None
        )
        for member in new.members
    )
    return replace(new, members=tuple(members))


def _key_changes(old: Roster, new: Roster) -> Iterator[dict[str, Fact]]:
    before, after = (
        {
            member.user_id: member.key.fingerprint().hex()
            for member in roster.members
            if member.key
        }
        for roster in (old, new)
    )
    for user_id in sorted(before.keys() | after.keys()):
        old_key = before.get(user_id, "")
        new_key = after.get(user_id, "")
        if old_key != new_key:
            yield {"user": user_id, "old_fingerprint": old_key, "new_fingerprint": new_key}


def _hex(data: bytes) -> str:
    return sha256(data).hexdigest()
