# SPDX-License-Identifier: Apache-2.0
"""Compatibility code for earlier versions' public names, unused by Approver GUI.

It is only reached through the old names. Retired window code is in ``ui/retired.py``, and
retired command-line parsers are in ``headless/old_parsers.py``.
"""

import gc
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Annotated, Any, NoReturn, ParamSpec, TypeVar, cast

from cryptography import x509

from approver_gui.errors import BadSignatureError, TokenFileError
from approver_gui.flows.approving.record import (
    AcceptedRequest,
    OperationRecords,
    PendingApproval,
    records_of,
)
from approver_gui.flows.ceremony.final_check import FinalReader
from approver_gui.flows.ceremony.rejection_store import RejectionStore
from approver_gui.incoming import records
from approver_gui.incoming.file_types import SEQUENCE, element, whole_elements
from approver_gui.incoming.json_text import strict_json
from approver_gui.journal import Entry, Journal
from approver_gui.journal.acts import Act
from approver_gui.keys.roster import Roster
from approver_gui.keys.store import KeyInfo
from approver_gui.payloads.certificates.x509 import certificate
from approver_gui.payloads.generic import csv_tables, json_documents
from approver_gui.payloads.history import comparing
from approver_gui.payloads.payments import iso20022
from approver_gui.payloads.payments.payment_columns import Row, find_columns
from approver_gui.payloads.payments.payment_lists import (
    Context,
    EntryTable,
    ListReading,
    distinct_payees,
)
from approver_gui.payloads.preview import (
    Payee,
    PayloadPreview,
    PreviewSection,
    UnreadablePayloadError,
    Value,
)
from approver_gui.payloads.tree import FieldRecord
from approver_gui.settings import Settings
from approver_gui.signing import checks, token_file
from approver_gui.signing.approval import Decision, signed_file
from approver_gui.signing.checks import Finding, FindOwnKey, Verdict
from approver_gui.signing.token_file import (
    ASK_AGAIN,
    ClusterToken,
    LoginToken,
    RegistrationToken,
)
from approver_gui.text import Sentence
from approver_gui.tokens import operation_file, sheet

S = TypeVar("S")
Given = ParamSpec("Given")
"""Formerly in ``flows.setup.flow``."""

# From settings.fields. Each returns the value, or raises ValueError, TypeError or KeyError.

MAX_PATH_CHARACTERS = 4_096


def _reading(field: str) -> Callable[[object], Any]:
    def read(value: object) -> Any:  # noqa: ANN401
        return getattr(Settings().changed(**{field: value}), field)

    return read


read_appearance, read_language = _reading("appearance"), _reading("language")
read_command_timeout_s = _reading("command_timeout_s")
read_connection, read_setup_target = _reading("connection"), _reading("setup_target")
read_cost_reminder_h = _reading("cost_reminder_h")
read_hsm_hour_price = _reading("hsm_hour_price")
read_idle_lock_s = _reading("idle_lock_s")
read_price_currency = _reading("price_currency")
read_price_noted_on = _reading("price_noted_on")


def a_list(value: object) -> list[object]:
    if not isinstance(value, list):
        raise TypeError(value)
    return cast("list[object]", value)


def a_text(value: object, limit: int) -> str:
    """Return a non-empty string of at most ``limit`` characters, or raise ValueError."""
    if not isinstance(value, str) or not 0 < len(value) <= limit:
        raise ValueError(value)
    return value


# From loading

load_lightly, keep_what_stays = gc.disable, gc.enable

# From the flows

MAX_DATA_BYTES = 256 * 1024 * 1024
MAX_FILE_BYTES, MOST_FILES = 1024 * 1024, 1_000
HSM_CREATED, HSM_DELETED = Act.HSM_CREATED.value, Act.HSM_DELETED.value
CLUSTER_DELETED = Act.CLUSTER_DELETED.value
RSA_BITS = (2048, 3072, 4096)
EC = "ec"


def steps_of(session: S, *_parts: object) -> S:
    """Return the session unchanged.

    The steps of a ceremony, which this function used to return, are now part of the session.
    """
    return session


# From tokens, now replaced by ``signing``

MAX_GROWTH = 10
Fields = Mapping[str, object]


class Note(Finding):
    """An informational finding. Use ``signing.checks.note`` instead."""

    def __init__(self, check_id: str, verdict: Verdict, words: Sentence) -> None:
        super().__init__(check_id, verdict, words, is_note=True)


def holds_ours(token: ClusterToken, decision: Decision, card: KeyInfo) -> bool:
    """Return whether a token contains valid signatures made with the approver's key."""
    try:
        signed_file(token, decision, card.public)
    except BadSignatureError:
        return False
    return True


def registration(token: RegistrationToken) -> tuple[Finding, ...]:
    return tuple(checks.registration(token))


def signed_before(
    token: RegistrationToken | LoginToken, whose: FindOwnKey
) -> tuple[Finding, ...]:
    return tuple(checks.signed_before(token, whose))


