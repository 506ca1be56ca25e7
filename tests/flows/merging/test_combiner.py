# SPDX-License-Identifier: Apache-2.0
"""Tests for the complete results and messages of combining signatures."""

import json
import re
from base64 import b64encode
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from approver_gui.errors import FileAccessError
from approver_gui.flows.cluster.cluster_connection import Embedded, Local
from approver_gui.flows.cluster.cluster_identity import (
    ClusterIdentity,
    ClusterPurpose,
    KnownClusters,
)
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.merging.combiner import Combiner
from approver_gui.flows.merging.input_files import (
    InputFile,
    InputKind,
    problem_of,
    read_input,
    require_one_roster,
    select_files,
    too_many_files,
)
from approver_gui.flows.merging.roster_requirement import has_recorded_policy
from approver_gui.journal import Journal, JournalEvent
from approver_gui.keys.team.loose_signatures import _USUAL_WORDS
from approver_gui.keys.team.roster import Roster, RosterUser, dump
from approver_gui.signing.checks import Verdict
from approver_gui.tokens import operation_file, request_file
from approver_gui.tokens.codec import parse
from approver_gui.tokens.rejection import REJECTION_TYPE
from approver_gui.tokens.voters import Policy
from tests.builders import NOW, a_file, a_login_token, a_service_token, a_signature, an_approval
from tests.cli.console import Console
from tests.flows.approving.operation import a_sheet
from tests.flows.ceremony.replies import rejection_of
from tests.flows.receipts.receipt_builders import (
    a_receipt,
    a_rejection,
    an_earlier_token,
    private_key_of,
)
from tests.flows.refusals import error_texts, refusal_texts
from tests.hsm.approvers import approved_sheet, key_of
from tests.tokens.bare_tokens import BARE_TOKEN, raw_signature, signature_entry

SHEET = operation_file.new(a_sheet(BARE_TOKEN))
OTHER = a_service_token()
DUPLICATE = (
    "Two users have the same signature or public key, and one person cannot sign for two."
    " Check the user names."
)


def given(name, data):
    return InputFile(name, data, Path(name))


def key(name, owner=""):
    return given(f"keys/{name}.pub", key_of(owner or name).public.pem())


def bare(name):
    return given(f"{name}.sig", raw_signature(name))


def roster(*names):
    users = (RosterUser(name, "crypto-user", key=key_of(name).public) for name in names)
    return given("team.json", dump(Roster(tuple(users))))


def stored(name, data):
    Path(name).write_bytes(data)
    return read_input(Path(name))


ORIGINAL = given("a.token.json", a_file(BARE_TOKEN))
SIGNED = given("signed.json", a_file(BARE_TOKEN.with_approval(an_approval())))
LATER = a_service_token(issued_at=NOW)
NEXT = given("next.json", a_file(LATER))
NEXT_SIGNED = given("next.signed.json", a_file(LATER.with_approval(an_approval())))


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def combine(*files, original=ORIGINAL, team=None, has_policy=False, now=NOW, **quorum):
    path = stored(team.name, team.data).path if team else None
    combiner = Combiner(None, lambda: has_policy, tuple)
    return combiner.combine(original, files, path, now, **{"need": 2, **quorum})


def a_journal():
    return Journal(Path("journal.jsonl"), lambda: NOW)


def findings(combination):
    return [(it.check_id, it.verdict, it.file, str(it.words)) for it in combination.findings]


@pytest.mark.parametrize(
    ("data", "kind"),
    [
        (lambda: ORIGINAL.data, InputKind.TOKEN),
        (a_signature, InputKind.SIGNATURES),
        (lambda: key("ann").data, InputKind.PUBLIC_KEY),
        (lambda: roster("ann").data, InputKind.ROSTER),
        (lambda: operation_file.dump(SHEET), InputKind.SHEET),
        (REJECTION_TYPE.encode, InputKind.REJECTION),
        (lambda: b'{"ann": "ann.pub", "ben": "missing.pub"}', InputKind.ROSTER),
        (lambda: b'{"ben": "missing.pub"}', InputKind.OTHER),
        (lambda: b'{"signature": "ann.pub"}', InputKind.OTHER),
        (lambda: a_file(a_login_token()), InputKind.OTHER),
        (lambda: b"%PDF-1.7\n", InputKind.OTHER),
    ],
)
def test_kind_depends_on_the_content(data, kind):
    stored("ann.pub", b"")
    assert stored("file", data()).kind is kind


