# SPDX-License-Identifier: Apache-2.0
"""The stops for errors, passwords, visits and permanent quorum values."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtWidgets import QLayout, QMenu, QPushButton, QWidget

from approver_gui.errors import UnknownHsmsError
from approver_gui.features.setup.config import UserConfig
from approver_gui.features.setup.people.from_plan import restored_key_change
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.running.state import planned_facts
from approver_gui.features.setup.steps import UNDO, SetupStep, StepStatus
from approver_gui.features.setup.ui.stop_view import (
    SetupController,
    StopView,
    StopViews,
)
from approver_gui.flows.ceremony.operations.admin import PASSWORD_RULE, password_fault
from approver_gui.flows.people.key_doubts import KeyDoubt
from approver_gui.flows.people.public_keys import FINGERPRINT_COMMAND
from approver_gui.flows.user_files import drive_name
from approver_gui.hsm.types import Role
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, grouped_hex, say
from approver_gui.ui.controls.blocks import CaptionedValue, Rule
from approver_gui.ui.controls.dialogs import SecretField, ask_folder
from approver_gui.ui.controls.layouts import (
    FlowLayout,
    ResponsiveRow,
    clear,
    marked,
    vbox,
    widget_of,
)
from approver_gui.ui.controls.page_stack import scaled
from approver_gui.ui.controls.panels import MessageBar, MessagePanel
from approver_gui.ui.controls.passwords.password_fields import pasting_problem
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import Icon, Label, button, captioned, safe_button_text
from approver_gui.ui.coordinator.fields import FIELD_PX, ChecksTable
from approver_gui.ui.coordinator.people.warnings_panel import doubt_answers


def role_name(role: Role) -> str:
    return tr("Admin") if role is Role.ADMIN else tr("Crypto user")


def names_of(users: Iterable[UserConfig]) -> str:
    return joined([user.username for user in users])


def joined(items: Sequence[str]) -> str:
    *others, last = items or [""]
    return (
        tr("{others} and {last}").format(others=", ".join(others), last=last)
        if others
        else last
    )


def _cautions(messages: Iterable[Sentence]) -> list[QWidget]:
    return [MessagePanel("doubt", message=translate(message)) for message in messages]


def fingerprint_view(fingerprint: bytes) -> QWidget:
    """Show a key's fingerprint for owners who use OpenSSL, which prints no words."""
    how = tr("Owners of OpenSSL keys can print their fingerprint with:")
    lines = (
        Label(tr("Fingerprint"), role="muted"),
        Label(grouped_hex(fingerprint, 16), fixed=True, wrap=True),
        Label(how, role="muted", wrap=True),
        Label(FINGERPRINT_COMMAND, fixed=True, wrap=True),
    )
    return widget_of(vbox(None, *lines, spacing=4))


def _password_hints(advice: Sentence | None) -> list[QWidget]:
    if advice is None:
        return []
    return [
        _hint("key", tr("HSM passwords"), Label(translate(advice), role="small", wrap=True))
    ]


def _hint(icon: str, title: str, text: Label, *more: QLayout) -> QWidget:
    parts = vbox(None, Label(title, role="strong", wrap=True), text, *more, None, spacing=2)
    return widget_of(marked(Icon(icon), parts))


def _menu_button(text: str, fill: Callable[[QMenu], None], role: str = "") -> QPushButton:
    """Create a button that opens a menu, whose entries are added by ``fill`` each time.

    A single entry is triggered at once.
    """

    def show() -> None:
        menu.clear()
        fill(menu)
        if len(menu.actions()) == 1:
            menu.actions()[0].trigger()
        else:
            menu.popup(control.mapToGlobal(control.rect().bottomLeft()))

    control = button(text, show, role=role)
    menu = QMenu(control)
    return control


