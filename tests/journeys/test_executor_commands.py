# SPDX-License-Identifier: Apache-2.0
"""The coordinator's commands through a real executor process, locally and through sshd."""

import json
import os
import shlex
import shutil
import socket
import subprocess
from contextlib import closing

import pytest
from cryptography import x509

from approver_gui.coins.secp256k1 import public_key_of
from approver_gui.flows.cluster.roster_file import read_roster
from approver_gui.hsm.executor_protocol import FORMAT
from approver_gui.journal import JournalEvent
from approver_gui.keys.algorithms import KeyKind
from approver_gui.keys.team.roster import dump
from approver_gui.signing.checks import Verdict
from approver_gui.verify import verify_receipt
from tests.cli.codes import CLUSTER, DONE, REFUSED, USAGE
from tests.cli.console import piped
from tests.cli.request_steps import save_replies
from tests.coins import wallet
from tests.features.executor.harness import LABEL, OWNER, ExecutorHost, secrets_of
from tests.flows.approving.payment_attempts import SALARIES, as_csv
from tests.hsm.ssh_server import SshServer, why_no_ssh
from tests.journeys.executor_client import (
    PAYMENT,
    ExecutorClient,
    execution_count,
    initialised_host,
    refused_checks,
)

pytestmark = pytest.mark.long


@pytest.fixture
def coordinator(tmp_path):
    with initialised_host(tmp_path) as host:
        yield ExecutorClient(host)


def test_reviewed_request_is_signed_without_a_password_and_both_sides_have_a_receipt(
    coordinator,
):
    host, review = coordinator.executor_host, coordinator.folder / "review"
    created = coordinator.run(
        *("request", "create", *coordinator.login, "--sign", coordinator.payload),
        *("--key", LABEL, "--out", review, "--roster", host.roster),
    )
    assert created.code == DONE, created.err
    (request,) = review.glob("*.request.json")
    save_replies(request, "user1", "user2")
    ended = coordinator.execute("--request", request)
    assert ended.code == DONE, ended.err
    receipts = [
        *coordinator.out.parent.glob("*.receipt.json"),
        *host.folder.path.glob("*.rec*"),
    ]
    verdicts = [
        verify_receipt(path.read_bytes(), read_roster(host.roster), need=2, payload=PAYMENT)
        for path in receipts
    ]
    assert [result.verdict for result in verdicts] == [Verdict.GOOD] * 2
    (done,) = host.journal.find(JournalEvent.EXECUTION_DONE)
    assert (done.text("coordinator"), done.text("file")) == ("local", "payment.json")
    assert refused_checks(host) == []
    assert "embedded" in (coordinator.folder / "home/data/clusters.json").read_text()


def test_batch_signs_every_file(coordinator):
    files = coordinator.folder / "files"
    files.mkdir()
    for name, size in (("small", 10), ("sent as digest", 100_000), ("omitted", 17 * 2**20)):
        (files / name).write_bytes(b"x" * size)
    ended = coordinator.execute("--sign", files, "--key", LABEL, is_batch=True)
    assert (ended.code, execution_count(coordinator.executor_host)) == (DONE, 3), ended.err


def test_root_certificate_is_signed_by_the_cluster_key(coordinator):
    order, draft = coordinator.folder / "root.toml", coordinator.folder / "root.der"
    order.write_text(
        f'kind = "root"\npublic_key = "{coordinator.public_key().name}"\n'
        'subject = "CN=Example Root CA,O=Example,C=GB"\ndays = 7300\n'
    )
    assert coordinator.run("prepare", order, "--out", draft).code == DONE
    ended = coordinator.execute("--sign", draft, "--key", LABEL, "--form", "pem")
    assert ended.code == DONE, ended.err
    root = x509.load_pem_x509_certificate(coordinator.out.read_bytes())
    root.verify_directly_issued_by(root)


def test_transaction_with_three_inputs_gets_three_signatures(tmp_path):
    with initialised_host(tmp_path, KeyKind.K256) as host:
        coordinator = ExecutorClient(host)
        point = public_key_of(coordinator.public_key().read_bytes())
        coordinator.payload.write_bytes(wallet.bitcoin_payment(point, 3))
        ended = coordinator.execute(
            "--sign-transaction", coordinator.payload, "--network", "bitcoin", "--key", LABEL
        )
        assert (ended.code, execution_count(host)) == (DONE, 3), ended.err
        assert coordinator.out.stat().st_size > 0


