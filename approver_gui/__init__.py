# SPDX-License-Identifier: Apache-2.0
"""Approver GUI: review and approve AWS CloudHSM quorum operations offline."""

from approver_gui.old_names import answer_for

__version__ = "0.11.4"

answer_for()
