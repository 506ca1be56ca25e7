# SPDX-License-Identifier: Apache-2.0
"""Fixtures for an executor on an embedded cluster. See ``harness`` for the cluster."""

from contextlib import ExitStack, closing

import pytest

from approver_gui.keys.algorithms import KeyKind
from tests.features.executor.harness import SHEETS, ExecutorHost


@pytest.fixture
def make_executor(tmp_path):
    """Yield a factory for hosts with a key of any type, initialised by default."""
    hosts: list[ExecutorHost] = []

    def make(kind=KeyKind.P256, policy=SHEETS, *, is_initialised=True) -> ExecutorHost:
        host = ExecutorHost(tmp_path / f"executor{len(hosts)}", kind, policy)
        hosts.append(stack.enter_context(closing(host)))
        if is_initialised:
            ended = host.init()
            assert ended.code == 0, ended.err
        return host

    with ExitStack() as stack:
        yield make


@pytest.fixture
def host(make_executor) -> ExecutorHost:
    """A host before ``executor init``."""
    return make_executor(is_initialised=False)


@pytest.fixture
def executor(make_executor) -> ExecutorHost:
    """A host after ``executor init``, with a P-256 key."""
    return make_executor()
