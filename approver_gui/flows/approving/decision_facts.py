# SPDX-License-Identifier: Apache-2.0
"""The facts that the journal records when an approver opens, signs or rejects a token.

Their names are a stored format.
"""

from approver_gui.flows.approving.checks.claim_checks import with_rejections_as_warnings
from approver_gui.flows.approving.checks.preconditions import UnseenConsent, lacks_preview
from approver_gui.flows.approving.checks.record_checks import (
    asked_facts,
    inbox_facts,
    operation_facts,
)
from approver_gui.flows.approving.checks.reviews import (
    acceptance_facts,
    approval_facts,
    history_facts,
    rejected_facts,
)
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.record import (
    POLICY,
    REQUEST,
    SERVICE,
)
from approver_gui.journal import Fact
from approver_gui.keys.store import KeyInfo
from approver_gui.signing.approval import Decision
from approver_gui.signing.token_file import (
    LoginToken,
    RegistrationToken,
    ServiceToken,
)
from approver_gui.tokens.codec import Token, digests
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.tokens.request_file import ReviewRequest

KINDS = {
    ServiceToken: SERVICE,
    RegistrationToken: "registration",
    LoginToken: "login",
    PolicyToken: POLICY,
    ReviewRequest: REQUEST,
}


def opening_facts(opened: TokenOpened) -> dict[str, Fact]:
    return {"kind": KINDS[type(opened.token)], **_token_facts(opened)}


def signer_facts(opened: TokenOpened, decision: Decision, key_info: KeyInfo) -> dict[str, Fact]:
    """Identify one token, its operation and its signer, both before and after signing."""
    return {
        "digests": hex_digests(opened.token),
        **asked_facts(opened.token),
        "key": key_info.name,
        "fingerprint": key_info.fingerprint.hex(),
        "username": decision.username,
        "role": decision.role,
        **operation_facts(opened.attached_sheet),
    }


def consent_facts(
    opened: TokenOpened, decision: Decision, unseen: UnseenConsent
) -> dict[str, Fact]:
    """Describe the results of the checks and the approver's response to them."""
    facts: dict[str, Fact] = {
        "verdict": opened.verdict.value,
        "findings": tuple(f"{finding.check_id} {finding.mark}" for finding in opened.findings),
        "acknowledgement": decision.acknowledgement.strip(),
        "overrule": decision.overrule.strip(),
    }
    if lacks_preview(opened):
        facts["content_shown"] = False
        facts["unseen_confirmed"] = unseen is UnseenConsent.GIVEN
    return facts


def result_facts(opened: TokenOpened, note: str) -> dict[str, Fact]:
    """Describe an approval or acceptance for later checks and for the inbox."""
    if isinstance(opened.token, ReviewRequest):
        facts = acceptance_facts(opened.token, opened.findings, note, opened.review)
    elif opened.attached_sheet:
        facts = approval_facts(with_rejections_as_warnings(opened.findings), opened.review)
        facts["needed"] = opened.attached_sheet.file.sheet.needed
    else:
        facts = {}
    return facts | history_facts(opened.attached_sheet) | inbox_facts(opened.related)


def rejection_facts(opened: TokenOpened, *, is_signed: bool) -> dict[str, Fact]:
    facts = {**_token_facts(opened), **inbox_facts(opened.related)}
    if not isinstance(opened.token, LoginToken):
        facts["has_reply"] = is_signed
    if attached := opened.attached_sheet:
        facts |= rejected_facts(attached)
    elif scope := opened.related.original_scope:
        # This adds the warning V4 to the operation's next token, and withdraws nothing.
        facts["signing_digests"] = tuple(sorted(scope))
    if opened.is_request:
        facts["review_request"] = hex_digests(opened.token)[0]
    return facts


def _token_facts(opened: TokenOpened) -> dict[str, Fact]:
    """Return the journal facts that identify an opened token."""
    return {
        "file": str(opened.path),
        "digests": opened.related.all_digests,
        "verdict": opened.verdict.value,
        **asked_facts(opened.token),
    }


def hex_digests(token: Token) -> tuple[str, ...]:
    return tuple(digest.hex() for digest in digests(token))
