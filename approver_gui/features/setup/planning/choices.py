# SPDX-License-Identifier: Apache-2.0
"""The values that each list of the Plan page offers for a draft, and summaries of settings.

Every list includes the draft's current value, even if that value is a problem, so that showing
a draft never changes it.
"""

import shlex
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from operator import attrgetter
from typing import Any

from approver_gui.features.setup.plan import DEFAULT_HSMS, MOST_HSMS, MOST_YEARS, HostConfig
from approver_gui.features.setup.planning.draft import (
    MAX_PREFILLED_USERS,
    PROPOSALS,
    AuthoritySource,
    ClusterLocation,
    PlanDraft,
    cluster_users,
    quorum_choices,
)
from approver_gui.keys.algorithms import ClusterMode, KeyKind
from approver_gui.keys.team.quorum import Quorum
from approver_gui.text import Sentence, grouped, say

DraftGetter = Callable[[PlanDraft], Any]
DraftSetter = Callable[[PlanDraft, Any], PlanDraft]
Options = Mapping[Any, Sentence | str]
REGIONS = (
    *("ap-northeast-1", "ap-south-1", "ap-southeast-1", "ap-southeast-2", "ca-central-1"),
    *("eu-central-1", "eu-north-1", "eu-west-1", "eu-west-2"),
    *("us-east-1", "us-east-2", "us-west-2"),
)
"""Suggestions for the region. Any other region can be typed."""


@dataclass(frozen=True, slots=True)
class DraftChoice:
    """One setting of a draft: how to read it, how to change it, and its possible values."""

    get: DraftGetter
    put: DraftSetter
    options: Callable[[PlanDraft], Options]


def setter(name: str) -> DraftSetter:
    """Return a function that replaces one field of a draft."""
    return lambda draft, value: replace(draft, **{name: value})


def _choice(
    name: str, options: Callable[[PlanDraft], Options], put: DraftSetter | None = None
) -> DraftChoice:
    return DraftChoice(attrgetter(name), put or setter(name), options)


def _quorum(
    name: str, quorum: Callable[[PlanDraft], Quorum], put: DraftSetter | None = None
) -> DraftChoice:
    def options(draft: PlanDraft) -> Options:
        able = quorum(draft).votes
        labels: dict[int, Sentence | str] = {}
        for needed in sorted({*quorum_choices(able), getattr(draft, name)}):
            label = say("{needed} of {able}")
            if needed > able:
                label = say("{needed} (only {able} available)")
            labels[needed] = label.format(needed=needed, able=able) if able else str(needed)
        return labels | {0: say("None")}

    return _choice(name, options, put)


def _hsm_options(draft: PlanDraft) -> Options:
    counts = sorted({*range(DEFAULT_HSMS, MOST_HSMS + 1), draft.hsms})
    least = say("{count} (minimum)").format(count=DEFAULT_HSMS)
    return {count: least if count == DEFAULT_HSMS else str(count) for count in counts}


def _authority(draft: PlanDraft) -> AuthoritySource | str:
    is_existing = draft.authority is AuthoritySource.EXISTING
    return draft.existing_authority if is_existing else draft.authority


def _with_authority(draft: PlanDraft, choice: AuthoritySource | str) -> PlanDraft:
    if isinstance(choice, str):
        return draft.with_existing_authority(choice)
    return replace(draft, authority=choice)


def _authority_options(draft: PlanDraft) -> Options:
    named = say("Create one for {organisation}").format(organisation=draft.organisation)
    names = (*(ca_info.name for ca_info in draft.authorities), draft.existing_authority)
    return {
        AuthoritySource.CREATE: named if draft.organisation else say("Create one"),
        **{name: say("Use {name}").format(name=name) for name in names if name},
        AuthoritySource.ELSEWHERE: say("Its key is on another computer"),
    }


def _host_options(draft: PlanDraft) -> Options:
    """Return the command prefixes for the host. None leaves the host as it is."""
    prefixes = filter(None, (("sudo", "-n"), draft.host.prefix))
    return {
        (): say("As the current user"),
        **{
            words: say("With {command}").format(command=shlex.join(words)) for words in prefixes
        },
        None: say("No, I will do it myself"),
    }


