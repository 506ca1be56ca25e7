# SPDX-License-Identifier: Apache-2.0
"""Tests for ``merge`` and ``tally`` with the files that AWS's manual procedure produces."""

import base64
import hashlib
import io
import json
import os
from pathlib import Path

import pytest

from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster, RosterUser, dump
from approver_gui.tokens.codec import parse
from approver_gui.tokens.voters import Policy
from tests.builders import a_file, a_service_token, a_signature, an_approval
from tests.cli.codes import DONE, REFUSED, TOO_FEW, USAGE
from tests.cli.console import Console, piped, printed_despite
from tests.flows.approving.operation import write_token
from tests.hsm.approvers import key_of
from tests.keys.stand_ins import PASSPHRASE
from tests.tokens.bare_tokens import BARE_TOKEN, raw_signature, signature_entry

NAMES = ("ann", "ben", "cat")


def put(name, data):
    Path(name).write_bytes(data)
    return name


@pytest.fixture
def custodian(tmp_path, monkeypatch):
    """Return a console in a folder with the token and each user's key and signature."""
    monkeypatch.chdir(tmp_path)
    put("token.json", a_file(BARE_TOKEN))
    for name in NAMES:
        put(f"{name}.pub", key_of(name).public.pem())
        put(f"{name}.sig.bin", raw_signature(name))
    put("keys.json", json.dumps({name: f"{name}.pub" for name in NAMES}).encode())
    return Console(tmp_path / "home")


def merge(console, *arguments):
    return console.run(
        "merge", "token.json", *arguments, "--need", 2, "--out", "out.json", "--json"
    )


def written():
    approvals = parse(Path("out.json").read_bytes()).approvals
    return [(it.username, it.role, it.signature) for it in approvals]


def expected(*names):
    return [(name, "crypto-user", raw_signature(name)) for name in names]


def findings(ended):
    return {(it["id"], it["username"]) for it in ended.json["findings"]}


ARN = "arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab"
ALGORITHM = "RSASSA_PKCS1_V1_5_SHA_256"
PLACEHOLDER = {"username": "ben", "role": "crypto-user", "signature": ""}


def encoded(data):
    return base64.b64encode(data).decode()


def from_kms(**fields):
    return json.dumps({"KeyId": ARN, **fields}, indent=4).encode("utf-16")


def token_with(*entries):
    return json.dumps({**json.loads(a_file(BARE_TOKEN)), "signatures": entries})


FORMS = {
    "KMS": lambda: from_kms(
        Signature=encoded(raw_signature("ann")), SigningAlgorithm=ALGORITHM
    ),
    "KMS text": lambda: "\t".join((ARN, encoded(raw_signature("ann")), ALGORITHM)).encode(),
    "placeholder": lambda: token_with(PLACEHOLDER, json.loads(signature_entry("ann"))).encode(),
    "empty entry": lambda: token_with(json.loads(signature_entry("ann")), {}).encode("utf-16"),
    "listed placeholder": lambda: (
        signature_entry("ann") + b"," + json.dumps(PLACEHOLDER).encode()
    ),
    "binary": lambda: raw_signature("ann"),
    "base64": lambda: base64.b64encode(raw_signature("ann")),
    "wrapped": lambda: base64.encodebytes(raw_signature("ann")),
    "entry": lambda: signature_entry("ann"),
    "token": lambda: a_file(
        BARE_TOKEN.with_approval(an_approval("ann", signature=raw_signature("ann")))
    ),
}


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("keys", [("ann.pub", "ben.pub"), ("--roster", "keys.json")])
def test_every_form_of_signature_counts_whatever_its_file_name(custodian, form, keys):
    ended = merge(custodian, put("cat.txt", FORMS[form]()), "ben.sig.bin", *keys)

    assert (ended.code, ended.json["verdict"]) == (DONE, "good")
    assert written() == expected("ann", "ben")
    assert ended.json.get("unverified") == (None if "--roster" in keys else [])


def test_key_file_is_never_called_the_registered_key(custodian):
    files = ("ann.sig.bin", put("ben.sig", a_signature()), "ann.pub", "ben.pub")

    ended = custodian.run("tally", "token.json", *files, "--need", 2)

    report, caveat, limits = ended.out.strip().rsplit("\n", 2)
    assert "matches ann.pub" in report
    assert "registered" not in report
    assert caveat.startswith("Only the cluster can check")
    assert "whether the key is still shared" in limits


