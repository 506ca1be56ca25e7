# SPDX-License-Identifier: Apache-2.0
"""Passphrases that lost their accents when they were set.

Under IBus, secret fields in version 0.6.0 and earlier ignored dead keys and the Compose key.
The text that they made of the same keystrokes is a passphrase's *old reading*. It is tried only
on key files and their backups, because an HSM and a smart card count every attempt.
"""

import unicodedata
from collections.abc import Callable, Iterable

from approver_gui.errors import ApproverError
from approver_gui.signing.messages import Secret
from approver_gui.text import Sentence, say

_DEAD_KEYS = (
    ("\u0300\u0301\u0302", "`'\u00b4^"),  # German
    ("\u0302\u0308", '^"\u00a8'),  # French
    ("".join(map(chr, range(0x300, 0x370))), "`'\u00b4^\"\u00a8~"),  # US international
)
"""The accents on common layouts' dead keys, and what those keys produce before a space."""


class TypedSecret(Secret):
    """A secret from a window, with its old readings.

    ``report`` is called, in any thread, with the name of a key that an old reading opened.
    """

    __slots__ = ("accepted", "old_readings", "report")

    def __init__(
        self,
        content: str | bytes,
        old_readings: Iterable[str | bytes],
        report: Callable[[str], None],
    ) -> None:
        super().__init__(content)
        self.old_readings = tuple(map(Secret, old_readings))
        self.report = report
        self.accepted: Secret | None = None  # the old reading that opened the latest file

    def copy(self) -> "TypedSecret":
        return TypedSecret(self.reveal(), map(Secret.reveal, self.old_readings), self.report)

    def wipe(self) -> None:
        super().wipe()
        for reading in self.old_readings:
            reading.wipe()


def likely_old_readings(text: str) -> list[str]:
    """Return the old readings on common layouts, for text whose keystrokes are unknown."""
    readings = []
    for accents, alone in _DEAD_KEYS:
        table = str.maketrans(alone, " " * len(alone), accents)
        plain = unicodedata.normalize("NFD", text).translate(table)
        readings.append(unicodedata.normalize("NFC", plain))
    composed = unicodedata.normalize("NFC", text)
    return [reading for reading in dict.fromkeys(readings) if reading != composed]


def accepted_reading(passphrase: Secret) -> Secret:
    """Return the reading that has just opened a key. A copy of the key gets the same one."""
    if isinstance(passphrase, TypedSecret) and passphrase.accepted:
        return passphrase.accepted
    return passphrase


def report_old_reading(passphrase: Secret, name: str) -> None:
    """Tell the window if a key has just been opened with an old reading."""
    if isinstance(passphrase, TypedSecret) and passphrase.accepted:
        passphrase.report(name)


def add_accents_hint(error: ApproverError, secret: Secret) -> None:
    if hint := lost_accents_hint(secret):
        error.hint = say("{detail} {advice}").put(detail=error.hint, advice=hint)


def lost_accents_hint(secret: Secret) -> Sentence | None:
    """Return advice for a refused HSM password or PIN that may have lost its accents."""
    if not (isinstance(secret, TypedSecret) and secret.old_readings):
        return None
    return say(
        "On Linux, version 0.6.0 and earlier could ignore accent keys such as ^ in this field."
        " If the same keystrokes worked there, leave out the accent keys."
    )
