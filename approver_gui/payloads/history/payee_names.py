# SPDX-License-Identifier: Apache-2.0
"""Finds the known payees that an unknown name resembles, and closed or replaced accounts.

The history has only a salted hash of each word. A typing error is therefore found by hashing
every correction of the unknown name.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import combinations, pairwise, product
from string import ascii_lowercase

from approver_gui.payloads.history.comparing import salted_hash
from approver_gui.payloads.history.payment_runs import (
    LEGAL_FORMS,
    PaymentRun,
    name_words,
    plain_name,
    without_digraphs,
)
from approver_gui.payloads.preview import shortened_value
from approver_gui.text import Sentence, say

_COMMON_FROM = 5  # A word is common if this many known names contain it.
_FEW_WORDS = 2
_MOST_WORDS = 10  # The search for a shorter name takes exponential time.
_LONGEST_WORD = 40
_NACHA_WIDTHS = (15, 16, 22)
_SEPA_WIDTHS = (35, 70)
_GREEK = range(0x3B1, 0x3CA)
_CYRILLIC = range(0x430, 0x460)
_ALPHABETS = (ascii_lowercase, *("".join(map(chr, it)) for it in (_GREEK, _CYRILLIC)))
_WORD = re.compile(r"\w+")
_ABBREVIATED = re.compile(r"(?<![\w.])[^\W\d]+(?=\.(?!\w\b))")  # "Eng.", but not "S.A."
_SHORT_FORMS = name_words(  # These are often written without a full stop.
    "assn assoc bldg bros constr ctr dept dist distr elec eng engr equip gebr ges grp hldgs"
    " ind inds intl maint masch mfg mgmt mgt mktg natl serv svc svcs sys univ verw"
)
_TITLES = name_words("dr mr mrs ms prof st")
_SHORTEST_ALTERED = 5
_MOST_COMPLETIONS = 25  # After this many words, only two missing letters are tried.


class PayeeIndex:
    """The names and accounts in the runs of one history, for looking up unknown payees."""

    def __init__(self, salt: bytes, runs: Iterable[tuple[int, PaymentRun]]) -> None:
        self._salt = salt
        self.runs: dict[str, list[int]] = defaultdict(list)  # by payee
        self.owners: dict[str, set[str]] = defaultdict(set)  # the payees of each account
        self._uncut: set[str] = set()  # the payees whose cut names were not recorded
        self._completions_left = _MOST_COMPLETIONS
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
                return say("Matching words: {words}.").format(
                    words=shortened_value(" ".join(shared) or name)
                )
        return self._abbreviation(name)

    def _is_mistakable(self, shared: frozenset[str], extra: frozenset[str]) -> bool:
        """Return False if two names share only common words, and differ in many others."""
        return len(extra) <= max(_FEW_WORDS, len(shared)) or any(
            len(self._with_word[word]) < _COMMON_FROM for word in shared
        )

    def _containing(self, words: frozenset[str]) -> set[str]:
        having = sorted((self._with_word.get(word, set()) for word in words), key=len)
        return set.intersection(*having) if having else set()

    def typing_error(self, name: str) -> Sentence | None:
        """Name the correction, if a name is a misspelling of a known one."""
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
                    return message.format(
                        typed=shortened_value(typed), known=shortened_value(correction)
                    )
        return self._altered_words(name)

    def _altered_words(self, name: str) -> Sentence | None:
        """Name the corrections, if one word lacks its end or two have a typing error each."""
        words = name_words(name)
        typed = sorted(it for it in words if salted_hash(self._salt, it) not in self._with_word)
        rest = self.hashed(words.difference(typed))
        if not 0 < len(typed) <= _FEW_WORDS or min(map(len, typed)) < _SHORTEST_ALTERED:
            return None
        if rest and not self._containing(rest):
            return None
        choices = []
        for word in typed:
            variants = (
                self._completions(word) if rest and len(typed) == 1 else _corrections(word)
            )
            choices.append(
                [it for it in variants if salted_hash(self._salt, it) in self._with_word]
            )
            if not choices[-1]:
                return None
        for known in product(*choices):
            if rest | self.hashed(known) in self._names:
                message = say('It has "{typed}" instead of "{known}".')
                return message.format(
                    typed=shortened_value(" ".join(typed)),
                    known=shortened_value(" ".join(known)),
                )
        return None

    def _completions(self, word: str) -> Iterator[str]:
        """Yield the beginnings of a word, and the word with up to three more letters."""
        self._completions_left -= 1
        yield from (word[:end] for end in range(_SHORTEST_ALTERED, len(word[:_LONGEST_WORD])))
        for count in (2, 3) if self._completions_left >= 0 else (2,):
            yield from (word + "".join(it) for it in product(ascii_lowercase, repeat=count))

    def _abbreviation(self, name: str) -> Sentence | None:
        """Name the shared words, if the others may be abbreviations."""
        name = re.sub("(?i)(?<=t)['\u2019](?=l\\b)", "", name)  # "Int'l"
        short = name_words(" ".join(_ABBREVIATED.findall(name))) - LEGAL_FORMS - _TITLES
        short |= name_words(name) & _SHORT_FORMS
        whole = name_words(name) - short
        rest = self.hashed(whole)
        words = self.hashed(name_words(name))
        if not short or all(len(self._with_word.get(it, ())) >= _COMMON_FROM for it in rest):
            return None
        initials = self.hashed(ascii_lowercase)  # "K. Smith" does not abbreviate "J. Smith".
        for other in (self.words[key] for key in self._containing(rest)):
            if len(other) >= len(words) and initials.isdisjoint(other - words):
                shared = [it for it in _WORD.findall(name) if name_words(it) <= whole]
                return say("Matching words: {words}.").format(
                    words=shortened_value(" ".join(shared) or name)
                )
        return None

    def cut_word(self, name: str, *, is_nacha: bool = False) -> Sentence | None:
        """Name the shared words, if a name may be a known one that was cut.

        This is a guess for the runs of version 0.3.0, which have no ``cut_names``.
        """
        widths = _NACHA_WIDTHS if is_nacha else _SEPA_WIDTHS
        start = name.rpartition(" ")[0] if len(name) in widths else ""
        words = self.hashed(name_words(start))
        if any(self.words[key] > words for key in self._containing(words) & self._uncut):
            return say("Matching words: {words}.").format(words=start)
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


# --- The accounts that the approver's payee lists have closed or replaced ---


class ListedAccounts:
    """The payee lists among some runs. They belong to one baseline, so they have one salt."""

    def __init__(self, runs: Iterable[tuple[bytes, PaymentRun]]) -> None:
        lists = [(salt, run) for salt, run in runs if run.is_payee_list]
        self._salt = lists[0][0] if lists else b""
        self._lists = sorted((run for _salt, run in lists), key=lambda it: it.rank or ())[::-1]
        self._has_last_days = any(run.last_days for run in self._lists)
        self._index: PayeeIndex | None = None

    def has_expired(self, account: str, day: int, paid_in: Iterable[PaymentRun]) -> bool:
        """Return whether a list closed an account before a day, and no approval overruled it.

        ``paid_in`` are the runs in which the payee had this account.
        """
        for listed in self._lists if self._has_last_days else ():
            digest = salted_hash(self._salt, account)
            if last_day := (listed.last_days or {}).get(digest):
                return last_day < day and not any(
                    (run.rank or ()) > (listed.rank or ()) and (run.day or 0) > last_day
                    for run in paid_in
                    if not run.is_learned
                )
            if digest in (listed.endings or ()):
                break
        return False

    def is_replaced(self, account: str) -> bool:
        """Return whether later lists took an account from every supplier who had it."""
        self._index = self._index or PayeeIndex(self._salt, enumerate(self._lists))
        digest = salted_hash(self._salt, account)
        owners = self._index.owners.get(digest, ())
        latest = {key: self._lists[self._index.runs[key][0]] for key in owners}
        is_kept = [
            digest in run.accounts[key]
            for key, run in latest.items()
            if key not in (run.holders or ())
        ]
        return bool(is_kept) and not any(is_kept)