def test_user_prefix_names_key_and_signature(custodian):
    key, bare = put("public.pem", key_of("ann").public.pem()), put("sig", raw_signature("ben"))

    ended = merge(custodian, f"Ann={key}", "ann.sig.bin", f"ben={bare}", "--unverified")

    assert (ended.code, written()) == (DONE, expected("ann", "ben"))


@pytest.mark.parametrize("name", ["public.pem", "ann.pem"])
def test_key_without_clear_owner_is_a_usage_error(custodian, name):
    ended = merge(custodian, "ann.pub", put(name, key_of("ben").public.pem()))

    assert (ended.code, "USER=FILE" in ended.json["error"]["hint"]) == (USAGE, True)


def test_signature_without_key_is_not_counted_or_written_by_default(custodian):
    ended = merge(custodian, "ann.sig.bin", "ben.sig.bin", "ann.pub")

    assert (ended.code, ended.json["counted"]) == (TOO_FEW, 1)
    assert not Path("out.json").exists()


def test_unverified_writes_only_as_many_as_are_missing(custodian):
    files = (f"{name}.sig.bin" for name in NAMES)

    ended = merge(custodian, *files, "cat.pub", "--unverified")

    report = ended.json
    assert (ended.code, report["verdict"], report["unverified"]) == (DONE, "doubt", ["ann"])
    assert (report["counted"], report["approvals"]) == (1, ["cat"])
    assert written() == expected("cat", "ann")


def test_unverified_writes_none_if_enough_are_verified(custodian):
    files = (f"{name}.sig.bin" for name in NAMES)

    ended = merge(custodian, *files, "ben.pub", "cat.pub", "--unverified")

    assert (ended.json["unverified"], written()) == ([], expected("ben", "cat"))


def test_tally_lists_signatures_without_key(custodian):
    files = ("ann.sig.bin", "ben.sig.bin", "ann.pub")

    ended = custodian.run("tally", "token.json", *files, "--need", 2, "--json")

    assert (ended.code, ended.json["unverified"]) == (TOO_FEW, ["ben"])


HASHED_TWICE = hashlib.sha256(BARE_TOKEN.digest).digest()
NEVER_WRITTEN = {
    "fails with its key": ("M14", lambda: [put("ben.sig", a_signature()), "ben.pub"]),
    "wrong data": ("M13", lambda: [put("x.sig", key_of("ben").sign(HASHED_TWICE)), "ben.pub"]),
    "another user's key": ("M11", lambda: [put("e.json", signature_entry("ben", "ann"))]),
    "another user's key, wrong data": (
        "M11",
        lambda: [
            put(
                "e.json",
                signature_entry("ben").replace(
                    base64.b64encode(raw_signature("ben")),
                    base64.b64encode(key_of("ann").sign(HASHED_TWICE)),
                ),
            )
        ],
    ),
    "two signatures": ("M14", lambda: ["ben.sig.bin", put("ben.sig", a_signature())]),
    "two names": ("M15", lambda: ["ben.sig.bin", put("e.json", signature_entry("cat", "ben"))]),
    "wrong role": ("M10", lambda: [put("e.json", signature_entry("ben", role="admin"))]),
    "no name": ("M8", lambda: [put("signature.bin", raw_signature("ben"))]),
    "invalid name": ("M8", lambda: [put("e.json", signature_entry("ben!", "ben"))]),
}


@pytest.mark.parametrize("case", NEVER_WRITTEN)
def test_unverified_never_writes_failed_or_ambiguous_signature(custodian, case):
    check_id, files = NEVER_WRITTEN[case]

    ended = merge(custodian, "ann.sig.bin", "ann.pub", *files(), "--unverified")

    assert (ended.code, Path("out.json").exists()) == (TOO_FEW, False)
    assert check_id in {found for found, _name in findings(ended)}


@pytest.mark.parametrize("encode", [bytes, base64.b64encode])
def test_truncated_signature_is_reported_with_its_size(custodian, encode):
    ended = merge(custodian, put("ann.sig", encode(raw_signature("ann")[:240])))

    (finding,) = ended.json["findings"]
    assert (finding["id"], "240 bytes" in finding["words"]) == ("M4", True)


