# SPDX-License-Identifier: Apache-2.0
"""The problems, warnings, cost and prerequisites of a draft plan.

A problem is anything that a later step would refuse. These functions are fast enough to run
after every edit. The checks that need the network are in ``checks``.
"""

from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from decimal import ROUND_HALF_UP, Decimal
from enum import Enum

from approver_gui.cluster.port import RootOwner
from approver_gui.errors import ApproverError
from approver_gui.features.setup.cluster.authority import Subject, lifetime
from approver_gui.features.setup.config import (
    MAX_PLAN_REASON_CHARACTERS,
    MOST_SHARES,
    MOST_USERS,
    UserConfig,
)
from approver_gui.features.setup.cost import Price
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.hsm_commands import require_same
from approver_gui.features.setup.plan import (
    DEFAULT_HSMS,
    MOST_HSMS,
    MOST_SUBNETS,
    SUBNET_ID,
    adds_rule,
)
from approver_gui.features.setup.planning.draft import (
    AuthoritySource,
    ClusterLocation,
    PlanDraft,
)
from approver_gui.features.setup.steps import key_differences
from approver_gui.flows.ceremony.operations.admin import LEAST_M, MOST_M
from approver_gui.flows.ceremony.operations.base import label_fault
from approver_gui.flows.ceremony.operations.kinds import name_fault
from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.cluster_state import FIRST_ADMIN
from approver_gui.flows.cluster.setup_target import aws, cluster_id_of
from approver_gui.flows.people.policy import has_rules
from approver_gui.hsm.types import KeyClass, Role, Service
from approver_gui.keys.algorithms import ClusterMode, HsmType
from approver_gui.keys.sealed import check_name
from approver_gui.keys.team.quorum import Quorum
from approver_gui.signing.approval import MIN_REASON_CHARACTERS, is_reason
from approver_gui.text import Sentence, say

HOURS_PER_MONTH = 730
"""The average month, as in the AWS Pricing Calculator."""
_APPLIANCE_USER = "app_user"


class Topic(Enum):
    """The part of a plan that a problem or warning is about."""

    WHERE = "where"
    AUTHORITY = "authority"
    ADMINS = "admins"
    USERS = "users"
    KEY = "key"


@dataclass(frozen=True, slots=True)
class PlanRemark:
    """A problem or warning: a short title, and a text that says what to do."""

    topic: Topic
    title: Sentence
    text: Sentence


_Remarks = Iterator[tuple[Sentence, Sentence]]


def _collect(
    draft: PlanDraft, *rules: tuple[Topic, Callable[[PlanDraft], _Remarks]]
) -> tuple[PlanRemark, ...]:
    return tuple(PlanRemark(topic, *pair) for topic, rule in rules for pair in rule(draft))


# --- Problems ---


def problems(draft: PlanDraft) -> tuple[PlanRemark, ...]:
    """Return everything that must be corrected before the set-up can start."""
    remarks = _collect(
        draft,
        (Topic.WHERE, _cluster_problems),
        (Topic.WHERE, _aws_problems),
        (Topic.WHERE, _host_problems),
        (Topic.AUTHORITY, _authority_problems),
        (Topic.ADMINS, _admin_problems),
        (Topic.ADMINS, _existing_admin_problems),
        (Topic.USERS, _user_problems),
        (Topic.KEY, _key_problems),
        (Topic.KEY, _existing_key_problems),
    )
    if not remarks:
        try:
            draft.plan()
        except ApproverError as error:
            return (PlanRemark(Topic.WHERE, error.title, error.detail),)
    return remarks


def _is_valid(parse: Callable[..., object], *texts: str) -> bool:
    try:
        parse(*texts)
    except ValueError:
        return False
    return True


def _cluster_problems(draft: PlanDraft) -> _Remarks:
    file = draft.embedded_file
    if file and draft.where is ClusterLocation.EXISTING and not file.is_file():
        yield (
            say("Embedded cluster not found"),
            say("{path} does not exist.").format(path=str(file)),
        )
    if not 1 <= draft.hsms <= MOST_HSMS:
        text = say("A cluster can have at most {most} HSMs, and needs at least 2.")
        yield say("Invalid number of HSMs"), text.format(most=MOST_HSMS)
    elif max(draft.hsms, draft.existing_hsms) < DEFAULT_HSMS and not draft.has_key():
        yield (
            say("A second HSM is required"),
            say("cloudhsm-cli refuses key commands on a single HSM. Choose at least 2 HSMs."),
        )


