# SPDX-License-Identifier: Apache-2.0
"""Reviewing and signing several files together."""
