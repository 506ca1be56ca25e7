# SPDX-License-Identifier: Apache-2.0
"""The ``hsm check --probe`` command, which tests assumptions on a disposable cluster.

It does not use the journal, the known clusters or their rosters.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path

from approver_gui import settings
from approver_gui.cli.coordinator.hsm_command import HsmCheckOptions
from approver_gui.cli.exit_codes import ExitCode, error_fields
from approver_gui.cli.passphrases import ask_secret
from approver_gui.cli.signals import SignalHandler, StoppedError
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import ApproverError, HsmRefusedError, RefusedError, UsageError
from approver_gui.features.probe.report import result_file
from approver_gui.features.probe.steps import Probe, require_two_hsms, require_unused
from approver_gui.features.probe.users import (
    ProbeUsers,
    SingleAttemptSession,
    unfinished_probes,
)
from approver_gui.features.setup.cost import price_of
from approver_gui.features.setup.login import Login, SessionFactory
from approver_gui.flows.cluster.cluster_connection import (
    DirectConnection,
    Embedded,
    to_text,
    tool,
)
from approver_gui.flows.rehearsal.rehearsal_cluster import ADMIN, Connect
from approver_gui.flows.user_files import require_writable, write_private_file
from approver_gui.hsm.answers import HsmInfo
from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.embedded import WHAT_IT_IS
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.requests import DescribeHsms, ListQuorumValues, ListUsers
from approver_gui.hsm.tool_host import TimeLimits
from approver_gui.hsm.transcript import Transcript
from approver_gui.hsm.types import Role
from approver_gui.signing import rsa_key
from approver_gui.text import safe_text, say


@dataclass(frozen=True, slots=True)
class ProbeOptions:
    """The options of ``hsm check`` that a probe uses, once they are checked."""

    connect: str
    out: Path
    password_fd: int | None
    serial: str | None


def requested_probe(options: HsmCheckOptions) -> ProbeOptions | None:
    """Return the probe's options, or None without --probe. Raises UsageError for mixed ones."""
    others = (options.tool, options.state, options.prefix, options.cluster_id)
    if options.connect and any(others):
        problem = say("--connect replaces --tool, --state, --prefix and --cluster-id.")
    elif options.probe and options.connect and options.out and not options.json:
        return ProbeOptions(options.connect, options.out, options.password_fd, options.serial)
    elif options.probe:
        problem = say("--probe requires --connect and --out, and has no --json.")
    elif (options.password_fd, options.serial) != (None, None):
        problem = say("--password-fd and --serial work only with --probe.")
    else:
        return None
    raise UsageError(
        say("Invalid combination of options"),
        problem,
        say("Run the command with --help to see its options."),
    )


