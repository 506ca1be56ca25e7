# SPDX-License-Identifier: Apache-2.0
"""The review of a request or token, and the dialogs in which the approver decides."""
