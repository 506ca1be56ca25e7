# SPDX-License-Identifier: Apache-2.0
"""Exchanges files with the coordinator's window through USB drives."""

from pathlib import Path

from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from tests.hsm.approvers import approved_sheet
from tests.ui.coordinator.ceremony.page_steps import show_request
from tests.ui.coordinator.ceremony.reply_files import acceptance_file
from tests.ui.coordinator.shown_pages import CoordinatorEnv


def scan_drives(window) -> None:
    for _scan in range(3):
        window.scan()


def file_names_in(folder: Path) -> set[str]:
    return {path.name for path in folder.glob("[!.]*")}


def approve_on_drive(window, folder: Path, *ceremonies) -> None:
    """Save the approvals of user2 and user3 in a folder, and let the window read them."""
    for ceremony in ceremonies:
        signed = window.stage.signed_by(ceremony, "user2", "user3")
        (folder / f"{ceremony.id}.signed.json").write_bytes(signed)
        sheet = approved_sheet(ceremony.sheet, "user2", "user3")
        (folder / f"{ceremony.id}.signed.sheet.json").write_bytes(sheet)
    scan_drives(window)


class TwoDrives:
    """A request on two drives that are connected in turn, at the same mount point."""

    def __init__(self, stage) -> None:
        self.window, self.mount, self.connected = CoordinatorEnv(stage), stage.drive, "a"
        store = stage.context.signature_store = SignatureStore(stage.places.signatures_folder)
        self.window.do(lambda flow: setattr(flow.session, "signature_store", store))
        (stage.folder / "b").mkdir()
        self.window.media = (self.mount,)
        (self.stored,) = show_request(self.window)
        for name in "ab":
            self.connect(name)
            self.window.press(self.window.page.request_view.hand_out)
        (self.folder,) = self.mount.iterdir()

    def connect(self, name) -> None:
        """Exchange the drive between two scans. "" leaves no drive connected."""
        if self.connected:
            self.mount.rename(self.mount.with_name(self.connected))
        if name:
            self.mount.with_name(name).rename(self.mount)
        self.connected, self.window.media = name, (self.mount,) if name else ()
        scan_drives(self.window)

    def request_token(self):
        self.window.add(*(acceptance_file(self.stored, name) for name in ("user2", "user3")))
        self.window.press(self.window.page.request_view.main_button)
        scan_drives(self.window)
        return self.window.page.page_state.ceremony