def _folder_button(controller: SetupController) -> QPushButton:
    def use(folder: Path | None) -> None:
        if folder:
            controller.choose_folder(folder)

    def ask() -> None:
        use(ask_folder(control, tr("Token destination"), controller.token_folder()))

    def fill(menu: QMenu) -> None:
        for drive in controller.drives.media:
            menu.addAction(safe_button_text(drive_name(drive)), partial(use, drive))
        menu.addAction(tr("Choose a folder..."), ask)

    control = _menu_button(tr("Choose a drive or folder..."), fill, "link")
    return control


def introduce(view: StopView[Any], stop: stops.VisitStop | stops.RegistrationStop) -> None:
    """Show the person's number and role, and offer to continue with another person."""

    def fill(menu: QMenu) -> None:
        for user in stop.others:
            text = safe_button_text(f"{user.username} ({role_name(user.role)})", 60)
            menu.addAction(text, partial(choose, user))

    def choose(user: UserConfig) -> None:
        view.answer(lambda runner: runner.choose_person(user))

    text = tr("Person {number} of {count}").format(number=stop.number, count=stop.count)
    view.caption.show_or_hide(f"{text} \u00b7 " * (stop.count > 1) + role_name(stop.user.role))
    if stop.others:
        other = _menu_button(tr("Choose another person..."), fill)
        view.footer_buttons = (other, *view.footer_buttons)


class KeyDoubtList(QWidget):
    """The registered keys that are in doubt, each with the two answers that end the doubt."""

    def __init__(self, controller: SetupController) -> None:
        super().__init__()
        self._controller = controller
        self._shown: tuple[KeyDoubt, ...] = ()
        self._rows = vbox(self)
        self.hide()

    def refresh(self) -> None:
        progress = self._controller.progress
        doubts = progress.facts.key_doubts if progress else ()
        if progress and not progress.steps:  # The Team tab has these, outside of a change.
            doubts = tuple(doubt for doubt in doubts if not doubt.replaced_at)
        if doubts != self._shown:
            self._shown = doubts
            clear(self._rows)
            for doubt in doubts:
                self._rows.addWidget(self._row(doubt))
        self.setVisible(bool(doubts))
        self.setEnabled(not self._controller.is_working)

    def _row(self, doubt: KeyDoubt) -> QWidget:
        def confirm() -> None:
            controller = self._controller
            if controller.is_running:
                controller.answer(lambda runner: runner.confirm_key(doubt))
            else:  # a paused set-up stays paused
                job = partial(controller.runner.confirm_key, doubt)
                controller.work(job, lambda _none: controller.refresh())

        def register() -> None:
            controller = self._controller
            if doubt.replaced_at:
                runner = controller.runner
                change = restored_key_change(runner.plan, runner.flow, doubt)
                controller.context.change_asked.emit(change, runner.plan.target.connection)
            else:
                controller.answer(lambda runner: runner.register_again(doubt))

        confirm_text, register_text = doubt_answers(doubt)
        cautions = _cautions([doubt.message])
        if doubt.replaced_at:
            answers = FlowLayout(button(register_text, register), button(confirm_text, confirm))
            return widget_of(vbox(None, *cautions, answers))
        answers = FlowLayout(button(confirm_text, confirm))
        if not doubt.is_disowned:
            answers.addWidget(button(register_text, register))
        return widget_of(vbox(None, *cautions, fingerprint_view(doubt.fingerprint), answers))


# --- Errors ---


class FailureView(StopView[stops.FailureStop]):
    """An error, or a change whose outcome is unknown."""

    def __init__(self, controller: SetupController, stop: stops.FailureStop) -> None:
        title = self._title()
        about = ""
        if stop.is_outcome_unknown:
            title = tr("The outcome of the last change is unknown")
            about = tr(
                "The set-up queries the cluster before it continues, and does not repeat a"
                " change that took effect."
            )
        super().__init__(controller, stop, title, about)
        self.first = message = MessageBar()
        checks = ChecksTable()
        self.fill(message, checks)
        error = stop.error
        if isinstance(error, UnknownHsmsError) and error.are_all_new:
            hint = say(
                "If it was restored from a backup, change the cluster ID under View > Set-up."
                " If only its HSMs were replaced, connect on the Requests tab and say so."
                " Otherwise, check which cluster cloudhsm-cli is configured for."
            )
            error = UnknownHsmsError(error.title, error.detail, hint)
        message.show_error(error)
        checks.show_findings(controller.facts.stops if stop.step is SetupStep.VERIFY else ())

    def _title(self) -> str:
        return tr("The set-up has stopped")

    def button_text(self) -> str:
        is_unknown = self.stop.is_outcome_unknown
        return tr("Check the cluster and continue") if is_unknown else tr("Try again")

    def run_action(self) -> None:
        self.answer(lambda runner: runner.retry())


