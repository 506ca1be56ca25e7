# SPDX-License-Identifier: Apache-2.0
"""A coordinator whose records can be exported, and readers for the export."""

import csv
from io import StringIO
from pathlib import Path

from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.reviews.requests import ReviewRequests
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.flows.user_files import file_sha256
from approver_gui.keys.team.roster import dump
from approver_gui.keys.team.signers import signature_of
from approver_gui.settings import AppFolders
from approver_gui.tokens.voters import Policy
from tests.flows.ceremony.review_harness import ReviewHarness
from tests.flows.cluster_harness import a_roster, ecdsa
from tests.hsm.approvers import approved_sheet, key_of

YEAR_OPTIONS = ("--from", "2026-01-01", "--to", "2026-12-31")


def payment_csv(amount: int) -> bytes:
    """Return a file that pays one invoice. Each amount has its own invoice number."""
    row = f"Ada,DE89370400440532013000,{amount}.50,EUR,Invoice {7000 + amount}"
    return f"name,iban,amount,currency,reference\n{row}\n".encode()


class StoringCoordinator(ReviewHarness):
    """A coordinator that keeps its records in a home, as the program does."""

    def __init__(self, home: Path, *, has_roster: bool = True) -> None:
        super().__init__(home)
        self.places = AppFolders.under(home)
        self.places.data.mkdir(parents=True)
        if has_roster:
            self.places.roster_file.write_bytes(dump(a_roster()))
        recognition = ClusterRecognition(self.places, self.clock)
        recognition.approach(Local())
        self.journal, self.roster_store = recognition.journal, recognition.roster_file
        self.reviews = ReviewRequests(self.store, self.journal, self.clock)
        store = SignatureStore(self.places.signatures_folder)
        services = self._connect, self.journal, self.clock, self.roster_store, recognition
        self.flow = CoordinatorFlow(CeremonySession(*services, signature_store=store))
        self.log_in()

    def payment(self, amount: int, name: str = "pay.csv"):
        return self.a_signing(ecdsa(payment_csv(amount), name))

    def sign(self, amount: int, *names: str, meanwhile=lambda: None) -> str:
        self.clock.move(seconds=1)
        ceremony = self.approve(self.request(self.payment(amount)), *names)
        self.flow.add(ceremony.id, [("sheet.json", approved_sheet(ceremony.sheet, *names))])
        meanwhile()
        self.execute(ceremony)
        return ceremony.id

    def change_policy(self, policy: Policy, *names: str) -> None:
        changing = PolicyEditor(self.roster_store, self.journal, self.clock)
        token = changing.draft(WantedPolicy(policy, "user1"))
        changing.put_into_force(
            token.signed(*(signature_of(key_of(n), token) for n in names)), decide((), "", None)
        )
        self.flow.reload_roster()


def index_rows(folder: Path) -> list[dict[str, str]]:
    return [*csv.DictReader(StringIO((folder / "index.csv").read_text("utf-8-sig")))]


def operation_rows(folder: Path) -> list[dict[str, str]]:
    """Return the rows of ceremonies and requests, without the changes of policy."""
    return [row for row in index_rows(folder) if row["outcome"] != "policy changed"]


def row_warnings(ended) -> list[str]:
    """Return the warnings of a command's JSON output, except those about gaps."""
    gaps = [gap["words"] for gap in ended.json["coverage"]["gaps"]]
    return [warning for warning in ended.json["warnings"] if warning not in gaps]


def update_checksums(folder: Path) -> None:
    """Rewrite SHA256SUMS, so that it matches an export that a test has changed."""
    files = (path for path in folder.rglob("*.*") if path.is_file())
    (folder / "SHA256SUMS").write_text(
        "".join(f"{file_sha256(it)}  {it.relative_to(folder).as_posix()}\n" for it in files)
    )
