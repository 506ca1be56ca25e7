# SPDX-License-Identifier: Apache-2.0
"""Tests for the live USB image: package list, file audit and init process."""

import hashlib
import io
import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from live.build import write_archive
from live.first_process import Choices, answer_to, read_choices
from live.kernel_modules import REQUIRED, select_modules
from live.packages import (
    FIRMWARE,
    LOCK,
    SYSTEM,
    TOOLS,
    DebianPackage,
    PackageList,
    fetch,
    lacking,
    read_list,
)
from live.sticks import Sticks, Volume, volumes
from live.tree import complaints
from tooling.machine import SetUpError

LISTED = read_list(LOCK.read_text("utf-8"))


# --- Package list ---


def test_package_list_has_required_packages_and_no_network_or_login_tools():
    names = {package.name for package in LISTED.of(SYSTEM)}
    assert {"libc6", "libffi8", "xserver-xorg-core", "pcscd", "tzdata"} <= names
    assert [name for name in names if name.startswith("linux-image-6")]
    never = {"ifupdown", "iproute2", "dhcpcd", "isc-dhcp-client", "wpasupplicant", "bluez"}
    never |= {"openssh-server", "login", "util-linux", "bash", "busybox", "passwd", "sudo"}
    assert not names & never
    assert {package.name for package in LISTED.of(FIRMWARE)} == {
        "shim-signed",
        "grub-efi-amd64-signed",
    }
    assert {"xorriso", "zstd", "grub-pc-bin"} <= {package.name for package in LISTED.of(TOOLS)}


def test_package_list_has_kernel_6_12_and_no_backports():
    assert "linux-image-6.12-amd64" in {package.name for package in LISTED.of(SYSTEM)}
    assert not [package for package in LISTED.packages if "~bpo" in package.place]


def test_package_list_has_no_duplicates_and_round_trips():
    lines = [(package.purpose, package.name) for package in LISTED.packages]
    assert len(lines) == len(set(lines))
    assert read_list(LISTED.text()) == LISTED


@pytest.mark.parametrize(
    "line",
    [
        "system " + "0" * 63 + " pool/main/a/a_1_all.deb",
        "other " + "0" * 64 + " pool/main/a/a_1_all.deb",
        "system " + "0" * 64 + " ../../a_1_all.deb",
    ],
)
def test_malformed_package_list_line_is_rejected(line: str):
    with pytest.raises(ValueError, match="a_1_all"):
        read_list(f"20261224T140000Z\n{line}\n")


def archive_with(tmp_path: Path, content: bytes) -> tuple[PackageList, str]:
    """Return a one-package list and the URL of an archive that serves ``content``."""
    place = "pool/main/m/made-up/made-up-by-a-test_1_all.deb"
    listed = DebianPackage(SYSTEM, hashlib.sha256(b"right").hexdigest(), place)
    path = tmp_path / "archive/debian/20261224T140000Z" / place
    path.parent.mkdir(parents=True)
    path.write_bytes(content)
    moment = read_list(LOCK.read_text("utf-8")).noted_at
    moment = moment.replace(2026, 12, 24, 14, 0, 0)
    return PackageList(moment, (listed,)), (tmp_path / "archive").as_uri()


def test_package_missing_from_mirror_is_fetched_from_snapshot_archive(tmp_path: Path):
    listed, archive = archive_with(tmp_path, b"right")
    (path,) = fetch(listed, tmp_path / "files", snapshot=archive).values()
    assert path.read_bytes() == b"right"


def test_package_that_has_left_the_mirror_names_the_option_to_renew_the_lock(tmp_path: Path):
    listed, _archive = archive_with(tmp_path, b"right")
    with pytest.raises(SetUpError) as raised:
        fetch(listed, tmp_path / "files")
    assert "dev.py package --live --renew" in raised.value.remedy


def test_package_with_wrong_hash_is_rejected(tmp_path: Path):
    listed, archive = archive_with(tmp_path, b"wrong")
    with pytest.raises(SetUpError) as raised:
        fetch(listed, tmp_path / "files", snapshot=archive)
    assert listed.packages[0].sha256 in raised.value.remedy
    assert list((tmp_path / "files").iterdir()) == []


class Mirror:
    """A fake apt mirror.

    A simulated installation on an empty system selects the requested packages and the packages
    in ``needed``.
    """

    def __init__(self, checksums: dict[str, str], needed: list[str]) -> None:
        self.checksums, self.needed = checksums, needed

    def update(self) -> None:
        pass

    def records(self, names: list[str]) -> list[dict[str, str]]:
        matches = [(name, self.checksums[name]) for name in names if name in self.checksums]
        return [{"Package": name, "Version": "1", "SHA256": sha} for name, sha in matches]

    def chosen(self, versions: list[str]) -> list[str]:
        return [*versions, *self.needed]


