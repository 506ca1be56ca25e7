# SPDX-License-Identifier: Apache-2.0
"""Tests for ``execute --form pem|cms``, ``finish`` and ``hsm public-key``."""

import hashlib
from base64 import b64decode
from dataclasses import replace
from functools import partial

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding

from approver_gui.cli.coordinator import public_key_command
from approver_gui.cli.coordinator.execute_session import ExecuteContext
from approver_gui.errors import FileAccessError, RefusedError, UsageError
from approver_gui.flows.receipts import receipt_file
from approver_gui.hsm.requests import GenerateToken
from approver_gui.keys.algorithms import KeyKind
from approver_gui.verify import verify_receipt
from tests.cli.codes import DONE, FILE, REFUSED, USAGE
from tests.cli.console import Console, run_directly
from tests.cli.execute_harness import (
    BatchTerminal,
    ExecuteHarness,
    both_approve,
    receipt_path,
    sign_with_approvals,
    write_input,
)
from tests.cli.request_steps import create_request
from tests.flows.ceremony.recipients import openssl_succeeds
from tests.flows.cluster_harness import DOCUMENT, a_roster
from tests.pki.foreign_drafts import certificate_draft, certificate_of, crl_draft, csr_draft


@pytest.fixture
def terminal(tmp_path):
    return ExecuteHarness(tmp_path)


@pytest.mark.long
@pytest.mark.parametrize("kind", ["rsa-2048", "ec-secp384r1", "ec-ed25519", "ml-dsa-65"])
def test_every_key_type_signs_each_kind_of_output_and_finish_rebuilds_it_from_a_receipt(
    terminal, kind
):
    terminal.desk.make_key("ca", KeyKind(kind))
    own, console = terminal.public("ca"), Console(terminal.folder / "home")
    drafts = {
        "root": certificate_draft(own, hash_name="sha512"),
        "csr": csr_draft(own),
        "issued": certificate_draft(own, "Sub", key=terminal.public(), hash_name="sha384"),
        "crl": crl_draft(own, hash_name="sha384"),
        "cms": DOCUMENT * (1 if "ed25519" in kind else 10_000),
    }
    files = {}
    for name, draft in drafts.items():
        options = ["--form", "cms" if name == "cms" else "pem"]
        if name not in ("root", "csr"):
            options += ["--certificate", terminal.folder / "root"]
        out = sign_with_approvals(terminal, name, draft, *options, key="ca")
        files[name], again = out.read_bytes(), out.with_suffix(".again")
        payload = ("--payload", out.with_suffix(".der"))
        ended = console.run("finish", receipt_path(out), *payload, *options, "--out", again)
        assert ended.code == DONE, ended.err
        assert again.read_bytes() == files[name]
        if name != "cms":
            assert verify_receipt(
                receipt_path(out).read_bytes(), a_roster(), need=2, payload=out
            )
    root, issued = (x509.load_pem_x509_certificate(files[name]) for name in ("root", "issued"))
    root.verify_directly_issued_by(root)
    issued.verify_directly_issued_by(root)
    csr, crl = x509.load_pem_x509_csr(files["csr"]), x509.load_pem_x509_crl(files["crl"])
    assert csr.is_signature_valid
    assert crl.is_signature_valid(root.public_key())
    assert issued.tbs_certificate_bytes == drafts["issued"]
    assert (csr.tbs_certrequest_bytes, crl.tbs_certlist_bytes) == (drafts["csr"], drafts["crl"])


@pytest.mark.long
@pytest.mark.parametrize(
    ("fault", "message"),
    [
        ("no draft", "is not a draft"),
        ("hash", "K1"),
        ("key type", "K1"),
        ("root", "K2"),
        ("csr", "K2"),
        ("root authority", "K3"),
        ("certificate", "not for the signing key"),
        ("no certificate", "is required"),
        ("issuer", "draft's issuer"),
        ("authority", "Authority Key Identifier"),
        ("digest", "from a digest"),
        ("pss", "not supported with rsa-pkcs-pss"),
        ("ed25519", "at most 16"),
        ("cms", "must contain"),
    ],
)
def test_unusable_draft_or_certificate_is_refused_before_a_token_is_requested(
    terminal, fault, message
):
    terminal.desk.make_key("ed", KeyKind.ED25519)
    own, rsa, ed = map(terminal.public, ("release-key", "seal-key", "ed"))
    chain = certificate_of(own)
    data, certificate, *options = {
        "no draft": (DOCUMENT, chain),
        "hash": (certificate_draft(own), b"", "--hash", "sha384"),
        "key type": (certificate_draft(rsa), b""),
        "root": (certificate_draft(own, key=rsa), b""),
        "csr": (csr_draft(rsa), b""),
        "root authority": (certificate_draft(own, authority=rsa), b""),
        "certificate": (crl_draft(own), certificate_of(rsa)),
        "no certificate": (crl_draft(own), b""),
        "issuer": (crl_draft(own), certificate_of(own, "Other")),
        "authority": (certificate_draft(own, "Sub", key=ed, authority=rsa), chain),
        "digest": (hashlib.sha256().digest(), chain, "--digest", "--form", "cms"),
        "pss": (csr_draft(rsa), b"", "--key", "seal-key", "--mechanism", "rsa-pkcs-pss"),
        "ed25519": (crl_draft(ed, 1000), certificate_of(ed), "--key", "ed"),
        "cms": (DOCUMENT, b"", "--form", "cms"),
    }[fault]
    if certificate:
        options += ["--certificate", write_input(terminal, "chain.pem", certificate)]
    with pytest.raises(RefusedError) as refusal:
        sign_with_approvals(terminal, "out", data, "--form", "pem", *options)
    assert message in str(refusal.value.detail)
    assert terminal.desk.asked_for(GenerateToken) == 0


