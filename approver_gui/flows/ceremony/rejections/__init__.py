# SPDX-License-Identifier: Apache-2.0
"""Signed rejections: storing them, matching them to users, and overriding them."""
