# SPDX-License-Identifier: Apache-2.0
"""Find an operation's token, sheet and payload in a folder, given any one of them.

Files are matched only by digest: the sheet contains the digests of the token's approval data
and of the payload. File names only set the search order, because people rename files. The
folder may contain many unrelated files (a downloads folder, for example), so every search is
limited. A large payload is read in chunks, with progress reported after each chunk.
"""

import codecs
import hashlib
import os
from collections.abc import Generator, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import lru_cache, partial
from pathlib import Path

from approver_gui.errors import FileAccessError, TokenFileError
from approver_gui.filesystem import open_regular
from approver_gui.flows.approving.files.folder_claims import with_claims
from approver_gui.flows.approving.files.related_files import (
    AttachedSheet,
    RelatedFiles,
    TransactionPart,
    preview_for,
)
from approver_gui.flows.exchange.listing import FolderListing, list_folder
from approver_gui.flows.exchange.nearby_files import (
    MOST_FILES,
    MOST_NAMES,
    MOST_READ,
    MOST_READ_BYTES,
    MOST_READ_FOR_TRANSACTION,
    SHEET_ENDING,
    NearbyFile,
    documents,
    ranked,
    related_files,
)
from approver_gui.flows.exchange.operation_names import folder_id, labelled_id
from approver_gui.flows.exchange.withdrawals import is_notice_name
from approver_gui.flows.user_files import portable_file_name, read_file, read_in_pieces
from approver_gui.hashing import Hasher
from approver_gui.parsing.file_types import FileKind, identify_file
from approver_gui.parsing.text import ParseError, decode_text
from approver_gui.payloads.preview import HEAD_BYTES, MAX_DRAWN_BYTES, PayloadPreview
from approver_gui.signing.token_file import MAX_FILE_BYTES, ServiceToken
from approver_gui.text import Sentence, say
from approver_gui.tokens import operation_file, rejection
from approver_gui.tokens.codec import Token, is_altered, original_digests, parse
from approver_gui.tokens.content import rejection_scope
from approver_gui.tokens.documents import (
    Document,
    EnvelopeKind,
    envelope_kind,
    statement_of,
    subject_of,
)
from approver_gui.tokens.request_file import ReviewRequest
from approver_gui.tokens.sheet import (
    OperationRequest,
    PayloadFacts,
    SheetFile,
    SheetPayload,
)

_MIB = 1024 * 1024
HEAD_OF_KNOWN = 64 * 1024
_ENDINGS = (".pem", ".crt", ".cer", ".pub", ".key", ".sig", ".asc", ".sha256")


def _operations(
    files: Iterable[tuple[Path, Document]],
) -> Iterator[tuple[Path, SheetFile]]:
    """Yield the sheets, and the requests as sheets whose ``token`` field is empty."""
    return ((path, file) for path, document in files if (file := statement_of(document)))


# --- Detecting changed line endings and encodings ---

MAX_SAVED_BYTES = 4 * 1024 * 1024


def is_saved_again(untrusted: bytes, wanted: bytes) -> bool:
    """Return whether a text file is the expected one, saved in a different text format.

    The text is encoded as UTF-8 (with and without a byte order mark) and as UTF-16, with LF and
    CRLF line endings, and with and without a final newline. The result is True if any of these
    variants has the SHA-256 ``wanted``.
    """
    if len(untrusted) > MAX_SAVED_BYTES:
        return False
    lines = untrusted.replace(b"\r\n", b"\n").split(b"\n")  # in any 8-bit encoding
    if any(hashlib.sha256(end.join(lines)).digest() == wanted for end in (b"\n", b"\r\n")):
        return True
    try:
        text = decode_text(untrusted)
    except ParseError:
        return False
    marks = ((b"", "utf-8"), (codecs.BOM_UTF8, "utf-8"), (codecs.BOM_UTF16_LE, "utf-16-le"))
    saved = (
        mark + whole.replace("\n", end).encode(encoding, "surrogatepass")
        for end in ("\n", "\r\n")
        for whole in (text, text.rstrip("\n"), text.rstrip("\n") + "\n")
        for mark, encoding in marks
    )
    return any(hashlib.sha256(variant).digest() == wanted for variant in saved)


# --- Matching token, sheet and payload ---

MOST_HASHED, MOST_HASHED_BYTES = 8, 256 * 1024 * 1024
"""Limits on hashing files of the payload's size. The more generous limit applies.

Many small files are allowed because digests that are signed in a batch all have the same size.
"""
PIECE_BYTES = 256 * 1024  # larger chunks are slower: each needs a new allocation


