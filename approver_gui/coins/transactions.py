# SPDX-License-Identifier: Apache-2.0
"""Reads a transaction file in any common encoding, and writes the signed result.

The coordinator, each approver and the verifier of a receipt all call ``read_transaction``, so
they compute the same digests from the same file.
"""

import base64
import binascii
import re
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import lru_cache

from approver_gui.coins import bitcoin, ethereum, psbt
from approver_gui.coins.bitcoin_rpc import RpcFields, parse_response
from approver_gui.coins.bitcoin_scripts import key_scripts, script_address
from approver_gui.coins.bitcoin_signing import add_signatures
from approver_gui.coins.ethereum_transaction import (
    EthereumTransaction,
    key_address,
    parse_transaction,
)
from approver_gui.coins.networks import (
    AssetNames,
    BitcoinNetwork,
    EthereumNetwork,
    parse_network,
)
from approver_gui.coins.refusals import TransactionError, malformed
from approver_gui.coins.review import TransactionReview
from approver_gui.coins.safe_exports import SafeExport, read_safe_export, refuse_safe_table
from approver_gui.coins.secp256k1 import normalise, parse_public_key
from approver_gui.coins.typed_data import TypedData, hash_typed_data, parse_document
from approver_gui.parsing.text import CURLY_QUOTES, ODD_BLANKS, ParseError, decode_text
from approver_gui.payloads.preview import PayloadPreview
from approver_gui.payloads.readers import build_preview, with_text_check
from approver_gui.signing.checks import stop
from approver_gui.text import Sentence, grouped, say

MAX_PSBT_FILE_BYTES = 8 * 1024 * 1024
MAX_ETHEREUM_BYTES = 64 * 1024  # of the transaction or the JSON, after decoding
_MAX_ETHEREUM_FILE_BYTES = 8 * MAX_ETHEREUM_BYTES  # allows for hex, UTF-16 and line breaks
_ASCII_BLANKS = b" \t\n\r\v\f"
_OTHER_BLANKS = re.compile(rf"[\s{ODD_BLANKS}]+")
_QUOTES = f"\"'{CURLY_QUOTES}"
_PSBT_IN_BASE64 = "cHNidP"
_FIRST_V = 27  # added to the recovery ID in a signature of typed data


@dataclass(frozen=True, slots=True)
class SignedTransaction:
    """The signed transaction file, which the user takes back to the wallet."""

    data: bytes = field(repr=False)
    kind: Sentence
    ending: str  # the usual end of its file name


def read_transaction(
    untrusted: bytes, public_key: bytes, network: str, names: AssetNames | None = None
) -> TransactionReview:
    """Compute the digests of a transaction file, and describe and check its effects.

    Raises TransactionError if the file is malformed or the key cannot sign it.
    """
    return _read(bytes(untrusted), public_key, network, names)


@lru_cache(maxsize=4)  # An open token is checked again and again, with the same file.
def _read(
    untrusted: bytes, public_key: bytes, name: str, names: AssetNames | None
) -> TransactionReview:
    network = parse_network(name)
    if names and isinstance(network, EthereumNetwork):
        network = replace(network, names=names)
    if isinstance(network, BitcoinNetwork):
        unsigned, _encode, rpc_fields = _parse_bitcoin(untrusted)
        review = bitcoin.review_psbt(unsigned, public_key, network, rpc_fields)
    else:
        review = _review_ethereum(untrusted, public_key, network)
    text = None if untrusted.startswith(psbt.MAGIC) else decode_text(untrusted)
    preview = replace(review.preview, size=len(untrusted), raw=untrusted, raw_text=text)
    return replace(review, preview=preview)


def _review_ethereum(
    untrusted: bytes, public_key: bytes, network: EthereumNetwork
) -> TransactionReview:
    content = _parse_ethereum(untrusted, network)
    if isinstance(content, EthereumTransaction):
        return ethereum.review_transaction(content, public_key, network)
    data, findings = (
        (content.typed_data, content.findings)
        if isinstance(content, SafeExport)
        else (content, ())
    )
    review = ethereum.review_typed_data(data, public_key, network)
    return replace(
        review, findings=(*review.findings, *findings), preview=with_text_check(review.preview)
    )


def preview_transaction(untrusted: bytes, public_key: str, network: str) -> PayloadPreview:
    """Preview a transaction for the public key and network that a sheet states.

    This succeeds for any input. A file that cannot be read as a transaction is shown like any
    other payload.
    """
    try:
        return read_transaction(untrusted, parse_public_key(public_key), network).preview
    except TransactionError:
        summary = say("Sign a transaction that cannot be verified")
        return replace(build_preview(untrusted), summary=summary)


def finish_transaction(
    untrusted: bytes, public_key: bytes, network: str, signatures: Sequence[bytes]
) -> SignedTransaction:
    """Verify the cluster's signatures, one for each digest, and add them to the transaction.

    A PSBT keeps its encoding, without any JSON around it, and is not finalised. Ethereum
    results are written in hex.
    Raises TransactionError if a signature is missing or does not verify.
    """
    digests = read_transaction(untrusted, public_key, network).digests
    if len(signatures) != len(digests):
        message = say(
            "The transaction needs {needed} signatures, but the number provided is {count}."
        )
        raise TransactionError(
            stop("X1", message, needed=len(digests), count=len(signatures)),
            say("Use the transaction file and the receipts of the same ceremony."),
        )
    pairs = zip(digests, signatures, strict=True)
    verified = [normalise(public_key, digest, raw) for digest, raw in pairs]
    if isinstance(chain := parse_network(network), BitcoinNetwork):
        unsigned, encode, _rpc_fields = _parse_bitcoin(untrusted)
        data = encode(add_signatures(unsigned, public_key, verified).encode())
        return SignedTransaction(data, say("Signed PSBT"), ".signed.psbt")
    content = _parse_ethereum(untrusted, chain)
    (signature,) = verified
    if isinstance(content, EthereumTransaction):
        data = b"0x" + _hex_line(content.signed(signature))
        return SignedTransaction(data, say("Signed transaction"), ".signed.txt")
    v = bytes([_FIRST_V + signature.recovery_id])
    data = b"0x" + _hex_line(signature.r.to_bytes(32) + signature.s.to_bytes(32) + v)
    return SignedTransaction(data, say("Signature of the typed data"), ".signature.txt")


