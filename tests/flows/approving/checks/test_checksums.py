# SPDX-License-Identifier: Apache-2.0
"""Tests for comparing a payload with a hash, a checksum list or the approver's own copy."""

import hashlib
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.approving.checks.checksums import ChecksumOrigin, ChecksumOutcome
from approver_gui.flows.approving.checks.preconditions import UnseenConsent, is_content_unseen
from approver_gui.flows.approving.files.related_files import preview_for
from approver_gui.journal import JournalEvent
from approver_gui.payloads.formats import Purpose
from approver_gui.payloads.preview import MAX_DRAWN_BYTES, Coverage
from approver_gui.tokens.sheet import SheetKey, SheetPayload
from tests.flows.approving.checksums import (
    ARCHIVE,
    ARCHIVE_DIGEST,
    ARCHIVE_NAME,
    RIGHT_CHECKSUM,
    WRONG_CHECKSUM,
)
from tests.flows.approving.operation import (
    ECDSA_ARGUMENTS,
    a_sheet,
    key_token,
    without_sheet,
    write_token,
)
from tests.flows.approving.profile_steps import set_profile
from tests.flows.approving.reviews import (
    flagged_checks,
    marks_of,
    new_drive_folder,
    open_without_payload,
    sheet_for,
)
from tests.flows.harness import USER1
from tests.keys.stand_ins import secret
from tests.payloads.real_life import ATTRIBUTES

MATCH = ChecksumOutcome.MATCH
MISMATCH = ChecksumOutcome.MISMATCH
INCONCLUSIVE = ChecksumOutcome.INCONCLUSIVE
NOT_COMPARED = ChecksumOutcome.NOT_COMPARED


def payload_of(data, name=ARCHIVE_NAME):
    return SheetPayload(name, len(data), hashlib.sha256(data).digest())


def receive(approver, data=ARCHIVE, name=ARCHIVE_NAME, *, is_sent=True, folder=None, **changes):
    approver.clock.move(seconds=1)
    token = key_token(issued_at=approver.clock())
    changes = {"payload": payload_of(data, name), **changes}
    sheet = sheet_for(approver, token, data, timedelta(minutes=10), changes)
    path = write_token(
        folder or new_drive_folder(approver), token, sheet, data if is_sent else None, name
    )
    return approver.restart().open(path)


def as_digest(function="sha256", mechanism="rsa-pkcs"):
    return (
        ("mechanism", mechanism),
        ("hash", function),
        ("sent_as", "digest"),
        ECDSA_ARGUMENTS[3],
    )


def compare(approver, opened, source, origin=None):
    return list(approver.flow.comparing_checksum(opened, source, origin))[-1]


def own_file(approver, name, data):
    path = approver.folder / name
    path.write_bytes(data)
    return path


def comparisons(approver):
    return [event for event in approver.event_names() if event.startswith("checksum")]


