# SPDX-License-Identifier: Apache-2.0
"""Tests for storing and exporting signatures.

A signature must be stored on disk before it is reported.
"""

import base64
import hashlib
import importlib
import shutil

import pytest

from approver_gui.errors import FileAccessError
from approver_gui.flows.ceremony.operations.signatures import (
    OutputForm,
    SignatureStore,
    content,
    propose_name,
    save,
)
from approver_gui.journal import JournalEvent, examine
from tests.flows.ceremony.executing import execute_ceremony
from tests.kill_points import killed_at_every_step


@pytest.fixture
def signer(custodian):
    custodian.flow.session.signature_store = SignatureStore(
        custodian.journal.path.with_name("signatures")
    )
    return custodian


def test_signature_stays_pending_until_marked_as_saved(signer):
    run = signer.flow.run(signer.a_signing(label="free-key")).runs[-1]
    (stored,) = signer.flow.session.signature_store.waiting()
    assert stored.forms() == run.stage.receipt.forms
    assert (stored.ceremony, stored.file) == (run.id, "payment-0042.json")
    signer.flow.session.signature_store.saved(run.id)
    assert signer.flow.session.signature_store.waiting() == ()
    assert (signer.flow.session.signature_store.folder / "saved" / f"{run.id}.json").exists()


def test_error_includes_signature_if_it_cannot_be_stored(signer):
    ceremony = signer.ready()
    signer.flow.session.signature_store.folder.write_text("in the way")
    with pytest.raises(FileAccessError, match="was created but not saved") as caught:
        execute_ceremony(signer.flow, ceremony.id)
    assert signer.stage_of(ceremony).receipt.forms.base64 in str(caught.value.detail)


def test_signature_store_skips_unrecognised_files(signer):
    signer.execute(signer.ready())
    (signer.flow.session.signature_store.folder / "0.json").write_bytes(
        b'{"format": "approver-gui/made/2"}'
    )
    (signer.flow.session.signature_store.folder / "1.json").write_bytes(b"\xff")
    assert len(signer.flow.session.signature_store.waiting()) == 1


def test_modified_stored_signature_is_not_offered(signer):
    signer.execute(signer.ready())
    (stored,) = signer.flow.session.signature_store.waiting()
    path = signer.flow.session.signature_store.place(stored.ceremony)
    whole, digest = path.read_text(), stored.digest.hex()
    for old, new in (
        (digest, "00" * 32),
        (digest, "00"),
        ('"hash": "sha256"', '"hash": "md4"'),
    ):
        path.write_text(whole.replace(old, new))
        assert signer.flow.session.signature_store.waiting()[0].forms() is None, new


@pytest.mark.long
def test_killed_signing_leaves_stored_signature_or_unknown_outcome(tmp_path):
    victim = importlib.import_module("tests.flows.ceremony.signing_victim")
    folder = tmp_path / "home"
    journal, signatures, out = victim.places(folder)
    template = victim.DESK.journal.path.read_bytes()

    def prepare() -> None:
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        journal.write_bytes(template)

    killed = 0
    for run in killed_at_every_step(victim.sign, folder, prepare):
        stored = SignatureStore(signatures).waiting()
        assert all(signature.forms() for signature in stored), run
        events = [entry.event for entry in examine(journal).entries]
        is_stored = bool(stored) or out.exists()
        if victim.TOLD in run.acknowledged or JournalEvent.EXECUTION_DONE in events:
            assert is_stored, run
        killed += run.killed
        if victim.ANSWERED in run.acknowledged:
            assert is_stored or events[-1] == JournalEvent.EXECUTION_BEGUN, run
    assert killed >= 20


@pytest.fixture
def forms(custodian):
    return custodian.execute(custodian.ready()).receipt.forms


def test_each_signature_format_has_its_own_content_and_file_extension(forms):
    assert base64.b64decode(content(forms, OutputForm.BASE64)) == forms.raw
    assert content(forms, OutputForm.RAW) == forms.raw
    assert content(forms, OutputForm.DER) == forms.der
    names = [propose_name("payment.json", form) for form in OutputForm]
    endings = (".sig.b64", ".sig.der", ".sig", ".pem", ".p7s")
    assert names == [f"payment.json{ending}" for ending in endings]


@pytest.mark.parametrize("hostile", ["../../etc/passwd", "a\0b", "/", ""])
def test_proposed_signature_name_sanitises_hostile_input(hostile):
    name = propose_name(hostile, OutputForm.RAW)
    assert "/" not in name
    assert "\0" not in name
    assert name.endswith(".sig")
    assert len(name) > len(".sig")


def test_saved_signature_is_written_and_journalled(forms, custodian, tmp_path):
    path = tmp_path / "a.sig"
    assert save(forms, OutputForm.RAW, path, custodian.journal, "an id") == path
    assert path.read_bytes() == forms.raw
    entry = custodian.entries()[-1]
    assert entry.event == "signature_saved"
    assert entry.facts["ceremony"] == "an id"
    assert entry.facts["sha256"] == hashlib.sha256(forms.raw).hexdigest()
