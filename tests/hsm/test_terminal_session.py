# SPDX-License-Identifier: Apache-2.0
"""Tests for ``TerminalSession``, using a fake terminal with scripted output."""

import json
import re
from itertools import islice

import pytest

from approver_gui.errors import UnexpectedAnswerError
from approver_gui.hsm.commands import CommandInput, Question, TransferFile
from approver_gui.hsm.connection_errors import BrokenSessionError
from approver_gui.hsm.terminal_session import RequestStage, TerminalSession
from approver_gui.hsm.tool_host import TimeLimits, WaitCancelledError
from approver_gui.hsm.transcript import Transcript
from approver_gui.signing.key_file import Secret
from approver_gui.text import say
from tests.builders import DATA

PROMPT = b"aws-cloudhsm > "
ANSWER = b'{"error_code": 0, "data": "done"}\r\n'
PASSWORD = Secret("correct horse")
LOGIN = CommandInput("login", secrets={Question.PASSWORD: PASSWORD})
TYPED = b"login\rcorrect horse\r"
FAR_S = 1e9


class ScriptedTerminal:
    """Return one scripted part for each read, and record the input.

    Attributes:
        typed: all input so far.
        left: the number of unread parts at each write.
        echoes: successive echo states; the last one repeats.
    """

    def __init__(self, *parts: bytes, echoes: tuple[bool, ...] = (False,)) -> None:
        self._parts = list(parts)
        self._echoes = list(echoes)
        self.typed = b""
        self.left: list[int] = []
        self.room = 10_000

    def has_more(self, within_s: float = 0.0) -> bool:
        return bool(within_s and self._parts)

    def read(self, _until_s: float) -> bytes:
        if not self._parts:
            raise BrokenSessionError(say("There is no more."))
        return self._parts.pop(0)

    def write(self, keys: Secret, _until_s: float) -> None:
        if len(self.typed) + len(keys.reveal()) > self.room:
            raise BrokenSessionError(say("There is no room."))
        self.typed += keys.reveal()
        self.left.append(len(self._parts))

    def shows_secrets(self) -> bool:
        return self.shows_typing()

    def shows_typing(self) -> bool:
        return self._echoes.pop(0) if len(self._echoes) > 1 else self._echoes[0]


def exchange(terminal, typed=LOGIN):
    """Wait for the prompt and type a command; return the session and the response."""
    talk = TerminalSession(terminal, TimeLimits(), Transcript())
    talk.line = "login"
    talk.wait_for_prompt(FAR_S)
    return talk, talk.exchange(typed, lambda _slot: "a")


@pytest.mark.parametrize(
    ("parts", "echoes", "typed"),
    [
        ((b"login\r\n", b"Enter password:", ANSWER), (False,), TYPED),
        # a password is not typed until echo is off
        ((b"login\r\nEnter password:", b" ", ANSWER), (True, False), TYPED),
        ((b"login\r\nEnter password:", b"\r\n", b"\r\n" + ANSWER), (True, False), TYPED),
        ((b"login\r\nEnter password:", b" \r\n", b"\r\n" + ANSWER), (True, False), TYPED),
        # and is not typed at all if more output follows the question first
        ((b"login\r\nEnter password:", b" never mind\r\n", ANSWER), (True, False), b"login\r"),
        ((b"login\r\nEnter password:", b"\r\nno\r\n", ANSWER), (True, False), b"login\r"),
        # a line that resembles a question is ignored if more output follows
        ((b"login\r\nEnter public key file path:\r\n", ANSWER), (False,), b"login\r"),
    ],
)
def test_exchange_answers_password_prompt_only_when_echo_is_off(parts, echoes, typed):
    terminal = ScriptedTerminal(PROMPT, *parts, PROMPT, echoes=echoes)
    session, answered = exchange(terminal)
    assert (answered.error_code, answered.data) == (0, "done")
    assert terminal.typed == typed
    assert (session.stage, session.end_reason) == (RequestStage.ACKNOWLEDGED, None)


CUT = b'login\r\n{"error_code": 0, "data": "a\r\n' + PROMPT


