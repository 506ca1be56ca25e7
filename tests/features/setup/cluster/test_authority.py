# SPDX-License-Identifier: Apache-2.0
"""Tests for the issuing CA: creation, import, subordinate CAs and signing."""

import errno
import shutil
import stat
from datetime import timedelta
from functools import partial

import pytest
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from approver_gui.cluster.reading import each_of, read_certificate, read_chain, read_request
from approver_gui.errors import (
    CertificateError,
    KeyStoreError,
    RefusedError,
    WrongPassphraseError,
)
from approver_gui.features.setup.cluster.authority import CaStore, Subject
from approver_gui.features.setup.cluster.chains import check_signed_certificate
from approver_gui.features.setup.cluster.issuing import inspect_csr
from approver_gui.keys.certifying import rejection_reason
from approver_gui.keys.store import Protection
from approver_gui.signing.checks import Verdict, worst_verdict
from tests.features.setup.cluster import certificate_builders
from tests.features.setup.cluster.authority_harness import (
    KEYRING,
    OURS,
    PARTITION,
    AuthorityHarness,
    a_certificate,
    a_request,
    an_edited_request,
    pem_of,
    refused,
    text_of,
)
from tests.keys.stand_ins import a_key, a_store, another_key, openssl, secret

pytestmark = pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl")
HOUR, DAY = timedelta(hours=1), timedelta(days=1)


def read(pem):
    return read_certificate(pem, "PEM")


def signed(ca_env, csr=None, years=None, name="ours", passphrase=None):
    """Return the certificate that a CA issues for a CSR, by default a cluster's."""
    return ca_env.authorities.sign_csr(name, passphrase or secret(), csr or a_request(), years)


# --- creating a CA ---


def test_new_ca_has_trust_anchor_profile_and_unique_name(ca_env):
    ca_info = ca_env.authorities.make("ours", secret(), KEYRING, OURS)
    shown, certificate = text_of(ca_info.certificate), ca_env.folder / "ours.crt"

    for part in (
        *("Version: 3", "sha256WithRSAEncryption", "Public-Key: (3072 bit)"),
        "X509v3 Basic Constraints: critical\n                CA:TRUE\n",
        "Key Usage: critical\n                Certificate Sign, CRL Sign\n",
        *("X509v3 Subject Key Identifier", "Issuer: C = DE, O = Example, CN = Our authority"),
        "Subject: C = DE, O = Example, CN = Our authority",
    ):
        assert part in shown
    assert ca_info.subject == "C=DE, O=Example, CN=Our authority"
    assert ca_info.valid_from == ca_env.clock.now - HOUR
    assert ca_info.valid_until - ca_info.valid_from == 3652 * DAY
    assert 0 < read(ca_info.certificate).serial < 2**159
    assert (ca_info.warning, ca_info.bits) == (None, 3072)
    with ca_env.store.unlock("ours", secret()) as key:
        assert key.key_info.public.bits == 3072

    refused("already in use", ca_env.create_ca, error=KeyStoreError)
    assert ca_env.names() == {"ours.crt", "ours.key.json"}
    assert certificate.read_bytes() == ca_info.certificate
    sealed = ca_env.folder / "ours.key.json"
    assert stat.S_IMODE(sealed.stat().st_mode) == 0o600
    assert b"PRIVATE" not in sealed.read_bytes()
    assert b'"approver-gui/authority-key/1"' in sealed.read_bytes()
    assert ca_env.authorities.ca_infos() == (ca_env.authorities.ca_info("ours"),) == (ca_info,)


def test_ca_is_not_created_if_key_size_or_validity_is_invalid_or_name_is_taken(ca_env):
    for bits in (512, 2047, 8192):
        with pytest.raises(ValueError, match=str(bits)):
            ca_env.authorities.make("ours", secret(), KEYRING, OURS, bits=bits)
    refused(
        "Invalid validity period",
        *(partial(ca_env.create_ca, years=years) for years in (0, 51)),
    )
    assert not ca_env.folder.exists()
    ca_env.folder.mkdir()
    (ca_env.folder / "ours.crt").write_bytes(a_certificate())
    refused("already in use", ca_env.create_ca, error=KeyStoreError)
    assert ca_env.names() == {"ours.crt"}


