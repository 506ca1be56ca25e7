# SPDX-License-Identifier: Apache-2.0
"""The fields and dialogs for new passphrases and recovery codes."""