@dataclass(frozen=True, slots=True)
class HashingProgress:
    """The progress of hashing a large payload."""

    name: str
    done: int
    size: int

    @property
    def percent(self) -> int:
        return 100 * self.done // max(self.size, 1)


type Reading = Generator[HashingProgress, None, RelatedFiles]


@dataclass(frozen=True, slots=True)
class HashedFile:
    """A file that has been hashed completely."""

    path: Path
    digest: bytes
    head: bytes = field(repr=False)


type _Meant = tuple[Path, Token, HashedFile | None]
"""A token's path and content, and the hashed payload if the user opened that instead."""


def find_related_files(path: Path) -> Reading:
    """Find the files that belong to a token, sheet or payload, yielding progress.

    Raises TokenFileError if the file is none of these, or if its token is not in the same
    folder.
    """
    token_path, token, hashed = yield from _find_token_for(path)
    if isinstance(token, ReviewRequest):
        return (yield from _with_request_payload(token_path, token, hashed))
    if not isinstance(token, ServiceToken):
        return RelatedFiles(token_path, token)
    digest = token.digest
    stem = token_path.stem
    sheet_names = tuple(f"{base}{SHEET_ENDING}" for base in (stem, stem.removesuffix(".token")))
    listing = list_folder(token_path.parent, MOST_NAMES)
    all_files = ranked(listing, token_path, *sheet_names)
    files = [file for file in all_files if file.size <= MAX_FILE_BYTES]
    nearby = tuple(documents(files))
    all_sheets = tuple(_operations(nearby))
    complete = partial(with_claims, listing=listing, files=files, read=nearby)
    if is_altered(token):
        return complete(_without_sheet(token_path, token, all_sheets))
    matching = [(where, file) for where, file in all_sheets if file.sheet.token == digest]
    own_payloads = [file.sheet.payload for _where, file in matching]
    others = [
        file.sheet
        for _where, file in all_sheets
        if file.sheet.token != digest and file.sheet.payload not in own_payloads
    ]
    known = {token_path.name, *(where.name for where, _file in all_sheets)}
    limits = tuple(_folder_limits(listing, all_files, sheet_names))
    if not matching:
        strays = _strays(all_files, others, known)
        # ``files`` lacks a sheet that is too large or beyond the folder's limits.
        candidates = (token_path.with_name(name) for name in sheet_names)
        misfit = next(filter(os.path.isfile, candidates), None)
        why = None
        if misfit is None:
            return complete(RelatedFiles(token_path, token, strays=strays, limits=limits))
        try:
            operation_file.parse_operation(read_file(misfit, MAX_FILE_BYTES))
        except (FileAccessError, TokenFileError) as error:
            why = error.detail
        return complete(RelatedFiles(token_path, token, None, misfit.name, why, strays, limits))
    where, combined, several = _combined(matching, path)
    sheet = combined.sheet
    payload, seen, preview = yield from _payload(listing, token_path, sheet, hashed)
    attached = AttachedSheet(where, combined, seen, payload, preview, several)
    if sheet.is_transaction:
        attached = _with_other_parts(attached, token, files)
        limits = tuple(
            _folder_limits(listing, all_files, sheet_names, MOST_READ_FOR_TRANSACTION)
        )
    if sheet.payload and payload is None:
        limits += tuple(_hashing_limit(token_path, sheet.payload))
    # This token's own payload is identified only by its digest, not by its size.
    strays = _strays(all_files, others, known | {payload.name} if payload else known)
    return complete(RelatedFiles(token_path, token, attached, strays=strays, limits=limits))


def _without_sheet(
    path: Path, token: ServiceToken, all_sheets: Iterable[tuple[Path, SheetFile]]
) -> RelatedFiles:
    """Return an altered token on its own, because no sheet describes what it would approve."""
    for where, file in all_sheets:
        if file.sheet.token in original_digests(token):
            message = say("The sheet {name} is not shown, because the token was altered.")
            limits = (message.format(name=where.name),)
            related = RelatedFiles(path, token, limits=limits, original_digest=file.sheet.token)
            return replace(related, original_scope=rejection_scope(file.sheet).digests)
    return RelatedFiles(path, token)


