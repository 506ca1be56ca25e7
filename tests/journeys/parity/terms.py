# SPDX-License-Identifier: Apache-2.0
"""The terms that the parity table's rows and columns share."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import Enum, auto

from approver_gui.journal import Entry

REASON = "Agreed by telephone"


class Need(Enum):
    """Something that a situation needs. The value says why a front end without it is exempt."""

    DRIVES = "It reads only the folders of the files that it is given."
    MEMORY = "It knows neither where the token was sent, nor the replies that it read earlier."
    MAIL = "It takes approvals only from the folder to which it has saved the token."
    WATCHING = "It reads once, so it cannot see a file grow or a subfolder appear."
    OPTIONAL_SHEETS = "It has no sheets, always requires them, or does not know who signs them."
    NO_EXECUTOR = "It signs through an executor, and another row has the same files for it."
    EXECUTOR = "It does not sign through an executor."
    TRANSACTION = "It does not sign a transaction."
    NO_APPROVALS = "It signs only with a key that needs approvals."
    NAMES = "It has no options, so it cannot answer only one of the objections that it shows."
    NO_JOURNAL = "Its journal tells whether a file is older than the token."
    DELETION = "It does not delete a user, or has no session in which to list the keys."
    FILE = "It does not sign a file that the user has chosen."
    POLICY = "It does not adopt a policy."
    THIRD_SIGNER = "It replaces a lost key, so only two people can sign."


class Subject(Enum):
    """The operation that is to go ahead."""

    USUAL = auto()  # each front end's own: a signature, a request or a policy change
    WITH_EXECUTOR = auto()
    TRANSACTION = auto()
    TRANSACTION_WITH_STOP = auto()
    FREE_TRANSACTION = auto()  # with a key that needs no approvals
    FREE_TRANSACTION_WITH_STOP = auto()
    DELETION = auto()  # of an approver, on a computer that has never listed the keys
    CHECKED_DELETION = auto()  # after the keys were listed
    OWNERS_POLICY = auto()  # The owner signs a change to a policy that excludes the requester.

    @property
    def is_transaction(self) -> bool:
        return "TRANSACTION" in self.name

    @property
    def is_deletion(self) -> bool:
        return "DELETION" in self.name

    @property
    def has_stop(self) -> bool:
        return self.name.endswith("WITH_STOP")

    @property
    def quorum(self) -> int:
        return 0 if self.name.startswith("FREE") else 2


@dataclass(frozen=True)
class Situation:
    """What happens around an operation. Each step is called with the ``Exchange``.

    The front end looks at its folders after each of ``steps``. The approvals arrive together
    with the last one.
    """

    steps: Sequence[Callable] = ()
    before: Callable | None = None  # a step before the operation begins
    subject: Subject = Subject.USUAL
    # Given the key's PEM, it returns a file that has been signed, and the one to sign now.
    files: Callable[[bytes], tuple[bytes, bytes]] | None = None
    by_mail: bool = False  # The approvals arrive in another folder than the token's.
    has_sheets: bool = True
    has_third_signer: bool = False
    is_sheet_lost: bool = False  # The first signer's sheet does not arrive.
    most_names: int | None = None  # how many of the printed names the second attempt gives


@dataclass(frozen=True)
class Outcome:
    """The result of one attempt."""

    went_ahead: bool  # as the cluster, the roster or the saved file shows it
    shown: str  # a command's output, or what a window showed before it went ahead
    entries: Sequence[Entry]  # of the journal
    code: int | None = None  # None for a window
    was_named: bool = False  # whether the reason alone was refused, so that names were added
