# SPDX-License-Identifier: Apache-2.0
"""Tests that ``hsm check --probe`` finds each other reading, cleans up and reveals nothing."""

import io
import json
import os
import re
import shlex
import shutil
import signal
from base64 import b64decode
from contextlib import closing
from datetime import timedelta
from itertools import count

import pytest

from approver_gui.cli.command_line import parse_arguments
from approver_gui.cli.coordinator.hsm_command import HsmCheckOptions
from approver_gui.cli.signals import SignalHandler
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import (
    FileAccessError,
    HsmRefusedError,
    HsmSessionLostError,
    RefusedError,
)
from approver_gui.features.probe.cli.probe_command import ProbeCommand, requested_probe
from approver_gui.features.probe.users import unfinished_probes
from approver_gui.flows.cluster.cluster_connection import Embedded, parse, tool
from approver_gui.hsm import requests
from approver_gui.hsm.answers import KeyPage
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.refusals import refusal
from approver_gui.hsm.tool_host import TimeLimits
from approver_gui.hsm.types import Role, Service
from approver_gui.keys.simulated_keys import ClusterKeys
from approver_gui.settings import AppFolders
from approver_gui.text import say
from tests.cli.codes import CLUSTER, DONE, USAGE
from tests.cli.console import everything_below, start
from tests.cli.probe_runs import ADMIN_PASSWORD, INITIAL_CONTENTS, run_probe
from tests.hsm.approvers import key_of
from tests.hsm.embedded.in_file import FIRST, FileCluster
from tests.hsm.embedded.memory import SERIALS, START, MemoryCluster
from tests.hsm.harness import activated, as_user, password
from tests.hsm.ssh_server import SshServer, why_no_ssh
from tests.keys.stand_ins import FAST_ARGON2

IN_PROCESS = (
    *("public-key-owner-only", "one-key-token", "refusal-uses-token", "no-secp256k1-digest"),
    *("other-token-layout", "other-service-codes", "password-ends-session"),
    *("password-drops-key", "same-password-refused", "mfa-needs-change-quorum"),
    *("other-wording", "destroyable-ignored"),
)
PROBED = {*IN_PROCESS, "slow", "needs-terminal", "other-quoting"}


class KilledError(BaseException):
    """The process died. Every later request raises this too."""


class Site:
    """An in-memory cluster, and a computer that probes it. ``before`` sees each request."""

    def __init__(self, folder, serials=SERIALS, *, is_activated=True):
        self.cluster = MemoryCluster(ClusterKeys(FAST_ARGON2), serials)
        if is_activated:
            activated(self.cluster)
        self.folder, self.places = folder, AppFolders.under(folder / "home")
        self.before, self.sent, self.now = lambda _request: None, [], START
        self.output, self.logged_out_answers = io.StringIO(), {}

    def probe(self, way="local:", serial=SERIALS[0], secret=ADMIN_PASSWORD, stops=None):
        self.sent, numbers = [], count()
        self.out = self.folder / f"result-{len(list(self.folder.iterdir()))}.json"
        argv = ["hsm", "check", "--probe", "--connect", way, "--out", str(self.out)]
        terminal = Terminal(self.output, self.output, lambda _: serial, lambda _: secret)
        how = parse(way), self.places, lambda: self.now, TimeLimits(), self._session
        new_key = lambda: key_of(f"user{next(numbers)}")  # noqa: E731
        options = requested_probe(parse_arguments(argv).options(HsmCheckOptions))
        command = ProbeCommand(terminal, options, *how, new_key)
        return command.run(stops or SignalHandler())

    def _session(self):
        hsm = self.cluster.session()
        ask = hsm.ask

        def watched(request):
            self.sent.append(request)
            self.before(request)
            try:
                return ask(request)
            except HsmRefusedError:
                if type(request) in self.logged_out_answers:
                    return self.logged_out_answers[type(request)]
                raise

        hsm.ask = watched
        return hsm

    def kill_at(self, number):
        """Run the probe, and kill it before it sends the request with this index."""

        def kill(_request):
            if len(self.sent) > number:
                raise KilledError

        self.before = kill
        with pytest.raises(KilledError):
            self.probe()
        self.before = lambda _request: None

    def kill_in_use(self):
        self.probe()
        kinds = [type(request) for request in self.sent]
        self.kill_at(kinds.index(requests.Sign))

    @property
    def result(self):
        return json.loads(self.out.read_text())

    @property
    def content(self):
        state = self.cluster.state
        return {account.username for account in state.accounts.values()}, len(state.keys)

    @property
    def credentials(self):
        return list(self.places.state.glob("probe/*.json"))


