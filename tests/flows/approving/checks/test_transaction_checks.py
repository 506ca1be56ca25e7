# SPDX-License-Identifier: Apache-2.0
"""Tests for the checks X1, X13 and X14 on an approver's computer."""

from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.coins.bitcoin_scripts import key_scripts
from approver_gui.errors import RefusedError
from approver_gui.flows.approving.profiles.aggregate_history import MOST_ENTRIES
from approver_gui.tokens import operation_file
from approver_gui.tokens.sheet import SheetCluster, SheetKey
from tests.builders import ISSUED_AT, approval_data
from tests.coins.batches import batch, transfer
from tests.coins.wallet import (
    COIN,
    COSIGNER,
    KEY,
    PAYEE,
    PAYEE_SCRIPT,
    bitcoin_payment,
    psbt,
)
from tests.flows.approving.operation import DESPITE_FINDINGS, a_sheet, key_token, write_token
from tests.flows.approving.transactions import (
    LOOK_ALIKE_PAYEE,
    Transaction,
    ether_transaction,
    open_with_new_tokens,
    problems,
)
from tests.flows.harness import ACKNOWLEDGED

THREE = Transaction(bitcoin_payment(inputs=3))
NEW_PAYEE = {"X13": "doubt"}
TREASURY = SheetKey("0x220d", "treasury", KEY.fingerprint)


def stops(opened, check_id="X1"):
    stopped = (f for f in opened.findings if (f.check_id, f.mark) == (check_id, "stop"))
    return " ".join(str(finding.words) for finding in stopped)


# --- X1 ---


def test_valid_transaction_opens_from_any_of_its_files_with_only_a_new_payee_warning(approver):
    THREE.write(approver.drive)
    for path in approver.drive.iterdir():
        opened = approver.flow.open(path)
        assert problems(opened) == NEW_PAYEE
        assert [part.file.sheet.part for part in opened.related.in_order] == [1, 2, 3]


@pytest.mark.parametrize("opened_part", [1, 2])
@pytest.mark.parametrize(
    ("sheet", "message"),
    [
        (THREE.sheet(2, digest="00" * 32), "digest for signature 2 is not the one"),
        (THREE.sheet(2, digest=THREE.digests[0].hex()), "digest for signature 2"),
        (THREE.sheet(2, part="02"), "digest for signature 02"),
        (THREE.sheet(2, part="3"), "needs 3 tokens, but this folder has only 2"),
        (THREE.sheet(2, part="4"), "X1"),
        (THREE.sheet(2, part="two"), "X1"),
        (THREE.sheet(2, parts="2"), "needs"),
        (THREE.sheet(2, network="bitcoin-test"), "needs 3 tokens"),
        (replace(THREE.sheet(2), reason="Another reason"), "needs 3 tokens"),
        (replace(THREE.sheet(2), needed=1), "needs 3 tokens"),
    ],
)
def test_one_incorrect_sheet_is_a_stop_for_the_whole_transaction(
    approver, opened_part, sheet, message
):
    paths = THREE.write(approver.drive)
    THREE.write_part(approver.drive, 2, sheet)
    opened = approver.flow.open(paths[opened_part - 1])
    assert problems(opened)["X1"] == "stop"
    assert message in f"X1 {stops(opened)}"
    with pytest.raises(RefusedError):
        approver.approve(opened, ACKNOWLEDGED)
    assert not approver.store.signed


def test_sheets_that_all_understate_the_number_of_parts_are_a_stop(approver):
    (approver.drive / THREE.name).write_bytes(THREE.payload)
    paths = [THREE.write_part(approver.drive, n, THREE.sheet(n, parts="2")) for n in (1, 2)]
    expected = "The sheet gives the number of signatures as 2, but the transaction needs 3."
    assert expected in stops(approver.flow.open(paths[0]))