def rejected_operation(
    path: Path, digest: bytes, *, by_id: bool = True
) -> tuple[AttachedSheet, tuple[str, ...]] | None:
    """Search a file's folder for a rejected request or sheet. Returns None if there is none.

    The result includes the rejected digests in hex, one for each token of a transaction. If the
    sheet has been removed, ``by_id`` accepts another one with the ID in the name of ``path``.
    """
    listing = list_folder(path.parent, MOST_NAMES)
    files = [*_operations(documents(ranked(listing, path, most_bytes=MAX_FILE_BYTES)))]
    matches = [(where, file) for where, file in files if subject_of(file) == digest]
    issued = [file.sheet for _where, file in files if matches and file.sheet.is_transaction]
    if not matches and by_id and (label := labelled_id(path)):
        matches = [item for item in files if labelled_id(item[0]) == label]
    if not matches:
        return None
    where, file = matches[0]
    sheet = file.sheet
    attached = AttachedSheet(where, file, PayloadFacts.ABSENT)
    if sheet.payload and sheet.payload.size <= MAX_DRAWN_BYTES:  # It may determine the scope.
        payload, seen, preview = _finished(_payload(listing, where, sheet, None))
        attached = AttachedSheet(where, file, seen, payload, preview)
    parts = (it.token for it in issued if it.token and sheet.token and it.is_issued_with(sheet))
    return attached, tuple(it.hex() for it in dict.fromkeys((digest, *parts)))


def _combined(
    matching: Sequence[tuple[Path, SheetFile]], preferred: Path
) -> tuple[Path, SheetFile, int]:
    """Choose one of a token's sheets, and add the signatures from its copies.

    Returns its path, the sheet, and the number of different sheets.
    """
    where, first = next((item for item in matching if item[0] == preferred), matching[0])
    same = [file for _where, file in matching if file.body == first.body]
    combined = first.signed(*(signature for file in same for signature in file.signatures))
    if len(combined.signatures) > operation_file.MAX_SIGNATURES // 2:
        combined = first
    return where, combined, len({file.body for _where, file in matching})


def _with_other_parts(
    attached: AttachedSheet, own: ServiceToken, files: Sequence[NearbyFile]
) -> AttachedSheet:
    """Attach the tokens in the same folder that belong to the same transaction.

    If there are several tokens for the same part of the transaction, the one issued closest in
    time to ``own`` is used.
    """
    sheets_by_token: dict[bytes, list[tuple[Path, SheetFile]]] = {}
    tokens: dict[bytes, list[tuple[Path, ServiceToken]]] = {}
    for path, file in documents(files, MOST_READ_FOR_TRANSACTION):
        if isinstance(file, SheetFile):
            sheets_by_token.setdefault(file.sheet.token, []).append((path, file))
        elif isinstance(file, ServiceToken):
            for digest in original_digests(file):
                tokens.setdefault(digest, []).append((path, file))
    sheet = attached.file.sheet
    signers = _signers(own)
    own_sheets = sheets_by_token.pop(sheet.token, ())
    candidates = []
    for digest, copies in sheets_by_token.items():
        same = next((item for item in copies if item[1].sheet.is_issued_with(sheet)), None)
        if same is None or digest not in tokens:
            continue
        # Approvers may pass signed files on, so prefer copies that the same people have signed.
        intact = [item for item in tokens[digest] if not is_altered(item[1])]
        path, token = min(
            intact or tokens[digest],
            key=lambda item: (_signers(item[1]) != signers, len(item[1].approvals), item[0]),
        )
        candidates.append(TransactionPart(path, token, *_combined(copies, same[0])))
    parts: dict[int, TransactionPart] = {}
    spare = []
    for part in sorted(candidates, key=lambda it: abs(it.file.sheet.made_at - sheet.made_at)):
        number = part.file.sheet.part
        if number in parts or number == sheet.part or not 0 < number <= sheet.parts:
            spare.append(part)
        else:
            parts[number] = part
    return replace(
        attached,
        several=len({attached.file.body, *(file.body for _where, file in own_sheets)}),
        other_parts=tuple(parts[number] for number in sorted(parts)),
        spare_tokens=tuple(spare),
    )


def _signers(token: ServiceToken) -> set[str]:
    return {approval.username.lower() for approval in token.approvals}


