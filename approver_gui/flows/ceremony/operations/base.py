# SPDX-License-Identifier: Apache-2.0
"""The base class of operations, and the rules for the names and labels in them."""

from collections.abc import Sequence
from typing import ClassVar

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.cluster_state import Facts
from approver_gui.hsm.types import MAX_LABEL_CHARACTERS, Service
from approver_gui.signing.approval import name_fault
from approver_gui.text import Sentence, is_one_line, say

MOST_NAMED = 8  # maximum number of users named in a message; a cluster may have a thousand
MAX_VALUE_CHARACTERS = 255

_HINT = say("Enter the name that the user has, or will have, on the cluster.")


class BaseOperation:
    """The base class of operations.

    Each operation defines message templates, which are filled in with the values of its fields.
    """

    __slots__ = ()
    kind: ClassVar[str]
    service: ClassVar[Service]
    called: ClassVar[Sentence]  # shortest possible name, for lists
    does: ClassVar[Sentence]  # verb phrase that follows "then" in a sentence
    will: ClassVar[Sentence]  # full description of what is requested and approved
    does_now: ClassVar[Sentence]  # label of the button that executes it
    # what the user should check, in order, if the outcome is unknown
    checks: ClassVar[tuple[Sentence, ...]]

    def values(self, *, short: bool = False) -> dict[str, object]:
        """Return the placeholder values for the message templates.

        If ``short`` is true, a key is named only by its label.
        """
        raise NotImplementedError

    def details(self) -> Facts:
        """Return the operation's details for the journal and the sheet.

        The operation's kind and key are not included.
        """
        raise NotImplementedError

    def title(self) -> Sentence:
        return self.called.format(**self.values(short=True))

    def action(self) -> Sentence:
        return self.does.format(**self.values(short=True))

    def sentence(self) -> Sentence:
        return self.will.format(**self.values())

    def button(self) -> Sentence:
        return self.does_now.format(**self.values())

    def facts(self) -> Facts:
        return {"operation": self.kind, "service": self.service.value, **self.details()}


def require_name(username: str, hint: Sentence = _HINT) -> None:
    """Raise RefusedError, with ``hint`` as the advice, if a user name is invalid."""
    if fault := name_fault(username):
        raise RefusedError(say("Invalid HSM user name"), fault, hint)


def join_names(usernames: Sequence[str]) -> Sentence | str:
    """Join user names for a message.

    A long list is cut short and ends with the number of names omitted.
    """
    shown = ", ".join(usernames[:MOST_NAMED])
    if len(usernames) <= MOST_NAMED:
        return shown
    message = say("{users} and {count} more")
    return message.format(users=shown, count=len(usernames) - MOST_NAMED)


def is_typable(text: str) -> bool:
    """Return whether text can be passed to cloudhsm-cli as an argument.

    It must be a single line that is not blank or too long and does not look like an option.
    """
    is_plain = len(text) <= MAX_VALUE_CHARACTERS and is_one_line(text)
    return is_plain and bool(text.strip()) and not text.startswith("-")


def label_fault(label: str) -> Sentence | None:
    if not is_typable(label):
        return say("The label cannot be passed to cloudhsm-cli.")
    if len(label) > MAX_LABEL_CHARACTERS:
        return say("A label can have at most {most} characters.").format(
            most=MAX_LABEL_CHARACTERS
        )
    return None