@pytest.mark.parametrize(
    "form",
    [
        "{hex}",
        " 0x{upper}\n",
        "{groups}",
        "{colons}",
        "sha256:{hex}",
        "The SHA-256 is {hex}, see example.org",
        "{hex}  -",
        "{hex}  (SHA-256)",
        "{hex}  {name} (12 MB)",
        "{zero}\tb.zip\t1 MB\n{hex}\t{name}\t12 MB",
        "{zero} b.zip\n{hex} {name}",
        "b.zip: {zero}\n{name}: {hex}",
        "SHA2-256(stdin)= {hex}",
        "SHA256 hash of {name}:\r\n{hex}\r\nCertUtil: -hashfile command completed.",
        "{zero}  old {name}\n{hex}  {name}\n{zero}  {name}.asc\n",
        "{zero} *b.zip\r\n{hex} *./dist/{name}\r\n",
        "SHA256 (b.zip) = {zero}\nSHA3-256 ({name}) = {zero}\nSHA256 ({name}) = {hex}",
        "SHA256  {zero}  C:\\b.zip\nSHA256  {upper}  C:\\dist\\{name}",
        "| my{name} | {zero} |\n| {name} | {hex} |\n| {name}.asc | {zero} |",
        " {zero} 12 b.zip\n {hex}  260 {name}",
    ],
)
def test_usual_forms_match_only_with_the_right_hash(approver, form):
    opened = receive(approver)
    for digits, expected in ((WRONG_CHECKSUM, MISMATCH), (RIGHT_CHECKSUM, MATCH)):
        raw = bytes.fromhex(digits)
        spellings = {"upper": digits.upper(), "groups": raw.hex(" ", 2), "colons": raw.hex(":")}
        text = form.format(hex=digits, name=ARCHIVE_NAME, zero="0" * 64, **spellings)
        assert compare(approver, opened, text).outcome is expected


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_list_is_read_in_any_usual_encoding(approver, encoding):
    text = f"{WRONG_CHECKSUM}  b.zip\r\n{RIGHT_CHECKSUM}  b\u00fcro.zip\r\n"
    path = own_file(approver, "SHA256SUMS", text.encode(encoding))
    result = compare(approver, receive(approver, name="b\u00fcro.zip"), path)
    assert str(result.message) == "Matches the checksum in SHA256SUMS."


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("", "all 64 hex digits"),
        (RIGHT_CHECKSUM[:-1], "all 64 hex digits"),
        ("ab" * 16, "MD5"),
        (f"{'ab' * 64}  {ARCHIVE_NAME}\n{WRONG_CHECKSUM}  b.zip", "SHA-512"),
        (f"BLAKE2s-256 ({ARCHIVE_NAME}) = {WRONG_CHECKSUM}", "BLAKE2S"),
        (f"sha3-256: {WRONG_CHECKSUM}", "SHA3-256"),
        (f"{WRONG_CHECKSUM}  b.zip", "not listed"),
        (f"{WRONG_CHECKSUM} b.zip", "not listed"),
        (f"{WRONG_CHECKSUM}\u00a0 b.zip", "not listed"),
        (f"b.zip: {WRONG_CHECKSUM}", "not listed"),
        (f"{RIGHT_CHECKSUM}  debug.zip\n{WRONG_CHECKSUM}  b.zip", "listed for debug.zip"),
        (
            f"{RIGHT_CHECKSUM}  arm/{ARCHIVE_NAME}\n{WRONG_CHECKSUM}  x86/{ARCHIVE_NAME}",
            "several checksums",
        ),
    ],
)
def test_inconclusive_input_is_explained_and_does_not_end_a_mismatch(approver, text, reason):
    opened = compare(approver, receive(approver), WRONG_CHECKSUM).opened
    result = compare(approver, opened, text)
    assert result.outcome is INCONCLUSIVE
    assert reason in str(result.message)
    assert marks_of(result.opened, "S15") == ["stop"]
    assert comparisons(approver) == [JournalEvent.CHECKSUM_MISMATCHED]


def test_one_line_for_another_name_matches_only_if_it_is_entered(approver):
    opened = receive(approver)
    line = f"{RIGHT_CHECKSUM}  build.zip"
    assert (
        compare(approver, opened, own_file(approver, "a", line.encode())).outcome
        is INCONCLUSIVE
    )
    assert str(compare(approver, opened, line).message).endswith("entered for build.zip.")


def test_mismatch_stops_until_a_later_match(approver):
    opened = receive(approver)
    compare(approver, opened, RIGHT_CHECKSUM)
    compare(approver, opened, WRONG_CHECKSUM)
    with pytest.raises(RefusedError):
        approver.approve(opened, replace(USER1, acknowledgement="seems fine"))
    reopened = approver.restart().open(opened.path)
    assert marks_of(reopened, "S15") == ["stop"]
    matched = compare(approver, reopened, RIGHT_CHECKSUM).opened
    approver.flow.approve(
        matched, USER1, secret(), keep_unlocked=False, unseen=UnseenConsent.WITHHELD
    )
    assert comparisons(approver)[1:] == [
        JournalEvent.CHECKSUM_MISMATCHED,
        JournalEvent.CHECKSUM_MATCHED,
    ]
    (decision,) = approver.journal.find(JournalEvent.APPROVAL_DECIDED)
    assert "S15 good" in decision.texts("findings")
    assert decision.facts["content_shown"] is False


