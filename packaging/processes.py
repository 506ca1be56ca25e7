# SPDX-License-Identifier: Apache-2.0
"""Processes of a checkout: started in its folder, offscreen if asked to, ended with care."""

import os
import signal
import subprocess
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from types import MappingProxyType

ROOT = Path(__file__).resolve().parent.parent
LAUNCHERS = ROOT / "build/programs/bin"
"""Starts programs that are unpacked instead of installed; see ``unpacked_programs``."""
PATIENCE_S = 10
_NOT_FOR_TESTS = ("DISPLAY", "WAYLAND_DISPLAY", "DBUS_SESSION_BUS_ADDRESS", "LANGUAGE")


def clean(environ: Mapping[str, str]) -> dict[str, str]:
    """Return the variables without those that would bend the interpreter."""
    return {name: value for name, value in environ.items() if not name.startswith("PYTHON")}


def offscreen_environment(environ: Mapping[str, str], home: Path) -> dict[str, str]:
    """Return variables for a process that sees no screen, no keyring and no real home."""
    kept = {
        name: value
        for name, value in clean(environ).items()
        if name not in _NOT_FOR_TESTS and not name.startswith(("QT_", "XDG_", "PYTEST_"))
    }
    folders = ("CONFIG_HOME", "DATA_HOME", "STATE_HOME", "CACHE_HOME", "RUNTIME_DIR")
    kept |= {f"XDG_{folder}": str(home / folder.lower()) for folder in folders}
    return kept | {"HOME": str(home), "LC_ALL": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen"}


def offscreen(words: Sequence[str], more: Mapping[str, str] = MappingProxyType({})) -> int:
    """Run a command in the checkout, offscreen with an empty home; return its status.

    Args:
        words: the command.
        more: variables that it has beside those.
    """
    with empty_home(os.environ) as variables:
        return call([words], {**variables, **more})


@contextmanager
def empty_home(environ: Mapping[str, str]) -> Iterator[dict[str, str]]:
    """Yield variables as :func:`offscreen_environment` does, with a home that is there."""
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
    """Run commands side by side in the checkout until all have ended; return the worst status.

    On Ctrl-C each has so many seconds to end by itself.
    """
    with ExitStack() as stack:
        started = [
            stack.enter_context(subprocess.Popen(words, cwd=ROOT, env=variables))
            for words in commands
        ]
        with patience(started, patience_s):
            return max((process.wait() for process in started), key=abs)


@contextmanager
def patience(
    processes: Sequence[subprocess.Popen[bytes]], seconds: float = PATIENCE_S
) -> Iterator[None]:
    """On Ctrl-C, which processes hear too, let each end by itself for so long."""
    try:
        yield
    except KeyboardInterrupt:
        for process in processes:
            try:
                process.wait(seconds)
            except subprocess.TimeoutExpired:
                process.send_signal(signal.SIGTERM)
        raise
