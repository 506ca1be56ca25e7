# SPDX-License-Identifier: Apache-2.0
"""Tests for ``SetupRunner``: its stops, restarts, tokens and secrets."""

import gc
import shutil
from dataclasses import replace
from datetime import timedelta

import pytest

from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmRefusedError,
    RefusedError,
    WrongPassphraseError,
)
from approver_gui.features.setup.plan import AuthorityConfig, HostConfig
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.stops import Milestone, PartState, PasswordUse, Stage
from approver_gui.features.setup.steps import SetupStep
from approver_gui.flows.approving.code_exchange import CodeContent, content_of
from approver_gui.flows.cluster.setup_target import ByHandChoice
from approver_gui.flows.exchange.watched_folder import PATIENCE_SCANS
from approver_gui.flows.receipts.receipt import check_execution, read_signed_file
from approver_gui.flows.receipts.receipt_file import parse
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.requests import CreateUser, GenerateKeyPair
from approver_gui.keys.algorithms import KeyKind
from approver_gui.signing.messages import Secret
from approver_gui.tokens import codec
from tests.cli.console import everything_below
from tests.cli.setup_site import now
from tests.features.setup.cluster.certificate_builders import (
    DAY,
    certificates,
    of_length,
    signed_by,
    write_certificates,
)
from tests.features.setup.runs import CLUSTER, USER1, USER2, USER3, Run, password_of
from tests.flows.cluster_harness import fail_after, unknown_outcome
from tests.hsm.approvers import approved
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE, a_key
from tests.pki.foreign_drafts import certificate_of

pytestmark = pytest.mark.long

ONCE = {
    "hsm_creation_begun": 2,
    "authority_chosen": 1,
    "csr_signed": 1,
    "initialisation_begun": 1,
    "activation_begun": 1,
    "user_creation_begun": 3,
    "registration_begun": 3,
    "key_making_begun": 1,
    "execution_begun": 1,
}
WITH_ADMINS = {
    **ONCE,
    "cluster_creation_begun": 1,
    "user_creation_begun": 4,
    "registration_begun": 5,
    "quorum_setting_begun": 1,
    "execution_begun": 2,
}


@pytest.fixture
def run(tmp_path):
    run = Run(tmp_path)
    yield run
    run.runner.close()


@pytest.fixture
def aws_run(tmp_path):
    run = Run(tmp_path, admins=("admin", "sam"), at_aws=True)
    yield run
    run.runner.close()


def name_of(stop) -> str:
    user = getattr(stop, "user", None)
    return type(stop).__name__.removesuffix("Stop") + (f" {user.username}" if user else "")


def walk(run: Run) -> list[stops.Progress]:
    """Answer every stop, and return the progress at each one."""
    seen = [run.runner.run()]
    while not isinstance(seen[-1].stop, stops.FinishedStop):
        run.answer(seen[-1].stop)
        seen.append(run.runner.run())
    return seen


def visits(*names: str) -> list[str]:
    return [f"{kind} {name}" for name in names for kind in ("Visit", "Registration")]


def tokens(run: Run) -> list[str]:
    return [path.name for path in run.drive.glob("registration-*")]


def live_secrets() -> set[bytes]:
    return {own.reveal() for own in gc.get_objects() if type(own) is Secret}


# --- Whole runs ---


def test_embedded_run_stops_only_for_people_and_wipes_each_secret_after_its_last_use(run):
    assert run.runner.refresh().stop is None
    assert not run.site.places.journal_file.exists()
    seen = walk(run)
    assert [name_of(progress.stop) for progress in seen] == [
        *("Passphrase", "Backup", "RecoveryCode", "Password admin"),
        *visits("user2", "user3", "user1"),
        *("Approvals", "Finished"),
    ]
    assert [progress.is_passphrase_held for progress in seen[:4]] == [False, True, True, False]
    assert [progress.passwords_held for progress in seen[4:]] == [
        *(("admin",), ("admin", "user2"), ("admin",), ("admin", "user3"), ("admin",)),
        *(("user1",), ("user1",), ()),
    ]
    assert run.changes() == ONCE
    assert [progress.stage for progress in seen[3:5]] == [Stage.CLUSTER, Stage.PEOPLE]
    assert {part.state for part in seen[-1].milestones} == {PartState.DONE}
    assert [person.state.value for person in seen[6].people] == ["done", "current", "later"]
    left = sorted(path.suffix for path in run.drive.iterdir())
    assert left == [".json", *[".pem"] * 3, ".txt"]
    stored = b"".join(data for data in everything_below(run.site.folder).values() if data)
    assert b"password of" not in stored
    assert PASSPHRASE.encode() not in stored
    assert isinstance(run.new_runner().refresh().stop, stops.FinishedStop)


