# SPDX-License-Identifier: Apache-2.0
"""Tests that session transcripts are limited in size and mask secrets in any form."""

import json

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from approver_gui.hsm.transcript import MASK, Transcript, render_plain
from approver_gui.signing.key_file import Secret
from tests.hsm.hostile import PASSWORD

HIDDEN = Secret(PASSWORD)


def transcript_with_secret(secret=HIDDEN):
    """Return a transcript in which a password prompt has already been answered."""
    transcript = Transcript()
    transcript.hide(secret)
    transcript.understood("the tool answers")
    return transcript


def test_transcript_records_input_and_output_in_order():
    transcript = Transcript()
    transcript.came(b"aws-cloudhsm > ")
    transcript.typed("user list")
    transcript.came(b"user li")
    transcript.came(b"st\r\n{}\r\n")
    transcript.understood("told only where the screen was not kept")
    transcript.note("The session was closed on this computer.")
    assert transcript.text() == (
        "aws-cloudhsm > \n> user list\nuser list\n{}\n\n(The session was closed on this"
        " computer.)\n"
    )


def test_output_after_password_prompt_is_omitted():
    transcript = Transcript()
    transcript.came(b"Enter password:")
    transcript.hide(HIDDEN)
    transcript.came(b"corr\r\nect")
    transcript.came(b"\x1b[31m horse")
    transcript.understood("the tool answers: error_code 0")
    transcript.came(b"aws-cloudhsm > ")
    assert transcript.text() == (
        "Enter password:\n(20 bytes of output omitted after a password prompt)\n"
        "(the tool answers: error_code 0)\naws-cloudhsm > \n"
    )


ECHOES = {
    "plain": PASSWORD,
    "coloured": "".join(f"\x1b[3{at % 8}m{c}\x1b[0m" for at, c in enumerate(PASSWORD)),
    "redrawn": "".join(f"\r> {PASSWORD[:at]}\x1b[K" for at in range(len(PASSWORD) + 1)),
    "one at a time with the cursor": "".join(f"{c}\x1b[s\x1b[u" for c in PASSWORD),
    "wrapped": PASSWORD[:9] + "\r\n" + PASSWORD[9:],
    "wrapped at every character": "\r\n".join(PASSWORD),
    "with typing errors": "".join(f"x\b{c}" for c in PASSWORD),
    "between NUL": "\x00".join(PASSWORD),
    "in a title": f"\x1b]0;{PASSWORD}\x07",
    "in JSON": json.dumps({"data": f"bad password: {PASSWORD}"}),
}


@pytest.mark.parametrize("spelling", ECHOES)
@pytest.mark.parametrize("is_sealed", [False, True])
def test_echoed_secret_is_masked(spelling, is_sealed):
    transcript = transcript_with_secret()
    transcript.came(f"before {ECHOES[spelling]} after".encode())
    if is_sealed:
        transcript.seal()
    squeezed = "".join(transcript.text().split())
    assert "".join(PASSWORD.split()) not in squeezed
    assert PASSWORD[:3] not in squeezed
    assert "after" in squeezed
    assert (MASK in squeezed) == (spelling != "in a title")


def test_secret_is_masked_across_chunks_and_in_input_and_responses():
    transcript = transcript_with_secret()
    for byte in PASSWORD.encode():
        transcript.came(bytes([byte]))
    assert transcript.text().splitlines()[-1] == MASK
    transcript.typed(f"echo {PASSWORD}")
    transcript.hide(HIDDEN)
    transcript.understood(f'the tool answers: data "{PASSWORD}"')
    transcript.note(PASSWORD)
    assert PASSWORD not in transcript.text()


@pytest.mark.parametrize("word", ['quo"te\\d', "p\u00e4ssw\u00f6rt", "  spaces  ", "\u2028"])
def test_json_escaped_secret_is_masked(word):
    transcript = transcript_with_secret(Secret(word))
    transcript.came(json.dumps({"data": word}).encode())
    transcript.came(json.dumps({"data": word}, ensure_ascii=False).encode())
    assert word.strip() == "" or word not in transcript.text()
    assert json.dumps(word)[1:-1].strip() not in transcript.text()


def test_overlapping_secrets_are_fully_masked_even_after_they_are_wiped():
    transcript, secret = Transcript(), Secret(PASSWORD)
    for hidden in (Secret("horse"), secret, secret, Secret("")):
        transcript.hide(hidden)
    secret.wipe()
    transcript.understood("the tool answers")
    transcript.came(PASSWORD.encode())
    assert transcript.text().splitlines()[-1] == MASK


def test_sealing_a_transcript_discards_its_secrets_and_keeps_its_text():
    transcript = transcript_with_secret()
    transcript.came(f"a\r\nb {PASSWORD}\r\n".encode())
    before = transcript.text()
    transcript.seal()
    assert transcript.text() == before
    assert transcript._secrets == []


def test_long_transcript_is_truncated_at_line_boundary():
    transcript = Transcript(1000)
    for number in range(100):
        transcript.typed(f"command {number}")
        transcript.came(b"x" * 90 + b"\n")
    assert len(transcript.text()) < 1500
    assert transcript.text().startswith("(earlier output omitted)\n")
    assert "command 99" in transcript.text()
    assert "command 50" not in transcript.text()

    flooded = Transcript(1000)
    flooded.hide(HIDDEN)
    flooded.understood("the tool answers")
    for _ in range(100):
        flooded.came(PASSWORD.encode() + b"\n")
    assert PASSWORD[-6:] not in flooded.text()
    assert len(flooded.text()) < 2000
    flooded.came(b"x" * 2000)
    assert flooded.text() == "(earlier output omitted)\n\n"


@given(st.binary(max_size=200))
@example("\x1b]0;title\x07\x1b[2J\x9b31m \u202e abc\x7f".encode() + b"\xff\xfe")
def test_transcript_text_never_contains_control_characters(untrusted):
    transcript = transcript_with_secret()
    transcript.came(untrusted)
    for _ in range(2):
        assert all(c.isprintable() or c == "\n" for c in transcript.text())
        transcript.seal()


@pytest.mark.parametrize(
    ("drawn", "seen"),
    [
        ("abc\rX", "Xbc"),
        ("abc\x1b[2D!", "a!c"),
        ("abc\x1b[1GX", "Xbc"),
        ("abc\r\x1b[K", ""),
        ("one\x1b[Atwo", "one\ntwo"),
        ("one\x1b[2Jtwo", "one\ntwo"),
        ("a\x1b(Bb\x1b=c\x1b[?2004hd", "abcd"),
        ("a\x07\x00b", "ab"),
    ],
)
def test_render_plain_applies_terminal_redraw_sequences(drawn, seen):
    assert render_plain(drawn) == seen
