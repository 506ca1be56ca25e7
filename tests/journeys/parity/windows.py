# SPDX-License-Identifier: Apache-2.0
"""The parity table's windows.

Each driver prepares its window, and yields a function that makes one attempt to go ahead. An
attempt uses only visible and enabled controls, and confirms whatever it can.
"""

from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import replace
from functools import partial
from types import SimpleNamespace

from PySide6.QtWidgets import QAbstractButton, QCheckBox, QDialog, QLineEdit, QWidget

from approver_gui.features.setup.running import stops
from approver_gui.features.setup.ui.people_form import PeopleAction
from approver_gui.flows.ceremony.operations.signatures import OutputForm
from approver_gui.hsm.requests import DeleteUser, Sign
from approver_gui.keys.team.roster import Roster
from approver_gui.ui.coordinator.ceremony.page import CeremonyPage
from approver_gui.ui.coordinator.people.team_page import TeamPage
from tests.features.executor.served import OWNER, ServedExecutor
from tests.features.setup.ui.people_stage import PeopleStage
from tests.features.setup.ui.stage import SetupStage
from tests.features.setup.ui.stop_steps import skip_backup
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import ADMINS, a_roster, ecdsa, public_key_of
from tests.journeys.parity import sites
from tests.journeys.parity.exchange import Exchange
from tests.journeys.parity.terms import Outcome, Subject
from tests.journeys.window_user import Effort, WindowUser
from tests.ui.base_driver import BaseDriver, drop_on
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.coordinator.transaction_window import TransactionWindow
from tests.ui.stage import Stage as ApproverStage

Attempt = Callable[[str], Outcome]
_PATIENT_SCANS = 7  # enough to give up on a damaged file
_MOST_STEPS = 5
_EXECUTE = "Sign|Execute|Delete"


class _User(WindowUser):
    """A user who wants to go ahead, and gives a reason only if told to."""

    reason_field = "Reason for"

    def __init__(self, stage: BaseDriver, window: QWidget, exchange: Exchange) -> None:
        driver = SimpleNamespace(
            window=window, context=stage.context, bot=stage.bot, choose=stage.choose
        )
        super().__init__(driver, Effort(), by_keyboard=False)
        self.exchange = exchange

    def scan(self) -> None:
        """Let the window's timers fire once."""
        self.exchange.before_each_scan()
        self.rescan()

    def wait_for_replies(self, add_mail: Callable[[], object]) -> None:
        for _scan in self.exchange.play():
            self.scan()
        if self.exchange.situation.by_mail:
            add_mail()
        for _scan in range(_PATIENT_SCANS if self.exchange.has_damaged_file else 2):
            self.scan()

    def attempt(self, buttons: str, is_done: Callable[[], object], reason: str) -> Outcome:
        """Click the ``buttons`` as they appear, until it is done or none of them is enabled."""
        shown = self.text
        for _step in range(_MOST_STEPS):
            if is_done():
                break
            shown = self.text
            if self.controls(QLineEdit, self.reason_field):
                self.type(self.reason_field, reason)
            for box in self.controls(QCheckBox, "Continue"):
                box.setChecked(True)
            if not self.controls(QAbstractButton, buttons):
                break
            self.exchange.before_each_scan()
            self.click(buttons)
        if isinstance(self.front, QDialog):
            self.front.reject()
        self.settle()
        return Outcome(bool(is_done()), " ".join(shown.split()), self.exchange.entries())


# --- The coordinator's window ---


class _ExecutorStage(CoordinatorStage):
    def __init__(self, qtbot, exchange: Exchange, session) -> None:
        super().__init__(qtbot, exchange.folder, with_roster=False, knows_clusters=True)
        self._session = session

    def _open_hsm(self, _connection):
        return self._session


def _save_roster(stage: CoordinatorStage, roster: Roster) -> None:
    stage.context.roster_file.load()
    stage.context.roster_file.save(roster, [member.user_id for member in roster.members])
    stage.do(lambda flow: flow.reload_roster())


