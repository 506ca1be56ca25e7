# SPDX-License-Identifier: Apache-2.0
"""Set-up steps that apply the configuration with cloudhsm-cli and record the results."""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import replace
from functools import partial
from hashlib import sha256
from ipaddress import ip_address
from pathlib import Path

from approver_gui.cluster.reading import fingerprint_of_issuer
from approver_gui.errors import (
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
    RefusedError,
)
from approver_gui.features.setup import signed_steps
from approver_gui.features.setup.action_base import (
    ClusterInfo,
    cluster_lock,
    journalled_change,
    require_cluster,
)
from approver_gui.features.setup.certificate_actions import require_its_issuer
from approver_gui.features.setup.config import ClusterConfig, UserConfig
from approver_gui.features.setup.facts import KnownKey, SetupFacts, rehearsal_digests
from approver_gui.features.setup.host import HostPlan, HostStep
from approver_gui.features.setup.hsm_commands import (
    ConfiguredKey,
    ToolResult,
    extractable,
)
from approver_gui.features.setup.login import Login
from approver_gui.flows.approving.profiles.setup_test_file import setup_test
from approver_gui.flows.ceremony.model import wrong_state_error
from approver_gui.flows.ceremony.operations.checks import was_extractable_quorum_key
from approver_gui.flows.ceremony.operations.kinds import KeyKind, NewKeyConfig
from approver_gui.flows.cluster.cluster_state import ClusterState
from approver_gui.flows.cluster.missed_hsms import SentUserChange, UserChangeKind
from approver_gui.flows.people.policy import PolicyEditor, WantedPolicy
from approver_gui.hsm.answers import Key
from approver_gui.hsm.types import Service
from approver_gui.journal import Fact, JournalEvent, Task, TaskOutcome, task_event
from approver_gui.keys.algorithms import kind_of
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say
from approver_gui.tokens.voters import Policy

type _NameAndRole = tuple[str, str]  # the name is in lower case


def security_group_note(facts: SetupFacts, *, is_rehearsal: bool) -> Sentence:
    """Return a note that names the security group required for the cloudhsm-cli host.

    Source: AWS CloudHSM User Guide, "Configure the Client Amazon EC2 instance security groups".
    """
    is_aws_id = facts.cluster_id.startswith("cluster-")
    group = f"cloudhsm-{facts.cluster_id if is_aws_id else '<cluster ID>'}-sg"
    if facts.described and facts.described.security_group:
        group += f" ({facts.described.security_group})"
    if is_rehearsal:
        return say(
            "A rehearsal needs no network. With a real cluster, the host that runs cloudhsm-cli"
            " must be in the security group {group} to reach the HSMs on TCP ports 2223-2225."
        ).format(group=group)
    return say(
        "The host that runs cloudhsm-cli must be in the security group {group} to reach the"
        " HSMs on TCP ports 2223-2225. Add the group in the EC2 console under Actions,"
        " Security, Change security groups, and keep the host's other groups."
    ).format(group=group)


