# SPDX-License-Identifier: Apache-2.0
"""Runs the pytest-qt example in tests/README.md with the fixtures of this folder."""

import inspect
import re
from pathlib import Path

import pytest

README = Path(__file__).parents[1] / "README.md"


@pytest.mark.long
def test_example_passes_unchanged(request):
    (source,) = re.findall(r"```python\n(.*?)```", README.read_text("utf-8"), re.S)
    namespace = {}
    exec(source, namespace)
    example = namespace["test_approver_signs_a_token"]
    example(*map(request.getfixturevalue, inspect.signature(example).parameters))
