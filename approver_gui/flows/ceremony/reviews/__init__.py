# SPDX-License-Identifier: Apache-2.0
"""Requests that approvers review before a token is issued."""