def test_rejection_binds_another_coordinator_until_its_author_approves(coordinator):
    host = coordinator.executor_host
    rejected = coordinator.sign(by=(), rejected_by=["user3"])
    assert (rejected.code, refused_checks(host)) == (CLUSTER, ["E4"])
    assert "rejected by user3. (E4)" in rejected.out
    other = ExecutorClient(host, "other")
    assert other.sign().code == CLUSTER
    assert coordinator.sign("--override-reason", "urgent").code == CLUSTER
    assert (refused_checks(host), execution_count(host)) == (["E4"] * 3, 0)
    assert coordinator.sign(by=("user1", "user3")).code == DONE
    assert other.sign().code == DONE


def test_rejection_reaches_the_executor_despite_override_reason(coordinator):
    ended = coordinator.sign("--override-reason", "urgent", by=(), rejected_by=["user3"])
    assert (ended.code, refused_checks(coordinator.executor_host)) == (CLUSTER, ["E4"])
    assert "--override-reason is ignored" in ended.err


def test_repeated_payment_file_needs_a_reason_through_an_executor(coordinator):
    coordinator.payload.write_bytes(as_csv(SALARIES, ""))
    assert coordinator.sign().code == DONE
    refused = coordinator.sign("--different")
    assert (refused.code, "is identical to the earlier file" in refused.err) == (REFUSED, True)
    assert coordinator.sign("--override-reason", "The bank refused it").code == DONE
    assert execution_count(coordinator.executor_host) == 2


def test_damaged_rejection_blocks_until_removed(coordinator):
    drive = coordinator.drive = coordinator.folder / "drive"
    drive.mkdir()
    (damaged := drive / "token.user3.rejected.json").write_bytes(b"{")
    ended = coordinator.run(
        *("execute", *coordinator.login, "--sign", coordinator.payload, "--key", LABEL),
        *("--out-token", drive / "token.json", "--watch", drive, "--wait", 60),
        *("--out", coordinator.folder / "signed", "--roster", coordinator.executor_host.roster),
        meanwhile=lambda: coordinator.answer(("user1", "user2"), ()),
        when_blocked=lambda: damaged.unlink(missing_ok=True),
    )
    assert (ended.code, damaged.exists()) == (DONE, False)


def test_report_on_the_host_refers_to_the_coordinator_and_the_journal(coordinator):
    assert coordinator.sign().code == DONE
    (done,) = coordinator.executor_host.journal.find(JournalEvent.EXECUTION_DONE)
    ceremony = done.text("ceremony")
    ended = coordinator.run("--home", coordinator.executor_host.home, "report", ceremony)
    assert ended.code == USAGE
    assert f"journal show --filter {ceremony}" in ended.err


def test_rejection_ends_when_its_author_has_left_both_rosters(coordinator):
    host = coordinator.executor_host
    assert coordinator.sign(by=(), rejected_by=["user3"]).code == CLUSTER
    host.roster.write_bytes(dump(read_roster(host.roster).with_key("crypto-user/user3", None)))
    assert (coordinator.sign().code, refused_checks(host)) == (CLUSTER, ["E4", "E4"])
    updated = host.run("update", "--roster", host.roster)
    assert updated.code == DONE, updated.err
    assert coordinator.sign().code == DONE


def test_broken_journal_on_the_host_is_not_blamed_on_the_coordinator(coordinator):
    path = coordinator.executor_host.journal.path
    path.write_bytes(path.read_bytes().replace(b"owner", b"other", 1))
    ended = coordinator.sign()
    assert (ended.code, "On the executor's host" in ended.err) == (CLUSTER, True)
    assert "Journal tab" not in ended.err


def test_unsupported_operations_are_refused_before_a_token_is_requested(coordinator):
    host, large = coordinator.executor_host, coordinator.folder / "large"
    large.write_bytes(bytes(17 * 2**20))
    review = ("request", "create", *coordinator.login, "--out", coordinator.folder / "review")
    review += ("--roster", host.roster)
    results = [
        coordinator.execute("--sign", large, "--key", LABEL, "--hash", "sha384"),
        coordinator.run(*review, "--sign", large, "--key", LABEL, "--hash", "sha384"),
        coordinator.run(*review, "--unshare", "user3", "--key", LABEL),
        coordinator.sign("--as", "user1"),
        coordinator.sign("--role", "admin"),
    ]
    assert [(ended.code, "(E1)" in ended.err) for ended in results[:4]] == [(CLUSTER, True)] * 4
    assert results[4].code != DONE
    assert host.journal.find(JournalEvent.TOKEN_ASKED) == ()


def test_role_is_still_required_for_a_direct_connection(coordinator):
    coordinator.connect = coordinator.executor_host.connect
    ended = coordinator.sign()
    assert (ended.code, "required: --role" in ended.err) == (USAGE, True)