# --- Passwords ---


class OwnPasswordFields(QWidget):
    """The password of one person, which is typed twice if it is new."""

    def __init__(self, view: PasswordView | VisitView, user: str, *, is_new: bool) -> None:
        super().__init__()
        self._user = user
        self._view = view
        caption = tr("New password for {user}") if is_new else tr("Password for {user}")
        captions = [caption.format(user=user), tr("Repeat the password")][: 1 + is_new]
        self.fields = [SecretField() for _ in captions]
        layout = vbox(self, *map(captioned, captions, self.fields, strict=False), spacing=10)
        if is_new:
            advice = tr("Do not reuse your approval key's passphrase.")
            text = f"{translate(PASSWORD_RULE)} {advice}"
            layout.addWidget(Label(text, role="small", wrap=True))
        for field in self.fields:
            field.setMaximumWidth(scaled(FIELD_PX))
            field.textChanged.connect(view.changed)
            field.returnPressed.connect(self._on_enter)
        view.first = self.fields[0]

    def _on_enter(self) -> None:
        if empty := [field for field in self.fields if not field.text()]:
            empty[0].setFocus()
        else:
            self._view.submit()

    def missing_input(self) -> str:
        first, *repeated = self.fields
        if not first.text():
            return tr("Enter the password for {user}.").format(user=self._user)
        if not repeated:
            return ""
        if problem := pasting_problem(*self.fields):
            return problem
        password = first.secret()
        fault = password_fault(password)
        password.wipe()
        if fault or first.text() == repeated[0].text():
            return translate(fault)
        if first.text().startswith(repeated[0].text()):
            return tr("Enter the same password again.")
        return tr("The passwords do not match.")

    def take(self) -> Secret:
        password = self.fields[0].secret()
        self._view.forget()
        return password


def _password_title(user: UserConfig, *, is_new: bool) -> str:
    title = tr("{user}, choose your password") if is_new else tr("{user}, enter your password")
    return title.format(user=user.username)


class PasswordView(StopView[stops.PasswordStop]):
    """The password of the first admin or of the key's owner."""

    def __init__(self, controller: SetupController, stop: stops.PasswordStop) -> None:
        use = stops.PasswordUse
        about = {
            use.ACTIVATION: tr(
                "Type it yourself, and keep a copy in a safe. Anyone who knows it can manage"
                " users as you. If it is lost and there is no other admin, users can no longer"
                " be managed."
            ),
            use.USERS: tr("An admin's password is needed to create or delete users."),
            use.QUORUM: tr("An admin's password is needed to set the admin quorum."),
            use.KEY: tr("The key's owner must log in to generate or check the key."),
            use.TEST_SIGNATURE: tr("The key's owner must log in for the test signature."),
            use.SHARING: tr(
                "The key's owner must log in to list the keys and change their users."
            ),
            use.LISTING: tr(
                "An admin cannot see which keys a user approves, so they are listed before the"
                " user is deleted."
            ),
        }[stop.use]
        super().__init__(
            controller, stop, _password_title(stop.user, is_new=stop.is_new), about
        )
        self.password = OwnPasswordFields(self, stop.user.username, is_new=stop.is_new)
        self.fill(self.password)

    def button_text(self) -> str:
        return tr("Activate the cluster") if self.stop.is_new else tr("Continue")

    def missing_input(self) -> str:
        return self.password.missing_input()

    def run_action(self) -> None:
        password = self.password.take()
        self.answer(lambda runner: runner.give_password(password), password)