def _aws_problems(draft: PlanDraft) -> _Remarks:
    if draft.is_rehearsal:
        return
    is_manual = draft.where is ClusterLocation.WITHOUT_AWS
    if not _is_valid(aws, draft.region) and (draft.region.strip() or not is_manual):
        yield (
            say("Region missing or invalid"),
            say("Enter an AWS region, such as eu-central-1."),
        )
    if draft.where is not ClusterLocation.NEW_AWS and not _is_valid(
        cluster_id_of, draft.cluster_id
    ):
        yield (
            say("Cluster ID missing or invalid"),
            say("Enter the cluster's ID, such as cluster-abc234."),
        )
    if is_manual:
        return
    if not _is_valid(aws, "eu-central-1", "", draft.profile):
        yield (
            say("Invalid AWS profile"),
            say("Enter the name of a profile, or leave it empty to use the default profile."),
        )
    subnets = draft.subnet_ids
    if invalid := tuple(name for name in subnets if not SUBNET_ID.fullmatch(name)):
        text = say("Enter subnet IDs such as subnet-0a1b2c3d. Found: {names}.")
        yield say("Invalid subnet"), text.format(names=invalid)
    elif len(set(subnets)) < len(subnets) or len(subnets) > MOST_SUBNETS:
        text = say("List each subnet once, and at most {most} in total.")
        yield say("Too many subnets"), text.format(most=MOST_SUBNETS)
    elif not subnets and draft.where is ClusterLocation.NEW_AWS:
        yield (
            say("No subnets"),
            say("Enter one subnet for each Availability Zone under AWS and host settings."),
        )


def _host_problems(draft: PlanDraft) -> _Remarks:
    if draft.is_rehearsal:
        return
    if not _is_valid(cluster_connection.local, draft.tool, ""):
        yield say("No path to cloudhsm-cli"), say("Enter the path of cloudhsm-cli on its host.")
    elif draft.uses_ssh and not _is_valid(draft.connection):
        yield (
            say("SSH destination missing or invalid"),
            say(
                "Enter one destination, such as custodian@bastion. Put any ssh options in"
                " ~/.ssh/config."
            ),
        )


def _authority_problems(draft: PlanDraft) -> _Remarks:
    if not _is_uninitialised(draft):
        return
    authorities = {ca_info.name: ca_info for ca_info in draft.authorities}
    if draft.authority is AuthoritySource.EXISTING:
        ca_info = authorities.get(draft.existing_authority)
        if ca_info is None:
            yield say("Issuing CA not found"), say("Choose a CA from the list, or create one.")
        elif ca_info.valid_until <= draft.now:
            yield (
                say("The issuing CA has expired"),
                say("Choose a CA from the list, or create one."),
            )
    elif draft.authority is AuthoritySource.CREATE:
        if draft.authority_name in authorities:
            text = say(
                "This computer already has a CA named {name}. Use it, or change the name."
            )
            yield say("The name is already in use"), text.format(name=draft.authority_name)
        try:
            check_name(draft.authority_name)
        except ApproverError as error:
            yield say("Invalid CA name"), error.detail
        try:
            Subject(draft.common_name, draft.organisation, country=draft.country)
            lifetime(draft.years)
        except ApproverError as error:
            yield error.title, error.detail


def name_problem(draft: PlanDraft, name: str) -> Sentence | None:
    """Return why a user with this name cannot be added, or None if they can."""
    name = name.strip().lower()
    if name in (*draft.admins, *draft.crypto_users):
        return _LISTED_TWICE.format(name=name)
    return _RESERVED.format(name=name) if name == _APPLIANCE_USER else name_fault(name)


_LISTED_TWICE = say("The name {name} is already in the plan. Each user needs their own name.")
_RESERVED = say("The cluster uses the name {name} itself. Choose another name.")


def _name_problems(draft: PlanDraft, role: Role) -> _Remarks:
    names = draft.admins if role is Role.ADMIN else draft.crypto_users
    facts = draft.known
    for name, entries in Counter(names).items():
        if fault := name_fault(name):
            yield say("Invalid user name"), fault
        elif name == _APPLIANCE_USER:
            yield say("Invalid user name"), _RESERVED.format(name=name)
        has_both_roles = role is Role.CRYPTO_USER and name in draft.admins
        if (
            has_both_roles
            and facts
            and all(facts.user(UserConfig(name, item)) for item in Role)
        ):
            has_both_roles = False  # both users already exist
        if entries > 1 or has_both_roles:
            yield say("Duplicate user name"), _LISTED_TWICE.format(name=name)


def _quorum_range_problem() -> tuple[Sentence, Sentence]:
    text = say("The number of approvals must be from {least} to {most}.")
    return say("Invalid number of approvals"), text.format(least=LEAST_M, most=MOST_M)


