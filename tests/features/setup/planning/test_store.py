# SPDX-License-Identifier: Apache-2.0
"""Stored plans, and plans for existing clusters and for set-ups that 0.2.0 left unfinished."""

import shlex
import tarfile
from collections import Counter
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup.config import ClusterConfig
from approver_gui.features.setup.flow import open_setup
from approver_gui.features.setup.plan import PURPOSES
from approver_gui.features.setup.planning.checks import inspect_cluster
from approver_gui.features.setup.planning.draft import AuthoritySource, draft_of
from approver_gui.features.setup.planning.review import Topic, locked_topics, problems
from approver_gui.features.setup.planning.store import PlanStore, recover_setup
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.runner import SetupRunner
from approver_gui.flows.ceremony.operations.key_purposes import (
    read_key_purposes,
    record_purpose,
)
from approver_gui.flows.ceremony.operations.kinds import KeyKind, KeyName
from approver_gui.flows.cluster.cluster_connection import OverSsh
from approver_gui.flows.cluster.setup_target import target_text
from approver_gui.hsm.types import Role
from approver_gui.keys.team.signers import signature_of
from approver_gui.payloads.formats import Purpose
from approver_gui.settings import AppFolders, load
from approver_gui.signing.rsa_key import from_der
from approver_gui.signing.token_file import Approval
from approver_gui.tokens import codec, operation_file
from tests.features.setup.harness import CLUSTER_CONFIG, USERS, SetupHarness, login
from tests.features.setup.plans import a_draft, an_aws_draft, dependencies_of
from tests.features.setup.runs import Run
from tests.flows.cluster_harness import password_of
from tests.hsm.approvers import key_of

RELEASED = Path(__file__).parents[3] / "data/released-setups-0.2.0.tar.xz"


@pytest.fixture
def store(tmp_path):
    return PlanStore(AppFolders.under(tmp_path / "home"))


@pytest.fixture
def harness(tmp_path):
    with closing(SetupHarness(tmp_path)) as opened:
        yield opened


@pytest.fixture
def released(request, tmp_path):
    """Return a harness for the files that version 0.2.0 left at the requested stage."""
    with tarfile.open(RELEASED) as archive:
        for member in archive:
            if member.isfile() and member.name.startswith(f"{request.param}/"):
                path = tmp_path / member.name.partition("/")[2]
                for folder in path.parents[::-1]:
                    folder.mkdir(mode=0o700, exist_ok=True)
                path.write_bytes(archive.extractfile(member).read())
                path.chmod(member.mode)
    with closing(SetupHarness(tmp_path, hsms=None)) as opened:
        yield opened


def recover(released):
    saved = load(released.places.settings_file).settings.setup_target
    moved = f"{saved.rpartition(':')[0]}:{released.state_file}"
    return recover_setup(moved, dependencies_of(released))


def test_store_keeps_the_current_plan_and_one_plan_for_each_cluster(store, tmp_path):
    assert store.load() is None
    first = a_draft(tmp_path).plan()
    store.save(first)
    assert first.target.connection.state_file.parent.is_dir()
    assert a_draft(tmp_path).plan().target != first.target
    second = an_aws_draft(tmp_path).plan()
    store.save(second)
    assert (store.load(), store.load_for(second.target)) == (second, None)
    created = second.with_cluster("cluster-abc234")
    store.save(created)
    assert open_plan(store.current_file) == created
    store.clear()
    assert store.load() is None
    assert (store.load_for(first.target), store.load_for(created.target)) == (first, created)


def test_command_names_the_current_plan_and_a_custom_home(tmp_path):
    home = tmp_path / "sam's home"
    store = PlanStore(AppFolders.under(home))
    setup = ["cluster", "setup", "--plan", str(store.current_file)]
    assert shlex.split(store.command()) == ["approver-gui", "--home", str(home), *setup]
    usual = PlanStore(AppFolders.from_environment({"HOME": str(home)}))
    assert "--home" not in usual.command()


def test_invalid_plan_does_not_replace_the_stored_one(store, tmp_path):
    plan = a_draft(tmp_path).plan()
    store.save(plan)
    with pytest.raises(RefusedError):
        store.save(replace(plan, hsms=0))
    assert store.load() == plan


def test_saved_ssh_options_are_accepted_only_from_the_data_folder(store, tmp_path):
    connection = OverSsh(("ssh", "-p", "2222", "bastion"), cluster_id="cluster-abc234")
    plan = an_aws_draft(tmp_path).with_connection(connection).plan()
    store.save(plan)
    assert store.load().target.connection == connection
    with pytest.raises(RefusedError, match="single ssh destination"):
        open_plan(store.current_file)