def test_aws_run_confirms_permanent_changes_and_has_both_hsms_before_the_first_user(aws_run):
    seen = walk(aws_run)
    names = [name_of(progress.stop) for progress in seen]
    assert [name for name in names if name != "Waiting"] == [
        *("UnknownRoot", "UnknownRoot", "Passphrase", "Backup", "RecoveryCode", "Initialise"),
        *("Host", "Password admin"),
        *visits("admin", "sam", "user2", "user3", "user1"),
        *("RaiseQuorum", "Approvals", "Key", "Approvals", "Finished"),
    ]
    assert not seen[names.index("Host")].stop.commands.advice
    first_visit = seen[names.index("Visit admin")]
    assert not first_visit.stop.needs_password
    assert [hsm.state for hsm in first_visit.facts.described.hsms] == ["ACTIVE"] * 2
    assert seen[names.index("Visit admin") - 1].stage is Stage.CLUSTER
    assert (aws_run.plan.target.cluster_id, aws_run.plane.zones) == (
        CLUSTER,
        ["zone-a", "zone-b"],
    )
    assert aws_run.changes() == WITH_ADMINS
    receipts = [parse(path.read_bytes()) for path in aws_run.drive.glob("*.receipt.json")]
    assert sorted(bool(receipt.signature) for receipt in receipts) == [False, True]


def test_new_runner_at_each_stop_repeats_no_change_and_removes_stale_tokens(aws_run):
    interrupted = set()
    while not isinstance(stop := aws_run.runner.run().stop, stops.FinishedStop):
        assert len(tokens(aws_run)) == isinstance(stop, stops.RegistrationStop)
        place = (name_of(stop), str(aws_run.changes()))
        if place in interrupted:
            aws_run.answer(stop)
        else:
            interrupted.add(place)
            aws_run.restart()
    assert aws_run.changes() == WITH_ADMINS
    assert len(aws_run.plane.created) == 1


# --- Creating the cluster ---


def test_cluster_is_not_created_again_after_a_lost_response(aws_run):
    aws_run.plane.loses_answer_of = "create"
    assert aws_run.runner.run().stop.is_outcome_unknown
    assert aws_run.runner.run().stop.is_outcome_unknown
    aws_run.restart()
    (candidate,) = aws_run.runner.run().stop.candidates
    aws_run.runner.cluster.use_cluster(candidate.cluster_id)
    assert isinstance(aws_run.runner.run().stop, stops.WaitingStop)
    assert (aws_run.plan.target.cluster_id, len(aws_run.plane.created)) == (CLUSTER, 1)


def test_unlisted_cluster_is_requested_again_only_after_aws_must_have_listed_it(aws_run):
    aws_run.plane.loses_answer_of = "create"
    aws_run.runner.run()
    aws_run.plane.created.clear()
    aws_run.runner.retry()
    assert aws_run.runner.run().stop.candidates == ()
    aws_run.skipped = timedelta(minutes=16)
    aws_run.runner.run()
    assert len(aws_run.plane.created) == 1


def test_plan_without_the_assigned_id_creates_another_cluster_only_on_request(aws_run):
    other = aws_run.new_runner()
    aws_run.runner.run()
    assert isinstance(other.run().stop, stops.EarlierClusterStop)
    assert len(aws_run.plane.created) == 1
    other.cluster.create_another_cluster()
    other.run()
    assert len(aws_run.plane.created) == 2


def test_no_hsm_is_added_until_the_plan_has_been_saved_with_the_id(aws_run):
    def refuse(_plan):
        raise unknown_outcome()

    aws_run.save_plan = refuse
    aws_run.restart()
    assert isinstance(aws_run.runner.run().stop, stops.FailureStop)
    assert aws_run.plane.zones == []


