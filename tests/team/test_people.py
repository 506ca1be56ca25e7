# SPDX-License-Identifier: Apache-2.0
"""Random changes of people, keys and policies, on two computers that know different things.

``people_team`` has the actions and the invariants, and ``people_ledger`` is the oracle. The
rules prefer changes that take an approver away, so that a short run reaches a quorum's limit.

``persons_team`` and ``persons_ledger`` do the same for the question of whose approval counts.
Their rules prefer to reuse a leaver's name or key, and to omit a required approver.
"""

from collections import Counter
from contextlib import closing
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from hypothesis import note
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, precondition, rule

from tests.team.ledger import APPROVERS, OWNER
from tests.team.people_ledger import Change, Move, Signer, TrueKey, Verb
from tests.team.people_team import How, PeopleInvariant, PeopleTeam
from tests.team.persons_team import Arrival, Demands, PersonsInvariant, PersonsTeam
from tests.team.random_runs import choices, pick, run_machine, seldom, usually, weighted
from tests.team.team import FrontEnd

pytestmark = [
    pytest.mark.linux_only("the coordinator requires Linux"),
    pytest.mark.usefixtures("qapp"),
    pytest.mark.long,
]

RUNS, USUAL_RUNS, STEPS = 10, 2, 12
USERS, ADMINS = (*APPROVERS, "user5", "user6"), ("admin", "admin2", "admin3", "admin4")
ATTRIBUTES = "sign=false", "modifiable=false", "sign=true"
FRONT_ENDS = FrontEnd.COMMAND, FrontEnd.WINDOW

computers = st.sampled_from(["north", "south"])
quorums = st.sampled_from([(2, 2), (3, 2), (2, 3), (3, 3)])
verbs = weighted(
    (Verb.DELETE, 4), (Verb.UNSHARE, 3), (Verb.ATTRIBUTE, 2), *((v, 1) for v in Verb)
)
change_specs = st.tuples(verbs, choices, choices, seldom)
"""A verb, the choice of its key, the choice of its target, and whether that is an admin."""
hows = st.builds(How, st.sampled_from(FRONT_ENDS), seldom)
moves = st.tuples(st.sampled_from(["replace", "remove", "add"]), choices, seldom)
stop_counts = st.integers(1, 9)
interruptions = st.sampled_from(["restart", "pause", "change", "move", "leave"])


