# SPDX-License-Identifier: Apache-2.0
"""Tests for each decision of an installation, against a stub cluster with plain values."""

import json
import os
from dataclasses import replace
from functools import cache

import pytest

from approver_gui.errors import HsmRefusedError, JournalError, RefusedError
from approver_gui.features.executor.folder import ExecutorConfig, ExecutorFolder
from approver_gui.features.executor.installation import Installation, InstallationRequest
from approver_gui.features.executor.locking import (
    AFTER_KEY_LOSS,
    RESUME,
    LockingProgress,
    UserLocker,
    key_lost,
    missing_hsms,
)
from approver_gui.features.executor.readiness import coordinator_fault, lock_lost
from approver_gui.filesystem import lock_folder
from approver_gui.hsm import requests
from approver_gui.hsm.answers import HsmInfo, Key, KeyPage, LiveToken, User
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.refusals import Refusal
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster, RosterUser, dump, terms_of
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import Secret
from approver_gui.text import say
from approver_gui.tokens.sheet import SheetCluster
from approver_gui.tokens.voters import Policy
from tests.builders import NOW
from tests.flows.people.rosters import EMPTY_POLICY, with_policy_step
from tests.hsm.approvers import key_of
from tests.hsm.embedded.owned import fast_certificates

pytestmark = pytest.mark.linux_only("the executor requires Linux")

NAMES = ("owner", "ann", "bob")
ALL, ANN = frozenset(NAMES), frozenset({"ann"})
CONFIRMED = [f"crypto-user/{name}" for name in NAMES]
SHEETS = Policy(requires_sheet=True)
EXCLUDING = replace(SHEETS, excludes_requester=True)
CLUSTER = SheetCluster("Payments", "", ("S1", "S2"))
KEY = Key("0x1", "pay", "private-key", "ec", NAMES[:1], NAMES[1:], 2, 2, "full", (), False)
FINGERPRINTS = {name: key_of(name).public.fingerprint().hex() for name in NAMES}
NEW = ExecutorConfig("local:", "owner")
LOCKED = replace(
    NEW, locked=ALL, registered=dict.fromkeys(NAMES, True), fingerprints=FINGERPRINTS, hsms=2
)
NO_KEY = "owner owns no key with a quorum that the executor can use."
UNNUMBERED = "The policy has no number, so its cluster cannot be checked (P9)."
NO_QUORUM = (
    "The roster cannot reach the quorum of key {} (0x{}). Approvals required: {}. Approvers in"
    " the roster who would count: {}."
).format


@cache
def a_roster(policy=SHEETS, cluster=CLUSTER, number=1):
    """Return a roster whose policy has this number, or none if it is 0."""
    users = (RosterUser(n, "crypto-user", n.title(), key_of(n).public) for n in NAMES)
    roster = Roster(tuple(users), policy=policy)
    terms = terms_of(policy, roster)
    return (
        with_policy_step(roster, EMPTY_POLICY, terms, cluster=cluster, number=number)
        if number
        else roster
    )


def a_user(name, **changes):
    return replace(User(name, "crypto-user", False, False, ("token-sign",), "full"), **changes)


def refusal(code="unknown"):
    return HsmRefusedError(say("Refused"), say("No."), say("Stop."), code=code, sentence="no")


def unknown_number(responding):
    return (
        f"HSMs that respond: {responding}. An unreachable HSM would keep the old passwords, so"
        " give the number that AWS lists with --hsms."
    )


