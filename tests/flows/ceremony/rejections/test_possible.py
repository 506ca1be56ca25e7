# SPDX-License-Identifier: Apache-2.0
"""Tests for files that may be a rejection, and for the reader that finds them."""

import os
from collections import Counter
from pathlib import Path

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.execution.final_check import final_check, new_rejections
from approver_gui.flows.ceremony.model import Executed
from approver_gui.flows.ceremony.operation_folders import send_tokens
from approver_gui.flows.ceremony.page.importing import FileToImport, import_files
from approver_gui.flows.ceremony.rejections.possible import MAX_RECORDED
from approver_gui.flows.ceremony.sheets import propose_name, write_token_files
from approver_gui.flows.exchange.unread import read_content_id
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import Kind
from approver_gui.hsm.requests import Sign
from approver_gui.journal import JournalEvent
from tests.builders import NOW, a_service_token
from tests.flows.ceremony.executing import execute_ceremony, messages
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

    def check(self, collector=None, **options):
        return final_check(self.flow, [self.ceremony], collector or ReplyCollector(**options))

    def kinds(self, collector=None, **options) -> list[Kind]:
        return [objection.kind for objection in self.check(collector, **options).objections]

    def possible(self, collector=None, **options) -> list[str]:
        found = messages(self.check(collector, **options), Kind.POSSIBLE_REJECTION)
        return [Path(message.partition(" may ")[0]).name for message in found]

    def restart(self) -> None:
        self.flow.session.close()
        self.flow = self.new_flow()
        self.log_in()
        self.ceremony = self.approved(self.operation)

    def pull_drive(self) -> Path:
        return self.drive.rename(self.folder / "away")

    def add_by_hand(self, path: Path) -> None:
        import_files(
            self.flow,
            [FileToImport(self.ceremony.id, path)],
            NOW,
            None,
            replies=[],
            updates=[],
            folder_contents=[],
        )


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
    arguments = ReplyCollector(), sent.flow.rejections, [sent.ceremony.sheet.sheet]
    assert new_rejections(*arguments) == ((DAMAGED, sent.rejection()),)
    assert new_rejections(*arguments) == ()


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
    collector = ReplyCollector([share])
    for _ in range(2):
        assert sent.kinds(collector) == []
    assert opened == {path.name: 1 for path in share.iterdir()}


# --- Which operation a file belongs to ---


@pytest.mark.parametrize(
    ("name", "message"),
    [
        (DAMAGED, "the file is damaged or incomplete"),
        (f"replies/{DAMAGED}", "the file is damaged or incomplete"),
        ("rejection.png", "its QR code has not been scanned"),
        ("../{token}.user3.rejected.json", "the file is damaged or incomplete"),
        ("../{token}.rejected.png", "its QR code has not been scanned"),
    ],
)
def test_file_in_the_operations_folder_or_named_after_its_token_blocks(sent, name, message):
    path = put((sent.own / name.format(token=sent.token_path.stem)).resolve())
    with pytest.raises(RefusedError) as refusal:
        execute_ceremony(sent.flow, sent.ceremony.id)
    assert str(refusal.value.detail) == f"{path} may be a rejection, but {message}."
    assert "remove" in str(refusal.value.hint).lower()
    assert sent.asked_for(Sign) == 0


def test_other_programs_file_is_only_a_warning_and_is_not_recorded(sent):
    put(sent.drive / "payments-2026-11.rejected.json", b'{"rows": []}')
    assert sent.kinds() == [Kind.UNRELATED_FILE]
    assert not sent.journal.find(JournalEvent.REJECTION_UNREAD)


def test_payload_that_is_named_like_a_rejection_is_no_finding(tmp_path):
    sent = SentToken(tmp_path, "claim-rejection-2291.png")
    assert (sent.own / "claim-rejection-2291.png").exists()
    assert sent.check().objections == ()


def test_closed_subfolder_blocks_only_inside_the_operations_folder(sent, close_folder):
    close_folder(sent.drive / "private")
    assert sent.check(watched=[sent.drive]).objections == ()
    close_folder(sent.own / "replies")
    assert sent.possible() == ["replies"]


@pytest.mark.long
def test_silent_drive_that_never_received_the_operation_is_only_a_warning(sent, silence):
    silence(other := sent.new_folder("other"))
    assert sent.kinds(drives=lambda: [other]) == [Kind.UNRELATED_SILENT_FOLDER]


@pytest.mark.long
def test_silent_subfolder_of_a_watched_folder_hides_none_of_its_other_files(sent, silence):
    put(sent.drive / "replies" / "user3" / DAMAGED, sent.rejection())
    (mount := sent.drive / "archive").mkdir()
    silence(mount)
    assert sent.kinds(watched=[sent.drive]) == [Kind.UNRELATED_SILENT_FOLDER, Kind.REJECTION]


def test_file_that_was_added_by_hand_blocks_until_it_is_added_complete(sent):
    sent.add_by_hand(put(sent.folder / "mail" / DAMAGED))
    assert sent.possible() == [DAMAGED]
    sent.add_by_hand(put(sent.folder / "second mail" / DAMAGED, sent.rejection()))
    assert sent.kinds() == [Kind.REJECTION]


