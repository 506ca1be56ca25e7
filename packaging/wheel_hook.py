# SPDX-License-Identifier: Apache-2.0
"""Puts the SHA-256 of all that signs into a wheel; hatchling runs this while it builds."""

import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface  # type: ignore[import-not-found]


class ListWhatSigns(BuildHookInterface):  # type: ignore[misc]  # only builders have hatchling
    """Adds the list that ``approver-gui --version --verbose`` compares."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Write the list; an editable installation has none, as its files change."""
        if version == "editable":
            return
        sys.path.insert(0, self.root)
        from approver_gui.headless.release import LIST, sums  # noqa: PLC0415

        self._scratch = TemporaryDirectory()
        path = Path(self._scratch.name, LIST)
        path.write_text(sums(Path(self.root, "approver_gui")), "utf-8")
        build_data["force_include"][str(path)] = f"approver_gui/{LIST}"

    def finalize(self, version: str, _build_data: dict[str, Any], _artifact: str) -> None:
        """Remove what was only needed while the wheel was built."""
        if version != "editable":
            self._scratch.cleanup()
