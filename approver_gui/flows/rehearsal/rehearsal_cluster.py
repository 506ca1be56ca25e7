# SPDX-License-Identifier: Apache-2.0
"""The embedded cluster for a rehearsal, initialised through the normal set-up flow.

As for a real cluster, its certificates are verified, an issuing CA is created and its CSR is
signed. The root certificates are the embedded cluster's own. The module-level functions are for
programs that have a session but no home folder. They use a temporary journal and roster.
"""

import secrets
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from approver_gui.cluster.port import ControlPlane, RootOwner
from approver_gui.errors import HsmRefusedError, RefusedError
from approver_gui.features.setup.cluster.authority import Subject
from approver_gui.features.setup.cluster.certificates import ROOT_FILE_NAMES
from approver_gui.features.setup.config import ClusterConfig, UserConfig
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.flow import open_setup
from approver_gui.features.setup.hsm_commands import ConfiguredKey, HsmCommands
from approver_gui.features.setup.login import Login, SessionFactory
from approver_gui.flows.ceremony.operations.kinds import NewKeyConfig
from approver_gui.flows.cluster.cluster_connection import Embedded, tool
from approver_gui.flows.cluster.cluster_selection import ClusterJournal
from approver_gui.flows.cluster.cluster_state import FIRST_ADMIN
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.cluster.setup_target import AwsChoice, EmbeddedChoice, SetupTarget
from approver_gui.flows.user_files import write_private_file
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.requests import Sign
from approver_gui.hsm.transcript import Transcript
from approver_gui.hsm.types import KeyFilter, Role
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.sealed import AUTHORITY, STANDARD_COST
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from approver_gui.settings import AppFolders
from approver_gui.signing.key_file import Argon2Parameters
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import ServiceToken, with_signatures
from approver_gui.text import say
from approver_gui.tokens.codec import digests, dump, parse
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.tokens.request_file import ReviewRequest


@dataclass(frozen=True, slots=True)
class RehearsalStep:
    """A completed step of a rehearsal."""

    number: int = 0  # starting at 1
    title: str = ""  # the step's goal
    message: str = ""  # the step's result
    holds: bool = False  # whether the step passed


# --- Cluster configuration, and checks that the quorum is enforced ---

PASSWORDS = "passwords.txt"  # stored next to the cluster file if the rehearsal is kept

ADMIN = FIRST_ADMIN
ADMINS = (ADMIN, "admin2")  # after ``RehearsalCluster.add_admin``
# the first user owns the key and requests tokens; it is shared with the others
USERS = ("user1", "user2", "user3")
LABEL = "release-key"
NEEDED = 2
KEY = NewKeyConfig(USERS[0], LABEL, share_with=USERS[1:], manage=NEEDED, use=NEEDED)

# creates a session with the cluster without sending anything
Connect = Callable[[], HsmSession]
Signed = Callable[[bytes], tuple[bytes, bytes]]
"""A callback that signs a registration token file.

It returns the PEM public key and the signed file.
"""


def rehearsal_config(users: Sequence[str], kind: KeyKind = KeyKind.RSA_2048) -> ClusterConfig:
    """Return a configuration in which the first user's key is shared with the rest."""
    return ClusterConfig(
        tuple(UserConfig(name, Role.CRYPTO_USER) for name in users),
        declined="One admin only: a rehearsal",
        key=replace(KEY, owner=users[0], share_with=tuple(users[1:]), kind=kind),
    )


def role_of(username: str) -> Role:
    return Role.ADMIN if username in ADMINS else Role.CRYPTO_USER


@contextmanager
def logged_in(
    connect: Connect, username: str, role: Role, password: Secret
) -> Iterator[tuple[HsmSession, str]]:
    """Yield a logged-in session and its user name, and close the session afterwards."""
    with SessionFactory(connect).logged_in(Login(username, role, password)) as hsm:
        yield hsm, username


