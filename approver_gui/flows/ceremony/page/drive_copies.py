# SPDX-License-Identifier: Apache-2.0
"""Which requests, tokens and receipts have been copied to a drive, and which are due."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

from approver_gui.flows.ceremony.model import Ceremony, Collecting, Executed
from approver_gui.flows.ceremony.operation_folders import FoundFolders
from approver_gui.flows.ceremony.page.request_groups import RequestGroup
from approver_gui.flows.ceremony.page.state import CeremonyPageState
from approver_gui.flows.exchange.places import Destination
from approver_gui.text import Sentence, joined, say

type FolderGroup = Sequence[Ceremony]  # the ceremonies that share a folder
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
    absent: str = ""  # the name of a destination that needs the receipt and can be dismissed


def folder_groups(state: CeremonyPageState) -> Iterator[tuple[str, FolderGroup]]:
    """Yield the ID and the latest ceremonies of each batch, then each other ceremony."""
    for batch in state.batches:
        members = batch.among(state.all_executions).values()
        yield batch.id, [member for member in members if isinstance(member, Ceremony)]
    for execution in state.all_executions:
        if isinstance(execution, Ceremony) and not state.batch_of(execution.id):
            yield execution.id, [execution]


def selected_group(state: CeremonyPageState) -> tuple[str, FolderGroup]:
    batch = state.batch_of(state.chosen)
    target_id = batch.id if batch else state.chosen
    return target_id, next((g for key, g in folder_groups(state) if key == target_id), ())


def with_receipts(group: FolderGroup) -> list[Ceremony]:
    """Return the ceremonies that have a receipt. A transaction needs all its signatures."""
    executed = [c for c in group if isinstance(c.stage, Executed)]
    parts = executed[0].sheet.sheet.parts if executed else 0
    return executed if len(executed) >= parts else []


def _folders(group: FolderGroup, found: FoundFolders) -> tuple[Path, ...]:
    return tuple(dict.fromkeys(f for c in group for f in found.present.get(c.operation_id, ())))


def without_receipt(group: FolderGroup, found: FoundFolders) -> list[Destination]:
    """Return the absent destinations in which one of a group's receipts is due."""
    absent = found.places.absent(_needing_receipt(group, found))
    return [*{destination.id: destination for destination in absent}.values()]


def _needing_receipt(group: FolderGroup, found: FoundFolders) -> Iterator[Destination]:
    for ceremony in with_receipts(group):
        destinations = found.destinations.get(ceremony.operation_id, ())
        yield from (it for it in destinations if it.needs_receipt(ceremony.id))


