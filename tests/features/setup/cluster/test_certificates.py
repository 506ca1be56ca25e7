# SPDX-License-Identifier: Apache-2.0
"""Tests for strict parsing, descriptions and fingerprints of certificates."""

import os
import shutil
import subprocess
import warnings
from contextlib import suppress
from dataclasses import fields, replace
from datetime import timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ed25519
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.cluster import reading
from approver_gui.cluster.port import CertificateRole, RootOwner
from approver_gui.errors import CertificateError, FileAccessError
from approver_gui.features.setup.cluster.certificates import (
    FILE_NAMES,
    MAX_FILE_BYTES,
    ClusterCertificates,
    TrustedRoots,
    certificate_files,
    describe,
    fingerprint,
    read_folder,
    read_paper,
)
from approver_gui.features.setup.cluster.chains import check_certificates
from approver_gui.signing.checks import Verdict, worst_verdict
from tests.features.setup.cluster.certificate_builders import (
    BEGINS,
    ENDS,
    HSM1,
    NOW,
    SHAPES,
    certificate,
    der,
    hsm_certificates,
    key,
    name,
    pem,
    trust_in,
    write_certificates,
)
from tests.features.setup.cluster.faulty_certificates import spoil


def test_read_folder_ignores_unrelated_files(tmp_path):
    good = replace(hsm_certificates(), cluster=hsm_certificates().hsm)
    write_certificates(tmp_path, good)
    (tmp_path / "cluster-abc_CustomerHsmCertificate.crt").write_bytes(b"ours")
    (tmp_path / "customerCA.key").write_bytes(b"not looked at")
    for path in tuple(tmp_path.iterdir()):  # macOS metadata files
        (tmp_path / f"._{path.name}").write_bytes(b"\0\5\x16\7" + bytes(100))

    assert read_folder(tmp_path) == good


def test_certificate_file_may_include_its_chain_in_any_order(tmp_path):
    good = hsm_certificates()
    above = good.aws_hardware + good.aws_root
    for whole in (good.hsm + above, above + good.hsm, good.hsm + good.hsm):
        assert fingerprint(whole) == fingerprint(good.hsm)
        assert reading.clean(whole, "x") == reading.clean(good.hsm, "x")
    write_certificates(tmp_path, replace(good, hsm=good.hsm + above))
    trust = trust_in(good)
    assert check_certificates(read_folder(tmp_path), trust, NOW) == check_certificates(
        good, trust, NOW
    )
    for apart in (good.hsm + good.aws_root, good.aws_root + good.manufacturer_root):
        with pytest.raises(CertificateError, match="2 PEM blocks instead of one"):
            fingerprint(apart)


@pytest.mark.usefixtures("fifo_timeout")
def test_read_folder_rejects_a_folder_with_ambiguous_or_unreadable_contents(tmp_path):
    two, many, pipe = (tmp_path / name for name in ("two", "many", "pipe"))
    for folder in (many, pipe):
        folder.mkdir()
    write_certificates(two, hsm_certificates())
    write_certificates(two, ClusterCertificates(hsm=hsm_certificates().hsm), "cluster-def")
    for number in range(1_001):
        (many / str(number)).touch()
    os.mkfifo(pipe / f"cluster-abc_{FILE_NAMES[CertificateRole.HSM]}")  # must not block

    for folder, error, why in (
        (two, CertificateError, "cluster-abc.*cluster-def"),
        (many, CertificateError, "more than 1000 files"),
        (pipe, FileAccessError, r"cluster-abc_HsmCertificate\.crt"),
        (tmp_path / "nowhere", FileAccessError, "nowhere"),
    ):
        with pytest.raises(error, match=why):
            read_folder(folder)


