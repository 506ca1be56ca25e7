# SPDX-License-Identifier: Apache-2.0
"""Tests that run the recipients' commands with OpenSSL."""

import hashlib
import re
from dataclasses import replace
from functools import partial

import pytest

from approver_gui.flows.ceremony.operations.payload import of_data
from approver_gui.flows.ceremony.operations.signatures import OutputForm, SignatureStore
from approver_gui.flows.ceremony.page.recipient_files import (
    recipient_files,
    save_stored,
    save_verification,
)
from approver_gui.hsm.types import MAX_PAYLOAD_BYTES, Hash, Mechanism
from approver_gui.keys.algorithms import KeyKind
from tests.cli.console import everything_below
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.ceremony.recipients import openssl_succeeds, saved_command_succeeds
from tests.keys.stand_ins import openssl

pytestmark = pytest.mark.linux_only("the commands are for a Unix shell")

DATA = b"release 1.4.2\n"
DIGEST = hashlib.sha512(DATA).digest()
LARGE = bytes(MAX_PAYLOAD_BYTES + 1)
RSA = KeyKind.RSA_2048
PSS = Mechanism.RSA_PKCS_PSS


def execute(coordinator, payload, key="release-key"):
    ceremony = coordinator.ready(coordinator.a_signing(payload, key))
    assert not list(recipient_files([ceremony]))
    return execute_ceremony(coordinator.flow, ceremony.id).ceremony(ceremony.id)


def publish(coordinator, execution, folder):
    (files,) = recipient_files([execution])
    (folder / files.payload.name).write_bytes(files.payload.given_bytes)
    return save_verification([files], {}, folder, coordinator.journal)


def ecdsa_payload(name="tool.zip", data=DATA):
    return of_data(name, data, Mechanism.ECDSA, Hash.SHA256)


@pytest.mark.parametrize(
    ("kind", "payload"),
    [
        (RSA, of_data("a", DATA, Mechanism.RSA_PKCS, Hash.SHA256)),
        (RSA, of_data("a", LARGE, Mechanism.RSA_PKCS, Hash.SHA384)),
        (RSA, of_data("a", DIGEST, Mechanism.RSA_PKCS, Hash.SHA512, is_digest=True)),
        (RSA, of_data("a", LARGE, PSS, Hash.SHA384)),
        (RSA, of_data("a", DATA, PSS, Hash.SHA256, salt_bytes=0)),
        (RSA, of_data("a", DIGEST, PSS, Hash.SHA512, salt_bytes=20, is_digest=True)),
        (KeyKind.P384, of_data("a", LARGE, Mechanism.ECDSA, Hash.SHA384)),
        (KeyKind.P521, of_data("a", DIGEST, Mechanism.ECDSA, Hash.SHA512, is_digest=True)),
        (KeyKind.ED25519, of_data("a", DATA, Mechanism.ED25519, Hash.SHA512)),
        (KeyKind.ED25519, of_data("a", LARGE, Mechanism.ED25519PH, Hash.SHA512)),
        (KeyKind.ML_DSA_44, of_data("a", LARGE, Mechanism.ML_DSA, Hash.SHAKE256)),
    ],
)
def test_command_verifies_only_the_signed_file(coordinator, tmp_path, kind, payload):
    coordinator.make_key("new-key", kind)
    coordinator.flow.session.signature_store = store = SignatureStore(tmp_path / "stored")
    coordinator.log_in()
    files = publish(coordinator, execute(coordinator, payload, "new-key"), tmp_path)
    script = (tmp_path / "a.verify.txt").read_text()
    assert ("-rawin" in str(files.command)) == ("Use OpenSSL 3" in script)
    version = [int(number) for number in re.findall(rb"\d+", openssl("version"))]
    if "OpenSSL 3.5" in script and version < [3, 5]:
        pytest.skip("needs OpenSSL 3.5")
    assert saved_command_succeeds(tmp_path / "a.verify.txt")
    (tmp_path / "a").write_bytes(b"?" + payload.given_bytes[1:])
    assert not saved_command_succeeds(tmp_path / "a.verify.txt")

    (later := tmp_path / "later").mkdir()
    (stored,) = store.waiting()
    save_stored(stored, stored.forms(), later / "a.sig.b64", store, coordinator.journal)
    assert (later / "a.verify.txt").read_text() == script


