# SPDX-License-Identifier: Apache-2.0
"""Each kind of operation is handled in every place that CONTRIBUTING.md lists for it."""

import re
from pathlib import Path
from typing import get_args

import pytest

from approver_gui.flows.ceremony.operations.kinds import GenerateKeyOperation, Operation
from approver_gui.tokens.operation_kinds import KINDS, SIGN_TRANSACTION

SOURCE = Path(__file__).parents[1] / "approver_gui"
APPROVED = [kind for kind in get_args(Operation) if kind is not GenerateKeyOperation]
BUILDERS = {
    "a stored request": "flows/ceremony/reviews/requests.py",
    "a form": "ui/coordinator/ceremony/forms/*.py",
    "an option": "cli/coordinator/operation_options.py",
}
# AWS documents no event of the audit log for these.
NOT_LOGGED = {
    "sign",
    "register-trust-anchor",
    "deregister-trust-anchor",
    "set-mtls-enforcement",
}


def code_of(pattern):
    """Return the source of the matching files, without their imports."""
    source = "".join(path.read_text() for path in SOURCE.glob(pattern))
    return re.sub(r"^from \S+ import (\([^)]*\)|.*)", "", source, flags=re.M)


def test_each_row_in_operation_kinds_has_a_class_in_the_union_and_the_same_service():
    rows = {name: kind.service for name, kind in KINDS.items() if name != SIGN_TRANSACTION}
    assert rows == {kind.kind: kind.service.value for kind in APPROVED}


@pytest.mark.parametrize("builder", BUILDERS)
def test_each_operation_can_be_built_from(builder):
    code = code_of(BUILDERS[builder])
    missing = [kind.__name__ for kind in APPROVED if kind.__name__ not in code]
    assert not missing, f"add them to {BUILDERS[builder]}"


def test_each_operation_is_matched_with_the_audit_log():
    code = code_of("features/evidence/hsm_log_matching.py")
    assert {kind.kind for kind in APPROVED if f'"{kind.kind}"' not in code} <= NOT_LOGGED
