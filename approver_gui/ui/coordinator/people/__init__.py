# SPDX-License-Identifier: Apache-2.0
"""The People page and its dialogs."""
