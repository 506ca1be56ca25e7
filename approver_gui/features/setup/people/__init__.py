# SPDX-License-Identifier: Apache-2.0
"""Adding and removing people on a cluster that is in use."""
