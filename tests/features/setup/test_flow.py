# SPDX-License-Identifier: Apache-2.0
"""Tests a set-up from new cluster to first signature, restarting at each step."""

from contextlib import closing
from dataclasses import replace

import pytest

from approver_gui.cluster.port import NewCluster
from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
    RefusedError,
)
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.flow import knows_executor, open_setup
from approver_gui.features.setup.signed_steps import begin_first_signature
from approver_gui.features.setup.steps import SetupStep, StepStatus, view
from approver_gui.flows.ceremony.operations.kinds import KeyKind, request
from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.cluster_connection import Connection, Embedded, Local
from approver_gui.flows.cluster.cluster_identity import ClusterPurpose, Colour, KnownCluster
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.cluster.setup_target import (
    EmbeddedChoice,
    SetupTarget,
    aws,
    choice_by_hand,
)
from approver_gui.hsm import requests
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.types import KeyFilter, Role
from approver_gui.keys.sealed import AUTHORITY
from approver_gui.keys.store import KeyStore
from approver_gui.settings import AppFolders
from approver_gui.text import say
from tests.builders import NOW
from tests.features.setup.harness import CLUSTER_CONFIG, USERS, SetupHarness, login
from tests.features.setup.stage import next_step
from tests.flows.cluster_harness import a_key, fail_after, password_of, unknown_outcome
from tests.hsm.approvers import approved, public_pem, signed
from tests.hsm.embedded.owned import owned_cluster
from tests.keys.stand_ins import FAST_ARGON2, Clock, raise_no_keyring, secret

pytestmark = pytest.mark.long


@pytest.fixture
def env(tmp_path):
    with closing(SetupHarness(tmp_path)) as env:
        yield env


def test_setup_runs_from_new_cluster_to_first_signature(env):
    assert next_step(env.flow().read_facts()) is SetupStep.PAPERS
    assert next_step(env.flow().fetch_certificates()) is SetupStep.VERIFY
    env.confirm_roots()
    assert next_step(env.flow().read_facts()) is SetupStep.AUTHORITY
    assert next_step(env.with_authority()) is SetupStep.SIGN
    assert next_step(env.refreshed_flow().sign_csr(secret())) is SetupStep.INITIALISE
    assert next_step(env.refreshed_flow().initialise(env.cluster_id)) is SetupStep.HOST
    assert next_step(env.refreshed_flow().place_at_host()) is SetupStep.ACTIVATE
    assert next_step(env.refreshed_flow().activate(password_of("admin"))) is SetupStep.USERS
    assert next_step(env.refreshed_flow().save_config(CLUSTER_CONFIG)) is SetupStep.USERS
    for user in CLUSTER_CONFIG.users:
        env.refreshed_flow().create_user(login("admin"), user, password_of(user.username))
    assert next_step(env.flow().read_facts()) is SetupStep.REGISTER
    for name in USERS:
        env.register(name)
    assert next_step(env.flow().read_facts()) is SetupStep.KEY
    assert next_step(env.refreshed_flow().make_key(login("user1"))) is SetupStep.REHEARSE
    assert next_step(env.rehearse()) is None


def test_setup_steps_are_idempotent(env):
    env.signed()
    events_before = env.event_names()
    env.taken()
    env.refreshed_flow().choose_authority("ours")
    env.refreshed_flow().sign_csr(secret())
    assert env.event_names() == events_before
    for _ in range(2):
        env.refreshed_flow().initialise(env.cluster_id)
        env.refreshed_flow().place_at_host()
        env.refreshed_flow().save_config(CLUSTER_CONFIG)
        env.refreshed_flow().activate(password_of("admin"))
        for user in CLUSTER_CONFIG.users:
            env.refreshed_flow().create_user(login("admin"), user, password_of(user.username))
        env.refreshed_flow().make_key(login("user1"))
    events = env.event_names()
    once = ("initialised", "wishes_changed", "activation_done", "key_making_done", "csr_signed")
    assert {event: events.count(event) for event in once} == dict.fromkeys(once, 1)
    assert env.plane.asked == ["initialise"]
    sent = {requests.Activate: 1, requests.CreateUser: 3, requests.GenerateKeyPair: 1}
    assert {kind: env.asked_for(kind) for kind in sent} == sent


