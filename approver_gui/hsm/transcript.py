# SPDX-License-Identifier: Apache-2.0
"""A size-limited transcript of a cloudhsm-cli session for support, without secrets.

1. After a password is typed, raw terminal output is discarded until the next prompt, question
   or response is recognised. That event is recorded in its parsed form.
2. Every secret that was typed is masked throughout the transcript, even if colour codes, line
   wraps or redraws appear between its characters.
3. A user name that may contain a password is masked until it is known to be a name.
4. If the transcript is too long, its oldest part is dropped and a note says so.
"""

import json
import re
from collections import deque
from dataclasses import dataclass

from approver_gui.hsm.screen import ScreenLine
from approver_gui.signing.messages import Secret
from approver_gui.text import safe_text

MAX_BYTES = 256 * 1024
MASK = "<hidden>"
_LAST_BYTES = 8 * 1024
_PIECES = re.compile(
    r"(?P<text>[^\x00-\x1f\x7f]+)"
    # colours and cursor movement
    r"|\x1b\[(?P<number>\d{1,4})?[0-?]{0,64}[ -/]{0,4}(?P<command>[@-~])"
    r"|\x1b\][^\x07\x1b]{0,1024}(?:\x07|\x1b\\)?"  # window titles
    r"|\x1b[ -/]{0,4}[0-~]?"
    r"|[\x00-\x1f\x7f]"
)
_LEAVE_THE_ROW = frozenset("ABEFHJdf")


@dataclass(frozen=True, slots=True)
class _Part:
    kind: str
    content: bytes


class Transcript:
    """The last 256 KiB of a session's input and output.

    The session's thread writes the transcript, and it is read later.
    """

    def __init__(self, limit: int = MAX_BYTES) -> None:
        self._limit = limit
        self._parts: deque[_Part] = deque()
        self._size = 0
        self._is_cut = False
        self._hidden_bytes: int | None = None
        self._secrets: list[Secret] = []
        self._doubtful_names: set[str] = set()  # in lower case

    def typed(self, line: str) -> None:
        self._add("typed", line.encode("utf-8", "replace"))

    def came(self, untrusted: bytes) -> None:
        if self._hidden_bytes is not None:
            self._hidden_bytes += len(untrusted)
            return
        self._add("came", untrusted)

    def hide(self, secret: Secret) -> None:
        if secret and secret not in self._secrets:
            self._secrets.append(Secret(secret.reveal()))
        if self._hidden_bytes is None:
            self._hidden_bytes = 0

    def hide_name(self, untrusted: str) -> None:
        self._doubtful_names.add(untrusted.lower())

    def confirm_name(self, username: str) -> None:
        self._doubtful_names.discard(username.lower())

    def without_names(self, text: str) -> str:
        """Mask the names that have been hidden and not confirmed."""
        for name in filter(None, self._doubtful_names):
            text = re.sub(rf"(?i)(?<!\w){re.escape(name)}(?!\w)", MASK, text)
        return text

    def understood(self, text: str) -> None:
        if self._hidden_bytes is not None:
            self._end_hiding()
            self._add("understood", text.encode("utf-8", "replace"))

    def note(self, text: str) -> None:
        self._end_hiding()
        self._add("note", text.encode("utf-8", "replace"))

    def seal(self) -> None:
        """Permanently mask the secrets in the transcript, then wipe them from memory.

        Call this when the session ends.
        """
        self._end_hiding()
        sealed_parts = [_Part("sealed", self._shown(part).encode()) for part in self._parts]
        self._parts = deque(sealed_parts)
        for secret in self._secrets:
            secret.wipe()
        self._secrets.clear()
        self._doubtful_names.clear()

    def text(self) -> str:
        start = ["(earlier output omitted)"] if self._is_cut else []
        return "\n".join([*start, *(self._shown(part) for part in self._parts)]) + "\n"

    @property
    def is_hiding(self) -> bool:
        return self._hidden_bytes is not None

    def since_typed(self) -> list[str]:
        """Return the last recorded lines since the latest command, with secrets masked."""
        shown: list[str] = []
        for part in reversed(self._parts):
            if part.kind == "typed":
                break
            if part.kind == "came":
                shown.insert(0, self._shown(_Part("came", part.content[-_LAST_BYTES:])))
        return "\n".join(shown).split("\n")

    def _end_hiding(self) -> None:
        if self._hidden_bytes is not None:
            note = f"{self._hidden_bytes} bytes of output omitted after a password prompt"
            self._hidden_bytes = None
            self._add("note", note.encode())

    def _add(self, kind: str, content: bytes) -> None:
        last = self._parts[-1] if self._parts else None
        if kind == "came" and last and last.kind == "came":
            content = self._parts.pop().content + content
            self._size -= len(last.content)
        if len(content) > self._limit:
            # start at the beginning of a line
            content = content[-self._limit :].partition(b"\n")[2]
            self._is_cut = True
        self._parts.append(_Part(kind, content))
        self._size += len(content)
        while self._size > self._limit:
            self._size -= len(self._parts.popleft().content)
            self._is_cut = True

    def _shown(self, part: _Part) -> str:
        text = part.content.decode("utf-8", "replace")
        match part.kind:
            case "sealed":
                return text
            case "came":
                return self._masked(render_plain(text))
            case "typed":
                return f"> {self._masked(text)}"
            case _:
                return f"({self._masked(text)})"

    def _masked(self, text: str) -> str:
        text = self.without_names(text)  # first, because a secret may be a part of a name
        for secret in sorted(self._secrets, key=lambda item: -len(item.reveal())):
            plain = secret.reveal().decode("utf-8", "replace")
            spelled = (
                json.dumps(plain, ensure_ascii=ascii_only)[1:-1] for ascii_only in (True, False)
            )
            for spelling in {plain, *spelled}:
                text = _mask_secret(text, spelling)
        return "\n".join(safe_text(line, self._limit) for line in text.split("\n"))


def render_plain(text: str) -> str:
    """Render terminal output as plain text, dropping colours and applying redraws.

    A cursor movement out of the row starts a new line, so no displayed text is lost.
    """
    lines: list[str] = []
    row = ScreenLine()
    for piece in _PIECES.finditer(text):
        command = piece["command"]
        number = piece["number"]
        if piece["text"]:
            row.show(piece["text"])
        elif piece[0] == "\n" or (command and command in _LEAVE_THE_ROW):
            lines.append(row.text)
            row.clear()
        else:
            row.edit(command or piece[0], int(number) if number else None)
    return "\n".join([*lines, row.text])


def _mask_secret(text: str, secret: str) -> str:
    """Mask every occurrence of a secret, even with whitespace between its characters."""
    seen = (
        re.escape(character)
        for character in secret
        if character.isprintable() and not character.isspace()
    )
    wanted = r"[\s\x00-\x20\x7f]*".join(seen)
    return re.sub(wanted, MASK, text) if wanted else text
