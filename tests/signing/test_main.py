# SPDX-License-Identifier: Apache-2.0
"""Tests for ``python -m approver_gui.signing`` in a pseudo-terminal."""

import os
import re
import stat
import subprocess
import sys
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import pexpect
import pytest

from approver_gui.keys.sealed import new_recovery_code, parse_code
from approver_gui.signing.approval import Decision
from approver_gui.signing.key_file import KeyFileHeader, UnlockFactors, dump, encrypt_key
from approver_gui.signing.token_file import parse
from tests.builders import a_file, a_service_token
from tests.keys.stand_ins import FAST_ARGON2, PASSPHRASE, a_key, secret

pytestmark = pytest.mark.linux_only("needs a pseudo-terminal")

ROOT = Path(__file__).parent.parent.parent
CODE = new_recovery_code()
FACTORS = {
    UnlockFactors.KEYRING: bytes(32),
    UnlockFactors.PASSPHRASE_ONLY: b"",
    UnlockFactors.RECOVERY_CODE: parse_code(CODE),
}
NAME, WHY = (
    ("Your HSM user name", "user1"),
    ("Your reason for signing", "the office burnt down"),
)
OPEN = ("Passphrase of key mine", PASSPHRASE)


@dataclass
class StandaloneHarness:
    """A folder with a token and one key file for each protection type."""

    folder: Path

    def run(self, *options: str, key: UnlockFactors | None = None, answers=()) -> int:
        """Run the command, answer each prompt and return the exit code."""
        argv = ["-m", "approver_gui.signing", str(self.folder / "token.json"), *options]
        if key:
            argv += ["--key", str(self.folder / f"{key.name}.json")]
        child = pexpect.spawn(
            sys.executable, argv, cwd=ROOT, encoding="utf-8", timeout=120, use_poll=True
        )
        self.output = ""
        for question, answer in answers:
            child.expect_exact(question)
            self.output += child.before
            child.expect_exact("to cancel): ")
            self.output += child.before
            child.sendline(answer)
        child.expect(pexpect.EOF)
        self.output += child.before
        child.close()
        return child.exitstatus

    def files(self) -> set[str]:
        return {path.name for path in self.folder.glob("*.signed.json")}


@pytest.fixture
def approver(tmp_path):
    (tmp_path / "token.json").write_bytes(a_file())
    for guard, factor in FACTORS.items():
        made_at = datetime(2026, 3, 14, tzinfo=UTC)
        header = KeyFileHeader("mine", made_at, a_key().public, guard, "0" * 32)
        sealed = encrypt_key(a_key(), header, secret(), factor, FAST_ARGON2)
        (tmp_path / f"{guard.name}.json").write_bytes(dump(sealed))
    return StandaloneHarness(tmp_path)


def test_review_without_key_prints_findings_and_signs_nothing(approver):
    assert approver.run() == 0
    assert "T1    good  The digest is the SHA-256 of the approval data." in approver.output
    assert (
        "alone doubt This command cannot show what the approval will be used for"
        in approver.output
    )
    assert approver.files() == set()
    (approver.folder / "token.json").write_bytes(a_file(a_service_token(digest=bytes(32))))
    assert approver.run() == 3
    assert "T1    stop  This file was altered" in approver.output


@pytest.mark.parametrize(
    ("key", "more"),
    [
        (UnlockFactors.PASSPHRASE_ONLY, ()),
        (UnlockFactors.RECOVERY_CODE, [("Recovery code", CODE.reveal().decode().lower())]),
    ],
)
def test_signing_with_key_file_prompts_for_missing_input(approver, key, more):
    assert approver.run(key=key, answers=[NAME, WHY, OPEN, *more]) == 0
    assert approver.files() == {"token.user1.signed.json"}
    assert "token.user1.signed.json" in approver.output
    assert approver.output.index("approval-decided") < approver.output.index("token-signed")
    assert PASSPHRASE not in approver.output
    (ours,) = parse((approver.folder / "token.user1.signed.json").read_bytes()).approvals
    assert (ours.username, ours.role) == ("user1", "crypto-user")
    assert ours.signature == a_key().sign(a_service_token().digest)


@pytest.mark.parametrize(
    ("key", "answers", "code", "message"),
    [
        (UnlockFactors.KEYRING, [], 3, "only works on its original desktop"),
        (UnlockFactors.PASSPHRASE_ONLY, [(NAME[0], "")], 130, "No signed file was written"),
        (UnlockFactors.PASSPHRASE_ONLY, [NAME, (WHY[0], "")], 130, "No signed file"),
        (UnlockFactors.PASSPHRASE_ONLY, [NAME, (WHY[0], "x")], 3, "advises against signing"),
        (UnlockFactors.PASSPHRASE_ONLY, [NAME, WHY, (OPEN[0], "")], 130, "No signed file"),
        (
            UnlockFactors.PASSPHRASE_ONLY,
            [NAME, WHY, (OPEN[0], "no")],
            3,
            "could not be unlocked",
        ),
    ],
)
def test_nothing_is_signed_if_user_cancels_or_is_refused(approver, key, answers, code, message):
    assert approver.run(key=key, answers=answers) == code
    assert message in approver.output
    assert "token-signed" not in approver.output
    assert approver.files() == set()