def activate(connect: Connect, password: Secret) -> None:
    """Activate the cluster by setting the first admin's password."""
    with _temporary_setup(connect) as setup:
        setup.activate(password)


def create_users(connect: Connect, admin: Secret, passwords: Mapping[str, Secret]) -> None:
    """Create crypto users from a mapping of names to passwords."""
    with _temporary_setup(connect) as setup:
        for username, password in passwords.items():
            login = Login(ADMIN, Role.ADMIN, admin)
            setup.create_user(login, username, Role.CRYPTO_USER, password)


def register(connect: Connect, username: str, password: Secret, sign: Signed) -> bytes:
    """Register a user's approval key and return its PEM public key.

    ``sign`` signs the registration token.
    """
    with _temporary_setup(connect) as setup:
        opened = setup.begin_registration(Login(username, Role.CRYPTO_USER, password))
        try:
            public_pem, signed_file = sign(opened.token_file)
            opened.finish(signed_file, public_pem)
        finally:
            opened.cancel()
    return public_pem


def make_key(connect: Connect, password: Secret, config: NewKeyConfig = KEY) -> ConfiguredKey:
    """Generate a key pair as its owner.

    By default, the first user owns it, the others share it, and its quorum values are 2.
    """
    with _temporary_setup(connect) as setup:
        return setup.make_key(Login(config.owner, Role.CRYPTO_USER, password), config)


@contextmanager
def _temporary_setup(connect: Connect) -> Iterator[HsmCommands]:
    """Yield a HsmCommands that uses a temporary journal and roster."""
    with TemporaryDirectory() as folder:
        places = AppFolders.under(Path(folder))
        journal = ClusterJournal(places.journal_file, _now)
        roster_file = RosterFile(places.roster_file, journal)
        yield HsmCommands(connect, journal, _now, roster_file)


def sign_without_approvals(
    connect: Connect,
    password: Secret,
    reference: str,
    payload: bytes,
    kind: KeyKind = KeyKind.RSA_2048,
) -> str:
    """Try to sign without approvals, and return the cluster's refusal message."""
    with logged_in(connect, USERS[0], Role.CRYPTO_USER, password) as (hsm, _):
        try:
            hsm.ask(_signing(kind, reference, payload))
        except HsmRefusedError as error:
            if error.code in (Refusal.QUORUM_FAILED, Refusal.QUORUM_NEEDED):
                return error.sentence
            raise
    raise RefusedError(
        say("The key signed without approvals"),
        say("A key that requires two approvals created a signature for a single user."),
        say("Do not use this cluster."),
    )


def second_use(
    hsm: HsmSession,
    reference: str,
    payload: bytes,
    approval: bytes,
    kind: KeyKind = KeyKind.RSA_2048,
) -> str:
    """Try to reuse a token's approvals, and return the cluster's refusal message."""
    try:
        hsm.ask(_signing(kind, reference, payload, approval))
    except HsmRefusedError as error:
        return error.sentence
    raise RefusedError(
        say("A used token was accepted again"),
        say("The cluster accepted approvals that had already been used."),
        say("Do not use this cluster."),
    )


def _signing(
    kind: KeyKind, reference: str, payload: bytes, approval: bytes | None = None
) -> Sign:
    key = KeyFilter(reference=reference)
    mechanism = kind.mechanisms[0]
    return Sign(mechanism, kind.fitting, key, payload=payload, approval=approval)


def signed_by(sign: Callable[[bytes], bytes], untrusted: bytes) -> bytes:
    """Return a registration token file with every entry signed.

    ``sign`` signs one digest.
    """
    token = parse(untrusted)
    if isinstance(token, ServiceToken | PolicyToken | ReviewRequest):
        raise RefusedError(
            say("This is not a registration token"),
            say("The cluster returned an approval token instead."),
            say("Do not sign this token."),
        )
    return dump(with_signatures(token, [sign(digest) for digest in digests(token)]))