class StubHost:
    """An executor's folder, and a session in which each password starts as ``NAME secret``."""

    def __init__(self, home):
        places = AppFolders.under(home)
        self.folder = ExecutorFolder(places, Journal(places.journal_file, lambda: NOW))
        self.path = home / "roster.json"
        self.users = {name: a_user(name) for name in (*NAMES, "eve")}
        self.passwords = {name: f"{name} secret" for name in self.users}
        self.given = {name: [password] for name, password in self.passwords.items()}
        self.serials, self.keys, self.tokens, self.quorum = ["S1", "S2"], [KEY], [], 2
        self.refusals, self.tried, self.locked, self.user = {}, [], [], ""

    def ask(self, request):
        if type(request) in self.refusals:
            if isinstance(request, requests.LogIn):
                self.tried.append(request.password.reveal().decode())
            raise refusal(self.refusals[type(request)])
        match request:
            case requests.LogIn(name, "crypto-user", password):
                self.tried.append(password.reveal().decode())
                if self.tried[-1] != self.passwords[name]:
                    raise refusal()
                self.user = name
            case requests.ChangePassword(name, _, password):
                self.passwords[name] = password.reveal().decode()
            case requests.LogOut():
                self.user = ""
            case requests.DescribeHsms():
                return tuple(HsmInfo("", "", serial, "") for serial in self.serials)
            case requests.ListUsers():
                return tuple(self.users.values())
            case requests.ListQuorumValues():
                return (("user", self.quorum),)
            case requests.ListKeys():
                keys = [key for key in self.keys if self.user in key.owners + key.shared_with]
                return KeyPage(tuple(keys), len(keys))
            case requests.ListTokens():
                return tuple(self.tokens) if self.user == "owner" else ()
            case _:
                pytest.fail(repr(request))
        return None

    def close(self):
        pass

    def typed(self, name):
        return map(Secret, self.given.get(name, ()))

    def install(self, config=LOCKED, roster=None, pending=b"", **progress):
        """Write the files that an earlier run left."""
        self.folder.path.mkdir(parents=True, exist_ok=True)
        self.folder.roster_file.path.write_bytes(dump(roster or a_roster()))
        self.folder.save_config(config)
        if progress:
            UserLocker(self.folder).save(LockingProgress(**progress))
        if pending:
            self.folder.write("password.pending", pending)
        if "owner" in config.locked:
            self.folder.write("password", b"owner secret")

    def init(self, roster=None, **options):
        return self.run(True, roster or a_roster(), **{"hsms": 2, **options})

    def update(self, roster=None, **options):
        return self.run(False, roster, **options)

    def run(self, is_init, roster, *, config=NEW, applies=False, asks=True, **options):
        if roster:
            self.path.write_bytes(dump(roster))
        with Installation(self.folder) as run:
            request = InstallationRequest(
                run.config or config, is_init, roster and self.path, **options
            )
            run.check_cluster(request, self, self.typed, NOW)
            run.check_passwords(self.typed if asks else None)
            if applies:
                run.apply(CONFIRMED, lambda: self, self.locked.append)
        return run

    def admit(self, **options):
        with Installation(self.folder) as run:
            run.admit(InstallationRequest(run.config, True, None, **options))
        return run

    def progress(self):
        return UserLocker(self.folder).progress


@pytest.fixture
def stub(tmp_path):
    return StubHost(tmp_path)


def assert_findings(run, failures=(), warnings=()):
    assert [str(failure) for failure in run.failures] == [str(text) for text in failures]
    assert [str(warning) for warning in run.warnings] == [str(text) for text in warnings]


def assert_problem(stub, is_init, *problems):
    """Assert that these problems stop an init, but are only warnings in an update."""
    if is_init:
        assert_findings(stub.init(is_dry_run=True), problems)
    else:
        stub.install()
        assert_findings(stub.update(), [], problems)


BOTH = pytest.mark.parametrize("is_init", [True, False])

# --- The folder ---


@pytest.mark.parametrize(
    ("progress", "is_initialised"),
    [(None, False), ({"is_init": True}, False), ({"remaining": ANN}, True), ({}, True)],
)
def test_executor_is_initialised_once_init_has_finished(stub, progress, is_initialised):
    if progress is not None:
        stub.install(**progress)
    with Installation(stub.folder) as run:
        assert (run.is_initialised, run.cluster) == (is_initialised, SheetCluster(""))
        assert (run.changes, run.to_lock) == (None, frozenset())


def test_second_run_is_refused_until_the_first_is_closed(stub):
    stub.install()
    with Installation(stub.folder), pytest.raises(RefusedError) as caught:
        stub.update()
    assert str(caught.value) == (
        "Another command is changing the executor: Only one executor init or executor update"
        " can run at a time. Wait until it has finished, then run this command again."
    )
    os.close(lock_folder(stub.folder.path))


@pytest.mark.parametrize("is_finished", [False, True])
def test_init_is_refused_if_another_started_during_its_checks(stub, is_finished):
    stub.path.write_bytes(dump(a_roster()))
    with Installation(stub.folder) as run:
        request = InstallationRequest(NEW, True, stub.path, hsms=2)
        run.check_cluster(request, stub, stub.typed, NOW)
        stub.folder.path.mkdir(parents=True)
        descriptor = lock_folder(stub.folder.path)
        if is_finished:
            stub.folder.save_config(NEW)
            os.close(descriptor)
        with pytest.raises(RefusedError, match="Another command"):
            run.apply(CONFIRMED, lambda: stub, stub.locked.append)
    if not is_finished:
        os.close(descriptor)


@pytest.mark.parametrize(("file", "folder"), [("data", "data/executor"), ("state", "state")])
def test_file_in_place_of_a_folder_stops_the_run(stub, tmp_path, file, folder):
    (tmp_path / file).touch(0o700)
    with Installation(stub.folder) as run:
        assert run._check_folders() is False
    assert_findings(run, [f"{tmp_path / folder} is not a writable folder."])


