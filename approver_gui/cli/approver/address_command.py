# SPDX-License-Identifier: Apache-2.0
"""The ``address`` command, which shows the Bitcoin or Ethereum addresses of a public key."""

from dataclasses import dataclass
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.rows import digest_rows, show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.coins.networks import parse_network
from approver_gui.coins.secp256k1 import public_key_of
from approver_gui.coins.transactions import TEST_BEFORE_FUNDING, key_addresses
from approver_gui.errors import FileAccessError, KeyStoreError
from approver_gui.flows.receipts.receipt import key_fingerprint
from approver_gui.flows.user_files import read_file
from approver_gui.signing.token_file import MAX_FILE_BYTES

FORMAT = "approver-gui/address/1"


@dataclass(frozen=True, slots=True)
class _AddressOptions:
    file: Path
    network: str
    json: bool


def run(terminal: Terminal, command_line: CommandLine) -> ExitCode:
    options = command_line.options(_AddressOptions)
    network = parse_network(options.network)
    pem = read_file(options.file, MAX_FILE_BYTES)
    try:
        public_key = public_key_of(pem)
    except KeyStoreError as error:  # Its exit code would suggest a locked key.
        raise FileAccessError(error.title, error.detail, error.hint) from error
    addresses = key_addresses(public_key, network.name)
    fingerprint = key_fingerprint(pem)
    terminal.remark(str(TEST_BEFORE_FUNDING))
    if options.json:
        key = {"public_key": public_key.hex(), "fingerprint": fingerprint.hex()}
        terminal.show_json(
            {"format": FORMAT, "network": network.name, "addresses": addresses, **key}
        )
        return ExitCode.DONE
    terminal.show(f"Addresses on {network.label}")
    show_rows(terminal, addresses.items())
    terminal.show()
    terminal.show("Public key")
    show_rows(terminal, [("Compressed", public_key.hex())])
    show_rows(terminal, digest_rows("Key fingerprint", fingerprint))
    return ExitCode.DONE
