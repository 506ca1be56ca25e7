# SPDX-License-Identifier: Apache-2.0
"""The probe's temporary users: their stored credentials, and deleting them and their keys.

1. The credentials are saved before anything is created, and removed only when the cluster no
   longer lists the users. A later run can therefore finish the clean-up.
2. The user names contain a random tag, so they identify both the probe's objects and their
   cluster. Serial numbers cannot: clusters may share them, and AWS replaces HSMs.
3. A cluster created from a backup has the same users, so the connection must match too.
"""

import json
import secrets
from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from dataclasses import dataclass, field, replace
from hashlib import sha256
from pathlib import Path
from typing import Self

from approver_gui.errors import ApproverError, FileAccessError, HsmRefusedError, RefusedError
from approver_gui.features.setup.login import Login, SessionFactory
from approver_gui.filesystem import locked, make_private_folder
from approver_gui.flows.cluster.cluster_state import all_keys
from approver_gui.flows.rehearsal.rehearsal_cluster import NEEDED, Connect, easy_secret
from approver_gui.flows.user_files import read_file, write_private_file, writing
from approver_gui.hsm import requests
from approver_gui.hsm.answers import Key
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.types import MAX_FILE_BYTES, KeyClass, KeyFilter, Role, Service
from approver_gui.signing import rsa_key, token_file
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import Approval, ServiceToken
from approver_gui.text import say

_USERS = 4
_CLEAN_UP_ATTEMPTS = 2


@dataclass(frozen=True, slots=True)
class ProbeUsers:
    """The users of one run. The first owns the key, and the last has no access to it."""

    path: Path  # of the credentials; its stem is the tag
    connection: str
    serials: tuple[str, ...]
    password: Secret
    keys: tuple[rsa_key.PrivateKey, ...] = field(repr=False)

    @classmethod
    def create(
        cls,
        folder: Path,
        connection: str,
        serials: Sequence[str],
        new_key: Callable[[], rsa_key.PrivateKey] = rsa_key.generate,
    ) -> Self:
        """Generate and save credentials, without creating anything on the cluster."""
        path = folder / f"{secrets.token_hex(4)}.json"
        password = easy_secret()
        keys = tuple(new_key() for _ in range(_USERS))
        fields = {
            "connection": connection,
            "serials": list(serials),
            "password": password.reveal().decode(),
            "keys": [key.der().hex() for key in keys],
        }
        write_private_file(path, json.dumps(fields).encode())
        return cls(path, connection, tuple(serials), password, keys)

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(f"probe_{self.path.stem}_{at + 1}" for at in range(_USERS))

    def session(self, connect: Connect, index: int = 0) -> AbstractContextManager[HsmSession]:
        login = Login(self.names[index], Role.CRYPTO_USER, self.password)
        return SessionFactory(connect).logged_in(login)

    def approve(self, untrusted: bytes, count: int = NEEDED) -> bytes:
        """Return a token file with the approvals of the first ``count`` users."""
        token = token_file.parse(untrusted)
        if not isinstance(token, ServiceToken):
            token_file.refuse("token", say("the field is missing"))
        approvals = tuple(
            Approval(name, Role.CRYPTO_USER.value, key.sign(token.digest))
            for name, key in zip(self.names[:count], self.keys, strict=False)
        )
        return token_file.dump(replace(token, approvals=approvals))

    def owned_keys(self, hsm: HsmSession) -> list[Key]:
        """Return the first user's keys, private keys first."""
        owned = (key for key in all_keys(hsm.ask) if key.owners == self.names[:1])
        return sorted(owned, key=lambda key: key.key_class != KeyClass.PRIVATE)

    def try_to_delete(self, hsm: HsmSession, key: Key) -> bool:
        """Try to delete a key without approvals, and return whether it is gone."""
        with suppress(HsmRefusedError):
            hsm.ask(requests.DeleteKey(KeyFilter(key.reference)))
        return all(other.reference != key.reference for other in self.owned_keys(hsm))

    def make_destroyable(self, hsm: HsmSession, key: Key) -> None:
        key_filter = KeyFilter(key.reference)
        approval = self.approve(
            hsm.ask(requests.GenerateToken(Service.KEY_MANAGEMENT, key_filter))
        )
        hsm.ask(requests.SetKeyAttribute(key_filter, "destroyable", "true", approval))

    def clean_up(
        self, connect: Connect, admin: Login, on_error: Callable[[ApproverError], None]
    ) -> tuple[str, ...]:
        """Delete the keys, the users and the credentials. Return whatever may remain."""
        remaining = list(self.names)
        for _ in range(_CLEAN_UP_ATTEMPTS):
            try:
                self._delete(connect, admin, remaining)
            except ApproverError as error:
                on_error(error)
            if not remaining:
                with writing(self.path):
                    self.path.unlink()
                break
        return tuple(remaining)

    def _delete(self, connect: Connect, admin: Login, remaining: list[str]) -> None:
        """Delete the keys and then the users, and keep ``remaining`` up to date."""
        with SessionFactory(connect).opened() as hsm:
            users = {user.username: user for user in hsm.ask(requests.ListUsers())}
        remaining[:] = names = [name for name in self.names if name in users]
        owner = users.get(self.names[0])
        if owner and owner.quorum:  # the key is generated after the registration
            with self.session(connect) as hsm:
                keys = self.owned_keys(hsm)
                remaining += (f"key {key.reference}" for key in keys)
                for key in keys:
                    if not self.try_to_delete(hsm, key):
                        if key.manage_quorum:
                            self.make_destroyable(hsm, key)
                        if not self.try_to_delete(hsm, key):
                            return  # the approvers are needed for another attempt
                    remaining.remove(f"key {key.reference}")
        if not names:
            return
        with SessionFactory(connect).logged_in(admin) as hsm:
            for name in names:  # the owner first: this fails if a key was overlooked
                hsm.ask(requests.DeleteUser(name, Role.CRYPTO_USER))
            listed = {user.username for user in hsm.ask(requests.ListUsers())}
            remaining[:] = [name for name in self.names if name in listed]


