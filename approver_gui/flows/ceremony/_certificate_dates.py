# SPDX-License-Identifier: Apache-2.0
"""The caution that a certificate for a CMS signature is not valid at present.

It is never a refusal, because the signature can be finished again with another certificate.
"""

from contextlib import suppress
from datetime import datetime, timedelta
from functools import lru_cache
from typing import NamedTuple
from warnings import catch_warnings

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.operations import SignPayload
from approver_gui.flows.ceremony.signatures import OutputForm
from approver_gui.text import Sentence, say

_CLOCK_TOLERANCE = timedelta(minutes=5)  # The issuer's clock may be ahead.


class _Validity(NamedTuple):
    subject: str
    not_before: datetime
    not_after: datetime


def certificate_caution(operation: object, now: datetime) -> Sentence | None:
    """Return the caution for an operation, or None if it needs none."""
    if not isinstance(operation, SignPayload):
        return None
    return chain_caution(operation.output, operation.certificate, now)


def chain_caution(form: OutputForm, chain: bytes, now: datetime) -> Sentence | None:
    """Return a caution about the first certificate that has expired or is not yet valid.

    Returns None if there is none, or if the output is not a CMS signature.
    """
    if form is not OutputForm.CMS or not chain:
        return None
    for subject, not_before, not_after in _validities(chain):
        if not_after < now:
            return say(
                "A certificate for the CMS signature expired at {time}, so recipients may"
                " refuse the signature. Its subject is {subject}."
            ).put(time=not_after, subject=subject)
        if not_before > now + _CLOCK_TOLERANCE:
            return say(
                "A certificate for the CMS signature is not valid until {time}, so recipients"
                " may refuse the signature before then. Its subject is {subject}."
            ).put(time=not_before, subject=subject)
    return None


@lru_cache(maxsize=4)  # The window asks whenever it draws the page.
def _validities(chain: bytes) -> tuple[_Validity, ...]:
    """Return the validity of each certificate, up to the first one that cannot be read."""
    from approver_gui.pki.finishing import read_chain

    validities = []
    # The library warns of an irregular subject, such as a country with three letters.
    with suppress(RefusedError, ValueError, TypeError), catch_warnings(action="ignore"):
        for certificate in read_chain(chain):
            subject = certificate.subject.rfc4514_string()
            not_before = certificate.not_valid_before_utc
            validities.append(_Validity(subject, not_before, certificate.not_valid_after_utc))
    return tuple(validities)