def _has_executed(cluster) -> bool:
    return any(isinstance(request, Sign | DeleteUser) for request in cluster.asked)


def _send_and_wait(user: _User) -> None:
    user.click("Copy to")
    user.wait_for_replies(
        lambda: user.choose_from_more("Add replies", *user.exchange.approvals)
    )


@contextmanager
def ceremony(qtbot, exchange: Exchange) -> Iterator[Attempt]:
    """Execute in the coordinator's window. A file's token needs only the Ceremony page."""
    subject = exchange.situation.subject
    if subject.is_transaction or subject.is_deletion or exchange.situation.files:
        with closing(CoordinatorStage(qtbot, exchange.folder, knows_clusters=True)) as stage:
            yield _from_new_operation(stage, exchange)
        return
    with ExitStack() as stack:
        if subject is Subject.WITH_EXECUTOR:
            cluster = ServedExecutor(exchange.folder / "executor")
            session = stack.enter_context(sites.executor_session(cluster))
            stage = stack.enter_context(closing(_ExecutorStage(qtbot, exchange, session)))
            stage.log_in(OWNER)
            _save_roster(stage, cluster.roster)
        else:
            stage = stack.enter_context(closing(CoordinatorStage(qtbot, exchange.folder)))
            cluster = stage.harness
            stage.log_in()
        exchange.begin()
        user = _User(stage, stage.show(CeremonyPage(stage.context, exchange.drives)), exchange)
        stage.request()
        _send_and_wait(user)
        yield partial(user.attempt, _EXECUTE, partial(_has_executed, cluster))


def _from_new_operation(stage: CoordinatorStage, exchange: Exchange) -> Attempt:
    """Fill in an operation that may raise an objection before it has a token."""
    stage.context.drives = exchange.drives
    user = _User(stage, stage.open_window().window, exchange)
    subject = exchange.situation.subject
    if subject is not Subject.DELETION:
        stage.log_in("user1")  # This lists the keys.
    if subject.is_deletion:
        _log_in_as_admin(stage, exchange)
    _save_roster(stage, a_roster())
    exchange.begin()
    if subject.is_transaction:
        window = TransactionWindow(stage, subject.quorum)
        window.prepare(sites.ethereum_transaction(subject), "eip155:1", "transaction.txt")
    elif subject.is_deletion:
        _fill_in_deletion(stage)
    else:
        _fill_in_second_file(stage, exchange)
    is_done = partial(_has_executed, stage.harness)

    def attempt(reason: str) -> Outcome:
        start = user.attempt("Request|Sign", lambda: stage.state.live() or is_done(), reason)
        if not stage.state.live():
            return start
        _send_and_wait(user)
        outcome = user.attempt(_EXECUTE, is_done, reason)
        return replace(outcome, shown=f"{start.shown} {outcome.shown}")

    return attempt


def _log_in_as_admin(stage: CoordinatorStage, exchange: Exchange) -> None:
    if exchange.situation.subject is Subject.CHECKED_DELETION:
        stage.do(lambda flow: flow.session.log_out())
    stage.harness.raise_m()
    stage.log_in("admin")
    exchange.approvers, exchange.role = ADMINS[1:], "admin"


def _fill_in_second_file(stage: CoordinatorStage, exchange: Exchange) -> None:
    public_pem = public_key_of(stage.harness.cluster.state, "release-key")
    earlier, data = exchange.situation.files(public_pem)
    first = stage.request(replace(stage.a_signing(), payload=ecdsa(earlier, "earlier")))
    stage.add_approvals(first, "user2", "user3")
    stage.do(lambda flow: execute_ceremony(flow, first.id))
    stage.harness.asked.clear()
    stage.controller.new_operation()
    form = stage.controller.operation.sign
    form.key.setCurrentIndex(0)
    (exchange.folder / "payment.txt").write_bytes(data)
    form.take(exchange.folder / "payment.txt")
    stage.settle()
    form.output.choose(OutputForm.BASE64)  # A finished CRL would need the CA's certificate.
    stage.settle()