@pytest.mark.parametrize(
    ("path", "typed", "name"),
    [
        ("ann.pub", None, "ann"),
        ("", None, ""),
        ("ann.pub", "Ben", "ben"),
        ("ann.pub", "b n", ""),
    ],
)
def test_given_username_replaces_the_one_in_the_file_name(path, typed, name):
    file = read_input(Path(path), typed) if path else InputFile("ann", b"")
    assert (file.username, file.data, file.path) == (name, b"", Path(path) if path else None)


def test_problem_is_reported_only_for_unusable_files():
    missing, damaged = read_input(Path("missing")), given("damaged", b"{")
    assert (missing.name, problem_of(missing)) == ("missing", missing.untrusted.detail)
    assert str(problem_of(damaged)) == refusal_texts(parse, b"{")[1]
    assert problem_of(bare("ann")) is problem_of(given("x", a_file(a_login_token()))) is None
    with pytest.raises(FileAccessError):
        combine(original=missing)
    assert [it.file for it in combine(missing, damaged).findings] == ["damaged", "missing"]


@pytest.mark.parametrize(
    ("files", "minutes", "current", "set_aside"),
    [
        ([SIGNED, ORIGINAL], 0, ORIGINAL, ()),
        ([SIGNED, ORIGINAL], 20, ORIGINAL, ()),
        ([ORIGINAL, SIGNED, NEXT], 0, NEXT, (ORIGINAL, SIGNED)),
        ([ORIGINAL, NEXT_SIGNED], 8, ORIGINAL, ()),
        ([ORIGINAL, NEXT_SIGNED], 9, NEXT_SIGNED, (ORIGINAL,)),
        ([given("0.json", a_file(OTHER)), ORIGINAL, SIGNED], 0, ORIGINAL, ()),
    ],
)
def test_newest_token_is_current_unless_only_a_reply_is_newer(
    files, minutes, current, set_aside
):
    for order in (files, files[::-1]):
        selection = select_files(order, NOW + timedelta(minutes=minutes))
        assert (selection.original, selection.set_aside) == (current, set_aside)


def test_colleagues_reply_does_not_replace_a_valid_token_that_was_signed_here():
    approval = an_approval("ann", signature=raw_signature("ann"))
    own = given("own.json", a_file(BARE_TOKEN.with_approval(approval)))
    assert select_files([NEXT_SIGNED, own], NOW, [key_of("ann").public]).original == own


@pytest.mark.parametrize(
    ("signed_s", "copied_s", "count"), [(-9, 0, 2), (9, 20, 1), (-9, -20, 1)]
)
def test_unverified_signature_is_set_aside_if_older_than_token_and_file(
    signed_s, copied_s, count
):
    ann = replace(bare("ann"), modified_s=NOW.timestamp() + signed_s)
    token = replace(NEXT, modified_s=NOW.timestamp() + copied_s)
    assert len(select_files([ORIGINAL, ann, token], NOW).set_aside) == count


def test_key_and_signature_with_different_names_get_a_note_until_corrected():
    laptop = key("laptop", "ann")
    assert "suggests ann." in findings(combine(bare("ann"), laptop))[-1][3]
    assert names_and_checks(bare("ann"), replace(laptop, given_username="ann")) == (
        ["ann"],
        ["M1"],
    )


