# SPDX-License-Identifier: Apache-2.0
"""What was typed at the tool and what came back, to send to support: bounded, no secrets.

1. From a hidden question on, what the terminal shows is not kept at all, until the tool's
   next word is understood; that word is kept as it was understood.
2. Every secret that was typed is masked in all that is kept, also where colour codes, line
   wraps or redraws stand between its characters.
3. What is forgotten for lack of room is forgotten from the start, and is said to be.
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
    r"|\x1b\[(?P<number>\d{1,4})?[0-?]{0,64}[ -/]{0,4}(?P<command>[@-~])"  # colours, motions
    r"|\x1b\][^\x07\x1b]{0,1024}(?:\x07|\x1b\\)?"  # titles
    r"|\x1b[ -/]{0,4}[0-~]?"
    r"|[\x00-\x1f\x7f]"
)
_LEAVE_THE_ROW = frozenset("ABEFHJdf")


@dataclass(frozen=True, slots=True)
class _Part:
    kind: str
    content: bytes


class Transcript:
    """The last 256 KiB of a session; used by the thread of the session, read afterwards."""

    def __init__(self, limit: int = MAX_BYTES) -> None:
        self._limit = limit
        self._parts: deque[_Part] = deque()
        self._size = 0
        self._is_cut = False
        self._hidden_bytes: int | None = None
        self._secrets: list[Secret] = []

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

    def understood(self, words: str) -> None:
        if self._hidden_bytes is not None:
            self._end_hiding()
            self._add("understood", words.encode("utf-8", "replace"))

    def note(self, words: str) -> None:
        self._end_hiding()
        self._add("note", words.encode("utf-8", "replace"))

    def seal(self) -> None:
        """The session is over: mask for good what is kept, and forget the secrets."""
        self._end_hiding()
        kept = [_Part("sealed", self._shown(part).encode()) for part in self._parts]
        self._parts = deque(kept)
        for secret in self._secrets:
            secret.wipe()
        self._secrets.clear()

    def text(self) -> str:
        start = ["(what came before is not kept)"] if self._is_cut else []
        return "\n".join([*start, *(self._shown(part) for part in self._parts)]) + "\n"

    @property
    def is_hiding(self) -> bool:
        return self._hidden_bytes is not None

    def since_typed(self) -> list[str]:
        """Return the last lines that are kept since a command was typed, without secrets."""
        shown: list[str] = []
        for part in reversed(self._parts):
            if part.kind == "typed":
                break
            if part.kind == "came":
                shown.insert(0, self._shown(_Part("came", part.content[-_LAST_BYTES:])))
        return "\n".join(shown).split("\n")

    def _end_hiding(self) -> None:
        if self._hidden_bytes is not None:
            words = f"{self._hidden_bytes} bytes after a hidden question are not kept"
            self._hidden_bytes = None
            self._add("note", words.encode())

    def _add(self, kind: str, content: bytes) -> None:
        last = self._parts[-1] if self._parts else None
        if kind == "came" and last and last.kind == "came":
            content = self._parts.pop().content + content
            self._size -= len(last.content)
        if len(content) > self._limit:
            content = content[-self._limit :].partition(b"\n")[2]  # from a line's beginning on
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
                return self._masked(as_seen(text))
            case "typed":
                return f"> {self._masked(text)}"
            case _:
                return f"({self._masked(text)})"

    def _masked(self, text: str) -> str:
        for secret in sorted(self._secrets, key=lambda each: -len(each.reveal())):
            plain = secret.reveal().decode("utf-8", "replace")
            spelled = (json.dumps(plain, ensure_ascii=one)[1:-1] for one in (True, False))
            for spelling in {plain, *spelled}:
                text = _without(text, spelling)
        return "\n".join(safe_text(line, self._limit) for line in text.split("\n"))


def as_seen(text: str) -> str:
    """Return what is seen of a terminal's output: colours dropped, redrawn rows redrawn.

    What leaves the row starts a new line, so that nothing that was seen is lost.
    """
    lines: list[str] = []
    row = ScreenLine()
    for piece in _PIECES.finditer(text):
        command, number = piece["command"], piece["number"]
        if piece["text"]:
            row.show(piece["text"])
        elif piece[0] == "\n" or (command and command in _LEAVE_THE_ROW):
            lines.append(row.text)
            row.clear()
        else:
            row.edit(command or piece[0], int(number) if number else None)
    return "\n".join([*lines, row.text])


def _without(text: str, secret: str) -> str:
    """Mask a secret wherever its characters follow one another, spaces between them or not."""
    seen = (re.escape(one) for one in secret if one.isprintable() and not one.isspace())
    wanted = r"[\s\x00-\x20\x7f]*".join(seen)
    return re.sub(wanted, MASK, text) if wanted else text
