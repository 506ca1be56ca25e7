# SPDX-License-Identifier: Apache-2.0
"""The set-up report: a record of how a cluster was set up, as plain values.

The report distinguishes verified facts from unverified statements. It contains no secrets.
"""

from collections.abc import Iterator
from dataclasses import asdict
from datetime import datetime

from approver_gui.features.evidence.report import (
    REHEARSAL,
    Report,
    Section,
    Value,
    digest_in,
    digest_line,
)
from approver_gui.features.setup.facts import InitialisationAttempt, SetupFacts
from approver_gui.features.setup.steps import (
    SetupStep,
    StepStatus,
    StepView,
    sheet_rule,
    verdicts_text,
    views,
)
from approver_gui.flows.cluster.cluster_state import DISAGREED, agreement, registration
from approver_gui.flows.cluster.setup_target import SetupTarget
from approver_gui.hsm.answers import INCONSISTENT
from approver_gui.journal import FullJournalCheck, JournalSummary
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, first_words, joined, say, utc
from approver_gui.tokens.findings import VERDICT_LABELS

Rows = Iterator[tuple[Sentence, Value]]

STATUS_LABELS = {
    StepStatus.DONE: say("proven"),
    StepStatus.PASSED: say("done earlier, not proven here"),
    StepStatus.NEXT: say("to be done"),
    StepStatus.LATER: say("to be done later"),
    StepStatus.STOPPED: say("stopped"),
}


def of_setup(
    facts: SetupFacts,
    target: SetupTarget,
    examination: JournalSummary | FullJournalCheck,
    made_at: datetime,
    backed_up_at: datetime | None = None,
) -> Report:
    """Return the report. ``backed_up_at`` is the time of the issuing CA's last backup."""
    steps = views(facts)
    verdict, outcome = _outcome(steps)
    for warning in (*_user_warnings(steps), *facts.missed_hsms):
        if verdict is Verdict.GOOD:
            verdict = Verdict.DOUBT
            outcome = say("Finished, with warnings.")
        outcome = joined(outcome, warning)
    return Report(
        title=say("Set-up of {cluster}").format(cluster=facts.cluster_id or say("a cluster")),
        what=say("How this cluster was set up, from the uninitialised HSM to the first key."),
        verdict=verdict,
        outcome=outcome,
        banner=REHEARSAL if target.is_rehearsal else None,
        sections=(
            _steps(steps),
            Section(say("The cluster"), tuple(_cluster(facts, target))),
            *_certificates(facts),
            *_verification(facts),
            *_accepted(facts),
            Section(say("Initialisation"), tuple(_initialisation(facts, backed_up_at))),
            *_users(facts),
            *_values(facts),
            *_key(facts),
            *_leaving(steps),
            _unproven(),
            _journal(facts, examination, made_at),
        ),
    )


def _user_warnings(steps: tuple[StepView, ...]) -> list[Sentence]:
    about_users = (SetupStep.USERS, SetupStep.REGISTER)
    return [view.warning for view in steps if view.warning and view.step in about_users]


def _key_warnings(steps: tuple[StepView, ...]) -> list[Sentence]:
    about_key = (SetupStep.KEY, SetupStep.REHEARSE)
    return [view.warning for view in steps if view.warning and view.step in about_key]


def _outcome(steps: tuple[StepView, ...]) -> tuple[Verdict, Sentence]:
    if stopped := [step_view for step_view in steps if step_view.status is StepStatus.STOPPED]:
        return Verdict.STOP, say("Stopped at: {step}.").format(step=stopped[0].title)
    if ahead := [step_view for step_view in steps if not step_view.is_finished]:
        message = say(
            "The set-up is not finished, so this is not a final report. Next step: {step}."
        )
        return Verdict.DOUBT, message.format(step=ahead[0].title)
    if _key_warnings(steps):
        message = say("Finished, but a key can be extracted from the HSMs.")
        return Verdict.DOUBT, message
    if passed := [step_view for step_view in steps if step_view.status is StepStatus.PASSED]:
        message = say("Finished; {count} earlier steps are not proven here.")
        return Verdict.DOUBT, message.format(count=len(passed))
    return Verdict.GOOD, say("Finished. Every step is proven as described.")


def _steps(steps: tuple[StepView, ...]) -> Section:
    lines = (
        (
            step_view.title,
            STATUS_LABELS[step_view.status],
            step_view.missing or step_view.proven or say("nothing"),
        )
        for step_view in steps
    )
    columns = (say("Step"), say("Status"), say("Evidence, or what is missing"))
    return Section(say("Steps"), columns=columns, lines=tuple(lines))


