# SPDX-License-Identifier: Apache-2.0
"""Compare a payload with a hash, a checksum list or the approver's own copy.

The window and ``sign --checksum`` both use this module, through ``ApproverFlow``. The results
are recorded in the journal, from which ``checksums`` derives their effect.
"""

import hashlib
import os
import re
from collections.abc import Callable, Collection, Generator, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache, partial
from pathlib import Path

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.checks.checksums import (
    ChecksumOrigin,
    ReadReference,
    compared_hash,
    compared_lines_message,
    deciding_comparison,
)
from approver_gui.flows.approving.checks.reviews import scope_of
from approver_gui.flows.approving.checks.warning_identity import KnownWarnings
from approver_gui.flows.approving.files.folder_search import (
    HashedFile,
    HashingProgress,
    batch_of,
    hash_file,
    is_saved_again,
    small_payloads,
    with_payload,
)
from approver_gui.flows.approving.files.related_files import (
    AttachedSheet,
    RelatedFiles,
    preview_for,
)
from approver_gui.flows.approving.record import records_of
from approver_gui.flows.exchange.listing import list_folder
from approver_gui.flows.exchange.operation_names import drive_folder, folder_id, labelled_id
from approver_gui.flows.folder_timeout import time_limited, time_limited_steps
from approver_gui.flows.user_files import ROOTS, drive_of, mount_table
from approver_gui.journal import Fact, Journal, JournalEvent
from approver_gui.parsing.checksum_lists import MAX_LIST_BYTES, ListedChecksum, parse_checksums
from approver_gui.parsing.text import ParseError, decode_leniently, decode_text
from approver_gui.payloads.certificates.signed_data import shows_message_digest
from approver_gui.payloads.history.release_files import is_checksum_list_name
from approver_gui.payloads.preview import Coverage
from approver_gui.signing.checks import Finding
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import content_facts
from approver_gui.tokens.mechanisms import Hash
from approver_gui.tokens.sheet import OperationRequest, PayloadFacts, SheetPayload

_DOWNLOAD_MARKS = re.compile(r" ?\(\d+\)|\.txt$")  # Browsers add these to a file's name.
_LIST_SUFFIXES = ("", ".txt", ".md", ".html", ".csv", ".json", ".xml", ".yml", ".yaml", ".asc")
_NOT_COPY_SUFFIXES = (".sfv", ".md5", ".asc", ".sig", ".minisig")
_ARCHIVE_NAME = re.compile(
    r"\.(zip|tar|t?gz|t?bz2|t?xz|zst|7z|rar|whl|jar|apk|deb|rpm|msi|exe|dmg|iso)$",
    re.IGNORECASE,
)
_BINARY_CHARACTER = re.compile(r"[\x00-\x08\x0e-\x19]")
_SHARE_FILE_SYSTEMS = ("cifs", "smb", "nfs", "fuse.", "9p", "vboxsf", "virtiofs")
_DOCUMENTS_FOLDERS = ("Documents", "Dokumente")
_PERSONAL_FOLDERS = (*_DOCUMENTS_FOLDERS, "Downloads", "Desktop", "Schreibtisch")
_MISMATCH_STAYS = say(
    "The sender could have written this file, so it does not end the mismatch. Entering the"
    " right hash from the author does."
)


@dataclass(frozen=True, slots=True)
class _Reference:
    """The text or file that the approver supplied."""

    checksums: tuple[ListedChecksum, ...]
    data: bytes = field(repr=False)  # only the start of a large file
    file: HashedFile | None = None  # None for entered text
    is_from_sender: bool = False  # in the operation's own folder
    is_on_drive: bool = False  # elsewhere on the drive or shared folder that brought it
    folder_state: str = ""  # set for a file on that drive


@dataclass(frozen=True, slots=True)
class _Result:
    """A match or a mismatch."""

    is_match: bool
    facts: dict[str, Fact]  # for the journal: the checksum and its origin


