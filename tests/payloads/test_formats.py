# SPDX-License-Identifier: Apache-2.0
"""The table of payload formats."""

import pytest

from approver_gui.payloads.formats import (
    FORMATS,
    Purpose,
    format_of_family,
    format_of_kind,
    purpose_of,
)
from approver_gui.payloads.readers import build_preview

_PAYMENTS = b"name,iban,amount\nAcme GmbH,DE89370400440532013000,10.00\n"
_JWT = b"eyJhbGciOiJFUzI1NiJ9.eyJzdWIiOiJidWlsZCJ9"


@pytest.mark.parametrize(
    ("payload", "purpose"),
    [
        (_PAYMENTS, Purpose.PAYMENTS),
        (b":20:1\n:32A:260101EUR100,\n", Purpose.PAYMENTS),
        (b"Our account is DE89370400440532013000.", Purpose.RELEASES),
        (_JWT, Purpose.ANY),
        (b"example.com. 3600 IN DNSKEY 257 3 15 " + b"A" * 43 + b"=\n", Purpose.ANY),
        (b'{"version": "1.2"}', Purpose.RELEASES),
        (b"\x7fELF\0\0", Purpose.RELEASES),
    ],
)
def test_purpose_follows_content(payload: bytes, purpose: Purpose) -> None:
    assert purpose_of(build_preview(payload)) is purpose


def test_stored_families_are_unchanged() -> None:
    families = {
        "payments": "pain.001,pain.008,nacha",
        "certificates": "certificate,certificates,request,csr,tbs,crl",
        "opaque": "magic 1f8b,magic ,u-boot,fit,data",
        **{
            kind: kind
            for kind in (
                "rpm",
                "cms",
                "xml",
                "json",
                "jwt",
                "dnskey",
                "csv",
                "text",
                "transaction",
                "later kind",
            )
        },
    }
    for family, kinds in families.items():
        assert {format_of_kind(kind).family for kind in kinds.split(",")} == {family}


def test_formats_of_one_family_agree() -> None:
    for row in FORMATS:
        other = format_of_family(row.family)
        assert (row.purpose, row.extends_trust, row.is_structured) == (
            other.purpose,
            other.extends_trust,
            other.is_structured,
        )