def _with_request_payload(
    path: Path, request: ReviewRequest, hashed: HashedFile | None
) -> Reading:
    wanted = request.sheet.payload
    listing = list_folder(path.parent, MOST_NAMES)
    payload, seen, preview = yield from _payload(listing, path, request.sheet, hashed)
    limits = tuple(_hashing_limit(path, wanted)) if wanted and payload is None else ()
    attached = AttachedSheet(path, request.as_sheet, seen, payload, preview)
    namesake = path.with_name(portable_file_name(wanted.name)) if wanted else None
    strays: tuple[str, ...] = ()
    if wanted and namesake and namesake != payload and _size(namesake) is not None:
        with suppress(FileAccessError):  # It may be a second copy of the payload.
            is_copy = _size(namesake) == wanted.size and hashed is not None
            is_copy = is_copy and (yield from hash_file(namesake)).digest == wanted.sha256
            strays = () if is_copy else (namesake.name,)
    files = ranked(listing, path, most_bytes=rejection.MAX_FILE_BYTES)
    related = RelatedFiles(path, request, attached, strays=strays, limits=limits)
    return with_claims(related, listing, files, tuple(documents(files)))


def _folder_limits(
    listing: FolderListing,
    files: Sequence[NearbyFile],
    sheet_names: Sequence[str],
    most: int = MOST_READ,
) -> Iterator[Sentence]:
    """Yield a message for each search limit that caused files to be skipped."""
    if len(listing.files) + len(listing.links) > MOST_FILES:
        message = say(
            "The folder has more than {count} entries, and the rest were not searched. Move"
            " the request into a separate folder."
        )
        yield message.format(count=MOST_FILES)
    small_files = [file for file in files if file.size <= MAX_FILE_BYTES]
    size = sum(file.size for file in small_files[:most])
    if len(small_files) > most or size > MOST_READ_BYTES:
        message = say(
            "Some files in the folder were not examined when searching for this token's sheet"
            " (limit: {count} files or {size} MiB)."
        )
        yield message.format(count=most, size=MOST_READ_BYTES // _MIB)
    for name in (file.name for file in files if file.size > MAX_FILE_BYTES):
        if name in sheet_names or name.endswith(SHEET_ENDING):
            message = say(
                "{name} was not read because it exceeds the {size} MiB limit for sheets."
            )
            yield message.format(name=name, size=MAX_FILE_BYTES // _MIB)
            break


def _most_hashed(size: int) -> int:
    return max(MOST_HASHED, MOST_HASHED_BYTES // max(size, 1))


def _hashing_limit(token_path: Path, payload: SheetPayload) -> Iterator[Sentence]:
    """Yield a message if the payload search skipped some files of the right size."""
    most = _most_hashed(payload.size)
    count = sum(file.size == payload.size for file in related_files(token_path))
    if count > most:
        message = say(
            "{count} files have the same size as the payload, but only {most} of them were"
            " compared with it."
        )
        yield message.format(most=most, count=count)


def batch_of(attached: AttachedSheet) -> list[AttachedSheet]:
    """Return the other files that were requested together with one, without their payloads."""
    own = attached.file.sheet
    files = related_files(attached.path, most_bytes=MAX_FILE_BYTES)
    others = {}
    for path, file in _operations(documents(files, MOST_FILES)):
        sheet = file.sheet
        is_concurrent = sheet.made_at < own.valid_until and own.made_at < sheet.valid_until
        is_alike = sheet.key == own.key and sheet.requester.lower() == own.requester.lower()
        # An operation's folder has one batch, whose tokens may have been reissued.
        is_together = is_concurrent or folder_id(path.parent.name)
        if is_together and is_alike and sheet.payload not in (None, own.payload):
            others[file.body] = AttachedSheet(path, file, PayloadFacts.ABSENT)
    return [*others.values()]


def small_payloads(
    batch: Sequence[AttachedSheet], most_bytes: int
) -> Iterator[tuple[bytes, bytes]]:
    """Yield the SHA-256 and content of the payloads in a batch's folder, up to a given size."""
    payloads = [it.file.sheet.payload for it in batch if it.file.sheet.payload]
    sizes = {payload.size for payload in payloads}
    digests = {payload.sha256 for payload in payloads}
    for file in related_files(batch[0].path, most_bytes=most_bytes) if batch else ():
        if file.size in sizes:
            with suppress(FileAccessError):
                untrusted = read_file(file.path, most_bytes)
                if (digest := hashlib.sha256(untrusted).digest()) in digests:
                    yield digest, untrusted


def with_payload(
    related: RelatedFiles, path: Path, hashed: HashedFile | None = None
) -> Reading:
    """Attach the approver's own copy of the payload, yielding progress while it is read.

    A large file is not read again if it is already ``hashed``.

    Raises:
        TokenFileError: The sheet names no payload, or the file's size or SHA-256 differs.
        FileAccessError: The file cannot be read.
    """
    attached = related.attached_sheet
    expected = attached.file.sheet.payload if attached else None
    if attached is None or expected is None:
        raise TokenFileError(
            say("This request does not specify a payload"),
            say(
                "There is no sheet that specifies a payload, so {name} cannot be compared"
                " with one."
            ).format(name=path.name),
            say("Ask the coordinator for the sheet."),
        )
    size = _size(path) if path.is_file() else None
    if size is not None and size != expected.size:
        detail = say("{name} has {size} bytes, but the sheet names a payload of {count} bytes.")
        with suppress(FileAccessError):
            if is_saved_again(read_file(path, MAX_SAVED_BYTES), expected.sha256):
                detail = say(
                    "{name} has the same text as the payload, but different line endings or"
                    " another encoding."
                )
        raise _wrong_payload(detail.format(name=path.name, size=size, count=expected.size))
    preview = yield from _checked_preview(path, attached.file.sheet, expected, hashed)
    if preview is None:
        detail = say("The SHA-256 of {name} differs from the one in the sheet.")
        raise _wrong_payload(detail.format(name=path.name))
    completed = replace(
        attached,
        seen=PayloadFacts.SAME,
        payload=path,
        preview=preview,
        compared=None,
        is_own_copy=True,
    )
    strays = tuple(name for name in related.strays if related.path.with_name(name) != path)
    return replace(related, attached_sheet=completed, strays=strays)


def _wrong_payload(detail: Sentence) -> TokenFileError:
    return TokenFileError(
        say("This file is not the payload"),
        detail,
        say("Choose another file. If this is the one you expected, reject the request."),
    )


def collect_related_files(path: Path) -> RelatedFiles:
    """Like :func:`find_related_files`, but without reporting progress."""
    return _finished(find_related_files(path))


def _finished[T](steps: Generator[HashingProgress, None, T]) -> T:
    while True:
        try:
            next(steps)
        except StopIteration as end:
            result: T = end.value
            return result


def _find_token_for(path: Path) -> Generator[HashingProgress, None, _Meant]:
    """Return the token in a file, or the token that a sheet or payload belongs to."""
    size = _size(path)
    if size is not None and size > MAX_FILE_BYTES:
        match = yield from _token_of_payload(path, size)
        if match:
            return match
    untrusted = read_file(path, MAX_FILE_BYTES)
    kind = envelope_kind(untrusted)
    if kind in (EnvelopeKind.REQUEST, EnvelopeKind.POLICY_CHANGE):
        return path, parse(untrusted), None
    if kind:
        wanted = operation_file.parse_operation(untrusted).sheet.token
        if located := _token_with(path, wanted):
            return *located, None
        message = say("{name} is an operation sheet, but its token is not in the same folder.")
        raise TokenFileError(
            say("The token for this sheet is missing"),
            message.format(name=path.name),
            say(
                "Ask the coordinator for the token, and put it in the same folder as the sheet."
            ),
        )
    try:
        return path, parse(untrusted), None
    except TokenFileError as error:
        match = yield from _token_of_payload(path, len(untrusted))
        if match:
            return match
        if is_notice_name(path.name):
            raise TokenFileError(
                say("This is a withdrawal notice"),
                say("{name} says that the coordinator withdrew a request or token.").format(
                    name=path.name
                ),
                say("It needs no reply."),
            ) from error
        raise


def _token_of_payload(path: Path, size: int) -> Generator[HashingProgress, None, _Meant | None]:
    """Return the token, or else the request, that has this file as its payload, or None."""
    named = [
        (where, file)
        for where, file in _operations(
            documents(related_files(path, most_bytes=MAX_FILE_BYTES))
        )
        if file.sheet.payload and file.sheet.payload.size == size
    ]
    if not named:
        return None
    hashed = yield from hash_file(path)
    named.sort(key=lambda item: item[1].sheet.valid_until, reverse=True)
    named.sort(key=lambda item: (not item[1].sheet.token, len(item[1].signatures)))
    for where, file in named:
        sheet = file.sheet
        if sheet.payload and sheet.payload.sha256 == hashed.digest:
            if not sheet.token:
                return where, ReviewRequest(file.body, sheet, file.signatures), hashed
            if located := _token_with(where, sheet.token):
                return *located, hashed
    return None


def _token_with(sheet: Path, wanted: bytes) -> tuple[Path, Token] | None:
    """Search a sheet's folder for the token with this digest, or else for an altered copy."""
    likely_name = f"{sheet.name.removesuffix(SHEET_ENDING)}.json"
    altered = None
    for path, token in documents(related_files(sheet, likely_name, most_bytes=MAX_FILE_BYTES)):
        if isinstance(token, ServiceToken) and wanted in original_digests(token):
            if not is_altered(token):
                return path, token
            altered = altered or (path, token)
    return altered


def _payload(
    listing: FolderListing, token_path: Path, sheet: OperationRequest, hashed: HashedFile | None
) -> Generator[HashingProgress, None, tuple[Path | None, PayloadFacts, PayloadPreview | None]]:
    if (wanted := sheet.payload) is None:
        return None, PayloadFacts.NONE, None
    likely_names = (wanted.name, portable_file_name(wanted.name))
    files = ranked(listing, token_path, *likely_names, like=wanted.name)
    same_size = [file.path for file in files if file.size == wanted.size]
    if hashed and hashed.digest == wanted.sha256:
        same_size = [hashed.path]
    for path in same_size[: _most_hashed(wanted.size)]:
        with suppress(FileAccessError):
            preview = yield from _checked_preview(path, sheet, wanted, hashed)
            if preview:
                return path, PayloadFacts.SAME, preview
    named = next((file.path for file in files if file.name in likely_names), None)
    if named is None:
        return None, PayloadFacts.ABSENT, None
    with suppress(FileAccessError):
        if is_saved_again(read_file(named, MAX_SAVED_BYTES), wanted.sha256):
            return None, PayloadFacts.SAVED_AGAIN, None
    return None, PayloadFacts.OTHER, None


def _checked_preview(
    path: Path, sheet: OperationRequest, wanted: SheetPayload, hashed: HashedFile | None
) -> Generator[HashingProgress, None, PayloadPreview | None]:
    """Return a preview of a file if it matches the payload's digest, otherwise None.

    The preview is built from exactly the bytes that were hashed.
    """
    if wanted.size <= MAX_DRAWN_BYTES:
        data = read_file(path, wanted.size)
        is_same = (len(data), hashlib.sha256(data).digest()) == (wanted.size, wanted.sha256)
        return preview_for(sheet, data) if is_same else None
    if hashed is None or hashed.path != path:
        hashed = yield from hash_file(path)
    is_same = hashed.digest == wanted.sha256
    from approver_gui.payloads.readers import build_large_preview

    return build_large_preview(hashed.head[:HEAD_BYTES], wanted.size) if is_same else None


def hash_file(
    path: Path, algorithm: str = "sha256", *, head_bytes: int = HEAD_BYTES
) -> Generator[HashingProgress, None, HashedFile]:
    """Hash a file of any size and keep its first bytes. Raises FileAccessError."""
    digest = Hasher(algorithm)
    size = _size(path) or 0
    head = b""
    done = 0
    for piece in read_in_pieces(path, PIECE_BYTES):
        head += piece[: head_bytes - len(head)]
        digest.update(piece)
        done += len(piece)
        yield HashingProgress(path.name, done, max(size, done))
    return HashedFile(path, digest.digest(), head)


def _strays(
    files: Sequence[NearbyFile], others: Sequence[OperationRequest], known: set[str]
) -> tuple[str, ...]:
    """Return the names of the unrelated files in the token's folder.

    A file is unrelated if its type is not recognised and no sheet refers to it. The files
    named in ``known`` are already recognised, and are not read again.
    """
    payloads = [sheet.payload for sheet in others if sheet.payload]
    sizes = {payload.size for payload in payloads}
    strays = [
        file.name
        for file in files[:MOST_READ]
        if file.name not in known and file.size not in sizes and not _is_known(file)
    ]
    if not strays:
        return ()
    named = {name for it in payloads for name in (it.name, portable_file_name(it.name))}
    return tuple(name for name in strays if name not in named)


@lru_cache(maxsize=MOST_FILES)
def _is_known(file: NearbyFile) -> bool:
    try:
        with os.fdopen(open_regular(file.path, os.O_RDONLY), "rb") as stream:
            return is_exchange_file(file.name, stream.read(HEAD_OF_KNOWN))
    except OSError:
        return True


def is_exchange_file(name: str, head: bytes) -> bool:
    """Return whether a file is a ceremony file, key, certificate or signature."""
    if name.lower().endswith(_ENDINGS) or is_notice_name(name):
        return True
    known = identify_file(head)
    if known and known.kind is not FileKind.REQUEST:
        return True
    return envelope_kind(head) is not None


def _size(path: Path) -> int | None:
    try:
        return path.stat().st_size
    except OSError:
        return None