def test_folder_must_be_writable_and_searchable(stub, tmp_path, monkeypatch):
    stub.install()
    denied = (stub.folder.path, os.W_OK | os.X_OK)
    monkeypatch.setattr(os, "access", lambda *arguments: arguments != denied)
    assert_findings(stub.update(), [f"{stub.folder.path} is not a writable folder."])
    assert not (tmp_path / "state").exists()


def test_broken_journal_stops_everything_but_a_dry_run(stub):
    stub.folder.journal.record(JournalEvent.TOKEN_OPENED)
    path = stub.folder.journal.path
    path.write_bytes(b"damaged\n" + path.read_bytes())
    assert_findings(stub.init(is_dry_run=True))
    with pytest.raises(JournalError, match="executor archive-journal"):
        stub.init()


def test_failed_check_prevents_every_change(stub):
    stub.given = {"owner": ["owner secret"]}
    with pytest.raises(RefusedError) as caught:
        stub.init(applies=True)
    assert str(caught.value) == (
        "The executor's conditions are not met: Failed checks: 2. No password was changed."
        f" {RESUME}"
    )
    assert not stub.folder.path.exists()


# --- The cluster and the roster ---


@BOTH
def test_admin_quorum_is_required(stub, is_init):
    stub.quorum = 1
    why = "One admin can reset passwords, because the user service has no quorum. (E2)"
    assert_problem(stub, is_init, why)


def test_refused_list_stops_the_run_unless_it_is_the_tokens(stub):
    stub.install()
    stub.refusals = dict.fromkeys([requests.DescribeHsms, requests.ListTokens], "unknown")
    assert_findings(stub.update(), ["The cluster did not list its HSMs: no"])


@pytest.mark.parametrize(
    ("connect", "serials", "expected"),
    [
        ("local:", ["S2", "S1"], SheetCluster("S1", "", ("S1", "S2"))),
        ("local:", [" ", " "], SheetCluster("cluster", "", ())),
        (
            "local: cluster=cluster-a",
            ["S1", "S1"],
            SheetCluster("cluster-a", "cluster-a", ("S1",)),
        ),
    ],
)
def test_cluster_without_a_numbered_policy_is_named_by_id_or_hsm(
    stub, connect, serials, expected
):
    stub.serials = serials
    run = stub.init(a_roster(number=0), config=replace(NEW, connect=connect), is_dry_run=True)
    assert run.cluster == stub.folder.roster_file.cluster == expected
    assert_findings(run, [], [UNNUMBERED])


@pytest.mark.parametrize(("name", "shown"), [("Payments", "Payments"), ("", "S1")])
def test_cluster_takes_its_name_from_the_new_policy(stub, name, shown):
    run = stub.init(a_roster(cluster=replace(CLUSTER, name=name)), is_dry_run=True)
    assert run.cluster == replace(CLUSTER, name=shown)
    assert run.changes.to_be_named == set(CONFIRMED)


def test_pinned_cluster_keeps_its_name_id_and_earlier_hsms(stub):
    stub.install(roster=a_roster(cluster=SheetCluster("Old", "cluster-a", ("S0",))))
    run = stub.update()
    assert (run.cluster, run.changes) == (
        SheetCluster("Old", "cluster-a", ("S0", "S1", "S2")),
        None,
    )


def test_policy_that_names_only_replaced_hsms_needs_new_hsms(stub):
    stub.serials = ["S3", "S4"]
    run = stub.init(is_dry_run=True)
    why = "The roster contains the approval policy of Payments, but this cluster is S3 (P9)."
    assert_findings(run, [why])
    assert run.cluster.name == "S3"
    run = stub.init(is_dry_run=True, has_new_hsms=True)
    assert_findings(run)
    assert run.cluster == replace(CLUSTER, hsms=("S1", "S2", "S3", "S4"))


def test_new_hsms_are_added_to_the_pinned_ones(stub):
    stub.install()
    roster = a_roster(cluster=replace(CLUSTER, hsms=("S0",)))
    stub.serials = ["S3"]
    assert stub.update(roster, has_new_hsms=True).cluster.hsms == ("S0", "S1", "S2", "S3")
    assert stub.update(has_new_hsms=True).cluster.hsms == ("S1", "S2", "S3")


def test_policy_must_require_sheets(stub):
    run = stub.init(a_roster(Policy(needed=2)), is_dry_run=True)
    assert_findings(run, ["The roster's policy does not require signed sheets."])


def test_cut_history_of_the_pinned_roster_is_reported(stub):
    stub.install(roster=a_roster(number=3))
    (warning,) = stub.update().warnings
    assert str(warning).startswith("The policy history starts at number 3,")


