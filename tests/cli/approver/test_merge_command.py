# SPDX-License-Identifier: Apache-2.0
"""Tests for ``merge``, which writes the combined token, and read-only ``tally``."""

import hashlib
import json
from dataclasses import replace
from functools import cache, partial
from pathlib import Path

import pytest

from approver_gui.cli.approver import merge_command
from approver_gui.flows.exchange.listing import MAX_NAMES
from approver_gui.flows.merging.combiner import Combiner
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.roster import Roster, RosterUser, dump
from approver_gui.keys.team.signers import signature_over
from approver_gui.parsing.pem import blocks
from approver_gui.signing import rsa_key
from approver_gui.tokens.codec import parse
from approver_gui.tokens.rejection import Rejection, body_of, signed_bytes
from approver_gui.tokens.rejection import dump as dump_rejection
from approver_gui.tokens.voters import Policy
from tests.builders import (
    NOW,
    a_file,
    a_file_of,
    a_login_token,
    a_service_token,
    a_signature,
    an_approval,
    fields_of,
)
from tests.cli.codes import DONE, FILE, REFUSED, TOO_FEW, USAGE
from tests.cli.console import everything_below, printed_despite, run_directly
from tests.flows.harness import pem_of
from tests.keys.stand_ins import a_key, another_key
from tests.pki.foreign_drafts import certificate_of

ORIGINAL = a_service_token(service="key-usage", requester="user1")


@cache
def keys():
    return {"user1": a_key(), "user2": another_key(), "user3": rsa_key.generate()}


class MergeHarness:
    """A harness that runs ``merge`` and ``tally``.

    Its folder contains a token, signed files and a roster that only maps user names to key
    files.
    """

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.out = folder / "merged.json"
        self.journal = Journal(folder / "home" / "journal.jsonl", lambda: NOW)
        self.put("original.json", a_file(ORIGINAL))
        (folder / "keys").mkdir()
        for name, key in keys().items():
            self.put(f"keys/{name}.pem", key.public.pem())
        self.put_json("roster.json", {name: f"keys/{name}.pem" for name in keys()})

    def put(self, name, data):
        (self.folder / name).write_bytes(data)
        return name

    def put_json(self, name, value):
        return self.put(name, json.dumps(value).encode())

    def sign(self, username, key=None, token=ORIGINAL, role="crypto-user"):
        """Write a signed token file and return its name."""
        signature = keys()[key or username].sign(token.digest)
        signed = token.with_approval(an_approval(username, role, signature))
        return self.put(f"{username}-{key or username}.json", a_file(signed))

    def run(self, command, *argv):
        places = [self.folder / arg if arg.endswith(".json") else arg for arg in argv]
        out = ["--out", self.out] if command == "merge" else []
        roster = ["--roster", self.folder / "roster.json"]
        combiner = Combiner(None, lambda: False, tuple)
        run = partial(merge_command.run, judged_at=NOW, combiner=combiner, journal=self.journal)
        return run_directly(run, command, *places, *roster, *out)

    def merge(self, *signed, need="2", more=("--json",)):
        return self.run("merge", "original.json", *signed, "--need", need, *more)

    def tally(self, *signed, need="2", more=("--json",)):
        return self.run("tally", "original.json", *signed, "--need", need, *more)

    def path(self, name):
        return str(self.folder / name)

    def merged(self):
        return parse(self.out.read_bytes())


@pytest.fixture
def coordinator(tmp_path):
    return MergeHarness(tmp_path)


@pytest.mark.parametrize(
    ("content", "what"),
    [
        (lambda: a_key().sign(ORIGINAL.digest), "This is a signature."),
        (lambda: a_key().sign(ORIGINAL.digest).hex().encode(), "a damaged signature"),
        (lambda: b"\n" + a_key().public.pem(), "This is a public key."),
        (lambda: ORIGINAL.digest, "This looks like a digest."),
        (lambda: dump(Roster()), "given with --roster"),
        (lambda: certificate_of(a_key().public.pem()), "This is a certificate."),
        (lambda: pem_of(a_key()), "tell its owner to replace it"),
        (lambda: pem_of(a_key()).replace(b" ", "\u00a0".encode()), "tell its owner to replace"),
    ],
)
def test_first_file_that_is_not_the_token_is_named(coordinator, content, what):
    ended = coordinator.run("tally", coordinator.put("first.json", content()), "original.json")
    assert ended.code == FILE
    assert f"{coordinator.path('first.json')}: " in ended.err
    assert what in ended.err
    assert "The token comes first." in ended.err


