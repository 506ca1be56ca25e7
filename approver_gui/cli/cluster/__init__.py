# SPDX-License-Identifier: Apache-2.0
"""The commands that set up and test a cluster, its host and its executor."""
