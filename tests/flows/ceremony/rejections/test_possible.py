# SPDX-License-Identifier: Apache-2.0
"""Tests for files that may be a rejection, and for the reader that finds them."""

import os
from collections import Counter
from pathlib import Path

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.final_check import FinalReader
from approver_gui.flows.ceremony.model import Executed
from approver_gui.flows.ceremony.operation_folders import send_tokens
from approver_gui.flows.ceremony.page.importing import FileToImport, import_files
from approver_gui.flows.ceremony.rejections.objections import acknowledge, rejected_by
from approver_gui.flows.ceremony.rejections.possible import MAX_RECORDED
from approver_gui.flows.ceremony.sheets import propose_name
from approver_gui.flows.exchange.unread import read_content_id
from approver_gui.hsm.requests import Sign
from approver_gui.journal import JournalEvent
from tests.builders import NOW, a_service_token
from tests.flows.ceremony.replies import token_rejection
from tests.flows.ceremony.review_harness import ReviewHarness
from tests.flows.cluster_harness import ecdsa

pytestmark = pytest.mark.linux_only("coordinators need Linux")

DAMAGED = "a.user3.rejected.json"


class SentToken(ReviewHarness):
    """A coordinator whose approved token is in an operation's folder on a drive."""

    def __init__(self, folder, payload_name="pay.csv") -> None:
        super().__init__(folder)
        self.log_in()
        self.drive = self.new_folder("blue")
        self.operation = self.a_signing(ecdsa(b"payments", payload_name))
        self.ceremony = self.approved(self.operation)
        self.token_path = send_tokens([self.ceremony], self.drive, self.journal)[0].path
        self.own = self.token_path.parent

    def approved(self, operation):
        return self.approve(self.request(operation), "user1", "user2")

    def rejection(self) -> bytes:
        return token_rejection(self.ceremony.token, "user3")[1]

    def check(self, **options):
        return FinalReader(None, **options).check(self.flow, [self.ceremony])

    def possible(self, **options) -> list[str]:
        return [it.entry.path.name for it in self.check(**options).possible]

    def restart(self) -> None:
        self.flow.session.close()
        self.flow = self.new_flow()
        self.log_in()
        self.ceremony = self.approved(self.operation)

    def pull_drive(self) -> Path:
        return self.drive.rename(self.folder / "away")

    def add_by_hand(self, path: Path) -> None:
        import_files(self.flow, [FileToImport(self.ceremony.id, path)], NOW)


@pytest.fixture
def sent(tmp_path):
    return SentToken(tmp_path)


def put(path: Path, data=b"{") -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(data)
    return path


# --- The reader ---


def test_first_scan_returns_a_rejection_from_a_subfolder_once(sent):
    put(sent.own / "replies" / "user3" / DAMAGED, sent.rejection())
    reader, arguments = FinalReader(None), (sent.flow.rejections, [sent.ceremony.sheet.sheet])
    assert reader.look(*arguments) == ((DAMAGED, sent.rejection()),)
    assert reader.look(*arguments) == ()


def test_old_rejections_do_not_cause_a_file_to_be_opened_again(sent, monkeypatch):
    share, opened, open_file = sent.new_folder("share"), Counter(), os.open
    for number in range(1, 6):
        put(share / f"{number}.rejected.json", token_rejection(a_service_token(hsms=number))[1])
        put(share / f"{number}.signed.json", b"{}")

    def counting(path, *arguments, **options):
        if Path(path).parent == share:
            opened[Path(path).name] += 1
        return open_file(path, *arguments, **options)

    monkeypatch.setattr(os, "open", counting)
    reader = FinalReader(None, watched=[share])
    for _ in range(2):
        assert reader.check(sent.flow, [sent.ceremony]).warnings == ()
    assert opened == {path.name: 1 for path in share.iterdir()}


# --- Which operation a file belongs to ---


@pytest.mark.parametrize(
    ("name", "words"),
    [
        (DAMAGED, "the file is damaged or incomplete"),
        (f"replies/{DAMAGED}", "the file is damaged or incomplete"),
        ("rejection.png", "its QR code has not been scanned"),
        ("../{token}.user3.rejected.json", "the file is damaged or incomplete"),
        ("../{token}.rejected.png", "its QR code has not been scanned"),
    ],
)
def test_file_in_the_operations_folder_or_named_after_its_token_blocks(sent, name, words):
    path = put((sent.own / name.format(token=sent.token_path.stem)).resolve())
    with pytest.raises(RefusedError) as refusal:
        sent.flow.execute(sent.ceremony.id)
    assert str(refusal.value.detail) == f"{path} may be a rejection, but {words}."
    assert "remove" in str(refusal.value.hint).lower()
    assert sent.asked_for(Sign) == 0


def test_other_programs_file_is_only_a_warning_and_is_not_recorded(sent):
    path = put(sent.drive / "payments-2026-11.rejected.json", b'{"rows": []}')
    findings = sent.check()
    assert (findings.unreadable, findings.obstacle(is_unattended=True)) == ((path,), None)
    assert not sent.journal.find(JournalEvent.REJECTION_UNREAD)


