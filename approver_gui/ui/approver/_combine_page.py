# SPDX-License-Identifier: Apache-2.0
"""The page that combines signatures into one token file, without a connection."""

import shlex
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import count
from pathlib import Path, PurePath

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QApplication, QLineEdit, QPushButton, QWidget

from approver_gui.errors import ApproverError
from approver_gui.flows._combining import (
    BLOCKED,
    KEY_LIST_EXAMPLE,
    SESSION_RULE,
    USUAL_QUORUM,
    Combination,
    Combiner,
    OwnPublicKey,
    RosterRequiredError,
    UnclearKeyError,
    has_recorded_policy,
)
from approver_gui.flows._input_files import (
    MAX_FILES,
    FileSelection,
    InputFile,
    InputKind,
    problem_of,
    read_inputs,
    select_files,
    too_many_files,
    with_files,
)
from approver_gui.flows.cluster.roster_keeper import PolicyMemory
from approver_gui.flows.files import free_name
from approver_gui.flows.folder_timeout import ask_quickly
from approver_gui.journal import Journal
from approver_gui.signing.checks import Verdict
from approver_gui.signing.token_file import ServiceToken
from approver_gui.system import IS_WINDOWS
from approver_gui.text import Sentence, safe_text, say
from approver_gui.tokens.approval_count import FileFinding
from approver_gui.tokens.codec import comparison_digest, token_start
from approver_gui.tokens.rejection import Rejection
from approver_gui.tokens.sheet import MAX_REASON_CHARACTERS
from approver_gui.tokens.statements import as_title, meaning
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.token_facts import TokenCountdown, bare_token_words
from approver_gui.ui.controls._speech import announce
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
from approver_gui.ui.controls.fields import NumberField
from approver_gui.ui.controls.layouts import (
    FlowLayout,
    TurningRow,
    clear,
    hbox,
    reading_order,
    set_tab_order,
    vbox,
    widget_of,
)
from approver_gui.ui.controls.page_stack import ScrollArea, scaled
from approver_gui.ui.controls.panels import DropArea, EdgeFrame, MessageBar, MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import (
    ElidedLabel,
    Heading,
    Label,
    button,
    copy_text,
    plain_tip,
    set_accessible,
)
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.shell.welcome import centred
from approver_gui.ui.shell.window import FileDropPage

_KEY_KINDS = (InputKind.PUBLIC_KEY, InputKind.ROSTER)
_MOST_QUOTED = 3  # rejections of earlier tokens
_MOST_NAMED = 20  # files that were set aside
_NO_FILES = FileSelection()
_HIGHEST_QUORUM = 8  # AWS CloudHSM User Guide, "Quorum authentication"
_WIDTH = 900
_NAME_WIDTH = 120
_TICK_MS = 1000


@dataclass(frozen=True, slots=True)
class _PageState:
    """The files on the page and their count."""

    files: tuple[InputFile, ...] = ()
    selection: FileSelection = _NO_FILES
    need: int | None = (
        None  # None until the user sets the quorum value for this key and service
    )
    result: Combination | ApproverError | None = None  # None while there is no token
    saved: Path | None = None
    failure: ApproverError | None = None  # of the last attempt to add files or to save

    def username_of(self, file: InputFile) -> str:
        usernames = self.result.usernames if isinstance(self.result, Combination) else {}
        return usernames.get(file.name, file.username)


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


def _lines(state: _PageState) -> Iterator[_Line]:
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
            yield _Line(file, "", "doubt", _describe_rejection(file.rejection))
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
        self.status.words.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        set_accessible(self.status.words, f"{line.username} {file_name}".strip(), line.status)
        self.remove = button(tr("Remove"), remove, role="link")
        self.remove.setAccessibleDescription(file_name)
        layout = hbox(
            self.username, ElidedLabel(file_name), self.status, self.remove, spacing=12
        )
        layout.setStretch(1, 2)
        layout.setStretch(2, 4)
        self.setLayout(layout)


class SaveRejectedDialog(TaskDialog):
    """A dialog that asks for the reason to combine signatures despite a rejection."""

    def __init__(self, result: Combination, parent: QWidget) -> None:
        super().__init__(
            tr("Save despite the rejection?"), tr("Save anyway..."), parent, role=""
        )
        self.put_above(*(MessagePanel("doubt", "", translate(it)) for it in result.rejections))
        self.note(tr("The journal records the rejection and your reason."))
        self.reason = self.field(tr("Reason"), QLineEdit(maxLength=MAX_REASON_CHARACTERS))
        self.reason.setFocus()

    def is_complete(self) -> bool:
        return self.is_filled_in()

    def act(self) -> None:
        self.succeed()
        self.wanted.emit(self.reason.text())


