# SPDX-License-Identifier: Apache-2.0
"""The commands that request, execute and document operations."""
