# SPDX-License-Identifier: Apache-2.0
"""Tests for the final check, the places that it reads and the scope of a rejection."""

import hashlib
import shutil
from dataclasses import replace

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.evidence.rejections import unverified_at_execution
from approver_gui.flows.ceremony.execution.final_check import final_check
from approver_gui.flows.ceremony.model import Executed
from approver_gui.flows.ceremony.operation_folders import (
    dismiss_destination,
    send_requests,
    send_tokens,
)
from approver_gui.flows.ceremony.operations.payload import of_bytes, payload_of
from approver_gui.flows.ceremony.receipts import receipt_of
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.ceremony.rejections.objections import rejected_by
from approver_gui.flows.ceremony.reviews.requests import RequestStore, ReviewRequests
from approver_gui.flows.ceremony.reviews.store import RequestState
from approver_gui.flows.ceremony.sheets import write_token_files
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import Kind
from approver_gui.flows.receipts.receipt import check_receipt
from approver_gui.hsm.requests import Sign
from approver_gui.hsm.types import Hash, Mechanism
from approver_gui.journal import Journal, JournalEvent
from approver_gui.tokens.content import RejectionScope
from tests.flows.ceremony.executing import execute_ceremony, messages
from tests.flows.ceremony.replies import (
    approval_files,
    current_ceremony,
    deliver_replies,
    rejection_of,
    token_rejection,
)
from tests.flows.ceremony.review_harness import ReviewHarness
from tests.flows.cluster_harness import DOCUMENT, ecdsa

pytestmark = pytest.mark.linux_only("coordinators need Linux")


@pytest.fixture
def coordinator(tmp_path):
    harness = ReviewHarness(tmp_path)
    harness.log_in()
    return harness


def copy_request(coordinator, stored, name):
    root = coordinator.new_folder(name)
    return send_requests(coordinator.reviews, [stored], root, coordinator.journal)[0][0].parent


def approved(coordinator, ceremony):
    deliver_replies(
        coordinator, *approval_files(ceremony, "user1"), *approval_files(ceremony, "user2")
    )
    return current_ceremony(coordinator, ceremony)


def check(coordinator, ceremony, **options):
    return final_check(coordinator.flow, [ceremony], ReplyCollector(**options))


def absent(coordinator, ceremony, **options) -> list[str]:
    """Return the names of the drives that are reported as not connected."""
    found = messages(check(coordinator, ceremony, **options), Kind.ABSENT_DRIVE)
    return [message.split()[5] for message in found]


def put(folder, file, name=""):
    folder.mkdir(exist_ok=True)
    (folder / (name or file[0])).write_bytes(file[1])


@pytest.mark.parametrize(
    ("place", "name"),
    [
        (".", ""),
        ("..", ""),
        ("{folder}", ""),
        ("../{folder} (conflicted copy)", ""),
        (".", "no.txt"),
        (".", ".syncthing.r.user3.rejected.json.tmp"),
    ],
    ids=[
        "folder",
        "top level",
        "extracted",
        "copy",
        "renamed",
        "complete with a temporary name",
    ],
)
def test_rejection_in_the_first_of_two_destinations_stops_execution(coordinator, place, name):
    stored = coordinator.create()
    first = copy_request(coordinator, stored, "first")
    copy_request(coordinator, stored, "second")
    ceremony = approved(coordinator, coordinator.issue(stored))
    put(first / place.format(folder=first.name), rejection_of(stored.request, "user3"), name)
    with pytest.raises(RefusedError, match="user3 rejected this operation: wrong account"):
        execute_ceremony(coordinator.flow, ceremony.id)
    assert coordinator.asked_for(Sign) == 0


