# SPDX-License-Identifier: Apache-2.0
"""Which requests, tokens and receipts have been copied to a drive, and which are due."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from approver_gui.flows.ceremony.ceremony import Ceremony, Collecting, Executed
from approver_gui.flows.ceremony.operation_folders import FoundFolders
from approver_gui.flows.ceremony.page_state import CeremonyPageState
from approver_gui.flows.ceremony.request_groups import RequestGroup
from approver_gui.text import Sentence, say

FolderGroup = Sequence[Ceremony]  # the ceremonies that share a folder
DueCopy = tuple[str, bool]  # an automatic copy: the ceremony ID, and whether it is the receipt


@dataclass(frozen=True, slots=True)
class HandOverState:
    """Where an operation's files are, and where they can be copied with one click."""

    destination: str = ""  # the name of the drive or folder, or "" if it must be chosen
    message: Sentence | None = None
    is_due: bool = False  # whether the message asks for a copy that has not been made
    needs_receipt: bool = False  # whether a receipt is not in the operation's folder yet
    receipt_drive: str = ""  # the name of the drive or folder that has the receipts
    has_several_receipts: bool = False


def folder_groups(state: CeremonyPageState) -> Iterator[tuple[str, FolderGroup]]:
    """Yield the ID and the latest ceremonies of each batch, then each other ceremony."""
    for batch in state.batches:
        members = batch.among(state.deeds).values()
        yield batch.id, [member for member in members if isinstance(member, Ceremony)]
    for execution in state.deeds:
        if isinstance(execution, Ceremony) and not state.batch_of(execution.id):
            yield execution.id, [execution]


def selected_group(state: CeremonyPageState) -> tuple[str, FolderGroup]:
    batch = state.batch_of(state.chosen)
    target_id = batch.id if batch else state.chosen
    return target_id, next((g for key, g in folder_groups(state) if key == target_id), ())


def with_receipts(group: FolderGroup) -> list[Ceremony]:
    """Return the ceremonies that have a receipt. A transaction needs all its signatures."""
    executed = [c for c in group if c.sheet and isinstance(c.stage, Executed)]
    parts = executed[0].sheet.sheet.parts if executed and executed[0].sheet else 0
    return executed if len(executed) >= parts else []


def _folders(group: FolderGroup, found: FoundFolders) -> tuple[Path, ...]:
    return tuple(dict.fromkeys(f for c in group for f in found.present.get(c.operation_id, ())))


