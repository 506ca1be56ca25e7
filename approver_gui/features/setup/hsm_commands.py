# SPDX-License-Identifier: Apache-2.0
"""Set-up actions that use cloudhsm-cli: activation, users, quorum values and signing key.

Each action opens its own session. Only a registration and the ceremony for the ``user`` quorum
value keep their session open until they are finished or cancelled. An unknown outcome is raised
to the caller, which must check the cluster and never repeat the action. A quorum value is never
raised above the number of admins who can approve.

Source: AWS CloudHSM User Guide, "Activate the cluster", "Quorum authentication for admins".
"""

from collections.abc import Callable, Iterable
from dataclasses import asdict, dataclass, replace
from datetime import datetime

from approver_gui.errors import HsmRefusedError, RefusedError
from approver_gui.features.setup import signed_steps
from approver_gui.features.setup.facts import (
    UNACTIVATED,
    Sent,
    keys_sent,
    proved_quorum,
)
from approver_gui.features.setup.login import Login, SessionFactory, journalled, log_in, log_out
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.operations.admin import SetQuorum, require_new_password
from approver_gui.flows.ceremony.operations.base import require_name
from approver_gui.flows.ceremony.operations.checks import (
    is_extractable_quorum_key,
    unknown_quorum,
)
from approver_gui.flows.ceremony.operations.kinds import (
    NewKeyConfig,
    key_cautions,
    other_label_error,
    request,
    require_approvable,
    require_possible,
    require_possible_kind,
    require_users,
)
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.ceremony.session import CeremonySession
from approver_gui.flows.cluster import cluster_state
from approver_gui.flows.cluster.cluster_selection import ClusterJournal, ClusterRecognition
from approver_gui.flows.cluster.cluster_state import (
    ClusterState,
    SendRequest,
    all_keys,
    require_consistent,
    require_repaired_by_creation,
    team_of,
)
from approver_gui.flows.cluster.login_attempts import last_attempt_warning
from approver_gui.flows.cluster.roster_file import RosterFile
from approver_gui.hsm.answers import HOLDER_FIELDS, QUORUM_FIELDS, Key
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.requests import (
    Activate,
    CreateUser,
    DescribeHsms,
    ListQuorumValues,
    ListUsers,
    SetQuorumValue,
)
from approver_gui.hsm.types import KeyClass, KeyFilter, Role, Service
from approver_gui.journal import Fact, JournalEvent, Task
from approver_gui.keys.algorithms import attribute_value
from approver_gui.keys.team.roster import Roster
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

# --- The configured signing key ---

_SIZES = {
    "modulus-size-bits": say("bits"),
    "curve": say("curve"),
    "mldsa-algorithm": say("algorithm"),
}
"""Labels for the attributes that distinguish keys of the same type."""
MOST_NAMED = 20
"""The maximum number of extractable keys listed by name. The rest are counted."""
_PRIVATE = KeyFilter(key_class=KeyClass.PRIVATE)
_OTHER_KEY = say("Another key has this label")


@dataclass(frozen=True, slots=True)
class ConfiguredKey:
    """The configured key pair, after it was generated or found."""

    private: Key
    public: Key | None  # None unless the owner's key list shows exactly one
    message: Sentence
    cautions: tuple[Sentence, ...] = ()
    extractable: tuple[str, ...] = ()  # among the owner's keys; see the function extractable()


def find(ask: SendRequest, label: str) -> tuple[Key, Key | None] | None:
    """Return the private and public key with this label, or None if there is none.

    Raises RefusedError if several private keys, or only public keys, have the label.
    """
    keys = [key for key in all_keys(ask, KeyFilter(label=label)) if key.label == label]
    private = [key for key in keys if key.key_class == KeyClass.PRIVATE]
    public = [key for key in keys if key.key_class == KeyClass.PUBLIC]
    if len(private) > 1 or (public and not private):
        references = ", ".join(key.reference for key in private or public)
        raise RefusedError(
            say("Several keys have this label") if private else _OTHER_KEY,
            say("The label {label} is used by {references}.").format(
                label=label, references=references
            ),
            say("Choose another label, or delete the keys that you do not need."),
        )
    return (private[0], public[0] if len(public) == 1 else None) if private else None


def extractable(keys: Iterable[Key]) -> tuple[str, ...]:
    """Return the label and reference of each extractable key that needs approvals."""
    names = [f"{key.label} ({key.reference})" for key in keys if is_extractable_quorum_key(key)]
    if len(names) > MOST_NAMED:
        names[MOST_NAMED:] = [f"+ {len(names) - MOST_NAMED}"]
    return tuple(names)


