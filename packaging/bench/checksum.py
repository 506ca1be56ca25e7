# SPDX-License-Identifier: Apache-2.0
"""Benchmarks comparing the approver's own copy of a 2 GiB file in the window.

The file is sparse, so the time excludes the disk.
"""

import hashlib
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from bench.figures import child, say
from tooling.sample_operation import signing_sheet

from approver_gui.tokens import request_file
from approver_gui.tokens.sheet import SheetPayload

SIZE = 2 * 1024**3
RUNS = 3


def measure_checksum(folder: Path) -> None:
    """Compare a sparse file with a request that does not include its payload."""
    copy = folder / "image.bin"
    with copy.open("w+b") as file:
        file.truncate(SIZE)
        digest = hashlib.file_digest(file, "sha256").digest()
    sheet = signing_sheet(copy.name, b"", datetime.now(UTC))
    request = request_file.new(replace(sheet, payload=SheetPayload(copy.name, SIZE, digest)))
    (folder / "request").mkdir()
    (folder / "request" / "request.json").write_bytes(request_file.dump(request))
    runs = [child("checksum", folder / f"home{number}")[1] for number in range(RUNS)]
    seconds, stall_ms, added_mib = (min(figures) for figures in zip(*runs, strict=True))
    say("compare a copy of 2 GiB", f"{seconds:.1f} s")
    say("  longest GUI thread stall", f"{stall_ms:.0f} ms", "< 100 ms")
    say("  added memory", f"{added_mib * 1024**2 / 1e6:.0f} MB", "< 50 MB")