@pytest.mark.parametrize(("signers", "count"), [(("owner", "ann"), 1), (("ann", "bob"), 0)])
def test_pinning_warns_of_a_change_that_relied_on_the_keys_owner(stub, signers, count):
    separated = a_roster(replace(SHEETS, excludes_requester=True))
    terms = (terms_of(it, separated) for it in (separated.policy, SHEETS))
    changed = with_policy_step(separated, *terms, signers, cluster=CLUSTER, requester="admin")
    warnings = map(str, stub.init(changed, is_dry_run=True).warnings)
    assert sum("only with that of owner" in it for it in warnings) == count


def test_unrelated_policy_is_pinned_only_with_a_reason(stub):
    stub.install()
    roster = a_roster(replace(SHEETS, needed=2))
    why = (
        "This computer has approval policy number 1 and the file has number 1, but neither is"
        " derived from the other (P8). Nothing was changed. Have the coordinators join the two"
        " policies, then pin the roster of the computer on which that change was approved. If"
        " the pinned policy can no longer be met or changed, add --reset-policy REASON."
    )
    assert_findings(stub.update(roster), [why])
    assert_findings(stub.update(roster, reset_reason="Bob left", applies=True))
    assert stub.folder.roster_file.stored() == roster
    assert stub.folder.journal.find(JournalEvent.POLICY_RESET, reason="Bob left")
    assert stub.folder.journal.find(JournalEvent.ROSTER_IMPORTED, file=str(stub.path))


def test_reset_does_not_accept_another_clusters_roster(stub):
    stub.install()
    run = stub.update(a_roster(cluster=SheetCluster("Test", "", ("T1",))), reset_reason="Why")
    why = "The roster contains the approval policy of Test, but this cluster is Payments (P9)."
    assert_findings(run, [why])


@pytest.mark.parametrize("difference", [None, "members", "steps"])
def test_finished_init_accepts_only_the_pinned_roster(stub, difference):
    stub.install()
    stub.path.write_bytes(dump(replace(a_roster(), **({difference: ()} if difference else {}))))
    with Installation(stub.folder) as run:
        run.check_pinned(stub.path)
    why = (
        "The keys or the policy of this roster differ from the pinned ones. Pin it with"
        f" executor update --roster, or specify {stub.folder.roster_file.path}."
    )
    assert_findings(run, [why] if difference else [])


# --- The number of HSMs ---


@pytest.mark.parametrize(
    ("responding", "given", "stored", "failures"),
    [
        (2, 2, 3, []),
        (2, 3, None, [missing_hsms(2, 3)]),
        (3, 2, None, ["HSMs that respond: 3. --hsms specifies only 2."]),
        (2, None, None, [unknown_number(2)]),
        (2, None, 2, [unknown_number(2)]),
        (1, None, 3, [unknown_number(1)]),
    ],
)
def test_locking_needs_the_number_of_hsms_and_all_must_respond(
    stub, responding, given, stored, failures
):
    stub.install(replace(LOCKED, hsms=stored))
    stub.serials = ["S1", "S2", "S3"][:responding]
    assert_findings(stub.update(lock=ANN, hsms=given, is_dry_run=True), failures)


def test_number_of_hsms_is_stored_and_is_checked_only_for_locking_or_on_request(stub):
    assert_findings(stub.init(hsms=None, is_dry_run=True), [unknown_number(2)])
    stub.init(applies=True)
    assert stub.folder.config() == LOCKED
    stub.serials = ["S1"]
    assert_findings(stub.update(applies=True))
    assert stub.folder.config() == LOCKED
    assert_findings(stub.update(hsms=2), [missing_hsms(1, 2)])


def test_embedded_cluster_supplies_its_number_of_hsms(stub, tmp_path):
    Cluster.create(tmp_path / "a.cluster", 3, foundry=fast_certificates)
    config = replace(NEW, connect=f"embedded:{tmp_path / 'a.cluster'}")
    assert_findings(stub.init(config=config, hsms=None, is_dry_run=True), [missing_hsms(2, 3)])
    assert_findings(stub.init(config=config, hsms=2, is_dry_run=True))


def missed(earlier, actual):
    return (
        f"HSMs that responded when users were locked: {earlier}. The cluster has {actual}."
        " Unless the others were added later, they still accept the old passwords: have the"
        " admins reset them, and lock all users again with --hsms."
    )


@pytest.mark.parametrize(
    ("earlier", "options", "warnings", "stored"),
    [
        (1, {}, [missed(1, 2)], 1),
        (2, {}, [], 2),
        (2, {"hsms": 2}, [], None),
        (1, {"hsms": 2, "lock": ANN}, [missed(1, 2)], 1),
        (1, {"hsms": 2, "lock": ALL}, [], None),
    ],
)
def test_assumed_number_of_hsms_is_kept_until_settled(stub, earlier, options, warnings, stored):
    stub.install(replace(LOCKED, assumed_hsms=earlier))
    assert_findings(stub.update(applies=True, **options), [], warnings)
    assert stub.folder.config() == replace(LOCKED, assumed_hsms=stored)


