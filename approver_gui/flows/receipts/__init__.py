# SPDX-License-Identifier: Apache-2.0
"""The receipt file format and the verification of receipts."""
