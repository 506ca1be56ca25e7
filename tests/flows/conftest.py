# SPDX-License-Identifier: Apache-2.0
"""Shared fixtures for the flow tests."""

import pytest

from tests.flows.harness import ApproverHarness


@pytest.fixture
def approver(tmp_path):
    return ApproverHarness(tmp_path)
