# SPDX-License-Identifier: Apache-2.0
"""Inspects the running live system through a test console.

The console is not part of the released image. It is added in a second initrd archive, which the
kernel unpacks over the first. The kernel, the other files and the init process are unchanged.
"""

import base64
import shutil
import socket
import subprocess
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from live.build import KERNEL_WORDS, write_archive
from live.key_steps import switch_off_with_key_in_memory
from live.virtual_machine import VirtualMachine, switched_on
from tooling.machine import SetUpError

_CONSOLE = Path(__file__).with_name("test_console.py")
_MODE = "vga=836"  # 1024 x 768 at 32 bits, because GRUB has not set a video mode
_QUESTIONS: Mapping[str, str] = {
    "interfaces": "import os; print(*sorted(os.listdir('/sys/class/net')))",
    "sockets": (
        "for name in ('tcp', 'tcp6', 'udp', 'udp6', 'raw', 'packet'):\n"
        "    try:\n"
        "        lines = open('/proc/net/' + name).read().splitlines()[1:]\n"
        "    except OSError:\n"
        "        lines = []\n"
        "    print(*lines, sep='\\n', end='')"
    ),
    "processes": (
        "from pathlib import Path\n"
        "for one in Path('/proc').glob('[0-9]*'):\n"
        "    words = (one / 'cmdline').read_bytes().decode().split('\\0')\n"
        "    if words[0]:\n"
        "        print(one.stat().st_uid, Path(words[0]).name, *words[1:4])"
    ),
    "mounts": (
        "for line in open('/proc/self/mountinfo'):\n"
        "    fields = line.split()\n"
        "    print(fields[4], fields[5].partition(',')[0], line.split(' - ')[1].split()[0])"
    ),
    "modules": (
        "import os, subprocess\n"
        "subprocess.run(['/usr/sbin/modprobe', 'i2c_hid_acpi'])\n"
        "print(*sorted(os.listdir('/sys/bus/i2c/drivers')))"
    ),
    "memory": (
        "lines = [line.split() for line in open('/proc/meminfo')]\n"
        "known = {words[0]: int(words[1]) >> 10 for words in lines}\n"
        "print(known['MemTotal:'] - known['MemAvailable:'], 'of', known['MemTotal:'], 'MiB')"
    ),
    "transaction": (  # needs Keccak and RIPEMD-160
        "import sys; sys.path.insert(0, '/usr/lib/approver-gui')\n"
        "from approver_gui.coins.transactions import key_addresses, read_transaction\n"
        "x = '81742f005555954e17e5e8990d2cfd8c57f6f7c75a38e183de8789342405545d'\n"
        "key = bytes.fromhex('02' + x)\n"
        "file = b'02f00103843b9aca008504a817c80082520894' + b'42' * 20\n"
        "file += b'8803782dace9d9000080c0'\n"
        "print(read_transaction(file, key, 'eip155:1').digests[0].hex())\n"
        "print(key_addresses(key, 'bitcoin')['p2wpkh'])"
    ),
}
"""The Python snippets to run on the console, keyed by what they report."""
_BACKUP = """
import json, os, subprocess, sys, time
sys.path.insert(0, "/usr/lib/approver-live")
from live.first_process import ASKED, HOME
from live.sticks import MEDIA, USER
def run(home, *argv, typed=""):
    done = subprocess.run(
        ["/usr/libexec/approver-gui/approver", "--portable", HOME / home, *argv],
        user=USER, group=USER, input=typed, capture_output=True, text=True, timeout=90,
        env={"HOME": str(MEDIA), "APPROVER_LIVE": str(ASKED), "LC_CTYPE": "C.UTF-8"},
    )
    assert not done.returncode, done.stderr
    return done.stdout
drive, end = MEDIA / "RECORDS", time.monotonic() + 30
while not os.path.ismount(drive):
    assert time.monotonic() < end, f"{drive} is not mounted, only {os.listdir(MEDIA)}"
    time.sleep(0.2)
run("keys", "profile", "set", "0x220e", "--purpose", "payments")
made = json.loads(run("keys", "backup", "create", "--json", "--out", drive / "manual"))
restore = ("backup", "restore", made["file"], "--recovery-code-fd", "0")
run("new", *restore, typed=made["recovery_code"] + "\\n")
print(json.loads(run("new", "profile", "list", "--json"))["profiles"][0]["key"])
"""
"""Backs up the window's records to a read-only drive, and restores them in another home."""
_LAST_DECISION = """
config = HOME / "keys/config/backup.json"
folder = {"folder": str(drive / "automatic"), "is_on_other_drive": True}
folder["_chosen_with"] = "../manual"  # identifies the drive, although the folder is empty
config.write_text(json.dumps(json.loads(config.read_text()) | folder))
run("keys", "profile", "set", "0x220f", "--purpose", "payments")
assert not os.listdir(drive / "automatic"), "there is a backup before the window closes"
"""
"""Runs after ``_BACKUP``, and leaves a backup due in a folder that is still read-only."""
_PATIENCE_S = 300
_TRANSACTION = [
    "2a4464a6be20b9d0a7e9714e68b4b380c63c96ec61aae791686c91bc6c216f22",
    "bc1qe5k8nyv4a3l4evgufa4tza2y04mfgrhdmpqlaq",
]