def test_checksum_file_is_not_described_as_a_signature(custodian):
    ended = merge(custodian, put("token.sha256", BARE_TOKEN.digest.hex().encode()))

    assert "bytes" not in ended.json["findings"][0]["words"]


def test_entry_that_matches_misnamed_key_names_the_key_file(custodian):
    key = put("ann_quorum.pub", key_of("ann").public.pem())

    (finding,) = merge(custodian, put("e.json", signature_entry("ann")), key).json["findings"]

    assert (finding["id"], f"the key in {key}" in finding["words"]) == ("M11", True)


def test_unverified_does_not_get_past_a_stop(custodian):
    other = put("other.json", a_file(a_service_token()))

    ended = merge(custodian, "ann.sig.bin", "ben.sig.bin", other, "--unverified")

    assert (ended.code, Path("out.json").exists()) == (REFUSED, False)


@pytest.mark.parametrize("keys", [("ann.pub", "ben.pub"), ("--roster", "keys.json")])
def test_entry_with_wrong_role_does_not_count(custodian, keys):
    ended = merge(
        custodian, put("e.json", signature_entry("ann", role="admin")), "ben.sig.bin", *keys
    )

    assert (ended.code, ended.json["approvals"]) == (TOO_FEW, ["ben"])
    assert ("M10", "ann") in findings(ended)


def test_roster_excludes_unverified_and_key_files(custodian):
    roster = put("roster.json", dump(Roster((RosterUser("ann", key=key_of("ann").public),))))
    files = ("ann.sig.bin", "ben.sig.bin", "ben.pub", "--roster", roster)

    assert merge(custodian, *files, "--unverified").code == USAGE
    ended = merge(custodian, *files)
    assert (ended.code, ended.json["approvals"]) == (TOO_FEW, ["ann"])


def _store_policy(console):
    console.places.rosters_folder.mkdir(parents=True)
    roster = Roster(policy=Policy(excludes_requester=True))
    put(console.places.rosters_folder / "cluster.json", dump(roster))


def _record_policy(console):
    Journal(console.places.journal_file, console.clock).record(
        JournalEvent.RULES_SEEN, rules_number=1
    )


SIGNS_OF_POLICY = {
    "damaged sheet next to the token": lambda _console: put("token.sheet.json", b"{") and (),
    "roster among the files": lambda _console: ["keys.json"],
    "stored roster": _store_policy,
    "journal": _record_policy,
}


@pytest.mark.parametrize("sign", SIGNS_OF_POLICY)
def test_roster_is_required_if_team_may_have_a_policy(custodian, sign):
    more = SIGNS_OF_POLICY[sign](custodian) or ()

    ended = merge(custodian, "ann.sig.bin", "ben.sig.bin", "ann.pub", "ben.pub", *more)

    assert (ended.code, ended.json["error"]["title"]) == (REFUSED, "A roster is required")
    assert not Path("out.json").exists()


@pytest.mark.parametrize("has_file", [True, False])
def test_rejection_needs_a_reason_but_no_roster_even_if_only_the_journal_has_it(
    custodian, has_file
):
    rejecter = Console(Path("other home").absolute()) if has_file else custodian
    rejecter.make_key()
    options = ("--key", "mine", "--as", "cat", "--reason", "Forged", "--out", "no.json")
    assert rejecter.run("reject", "token.json", *options, typed=[PASSPHRASE]).code == DONE
    if not has_file:
        Path("no.json").unlink()
    files = ("ann.sig.bin", "ben.sig.bin", "ann.pub", "ben.pub", *["no.json"] * has_file)

    for ended in (
        merge(custodian, *files),
        custodian.run("tally", "token.json", *files, "--need", 2, "--json"),
    ):
        assert (ended.code, "Forged" in ended.json["rejections"][0]) == (REFUSED, True)
    assert not Path("out.json").exists()
    refused = merge(custodian, *files, *(reason := ("--override-reason", "cat misread it")))
    assert refused.code == REFUSED
    assert merge(custodian, *files, *reason, *printed_despite(refused)).code == DONE
    assert written() == expected("ann", "ben")


