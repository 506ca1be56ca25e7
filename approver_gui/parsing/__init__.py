# SPDX-License-Identifier: Apache-2.0
"""Read text files that editors, email or Windows may have altered.

Unambiguous input is accepted. Input that would require guessing raises a ``text.ParseError``
that names the cause. Callers may apply stricter rules of their own.
"""
