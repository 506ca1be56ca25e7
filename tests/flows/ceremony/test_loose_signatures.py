# SPDX-License-Identifier: Apache-2.0
"""Tests for matching bare signatures and JSON entries with ceremonies."""

import json
from base64 import b64encode
from dataclasses import replace
from hashlib import sha256, shake_128

import pytest

from approver_gui.flows.ceremony.loose_signatures import (
    RecentSignatures,
    ceremonies_signed,
    covers_token_file,
    has_known_key,
    is_meant_as_approval,
    names_user,
    split_loose,
    without_guesses,
)
from approver_gui.flows.ceremony.reply_delivery import Delivery, ReturnedFile, add_returned
from approver_gui.flows.exchange.parsed_files import ParsedFile
from approver_gui.flows.exchange.watched_folder import FileKinds, WatchedFolder
from approver_gui.keys.team.roster import Roster, RosterUser
from tests.builders import a_signature
from tests.flows.cluster_harness import CoordinatorHarness, a_roster, ecdsa
from tests.hsm.approvers import key_of

NOISE = b"\x99"
PAYLOAD = NOISE * 100


@pytest.fixture(scope="module")
def live(tmp_path_factory):
    """Two ceremonies that are collecting approvals."""
    coordinator = CoordinatorHarness(tmp_path_factory.mktemp("coordinator"))
    coordinator.log_in()
    return [coordinator.request(coordinator.a_signing(ecdsa(it))) for it in (b"first", PAYLOAD)]


def signed(ceremony, name="user2"):
    return key_of(name).sign(ceremony.token.digest)


def entries(*signatures, name="user2"):
    fields = [{"username": name, "signature": b64encode(it).decode()} for it in signatures]
    return json.dumps(fields).encode()


def test_signature_is_matched_with_the_token_that_its_signer_meant(live):
    (first, second), roster, key = live, a_roster(), key_of("user2")
    whole_file = key.sign(sha256(second.original).digest())
    cases = [
        (signed(first), [first]),
        (signed(second), [second]),
        (entries(signed(second), signed(first), signed(second)), [second, first]),
        (key.sign(sha256(second.token.digest).digest()), [second]),
        (whole_file, [second]),
        (key.sign(bytes(32)), []),
        (a_signature(), []),
    ]
    for data, expected in cases:
        file = ParsedFile("a", data)
        assert ceremonies_signed(file, live, roster) == expected
        assert covers_token_file(file, second, roster) is (data == whole_file)
        assert has_known_key(file, first.token, roster) is (data != a_signature())
    assert ceremonies_signed(ParsedFile("a", signed(first)), [], roster) == []
    assert not covers_token_file(
        ParsedFile("a", entries(whole_file, whole_file)), second, roster
    )


@pytest.mark.parametrize(
    ("name", "entry_name", "expected"),
    [
        ("user2.sig", "", True),
        ("ann.sig", "", False),
        ("a", "USER2", True),
        ("user2", "a", False),
    ],
)
def test_name_in_an_entry_takes_precedence_over_the_file_name(name, entry_name, expected):
    assert (
        names_user(ParsedFile(name, entries(a_signature(), name=entry_name)), a_roster())
        is expected
    )


@pytest.mark.parametrize(
    ("name", "data", "expected"),
    [
        ("user2.sig", NOISE * 32, False),
        ("user2.SIG", NOISE * 33, True),
        ("user2.bin", NOISE * 64, False),
        ("user2.bin", NOISE * 65, True),
        ("user2.bin", PAYLOAD, False),
        ("user2.txt", b"Approved!", True),
        ("a.json", b'{"username": 7}', True),
        ("My-Signature.bin.b64", NOISE * 255, True),
        ("approval_sig", NOISE * 255, True),
        ("payment.sig", NOISE * 255, False),
    ],
    ids=range(10),
)
def test_unusable_file_is_an_approval_unless_it_is_a_digest_or_payload(
    live, name, data, expected
):
    assert is_meant_as_approval(ParsedFile(name, data), live, a_roster()) is expected


def test_signature_with_a_line_ending_is_meant_as_an_approval(live):
    assert is_meant_as_approval(
        ParsedFile("a.dat", signed(live[0]) + b"\r\n"), live, a_roster()
    )


