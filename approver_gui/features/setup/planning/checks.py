# SPDX-License-Identifier: Apache-2.0
"""Read-only checks of a draft plan: AWS access, the cloudhsm-cli host and the root files.

They can wait for the network, so run them outside the window's thread. A plan file may come
from an untrusted source. These checks therefore never run its command prefix or the program
that it names as cloudhsm-cli.
"""

import shutil
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from approver_gui.cluster import reading
from approver_gui.cluster.port import ClusterDescription, RootOwner
from approver_gui.errors import ApproverError
from approver_gui.features.setup.cluster.certificates import KNOWN_ROOTS, TrustedRoots
from approver_gui.features.setup.cluster.chains import check_root
from approver_gui.features.setup.cluster_actions import HOPELESS
from approver_gui.features.setup.flow import open_setup
from approver_gui.features.setup.host import host_of
from approver_gui.features.setup.plan import TrustedRootConfig
from approver_gui.features.setup.planning.draft import ClusterLocation, PlanDraft
from approver_gui.flows.cluster.cluster_connection import Local, require_existing
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.cluster.setup_target import AwsChoice, SetupTarget, aws
from approver_gui.flows.user_files import read_file
from approver_gui.hsm.answers import Key
from approver_gui.signing.checks import Verdict
from approver_gui.text import Sentence, say

_ROOT_TITLES = {
    RootOwner.AWS: say("AWS's root certificate"),
    RootOwner.MANUFACTURER: say("The manufacturer's root certificate"),
}
_Result = tuple[Verdict, Sentence]


@dataclass(frozen=True, slots=True)
class PlanCheck:
    """The result of one check. The verdict STOP is a problem, and DOUBT is a warning."""

    title: Sentence
    verdict: Verdict
    text: Sentence


def check_inputs(draft: PlanDraft) -> object:
    """Return a value that changes if, and only if, the checks must be run again."""
    try:
        return draft.target(), draft.roots, draft.host.skip
    except ValueError:
        return None


def check_plan(draft: PlanDraft, dependencies: SetupDependencies) -> tuple[PlanCheck, ...]:
    """Run the checks that apply to a draft.

    Returns no results for an embedded cluster, or if the draft does not identify a cluster yet.
    """
    try:
        target = draft.target()
    except ValueError:
        return ()
    return () if target.is_rehearsal else tuple(_checks(draft, target, dependencies))


def list_clusters(
    draft: PlanDraft, dependencies: SetupDependencies
) -> tuple[ClusterDescription, ...]:
    """Return the clusters in the draft's region, or none if it has no valid region."""
    try:
        choice = aws(draft.region, "", draft.profile)
    except ValueError:
        return ()
    return dependencies.aws(choice).clusters()


def inspect_cluster(
    draft: PlanDraft, dependencies: SetupDependencies, keys: Sequence[Key] = ()
) -> PlanDraft:
    """Query an existing cluster and return the draft prefilled with its users and key.

    This runs cloudhsm-cli without a login and does not change the cluster. The draft is
    returned unchanged if it does not identify a cluster yet.
    """
    try:
        target = draft.target()
    except ValueError:
        return draft
    require_existing(target.connection)
    return draft.prefilled(open_setup(target, dependencies).read_facts(), keys)


def _checks(
    draft: PlanDraft, target: SetupTarget, dependencies: SetupDependencies
) -> Iterator[PlanCheck]:
    facts = draft.known
    is_initialised = facts is not None and facts.is_initialised
    if isinstance(target.plane, AwsChoice):
        try:
            plane = dependencies.aws(target.plane)
            if target.cluster_id:
                described = plane.describe(target.cluster_id)
                is_initialised, result = described.is_initialised, _cluster(described)
            else:
                plane.clusters()
                text = say(
                    "Your credentials can list the clusters in {region}. The subnets and the"
                    " permission to create a cluster were not checked."
                )
                result = Verdict.GOOD, text.format(region=target.region)
        except ApproverError as error:
            result = Verdict.STOP, _error_text(error)
        yield PlanCheck(say("AWS access"), *result)
    yield PlanCheck(say("cloudhsm-cli host"), *_host(draft, target, dependencies))
    if not is_initialised:
        configs = {config.root: config for config in draft.roots}
        for root, title in _ROOT_TITLES.items():
            config = configs.get(root, TrustedRootConfig(root))
            yield PlanCheck(title, *_root(config, draft, dependencies.clock()))


