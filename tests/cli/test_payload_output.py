# SPDX-License-Identifier: Apache-2.0
"""Tests that the command line shows the whole payload or reports what it omits."""

from pathlib import Path

import pytest

from approver_gui.cli.payload_output import MAX_CHANGES, MAX_ROWS, MAX_VALUE_CHARACTERS
from approver_gui.payloads.preview import MAX_DRAWN_BYTES
from tests.builders import a_file
from tests.cli.codes import DONE, FILE
from tests.flows.approving.operation import (
    CREATE_USER,
    PAYLOAD,
    RSA_ARGUMENTS,
    a_sheet,
    key_token,
    write_payload,
    write_token,
)
from tests.keys.stand_ins import PASSPHRASE
from tests.payloads.numbered import numbered_payments
from tests.pki.draft_builders import CA_CONSTRAINTS, STRANGER_KEY, tbs_certificate, tbs_crl

SIGNER = ("--key", "mine", "--as", "user1", "--role", "crypto-user")
BINARY = bytes(range(256))


@pytest.fixture
def inspect(console, tmp_path):
    """Return a function that inspects a payload in a new folder."""

    def run(name: str, payload: bytes, *options: str):
        folder = tmp_path / f"request-{len([*tmp_path.iterdir()])}"
        return console.run("inspect", write_payload(folder, name, payload), *options)

    return run


@pytest.fixture
def token_without_payload(tmp_path) -> Path:
    (folder := tmp_path / "request").mkdir()
    return write_token(
        folder, sheet=a_sheet(key_token(), arguments=RSA_ARGUMENTS), payload=None
    )


def test_extra_fields_of_a_payment_are_shown_under_its_row(inspect):
    output = inspect("order.xml", numbered_payments(2)).out
    markers = ("Coverage        Complete", "Payee 1 ", ": mark-1\n", "Payee 2 ", ": mark-2\n")
    positions = [output.index(marker) for marker in markers]
    assert positions == sorted(positions)
    assert "inspect --all" not in output


def test_omitted_rows_are_counted_and_the_all_option_shows_them(inspect):
    payload = numbered_payments(MAX_ROWS + 7)
    output = inspect("order.xml", payload).out
    assert f"Payee {MAX_ROWS} " in output
    assert f"Payee {MAX_ROWS + 1} " not in output
    assert "and 7 more rows; see inspect --all" in output
    preview, _, raw = inspect("order.xml", payload, "--all").out.partition("RAW CONTENT")
    assert f": mark-{MAX_ROWS + 7}\n" in preview
    assert "inspect --all" not in preview
    assert payload.decode() in raw


@pytest.mark.parametrize("template", ["{}", "<note>{}</note>"])
def test_long_value_is_shortened_with_a_notice_unless_the_all_option_is_given(
    inspect, template
):
    value = "x" * MAX_VALUE_CHARACTERS + "the-end"
    payload = template.format(value).encode()
    assert "(7 more characters; see inspect --all)" in inspect("note", payload).out
    assert value in inspect("note", payload, "--all").out.partition("RAW CONTENT")[0]


def test_only_a_line_feed_in_the_payload_starts_a_new_output_line(inspect):
    output = inspect("note.txt", "a\rb\u2028c\x0cd\r\nVerdict: good\n".encode(), "--all").out
    assert output.count("    a\\u{d}b\\u{2028}c\\u{c}d\n    Verdict: good\n") == 2


def test_all_option_shows_binary_content_as_a_hex_dump(inspect):
    output = inspect("firmware.bin", BINARY, "--all").out
    assert "Content not shown: compare the payload's SHA-256." in output
    assert "The whole file (256 bytes)." in output
    assert f"    00000040  {BINARY[64:80].hex(' ')}  @ABCDEFGHIJKLMNO\n" in output
    assert "    000000f0  f0 f1" in output


@pytest.mark.long
def test_raw_content_of_a_large_file_is_reported_as_incomplete(inspect):
    output = inspect("large.txt", b"x" * (MAX_DRAWN_BYTES + 1), "--all").out
    assert "Only the first 2,097,152 of the file's 16,777,217 bytes" in output


@pytest.mark.parametrize(
    ("payload", "coverage"),
    [(numbered_payments(1), "complete"), (BINARY, "none")],
    ids=["xml", "binary"],
)
def test_json_states_how_much_of_the_payload_the_preview_covers(inspect, payload, coverage):
    answer = inspect("payload", payload, "--json").json
    assert answer["payload"]["coverage"] == answer["sheet"]["payload"]["coverage"] == coverage
    assert "sections" not in answer["payload"]


def test_json_with_the_all_option_includes_the_checks_and_every_row(inspect):
    payload = inspect("order.xml", numbered_payments(MAX_ROWS + 1), "--json", "--all").json[
        "payload"
    ]
    assert "passed" in {check["outcome"] for check in payload["checks"]}
    last = payload["sections"][0]["rows"][MAX_ROWS]
    assert last["cells"][0] == f"Payee {MAX_ROWS + 1}"
    assert [value for _path, value in last["other_fields"]] == [f"mark-{MAX_ROWS + 1}"]


