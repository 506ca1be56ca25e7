# SPDX-License-Identifier: Apache-2.0
"""The review's buttons, and the parts that it shares with its dialogs.

The shared parts are here because the dialogs are loaded on first use.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QSizePolicy

from approver_gui.flows.approving.checks.correction_checks import QUESTION, finding_about
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.signer import MissingKey
from approver_gui.signing.checks import (
    RECORD_BYTES,
    Finding,
    Record,
    Verdict,
    digest_matches,
    read_entries,
)
from approver_gui.signing.token_file import (
    LoginToken,
    RegistrationEntry,
    RegistrationToken,
    ServiceToken,
)
from approver_gui.text import grouped_hex, local_time
from approver_gui.tokens.codec import Token
from approver_gui.tokens.findings import with_verdict
from approver_gui.tokens.policy_token import PolicyToken
from approver_gui.tokens.request_file import ReviewRequest
from approver_gui.tokens.statements import records
from approver_gui.ui.approver.token_facts import TokenCountdown
from approver_gui.ui.controls.blocks import GAP
from approver_gui.ui.controls.layouts import FlowLayout, hbox, set_tab_order, vbox, widget_of
from approver_gui.ui.controls.panels import EdgeFrame
from approver_gui.ui.controls.screen_reader import announce
from approver_gui.ui.controls.theme import colours, tr, translate
from approver_gui.ui.controls.widgets import (
    Icon,
    Label,
    ask_for_help,
    button,
    plain_tip,
    set_property,
)

_IMPORT_TOPIC = "approver#use-a-key-that-you-already-have"


class DecisionBar(EdgeFrame):
    """The fixed footer with the time left and the Approve and Reject buttons.

    If there is no key, it offers to use an existing one, and for a registration a new one.
    """

    def __init__(self) -> None:
        super().__init__("footer")
        self._is_compact = self._is_open = False
        self.reject = button(tr("Reject..."))
        self.approve = button("", role="primary")
        self.other_key = button(tr("Use a key I already have..."), role="primary")
        self._key_help = button(
            tr("How to import a key"), lambda: ask_for_help(self, _IMPORT_TOPIC), role="link"
        )
        self.make_key = button(tr("Generate key..."), role="primary")
        self._why_no_key = Label(role="muted", wrap=True)
        self.countdown = TokenCountdown()
        self.deadline = Label(role="small", wrap=True, focus=True)
        self._no_limit = Label(tr("No time limit yet."), role="strong")
        clock = Icon("clock", lambda: colours().muted, 18)
        lines = vbox(None, self._no_limit, self.deadline, spacing=0)
        self._open_time = widget_of(hbox(clock, lines, grows=1))
        self._open_time.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        answers = (self.reject, self.approve, self.other_key, self.make_key)
        buttons = widget_of(FlowLayout(*answers, apart=len(answers)))
        time = vbox(None, self.countdown, self._open_time, spacing=0)
        line = hbox(time, buttons, spacing=GAP, grows=0)
        line.setAlignment(buttons, Qt.AlignmentFlag.AlignVCenter)
        self._no_key = widget_of(hbox(self._why_no_key, self._key_help, grows=0))
        self._why_not = Label(role="wrong", wrap=True)
        self._why_not.hide()
        vbox(self, self._no_key, self._why_not, line, margin=(24, 8, 24, 8))
        set_tab_order((self._key_help, self.countdown.time_label, self.deadline, *answers))
        self.show_keys(MissingKey.ANY_KEY)
        self.show_verdict(Verdict.GOOD)

    def show_time(self, issued: datetime | None, until: datetime | None, now: datetime) -> None:
        """Show the countdown of a token issued at ``issued``, or a request's expiry."""
        self.countdown.show_age(issued, now)
        self._open_time.setVisible(until is not None)
        if until:
            text = tr("Open for review until {time}.")
            if now >= until:
                text = tr("The review period ended at {time}.")
                if self._is_open:
                    announce(self, text.format(time=local_time(until)))
            self._is_open = now < until
            self.set_compact(self._is_compact)
            self.deadline.show_text(text.format(time=local_time(until)))

    def set_compact(self, is_compact: bool) -> None:
        self._is_compact = is_compact
        self._no_limit.setVisible(self._is_open and not is_compact)

    def show_keys(self, lack: MissingKey | None) -> None:
        self.approve.setVisible(lack is None)
        self.other_key.setVisible(lack is not None)
        set_property(self.other_key, "role", "primary" if lack is MissingKey.KNOWN_KEY else "")
        self.make_key.setVisible(lack is MissingKey.ANY_KEY)
        message = translate(lack.value) if lack else ""
        self._why_no_key.show_text(message)
        self._no_key.setVisible(lack is not None)
        for leading in (self.other_key, self.make_key):
            leading.setAccessibleDescription(message)

    def show_verdict(self, verdict: Verdict, *, is_request: bool = False) -> None:
        self.approve.setText(approve_label(verdict, is_request=is_request))
        set_property(self.approve, "role", approving_role(verdict))

    def show_obstacle(self, reason: str, only_approving: str = "") -> None:
        """Disable both decisions if there is a ``reason``. The other text is also displayed."""
        self._why_not.show_or_hide(only_approving)
        for decision, why in ((self.reject, reason), (self.approve, only_approving or reason)):
            decision.setEnabled(not why)
            decision.setToolTip(plain_tip(why))
            decision.setAccessibleDescription(why)