@pytest.fixture
def site(tmp_path):
    return Site(tmp_path)


def having(verdict, result):
    return {name for name, value in result["assumptions"].items() if value == verdict}


# --- Verdicts ---


def test_every_probed_assumption_holds_without_faults(site):
    assert site.probe() == DONE
    result = site.result
    assert having("assumed", result) == PROBED
    assert not having("other", result)
    assert set(result["assumptions"]) - set(FaultKind) == {"add-cluster-once"}
    assert len({token["service"] for token in result["tokens"]}) >= 4
    assert (site.content, site.credentials) == (INITIAL_CONTENTS, [])
    assert "Step 9 of 9" in site.output.getvalue()
    assert "about 3.00 EUR per hour" in site.output.getvalue()
    forbidden = requests.ListTimeouts | requests.SetQuorumValue
    assert not any(isinstance(request, forbidden) for request in site.sent)
    changed = {getattr(request, "username", "") for request in site.sent if request.changes}
    assert "admin" not in changed


@pytest.mark.long
@pytest.mark.parametrize("wording", [(), ("other-wording",)])
@pytest.mark.parametrize("switch", IN_PROCESS)
def test_only_the_injected_faults_are_reported_as_other(site, switch, wording):
    for name in {switch, *wording}:
        site.cluster.set_fault(Fault(FaultKind(name)))
    assert site.probe() == DONE, site.output.getvalue()
    assert having("other", site.result) == {switch, *wording}
    undecodable = {"other-service-codes"} if switch == "other-token-layout" else set()
    assert having("unknown", site.result) & PROBED == undecodable
    assert (site.content, site.credentials) == (INITIAL_CONTENTS, [])


def test_key_list_that_takes_over_a_minute_is_reported_as_slow(site):
    def delay(request):
        site.now += timedelta(seconds=61 * isinstance(request, requests.ListKeys))

    site.before = delay
    assert site.probe() == DONE
    assert having("other", site.result) == {"slow"}


def lose(site, kind, detail="Lost."):
    """Break the connection at every request of a type."""

    def before(request):
        if isinstance(request, kind):
            raise HsmSessionLostError(say("Lost"), say("{x}").format(x=detail), say("Retry."))

    site.before = before


def test_broken_connection_leaves_assumptions_unknown_and_later_steps_run(site):
    lose(site, requests.Sign)
    assert site.probe() == CLUSTER
    unknown = {"one-key-token", "refusal-uses-token", "no-secp256k1-digest"}
    assert having("assumed", site.result) == PROBED - unknown
    assert not having("other", site.result)
    assert site.content == INITIAL_CONTENTS


# --- Preconditions ---


def assert_refused(site, match, error=RefusedError, **how):
    before = site.content
    with pytest.raises(error, match=match):
        site.probe(**how)
    assert not any(request.changes for request in site.sent)
    assert (site.content, site.out.exists()) == (before, False)


@pytest.mark.parametrize(
    ("change", "message"),
    [
        (requests.CreateUser("alice", Role.CRYPTO_USER, password("a")), "such as alice"),
        (requests.CreateUser("admin2", Role.ADMIN, password("a")), "such as admin2"),
        (requests.CreateUser("admin", Role.CRYPTO_USER, password("a")), "such as admin"),
        (requests.CreateUser("probe_0123abcd_1", Role.CRYPTO_USER, password("a")), "probe_"),
        (requests.SetQuorumValue(Service.QUORUM, 2), "value of quorum is 2"),
    ],
)
def test_cluster_in_use_is_refused(site, change, message):
    as_user(site.cluster, "admin", Role.ADMIN).ask(change)
    assert_refused(site, message)