def test_different_rosters_and_too_many_files_are_refused():
    first = roster("ann")
    require_one_roster([first, given("copy.json", first.data), ORIGINAL])
    assert refusal_texts(
        require_one_roster, [first, given("a/old.json", roster("ben").data)]
    ) == (
        "Only one roster can be used",
        "These rosters differ: team.json, old.json.",
        "Remove all but your team's current roster.",
    )
    assert error_texts(too_many_files()) == (
        "Too many files",
        "The list can contain at most 100 files.",
        "Add only the token, its signatures and the public keys.",
    )


def test_login_token_is_refused():
    assert refusal_texts(combine, original=given("login.json", a_file(a_login_token()))) == (
        "Only service tokens can be merged",
        "login.json is a registration or login token, which has only one signer.",
        "Specify the token that the cluster issued for an operation.",
    )


@pytest.mark.parametrize(
    ("file", "why"),
    [
        (lambda: given("a/s", operation_file.dump(SHEET)), "s is an operation sheet."),
        (lambda: roster("ann"), "team.json is a roster."),
        (lambda: bare("ann"), "This computer has recorded an approval policy."),
        (
            lambda: stored("a.token.sheet.json", b"{"),
            "a.token.sheet.json is an operation sheet.",
        ),
        (
            lambda: stored("b.sheet.json", operation_file.dump(SHEET)) and bare("ann"),
            "b.sheet.json is an operation sheet.",
        ),
    ],
)
def test_roster_is_required_if_there_may_be_a_policy(file, why):
    assert refusal_texts(combine, file(), has_policy=True) == (
        "A roster is required",
        f"{why} Only the roster shows which approvals your team requires.",
        "Specify --roster: your team's roster or, if it has none, a JSON list of key files."
        ' For example, save {"ann": "ann.pub", "ben": "ben.pub"} as keys.json in the folder of'
        " the public keys, and specify that file.",
    )


def test_unclear_key_files_are_refused():
    title = "Cannot match the public keys to users"
    hint = "Name the key's HSM user by writing USER=FILE."
    assert refusal_texts(combine, key("id_rsa", "ann")) == (
        title,
        "It is unclear whose key id_rsa.pub is. An HSM user name has only letters, digits and"
        " underscores.",
        hint,
    )
    files = key("ann"), key("ann_key", "ann"), key("ann (1)", "ben")
    detail = "ann.pub and ann (1).pub are different keys for ann."
    assert refusal_texts(combine, *files) == (title, detail, hint)


@pytest.mark.parametrize(("has_roster", "source"), [(True, "The roster"), (False, "A token")])
def test_quorum_value_is_required(has_roster, source):
    team = roster("ann") if has_roster else None
    assert refusal_texts(combine, team=team, need=None) == (
        "The number of required approvals is unknown",
        f"{source} does not specify how many approvals are required.",
        "Specify --need M, using the cluster's quorum value.",
    )


def test_roster_replaces_key_files():
    result = combine(key("ben"), given("sig", raw_signature("ben")), team=roster("ann"))
    assert findings(result) == [
        (
            "M4",
            Verdict.DOUBT,
            "keys/ben.pub",
            "This public key is ignored, because only the roster's keys are used.",
        ),
        (
            "M8",
            Verdict.DOUBT,
            "sig",
            "This is a signature, but it was not made with any known key. Add the signer's"
            " public key, or ask which user they are.",
        ),
    ]
    assert (result.has_roster, result.key_files, result.unverified) == (True, {}, ())


@pytest.mark.parametrize("is_stored", [False, True])
def test_sheet_of_the_token_is_found_and_its_signatures_are_counted(is_stored):
    other = operation_file.new(a_sheet(BARE_TOKEN, reason="Another reason"))
    unrelated = given("x", operation_file.dump(operation_file.new(a_sheet(OTHER))))
    files = [
        given(it, approved_sheet(sheet, it)) for it, sheet in (("ann", SHEET), ("ben", other))
    ]
    stored("a.token.sheet.json", operation_file.dump(SHEET) if is_stored else unrelated.data)
    result = combine(unrelated, *files, team=roster("ann", "ben"))
    sheet, name = (SHEET, "ann") if is_stored else (other, "ben")
    assert (result.sheet.body, result.tally.sheet.names) == (sheet.body, {name})


