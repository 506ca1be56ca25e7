# SPDX-License-Identifier: Apache-2.0
"""A cloudhsm-cli stub with unusual terminal behaviour and injectable faults.

``python hostile_tool.py --log FILE [--look LOOK] [--fault FAULT --at WORDS] [--bell FIFO]
interactive``

It logs each command received (``got``) or executed (``did``) and each reply to a prompt
(``told``) to FILE before continuing, so a test can prove how often something was sent.
It opens the FIFO when it hangs. It imports nothing from Approver GUI.
"""

import argparse
import base64
import json
import os
import shlex
import signal
import sys
import termios
import tty
from pathlib import Path

PROMPT = "aws-cloudhsm > "
SIGNATURE = bytes(range(256))
TOKEN = b'{"version": "2.0", "tokens": []}\n'
LOOKS = {
    "plain": set(),
    "redraw": {"own-echo", "redraw"},
    "cursor-query": {"own-echo", "cursor-query"},
    "echo-secrets-colour": {"own-echo", "echo-secrets", "colour", "colour-echo"},
    "echo-secrets-redraw": {"own-echo", "echo-secrets", "redraw", "colour"},
    "line-ends-late": {"line-ends", "hides-late"},
    "line-ends-own-echo": {"own-echo", "line-ends"},
    "never-hides": {"never-hides"},
    "never-hides-line-ends": {"never-hides", "line-ends"},
    "everything": {"own-echo", "redraw", "colour", "warnings"},
}
CUTS = {
    "cut-in-a-text": ('"user', ""),
    "cut-in-a-row": ('"user', "\n"),
    "cut-behind-a-row": (",", "\n"),
    "cut-after-a-brace": ("{", "\n"),
}
"""The text after which a response is cut, and what follows before the prompt."""


