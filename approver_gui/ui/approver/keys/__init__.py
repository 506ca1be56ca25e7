# SPDX-License-Identifier: Apache-2.0
"""The Keys page and its dialogs."""