@pytest.mark.parametrize(
    "changes",
    [
        {"name": "app-2.0.zip"},
        {"key": SheetKey("0x220d", "renamed")},
        {"data": ARCHIVE_DIGEST, "arguments": as_digest()},
    ],
)
@pytest.mark.parametrize(
    ("text", "expected"), [(WRONG_CHECKSUM, MISMATCH), (RIGHT_CHECKSUM, NOT_COMPARED)]
)
def test_only_a_mismatch_applies_to_a_changed_request(approver, changes, text, expected):
    compare(approver, receive(approver), text)
    assert receive(approver, **changes).checksum.outcome is expected


def test_match_replaces_only_the_findings_about_the_missing_file(approver):
    approver.approve(receive(approver, ARCHIVE + b"0", "app-0.9.zip"))
    set_profile(approver, purpose=Purpose.PAYMENTS)
    opened = receive(approver, is_sent=False)
    assert flagged_checks(opened) == {"S10", "S13", "X14"}
    assert is_content_unseen(opened)
    matched = compare(approver, opened, RIGHT_CHECKSUM).opened
    assert flagged_checks(matched) == {"S10"}
    assert not is_content_unseen(matched)
    assert "only stated" in str(matched.checksum.label)


@pytest.mark.parametrize("is_sent", [True, False])
def test_match_keeps_the_warning_about_a_payload_of_32_bytes(approver, is_sent):
    opened = receive(approver, ARCHIVE_DIGEST, is_sent=is_sent)
    result = compare(approver, opened, hashlib.sha256(ARCHIVE_DIGEST).hexdigest())
    assert result.outcome is MATCH
    assert "X14" in flagged_checks(result.opened)


def test_match_does_not_count_if_the_supplied_file_differs(approver):
    opened = receive(approver, b"swapped", payload=payload_of(ARCHIVE))
    result = compare(approver, opened, RIGHT_CHECKSUM)
    assert result.outcome is INCONCLUSIVE
    assert is_content_unseen(result.opened)


def test_match_in_a_review_applies_to_its_token(approver):
    request = open_without_payload(approver, payload=payload_of(ARCHIVE))
    approver.approve(compare(approver, request, RIGHT_CHECKSUM).opened)
    opened = receive(approver, is_sent=False)
    assert opened.is_confirmation
    assert not compare(approver, opened, WRONG_CHECKSUM).opened.is_confirmation


@pytest.mark.parametrize("size", [0, MAX_DRAWN_BYTES])
def test_matching_copy_supplies_a_missing_payload(approver, size):
    data = ARCHIVE + bytes(size)
    opened = receive(approver, data, is_sent=False)
    assert compare(approver, opened, own_file(approver, "a", data + b"!")).outcome is MISMATCH
    result = compare(approver, opened, own_file(approver, "b", data))
    assert str(result.message) == "Matches your copy b."
    assert "computed on this computer" in str(result.opened.checksum.label)


def test_cancelled_comparison_records_nothing(approver):
    steps = approver.flow.comparing_checksum(receive(approver), own_file(approver, "a", b"\0"))
    next(steps)
    steps.close()
    assert comparisons(approver) == []