class DriveCopies:
    """The copies made since start-up. ``name_of`` returns the displayed name of a drive."""

    def __init__(self, name_of: Callable[[Path], str]) -> None:
        self._name_of = name_of
        self.sent: dict[str, Path] = {}  # folders by ceremony ID or request group ID
        self.receipts: dict[str, Path] = {}  # folders by ceremony ID
        self.shown: set[str] = set()  # the ceremonies whose receipts were shown as QR codes
        self.tried: set[DueCopy] = set()  # Each is tried once whenever its folder appears.

    def _unsaved(self, group: FolderGroup) -> list[Ceremony]:
        return [c for c in with_receipts(group) if c.id not in self.receipts]

    def open_operations(self, state: CeremonyPageState) -> tuple[set[str], set[str]]:
        """Return the IDs of the live operations, and of those that still need a receipt."""
        live, unsaved = set[str](), set[str]()
        for _target_id, group in folder_groups(state):
            if any(ceremony.is_live for ceremony in group):
                live |= {ceremony.operation_id for ceremony in group}
            elif self._unsaved(group):
                unsaved |= {ceremony.operation_id for ceremony in group}
        return live, unsaved

    def receipt_folder(self, state: CeremonyPageState) -> Path | None:
        """Return the folder that has the selected ceremony's receipt, or None."""
        return self.receipts.get(state.chosen) or next(
            (self.receipts.get(ceremony.id) for ceremony in selected_group(state)[1]), None
        )

    def take_due(
        self, state: CeremonyPageState, found: FoundFolders
    ) -> Iterator[tuple[Path, str, FolderGroup, set[DueCopy]]]:
        """Yield each folder with its group and due copies, which then count as tried."""
        if not (found.present or self.tried):
            return
        for target_id, group in folder_groups(state):
            if not (folders := _folders(group, found)):
                self.tried -= {(c.id, kind) for c in group for kind in (False, True)}
            if not folders or target_id in state.stepping:
                continue
            # A batch's file that has never been copied needs its payload, and so a click.
            live = [c for c in group if c.is_live and c.id not in self.sent]
            is_known = all(c.operation_id in found.last for c in live)
            tokens = {(ceremony.id, False) for ceremony in live if is_known}
            receipts = {(ceremony.id, True) for ceremony in self._unsaved(group)}
            if due := (tokens | receipts) - self.tried:
                self.tried |= due
                yield from ((folder, target_id, group, due) for folder in folders)

    def describe(
        self, state: CeremonyPageState, found: FoundFolders, requests: RequestGroup | None
    ) -> HandOverState:
        """Describe where the selection's files are, and what to do with them next."""
        target_id, group = selected_group(state)
        waiting = [c.id for c in group if isinstance(c.stage, Collecting)]
        if requests and requests.ready < requests.needed:
            waiting = [target_id]
        if waiting and all(key in self.sent for key in waiting):
            tokens = 0 if requests else len(waiting)
            return HandOverState(message=self.sent_message(self.sent[waiting[0]], tokens))
        last = next(filter(None, (found.last.get(c.operation_id) for c in group)), None)
        absent = self._name_of(last.parent) if last and not _folders(group, found) else ""
        if waiting and absent:
            message = say("Connect {drive} to copy the token.")
            if len(waiting) > 1:
                message = say("Connect {drive} to copy the tokens.")
            return HandOverState(message=message.put(drive=absent), is_due=True)
        if not (executed := with_receipts(group)):
            return HandOverState()
        if unsaved := self._unsaved(group):
            # An operation that has a folder still needs its receipt there.
            is_shown = not last and all(ceremony.id in self.shown for ceremony in unsaved)
            message = _UNSAVED[bool(absent), len(unsaved) > 1].put(drive=absent)
            return HandOverState(
                message=shown_message(len(unsaved)) if is_shown else message,
                is_due=not is_shown,
                needs_receipt=True,
                has_several_receipts=len(unsaved) > 1,
            )
        folder = self.receipts[executed[0].id]
        message = self.receipts_message(folder, len(executed))
        return HandOverState(message=message, receipt_drive=self._name_of(folder.parent))

    def receipts_message(self, folder: Path, receipts: int) -> Sentence:
        message = say(
            "The receipt is saved in {folder}. Take {drive} to the approvers, so that"
            " they can check it."
        )
        if receipts > 1:
            message = say(
                "The receipts are saved in {folder}. Take {drive} to the approvers, so that"
                " they can check them."
            )
        return message.put(folder=folder.name, drive=self._name_of(folder.parent))

    def sent_message(self, folder: Path, tokens: int) -> Sentence:
        """Describe a copy of this many tokens or, if there are none, of a request."""
        message = (
            say("The request is saved in {folder}. Take {drive} to the approvers."),
            say("The token is saved in {folder}. Take {drive} to the approvers."),
            say("The tokens are saved in {folder}. Take {drive} to the approvers."),
        )[min(tokens, 2)]
        return message.put(folder=folder.name, drive=self._name_of(folder.parent))


def shown_message(receipts: int) -> Sentence:
    if receipts > 1:
        return say("The receipts were shown as QR codes.")
    return say("The receipt was shown as a QR code.")


_UNSAVED = {  # by whether the operation's drive is absent, and whether there are several
    (False, False): say("The receipt has not been saved for the approvers yet."),
    (False, True): say("The receipts have not been saved for the approvers yet."),
    (True, False): say(
        "Connect {drive} to save the receipt for the approvers, or save it to another"
        " drive or folder."
    ),
    (True, True): say(
        "Connect {drive} to save the receipts for the approvers, or save them to another"
        " drive or folder."
    ),
}
