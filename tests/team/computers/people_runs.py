# SPDX-License-Identifier: Apache-2.0
"""The flows behind the windows that change people. Each writes what it shows to a screen."""

from collections.abc import Callable, Collection, Iterable
from dataclasses import replace
from io import StringIO
from pathlib import Path

from approver_gui.cli.exit_codes import ExitCode, exit_code
from approver_gui.errors import ApproverError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.people.change import Newcomer, PeopleChange
from approver_gui.features.setup.people.runner import PeopleRunner
from approver_gui.features.setup.running.stops import (
    ApprovalsStop,
    ChangeStep,
    FailureStop,
    FinishedStop,
    PasswordStop,
    RegistrationStop,
    ReviewStop,
    VisitStop,
)
from approver_gui.flows.ceremony.coordinator import CoordinatorFlow
from approver_gui.flows.ceremony.operations import kinds
from approver_gui.flows.ceremony.operations.admin import (
    ChangePasswordOperation,
    CreateUserOperation,
    DeleteUserOperation,
    SetQuorum,
)
from approver_gui.flows.ceremony.operations.checks import approvals_needed
from approver_gui.flows.ceremony.operations.consequences import with_override
from approver_gui.flows.ceremony.sheets import attached_files
from approver_gui.hsm.types import Role, Service
from approver_gui.keys.team.signers import signature_of
from approver_gui.signing.messages import Secret
from approver_gui.signing.token_file import Approval
from approver_gui.tokens import codec
from approver_gui.tokens import policy as policy_file
from approver_gui.tokens.operation_file import parse_operation
from approver_gui.ui.coordinator.ceremony.operation_preview import preview_of
from tests.flows.ceremony.executing import execute_ceremony
from tests.hsm.approvers import approved_sheet, key_of, public_pem, signed
from tests.keys.stand_ins import PASSPHRASE
from tests.team.people_ledger import Change, Keyring, Move, Signer, Verb, role_of

UNCHECKED_REASON = "The owners agreed"

# --- The approvers ---


def signed_token(data: bytes, signers: Iterable[Signer]) -> bytes:
    token = codec.parse(data)
    approvals = (
        Approval(user, role_of(user), key_of(key).sign(token.digest)) for user, key in signers
    )
    return codec.dump(replace(token, approvals=tuple(approvals)))


def approve(token: Path, signers: Iterable[Signer]) -> list[Path]:
    """Save each approver's signed token and sheet next to a token, and return their paths."""
    sheet, files = token.with_suffix(".sheet.json"), {}
    for signer in signers:
        name = f".{signer.user}-{signer.key}.signed"
        files[f"{name}.json"] = signed_token(token.read_bytes(), [signer])
        if sheet.exists():
            operation = parse_operation(sheet.read_bytes())
            files[f"{name}.sheet.json"] = approved_sheet(operation, signer.key)
    return _save_next_to(token, files)


def approve_policy(path: Path, signers: Iterable[Signer]) -> list[Path]:
    token = policy_file.parse(path.read_bytes())
    token = token.signed(*(signature_of(key_of(it.key), token) for it in signers))
    return _save_next_to(path, {".signed.json": policy_file.dump(token)})


def sign_registration(path: Path, key: str) -> list[Path]:
    files = {".signed.json": signed(path.read_bytes(), key), ".pem": public_pem(key)}
    return _save_next_to(path, files)


def _save_next_to(token: Path, files: dict[str, bytes]) -> list[Path]:
    for ending, data in files.items():
        token.with_suffix(ending).write_bytes(data)
    return [token.with_suffix(ending) for ending in files]


# --- A single operation ---


def operation_of(change: Change, references: dict[str, str]) -> kinds.Operation:
    user, role = change.target, Role(role_of(change.target))
    name, _, value = change.target.partition("=")
    key = change.key and kinds.KeyName(references[change.key], change.key)
    return {
        Verb.DELETE: lambda: DeleteUserOperation(user, role),
        Verb.CREATE: lambda: CreateUserOperation(user, role, Secret(PASSPHRASE)),
        Verb.PASSWORD: lambda: ChangePasswordOperation(user, role, Secret(PASSPHRASE)),
        Verb.SHARE: lambda: kinds.ShareKeyWith(key, user),
        Verb.UNSHARE: lambda: kinds.UnshareKeyFrom(key, user),
        Verb.ATTRIBUTE: lambda: kinds.ChangeKeyAttribute(key, name, value),
        Verb.QUORUM: lambda: SetQuorum(Service(name), int(value)),
    }[change.verb]()


