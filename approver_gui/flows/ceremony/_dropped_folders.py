# SPDX-License-Identifier: Apache-2.0
"""Scanning the QR codes in dropped folders, and identifying the files that have been read."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from itertools import islice
from pathlib import Path
from time import monotonic

from approver_gui.codes.pictures import ImageScanner
from approver_gui.errors import ApproverError, FileAccessError, TokenFileError
from approver_gui.flows.approving.code_exchange import (
    CodeContent,
    ScannedInput,
    content_of,
    scan_file,
    sort_scans,
)
from approver_gui.flows.ceremony._unread_replies import UnreadReplies
from approver_gui.flows.exchange._unread import (
    ContentId,
    content_id,
    is_image_name,
    is_sent_image,
    read_content_id,
    suggests_rejection,
)
from approver_gui.flows.exchange.listing import list_folder
from approver_gui.flows.exchange.operation_names import folder_id
from approver_gui.flows.files import read_file
from approver_gui.flows.folder_timeout import in_folder, require_response
from approver_gui.signing.token_file import MAX_FILE_BYTES

_MAX_FILES = 50_000
_MAX_FOLDERS = 64
_SCAN_S = 3.0


@dataclass(frozen=True, slots=True)
class ScannedDrop:
    """The result of scanning dropped folders or opened images."""

    contents: Sequence[CodeContent]
    read: Collection[ContentId]
    failed: Sequence[Path]  # images that were not scanned, or whose QR codes are incomplete
    with_codes: Collection[Path]  # the folders that have a QR code which may be a reply
    folders: Sequence[Path] = ()

    def failed_elsewhere(self, ids: Collection[str], roots: Collection[Path]) -> list[Path]:
        """Return the failed images that are outside the note on these operations' replies."""
        shared = {*roots}.difference(self.with_codes)
        return [
            image
            for image in self.failed
            if not ids
            or image.parent in shared
            or folder_id(image.parent.name) not in ("", *ids)
        ]

    def record(self, unread: UnreadReplies, ids: Collection[str]) -> None:
        unread.add_read(self.read)
        for folder in self.folders:
            unread.add_dropped(folder, ids, has_reply_codes=folder in self.with_codes)


def folder_paths(folder: Path) -> Iterator[Path]:
    """Yield the files in a folder, and in the operations' folders in it."""
    inner = (path for path, _time in list_folder(folder).operation_folders())
    places = (place for path in inner for place in (path, path / path.name))
    paths = (
        p
        for place in (folder, *places)
        for p in list_folder(place, _MAX_FILES).paths(with_links=True)
    )
    return islice(paths, _MAX_FILES)


def scan_drop(paths: Sequence[Path]) -> ScannedDrop:
    """Scan the images in the folders among ``paths``. The caller imports the other files."""
    folders = []
    images: list[Path] = []
    files = [*paths]
    for path in paths[:_MAX_FOLDERS]:
        with suppress(OSError, FileAccessError):  # Importing the folder reports the error.
            if in_folder(path, path.is_dir):
                folders.append(path)
                inner = in_folder(path, partial(list[Path], folder_paths(path)))
                files += inner
                images += in_folder(path, partial(_newest_images, inner))
    scans = _scan_images(images)
    drop = sort_images(scans)
    read = [*drop.read, *_rejection_contents(files)]
    failed = [*drop.failed, *(image for image in images if image not in scans)]
    return ScannedDrop(drop.contents, read, failed, drop.with_codes, folders)


def sort_images(scans: Mapping[Path, ScannedInput]) -> ScannedDrop:
    """Decode scans. An image counts as read only if it has QR codes and all are complete."""
    result = sort_scans([(str(image), scan) for image, scan in scans.items()])
    failed = [Path(name) for name, _scan in result.incomplete]
    contents = []
    for parcel, names in result.parcels.items():
        try:
            contents.append(content_of(parcel))
        except TokenFileError:
            failed += map(Path, names)
    coded = scans.keys() - map(Path, result.without_code)
    read = []
    for image in coded.difference(failed):
        with suppress(FileAccessError):
            read.append(in_folder(image, partial(read_content_id, image)))
    with_codes = {image.parent for image in coded if not is_sent_image(image.name)}
    return ScannedDrop(contents, read, failed, with_codes)


def _newest_images(paths: Iterable[Path]) -> list[Path]:
    images = (path for path in paths if is_image_name(path.name))
    return sorted(images, key=lambda image: image.lstat().st_mtime, reverse=True)


def _scan_images(images: Iterable[Path]) -> dict[Path, ScannedInput]:
    """Scan for a limited time, so that photos cannot delay a ceremony."""
    scans = {}
    deadline = None
    with ImageScanner() as scanner:
        for image in images:
            with suppress(ApproverError):
                require_response(image.parent)
                scans[image] = scan_file(image, scanner)
            deadline = deadline or monotonic() + _SCAN_S  # after the reader has started
            if monotonic() > deadline:
                break
    return scans


def _rejection_contents(paths: Iterable[Path]) -> Iterator[ContentId]:
    for path in paths:
        if suggests_rejection(path.name) and not is_image_name(path.name):
            with suppress(FileAccessError):
                yield content_id(in_folder(path, partial(read_file, path, MAX_FILE_BYTES)))
