# SPDX-License-Identifier: Apache-2.0
"""What ``execute`` says about file names that an earlier run has used, or a later one needs.

``Terminal.warn`` is not used, because it would add the warnings to the JSON result.
"""

import os
from collections.abc import Iterable, Sequence
from pathlib import Path

from approver_gui.flows.approving.sheet import sheet_path_for
from approver_gui.flows.ceremony._numbered_names import (
    NumberedName,
    if_numbered,
    in_use_words,
    numbered_words,
)
from approver_gui.flows.ceremony.ceremony import (
    Ceremony,
    Executed,
    OutcomeUnknown,
    SignatureUnverified,
)
from approver_gui.flows.ceremony.sheets import HandedOutToken
from approver_gui.flows.folder_timeout import ask_quickly
from approver_gui.headless.terminal import Terminal


def warn_of_names_in_use(terminal: Terminal, folder: Path, names: Iterable[str]) -> None:
    if in_use := [name for name in dict.fromkeys(names) if os.path.lexists(folder / name)]:
        terminal.remark(f"WARNING: {in_use_words(in_use)}")


def warn_of_numbered_names(terminal: Terminal, names: Iterable[NumberedName]) -> None:
    if numbered := list(names):
        terminal.remark(f"WARNING: {numbered_words(numbered)}")


def warn_of_numbered_sheets(terminal: Terminal, tokens: Iterable[HandedOutToken]) -> None:
    """Warn if a sheet got a number, as it does after only the earlier token was deleted."""
    numbered: list[NumberedName] = []
    for token in tokens:
        for path, _data in token.beside:
            numbered += if_numbered(path, [sheet_path_for(token.path).name])
    warn_of_numbered_names(terminal, numbered)


def note_used_token_name(
    terminal: Terminal, path: Path, ceremonies: Sequence[Ceremony]
) -> None:
    """Say that the file of an unused token is in the way of another attempt.

    Nothing is said after an unknown outcome, which must not be repeated.
    """
    stages = [ceremony.stage for ceremony in ceremonies]
    is_done = all(isinstance(stage, Executed) for stage in stages)
    if is_done or any(isinstance(it, OutcomeUnknown | SignatureUnverified) for it in stages):
        return
    if ask_quickly(path.parent, path.is_file, default=False):
        # Approvers get a stop if a folder has two sets of tokens for one transaction.
        place = ", in a new folder" if len(ceremonies) > 1 else ""
        terminal.remark(f"Note: Another attempt needs a new name for --out-token{place}.")