FILE = "rehearsal.cluster"
AUTHORITY_NAME = "rehearsal-issuing"
_PASSWORDS_OF = (
    "The passwords for this rehearsal. The cluster is not an HSM, so they protect nothing."
)
SUBJECT = Subject("Rehearsal issuing CA")
_EASY_LETTERS = "abcdefghjkmnpqrstuvwxyz23456789"  # excludes characters that look alike


def _now() -> datetime:
    return datetime.now(UTC)


class RehearsalCluster:
    """An embedded cluster created for one rehearsal and accessed like a real one.

    The first of ``users`` owns the key and requests tokens, and the key is shared with the
    others. If ``home`` is None, the set-up's journal, roster, certificates and issuing CA are
    also stored in the private ``folder``. ``setup_session`` replaces the cloudhsm-cli driver
    during the set-up.
    """

    def __init__(
        self,
        folder: Path,
        home: Path | None = None,
        *,
        users: Sequence[str] = USERS,
        kind: KeyKind = KeyKind.RSA_2048,
        cost: Argon2Parameters = STANDARD_COST,
        clock: Callable[[], datetime] = _now,
        setup_session: Connect | None = None,
    ) -> None:
        self._folder = folder
        self.connection = Embedded(folder / FILE)
        # the oldest supported HSM type, in FIPS mode if possible
        hsm_type, mode = min(kind.places)
        Cluster.create(self.connection.state_file, hsm_type=hsm_type, mode=mode)
        self.passwords: Mapping[str, Secret] = {n: easy_secret() for n in (ADMIN, *users)}
        self.authority = easy_secret()
        self._config = rehearsal_config(users, kind)
        self.sessions: list[CloudhsmCli] = []
        self._transcripts: list[Transcript] = []
        dependencies = SetupDependencies(
            places=AppFolders.under(home or folder / "owner"),
            clock=clock,
            open_hsm=lambda _connection: (setup_session or self.connect)(),
            store=lambda keys: KeyStore(keys, no_keyring, clock, cost, AUTHORITY),
            aws=_no_aws,
        )
        self.setup = open_setup(SetupTarget(EmbeddedChoice(), self.connection), dependencies)

    def read_certificates(self) -> SetupFacts:
        return self.setup.fetch_certificates()

    def verify(self) -> SetupFacts:
        """Verify both certificate chains against the embedded cluster's own roots.

        No third party vouches for these roots.
        """
        facts = self.setup.read_local_facts()
        for root in RootOwner:
            certificate = next(
                item for item in facts.certificate_files if item.file == ROOT_FILE_NAMES[root]
            )
            facts = self.setup.confirm_root(root, certificate.fingerprint.hex())
        if against := facts.stops or facts.doubts:
            what = say("The verification failed")
            raise RefusedError(what, against[0].words, say("Create another cluster."))
        return facts

    def make_authority(self) -> SetupFacts:
        protection = Protection.PASSPHRASE_ONLY
        return self.setup.make_authority(AUTHORITY_NAME, self.authority, protection, SUBJECT)

    def sign_request(self) -> SetupFacts:
        return self.setup.sign_csr(self.authority)

    def initialise(self) -> SetupFacts:
        return self.setup.initialise(self.setup.cluster_id)

    def place_issuer(self) -> SetupFacts:
        """Install the issuing certificate, which cloudhsm-cli needs in order to connect."""
        return self.setup.place_at_host()

    def own(self) -> SetupFacts:
        """Run all steps that initialise the cluster with a new issuing CA."""
        for step in (
            self.read_certificates,
            self.verify,
            self.make_authority,
            self.sign_request,
        ):
            step()
        self.initialise()
        return self.place_issuer()

    def activate(self) -> SetupFacts:
        self.setup.save_config(self._config)
        return self.setup.activate(self.passwords[ADMIN])

    def create_users(self) -> SetupFacts:
        users = [(user, self.passwords[user.username]) for user in self._config.crypto_users]
        return self.setup.create_users(self._login(ADMIN), users)

    def add_admin(self) -> SetupFacts:
        """Create the second admin, whom :meth:`set_admin_quorum` needs."""
        admin = UserConfig(ADMINS[1], Role.ADMIN)
        password = easy_secret()
        self.passwords = {**self.passwords, admin.username: password}
        users = (*self._config.users, admin)
        self._config = replace(self._config, users=users, admin_quorum=NEEDED, declined="")
        self.setup.save_config(self._config)
        return self.setup.create_user(self._login(ADMIN), admin, password)

    def set_admin_quorum(self, approve: Callable[[str, bytes], bytes]) -> SetupFacts:
        """Require both admins' approvals for the ``quorum`` and ``user`` services.

        Both must have registered a key. ``approve`` takes an admin's name and a token file, and
        returns the signed file.
        """
        self.setup.set_quorum_values(self._login(ADMIN))
        change = self.setup.begin_user_value(self._login(ADMIN))
        change.take([(name, approve(name, change.ceremony.original)) for name in ADMINS])
        return self.setup.finish_user_value()

    def register(self, username: str, sign: Signed) -> SetupFacts:
        """Register a user's approval key. ``sign`` signs the registration token."""
        opened = self.setup.begin_registration(self._login(username))
        public_pem, signed_file = sign(opened.token_file)
        return self.setup.finish_registration(signed_file, public_pem)

    def make_key(self) -> SetupFacts:
        """Set a policy that requires signed sheets, and generate the signing key.

        The set-up window does the same by default.
        """
        self.setup.require_sheets()
        return self.setup.make_key(self._login(self._config.crypto_users[0].username))

    def _login(self, username: str) -> Login:
        return Login(username, role_of(username), self.passwords[username])

    def write_passwords(
        self, approvers: Mapping[str, Secret], locked: Collection[str] = ()
    ) -> None:
        """Write all passwords to a private file, for later use of this cluster.

        The users in ``locked`` are omitted, because an executor has replaced their passwords.
        """
        valid = (item for item in self.passwords.items() if item[0] not in locked)
        rows = [
            *((f"{name} at the cluster", secret) for name, secret in valid),
            (f"the issuing CA {AUTHORITY_NAME}", self.authority),
            *((f"the approver's key {name}", secret) for name, secret in approvers.items()),
        ]
        lines = [f"{whose}: {secret.reveal().decode()}" for whose, secret in rows]
        text = "\n".join([_PASSWORDS_OF, "", *lines, ""])
        (self._folder / PASSWORDS).unlink(missing_ok=True)
        write_private_file(self._folder / PASSWORDS, text.encode())

    def connect(self) -> CloudhsmCli:
        """Create a session through the cloudhsm-cli driver without sending anything."""
        self._transcripts.append(Transcript())
        hsm = CloudhsmCli(tool(self.connection), transcript=self._transcripts[-1])
        self.sessions.append(hsm)
        return hsm

    def close(self) -> None:
        for hsm in self.sessions:
            hsm.close()

    def transcript(self) -> str:
        """Return the input and output of all sessions, without secrets."""
        every = enumerate(self._transcripts, 1)
        return "\n".join(
            f"(session {number})\n{transcript.text()}" for number, transcript in every
        )

    def logs(self) -> Mapping[str, str]:
        """Return the audit log of each HSM as text, by its serial number."""
        with Cluster.open(self.connection.state_file) as cluster:
            serials = [unit.serial for unit in cluster.status().units]
            return {serial: "".join(cluster.log_text(serial)) for serial in serials}


def _no_aws(_choice: AwsChoice) -> ControlPlane:
    raise AssertionError("a rehearsal never calls AWS")


def easy_secret() -> Secret:
    """Return a random password that is easy to type: 4 groups, 79 bits."""
    groups = ("".join(secrets.choice(_EASY_LETTERS) for _ in range(4)) for _ in range(4))
    return Secret("-".join(groups))
