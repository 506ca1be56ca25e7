# SPDX-License-Identifier: Apache-2.0
"""Whether an approval without a signed sheet (M24) is a warning or only a note.

A colleague who signs with OpenSSL never returns a sheet, so a warning would appear in every
ceremony. If the user has signed a sheet before, the missing one may have been withheld. If
this journal lacks earlier history, the first execution without the sheet must be confirmed.
"""

from collections.abc import Collection
from dataclasses import replace
from typing import ClassVar

from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.flows.exchange._returned import DamagedSheetError
from approver_gui.journal import Act, Entry, Journal
from approver_gui.journal.entry import BEGUN
from approver_gui.text import Sentence, say


class SheetSigners:
    """A journal summary of the users who have returned a sheet, also that of a request."""

    ACTS: ClassVar[Collection[str]] = (
        BEGUN,
        Act.FIRST_LOGIN_ANSWERED,
        Act.FILES_ADDED,
        Act.REVIEW_REPLY_ADDED,
        Act.EXECUTION_BEGUN,
    )

    def __init__(self) -> None:
        self._signers: set[tuple[str, str]] = set()  # cluster ID or "", and user name
        self._executed_without: set[tuple[str, str]] = set()
        self._incomplete: set[str] = set()  # the clusters with earlier history; "" means all

    def add(self, entry: Entry) -> None:
        cluster_id = entry.text("cluster")
        if entry.text("continues"):
            self._incomplete.add("")
        elif entry.holds({"used_before": True}):
            self._incomplete.add(cluster_id)
        elif entry.act == Act.EXECUTION_BEGUN:
            names = entry.texts("token_only")
            self._executed_without.update((cluster_id, name.lower()) for name in names)
        else:
            names = (*entry.texts("sheet_signers"), *entry.texts("accepted_by"))
            self._signers.update((cluster_id, name.lower()) for name in names)

    def excuses(self, username: str, cluster_ids: Collection[str]) -> bool:
        keys = [(it, username.lower()) for it in ("", *cluster_ids)]
        if any(key in self._signers for key in keys):
            return False
        is_incomplete = any(it in self._incomplete for it, _name in keys)
        return not is_incomplete or any(key in self._executed_without for key in keys)


def with_excuses(ceremony: Ceremony, journal: Journal) -> Ceremony:
    """Return an active ceremony with the users whose missing sheet is only a note.

    An executor always requires sheets. If the policy does, such approvals are not counted.
    """
    if not ceremony.is_live or ceremony.who.is_executor:
        return ceremony
    cluster_ids = ceremony.face.idents if ceremony.face else ()
    names = tuple(
        name
        for name in ceremony.token_only
        if journal.summary(SheetSigners).excuses(name, cluster_ids)
        and not _has_damaged_sheet(ceremony)
    )
    return ceremony if names == ceremony.excused else replace(ceremony, excused=names)


def _has_damaged_sheet(ceremony: Ceremony) -> bool:
    """Return whether a sheet was returned whose signer is unknown. It may be anyone's."""
    signed = {name for name, file in ceremony.sheet_files if file.signatures}
    return any(isinstance(file, DamagedSheetError) for _name, file in ceremony.files) or any(
        finding.check_id in ("M23", "M26") and finding.file in signed
        for finding in ceremony.tally.findings
    )


def excused_words(names: Collection[str]) -> Sentence:
    message = say(
        "This computer has no record of a sheet from {names}. They signed only the token, as"
        " OpenSSL does. Make sure that they know what the token is for."
    )
    return message.put(names=", ".join(names))
