# SPDX-License-Identifier: Apache-2.0
"""Tests that --json always prints one object, and that errors map to exit codes."""

import pytest

from approver_gui import errors
from approver_gui.cli.command_line import COMMANDS
from approver_gui.cli.exit_codes import exit_code
from approver_gui.text import say
from tests.cli.codes import BUG
from tests.cli.console import SAMPLE

EXECUTE = (
    "execute --connect embedded:missing.cluster --as user1 --role crypto-user --sign a.pdf"
    " --key k --out a.sig --out-token t.json --watch ."
)
FAILING = {
    "inspect missing.json": "inspect",
    "reject missing.json --reason forged --key k --as user1": "reject",
    "merge a.json b.json --roster c.json --out d.json": "merge",
    "tally a.json b.json --roster c.json": "tally",
    EXECUTE: "execute",
    "request create --oops": "request",
    "request status missing.json --watch .": "request",
    "receipt verify missing.json --roster c.json": "receipt-verify",
    "roster policy show": "policy",
    "roster policy change --need 3": "policy",
    "roster policy adopt missing.json": "policy",
    "code show missing": "code",
    "code read missing --out .": "code",
    "issued missing --issuer missing.pem": "issued",
    "address missing.pem --network bitcoin": "address",
    "report 0123": "report",
    "logs missing.log": "logs",
    "keys list --oops": "keys",
    "backup create --out missing": "backup",
    "backup verify missing": "backup",
    "backup restore missing": "backup",
    "journal show --oops": "journal",
    "journal pending --oops": "journal",
    "profile list --oops": "profile",
    "profile show 0x220e": "profile",
    "profile learn 0x220e missing": "baseline",
    "hsm check --oops": "hsm-check",
    "cluster verify missing": "cluster-verify",
    "cluster authority list --oops": "authorities",
    "cluster setup --plan missing.toml": "setup",
}
OF_CLUSTERS = {
    "cluster status --state missing.cluster": "cluster",
    "cluster log --state missing.cluster": "cluster-log",
}
"""A failing command line and the output format name for each command with --json."""
LINUX = pytest.mark.linux_only("it has the terminal of an embedded cluster")


def test_every_command_with_a_json_option_has_a_failure_test():
    tried = " ".join((*FAILING, *OF_CLUSTERS))
    with_json = [command.name for command in COMMANDS if "--json" in command.options]
    assert [name for name in with_json if name not in tried] == []
    assert len(with_json) == len(FAILING) + len(OF_CLUSTERS)


@pytest.mark.parametrize(
    ("line", "name"),
    [*FAILING.items(), *(pytest.param(*case, marks=LINUX) for case in OF_CLUSTERS.items())],
)
def test_failure_prints_one_json_error_object(console, line, name):
    ended = console.run(*line.split(), "--json")
    assert ended.code
    assert set(ended.json["error"]) == {"title", "detail", "hint"}
    assert all(ended.json["error"].values())
    assert ended.json["format"] == f"approver-gui/{name}/1"
    assert ended.err


def test_unexpected_error_shows_location_but_not_exception_message(console):
    def broken():
        try:
            {}["a sec" + "ret"]
        except KeyError as error:
            raise ValueError("an" + "other secret") from error

    console.clock = broken
    ended = console.run("inspect", SAMPLE, "--json")
    assert ended.code == BUG
    assert "Internal error" in ended.json["error"]["title"]
    assert all(text in ended.err for text in ("ValueError, after KeyError", "in broken"))
    assert not any(secret in ended.out + ended.err for secret in ("a secret", "another secret"))


# --- Exit codes ---

EXPECTED = {
    1: "ApproverError",
    2: "NotInstalledError UsageError",
    3: "RefusedError OtherClusterError UnknownHsmsError ChangedKeyError KeyLossError",
    4: "NewPasswordError KeyStoreError WrongPassphraseError BadSignatureError",
    5: "TokenFileError OtherFileError FileAccessError CertificateError JournalError",
    7: "HsmUnreachableError HsmRefusedError HsmSessionLostError UnexpectedAnswerError",
    8: "HsmOutcomeUnknownError",
}


def test_every_error_class_has_expected_exit_code():
    kinds = {name: code for code, names in EXPECTED.items() for name in names.split()}
    actual = {
        name: exit_code(kind(say("A"), say("B."), say("C.")))
        for name, kind in vars(errors).items()
        if isinstance(kind, type) and issubclass(kind, errors.ApproverError)
    }
    assert actual == kinds
