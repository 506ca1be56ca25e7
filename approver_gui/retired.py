# SPDX-License-Identifier: Apache-2.0
"""Compatibility code for earlier versions' public names, unused by Approver GUI.

It is only reached through the old names. Retired window code is in ``ui/retired.py``, and
retired command-line parsers are in ``headless/old_parsers.py``.
"""

import gc
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from itertools import pairwise
from pathlib import Path
from typing import Annotated, Any, NoReturn, ParamSpec, TypeVar, cast

from cryptography import x509

from approver_gui.cluster.certificates import ClusterCertificates, field_name
from approver_gui.cluster.port import CertificateRole, NewCluster
from approver_gui.codes.pictures import ImageScanner
from approver_gui.coins.typed_data import TypedData, hash_typed_data, parse_document
from approver_gui.errors import (
    ApproverError,
    BadSignatureError,
    HsmRefusedError,
    TokenFileError,
)
from approver_gui.flows.approving.record import (
    AcceptedRequest,
    OperationRecords,
    PendingApproval,
    records_of,
)
from approver_gui.flows.approving.request_list import ListedRequest, NextStep, latest_scans
from approver_gui.flows.approving.signer import MissingKey
from approver_gui.flows.approving.token_queue import (
    FileOutcome,
    with_batch_folders,
    with_folders,
)
from approver_gui.flows.ceremony.ceremony import Ceremony, CoordinateState
from approver_gui.flows.ceremony.consequences import consequences, warnings_of
from approver_gui.flows.ceremony.coordinator import CoordinateFlow
from approver_gui.flows.ceremony.final_check import FinalReader
from approver_gui.flows.ceremony.operations import DeleteUserOperation
from approver_gui.flows.ceremony.payload import of_data
from approver_gui.flows.ceremony.rejection_store import RejectionStore
from approver_gui.flows.ceremony.sheets import pack_tokens
from approver_gui.flows.cluster.cluster_state import (
    CanAsk,
    ClusterState,
    registered_users,
    users_with_key,
)
from approver_gui.flows.cluster.known_keys import KnownKeys
from approver_gui.flows.evidence.history import (
    CeremonyIndex,
    History,
    JournalledCeremony,
    PastOperation,
)
from approver_gui.flows.setup.by_hand import (
    AwsLocation,
    Instruction,
    aws_line,
    cannot_build,
    change_line,
    checked_id,
    describe_line,
    query_args,
)
from approver_gui.flows.setup.facts import Facts
from approver_gui.flows.setup.registration import OpenCeremony
from approver_gui.flows.setup.steps import STEP_TABLE, SetupStep, views
from approver_gui.hsm import requests
from approver_gui.hsm.answers import Key, Timeouts
from approver_gui.hsm.audit_log import AuditEvent, LogSummary, LogWatch
from approver_gui.hsm.embedded import quorum_rules
from approver_gui.hsm.embedded.rules import carry_out
from approver_gui.hsm.embedded.state import (
    ClusterData,
    CommandResult,
    Environment,
    Log,
    Session,
    StoredKey,
    WorkingCopy,
)
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.types import Role, Service
from approver_gui.incoming import records
from approver_gui.incoming.file_types import SEQUENCE, element, whole_elements
from approver_gui.incoming.json_text import strict_json
from approver_gui.journal import Entry, Journal
from approver_gui.journal.acts import Act
from approver_gui.journal.verifier import FullJournalCheck, copy, examine
from approver_gui.keys.certifying import NOT_UNDERSTOOD, parse_chain, was_issued_by
from approver_gui.keys.roster import Roster, RosterUser
from approver_gui.keys.store import KeyInfo
from approver_gui.payloads.certificates.x509 import certificate
from approver_gui.payloads.generic import csv_tables, json_documents
from approver_gui.payloads.generic.xml_documents import read_xml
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
    MAX_DRAWN_BYTES,
    Payee,
    PayloadPreview,
    PreviewSection,
    UnreadablePayloadError,
    Value,
)
from approver_gui.payloads.tree import FieldRecord
from approver_gui.pki.ca_folder import certificates_in, find_root, purpose_names
from approver_gui.pki.record import is_from
from approver_gui.settings import Settings
from approver_gui.signing import checks, token_file
from approver_gui.signing.approval import Decision, signed_file
from approver_gui.signing.checks import Finding, FindOwnKey, Verdict
from approver_gui.signing.rsa_key import APPROVER
from approver_gui.signing.token_file import (
    ASK_AGAIN,
    ClusterToken,
    LoginToken,
    RegistrationToken,
)
from approver_gui.text import Sentence, grouped_hex, say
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


read_appearance = _reading("appearance")
read_language = _reading("language")
read_command_timeout_s = _reading("command_timeout_s")
read_connection = _reading("connection")
read_setup_target = _reading("setup_target")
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

