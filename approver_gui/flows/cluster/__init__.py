# SPDX-License-Identifier: Apache-2.0
"""The connection to a cluster, its identity and state, and this computer's records of it."""
