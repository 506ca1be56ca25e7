# SPDX-License-Identifier: Apache-2.0
"""Tests for the CA commands, including subordinate CAs."""

import re
import shutil
from datetime import UTC, datetime

import pytest

from approver_gui.cluster.reading import each_of, read_certificate
from approver_gui.journal import examine
from tests.cli.codes import DONE, FILE, LOCKED, REFUSED, USAGE
from tests.cli.console import Console, everything_below, piped
from tests.features.setup.cluster.authority_harness import (
    a_certificate,
    a_request,
    an_edited_request,
    pem_of,
)
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE, a_key, another_key, openssl

pytestmark = pytest.mark.skipif(not shutil.which("openssl"), reason="needs openssl")
CODE = re.compile(r"^  ((?:[0-9A-Z]{5}-){5}[0-9A-Z]{5})$", re.MULTILINE)
QUICKLY = ("--bits", "2048", "--passphrase-only")
TWICE = [PASSPHRASE, PASSPHRASE]
KEY = another_key().public.fingerprint().hex()
"""The key fingerprint of ``a_request``, as read on another computer."""
OURS = ("--authority", "ours", "--key-words", KEY)


class AuthorityConsole(Console):
    """Runs ``cluster`` subcommands and reads their journal entries."""

    def run(self, *argv, typed=()):
        return super().run("cluster", *argv, typed=typed)

    def entries(self):
        return examine(self.places.journal_file).entries[1:]

    def event_names(self):
        return [entry.event for entry in self.entries()]

    def certificate(self, name):
        return self.run("authority", "export", name).out.encode()


@pytest.fixture
def console(tmp_path):
    return AuthorityConsole(tmp_path / "home")


@pytest.fixture
def ca_console(console):
    result = console.run("authority", "make", "ours", *QUICKLY, typed=TWICE)
    assert result.code == DONE, result.err
    console.asked.clear()
    return console


@pytest.fixture
def csr(tmp_path):
    path = tmp_path / "cluster-abc_ClusterCsr.csr"
    path.write_bytes(a_request())
    return path


@pytest.fixture
def pair(console, tmp_path):
    """Return the key and certificate files of a newly created external CA."""
    key, certificate = tmp_path / "customerCA.key", tmp_path / "customerCA.crt"
    key.write_bytes(pem_of(a_key()))
    certificate.write_bytes(a_certificate())
    console.clock.now = datetime.now(UTC)
    return key, certificate


def import_pair(console, pair, *more, typed=()):
    command = ("authority", "import", "theirs", *pair, "--passphrase-only")
    return console.run(*command, *more, typed=typed)


def test_sign_csr_shows_csr_writes_two_files_and_is_journalled(ca_console, csr, tmp_path):
    out, issuer = tmp_path / "signed.crt", tmp_path / "anchor.crt"
    ended = ca_console.run(
        *("sign-csr", csr, *OURS, "--out", out, "--issuer-out", issuer), typed=[PASSPHRASE]
    )
    assert ended.code == DONE, ended.err
    for text in (
        "CN=HSM:1234:PARTN:5\\, for FIPS mode",
        "R1  good",
        "no check resulted in a stop",
    ):
        assert text in ended.out
    signed = read_certificate(out.read_bytes(), "signed")
    assert read_certificate(issuer.read_bytes(), "anchor").key.verifies(signed)
    assert signed.key.spki == another_key().public.spki
    assert ca_console.entries()[-1].facts["signed"] == signed.fingerprint.hex()
    assert PASSPHRASE not in ended.out + ended.err
    for content in everything_below(tmp_path).values():
        assert PASSPHRASE.encode() not in (content or b"")
        assert b"PRIVATE KEY" not in (content or b"")


def test_sign_csr_writes_only_certificate_to_stdout(ca_console, csr):
    with piped(PASSPHRASE) as descriptor:
        ended = ca_console.run("sign-csr", csr, *OURS, "--passphrase-fd", descriptor)
    assert (ended.code, ca_console.asked) == (DONE, [])
    assert read_certificate(ended.out.encode(), "output").subject
    assert "HSM:1234" in ended.err


