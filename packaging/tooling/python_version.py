# SPDX-License-Identifier: Apache-2.0
"""The required versions of Python. This module must run on Python 3.8."""

REQUIRED = (3, 15)
PYTHON = "{}.{}".format(*REQUIRED)
WINDOWS_PYTHON = "3.14"
"""The Windows installer's Python; see CONTRIBUTING.md."""