@pytest.mark.parametrize(
    ("entries", "check_id", "message"),
    [
        ([("ann",)], "M1", "The signature from ann matches ann.pub."),
        (
            [("ann", "ben")],
            "M14",
            "The signature from ann does not match ann.pub. Ask them to sign again, and report"
            " it if they never signed. Use another public key only after you compare it with"
            " its owner.",
        ),
        (
            [("ben",)],
            "M8",
            "The signature from ben is not verified, because it has no public key.",
        ),
        ([("b n", "ben")], "M8", "b n is not a valid HSM user name."),
        (
            [("ben",), ("ben", "cat")],
            "M14",
            "There are different signatures from ben, and at most one can be correct. Add"
            " their public key.",
        ),
        ([("ben",), ("cat", "ben")], "M15", DUPLICATE),
        *(
            (
                [(name, "ann")],
                "M11",
                f"This signature is listed under {name} but was made with the key in ann.pub."
                f" If that is the key of {name}, correct its user name. Otherwise, ask the"
                " signer to use their own name.",
            )
            for name in ("ben", "dan")
        ),
        (
            [("ben", None, "admin")],
            "M10",
            "The file gives ben the role admin, but this token needs the role crypto-user."
            " Correct the role in the file.",
        ),
    ],
)
def test_findings_name_key_files_without_a_roster(entries, check_id, message):
    files = [given(f"{number}.json", signature_entry(*it)) for number, it in enumerate(entries)]
    result = combine(key("ann"), key("dan"), *files)
    assert {(it.check_id, str(it.words)) for it in result.findings} == {(check_id, message)}
    assert (result.has_roster, result.key_files) == (
        False,
        {"ann": "ann.pub", "dan": "dan.pub"},
    )
    assert len(result.unverified) == ("not verified" in message)
    assert {
        str(approver_status.why)
        for approver_status in result.tally.approver_statuses
        if approver_status.why
    } <= {message}


def test_unusable_key_is_reported_and_the_next_one_is_read():
    damaged = given("ben.pub", b"-----BEGIN PUBLIC KEY-----\nAAAA\n-----END PUBLIC KEY-----\n")
    result = combine(damaged, key("ann"))
    ((*facts, message),) = findings(result)
    assert (facts, result.key_files) == (["M4", Verdict.DOUBT, "ben.pub"], {"ann": "ann.pub"})
    assert message.startswith("This public key cannot be used. ")
    assert {"None", "{why}", "{fix}"}.isdisjoint(message.split())


def test_old_token_is_a_warning_and_a_contradictory_one_is_a_stop():
    old = combine(key("ann"), bare("ann"), need=1, now=NOW + timedelta(days=400))
    assert [it[:2] for it in findings(old)] == [("T6", Verdict.DOUBT), ("M1", Verdict.GOOD)]
    assert (old.verdict, old.can_save(with_unverified=False)) == (Verdict.DOUBT, True)
    original = given("x.json", a_file(replace(BARE_TOKEN, service="user")))
    stopped = combine(key("ann"), bare("ann"), need=1, original=original)
    assert (stopped.verdict, stopped.can_save(with_unverified=True)) == (Verdict.STOP, False)


@pytest.mark.parametrize(
    ("keys", "options", "names"),
    [
        (["cat"], {"with_unverified": True}, ["cat", "ann"]),
        (["ann", "ben", "cat"], {"with_unverified": False}, ["ann", "ben", "cat"]),
        (
            ["ann", "ben", "cat"],
            {"with_unverified": True, "at_most_needed": True},
            ["ann", "ben"],
        ),
    ],
)
def test_save_adds_only_as_many_unverified_signatures_as_are_missing(keys, options, names):
    path = Path("out.json")
    combine(*map(key, keys), *map(bare, ("ann", "ben", "cat"))).save(
        path, a_journal(), decide((), "", None), **options
    )
    written = [
        (it["username"], it["role"]) for it in json.loads(path.read_bytes())["signatures"]
    ]
    assert written == [(name, "crypto-user") for name in names]