@dataclass(frozen=True, slots=True)
class ComparisonReport:
    """The results of a comparison that the payload's own checks do not show."""

    related: RelatedFiles  # includes a matching copy of a missing payload
    reason: Sentence | None = None  # set if there is no result
    warnings: tuple[Sentence, ...] = ()
    notes: tuple[Sentence, ...] = ()
    is_unconfirmed: bool = False  # a file on the operation's drive matches, origin unknown
    is_batch: bool = False  # whether a confirmation would also cover other files


@dataclass(frozen=True, slots=True)
class _ComparedFile:
    """The result for one file of a batch, before it is recorded."""

    attached: AttachedSheet
    result: _Result | Sentence
    unlisted: tuple[str, ...] | None = None  # None unless its lines were compared

    @property
    def name(self) -> str:
        return _payload(self.attached.file.sheet).name

    @property
    def is_match(self) -> bool:
        return isinstance(self.result, _Result) and self.result.is_match

    @property
    def is_mismatch(self) -> bool:
        return isinstance(self.result, _Result) and not self.result.is_match


def compare_and_report(
    related: RelatedFiles,
    source: str | Path,
    journal: Journal,
    check: Callable[[RelatedFiles], Sequence[Finding]],
    origin: ChecksumOrigin | None = None,
) -> Generator[HashingProgress, None, ComparisonReport]:
    """Compare a payload with entered text or a file, and record a match or a mismatch.

    A list is also compared with the other files of the batch. The warnings that ``check``
    finds in the approver's own copy are recorded with its match.

    Raises:
        RefusedError: The operation has no payload.
        FileAccessError: The file cannot be read.
        JournalError: The result cannot be recorded.
    """
    attached = related.attached_sheet
    if attached is None or attached.file.sheet.payload is None:
        raise _no_payload_error()
    origin = origin or ChecksumOrigin()
    if isinstance(source, Path):
        reading = _read(source, attached, origin)
        reference = yield from time_limited_steps(source.parent, reading)
    else:
        data = source.encode(errors="replace")
        reference = _Reference(_parse(data), data)
    content = attached.preview.raw if attached.preview else b""
    own = _compare_file(attached, content, reference, is_chosen=not origin.is_for_batch)
    batch: Sequence[AttachedSheet] = origin.others or ()
    if not origin.is_for_batch and (reference.checksums or reference.is_on_drive):
        batch = time_limited(attached.path.parent, lambda: batch_of(attached))
    others = yield from time_limited_steps(
        attached.path.parent, _compare_batch(batch, reference)
    )
    others = [it for it in others if not _is_compared_namesake(it.attached, attached, journal)]

    confirmation = _confirmation(reference, origin, (attached, *batch), journal)
    is_unconfirmed = reference.is_on_drive and not confirmation
    is_withheld = is_unconfirmed and origin.needs_confirmation
    if reference.file and not is_withheld and _is_missing_payload(reference.file, attached):
        path = reference.file.path
        steps = with_payload(related, path, reference.file)
        related = yield from time_limited_steps(path.parent, steps)
    own = _with_copy_warnings(own, related, check)
    for file in (own, *others):
        if isinstance(file.result, Sentence):
            _record_lines(journal, file, reference)
        elif not (file.is_match and is_withheld):
            result = replace(file.result, facts=file.result.facts | confirmation)
            _record(journal, file.attached, result, ends_mismatch=not reference.is_on_drive)

    has_match = any(
        it.is_match and not _has_mismatch(it.attached, journal) for it in (own, *others)
    )
    is_refuted = is_withheld and not origin.is_for_batch and _has_mismatch(attached, journal)
    return ComparisonReport(
        related,
        own.result if isinstance(own.result, Sentence) else None,
        tuple(_warnings(own, others, reference, journal)),
        tuple(_unlisted_notes(own, others)),
        is_unconfirmed and has_match and not is_refuted,
        is_batch=bool(batch),
    )


