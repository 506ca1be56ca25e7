# SPDX-License-Identifier: Apache-2.0
"""The help window and the About dialog."""
