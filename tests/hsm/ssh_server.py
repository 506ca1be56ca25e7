# SPDX-License-Identifier: Apache-2.0
"""A local OpenSSH server for one user and key, started once per client."""

import getpass
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

SSHD = shutil.which("sshd") or "/usr/sbin/sshd"
SEPARATION = Path("/run/sshd")
"""The privilege separation folder that sshd needs when it runs as root."""


def why_no_ssh() -> str | None:
    """Return the reason why no SSH server can be started, or None."""
    if not Path(SSHD).exists():
        return "sshd is missing: `dev.py test` unpacks it on Debian and Ubuntu"
    if not shutil.which("ssh") or not shutil.which("ssh-keygen"):
        return "ssh or ssh-keygen is missing: install openssh-client to run these tests"
    return None


class SshServer:
    """Keys and configuration for an sshd that runs on a pipe and opens no port."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        for name in ("host_key", "user_key", "other_key"):
            argv = ("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(folder / name))
            subprocess.run(argv, check=True)
        if os.geteuid() == 0:
            SEPARATION.mkdir(mode=0o755, exist_ok=True)
        (folder / "sshd_config").write_text(f"""
            HostKey {folder}/host_key
            AuthorizedKeysFile {folder}/user_key.pub
            PidFile none
            UsePAM no
            StrictModes no
            PasswordAuthentication no
            KbdInteractiveAuthentication no
            PermitRootLogin prohibit-password
            PermitUserEnvironment no
            PrintMotd no
            SetEnv HOME={folder}
            """)

    def prefix(self, *, known: str = "host_key", user: str = "user_key") -> tuple[str, ...]:
        """Return an ssh command prefix that uses no file in the home folder.

        ``known`` is the recorded host key, and ``user`` is the key to log in with.
        """
        hosts = self.folder / f"known-{known}"
        hosts.write_text(
            f"127.0.0.1 {(self.folder / f'{known}.pub').read_text()}" if known else ""
        )
        files = ("-f", f"{self.folder}/sshd_config", "-E", f"{self.folder}/server.log")
        server = shlex.join((SSHD, "-i", *files))
        options = (
            f"ProxyCommand={server}",
            f"UserKnownHostsFile={hosts}",
            "GlobalKnownHostsFile=/dev/null",
            f"IdentityFile={self.folder / user}",
            "IdentitiesOnly=yes",
            "IdentityAgent=none",
        )
        arguments = [word for option in options for word in ("-o", option)]
        return ("ssh", "-F", "none", *arguments, f"{getpass.getuser()}@127.0.0.1")

    def why_no_terminal(self) -> str | None:
        """Request a terminal, and return the reason if the system denies sshd one, or None.

        sshd assigns each terminal to the group tty. An ordinary user cannot do that, so it
        fails unless /dev/pts is mounted with that group. Other failures are left to the tests.
        """
        program, *arguments = self.prefix()
        argv = (program, "-tt", "-o", "BatchMode=yes", *arguments, "true")
        subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, check=False)
        log = self.folder / "server.log"
        if log.exists() and (error := re.search(r"chown\(/dev/pts/.*", log.read_text())):
            return f"sshd cannot allocate a terminal, as /dev/pts has no tty group: {error[0]}"
        return None
