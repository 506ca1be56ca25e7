# SPDX-License-Identifier: Apache-2.0
"""A team whose people, keys and policy change: its actions and invariants.

Each change that reaches the cluster is judged by the cluster's state before and after it, and
by what its front end had shown until then.
"""

import re
import shutil
from collections import Counter
from collections.abc import Callable, Collection
from dataclasses import dataclass, field, replace
from enum import Enum
from functools import partial
from io import StringIO
from pathlib import Path

from approver_gui.errors import ApproverError
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import LoggedIn
from tests.keys.stand_ins import Clock
from tests.team.computers.front_ends import Home, RunningCommand
from tests.team.computers.people import (
    Console,
    ObservedCluster,
    PeopleComputer,
    people_installation,
)
from tests.team.computers.people_runs import (
    RunningMove,
    RunningOperation,
    approve,
    operation_of,
    people_change,
)
from tests.team.ledger import REQUESTERS
from tests.team.people_ledger import Change, Knowledge, Move, Signer, TrueKey, Truth, Verb
from tests.team.team import FrontEnd

MOST_STOPS = 40
# A deletion without a reason is refused if this becomes true while its token is waiting.
_UNSEEN = "has not seen the keys"
_UNCHECKED = re.compile(f"{_UNSEEN}|other computers (cannot be|were not) checked")


class PeopleInvariant(Enum):
    KNOWN_KEY_IS_KEPT = "A key that this computer knows is lost only if it is abandoned by name"
    DOUBT_IS_SHOWN = "Any other key is lost only after a warning that it could not be checked"
    ADMINS_REMAIN = "The admins can meet their quorum"
    POLICY_IS_MENTIONED = "Whoever deletes a person whom the policy requires is warned"
    POLICY_STAYS_POSSIBLE = "A known key falls below the policy only if it is abandoned by name"
    HARMLESS_IS_DONE = "An approved change that loses nothing is made"
    MOVE_IS_FINISHED = "A person is added, removed or replaced if nothing prevents it"
    FINISHED_IS_TRUE = (
        "After a finished change, the newcomer can approve and the leaver is gone"
    )
    POLICY_OMITS_LEAVER = "After a finished removal, the policy does not need the leaver"


@dataclass(frozen=True)
class How:
    front_end: FrontEnd
    abandons: bool = False  # one key that the change would lose, even if it would lose several


@dataclass(eq=False)
class Errand:
    """A change that a front end has begun."""

    computer: str
    user: str
    change: Change
    abandoned: Collection[str]
    token: Path
    approvers: set[str]  # who could approve it at all times since it began
    may_fail: bool
    command: RunningCommand | RunningOperation | None = None
    screen: StringIO = field(default_factory=StringIO)
    is_done: bool = False

    def __repr__(self) -> str:
        return f"{self.computer}'s {self.change}"


@dataclass(eq=False)
class Procedure:
    """A change of people that a computer has begun. ``run`` is None after a restart."""

    move: Move
    is_possible: bool
    is_disturbed: bool = False  # by anything else that has changed since it began
    run: RunningMove | None = None
    screen: StringIO = field(default_factory=StringIO)


@dataclass(frozen=True)
class Effect:
    """A change that the cluster has made, and what its computer knew and showed before it."""

    change: Change
    before: Truth
    after: Truth
    certain: set[str]
    shown: str


