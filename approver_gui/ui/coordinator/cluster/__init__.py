# SPDX-License-Identifier: Apache-2.0
"""The page that connects to a cluster, and the views of the cluster's name and details."""
