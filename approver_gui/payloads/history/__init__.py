# SPDX-License-Identifier: Apache-2.0
"""Comparisons of a payload with a key's history, its baseline and the stated reason."""
