# SPDX-License-Identifier: Apache-2.0
"""The script that both Windows launchers run in the bundled Python."""

import os
import sys
from pathlib import Path

from approver_gui.app import main
from approver_gui.dependencies import real_dependencies

_HERE = Path(__file__).parent
_IS_WINDOWED = "windowed" in sys._xoptions  # noqa: SLF001  # documented; set by start.c

if sys.platform == "win32":
    os.add_dll_directory(str(_HERE))
# Child processes of the window must not open a terminal.
sys.executable = str(_HERE / ("pythonw.exe" if _IS_WINDOWED else "python.exe"))
dependencies = real_dependencies()
if _IS_WINDOWED:
    # Only our own error reports may reach the message box: a traceback can quote a secret.
    sys.stderr = None
sys.exit(main(sys.argv[1:], dependencies))
