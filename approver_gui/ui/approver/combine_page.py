# SPDX-License-Identifier: Apache-2.0
"""The page that combines signatures into one token file, without a connection."""

import shlex
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from itertools import count
from pathlib import Path, PurePath

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtGui import QKeySequence, QShortcut, QShowEvent
from PySide6.QtWidgets import QApplication, QLineEdit, QPushButton, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows.folder_timeout import ask_quickly
from approver_gui.flows.gate.objections import Clearance, Remedy, decide, messages_of, remedy_of
from approver_gui.flows.merging.combiner import (
    BLOCKED,
    SESSION_RULE,
    USUAL_QUORUM,
    Combination,
    OwnPublicKey,
    UnclearKeyError,
)
from approver_gui.flows.merging.input_files import InputFile, InputKind, problem_of, read_inputs
from approver_gui.flows.merging.roster_requirement import KEY_LIST_EXAMPLE, RosterRequiredError
from approver_gui.flows.merging.session import KEY_KINDS, CombineSession, CombineState
from approver_gui.flows.user_files import free_name, write_file
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import ServiceToken
from approver_gui.system import IS_WINDOWS
from approver_gui.text import say
from approver_gui.tokens.approval_count import FileFinding
from approver_gui.tokens.codec import comparison_digest, dump, token_start
from approver_gui.tokens.rejection import Rejection
from approver_gui.tokens.sheet import MAX_SHEET_REASON_CHARACTERS
from approver_gui.tokens.statements import as_title, meaning
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.token_facts import TokenCountdown, bare_token_words
from approver_gui.ui.controls.blocks import (
    GAP,
    PAGE_MARGIN,
    SIDE_WIDTH,
    ComparisonPhrase,
    Disclosure,
    StatusLine,
    Surface,
    icon_button,
)
from approver_gui.ui.controls.dialogs import TaskDialog, ask_files, ask_new_file, ask_to_discard
from approver_gui.ui.controls.fields import NumberField, reason_problem
from approver_gui.ui.controls.layouts import (
    FlowLayout,
    ResponsiveRow,
    clear,
    hbox,
    reading_order,
    set_tab_order,
    vbox,
    widget_of,
)
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.panels import DropArea, EdgeFrame, MessageBar, MessagePanel
from approver_gui.ui.controls.screen_reader import announce
from approver_gui.ui.controls.theme import tr, translate, window_text
from approver_gui.ui.controls.widgets import (
    ElidedLabel,
    Heading,
    Label,
    button,
    copy_text,
    plain_tip,
    safe_button_text,
    set_accessible,
)
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.shell.welcome import centred
from approver_gui.ui.shell.window import FileDropPage

_HIGHEST_QUORUM = 8  # AWS CloudHSM User Guide, "Quorum authentication"
_WIDTH = 900
_NAME_WIDTH = 120
_TICK_MS = 1000


@dataclass(frozen=True, slots=True)
class _Line:
    """A signature, or a file that contains none, as the list shows it."""

    file: InputFile
    username: str
    mark: str
    status: str
    may_rename: bool = False

    @property
    def is_input(self) -> bool:
        """Whether the line only lists a file that the signatures are checked against."""
        kinds = (InputKind.TOKEN, InputKind.PUBLIC_KEY, InputKind.ROSTER)
        return self.mark in ("key", "file") and self.file.kind in kinds


def _version_label() -> str:
    return tr("{file} (earlier version {number})")


def _lines(state: CombineState) -> Iterator[_Line]:
    result = state.result if isinstance(state.result, Combination) else None
    selection = state.selection
    descriptions = {
        InputKind.PUBLIC_KEY: tr("Public key"),
        InputKind.SIGNATURES: tr("Signature"),
        InputKind.TOKEN: tr("Token"),
        InputKind.ROSTER: tr("Roster"),
    }
    for file in selection.listed:
        name = None if file is selection.original else file.name
        findings = [it for it in result.findings if it.file == name] if result else []
        is_key = file.kind is InputKind.PUBLIC_KEY
        if result and findings:
            yield from (_finding_line(file, finding, result) for finding in findings)
        elif is_key and not selection.roster:
            yield _Line(file, state.username_of(file), "key", tr("Public key"), may_rename=True)
        elif file.rejection:
            yield _Line(file, "", "doubt", describe_rejection(file.rejection))
        elif problem := problem_of(file):
            yield _Line(file, "", "doubt", translate(problem))
        else:
            yield _Line(file, "", "file", descriptions.get(file.kind, tr("Not checked yet")))