@pytest.mark.parametrize(
    ("part", "text"),
    [
        *(("common_name", name) for name in ("", "x" * 65, " blank", "a\nb", "a\u202eb")),
        *(("common_name", "a\u00a0b"), ("organisation", "x" * 65), ("locality", "x" * 129)),
        *(("country", "Germany"), ("country", "de")),
    ],
)
def test_subject_rejects_unreadable_or_oversized_attributes(part, text):
    refused("name", lambda: Subject(**{"common_name": "x", part: text}))


def test_ca_certificate_contains_every_subject_attribute(ca_env):
    whole = Subject("N" * 64, "O" * 64, "U" * 64, "L" * 128, "S" * 128, "US")

    ca_info = ca_env.authorities.make("ours", secret(), KEYRING, whole, bits=2048)

    parts = ("C=US", f"ST={'S' * 128}", f"L={'L' * 128}", f"O={'O' * 64}", f"OU={'U' * 64}")
    assert ca_info.subject == ", ".join((*parts, f"CN={'N' * 64}"))


def test_ca_store_rejects_approver_key_store(tmp_path, ca_env):
    with pytest.raises(ValueError, match="approver keys"):
        CaStore(tmp_path, a_store(tmp_path), ca_env.clock)


# --- incomplete or inconsistent files ---


def test_ca_key_without_certificate_is_listed_as_unfinished_until_completed_or_deleted(ca_env):
    for name in ("ours", "other"):
        ca_env.store.create(name, secret(), KEYRING, 2048)

    inventory = ca_env.authorities.inventory()
    assert [key.name for key in inventory.unfinished] == ["other", "ours"]
    assert (inventory.ca_infos, inventory.unusable_files) == ((), ())
    refused("no certificate yet", lambda: signed(ca_env), error=KeyStoreError)
    assert ca_env.authorities.delete("other") is None

    ca_info = ca_env.authorities.complete("ours", secret(), OURS)
    assert ca_env.authorities.inventory().ca_infos == (ca_info,)
    with pytest.raises(KeyStoreError, match="already in use"):
        ca_env.authorities.complete("ours", secret(), OURS)


@pytest.mark.parametrize("swap", [b"", b"noise", "other", "folder"])
def test_replaced_ca_certificate_is_reported_and_blocks_signing(ca_env, swap):
    ca_env.create_ca()
    place = ca_env.folder / "ours.crt"
    if swap == "folder":
        place.unlink()
        place.mkdir()
    else:
        place.write_bytes(a_certificate() if swap == "other" else swap)

    inventory = ca_env.authorities.inventory()

    assert (inventory.ca_infos, inventory.unfinished) == ((), ())
    assert [error.file_name for error in inventory.unusable_files] == ["ours.crt"]
    assert ("directory" in str(inventory.unusable_files[0].reason)) is (swap == "folder")
    with pytest.raises((KeyStoreError, CertificateError)):
        signed(ca_env)


@pytest.mark.parametrize("name", [None, "again"])
def test_ca_is_restored_from_backup_and_deleted_without_leftovers(ca_env, tmp_path, name):
    ca_info = ca_env.create_ca()
    backup = ca_env.authorities.keys.backup("ours", secret())
    elsewhere = AuthorityHarness(tmp_path / "elsewhere")

    def restore(certificate):
        whole = (backup.data, certificate, secret(), backup.code)
        return elsewhere.authorities.restore(*whole, name=name, protection=KEYRING)

    refused("does not match the certificate", lambda: restore(a_certificate()))
    assert not elsewhere.folder.exists()
    again = restore(ca_info.certificate)

    assert (again.name, again.certificate) == (name or "ours", ca_info.certificate)
    assert read(ca_info.certificate).key.verifies(read(signed(elsewhere, name=again.name)))
    assert elsewhere.authorities.delete(again.name) is None
    assert (elsewhere.names(), elsewhere.keyring.secrets) == (set(), {})
    with pytest.raises(KeyStoreError, match="Key not found"):
        elsewhere.authorities.delete(again.name)