_ADD_ADMINS = say("Add {count} more admins.")
_ADD_USERS = say("Add {count} more crypto users.")


def _too_few(quorum: Quorum, add: Sentence) -> Sentence:
    """Return the advice for a quorum that cannot be reached."""
    text = say("{needed} approvals are required. {add}")
    if quorum.votes >= LEAST_M:
        text = say("{needed} approvals are required. {add} Or require only {able}.")
    return text.format(
        needed=quorum.needed, able=quorum.votes, add=add.format(count=-quorum.spare)
    )


def _admin_problems(draft: PlanDraft) -> _Remarks:
    yield from _name_problems(draft, Role.ADMIN)
    needed = draft.admin_quorum
    quorum = draft.planned_admins
    if needed >= LEAST_M and quorum.spare < 0 <= quorum.cluster_spare:
        text = say("The admin who requests a change cannot approve it either. {add}")
        yield say("Too few admins"), text.format(add=_ADD_ADMINS.format(count=1))
    elif not needed:
        reason = draft.reason
        if not is_reason(reason) or len(reason) > MAX_PLAN_REASON_CHARACTERS:
            text = say(
                "Explain in {least} to {most} characters why one admin may change users"
                " without approvals."
            )
            text = text.format(least=MIN_REASON_CHARACTERS, most=MAX_PLAN_REASON_CHARACTERS)
            yield say("No reason for omitting the admin quorum"), text
    elif not LEAST_M <= needed <= MOST_M:
        yield _quorum_range_problem()
    elif not quorum.is_met:
        yield say("Too few admins"), _too_few(quorum, _ADD_ADMINS)


def _existing_admin_problems(draft: PlanDraft) -> _Remarks:
    facts = draft.known
    if facts is None or facts.cluster_state is None or not facts.is_activated:
        return
    user = facts.cluster_state.quorum_value(Service.USER) or 1
    quorum = facts.cluster_state.quorum_value(Service.QUORUM) or 1
    missing = tuple(person.username for person in draft.people if facts.user(person) is None)
    raises_quorum = draft.admin_quorum > min(user, quorum)
    if missing and user > 1:
        text = say(
            "This cluster requires approvals to create users. Create {names} on the Requests"
            " tab first, or remove them from the plan."
        )
        yield say("Cannot create users"), text.format(names=missing)
    elif (missing or raises_quorum) and not facts.user(UserConfig(FIRST_ADMIN, Role.ADMIN)):
        text = say(
            "The set-up logs in as {name}, but this cluster has no such admin. Create that"
            " user on the Requests tab first."
        )
        yield say("The first admin is missing"), text.format(name=FIRST_ADMIN)
    if (
        quorum > 1
        and draft.admin_quorum != quorum
        and (raises_quorum or not draft.admin_quorum)
    ):
        text = say(
            "The cluster's admin quorum is already {value}. Choose that value here. You can"
            " change it with approvals on the Requests tab."
        )
        yield say("The admin quorum is already set"), text.format(value=quorum)


def _user_problems(draft: PlanDraft) -> _Remarks:
    yield from _name_problems(draft, Role.CRYPTO_USER)
    if len(draft.admins) + len(draft.crypto_users) > MOST_USERS:
        text = say("The set-up supports at most {most} users.").format(most=MOST_USERS)
        yield say("Too many users"), text
    values = (draft.use, draft.manage)
    quorum = draft.planned_approvers
    if any(values) and not all(LEAST_M <= value <= MOST_M for value in values):
        yield _quorum_range_problem()
    elif not draft.crypto_users:
        text = say("Add the people who will approve signatures. You need at least {count}.")
        yield say("No crypto users"), text.format(count=max(*values, 1))
    elif not quorum.is_met:
        yield say("Too few crypto users"), _too_few(quorum, _ADD_USERS)
    if len(draft.share_with) > MOST_SHARES and not draft.has_key():
        text = say(
            "A new key can be shared with at most {most} users. You can share it with more"
            " users later."
        )
        yield say("Too many users"), text.format(most=MOST_SHARES)