class ConfigActions(ClusterInfo):
    """The set-up actions that apply the configuration with cloudhsm-cli and its host.

    After an unknown outcome, the cluster is queried to find out what happened. The action is
    not retried.
    """

    planned_hsms = 0  # the number of HSMs that the set-up ends with; 0 if it adds none

    def host_plan(self, address: str = "") -> HostPlan:
        """Return the commands that would run on the cloudhsm-cli host.

        ``address`` is the IP address of an HSM.
        """
        hsms = max(len(self.described.hsms), self.planned_hsms) if self.described else None
        where = self._with_other_hsms(address)
        plan = self.machine.plan(self._issuer_pem(), where, hsms, self.files.issuer_place)
        is_growing = self.described and len(self.described.hsms) < self.planned_hsms
        is_listed = where == " ".join(self.hsm_addresses())
        if is_growing and is_listed and self.machine.manual_configuration(where):
            later = say("After adding the other HSMs, configure it again with all of them.")
            return replace(plan, steps=(*plan.steps, HostStep(later)))
        return plan

    def place_at_host(self, address: str = "") -> SetupFacts:
        """Install the issuing certificate on the host and configure cloudhsm-cli."""
        issuer = self._issuer_pem()
        machine = self.machine
        where = self._with_other_hsms(address)
        require_its_issuer(self, issuer)
        if address:
            _require_address(address)
        issuer_hex = fingerprint_of_issuer(issuer).hex()
        with (
            cluster_lock(self),
            journalled_change(self, Task.HOST_PREPARATION, issuer=issuer_hex, address=where),
        ):
            placed = machine.place(issuer)
            self.notes = (placed.message(),)
            self.record(
                JournalEvent.CERTIFICATE_PLACED,
                file=placed.path,
                kept=placed.backup_path,
                was_there=placed.was_there,
                issuer=issuer_hex,
            )
            if where or machine.manual_configuration(""):
                try:
                    self.notes = (*self.notes, self._configure(where))
                except (HsmRefusedError, HsmUnreachableError) as error:
                    # add-cluster may refuse a cluster that is already configured.
                    is_known = isinstance(error, HsmRefusedError) and not machine.has_address
                    if (where and not is_known) or not self.read_facts().answers:
                        raise
                    message = say("{detail} The cluster responds, so the set-up continues.")
                    self.notes = (*self.notes, message.format(detail=error.detail))
        return self.read_facts()

    def configure_all_hsms(self) -> SetupFacts:
        """Configure cloudhsm-cli with every HSM that AWS lists."""
        with cluster_lock(self):
            return self._say(self._configure(" ".join(self.hsm_addresses())))

    def _configure(self, addresses: str) -> Sentence:
        configured = self.machine.configure(addresses)
        if configured.line:
            self.record(
                JournalEvent.TOOL_CONFIGURED, line=configured.line, said=configured.output
            )
        return configured.message()

    def _issuer_pem(self) -> bytes:
        pem = self.files.read(self.files.issuer_place)
        if pem is None:
            raise wrong_state_error(
                say("The issuing certificate is missing."),
                say("Choose a CA, or import its certificate."),
            )
        return pem

    def hsm_addresses(self) -> tuple[str, ...]:
        """Return the addresses that AWS lists, without HSMs that are being deleted."""
        hsms = self.described.remaining_hsms if self.described else ()
        return tuple(hsm.address for hsm in hsms if _is_address(hsm.address))

    def _with_other_hsms(self, address: str) -> str:
        """Return all HSM addresses, or only ``address`` if AWS does not list it."""
        known = self.hsm_addresses()
        return address if address and address not in known else " ".join(known)

    def save_config(self, cluster_config: ClusterConfig) -> SetupFacts:
        require_cluster(self)
        if problems := cluster_config.problems():
            raise RefusedError(
                say("Cannot set up this configuration"),
                problems[0],
                say("Change your choices for the set-up."),
            )
        if self.files.save_config(cluster_config):
            self.record(
                JournalEvent.WISHES_CHANGED,
                users=tuple(
                    f"{user.role.value}/{user.username}" for user in cluster_config.users
                ),
                admin_quorum=cluster_config.admin_quorum or 0,
                declined=cluster_config.declined,
                key=cluster_config.key.label if cluster_config.key else "",
            )
        return self.read_local_facts()

    def activate(self, password: Secret) -> SetupFacts:
        return self._do(lambda: self.commands.activate(password))

    def create_user(
        self, admin: Login, user_config: UserConfig, password: Secret
    ) -> SetupFacts:
        return self.create_users(admin, [(user_config, password)])

    def create_users(
        self, admin: Login, user_configs: Iterable[tuple[UserConfig, Secret]]
    ) -> SetupFacts:
        wanted = tuple(user_configs)
        create = self.commands.create_user

        def create_all() -> ToolResult:
            return [create(admin, user.username, user.role, word) for user, word in wanted][-1]

        if not wanted:
            return self.read_facts()
        users = [(user.username.lower(), user.role.value) for user, _password in wanted]
        return self._changing_users(Task.USER_CREATION, users, lambda: self._do(create_all))

    def begin_registration(self, login: Login) -> signed_steps.Registration:
        """Request a registration token. Its session stays open until explicitly ended."""
        if opened := self.registration:
            message = say("A registration for {user} is in progress.").format(
                user=opened.username
            )
            raise wrong_state_error(message, say("Finish or cancel it first."))
        self._registration = begun = self.commands.begin_registration(login)
        return begun

    def finish_registration(self, signed_file: bytes, public_pem: bytes) -> SetupFacts:
        """Register the key that signed the file, and confirm it in the user list."""
        opened = self.registration
        if opened is None:
            raise wrong_state_error(
                say("No registration is in progress."), say("Start it again.")
            )

        def register() -> SetupFacts:
            done = self._exclusively(lambda: opened.finish(signed_file, public_pem))
            return self._say(done.message, *done.cautions)

        user = (opened.username.lower(), opened.role.value)
        return self._changing_users(Task.REGISTRATION, [user], register)

    def _changing_users(
        self, task: Task, users: Iterable[_NameAndRole], action: Callable[[], SetupFacts]
    ) -> SetupFacts:
        """Run an action, and record whether each change that it sent reached every HSM.

        If an HSM is already missing, the doubts are recorded first, in case of a kill.
        """
        done = task_event(task, TaskOutcome.DONE)
        sent = (done, task_event(task, TaskOutcome.UNKNOWN))
        begun = task_event(task, TaskOutcome.BEGUN)
        events = (begun, *sent, task_event(task, TaskOutcome.REFUSED))
        find_entries = partial(self.services.journal.find, *events, cluster=self.cluster_id)
        earlier = len(find_entries())
        before = self.facts.cluster_state if self.facts else None
        planned = [self._user_change(task, user, before, None) for user in users]
        unsent = self.missed_hsms.record_new_shortfalls(planned)
        result = None
        try:
            result = action()
        finally:  # An action can also fail after it has sent a change.
            entries = find_entries()[earlier:]
            for entry in entries:
                if entry.event not in sent:
                    continue
                after = (result or self.read_facts()).cluster_state
                user = (entry.text("username"), entry.text("role"))
                change = self._user_change(task, user, before, after)
                unsent = [it for it in unsent if not change.overwrites(it)]
                if entry.event == done or change.lacks_hsm:
                    is_in_doubt = self.missed_hsms.record(change, after)
                    self.notes += (change.first_warning(),) if is_in_doubt else ()
            # A change that was begun but has no recorded outcome may have been sent.
            lacks_outcome = entries and entries[-1].event == begun
            if not lacks_outcome:
                self.missed_hsms.withdraw_unsent(unsent)
        return self.read_local_facts()

    def _user_change(
        self,
        task: Task,
        name_and_role: _NameAndRole,
        before: ClusterState | None,
        after: ClusterState | None,
    ) -> SentUserChange:
        username, role = name_and_role
        kind = UserChangeKind.CREATION
        if task is Task.REGISTRATION:
            user = before.user(username, role) if before else None
            is_first = user and not user.quorum
            kind = UserChangeKind.FIRST_KEY if is_first else UserChangeKind.NEW_KEY
        # The session may not have used an HSM that returned while it was open.
        reached = min((len(it.hsms) for it in (before, after) if it and it.hsms), default=0)
        hsms = before.hsms if before else ()
        expected = self.missed_hsms.expected(hsms)
        return SentUserChange(kind, username, role, reached, expected, responding=hsms)

    def set_quorum_values(self, admin: Login) -> SetupFacts:
        """Apply the configured admin quorum as far as is possible without approvals."""
        value = self._configured_quorum()
        return self._do(lambda: self.commands.set_quorum_values(admin, value))

    def begin_user_value(self, admin: Login) -> signed_steps.UserQuorumChange:
        """Start collecting approvals for the ``user`` quorum value, in an open session."""
        if self.user_value:
            raise wrong_state_error(
                say(
                    "Approvals for the user service's quorum value are already being collected."
                ),
                say("Finish or cancel that operation first."),
            )
        value = self._configured_quorum()
        self._user_value = begun = self.commands.begin_user_value(admin, value)
        return begun

    def finish_user_value(self) -> SetupFacts:
        if self.user_value is None:
            raise wrong_state_error(
                say("No approvals are being collected."), say("Start it again.")
            )
        return self._say(self._exclusively(self.user_value.finish))

    @property
    def needs_user_value(self) -> bool:
        """Whether the ``user`` service's quorum value still has to be raised.

        This is True only once the value of the ``quorum`` service has been raised.
        """
        if self.facts is None or self.facts.cluster_state is None:
            return False
        wanted = self.facts.cluster_config.admin_quorum or 0
        value = self.facts.cluster_state.quorum_value
        return (value(Service.USER) or 0) < wanted <= (value(Service.QUORUM) or 0)

    def require_sheets(self) -> SetupFacts:
        return self.create_policy(Policy(requires_sheet=True))

    def create_policy(self, policy: Policy, coordinators: Collection[str] = ()) -> SetupFacts:
        """Create the cluster's first approval policy; see ``PolicyEditor.create_first``."""
        key = self._configured_key()
        state = self.read_local_facts().cluster_state
        quorums = [value for _service, value in state.quorum_values] if state else []
        rules = PolicyEditor(
            self.services.roster_file, self.services.journal, self.services.clock
        )
        with cluster_lock(self):
            needs = max(key.manage, key.use, *quorums)
            rules.create_first(WantedPolicy(policy, key.owner, "", needs), coordinators)
        return self.read_local_facts()

    def make_key(self, owner: Login) -> SetupFacts:
        config = self._configured_key()
        key = self._exclusively(lambda: self.commands.make_key(owner, config))
        return self.record_key(config, key)

    def take_keys(self, username: str, keys: Sequence[Key]) -> None:
        """Update the known state from keys that a crypto user listed in another session.

        If the user owns the signing key, any changes are recorded in the journal. Otherwise the
        list of extractable keys is kept only in memory, until the program exits.
        """
        known = self.read_local_facts().key
        own = next((key for key in keys if known and key.reference == known.reference), None)
        if own and username.lower() in map(str.lower, own.owners):
            self._keep(own, extractable(keys), username)
        else:
            self.extractable = extractable(keys)

    def rehearsal_file(self) -> Path:
        """Write the rehearsal file for this cluster if necessary, and return its path."""
        self._known_key()
        name, data = setup_test(self.cluster_id, self.services.clock())
        path = self.files.path / name
        existing = self.files.read(path)
        written = rehearsal_digests(self.entries())
        if existing is None or sha256(existing).hexdigest() not in written:
            self.files.put(path, data)
            digest = sha256(data).hexdigest()
            self.record(JournalEvent.REHEARSAL_WRITTEN, file=name, sha256=digest)
        return path

    def begin_first_signature(
        self, owner: Login, kind: KeyKind
    ) -> signed_steps.OpenCeremony | Sentence:
        """Request the rehearsal signature's token, or sign immediately if none is needed."""
        file = self.rehearsal_file()
        journal = self.services.journal
        how = self.commands.ceremonies(), owner, self._known_key()
        return signed_steps.begin_first_signature(*how, kind=kind, file=file, journal=journal)

    def _known_key(self) -> KnownKey:
        if key := self.read_local_facts().key:
            return key
        raise wrong_state_error(
            say("The signing key is not known yet."), say("Generate or find the key first.")
        )

    def _do(self, action: Callable[[], ToolResult]) -> SetupFacts:
        done = self._exclusively(action)
        return self._say(done.message, *done.cautions, done.next_step_message)

    def _exclusively[T](self, action: Callable[[], T]) -> T:
        """Run an action under the cluster lock, so that no other window duplicates it."""
        try:
            with cluster_lock(self):
                return action()
        except HsmOutcomeUnknownError:
            self.read_facts()
            raise

    def _say(self, *messages: Sentence | None) -> SetupFacts:
        self.notes = tuple(message for message in messages if message)
        return self.read_facts()

    def _config(self) -> ClusterConfig:
        """Return the configuration, or raise an error if it changed since it was shown."""
        shown = self.facts
        config = self.files.cluster_config()
        if shown is not None and not shown.folder_error and shown.cluster_config != config:
            self.read_local_facts()
            raise wrong_state_error(
                say("The set-up choices have changed since they were shown."),
                say("Review them again before you decide."),
            )
        return config

    def _configured_quorum(self) -> int:
        value = self._config().admin_quorum
        if value is None:
            raise wrong_state_error(
                say("The admin quorum has not been chosen yet."),
                say("First decide how many admins must approve."),
            )
        return value

    def _configured_key(self) -> NewKeyConfig:
        config = self._config().key
        if config is None:
            raise wrong_state_error(
                say("No key has been chosen yet."), say("Define the signing key first.")
            )
        return config

    def record_key(self, config: NewKeyConfig, key: ConfiguredKey) -> SetupFacts:
        self._keep(key.private, key.extractable, config.owner)
        return self._say(key.message, *key.cautions)

    def _keep(self, new: Key, extractable_keys: tuple[str, ...], owner: str) -> None:
        """Record a key's current attributes in the journal, if they have changed."""
        known = self.read_local_facts().key
        facts: dict[str, Fact] = {
            "label": new.label,
            "manage": new.manage_quorum,
            "use": new.use_quorum,
        }
        if new.is_destroyable is not None:
            facts["destroyable"] = new.is_destroyable
        if was_extractable_quorum_key(new):
            facts["was_extractable"] = True
        is_recorded = known is not None and (
            known.reference == new.reference
            and all(getattr(known, name) == value for name, value in facts.items())
            and sorted(known.share_with) == sorted(new.shared_with)
            and known.extractable == extractable_keys
        )
        if extractable_keys:
            facts["extractable"] = extractable_keys
        if kind := kind_of(new.key_type, dict(new.attributes)):
            facts["kind"] = kind.value
        if not is_recorded:
            self.record(
                JournalEvent.CLUSTER_KEY_NOTED,
                key=new.reference,
                owner=", ".join(new.owners) or owner,
                share_with=new.shared_with,
                **facts,
            )
        self.extractable = ()  # the journal is now more recent


def _is_address(text: str) -> bool:
    try:
        ip_address(text)
    except ValueError:
        return False
    return " " not in text  # an IPv6 scope ID may contain any character


def _require_address(typed: str) -> None:
    if not _is_address(typed):
        raise wrong_state_error(
            say("{address} is not an IP address.").format(address=typed),
            say("Enter the IP address of one of the cluster's HSMs."),
        )