SHELL = DebianPackage(SYSTEM, "a" * 64, "pool/main/d/dash/dash_1_amd64.deb")


@pytest.mark.parametrize(
    ("needed", "missing"),
    [([], []), (["perl-base=5"], []), (["libnew=2"], ["libnew", "libnew"])],
)
def test_runtime_dependencies_missing_from_package_list_are_reported(
    needed: list[str], missing: list[str]
):
    wanted = PackageList(LISTED.noted_at, (SHELL,))
    assert lacking(wanted, Mirror({"dash": SHELL.sha256}, needed)) == missing


def test_dependency_check_fails_if_mirror_no_longer_has_the_locked_version():
    wanted = PackageList(LISTED.noted_at, (SHELL,))
    with pytest.raises(SetUpError, match="dash"):
        lacking(wanted, Mirror({"dash": "b" * 64}, []))


# --- Kernel modules ---

I2C_HID = "kernel/drivers/hid/i2c-hid/i2c-hid.ko.xz"
DRM = "kernel/drivers/gpu/drm/drm.ko.xz"
RFKILL = "kernel/net/rfkill/rfkill.ko.xz"
BUILT_IN = [f"kernel/{name}.ko" for name in REQUIRED if name != "i2c_hid"]


def test_selecting_i2c_hid_includes_its_drm_dependency_but_no_gpu_drivers():
    dependencies = {I2C_HID: [DRM], DRM: [], "kernel/drivers/gpu/drm/i915/i915.ko.xz": [DRM]}
    assert select_modules(dependencies, BUILT_IN) == {I2C_HID, DRM}


@pytest.mark.parametrize("dependencies", [{}, {I2C_HID: [RFKILL]}])
def test_build_fails_if_a_required_module_is_missing(dependencies: dict[str, list[str]]):
    with pytest.raises(SetUpError, match="i2c_hid is required"):
        select_modules(dependencies, BUILT_IN)


def test_build_fails_if_a_module_unexpectedly_depends_on_a_forbidden_module():
    dependencies = {I2C_HID: [], "kernel/drivers/hid/hid-asus.ko.xz": [RFKILL]}
    assert select_modules(dependencies, BUILT_IN) == {I2C_HID}
    dependencies["kernel/drivers/hid/hid-new.ko.xz"] = [RFKILL]
    with pytest.raises(SetUpError, match=r"hid-new.*rfkill"):
        select_modules(dependencies, BUILT_IN)


# --- File audit ---


@pytest.fixture
def tree(tmp_path: Path) -> Path:
    root = tmp_path / "tree"
    modules = root / "usr/lib/modules/6.1/kernel"
    for name in ("drivers/usb/storage/usb-storage.ko", "fs/fat/vfat.ko"):
        (modules / name).parent.mkdir(parents=True)
        (modules / name).touch()
    for folder in ("usr/bin", "usr/sbin", "etc"):
        (root / folder).mkdir(parents=True)
    (root / "etc/passwd").write_text("approver:x:1000:1000::/home:/usr/sbin/nologin\n")
    return root


def test_file_audit_passes_for_clean_tree(tree: Path):
    assert list(complaints(tree)) == []


@pytest.mark.parametrize(
    "module",
    [
        "drivers/net/ethernet/e1000.ko",
        "drivers/bluetooth/btusb.ko",
        "drivers/nvme/host/nvme.ko",
        "drivers/ata/ahci.ko",
        "net/wireless/cfg80211.ko",
        "drivers/gpu/drm/i915/i915.ko",
    ],
)
def test_file_audit_reports_forbidden_drivers(tree: Path, module: str):
    path = tree / "usr/lib/modules/6.1/kernel" / module
    path.parent.mkdir(parents=True)
    path.touch()
    (complaint,) = complaints(tree)
    assert module in complaint


def test_file_audit_reports_login_program_and_login_shell(tree: Path):
    (tree / "usr/sbin/agetty").touch()
    (tree / "etc/passwd").write_text("root:x:0:0::/root:/bin/sh\n")
    assert len(list(complaints(tree))) == 2


