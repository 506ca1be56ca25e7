# SPDX-License-Identifier: Apache-2.0
"""Tests for the prepare and issued commands."""

from datetime import timedelta

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.hashes import SHA256

from approver_gui.keys.certifying import certificate_builder
from approver_gui.pki.drafts import read_draft
from tests.pki.authority import CRL, LEAF, NOW, SoftwareCa


@pytest.fixture
def ca(tmp_path, console):
    console.clock = lambda: NOW + timedelta(days=40)
    return SoftwareCa(tmp_path / "ca")


def test_prepare_command_starts_validity_at_the_current_time_and_never_overwrites_a_file(
    console, ca
):
    out = ca.folder / "leaf.draft"
    assert console.run("prepare", ca.order(LEAF), "--out", out).code == 0
    draft = out.read_bytes()
    assert read_draft(draft).parsed.not_valid_before_utc == console.clock()
    assert console.run("prepare", ca.order(LEAF), "--out", out).code == 5
    assert out.read_bytes() == draft


def test_prepare_command_writes_nothing_if_the_order_file_is_invalid(console, ca):
    out = ca.folder / "leaf.draft"
    ended = console.run("prepare", ca.order(LEAF | {"day": 1}), "--out", out)
    assert (ended.code, out.exists()) == (3, False)
    assert "did you mean days?" in ended.err


def test_issued_command_shows_expiry_and_revocation_status(console, ca):
    line = ("issued", ca.folder, "--issuer", ca.folder / "root.pem")
    assert console.run(*line, "--json").json["list_number"] is None
    leaf = ca.issue("leaf.pem", LEAF)
    revoke = [{"certificate": "leaf.pem", "reason": "keyCompromise"}]
    ca.issue("1.crl", CRL | {"first": True, "revoke": revoke})
    assert console.run(*line, "--json").json == {
        "format": "approver-gui/issued/1",
        "certificates": [
            {"serial": f"{leaf.serial_number:x}", "subject": "CN=Leaf", "revoked": True},
            {
                "serial": f"{ca.root.serial_number:x}",
                "subject": "CN=Root,O=Example",
                "revoked": False,
            },
        ],
        "list_number": 1,
    }
    shown = console.run(*line).out
    assert all(text in shown for text in ("in 50 days", "(keyCompromise)", "overdue"))
    (ca.folder / "1.crl").write_text("damaged")
    ended = console.run(*line)
    assert (ended.code, "1.crl" in ended.err) == (3, True)


def test_issued_command_escapes_control_characters_in_subjects(console, ca):
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "a\x1b[2J\nRevoked no")])
    builder = certificate_builder(name, ca.root.subject, ca.key.public_key(), (NOW, NOW))
    ca.save("odd.pem", builder.sign(ca.key, SHA256()))
    shown = console.run("issued", ca.folder, "--issuer", ca.folder / "root.pem").out
    assert "Expired" in shown
    assert "\x1b" not in shown
    assert "\nRevoked" not in shown


def test_revocations_of_a_crl_with_a_repeated_number_are_reported_until_the_next_crl(
    console, ca
):
    def warnings(order):
        (out := ca.folder / "draft").unlink(missing_ok=True)
        listed = console.run("issued", ca.folder, "--issuer", ca.folder / "root.pem")
        prepared = console.run("prepare", ca.order(order), "--out", out)
        assert (listed.code, prepared.code) == (0, 0)
        return listed.err, prepared.err

    serial = ca.issue("leaf.pem", LEAF).serial_number
    revoking = CRL | {"revoke": [{"certificate": "leaf.pem"}]}
    ca.issue("../theirs.crl", revoking | {"first": True})
    ca.issue("1.crl", CRL | {"first": True})
    ca.issue("2.crl", CRL)
    assert warnings(CRL) == ("", "")
    (ca.folder / "../theirs.crl").rename(ca.folder / "theirs.crl")
    listed, prepared = warnings(CRL)
    assert f"from theirs.crl. Revoke these serial numbers again: {serial:x}." in listed
    assert prepared == ""
    assert [entry.serial_number for entry in ca.issue("3.crl", CRL)] == [serial]
    assert warnings(CRL) == ("", "")
