# SPDX-License-Identifier: Apache-2.0
"""Tests for ``sign --checksum``."""

from contextlib import chdir
from hashlib import sha256

import pytest

from approver_gui.journal import JournalEvent
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import AS_USER1
from tests.flows.approving.checksums import (
    ARCHIVE,
    ARCHIVE_NAME,
    RIGHT_CHECKSUM,
    WRONG_CHECKSUM,
)
from tests.flows.approving.operation import (
    ECDSA_ARGUMENTS,
    a_sheet,
    key_token,
    write_payload,
    write_token,
)
from tests.keys.stand_ins import PASSPHRASE


@pytest.fixture
def sign(keyed_console, tmp_path):
    """Return a function that signs a token whose archive was not sent."""
    path = write_payload(tmp_path / "drive", ARCHIVE_NAME, ARCHIVE)
    path.with_name("payload").unlink()

    def signing(*options, typed=()):
        out = path.with_name("signed.json")
        with chdir(tmp_path):
            return keyed_console.run(
                "sign", path, *AS_USER1, "--out", out, *options, typed=typed
            )

    return signing


@pytest.mark.parametrize(
    "value", [RIGHT_CHECKSUM, "SHA256SUMS", f"app-{WRONG_CHECKSUM[:40]}.zip"]
)
def test_hash_list_or_copy_replaces_the_reason(sign, tmp_path, value):
    (tmp_path / "SHA256SUMS").write_text(f"{RIGHT_CHECKSUM}  {ARCHIVE_NAME}\n")
    (tmp_path / f"app-{WRONG_CHECKSUM[:40]}.zip").write_bytes(ARCHIVE)
    assert sign().code == REFUSED
    result = sign("--checksum", value, typed=(PASSPHRASE,))
    assert result.code == DONE
    assert "Matches" in result.out


def test_mismatch_is_remembered_even_if_a_file_is_named_like_the_hash(sign, tmp_path):
    (tmp_path / WRONG_CHECKSUM).write_bytes(ARCHIVE)
    assert sign("--checksum", WRONG_CHECKSUM).code == REFUSED
    result = sign("--acknowledge", "seems fine")
    assert result.code == REFUSED
    assert "Does not match" in result.out


@pytest.mark.parametrize(
    "value", ["", RIGHT_CHECKSUM[:50], RIGHT_CHECKSUM * 2, f"{WRONG_CHECKSUM}  b.zip"]
)
def test_nothing_is_signed_without_a_result(sign, keyed_console, value):
    result = sign("--checksum", value, "--acknowledge", "seems fine")
    assert result.code == REFUSED
    assert "Cannot compare" in result.err
    assert JournalEvent.CHECKSUM_MISMATCHED not in keyed_console.event_names()


def test_terminal_shows_a_digest_itself_and_not_its_hash(console, tmp_path):
    digest, token = bytes.fromhex(RIGHT_CHECKSUM), key_token()
    arguments = tuple({**dict(ECDSA_ARGUMENTS), "sent_as": "digest"}.items())
    path = write_token(tmp_path, token, a_sheet(token, digest, arguments=arguments), digest)
    shown = "".join(console.run("inspect", path).out.split())
    assert f"Digesttocompare{RIGHT_CHECKSUM}" in shown
    assert sha256(digest).hexdigest() not in shown
