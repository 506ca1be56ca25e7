# SPDX-License-Identifier: Apache-2.0
"""The harmless file that a new key signs at the end of a cluster's set-up."""

import re
from datetime import datetime

from approver_gui.text import utc

_TEXT = (
    "This is a rehearsal.\n"
    "\n"
    "It was signed to show that the key, its approvers and their files work together.\n"
    "The signature over this text orders, allows and promises nothing.\n"
    "\n"
)
_CLUSTER = "[A-Za-z0-9-]{1,64}"


def setup_test(cluster_id: str, moment: datetime) -> tuple[str, bytes]:
    """Return the file's name and content."""
    plain = "".join(c for c in cluster_id if c.isascii() and (c.isalnum() or c == "-"))[:64]
    text = f"{_TEXT}Cluster: {plain or 'unnamed'}\nTime: {utc(moment)}\n"
    return f"rehearsal-{plain or 'cluster'}.txt", text.encode("ascii")


def is_setup_test(untrusted: bytes) -> bool:
    pattern = f"{re.escape(_TEXT)}Cluster: {_CLUSTER}\nTime: [0-9TZ:-]{{20}}\n"
    return re.fullmatch(pattern.encode(), untrusted) is not None


def is_setup_test_name(name: str) -> bool:
    return re.fullmatch(rf"rehearsal-{_CLUSTER}\.txt", name) is not None