def _finding_line(file: InputFile, finding: FileFinding, result: Combination) -> _Line:
    username = finding.username or ""
    mark = finding.mark
    status = translate(finding.words)
    if finding.check_id == "M1" and not result.has_roster:
        status = tr("Matches {file}").format(file=result.key_files[username.lower()])
    elif finding.check_id == "M8" and username.lower() in (
        approval.username for approval in result.unverified
    ):
        mark = "waiting"
        status = tr("Not verified: no public key")
        if all(username.lower() != it.username for it in result.needed_unverified):
            status = tr("Not verified, and will not be saved")
    # The signer of a bare signature is only a guess if no key file or roster names them.
    is_bare = any(signature.username is None for signature in file.signatures)
    is_own = username.lower() in result.own_users
    is_guess = (
        is_bare
        and (is_own or finding.check_id in ("M8", "M14", "M15"))
        and not result.has_roster
    )
    return _Line(file, username, mark, status, may_rename=is_guess or finding.check_id == "M32")


class _FileRow(QWidget):
    """One line of the list: the user, the file, its status and a link that removes the file."""

    def __init__(
        self, line: _Line, rename: Callable[[str], None], remove: Callable[[], None]
    ) -> None:
        super().__init__()
        self.line = line
        file_name = PurePath(line.file.name).name
        self.username: QLineEdit | Label = ElidedLabel(line.username, role="strong")
        if line.may_rename:
            self.username = field = QLineEdit(line.username, placeholderText=tr("User name"))
            field.setAccessibleName(tr("User name for {file}").format(file=file_name))
            field.editingFinished.connect(lambda: rename(field.text().strip()))
        self.username.setFixedWidth(scaled(_NAME_WIDTH))
        self.status = StatusLine(line.mark, line.status, wrap=True)
        self.status.message_label.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        set_accessible(
            self.status.message_label, f"{line.username} {file_name}".strip(), line.status
        )
        self.remove = button(tr("Remove"), remove, role="link")
        self.remove.setAccessibleDescription(file_name)
        layout = hbox(
            self.username, ElidedLabel(file_name), self.status, self.remove, spacing=12
        )
        layout.setStretch(1, 2)
        layout.setStretch(2, 4)
        self.setLayout(layout)


class SaveRejectedDialog(TaskDialog):
    """A dialog that shows the objections to saving, and asks for a reason if they need one."""

    def __init__(self, result: Combination, parent: QWidget) -> None:
        self._objections = result.objections
        needs_reason = remedy_of(result.objections) is Remedy.REASON
        title = (
            tr("Save despite the rejection?")
            if needs_reason
            else tr("Save despite the warning?")
        )
        super().__init__(title, tr("Save anyway..."), parent, role="")
        messages = messages_of(result.objections)
        self.put_above(*(MessagePanel("doubt", "", translate(it)) for it in messages))
        self.reason = QLineEdit(maxLength=MAX_SHEET_REASON_CHARACTERS)
        if needs_reason:
            self.note(tr("The journal records the rejection and your reason."))
            self.field(tr("Reason"), self.reason).setFocus()

    def is_complete(self) -> bool:
        return self.is_filled_in()

    def missing_input(self) -> str:
        return reason_problem(self.reason.text())

    def submit(self) -> None:
        self.succeed()
        self.wanted.emit(decide(self._objections, self.reason.text(), self._objections))