class Tool:
    def __init__(self, given):
        self._log = given.log
        self._looks = LOOKS[given.look]
        self._fault = given.fault
        self._at = given.at
        self._bell = given.bell

    # --- Terminal ---

    def show(self, text):
        """Print text in the selected style. Lines in ``text`` must end with a line feed."""
        if "colour" in self._looks:
            text = f"\x1b[1;32m{text}\x1b[0m"
        if "own-echo" in self._looks:
            text = text.replace("\n", "\r\n")
        self.put(text)

    def put(self, text):
        sys.stdout.buffer.write(text.encode())
        sys.stdout.buffer.flush()

    def line(self, prompt, *, hidden=False):
        """Show a prompt and return the line that is typed at it."""
        if "line-ends" in self._looks and prompt != PROMPT:
            prompt += "\n"
        if "own-echo" in self._looks:
            return self._raw_line(prompt, hidden=hidden)
        old = termios.tcgetattr(0)
        if "hides-late" in self._looks:
            self.show(prompt)
        if hidden and "never-hides" not in self._looks:
            new = termios.tcgetattr(0)
            new[3] &= ~termios.ECHO
            termios.tcsetattr(0, termios.TCSAFLUSH, new)
        if "hides-late" not in self._looks:
            self.show(prompt)
        typed = sys.stdin.buffer.readline()
        if hidden:
            termios.tcsetattr(0, termios.TCSADRAIN, old)
            self.show("\n")
        if not typed:
            sys.exit(0)
        return typed.decode().rstrip("\n")

    def _raw_line(self, prompt, *, hidden):
        """Read a line one keystroke at a time, and echo it as a line editor does."""
        shows = not hidden or "echo-secrets" in self._looks
        if "cursor-query" in self._looks:
            self.put("\x1b[6n")
            report = b""
            while not report.endswith(b"R"):
                report += self.key()
            self.note("told", report.decode().replace("\x1b", "ESC"))
        self.show(prompt)
        typed = b""
        while (key := self.key()) != b"\r":
            typed += key
            if not shows:
                continue
            shown = typed.decode("utf-8", "replace")
            if "redraw" in self._looks:
                self.put(f"\r\x1b[K{prompt}{shown}")
            elif "colour-echo" in self._looks:
                self.put(f"\x1b[3{len(typed) % 8}m{key.decode()}\x1b[0m")
            else:
                self.put(key.decode())
        self.put("\r\n")
        return typed.decode()

    def key(self):
        key = os.read(0, 1)
        if not key:
            sys.exit(0)
        return key

    # --- Commands ---

    def note(self, what, message):
        with self._log.open("a") as log:
            log.write(f"{what} {message}\n")

    def fall_silent(self):
        if self._bell:
            self._bell.write_text("")  # blocks until the test reads the FIFO
        signal.pause()

    def run(self):
        self.note("pid", str(os.getpid()))
        self._strike_at_start()
        if "own-echo" in self._looks:
            tty.setraw(0)
        if "warnings" in self._looks:
            self.show("Warning: the connection to one HSM is slow {not JSON}\n")
        while True:
            line = self.line(PROMPT)
            self.note("got", line)
            if line == "quit":
                if self._at == "quit":
                    self.fall_silent()
                return
            self.obey(line)

    def obey(self, line):
        args = shlex.split(line)
        fault = self._fault if self._fault and line.startswith(self._at) else None
        data = self._data(args, fault)
        self.note("did", line)
        if fault == "die-after":
            os._exit(1)
        if fault == "silent":
            self.fall_silent()
        if fault == "grandchild":
            self._leave_a_grandchild()
        if "warnings" in self._looks:
            self.show("Warning: {this} is no answer\n")
        if fault in ("refuses", "session-lost", "session-over"):
            self._answer(1, data, fault)
        elif fault == "no-answer":
            self.show("error: unrecognized subcommand 'x'\n\nUsage: <COMMAND>\n\nTry 'help'.\n")
        elif fault == "only-words":
            self.show("It may well be so.\n")
        else:
            self._answer(0, data, fault)
        if "warnings" in self._looks:
            self.show("Warning: that was an answer\n")

    def _answer(self, code, data, fault):
        text = json.dumps({"error_code": code, "data": data}, indent=2)
        if fault == "half-answer":
            self.show(text[: len(text) // 2])
            self.fall_silent()
        if fault in CUTS:
            last, end = CUTS[fault]
            self.show(text[: text.index(last) + len(last)] + end)
            return
        self.show(text + "\n")
        if fault == "die-after-answer":
            os._exit(1)
        if fault == "no-prompt":
            self.fall_silent()

    def _data(self, message, fault):
        self._ask(message, fault)
        odd = {
            "odd-data": {"something": "else"},
            "refuses": "Quorum Failed",
            "session-lost": "The connection to the cluster was lost",
            "session-over": "Session expired",
        }
        return odd.get(fault) or self._good_data(message, fault)

    def _ask(self, message, fault):
        if message[0] == "login" or message[1] in ("create", "activate", "change-mfa"):
            if fault == "die-at-password":
                self.show("Enter password:")
                os._exit(1)
            self._password("Enter password:")
            if fault == "same-question":
                self._password("Enter password:")
            if message[0] != "login":
                self._password("Confirm password:")
        if "mfa-token-sign" in message and fault != "no-mfa":
            Path(_after("--token", message)).write_bytes(TOKEN)
            path = self.line("Enter signed token file path (press enter if same as --token):")
            self.note("told", path)
            self.note("read", Path(path).read_text())

    def _good_data(self, message, fault):
        match message[:2]:
            case ["login", _] | ["user", "create" | "delete"]:
                return {
                    "username": _after("--username", message),
                    "role": _after("--role", message),
                }
            case ["quorum", _]:
                path = Path(_after("--token", message))
                if fault != "no-file":
                    path.write_bytes(TOKEN)
                return {"path": str(path)}
            case ["crypto", "sign"]:
                path = Path(_after("--data-path", message))
                self.note("read", path.read_text())
                if fault == "locks-the-folder":
                    (path.parent / f"{path.name}.folder").mkdir()
                self.note("mode", oct(path.stat().st_mode & 0o777))
                signature = base64.b64encode(SIGNATURE).decode()
                return {"key-reference": "0x000000000000220d", "signature": signature}
            case _:
                return {"users": [_user("user1"), _user("aws-cloudhsm > {" + "x" * 300)]}

    def _password(self, question):
        typed = self.line(question, hidden=True)
        self.note("told", f"{len(typed)} characters")

    # --- Faults ---

    def _strike_at_start(self):
        if self._fault == "die-at-start":
            self.show("Error: no cluster is \x1b[31mconfigured\x1b[0m\n")
            os._exit(1)
        if self._fault == "silent-at-start":
            self.fall_silent()
        if self._fault == "garbage-at-start":
            self.show('{"error_code": 0, "data": nonsense}\n')

    def _leave_a_grandchild(self):
        """Fork a process that ignores SIGHUP, then hang."""
        if os.fork() == 0:
            signal.signal(signal.SIGHUP, signal.SIG_IGN)
            self.note("child", str(os.getpid()))
            self.fall_silent()
        signal.pause()


def _after(option, args):
    return args[args.index(option) + 1]


def _user(name):
    return {"username": name, "role": "crypto-user", "locked": "false", "mfa": [], "quorum": []}


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--log", type=Path, required=True)
    parser.add_argument("--look", choices=LOOKS, default="plain")
    parser.add_argument("--fault")
    parser.add_argument("--at", default="")
    parser.add_argument("--bell", type=Path)
    parser.add_argument("mode", choices=["interactive"])
    parser.add_argument("--cluster-id")
    Tool(parser.parse_args()).run()


if __name__ == "__main__":
    main()