def test_hsm_is_not_requested_again_after_a_lost_response(aws_run):
    aws_run.plane.loses_answer_of = "create_hsm"
    assert aws_run.runner.run().stop.is_outcome_unknown
    for _ in range(6):
        aws_run.restart()
        aws_run.runner.run()
    assert aws_run.plane.zones == ["zone-a"]


def test_wait_for_aws_ends_through_polling_and_times_out(aws_run):
    assert aws_run.runner.run().stop.work is stops.AwsWork.FIRST_HSM
    aws_run.plane.delay = 5
    aws_run.runner.run()
    aws_run.skipped = timedelta(minutes=46)
    assert "Timed out" in str(aws_run.runner.run().stop.error.title)
    aws_run.runner.retry()
    aws_run.runner.run()
    polled = [aws_run.runner.poll().stop for _ in range(30)]
    assert isinstance(polled[-1], stops.UnknownRootStop)


@pytest.mark.parametrize("hsms", [1, 2])
def test_degraded_hsm_stops_the_run_until_it_is_active(aws_run, hsms):
    stop = aws_run.runner.run().stop
    while len(aws_run.plane.zones) < hsms:
        aws_run.answer(stop)
        stop = aws_run.runner.run().stop
    aws_run.plane.delay, aws_run.plane.is_degraded = 0, True
    changes, progress = aws_run.changes(), aws_run.runner.run()
    assert isinstance(progress.stop, stops.FailureStop)
    assert f"DEGRADED: {progress.facts.described.hsms[-1].hsm_id}." in str(progress.stop.error)
    assert (aws_run.changes(), len(aws_run.plane.zones)) == (changes, hsms)
    aws_run.plane.is_degraded = False
    aws_run.runner.retry()
    aws_run.until(stops.FinishedStop)
    assert (aws_run.changes(), len(aws_run.plane.zones)) == (WITH_ADMINS, 2)


# --- Certificates and the CA ---


def test_root_needs_its_fingerprint_and_warnings_need_a_reason(aws_run):
    aws_run.skipped = timedelta(days=80 * 365)
    aws_run.until(stops.UnknownRootStop)
    with pytest.raises(RefusedError, match="fingerprint"):
        aws_run.runner.cluster.confirm_root("00" * 32)
    with pytest.raises(RefusedError, match="no longer waiting"):
        aws_run.runner.cluster.initialise(CLUSTER)
    assert {w.check_id for w in aws_run.until(stops.WarningsStop).stop.warnings} == {"C8"}
    with pytest.raises(RefusedError, match="reason"):
        aws_run.runner.cluster.accept_warnings("")
    aws_run.runner.cluster.accept_warnings("expired, but valid at the time of issue")
    assert isinstance(aws_run.runner.run().stop, stops.PassphraseStop)


def test_backup_counts_only_with_its_code_and_a_skip_appears_in_the_report(run):
    stop = run.until(stops.RecoveryCodeStop).stop
    with pytest.raises(RefusedError, match="recovery code"):
        run.runner.cluster.confirm_backup("wrong")
    run.runner.pause()
    assert (bool(stop.code), list(run.backups.iterdir())) == (False, [])
    assert run.runner.run().stop.needs_passphrase
    with pytest.raises(WrongPassphraseError):
        run.runner.cluster.back_up(run.backups, Secret(OTHER_PASSPHRASE))
    assert not run.runner.run().is_passphrase_held
    run.runner.cluster.skip_backup("only a rehearsal")
    run.restart()
    progress = run.runner.run()
    assert progress.stop.use is PasswordUse.ACTIVATION
    states = {part.milestone: part.state for part in progress.milestones}
    assert states[Milestone.BACKED_UP] is PartState.SKIPPED
    sections = run.runner.flow.report().sections
    rows = {str(name): str(value) for section in sections for name, value in section.rows}
    assert rows["Backup of the private key"].endswith(": only a rehearsal")


def test_plan_can_name_another_ca_until_the_cluster_is_initialised(run):
    run.until(stops.BackupStop)
    progress = run.runner.pause()
    run.runner.state.plan = replace(run.plan, authority=AuthorityConfig("new", "New"))
    assert (progress.stop, progress.is_passphrase_held) == (None, False)
    facts = run.until(stops.PasswordStop).facts
    assert (facts.issuer.name, facts.is_ours) == ("new", True)


