# SPDX-License-Identifier: Apache-2.0
"""The status of an open token in a set-up or a change of people, as Requests would show it."""

from collections.abc import Iterator
from dataclasses import replace

from approver_gui.features.setup.running.stops import ApprovalsStop, OpenToken, RegistrationStop
from approver_gui.flows.ceremony.page.status import (
    NextAction,
    OpenProblem,
    PageStatus,
    PersonStatus,
)
from approver_gui.flows.gate.objections import (
    Kind,
    ObjectionError,
    Remedy,
    messages_of,
    remedy_of,
)
from approver_gui.signing.checks import Verdict
from approver_gui.text import say, verbatim

_REJECTION = "M28"


def token_status(stop: RegistrationStop | ApprovalsStop) -> PageStatus:
    """Return who has replied to a stop's token, its problems and the next action."""
    status = _exchange_status(stop.token)
    if isinstance(stop, RegistrationStop) or stop.is_login:
        return status
    reasons: dict[str, list[str]] = {}
    for file in stop.rejections:
        reasons.setdefault(file.rejection.username.lower(), []).append(file.rejection.reason)
    people = [_rejected(name, texts) for name, texts in reasons.items()]
    if stop.token.is_expired:
        return replace(status, people=tuple(people))
    names = (user.username for user in stop.approvers if user.username.lower() not in reasons)
    people += (_approver(name, stop) for name in names)
    status = replace(status, people=tuple(people), problems=tuple(_problems(stop)))
    if reasons:
        title = say("Rejected by {names}").format(names=", ".join(reasons))
        status = replace(status, headline=title, detail=None, is_rejected=True)
        return replace(status, next_action=NextAction.NEW_TOKEN)
    if not status.is_sent:
        return status
    title = say("{counted} of {needed} approvals")
    return replace(
        status,
        headline=title.format(counted=stop.counted, needed=stop.tally.needed),
        next_action=NextAction.ADD_REPLIES if stop.tally.missing else NextAction.NONE,
    )


def _exchange_status(token: OpenToken) -> PageStatus:
    if token.is_expired:
        detail = say(
            "Request a new token and have it signed. Earlier signatures no longer count."
        )
        return PageStatus(say("The token has expired"), NextAction.NEW_TOKEN, detail)
    if token.saved is None:
        title = say("Send the token to the approvers")
        detail = say("The token has not been saved. Choose another drive or folder.")
        return PageStatus(title, NextAction.SEND, detail, is_sent=False)
    detail = say("The token is saved in {folder}. Replies there are read automatically.")
    detail = detail.format(folder=verbatim(str(token.saved.path.parent)))
    return PageStatus(say("Waiting for the signed file"), NextAction.ADD_REPLIES, detail)


def _rejected(name: str, reasons: list[str]) -> PersonStatus:
    detail = verbatim("; ".join(dict.fromkeys(reasons)))
    return PersonStatus(verbatim(name), "stop", say("Rejected"), detail, _REJECTION)


def _approver(name: str, stop: ApprovalsStop) -> PersonStatus:
    if name in stop.approved:
        return PersonStatus(verbatim(name), "good", say("Approved"))
    if name in stop.uncounted:
        return PersonStatus(verbatim(name), "doubt", say("Does not count"))
    return PersonStatus(verbatim(name), "waiting", say("No reply"), stop.instructions.get(name))


def _problems(stop: ApprovalsStop) -> Iterator[OpenProblem]:
    """Yield the final check's objections, then the findings about returned files."""
    objections = stop.findings.objections if stop.findings else ()
    others = [it for it in objections if it.kind is not Kind.REJECTION]
    messages = messages_of(others)
    if remedy_of(others) >= Remedy.REASON:
        messages += (ObjectionError(others).hint,)
    for message in messages:
        yield OpenProblem(Verdict.DOUBT, message, may_be_rejection=True)
    for finding in {it.words: it for it in stop.tally.findings}.values():
        is_stated = finding.check_id == _REJECTION or finding.words in messages
        if finding.verdict is not Verdict.GOOD and not is_stated:
            yield OpenProblem(
                finding.verdict,
                finding.words,
                finding.check_id,
                may_be_rejection=finding.check_id == "M29",
            )
