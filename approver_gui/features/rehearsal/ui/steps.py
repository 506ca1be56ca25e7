# SPDX-License-Identifier: Apache-2.0
"""The steps of a rehearsal, which runs a complete ceremony.

The rehearsal uses a new embedded cluster with the real driver, flows and offscreen windows. It
stops at the first step that fails and reports that step.
"""

import shutil
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from itertools import chain
from pathlib import Path
from types import TracebackType

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.features.evidence.history import entries_about
from approver_gui.features.evidence.hsm_log import save_report
from approver_gui.features.evidence.hsm_log_matching import MatchKind
from approver_gui.features.evidence.past_reports import report_of
from approver_gui.features.evidence.report import ReportContext
from approver_gui.features.evidence.report_html import report_html
from approver_gui.features.rehearsal.rehearsal_executor import RehearsalExecutor
from approver_gui.features.rehearsal.ui.drivers import (
    ApproverDriver,
    CoordinatorDriver,
    ReceiptChecker,
    RehearsalFiles,
    make_key_on,
)
from approver_gui.features.rehearsal.ui.window_driver import (
    StepFailedError,
    WindowDriver,
    offscreen_app,
)
from approver_gui.features.setup.facts import SetupFacts
from approver_gui.flows.ceremony.model import Executed
from approver_gui.flows.ceremony.operations import signatures
from approver_gui.flows.ceremony.operations.kinds import SignPayload
from approver_gui.flows.ceremony.operations.signatures import OutputForm
from approver_gui.flows.ceremony.receipts import save_next_to
from approver_gui.flows.ceremony.sheets import propose_name
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.flows.gate.objections import decide
from approver_gui.flows.rehearsal import rehearsal_cluster
from approver_gui.flows.rehearsal.rehearsal_cluster import (
    ADMINS,
    RehearsalCluster,
    RehearsalStep,
    easy_secret,
)
from approver_gui.hsm.types import Role, Service
from approver_gui.journal import summarise
from approver_gui.keys.cards.softhsm import FACTORY_PIN, SoftCard
from approver_gui.keys.pem import parse_public_pem
from approver_gui.keys.signatures import verifies
from approver_gui.keys.team.roster import Roster, RosterUser
from approver_gui.signing.checks import Verdict
from approver_gui.signing.messages import Secret
from approver_gui.text import to_pgp_words
from approver_gui.tokens.approval_count import merged
from approver_gui.tokens.codec import comparison_digest, dump
from approver_gui.tokens.sheet import PayloadFacts
from approver_gui.ui.coordinator.controller import CEREMONY, TEAM

PAYLOAD_NAME = "payment-0042.json"
PAYLOAD = b'{"pay": 42, "to": "a rehearsal"}\n'
SWAPPED = b'{"pay": 42000, "to": "a dishonest coordinator"}\n'
_QUORUM_FAILED = "Quorum Failed"

USERS = (*rehearsal_cluster.USERS, "user4")
"""The rehearsal's users: the requester, then three approvers with a quorum of two."""
WITH_CARD = USERS[2]
"""The user whose key is on the smart card, if the rehearsal uses one.

This is one of the two users whose approvals are sent to the cluster.
"""

_COUNTED = ("first", "second", "third")
REPORT = "report.html"
TRANSCRIPT = "transcript.txt"
SIGNATURE = f"{PAYLOAD_NAME}.sig.b64"
_SHOWN_WORDS = 4
_MUST_MATCH = ("CN_LOGIN", "CN_GET_TOKEN", "CN_LOGOUT")
Script = Iterator[str]
"""An iterator that yields a step's title, runs the step and yields its result."""