@pytest.mark.long
@pytest.mark.parametrize(
    ("silent", "warning"),
    [
        ("first", "first is not responding"),
        ("second/mount", "mount is not responding and was not read"),
        ("second/mount/a.rejected.json", "a.rejected.json may be a rejection"),
    ],
)
def test_silent_place_is_a_warning_and_the_others_are_read(
    coordinator, silence, silent, warning
):
    stored = coordinator.create()
    copy_request(coordinator, stored, "first")
    second = copy_request(coordinator, stored, "second").parent
    ceremony = approved(coordinator, coordinator.issue(stored))
    put(second / "mount", ("a.rejected.json", b""))
    silence(second.parent / silent)
    for _attempt in range(2):
        findings = check(coordinator, ceremony, watched=[second])
        assert warning in " ".join(messages(findings))
    put(second / "other", rejection_of(stored.request, "user3"))
    with pytest.raises(RefusedError, match="user3 rejected this operation"):
        execute_ceremony(coordinator.flow, ceremony.id)


@pytest.mark.long
def test_silent_folder_is_not_reported_as_a_rejection(coordinator, silence):
    stored = coordinator.create()
    folder = copy_request(coordinator, stored, "share")
    ceremony = approved(coordinator, coordinator.issue(stored))
    silence(folder.parent)
    execute_ceremony(coordinator.flow, ceremony.id, "I asked")
    (entry,) = coordinator.flow.session.journal.find("execution_begun", ceremony=ceremony.id)
    assert entry.texts("findings")
    assert unverified_at_execution([entry]) == []


@pytest.mark.long
def test_silent_folder_needs_a_reason(coordinator, silence):
    stored = coordinator.create()
    folder = copy_request(coordinator, stored, "share")
    ceremony = approved(coordinator, coordinator.issue(stored))
    put(folder, rejection_of(stored.request, "user3"))
    silence(folder.parent)
    shown = check(coordinator, ceremony).objections
    with pytest.raises(RefusedError, match="share is not responding"):
        execute_ceremony(coordinator.flow, ceremony.id, shown=shown)
    assert [objection.kind for objection in shown] == [Kind.SILENT_FOLDER]


def test_unread_rejection_of_a_withdrawn_request_stops_the_next_one(coordinator):
    old = coordinator.create()
    (path,) = coordinator.reviews.write([old], coordinator.new_folder("flat"))
    put(path.parent, rejection_of(old.request, "user3"))
    coordinator.reviews.withdraw([old])
    ceremony = approved(coordinator, coordinator.request())
    assert rejected_by(check(coordinator, ceremony).ceremonies) == "user3"


def test_rejection_on_a_drive_is_found_under_another_mount_point(coordinator):
    stored = coordinator.create()
    folder = copy_request(coordinator, stored, "usb")
    put(folder, rejection_of(stored.request, "user3"))
    moved = folder.parent.rename(coordinator.folder / "usb1")
    findings = check(coordinator, coordinator.issue(stored), drives=lambda: [moved])
    assert messages(findings) == ["user3 rejected this operation: wrong account"]


@pytest.mark.parametrize(("payload", "names"), [(DOCUMENT, "user3"), (b"other", "")])
def test_rejection_of_another_coordinators_request_applies_to_the_same_payload(
    coordinator, payload, names
):
    journal = Journal(coordinator.new_folder("colleague") / "journal.jsonl", coordinator.clock)
    store = RequestStore(journal.path.with_name("requests"))
    reviews = ReviewRequests(store, journal, coordinator.clock)
    (stored,) = reviews.create(coordinator.flow, [coordinator.a_signing(ecdsa(payload))])
    shared = coordinator.new_folder("shared")
    folder = send_requests(reviews, [stored], shared, journal)[0][0].parent
    put(folder, rejection_of(stored.request, "user3"))
    (folder / "r.user1.rejected.json").write_bytes(b"{")
    findings = check(coordinator, coordinator.request(), watched=[shared])
    assert rejected_by(findings.ceremonies) == names
    assert len(messages(findings, Kind.POSSIBLE_REJECTION)) == bool(names)