class PeopleTeam:
    """Two coordinators' computers. North has set up the cluster; south has only its roster."""

    def __init__(self, folder: Path, *, admin_quorum: int, is_lenient: bool) -> None:
        self.clock, installed = Clock(), people_installation()
        self.clock.move(hours=1)
        installed.copy_to(folder)
        shutil.rmtree(folder / "south")
        self._console = Console(folder, self.clock)
        self._keys = self._console.keys
        self.story = [f"{admin_quorum=}, {is_lenient=}"]
        self.counts: Counter[str] = Counter()
        self.waiting: list[Errand] = []
        self.procedures: dict[str, Procedure] = {}  # by computer
        self._sessions: dict[tuple[str, str], CoordinatorFlow] = {}  # by computer and user
        self._effects: list[Effect] = []
        self._has_latest_roster = {"north"}
        self._screen = StringIO()  # of the front end that is running
        self.knowledge = {"north": Knowledge(dict(self.truth.keys)), "south": Knowledge()}
        self.computers = {
            name: PeopleComputer(
                Home(folder / name, self.clock, tuple),
                ObservedCluster(
                    folder,
                    self.clock,
                    self.knowledge[name].note_listing,
                    partial(self._on_change, name),
                ),
                installed,
            )
            for name in REQUESTERS
        }
        assert self.computers["north"].draft_policy(2, "", "admin", folder / "unused").code == 0
        if is_lenient:
            self._console.assume_the_worst()
        for service in ("quorum", "user") if admin_quorum > 1 else ():
            self._console.set_quorum(service, admin_quorum)
        self.computers["south"].log_in("admin").session.close()
        self.give_roster("south")

    @property
    def truth(self) -> Truth:
        return self._console.truth()

    def close(self) -> None:
        for name in self.computers:
            self.restart(name)
        self._console.close()

    def require(self, condition: object, invariant: Enum, detail: object) -> None:
        self.counts[invariant.name] += 1
        assert condition, f"{invariant.value}: {detail}"

    def _begin(self, sentence: str) -> None:
        self.story.append(sentence)
        self.counts["actions"] += 1
        self.clock.move(seconds=1)

    # --- Judging what the cluster did ---

    def _on_change(self, computer: str, change: Change, before: Truth, after: Truth) -> None:
        certain = self.knowledge[computer].certain(before.keys)
        self._effects.append(Effect(change, before, after, certain, self._screen.getvalue()))
        for name, knowledge in self.knowledge.items():
            if name == computer:
                knowledge.note_own(change, before)
            else:
                knowledge.note_foreign(before, after)
        for user in before.users - after.users:
            self._keys[user] += "x"  # for the next holder of the name
        self._disturb()
        for errand in self.waiting:
            errand.approvers &= after.approvers(errand.change)
            errand.may_fail |= errand.user not in after.users
            errand.may_fail |= after.needed(errand.change) != before.needed(errand.change)

    def _disturb(self) -> None:
        for procedure in self.procedures.values():
            procedure.is_disturbed |= procedure.screen is not self._screen

    def _judge(self, computer: str, abandoned: Collection[str]) -> list[Change]:
        """Check the changes since the last call, and return them."""
        effects, self._effects = self._effects, []
        for effect in effects:
            before, after, change = effect.before, effect.after, effect.change
            self.story.append(f"    the cluster executes {change}")
            self.counts[change.verb.value] += 1
            context = f"{computer} showed:\n{effect.shown}"
            for label in sorted(before.whole_keys() - after.whole_keys()):
                detail = f"{after.keys[label]}; {context}"
                self.story.append(f"    {label} is lost")
                if label in effect.certain or label in abandoned:
                    self.require(label in abandoned, PeopleInvariant.KNOWN_KEY_IS_KEPT, detail)
                else:
                    is_told = _UNCHECKED.search(effect.shown)
                    self.require(is_told, PeopleInvariant.DOUBT_IS_SHOWN, detail)
            self.require(
                len(after.admins) >= max(after.quorums.values()),
                PeopleInvariant.ADMINS_REMAIN,
                f"{sorted(after.admins)} remain for {after.quorums}; {context}",
            )
            required = self.computers[computer].roster().policy.required_persons
            if required & (before.users - after.users):
                is_told = "policy" in effect.shown
                self.require(is_told, PeopleInvariant.POLICY_IS_MENTIONED, context)
        for user in {
            it for effect in effects for it in effect.before.users - effect.after.users
        }:
            self._log_out(lambda _name, other, user=user: other == user)
        return [effect.change for effect in effects]

    def prove(self) -> None:
        """Let the cluster confirm that the keys that count as whole can be managed and used."""
        self._begin("everyone registers, and each key that remains signs")
        truth = self.truth
        for user in sorted(truth.users - truth.registered):
            self._console.register(user)
        for label in sorted(truth.whole_keys()):
            self._console.manage_and_use(truth.keys[label])
        if (value := truth.quorums["quorum"]) > 1:
            self._console.set_quorum("quorum", value)

    # --- Single changes ---

    def _blocked(self, computer: str, change: Change, truth: Truth) -> set[str]:
        machine = self.computers[computer]
        return truth.blocked_by(change, machine.roster().policy, machine.trusted(self._keys))

    def _may_fail(self, computer: str, change: Change, abandoned: Collection[str]) -> bool:
        truth = self.truth
        belief = self.knowledge[computer].belief(truth)
        endangered = truth.endangered_by(change) | self._blocked(computer, change, truth)
        if not change.key:  # The owner's session lists the key.
            endangered |= belief.endangered_by(change) | self._blocked(computer, change, belief)
        logins = {user for _name, user in self._sessions} | {it.user for it in self.waiting}
        is_in_use = change.verb is Verb.PASSWORD and change.target in logins
        # A runner may have a session or an admin's token.
        is_in_use |= not change.key and any(it.run for it in self.procedures.values())
        return bool(
            not truth.accepts(change)
            or is_in_use
            or truth.endangers_admins(change)
            or endangered - set(abandoned)
        )

    def _is_approved(self, errand: Errand) -> bool:
        """Return whether its approvers meet the quorum and the policy of its computer."""
        roster = self.computers[errand.computer].roster()
        trusted = self.computers[errand.computer].trusted(self._keys)
        able = {user for user in errand.approvers if trusted.get(user)}
        persons = able & self.computers[errand.computer].voters(self._keys)
        needed = self.truth.needed(errand.change)
        return not needed or (
            len(able) >= max(needed, roster.policy.needed or 0)
            and roster.policy.required_persons <= persons
        )

    def _free_user(self, change: Change) -> str | None:
        """Return who can request a change. An admin can have only one token."""
        truth = self.truth
        if change.key:
            return truth.keys[change.key].owner
        busy = {errand.user for errand in self.waiting}
        return min(truth.admins - busy - {change.target}, default=None)

    def start(self, computer: str, change: Change, how: How) -> Errand | None:
        """Begin a change, until it ends or waits for approvals."""
        if (user := self._free_user(change)) is None:
            return None
        truth, machine = self.truth, self.computers[computer]
        endangered = truth.endangered_by(change) | self._blocked(computer, change, truth)
        abandoned = sorted(endangered)[:1] if how.abandons else []
        self._begin(f"{computer}: {user} starts {change}, {how.front_end.value}, {abandoned=}")
        token, approvers = machine.new_folder() / "token.json", set(truth.approvers(change))
        if change.verb is Verb.PASSWORD:
            self._log_out(lambda _name, other: other == change.target)
        may_fail = self._may_fail(computer, change, abandoned)
        for procedure in self.procedures.values():
            procedure.is_disturbed |= not change.key  # It may need this admin's token.
        errand = Errand(computer, user, change, abandoned, token, approvers, may_fail)
        self._screen = errand.screen
        is_busy = any((it.computer, it.user) == (computer, user) for it in self.waiting)
        if how.front_end is FrontEnd.COMMAND or is_busy:
            errand.command = machine.run_change(change, user, token, abandoned, errand.screen)
        else:
            flow = self._session(computer, user)
            operation = operation_of(change, self._console.references())
            errand.command = RunningOperation(flow, operation, token, abandoned, errand.screen)
        if errand.command.code is None:
            self.waiting.append(errand)
            self.counts["two changes wait"] += len(self.waiting) > 1
        else:
            self._conclude(errand, may_fail=may_fail or not self._is_approved(errand))
        return errand

    def finish(self, errand: Errand | None) -> None:
        """Let everyone who can approve a waiting change do so."""
        if errand not in self.waiting:
            return
        self.waiting.remove(errand)
        self._begin(f"{sorted(errand.approvers)} approve {errand}")
        may_fail = errand.may_fail or not self._is_approved(errand)
        may_fail |= self._may_fail(errand.computer, errand.change, errand.abandoned)
        approve(errand.token, self._keys.signers(errand.approvers))
        self._screen = errand.screen
        start = errand.screen.tell()
        errand.command.poll()
        errand.command.interrupt()
        may_fail |= _UNSEEN in errand.screen.getvalue()[start:]
        self._conclude(errand, may_fail=may_fail)

    def _conclude(self, errand: Errand, *, may_fail: bool) -> None:
        errand.is_done = errand.change in self._judge(errand.computer, errand.abandoned)
        if not errand.is_done:
            self.story.append(f"    exit code {errand.command.code}")
            self.counts[f"exit code {errand.command.code}"] += 1
        if not may_fail:
            detail = (
                f"{errand} with {list(self.truth.keys.values())}:\n{errand.screen.getvalue()}"
            )
            self.require(errand.is_done, PeopleInvariant.HARMLESS_IS_DONE, detail)

    def change(self, computer: str, change: Change, how: How) -> bool:
        """Make a change from start to finish, and return whether the cluster executed it."""
        machine = self.computers[computer]
        is_approved = machine.roster().policy.required_persons <= machine.voters(self._keys)
        blocked = self.knowledge[computer].certain(self._blocked(computer, change, self.truth))
        self.finish(errand := self.start(computer, change, how))
        if errand and is_approved and blocked - {*errand.abandoned}:
            self.require(not errand.is_done, PeopleInvariant.POLICY_STAYS_POSSIBLE, blocked)
        if errand and not errand.is_done and change.verb is Verb.DELETE:
            truth = self.truth
            feared = self.knowledge[computer].belief(truth).endangered_by(change)
            if feared and not truth.endangered_by(change):  # Follow the stop's advice.
                self.counts["refreshed after a stop"] += 1
                for owner in sorted({truth.keys[label].owner for label in feared}):
                    self.log_in(computer, owner)
                self.finish(errand := self.start(computer, change, how))
        return bool(errand and errand.is_done)

    # --- Add, Remove and Replace ---

    def _is_possible(self, computer: str, move: Move) -> bool:
        """Return whether no step of a move loses anything, and each can get its approvals."""
        truth, roster = self.truth, self.computers[computer].roster()
        belief, policy = self.knowledge[computer].belief(truth), roster.policy
        machine, terms = self.computers[computer], roster.steps[-1].change.after
        trusted = {user for user, is_latest in machine.trusted(self._keys).items() if is_latest}
        voters = trusted & machine.voters(self._keys)
        if (
            self.waiting
            or computer not in self._has_latest_roster
            or not {it.username for it in terms.people} <= truth.users
            or not truth.users == truth.registered == trusted
            or truth.whole_keys() != truth.keys.keys()
            or not policy.required_persons <= voters
            or min(len(voters), len(trusted - {move.leaving})) < terms.to_change
        ):
            return False
        for change in move.changes(truth):
            approvers = truth.approvers(change)
            is_approved = not truth.needed(change) or (
                len(approvers) >= max(truth.needed(change), policy.needed or 0)
                and policy.required_persons <= approvers - {move.leaving}
            )
            is_lost = truth.endangered_by(change) or belief.endangered_by(change)
            known = trusted | {move.joining}
            is_lost = is_lost or any(
                it.blocked_by(change, policy, known) for it in (truth, belief)
            )
            if (
                is_lost
                or truth.endangers_admins(change)
                or not (is_approved and truth.accepts(change))
            ):
                return False
            truth, belief = truth.after(change), belief.after(change)
            truth = replace(truth, registered=truth.users)
        return True

    def begin_move(self, computer: str, move: Move) -> None:
        self.counts["moves on an old roster"] += computer not in self._has_latest_roster
        self._begin(f"{computer} begins {move}")
        self.procedures[computer] = Procedure(move, self._is_possible(computer, move))

    def advance(self, computer: str, stops: int = MOST_STOPS) -> None:
        """Answer some stops of a change of people. One that is stuck is abandoned."""
        procedure, machine = self.procedures[computer], self.computers[computer]
        self._screen, roster = procedure.screen, machine.roster()
        if procedure.run is None:
            change = people_change(
                move := procedure.move, self._console.references(), move.joining
            )
            procedure.run = machine.open_move(change, procedure.screen)
        run, has_ended = procedure.run, stops == MOST_STOPS
        for _ in range(stops):
            self._begin(f"{computer} answers {run}")
            try:
                goes_on = run.answer(self.truth.registered, self._keys)
            except ApproverError as error:
                print(error.title, error.detail, file=procedure.screen)
                goes_on = False
            self._judge(computer, ())
            if run.is_finished or run.has_failed or not goes_on:
                has_ended = True
                break
        if machine.roster() != roster:
            self._note_roster(computer)
        if has_ended:
            self._end_move(computer)

    def _end_move(self, computer: str) -> None:
        procedure = self.procedures.pop(computer)
        move, run, truth = procedure.move, procedure.run, self.truth
        self.story.append(f"    it ends at {run}")
        run.close() if run.is_finished else run.abandon()
        self.counts[f"{move.name}: {'finished' if run.is_finished else 'stopped'}"] += 1
        detail = f"{move} ends at {run}, with {truth}:\n{procedure.screen.getvalue()}"
        # An admin has one token at a time, and the other computer's change may be holding it.
        is_held = self.procedures and "has an active token" in str(run)
        if procedure.is_disturbed or is_held or (run.has_failed and _UNSEEN in str(run)):
            return
        if procedure.is_possible:
            self.require(run.is_finished, PeopleInvariant.MOVE_IS_FINISHED, detail)
        if run.is_finished:
            self.require(move.is_complete(truth), PeopleInvariant.FINISHED_IS_TRUE, detail)
        if run.is_finished and procedure.is_possible and move.leaving:
            terms = self.computers[computer].roster().steps[-1].change.after
            named = {*terms.policy.required_persons, *(it.username for it in terms.people)}
            is_omitted = terms.is_free or move.leaving not in named
            self.require(is_omitted, PeopleInvariant.POLICY_OMITS_LEAVER, detail)

    def pause(self, computer: str) -> None:
        if (procedure := self.procedures.get(computer)) and procedure.run:
            self._begin(f"{computer} pauses")
            procedure.run.pause()

    # --- Knowledge ---

    def _session(self, computer: str, user: str) -> CoordinatorFlow:
        """Return a window's session, which stays open until its computer restarts."""
        flow = self._sessions.get((computer, user))
        if flow is None or not isinstance(flow.session.state, LoggedIn):
            flow = self._sessions[computer, user] = self.computers[computer].log_in(user)
        return flow

    def _log_out(self, is_meant: Callable[[str, str], bool]) -> None:
        """End the sessions and tokens for which ``is_meant(computer, user)`` is true."""
        for errand in [it for it in self.waiting if is_meant(it.computer, it.user)]:
            self.waiting.remove(errand)
            errand.command.interrupt()
        for login in [it for it in self._sessions if is_meant(*it)]:
            self._sessions.pop(login).session.close()

    def log_in(self, computer: str, user: str) -> None:
        self._begin(f"{computer}: {user} logs in")
        self._session(computer, user).session.read_cluster_state()

    def generate(self, key: TrueKey) -> None:
        self._begin(f"cloudhsm-cli generates {key}")
        self._console.generate(key)
        self._screen = StringIO()
        self._disturb()

    def register(self, computer: str, user: str) -> None:
        self._begin(f"{user} registers a key, and {computer} adds it to the roster")
        self._screen = StringIO()
        self._console.register(user)
        self.computers[computer].trust(Signer(user, self._keys[user]))
        self._note_roster(computer)

    def restart(self, computer: str) -> None:
        self._begin(f"{computer} restarts")
        self._log_out(lambda name, _user: name == computer)
        if (procedure := self.procedures.get(computer)) and procedure.run:
            procedure.run.close()
            procedure.run = None

    def replace_hsm(self) -> None:
        for name in self.computers:
            self.restart(name)
        self._begin("one HSM is replaced")
        self._console.replace_hsms(1)
        for computer in self.computers.values():
            computer.log_in(min(self.truth.admins), has_new_hsms=True).session.close()

    # --- Rosters and policies ---

    def _note_roster(self, computer: str) -> None:
        """Note a changed roster. A command that is waiting may count with either version."""
        self._has_latest_roster = {computer}
        self._disturb()
        for errand in self.waiting:
            errand.may_fail |= errand.computer == computer

    def give_roster(self, computer: str) -> None:
        """Send a computer the roster that was changed last. A forked policy is refused."""
        if computer not in self._has_latest_roster:
            (other,) = self._has_latest_roster
            self._begin(f"{computer} imports {other}'s roster")
            if refusal := self.computers[computer].take_roster(self.computers[other]):
                self.story.append(f"    {refusal}")
                self.counts["refused rosters"] += 1
                return
            self._has_latest_roster.add(computer)
            self._screen = StringIO()
            self._disturb()
            for errand in self.waiting:
                errand.may_fail |= errand.computer == computer

    def change_policy(self, computer: str, needed: int, person: str) -> None:
        """Have a policy approved by everyone who has not left."""
        self._begin(f"{computer} changes the policy: {needed=}, {person=}")
        machine, users = self.computers[computer], sorted(self.truth.users)
        self._screen = StringIO()
        path = machine.new_folder() / "policy.json"
        ended = machine.draft_policy(needed, person, users[0], path)
        if path.exists():
            ended = machine.adopt_policy(path, self._keys.signers(users))
        self.story.append(f"    exit code {ended.code}")
        if ended.code == 0:
            self.counts["policy changes"] += 1
            self._note_roster(computer)