def test_key_registration_status_is_read_from_the_user_list(env):
    env.with_users()
    flow = env.refreshed_flow()
    flow.begin_registration(login("user1"))
    flow.registration.cancel()
    with pytest.raises(RefusedError, match="No registration"):
        flow.finish_registration(b"", b"")
    assert len(flow.read_facts().unregistered()) == len(USERS)
    begun = flow.begin_registration(login("user1"))
    assert flow.read_facts().is_activated  # cached, so the open session is not disturbed
    with pytest.raises(RefusedError, match="registration for user1 is in progress"):
        flow.begin_registration(login("user2"))
    env.faults[requests.RegisterQuorumKey] = fail_after(unknown_outcome())
    with pytest.raises(HsmOutcomeUnknownError):
        flow.finish_registration(signed(begun.token_file, "user1"), public_pem("user1"))
    assert flow.registration is None  # the flow has also refreshed its facts
    assert [user.username for user in flow.facts.unregistered()] == ["user2", "user3"]


def test_invalid_config_is_not_saved(env):
    with pytest.raises(RefusedError, match="listed twice"):
        env.refreshed_flow().save_config(
            replace(CLUSTER_CONFIG, users=CLUSTER_CONFIG.users * 2)
        )
    assert not env.refreshed_flow().folder.exists()


ADMINS = tuple(UserConfig(name, Role.ADMIN) for name in ("admin", "officer1", "officer2"))
GUARDED = replace(
    CLUSTER_CONFIG, users=(*CLUSTER_CONFIG.users, *ADMINS), admin_quorum=2, declined=""
)


def test_quorum_values_are_raised_only_after_admins_prove_key_possession(env):
    env.registered(GUARDED, (*USERS, "admin"))
    with pytest.raises(RefusedError):
        env.refreshed_flow().set_quorum_values(login("admin"))
    assert env.asked_for(requests.SetQuorumValue) == 0
    for name in ("officer1", "officer2"):
        env.register(name)
    flow = env.refreshed_flow()
    flow.set_quorum_values(login("admin"))
    assert flow.needs_user_value
    assert flow.notes
    value = flow.begin_user_value(login("admin"))
    value.take([("a", approved(value.ceremony.original, "admin", "officer1", role="admin"))])
    facts = flow.finish_user_value()
    assert view(facts, SetupStep.QUORUM).status is StepStatus.DONE
    assert facts.cluster_state.quorum_value("user") == 2
    assert not env.refreshed_flow().set_quorum_values(login("admin")).cli_error


def record_existing_key(flow):
    key = flow.commands.find_key(login("user1"), CLUSTER_CONFIG.key.label)
    return flow.record_key(CLUSTER_CONFIG.key, key)


def test_extractable_key_warning_appears_on_key_and_rehearsal_steps(env):
    env.with_users()
    hsm = env.connect()
    hsm.ask(requests.LogIn("user1", Role.CRYPTO_USER, password_of("user1")))
    leaves = hsm.ask(replace(request(CLUSTER_CONFIG.key), is_extractable=True)).private
    hsm.close()
    record_existing_key(env.refreshed_flow())
    facts = env.flow().read_facts()  # after a restart
    assert facts.extractable == (f"release-key ({leaves.reference})",)
    for step in (SetupStep.KEY, SetupStep.REHEARSE):
        assert "Generate a new key, use it instead" in str(view(facts, step).warning)
    assert view(facts, SetupStep.REGISTER).warning is None
    config = replace(CLUSTER_CONFIG, key=replace(CLUSTER_CONFIG.key, label="second"))
    env.refreshed_flow().save_config(config)
    facts = env.refreshed_flow().make_key(login("user1"))
    assert facts.key.label == "second"
    assert facts.extractable == (f"release-key ({leaves.reference})",)