@pytest.mark.parametrize(
    ("released", "authority", "users"),
    [("fetched", "issuing", ()), ("signed", "ours", ()), ("one-user", "ours", USERS)],
    indirect=["released"],
)
def test_released_setup_with_open_choices_gives_a_prefilled_draft(released, authority, users):
    journal = released.entries()
    recovered = recover(released)
    draft = recovered.draft
    assert (recovered.plan, draft.crypto_users, released.entries()) == (None, users, journal)
    for name in USERS[len(users) :]:
        draft = draft.with_person(name, Role.CRYPTO_USER)
    assert problems(draft) == ()
    plan = draft.plan()
    assert (plan.target, plan.authority.name) == (released.target, authority)
    assert (draft.existing_hsms, draft.hsms) == (1, 2)


@pytest.mark.parametrize("released", ["registered", "key"], indirect=True)
def test_released_setup_with_every_choice_gives_a_plan(released):
    plan, facts = (
        recover(released).plan,
        open_setup(released.target, dependencies_of(released)).read_facts(),
    )
    assert (plan.cluster_config, plan.cluster_config.key.kind) == (
        facts.cluster_config,
        KeyKind.P256,
    )
    assert (plan.requires_sheet, plan.rejection_blocks) == (True, facts.key is None)
    PlanStore(released.places).save(plan)
    assert recover(released) is None


def test_nothing_is_recovered_without_a_cluster(harness):
    harness.state_file.unlink()
    for saved in ("", "unreadable", target_text(harness.target)):
        assert recover_setup(saved, dependencies_of(harness)) is None


@pytest.mark.long
def test_draft_is_prefilled_from_a_cluster_that_another_computer_set_up(harness, tmp_path):
    harness.with_key()
    key = harness.flow().commands.find_key(login("user1"), CLUSTER_CONFIG.key.label)
    dependencies = replace(
        dependencies_of(harness), places=AppFolders.under(tmp_path / "other")
    )
    blank = a_draft(tmp_path, users=0).with_connection(harness.target.connection)
    draft = inspect_cluster(blank, dependencies, (key.public, key.private))
    assert (draft.admins, draft.crypto_users) == (("admin",), USERS)
    assert (draft.config().key, draft.authority) == (
        CLUSTER_CONFIG.key,
        AuthoritySource.ELSEWHERE,
    )
    assert problems(draft) == ()
    (problem,) = problems(draft.with_approvals(3))
    assert str(problem.title) == "Another key has this label"

    with closing(SetupHarness(tmp_path / "other")) as other:
        moved = inspect_cluster(
            draft.with_connection(other.target.connection), dependencies_of(other)
        )
    assert (moved.crypto_users, moved.label) == ((), blank.label)
    assert (moved.authority, moved.requires_sheet) == (AuthoritySource.CREATE, True)


def test_plan_that_omits_destroyable_accepts_an_existing_key_in_the_form(harness, tmp_path):
    assert harness.with_key().key.destroyable
    key = harness.flow().commands.find_key(login("user1"), CLUSTER_CONFIG.key.label)
    blank = a_draft(tmp_path, users=0).with_connection(harness.target.connection)
    draft = inspect_cluster(blank, dependencies_of(harness), (key.public, key.private))

    opened = draft_of(replace(draft, destroyable=None).plan(), blank)
    opened = replace(opened.with_facts(draft.known), keys=draft.keys)

    assert (opened.destroyable, problems(opened)) == (None, ())
    assert problems(replace(opened, destroyable=False))


def test_large_cluster_prefills_only_admins_and_the_keys_users(harness, tmp_path):
    harness.with_key()
    facts = open_setup(harness.target, dependencies_of(harness)).read_facts()
    known = next(user for user in facts.cluster_state.users if user.username == "user1")
    blank = a_draft(tmp_path, users=0).with_target(harness.target)
    for count, expected in ((5, 8), (40, 3)):
        others = (replace(known, username=f"other{number}") for number in range(count))
        state = replace(facts.cluster_state, users=(*facts.cluster_state.users, *others))
        draft = blank.prefilled(
            replace(facts, cluster_state=state, cluster_config=ClusterConfig())
        )
        assert (draft.admins, len(draft.crypto_users)) == (("admin",), expected)


def test_changes_that_the_existing_cluster_would_refuse_are_problems(harness, tmp_path):
    harness.with_key()
    flow = open_setup(harness.target, dependencies_of(harness))
    flow.read_facts()
    facts = flow.require_sheets()
    blank = a_draft(tmp_path, users=0)
    draft = blank.with_target(harness.target).prefilled(facts)
    assert problems(draft_of(draft.plan(), blank).with_facts(facts)) == ()
    assert locked_topics(facts) == set(Topic) - {Topic.ADMINS}
    quorum = replace(facts.cluster_state, quorum_values=(("user", 2), ("quorum", 2)))
    guarded = draft.with_facts(replace(facts, cluster_state=quorum))
    keyless = draft.with_facts(replace(facts, key=None))
    for title, changed in {
        "The key already exists": replace(draft, label="other"),
        "This cluster already has an approval policy": replace(draft, excludes_requester=True),
        "Key type not available": replace(keyless, kind=KeyKind.ED25519),
        "The admin quorum is already set": guarded,
        "Cannot create users": guarded.with_person("sam", Role.ADMIN).with_admin_quorum(2),
    }.items():
        assert [str(problem.title) for problem in problems(changed)] == [title]