# --- importing a CA ---


@pytest.mark.long
def test_ca_created_with_aws_guide_commands_can_be_imported_once(present):
    sealed = openssl("pkcs8", "-topk8", "-passout", "pass:pem pass", data=pem_of(a_key()))
    with pytest.raises(WrongPassphraseError):
        present.imported(key=sealed)
    ca_info = present.authorities.import_pair(
        *("theirs", sealed, secret("pem pass"), a_certificate()),
        passphrase=secret(),
        protection=Protection.PASSPHRASE_ONLY,
    )

    assert (ca_info.certificate, ca_info.protection) == (
        a_certificate(),
        Protection.PASSPHRASE_ONLY,
    )
    assert (ca_info.bits, ca_info.subject) == (2048, "C=DE, CN=Theirs")
    assert ca_info.key_fingerprint == a_key().public.fingerprint()
    with pytest.raises(KeyStoreError, match="already in use"):
        present.authorities.attach("theirs", a_certificate())
    assert present.authorities.ca_infos() == (ca_info,)


def custom_ca_certificate(*extensions, units=1, signer=None) -> bytes:
    """Return a CA certificate for ``a_key``, self-signed unless a signer is given."""
    private = load_pem_private_key(pem_of(a_key()), None)
    own = certificate_builders.name(*[{"OU": "x" * 60}] * units)
    encoded = certificate_builders.certificate(
        subject=own,
        key=private,
        issuer=certificate_builders.name({"CN": "Root"}) if signer else own,
        signer=signer or private,
        extensions=(certificate_builders.is_ca(True), *extensions),
    )
    return certificate_builders.pem(encoded)


def forged():
    whole = certificate_builders.der(a_certificate())
    return certificate_builders.pem(whole[:-1] + bytes([whole[-1] ^ 1]))


def unsuitable(*extra):
    return lambda: a_certificate(3652, "/CN=Unfit", *extra)


@pytest.mark.long
@pytest.mark.parametrize(
    ("make", "why"),
    [
        (unsuitable("-addext", "basicConstraints=critical,CA:FALSE"), "not a CA certificate"),
        (unsuitable("-addext", "keyUsage=digitalSignature"), "Key Usage"),
        (unsuitable("-sha1"), "SHA-1"),
        (unsuitable("-set_serial", "0"), "serial number"),
        (
            lambda: custom_ca_certificate(signer=certificate_builders.key("stranger")),
            "not self-signed",
        ),
        (forged, "not self-signed"),
        (lambda: custom_ca_certificate(units=55), "a cluster accepts at most 8192"),
    ],
)
def test_import_refuses_certificate_unsuitable_as_trust_anchor(present, make, why):
    refused(why, lambda: present.imported(certificate=make()))
    assert not present.folder.exists()


def test_import_refuses_expired_weak_or_mismatched_key_pair(present):
    refused(
        "does not match the certificate", lambda: present.imported(key=pem_of(another_key()))
    )
    with pytest.raises(KeyStoreError, match="1024-bit"):
        present.imported(key=openssl("genrsa", "1024"))
    present.clock.move(days=3653)
    refused("expired on", present.imported)
    assert not present.folder.exists()


def test_certificate_write_failure_is_reported_and_keeps_key(present, monkeypatch):
    present.store.import_pem("theirs", pem_of(a_key()), None, secret(), KEYRING)

    def refuse(*_arguments, **_named):
        raise OSError(errno.ENOSPC, "No space left on device")

    for call, action in (
        ("os.fsync", lambda: present.authorities.attach("theirs", a_certificate())),
        ("os.unlink", lambda: present.authorities.delete("theirs")),
    ):
        with monkeypatch.context() as patched:
            patched.setattr(call, refuse)
            refused("No space left", action, error=KeyStoreError)

    assert [key.name for key in present.authorities.inventory().unfinished] == ["theirs"]
    refused("already in use", present.imported, error=KeyStoreError)


