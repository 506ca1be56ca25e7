# SPDX-License-Identifier: Apache-2.0
"""An in-memory cluster with users and fake cryptography, for the rule tests."""

from functools import cache

from approver_gui.hsm import requests as r
from approver_gui.hsm.embedded.state import ClusterData, Fault, FaultKind
from approver_gui.hsm.types import Hash, KeyFilter, Mechanism, Role, Service
from tests.hsm.embedded.fake_crypto import FakeClusterKeys, approved, fake_key, signed
from tests.hsm.embedded.memory import SERIALS, MemoryCluster, MemoryHsm
from tests.hsm.harness import PAYLOAD, an_ec_key, password

KEY = KeyFilter(label="key")
PUBLIC = KeyFilter(label="key_pub")
ADMIN, CU = Role.ADMIN, Role.CRYPTO_USER
PEOPLE = {"admin": ADMIN, "officer1": ADMIN, "user1": CU, "user2": CU, "user3": CU}


def log_in(name, role=CU):
    return r.LogIn(name, role, password(name))


def create(name, role=CU, approval=None):
    return r.CreateUser(name, role, password(name), approval)


def a_pair(*shared, quorum=0, label="key"):
    return an_ec_key(label, *shared, quorum=quorum)


def a_sign(approval=None, key=KEY):
    return r.Sign(Mechanism.ECDSA, Hash.SHA256, key, PAYLOAD, approval=approval)


@cache
def _beginning(serials) -> ClusterData:
    """Return the cached state of an activated cluster with all users registered."""
    cluster = Stage(serials, None)
    cluster.session().ask(r.Activate(password("admin")))
    admin = cluster.user("admin")
    for name, role in PEOPLE.items():
        if name != "admin":
            admin.ask(create(name, role))
        cluster.register(name)
    admin.close()
    return cluster.state


class Stage(MemoryCluster):
    """An activated cluster in which every user has a registered quorum key.

    The users are admin, officer1, user1, user2 and user3.
    """

    def __init__(self, serials=SERIALS, beginning=_beginning) -> None:
        super().__init__(FakeClusterKeys(), serials)
        if beginning:
            self.state = beginning(tuple(serials))
            self.admin = self.user("admin")
            self.log.clear()

    def user(self, name, role=None) -> MemoryHsm:
        """Return a new session with a user logged in."""
        return self.session().log_in(name, role or PEOPLE.get(name, CU))

    def somebody(self, name) -> MemoryHsm:
        """Return a session for the named user.

        The admin's existing session is reused. An empty name gives a new session with no user
        logged in.
        """
        return self.admin if name == "admin" else self.user(name) if name else self.session()

    def owner(self, *shared, quorum=0) -> MemoryHsm:
        """Return a session of user1, who owns a key."""
        hsm = self.user("user1")
        hsm.ask(a_pair(*shared, quorum=quorum))
        return hsm

    def register(self, name, role=None) -> None:
        hsm = self.user(name, role)
        file = hsm.ask(r.GenerateToken(Service.REGISTRATION))
        hsm.ask(r.RegisterQuorumKey(fake_key(name), signed(file, name)))
        hsm.close()

    def shown(self, name):
        """Return a user's entry in the cluster's user list."""
        return next(u for u in self.session().ask(r.ListUsers()) if u.username == name)

    def lose_hsm(self, count=1) -> None:
        self.set_fault(Fault(FaultKind.HSM_MISSING, count))

    def raise_m(self, m=2) -> None:
        """Set the quorum value of the ``quorum`` and ``user`` services to ``m``.

        Both admins approve the change.
        """
        self.admin.ask(r.SetQuorumValue(Service.QUORUM, m))
        self.admin.ask(r.SetQuorumValue(Service.USER, m, self.both(Service.QUORUM)))
        self.log.clear()

    def both(self, service=Service.USER) -> bytes:
        """Return a token with the approvals of both admins."""
        return approved(self.admin.ask(r.GenerateToken(service)), "admin", "officer1")

    def opcodes(self) -> list[str]:
        return [event.opcode for event in self.log]
