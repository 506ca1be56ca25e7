# SPDX-License-Identifier: Apache-2.0
"""The approver's checks, beyond those of the signing core. Start with ``judging``."""
