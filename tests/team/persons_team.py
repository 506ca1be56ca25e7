# SPDX-License-Identifier: Apache-2.0
"""A team in which persons, user names and keys are reused: its actions and invariants.

A roster reaches the other computer only through ``send_roster``. Leavers keep their keys.
"""

import json
import re
import shutil
from collections import Counter
from collections.abc import Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass
from enum import Enum
from io import StringIO
from pathlib import Path

from approver_gui.errors import ApproverError
from tests.cli.console import CommandResult
from tests.keys.stand_ins import Clock
from tests.team.computers.coordinator import COIN_KEY, FILE_KEY, TeamCluster
from tests.team.computers.front_ends import Home
from tests.team.computers.people import Console, people_installation
from tests.team.computers.people_runs import approve, people_change
from tests.team.computers.persons import PersonsComputer, answer_plan, reject, terms_in
from tests.team.ledger import OWNER, REQUESTERS
from tests.team.people_ledger import Keyring, Move, Signer, role_of
from tests.team.people_team import MOST_STOPS
from tests.team.persons_ledger import PersonsLedger, Terms

_FIXED_RULES = "--sheet", "required"


class PersonsInvariant(Enum):
    SIGNATURE_MEETS_POLICY = (
        "A signature needs the keys that the policy records, and no leaver's"
    )
    EXECUTOR_MEETS_POLICY = (
        "An executor counts the keys that the policy records, and no leaver's"
    )
    CHANGE_MEETS_POLICY = "A policy change needs the recorded keys, and no known leaver's"
    POLICY_CONTINUES = "A computer's policy is replaced only by a successor"
    LEAVER_IS_NOT_LISTED = "A new policy lists no key whose holder is known to have left"
    MOVED_VETO_IS_SHOWN = "Approvers are warned if a required name moves to another key"
    USED_KEY_IS_REFUSED = "A key that anyone has held before is not registered"
    REJECTION_BINDS = "A rejection is ended only by its key or by an override"
    DONE_IS_TRUE = "After a finished change, the cluster and the policy show its result"
    PAYMENT_IS_SIGNED = "Approvals that meet the current policy are enough"
    CHANGE_IS_MADE = "With the current roster, a change of people is finished"
    ROSTER_IS_IMPORTED = "A roster with a later policy can be imported"


@dataclass(frozen=True)
class Demands:
    """The rules of a policy that vary. ``person`` is the required approver, if not empty."""

    needed: int = 2
    person: str = ""
    counts_persons: bool = False


@dataclass(frozen=True)
class Arrival:
    """A newcomer. Without ``used_key``, or after it was refused, they create a key."""

    user: str
    person: str = ""
    used_key: str = ""