TEST_BEFORE_FUNDING = say(
    "Before you fund this key, receive and spend a small amount with it (for Bitcoin, from two"
    " inputs). A cluster may refuse to sign digests with it, or allow only one token at a time."
)


def key_addresses(public_key: bytes, name: str) -> dict[str, str]:
    """Return a key's addresses on a network by address type, the recommended type first."""
    network = parse_network(name)
    if isinstance(network, EthereumNetwork):
        return {"account": key_address(public_key)}
    return {
        form.replace("_", "-"): script_address(script, network) or ""
        for form, script in key_scripts(public_key)._asdict().items()
    }


def require_size(size: int, network: str) -> None:
    """Raise TransactionError if a file is too large to be a transaction on this network."""
    is_bitcoin = isinstance(parse_network(network), BitcoinNetwork)
    if is_bitcoin and size > MAX_PSBT_FILE_BYTES:
        raise _too_large(MAX_PSBT_FILE_BYTES)
    if not is_bitcoin and size > _MAX_ETHEREUM_FILE_BYTES:
        raise _too_large(MAX_ETHEREUM_BYTES)


# --- Encodings ---


def _parse_bitcoin(untrusted: bytes) -> tuple[psbt.Psbt, Callable[[bytes], bytes], RpcFields]:
    """Parse a PSBT in binary, base64 or hex, or in a JSON response of Bitcoin Core.

    Returns the PSBT, a function that encodes the signed result in the same way, and the
    response's other fields.
    """
    require_size(len(untrusted), "bitcoin")
    if untrusted.startswith(psbt.MAGIC):
        return psbt.parse_psbt(untrusted), bytes, ()
    text = _compact(_text(untrusted))
    fields: RpcFields = ()
    if text.startswith("{"):
        encoded, fields = parse_response(untrusted)
        text = _compact(encoded)
    if text.startswith(_PSBT_IN_BASE64):
        try:
            data = base64.b64decode(text + "=" * (-len(text) % 4), validate=True)
        except (binascii.Error, ValueError) as error:
            raise malformed(say("The base64 text of the PSBT is damaged.")) from error
        return psbt.parse_psbt(data), lambda signed: base64.b64encode(signed) + b"\n", fields
    if (data := _from_hex(text)).startswith(psbt.MAGIC):
        return psbt.parse_psbt(data), _hex_line, fields
    message = say("The file is not a PSBT in binary, base64 or hex.")
    hint = say("Export the transaction as a PSBT, or choose the network that the file is for.")
    raise TransactionError(stop("X2", message), hint)


def _parse_ethereum(
    untrusted: bytes, network: EthereumNetwork
) -> EthereumTransaction | TypedData | SafeExport:
    require_size(len(untrusted), "eip155:1")
    text = "" if untrusted.startswith(psbt.MAGIC) else _text(untrusted)
    compact = _compact(text)
    is_json = compact.startswith(("{", "["))
    data = text.encode() if is_json else _from_hex(compact)
    document = parse_document(data) if is_json else None
    # The service adds long unsigned fields, so only the call data counts towards the limit.
    if export := read_safe_export(document, network):
        if len(str(export.typed_data.values["message.data"])) > MAX_ETHEREUM_BYTES:
            raise _too_large(MAX_ETHEREUM_BYTES)
        return export
    if len(data) > MAX_ETHEREUM_BYTES:
        raise _too_large(MAX_ETHEREUM_BYTES)
    if is_json:
        return hash_typed_data(document)
    if data and not data.startswith(psbt.MAGIC):
        return parse_transaction(data)
    refuse_safe_table(text)
    message = say("The file is neither an Ethereum transaction in hex nor typed data in JSON.")
    raise TransactionError(
        stop("X2", message),
        say("Export the unsigned transaction, or choose the network that the file is for."),
    )


def _text(untrusted: bytes) -> str:
    try:
        return decode_text(untrusted)
    except ParseError as error:
        raise malformed(
            say("The transaction cannot be read: {why}."), why=error.what
        ) from error


def _compact(text: str) -> str:
    """Remove whitespace, and the quotes around a value that was copied from JSON or code."""
    text = text.encode().translate(None, _ASCII_BLANKS).decode()  # much faster than a pattern
    if not text.isascii():
        text = _OTHER_BLANKS.sub("", text)
    return text[1:-1] if len(text) > 1 and text[0] in _QUOTES and text[-1] in _QUOTES else text


def _from_hex(text: str) -> bytes:
    """Decode hex digits with an optional ``0x``. Returns empty bytes for other text."""
    with suppress(ValueError):
        return bytes.fromhex(text[2:] if text[:2].lower() == "0x" else text)
    return b""


def _hex_line(data: bytes) -> bytes:
    return f"{data.hex()}\n".encode()


def _too_large(limit: int) -> TransactionError:
    message = say("The transaction is larger than the limit of {limit} KiB.")
    return malformed(message, limit=grouped(limit // 1024))
