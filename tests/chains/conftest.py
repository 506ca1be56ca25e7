# SPDX-License-Identifier: Apache-2.0
"""Collects these tests only under ``dev.py test --chains``, which installs their tools."""

import os
import sys
from pathlib import Path

import pytest

_TOOLS = os.environ.get("APPROVER_CHAIN_TOOLS", "")  # see packaging/tooling/chains_check.py

if _TOOLS:
    sys.path.append(str(Path(_TOOLS, "packages")))
else:
    collect_ignore_glob = ["test_*.py"]


@pytest.fixture(scope="session")
def tools() -> Path:
    """The folder that contains anvil and the compiled contracts."""
    return Path(_TOOLS)
