# SPDX-License-Identifier: Apache-2.0
"""anvil must execute the transactions and Safe transactions that whole ceremonies sign.

Neither anvil nor a Safe refuses a high s, although Ethereum does (EIP-2), so the tests check s
themselves.
"""

import eth_abi
import pytest
from eth_account import Account
from eth_utils import keccak

from approver_gui.coins.transactions import read_transaction
from tests.chains import ethereum_wallet as wallet
from tests.chains.anvil import CHAIN_ID, Anvil, running_anvil, succeeded
from tests.chains.ceremony import Custodian, SignedFile
from tests.chains.ethereum_wallet import ZERO_ADDRESS, call_data, random_address
from tests.chains.safe_deployments import read_deployments

ETHER, GWEI = 10**18, 10**9
TOKENS = 10**9  # the initial balance, in base units
TRANSFER, BALANCE_OF = "transfer(address,uint256)", "balanceOf(address)"
SETUP = "setup(address[],uint256,address,bytes,address,address,uint256,address)"
EXECUTE = (
    "execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,bytes)"
)


class ClusterAccount:
    """An account with ether and tokens, whose key is in the cluster."""

    def __init__(self, custodian: Custodian, chain: Anvil) -> None:
        self.custodian, self.chain = custodian, chain
        self.address, self.token = custodian.addresses["account"], chain.deploy("ERC20Token")
        self.seen: set[str] = set()  # whether the cluster has returned a high or a low s
        self.fund(self.address)

    def fund(self, address: str) -> None:
        assert succeeded(self.chain.send(address, value=10 * ETHER))
        assert succeeded(self.chain.send(self.token, call_data(TRANSFER, address, TOKENS)))

    def tokens(self, *addresses: str) -> list[int]:
        return [self.chain.read(self.token, BALANCE_OF, address) for address in addresses]

    def send(
        self, kind: int, to: str, value: int = 0, data: bytes = b"", delegations=()
    ) -> None:
        """Sign and mine a transaction, and check that the account paid its value and fee."""
        accesses = [{"address": self.token, "storageKeys": ["0x" + "00" * 32]}]
        fields = {"chainId": CHAIN_ID, "nonce": self.chain.nonce(self.address), "gas": 200_000}
        fields |= {"to": to, "value": value, "data": data}
        fields |= wallet.type_fields(kind, 10 * GWEI, GWEI, accesses, delegations)
        raw, signed = self._sign(wallet.unsigned_file(fields))
        assert [wallet.signature_of(raw)] == signed.low_signatures
        before, receipt = self.chain.balance(self.address), self.chain.send_raw(raw)
        assert succeeded(receipt)
        assert (receipt["from"], receipt["type"]) == (self.address.lower(), hex(kind))
        fee = int(receipt["gasUsed"], 16) * int(receipt["effectiveGasPrice"], 16)
        assert self.chain.balance(self.address) == before - value - fee

    def sign_typed_data(self, document: dict) -> bytes:
        signature, signed = self._sign(wallet.typed_data_file(document))
        r, s = int.from_bytes(signature[:32]), int.from_bytes(signature[32:64])
        assert [(r, s)] == signed.low_signatures
        return signature

    def _sign(self, file: bytes) -> tuple[bytes, SignedFile]:
        signed = self.custodian.sign_transaction(file)
        self.seen |= signed.high_or_low
        return bytes.fromhex(signed.data.decode().removeprefix("0x")), signed

    def needs_another_signature(self) -> bool:
        """Return whether the cluster, which signs randomly, has yet to use a high or low s."""
        assert self.custodian.ceremonies < 50, f"50 signatures all had a {self.seen} s"
        return self.seen != {"high", "low"}


@pytest.fixture
def account(tmp_path, monkeypatch, tools):
    monkeypatch.chdir(tmp_path)
    with running_anvil(tools) as chain:
        yield ClusterAccount(Custodian(tmp_path, f"eip155:{CHAIN_ID}"), chain)


