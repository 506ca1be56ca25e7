# SPDX-License-Identifier: Apache-2.0
"""Qt start-up and the parts that both main windows share: tabs, menus and settings."""