load_lightly = gc.disable
keep_what_stays = gc.enable

# From the flows

MAX_DATA_BYTES = 256 * 1024 * 1024
MAX_FILE_BYTES = 1024 * 1024
MOST_FILES = 1_000
HSM_CREATED = Act.HSM_CREATED.value
HSM_DELETED = Act.HSM_DELETED.value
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


name_of = _value_at(sheet.SheetName)
moment_of = _value_at(sheet.SheetMoment)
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
    root = FieldRecord()
    order = FieldRecord(_ORDER_PATH)
    block = FieldRecord("PmtInf")
    payment = FieldRecord(PAYMENT_ELEMENT)
    root.children.append(order)
    payment_ends = set(ends)
    block_ends = set(blocks or (len(rows),))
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
        self.heading = heading
        self.rows = rows
        self.totals = totals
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
    known = comparing._payees_of(kept)  # noqa: SLF001 -- only retired code needs it
    name_hashes = comparing._name_hashes  # noqa: SLF001 -- only retired code needs it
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


# From cluster.certificates


def certificates_of(
    parts: Mapping[CertificateRole, bytes],
    aws_root: bytes | None,
    manufacturer_root: bytes | None,
) -> ClusterCertificates:
    """Combine the certificates from a control plane with the two root certificates."""
    named: dict[str, Any] = {field_name(part): pem for part, pem in parts.items()}
    return ClusterCertificates(aws_root=aws_root, manufacturer_root=manufacturer_root, **named)


# From codes.pictures


def read_picture(untrusted: bytes) -> tuple[str, ...]:
    """Return the texts of the QR codes in a single image. See ``ImageScanner.scan``."""
    with ImageScanner() as scanner:
        return scanner.scan(untrusted)


# From coins.typed_data


def parse_typed_data(untrusted: bytes) -> TypedData:
    """Parse typed data and compute its digest. Raises TransactionError."""
    return hash_typed_data(parse_document(untrusted))


# From flows.approving.retired_list


def files_on(drives: Iterable[Path], received: Path) -> tuple[Path, ...]:
    """Return the tokens and requests on some drives and in the latest QR code scans."""
    paths: list[Path] = []
    for folder in (*with_batch_folders(tuple(drives)), *latest_scans(received)):
        with suppress(ApproverError):  # the user did not choose this folder
            paths += with_folders((folder,), registrations=True) if folder.is_dir() else ()
    return tuple(paths)


def merged(
    queued: Sequence[ListedRequest],
    found: Sequence[ListedRequest],
    awaiting: Sequence[AcceptedRequest],
    now: datetime,
) -> tuple[ListedRequest, ...]:
    """Combine the queue, the files found elsewhere and the accepted requests into one list.

    Each token appears once. An accepted request is replaced by its token when that arrives.
    """
    rows = [row.at(now) for row in queued]
    known = {"", *(row.digest for row in rows)}
    for row in found:
        if known.isdisjoint((row.digest, *row.other_digests)):
            known.add(row.digest)
            rows.append(row.at(now))
    arrived = {row.content for row in rows if row.is_open and not row.is_request}
    for review in awaiting:
        if now < review.until and review.content not in arrived:
            name = review.payload_name or review.summary
            waiting = ListedRequest(
                None, name, step=NextStep.TOKEN, expires=review.until, acceptance=review
            )
            rows = [row for row in rows if row.digest != review.request or row.is_open]
            rows.append(waiting)
    return tuple(rows)


# From flows.approving.signer


LACK_WORDS = {lack: lack.value for lack in MissingKey}


# From flows.approving.token_queue


MAX_BATCH_FOLDERS = 3  # the number of folders that version 0.2.0 reads


OUTCOME_WORDS = {outcome: outcome.value for outcome in FileOutcome}


# From flows.ceremony.checks


def approvers_of_key(key: Key, survey: ClusterState, without: str) -> frozenset[str]:
    """Return the lower-case names of a key's approvers, excluding one user."""
    return (registered_users(survey.users) & users_with_key(key)) - {without.lower()}


# From flows.ceremony.payload


of_digest = partial(of_data, is_digest=True)


# From flows.ceremony.sheets


def token_parcel(ceremonies: Sequence[Ceremony], *, with_payloads: bool) -> bytes:
    """Pack the tokens of these ceremonies into a parcel for QR codes.

    See ``pack_tokens``.
    """
    return pack_tokens(ceremonies, with_payloads=with_payloads).parcel


# From flows.cluster.cluster_state


def timeouts_of(ask: CanAsk) -> Timeouts | None:
    """Return the token lifetimes, or None if the cluster does not report them.

    Approver GUI never calls this: the current cloudhsm-cli does not support the command and
    may end the session.
    """
    try:
        return ask(requests.ListTimeouts())
    except HsmRefusedError:
        return None


