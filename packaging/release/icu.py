# SPDX-License-Identifier: Apache-2.0
"""Shrinks ICU's data from 32 to 5 megabytes by removing what Qt does not use.

Qt has its own data for languages, currencies and time zones. It uses ICU only for collation,
character properties and time zone names.

Source: ICU User Guide, "ICU Data"; icupkg(8).
"""

import os
import re
import subprocess
from fnmatch import fnmatch
from pathlib import Path

from tooling.machine import DAEMON_FOLDERS, SetUpError

PROGRAMS = {"icupkg": "icu-devtools", "as": "binutils", "ld": "binutils", "nm": "binutils"}
_INCLUDED = (
    *("coll/*", "*.icu", "*.nrm", "root.res", "res_index.res", "pool.res", "de.res", "en.res"),
    *("supplementalData.res", "likelySubtags.res", "keyTypeData.res", "numberingSystems.res"),
    *("zoneinfo64.res", "timezoneTypes.res", "windowsZones.res", "metaZones.res"),
)
_SOURCE = """\
.section .rodata
.balign 16
.global {symbol}
.type {symbol}, %object
{symbol}:
.incbin "{data}"
.size {symbol}, . - {symbol}
.section .note.GNU-stack, "", %progbits
"""


def shrink(library: Path, work: Path) -> None:
    """Replace ICU's data library with one that contains only the required data.

    Args:
        library: The path of ``libicudata.so.N``.
        work: An empty scratch folder.

    Raises:
        SetUpError: If the library does not have the expected structure.
    """
    symbols = _output_of("nm", "--dynamic", "--print-size", str(library))
    match = re.search(r"^([0-9a-f]+) ([0-9a-f]+) R (icudt(\d+)_dat)$", symbols, re.MULTILINE)
    if match is None:
        raise SetUpError(
            f"Cannot find the ICU data in {library.name}.", "See packaging/release/icu.py."
        )
    start = int(match[1], 16)
    size = int(match[2], 16)
    whole = work / f"icudt{match[4]}l.dat"  # icupkg interprets the file name
    whole.write_bytes(library.read_bytes()[start : start + size])
    items = _output_of("icupkg", "-l", str(whole)).split()
    (work / "remove.txt").write_text(
        "".join(f"{item}\n" for item in items if not is_kept(item))
    )
    (work / "kept").mkdir()
    target = work / "kept" / whole.name
    _output_of("icupkg", "-r", str(work / "remove.txt"), str(whole), str(target))
    source = work / "data.s"
    compiled = work / "data.o"
    source.write_text(_SOURCE.format(symbol=match[3], data=target))
    _output_of("as", "-o", str(compiled), str(source))
    named = (
        "-shared",
        "--strip-all",
        "-soname",
        library.name,
        "--build-id=none",
        "-z",
        "noexecstack",
    )
    _output_of("ld", *named, "-o", str(library), str(compiled))


def is_kept(item: str) -> bool:
    """Return whether Qt may need an item of ICU's data."""
    return any(
        item.count("/") == pattern.count("/") and fnmatch(item, pattern)
        for pattern in _INCLUDED
    )


def _output_of(*command: str) -> str:
    # Debian installs icupkg in /usr/sbin, which is only on root's PATH.
    path = os.pathsep.join((os.environ.get("PATH", os.defpath), *DAEMON_FOLDERS))
    environment = {**os.environ, "PATH": path}
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SetUpError(
            f"{command[0]} failed:\n{done.stderr[-1000:]}", "See packaging/release/icu.py."
        )
    return done.stdout