def _with_host_prefix(draft: PlanDraft, prefix: tuple[str, ...] | None) -> PlanDraft:
    return replace(draft, host=HostConfig(prefix is None, prefix or (), draft.host.address))


def with_hsm_address(draft: PlanDraft, address: str) -> PlanDraft:
    return replace(draft, host=replace(draft.host, address=address))


def _kind_name(kind: KeyKind) -> str:
    family = kind.key_type.upper()
    return (
        kind.attribute_value
        if kind.attribute_value.startswith(family)
        else f"{family} {kind.attribute_value}"
    )


WHERE_TITLES = {
    ClusterLocation.REHEARSAL: say("Rehearsal"),
    ClusterLocation.NEW_AWS: say("New AWS cluster"),
    ClusterLocation.EXISTING: say("Existing cluster"),
    ClusterLocation.WITHOUT_AWS: say("Without AWS access"),
}
_LOCATIONS = {False: say("On this computer"), True: say("On another host, over SSH")}
_PURPOSES = {purpose: proposal.title for purpose, proposal in PROPOSALS.items()}
HSMS = _choice("hsms", _hsm_options)
MODE = _choice("mode", lambda _draft: {mode: mode.value for mode in ClusterMode})
LOCATION = _choice("uses_ssh", lambda _draft: _LOCATIONS)
HOST_PREFIX = DraftChoice(
    lambda draft: None if draft.host.skip else draft.host.prefix,
    _with_host_prefix,
    _host_options,
)
AUTHORITY = DraftChoice(_authority, _with_authority, _authority_options)
YEARS = _choice("years", lambda _draft: {n: str(n) for n in range(1, MOST_YEARS + 1)})
ADMIN_QUORUM = _quorum(
    "admin_quorum", lambda draft: draft.planned_admins, PlanDraft.with_admin_quorum
)
USE_QUORUM = _quorum("use", lambda draft: draft.planned_approvers, PlanDraft.with_approvals)
MANAGE_QUORUM = _quorum("manage", lambda draft: draft.planned_approvers)
PURPOSE = _choice("purpose", lambda _draft: _PURPOSES, PlanDraft.with_purpose)
OWNER = _choice("owner", lambda draft: {name: name for name in draft.crypto_users})
DEPUTY = _choice(
    "deputy",
    lambda draft: {"": say("None"), **{name: name for name in draft.share_with}},
    setter("chosen_deputy"),
)
KIND = _choice("kind", lambda draft: {k: _kind_name(k) for k in (*draft.kinds(), draft.kind)})


def host_summary(draft: PlanDraft) -> tuple[Sentence | str, ...]:
    if draft.is_rehearsal:
        return (say("Embedded cluster, not a real HSM"),)
    location = say("cloudhsm-cli over SSH") if draft.uses_ssh else say("local cloudhsm-cli")
    if draft.where is not ClusterLocation.NEW_AWS:
        return (location,)
    count = len(draft.subnet_ids)
    subnets = say("1 subnet") if count == 1 else say("{count} subnets").format(count=count)
    return say("{mode} mode").format(mode=draft.mode.value), subnets, location


def unlisted_users_note(draft: PlanDraft) -> Sentence | None:
    """Return a note about the users of a large cluster who are not in the plan, if any."""
    users = cluster_users(draft.known) if draft.known else ()
    unlisted = set(users) - set(draft.people)
    if len(users) <= MAX_PREFILLED_USERS or not unlisted:
        return None
    return say(
        "This cluster has more than {most} users, so only its admins and the key's users are"
        " filled in automatically. The set-up does not change the users who are not listed"
        " here ({count} of {total})."
    ).format(most=MAX_PREFILLED_USERS, count=grouped(len(unlisted)), total=grouped(len(users)))


def key_summary(draft: PlanDraft) -> tuple[Sentence | str, ...]:
    deletion = say("destroyable") if draft.destroyable else say("marked as not destroyable")
    if draft.destroyable is None:
        deletion = say("marked as not destroyable, if it is new")
    return _kind_name(draft.kind), deletion
