# SPDX-License-Identifier: Apache-2.0
"""Tests that archiving an executor's journal keeps the rejections and the latest policy."""

import hashlib
from contextlib import closing

import pytest

from approver_gui.journal import JournalEvent
from tests.features.executor.served import (
    OTHER_PAYLOAD,
    QUORUM,
    ServedExecutor,
    damage_and_archive,
    deliver_rejections,
)

pytestmark = [pytest.mark.linux_only("the executor requires Linux"), pytest.mark.long]


@pytest.fixture
def host(tmp_path):
    with closing(ServedExecutor(tmp_path)) as host:
        yield host


@pytest.mark.parametrize(
    "damaged", [JournalEvent.SESSION_OPENED, JournalEvent.REJECTION_ADDED, None]
)
def test_rejection_still_applies_and_can_be_ended(host, damaged):
    deliver_rejections(host.connect(), "user3")
    if damaged is None:
        host.close()
        host.journal.path.unlink()
    result = damage_and_archive(host, damaged or JournalEvent.SESSION_OPENED)
    assert (result.active_count, len(result.warnings)) == (
        1,
        damaged != JournalEvent.SESSION_OPENED,
    )
    entry = host.last(JournalEvent.JOURNAL_ARCHIVED)
    digest = hashlib.sha256(result.archive.read_bytes()).hexdigest() if damaged else ""
    assert (entry.text("reason"), entry.text("sha256")) == ("Disk fault", digest)
    session = host.connect()
    session.refusal("E4", session.propose().approved())
    session.sign(session.propose(OTHER_PAYLOAD).approved())
    session.sign(session.propose().approved(*QUORUM, "user3"))


@pytest.mark.parametrize(
    ("damaged", "active"), [(JournalEvent.SESSION_OPENED, 0), (JournalEvent.FILES_ADDED, 1)]
)
def test_rejection_stays_ended_only_if_the_approval_is_intact(host, damaged, active):
    session = host.connect()
    deliver_rejections(session, "user3")
    session.sign(session.propose().approved(*QUORUM, "user3"))
    assert [damage_and_archive(host, damaged).active_count for _ in range(2)] == [active] * 2


def test_rejection_without_entry_and_file_content_is_reported(host):
    deliver_rejections(host.connect(), "user3")
    (path,) = host.journal.path.parent.glob("operations/*.rejected.json")
    path.write_text("damaged")
    (warning,) = damage_and_archive(host, JournalEvent.REJECTION_ADDED).warnings
    assert "cannot be recovered" in str(warning)


@pytest.mark.parametrize("damaged", [JournalEvent.SESSION_OPENED, JournalEvent.RULES_SEEN])
def test_older_policy_is_still_refused(host, damaged):
    older = host.roster
    host.change_policy(needed=3)
    host.connect().propose()
    damage_and_archive(host, damaged)
    host.write_roster(older)
    assert "(P7)" in host.connect().refusal("E2", "token", host.key())
