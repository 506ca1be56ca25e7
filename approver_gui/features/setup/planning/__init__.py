# SPDX-License-Identifier: Apache-2.0
"""Writing, checking and storing a plan before it runs."""
