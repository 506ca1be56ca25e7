# SPDX-License-Identifier: Apache-2.0
"""Random changes of people, keys and policies, on two computers that know different things.

``people_team`` has the actions and the invariants, and ``people_ledger`` is the oracle. The
rules prefer changes that take an approver away, so that a short run reaches a quorum's limit.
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

from tests.team.ledger import APPROVERS
from tests.team.people_ledger import Change, Move, TrueKey, Verb
from tests.team.people_team import How, PeopleInvariant, PeopleTeam
from tests.team.random_runs import choices, pick, run_machine, seldom, usually, weighted
from tests.team.team import FrontEnd

pytestmark = [
    pytest.mark.linux_only("the coordinator requires Linux"),
    pytest.mark.usefixtures("qapp"),
]

RUNS, USUAL_RUNS, STEPS = 10, 5, 12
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
        """Return what the People tab would offer. It lists the keys that it has seen."""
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
    )
    def move_people(self, computer, move, stops, then, change_spec):
        """Begin or continue a change of people, and interrupt it once."""
        team = self.team
        if computer not in team.procedures:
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

    @rule(computer=computers, user=choices, gets_roster=st.booleans())
    def log_in(self, computer, user, gets_roster):
        self.team.log_in(computer, pick(self.crypto_users(), user))
        if gets_roster:
            self.team.give_roster(computer)

    @rule(computer=st.none() | computers)
    def restart_or_replace_an_hsm(self, computer):
        self.team.restart(computer) if computer else self.team.replace_hsm()


@pytest.mark.long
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


def test_stop_from_an_outdated_listing_ends_when_the_owner_logs_in(team):
    how, users = How(FrontEnd.COMMAND), frozenset(APPROVERS[1:])
    team.generate(TrueKey("payroll", "user2", users, use=3, manage=2))
    team.log_in("north", "user3")
    assert team.change("south", Change(Verb.SHARE, "user1", "payroll"), how)

    assert team.change("north", Change(Verb.DELETE, "user4"), how)
    assert team.counts["refreshed after a stop"] == 1


@pytest.mark.long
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


@pytest.mark.long
def test_only_admin_can_be_replaced_but_not_removed(tmp_path):
    with closing(PeopleTeam(tmp_path, admin_quorum=1, is_lenient=False)) as team:
        for move in Move("", "admin2"), Move("", "admin3"), Move("", "admin"):
            team.begin_move("north", move)
            team.advance("north")
        assert team.truth.admins == {"admin"}

        team.begin_move("north", Move("admin4", "admin"))
        team.advance("north")

        assert team.truth.admins == {"admin4"}
