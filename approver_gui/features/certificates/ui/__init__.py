# SPDX-License-Identifier: Apache-2.0
"""The Certificates page and its forms."""
