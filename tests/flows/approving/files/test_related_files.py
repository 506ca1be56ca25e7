# SPDX-License-Identifier: Apache-2.0
"""Tests for finding, checking and signing a token's operation sheet and payload."""

import codecs
import hashlib
from dataclasses import replace
from datetime import timedelta
from hashlib import sha256
from pathlib import Path

import pytest

from approver_gui.errors import TokenFileError
from approver_gui.flows.approving.files.folder_search import (
    MOST_HASHED,
    PIECE_BYTES,
    HashingProgress,
    collect_related_files,
    is_saved_again,
)
from approver_gui.flows.approving.files.related_files import question
from approver_gui.flows.approving.flow import TokenOpened
from approver_gui.flows.ceremony.sheets import AttachedFiles, write_attachments
from approver_gui.flows.exchange.nearby_files import MOST_FILES
from approver_gui.keys.team.roster import RosterUser
from approver_gui.keys.team.signers import votes
from approver_gui.payloads.preview import MAX_DRAWN_BYTES
from approver_gui.signing.checks import Verdict
from approver_gui.tokens.codec import parse as parse_token
from approver_gui.tokens.file_matching import matching_token
from approver_gui.tokens.operation_file import dump, new, parse_operation
from approver_gui.tokens.rejection import parse_rejection
from approver_gui.tokens.sheet import PayloadFacts, SheetPayload
from tests.builders import ISSUED_AT, a_file, approval_data
from tests.cases import cases
from tests.flows.approving.operation import PAYLOAD, SALARIES, a_sheet, key_token, write_token
from tests.keys.stand_ins import a_key, secret
from tests.systems import has_mode

TOKEN = key_token()
SHEET = a_sheet(TOKEN)


def marks(opened: TokenOpened) -> dict[str, str]:
    return {f.check_id: f.mark for f in opened.findings if f.check_id.startswith("S")}


@pytest.mark.parametrize("opened", ["request.token.json", "request.sheet.json", SALARIES])
def test_opening_token_sheet_or_payload_finds_the_other_two(approver, opened):
    path = write_token(approver.drive)
    for other in ("another.sheet.json", "z.json"):  # sheets for another token
        (approver.drive / other).write_bytes(dump(new(replace(SHEET, token=bytes(32)))))
    result = approver.flow.open(approver.drive / opened)
    assert result.path == path
    assert result.attached_sheet.payload == approver.drive / SALARIES
    assert str(question(result.attached_sheet)) == (
        "Sign salaries.csv, 2 lines, amount 1,204.50, with key 0x220d?"
    )
    assert marks(result) == dict.fromkeys(("S1", "S2", "S3", "S4", "S5", "S9"), "good")
    names = {SALARIES: "x", "request.sheet.json": "y", "request.token.json": "z"}
    for name, other in names.items():  # renamed files are found by digest
        (approver.drive / name).rename(approver.drive / other)
    assert approver.flow.open(approver.drive / names[opened]).attached_sheet.path.name == "y"


def test_one_approval_signs_both_token_and_sheet(approver):
    opened = approver.flow.open(write_token(approver.drive))
    signed = approver.approve(opened)
    saved = approver.flow.save(signed, approver.flow.propose_path(opened, "user1"))
    assert saved.path.name == "request.token.user1.signed.json"
    assert saved.sheet_path.name == "request.token.user1.signed.sheet.json"
    assert has_mode(saved.sheet_path, 0o644)
    sheet = parse_operation(saved.sheet_path.read_bytes())
    assert sheet.body == opened.attached_sheet.file.body
    me = RosterUser("user1", "crypto-user", key=a_key().public)
    assert votes(sheet, [me]).approvers == (me,)
    assert len(parse_token(saved.path.read_bytes()).approvals) == 1
    noted = next(entry for entry in approver.entries() if entry.event == "token_signed").facts
    assert noted["work"] == SHEET.work
    assert noted["payload_digest"] == SHEET.payload.sha256.hex()


