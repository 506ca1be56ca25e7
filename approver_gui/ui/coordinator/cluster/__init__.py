# SPDX-License-Identifier: Apache-2.0
"""The pages that connect to a cluster and show its state and keys."""
