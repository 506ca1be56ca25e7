# SPDX-License-Identifier: Apache-2.0
"""Reading the files, folders and QR codes that approvers return, and logging the result."""

from collections import defaultdict
from collections.abc import Collection, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from hashlib import sha256
from itertools import islice
from pathlib import Path
from time import monotonic
from typing import NamedTuple

from approver_gui.errors import ApproverError, FileAccessError, TokenFileError
from approver_gui.flows.approving.code_exchange import (
    CodeContent,
    ScannedInput,
    content_of,
    is_image_file,
    scan_file,
    sort_scans,
)
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.model import Ceremony
from approver_gui.flows.ceremony.operations.payload import read_source
from approver_gui.flows.ceremony.page.event_log import (
    CeremonyEvent,
    NewEvents,
    error_event,
    new_events,
)
from approver_gui.flows.ceremony.page.reply_notes import (
    NoteCause,
    NoteUpdate,
    ReplyNote,
    about_file,
    note_update,
    unread_note,
)
from approver_gui.flows.ceremony.page.request_groups import RequestGroup
from approver_gui.flows.ceremony.page.state import CeremonyPageState
from approver_gui.flows.ceremony.page.unread_replies import UnreadReplies
from approver_gui.flows.ceremony.rejections.possible import PossibleRejections
from approver_gui.flows.ceremony.reply_delivery import (
    AddedReply,
    Delivery,
    ReturnedFile,
    add_returned,
)
from approver_gui.flows.ceremony.reviews.requests import ReviewRequests, reply_files
from approver_gui.flows.ceremony.sheets import answer_files, answered
from approver_gui.flows.exchange.listing import list_folder
from approver_gui.flows.exchange.operation_names import folder_id
from approver_gui.flows.exchange.rejection_reader import UnreadEntry, UnreadKind
from approver_gui.flows.exchange.unread import (
    ContentId,
    content_id,
    is_image_name,
    is_sent_image,
    read_content_id,
    suggests_rejection,
)
from approver_gui.flows.folder_timeout import in_folder, require_response
from approver_gui.flows.user_files import read_file
from approver_gui.qr.pictures import ImageScanner
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import rejection_scope
from approver_gui.tokens.documents import may_be_rejection
from approver_gui.tokens.rejection import is_named_like_rejection
from approver_gui.tokens.sheet import OperationRequest

MAX_FILES = 50_000
MAX_IMAGES = 64
"""The number of dropped files that are opened to recognise an image. The rest go by name."""
File = tuple[str, bytes]
_NOT_A_REPLY = say("These files are damaged or are not replies to an open operation: {files}")


class FileToImport(NamedTuple):
    """A file that is queued for import.

    ``asked`` is the ID of the ceremony, batch or request that the file was added to. The file
    may belong to another one.
    """

    asked: str
    file: Path | File
    is_found: bool = False  # found in a folder rather than selected by the user


def import_files(
    flow: CoordinatorFlow,
    portion: Sequence[FileToImport],
    now: datetime,
    reviews: ReviewRequests | None,
    *,
    replies: list[AddedReply],
    updates: list[NoteUpdate],
    folder_contents: list[FileToImport],
) -> tuple[Mapping[str, NewEvents], Sequence[FileToImport]]:
    """Import one chunk of files, and append the replies to open requests to ``replies``.

    The notes on the files that were not used are appended to ``updates``. If adding a file
    raises an error, each rejection that has no result yet gets a note too.

    Returns two values: the new events, keyed by ceremony ID, and further files to import. The
    further files are the contents of any folders in the chunk. They are also appended to
    ``folder_contents``, so that the caller has them if adding another file raises an error.
    """
    notices: dict[str, list[CeremonyEvent]] = defaultdict(list)
    files: list[ReturnedFile] = []
    more: list[FileToImport] = []
    notes: list[ReplyNote] = []
    payloads = {} if all(it.is_found for it in portion) else _payload_sizes(flow, reviews)
    for asked, file, is_found in portion:
        if not is_found and _is_payload(file, payloads):
            name = file.name if isinstance(file, Path) else file[0]
            message = say("{file} is the file to be signed, not a reply.").format(file=name)
            notices[asked].append(CeremonyEvent(now, None, message))
            continue
        if not isinstance(file, Path):
            files.append(ReturnedFile(*file, asked, is_found))
            continue
        try:
            content = in_folder(file, partial(_read_chosen, file))
        except FileAccessError as error:
            notices[asked].append(error_event(file.name, error, now))
            notes.append(unread_note(file.name, error, asked))
            continue
        if isinstance(content, bytes):
            files.append(ReturnedFile(file.name, content, asked, is_found))
        else:
            more += [FileToImport(asked, path, is_found=True) for path in content]
    folder_contents += more
    _record_damaged(flow, portion, files, notes, reviews)
    delivery = Delivery()
    try:
        add_returned(flow, files, reviews, delivery=delivery)
    except ApproverError:
        updates.append(_update_after_error(flow, files, delivery, notes))
        raise
    finally:
        replies += delivery.replies
    for returned, verdict, sentence in delivery.notices:
        message = say("{file}: {words}").format(file=returned.name, words=sentence)
        notices[returned.target].append(CeremonyEvent(now, verdict, message))
    requests = _request_ids(flow, reviews) if delivery.unrelated else ()
    unused, unrelated = _split_unrelated(delivery.unrelated, requests)
    update = note_update(flow, _mark_found(files, portion), delivery, [*notes, *unused])
    for note in unused:
        notices[note.target].append(CeremonyEvent(now, note.verdict, _why_unused(note, update)))
    updates.append(update)
    return _events_by_target(delivery, notices, unrelated, now), more


