# SPDX-License-Identifier: Apache-2.0
"""Backing up and restoring the records, in the approver's and the coordinator's window."""
