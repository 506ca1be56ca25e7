# SPDX-License-Identifier: Apache-2.0
"""Builds the live ISO: Debian's kernel and an initramfs with the approver's window.

Everything that affects the image, including the build tools, comes from ``packages.lock``. The
same package list and the same approver-gui package produce an identical image on any computer.
"""

import hashlib
import os
import shutil
import subprocess
import sys
import tempfile
from argparse import ArgumentParser
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import IO

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from live import packages
from live.packages import FIRMWARE, LOCK, SYSTEM, TOOLS, read_list
from live.tree import DebianRoot, complaints, furnish, missing_libraries
from release import package
from tooling.machine import SetUpError, print_line
from tooling.processes import ROOT

MOST_MIB = 120
BEST_LEVEL = 19
_FIND = """\
search --no-floppy --set=root --file /boot/approver
set prefix=($root)/boot/grub
"""
_MENU = """\
insmod all_video
set timeout=0
set timeout_style=hidden
set superusers="nobody"
export superusers
set gfxpayload=1280x800x32,1024x768x32,800x600x32,auto
if [ "$grub_platform" = efi ]; then set gfxpayload=keep; fi
menuentry "Approver" --unrestricted {
    linux /boot/vmlinuz KERNEL_WORDS
    initrd /boot/initrd
}
"""
KERNEL_WORDS = (
    "quiet loglevel=3 lockdown=integrity consoleblank=0 ipv6.disable=1 init_on_free=1 "
    "panic=30 sysrq_always_enabled=0"
)
"""The kernel command line. Freed memory is wiped, so that keys do not remain in RAM."""
_BIOS_MODULES = ("biosdisk", "iso9660", "part_msdos", "search", "normal", "linux", "all_video")


def main(arguments: Sequence[str]) -> int:
    """Build the ISO into ``dist``; return the exit status."""
    parser = ArgumentParser(prog="dev.py package --live", allow_abbrev=False)
    parser.add_argument("--renew", action="store_true", help="update the package list first")
    parser.add_argument(
        "--check-list", action="store_true", help="only check that the package list is complete"
    )
    parser.add_argument(
        "--deb", type=Path, help="the approver-gui package to include (default: build it)"
    )
    parser.add_argument(
        "--level", type=int, default=BEST_LEVEL, help="compression level, 1 to 19"
    )
    asked = parser.parse_args(arguments)
    if asked.check_list:
        return check_list()
    try:
        if asked.renew:
            renewed = packages.renew(_apt())
            print_line(f"{len(renewed.packages)} packages are in {LOCK.relative_to(ROOT)}")
        own = asked.deb or package.build(package.DIST)[0]
        iso = build(own, package.DIST, asked.level)
    except SetUpError as error:
        print_line(f"{error.happened}\n\n{error.remedy}")
        return 1
    digest = hashlib.sha256(iso.read_bytes()).hexdigest()
    iso.with_name(f"{iso.name}.sha256").write_text(f"{digest}  {iso.name}\n", "utf-8")
    print(f"{iso.stat().st_size:>12,}  {iso.relative_to(ROOT)}\n{digest}")
    return 0


def check_list() -> int:
    """Return 1 if the package list is incomplete, otherwise 0.

    The check is skipped if the Debian mirrors cannot be queried.
    """
    try:
        missing = packages.lacking(read_list(LOCK.read_text("utf-8")), _apt())
    except SetUpError as error:
        print_line(
            f"skipped the check of the live package list: {' '.join(error.happened.split())}"
        )
        return 0
    print_line(
        f"the live package list lacks {', '.join(missing)}"
        if missing
        else "the live package list is complete"
    )
    return int(bool(missing))


def _apt() -> packages.Apt:
    return packages.Apt(ROOT / "build/live/apt", packages.mirrors())


def build(own: Path, dist: Path, level: int = BEST_LEVEL) -> Path:
    """Build the live ISO and return its path.

    Args:
        own: The approver-gui Debian package.
        dist: The folder for the ISO.
        level: The compression level.

    Raises:
        SetUpError: If a package is unavailable or the system fails its checks.
    """
    version = own.name.split("_")[1]
    _version, made_at = package.facts(
        ROOT / "approver_gui/__init__.py", ROOT / "approver_gui/dependencies.py"
    )
    listed = read_list(LOCK.read_text("utf-8"))
    files = packages.fetch(
        listed, ROOT / "build/live/packages", _apt(), os.environ.get("DEBIAN_SNAPSHOT", "")
    )
    iso = dist / f"approver-live-{version}.iso"
    os.umask(0o022)
    with tempfile.TemporaryDirectory(prefix="live-", dir=ROOT / "build") as scratch:
        work = Path(scratch)
        trees = {}
        for purpose in (SYSTEM, FIRMWARE, TOOLS):
            trees[purpose] = work / purpose
            packages.unpack(
                [files[entry.place] for entry in listed.of(purpose)], trees[purpose]
            )
        packages.unpack([own], trees[SYSTEM])
        kernel = furnish(trees[SYSTEM], Path(__file__).parent)
        broken = [*complaints(trees[SYSTEM]), *sorted(missing_libraries(trees[SYSTEM]))]
        if broken:
            raise SetUpError(
                "The live system fails these checks:\n" + "\n".join(broken),
                "Fix these problems and build again.",
            )
        disc = work / "disc"
        (disc / "boot/grub").mkdir(parents=True)
        shutil.move(trees[SYSTEM] / f"boot/vmlinuz-{kernel}", disc / "boot/vmlinuz")
        shutil.rmtree(trees[SYSTEM] / "boot")
        tools = DebianRoot(trees[TOOLS])
        print_line("compressing the system")
        pack(trees[SYSTEM], disc / "boot/initrd", tools, made_at, level)
        write_disc(disc, trees[FIRMWARE], tools, made_at, iso)
    if level == BEST_LEVEL and iso.stat().st_size > MOST_MIB << 20:
        raise SetUpError(
            f"{iso} is larger than {MOST_MIB} MiB.", "Find out what has increased its size."
        )
    return iso