@pytest.mark.parametrize(
    ("parts", "error", "message"),
    [
        ((b"login\r\nEnter password:\r\n",) * 2, BrokenSessionError, "same question again"),
        (
            (b"login\r\nEnter public key file path:\r\n",),
            BrokenSessionError,
            "unexpected question",
        ),
        ((CUT,), BrokenSessionError, "before its response was complete"),
        ((b'login\r\n{"error_code": 0, "data": nonsense}',), UnexpectedAnswerError, "not JSON"),
    ],
)
def test_unexpected_output_ends_session(parts, error, message):
    with pytest.raises(error, match=message):
        exchange(ScriptedTerminal(PROMPT, *parts))


def test_transcript_keeps_malformed_response_up_to_next_prompt():
    nonsense, transcript = b'login\r\n{"error_code": nonsense}\r\n', Transcript()
    terminal = ScriptedTerminal(PROMPT, nonsense, b"the rest\r\n" + PROMPT, b"something else")
    session = TerminalSession(terminal, TimeLimits(), transcript)
    session.wait_for_prompt(FAR_S)
    with pytest.raises(UnexpectedAnswerError):
        session.exchange(LOGIN, str)
    assert "the rest" in transcript.text()
    assert "something else" not in transcript.text()


def test_prompt_text_inside_a_json_string_is_treated_as_data_if_more_output_follows():
    _, answered = exchange(ScriptedTerminal(PROMPT, CUT, b'"}\r\n', PROMPT))
    assert answered.data == "aaws-cloudhsm > "


def test_request_counts_as_sent_if_writing_its_line_ending_fails():
    terminal = ScriptedTerminal(PROMPT)
    terminal.room = len("login")
    session = TerminalSession(terminal, TimeLimits(), Transcript())
    session.wait_for_prompt(FAR_S)
    with pytest.raises(BrokenSessionError, match="no room"):
        session.exchange(LOGIN, str)
    assert terminal.typed == b"login"
    # the line ending may have been sent before the failure
    assert session.stage is RequestStage.SENT


@pytest.mark.parametrize("at", [0, 1, 3])
def test_nothing_is_typed_until_a_colour_escape_sequence_is_complete(at):
    colour, end = b"\x1b[1;32m", b"\x1b[0m"
    parts = [colour + PROMPT + end[:at], end[at:], b"sign\r\n"]
    parts += [colour + b"Enter signed token file path:" + end[:at], end[at:]]
    terminal = ScriptedTerminal(*parts, b"a\r\n" + ANSWER, PROMPT)
    signs = CommandInput("sign", paths={Question.SIGNED_FILE: TransferFile.SIGNED_TOKEN})
    assert exchange(terminal, signs)[1] is not None
    assert terminal.typed == b"sign\ra\r"
    assert terminal.left == [5, 5, 2, 2]


@pytest.mark.parametrize(("shows", "report"), [(True, b""), (False, b"\x1b[1;1R")])
def test_cursor_position_is_reported_only_to_line_editors(shows, report):
    terminal = ScriptedTerminal(b"\x1b[6n", PROMPT, echoes=(shows,))
    TerminalSession(terminal, TimeLimits(), Transcript()).wait_for_prompt(FAR_S)
    assert terminal.typed == report


def test_response_is_kept_but_session_ends_if_no_prompt_follows():
    class Aborted(ScriptedTerminal):
        def read(self, until_s: float) -> bytes:
            if not self._parts:
                raise WaitCancelledError
            return super().read(until_s)

    output = b"login\r\n" + ANSWER
    for terminal, why in (
        (
            ScriptedTerminal(PROMPT, output, ANSWER),
            'lost after its response to "login"',
        ),
        (Aborted(PROMPT, output), "The session was aborted on this computer."),
    ):
        session, answered = exchange(terminal)
        assert answered is not None
        assert why in str(session.end_reason)


def test_say_goodbye_types_quit_and_reads_until_cli_exits():
    terminal = ScriptedTerminal(PROMPT, b"quit\r\n", b"bye\r\n")
    session = TerminalSession(terminal, TimeLimits(), Transcript())
    session.wait_for_prompt(FAR_S)
    with pytest.raises(BrokenSessionError, match="no more"):
        session.say_goodbye()
    assert terminal.typed == b"quit\r"