def test_payload_or_sheet_that_does_not_match_token_is_a_stop(approver):
    path = write_token(approver.drive, payload=None)
    missing = approver.flow.open(path)
    assert (marks(missing)["S3"], missing.verdict) == ("note", Verdict.DOUBT)
    assert missing.attached_sheet.seen is PayloadFacts.ABSENT
    (approver.drive / SALARIES).write_bytes(PAYLOAD.replace(b"204.50", b"904.50"))
    swapped = approver.flow.open(path)
    assert marks(swapped)["S3"] == "stop"
    assert swapped.attached_sheet.preview is None
    second = a_sheet(TOKEN, b"something else", work="1e" * 16)
    (approver.drive / "other.json").write_bytes(dump(new(second)))
    assert marks(approver.flow.open(path))["S7"] == "stop"
    (approver.drive / "other.json").unlink()
    path.write_bytes(
        a_file(key_token(data=approval_data(hsms=2, service_code=5, key_handle=9)))
    )
    other = approver.flow.open(path)
    assert (marks(other), other.attached_sheet) == ({"S1": "stop"}, None)
    path.unlink()
    with pytest.raises(TokenFileError, match="token for this sheet is missing"):
        approver.flow.open(approver.drive / "request.sheet.json")


def test_findings_report_earlier_approvals_and_a_request_made_by_the_approver(approver):
    approver.approve(approver.flow.open(write_token(approver.drive)))
    again = key_token(hsms=2)
    same = approver.flow.open(write_token(approver.drive, again, name="again"))
    assert (same.findings[0].check_id, same.verdict) == ("V3", Verdict.DOUBT)
    other = key_token(requester="user8")
    same_payload = approver.flow.open(
        write_token(approver.drive, other, a_sheet(other, requester="user8"), name="other")
    )
    assert "already approved this exact payload" in str(same_payload.findings[-1].words)
    next_one = approver.flow.open(
        write_token(approver.drive, again, a_sheet(again, b"x"), b"x", "again")
    )
    assert "Your last approval for this key" in str(next_one.findings[-1].words)
    assert "amount 1,204.50" in str(next_one.findings[-1].words)
    mine = key_token(hsms=1, requester="user1")
    own = approver.flow.open(
        write_token(approver.drive, mine, a_sheet(mine, requester="user1"), name="own")
    )
    assert marks(own)["S6"] == "note"