@pytest.mark.parametrize(
    "name",
    [
        "r.user3.rejected.json",
        ".syncthing.r.user3.rejected.json.tmp",
        "~syncthing~r.user3.rejected.json.tmp",
        "r.user3.rejected.json.nextcloud",
        ".r.user3.rejected.json.icloud",
        ".r.user3.rejected.json.Xy12Ab",
        "r.user3.rejected (conflicted copy).JSON",
    ],
)
def test_unreadable_file_named_like_a_rejection_blocks_until_it_is_removed(coordinator, name):
    stored = coordinator.create()
    folder = copy_request(coordinator, stored, "shared")
    ceremony = approved(coordinator, coordinator.issue(stored))
    (folder / name).write_bytes(rejection_of(stored.request, "user3")[1][:300])
    (message,) = messages(check(coordinator, ceremony), Kind.POSSIBLE_REJECTION)
    assert message.startswith(f"{folder / name} may be")
    with pytest.raises(RefusedError, match="may be a rejection"):
        execute_ceremony(coordinator.flow, ceremony.id)
    (folder / name).unlink()
    execute_ceremony(coordinator.flow, ceremony.id)
    assert isinstance(coordinator.stage_of(ceremony), Executed)


@pytest.mark.parametrize(
    "name", ["._r.user3.rejected.json", "payments.rejected.csv", "rejected.json", ".DS_Store"]
)
def test_ordinary_file_is_not_taken_for_a_rejection(coordinator, name):
    stored = coordinator.create()
    (copy_request(coordinator, stored, "shared") / name).write_bytes(b"\0\5\x16\7")
    assert check(coordinator, coordinator.issue(stored)).objections == ()


def test_leftover_temporary_file_of_a_complete_rejection_is_not_reported(coordinator):
    stored = coordinator.create()
    folder = copy_request(coordinator, stored, "shared")
    put(folder, file := rejection_of(stored.request, "user3"))
    (folder / f".syncthing.{file[0]}.tmp").write_bytes(file[1][:50])
    findings = check(coordinator, coordinator.issue(stored))
    assert messages(findings) == ["user3 rejected this operation: wrong account"]


@pytest.mark.parametrize(("payload", "count"), [(DOCUMENT, 1), (b"other", 0)])
def test_rejection_with_an_unknown_key_is_a_warning_for_its_operation(
    coordinator, payload, count
):
    stored = coordinator.create()
    folder = copy_request(coordinator, stored, "shared")
    put(folder, rejection_of(stored.request, "usr3", signer="stranger"))
    ceremony = coordinator.request(coordinator.a_signing(ecdsa(payload)))
    findings = check(coordinator, ceremony, watched=[folder.parent])
    assert [("name of usr3" in str(it), str(it)[-13:]) for it in messages(findings)] == [
        (True, "wrong account")
    ] * count


def test_absent_destination_needs_a_confirmation_but_does_not_block(coordinator):
    stored = coordinator.create()
    shutil.rmtree(copy_request(coordinator, stored, "blue").parent)
    ceremony = approved(coordinator, coordinator.issue(stored))
    (warning,) = check(coordinator, ceremony).objections
    assert str(warning.message).startswith(
        "A drive or folder named blue received this operation"
    )
    with pytest.raises(RefusedError, match="is not connected"):
        execute_ceremony(coordinator.flow, ceremony.id, shown=())
    execute_ceremony(coordinator.flow, ceremony.id, shown=[warning])
    assert isinstance(coordinator.stage_of(ceremony), Executed)


def test_absent_destination_of_a_batch_is_named_once(coordinator, tmp_path):
    files = [coordinator.a_signing(ecdsa(name.encode(), name)) for name in "abc"]
    ceremonies = [approved(coordinator, coordinator.request(it)) for it in files]
    (drive := tmp_path / "blue").mkdir()
    for count in (1, 2, 3):  # A slow drive gets each file at another time.
        coordinator.clock.move(seconds=1)
        send_tokens(ceremonies[:count], drive, coordinator.journal, with_payloads=True)
    shutil.rmtree(drive)
    objections = final_check(coordinator.flow, ceremonies, ReplyCollector()).objections
    assert [it.kind for it in objections] == [Kind.ABSENT_DRIVE]


