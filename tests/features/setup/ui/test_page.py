# SPDX-License-Identifier: Apache-2.0
"""Tests for reopening, pausing and leaving a set-up, and for the side card."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QDialog

from approver_gui.features.setup.cost import price_of
from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.features.setup.planning.writer import open_plan
from approver_gui.features.setup.running import stops
from approver_gui.features.setup.ui.dialogs import TearDownDialog
from approver_gui.features.setup.ui.side_card import SetupReportDialog, StepsDialog
from approver_gui.flows.ceremony.model import SignedOut
from approver_gui.flows.ceremony.operations.admin import CreateUserOperation
from approver_gui.flows.cluster.cluster_connection import parse_connection
from approver_gui.flows.cluster.setup_target import AwsChoice, SetupTarget
from approver_gui.hsm.requests import CreateUser
from approver_gui.hsm.types import Role
from approver_gui.signing.messages import Secret
from approver_gui.ui.controls.dialogs import SecretField
from approver_gui.ui.coordinator.controller import CEREMONY, SETUP
from approver_gui.ui.coordinator.fields import CommandLines
from tests.features.setup.ui.stage import PASSWORD, SetupStage
from tests.flows.cluster_harness import password_of
from tests.ui.base_driver import after_jobs
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text
from tests.ui.late_results import close_early

pytestmark = pytest.mark.long


@pytest.fixture
def visiting(stage: SetupStage) -> SetupStage:
    """Provide a set-up that has the admin's password and waits for the first person."""
    stage.harness.placed()
    stage.resume()
    stage.enter_password()
    assert isinstance(stage.stop, stops.VisitStop)
    return stage


def typed_secrets(stage: SetupStage) -> list[str]:
    return [field.text() for field in stage.page.findChildren(SecretField) if field.text()]


def test_empty_home_shows_plan_page(stage):
    stage.open_window()
    assert stage.page.plan.isVisible()


@pytest.mark.parametrize("jobs", range(4))
def test_plan_page_appears_if_the_tab_is_left_while_it_loads(stage, jobs):
    controller = stage.open_window(tab=CEREMONY)
    controller.select_page(SETUP)
    after_jobs(stage.context.worker, jobs, lambda: controller.select_page(CEREMONY))
    stage.settle()
    assert not stage.page.plan.isVisible()
    controller.select_page(SETUP)
    assert stage.page.plan.isVisible()


def test_setup_is_disabled_without_setup_dependencies(qtbot, tmp_path):
    stage = CoordinatorStage(qtbot, tmp_path)
    stage.open_window().select_page(SETUP)
    assert "cannot set up" in visible_text(stage.controller.features.setup)
    stage.close()


def test_stored_plan_reopens_paused_without_changes(stage):
    stage.store_plan()
    stage.open_window()
    assert stage.view.heading.text() == "The set-up is paused"
    assert stage.page.progress.title.text() == f"Setting up {stage.harness.cluster_id}"
    assert not stage.facts.certificate_files
    assert not stage.page.progress.side.cost.isVisible()
    assert stage.context.settings.setup_target.startswith("embedded\n")


def test_setup_from_earlier_version_reopens_paused_and_continues(stage):
    stage.harness.with_users()
    stage.remember()
    stage.open_window()
    assert stage.stop is None
    stage.press("Continue the set-up")
    assert (type(stage.stop), stage.stop.is_new) == (stops.VisitStop, False)


def test_damaged_stored_plan_is_reported_and_kept(stage):
    stage.store_plan()
    (file := PlanStore(stage.places).current_file).write_text("[cluster")
    stage.open_window()
    assert stage.page.message_bar.isVisible()
    assert stage.page.plan.isVisible()
    assert file.read_text() == "[cluster"


def test_pause_wipes_typed_and_held_passwords(visiting):
    side = visiting.page.progress.side
    assert "the password of admin" in side.secrets.text()
    visiting.type_password()
    visiting.page.progress.pause.click()
    assert typed_secrets(visiting) == []
    visiting.settle()
    assert not side.secrets.isVisible()
    visiting.press("Continue the set-up")
    assert visiting.stop.use is stops.PasswordUse.USERS


def test_pause_during_change_takes_effect_after_it(visiting):
    visiting.type_password()
    visiting.page.progress.primary.click()
    visiting.click(visiting.page.progress.pause)
    assert visiting.stop is None
    assert visiting.page.controller.progress.passwords_held == ()
    assert visiting.event_names().count("registration_cancelled") == 1
    assert not list(visiting.drive.iterdir())


