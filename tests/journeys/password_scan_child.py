# SPDX-License-Identifier: Apache-2.0
"""Searches a paused set-up's process for passwords. ``test_setup_interrupted`` runs it."""

import gc
import re

import pytest
from PySide6.QtWidgets import QApplication, QLineEdit

from tests.features.setup.cluster.conftest import isolate_aws_environment  # noqa: F401
from tests.journeys.setup_driver import PAUSED, files_with


def copies_in_memory(pattern: str) -> int:
    """Count the reachable strings, byte strings and text fields that contain a pattern."""
    gc.unfreeze()  # Otherwise, the scan misses what modules and older objects refer to.
    gc.collect()
    text, binary = re.compile(pattern), re.compile(pattern.encode())
    count, seen, pending = 0, set(), gc.get_objects()
    while pending:
        for value in gc.get_referents(pending.pop()):
            if gc.is_tracked(value) or id(value) in seen:
                continue
            seen.add(id(value))
            if isinstance(value, str):
                count += bool(text.search(value))
            elif isinstance(value, bytes | bytearray):
                count += bool(binary.search(value))
            else:
                pending.append(value)  # the collector does not track a tuple of strings
    for field in QApplication.allWidgets():
        if isinstance(field, QLineEdit) and field.echoMode() is QLineEdit.EchoMode.Password:
            count += bool(text.search(field.text()))
    gc.freeze()
    return count


@pytest.mark.usefixtures("qapp")
def test_memory_scan_sees_a_password_in_a_frozen_list():
    leaked = []
    gc.freeze()
    leaked.append(f"Leaked-{id(leaked)}".encode())
    assert copies_in_memory(f"Leaked[-]{id(leaked)}") == 1


def test_pause_leaves_no_password_in_memory_or_in_any_file(setup_journey):
    pattern = setup_journey.password_pattern
    setup_journey.open()
    setup_journey.plan()
    setup_journey.start()
    for title in (
        "Write down the recovery code",  # the CA's passphrase is in memory
        "alex, choose your password",  # the admin's password is, and alex has begun to type
        "robin, compare the words",  # robin is logged in
        "1 of 2 approvals",  # the owner is logged in
    ):
        setup_journey.run_until(title)
        if title.endswith("password"):
            setup_journey.user.type("New password for", setup_journey.password("alex"))
        assert copies_in_memory(pattern) > 0, title

        setup_journey.user.click("Pause")
        setup_journey.user.read(PAUSED)

        assert copies_in_memory(pattern) == 0, title
        assert files_with(pattern, setup_journey.folder) == []
    setup_journey.finish()
    assert (copies_in_memory(pattern), files_with(pattern, setup_journey.folder)) == (0, [])
    setup_journey.check_result()