@pytest.mark.parametrize("is_first", [True, False])
def test_token_in_windows_1252_is_not_called_a_signature(coordinator, is_first):
    text = a_file(ORIGINAL).decode().replace(": ", ":\xa0")
    files = [coordinator.put("ansi.json", text.encode("cp1252")), "original.json"]
    ended = coordinator.run("tally", *(files if is_first else reversed(files)), "--need", "2")
    output = " ".join((ended.out + ended.err).split())
    assert ("is not valid UTF" in output, "damaged signature" in output) == (True, False)


def test_small_archive_as_the_first_file_is_not_called_a_signature(coordinator):
    archive = coordinator.put("zip.json", b"PK\3\4" + bytes(range(256)))
    assert "unpack it" in coordinator.run("tally", archive, "a.json").err


def test_damaged_token_is_named_without_advice_on_the_order(coordinator):
    ended = coordinator.run(
        "tally", coordinator.put("cut.json", a_file(ORIGINAL)[:-9]), "a.json"
    )
    assert (ended.code, coordinator.path("cut.json") in ended.err) == (FILE, True)
    assert "comes first" not in ended.err


@pytest.mark.parametrize("form", ["pem", "der", "chain"])
def test_certificate_gets_the_command_that_extracts_its_key(coordinator, form):
    pem = certificate_of(a_key().public.pem())
    data = {"pem": pem, "der": blocks(pem.decode())[0].der, "chain": pem + pem}[form]
    command = "openssl x509 -in FILE -pubkey -noout -out NEW"
    given = coordinator.tally(coordinator.put("user1.json", data), more=())
    assert command in " ".join(given.out.split())
    assert "again" not in given.out
    coordinator.put("keys/user1.pem", data)
    assert command in coordinator.tally(coordinator.sign("user1")).err


def findings_of(ended):
    return [(finding["id"], finding["username"]) for finding in ended.json["findings"]]


def test_merge_combines_two_signed_files(coordinator):
    ended = coordinator.merge(coordinator.sign("user1"), coordinator.sign("user2"))
    assert (ended.code, ended.err) == (DONE, "")
    report = ended.json
    assert (report["format"], report["out"]) == ("approver-gui/merge/1", str(coordinator.out))
    assert (report["counted"], report["missing"], report["needed"]) == (2, 0, 2)
    assert (report["verdict"], report["approvals"]) == ("good", ["user1", "user2"])
    assert [approver_status["state"] for approver_status in report["seats"]] == [
        "approved",
        "approved",
        "waiting",
    ]
    approvals = [
        an_approval(n, signature=keys()[n].sign(ORIGINAL.digest)) for n in ("user1", "user2")
    ]
    assert coordinator.merged() == replace(ORIGINAL, approvals=tuple(approvals))


def test_merge_writes_nothing_with_too_few_approvals(coordinator):
    ended = coordinator.merge(
        "original.json", coordinator.sign("user1"), coordinator.sign("user3", key="user2")
    )
    assert (ended.code, coordinator.out.exists()) == (TOO_FEW, False)
    assert (ended.json["counted"], ended.json["missing"]) == (1, 1)
    assert (ended.json["verdict"], ended.json["out"]) == ("doubt", None)
    findings = {finding["id"]: finding for finding in ended.json["findings"]}
    assert findings["M3"]["file"] == coordinator.path("original.json")
    assert (findings["M11"]["file"], findings["M11"]["username"]) == (
        *(coordinator.path("user3-user2.json"), "user3"),
    )


