# SPDX-License-Identifier: Apache-2.0
"""Compare a payload with a hash, a checksum list or the approver's own copy.

The window and ``sign --checksum`` both use this module, through ``ApproveFlow``. The results
are recorded in the journal, from which ``checksums`` derives their effect.
"""

import hashlib
import re
from collections.abc import Generator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.checksums import compared_hash, deciding_comparison
from approver_gui.flows.approving.folder_search import (
    HashedFile,
    HashingProgress,
    batch_of,
    hash_file,
    is_saved_again,
    with_payload,
)
from approver_gui.flows.approving.record import records_of
from approver_gui.flows.approving.reviews import scope_of
from approver_gui.flows.approving.sheet import AttachedSheet, RelatedFiles
from approver_gui.flows.exchange.operation_names import folder_id
from approver_gui.flows.folder_timeout import time_limited, time_limited_steps
from approver_gui.incoming.checksum_lists import MAX_LIST_BYTES, ListedChecksum, parse_checksums
from approver_gui.incoming.text import ParseError, decode_text
from approver_gui.journal import Act, Fact, Journal
from approver_gui.payloads.certificates.signed_data import shows_message_digest
from approver_gui.payloads.history.release_files import is_checksum_list_name
from approver_gui.text import Sentence, say
from approver_gui.tokens.content import content_facts
from approver_gui.tokens.mechanisms import Hash
from approver_gui.tokens.sheet import OperationRequest, PayloadFacts, SheetPayload

_DOWNLOAD_MARKS = re.compile(r" ?\(\d+\)|\.txt$")  # Browsers add these to a file's name.
_LIST_SUFFIXES = ("", ".txt", ".md", ".html", ".csv", ".json", ".xml", ".yml", ".yaml", ".asc")
_NOT_COPY_SUFFIXES = (".sfv", ".md5", ".asc", ".sig", ".minisig")


@dataclass(frozen=True, slots=True)
class _Reference:
    """The text or file that the approver supplied."""

    checksums: tuple[ListedChecksum, ...]
    data: bytes = field(repr=False)  # only the start of a large file
    file: HashedFile | None = None  # None for entered text
    is_from_sender: bool = False


@dataclass(frozen=True, slots=True)
class _Result:
    """A match or a mismatch."""

    is_match: bool
    facts: dict[str, Fact]  # for the journal: the checksum and its origin


def compare_checksum(
    related: RelatedFiles, source: str | Path, journal: Journal
) -> Generator[HashingProgress, None, tuple[RelatedFiles, Sentence | None]]:
    """Compare a payload with entered text or a file, and record a match or a mismatch.

    A list is also compared with the other files of the batch. Returns the operation's files,
    including a matching copy of a missing payload, and the reason if there is no result.

    Raises:
        RefusedError: The operation has no payload.
        FileAccessError: The file cannot be read.
        JournalError: The result cannot be recorded.
    """
    attached = related.enclosed
    if attached is None or attached.file.sheet.payload is None:
        raise _no_payload_error()
    if isinstance(source, Path):
        reference = yield from time_limited_steps(source.parent, _read(source, attached))
    else:
        data = source.encode(errors="replace")
        reference = _Reference(_parse(data), data)
    result = _compare(attached.file.sheet, reference, is_chosen=True)
    if isinstance(result, Sentence):
        result = _contradicted_line(attached, reference) or result
    if isinstance(result, _Result) and _is_message_digest(attached, result):
        result = say(
            "This checksum equals the message digest that is shown. It does not cover the"
            " other signed attributes, so read them too."
        )
    if isinstance(result, _Result):
        _record(journal, attached, result)
    if reference.checksums:
        _compare_batch(attached, reference, journal)
    if reference.file and _is_missing_payload(reference.file, attached):
        path = reference.file.path
        steps = with_payload(related, path, reference.file)
        related = yield from time_limited_steps(path.parent, steps)
    return related, result if isinstance(result, Sentence) else None


def _compare_batch(attached: AttachedSheet, reference: _Reference, journal: Journal) -> None:
    for other in time_limited(attached.path.parent, lambda: batch_of(attached)):
        if _is_compared_namesake(other, attached, journal):
            continue
        result = _compare(other.file.sheet, reference, is_chosen=False)
        if isinstance(result, _Result):
            _record(journal, other, result)


def _is_compared_namesake(
    other: AttachedSheet, chosen: AttachedSheet, journal: Journal
) -> bool:
    """Return whether a file of the same name, such as another platform's, has its result."""
    is_namesake = _payload(other.file.sheet).name == _payload(chosen.file.sheet).name
    return is_namesake and deciding_comparison(other, records_of(journal)) is not None


def _contradicted_line(attached: AttachedSheet, reference: _Reference) -> _Result | None:
    """Return a mismatch if the payload is a list that gives a file another checksum."""
    known: dict[tuple[str, str], set[bytes]] = {}
    for checksum in reference.checksums:
        if checksum.name:
            known.setdefault((checksum.name, checksum.algorithm), set()).add(checksum.digest)
    if not known or attached.picture is None:
        return None
    for signed in _parse(attached.picture.raw, _payload(attached.file.sheet).name):
        digests = known.get((signed.name, signed.algorithm))
        if digests and signed.digest not in digests:
            facts: dict[str, Fact] = {
                "checksum": min(digests).hex(),
                "listed_name": signed.name,
            }
            if reference.file:
                facts["checksum_list"] = reference.file.path.name
            return _Result(is_match=False, facts=facts)
    return None