def test_absent_destination_is_not_named_after_a_reply_or_a_dismissal(coordinator):
    stored = coordinator.create()
    shutil.rmtree(copy_request(coordinator, stored, "blue").parent)
    ceremony = approved(coordinator, coordinator.issue(stored))
    (blue,) = index_of(coordinator.journal).destinations(stored.operation_id)
    assert absent(coordinator, ceremony, names={blue.id: ["other.json"]}) == ["blue"]
    assert absent(coordinator, ceremony, names={blue.id: ["user2.signed.json"]}) == []
    dismiss_destination(blue, [stored.operation_id], coordinator.journal)
    assert absent(coordinator, ceremony) == []


def test_absent_destination_is_not_named_if_everyone_has_replied(coordinator):
    stored = coordinator.create()
    shutil.rmtree(copy_request(coordinator, stored, "blue").parent)
    ceremony = approved(coordinator, coordinator.issue(stored))
    deliver_replies(coordinator, *approval_files(ceremony, "user3"))
    assert absent(coordinator, ceremony) == []


def test_absent_destination_of_a_withdrawn_request_is_named_until_an_execution(coordinator):
    old = coordinator.create()
    shutil.rmtree(copy_request(coordinator, old, "blue").parent)
    coordinator.reviews.withdraw([old])
    ceremony = approved(coordinator, coordinator.issue(coordinator.create()))
    assert absent(coordinator, ceremony) == ["blue"]
    execute_ceremony(coordinator.flow, ceremony.id)
    assert absent(coordinator, coordinator.request()) == []


def test_two_drives_with_one_mount_point_are_two_destinations(coordinator):
    stored = coordinator.create()
    copy_request(coordinator, stored, "usb").parent.rename(coordinator.folder / "away")
    copy_request(coordinator, stored, "usb")
    assert len(index_of(coordinator.journal).destinations(stored.operation_id)) == 2
    assert absent(coordinator, coordinator.issue(stored)) == ["usb"]


def test_flat_folder_that_returns_under_another_mount_point_is_one_destination(coordinator):
    ceremony, usb = coordinator.request(), coordinator.new_folder("usb")
    write_token_files(ceremony.original, usb, coordinator.journal, ceremony.id)
    moved = usb.rename(coordinator.folder / "usb1")
    assert len(absent(coordinator, ceremony)) == 1
    write_token_files(ceremony.original, moved, coordinator.journal, ceremony.id)
    assert absent(coordinator, ceremony) == []


# --- A new token replaces the void one ---


def json_files(folder):
    return sorted(path.name.partition("-")[2] or path.name for path in folder.glob("*.json"))


def test_new_token_keeps_the_files_of_another_open_session(coordinator):
    root, first = coordinator.new_folder("usb"), coordinator.request()
    folder = send_tokens([first], root, coordinator.journal)[0].path.parent
    for file in approval_files(first, "user1"):
        put(folder, file)
    files, first_flow = set(folder.iterdir()), coordinator.flow
    coordinator.flow = coordinator.new_flow()
    coordinator.log_in()
    send_tokens([coordinator.request()], root, coordinator.journal)
    assert files < set(folder.iterdir())
    first_flow.session.close()
    coordinator.flow.session.close()
    assert not list(coordinator.journal.path.parent.glob("tokens-*"))


@pytest.mark.parametrize("how", ["cancelled", "crash"])
def test_new_token_replaces_the_void_one_and_its_signed_copies(coordinator, how):
    root, first = coordinator.new_folder("usb"), coordinator.request()
    folder = send_tokens([first], root, coordinator.journal, with_payloads=False)[0].path.parent
    for file in approval_files(first, "user1"):
        put(folder, file)
    if how == "cancelled":
        coordinator.flow.forget(first.id)
    else:  # A crash releases the lock, but leaves its file.
        (lock,) = coordinator.journal.path.parent.glob("tokens-*.lock")
        digests = lock.read_bytes()
        coordinator.flow.session.token_lock.release()
        lock.write_bytes(digests)
        coordinator.flow = coordinator.new_flow()
        coordinator.log_in()
    send_tokens([coordinator.request()], root, coordinator.journal, with_payloads=False)
    assert json_files(folder) == ["token-2.json", "token-2.sheet.json"]