@pytest.mark.parametrize("kind", [0, 1, 2])
def test_transfer_is_executed_whether_the_cluster_returns_high_s_or_low_s(account, dice, kind):
    while account.needs_another_signature():
        payee, value = random_address(dice), dice.randrange(1, ETHER // 10)
        account.send(kind, payee, value)
        assert account.chain.balance(payee) == value


def test_type_4_transaction_transfers_ether_and_applies_its_delegation(account, dice):
    payee, other = random_address(dice), Account.from_key(dice.randbytes(32))
    delegation = other.sign_authorization(
        {"chainId": CHAIN_ID, "address": account.token, "nonce": 0}
    )
    account.send(4, payee, ETHER + 1, delegations=[delegation])
    assert account.chain.balance(payee) == ETHER + 1
    code = account.chain.request("eth_getCode", other.address, "latest")
    assert code == f"0xef0100{account.token[2:].lower()}"


def test_token_transfer_is_executed(account, dice):
    payee = random_address(dice)
    account.send(2, account.token, data=call_data(TRANSFER, payee, 1234))
    assert account.tokens(payee, account.address) == [1234, TOKENS - 1234]


def test_allowance_is_granted_and_revoked(account, dice):
    spender = random_address(dice)
    for units in (4321, 0):
        account.send(
            2, account.token, data=call_data("approve(address,uint256)", spender, units)
        )
        allowance = ("allowance(address,address)", account.address, spender)
        assert account.chain.read(account.token, *allowance) == units
    assert account.tokens(spender, account.address) == [0, TOKENS]


class SharedSafe:
    """A funded Safe that needs the signatures of the cluster's account and of a cosigner."""

    def __init__(self, account: ClusterAccount, dice) -> None:
        self._account, self._cosigner = account, Account.from_key(dice.randbytes(32))
        chain, owners = account.chain, [account.address, self._cosigner.address]
        code = eth_abi.encode(["address"], [chain.deploy("Safe")])
        self.address = chain.deploy("SafeProxy", code)
        unused = (ZERO_ADDRESS, b"", ZERO_ADDRESS, ZERO_ADDRESS, 0, ZERO_ADDRESS)
        assert succeeded(chain.send(self.address, call_data(SETUP, owners, 2, *unused)))
        account.fund(self.address)

    def execute(self, call, changed_call, operation: int = 0) -> dict:
        """Sign a call, check that only that call is executed, and return its typed data."""
        account, cosigner, safe = self._account, self._cosigner, self.address
        chain, nonce = account.chain, account.chain.read(safe, "nonce()")
        document = wallet.safe_transaction(CHAIN_ID, safe, *call, nonce, operation)
        signatures = {
            account.address.lower(): account.sign_typed_data(document),
            cosigner.address.lower(): cosigner.sign_typed_data(full_message=document).signature,
        }
        rest = [*document["message"].values()][3:-1]
        rest.append(b"".join(signatures[owner] for owner in sorted(signatures)))
        assert not succeeded(chain.send(safe, call_data(EXECUTE, *changed_call, *rest)))
        assert succeeded(chain.send(safe, call_data(EXECUTE, *call, *rest)))
        return document


def test_safe_executes_the_two_token_payments_that_a_batch_shows(account, dice, tools):
    safe, payees = SharedSafe(account, dice), [random_address(dice), random_address(dice)]
    official = read_deployments(tools)["v1.4.1/multi_send_call_only"]["deployments"][
        "canonical"
    ]
    code = account.chain.install("MultiSendCallOnly", official["address"])
    assert f"0x{keccak(code).hex()}" == official["codeHash"]

    def batch(*amounts):
        transfers = (call_data(TRANSFER, *pair) for pair in zip(payees, amounts, strict=True))
        data = wallet.multi_send((0, account.token, 0, data) for data in transfers)
        return official["address"], 0, data

    document = safe.execute(batch(700, 55), batch(700, 56), operation=1)
    assert account.tokens(*payees, safe.address) == [700, 55, TOKENS - 755]
    file, custodian = wallet.typed_data_file(document), account.custodian
    shown = read_transaction(file, custodian.point, custodian.network).transfers
    assert [(it.address, it.units) for it in shown] == [(payees[0], 700), (payees[1], 55)]


def test_safe_executes_a_cosigned_transaction_and_refuses_a_changed_amount(account, dice):
    shared = SharedSafe(account, dice)
    chain, safe, execute = account.chain, shared.address, shared.execute
    payee, paid = random_address(dice), 0
    execute(*((account.token, 0, call_data(TRANSFER, payee, units)) for units in (700, 701)))
    assert account.tokens(payee, safe) == [700, TOKENS - 700]
    while not paid or account.needs_another_signature():
        execute((payee, GWEI, b""), (payee, GWEI + 1, b""))
        paid += GWEI
        assert (chain.balance(payee), chain.balance(safe)) == (paid, 10 * ETHER - paid)