class SingleAttemptSession:
    """A session that never sends a refused password again, because five lock an account.

    It raises the first refusal instead. All sessions of a run share ``refusals``.
    """

    def __init__(self, hsm: HsmSession, refusals: dict[object, HsmRefusedError]) -> None:
        self._hsm = hsm
        self._refusals = refusals

    def ask[A](self, request: requests.Request[A]) -> A:
        login = None
        if isinstance(request, requests.LogIn):
            login = request.username, request.role, sha256(request.password.reveal()).digest()
        if login in self._refusals:
            raise self._refusals[login]
        try:
            return self._hsm.ask(request)
        except HsmRefusedError as error:
            if login:
                self._refusals[login] = error
            raise

    def abort(self) -> None:
        self._hsm.abort()

    def close(self) -> None:
        self._hsm.close()


@contextmanager
def unfinished_probes(folder: Path) -> Iterator[list[ProbeUsers]]:
    """Lock the folder of credentials, and yield the runs that were not cleaned up."""
    with ExitStack() as stack:
        with writing(folder):
            make_private_folder(folder)
            try:
                stack.enter_context(locked(folder / "lock", patience_s=0))
            except TimeoutError as error:
                raise RefusedError(
                    say("Another probe is running"),
                    say("Only one probe can run on this computer at a time."),
                    say("Wait until it has finished."),
                ) from error
        yield [_load(path) for path in sorted(folder.glob("[0-9a-f]" * 8 + ".json"))]


def _load(path: Path) -> ProbeUsers:
    untrusted = read_file(path, MAX_FILE_BYTES)
    try:
        fields = json.loads(untrusted)
        keys = (rsa_key.from_der(bytes.fromhex(key), trusted=True) for key in fields["keys"])
        serials = tuple(fields["serials"])
        password = Secret(str(fields["password"]))
        return ProbeUsers(path, fields["connection"], serials, password, tuple(keys))
    except (ValueError, TypeError, KeyError, RecursionError, ApproverError) as error:
        raise FileAccessError(
            say("Cannot resume the probe's clean-up"),
            say("The credentials in {path} are damaged.").format(path=str(path)),
            say("Delete that file, and the disposable cluster that was probed."),
        ) from error
