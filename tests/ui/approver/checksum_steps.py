# SPDX-License-Identifier: Apache-2.0
"""Opens a binary payload in the approver's window, and compares its checksum."""

from hashlib import sha256

from PySide6.QtWidgets import QApplication

from approver_gui.flows.approving.checks.checksums import ChecksumOutcome
from tests.flows.approving.operation import RSA_ARGUMENTS, Request
from tests.ui.stage import Stage

BINARY_NAME = "app-1.0.bin"
BINARY = bytes(range(256)) * 40
BINARY_DIGEST = sha256(BINARY).digest()
OTHER_CHECKSUM = sha256(b"other").hexdigest()


def open_payload(stage: Stage, payload=BINARY, name=BINARY_NAME, number=1, sent_as="data"):
    arguments = tuple({**dict(RSA_ARGUMENTS), "sent_as": sent_as}.items())
    request = Request(payload, name, sheet={"arguments": arguments})
    stage.open_files(request.write_to(stage.drive / f"{number}", number))
    return stage.page.review


def paste_checksum(stage: Stage, text: str) -> ChecksumOutcome:
    """Paste text into the checksum field, and return the comparison's outcome."""
    QApplication.clipboard().setText(text)
    assert stage.page.review.checksum.field.isVisible()
    stage.page.review.checksum.field.paste()
    return checksum_outcome(stage)


def checksum_outcome(stage: Stage) -> ChecksumOutcome:
    stage.settle()
    return stage.page.state.checksum.outcome