# --- subordinate CAs ---

BELOW = Subject("Issuing CA", organisation="Example")


@pytest.fixture
def root(tmp_path):
    harness = AuthorityHarness(tmp_path / "offline")
    harness.authorities.make("root", secret(), KEYRING, Subject("Root"), bits=2048, years=20)
    return harness


@pytest.fixture
def below(tmp_path):
    return AuthorityHarness(tmp_path / "other")


def create_ca_csr(ca_env, name="issuing", subject=BELOW):
    return ca_env.authorities.requests.make(name, secret(), KEYRING, subject, 2048)


def certified(root, request, years=None, passphrase=None):
    return root.authorities.certify("root", passphrase or secret(), request, years)


def test_subordinate_ca_issues_certificate_that_cluster_and_openssl_accept(
    root, below, tmp_path
):
    request = create_ca_csr(below)
    shown = openssl("req", "-text", "-nameopt", "oneline", "-verify", data=request).decode()
    assert "Subject: O = Example, CN = Issuing CA" in shown
    assert "CA:TRUE, pathlen:0" in shown
    chain = certified(root, request, years=5)
    ca_info = below.authorities.attach("issuing", chain)
    issued = signed(below, name="issuing")

    assert ([parent.subject for parent in ca_info.above], ca_info.certificate) == (
        ["CN=Root"],
        chain,
    )
    findings = check_signed_certificate(a_request(), issued, chain, below.clock())
    assert {finding.verdict for finding in findings} == {Verdict.GOOD}
    assert rejection_reason(a_request(), issued, chain, below.clock()) is None
    shown = text_of(each_of(chain)[0])
    assert "CA:TRUE, pathlen:0" in shown
    assert "Certificate Sign, CRL Sign" in shown
    issuing, top = read_chain(chain, "chain")
    assert 1826 * DAY <= issuing.ends - issuing.begins <= 1827 * DAY < top.ends - top.begins
    below_root, top = each_of(chain)
    strictly = {"options": "-x509_strict", "now": below.clock()}
    assert certificate_builders.openssl_accepts(tmp_path, issued, top, below_root, **strictly)


def test_parent_ca_refuses_to_certify_a_csr_that_is_unsuitable_for_a_subordinate_ca(
    root, below
):
    same = create_ca_csr(below, "same", Subject("Root"))
    unasked = secret("never asked for")
    for request, why in (
        (same, "a CA in the issuing chain: CN=Root"),
        (a_request(), "a cluster CSR"),
    ):
        refused(why, partial(certified, root, request, passphrase=unasked))
    below.authorities.attach("issuing", certified(root, create_ca_csr(below)))
    third = create_ca_csr(below, "third", Subject("Third"))
    refused("length limit is 0", lambda: below.authorities.certify("issuing", secret(), third))


def test_pending_ca_is_listed_until_matching_certificate_chain_is_attached(root, below):
    below.store.create("issuing", secret(), KEYRING, 2048)  # as if creation was interrupted
    requests = below.authorities.requests
    with pytest.raises(WrongPassphraseError):
        requests.ask("issuing", secret("another passphrase"), BELOW)
    request = requests.ask("issuing", secret(), BELOW)

    inventory = below.authorities.inventory()
    assert (inventory.waiting, len(inventory.unfinished)) == (("issuing",), 1)
    assert requests.find("issuing") == request
    for again in (below.authorities.complete, requests.ask):
        with pytest.raises(KeyStoreError, match="waiting for its certificate"):
            again("issuing", secret(), BELOW)
    others, chain = certified(root, create_ca_csr(below, "other")), certified(root, request)
    attach = partial(below.authorities.attach, "issuing")
    refused("does not match the certificate", lambda: attach(others))
    refused("Append the other certificates to the same file", lambda: attach(each_of(chain)[0]))

    below.authorities.attach("issuing", chain)

    assert below.names() >= {"issuing.key.json", "issuing.crt"}
    assert "issuing.csr" not in below.names()
    for name in ("issuing", "other"):
        below.authorities.delete(name)
    assert below.names() == set()


