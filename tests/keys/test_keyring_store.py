# SPDX-License-Identifier: Apache-2.0
"""Tests for ``KeyringStore``, using fake keyrings and a real gnome-keyring."""

import json
import os
import shlex
import shutil
import subprocess
import sys
import threading
from functools import partial

import keyring.backend
import pytest
from keyring import errors
from keyring.backends import fail, null
from keyring.backends.chainer import ChainerBackend
from secretstorage.exceptions import LockedException, SecretServiceNotAvailableException

from approver_gui.keys.keyring_store import SERVICE, KeyringStore, open_keyring_store
from tests.keys.conftest import refused
from tests.keys.stand_ins import SECRET, FileBox, MemoryKeyring, check_box

pytestmark = pytest.mark.linux_only("the keyrings are those of its desktops")

SECRET_WORDS = "c2VjcmV0"


class Backend(keyring.backend.KeyringBackend):
    """An in-memory keyring that can be made to fail."""

    priority = 5.0

    def __init__(self) -> None:
        self.error: BaseException | None = None
        self.stored: dict[tuple[str, str], str] = {}

    def get_password(self, service, username):
        self._work()
        return self.stored.get((service, username))

    def set_password(self, service, username, password):
        self._work()
        self.stored[service, username] = password

    def delete_password(self, service, username):
        self._work()
        del self.stored[service, username]

    def _work(self):
        if self.error is not None:
            raise self.error


class PlaintextKeyring(Backend):
    """A keyring with the class name of the backend that stores plain text."""


class RenamedPlaintextKeyring(PlaintextKeyring):
    """A plain-text keyring under another class name."""


class LowPriorityKeyring(Backend):
    priority = 0.5


class Chain(ChainerBackend):
    backends: tuple[Backend, ...] = ()

    def __init__(self, *backends: Backend) -> None:
        self.backends = backends


# Subclasses register themselves, so keyring discovery in other tests would find them.
keyring.backend.KeyringBackend._classes -= {
    Backend, PlaintextKeyring, RenamedPlaintextKeyring, LowPriorityKeyring, Chain,
}  # fmt: skip


def test_secret_is_stored_under_the_application_service_name_on_this_computer_only():
    backend = Backend()
    vars(backend)["persist"] = "enterprise"  # would roam within a Windows domain
    KeyringStore(backend).put("id", b"secret")
    assert vars(backend)["persist"] == "local machine"
    assert backend.stored == {(SERVICE, "id"): SECRET_WORDS}


def test_every_secret_store_implements_contract(tmp_path):
    keyrings = (KeyringStore(Backend()), KeyringStore(Chain(Backend())))
    for store in (MemoryKeyring(), FileBox(tmp_path), *keyrings):
        check_box(store)
    assert keyrings[0].name.endswith("Backend")


def test_insecure_or_missing_keyring_is_rejected():
    for backend, message in (
        (fail.Keyring(), "No keyring is running"),
        (null.Keyring(), "is disabled"),
        (PlaintextKeyring(), "unprotected"),
        (RenamedPlaintextKeyring(), "unprotected"),
        (LowPriorityKeyring(), "not a recommended backend"),
        (Chain(), "None of the available keyrings"),
        (Chain(PlaintextKeyring(), LowPriorityKeyring()), "None of the available keyrings"),
    ):
        refused(f"No usable keyring: .*{message}", partial(KeyringStore, backend))


def test_only_the_secure_backends_of_a_chained_keyring_are_used():
    plain, good, other = PlaintextKeyring(), Backend(), Backend()
    other.set_password(SERVICE, "old", SECRET_WORDS)
    store = KeyringStore(Chain(plain, good, other))
    store.put("new", SECRET)
    assert (SERVICE, "new") in good.stored
    assert store.get("old") == b"secret"
    store.remove("old")
    assert not plain.stored
    assert not other.stored


@pytest.mark.parametrize(
    ("failure", "message"),
    [
        (errors.NoKeyringError("none"), "No usable keyring"),
        (errors.KeyringLocked("locked"), "The keyring is locked"),
        (LockedException("locked"), "The keyring is locked"),
        (errors.InitError("init"), "InitError"),
        (errors.PasswordSetError("set"), "PasswordSetError"),
        (errors.PasswordDeleteError("delete"), "refused to delete"),
        (SecretServiceNotAvailableException("gone"), "SecretServiceNotAvailableException"),
        (ConnectionResetError("reset"), "ConnectionResetError"),
        (BrokenPipeError("pipe"), "BrokenPipeError"),
        (TimeoutError("late"), "TimeoutError"),
        (RuntimeError("no backend"), "RuntimeError"),
        (
            type("error", (OSError,), {})(1312, "No session.\r\n"),
            "refused the request: No session.",
        ),
    ],
)
def test_keyring_exception_becomes_key_store_error(failure, message):
    backend = Backend()
    store = KeyringStore(backend)
    backend.error = failure
    for action in (
        lambda: store.get("a"),
        lambda: store.put("a", SECRET),
        lambda: store.remove("a"),
    ):
        error = refused("", action)
        assert message in str(error)
        assert error.__cause__ is failure


