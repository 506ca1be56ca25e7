# SPDX-License-Identifier: Apache-2.0
"""The forms that define a new operation."""
