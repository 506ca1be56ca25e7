# SPDX-License-Identifier: Apache-2.0
"""Combining signatures without a connection, for ``merge``, ``tally`` and the window."""
