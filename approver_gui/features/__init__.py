# SPDX-License-Identifier: Apache-2.0
"""The optional features, one folder each. Only the composition root may import them."""
