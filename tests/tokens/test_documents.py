# SPDX-License-Identifier: Apache-2.0
"""Tests that every reader recognises a rejection, however it was saved again."""

import json
from base64 import encodebytes

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.reply_delivery import is_damaged_reply
from approver_gui.flows.ceremony.reviews.replies import parse_reply
from approver_gui.flows.exchange.nearby_files import documents, related_files
from approver_gui.flows.exchange.places import ReplyPlaces
from approver_gui.flows.exchange.rejection_reader import RejectionReader
from approver_gui.flows.merging.input_files import MAX_FILES, InputFile, InputKind, read_inputs
from approver_gui.flows.receipts import receipt_file
from approver_gui.keys.team import roster
from approver_gui.tokens import codec, operation_file
from approver_gui.tokens.documents import (
    EnvelopeKind,
    envelope_kind,
    may_be_rejection,
    read_document,
)
from approver_gui.tokens.file_matching import matching_token
from tests.builders import a_file, a_service_token
from tests.flows.cluster_harness import a_roster
from tests.flows.people.rosters import EMPTY_POLICY, with_policy_step
from tests.flows.receipts.receipt_builders import a_receipt, a_rejected_request, a_rejection
from tests.tokens.policies import a_policy_token, terms

TOKEN = a_service_token()
REJECTION = a_rejection(TOKEN.digest)
TEXT = REJECTION.data.decode()
LETTER = b"From: a@example.org\nTo: b@example.org\nSubject: No\n"


def escaped(text):
    """Escape as PHP and .NET do by default."""
    return text.replace("/", "\\/").replace("+", "\\u002B")


def attached(data, text=b"See the attachment."):
    head = b'Content-Type: multipart/mixed; boundary="b"\n\n--b\n\n' + text
    part = b"\n--b\nContent-Disposition: attachment; filename=no.json\n"
    encoded = b"Content-Transfer-Encoding: base64\n\n" + encodebytes(data)
    return LETTER + head + part + encoded + b"--b--\n"


RESAVED = {
    "unchanged": TEXT.encode(),
    "escaped": escaped(TEXT).encode(),
    "escaped name": TEXT.replace("payloadType", "payload\\u0054ype").encode(),
    "compact": json.dumps(json.loads(TEXT), separators=(",", ":"), sort_keys=True).encode(),
    "Notepad": TEXT.replace("\n", "\r\n").encode("utf-8-sig"),
    "PowerShell": escaped(TEXT).encode("utf-16"),
    "blank lines": b"\n" * 100 + TEXT.encode(),
    "quoted": b"Cat wrote:\n> " + escaped(TEXT).replace("\n", "\n> ").encode(),
    "attached": attached(escaped(TEXT).encode()),
    "more fields": json.dumps({**json.loads(TEXT), "see": "approver-gui/receipt/1"}).encode(),
}


def reading_of(folder):
    return RejectionReader().read_all(ReplyPlaces(roots=(folder,)))


@pytest.mark.parametrize("data", RESAVED.values(), ids=RESAVED)
def test_resaved_rejection_is_recognised_by_every_reader(data, tmp_path):
    path = tmp_path / "reply-17.txt"
    path.write_bytes(data)

    assert read_document(data) == parse_reply(data) == REJECTION
    assert may_be_rejection(data)
    assert not is_damaged_reply(path.name, data)
    assert matching_token([a_service_token(requester="user9"), TOKEN], path.name, data) is TOKEN
    assert InputFile(path.name, data).kind is InputKind.REJECTION
    assert list(documents(related_files(path))) == [(path, REJECTION)]
    assert reading_of(tmp_path).rejections[path].file == REJECTION


def test_size_limit_of_rejection_ignores_the_rest_of_an_email():
    assert read_document(attached(REJECTION.data, b"Disclaimer\n" * 10_000)) == REJECTION
    assert read_document(attached(REJECTION.data + b" " * 70_000)) is None


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
@pytest.mark.parametrize("text", [TEXT, escaped(TEXT)], ids=["plain", "escaped"])
@pytest.mark.parametrize("end", ['"signatures"', '"sig"'])
def test_truncated_rejection_is_a_possible_rejection(text, end, encoding, tmp_path):
    data = text.partition(end)[0].encode(encoding)
    path = tmp_path / "reply-17.json"
    path.write_bytes(data)

    assert read_document(data) is None
    assert may_be_rejection(data)
    assert is_damaged_reply(path.name, data)
    assert InputFile(path.name, data).kind is InputKind.REJECTION
    assert reading_of(tmp_path).damaged == [path]


@pytest.mark.parametrize("resave", [str, escaped])
def test_envelope_kind_tells_the_other_files_from_a_rejection(resave):
    receipt = a_receipt()
    kinds = {
        operation_file.dump(receipt.sheet): EnvelopeKind.SHEET,
        codec.dump(a_rejected_request().statement): EnvelopeKind.REQUEST,
        codec.dump(a_policy_token()): EnvelopeKind.POLICY_CHANGE,
        receipt_file.dump(receipt): None,
        a_file(TOKEN): None,
        b'{"name": "settings"}': None,
    }
    assert {data: envelope_kind(resave(data.decode()).encode()) for data in kinds} == kinds


def test_roster_is_not_taken_for_its_policy_change_and_hides_no_rejection():
    data = roster.dump(with_policy_step(a_roster(), EMPTY_POLICY, terms()))
    assert envelope_kind(data) is None
    assert InputFile("roster.json", data).kind is InputKind.ROSTER
    assert may_be_rejection(data + REJECTION.data)


def test_too_many_large_files_are_refused_by_their_size(tmp_path):
    """They are valid tokens, so parsing them would not end in a refusal."""
    for number in range(MAX_FILES + 1):
        (tmp_path / f"{number}.json").write_bytes(a_file(TOKEN).ljust(130 * 1024))
    with pytest.raises(RefusedError) as refusal:
        read_inputs([tmp_path])
    assert str(refusal.value.title) == "Too many files"