def test_csr_signed_elsewhere_is_found_on_the_drive_and_checked(run):
    folder = run.site.folder
    run.restart(
        authority=AuthorityConfig("", "", certificate=folder / "a", signed=folder / "b")
    )
    run.until(stops.SignElsewhereStop)
    for _ in range(2):
        run.runner.cluster.save_csr(run.drive)
    stop = run.runner.run().stop
    assert list(run.drive.glob("*.csr")) == [stop.saved]
    cas, others = (
        of_length(1, kind="P-384", begins=now() - DAY, ends=now() + 9000 * DAY) for _ in "ab"
    )
    csr = stop.saved.read_bytes()
    (run.drive / stop.issuer_name).write_bytes(certificates(cas)[0])
    (run.drive / stop.signed_name).write_bytes(certificates(others)[0])
    assert run.runner.poll().stop.problem is not None
    (run.drive / stop.signed_name).write_bytes(signed_by(cas[0], csr=csr, now=now()))
    assert run.runner.poll().stop.use is PasswordUse.ACTIVATION


def test_manual_run_shows_commands_and_accepts_files(aws_run):
    run = aws_run
    run.plane.create_hsm(CLUSTER, "zone-a")
    target = replace(run.plan.target, plane=ByHandChoice(CLUSTER, "eu-central-1"))
    run.restart(target=target, certificate_files=run.site.folder / "none")
    stop = run.runner.run().stop
    assert (len(stop.missing), len(stop.instruction.lines)) == (6, 4)
    run.runner.cluster.take_files(
        [write_certificates(run.site.folder / "papers", run.site.certificates(), CLUSTER)]
    )
    stop = run.until(stops.ManualStop).stop
    assert "initialize-cluster" in stop.instructions[0].lines[0]
    files = run.runner.flow.files
    returned = run.drive / f"{CLUSTER}_ClusterCertificate.crt"
    run.runner.cluster.take_files([shutil.copyfile(files.signed_place, returned)])
    assert run.runner.run().stop.commands.steps
    run.runner.pause()
    run.runner.state.plan = replace(run.plan, host=HostConfig(skip=True))
    assert run.runner.run().stop.step is SetupStep.HOST
    run.plane.initialise(CLUSTER, *map(files.read, (files.signed_place, files.issuer_place)))
    run.runner.flow.place_at_host()
    assert "create-hsm" in run.until(stops.ManualStop).stop.instructions[1].lines[0]
    run.plane.create_hsm(CLUSTER, "zone-b")
    assert isinstance(run.runner.run().stop, stops.VisitStop)


# --- People ---


def test_wrong_password_is_asked_again_and_is_not_kept(run):
    run.until(stops.RegistrationStop)
    run.restart()
    stop = run.runner.run().stop
    assert (stop.user, stop.is_new, stop.needs_password) == (USER2, False, True)
    with pytest.raises(HsmRefusedError):
        run.runner.begin_visit(password_of("someone else"))
    assert (run.runner.run().stop, run.runner.progress.passwords_held) == (stop, ())
    stop = run.until(stops.PasswordStop).stop
    with pytest.raises(HsmRefusedError):
        run.runner.give_password(password_of("someone else"))
    assert (run.runner.run().stop, run.runner.progress.passwords_held) == (stop, ())


def test_choosing_another_person_cancels_the_token_and_forgets_the_password(run):
    assert run.until(stops.RegistrationStop).stop.others == (USER3, USER1)
    run.runner.choose_person(USER1)
    progress = run.runner.run()
    assert (progress.stop.user, progress.passwords_held, tokens(run)) == (USER1, ("admin",), [])
    run.until(stops.FinishedStop)
    assert run.changes() == ONCE


@pytest.mark.parametrize("is_bare", [False, True])
def test_signers_certificate_is_named_although_other_public_keys_are_present(run, is_bare):
    run.sign(run.until(stops.RegistrationStop).stop, "user2")
    key = run.drive / "user2.pem"
    (run.drive / "card.crt").write_bytes(certificate_of(key.read_bytes()))
    key.write_bytes(a_key().public.pem())
    if is_bare:
        (reply,) = run.drive.glob("user2-*.json")
        (entry,) = codec.parse(reply.read_bytes()).entries
        (run.drive / "user2.sig").write_bytes(entry.signature)
        reply.unlink()
    for _scan in range(PATIENCE_SCANS + 2):
        problem = run.runner.poll().stop.token.problem
    assert str(problem.detail) == "card.crt is a certificate, not a public key."
    assert "-pubkey -noout" in str(problem.hint)


