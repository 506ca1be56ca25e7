# SPDX-License-Identifier: Apache-2.0
"""Types commands into cloudhsm-cli, answers its questions and reads its responses.

1. A password is typed only if the password question is the latest output and the terminal's
   echo is off, whether or not the question's line has ended.
2. Each question of a command is answered once. Any further question ends the session.
3. Nothing can have been executed before a request's line ending is sent. After that, only a
   complete response shows what happened.
4. A complete response is accepted even if nothing follows it. If a command is unknown,
   cloudhsm-cli prints plain text instead of a JSON response.
5. Nothing is typed while a prompt or question is still being drawn, because the terminal would
   echo it into the middle of a control sequence.
"""

import json
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from enum import Enum, auto
from typing import Protocol

from approver_gui.errors import UnexpectedAnswerError
from approver_gui.hsm.commands import CommandInput, Question, TransferFile
from approver_gui.hsm.connection_errors import (
    ABORTED,
    BrokenSessionError,
    TimedOutError,
    fault_of,
    overdue,
)
from approver_gui.hsm.screen import (
    Answered,
    Asked,
    Prompt,
    Screen,
    ScreenEvent,
    ends_in_prompt,
    without_prompt,
)
from approver_gui.hsm.tool_host import TimeLimits, WaitCancelledError
from approver_gui.hsm.transcript import Transcript, render_plain
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

MAX_SECRET_BYTES = 1000
"""The password limit. A terminal in line mode silently drops input over 4,096 bytes."""
_MAX_NOTED_CHARACTERS = 10_000
_MAX_LAST_LINE = 200
_MAX_REST_BYTES = 64 * 1024
_ECHO_POLL_S = 0.01
_SPACE = 0x20
_DELETE = 0x7F
_ENTER = Secret("\r")
_CURSOR_REPORT = Secret("\x1b[1;1R")


class ToolTerminal(Protocol):
    """A pseudo-terminal with cloudhsm-cli attached.

    ``read`` and ``write`` raise BrokenSessionError if they time out or cloudhsm-cli has exited.
    All methods except ``shows_typing`` raise WaitCancelledError if the session is aborted.
    """

    def has_more(self, within_s: float = 0.0) -> bool:
        """Return whether output, or the end of the output, is ready to be read."""

    def read(self, until_s: float) -> bytes: ...

    def write(self, keys: Secret, until_s: float) -> None:
        """Type all of ``keys``. Input is always a Secret, so that no traceback reveals it."""

    def shows_typing(self) -> bool: ...

    def shows_secrets(self) -> bool:
        """Return whether the local or the remote terminal echoes input. May be slow."""


class RequestStage(Enum):
    """The progress of a request."""

    UNSENT = auto()
    SENT = auto()
    ACKNOWLEDGED = auto()