def _compare_batch(
    batch: Sequence[AttachedSheet], reference: _Reference
) -> Generator[HashingProgress, None, list[_ComparedFile]]:
    if not reference.checksums:
        return []
    files = [_compare_file(other, b"", reference, is_chosen=False) for other in batch]
    unsettled = [
        it.attached for it in files if not it.is_match or it.attached.file.sheet.signs_digest
    ]
    for digest, content in small_payloads(unsettled, MAX_LIST_BYTES):
        for index, other in enumerate(batch):
            sheet = other.file.sheet
            if _payload(sheet).sha256 == digest:
                preview = preview_for(sheet, content) if sheet.signs_digest else None
                scoped = replace(other, preview=preview)  # A digest is part of its own scope.
                files[index] = _compare_file(scoped, content, reference, is_chosen=False)
                yield HashingProgress(files[index].name, len(content), len(content))
    return files


def _compare_file(
    attached: AttachedSheet, content: bytes, reference: _Reference, *, is_chosen: bool
) -> _ComparedFile:
    """Compare a payload as a whole and, if it is a list that does not match, line by line."""
    file = _ComparedFile(attached, _compare(attached, reference, is_chosen=is_chosen))
    if isinstance(file.result, _Result) and _is_message_digest(attached, file.result):
        message = say(
            "This checksum equals the message digest that is shown. It does not cover the"
            " other signed attributes, so read them too."
        )
        return replace(file, result=message)
    if file.is_match or not reference.checksums:
        return file
    return _with_line_results(file, _parse(content, file.name), reference)


def _with_line_results(
    file: _ComparedFile, lines: Sequence[ListedChecksum], reference: _Reference
) -> _ComparedFile:
    attached = file.attached
    if not any(line.name or is_checksum_list_name(file.name) for line in lines):
        return file
    contradiction, unlisted = _compare_lines(lines, reference)
    if contradiction:
        facts: dict[str, Fact] = {**contradiction.facts, "unlisted": unlisted}
        contradiction = replace(contradiction, facts=facts)
        return _ComparedFile(
            attached, file.result if file.is_mismatch else contradiction, unlisted
        )
    if len(unlisted) == len(lines) and not _is_similar_list(lines, reference):
        return file
    if file.is_mismatch:
        return replace(file, unlisted=unlisted)
    if reference.is_from_sender or (reference.is_on_drive and not unlisted):
        return file
    return _ComparedFile(attached, compared_lines_message(file.name, unlisted), unlisted)


def _is_similar_list(lines: Sequence[ListedChecksum], reference: _Reference) -> bool:
    """Return whether the reference names files, with an algorithm that the lines use."""
    algorithms = {line.algorithm for line in lines}
    return any(it.name and it.algorithm in algorithms for it in reference.checksums)


def _warnings(
    own: _ComparedFile, others: Sequence[_ComparedFile], reference: _Reference, journal: Journal
) -> Iterator[Sentence]:
    is_ignored = reference.is_from_sender or (reference.is_on_drive and own.is_match)
    if is_ignored and not own.is_mismatch and _has_mismatch(own.attached, journal):
        yield _MISMATCH_STAYS
    if names := sorted({file.name for file in others if file.is_mismatch}):
        yield say(
            "Other files of this batch do not match: {names}. If you have already approved"
            " one, tell the coordinator now."
        ).format(names=tuple(names))


def _unlisted_notes(own: _ComparedFile, others: Sequence[_ComparedFile]) -> list[Sentence]:
    files = (own, *others) if own.is_mismatch else others
    notes = (compared_lines_message(it.name, it.unlisted) for it in files if it.unlisted)
    return list(dict.fromkeys(notes))


def _has_mismatch(attached: AttachedSheet, journal: Journal) -> bool:
    entry = deciding_comparison(attached, records_of(journal))
    return entry is not None and entry.event == JournalEvent.CHECKSUM_MISMATCHED