def test_unactivated_cluster_is_refused(tmp_path):
    assert_refused(Site(tmp_path, is_activated=False), "not activated")


def test_cluster_with_one_hsm_is_refused(tmp_path):
    assert_refused(Site(tmp_path, SERIALS[:1]), "fewer than two")


def test_wrong_serial_number_or_password_changes_nothing(site):
    assert_refused(site, "not confirmed", serial="")
    assert_refused(site, "refused", HsmRefusedError, secret="not the password")
    assert sum(isinstance(request, requests.LogIn) for request in site.sent) == 1
    assert not site.credentials


def test_second_probe_is_refused_while_one_is_running(site):
    with unfinished_probes(site.places.state / "probe"):
        assert_refused(site, "Another probe")


@pytest.mark.parametrize(
    "options",
    [
        "--probe --connect local:",
        "--probe --out x",
        "--probe --connect local: --out x --tool y",
        "--probe --connect local: --out x --json",
        "--connect local: --tool y",
        "--password-fd 0",
    ],
)
def test_options_of_probe_and_plain_check_cannot_be_mixed(console, options):
    assert console.run("hsm", "check", *options.split()).code == USAGE


# --- Clean-up ---


@pytest.mark.long
@pytest.mark.parametrize("part", range(4))
def test_next_run_cleans_up_after_a_kill_following_any_change(site, part):
    site.probe()
    passing = requests.LogOut | requests.GenerateToken
    lasting = [r.changes and not isinstance(r, passing) for r in site.sent]
    moments = [lasting.index(True), *(at + 1 for at, it in enumerate(lasting) if it)]
    for number in moments[part::4]:
        site.kill_at(number)
        assert site.credentials[0].stat().st_mode & 0o077 == 0
        assert site.probe() == DONE, number
        assert (site.content, site.credentials) == (INITIAL_CONTENTS, []), number
        assert not any(isinstance(request, requests.CreateUser) for request in site.sent)


@pytest.mark.long
def test_clean_up_resumes_after_a_kill_at_each_of_its_requests(site):
    site.kill_in_use()
    state, (path,) = site.cluster.state, site.credentials
    saved = path.read_bytes()
    site.probe()
    assert any(isinstance(request, requests.SetKeyAttribute) for request in site.sent)
    for number in range(len(site.sent) - 1):  # the last request only logs out
        site.cluster.state = state
        path.write_bytes(saved)
        site.kill_at(number)
        assert site.probe() == DONE, number
        assert (site.content, site.credentials) == (INITIAL_CONTENTS, []), number


def logins(site, name):
    return sum(isinstance(it, requests.LogIn) and it.username == name for it in site.sent)


@pytest.mark.long
def test_clean_up_tries_a_wrong_admin_password_once(site):
    site.kill_in_use()
    for _ in range(3):
        assert (site.probe(secret="mistyped-password"), logins(site, "admin")) == (CLUSTER, 1)
    assert site.output.getvalue().count("Login failed") == 3
    assert (site.probe(), site.content) == (DONE, INITIAL_CONTENTS)


def test_password_that_is_refused_in_a_step_is_not_sent_by_later_steps(site):
    refused = []

    def refuse_after_signing(request):
        has_signed = any(isinstance(it, requests.Sign) for it in site.sent)
        if has_signed and isinstance(request, requests.LogIn):
            refused.append(request.username)
            raise refusal("Login failed: unknown user or incorrect password")

    site.before = refuse_after_signing
    assert site.probe() == CLUSTER
    assert len(refused) == len(set(refused)) > 1