@pytest.mark.parametrize(
    ("hsms", "warnings", "stored"), [(None, [], 1), (1, [], None), (3, [missed(1, 3)], 1)]
)
def test_finished_init_compares_the_assumed_number_of_hsms(stub, hsms, warnings, stored):
    stub.install(replace(LOCKED, assumed_hsms=1))
    assert_findings(stub.admit(hsms=hsms), [], warnings)
    assert stub.folder.config() == replace(LOCKED, assumed_hsms=stored)


# --- Coordinators ---


def unknown(name):
    return coordinator_fault(name, NEW, Roster())


def test_coordinator_is_added_to_the_stored_ones_except_in_a_dry_run(stub):
    config = replace(LOCKED, coordinators=frozenset({"dan"}), non_approvers=frozenset({"eve"}))
    stub.install(config)
    assert_findings(stub.admit(coordinator="zoe", is_dry_run=True), [], [unknown("zoe")])
    assert stub.folder.config() == config
    assert_findings(stub.admit(coordinator="zoe", non_approvers=frozenset({"zoe"})))
    assert stub.folder.config() == replace(
        LOCKED, coordinators={"dan", "zoe"}, non_approvers={"eve", "zoe"}
    )


def test_unknown_coordinator_is_not_admitted_if_the_policy_excludes_the_requester(stub):
    stub.install(roster=a_roster(EXCLUDING))
    with pytest.raises(RefusedError):
        stub.admit(coordinator="zoe")
    assert stub.folder.config() == LOCKED


def perhaps_left(name: str) -> str:
    return (
        f"If {name} has left, delete their SSH key from authorized_keys, or they can still"
        f" request tokens and signatures. {unknown(name)}"
    )


def test_update_checks_the_stored_and_the_recorded_coordinators(stub):
    stub.install(replace(LOCKED, coordinators=frozenset({"dan"})), a_roster(EXCLUDING))
    stub.folder.journal.record(JournalEvent.SESSION_OPENED, coordinator="zoe")
    stub.folder.journal.record(JournalEvent.SESSION_OPENED)
    stub.folder.journal.record(JournalEvent.SESSION_CLOSED, coordinator="other")
    assert_findings(stub.update(), [], [perhaps_left("dan"), perhaps_left("zoe")])


def test_approver_cannot_be_declared_not_to_be_one(stub):
    roster = a_roster()
    stub.install(roster=replace(roster, members=(*roster.members, RosterUser("boss", "admin"))))
    run = stub.update(non_approvers=frozenset({"ann", "boss", "zoe"}))
    assert_findings(run, ["ann is an approver in the roster, as ann."])


def test_quorum_must_be_possible_without_each_coordinator(stub):
    config = replace(LOCKED, coordinators=frozenset({"ann", "bob"}))
    stub.install(config, a_roster(EXCLUDING))
    stub.keys = [replace(KEY, reference="0x2", label="three", use_quorum=3), KEY]
    cause = " The policy does not allow the coordinator {} to approve.".format
    problems = [NO_QUORUM("pay", 1, 2, 1) + cause(name) for name in ("ann", "bob")]
    assert_findings(stub.update(), [], [NO_QUORUM("three", 2, 3, 2), *problems])


# --- Keys ---


@BOTH
def test_roster_must_reach_the_quorum_of_each_key(stub, is_init):
    stub.keys = [replace(KEY, use_quorum=4)]
    assert_problem(stub, is_init, NO_QUORUM("pay", 1, 4, 3))


def refused(why):
    return f"{why} The executor will refuse this key (E2)."


@pytest.mark.parametrize(
    ("changes", "why"),
    [
        ({"use_quorum": 1}, "No approvals are needed to use key pay (0x1)."),
        ({"is_extractable": None}, "The cluster may allow key pay (0x1) to be exported."),
    ],
)
def test_owner_needs_a_key_that_the_executor_can_use(stub, changes, why):
    stub.keys = [replace(KEY, **changes)]
    run = stub.init(is_dry_run=True, asks=False)
    assert_findings(run, [NO_KEY], [refused(why)])
    assert run.to_lock == ({"owner"} if "use_quorum" in changes else ALL)


