# SPDX-License-Identifier: Apache-2.0
"""Tests for the gate's decision."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.gate.objections import (
    REMEDY,
    REPEATS,
    UNANSWERED,
    Kind,
    Objection,
    ObjectionError,
    Remedy,
    decide,
    messages_of,
    no_response_message,
    rejection_message,
    remedy_of,
    unreadable_message,
)
from approver_gui.text import Sentence
from approver_gui.tokens.rejection import Rejection, RejectionFile
from approver_gui.tokens.sheet import MAX_REASON_CHARACTERS

WAITING = (Kind.EXECUTOR_REJECTION, Kind.UNREAD_FILE)
SHOWN = (
    Kind.UNRELATED_FILE,
    Kind.UNRELATED_SILENT_FOLDER,
    Kind.ABSENT_DRIVE,
    Kind.APPROVED_STOP,
)


def an_objection(kind=Kind.REJECTION, text="No.", **fields) -> Objection:
    return Objection(kind, Sentence(text), **fields)


def is_cleared(*arguments) -> bool:
    try:
        decide(*arguments)
    except RefusedError:
        return False
    return True


def refusal(*arguments) -> RefusedError:
    with pytest.raises(RefusedError) as raised:
        decide(*arguments)
    return raised.value


def test_every_kind_has_a_remedy():
    assert set(REMEDY) == set(Kind)


@pytest.mark.parametrize("reason", ["", " \n", "why"])
@pytest.mark.parametrize("kind", Kind)
def test_window_and_command_get_the_same_answer(kind, reason):
    objections = [an_objection(kind)]
    expected = kind in SHOWN or (reason == "why" and kind not in WAITING)
    assert is_cleared(objections, reason, None) is expected
    assert is_cleared(objections, reason, objections) is expected


@pytest.mark.parametrize("kind", Kind)
def test_windows_reason_covers_only_what_it_showed(kind):
    shown = [an_objection(kind, id="first"), an_objection(Kind.OWNER_COUNTS, id="other")]
    assert not is_cleared([an_objection(kind, id="second")], "why", shown)
    assert not is_cleared([an_objection(kind)], "why", ())


def test_objection_is_identified_by_its_kind_and_id_or_else_its_message():
    assert an_objection(text="a", id="1") == an_objection(text="b", id="1")
    assert an_objection(text="a") != an_objection(text="b")
    assert an_objection(Kind.REJECTION) != an_objection(Kind.UNVERIFIED_REJECTION)


def test_new_warning_is_named():
    old, new = (an_objection(Kind.ABSENT_DRIVE, text) for text in ("Old.", "New."))
    error = refusal([old, new], "", [old])
    assert (str(error.title), str(error.detail)) == (
        "The final check has a new warning",
        "New.",
    )


def test_refusal_names_up_to_ten_objections_of_the_first_kind_that_blocks():
    objections = [an_objection(Kind.ABSENT_DRIVE), an_objection(Kind.MISSING_SHEET)]
    objections += (an_objection(Kind.SILENT_FOLDER, f"{number}.") for number in range(11))
    error = refusal(objections, "", None)
    assert (error.kind, error.remedy) == (Kind.SILENT_FOLDER, Remedy.REASON)
    assert str(error) == (
        "A folder is not responding: 0. 1. 2. 3. 4. 5. 6. 7. 8. 9. Reconnect it. Otherwise,"
        " give a reason with --override-reason."
    )


@pytest.mark.parametrize(
    ("kind", "hint"),
    [
        (Kind.REJECTION, "Ask. Otherwise, give a reason for continuing anyway."),
        (Kind.EXECUTOR_REJECTION, "Ask."),
    ],
)
def test_refusal_offers_a_reason_only_if_one_would_help(kind, hint):
    objections = [an_objection(kind, title=Sentence("Title"), advice=Sentence("Ask."))]
    assert str(refusal(objections, "", objections)) == f"Title: No. {hint}"
    assert str(ObjectionError(objections).hint) == hint


def test_refusal_does_not_advise_overriding_a_file_that_was_paid():
    error = refusal([an_objection(Kind.SIGNED_FILE)], "", None)
    assert "will be paid. If so, do not replace it. Otherwise, give a reason" in str(error.hint)


def test_waiting_comes_before_a_reason():
    assert sorted(Kind, key=lambda kind: -REMEDY[kind]) == [*Kind]


def test_reason_is_recorded_on_one_line_and_only_if_it_was_needed():
    assert decide([an_objection()], " I\n asked ", None).facts() == {
        "override_reason": "I asked"
    }
    assert len(decide([an_objection()], "x" * 9999, None).reason) == MAX_REASON_CHARACTERS
    assert decide([an_objection(Kind.ABSENT_DRIVE)], "why", None).facts() == {}


def test_clearance_lists_the_rejections_and_what_was_not_checked():
    objections = [an_objection(kind, kind.name) for kind in Kind if kind not in WAITING]
    clearance = decide(objections * 2, "why", None)
    assert clearance.overridden == ("REJECTION", "UNVERIFIED_REJECTION")
    assert clearance.facts()["findings"] == (
        *("POSSIBLE_REJECTION", "UNRELATED_FILE", "UNVERIFIED_REJECTION"),
        *("SILENT_FOLDER", "UNRELATED_SILENT_FOLDER"),
    )


def test_renewal_decides_for_the_present_objections():
    first, second = an_objection(id="1"), an_objection(id="2")
    confirmed = decide([first], "why", [first])
    assert (confirmed.renew([first]).reason, confirmed.renew([]).reason) == ("why", "")
    with pytest.raises(RefusedError):
        confirmed.renew([first, second])
    assert decide([], "why", None).renew([second]).overridden == ("2",)
    with pytest.raises(RefusedError):
        decide([], "", None).renew([first])


def test_window_gets_the_strictest_remedy_and_each_message_once():
    objections = [an_objection(Kind.ABSENT_DRIVE, "Absent.")]
    objections += an_objection(id="1"), an_objection(id="2")
    assert (remedy_of([]), remedy_of(objections)) == (Remedy.NONE, Remedy.REASON)
    assert [*map(str, messages_of(objections))] == ["No.", "Absent."]


@pytest.mark.parametrize("kind", Kind)
def test_answer_different_payments_passes_only_matching_payments_also_when_renewed(kind):
    objections = [an_objection(kind)]
    expected = kind in SHOWN or kind is Kind.SIGNED_PAYMENTS
    answer = decide((), "", None, is_different=True)
    try:
        renewed = answer.renew(objections)
    except RefusedError:
        assert not expected
    else:
        assert expected
        assert renewed.renew(objections).is_different is True


@pytest.mark.parametrize("kind", Kind)
def test_refusal_is_complete_and_offers_different_only_for_matching_payments(kind):
    objections = (an_objection(kind),)
    error = refusal(objections, "", () if kind in SHOWN else None)
    assert all(isinstance(it, Sentence) for it in (error.title, error.detail, error.hint))
    assert "None" not in str(error)
    assert ("add --different" in str(error)) is (kind is Kind.SIGNED_PAYMENTS)
    assert kind in SHOWN or error.objections == objections


def test_repeats_are_the_signed_payments_and_crls():
    payments = [kind for kind in Kind if an_objection(kind).is_about_payments]
    assert payments == [Kind.SIGNED_FILE, Kind.SIGNED_PAYMENTS]
    assert [*REPEATS] == [*payments, Kind.SIGNED_CRL]


def test_title_and_advice_do_not_identify_an_objection():
    assert an_objection(title=Sentence("A"), advice=Sentence("B")) == an_objection()


def test_messages_of_every_kind_are_ordered_like_the_kinds():
    objections = [an_objection(kind, kind.name) for kind in reversed(Kind)]
    assert [*map(str, messages_of(objections))] == [kind.name for kind in Kind]


def test_unanswered_clearance_covers_no_objection():
    assert UNANSWERED.renew(()).objections == ()
    for kind in Kind:
        with pytest.raises(RefusedError):
            UNANSWERED.renew([an_objection(kind)])
    assert (UNANSWERED.reason, UNANSWERED.is_different) == ("", False)


def test_messages_name_their_subject_because_they_also_identify_objections():
    rejection = Rejection(bytes(32), "ann", "Forged", datetime(2026, 1, 1, tzinfo=UTC))
    message = rejection_message(RejectionFile(rejection, b"", b""))
    assert str(message) == "ann rejected this operation: Forged"
    assert str(unreadable_message(Path("a.json"))).startswith("a.json may be a rejection")
    assert str(no_response_message(Path("usb"))).startswith("usb is not responding")
