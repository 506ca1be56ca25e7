# SPDX-License-Identifier: Apache-2.0
"""The change of people that a plan asks for once the cluster has a key.

Only additions, ``leaving`` and ``lost_key`` count. A name that the plan omits changes nothing.
"""

from collections.abc import Iterator

from approver_gui.features.setup.action_base import signing_key
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.facts import KnownKey, SetupFacts, known_key
from approver_gui.features.setup.flow import SetupFlow, knows_executor
from approver_gui.features.setup.people.change import (
    LostKey,
    Newcomer,
    PeopleChange,
    cluster_entries,
    incomplete_change,
    is_key_shared,
    pending_change,
)
from approver_gui.features.setup.plan import SetupPlan, fault
from approver_gui.features.setup.running.state import ADMIN
from approver_gui.flows.cluster.coordinators import COORDINATORS
from approver_gui.flows.people.key_doubts import KeyDoubt
from approver_gui.flows.people.leftover_accounts import (
    OtherAccount,
    find_accounts,
    open_accounts,
    record_staying,
    recorded_accounts,
    without_staying,
)
from approver_gui.flows.people.policy import has_rules
from approver_gui.flows.people.roster import MAX_PERSON_CHARACTERS
from approver_gui.hsm.types import Role, Service
from approver_gui.journal import JournalEvent
from approver_gui.text import Sentence, first_words, say


def planned_change(plan: SetupPlan, flow: SetupFlow, facts: SetupFacts) -> PeopleChange | None:
    """Return the plan's change of people, or None if there is none or it cannot start yet.

    Raises RefusedError if the plan does not identify a leaver or a lost key.
    """
    wanted = plan.cluster_config.key
    known = flow.known_keys()
    key = facts.key or signing_key(None, wanted, known)
    has_keys = key or (
        wanted and known.keys and known.covers(wanted.owner, facts.cluster_state)
    )
    if not (facts.is_activated and (has_keys or known_key(flow.entries()))):
        return None
    journal = flow.services.journal
    pending = pending_change(journal) or incomplete_change(journal) or PeopleChange()
    joining = tuple(_joining(plan, flow, facts, key, pending))
    leaving = tuple(_leaving(plan, facts, pending))
    lost = tuple(_lost(plan, flow, facts, pending))
    others = {*leaving, *(it.user for it in joining), *(it.user for it in lost)}
    lost += tuple(it for it in _registering_again(facts, pending) if it.user not in others)
    if not (joining or leaving or lost):
        return None
    has_executor = _has_executor(plan, flow)
    return PeopleChange(joining, leaving, lost, plan.acting_admin, (), has_executor)


def restored_key_change(plan: SetupPlan, flow: SetupFlow, doubt: KeyDoubt) -> PeopleChange:
    """Return the change that registers a user's present key again after a restore."""
    lost = (LostKey.restored(doubt.user),)
    return PeopleChange((), (), lost, plan.acting_admin, (), _has_executor(plan, flow))


def _has_executor(plan: SetupPlan, flow: SetupFlow) -> bool:
    return (
        knows_executor(flow.services.recognition)
        if plan.has_executor is None
        else plan.has_executor
    )


def remaining_accounts(
    plan: SetupPlan,
    flow: SetupFlow,
    facts: SetupFacts,
    is_result: bool,
    *,
    records: bool = False,
) -> tuple[Sentence, ...]:
    """Return warnings about leavers' other accounts, and about lost keys that are in use.

    The plan's ``staying`` accounts are omitted. With ``records``, the journal remembers them.
    """
    staying = [it for it in facts.after_restore.returned if it.is_among(plan.staying)]
    warnings = []
    for other in _other_accounts(plan, flow, facts, is_result):
        name = other.account.partition("/")[2]
        if not other.can_stay:
            warnings.append(other.warning())
        elif other.is_among(plan.staying):
            staying.append(other)
        else:
            message = say(
                '{warning} If they stay, put staying = ["{name}"] above the first table of the'
                " plan."
            )
            warnings.append(message.format(warning=other.warning(), name=name))
    if records:
        record_staying(flow.services.journal, staying)
    return tuple(warnings)


def _other_accounts(
    plan: SetupPlan, flow: SetupFlow, facts: SetupFacts, is_result: bool
) -> tuple[OtherAccount, ...]:
    keys = [it.key.fingerprint().hex() for it in facts.roster.members if it.key]
    stated = {it.user_id: plan.lost_keys.get(it.username) for it in plan.cluster_config.users}
    lost = {
        it: key for it, text in stated.items() if text for key in keys if _is_named(key, text)
    }
    leaving = [
        it if "/" in it else f"{role.value}/{it}" for it in plan.leaving for role in Role
    ]
    # The change may have been made on another computer. A successor is not a leaver.
    found = find_accounts(
        facts.roster, [it for it in leaving if not stated.get(it) or it in lost], lost
    )
    accounts = without_staying(
        flow.services.journal, (it for it in found if it.kind != "named")
    )
    accounts += recorded_accounts(flow.services.journal, facts.roster, is_result=is_result)
    return open_accounts(accounts, facts.roster, facts.cluster_state)