def refuse(
    field: str, what: Sentence, cause: Exception | None = None, hint: Sentence = ASK_AGAIN
) -> NoReturn:
    """Raise a TokenFileError with a custom hint."""
    try:
        token_file.refuse(field, what, cause)
    except TokenFileError as error:
        raise TokenFileError(error.title, error.detail, hint) from cause


# From tokens.sheet_fields and sheet_codec. Invalid values raise the error for an invalid sheet.


def _value_of(kind: object, value: object, where: str) -> Any:  # noqa: ANN401
    try:
        return records.read(cast("type[object]", kind), value)
    except records.RecordError as error:
        operation_file.refuse(where, error.what, error)


def json_of(untrusted: bytes, *, is_envelope: bool = False) -> object:
    with operation_file.refusing():
        return strict_json(untrusted, {"payload", "sig"}, may_be_mail=is_envelope)


def fields_of(item: object, names: tuple[str, ...], where: str) -> records.Fields:
    result: records.Fields = _value_of(records.Fields, item, where)
    with operation_file.refusing(where):
        records.require_fields(result, set(names))
    return result


def text_of(value: object, where: str, limit: int = sheet.MAX_TEXT_CHARACTERS) -> str:
    text: str = _value_of(Annotated[sheet.SheetText, records.Text(limit)], value, where)
    return text


def matching(value: object, pattern: re.Pattern[str], where: str) -> str:
    form = records.Text(sheet.MAX_TEXT_CHARACTERS, pattern.pattern)
    text: str = _value_of(Annotated[str, form], value, where)
    return text


def number_of(value: object, where: str, most: int) -> int:
    number: int = _value_of(Annotated[int, sheet.number_form(0, most)], value, where)
    return number


def _value_at(kind: object) -> Callable[[object, str], Any]:
    return lambda value, where: _value_of(kind, value, where)


name_of, moment_of = _value_at(sheet.SheetName), _value_at(sheet.SheetMoment)
bytes_of = _value_at(sheet.SheetBytes)


def cluster_fields(cluster: sheet.SheetCluster) -> records.Fields:
    fields: records.Fields = records.plain(cluster)
    return fields


def cluster_of(item: object) -> sheet.SheetCluster:
    cluster: sheet.SheetCluster = _value_of(sheet.SheetCluster, item, "cluster")
    return cluster


# From payloads.payments

PAYMENT_ELEMENT = "CdtTrfTxInf"
_ORDER_PATH = "Document/CstmrCdtTrfInitn"
PAYMENT_BLOCK_PATH = f"{_ORDER_PATH}/PmtInf"
PAYMENT_PATH = f"{PAYMENT_BLOCK_PATH}/{PAYMENT_ELEMENT}"
PaymentRows = Sequence[tuple[str, str]]
PaymentFields = Mapping[str, str]


def payments_from_rows(
    rows: PaymentRows, ends: Sequence[int], blocks: Sequence[int] = ()
) -> PayloadPreview | None:
    """Preview a pain.001 order from rows that give each element's path and text.

    ``ends`` lists the row numbers at which payments end, and ``blocks`` lists the row numbers
    at which payment blocks end. Rows are numbered from 1.
    """
    root, order = FieldRecord(), FieldRecord(_ORDER_PATH)
    block, payment = FieldRecord("PmtInf"), FieldRecord(PAYMENT_ELEMENT)
    root.children.append(order)
    payment_ends, block_ends = set(ends), set(blocks or (len(rows),))
    for number, (path, text) in enumerate(rows, 1):
        owners = ((PAYMENT_PATH, payment), (PAYMENT_BLOCK_PATH, block), (_ORDER_PATH, order))
        prefix, owner = next((pair for pair in owners if path.startswith(pair[0])), ("", root))
        owner.add(path.removeprefix(f"{prefix}/"), text)
        if number in payment_ends:
            block.children.append(payment)
            payment = FieldRecord(PAYMENT_ELEMENT)
        if number in block_ends:
            order.children.append(block)
            block = FieldRecord("PmtInf")
    return iso20022.read_order(root, ())


# Names from payloads.text_formats. Its readers returned None for unreadable payloads.


def _read_or_none(
    read: Callable[[str], PayloadPreview | None], text: str
) -> PayloadPreview | None:
    with suppress(UnreadablePayloadError):
        return read(text)
    return None


def csv_table(text: str) -> PayloadPreview | None:
    return _read_or_none(csv_tables.read_csv, text)


def json_tree(text: str) -> PayloadPreview | None:
    return _read_or_none(json_documents.read_json, text)


def web_token(text: str) -> PayloadPreview | None:
    return _read_or_none(json_documents.read_jwt, text)


