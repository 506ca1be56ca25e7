# SPDX-License-Identifier: Apache-2.0
"""Tests that a file opened by mistake is identified by its type.

They cover every file type that Approver GUI writes.
"""

import json
import ssl
from pathlib import Path
from unicodedata import normalize

import pytest

from approver_gui.errors import KeyStoreError, OtherFileError, TokenFileError
from approver_gui.features.evidence.report import Report
from approver_gui.features.evidence.report_html import report_html
from approver_gui.keys.sealed import read_backup
from approver_gui.keys.team.roster import RosterError
from approver_gui.keys.team.roster import parse as parse_roster
from approver_gui.parsing.file_types import FileKind, fitting, identify_file, nearest
from approver_gui.signing.checks import Verdict
from approver_gui.text import say
from approver_gui.tokens.codec import parse
from tests.builders import a_file, a_registration_token
from tests.flows.harness import pem_of
from tests.keys.stand_ins import a_key

SAMPLES = Path(__file__).parents[2] / "resources/samples/operation"
RELEASED = Path(__file__).parents[1] / "data/released-home"
DATA = RELEASED / "home/data"
CLUSTER = next((DATA / "clusters").iterdir())


def a_report():
    title, what, outcome = say("Report"), say("Sign a file"), say("Done")
    return report_html(Report(title, what, Verdict.GOOD, outcome, None, ())).encode()


def binary(path):
    return ssl.PEM_cert_to_DER_cert(path.read_text())


FILES = {
    "a token": (FileKind.TOKEN, a_file()),
    "a registration": (FileKind.TOKEN, a_file(a_registration_token())),
    "a backup": (FileKind.KEY_BACKUP, (RELEASED / "user1.backup.json").read_bytes()),
    "a sealed key": (FileKind.SEALED_KEY, (DATA / "keys/user1.key.json").read_bytes()),
    "the key of a CA": (FileKind.CA_KEY, (DATA / "authorities/issuing.key.json").read_bytes()),
    "the backup of a CA": (FileKind.CA_KEY, (RELEASED / "issuing.backup.json").read_bytes()),
    "a roster": (FileKind.ROSTER, (DATA / "roster.json").read_bytes()),
    "a journal": (FileKind.JOURNAL, (RELEASED / "home/state/journal.jsonl").read_bytes()),
    "settings": (FileKind.SETTINGS, (RELEASED / "home/config/settings.json").read_bytes()),
    "a report": (FileKind.REPORT, a_report()),
    "a receipt": (FileKind.RECEIPT, (SAMPLES / "receipt.json").read_bytes()),
    "what inspect prints": (FileKind.PRINTED, b'{\n  "format": "approver-gui/inspect/1"\n}'),
    "a cluster": (FileKind.EMBEDDED_CLUSTER, (RELEASED / "rehearsal.cluster").read_bytes()),
    "a public key": (FileKind.PUBLIC_KEY, a_key().public.pem()),
    "a binary public key": (FileKind.PUBLIC_KEY, a_key().public.spki),
    "a private key": (FileKind.PRIVATE_KEY, b"Bag Attributes\n" + pem_of(a_key())),
    "a signed certificate": (FileKind.CERTIFICATE, (CLUSTER / "customerCA.crt").read_bytes()),
    "a binary certificate": (FileKind.CERTIFICATE, binary(CLUSTER / "customerCA.crt")),
    "a request": (FileKind.REQUEST, next(CLUSTER.glob("*.csr")).read_bytes()),
}


@pytest.mark.parametrize("name", FILES)
def test_error_names_the_file_type_and_the_next_step_if_a_file_is_not_a_token(name):
    kind, data = FILES[name]
    known = identify_file(data)
    assert known.kind is kind
    if kind is not FileKind.TOKEN:
        with pytest.raises(OtherFileError) as caught:
            parse(data)
        assert (caught.value.detail, caught.value.hint) == (known.what, known.step)
        assert caught.value.kind == kind.name.lower()


def test_unknown_file_is_not_identified():
    for data in (b"", b"{}", b'{"version": "2.0"}', b"hello", b"\xff\xfe", b"0\3\2\1\1"):
        assert identify_file(data) is None


def test_receipt_is_identified_if_its_format_is_the_last_key():
    fields = {"token": json.loads(a_file()), "sheet": "A" * 100_000}
    data = json.dumps({**fields, "format": "approver-gui/receipt/1"}).encode()
    assert identify_file(data).kind is FileKind.RECEIPT


def test_damaged_token_is_not_reported_as_other_file_type():
    with pytest.raises(TokenFileError) as caught:
        parse(a_file()[:-20])
    assert not isinstance(caught.value, OtherFileError)


def test_token_opened_as_backup_or_roster_is_identified():
    with pytest.raises(KeyStoreError, match="Open it on the Requests tab"):
        read_backup(a_file())
    with pytest.raises(RosterError, match="This is a token file"):
        parse_roster(a_file())


def test_token_with_foreign_format_field_still_parses():
    fields = {**json.loads(a_file()), "format": "approver-gui/roster/1"}
    assert parse(json.dumps(fields).encode())


# --- File names changed in transit ---

WANTED = "cluster-x_HsmCertificate.crt"


def test_renamed_file_is_matched_only_if_no_file_has_the_exact_name():
    plain = WANTED.removesuffix(".crt")
    for name in (
        *(WANTED.upper(), f"{WANTED}.txt", f"{WANTED}.pem", f"{plain}.pem"),
        *(f"{plain} (1).crt", f"Copy of {WANTED}", f"{plain} - Kopie.crt"),
    ):
        assert fitting(WANTED, ["other.crt", name]) == (name,)
        assert fitting(WANTED, [name, WANTED]) == (WANTED,)
    assert len(fitting(WANTED, [WANTED.upper(), f"{WANTED}.txt"])) == 2
    wanted = "M\u00fcller_HsmCertificate.crt"  # macOS stores this name decomposed
    assert fitting(wanted, [decomposed := normalize("NFD", wanted)]) == (decomposed,)


def test_misspelt_file_name_is_suggested_but_not_matched():
    names = ["cluster-x_HsmCertficate.crt", "notes.txt"]
    assert fitting(WANTED, names) == ()
    assert nearest(WANTED, names) == names[0]
    assert nearest(WANTED, ["notes.txt"]) is None
