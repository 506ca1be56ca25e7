# SPDX-License-Identifier: Apache-2.0
"""Read passphrases and recovery codes from the terminal or a file descriptor.

Terminal input is not echoed. Secrets are never taken from arguments or the environment, because
other processes can read both.
"""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from approver_gui.cli.terminal import (
    OutputClosedError,
    Terminal,
    is_discarded,
    naming_idle,
    read_secret,
    refuse_terminal,
)
from approver_gui.errors import FileAccessError, UsageError
from approver_gui.keys.passphrase import (
    invisible_character_problem,
    require_usable,
    strength,
)
from approver_gui.signing.messages import Secret
from approver_gui.text import safe_text, say


def ask_secret(terminal: Terminal, what: str, descriptor: int | None) -> Secret:
    """Prompt for an existing secret, or read it as one line from a file descriptor."""
    if descriptor is None:
        typed = terminal.ask_hidden(f"{what}: ")
        if invisible_character_problem(typed):  # An existing secret may really have them.
            terminal.warn(
                say("A paste or an arrow key added invisible control characters to your entry.")
            )
        return Secret(typed)
    refuse_terminal(descriptor)
    with naming_idle(terminal, descriptor):
        return read_secret(descriptor)


def ask_file_passphrase(
    terminal: Terminal, path: Path, descriptor: int | None, *, is_encrypted: bool
) -> Secret | None:
    if not is_encrypted and descriptor is None:
        return None
    return ask_secret(terminal, f"Passphrase for the file {safe_text(path.name)}", descriptor)


def show_recovery_code(terminal: Terminal, code: Secret, files: str, heading: str = "") -> None:
    """Print a backup's recovery code below a heading, and flush the output.

    Raises:
        FileAccessError: The output is closed or cannot be written.
    """
    with printing_recovery_code(terminal):
        if is_discarded(terminal.out):
            raise OutputClosedError
        if heading:
            terminal.show(heading)
        terminal.show(
            "The recovery code is shown only this once:\n\n"
            f"  {code.reveal().decode('ascii')}\n\nWrite it down on paper and store it"
            f" separately from the {files}. To restore the\nbackup, you need both this"
            " recovery code and the key's current passphrase."
        )


@contextmanager
def printing_recovery_code(terminal: Terminal) -> Iterator[None]:
    """Flush what the block prints. Raises FileAccessError if that cannot be read anywhere."""
    not_printed = FileAccessError(
        say("Cannot print the recovery code"),
        say("The output is closed or cannot be written, so no backup was created."),
        say("Run the command again in a terminal, or redirect its output elsewhere."),
    )
    if getattr(terminal.out, "name", None) == os.devnull:  # replaces a closed standard output
        raise not_printed
    try:
        yield
        terminal.flush()
    except (FileAccessError, OutputClosedError) as error:
        terminal.abandon()
        raise not_printed from error


def ask_new_secret(
    terminal: Terminal,
    what: str,
    descriptor: int | None,
    require: Callable[[Secret], None] = require_usable,
) -> Secret:
    """Read a new secret and check it with ``require``.

    At a terminal, the user must type the secret twice.
    """
    secret = ask_secret(terminal, what, descriptor)
    require(secret)
    if descriptor is not None:
        return secret
    guess = strength(secret.reveal().decode("utf-8", "replace"))
    terminal.remark(f"Strength: {guess.level.value} (about {guess.bits} bits). {guess.advice}")
    if ask_secret(terminal, f"{what}, again", None) != secret:
        raise UsageError(
            say("The two entries do not match"),
            say("The second entry differs from the first."),
            say("Run the command again and type the same text both times."),
        )
    return secret
