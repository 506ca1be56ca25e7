# SPDX-License-Identifier: Apache-2.0
"""Reads what ``approver-gui rehearse`` leaves behind."""

import re
from pathlib import Path

REHEARSAL_APPROVERS = ("user2", "user3", "user4")


def retained_cluster(ended) -> Path:
    """Return the cluster folder that ``--keep`` preserved."""
    return Path(re.search(r"participants' folders: (\S+)", ended.out)[1])
