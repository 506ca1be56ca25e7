# SPDX-License-Identifier: Apache-2.0
"""Where this computer looks for the files of other coordinators."""

from collections.abc import Callable, Sequence
from datetime import datetime
from pathlib import Path

from approver_gui import settings
from approver_gui.flows.ceremony.colleagues.receipts import (
    ColleagueReceipts,
    unverified_message,
)
from approver_gui.flows.ceremony.record import index_of
from approver_gui.flows.exchange.rejection_reader import ListedFile
from approver_gui.flows.gate.collector import ReplyCollector
from approver_gui.journal import Journal
from approver_gui.settings import AppFolders
from approver_gui.signing.messages import ApproverError, Sentence
from approver_gui.text import say

_LAST_OPERATIONS = 20


def shared_files(collector: ReplyCollector, journal: Journal) -> Sequence[ListedFile]:
    """List a collector's places, and the last ones that this computer has copied to.

    A folder that does not respond is left out. The final check reports it.
    """
    index = index_of(journal)
    destinations = {it: index.destinations(it) for it in index.copied_ids[-_LAST_OPERATIONS:]}
    return collector.list_shared(collector.find_places(destinations))


def usual_collector(
    chosen: settings.Settings, drives: Callable[[], Sequence[Path]]
) -> ReplyCollector:
    """Return a collector for the drives, and the folder that the window has remembered."""
    remembered = chosen.hand_over_folder
    return ReplyCollector([Path(remembered)] if remembered else [], drives=drives)


def read_receipts(
    places: AppFolders,
    clock: Callable[[], datetime],
    drives: Callable[[], Sequence[Path]],
    is_listed: Callable[[datetime], bool] = lambda _time: True,
) -> list[Sentence]:
    """Store the receipts in the usual places, and return warnings about any that are omitted.

    Only the times for which ``is_listed`` is true get a warning. Never raises, because the
    evidence must be available even if nothing can be added to it.
    """
    try:
        collector = usual_collector(settings.load(places.settings_file).settings, drives)
        files = shared_files(collector, Journal(places.journal_file, clock))
        unverified = ColleagueReceipts(places, clock).store(files)
    except ApproverError as error:
        message = say("The receipts of other computers could not be stored. {why}")
        return [message.format(why=error.detail)]
    warning = unverified_message(it for it in unverified if is_listed(it.sheet.made_at))
    return [warning] if warning else []