def _key_problems(draft: PlanDraft) -> _Remarks:
    if not draft.label.strip() or not draft.label.isprintable():
        yield (
            say("Invalid label"),
            say("The key needs a label made of letters, digits and symbols."),
        )
    elif fault := label_fault(draft.label):
        yield say("Invalid label"), fault
    if draft.crypto_users and draft.owner not in draft.crypto_users:
        yield say("The key has no owner"), say("Choose one of the crypto users as its owner.")
    if unlisted := tuple(name for name in draft.share_with if name not in draft.crypto_users):
        text = say("{names} own or share the key, but are not on the list of crypto users.")
        yield say("Unknown crypto user"), text.format(names=unlisted)
    if draft.kind not in draft.kinds():
        text = say("This cluster does not support {kind}. Choose another key type.")
        needs_non_fips = (HsmType.HSM2M, ClusterMode.FIPS) not in draft.kind.places
        if needs_non_fips and draft.existing_hsms == 0:
            text = say(
                "{kind} is not available in FIPS mode. Choose another key type, or the mode"
                " NON_FIPS."
            )
        yield say("Key type not available"), text.format(kind=draft.kind.value)


def _existing_key_problems(draft: PlanDraft) -> _Remarks:
    facts = draft.known
    config = draft.config().key
    if facts is None or config is None:
        return
    if adds_rule(draft.policy, draft.coordinators, facts.roster) and has_rules(facts.roster):
        yield (
            say("This cluster already has an approval policy"),
            say(
                "The set-up does not change it. Choose the same rules here, or change the"
                " policy on the Team tab."
            ),
        )
    for key in draft.keys:
        if key.label == config.label and key.key_class == KeyClass.PRIVATE:
            try:
                require_same(config, key)
            except ApproverError as error:
                yield error.title, error.detail
                return
    known = facts.key
    if known is None or facts.needs_new_key:
        return
    lacks_protection = known.destroyable and config.destroyable is False
    if key_differences(known, config, facts) or lacks_protection:
        text = say(
            "The set-up has already recorded {label}, owned by {owner}, with other settings."
            " Keep its settings here. Use the Requests tab to change it or to add keys."
        )
        yield say("The key already exists"), text.format(label=known.label, owner=known.owner)


# --- Warnings ---


def advice(draft: PlanDraft) -> tuple[PlanRemark, ...]:
    """Return warnings about choices that are allowed but not recommended."""
    return _collect(
        draft,
        (Topic.WHERE, _cluster_advice),
        (Topic.WHERE, _folder_advice),
        (Topic.AUTHORITY, _authority_advice),
        (Topic.ADMINS, _admin_advice),
        (Topic.USERS, _user_advice),
        (Topic.KEY, _key_advice),
    )


def _cluster_advice(draft: PlanDraft) -> _Remarks:
    if draft.is_rehearsal:
        return
    if draft.where is ClusterLocation.NEW_AWS and len(draft.subnet_ids) == 1:
        yield (
            say("Only one Availability Zone"),
            say("If it fails, no HSM is available. Add a subnet in another zone."),
        )
    if 0 < draft.existing_hsms < draft.hsms:
        text = say(
            "The cluster has {existing} of the {planned} planned HSMs. Each HSM is charged"
            " by the hour."
        )
        yield (
            say("The cost will increase"),
            text.format(existing=draft.existing_hsms, planned=draft.hsms),
        )


def _folder_advice(draft: PlanDraft) -> _Remarks:
    with suppress(ApproverError):  # This is reported as a problem.
        if notice := draft.plan().tilde_notice():
            yield say("A folder called ~ is used"), notice


def _authority_advice(draft: PlanDraft) -> _Remarks:
    if draft.authority is not AuthoritySource.EXISTING or not _is_uninitialised(draft):
        return
    for ca_info in draft.authorities:
        is_chosen = ca_info.name == draft.existing_authority
        if is_chosen and ca_info.warning and ca_info.valid_until > draft.now:
            yield say("Check the issuing CA's validity"), ca_info.warning


def _admin_advice(draft: PlanDraft) -> _Remarks:
    quorum = draft.planned_admins
    if not draft.admin_quorum:
        text = say("Each admin can reset every password and then approve alone.")
        if len(quorum.approvers) == 1:
            text = say("This admin can reset every password and then approve alone.")
        yield say("No admin quorum"), text
    elif quorum.spare == 0:
        text = say("If any admin leaves, users can never be changed again. {add}")
        yield say("No spare admin"), text.format(add=_ADD_ADMINS.format(count=quorum.lacking))
    elif quorum.is_met and quorum.lacking:
        text = say("If 2 admins leave, users can never be changed again. {add}")
        yield (
            say("Only 1 spare admin"),
            text.format(add=_ADD_ADMINS.format(count=quorum.lacking)),
        )


