# SPDX-License-Identifier: Apache-2.0
"""Compares the batch reader with eth-abi, and the table of contracts with Safe's list."""

from dataclasses import astuple

from eth_keys.datatypes import PrivateKey

from approver_gui.coins import safe_deployments
from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.safe_batches import parse_batch
from approver_gui.coins.transactions import read_transaction
from tests.chains import ethereum_wallet as wallet
from tests.chains.ethereum_wallet import random_call
from tests.chains.safe_deployments import read_deployments
from tests.coins.mutations import mutate_bytes

BATCHES = 300  # for each test
CONTRACTS = sorted(safe_deployments.batch_contracts(1))


def test_table_of_batch_contracts_equals_the_list_that_safe_publishes(tools):
    expected = {}
    for entry in read_deployments(tools).values():
        contract = safe_deployments.BatchContract(entry["contractName"], entry["version"])
        for chain, kinds in entry["networkAddresses"].items():
            for kind in [kinds] if isinstance(kinds, str) else kinds:
                expected.setdefault(chain, {})[entry["deployments"][kind]["address"]] = contract
    chains = {chain for *_, ids in safe_deployments._DEPLOYMENTS for chain in ids.split()}
    assert {it: safe_deployments.batch_contracts(int(it)) for it in chains} == expected


def test_batch_has_the_calls_and_payments_that_eth_abi_encoded(dice):
    key = PrivateKey(dice.randbytes(32)).public_key.to_compressed_bytes()
    for _ in range(BATCHES):
        calls, payments = [], []
        for _ in range(dice.randint(1, 12)):
            *call, paid = random_call(dice)
            calls.append((int(dice.random() < 0.05), *call))
            payments += [] if calls[-1][0] else paid
        data, safe = wallet.multi_send(calls), wallet.random_address(dice)
        assert [*map(astuple, parse_batch(data))] == calls
        document = wallet.safe_transaction(1, safe, dice.choice(CONTRACTS), 0, data, 0, 1)
        review = read_transaction(wallet.typed_data_file(document), key, "eip155:1")
        assert [(it.address, it.units) for it in review.transfers] == payments
        is_stopped = any((it.check_id, it.mark) == ("X12", "stop") for it in review.findings)
        assert is_stopped == any(call[0] for call in calls)


def test_damaged_batch_is_accepted_only_if_eth_abi_encodes_its_calls_alike(dice):
    accepted = 0
    for _ in range(BATCHES):
        calls = [(0, *random_call(dice)[:3]) for _ in range(dice.randint(1, 3))]
        data = mutate_bytes(wallet.multi_send(calls), dice)
        try:
            decoded = parse_batch(data)
        except TransactionError:
            continue
        accepted += 1
        assert wallet.multi_send(map(astuple, decoded)) == data
    assert 0 < accepted < BATCHES
