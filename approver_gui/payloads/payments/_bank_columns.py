# SPDX-License-Identifier: Apache-2.0
"""Decides which column contains the bank of a payee's account."""

import re
from collections.abc import Sequence

from approver_gui.payloads.payments.headings import ColumnHeading

CASED_ADDRESS = re.compile(
    r"(?=.{25})(?=.*[a-z])(?=.*[A-Z])"
    r"(?![A-Za-z]{2}[0-9]{2}[0-9A-Z]*$)[1-9A-HJ-NP-Za-km-z]{25,110}"
)
"""A cryptocurrency address in Base58, in which case matters."""
POSSIBLE_BANK = re.compile(
    r"\b(?:bank|branch|institution) (?:key|id|identifier|no|nr|num|number)\b|\b(?:rtn|nsc)\b"
    r"|\bbank(?:l|schlue?ssel|nummer)\b|^branch$|kod banky|guichet|\breg nr\b"
)
"""A heading that names a bank code only if the cells look like one."""
POSSIBLE_CODE = re.compile(r"[0-9][0-9 -]{1,10}[0-9]|[A-Z]{4}[A-Z0-9]{4,7}")
BIC = re.compile(r"\bbic|swift")
_BRANCH = re.compile("branch|guichet|(?<!routing )transit(?! routing)")
_COMPLETE = re.compile(r"routing|sort|blz|bankleit|clearing|\b(?:aba|bsb|ifsc|rtn|nsc|key)\b")
_PAYING = re.compile(r"\b(?:paying|sending|originating|origination|odfi|house)\b")


def is_paying_side(heading: ColumnHeading) -> bool:
    return heading.is_payer or (bool(_PAYING.search(heading.words)) and not heading.is_payee)


def account_number(heading: ColumnHeading) -> str:
    """Return the 2 of "Account 2" or "Sort code 2", and "" for a first or only account."""
    return re.sub("[^2-9]", "", heading.words)


def ranked_banks(
    headings: Sequence[ColumnHeading], codes: Sequence[int], account: int
) -> list[tuple[int, ...]]:
    """Return the sources of an account's bank code, the most likely first.

    A national code precedes a BIC. A branch column completes a code that has no branch.
    """

    def rank(index: int) -> tuple[bool, bool, bool, int]:
        heading = headings[index]
        is_bic = BIC.search(heading.words)
        is_complete = _COMPLETE.search(heading.words)
        return bool(is_bic), not heading.is_payee, not is_complete, abs(index - account)

    branches = [index for index in codes if _BRANCH.search(headings[index].words)]
    banks: list[tuple[int, ...]] = []
    for index in sorted({*codes} - {*branches}, key=rank):
        number = account_number(headings[index])
        words = headings[index].words
        own = [it for it in branches if account_number(headings[it]) == number]
        banks.append((index,) if _COMPLETE.search(words) else (index, *own[:1]))
    return banks + [(index,) for index in branches]