def _confirmation(
    reference: _Reference,
    origin: ChecksumOrigin,
    batch: Sequence[AttachedSheet],
    journal: Journal,
) -> dict[str, Fact]:
    """Return the facts to record if the approver vouched for the folder as it is now."""
    if reference.file is None or not reference.is_on_drive:
        return {}
    facts: dict[str, Fact] = {
        "author_folder": str(reference.file.path.absolute().parent),
        "author_folder_state": reference.folder_state,
    }
    entries = (deciding_comparison(attached, records_of(journal)) for attached in batch)
    return facts if origin.is_confirmed or any(it and it.holds(facts) for it in entries) else {}


def _with_copy_warnings(
    file: _ComparedFile,
    related: RelatedFiles,
    check: Callable[[RelatedFiles], Sequence[Finding]],
) -> _ComparedFile:
    """Add to a copy's match the warnings that would disappear without the copy."""
    attached = related.attached_sheet
    result = file.result
    if not (isinstance(result, _Result) and result.is_match and attached and attached.preview):
        return file
    if not (attached.is_own_copy or "own_copy" in result.facts):
        return file
    absent = replace(
        attached, seen=PayloadFacts.ABSENT, payload=None, preview=None, compared=None
    )
    known = KnownWarnings.of(check(replace(related, attached_sheet=absent)))
    # A warning about readable content may quote names and accounts, which the journal omits.
    has_text = attached.preview.coverage is Coverage.NONE
    warnings = dict.fromkeys(
        f"{finding.check_id} {finding.mark}" + (f": {finding.words}" if has_text else "")
        for finding in check(related)
        if finding.check_id != "S15" and not known.includes(finding)
    )
    facts = {**result.facts, "copy_warnings": tuple(warnings)}
    return replace(file, result=replace(result, facts=facts))


def _is_compared_namesake(
    other: AttachedSheet, chosen: AttachedSheet, journal: Journal
) -> bool:
    """Return whether a file of the same name, such as another platform's, has its result."""
    is_namesake = _payload(other.file.sheet).name == _payload(chosen.file.sheet).name
    return is_namesake and deciding_comparison(other, records_of(journal)) is not None


def _compare_lines(
    lines: Sequence[ListedChecksum], reference: _Reference
) -> tuple[_Result | None, tuple[str, ...]]:
    """Return a mismatch if the reference contradicts a line, and the lines that it lacks."""
    by_name: dict[str, list[ListedChecksum]] = {}
    for checksum in reference.checksums:
        by_name.setdefault(checksum.name, []).append(checksum)
    unnamed = by_name.pop("", [])
    all_digests = {checksum.digest for checksum in reference.checksums}
    contradiction = None
    unlisted = []
    for line in lines:
        listed = by_name.get(line.name) or [
            it for it in unnamed if line.name in it.line and it.is_for(line.name)
        ]
        digests = {it.digest for it in listed if it.algorithm == line.algorithm}
        if line.digest in (digests if line.name else all_digests):
            continue
        if not digests:
            unlisted.append(line.name or line.line or line.digest.hex())
        elif contradiction is None:
            facts: dict[str, Fact] = {"checksum": min(digests).hex(), "listed_name": line.name}
            if reference.file:
                facts["checksum_list"] = reference.file.path.name
            contradiction = _Result(is_match=False, facts=facts)
    return contradiction, tuple(unlisted)


def _is_message_digest(attached: AttachedSheet, result: _Result) -> bool:
    """Return whether a checksum is that of the document which CMS attributes stand for."""
    preview = attached.preview
    if result.is_match or preview is None or preview.comparable_facts.kind != "cms":
        return False
    return shows_message_digest(preview, bytes.fromhex(str(result.facts["checksum"])))


def _record(
    journal: Journal, attached: AttachedSheet, result: _Result, *, ends_mismatch: bool
) -> None:
    """Record a result, unless the same one already applies."""
    sheet = attached.file.sheet
    event = (
        JournalEvent.CHECKSUM_MATCHED if result.is_match else JournalEvent.CHECKSUM_MISMATCHED
    )
    facts = {**content_facts(sheet), "payload_name": _payload(sheet).name, **result.facts}
    if sheet.token:
        facts["token"] = sheet.token.hex()
    digests = tuple(sorted(scope_of(attached).digests))
    with journal.deciding():
        if result.is_match and not ends_mismatch and _has_mismatch(attached, journal):
            return
        earlier = deciding_comparison(attached, records_of(journal))
        if not (
            earlier
            and earlier.event == event
            and facts.items() <= earlier.facts.items()
            and ("unlisted" in facts) == ("unlisted" in earlier.facts)
        ):
            journal.record(event, **facts, signing_digests=digests)