class PeopleMachine(RuleBasedStateMachine):
    def __init__(self, counts: Counter[str]) -> None:
        super().__init__()
        self.counts, self._temporary, self.team = counts, TemporaryDirectory(), None

    @initialize(
        admin_quorum=weighted((2, 2), (1, 1)),
        is_lenient=usually,
        owner=choices,
        size=st.sampled_from([3, 4]),
        values=quorums,
        seen_by=st.sampled_from(["north", "south", None]),
        first=computers,
        second=computers,
        change_spec=change_specs,
        how=hows,
        move=st.none() | st.tuples(computers, moves, stop_counts, interruptions, change_specs),
    )
    def start(self, admin_quorum, is_lenient, owner, size, values, seen_by, move, **changes):
        folder = Path(self._temporary.name)
        self.team = PeopleTeam(folder, admin_quorum=admin_quorum, is_lenient=is_lenient)
        self.generate_key(owner, size, values, seen_by)
        if move:
            self.move_people(*move)
        self.let_two_changes_wait(verb=None, order=True, **changes)

    def teardown(self) -> None:
        if team := self.team:
            note("\n".join(team.story))
            try:
                for name in team.computers:
                    team.restart(name)
                team.prove()
            finally:
                team.close()
            self.counts.update(team.counts, runs=1)
        self._temporary.cleanup()

    def change_for(self, change_spec) -> Change:
        """Return a change that the cluster would accept, if there is one."""
        (verb, key, target, is_admin), truth = change_spec, self.team.truth
        label = ""
        if verb in (Verb.SHARE, Verb.UNSHARE, Verb.ATTRIBUTE):
            label, is_admin = pick(truth.keys, key), False
        targets = {
            Verb.ATTRIBUTE: ATTRIBUTES[::-1],
            Verb.QUORUM: ("user=2", "user=3", "quorum=2", "quorum=3"),
        }.get(verb, ADMINS if is_admin else USERS)
        changes = [Change(verb, it, label) for it in targets]
        return pick(
            [it for it in changes if replace(truth, is_lenient=True).accepts(it)] or changes,
            target,
        )

    # --- Changes ---

    @rule(computer=computers, change_spec=change_specs, how=hows)
    def change(self, computer, change_spec, how):
        self.team.change(computer, self.change_for(change_spec), how)

    @rule(
        first=computers,
        second=computers,
        change_spec=change_specs,
        verb=st.none() | verbs,
        how=hows,
    )
    def change_twice(self, first, second, change_spec, verb, how):
        """Make two changes to the same key, or of the same role."""
        self.team.change(first, self.change_for(change_spec), how)
        self.team.change(
            second, self.change_for((verb or change_spec[0], *change_spec[1:])), how
        )

    @rule(
        first=computers,
        second=computers,
        change_spec=change_specs,
        verb=st.none() | verbs,
        order=usually,
        how=hows,
    )
    def let_two_changes_wait(self, first, second, change_spec, verb, order, how):
        other = verb or change_spec[0], change_spec[1], change_spec[2] + 1, change_spec[3]
        errands = [
            self.team.start(first, self.change_for(change_spec), how),
            self.team.start(second, self.change_for(other), how),
        ]
        for errand in errands[:: 1 if order else -1]:
            self.team.finish(errand)

    @precondition(lambda self: len(self.team.waiting) < 2)
    @rule(computer=computers, change_spec=change_specs, how=hows)
    def start_change(self, computer, change_spec, how):
        self.team.start(computer, self.change_for(change_spec), how)

    @precondition(lambda self: self.team.waiting)
    @rule(errand=choices)
    def finish_change(self, errand):
        self.team.finish(pick(self.team.waiting, errand))

    @rule(
        computer=computers, user=choices, is_admin=seldom, shares=st.none() | choices, how=hows
    )
    def add_by_hand(self, computer, user, is_admin, shares, how):
        """Create and register a user, whose name may be that of a deleted one."""
        change = self.change_for((Verb.CREATE, 0, user, is_admin))
        if self.team.change(computer, change, how):
            self.team.register(computer, change.target)
            if shares is not None and not is_admin:
                label = pick(self.team.truth.keys, shares)
                self.team.change(computer, Change(Verb.SHARE, change.target, label), how)

    @rule(
        computer=computers, needed=weighted((0, 1), (2, 1), (3, 1)), person=st.none() | choices
    )
    def change_policy(self, computer, needed, person):
        name = "" if person is None else pick(self.crypto_users(), person)
        self.team.change_policy(computer, needed, name)

    # --- Add, Remove and Replace ---

    def move_for(self, computer: str, kind: str, choice: int, is_admin: bool) -> Move:
        """Return what the Team tab would offer. It lists the keys that it has seen."""
        truth, names = self.team.truth, ADMINS if is_admin else USERS
        absent = [it for it in names if it not in truth.users]
        present = [it for it in names if it in truth.users]
        joining = pick(absent, choice) if absent and kind != "remove" else ""
        leaving = pick(present, choice) if kind != "add" or not joining else ""
        known = self.team.knowledge[computer].keys.values()
        keys = [it.label for it in known if not leaving or leaving in it.users]
        return Move(joining, leaving, tuple(keys) if joining and not is_admin else ())

    @rule(
        computer=computers,
        move=moves,
        stops=stop_counts,
        then=interruptions,
        change_spec=change_specs,
        is_sent=usually,
    )
    def move_people(self, computer, move, stops, then, change_spec, is_sent=True):
        """Begin or continue a change of people, and interrupt it once."""
        team = self.team
        if computer not in team.procedures:
            if is_sent:
                team.give_roster(computer)
            team.begin_move(computer, self.move_for(computer, *move))
        team.advance(computer, stops)
        (other,) = team.computers.keys() - {computer}
        match then:
            case "pause":
                team.pause(computer)
            case "restart":
                team.restart(computer)
            case "change":
                team.change(other, self.change_for(change_spec), How(FrontEnd.COMMAND))
            case "move" if other not in team.procedures:
                team.begin_move(other, self.move_for(other, "remove", move[1] + 1, move[2]))
                team.advance(other)
        if then != "leave" and computer in team.procedures:
            team.advance(computer)

    @precondition(lambda self: self.team.procedures)
    @rule(computer=choices)
    def finish_move(self, computer):
        self.team.advance(pick(self.team.procedures, computer))

    # --- Knowledge ---

    def crypto_users(self) -> list[str]:
        truth = self.team.truth
        return sorted(truth.users - truth.admins)

    @precondition(lambda self: len(self.team.truth.keys) < 5)
    @rule(
        owner=choices,
        size=st.sampled_from([3, 4]),
        values=quorums,
        seen_by=st.none() | computers,
    )
    def generate_key(self, owner, size, values, seen_by):
        everyone = self.crypto_users()
        owner = everyone[owner % 2 % len(everyone)]  # so that the others can be deleted
        users = frozenset([owner, *[it for it in everyone[::-1] if it != owner][: size - 1]])
        if len(users) >= max(values):
            self.team.generate(
                TrueKey(f"key{len(self.team.truth.keys)}", owner, users, *values)
            )
            if seen_by:
                self.team.log_in(seen_by, owner)

    @precondition(lambda self: self.unregistered())
    @rule(computer=computers)
    def register(self, computer):
        for user in self.unregistered():
            self.team.register(computer, user)

    def unregistered(self) -> list[str]:
        truth = self.team.truth
        return sorted(truth.users - truth.registered)

    @rule(computer=computers, user=choices)
    def log_in(self, computer, user):
        self.team.log_in(computer, pick(self.crypto_users(), user))

    @rule(computer=computers)
    def send_roster(self, computer):
        self.team.give_roster(computer)

    @rule(computer=st.none() | computers)
    def restart_or_replace_an_hsm(self, computer):
        self.team.restart(computer) if computer else self.team.replace_hsm()


