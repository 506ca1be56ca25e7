# SPDX-License-Identifier: Apache-2.0
"""A child process that uses a real gnome-keyring in a private D-Bus session.

Run as ``python -m tests.keys.real_keyring_child FOLDER``; it prints the results as one JSON
object. It kills only the keyring daemons in its own session.
"""

import json
import os
import signal
import sys
import time
from collections.abc import Callable
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import secretstorage
from jeepney import DBusAddress, new_method_call
from jeepney.bus_messages import message_bus
from jeepney.io.blocking import Proxy
from secretstorage.util import format_secret, open_session

from approver_gui.errors import KeyStoreError
from approver_gui.keys.keyring_store import open_keyring_store
from approver_gui.keys.store import KeyStore, Protection, UnlockedKey
from tests.keys.stand_ins import DIGEST, FAST_ARGON2, check_box, secret

_KEYRING_PASSWORD = b"pw"
_ANSWER_LIMIT_S = 3.0


def outcome(action: Callable[[], object]) -> dict[str, object]:
    """Return the action's result or its error message."""
    try:
        return {"said": action(), "error": None}
    except KeyStoreError as caught:
        return {"said": None, "error": str(caught)}


def daemon_pid() -> int:
    with closing(secretstorage.dbus_init()) as connection:
        bus = Proxy(message_bus, connection)
        (pid,) = bus.GetConnectionUnixProcessID("org.freedesktop.secrets")
    return int(pid)


def lock_collection() -> None:
    with closing(secretstorage.dbus_init()) as connection:
        secretstorage.get_default_collection(connection).lock()


def unlock_collection() -> None:
    """Unlock the keyring as at desktop login; D-Bus starts a daemon if needed."""
    service = DBusAddress(
        "/org/freedesktop/secrets",
        "org.freedesktop.secrets",
        "org.gnome.keyring.InternalUnsupportedGuiltRiddenInterface",
    )
    with closing(secretstorage.dbus_init()) as connection:
        password = format_secret(open_session(connection), _KEYRING_PASSWORD, "text/plain")
        arguments = ("/org/freedesktop/secrets/aliases/default", password)
        call = new_method_call(service, "UnlockWithMasterPassword", "o(oayays)", arguments)
        connection.send_and_get_reply(call, timeout=20)
        assert not secretstorage.get_default_collection(connection).is_locked()


def set_default(name: str) -> None:
    root = "/org/freedesktop/secrets"
    service = DBusAddress(root, "org.freedesktop.secrets", "org.freedesktop.Secret.Service")
    call = new_method_call(service, "SetAlias", "so", ("default", f"{root}/collection/{name}"))
    with closing(secretstorage.dbus_init()) as connection:
        connection.send_and_get_reply(call, timeout=20)
        assert not list(secretstorage.get_default_collection(connection).get_all_items())


def kill_daemon() -> None:
    os.kill(daemon_pid(), signal.SIGKILL)
    with closing(secretstorage.dbus_init()) as connection:
        bus = Proxy(message_bus, connection)
        while bus.NameHasOwner("org.freedesktop.secrets")[0]:
            time.sleep(0.01)


def main(folder: Path) -> None:
    store = KeyStore(
        folder,
        lambda: open_keyring_store(_ANSWER_LIMIT_S),
        lambda: datetime.now(UTC),
        FAST_ARGON2,
    )
    report: dict[str, object] = {}

    def sign(when: str, key: UnlockedKey | None = None) -> None:
        def signs() -> bool:
            with key or store.unlock("user1", secret()) as opened:
                return store.key_info("user1").public.verify(DIGEST, opened.sign(DIGEST))

        report[f"sign, {when}"] = outcome(signs)

    def create(when: str, name: str = "user2") -> None:
        result = outcome(
            lambda: str(store.create(name, secret(), Protection.KEYRING).protection)
        )
        report[f"create, {when}"] = result

    report["contract"] = outcome(lambda: check_box(open_keyring_store()))
    report["name"] = outcome(store.keyring_name)
    create("at first", "user1")
    sign("at first")
    lock_collection()
    sign("locked")
    create("locked")
    unlock_collection()
    sign("unlocked again")
    unlocked_key = store.unlock("user1", secret())
    kill_daemon()
    sign("killed")
    sign("killed with the key held", unlocked_key)
    report["keys, killed"] = outcome(lambda: [key_info.name for key_info in store.key_infos()])
    unlock_collection()
    sign("started again")
    pid = daemon_pid()
    os.kill(pid, signal.SIGSTOP)
    sign("frozen")
    os.kill(pid, signal.SIGCONT)
    sign("thawed")
    bus = os.environ["DBUS_SESSION_BUS_ADDRESS"]
    os.environ["DBUS_SESSION_BUS_ADDRESS"] = "unix:path=/nonexistent"
    sign("no bus")
    create("no bus")
    os.environ["DBUS_SESSION_BUS_ADDRESS"] = bus
    sign("bus again")
    set_default("session")
    sign("other default")
    copy = (key_file := folder / "user1.key.json").read_bytes()
    report["delete"] = outcome(lambda: str(store.delete("user1")))
    key_file.write_bytes(copy)
    sign("deleted")
    report["delete again"] = outcome(lambda: str(store.delete("user1")))
    print(json.dumps(report))  # noqa: T201
    kill_daemon()


if __name__ == "__main__":
    main(Path(sys.argv[1]))
