# SPDX-License-Identifier: Apache-2.0
"""Returns the title, detail and hint of the error that an action raises."""

import pytest

from approver_gui.errors import ApproverError


def error_texts(error):
    return str(error.title), str(error.detail), str(error.hint)


def refusal_texts(action, *arguments, **options):
    """Call an action that must fail, and return its error's title, detail and hint."""
    with pytest.raises(ApproverError) as raised:
        action(*arguments, **options)
    return error_texts(raised.value)
