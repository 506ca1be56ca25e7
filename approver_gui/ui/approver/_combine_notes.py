# SPDX-License-Identifier: Apache-2.0
"""The notes in *Combine signatures* about the tokens and files that are not being used."""

from collections.abc import Callable, Sequence
from datetime import datetime
from functools import partial
from pathlib import PurePath
from typing import TYPE_CHECKING

from approver_gui.flows._combine_session import CombineState
from approver_gui.flows._input_files import InputFile
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import safe_text, say
from approver_gui.tokens.rejection import Rejection
from approver_gui.tokens.statements import as_title, meaning
from approver_gui.ui.controls._speech import announce
from approver_gui.ui.controls.layouts import FlowLayout, clear, vbox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import button, button_words, plain_tip

if TYPE_CHECKING:
    from PySide6.QtWidgets import QPushButton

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
            self.tell(text, "doubt" if state.was_saved else "note")
            announce(self, text)

    def _add_link(self, file: InputFile, token: ServiceToken) -> None:
        label = tr("Switch to {file}").format(file=button_words(self._name_of(file)))
        link = button(label, partial(self._switch_to, token), role="link")
        description = safe_text(f"{file.name}: {describe_token(token)}")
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
        self.tell("\n".join(lines) if files else "")
        self.setToolTip(plain_tip(_names(files)))


def _names(files: Sequence[InputFile]) -> str:
    """List the names of the newest files."""
    newest = sorted(files, key=lambda file: file.modified_s or 0, reverse=True)
    names = [safe_text(PurePath(file.name).name) for file in newest[:_MOST_NAMED]]
    if len(files) > _MOST_NAMED:
        names.append("\u2026")
    return ", ".join(names)


def describe_rejection(rejection: Rejection) -> str:
    message = say("A file says that {name} rejected a token at {time}: {reason}")
    return translate(
        message.put(name=rejection.username, time=rejection.at, reason=rejection.reason)
    )


def describe_token(token: ServiceToken) -> str:
    summary = meaning(token)
    operation = as_title(translate(summary.question))
    if not summary.requester:
        return operation
    template = tr("{operation}, requested by {name}")
    return template.format(operation=operation, name=summary.requester)