class VisitView(StopView[stops.VisitStop]):
    """The start of a visit, at which a person enters their own password."""

    def __init__(self, controller: SetupController, stop: stops.VisitStop) -> None:
        name = stop.user.username
        title = _password_title(stop.user, is_new=stop.is_new)
        if not stop.needs_password:
            title = tr("{user}, register your approval key").format(user=name)
        super().__init__(controller, stop, title)
        introduce(self, stop)
        self.password: OwnPasswordFields | None = None
        if stop.needs_password:
            self.password = OwnPasswordFields(self, name, is_new=stop.is_new)
            warning = MessagePanel(
                "shield", tr("Type it yourself, and do not share it"), self._why()
            )
            warning.set_kind("tint")
            self.fill(warning, self.password)
        else:
            self.about.show_or_hide(
                tr("Your password is still in memory, so you need not type it again.")
            )
        self._where = Label(role="small", wrap=True)
        if stop.registers:
            message = tr("Check that both computers show the same eight words for your key.")
            choice = FlowLayout(_folder_button(controller))
            sign = _hint("usb", tr("Next, sign on your own computer"), self._where, choice)
            compare = _hint(
                "key", tr("Then register your key"), Label(message, role="small", wrap=True)
            )
            self.fill(None, Rule(), ResponsiveRow(sign, compare))

    def _why(self) -> str:
        if not self.stop.registers:
            return tr("Anyone who knows your password can log in to the cluster as you.")
        text = tr(
            "Anyone who knows your password can replace your approval key and approve as you."
        )
        quorum = tr("Anyone who knows {count} crypto users' passwords has a quorum.")
        if self.stop.user.role is Role.ADMIN:
            quorum = tr("Anyone who knows {count} admins' passwords has a quorum.")
        return f"{text} {quorum.format(count=self.stop.quorum)}" if self.stop.quorum else text

    def show_stop(self, stop: stops.VisitStop) -> None:
        folder = self.controller.token_folder()
        text = tr("Several drives are connected. Choose the one that carries the tokens.")
        if folder in self.controller.drives.media:
            text = tr(
                "Take the drive {drive} with you, and bring it back before the token expires."
            )
        elif folder:
            text = tr(
                "Connect a USB drive for the token, or collect it from the folder {folder}."
            )
        self._where.show_text(text.format(drive=folder and drive_name(folder), folder=folder))

    def button_text(self) -> str:
        text = (
            tr("Create {user} and save the token")
            if self.stop.registers
            else tr("Create {user}")
        )
        if self.stop.is_password_reset or not self.stop.is_new:
            text = tr("Save the token for {user}")
        return text.format(user=safe_button_text(self.stop.user.username))

    def missing_input(self) -> str:
        if self.stop.registers and self.controller.token_folder() is None:
            return tr("Choose a drive for the token.")
        return self.password.missing_input() if self.password else ""

    def note(self) -> str:
        folder = self.controller.token_folder()
        if not (folder and self.stop.registers):
            return super().note()
        return tr("The token will be saved to {folder}.").format(folder=drive_name(folder))

    def run_action(self) -> None:
        secrets = (self.password.take(),) if self.password else ()
        self.answer(lambda runner: runner.begin_visit(next(iter(secrets), None)), *secrets)


# --- Permanent choices ---


class RaiseQuorumView(StopView[stops.RaiseQuorumStop]):
    """The confirmation of the admin quorum."""

    button_role = "stop"

    def __init__(self, controller: SetupController, stop: stops.RaiseQuorumStop) -> None:
        about = tr(
            "From now on, {value} admins must approve before a user is created, changed or"
            " deleted. If fewer admins can approve, user management is locked permanently."
        ).format(value=stop.value)
        super().__init__(controller, stop, tr("Raise the admin quorum"), about)
        admins = CaptionedValue(tr("Admins whose key is known to work"), names_of(stop.admins))
        self.fill(admins, *_cautions((*stop.cautions, UNDO[SetupStep.QUORUM])))

    def button_text(self) -> str:
        return tr("Raise the admin quorum to {value}").format(value=self.stop.value)

    def run_action(self) -> None:
        self.answer(lambda runner: runner.raise_quorum())