@pytest.mark.parametrize(
    ("content", "code", "message"),
    [
        (an_edited_request, REFUSED, "R1  stop"),
        *((lambda data=data: data, FILE, "abc") for data in (b"", b"\x30\x82", b"x" * 100_000)),
    ],
)
def test_invalid_csr_is_refused_before_passphrase_prompt(
    ca_console, csr, tmp_path, content, code, message
):
    csr.write_bytes(content())
    before = ca_console.event_names()
    ended = ca_console.run("sign-csr", csr, *OURS, "--out", tmp_path / "signed.crt")
    assert (ended.code, ca_console.asked) == (code, [])
    assert message in ended.out + ended.err
    assert not (tmp_path / "signed.crt").exists()
    assert ca_console.event_names() == before


def test_sign_csr_refuses_existing_output_files_except_an_identical_issuer_file(
    ca_console, csr, tmp_path
):
    out, issuer = tmp_path / "signed.crt", tmp_path / "anchor.crt"
    signing = ("sign-csr", csr, *OURS, "--issuer-out", issuer)
    assert ca_console.run(*signing, "--out", out, typed=[PASSPHRASE]).code == DONE
    again = ca_console.run(*signing, "--out", out)
    another = ca_console.run(*signing, "--out", tmp_path / "2.crt", typed=[PASSPHRASE])
    issuer.write_bytes(b"somebody's")
    foreign = ca_console.run(*signing, "--out", tmp_path / "3.crt")
    assert (again.code, another.code, foreign.code) == (FILE, DONE, FILE)
    assert issuer.read_bytes() == b"somebody's"
    assert not (tmp_path / "3.crt").exists()


def test_sign_csr_fails_for_wrong_passphrase_or_unknown_ca(ca_console, csr, tmp_path):
    out = tmp_path / "signed.crt"
    wrong = ca_console.run("sign-csr", csr, *OURS, "--out", out, typed=[OTHER_PASSPHRASE])
    assert (wrong.code, out.exists()) == (LOCKED, False)
    ca_console.asked.clear()
    other = ca_console.run("sign-csr", csr, "--authority", "other", "--key-words", KEY)
    assert (other.code, ca_console.asked) == (LOCKED, [])


def test_new_ca_is_protected_by_keyring_and_passphrase(console):
    more = ("--organisation", "Example", "--country", "DE", "--common-name", "Our CA")
    ended = console.run("authority", "make", "ours", "--bits", "2048", *more, typed=TWICE)
    assert ended.code == DONE, ended.err
    assert "C=DE, O=Example, CN=Our CA" in ended.out
    assert "RSA-2048, desktop keyring and passphrase" in ended.out
    assert "Back up this CA" in ended.err
    assert console.event_names() == ["authority_making_begun", "authority_made"]
    assert len(console.keyring.secrets) == 1
    console.keyring.is_broken = True
    gone = console.run("authority", "delete", "ours", "--confirm", "ours")
    assert (gone.code, "secret was not removed" in gone.err) == (DONE, True)


def test_ca_creation_fails_before_prompting_if_country_is_invalid_or_keyring_missing(console):
    named = console.run("authority", "make", "ours", *QUICKLY, "--country", "Germany")
    console.keyring = None
    alone = console.run("authority", "make", "ours", typed=TWICE)
    assert (named.code, alone.code, console.asked) == (REFUSED, LOCKED, [])
    assert "--passphrase-only" in alone.err


@pytest.mark.long
def test_lost_certificate_of_an_imported_ca_can_be_restored(console, pair):
    ended = import_pair(console, pair, typed=TWICE)
    assert ended.code == DONE, ended.err
    assert console.event_names() == ["authority_import_begun", "authority_imported"]
    assert "original files are unchanged" in ended.err
    (console.places.authorities_folder / "theirs.crt").unlink()
    assert console.run("authority", "complete", "theirs", "--certificate", pair[1]).code == DONE
    assert len(console.asked) == len(TWICE)
    assert console.certificate("theirs") == a_certificate()