def test_every_key_is_checked_but_only_the_users_of_owned_keys_are_locked(stub):
    stub.keys = [
        replace(KEY, reference="0x2", label="eves", owners=("eve",), shared_with=("owner",)),
        replace(KEY, reference="0x3", key_class="public-key"),
        replace(KEY, attributes=(("never-extractable", "false"),), use_quorum=4),
    ]
    run = stub.init(is_dry_run=True)
    warnings = [
        refused(
            "These users of key eves (0x2) are not locked, so they can request tokens: eve."
        ),
        "pay: This private key was extractable earlier, so an exported copy may exist and could"
        " sign without approval. Only a new key rules this out.",
    ]
    assert_findings(run, [NO_QUORUM("pay", 1, 4, 3)], warnings)
    assert run.to_lock == ALL


def test_extractable_key_is_reported_twice_and_does_not_stop_an_update(stub):
    stub.install()
    stub.keys = [replace(KEY, is_extractable=True)]
    first, second, third = map(str, stub.update().warnings)
    assert (first, "exported" in second) == (NO_KEY, True)
    assert third.startswith("pay: This private key is extractable")


def test_keys_that_a_locked_user_can_no_longer_use_are_named(stub):
    own = replace(KEY, reference="0x2", label="own", owners=("ann",), shared_with=())
    stub.keys = [KEY, own, replace(KEY, reference="0x3", label="free", use_quorum=0)]
    warnings = [
        refused("No approvals are needed to use key free (0x3)."),
        "After locking, ann can no longer log in to use key own (0x2), key free (0x3).",
        "After locking, bob can no longer log in to use key free (0x3).",
    ]
    assert_findings(stub.init(is_dry_run=True), [], warnings)


# --- Users ---


@pytest.mark.parametrize("asks", [True, False])
@pytest.mark.parametrize(
    ("changes", "why"),
    [
        ({"role": "admin"}, "The cluster has no crypto user named eve."),
        (
            {"is_locked": True},
            "The account of eve is locked after too many wrong passwords. Have the admins reset"
            " its password.",
        ),
        (
            {"has_mfa": True},
            "eve logs in with MFA. Remove it first. If the MFA key is also the quorum key, that"
            " removes both, so register the quorum key again afterwards.",
        ),
        (
            {"is_locked": None},
            "eve is inconsistent across HSMs. Have an admin change the user's password, which"
            " unlocks it on every HSM.",
        ),
    ],
    ids=["admin", "locked", "mfa", "inconsistent"],
)
def test_unusable_account_is_refused_without_a_login(stub, changes, why, asks):
    stub.install()
    stub.users["eve"] = a_user("eve", **changes)
    run = stub.update(lock=frozenset({"eve"}), hsms=2, asks=asks, is_dry_run=True)
    assert ([str(failure) for failure in run.failures], stub.tried) == ([why], ["owner secret"])


def test_missing_quorum_keys_and_active_tokens_of_users_to_lock_are_reported(stub):
    stub.install(replace(LOCKED, registered=None))
    stub.users |= {name: a_user(name, quorum=()) for name in ("owner", "eve")}
    stub.tokens = [
        LiveToken(name, "key-usage", 2, 0, 9, "full") for name in ("eve", "bob", "ann")
    ]
    run = stub.update(lock=frozenset({"owner", "ann", "eve", "gone"}), hsms=2, is_dry_run=True)
    warnings = [
        "No quorum key is registered for eve, and locking prevents it.",
        "End the sessions of ann, eve: locking does not end active tokens.",
    ]
    assert_findings(run, ["The cluster has no crypto user named gone."], warnings)


@pytest.mark.parametrize("has_fingerprints", [True, False])
def test_user_with_a_changed_key_is_stored_as_not_locked(stub, has_fingerprints):
    roster = a_roster().with_key("crypto-user/ann", key_of("new").public)
    fingerprints = {**FINGERPRINTS, "left": "0a"} if has_fingerprints else FINGERPRINTS
    config = replace(LOCKED, fingerprints=fingerprints)
    stub.install(config if has_fingerprints else replace(config, fingerprints=None))
    why = "These users of key pay (0x1) are not locked, so they can request tokens: ann."
    assert_findings(stub.update(roster, applies=True), [], [refused(why), lock_lost(ANN)])
    assert stub.folder.config() == replace(config, locked=ALL - ANN)
    assert stub.folder.journal.find(JournalEvent.ROSTER_IMPORTED, file=str(stub.path))
    assert not stub.folder.journal.find(JournalEvent.POLICY_RESET)
    assert (stub.folder.roster_file.stored(), stub.locked) == (roster, [])


def test_only_users_who_are_not_locked_again_have_lost_their_lock(stub):
    stub.install(replace(LOCKED, fingerprints={"ann": "0a", "bob": "0b"}))
    assert stub.update(lock=ANN, hsms=2).warnings[1:] == [lock_lost(frozenset({"bob"}))]
    assert_findings(stub.update(lock=ALL, hsms=2))


