# SPDX-License-Identifier: Apache-2.0
"""The end of a ceremony: the final check, sending the operation, and its outcome."""