def test_new_token_leaves_a_live_token_and_a_rejection_with_its_sheet(coordinator):
    root, journal = coordinator.new_folder("usb"), coordinator.journal
    first = coordinator.request()
    folder = send_tokens([first], root, journal, with_payloads=False)[0].path.parent
    put(folder, token_rejection(first.token, "user3"))
    send_tokens([coordinator.request()], root, journal, with_payloads=False)
    coordinator.flow.forget(first.id)
    send_tokens([coordinator.request()], root, journal, with_payloads=False)
    assert json_files(folder) == [
        *("token-1.sheet.json", "token-2.json", "token-2.sheet.json"),
        *("token-3.json", "token-3.sheet.json", "user3.rejected.json"),
    ]


# --- The scope of a rejection ---


def variant(coordinator, change):
    """Return another operation in which the same key signs the same document."""
    source, options = of_bytes("renamed.json", DOCUMENT), {}
    if change == "requester":
        coordinator.flow.session.close()
        coordinator.log_in("user2")
    elif change == "digest":
        source, options = of_bytes("d", hashlib.sha256(DOCUMENT).digest()), {"is_digest": True}
    digester = Hash.SHA384 if change == "hash" else Hash.SHA256
    return coordinator.a_signing(payload_of(source, Mechanism.ECDSA, digester, **options))


@pytest.mark.parametrize("change", ["requester", "hash", "digest"])
def test_rejection_applies_to_whatever_makes_the_key_sign_the_same(coordinator, change):
    stored = coordinator.create()
    deliver_replies(coordinator, rejection_of(stored.request, "user3"))
    ceremony = coordinator.request(variant(coordinator, change))
    assert rejected_by([ceremony]) == "user3"
    deliver_replies(coordinator, *approval_files(ceremony, "user3"))
    assert rejected_by([current_ceremony(coordinator, ceremony), coordinator.request()]) == ""


def test_receipt_links_an_overridden_rejection_of_another_hash_function(coordinator):
    deliver_replies(coordinator, token_rejection(coordinator.request().token, "user3"))
    ceremony = approved(coordinator, coordinator.request(variant(coordinator, "hash")))
    execute_ceremony(coordinator.flow, ceremony.id, "Checked")
    receipt = receipt_of(current_ceremony(coordinator, ceremony))
    checked = check_receipt(receipt, coordinator.roster_store.roster, need=2)
    assert [name for name, _reason in checked.rejections] == ["user3"]
    assert rejected_by([coordinator.request()]) == ""


@pytest.mark.parametrize(
    ("other", "overlaps"),
    [
        (RejectionScope("a"), True),
        (RejectionScope("b"), False),
        (RejectionScope("b", "0x1", "f1", frozenset({"d2", "d3"})), True),
        (RejectionScope("b", "0x1", "f1", frozenset({"d3"})), False),
        (RejectionScope("b", "0x1", "", frozenset({"d1"})), True),
        (RejectionScope("b", "0x2", "", frozenset({"d1"})), False),
        (RejectionScope("b", "0x2", "f1", frozenset({"d1"})), True),
        (RejectionScope("b", "0x1", "f2", frozenset({"d1"})), False),
    ],
)
def test_scopes_overlap_for_the_same_content_or_the_same_key_and_digest(other, overlaps):
    scope = RejectionScope("a", "0x1", "f1", frozenset({"d1", "d2"}))
    assert (scope.overlaps(other), other.overlaps(scope)) == (overlaps, overlaps)
    assert RejectionScope.from_facts("a", scope.facts()["scope"]) == scope