@pytest.mark.skipif(not shutil.which("cpio"), reason="needs cpio")
def test_initramfs_archive_is_reproducible(tree: Path):
    archives = []
    for _time in range(2):
        archive = io.BytesIO()
        write_archive(tree, archive, 1_700_000_000)
        archives.append(archive.getvalue())
        (tree / "etc/passwd").touch()
    assert archives[0] == archives[1]
    command = ["cpio", "-t", "--quiet"]
    listed = subprocess.run(command, input=archives[0], capture_output=True, check=False).stdout
    assert b"etc/passwd\n" in listed


# --- Init process ---


def test_start_page_choices_round_trip():
    chosen = Choices(act="start", language="de", stick="KEYS", letters=150)
    assert read_choices(chosen.text()) == chosen


@given(st.text() | st.sampled_from(["[]", '{"act": 1}', '{"letters": "100"}', '{"act": []}']))
def test_read_choices_accepts_any_text(untrusted: str):
    assert isinstance(read_choices(untrusted), Choices)


@given(st.binary() | st.sampled_from([b"[]", b'{"act": "write"}', b'{"act": 1, "path": 2}']))
def test_drive_service_answers_unknown_or_absent_to_a_malformed_request(untrusted: bytes):
    nothing = Sticks(lambda _command: None, lambda: iter(()))
    assert answer_to(untrusted, nothing) in {"unknown", "absent"}


def add_block_device(root: Path, name: str, udev_properties: str, *, inside: str = "") -> None:
    """Add a disk or partition to the fake sysfs and udev trees."""
    number = f"8:{len(list(root.rglob('dev')))}"
    device = root / "sys/devices" / inside / name
    device.mkdir(parents=True)
    (device / "dev").write_text(f"{number}\n")
    if inside:
        (device / "partition").write_text("1\n")
    (root / "sys/class/block").mkdir(parents=True, exist_ok=True)
    (root / "sys/class/block" / name).symlink_to(device)
    (root / "udev").mkdir(exist_ok=True)
    lines = "".join(f"E:{entry}\n" for entry in udev_properties.split())
    (root / "udev" / f"b{number}").write_text(lines)


def test_volume_list_includes_usb_drives_but_not_internal_disks_or_boot_drive(tmp_path: Path):
    add_block_device(tmp_path, "sda", "ID_BUS=usb")
    fat = "ID_BUS=usb ID_FS_TYPE=vfat"
    add_block_device(tmp_path, "sda1", f"{fat} ID_FS_LABEL=TOKENS", inside="sda")
    add_block_device(tmp_path, "sdb", "ID_BUS=usb ID_FS_TYPE=iso9660 ID_FS_LABEL=APPROVER")
    add_block_device(tmp_path, "sdb2", f"{fat} ID_FS_LABEL=FIRMWARE", inside="sdb")
    add_block_device(tmp_path, "nvme0n1", "ID_FS_TYPE=ext4")
    add_block_device(tmp_path, "sdc", "ID_BUS=usb ID_FS_TYPE=crypto_LUKS")
    listed = volumes(tmp_path / "sys", tmp_path / "udev")
    assert list(listed) == [Volume("sda1", "sda", "", "vfat", "TOKENS")]


@pytest.fixture
def device(tmp_path: Path) -> Iterator[str]:
    """Yield a loop device with a new ext4 file system owned by an unknown user."""
    if os.geteuid() or not all(map(shutil.which, ("losetup", "mkfs.ext4", "unshare"))):
        pytest.skip("only root can mount")
    image = tmp_path / "stick.img"
    with image.open("wb") as file:
        file.truncate(16 << 20)
    subprocess.run(["mkfs.ext4", "-q", "-E", "root_owner=4711:4711", image], check=True)
    command = ["losetup", "--find", "--show", str(image)]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        pytest.skip("this machine has no loop devices")
    yield result.stdout.strip()
    subprocess.run(["losetup", "--detach", result.stdout.strip()], check=True)


def test_only_opened_folders_of_usb_drive_are_writable(device: str):
    child = Path(__file__).with_name("live_sticks_child.py")
    command = ["unshare", "--mount", "--propagation", "private", sys.executable, str(child)]
    done = subprocess.run(
        [*command, device, str(child.parents[2] / "packaging")],
        capture_output=True,
        text=True,
        check=False,
    )
    if "Operation not permitted" in done.stderr:
        pytest.skip("root may not mount here")
    assert json.loads(done.stdout) == {
        "name": "KEYS",
        "at first": False,
        "home": True,
        "beside home": False,
        "journal": True,
        "home again": True,
        "after backup": True,
        "journal after backup": True,
        "release": "home",
        "left": False,
        "whole": True,
        "released": True,
    }, done.stderr