@pytest.mark.long
def test_large_payload_is_hashed_once_in_chunks_with_progress(approver):
    large = PAYLOAD.ljust(MAX_DRAWN_BYTES + 1)
    path = write_token(approver.drive, TOKEN, a_sheet(TOKEN, large), large)
    for chosen in (path, approver.drive / SALARIES):
        *progress, opened = approver.flow.opening(chosen)
        assert len(progress) == -(-len(large) // PIECE_BYTES)
        assert progress[0] == HashingProgress(SALARIES, PIECE_BYTES, len(large))
        assert progress[-1].done == len(large)
        assert opened.attached_sheet.seen is PayloadFacts.SAME
        assert not opened.attached_sheet.preview.is_understood


def hand_out(folder: Path, number: int, name: str) -> tuple[Path, Path]:
    """Write a request to sign a precomputed digest; return token and payload paths."""
    token = key_token(issued_at=ISSUED_AT - timedelta(seconds=number))
    digest = hashlib.sha256(b"%d" % number).digest()
    payload = SheetPayload(name, len(digest), hashlib.sha256(digest).digest())
    path = folder / f"{number:02}-firmware.json"
    sheet = replace(a_sheet(token), payload=payload, work=f"{number:032x}")
    _sheet, (payload_path, _data) = write_attachments(
        path, AttachedFiles(dump(new(sheet)), name, digest)
    )
    path.write_bytes(a_file(token))
    return path, payload_path


@cases(
    "name",
    {
        "each its own name": "firmware-{}.sha256",
        "all one name, from several folders": "firmware.sha256",
        "a name that no stick takes": "2026-12-21T10:00:{}.sha256",
    },
)
def test_many_payloads_of_equal_size_are_matched_to_their_tokens(tmp_path, name):
    handed_out = [hand_out(tmp_path, at, name.format(at)) for at in range(MOST_HASHED + 1)]
    for token, payload in (handed_out[0], handed_out[-1]):
        related = collect_related_files(token)
        assert (related.path, related.attached_sheet.seen) == (token, PayloadFacts.SAME)
        assert related.attached_sheet.payload == payload
    assert collect_related_files(payload).path == token


@pytest.mark.long
@pytest.mark.not_under_wine("it reads the whole folder for each file in it")
def test_request_files_are_found_among_many_unrelated_files(tmp_path):
    for number in range(MOST_FILES + 100):
        (tmp_path / f"{number}.jpg").touch()
    token = write_token(tmp_path)
    related = collect_related_files(
        tmp_path / SALARIES
    )  # finds the sheet, then the token, then the payload
    assert related.path == token
    assert related.attached_sheet
    assert related.attached_sheet.payload == tmp_path / SALARIES


BY_EDITORS = {
    "utf-8 with a mark": lambda data: codecs.BOM_UTF8 + data,
    "utf-16": lambda data: data.decode().encode("utf-16"),
    "utf-16 without a mark": lambda data: data.decode().encode("utf-16-le"),
    "utf-16 the other way round": lambda data: (
        codecs.BOM_UTF16_BE + data.decode().encode("utf-16-be")
    ),
    "Windows' line ends": lambda data: data.replace(b"\n", b"\r\n"),
}
LETTER = b"From: a@example.org\nTo: b@example.org\nSubject: Token\n\n"
AS_SAVED = BY_EDITORS | {
    "blanks around it": lambda data: b"\n\n " + data + b"\r\n\r\n",
    "one line": lambda data: data.replace(b"\n", b""),
    "a saved e-mail": lambda data: LETTER + data,
    "quoted in a reply": lambda data: LETTER + b"> " + data.rstrip().replace(b"\n", b"\n> "),
}


@pytest.mark.parametrize("saved", AS_SAVED.values(), ids=AS_SAVED)
def test_resaved_or_emailed_sheet_keeps_its_signed_data(approver, saved):
    opened = approver.flow.open(write_token(approver.drive))
    path = approver.drive / "request.sheet.json"
    path.write_bytes(saved(path.read_bytes()))
    for name in ("request.token.json", "request.sheet.json", SALARIES):
        assert (
            collect_related_files(approver.drive / name).attached_sheet.file.body
            == opened.attached_sheet.file.body
        )
    signed = approver.approve(opened)
    data = saved(dump(signed.sheet))
    assert parse_operation(data).signatures == signed.sheet.signatures
    assert votes(parse_operation(data), []).strangers == 1
    assert matching_token([opened.token], "from a mail", data) == opened.token
    approver.flow.record_rejection(
        opened, "Not agreed", "user1", username="user1", passphrase=secret()
    )
    (rejected,) = approver.drive.glob("*.rejected.json")
    assert parse_rejection(saved(rejected.read_bytes())).rejection.reason == "Not agreed"


def test_unreadable_sheet_is_a_stop_that_names_the_cause(approver):
    path, sheet = write_token(approver.drive), approver.drive / "request.sheet.json"
    sheet.write_bytes(sheet.read_bytes().replace(b"[]\n}", b"[],\n}"))
    (stop,) = [
        finding for finding in approver.flow.open(path).findings if finding.check_id == "S1"
    ]
    assert stop.verdict.value == "stop"
    assert "an extra comma" in str(stop.words)
    with pytest.raises(TokenFileError) as refused:
        approver.flow.open(sheet)
    assert "an extra comma" in str(refused.value.detail)


@pytest.mark.parametrize("saved", BY_EDITORS.values(), ids=BY_EDITORS)
def test_payload_resaved_by_editor_is_a_stop_that_names_the_cause(approver, saved):
    path = write_token(approver.drive)
    (approver.drive / SALARIES).write_bytes(saved(PAYLOAD))
    opened = approver.flow.open(path)
    (stop,) = [finding for finding in opened.findings if finding.check_id == "S3"]
    assert stop.verdict.value == "stop"
    assert "different line endings" in str(stop.words)
    assert opened.attached_sheet.preview is None


def test_changed_line_endings_are_recognised_in_latin_1():
    original = sha256(b"M\xfcller,12\r\n").digest()
    assert is_saved_again(b"M\xfcller,12\n", original)
    assert not is_saved_again(b"M\xfcller,13\n", original)