def test_image_for_a_token_that_was_sent_as_a_qr_code_blocks(sent):
    name = propose_name(sent.ceremony.token).replace(".json", ".rejected.png")
    put(sent.folder / "inbox" / name)
    assert sent.possible(watched=[sent.folder / "inbox"]) == [name]


# --- What was in a watched folder before the run ---


def begin(sent, folder: Path) -> ReplyCollector:
    """Start a run as ``execute`` does, with a token that has the name ``token.json``."""
    collector = ReplyCollector()
    collector.begin(folder)
    (folder / "token.json").unlink(missing_ok=True)
    original, ceremony_id = sent.ceremony.original, sent.ceremony.id
    write_token_files(original, folder, sent.journal, ceremony_id, name="token.json")
    collector.new_ceremonies.add(ceremony_id)
    return collector


@pytest.mark.parametrize("name", ["token.user3.rejected.png", "token.user3.rejected.json"])
def test_old_file_with_a_reused_token_name_counts_only_after_it_has_changed(sent, name):
    path = put(sent.folder / "watch" / name)
    collector = begin(sent, path.parent)
    assert sent.possible(collector) == []
    put(path, b"{ ")
    assert sent.possible(collector) == [name]


def test_old_file_counts_if_an_earlier_token_of_the_operation_had_its_name(sent):
    folder = sent.new_folder("watch")
    begin(sent, folder)
    sent.restart()
    put(folder / "token.user3.rejected.png")  # It arrived between the two runs.
    assert sent.possible(begin(sent, folder)) == ["token.user3.rejected.png"]


def test_file_that_was_recorded_for_another_operation_does_not_block_the_next(sent):
    folder = sent.new_folder("watch")
    collector = begin(sent, folder)
    put(folder / "token.user3.rejected.png")
    assert sent.possible(collector) == ["token.user3.rejected.png"]
    sent.ceremony = sent.approved(sent.a_signing(ecdsa(b"other payments")))
    assert sent.possible(begin(sent, folder)) == []


def test_closed_subfolder_counts_only_in_the_operation_folder_or_with_its_name(
    sent, close_folder
):
    folder = sent.new_folder("watch")
    collector = begin(sent, folder)
    close_folder(folder / "team" / "private")
    assert sent.possible(collector) == []
    close_folder(sent.own / "cy")
    close_folder(folder / (name := f"{sent.ceremony.operation_id}.dee"))
    assert {*sent.possible(collector)} == {"cy", name}


def test_new_closed_subfolder_is_recorded_once_and_outlasts_the_run(sent, close_folder):
    folder = sent.new_folder("watch")
    collector = begin(sent, folder)
    close_folder(sent.own / "cy")
    for _ in range(2):
        assert sent.possible(collector) == ["cy"]
        new_rejections(collector, sent.flow.rejections, [sent.ceremony.sheet.sheet])
    sent.restart()
    assert sent.possible(begin(sent, folder)) == ["cy"]
    assert len(sent.journal.find(JournalEvent.REJECTION_UNREAD)) == 1


def test_only_a_new_image_with_the_name_from_earlier_versions_counts(sent):
    folder = put(sent.folder / "watch" / "rejection.png").parent
    collector = begin(sent, folder)
    for name in ("rejection (1).png", "other.rejected.png", "inner/rejection.png"):
        put(folder / name)
    assert sent.possible(collector) == ["rejection (1).png"]


# --- How long it lasts ---


def test_possible_rejection_outlasts_its_drive_and_a_restart_for_its_operation_only(sent):
    put(sent.own / DAMAGED)
    sent.check()
    sent.pull_drive()
    sent.restart()
    with pytest.raises(RefusedError, match=f"{DAMAGED} may be .* blue is no longer connected"):
        execute_ceremony(sent.flow, sent.ceremony.id)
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
    assert sent.kinds(drives=lambda: [moved]) == [Kind.REJECTION] * is_complete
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
    execute_ceremony(sent.flow, sent.ceremony.id, "I asked")
    (begun,) = sent.journal.find(JournalEvent.EXECUTION_BEGUN)
    assert begun.text("override_reason") == "I asked"
    assert DAMAGED in begun.texts("findings")[0]
    sent.restart()
    assert sent.possible() == []
    put(sent.own / DAMAGED, b'{"payload')
    assert sent.possible() == [DAMAGED]


def test_scanned_image_is_no_longer_a_possible_rejection(sent):
    image, collector = put(sent.own / "rejection.png"), ReplyCollector()
    assert sent.possible(collector) == ["rejection.png"]
    collector.add_scanned([read_content_id(image)])
    assert sent.possible(collector) == []
    assert sent.possible() == []


def test_journal_has_a_limited_number_of_entries_however_often_the_files_are_seen(sent):
    for number in range(MAX_RECORDED + 1):
        put(sent.own / f"{number}.rejected.json")
    for _ in range(3):
        assert len(sent.possible()) == MAX_RECORDED + 1
    assert len(sent.journal.find(JournalEvent.REJECTION_UNREAD)) == MAX_RECORDED