def _fill_in_deletion(stage: CoordinatorStage) -> None:
    stage.controller.new_operation()
    page = stage.controller.operation
    page.choose(page.delete_user)
    page.delete_user.user.setCurrentText("user3 (crypto-user)")
    page.delete_user.typed.setText("user3")
    stage.settle()


@contextmanager
def people_page(qtbot, exchange: Exchange) -> Iterator[Attempt]:
    """Adopt a policy as an admin, whose login lists no keys."""
    stage = CoordinatorStage(qtbot, exchange.folder, with_roster=False, knows_clusters=True)
    with closing(stage):
        stage.context.drives = exchange.drives
        stage.log_in("admin")
        _save_roster(stage, a_roster())
        sites.save_first_policy(exchange.folder / "home", exchange.situation.subject)
        stage.do(lambda flow: flow.reload_roster())
        user = _User(stage, stage.show(TeamPage(stage.context)), exchange)
        exchange.begin()
        user.click("Change policy")
        user.front.sheet.click()
        user.click_and_choose(user.front.primary.text(), exchange.drive / "change.json")
        copy = exchange.copy_token()
        for _scan in exchange.play():
            user.click_and_choose("Add approvals", copy)
            user.front.reject()

        def attempt(reason: str) -> Outcome:
            user.click_and_choose("Add approvals", *exchange.approvals)
            return user.attempt("Apply policy", exchange.has_second_policy, reason)

        yield attempt


# --- The set-up ---


@contextmanager
def _with_drives(stage: SetupStage, exchange: Exchange) -> Iterator[None]:
    stage.context.drives = exchange.drives
    stage.context.setup_dependencies = replace(
        stage.context.setup_dependencies, drives=exchange.drives
    )
    with closing(stage):
        yield


def _add_mail(user: _User) -> None:
    user.click_and_choose("Add replies", *user.exchange.approvals)


@contextmanager
def setup_page(qtbot, exchange: Exchange) -> Iterator[Attempt]:
    """Finish a set-up with its test signature."""
    stage = SetupStage(qtbot, exchange.folder)
    with _with_drives(stage, exchange):
        sites.set_up_to_the_key(stage.harness)
        exchange.begin()
        stage.store_plan(sites.CONFIG)
        user = _User(stage, stage.show(), exchange)
        stage.press()
        if user.controls(QAbstractButton, "Skip"):  # the backup of the issuing CA
            skip_backup(stage)
        stage.enter_password()
        user.wait_for_replies(partial(_add_mail, user))
        yield partial(user.attempt, "Execute anyway", partial(stage.harness.asked_for, Sign))


@contextmanager
def change_of_people(qtbot, exchange: Exchange) -> Iterator[Attempt]:
    """Replace a lost key. The change of people ends with a policy change."""
    stage = PeopleStage(qtbot, exchange.folder)
    with _with_drives(stage, exchange):
        sites.prepare_lost_key(stage.harness, exchange)
        exchange.begin()
        stage.show_people()
        user = _User(stage, stage.page.window(), exchange)
        stage.confirm(stage.people_form(PeopleAction.LOST_KEY, "user2"))
        while not isinstance(stage.stop, stops.ApprovalsStop):
            stage.answer_stop(key=sites.NEW_KEY)
        user.wait_for_replies(partial(_add_mail, user))
        yield partial(user.attempt, "Continue anyway", exchange.has_second_policy)


# --- Combine signatures ---


@contextmanager
def combine(qtbot, exchange: Exchange) -> Iterator[Attempt]:
    with closing(ApproverStage(qtbot, exchange.folder)) as stage:
        stage.drives = exchange.connected
        exchange.begin()
        roster = sites.save_token_to_merge(exchange)
        page = stage.open_window().controller.at_combine()
        user = _User(stage, stage.window, exchange)
        user.reason_field = "Reason"
        for _scan in exchange.play():
            pass
        assert drop_on(page, exchange.token, roster, *exchange.approvals)
        user.settle()
        out = exchange.folder / "merged.json"
        stage.choose(out)
        yield partial(user.attempt, "Save (combined|anyway)", out.exists)