def test_key_is_registered_only_after_a_valid_reply_and_a_confirmation(run):
    stop = run.until(stops.RegistrationStop).stop
    with pytest.raises(RefusedError, match="missing"):
        run.runner.register_key()
    run.sign(stop, "user2")
    (run.drive / "user2.pem").rename(key := run.backups / "user2.pem")
    assert "public key is missing" in str(run.runner.poll().stop.token.problem.detail)
    run.runner.offer((("card.pem", certificate_of(key.read_bytes())),))
    assert "-pubkey -noout" in str(run.runner.poll().stop.token.problem.hint)
    run.runner.offer(((f"{run.runner.poll().stop.user.username}.key", a_key().der()),))
    assert "tell its owner to replace it" in str(run.runner.poll().stop.token.problem.hint)
    run.runner.add_files([key])
    shown = run.runner.poll().stop
    assert "contains a private key" in str(shown.token.problem)
    assert "registration_begun" not in run.changes()
    run.runner.register_key()
    (member,) = (member for member in run.runner.run().facts.roster.members if member.key)
    assert member.key.fingerprint() == shown.key_fingerprint


@pytest.mark.parametrize("kind", [stops.RegistrationStop, stops.ApprovalsStop])
def test_expired_token_is_removed_and_can_be_replaced(run, kind):
    old = run.until(kind).stop.token
    run.skipped = timedelta(minutes=11)
    assert run.runner.poll().stop.token.is_expired
    assert not old.saved.path.exists()
    run.skipped = timedelta()
    run.runner.replace_token()
    new = run.runner.run().stop.token
    assert (new.is_expired, new.digest == old.digest) == (False, False)
    run.until(stops.FinishedStop)


def test_drive_that_returns_after_a_restart_loses_the_old_token_and_its_signed_copy(run):
    stop = run.until(stops.RegistrationStop).stop
    run.sign(stop, "user2")
    (run.drive / "notes.json").write_text("{}")
    away = run.drive.rename(run.site.folder / "away")
    run.restart()
    run.until(stops.RegistrationStop)
    away.rename(run.drive)
    new = run.runner.poll().stop
    assert new.key_fingerprint is None
    names = {path.name for path in run.drive.iterdir()}
    assert names == {"notes.json", "user2.pem", new.token.saved.path.name}


def test_only_a_signed_test_text_stays_and_verifies_a_p384_receipt(run):
    config = run.plan.cluster_config
    run.restart(
        cluster_config=replace(config, key=replace(config.key, kind=KeyKind("ec-secp384r1")))
    )
    run.until(stops.ApprovalsStop)
    run.runner.replace_token()
    assert not list(run.drive.glob("*.txt"))
    run.until(stops.FinishedStop)
    run.runner.close()
    (path,) = run.drive.glob("*.receipt.json")
    receipt = parse(path.read_bytes())
    text = read_signed_file(path.with_name(receipt.sheet.sheet.payload.name), receipt)
    findings = check_execution(receipt, text)
    assert {it.verdict.value for it in findings} == {"good"}


def test_approvals_can_be_exchanged_as_qr_codes(run):
    stop = run.until(stops.ApprovalsStop).stop
    token = stop.token.saved.path.read_bytes()
    assert token in content_of(run.runner.token_parcel()).files.values()
    with pytest.raises(RefusedError, match="do not approve"):
        run.runner.add_scanned(CodeContent({"token.json": token}))
    run.runner.add_scanned(CodeContent({"signed.json": approved(token, "user1", "user3")}))
    assert run.runner.run().facts.rehearsed.approvers


def test_token_is_kept_and_saved_again_until_another_runner_has_used_its_own(run):
    first, stop = run.runner, run.until(stops.RegistrationStop).stop
    run.runner = run.new_runner()
    other = run.until(stops.RegistrationStop).stop
    assert stop.token.saved.path.exists()
    stop.token.saved.path.unlink()
    assert first.poll().stop.token.saved.path.exists()
    assert other.token.saved.path.exists()
    run.answer(other)
    assert [first.poll() for _ in range(5)][-1].stop.user == USER3
    assert tokens(run) == []


