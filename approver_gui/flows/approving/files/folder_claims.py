# SPDX-License-Identifier: Apache-2.0
"""Find the rejections and withdrawal notices in the folder of a request or token.

An approver can verify neither, so they only add warnings. They can arrive during a review, so
the folder is read again before signing. Those that were seen earlier come from the journal.
"""

import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path

from approver_gui.flows.approving.files.related_files import RelatedFiles
from approver_gui.flows.approving.seen_claims import SeenClaims
from approver_gui.flows.exchange.listing import FolderListing, list_folder
from approver_gui.flows.exchange.nearby_files import (
    MOST_FILES,
    MOST_NAMES,
    MOST_READ,
    NearbyFile,
    documents,
    ranked,
    related_files,
)
from approver_gui.flows.exchange.operation_names import labelled_id
from approver_gui.flows.exchange.withdrawals import withdrawn_digests
from approver_gui.flows.folder_timeout import SilentFolderError, time_limited, watching
from approver_gui.signing.token_file import MAX_FILE_BYTES, ServiceToken
from approver_gui.tokens.codec import is_altered, original_digests
from approver_gui.tokens.content import RejectionScope, rejection_scope
from approver_gui.tokens.documents import Document, statement_of, subject_of
from approver_gui.tokens.rejection import Rejection, RejectionFile
from approver_gui.tokens.request_file import ReviewRequest
from approver_gui.tokens.statements import meaning

_RECENT_S = 0.1
type _Documents = Sequence[tuple[Path, Document]]
type RecentStamps = dict[Path, tuple[float, int]]
"""For each folder, the monotonic time at which it was last listed, and its stamp."""


def scan_again(related: RelatedFiles, recent: RecentStamps | None = None) -> RelatedFiles:
    """Add the claims that have arrived since a file was opened.

    Returns the same object if there are none, or if the drive is gone or times out.
    Files that are signed in quick succession pass ``recent``, so that an unchanged folder is
    listed ten times a second instead of once for each file.
    """
    if not isinstance(related.token, ServiceToken | ReviewRequest):
        return related
    folder = related.path.parent
    now = time.monotonic()
    recent = {} if recent is None else recent
    listed_at, stamp = recent.get(folder, (now, None))
    if stamp == related.folder_stamp and now - listed_at < _RECENT_S:
        return related
    with suppress(SilentFolderError), watching():
        current = time_limited(folder, partial(_read_again, related))
        recent[folder] = now, current.folder_stamp
        return related if current == related else current
    return related


def with_remembered(
    related: RelatedFiles, claims: SeenClaims, scope: RejectionScope
) -> RelatedFiles:
    """Add the claims in the journal. Returns the same object if it has them all.

    An author's later approval is looked for in the file's folder and in the rejection's.
    """
    if not (related.is_withdrawn or claims.withdrawn.isdisjoint(related.all_digests)):
        related = replace(related, is_withdrawn=True)
    for claim in claims.rejections_of(scope, related.all_digests):
        if claim not in related.rejections:
            related = replace(related, rejections=(*related.rejections, claim))
            for path in (related.path, Path(claims.rejections[claim].text("file"))):
                with suppress(SilentFolderError), watching():
                    related = time_limited(path.parent, partial(_with_answers, related, path))
    return related


def _with_answers(related: RelatedFiles, path: Path) -> RelatedFiles:
    read = tuple(documents(related_files(path, most_bytes=MAX_FILE_BYTES)))
    same = _of_same_operation(related, map(bytes.fromhex, related.all_digests), read)
    return replace(related, answered=related.answered | _answered(related.rejections, same))


def _answered(claims: Iterable[Rejection], same: Sequence[Document]) -> set[Rejection]:
    tokens = [it for it in same if isinstance(it, ServiceToken) and not is_altered(it)]
    return {claim for claim in claims if _has_later_approval(claim, tokens)}


def _read_again(related: RelatedFiles) -> RelatedFiles:
    listing = list_folder(related.path.parent, MOST_NAMES)
    if _stamp(listing) == related.folder_stamp:
        return related
    files = ranked(listing, related.path, most_bytes=MAX_FILE_BYTES)
    return with_claims(related, listing, files, tuple(documents(files)))


def with_claims(
    related: RelatedFiles, listing: FolderListing, files: Sequence[NearbyFile], read: _Documents
) -> RelatedFiles:
    """Add a folder's claims to the known ones. ``read`` has the first ``files``, parsed."""
    own = {bytes.fromhex(digest) for digest in related.all_digests}
    if isinstance(related.token, ServiceToken):
        own.update(original_digests(related.token))
    named = [file for file in files[MOST_READ:] if file.is_named_like_rejection]
    read = (*read, *documents(named))
    rejections = related.rejections
    answered = related.answered
    if rejections or any(isinstance(file, RejectionFile) for _path, file in read):
        same = _of_same_operation(related, own, read)
        found = (file.rejection for file in same if isinstance(file, RejectionFile))
        rejections = tuple(dict.fromkeys((*rejections, *found)))
        answered |= _answered(rejections, same)
    withdrawn = withdrawn_digests(listing)
    return replace(
        related,
        rejections=rejections,
        answered=answered,
        is_withdrawn=related.is_withdrawn or any(digest.hex() in withdrawn for digest in own),
        folder_stamp=_stamp(listing),
    )


def _of_same_operation(
    related: RelatedFiles, own: Iterable[bytes], read: _Documents
) -> list[Document]:
    """Return the documents about any of an operation's requests and tokens.

    If a token has no sheet, or that has been removed, the ID in a file's name decides.
    """
    is_same = dict.fromkeys(own, True)
    if related.attached_sheet:
        scope = rejection_scope(related.attached_sheet.file.sheet)
        for statement in filter(None, (statement_of(file) for _path, file in read)):
            overlaps = scope.overlaps(rejection_scope(statement.sheet))
            is_same.setdefault(subject_of(statement), overlaps)
    label = labelled_id(related.path)
    return [
        file
        for path, file in read
        if is_same.get(subject_of(file), bool(label) and labelled_id(path) == label)
    ]


def _has_later_approval(claim: Rejection, tokens: Sequence[ServiceToken]) -> bool:
    """Return whether a rejection's author has approved a token that was issued after it.

    The author's clock may be slow, so the token must also be later than a rejected one.
    """
    issued = [(token, at) for token in tokens if (at := meaning(token).issued_at)]
    rejected = [at for token, at in issued if token.digest == claim.token]
    return any(
        approval.username.lower() == claim.username.lower()
        for token, at in issued
        if at >= claim.at and all(at > earlier for earlier in rejected)
        for approval in token.approvals
    )


def _stamp(listing: FolderListing) -> int:
    """Return a number that changes if a file is added or written to."""
    stamps = set[object](entry.name for entry in (*listing.files, *listing.links))
    for entry in listing.files[:MOST_FILES]:
        try:
            status = entry.stat()
        except OSError:  # It was removed after it was listed.
            continue
        stamps.add((entry.name, status.st_size, status.st_mtime_ns, status.st_ctime_ns))
    return hash(frozenset(stamps))
