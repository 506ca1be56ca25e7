# SPDX-License-Identifier: Apache-2.0
"""A rehearsal's cluster: embedded, bare, made somebody's by the set-up's own flow.

So its papers are verified, an issuing CA is made and a request signed as for a real one; the
roots are the cluster's own. The functions before the class are for programs that have a
session and no home: a journal and a roster are made for them and thrown away.
"""

import secrets
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory

from approver_gui.cluster.authority import Subject
from approver_gui.cluster.certificates import ROOT_FILE_NAMES, Root
from approver_gui.cluster.port import ControlPlane
from approver_gui.errors import HsmRefusedError, RefusedError
from approver_gui.flows.ceremony.operations import NewKeyConfig
from approver_gui.flows.cluster_connection import Embedded, tool
from approver_gui.flows.cluster_identity import ClusterJournal
from approver_gui.flows.files import write_private_file
from approver_gui.flows.people.roster_keeper import FileRosterKeeper
from approver_gui.flows.setup.config import FIRST_ADMIN, ClusterConfig, UserConfig
from approver_gui.flows.setup.facts import Facts
from approver_gui.flows.setup.flow import SetupPorts, open_setup
from approver_gui.flows.setup.login import Login, Sessions
from approver_gui.flows.setup.target import AwsChoice, EmbeddedChoice, SetupTarget
from approver_gui.flows.setup.tool import MadeKey, ToolSetup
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
from approver_gui.tokens.codec import PolicyToken, digests, dump, parse


@dataclass(frozen=True, slots=True)
class RehearsalStep:
    """One step of a rehearsal, over."""

    number: int = 0  # from 1
    title: str = ""  # what was to be done
    words: str = ""  # what came of it
    holds: bool = False  # whether it did


# --- What it is to have, and the proof that it keeps to its rules ------------------------

PASSWORDS = "passwords.txt"  # beside the cluster of a rehearsal that is kept

ADMIN = FIRST_ADMIN
USERS = ("user1", "user2", "user3")  # the first owns the key and asks; the others share it
LABEL = "release-key"
NEEDED = 2
KEY = NewKeyConfig(USERS[0], LABEL, share_with=USERS[1:], manage=NEEDED, use=NEEDED)

Connect = Callable[[], HsmSession]  # makes a session with the cluster; nothing is sent yet
Signed = Callable[[bytes], tuple[bytes, bytes]]
"""Given a registration token's file, the public key (PEM) and the file, signed."""


def wishes_of(users: Sequence[str], kind: KeyKind = KeyKind.RSA_2048) -> ClusterConfig:
    """Return what a cluster is to have: the first user owns the key, the others share it."""
    return ClusterConfig(
        tuple(UserConfig(name, Role.CRYPTO_USER) for name in users),
        declined="One admin only: a rehearsal",
        key=replace(KEY, owner=users[0], share_with=tuple(users[1:]), kind=kind),
    )


@contextmanager
def logged_in(
    connect: Connect, username: str, role: Role, password: Secret
) -> Iterator[tuple[HsmSession, str]]:
    """Give a session with somebody logged in, and who it is; it is over afterwards."""
    with Sessions(connect).logged_in(Login(username, role, password)) as hsm:
        yield hsm, username


def activate(connect: Connect, password: Secret) -> None:
    """Give the first admin a password."""
    with _acts(connect) as acts:
        acts.activate(password)


def create_users(connect: Connect, admin: Secret, passwords: Mapping[str, Secret]) -> None:
    """Create crypto users, by name and password."""
    with _acts(connect) as acts:
        for username, password in passwords.items():
            login = Login(ADMIN, Role.ADMIN, admin)
            acts.create_user(login, username, Role.CRYPTO_USER, password)


def register(connect: Connect, username: str, password: Secret, sign: Signed) -> bytes:
    """Register somebody's key for approvals, and return it (PEM); ``sign`` signs the token."""
    with _acts(connect) as acts:
        opened = acts.begin_registration(Login(username, Role.CRYPTO_USER, password))
        try:
            public_pem, signed_file = sign(opened.token_file)
            opened.finish(signed_file, public_pem)
        finally:
            opened.cancel()
    return public_pem


