# SPDX-License-Identifier: Apache-2.0
"""Journey tests use the same fixtures as the window tests."""

from tests.ui.conftest import (
    _apply_theme,
    _delete_leftover_widgets,
    approver,
    german,
    keyless_stage,
    stage,
)

__all__ = [
    "_apply_theme",
    "_delete_leftover_widgets",
    "approver",
    "german",
    "keyless_stage",
    "stage",
]
