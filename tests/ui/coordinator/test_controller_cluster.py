# SPDX-License-Identifier: Apache-2.0
"""Tests for showing the cluster's identity and for the unsaved signature notice."""

from dataclasses import replace
from functools import partial

import pytest

from approver_gui.flows.ceremony.collecting import public_key
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.flows.cluster.cluster_identity import ClusterPurpose, Colour
from approver_gui.hsm.requests import DescribeHsms, ExportPublicKey
from approver_gui.ui.controls.cluster_badge import ClusterBadgeLabel
from approver_gui.ui.coordinator.cluster.cluster_name import ClusterNameDialog, shade
from approver_gui.ui.coordinator.window import EndSessionDialog
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import alter_response, ecdsa

pytestmark = pytest.mark.long

WAY = Local(cluster_id="cluster-abc")


def as_cluster(letter: str):
    return alter_response(
        lambda hsms: tuple(
            replace(hsm, serial_number=f"3.0{letter}{at}") for at, hsm in enumerate(hsms)
        )
    )


@pytest.fixture
def stage(recognising_ui):
    recognising_ui.a_connection = lambda: WAY
    recognising_ui.harness.faults[DescribeHsms] = as_cluster("A")
    return recognising_ui


def test_chosen_cluster_name_and_colour_appear_on_pages_and_dialogs(stage):
    stage.open_window().log_in()
    assert "production" in stage.window.cluster.text()
    stage.controller.name_action.trigger()
    (dialog,) = stage.window.findChildren(ClusterNameDialog)
    dialog.name.setText("Payments")
    dialog.purpose.setCurrentIndex(list(ClusterPurpose).index(ClusterPurpose.TEST))
    dialog.colour.setCurrentIndex(list(Colour).index(Colour.VIOLET))
    stage.press(dialog.primary)
    assert stage.window.badge.text == "Payments (cluster-abc) \u00b7 test"
    assert stage.window.badge.colour() == shade(Colour.VIOLET)()
    assert stage.window.cluster.accessibleName() == stage.window.badge.text

    stage.controller.log_out()
    (ending,) = stage.window.findChildren(EndSessionDialog)
    (line,) = ending.findChildren(ClusterBadgeLabel)
    assert line.message_label.text() == stage.window.badge.text
    stage.press(ending.primary)
    assert stage.window.badge is None


def test_different_cluster_is_accepted_only_after_confirmation(stage):
    stage.open_window(WAY)
    stage.do(lambda flow: flow.session.close())
    stage.harness.faults[DescribeHsms] = as_cluster("B")
    page = stage.controller.connecting
    page.connect_to(WAY)
    stage.settle()
    assert "Connected to a different cluster" in page.message_bar.accessibleName()
    assert page.meant.isVisible()
    stage.press(page.meant)
    assert not page.meant.isVisible()
    assert stage.context.state.known_cluster.hsms == {"3.0B0", "3.0B1"}


def test_same_cluster_with_new_hsms_keeps_its_record(stage):
    first = stage.open_window().log_in().known_cluster
    stage.do(lambda flow: flow.session.close())
    stage.harness.faults[DescribeHsms] = as_cluster("B")
    page = stage.controller.connecting
    page.connect_to(WAY)
    stage.settle()
    stage.press(page.same)
    assert not page.same.isVisible()
    cluster = stage.log_in().known_cluster
    assert (cluster.id, cluster.hsms) == (first.id, {"3.0B0", "3.0B1"})


def test_window_offers_to_save_the_signature_of_a_closed_ceremony_until_it_is_saved(
    stage, tmp_path
):
    stage.open_window().log_in()
    ceremony = stage.add_approvals(stage.request(), "user2", "user3")
    stage.do(lambda flow: execute_ceremony(flow, ceremony.id))
    assert stage.controller.ceremony.unsaved() == 1
    assert not stage.controller.unsaved.isVisible()  # the page itself shows it

    stage.do(lambda flow: flow.forget(ceremony.id))
    stage.controller.ceremony.ending.removed.emit()
    stage.settle()
    assert stage.controller.unsaved.isVisible()
    path = tmp_path / "payment.sig"
    stage.choose(path)
    stage.press(stage.controller.unsaved.save)
    assert path.exists()
    assert not stage.controller.unsaved.isVisible()


def test_one_action_saves_all_unsaved_signatures_after_a_restart(stage, tmp_path):
    stage.open_window().log_in()
    for data in (b"First", b"Second", b"Third"):  # They have the same name.
        operation = replace(stage.a_signing(), payload=ecdsa(data, "notes.txt"))
        ceremony = stage.add_approvals(stage.request(operation), "user2", "user3")
        stage.do(partial(execute_ceremony, ceremony_id=ceremony.id))
    notice = stage.restart().open_window().controller.unsaved
    stage.bot.waitUntil(notice.isVisible)
    (folder := tmp_path / "results").mkdir()
    stage.choose(folder)
    stage.press(notice.save)
    assert (len([*folder.glob("*.sig.b64")]), len([*folder.glob("*.receipt.json")])) == (3, 3)
    assert not notice.isVisible()


def test_known_clusters_can_be_chosen_by_name(stage):
    stage.open_window(WAY)  # connects immediately
    assert stage.controller.connecting.login.isVisible()
    assert not stage.controller.connecting.known.isVisible()
    stage.do(lambda flow: flow.session.close())
    known = stage.controller.connecting.known
    assert known.isVisible()
    stage.controller.connecting.way.show_connection(Local(cluster_id="cluster-other"))
    known.choice.activated.emit(0)
    assert stage.controller.connecting.way.connection() == WAY


def test_only_known_cluster_is_preselected(stage):
    stage.open_window(WAY)
    stage.restart().open_window().settle()
    page = stage.controller.connecting
    assert (page.known.choice.currentIndex(), page.way.connection()) == (0, WAY)


def test_new_operation_returns_to_signing_once_a_rare_form_was_used(stage):
    stage.open_window().log_in()
    page = stage.controller.operation
    page.choose(page.new_key)
    page.new_key.label.setText("another-key")
    stage.controller.show_ceremonies()
    stage.controller.new_operation()
    assert page.new_key.isVisible()  # It is still being filled in.
    page.choose(page.attribute)
    page.attribute.value.setText("renamed")
    stage.press(page.ask)
    stage.controller.new_operation()
    assert page.sign.isVisible()


def test_changed_public_key_is_trusted_only_after_confirmation(stage):
    stage.open_window().log_in()
    stage.context.do(
        lambda flow: flow.forget(flow.request(stage.a_signing()).ceremonies[-1].id)
    )
    stage.settle()
    page = stage.controller.operation
    other = public_key(
        stage.context.flow.session.ask, stage.a_signing("free-key"), stage.state.cluster_state
    )
    stage.harness.faults[ExportPublicKey] = alter_response(lambda _pem: other)
    stage.controller.new_operation()
    page.sign.key.setCurrentIndex(0)
    page.sign.take(stage.write_file(b"data", "a.json"))
    stage.settle()
    stage.press(page.ask)
    assert "The public key has changed" in page.message_bar.accessibleName()
    stage.press(page.anew)
    stage.press(page.ask)
    assert stage.state.ceremonies[-1].is_live
