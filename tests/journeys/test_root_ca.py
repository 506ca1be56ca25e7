# SPDX-License-Identifier: Apache-2.0
"""Follows the guide "Run a root CA" command by command on an embedded cluster.

The commands and orders are read from the guide. Two approvers, each with their own home folder,
accept every request and approve every token with ``sign``.
"""

import io
import re
import shlex
import shutil
import subprocess
import textwrap
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from string import Template

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from approver_gui.app import main
from approver_gui.dependencies import Ports
from approver_gui.flows.ceremony import operations
from approver_gui.headless.terminal import Terminal
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.roster import Roster, RosterUser
from approver_gui.keys.roster import dump as dump_roster
from tests.headless.codes import DONE, REFUSED
from tests.headless.console import ROOT, CommandResult, Console
from tests.hsm.approvers import key_of
from tests.hsm.embedded.in_file import FileCluster
from tests.hsm.harness import activated, password, with_approvers
from tests.keys.stand_ins import FAST_ARGON2, PASSPHRASE, openssl, raise_no_keyring

pytestmark = pytest.mark.linux_only("the coordinator runs only on Linux")
needs_openssl = pytest.mark.skipif(shutil.which("openssl") is None, reason="needs openssl")

GUIDE, GERMAN_GUIDE = (
    (ROOT / "resources/help" / name).read_text("utf-8")
    for name in ("root-ca.md", "root-ca.de.md")
)
REQUESTER, APPROVERS = "alice", ("bob", "carol")
RECIPES = "Recipes for other tools"
_BLOCK = r"(?:^    .*\n)+"
now = partial(datetime.now, UTC)  # OpenSSL and the embedded cluster use the real time


def steps(section: str) -> Iterator[tuple[str, str]]:
    """Yield a section's orders as (file name, text) and its commands as ("", command)."""
    for name, block in re.findall(rf"(?:`(\S+\.toml)`:\n\n)?({_BLOCK})", section, re.M):
        text = textwrap.dedent(block)
        if name:
            yield name, text
        else:
            yield from (("", line) for line in text.replace("\\\n", "").splitlines())


_PARTS = re.split(r"^## (.+)\n", GUIDE, flags=re.M)
SECTIONS = {
    title: commands
    for title, text in zip(_PARTS[1::2], _PARTS[2::2], strict=True)
    if (commands := list(steps(text)))
}


class WatchedRemarks(io.StringIO):
    """A standard error stream that calls a function when ``execute`` starts waiting."""

    def __init__(self, on_waiting: Callable[[], None]) -> None:
        super().__init__()
        self._on_waiting = on_waiting

    def write(self, text: str) -> int:
        if text.startswith("Waiting for 2 approvals"):
            self._on_waiting()
        return super().write(text)


class GuideReader:
    """A coordinator who types the guide's commands in the current folder."""

    def __init__(self, folder: Path, **key_kinds: KeyKind) -> None:
        self.home, self.state = folder / "coordinator", folder / "embedded.cluster"
        self.variables: dict[str, str] = {}
        self.approved: dict[str, bytes] = {}  # the payloads that the approvers received
        self.output = ""  # of the last command
        cluster = FileCluster(self.state)
        activated(cluster)
        with_approvers(cluster, REQUESTER, *APPROVERS)
        owner = cluster.session().log_in(REQUESTER)
        for name, kind in key_kinds.items():
            config = operations.NewKeyConfig(REQUESTER, f"{name}-key", kind, APPROVERS)
            owner.ask(operations.request(config))
        owner.close()
        cluster.close()
        names = (REQUESTER, *APPROVERS)
        roster = Roster(tuple(RosterUser(n, "crypto-user", n, key_of(n).public) for n in names))
        for path in (Path("roster.json"), Console(self.home).places.roster_file):
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(dump_roster(roster))
        self.approvers = {name: approver_console(folder, name) for name in APPROVERS}

    def follow(self, *titles: str) -> None:
        for title in titles:
            for name, text in SECTIONS[title]:
                if name:
                    Path(name).write_text(text, "utf-8")
                else:
                    self.type(text)

    def type(self, line: str) -> None:
        """Run one line as a shell would, and require it to succeed."""
        program, *words = shlex.split(Template(line).substitute(self.variables))
        name, is_assignment, value = program.partition("=")
        if is_assignment:
            self.variables[name] = value.replace(
                "local:", shlex.quote(f"embedded:{self.state}")
            )
        elif program == "approver-gui":
            words = [str(*Path().glob(word)) if "*" in word else word for word in words]
            ended = self.run(*words)
            assert ended.code == DONE, (line, ended.out, ended.err)
            self.output = ended.out
            if words[:2] == ["request", "create"]:
                self._review(Path(option(words, "--out")), option(words, "--sign"))
        else:
            done = subprocess.run(
                [program, *words], capture_output=True, text=True, check=False
            )
            assert done.returncode == 0, (line, done.stderr)
            self.output = done.stdout

    def run(self, *words: str) -> CommandResult:
        def answer(_prompt: str) -> str:
            return password(REQUESTER).reveal().decode()

        out = io.StringIO()
        err = WatchedRemarks(lambda: self._sign(Path(option(words, "--out-token"))))
        ports = Ports(
            Terminal(out, err, answer, answer), {}, now, raise_no_keyring, FAST_ARGON2
        )
        code = main(["--home", str(self.home), *words], ports)
        return CommandResult(code, out.getvalue(), err.getvalue())

    def _review(self, folder: Path, payload: str) -> None:
        (request,) = folder.glob("*.request.json")
        self.approved[payload] = (folder / payload).read_bytes()
        self._sign(request)

    def _sign(self, file: Path) -> None:
        """Have each approver sign a request or token without acknowledging any warning."""
        for name, console in self.approvers.items():
            ended = console.run(
                *("sign", file, "--key", name, "--as", name, "--role", "crypto-user"),
                *("--out", Path("replies", f"{name}.signed.{file.name}")),
                typed=[PASSPHRASE],
            )
            assert ended.code == DONE, (file, ended.out, ended.err)


