# SPDX-License-Identifier: Apache-2.0
"""The status of each set-up step: its evidence, what is missing, how to undo it.

Everything is derived from the facts, by one function per step.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import asdict, dataclass, replace
from enum import Enum

from approver_gui.cluster.port import AwsClusterState
from approver_gui.errors import OtherClusterError, RefusedError, UnknownHsmsError
from approver_gui.features.setup.cluster.certificates import download_names
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.cost import hsm_count_text
from approver_gui.features.setup.facts import (
    ControlPlaneKind,
    HostState,
    InitialisationAttempt,
    KnownKey,
    SetupFacts,
)
from approver_gui.flows.ceremony.operations.checks import extraction_warning
from approver_gui.flows.ceremony.operations.kinds import NewKeyConfig, is_extractable_fixed
from approver_gui.hsm.types import Role, Service
from approver_gui.keys.team.quorum import ClusterQuorum, quorum_of
from approver_gui.signing.checks import Finding, Verdict, worst_verdict
from approver_gui.text import Sentence, joined, say, utc
from approver_gui.tokens.findings import VERDICT_LABELS, with_verdict


class SetupStep(Enum):
    """The steps of a set-up, in order."""

    CLUSTER = "cluster"
    PAPERS = "papers"
    VERIFY = "verify"
    AUTHORITY = "authority"
    SIGN = "sign"
    INITIALISE = "initialise"
    HOST = "host"
    ACTIVATE = "activate"
    USERS = "users"
    REGISTER = "register"
    QUORUM = "quorum"
    KEY = "key"
    REHEARSE = "rehearse"


@dataclass(frozen=True, slots=True)
class StepResult:
    """The progress of one step, its evidence, and what is missing or wrong."""

    status: StepStatus  # NEXT for any open step, regardless of the steps before it
    proven: Sentence | None = None
    missing: Sentence | None = None


def proven(message: Sentence) -> StepResult:
    return StepResult(StepStatus.DONE, message)


def done_earlier(message: Sentence) -> StepResult:
    return StepResult(StepStatus.PASSED, message)


def missing(message: Sentence, known: Sentence | None = None) -> StepResult:
    return StepResult(StepStatus.NEXT, known, message)


def wrong(message: Sentence, known: Sentence | None = None) -> StepResult:
    return StepResult(StepStatus.STOPPED, known, message)


def listed(items: Iterable[Sentence | str]) -> Sentence:
    """Join items with commas into one ``Sentence``, sanitising each separately."""
    return say("{what}").format(what=tuple(items) or say("none"))


UNDO = {
    SetupStep.CLUSTER: say(
        "To undo this, delete the HSMs and then the cluster. AWS keeps a backup and charges"
        " for the hours used until then."
    ),
    SetupStep.PAPERS: say(
        "There is nothing to undo: the files are copies, and the cluster is unchanged."
    ),
    SetupStep.VERIFY: say(
        "There is nothing to undo: this step only runs checks. An accepted warning stays in"
        " the journal."
    ),
    SetupStep.AUTHORITY: say(
        "Until the cluster is initialised, you can undo this by choosing another issuing"
        " certificate. After that, the choice is permanent."
    ),
    SetupStep.SIGN: say(
        "Until the cluster is initialised, you can undo this by choosing another issuing"
        " certificate and signing again."
    ),
    SetupStep.INITIALISE: say(
        "This cannot be undone: a cluster can only be initialised once. To use a different"
        " issuing certificate, you must create a new cluster."
    ),
    SetupStep.HOST: say(
        "This can be undone: the previous certificate is kept in the same folder, with the"
        " date in its name."
    ),
    SetupStep.ACTIVATE: say(
        "This cannot be undone: it sets the first admin's password. The password can be"
        " changed, but if it is lost and there is no other admin, users can no longer be"
        " managed."
    ),
    SetupStep.USERS: say(
        "This can be undone: an admin can delete a user who no longer owns any keys."
    ),
    SetupStep.REGISTER: say(
        "A registration cannot be withdrawn, but the user can replace it by registering"
        " another key."
    ),
    SetupStep.QUORUM: say(
        "This cannot be undone: once raised, a quorum value can never return to 1. You can"
        " change it to another value with the required approvals."
    ),
    SetupStep.KEY: say(
        "The key's quorum values (M) cannot be changed. For different values, generate a new"
        " key. Deleting a key needs no approvals. The attribute destroyable=false is meant to"
        " prevent it, but this is unconfirmed."
    ),
    SetupStep.REHEARSE: say(
        "This cannot be undone: it creates a signature. The signed text states that it is a"
        " rehearsal and makes no commitments."
    ),
}


# --- Steps before the first login ---

_DELETION_STATES = (AwsClusterState.DELETING, AwsClusterState.DELETED)
_ROLLED_BACK = (AwsClusterState.PENDING_ROLLBACK, AwsClusterState.ROLLING_BACK)
_BUSY_STATES = (AwsClusterState.CREATING, AwsClusterState.UPDATING, AwsClusterState.MODIFYING)


def cluster(facts: SetupFacts) -> StepResult:  # noqa: PLR0911 -- one for each standing
    described = facts.described
    if not facts.cluster_id:
        if facts.aws_error:
            return wrong(_plane(facts))
        return missing(say("Choose an existing cluster, or create one."))
    named = say("{cluster}").format(cluster=facts.cluster_id)
    if facts.way is ControlPlaneKind.BY_HAND:
        message = say(
            "{cluster} was entered manually, so AWS is not queried. All other information"
            " comes from its certificate files and from cloudhsm-cli."
        )
        is_shown = facts.is_verified or facts.is_initialised
        return (proven if is_shown else done_earlier)(message.format(cluster=named))
    if described is None:
        if facts.is_initialised:
            message = say("The certificate of {cluster} is in the working folder. {why}")
            if facts.answers:
                message = say("{cluster} is reachable through cloudhsm-cli. {why}")
            return proven(message.format(cluster=named, why=_plane(facts)))
        return wrong(_plane(facts))
    if described.state in _DELETION_STATES:
        return wrong(
            say("{cluster} is being deleted or has been deleted.").format(cluster=named)
        )
    if degraded := [
        hsm.hsm_id for hsm in described.hsms if hsm.state == AwsClusterState.DEGRADED
    ]:
        message = say(
            "AWS reports these HSMs as DEGRADED: {hsms}. Wait until they are active or"
            " replaced, or delete them in the AWS console."
        )
        return wrong(message.format(hsms=listed(degraded)))
    if not described.hsms:
        if described.state in _BUSY_STATES:
            return missing(say("The cluster is being created. Wait until it is ready."))
        if described.state in _ROLLED_BACK:
            return missing(
                say("AWS is rolling back the cluster. Wait until the rollback has finished.")
            )
        return missing(
            say("The cluster has no HSM yet. Add one. Charges start when you do."),
            say("The control plane reports that {cluster} exists.").format(cluster=named),
        )
    if not described.is_initialised and not described.certificates:
        return missing(
            say("The first HSM is being created. Wait until its certificates are available.")
        )
    message = say(
        "According to the control plane, {cluster} has {hsms} ({kind}) and is in the state"
        " {state}."
    )
    hsms = hsm_count_text(len(described.hsms))
    kind = described.hsm_type or say("type not reported")
    return proven(message.format(cluster=named, hsms=hsms, kind=kind, state=described.state))


def certificate_files(facts: SetupFacts) -> StepResult:
    if error := facts.folder_error:
        message = say("{title}: {detail}")
        return wrong(message.format(title=error.title, detail=error.detail))
    if not facts.missing:
        message = say(
            "The CSR, three certificates and both root certificates are in the working"
            " folder. The combined digest of these files starts with {digest}."
        )
        return proven(message.format(digest=facts.certificates_digest[:16]))
    if facts.is_initialised:
        message = say(
            "The cluster is initialised, but these files are not in the working folder:"
            " {files}. They were fetched elsewhere or not at all."
        )
        return done_earlier(message.format(files=listed(facts.missing)))
    message = say("Missing: {files}.")
    if facts.is_request_alone:
        message = say(
            "Missing: {files}. On the issuing CA's computer, you can sign the CSR without"
            " these files: choose the CA, then check the comparison words of the CSR's key."
        )
    return missing(message.format(files=listed(download_names(facts.missing))))


def verify(facts: SetupFacts) -> StepResult:  # noqa: PLR0911 -- one for each standing
    noted = facts.noted
    if facts.stops:
        message = say("Verification failed: {findings}")
        return wrong(message.format(findings=findings_text(facts.stops)))
    if facts.is_initialised and noted.initialised_at and noted.verified:
        message = say(
            "Verified on this computer before initialisation was requested on {at}. Results in"
            " the journal: {found}."
        )
        return proven(
            message.format(at=noted.attempted_at, found=verdicts_text(noted.verified))
        )
    if not facts.findings:
        if facts.is_initialised:
            message = say(
                "Not proven: the cluster was initialised without the certificate files in"
                " this folder having been checked first."
            )
            return done_earlier(message)
        return missing(say("Import all certificate files before checking them."))
    if facts.open_doubts:
        message = say("Resolve these warnings, or accept them with a reason: {findings}")
        return missing(message.format(findings=findings_text(facts.open_doubts)), _CHAINS)
    if not facts.doubts:
        return proven(_CHAINS)
    message = say("{chains} These warnings were accepted on {at}: {checks}. Reason: {reason}.")
    last = facts.accepted[-1]
    checks = listed(finding.check_id for finding in facts.doubts)
    return proven(message.format(chains=_CHAINS, at=last.at, checks=checks, reason=last.reason))


def authority(facts: SetupFacts) -> StepResult:
    issuer = facts.issuer
    if issuer is None:
        if facts.answers:
            message = say(
                "cloudhsm-cli can connect, so its host has the issuing certificate. The"
                " certificate is not in the working folder."
            )
            return done_earlier(message)
        if facts.is_initialised:
            return missing(
                say("Add the issuing certificate that this cluster was initialised with.")
            )
        return missing(say("Create, import or choose an issuing certificate."))
    where = say("its private key is not on this computer")
    cert = issuer.paper
    if issuer.name:
        where = say("its private key is stored on this computer as {name}").format(
            name=issuer.name
        )
    message = say("Issuing certificate {subject}, valid until {until}; {where}.")
    until = utc(cert.valid_until)[:10] if cert.valid_until else say("no date")
    known = message.format(subject=cert.subject, until=until, where=where)
    return proven(joined(known, issuer.warning))


def sign(facts: SetupFacts) -> StepResult:  # noqa: PLR0911 -- one for each standing
    if facts.signed is None:
        if facts.is_initialised:
            return done_earlier(
                say(
                    "The cluster is initialised, but the signed certificate that was sent to"
                    " it is not in the working folder."
                )
            )
        if facts.is_request_alone:
            message = say(
                "Nothing on this computer proves that the CSR's key belongs to the HSM. Type"
                " the key's comparison words, as shown on the computer that verified the"
                " cluster, then sign."
            )
            return missing(message)
        return missing(
            say("Sign the CSR, either here or on the computer that has the CA's key.")
        )
    findings = facts.signed_findings
    if worst_verdict(findings) is Verdict.STOP and not facts.is_initialised:
        message = say("The signed certificate does not match: {findings}")
        return wrong(
            message.format(findings=findings_text(with_verdict(findings, Verdict.STOP)))
        )
    if not findings:
        if facts.is_initialised:
            return done_earlier(
                say(
                    "A signed certificate is present, but the CSR and issuing certificate"
                    " needed to check it are missing."
                )
            )
        return missing(
            say(
                "A signed certificate is present, but the issuing certificate needed to check"
                " it is missing."
            )
        )
    message = say(
        "The signed certificate contains the CSR's key, and its signature was verified with"
        " the issuing certificate. {doubts}"
    )
    doubts = with_verdict(findings, Verdict.DOUBT)
    return proven(
        message.format(doubts=findings_text(doubts) if doubts else say("No warnings."))
    )


def initialise(facts: SetupFacts) -> StepResult:  # noqa: PLR0911 -- one for each standing
    noted = facts.noted
    described = facts.described
    if facts.is_ours is False:
        message = say(
            "The cluster's certificate does not match its CSR, or was not signed with the"
            " issuing certificate in the working folder. Either someone else initialised the"
            " cluster, or this is the wrong issuing certificate."
        )
        return wrong(message)
    if facts.is_ours and facts.issuer and facts.cluster_certificate:
        message = say(
            "The cluster's certificate has the fingerprint {fingerprint} and was signed by"
            " {subject}."
        )
        if described is None:
            message = say(
                "According to the imported file, the cluster's certificate has the"
                " fingerprint {fingerprint} and was signed by {subject}. That the file came"
                " from this cluster cannot be verified, so you must trust the person who"
                " supplied it."
            )
        prefix = facts.cluster_certificate.fingerprint.hex()[:16]
        return proven(message.format(fingerprint=prefix, subject=facts.issuer.paper.subject))
    if facts.answers:
        message = say(
            "cloudhsm-cli lists users, so the cluster that it is connected to is"
            " initialised. Only the configuration of cloudhsm-cli indicates that this is the"
            " same cluster."
        )
        return proven(message)
    if facts.is_initialised:
        message = say(
            "The control plane reports that the cluster is initialised. It is not proven which"
            " issuing certificate was used."
        )
        return proven(message)
    if described is not None and described.state == AwsClusterState.INITIALIZING:
        return missing(say("The cluster is being initialised. Wait until this has finished."))
    if noted.attempt is InitialisationAttempt.UNKNOWN and facts.way is ControlPlaneKind.BY_HAND:
        return missing(
            say(
                "Run the AWS CLI command. Then, to prove the initialisation, either import the"
                " cluster's certificate or prepare the host so that cloudhsm-cli can connect."
            ),
            say("The checks were run on {at}.").format(at=noted.attempted_at),
        )
    if noted.attempt is InitialisationAttempt.UNKNOWN and described is None:
        message = say(
            "Initialisation was requested on {at}, but no response was received. The request"
            " is not repeated until the cluster's state has been checked: {why}"
        )
        return wrong(message.format(at=noted.attempted_at, why=_plane(facts)))
    if noted.attempt is InitialisationAttempt.REFUSED:
        message = say("The last attempt was refused: {why} The cluster is not initialised.")
        return missing(message.format(why=noted.why or say("no reason was recorded.")))
    if noted.attempt is InitialisationAttempt.UNKNOWN:
        message = say(
            "Initialisation was requested, but no response was received. The control plane"
            " reports that the cluster is not initialised, so you can try again."
        )
        return missing(message)
    return missing(say("The cluster is not initialised."))


def _plane(facts: SetupFacts) -> Sentence:
    error = facts.aws_error
    if error is None:
        return say("AWS was not queried.")
    message = say("Cannot query the control plane: {title}. {detail}")
    return message.format(title=error.title, detail=error.detail)


def verdicts_text(results: Iterable[str]) -> Sentence:
    """Describe the results that the journal stores, such as ``C1 good``."""
    pairs = (result.partition(" ") for result in results)
    return listed(
        say("{where}: {why}").format(where=check_id, why=VERDICT_LABELS.get(code, code))
        for check_id, _space, code in pairs
    )


def findings_text(findings: Iterable[Finding]) -> Sentence:
    lines = [
        say("{where}: {why}").format(where=finding.check_id, why=finding.words)
        for finding in findings
    ]
    return joined(*lines) if lines else say("none")


_CHAINS = say(
    "Both certificate chains lead to known or confirmed roots, and the CSR belongs to the HSM."
)


# --- Steps that use cloudhsm-cli ---


def host(facts: SetupFacts) -> StepResult:  # noqa: PLR0911 -- one for each standing
    state = facts.at_host or HostState()
    error = facts.cli_error
    if isinstance(error, UnknownHsmsError):
        return wrong(say("{title}: {detail}").format(title=error.title, detail=error.detail))
    if state.is_ours:
        known = say(
            "The issuing certificate was read back from {path}, and its fingerprint matches."
        ).format(path=state.path)
        if facts.answers:
            return proven(say("{known} cloudhsm-cli can connect.").format(known=known))
        why = say("it does not list any users yet.")
        if error:
            why = say("it cannot connect: {title}. {detail}")
            why = why.format(title=error.title, detail=error.detail)
        if isinstance(error, RefusedError):  # it responds, so installing again will not help
            why = joined(why, error.hint)
        return missing(say("Configure cloudhsm-cli: {why}").format(why=why), known)
    if facts.answers and state.is_ours is False:
        message = say(
            "The issuing certificate at {path} differs from the one in the working folder."
        )
        return wrong(message.format(path=state.path), say("cloudhsm-cli can connect."))
    if facts.answers:
        return proven(
            say(
                "cloudhsm-cli can connect. The certificate on its host was not compared with a"
                " local copy."
            )
        )
    if state.error:
        message = say("Cannot check the host: {title}. {detail}")
        return missing(message.format(title=state.error.title, detail=state.error.detail))
    if state.is_ours is False:
        message = say(
            "{path} contains a different certificate. Install the issuing certificate there."
        )
        return missing(message.format(path=state.path))
    if isinstance(error, OtherClusterError):
        return missing(joined(error.detail, error.hint))
    return missing(say("Install the issuing certificate on the host that runs cloudhsm-cli."))


def activate(facts: SetupFacts) -> StepResult:
    if facts.is_activated:
        return proven(
            say("cloudhsm-cli lists users, and none of them is an unactivated admin.")
        )
    return missing(say("The first admin has no password yet."))


def users(facts: SetupFacts) -> StepResult:
    if not facts.cluster_config.users:
        return missing(say("Define the cluster's users."))
    if facts.is_activated and (differing := facts.differing()):
        return wrong(differing[0])
    if lacking := facts.lacking():
        return missing(say("Not created yet: {users}.").format(users=_named(lacking)))
    message = say("cloudhsm-cli lists {users}, each consistent across all HSMs.")
    return proven(message.format(users=_named(filter(facts.user, facts.cluster_config.users))))


def register(facts: SetupFacts) -> StepResult:
    wanted = [
        user
        for user in facts.cluster_config.to_register
        if user.user_id not in facts.noted.left
    ]
    if not wanted:
        if facts.cluster_config.key is None:
            return missing(say("First define the signing key and its approvers."))
        return proven(say("The chosen configuration does not require any approvals."))
    if lacking := facts.unregistered():
        return missing(say("No key registered yet: {users}.").format(users=_named(lacking)))
    message = say("cloudhsm-cli lists a registered key for each of {users}.")
    summary = message.format(users=_named(wanted))
    known = {(member.username, member.role) for member in facts.roster.members if member.key}
    if unknown := [user for user in wanted if (user.username, user.role.value) not in known]:
        message = say(
            "{told} The keys of these users are unknown on this computer, so their approvals"
            " cannot be counted: {users}."
        )
        return proven(message.format(told=summary, users=_named(unknown)))
    return proven(summary)


def quorum(facts: SetupFacts) -> StepResult:  # noqa: PLR0911 -- one for each standing
    config = facts.cluster_config
    state = facts.cluster_state
    user = state.quorum_value(Service.USER) if state else None
    quorum_value = state.quorum_value(Service.QUORUM) if state else None
    if user is None or quorum_value is None:
        return missing(say("cloudhsm-cli does not report the quorum values."))
    summary = say(
        "cloudhsm-cli reports the quorum value {user} for the user service and {quorum} for"
        " the quorum service."
    ).format(user=user, quorum=quorum_value)
    if config.admin_quorum is None:
        if not config.declined:
            return missing(
                say(
                    "Decide whether several admins must approve user management. If not, give"
                    " a reason."
                ),
                summary,
            )
        message = say("{told} User management requires no approvals. Reason: {reason}.")
        declined = message.format(told=summary, reason=config.declined)
        return proven(summary if user > 1 else declined)
    if user > quorum_value:
        return wrong(
            say(
                "The value for the user service is higher than the value for the quorum"
                " service. Raise the value for the quorum service."
            ),
            summary,
        )
    if min(user, quorum_value) >= config.admin_quorum:
        return proven(summary)
    proved = [admin.username for admin in facts.proved()]
    subject = ClusterQuorum(Service.USER, config.admin_quorum, proved)
    admins = quorum_of(subject, facts.team).without_policy
    if not admins.is_met:
        caution = admins.low_reserve_warning(say("User management"))
        message = say(
            "{caution} Only admins whose registered key has been proven to work are counted."
        )
        return missing(message.format(caution=caution or ""), summary)
    message = say(
        "Raise both quorum values to {needed}. Admins whose registered key is known to work:"
        " {able}."
    )
    return missing(message.format(needed=admins.needed, able=admins.votes), summary)


def key(facts: SetupFacts) -> StepResult:  # noqa: PLR0911 -- one for each standing
    actual = facts.key
    config = facts.cluster_config.key
    if label := facts.after_restore.missing_key:
        message = say(
            "The restored cluster has no key {label}. Restore a newer backup. To generate"
            " another key instead, give it a new label in the plan."
        )
        return wrong(message.format(label=label))
    if actual is None:
        if config is None:
            return missing(say("Define the cluster's signing key."))
        message = say(
            "The key {label} has not been generated or found yet. Its owner, {owner}, must"
            " generate it or look it up on the cluster."
        )
        return missing(message.format(label=config.label, owner=config.owner))
    source = say("Generation recorded in the journal")
    if actual.is_listed:
        source = say("Found in the owner's key list")
    if actual.changed_shares:
        source = say("Last listed on this computer")
    shared = listed(actual.share_with) if actual.share_with else say("no one")
    message = say(
        "Key {label} ({reference}), owned by {owner} and shared with {shared}. Managing the"
        " key requires {manage} approvals, and using it requires {use}. {source}, {at}."
    )
    summary = message.format(**asdict(actual), shared=shared, source=source)
    if config and key_differences(actual, config, facts):
        return wrong(_mismatch(actual, config, facts), summary)
    if config and actual.destroyable and config.destroyable is False:
        message = say(
            "The key's attribute destroyable is true, but the plan requires false. Change the"
            " attribute or the plan."
        )
        return wrong(message, summary)
    if not actual.use:
        return proven(summary)
    return proven(joined(summary, sheet_rule(facts)))


def sheet_rule(facts: SetupFacts) -> Sentence:
    """Describe whether the approval policy requires sheets."""
    if facts.roster.policy.requires_sheet:
        return say("The approval policy requires a signed sheet with each approval.")
    return say("The approval policy does not require signed sheets.")


def rehearse(facts: SetupFacts) -> StepResult:
    done = facts.rehearsed
    if done is None:
        return missing(say("Sign the rehearsal file with the key, like any other file."))
    message = say(
        "According to the journal, operation {id} signed the rehearsal file on {at},"
        " approved by {approvers}, and the signature was verified with the public key. The HSM"
        " does not log signing operations."
    )
    approvers = (
        listed(done.approvers) if done.approvers else say("no one (no approvals required)")
    )
    shown_id = done.operation_id or done.ceremony
    return proven(message.format(id=shown_id, at=done.at, approvers=approvers))


def _changed_users(facts: SetupFacts) -> set[str]:
    """Return the crypto users whose access to the key was changed after the set-up."""
    users = (user_id.partition("/") for user_id in facts.noted.joined | facts.noted.left)
    names = {name for role, _, name in users if role == Role.CRYPTO_USER.value}
    return names.union(facts.key.changed_shares if facts.key else ())


def _sharing_warning(facts: SetupFacts) -> Sentence | None:
    """Return a warning if later changes have left the key with other users than planned."""
    actual = facts.key
    config = facts.cluster_config.key
    if not (actual and config) or key_differences(actual, config, facts):
        return None
    planned = {it for it in config.share_with if facts.user(UserConfig(it, Role.CRYPTO_USER))}
    if names := sorted(planned - {*actual.share_with}):
        message = say(
            "This computer has not seen the key {label} shared with {users}. To check, log in"
            " as its owner or connect through the executor."
        )
    else:
        names = sorted({*actual.share_with} - planned)
        message = say("The key {label} is also shared with {users}, whom the plan omits.")
    return message.format(label=actual.label, users=listed(names)) if names else None


def _removed_warning(facts: SetupFacts) -> Sentence | None:
    """Return a warning if the plan lists users whom a change of people has removed."""
    left = (it for it in facts.cluster_config.users if it.user_id in facts.noted.left)
    names = [it.username for it in left if facts.is_activated and not facts.user(it)]
    message = say(
        "The plan does not create these removed users again: {users}. Delete them from the"
        " plan, or add them on the Team tab."
    )
    return message.format(users=listed(names)) if names else None


def _described(key: KnownKey | NewKeyConfig, facts: SetupFacts) -> tuple[object, ...]:
    """Return a key's settings, without the users whom a later change concerns."""
    users_ = {*key.share_with} - _changed_users(facts)
    return key.label, key.owner, key.manage, key.use, ", ".join(sorted(users_))