def test_forget_asks_for_admin_password_again(visiting):
    visiting.click(visiting.page.progress.side.forget)
    assert visiting.stop.use is stops.PasswordUse.USERS
    assert not visiting.page.progress.side.forget.isVisible()


def test_passwords_are_wiped_after_15_minutes_without_input(visiting):
    visiting.clock.move(minutes=10)
    visiting.type_password()
    visiting.clock.move(minutes=14)
    visiting.poll()
    assert typed_secrets(visiting)
    assert visiting.page.controller.progress.passwords_held == ("admin",)
    visiting.clock.move(minutes=2)
    visiting.poll()
    assert visiting.page.controller.progress.passwords_held == ()
    visiting.type_password()  # a field is also cleared if the stop stays the same
    visiting.clock.move(minutes=16)
    visiting.poll()
    assert typed_secrets(visiting) == []


@pytest.mark.parametrize("answers", [False, True])
def test_input_just_after_sleep_does_not_keep_the_passwords(visiting, answers):
    controller = visiting.page.controller
    visiting.clock.move(hours=14)
    controller.note_input()
    if answers:
        controller.answer(lambda runner: runner.begin_visit(Secret("walnut ferry 11")))
    visiting.poll()
    assert "admin" not in controller.progress.passwords_held


def test_leaving_tab_clears_typed_password(visiting):
    visiting.type_password()
    visiting.page.window().controller.select_page(CEREMONY)
    assert typed_secrets(visiting) == []


def test_closing_window_during_change_does_not_repeat_it(qtbot, visiting):
    visiting.type_password()
    visiting.page.progress.primary.click()
    assert visiting.page.window().close()
    assert visiting.page.controller.runner.refresh().passwords_held == ()
    restarted = SetupStage(qtbot, visiting.folder)
    restarted.resume()
    if isinstance(restarted.stop, stops.PasswordStop):
        restarted.enter_password()
    restarted.visit()
    assert sum(run.harness.asked_for(CreateUser) for run in (visiting, restarted)) == 1
    restarted.close()


def test_view_plan_and_new_plan_keep_stored_plan(visiting):
    page, stored = visiting.page, PlanStore(visiting.places).load()
    visiting.click(page.progress.view_plan)
    assert page.plan.isVisible()
    page.plan.left.emit()
    assert isinstance(visiting.stop, stops.VisitStop)
    visiting.click(page.progress.pause)
    visiting.click(page.progress.new_plan)
    assert page.plan.isVisible()
    assert PlanStore(visiting.places).load() == stored


def test_command_line_link_pauses_and_names_usable_plan(visiting):
    visiting.click(visiting.page.progress.side.command)
    (line,) = visiting.dialog(QDialog).findChild(CommandLines).lines
    file = PlanStore(visiting.places).current_file
    assert all(part in line for part in ("cluster setup --plan", str(file), "--home"))
    assert open_plan(file).cluster_config == visiting.page.controller.plan.cluster_config
    assert visiting.stop is None


def test_steps_dialog_shows_evidence_and_saves_report(visiting):
    visiting.click(visiting.page.progress.side.steps)
    steps = visiting.dialog(StepsDialog)
    assert "13. " in visible_text(steps)
    assert "This cannot be undone" in visible_text(steps)
    visiting.click(steps.report)
    report, path = visiting.dialog(SetupReportDialog), visiting.folder / "setup.html"
    visiting.choose(path)
    visiting.click(report.save)
    assert visiting.harness.cluster_id in path.read_text()
    path.write_text("kept")
    visiting.choose(path)
    visiting.click(report.save)
    assert (report.message.property("panel"), path.read_text()) == ("stop", "kept")


def test_deleting_embedded_cluster_says_so_disconnects_and_does_not_recreate_it(stage):
    stage.harness.placed()
    stage.resume()
    stage.context.connection = stage.harness.target.connection
    stage.context.do(lambda flow: flow.session.open_session())
    stage.settle()
    assert not isinstance(stage.context.state, SignedOut)
    stage.click(stage.page.progress.delete)
    dialog = stage.dialog(TearDownDialog)
    dialog.typed.setText(stage.harness.cluster_id)
    stage.confirm(dialog)
    stage.poll()
    assert not stage.harness.state_file.exists()
    assert stage.stop is None
    assert stage.page.progress.new_plan.isVisible()
    assert not stage.page.progress.delete.isVisible()
    assert stage.view.heading.text() == "The embedded cluster was deleted"
    assert not stage.page.progress.primary.isVisible()
    assert isinstance(stage.context.state, SignedOut)
    assert PlanStore(stage.context.places).load() is None


