# SPDX-License-Identifier: Apache-2.0
"""Tests that each set-up step's status is derived only from the facts."""

from dataclasses import replace

import pytest

from approver_gui.cluster.port import CertificateRole, RootOwner
from approver_gui.errors import CertificateError
from approver_gui.features.setup.cluster.chains import NAMES
from approver_gui.features.setup.config import ClusterConfig
from approver_gui.features.setup.facts import (
    AcceptedDoubts,
    ControlPlaneKind,
    HostState,
    InitialisationAttempt,
    IssuingCertificate,
    JournalFacts,
    SetupFacts,
)
from approver_gui.features.setup.steps import SetupStep as Step
from approver_gui.features.setup.steps import StepStatus, view, views
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.signing.checks import Finding, Verdict
from approver_gui.text import say
from tests.features.setup.memory_plane import unreachable
from tests.features.setup.stage import (
    ADMINS,
    BARE,
    CARD,
    CERTIFICATE_FILES,
    CHOSEN,
    CLUSTER_CONFIG,
    DOUBT,
    FINISHED,
    GOOD,
    INITIALISED,
    KEY,
    KNOWN,
    NEW,
    NOW,
    OURS,
    PLACED,
    REGISTERED,
    SIGNED,
    STOP,
    TAKEN,
    a_user,
    guarded,
    next_step,
    with_users,
)
from tests.hsm.approvers import key_of

BY_HAND = {"way": ControlPlaneKind.BY_HAND, "described": None}
SILENT = {"described": None, "aws_error": unreachable()}
STARTED = replace(BARE, state="INITIALIZE_IN_PROGRESS")
BEGUN = JournalFacts(attempt=InitialisationAttempt.UNKNOWN, attempted_at=NOW)
REFUSED = JournalFacts(attempt=InitialisationAttempt.REFUSED, why="Access denied.")
VERIFIED = JournalFacts(initialised_at=NOW, attempted_at=NOW, verified=("C8 good",))
TORN = CertificateError(say("Truncated"), say("a.csr ends early."), say("Fetch it."))
ELSEWHERE = IssuingCertificate(CARD, warning=say("It ends soon."))
UNSIGNED = replace(SIGNED, signed_findings=(), issuer=None)
LOST = replace(INITIALISED, issuer=None, is_ours=None)
NO_KEY = replace(CLUSTER_CONFIG, key=None)
ONE, BOTH = (a_user("user1"),), (a_user("user1"), a_user("user2"))
TWO_KEYS = Roster(
    tuple(
        RosterUser(name, "crypto-user", key=key_of(name).public) for name in ("user1", "user2")
    )
)
DONE, PASSED, NEXT = StepStatus.DONE, StepStatus.PASSED, StepStatus.NEXT
LATER, STOPPED = StepStatus.LATER, StepStatus.STOPPED


@pytest.mark.parametrize(
    ("facts", "step"),
    [
        (replace(NEW, cluster_id="", described=None), Step.CLUSTER),
        (NEW, Step.PAPERS),
        (replace(TAKEN, findings=(DOUBT,)), Step.VERIFY),
        (TAKEN, Step.AUTHORITY),
        (CHOSEN, Step.SIGN),
        (SIGNED, Step.INITIALISE),
        (INITIALISED, Step.HOST),
        (PLACED, Step.ACTIVATE),
        (with_users(), Step.USERS),
        (with_users(*BOTH), Step.REGISTER),
        (replace(REGISTERED, cluster_config=replace(CLUSTER_CONFIG, declined="")), Step.QUORUM),
        (REGISTERED, Step.KEY),
        (replace(FINISHED, rehearsed=None), Step.REHEARSE),
        (FINISHED, None),
    ],
)
def test_next_step_is_first_unfinished_step(facts: SetupFacts, step: Step | None):
    assert next_step(facts) is step
    statuses = [step_view.status for step_view in views(facts)]
    at = len(statuses) if step is None else list(Step).index(step)
    assert set(statuses[:at]) <= {DONE}
    assert statuses[at : at + 1] in ([NEXT], [])
    assert set(statuses[at + 1 :]) <= {LATER, DONE}
    for step_view in views(facts):  # finished steps show proof, others what is missing
        assert len(str(step_view.title).split()) <= 8
        assert str(step_view.undo)
        assert (step_view.proven if step_view.is_finished else step_view.missing) is not None, (
            step_view.step
        )


def test_irreversible_steps_say_they_cannot_be_undone():
    assert "cannot be undone" in str(view(NEW, Step.INITIALISE).undo)
    assert "never return to 1" in str(view(NEW, Step.QUORUM).undo)


