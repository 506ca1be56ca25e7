# SPDX-License-Identifier: Apache-2.0
"""A signature in hex is named wherever signatures are collected, and a checksum file is not."""

import hashlib
import json

import pytest

from approver_gui.flows.exchange.reply_checks import signature_damage
from approver_gui.keys.team.loose_signatures import hex_signature
from tests.builders import a_file, a_service_token
from tests.cli.console import Console

SIGNATURE = hashlib.shake_128(b"signature").digest(256)
HEX = SIGNATURE.hex()
ENTRY = {"username": "ben", "role": "crypto-user", "signature": HEX}


def dump(line: str, group: int = 1) -> str:
    rows = ((at, SIGNATURE[at : at + 16].hex(" ", group)) for at in range(0, 256, 16))
    return "".join(line.format(*row) + "\n" for row in rows)


FORMS = {
    "one line": HEX,
    "upper case": HEX.upper(),
    "0x": f"0x{HEX}",
    "colons": SIGNATURE.hex(":"),
    "BitConverter": SIGNATURE.hex("-").upper(),
    "openssl dgst -hex": f"RSA-SHA2-256(token.bin)= {HEX}\n",
    "openssl dgst -r": f"{HEX} *token.bin\n",
    "xxd -p": SIGNATURE.hex("\n", -30) + "\n",
    "xxd -i": ", ".join(f"0x{byte:02x}" for byte in SIGNATURE),
    "xxd": dump("{:08x}: {}  ab..cd 12.......", 2),
    "hexdump -C": dump("{:08x}  {}  |ab..cd 12.......|") + "00000100\n",
    "od -tx1": dump("{:07o} {}") + "0000400\n",
    "od -An -tx1": dump(" {1}"),
    "certutil": dump("{:04x}\t{}   ................"),
    "Format-Hex": f"  {bytes(range(16)).hex(' ')}\n\n" + dump("{:08X}   {}  \xe4.."),
    "prompts": f"ed@pc:~$ xxd -p -c0 ed.sig\n{HEX}\ned@pc:~$ ",
    "entry": json.dumps(ENTRY),
}


@pytest.mark.parametrize("form", FORMS)
def test_hex_signature_is_named_in_every_encoding(form):
    for encoding in ("utf-8", "utf-8-sig", "utf-16", "utf-16-be"):
        for ending in ("\n", "\r\n"):
            data = FORMS[form].replace("\n", ending).encode(encoding)
            assert hex_signature(data) == SIGNATURE
            assert "in hex" in str(signature_damage(data))


@pytest.mark.parametrize("algorithm", ["md5", "sha1", "sha256", "sha384", "sha512"])
@pytest.mark.parametrize("line", ["{}\n", "{}\r\n", "{}  app.zip\n", "SHA(app.zip)= {}\n"])
def test_checksum_file_is_not_reported(algorithm, line):
    lines = [line.format(hashlib.new(algorithm, bytes(n)).hexdigest()) for n in range(17)]
    for count in range(len(lines)):
        assert signature_damage("".join(lines[:count]).encode()) is None


def test_other_hex_is_not_a_signature():
    fingerprints = (SIGNATURE[:32].hex(":") + "\n") * 8
    for text in (f"Modulus={HEX}", HEX * 2, HEX + "0", fingerprints, "A log.\n" * 50 + HEX):
        assert hex_signature(text.encode()) is None


@pytest.mark.parametrize("is_in_token", [False, True])
def test_merge_names_hex_and_saves_nothing(tmp_path, is_in_token):
    token, reply, out = (tmp_path / name for name in ("token.json", "ben.txt", "out.json"))
    token.write_bytes(a_file(a_service_token(service="key-usage")))
    signed = json.dumps(json.loads(token.read_bytes()) | {"signatures": [ENTRY]})
    reply.write_text(signed if is_in_token else FORMS["xxd -p"])
    ended = Console(tmp_path / "home").run("merge", token, reply, "--need", 2, "--out", out)
    assert "It is in hex" in " ".join((ended.out + ended.err).split())
    assert not out.exists()
