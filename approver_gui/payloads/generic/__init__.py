# SPDX-License-Identifier: Apache-2.0
"""Generic formats: CSV, JSON, XML and plain text, and the encoded values in them."""