def _cluster(facts: SetupFacts, target: SetupTarget) -> Rows:
    yield say("Cluster"), facts.cluster_id or say("unknown")
    yield say("Control plane"), target.label()
    yield say("Connection"), target.connection.label()
    yield say("Last queried"), facts.asked_at
    described = facts.described
    if described is not None:
        yield say("State"), described.state
        yield say("Type"), described.hsm_type or say("not reported")
        if described.created_at:
            yield say("Created"), described.created_at
        for member in described.hsms:
            template = say("{hsm}, {zone}, {address}, {state}")
            yield say("HSM"), template.format(hsm=member.hsm_id, **asdict(member))
    for hsm in facts.cluster_state.hsms if facts.cluster_state else ():
        template = say("{vendor} {model}, serial number {serial}, {fips}")
        description = template.format(
            serial=hsm.serial_number, fips=hsm.fips_state, **asdict(hsm)
        )
        yield say("HSM, according to cloudhsm-cli"), description


def _certificates(facts: SetupFacts) -> Iterator[Section]:
    certs = [*facts.certificate_files]
    certs += [facts.signed] if facts.signed else []
    certs += [facts.issuer.paper, *facts.issuer.above] if facts.issuer else []
    if facts.cluster_certificate and facts.cluster_certificate not in certs:
        certs.append(facts.cluster_certificate)
    if not certs:
        return
    request = say("none (CSR)")
    no_expiry = say("no expiry date")
    lines = (
        (cert.file, cert.subject, cert.issuer or request, cert.valid_until or no_expiry)
        for cert in certs
    )
    columns = (say("File"), say("Subject"), say("Issuer"), say("Valid until"))
    yield Section(say("Certificates"), columns=columns, lines=tuple(lines))
    rows = tuple((say("{file}").format(file=cert.file), cert.fingerprint) for cert in certs)
    note = say("SHA-256 of the DER encoding, in hex and as comparison words to read aloud.")
    yield Section(say("Certificate fingerprints"), rows, note=note)


def _verification(facts: SetupFacts) -> Iterator[Section]:
    findings = (*facts.findings, *facts.signed_findings)
    if not findings:
        return
    lines = tuple(
        (finding.check_id, VERDICT_LABELS[finding.verdict.value], finding.words)
        for finding in findings
    )
    columns = (say("Check"), say("Verdict"), say("Finding"))
    note = say(
        "The checks were repeated for this report, using the files in the working folder."
    )
    if facts.noted.verified and facts.noted.attempted_at:
        message = say("{note} Results before initialisation was requested on {at}: {found}.")
        results = verdicts_text(facts.noted.verified)
        note = message.format(note=note, at=facts.noted.attempted_at, found=results)
    yield Section(say("Verification"), columns=columns, lines=lines, note=note)


def _accepted(facts: SetupFacts) -> Iterator[Section]:
    roots: list[tuple[Value, ...]] = [
        (say("Root confirmed"), root, digest_line(fingerprint))
        for root, fingerprint in facts.noted.confirmed_roots
    ]
    doubts: list[tuple[Value, ...]] = [
        (acceptance.at, ", ".join(acceptance.check_ids), acceptance.reason)
        for acceptance in facts.noted.acceptances
    ]
    if roots or doubts:
        columns = (say("Time or action"), say("Checks or root"), say("Reason or fingerprint"))
        note = say(
            "The journal records when each decision was made. The report cannot prove who was"
            " using this computer."
        )
        title = say("Manual decisions")
        yield Section(title, columns=columns, lines=(*doubts, *roots), note=note)


def _initialisation(facts: SetupFacts, backed_up_at: datetime | None) -> Rows:
    noted = facts.noted
    issuer = facts.issuer
    if noted.attempted_at:
        yield say("Started on this computer"), noted.attempted_at
    if noted.initialised_at:
        yield say("Completed, according to the journal"), noted.initialised_at
    yield say("Status in the journal"), _ATTEMPT_LABELS[noted.attempt]
    if issuer:
        yield say("Issuing certificate"), issuer.paper.subject
        if issuer.above:
            yield say("Root certificate"), issuer.above[-1].subject
        where = say("on this computer, as {name}").format(name=issuer.name)
        yield say("Private key"), where if issuer.name else say("not on this computer")
        if issuer.name:
            yield (
                say("Backup of the private key"),
                backed_up_at or _no_backup(facts, issuer.name),
            )
        if issuer.paper.valid_until:
            yield say("Valid until"), issuer.paper.valid_until
    ours = {True: say("yes"), False: say("NO"), None: say("cannot be determined here")}
    yield say("Signed the cluster's certificate"), ours[facts.is_ours]
    host_state = facts.at_host
    if host_state and host_state.fingerprint:
        template = say("{path}: {fingerprint}")
        placed = template.format(path=host_state.path, fingerprint=host_state.fingerprint.hex())
        yield say("On the cloudhsm-cli host"), placed


def _no_backup(facts: SetupFacts, name: str) -> Sentence:
    skips = [skip for skip in facts.noted.skipped_backups if skip.authority == name]
    if not skips:
        return say("none recorded on this computer")
    message = say("skipped on {at}: {reason}") if skips[-1].reason else say("skipped on {at}")
    return message.format(at=skips[-1].at, reason=skips[-1].reason)