def test_json_distinguishes_a_missing_payload_from_an_operation_that_has_no_payload(
    console, token_without_payload, tmp_path
):
    def payload_of(path: Path):
        return console.run("inspect", "--json", path).json["payload"]

    (without_sheet := tmp_path / "token.json").write_bytes(a_file(key_token()))
    assert payload_of(token_without_payload)["coverage"] == "none"
    assert payload_of(without_sheet)["coverage"] == "none"
    assert payload_of(CREATE_USER.write_to(tmp_path / "user", 1)) is None


def test_local_payload_copy_is_shown_only_if_it_matches_the_sheet(
    console, token_without_payload, tmp_path
):
    assert "--payload" in console.run("inspect", token_without_payload).out
    (copy := tmp_path / "copy.csv").write_bytes(PAYLOAD)
    command = ("inspect", token_without_payload, "--payload", copy)
    assert "Firm 2" in console.run(*command).out
    copy.write_bytes(PAYLOAD.replace(b"2", b"9"))
    result = console.run(*command, "--json")
    assert (result.code, result.json["error"]["title"]) == (
        FILE,
        "This file is not the payload",
    )


def test_sign_needs_no_acknowledgement_if_the_payload_cannot_be_shown(
    keyed_console, token_without_payload, tmp_path
):
    out = tmp_path / "signed.json"
    result = keyed_console.run(
        "sign", token_without_payload, *SIGNER, "--out", out, typed=(PASSPHRASE,)
    )
    assert result.code == DONE, result.err
    assert "Content not shown" in result.out


def test_payload_given_to_sign_is_recognised_as_identical_by_a_later_inspect(
    keyed_console, token_without_payload, tmp_path
):
    (copy := tmp_path / "copy.csv").write_bytes(PAYLOAD)
    options = ("--payload", copy, "--out", tmp_path / "signed.json")
    result = keyed_console.run(
        "sign", token_without_payload, *SIGNER, *options, typed=(PASSPHRASE,)
    )
    assert "Firm 2" in result.out
    (folder := tmp_path / "other").mkdir()
    token = key_token(requester="user8")
    other = write_token(folder, token, a_sheet(token, requester="user8"), payload=None)
    assert "identical, byte for byte" in keyed_console.run("inspect", other, *options[:2]).out


@pytest.mark.long
def test_list_of_payload_changes_is_truncated_unless_the_all_option_is_given(
    keyed_console, tmp_path
):
    common = "".join(f"setting {number}\n" for number in range(200))
    first = write_payload(tmp_path / "first", "a.txt", common.encode())
    keyed_console.run(
        "sign", first, *SIGNER, "--out", tmp_path / "signed.json", typed=(PASSPHRASE,)
    )
    added = "".join(f"line-{letter * 3}\n" for letter in map(chr, range(65, 70 + MAX_CHANGES)))
    second = write_payload(tmp_path / "second", "a.txt", (common + added).encode(), hsms=2)

    def changes(*options: str) -> str:
        output = keyed_console.run("inspect", second, *options).out
        return output[output.index("CHANGES SINCE") : output.index("WHAT WILL BE SIGNED")]

    assert "more changes; see inspect --all" in changes()
    assert all(line in changes("--all") for line in added.split())


def test_inspect_shows_that_a_ca_certificate_can_issue_certificates_for_any_name(
    console, tmp_path
):
    data = tbs_certificate(CA_CONSTRAINTS, subject="Sub", key=STRANGER_KEY)
    output = console.run("inspect", write_payload(tmp_path / "draft", "sub.tbs", data)).out
    expected = (
        "Sub can issue certificates for any name, including CA certificates "
        "(validity: 2026-01-01"
    )
    assert expected in " ".join(output.split())


def test_inspect_names_the_approved_certificate_that_a_crl_revokes(keyed_console, tmp_path):
    data = tbs_certificate(subject="pay.example.com", key=STRANGER_KEY)
    issued = write_payload(tmp_path / "first", "pay.tbs", data)
    revoking = write_payload(tmp_path / "second", "crl.tbs", tbs_crl(1, [1]), hsms=2)
    assert "pay.example.com" not in keyed_console.run("inspect", revoking).out
    out = tmp_path / "signed.json"
    assert (
        keyed_console.run("sign", issued, *SIGNER, "--out", out, typed=(PASSPHRASE,)).code
        == DONE
    )
    output = " ".join(keyed_console.run("inspect", revoking).out.split())
    assert "Revoke pay.example.com (CRL of Root: 1 revoked;" in output
    assert "1 certificate revoked by Root" in output


def test_description_of_a_missing_payload_is_marked_as_unverified(
    console, token_without_payload
):
    output = console.run("inspect", token_without_payload).out
    assert f"unverified: salaries.csv ({len(PAYLOAD)} bytes)" in output
    assert "unverified: the file itself" in output
    assert "cover the payload itself" not in output
