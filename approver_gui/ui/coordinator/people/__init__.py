# SPDX-License-Identifier: Apache-2.0
"""The Team page and its dialogs."""