def _mismatch(key: KnownKey, config: NewKeyConfig, facts: SetupFacts) -> Sentence:
    """Explain how a key differs from the plan."""
    names = sorted({*key.share_with} - {*config.share_with} - _changed_users(facts))
    whole = replace(config, share_with=(*config.share_with, *names))
    if key_differences(key, whole, facts):
        message = say("The key differs from your set-up choices: {what}.")
        return message.format(what=key_differences(key, config, facts))
    message = say(
        "The key {label} is still shared with {users}, whom the plan omits. Add them to"
        " share_with again, or list them under leaving to remove them."
    )
    return message.format(label=key.label, users=listed(names))


def key_differences(key: KnownKey, config: NewKeyConfig, facts: SetupFacts) -> str:
    kinds = key.kind or config.kind.value, config.kind.value
    pairs = (*zip(_described(key, facts), _described(config, facts), strict=True), kinds)
    return ", ".join(f"{is_} / {wanted}" for is_, wanted in pairs if is_ != wanted)


def _named(users_: Iterable[UserConfig]) -> Sentence:
    return listed(f"{user.username} ({user.role.value})" for user in users_)


# --- All steps ---


class StepStatus(Enum):
    """The status of a step within the whole set-up."""

    DONE = "done"
    PASSED = "passed"  # done earlier but not proven here; the step's message explains why
    NEXT = "next"
    LATER = "later"
    STOPPED = "stopped"