def test_certificate_option_is_usage_error_without_a_suitable_form_option(terminal):
    with pytest.raises(UsageError):
        terminal.sign("--certificate", "chain.pem")


def test_finish_refuses_a_wrong_payload_a_forged_receipt_and_an_existing_output_file(terminal):
    draft, console = certificate_draft(terminal.public()), Console(terminal.folder / "home")
    receipt, out = (
        receipt_path(sign_with_approvals(terminal, "root", draft)),
        terminal.folder / "root.pem",
    )
    parsed = receipt_file.parse(receipt.read_bytes())
    forged = receipt_file.dump(replace(parsed, signature=parsed.signature[::-1]))

    def finish(receipt, data):
        payload = write_input(terminal, "payload", data)
        return console.run(
            "finish", receipt, "--payload", payload, "--form", "pem", "--out", out
        )

    assert finish(receipt, csr_draft(terminal.public())).code == REFUSED
    assert finish(write_input(terminal, "forged.json", forged), draft).code == REFUSED
    assert not out.exists()
    assert "Certificate, verified" in finish(receipt, draft).out
    assert finish(receipt, draft).code == FILE


@pytest.mark.parametrize("key", ["release-key", "seal-key"], ids=["ec", "rsa"])
def test_finish_converts_a_signature_for_openssl_and_refuses_a_forged_one(terminal, key):
    out = sign_with_approvals(
        terminal, "firmware", DOCUMENT, key=key, warning="use --form der, or run 'finish"
    )
    folder, console = terminal.folder, Console(terminal.folder / "home")

    genuine = receipt_path(out)

    def finish(form, name, *options, receipt=genuine):
        files = ("--payload", out.with_suffix(".der"), "--out", folder / name)
        return console.run("finish", receipt, "--form", form, *files, *options).code

    assert (finish("der", "sig"), finish("raw", "raw")) == (DONE, DONE)
    assert (folder / "raw").read_bytes() == b64decode(out.read_bytes())
    write_input(terminal, "key.pem", terminal.public(key))
    assert openssl_succeeds(
        "openssl dgst -sha256 -verify key.pem -signature sig firmware.der", folder
    )
    parsed = receipt_file.parse(receipt_path(out).read_bytes())
    forged = receipt_file.dump(replace(parsed, signature=parsed.signature[::-1]))
    assert finish("der", "bad", receipt=write_input(terminal, "forged.json", forged)) == REFUSED
    assert finish("der", "bad", "--certificate", out) == USAGE
    assert not (folder / "bad").exists()


def test_execute_mentions_der_only_if_no_form_was_chosen(terminal):
    def remarks(name, *options):
        payload = terminal.folder / "payment.json"
        files = ("--sign", payload, "--out", terminal.folder / name)
        return terminal.run(*files, "--key", "free-key", *options).err

    assert "For OpenSSL, use --form der.\n" in remarks("default")
    assert "--form" not in remarks("chosen", "--form", "base64")


@pytest.mark.long
@pytest.mark.parametrize("form", ["der", "raw"])
def test_finish_names_pem_if_it_writes_only_the_signature_of_a_draft(terminal, form):
    console = Console(terminal.folder / "home")
    for name, data in (("root", certificate_draft(terminal.public())), ("notes", DOCUMENT)):
        out = sign_with_approvals(terminal, name, data)
        options = ("--payload", out.with_suffix(".der"), "--form", form)
        ended = console.run("finish", receipt_path(out), *options, "--out", f"{out}.bare")
        assert (ended.code, "use --form pem" in ended.err) == (DONE, name == "root")


@pytest.mark.long
def test_receipt_verify_checks_both_the_content_and_the_signature_of_a_certificate(terminal):
    out = sign_with_approvals(
        terminal, "root", certificate_draft(terminal.public()), "--form", "pem"
    )
    console = Console(terminal.folder / "home")
    der = x509.load_pem_x509_certificate(out.read_bytes()).public_bytes(Encoding.DER)
    for data, code, message in (
        (der, DONE, "the file's signature is the one"),
        (der[:-1] + bytes([der[-1] ^ 1]), REFUSED, "the file's signature is not the one"),
        (certificate_of(terminal.public()), REFUSED, "not the one that was approved"),
    ):
        options = (
            "--roster",
            terminal.roster,
            "--payload",
            write_input(terminal, "given", data),
        )
        ended = console.run("receipt", "verify", receipt_path(out), *options, "--need", 2)
        assert ended.code == code
        assert message in " ".join(ended.out.split())


