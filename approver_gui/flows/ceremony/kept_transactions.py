# SPDX-License-Identifier: Apache-2.0
"""Recovery of a transaction that was signed but never saved.

The signature store has the signatures but not the transaction, so the user provides the
unsigned file again. This module imports ``coins``, so it is itself imported on first use.
"""

from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from approver_gui.coins.refusals import TransactionError
from approver_gui.coins.secp256k1 import public_key_of
from approver_gui.coins.transactions import (
    SignedTransaction,
    finish_transaction,
    read_transaction,
)
from approver_gui.errors import RefusedError, TokenFileError
from approver_gui.flows.ceremony.payload import read_source
from approver_gui.flows.ceremony.receipts import save_receipt_next_to
from approver_gui.flows.ceremony.signatures import KeptSignature, SignatureStore
from approver_gui.flows.files import write_and_record
from approver_gui.flows.receipts.receipt_file import parse as parse_receipt
from approver_gui.journal import Act, Journal
from approver_gui.text import say


@dataclass(frozen=True, slots=True)
class RecoveredTransaction:
    """A signed transaction, and the stored signatures that it contains, in order."""

    signed: SignedTransaction
    parts: tuple[KeptSignature, ...]

    def save(self, path: Path, store: SignatureStore, journal: Journal) -> None:
        """Write the transaction and its receipts, and mark its signatures as saved."""
        facts = {"ceremony": self.parts[-1].ceremony, "form": "transaction"}
        write_and_record(path, self.signed.data, journal, Act.SIGNATURE_SAVED, **facts)
        for number, part in enumerate(self.parts, 1):
            if receipt := store.receipt(part.ceremony):
                name = Path(f"{path}.{number}") if len(self.parts) > 1 else path
                save_receipt_next_to(receipt, name, journal, part.ceremony)
        store.dismiss(self.parts[0])


def _ethereum_network(kept: KeptSignature, store: SignatureStore) -> str:
    """Return the network in a signature's receipt, or Ethereum if there is no receipt.

    Only a file from the Safe Transaction Service for a chain that is not built in needs it.
    Any other file gives the same digests on every chain.
    """
    with suppress(TokenFileError):
        return parse_receipt(store.receipt(kept.ceremony) or b"").sheet.sheet.argument(
            "network"
        )
    return "eip155:1"


def recover_transaction(
    kept: KeptSignature, file: Path, store: SignatureStore
) -> RecoveredTransaction:
    """Rebuild a signed transaction from the unsigned ``file`` and the stored signatures.

    ``kept`` is any one of the transaction's stored signatures.

    Raises RefusedError if ``file`` is not the file that was signed, or if a signature is
    missing or invalid.
    """
    source = read_source(file)
    title = say("Cannot save the signed transaction")
    if source.sha256.hex() != kept.sha256:
        message = say("The file is not the one that was signed as {name}.")
        hint = say("Choose the unsigned file that the wallet created.")
        raise RefusedError(title, message.put(name=kept.file), hint)
    data = source.data or b""
    public_key = public_key_of(kept.public_pem)
    network = "bitcoin"
    try:
        digests = read_transaction(data, public_key, network).digests
    except TransactionError:
        network = _ethereum_network(kept, store)
        digests = read_transaction(data, public_key, network).digests
    stored = {
        other.digest: other
        # If the file was signed more than once, the attempt that ``kept`` is part of wins.
        for other in sorted(store.stored(), key=lambda it: (-abs(it.at - kept.at), it == kept))
        if other.result_id == kept.result_id and other.forms()
    }
    parts = tuple(stored[digest] for digest in digests if digest in stored)
    if len(parts) < len(digests):
        message = say(
            "The transaction needs {needed} signatures, but the number provided is {count}."
        )
        hint = say("Discard these signatures, and sign the transaction again.")
        raise RefusedError(title, message.put(needed=len(digests), count=len(parts)), hint)
    signatures = [part.signature for part in parts]
    return RecoveredTransaction(
        finish_transaction(data, public_key, network, signatures), parts
    )