def _is_message_digest(attached: AttachedSheet, result: _Result) -> bool:
    """Return whether a checksum is that of the document which CMS attributes stand for."""
    preview = attached.picture
    if result.is_match or preview is None or preview.traits.kind != "cms":
        return False
    return shows_message_digest(preview, bytes.fromhex(str(result.facts["checksum"])))


def _record(journal: Journal, attached: AttachedSheet, result: _Result) -> None:
    """Record a result, unless the same one already applies."""
    sheet = attached.file.sheet
    act = Act.CHECKSUM_MATCHED if result.is_match else Act.CHECKSUM_MISMATCHED
    facts = {**content_facts(sheet), "payload_name": _payload(sheet).name, **result.facts}
    if sheet.token:
        facts["token"] = sheet.token.hex()
    digests = tuple(sorted(scope_of(attached).digests))
    with journal.deciding():
        earlier = deciding_comparison(attached, records_of(journal))
        if not (earlier and earlier.act == act and earlier.holds(facts)):
            journal.record(act, **facts, signing_digests=digests)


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


def _read(path: Path, attached: AttachedSheet) -> Generator[HashingProgress, None, _Reference]:
    function = compared_hash(attached.file.sheet)
    algorithm = "sha256" if function is Hash.SHAKE256 else function.value
    file = yield from hash_file(path, algorithm, head_bytes=MAX_LIST_BYTES + 1)
    checksums = _parse(file.head, path.name)
    return _Reference(checksums, file.head, file, _is_from_sender(path, attached))


def _parse(untrusted: bytes, list_name: str = "") -> tuple[ListedChecksum, ...]:
    """Return the checksums in a text. Binary data and a text that is too long have none."""
    if len(untrusted) > MAX_LIST_BYTES:
        return ()
    try:
        text = decode_text(untrusted)
    except ParseError:
        text = "" if b"\0" in untrusted else untrusted.decode("cp1252", errors="replace")
    return parse_checksums(text, list_name)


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
    sheet: OperationRequest, reference: _Reference, *, is_chosen: bool
) -> _Result | Sentence:
    """Return the result, or the reason why there is none.

    ``is_chosen`` is False for the other files of a batch, to which only their own lines apply.
    """
    result: _Result | Sentence
    if _has_same_content(sheet, reference):
        result = _copy_result(reference, is_match=True)
    elif reference.file and _is_copy(sheet, reference, reference.file, is_chosen=is_chosen):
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
    sheet: OperationRequest, reference: _Reference, file: HashedFile, *, is_chosen: bool
) -> bool:
    """Return whether a file is meant as a copy. A document can contain hashes too."""
    if _is_signed_hash(sheet, file.digest):
        return True
    name = _payload(sheet).name
    path = file.path
    is_same_name = _DOWNLOAD_MARKS.sub("", path.name) == _DOWNLOAD_MARKS.sub("", name)
    is_list_name = is_checksum_list_name(path.name)
    is_same_type = path.suffix == Path(name).suffix and path.suffix not in _LIST_SUFFIXES
    if not reference.checksums:
        is_unread_list = is_list_name and b"\0" not in reference.data
        is_other = is_unread_list or path.suffix in _NOT_COPY_SUFFIXES
        return bool(reference.data) and (is_same_name or is_same_type or not is_other)
    if sheet.signs_digest:
        return False
    if path.name == name:
        return True
    if _listed_for(sheet, reference.checksums) or _single_checksum(sheet, reference):
        return False
    return is_same_name or (is_chosen and is_same_type and not is_list_name)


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
    if not reference.checksums:
        message = say("No checksum was found. Enter all {count} hex digits, or a list.")
        return message.put(count=2 * function.digest_bytes)
    candidates = _listed_for(sheet, reference.checksums)
    if not _comparable(sheet, candidates) and is_chosen:
        candidates = _single_checksum(sheet, reference) or candidates
    comparable = _comparable(sheet, candidates or reference.checksums)
    if not comparable:
        message = say("This checksum uses another algorithm, {found}. Ask for the {wanted}.")
        found = (candidates or reference.checksums)[0].algorithm
        return message.put(found=found, wanted=function.words)
    if not candidates:
        return _not_listed(sheet, comparable)
    return _compare_checksums(sheet, comparable, reference)


def _compare_checksums(
    sheet: OperationRequest, checksums: Sequence[ListedChecksum], reference: _Reference
) -> _Result | Sentence:
    payload = _payload(sheet)
    checksum = checksums[0]
    matches = [_is_signed_hash(sheet, it.digest) for it in checksums]
    if any(matches) and not all(matches):
        message = say("The list has several checksums for {name}. Enter only the right line.")
        return message.put(name=payload.name)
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
    algorithm = compared_hash(sheet).words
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
            return message.put(name=name, other=checksum.name)
    return say("{name} is not listed. Ask the author for its checksum.").put(name=name)


def _is_signed_hash(sheet: OperationRequest, digest: bytes) -> bool:
    """Return whether a hash is that of the data which the signature will cover."""
    if sheet.signs_digest:  # The payload is that hash, and the sheet has the payload's SHA-256.
        digest = hashlib.sha256(digest).digest()
    return digest == _payload(sheet).sha256