@pytest.mark.parametrize(
    ("arguments", "fingerprint", "message"),
    [
        ({}, None, "does not match the key fingerprint"),
        ({}, COSIGNER.fingerprint, "does not match the key fingerprint"),
        ({"public_key": COSIGNER.point.hex()}, KEY.fingerprint, "does not match the key"),
        ({"public_key": "02"}, KEY.fingerprint, "not a compressed point"),
    ],
)
def test_public_key_must_match_the_key_fingerprint(approver, arguments, fingerprint, message):
    transaction = replace(
        ether_transaction(), changes={"key": replace(TREASURY, fingerprint=fingerprint)}
    )
    (path,) = transaction.write(approver.drive)
    transaction.write_part(approver.drive, 1, transaction.sheet(**arguments))
    assert message in stops(approver.flow.open(path))


@pytest.mark.parametrize("ending", [".json", ".sheet.json"])
def test_missing_token_or_sheet_is_a_stop(approver, ending):
    paths = THREE.write(approver.drive)
    paths[2].with_suffix(ending).unlink()
    assert "needs 3 tokens, but this folder has only 2" in stops(approver.flow.open(paths[0]))


def test_token_from_an_earlier_attempt_is_a_stop_until_it_expires(approver):
    earlier = replace(THREE, attempt=1, issued_at=ISSUED_AT - timedelta(minutes=8))
    spare = earlier.write(approver.drive)
    paths = replace(THREE, attempt=2).write(approver.drive)
    opened = approver.flow.open(paths[1])
    assert spare[0].name in stops(opened)
    approver.clock.move(minutes=2)
    for later in (
        approver.flow.refresh(opened),
        approver.flow.open(approver.drive / THREE.name),
    ):
        assert problems(later) == NEW_PAYEE
        assert [part.path for part in later.related.in_order] == paths


def test_attempt_that_expired_long_ago_is_not_reported(approver):
    replace(THREE, attempt=1, issued_at=ISSUED_AT - timedelta(days=1)).write(approver.drive)
    opened = approver.flow.open(THREE.write(approver.drive)[0])
    assert [f.check_id for f in opened.findings if f.mark != "good"] == ["X13"]


@pytest.mark.parametrize("replacement", [None, bitcoin_payment(inputs=3, version=2)])
def test_missing_or_replaced_payload_is_a_stop(approver, replacement):
    paths = THREE.write(approver.drive, with_payload=False)
    if replacement:
        (approver.drive / THREE.name).write_bytes(replacement)
    opened = approver.flow.open(paths[0])
    assert problems(opened) == {"X1": "stop", **({"S3": "stop"} if replacement else {})}
    (own_copy := approver.folder / "copy.psbt").write_bytes(THREE.payload)
    located = approver.flow.locate_payload(opened, own_copy)
    assert (problems(located), len(located.parts)) == (NEW_PAYEE, 3)


def test_wrong_digest_in_another_token_of_the_transaction_is_a_stop(approver):
    paths = THREE.write(approver.drive)
    THREE.write_part(approver.drive, 3, token=replace(THREE.token(3), digest=bytes(32)))
    assert stops(approver.flow.open(paths[0]), "T1").startswith(f"In {paths[2].name}, another")


def test_expiry_of_another_token_of_the_transaction_is_a_warning(approver):
    paths = THREE.write(approver.drive)
    older = replace(THREE, issued_at=ISSUED_AT - timedelta(minutes=9, seconds=30))
    older.write_part(approver.drive, 3)
    assert problems(approver.flow.open(paths[0])) == {**NEW_PAYEE, "T6": "doubt", "S4": "doubt"}


@pytest.mark.parametrize("part", [1, 3])
def test_second_sheet_for_any_token_is_a_stop(approver, part):
    paths = THREE.write(approver.drive)
    ordinary = operation_file.new(a_sheet(THREE.token(part)))
    (approver.drive / "z.sheet.json").write_bytes(operation_file.dump(ordinary))
    assert "2 different sheets" in stops(approver.flow.open(paths[0]), "S7")


# --- X13 ---


@pytest.mark.parametrize(
    ("earlier", "transaction", "expected"),
    [
        (None, ether_transaction(), NEW_PAYEE),
        (ether_transaction(), ether_transaction(nonce=8), {}),
        (ether_transaction(), ether_transaction(chain=11155111), NEW_PAYEE),
        (ether_transaction(), ether_transaction(LOOK_ALIKE_PAYEE), {"X13": "stop"}),
        (
            ether_transaction(),
            ether_transaction(LOOK_ALIKE_PAYEE, chain=11155111),
            {"X13": "stop"},
        ),
        (ether_transaction(value=0), ether_transaction(), NEW_PAYEE),
        (THREE, Transaction(), {}),
    ],
)
def test_payee_is_compared_with_the_stored_history(approver, earlier, transaction, expected):
    if earlier:
        approver.approve(open_with_new_tokens(approver, earlier), DESPITE_FINDINGS)
    assert problems(open_with_new_tokens(approver, transaction)) == expected


