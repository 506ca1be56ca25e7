# SPDX-License-Identifier: Apache-2.0
"""``approver-gui rehearse`` in a subprocess, with no display and an empty home."""

import json
import shutil
import signal

import pytest
from securesystemslib.dsse import Envelope
from securesystemslib.exceptions import VerificationError
from securesystemslib.signer import SSlibKey

from approver_gui.keys.pem import parse_public_pem
from tests.cli.console import Console, child, everything_below, start
from tests.journeys.rehearsal_output import REHEARSAL_APPROVERS, retained_cluster
from tests.keys.soft_card import needs_soft_card

pytestmark = pytest.mark.long

WITH_CARD = () if needs_soft_card.args[0] else ("--card",)
"""Include the smart card steps if this computer supports them."""
RECEIPT = "payment-0042.json.receipt.json"


@pytest.fixture(scope="module")
def rehearsed(tmp_path_factory):
    """Run a rehearsal; yield its result, output folder and home folder."""
    folder = tmp_path_factory.mktemp("rehearsed")
    home, out = folder / "home", folder / "out"
    home.mkdir()
    ended = child("rehearse", *WITH_CARD, "--keep", "--out", out, home=home)
    yield ended, out, home
    shutil.rmtree(retained_cluster(ended))


def test_rehearsal_passes_every_step(rehearsed):
    ended, _out, home = rehearsed
    assert ended.code == 0, ended.err
    assert ended.err == ""
    assert "FAILED" not in ended.out
    assert "All 30 steps passed." in ended.out
    assert "a rehearsal, not an HSM" in ended.out
    assert (" on a smart card" in ended.out) is bool(WITH_CARD)
    again = "Invalid username-signature pair for quorum authorization"
    assert f"by the cluster, which responded: {again}" in " ".join(ended.out.split())
    assert everything_below(home).keys() <= {".cache"}  # the user's home is left untouched


def test_passwords_of_the_kept_cluster_are_saved_in_a_private_file(rehearsed):
    passwords = retained_cluster(rehearsed[0]) / "passwords.txt"
    assert passwords.stat().st_mode & 0o777 == 0o600
    for whose in ("admin at the cluster: ", "the issuing CA ", "the approver's key user3: "):
        assert whose in passwords.read_text()


def test_output_folder_contains_all_ceremony_files(rehearsed):
    _ended, out, _home = rehearsed
    names = {path.name for path in out.iterdir()}
    assert {"report.html", "transcript.txt", "merged.json"} <= names
    screenshots = {name for name in names if name.endswith(".png")}
    assert {"coordinator-1-of-2-light.png", "coordinator-done-light.png"} <= screenshots
    signed = [name for name in names if name.endswith(".signed.json")]
    assert len(signed) == 7  # four registrations, three approvals
    assert sum(name.startswith("key-usage-0x") for name in signed) == 3
    merged = json.loads((out / "merged.json").read_text())
    assert [approval["username"] for approval in merged["signatures"]] == ["user2", "user3"]
    assert "embedded cluster (for rehearsals, not an HSM)" in (out / "report.html").read_text()


def test_transcript_has_every_session_and_no_password(rehearsed):
    _ended, out, _home = rehearsed
    text = (out / "transcript.txt").read_text()
    assert text.count("(session ") >= 8
    assert "crypto sign rsa-pkcs" in text
    commands = [line for line in text.splitlines() if "> key generate-asymmetric-pair" in line]
    assert commands
    assert all("--private-attributes sign=true extractable=false" in line for line in commands)
    assert "Quorum Failed" in text
    assert "omitted after a password prompt" in text


def test_receipt_verifies_against_exported_roster(rehearsed, tmp_path):
    _ended, out, _home = rehearsed
    keys = ("--roster", out / "roster.json", "--need", "2")
    ended = Console(tmp_path).run(
        *("receipt", "verify", out / RECEIPT, *keys),
        *("--payload", out / "payment-0042.json", "--json"),
    )
    assert ended.code == 0, ended.err
    output = ended.json
    assert output["approvers"] == output["token_approvers"] == list(REHEARSAL_APPROVERS)
    assert {check["verdict"] for check in output["checks"]} == {"good"}
    assert len(output["checks"]) == 4


def test_independent_dsse_library_verifies_sheet_signatures(rehearsed):
    _ended, out, _home = rehearsed
    receipt = json.loads((out / RECEIPT).read_text())
    keys = []
    for name in REHEARSAL_APPROVERS:
        pem = (out / f"registration-{name}.{name}.public.pem").read_bytes()
        key_id = parse_public_pem(pem).ssh_fingerprint()
        value = {"public": pem.decode()}
        keys.append(SSlibKey(key_id, "rsa", "rsa-pkcs1v15-sha512", value))
    sheet = Envelope.from_dict(receipt["sheet"])
    assert len(sheet.verify(keys, threshold=3)) == 3
    sheet.payload = sheet.payload.replace(b"payment-0042", b"payment-0043")
    with pytest.raises(VerificationError):
        sheet.verify(keys, threshold=1)


@pytest.mark.parametrize(
    ("name", "after"), [("SIGTERM", "create four crypto users"), ("SIGHUP", "1  passed")]
)
def test_signal_stops_the_rehearsal_cleanly(tmp_path, name, after):
    number = signal.Signals[name]
    (temporary := tmp_path / "temporary").mkdir()
    with start("rehearse", home=tmp_path, environ={"TMPDIR": str(temporary)}) as process:
        next(line for line in process.stdout if after.encode() in line)
        process.send_signal(number)
        out, err = (data.decode() for data in process.communicate())
    assert (process.returncode, "FAILED" in out) == (128 + number, False)
    assert err.strip().startswith(f"Stopped by {name}.")
    assert not list(temporary.glob("approver-*"))
