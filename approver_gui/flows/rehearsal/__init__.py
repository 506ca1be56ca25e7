# SPDX-License-Identifier: Apache-2.0
"""The embedded cluster and the executor for a rehearsal."""