def test_payees_of_a_batch_are_stored_in_and_compared_with_the_history(approver):
    other = "0x" + "34" * 20

    def paying(*payees):
        calls = (transfer(payee, 5) for payee in payees)
        return open_with_new_tokens(
            approver, Transaction(batch(*calls), "eip155:1", "safe.json")
        )

    opened = paying(other, PAYEE)
    assert problems(opened) == NEW_PAYEE
    approver.approve(opened, DESPITE_FINDINGS)
    assert (
        problems(paying(PAYEE, other))
        == problems(open_with_new_tokens(approver, ether_transaction()))
        == {}
    )
    assert problems(paying(other, LOOK_ALIKE_PAYEE)) == {"X13": "stop"}


def test_bitcoin_output_without_value_does_not_make_a_payee_known(approver):
    own, other = key_scripts(KEY.point).p2wpkh, key_scripts(COSIGNER.point).p2wpkh
    unpaid = psbt([(COIN, own)], [(0, PAYEE_SCRIPT), (COIN - 3000, other)])
    approver.approve(open_with_new_tokens(approver, Transaction(unpaid)), DESPITE_FINDINGS)
    assert problems(open_with_new_tokens(approver, Transaction())) == NEW_PAYEE


def test_history_stores_address_hashes_only_after_a_transaction_is_approved(approver):
    token = key_token()
    ordinary = write_token(approver.drive, token, a_sheet(token, key=TREASURY))
    approver.approve(approver.flow.open(ordinary), DESPITE_FINDINGS)
    (file,) = approver.folder.glob("history/*.jsonl")
    assert "addresses" not in file.read_text()
    opened = open_with_new_tokens(approver, ether_transaction())
    assert (opened.attached_sheet.compared.has_history, problems(opened)["X13"]) == (
        True,
        "doubt",
    )
    approver.approve(opened, DESPITE_FINDINGS)
    stored = file.read_text().lower()
    assert "addresses" in stored
    assert PAYEE[2:] not in stored


# --- X14 ---


@pytest.mark.parametrize("is_set_aside", [False, True])
@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"key": TREASURY}, "stop"),
        ({"key": SheetKey("0x220d")}, "stop"),
        ({"key": TREASURY, "cluster": SheetCluster("Test", "cluster-other")}, "stop"),
        (None, "stop"),
        (
            {
                "key": replace(TREASURY, fingerprint=COSIGNER.fingerprint),
                "cluster": SheetCluster("Test", "cluster-other"),
            },
            None,
        ),
    ],
)
def test_signing_an_ordinary_payload_with_a_key_used_for_transactions_is_a_stop(
    approver, changes, expected, is_set_aside
):
    approver.approve(open_with_new_tokens(approver, THREE), ACKNOWLEDGED)
    if is_set_aside:
        approver.journal.set_aside()
    token = key_token()
    path = approver.write_file(token)
    if changes:
        path = write_token(approver.drive, token, a_sheet(token, **changes))
    assert problems(approver.restart().open(path)).get("X14") == expected


@pytest.mark.long
def test_transaction_key_still_requires_a_sheet_after_many_approvals_for_other_keys(
    approver,
):
    approver.approve(open_with_new_tokens(approver, THREE), ACKNOWLEDGED)
    approver.journal.set_aside()
    for number in range(1, MOST_ENTRIES + 1):
        (folder := approver.drive / f"key {number}").mkdir()
        data = approval_data(service_code=5, key_handle=number, requester="user9")
        token = key_token(data=data, key_reference=f"0x{number:x}")
        path = write_token(folder, token, a_sheet(token, key=SheetKey(f"0x{number:x}")))
        opened = approver.flow.open(path)
        assert problems(opened) == {}
        approver.approve(opened)
    assert problems(approver.open(key_token()))["X14"] == "stop"