def test_merge_skips_invalid_files_and_counts_the_rest(coordinator):
    forged = an_approval("user1", signature=a_signature())
    body = body_of(
        Rejection(hashlib.sha256(ORIGINAL.approval_data).digest(), "user3", "no", NOW)
    )
    signature = signature_over(keys()["user2"], signed_bytes(body))
    ended = coordinator.merge(
        coordinator.put("forged.json", a_file(ORIGINAL.with_approval(forged))),
        coordinator.put("torn.json", b"{"),
        # signed by another user than the one that it names
        coordinator.put("no.json", dump_rejection(body, signature)),
        "missing.json",
        coordinator.sign("user2"),
        coordinator.sign("user3"),
        more=(
            "--json",
            "--override-reason",
            "user3 did not send it",
            "--despite",
            f"user2-{ORIGINAL.digest.hex()[:6]}",
        ),
    )
    assert (ended.code, ended.json["verdict"]) == (DONE, "doubt")
    assert [approval.username for approval in coordinator.merged().approvals] == [
        "user2",
        "user3",
    ]
    messages = {finding["file"]: finding["words"] for finding in ended.json["findings"]}
    assert "the file is truncated" in messages[coordinator.path("torn.json")]
    assert "not a token file" in messages[coordinator.path("torn.json")]
    missing = messages[coordinator.path("missing.json")]
    assert missing.startswith("This file was not read, and does not count.")
    assert "does not exist" in missing
    ids = sorted(check_id for check_id, _user in findings_of(ended))
    assert ids == ["M1", "M1", "M14", "M28", "M4", "M4"]


@pytest.mark.parametrize("blocks", [False, True])
@pytest.mark.parametrize("kind", ["verified", "unverified", "damaged", "unrelated"])
def test_rejection_stops_merge_and_tally_under_every_policy(coordinator, kind, blocks):
    users = tuple(RosterUser(name, key=keys()[name].public) for name in ("user1", "user2"))
    coordinator.put("roster.json", dump(Roster(users, policy=Policy(rejection_blocks=blocks))))
    digest = bytes(32) if kind == "unrelated" else ORIGINAL.digest
    body = body_of(Rejection(digest, "user1", "no", NOW))
    key = keys()["user3" if kind == "unverified" else "user1"]
    data = dump_rejection(body, signature_over(key, signed_bytes(body)))
    rejection = coordinator.put("a.rejected.json", data[:9] if kind == "damaged" else data)
    files = coordinator.sign("user1"), coordinator.sign("user2"), rejection

    merged, shown = coordinator.merge(*files), coordinator.tally(*files, more=())

    is_blocked = kind != "unrelated"
    expected = REFUSED if is_blocked else DONE, is_blocked
    assert (merged.code, merged.json["blocked_by_policy"]) == expected
    assert (shown.code, "rejection blocks execution" in shown.out) == expected
    assert coordinator.out.exists() is not is_blocked


def rejection_of(digest):
    body = body_of(Rejection(digest, "user3", "Forged", NOW))
    return dump_rejection(body, signature_over(keys()["user3"], signed_bytes(body)))


@pytest.mark.parametrize(
    ("name", "content", "code", "warns"),
    [
        ("original.user3.rejected.json", "own", REFUSED, False),
        ("reply-17.json", "own", REFUSED, False),
        ("mail/user3.rejected.json", "own", REFUSED, False),
        ("original.user3.rejected.json", "other", DONE, False),
        ("original.user3.rejected.json", "damaged", REFUSED, False),
        ("payments.rejected.json", "damaged", DONE, True),
        ("original.user3.rejected.png", "damaged", DONE, True),
    ],
)
def test_merge_and_tally_read_the_folders_of_their_files(
    coordinator, name, content, code, warns
):
    data = rejection_of(bytes(32) if content == "other" else ORIGINAL.digest)
    (coordinator.folder / "mail").mkdir()
    coordinator.put(name, data[:9] if content == "damaged" else data)
    files = coordinator.sign("user1"), coordinator.sign("user2")

    merged = coordinator.merge(*files)

    assert (merged.code, coordinator.tally(*files).code) == (code, code)
    assert coordinator.out.exists() is (code == DONE)
    assert len(merged.json["rejections"]) == (code == REFUSED)
    assert ("may be a rejection" in merged.err) is warns