class TerminalSession:
    """The exchange of commands and responses in one cloudhsm-cli session."""

    def __init__(
        self, terminal: ToolTerminal, limits: TimeLimits, transcript: Transcript
    ) -> None:
        self._terminal = terminal
        self._screen = Screen()
        self._limits = limits
        self._transcript = transcript
        # the stage of the current request; the caller resets it for each request
        self.stage = RequestStage.UNSENT
        self.line = ""  # the current request's command line, for display
        self.waiting: str | None = None  # the command that is waiting for a signed file
        # the reason why the session must end even though the last response was complete
        self.end_reason: Sentence | None = None
        self._typed = ""
        self._tail = ""

    def wait_for_prompt(self, until_s: float) -> None:
        while (event := self._screen.event) != Prompt():
            if isinstance(event, Answered) and event.error_code:
                raise BrokenSessionError(say("cloudhsm-cli reported an error at start-up."))
            self._feed(self._terminal.read(until_s))

    def exchange(
        self, typed: CommandInput, path: Callable[[TransferFile], str]
    ) -> Answered | None:
        """Type a command, or resume the pending one, and answer its questions.

        Returns the response, or None if the command is waiting at a question that the next
        request will answer. Raises BrokenSessionError if cloudhsm-cli exits, times out or
        prints unexpected output.
        """
        until_s = time.monotonic() + self._limits.command_s
        self._catch_up()
        try:
            if typed.line is not None:
                self._screen.begin(typed.line)
                self._type(typed.line, until_s)
            answered = self._until_answered(typed, path, until_s)
        except TimedOutError as error:
            raise overdue(self._limits.command_s) from error
        except UnexpectedAnswerError:
            self._drain_output()
            raise
        self.waiting = typed.line if answered is None else None
        if answered and not answered.error_code:
            self.stage = RequestStage.ACKNOWLEDGED
        return answered

    def last_line(self) -> str:
        """Return the last output line since the command, ignoring its echo and prompts."""
        for row in reversed(self._transcript.since_typed()):
            line = without_prompt(row)
            if line and line not in self._typed:
                return line if len(line) <= _MAX_LAST_LINE else f"...{line[-_MAX_LAST_LINE:]}"
        return ""

    def say_goodbye(self) -> None:
        """Type ``quit`` and wait for cloudhsm-cli to exit.

        Always raises BrokenSessionError, whether cloudhsm-cli exits or times out.
        """
        until_s = time.monotonic() + self._limits.goodbye_s
        self._type("quit", until_s)
        while True:
            self._transcript.came(self._terminal.read(until_s))

    # --- Questions and responses ---

    def _until_answered(
        self, typed: CommandInput, path: Callable[[TransferFile], str], until_s: float
    ) -> Answered | None:
        replied: set[Question] = set()
        while True:
            match self._read_event(until_s):
                case Answered() as answered:
                    self._until_prompt()
                    return answered
                case Asked(question) if question is typed.stops_at:
                    return None
                case Asked(question, is_followed=True) if question in replied or not (
                    question in typed.secrets or question in typed.paths
                ):
                    # it was only a message, not a question
                    self._feed(self._terminal.read(until_s))
                case Asked(question) if question in replied:
                    raise _unexpected_output(say("cloudhsm-cli asked the same question again."))
                case Asked(question) as asked if question in typed.secrets:
                    if self._type_secret(asked, typed.secrets[question], until_s):
                        replied.add(question)
                case Asked(question) if question in typed.paths:
                    replied.add(question)
                    self._screen.reply()
                    self._type(path(typed.paths[question]), until_s)
                case Asked(question, ends_line=ends_line):
                    if not ends_line or self._is_silent():
                        raise self._unanswered(question, typed)
                    # it was only a message, not a question
                    self._feed(self._terminal.read(until_s))
                case Prompt() if self._screen.remarks and not replied:
                    return Answered(1, self._screen.remarks, at_prompt=True, is_plain=True)
                case Prompt():
                    raise _unexpected_output(
                        say("cloudhsm-cli returned to its prompt without a response.")
                    )

    def _unanswered(self, question: Question, typed: CommandInput) -> BrokenSessionError:
        if question is Question.PASSWORD and typed.no_password:
            # cloudhsm-cli is still waiting and has changed nothing
            self.stage = RequestStage.UNSENT
            return BrokenSessionError(typed.no_password)
        return _unexpected_output(say("cloudhsm-cli asked an unexpected question."))

    def _until_prompt(self) -> None:
        """Wait for the prompt that follows a response.

        If no prompt appears, the session is marked so that it will be ended.
        """
        until_s = time.monotonic() + self._limits.prompt_s
        try:
            while isinstance(self._screen.event, Answered) and not self._screen.event.at_prompt:
                self._feed(self._terminal.read(until_s))
        except WaitCancelledError:
            # this command has its response, but the session cannot continue
            self.end_reason = ABORTED
        except (BrokenSessionError, UnexpectedAnswerError) as error:
            message = say(
                'The connection to cloudhsm-cli was lost after its response to "{line}". {why}'
            )
            self.end_reason = message.format(line=self.line, why=fault_of(error).why)

    def _type_secret(self, asked: Asked, secret: Secret, until_s: float) -> bool:
        """Wait until the terminal's echo is off, then type a secret.

        Returns False, without typing, if cloudhsm-cli is no longer waiting for the secret.
        """
        give_up_s = time.monotonic() + self._limits.echo_s
        while self._is_asked(asked) and self._terminal.shows_secrets():
            if time.monotonic() > give_up_s:
                message = say(
                    "The password was not sent, because the terminal would have displayed it."
                )
                raise _unexpected_output(message)
            if self._terminal.has_more(_ECHO_POLL_S):
                self._feed(self._terminal.read(until_s))
        if not self._is_asked(asked):
            return False
        self._screen.reply()
        self._transcript.hide(secret)
        self._terminal.write(Secret(secret.reveal() + b"\r"), until_s)
        return True

    def _is_asked(self, asked: Asked) -> bool:
        """Return whether a question is still open, with at most a line ending after it."""
        event = self._screen.event
        return isinstance(event, Asked) and event == replace(asked, ends_line=event.ends_line)

    def _is_silent(self) -> bool:
        return not self._terminal.has_more(self._limits.quiet_s)

    # --- Reading and typing ---

    def _read_event(self, until_s: float) -> ScreenEvent:
        """Read output until there is a response, a prompt or a question, and return it.

        A prompt or a question counts only when the output pauses after it.
        """
        while True:
            event = self._screen.event
            if isinstance(event, Answered):
                break
            if (
                event
                and not self._has_more_output()
                and (not _needs_silence(event) or self._is_silent())
            ):
                break
            if self._screen.may_be_cut_off and self._is_silent():
                message = say(
                    "cloudhsm-cli returned to its prompt before its response was complete."
                )
                raise _unexpected_output(message)
            self._feed(self._terminal.read(until_s))
        self._transcript.understood(_describe_event(event))
        return event

    def _note(self, untrusted: bytes) -> None:
        self._transcript.came(untrusted)
        self._tail = (self._tail + untrusted.decode("utf-8", "replace"))[-_MAX_LAST_LINE:]

    def _feed(self, untrusted: bytes) -> None:
        self._note(untrusted)
        queries = self._screen.position_queries
        self._screen.feed(untrusted)
        if self._screen.position_queries > queries and not self._terminal.shows_typing():
            self._terminal.write(_CURSOR_REPORT, time.monotonic() + self._limits.prompt_s)

    def _catch_up(self) -> None:
        """Read pending output before sending a command, to detect if cloudhsm-cli exited."""
        while self._has_more_output():
            self._feed(self._terminal.read(time.monotonic()))

    def _has_more_output(self) -> bool:
        """Return whether more output is available.

        If the output so far is unfinished, as in the middle of a control sequence, this waits
        briefly for more.
        """
        return self._terminal.has_more(self._limits.quiet_s if self._screen.is_drawing else 0.0)

    def _drain_output(self) -> None:
        """Add the rest of an unparsable response to the transcript, if it arrives soon."""
        byte_count = 0
        with suppress(BrokenSessionError, WaitCancelledError):
            while byte_count < _MAX_REST_BYTES and not ends_in_prompt(render_plain(self._tail)):
                if not self._terminal.has_more(self._limits.quiet_s):
                    return
                data = self._terminal.read(time.monotonic())
                self._note(data)
                byte_count += len(data)

    def _type(self, line: str, until_s: float) -> None:
        self._typed = line
        self._transcript.typed(line)
        self._terminal.write(Secret(line), until_s)
        self.stage = RequestStage.SENT
        self._terminal.write(_ENTER, until_s)


def require_typable(secret: Secret) -> None:
    """Raise ValueError if a password is too long or contains control characters.

    The error message does not include the password.
    """
    if len(secret.reveal()) > MAX_SECRET_BYTES:
        raise ValueError(f"the password is longer than {MAX_SECRET_BYTES} bytes")
    if any(byte < _SPACE or byte == _DELETE for byte in secret.reveal()):
        raise ValueError("the password contains a control character")


def _needs_silence(event: ScreenEvent) -> bool:
    """Return whether a prompt or question counts only if no more output follows it.

    Waiting for a pause in the output is necessary because prompts can be redrawn.
    """
    return isinstance(event, Prompt) or (isinstance(event, Asked) and event.is_followed)


def _unexpected_output(why: Sentence) -> BrokenSessionError:
    return BrokenSessionError(why, is_puzzling=True)


def _describe_event(event: ScreenEvent) -> str:
    match event:
        case Prompt():
            return "cloudhsm-cli is at its prompt"
        case Asked(question):
            return f"cloudhsm-cli asks for {question.name}"
        case Answered(error_code, data):
            text = json.dumps(data)[:_MAX_NOTED_CHARACTERS]
            return f"cloudhsm-cli responds: error_code {error_code}, data {text}"