class CombinePage(FileDropPage):
    """A list of signatures and public keys, from which the custodian saves one token file."""

    closed = Signal()

    def __init__(self, context: ApproverContext, journal: Journal) -> None:
        super().__init__()
        self._context = context
        self._journal = journal
        self._state = _PageState()
        self._pending: object = None  # the last change, until it has been counted
        self._latest = self._state  # only for the worker, which applies the changes in turn
        self._saved_tokens = list[ServiceToken]()
        self._removed_files: list[InputFile] = []  # only rejections
        self._removed_rejections = dict[bytes, tuple[Sentence, ...]]()  # by token digest
        has_policy = partial(has_recorded_policy, journal, context.places)
        self._combiner = Combiner(PolicyMemory(journal), has_policy)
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
        self.saved = MessagePanel("good", acts=(self.copy,))
        self.set_aside = MessagePanel("note")
        messages = (self.bar, self.saved, self.set_aside, self.note)
        parts = (TurningRow(title, self.words), *messages, self._list, area, self.details)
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
        card = Surface()
        vbox(card, self.counted, self._row_layout, spacing=8, margin=(GAP, 12, GAP, 12))
        return card

    def _build_footer(self) -> EdgeFrame:
        self.countdown, self.missing = TokenCountdown(), Label(role="muted")
        self.need = NumberField(1, _HIGHEST_QUORUM, USUAL_QUORUM)
        caption = Label(tr("Approvals needed"))
        caption.setBuddy(self.need)
        self.need.setAccessibleName(caption.text())
        self.need.valueChanged.connect(
            lambda need: self._change(lambda state: replace(state, need=need))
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

    # --- Changing the files ---

    def add_files(self, paths: Sequence[Path]) -> None:
        if paths:
            self._add(lambda _listed: read_inputs(paths))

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

            def pasted(listed: Sequence[InputFile]) -> list[InputFile]:
                taken = {file.name for file in listed}
                labels = (template.format(number=number) for number in count(1))
                label = next(label for label in labels if label not in taken)
                return [InputFile(label, data, modified_s=pasted_s)]

            self._add(pasted)

    def choose_files(self) -> None:
        folders = [file.path.parent for file in self._state.files if file.path]
        start = next(iter([*folders[-1:], *self._context.drives()]), None)
        self.add_files(ask_files(self, tr("Add files"), start))

    def _add(self, read: Callable[[Sequence[InputFile]], Sequence[InputFile]]) -> None:
        version_label = tr("{file} (earlier version {number})")

        def add(state: _PageState) -> _PageState:
            new = read(state.files)
            has_roster = any(file.kind is InputKind.ROSTER for file in new)
            files = with_files(state.files, new, version_label)
            return replace(state, files=files, need=None if has_roster else state.need)

        self._change(add)

    def _remove(self, name: str) -> None:
        self.add.setFocus()
        self._keep_only(lambda file: file.name != name)

    def _keep_only(self, is_kept: Callable[[InputFile], bool]) -> None:
        """Remove files from the list. This does not end the rejections among them."""

        def remove(state: _PageState) -> _PageState:
            rejections = (file for file in state.files if file.kind is InputKind.REJECTION)
            removed = [file for file in rejections if not is_kept(file)]
            self._removed_files += removed
            if removed and isinstance(result := state.result, Combination):
                self._removed_rejections[result.tally.original.digest] = result.rejections
            return replace(state, files=tuple(filter(is_kept, state.files)))

        self._change(remove)

    def _rename(self, line: _Line, username: str) -> None:
        def rename(state: _PageState) -> _PageState:
            files = (
                replace(file, given_username=username) if file.name == line.file.name else file
                for file in state.files
            )
            return replace(state, files=tuple(files))

        if username.lower() != line.username.lower():
            self._change(rename)

    def _change(self, edit: Callable[[_PageState], _PageState]) -> None:
        """Change the files or the quorum value, and count again, both in the worker."""
        self._pending = edit
        self.save.setEnabled(False)
        combiner = replace(self._combiner, own_keys=[*self._own_keys()])

        def change() -> _PageState:
            try:
                self._latest = self._counted(
                    self._selected(edit(self._latest), combiner), combiner
                )
            except ApproverError as error:
                return replace(self._latest, failure=error)
            return self._latest

        def take(state: _PageState) -> None:
            self._state = state
            if state.need and (scope := state.selection.quorum_scope):
                settings = self._context.settings.with_quorum_value(scope, state.need)
                self._context.change_settings(settings)
            if self._pending is edit:
                self._pending = None
                self._render()

        self._context.worker.run(
            change, take, lambda error: take(replace(self._state, failure=error))
        )

    def _own_keys(self) -> Iterator[OwnPublicKey]:
        remembered = self._context.settings.remembered
        for key_info in self._context.inventory.cards:
            users = [it for it in remembered if it.fingerprint == key_info.fingerprint.hex()]
            label = tr("{key} (this computer)").format(key=key_info.name)
            yield OwnPublicKey(label, key_info.public, users)

    def _selected(self, state: _PageState, combiner: Combiner) -> _PageState:
        """Select the current token. Raises RefusedError if the list would become too long."""
        own_keys = [key.public for key in combiner.own_keys]
        selection = select_files(
            state.files, self._context.clock(), own_keys, self._saved_tokens
        )
        if len(selection.listed) > MAX_FILES and len(state.files) > len(self._latest.files):
            raise too_many_files()
        is_same_scope = state.selection.quorum_scope in ("", selection.quorum_scope)
        return _PageState(state.files, selection, state.need if is_same_scope else None)

    def _counted(self, state: _PageState, combiner: Combiner) -> _PageState:
        try:
            result = combiner.combine_selection(
                state.selection,
                self._context.clock(),
                need=state.need,
                remembered_need=self._remembered_need(state),
                removed=self._removed_files,
            )
        except ApproverError as error:
            return replace(state, result=error)
        if result is None:
            return state
        removed = self._removed_rejections.get(result.tally.original.digest, ())
        rejections = tuple(dict.fromkeys(removed + result.rejections))
        return replace(state, result=replace(result, rejections=rejections))

    def _remembered_need(self, state: _PageState) -> int | None:
        return dict(self._context.settings.quorum_values).get(state.selection.quorum_scope)

    # --- Saving and leaving ---

    def _save(self) -> None:
        state = self._state
        if self._pending or not isinstance(state.result, Combination):
            return
        save = partial(self._save_as, state, state.result)
        if state.result.rejections:
            SaveRejectedDialog(state.result, self).open_for(save)
        else:
            save("")

    def _save_as(self, state: _PageState, result: Combination, reason: str) -> None:
        original = state.selection.original
        name = "token.approved.json"
        if original and original.path:
            propose = partial(
                free_name, original.path.parent, original.path.stem, ".approved.json"
            )
            name = str(ask_quickly(original.path.parent, propose, Path(name)))
        if not (path := ask_new_file(self, tr("Save the combined file"), name)):
            return

        def take(_none: None) -> None:
            if self._state.result is result:
                self._state = replace(state, saved=path, failure=None)
                self._render()
                self.saved.setFocus()

        def save() -> None:
            result.record_override(self._journal, reason, path)
            result.save(path, with_unverified=True)  # The button says how many.
            self._saved_tokens.append(result.merged())

        def fail(error: ApproverError) -> None:
            self._state = replace(self._state, failure=error)
            self._render()

        self._context.worker.run(save, take, fail)

    @property
    def argument(self) -> str:
        """The argument that passes the saved file to cloudhsm-cli."""
        path = str(self._state.saved)
        return f'--approval "{path}"' if IS_WINDOWS else f"--approval {shlex.quote(path)}"

    def may_leave(self) -> bool:
        """Return whether the window may close, asking first if pasted text would be lost."""
        pasted = [file for file in self._state.selection.listed if not file.path]
        if self._state.saved or all(
            self._saved_tokens and it.kind in _KEY_KINDS for it in pasted
        ):
            return True
        question = tr("The text that you pasted has not been saved in a combined file.")
        return ask_to_discard(self, tr("Combine signatures"), question)

    def _leave(self) -> None:
        def carry_over(state: _PageState) -> _PageState:
            files = (replace(file, is_carried_over=True) for file in state.files)
            return replace(state, files=tuple(files))

        if self._state.saved:  # The next visit is for another token.
            self._keep_only(lambda file: file.kind in _KEY_KINDS)
            self._change(carry_over)
        self.closed.emit()

    # --- Rendering ---

    def _render(self) -> None:
        state = self._state
        result = state.result if isinstance(state.result, Combination) else None
        self._render_rows([*_lines(state)])
        self._render_messages(result)
        self.words.setVisible(result is not None)
        self.subject.tell(tr("Make one file for cloudhsm-cli. You need no connection."))
        self.missing.hide()
        count = _describe_count(result) if result else ""
        if count != self.counted.text():
            announce(self, count)
        self.counted.tell(count)
        self.details.setVisible(result is not None and result.sheet is None)
        self.save.setText(tr("Save combined file..."))
        self.save.setEnabled(result is not None and result.can_save(with_unverified=True))
        self.need.blockSignals(True)
        need = state.need or self._remembered_need(state) or USUAL_QUORUM
        self.need.setValue(result.tally.needed if result else need)
        self.need.blockSignals(False)
        self._show_time()
        if result is None:
            return
        token = result.tally.original
        unverified = len(result.needed_unverified)
        digest = comparison_digest(token, result.sheet)
        is_bare = result.sheet is None
        start = token_start(token) if is_bare or not result.tally.policy.requires_sheet else ""
        self.words.show_digest(digest, token_start=start, is_bare=is_bare)
        self.bare_words.show_digest(digest)
        self.subject.tell(_describe(result))
        if missing := result.tally.missing - unverified:
            self.missing.tell(tr("Missing: {count}").format(count=missing))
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
        self.bar.show_trouble(state.failure)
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
            self.bar.show_trouble(state.failure or error)
        elif result is None:
            has_replies = any(file.kind not in _KEY_KINDS for file in state.files)
            note = (
                tr("Add the token file that these signatures are for.") if has_replies else ""
            )
        elif result.verdict is Verdict.STOP:
            mark = "stop"
            note = tr("Nothing can be saved while a file in the list has a stop.")
            note = "\n".join((note, *map(translate, result.rejections)))
        elif result.rejections:
            mark = "doubt"
            note = "\n".join(map(translate, result.rejections))
            caption = translate(BLOCKED) if result.is_blocked and not state.saved else ""
        elif result.unverified:
            note = tr(
                "The cluster verifies every signature itself, and may refuse the file if one is"
                " wrong. To verify them now, add the public keys of: {names}."
            ).format(names=", ".join(approval.username for approval in result.unverified))
        elif not result.has_roster:
            note = tr(
                "Only the cluster can check these user names, their keys and the quorum value."
            )
        self.note.tell(note, mark, caption)
        self._render_set_aside(state.selection.set_aside)
        saved = tr("Saved. Add this to the cloudhsm-cli command:")
        usage = f"{self.argument}\n{translate(SESSION_RULE)}"
        self.saved.tell(usage if state.saved else "", caption=saved)

    def _render_set_aside(self, files: Sequence[InputFile]) -> None:
        distinct = dict.fromkeys(file.rejection for file in files if file.rejection)
        rejections = sorted(distinct, key=lambda rejection: rejection.at, reverse=True)
        template = tr("Files of earlier tokens set aside: {count}.")
        if rejections:
            template += " " + tr("Number of rejections among them: {rejections}.")
        summary = template.format(count=len(files), rejections=len(rejections))
        lines = (summary, *map(_describe_rejection, rejections[:_MOST_QUOTED]))
        self.set_aside.tell("\n".join(lines) if files else "")
        newest = sorted(files, key=lambda file: file.modified_s or 0, reverse=True)
        names = (PurePath(file.name).name for file in newest[:_MOST_NAMED])
        self.set_aside.setToolTip(plain_tip(", ".join(map(safe_text, names))))

    def _show_time(self) -> None:
        result = self._state.result
        token = result.tally.original if isinstance(result, Combination) else None
        issued = meaning(token).issued_at if token else None
        self.countdown.setVisible(issued is not None)
        self._ticking.turn(on=issued is not None)
        if issued:
            self.countdown.show_age(issued, self._context.clock())


def _describe_rejection(rejection: Rejection) -> str:
    message = say("A file says that {name} rejected a token at {time}: {reason}")
    return translate(
        message.put(name=rejection.username, time=rejection.at, reason=rejection.reason)
    )


def _describe_count(result: Combination) -> str:
    template = tr("{counted} of {needed} approvals")
    if result.unverified:
        template = tr("{counted} of {needed} approvals verified")
    return template.format(counted=len(result.tally.votes), needed=result.tally.needed)


def _describe(result: Combination) -> str:
    summary = meaning(result.tally.original)
    operation = as_title(translate(summary.question))
    if not summary.requester:
        return operation
    template = tr("{operation}, requested by {name}")
    return template.format(operation=operation, name=summary.requester)