# --- The initramfs ---


def pack(tree: Path, initrd: Path, tools: DebianRoot, made_at: int, level: int) -> None:
    """Write a folder as a compressed initramfs, with a fixed time, owner and order."""
    command = tools.command("usr/bin/zstd", "-q", "-T2", f"-{level}", "-o", initrd)
    with subprocess.Popen(command, stdin=subprocess.PIPE) as compressor:
        if compressor.stdin:
            with compressor.stdin as archive:
                write_archive(tree, archive, made_at)
    if compressor.returncode:
        raise SetUpError("zstd cannot compress the system.", "Is the disk full?")


def write_archive(tree: Path, archive: IO[bytes], made_at: int) -> None:
    """Write all files under a folder as a cpio archive in ``newc`` format.

    Source: Linux, Documentation/driver-api/early-userspace/buffer-format.rst.
    """
    names = sorted(str(path.relative_to(tree)) for path in tree.rglob("*"))
    for number, name in enumerate(names, 1):
        path = tree / name
        mode = path.lstat().st_mode
        data = bytes(path.readlink()) if path.is_symlink() else b""
        if path.is_file() and not path.is_symlink():
            data = path.read_bytes()
        for part in _entry(name, number, mode, made_at, data):
            archive.write(part)
    for part in _entry("TRAILER!!!", 0, 0, 0, b""):
        archive.write(part)


def _entry(name: str, number: int, mode: int, made_at: int, data: bytes) -> Iterator[bytes]:
    encoded_name = name.encode() + b"\0"
    # inode, mode, owner, group, links, time, size, four device numbers, name length, checksum
    fields = (number, mode, 0, 0, 1, made_at, len(data), 0, 0, 0, 0, len(encoded_name), 0)
    head = b"070701" + b"".join(b"%08X" % value for value in fields) + encoded_name
    yield head + bytes(-len(head) % 4)
    yield data + bytes(-len(data) % 4)


# --- The ISO image ---


def write_disc(disc: Path, firmware: Path, tools: DebianRoot, made_at: int, iso: Path) -> None:
    """Write an ISO that boots with BIOS or UEFI, from a USB drive or a DVD."""
    (disc / "boot/approver").write_text("")
    menu = _MENU.replace("KERNEL_WORDS", KERNEL_WORDS)
    (disc / "boot/grub/grub.cfg").write_text(menu)
    work = disc.parent
    grub = tools.folder / "usr/lib/grub/i386-pc"
    (work / "find.cfg").write_text(_FIND)
    tools.run(
        "usr/bin/grub-mkimage",
        *("-O", "i386-pc-eltorito", "-d", grub, "-p", "/boot/grub", "-c", work / "find.cfg"),
        *("-o", disc / "boot/grub/bios.img", *_BIOS_MODULES, "test"),
    )
    os.environ["SOURCE_DATE_EPOCH"] = str(made_at)
    partition = _firmware_partition(work, firmware, tools, made_at)
    for path in (disc, *disc.rglob("*")):
        os.utime(path, (made_at, made_at))
    iso.unlink(missing_ok=True)
    tools.run(
        "usr/bin/xorriso",
        *("-as", "mkisofs", "-quiet", "-r", "-V", "APPROVER", "-o", iso),
        *("-b", "boot/grub/bios.img", "-no-emul-boot", "-boot-load-size", "4"),
        *("-boot-info-table", "--grub2-boot-info", "--grub2-mbr", grub / "boot_hybrid.img"),
        *("-append_partition", "2", "0xef", partition, "-eltorito-alt-boot"),
        *("-e", "--interval:appended_partition_2:all::", "-no-emul-boot", disc),
    )


def _firmware_partition(work: Path, firmware: Path, tools: DebianRoot, made_at: int) -> Path:
    """Return a FAT image with Debian's signed shim and GRUB, for UEFI."""
    files = {
        "EFI/BOOT/BOOTX64.EFI": "usr/lib/shim/shimx64.efi.signed",
        "EFI/BOOT/grubx64.efi": "usr/lib/grub/x86_64-efi-signed/gcdx64.efi.signed",
    }
    folder = work / "partition"
    image = work / "efi.img"
    for place, source in files.items():
        (folder / place).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(firmware / source, folder / place)
    (folder / "boot/grub").mkdir(parents=True)
    (folder / "boot/grub/grub.cfg").write_text(f"{_FIND}configfile $prefix/grub.cfg\n")
    for path in sorted(folder.rglob("*")):
        os.utime(path, (made_at, made_at))
    tools.run("usr/sbin/mkfs.fat", "--invariant", "-n", "FIRMWARE", "-C", image, "8192")
    content = sorted(folder.iterdir())
    tools.run("usr/bin/mtools", "-s", "-m", "-i", image, *content, "::", name="mcopy")
    return image


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