def test_no_key_is_lost_when_people_change(cases, dice):
    counts = run_machine(PeopleMachine, cases(RUNS, USUAL_RUNS), STEPS, dice)

    # The first run always lets two deletions wait, and the second would lose a key.
    assert counts["two changes wait"], counts
    assert counts[PeopleInvariant.HARMLESS_IS_DONE.name], counts


@pytest.fixture
def team(tmp_path):
    with closing(PeopleTeam(tmp_path, admin_quorum=2, is_lenient=True)) as team:
        yield team


@pytest.mark.parametrize("front_end", FRONT_ENDS, ids=lambda it: it.value)
def test_second_of_two_waiting_changes_is_stopped_before_a_lockout(team, front_end):
    how = How(front_end)
    assert team.change("south", Change(Verb.DELETE, "user4"), how)
    for changes in (
        (Change(Verb.DELETE, "user3"), Change(Verb.UNSHARE, "user2", "treasury")),
        (Change(Verb.DELETE, "admin3"), Change(Verb.QUORUM, "quorum=3")),
    ):
        first, second = (
            team.start("north", changes[0], how),
            team.start("south", changes[1], how),
        )
        assert team.waiting == [first, second]
        team.finish(first)
        team.finish(second)
        assert (first.is_done, second.is_done) == (True, False)


@pytest.mark.parametrize("front_end", FRONT_ENDS, ids=lambda it: it.value)
def test_loss_through_an_outdated_listing_follows_a_warning(team, front_end):
    how = How(front_end)
    team.log_in("north", "user2")
    for user in "user3", "user4":
        assert team.change("south", Change(Verb.UNSHARE, user, "treasury"), how)

    assert not team.change("south", Change(Verb.DELETE, "user2"), how)
    assert team.change("north", Change(Verb.DELETE, "user2"), how)
    assert team.counts[PeopleInvariant.DOUBT_IS_SHOWN.name] == 1


@pytest.mark.parametrize("front_end", FRONT_ENDS, ids=lambda it: it.value)
def test_removal_below_the_policys_minimum_needs_the_keys_label(team, front_end):
    team.change_policy("north", 3, "")
    assert team.change("north", Change(Verb.DELETE, "user4"), How(front_end))
    unshare = Change(Verb.UNSHARE, "user3", "treasury")
    assert not team.change("north", unshare, How(front_end))
    assert team.counts[PeopleInvariant.POLICY_STAYS_POSSIBLE.name] == 1
    assert team.change("north", unshare, How(front_end, abandons=True))