def require_same(key_config: NewKeyConfig, there: Key) -> None:
    kind = key_config.kind
    require_consistent(there, "key-type", kind.attribute, *HOLDER_FIELDS, *QUORUM_FIELDS)
    size = attribute_value(dict(there.attributes), kind.attribute)
    comparisons = {
        say("kind"): (there.key_type, kind.key_type),
        say("Owner"): (_names(there.owners), key_config.owner),
        say("Shared with"): (_names(there.shared_with), _names(key_config.share_with)),
        say("approvals required to manage the key"): (there.manage_quorum, key_config.manage),
        say("approvals required to use the key"): (there.use_quorum, key_config.use),
    }
    if size:
        comparisons[_SIZES[kind.attribute]] = (size, str(kind.attribute_value))
    if there.is_destroyable and key_config.destroyable is False:
        comparisons[say("destroyable")] = (say("yes"), say("no"))
    template = say("{what}: {there} instead of {wanted}.")
    none = say("none")
    different = [
        str(template.format(what=what, there=actual or none, wanted=wanted or none))
        for what, (actual, wanted) in comparisons.items()
        if actual != wanted
    ]
    if different:
        message = say("Key {key} already has this label. {differences}")
        sentences = (text[:1].upper() + text[1:] for text in different)
        raise RefusedError(
            _OTHER_KEY,
            message.format(key=there.reference, differences=" ".join(sentences)),
            say(
                "Choose another label, or use the existing key as it is. Its sharing can be"
                " changed with approvals, but its quorum values cannot be changed."
            ),
        )


def _names(names: tuple[str, ...]) -> str:
    return ", ".join(sorted(name.lower() for name in names))


# --- Protection against a permanent lockout ---


def require_enough_proved(
    cluster_state: ClusterState, roster: Roster, sent: Sent, value: int
) -> None:
    quorum = proved_quorum(cluster_state, roster, sent, value)
    if quorum.cluster_spare < 0:
        proved = quorum.without_policy.names
        raise RefusedError(
            say("This would lock out all admins"),
            say(
                "{value} admins would have to approve. Admins whose registered key"
                " is known to work: {count} ({names})."
            ).format(value=value, count=len(proved), names=", ".join(proved) or say("none")),
            say("Have more admins register their keys first, or choose a lower value."),
        )


NEVER_ONE_AGAIN = say(
    "A quorum value can be changed later with approvals, but it can never return to 1."
)


def quorum_cautions(
    cluster_state: ClusterState, roster: Roster, sent: Sent, value: int
) -> tuple[Sentence, ...]:
    quorum = proved_quorum(cluster_state, roster, sent, value)
    cautions = [quorum.low_reserve_warning(say("User management"))]
    if cluster_state.quorum_value(Service.CLUSTER) == 1:
        message = say(
            "The quorum value of the cluster service stays at 1, so any single admin can"
            " change the mutual TLS settings."
        )
        cautions.append(message)
    return tuple(caution for caution in (*cautions, NEVER_ONE_AGAIN) if caution)


# --- Actions ---


_NOT_USABLE_YET = (Refusal.NOT_INITIALISED, Refusal.ISSUER_MISSING, Refusal.OTHER_ISSUER)


@dataclass(frozen=True, slots=True)
class ToolInfo:
    """The information that a cluster provides without a login."""

    cluster_state: ClusterState | None = None  # users, quorum values and HSMs
    error: HsmRefusedError | None = None  # why cloudhsm-cli cannot use the cluster yet


@dataclass(frozen=True, slots=True)
class ToolResult:
    """The result of an action that was performed or was already done."""

    message: Sentence
    cautions: tuple[Sentence, ...] = ()
    next_step_message: Sentence | None = (
        None  # the step that must follow to complete the action
    )