def test_extractable_keys_listed_in_a_session_are_recorded_in_the_setup_facts(env):
    known = env.with_key().key
    flow = env.refreshed_flow()
    key = a_key(reference="0x9", label="old", is_extractable=True)
    alone = replace(key, use_quorum=0, manage_quorum=0)
    flow.take_keys("user2", [key, replace(key, is_extractable=None), alone])
    assert flow.read_local_facts().extractable == ("old (0x9)",)
    flow.take_keys("user2", [replace(key, reference=f"0x{at}") for at in range(25)])
    assert flow.read_local_facts().extractable[-2:] == ("old (0x19)", "+ 5")

    own = replace(key, reference=known.reference)  # the owner's listing is journalled
    env.refreshed_flow().take_keys("user1", [own])
    facts = env.flow().read_facts()
    assert facts.needs_new_key
    assert env.event_names()[-1] == "cluster_key_noted"
    env.refreshed_flow().take_keys("user1", [replace(own, is_extractable=False)])
    assert not env.flow().read_facts().extractable


def test_modified_rehearsal_file_is_refused_and_recreated(env):
    key = env.with_key().key
    flow = env.refreshed_flow()
    file, ceremonies = flow.rehearsal_file(), flow.commands.ceremonies()
    assert flow.rehearsal_file() == file
    file.write_bytes(b"Pay 42.\n")
    how = {"kind": KeyKind.RSA_2048, "file": file, "journal": flow.services.journal}
    with pytest.raises(RefusedError, match="not the rehearsal file"):
        begin_first_signature(ceremonies, login("user1"), key, **how)
    assert "operation_fixed" not in env.event_names()
    fresh = env.refreshed_flow().rehearsal_file()
    assert b"rehearsal" in fresh.read_bytes()
    assert env.event_names().count("rehearsal_written") == 2
    assert next_step(env.rehearse()) is None


def test_step_is_refused_if_another_window_changed_config(env):
    env.with_users()
    flow = env.refreshed_flow()
    other = replace(CLUSTER_CONFIG.key, manage=3, use=3)
    env.refreshed_flow().save_config(replace(CLUSTER_CONFIG, key=other))
    with pytest.raises(RefusedError, match="choices have changed since they were shown"):
        flow.make_key(login("user1"))
    assert env.asked_for(requests.GenerateKeyPair) == 0
    env.refreshed_flow().save_config(GUARDED)
    flow = env.refreshed_flow()
    env.refreshed_flow().save_config(replace(GUARDED, admin_quorum=3))
    with pytest.raises(RefusedError, match="choices have changed since they were shown"):
        flow.set_quorum_values(login("admin"))
    assert env.asked_for(requests.SetQuorumValue) == 0


def test_find_key_updates_outdated_key_details_in_the_journal(env):
    env.with_key()
    flow = env.refreshed_flow()
    entry = {"label": "release-key", "key": flow.read_facts().key.reference, "owner": "user1"}
    flow.record("cluster_key_noted", **entry, share_with=("user2",), manage=2, use=2)
    assert view(env.flow().read_facts(), SetupStep.KEY).status is StepStatus.STOPPED
    facts = record_existing_key(env.refreshed_flow())
    assert view(facts, SetupStep.KEY).status is StepStatus.DONE


# --- open_setup, as used by the windows and the command line ---


def a_session(connection: Connection) -> CloudhsmCli:
    return CloudhsmCli(cluster_connection.tool(connection))


def no_aws(_choice: object) -> None:
    raise HsmUnreachableError(say("No AWS"), say("boto3 is missing."), say("Install it."))


@pytest.fixture
def dependencies(tmp_path):
    clock = Clock()
    return SetupDependencies(
        places=AppFolders.under(tmp_path / "home"),
        clock=clock,
        open_hsm=a_session,
        store=lambda folder: KeyStore(folder, raise_no_keyring, clock, FAST_ARGON2, AUTHORITY),
        aws=no_aws,
    )


