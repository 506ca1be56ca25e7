# SPDX-License-Identifier: Apache-2.0
"""A software smart card (SoftHSM2) for rehearsals. It provides no security."""

import os
import shutil
import subprocess
from pathlib import Path

from approver_gui.errors import KeyStoreError
from approver_gui.text import say

FACTORY_PIN = "123456"
"""A typical factory default PIN. It is not secret and is used only in rehearsals."""
_MODULES = (
    "/usr/lib/softhsm/libsofthsm2.so",
    "/usr/lib64/pkcs11/libsofthsm2.so",
    "/usr/lib/pkcs11/libsofthsm2.so",
)
_CONFIGURED_BY = "SOFTHSM2_CONF"


class SoftCard:
    """A SoftHSM2 smart card in a new folder, visible to processes started afterwards."""

    def __init__(self, folder: Path) -> None:
        tool = shutil.which("softhsm2-util")
        module = next((path for path in _MODULES if Path(path).exists()), None)
        if tool is None or module is None:
            raise KeyStoreError(
                say("SoftHSM2 is not installed"),
                say("A software smart card requires softhsm2-util, which is not installed."),
                say("Install softhsm2, or omit --card."),
            )
        self.module = module
        (folder / "tokens").mkdir(parents=True)
        settings = folder / "softhsm2.conf"
        settings.write_text(f"directories.tokendir = {folder / 'tokens'}\n", "utf-8")
        self._before = os.environ.get(_CONFIGURED_BY)
        os.environ[_CONFIGURED_BY] = str(settings)
        line = [tool, "--init-token", "--free", "--label", "rehearsal"]
        pins = ["--so-pin", FACTORY_PIN, "--pin", FACTORY_PIN]
        result = subprocess.run([*line, *pins], capture_output=True, text=True, check=False)  # noqa: S603
        if result.returncode:
            self.put_away()
            raise KeyStoreError(
                say("Cannot create the software smart card"),
                say("softhsm2-util reported: {words}").format(words=result.stderr.strip()),
                say("Reinstall softhsm2, or omit --card."),
            )

    def put_away(self) -> None:
        """Restore the previous SoftHSM2 configuration for processes started later."""
        if self._before is None:
            os.environ.pop(_CONFIGURED_BY, None)
        else:
            os.environ[_CONFIGURED_BY] = self._before
