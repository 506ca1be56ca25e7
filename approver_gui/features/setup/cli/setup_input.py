# SPDX-License-Identifier: Apache-2.0
"""The input that ``cluster setup`` needs from people: options, secrets and signed tokens."""

import hashlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Protocol

from approver_gui.cli.passphrases import ask_new_secret, ask_secret
from approver_gui.cli.rows import bare_comparison
from approver_gui.cli.terminal import Terminal, naming_idle, read_rest, refuse_terminal
from approver_gui.cli.watching import poll_files
from approver_gui.errors import ApproverError, HsmOutcomeUnknownError, UsageError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.features.setup.flow import SetupFlow
from approver_gui.features.setup.people.change import PeopleChange, pending_change
from approver_gui.features.setup.plan import PlanSecrets, SetupPlan, parse_secrets
from approver_gui.features.setup.running.open_token import (
    certificate_error,
    files_in_use,
    find_late_replies,
    invalid_reply_error,
)
from approver_gui.features.setup.running.stops import OpenToken
from approver_gui.features.setup.signed_steps import Registration, verified_pair
from approver_gui.filesystem import make_public_folder
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.ceremony.operations.admin import require_new_password
from approver_gui.flows.ceremony.sheets import CopiedToken, remove_token_file
from approver_gui.flows.exchange.watched_folder import FileKinds, Files
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.people.key_doubts import (
    KeyDoubt,
    confirm_key,
    disown_key,
    private_key_error,
    request_registration,
)
from approver_gui.flows.people.public_keys import FINGERPRINT_COMMAND
from approver_gui.flows.user_files import read_file, writing
from approver_gui.journal import Journal
from approver_gui.keys.passphrase import require_usable
from approver_gui.keys.store import KeyStore
from approver_gui.signing.approval import Decision
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import MAX_FILE_BYTES
from approver_gui.text import first_words, safe_text, say, utc
from approver_gui.tokens.codec import combined_digest
from approver_gui.tokens.documents import EnvelopeKind, envelope_kind

# --- Secrets -----------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class SetupOptions:
    """The options of ``cluster setup``."""

    plan: Path
    dry_run: bool
    secrets_fd: int | None
    wait: int | None
    override_reason: str
    despite: Sequence[str] | None
    host_done: str
    confirm_key: str
    register_again: str
    new_hsms: bool
    other_cluster: bool
    same_cluster: str
    command_timeout: int | None
    json: bool


class SecretCache:
    """A cache that keeps passwords and passphrases until :meth:`wipe` is called.

    If a file descriptor is given, secrets are read from it as TOML instead of being prompted
    for.
    """

    def __init__(self, terminal: Terminal, descriptor: int | None) -> None:
        self._terminal = terminal
        self.is_given = descriptor is not None
        secrets = PlanSecrets()
        if descriptor is not None:
            refuse_terminal(descriptor)
            with naming_idle(terminal, descriptor):
                secrets = parse_secrets(read_rest(descriptor))
        self._passwords = dict(secrets.passwords)
        self._passphrases = dict(secrets.passphrases)

    def password(self, username: str, *, is_new: bool = False) -> Secret:
        """Return an HSM user's password.

        A new password is checked, and must be typed twice at a prompt.
        """
        require = partial(require_new_password, username=username) if is_new else None
        return self._secret("password", self._passwords, username, require)

    def has_password(self, username: str) -> bool:
        return username in self._passwords

    def require_new(self, usernames: Iterable[str]) -> None:
        """Check that these users' cached passwords meet the cluster's requirements."""
        for name in usernames:
            if name in self._passwords:
                require_new_password(self._passwords[name], name)

    def passphrase(self, name: str, *, is_new: bool = False) -> Secret:
        """Return the passphrase of a key or CA; see :meth:`password`."""
        require = require_usable if is_new else None
        return self._secret("passphrase", self._passphrases, name, require)

    def forget(self, username: str) -> None:
        """Wipe a password and remove it from the cache."""
        self._passwords.pop(username, Secret("")).wipe()

    def forget_passphrase(self, name: str) -> None:
        self._passphrases.pop(name, Secret("")).wipe()

    def wipe(self) -> None:
        for secret in (*self._passwords.values(), *self._passphrases.values()):
            secret.wipe()

    def _secret(
        self,
        kind: str,
        known: dict[str, Secret],
        name: str,
        require: Callable[[Secret], None] | None,
    ) -> Secret:
        if name not in known and self.is_given:
            raise UsageError(
                say("A password or passphrase is missing"),
                say("--secrets-fd: the [{table}] table has no entry for {name}.").format(
                    table=f"{kind}s", name=name
                ),
                say(
                    "Add the entry and run the command again. Completed steps are not repeated."
                ),
            )
        if name not in known and require:
            prompt = f"New {kind} for {safe_text(name)}"
            known[name] = ask_new_secret(self._terminal, prompt, None, require)
        elif name not in known:
            prompt = f"{kind.capitalize()} for {safe_text(name)}"
            known[name] = ask_secret(self._terminal, prompt, None)
        if require:
            require(known[name])
        return Secret(known[name].reveal())


