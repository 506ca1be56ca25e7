# SPDX-License-Identifier: Apache-2.0
"""The key presses that operate the approver's window in a virtual machine.

They depend on the tab order. ``tests/packaging/test_live_keyboard.py`` replays them without a
virtual machine.
"""

from collections.abc import Callable

from live.virtual_machine import VirtualMachine
from tooling.machine import SetUpError

from approver_gui.keys.sealed import GROUP_CHARACTERS, is_code
from approver_gui.signing.messages import Secret

PASSPHRASE = "k7mq-x2vd-9hrt-e4wb"  # noqa: S105  # protects test keys only
OPERATION_FOLDER = "key-usage-payment-0042-b055a37e"  # the token's folder on its drive


def create_key(machine: VirtualMachine, name: str) -> None:
    """Create a key, and wait for the dialog that lists the next steps."""
    machine.press("ctrl-n")
    machine.wait_for_change("new-key")
    machine.type(f"{PASSPHRASE}\t{PASSPHRASE}\t\t{name}")  # past the check box
    _submit(machine, "key-created")


def back_up_key(machine: VirtualMachine) -> Secret:
    """Back up the new key and the records to the first drive, and return the recovery code."""
    _submit(machine, "backup")
    code = _read_recovery_code(machine)
    machine.type(PASSPHRASE)
    machine.press("ret")  # move to the next required input
    machine.type(code)
    _submit(machine, "backed-up")
    return Secret(code)


def export_public_key(machine: VirtualMachine) -> None:
    """Export the new public key to the first drive offered, and close the list of steps."""
    _submit(machine, "export-drive")
    _submit(machine, "exported")
    _submit(machine, "keys")


def switch_off_with_key_in_memory(
    machine: VirtualMachine, before_closing: Callable[[], object] = lambda: None
) -> None:
    """Check that a key without a backup is only discarded after a confirmation."""
    create_key(machine, "temporary")
    machine.press("esc")  # skip the backup
    machine.wait_for_change("key-in-memory")
    before_closing()
    machine.press("ctrl-q")
    machine.wait_for_change("switch-off-question")
    confirm_key_loss(machine)
    machine.wait_until_off()


def confirm_key_loss(machine: VirtualMachine) -> None:
    machine.press("tab", "spc")


def approve_token(machine: VirtualMachine, username: str) -> None:
    """Review and approve the token on a drive that has just been inserted."""
    machine.wait_for_change("stick-noticed")
    machine.press("tab", "ret")  # move from the drive's banner to the inbox's first row
    machine.wait_for_change("token")
    machine.press(*["shift-tab"] * 6, "ret")  # press the last button, which approves
    machine.wait_for_change("dialog")
    machine.type(PASSPHRASE)
    machine.press("shift-tab", "shift-tab")  # move past the role to the user name
    machine.type(username)
    machine.press("ret")  # move to the button
    machine.wait_for_change("typed")
    machine.press("ret")
    machine.wait_for_change("saved")


def open_eject_menu(machine: VirtualMachine) -> None:
    """Open the menu for ejecting drives, and leave its first drive selected."""
    machine.press("alt-f")
    machine.wait_for_change("menu")
    machine.press("up", "up", "right")


def _submit(machine: VirtualMachine, screenshot_name: str) -> None:
    machine.remember()
    machine.press("ret")
    machine.wait_for_change(screenshot_name)


def _read_recovery_code(machine: VirtualMachine) -> str:
    """Find the displayed code in the machine's RAM, which is more reliable than OCR.

    The label has two lines of three groups each. The code's check characters identify it.
    """
    line = "-".join(["X" * GROUP_CHARACTERS] * 3)
    for encoding in ("utf-16-le", "ascii"):  # Qt's copy, then Python's
        marker = "-\n".encode(encoding)
        margin = len(line.encode(encoding))
        for excerpt in machine.find_in_memory(marker, margin):
            code = excerpt.decode(encoding, "replace").replace("\n", "")
            if is_code(Secret(code)):
                return code
    raise SetUpError("Cannot find the recovery code.", f"See {machine.folder}.")
