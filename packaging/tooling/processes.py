# SPDX-License-Identifier: Apache-2.0
"""Helpers that run processes in the checkout, optionally offscreen."""

import fcntl
import os
import signal
import subprocess
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from types import MappingProxyType

from tooling.machine import SetUpError, print_line

ROOT = Path(__file__).resolve().parents[2]
LAUNCHERS = ROOT / "build/programs/bin"
"""The folder of launchers for programs that are extracted instead of installed.

See ``unpacked_programs``.
"""
PATIENCE_S = 10
_NOT_FOR_TESTS = ("DISPLAY", "WAYLAND_DISPLAY", "DBUS_SESSION_BUS_ADDRESS", "LANGUAGE")


def clean(environ: Mapping[str, str]) -> dict[str, str]:
    """Return the environment without the PYTHON* variables."""
    return {name: value for name, value in environ.items() if not name.startswith("PYTHON")}


def offscreen_environment(environ: Mapping[str, str], home: Path) -> dict[str, str]:
    """Return an environment with no display, no keyring and a substitute home folder."""
    inherited = {
        name: value
        for name, value in clean(environ).items()
        if name not in _NOT_FOR_TESTS and not name.startswith(("QT_", "XDG_", "PYTEST_"))
    }
    folders = ("CONFIG_HOME", "DATA_HOME", "STATE_HOME", "CACHE_HOME", "RUNTIME_DIR")
    inherited |= {f"XDG_{folder}": str(home / folder.lower()) for folder in folders}
    return inherited | {"HOME": str(home), "LC_ALL": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen"}


def offscreen(command: Sequence[str], more: Mapping[str, str] = MappingProxyType({})) -> int:
    """Run a command offscreen with an empty home folder and return its exit status.

    Args:
        command: The command, which is run in the checkout.
        more: Additional environment variables.
    """
    with empty_home(os.environ) as variables:
        return call([command], {**variables, **more})


@contextmanager
def empty_home(environ: Mapping[str, str]) -> Iterator[dict[str, str]]:
    """Create a temporary home folder and yield environment variables that use it.

    The variables are based on :func:`offscreen_environment`.
    """
    with tempfile.TemporaryDirectory(prefix="approver-home-") as home:
        variables = offscreen_environment(environ, Path(home))
        variables["PATH"] = f"{environ.get('PATH', os.defpath)}{os.pathsep}{LAUNCHERS}"
        for name in sorted(name for name in variables if name.startswith("XDG_")):
            Path(variables[name]).mkdir(mode=0o700)
        yield variables


def call(
    commands: Sequence[Sequence[str]],
    variables: Mapping[str, str],
    patience_s: float = PATIENCE_S,
) -> int:
    """Run commands in parallel in the checkout and return the worst exit status.

    After Ctrl-C, each command has ``patience_s`` seconds to exit.
    """
    with ExitStack() as stack:
        started = [
            stack.enter_context(subprocess.Popen(command, cwd=ROOT, env=variables))
            for command in commands
        ]
        with patience(started, patience_s):
            return max((process.wait() for process in started), key=abs)


@contextmanager
def patience(
    processes: Sequence[subprocess.Popen[bytes]], seconds: float = PATIENCE_S
) -> Iterator[None]:
    """On Ctrl-C, give each process ``seconds`` to exit before terminating it.

    The processes receive the Ctrl-C themselves.
    """
    try:
        yield
    except KeyboardInterrupt:
        for process in processes:
            try:
                process.wait(seconds)
            except subprocess.TimeoutExpired:
                process.send_signal(signal.SIGTERM)
        raise


@contextmanager
def exclusive(folder: Path, name: str, refusal: str = "") -> Iterator[None]:
    """Hold a lock file in a folder for the duration of the ``with`` block.

    If another process holds the lock, this waits for it, unless ``refusal`` is given.

    Raises:
        SetUpError: With the message ``refusal``, if it is given and the lock is held.
    """
    folder.mkdir(exist_ok=True)
    with (folder / f"{name}.lock").open("w", encoding="utf-8") as lock_file:
        try:
            fcntl.flock(lock_file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            if refusal:
                raise SetUpError(refusal, "Then run the command again.") from None
            print_line("waiting for another dev.py process in this checkout to finish")
            fcntl.flock(lock_file, fcntl.LOCK_EX)
        yield
