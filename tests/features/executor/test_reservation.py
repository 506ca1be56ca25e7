# SPDX-License-Identifier: Apache-2.0
"""Tests that the executor never releases a signature as if it had been recorded."""

from contextlib import ExitStack, closing, contextmanager

import pytest

from approver_gui.errors import FileAccessError, JournalError
from approver_gui.flows.receipts import receipt_file
from approver_gui.hsm import requests
from approver_gui.hsm.answers import Signature
from approver_gui.hsm.executor_protocol import UnrecordedSignature
from approver_gui.journal import JournalEvent
from tests.features.executor.served import APPROVERS, ServedExecutor
from tests.flows.cluster_harness import fail_after, fail_before, hsm_refusal, unknown_outcome

pytestmark = [pytest.mark.linux_only("the executor requires Linux"), pytest.mark.long]


@pytest.fixture
def host(tmp_path):
    with closing(ServedExecutor(tmp_path)) as host:
        yield host


@pytest.fixture
def session(host):
    return host.connect()


@contextmanager
def files_limited_to(size):
    """Like a full disk, this lets no file grow beyond a size."""
    resource = pytest.importorskip("resource")
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (size, limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)


def reserves(host):
    return sorted(path for path in host.folder.path.iterdir() if "reserve" in path.name)


def while_signing(host, action):
    """Call a function once, when the next signing request reaches the cluster."""

    def fault(hsm, request):
        host.faults.clear()
        action()
        return hsm.ask(request)

    host.faults[requests.Sign] = fault


def test_receipt_fits_into_the_space_that_was_reserved_before_signing(host, session):
    seen = []
    while_signing(host, lambda: seen.extend(path.stat() for path in reserves(host)))
    assert type(session.ask(session.propose().approved(*APPROVERS))) is Signature
    (reserve,), (receipt,) = seen, host.receipts()
    assert reserve.st_ino == receipt.stat().st_ino
    assert reserve.st_size > receipt.stat().st_size + 4096
    assert (reserves(host), receipt.stat().st_mode & 0o777) == ([], 0o600)


def test_nothing_is_signed_without_space_and_the_token_stays_usable(host, session):
    request, files = session.propose().approved(), set(host.folder.path.iterdir())
    with files_limited_to(32 * 1024):
        why = session.refusal("E2", request)
    assert why.startswith("The executor could not store a receipt, so it did not sign.")
    assert JournalEvent.EXECUTION_BEGUN not in host.event_names()
    assert {path.suffix for path in set(host.folder.path.iterdir()) - files} <= {".lock"}
    session.sign(request)


@pytest.mark.parametrize("fault", [fail_before(hsm_refusal()), fail_after(unknown_outcome())])
def test_space_is_freed_if_the_cluster_returns_no_signature(host, session, fault):
    host.faults[requests.Sign] = fault
    assert not isinstance(session.ask(session.propose().approved()), Signature)
    assert (reserves(host), host.receipts()) == ([], [])


def test_space_of_a_killed_session_is_freed_unless_it_holds_a_receipt(host, session):
    left = []
    while_signing(host, lambda: left.append(reserves(host)[0].read_bytes()))
    session.sign(session.propose().approved())
    (host.folder.path / "unused.reserve").write_bytes(left[0])
    written = host.folder.path / "written.reserve"
    written.write_bytes(host.receipts()[0].read_bytes() + left[0])
    session.sign(session.propose().approved())
    assert reserves(host) == [written]


def test_space_of_a_session_that_is_signing_is_kept(host, session):
    other = host.connect("dave")
    request = other.propose().approved()
    while_signing(host, lambda: other.sign(request))
    assert type(session.ask(session.propose().approved())) is Signature
    assert len(host.receipts()) == 2


def test_disk_that_fills_while_signing_gives_a_receipt_and_a_warning(host, session):
    proposal = session.propose()
    while host.journal.path.stat().st_size < 32 * 1024:  # more than a receipt
        session.ask("share")
    with ExitStack() as stack:
        size = host.journal.path.stat
        while_signing(host, lambda: stack.enter_context(files_limited_to(size().st_size)))
        answer = session.ask(proposal.approved())
    assert host.event_names()[-1] == JournalEvent.EXECUTION_BEGUN
    assert answer.signature == receipt_file.parse(host.receipts()[0].read_bytes()).signature
    token = proposal.sheet.sheet.token.hex()[:16]
    assert f"signed with token {token}, but could not record" in str(answer.warning)
    assert answer.warning.template.startswith("The executor signed with token {token}")
    assert [type(warning) for warning in session.warnings] == [JournalError]


def test_signature_is_recorded_and_has_a_warning_if_its_receipt_cannot_be_stored(host, session):
    proposal = session.propose()
    (host.folder.path / f"{proposal.sheet.sheet.token.hex()[:16]}.receipt.json").mkdir()
    assert isinstance(session.ask(proposal.approved()), UnrecordedSignature)
    assert (host.last(JournalEvent.EXECUTION_DONE).text("receipt"), reserves(host)) == ("", [])
    assert [type(warning) for warning in session.warnings] == [FileAccessError]
    session.refusal("E3", proposal.approved())
