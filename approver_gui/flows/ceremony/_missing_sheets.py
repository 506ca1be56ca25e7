# SPDX-License-Identifier: Apache-2.0
"""Whether an approval without a signed sheet (M24) is a warning or only a note.

A colleague who signs with OpenSSL never returns a sheet, so a warning would appear in every
ceremony. If the user has signed a sheet before, the missing one may have been withheld.
"""

from collections.abc import Collection
from dataclasses import replace
from typing import ClassVar

from approver_gui.flows.ceremony.ceremony import Ceremony
from approver_gui.journal import Act, Entry, Journal
from approver_gui.text import Sentence, say


class SheetSigners:
    """A journal summary of the users who have returned a sheet, also that of a request."""

    ACTS: ClassVar[Collection[str]] = (Act.FILES_ADDED, Act.REVIEW_REPLY_ADDED)

    def __init__(self) -> None:
        self._signers: set[tuple[str, str]] = set()  # cluster ID or "", and user name

    def add(self, entry: Entry) -> None:
        names = (*entry.texts("sheet_signers"), *entry.texts("accepted_by"))
        self._signers.update((entry.text("cluster"), name.lower()) for name in names)

    def includes(self, username: str, cluster_ids: Collection[str]) -> bool:
        return any((it, username.lower()) in self._signers for it in ("", *cluster_ids))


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
        if not journal.summary(SheetSigners).includes(name, cluster_ids)
    )
    return ceremony if names == excused(ceremony) else replace(ceremony, _excused=names)


def excused(ceremony: Ceremony) -> tuple[str, ...]:
    return ceremony._excused  # noqa: SLF001


def unexcused(ceremony: Ceremony) -> tuple[str, ...]:
    """Return the users whose missing sheet is a warning."""
    return tuple(name for name in ceremony.token_only if name not in excused(ceremony))


def excused_words(names: Collection[str]) -> Sentence:
    message = say(
        "These users signed only the token, as OpenSSL does, and have never returned a sheet:"
        " {names}. Make sure that they know what the token is for."
    )
    return message.put(names=", ".join(names))
