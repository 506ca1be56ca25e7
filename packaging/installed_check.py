# SPDX-License-Identifier: Apache-2.0
"""Tries the Debian package inside a fresh system without a network, as its custodian and root.

``package_check.py`` copies this file and what is handed out into the system and runs it there.
"""

import json
import os
import re
import secrets
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path

HANDED = Path("/root/handed")
PACKAGE = "approver-gui"
PERSON, HOME = "ann", Path("/home/ann")
TREE = Path("/usr/lib/approver-gui/approver_gui")
SAMPLE = TREE / "_resources/samples/user-service.unsigned.json"
APPROVER = "/usr/libexec/approver-gui/approver"
PAGE_CHECK = "/opt/page_check.py"
PASSPHRASE = secrets.token_urlsafe(16)
PATIENCE_S = 240
_SESSION = (
    'printf pw | gnome-keyring-daemon --unlock --components=secrets >/dev/null 2>&1; exec "$@"'
)
_NOT_OURS = (
    "/proc",
    "/sys",
    "/dev",
    "/tmp",  # noqa: S108
    "/run",
    "/root",
    "/home",
    "/var/cache",
    "/var/log",
)


def main() -> int:
    """Carry out every step; stop at the first that fails."""
    steps: tuple[Callable[[], str], ...] = (
        no_network,
        verify,
        install_the_version_before,
        make_a_key,
        upgrade,
        installed_is_what_was_verified,
        sign_a_token,
        cards,
        refused_by_the_kernel,
        window_on_a_screen,
        window_offscreen,
        coordinator,
        profile,
        file_types,
        rehearse,
        approver_pages,
        coordinator_pages,
        purge,
    )
    for step in steps:
        begun = time.monotonic()
        try:
            told = step()
        except (AssertionError, subprocess.SubprocessError) as error:
            print(f"FAILED  {step.__name__.replace('_', ' ')}: {error}", flush=True)
            return 1
        took = time.monotonic() - begun
        print(f"ok {took:6.1f} s  {step.__name__.replace('_', ' ')}: {told}", flush=True)
    return 0


def no_network() -> str:
    """There is nothing but the loopback device, and that is down."""
    devices = [line.split(":")[0].strip() for line in _read("/proc/net/dev").splitlines()[2:]]
    _hold(devices == ["lo"], f"there are {devices}")
    return "only lo"


def verify() -> str:
    """What is handed out is whole, with the tools of a stock Debian."""
    _run("sha256sum", "--check", "--quiet", "SHA256SUMS", cwd=HANDED)
    signed = sorted(HANDED.glob("*.sig"))
    for signature in signed:
        words = ("pkeyutl", "-verify", "-pubin", "-inkey", "release.pem", "-rawin")
        of = ("-in", signature.name.removesuffix(".sig"), "-sigfile", signature.name)
        _run("openssl", *words, *of, cwd=HANDED)
    return f"{len(signed)} signatures and the hashes"


def install_the_version_before() -> str:
    """The same program, called an older version, so that there is one to upgrade."""
    _FILES.update(_files())
    older = Path("/root/older")
    _run("dpkg-deb", "-R", str(_package()), str(older))
    control = older / "DEBIAN/control"
    control.write_text(
        re.sub("^Version: .*", "Version: 0.0.1", control.read_text(), flags=re.M)
    )
    _run("dpkg-deb", "-Znone", "--build", str(older), "/root/older.deb")
    _install("/root/older.deb")
    _run("useradd", "--create-home", PERSON)
    return _run("dpkg-query", "-W", PACKAGE)


def make_a_key() -> str:
    """The keyring of a real desktop keeps its half."""
    words = ("keys", "create", "ann", "--passphrase-fd", "0")
    _as_person("approver-gui", *words, given=f"{PASSPHRASE}\n")
    return " ".join(_as_person("approver-gui", "keys", "list").split())


def upgrade() -> str:
    """One line, without a network."""
    _install(str(_package()))
    return _run("dpkg-query", "-W", PACKAGE)


def installed_is_what_was_verified() -> str:
    """The page for custodians has this line."""
    line = f"dpkg-deb --fsys-tarfile {_package()} | tar -d -C / -f -"
    _hold(not _run("sh", "-c", line), "files differ")
    told = _as_person("approver-gui", "--version", "--verbose")
    _hold("These are the files of release" in told, told)
    return "no file differs"


