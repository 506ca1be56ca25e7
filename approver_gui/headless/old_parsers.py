# SPDX-License-Identifier: Apache-2.0
"""Command-line helpers from earlier versions, kept so that their names still work."""

from argparse import ArgumentParser
from collections.abc import Callable
from functools import partial

from approver_gui.headless import command_line
from approver_gui.headless import command_table as table
from approver_gui.headless.command_line import AddParser, add_options, new_parser
from approver_gui.headless.terminal import read_secret
from approver_gui.keys.algorithms import Hash, Mechanism

SECRETS_HELP = table.SECRETS
COMMANDS = tuple(command.name for command in command_line.COMMANDS if " " not in command.name)
SIZES = (2048, 3072, 4096)
MOST_YEARS = 50
MOST_HSMS = 28
MOST_NEEDED = 1024
MECHANISMS = tuple(map(str, Mechanism))
HASHES = tuple(map(str, Hash))
FORMS = ("base64", "der", "raw")
VALUED_SERVICES = ("user", "quorum", "cluster")
HALVES = ("left", "right")
ROLES = ("crypto-user", "admin")
HSM_TYPES = ("hsm1.medium", "hsm2m.medium")
MODES = ("FIPS", "NON_FIPS")


def parsers() -> tuple[ArgumentParser, ArgumentParser]:
    return command_line.window_parser(), command_line.command_parser()


add_json = partial(add_options, text=table.JSON)
add_card = partial(add_options, text=table.SMART_CARD)
add_roots = partial(add_options, text=table.ROOTS)
add_command_timeout = partial(add_options, text=table.COMMAND_TIMEOUT)


def add_protection(parser: ArgumentParser, words: str = "the key's passphrase") -> None:
    add_descriptor(parser, "--passphrase-fd", words)
    add_options(parser, table.KEYRING_TOO)


def add_descriptor(parser: ArgumentParser, option: str, words: str) -> None:
    add_options(parser, f"{option} N  read {words} from descriptor N")


def add_name(parser: ArgumentParser, words: str) -> None:
    add_options(parser, f"name NAME  {words}")


def add_backup(deeds: AddParser, epilog: str, words: str) -> None:
    help_words = "write a backup that can be restored on any computer"
    backup = new_parser(deeds, "backup", help_words, f"{epilog}\n\n{SECRETS_HELP}")
    add_name(backup, words)
    add_options(backup, f"{table.NEW_FILE}\n{table.OPENS_KEY}")


def add_restore(deeds: AddParser, words: str) -> ArgumentParser:
    restore = new_parser(deeds, "restore", words, SECRETS_HELP)
    add_options(restore, table.RESTORED)
    return restore


def add_delete(deeds: AddParser, what: str, words: str) -> None:
    delete = new_parser(deeds, "delete", f"delete {what} permanently")
    add_name(delete, words)
    add_options(delete, table.CONFIRM)


def _adding(*names: str) -> Callable[..., None]:
    """Return a function that adds the named commands to a parser.

    Its only argument can be passed under any keyword, because earlier versions used several
    names for it.
    """

    def add(*place: AddParser, **named: AddParser) -> None:
        (add_parser,) = (*place, *named.values())
        for name in names:
            command_line.add_command(add_parser, name)

    return add


add_authority = _adding("cluster sign-csr", "cluster authority")
add_setup = _adding("cluster setup")
add_verify = _adding("cluster verify")
add_cluster = _adding("cluster")
add_hsm = _adding("hsm")
add_execute = _adding("execute")
add_logs = _adding("logs")
add_rehearse = _adding("rehearse")
add_report = _adding("report")
add_merge = _adding("merge")
add_tally = _adding("tally")
add_receipt = _adding("receipt")
add_roster = _adding("roster")


def read_line(descriptor: int) -> bytearray:
    """Read one line from a file descriptor and return it without the line ending.

    Nothing after the line is read. The result is mutable so that the caller can wipe it.
    """
    return bytearray(read_secret(descriptor).reveal())