# From flows.evidence.history


def ceremonies_in_journal(entries: Iterable[Entry]) -> tuple[JournalledCeremony, ...]:
    """Return the ceremonies in journal entries from earlier runs, oldest first."""
    memory = CeremonyIndex()
    for entry in entries:
        memory.take(entry)
    return memory.ceremonies


def history(
    state: CoordinateState, entries: Sequence[Entry], begun_at: int
) -> tuple[PastOperation, ...]:
    """Return all past operations, newest first.

    ``begun_at`` is the number of entries that the journal had when this run started.
    """
    past = History()
    for part in (entries[:begun_at], entries[begun_at:]):
        for entry in part:
            past.memory.take(entry)
        past.tell(state)
    return past.tell(state)


# From flows.people.roster


def loss_consequences(
    member: RosterUser,
    survey: ClusterState,
    known_keys: KnownKeys | None = None,
    roster: Roster | None = None,
) -> tuple[Sentence, ...]:
    """Return the consequences of losing a user, worst first."""
    role = Role.ADMIN if member.role == Role.ADMIN else Role.CRYPTO_USER
    deletion = DeleteUserOperation(member.username, role)
    found = consequences([deletion], survey, known_keys or KnownKeys(), roster or Roster())
    return (
        *warnings_of(found),
        *dict.fromkeys(it.words for it in found if it.verdict is Verdict.GOOD),
    )


# From flows.setup.by_hand


def create_cluster(where: AwsLocation, wish: NewCluster) -> Instruction:
    """Return the manual instruction for creating a cluster.

    Raises RefusedError if a value cannot be used in a command line.
    """
    if not wish.subnets:
        raise cannot_build(say("A cluster needs one subnet in each of its zones."))
    if why := wish.problem_at_aws():
        raise cannot_build(why)
    args = ("--hsm-type", wish.hsm_type, "--mode", wish.mode, "--subnet-ids", *wish.subnets)
    return Instruction(
        say("Create a cluster"),
        (change_line(where, "create-cluster", *args, *query_args("Cluster.ClusterId")),),
        say(
            "The command prints the cluster ID. A cluster without HSMs costs nothing. If the"
            " command fails with a network error, check the list of clusters before you run it"
            " again."
        ),
    )


def list_clusters(where: AwsLocation) -> Instruction:
    query = query_args("Clusters[].[ClusterId,State,CreateTimestamp]")
    return Instruction(
        say("List the clusters"),
        (aws_line(where, "describe-clusters", *query),),
        say(
            "The command prints the ID, state and creation time of each cluster, one per line."
        ),
    )


def delete_hsm(where: AwsLocation, cluster_id: str, hsm_id: str) -> Instruction:
    args = ("--cluster-id", checked_id(cluster_id), "--hsm-id", checked_id(hsm_id))
    return Instruction(
        say("Delete an HSM"),
        (change_line(where, "delete-hsm", *args),),
        say(
            "Check the cluster's state until the HSM has been deleted. You are charged for it"
            " until then."
        ),
    )


def delete_cluster(where: AwsLocation, cluster_id: str) -> Instruction:
    backups = "Backups[].[BackupId,BackupState,CreateTimestamp]"
    return Instruction(
        say("Delete the cluster"),
        (
            change_line(where, "delete-cluster", "--cluster-id", checked_id(cluster_id)),
            describe_line(where, cluster_id, backups, "describe-backups"),
        ),
        say(
            "This cannot be undone. Delete all HSMs first. The second command lists the"
            " backups, which are kept."
        ),
    )


# From flows.setup.config


@dataclass(frozen=True, slots=True)
class RoleOfUser:
    """A row of the permissions table: an operation and the roles allowed to run it."""

    name: Sentence
    admin: bool
    crypto_user: bool
    appliance_user: bool = False
    anybody: bool = False  # not logged in


ROLES_TABLE = (
    RoleOfUser(say("View basic cluster information"), True, True, True, True),
    RoleOfUser(say("Change your own password"), True, True, True),
    RoleOfUser(say("Change another user's password"), True, False),
    RoleOfUser(say("Add and remove users"), True, False),
    RoleOfUser(say("Check whether the HSMs are consistent"), True, True, True),
    RoleOfUser(say("Read and write masked objects"), True, True, True),
    RoleOfUser(say("Generate, share and delete keys"), False, True),
    RoleOfUser(say("Encrypt and decrypt"), False, True),
    RoleOfUser(say("Sign and verify"), False, True),
    RoleOfUser(say("Compute digests and HMACs"), False, True),
)
"""Permissions by role. Source: AWS CloudHSM User Guide, "HSM user permissions table"."""


# From flows.setup.steps


def next_step(facts: Facts) -> SetupStep | None:
    return next((step_view.step for step_view in views(facts) if not step_view.is_behind), None)