@pytest.mark.long
def test_import_accepts_encrypted_key_from_fd_and_refuses_invalid_pair(console, pair):
    (key, certificate), plain = pair, pair[0].read_bytes()
    for other, code in ((certificate, LOCKED), (key, FILE)):
        assert import_pair(console, (other, other)).code == code
    key.write_bytes(openssl("pkcs8", "-topk8", "-passout", "pass:pem pass", data=plain))
    with piped("pem pass", PASSPHRASE) as descriptor:
        ended = import_pair(
            console, pair, "--passphrase-fd", descriptor, "--file-passphrase-fd", descriptor
        )
    assert (ended.code, console.asked) == (DONE, [])


def test_list_command_is_empty_and_creates_no_files_if_there_are_no_cas(console):
    assert "no CAs on this computer yet" in console.run("authority", "list").out
    nothing = {name: [] for name in ("authorities", "unfinished", "waiting", "troubles")}
    output = console.run("authority", "list", "--json").json
    assert output == {"format": "approver-gui/authorities/1", **nothing}
    assert not console.places.data.exists()


def test_list_shows_cas_and_warns_before_expiry(ca_console, tmp_path):
    (before,) = ca_console.run("authority", "list", "--json").json["authorities"]
    ca_console.clock.move(days=3400)
    (after,) = ca_console.run("authority", "list", "--json").json["authorities"]
    assert (before["name"], before["bits"], before["warning"]) == ("ours", 2048, None)
    assert before["valid_until"] == "2036-03-13T11:00:00Z"
    assert "expires on 2036-03-13T11:00:00Z" in after["warning"]
    assert "expires on" in ca_console.run("authority", "list").err
    export = ("authority", "export", "ours", "--out", tmp_path / "customerCA.crt")
    assert [ca_console.run(*export).code for _ in range(2)] == [DONE, FILE]
    assert (tmp_path / "customerCA.crt").read_bytes() == ca_console.certificate("ours")


def test_damaged_or_incomplete_ca_is_reported_and_can_be_completed(ca_console):
    certificate = ca_console.places.authorities_folder / "ours.crt"
    certificate.write_bytes(b"noise")
    assert "Cannot use ours.crt" in ca_console.run("authority", "list").err
    certificate.unlink()
    assert "Incomplete: ours has no certificate" in ca_console.run("authority", "list").err
    complete = ("authority", "complete", "ours", "--common-name", "Anew")
    assert "CN=Anew" in ca_console.run(*complete, typed=[PASSPHRASE]).out


@pytest.mark.long
def test_backup_is_restored_elsewhere_with_recovery_code_and_passphrase(ca_console, tmp_path):
    other, backup = AuthorityConsole(tmp_path / "elsewhere"), tmp_path / "ours.backup"
    assert "ours has no backup" in ca_console.run("authority", "list").err
    (fields,) = ca_console.run("authority", "list", "--json").json["authorities"]
    assert fields["backed_up_at"] is None
    backed_up = ca_console.run(
        "authority", "backup", "ours", "--out", backup, typed=[PASSPHRASE]
    )
    match = CODE.search(backed_up.out)
    assert match
    restored = other.run("authority", "restore", backup, typed=[match[1], PASSPHRASE])
    assert restored.code == DONE, restored.err
    assert other.certificate("ours") == ca_console.certificate("ours")
    for console in (ca_console, other):
        assert "no backup" not in console.run("authority", "list").err
        assert console.run("authority", "list", "--json").json["authorities"][0]["backed_up_at"]
    (tmp_path / "ours.backup.crt").unlink()
    ca_console.asked.clear()
    lone = ca_console.run("authority", "restore", backup, "--name", "again")
    assert (lone.code, ca_console.asked) == (FILE, [])