def _record_lines(journal: Journal, file: _ComparedFile, reference: _Reference) -> None:
    """Record which lines of a signed list the reference lacks, unless nothing would change."""
    if file.unlisted is None:
        return
    scope = scope_of(file.attached)
    with journal.deciding():
        earlier = records_of(journal).in_scope(scope, JournalEvent.LIST_LINES_COMPARED)
        if earlier and reference.is_on_drive:
            return
        is_repeated = earlier and earlier[-1].texts("unlisted") == file.unlisted
        if is_repeated and not _has_mismatch(file.attached, journal):
            return
        journal.record(
            JournalEvent.LIST_LINES_COMPARED,
            payload_name=file.name,
            unlisted=file.unlisted,
            signing_digests=tuple(sorted(scope.digests)),
        )


def _payload(sheet: OperationRequest) -> SheetPayload:
    if sheet.payload is None:
        raise _no_payload_error()
    return sheet.payload


def _no_payload_error() -> RefusedError:
    return RefusedError(
        say("Cannot compare the checksum"),
        say("There is no sheet that names a file to be signed."),
        say("Ask the coordinator for the sheet."),
    )


# --- Reading the approver's file ---


def _read(
    path: Path, attached: AttachedSheet, origin: ChecksumOrigin
) -> Generator[HashingProgress, None, _Reference]:
    function = compared_hash(attached.file.sheet)
    algorithm = "sha256" if function is Hash.SHAKE256 else function.value
    if (read := origin.lists.get((path, algorithm))) is None:
        file = yield from hash_file(path, algorithm, head_bytes=MAX_LIST_BYTES + 1)
        read = ReadReference(
            file, _parse(file.head, path.name), cache(partial(_folder_state, path))
        )
        origin.lists[path, algorithm] = read
    file, checksums, places = read.file, read.checksums, origin.places
    if _is_from_sender(path, attached):
        return _Reference(checksums, file.head, file, is_from_sender=True)
    roots = _bringing_places(attached, places) + _places_of_original(path, attached, places)
    # A link counts both where it is and where it leads.
    folders = [
        path.resolve(),
        *(it.resolve() for it in Path(os.path.normpath(path.absolute())).parents),
    ]
    is_on_drive = any(folder.is_relative_to(root) for folder in folders for root in roots)
    state = read.folder_state() if is_on_drive else ""
    return _Reference(checksums, file.head, file, is_on_drive=is_on_drive, folder_state=state)


def _folder_state(chosen: Path) -> str:
    """Return a hash of the names, sizes and times of a file and the visible files beside it."""
    paths = {chosen}
    with suppress(OSError):
        paths.update(it for it in chosen.parent.iterdir() if not it.name.startswith("."))
    stamps = []
    for path in sorted(paths):
        with suppress(OSError):
            if path.is_file():
                status = path.stat()
                stamps.append((path.name, status.st_size, status.st_mtime, status.st_ctime))
    return hashlib.sha256(ascii(stamps).encode()).hexdigest()


def _bringing_places(attached: AttachedSheet, places: Sequence[Path]) -> list[Path]:
    """Return the drives and shared folders that contain an operation, except the home."""
    parent = drive_folder(attached.path.parent.resolve())
    # Any other folder in the home may be synchronised with the sender's computer.
    if parent not in (Path.home().resolve() / name for name in _DOCUMENTS_FOLDERS):
        places = (*places, parent)
    return _places_around(attached.path.parent, places)


