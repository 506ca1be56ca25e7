# SPDX-License-Identifier: Apache-2.0
"""Several token files, reviewed and decided one by one: nobody can decide two of them at once.

Of a folder that was handed out only requests are taken, each once, whoever signed it already: a
registration or a login is nothing to come upon among others.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from enum import Enum
from itertools import chain
from pathlib import Path

from approver_gui.errors import FileAccessError, OtherFileError, RefusedError, TokenFileError
from approver_gui.flows.files import read_file, unreadable
from approver_gui.signing.token_file import MAX_FILE_BYTES, ServiceToken
from approver_gui.text import say
from approver_gui.tokens.codec import PolicyToken, digests, parse

MAX_FILES = 200


class FileOutcome(Enum):
    """What became of a file of the sitting, in words."""

    WAITING = say("waiting")
    APPROVED = say("approved")
    REJECTED = say("rejected")
    RECEIPT = say("receipt")
    UNREADABLE = say("not readable")


OUTCOME_WORDS = {one: one.value for one in FileOutcome}


@dataclass(frozen=True, slots=True)
class QueuedFile:
    """One file of the sitting."""

    path: Path
    outcome: FileOutcome = FileOutcome.WAITING


@dataclass(frozen=True, slots=True)
class TokenQueue:
    """The files in the order they came, and which one is on the desk."""

    items: tuple[QueuedFile, ...] = ()  # every file once, at most 200
    current: int | None = None  # index of the file under review

    def add(self, paths: Iterable[Path]) -> "TokenQueue":
        """Return the sitting with more files at its end; one that was decided waits again."""
        items = list(self.items)
        for path in paths:
            at = next((n for n, item in enumerate(items) if item.path == path), len(items))
            items[at : at + 1] = [QueuedFile(path)]
        if len(items) > MAX_FILES:
            words = say("These are {count} files; at most {most} can be reviewed together.")
            raise RefusedError(
                say("Too many files at once"),
                words.put(count=len(items), most=MAX_FILES),
                say("Nothing was opened. Open fewer files at once."),
            )
        return replace(self, items=tuple(items))

    def together(self, token: Path, belonging: Collection[Path]) -> "TokenQueue":
        """Return the sitting with the current file known to be about a token.

        The token may be another file; those ``belonging`` are decided with it.
        """
        if self.current is None:
            return self
        decided = [QueuedFile(path) for path in (token, *belonging)]  # these wait no more

        def others(items: Iterable[QueuedFile]) -> list[QueuedFile]:
            return [one for one in items if one not in decided]

        before, current = others(self.items[: self.current]), self.items[self.current]
        after = others(self.items[self.current + 1 :])
        return TokenQueue((*before, replace(current, path=token), *after), len(before))

    def turn_to(self, index: int | None) -> "TokenQueue":
        return replace(self, current=index)

    def decide(self, outcome: FileOutcome, path: Path | None = None) -> "TokenQueue":
        """Return the sitting with what became of a file, or of the current one."""
        if path is None and self.current is not None:
            path = self.items[self.current].path
        items = [
            replace(one, outcome=outcome) if one.path == path else one for one in self.items
        ]
        return replace(self, items=tuple(items))

    @property
    def next_waiting(self) -> int | None:
        """Index of the first file that waits, looking from the current one on, or None."""
        start = self.current or 0
        order = [*range(start, len(self.items)), *range(start)]
        return next((n for n in order if self.items[n].outcome is FileOutcome.WAITING), None)

    @property
    def waiting(self) -> int:
        return sum(item.outcome is FileOutcome.WAITING for item in self.items)


MAX_NAMES = 2_000  # nobody hands out so many; of a larger folder the first names are looked at


def with_folders(chosen: Sequence[Path]) -> tuple[Path, ...]:
    """Return files as they were chosen, and in the place of a folder the tokens in it.

    Approvers leave their signed files beside the tokens: of several with one token only the one
    with the fewest approvals is taken. A folder without tokens yields its receipts. Raises
    RefusedError if there are neither.
    """
    inside = (_tokens_in(one) if one.is_dir() else (one,) for one in chosen)
    found = tuple(dict.fromkeys(chain.from_iterable(inside)))
    if not found:
        raise RefusedError(
            say("There is no token in this folder"),
            say("{folder} has no request that could be approved.").put(folder=str(chosen[0])),
            say("Open the folder that the coordinator has handed out."),
        )
    return found


def _tokens_in(folder: Path) -> tuple[Path, ...]:
    try:
        files = sorted(one for one in folder.iterdir() if one.is_file())[:MAX_NAMES]
    except OSError as error:
        raise unreadable(folder, error) from error
    best: dict[bytes, tuple[int, Path]] = {}
    receipts = []
    for path in files:
        try:
            token = parse(read_file(path, MAX_FILE_BYTES))
        except OtherFileError as error:
            if error.kind == "receipt":
                receipts.append(path)
            continue
        except (FileAccessError, TokenFileError):
            continue  # nobody chose it
        match token:
            case ServiceToken(approvals=signed) | PolicyToken(signatures=signed):
                (digest,), this = digests(token), (len(signed), path)
                best[digest] = min(this, best.get(digest, this))
            case _:
                continue
    return tuple(sorted(path for _signed, path in best.values()) or receipts)