class Rehearsal:
    """A full rehearsal: cluster set-up, key registration, ceremony and evidence.

    The participants exchange only files. The token, sheet and payload go to the approvers on a
    simulated USB drive, and the signed files return on it. The auditor receives only the
    receipt, the payload and the public keys.

    With an executor, the coordinator has no password, and first tries to swap the payload.
    """

    _cluster: RehearsalCluster
    _coordinator: CoordinatorDriver

    def __init__(self, hand: WindowDriver, work: Path, files: RehearsalFiles) -> None:
        self._driver = hand
        self._work = work
        self._files = files
        self._out = hand.out
        self._screenshot = hand.picture
        self._registrations = work / "registrations"
        self._drive = work / "STICK1"
        self.opened = ExitStack()  # closes all windows and sessions
        self._approvers: dict[str, ApproverDriver] = {}
        self._pems: dict[str, bytes] = {}
        self._secrets = {name: easy_secret() for name in USERS}
        self._reference = self._ceremony_id = ""
        self._flat_stem = ""  # the token's name in the output, which has no operation folder
        self._token_file = self._receipt = Path()
        self._approval = b""
        self._executor: RehearsalExecutor | None = None

    def script(self) -> Script:
        has_executor = self._files.open_executor is not None
        return chain(
            self._make_cluster(),
            self._make_keys(),
            self._add_admin_quorum() if has_executor else (),
            self._make_signing_key(),
            self._install_executor(),
            self._connect(),
            self._collect_approvals(),
            self._swap_payload(),
            self._execute(),
            self._collect_evidence(),
        )

    def _make_cluster(self) -> Script:
        yield "create an uninitialised embedded cluster"
        self._registrations.mkdir()
        files = self._files
        cluster = self._cluster = RehearsalCluster(
            self._work, users=USERS, kind=files.kind, cost=files.cost, clock=files.clock
        )
        self.opened.callback(cluster.close)
        state = _state_of(cluster.setup.read_facts())
        yield f"{cluster.connection.label()}; its state is {state}"

        yield "read its CSR and certificates"
        facts = cluster.read_certificates()
        if facts.missing:
            raise StepFailedError(f"missing: {', '.join(facts.missing)}")
        yield (
            f"{facts.cluster_id}: {len(facts.certificate_files)} files,"
            " including the embedded cluster's"
            " own root certificates"
        )

        yield "verify both chains against the embedded cluster's roots"
        good = len(cluster.verify().findings)
        yield (
            f"{good} findings, all good; only the embedded cluster itself vouches for its roots"
        )

        yield "create an issuing CA"
        issuer = _required(
            cluster.make_authority().issuer, "the issuing certificate is missing"
        )
        certificate = issuer.paper
        yield (
            f"{certificate.subject}, RSA-{certificate.key_bits}, until"
            f" {certificate.valid_until:%Y-%m-%d}"
        )

        yield "sign the CSR and check the certificate"
        findings = cluster.sign_request().signed_findings
        if not findings or any(finding.verdict is not Verdict.GOOD for finding in findings):
            raise StepFailedError("the signed certificate did not pass its checks")
        yield f"it contains the CSR's key and verifies against the CA; {len(findings)} findings"

        yield "initialise the cluster"
        facts = cluster.initialise()
        if not facts.is_ours:
            raise StepFailedError("the cluster has a different certificate")
        state = _state_of(facts)
        yield f"the cluster has the signed certificate; its state is {state}"

        yield "install the issuing certificate and connect"
        facts = cluster.place_issuer()
        if not facts.answers or facts.at_host is None:
            raise StepFailedError("cloudhsm-cli does not respond")
        yield (
            f"{Path(facts.at_host.path).name} installed and read back; cloudhsm-cli lists users"
        )

        yield "activate the cluster"
        cluster.activate()
        yield "the first admin has a password"

        yield "create four crypto users"
        if lacking := cluster.create_users().lacking():
            raise StepFailedError(
                f"missing users: {', '.join(user.username for user in lacking)}"
            )
        yield ", ".join(USERS)

    def _make_keys(self) -> Script:
        yield "generate each user's key in a separate window"
        card = None
        if self._files.with_card:
            card = SoftCard(self._work / "card")
            self.opened.callback(card.put_away)
            self._secrets[WITH_CARD] = Secret(FACTORY_PIN)
        results = []
        for name in USERS:
            approver = self._open_approver(name)
            if card and name == WITH_CARD:
                results.append(f"{name} {make_key_on(card, approver, self._driver)}")
            else:
                results.append(f"{name} {approver.make_key()}")
        self._cluster.write_passwords(self._secrets)
        yield ", ".join(results)

        yield "register the four keys"
        for name in USERS:
            self._cluster.register(name, partial(self._sign_registration, name))
        yield "each registration was signed in a window, returned and accepted by the cluster"

    def _open_approver(self, name: str) -> ApproverDriver:
        home = self._work / name
        passphrase = self._secrets[name]
        approver = ApproverDriver(self._driver, name, home, self._files, passphrase)
        self.opened.callback(approver.close)
        self._approvers[name] = approver
        return approver

    def _add_admin_quorum(self) -> Script:
        yield "add a second admin and register both admins' keys"
        self._cluster.add_admin()
        for name in ADMINS:
            self._secrets[name] = easy_secret()
            self._open_approver(name).make_key()
            self._cluster.register(name, partial(self._sign_registration, name))
        self._cluster.write_passwords(self._secrets)
        yield ", ".join(ADMINS)

        def approve(name: str, token: bytes) -> bytes:
            path = self._work / f"user-quorum-{name}.json"
            path.write_bytes(token)
            self._approvers[name].open(path)
            return self._approvers[name].approve().path.read_bytes()

        yield "require both admins' approvals for user management"
        facts = self._cluster.set_admin_quorum(approve)
        value = _required(facts.cluster_state, "the cluster was not read").quorum_value(
            Service.USER
        )
        yield f"the user service's quorum value is {value}, so no admin can act alone"

    def _make_signing_key(self) -> Script:
        yield "generate a key pair that needs two approvals"
        pair = _required(self._cluster.make_key().key, "the key pair was not found")
        self._reference = pair.reference
        yield f"{pair.label} {pair.reference}, requires {pair.use} approvals to use"

        yield "sign without approvals: the cluster refuses"
        connect = self._cluster.connect
        password = self._cluster.passwords[USERS[0]]
        what = (self._reference, PAYLOAD, self._files.kind)
        response = rehearsal_cluster.sign_without_approvals(connect, password, *what)
        if response != _QUORUM_FAILED:
            raise StepFailedError(f"the cluster responded: {response}")
        yield f"the cluster responded: {response}"

    def _install_executor(self) -> Script:
        if self._files.open_executor is None:
            return
        yield "install the executor"
        executor = self._executor = RehearsalExecutor(
            self._cluster, self._work / "executor", self._files.open_executor, self._files.clock
        )
        locked = executor.install()
        self._cluster.write_passwords(self._secrets, locked)
        yield f"roster pinned; locked {', '.join(locked)}"

        yield "log in with the old passwords: the cluster refuses"
        responses = dict.fromkeys(executor.old_login(name) for name in USERS)
        yield f"for each of the {len(USERS)} users, it responded: {', '.join(responses)}"

    def _sign_registration(self, name: str, file: bytes) -> tuple[bytes, bytes]:
        """Have an approver sign a registration token.

        Returns the public key and the signed file.
        """
        path = self._registrations / f"registration-{name}.json"
        path.write_bytes(file)
        approver = self._approvers[name]
        approver.open(path)
        if name == USERS[0]:  # the other users' windows look the same
            self._screenshot(f"registration-{name}", approver.window)
        saved = approver.approve()
        missing = "no public key was saved with the signed file"
        self._pems[name] = _required(saved.public_key_path, missing).read_bytes()
        return self._pems[name], saved.path.read_bytes()

    def _connect(self) -> Script:
        executor = self._executor
        how = "to the executor, without a password" if executor else "and log in"
        yield f"connect the coordinator's window {how}"
        cluster = self._cluster
        role = Role.CRYPTO_USER.value
        coordinator = self._coordinator = CoordinatorDriver(
            self._driver,
            self._work / "coordinator",
            open_hsm=executor.open if executor else lambda _connection: cluster.connect(),
            clock=self._files.clock,
        )
        self.opened.callback(coordinator.close)
        keys = {name: parse_public_pem(pem) for name, pem in self._pems.items()}
        people = (RosterUser(name, role, name, key) for name, key in keys.items())
        coordinator.keep(Roster(tuple(people)))
        self._screenshot("coordinator-connect", coordinator.window)
        if executor:
            user = coordinator.connect_to_executor(executor.connection).user
        else:
            coordinator.connect(cluster.connection)
            self._screenshot("coordinator-login", coordinator.window)
            user = coordinator.log_in(USERS[0], cluster.passwords[USERS[0]]).user
        coordinator.require_sheets()
        yield f"{user.username} {user.role}; the approval policy requires signed sheets"

    def _collect_approvals(self) -> Script:
        yield "request a token"
        coordinator = self._coordinator
        payload = self._work / PAYLOAD_NAME
        payload.write_bytes(PAYLOAD)
        coordinator.fill_in(payload, rehearsal_cluster.LABEL)
        self._screenshot("coordinator-operation", coordinator.window)
        ceremony = coordinator.ask()
        self._ceremony_id = ceremony.id
        self._flat_stem = Path(propose_name(ceremony.token)).stem
        self._screenshot("coordinator-asked", coordinator.window)
        digest_words = " ".join(
            to_pgp_words(comparison_digest(ceremony.token, ceremony.sheet))[:_SHOWN_WORDS]
        )
        yield f"ceremony {ceremony.id}, digest {digest_words}..."

        yield "send it to the approvers"
        self._drive.mkdir()
        self._token_file = coordinator.hand_out(self._drive)
        yield f"{self._token_file.name}, read back and compared"

        for wanted, (name, which) in enumerate(zip(USERS[1:], _COUNTED, strict=True), 1):
            yield f"{name} approves"
            yield self._approve(name)
            yield f"count the {which} approval"
            yield self._count(wanted)

    def _approve(self, name: str) -> str:
        approver = self._approvers[name]
        opened = approver.open(self._token_file)
        if opened.attached_sheet is None or opened.attached_sheet.seen is not PayloadFacts.SAME:
            raise StepFailedError("the sheet and payload were not delivered with the token")
        has_pictures = name == USERS[1]
        if has_pictures:
            self._screenshot(f"approver-{name}", approver.window)
        saved = approver.approve(saves_requester=self._executor is not None)
        if saved.sheet_path is None:
            raise StepFailedError("the sheet was not signed")
        if has_pictures:
            self._screenshot(f"approved-{name}", approver.window)
        return f"{saved.path.name} and its sheet; verdict: {opened.verdict.value}"

    def _count(self, wanted: int) -> str:
        ceremony = self._coordinator.see(self._ceremony_id, wanted)
        names = tuple(vote.voter.username for vote in ceremony.tally.votes)
        if missing := set(names) - ceremony.tally.sheet.names:
            raise StepFailedError(f"no sheet was returned by {', '.join(sorted(missing))}")
        self._coordinator.controller.select_page(CEREMONY)
        if wanted <= rehearsal_cluster.NEEDED:
            screenshot_name = f"coordinator-{wanted}-of-{rehearsal_cluster.NEEDED}"
            self._screenshot(screenshot_name, self._coordinator.window)
        return f"{', '.join(names)}: token and sheet verified with the registered keys"

    def _swap_payload(self) -> Script:
        if self._executor is None:
            return
        yield "send another payload with the approved token and sheet: the executor refuses"
        ceremony = self._coordinator.state.ceremony(self._ceremony_id)
        yield self._executor.swap_payload(ceremony, SWAPPED)

    def _execute(self) -> Script:
        yield "execute"
        coordinator = self._coordinator
        ready = coordinator.state.ceremony(self._ceremony_id)
        self._approval = dump(merged(ready.tally, at_most_needed=True))
        done = coordinator.execute(self._ceremony_id)
        self._screenshot("coordinator-done", coordinator.window)
        if not isinstance(done.stage, Executed):
            raise StepFailedError(f"the ceremony is {type(done.stage).__name__}")
        receipt = done.stage.receipt
        coordinator.controller.select_page(TEAM)
        self._driver.settle(coordinator.window)
        self._screenshot("coordinator-team", coordinator.window)
        coordinator.controller.select_page(CEREMONY)
        yield str(receipt.message)

        yield "verify the signature"
        forms = _required(receipt.forms, "no signature was received")
        operation = done.operation
        if not isinstance(operation, SignPayload) or done.public_pem is None:
            raise StepFailedError("nothing was signed")
        algorithm = operation.payload.mechanism.value, operation.payload.hash_function.value
        signed = (done.public_pem, *algorithm, PAYLOAD, forms.raw)
        if not verifies(*signed, is_digest=False, salt_bytes=None):
            raise StepFailedError("the signature does not verify with the public key")
        path = (self._out or self._work) / SIGNATURE
        journal = coordinator.context.journal
        signatures.save(forms, OutputForm.BASE64, path, journal, self._ceremony_id)
        (path.parent / f"{rehearsal_cluster.LABEL}.public.pem").write_bytes(done.public_pem)
        self._receipt = _required(save_next_to(done, path, journal), "no receipt was saved")
        yield f"{len(forms.raw)} bytes over {PAYLOAD_NAME}, saved as {path.name}, with receipt"

        yield "use the token again: refused"
        with suppress(RefusedError):
            coordinator.context.flow.execute(
                self._ceremony_id, decide((), "", None), ReplyCollector()
            )
            raise StepFailedError("Approver GUI executed a ceremony twice")
        if self._executor:
            yield f"by Approver GUI and by the executor: {self._executor.second_use(ready)}"
            return
        hsm = self._cluster.sessions[-1]
        what = (self._reference, PAYLOAD, self._approval)
        response = rehearsal_cluster.second_use(hsm, *what, self._files.kind)
        yield f"by Approver GUI and by the cluster, which responded: {response}"

    def _collect_evidence(self) -> Script:
        yield "write the report"
        coordinator = self._coordinator
        coordinator.features.show_report(self._ceremony_id)
        self._driver.settle(coordinator.window)
        self._screenshot("coordinator-report", coordinator.window)
        journal = coordinator.context.journal
        context = ReportContext(
            cluster=str(self._cluster.connection.label()),
            is_embedded=True,
            roster=coordinator.state.roster,
            entries=entries_about(journal, self._ceremony_id),
            last_seal=summarise(journal.path).last_seal or "",
            made_at=self._files.clock(),
        )
        report = report_of(coordinator.state.ceremony(self._ceremony_id), context)
        path = (self._out or self._work) / REPORT
        save_report(report_html(report).encode(), path, self._ceremony_id, journal)
        yield path.name

        yield "log out"
        coordinator.log_out()
        yield "the session has ended"

        yield from (
            self._read_executor_journal(self._executor)
            if self._executor
            else self._compare_log()
        )

        yield "save a transcript without secrets"
        yield self._keep_transcript()

        yield "verify the receipt using only public keys"
        keys = {
            name: self._registrations / f"registration-{name}.{name}.public.pem"
            for name in USERS
        }
        auditor = ReceiptChecker(self._work / "auditor")
        roster = auditor.take_keys(keys)
        if self._out:
            shutil.copyfile(roster, self._out / roster.name)
        payload = self._token_file.with_name(PAYLOAD_NAME)
        names = auditor.check(self._receipt, payload, rehearsal_cluster.NEEDED)
        if names != USERS[1:]:
            raise StepFailedError(f"approved by {', '.join(names) or 'nobody'}")
        yield f"{', '.join(names)} approved both the signed payload and the signing key"

    def _compare_log(self) -> Script:
        yield "compare the audit log with the journal"
        coordinator = self._coordinator
        comparison = coordinator.review_evidence()
        self._driver.settle(coordinator.window)
        self._screenshot("coordinator-log", coordinator.window)
        if not comparison.journal.holds:
            raise StepFailedError("the coordinator's journal failed verification")
        line = comparison.timeline
        if line.summary.findings:
            raise StepFailedError(str(line.summary.findings[0].message))
        matched = [line.row(at).opcode for at in line.filter("", {MatchKind.MATCHED})]
        if missing := [name for name in _MUST_MATCH if name not in matched]:
            raise StepFailedError(
                f"not found in both the audit log and the journal: {', '.join(missing)}"
            )
        yield f"{len(matched)} events in both, including {', '.join(_MUST_MATCH)}"

    def _read_executor_journal(self, executor: RehearsalExecutor) -> Script:
        yield "read the executor's journal"
        count, checks = executor.recorded()
        if (count, checks) != (1, ("E6", "E3")):
            raise StepFailedError(f"signatures: {count}; refusals: {', '.join(checks)}")
        yield f"one signature, and the refusals {' and '.join(checks)}"

    def _keep_transcript(self) -> str:
        text = self._cluster.transcript()
        logs = self._cluster.logs()
        secrets = [*self._cluster.passwords.values(), *self._secrets.values()]
        if self._executor:
            secrets.append(self._executor.folder.password())
        for secret in secrets:
            if any(secret.reveal().decode() in content for content in (text, *logs.values())):
                raise StepFailedError("a secret appears in the transcript or in a log")
        if self._out is None:
            return "checked, not saved"
        (self._out / TRANSCRIPT).write_text(text, "utf-8")
        for serial, log in logs.items():
            (self._out / f"{serial}.audit.log").write_text(log, "utf-8")
        (self._out / "merged.json").write_bytes(self._approval)
        for path in (*self._registrations.iterdir(), *self._drive.glob("*/*")):
            name = path.name.replace(self._token_file.stem, self._flat_stem)
            shutil.copyfile(path, self._out / name)
        return TRANSCRIPT


