# SPDX-License-Identifier: Apache-2.0
"""Mount a real drive in a private mount namespace and print what is writable.

The arguments are an ext4 device and the ``packaging`` folder.
"""

import json
import os
import subprocess
import sys
from pathlib import Path

sys.path.insert(0, sys.argv[2])

from live.sticks import USER, StickError, Sticks, Volume, mount

WRITE = "import sys; open(sys.argv[1], 'w').close()"


def can_write(path: Path) -> bool:
    """Return whether the unprivileged user can write a file."""
    argv = ["/usr/bin/python3", "-ISBc", WRITE, str(path)]
    nobody_else = {"user": USER, "group": USER, "extra_groups": []}
    return not subprocess.run(argv, check=False, capture_output=True, **nobody_else).returncode


def main() -> None:
    os.umask(0o022)  # the umask of the init process; earlier tests may have changed it
    for place in ("/media", "/run"):
        mount("tmpfs", place, "tmpfs", 0)
    journal = Path("/run/journal")
    journal.mkdir()
    os.chown(journal, USER, USER)
    device = Path(sys.argv[1]).name
    volumes = [Volume(device, device, "1", "ext4", "KE YS")]
    drives = Sticks(lambda _message: None, lambda: iter(volumes))
    drives.scan()
    (place,) = drives.places
    results = {"name": place.name, "at first": can_write(place / "a")}
    home = drives.make_home(place, journal)
    results["home"] = can_write(home / "a")
    results["beside home"] = can_write(place / "a")
    results["journal"] = can_write(home / "state/a") and (journal / "a").exists()
    volumes[:] = [Volume(device, device, "2", "ext4", "KE YS")]  # unplugged and reinserted
    drives.scan()
    results["home again"] = can_write(home / "b")
    drives.open_for_writing(place)  # as for a backup on the drive with the keys
    results["after backup"] = all(
        can_write(folder / "c") for folder in (place, home, home / "state")
    )
    results["journal after backup"] = (journal / "c").exists()
    try:
        drives.release(home)
    except StickError as error:
        results["release"] = str(error)
    drives.release_all()
    results["left"] = device in Path("/proc/self/mountinfo").read_text("utf-8")
    volumes[:] = [Volume(device, device, "3", "ext4", "KE YS")]
    drives.scan()
    drives.open_for_writing(place)
    results["whole"] = can_write(place / "a")
    drives.release(place)
    results["released"] = not drives.places
    sys.stdout.write(json.dumps(results))


if __name__ == "__main__":
    main()
