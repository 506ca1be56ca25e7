# SPDX-License-Identifier: Apache-2.0
"""Executes a ready ceremony in a process that the test kills midway.

Importing this module prepares the ceremony, which the forked processes inherit.
"""

import tempfile
from pathlib import Path

from approver_gui.flows.ceremony.operations.signatures import OutputForm, SignatureStore, save
from approver_gui.hsm.requests import Sign
from tests.flows.ceremony.executing import execute_ceremony
from tests.flows.cluster_harness import CoordinatorHarness

ANSWERED, TOLD, SAVED = "answered", "told", "saved"
_FOLDER = tempfile.TemporaryDirectory()
DESK = CoordinatorHarness(Path(_FOLDER.name))
DESK.log_in()
CEREMONY_ID = DESK.ready().id


def places(folder: Path) -> tuple[Path, Path, Path]:
    """Return the paths of the journal, the signature store and the output file."""
    return folder / "journal.jsonl", folder / "signatures", folder / "payment.json.sig"


def sign(folder, acknowledge):
    journal, signatures, out = places(folder)
    DESK.journal.path = journal
    DESK.flow.session.signature_store = SignatureStore(signatures)

    def answer(hsm, request):
        given = hsm.ask(request)
        acknowledge(ANSWERED)
        return given

    DESK.faults[Sign] = answer
    stage = execute_ceremony(DESK.flow, CEREMONY_ID).ceremonies[-1].stage
    acknowledge(TOLD)
    save(stage.receipt.forms, OutputForm.RAW, out, DESK.journal, CEREMONY_ID)
    acknowledge(SAVED)
    DESK.flow.session.signature_store.saved(CEREMONY_ID)
