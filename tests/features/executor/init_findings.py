# SPDX-License-Identifier: Apache-2.0
"""Reads the stops and warnings that ``executor init`` prints."""

from approver_gui.hsm import requests
from tests.cli.codes import REFUSED


def stop_lines(ended) -> list[str]:
    return [line for line in ended.err.splitlines() if line.startswith("Stop: ")]


def warning_lines(ended) -> list[str]:
    return [line for line in ended.err.splitlines() if line.startswith("Warning: ")]


def assert_init_refused(host, ended, *reasons) -> None:
    """Assert that ``init`` stopped for these reasons, and changed nothing."""
    assert (ended.code, ended.out) == (REFUSED, "")
    assert len(stop_lines(ended)) == len(reasons), ended.err
    assert all(any(reason in stop for stop in stop_lines(ended)) for reason in reasons), (
        ended.err
    )
    assert not any(isinstance(request, requests.ChangePassword) for request in host.asked)
    assert not host.folder.path.exists()
