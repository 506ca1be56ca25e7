# SPDX-License-Identifier: Apache-2.0
"""The ``authorized_keys`` line that restricts a coordinator's SSH key to ``executor serve``.

Source: sshd(8), "AUTHORIZED_KEYS FILE FORMAT"; RFC 4253, section 6.6.
"""

import base64
import os
import re
import shlex
import sys
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from approver_gui.errors import ApproverError, RefusedError
from approver_gui.flows.user_files import read_file
from approver_gui.parsing.file_types import EXPOSED_KEY_ADVICE
from approver_gui.parsing.text import decode_text
from approver_gui.settings import AppFolders
from approver_gui.text import say

_MAX_KEY_BYTES = 16 * 1024
_MAX_FILE_BYTES = 1024 * 1024
_SERVE = re.compile(rb"(?m)^[^#\n]*\bexecutor serve --coordinator[ =](\w+)")
_FIELD_COUNTS = {
    "ssh-ed25519": 2,
    "ssh-rsa": 3,
    **{f"ecdsa-sha2-nistp{bits}": 3 for bits in (256, 384, 521)},
    "sk-ssh-ed25519@openssh.com": 3,
    "sk-ecdsa-sha2-nistp256@openssh.com": 4,
}
"""The number of length-prefixed fields in a public key of each type."""


def read_ssh_key(path: Path) -> str:
    """Return the OpenSSH public key in a file, with its comment if that is plain ASCII.

    Raises RefusedError for any other content. The error never quotes the file.
    """
    text = ""
    with suppress(ValueError, KeyError):
        text = decode_text(read_file(path, _MAX_KEY_BYTES)).strip("\ufeff \t\n")
        kind, encoded, *words = text.split()
        blob = rest = base64.b64decode(encoded, validate=True)
        fields = []
        while len(rest) >= (end := 4 + int.from_bytes(rest[:4])):
            fields.append(rest[4:end])
            rest = rest[end:]
        is_whole = (
            not rest and len(fields) == _FIELD_COUNTS[kind] and fields[0] == kind.encode()
        )
        if is_whole and "\n" not in text and _FIELD_COUNTS.keys().isdisjoint(words):
            comment = words if all(w.isascii() and w.isprintable() for w in words) else []
            return " ".join((kind, base64.b64encode(blob).decode(), *comment))
    detail = say(
        "{path} must contain exactly one OpenSSH public key, on one line and without options."
    )
    hint = say("Use the .pub file that ssh-keygen created on the coordinator's computer.")
    if "PRIVATE KEY" in text or text.startswith("PuTTY-User-Key-File"):
        detail = say("{path} contains a private key. Specify the public key (.pub) instead.")
        hint = EXPOSED_KEY_ADVICE.format(otherwise=hint)
    raise RefusedError(say("Cannot use this SSH key"), detail.format(path=str(path)), hint)


def admitted_coordinators(home: str) -> frozenset[str]:
    """Return the coordinators in an account's ``authorized_keys``, if it can be read."""
    try:
        text = (
            read_file(Path(home, ".ssh", "authorized_keys"), _MAX_FILE_BYTES) if home else b""
        )
    except ApproverError:
        return frozenset()
    return frozenset(name.decode().lower() for name in _SERVE.findall(text))


def serve_command(
    places: AppFolders, coordinator: str, environ: Mapping[str, str]
) -> list[str]:
    """Return the command that serves these folders, whatever sshd's environment contains."""
    variables = []
    program = [str(Path(sys.argv[0]).absolute())]
    search_path = "" if sys.flags.ignore_environment else environ.get("PYTHONPATH", "")
    is_installed = Path(program[0]).name == "approver-gui" and os.access(program[0], os.X_OK)
    if search_path or not is_installed:
        program = [sys.executable, "-P", "-m", "approver_gui"]
        own_path = f"PYTHONPATH={Path(__file__).parents[3]}"  # It may not be installed.
        others = (str(Path(folder).absolute()) for folder in search_path.split(":") if folder)
        variables.append(":".join((own_path, *others)))  # they may contain dependencies
    if places == AppFolders.under(places.data.parent):
        program += ["--home", str(places.data.parent)]
    else:  # --home cannot name the default folders, which have different parents
        names = ("config", "data", "state")
        variables += [f"XDG_{n.upper()}_HOME={getattr(places, n).parent}" for n in names]
    start = ["/usr/bin/env", *variables] if variables else []
    return [*start, *program, "executor", "serve", "--coordinator", coordinator]


def authorized_line(command: list[str], key: str, encoding: str) -> str:
    """Return the line for a key. Raises RefusedError if a path cannot be written in it."""
    quoted = shlex.join(command).replace('"', r"\"")  # the only escape that sshd removes
    # env would read a program whose path contains "=" as another variable
    is_ambiguous = command[0] == "/usr/bin/env" and "=" in sys.executable
    is_exact = quoted.encode(encoding, "replace") == os.fsencode(quoted)
    if is_ambiguous or not is_exact or not quoted.isprintable():
        raise RefusedError(
            say("Cannot write the SSH command"),
            say("A path in {command} has characters that sshd would not receive.").format(
                command=quoted
            ),
            say("Use folders whose names have only letters, digits and spaces."),
        )
    return f'restrict,command="{quoted}" {key}'