@pytest.mark.parametrize("change", ["quoted", "replaced"])
def test_public_key_with_no_break_spaces_is_read(custodian, change):
    text = Path("ben.pub").read_text()
    quoted = "".join(f">\u00a0{line}" for line in text.splitlines(keepends=True))
    put("ben.pub", (quoted if change == "quoted" else text.replace(" ", "\u00a0")).encode())
    assert merge(custodian, "ann.sig.bin", "ben.sig.bin", "ann.pub", "ben.pub").code == DONE


def test_roster_is_required_only_for_this_tokens_sheet(custodian, tmp_path):
    (folder := tmp_path / "sent").mkdir()
    sent = write_token(folder)
    (sheet,) = folder.glob("*.sheet.json")
    put("token.sheet.json", sheet.read_bytes())
    files = ("ann.sig.bin", "ben.sig.bin", "ann.pub", "ben.pub")

    assert merge(custodian, *files).code == DONE
    assert custodian.run("tally", sent, *files, "--need", 2).code == REFUSED


def test_merge_and_tally_run_on_windows(custodian):
    custodian.is_windows = True
    files = ("ann.sig.bin", "ben.sig.bin", "ann.pub", "ben.pub")

    assert merge(custodian, *files).code == DONE
    assert custodian.run("tally", "token.json", *files, "--need", 2).code == DONE


@pytest.mark.parametrize("keys", [("ann.pub", "ben.pub"), ("--roster", "keys.json")])
def test_public_keys_without_pem_lines_are_used(custodian, keys):
    put("ann.pub", b"\r\n".join(key_of("ann").public.pem().splitlines()[1:-1]))
    key = encoded(key_of("ben").public.spki)
    put("ben.pub", from_kms(PublicKey=key, SigningAlgorithms=[ALGORITHM]))

    ended = merge(custodian, "ann.sig.bin", "ben.sig.bin", *keys)

    assert (ended.json["verdict"], written()) == ("good", expected("ann", "ben"))


def test_placeholder_is_never_written_as_unverified_signature(custodian):
    put("token.json", token_with(json.loads(signature_entry("ann")), PLACEHOLDER).encode())
    assert merge(custodian, "token.json", "ann.pub", "--unverified").code == TOO_FEW


@pytest.mark.parametrize("need", [1, 2])
def test_merge_states_session_rule_if_it_writes_file(custodian, need):
    files = ("token.json", "ann.sig.bin", "ann.pub")
    ended = custodian.run("merge", *files, "--need", need, "--out", "out.json")
    assert ("session that requested the token" in ended.err) == (need == 1)


@pytest.mark.linux_only("needs /dev/fd")
def test_named_pipes_are_read(custodian):
    pem = key_of("ann").public.pem().decode()
    with piped(encoded(raw_signature("ann"))) as bare, piped(pem) as key:
        merge(custodian, f"/dev/fd/{bare}", f"ann=/dev/fd/{key}", "ben.sig.bin", "ben.pub")
    assert written() == expected("ann", "ben")


@pytest.mark.linux_only("needs /dev/fd")
def test_descriptor_number_is_not_taken_as_user_name(custodian):
    with piped(encoded(raw_signature("ann"))) as bare:
        ended = merge(custodian, f"/dev/fd/{bare}", "ben.sig.bin", "--unverified")
    assert ended.code == TOO_FEW


@pytest.mark.linux_only("needs mkfifo")
@pytest.mark.usefixtures("fifo_timeout")
def test_pipe_found_in_folder_is_not_read(custodian):
    os.mkfifo("pipe.sig.bin")
    ended = merge(custodian, "*.sig.bin", "ann.pub", "ben.pub")
    assert (ended.code, "not a regular file" in ended.out) == (DONE, True)


@pytest.mark.linux_only("needs /dev/fd")
def test_open_files_are_not_taken_as_neighbours_of_piped_token(custodian):
    with piped(a_file(BARE_TOKEN).decode()) as token, Path(put("notes", b"other")).open("rb"):
        ended = custodian.run("inspect", f"/dev/fd/{token}")
    assert (ended.code, "same folder" in ended.out) == (DONE, False)


def test_start_of_token_is_shown_only_at_a_terminal(custodian):
    class Screen(io.StringIO):
        def isatty(self):
            return True

    start = base64.b64encode(BARE_TOKEN.digest).decode()[:16]
    line = ("merge", "token.json", "ann.sig.bin", "--need", 2, "--out", "out.json")
    assert start in custodian.run(*line, out=Screen()).out
    assert start not in custodian.run(*line).out