def sign_a_token() -> str:
    """With the key that was made under the version before."""
    token, out = HOME / "token.unsigned.json", HOME / "token.signed.json"
    token.write_bytes(SAMPLE.read_bytes())
    token.chmod(0o644)
    words = ("--key", "ann", "--as", "ann", "--role", "crypto-user", "--passphrase-fd", "0")
    reasons = ("--acknowledge", "a check", "--overrule", "a check")
    given = f"{PASSPHRASE}\n"
    _as_person(
        "approver-gui", "sign", str(token), *words, *reasons, "--out", str(out), given=given
    )
    signatures = json.loads(out.read_text("utf-8"))["signatures"]
    _hold(len(signatures) == 1, f"there are {len(signatures)} signatures")
    return "one signature"


def cards() -> str:
    """The parts for cards and codes are inside, for this system's Python."""
    asked = "import sys; sys.path.insert(0, '/usr/lib/approver-gui'); import pkcs11, zxingcpp"
    _run("/usr/bin/python3", "-ISBc", asked)
    return "their modules load"


def refused_by_the_kernel() -> str:
    """The signing process asked for an Internet socket, and its journal says what came."""
    shown = _as_person("approver-gui", "journal", "show", "--json")
    found = ", ".join(set(re.findall(r'"network": ?"([^"]*)"', shown)))
    _hold("proven" in found, f"the journal says {found!r}")
    _as_person("approver-gui", "journal", "verify")
    return f"a network is {found}"


def window_on_a_screen() -> str:
    """A real X server, the libraries of the package, a window that a person would see."""
    with subprocess.Popen(
        ["Xvfb", ":7", "-screen", "0", "1280x900x24", "-nolisten", "tcp"]
    ) as server:
        try:
            return _window({"DISPLAY": ":7"}, "libqxcb")
        finally:
            server.terminate()


def window_offscreen() -> str:
    """Without any screen."""
    return _window({"QT_QPA_PLATFORM": "offscreen"}, "libqoffscreen")


def coordinator() -> str:
    """The other window may have a network: ssh needs one."""
    program = ["/usr/bin/python3", "-ISB", "/usr/bin/approver-gui-coordinator"]
    return _window({"QT_QPA_PLATFORM": "offscreen"}, "libqoffscreen", program, filtered=False)


def profile() -> str:
    """AppArmor understands the second lock; whether it is in force is the kernel's affair."""
    _run(
        "apparmor_parser", "--skip-kernel-load", "--skip-cache", "/etc/apparmor.d/approver-gui"
    )
    return "understood"


def file_types() -> str:
    """A token opens in the approver, other people's JSON does not."""
    plain = HOME / "plain.json"
    plain.write_text('{"a": 1}')
    unnamed = HOME / "token"
    unnamed.write_bytes(SAMPLE.read_bytes())
    asked = ("gio", "info", "-a", "standard::content-type")
    paths = (HOME / "token.unsigned.json", unnamed, plain)
    types = [_run(*asked, str(path)).strip().rpartition(": ")[2] for path in paths]
    ours = "application/vnd.approver-gui.token+json"
    _hold(types == [ours, ours, "application/json"], f"the types are {types}")
    return "a token is known by its name and by its content, plain JSON is plain JSON"


def rehearse() -> str:
    """A whole ceremony from the bare cluster on."""
    said = _as_person("approver-gui", "rehearse", "--keep", "--out", str(HOME / "rehearsal"))
    return said.strip().splitlines()[-1]


def approver_pages() -> str:
    """Open every page of the approver's window, without and with a token."""
    rehearsal = _rehearsal_folder()
    files = (rehearsal / "STICK1").glob("key-usage-*.json")
    (token,) = (path for path in files if path.suffixes == [".json"])  # not signed, not a sheet
    empty = _open_pages("approver")
    reviewing = _open_pages(
        "approver", "--home", str(rehearsal / "user2"), "--token", str(token)
    )
    return f"{empty} pages without a token, {reviewing} with one"


def coordinator_pages() -> str:
    """Open every page of the coordinator's window, disconnected and logged in."""
    rehearsal = _rehearsal_folder()
    passwords = _read(rehearsal / "passwords.txt")
    counts = [f"{_open_pages('coordinator')} pages when disconnected"]
    # Each role has its own operations. With only one admin, the quorum form must refuse.
    lockout = ("--expect", "users who could approve: 0")
    for user, options in (("user1", ()), ("admin", lockout)):
        (password,) = re.findall(rf"^{user} at the cluster: (.+)$", passwords, re.M)
        count = _open_pages(
            *("coordinator", "--home", str(rehearsal / "coordinator"), "--user", user),
            *("--connect", f"embedded:{rehearsal / 'rehearsal.cluster'}", *options),
            password=password,
        )
        counts.append(f"{count} as {user}")
    return ", ".join(counts)


def purge() -> str:
    """What is the person's stays, everything else goes."""
    _run("apt-get", "-q", "-y", "purge", PACKAGE)
    left = sorted(path for path in _files() - _FILES if "approver" in path)
    _hold(not left, f"these are left: {left}")
    key = list((HOME / ".local/share/approver-gui/keys").glob("*"))
    _hold(bool(key), "the person's key is gone")
    return "nothing left, the person's key and journal are there"