def test_save_refuses_an_incomplete_file():
    result = combine(key("ann"), bare("ann"), bare("ben"))
    assert refusal_texts(
        result.save, Path("out.json"), a_journal(), decide((), "", None), with_unverified=False
    ) == (
        "The signatures cannot be combined",
        "Approvals are missing, or a file does not belong to this token.",
        "Nothing was written. Check the list of files.",
    )
    assert not Path("out.json").exists()


@pytest.mark.parametrize("place", ["given", ".", "replies", "elsewhere"])
def test_rejection_of_a_request_counts_if_the_request_is_given_or_nearby(place):
    request = request_file.new(SHEET.sheet)
    for folder in ("given", "replies", "elsewhere"):
        Path(folder).mkdir()
    stored("damaged.request.json", b"{")
    stored("a.token.sheet.json", operation_file.dump(SHEET))
    request_input = stored(f"{place}/a.request.json", request_file.dump(request))
    files = [stored("replies/no.json", rejection_of(request, "ann")[1])]
    result = combine(*files, *[request_input] * (place == "given"), team=roster("ann"))
    (message,) = (it[3] for it in findings(result) if it[2] == files[0].name)
    assert message == (
        "This rejection is for a different token."
        if place == "elsewhere"
        else "ann rejected the request for this operation: wrong account"
    )


@pytest.mark.parametrize(
    ("name", "data", "expected"),
    [
        ("a.json", dump(Roster()), False),
        ("a.json", dump(Roster(policy=Policy(excludes_requester=True))), True),
        ("a.json", b"{", True),
        ("a.txt", b"{", False),
    ],
    ids=["no policy", "policy", "damaged", "other file"],
)
def test_stored_roster_is_a_recorded_policy_if_it_has_one_or_is_damaged(
    tmp_path, name, data, expected
):
    console = Console(tmp_path / "home")
    places = console.places
    places.rosters_folder.mkdir(parents=True, exist_ok=True)
    (places.rosters_folder / name).write_bytes(data)
    assert has_recorded_policy(Journal(places.journal_file, console.clock), places) is expected


@pytest.mark.parametrize(
    ("payload", "signer", "count"),
    [(b"pay 10", "user2", 1), (b"pay 10", "user1", 0), (b"pay 11", "user2", 0)],
)
@pytest.mark.parametrize("is_given", [True, False])
def test_earlier_tokens_rejection_applies_until_its_key_approves(
    tmp_path, payload, signer, count, is_given
):
    earlier, current = an_earlier_token(payload), a_receipt(on_sheet=(signer,))
    users = tuple(RosterUser(it, key=private_key_of(it).public) for it in ("user1", "user2"))
    contents = {
        "token.json": a_file(current.token),
        "token.sheet.json": operation_file.dump(current.sheet),
        "no.json": a_rejection(earlier.digest).data,
        "earlier.sheet.json": operation_file.dump(earlier.statement),
        "roster.json": dump(Roster(users)),
    }
    for name, data in contents.items():
        (tmp_path / name).write_bytes(data)
    token, *files, _earlier, roster = (read_input(tmp_path / name) for name in contents)

    files = files if is_given else files[:1]

    result = Combiner(None, bool, tuple).combine(token, files, roster.path, NOW, need=2)

    assert len(result.objections) == count


# --- User names in file names ---

WORDS = _USUAL_WORDS.split("|")


def names_and_checks(*files, **options):
    result = combine(*files, **options)
    names = [it.username for it in (*result.tally.approvals, *result.unverified)]
    return names, sorted(it.check_id for it in result.findings)