def test_user_that_is_missing_from_one_hsm_is_created_again(run):
    stop = run.until(stops.VisitStop).stop
    with Cluster.open(run.site.state) as cluster:
        cluster.set_fault(Fault(FaultKind.HSM_MISSING, 1))
        run.answer(stop)
        cluster.clear_faults()
    run.restart()
    assert run.until(stops.VisitStop).stop.is_new
    assert run.until(stops.RegistrationStop).facts.user(USER2).is_consistent


def test_token_is_saved_when_its_drive_is_connected(run):
    run.until(stops.VisitStop)
    run.drive.rmdir()
    token = run.until(stops.RegistrationStop).stop.token
    assert (token.saved, bool(token.problem), run.drive.exists()) == (None, True, False)
    run.drive.mkdir()
    assert run.runner.poll().stop.token.saved.path.parent == run.drive


@pytest.mark.parametrize("kind", [stops.VisitStop, stops.RegistrationStop, stops.ApprovalsStop])
def test_runner_does_not_repeat_what_another_runner_has_done(run, kind):
    stop = run.until(kind).stop
    first, drive = run.runner, run.drive
    if kind is not stops.VisitStop:  # keep the token where the other runner cannot remove it
        token = stop.token.saved.path.read_bytes()
    run.drive = run.backups
    run.runner = run.new_runner()
    run.until(stops.FinishedStop)
    run.runner, run.drive = first, drive
    if kind is not stops.VisitStop:
        stop.token.saved.path.write_bytes(token)
    run.answer(stop)
    assert isinstance(first.run().stop, stops.FinishedStop)
    assert run.changes() == ONCE


# --- Secrets, errors and the key ---


@pytest.mark.parametrize("how", ["pause", "forget", "idle"])
@pytest.mark.usefixtures("small_heap")
def test_no_secret_remains_in_memory(run, how):
    run.until(stops.RegistrationStop)
    assert password_of("admin").reveal() in live_secrets()
    run.skipped = timedelta(minutes=14)
    run.runner.note_input()
    run.skipped = timedelta(minutes=28)
    assert run.runner.poll().passwords_held == ("admin", "user2")
    run.skipped = timedelta(minutes=30 if how == "idle" else 28)
    runner = run.runner
    actions = {"pause": runner.pause, "forget": runner.forget_secrets, "idle": runner.poll}
    progress = actions[how]()
    assert progress.passwords_held == ()
    run.site.asked.clear()  # the harness keeps every request
    gc.collect()
    assert not {password_of(name).reveal() for name in ("admin", "user2")} & live_secrets()


def test_pause_cancels_the_token_and_removes_its_file(run):
    run.until(stops.RegistrationStop)
    assert run.runner.pause().stop is None
    assert (tokens(run), "registration_cancelled" in run.site.event_names()) == ([], True)
    assert run.runner.poll().stop is None


def test_unknown_outcome_stops_the_run_and_is_checked_but_not_repeated(run):
    run.site.faults[CreateUser] = fail_after(unknown_outcome())
    run.site.faults[GenerateKeyPair] = fail_after(unknown_outcome())
    with pytest.raises(HsmOutcomeUnknownError):
        run.until(stops.RegistrationStop)
    with pytest.raises(RefusedError, match="no longer waiting"):
        run.runner.begin_visit(password_of("user2"))
    assert run.runner.poll().stop.is_outcome_unknown
    del run.site.faults[CreateUser]
    run.runner.retry()
    assert run.until(stops.FailureStop).stop.step is SetupStep.KEY
    run.runner.retry()
    assert run.until(stops.FinishedStop).facts.key.is_listed
    assert run.changes() == ONCE


def test_existing_key_that_differs_from_the_plan_is_refused_until_the_label_changes(run):
    run.until(stops.FinishedStop)
    key = replace(run.plan.cluster_config.key, use=3)
    run.restart(cluster_config=replace(run.plan.cluster_config, key=key))
    assert "Another key has this label" in str(run.until(stops.FailureStop).stop.error.title)
    run.restart(
        cluster_config=replace(run.plan.cluster_config, key=replace(key, label="second"))
    )
    assert run.until(stops.ApprovalsStop).facts.key.label == "second"
