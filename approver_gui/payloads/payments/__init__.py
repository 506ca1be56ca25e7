# SPDX-License-Identifier: Apache-2.0
"""Payment files and lists: their readers, amounts, dates, accounts and bank rules.

The headings of payment lists are in ``headings`` and ``payment_columns``, and the date formats
are in ``dates``.
"""