# --- Passwords ---

ADVICE = (
    " The executor has locked this user. If the admins reset the password, give the new one to"
    " executor update --lock."
)


@pytest.mark.parametrize(
    ("given", "tried", "why"),
    [
        ([], [], "The password of {} is missing."),
        (["a", "a", "b"], ["a", "b"], "Cannot log in as {}: No."),
        (
            ["\n"],
            [],
            "Cannot log in as {}: The password is empty or contains control characters.",
        ),
    ],
)
@pytest.mark.parametrize(
    ("name", "advice"), [("eve", ""), ("ann", ADVICE)], ids=["new", "locked"]
)
def test_each_password_is_tried_once(stub, given, tried, why, name, advice):
    stub.install()
    stub.given[name] = given
    run = stub.update(lock=frozenset({name}), hsms=2, is_dry_run=True)
    assert_findings(run, [why.format(name) + advice])
    assert stub.tried == ["owner secret", *tried]


@pytest.mark.parametrize("code", [Refusal.ACCOUNT_LOCKED, Refusal.MFA_NEEDED])
def test_no_further_password_is_tried_if_none_can_help(stub, code):
    stub.refusals[requests.LogIn], stub.given["owner"] = code, ["a", "b"]
    assert_findings(stub.init(is_dry_run=True), ["Cannot log in as owner: No."])
    assert stub.tried == ["a"]


def test_logins_and_logouts_are_recorded(stub):
    stub.init()
    events = (JournalEvent.LOGGED_IN, JournalEvent.LOGGED_OUT)
    entries = [
        (entry.event, entry.text("username")) for entry in stub.folder.journal.find(*events)
    ]
    assert entries == [(event, name) for name in NAMES for event in events]


@pytest.mark.parametrize(
    ("name", "given", "may_have_changed", "tried"),
    [
        ("owner", ["given"], True, ["new", "old", "given", "owner secret"]),
        ("owner", ["given"], False, ["given", "owner secret", "new", "old"]),
        ("owner", [], False, ["owner secret"]),
        ("ann", ["given"], True, ["owner secret", "new", "old", "given"]),
        ("ann", ["given"], False, ["owner secret", "given", "new", "old"]),
    ],
)
def test_most_likely_password_is_tried_first(stub, name, given, may_have_changed, tried):
    stub.install(pending=b"new\nold", changing=name, may_have_changed=may_have_changed)
    stub.given[name], stub.passwords[name] = given, "unknown"
    stub.update(lock=frozenset({name}), hsms=2)
    assert (stub.tried, stub.progress()) == (tried, LockingProgress(changing=name))


def test_refusal_of_the_only_pending_password_is_remembered(stub):
    stub.install(pending=b"new", changing="ann", may_have_changed=True)
    assert_findings(stub.update(lock=ANN, hsms=2))
    assert not stub.progress().may_have_changed


@pytest.mark.parametrize(
    ("locked", "tried"), [(ALL, ["owner secret", "reset"]), (ALL - {"owner"}, ["reset"])]
)
def test_init_tries_the_stored_password_first_only_if_the_owner_is_locked(stub, locked, tried):
    stub.install(replace(LOCKED, locked=locked), pending=b"new", changing="eve")
    stub.folder.write("password", b"owner secret")
    stub.passwords["owner"], stub.given["owner"], stub.keys = "reset", ["reset"], []
    run = stub.init(is_dry_run=True)
    assert (stub.tried, run.to_lock) == (tried, {"owner", "eve"})


def test_change_stays_possible_if_an_earlier_pending_password_works(stub):
    stub.install(pending=b"new\nann secret", changing="ann", may_have_changed=True)
    stub.users["ann"] = a_user("ann", coverage="inconsistent")
    assert_findings(stub.update(lock=ANN, hsms=2))
    assert stub.progress().may_have_changed


@pytest.mark.parametrize(("name", "tried"), [("ann", ["bob secret"]), ("owner", [])])
def test_dry_run_neither_tries_another_users_pending_password_nor_saves(stub, name, tried):
    stub.install(pending=b"new", changing=name, may_have_changed=True)
    lock = frozenset({"ann", "bob"} if tried else {"owner"})
    assert_findings(stub.update(lock=lock, hsms=2, is_dry_run=True))
    assert stub.tried == (["owner secret", *tried] if tried else ["new", "owner secret"])
    assert stub.progress().may_have_changed