def test_ca_is_deleted_only_after_its_name_is_typed(ca_console):
    declined = ca_console.run("authority", "delete", "ours", typed=["yes"])
    gone = ca_console.run("authority", "delete", "ours", typed=["ours"])
    assert (declined.code, gone.code) == (REFUSED, DONE)
    assert "CA to be deleted permanently: ours" in declined.out
    assert ca_console.run("authority", "list", "--json").json["authorities"] == []


@pytest.fixture
def offline(tmp_path):
    """Return the console of the computer that has the root CA."""
    root_console = AuthorityConsole(tmp_path / "offline")
    root_console.run("authority", "make", "root", *QUICKLY, "--years", "20", typed=TWICE)
    root_console.asked.clear()
    return root_console


@pytest.fixture
def stick(tmp_path):
    (path := tmp_path / "stick").mkdir()
    return path


def asked(console, stick, name="issuing"):
    """Create a CSR and return the comparison words shown for its key."""
    request = ("authority", "request", name, "--out", stick / f"{name}.csr", *QUICKLY)
    ended = console.run(*request, typed=TWICE)
    assert ended.code == DONE, ended.err
    return read_out(ended.out)


def read_out(shown):
    """Return the first twelve comparison words in the output."""
    return " ".join(re.findall(r"[A-Za-z]+", shown.partition("in words")[2])[:12])


def certify(offline, stick, *more, typed=(PASSPHRASE,)):
    """Sign ``issuing.csr`` with the root CA and write ``issuing.crt``."""
    csr, out = stick / "issuing.csr", stick / "issuing.crt"
    command = ("authority", "certify", csr, "--authority", "root", "--out", out)
    return offline.run(*command, *more, typed=typed)


def test_root_and_issuing_ca_are_created_on_two_computers(offline, console, stick):
    key = asked(console, stick)
    signed = certify(offline, stick, typed=[key, PASSPHRASE])
    complete = ("authority", "complete", "issuing", "--certificate", stick / "issuing.crt")
    done = console.run(*complete)
    assert (signed.code, done.code) == (DONE, DONE), signed.err + done.err
    assert re.search("Issued by +CN=root", done.out)
    (listed,) = console.run("authority", "list", "--json").json["authorities"]
    assert [certificate["subject"] for certificate in listed["above"]] == ["CN=root"]


def test_certify_refuses_csr_swapped_in_transit(offline, console, stick, tmp_path):
    key = asked(console, stick)
    asked(AuthorityConsole(tmp_path / "somebody"), stick, "other")
    (stick / "other.csr").replace(stick / "issuing.csr")
    ended = certify(offline, stick, "--key-words", key)
    assert (ended.code, offline.asked) == (REFUSED, [])
    assert re.search(r"The first difference is at word \d", ended.err)  # The keys are random.
    assert not (stick / "issuing.crt").exists()


def test_pending_csr_is_written_again_without_passphrase(console, stick):
    asked(console, stick)
    console.asked.clear()
    ended = console.run("authority", "request", "issuing", "--out", stick / "again.csr")
    assert (ended.code, console.asked) == (DONE, [])
    assert (stick / "again.csr").read_bytes() == (stick / "issuing.csr").read_bytes()
    listed = console.run("authority", "list")
    assert "issuing is waiting for its certificate from another CA" in listed.err
    assert console.run("authority", "list", "--json").json["waiting"] == ["issuing"]


def test_complete_command_accepts_the_chain_in_a_separate_file(offline, console, stick):
    certify(offline, stick, "--key-words", asked(console, stick))
    for name, pem in zip(
        ("own", "root"), each_of((stick / "issuing.crt").read_bytes()), strict=True
    ):
        (stick / f"{name}.crt").write_bytes(pem)
    own, above = ("--certificate", stick / "own.crt"), ("--chain", stick / "root.crt")
    for more, code in ((own, REFUSED), (above, USAGE), (own + above, DONE)):
        assert console.run("authority", "complete", "issuing", *more).code == code