@pytest.mark.parametrize(
    ("name", "size", "advice"),
    [
        ("original.user3.rejected.json", None, "Resolve the objection with the approver."),
        ("original.user3.rejected.json", 9, "If it is not a rejection, remove the file."),
    ],
)
def test_merge_says_how_to_resolve_an_objection(coordinator, name, size, advice):
    coordinator.put(name, rejection_of(ORIGINAL.digest)[:size])
    files = map(coordinator.sign, ("user1", "user2"))
    assert advice in coordinator.merge(*files, more=()).out


@pytest.mark.long
def test_merge_needs_a_reason_if_a_folder_is_too_large_to_read(coordinator):
    files = coordinator.sign("user1"), coordinator.sign("user2")
    for number in range(MAX_NAMES):
        (coordinator.folder / f".{number}").touch()

    refused = coordinator.merge(*files, more=())

    assert (refused.code, coordinator.out.exists()) == (REFUSED, False)
    assert f"{coordinator.folder} has more than 20000 entries" in refused.out + refused.err
    assert "Move the unrelated files" in refused.out
    answer = "--override-reason", "All agreed", *printed_despite(refused)
    assert coordinator.merge(*files, more=answer).code == DONE


def test_merge_records_the_reason_for_an_override_and_does_not_print_blocked(coordinator):
    data = rejection_of(ORIGINAL.digest)
    files = *map(coordinator.sign, ("user1", "user2")), coordinator.put("no.json", data)
    unnamed = coordinator.merge(*files, more=("--override-reason", "Checked", "--json"))
    names = printed_despite(unnamed)
    assert (unnamed.code, names[1].startswith("user3-")) == (REFUSED, True)
    assert coordinator.merge(*files, more=("--override-reason", ".", *names)).code == REFUSED

    ended = coordinator.merge(*files, more=("--override-reason", "Checked", *names))

    assert (ended.code, "Blocked" in ended.out, "Overridden" in ended.out) == (
        DONE,
        False,
        True,
    )
    (entry,) = coordinator.journal.find(JournalEvent.REJECTION_OVERRIDDEN)
    assert (entry.text("override_reason"), coordinator.out.exists()) == ("Checked", True)


def test_merge_refuses_an_inconsistent_original_token_but_accepts_an_expired_one(
    coordinator,
):
    coordinator.put("original.json", a_file_of({**fields_of(ORIGINAL), "service": "user"}))
    ended = coordinator.merge(coordinator.sign("user1"), coordinator.sign("user2"))
    assert (ended.code, coordinator.out.exists()) == (REFUSED, False)
    stops = [finding for finding in ended.json["findings"] if finding["verdict"] == "stop"]
    assert [(finding["id"], finding["file"]) for finding in stops] == [
        ("T4", coordinator.path("original.json"))
    ]
    old = a_service_token(service="key-usage", requester="user1", issued_at=0)
    coordinator.put("original.json", a_file(old))
    ended = coordinator.merge(
        coordinator.sign("user1", token=old), coordinator.sign("user2", token=old)
    )
    assert (ended.code, findings_of(ended)[0], ended.json["verdict"]) == (
        DONE,
        ("T6", None),
        "doubt",
    )


def test_merge_verifies_and_counts_approvals_already_in_the_original_token_file(coordinator):
    approval = an_approval("user1", signature=keys()["user1"].sign(ORIGINAL.digest))
    coordinator.put("original.json", a_file(ORIGINAL.with_approval(approval)))
    ended = coordinator.merge(coordinator.sign("user2"))
    assert (ended.code, findings_of(ended)) == (DONE, [("M1", "user1"), ("M1", "user2")])


def test_merge_refuses_login_token(coordinator):
    coordinator.put("original.json", a_file(a_login_token()))
    ended = coordinator.merge(coordinator.sign("user1"))
    assert (ended.code, "Only service tokens can be merged" in ended.err) == (REFUSED, True)


