# SPDX-License-Identifier: Apache-2.0
"""Orders, and the drafts that are prepared from them."""