@BOTH
def test_owner_whose_password_was_reset_is_locked_again_only_by_init(stub, is_init):
    stub.install(replace(LOCKED, locked=ALL - ANN))
    stub.passwords["owner"], stub.given["owner"] = "reset", ["reset"]
    run = stub.run(is_init, None, hsms=2, is_dry_run=True)
    assert_findings(run, [] if is_init else ["Cannot log in as owner: No." + ADVICE])
    assert run.to_lock == ({"owner", "ann"} if is_init else set())


# --- Locking, and resuming it ---


@pytest.mark.parametrize(
    ("is_init", "lock", "changing", "to_lock"),
    [
        (False, {"ann", "bob"}, "", {"bob"}),
        (False, {"ann"}, "", {"ann"}),
        (False, {"ann"}, "eve", {"ann", "eve"}),
        (False, {"ann"}, "gone", {"ann"}),
        (True, set(), "eve", {"eve"}),
        (False, set(), "eve", set()),
    ],
)
def test_resumed_run_locks_the_remaining_users(stub, is_init, lock, changing, to_lock):
    users = {"requested": frozenset({"ann", "bob"}), "remaining": frozenset({"eve", "bob"})}
    stub.install(pending=b"new" if changing else b"", changing=changing, **users)
    run = stub.run(is_init, None, lock=frozenset(lock), hsms=2, is_dry_run=True)
    unfinished = "Locking is unfinished for bob, eve. Run that command again."
    assert_findings(run, [], [] if to_lock else [unfinished])
    assert run.to_lock == to_lock


@pytest.mark.parametrize(("is_init", "lock"), [(True, ()), (False, ["eve"]), (False, ())])
def test_key_that_was_lost_during_locking_stops_further_locking(stub, is_init, lock):
    both = {"eve", "gone", "ann"}
    stub.install(registered=frozenset(both | {"done"}), remaining=frozenset(both | {"never"}))
    stub.users |= {name: a_user(name, quorum=()) for name in ("eve", "done", "never")}
    run = stub.run(is_init, None, lock=frozenset(lock), hsms=2, is_dry_run=True)
    if is_init or lock:
        assert_findings(run, [key_lost(["eve"])])
        with pytest.raises(RefusedError) as caught:
            run.require_passed()
        assert caught.value.hint == AFTER_KEY_LOSS
    else:
        assert run.failures == []


def test_init_pins_the_roster_and_locks_the_owner_first(stub):
    assert_findings(stub.init(applies=True))
    assert (stub.locked, stub.folder.config()) == (list(NAMES), LOCKED)
    assert stub.folder.password() == Secret(stub.passwords["owner"])
    assert (stub.folder.roster_file.stored(), stub.progress()) == (
        a_roster(),
        LockingProgress(),
    )


def test_init_stores_no_configuration_if_a_key_is_not_confirmed(stub):
    stub.path.write_bytes(dump(a_roster()))
    with Installation(stub.folder) as run:
        request = InstallationRequest(NEW, True, stub.path, hsms=2)
        run.check_cluster(request, stub, stub.typed, NOW)
        with pytest.raises(RefusedError, match="not been confirmed"):
            run.apply(CONFIRMED[1:], lambda: stub, stub.locked.append)
    assert stub.folder.config() is None


@BOTH
def test_progress_is_saved_before_the_first_password_is_changed(stub, is_init):
    known = {**FINGERPRINTS, "ann": "0a", "eve": "0e", "left": "0f"}
    config = replace(LOCKED, fingerprints=known, locked=ALL | {"eve"})
    stub.install(config, pending=b"eve secret", changing="eve")
    stub.users["eve"] = a_user("eve", quorum=())
    with Installation(stub.folder) as run:
        request = InstallationRequest(config, is_init, None, ANN, hsms=2)
        run.check_cluster(request, stub, stub.typed, NOW)
        with pytest.raises(ZeroDivisionError):
            run.apply([], lambda: 1 / 0, stub.locked.append)
    assert stub.progress() == LockingProgress(is_init, ANN, ANN | {"eve"}, ANN, "eve")
    assert stub.folder.config() == replace(
        LOCKED,
        locked=ALL - ANN,
        registered={**LOCKED.registered, "eve": False},
        fingerprints={**FINGERPRINTS, "left": "0f"},
    )


def test_pending_password_of_a_deleted_user_is_discarded(stub):
    stub.install(pending=b"new", changing="gone")
    with Installation(stub.folder) as run:
        request = InstallationRequest(LOCKED, False, None, ANN, hsms=2)
        run.check_cluster(request, stub, stub.typed, NOW)
        with pytest.raises(ZeroDivisionError):
            run.apply([], lambda: 1 / 0, stub.locked.append)
    assert not (stub.folder.path / "password.pending").exists()
    assert json.loads((stub.folder.path / "locking.json").read_bytes())["changing"] == ""
    assert stub.progress() == LockingProgress(False, ANN, ANN, ANN)