# --- Complete sessions with any terminal styling and log output ---


def wrap_lines(text, columns=200):
    """Wrap every line at the given terminal width."""
    return re.sub(f"(.{{{columns}}})(?=.)", r"\1\n", text)


def redrawn(line, prompt):
    """Redraw the row after every character, as line editors do."""
    return "".join(
        f"\r\x1b[2K\x1b[1;32m{prompt}\x1b[0m\x1b[36m{line[:at]}\x1b[0m"
        for at in range(1, len(line) + 1)
    )


def redrawn_in_rows(line, prompt):
    """Move up to the prompt's row and redraw all rows after every character."""
    drawn, rows = "", 0
    for at in range(1, len(line) + 1):
        shown = wrap_lines(prompt + line[:at])
        drawn += (f"\x1b[{rows}A" if rows else "") + f"\r\x1b[J{shown}"
        rows = shown.count("\n")
    return drawn


def with_warnings(text):
    before = (
        'Warning: "slow" {this: is no answer}\n{"level": "warn", "data": {"error_code": 1}}\n'
    )
    after = "\nWarning: {} aws-cloudhsm > is not the last word\n" if "}" in text else ""
    return before + text + after


ECHOES = {
    "plain": lambda line, _prompt: line,
    "redrawn": redrawn,
    "redrawn in rows": redrawn_in_rows,
    "corrected": lambda line, _prompt: f"quit\b\b\b\b\x1b[K{line}",
    "wrapped": lambda line, prompt: wrap_lines(prompt + line)[len(prompt) :],
    "silent": lambda _line, _prompt: "",
}
LOOKS = {
    "plain": str,
    "coloured": lambda text: re.sub(r'("[a-z_-]+")', "\x1b[1;34m\\1\x1b[0m", text),
    "pasted": lambda text: f"\x1b[?2004l\x1b]0;a title\x07{text}\x1b[?2004h\x1b[?25h",
    "warned": with_warnings,
    "in rows": wrap_lines,
}
LOGS = {
    "plain": '2026-12-24T08:15:01.123456Z  WARN ThreadId(02) hsm: retry {1} of "3"\n',
    "coloured": "\x1b[2m2026-12-24T08:15:01.1Z\x1b[0m \x1b[33m WARN\x1b[0m hsm: x\n",
    "brackets": "[2026-12-24 08:15:01,123] [ERROR] Enter password: aws-cloudhsm > \n",
    "json": '{"timestamp":"2026-12-24T08:15:01Z","level":"INFO","fields":{"message":"up"}}\n',
}
REMARKS = {
    "notice": "A newer version of this tool is available.\n",
    "level": "WARN  one HSM does not answer\n",
    "object": '{"version": {"error_code": 5}}\n',
    "two": "Note: one\nNote: two\n",
}
SECRETS = {Question.PASSWORD: PASSWORD, Question.CONFIRM_PASSWORD: PASSWORD}
FILES = {
    Question.SIGNED_FILE: TransferFile.SIGNED_TOKEN,
    Question.PUBLIC_KEY_FILE: TransferFile.PUBLIC_KEY,
}