@dataclass(frozen=True, slots=True)
class StepView:
    """One set-up step, as displayed to the user."""

    step: SetupStep
    status: StepStatus
    title: Sentence
    proven: Sentence | None  # what is proven, and the evidence
    missing: Sentence | None  # what is missing or wrong
    undo: Sentence  # whether and how it can be undone
    warning: Sentence | None = None  # shown regardless of the step's status

    @property
    def is_finished(self) -> bool:
        return self.status in (StepStatus.DONE, StepStatus.PASSED)


def views(facts: SetupFacts) -> tuple[StepView, ...]:
    step_views: list[StepView] = []
    has_next = False
    for step, (title, judge) in STEP_TABLE.items():
        judged = judge(facts)
        status = judged.status
        if has_next and status is StepStatus.NEXT:
            status = StepStatus.LATER
        has_next = has_next or status in (StepStatus.NEXT, StepStatus.STOPPED)
        warnings = [*filter(None, _warnings(step, facts))]
        warning = joined(*warnings) if warnings else None
        texts = (title, judged.proven, judged.missing, UNDO[step], warning)
        step_views.append(StepView(step, status, *texts))
    return tuple(step_views)


def _warnings(step: SetupStep, facts: SetupFacts) -> Iterator[Sentence | None]:
    if step in (SetupStep.KEY, SetupStep.REHEARSE):
        yield _leaving(facts)
    if step is SetupStep.USERS:
        yield _removed_warning(facts)
        yield from facts.after_restore.user_warnings
    elif step is SetupStep.REGISTER and facts.key_doubts:
        yield say("{what}").format(what=tuple(it.message for it in facts.key_doubts))
    elif step is SetupStep.KEY:
        yield from facts.after_restore.key_warnings or (_sharing_warning(facts),)