@pytest.mark.parametrize("written", [("a.sig.b64",), ("a.sig.b64", "a.receipt.json")])
def test_interrupted_save_is_finished_with_the_same_name(coordinator, tmp_path, written):
    coordinator.log_in()
    coordinator.flow.session.signature_store = store = SignatureStore(tmp_path / "stored")
    execute(coordinator, ecdsa_payload("a"))
    (stored,) = store.waiting()
    (folder := tmp_path / "drive").mkdir()
    save = partial(
        save_stored, stored, stored.forms(), folder / "a.sig.b64", store, coordinator.journal
    )
    save()
    complete = everything_below(folder)
    for path in folder.iterdir():
        if path.name not in written:
            path.unlink()
    save()
    assert everything_below(folder) == complete


def test_command_quotes_unusual_file_names(coordinator, tmp_path):
    coordinator.log_in()
    (files,) = recipient_files([execute(coordinator, ecdsa_payload())])
    for name in ("it's $HOME; *.zip", "-help", "-", "gr\xfc\xdfe", "a\n1\xa0'\u202e", "a:b"):
        (tmp_path / name).write_bytes(DATA)
        renamed = replace(files, payload=ecdsa_payload(name)).named_like(tmp_path / name)
        command = save_verification([renamed], {}, tmp_path, coordinator.journal).command
        assert command.isprintable()
        assert openssl_succeeds(command, tmp_path), command


def test_identical_files_are_reused_and_others_are_kept(coordinator, tmp_path):
    coordinator.log_in()
    execution = execute(coordinator, ecdsa_payload())
    names = ("release-key.pub.pem", "tool.zip.sig.der", "tool.zip.verify.txt")
    others = [tmp_path / name for name in names]
    for path in others:
        path.write_bytes(bytes(100))
    files = publish(coordinator, execution, tmp_path)
    assert openssl_succeeds(files.command, tmp_path)
    assert publish(coordinator, execution, tmp_path) == files
    assert {path.read_bytes() for path in others} == {bytes(100)}


def test_public_key_in_utf16_is_saved_as_plain_pem(coordinator, tmp_path):
    coordinator.log_in()
    execution = execute(coordinator, ecdsa_payload())
    execution = replace(execution, public_pem=execution.public_pem.decode().encode("utf-16"))
    assert openssl_succeeds(publish(coordinator, execution, tmp_path).command, tmp_path)


def test_cms_signature_has_no_recipient_files(coordinator):
    coordinator.log_in()
    execution = execute(coordinator, ecdsa_payload())
    operation = replace(execution.operation, output=OutputForm.CMS)
    assert not list(recipient_files([replace(execution, operation=operation)]))


def test_ed25519ph_digest_has_an_explanation_instead_of_a_command(coordinator):
    coordinator.make_key("new-key", KeyKind.ED25519)
    coordinator.log_in()
    payload = of_data("a", DIGEST, Mechanism.ED25519PH, Hash.SHA512, is_digest=True)
    (files,) = recipient_files([execute(coordinator, payload, "new-key")])
    assert files.command is None
    assert "No OpenSSL command" in str(files.limitation)


@pytest.mark.parametrize("mechanism", [Mechanism.ED25519PH, Mechanism.ML_DSA, Mechanism.ECDSA])
@pytest.mark.parametrize("size", [2**31 - 1, 2**31])
def test_receipt_replaces_openssl_if_it_would_refuse_a_large_file(coordinator, mechanism, size):
    coordinator.log_in()
    (files,) = recipient_files([execute(coordinator, ecdsa_payload())])
    files = replace(files, payload=replace(files.payload, mechanism=mechanism, size=size))
    is_refused = size == 2**31 and mechanism is not Mechanism.ECDSA
    assert ("2 GiB" in str(files.limitation)) == is_refused
    assert files.command.startswith("approver-gui receipt verify" if is_refused else "openssl")
    assert "tool.zip" in files.command.split()


def test_receipt_command_accepts_only_the_key_that_signed(coordinator):
    coordinator.log_in()
    ceremony = execute(coordinator, ecdsa_payload())
    (files,) = recipient_files([ceremony])
    payload = replace(files.payload, mechanism=Mechanism.ED25519PH, size=2**31)
    fingerprint = ceremony.sheet.sheet.key.fingerprint.hex()
    assert replace(files, payload=payload).command.endswith(f"--hsm-key {fingerprint}")


def test_large_file_without_a_receipt_needs_a_newer_openssl(coordinator):
    coordinator.log_in()
    (files,) = recipient_files([execute(coordinator, ecdsa_payload())])
    payload = replace(files.payload, mechanism=Mechanism.ED25519PH, size=2**31)
    files = replace(files, payload=payload, has_receipt=False)
    assert files.command.startswith("openssl")
    assert "Use OpenSSL 4.1" in str(files.limitation)
