# SPDX-License-Identifier: Apache-2.0
"""The ``prepare`` and ``issued`` commands."""
