# SPDX-License-Identifier: Apache-2.0
"""A root CA's folder, and the certificates that it has issued."""