@pytest.mark.long
@pytest.mark.parametrize(
    ("answers", "verdict"),
    [
        ({requests.ListTokens: ()}, "other"),
        ({requests.ListTokens: (), requests.ListKeys: KeyPage((), 0, None)}, "unknown"),
    ],
)
def test_session_is_judged_only_by_a_command_that_needs_a_login(site, answers, verdict):
    site.cluster.set_fault(Fault(FaultKind("password-ends-session")))
    site.logged_out_answers = answers
    site.probe()
    assert "password-ends-session" in having(verdict, site.result)


def test_signal_stops_the_steps_but_cleans_up_and_saves_the_result(site):
    stops = SignalHandler()

    def interrupt(request):
        if isinstance(request, requests.Sign):
            signal.raise_signal(signal.SIGTERM)

    site.before = interrupt
    with stops.installed():
        assert stops.code(site.probe(stops=stops)) == 128 + signal.SIGTERM
    assert site.result["interrupted"]
    assert not having("other", site.result)
    assert (site.content, site.credentials) == (INITIAL_CONTENTS, [])


def test_users_are_kept_and_listed_while_a_key_remains(site):
    lose(site, requests.DeleteKey)
    assert site.probe() == CLUSTER
    assert (len(site.content[0]), site.content[1], len(site.result["remaining"])) == (6, 2, 6)
    assert "These may remain: probe_" in site.output.getvalue()
    site.before = lambda _request: None
    assert (site.probe(), site.content) == (DONE, INITIAL_CONTENTS)


@pytest.mark.long
def test_clean_up_keeps_users_and_keys_that_the_probe_did_not_create(site):
    site.kill_in_use()
    user = requests.CreateUser("probe_1", Role.CRYPTO_USER, password("probe_1"))
    as_user(site.cluster, "admin", Role.ADMIN).ask(user)
    label = next(iter(site.cluster.state.keys.values())).label
    as_user(site.cluster, "probe_1").ask(requests.GenerateKeyPair(label, label, 2048))
    assert site.probe() == DONE
    assert site.content == ({"admin", "app_user", "probe_1"}, 2)


@pytest.mark.long
def test_clean_up_belongs_to_one_cluster(site, tmp_path):
    site.kill_in_use()
    assert_refused(site, "created through local:", way="ssh:copy")
    other = Site(tmp_path, (SERIALS[0], "HSM-0009"))  # same connection, one shared serial
    assert other.probe() == DONE
    assert "An earlier probe of local: was not cleaned up" in other.output.getvalue()
    assert having("assumed", other.result) == PROBED
    assert (site.probe(), site.content, site.credentials) == (DONE, INITIAL_CONTENTS, [])


@pytest.mark.long
def test_clean_up_resumes_after_all_hsms_were_replaced(site):
    site.kill_in_use()
    (path,) = site.credentials
    path.write_text(path.read_text().replace("HSM-", "OLD-"))
    assert (site.probe(), site.content, site.credentials) == (DONE, INITIAL_CONTENTS, [])


@pytest.mark.long
def test_damaged_credentials_are_reported(site):
    site.kill_in_use()
    site.credentials[0].write_text("[]")
    assert_refused(site, "damaged", FileAccessError)


# --- The result file ---


def test_result_replaces_names_with_numbered_placeholders(site):
    names = (
        *("10.0.3.17", "fe80::1c2:3", "2001:db8:0:0:0:0:0:1", "cluster-abc234defgh", "Mine7"),
        *("hsm-abcdefghijk", "ip-10-0-3-17", "gate.example.org", "bastion", "custodian"),
        *("/srv/secret/x.cfg", "'/srv/my folder/x'", "root@inner", SERIALS[1], "10.0.3.17"),
    )
    lose(site, requests.Sign, " ".join(names))
    site.probe("ssh:ssh://custodian@bastion:2222 cluster=Mine7")
    detail = site.result["errors"][0]["detail"]
    # Random base64 in a token can look like a path and take the first number.
    first = int(detail.partition("<path-")[2].partition(">")[0])
    assert detail == (
        "<address-1> <address-2> <address-3> <id-1> <id-2> <id-3> <host-1> <host-2> <host-3>"
        f" <host-4> <path-{first}> '<path-{first + 1}>' <host-5> <serial-1> <address-1>"
    )


