# SPDX-License-Identifier: Apache-2.0
"""Runs anvil, a private Ethereum chain, on the loopback interface."""

import json
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from threading import Thread

from eth_utils import to_checksum_address

from tests.chains.ethereum_wallet import call_data

CHAIN_ID = 11155111  # Sepolia's, because Safe lists no contracts for anvil's default ID
_HOST = "127.0.0.1"
_READY = f"Listening on {_HOST}:"


class Anvil:
    """A client of anvil. A block is mined only after each transaction that it sends."""

    def __init__(self, port: int, tools: Path) -> None:
        self._port, self._tools = port, tools
        self._funder = self.request("eth_accounts")[0]

    def request(self, method: str, *parameters):
        body = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": parameters})
        with closing(HTTPConnection(_HOST, self._port)) as connection:
            connection.request("POST", "/", body, {"Content-Type": "application/json"})
            response = json.load(connection.getresponse())
        assert "error" not in response, response
        return response["result"]

    def send_raw(self, raw: bytes) -> dict:
        """Mine a signed transaction and return its receipt."""
        return self._mine(self.request("eth_sendRawTransaction", f"0x{raw.hex()}"))

    def send(self, to: str | None, data: bytes = b"", value: int = 0) -> dict:
        """Mine a transaction from one of anvil's own accounts and return its receipt."""
        fields = {"from": self._funder, "to": to, "data": f"0x{data.hex()}"}
        fields |= {"value": hex(value), "gas": hex(10**7)}
        return self._mine(self.request("eth_sendTransaction", fields))

    def deploy(self, contract: str, arguments: bytes = b"") -> str:
        """Create one of the contracts of the Safe package and return its address."""
        code = json.loads((self._tools / f"{contract}.json").read_bytes())["bytecode"]
        receipt = self.send(None, bytes.fromhex(code[2:]) + arguments)
        assert succeeded(receipt)
        return to_checksum_address(receipt["contractAddress"])

    def install(self, contract: str, address: str) -> bytes:
        """Put a contract of the Safe package at an address, and return its code."""
        code = self.request("eth_getCode", self.deploy(contract), "latest")
        self.request("anvil_setCode", address, code)
        return bytes.fromhex(code[2:])

    def read(self, contract: str, signature: str, *arguments) -> int:
        call = {"to": contract, "data": f"0x{call_data(signature, *arguments).hex()}"}
        return int(self.request("eth_call", call, "latest"), 16)

    def balance(self, address: str) -> int:
        return int(self.request("eth_getBalance", address, "latest"), 16)

    def nonce(self, address: str) -> int:
        return int(self.request("eth_getTransactionCount", address, "latest"), 16)

    def _mine(self, transaction_hash: str) -> dict:
        self.request("evm_mine")
        return self.request("eth_getTransactionReceipt", transaction_hash)


def succeeded(receipt: dict) -> bool:
    return receipt["status"] == "0x1"


@contextmanager
def running_anvil(tools: Path) -> Iterator[Anvil]:
    options = ("--host", _HOST, "--port", "0", "--chain-id", str(CHAIN_ID), "--no-mining")
    command = [tools / "anvil", *options, "--hardfork", "prague", "--color", "never"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        drain = Thread(target=process.stdout.read)  # anvil would block on a full pipe
        try:
            ready = next((line for line in process.stdout if line.startswith(_READY)), "")
            drain.start()
            assert ready, "anvil exited before it was ready"
            yield Anvil(int(ready.removeprefix(_READY)), tools)
        finally:
            process.kill()
            if drain.is_alive():
                drain.join()
