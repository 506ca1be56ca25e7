# SPDX-License-Identifier: Apache-2.0
"""The Set-up page, which leads from a new cluster to its first quorum signature."""