@dataclass
class Console:
    """A console that runs Python as root in the live system."""

    _line: socket.socket

    def run_code(self, code: str) -> str:
        """Run Python code in the live system and return its output.

        Raises:
            SetUpError: If the code raises an exception, or the console does not answer.
        """
        self._line.sendall(base64.b64encode(code.encode()) + b"\n")
        received = b""
        with suppress(TimeoutError), self._line.makefile("rb") as answers:
            received = answers.readline()
        if not received.endswith(b"\n"):
            raise SetUpError(f"The live system did not answer:\n{code}", "See serial.log.")
        output = base64.b64decode(received).decode("utf-8", "replace").strip()
        if "Traceback (most recent call last)" in output:
            raise SetUpError(f"A step failed in the live system:\n{output}", "See serial.log.")
        return output


def start_words(iso: Path, folder: Path) -> list[str]:
    """Return the QEMU arguments that boot the live system with the test console."""
    files = folder / "boot"
    args = ["-osirrox", "on", "-indev", str(iso), "-extract", "/boot", str(files)]
    subprocess.run(["xorriso", *args], check=True, stderr=subprocess.DEVNULL)
    more = folder / "more"
    whole = folder / "initrd"
    more.mkdir()
    shutil.copyfile(_CONSOLE, more / "init")
    (more / "init").chmod(0o755)
    with whole.open("wb") as archive:
        first = (files / "initrd").read_bytes()
        archive.write(first + bytes(-len(first) % 4))
        write_archive(more, archive, 0)
    line = f"unix:{folder}/console,server=on,wait=off"
    kernel = ("-kernel", str(files / "vmlinuz"), "-append", f"{KERNEL_WORDS} {_MODE}")
    return [*kernel, "-initrd", str(whole), "-serial", line]


def look_inside(iso: Path, folder: Path, drive: Path, *, has_kvm: bool) -> None:
    """Boot the live system and check its security guarantees.

    ``drive`` is the image of an empty drive with the label RECORDS.

    Raises:
        SetUpError: If it has a network interface, a network socket or an unexpected mount,
            the I2C HID driver does not load, a transaction cannot be read, or a backup fails.
    """
    subprocess.run(["mmd", "-i", drive, "::manual", "::automatic"], check=True)
    with switched_on(folder, start_words(iso, folder), has_kvm=has_kvm) as machine:
        machine.wait_for_change("first-page")
        machine.press("ret")
        machine.wait_for_change("window")
        results = _look_and_switch_off(machine, folder, drive)
    listing = ("mdir", "-b", "-i", str(drive), "::automatic")
    results["backup on exit"] = subprocess.check_output(listing, text=True).strip()
    for what, output in results.items():
        print(f"{what}:\n  " + output.replace("\n", "\n  "), flush=True)
    allowed = {"proc", "sysfs", "devtmpfs", "tmpfs", "rootfs"}
    mounted = {line.split()[2] for line in results["mounts"].splitlines()}
    for holds, broken in (
        (results["interfaces"] == "lo", "there is a network interface"),
        (not results["sockets"], "there is a network socket"),
        ("i2c_hid_acpi" in results["modules"].split(), "the I2C HID driver does not load"),
        (results["transaction"].split() == _TRANSACTION, "a transaction cannot be read"),
        (results["backup"] == "0x220e", "records cannot be backed up and restored"),
        (results["backup on exit"].endswith(".backup"), "switching off makes no backup"),
        (mounted <= allowed, f"unexpected file systems are mounted: {mounted - allowed}"),
    ):
        if not holds:
            raise SetUpError(f"In the live system, {broken}.", "Fix the problem and try again.")


def _look_and_switch_off(machine: VirtualMachine, folder: Path, drive: Path) -> dict[str, str]:
    with socket.socket(socket.AF_UNIX) as line:
        line.settimeout(_PATIENCE_S)
        line.connect(str(folder / "console"))
        console = Console(line)
        time.sleep(1)  # wait for the window's processes to start
        results = {what: console.run_code(code) for what, code in _QUESTIONS.items()}
        machine.insert(drive)  # only now, because the mounts are checked without a drive
        results["backup"] = console.run_code(_BACKUP)
        switch_off_with_key_in_memory(machine, lambda: console.run_code(_LAST_DECISION))
        return results