class CombinePage(FileDropPage):
    """A list of signatures and public keys, from which the custodian saves one token file."""

    closed = Signal()
    tokens_opened = Signal(object)  # carries the paths to review
    review_asked = Signal(object, object)  # carries a path and the token that was read from it

    def __init__(self, context: ApproverContext) -> None:
        super().__init__()
        self._context = context
        # Only the worker uses the session.
        self._session = CombineSession(context.journal, context.places, context.clock)
        self._state = self._session.state
        self._pending: object = None  # the last change, until it has been counted
        self._has_saved = False
        self.rows: list[_FileRow] = []
        self.back = icon_button("back", tr("Requests"), self._leave, role="link")
        self.headline = Heading(tr("Combine signatures"))
        self.subject = Label(role="muted", wrap=True)
        self.words = ComparisonPhrase()
        self.words.setMaximumWidth(scaled(SIDE_WIDTH))
        title = widget_of(vbox(None, None, self.headline, self.subject, None, spacing=2))
        self._list = self._build_list()
        self.bare_words = bare_token_words()
        self.details = Disclosure(tr("Technical details"), self.bare_words)
        prompt = tr("Drop or paste the token, signatures and public keys here.")
        self.add = button(tr("Add files..."), self.choose_files)
        area = DropArea(prompt)
        area.dropped.connect(self.add_files)
        hint = Label(prompt, role="muted", wrap=True)
        area.setLayout(hbox(hint, self.add, margin=(GAP, 10, GAP, 10), grows=0))
        self.bar = MessageBar()
        self.note = MessagePanel("note")
        self.copy = button(tr("Copy"), lambda: copy_text(self.argument, self.copy))
        self.saved = MessagePanel("good", buttons=(self.copy,))
        self.set_aside = SetAsidePanel()
        self.other_tokens = OtherTokensPanel(self._switch_to)
        notes = (self.other_tokens, self.note, self.set_aside)
        messages = (self.bar, self.saved, *notes)
        parts = (ResponsiveRow(title, self.words), *messages, self._list, area, self.details)
        self._content = vbox(None, hbox(self.back, None), *parts, None, spacing=12)
        page = vbox(None, centred(widget_of(self._content), _WIDTH), margin=PAGE_MARGIN)
        vbox(self, ScrollArea(page), self._build_footer(), spacing=0, grows=0)
        QShortcut(QKeySequence.StandardKey.Paste, self, self.paste)
        self._ticking = Timer(self, _TICK_MS, self._show_time)
        self.setFocusProxy(self.back)  # Tab enters the page here and skips earlier widgets.
        self._render()

    def _build_list(self) -> Surface:
        self.counted = Label(role="finding", wrap=True, focus=True)
        self._open_rows = vbox(spacing=8)
        self._folded_rows = vbox(spacing=8)
        self.inputs = Disclosure(tr("Token and public keys"), self._folded_rows)
        self._row_layout = vbox(None, self._open_rows, self.inputs, spacing=8)
        self.review = button(tr("Review this token"), self._ask_for_review, role="link")
        heading = hbox(self.counted, None, self.review, grows=0)
        card = Surface()
        vbox(card, heading, self._row_layout, spacing=8, margin=(GAP, 12, GAP, 12))
        return card

    def _build_footer(self) -> EdgeFrame:
        self.countdown, self.missing = TokenCountdown(), Label(role="muted")
        self.need = NumberField(1, _HIGHEST_QUORUM, USUAL_QUORUM)
        caption = Label(tr("Approvals needed"))
        caption.setBuddy(self.need)
        self.need.setAccessibleName(caption.text())
        self.need.valueChanged.connect(
            lambda need: self._change(partial(self._session.set_need, need))
        )
        self.save: QPushButton = button("", self._save, role="primary")
        quorum = widget_of(hbox(self.missing, caption, self.need, spacing=12))
        footer = EdgeFrame("footer")
        vbox(
            footer,
            FlowLayout(self.countdown, quorum, self.save, apart=2),
            margin=(24, 8, 24, 8),
        )
        return footer

    def showEvent(self, event: QShowEvent) -> None:
        """Count again if the user has approved or rejected the token on another page."""

        def update(has_new_decision: bool) -> None:
            if has_new_decision:
                self._change(self._session.recount)

        super().showEvent(event)
        self._context.worker.run(self._session.has_new_decision, update, self._fail)

    # --- Going to the review ---

    def open_files(self, paths: Sequence[Path]) -> None:
        """Add files, unless the list has been saved and they are only new tokens to sign."""

        def route(is_for_review: bool) -> None:
            if is_for_review:
                self.tokens_opened.emit(paths)
            else:
                self.add_files(paths)

        if paths and self._state.saved:
            self._context.worker.run(
                lambda: self._session.belongs_in_review(read_inputs(paths)), route, self._fail
            )
        else:
            self.add_files(paths)

    def _ask_for_review(self) -> None:
        original = self._state.selection.original
        if not (original and (token := original.token)):
            return

        def review_copy(path: Path, _none: None) -> None:
            self.add_files([path])
            self._remove(original.name)
            self.review_asked.emit(path, token)

        if path := self._state.token_path:
            self.review_asked.emit(path, token)
        elif path := ask_new_file(self, tr("Save the token to review it"), "token.json"):
            self._context.worker.run(
                partial(write_file, path, dump(token)),
                partial(review_copy, path),
                self._fail,
            )

    # --- Changing the files ---

    def add_files(self, paths: Sequence[Path]) -> None:
        if paths:
            self._change(partial(self._session.add_paths, paths, _version_label()))

    def add_decided(self, paths: Sequence[Path]) -> None:
        self._change(partial(self._session.add_decided, paths, _version_label()))

    def take_files(self, paths: Sequence[Path]) -> None:
        self.add_files(paths)

    def paste(self) -> None:
        """Add the copied files, or else the copied text."""
        copied = QApplication.clipboard().mimeData()
        urls = [url for url in copied.urls() if url.isLocalFile()] if copied else []
        if urls:
            self.add_files([Path(url.toLocalFile()) for url in urls])
        elif text := QApplication.clipboard().text():
            template = tr("Pasted text {number}")
            data = text.encode(errors="replace")
            pasted_s = self._context.clock().timestamp()

            version_label = _version_label()

            def add_pasted() -> None:
                taken = {file.name for file in self._session.state.files}
                labels = (template.format(number=number) for number in count(1))
                label = next(label for label in labels if label not in taken)
                self._session.add([InputFile(label, data, modified_s=pasted_s)], version_label)

            self._change(add_pasted)

    def choose_files(self) -> None:
        self.add_files(self.ask_for_files(tr("Add files")))

    def ask_for_files(self, title: str) -> Sequence[Path]:
        start = self._state.folder or next(iter(self._context.drives()), None)
        return ask_files(self, title, start)

    def _remove(self, name: str) -> None:
        self.add.setFocus()
        self._change(partial(self._session.remove, name))

    def _rename(self, line: _Line, username: str) -> None:
        if username.lower() != line.username.lower():
            self._change(partial(self._session.rename, line.file.name, username))

    def _switch_to(self, token: ServiceToken) -> None:
        self.counted.setFocus()
        self._change(partial(self._session.switch_to, token))

    def _change(self, edit: Callable[[], None]) -> None:
        """Call a method of the session in the worker, and show the resulting state."""
        self._pending = edit
        self.save.setEnabled(False)
        session = self._session
        own_keys = [*self._own_keys()]
        quorum_values = dict(self._context.settings.quorum_values)

        def change() -> CombineState:
            session.own_keys = own_keys
            session.quorum_values = quorum_values
            try:
                edit()
            except ApproverError as error:
                return replace(session.state, failure=error)
            return session.state

        def take(state: CombineState) -> None:
            is_newly_saved = state.saved not in (None, self._state.saved)
            self._has_saved |= is_newly_saved
            self._state = state
            if state.need and (scope := state.selection.quorum_scope):
                settings = self._context.settings.with_quorum_value(scope, state.need)
                self._context.change_settings(settings)
            if self._pending is edit:
                self._pending = None
                self._render()
                if is_newly_saved:
                    self.saved.setFocus()

        self._context.worker.run(
            change, take, lambda error: take(replace(self._state, failure=error))
        )

    def _fail(self, error: ApproverError) -> None:
        self._state = replace(self._state, failure=error)
        self._render()

    def _own_keys(self) -> Iterator[OwnPublicKey]:
        remembered = self._context.settings.remembered
        for key_info in self._context.inventory.key_infos:
            users = [it for it in remembered if it.fingerprint == key_info.fingerprint.hex()]
            label = tr("{key} (this computer)").format(key=key_info.name)
            yield OwnPublicKey(label, key_info.public, users)

    def _remembered_need(self, state: CombineState) -> int | None:
        return dict(self._context.settings.quorum_values).get(state.selection.quorum_scope)

    # --- Saving and leaving ---

    def _save(self) -> None:
        state = self._state
        if self._pending or not isinstance(state.result, Combination):
            return
        save = partial(self._save_as, state, state.result)
        if state.result.objections:
            SaveRejectedDialog(state.result, self).open_for(save)
        else:
            save(decide((), "", shown=()))

    def _save_as(self, state: CombineState, result: Combination, clearance: Clearance) -> None:
        original = state.selection.original
        name = "token.approved.json"
        if original and original.path:
            propose = partial(
                free_name, original.path.parent, original.path.stem, ".approved.json"
            )
            name = str(ask_quickly(original.path.parent, propose, Path(name)))
        if path := ask_new_file(self, tr("Save the combined file"), name):
            self._change(partial(self._session.save, result, path, clearance))

    @property
    def argument(self) -> str:
        """The argument that passes the saved file to cloudhsm-cli."""
        path = str(self._state.saved)
        return f'--approval "{path}"' if IS_WINDOWS else f"--approval {shlex.quote(path)}"

    def may_leave(self) -> bool:
        """Return whether the window may close, asking first if pasted text would be lost."""
        pasted = [file for file in self._state.selection.listed if not file.path]
        if self._state.saved or all(self._has_saved and it.kind in KEY_KINDS for it in pasted):
            return True
        question = tr("The text that you pasted has not been saved in a combined file.")
        return ask_to_discard(self, tr("Combine signatures"), question)

    def _leave(self) -> None:
        if self._state.saved and not self._state.other_tokens(self._context.clock()):
            self._change(self._session.start_next)  # The next visit is for a new token.
        self.closed.emit()

    # --- Rendering ---

    def _render(self) -> None:
        state = self._state
        result = state.result if isinstance(state.result, Combination) else None
        self._show_time()  # first, so that the tab order includes the links that it creates
        self._render_rows([*_lines(state)])
        self._render_messages(result)
        self.words.setVisible(result is not None)
        self.subject.show_or_hide(tr("Make one file for cloudhsm-cli. You need no connection."))
        self.missing.hide()
        count = _describe_count(result) if result else ""
        if count != self.counted.text():
            announce(self, count)
        self.counted.show_or_hide(count)
        self.details.setVisible(result is not None and result.sheet is None)
        self.save.setText(tr("Save combined file..."))
        self.save.setEnabled(result is not None and result.can_save(with_unverified=True))
        need = state.need or self._remembered_need(state) or USUAL_QUORUM
        with QSignalBlocker(self.need):
            self.need.setValue(result.tally.needed if result else need)
        if result is None:
            return
        token = result.tally.original
        unverified = len(result.needed_unverified)
        digest = comparison_digest(token, result.sheet)
        is_bare = result.sheet is None
        start = token_start(token) if is_bare or not result.tally.policy.requires_sheet else ""
        self.words.show_digest(digest, token_start=start, is_bare=is_bare)
        self.bare_words.show_digest(digest)
        self.subject.show_or_hide(describe_token(token))
        if missing := result.tally.missing - unverified:
            self.missing.show_or_hide(tr("Missing: {count}").format(count=missing))
        elif unverified:
            self.save.setText(tr("Save with {count} not verified...").format(count=unverified))

    def _render_rows(self, lines: Sequence[_Line]) -> None:
        """Show the lines. If the focus was in a row, it stays at that position."""
        before = [*reading_order(self._row_layout)]
        focus = next((at for at, widget in enumerate(before) if widget.hasFocus()), None)
        known = {(row.line.file.name, row.line.status) for row in self.rows}
        for line in lines:
            if not line.is_input and (line.file.name, line.status) not in known:
                name = line.username or PurePath(line.file.name).name
                announce(self, f"{name}: {line.status}")
        for row in self.rows:
            row.username.blockSignals(True)  # Hiding a field would report an edit.
        clear(self._open_rows)
        clear(self._folded_rows)
        self.rows = [
            _FileRow(
                line,
                partial(self._rename, line),
                partial(self._remove, line.file.name),
            )
            for line in lines
        ]
        all_match = {line.mark for line in lines if not line.is_input} == {"good"}
        selection = self._state.selection
        chosen_token = selection.original if selection.set_aside else None
        for row in self.rows:
            is_folded = all_match and row.line.is_input and row.line.file is not chosen_token
            (self._folded_rows if is_folded else self._open_rows).addWidget(row)
        self.inputs.setVisible(self._folded_rows.count() > 0)
        self._list.setVisible(bool(lines))
        set_tab_order([*reading_order(self._content), self.need, self.save])
        if focus is not None and self.rows:
            self._restore_focus(focus)

    def _restore_focus(self, position: int) -> None:
        layout = self._open_rows if self.inputs.isHidden() else self._row_layout
        widgets = [*reading_order(layout)]
        target = widgets[min(position, len(widgets) - 1)]
        if self.inputs.content.isAncestorOf(target):
            self.inputs.set_open(True)
        target.setFocus()

    def _render_messages(self, result: Combination | None) -> None:
        state = self._state
        error = self._state.result
        self.bar.show_error(state.failure)
        mark = "note"
        caption = ""
        note = ""
        if isinstance(error, RosterRequiredError | UnclearKeyError):
            step = tr("Correct the user name in the list, or remove the file.")
            if isinstance(error, RosterRequiredError):
                step = tr(
                    "Add your team's roster or, if it has none, a JSON list of key files. For"
                    " example, save {example} as keys.json in the folder of the public keys,"
                    " and add that file."
                ).format(example=KEY_LIST_EXAMPLE)
            mark = "doubt"
            caption = translate(error.title)
            note = f"{translate(error.detail)} {step}"
        elif isinstance(error, ApproverError):
            self.bar.show_error(state.failure or error)
        elif result is None:
            has_replies = any(file.kind not in KEY_KINDS for file in state.files)
            note = (
                tr("Add the token file that these signatures are for.") if has_replies else ""
            )
        elif result.verdict is Verdict.STOP:
            mark = "stop"
            note = tr("Nothing can be saved while a file in the list has a stop.")
            note = "\n".join((note, *map(translate, messages_of(result.objections))))
        elif result.objections:
            mark = "doubt"
            note = "\n".join(map(translate, messages_of(result.objections)))
            needs_reason = remedy_of(result.objections) is Remedy.REASON
            caption = translate(BLOCKED) if needs_reason and not state.saved else ""
        elif result.unverified:
            note = tr(
                "The cluster verifies every signature itself, and may refuse the file if one is"
                " wrong. To verify them now, add the public keys of: {names}."
            ).format(names=", ".join(approval.username for approval in result.unverified))
        elif not result.has_roster:
            note = tr(
                "Only the cluster can check these user names, their keys and the quorum value."
            )
        if result is None and state.own_rejection:
            mark = "doubt"
            note = f"{note}\n{translate(state.own_rejection.message)}".strip()
        self.note.show_or_hide(note, mark, caption)
        self.set_aside.show_state(state)
        saved = tr("Saved. Add this to the cloudhsm-cli command:")
        usage = f"{self.argument}\n{translate(SESSION_RULE)}"
        self.saved.show_or_hide(usage if state.saved else "", caption=saved)

    def _show_time(self) -> None:
        """Update the countdown, and the links that end when a token expires."""
        now = self._context.clock()
        has_key = bool(self._context.inventory.key_infos)
        self.review.setVisible(has_key and self._state.awaits_decision(now))
        self.other_tokens.show_state(self._state, now)
        result = self._state.result
        token = result.tally.original if isinstance(result, Combination) else None
        issued = meaning(token).issued_at if token else None
        self.countdown.show_age(issued, now)
        self._ticking.turn(on=self._state.selection.original is not None)