def _user_advice(draft: PlanDraft) -> _Remarks:
    if not draft.use:
        yield (
            say("No approvals to sign"),
            say("The key requires no approvals: its owner can sign without anyone else."),
        )
        return
    quorum = draft.planned_approvers
    if not (quorum.is_met and quorum.lacking):
        return
    spare = quorum.spare
    text = say("If {count} of them are unavailable, {label} cannot sign. {add}")
    if draft.manage > draft.use:
        text = say("If {count} of them are unavailable, {label} cannot be managed. {add}")
    if spare == 0:
        text = say("If one of them is unavailable, {label} cannot sign. {add}")
        if draft.manage > draft.use:
            text = say("If one of them is unavailable, {label} cannot be managed. {add}")
    title = say("Only 1 spare crypto user") if spare else say("No spare crypto user")
    yield (
        title,
        text.format(
            count=spare + 1, label=draft.label, add=_ADD_USERS.format(count=quorum.lacking)
        ),
    )


def _key_advice(draft: PlanDraft) -> _Remarks:
    if 0 < draft.use <= len(draft.coordinators):
        yield (
            say("The coordinators can sign alone"),
            say("The cluster counts both. Require three approvals, or use an executor."),
        )
    if 0 < draft.manage < draft.use:
        text = say(
            "{manage} people can share the key with further users, although signing requires"
            " {use}. Require the same number for both."
        )
        yield (
            say("Managing needs fewer approvals"),
            text.format(manage=draft.manage, use=draft.use),
        )


# --- Completed parts ---


def _is_uninitialised(draft: PlanDraft) -> bool:
    facts = draft.known
    return facts is None or not facts.is_initialised


def locked_topics(facts: SetupFacts | None) -> frozenset[Topic]:
    """Return the parts of a running set-up that can no longer be changed."""
    if facts is None:
        return frozenset()
    state = facts.cluster_state
    has_key = facts.key is not None and not facts.needs_new_key
    has_quorum = state is not None and (state.quorum_value(Service.USER) or 1) > 1
    locks = {
        Topic.WHERE: bool(facts.cluster_id),
        Topic.AUTHORITY: facts.is_initialised,
        Topic.ADMINS: has_quorum,
        Topic.USERS: has_key,
        Topic.KEY: has_key,
    }
    return frozenset(topic for topic, is_locked in locks.items() if is_locked)


# --- Cost and prerequisites ---


@dataclass(frozen=True, slots=True)
class CostEstimate:
    """The monthly cost of the planned cluster, in whole units of the price's currency."""

    per_month: Decimal  # for a rehearsal, what a real cluster would cost
    hsms: int
    is_real: bool


def estimate(draft: PlanDraft, price: Price) -> CostEstimate:
    hsms = max(draft.hsms, draft.existing_hsms)
    amount = (hsms * HOURS_PER_MONTH * price.per_hsm_hour).quantize(Decimal(1), ROUND_HALF_UP)
    return CostEstimate(amount, hsms, not draft.is_rehearsal)


class NeedKind(Enum):
    """The kind of a prerequisite, which selects its icon."""

    PEOPLE = "people"
    DRIVE = "drive"
    FILE = "file"


@dataclass(frozen=True, slots=True)
class Need:
    """Something that the user must have ready during the set-up."""

    kind: NeedKind
    text: Sentence


def needs(draft: PlanDraft) -> tuple[Need, ...]:
    """Return the "You will need" list."""
    items: list[Need] = []
    people = len(draft.config().to_register)
    if people:
        text = say("{count} people with approval keys").format(count=people)
        items.append(Need(NeedKind.PEOPLE, text))
        items.append(Need(NeedKind.DRIVE, say("A USB drive for tokens")))
    if not _is_uninitialised(draft):
        return tuple(items)
    if draft.authority is AuthoritySource.CREATE:
        text = (
            say("Another for the CA's backup")
            if people
            else say("A USB drive for the CA's backup")
        )
        items.append(Need(NeedKind.DRIVE, text))
    elif draft.authority is AuthoritySource.EXISTING:
        items.append(Need(NeedKind.FILE, say("The issuing CA's passphrase")))
    else:
        items.append(Need(NeedKind.PEOPLE, say("Someone who can sign the CSR with your CA")))
    if draft.is_rehearsal:
        return tuple(items)
    if draft.where is ClusterLocation.WITHOUT_AWS:
        items.append(Need(NeedKind.PEOPLE, say("Someone who can run AWS CLI commands")))
    if not all(map(draft.root_file, RootOwner)):
        items.append(Need(NeedKind.FILE, say("AWS's and the manufacturer's root certificates")))
    if not any(
        root.root is RootOwner.MANUFACTURER and root.fingerprint for root in draft.roots
    ):
        items.append(Need(NeedKind.FILE, say("The manufacturer's root fingerprint")))
    return tuple(items)
