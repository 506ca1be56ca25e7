# SPDX-License-Identifier: Apache-2.0
"""Finds the known payees whose names an unknown name could be mistaken for.

The history has only a salted hash of each word. A typing error is therefore found by hashing
every correction of the unknown name.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import combinations, pairwise
from string import ascii_lowercase

from approver_gui.payloads.history.comparing import salted_hash
from approver_gui.payloads.history.payment_runs import (
    LEGAL_FORMS,
    PaymentRun,
    name_words,
    plain_name,
    without_digraphs,
)
from approver_gui.payloads.preview import cut
from approver_gui.text import Sentence, say

_COMMON_FROM = 5  # A word is common if this many known names contain it.
_FEW_WORDS = 2
_MOST_WORDS = 10  # The search for a shorter name takes exponential time.
_LONGEST_WORD = 40
_NACHA_WIDTHS, _SEPA_WIDTHS = (15, 16, 22), (35, 70)
_GREEK, _CYRILLIC = range(0x3B1, 0x3CA), range(0x430, 0x460)
_ALPHABETS = (ascii_lowercase, *("".join(map(chr, it)) for it in (_GREEK, _CYRILLIC)))
_WORD = re.compile(r"\w+")


class PayeeIndex:
    """The names and accounts in the runs of one history, for looking up unknown payees."""

    def __init__(self, salt: bytes, runs: Iterable[tuple[int, PaymentRun]]) -> None:
        self._salt = salt
        self.runs: dict[str, list[int]] = defaultdict(list)  # by payee
        self.owners: dict[str, set[str]] = defaultdict(set)  # the payees of each account
        self._uncut: set[str] = set()  # the payees whose cut names were not recorded
        words: dict[str, str] = {}
        for index, run in runs:
            words.update(run.words)
            self._uncut.update(run.words if run.cut_names is None else ())
            for key, accounts in run.accounts.items():
                self.runs[key].append(index)
                for account in accounts.split():
                    self.owners[account].add(key)
        self.words = {key: frozenset(text.split()) for key, text in words.items()}
        self._names = set(self.words.values())
        self._with_word: dict[str, set[str]] = defaultdict(set)
        for key, name in self.words.items():
            for word in name:
                self._with_word[word].add(key)

    def hashed(self, words: Iterable[str]) -> frozenset[str]:
        return frozenset([salted_hash(self._salt, word) for word in words])

    def shared_words(self, name: str) -> Sentence | None:
        """Name the shared words, if a name contains a known name or is contained in one."""
        words = self.hashed(name_words(name))
        known = sorted(words & self._with_word.keys(), key=lambda it: len(self._with_word[it]))
        known = known[:_MOST_WORDS]
        sizes = range(len(known), 0, -1)
        parts = (frozenset(it) for size in sizes for it in combinations(known, size))
        longer = (self.words[key] for key in self._containing(words))
        for other in (*longer, *filter(self._names.__contains__, parts)):
            if self._is_mistakable(words & other, words ^ other):
                written = _WORD.findall(name.replace(".", ""))
                shared = [it for it in written if self.hashed(name_words(it)) <= words & other]
                return say("Matching words: {words}.").put(words=cut(" ".join(shared) or name))
        return None

    def _is_mistakable(self, shared: frozenset[str], extra: frozenset[str]) -> bool:
        """Return False if two names share only common words, and differ in many others."""
        return len(extra) <= max(_FEW_WORDS, len(shared)) or any(
            len(self._with_word[word]) < _COMMON_FROM for word in shared
        )

    def _containing(self, words: frozenset[str]) -> set[str]:
        having = sorted((self._with_word.get(word, set()) for word in words), key=len)
        return set.intersection(*having) if having else set()

    def typing_error(self, name: str) -> Sentence | None:
        """Name the correction, if a name is one typing error away from a known one."""
        words = _WORD.findall(plain_name(name))[: 2 * _MOST_WORDS]
        pairs = [(at, 2, ["".join(pair)]) for at, pair in enumerate(pairwise(words))]
        singles = [(at, 1, _corrections(word)) for at, word in enumerate(words)]
        for at, count, corrections in (*singles, *pairs):
            rest = self.hashed(_folded(" ".join(words[:at] + words[at + count :])))
            if rest and not self._containing(rest):
                continue
            for correction in corrections:
                if (fixed := rest | self.hashed(_folded(correction))) and fixed in self._names:
                    typed = " ".join(words[at : at + count])
                    message = say('It has "{typed}" instead of "{known}".')
                    return message.put(typed=cut(typed), known=cut(correction))
        return None

    def cut_word(self, name: str, *, is_nacha: bool = False) -> Sentence | None:
        """Name the shared words, if a name may be a known one that was cut.

        This is a guess for the runs of version 0.3.0, which have no ``cut_names``.
        """
        widths = _NACHA_WIDTHS if is_nacha else _SEPA_WIDTHS
        start = name.rpartition(" ")[0] if len(name) in widths else ""
        words = self.hashed(name_words(start))
        if any(self.words[key] > words for key in self._containing(words) & self._uncut):
            return say("Matching words: {words}.").put(words=start)
        return None


def _folded(text: str) -> set[str]:
    return set(without_digraphs(text).split()) - LEGAL_FORMS


def _corrections(word: str) -> Iterator[str]:
    """Yield a word with two letters swapped, or with one removed, added or replaced."""
    if word.isdigit() or len(word) > _LONGEST_WORD:
        return
    letters = "".join(it for it in _ALPHABETS if not set(it).isdisjoint(word))
    for at in range(len(word) + 1):
        start, end = word[:at], word[at:]
        # "Unit A12" is not a typing error for "Unit A21" or "Unit A2".
        if not end[:2].isdigit():
            yield start + end[1:2] + end[:1] + end[2:]
            yield start + end[1:]
        # These are last, because "toxols" would also match "tools" as "toeols".
        yield from (start + letter + end for letter in f"{letters} ")
        yield from (start + letter + end[1:] for letter in letters)