def _describe_count(result: Combination) -> str:
    template = tr("{counted} of {needed} approvals")
    if result.unverified:
        template = tr("{counted} of {needed} approvals verified")
    return template.format(counted=len(result.tally.votes), needed=result.tally.needed)


# --- The notes about the tokens and files that are not being used ---

_MOST_QUOTED = 3  # rejections of other tokens
_MOST_NAMED = 20  # files in one note


class OtherTokensPanel(MessagePanel):
    """A note with a link to each other token that is valid and has not been saved."""

    def __init__(self, switch_to: Callable[[ServiceToken], None]) -> None:
        super().__init__("note")
        self._switch_to = switch_to
        self._shown: tuple[InputFile, ...] = ()  # the current token and the others
        self._text = ""
        self.links: list[QPushButton] = []
        self._link_row = FlowLayout()
        self._line.setContentsMargins(12, 10, 12, 0)
        self._rows.addLayout(vbox(None, self._link_row, margin=(38, 0, 12, 4)))

    def show_state(self, state: CombineState, now: datetime) -> None:
        current = state.selection.original
        others = state.other_tokens(now)
        shown = (current, *others) if current and others else ()
        if shown != self._shown:
            self._shown = shown
            clear(self._link_row)
            self.links = []
            for file in others[:_MOST_NAMED]:
                if file.token:
                    self._add_link(file, file.token)
        text = ""
        if shown:
            template = tr("This page is for {file}.")
            if state.was_saved:
                template = tr("This page is for {file}, which you have already combined.")
            template += " " + tr("Other valid tokens, not yet combined here: {count}.")
            text = template.format(file=self._name_of(shown[0]), count=len(others))
        if text != self._text:
            self._text = text
            self.show_or_hide(text, "doubt" if state.was_saved else "note")
            announce(self, text)

    def _add_link(self, file: InputFile, token: ServiceToken) -> None:
        label = tr("Switch to {file}").format(file=safe_button_text(self._name_of(file)))
        link = button(label, partial(self._switch_to, token), role="link")
        description = window_text(f"{file.name}: {describe_token(token)}")
        link.setToolTip(plain_tip(description))
        link.setAccessibleDescription(description)
        self._link_row.addWidget(link)
        self.links.append(link)

    def _name_of(self, file: InputFile) -> str:
        """Return a file's name, with its folder's if another token has the same name."""
        path = PurePath(file.name)
        names = [PurePath(it.name).name for it in self._shown]
        return path.name if names.count(path.name) == 1 else str(PurePath(*path.parts[-2:]))