def _places_of_original(
    chosen: Path, attached: AttachedSheet, places: Sequence[Path]
) -> list[Path]:
    """Return a file's drives and shared folders that have the original of a local copy."""
    if _shared_places(attached.path.parent, places):
        return []
    ids = {labelled_id(attached.path), folder_id(attached.path.parent.name)} - {""}
    folders = {*chosen.resolve().parents, *places}
    return [
        root
        for root in _shared_places(chosen, places)
        if any(_has_operation(it, ids) for it in folders if it.is_relative_to(root))
    ]


def _has_operation(folder: Path, ids: Collection[str]) -> bool:
    listing = list_folder(folder)
    has_folder = any(folder_id(it.name) in ids for it in listing.folders)
    return has_folder or any(labelled_id(path) in ids for path in listing.paths())


def _shared_places(path: Path, places: Sequence[Path]) -> list[Path]:
    """Return the places around a path, unless it is in Downloads, Documents or Desktop."""
    personal = ((Path.home() / name).resolve() for name in _PERSONAL_FOLDERS)
    return (
        []
        if any(map(path.resolve().is_relative_to, personal))
        else _places_around(path, places)
    )


def _places_around(path: Path, places: Sequence[Path]) -> list[Path]:
    """Return the drives, network shares and ``places`` that contain a path, except the home."""
    given = path.absolute()
    folder = given.resolve()
    home = Path.home().resolve()
    roots = [*places]
    roots += (place.resolve() for place in places if given.is_relative_to(place))
    if drive := drive_of(folder):
        roots.append(drive.place)
    if folder.drive.startswith("\\\\"):  # a Windows share
        roots.append(Path(folder.anchor))
    mounts = mount_table()
    for parent in folder.parents:
        is_share = parent in mounts and mounts[parent].file_system.startswith(
            _SHARE_FILE_SYSTEMS
        )
        if is_share or (any(map(parent.is_relative_to, ROOTS)) and os.path.ismount(parent)):
            roots.append(parent)
    return [it for it in roots if folder.is_relative_to(it) and not home.is_relative_to(it)]


def _parse(untrusted: bytes, list_name: str = "") -> tuple[ListedChecksum, ...]:
    """Return the checksums in a text. Binary data and a text that is too long have none."""
    if len(untrusted) > MAX_LIST_BYTES:
        return ()
    return parse_checksums(_decoded(untrusted), list_name)


def _decoded(untrusted: bytes) -> str:
    try:
        return decode_text(untrusted)
    except ParseError:
        return "" if b"\0" in untrusted else decode_leniently(untrusted)


def _is_text(untrusted: bytes) -> bool:
    text = _decoded(untrusted)
    return bool(text) and not _BINARY_CHARACTER.search(text)


def _is_from_sender(path: Path, attached: AttachedSheet) -> bool:
    """Return whether a file, or the target of a link, is in a folder that the sender filled."""
    own_folder = attached.path.parent.resolve()
    # A token that was saved in the home folder did not arrive with everything below that.
    has_subfolders = not Path.home().resolve().is_relative_to(own_folder)
    for folder in (path.parent.resolve(), path.resolve().parent):
        if folder == own_folder or folder_id(folder.name):
            return True
        if has_subfolders and folder.is_relative_to(own_folder):
            return True
    if attached.payload and not attached.is_own_copy:
        with suppress(OSError):
            return path.samefile(attached.payload)
    return False


def _is_missing_payload(file: HashedFile, attached: AttachedSheet) -> bool:
    is_same = file.digest == _payload(attached.file.sheet).sha256
    return is_same and attached.seen is not PayloadFacts.SAME


# --- Comparing ---