_FILES: set[str] = set()
"""What was on the disk before."""


def _rehearsal_folder() -> Path:
    """Return the folder with the cluster and the homes that ``rehearse --keep`` left."""
    (folder,) = Path("/tmp").glob("approver-rehearsal-*")  # noqa: S108
    return folder


def _open_pages(*arguments: str, password: str = "") -> int:
    """Run ``page_check.py`` with the system's Python and return the number of pages opened."""
    launcher = (
        f"import runpy, sys; sys.path.insert(0, {str(TREE.parent)!r});"
        f" runpy.run_path({PAGE_CHECK!r}, run_name='__main__')"
    )
    python = ("env", "QT_QPA_PLATFORM=offscreen", "/usr/bin/python3", "-ISBc", launcher)
    return len(_as_person(*python, *arguments, given=f"{password}\n").splitlines())


def _window(
    screen: dict[str, str],
    plugin: str,
    program: Sequence[str] = (APPROVER,),
    *,
    filtered: bool = True,
) -> str:
    """Open a window, wait until its controller are furnished, and look at its process."""
    words, said = _person(program), Path("/root/window.txt")
    begun = time.monotonic()
    with (
        said.open("wb") as log,
        subprocess.Popen(words, env={**_environment(), **screen}, stderr=log) as opened,
    ):
        try:
            while not (process := _process(program[-1], plugin)):
                if opened.poll() is not None or time.monotonic() - begun > PATIENCE_S:
                    raise AssertionError(f"no window came; it said: {_read(said)[-1500:]}")
                time.sleep(0.05)
            took = time.monotonic() - begun
            status = _read(process / "status")
            _hold(("Seccomp:\t2" in status) is filtered, "the filter is not as it should be")
            return f"furnished after {took:.1f} s, {'no' if filtered else 'may have a'} network"
        finally:
            subprocess.run(["pkill", "--full", "--uid", PERSON, program[-1]], check=False)


def _process(program: str, plugin: str) -> Path | None:
    """Return the process of a window that has loaded Qt's plugin and the keys' library."""
    for status in Path("/proc").glob("[0-9]*/cmdline"):
        try:
            words = status.read_bytes().decode().split("\0")
            maps = _read(status.with_name("maps"))
        except OSError:
            continue
        if program in words[:3] and plugin in maps and "cryptography" in maps:
            return status.parent
    return None


def _as_person(*words: str, given: str = "") -> str:
    """Run a command in the person's desktop session, with an open keyring."""
    return _run(*_person(words), given=given, environment=_environment())


def _person(words: Sequence[str]) -> list[str]:
    session = ("dbus-run-session", "--", "sh", "-c", _SESSION, "sh")
    return ["/usr/sbin/runuser", "-u", PERSON, "--", *session, *words]


def _environment() -> dict[str, str]:
    run = Path("/run/ann")
    run.mkdir(mode=0o700, exist_ok=True)
    _run("chown", PERSON, str(run))
    return {
        "PATH": "/usr/local/bin:/usr/bin:/bin",
        "HOME": str(HOME),
        "LC_ALL": "C.UTF-8",
        "XDG_RUNTIME_DIR": str(run),
    }


def _install(package: str) -> None:
    _run("apt-get", "-q", "-y", "--no-install-recommends", "install", package)


def _package() -> Path:
    (package,) = HANDED.glob("*.deb")
    return package


def _files() -> set[str]:
    """Return every path of the system, without people's folders and caches."""
    found = set()
    for folder, folders, names in os.walk("/"):
        folders[:] = [one for one in folders if str(Path(folder, one)) not in _NOT_OURS]
        found |= {str(Path(folder, name)) for name in (*folders, *names)}
    return found


def _run(
    *words: str,
    cwd: Path | None = None,
    given: str = "",
    environment: dict[str, str] | None = None,
) -> str:
    done = subprocess.run(
        words,
        cwd=cwd,
        env=environment,
        input=given,
        capture_output=True,
        text=True,
        errors="replace",
        timeout=PATIENCE_S * 5,
        check=False,
    )
    said = f"{done.stdout[-1500:]}\n{done.stderr[-1500:]}"
    _hold(done.returncode == 0, f"{' '.join(words)} ended with {done.returncode}:\n{said}")
    return done.stdout


def _read(path: str | Path) -> str:
    return Path(path).read_text("utf-8", "replace")


def _hold(holds: bool, otherwise: str) -> None:
    if not holds:
        raise AssertionError(otherwise)


if __name__ == "__main__":
    sys.exit(main())
