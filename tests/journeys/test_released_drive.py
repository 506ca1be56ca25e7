# SPDX-License-Identifier: Apache-2.0
"""The inbox with a flat drive and a journal that version 0.2.0 wrote for user2.

January's payment has its receipt on the drive, and February's has none. The token for March is
valid, and only user3 has approved it. user2 has not seen April's request.
"""

import shutil
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest
from PySide6.QtWidgets import QLineEdit

from approver_gui.keys.store import Protection
from tests.journeys.window_user import Effort, WindowUser
from tests.keys.stand_ins import PASSPHRASE, secret
from tests.ui.stage import Stage

pytestmark = pytest.mark.long

RELEASED = Path(__file__).parents[1] / "data/released-drive-0.2.0"


@pytest.fixture
def computer(qtbot, tmp_path) -> Iterator[Stage]:
    stage = Stage(qtbot, tmp_path)
    stage.clock.now = datetime(2026, 3, 16, 12, 1, tzinfo=UTC)
    pem = (RELEASED / "user2.pem").read_bytes()
    stage.store.import_pem("user2", pem, None, secret(), Protection.KEYRING)
    shutil.copytree(RELEASED / "state", stage.places.state, dirs_exist_ok=True)
    shutil.copytree(RELEASED / "drive", stage.drive, dirs_exist_ok=True)
    stage.drives = [stage.drive]
    yield stage.open_window()
    stage.close()


def test_inbox_lists_each_operation_of_a_flat_drive_once(computer):
    user = WindowUser(computer, Effort(), by_keyboard=False)
    user.read("the receipt matches")

    rows = computer.page.blank.requests.rows
    assert [(row.name.text().replace("\u200b", ""), row.state.text()) for row in rows] == [
        ("march.xml", "To confirm"),
        ("april.xml", "To review"),
        ("february.xml", "Waiting for receipt"),
        ("january.xml", "Done"),
    ]
    assert "not listed" not in user.text


def test_token_on_a_flat_drive_is_confirmed_after_a_review_in_the_earlier_version(computer):
    user, before = (
        WindowUser(computer, Effort(), by_keyboard=False),
        set(computer.drive.iterdir()),
    )
    user.click("Confirm march")
    user.type("Passphrase", PASSPHRASE)
    if user.controls(QLineEdit, "HSM user name"):
        user.type("HSM user name", "user2")
    user.click("Approve")
    user.read("Approval saved")

    assert {path.name for path in set(computer.drive.iterdir()) - before} == {
        "key-usage-0x220e-be483349.user2.signed.json",
        "key-usage-0x220e-be483349.user2.signed.sheet.json",
    }