@pytest.mark.long
@pytest.mark.parametrize("fault", spoil(hsm_certificates()))
def test_error_for_an_unreadable_certificate_names_the_file_and_the_cause(fault, tmp_path):
    good = hsm_certificates()
    text, expected = spoil(good)[fault]
    write_certificates(tmp_path, replace(good, hsm=text))

    with pytest.raises(CertificateError) as caught:
        read_folder(tmp_path)

    assert "cluster-abc_HsmCertificate.crt" in str(caught.value)
    assert expected in str(caught.value)
    with pytest.raises(CertificateError, match=r"HsmCertificate\.crt"):
        check_certificates(replace(good, hsm=text), trust_in(good), NOW)


def test_legacy_pem_labels_are_accepted():
    good = hsm_certificates()
    for text, older in ((good.csr, b"NEW CERTIFICATE"), (good.hsm, b"X509 CERTIFICATE")):
        assert describe(text.replace(b"CERTIFICATE", older)) == describe(text)


def test_certificate_file_size_limit_is_exact(tmp_path):
    path = tmp_path / "paper"
    good = hsm_certificates().hsm
    path.write_bytes(good + b"\n" * (MAX_FILE_BYTES - len(good)))
    assert fingerprint(read_paper(path)) == fingerprint(good)

    path.write_bytes(good + b"\n" * (MAX_FILE_BYTES + 1 - len(good)))
    with pytest.raises(CertificateError, match="larger than"):
        read_paper(path)


@pytest.mark.parametrize("shape", SHAPES, ids=["hsm1", "hsm2m"])
def test_parsed_certificate_agrees_with_cryptography_library(shape):
    good = hsm_certificates(shape)
    for text in (good.hsm, good.aws_hardware, good.manufacturer_hardware, good.aws_root):
        theirs = x509.load_pem_x509_certificate(text)
        ours = describe(text)
        read = reading.read_certificate(text, "x")

        assert not ours.is_request
        assert (ours.serial, ours.begins, ours.ends) == (theirs.serial_number, BEGINS, ENDS)
        assert (ours.key, ours.key_bits, ours.digest) == ("RSA-2048", 2048, "SHA-256")
        assert read.body == theirs.tbs_certificate_bytes
        assert read.version == theirs.version.value + 1
        assert read.issuer == theirs.issuer.public_bytes()
        assert read.subject == theirs.subject.public_bytes()
        assert (read.is_ca, read.may_sign) == _extensions(theirs)


def _extensions(theirs):
    values = {extension.oid: extension.value for extension in theirs.extensions}
    constraints = values.get(x509.OID_BASIC_CONSTRAINTS)
    usage = values.get(x509.OID_KEY_USAGE)
    return (constraints and constraints.ca, usage and usage.key_cert_sign)


def test_csr_description_has_no_issuer_or_dates():
    described = describe(hsm_certificates(HSM1).csr)

    assert described.is_request
    assert (described.issuer, described.serial, described.ends) == (None, None, None)
    first, last = described.subject.split(", ", 1)
    assert set(first.split("+")) == {"C=US", "ST=CA", "L=SanJose", "O=Cavium", "OU=LS2"}
    assert last == "CN=HSM:5.3G1234-ICM000001:PARTN:1\\, for FIPS mode"


def test_serial_number_zero_is_parsed_without_warning():
    with warnings.catch_warnings(record=True) as warned:
        warnings.simplefilter("always")
        assert describe(hsm_certificates(aws_root={"serial": 0}).aws_root).serial == 0

    assert warned == []


@pytest.mark.parametrize(
    ("private", "kind"),
    [
        (key("root", "P-256"), "ECDSA secp256r1"),
        (key("root", "P-384"), "ECDSA secp384r1"),
        (ed25519.Ed25519PrivateKey.generate(), "?"),
    ],
)
def test_root_signature_verifies_for_ecdsa_but_not_for_an_unsupported_key_type(private, kind):
    own, is_strong = name({"CN": "curve"}), kind != "?"
    signer = private if is_strong else key("aws")
    encoded = certificate(subject=own, issuer=own, key=private, signer=signer, digest="SHA-384")
    read = reading.read_certificate(pem(encoded), "x")

    assert (read.key.is_strong, read.key.verifies(read)) == (is_strong, is_strong)
    assert (read.key.label, read.key.rsa_bits) == (kind, None)
    assert not read.key.verifies(replace(read, signature=b"\x30\x00"))