class RecordTable:
    """The rows of a table, with its headings and its row of totals."""

    def __init__(self, heading: Row, rows: Sequence[Row], totals: Row = ()) -> None:
        self.heading, self.rows, self.totals = heading, rows, totals
        cells = [[cell.strip() for cell in row] for row in rows]
        columns = find_columns(heading, cells)
        self._table = EntryTable(heading, columns, cells, str, [Context()] * len(rows))
        self.deciding: Sequence[int] = [*columns.leading]

    def column(self, at: int) -> Row:
        return [row[at] for row in self.rows]

    def payees(self) -> tuple[Payee, ...]:
        return distinct_payees(ListReading(self._table).payments)

    def section(self, title: Sentence) -> PreviewSection:
        others = (at for at in range(len(self.heading)) if at not in self.deciding)
        order = (*self.deciding, *others)
        rows = [*self.rows, *([self.totals] if self.totals else [])]
        return PreviewSection(
            title,
            columns=tuple(self.heading[at] for at in order),
            lines=tuple(tuple(row[at] for at in order) for row in rows),
            whole_columns=len(self.deciding),
        )


# From payloads.signed_data and payloads.x509


def first_element(data: bytes) -> tuple[int, bytes, bytes, bytes]:
    """Return the first DER element's tag, content and encoding, and the bytes after it."""
    for tag, content, whole in whole_elements(data):
        return tag, content, whole, data[len(whole) :]
    raise ValueError("no element")


def der_sequence(*parts: bytes) -> bytes:
    return element(SEQUENCE, b"".join(parts))


CertificateOrRequest = x509.Certificate | x509.CertificateSigningRequest
X509Object = CertificateOrRequest | x509.CertificateRevocationList
ExtensionT = TypeVar("ExtensionT", bound=x509.ExtensionType)


def _x509_preview(value: X509Object) -> PayloadPreview:
    if isinstance(value, x509.Certificate):
        preview = certificate(value.tbs_certificate_bytes)
    elif isinstance(value, x509.CertificateSigningRequest):
        preview = certificate(value.tbs_certrequest_bytes)
    else:
        preview = certificate(value.tbs_certlist_bytes)
    if preview is None:
        raise ValueError("not X.509 data")
    return preview


def _x509_rows(value: X509Object, title: str) -> Iterator[tuple[Value, Value]]:
    sections = (part for part in _x509_preview(value).parts if part.title.template == title)
    return (row for section in sections for row in section.rows)


def common_name(name: x509.Name) -> str:
    attributes = name.get_attributes_for_oid(x509.NameOID.COMMON_NAME)
    return ", ".join(str(attribute.value) for attribute in attributes) or name.rfc4514_string()


def names_of(found: CertificateOrRequest) -> str:
    return ", ".join(_x509_preview(found).traits.certificates[0].names)


def is_ca(found: CertificateOrRequest) -> bool:
    return _x509_preview(found).traits.certificates[0].is_ca


def facts_of(found: CertificateOrRequest) -> Iterator[tuple[str, str]]:
    return iter(_x509_preview(found).traits.facts)


def certificate_fields(found: CertificateOrRequest) -> Iterator[tuple[Value, Value]]:
    return _x509_rows(found, "Fields")


def extensions_of(found: X509Object) -> Iterator[tuple[Value, Value]]:
    return _x509_rows(found, "Extensions")


def revoked(found: x509.CertificateRevocationList, kind: Sentence) -> PayloadPreview:
    return replace(_x509_preview(found), kind=kind)


# --- Journal queries that the operation records replaced ---


def accepted_requests(journal: Journal, key_name: str = "") -> tuple[AcceptedRequest, ...]:
    """Return the accepted requests, oldest first, optionally only those of one key."""
    reviews = records_of(journal).acceptances()
    return tuple(review for review in reviews if key_name in ("", review.key_name))


def approvals_after(journal: Journal, review: AcceptedRequest) -> tuple[Entry, ...]:
    """Return the journal entries for tokens that were approved following a review."""
    return records_of(journal).of(review.content).approvals_for(review)


class PendingApprovals(OperationRecords):
    """Collects the approvals without a receipt from journal entries, given oldest first."""

    def result(self) -> tuple[PendingApproval, ...]:
        return self.pending()


def without(kept: comparing.StoredFacts, payees: Sequence[Payee]) -> comparing.StoredFacts:
    """Return an earlier payload's stored facts without the given payees.

    ``payees`` are those of a newly approved payload.
    """
    known = comparing._payees_of(kept)  # noqa: SLF001
    name_hashes = comparing._name_hashes  # noqa: SLF001
    paid = (
        {number for payee in payees for number in name_hashes(payee.name, kept.salt)}
        if known
        else ()
    )
    left = {name: numbers for name, numbers in known.items() if name not in paid}
    return replace(kept, payees=left) if len(left) < len(known) else kept


def record_rejections_in(
    store: RejectionStore, folders: Sequence[Path], roster: Roster
) -> None:
    """Record the rejections in these folders and in the folders inside them."""
    record_named_rejections(store, folders, (), roster)


def record_named_rejections(
    store: RejectionStore, watched: Iterable[Path], others: Iterable[Path], roster: Roster
) -> tuple[Path, ...]:
    """Record the rejections in some folders, and return the files that may be one."""
    return FinalReader(None, watched=watched, nearby=others).record(store, roster, ())
