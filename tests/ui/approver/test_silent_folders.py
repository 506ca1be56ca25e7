# SPDX-License-Identifier: Apache-2.0
"""The approver's window with folders that do not respond or do not change."""

import os

import pytest

from approver_gui.flows.approving.inbox.scan import MAX_SKIPPED_SCANS, InboxScanner
from approver_gui.flows.approving.states import TokenSigned
from approver_gui.flows.folder_timeout import SilentFolderError, time_limit
from approver_gui.flows.user_files import media
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.approver.requests import poll, send_operation


@pytest.mark.linux_only("Linux lists what is mounted in a file")
def test_only_disks_are_offered_and_no_mount_is_accessed(tmp_path, silence):
    disks = ["btrfs /dev/mapper/luks", "exfat /dev/sdb1", "fuseblk /dev/sdc1"]
    others = ["nfs4 nas:/a", "cifs //nas/a", "fuse.sshfs nas:", "fuse /dev/fuse", "tmpfs none"]
    places = {kind: tmp_path / "ann" / kind.split()[0] for kind in disks + others}
    for place in places.values():
        place.mkdir(parents=True)
        silence(place)
    lines = (f"2 1 0:9 / {place} rw - {kind} rw\n" for kind, place in places.items())
    (mounts := tmp_path / "mountinfo").write_text("".join(lines))
    roots = tmp_path, tmp_path / "ann" / "nfs4"
    assert media(roots[:1], mounts=mounts) == tuple(map(places.get, disks))
    assert media((tmp_path / "ann",), mounts=mounts) == tuple(map(places.get, disks))
    assert media(roots[1:], mounts=mounts) == ()


@pytest.mark.long
def test_silent_folder_is_named_while_other_files_are_signed(approver, tmp_path, silence):
    (share := tmp_path / "share").mkdir()
    page = approver.page
    page.inbox_steps.use_folder(share)
    poll(approver)
    silence(share)
    send_operation(approver, "march")
    approver.drives += (share, approver.drive)
    poll(approver)
    assert f"{share} is not responding" in str(page.finder.inbox.problems[0])
    approver.open_files(share / "token.json")
    assert isinstance(page.error, SilentFolderError)
    approver.click(page.blank.requests.rows[0].open)
    approver.approve()
    silence.end()
    poll(approver)
    assert not page.finder.inbox.problems


@pytest.mark.long
def test_reply_is_stored_until_its_folder_responds(approver, silence):
    folder = approver.open().path.parent
    silence(folder)
    dialog = approver.ask_to_approve()
    dialog.unseen.setChecked(True)
    dialog.passphrase.setText(PASSPHRASE)
    approver.click(dialog.primary)
    assert isinstance(approver.page.state, TokenSigned)
    assert "is not responding" in str(approver.page.error)
    silence.end()
    poll(approver)
    assert len(list(folder.glob("*.signed.json"))) == 1


@pytest.mark.long
def test_window_names_a_slow_folder_until_its_file_opens(approver, silence, qtbot):
    path = approver.open().path
    status = approver.window.statusBar()
    silence(path.parent)
    with time_limit(60):
        approver.page.open_files([path])
    qtbot.waitUntil(lambda: "Waiting for" in status.currentMessage(), timeout=30_000)
    silence.end()
    approver.settle()
    qtbot.waitUntil(lambda: "Waiting for" not in status.currentMessage())
    assert approver.page.error is None


def test_next_poll_reads_an_unfinished_operation_if_folder_times_are_frozen(tmp_path):
    folders = [tmp_path / f"key-usage-pay-{number:08x}" for number in range(200)]
    for folder in folders:
        folder.mkdir()
    (token := folders[0] / "token.json").write_text("{}")
    os.utime(folders[0], (10**9, 10**9))
    scanner = InboxScanner()
    for _poll in range(3):
        list(scanner.poll([tmp_path], tmp_path / "received"))
    token.write_text("[1, 2]")  # This changes none of the folder's times.
    assert any(list(scanner.poll([tmp_path], tmp_path / "received")))


def test_idle_polls_scan_rarely_but_notice_a_file_in_an_old_folder(tmp_path):
    folders = [tmp_path / f"key-usage-pay-{number:08x}" for number in range(60)]
    for number, folder in enumerate(folders):
        folder.mkdir()
        os.utime(folder, (10**9 + number,) * 2)
    scanner = InboxScanner()

    def scans() -> bool:
        return bool(list(scanner.poll([tmp_path], tmp_path / "received")))

    for _first in range(2):
        scans()
    assert sum(scans() for _poll in range(MAX_SKIPPED_SCANS + 1)) == 1
    (folders[0] / "token.json").write_text("{}")
    assert scans()
    assert scanner.files.problems


def test_polls_scan_until_no_folder_has_an_unread_file(tmp_path):
    folder = tmp_path / "key-usage-pay-00000001"
    folder.mkdir()
    token = folder / "token.json"
    token.write_text("{")
    scanner = InboxScanner()

    def scans() -> bool:
        return bool(list(scanner.poll([tmp_path], tmp_path / "received")))

    assert [scans() for _poll in range(3)] == [True, True, True]
    token.write_text("{}")
    assert scans()
    assert not scans()
