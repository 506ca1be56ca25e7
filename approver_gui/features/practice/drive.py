# SPDX-License-Identifier: Apache-2.0
"""The practice drive, a folder that only one of the two windows can reach at a time."""

from pathlib import Path

from approver_gui.errors import FileAccessError
from approver_gui.text import say


class PracticeDrive:
    """A folder that is moved between two mount points. It starts at the coordinator's."""

    def __init__(self, folder: Path, name: str) -> None:
        self.at_coordinator = folder / "coordinator-usb" / name
        self.at_approver = folder / "approver-usb" / name

    def create(self) -> None:
        self.at_coordinator.mkdir(parents=True)
        self.at_approver.parent.mkdir()

    @property
    def is_at_approver(self) -> bool:
        return self.at_approver.is_dir()

    def approver_drives(self) -> tuple[Path, ...]:
        """Return the drives that the approver's window lists. Any thread may call this."""
        return (self.at_approver,) if self.is_at_approver else ()

    def carry_to_approver(self) -> None:
        if not self.is_at_approver:
            _move(self.at_coordinator, self.at_approver)

    def carry_to_coordinator(self) -> None:
        if self.is_at_approver:
            _move(self.at_approver, self.at_coordinator)


def _move(source: Path, target: Path) -> None:
    try:
        source.rename(target)
    except OSError as error:
        raise FileAccessError(
            say("Cannot move the practice drive"),
            say("The system reported: {cause}").format(cause=error.strerror or str(error)),
            say("Close any program that uses the practice drive, then try again."),
        ) from error
