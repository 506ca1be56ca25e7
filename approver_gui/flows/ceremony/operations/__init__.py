# SPDX-License-Identifier: Apache-2.0
"""What the cluster can be asked to do, who may ask, and what it would cost."""
