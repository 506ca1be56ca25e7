# SPDX-License-Identifier: Apache-2.0
"""Encrypted backups of the records of every role. Keys have their own backups."""