def option(words, name: str) -> str:
    return words[words.index(name) + 1]


def approver_console(folder: Path, name: str) -> Console:
    console, file = Console(folder / name), folder / f"{name}.key"
    console.clock = now
    key = key_of(name)._handle
    file.write_bytes(key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
    ended = console.run("keys", "import", name, file, typed=[PASSPHRASE] * 2)
    assert ended.code == DONE, ended.err
    return console


def create_csr(name: str) -> None:
    openssl(
        *("req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"),
        *("-subj", f"/O=Example/CN={name}", "-keyout", f"{name}.key", "-out", f"{name}.csr"),
    )


def issue_leaf() -> None:
    """Issue ``leaf.pem`` and an empty ``issuing.crl`` with OpenSSL as the intermediate CA."""
    create_csr("leaf")
    Path("index.txt").touch()
    Path("openssl.cnf").write_text(
        "[ca]\ndefault_ca = issuing\n"
        "[issuing]\ndatabase = index.txt\ndefault_md = sha256\ncrl_extensions = crl\n"
        "[crl]\nauthorityKeyIdentifier = keyid\n"
        "[leaf]\nauthorityKeyIdentifier = keyid\nkeyUsage = critical, digitalSignature\n"
    )
    openssl(
        *("x509", "-req", "-in", "leaf.csr", "-CA", "record/issuing.pem"),
        *("-CAkey", "issuing.key", "-extfile", "openssl.cnf", "-extensions", "leaf"),
        *("-out", "leaf.pem"),
    )
    openssl(
        *("ca", "-gencrl", "-config", "openssl.cnf", "-cert", "record/issuing.pem"),
        *("-keyfile", "issuing.key", "-crldays", "7", "-out", "issuing.crl"),
    )


def verify_leaf(*options: str) -> tuple[int, str]:
    chain = ("-CAfile", "record/root.pem", "-untrusted", "record/issuing.pem")
    command = ["openssl", "verify", "-x509_strict", *chain, *options, "leaf.pem"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return done.returncode, done.stdout + done.stderr


def signed_part(name: str) -> bytes:
    data = Path("record", name).read_bytes()
    if name.endswith(".crl"):
        return x509.load_pem_x509_crl(data).tbs_certlist_bytes
    return x509.load_pem_x509_certificate(data).tbs_certificate_bytes


@pytest.fixture(autouse=True)
def _working_folder(tmp_path, monkeypatch):
    (folder := tmp_path / "root CA").mkdir()
    monkeypatch.chdir(folder)
    Path("release.txt").write_bytes(b"Release 1.0\n")


START = ("Export the public key", "Create the root with commands")
ISSUE = ("Issue a certificate with commands", "Publish a CRL with commands")
REVOKE = ("Revoke with commands", "The record")
FINISH, CMS = "Create the result from a receipt", "Sign a file with CMS"


def test_every_guide_section_with_commands_is_listed_in_this_test_module():
    assert list(SECTIONS) == [*START, *ISSUE, *REVOKE, FINISH, CMS, RECIPES]


def test_german_guide_has_the_same_steps_as_the_english_guide():
    assert list(steps(GERMAN_GUIDE)) == list(steps(GUIDE))


@pytest.mark.long
@needs_openssl
def test_openssl_accepts_the_chain_until_the_intermediate_is_revoked(tmp_path):
    reader = GuideReader(tmp_path, root=KeyKind.P384)
    create_csr("issuing")
    reader.follow(*START, *ISSUE)
    issue_leaf()
    with_crls = ("-crl_check_all", "-CRLfile", "issuing.crl", "-CRLfile", "root.crl")
    assert verify_leaf() == verify_leaf(*with_crls) == (0, "leaf.pem: OK\n")

    reader.follow(*REVOKE)
    code, output = verify_leaf(*with_crls)
    assert code != 0
    assert "error 23 at 1 depth lookup: certificate revoked" in output
    listed = reader.run("issued", "record", "--issuer", "record/root.pem", "--json").json
    revoked = [row["subject"] for row in listed["certificates"] if row["revoked"]]
    assert (listed["list_number"], revoked) == (2, ["CN=issuing,O=Example"])

    assert reader.approved == {
        "root.der": signed_part("root.pem"),
        "issuing.der": signed_part("issuing.pem"),
        "crl-1.der": signed_part("root-1.crl"),
        "crl-2.der": signed_part("root-2.crl"),
    }
    receipt = ("receipt", "verify", "record/issuing.pem.receipt.json", "--need", "2")
    verify = partial(reader.run, *receipt, "--roster", "roster.json", "--json", "--payload")
    assert verify("record/issuing.pem").json["verdict"] == "good"
    assert verify("record/root.pem").code == REFUSED

    reader.follow(FINISH, CMS)
    assert reader.output == "Release 1.0\n"
    assert Path("root-copy.pem").read_bytes() == Path("record/root.pem").read_bytes()


@pytest.mark.long
@needs_openssl
def test_openssl_verifies_a_cms_signature_from_an_rsa_key(tmp_path):
    reader = GuideReader(tmp_path, root=KeyKind.RSA_2048)
    reader.follow(*START, CMS)
    assert reader.output == "Release 1.0\n"
    Path("release.txt").write_bytes(b"Release 1.1\n")
    with pytest.raises(AssertionError, match="content verify error"):
        reader.type(SECTIONS[CMS][-1][1])
