# SPDX-License-Identifier: Apache-2.0
"""Hand-built ``SetupFacts`` for each stage of a set-up, from new cluster to finished."""

from dataclasses import replace

from approver_gui.cluster.port import CertificateRole, ClusterDescription, HsmDescription
from approver_gui.features.setup.config import ClusterConfig, UserConfig
from approver_gui.features.setup.facts import (
    CertificateFile,
    ControlPlaneKind,
    FirstSignatureState,
    HostState,
    IssuingCertificate,
    KnownKey,
    SetupFacts,
)
from approver_gui.features.setup.steps import views
from approver_gui.flows.ceremony.operations.kinds import NewKeyConfig
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.hsm.answers import User
from approver_gui.hsm.types import Role
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.text import say
from tests.hsm.approvers import key_of
from tests.keys.stand_ins import Clock

NOW = Clock().now
ID = "cluster-abc234"
HSM = HsmDescription("hsm-1", "ACTIVE", "eu-central-1a", "10.0.0.4")
BARE = ClusterDescription(
    ID, "UNINITIALIZED", "", "hsm2m.medium", NOW, (HSM,), {CertificateRole.CSR: b"csr"}
)
OURS = replace(BARE, state="INITIALIZED", certificates={CertificateRole.CLUSTER: b"pem"})
NEW = SetupFacts(NOW, ControlPlaneKind.AWS, ID, BARE, missing=("a.csr", "b.crt"))
CERTIFICATE_FILES = (
    CertificateFile("a.csr", "CN=HSM", "", b"1" * 32),
    CertificateFile("b.crt", "CN=HSM", "CN=R", b"2" * 32),
)
GOOD = Finding("C1", Verdict.GOOD, say("All is well."))
DOUBT = Finding("C8", Verdict.DOUBT, say("The root has expired."))
STOP = Finding("C7", Verdict.STOP, say("A signature is forged."))
TAKEN = replace(NEW, certificate_files=CERTIFICATE_FILES, missing=(), findings=(GOOD,))
CARD = CertificateFile("customerCA.crt", "CN=Ours", "CN=Ours", b"3" * 32, NOW, 3072)
CHOSEN = replace(TAKEN, issuer=IssuingCertificate(CARD, "ours"))
LEAF = CertificateFile("c.crt", "CN=HSM", "CN=Ours", b"4" * 32, NOW, 2048)
SIGNED = replace(CHOSEN, signed=LEAF, signed_findings=(GOOD,))
INITIALISED = replace(SIGNED, described=OURS, cluster_certificate=LEAF, is_ours=True)
FIRST = User("admin", "unactivated-admin", False, False, (), "full")
PLACED = replace(
    INITIALISED,
    at_host=HostState(b"3" * 32, is_ours=True, path="/opt/cloudhsm/etc/customerCA.crt"),
    cluster_state=ClusterState(NOW, users=(FIRST,), quorum_values=(("user", 1), ("quorum", 1))),
)
KEY = NewKeyConfig("user1", "release-key", share_with=("user2",))
CLUSTER_CONFIG = ClusterConfig(
    (UserConfig("user1", Role.CRYPTO_USER), UserConfig("user2", Role.CRYPTO_USER)),
    declined="two people",
    key=KEY,
)
KNOWN = KnownKey("release-key", "0x220d", "user1", ("user2",), 2, 2, NOW)


def a_user(name: str, role: str = "crypto-user", *, key: bool = False, coverage="full") -> User:
    return User(name, role, False, False, ("token-sign",) if key else (), coverage)


def with_users(
    *users: User, values=(("user", 1), ("quorum", 1)), config=CLUSTER_CONFIG
) -> SetupFacts:
    all_users = (a_user("admin", "admin"), *users)
    return replace(
        PLACED,
        cluster_state=ClusterState(NOW, users=all_users, quorum_values=values),
        cluster_config=config,
    )


REGISTERED = with_users(a_user("user1", key=True), a_user("user2", key=True))
FINISHED = replace(
    REGISTERED,
    key=KNOWN,
    rehearsed=FirstSignatureState("abc", NOW, "aa", "bb", ("user1", "user2")),
)


ADMINS = ("admin", "officer1", "officer2")
GUARDED = replace(
    CLUSTER_CONFIG,
    users=(*CLUSTER_CONFIG.users, *(UserConfig(name, Role.ADMIN) for name in ADMINS)),
    admin_quorum=2,
    declined="",
)


def guarded(values, *, proved: tuple[str, ...] = ADMINS) -> SetupFacts:
    users = [a_user(name, "admin", key=True) for name in ADMINS[1:]]
    first = User("admin", "admin", False, False, ("token-sign",), "full")
    users += [a_user("user1", key=True), a_user("user2", key=True)]
    members = tuple(
        RosterUser(name, "admin", key=key_of(name).public, proven_at=NOW) for name in proved
    )
    cluster_state = ClusterState(NOW, users=(first, *users), quorum_values=values)
    sent = frozenset((member.username, fingerprint_of(member)) for member in members)
    noted = replace(PLACED.noted, keys_sent=sent)
    return replace(
        PLACED,
        cluster_state=cluster_state,
        cluster_config=GUARDED,
        roster=Roster(members),
        noted=noted,
    )


def fingerprint_of(member: RosterUser) -> str:
    return member.key.fingerprint().hex() if member.key else ""


def next_step(facts):
    return next((it.step for it in views(facts) if not it.is_finished), None)