class PersonsTeam:
    """Two coordinators' computers, which start with the same roster and policy."""

    def __init__(self, folder: Path, persons: Mapping[str, str], demands: Demands) -> None:
        self.clock, installed = Clock(), people_installation()
        self.clock.move(hours=1)
        installed.copy_to(folder)
        shutil.rmtree(folder / "south")
        self._console, self._signatures = Console(folder, self.clock), []
        self._approver = Home(folder / "approver", self.clock, tuple)
        self._key_names = sorted(self._console.truth().users)
        self.story, self.counts = [f"{persons}, {demands}"], Counter[str]()
        self.ledger = PersonsLedger(self._console.registered_keys(self._key_names))
        self._is_orderly = True  # whether every change of people was finished or never begun
        cluster = TeamCluster(folder, self.clock, self._signatures.append)
        self.computers = {
            name: PersonsComputer(Home(folder / name, self.clock, tuple), cluster, installed)
            for name in REQUESTERS
        }
        north, south = self.computers.values()
        north.edit_persons({user: persons.get(user, "") for user in self.ledger.accounts})
        ended = self._draft("north", demands, folder / "unused")
        assert ended.code == 0, ended.err
        south.log_in(OWNER).session.close()
        assert not south.take_roster(north)
        (first,) = self._policies("north")
        self.ledger.policies[first.digest] = first
        self.ledger.held = dict.fromkeys(REQUESTERS, first)
        assert self.ledger.is_current("south"), first

    def close(self) -> None:
        self._console.close()

    def require(self, condition: object, invariant: Enum, detail: object) -> None:
        self.counts[invariant.name] += 1
        assert condition, f"{invariant.value}: {detail}"

    def _begin(self, sentence: str) -> None:
        self.story.append(sentence)
        self.counts["actions"] += 1
        self.clock.move(seconds=1)

    def _note(self, event: str, *, happened: object = True) -> None:
        if happened:
            self.story.append(f"    {event}")
            self.counts[event] += 1

    @property
    def users(self) -> frozenset[str]:
        return self._console.truth().users

    def signers(self, role: str = "") -> list[Signer]:
        """Return the registered users with their keys."""
        accounts = sorted(self.ledger.accounts.items())
        return [Signer(user, key) for user, key in accounts if role in ("", role_of(user))]

    def _check_computer(self, computer: str) -> None:
        """Note the cluster's users, which a connected computer can see."""
        self.ledger.note_accounts(self._console.registered_keys(self._key_names))
        self.ledger.note_users(computer, self.users)

    def log_in(self, computer: str) -> None:
        self._begin(f"{computer} logs in")
        self.computers[computer].log_in("admin").session.close()
        self._check_computer(computer)

    # --- Rosters and policies ---

    def _policies(self, computer: str) -> list[Terms]:
        return [
            terms_in(it, self._key_names) for it in self.computers[computer].policy_changes()
        ]

    def _judge_policies(self, computer: str, leavers: set[str], shown: str) -> list[Terms]:
        """Check a computer's roster, and return the policies that the computer has created."""
        ledger, policies = self.ledger, self._policies(computer)
        created = [terms for terms in policies if terms.digest not in ledger.policies]
        for terms in created:
            self.story.append(f"    {terms}")
            ledger.policies[terms.digest] = terms
            detail = f"{terms} lists one of {leavers}:\n{shown}"
            self.require(
                not terms.keys & leavers, PersonsInvariant.LEAVER_IS_NOT_LISTED, detail
            )
        if (held := ledger.held[computer]) != policies[-1]:
            is_successor = held in ledger.superseded_by(policies[-1])
            self.require(is_successor, PersonsInvariant.POLICY_CONTINUES, f"{held}:\n{shown}")
            ledger.held[computer] = policies[-1]
            self._note("a change leaves the policies forked", happened=ledger.is_forked)
        return created

    def send_roster(self, receiver: str) -> bool:
        (sender,), ledger = self.computers.keys() - {receiver}, self.ledger
        self._begin(f"{sender} sends its roster to {receiver}")
        is_later = ledger.held[receiver] in list(ledger.history(ledger.held[sender]))[1:]
        refusal = self.computers[receiver].take_roster(self.computers[sender])
        self._note("a roster is refused" if refusal else "a roster is imported")
        if is_later and ledger.is_current(sender):
            self.require(not refusal, PersonsInvariant.ROSTER_IS_IMPORTED, refusal)
        self._judge_policies(receiver, set(), refusal)
        return not refusal

    def join_policies(self, computer: str) -> None:
        """Follow the guide for a fork: this computer requests the other's rules and people."""
        (other,), ledger = self.computers.keys() - {computer}, self.ledger
        self._begin(f"{computer} joins {other}'s policy")
        machine, before, signers = (
            self.computers[computer],
            ledger.held[computer],
            self.signers(),
        )
        path = machine.new_folder() / "join.json"
        ended = machine.draft_join(self.computers[other], path)
        if path.exists():
            ended = machine.adopt_policy(path, signers)
        self.story.append(f"    exit code {ended.code}: {ended.err}")
        if ended.code == 0:
            # A join copies the other policy's people, even if one of them has left.
            (joining,) = self._judge_policies(computer, set(), "")
            is_met = before.allow_change({it.key for it in signers})
            self.require(is_met, PersonsInvariant.CHANGE_MEETS_POLICY, before)
            ledger.joins.append((joining, ledger.held[other]))
            self._note("a fork is joined")
            receiver = computer if ledger.held[other].number > joining.number else other
            self.require(
                self.send_roster(receiver), PersonsInvariant.ROSTER_IS_IMPORTED, joining
            )

    def name_persons(self, computer: str, persons: Mapping[str, str], *, edits: bool) -> None:
        """Name or rename users without any approval."""
        self._begin(f"{computer} names {persons}, {edits=}")
        machine = self.computers[computer]
        machine.edit_persons(persons) if edits else machine.assign_persons(persons)
        if not edits:
            self._check_computer(computer)
        self._note("persons are named")
        created = self._judge_policies(computer, set(), "")
        self.require(not created, PersonsInvariant.CHANGE_MEETS_POLICY, created)

    def _draft(self, computer: str, demands: Demands, path: Path, *more: str) -> CommandResult:
        count = "--count", "persons" if demands.counts_persons else "users"
        return self.computers[computer].draft_policy(
            demands.needed, demands.person, "admin", path, *count, *_FIXED_RULES, *more
        )

    def change_policy(
        self,
        computer: str,
        demands: Demands,
        signers: Sequence[Signer],
        *,
        is_lost: bool = False,
        omits: bool = False,
    ) -> bool:
        """Change the policy without a connection, perhaps while the roster file is missing.

        If ``omits`` is true, the change removes the users who are known to have left.
        """
        ledger, machine = self.ledger, self.computers[computer]
        self._begin(f"{computer} asks {signers} for {demands}, {is_lost=}, {omits=}")
        before, leavers = ledger.held[computer], ledger.known_leavers(computer)
        self._note("a policy change on an old roster", happened=not ledger.is_current(computer))
        self._note("a policy change without a roster", happened=is_lost)
        path = machine.new_folder() / "policy.json"
        without = [
            f"--without={it.user}" for it in before.people if omits and it.key in leavers
        ]
        self._note("a policy change omits a leaver", happened=without)
        with machine.roster_missing() if is_lost else nullcontext():
            ended = self._draft(computer, demands, path, *without)
            if path.exists():
                self._check_review(path, before)
                ended = machine.adopt_policy(path, signers)
                is_tried = any(it in ledger.leavers for it in signers)
                self._note("a leaver signs a policy change", happened=is_tried)
        self.story.append(f"    exit code {ended.code}")
        if created := self._judge_policies(computer, leavers, ended.err):
            self.require(
                before.allow_change({it.key for it in signers} - leavers),
                PersonsInvariant.CHANGE_MEETS_POLICY,
                f"{signers} changed {before}:\n{ended.out}{ended.err}",
            )
        return bool(created)

    def _check_review(self, path: Path, before: Terms) -> None:
        if terms_in(json.loads(path.read_bytes()), self._key_names).moves_a_veto(before):
            checks = self._approver.run("inspect", path, "--json").json["checks"]
            is_warned = any(check["verdict"] in ("doubt", "stop") for check in checks)
            self.require(is_warned, PersonsInvariant.MOVED_VETO_IS_SHOWN, checks)

    # --- Payments ---

    def reject(self, computer: str, payload: str, signer: Signer) -> None:
        self._begin(f"{computer}: {signer} rejects {payload}")
        command, token = self.computers[computer].run_payment(payload, overrides=False)
        self._check_computer(computer)
        if command.code is None:
            reject(token, signer, reason := f"Objection {len(self.story):03}", self.clock())
            command.poll()
            command.interrupt()
            if reason in command.output and signer.key in self.ledger.held[computer].keys:
                self.ledger.rejections[computer, payload].add(signer.key)
                self._note("a rejection is received")

    def _note_signers(self, computer: str, signers: Sequence[Signer]) -> set[str]:
        """Count what a payment's signers attempt, and return the keys that may count."""
        ledger, keys = self.ledger, self.ledger.valid_keys(signers)
        self._note("a leaver signs a token", happened=len(keys) < len(signers))
        is_short = len(signers) > 1 and not ledger.held[computer].allow_operation(keys)
        self._note("signers do not meet the policy", happened=is_short)
        return keys

    def _must_sign(self, computer: str, signers: Sequence[Signer]) -> bool:
        """Return whether nothing may prevent a payment. An unapproved name can merge votes."""
        terms, keys = self.ledger.held[computer], self.ledger.valid_keys(signers)
        return (
            self._is_ready(computer)
            and len(keys) == len(signers)
            and terms.allow_operation(keys)
            and not (terms.counts_persons and self._has_new_names(computer))
        )

    def pay(
        self, computer: str, payload: str, signers: Sequence[Signer], *, overrides: bool = False
    ) -> bool:
        ledger, terms = self.ledger, self.ledger.held[computer]
        self._begin(f"{computer}: {signers} approve {payload}, {overrides=}")
        command, token = self.computers[computer].run_payment(payload, overrides=overrides)
        self._check_computer(computer)
        if command.code is None:
            approve(token, signers)
            command.poll()
            command.interrupt()
        is_signed, keys = bool(self._signatures), self._note_signers(computer, signers)
        self._signatures.clear()
        self._note("a payment is signed" if is_signed else "a payment is refused")
        detail = f"{signers} under {terms}:\n{command.output}"
        if is_signed:
            is_met = terms.allow_operation(keys)
            self.require(is_met, PersonsInvariant.SIGNATURE_MEETS_POLICY, detail)
        if (computer, payload) in ledger.rejections:
            active = ledger.rejections[computer, payload]
            active -= {it.key for it in signers}
            names = {it.user for it in ledger.leavers if it.key in active}
            is_heir = any(it.user in names for it in signers)
            self._note("a rejecter's name approves with a new key", happened=is_heir)
            is_bound = not (active and is_signed) or overrides
            self.require(is_bound, PersonsInvariant.REJECTION_BINDS, f"{active}; {detail}")
            if is_signed:
                active.clear()
        elif self._must_sign(computer, signers):
            self.require(is_signed, PersonsInvariant.PAYMENT_IS_SIGNED, detail)
        return is_signed

    def pay_through_executor(self, computer: str, signers: Sequence[Signer]) -> bool:
        self._begin(f"an executor with {computer}'s roster receives the approvals of {signers}")
        has_token, refusal = self.computers[computer].pay_through_executor("rent.csv", signers)
        terms, keys = self.ledger.held[computer], self._note_signers(computer, signers)
        self._note(
            "an executor refuses" if refusal else "an executor signs", happened=has_token
        )
        self._note("an executor issues no token", happened=not has_token)
        detail = f"{signers} under {terms}: {refusal}"
        is_met = terms.allow_operation(keys)
        self.require(refusal or is_met, PersonsInvariant.EXECUTOR_MEETS_POLICY, detail)
        # An executor is installed only if every key can meet the policy.
        if self._must_sign(computer, signers) and self._is_possible(computer, None, ""):
            self.require(not refusal, PersonsInvariant.PAYMENT_IS_SIGNED, detail)
        return not refusal

    # --- Changes of people ---

    def _is_ready(self, computer: str) -> bool:
        return self._is_orderly and self.ledger.is_current(computer)

    def _has_new_names(self, computer: str) -> bool:
        recorded = {it.user: it.person for it in self.ledger.held[computer].people}
        return self.computers[computer].persons() != recorded

    def _is_possible(self, computer: str, arrival: Arrival | None, leaving: str) -> bool:
        """Return whether each key's users who stay meet the policy."""
        terms = self.ledger.held[computer]
        groups = (
            {it.key for it in self.signers() if it.user in key.users - {leaving}}
            for key in self._console.truth().keys.values()
        )
        return (
            self._is_ready(computer)
            and all(map(terms.allow_operation, groups))
            and not self._has_new_names(computer)
            and not (arrival and arrival.user in self.users)
        )

    def change_people(
        self, computer: str, arrival: Arrival | None, leaving: str, *, by_plan: bool
    ) -> bool:
        """Add, remove or replace a person. Everyone who has an account approves each step."""
        ledger, machine = self.ledger, self.computers[computer]
        self._begin(f"{computer}: {arrival} joins, {leaving or None} leaves, {by_plan=}")
        self._check_computer(computer)
        self._count_change(computer, arrival, by_plan=by_plan)
        is_possible = self._is_possible(computer, arrival, leaving)
        if by_plan and arrival:  # See ``_run_plan``.
            is_possible &= all(it.user != arrival.user for it in ledger.leavers)
        before, leavers = (
            (self._console.truth(), ledger.held[computer]),
            ledger.known_leavers(computer),
        )
        shared = (FILE_KEY,) if by_plan else (FILE_KEY, COIN_KEY)
        move = Move(arrival.user, leaving, shared) if arrival else Move("", leaving)
        run, screen = self._run_plan if by_plan else self._run_window, StringIO()
        person = arrival.person if arrival else ""
        if arrival and arrival.used_key:
            run(computer, move, person, arrival.used_key, screen)
            is_refused = ledger.accounts.get(arrival.user) != arrival.used_key
            self.require(is_refused, PersonsInvariant.USED_KEY_IS_REFUSED, screen.getvalue())
        self._key_names.append(new_key := f"key{len(self._key_names)}")
        is_finished = run(computer, move, person, new_key, screen)
        detail = f"{move}:\n{screen.getvalue()}"
        self._judge_policies(computer, leavers, detail)
        self._note(
            f"a {'plan' if by_plan else 'window'} {'finishes' if is_finished else 'stops'}"
        )
        if is_possible:
            self.require(is_finished, PersonsInvariant.CHANGE_IS_MADE, detail)
        if is_finished:
            listed = {it.user: it.key for it in ledger.held[computer].people}
            is_true = move.is_complete(self._console.truth()) and leaving not in listed
            is_true &= not arrival or listed.get(arrival.user) == ledger.accounts.get(
                arrival.user
            )
            self.require(is_true, PersonsInvariant.DONE_IS_TRUE, detail)
        else:
            machine.abandon_move()
            self._is_orderly &= before == (self._console.truth(), ledger.held[computer])
        return is_finished

    def _count_change(self, computer: str, arrival: Arrival | None, *, by_plan: bool) -> None:
        ledger = self.ledger
        self._note("a change on an old roster", happened=not ledger.is_current(computer))
        if arrival:
            names = {it.user for it in ledger.leavers}
            persons = {it.person for terms in ledger.policies.values() for it in terms.people}
            self._note("a user name is reused", happened=arrival.user in names)
            is_reused = not by_plan and arrival.person in persons - {""}
            self._note("a person's name is reused", happened=is_reused)

    def _run_window(self, computer: str, move: Move, person: str, key: str, screen) -> bool:
        change = people_change(move, self._console.references(), person)
        run = self.computers[computer].open_move(change, screen)
        for _ in range(MOST_STOPS):
            keys = Keyring({**self.ledger.accounts, move.joining: key})
            try:
                goes_on = run.answer(self.ledger.accounts, keys)
            except ApproverError as error:
                print(error.title, error.detail, file=screen)
                goes_on = False
            self._check_computer(computer)
            if run.is_finished or run.has_failed or not goes_on:
                break
        print(run, file=screen)
        run.close()
        return run.is_finished

    def _run_plan(self, computer: str, move: Move, _person: str, key: str, screen) -> bool:
        def signers() -> list[Signer]:
            self._check_computer(computer)
            return self.signers()

        users = sorted({*self.ledger.accounts, move.joining} - {move.leaving, ""})
        command, folder = self.computers[computer].run_plan(users, move.leaving)
        answer_plan(command, folder, signers, key)
        self._check_computer(computer)
        print(command.output, file=screen)
        # An old plan must not create a leaver again, so it may omit that name with a warning.
        is_omitted = move.joining and move.joining not in self.users
        is_warned = re.search(rf"WARNING.*\b{move.joining}\b", command.output)
        return command.code == 0 and not (is_omitted and is_warned)
