# SPDX-License-Identifier: Apache-2.0
"""The dialog that selects a writable location for a key backup or public key."""

from collections.abc import Callable
from pathlib import Path

from PySide6.QtWidgets import QWidget

from approver_gui.flows.files import drive_name, free_name, is_live, require_writable
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.controls.dialogs import TaskDialog, ask_new_file
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.layouts import hbox
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.controls.worker import Timer

POLL_MS = 1000


class DriveDialog(TaskDialog):
    """A dialog that lists the connected drives and passes a new path to ``chosen``.

    The path is checked to be writable. The live system offers only drives, because its other
    folders are in memory.
    """

    enter_acts = True

    def __init__(
        self,
        context: ApproverContext,
        title: str,
        file_name: tuple[str, str],  # stem and suffix
        chosen: Callable[[Path], None],
        parent: QWidget | None,
    ) -> None:
        super().__init__(title, tr("Continue"), parent)
        self.setObjectName("drive_dialog")
        self._context = context
        self._file_name = file_name
        self._chosen = chosen
        self.drive = self.field(tr("USB drive"), ComboBox())
        self.drive.setObjectName("drive")
        self.drive.setSizeAdjustPolicy(ComboBox.SizeAdjustPolicy.AdjustToContents)
        self.drive.currentTextChanged.connect(lambda _text: self.refresh())
        self.browse = button(tr("Choose another folder..."), self._browse)
        self.put_below(hbox(self.browse, None))
        self.browse.setVisible(not is_live())
        self.update_drives()
        self._timer = Timer(self, POLL_MS, self.update_drives)
        self._timer.start()

    def update_drives(self) -> None:
        """List the connected drives.

        The drive that stores the key is listed last, because a backup on it would be lost
        together with the key.
        """
        has_keys = self._context.places.keys_folder.is_relative_to
        offered = []
        for drive in sorted(self._context.drives(), key=has_keys):
            label = (
                tr("{drive} (your keys are on this drive)") if has_keys(drive) else "{drive}"
            )
            offered.append((drive, label.format(drive=drive_name(drive))))
        self.drive.offer(offered)

    def lacks(self) -> str:
        return (
            "" if self.drive.count() else tr("Insert a USB drive. It will appear in the list.")
        )

    def act(self) -> None:
        drive = self.drive.thing()
        if isinstance(drive, Path):
            self._check(lambda: free_name(drive, *self._file_name))

    def _browse(self) -> None:
        if path := ask_new_file(self, self.windowTitle(), "".join(self._file_name)):
            self._set_working(working=True)
            self._check(lambda: path)

    def _check(self, destination: Callable[[], Path]) -> None:
        def done(path: Path) -> None:
            self.succeed()
            self._chosen(path)

        self._context.worker.run(lambda: require_writable(destination()), done, self.fail)
