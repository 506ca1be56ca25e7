# SPDX-License-Identifier: Apache-2.0
"""Tests for the result page's offer to a signature's recipients."""

import pytest
from PySide6.QtWidgets import QApplication

from approver_gui.ui.coordinator.ceremony.recipient_dialog import RecipientDialog
from tests.flows.ceremony.recipients import openssl_succeeds
from tests.ui.coordinator.shown_pages import BATCH_FILES, BatchPageDriver
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long


def save_and_copy(driver, folder):
    dialog = driver.page.findChild(RecipientDialog)
    driver.stage.choose(folder)
    driver.press(dialog.primary)
    dialog.copy.click()
    return QApplication.clipboard().text()


@pytest.fixture
def downloads(tmp_path):
    folder = tmp_path / "downloads"
    folder.mkdir()
    for name in BATCH_FILES:
        (folder / name).write_text(name)
    return folder


def test_batch_command_fails_if_any_file_has_changed(coordinator_ui, downloads):
    driver = BatchPageDriver(coordinator_ui)
    driver.approve(*driver.begin_all())
    assert not driver.bar.for_recipients.isVisible()
    driver.press(driver.bar.act)
    driver.press(driver.bar.for_recipients)
    command = save_and_copy(driver, downloads)
    assert command.count("openssl") == len(BATCH_FILES)
    assert openssl_succeeds(command, downloads)
    assert driver.page.unsaved() == 0
    (downloads / BATCH_FILES[0]).write_text("changed")
    assert not openssl_succeeds(command, downloads)


def test_command_for_one_file_changes_if_its_name_is_in_use(coordinator_ui, downloads):
    driver = BatchPageDriver(coordinator_ui)
    driver.begin_all("free-key")
    driver.page.show_ceremony(driver.page.board.shown[0].id)
    (downloads / "a.json.sig.der").write_text("an earlier signature")
    driver.press(driver.page.outcome.for_recipients)
    command = save_and_copy(driver, downloads)
    assert command.endswith("-verify free-key.pub.pem -signature a.json-2.sig.der a.json")
    assert openssl_succeeds(command, downloads)
    assert "the command has changed" in visible_text(driver.page.findChild(RecipientDialog))