def _compare(
    attached: AttachedSheet, reference: _Reference, *, is_chosen: bool
) -> _Result | Sentence:
    """Return the result, or the reason why there is none.

    ``is_chosen`` is False for the other files of a batch, to which only their own lines apply.
    """
    sheet = attached.file.sheet
    result: _Result | Sentence
    if _has_same_content(sheet, reference):
        result = _copy_result(reference, is_match=True)
    elif reference.file and _is_copy(attached, reference, reference.file, is_chosen=is_chosen):
        result = _compare_copy(sheet, reference, reference.file)
    else:
        result = _compare_list(sheet, reference, is_chosen=is_chosen)
    # A mismatch counts wherever the file is: the folder may be the approver's downloads.
    if reference.is_from_sender and not (isinstance(result, _Result) and not result.is_match):
        return say(
            "This file is in the operation's folder, so it proves nothing. Get the checksum or"
            " a copy from the author, and keep it in another folder."
        )
    return result


def _has_same_content(sheet: OperationRequest, reference: _Reference) -> bool:
    """Return whether the reference is the payload itself, which may be a list or a digest."""
    expected = _payload(sheet).sha256
    if reference.checksums and not reference.file and not sheet.signs_digest:
        return is_saved_again(reference.data, expected)  # Pasting changes the line endings.
    is_whole = len(reference.data) <= MAX_LIST_BYTES
    is_same = is_whole and hashlib.sha256(reference.data).digest() == expected
    return is_same and reference.file is not None


def _is_copy(
    attached: AttachedSheet, reference: _Reference, file: HashedFile, *, is_chosen: bool
) -> bool:
    """Return whether a file is meant as a copy. A document can contain hashes too."""
    sheet = attached.file.sheet
    if _is_signed_hash(sheet, file.digest):
        return True
    name = _payload(sheet).name
    path = file.path
    is_same_name = _DOWNLOAD_MARKS.sub("", path.name) == _DOWNLOAD_MARKS.sub("", name)
    is_list_name = is_checksum_list_name(path.name)
    is_same_type = path.suffix == Path(name).suffix and path.suffix not in _LIST_SUFFIXES
    is_possible = _may_have_text_copy(attached, path) or not _is_text(reference.data)
    if not reference.checksums:
        is_unread_list = is_list_name and b"\0" not in reference.data
        is_other = is_unread_list or path.suffix in _NOT_COPY_SUFFIXES
        is_alike = is_same_name or is_same_type or not is_other
        return bool(reference.data) and is_possible and is_alike
    if sheet.signs_digest:
        return False
    if path.name == name:
        return True
    if _listed_for(sheet, reference.checksums) or _single_checksum(sheet, reference):
        return False
    is_alike = is_same_name or (is_chosen and is_same_type and not is_list_name)
    return is_possible and is_alike


def _may_have_text_copy(attached: AttachedSheet, path: Path) -> bool:
    """Return whether a text file could be a copy, given the payload's name and content."""
    sheet = attached.file.sheet
    name = Path(_payload(sheet).name)
    if sheet.signs_digest:
        return not (_ARCHIVE_NAME.search(name.name) or _ARCHIVE_NAME.search(name.stem))
    is_text = attached.preview is not None and attached.preview.raw_text is not None
    if _ARCHIVE_NAME.search(name.name):
        return is_text and path.suffix == name.suffix
    if not name.suffix:
        return is_text or path.name == name.name
    return is_text or name.suffix in (path.suffix, *_LIST_SUFFIXES)


def _compare_copy(
    sheet: OperationRequest, reference: _Reference, file: HashedFile
) -> _Result | Sentence:
    if compared_hash(sheet) is Hash.SHAKE256:
        return say("An ML-DSA digest depends on the key, so a copy cannot be compared with it.")
    return _copy_result(reference, is_match=_is_signed_hash(sheet, file.digest))


def _copy_result(reference: _Reference, *, is_match: bool) -> _Result:
    file = reference.file
    if file is None:
        return _Result(is_match, {})
    return _Result(is_match, {"checksum": file.digest.hex(), "own_copy": file.path.name})