class DriveCopies:
    """The copies made since start-up. ``name_of`` returns the displayed name of a drive."""

    def __init__(self, name_of: Callable[[Path], str]) -> None:
        self._name_of = name_of
        self.sent: dict[str, Path] = {}  # folders by ceremony ID or request group ID
        self.receipts: dict[str, Path] = {}  # folders by ceremony ID
        self.shown: set[str] = set()  # the ceremonies whose receipts were shown as QR codes
        # The copies by folder and destination ID. Each is tried once while it is missing.
        self.tried: set[tuple[Path, str, DueCopy]] = set()

    def _unsaved(self, group: FolderGroup) -> list[Ceremony]:
        return [c for c in with_receipts(group) if c.id not in self.receipts]

    def open_operations(
        self, state: CeremonyPageState, found: FoundFolders | None = None
    ) -> tuple[set[str], set[str]]:
        """Return the IDs of the live operations, and of those that still need a receipt."""
        live = set[str]()
        unsaved = set[str]()
        for _target_id, group in folder_groups(state):
            if any(ceremony.is_live for ceremony in group):
                live |= {ceremony.operation_id for ceremony in group}
            elif self._unsaved(group) or (found and any(_needing_receipt(group, found))):
                unsaved |= {ceremony.operation_id for ceremony in group}
        return live, unsaved

    def copied_ids(self, found: FoundFolders, requests: RequestGroup | None) -> frozenset[str]:
        """Return the IDs of the ceremonies, and of ``requests``, that have been copied.

        ``found`` has the journal's record, which includes commands and earlier sessions.
        """
        destinations = (it for known in found.destinations.values() for it in known)
        ids = {*self.sent, *(ceremony_id for it in destinations for ceremony_id in it.tokens)}
        if requests and found.destinations.get(requests.operation_id):
            ids.add(requests.id)
        return frozenset(ids)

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
        missing = set[tuple[Path, str, DueCopy]]()
        for target_id, group in folder_groups(state):
            for folder in _folders(group, found):
                key = found.places.ids.get(folder, "")
                copies = {(folder, key, copy) for copy in _due(group, folder, found)}
                missing |= copies
                if target_id not in state.stepping and (due := copies - self.tried):
                    self.tried |= due
                    yield folder, target_id, group, {copy[2] for copy in due}
        self.tried &= missing

    def retry(self, folder: Path) -> None:
        """Make a folder's copies due again, because it was removed before they were written."""
        self.tried = {copy for copy in self.tried if copy[0] != folder}

    def describe(
        self, state: CeremonyPageState, found: FoundFolders, requests: RequestGroup | None
    ) -> HandOverState:
        """Describe where the selection's files are, and what to do with them next."""
        target_id, group = selected_group(state)
        waiting = [c.id for c in group if isinstance(c.stage, Collecting)]
        if requests and requests.ready < requests.needed:
            waiting = [target_id]
        tokens = 0 if requests else len(waiting)
        is_sent = waiting and all(key in self.sent for key in waiting)
        message = self.sent_message(self.sent[waiting[0]], tokens) if is_sent else None
        absent = [
            destination
            for ceremony in group
            if ceremony.id in waiting
            for destination in found.places.absent(
                found.destinations.get(ceremony.operation_id, ())
            )
            if destination.is_operation_folder and ceremony.id not in destination.tokens
        ]
        if absent:
            connect = say("Connect {drive} to copy the token.")
            if tokens > 1:
                connect = say("Connect {drive} to copy the tokens.")
            connect = connect.format(drive=self._name(absent[-1], found))
            both = joined(message, connect) if message else connect
            return HandOverState(message=both, is_due=True)
        return HandOverState(message=message) if message else self._receipt_state(group, found)

    def _receipt_state(self, group: FolderGroup, found: FoundFolders) -> HandOverState:
        if not (executed := with_receipts(group)):
            return HandOverState()
        absent = without_receipt(group, found)
        unsaved = self._unsaved(group)
        name = self._name(absent[-1], found) if absent else ""
        label = self._name_of(absent[-1].root) if absent else ""
        if unsaved:
            # An operation that has a folder still needs its receipt there.
            is_shown = all(ceremony.id in self.shown for ceremony in unsaved)
            is_shown = is_shown and not any(_needing_receipt(group, found))
            message = _UNSAVED[bool(absent), len(unsaved) > 1].format(drive=name)
            return HandOverState(
                message=shown_message(len(unsaved)) if is_shown else message,
                is_due=not is_shown,
                needs_receipt=True,
                has_several_receipts=len(unsaved) > 1,
                absent=label,
            )
        folder = self.receipts[executed[0].id]
        message = self.receipts_message(folder, len(executed))
        if absent:
            connect = say("Connect {drive} too, because its approvers have no receipt yet.")
            message = joined(message, connect.format(drive=name))
        drive = self._name_of(folder.parent)
        return HandOverState(
            message=message, is_due=bool(absent), receipt_drive=drive, absent=label
        )

    def _name(self, absent: Destination, found: FoundFolders) -> Sentence | str:
        """Return a destination's name, and say so if another drive has its path now."""
        name = self._name_of(absent.root)
        is_taken = absent.root in found.places.roots
        return say("the other drive named {drive}").format(drive=name) if is_taken else name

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
        return message.format(folder=folder.name, drive=self._name_of(folder.parent))

    def sent_message(self, folder: Path, tokens: int) -> Sentence:
        """Describe a copy of this many tokens or, if there are none, of a request."""
        message = (
            say("The operation is saved in {folder}. Take {drive} to the approvers."),
            say("The token is saved in {folder}. Take {drive} to the approvers."),
            say("The tokens are saved in {folder}. Take {drive} to the approvers."),
        )[min(tokens, 2)]
        return message.format(folder=folder.name, drive=self._name_of(folder.parent))


def _due(group: FolderGroup, folder: Path, found: FoundFolders) -> Iterator[DueCopy]:
    """Yield the tokens and receipts of a group that a present folder has not received."""
    # A batch's file that has never been copied needs its payload, and so a click.
    live = [ceremony for ceremony in group if ceremony.is_live]
    for ceremony in live if all(c.operation_id in found.last for c in live) else ():
        if not found.has_copy(folder, ceremony, is_receipt=False):
            yield ceremony.id, False
    for ceremony in with_receipts(group):
        if not found.has_copy(folder, ceremony, is_receipt=True):
            yield ceremony.id, True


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