class KeyView(StopView[stops.KeyStop]):
    """The confirmation of the key's permanent quorum values."""

    button_role = "stop"

    def __init__(self, controller: SetupController, stop: stops.KeyStop) -> None:
        key = stop.key
        about = tr("These values can never be changed. To choose others, click View plan.")
        super().__init__(controller, stop, tr("Confirm the key's quorum values"), about)
        users = (key.owner, *key.share_with)
        able = stop.able
        count = tr("{count} of {all}") if key.use else tr("none")
        values = {
            tr("Key"): f"{key.label} \u00b7 {key.kind.value}",
            tr("Crypto users"): ", ".join(users),
            tr("Approvals to sign"): count.format(count=key.use, all=able),
            tr("Approvals to manage the key"): count.format(count=key.manage, all=able),
        }
        self.fill(
            *(CaptionedValue(*item) for item in values.items()), *_cautions(stop.cautions)
        )

    def button_text(self) -> str:
        return tr("Generate key {label}").format(label=safe_button_text(self.stop.key.label))

    def run_action(self) -> None:
        self.answer(lambda runner: runner.generate_key())


# --- The end ---


def _first_signature_hint() -> QWidget:
    text = tr(
        "Click Finish to connect to the cluster. Then log in as the key's owner and choose a"
        " file to sign."
    )
    return _hint(
        "signed", tr("Request your first signature"), Label(text, role="small", wrap=True)
    )


def _restore_hint() -> QWidget:
    text = tr(
        "Do not sign yet. Follow 'Restore a cluster from a backup' in the help: connect, have"
        " the key's owner log in, and answer each warning on the Team tab. If you use an"
        " executor, follow 'Restore a cluster with an executor' instead."
    )
    return _hint("next", tr("Continue the restore"), Label(text, role="small", wrap=True))


class LastView(StopView[stops.FinishedStop]):
    """The base class for the result of a set-up or of a change of people."""

    needs_person = False

    def button_text(self) -> str:
        return tr("Finish")

    def note(self) -> str:
        return ""

    def run_action(self) -> None:
        self.controller.finish_asked.emit()


class FinishedView(LastView):
    """The result of the set-up, and what to do next."""

    def __init__(self, controller: SetupController, stop: stops.FinishedStop) -> None:
        is_open = planned_facts(controller.runner.plan, controller.facts).has_restore_warnings
        title = tr("The backup may lack later changes") if is_open else tr("Set-up is complete")
        super().__init__(controller, stop, title)
        controller.context.backup_offered.emit()
        last = controller.progress.steps[-1] if controller.progress else None
        is_proven = last is not None and last.status is StepStatus.DONE
        result = MessagePanel(
            "good" if is_proven else "doubt", message=translate(last.proven if last else None)
        )
        report = tr("It lists each step with its evidence. Keep a copy for your auditors.")
        link = FlowLayout(
            button(tr("Set-up report..."), controller.report_asked.emit, role="link")
        )
        steps = controller.progress.steps if controller.progress else ()
        shown_above = [view.warning for view in steps if view.step is SetupStep.REGISTER]
        self.fill(
            _restore_hint() if is_open else result,
            *_cautions(warning for warning in stop.warnings if warning not in shown_above),
            *_password_hints(stop.password_advice),
            _hint("file", tr("Save report"), Label(report, role="small", wrap=True), link),
            *([] if is_open else [_first_signature_hint()]),
        )


PEOPLE_VIEWS: StopViews = {
    stops.FailureStop: FailureView,
    stops.PasswordStop: PasswordView,
    stops.VisitStop: VisitView,
    stops.RaiseQuorumStop: RaiseQuorumView,
    stops.KeyStop: KeyView,
    stops.FinishedStop: FinishedView,
}
