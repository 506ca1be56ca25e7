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
    SESSION_RULE,
    Combination,
    Combiner,
    RosterRequiredError,
    UnclearKeyError,
    has_recorded_policy,
)
from approver_gui.flows._input_files import (
    MAX_FILES,
    InputFile,
    InputKind,
    arrange,
    problem_of,
    read_input,
    require_one_roster,
    starts_over,
    too_many_files,
    would_lose_approval,
)
from approver_gui.flows.cluster.roster_keeper import PolicyMemory
from approver_gui.flows.files import free_name
from approver_gui.flows.folder_timeout import ask_quickly
from approver_gui.journal import Journal
from approver_gui.signing.checks import Verdict
from approver_gui.system import IS_WINDOWS
from approver_gui.text import Sentence
from approver_gui.tokens.approval_count import FileFinding
from approver_gui.tokens.codec import comparison_digest, token_start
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
    set_accessible,
)
from approver_gui.ui.controls.worker import Timer
from approver_gui.ui.shell.welcome import centred
from approver_gui.ui.shell.window import FileDropPage

_USUAL_QUORUM, _HIGHEST_QUORUM = 2, 8  # AWS CloudHSM User Guide, "Quorum authentication"
_WIDTH, _NAME_WIDTH, _TICK_MS = 900, 120, 1000


@dataclass(frozen=True, slots=True)
class _PageState:
    """The files on the page and their count."""

    files: tuple[InputFile, ...] = ()
    need: int | None = None  # None until the user sets the quorum value
    result: Combination | ApproverError | None = None  # None while there is no token
    saved: Path | None = None
    is_next_token: bool = False  # whether the last change removed an earlier token's files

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
    original, roster_file, _others = arrange(state.files)
    descriptions = {
        InputKind.PUBLIC_KEY: tr("Public key"),
        InputKind.SIGNATURES: tr("Signature"),
        InputKind.TOKEN: tr("Token"),
        InputKind.ROSTER: tr("Roster"),
    }
    for file in state.files:
        name = None if file is original else file.name
        findings = [it for it in result.findings if it.file == name] if result else []
        is_key = file.kind is InputKind.PUBLIC_KEY
        if result and findings:
            yield from (_finding_line(file, finding, result) for finding in findings)
        elif is_key and not roster_file:
            yield _Line(file, state.username_of(file), "key", tr("Public key"), may_rename=True)
        elif problem := problem_of(file):
            yield _Line(file, "", "doubt", translate(problem))
        else:
            yield _Line(file, "", "file", descriptions.get(file.kind, tr("Not checked yet")))


def _finding_line(file: InputFile, finding: FileFinding, result: Combination) -> _Line:
    username, mark, status = finding.username or "", finding.mark, translate(finding.words)
    if finding.check_id == "M1" and not result.has_roster:
        status = tr("Matches {file}").format(file=result.key_files[username.lower()])
    elif finding.check_id == "M8" and username.lower() in (
        approval.username for approval in result.unverified
    ):
        mark, status = "waiting", tr("Not verified: no public key")
        if all(username.lower() != it.username for it in result.needed_unverified):
            status = tr("Not verified, and will not be saved")
    # The signer of a bare signature is only a guess if no known key has made it.
    is_bare = any(signature.username is None for signature in file.signatures)
    is_guess = is_bare and finding.check_id in ("M8", "M14", "M15") and not result.has_roster
    return _Line(file, username, mark, status, may_rename=is_guess or finding.check_id == "M32")


