# SPDX-License-Identifier: Apache-2.0
"""ICU's data without what Qt never asks for: 5 of 32 megabytes.

Qt has its own languages, currencies and time zones; of ICU it takes the order of letters, the
properties of characters and the names of time zones. Everything else goes.

Source: ICU User Guide, "ICU Data"; icupkg(8).
"""

import os
import re
import subprocess
from fnmatch import fnmatch
from pathlib import Path

from machine import DAEMON_FOLDERS, SetUpError

PROGRAMS = {"icupkg": "icu-devtools", "as": "binutils", "ld": "binutils", "nm": "binutils"}
_KEPT = (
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
    """Put a library with the kept data in the place of ICU's own.

    Args:
        library: ``libicudata.so.N``.
        work: an empty folder.

    Raises:
        SetUpError: it is not as ICU builds it.
    """
    told = _said("nm", "--dynamic", "--print-size", str(library))
    found = re.search(r"^([0-9a-f]+) ([0-9a-f]+) R (icudt(\d+)_dat)$", told, re.MULTILINE)
    if found is None:
        raise SetUpError(
            f"{library.name} has no data that can be found.", "Look at package_icu."
        )
    start, size = int(found[1], 16), int(found[2], 16)
    whole = work / f"icudt{found[4]}l.dat"  # icupkg reads the name
    whole.write_bytes(library.read_bytes()[start : start + size])
    items = _said("icupkg", "-l", str(whole)).split()
    (work / "remove.txt").write_text("".join(f"{one}\n" for one in items if not is_kept(one)))
    (work / "kept").mkdir()
    kept = work / "kept" / whole.name
    _said("icupkg", "-r", str(work / "remove.txt"), str(whole), str(kept))
    source, compiled = work / "data.s", work / "data.o"
    source.write_text(_SOURCE.format(symbol=found[3], data=kept))
    _said("as", "-o", str(compiled), str(source))
    named = (
        "-shared",
        "--strip-all",
        "-soname",
        library.name,
        "--build-id=none",
        "-z",
        "noexecstack",
    )
    _said("ld", *named, "-o", str(library), str(compiled))


def is_kept(item: str) -> bool:
    """Tell whether Qt may ask for a part of ICU's data."""
    return any(item.count("/") == one.count("/") and fnmatch(item, one) for one in _KEPT)


def _said(*words: str) -> str:
    # Debian installs icupkg in /usr/sbin, which is only on root's PATH.
    path = os.pathsep.join((os.environ.get("PATH", os.defpath), *DAEMON_FOLDERS))
    environment = {**os.environ, "PATH": path}
    done = subprocess.run(words, env=environment, capture_output=True, text=True, check=False)
    if done.returncode:
        raise SetUpError(f"{words[0]} failed:\n{done.stderr[-1000:]}", "Look at package_icu.")
    return done.stdout
