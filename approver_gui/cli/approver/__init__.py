# SPDX-License-Identifier: Apache-2.0
"""The commands that an offline computer runs. They load no coordinator code."""