def _users(facts: SetupFacts) -> Iterator[Section]:
    state = facts.cluster_state
    if state is None or not state.users:
        return
    members = {(entry.username, entry.role): entry for entry in facts.roster.members}
    lines: list[tuple[Value, ...]] = []
    for user in state.users:
        member = members.get((user.username.lower(), user.role))
        key = member.key if member else None
        lines.append(
            (
                user.username,
                DISAGREED if user.role == INCONSISTENT else user.role,
                registration(user),
                first_words(key.fingerprint()) if key else say("unknown on this computer"),
                member.proven_at
                if member and member.proven_at
                else say("not on this computer"),
                agreement(user.coverage),
            )
        )
    columns = (
        say("User"),
        say("Role"),
        say("Quorum key"),
        say("Comparison words"),
        say("Key confirmed to work"),
        say("On the HSMs"),
    )
    note = say(
        "The cluster reports each user's name, role, key registration and status on the"
        " HSMs. It does not show users' public keys, so a user's key is known only if it was"
        " registered from this computer."
    )
    yield Section(say("Users"), columns=columns, lines=tuple(lines), note=note)


def _values(facts: SetupFacts) -> Iterator[Section]:
    state = facts.cluster_state
    config = facts.cluster_config
    if state is None or not state.quorum_values:
        return
    rows: list[tuple[Sentence, Value]] = [
        (say("{service}").format(service=service), say("{value}").format(value=value))
        for service, value in state.quorum_values
    ]
    if config.declined:
        rows.append((say("Reason for no admin quorum"), config.declined))
    note = say(
        "The number of admins who must approve. A value of 1 means that a single admin can act"
        " without approvals."
    )
    yield Section(say("Quorum values"), tuple(rows), note=note)


def _key(facts: SetupFacts) -> Iterator[Section]:
    key = facts.key
    done = facts.rehearsed
    if key is None:
        return
    rows: list[tuple[Sentence, Value]] = [
        (say("Label"), key.label),
        (say("Key reference"), key.reference),
        (say("Owner"), key.owner),
        (say("Shared with"), ", ".join(key.share_with) or say("no one")),
        *([(say("Last listed on this computer"), key.at)] if key.is_listed and key.at else []),
        (say("Approvals needed to manage it"), say("{count}").format(count=key.manage)),
        (say("Approvals needed to use it"), say("{count}").format(count=key.use)),
    ]
    if key.destroyable is not None:
        rows.append((say("Destroyable"), say("yes") if key.destroyable else say("no")))
    if key.use:
        rows.append((say("Approval policy"), sheet_rule(facts)))
    if done:
        rows += [
            (say("Rehearsal signature"), done.at),
            *([(say("Operation ID"), done.operation_id)] if done.operation_id else []),
            (say("Ceremony"), done.ceremony),
            (say("Approved by"), ", ".join(done.approvers) or say("no one")),
            (say("SHA-256 of the signed data"), digest_in(done.payload_sha256)),
            (say("SHA-256 of the signature"), digest_in(done.made_sha256)),
        ]
    note = say(
        "As last seen on this computer; other computers may have changed the key. The rehearsal"
        " signature was verified with the public key when it was created. The HSM does not log"
        " signing operations."
    )
    yield Section(say("The key"), tuple(rows), note=note)


def _leaving(steps: tuple[StepView, ...]) -> Iterator[Section]:
    for message in dict.fromkeys(_key_warnings(steps)):
        title = say("Extractable keys")
        yield Section(title, columns=(say("What to do"),), lines=((message,),))


def _unproven() -> Section:
    title = say("What this report cannot prove")
    lines = tuple((line,) for line in _UNPROVEN)
    return Section(title, columns=(say("Not proven"),), lines=lines)


def _journal(
    facts: SetupFacts, examination: JournalSummary | FullJournalCheck, made_at: datetime
) -> Section:
    noted = facts.noted
    holds = say("yes") if examination.holds else say("NO: the hash chain is broken")
    rows: list[tuple[Sentence, Value]] = [(say("Hash chain verified"), holds)]
    if noted.last_seal:
        rows.append((say("Seal of this cluster's last entry"), digest_line(noted.last_seal)))
    if examination.last_seal:
        rows.append(
            (say("Seal of the journal's last entry"), bytes.fromhex(examination.last_seal))
        )
    rows.append((say("Report created"), made_at))
    note = say(
        "These are all the journal entries for this cluster. Compare the seals with those"
        " recorded elsewhere: a hash chain proves the order and integrity of the entries, but"
        " not who wrote them."
    )
    return Section(
        say("The journal"),
        tuple(rows),
        columns=(say("Entry"), say("Time"), say("Action")),
        lines=tuple((str(number), utc(at), action) for number, at, action in noted.events),
        note=note,
    )


_ATTEMPT_LABELS = {
    InitialisationAttempt.NONE: say("never started on this computer"),
    InitialisationAttempt.UNKNOWN: say("started, outcome not recorded"),
    InitialisationAttempt.REFUSED: say("refused"),
    InitialisationAttempt.DONE: say("done"),
}
_UNPROVEN = (
    say("The identity of the people behind the user names."),
    say(
        "That cloudhsm-cli connects to this cluster and no other. This depends on its"
        " configuration."
    ),
    say("That the cluster has not been changed since it was last queried."),
    say("That this computer's clock was correct."),
)