def test_entries_are_split_between_ceremonies_and_unknown_ones_are_kept(live):
    (first, second), unknown = live, a_signature()
    other = ParsedFile("notes.txt", b"Hello")
    files = [
        other,
        ParsedFile("two", entries(signed(first), signed(second))),
        ParsedFile("user3.sig", unknown),
    ]
    files += [
        ParsedFile("one", signed(second)),
        ParsedFile("mixed", entries(signed(second), unknown)),
    ]
    others, tokens = split_loose(files, first, live, a_roster())
    assert others == [other]
    assert [
        (name, [(it.username, it.signature) for it in t.approvals]) for name, t in tokens
    ] == [
        ("two", [("user2", signed(first))]),
        ("user3.sig", [("user3", unknown)]),
        ("one", [("user2", signed(second))]),
        ("mixed", [("user2", unknown)]),
    ]


@pytest.mark.long
def test_recent_signature_is_reassigned_if_its_key_is_new_or_it_is_not_counted(live):
    recent, roster, file = RecentSignatures(), a_roster(), ParsedFile("a.dat", signed(live[0]))
    recent.keep(file)
    recent.keep(file)
    counted = [live[0].with_files(split_loose([file], live[0], live, roster)[1])]
    expected = {live[0].id: [file]}
    assert recent.reassigned(live, roster, roster) == expected
    assert recent.reassigned(counted, roster, roster) == {}
    for number in range(499):
        recent.keep(ParsedFile(str(number), b""))
    assert recent.reassigned(counted, Roster(), roster) == expected
    recent.keep(ParsedFile("one too many", b""))
    assert recent.reassigned(counted, Roster(), roster) == {}


def test_only_files_with_the_guessed_name_and_signatures_are_removed(live):
    first = live[0]
    files = [
        ParsedFile("a", signed(first)),
        ParsedFile("b", signed(first)),
        ParsedFile("a", signed(first, "user3")),
    ]
    handed_in = (*split_loose(files, first, live, a_roster())[1], ("a", None))
    ceremony = replace(first, files=handed_in)
    assert without_guesses(ceremony, []) is ceremony
    assert without_guesses(ceremony, files[:1]).files == handed_in[1:]
    assert without_guesses(ceremony, files[::2]).files == handed_in[1::2]


def test_roster_name_that_ends_in_a_usual_word_is_recognised(live):
    roster = Roster((RosterUser("john_key"),))
    file = ParsedFile("John_Key.sig", a_signature())
    assert names_user(file, roster)
    assert is_meant_as_approval(file, live, roster)
    ((_name, token),) = split_loose([file], live[0], live, roster)[1]
    assert token.approvals[0].username == "john_key"


@pytest.mark.long
@pytest.mark.parametrize("size", [16, 32, 71, 255, 256, 512, 3000])
def test_stray_binary_file_changes_nothing_whatever_its_first_bytes(tmp_path, size):
    coordinator = CoordinatorHarness(tmp_path)
    coordinator.log_in()
    ceremony = coordinator.request(coordinator.a_signing(ecdsa(b"first")))
    folder = tmp_path / "watched"
    folder.mkdir()
    starts = [bytes([first]) + second for first in range(256) for second in (b"", b"{")]
    for start in (*starts, b'{"', b"{}", b"\xff\xfe{", b"\xef\xbb\xbf{"):
        data = start + shake_128(start).digest(size - len(start))
        (folder / f"{start.hex()}.bin").write_bytes(data)
    watched = WatchedFolder(folder, FileKinds.TOKENS)

    files = [ReturnedFile(*file, ceremony.id) for file in watched.scan(read_all=True)]

    assert watched.watch.unread == ()
    assert add_returned(coordinator.flow, files) == Delivery()


def test_entry_next_to_the_empty_list_of_a_token_is_a_loose_signature(live):
    (entry,) = json.loads(entries(signed(live[0])))
    file = ParsedFile("a", json.dumps(json.loads(live[0].original) | entry).encode())
    assert ceremonies_signed(file, live, a_roster()) == [live[0]]
    assert ParsedFile("a", live[0].original).signatures == ()