@pytest.mark.long
@pytest.mark.parametrize("override", [(), ("--form", "base64")])
def test_request_stores_the_form_and_certificate_options_for_later_execution(
    terminal, override
):
    draft = write_input(terminal, "crl.der", crl_draft(terminal.public(), hash_name="sha512"))
    chain = write_input(terminal, "root.pem", certificate_of(terminal.public()))
    options = ("--key", "release-key", "--form", "pem", "--certificate", chain)
    request = create_request(terminal, "--sign", draft, *options)
    chain.unlink()
    options = ("--request", request, "--out", terminal.out, *override)
    assert terminal.run(*options, meanwhile=[both_approve(terminal)]).code == DONE
    assert terminal.out.read_bytes().startswith(b"-----BEGIN X509 CRL") is not bool(override)


@pytest.mark.long
def test_each_draft_in_a_folder_is_saved_with_the_file_extension_for_its_type(tmp_path):
    terminal = BatchTerminal(tmp_path)
    own = terminal.public()
    drafts = certificate_draft(own), crl_draft(own, hash_name="sha384"), csr_draft(own)
    for letter, draft in zip("def", drafts, strict=True):
        (terminal.files / f"{letter}.der").write_bytes(draft)
    chain = write_input(terminal, "root.pem", certificate_of(own))
    options = ("--form", "pem", "--certificate", chain)
    ended = terminal.sign_all(*options, meanwhile=[terminal.approve(*"def")])
    assert (ended.code, "a.json is not a draft" in ended.out) == (REFUSED, True)
    names = sorted(path.name for path in terminal.out.iterdir() if path.suffix != ".json")
    assert names == ["d.pem", "e.crl", "f.csr"]
    assert terminal.desk.asked_for(GenerateToken) == 3


@pytest.mark.long
def test_batch_warns_only_of_the_crls_that_share_a_number(tmp_path):
    terminal = BatchTerminal(tmp_path)
    own = terminal.public()
    for letter, entries, number in (("d", 1, 4), ("e", 2, 4), ("f", 2, 5)):
        (terminal.files / f"{letter}.der").write_bytes(crl_draft(own, entries, number=number))
    options = (
        "--form",
        "pem",
        "--certificate",
        write_input(terminal, "ca.pem", certificate_of(own)),
    )
    ended = terminal.sign_all(
        *options, "--override-reason", "A test", meanwhile=[terminal.approve(*"def")]
    )
    assert sorted(it.name for it in terminal.out.glob("*.crl")) == ["d.crl", "e.crl", "f.crl"]
    assert "e.crl and d.crl are different CRLs with the same number, 4." in ended.err
    assert ended.err.count("the same number") == 2  # d.crl and e.crl each name the other


def test_draft_is_checked_against_the_public_key_option_instead_of_the_key_in_the_hsm(terminal):
    public = write_input(terminal, "key.pem", terminal.public("free-key"))
    with pytest.raises(RefusedError):
        sign_with_approvals(
            terminal,
            "csr",
            csr_draft(terminal.public()),
            "--form",
            "pem",
            "--public-key",
            public,
        )


def test_hsm_public_key_writes_a_new_pem_file(terminal):
    cluster = terminal.desk
    context = ExecuteContext(cluster._connect, cluster.journal, cluster.clock, terminal.roster)
    export = partial(
        run_directly,
        partial(public_key_command.run, context=context),
        *("hsm", "public-key", "--connect", "embedded:x", "--as", "user2"),
        *("--role", "crypto-user", "--out", terminal.out, "--key"),
        typed=lambda _prompt: "word of user2",
    )
    with pytest.raises(UsageError):
        export("missing")
    assert "Key fingerprint" in export("seal-key").out
    assert terminal.out.read_bytes() == terminal.public("seal-key")
    with pytest.raises(FileAccessError):
        export("seal-key")


@pytest.mark.long
def test_crl_with_a_used_number_is_saved_but_exits_with_3(terminal):
    own, console = terminal.public(), Console(terminal.folder / "home")
    root = write_input(terminal, "root.pem", certificate_of(own))
    options = ("--form", "pem", "--certificate", root)
    sign_with_approvals(terminal, "a.crl", crl_draft(own, 1, number=4), *options)
    out = sign_with_approvals(
        terminal,
        "b.crl",
        crl_draft(own, 2, number=4),
        *(*options, "--override-reason", "A test"),
        warning="and a.crl are",
        code=REFUSED,
    )
    assert len(x509.load_pem_x509_crl(out.read_bytes())) == 2
    finish = ("finish", receipt_path(out), "--payload", f"{out}.der", *options)
    ended = console.run(*finish, "--out", out.with_name("c.crl"))
    assert (ended.code, "c.crl and a.crl are different CRLs" in ended.err) == (REFUSED, True)
