# SPDX-License-Identifier: Apache-2.0
"""OpenSSH on this machine, for this user and one key; each client starts its own server."""

import getpass
import os
import shlex
import shutil
import subprocess
from pathlib import Path

SSHD = shutil.which("sshd") or "/usr/sbin/sshd"
SEPARATION = Path("/run/sshd")
"""The folder that sshd, started by root, confines its unprivileged half to."""


def why_no_ssh() -> str | None:
    """Return why no server can be started here, or None."""
    if not Path(SSHD).exists():
        return "sshd is missing: `dev.py test` unpacks it on Debian and Ubuntu"
    if not shutil.which("ssh") or not shutil.which("ssh-keygen"):
        return "ssh or ssh-keygen is missing: install openssh-client to run these tests"
    return None


class SshServer:
    """The keys and the configuration of a server at the end of a pipe: no port is open."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        for name in ("host_key", "user_key", "other_key"):
            words = ("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(folder / name))
            subprocess.run(words, check=True)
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
        """Return the command prefix of a client that touches no file of the home folder.

        ``known`` is the host key that it has recorded, ``user`` the key that it logs in with.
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
        words = [word for option in options for word in ("-o", option)]
        return ("ssh", "-F", "none", *words, f"{getpass.getuser()}@127.0.0.1")