def test_open_setup_creates_new_cluster_or_connects_to_existing_one(dependencies, tmp_path):
    target = SetupTarget(EmbeddedChoice(), Embedded(tmp_path / "new.cluster"))
    flow = open_setup(target, dependencies)
    assert next_step(flow.read_facts()) is SetupStep.CLUSTER
    assert flow.create_cluster(NewCluster("embedded", ())).cluster_id
    assert open_setup(target, dependencies).read_facts().cluster_id == flow.cluster_id
    file = tmp_path / "the.cluster"  # initialised elsewhere
    owned_cluster(file)
    facts = open_setup(SetupTarget(EmbeddedChoice(), Embedded(file)), dependencies).read_facts()
    assert facts.answers
    assert next_step(facts) is SetupStep.ACTIVATE


def test_open_setup_has_no_side_effects_but_needs_boto3_for_aws(dependencies, tmp_path):
    flow = open_setup(
        SetupTarget(choice_by_hand("cluster-abc"), Local("/no/such/tool")), dependencies
    )
    assert flow.facts is None
    assert not (tmp_path / "home").exists()
    facts = flow.read_facts()
    assert facts.cli_error is not None
    assert next_step(facts) is SetupStep.PAPERS
    with pytest.raises(HsmUnreachableError, match="boto3"):
        open_setup(SetupTarget(aws("eu-central-1"), Local()), dependencies)


@pytest.mark.parametrize("destroyable", [False, None])
def test_protected_key_cannot_be_deleted_by_its_owner(env, destroyable):
    env.with_users()
    env.refreshed_flow().save_config(
        replace(CLUSTER_CONFIG, key=replace(CLUSTER_CONFIG.key, destroyable=destroyable))
    )
    key = env.refreshed_flow().make_key(login("user1")).key
    assert key.destroyable is False
    hsm = env.connect()
    hsm.ask(requests.LogIn("user1", Role.CRYPTO_USER, password_of("user1")))
    with pytest.raises(HsmRefusedError, match="does not permit"):
        hsm.ask(requests.DeleteKey(KeyFilter(reference=key.reference)))


def test_existing_destroyable_key_is_accepted_if_config_leaves_that_open(env):
    key = env.with_key().key
    env.refreshed_flow().save_config(
        replace(CLUSTER_CONFIG, key=replace(CLUSTER_CONFIG.key, destroyable=None))
    )
    assert not view(env.flow().read_facts(), SetupStep.KEY).missing
    found = env.refreshed_flow().make_key(login("user1")).key
    assert (found.reference, found.destroyable) == (key.reference, True)


def test_key_step_is_incomplete_if_config_requires_protection_but_key_is_destroyable(env):
    assert env.with_key().key.destroyable is True
    env.refreshed_flow().save_config(
        replace(CLUSTER_CONFIG, key=replace(CLUSTER_CONFIG.key, destroyable=False))
    )
    assert "destroyable is true" in str(view(env.flow().read_facts(), SetupStep.KEY).missing)


def test_no_executor_is_known_without_a_cluster(tmp_path):
    assert not knows_executor(None)
    assert not knows_executor(ClusterRecognition(AppFolders.under(tmp_path), Clock()))


@pytest.mark.parametrize(
    ("connections", "expected"),
    [
        ((), False),
        (("local", "ssh:vault", "executor:"), False),
        (("executor:signer@vault",), True),
        (("local", "invalid", "executor:signer@vault"), True),
    ],
)
def test_executor_is_known_from_any_valid_connection(tmp_path, connections, expected):
    recognition = ClusterRecognition(AppFolders.under(tmp_path), Clock())
    recognition.known_cluster = KnownCluster(
        "ours", "Ours", Colour.BLUE, ClusterPurpose.PRODUCTION, NOW, connections=connections
    )
    assert knows_executor(recognition) is expected
