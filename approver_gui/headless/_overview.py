# SPDX-License-Identifier: Apache-2.0
"""The overview of the commands in ``--help`` and the manual page, with the main job first."""

import re
from collections.abc import Mapping
from textwrap import fill

from approver_gui.headless.command_table import EXIT_CODES

_GROUPS = {
    "sign a token and use the approvals": ("keys", "inspect", "sign", "merge", "execute"),
    "review and exchange": ("request", "reject", "tally", "profile", "code"),
    "records and evidence": ("journal", "backup", "receipt", "report", "logs"),
    "certificates and transactions": ("prepare", "finish", "issued", "address"),
    "set up and test a cluster": ("cluster", "roster", "hsm", "executor", "rehearse"),
}
_LINUX_ONLY = (
    *("execute", "request", "logs", "prepare", "finish", "issued"),
    *("cluster", "roster", "hsm", "executor", "rehearse"),
)
_WINDOWS_SUMMARIES = {"report": "verify an export for an auditor (only with --verify)"}
_EXAMPLE = (
    "approver-gui keys import ann ann.key",
    "approver-gui sign token.json --key ann --as ann --role crypto-user --out ann.json",
    "approver-gui merge token.json ann.json ben.sig.bin ann.pub ben.pub --need 2"
    " --out approved.json",
)
_CONTINUATION = " \\"


def format_commands(summaries: Mapping[str, str], width: int, *, is_windows: bool) -> str:
    """List the commands in groups, with the README's example after the first group."""
    unavailable = _LINUX_ONLY if is_windows else ()
    if is_windows:
        summaries = {**summaries, **_WINDOWS_SUMMARIES}
    blocks = []
    for title, group in _GROUPS.items():
        if names := [name for name in group if name not in unavailable]:
            rows = [_row(f"  {name:<11}", summaries[name], width) for name in names]
            blocks.append("\n".join([f"{title}:", *rows]))
    blocks.insert(1, _example(width, is_windows=is_windows))
    if unavailable:
        listed = ", ".join(["--coordinator", "--connect", *unavailable])
        blocks.append(f"only on Linux:\n{_row('  ', listed, width)}")
    return "\n\n".join(blocks)


def format_exit_codes(width: int) -> str:
    title, _, table = EXIT_CODES.partition("\n")
    rows = [_row(codes, text, width) for codes, text in re.findall(r"(  .+?  )(.+)", table)]
    return "\n".join([title, *rows])


def _row(label: str, text: str, width: int) -> str:
    return fill(
        text,
        width,
        initial_indent=label,
        subsequent_indent=" " * len(label),
        break_on_hyphens=False,
    )


def _example(width: int, *, is_windows: bool) -> str:
    if is_windows:  # cmd and PowerShell continue a line with different characters
        return "\n  ".join(["example:", *_EXAMPLE])
    title = "example (without a desktop keyring, add --passphrase-only to the first line):"
    commands = [_wrap_command(command, width) for command in _EXAMPLE]
    return "\n".join([_row("", title, width), *commands])


def _wrap_command(command: str, width: int) -> str:
    """Wrap a command for a Unix shell, keeping each option with its value."""
    program, *arguments = re.findall(r"(?:--\S+ )?\S+", command)
    lines = [f"  {program}"]
    for argument in arguments:
        if len(f"{lines[-1]} {argument}{_CONTINUATION}") <= width:
            lines[-1] += f" {argument}"
        else:
            lines.append(f"      {argument}")
    return f"{_CONTINUATION}\n".join(lines)