class _FileRow(QWidget):
    """One line of the list: the user, the file, its status and a link that removes the file."""

    def __init__(
        self, line: _Line, rename: Callable[[str], None], remove: Callable[[], None]
    ) -> None:
        super().__init__()
        self.line, file_name = line, PurePath(line.file.name).name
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
        self._context, self._journal, self._state = context, journal, _PageState()
        self._is_counted = True  # whether the result belongs to the current files
        self._removed_rejections = dict[bytes, tuple[Sentence, ...]]()  # by token digest
        has_policy = partial(has_recorded_policy, journal, context.places)
        self._combiner = Combiner(PolicyMemory(journal), has_policy)
        self.rows: list[_FileRow] = []
        self.back = icon_button("back", tr("Requests"), self._leave, role="link")
        self.headline = Heading(tr("Combine signatures"))
        self.subject, self.words = Label(role="muted", wrap=True), ComparisonPhrase()
        self.words.setMaximumWidth(scaled(SIDE_WIDTH))
        title = widget_of(vbox(None, None, self.headline, self.subject, None, spacing=2))
        self._list = self._build_list()
        self.bare_words = bare_token_words()
        self.details = Disclosure(tr("Technical details"), self.bare_words)
        prompt = tr("Drop or paste the token, signatures and public keys here.")
        self.add = button(tr("Add files..."), self._choose_files)
        area = DropArea(prompt)
        area.dropped.connect(self.add_files)
        hint = Label(prompt, role="muted", wrap=True)
        area.setLayout(hbox(hint, self.add, margin=(GAP, 10, GAP, 10), grows=0))
        self.bar, self.note = MessageBar(), MessagePanel("note")
        self.copy = button(tr("Copy"), lambda: copy_text(self.argument, self.copy))
        self.saved = MessagePanel("good", acts=(self.copy,))
        self.restarted = MessagePanel("note")
        messages = (self.bar, self.saved, self.restarted, self.note)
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
        self.need = NumberField(1, _HIGHEST_QUORUM, _USUAL_QUORUM)
        caption = Label(tr("Approvals needed"))
        caption.setBuddy(self.need)
        self.need.setAccessibleName(caption.text())
        self.need.valueChanged.connect(
            lambda need: self._count(_PageState(self._state.files, need))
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
        if len(paths) > MAX_FILES:
            self.bar.fail(too_many_files())
        elif paths:
            self._context.worker.run(
                lambda: [*map(read_input, paths)], self._add, self.bar.fail
            )

    def take_files(self, paths: Sequence[Path]) -> None:
        self.add_files(paths)

    def paste(self) -> None:
        """Add the copied files, or else the copied text."""
        copied = QApplication.clipboard().mimeData()
        urls = [url for url in copied.urls() if url.isLocalFile()] if copied else []
        if urls:
            self.add_files([Path(url.toLocalFile()) for url in urls])
        elif text := QApplication.clipboard().text():
            taken = {file.name for file in self._state.files}
            labels = (tr("Pasted text {number}").format(number=number) for number in count(1))
            label = next(label for label in labels if label not in taken)
            self._add([InputFile(label, text.encode(errors="replace"))])

    def _choose_files(self) -> None:
        folders = [file.path.parent for file in self._state.files if file.path]
        start = next(iter([*folders[-1:], *self._context.drives()]), None)
        self.add_files(ask_files(self, tr("Add files"), start))

    def _add(self, new: Sequence[InputFile]) -> None:
        listed = self._state.files
        if is_next_token := starts_over(listed, new, is_saved=bool(self._state.saved)):
            lasting = (InputKind.PUBLIC_KEY, InputKind.ROSTER)
            listed = tuple(file for file in listed if file.kind in lasting)
        files = {file.name: file for file in listed}
        for file in new:
            earlier = files.setdefault(file.name, file)
            if earlier.untrusted == file.untrusted:
                continue  # An unchanged file keeps its corrected user name.
            files[file.name] = file
            if would_lose_approval(earlier, file):
                template = tr("{file} (earlier version {number})")
                labels = (template.format(file=file.name, number=number) for number in count(1))
                label = next(label for label in labels if label not in files)
                files[label] = replace(earlier, name=label, given_username=earlier.username)
        if len(files) > MAX_FILES:
            self.bar.fail(too_many_files())
            return
        has_roster = any(file.kind is InputKind.ROSTER for file in new)
        need = None if has_roster else self._state.need
        self._count(_PageState(tuple(files.values()), need, is_next_token=is_next_token))

    def _remove(self, name: str) -> None:
        self.add.setFocus()
        result, kinds = self._state.result, {it.name: it.kind for it in self._state.files}
        if isinstance(result, Combination) and kinds.get(name) is InputKind.REJECTION:
            self._removed_rejections[result.tally.original.digest] = result.rejections
        files = tuple(file for file in self._state.files if file.name != name)
        self._count(_PageState(files, self._state.need))

    def _rename(self, name: str, username: str) -> None:
        files = tuple(
            replace(file, given_username=username)
            if file.name == name and self._state.username_of(file) != username.lower()
            else file
            for file in self._state.files
        )
        if files != self._state.files:
            self._count(_PageState(files, self._state.need))

    def _count(self, state: _PageState) -> None:
        """Change the files or the quorum value, and count again in the worker."""
        self._state, self._is_counted = state, False
        self.save.setEnabled(False)

        def take(result: Combination | ApproverError | None) -> None:
            if self._state is state:
                self._state, self._is_counted = replace(state, result=result), True
                self._render()

        self._context.worker.run(partial(self._combine, state), take, take)

    def _combine(self, state: _PageState) -> Combination | None:
        require_one_roster(state.files)
        original, roster_file, others = arrange(state.files)
        if original is None:
            return None
        result = self._combiner.combine(
            original,
            others,
            roster_file,
            self._context.clock(),
            need=state.need,
            default_need=_USUAL_QUORUM,
        )
        removed = self._removed_rejections.get(result.tally.original.digest, ())
        return replace(result, rejections=tuple(dict.fromkeys(removed + result.rejections)))

    # --- Saving and leaving ---

    def _save(self) -> None:
        state = self._state
        if not (self._is_counted and isinstance(state.result, Combination)):
            return
        save = partial(self._save_as, state, state.result)
        if state.result.rejections:
            SaveRejectedDialog(state.result, self).open_for(save)
        else:
            save("")

    def _save_as(self, state: _PageState, result: Combination, reason: str) -> None:
        original, name = arrange(state.files)[0], "token.approved.json"
        if original and original.path:
            propose = partial(
                free_name, original.path.parent, original.path.stem, ".approved.json"
            )
            name = str(ask_quickly(original.path.parent, propose, Path(name)))
        if not (path := ask_new_file(self, tr("Save the combined file"), name)):
            return

        def take(_none: None) -> None:
            if self._state is state:
                self._state = replace(state, saved=path)
                self._render()
                self.saved.setFocus()

        def save() -> None:
            result.record_override(self._journal, reason, path)
            result.save(path, with_unverified=True)  # The button says how many.

        self._context.worker.run(save, take, self.bar.fail)

    @property
    def argument(self) -> str:
        """The argument that passes the saved file to cloudhsm-cli."""
        path = str(self._state.saved)
        return f'--approval "{path}"' if IS_WINDOWS else f"--approval {shlex.quote(path)}"

    def may_leave(self) -> bool:
        """Return whether the window may close, asking first if pasted text would be lost."""
        if self._state.saved or all(file.path for file in self._state.files):
            return True
        question = tr("The text that you pasted has not been saved in a combined file.")
        return ask_to_discard(self, tr("Combine signatures"), question)

    def _leave(self) -> None:
        if self._state.saved:  # The next visit is for another token.
            self._state = _PageState()
            self._render()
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
        self.need.setValue(result.tally.needed if result else state.need or _USUAL_QUORUM)
        self.need.blockSignals(False)
        self._show_time()
        if result is None:
            return
        token, unverified = result.tally.original, len(result.needed_unverified)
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
                partial(self._rename, line.file.name),
                partial(self._remove, line.file.name),
            )
            for line in lines
        ]
        all_match = {line.mark for line in lines if not line.is_input} == {"good"}
        for row in self.rows:
            is_folded = all_match and row.line.is_input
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
        state, error = self._state, self._state.result
        self.bar.show_trouble(None)
        mark, caption, note = "note", "", ""
        if isinstance(error, RosterRequiredError | UnclearKeyError):
            step = tr("Correct the user name in the list, or remove the file.")
            if isinstance(error, RosterRequiredError):
                step = tr(
                    "Add your team's roster or, if it has none, a JSON list of key files. Press"
                    " F1 for details."
                )
            mark, caption = "doubt", translate(error.title)
            note = f"{translate(error.detail)} {step}"
        elif isinstance(error, ApproverError):
            self.bar.show_trouble(error)
        elif result is None:
            note = (
                tr("Add the token file that these signatures are for.") if state.files else ""
            )
        elif result.verdict is Verdict.STOP:
            mark, note = "stop", tr("Nothing can be saved while a file in the list has a stop.")
        elif result.rejections:
            mark, note = "doubt", "\n".join(map(translate, result.rejections))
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
        restarted = tr(
            "This is a new token, so the earlier token and its signatures were removed."
        )
        self.restarted.tell(restarted if state.is_next_token else "")
        saved = tr("Saved. Add this to the cloudhsm-cli command:")
        usage = f"{self.argument}\n{translate(SESSION_RULE)}"
        self.saved.tell(usage if state.saved else "", caption=saved)

    def _show_time(self) -> None:
        result = self._state.result
        token = result.tally.original if isinstance(result, Combination) else None
        issued = meaning(token).issued_at if token else None
        self.countdown.setVisible(issued is not None)
        self._ticking.turn(on=issued is not None)
        if issued:
            self.countdown.show_age(issued, self._context.clock())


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