def test_subordinate_ca_expires_when_its_root_expires(root, below, tmp_path):
    chain = certified(root, create_ca_csr(below))
    ca_info = below.authorities.attach("issuing", chain)
    backup = below.authorities.keys.backup("issuing", secret())
    other = AuthorityHarness(tmp_path / "another")
    restored = other.authorities.restore(
        *(backup.data, chain, secret(), backup.code), name=None, protection=KEYRING
    )
    assert (restored.certificate, restored.above) == (chain, ca_info.above)

    below.clock.move(days=19 * 365 + 30)
    assert "Days left" in str(below.authorities.ca_infos()[0].warning)
    below.clock.move(days=400)
    refused("can no longer sign", lambda: signed(below, name="issuing"))


# --- signing ---


@pytest.mark.long
@pytest.mark.parametrize("whose", ["ours", "theirs", "handmade"])
def test_openssl_verifies_issued_certificate(present, tmp_path, whose):
    if whose == "ours":
        ca_info = present.create_ca()
    else:
        ca_info = present.imported(
            certificate=custom_ca_certificate() if whose == "handmade" else None
        )
    strictly = {"options": "-x509_strict"} if whose == "ours" else {}
    issued, now = signed(present, name=ca_info.name), present.clock()
    assert certificate_builders.openssl_accepts(
        tmp_path, issued, ca_info.certificate, now=now, **strictly
    )


def test_issued_certificate_copies_csr_subject_and_key_but_not_extensions(ca_env, tmp_path):
    ca_info = ca_env.create_ca()
    key = tmp_path / "key.pem"
    key.write_bytes(pem_of(another_key()))
    ca_extension = ("-addext", "basicConstraints=critical,CA:TRUE")
    greedy = openssl("req", "-new", "-key", str(key), "-subj", PARTITION, *ca_extension)

    pem = signed(ca_env, greedy)

    issued, request, issuer = read(pem), read_request(greedy, "CSR"), read(ca_info.certificate)
    assert (issued.subject, issued.key) == (request.subject, request.key)
    assert issued.issuer == issuer.subject
    assert issuer.key.verifies(issued)
    assert (issued.is_ca, issued.may_sign) == (None, None)
    own = text_of(ca_info.certificate).split("Subject Key Identifier")[1].split()[1]
    assert own in text_of(pem).split("Authority Key Identifier")[1]


def test_issued_certificate_never_outlives_ca(ca_env):
    ca_info = ca_env.create_ca(years=3)
    assert read(signed(ca_env)).begins == ca_info.valid_from

    ca_env.clock.move(days=100)
    longest, ten, one_year = (read(signed(ca_env, years=years)) for years in (None, 10, 1))

    assert {issued.begins for issued in (longest, ten, one_year)} == {ca_env.clock.now - HOUR}
    assert longest.ends == ten.ends == ca_info.valid_until
    assert one_year.ends == ca_env.clock.now + 365 * DAY


def csr_with_key(*kind):
    return lambda: openssl(
        *("req", "-new", "-newkey", *kind, "-nodes", "-keyout", "/dev/null", "-subj", "/CN=x")
    )


