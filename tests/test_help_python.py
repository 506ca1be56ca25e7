# SPDX-License-Identifier: Apache-2.0
"""Runs and type-checks the examples in python.md. test_verify.py runs the one for receipts."""

import os
import subprocess
import sys

import pytest

from approver_gui import verify
from approver_gui.tokens import operation_file
from tests.guides import ROOT, code_in, page_sections, page_text, quoted_names
from tests.keys.stand_ins import PASSPHRASE, a_key


def examples(page):
    blocks = (code_in(section).strip() for section in page_sections(page))
    return [block for block in blocks if block]


CHECK, SIGN, VERIFY, OWN_KEY, ADAPTER, _RECEIPT = examples("python.md")


@pytest.fixture
def python(tmp_path, tmp_path_factory):
    """A function that runs Python in an empty folder and home, and returns its output."""
    home = str(tmp_path_factory.mktemp("home"))
    folders = dict.fromkeys(("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME"), home)

    def run(*arguments, typed=""):
        process = subprocess.run(
            [sys.executable, *arguments],
            input=typed,
            capture_output=True,
            text=True,
            check=False,
            cwd=tmp_path,
            env=os.environ | folders | {"PYTHONPATH": str(ROOT)},
            start_new_session=True,  # No terminal, so the passphrase is read from stdin.
        )
        assert process.returncode == 0, process.stdout + process.stderr
        return process.stdout

    return run


def test_examples_are_identical_in_english_and_german():
    assert examples("python.md") == examples("python.de.md")


def test_check_example_prints_the_findings(python):
    assert "T1 good The digest is the SHA-256 of the approval data." in python("-c", CHECK)


def test_sign_example_logs_its_decision_and_signs_the_sheet(python, tmp_path):
    python("-c", SIGN)

    decided, signed = (tmp_path / "approvals.log").read_text("utf-8").splitlines()
    assert "approval-decided" in decided
    assert "token-signed" in signed
    public = verify.load_public_key((tmp_path / "user1.pem").read_bytes())
    sheet = operation_file.parse_operation((tmp_path / "token.user1.sheet.json").read_bytes())
    entry = sheet.signatures[-1]  # the sample already has two
    assert public.verify_sheet(operation_file.encoding(sheet.body), entry.signature)


@pytest.mark.long
def test_verify_example_accepts_only_the_key_that_signed(python, tmp_path):
    python("-c", SIGN)
    assert python("-c", VERIFY) == "user1 True\n"

    (tmp_path / "user1.pem").write_bytes(a_key().public.pem())
    assert python("-c", VERIFY) == "user1 False\n"


@pytest.mark.long
@pytest.mark.linux_only("getpass reads only the console on Windows")
def test_key_example_decrypts_the_key_that_the_guides_command_creates(python):
    (command,) = (
        name for name in quoted_names(page_text("python.md")) if "keys create" in name
    )
    typed = f"{PASSPHRASE}\n"
    python("-m", "approver_gui", *command.split()[1:], "--passphrase-fd", "0", typed=typed)

    exported = python("-m", "approver_gui", "keys", "export-public", "user1")
    assert python("-c", OWN_KEY, typed=typed).strip() == exported.strip()


@pytest.mark.long
@pytest.mark.linux_only("imports the coordinator's modules")
def test_adapter_example_gets_a_signature_from_the_embedded_cluster(python):
    assert len(bytes.fromhex(python("-c", ADAPTER))) == 256


@pytest.mark.long
def test_strict_mypy_accepts_the_examples_separately_and_in_one_file(python, tmp_path):
    pytest.importorskip("mypy")
    programs = examples("python.md")
    for number, source in enumerate([*programs, "\n".join(programs)]):
        (tmp_path / f"example{number}.py").write_text(source, "utf-8")

    assert "Success" in python("-m", "mypy", "--strict", ".")
