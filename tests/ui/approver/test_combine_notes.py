# SPDX-License-Identifier: Apache-2.0
"""Tests for the tokens and signatures that Combine signatures sets aside and names."""

import os
from datetime import timedelta

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.merging.input_files import MAX_FILES, read_inputs
from tests.builders import NOW, a_service_token, an_approval
from tests.flows.receipts.receipt_builders import a_rejection
from tests.hsm.approvers import key_of
from tests.journeys.window_user import plain
from tests.tokens.bare_tokens import NEXT_TOKEN, raw_signature
from tests.ui.approver.combine_driver import CombineDriver


@pytest.fixture
def custodian(keyless_stage):
    custodian = CombineDriver(keyless_stage.open_window())
    keyless_stage.write_file(NEXT_TOKEN, "next.json")
    for path in keyless_stage.drive.iterdir():
        set_date(path, NOW)
    return custodian


def set_date(path, time):
    os.utime(path, (time.timestamp(), time.timestamp()))


def sign(custodian, user, token, name, time=NOW):
    set_date(custodian.stage.write_file(key_of(user).sign(token.digest), name), time)
    return name


def offered(custodian):
    links = custodian.page.other_tokens.links
    return {it.text().removeprefix("Switch to "): it for it in links if it.isVisible()}


def switch(custodian, name):
    custodian.stage.click(offered(custodian)[name])


def set_aside(custodian):
    return plain(custodian.page.set_aside.message_label.text())


@pytest.mark.long
@pytest.mark.parametrize("age_s", [0, 20], ids=["same second", "older"])
def test_other_valid_token_is_saved_after_one_click(custodian, age_s):
    users = ("ann", "ben")
    first = (sign(custodian, user, NEXT_TOKEN, f"next.{user}.sig") for user in users)
    custodian.add("next.json", *first, "ann.pub", "ben.pub")
    custodian.save()
    other = a_service_token(service="key-usage", issued_at=NOW - timedelta(seconds=age_s))
    custodian.stage.write_file(other, "other.json")
    custodian.add(
        "other.json", *(sign(custodian, it, other, f"other.{it}.sig") for it in users)
    )

    assert "already combined" in plain(custodian.page.other_tokens.message_label.text())
    switch(custodian, "other.json")

    assert not offered(custodian)
    custodian.out = custodian.stage.drive / "second.json"
    assert custodian.save() == [(user, key_of(user).sign(other.digest)) for user in users]


@pytest.mark.long
def test_each_of_three_tokens_can_be_reached(custodian):
    (custodian.stage.drive / "docs").mkdir()
    custodian.stage.write_file(a_service_token(requester="eve"), "docs/token.json")
    custodian.add("next.json", "token.json")
    custodian.add("docs/token.json")
    assert len(offered(custodian)) == 2

    switch(custodian, f"docs{os.sep}token.json")

    assert plain(custodian.page.subject.text()).endswith("eve")
    assert len(offered(custodian)) == 2


@pytest.mark.long
@pytest.mark.parametrize("advice", ["ben.pub", "ben.sig"])
def test_unverified_signature_does_not_follow_a_switch_by_itself(custodian, advice):
    files = ("next.json", "token.json", "ann.sig", "ann.pub", "ben.sig")
    custodian.add(*files)

    switch(custodian, "token.json")
    custodian.add(*files)

    assert plain(custodian.page.subject.text()).endswith("cus")
    assert not custodian.page.save.isEnabled()
    assert "ben.sig" in set_aside(custodian)
    custodian.add(advice)
    assert "ben.sig" not in set_aside(custodian)
    assert custodian.save() == [("ann", raw_signature("ann")), ("ben", raw_signature("ben"))]


@pytest.mark.long
@pytest.mark.parametrize("action", ["link", "add", "remove"])
def test_rejection_returns_with_its_token_but_unverified_signatures_do_not(custodian, action):
    custodian.stage.write_file(a_rejection(NEXT_TOKEN.digest).data, "no.json")
    custodian.add("next.json", "no.json", "token.json")
    switch(custodian, "token.json")
    assert "Wrong account" not in custodian.note
    assert "Wrong account" in set_aside(custodian)
    custodian.add("ann.sig", "ben.sig")

    if action == "remove":
        custodian.stage.click(custodian.row("token.json").remove)
    elif action == "link":
        switch(custodian, "next.json")
    else:
        custodian.add("next.json")

    assert "Wrong account" in custodian.note
    assert not custodian.page.save.isEnabled()


@pytest.mark.long
def test_leaving_a_saved_list_keeps_another_valid_token(custodian):
    custodian.add("next.json", "token.json", "ann.sig", "ben.sig", "ann.pub", "ben.pub")
    switch(custodian, "token.json")
    custodian.save()

    custodian.stage.click(custodian.page.back)
    custodian.stage.controller.at_combine()

    assert [*offered(custodian)] == ["next.json"]


@pytest.mark.long
def test_links_end_when_the_tokens_expire(custodian, qtbot):
    custodian.add("next.json", "token.json")
    assert offered(custodian)

    custodian.stage.clock.move(minutes=10)

    qtbot.waitUntil(custodian.page.other_tokens.isHidden)