def test_payload_that_is_named_like_a_rejection_is_no_finding(tmp_path):
    sent = SentToken(tmp_path, "claim-rejection-2291.png")
    assert (sent.own / "claim-rejection-2291.png").exists()
    assert sent.check().warnings == ()


def test_closed_subfolder_blocks_only_inside_the_operations_folder(sent, close_folder):
    close_folder(sent.drive / "private")
    assert sent.check(watched=[sent.drive]).warnings == ()
    close_folder(sent.own / "replies")
    assert "replies may contain a rejection" in str(sent.check().obstacle())


@pytest.mark.long
def test_silent_drive_that_never_received_the_operation_is_only_a_warning(sent, silence):
    silence(other := sent.new_folder("other"))
    findings = sent.check(drives=lambda: [other])
    assert (findings.other_silent, findings.obstacle(is_unattended=True)) == ((other,), None)


@pytest.mark.long
def test_silent_subfolder_of_a_watched_folder_hides_none_of_its_other_files(sent, silence):
    put(sent.drive / "replies" / "user3" / DAMAGED, sent.rejection())
    (mount := sent.drive / "archive").mkdir()
    silence(mount)
    findings = sent.check(watched=[sent.drive])
    assert (findings.silent, findings.other_silent) == ((), (mount,))
    assert rejected_by(findings.ceremonies) == "user3"


def test_file_that_was_added_by_hand_blocks_until_it_is_added_complete(sent):
    sent.add_by_hand(put(sent.folder / "mail" / DAMAGED))
    assert sent.possible() == [DAMAGED]
    sent.add_by_hand(put(sent.folder / "second mail" / DAMAGED, sent.rejection()))
    findings = sent.check()
    assert (findings.possible, rejected_by(findings.ceremonies)) == ((), "user3")


def test_image_for_a_token_that_was_sent_as_a_qr_code_blocks(sent):
    name = propose_name(sent.ceremony.token).replace(".json", ".rejected.png")
    put(sent.folder / "inbox" / name)
    assert sent.possible(watched=[sent.folder / "inbox"]) == [name]


# --- How long it lasts ---


def test_possible_rejection_outlasts_its_drive_and_a_restart_for_its_operation_only(sent):
    put(sent.own / DAMAGED)
    sent.check()
    sent.pull_drive()
    sent.restart()
    with pytest.raises(RefusedError, match=f"{DAMAGED} may be .* blue is no longer connected"):
        sent.flow.execute(sent.ceremony.id)
    other = sent.approved(sent.a_signing(ecdsa(b"other payments")))
    assert isinstance(sent.execute(other), Executed)


@pytest.mark.parametrize("is_complete", [False, True])
def test_possible_rejection_ends_if_its_drive_returns_without_it_or_with_all_of_it(
    sent, is_complete
):
    put(sent.own / DAMAGED)
    sent.check()
    moved = sent.pull_drive()
    assert sent.possible() == [DAMAGED]
    path = moved / sent.own.name / DAMAGED
    put(path, sent.rejection()) if is_complete else path.unlink()
    findings = sent.check(drives=lambda: [moved])
    assert (findings.possible, rejected_by(findings.ceremonies)) == ((), "user3" * is_complete)
    assert sent.possible() == []


def test_another_drive_at_the_path_of_a_flat_folder_does_not_end_a_possible_rejection(sent):
    flat, name = sent.folder / "flat", f"{sent.token_path.stem}.rejected.json"
    put(flat / name)
    assert sent.possible(watched=[flat]) == [name]
    flat.rename(sent.folder / "away")
    sent.check()
    put(flat / "notes.txt")
    assert sent.possible(watched=[flat]) == [name]


def test_execution_with_a_reason_ends_a_possible_rejection_until_its_content_changes(sent):
    put(sent.own / DAMAGED)
    sent.flow.execute(sent.ceremony.id, acknowledged=acknowledge([sent.ceremony], "I asked"))
    (begun,) = sent.journal.find(JournalEvent.EXECUTION_BEGUN)
    assert begun.text("override_reason") == "I asked"
    assert DAMAGED in begun.texts("findings")[0]
    sent.restart()
    assert sent.possible() == []
    put(sent.own / DAMAGED, b'{"payload')
    assert sent.possible() == [DAMAGED]


def test_scanned_image_is_no_longer_a_possible_rejection(sent):
    image, reader = put(sent.own / "rejection.png"), FinalReader(None)
    assert reader.check(sent.flow, [sent.ceremony]).possible
    reader.add_scanned([read_content_id(image)])
    assert reader.check(sent.flow, [sent.ceremony]).possible == ()
    assert sent.possible() == []


def test_journal_has_a_limited_number_of_entries_however_often_the_files_are_seen(sent):
    for number in range(MAX_RECORDED + 1):
        put(sent.own / f"{number}.rejected.json")
    for _ in range(3):
        assert len(sent.possible()) == MAX_RECORDED + 1
    assert len(sent.journal.find(JournalEvent.REJECTION_UNREAD)) == MAX_RECORDED