# --- Registered keys that are in doubt ---


def answer_key_doubts(plan: SetupPlan, flow: SetupFlow, options: SetupOptions) -> SetupFacts:
    """Read late replies, then apply ``--confirm-key`` and ``--register-again``."""
    find_late_replies(flow, plan.registrations)
    facts = flow.facts or flow.read_facts()
    if user := options.confirm_key:
        confirm_key(flow.services.journal, _doubt_about(user, facts))
        facts = flow.read_local_facts()
    if user := options.register_again:
        _register_again(user, plan, flow, facts)
        facts = flow.read_local_facts()
    return facts


def _register_again(user: str, plan: SetupPlan, flow: SetupFlow, facts: SetupFacts) -> None:
    journal = flow.services.journal
    pending = pending_change(journal) or PeopleChange()
    started = (it.user for it in pending.lost if it.is_restored)
    if any(user.lower() in (it.user_id, it.username) for it in started):
        return  # The same command is run again to finish the change.
    doubt = _doubt_about(user, facts)
    if doubt.replaced_at:
        request_registration(journal, doubt)
    else:
        disown_key(
            journal, facts.roster, doubt, [it.user_id for it in plan.cluster_config.to_register]
        )


def _doubt_about(user: str, facts: SetupFacts) -> KeyDoubt:
    for doubt in facts.key_doubts:
        if user.lower() in (doubt.user, doubt.username):
            return doubt
    raise UsageError(
        say("This key is not in doubt"),
        say("There is no warning about the registered key of {user}.").format(user=user),
        say("Check the user name, or run the command without this option."),
    )


def _show_fingerprint(terminal: Terminal, fingerprint: bytes) -> None:
    terminal.remark(f"  Fingerprint: {fingerprint.hex()}")
    terminal.remark(f"  To print it with OpenSSL: {FINGERPRINT_COMMAND}")


def warn_of_key_doubts(terminal: Terminal, facts: SetupFacts) -> None:
    for doubt in facts.key_doubts:
        name = safe_text(doubt.username)
        if doubt.replaced_at:
            terminal.warn(doubt.restore_warning)
            terminal.remark(
                f"  To register the present key, add --register-again {name}. If the backup is"
                f" newer, or nothing was restored, add --confirm-key {name} instead."
            )
            continue
        terminal.warn(doubt.message)
        if not doubt.is_disowned:
            terminal.remark(
                f"  If they are the same, add --confirm-key {name}."
                f" Otherwise, add --register-again {name}."
            )
        _show_fingerprint(terminal, doubt.fingerprint)


# --- Collecting signatures ---

POLL_S = 1.0
_ACKNOWLEDGED = "A rehearsal with an embedded cluster, as its plan says"