def test_stop_from_an_outdated_listing_ends_when_the_owner_logs_in(team):
    how, users = How(FrontEnd.COMMAND), frozenset(APPROVERS[1:])
    team.generate(TrueKey("payroll", "user2", users, use=3, manage=2))
    team.log_in("north", "user3")
    assert team.change("south", Change(Verb.SHARE, "user1", "payroll"), how)

    assert team.change("north", Change(Verb.DELETE, "user4"), how)
    assert team.counts["refreshed after a stop"] == 1


@pytest.mark.parametrize(
    "move",
    [Move("user5", "user4", ("release-key", "treasury")), Move("admin4", "admin")],
    ids=lambda it: it.name,
)
def test_replacement_is_finished_despite_restarts(team, move):
    team.begin_move("north", move)
    for interrupt in team.restart, team.pause:
        team.advance("north", 5)
        interrupt("north")
    team.advance("north")

    assert team.counts[PeopleInvariant.POLICY_OMITS_LEAVER.name] == 1


def test_only_admin_can_be_replaced_but_not_removed(tmp_path):
    with closing(PeopleTeam(tmp_path, admin_quorum=1, is_lenient=False)) as team:
        for move in Move("", "admin2"), Move("", "admin3"), Move("", "admin"):
            team.begin_move("north", move)
            team.advance("north")
        assert team.truth.admins == {"admin"}

        team.begin_move("north", Move("admin4", "admin"))
        team.advance("north")

        assert team.truth.admins == {"admin4"}


# --- Persons, user names and keys ---

PERSONS_RUNS, USUAL_PERSONS_RUNS, PERSONS_STEPS = 10, 1, 8
persons = weighted(("", 2), ("Bob", 1), ("Alice", 1), ("Carol", 1))
first_persons = st.fixed_dictionaries(dict.fromkeys(("admin2", *APPROVERS[:3]), persons))
demands = st.builds(Demands, weighted((2, 3), (3, 1)), weighted(("Bob", 3), ("", 1)), seldom)
groups = st.tuples(
    weighted(("others", 3), ("pair", 2), ("leaver", 3), ("everyone", 2)), choices
)
"""Who signs: all but the required approver, two users, a leaver and others, or everyone."""
arrivals = st.tuples(weighted((0, 3), (1, 1)), persons, st.none() | choices)
"""The choice of a free user name, the person, and the choice of a key that was held before."""
checks = st.sampled_from(["payment", "executor", "policy", "omission"])


