# SPDX-License-Identifier: Apache-2.0
"""The ``report`` and ``logs`` commands."""