def _leaving(facts: SetupFacts) -> Sentence | None:
    if facts.extractable and is_extractable_fixed(facts.cluster_state):
        message = say(
            "These keys can be wrapped and extracted from the HSMs, after which approvals no"
            " longer protect them: {keys}. This cannot be changed. Generate a new key, use it"
            " instead, and delete the old one."
        )
        return message.format(keys=listed(facts.extractable))
    own = facts.key
    formerly = f"{own.label} ({own.reference})" if own and own.was_extractable else ""
    extractable = listed(facts.extractable) if facts.extractable else ""
    return extraction_warning(extractable, formerly, facts.cluster_state)


def view(facts: SetupFacts, step: SetupStep) -> StepView:
    return next(step_view for step_view in views(facts) if step_view.step is step)


STEP_TABLE: dict[SetupStep, tuple[Sentence, Callable[[SetupFacts], StepResult]]] = {
    SetupStep.CLUSTER: (say("The cluster"), cluster),
    SetupStep.PAPERS: (say("CSR and certificates"), certificate_files),
    SetupStep.VERIFY: (say("Verify the HSM"), verify),
    SetupStep.AUTHORITY: (say("Issuing certificate"), authority),
    SetupStep.SIGN: (say("Sign the cluster CSR"), sign),
    SetupStep.INITIALISE: (say("Initialise the cluster"), initialise),
    SetupStep.HOST: (say("Connect cloudhsm-cli"), host),
    SetupStep.ACTIVATE: (say("Activate the cluster"), activate),
    SetupStep.USERS: (say("Users and roles"), users),
    SetupStep.REGISTER: (say("Register quorum keys"), register),
    SetupStep.QUORUM: (say("Quorum values"), quorum),
    SetupStep.KEY: (say("The key"), key),
    SetupStep.REHEARSE: (say("Rehearsal signature"), rehearse),
}