class RunningOperation:
    """An operation in a window's session, with the interface of a ``RunningCommand``.

    The session may be much older than the operation. It is refreshed only after a refusal.
    """

    def __init__(
        self,
        flow: CoordinatorFlow,
        operation: kinds.Operation,
        token: Path,
        abandoned: Collection[str],
        screen: StringIO,
    ) -> None:
        self._flow, self._token, self._screen = flow, token, screen
        self.code, self._ceremony_id = None, ""
        self._try(lambda: self._begin(operation, abandoned))

    def _try(self, step: Callable[[], object]) -> None:
        try:
            step()
        except ApproverError as error:
            print(error.title, error.detail, file=self._screen)
            self.code = exit_code(error)

    def _begin(self, operation: kinds.Operation, abandoned: Collection[str]) -> None:
        flow = self._flow
        if (preview := preview_of(operation, flow.session.state)).refusal:
            preview = preview_of(operation, flow.session.read_cluster_state())
        if preview.refusal and not abandoned:
            raise preview.refusal
        print(preview.sentence, *preview.cautions, sep="\n", file=self._screen)
        state = flow.refresh_and_check(operation, abandoned)
        if preview_of(operation, state).objections:
            operation = with_override(operation, UNCHECKED_REASON)
        if not approvals_needed(operation, state.cluster_state, state.user):
            flow.run(operation, abandon=abandoned)
            self.code = ExitCode.DONE
            return
        ceremony = flow.request(operation, "Maintenance", abandon=abandoned).ceremonies[-1]
        self._ceremony_id = ceremony.id
        self._token.write_bytes(ceremony.original)
        _save_next_to(self._token, {".sheet.json": attached_files(ceremony).sheet})

    def _execute(self) -> None:
        paths = sorted(self._token.parent.glob("*.signed.*"))
        self._flow.add(self._ceremony_id, [(path.name, path.read_bytes()) for path in paths])
        execute_ceremony(self._flow, self._ceremony_id)
        self.code = ExitCode.DONE

    def poll(self) -> None:
        self._try(self._execute)

    def interrupt(self) -> None:
        if self.code != ExitCode.DONE:
            self._flow.session.close()  # which also ends the token


# --- Add, Remove and Replace ---


def people_change(move: Move, references: dict[str, str], person: str) -> PeopleChange:
    def user(name: str) -> UserConfig:
        return UserConfig(name, Role(role_of(name)))

    keys = tuple(references[label] for label in move.keys)
    joining = (Newcomer(user(move.joining), keys, person),) if move.joining else ()
    return PeopleChange(joining, (user(move.leaving),) if move.leaving else ())


class RunningMove:
    """The runner of a change of people, at one of its stops."""

    def __init__(self, runner: PeopleRunner, screen: StringIO) -> None:
        self._runner, self._screen, self._stop = runner, screen, None

    def __repr__(self) -> str:
        stop = self._stop
        detail = getattr(stop, "operation", None) or getattr(stop, "error", "")
        return f"{type(stop).__name__} {detail}"

    @property
    def is_finished(self) -> bool:
        return isinstance(self._stop, FinishedStop)

    @property
    def has_failed(self) -> bool:
        return isinstance(self._stop, FailureStop)

    def pause(self) -> None:
        self._runner.pause()
        self._stop = None

    def close(self) -> None:
        self._runner.close()

    def abandon(self) -> None:
        self._runner.abandon()
        self._runner.close()

    def answer(self, present: Collection[str], keys: Keyring) -> bool:
        """Answer the stop with the people who are present. Returns whether it has ended."""
        runner, stop = self._runner, self._stop
        match stop:
            case PasswordStop():
                runner.give_password(Secret(PASSPHRASE))
            case VisitStop():
                runner.begin_visit(Secret(PASSPHRASE))
            case ReviewStop():
                runner.confirm(UNCHECKED_REASON if stop.needs_reason else "")
            case RegistrationStop(user=user, key_fingerprint=None):
                runner.add_files(sign_registration(stop.token.saved.path, keys[user.username]))
            case RegistrationStop():
                runner.register_key()
            case ApprovalsStop():
                sign = approve_policy if stop.kind is ChangeStep.POLICY else approve
                if names := {user.username for user in stop.approvers}.intersection(present):
                    runner.add_files(sign(stop.token.saved.path, keys.signers(names)))
        progress = runner.run()
        self._stop = new = progress.stop
        failure = (new.error.title, new.error.detail) if self.has_failed else ()
        notes = *progress.notes, *(row.note for row in progress.changes if row.note)
        for message in (*notes, *getattr(new, "warnings", ()), *failure):
            print(message, file=self._screen)
        if isinstance(new, RegistrationStop) and isinstance(stop, RegistrationStop):
            print(new.warning or "", file=self._screen)
            return bool(new.key_fingerprint and not stop.key_fingerprint)
        both_wait = isinstance(stop, ApprovalsStop) and isinstance(new, ApprovalsStop)
        return not (both_wait and stop.token.digest == new.token.digest)
