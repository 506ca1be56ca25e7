# SPDX-License-Identifier: Apache-2.0
"""Notices about USB drives: which are connected, and whether one has been ejected."""

from collections.abc import Sequence
from pathlib import Path

from PySide6.QtCore import Signal

from approver_gui.flows.user_files import (
    MOUNTS,
    Drive,
    Drives,
    drive_name,
    drive_of,
    is_live,
    is_mounted,
)
from approver_gui.system import removable_drives
from approver_gui.ui.controls.blocks import Surface
from approver_gui.ui.controls.layouts import hbox, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import colours, tr
from approver_gui.ui.controls.widgets import ElidedLabel, Icon, button
from approver_gui.ui.controls.worker import Timer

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
        super().__init__("waiting", buttons=(self.release,) if is_live() else ())
        self._mounts = mounts
        self._devices = devices
        self._drives = drives
        self._drive: Drive | None = None
        self._poll_timer = Timer(self, _EVERY_MS, self._on_poll)

    def follow(self, path: Path) -> None:
        self._drive = drive_of(path, self._mounts, self._drives)
        self._poll_timer.turn(on=self._drive is not None)
        if self._drive is None:
            self.show_or_hide("")
            return
        message = tr("Eject {stick} in the file manager before you remove it.")
        if is_live():
            message = tr("Eject {stick} before you remove it.")
            self.release.show()
        self.show_or_hide(message.format(stick=self._drive.name), "waiting")

    def _on_poll(self) -> None:
        if self._drive is None or is_mounted(self._drive, self._mounts, self._drives):
            return
        self._poll_timer.stop()
        self.release.hide()
        # Linux drops a drive from the mount table before it has written other programs' files.
        message = tr(
            "The file has been written to {stick}. Remove the drive when ejecting has finished."
        )
        mark = "good"
        # it may have been unplugged without ejecting
        if not (self._devices / self._drive.device).exists():
            message = tr(
                "{stick} was removed. The file had already been written to it completely."
            )
            mark = "note"
        self.show_or_hide(message.format(stick=self._drive.name), mark)


class StickNotice(Surface):
    """The banner that names the drives and the folder that the inbox reads."""

    def __init__(self) -> None:
        super().__init__("tint")
        # One line each, so that a change never moves the rows below.
        self.title, self.message_label = ElidedLabel(role="strong"), ElidedLabel(role="small")
        self.choose = button("", role="primary")
        icon = Icon("usb", lambda: colours().accent, 26)
        texts = vbox(None, self.title, self.message_label, spacing=1)
        self.setLayout(
            hbox(icon, texts, self.choose, spacing=14, margin=(16, 10, 16, 10), grows=1)
        )
        self.show_places((), None)

    def show_places(self, drives: Sequence[str], folder: Path | None, status: str = "") -> None:
        names = [tr("USB drive {name}").format(name=name) for name in drives]
        names += [tr("Folder {path}").format(path=folder)] if folder else []
        title = " \u00b7 ".join(names) or tr("No drive or folder yet")
        message = tr("New operations, tokens and receipts appear here automatically.")
        label = tr("Change drive or folder...")
        if not names:
            message = tr("Plug in a USB drive, or choose the folder that the coordinator uses.")
            label = tr("Choose drive or folder...")
        self.title.show_text(title)
        self.message_label.show_text(status or message)
        self.choose.setText(label)
        self.choose.setAccessibleDescription(f"{self.title.accessibleName()}. {message}")


def place_of(path: Path, drives: Sequence[Path]) -> str:
    """Return the phrase for the drive or folder that contains a file."""
    for drive in filter(path.is_relative_to, drives):
        return tr("on the USB drive {name}").format(name=drive_name(drive))
    return tr("in the folder {path}").format(path=path.parent)