def test_limit_on_shares_is_not_reported_as_too_many_users_for_an_existing_key(
    harness, tmp_path
):
    harness.with_key()
    facts = open_setup(harness.target, dependencies_of(harness)).read_facts()
    draft = a_draft(tmp_path, users=66).with_target(harness.target).with_facts(facts)
    for label, is_reported in ((facts.key.label, False), ("new", True)):
        titles = [str(problem.title) for problem in problems(replace(draft, label=label))]
        assert ("Too many users" in titles) is is_reported


def test_opened_plan_uses_its_ca_once_it_exists_but_a_new_plan_creates_one(harness, tmp_path):
    harness.chosen()
    authorities, new = harness.flow().authorities(), a_draft(tmp_path, authority_name="ours")
    opened = draft_of(new.plan(), new).with_authorities(authorities)
    assert (opened.authority, opened.plan()) == (AuthoritySource.EXISTING, new.plan())
    assert new.with_authorities(authorities).plan().authority.name == "issuing-2"


def test_planned_purpose_is_recorded_once_and_only_for_its_cluster(harness):
    key = harness.with_key().key
    flow = open_setup(harness.target, dependencies_of(harness))
    flow.read_facts()
    journal, cluster = flow.services.journal, flow.services.recognition.known_cluster
    for purpose in (None, Purpose.RELEASES, Purpose.PAYMENTS, Purpose.PAYMENTS):
        record_purpose(journal, key.reference, purpose)
    assert (
        sum(
            "purpose" in entry.facts
            for entry in journal.about(key=KeyName(key.reference).short)
        )
        == 2
    )
    assert read_key_purposes(journal, cluster).of(KeyName(key.reference)) == {Purpose.PAYMENTS}
    assert read_key_purposes(journal, None).uses == ()


class PlannedRun(Run):
    """A run of a given plan in a set-up harness, with that harness's passwords."""

    def __init__(self, harness, plan):
        self.drive, self.backups = harness.folder / "usb", harness.folder / "ca"
        self.drive.mkdir()
        self.backups.mkdir()
        store = PlanStore(harness.places)
        store.save(plan)
        self.runner = SetupRunner(store.load(), dependencies_of(harness), store.save)
        self.runner.use_folder(self.drive)

    def sign(self, stop, *names):
        """Sign the token and its sheet, with the keys from the test data if it has them."""
        if not isinstance(stop, stops.ApprovalsStop):
            super().sign(stop, *names)
            return
        path = stop.token.saved.path
        token = codec.parse(path.read_bytes())
        sheet = operation_file.parse_operation(path.with_suffix(".sheet.json").read_bytes())
        for name in names:
            file = self.drive.with_name(f"{name}.der")
            key = from_der(file.read_bytes(), trusted=True) if file.exists() else key_of(name)
            token = token.with_approval(Approval(name, "crypto-user", key.sign(token.digest)))
            signed_sheet = operation_file.dump(sheet.signed(signature_of(key, sheet)))
            (self.drive / f"{name}.signed.sheet.json").write_bytes(signed_sheet)
        (self.drive / "signed.json").write_bytes(codec.dump(token))

    def answer(self, stop):
        if isinstance(stop, stops.PasswordStop):
            self.runner.give_password(password_of(stop.user.username))
        elif isinstance(stop, stops.VisitStop) and stop.needs_password:
            self.runner.begin_visit(password_of(stop.user.username))
        else:
            super().answer(stop)


@pytest.mark.long
@pytest.mark.parametrize(
    "released", ["fetched", "signed", "one-user", "registered", "key"], indirect=True
)
def test_released_setup_continues_to_the_end_without_repeating_a_change(released):
    draft = recover(released).draft
    for name in USERS[len(draft.crypto_users) :]:
        draft = draft.with_person(name, Role.CRYPTO_USER)
    PlannedRun(released, draft.plan()).until(stops.FinishedStop)
    events = Counter(released.event_names())
    once = ("authority_chosen", "csr_signed", "activation_begun", "key_making_begun")
    assert [events[event] for event in (*once, "execution_begun")] == [1] * 5
    assert (events["user_creation_begun"], events["hsm_creation_begun"]) == (3, 2)


@pytest.mark.long
@pytest.mark.parametrize("purpose", PURPOSES)
def test_defaults_lead_to_a_verified_test_signature(tmp_path, purpose):
    plan = a_draft(tmp_path).with_purpose(purpose).plan()
    with closing(SetupHarness(tmp_path, hsms=None)) as harness:
        harness.state_file = plan.target.connection.state_file
        facts = PlannedRun(harness, plan).until(stops.FinishedStop).facts
    assert (facts.rehearsed.approvers, facts.roster.policy) == (USERS[:2], plan.policy)