def _compare_list(
    sheet: OperationRequest, reference: _Reference, *, is_chosen: bool
) -> _Result | Sentence:
    function = compared_hash(sheet)
    unread = say(
        "No checksum for {name} could be read from this text. Paste only its {hash} hash."
    )
    unread = unread.format(name=_payload(sheet).name, hash=function.label)
    if reference.file and not reference.checksums:
        return unread
    if not reference.checksums:
        message = say("No checksum was found. Enter all {count} hex digits, or a list.")
        return message.format(count=2 * function.digest_bytes)
    candidates = _listed_for(sheet, reference.checksums)
    if not _comparable(sheet, candidates) and is_chosen:
        candidates = _single_checksum(sheet, reference) or candidates
    comparable = _comparable(sheet, candidates or reference.checksums)
    if not comparable:
        message = say("This checksum uses another algorithm, {found}. Ask for the {wanted}.")
        found = (candidates or reference.checksums)[0].algorithm
        return message.format(found=found, wanted=function.label)
    if not candidates:
        has_names = any(checksum.name for checksum in comparable)
        if not is_chosen:
            unread = say("These checksums name no file. Use a list with the files' names.")
        return _not_listed(sheet, comparable) if has_names else unread
    return _compare_checksums(sheet, comparable, reference)


def _compare_checksums(
    sheet: OperationRequest, checksums: Sequence[ListedChecksum], reference: _Reference
) -> _Result | Sentence:
    payload = _payload(sheet)
    checksum = checksums[0]
    matches = [_is_signed_hash(sheet, it.digest) for it in checksums]
    if any(matches) and not all(matches):
        message = say("The list has several checksums for {name}. Enter only the right line.")
        return message.format(name=payload.name)
    if sheet.signs_digest and checksum.digest == payload.sha256:
        return say(
            "This is the SHA-256 of the digest, not the digest that the key will sign. Enter"
            " the checksum of the original file."
        )
    facts: dict[str, Fact] = {"checksum": checksum.digest.hex()}
    if reference.file:
        facts["checksum_list"] = reference.file.path.name
    if checksum.name and not checksum.is_for(payload.name):
        facts["listed_name"] = checksum.name
    return _Result(all(matches), facts)


def _listed_for(
    sheet: OperationRequest, checksums: Sequence[ListedChecksum]
) -> list[ListedChecksum]:
    name = _payload(sheet).name
    if sheet.signs_digest:  # app.zip.digest stands for app.zip.
        original = name.rpartition(".")[0]
        if listed := [checksum for checksum in checksums if checksum.is_for(original)]:
            return listed
    return [checksum for checksum in checksums if checksum.is_for(name)]


def _single_checksum(sheet: OperationRequest, reference: _Reference) -> list[ListedChecksum]:
    """Return the reference's only checksum, unless it is clearly for another file.

    One entered line with the right hash counts under any name, which the result then shows.
    """
    checksums = _comparable(sheet, reference.checksums)
    if len(checksums) != 1:
        return []
    (checksum,) = checksums
    is_renamed = reference.file is None and _is_signed_hash(sheet, checksum.digest)
    return checksums if not checksum.name or sheet.signs_digest or is_renamed else []


def _comparable(
    sheet: OperationRequest, checksums: Sequence[ListedChecksum]
) -> list[ListedChecksum]:
    algorithm = compared_hash(sheet).label
    return [
        checksum
        for checksum in checksums
        if checksum.algorithm == algorithm or _is_signed_hash(sheet, checksum.digest)
    ]


def _not_listed(sheet: OperationRequest, checksums: Sequence[ListedChecksum]) -> Sentence:
    name = _payload(sheet).name
    for checksum in checksums:
        if checksum.name and _is_signed_hash(sheet, checksum.digest):
            message = say("{name} is not listed. Its checksum is listed for {other}.")
            return message.format(name=name, other=checksum.name)
    return say("{name} is not listed. Ask the author for its checksum.").format(name=name)


def _is_signed_hash(sheet: OperationRequest, digest: bytes) -> bool:
    """Return whether a hash is that of the data which the signature will cover."""
    if sheet.signs_digest:  # The payload is that hash, and the sheet has the payload's SHA-256.
        digest = hashlib.sha256(digest).digest()
    return digest == _payload(sheet).sha256