@pytest.mark.long
@pytest.mark.parametrize("word", WORDS)
def test_name_that_accompanies_a_signature_decides_whose_key_a_file_is(word):
    for name in ("li", f"li_{word}"):
        token = BARE_TOKEN.with_approval(
            an_approval(name.title(), signature=raw_signature("ann"))
        )
        for reply in (
            replace(bare("ann"), given_username=name),
            given("reply.json", signature_entry(name.upper(), "ann")),
            given("reply.json", a_file(token)),
        ):
            for stem in (f"li_{word}", f"Li_{word}_public_key (1)"):
                assert names_and_checks(reply, key(stem, "ann")) == ([name], ["M1"])
    reply = given("reply.json", signature_entry(word, "ann"))
    assert names_and_checks(reply, key(word, "ann")) == ([word], ["M1"])


@pytest.mark.parametrize("word", WORDS)
def test_users_whose_names_differ_by_a_usual_word_are_kept_apart(word):
    name = f"ann_{word}"
    files = (
        bare("ann"),
        key("ann"),
        given(f"{name}.sig", raw_signature("ben")),
        key(name, "ben"),
    )
    assert names_and_checks(*files) == (["ann", name], ["M1", "M1"])
    wrong = given("reply.json", signature_entry(name, "ann"))
    assert names_and_checks(wrong, key(name, "ben")) == ([], ["M14"])

    user = RosterUser(name, "crypto-user", key=key_of("ann").public)
    team = given("team.json", dump(Roster((user,))))
    (finding,) = combine(files[2], team=team).findings
    assert (finding.check_id, finding.username) == ("M14", name)


@pytest.mark.parametrize("word", WORDS)
def test_name_is_never_shortened_without_a_note(word):
    is_kept = word in ("bin", "dat")
    names = [f"li_{word}" if is_kept else "li"]
    notes = [] if is_kept else ["M32"]
    unverified = given(f"li_{word}.sig", raw_signature("ann"))
    assert names_and_checks(unverified) == (names, [*notes, "M8"])
    nameless = given("signature.bin", raw_signature("ann"))
    key_file = key(f"li_{word}", "ann")
    assert names_and_checks(nameless, key_file) == (names, ["M1", *notes])
    assert names_and_checks(unverified, key_file) == (names, ["M1", *notes])
    assert names_and_checks(given("li.sig", raw_signature("ann")), key_file) == (["li"], ["M1"])
    assert names_and_checks(nameless, replace(key_file, given_username="Li")) == (
        ["li"],
        ["M1"],
    )


# --- Signatures of the wrong size ---


def advice(data):
    result = combine(given("ann.sig", data))
    (finding,) = result.findings
    assert (finding.check_id, result.unverified) == ("M4", ())
    assert "Ask for the file again" not in str(finding.words)
    return str(finding.words)


@pytest.mark.long
@pytest.mark.parametrize(
    "console",
    ["cp850", *(pytest.param(n, marks=pytest.mark.long) for n in ("cp437", "cp1252", "utf-8"))],
)
@pytest.mark.parametrize("encoding", ["utf-16", "utf-8", "utf-8-sig", "ascii"])
def test_signature_redirected_in_powershell_is_answered_with_out_option(console, encoding):
    for first in range(256):
        lines = re.sub(rb"\r\n|\r|\n", b"\r\n", bytes([first, *range(255, 0, -1)]) + b"\n")
        data = lines.decode(console, "replace").encode(encoding, "replace")
        if len(data) > 256:
            assert "-out option" in advice(data)
    if encoding == "utf-16":
        text = b64encode(data)
        assert "PowerShell" in advice(text)
        assert "PowerShell" in advice(
            b"-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----" % text
        )


@pytest.mark.long
def test_signature_that_is_one_byte_short_is_answered_with_leading_zero():
    whole = raw_signature("ann")
    for first in range(256):
        short = bytes([first]) + whole[2:]
        assert "leading zero" in advice(short)
        assert "leading zero" in advice(b64encode(short))
    for file in (
        signature_entry("ann"),
        a_file(BARE_TOKEN.with_approval(an_approval(signature=whole))),
    ):
        assert "leading zero" in advice(file.replace(b64encode(whole), b64encode(whole[1:])))