class PersonsMachine(RuleBasedStateMachine):
    def __init__(self, counts: Counter[str]) -> None:
        super().__init__()
        self.counts, self._temporary, self.team = counts, TemporaryDirectory(), None

    @initialize(persons=first_persons, demands=demands)
    def start(self, persons, demands):
        folder = Path(self._temporary.name)
        self.team = PersonsTeam(folder, {**persons, "user4": "Bob"}, demands)
        self.ledger = self.team.ledger

    def teardown(self) -> None:
        if team := self.team:
            note("\n".join(team.story))
            team.close()
            self.counts.update(team.counts, runs=1)
        self._temporary.cleanup()

    def group(self, computer: str, kind: str, choice: int) -> list[Signer]:
        terms, signers = self.ledger.held[computer], self.team.signers("crypto-user")
        required = {it.key for it in terms.people if it.person in terms.required}
        others = [it for it in signers if it.key not in required]
        if kind == "leaver" and self.ledger.leavers:
            leaver = pick(self.ledger.leavers, choice)
            others = [it for it in signers if it.user != leaver.user]
            others.sort(key=lambda it: it.key not in required)
            return [leaver, *others[: terms.to_change - 1]]
        pair = [pick(signers, choice), pick(signers, choice + 1)]
        return {"others": others or pair, "everyone": signers}.get(kind, pair)

    def leaver(self, choice: int) -> str:
        """Return a user who may leave, or "" if too few would remain."""
        users = [it.user for it in self.team.signers("crypto-user") if it.user != OWNER]
        return pick(users, choice) if len(users) > 2 else ""

    def arrival(self, computer: str, name: int, person: str, key: int | None) -> Arrival | None:
        """Return a newcomer, by default with the latest leaver's user name."""
        ledger, taken = self.ledger, self.team.users
        names = [it for it in (*USERS, *(it.user for it in ledger.leavers)) if it not in taken]
        known = ledger.known_keys(computer)
        keys = [it.key for it in (*self.team.signers(), *ledger.leavers) if it.key in known]
        # An admin may use their own key as a crypto user, too, and a plan names no newcomer.
        own = {it.key for it in self.team.signers("admin")}
        used_key = "" if key is None else pick([it for it in keys if it not in own], key)
        return Arrival(pick(names, name), person, used_key) if names else None

    def same_demands(self, computer: str) -> Demands:
        terms = self.ledger.held[computer]
        return Demands(terms.needed, min(terms.required, default=""), terms.counts_persons)

    @rule(computer=computers, how=checks, group=groups)
    def ask(self, computer, how, group):
        """Ask a group for a new payment, or for a policy without a required approver."""
        team, signers = self.team, self.group(computer, *group)
        if how == "payment":
            team.pay(computer, f"invoice-{len(team.story)}.csv", signers)
        elif how == "executor":
            team.pay_through_executor(computer, signers)
        else:
            other_rules = Demands(5 - self.ledger.held[computer].needed)
            team.change_policy(computer, other_rules, signers, omits=how == "omission")

    @rule(
        computer=computers,
        user=choices,
        person=weighted(("Bob", 3), ("Alice", 1), ("", 1)),
        is_moved=st.booleans(),
        edits=st.booleans(),
        how=checks,
        group=groups,
        renews=st.booleans(),
    )
    def name_person(self, computer, user, person, is_moved, edits, how, group, renews):
        """Name a user without approvals. A moved name is taken from its other users."""
        team, listed = self.team, self.ledger.held[computer].people
        names = {it.user: "Robert" for it in listed if is_moved and it.person == person}
        names[pick(team.signers("crypto-user"), user + 1).user] = person
        team.name_persons(computer, names, edits=edits)
        self.ask(computer, how, group)
        if renews:
            team.change_policy(computer, self.same_demands(computer), team.signers())

    @rule(computer=computers, demands=demands, is_lost=seldom, is_sent=usually)
    def change_policy(self, computer, demands, is_lost, is_sent):
        if is_sent:
            self.team.send_roster(computer)
        self.team.change_policy(computer, demands, self.team.signers(), is_lost=is_lost)

    @precondition(lambda self: self.ledger.is_forked)
    @rule(computer=computers)
    def join_policies(self, computer):
        self.team.join_policies(computer)

    @rule(
        computer=computers,
        leaver=choices,
        logs_in=st.booleans(),
        how=st.sampled_from(["policy", "omission"]),
        kind=st.sampled_from(["everyone", "leaver"]),
        joiner=st.none() | computers,
    )
    def change_on_both(self, computer, leaver, logs_in, how, kind, joiner):
        """Remove a user on one computer, and change the policy on the other."""
        team, (other,) = self.team, self.team.computers.keys() - {computer}
        team.send_roster(computer)
        if user := self.leaver(leaver):
            team.change_people(computer, None, user, by_plan=False)
        if logs_in:
            team.log_in(other)
        self.ask(other, how, (kind, 0))
        if joiner and self.ledger.is_forked:
            team.join_policies(joiner)

    @rule(computer=computers, logs_in=seldom)
    def send_roster_or_log_in(self, computer, logs_in):
        self.team.log_in(computer) if logs_in else self.team.send_roster(computer)

    @rule(
        computer=computers,
        is_sent=st.booleans(),
        arrival=st.none() | arrivals,
        leaver=st.none() | choices,
        by_plan=st.booleans(),
        then=st.tuples(computers, checks, groups),
    )
    def change_people(self, computer, is_sent, arrival, leaver, by_plan, then):
        if is_sent:
            self.team.send_roster(computer)
        leaving = "" if arrival and leaver is None else self.leaver(leaver or 0)
        arrival = arrival or (None if leaving else (0, "", None))
        if (arrival := arrival and self.arrival(computer, *arrival)) or leaving:
            self.team.change_people(computer, arrival, leaving, by_plan=by_plan)
            self.ask(*then)

    @rule(
        computer=computers,
        second=st.none() | computers,
        is_sent=usually,
        leaver=choices,
        arrival=arrivals,
        by_plan=st.tuples(st.booleans(), st.booleans()),
        overrides=seldom,
    )
    def succeed_a_rejecter(
        self, computer, second, is_sent, leaver, arrival, by_plan, overrides
    ):
        """Let a user reject a payment and leave, and a newcomer approve the same payment."""
        team, payload = self.team, f"invoice-{len(self.team.story)}.csv"
        if not (user := self.leaver(leaver)):
            return
        team.send_roster(computer)
        team.reject(computer, payload, Signer(user, self.ledger.accounts[user]))
        team.change_people(computer, None, user, by_plan=by_plan[0])
        second = second or computer
        if is_sent and second != computer:
            team.send_roster(second)
        if newcomer := self.arrival(second, *arrival):
            team.change_people(second, newcomer, "", by_plan=by_plan[1])
        if is_sent and second != computer:
            team.send_roster(computer)
        team.pay(computer, payload, team.signers("crypto-user"), overrides=overrides)

    @precondition(lambda self: self.ledger.leavers)
    @rule(computer=computers, logs_in=usually, how=checks, leaver=choices, is_sent=seldom)
    def let_a_leaver_sign(self, computer, logs_in, how, leaver, is_sent):
        if is_sent:
            self.team.send_roster(computer)
        if logs_in:
            self.team.log_in(computer)
        self.ask(computer, how, ("leaver", leaver))

    @rule(computer=computers, user=choices, group=groups, overrides=seldom)
    def reject_and_ask_again(self, computer, user, group, overrides):
        team, payload = self.team, f"invoice-{len(self.team.story)}.csv"
        team.reject(computer, payload, pick(team.signers("crypto-user"), user))
        team.pay(computer, payload, self.group(computer, *group), overrides=overrides)


