# SPDX-License-Identifier: Apache-2.0
"""The rules of an approval, in the order in which they are applied.

1. A stop needs a typed reason, a doubt a typed acknowledgement. ``approve`` repeats every
   check of the token that does not depend on the clock. The caller's findings can only make
   the verdict worse.
2. The log has the decision before a signature is made, and the signature before it is handed
   over; what cannot be logged does not happen.
3. Every signature is verified before it counts, and the file once more before it is written.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Protocol

from approver_gui.signing import checks, token_file
from approver_gui.signing.checks import WORDS, Finding, Verdict, is_hsm_name, worst_verdict
from approver_gui.signing.messages import BadSignatureError, RefusedError, Sentence, say
from approver_gui.signing.rsa_key import PublicKey
from approver_gui.signing.token_file import Approval, ClusterToken, ServiceToken

ROLES = ("crypto-user", "admin")
MIN_REASON_CHARACTERS = 3


@dataclass(frozen=True, slots=True)
class Decision:
    """With which key and as whom a person approves, and what they typed against findings."""

    key_name: str
    username: str
    role: str
    acknowledgement: str = ""
    overrule: str = ""


class Signer(Protocol):
    """An open private key: one of ``rsa_key``, or a smart card."""

    @property
    def public(self) -> PublicKey: ...

    def sign(self, digest: bytes) -> bytes: ...

    def sign_sheet(self, encoding: bytes) -> bytes: ...


class Event(Enum):
    """What the log is told; it writes it down for good, or raises."""

    DECIDED = "approval-decided"
    SIGNED = "token-signed"


def approve(
    token: ClusterToken | None,
    statement: bytes | None,
    *,
    findings: Sequence[Finding],
    decision: Decision,
    key: Signer,
    log: Callable[[Event], None],
) -> tuple[ClusterToken | None, bytes | None]:
    """Return the token with our signatures in it, and the signature over the statement.

    Args:
        token: as ``token_file.parse`` gave it; None where a statement alone is approved.
        statement: the encoding of the sheet that says what will be done; None without one.
        findings: what only the caller can check: the token's age, the sheet, the history.
        decision: what the person typed.
        key: open.
        log: where it is written down.
    """
    findings = tuple(findings)  # an empty iterator would count as true
    if not findings:
        raise ValueError("a token that nobody checked is not signed")
    repeated = checks.check_without_clock(token) if token else ()
    require_consent(worst_verdict((*findings, *repeated)), decision)
    log(Event.DECIDED)
    wanted = token_file.digests(token) if token else ()
    signatures = [_verified(key, digest, decision) for digest in wanted]
    over_statement = None
    if statement is not None:
        over_statement = key.sign_sheet(statement)
        _require(key.public.verify_sheet(statement, over_statement), decision)
    log(Event.SIGNED)
    return (with_ours(token, decision, signatures) if token else None), over_statement


def signed_file(token: ClusterToken, decision: Decision, public: PublicKey) -> bytes:
    """Return the signed file, read again and verified."""
    data = token_file.dump(token)
    _require(_holds_ours(token_file.parse(data), decision, public), decision)
    return data


def require_consent(found: Verdict, decision: Decision) -> None:
    """Let pass only a user that a cluster can have, and typed words against what was found."""
    if fault := name_fault(decision.username):
        hint = say("Type the name under which the cluster knows you.")
        raise RefusedError(say("This is not an HSM user name"), fault, hint)
    if decision.role not in ROLES:
        words = say("{role} is neither crypto-user nor admin.").put(role=decision.role)
        hint = say("Choose the role of your HSM user.")
        raise RefusedError(say("This is not a role of an approver"), words, hint)
    if found is Verdict.GOOD:
        return
    typed = decision.overrule
    hint = say("Ask for a new token; to sign all the same, type why you overrule.")
    if found is Verdict.DOUBT:
        typed = decision.acknowledgement
        hint = say("Read the doubts; to sign all the same, type an acknowledgement.")
    if not is_reason(typed):
        if typed.strip():
            hint = say("{hint} It has at least 3 characters, and words.").put(hint=hint)
        words = say("The checks on this token say: {verdict}.").put(verdict=WORDS[found.value])
        raise RefusedError(say("A check speaks against signing"), words, hint)


def name_fault(username: str) -> Sentence | None:
    if is_hsm_name(username):
        return None
    words = say("{name} is not 1 to 31 letters, digits or underscores.")
    return words.put(name=username or say("Nothing"))


def is_reason(typed: str) -> bool:
    """Tell whether something was typed that can stand as a reason: not one letter alone."""
    letters = {one for one in typed.casefold() if one.isalnum()}
    return len(typed.strip()) >= MIN_REASON_CHARACTERS and len(letters) > 1


def with_ours(
    token: ClusterToken, decision: Decision, signatures: Sequence[bytes]
) -> ClusterToken:
    """Return the token with one signature for each of its digests, those of others kept."""
    if isinstance(token, ServiceToken):
        return token.with_approval(Approval(decision.username, decision.role, signatures[0]))
    return token_file.with_signatures(token, signatures)


def _holds_ours(token: ClusterToken, decision: Decision, public: PublicKey) -> bool:
    if isinstance(token, ServiceToken):
        ours = [one.signature for one in token.approvals if one.username == decision.username]
        return any(public.verify(token.digest, signature) for signature in ours)
    return all(
        one.signature is not None and public.verify(one.digest, one.signature)
        for one in token.entries
    )


def _verified(key: Signer, digest: bytes, decision: Decision) -> bytes:
    signature = key.sign(digest)
    _require(key.public.verify(digest, signature), decision)
    return signature


def _require(is_verified: bool, decision: Decision) -> None:
    if not is_verified:
        raise bad_signature(decision)


def bad_signature(decision: Decision) -> BadSignatureError:
    words = say("A signature of key {key} did not verify with its public key.")
    hint = say("Do not use this key on this machine; restore its backup on another.")
    title = say("The new signature is wrong")
    return BadSignatureError(title, words.put(key=decision.key_name), hint)