def _record_damaged(
    flow: CoordinatorFlow,
    portion: Iterable[FileToImport],
    files: Iterable[ReturnedFile],
    unread: Iterable[ReplyNote],
    reviews: ReviewRequests | None,
) -> None:
    """Record the added files that may be a rejection, and end those that are now complete."""
    possible = PossibleRejections(flow.session.journal)
    digests = {note.file: "" for note in unread}
    complete = set()
    for file in files:
        if not is_named_like_rejection(file.name):
            continue
        if file.reply:
            complete.add(file.name)
        else:
            digests[file.name] = sha256(file.data).hexdigest()
    paths = [(it.asked, it.file) for it in portion if isinstance(it.file, Path)]
    possible.end_named([path.name for _asked, path in paths if path.name in complete])
    for asked, path in paths:
        if path.name in digests and is_named_like_rejection(path.name):
            entry = UnreadEntry(path.absolute(), UnreadKind.DAMAGED, digests[path.name])
            for sheet in _sheets_of(asked, flow, reviews):
                possible.add_by_hand(rejection_scope(sheet), entry)


def _sheets_of(
    target_id: str, flow: CoordinatorFlow, reviews: ReviewRequests | None
) -> list[OperationRequest]:
    """Return the sheet of a ceremony or request, or all waiting sheets for any other ID."""
    state = flow.session.require_login()
    requests = reviews.open_requests(state.known_cluster).requests if reviews else ()
    sheets = {ceremony.id: ceremony.sheet.sheet for ceremony in state.live()}
    sheets |= {stored.id: stored.sheet for stored in requests}
    batch = [stored.sheet for stored in requests if stored.batch == target_id]
    return [sheets[target_id]] if target_id in sheets else batch or [*sheets.values()]


def _update_after_error(
    flow: CoordinatorFlow,
    files: Sequence[ReturnedFile],
    delivery: Delivery,
    notes: Sequence[ReplyNote],
) -> NoteUpdate:
    """Return the notes on a chunk that failed, including one on each rejection it missed."""
    reported = [notice.file for notice in delivery.notices]
    reported += (reply.file for reply in delivery.replies)
    message = say("This rejection may not have been recorded. Add it again.")
    missed = [
        ReplyNote(file.name, NoteCause.UNREAD, about_file(file.name, message), file.target)
        for file in files
        if file not in reported and may_be_rejection(file.data)
    ]
    try:
        return note_update(flow, reported, delivery, [*notes, *missed])
    except ApproverError:  # The session may have ended. The caller raises the original error.
        return NoteUpdate((*notes, *missed))


def _split_unrelated(
    files: Iterable[ReturnedFile], request_ids: Container[str]
) -> tuple[list[ReplyNote], dict[str, list[str]]]:
    """Return notes on the files selected for a request, and the others' names by target."""
    notes: list[ReplyNote] = []
    names: dict[str, list[str]] = defaultdict(list)
    for file in files:
        if file.is_found or file.target not in request_ids:
            names[file.target].append(file.name)
        else:
            message = _NOT_A_REPLY.format(files=file.name)
            notes.append(ReplyNote(file.name, NoteCause.WRONG_FILE, message, file.target))
    return notes, names


def _mark_found(
    files: Sequence[ReturnedFile], portion: Sequence[FileToImport]
) -> list[ReturnedFile]:
    """Mark files from an operation's folder as found, because it also has the sent ones."""
    paths = (it.file for it in portion if isinstance(it.file, Path))
    names = {path.name for path in paths if folder_id(path.parent.name)}
    return [replace(it, is_found=True) if it.name in names else it for it in files]


def _why_unused(note: ReplyNote, update: NoteUpdate) -> Sentence:
    """Return a note's message, or the advice for an approval of a token that has ended."""
    for other in update.notes:
        if other.file == note.file and other.cause is NoteCause.EARLIER_TOKEN:
            return about_file(other.file, other.message)
    return note.message


def _events_by_target(
    delivery: Delivery,
    notices: Mapping[str, list[CeremonyEvent]],
    unrelated: Mapping[str, list[str]],
    now: datetime,
) -> dict[str, NewEvents]:
    news = {}
    for target in dict.fromkeys((*delivery.counted, *notices, *unrelated)):
        events = NewEvents(now, ())
        if counted := delivery.counted.get(target):
            events = new_events(counted.before, counted.after, counted.names, now)
        all_events = (*notices.get(target, ()), *events.entries)
        news[target] = replace(
            events, entries=all_events, strangers=tuple(unrelated.get(target, ()))
        )
    return news


