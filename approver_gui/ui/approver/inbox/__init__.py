# SPDX-License-Identifier: Apache-2.0
"""The inbox, which the approver sees when no file is open."""
