# SPDX-License-Identifier: Apache-2.0
"""Tests for the Evidence page.

They cover past operations, unknown outcomes, reports and the journal.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import replace

import pytest
from PySide6.QtCore import QUrl
from PySide6.QtGui import QAction
from PySide6.QtPrintSupport import QPrintDialog, QPrinter
from PySide6.QtWidgets import QButtonGroup, QFileDialog, QLabel

from approver_gui.features.evidence.report import Report, Section
from approver_gui.features.evidence.ui.evidence_page import EvidencePage
from approver_gui.features.evidence.ui.export_dialog import ExportPeriodDialog
from approver_gui.features.evidence.ui.history_view import (
    DONE,
    NOT_DONE,
    RecordOutcomeDialog,
)
from approver_gui.features.evidence.ui.receipt_dialog import ReceiptDialog, open_receipt
from approver_gui.features.evidence.ui.report_view import ReportView, as_pdf
from approver_gui.flows.cluster.cluster_connection import Local
from approver_gui.hsm.requests import Sign
from approver_gui.journal import JournalEvent
from approver_gui.signing.checks import Verdict
from approver_gui.text import say
from approver_gui.tokens import EMBEDDED_SERIAL_PREFIX
from approver_gui.ui.controls.panels import MessageBar
from approver_gui.ui.controls.worker import Worker, workers_of
from approver_gui.ui.coordinator.controller import EVIDENCE
from approver_gui.ui.journal.texts import event_text
from approver_gui.verify import load_roster
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.ceremony.replies import rejection_of
from tests.flows.cluster_harness import a_roster, ecdsa, fail_after, unknown_outcome
from tests.flows.receipts.sample_receipt import SAMPLE_FOLDER
from tests.ui.base_driver import press_tab
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import column, visible_text
from tests.ui.late_results import close_early

pytestmark = [pytest.mark.long, pytest.mark.painted]


@pytest.fixture
def page(coordinator_ui: CoordinatorStage) -> EvidencePage:
    """Provide the page with ``user1`` logged in and no operations yet."""
    coordinator_ui.log_in()
    return coordinator_ui.show(EvidencePage(coordinator_ui.context))


def sign(coordinator_ui: CoordinatorStage) -> str:
    """Sign a document with two approvals and return the ceremony ID."""
    coordinator_ui.clock.move(seconds=1)
    ceremony = coordinator_ui.request()
    coordinator_ui.add_approvals(ceremony, "user1", "user2")
    coordinator_ui.do(lambda flow: execute_ceremony(flow, ceremony.id))
    return ceremony.id


def sign_with_unknown_outcome(coordinator_ui: CoordinatorStage) -> str:
    coordinator_ui.harness.faults[Sign] = fail_after(unknown_outcome())
    return sign(coordinator_ui)


def choose(coordinator_ui: CoordinatorStage, action: QAction) -> None:
    assert action.isVisible()
    action.trigger()
    coordinator_ui.settle()


def paper(page: EvidencePage) -> str:
    return page.done.report.paper.toPlainText()


def test_executed_operation_is_listed_with_its_report(coordinator_ui, page):
    assert "No operations yet" in visible_text(page.done)
    assert not any(widget.isVisible() for widget in (page.done.table, page.done.report))
    ceremony_id = sign(coordinator_ui)
    assert column(page.done.rows, 0) == ["done"]
    op_id = coordinator_ui.state.ceremony(ceremony_id).operation_id
    assert column(page.done.rows, 7) == [op_id]
    assert f"Report on operation {op_id}" in paper(page)
    for expected in ("user1 (crypto-user)", "for rehearsals, not an HSM", "Person user2"):
        assert expected in paper(page)
    coordinator_ui.context.connection = Local(cluster_id="cluster-other")
    coordinator_ui.request()
    coordinator_ui.settle()
    page.done.table.selectRow(page.done.rows.rowCount() - 1)
    assert "embedded cluster" in paper(page)  # the cluster at the time of the ceremony


def test_report_takes_the_place_of_the_list_until_it_is_closed(coordinator_ui, page):
    sign(coordinator_ui)
    done = page.done
    assert (done.table.isVisible(), done.report.isVisible()) == (True, False)
    assert [*filter(done.table.isColumnHidden, range(8))] == [3, 5, 6]  # They are empty.
    done.table.activated.emit(done.table.currentIndex())
    assert (done.table.isVisible(), done.report.isVisible()) == (False, True)
    coordinator_ui.press(done.back)
    assert done.table.isVisible()
    press_tab(page.tabs, 1)
    offered = [it.text() for it in page.files.menu.actions() if it.isVisible() and it.text()]
    assert offered == ["Export period for an auditor...", "Export journal..."]


@pytest.mark.parametrize(
    ("cluster_id", "is_rehearsal"),
    [("cluster-embedded-abcdefgh", True), ("cluster-abc234", False)],
)
def test_only_rehearsal_has_its_notice_after_a_restart(
    coordinator_ui, cluster_id, is_rehearsal
):
    coordinator_ui.journal.record(
        JournalEvent.OPERATION_FIXED, cluster=cluster_id, operation="sign"
    )
    page = coordinator_ui.show(EvidencePage(coordinator_ui.restart().context))
    coordinator_ui.bot.waitUntil(lambda: cluster_id in paper(page))
    assert ("for rehearsals, not an HSM" in paper(page)) is is_rehearsal
    for worker in workers_of(page):
        worker.finish()


def test_selected_ceremony_stays_selected_when_another_starts(coordinator_ui, page):
    first, second = sign(coordinator_ui), sign(coordinator_ui)
    assert column(page.done.rows, 0) == ["done", "done"]
    page.done.table.selectRow(1)
    assert first in paper(page)
    coordinator_ui.request()
    coordinator_ui.settle()
    assert column(page.done.rows, 0) == ["collecting", "done", "done"]
    assert first in paper(page)
    page.show_ceremony(second)
    coordinator_ui.settle()
    assert second in paper(page)
    page.hide()  # the journal is not read while the page is hidden
    third = sign(coordinator_ui)
    sign(coordinator_ui)
    assert len(column(page.done.rows, 0)) == 3
    page.show_ceremony(third)
    page.show()
    coordinator_ui.settle()
    assert third in paper(page)
    assert page.done.report.isVisible()
    assert len(column(page.done.rows, 0)) == 5


@pytest.mark.parametrize(
    ("answer", "status"),
    [(DONE, "confirmed as executed"), (NOT_DONE, "confirmed as not executed")],
)
def test_unknown_outcome_is_resolved_manually_with_a_reason(
    coordinator_ui, page, answer, status
):
    sign(coordinator_ui)
    ceremony_id = sign_with_unknown_outcome(coordinator_ui)
    assert all(event_text(event) for event in coordinator_ui.event_names())
    page.done.table.selectRow(1)
    assert "Operations with an unknown outcome: 1." in visible_text(page.done)
    coordinator_ui.press(page.done._show)
    assert page.done.report.isVisible()
    assert ceremony_id in paper(page)
    assert "Assume that the approvals were used" in paper(page)
    page.done.settle.click()
    dialog = coordinator_ui.dialog(RecordOutcomeDialog)
    assert "does not execute anything" in dialog.accessibleDescription().lower()
    dialog.findChild(QButtonGroup).button(answer).click()
    assert not dialog.primary.isEnabled()
    dialog.reason.setText("the receiver has the file")
    coordinator_ui.press(dialog.primary)
    assert column(page.done.rows, 0) == [status, "done"]
    assert "the receiver has the file" in paper(page)
    assert not page.done.settle.isVisible()
    (entry,) = (
        candidate
        for candidate in coordinator_ui.entries()
        if candidate.event == "outcome_settled"
    )
    assert (entry.facts["ceremony"], entry.facts["was_done"]) == (ceremony_id, answer == DONE)


def test_journal_is_reloaded_each_time_the_page_is_shown(coordinator_ui, page):
    press_tab(page.tabs, 1)
    coordinator_ui.settle()
    assert "Journal verified: 5 entries." in page.journal.chain.accessibleName()
    page.hide()
    coordinator_ui.journal.record("session_lost")
    page.show()
    coordinator_ui.settle()
    assert "Journal verified: 6 entries." in page.journal.chain.accessibleName()
    assert page.journal.rows.index(0, 2).data() == "session lost"
    path = coordinator_ui.places.journal_file
    moved = path.rename(coordinator_ui.folder / "kept")
    path.mkdir()
    page.read()
    coordinator_ui.settle()
    assert "The journal cannot be read" in visible_text(page.done.message_bar)
    path.rmdir()
    moved.rename(path)
    page.read()
    coordinator_ui.settle()
    assert not page.done.message_bar.isVisible()


REPORT = Report(
    title=say("Report on ceremony {id}").format(id="ab12"),
    what=say("Sign it."),
    verdict=Verdict.GOOD,
    outcome=say("It was done."),
    banner=say("embedded cluster (for rehearsals, not an HSM)"),
    sections=(Section(say("Token"), ((say("Digest"), bytes(range(32))),)),),
)


@pytest.fixture
def view(coordinator_ui) -> Iterator[ReportView]:
    worker = Worker(coordinator_ui.context)
    view = ReportView(worker, coordinator_ui.context, MessageBar())
    view.show_report(REPORT, "ab12")
    coordinator_ui.show(view)
    yield view
    worker.finish()


def pages(pdf: bytes) -> int:
    return int(re.search(rb"/Count (\d+)", pdf)[1])


def test_report_view_shows_report_and_loads_no_external_resources(view):
    text = view.paper.toPlainText()
    for expected in ("Report on ceremony ab12", "for rehearsals, not an HSM", "0001 0203"):
        assert expected in text
    assert view.paper.accessibleName() == "Report on ceremony ab12"
    assert "It was done." in view.paper.accessibleDescription()
    assert view.paper.loadResource(2, QUrl("file:///etc/hostname")) is None
    assert not view.paper.openLinks()


def test_scroll_position_is_kept_for_same_ceremony_and_reset_for_another(view):
    view.resize(500, 200)
    bar = view.paper.verticalScrollBar()
    bar.setValue(bar.maximum())
    place = bar.value()
    assert place > 0
    view.show_report(REPORT, "ab12")
    assert bar.value() == place
    view.show_report(replace(REPORT, outcome=say("It is done.")), "ab12")
    assert bar.value() > 0
    view.show_report(REPORT, "cd34")
    assert bar.value() == 0


def test_report_is_saved_as_html_and_pdf_without_overwriting(view, coordinator_ui):
    page, pdf = coordinator_ui.drive / "report.html", coordinator_ui.drive / "report.pdf"
    for target in (page, pdf):
        coordinator_ui.choose(target)
        with coordinator_ui.bot.waitSignal(view.status_changed) as blocker:
            view.save(target.suffix[1:])
        assert blocker.args == [f"Saved to {target}"]
    assert page.read_text("utf-8") == view.paper.source_html
    assert "<html" in view.paper.source_html
    assert pdf.read_bytes().startswith(b"%PDF-")
    assert pdf.read_bytes().rstrip().endswith(b"%%EOF")
    assert pages(pdf.read_bytes()) == 1
    assert coordinator_ui.entries()[-1].event == "report_saved"
    assert coordinator_ui.entries()[-1].facts["ceremony"] == "ab12"
    page.write_bytes(b"mine")
    coordinator_ui.choose(page)
    view.save("html")
    coordinator_ui.bot.waitUntil(lambda: not view._worker.is_busy)
    assert "will not be overwritten" in visible_text(view._error_bar)
    assert page.read_bytes() == b"mine"
    coordinator_ui.choose()
    view.save("pdf")
    assert not view._worker.is_busy
    assert pages(as_pdf("".join(f"<p>line {at}</p>" for at in range(200)), "a")) > 2


def test_report_is_printed_only_if_print_dialog_is_accepted(view, coordinator_ui):
    target = coordinator_ui.drive / "printed.pdf"

    def accept(dialog: QPrintDialog) -> None:
        printer = dialog.printer()
        printer.setOutputFormat(QPrinter.OutputFormat.PdfFormat)
        printer.setOutputFileName(str(target))
        assert printer.docName() == "Report on ceremony ab12"
        dialog.done(QPrintDialog.DialogCode.Accepted)

    for answer in (lambda dialog: dialog.reject(), accept):
        assert list(coordinator_ui.drive.iterdir()) == []
        met = coordinator_ui.when_modal(QPrintDialog, answer)
        view.print_report()
        coordinator_ui.bot.waitUntil(lambda met=met: bool(met))
    coordinator_ui.bot.waitUntil(target.exists)
    assert pages(target.read_bytes()) == 1


def test_report_background_is_white_in_dark_theme(view, dark):
    image = view.paper.viewport().grab().toImage()
    assert image.pixelColor(image.width() - 2, image.height() - 2).name() == "#ffffff"


def test_file_dialog_for_the_payload_opens_in_the_folder_of_the_receipt(page, coordinator_ui):
    coordinator_ui.choose(SAMPLE_FOLDER / "receipt.json")
    coordinator_ui.press(page.receipt)
    dialog, folders = coordinator_ui.dialog(ReceiptDialog), []

    def inspect_dialog(asked: QFileDialog) -> None:
        folders.append(asked.directory().absolutePath())
        asked.reject()

    coordinator_ui.when_modal(QFileDialog, inspect_dialog)
    dialog.primary.click()
    assert folders == [str(SAMPLE_FOLDER)]
    dialog.leave()


def test_receipt_dialog_takes_a_quorum_and_a_key_fingerprint(page, coordinator_ui):
    roster = load_roster(SAMPLE_FOLDER / "roster.json")
    opened = open_receipt(SAMPLE_FOLDER / "receipt.json", roster)
    dialog = ReceiptDialog(opened, roster, page.worker, page)
    dialog.open()

    def wait_for(text: str) -> None:
        coordinator_ui.bot.waitUntil(
            lambda: any(text in x.text() for x in dialog.findChildren(QLabel))
        )

    wait_for("under Approvals needed")
    wait_for("3260 2960")
    assert "was signed with key" in dialog.claims.accessibleDescription()
    dialog.need.setValue(2)
    wait_for("user2, user3 approved the operation")
    dialog.hsm_key.setText("3260")
    wait_for("64 hexadecimal digits")
    dialog.hsm_key.setText("0" * 64)
    wait_for("does not have the fingerprint")
    dialog.hsm_key.setText(opened.receipt.sheet.sheet.key.fingerprint.hex(" ", 2))
    wait_for("key has the fingerprint")
    dialog.leave()


def test_rejected_request_is_listed_when_the_page_is_shown_again(coordinator_ui, page):
    reviews, signing, created = coordinator_ui.context.reviews, coordinator_ui.a_signing(), []
    page.hide()
    coordinator_ui.do(lambda flow: reviews.create(flow, [signing], "Month end"), created.extend)
    reviews.add_replies(created, [rejection_of(created[0].request, "user3")], a_roster())
    page.show()
    coordinator_ui.settle()
    assert column(page.done.rows, 0) == ["rejected"]
    assert column(page.done.rows, 5) == ["user3"]
    for text in (
        f"Report on operation {created[0].operation_id}",
        "user3: wrong account",
        "Month end",
    ):
        assert text in paper(page)


@pytest.fixture
def storing(recognising_ui) -> CoordinatorStage:
    """Provide a window that stores signatures, with ``user1`` logged in."""
    recognising_ui.open_window().log_in()
    return recognising_ui


def test_ceremony_of_another_flow_is_listed_as_soon_as_it_has_ended(coordinator_ui, page):
    other = coordinator_ui.harness  # The set-up also has its own flow.
    other.flow = other.new_flow()
    other.log_in()
    ceremony = other.ready()
    page.read()
    coordinator_ui.settle()
    assert column(page.done.rows, 0) == []
    other.execute(ceremony)
    page.read()
    coordinator_ui.settle()
    assert column(page.done.rows, 0) == ["done"]


def test_saved_signature_and_receipt_are_offered_after_a_restart(storing, monkeypatch):
    ceremony_id = sign(storing)
    storing.context.signature_store.saved(ceremony_id)
    storing.request()
    storing.restart().open_window().select_page(EVIDENCE)
    done = storing.controller.features.evidence.done
    for row, is_offered in enumerate((False, True)):
        done.table.selectRow(row)
        storing.settle()
        actions = storing.controller.features.evidence.files.menu.actions()
        offered = {action.text() for action in actions if action.isVisible()}
        assert ({"Save the signature...", "Save receipt..."} <= offered) is is_offered
    for name, action in (("a.sig.b64", done.save_signature), ("b.json", done.save_receipt)):
        chosen = str(storing.drive / name), ""
        monkeypatch.setattr(QFileDialog, "getSaveFileName", lambda *_, to=chosen, **__: to)
        choose(storing, action)
    receipt = storing.context.signature_store.receipt(ceremony_id)
    assert (storing.drive / "b.json").read_bytes() == receipt
    assert (storing.drive / "a.sig.b64").read_text().strip() == json.loads(receipt)["signature"]


def test_save_error_goes_when_the_receipt_or_list_is_saved(storing, qtbot):
    sign(storing)
    storing.select_page(EVIDENCE)
    done = storing.controller.features.evidence.done
    done.table.selectRow(0)
    storing.settle()
    (storing.drive / "used").touch()
    for name, save in (("a.json", done.save_receipt), ("a.csv", done.save_list)):
        storing.choose(storing.drive / "used")
        choose(storing, save)
        qtbot.waitUntil(done.message_bar.isVisible)
        storing.choose(storing.drive / name)
        choose(storing, save)
        qtbot.waitUntil(done.message_bar.isHidden)


def test_export_dialog_writes_the_chosen_period_and_shows_its_warnings(storing, monkeypatch):
    sign(storing)  # without approvals of the sheet
    storing.select_page(EVIDENCE)
    choose(storing, storing.controller.features.evidence.export)
    dialog, out = storing.dialog(ExportPeriodDialog), storing.drive / "audit"
    dialog.last.setText("2001-01-01")
    assert not dialog.primary.isEnabled()
    dialog.preset.setCurrentText("This year")
    monkeypatch.setattr(QFileDialog, "getSaveFileName", lambda *_, **__: (str(out), ""))
    storing.press(dialog.primary)
    assert "Operations exported: 1" in visible_text(dialog)
    assert "covers only one computer" in visible_text(dialog)
    assert "The period had not ended" in visible_text(dialog)
    assert "signed only the token" in (out / "README.txt").read_text("utf-8")
    assert len([*out.glob("receipts/*")]) == 1
    storing.press(dialog.primary)
    assert "already exists" in visible_text(dialog)


@pytest.mark.parametrize(
    ("typed", "offered"),
    [
        (("", ""), ("Last quarter", "2025-10-01", "2025-12-31")),
        (("2026-03-01", ""), ("Other dates", "2026-03-01", "2026-03-14")),
        (("2026-02-01", "2026-02-10"), ("Other dates", "2026-02-01", "2026-02-10")),
        (("", "2026-02-10"), ("Other dates", "", "2026-02-10")),
    ],
)
def test_export_dialog_offers_the_dates_of_the_list(storing, typed, offered):
    storing.select_page(EVIDENCE)
    page = storing.controller.features.evidence
    page.done.first_day.setText(typed[0])
    page.done.last_day.setText(typed[1])
    choose(storing, page.export)
    dialog = storing.dialog(ExportPeriodDialog)
    assert (dialog.preset.currentText(), dialog.first.text(), dialog.last.text()) == offered


def test_amount_does_not_repeat_the_title_of_its_column(storing):
    data = b"name,iban,amount\nAlba Ltd,DE89370400440532013000,1900.00\n"
    storing.request(replace(storing.a_signing(), payload=ecdsa(data, "pay.csv")))
    storing.select_page(EVIDENCE)
    assert column(storing.controller.features.evidence.done.rows, 3) == ["1,900.00"]


def test_row_shows_the_time_that_the_filter_uses(storing, berlin):
    sign(storing)
    storing.select_page(EVIDENCE)
    done = storing.controller.features.evidence.done
    (shown,) = column(done.rows, 1)
    for field in (done.first_day, done.last_day):
        field.setText(shown[:10])
    storing.settle()
    assert column(done.rows, 1) == [shown] == [f"{storing.clock():%F %T} UTC"]


def test_receipt_is_checked_with_the_roster_of_its_execution(storing):
    path, roster_file = (
        storing.context.signature_store.receipt_path(sign(storing)),
        storing.context.roster_file,
    )
    roster_file.save(replace(roster_file.load(), members=()))
    storing.controller.features.evidence.check_receipt(path)
    storing.settle()
    text = visible_text(storing.dialog(ReceiptDialog))
    assert "2 of its approvals are counted" in text
    assert "in effect at the execution (SHA-256" in text


def test_receipt_dialog_drops_its_verdicts_if_closed_early(page, coordinator_ui):
    page.check_receipt(SAMPLE_FOLDER / "receipt.json")
    dialog = coordinator_ui.dialog(ReceiptDialog)
    dialog.need.setValue(5)
    dialog.hsm_key.setText("not a fingerprint")
    assert close_early(coordinator_ui, dialog) == []


def test_list_has_archived_operations_and_policy_changes_and_marks_rehearsals(
    coordinator_ui, page, qtbot
):
    sign(coordinator_ui)
    journal = coordinator_ui.context.journal
    archive = journal.set_aside()
    coordinator_ui.clock.move(days=1)
    journal.record(JournalEvent.CLUSTER_MET, cluster="c", hsms=(f"{EMBEDDED_SERIAL_PREFIX}1",))
    facts = {"cluster": "c", "operation": "Loosen the policy?", "approvers": ("user2", "user3")}
    journal.record(JournalEvent.RULES_CHANGED, **facts)
    later = coordinator_ui.show(EvidencePage(coordinator_ui.context))
    assert column(later.done.rows, 0) == ["policy changed", "done"]
    assert column(later.done.rows, 2) == ["Rehearsal: Loosen the policy?", "payment-0042.json"]
    assert "Approved by user2, user3." in paper(later)
    assert not later.done.gap.isVisible()
    later.done.first_day.setText(f"{coordinator_ui.clock():%F}")
    qtbot.waitUntil(lambda: len(later.done.rows.rows) == 1)
    assert "these days are in UTC" in visible_text(later.done)

    archive.unlink()
    later = coordinator_ui.show(EvidencePage(coordinator_ui.context))
    assert "The history is incomplete" in visible_text(later.done)
