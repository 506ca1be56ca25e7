# SPDX-License-Identifier: Apache-2.0
"""The dialog that exports a period for an auditor."""

from datetime import UTC, date
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QLineEdit, QWidget

from approver_gui.errors import UsageError
from approver_gui.features.evidence.audit_export import ExportResult, export_period
from approver_gui.features.evidence.period import ExportPeriod, usual_periods
from approver_gui.ui.controls.dialogs import TaskDialog, ask_new_file
from approver_gui.ui.controls.fields import ComboBox
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import language_of, tr, translate
from approver_gui.ui.controls.worker import Worker
from approver_gui.ui.coordinator.context import CoordinatorContext

_MAX_NOTES = 3


class ExportPeriodDialog(TaskDialog):
    """A dialog that asks for a period and a new folder, and then shows the result.

    ``since`` and ``until`` are the dates by which the list is filtered.
    """

    has_badge = False  # The export covers all clusters.

    def __init__(
        self,
        context: CoordinatorContext,
        worker: Worker,
        parent: QWidget,
        since: date | None = None,
        until: date | None = None,
    ) -> None:
        super().__init__(tr("Export a period for an auditor"), tr("Export..."), parent)
        self._context = context
        self._worker = worker
        text = tr(
            "This creates an unencrypted folder with the operations of all clusters, their"
            " receipts and reports, and instructions for verifying them. It includes the"
            " complete journals, which also cover other periods."
        )
        self.note(text)
        today = context.clock().astimezone(UTC).date()
        periods = usual_periods(today)
        self._periods = [*periods.values()]
        self.preset = ComboBox(items=[*map(translate, periods), tr("Other dates")])
        self.first = QLineEdit()
        self.last = QLineEdit()
        self.field(tr("Period"), self.preset)
        for caption, field in (
            (tr("First day (UTC)"), self.first),
            (tr("Last day (UTC)"), self.last),
        ):
            self.field(caption, field)
            field.textEdited.connect(lambda _text: self.preset.setCurrentIndex(len(periods)))
        self.outcome = MessagePanel("good")
        self.put_below(self.outcome)
        self.preset.currentIndexChanged.connect(self._fill)
        self._fill(0)
        if since or until:
            self.preset.setCurrentIndex(len(periods))
            self.first.setText(str(since or ""))
            self.last.setText(str(until or today))

    def _fill(self, preset: int) -> None:
        for period in self._periods[preset : preset + 1]:
            self.first.setText(str(period.first))
            self.last.setText(str(period.last))

    def _period(self) -> ExportPeriod:
        return ExportPeriod(
            *(date.fromisoformat(field.text().strip()) for field in (self.first, self.last))
        )

    def missing_input(self) -> str:
        try:
            self._period()
        except ValueError:
            return tr("Enter dates in the form 2026-03-31.")
        except UsageError as error:
            return translate(error.detail)
        return ""

    def submit(self) -> None:
        period = self._period()
        context = self._context
        name = f"audit-{period.first}-{period.last}"
        if (out := ask_new_file(self, tr("Name the new folder"), name)) is None:
            self.finish_step()
            return
        self.outcome.show_or_hide("")
        language = language_of(context.settings.language)
        job = partial(
            export_period,
            context.places,
            period,
            out,
            context.clock,
            tr,
            language=language,
            drives=context.drives,
        )
        self._worker.run(job, partial(self._show, out), self.fail)

    def _show(self, out: Path, result: ExportResult) -> None:
        self.finish_step()
        self.cancel.setText(tr("Close"))
        lines = [tr("Saved to {path}").format(path=out)]
        lines.append(translate(result.coverage.message()))
        if result.rehearsals:
            text = tr("Rehearsals: {count}. README.txt in the folder lists them.")
            lines.append(text.format(count=len(result.rehearsals)))
        lines += map(translate, result.notes[:_MAX_NOTES])
        if len(result.notes) > _MAX_NOTES:
            lines.append(tr("README.txt in the folder lists further warnings."))
        mark = "stop" if not result.holds else "doubt" if result.notes else "good"
        caption = tr("Operations exported: {count}").format(count=result.operations)
        self.outcome.show_or_hide("\n".join(lines), mark, caption)
