# SPDX-License-Identifier: Apache-2.0
"""Tests that use the typed public interface from outside the package."""

import inspect
import os
import re
import subprocess
import sys

import pytest

from approver_gui import signing, verify
from approver_gui.tokens.statements import requester_statements
from tests.flows.receipts.sample_receipt import (
    ROOT,
    SAMPLE_FOLDER,
    SAMPLE_PAYLOAD,
    SAMPLE_RECEIPT,
    SAMPLE_RECEIPT_FILE,
)
from tests.guides import PYTHON_PAGES, code_in, page_sections

EXAMPLE = code_in(page_sections("python.md")[-1])
ROSTER = verify.load_roster(SAMPLE_FOLDER / "roster.json")


def python(*arguments, cwd):
    return subprocess.run(
        [sys.executable, *arguments],
        cwd=cwd,
        env=os.environ | {"PYTHONPATH": str(ROOT)},
        capture_output=True,
        text=True,
        check=False,
    )


@pytest.mark.parametrize("guide", ["python.md", "python.de.md"])
def test_guide_shows_the_real_signatures(guide):
    shown = dict(re.findall(r"^- `(\w+)(\(.*?\))`", page_sections(guide)[-1], re.MULTILINE))
    assert "verify_receipt" in shown
    for name, text in shown.items():
        parameters = inspect.signature(getattr(verify, name)).parameters.values()
        plain = [it.replace(annotation=it.empty) for it in parameters]
        assert text == str(inspect.Signature(plain))


def test_example_verifies_the_sample_without_loading_qt_or_the_hsm_driver(tmp_path):
    run = python("-c", f"{EXAMPLE}\nprint(*sys.modules)", cwd=tmp_path)
    output, modules = run.stdout.splitlines()
    assert output == "Approved by user2, user3"
    unwanted = ("approver_gui.hsm", "approver_gui.flows.ceremony", "PySide6", "socket")
    assert [name for name in modules.split() if name.startswith(unwanted)] == []


@pytest.mark.long
def test_strict_mypy_accepts_the_example_and_rejects_misspelt_names(tmp_path):
    pytest.importorskip("mypy")
    names = ", ".join(f"signing.{name}" for name in signing.__all__)
    programs = {
        "example.py": EXAMPLE,
        "names.py": f"from approver_gui import signing\nprint({names})",
        "typo1.py": EXAMPLE.replace("verify_receipt", "verify_reciept"),
        "typo2.py": "from approver_gui import signing\nsigning.aprove",
        "typo3.py": "from approver_gui.signing import aprove",
        "typo4.py": "from approver_gui import singing",
    }
    for name, source in programs.items():
        (tmp_path / name).write_text(source)
    # On PYTHONPATH, mypy treats the package as installed, and so requires py.typed.
    run = python("-m", "mypy", "--strict", "--disallow-any-expr", *programs, cwd=tmp_path)
    failed = {line.split(":")[0] for line in run.stdout.splitlines() if ": error:" in line}
    assert failed == {name for name in programs if name.startswith("typo")}, run.stdout


@pytest.mark.parametrize("page", PYTHON_PAGES)
def test_guide_has_the_example_and_names_every_export(page):
    section = page_sections(page)[-1]
    assert code_in(section).split() == EXAMPLE.split()
    undocumented = {name for name in verify.__all__ if f"`{name}" not in section}
    assert undocumented <= set(signing.__all__)


def test_dir_lists_the_public_names_of_the_signing_package():
    assert len(signing.__all__) == 19
    assert set(signing.__all__) <= set(dir(signing))


def test_result_is_true_only_if_the_verdict_is_good():
    fingerprint = verify.key_fingerprint(SAMPLE_RECEIPT.public_pem)
    payload = SAMPLE_PAYLOAD.read_bytes()
    assert verify.verify_receipt(
        SAMPLE_RECEIPT_FILE, ROSTER, need=2, payload=payload, hsm_key=fingerprint
    )
    assert not verify.verify_receipt(SAMPLE_RECEIPT_FILE, ROSTER)
    assert not verify.verify_receipt(SAMPLE_RECEIPT_FILE, ROSTER, need=2, payload=b"")
    assert not verify.verify_receipt(SAMPLE_RECEIPT_FILE, ROSTER, need=2, hsm_key="0" * 64)


def test_unusable_arguments_raise_instead_of_disabling_a_check():
    with pytest.raises(ValueError, match="at least 1"):
        verify.verify_receipt(SAMPLE_RECEIPT_FILE, ROSTER, need=0)
    with pytest.raises(verify.ApproverError):
        verify.verify_receipt(SAMPLE_RECEIPT_FILE, ROSTER, need=2, hsm_key="")


def test_key_fingerprint_on_the_sheet_matches_the_one_used_to_verify_receipts():
    sheet = verify.read_sheet((SAMPLE_FOLDER / "token.sheet.json").read_bytes())
    shown = {str(row.label): row.values for row in requester_statements(sheet)}
    digits = "".join(shown["key fingerprint"]).replace(" ", "")
    assert digits == verify.key_fingerprint(SAMPLE_RECEIPT.public_pem)