def _payload_sizes(flow: CoordinatorFlow, reviews: ReviewRequests | None) -> dict[bytes, int]:
    """Return the size of each live ceremony's and open request's payload, by its SHA-256."""
    state = flow.session.require_login()
    sheets = [ceremony.sheet.sheet for ceremony in state.live()]
    if reviews:
        sheets += (
            stored.sheet for stored in reviews.open_requests(state.known_cluster).requests
        )
    return {it.payload.sha256: it.payload.size for it in sheets if it.payload}


def _is_payload(file: Path | File, sizes: Mapping[bytes, int]) -> bool:
    """Return whether a file has a payload's content, and cannot be a rejection."""
    if not isinstance(file, Path):
        name, data = file
        is_same = sha256(data).digest() in sizes
        return is_same and not (is_named_like_rejection(name) or may_be_rejection(data))
    with suppress(OSError, FileAccessError):  # Reading the file as a reply reports the error.
        size = in_folder(file, file.stat).st_size
        if size not in sizes.values():
            return False
        if size > MAX_FILE_BYTES:
            return read_source(file).sha256 in sizes
        content = in_folder(file, partial(read_file, file, MAX_FILE_BYTES))
        return _is_payload((file.name, content), sizes)
    return False


def _read_chosen(path: Path) -> bytes | list[Path]:
    """Return a file's content, or the candidates in a folder."""
    return [*candidate_files(path)] if path.is_dir() else read_file(path, MAX_FILE_BYTES)


def _request_ids(flow: CoordinatorFlow, reviews: ReviewRequests | None) -> Collection[str]:
    """Return the IDs under which the open requests and their batches are listed."""
    requests = (
        reviews.open_requests(flow.session.require_login().known_cluster).requests
        if reviews
        else ()
    )
    return {stored.batch or stored.id for stored in requests}


def add_late_rejections(
    flow: CoordinatorFlow, files: Sequence[Path | File], *, updates: list[NoteUpdate]
) -> list[Sentence]:
    """Record the rejections among files that were added while no ceremony was selected.

    The notes on them are appended to ``updates``. The last message names the other files that
    were chosen.
    """
    contents = [file for file in files if isinstance(file, tuple)]
    unused = [name for name, data in contents if not may_be_rejection(data)]
    for chosen in (file for file in files[:MAX_FILES] if isinstance(file, Path)):
        require_response(chosen)
        for path in candidate_files(chosen) if chosen.is_dir() else [chosen]:
            data = b""
            with suppress(FileAccessError):
                data = read_file(path, MAX_FILE_BYTES)
            if may_be_rejection(data):
                contents.append((path.name, data))
            elif path == chosen:
                unused.append(path.name)
    rejections = [ReturnedFile(*f, is_found=False) for f in contents if may_be_rejection(f[1])]
    delivery = add_returned(flow, rejections)
    updates.append(note_update(flow, rejections, delivery, ()))
    added = (
        f.words
        for c in delivery.counted.values()
        for f in c.after.findings
        if f.file in c.names
    )
    messages = [*added, *(notice.message for notice in delivery.notices)]
    if messages and unused:
        message = say("{words} (Not added, because only rejections can be added now: {files})")
        messages[-1] = message.format(words=messages[-1], files=tuple(unused))
    return messages


def candidate_files(folder: Path) -> Iterator[Path]:
    """Yield the files in a folder that could contain a token.

    Subfolders are ignored, except the folders of operations.
    """
    for path in folder_paths(folder):
        with suppress(OSError):  # the drive may have been removed
            if path.stat().st_size <= MAX_FILE_BYTES:
                yield path


def code_images(files: Sequence[Path | File]) -> list[Path]:
    """Return the files that may be images of QR codes."""
    paths = [file for file in files if isinstance(file, Path)]
    opened = filter(is_image_file, paths[:MAX_IMAGES])
    return [*opened, *(path for path in paths[MAX_IMAGES:] if is_image_name(path.name))]


def scanned_files(
    content: CodeContent, state: CeremonyPageState, groups: Iterable[RequestGroup]
) -> tuple[str, tuple[File, ...]] | None:
    """Return the ID of the item that a QR code belongs to, and the files to import into it.

    Returns None if the QR code is one of the coordinator's own tokens.
    Raises RefusedError if it is a reply to an unknown token.
    """
    ceremonies = [item for item in state.all_executions if isinstance(item, Ceremony)]
    if content.answer:
        if replies := reply_files(content.answer, (s for g in groups for s in g.requests)):
            return state.chosen, replies
        parts = [(part, answered(part, ceremonies)) for part in content.answer.parts]
        return parts[0][1].id, tuple(file for part in parts for file in answer_files(*part))
    if any(ceremony.original in content.files.values() for ceremony in ceremonies):
        return None
    return state.chosen, tuple(content.files.items())


# --- Scanning the QR codes in dropped folders ---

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
        for p in list_folder(place, MAX_FILES).paths(with_links=True)
    )
    return islice(paths, MAX_FILES)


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
