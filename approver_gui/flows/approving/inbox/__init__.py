# SPDX-License-Identifier: Apache-2.0
"""The approver's inbox: the files on their drives, and the state of each operation."""