class Replayed:
    """A session replayed from a recorded transcript.

    Attributes:
        shown: the output of cloudhsm-cli before each line that it reads.
        typed: the lines that it reads.
        answers: each command with its response.
    """

    def __init__(self, name, echo="plain", look="plain") -> None:
        text = (DATA / "cli" / name).read_text("ascii").rstrip("\n")
        _, *parts = re.split(r"^(\S+ > )(.*)\n", text, flags=re.MULTILINE)
        self.shown, self.typed, self.answers = [""], [], []
        for prompt, line, rest in zip(parts[::3], parts[1::3], parts[2::3], strict=True):
            questions, brace, body = rest.partition("{")
            answer = brace + body.removesuffix(prompt).rstrip("\n")
            self.answers.append((line, json.loads(answer)))
            self._read(LOOKS[look]("") + prompt, line, ECHOES[echo](line, prompt))
            for row in questions.splitlines():
                question, colon, reply = row.rpartition(":")
                is_hidden = "password" in question
                self._read(question + colon, "correct horse" if is_hidden else "file", reply)
            self.shown[-1] += f"{LOOKS[look](answer)}\n"
            self.end = prompt
        self.shown[-1] += self.end

    def _read(self, question, typed, echo) -> None:
        self.shown[-1] += question
        self.typed.append(typed)
        self.shown.append(f"{echo}\n")

    def hold(self, size, shown=None) -> None:
        """Run the session and assert that it matches the transcript."""
        tool = ReplayingTool(shown or self.shown, size)
        talk = TerminalSession(tool, TimeLimits(), Transcript())
        talk.wait_for_prompt(FAR_S)
        for line, answer in self.answers:
            typed = CommandInput(line, secrets=SECRETS, paths=FILES)
            event = talk.exchange(typed, lambda _slot: "file")
            assert {"error_code": event.error_code, "data": event.data} == answer
        assert talk.end_reason is None
        assert tool.typed.decode().split("\r") == [*self.typed, ""]


class ReplayingTool(ScriptedTerminal):
    """A fake cloudhsm-cli that outputs the next recorded part after each typed line.

    Each part is delivered in chunks of ``size`` bytes.
    """

    def __init__(self, parts, size) -> None:
        super().__init__(*(part.replace("\n", "\r\n").encode() for part in parts))
        self._shown, self._size = self._parts.pop(0), size

    def has_more(self, within_s: float = 0.0) -> bool:
        return bool(self._shown)

    def read(self, until_s: float) -> bytes:
        if not self._shown:
            raise BrokenSessionError(say("The tool waits, and nobody types."))
        chunk, self._shown = self._shown[: self._size], self._shown[self._size :]
        return chunk

    def write(self, keys: Secret, until_s: float) -> None:
        super().write(keys, until_s)
        if keys.reveal().endswith(b"\r"):
            self._shown += self._parts.pop(0)


@pytest.mark.long
@pytest.mark.parametrize("size", [7, 100_000])
@pytest.mark.parametrize(
    ("echo", "look"),
    [*((echo, "plain") for echo in ECHOES), *(("redrawn in rows", look) for look in LOOKS)],
)
def test_recorded_sessions_replay_with_any_echo_and_styling(echo, look, size):
    for path in (DATA / "cli").iterdir():
        Replayed(path.name, echo, look).hold(size)


QUESTIONS, NUMBERS = Replayed("second-factor-password.txt"), Replayed("quorum-key.txt")


def positions():
    """Yield every position at which the output of two recorded sessions can be split.

    Each item is the session, the index of the output part, and the text before and after the
    position.
    """
    for session in (QUESTIONS, NUMBERS):
        for part, text in enumerate(session.shown):
            for at in range(len(text) + 1):
                yield session, part, text[:at], text[at:]


@pytest.mark.long
@pytest.mark.parametrize("size", [7, 100_000])
@pytest.mark.parametrize("name", LOGS | REMARKS)
def test_session_tolerates_log_lines_and_notices_inserted_into_the_output(name, size):
    is_remark = name in REMARKS
    step = 1 if is_remark else 13 if size > 7 else 43
    for session, part, before, behind in islice(positions(), 0, None, step):
        is_between_rows = before.endswith("\n") or behind in ("", session.end)
        if is_between_rows or not is_remark:
            shown = session.shown.copy()
            shown[part] = before + (LOGS | REMARKS)[name] + behind
            session.hold(size, shown)


@pytest.mark.parametrize("name", LOGS | REMARKS)
def test_session_survives_prompt_redrawn_after_log_line(name):
    line = (LOGS | REMARKS)[name]
    for part, text in enumerate(QUESTIONS.shown):
        drawn = text.rpartition("\n")[2]
        for clear in ("", "\r\x1b[K"):
            shown = QUESTIONS.shown.copy()
            shown[part] = f"{text}{clear}{line}{drawn}"
            QUESTIONS.hold(7, shown)
