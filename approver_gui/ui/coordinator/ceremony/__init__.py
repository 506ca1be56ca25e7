# SPDX-License-Identifier: Apache-2.0
"""The pages that define an operation and follow it from the request to the receipt."""
