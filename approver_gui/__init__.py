# SPDX-License-Identifier: Apache-2.0
"""Approver GUI: review and approve AWS CloudHSM quorum operations offline."""

__version__ = "0.14.0"