class SetAsidePanel(MessagePanel):
    """A note that counts the files of other tokens, and names those that may still matter."""

    def __init__(self) -> None:
        super().__init__("note")

    def show_state(self, state: CombineState) -> None:
        files = state.selection.set_aside
        distinct = dict.fromkeys(file.rejection for file in files if file.rejection)
        rejections = sorted(distinct, key=lambda rejection: rejection.at, reverse=True)
        template = tr("Files of earlier tokens set aside: {count}.")
        if state.switch.tokens:
            template = tr("Files of other tokens set aside: {count}.")
        if rejections:
            template += " " + tr("Number of rejections among them: {rejections}.")
        lines = [template.format(count=len(files), rejections=len(rejections))]
        lines += map(describe_rejection, rejections[:_MOST_QUOTED])
        if late := state.late_replies:
            advice = tr(
                "These signatures are for a token that has expired: {files}. Ask their signers"
                " to sign this token."
            )
            lines.append(advice.format(files=_names(late)))
        if recent := state.recent_signatures:
            advice = tr(
                "These signatures were set aside only because they are dated before the token:"
                " {files}. If one is for this token, add the signer's public key."
            )
            lines.append(advice.format(files=_names(recent)))
        if unverified := state.selection.added_before_switch:
            advice = tr(
                "These unverified signatures were set aside when you switched tokens: {files}."
                " If one is for this token, add the signer's public key, or add the signature"
                " again by itself."
            )
            lines.append(advice.format(files=_names(unverified)))
        self.show_or_hide("\n".join(lines) if files else "")
        self.setToolTip(plain_tip(_names(files)))


def _names(files: Sequence[InputFile]) -> str:
    """List the names of the newest files."""
    newest = sorted(files, key=lambda file: file.modified_s or 0, reverse=True)
    names = [window_text(PurePath(file.name).name) for file in newest[:_MOST_NAMED]]
    if len(files) > _MOST_NAMED:
        names.append("\u2026")
    return ", ".join(names)


def describe_rejection(rejection: Rejection) -> str:
    message = say("A file says that {name} rejected a token at {time}: {reason}")
    return translate(
        message.format(name=rejection.username, time=rejection.at, reason=rejection.reason)
    )


def describe_token(token: ServiceToken) -> str:
    summary = meaning(token)
    operation = as_title(translate(summary.question))
    if not summary.requester:
        return operation
    template = tr("{operation}, requested by {name}")
    return template.format(operation=operation, name=summary.requester)
