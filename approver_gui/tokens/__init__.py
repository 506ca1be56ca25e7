# SPDX-License-Identifier: Apache-2.0
"""Token file logic without Qt, I/O, clocks, randomness or third-party libraries."""

LOCAL_ID_PREFIX = "cluster-here-"  # of a cluster ID that a coordinator assigned, not AWS
EMBEDDED_ID_PREFIX = "cluster-embedded-"
EMBEDDED_SERIAL_PREFIX = "EMBEDDED-"