def make_key(connect: Connect, password: Secret) -> MadeKey:
    """Make the pair that the first user owns, the others share, and two must approve."""
    with _acts(connect) as acts:
        return acts.make_key(Login(USERS[0], Role.CRYPTO_USER, password), KEY)


@contextmanager
def _acts(connect: Connect) -> Iterator[ToolSetup]:
    """Give the set-up's acts at the tool, with a journal and a roster that nobody keeps."""
    with TemporaryDirectory() as folder:
        places = AppFolders.under(Path(folder))
        journal = ClusterJournal(places.journal_file, _now)
        keeper = FileRosterKeeper(places.roster_file, journal)
        yield ToolSetup(connect, journal, _now, keeper)


def sign_alone(
    connect: Connect,
    password: Secret,
    reference: str,
    payload: bytes,
    kind: KeyKind = KeyKind.RSA_2048,
) -> str:
    """Try to sign without approvals, and return the sentence that the cluster refuses with."""
    with logged_in(connect, USERS[0], Role.CRYPTO_USER, password) as (hsm, _):
        try:
            hsm.ask(_signing(kind, reference, payload))
        except HsmRefusedError as error:
            if error.code in (Refusal.QUORUM_FAILED, Refusal.QUORUM_NEEDED):
                return error.sentence
            raise
    raise RefusedError(
        say("The key signed without approvals"),
        say("A key that two must approve made a signature for one."),
        say("Do not use this cluster."),
    )


def second_use(
    hsm: HsmSession,
    reference: str,
    payload: bytes,
    approval: bytes,
    kind: KeyKind = KeyKind.RSA_2048,
) -> str:
    """Use a token again with the merged file that was used; return how the cluster refuses."""
    try:
        hsm.ask(_signing(kind, reference, payload, approval))
    except HsmRefusedError as error:
        return error.sentence
    raise RefusedError(
        say("A used token signed again"),
        say("The cluster took approvals that had been used."),
        say("Do not use this cluster."),
    )


def _signing(
    kind: KeyKind, reference: str, payload: bytes, approval: bytes | None = None
) -> Sign:
    key, way = KeyFilter(reference=reference), kind.mechanisms[0]
    return Sign(way, kind.fitting, key, payload=payload, approval=approval)


def signed_by(sign: Callable[[bytes], bytes], untrusted: bytes) -> bytes:
    """Return a registration token's file with every entry signed; ``sign`` signs one digest."""
    token = parse(untrusted)
    if isinstance(token, ServiceToken | PolicyToken):
        raise RefusedError(
            say("This is not a registration"),
            say("The cluster gave a token for approvals."),
            say("Do not sign it."),
        )
    return dump(with_signatures(token, [sign(one) for one in digests(token)]))


FILE = "rehearsal.cluster"
AUTHORITY_NAME = "rehearsal-issuing"
_PASSWORDS_OF = "Every password of this rehearsal. It is no HSM, and they protect nothing."
SUBJECT = Subject("Rehearsal issuing CA")
_EASY_LETTERS = "abcdefghjkmnpqrstuvwxyz23456789"  # none that look alike


def _now() -> datetime:
    return datetime.now(UTC)