def test_keyring_errors_do_not_reveal_the_stored_secret():
    backend = Backend()
    store = KeyringStore(backend)
    for stored in ("no base64!", "\u00e4", "c2V"):
        backend.stored[SERVICE, "a"] = stored
        error = refused("is damaged", lambda: store.get("a"))
        assert stored not in str(error)
        assert error.__context__ is None
    backend.error = KeyError("a mistake of ours")
    with pytest.raises(KeyError, match="a mistake of ours"):
        store.get("a")
    backend.error = UnicodeDecodeError("utf-8", b"\xffsecret", 0, 1, "bad byte")
    assert (
        refused("not the one that Approver GUI stored", lambda: store.get("a")).__cause__
        is None
    )


def test_unresponsive_keyring_times_out():
    class Silent(Backend):
        def get_password(self, service, username):
            del service, username
            woken.wait()

    woken = threading.Event()
    store = KeyringStore(Silent(), answer_limit_s=0.05)
    keyring.backend.KeyringBackend._classes.discard(Silent)
    refused("is not responding", lambda: store.get("a"))
    woken.set()


def test_keyring_backend_set_by_environment_variable_gets_the_usual_security_checks(
    monkeypatch,
):
    here = "tests.keys.test_keyring_store"
    for configured, message in {
        "no.such.module": "No keyring is running",
        "keyring.backends.null.NoSuchClass": "No keyring is running",
        f"{here}.PlaintextKeyring": "unprotected",
    }.items():
        monkeypatch.setenv("PYTHON_KEYRING_BACKEND", configured)
        refused(message, open_keyring_store)
    monkeypatch.setenv("PYTHON_KEYRING_BACKEND", f"{here}.Backend")  # now available
    check_box(open_keyring_store())


_NEEDED = ("dbus-run-session", "gnome-keyring-daemon")
_LIMIT_S = 100
_START = (
    "printf pw | gnome-keyring-daemon --unlock --components=secrets >/dev/null;"
    ' exec "$0" -m tests.keys.real_keyring_child "$1"'
)
EXPLICIT = "explicitly choose the protection 'passphrase only'"


@pytest.mark.long
@pytest.mark.skipif(
    not all(map(shutil.which, _NEEDED)), reason="needs Debian's gnome-keyring and dbus"
)
def test_real_keyring_works_and_gives_errors_if_it_is_locked_killed_or_frozen(tmp_path):
    (run := tmp_path / "run").mkdir(mode=0o700)
    places = {"HOME": str(tmp_path), "XDG_RUNTIME_DIR": str(run)}
    # D-Bus needs a service file to restart the daemon. The system has none if it is unpacked.
    places["XDG_DATA_HOME"] = str(tmp_path / "data")
    (services := tmp_path / "data/dbus-1/services").mkdir(parents=True)
    daemon = shlex.quote(shutil.which("gnome-keyring-daemon"))
    (services / "org.freedesktop.secrets.service").write_text(
        "[D-BUS Service]\nName=org.freedesktop.secrets\n"
        f"Exec={daemon} --start --foreground --components=secrets\n"
    )
    line = ["dbus-run-session", "--", "bash", "-c", _START, sys.executable]
    done = subprocess.run(
        [*line, str(tmp_path / "keys")],
        env={"PATH": os.environ["PATH"], "PYTHONDONTWRITEBYTECODE": "1", **places},
        capture_output=True,
        text=True,
        timeout=_LIMIT_S,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    report = json.loads(done.stdout.splitlines()[-1])
    assert report["contract"]["error"] is None
    assert "Secret Service" in report["name"]["said"]
    assert report["create, at first"]["said"] == "Protection.KEYRING"
    signed = {step for step, result in report.items() if result["said"] is True}
    works = ("at first", "unlocked again", "killed with the key held", "started again")
    assert signed == {
        f"sign, {when}" for when in (*works, "thawed", "bus again", "other default")
    }
    for step, message in (
        ("sign, locked", "The keyring is locked"),
        ("create, locked", "The keyring is locked"),
        ("create, locked", EXPLICIT),
        ("sign, killed", "keyring"),
        ("sign, frozen", "The keyring is not responding"),
        ("sign, no bus", "keyring"),
        ("create, no bus", EXPLICIT),
    ):
        assert message in report[step]["error"], step
    assert report["keys, killed"]["said"] == ["user1"]
    assert report["delete"] == {"said": "None", "error": None}
    assert "The secret was not found" in report["delete again"]["said"]


def test_keyring_is_unavailable_without_session_bus(monkeypatch):
    monkeypatch.delenv("DBUS_SESSION_BUS_ADDRESS", raising=False)
    refused("No usable keyring", open_keyring_store)