# --- arbitrary input ---

GOOD = [hsm_certificates(shape) for shape in SHAPES]
PLACES = [field.name for field in fields(ClusterCertificates) if getattr(GOOD[0], field.name)]


def verdict(good, place, text):
    """Replace one certificate with ``text`` and return the worst verdict of the set.

    Returns None if the checks raise CertificateError.
    """
    with suppress(CertificateError):
        return worst_verdict(
            check_certificates(replace(good, **{place: text}), trust_in(good), NOW)
        )
    return None


@pytest.mark.long
@settings(max_examples=40)
@given(st.sampled_from(GOOD), st.sampled_from(PLACES), st.data())
def test_any_flipped_byte_causes_stop_or_certificate_error(good, place, data):
    whole = bytearray(der(getattr(good, place)))
    at = data.draw(st.integers(0, len(whole) - 1))
    whole[at] ^= data.draw(st.integers(1, 255))
    label = "CERTIFICATE REQUEST" if place == "csr" else "CERTIFICATE"
    assert verdict(good, place, pem(bytes(whole), label)) in {None, Verdict.STOP}


@settings(max_examples=20)
@given(st.binary(max_size=300))
def test_arbitrary_pem_content_raises_only_certificate_error(junk):
    verdict(GOOD[0], "hsm", pem(junk or b"0"))
    verdict(GOOD[0], "csr", junk)


# --- file names changed by browsers, email clients and Windows ---


CASES = Path(__file__).parents[3] / "data" / "cases"
ID = "cluster-abc"


def test_renamed_certificate_files_are_recognised(tmp_path):
    for number, rename in enumerate((str.upper, "Copy of {}".format, "{}.txt".format)):
        folder = write_certificates(tmp_path / str(number), hsm_certificates(), rename=rename)
        assert read_folder(folder) == hsm_certificates()
        assert {cluster for cluster, _part in certificate_files(folder)} == {ID}


def test_certificate_files_with_upper_case_extensions_are_read_and_verified():
    loaded = read_folder(CASES / "papers-upper-case")

    own = {root: fingerprint(loaded.root(root)) for root in RootOwner}
    now = describe(loaded.hsm).begins + timedelta(days=1)
    assert worst_verdict(check_certificates(loaded, TrustedRoots(own), now)) is not Verdict.STOP


def test_cluster_id_is_still_read_from_the_name_of_a_renamed_csr_file(tmp_path):
    good = hsm_certificates()
    write_certificates(tmp_path, good)
    (tmp_path / "cluster-def_HsmCertificate.crt").write_bytes(good.aws_root)

    assert read_folder(tmp_path, tmp_path / f"{ID}_ClusterCSR.csr.txt") == good


def test_duplicate_certificate_files_are_refused_unless_equivalent(tmp_path):
    good = hsm_certificates()
    (tmp_path / "cluster-abc_HsmCertificate (1).crt").write_bytes(good.hsm)
    (tmp_path / "cluster-abc_HsmCertificate (2).crt").write_bytes(b"as text:\n" + good.hsm)
    assert fingerprint(read_folder(tmp_path).hsm) == fingerprint(good.hsm)

    (tmp_path / "cluster-abc_HsmCertificate (2).crt").write_bytes(good.aws_root)
    with pytest.raises(CertificateError) as caught:
        read_folder(tmp_path)

    assert "HsmCertificate (1).crt" in str(caught.value)
    assert "HsmCertificate (2).crt" in str(caught.value)