@pytest.mark.parametrize(
    ("make", "why"),
    [
        (an_edited_request, "R1.*modified in transit"),
        (csr_with_key("rsa:1024"), r"R2.*1024"),
        (csr_with_key("ec", "-pkeyopt", "ec_paramgen_curve:P-256"), r"R2.*not an RSA key"),
        (lambda: a_request(digest="md5"), "weak"),
        (lambda: a_request(digest="sha1"), "weak"),
        (lambda: b"noise", "Cannot read"),
        (lambda: b"-----BEGIN CERTIFICATE REQUEST-----", "Cannot read"),
        (a_certificate, "not a CSR"),
    ],
)
def test_invalid_csr_is_not_signed(ca_env, make, why):
    ca_env.create_ca()

    refused(why, lambda: signed(ca_env, make()), error=(RefusedError, CertificateError))


def test_valid_csr_passes_every_check():
    request = inspect_csr(a_request())

    assert [finding.check_id for finding in request.findings] == ["R1", "R2", "R3"]
    assert worst_verdict(request.findings) is Verdict.GOOD
    assert "Only the HSM's certificate can show" in str(request.findings[0].words)
    assert "2048" in str(request.findings[1].words)
    assert request.key_fingerprint == another_key().public.fingerprint()
    assert request.subject.startswith("C=US+ST=CA")
    assert request.subject.endswith("CN=HSM:1234:PARTN:5\\, for FIPS mode")


def test_ca_warns_in_its_last_year_and_refuses_to_sign_outside_validity(ca_env):
    ca_info = ca_env.create_ca()

    ca_env.clock.now = ca_info.valid_until - 364 * DAY
    warning = str(ca_env.authorities.ca_info("ours").warning)
    assert "expires on 2036-03-13T11:00:00Z. Days left: 364." in warning
    signed(ca_env)

    second = timedelta(seconds=1)
    for now, why in (
        (ca_info.valid_until + second, "expired on"),
        (ca_info.valid_from - timedelta(minutes=10), "not valid until"),
    ):
        ca_env.clock.now = now
        assert why in str(ca_env.authorities.ca_info("ours").warning)
        refused(why, lambda: signed(ca_env))


# --- malicious CSRs and CA certificates ---


def name_with_tag(tag):
    """Return a name whose Common Name has this ASN.1 tag."""
    texts = {
        0x03: b"\0ab",
        0x12: b"12",  # a NumericString, which newer versions of the library parse strictly
        0x1C: "ab".encode("utf-32-be"),
        0x1E: "ab".encode("utf-16-be"),
    }
    text = certificate_builders.element(tag, texts.get(tag, b"ab"))
    return certificate_builders.element(
        0x30, certificate_builders.element(0x31, certificate_builders.named("550403", text))
    )


@pytest.mark.long
def test_subject_of_any_string_type_is_copied_exactly_or_refused(ca_env):
    ca_env.create_ca()

    def is_carried(subject):
        csr = certificate_builders.csr(
            subject=subject, key=certificate_builders.key("partition")
        )
        try:
            return read(signed(ca_env, csr)).subject == subject
        except CertificateError as error:
            assert "cannot be copied" in str(error)  # noqa: PT017
            return False

    tags = [*range(1, 0x1F), 0x30, 0x31, 0x80, 0xA0]
    written_again = {0x04, 0x0C, 0x12, 0x13, 0x14, 0x16, 0x17, 0x18, 0x1A, 0x1C, 0x1E}
    assert {tag for tag in tags if is_carried(name_with_tag(tag))} == written_again
    # either result is fine, but it must not crash
    is_carried(name_with_tag(0x12).replace(b"12", b"ab"))


@pytest.mark.long
@pytest.mark.parametrize(
    ("odd", "error", "why"),
    [
        (certificate_builders.X400, CertificateError, "cannot be copied"),
        (certificate_builders.LIMITED, RefusedError, r"discarded.*critical extension"),
    ],
)
def test_ca_refuses_to_sign_if_its_certificate_has_an_unsupported_extension(
    ca_env, odd, error, why
):
    ca_env.imported(certificate=custom_ca_certificate(odd))
    refused(
        why,
        lambda: signed(ca_env, certificate_builders.hsm_certificates().csr, name="theirs"),
        error=error,
    )
