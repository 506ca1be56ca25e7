# SPDX-License-Identifier: Apache-2.0
"""Tests for batch signing. A failure of one file does not stop the others."""

from functools import partial

import pytest

from approver_gui.errors import FileAccessError, HsmSessionLostError, RefusedError
from approver_gui.flows.ceremony.batch import (
    MOST_FILES,
    files_in,
    read_chosen_file,
    request_next_token,
    save_together,
    send_batch,
)
from approver_gui.flows.ceremony.operations.payload import of_bytes
from approver_gui.flows.ceremony.operations.signatures import OutputForm, SignatureStore
from approver_gui.hsm.requests import ExportPublicKey, GenerateToken, Sign
from tests.flows.ceremony.batch_harness import BATCH_FILES, BatchHarness, write_batch_files
from tests.flows.cluster_harness import (
    ecdsa,
    fail_before,
    hsm_refusal,
    lost_session,
    unknown_outcome,
)
from tests.hsm.approvers import approved


def make(source):
    return ecdsa(source.data, source.name)


@pytest.fixture
def harness(tmp_path):
    return BatchHarness(tmp_path)


def test_each_file_in_batch_gets_its_own_token_and_signature(harness, tmp_path):
    assert harness.ask() is None
    with pytest.raises(ValueError, match="all files have already been requested"):
        request_next_token(harness.flow, harness.batch)
    first, *others = harness.summary.live
    assert len({ceremony.token.digest for ceremony in harness.summary.live}) == len(BATCH_FILES)
    # files after the first need only a token request
    assert harness.coordinator.asked_for(GenerateToken) == len(BATCH_FILES)
    assert harness.coordinator.asked_for(ExportPublicKey) == 1
    assert {ceremony.public_pem for ceremony in others} == {first.public_pem}
    assert (
        len({ceremony.deadline.at - ceremony.requested_at for ceremony in harness.summary.live})
        == 1
    )
    harness.approve("user2", "user3")
    assert harness.execute() is None
    assert harness.statuses() == ["signed"] * 4
    signed = [
        request.payload for request in harness.coordinator.asked if isinstance(request, Sign)
    ]
    assert signed == [name.encode() for name in BATCH_FILES]
    output_folder = write_batch_files(tmp_path / "there")
    (output_folder / "b.json.sig.b64").touch()
    executions, store = harness.flow.session.state.ceremonies, SignatureStore(tmp_path / "made")
    options = {"journal": harness.coordinator.journal, "signature_store": store}
    store.folder.mkdir()
    for execution in executions:
        store.place(execution.id).touch()
    save = partial(
        save_together, all_executions=executions, folder=output_folder, form=OutputForm.BASE64
    )
    harness.batch = save(harness.batch, **options)
    assert "b.json.sig.b64: A file with this name already exists" in harness.statuses()[1]
    assert [store.place(it.id).exists() for it in executions] == [False, True, False, False]
    assert (output_folder / "b.json.sig.b64").read_bytes() == b""
    (output_folder / "b.json.sig.b64").unlink()
    harness.batch = save(harness.batch, **options)
    names = ["signed, saved as a.json.sig.b64", "signed, saved as b.json.sig.b64"]
    assert harness.statuses()[:2] == names
    assert not harness.summary.unsaved
    assert len(list(output_folder.glob("*.receipt.json"))) == len(BATCH_FILES)
    assert not any(
        store.place(execution.id).exists() for execution in executions
    )  # no longer pending


def test_deleted_or_changed_file_does_not_stop_batch(harness):
    (harness.files / "a.json").unlink()
    (harness.files / "c.json").write_bytes(b"another")
    assert harness.ask() is None
    assert harness.statuses() == [
        "a.json is no longer in its folder.",
        "waiting for approvals",
        "c.json has changed since you selected it.",
        "waiting for approvals",
    ]
    assert harness.coordinator.asked_for(GenerateToken) == 2
    assert harness.summary.undone == (0, 2)


def test_cluster_refusal_does_not_stop_batch(harness):
    harness.coordinator.faults[GenerateToken] = fail_before(hsm_refusal())
    assert harness.ask() is None
    assert harness.statuses() == ["There is no room."] * 4
    del harness.coordinator.faults[GenerateToken]
    harness.batch = harness.batch.again(harness.summary.undone[:3])
    assert harness.ask() is None
    assert harness.statuses() == ["waiting for approvals"] * 3 + ["There is no room."]
    harness.approve("user2", "user3")
    harness.coordinator.faults[Sign] = fail_before(hsm_refusal())
    assert harness.execute() is None
    assert harness.statuses() == ["There is no room."] * 4
    del harness.coordinator.faults[Sign]
    assert harness.execute() is None
    assert harness.statuses() == ["signed"] * 3 + ["There is no room."]


