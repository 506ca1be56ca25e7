# SPDX-License-Identifier: Apache-2.0
"""The comparison words of a batch, with a link to each file's own words."""

from collections.abc import Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QWidget

from approver_gui.flows.exchange.hand_over import FileWords
from approver_gui.text import first_words
from approver_gui.tokens.codec import batch_digest
from approver_gui.ui.controls.blocks import ComparisonPhrase
from approver_gui.ui.controls.dialogs import TaskDialog
from approver_gui.ui.controls.page_stack import maximum_window_size, scaled
from approver_gui.ui.controls.tables import Column, Table
from approver_gui.ui.controls.theme import tr
from approver_gui.ui.controls.widgets import button

_TABLE_PX, _AROUND_TABLE = 900, 80
_ROW_PX, _MOST_ROWS = 44, 8  # A row has two lines.


class BatchPhrase(ComparisonPhrase):
    """The words that two people compare for one file, or for all files of a hand-over."""

    def __init__(self) -> None:
        super().__init__()
        self.files: Sequence[FileWords] = ()
        self.each_file = self._link(tr("Different number of files?"))
        self.each_token = self._link(tr("Approver sees no words?"))

    def _link(self, text: str) -> QPushButton:
        link = button(text, lambda: FileWordsDialog(self.files, self).open(), role="check")
        link.hide()
        self._rows.addWidget(link, alignment=Qt.AlignmentFlag.AlignLeft)
        return link

    def show_files(self, files: Sequence[FileWords]) -> None:
        self.files = files
        is_batch = len(files) > 1
        counted = tr("Comparison words for {count} files").format(count=len(files))
        self._heading = counted if is_batch else tr("Comparison words")
        self.each_file.setVisible(is_batch)
        self.each_token.setVisible(is_batch and any(file.token_start for file in files))
        self.show_digest(
            batch_digest(file.digest for file in files),
            token_start="" if is_batch else files[0].token_start,
        )


class FileWordsDialog(TaskDialog):
    """The dialog that lists each file of a batch with its own comparison words."""

    def __init__(self, files: Sequence[FileWords], parent: QWidget | None) -> None:
        super().__init__(tr("Compare each file's own words"), "", parent)
        self.note(
            tr(
                "A different number of files, or no number, is no reason to reject. Compare"
                " each file's own words. Approve only the files whose words are the same on"
                " both sides."
            )
        )
        columns: list[Column[FileWords]] = [
            Column(tr("File"), lambda file: file.name),
            Column(tr("Comparison words"), lambda file: first_words(file.digest)),
        ]
        if any(file.token_start for file in files):
            columns.append(Column(tr('Start of "token"'), lambda file: file.token_start))
        self.table = Table(columns, tr("Comparison words"), row=_ROW_PX, most=_MOST_ROWS)
        most = maximum_window_size(self).width() - _AROUND_TABLE
        self.table.setMinimumWidth(min(scaled(_TABLE_PX), most))
        self.table.draw_as_card()
        self.table.show_rows(files)
        self.put_below(self.table)
        self.cancel.setText(tr("Close"))
        self.primary.hide()
