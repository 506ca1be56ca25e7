# SPDX-License-Identifier: Apache-2.0
"""Carrying out a plan, and stopping wherever it needs a person."""
