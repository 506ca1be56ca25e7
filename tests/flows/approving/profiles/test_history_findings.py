# SPDX-License-Identifier: Apache-2.0
"""Tests for the findings that are reported when a request is opened.

They cover the comparison with earlier payloads, skipped checks and exceeded limits.
"""

from dataclasses import replace
from pathlib import Path

import pytest

from approver_gui.errors import TokenFileError
from approver_gui.flows.approving.files.folder_search import collect_related_files, with_payload
from approver_gui.flows.approving.files.related_files import question, recorded_question
from approver_gui.flows.exchange.nearby_files import MOST_FILES, MOST_READ
from approver_gui.payloads.preview import MAX_DRAWN_BYTES, MOST_COMPARED
from approver_gui.tokens.sheet import PayloadFacts, SheetCluster, SheetKey
from tests.flows.approving.operation import (
    DESPITE_FINDINGS,
    ECDSA_ARGUMENTS,
    FEBRUARY,
    MARCH,
    PAYLOAD,
    Request,
    key_token,
    march,
    open_next,
    write_token,
)
from tests.keys.stand_ins import a_key
from tests.payloads.real_life import PDF, SUPPLIERS, payments, rpm_header, to_be_signed

RELEASED = Path(__file__).parents[3] / "data/released-payloads-4d752b3.json"
SWAPPED = payments([(SUPPLIERS[0][0], "LT601010012345678901", "830.00", "EUR", "")])


def texts(opened, check_id, mark):
    matching = (f for f in opened.findings if (f.check_id, f.mark) == (check_id, mark))
    return " ".join(str(finding.words) for finding in matching)


def identity(name, cluster_id, fingerprint):
    key = SheetKey("0x220d", "release-key", fingerprint and fingerprint * 32)
    return {"cluster": SheetCluster(name, cluster_id), "key": key}


@pytest.mark.parametrize(
    ("before", "now", "is_compared"),
    [
        (("Pay", "", None), ("Pay", "cluster-a", None), True),
        (("Pay", "", b"1"), ("Pay", "cluster-a", b"2"), True),
        (("Pay", "cluster-a", b"1"), ("Pay", "", b"2"), True),
        (("Pay", "cluster-a", b"1"), ("New", "cluster-a", b"2"), True),
        (("Pay", "cluster-a", b"1"), ("New", "cluster-b", None), True),
        (("Pay", "cluster-a", b"1"), ("New", "cluster-b", b"1"), True),
        (("Pay", "cluster-a", b"1"), ("Pay", "cluster-b", b"2"), False),
    ],
)
def test_payload_is_compared_with_history_if_the_cluster_or_key_fingerprint_matches(
    approver, before, now, is_compared
):
    request = Request(SWAPPED, sheet=identity(*now), earlier=(march(**identity(*before)),))
    opened = request.opened(approver)
    assert ("has changed since the last file" in texts(opened, "S10", "doubt")) is is_compared
    assert is_compared or texts(opened, "S12", "doubt")


def test_differences_from_the_last_approved_payload_are_the_first_finding(approver):
    assert Request(SWAPPED, earlier=(MARCH,)).opened(approver).findings[0].check_id == "S10"


def test_new_requester_is_a_note(approver):
    token = key_token(requester="user8")
    request = replace(MARCH, token=token, sheet={"requester": "user8"}, earlier=(FEBRUARY,))
    opened = request.opened(approver)
    assert "user8 is a new requester" in texts(opened, "S10", "note")
    assert not texts(opened, "S10", "doubt")


def test_requester_in_another_case_is_not_new(approver):
    earlier = replace(
        FEBRUARY, token=key_token(requester="User8"), sheet={"requester": "User8"}
    )
    token = key_token(requester="USER8")
    request = replace(MARCH, token=token, sheet={"requester": "USER8"}, earlier=(earlier,))
    assert "new requester" not in texts(request.opened(approver), "S10", "note")


def test_reason_with_a_false_total_is_a_warning(approver):
    opened = march(reason="Suppliers, 204.50 EUR").opened(approver)
    assert "add up to 1,204.50 EUR" in texts(opened, "S9", "doubt")


def test_passed_checks_are_listed(approver):
    assert "No payment appears twice." in texts(MARCH.opened(approver), "S9", "good")


def test_skipped_check_is_a_warning_only_if_it_ran_on_earlier_payloads(approver):
    letter = Request(b"Please use DE02120300000000202051 from now on.\n", "letter.txt")
    assert "were not checked" in texts(letter.opened(approver), "S9", "note")
    opened = replace(letter, earlier=(MARCH,)).opened(approver)
    assert "did run on earlier files" in texts(opened, "S9", "doubt")


def test_hidden_content_is_named_in_the_headline_but_not_in_the_journal(approver):
    opened = Request(PDF, "contract.pdf").opened(approver)
    assert "content not shown" in str(question(opened.attached_sheet))
    assert "content not shown" not in recorded_question(opened.attached_sheet)
    assert "content is not shown" in texts(opened, "S9", "note")


