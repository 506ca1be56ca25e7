# SPDX-License-Identifier: Apache-2.0
"""The checks that compare a request with its key's profile: T16, and the purpose in S10."""

from collections.abc import Iterator, Sequence

from approver_gui.flows.approving.checks.record_checks import asked_facts
from approver_gui.flows.approving.files.related_files import AttachedSheet, RelatedFiles
from approver_gui.flows.approving.history_types import ClusterKey
from approver_gui.flows.approving.profiles.options import PURPOSE_LABELS, purpose_of_operation
from approver_gui.flows.approving.profiles.store import KeyProfile, ProfileStore, StoredProfile
from approver_gui.flows.approving.record import values_of
from approver_gui.payloads.formats import OPAQUE, Purpose, format_of_family
from approver_gui.payloads.preview import urgent
from approver_gui.signing.checks import Finding, Verdict, doubt, good, note, stop
from approver_gui.signing.token_file import ServiceToken
from approver_gui.text import Sentence, say

PURPOSE_SUBJECT = "purpose"
"""The first word of ``Finding.subject`` in the warning about a key's purpose."""


def key_of(related: RelatedFiles) -> ClusterKey | None:
    """Return the HSM key of a token or request. Without a sheet, its cluster is unknown."""
    if related.attached_sheet and (sheet := related.attached_sheet.file.sheet).key:
        return ClusterKey.of(sheet, sheet.key)
    references = values_of(asked_facts(related.token).get("hsm_key"))
    return ClusterKey("", references[0], "", "") if references else None


def check_profile(
    related: RelatedFiles, stored: StoredProfile, store: ProfileStore
) -> Iterator[Finding]:
    """Yield the findings about a key's profile, including its damaged files."""
    message = say(
        "The key profile or baseline in {path} cannot be read, so it was not applied in full."
        " Restore or delete it."
    )
    yield from (doubt("S10", message, path=str(path)) for path in stored.damaged)
    yield from _check_requester(related, stored.profile, store)
    if stored.profile and related.attached_sheet:
        yield from _check_purpose(related.attached_sheet, stored.profile)
        if clusters := store.hidden_baselines(stored):
            message = say(
                "The baseline for this key reference was not used, because it was loaded for"
                " another cluster: {clusters}. If that name is mistyped, load the baseline"
                " again from this review."
            )
            yield note("S10", message, clusters=clusters)


def signed_requester(related: RelatedFiles) -> str:
    """Return the requester in the signed data of a token for one HSM key, or ""."""
    facts = asked_facts(related.token) if isinstance(related.token, ServiceToken) else {}
    key = key_of(related)
    requester = facts.get("requester")
    is_for_key = key is not None and facts.get("hsm_key") == key.reference
    return requester if is_for_key and isinstance(requester, str) else ""


def _check_requester(
    related: RelatedFiles, own: KeyProfile | None, store: ProfileStore
) -> Iterator[Finding]:
    """Yield T16. ``own`` is the profile of the key that the sheet names.

    A sheet may be false, so the profiles are chosen by the key reference in the signed data.
    """
    facts = asked_facts(related.token)
    named = values_of(facts.get("requester"))
    references = values_of(facts.get("hsm_key"))
    if not references and (named or not isinstance(related.token, ServiceToken)):
        return
    profiles = [profile for profile in store.read()[0].values() if profile.requester]
    if not named:  # The token may be for any key, whatever its file and sheet claim.
        message = say(
            "The token's requester cannot be decoded, but your key profile allows only"
            " {expected}."
        )
        if profiles:
            yield stop("T16", message, expected=_requesters(profiles))
        return
    candidates = [profile for profile in profiles if profile.key.reference in references]
    applying = _in_claimed_cluster(candidates, related, own)
    # The key of ``own`` may have the same fingerprint and another reference.
    expected = applying or ([own] if own and own.requester else [])
    if expected and (others := _unexpected(named, expected)):
        message = say(
            "The requester is {requester}, but your profile for this key allows only"
            " {expected}."
        )
        yield stop("T16", message, requester=others, expected=_requesters(expected))
    elif candidates and (others := _unexpected(named, candidates)):
        message = say(
            "The requester is {requester}, but your profile for key {key} allows only"
            " {expected}. The sheet says that this is another cluster's key with the same"
            " reference, which the token cannot confirm."
        )
        allowed = _requesters(candidates)
        yield doubt("T16", message, requester=others, key=references, expected=allowed)
    elif expected:
        yield good("T16", say("The requester is the one in your profile for this key."))
    elif (
        profiles and related.attached_sheet is None and (others := _unexpected(named, profiles))
    ):
        message = say(
            "The requester is {requester}, but your key profiles allow only {expected}. Key"
            " {key} has no profile with a requester, but without a sheet it could be one of"
            " those keys with a new reference."
        )
        allowed = _requesters(profiles)
        yield doubt("T16", message, requester=others, key=references, expected=allowed)


def _in_claimed_cluster(
    profiles: list[KeyProfile], related: RelatedFiles, own: KeyProfile | None
) -> list[KeyProfile]:
    """Return the profiles that apply in the sheet's cluster, or all without a sheet."""
    key = key_of(related)
    if related.attached_sheet is None or key is None:
        return profiles
    if own and own in profiles:
        return [own]
    return [it for it in profiles if not it.key.cluster or it.key.is_in_cluster_of(key)]


def _requesters(profiles: Sequence[KeyProfile]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(profile.requester for profile in profiles))


def _unexpected(names: Sequence[str], profiles: Sequence[KeyProfile]) -> tuple[str, ...]:
    """Return the names that no profile allows. HSM user names are not case-sensitive."""
    allowed = {profile.requester.lower() for profile in profiles}
    return tuple(name for name in names if name.lower() not in allowed)


def _check_purpose(attached: AttachedSheet, profile: KeyProfile) -> Iterator[Finding]:
    expected = profile.purpose
    actual = purpose_of_operation(attached)
    is_bare = actual is None and attached.seen.is_unverified
    if is_bare:
        actual = format_of_family(OPAQUE).purpose
    if expected is None or actual is None or expected in (Purpose.ANY, actual):
        return
    wanted = say("something else") if actual is Purpose.ANY else PURPOSE_LABELS[actual]
    if attached.preview:
        wanted = Sentence("{purpose}: {kind}").format(
            purpose=wanted, kind=attached.preview.kind
        )
    message = say(
        "So far, this key was for {purpose}, but this request is for {wanted}. Ask why this key"
        " was chosen. Its purpose comes from your first approval, unless you set one. To change"
        " it, edit the key profile."
    )
    if is_bare:
        message = say(
            "So far, this key was for {purpose}, but without the payload this request is"
            " a bare digest, which could be of anything. Get the file before you approve."
        )
    message = message.format(purpose=PURPOSE_LABELS[expected], wanted=wanted)
    subject = say("so far, the key was for {purpose}").format(purpose=PURPOSE_LABELS[expected])
    message = urgent(message, say("Wrong purpose"), subject)
    yield Finding(
        "S10", Verdict.DOUBT, message, subject=f"{PURPOSE_SUBJECT} {expected} {actual}"
    )
