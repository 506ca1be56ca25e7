# SPDX-License-Identifier: Apache-2.0
"""Tests for ``inspect``, ``sign`` and ``code`` with a transaction."""

import pytest

from approver_gui.tokens.codec import parse
from tests.cli.codes import DONE, FILE, REFUSED
from tests.coins.wallet import PAYEE, bitcoin_payment, ethereum_payment
from tests.flows.approving.operation import write_token
from tests.flows.approving.transactions import Transaction
from tests.keys.stand_ins import PASSPHRASE

THREE = Transaction(bitcoin_payment(inputs=3))
ADDRESS = "bc1qsy0kj864stxjgkx774n4wk3suep6cf0tw70qjy"
WHO = ("--key", "mine", "--as", "user1", "--role", "crypto-user", "--acknowledge", "I phoned")


@pytest.fixture
def paths(tmp_path):
    return THREE.write(tmp_path / "drive")


@pytest.fixture
def out(tmp_path):
    (folder := tmp_path / "out").mkdir()
    return folder / "signed.json"


def sign(console, path, out, *options):
    console.asked.clear()
    return console.run("sign", path, *WHO, "--out", out, *options, typed=[PASSPHRASE])


def test_inspect_shows_warnings_then_the_payment_then_the_digests(console, paths):
    result = console.run("inspect", paths[1])
    expected = (
        *("STOPS AND WARNINGS", f"{ADDRESS} is a new payee", "Pay 1.5 BTC to bc1q sy0k"),
        *("0.00003 BTC", "3 signatures", "OPERATION", THREE.digests[0].hex()),
        *(path.name for path in paths),
    )
    places = [result.out.index(text) for text in expected]
    assert (result.code, places[0], places) == (DONE, 0, sorted(places))
    assert console.run("inspect", paths[0], "--json").json["comparison_words"] in " ".join(
        result.out.split()
    )


def test_inspect_json_describes_the_whole_transaction(console, paths):
    transaction = console.run("inspect", paths[2], "--json").json["transaction"]
    assert [token["file"] for token in transaction.pop("tokens")] == [*map(str, paths)]
    assert len(transaction.pop("combined_digest")) == 64
    assert transaction == {
        "network": "bitcoin",
        "parts": 3,
        "digests": [digest.hex() for digest in THREE.digests],
        "payments": [{"address": ADDRESS, "units": "150000000", "asset": "BTC", "decimals": 8}],
        "fee": "3000",
        "change": "149997000",
        "estimated_fee_rate": "10.83",
    }


def test_inspect_json_keeps_every_digit_of_an_amount(console, tmp_path):
    payment = Transaction(ethereum_payment(value=10**22 + 1), "eip155:1", "tx.txt")
    result = console.run("inspect", payment.write(tmp_path / "drive")[0], "--json")
    (paid,) = result.json["transaction"]["payments"]
    assert (paid["address"].lower(), paid["units"]) == (PAYEE, "10000000000000000000001")


def test_inspect_reports_no_payments_if_the_payload_is_missing(console, paths):
    paths[0].with_name(THREE.name).unlink()
    result = console.run("inspect", paths[0], "--json")
    assert (result.code, result.json["transaction"]["payments"]) == (REFUSED, None)
    assert console.run("inspect", paths[0]).out.startswith("STOPS AND WARNINGS\n  X1  stop")


def test_inspect_uses_the_history_of_payees_and_keys(keyed_console, paths, out, tmp_path):
    assert sign(keyed_console, paths[0], out).code == DONE
    (second,) = Transaction(attempt=1).write(tmp_path / "second")
    assert keyed_console.run("inspect", second, "--json").json["verdict"] == "good"
    result = keyed_console.run("inspect", write_token(out.parent), "--json").json
    assert result["transaction"] is None
    assert [check["id"] for check in result["checks"] if check["verdict"] == "stop"] == ["X14"]


def test_sign_command_signs_all_tokens_with_one_passphrase_and_overwrites_nothing(
    keyed_console, paths, out
):
    (existing := out.with_name(f"{paths[0].stem}.user1.signed.json")).write_text("keep")
    result = sign(keyed_console, paths[1], out)
    assert (result.code, len(keyed_console.asked), existing.read_text()) == (DONE, 1, "keep")
    saved = set(out.parent.iterdir()) - {existing}
    assert [str(path) in result.out for path in saved] == [True] * 6
    tokens = [parse(path.read_bytes()) for path in saved if ".sheet" not in path.name]
    assert {token.digest for token in tokens} == {THREE.token(n).digest for n in (1, 2, 3)}
    assert (sign(keyed_console, paths[1], out).code, keyed_console.asked) == (FILE, [])


@pytest.mark.long
@pytest.mark.parametrize(
    ("field", "count", "code", "message"),
    [
        ("combined_digest", 1, DONE, ""),
        ("sheet_sha256", 3, DONE, ""),
        ("token_digest", 3, DONE, "give the combined digest"),
        ("sheet_sha256", 1, REFUSED, "does not cover"),
        ("token_digest", 2, REFUSED, "does not cover"),
    ],
)
def test_expect_option_must_cover_every_token(
    keyed_console, paths, out, field, count, code, message
):
    shown = keyed_console.run("inspect", paths[2], "--json").json["transaction"]
    digests = [{**shown, **token}[field] for token in shown["tokens"][:count]]
    result = sign(keyed_console, paths[0], out, *(f"--expect={digest}" for digest in digests))
    assert (result.code, bool(keyed_console.asked)) == (code, code == DONE)
    assert message in " ".join(result.err.split())
    assert bool(result.err) is bool(message)


def test_expect_option_detects_that_another_token_was_replaced(keyed_console, paths, out):
    combined = keyed_console.run("inspect", paths[0], "--json").json["transaction"][
        "combined_digest"
    ]
    paths[2].unlink()
    Transaction(THREE.payload, attempt=1).write_part(paths[2].parent, 3)
    assert sign(keyed_console, paths[0], out, "--expect", combined).code == REFUSED


@pytest.mark.long
def test_transaction_and_its_approvals_make_round_trip_as_qr_codes(
    keyed_console, paths, out, tmp_path
):
    pictures, returned = tmp_path / "pictures", tmp_path / "returned"
    pictures.mkdir()
    returned.mkdir()

    def transfer(file, folder, show=(), read=()):
        shown = keyed_console.run("code", "show", file, *show, "--out", pictures, "--json").json
        return keyed_console.run(
            "code", "read", *shown["files"], *read, "--out", folder, "--json"
        ).json

    assert len(transfer(paths[1], out.parent)["files"]) == 7
    assert sign(keyed_console, out.with_name(paths[0].name), out).code == DONE
    files = transfer(out, returned, ["--answer"], ["--token", paths[2]])["files"]
    assert len(files) == 6
    keyed_console.run("keys", "export-public", "mine", "--out", tmp_path / "user1.pem")
    (roster := tmp_path / "roster.json").write_text('{"user1": "user1.pem"}')
    for path in paths:
        options = ("--roster", roster, "--need", 1, "--out", tmp_path / path.name)
        assert (
            keyed_console.run("merge", path, *returned.glob(f"{path.stem}.*"), *options).code
            == DONE
        )
    out.with_name(f"{paths[2].stem}.user1.signed.json").unlink()
    assert (
        "has only 2 that user1 signed" in keyed_console.run("code", "show", out, "--answer").err
    )
