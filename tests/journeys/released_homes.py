# SPDX-License-Identifier: Apache-2.0
"""Extracts the homes that released versions wrote, and sets clocks to match them."""

import hashlib
import tarfile
from datetime import UTC, datetime
from pathlib import Path

from tests.cli.console import Console
from tests.keys.stand_ins import Clock

ARCHIVE_0_3 = Path(__file__).parents[1] / "data/released-0.3.0.tar.xz"
DAY_AFTER_0_3 = datetime(2026, 12, 28, 9, tzinfo=UTC)
"""A time at which all stored tokens have expired, and no request has."""
DAY_AFTER_0_4 = datetime(2026, 12, 30, 9, tzinfo=UTC)
ORIGINAL_FOLDER = "/srv/approver"


def extract_folder(part: str, folder: Path, file: Path = ARCHIVE_0_3) -> Path:
    """Extract one folder of an archive, with the modes of its files."""
    with tarfile.open(file) as archive:
        for member in archive:
            if member.isfile() and member.name.startswith(f"{part}/"):
                path = folder / member.name.removeprefix(f"{part}/")
                for parent in path.parents[::-1]:
                    if not parent.exists():
                        parent.mkdir(mode=0o700)
                path.write_bytes(archive.extractfile(member).read())
                path.chmod(member.mode)
    return folder


def clock_after_0_3() -> Clock:
    clock = Clock()
    clock.now = DAY_AFTER_0_3
    return clock


def clock_after_0_4() -> Clock:
    clock = Clock()
    clock.now = DAY_AFTER_0_4
    return clock


def console_after_0_4(home: Path) -> Console:
    console = Console(home)
    console.clock = clock_after_0_4()
    return console


def extract_and_relocate(part: str, folder: Path, archive: Path = ARCHIVE_0_3) -> Path:
    """Extract a folder and correct the paths in its settings. Journals keep the old paths."""
    extract_folder(part, folder, archive)
    for name in ("settings.json", "clusters.json", "executor.json"):
        for path in folder.rglob(name):
            path.write_text(path.read_text().replace(f"{ORIGINAL_FOLDER}/{part}", str(folder)))
    return folder


def rename_plan(folder: Path) -> None:
    """Rename a cluster's own copy of the plan, which is named after the cluster's path."""
    (plan,), (cluster,) = folder.rglob("embedded-*.toml"), folder.rglob("*.cluster")
    plan.rename(plan.with_stem(f"embedded-{hashlib.sha256(bytes(cluster)).hexdigest()[:16]}"))
