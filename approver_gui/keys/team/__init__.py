# SPDX-License-Identifier: Apache-2.0
"""A cluster's people and their public keys: the roster, its policy and the quorum."""
