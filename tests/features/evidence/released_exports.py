# SPDX-License-Identifier: Apache-2.0
"""Extracts the homes and exports that released versions wrote."""

import tarfile
from pathlib import Path

from tests.cli.console import ROOT

REPLACED_KEY_ARCHIVE = "released-replaced-key-0.4.0.tar.xz"


def extract_team_files(archive: str, part: str, folder: Path) -> Path:
    with tarfile.open(ROOT / "tests/data" / archive) as tar:
        for member in tar:
            if member.isfile() and member.name.startswith(f"team/{part}/"):
                (path := folder / member.name).parent.mkdir(parents=True, exist_ok=True)
                path.write_bytes(tar.extractfile(member).read())
    return folder / "team" / part
