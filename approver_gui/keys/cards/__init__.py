# SPDX-License-Identifier: Apache-2.0
"""Smart cards, whose PKCS #11 library runs in a separate process."""
