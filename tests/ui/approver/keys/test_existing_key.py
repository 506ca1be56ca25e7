# SPDX-License-Identifier: Apache-2.0
"""Tests for the welcome page, and for using a key that was created elsewhere."""

import re
import shutil

import pytest
from PySide6.QtWidgets import QAbstractButton, QLabel

from approver_gui.flows.approving.flow import TokenOpened
from approver_gui.ui.approver.keys.dialogs import CardDialog, ImportKeyDialog, RestoreDialog
from approver_gui.ui.controls.dialogs import TaskDialog
from tests.flows.harness import pem_of
from tests.journeys.window_user import Effort, WindowUser
from tests.keys.stand_ins import PASSPHRASE, another_key, openssl, secret
from tests.ui.backup.steps import user_of, with_backups
from tests.ui.findings import visible_text


def words_of(user: WindowUser) -> int:
    """Count the words on the page or dialog, without the window's header."""
    front = user.front
    page = front if isinstance(front, TaskDialog) else front.pages
    texts = [
        widget.text()
        for kind in (QLabel, QAbstractButton)
        for widget in page.findChildren(kind)
        if widget.isVisible()
    ]
    return len(" ".join(texts).split())


def import_key(user: WindowUser) -> None:
    user.type("New passphrase", PASSPHRASE)
    user.type("Repeat", PASSPHRASE)
    user.click("Import key")


@pytest.mark.long
def test_key_is_imported_from_the_welcome_page_in_four_clicks_and_a_file_choice(keyless_stage):
    effort = Effort()
    user = WindowUser(with_backups(keyless_stage), effort, by_keyboard=True)
    words = words_of(user)
    user.click("Use a key I already have")
    words += words_of(user)
    user.click_and_choose(
        "PEM file or backup", keyless_stage.write_file(pem_of(another_key()), "ann.key")
    )
    words += words_of(user)
    user.read(r"anyone who copies it .* Keep .*ann\.key locked away")
    assert not re.search(r"(?i)destroy|delete", user.text)
    import_key(user)

    assert [key.name for key in keyless_stage.store.key_infos()] == ["ann"]
    assert (keyless_stage.dialogs(TaskDialog), keyless_stage.page.isVisible()) == ([], True)
    assert "Key ann imported" in user.text
    assert "regist" not in user.text
    assert len(effort.clicks) == 4
    assert words <= 185


@pytest.mark.long
@pytest.mark.parametrize("start", ["token", "menu", "keys"])
def test_import_returns_to_the_open_token(keyless_stage, start):
    user, pem = (
        user_of(keyless_stage.open_window()),
        keyless_stage.write_file(pem_of(another_key()), "ann.key"),
    )
    opened = keyless_stage.open()
    if start == "token":
        keyless_stage.page.other_key_asked.emit()
        user.click_and_choose("PEM file or backup", pem)
    elif start == "menu":
        keyless_stage.choose(pem)
        user.choose_from_menu("Import")
    else:
        keyless_stage.select_page(1)
        user.click_and_choose("Import", pem)
    import_key(user)
    assert keyless_stage.page.review.approve.isVisible()
    assert keyless_stage.page.state.path == opened.path
    assert keyless_stage.page.review.approve.isEnabled()


@pytest.mark.long
@pytest.mark.parametrize(
    ("file", "name"),
    [("ann.key.pem", "ann"), ("a.lee.PEM", "a.lee"), ("ann.rsa", "ann"), (".key", "key")],
)
def test_suggested_name_comes_from_the_file_name(keyless_stage, file, name):
    user = user_of(keyless_stage.open_window())
    user.click("Use a key I already have")
    user.click_and_choose(
        "PEM file or backup", keyless_stage.write_file(pem_of(another_key()), file)
    )
    assert keyless_stage.dialog(ImportKeyDialog).name.text() == name


@pytest.mark.long
def test_wrong_file_is_explained_and_a_backup_or_smart_card_can_be_chosen(stage):
    user = user_of(with_backups(stage))
    stage.page.other_key_asked.emit()
    public = stage.write_file(stage.store.key_info("user1").public.pem(), "ann.pub")
    user.click_and_choose("PEM file or backup", public)
    assert "public key" in user.text
    backup = stage.write_file(stage.store.backup("user1", secret()).data, "copy")
    user.click_and_choose("PEM file or backup", backup)
    stage.dialog(RestoreDialog).close()
    stage.page.other_key_asked.emit()
    user.click("Smart card")
    assert stage.dialogs(TaskDialog) == [stage.dialog(CardDialog)]


@pytest.mark.long
def test_welcome_page_opens_a_token(keyless_stage):
    user_of(keyless_stage.open_window()).click_and_choose(
        "Open a file", keyless_stage.write_file()
    )
    assert isinstance(keyless_stage.page.state, TokenOpened)


@pytest.mark.long
@pytest.mark.parametrize("by_menu", [False, True])
def test_combine_page_receives_files_until_it_is_closed(keyless_stage, by_menu):
    user = user_of(keyless_stage.open_window())
    (user.choose_from_menu if by_menu else user.click)("Combine signatures")
    page, token = keyless_stage.controller.combine, keyless_stage.write_file()
    before = visible_text(page)
    keyless_stage.open_files(token)
    assert (page.isVisible(), keyless_stage.window.tabs.currentIndex()) == (True, 0)
    assert visible_text(page) != before
    page.closed.emit()
    keyless_stage.open_files(token)
    assert (page.isVisible(), keyless_stage.page.review.isVisible()) == (False, True)


def test_start_page_opens_a_file_if_there_is_a_key(stage):
    user_of(stage.open_window()).click_and_choose("Open a file", stage.write_file())
    assert isinstance(stage.page.state, TokenOpened)


def test_start_page_combines_signatures_if_there_is_a_key(stage):
    user_of(stage.open_window()).click("Combine signatures")
    assert stage.controller.combine.isVisible()


@pytest.mark.long
@pytest.mark.skipif(shutil.which("openssl") is None, reason="needs openssl")
@pytest.mark.parametrize("cipher", ["aes256", "aria256"])
def test_key_with_an_empty_passphrase_is_imported_or_gets_a_command(keyless_stage, cipher):
    encrypt = ("pkcs8", "-topk8", "-v2", cipher, "-passout", "pass:")
    path = keyless_stage.write_file(openssl(*encrypt, data=pem_of(another_key())), "ann.key")
    user = user_of(keyless_stage.open_window())
    user.click("Use a key I already have")
    user.click_and_choose("PEM file or backup", path)
    import_key(user)
    user.read("Key ann imported" if cipher == "aes256" else "-passin pass:")


@pytest.mark.linux_only("the coordinator runs only on Linux")
def test_welcome_page_explains_how_to_open_the_coordinators_window(keyless_stage):
    user = WindowUser(with_backups(keyless_stage), Effort(), by_keyboard=True)
    user.click("Coordinator's window")
    user.read("approver-gui --coordinator")