@pytest.mark.parametrize("size", [384, 512])
def test_signature_of_a_larger_key_is_answered_with_the_key_size(size):
    assert "RSA-2048" in advice(b"\x99" * size)


REHEARSAL = ClusterIdentity("cluster-embedded-abcdefgh", frozenset({"EMBEDDED-ABCDEFGH-0001"}))
REAL = ClusterIdentity("cluster-abc234defgh", frozenset({"5.3G1941-ICM000123"}))


@pytest.mark.parametrize(
    ("met", "claimed", "expected"),
    [
        ([REHEARSAL], REHEARSAL, False),
        ([ClusterIdentity(), REHEARSAL], REHEARSAL, False),
        ([], REHEARSAL, True),
        ([REHEARSAL], replace(REHEARSAL, hsms=REHEARSAL.hsms | REAL.hsms), True),
        ([REHEARSAL, REAL], REHEARSAL, True),
        ([REAL], REAL, True),
    ],
    ids=["own", "first anonymous", "only claimed", "real HSM", "real roster", "only purpose"],
)
def test_policy_is_ignored_only_for_own_embedded_cluster(tmp_path, met, claimed, expected):
    console = Console(tmp_path / "home")
    places = console.places
    places.rosters_folder.mkdir(parents=True, exist_ok=True)
    clusters = KnownClusters(places.clusters_file)
    for identity in met:
        connection = Local() if identity is REAL else Embedded(tmp_path / "a.cluster")
        cluster, _is_new = clusters.meet(connection, identity, NOW)
        clusters.name(cluster.id, cluster.name, cluster.colour, ClusterPurpose.REHEARSAL)
        data = dump(Roster(policy=Policy(excludes_requester=True)))
        (places.rosters_folder / f"{cluster.id}.json").write_bytes(data)
    journal = Journal(places.journal_file, console.clock)
    journal.record(
        JournalEvent.RULES_SEEN, cluster=claimed.cluster_id, hsms=tuple(claimed.hsms)
    )

    assert has_recorded_policy(journal, places) is expected
    places.clusters_file.write_bytes(b"[]")
    assert has_recorded_policy(journal, places)


def test_example_in_roster_hint_works():
    hint = refusal_texts(combine, bare("ann"), has_policy=True)[2]
    team = stored("keys.json", re.search(r"\{.*\}", hint)[0].encode())
    keys = [stored(f"{name}.pub", key_of(name).public.pem()) for name in ("ann", "ben")]

    result = combine(bare("ann"), bare("ben"), *keys, team=team, has_policy=True)

    assert result.can_save(with_unverified=False)


@pytest.mark.parametrize(
    ("name", "has_note"),
    [
        ("sig1.b64", False),
        ("reply_2.sig", False),
        ("admin.sig.bin", True),
        ("ann_approval.sig", False),
        ("ann2.sig", True),
        ("ann_admin.sig", True),
        ("reply_ben.sig", True),
    ],
)
def test_signature_file_gets_a_note_only_if_it_may_name_another_user(name, has_note):
    _names, checks = names_and_checks(given(name, bare("ann").data), key("ann"))
    assert ("M32" in checks) is has_note


def test_rejected_token_is_saved_without_a_roster_but_only_with_a_recorded_reason():
    rejection = given("no.json", a_rejection(BARE_TOKEN.digest).data)
    result = combine(key("ann"), key("ben"), bare("ann"), bare("ben"), rejection)
    path, journal = Path("out.json"), a_journal()

    refusal = refusal_texts(
        result.save, path, journal, decide((), " ", None), with_unverified=False
    )
    assert (refusal[0], path.exists()) == ("A rejection cannot be verified", False)

    result.save(
        path, journal, decide((), " I \n asked ", result.objections), with_unverified=False
    )
    (entry,) = journal.find(JournalEvent.REJECTION_OVERRIDDEN)
    assert (entry.text("override_reason"), path.exists()) == ("I asked", True)