def test_merge_writes_all_or_only_needed_approvals_and_never_overwrites(coordinator):
    signed = [coordinator.sign(name) for name in keys()]
    coordinator.merge(*signed)
    assert len(coordinator.merged().approvals) == 3
    before = coordinator.out.read_bytes()
    taken = coordinator.merge(*signed)
    assert (taken.code, coordinator.out.read_bytes()) == (FILE, before)
    assert "will not be overwritten" in taken.json["error"]["detail"]
    coordinator.out = coordinator.folder / "fewest.json"
    assert coordinator.merge(*signed, more=("--at-most-needed",)).code == DONE
    assert len(coordinator.merged().approvals) == 2


def test_tally_counts_approvals_without_writing(coordinator):
    signed = [coordinator.sign("user1"), coordinator.sign("user2")]
    before = everything_below(coordinator.folder)
    complete, too_few = coordinator.tally(*signed), coordinator.tally(signed[0])
    assert (complete.code, too_few.code) == (DONE, TOO_FEW)
    assert complete.json["format"] == "approver-gui/tally/1"
    assert (complete.json["counted"], too_few.json["missing"]) == (2, 1)
    assert "out" not in complete.json
    assert everything_below(coordinator.folder) == before


def test_text_output_shows_approvers_findings_and_missing_count(coordinator):
    first, second = coordinator.sign("user1"), coordinator.sign("user2")
    ended = coordinator.tally(first, coordinator.sign("user3", key="user2"), more=())
    assert ended.code == TOO_FEW
    assert {
        "  user1           approved, verified",
        "  user2           waiting",
        "  user3           does not count",
        coordinator.path("user3-user2.json"),
        "  Counted         1 of 2 needed",
        "  Missing         1",
        "  Verdict         doubt",
    } <= {*ended.out.splitlines()}
    assert "  M11 doubt  This signature is listed under user3" in ended.out
    assert coordinator.merge(first, more=()).out.endswith("Nothing was written.\n")
    assert coordinator.merge(first, second, more=()).out.endswith(
        f"Saved and read back: {coordinator.out}\n"
    )


def put_full_roster(coordinator, **policy):
    members = [RosterUser(name, "crypto-user", key=key.public) for name, key in keys().items()]
    coordinator.put("roster.json", dump(Roster(tuple(members), policy=Policy(**policy))))


def test_roster_policy_is_enforced_and_sets_default_quorum(coordinator):
    signed, wrong_role = coordinator.sign("user1"), coordinator.sign("user2", role="admin")
    without_need = coordinator.run("tally", "original.json", signed, "--json")
    assert (without_need.code, "--need M" in without_need.json["error"]["hint"]) == (
        USAGE,
        True,
    )
    assert findings_of(coordinator.tally(wrong_role)) == [("M10", "user2")]
    put_full_roster(coordinator, needed=1)
    assert coordinator.run("tally", "original.json", signed, "--json").json["needed"] == 1
    assert coordinator.tally(signed, need="3").json["missing"] == 2  # --need takes precedence
    assert findings_of(coordinator.tally(wrong_role)) == [("M10", "user2")]
    put_full_roster(coordinator, needed=2, excludes_requester=True)
    ended = coordinator.tally(signed, coordinator.sign("user2"))
    assert (ended.code, ("M17", "user1") in findings_of(ended)) == (TOO_FEW, True)


def test_invalid_roster_exits_with_file_error(coordinator):
    coordinator.put("roster.json", b'{"user1": "original.json"}')
    ended = coordinator.merge(coordinator.sign("user1"), more=())
    assert (ended.code, ended.out, "not a PEM file" in ended.err) == (FILE, "", True)
    coordinator.put_json(
        "roster.json", {"user1": coordinator.path("keys/user1.pem")}
    )  # an absolute path
    assert coordinator.tally(coordinator.sign("user1"), need="1").code == DONE


@pytest.mark.parametrize("encode", [pem_of, rsa_key.PrivateKey.der])
@pytest.mark.parametrize("name", ["user3.sig", "user3.pub", "user3.json"])
def test_private_key_is_named_with_the_advice_to_replace_it(coordinator, name, encode):
    path = coordinator.path(coordinator.put(name, encode(keys()["user3"])))
    ended = coordinator.tally(coordinator.sign("user1"), path)
    (message,) = (it["words"] for it in ended.json["findings"] if it["id"] == "M4")
    assert "tell its owner to replace the key" in message
    assert "again" not in message