def test_cost_reminder_is_shown_on_all_tabs_until_dismissed(stage):
    controller = stage.open_window()
    controller.features.setup.reminded.emit("An HSM is running and being charged.")
    controller.select_page(CEREMONY)
    assert "An HSM is running and being charged." in visible_text(controller.features.reminder)
    controller.features.reminder.go.click()
    assert controller.features.setup.isVisible()
    controller.features.reminder.dismiss.click()
    assert not controller.features.reminder.isVisible()


def test_finish_connects_window_to_cluster(stage):
    stage.harness.with_key()
    stage.harness.rehearse()
    stage.store_plan()
    controller = stage.open_window()
    stage.press("Finish")
    assert not isinstance(stage.context.state, SignedOut)
    assert stage.context.connection == stage.harness.target.connection
    assert controller.window.tabs.currentIndex() == CEREMONY


def test_user_lists_of_setup_and_session_stay_in_sync(visiting):
    context, controller = visiting.context, visiting.page.window().controller
    context.connection = visiting.harness.target.connection
    context.do(lambda flow: flow.session.open_session())
    context.do(lambda flow: flow.session.log_in("admin", Role.ADMIN, password_of("admin")))
    visiting.settle()
    name = visiting.stop.user.username
    visiting.enter_password()
    assert context.state.cluster_state.user(name, "crypto-user")
    visiting.click(visiting.page.progress.pause)
    controller.select_page(CEREMONY)
    operation = CreateUserOperation("officer7", Role.ADMIN, Secret(PASSWORD))
    context.do(lambda flow: flow.run(operation))
    controller.select_page(SETUP)
    visiting.settle()
    assert visiting.facts.cluster_state.user("officer7", "admin")


def test_real_cluster_shows_its_cost_and_causes_reminder(stage):
    cluster_id = "cluster-abc234defgh"
    stage.plane = plane = stage.harness.plane
    described = replace(plane.describe(stage.harness.cluster_id), cluster_id=cluster_id)
    plane.describe = lambda _cluster_id: described
    connection = parse_connection(f"local:tool={stage.folder / 'no-cloudhsm-cli'}")
    stage.store_plan(target=SetupTarget(AwsChoice("eu-central-1", cluster_id), connection))
    stage.clock.move(hours=20)
    controller = stage.open_window()
    cost = stage.page.progress.side.cost
    assert cost.isVisible()
    assert cost.amount.text() == f"EUR {40 * price_of(stage.context.settings).per_hsm_hour:.2f}"
    assert cost.message_label.text().startswith("2 HSMs since")
    assert controller.features.reminder.isVisible()
    stage.click(stage.page.progress.new_plan)
    assert f"A new plan does not delete {cluster_id}" in visible_text(stage.page.notice)


def test_plan_changed_elsewhere_is_shown_before_it_runs(stage):
    stage.store_plan()
    stage.open_window()
    changed = stage.store_plan(rehearse=False)
    stage.press()
    assert (stage.stop, stage.page.controller.plan) == (None, changed)
    assert not stage.facts.certificate_files


def test_pause_directly_after_start_changes_nothing(stage):
    stage.open_window()
    stage.page.plan.started.emit(stage.store_plan())
    stage.click(stage.page.progress.pause)
    assert stage.stop is None
    assert not stage.facts.certificate_files


def test_default_plan_continues_with_one_click_after_pause(stage):
    stage.open_window()
    draft = stage.page.plan.draft
    for name in ("alex", "robin", "casey"):
        draft = draft.with_person(name, Role.CRYPTO_USER)
    stage.page.plan.started.emit(draft.plan())
    stage.settle()
    stage.click(stage.page.progress.pause)
    stage.press("Continue the set-up")
    assert isinstance(stage.stop, stops.PassphraseStop)


def test_report_dialog_reports_a_failed_write_if_closed_early(visiting):
    visiting.click(visiting.page.progress.side.steps)
    visiting.click(visiting.dialog(StepsDialog).report)
    report = visiting.dialog(SetupReportDialog)
    (path := visiting.folder / "setup.html").write_text("kept")
    visiting.choose(path)
    report.save.click()
    (title,) = close_early(visiting, report)
    assert title == "Cannot write the file"
