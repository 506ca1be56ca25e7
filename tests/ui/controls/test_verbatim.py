# SPDX-License-Identifier: Apache-2.0
"""Tests that signatures and commands in messages are never shortened."""

import random

import pytest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton

from approver_gui.errors import FileAccessError
from approver_gui.flows.ceremony.operations.signatures import not_saved_error
from approver_gui.hsm.connection_errors import not_started
from approver_gui.hsm.ssh import refused
from approver_gui.keys.signatures import forms
from approver_gui.text import say, verbatim
from approver_gui.ui.controls.panels import MessageBar

DISK_FULL = FileAccessError(say("Cannot write"), say("The disk is full."), say("Free space."))


@pytest.mark.parametrize("size", [256, 512, 4627], ids=["RSA-2048", "RSA-4096", "ML-DSA-87"])
def test_unsaved_signature_is_shown_and_copied_in_full(qtbot, size):
    signature = forms(random.Random(size).randbytes(size), "rsa-pkcs")
    error = not_saved_error(signature, DISK_FULL, None)
    assert signature.base64 in str(error)
    qtbot.addWidget(bar := MessageBar())
    bar.show_error(error)
    assert bar.full_text.toPlainText() == signature.base64
    bar.findChild(QPushButton).click()
    assert QApplication.clipboard().text() == signature.base64
    bar.show_error(DISK_FULL)
    assert not bar.full_text.isVisible()


def labels_for_long_ssh_error(qtbot):
    qtbot.addWidget(bar := MessageBar())
    bar.show_error(refused("All use is monitored. " * 60 + "Connection closed"))
    assert "Connection closed" in bar.full_text.toPlainText()
    return " ".join(label.text() for label in bar.findChildren(QLabel))


@pytest.mark.parametrize("secret", ["", "s3cret"], ids=["one value", "two values"])
def test_long_output_is_replaced_by_a_reference_to_its_field(qtbot, monkeypatch, secret):
    monkeypatch.setenv("AWS_SESSION_TOKEN", secret)
    labels = labels_for_long_ssh_error(qtbot)
    assert "ssh reported: (see below)" in labels
    assert "monitored" not in labels


def test_reference_to_long_output_has_no_german_quotation_marks(qtbot, german):
    assert "ssh meldete: (siehe unten)" in labels_for_long_ssh_error(qtbot)


def test_error_hint_shows_a_long_command_in_full():
    command = "ssh " + "-o Option=value " * 20 + "host"
    assert str(not_started(say("It ended."), command).hint).endswith(command)


def test_verbatim_keeps_braces_and_escapes_control_characters():
    assert str(say("{text}").format(text=verbatim("${HOME}\x1b"))) == "${HOME}\\u{1b}"
