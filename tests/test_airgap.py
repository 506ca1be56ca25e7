# SPDX-License-Identifier: Apache-2.0
"""Tests for detecting active network interfaces from the kernel's files."""

import os
import shutil
from pathlib import Path

import pytest

from approver_gui.airgap import RULE_FILE, Airgap, detect_airgap, detect_airgap_on_windows

ETHERNET, PPP, LOOPBACK, NONE = 1, 512, 772, 65534
DEFAULT_ROUTES = {
    "route": "Iface Destination Gateway\n{}\t00000000\t010200C0\t0003\t0\t0\t0\t00000000\t0\n",
    "ipv6_route": f"{'0' * 32} 00 {'0' * 32} 00 {'0' * 32} 00000400 00000001 0 3 {{}}\n",
}
needs_sysfs = pytest.mark.linux_only("needs sysfs")


@pytest.fixture
def net(tmp_path):
    """Provide ``/sys/class/net`` of a computer with a PCI bus and no interfaces."""
    (tmp_path / "sys/bus/pci/devices/host-bridge").mkdir(parents=True)
    folder = tmp_path / "sys/class/net"
    folder.mkdir(parents=True)
    return folder


def connected(net: Path) -> tuple[str, ...] | None:
    return detect_airgap(net, routes=net.parent).up


def add_adapter(net: Path, name: str, *, state: str = "", bus: str = "pci") -> None:
    """Add a network device. Without a state, its interface is in another namespace."""
    device = net.parents[1] / "bus" / bus / "devices" / name
    (device / "net").mkdir(parents=True)
    if state:
        add_interface(device / "net", name, state=state, carrier="1")
        (device / "net" / name / "device").symlink_to(device)
        (net / name).symlink_to(device / "net" / name)


def add_software_interfaces(net: Path) -> None:
    add_interface(net, "lo", state="unknown", carrier="1", kind=LOOPBACK)
    add_interface(net, "bridge", state="up")
    add_interface(net, "tunnel", state="unknown", carrier="1", kind=NONE)


def add_interface(
    net: Path, name: str, *, state: str, carrier: str = "", kind: int = ETHERNET
) -> None:
    """Add a fake interface. An interface that is down has no readable carrier."""
    (net / name).mkdir()
    (net / name / "operstate").write_text(f"{state}\n")
    (net / name / "type").write_text(f"{kind}\n")
    if carrier:
        (net / name / "carrier").write_text(f"{carrier}\n")


@pytest.mark.parametrize(
    ("drivers", "has_driver"),
    [("kernel/fs/fat/vfat.ko:\n", False), ("kernel/drivers/net/e1000.ko:\n", True)],
)
@needs_sysfs
def test_absence_of_network_drivers_is_detected(net, tmp_path, drivers, has_driver):
    add_interface(net, "lo", state="unknown", carrier="1", kind=LOOPBACK)
    (tmp_path / "modules/6.1").mkdir(parents=True)
    (tmp_path / "modules/6.1/modules.dep").write_text(drivers)
    assert detect_airgap(net, tmp_path / "modules") == Airgap((), has_driver=has_driver)
    add_interface(net, "wlan0", state="down")
    assert detect_airgap(net, tmp_path / "modules") == Airgap(())


@needs_sysfs
def test_dormant_adapter_is_connected_if_it_has_a_carrier(net):
    add_adapter(net, "wlan0", state="dormant")
    assert connected(net) == ("wlan0",)
    (net / "wlan0/carrier").write_text("0\n")
    assert connected(net) == ()


@needs_sysfs
def test_only_connected_adapters_and_modems_are_reported_whatever_their_names(net):
    add_software_interfaces(net)
    add_interface(net, "eth0", state="up")
    add_adapter(net, "wlan0", state="down")
    add_adapter(net, "eth1", state="lowerlayerdown")
    (net / "bonding_masters").write_text("")
    (net.parent / "route").write_text(DEFAULT_ROUTES["route"].format("tunnel"))
    assert connected(net) == ()
    add_adapter(net, "docker0", state="up", bus="virtio")
    add_adapter(net, "phone", state="unknown", bus="usb")
    add_interface(net, "dial-up", state="unknown", carrier="1", kind=PPP)
    add_interface(net, "hung-up", state="unknown", carrier="0", kind=PPP)
    assert connected(net) == ("dial-up", "docker0", "phone")


@pytest.mark.parametrize("hidden", ["adapter", "buses", "buses/pci"])
@needs_sysfs
def test_container_is_connected_or_unknown_but_never_offline(net, hidden):
    if hidden == "adapter":
        add_adapter(net, "host", bus="virtio")
    else:
        shutil.rmtree(net.parents[1] / hidden.replace("buses", "bus"))
    add_interface(net, "lo", state="unknown", carrier="1", kind=LOOPBACK)
    add_interface(net, "dummy0", state="unknown")
    assert connected(net) is None
    add_interface(net, "eth0", state="up")
    assert connected(net) == ("eth0",)


@pytest.mark.parametrize("table", DEFAULT_ROUTES)
@needs_sysfs
def test_machine_without_an_adapter_is_connected_only_by_a_default_route(net, table):
    add_software_interfaces(net)
    (net.parent / "route").write_text("bridge 000011AC 00000000 0001 0 0 0 0000FFFF 0 0 0\n")
    assert connected(net) == ()
    (net.parent / table).write_text(DEFAULT_ROUTES[table].format("tunnel"))
    assert connected(net) == ("tunnel",)


@needs_sysfs
def test_network_state_is_unknown_if_sysfs_is_unreadable(net):
    assert detect_airgap(net / "none") == Airgap(None)
    assert detect_airgap(net).up is None
    (net / "eth0").mkdir()
    assert detect_airgap(net) == Airgap(None)


@needs_sysfs
def test_interface_removed_during_scan_is_ignored(net, monkeypatch):
    add_interface(net, "eth0", state="up")
    add_adapter(net, "eth1", state="up")
    real = os.stat

    def stat(path, *arguments, **named):
        status = real(path, *arguments, **named)
        if os.fspath(path) == str(net / "eth0") and (net / "eth0" / "type").exists():
            for name in ("operstate", "type"):
                (net / "eth0" / name).unlink()
            (net / "eth0").rmdir()
        return status

    monkeypatch.setattr(os, "stat", stat)
    assert detect_airgap(net) == Airgap(("eth1",))


@pytest.mark.parametrize("folder", [".", "python"])
def test_windows_firewall_rule_file_is_read_from_program_folder(tmp_path, folder):
    python = tmp_path / "python" / "python.exe"
    python.parent.mkdir()
    airgap = detect_airgap_on_windows(lambda: ("Ethernet", "Wi-Fi"), python)
    assert airgap == Airgap(("Ethernet", "Wi-Fi"), is_windows=True)
    note = tmp_path / folder / RULE_FILE
    note.write_bytes("\ufeffApprover GUI: kein Netz f\xfcr alle\r\nmore".encode())
    assert detect_airgap_on_windows(tuple, python).rule == "Approver GUI: kein Netz f\xfcr alle"
    note.write_bytes(b"\xff" + b"x" * 9999)
    assert len(detect_airgap_on_windows(tuple, python).rule) == 200
