# SPDX-License-Identifier: Apache-2.0
"""The ``executor init``, ``executor update`` and ``executor archive-journal`` commands.

Standard output is appended to ``authorized_keys``, so it contains only that line.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from approver_gui.cli.command_line import CommandLine
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.passphrases import ask_secret
from approver_gui.cli.terminal import Terminal, naming_idle, read_rest, refuse_terminal
from approver_gui.errors import (
    ApproverError,
    FileAccessError,
    HsmOutcomeUnknownError,
    RefusedError,
    UsageError,
)
from approver_gui.features.executor import authorized_keys
from approver_gui.features.executor.archiving import archive_journal
from approver_gui.features.executor.folder import ExecutorConfig, ExecutorFolder
from approver_gui.features.executor.installation import Installation, InstallationRequest
from approver_gui.features.executor.locking import RESUME
from approver_gui.features.setup.plan import parse_secrets
from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.cluster_connection import Connection, Local, ViaExecutor
from approver_gui.flows.cluster.cluster_identity import RESTORE_ADVICE
from approver_gui.hsm.port import HsmSession
from approver_gui.journal import Journal
from approver_gui.keys.team.roster import ChangeKind
from approver_gui.settings import AppFolders
from approver_gui.signing.checks import is_hsm_name
from approver_gui.signing.messages import Secret
from approver_gui.text import safe_text, say

_NAME_RULE = say("The coordinator's name must have 1 to 31 letters, digits or underscores.")


@dataclass(frozen=True, slots=True)
class _PinningOptions:
    confirm: Sequence[str] | None
    not_an_approver: Sequence[str] | None
    new_hsms: bool
    hsms: int | None
    secrets_fd: int | None


@dataclass(frozen=True, slots=True)
class _InitOptions(_PinningOptions):
    connect: str
    username: str
    roster: Path
    dry_run: bool
    coordinator: str | None
    ssh_key: Path | None


@dataclass(frozen=True, slots=True)
class _UpdateOptions(_PinningOptions):
    roster: Path | None
    lock: Sequence[str] | None
    reset_policy: str | None


@dataclass(frozen=True, slots=True)
class _ArchiveOptions:
    reason: str


@dataclass(frozen=True, slots=True)
class InstallationContext:
    """The dependencies of ``executor init`` and ``executor update``."""

    places: AppFolders
    journal: Journal
    clock: Callable[[], datetime]
    environ: Mapping[str, str]
    parse_connection: Callable[[str], Connection]
    open_hsm: Callable[[Connection], HsmSession]


def run(
    terminal: Terminal, command_line: CommandLine, context: InstallationContext
) -> ExitCode:
    folder = ExecutorFolder(context.places, context.journal)
    is_pinning = command_line.command in ("executor init", "executor update")
    if is_pinning and command_line.options(_PinningOptions).new_hsms:
        terminal.remark(str(RESTORE_ADVICE))
    if not is_dry_run(command_line):
        folder.remove_leftovers()
    with Installation(folder) as installation:
        command = _InstallationCommand(terminal, context, installation)
        try:
            match command_line.command:
                case "executor init":
                    command.init(command_line.options(_InitOptions))
                case "executor update":
                    command.update(command_line.options(_UpdateOptions))
                case _:
                    command.archive_journal(command_line.options(_ArchiveOptions), folder)
        except ApproverError:  # also if, for example, the cluster is unreachable
            for failure in installation.failures:
                terminal.remark(f"Stop: {failure}")
            raise
    return ExitCode.DONE


def is_dry_run(command_line: CommandLine) -> bool:
    return (
        command_line.command == "executor init" and command_line.options(_InitOptions).dry_run
    )


def _required_reason(text: str) -> str:
    if not text.strip():
        raise UsageError(
            say("The reason is missing"),
            say("The journal records why this was done."),
            say("Run the command again with a reason."),
        )
    return text.strip()


@dataclass(frozen=True, slots=True)
class _InstallationCommand:
    terminal: Terminal
    context: InstallationContext
    installation: Installation

    def init(self, options: _InitOptions) -> None:
        installation = self.installation
        connection = self.context.parse_connection(options.connect)
        connect = cluster_connection.to_text(connection)
        owner = options.username.lower()
        config = installation.config or ExecutorConfig(connect, owner)
        if (config.connect, config.username) != (connect, owner):
            message = say("This executor belongs to {user} and the connection {connection}.")
            raise RefusedError(
                say("The executor has another user or connection"),
                message.format(user=config.username, connection=config.connect),
                say("Use these values, or install another executor with another --home."),
            )
        line = self._authorized_line(options)
        if isinstance(connection, Local) and not Path(connection.tool).is_absolute():
            installation.failures.append(say("The path after tool= must be absolute."))
        if isinstance(connection, ViaExecutor):
            installation.failures.append(
                say("--connect must reach the cluster directly, not through an executor.")
            )
            installation.require_passed()
        coordinator = (options.coordinator or "").lower() if line else ""
        request = InstallationRequest(
            config,
            True,
            options.roster,
            frozenset(),
            coordinator,
            options.dry_run,
            self._non_approvers(options),
            hsms=options.hsms,
            has_new_hsms=options.new_hsms,
        )
        if installation.is_initialised:
            installation.check_pinned(options.roster)
            installation.admit(request)
            self._show_warnings()
            self.terminal.remark(
                "The executor is already initialised. The cluster was not contacted, and"
                " no user was locked. To lock another user, run 'executor update'."
            )
        else:
            self._install(options, request)
        if options.dry_run:
            self.terminal.remark("Dry run: nothing was changed.")
        elif line:
            self.terminal.show(line)
        else:
            self.terminal.remark(
                "To admit a coordinator, run this again with --coordinator and --ssh-key."
            )

    def update(self, options: _UpdateOptions) -> None:
        reason = options.reset_policy
        if reason is not None and not options.roster:
            raise UsageError(
                say("The roster is missing"),
                say("--reset-policy needs the roster with the new policy."),
                say("Specify it with --roster."),
            )
        if not (options.roster or options.lock or options.not_an_approver):
            raise UsageError(
                say("Nothing to update"),
                say("None of --roster, --lock and --not-an-approver was specified."),
                say("Specify at least one of them."),
            )
        reason = "" if reason is None else _required_reason(reason)
        home = self.context.environ.get("HOME", "")
        lock = frozenset(name.lower() for name in options.lock or ())
        self._install(
            options,
            InstallationRequest(
                self._finished_config(),
                False,
                options.roster,
                lock,
                non_approvers=self._non_approvers(options),
                reset_reason=reason,
                hsms=options.hsms,
                has_new_hsms=options.new_hsms,
                admitted=authorized_keys.admitted_coordinators(home),
            ),
        )

    def archive_journal(self, options: _ArchiveOptions, folder: ExecutorFolder) -> None:
        reason = _required_reason(options.reason)
        if self.installation.config is None:  # An unfinished init also needs its journal.
            self._finished_config()
        result = archive_journal(folder, reason, self.context.clock)
        self.installation.warnings += result.warnings
        self._show_warnings()
        if result.archive:
            self.terminal.remark(safe_text(f"Archived the journal as {result.archive}."))
        self.terminal.remark(
            f"Started a new journal. Rejections that apply: {result.active_count}."
        )

    def _show_warnings(self) -> None:
        for warning in self.installation.warnings:
            self.terminal.remark(f"Warning: {warning}")
        self.installation.warnings.clear()

    def _non_approvers(self, options: _PinningOptions) -> frozenset[str]:
        names = options.not_an_approver or ()
        if not all(map(is_hsm_name, names)):
            self.installation.failures.append(_NAME_RULE)
        return frozenset(name.lower() for name in names)

    def _finished_config(self) -> ExecutorConfig:
        config = self.installation.config
        if config is None or not self.installation.is_initialised:
            raise RefusedError(
                say("The executor is not initialised"),
                say("executor init has not finished in this data folder."),
                say("Check --home, or run executor init."),
            )
        return config

    def _authorized_line(self, options: _InitOptions) -> str:
        """Return the coordinator's line, or "" if none was requested or a check failed."""
        name = options.coordinator
        path = options.ssh_key
        failures = self.installation.failures
        context = self.context
        if (name is None) != (path is None):
            failures.append(say("--coordinator and --ssh-key must be specified together."))
        if name is not None and not is_hsm_name(name):
            failures.append(_NAME_RULE)
        try:
            key = authorized_keys.read_ssh_key(path) if path else ""
            if key and name and is_hsm_name(name):
                command = authorized_keys.serve_command(context.places, name, context.environ)
                encoding = self.terminal.out.encoding or "utf-8"
                return authorized_keys.authorized_line(command, key, encoding)
        except (RefusedError, FileAccessError) as error:
            failures.append(error.detail)
        return ""

    def _install(self, options: _PinningOptions, request: InstallationRequest) -> None:
        terminal = self.terminal
        installation = self.installation
        connection = cluster_connection.parse(request.config.connect)
        cluster_connection.require_existing(connection)
        is_script = options.secrets_fd is not None
        passwords = self._passwords(options.secrets_fd)
        with closing(self.context.open_hsm(connection)) as hsm:
            installation.check_cluster(request, hsm, passwords, self.context.clock())
            self._show_warnings()  # some are a reason not to confirm a key
            confirmed = self._confirm_keys(options, request)
            # Do not call everyone to the terminal for a run that will change nothing.
            tests_all = is_script or not (request.is_dry_run or installation.failures)
            installation.check_passwords(passwords if tests_all else None)
        cluster = installation.cluster
        users = sorted(installation.to_lock)
        terminal.remark(safe_text(f"Cluster: {cluster.name} (HSMs: {', '.join(cluster.hsms)})"))
        if request.is_init or request.lock:
            terminal.remark(f"Users to lock: {', '.join(map(safe_text, users)) or 'none'}")
        if done := sorted(request.lock - installation.to_lock):
            terminal.remark(f"Locked by the interrupted run: {', '.join(map(safe_text, done))}")
        if not tests_all and set(users) - {request.config.username}:
            terminal.remark("The other users' passwords were not checked.")
        self._show_warnings()
        installation.require_passed()
        if request.is_dry_run:
            return
        if users and not is_script:
            terminal.remark("Only the admins can undo locking, by resetting each password.")
            typed = terminal.ask(f"To lock these users, type '{safe_text(cluster.name)}': ")
            if typed.strip() not in (cluster.name, safe_text(cluster.name)):
                raise RefusedError(
                    say("Locking was not confirmed"),
                    say("You did not type the cluster's name. No password was changed."),
                    say("Run the command again, and type the name exactly as it is shown."),
                )
        try:
            installation.apply(
                confirmed,
                lambda: self.context.open_hsm(connection),
                lambda name: terminal.remark(f"Locked {safe_text(name)}."),
            )
        except FileAccessError as error:  # its hint does not say how to resume
            raise FileAccessError(error.title, error.detail, RESUME) from error
        except HsmOutcomeUnknownError as error:  # its hint forbids repeating the command
            hint = say("When all HSMs are reachable, run the same command again to continue.")
            raise HsmOutcomeUnknownError(error.title, error.detail, hint) from error
        except RefusedError:  # its hint says whether to run the command again
            raise
        except BaseException:
            terminal.remark("Unfinished. Run the same command again to continue.")
            raise
        terminal.remark("The executor is ready." if request.is_init else "Executor updated.")

    def _passwords(self, descriptor: int | None) -> Callable[[str], Iterator[Secret]]:
        given = {}
        if descriptor is not None:
            refuse_terminal(descriptor)
            with naming_idle(self.terminal, descriptor):
                listed = parse_secrets(read_rest(descriptor)).passwords
            given = {name.lower(): password for name, password in listed.items()}

        def passwords(name: str) -> Iterator[Secret]:
            prompt = f"Password for {safe_text(name)}"
            if descriptor is None and (typed := ask_secret(self.terminal, prompt, None)):
                yield typed
                self.terminal.remark("That did not work. Five wrong passwords lock an account.")
                yield ask_secret(self.terminal, f"{prompt}, last try", None)
            elif name in given:
                yield given[name]

        return passwords

    def _confirm_keys(self, options: _PinningOptions, request: InstallationRequest) -> set[str]:
        """Show the roster's changes, and return the users whose new keys were confirmed."""
        installation = self.installation
        confirmed = set()
        named = {name.lower() for name in options.confirm or ()}
        may_ask = options.secrets_fd is None and not installation.failures
        for change in installation.changes.items if installation.changes else ():
            if change.kind not in (ChangeKind.REGISTRATION, ChangeKind.SHARES):
                self.terminal.remark(str(change.message))
            name = change.user_id.rpartition("/")[2]
            if not change.must_be_named or request.is_dry_run:
                continue
            is_confirmed = name in named
            if may_ask and not is_confirmed:
                with suppress(UsageError):  # there is no terminal
                    typed = self.terminal.ask(f"If the words match, type '{name}': ")
                    is_confirmed = typed.strip().lower() == name
            if is_confirmed:
                confirmed.add(change.user_id)
            elif may_ask or options.secrets_fd is not None:
                message = say("The key of {user} was not confirmed (--confirm).")
                installation.failures.append(message.format(user=name))
        return confirmed
