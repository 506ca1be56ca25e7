# SPDX-License-Identifier: Apache-2.0
"""Payment files and lists: their readers, amounts, dates, accounts and bank rules."""
