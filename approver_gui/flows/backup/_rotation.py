# SPDX-License-Identifier: Apache-2.0
"""Which automatic backups are kept."""

import re
from collections.abc import Sequence

_NAME = re.compile(
    r"records-(?P<hour>(?P<day>(?P<month>[0-9]{6})[0-9]{2})T[0-9]{2})[0-9]{4}Z"
    r"-(?P<seal>[0-9a-f]{16})(-[0-9]+)?\.backup"
)
_NEWEST = 10
_PERIODS = {"hour": 4, "day": 7, "month": 6}


def superseded(names: Sequence[str]) -> list[re.Match[str]]:
    """Return the names to delete, given all names in the order of their creation.

    The newest ten are kept, and the first and last of each recent hour, day and month. Only
    periods with a backup count, so neither a long pause nor a wrong clock removes the rest.
    """
    backups = [*filter(None, map(_NAME.fullmatch, names))]
    kept = {*backups[-_NEWEST:]}
    for unit, count in _PERIODS.items():
        periods: dict[str, list[re.Match[str]]] = {}
        for backup in backups:
            periods.setdefault(backup[unit], []).append(backup)
        for period in [*periods.values()][-count:]:
            kept |= {period[0], period[-1]}
    return [backup for backup in backups if backup not in kept]