TITLES = {step: title for step, (title, _judge) in STEP_TABLE.items()}


# From hsm.audit_log


def examine_audit_log(events: Iterable[AuditEvent]) -> LogSummary:
    watch = LogWatch()
    for event in events:
        watch.look(event)
    return watch.summary()


# From hsm.embedded.rules


def old_rule(*given: Any, **named: Any) -> CommandResult:  # noqa: ANN401
    """Execute a request, accepting the parameter names of earlier versions.

    In those versions, the names of unused parameters started with an underscore, so underscores
    are stripped from the keyword names.
    """
    return carry_out(*given, **{name.strip("_"): value for name, value in named.items()})


def old_check(
    state: ClusterData,
    session: Session,
    approval: bytes | None,
    service: Service,
    world: Environment,
    *,
    key: StoredKey | None = None,
) -> tuple[str | None, Log]:
    cluster = WorkingCopy(state, session, world)
    digest = quorum_rules.require_approval(cluster, approval, service, key)
    return digest, tuple(cluster.log)


def old_approve(state: ClusterData, *given: Any, **named: Any) -> tuple[ClusterData, Log]:  # noqa: ANN401
    digest, log = old_check(state, *given, **named)
    return quorum_rules.without_token(state, digest), log


# From hsm.refusals


MEANINGS = tuple(Refusal)[:-1]
"""All refusal reasons except ``UNKNOWN``."""


# From journal.verifier


def export_journal(path: Path, out: Path) -> FullJournalCheck:
    """Copy a journal as :func:`copy` does, and return the result of verifying it."""
    copy(path, out)
    return examine(out)


# From keys.certifying


def is_certificate(pem: bytes) -> bool:
    """Return whether an untrusted PEM file contains a certificate or a chain."""
    return bool(parse_chain(pem, len(pem)))


def is_issued_by(pem: bytes, ca_pem: bytes) -> bool:
    """Return whether an untrusted PEM chain leads up to the first certificate of ``ca_pem``."""
    chain = parse_chain(pem, len(pem))
    ca_chain = parse_chain(ca_pem, len(ca_pem))
    if not chain or not ca_chain:
        return False
    with suppress(ValueError, *NOT_UNDERSTOOD):  # ValueError: the issuer's name differs
        for issued, issuer in pairwise((*chain, ca_chain[0])):
            if issued.issuer == ca_chain[0].subject:
                return was_issued_by(issued, ca_chain[0])
            if not was_issued_by(issued, issuer):
                break
    return False


# From keys.passphrase


LABEL = say("The label")


# From keys.sealed


KEY_FILE_FORMAT = APPROVER.format


# From payloads.certificates.x509


MAX_X509_BYTES = MAX_DRAWN_BYTES


# From payloads.generic.xml_documents


def xml_tree(text: str) -> PayloadPreview | None:
    """Preview an XML document. Return None if the text is not XML that can be read."""
    try:
        return read_xml(text)
    except UnreadablePayloadError:
        return None


# From payloads.preview


MAX_LINES = 2_000
"""The maximum number of rows or lines per section in a view that cannot scroll."""


# From payloads.software.firmware_images


Node = Mapping[str, bytes]
"""A device tree node's properties."""


# From pki.ca_folder


def purposes_by_serial(folder: Path) -> dict[int, tuple[str, ...]]:
    """Return the Extended Key Usages of each certificate that a folder's root has issued.

    Serial numbers are unique only for one issuer, so other certificates are left out.
    """
    root = find_root(folder)
    return {
        certificate.serial_number: purpose_names(certificate)
        for _path, certificate in certificates_in(folder)
        if root and is_from(certificate, root.certificate)
    }


# From flows.setup.people_tokens


DRILL_ADVICE = say(
    "{user} opens the token on their own computer, checks the words and approves it. It is a"
    " real token, so it warns that it could allow anything and does not mention a test. Nobody"
    " else may approve it: one approval is below the quorum, and the token is cancelled after"
    " the test."
)


class PersonalDrill(OpenCeremony):
    """A drill that waits for one user only."""

    def __init__(self, flow: CoordinateFlow, ident: str, username: str) -> None:
        super().__init__(flow, ident, flow.journal)
        self._username = username

    @property
    def missing(self) -> int:
        return int(all(vote.voter.name != self._username for vote in self.ceremony.tally.votes))

    def finish(self) -> Sentence:
        try:
            self.flow.finish_drill(self._ceremony_id)
        finally:
            self.flow.close()
        return say("The approval key of {user} works.").put(user=self._username)


# From settings


MAX_TARGET_CHARACTERS = 4_096


DEFAULTS = Settings()


# From tokens.findings


def short_digest(digest: bytes) -> str:
    """Return a digest's first 4 bytes in hex, enough to identify it on screen."""
    return grouped_hex(digest[:4])
