# SPDX-License-Identifier: Apache-2.0
"""Report whether this computer is offline, according to the operating system.

No socket is opened. On Windows a process cannot block its own network access, so Approver GUI
cannot verify that it is offline. If the person who installed it recorded the name of a Windows
Firewall rule, that name is reported as well.

Source: Linux, Documentation/ABI/testing/sysfs-class-net.
"""

import sys
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from approver_gui.system import IS_WINDOWS, adapters_up

_LOOPBACK = "772"  # ARPHRD_LOOPBACK in linux/if_arp.h
_LONGEST_VALUE = 64
RULE_FILE = "firewall-rule.txt"
"""The file that names the firewall rule. It is in the same folder as the launchers."""
_LONGEST_RULE = 200


@dataclass(frozen=True, slots=True)
class Airgap:
    """The computer's network state. Interface and rule names are untrusted text."""

    up: tuple[str, ...] | None  # active interfaces except loopback; None if unknown
    is_given_up: bool = False  # whether the kernel is verified to block this process's network
    is_windows: bool = False  # Windows cannot block or verify this
    rule: str = ""  # the Windows Firewall rule that the installer claims blocks Approver GUI
    has_driver: bool = True  # whether a network driver exists; True if unknown

    @property
    def noted(self) -> str:
        """The network state as text for the journal. The wording must never change."""
        if self.is_given_up:
            return "impossible, proven"
        seen = "no connection seen"
        if self.up is None:
            seen = "not known"
        elif self.up:
            seen = f"reachable: {', '.join(self.up)}"
        claimed = f"; firewall rule, as the custodian says: {self.rule}" if self.rule else ""
        return f"not enforced by Windows; {seen}{claimed}" if self.is_windows else seen


def detect_airgap(
    root: Path = Path("/sys/class/net"),
    modules: Path = Path("/lib/modules"),
    *,
    is_given_up: bool = False,
) -> Airgap:
    """Return the network state, based on the kernel's list of interfaces."""
    if IS_WINDOWS:
        return detect_airgap_on_windows()
    try:
        folders = sorted(folder for folder in root.iterdir() if folder.is_dir())
        up = tuple(folder.name for folder in folders if _is_up(folder))
        has_driver = len(folders) > 1 or _may_have_driver(modules)
        return Airgap(up, is_given_up, has_driver=has_driver)
    except OSError:
        return Airgap(None, is_given_up)


def detect_airgap_on_windows(
    adapters: Callable[[], tuple[str, ...] | None] = adapters_up,
    python: Path | None = None,
) -> Airgap:
    """Return the network state on Windows.

    The name of the firewall rule is read from a file in the folder of the ``python`` executable
    or in that folder's parent.
    """
    folders = (python or Path(sys.executable)).parents[:2]
    rules = filter(None, (_first_line(folder / RULE_FILE) for folder in folders))
    return Airgap(adapters(), is_windows=True, rule=next(rules, ""))


def _first_line(path: Path) -> str:
    try:
        with path.open(encoding="utf-8-sig", errors="replace") as file:
            return file.readline(_LONGEST_RULE).strip()
    except OSError:
        return ""


def _may_have_driver(modules: Path) -> bool:
    """Return whether any installed kernel lists a network driver in ``modules.dep``.

    Also returns True if there is no such file.
    """
    known = [path.read_text("utf-8", "replace") for path in modules.glob("*/modules.dep")]
    return not known or any("/drivers/net/" in listing for listing in known)


def _is_up(interface: Path) -> bool:
    try:
        state = _value(interface / "operstate")
        if _value(interface / "type") == _LOOPBACK:
            return False
    except FileNotFoundError:
        if interface.exists():
            raise
        return False  # the interface was removed during the check
    if state != "unknown":
        return state == "up"
    with suppress(OSError):  # reading this fails if the interface is down
        return _value(interface / "carrier") == "1"  # for example, tunnels report no state
    return False


def _value(path: Path) -> str:
    with path.open(encoding="ascii", errors="replace") as file:
        return file.read(_LONGEST_VALUE).strip()