@dataclass(frozen=True, slots=True)
class SigningMeans:
    """The dependencies for signing with local keys and waiting for signed files."""

    store: KeyStore
    journal: Journal
    clock: Callable[[], datetime]
    pause: Callable[[float], None]


class WaitingToken(Protocol):
    """A token that is waiting for signatures while its session stays open."""

    def hand_out(self, folder: Path) -> CopiedToken: ...

    def cancel(self) -> None: ...


class SignerCoordinator:
    """A collector of token signatures, from local keys or through a shared folder.

    ``wait_s`` is the maximum wait in seconds, or None to wait until the token expires.
    """

    def __init__(
        self,
        terminal: Terminal,
        plan: SetupPlan,
        desk: SigningMeans,
        secrets: SecretCache,
        wait_s: int | None,
    ) -> None:
        self._terminal = terminal
        self._plan = plan
        self._signing_means = desk
        self._secret_cache = secrets
        self._wait_s = wait_s
        self._opened: set[str] = set()
        # path and SHA-256 of the pending token's files
        self._written: list[tuple[Path, bytes]] = []
        self._words = self._token_start = ""  # what the pending token's signers compare

    @contextmanager
    def handed_out(
        self, waiting: WaitingToken, shown: OpenToken | None = None
    ) -> Iterator[Path]:
        """Write a token to the shared folder and yield its path.

        On an error, the token is cancelled and its files are removed, unless the outcome is
        unknown. A policy change is kept if only its approvals are missing, for the next run.
        ``shown`` supplies the comparison words, which cover any sheet.
        """
        with writing(self._plan.registrations):
            make_public_folder(self._plan.registrations)
        handed = waiting.hand_out(self._plan.registrations)
        digest = shown.digest if shown else combined_digest((handed.digest, *handed.others))
        self._words, self._token_start = first_words(digest), shown.start if shown else ""
        self._written = [] if handed.was_there else [(handed.path, handed.file_digest)]
        self._written += ((path, hashlib.sha256(it).digest()) for path, it in handed.beside)
        kind = envelope_kind(read_file(handed.path, MAX_FILE_BYTES))
        is_policy_change = kind is EnvelopeKind.POLICY_CHANGE
        try:
            yield handed.path
        except HsmOutcomeUnknownError:
            raise
        except BaseException as error:
            with suppress(ApproverError):  # an error here would hide the original error
                waiting.cancel()
            if is_policy_change and not isinstance(error, ApproverError):
                path = safe_text(str(handed.path))
                self._terminal.remark(f"Kept; its approvals count in the next run: {path}")
            else:
                self._remove_written_files()
            raise

    def require_keys(self, users: Sequence[UserConfig]) -> None:
        """Check that these users' local keys, as named in the plan, can be unlocked.

        Call this before requesting a token.
        """
        named = dict.fromkeys(
            self._plan.signers[user.username] for user in self._local_signers(users)
        )
        names = [name for name in named if name not in self._opened]
        for name in names:  # check that every key exists before asking for a passphrase
            self._signing_means.store.key_info(name)
        for name in names:
            passphrase = self._secret_cache.passphrase(name)
            try:
                self._signing_means.store.unlock(name, passphrase).close()
            finally:
                passphrase.wipe()
            self._opened.add(name)

    def can_sign(self, users: Sequence[UserConfig], needed: int = 1) -> bool:
        """Return whether signatures can be obtained, from local keys or by waiting.

        This is True if enough of these users have local keys, or if waiting is allowed.
        """
        return len(self._local_signers(users)) >= needed or self._wait_s != 0

    def sign_at_once(self, token: Path, users: Sequence[UserConfig], needed: int) -> None:
        """Sign a token with the plan's local keys, saving the signed files next to it."""
        for user in self._local_signers(users)[:needed]:
            self._sign(token, user)

    def registered(self, registration: Registration) -> tuple[bytes, bytes] | None:
        """Wait for a registration's signed file and public key, and print its fingerprint.

        Returns None if time runs out.
        """
        username = registration.username
        digest = registration.digests[0]
        known: dict[str, bytes] = {}
        pairs: list[tuple[bytes, bytes]] = []
        reported: set[str] = set()

        def report(error: ApproverError | None) -> None:
            if error and (text := f"  {error.detail} {error.hint}") not in reported:
                reported.add(text)
                self._terminal.remark(text)

        def take(files: Files) -> bool:
            if not files:
                return False
            known.update(files)
            returned = tuple(known.items())
            if pair := verified_pair(returned, registration.check):
                (_signed, reply), (_key, public_pem) = pair
                pairs.append((reply, public_pem))
            else:
                report(certificate_error(returned, registration))
            report(private_key_error(returned, username, digest))
            return bool(pairs)

        whom = f"{registration.username} ({registration.role.value})"
        self.wait_for(whom, registration.deadline.at, take)
        if not pairs:  # Only now, because a public key may be copied after its signed file.
            report(invalid_reply_error(tuple(known.items()), registration))
            return None
        reply = registration.check(*pairs[0])
        self._terminal.remark(f"  Key received for {safe_text(whom)}: {reply.words}")
        _show_fingerprint(self._terminal, reply.key.fingerprint())
        return pairs[0]

    def wait_for(self, whom: str, until: datetime, take: Callable[[Files], bool]) -> bool:
        """Poll the shared folder until ``take`` returns True for the new files.

        Returns False if time runs out first.
        """
        if self._wait_s is not None:
            until = min(until, self._signing_means.clock() + timedelta(seconds=self._wait_s))
        collector = ReplyCollector()
        collector.follow(self._plan.registrations, FileKinds.REPLIES)
        is_announced = False
        while not take(poll_files(self._terminal, collector)):
            if self._signing_means.clock() >= until:
                return False
            if not is_announced:
                waiting = f"Waiting for {safe_text(whom)} until {utc(until)}"
                self._terminal.remark(f"{waiting}: {safe_text(str(self._plan.registrations))}")
                if self._words:
                    self._terminal.remark(f"  Compare before signing: {self._words}")
                if self._token_start:
                    self._terminal.remark(f"  {bare_comparison(self._token_start)}")
                is_announced = True
            self._signing_means.pause(POLL_S)
        return True

    def _sign(self, token: Path, user: UserConfig) -> None:
        key_name = self._plan.signers[user.username]
        flow = ApproverFlow(
            self._signing_means.store, self._signing_means.journal, self._signing_means.clock
        )
        opened = flow.open(token)
        reason = _ACKNOWLEDGED if opened.verdict is Verdict.DOUBT else ""
        decision = Decision(key_name, user.username, user.role.value, reason)
        flow.require(opened, decision)
        passphrase = self._secret_cache.passphrase(key_name)
        try:
            signed = flow.approve(opened, decision, passphrase, keep_unlocked=False)
        finally:
            passphrase.wipe()
        saved = flow.save(signed, flow.propose_path(opened, user.username))
        self._written.append((saved.path, saved.file_digest))
        if saved.public_key_path:
            key = hashlib.sha256(saved.signed.key_info.public.pem()).digest()
            self._written.append((saved.public_key_path, key))

    def _local_signers(self, users: Sequence[UserConfig]) -> Sequence[UserConfig]:
        return [user for user in users if user.username in self._plan.signers]

    def _remove_written_files(self) -> None:
        for path, digest in self._written:
            status = "Removed"
            with suppress(ApproverError):
                if (path, digest) in files_in_use(self._signing_means.journal):
                    continue
                if not remove_token_file(path, digest, self._signing_means.journal):
                    status = "Not removed because the file has changed"
            shown_path = safe_text(str(path))
            self._terminal.remark(f"{status}; its token is no longer valid: {shown_path}")