@dataclass(slots=True)
class ProbeCommand:
    """One run of the command. ``connect`` replaces the cloudhsm-cli driver."""

    terminal: Terminal
    options: ProbeOptions
    connection: DirectConnection
    places: settings.AppFolders
    clock: Callable[[], datetime]
    limits: TimeLimits
    connect: Connect | None = None
    new_key: Callable[[], rsa_key.PrivateKey] = rsa_key.generate
    _transcripts: list[Transcript] = field(default_factory=list, init=False)
    _errors: list[ApproverError] = field(default_factory=list, init=False)
    _refusals: dict[object, HsmRefusedError] = field(default_factory=dict, init=False)

    def run(self, stops: SignalHandler) -> ExitCode:
        """Probe the cluster, or only finish the clean-up of an earlier run on it."""
        folder = self.places.state / "probe"
        way = to_text(self.connection)
        sessions = SessionFactory(lambda: stops.guard(self._open()))
        if isinstance(self.connection, Embedded):
            self.terminal.remark(WHAT_IT_IS)
        with unfinished_probes(folder) as unfinished:
            with sessions.opened() as hsm:
                users = hsm.ask(ListUsers())
                quorum_values = hsm.ask(ListQuorumValues())
            names = {user.username for user in users}
            earlier = next((run for run in unfinished if names & set(run.names)), None)
            if earlier is None:
                require_unused(users, quorum_values)
            elif earlier.connection != way:
                message = say("The probe's users were created through {connection}.")
                raise RefusedError(
                    say("Cannot resume the probe's clean-up"),
                    message.format(connection=earlier.connection),
                    say("Use that connection. This one may lead to a copy of the cluster."),
                )
            prompt = f"Password for {ADMIN}"
            password = ask_secret(self.terminal, prompt, self.options.password_fd)
            admin = Login(ADMIN, Role.ADMIN, password)
            hsms = _describe_hsms(sessions, admin)
            serials = sorted(hsm.serial_number for hsm in hsms)
            for run in unfinished:  # it may have ended before or after its users existed
                if earlier is None and (run.connection, list(run.serials)) == (way, serials):
                    earlier = run
                elif run is not earlier:
                    where = safe_text(run.connection)
                    self.terminal.warn(f"An earlier probe of {where} was not cleaned up.")
            if earlier:
                self._confirm(serials, "This only finishes the clean-up of an earlier probe.")
                with stops.uninterrupted():
                    return self._finish(self._clean_up(earlier, admin), hsms)
            require_two_hsms(hsms)
            require_writable(self.options.out)
            self._confirm(serials, "The probe creates and deletes four users and a key pair.")
            probe_users = ProbeUsers.create(folder, way, serials, self.new_key)
            return self._probe(probe_users, admin, hsms, stops)

    def _probe(
        self, users: ProbeUsers, admin: Login, hsms: Sequence[HsmInfo], stops: SignalHandler
    ) -> ExitCode:
        probe = Probe(
            lambda: stops.guard(self._open()), admin, users, self.clock, stops.raise_if_stopped
        )
        with (
            stops.uninterrupted()
        ):  # a signal aborts the current request, but never the clean-up
            try:
                probe.run(self.terminal.remark, self._report)
            except StoppedError:
                probe.is_interrupted = True
                self.terminal.remark("Interrupted. The result is incomplete.")
            finally:
                remaining = self._clean_up(users, admin)
            is_real = not (self.connect or isinstance(self.connection, Embedded))
            result = result_file(
                probe,
                self.connection,
                hsms,
                version=self._driver().read_version() if is_real else None,
                errors=[error_fields(error) for error in self._errors],
                remaining=remaining,
                transcripts=self._transcripts,
            )
            write_private_file(self.options.out, result)
        for assumption, verdict in probe.verdicts.items():
            self.terminal.show(f"{verdict:<9}{assumption}")
        self.terminal.show(f"Saved the result to {safe_text(str(self.options.out))}.")
        code = self._finish(remaining, hsms)
        if probe.is_interrupted:
            return ExitCode.INTERRUPTED
        return ExitCode.CLUSTER if self._errors else code

    def _confirm(self, serials: Sequence[str], plan: str) -> None:
        listed = ", ".join(map(safe_text, serials))
        self.terminal.remark(f"{plan}\nThe serial numbers of the cluster's HSMs: {listed}")
        typed = self.options.serial
        if typed is None:
            typed = self.terminal.ask("If the cluster is disposable, type one of them: ")
        if typed.strip() not in serials:
            raise RefusedError(
                say("The cluster was not confirmed"),
                say("No HSM of this cluster has that serial number. Nothing was changed."),
                say("Check that the connection leads to the disposable cluster."),
            )

    def _clean_up(self, users: ProbeUsers, admin: Login) -> tuple[str, ...]:
        self.terminal.remark("Cleaning up")
        return users.clean_up(self._open, admin, self._report)

    def _finish(self, remaining: Sequence[str], hsms: Sequence[HsmInfo]) -> ExitCode:
        if remaining:
            listed = ", ".join(map(safe_text, remaining))
            self.terminal.show(f"These may remain: {listed}. Run the command again to retry.")
        else:
            self.terminal.show("None of the probe's users and keys remain.")
        if not isinstance(self.connection, Embedded):
            price = price_of(settings.load(self.places.settings_file).settings)
            self.terminal.show(
                "AWS charges for the HSMs until you delete them: about"
                f" {len(hsms) * price.per_hsm_hour:.2f} {price.currency} per hour."
            )
        return ExitCode.CLUSTER if remaining else ExitCode.DONE

    def _report(self, error: ApproverError) -> None:
        if any(error is reported for reported in self._errors):  # a remembered refusal
            return
        self._errors.append(error)
        self.terminal.warn(f"{error.title}: {error.detail}")

    def _open(self) -> HsmSession:
        if self.connect:
            return SingleAttemptSession(self.connect(), self._refusals)
        self._transcripts.append(Transcript())
        return SingleAttemptSession(self._driver(self._transcripts[-1]), self._refusals)

    def _driver(self, transcript: Transcript | None = None) -> CloudhsmCli:
        remark = lambda message: self.terminal.remark(str(message))  # noqa: E731
        command = tool(self.connection)
        return CloudhsmCli(command, self.limits, transcript, remark, errors_are_refusals=True)


def _describe_hsms(sessions: SessionFactory, admin: Login) -> tuple[HsmInfo, ...]:
    try:
        with sessions.opened() as hsm:
            return hsm.ask(DescribeHsms())
    except HsmRefusedError:  # AWS does not document whether this needs a login
        with sessions.logged_in(admin) as hsm:
            return hsm.ask(DescribeHsms())