# --- After a crash ---


def test_closed_requests_payload_is_kept_only_while_its_execution_is_running(coordinator):
    stored, store = coordinator.create(), coordinator.store
    with store.executing(stored):
        store.change(stored, lambda it: replace(it, state=RequestState.EXECUTED))
        coordinator.reviews.start_up()
        assert store.payload_path(stored).exists()
    coordinator.reviews.start_up()
    assert not store.payload_path(stored).exists()


def test_rejection_belongs_to_its_signer_whatever_name_was_typed(coordinator):
    ceremony = coordinator.request()
    files = [token_rejection(ceremony.token, "user2", signer) for signer in ("user3", "user2")]
    for _ in range(2):
        deliver_replies(coordinator, *files)
    assert len(current_ceremony(coordinator, ceremony).verified_rejections) == 2
    coordinator.flow.forget(ceremony.id)
    later = approved(coordinator, coordinator.request())  # This ends user2's own rejection.
    assert rejected_by([later]) == "user3"


@pytest.fixture
def unverified(coordinator):
    """Return an approved ceremony with a rejection that an older roster cannot verify."""
    roster = coordinator.roster_store.roster
    others = tuple(user for user in roster.members if user.username != "user3")
    coordinator.roster_store.roster = replace(roster, members=others)
    ceremony = coordinator.request()
    deliver_replies(coordinator, token_rejection(ceremony.token, "user3"))
    coordinator.flow.forget(ceremony.id)
    return approved(coordinator, coordinator.request()), roster


def test_unverified_rejection_blocks_until_a_reason_is_recorded(coordinator, unverified):
    ceremony, _roster = unverified
    with pytest.raises(RefusedError, match=r"user3 cannot be verified.*may be out of date"):
        execute_ceremony(coordinator.flow, ceremony.id)
    execute_ceremony(coordinator.flow, ceremony.id, "I asked")
    (begun,) = coordinator.journal.find(JournalEvent.EXECUTION_BEGUN)
    assert begun.text("override_reason") == "I asked"
    assert "user3 cannot be verified" in begun.texts("findings")[0]
    assert check(coordinator, coordinator.request()).objections == ()


def test_unverified_rejection_is_checked_again_with_a_newer_roster(coordinator, unverified):
    ceremony, coordinator.roster_store.roster = unverified
    coordinator.flow.reload_roster()
    findings = check(coordinator, ceremony)
    assert [objection.kind for objection in findings.objections] == [Kind.REJECTION]


def test_rejection_applies_after_the_journal_has_been_archived(coordinator):
    first = coordinator.request()
    deliver_replies(coordinator, token_rejection(first.token, "user3"))
    coordinator.flow.session.close()
    coordinator.journal.set_aside()
    coordinator.flow = coordinator.new_flow()
    coordinator.log_in()
    other = coordinator.request(coordinator.a_signing(ecdsa(b"other")))
    assert rejected_by(check(coordinator, other).ceremonies) == ""
    ceremony = approved(coordinator, coordinator.request())
    with pytest.raises(RefusedError, match="user3 rejected this operation"):
        execute_ceremony(coordinator.flow, ceremony.id)


def test_next_token_goes_to_the_requests_folder_after_one_went_to_another_folder(coordinator):
    stored = coordinator.create()
    folder = copy_request(coordinator, stored, "shared")
    first = coordinator.issue(stored)
    # ``execute`` names the folder of a batch or transaction after its token.
    other = coordinator.new_folder("usb") / f"key-usage-pay-{first.token.digest.hex()[:8]}"
    other.mkdir()
    write_token_files(first.original, other, coordinator.journal, first.id)
    coordinator.flow.forget(first.id)
    second = coordinator.issue(stored)
    for existing in (folder, other):
        (token,) = send_tokens([second], existing.parent, coordinator.journal)
        assert [token.path.parent] == [*existing.parent.iterdir()] == [existing]