def test_approvals_belong_to_keys_when_names_are_reused(cases, dice):
    runs = cases(PERSONS_RUNS, USUAL_PERSONS_RUNS)
    counts = run_machine(PersonsMachine, runs, PERSONS_STEPS, dice)

    assert counts["actions"], counts


@pytest.fixture
def bobs_team(tmp_path):
    """A team whose policy requires Bob, who is user3. The other users are unnamed."""
    with closing(PersonsTeam(tmp_path, {"user3": "Bob"}, Demands(person="Bob"))) as team:
        yield team


@pytest.mark.parametrize("how", ["payment", "executor", "renewal"])
def test_assigned_name_does_not_replace_the_required_approver(bobs_team, how):
    team, signers = bobs_team, bobs_team.signers("crypto-user")
    team.name_persons("north", {"user2": "Bob", "user3": "Robert"}, edits=True)

    if how == "payment":
        assert not team.pay("north", "rent.csv", signers[:2])
        assert team.pay("north", "rent.csv", signers[2:])
    elif how == "executor":
        assert not team.pay_through_executor("north", signers[:2])
        assert team.pay_through_executor("north", signers[2:])
    else:
        assert not team.change_policy("north", Demands(person="Bob"), signers[:2])


@pytest.mark.parametrize("by_plan", [False, True], ids=["window", "plan"])
def test_newcomer_inherits_neither_key_nor_rejection_of_a_leaver(bobs_team, by_plan):
    team, leaver = bobs_team, Signer("user4", "user4")
    team.reject("north", "rent.csv", leaver)
    assert team.change_people("north", None, leaver.user, by_plan=by_plan)
    assert team.change_people("north", Arrival("user4", "", leaver.key), "", by_plan=by_plan)

    assert not team.pay("north", "rent.csv", team.signers("crypto-user"))
    assert team.pay("north", "rent.csv", team.signers("crypto-user"), overrides=True)
    assert team.counts[PersonsInvariant.USED_KEY_IS_REFUSED.name] == 1


def test_old_roster_does_not_bring_a_leaver_back(bobs_team):
    team, signers = bobs_team, bobs_team.signers("crypto-user")
    assert team.change_people("north", None, "user4", by_plan=False)

    team.change_people("south", Arrival("user5"), "", by_plan=False)
    for omits in False, True:
        assert not team.change_policy("south", Demands(), signers[2:], omits=omits)
    team.send_roster("south")
    assert team.change_people("south", Arrival("user5"), "", by_plan=True)


def test_forked_policies_are_joined_without_the_leaver(bobs_team):
    team = bobs_team
    assert team.change_people("north", None, "user4", by_plan=False)
    assert team.change_policy("south", Demands(3), team.signers())
    assert not team.send_roster("south")

    team.join_policies("south")

    assert all(map(team.ledger.is_current, team.computers)), team.story
    assert team.change_policy("south", Demands(), team.signers())
