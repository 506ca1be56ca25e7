# SPDX-License-Identifier: Apache-2.0
"""The command-line interface. It runs the same flows as the windows.

``command_table`` defines the options. A command reads them with ``CommandLine.options``, which
fills a frozen dataclass that has one field for each option.
"""