def _error_text(error: ApproverError) -> Sentence:
    text = say("{title}: {detail} {hint}")
    return text.format(title=error.title, detail=error.detail, hint=error.hint)


def _cluster(described: ClusterDescription) -> _Result:
    text = say("{cluster} is in the state {state}.")
    verdict = Verdict.STOP if described.state in HOPELESS else Verdict.GOOD
    return verdict, text.format(cluster=described.cluster_id, state=described.state)


def _host(draft: PlanDraft, target: SetupTarget, dependencies: SetupDependencies) -> _Result:
    """Check the host. A failure is only a warning, because it is not needed until later."""
    connection = target.connection
    if isinstance(connection, Local) and shutil.which(connection.tool) is None:
        text = say(
            "cloudhsm-cli is not installed at {path}. Install it before the cluster is"
            " activated, or use another host."
        )
        return Verdict.DOUBT, text.format(path=connection.tool)
    host = host_of(connection, (), dependencies.limits, target.region)
    try:
        installed = host.read_back()
    except ApproverError as error:
        return Verdict.DOUBT, _error_text(error)
    if installed is not None and draft.where is ClusterLocation.NEW_AWS and not draft.host.skip:
        text = say(
            "The host already has an issuing certificate at {path}. The set-up replaces it and"
            " keeps a backup, so the host will no longer reach its current cluster."
        )
        return Verdict.DOUBT, text.format(path=host.certificate_path)
    if isinstance(connection, Local):
        return Verdict.GOOD, say("cloudhsm-cli is installed at {path}.").format(
            path=connection.tool
        )
    return Verdict.GOOD, say(
        "The host can be reached over SSH. Whether cloudhsm-cli is installed there was not"
        " checked."
    )


def _root(config: TrustedRootConfig, draft: PlanDraft, now: datetime) -> _Result:
    if config.file is None:
        verdict = Verdict.DOUBT if draft.where is ClusterLocation.NEW_AWS else Verdict.GOOD
        return verdict, say(
            "No file has been chosen. The set-up needs it to verify the first HSM, which is"
            " already charged by then."
        )
    try:
        return _root_file(config, config.file, now)
    except ApproverError as error:
        return Verdict.STOP, _error_text(error)


def _root_file(config: TrustedRootConfig, file: Path, now: datetime) -> _Result:
    pem = reading.clean(read_file(file, reading.MAX_FILE_BYTES), file.name)
    certificate = reading.read_certificate(pem, file.name)
    owners = {pin.root for pin in KNOWN_ROOTS if pin.key_sha256 == certificate.key.fingerprint}
    finding = check_root(config.root, certificate, TrustedRoots())
    verdict = Verdict.GOOD
    text = say("{file} is a known or confirmed root certificate.")
    if certificate.issuer != certificate.subject:
        verdict = Verdict.STOP
        text = say("{file} is not a root certificate. Choose another file.")
    elif owners and config.root not in owners:
        verdict = Verdict.STOP
        text = say("{file} is the other root certificate. Swap the files.")
    elif finding.check_id == "C5":
        return Verdict.STOP, finding.words
    elif config.fingerprint not in (None, certificate.fingerprint):
        verdict = Verdict.STOP
        text = say("{file} does not have the fingerprint in the plan.")
    elif certificate.ends < now:
        verdict = Verdict.DOUBT
        text = say("{file} has expired. Download the current certificate.")
    elif finding.verdict is not Verdict.GOOD and config.fingerprint is None:
        text = say(
            "{file} is not a known root. You will need its fingerprint from an independent"
            " source."
        )
    return verdict, text.format(file=file.name)
