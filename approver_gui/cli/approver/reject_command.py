# SPDX-License-Identifier: Apache-2.0
"""The ``reject`` command, which signs a rejection using the same flow as the window."""

from dataclasses import dataclass
from pathlib import Path

from approver_gui.cli.approver.sign_command import (
    ask_key_secret,
    check_key_folder,
    create_folder,
)
from approver_gui.cli.command_line import CommandLine, names_folder
from approver_gui.cli.exit_codes import ExitCode
from approver_gui.cli.rows import show_rows
from approver_gui.cli.terminal import Terminal
from approver_gui.cli.token_output import (
    show_comparison_words,
    show_operation,
    show_question,
    show_token_start,
)
from approver_gui.errors import FileAccessError, RefusedError, UsageError
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.replies import unused_reply_path
from approver_gui.flows.user_files import require_writable
from approver_gui.keys.store import KeyStore
from approver_gui.signing.checks import is_hsm_name
from approver_gui.signing.token_file import LoginToken, RegistrationToken
from approver_gui.text import safe_text, say

FORMAT = "approver-gui/reject/1"


@dataclass(frozen=True, slots=True)
class _RejectOptions:
    file: Path
    reason: str
    key: str
    username: str
    role: str | None
    out: Path | None
    passphrase_fd: int | None
    json: bool


def run(
    terminal: Terminal, command_line: CommandLine, flow: ApproverFlow, store: KeyStore
) -> ExitCode:
    """Reject a token or request, and save the signed rejection for the coordinator."""
    options = command_line.options(_RejectOptions)
    opened = flow.open(options.file, options.key)
    _require_signable(opened, options.username)
    check_key_folder(terminal, store, opened, options.key)
    out = options.out
    if out and names_folder(out):
        create_folder(out)
        out = unused_reply_path(out / opened.path.name, options.username, "rejected")
    if out:
        require_writable(out)
    if not options.json:
        _show_subject(terminal, opened)
    if warning := flow.rejection_warning(opened):
        terminal.warn(warning)
    passphrase = ask_key_secret(terminal, store, options.key, options.passphrase_fd)
    try:
        signed = flow.record_rejection(
            opened,
            options.reason,
            options.key,
            username=options.username,
            passphrase=passphrase,
            out=out,
        )
    finally:
        passphrase.wipe()
    if signed and signed.problem:
        terminal.remark(str(signed.problem))
    if signed is None or signed.error:
        raise FileAccessError(
            say("Cannot save the signed rejection"),
            say("The rejection is recorded in your journal only. {why}").format(
                why=signed.error.detail if signed and signed.error else ""
            ),
            say(
                "Inform the coordinator, and run the command again with another --out. The"
                " window also saves the rejection when its folder is available."
            ),
        )
    if options.json:
        terminal.show_json(
            {
                "format": FORMAT,
                "file": str(opened.path),
                "digests": list(opened.related.all_digests),
                "username": options.username,
                "out": str(signed.path),
            }
        )
    else:
        terminal.show("Rejected. Return this file to the coordinator:")
        rows = {"As": options.username, "Key": options.key, "File": str(signed.path)}
        show_rows(terminal, [(label, safe_text(value)) for label, value in rows.items()])
    return ExitCode.DONE


def _require_signable(opened: TokenOpened, username: str) -> None:
    if not is_hsm_name(username):
        raise UsageError(
            say("Invalid HSM user name"),
            say("{user} cannot be the name of an HSM user.").format(user=username),
            say("Give your HSM user name with --as."),
        )
    if isinstance(opened.token, RegistrationToken | LoginToken):
        raise RefusedError(
            say("Cannot sign a rejection of this token"),
            say("Registration and login tokens have no signed rejection."),
            say("Do not sign the token, and inform the coordinator."),
        )


def _show_subject(terminal: Terminal, opened: TokenOpened) -> None:
    if opened.attached_sheet:
        show_operation(
            terminal, opened.attached_sheet, opened.question, findings=opened.findings
        )
    show_question(terminal, opened.token, opened.related)
    terminal.show()
    show_comparison_words(terminal, opened.comparison_digest)
    show_token_start(terminal, opened.token, opened.related)
    terminal.show()
    terminal.flush()
