# SPDX-License-Identifier: Apache-2.0
"""Signing keys, their protection, and the roster of public keys.

This package wraps ``cryptography`` and ``keyring`` (the latter in ``keyring_store``).

To add a type of cluster key, edit ``algorithms``, ``_CURVES`` in ``simulated_keys``,
``coordinator-reference.md`` and ``commands.md``.
"""