def test_token_data_is_kept_unless_it_contains_a_serial_number(tmp_path):
    site = Site(tmp_path, ("admin", "other"))  # admin's tokens contain this serial number
    site.probe(serial="other")
    data = {token["service"]: token["approval_data"] for token in site.result["tokens"]}
    assert data["user-management"] == "<contains a serial number>"
    assert b"probe_" in b64decode(data["key-usage"])


# --- With the real driver ---


@pytest.fixture
def state(tmp_path):
    path = tmp_path / "my cluster.db"
    with closing(FileCluster(path)) as place:
        activated(place)
    return path


@pytest.mark.long
def test_driver_finds_faults_whatever_the_wording(console, state):
    # refusal-uses-token stays assumed only if the session survives the unknown refusal
    faults = {"other-wording", "other-quoting", "no-secp256k1-digest", "password-ends-session"}
    ended, text = run_probe(console, state, *faults, "unknown-command-exits")
    assert ended.code == DONE, ended.err
    assert having("other", json.loads(text)) == faults
    assert having("assumed", json.loads(text)) == PROBED - faults


@pytest.mark.long
def test_missing_password_prompt_is_reported_as_other(console, state):
    ended, text = run_probe(console, state, "needs-terminal", "other-wording")
    assert (ended.code, having("other", json.loads(text))) == (CLUSTER, {"needs-terminal"})


@pytest.mark.long
def test_wrong_password_is_not_mistaken_for_a_missing_prompt(console, state):
    ended, text = run_probe(console, state, "other-wording", secret="not the password")
    assert (ended.code, text) == (CLUSTER, "")


@pytest.mark.long
def test_next_run_cleans_up_after_sigkill(console, state):
    options = ("--connect", f"embedded:{state}", "--out", state.with_name("result.json"))
    argv = ("--home", console.home, "hsm", "check", "--probe", *options, "--serial", FIRST)
    with start(*argv, "--password-fd", 0, home=console.home) as process:
        process.stdin.write(f"{ADMIN_PASSWORD}\n".encode())
        process.stdin.flush()
        assert any(b"Generating" in line for line in process.stderr)
        process.kill()
    ended, text = run_probe(console, state)
    assert (ended.code, text) == (DONE, "")
    assert "only finishes the clean-up" in ended.err


@pytest.mark.long
def test_probe_through_ssh_reveals_nothing_and_keeps_the_home_folder(
    console, state, tmp_path, monkeypatch
):
    if why := why_no_ssh():
        pytest.skip(why)
    (folder := tmp_path / "ssh").mkdir()
    server = SshServer(folder)
    if why := server.why_no_terminal():
        pytest.skip(why)
    _ssh, *options, destination = server.prefix()
    programs = {"ssh": (shutil.which("ssh"), *options), "cli": tool(Embedded(state)).command}
    for name, command in programs.items():
        (folder / name).write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
        (folder / name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{folder}:{os.environ['PATH']}")
    ended, text = run_probe(console, state, way=f"ssh:{destination} tool={folder}/cli")
    assert ended.code == DONE, ended.err
    assert having("assumed", json.loads(text)) == PROBED
    assert "> crypto sign ecdsa" in text
    assert "<serial-2>" in text
    assert "attr.label=" in text  # not mistaken for a host name
    for secret in (
        ADMIN_PASSWORD,
        "PRIVATE KEY",
        "EMBEDDED-0",
        "127.0.0.1",
        "/tmp",
        tmp_path.name,
    ):
        assert secret not in text
    assert not re.search(r"\b[a-z2-9]{4}(-[a-z2-9]{4}){3}\b", text)  # a temporary password
    assert set(everything_below(console.home)) == {"state", "state/probe", "state/probe/lock"}
