# SPDX-License-Identifier: Apache-2.0
"""Tests for the gate's decision."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from approver_gui.errors import RefusedError
from approver_gui.flows.gate.objections import (
    BEFORE_TOKEN,
    REMEDY,
    REPEATS,
    UNANSWERED,
    Kind,
    Objection,
    ObjectionError,
    Remedy,
    closed_message,
    decide,
    messages_of,
    no_response_message,
    rejection_message,
    remedy_of,
    unreadable_message,
)
from approver_gui.text import Sentence
from approver_gui.tokens.rejection import Rejection, RejectionFile
from approver_gui.tokens.sheet import MAX_SHEET_REASON_CHARACTERS

WAITING = (Kind.EXECUTOR_REJECTION, Kind.UNREAD_FILE)
SHOWN = (
    Kind.UNRELATED_FILE,
    Kind.UNRELATED_SILENT_FOLDER,
    Kind.ABSENT_DRIVE,
    Kind.APPROVED_STOP,
)
NAMED = (
    Kind.REJECTION,
    Kind.UNVERIFIED_REJECTION,
    Kind.POSSIBLE_REJECTION,
    Kind.SILENT_FOLDER,
    Kind.NEWER_POLICY,
)


def an_objection(kind=Kind.REJECTION, text="No.", **fields) -> Objection:
    return Objection(kind, Sentence(text), **fields)


def is_cleared(*arguments, **answers) -> bool:
    try:
        decide(*arguments, **answers)
    except RefusedError:
        return False
    return True


def refusal(*arguments) -> RefusedError:
    with pytest.raises(RefusedError) as raised:
        decide(*arguments)
    return raised.value


def test_every_kind_has_a_remedy():
    assert set(REMEDY) == set(Kind)


@pytest.mark.parametrize("reason", ["", " \n", ".", "aaa", "why"])
@pytest.mark.parametrize("kind", Kind)
def test_window_and_command_get_the_same_answer(kind, reason):
    objections = [an_objection(kind, name="ann-1")]
    expected = kind in SHOWN or (reason == "why" and kind not in WAITING)
    assert is_cleared(objections, reason, None, despite=["ann-1"]) is expected
    assert is_cleared(objections, reason, objections) is expected


@pytest.mark.parametrize("despite", [None, ["ann"], ["ann-2"], ["ben-1"]])
@pytest.mark.parametrize("kind", [it for it in Kind if it not in WAITING])
def test_reason_of_a_command_passes_everything_but_an_unnamed_rejection(kind, despite):
    objections = [an_objection(kind, name="ann-1")]
    assert is_cleared(objections, "why", None, despite=despite) is (kind not in NAMED)


def test_name_passes_nothing_in_a_window():
    assert not is_cleared([an_objection(name="ann-1")], "why", (), despite=["ann-1"])


def test_refusal_prints_only_the_names_that_are_missing():
    objections = [an_objection(id=name, name=name) for name in ("ann-1", "My file.json", "-x/")]
    with pytest.raises(ObjectionError) as raised:
        decide(objections, "why", None, despite=["ANN-1"])
    assert str(raised.value.hint).endswith("add: --despite my_file.json --despite _x/")
    assert is_cleared(objections, "why", None, despite=["ann-1", "My file.json", "_x/"])


@pytest.mark.parametrize("kind", WAITING)
def test_refusal_prints_no_option_if_none_would_pass_it(kind):
    objections = [an_objection(Kind.SIGNED_PAYMENTS), an_objection(), an_objection(kind)]
    assert "--" not in str(refusal(objections, "", None))


@pytest.mark.parametrize(("reason", "is_explained"), [("", False), (".", True), ("why", False)])
def test_refusal_explains_the_rule_only_for_text_that_is_not_a_reason(reason, is_explained):
    assert ("3 characters" in str(refusal([an_objection()], reason, None))) is is_explained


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


def test_refusal_lists_every_objection_that_blocks_with_its_advice_and_options():
    kinds = Kind.ABSENT_DRIVE, Kind.SIGNED_PAYMENTS, Kind.MISSING_SHEET
    objections = [an_objection(kind, f"{kind.name}.") for kind in kinds]
    objections += (an_objection(Kind.SILENT_FOLDER, f"{it}.", name="usb/") for it in range(11))
    error = refusal(objections, "", None)
    assert (error.kind, error.remedy) == (Kind.SILENT_FOLDER, Remedy.REASON)
    assert str(error.title) == "A folder is not responding"
    assert str(error.detail).endswith("9. 10. MISSING_SHEET. SIGNED_PAYMENTS.")
    assert str(error.hint).startswith("Reconnect it. Add the signed sheet.")
    assert str(error.hint).endswith(
        "add --different. Otherwise, give a reason with --override-reason, and add: --despite"
        " usb/"
    )


def test_journal_records_ten_objections_of_a_kind():
    objections = [an_objection(Kind.UNRELATED_FILE, str(it)) for it in range(11)]
    assert decide(objections, "", None).facts() == {"findings": tuple("0123456789")}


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
    objections = [an_objection(Kind.MISSING_SHEET)]
    assert decide(objections, " I\n asked ", None).facts() == {"override_reason": "I asked"}
    assert len(decide(objections, "xy" * 9999, None).reason) == MAX_SHEET_REASON_CHARACTERS
    assert decide([an_objection(Kind.ABSENT_DRIVE)], "why", None).facts() == {}


def test_clearance_lists_the_rejections_and_what_was_not_checked():
    objections = [an_objection(kind, kind.name) for kind in Kind if kind not in WAITING]
    clearance = decide(objections * 2, "why", objections)
    assert clearance.overridden == ("REJECTION", "UNVERIFIED_REJECTION")
    assert clearance.facts()["findings"] == (
        *("NEWER_POLICY", "POSSIBLE_REJECTION", "UNRELATED_FILE", "UNVERIFIED_REJECTION"),
        *("SILENT_FOLDER", "UNRELATED_SILENT_FOLDER"),
    )


def test_renewal_decides_for_the_present_objections():
    first, second = an_objection(id="1"), an_objection(id="2")
    confirmed = decide([first], "why", [first])
    assert (confirmed.renew([first]).reason, confirmed.renew([]).reason) == ("why", "")
    with pytest.raises(RefusedError):
        confirmed.renew([first, second])
    assert decide([], "why", None, despite=["2"]).renew([second]).overridden == ("2",)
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


def test_name_title_and_advice_do_not_identify_an_objection():
    assert an_objection(name="a", title=Sentence("A"), advice=Sentence("B")) == an_objection()


def test_only_a_newer_policy_and_repeats_stop_the_request_for_a_token():
    assert {*BEFORE_TOKEN} == {Kind.NEWER_POLICY, *REPEATS}


def test_refusal_omits_mere_warnings():
    error = ObjectionError([an_objection(Kind.ABSENT_DRIVE, "Absent."), an_objection()])
    assert str(error.detail) == "No."


def test_hint_has_what_the_answer_still_lacks():
    objections = [an_objection(text=name, name=name) for name in "ab"]
    hint = str(decide((), "Checked", None, despite=["a"]).hint(objections))
    assert hint.endswith("and add: --despite b")
    hint = str(decide((), ".", None).hint(objections))
    assert "3 characters" in hint
    assert hint.endswith("--despite a --despite b")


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
    assert str(closed_message(Path("private"))).startswith("private may contain a rejection")
    assert str(no_response_message(Path("usb"))).startswith("usb is not responding")
