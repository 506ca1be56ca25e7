# SPDX-License-Identifier: Apache-2.0
"""Three successive software releases, from the set-up to the recipient's OpenSSL."""

import gzip
import io
import tarfile
import zipfile
from hashlib import sha256
from pathlib import Path
from random import Random

import pytest
from PySide6.QtWidgets import QApplication, QComboBox, QLineEdit, QPlainTextEdit

from approver_gui.flows.ceremony.operations.payload import MAX_CONTENT_BYTES
from tests.flows.ceremony.recipients import openssl_succeeds
from tests.journeys.setup_driver import USERS, SetupJourney
from tests.keys.stand_ins import PASSPHRASE

pytestmark = pytest.mark.long

OWNER, *APPROVERS = USERS
VERSIONS = ("1.0.0", "1.0.1", "1.1.0")
FILE_COUNT = 4


def write_archives(folder: Path, version: str, dice: Random) -> None:
    """Write a wheel, a source archive and a file that is too large to accompany its token."""
    code = dice.randbytes(80_000)
    with zipfile.ZipFile(folder / f"tool-{version}-py3-none-any.whl", "w") as wheel:
        wheel.writestr(zipfile.ZipInfo("tool/code.bin"), code)
    member = tarfile.TarInfo(f"tool-{version}/code.bin")
    member.size = len(code)
    source = io.BytesIO()
    with tarfile.open(fileobj=source, mode="w") as archive:
        archive.addfile(member, io.BytesIO(code))
    (folder / f"tool-{version}.tar.gz").write_bytes(gzip.compress(source.getvalue(), mtime=0))
    with zipfile.ZipFile(folder / f"tool-{version}-ubuntu-22.04.zip", "w") as bundle:
        bundle.writestr(zipfile.ZipInfo("tool"), code + bytes(MAX_CONTENT_BYTES))


def checksums_of(folder: Path) -> str:
    paths = sorted(folder.iterdir())
    return "".join(f"{sha256(path.read_bytes()).hexdigest()}  {path.name}\n" for path in paths)


def set_up(journey: SetupJourney, purpose: str, key_type: str) -> None:
    user = journey.user
    journey.open()
    journey.plan()
    user.select("Purpose", purpose)
    if key_type:
        user.click("Key settings")
        user.select("Type", key_type)
    journey.start()
    journey.finish()


def request_tokens(journey: SetupJourney, folder: Path, mechanism: str) -> None:
    user = journey.user
    if user.controls(QLineEdit, "Password"):
        user.select("User", OWNER)
        user.type("Password", journey.password(OWNER), enter=True)
    else:
        user.choose_from_more("Sign more files like these")
    user.choose_from_more("Choose folder", folder)
    if not user.controls(QComboBox, ".*[Mm]echanism"):
        user.click("Options and details")
    user.select(".*[Mm]echanism", mechanism)
    user.read("not sent with a token: .* Approvers need the author's checksum")
    assert "Warnings" not in user.text
    assert "Not yet compared" not in user.text  # It has no payments.
    user.click(f"Request {FILE_COUNT} tokens")
    user.read("saved in")  # The set-up's folder is remembered.


def approve_release(journey: SetupJourney, name: str, checksums: str) -> None:
    """Approve every file. The approver pastes the list once, and types only a passphrase."""
    computer = journey.approvers[name]
    computer.drives = [journey.tokens]
    approver = journey.user_of(computer)
    approver.click("Review")
    QApplication.clipboard().setText(checksums)
    approver.find(QPlainTextEdit, "The author's checksum").paste()
    approver.click(f"Approve {FILE_COUNT} files")
    approver.type("Passphrase", PASSPHRASE)
    approver.click("Approve")
    approver.read(f"{FILE_COUNT} approvals saved")
    approver.click("Done")
    computer.drives = []


def sign_and_publish(journey: SetupJourney, folder: Path) -> str:
    """Save the recipients' files next to the release, and return the saved command."""
    user = journey.user
    user.click(f"Sign {FILE_COUNT} files now")
    user.click(f"Save {FILE_COUNT} signatures")
    user.click_and_choose("Choose a folder", folder)
    user.click("Save the signatures in")
    return (folder / user.read(r"run the command in (\S+)")[1]).read_text()


@pytest.mark.parametrize(
    ("purpose", "key_type", "mechanism", "versions"),
    [
        ("Not specified", "", "RSA PKCS", VERSIONS),
        ("Software releases", "", "RSA PSS", VERSIONS[:2]),
        ("Software releases", "EC secp256r1", "ECDSA", VERSIONS[:1]),
    ],
    ids=["rsa", "pss", "ecdsa"],
)
def test_honest_releases_need_no_reason_or_tick_and_verify_with_openssl(
    setup_journey, dice, *, purpose, key_type, mechanism, versions
):
    set_up(setup_journey, purpose, key_type)
    for version in versions:
        folder = setup_journey.folder / version
        folder.mkdir()
        write_archives(folder, version, dice)
        checksums = checksums_of(folder)
        (folder / "SHA256SUMS").write_text(checksums)

        request_tokens(setup_journey, folder, mechanism)
        for name in APPROVERS:
            approve_release(setup_journey, name, checksums)
        command = sign_and_publish(setup_journey, folder)

        assert command.count("openssl dgst") == FILE_COUNT
        assert openssl_succeeds(command, folder)
        (folder / "SHA256SUMS").write_text(checksums.upper())
        assert not openssl_succeeds(command, folder)
        setup_journey.clock.move(seconds=3600)
