# SPDX-License-Identifier: Apache-2.0
"""Tests for comparing a payload with the stored facts of the previous one."""

import hashlib
import json
from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from approver_gui.payloads.history.comparing import FACTS, StoredFacts, differences, keep
from approver_gui.payloads.preview import MOST_COMPARED, Item, compared
from approver_gui.payloads.readers import build_preview
from tests.cases import cases
from tests.payloads.real_life import (
    EVERY,
    KEY_SIGNING,
    PDF,
    SUPPLIERS,
    a_policy,
    a_revocation_list,
    dnskeys,
    fit,
    payments,
    rpm_header,
    salaries,
    to_be_signed,
)

SALT = bytes(range(16))


def stored_facts(payload: bytes) -> StoredFacts:
    return keep(
        build_preview(payload).comparable_facts,
        len(payload),
        hashlib.sha256(payload).digest(),
        SALT,
    )


def changes(before: bytes, now: bytes) -> list[str]:
    """Return the differences between two payloads as displayed text."""
    comparable_facts, digest = build_preview(now).comparable_facts, hashlib.sha256(now).digest()
    result = differences(comparable_facts, len(now), digest, stored_facts(before))
    return [
        f"{difference.what}: {difference.now} / {difference.before}" for difference in result
    ]


FIRM, OF = SUPPLIERS[0], "O=Example Works"
DIGESTS = [hashlib.sha256(payload).hexdigest()[:16] for payload in (PDF + b" ", PDF)]


@cases(
    "row",
    {
        "payments: a payee with another account, and a new one": (
            payments([FIRM, SUPPLIERS[1]]),
            payments([(FIRM[0], "DE99", *FIRM[2:]), SUPPLIERS[2]]),
            "Sum: EUR: 934.00 / 1,100.50",
            "account of Nordwind Papier GmbH: DE99 / a different value",
            "account of Kade & Zoon B.V.: NL91ABNA0417164300 / not present",
            "Removed: - / 1",
        ),
        "certificate": (
            to_be_signed("Web server 6", "old.example.org", days=30),
            to_be_signed(),
            f"Subject: CN=Web server 7,{OF} / CN=Web server 6,{OF}",
            "Validity (days): 90 / 30",
            "Subject Alternative Names: pay.example.org / old.example.org",
        ),
        "a certificate that becomes a CA's": (
            to_be_signed(),
            to_be_signed(is_ca=True),
            "Basic Constraints: CA / -",
            "Key Usage: key cert sign, crl sign / digital signature, key encipherment",
            "Extended Key Usage: - / serverAuth, clientAuth",
        ),
        "a CA that may have others below it now": (
            to_be_signed(is_ca=True, below=0),
            to_be_signed(is_ca=True),
            "Basic Constraints: CA / CA 0",
        ),
        "json: one more in a list moves no other": (
            a_policy(audit="on"),
            a_policy(version="15", approvers=["zoe", "anna", "bela", "cem"]),
            "version: 15 / a different value",
            "approvers[1]: zoe / not present",
            "audit: not present / present",
        ),
        "csv": (
            salaries(),
            salaries(P00003="9999,00"),
            "Sum: Betrag: 16,007.50 / 8,012.00",
            "line 4: P00003: Person 3; 9999,00 / a different value",
        ),
        "text": (
            b"one\ntwo\nthree\n",
            b"one\n\nthree\nfour\n",
            "Lines: 4 / 3",
            "line 4: four / not present",
            "Removed: - / 1",
        ),
        "fit": (
            fit(kernel=b"1", board=b"2"),
            fit(kernel=b"3"),
            f"kernel: {hashlib.sha256(b'3').hexdigest()} / a different value",
            "board: not present / present",
        ),
        "crl": (
            a_revocation_list(7),
            a_revocation_list(7, 8),
            "Lines: 2 / 1",
            "revoked certificate: 8 / not present",
        ),
        "rpm": (
            rpm_header("2.4.0", a="11", b="22"),
            rpm_header("2.4.1", {1024: "reboot"}, a="11", b="33"),
            "Version: 2.4.1-3.el9 / 2.4.0-3.el9",
            "Scripts: 1 / 0",
            "Script after it is installed: /bin/sh; reboot / not present",
            "/usr/bin/b: 33 / a different value",
        ),
        "dnskeys": (
            dnskeys([KEY_SIGNING]),
            dnskeys([KEY_SIGNING], days=30),
            "Validity (days): 30 / 14",
        ),
        "pdf": (
            PDF,
            PDF + b" ",
            "Size: 55 bytes / 54 bytes",
            "SHA-256 prefix: {} / {}".format(*DIGESTS),
        ),
    },
)
def test_differences_from_previous_payload_are_listed(row):
    before, now, *wanted = row
    assert changes(before, now) == wanted


def test_payloads_have_no_differences_only_if_they_are_identical():
    for payload in EVERY.values():
        assert changes(payload, payload) == []
        for name, _value in build_preview(payload).comparable_facts.facts:
            assert name.partition(":")[0] in FACTS
    assert changes(b'{"a": 1, "b": 2}', b'{"b": 2, "a": 1}')[0].startswith("SHA-256")


def test_only_totals_are_compared_if_payload_has_too_many_items():
    assert compared(Item("", "", "") for _ in range(MOST_COMPARED + 1)) is None
    now, before = build_preview(salaries(5)).comparable_facts, stored_facts(salaries())
    result = differences(replace(now, items=None), 1, b"", before)
    assert [str(difference.what) for difference in result] == [
        "Lines",
        "Sum: Betrag",
        "Lines or fields",
    ]
    assert keep(replace(now, items=None), 1, b"", SALT).items is None


WORDS = st.text('ab."\0\u00e4\u202e', max_size=5)
FIELDS = st.dictionaries(WORDS, WORDS | st.integers(), max_size=6)


@pytest.mark.long
@settings(max_examples=20)
@given(FIELDS, FIELDS)
def test_any_two_json_payloads_have_differences_unless_identical(one, other):
    before, now = json.dumps(one).encode(), json.dumps(other).encode()
    assert bool(changes(before, now)) == (before != now)
