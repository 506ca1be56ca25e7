# SPDX-License-Identifier: Apache-2.0
"""Comparison of cluster IDs, which ignores those that a computer made up."""

import re

from approver_gui.tokens import LOCAL_ID_PREFIX

_LOCAL_ID = re.compile(LOCAL_ID_PREFIX + "[0-9a-f]{12}")


def real_id(cluster_id: str) -> str:
    """Return a cluster ID, or "" for one that a computer made up because it knew none."""
    return "" if _LOCAL_ID.fullmatch(cluster_id) else cluster_id.lower()


def are_different_ids(first: str, second: str) -> bool:
    """Return whether both IDs are real, and differ."""
    return len({real_id(first), real_id(second)} - {""}) > 1