class HsmCommands:
    """The set-up actions that run cloudhsm-cli commands.

    They raise the same errors as ``Hsm.ask``. Only :meth:`abort` may be called from another
    thread.
    """

    def __init__(
        self,
        connect: Callable[[], HsmSession],
        journal: ClusterJournal,
        clock: Callable[[], datetime],
        keep: RosterFile,
        recognition: ClusterRecognition | None = None,
        *,
        store: SignatureStore | None = None,
    ) -> None:
        self._connect = connect
        self._recognition = recognition
        self._store = store
        self._journal = journal
        self._clock = clock
        self._roster_file = keep
        self._sessions = SessionFactory(connect, recognition, journal)

    def query(self) -> ToolInfo:
        with self._sessions.opened(is_first=True) as hsm:
            try:
                hsm.ask(ListUsers())
            except HsmRefusedError as error:
                if error.code not in _NOT_USABLE_YET:
                    raise
                return ToolInfo(error=error)
            return ToolInfo(cluster_state.ask_cluster_state(hsm.ask, None, self._clock()))

    def activate(self, password: Secret) -> ToolResult:
        require_new_password(password)
        with self._sessions.opened() as hsm:
            if all(user.role != UNACTIVATED for user in hsm.ask(ListUsers())):
                message = say("The cluster is already activated. No password was changed.")
                return ToolResult(message)
            with journalled(self._journal, Task.ACTIVATION):
                hsm.ask(Activate(Secret(password.reveal())))
        return ToolResult(
            say("The cluster is activated. The user admin has the password that you chose.")
        )

    def create_user(
        self, admin: Login, username: str, role: Role, password: Secret
    ) -> ToolResult:
        """Create a user, unless it already exists on every HSM.

        An existing user's password is not changed.
        """
        require_name(username)
        require_new_password(password)
        values = {"user": username, "role": role.value}
        with self._sessions.opened() as hsm:
            users = hsm.ask(ListUsers())
            if self._recognition:  # A user who is created again does not regain any shares.
                self._recognition.known_keys.update(lambda known: known.with_users(users))
            existing = signed_steps.user_of(users, username, role.value)
            require_repaired_by_creation(existing)
            if existing and existing.is_consistent:
                message = say("{user} ({role}) already exists. The password was not changed.")
                return ToolResult(message.format(**values))
            with last_attempt_warning(self._journal, admin.username, admin.role):
                log_in(hsm, admin, self._journal)
            _require_no_approvals(dict(hsm.ask(ListQuorumValues())), Service.USER)
            facts: dict[str, Fact] = {"username": username.lower(), "role": role.value}
            with journalled(self._journal, Task.USER_CREATION, by=admin.username, **facts):
                hsm.ask(CreateUser(username, role, Secret(password.reveal())))
            log_out(hsm, admin.username, self._journal)
        return ToolResult(say("{user} ({role}) was created.").format(**values))

    def check_login(self, login: Login) -> None:
        """Log in and out again. Raises HsmRefusedError if the password is wrong."""
        with self._sessions.logged_in(login):
            pass

    def begin_registration(self, login: Login) -> signed_steps.Registration:
        """Log a user in and request a key registration token, valid for a few minutes."""
        hsm = self._sessions.begin(login)
        try:
            begun = signed_steps.begin_registration(
                hsm, login, self._journal, self._clock, self._roster_file
            )
            token = begun.digests[0].hex()
            self._journal.record(
                JournalEvent.REGISTRATION_ASKED, **begun.user_facts, token=token
            )
        except BaseException:
            hsm.close()
            raise
        return begun

    def set_quorum_values(self, admin: Login, value: int) -> ToolResult:
        """Raise the quorum value of the ``quorum`` service from 1 to ``value``.

        This needs no approvals. Afterwards, setting the quorum value of the ``user`` service
        needs ``value`` approvals; call :meth:`begin_user_value` next.
        """
        operation = SetQuorum(Service.QUORUM, value)
        with self._sessions.logged_in(admin) as hsm:
            state = self._values(hsm)
            quorum, user = (
                state.quorum_value(service) for service in (Service.QUORUM, Service.USER)
            )
            if user == quorum == value:
                message = say("The admin quorum is already {value}. Nothing was changed.")
                return ToolResult(message.format(value=value))
            roster = self._roster_file.load()
            cautions = quorum_cautions(state, roster, self._sent(), value)
            message = say("The value for the quorum service is already {value}.")
            if quorum != value:
                require_enough_proved(state, roster, self._sent(), value)
                _require_no_approvals(dict(state.quorum_values), Service.QUORUM)
                facts: dict[str, Fact] = {"by": admin.username, **operation.facts()}
                with journalled(self._journal, Task.QUORUM_SETTING, **facts):
                    hsm.ask(SetQuorumValue(Service.QUORUM, value))
                message = say("The value for the quorum service is now {value}.")
        summary = message.format(value=value)
        after = _NEXT.format(value=value)
        return ToolResult(summary, cautions, after)

    def begin_user_value(self, admin: Login, value: int) -> signed_steps.UserQuorumChange:
        """Request the token to set the quorum value of the ``user`` service.

        The token needs as many approvals as the ``quorum`` service's value.
        """
        with self._sessions.opened() as hsm:
            state = self._values(hsm)
        if state.quorum_value(Service.USER) == value:
            raise RefusedError(
                say("This value is already set"),
                say("The quorum value of the user service is {value}.").format(value=value),
                say("No action is needed."),
            )

        def require_enough(cluster_state: ClusterState) -> None:
            require_enough_proved(cluster_state, self._roster_file.load(), self._sent(), value)

        require_enough(state)
        return signed_steps.begin_quorum_change(self.ceremonies(), admin, value, require_enough)

    def ceremonies(self) -> CoordinatorFlow:
        """Return a new ceremony flow for the same cluster, without sending anything."""
        services = (
            self._connect,
            self._journal,
            self._clock,
            self._roster_file,
            self._recognition,
        )
        return CoordinatorFlow(CeremonySession(*services, signature_store=self._store))

    def _sent(self) -> Sent:
        return keys_sent(self._journal.about(role=Role.ADMIN.value))

    def _values(self, hsm: HsmSession) -> ClusterState:
        """Return the users and quorum values, raising an error if either query fails."""
        users = hsm.ask(ListUsers())
        values = hsm.ask(ListQuorumValues())
        return ClusterState(self._clock(), users=users, quorum_values=values)

    def make_key(self, owner: Login, key_config: NewKeyConfig) -> ConfiguredKey:
        require_possible(key_config)
        if owner.username.lower() != key_config.owner:
            message = say("The key's owner must be {owner}, but you are logging in as {user}.")
            raise RefusedError(
                say("Another user must generate the key"),
                message.format(owner=key_config.owner, user=owner.username),
                say("Log in as the owner. The user who generates a key owns it."),
            )
        with self._sessions.logged_in(owner) as hsm:
            users = hsm.ask(ListUsers())
            require_users(key_config, users)
            team = team_of(self._roster_file.load(), ClusterState(self._clock(), users=users))
            existing = find(hsm.ask, key_config.label)
            if existing:
                private, public = existing
                require_same(key_config, private)
                message = say(
                    "The key {label} ({key}) already exists and matches your set-up choices."
                )
                owned = tuple(all_keys(hsm.ask, _PRIVATE))
            else:
                require_approvable(key_config, team)
                hsms = hsm.ask(DescribeHsms())
                require_possible_kind(key_config.kind, replace(self._values(hsm), hsms=hsms))
                owned = tuple(all_keys(hsm.ask, _PRIVATE))
                facts: dict[str, Fact] = {**asdict(key_config), "kind": key_config.kind.value}
                facts["destroyable"] = bool(key_config.destroyable)
                with journalled(self._journal, Task.KEY_MAKING, **facts) as result:
                    pair = hsm.ask(request(key_config))
                    result |= {"key": pair.private.reference, "label": pair.private.label}
                if error := other_label_error(key_config, pair):
                    raise error
                message = say("The key {label} ({key}) was generated.")
                private, public, owned = pair.private, pair.public, (*owned, pair.private)
        self._note_keys(owner, owned)
        message = message.format(label=key_config.label, key=private.reference)
        return ConfiguredKey(
            private, public, message, key_cautions(key_config, team), extractable(owned)
        )

    def find_key(self, owner: Login, label: str) -> ConfiguredKey | None:
        with self._sessions.logged_in(owner) as hsm:
            pair = find(hsm.ask, label)
            owned = tuple(all_keys(hsm.ask, _PRIVATE))
        self._note_keys(owner, owned)
        if pair is None:
            return None
        message = say("The key {label} ({key}) exists.")
        message = message.format(label=label, key=pair[0].reference)
        return ConfiguredKey(*pair, message, extractable=extractable(owned))

    def _note_keys(self, login: Login, keys: tuple[Key, ...]) -> None:
        """Record all private keys of a user, so that later changes can be checked."""
        state = ClusterState(self._clock(), keys=keys, keys_listed_by=login.username.lower())
        if self._recognition:
            self._recognition.known_keys.update(lambda known: known.seen(state))

    def abort(self) -> None:
        """Abort the running action's session from any thread. The action then raises."""
        self._sessions.abort()


def _require_no_approvals(values: dict[str, int], service: Service) -> None:
    needed = values.get(service.value)
    if needed is None:
        raise unknown_quorum(service)
    if needed > 1:
        message = say("{needed} admins must approve operations of the {service} service.")
        raise RefusedError(
            say("This operation now requires approvals"),
            message.format(needed=needed, service=service.value),
            say("Log in on the Requests tab and request a token for this operation."),
        )


_NEXT = say(
    "Next, set the value for the user service. This now requires a token approved by {value}"
    " admins, because the quorum service covers that change."
)
