# SPDX-License-Identifier: Apache-2.0
"""Test harness for changes of people on a cluster whose set-up is finished."""

from contextlib import closing
from dataclasses import replace
from hashlib import sha256
from pathlib import Path

from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.people.change import (
    LostKey,
    Newcomer,
    PeopleChange,
    pending_change,
)
from approver_gui.features.setup.people.runner import PeopleRunner
from approver_gui.features.setup.people.steps import preview
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.stops import ChangeStep
from approver_gui.flows.ceremony.operations.kinds import (
    GenerateKeyOperation,
    KeyKind,
    NewKeyConfig,
)
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.hsm import requests
from approver_gui.hsm.types import Role
from approver_gui.keys.team.roster import Roster
from approver_gui.tokens import policy as policies
from approver_gui.tokens.operation_file import encoding
from approver_gui.tokens.sheet import SheetSignature
from approver_gui.tokens.voters import Policy
from tests.features.setup.runs import Run, password_of
from tests.hsm.approvers import approved, key_of, public_pem, signed


def user_config(name: str) -> UserConfig:
    return UserConfig(name, Role.ADMIN if name.startswith("admin") else Role.CRYPTO_USER)


class ChangeHarness:
    """A finished set-up, and the people who answer the stops of a change."""

    def __init__(self, folder: Path, admins: tuple[str, ...] = ()) -> None:
        self.setup = Run(folder, admins)
        self.setup.restart(rehearse=False)
        self.setup.until(stops.FinishedStop)
        self.flow, self.drive = self.setup.runner.flow, self.setup.drive
        self.key = self.flow.read_facts().key.reference
        self.keys: dict[str, str] = {}  # the names of replaced approval keys
        self.seen: list[stops.Stop] = []

    @property
    def roster(self) -> Roster:
        return self.flow.services.roster_file.load()

    def users(self) -> set[str]:
        return {it.username for it in self.flow.read_facts().cluster_state.users} - {"app_user"}

    def session(self, name: str):
        flow = self.flow.commands.ceremonies()
        flow.session.open_session()
        flow.session.log_in(name, user_config(name).role, password_of(name))
        return flow

    def shares(self, name: str) -> dict[str, set[str]]:
        session = self.session(name).session
        keys = session.state.cluster_state.keys
        session.close()
        return {key.label: set(key.shared_with) for key in keys if key.use_quorum}

    def second_key(self) -> str:
        flow = self.session("user2")
        key_config = NewKeyConfig(
            "user2", "second", KeyKind("ec-secp256r1"), ("user1", "user3")
        )
        reference = flow.run(GenerateKeyOperation(key_config)).cluster_state.keys[-1].reference
        flow.session.close()
        return reference

    def set_policy(self, policy: Policy) -> None:
        services, roster = self.flow.services, self.roster
        members = tuple(replace(it, person=it.username.title()) for it in roster.members)
        services.roster_file.save(replace(roster, members=members))
        PolicyEditor(services.roster_file, services.journal, services.clock).create_first(
            WantedPolicy(policy)
        )

    def open(self, change: PeopleChange, shown=(), options=None) -> PeopleRunner:
        dependencies, connection = (
            self.setup.site.context().dependencies,
            self.setup.plan.target.connection,
        )
        self.runner = PeopleRunner(change, connection, dependencies, self.drive, options, shown)
        return self.runner

    def until(self, is_wanted, *, restarts: bool = False) -> stops.Progress:
        """Answer stops. With ``restarts``, kill the runner once at each distinct stop."""
        killed = set()
        for _ in range(120):
            progress = self.runner.run()
            stop = progress.stop
            if is_wanted(stop):
                return progress
            place = type(stop), tuple(row.state for row in progress.changes)
            if restarts and place not in killed:
                killed.add(place)
                self.runner.cancel_token()
                self.open(pending_change(self.flow.services.journal) or self.runner.change)
                continue
            self.seen.append(stop)
            self.answer(stop)
        raise AssertionError(progress.changes)

    def finish(self, change: PeopleChange, *, restarts: bool = False) -> stops.Progress:
        self.open(change)
        return self.until(lambda stop: isinstance(stop, stops.FinishedStop), restarts=restarts)

    def approve(self, stop: stops.ApprovalsStop, *people: UserConfig) -> None:
        token = stop.token.saved.path.read_bytes()
        for person in people:
            if stop.kind is ChangeStep.POLICY:
                change = policies.parse(token)
                signature = key_of(person.username).sign_sheet(encoding(change.body))
                reply = policies.dump(change.signed(SheetSignature("", signature)))
            else:
                name = self.keys.get(person.username, person.username)
                reply = approved(token, name, role=person.role.value)
                reply = reply.replace(f'"{name}"'.encode(), f'"{person.username}"'.encode())
            (self.drive / f"{sha256(reply).hexdigest()[:8]}.json").write_bytes(reply)
        self.runner.poll()

    def answer(self, stop: stops.Stop) -> None:
        runner = self.runner
        match stop:
            case stops.PasswordStop(who):
                runner.give_password(password_of(who.username))
            case stops.VisitStop(who):
                runner.begin_visit(password_of(who.username))
            case stops.ReviewStop():
                runner.confirm()
            case stops.RegistrationStop(who):
                name = self.keys.get(who.username, who.username)
                reply = signed(stop.token.saved.path.read_bytes(), name)
                runner.offer((("signed.json", reply), ("key.pem", public_pem(name))))
                runner.register_key()
            case stops.ApprovalsStop():
                self.approve(stop, *stop.approvers)
            case stops.ManualStop():
                runner.acknowledge_advice()
            case _:
                raise stop.error


def replacing_user3(team: ChangeHarness, *more: str, **options) -> PeopleChange:
    """Return a change in which user4 joins and user3 leaves."""
    return PeopleChange(
        (Newcomer(user_config("user4"), (team.key, *more)),), (user_config("user3"),), **options
    )


USER3_LEAVES = PeopleChange(leaving=(user_config("user3"),))


def enable_mfa(flow, name: str) -> None:
    with closing(flow.session):
        challenge = flow.session.ask(requests.StartMfa(name, user_config(name).role))
        flow.session.ask(requests.FinishMfa(signed(challenge.file, name), public_pem(name)))


def preview_change(team: ChangeHarness, change: PeopleChange):
    known = team.flow.services.recognition.known_keys.load()
    return preview(change, team.flow.read_facts().cluster_state, known, team.roster)


def lost_key_of(name: str) -> tuple[LostKey, ...]:
    return (LostKey(user_config(name), key_of(name).public.fingerprint().hex()),)


def is_stop_of_kind(kind: ChangeStep):
    return lambda stop: getattr(stop, "kind", None) is kind