@pytest.mark.parametrize(
    ("given", "place", "missing"),
    [
        ("cluster-abc_HsmCertifcate.crt", "hsm", "ID_HsmCertificate.crt"),
        ("HsmCertificate.crt", "hsm", "ID_HsmCertificate.crt"),
        ("AWS-CloudHSM-Root.crt", "aws_root", "AWS_CloudHSM_Root-G1.crt"),
    ],
)
def test_missing_file_message_suggests_similar_file_name(tmp_path, given, place, missing):
    good = hsm_certificates()
    write_certificates(tmp_path, replace(good, **{place: None}))
    (tmp_path / given).write_bytes(getattr(good, place))

    stops = [
        str(finding.words)
        for finding in check_certificates(read_folder(tmp_path), trust_in(good), NOW)
    ]

    expected = f"is missing. The expected file name is {missing}. If {given} is the right file"
    assert any(expected in message for message in stops)


def test_customer_certificate_is_not_mistaken_for_hsm_certificate(tmp_path):
    (tmp_path / f"{ID}_CustomerHsmCertificate.crt").write_bytes(hsm_certificates().aws_root)
    (tmp_path / f"{ID}_HsmCertificate.replaced-20261217T120000Z.crt").write_bytes(b"old")

    loaded = read_folder(tmp_path)

    assert loaded == ClusterCertificates()
    assert not loaded.near


@pytest.mark.parametrize(
    "content", [b"", b"\n", b"None\n", b"null\n", b'""', b"[]", b"[\n null\n]"]
)
def test_hint_for_an_empty_csr_explains_that_the_cluster_needs_an_hsm(content):
    with pytest.raises(CertificateError, match="it is empty") as caught:
        reading.read_request(content, "cluster-abc_ClusterCsr.csr")

    assert "until it has an HSM" in str(caught.value.hint)


def test_csr_with_leading_text_dump_is_parsed():
    untrusted = (CASES / "request.with-text.csr").read_bytes()
    request = reading.read_request(untrusted, "x")

    assert request.common_name == "HSM:EMBEDDED-0001:PARTN:1, for a rehearsal"
    assert request.key.verifies(request)
    block = untrusted[untrusted.index(b"-----BEGIN") :]
    assert reading.clean(untrusted, "x") == block


@pytest.mark.parametrize(
    ("kind", "form", "command"),
    [
        ("x509", "DER", "openssl x509 -inform DER -in FILE -out NEW"),
        ("req", "DER", "openssl req -inform DER -in FILE -out NEW"),
        ("x509", "beside a request", "openssl x509 -in FILE -out NEW"),
        ("req", "beside certificates", "openssl req -in FILE -out NEW"),
    ],
)
def test_hint_for_an_unreadable_file_gives_a_working_openssl_command(
    tmp_path, kind, form, command
):
    if shutil.which("openssl") is None:
        pytest.skip("needs the openssl program")
    good = hsm_certificates()
    wanted = good.hsm if kind == "x509" else good.csr
    (tmp_path / "FILE").write_bytes(
        {
            "DER": reading.read(wanted, "x").der,
            "beside a request": good.csr + good.hsm,
            "beside certificates": good.hsm + good.csr + good.aws_root,
        }[form]
    )
    with pytest.raises(CertificateError) as caught:
        reading.read((tmp_path / "FILE").read_bytes(), "FILE")

    assert command in str(caught.value.hint) or kind == "x509"
    subprocess.run(command.split(), cwd=tmp_path, check=True, capture_output=True)
    assert fingerprint((tmp_path / "NEW").read_bytes()) == fingerprint(wanted)


def test_certificate_file_with_private_key_is_rejected_in_any_encoding():
    text = (hsm_certificates().hsm + pem(b"key", "ENCRYPTED PRIVATE KEY")).decode()
    for untrusted in (text.encode("utf-16"), f"Dear all,\n{text}".encode()):
        with pytest.raises(CertificateError, match="contains a private key"):
            reading.read(untrusted, "x")