@pytest.mark.long
def test_payload_over_the_size_limit_is_reported(approver):
    opened = Request(b"a line\n" * (MAX_DRAWN_BYTES // 7 + 1), "log.txt").opened(approver)
    assert "16 MiB" in texts(opened, "S9", "note")
    assert not texts(opened, "S9", "doubt")


def test_too_many_lines_to_compare_are_reported(approver):
    opened = Request(b"a line\n" * (MOST_COMPARED + 1), "log.txt").opened(approver)
    assert str(MOST_COMPARED) in texts(opened, "S10", "note")


def test_sheet_over_the_size_limit_is_a_stop(approver):
    path = write_token(approver.drive)
    with (approver.drive / "request.sheet.json").open("ab") as sheet:
        sheet.write(b"\n" * 1024 * 1024)
    assert "cannot be read" in texts(approver.flow.open(path), "S1", "stop")


@pytest.mark.parametrize("limit", [MOST_READ, MOST_FILES])
def test_note_is_shown_if_the_request_folder_has_too_many_files(approver, limit):
    path = write_token(approver.drive)
    for number in range(limit):
        (approver.drive / f"{number}.txt").touch()
    assert str(limit) in texts(approver.flow.open(path), "S14", "note")


@pytest.mark.parametrize(
    ("size", "changes", "warns"),
    [
        (32, {}, True),
        (32, {"sent_as": "data sent as digest"}, True),
        (33, {}, False),
        (32, {"hash": "sha384"}, False),
        (32, {"mechanism": "rsa-pkcs"}, False),
        (32, {"sent_as": "digest"}, False),
    ],
)
def test_double_hashing_is_a_warning(approver, size, changes, warns):
    request = Request(
        bytes(size),
        "data.bin",
        sheet={"arguments": tuple((dict(ECDSA_ARGUMENTS) | changes).items())},
    )
    assert bool(texts(request.opened(approver), "X14", "doubt")) is warns


def attach(related, path):
    steps = with_payload(related, path)
    try:
        while True:
            next(steps)
    except StopIteration as stop:
        return stop.value


def test_local_payload_copy_is_previewed_but_not_counted_as_a_request_file(approver, tmp_path):
    related, copy = (
        collect_related_files(write_token(approver.drive, payload=None)),
        tmp_path / "mine.csv",
    )
    for other in (PAYLOAD + b"\n", PAYLOAD.replace(b"1", b"2")):
        copy.write_bytes(other)
        with pytest.raises(TokenFileError, match="not the payload"):
            attach(related, copy)
    copy.write_bytes(PAYLOAD)
    attached = attach(related, copy)
    assert (attached.attached_sheet.seen, attached.attached_sheet.preview.raw) == (
        PayloadFacts.SAME,
        PAYLOAD,
    )
    assert copy not in attached.belonging


@pytest.fixture
def released_history(approver):
    path = approver.folder / "payloads" / f"{a_key().public.fingerprint().hex()}.json"
    path.parent.mkdir(mode=0o700)
    path.write_bytes(RELEASED.read_bytes())
    return path


ANNA = ("Anna Gruber", "AT611904300234573201", "90000.00", "EUR", "")


@pytest.mark.parametrize("is_upgraded", [False, True])
def test_payload_is_compared_with_history_written_by_an_older_version(
    approver, released_history, is_upgraded
):
    if is_upgraded:
        approver.approve(
            open_next(approver, Request(b"Some text", "note.txt")), DESPITE_FINDINGS
        )
    for expected, payload in {
        "has changed since the last file": SWAPPED,
        "new payee": payments([("Zed", "LT1", "1.00", "EUR", "")]),
        "is paid from": payments([ANNA]).replace(
            b"<DbtrAcct><Id><IBAN>", b"<DbtrAcct><Id><IBAN>X"
        ),
        "becomes a CA": to_be_signed(is_ca=True),
        "outside its domain": to_be_signed("Web server 7", "bank.example"),
        "now has scripts": rpm_header("2.4.1", {1024: "reboot"}),
    }.items():
        assert expected in texts(Request(payload, "payload").opened(approver), "S10", "doubt")
    for payload in (MARCH.payload, to_be_signed(days=30), rpm_header("2.4.1")):
        assert not texts(Request(payload, "payload").opened(approver), "S10", "doubt")


def test_payload_is_reported_as_not_compared_if_an_older_history_lacks_the_details(
    approver, released_history
):
    debit = payments([("Member 1", "BE68539007547034", "30.00", "EUR", "Fee")]).decode()
    for old, new in (
        *(("CdtTrfInitn", "DrctDbtInitn"), ("CdtTrfTxInf", "DrctDbtTxInf"), ("Dbtr", "Own")),
        *(
            ("Cdtr", "Dbtr"),
            ("<Own", "<Cdtr"),
            ("</Own", "</Cdtr"),
            ("<Amt>", ""),
            ("</Amt>", ""),
        ),
    ):
        debit = debit.replace(old, new)
    for payload in (payments([ANNA]), debit.encode()):
        opened = Request(payload).opened(approver)
        assert not texts(opened, "S10", "doubt")
        assert "not compared" in texts(opened, "S10", "note")


def test_history_of_an_older_version_is_never_written(approver, released_history):
    approver.approve(open_next(approver, Request(SWAPPED)), DESPITE_FINDINGS)
    assert released_history.read_bytes() == RELEASED.read_bytes()