@pytest.mark.parametrize(
    "name",
    [ARCHIVE_NAME, "SHA256SUMS", "author/SHA256SUMS", "../key-usage-app-0123abcd/SHA256SUMS"],
)
def test_file_from_the_sender_proves_nothing(approver, name):
    opened = receive(approver)
    path = opened.path.parent / name
    if not path.exists():
        path.parent.mkdir(exist_ok=True)
        path.write_text(f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n")
    assert "proves nothing" in str(compare(approver, opened, path).message)
    assert comparisons(approver) == []


def test_list_next_to_the_token_can_still_show_a_mismatch(approver):
    opened = receive(approver)
    path = opened.path.with_name("SHA256SUMS")
    path.write_text(f"{WRONG_CHECKSUM}  {ARCHIVE_NAME}\n")
    assert compare(approver, opened, path).outcome is MISMATCH


@pytest.mark.parametrize("is_file", [True, False])
def test_one_list_serves_the_whole_batch_and_is_recorded_once(approver, is_file):
    text = f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n{WRONG_CHECKSUM}  swapped.zip\n"
    files = {
        "new.zip": b"\0",
        "swapped.zip": ARCHIVE,
        ARCHIVE_NAME: ARCHIVE,
        "SUMS": text.encode(),
    }
    folder = new_drive_folder(approver)
    batch = [receive(approver, data, name, folder=folder) for name, data in files.items()]
    source = own_file(approver, "SUMS", text.encode()) if is_file else text.strip()
    compare(approver, batch[0], source)
    outcomes = [approver.flow.refresh(opened).checksum.outcome for opened in batch]
    assert outcomes == [NOT_COMPARED, MISMATCH, MATCH, MATCH]
    compare(approver, batch[1], source)
    assert len(comparisons(approver)) == 3


def test_single_hash_does_not_apply_to_the_rest_of_the_batch(approver):
    folder = new_drive_folder(approver)
    other = receive(approver, b"\0", "b.zip", folder=folder)
    compare(approver, receive(approver, folder=folder), RIGHT_CHECKSUM)
    assert approver.flow.refresh(other).checksum.outcome is NOT_COMPARED


def test_changed_list_does_not_match_the_pasted_one(approver):
    opened = receive(
        approver,
        f"{WRONG_CHECKSUM}  {ARCHIVE_NAME}\n{WRONG_CHECKSUM}  b.zip\n".encode(),
        "SUMS",
    )
    assert compare(approver, opened, f"{WRONG_CHECKSUM}  b.zip").outcome is INCONCLUSIVE
    assert (
        compare(
            approver, opened, f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n{WRONG_CHECKSUM}  b.zip"
        ).outcome
        is MISMATCH
    )


def test_warning_about_a_large_file_names_the_checksum_as_the_way_out(approver):
    approver.approve(receive(approver, ARCHIVE + b"0", "app-0.9.zip"))
    large = SheetPayload(ARCHIVE_NAME, MAX_DRAWN_BYTES + 1, ARCHIVE_DIGEST)
    findings = receive(approver, is_sent=False, payload=large).findings
    (warning,) = (finding for finding in findings if finding.check_id == "S13")
    assert "the author's checksum" in str(warning.words)


def test_changed_list_does_not_match_its_copy(approver):
    opened = receive(approver, f"{WRONG_CHECKSUM}  {ARCHIVE_NAME}\n".encode(), "SUMS")
    copy = own_file(approver, "SUMS", f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n".encode())
    assert compare(approver, opened, copy).outcome is MISMATCH


@pytest.mark.parametrize("is_sent", [True, False])
@pytest.mark.parametrize("function", ["sha256", "sha384", "sha512"])
def test_digest_is_compared_as_itself(approver, function, is_sent):
    digest = hashlib.new(function, ARCHIVE).digest()
    other = bytes(len(digest)).hex()
    arguments = as_digest(function)
    opened = receive(
        approver, digest, f"{ARCHIVE_NAME}.digest", is_sent=is_sent, arguments=arguments
    )
    assert (opened.checksum.digest == digest) == is_sent
    assert compare(approver, opened, hashlib.sha256(digest).hexdigest()).outcome is INCONCLUSIVE
    for source in (
        digest.hex(),
        f"{other}  b.zip\n{digest.hex()}  {ARCHIVE_NAME}",
        own_file(approver, ARCHIVE_NAME, ARCHIVE),
        own_file(approver, "digest", digest),
    ):
        assert compare(approver, opened, other).outcome is MISMATCH
        result = compare(approver, opened, source)
        assert result.outcome is MATCH
        assert flagged_checks(result.opened) == {"S5"}


@pytest.mark.parametrize(
    ("name", "copy_name"),
    [("SHA256SUMS", "SHA256SUMS.txt"), ("SUMS", "SUMS (1)"), ("install.sh", "mine.sh")],
)
def test_renamed_copy_that_contains_hashes_is_still_a_copy(approver, name, copy_name):
    original = f"# commit {'ab' * 20}\n{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n".encode()
    opened = receive(approver, original + b"changed\n", name)
    copy = own_file(approver, copy_name, original)
    assert compare(approver, opened, copy).outcome is MISMATCH


@pytest.mark.parametrize(
    ("name", "text"),
    [
        (f"{ARCHIVE_NAME}.sha256", RIGHT_CHECKSUM[:60]),
        ("app.sfv", f"{ARCHIVE_NAME} 1234ABCD"),
        (f"{ARCHIVE_NAME}.asc", "-----BEGIN PGP SIGNATURE-----"),
        ("SHA256SUMS", f"{RIGHT_CHECKSUM} debug.zip"),
    ],
)
def test_list_without_a_usable_line_gives_no_result(approver, name, text):
    path = own_file(approver, name, text.encode())
    assert compare(approver, receive(approver), path).outcome is INCONCLUSIVE


def test_files_of_one_name_in_a_batch_can_each_match_their_line(approver):
    folder = new_drive_folder(approver)
    first = receive(approver, is_sent=False, folder=folder)
    for path in list(folder.iterdir()):
        path.rename(path.with_name(f"arm-{path.name}"))
    second = receive(approver, b"other", is_sent=False, folder=folder)
    compare(approver, first, f"{RIGHT_CHECKSUM}  arm/{ARCHIVE_NAME}")
    assert compare(approver, second, f"{WRONG_CHECKSUM}  x86/{ARCHIVE_NAME}").outcome is MATCH
    assert approver.flow.refresh(first).checksum.outcome is MATCH


def test_checksum_of_the_document_behind_cms_attributes_is_not_a_mismatch(approver):
    opened = receive(approver, ATTRIBUTES, "attributes.der")
    digest = ATTRIBUTES.partition(b"\x31\x22\x04\x20")[2][:32]
    assert "equals the message digest" in str(compare(approver, opened, digest.hex()).message)
    assert comparisons(approver) == []
    assert compare(approver, opened, WRONG_CHECKSUM).outcome is MISMATCH


def test_ml_dsa_digest_is_not_compared_with_a_copy_or_its_sha512(approver):
    opened = receive(approver, bytes(64), arguments=as_digest("shake256", "ml-dsa"))
    for source in ("ab" * 64, own_file(approver, ARCHIVE_NAME, ARCHIVE)):
        assert compare(approver, opened, source).outcome is INCONCLUSIVE
    assert compare(approver, opened, "00" * 64).outcome is MATCH


def test_digest_is_shown_in_hex_whatever_its_first_bytes():
    sheet = a_sheet(key_token(), arguments=as_digest())
    for start in (b"\x1f\x8b", b"\xff\xfe", b"%PDF-", *(bytes([n]) for n in range(256))):
        digest = start.ljust(32, b"a")
        preview = preview_for(sheet, digest)
        assert bytes.fromhex(preview.parts[0].text) == digest
        assert (preview.coverage, preview.raw_text, preview.doubts) == (Coverage.NONE, None, ())


def test_mismatch_also_stops_the_token_without_its_sheet(approver):
    path = compare(approver, receive(approver), WRONG_CHECKSUM).opened.path
    path.with_name(f"{ARCHIVE_NAME}.sheet.json").unlink()
    assert marks_of(approver.restart().open(path), "S15") == ["stop"]
    compare(approver, receive(approver), RIGHT_CHECKSUM)
    assert marks_of(approver.restart().open(path), "S15") == []


def test_bare_token_cannot_be_compared(approver):
    with pytest.raises(RefusedError, match="no sheet"):
        compare(approver, without_sheet().opened(approver), RIGHT_CHECKSUM)


def test_list_on_the_operations_drive_matches_but_ends_no_mismatch(approver):
    folder = approver.drive / "key-usage-app-0123abcd"
    folder.mkdir()
    opened = receive(approver, folder=folder)
    other = receive(approver, b"other", "b.zip", folder=folder)
    path = approver.drive / "SHA256SUMS"
    path.write_text(f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n{WRONG_CHECKSUM}  b.zip\n")
    compare(approver, opened, WRONG_CHECKSUM)
    result = compare(approver, other, path)
    assert (result.outcome, result.is_unconfirmed) == (MATCH, True)
    result = compare(approver, opened, path)
    assert result.outcome is MISMATCH
    assert "Entering the right hash" in str(result.warnings[0])
    with pytest.raises(RefusedError, match="again, or reject"):
        approver.approve(result.opened)


def test_comparison_names_the_differing_files_and_added_lines_of_a_batch(approver):
    folder = new_drive_folder(approver)
    text = f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n{WRONG_CHECKSUM}  b.zip\n"
    approver.approve(receive(approver, ARCHIVE + b"b", "b.zip", folder=folder))
    receive(
        approver,
        text.replace(WRONG_CHECKSUM, RIGHT_CHECKSUM).encode(),
        "CHANGED",
        folder=folder,
    )
    added = receive(
        approver, f"{text}{WRONG_CHECKSUM}  c.zip\n".encode(), "ADDED", folder=folder
    )
    result = compare(approver, receive(approver, folder=folder), text)
    assert "CHANGED, b.zip." in str(result.warnings[0])
    assert "lacks: c.zip." in str(result.notes[0])
    assert result.notes[0] in [it.words for it in approver.restart().open(added.path).findings]


@pytest.mark.parametrize(("name", "expected"), [(ARCHIVE_NAME, set()), ("manual.pdf", {"S9"})])
def test_warning_about_a_copy_lasts_as_long_as_its_match(approver, name, expected):
    opened = receive(approver, name=name, is_sent=False)
    copy = own_file(approver, name, ARCHIVE)
    for source in (copy, copy, RIGHT_CHECKSUM):
        compare(approver, opened, source)
        opened = approver.restart().open(opened.path)
        assert (opened.checksum.outcome, flagged_checks(opened)) == (MATCH, expected)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
@pytest.mark.parametrize(
    "text",
    ["sha512: q83v", f"{ARCHIVE_NAME}\n{RIGHT_CHECKSUM}\nb.zip\nsha256:{WRONG_CHECKSUM}"],
)
def test_unreadable_list_is_not_a_copy_of_an_archive(approver, text, encoding):
    path = own_file(approver, f"{ARCHIVE_NAME}.txt", text.encode(encoding))
    assert "Paste only" in str(compare(approver, receive(approver), path).message)


@pytest.mark.parametrize("later", [None, "b.sha256", "SHA256SUMS"])
def test_confirmation_does_not_cover_a_file_that_is_written_later(approver, later):
    folder = approver.drive / "key-usage-app-0123abcd"
    folder.mkdir()
    opened = receive(approver, folder=folder)
    other = receive(approver, b"other", "b.zip", folder=folder)
    confirmed = approver.drive / "SHA256SUMS"
    confirmed.write_text(f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n")
    path = approver.drive / "b.zip"
    path.write_bytes(b"other")
    result = compare(approver, opened, confirmed, ChecksumOrigin(is_confirmed=True))
    approver.approve(result.opened)
    if later:
        path = approver.drive / later
        path.write_text(f"{WRONG_CHECKSUM}  b.zip\n")
    result = compare(approver, other, path, ChecksumOrigin(needs_confirmation=True))
    assert result.outcome is (NOT_COMPARED if later else MATCH)
    assert result.is_unconfirmed is bool(later)


@pytest.mark.parametrize(
    ("name", "is_watched", "expected"),
    [("Documents", False, MATCH), ("Documents", True, MISMATCH), ("Dropbox", False, MISMATCH)],
)
def test_operation_in_documents_does_not_make_it_a_shared_folder(
    approver, monkeypatch, name, is_watched, expected
):
    for variable in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(variable, str(approver.folder))
    folder = approver.folder / name / "key-usage-app-0123abcd"
    folder.mkdir(parents=True)
    opened = compare(approver, receive(approver, folder=folder), WRONG_CHECKSUM).opened
    copy = own_file(approver, f"{name}/{ARCHIVE_NAME}", ARCHIVE)
    origin = ChecksumOrigin((folder.parent,) if is_watched else (), needs_confirmation=True)
    assert compare(approver, opened, copy, origin).outcome is expected


def test_stop_for_a_line_ends_only_when_the_author_confirms_every_line(approver):
    folder = approver.drive / "key-usage-app-0123abcd"
    folder.mkdir()
    text = f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n{WRONG_CHECKSUM}  b.zip\n"
    signed_list = receive(approver, text.encode(), "SHA256SUMS", folder=folder)
    opened = receive(approver, folder=folder)
    message = f"The checksums:\n{text}"
    files = [place / "message.txt" for place in (folder, approver.drive)]
    for path in files:
        path.write_text(message)

    def outcome_after(source):
        compare(approver, opened, source)
        return approver.restart().open(signed_list.path).checksum.outcome

    for _time in range(2):
        for source in (f"{WRONG_CHECKSUM}  {ARCHIVE_NAME}", *files):
            assert outcome_after(source) is MISMATCH
        assert outcome_after(message) is NOT_COMPARED
    whole_file = f"{WRONG_CHECKSUM}  SHA256SUMS"
    for source in (
        f"{WRONG_CHECKSUM}  {ARCHIVE_NAME}",
        f"{WRONG_CHECKSUM}  b.zip",
        whole_file,
        message,
    ):
        assert outcome_after(source) is MISMATCH


@pytest.mark.parametrize(
    ("digits", "expected"), [(WRONG_CHECKSUM, ["stop"]), (RIGHT_CHECKSUM, [])]
)
def test_stop_for_a_line_also_ends_for_the_token_without_its_sheet(approver, digits, expected):
    opened = receive(approver, f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n".encode(), "SHA256SUMS")
    compare(approver, opened, f"{WRONG_CHECKSUM}  {ARCHIVE_NAME}")
    compare(approver, opened, f"{digits}  {ARCHIVE_NAME}\n{WRONG_CHECKSUM}  b.zip")
    opened.path.with_name("SHA256SUMS.sheet.json").unlink()
    assert marks_of(approver.restart().open(opened.path), "S15") == expected


@pytest.mark.parametrize(
    ("opened_in", "list_in", "original_id", "is_asked"),
    [
        ("Documents", "share", "0123abcd", True),
        ("work", "share", "0123abcd", True),
        ("Documents", "share", "ffffffff", False),
        ("drive", "share", "0123abcd", False),
        ("work", "Downloads", "0123abcd", False),
        ("work", "Documents", "0123abcd", False),
        ("work", "Desktop", "0123abcd", False),
    ],
)
def test_list_with_the_original_of_a_local_copy_needs_confirmation(
    approver, monkeypatch, opened_in, list_in, original_id, is_asked
):
    home = approver.folder
    for variable in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(variable, str(home))
    folder = home / opened_in / "key-usage-app-0123abcd"
    folder.mkdir(parents=True)
    (home / list_in / f"key-usage-app-{original_id}").mkdir(parents=True)
    path = own_file(
        approver, f"{list_in}/SHA256SUMS", f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n".encode()
    )
    origin = ChecksumOrigin((home / list_in, home / "drive"), needs_confirmation=True)

    result = compare(approver, receive(approver, folder=folder), path, origin)

    assert result.is_unconfirmed is is_asked
    assert result.outcome is (NOT_COMPARED if is_asked else MATCH)
