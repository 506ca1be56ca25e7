# SPDX-License-Identifier: Apache-2.0
"""Tests for confirming a new recovery code."""

import pytest
from PySide6.QtWidgets import QAbstractButton, QLineEdit

from approver_gui.keys.sealed import new_recovery_code
from approver_gui.ui.controls.passwords.recovery_code import RecoveryCodeField
from tests.keys.stand_ins import PASSPHRASE
from tests.ui.backup.steps import CODE, user_of, with_backups


def miscopied(code: str, at: int) -> str:
    return code[:at] + ("8" if code[at] == "7" else "7") + code[at + 1 :]


@pytest.mark.long
def test_code_with_one_wrong_character_in_any_group_is_refused(stage):
    stage.drives.append(stage.drive)
    user = user_of(with_backups(stage))
    user.choose_from_menu("Back up")
    user.type("Passphrase", PASSPHRASE)
    code = user.read(CODE)[0].replace(" ", "")
    for at in (at for at, character in enumerate(code) if character != "-"):
        user.type("Type the code", miscopied(code, at))
        assert f"Group {at // 6 + 1} differs" in user.text
        assert not user.controls(QAbstractButton, "Back up now")
    for typed in (code[-5:], code[:-1], code + "7"):
        user.type("Type the code", typed)
        assert not user.controls(QAbstractButton, "Back up now")
    user.type("Type the code", code)
    assert user.controls(QAbstractButton, "Back up now")


@pytest.mark.long
def test_code_is_hidden_while_it_is_typed_and_can_be_shown_again(stage):
    user = user_of(with_backups(stage))
    user.choose_from_menu("Back up")
    code = user.read(CODE)[0]
    assert not user.controls(QAbstractButton, "Show the code again")
    user.type("Type the code", code[0])
    assert not any(group in user.text for group in code.replace(" ", "").split("-"))
    user.click("Show the code again")
    assert code in user.text
    assert user.find(QLineEdit, "Type the code").text() == ""


@pytest.mark.parametrize(
    "write",
    [
        str.lower,
        lambda code: code.replace("-", ""),
        lambda code: f" {code.replace('-', '  ')} ",
        " ".join,
        lambda code: code.replace("0", "o").replace("1", "l"),
    ],
)
def test_code_is_accepted_in_any_case_and_spacing(show, write):
    field, code = show(RecoveryCodeField()), new_recovery_code()
    field.show_code(code)
    field.written.setText(write(code.reveal().decode()))
    assert field.is_confirmed()
