# SPDX-License-Identifier: Apache-2.0
"""Report whether this computer is offline, according to the operating system.

No socket is opened. On Windows a process cannot block its own network access, so Approver GUI
cannot verify that it is offline. If the person who installed it recorded the name of a Windows
Firewall rule, that name is reported as well.

On Linux, bridges, tunnels and the host's interfaces for containers and virtual machines are up
on an offline computer too. They reach another computer only through an adapter, so they are
ignored unless the adapters cannot be seen, as in a container.

Source: Linux, Documentation/ABI/testing/sysfs-class-net and filesystems/sysfs-tagging.
"""

import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from approver_gui.system import IS_WINDOWS, adapters_up

_LOOPBACK = "772"  # ARPHRD_LOOPBACK in linux/if_arp.h
_MODEMS = ("256", "257", "258", "259", "512")  # ARPHRD_SLIP, its variants, and ARPHRD_PPP
_ADAPTER_BUSES = ("pci", "usb", "sdio", "spi", "platform", "virtio", "vmbus", "xen")
_LONGEST_VALUE = 64
RULE_FILE = "firewall-rule.txt"
"""The file that names the firewall rule. It is in the same folder as the launchers."""
_LONGEST_RULE = 200


@dataclass(frozen=True, slots=True)
class Airgap:
    """The computer's network state. Interface and rule names are untrusted text."""

    up: tuple[str, ...] | None  # the connected interfaces; None if unknown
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

    @property
    def journal_facts(self) -> dict[str, str]:
        """The state of the process and of the computer. The wording must never change."""
        interfaces = "not known" if self.up is None else ", ".join(self.up) or "none detected"
        return {"network": self.noted, "connected_interfaces": interfaces}


def detect_airgap(
    root: Path = Path("/sys/class/net"),
    modules: Path = Path("/lib/modules"),
    *,
    is_given_up: bool = False,
    routes: Path = Path("/proc/net"),
) -> Airgap:
    """Return the network state, based on the kernel's list of interfaces.

    ``routes`` is the folder with the routing tables. The kernel can delay this call while it
    reconfigures an interface.
    """
    if IS_WINDOWS:
        return detect_airgap_on_windows()
    try:
        interfaces = sorted(folder for folder in root.iterdir() if folder.is_dir())
        has_driver = len(interfaces) > 1 or _may_have_driver(modules)
        up = _connected(interfaces, root.parent.parent / "bus", routes, has_driver=has_driver)
    except OSError:
        return Airgap(None, is_given_up)
    return Airgap(up, is_given_up, has_driver=has_driver)


def _connected(
    interfaces: Sequence[Path], buses: Path, routes: Path, *, has_driver: bool
) -> tuple[str, ...] | None:
    """Return the names of the interfaces that lead to another computer.

    Returns None if there is no such interface here, but there may be one that cannot be seen.
    """
    if not interfaces:  # A sandbox hides them, because there is always a loopback interface.
        return None
    active = [interface for interface in interfaces if _is_up(interface)]
    if adapters := tuple(interface.name for interface in active if _is_adapter(interface)):
        return adapters
    virtual = tuple(interface.name for interface in active)
    if _has_hidden_adapter(buses):
        return virtual or None
    if any(map(_is_adapter, interfaces)):
        return ()
    if not any(buses.glob("*")):  # A sandbox can hide the hardware.
        return virtual or (None if has_driver else ())
    # A virtual machine without an adapter can still be connected through its host.
    routed = {*_default_routes(routes)}
    return tuple(name for name in virtual if name in routed)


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


def _is_adapter(interface: Path) -> bool:
    """Return whether an interface belongs to a device, or to a modem on a serial line."""
    with suppress(FileNotFoundError):  # the interface was removed during the check
        return (interface / "device").exists() or _value(interface / "type") in _MODEMS
    return False


def _has_hidden_adapter(buses: Path) -> bool:
    """Return whether a device has its interface in another network namespace.

    The kernel then shows the device's ``net`` folder, but not the interface in it.
    """
    for bus in _ADAPTER_BUSES:
        for folder in buses.glob(f"{bus}/devices/*/net"):
            with suppress(FileNotFoundError):  # the device was removed during the check
                if not any(folder.iterdir()):
                    return True
    return False


def _default_routes(routes: Path) -> Iterator[str]:
    """Yield the interface of each default route."""
    for row in _rows(routes / "route"):
        if row[1:2] == row[7:8] == ["00000000"]:  # the destination and the mask
            yield row[0]
    for row in _rows(routes / "ipv6_route"):
        if row[1:2] == ["00"]:  # the prefix length
            yield row[-1]


def _rows(table: Path) -> list[list[str]]:
    with suppress(FileNotFoundError):  # the kernel lacks this protocol
        return [line.split() for line in table.read_text("ascii", "replace").splitlines()]
    return []


def _is_up(interface: Path) -> bool:
    try:
        state = _value(interface / "operstate")
        if _value(interface / "type") == _LOOPBACK:
            return False
    except FileNotFoundError:
        if interface.exists():
            raise
        return False  # the interface was removed during the check
    # Tunnels report no state, and a connected Wi-Fi adapter can stay dormant.
    if state not in ("unknown", "dormant"):
        return state == "up"
    with suppress(OSError):  # reading this fails if the interface is down
        return _value(interface / "carrier") == "1"
    return False


def _value(path: Path) -> str:
    with path.open(encoding="ascii", errors="replace") as file:
        return file.read(_LONGEST_VALUE).strip()
