# SPDX-License-Identifier: Apache-2.0
"""Tests for the warning about fixed-width bank files that cannot be read."""

import base64
from hashlib import md5, sha256, sha512

import pytest

from approver_gui.payloads.display import hex_lines
from approver_gui.payloads.readers import build_preview
from tests.cases import cases


def padded(width, *records):
    return [record.ljust(width) for record in records]


BANK_FILES = {
    "Bacs Standard 18": [
        *padded(
            80, "VOL1000007", "HDR2F0200000100", "UHL1 26100999999    000000001 DAILY  001"
        ),
        f"4011221234567809920334487654321    00000990000{'ELM LTD':18}{'INV 9':18}{'OAK':18}",
        f"2033448765432101720334487654321    00000001000{'RUN':18}{'CONTRA':18}{'ELM':18}",
        *padded(80, "EOF2F0200000100", f"UTL1{1000:013}{1000:013}{1:07}{1:07}"),
    ],
    "Bacs without labels": [
        f"401122123456780992033448765432{n}    00000990000{'ELM LTD':18}{'INV 9':18}{'OAK':18}"
        for n in range(3)
    ],
    "ABA": padded(
        120,
        f"0{'':17}01CBA{'':7}{'Elm Pty Ltd':26}301500{'WAGES':12}150436",
        f"1062-000 12345678 530000150000{'Ann Lee':32}{'Pay':18}062-111 87654321Elm",
        f"7999-999{'':12}{150000:010}{150000:010}{0:010}{'':24}000001",
    ),
    "CPA 005": padded(
        1464,
        f"A{1:09}12345678900001036105{'86900':25}CAD",
        f"C{2:09}12345678900001200{150000:010}036106000412345{'1234567':12}{0:025}ANN LEE",
        f"Z{3:09}12345678900001{0:022}{150000:014}{1:08}",
    ),
    "CFONB 160": padded(
        160,
        f"0302{'':8}123456{'':7}15046{'ORME SARL':50}E{'':5}0012300012345678",
        f"0602{'':8}123456{'F9':12}{'ANNE MARTIN':56}0045600087654321{150000:016}FACTURE 9",
        f"0802{'':8}123456{'':84}{150000:016}",
    ),
    "DTAUS": padded(
        128,
        f"0128AGK37040044{0:08}{'ULME GMBH':27}150436    0532013000{0:010}",
        f"0187C{0:08}500105170648489890{0:013}51000 {0:011}370400440532013000{15:011}   M]LLER",
        f"0128E     {1:07}{0:013}{648489890:017}{50010517:017}{15:013}",
    ),
    "Norma 34": padded(
        72,
        f"0356B12345678 {'':12}00115043615043621000418020005133",
        f"0356B12345678 {'':12}002OLMO SL",
        f"0656B12345678 {'P1':12}010{150000:012}00491500051234567892",
        f"0656B12345678 {'P1':12}011ANA RUIZ",
        f"0856B12345678 {'':15}{150000:012}{1:08}{5:010}",
    ),
    "a bank's own layout": padded(
        90,
        "H20360415ELM WORKS",
        *(f"D00{n}4455667788{n * 999:012}ANN LEE{'':20}SALARY" for n in (1, 2)),
        f"T{2:06}{2997:015}",
    ),
}
DATA = bytes(200) + bytes(range(256)) + b"ELM WORKS   00000000001500ANN  " * 4
ORDINARY = {
    "checksums": [
        f"{method(bytes(n)).hexdigest()}  PART{n:012}X.BIN"
        for method in (md5, sha256, sha512)
        for n in range(30)
    ],
    "checksums of zeros": [f"{n:064}  file{n}.bin" for n in range(9)],
    "log": [f"2026-04-15 09:00:0{n} INFO   job {n:012}OK  done" for n in range(9)],
    "compact log": [f"2026041509000{n}000000 INFO   worker started" for n in range(9)],
    "numbered log": [f"{n:010} WARN   retrying request REQ{n:012}" for n in range(12)],
    "base64": base64.encodebytes(DATA).decode().split(),
    "PEM": ["-----BEGIN DATA-----", *base64.encodebytes(DATA).decode().split(), "-----END"],
    "hex dump": [*hex_lines(DATA)],
    "plain hex": [DATA[at : at + 32].hex().upper() for at in range(0, 512, 32)],
    "S-records": [f"S113{at:04X}{DATA[at : at + 16].hex().upper()}00" for at in range(9)],
    "symbols": [f"{n * 16:016x} T start_worker_{n}   (text)" for n in range(9)],
    "report": [f"{name:20}{n:08}   in stock  " for n, name in enumerate(("Nut", "Bolt") * 3)],
}


@pytest.mark.parametrize("name", BANK_FILES)
@pytest.mark.parametrize("form", ["CRLF", "trimmed", "unbroken"])
def test_fixed_width_bank_file_warns_that_payments_were_not_checked(name, form):
    lines = map(str.rstrip, BANK_FILES[name]) if form == "trimmed" else BANK_FILES[name]
    preview = build_preview(("" if form == "unbroken" else "\r\n").join(lines).encode())
    assert "Payees and totals were not checked" in "\n".join(map(str, preview.doubts))


@cases("text", {name: "\n".join(lines) for name, lines in ORDINARY.items()})
def test_ordinary_text_is_not_taken_for_a_bank_file(text):
    assert not build_preview(text.encode()).looks_like_payments