CLUSTER = [
    ({"described": replace(BARE, state="DELETED")}, STOPPED, "deleted"),
    (SILENT, STOPPED, "No network"),
    (
        {"cluster_id": "", "described": None, "aws_error": unreachable()},
        STOPPED,
        "No network",
    ),
    ({"described": replace(BARE, hsms=())}, NEXT, "Charges start"),
    ({"described": replace(BARE, hsms=(), state="CREATE_IN_PROGRESS")}, NEXT, "Wait until"),
    ({"described": replace(BARE, hsms=(), state="PENDING_ROLLBACK")}, NEXT, "rolling back"),
    ({"described": replace(BARE, certificates={})}, NEXT, "Wait until"),
    (BY_HAND, PASSED, "entered manually"),  # a typed ID proves nothing
]
HOST = [
    ({"cluster_state": None, "at_host": None}, NEXT, "Install the issuing certificate"),
    ({"cluster_state": None, "at_host": HostState(error=unreachable())}, NEXT, "No network"),
    (
        {"cluster_state": None, "at_host": HostState(b"x", is_ours=False, path="/p")},
        NEXT,
        "/p contains a different",
    ),
    ({"cluster_state": None}, NEXT, "Configure cloudhsm-cli"),
    ({"cluster_state": None, "cli_error": unreachable()}, NEXT, "No network"),
    (
        {"at_host": HostState(b"x", is_ours=False)},
        STOPPED,
        "differs from the one in the working folder",
    ),
    ({"at_host": None}, DONE, "was not compared"),
    ({}, DONE, "its fingerprint matches. cloudhsm-cli can connect."),
]
VALUES = [
    ((("user", 1), ("quorum", 1)), ADMINS, NEXT, "Raise both quorum values to 2"),
    ((("user", 1), ("quorum", 1)), ADMINS[:1], NEXT, "is risky"),
    ((("user", 1), ("quorum", 2)), ADMINS, NEXT, "Raise"),
    ((("user", 2), ("quorum", 1)), ADMINS, STOPPED, "higher than"),
    ((("user", 2), ("quorum", 2)), ADMINS, DONE, "reports the quorum value 2"),
    ((("user", 3), ("quorum", 3)), ADMINS, DONE, "reports the quorum value 3"),
    ((), ADMINS, NEXT, "does not report"),
]