def _required[T](value: T | None, message: str) -> T:
    if value is None:
        raise StepFailedError(message)
    return value


def _state_of(facts: SetupFacts) -> str:
    return _required(facts.described, "the cluster's description is missing").state


# --- Running the rehearsal ---


def play(
    work: Path,
    out: Path | None,
    files: RehearsalFiles,
    on_step: Callable[[RehearsalStep], None],
    *,
    raise_if_stopped: Callable[[], None] = lambda: None,
) -> tuple[RehearsalStep, ...]:
    """Run the rehearsal and return the steps that were run.

    If a step fails, it is the last one returned. ``work`` is an empty private folder.
    Screenshots, files, the report and the transcript are saved in ``out``. ``raise_if_stopped``
    is called after each step and while waiting for a window, and may raise an exception to
    stop.
    """

    def report(step: RehearsalStep) -> None:
        # First, because Ctrl-C also reaches child processes and can fail a step.
        raise_if_stopped()
        on_step(step)

    driver = WindowDriver(offscreen_app(), out, raise_if_stopped=raise_if_stopped)
    rehearsed = Rehearsal(driver, work, files)
    with collecting_exceptions(driver.bugs), rehearsed.opened:
        return tuple(played(rehearsed.script(), report))


def played(script: Script, on_step: Callable[[RehearsalStep], None]) -> Iterator[RehearsalStep]:
    """Run and report the steps in order, stopping after the first failure."""
    for number, title in enumerate(script, 1):
        try:
            step = RehearsalStep(number, title, next(script), holds=True)
        except (StepFailedError, ApproverError, OSError) as error:
            message = str(error)
            if isinstance(error, ApproverError):
                message = f"{error.title}: {error.detail}"
            elif isinstance(error, OSError):
                message = f"{error.filename}: {error.strerror}"
            step = RehearsalStep(number, title, message, holds=False)
        on_step(step)
        yield step
        if not step.holds:
            return


@contextmanager
def collecting_exceptions(bugs: list[BaseException]) -> Iterator[None]:
    """Collect exceptions raised in Qt slots, which Qt would only print."""
    before = sys.excepthook

    def note(kind: type[BaseException], bug: BaseException, at: TracebackType | None) -> None:
        bugs.append(bug)
        before(kind, bug, at)

    sys.excepthook = note
    try:
        yield
    finally:
        sys.excepthook = before