class RehearsalCluster:
    """An embedded cluster that is made for one rehearsal, reached as a real one is.

    The first of ``users`` owns the key and asks, the others share it. Without a ``home`` the
    set-up's journal, roster, papers and issuing CA go into the private ``folder``, too.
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
    ) -> None:
        self._folder = folder
        self.connection = Embedded(folder / FILE)
        hsm_type, mode = min(kind.places)  # the oldest that there is, in FIPS mode if it can be
        Cluster.create(self.connection.state_file, hsm_type=hsm_type, mode=mode)
        self.passwords: Mapping[str, Secret] = {n: easy_secret() for n in (ADMIN, *users)}
        self.authority = easy_secret()
        self._wishes = wishes_of(users, kind)
        self.sessions: list[CloudhsmCli] = []
        self._transcripts: list[Transcript] = []
        ports = SetupPorts(
            places=AppFolders.under(home or folder / "owner"),
            clock=clock,
            open_hsm=lambda _way: self.connect(),
            store=lambda keys: KeyStore(keys, no_keyring, clock, cost, AUTHORITY),
            aws=_no_aws,
        )
        self.setup = open_setup(SetupTarget(EmbeddedChoice(), self.connection), ports)

    def read_papers(self) -> Facts:
        return self.setup.fetch_papers()

    def verify(self) -> Facts:
        """Judge both chains under the twin's own roots, for which nobody else vouches."""
        facts = self.setup.look_here()
        for root in Root:
            paper = next(one for one in facts.papers if one.file == ROOT_FILE_NAMES[root])
            facts = self.setup.confirm_root(root, paper.fingerprint.hex())
        if against := facts.stops or facts.doubts:
            what = say("The verification failed")
            raise RefusedError(what, against[0].words, say("Make another cluster."))
        return facts

    def make_authority(self) -> Facts:
        protection = Protection.PASSPHRASE_ONLY
        return self.setup.make_authority(AUTHORITY_NAME, self.authority, protection, SUBJECT)

    def sign_request(self) -> Facts:
        return self.setup.sign_csr(self.authority)

    def initialise(self) -> Facts:
        return self.setup.initialise(self.setup.cluster_id)

    def place_issuer(self) -> Facts:
        """Put the issuing certificate beside the tool, which answers then."""
        return self.setup.place_at_host()

    def own(self) -> Facts:
        """Make it the issuing CA's, with all that goes before and after."""
        for step in (self.read_papers, self.verify, self.make_authority, self.sign_request):
            step()
        self.initialise()
        return self.place_issuer()

    def activate(self) -> Facts:
        self.setup.save_wishes(self._wishes)
        return self.setup.activate(self.passwords[ADMIN])

    def create_users(self) -> Facts:
        admin = Login(ADMIN, Role.ADMIN, self.passwords[ADMIN])
        wished = [(one, self.passwords[one.username]) for one in self._wishes.crypto_users]
        return self.setup.create_users(admin, wished)

    def register(self, username: str, sign: Signed) -> Facts:
        """Register a crypto user's key for approvals; ``sign`` carries the token."""
        opened = self.setup.begin_registration(self._login(username))
        public_pem, signed_file = sign(opened.token_file)
        return self.setup.finish_registration(signed_file, public_pem)

    def make_key(self) -> Facts:
        """Require signed sheets and generate the key, as the set-up window does by default."""
        self.setup.require_sheets()
        return self.setup.make_key(self._login(self._wishes.crypto_users[0].username))

    def _login(self, username: str) -> Login:
        return Login(username, Role.CRYPTO_USER, self.passwords[username])

    def write_passwords(self, approvers: Mapping[str, Secret]) -> None:
        """Leave a private file with every password, for whoever goes on with this cluster."""
        rows = [
            *((f"{name} at the cluster", one) for name, one in self.passwords.items()),
            (f"the issuing CA {AUTHORITY_NAME}", self.authority),
            *((f"the approver's key {name}", one) for name, one in approvers.items()),
        ]
        lines = [f"{whose}: {one.reveal().decode()}" for whose, one in rows]
        text = "\n".join([_PASSWORDS_OF, "", *lines, ""])
        write_private_file(self._folder / PASSWORDS, text.encode())

    def connect(self) -> CloudhsmCli:
        """Make a session, through the driver; nothing is sent yet."""
        self._transcripts.append(Transcript())
        hsm = CloudhsmCli(tool(self.connection), transcript=self._transcripts[-1])
        self.sessions.append(hsm)
        return hsm

    def close(self) -> None:
        for hsm in self.sessions:
            hsm.close()

    def transcript(self) -> str:
        """Return what was typed and shown in all sessions, without secrets."""
        every = enumerate(self._transcripts, 1)
        return "\n".join(f"(session {number})\n{one.text()}" for number, one in every)

    def logs(self) -> Mapping[str, str]:
        """Return the audit log of each HSM as text, by its serial number."""
        with Cluster.open(self.connection.state_file) as cluster:
            serials = [unit.serial for unit in cluster.status().units]
            return {one: "".join(cluster.log_text(one)) for one in serials}


def _no_aws(_choice: AwsChoice) -> ControlPlane:
    raise AssertionError("a rehearsal never asks AWS")


def easy_secret() -> Secret:
    """Return a fresh password that is easy to type: 4 groups, 79 bits."""
    groups = ("".join(secrets.choice(_EASY_LETTERS) for _ in range(4)) for _ in range(4))
    return Secret("-".join(groups))
