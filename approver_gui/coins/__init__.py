# SPDX-License-Identifier: Apache-2.0
"""Bitcoin and Ethereum transactions: reading them, computing digests and adding signatures.

``transactions`` is the entry point. No private key passes through this package, and it never
builds or broadcasts a transaction. It is imported only when a transaction is opened.

To decode another Ethereum call, chain or ERC-20 token, edit ``ethereum_calls`` or ``networks``,
then X9 to X12 in ``checks.md``, and ``transactions.md``. Run ``dev.py test --chains``.
"""
