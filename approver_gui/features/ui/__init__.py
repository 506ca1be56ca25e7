# SPDX-License-Identifier: Apache-2.0
"""Adds the optional features to the coordinator's window."""