@pytest.mark.long
@pytest.mark.parametrize(
    ("step", "facts", "expected", "message"),
    [
        *((Step.CLUSTER, replace(NEW, **changes), *more) for changes, *more in CLUSTER),
        *((Step.HOST, replace(PLACED, **changes), *more) for changes, *more in HOST),
        *((Step.QUORUM, guarded(values, proved=who), *more) for values, who, *more in VALUES),
        (Step.CLUSTER, replace(SIGNED, **BY_HAND), DONE, "certificate files"),
        (Step.CLUSTER, replace(FINISHED, described=None), DONE, "through cloudhsm-cli"),
        # certificates and verification
        (Step.PAPERS, replace(NEW, folder_error=TORN), STOPPED, "a.csr"),
        (Step.PAPERS, replace(NEW, described=OURS), PASSED, "fetched elsewhere"),
        (Step.VERIFY, replace(NEW, described=OURS), PASSED, "Not proven"),
        (Step.VERIFY, replace(TAKEN, findings=(GOOD, STOP)), STOPPED, "C7: A sign"),
        (Step.VERIFY, replace(INITIALISED, findings=(STOP,)), STOPPED, "C7: A sign"),
        (
            Step.VERIFY,  # stays proven when roots expire
            replace(INITIALISED, findings=(GOOD, DOUBT), noted=VERIFIED),
            DONE,
            "C8: Passed",
        ),
        # CA and signature
        (Step.AUTHORITY, CHOSEN, DONE, "stored on this computer as ours"),
        (Step.AUTHORITY, replace(TAKEN, issuer=ELSEWHERE), DONE, "not on this computer"),
        (Step.AUTHORITY, replace(TAKEN, issuer=ELSEWHERE), DONE, "It ends soon."),
        (Step.AUTHORITY, LOST, NEXT, "Add the issuing"),
        (
            Step.AUTHORITY,
            replace(LOST, cluster_state=FINISHED.cluster_state),
            PASSED,
            "cloudhsm-cli can connect",
        ),
        (Step.SIGN, replace(SIGNED, signed_findings=(STOP,)), STOPPED, "does not match"),
        (Step.SIGN, UNSIGNED, LATER, "the issuing certificate needed to check it is missing"),
        (
            Step.SIGN,
            replace(UNSIGNED, described=OURS),
            PASSED,
            "needed to check it are missing",
        ),
        (Step.SIGN, replace(UNSIGNED, described=OURS, signed=None), PASSED, "not in"),
        # initialisation
        (Step.INITIALISE, replace(INITIALISED, is_ours=False), STOPPED, "someone else"),
        (Step.INITIALISE, replace(SIGNED, noted=BEGUN, **SILENT), STOPPED, "is not repeated"),
        (Step.INITIALISE, replace(SIGNED, noted=BEGUN), NEXT, "you can try again"),
        (Step.INITIALISE, replace(SIGNED, described=STARTED), NEXT, "Wait until"),
        (Step.INITIALISE, replace(SIGNED, noted=REFUSED), NEXT, "Access denied."),
        (
            Step.INITIALISE,
            replace(SIGNED, noted=BEGUN, **BY_HAND),
            NEXT,
            "to prove the initialisation, either",
        ),
        (
            Step.INITIALISE,
            replace(INITIALISED, noted=BEGUN, **BY_HAND),
            DONE,
            "trust the person who supplied it",
        ),
        (
            Step.INITIALISE,
            replace(SIGNED, noted=BEGUN, cluster_state=PLACED.cluster_state, **BY_HAND),
            DONE,
            "Only the configuration of cloudhsm-cli indicates",
        ),
        (
            Step.INITIALISE,
            replace(INITIALISED, is_ours=None, cluster_certificate=None),
            DONE,
            "not proven which issuing certificate",
        ),
        # users, registered keys, values, key
        (
            Step.USERS,
            with_users(a_user("user1"), a_user("user2", coverage="inconsistent")),
            STOPPED,
            "user2",
        ),
        (
            Step.USERS,
            with_users(*ONE, config=ClusterConfig()),
            NEXT,
            "Define the cluster's users",
        ),
        (Step.USERS, with_users(*ONE), NEXT, "Not created yet: user2 (crypto-user)."),
        (Step.REGISTER, REGISTERED, DONE, "unknown on this computer"),
        (Step.REGISTER, replace(REGISTERED, roster=TWO_KEYS), DONE, "user2 (crypto-user)."),
        (
            Step.REGISTER,
            with_users(
                *BOTH, config=replace(CLUSTER_CONFIG, key=replace(KEY, manage=0, use=0))
            ),
            DONE,
            "does not require any approvals",
        ),
        (Step.REGISTER, with_users(*BOTH, config=NO_KEY), NEXT, "First define the signing key"),
        (Step.QUORUM, REGISTERED, DONE, "Reason: two people"),
        (Step.KEY, replace(FINISHED, key=replace(KNOWN, use=3)), STOPPED, "3 / 2"),
        (
            Step.KEY,
            replace(FINISHED, key=replace(KNOWN, is_listed=True)),
            DONE,
            "owner's key list",
        ),
        (
            Step.KEY,
            replace(REGISTERED, cluster_config=NO_KEY),
            LATER,
            "Define the cluster's signing key",
        ),
    ],
)
def test_step_status_and_message_follow_from_facts(step, facts, expected, message):
    step_view = view(facts, step)
    assert step_view.status is expected
    assert message in f"{step_view.proven} | {step_view.missing}"


def test_warning_accepted_with_wording_of_version_0_1_stays_accepted():
    message = say("{paper} is missing, which can happen after initialisation.")
    csr, root = (
        Finding("C1", Verdict.DOUBT, message.format(paper=NAMES[place]))
        for place in (CertificateRole.CSR, RootOwner.MANUFACTURER)
    )
    stored = "The cluster's request is missing, as it may after the initialisation."
    accepted = AcceptedDoubts(("C1",), TAKEN.certificates_digest, "expected", NOW, (stored,))
    facts = replace(TAKEN, findings=(csr, root), noted=JournalFacts(acceptances=(accepted,)))
    assert facts.open_doubts == (root,)


def test_accepted_warning_applies_only_to_same_certificates_and_finding():
    doubted = replace(TAKEN, findings=(GOOD, DOUBT))
    accepted = AcceptedDoubts(
        ("C8",), doubted.certificates_digest, "renewed root is known", NOW, (str(DOUBT.words),)
    )
    facts = replace(doubted, noted=JournalFacts(acceptances=(accepted,)))
    assert view(facts, Step.VERIFY).status is DONE
    assert "C8. Reason: renewed root is known" in str(view(facts, Step.VERIFY).proven)
    assert (
        view(replace(facts, certificate_files=(CERTIFICATE_FILES[0],)), Step.VERIFY).status
        is NEXT
    )
    later = Finding("C8", Verdict.DOUBT, say("The hardware's certificate has expired, too."))
    assert replace(facts, findings=(GOOD, DOUBT, later)).open_doubts == (later,)