def test_lost_session_halts_batch_and_nothing_is_signed_twice(harness):
    harness.ask()
    harness.approve("user2", "user3")
    harness.coordinator.faults[Sign] = fail_before(unknown_outcome())
    assert harness.execute() is harness.flow.session.state.why
    assert harness.coordinator.asked_for(Sign) == 1
    assert harness.summary.undone == (1, 2, 3)
    harness.coordinator.faults.clear()
    harness.coordinator.log_in()
    harness.batch = harness.batch.again(harness.summary.undone)
    harness.coordinator.faults[GenerateToken] = fail_before(lost_session())
    assert isinstance(harness.ask(), HsmSessionLostError)
    assert harness.batch.next == 1
    harness.coordinator.faults.clear()
    harness.coordinator.log_in()
    assert harness.ask() is None
    harness.approve("user2", "user3")
    harness.execute()
    done = [row.execution.stage.name == "executed" for row in harness.summary.file_statuses]
    assert done == [False, True, True, True]


def test_forged_approval_is_reported_for_its_file_only(harness):
    harness.ask()
    second = harness.summary.live[1]
    forged = approved(second.original, "user3").replace(b'"user3"', b'"user2"')
    harness.flow.add(second.id, [("forged.json", forged)])
    statuses = harness.statuses()
    assert "approval from user2 refused: " in statuses[1]
    assert statuses[0] == statuses[2] == "waiting for approvals"


def test_batch_tokens_are_exported_to_one_folder_that_inherits_its_permissions(
    harness, tmp_path
):
    harness.ask()
    drive = write_batch_files(tmp_path / "stick")
    drive.chmod(0o777)
    executions, journal = harness.flow.session.state.ceremonies, harness.coordinator.journal
    handed_out = send_batch(harness.batch, executions, drive, journal)
    (folder,) = drive.iterdir()
    assert folder.stat().st_mode & 0o777 == 0o777
    assert [export.path.name[:4] for export in handed_out] == ["1-a-", "2-b-", "3-c-", "4-d-"]
    attachments = [path for export in handed_out for path, _data in export.beside]
    assert {*folder.iterdir()} == {*attachments, *(export.path for export in handed_out)}
    assert [export.path.read_bytes() for export in handed_out] == [
        execution.original for execution in executions
    ]
    again = send_batch(harness.batch, executions, drive, journal, with_payloads=False)
    assert all(export.was_there for export in again)
    assert [len(export.beside) for export in (*handed_out, *again)] == [2] * 4 + [1] * 4


def test_folder_expands_to_its_files_except_hidden_files_signatures_and_receipts(tmp_path):
    left_out = (".hidden", "b.json.sig.b64", "b.json-2.sig", "b.json.receipt.json", "c-3.sig")
    folder = write_batch_files(
        tmp_path / "files", "b.json", "a.json", "c-3", "alone.sig", *left_out
    )
    (folder / "inner").mkdir()
    other = write_batch_files(tmp_path, "z.json") / "z.json"
    paths = files_in([other, folder, folder / "a.json"])
    assert [path.name for path in paths] == ["z.json", "a.json", "alone.sig", "b.json", "c-3"]


def test_empty_or_oversized_batch_is_refused(tmp_path):
    with pytest.raises(RefusedError, match="contains no files"):
        files_in([write_batch_files(tmp_path / "empty")])
    assert len(files_in([tmp_path / f"{number}" for number in range(MOST_FILES)])) == MOST_FILES
    with pytest.raises(RefusedError, match=f"at most {MOST_FILES}"):
        files_in([tmp_path / f"{number}" for number in range(MOST_FILES + 1)])


def test_read_chosen_file_returns_either_the_payload_or_the_read_error(tmp_path):
    folder = write_batch_files(tmp_path / "files", "good.json")
    (folder / "empty.json").touch()
    good, empty, gone = (
        read_chosen_file(folder / f"{name}.json", make) for name in ("good", "empty", "gone")
    )
    assert good.payload == make(of_bytes("good.json", b"good.json"))
    assert (empty.payload, str(empty.error.detail)) == (None, "empty.json is empty.")
    assert isinstance(gone.error, FileAccessError)
    good.path.write_bytes(b"another")
    assert read_chosen_file(good.path, make, good.source) == good


def test_file_is_deferred_if_its_token_is_refused_while_an_earlier_token_is_active(harness):
    harness.batch = harness.batch.after(request_next_token(harness.flow, harness.batch))
    harness.coordinator.faults[GenerateToken] = fail_before(hsm_refusal())
    harness.batch = harness.batch.after(request_next_token(harness.flow, harness.batch))
    assert (harness.batch.next, harness.summary.can_request) == (1, False)
    harness.approve("user2", "user3")
    harness.execute()
    assert harness.summary.can_request
    harness.batch = harness.batch.after(request_next_token(harness.flow, harness.batch))
    assert (harness.batch.next, harness.statuses()[1]) == (2, "There is no room.")


def test_batch_halts_if_another_ceremony_has_the_only_token_allowed(harness):
    harness.coordinator.allow_one_key_token()
    harness.coordinator.request()
    assert "An earlier token is still active" in str(harness.ask().detail)
    assert harness.batch.next == 0
