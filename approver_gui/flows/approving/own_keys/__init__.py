# SPDX-License-Identifier: Apache-2.0
"""The management and custody of the user's own keys."""