def test_owners_password_is_in_no_other_file(coordinator):
    assert coordinator.sign().code == DONE
    host = coordinator.executor_host
    password = host.folder.password().reveal()
    files = (path for path in host.base.rglob("*") if path.is_file())
    assert [path for path in files if password in path.read_bytes()] == [
        host.folder.path / "password"
    ]


def test_key_is_shared_on_the_host_and_is_refused_until_the_new_user_is_locked(coordinator):
    host, direct = (
        coordinator.executor_host,
        ExecutorClient(coordinator.executor_host, "direct"),
    )
    host.add_user("user4")
    direct.drive = direct.folder / "drive"
    direct.drive.mkdir()
    with piped(host.folder.password().reveal()) as descriptor:
        shared = direct.run(
            *("execute", "--connect", host.connect, "--as", OWNER, "--role", "crypto-user"),
            *("--share", "user4", "--key", LABEL, "--password-fd", descriptor, "--wait", 60),
            *("--out-token", direct.drive / "token.json", "--watch", direct.drive),
            *("--roster", host.roster),
            meanwhile=lambda: direct.answer(("user1", "user2"), ()),
        )
    assert shared.code == DONE, shared.err
    refused = coordinator.sign()
    assert (refused.code, "user4. (E2)" in refused.err) == (CLUSTER, True)
    assert host.run("update", "--lock", "user4", secrets=secrets_of("user4")).code == DONE
    assert coordinator.sign().code == DONE


# --- Through sshd ---


@pytest.fixture
def remote(tmp_path, monkeypatch):
    """A coordinator whose ``ssh`` reaches an sshd with the line that ``init`` printed."""
    if why := why_no_ssh():
        pytest.skip(why)
    (tmp_path / "ssh").mkdir()
    server = SshServer(tmp_path / "ssh")
    keys = server.folder / "user_key.pub"
    with (server.folder / "sshd_config").open("a") as config:
        config.write("Subsystem sftp internal-sftp\n")
    with closing(ExecutorHost(tmp_path / 'it\'s a "host" $HOME')) as host:
        ended = host.init("--ssh-key", keys)
        assert ended.code == DONE, ended.err
        keys.write_text(ended.out)
        _ssh, *options, destination = server.prefix()
        wrapper = server.folder / "ssh"
        real = shlex.join((shutil.which("ssh"), *options))
        wrapper.write_text(f'#!/bin/sh\nexec {real} "$@"\n')
        wrapper.chmod(0o755)
        monkeypatch.setenv("PATH", f"{server.folder}:{os.environ['PATH']}")
        coordinator = ExecutorClient(host, connect=f"executor:{destination}")
        coordinator.destination, coordinator.keys = destination, keys
        yield coordinator


def ssh(*argv, typed=""):
    command = ["ssh", "-o", "BatchMode=yes", *argv]
    return subprocess.run(
        command, input=typed, capture_output=True, text=True, check=False, timeout=120
    )


def test_file_is_signed_through_sshd_under_the_coordinators_name(remote):
    ended = remote.sign()
    assert ended.code == DONE, ended.err
    (done,) = remote.executor_host.journal.find(JournalEvent.EXECUTION_DONE)
    assert done.text("coordinator") == "carol"
    remote.keys.write_text("")
    removed = remote.sign()
    assert (removed.code, "The server refused the login" in removed.err) == (CLUSTER, True)


def test_sshd_gives_no_command_shell_terminal_sftp_or_forwarding(remote, tmp_path):
    marker, host = tmp_path / "marker", remote.destination
    command = ssh(host, f"touch {marker}")
    sftp = ssh("-s", host, "sftp")
    shell = ssh("-T", host, typed=f"touch {marker}\n")
    for ended in (command, sftp, shell):
        assert ended.returncode == REFUSED
        assert json.loads(ended.stdout.splitlines()[-1])["error"]["code"] == "E1"
    assert FORMAT not in command.stdout + sftp.stdout
    assert refused_checks(remote.executor_host) == ["E1"] * 3
    assert "PTY allocation request failed" in ssh("-tt", host, typed=f"touch {marker}\n").stderr
    assert not marker.exists()
    with socket.create_server(("127.0.0.1", 0)) as listener:
        target = f"127.0.0.1:{listener.getsockname()[1]}"
        forwarded = ssh("-W", target, host)
        reverse = ssh("-T", "-o", "ExitOnForwardFailure=yes", "-R", f"0:{target}", host)
    assert forwarded.returncode == 255
    assert "administratively prohibited" in forwarded.stderr
    assert "remote port forwarding failed" in reverse.stderr