def test_existing_output_file_is_not_overwritten(approver):
    (approver.folder / "old.json").write_text("precious")
    out = ("--as", "user1", "--out", str(approver.folder / "old.json"))
    assert approver.run(*out, key=UnlockFactors.PASSPHRASE_ONLY, answers=[WHY, OPEN]) == 5
    assert (approver.folder / "old.json").read_text() == "precious"


@pytest.mark.parametrize(
    "typed", [PASSPHRASE.upper(), CODE.reveal().decode()], ids=["pw", "code"]
)
def test_secret_typed_as_reason_is_not_logged(approver, typed):
    answers = [NAME, (WHY[0], typed), OPEN, ("Recovery code", CODE.reveal().decode())]
    assert approver.run(key=UnlockFactors.RECOVERY_CODE, answers=answers) == 3
    assert "wrong place" in approver.output
    assert "approval-decided" not in approver.output


@pytest.mark.parametrize(("typed", "more", "code"), [("", [], 130), ("a drill", [OPEN], 0)])
def test_overruling_a_stop_needs_a_separate_prompt(approver, typed, more, code):
    (approver.folder / "token.json").write_bytes(a_file(a_service_token(digest=bytes(32))))
    answers = [NAME, WHY, ("To overrule it", typed), *more]
    assert approver.run(key=UnlockFactors.PASSPHRASE_ONLY, answers=answers) == code
    assert bool(approver.files()) == (code == 0)


def test_transcript_has_the_digest_prompts_decision_and_file_in_order(approver):
    out, code = approver.folder / "out.json", CODE.reveal().decode()
    misread = code.replace("0", "o").replace("1", "l").replace("-", " ")
    (approver.folder / "token.json").write_bytes(a_file(a_service_token(digest=bytes(32))))
    prompts = (
        NAME,
        ("Your reason for signing anyway", "a warning"),
        ("A check reports STOP: do not sign. To overrule it, type a reason", "a stop"),
        OPEN,
        ("Recovery code of this backup", misread),
    )
    answers = [(f"\n{question} (leave empty ", answer) for question, answer in prompts]
    options = "--role", "admin", "--out", str(out)
    assert approver.run(*options, key=UnlockFactors.RECOVERY_CODE, answers=answers) == 0
    decision = Decision("mine", "user1", "admin", "a warning", "a stop")
    assert approver.output.startswith("Digest to sign:" + " 0000" * 16 + "\r\n")
    assert re.search(rf"\n\S+Z token-signed {re.escape(str(decision))}\r", approver.output)
    assert approver.output.endswith(f"\nSigned file: {out}\r\n")
    assert stat.S_IMODE(out.stat().st_mode) == 0o644


def test_passphrase_in_the_name_of_the_output_file_is_refused(approver):
    options = "--as", "user1", "--out", str(approver.folder / f"{PASSPHRASE}.signed.json")
    assert approver.run(*options, key=UnlockFactors.PASSPHRASE_ONLY, answers=[WHY, OPEN]) == 3
    assert approver.files() == set()


def run_without_terminal(*arguments):
    command = [sys.executable, "-m", "approver_gui.signing", *map(str, arguments)]
    options = {"cwd": ROOT, "env": {**os.environ, "COLUMNS": "200"}, "text": True}
    done = subprocess.run(command, input="", capture_output=True, check=False, **options)
    return done.returncode, done.stdout, done.stderr


def test_errors_are_written_to_standard_error(approver):
    token, key = approver.folder / "token.json", approver.folder / "PASSPHRASE_ONLY.json"
    missing = approver.folder / "none"
    assert run_without_terminal(missing) == (5, "", f"No such file or directory: {missing}\n")
    assert run_without_terminal(token, "--key", key)[::2] == (
        130,
        "\nCancelled. No signed file was written.\n",
    )
    assert run_without_terminal(token, "--key", approver.folder / "KEYRING.json")[::2] == (
        3,
        "This key only works on its original desktop: Unlocking it requires a secret from that"
        " desktop's keyring. Sign on that desktop with approver-gui, or use the key's backup"
        " file here.\n",
    )


def test_help_describes_each_option():
    text = " ".join(run_without_terminal("--help")[1].split())
    assert text.startswith("usage: python -m approver_gui.signing [-h]")
    for part in (
        "token Review and sign. positional",
        "--key KEY your key file; if omitted, nothing is signed --as USERNAME your HSM user",
        "name --role {crypto-user,admin} --out OUT the signed file to create",
    ):
        assert f" {part} " in f"{text} "
