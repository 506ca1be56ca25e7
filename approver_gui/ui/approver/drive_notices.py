# SPDX-License-Identifier: Apache-2.0
"""Notices about USB drives: which are connected, and when one is safe to remove."""

from collections.abc import Callable, Sequence
from pathlib import Path

from PySide6.QtCore import Signal

from approver_gui.flows.files import (
    KEYS_ON_STICK,
    MOUNTS,
    Drive,
    Drives,
    drive_of,
    is_live,
    is_mounted,
    media,
)
from approver_gui.system import removable_drives
from approver_gui.ui.panels import MessagePanel
from approver_gui.ui.theme import tr
from approver_gui.ui.widgets import button
from approver_gui.ui.worker import Timer

_EVERY_MS = 500
DEVICES = Path("/sys/dev/block")


class EjectNotice(MessagePanel):
    """A notice that shows the status of a USB drive until the drive is ejected.

    It is hidden for files that are not on a USB drive. ``mounts`` is the path of the kernel's
    mount table. ``devices`` is a folder with one subfolder for each connected drive. ``drives``
    is a function that lists the drives on Windows.
    """

    release_asked = Signal(object)  # carries the drive's mount point

    def __init__(
        self, mounts: Path = MOUNTS, devices: Path = DEVICES, drives: Drives = removable_drives
    ) -> None:
        self.release = button(
            tr("Eject drive"),
            lambda: self.release_asked.emit(self._drive and self._drive.place),
        )
        super().__init__("waiting", acts=(self.release,) if is_live() else ())
        self._mounts, self._devices, self._drives = mounts, devices, drives
        self._drive: Drive | None = None
        self._poll_timer = Timer(self, _EVERY_MS, self._on_poll)

    def follow(self, path: Path) -> None:
        self._drive = drive_of(path, self._mounts, self._drives)
        self._poll_timer.turn(on=self._drive is not None)
        if self._drive is None:
            self.tell("")
            return
        message = tr("Eject {stick} in the file manager before you remove it.")
        if is_live():
            message = tr("Eject {stick} before you remove it.")
            self.release.show()
        self.tell(message.format(stick=self._drive.name), "waiting")

    def _on_poll(self) -> None:
        if self._drive is None or is_mounted(self._drive, self._mounts, self._drives):
            return
        self._poll_timer.stop()
        self.release.hide()
        message, mark = tr("{stick} has been ejected and is safe to remove."), "good"
        # it may have been unplugged without ejecting
        if not (self._devices / self._drive.device).exists():
            message, mark = (
                tr("{stick} was removed. The file had already been written to it completely."),
                "note",
            )
        self.tell(message.format(stick=self._drive.name), mark)


class StickNotice(MessagePanel):
    """A notice that lists the connected USB drives and offers to open their requests."""

    chosen = Signal(list)  # of Path
    changed = Signal(list)  # carries the connected drives

    def __init__(self, find: Callable[[], Sequence[Path]] = media) -> None:
        self._find, self._connected = find, list[Path]()
        open_all = button(
            tr("Open the drive's requests"), lambda: self.chosen.emit(self._connected)
        )
        super().__init__("next", acts=(open_all,))
        self._poll_timer = Timer(self, _EVERY_MS, self._on_poll)
        self._poll_timer.start()

    def _on_poll(self) -> None:
        connected = [path for path in self._find() if not (path / KEYS_ON_STICK).is_dir()]
        if connected != self._connected:
            self._connected = connected
            drives = [drive_of(path) or Drive(path, "") for path in connected]
            names = ", ".join(drive.name for drive in drives)
            self.tell(tr("Connected: {names}").format(names=names) if connected else "")
            self.changed.emit(connected)
