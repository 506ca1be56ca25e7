# SPDX-License-Identifier: Apache-2.0
"""Opens a salary file in the approver's window, and offers a baseline for it."""

from approver_gui.ui.approver.profile_dialogs import BaselineDialog
from tests.flows.approving.operation import write_payload
from tests.payloads.payments.accounts import numbered_iban, salary_rows
from tests.payloads.real_life import OTHER_IBAN, payments


def open_salaries(stage) -> bytes:
    rows = [*salary_rows(8), ("Mira Sandoval", numbered_iban(99), "120.00", "EUR", "")]
    rows[3] = (rows[3][0], OTHER_IBAN, *rows[3][2:])
    stage.open_files(write_payload(stage.drive / "request", "salaries.xml", payments(rows)))
    return payments(rows)


def offer_baseline(stage, *files: tuple[bytes, str]) -> BaselineDialog:
    stage.click(stage.page.review.load_baseline)
    dialog = stage.dialog(BaselineDialog)
    dialog.add([stage.write_file(*file) for file in files])
    stage.settle()
    return dialog