@pytest.mark.long
def test_signature_with_a_slow_clock_is_named_until_its_key_is_added(custodian):
    sign(custodian, "ann", NEXT_TOKEN, "ann.sig", NOW - timedelta(minutes=3))
    custodian.add("token.json", "next.json", "ann.sig")
    custodian.add(sign(custodian, "ben", NEXT_TOKEN, "ben.sig"))
    assert "ann.sig" in set_aside(custodian)

    custodian.add("ann.pub")

    assert "ann.sig" not in set_aside(custodian)
    assert len(custodian.save()) == 2


@pytest.mark.long
def test_surplus_signature_of_the_saved_token_is_not_named(custodian):
    set_date(custodian.stage.drive / "cat.sig", NOW - timedelta(seconds=1))
    custodian.add("token.json", "ann.sig", "ben.sig", "cat.sig")
    custodian.save()

    custodian.add("next.json")

    assert set_aside(custodian) == "Files of earlier tokens set aside: 4."
    assert not offered(custodian)


@pytest.mark.long
@pytest.mark.parametrize("slow_hours", [0, 24])
def test_yesterdays_files_are_not_named(custodian, slow_hours):
    then = NOW - timedelta(hours=15)
    old = a_service_token(issued_at=then)
    custodian.stage.write_file(old, "old.json")
    custodian.stage.clock.move(hours=-slow_hours)

    custodian.add("old.json", sign(custodian, "cat", old, "cat.sig", then), "next.json")

    assert set_aside(custodian) == "Files of earlier tokens set aside: 2."
    assert not offered(custodian)


@pytest.mark.long
def test_rejection_in_a_subfolder_applies_only_to_its_own_token(custodian):
    stage = custodian.stage
    (stage.drive / "mail" / "inbox").mkdir(parents=True)
    stage.write_file(a_rejection(NEXT_TOKEN.digest).data, "mail/inbox/next.ann.rejected.json")
    stage.open_files(stage.drive)
    assert "Wrong account" in custodian.note

    switch(custodian, "token.json")

    assert "Wrong account" not in custodian.note


def test_reading_stops_once_there_are_too_many_unrelated_files(tmp_path):
    for number in range(MAX_FILES + 1):
        (tmp_path / f"{number}.jpg").write_bytes(b"\xff\xd8\xff\xe0")
    photos = sorted(tmp_path.glob("*.jpg"))

    assert len(read_inputs([*photos[1:], photos[1]])) == MAX_FILES
    with pytest.raises(RefusedError, match="at most 100"):
        read_inputs(photos)


def add_expired(custodian, *, minutes=12, **fields):
    """Add a token that expired before the current one, and Ann's and Ben's public keys."""
    fields = {"service": "key-usage", **fields}
    expired = a_service_token(issued_at=NOW - timedelta(minutes=minutes), **fields)
    set_date(custodian.stage.write_file(expired, "expired.json"), NOW)
    custodian.add("expired.json", "next.json", "ann.pub", "ben.pub")
    return expired


def signed_copy(token, *users):
    for user in users:
        token = token.with_approval(
            an_approval(user, signature=key_of(user).sign(token.digest))
        )
    return token


@pytest.mark.long
@pytest.mark.parametrize("is_bare", [True, False])
@pytest.mark.parametrize("signers", [["ben"], ["ann", "cat"]])
def test_late_reply_to_an_expired_token_is_named_while_it_is_needed(
    custodian, is_bare, signers
):
    expired = add_expired(custodian)
    signed_at = NOW - timedelta(minutes=3)  # A drive keeps this date.
    if is_bare:
        sign(custodian, "ben", expired, "late", signed_at)
    else:
        set_date(custodian.stage.write_file(signed_copy(expired, "ben"), "late"), signed_at)

    custodian.add("late")
    assert "a token that has expired: late. Ask" in set_aside(custodian)

    custodian.add(
        "cat.pub", *(sign(custodian, it, NEXT_TOKEN, f"{it}.next.sig") for it in signers)
    )
    assert "expired" not in set_aside(custodian)


@pytest.mark.long
@pytest.mark.parametrize(
    ("token_age", "reply_age", "is_named"), [(12, 0, True), (12, 5, False), (0, 0, False)]
)
def test_reply_that_is_added_with_the_expired_token_is_judged_by_its_date(
    custodian, token_age, reply_age, is_named
):
    expired = a_service_token(issued_at=NOW - timedelta(minutes=12), service="key-usage")
    set_date(
        custodian.stage.write_file(expired, "expired.json"), NOW - timedelta(minutes=token_age)
    )
    sign(custodian, "ben", expired, "ben.old.sig", NOW - timedelta(minutes=reply_age))

    custodian.add("expired.json", "next.json", "ben.pub", "ben.old.sig")

    assert ("ben.old.sig" in set_aside(custodian)) == is_named


@pytest.mark.long
@pytest.mark.parametrize("case", ["old token", "valid token", "other service", "combined"])
def test_signature_that_is_not_a_late_reply_is_not_named(custodian, case):
    fields = {
        "old token": {"minutes": 31},
        "valid token": {"minutes": 2},
        "other service": {"service": "user"},
    }
    expired = add_expired(custodian, **fields.get(case, {}))
    if case == "combined":
        set_date(
            custodian.stage.write_file(signed_copy(expired, "ann", "ben"), "all.json"), NOW
        )
        custodian.add("all.json")

    custodian.add(sign(custodian, "ben", expired, "ben.old.sig"))

    count = 3 if case == "combined" else 2
    assert set_aside(custodian) == f"Files of earlier tokens set aside: {count}."