def _joining(
    plan: SetupPlan,
    flow: SetupFlow,
    facts: SetupFacts,
    key: KnownKey | None,
    pending: PeopleChange,
) -> Iterator[Newcomer]:
    saved = facts.cluster_config
    noted = facts.noted
    admin = facts.user(ADMIN)
    known = flow.known_keys()
    journal = flow.services.journal
    needs_approvals = (
        facts.cluster_state and facts.cluster_state.quorum_value(Service.USER)
    ) != 1
    for user in plan.cluster_config.users:
        name = user.username if user.role is Role.CRYPTO_USER else ""
        is_approver = (
            plan.cluster_config.key is not None and name in plan.cluster_config.key.share_with
        )
        keys = (key.reference,) if key and is_approver else ()
        was_planned = saved.key is not None and name in saved.key.share_with
        gains_key = (
            key
            and is_approver
            and name not in key.share_with
            and not (was_planned and user.user_id in noted.left)
            and not (facts.user(user) and is_key_shared(journal, known, user, key.reference))
        )
        # Otherwise, the set-up's own step creates the user.
        is_new = (
            needs_approvals
            or not (admin and admin.has_mfa is False and not admin.is_locked)
            or user.user_id in noted.left
            or (user in plan.cluster_config.to_register and has_rules(facts.roster))
        ) and not (facts.user(user) or (user in saved.users and user.user_id in noted.left))
        if gains_key or is_new or any(it.user == user for it in pending.joining):
            person = COORDINATORS if name and name in plan.coordinators else ""
            yield Newcomer(
                user, keys, person, registers=user in plan.cluster_config.to_register
            )


def _leaving(plan: SetupPlan, facts: SetupFacts, pending: PeopleChange) -> Iterator[UserConfig]:
    members = {member.user_id for member in facts.roster.members}
    for item in plan.leaving:
        name = item.rpartition("/")[2]
        named = [it for it in (UserConfig(name, r) for r in Role) if item in (name, it.user_id)]
        users = [
            it
            for it in named
            if facts.user(it) or it.user_id in members or it in pending.leaving
        ]
        if len(users) > 1:
            message = say(
                "{user} exists in both roles; write admin/{user} or crypto-user/{user}"
            )
            raise fault("leaving", "", message.format(user=name))
        if not users and not any(it.user_id in facts.noted.left for it in named):
            raise fault("leaving", "", say("the cluster has no user {user}").format(user=item))
        yield from users


def _lost(
    plan: SetupPlan, flow: SetupFlow, facts: SetupFacts, pending: PeopleChange
) -> Iterator[LostKey]:
    present = {it.user_id: it.key.fingerprint() for it in facts.roster.members if it.key}
    for user in (user for user in plan.cluster_config.users if user.username in plan.lost_keys):
        stated, own = plan.lost_keys[user.username], present.get(user.user_id, b"")
        entries = flow.services.journal.about(user=user.user_id)
        earlier = [
            it.text("old_fingerprint") for it in entries if it.event == JournalEvent.KEY_CHANGED
        ]
        listed = (it for step in facts.roster.steps for it in step.change.before.people)
        earlier += (it.fingerprint.hex() for it in listed if it.username == user.username)
        named = next((it for it in (own.hex(), *earlier) if _is_named(it, stated)), None)
        if named is None:
            message = say("the roster's key of {user} has these comparison words: {words}")
            words = first_words(own) if own else say("none")
            raise fault("lost_key", "", message.format(user=user.username, words=words))
        is_open = named == own.hex() or LostKey(user, named) in pending.lost
        is_open |= user.user_id in flow.missed_hsms.keys_to_repeat(facts.cluster_state)
        if is_open or (facts.user(user) and _is_edited_by_hand(user, flow, facts)):
            recorded = (it.successor for it in pending.lost if it == LostKey(user, named))
            successor = plan.successors.get(user.username) or next(recorded, "")
            yield LostKey(user, named, " ".join(successor.split())[:MAX_PERSON_CHARACTERS])


def _registering_again(facts: SetupFacts, pending: PeopleChange) -> list[LostKey]:
    """Return the keys to register again after a restore, until their change has ended."""
    keys = [it for it in pending.lost if it.is_restored]
    keys += (LostKey.restored(it.user) for it in facts.key_doubts if it.is_requested)
    return list(dict.fromkeys(keys))


def _is_edited_by_hand(user: UserConfig, flow: SetupFlow, facts: SetupFacts) -> bool:
    """Return whether a user's key was removed or changed only in the roster."""
    own = next(
        (it for it in facts.roster.members if it.user_id == user.user_id and it.key), None
    )
    saves = cluster_entries(
        flow.services.journal, JournalEvent.ROSTER_CHANGED, JournalEvent.ROSTER_IMPORTED
    )
    events = [it.event for it in saves if user.user_id in it.texts("named")]
    return own is None or (not own.proven_at and events[-1:] == [JournalEvent.ROSTER_CHANGED])


def _is_named(fingerprint: str, stated: str) -> bool:
    """Return whether a text is a key's hex fingerprint or its comparison words."""
    names = (fingerprint, first_words(bytes.fromhex(fingerprint))) if fingerprint else ()
    return "".join(stated.lower().split()) in {"".join(it.lower().split()) for it in names}
