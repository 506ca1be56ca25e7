# SPDX-License-Identifier: Apache-2.0
"""PSBTs inside the JSON responses of Bitcoin Core, and binary PSBTs with a line break."""

import base64
import json
import textwrap

import pytest

from approver_gui.coins.transactions import finish_transaction
from tests.coins.mutations import mutate_bytes
from tests.coins.review_checks import assert_handled
from tests.coins.reviews import BITCOIN, alarms, messages_of, read, refusal, shown
from tests.coins.wallet import KEY, bitcoin_payment

PSBT = bitcoin_payment(inputs=2)
TEXT = base64.b64encode(PSBT).decode()
FUNDED = f'{{\n  "psbt": "{TEXT}",\n  "fee": 0.00003000,\n  "changepos": 1\n}}\n'
RESPONSES = {
    "walletcreatefundedpsbt": FUNDED,
    "walletprocesspsbt": json.dumps({"psbt": TEXT, "complete": False}, indent=2),
    "psbtbumpfee": json.dumps({"psbt": TEXT, "origfee": 1e-5, "fee": 3e-5, "errors": []}),
    "json-rpc 1.0": f'{{"result":{FUNDED},"error":null,"id":"curltest"}}',
    "json-rpc 2.0": f'{{"jsonrpc":"2.0","result":{FUNDED},"id":1}}',
    "createpsbt": json.dumps({"result": TEXT, "error": None, "id": 1}),
    "ConvertTo-Json": FUNDED.replace("0.00003000", " 3E-05").replace("/", "\\u002f"),
    "wrapped": FUNDED.replace(TEXT, "\n".join(textwrap.wrap(TEXT, 80))),
}


def signed(data):
    signatures = [KEY.sign(digest) for digest in read(data, BITCOIN).digests]
    return finish_transaction(data, KEY.point, BITCOIN, signatures).data


@pytest.mark.long
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("name", RESPONSES)
def test_response_is_reviewed_like_its_psbt_and_signed_in_base64(name, encoding):
    data = RESPONSES[name].replace("\n", "\r\n").encode(encoding)
    result, expected = read(data, BITCOIN), read(PSBT, BITCOIN)
    assert (result.digests, result.findings) == (expected.digests, expected.findings)
    assert signed(data) == base64.b64encode(signed(PSBT)) + b"\n"


def test_other_fields_are_shown_as_not_signed():
    data = json.dumps({"result": {"psbt": TEXT, "note": "\u202e"}, "id": 7}).encode()
    lines = shown(read(data, BITCOIN).preview).splitlines()
    start = lines.index("Other JSON fields (not signed)")
    assert lines[start + 1 : start + 3] == ['"note" | "\\u202e"', '"id" | 7']


@pytest.mark.parametrize("fee", ["0.00002999", "0", "1e999", "9" * 400])
def test_different_fee_in_the_response_is_a_warning(fee):
    result = read(FUNDED.replace("0.00003000", fee).encode(), BITCOIN)
    assert (alarms(result), result.fee) == (["X7 doubt"], 3000)
    assert "pays a fee of 0.00003 BTC" in messages_of(result, "X7")


@pytest.mark.parametrize(
    ("document", "problem"),
    [
        ({"result": None, "error": {"code": -4, "message": "No funds"}}, '"No funds"'),
        ({"hex": "02000000", "complete": True}, 'exactly one "psbt"'),
        ({"psbt": TEXT, "result": {"psbt": TEXT}}, 'exactly one "psbt"'),
        ({"psbt": [TEXT]}, 'exactly one "psbt"'),
        ({"psbt": TEXT + "\ud800"}, "X2"),
        ({"psbt": TEXT} | dict.fromkeys(map(str, range(33))), "more than 32 fields"),
        (f'{{"psbt": "{TEXT}", "psbt": "{TEXT}"}}', "a field appears twice"),
        (FUNDED[:100], "truncated"),
        (FUNDED * 2, "second JSON object"),
    ],
    ids=range(9),
)
def test_response_without_one_psbt_is_refused_with_the_cause(document, problem):
    text = document if isinstance(document, str) else json.dumps(document)
    assert problem in refusal(text.encode(), BITCOIN)


@pytest.mark.long
def test_damaged_response_does_not_crash_preview_review_or_signing(dice, cases):
    for _ in range(cases(1000, 200)):
        text = dice.choice([*RESPONSES.values()])
        assert_handled(mutate_bytes(text.encode(), dice), BITCOIN)


@pytest.mark.parametrize("end", [b"\n", b"\r\n", b"\n\n"])
def test_line_break_after_a_binary_psbt_is_ignored(end):
    assert signed(PSBT + end) == signed(PSBT)
    assert "extra bytes" in refusal(PSBT + end + PSBT, BITCOIN)
    assert "incomplete" in refusal(PSBT[:-1] + end, BITCOIN)
