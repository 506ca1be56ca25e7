# SPDX-License-Identifier: Apache-2.0
"""The checks that compare a request with its key's profile: T16, and the purpose in S10."""

from collections.abc import Iterator

from approver_gui.flows.approving.draft_checks import checked_draft
from approver_gui.flows.approving.history_types import ClusterKey
from approver_gui.flows.approving.profile_options import PURPOSE_LABELS
from approver_gui.flows.approving.profile_store import KeyProfile, ProfileStore, StoredProfile
from approver_gui.flows.approving.record import values_of
from approver_gui.flows.approving.record_checks import asked_facts
from approver_gui.flows.approving.sheet import AttachedSheet, RelatedFiles
from approver_gui.flows.setup_test_file import is_setup_test
from approver_gui.payloads.formats import Purpose, purpose_of
from approver_gui.payloads.preview import urgent
from approver_gui.signing.checks import Finding, Verdict, doubt, good, stop
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import say

PURPOSE_SUBJECT = "purpose"
"""The first word of ``Finding.subject`` in the warning about a key's purpose."""


def key_of(related: RelatedFiles) -> ClusterKey | None:
    """Return the HSM key of a token or request. Without a sheet, its cluster is unknown."""
    if related.enclosed and (sheet := related.enclosed.file.sheet).key:
        return ClusterKey.of(sheet, sheet.key)
    references = values_of(asked_facts(related.token).get("hsm_key"))
    return ClusterKey("", references[0], "", "") if references else None


def purpose_of_operation(attached: AttachedSheet) -> Purpose | None:
    """Return the purpose that an operation implies for its key.

    Returns None if the payload is missing, or is the key's own CSR or a set-up test.
    """
    preview = attached.picture
    if attached.file.sheet.is_transaction:
        return Purpose.TRANSACTIONS
    if preview is None or is_setup_test(preview.raw):
        return None
    draft = checked_draft(attached) if preview.traits.kind == "csr" else None
    return None if draft and draft.is_for_signing_key else purpose_of(preview)


def check_profile(
    related: RelatedFiles, stored: StoredProfile, store: ProfileStore
) -> Iterator[Finding]:
    """Yield the findings about a key's profile, including its damaged files."""
    message = say(
        "The key profile or baseline in {path} cannot be read, so it was not applied in full."
        " Restore or delete it."
    )
    yield from (doubt("S10", message, path=str(path)) for path in stored.damaged)
    profiles = [stored.profile] if stored.profile else []
    if related.enclosed is None and isinstance(related.token, ServiceToken):
        # The token may be for any cluster and, if it cannot be decoded, for any key.
        facts = asked_facts(related.token)
        references = values_of(facts.get("hsm_key"))
        every = store.read()[0].values()
        profiles = [it for it in every if not facts or it.key.reference in references]
    yield from _check_requester(related, profiles)
    if stored.profile and related.enclosed:
        yield from _check_purpose(related.enclosed, stored.profile)


def _check_requester(related: RelatedFiles, profiles: list[KeyProfile]) -> Iterator[Finding]:
    expected = tuple(dict.fromkeys(it.requester for it in profiles if it.requester))
    if not expected:
        return
    named = values_of(asked_facts(related.token).get("requester"))
    if not named:
        message = say(
            "The token's requester cannot be decoded, but your key profile allows only"
            " {expected}."
        )
        yield stop("T16", message, expected=expected)
    elif others := tuple(name for name in named if name not in expected):
        message = say(
            "The requester is {requester}, but your profile for this key allows only"
            " {expected}."
        )
        yield stop("T16", message, requester=others, expected=expected)
    else:
        yield good("T16", say("The requester is the one in your profile for this key."))


def _check_purpose(attached: AttachedSheet, profile: KeyProfile) -> Iterator[Finding]:
    expected, actual = profile.purpose, purpose_of_operation(attached)
    if expected is None or actual is None or expected in (Purpose.ANY, actual):
        return
    kind = attached.picture.kind if attached.picture else PURPOSE_LABELS[actual]
    message = say(
        "Your profile says that this key is for {purpose}, but this file is not: {kind}. Ask"
        " why this key was chosen. If the key has several purposes, change its profile."
    ).put(purpose=PURPOSE_LABELS[expected], kind=kind)
    subject = say("the key is for {purpose}").put(purpose=PURPOSE_LABELS[expected])
    message = urgent(message, say("Wrong purpose"), subject)
    yield Finding(
        "S10", Verdict.DOUBT, message, subject=f"{PURPOSE_SUBJECT} {expected} {actual}"
    )