def approve_label(found: Verdict, *, is_request: bool = False) -> str:
    if is_request:
        return {
            Verdict.GOOD: tr("Accept..."),
            Verdict.DOUBT: tr("Accept with warning..."),
            Verdict.STOP: tr("Accept anyway..."),
        }[found]
    return {
        Verdict.GOOD: tr("Approve..."),
        Verdict.DOUBT: tr("Approve with warning..."),
        Verdict.STOP: tr("Approve anyway..."),
    }[found]


def approving_role(found: Verdict) -> str:
    """Return the style of the Approve button for a verdict.

    The style is ``primary`` only if all checks passed.
    """
    return "primary" if found is Verdict.GOOD else found.value


@dataclass(frozen=True, slots=True)
class TickedWarnings:
    """The warnings that the approver accepted by ticking their check boxes."""

    findings: tuple[Finding, ...] = ()
    text: str = ""  # recorded in the journal as the acknowledgement

    @property
    def summary(self) -> str:
        rows = tr("You ticked every flagged row.")
        if not finding_about(self.findings, QUESTION):
            return rows
        text = tr("You confirmed that the earlier file was not paid.")
        return f"{text} {rows}" if self.findings[1:] else text

    def covers(self, opened: TokenOpened) -> bool:
        """Return whether there are warnings, all of them are ticked, and there is no stop."""
        warnings = with_verdict(opened.findings, Verdict.DOUBT)
        return opened.verdict is Verdict.DOUBT and all(map(self.includes, warnings))

    def includes(self, warning: Finding) -> bool:
        """Return whether a warning is ticked, even if its message has changed since."""
        subjects = {finding.subject for finding in self.findings} - {""}
        return warning in self.findings or warning.subject in subjects


def format_signed_data(token: Token) -> str:
    """Format the data that a signature covers, as hex or text. The result is not escaped."""
    match token:
        case ServiceToken():
            return _with_records(token, records(token))
        case RegistrationToken():
            title = tr("Entry {number}")
            return "\n\n".join(
                f"{title.format(number=read.number)}\n{_with_records(entry, read.records)}"
                for read, entry in zip(read_entries(token), token.entries, strict=True)
            )
        case LoginToken():
            return tr("A login token contains only digests. Nothing else is signed.")
        case PolicyToken() | ReviewRequest():
            return token.body.decode("ascii", "replace")


def _with_records(
    part: ServiceToken | RegistrationEntry, token_records: Sequence[Record]
) -> str:
    """Format approval data as hex, with each record's decoded fields above its bytes."""
    data = part.approval_data
    parts = []
    if not digest_matches(part):
        parts.append(tr("These bytes are in the file, but a signature would not cover them."))
    template = tr(
        "HSM {hsm}: service code {code}, key {key}, requester {requester}, issued {issued}"
    )
    for at, record in enumerate(token_records):
        heading = template.format(
            hsm=record.hsm_number,
            code=record.service_code,
            key=f"0x{record.key_handle:x}",
            requester=record.requester,
            issued=local_time(record.issued_at) if record.issued_at else record.issued_s,
        )
        chunk = data[at * RECORD_BYTES : (at + 1) * RECORD_BYTES]
        parts.append(f"{heading}\n{grouped_hex(chunk)}")
    rest = data[len(token_records) * RECORD_BYTES :]
    return "\n\n".join([*parts, *([grouped_hex(rest)] if rest else [])])
