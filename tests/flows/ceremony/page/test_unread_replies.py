# SPDX-License-Identifier: Apache-2.0
"""Tests for the images and subfolders that the note on unread entries names."""

from pathlib import Path

import pytest

from approver_gui.flows.ceremony.page.importing import ScannedDrop
from approver_gui.flows.ceremony.page.unread_replies import UnreadReplies
from approver_gui.flows.exchange.places import reply_places
from approver_gui.flows.exchange.unread import content_id, unread_message
from approver_gui.flows.folder_timeout import time_limit

ID = "b055a37e"
OWN = f"key-usage-pay-{ID}"
CONFLICT = ".sync-conflict-20270314-091502-K7Q2M4X"


def write(path, data=b"blurred"):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(data)


def names(unread, drive):
    entries = unread.scan({ID: None}, reply_places({ID: ()}, [drive], ()))
    return ", ".join(sorted(entry.name for entry in entries.get(ID, ())))


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        (f"{OWN}/IMG.JPG", "IMG.JPG"),
        (f"{OWN}/{OWN}/reply.png", "reply.png"),
        (f"{OWN}/zip/{OWN}/a.rejected.json", "zip"),
        (f"{OWN}/photos/rejection.png", "photos"),
        ("rejection (1).png", "rejection (1).png"),
        (f"{OWN}/{OWN}/a.rejected.json", ""),
        (f"{OWN}/{ID}-token-1.code-1-of-2.png", ""),
        (f"{OWN}/{ID}.receipt (1).png", ""),
        (f"{OWN}/{ID}-token-1.code{CONFLICT}.png", ""),
        (f"{OWN}/photo{CONFLICT}.png", f"photo{CONFLICT}.png"),
        (f"{OWN}/rejection{CONFLICT}.png", f"rejection{CONFLICT}.png"),
        (f"{OWN}/@eaDir/rejection.png", ""),
        ("beach.jpg", ""),
        ("key-usage-other-00000000/rejection.png", ""),
    ],
)
def test_dropped_drive_names_only_possible_rejections(tmp_path, path, expected):
    write(tmp_path / path)
    unread = UnreadReplies()
    unread.add_dropped(tmp_path, [ID], has_reply_codes=False)
    assert names(unread, tmp_path) == expected


def test_photo_on_a_drive_is_named_next_to_photos_of_replies(tmp_path):
    write(tmp_path / "IMG.jpg")
    unread = UnreadReplies()
    unread.add_dropped(tmp_path, [ID], has_reply_codes=True)
    assert names(unread, tmp_path) == "IMG.jpg"


def test_known_image_is_recognised_by_content_not_size(tmp_path):
    write(tmp_path / OWN / "logo.png", b"payload")
    write(tmp_path / OWN / "IMG.png", b"blurred")
    unread = UnreadReplies()
    unread.add_read([content_id(b"payload")])
    assert names(unread, tmp_path) == "IMG.png"


def test_entry_stays_while_its_drive_is_silent_or_removed(tmp_path, silence):
    drive = tmp_path / "usb"
    write(drive / OWN / "IMG.png")
    unread = UnreadReplies()
    assert names(unread, drive) == "IMG.png"
    silence(drive)
    with time_limit(0.1):
        assert names(unread, drive) == "IMG.png"
    silence.end()
    moved = drive.rename(tmp_path / "usb1")
    assert names(unread, drive) == "IMG.png"
    names(unread, moved)
    (moved / OWN / "IMG.png").unlink()
    assert not names(unread, moved)


def test_long_note_names_likely_rejections_first():
    entries = [*(Path(f"IMG_{at}.jpg") for at in range(20)), Path("zip"), Path("rejection.png")]
    note = str(unread_message(entries))
    assert ": rejection.png, zip, IMG_0.jpg" in note
    assert note.endswith("and 12 more")


def test_failed_images_that_the_note_omits_are_reported_separately(tmp_path):
    folders = ("", "key-usage-old-ffffffff", "key-usage-app-0123abcd", "mail")
    images = [tmp_path / folder / "phone.heic" for folder in folders]
    drop = ScannedDrop(contents=(), read=(), failed=images, with_codes=())

    assert drop.failed_elsewhere(["0123abcd"], [tmp_path]) == images[:2]
    assert drop.failed_elsewhere([], [tmp_path]) == images


def test_conflict_copy_of_an_image_that_is_named_after_its_token_gets_no_note(tmp_path):
    for name in ("pay.json", f"pay.code{CONFLICT}.png", f"other.code{CONFLICT}.png"):
        write(tmp_path / OWN / name)
    unread = UnreadReplies()
    unread.add_dropped(tmp_path, [ID], has_reply_codes=False)
    assert names(unread, tmp_path) == f"other.code{CONFLICT}.png"
