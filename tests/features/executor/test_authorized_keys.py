# SPDX-License-Identifier: Apache-2.0
"""Tests for reading a coordinator's SSH key, and for the command in its line."""

import re
import subprocess
import sys

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519

from approver_gui.errors import RefusedError
from approver_gui.features.executor.authorized_keys import (
    authorized_line,
    read_ssh_key,
    serve_command,
)
from approver_gui.settings import AppFolders
from tests.features.executor.harness import SSH_KEY
from tests.hsm.embedded.owned import a_key

AWKWARD = 'it\'s a "home" \\" $HOME `x` \u00e4'


def run_as_sshd(command: list[str], folder) -> subprocess.CompletedProcess[str]:
    """Unquote a line's command as sshd does, and run it in a shell with no environment."""
    line = authorized_line(command, SSH_KEY, "utf-8")
    match = re.fullmatch(r'restrict,command="((?:\\"|[^"])*+)" ' + re.escape(SSH_KEY), line)
    assert match
    shell = ["/bin/sh", "-c", match[1].replace('\\"', '"')]
    environ = {"HOME": str(folder)}
    return subprocess.run(
        shell, env=environ, cwd=folder, capture_output=True, text=True, check=True
    )


def test_keys_of_the_usual_types_are_accepted(tmp_path):
    keys = (
        a_key(0),
        ed25519.Ed25519PrivateKey.generate(),
        ec.generate_private_key(ec.SECP384R1()),
    )
    for key in keys:
        form = serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH
        (tmp_path / "key.pub").write_bytes(line := key.public_key().public_bytes(*form))
        assert read_ssh_key(tmp_path / "key.pub") == line.decode()


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    ("comment", "stored"), [(" carol@desk", " carol@desk"), (" J\u00f6rg", "")]
)
def test_key_is_read_however_it_was_saved(tmp_path, encoding, comment, stored):
    (tmp_path / "key.pub").write_bytes(f"\r\n {SSH_KEY}{comment} \r\n\r\n".encode(encoding))
    assert read_ssh_key(tmp_path / "key.pub") == SSH_KEY + stored


@pytest.mark.parametrize(
    "text",
    [
        *("", "ssh-ed25519", SSH_KEY[:-4], f"{SSH_KEY}AAAA", f"no-pty {SSH_KEY}"),
        *(f"{SSH_KEY}\n{SSH_KEY}", f"{SSH_KEY} a\rb", f"{SSH_KEY} {SSH_KEY}"),
        SSH_KEY.replace("ssh-ed25519", "ssh-rsa"),
    ],
)
def test_anything_but_one_plain_key_is_refused(tmp_path, text):
    (tmp_path / "key.pub").write_text(text)
    with pytest.raises(RefusedError, match="exactly one OpenSSH public key"):
        read_ssh_key(tmp_path / "key.pub")


def test_private_key_is_refused_without_quoting_it(tmp_path):
    form = serialization.Encoding.PEM, serialization.PrivateFormat.OpenSSH
    data = ed25519.Ed25519PrivateKey.generate().private_bytes(
        *form, serialization.NoEncryption()
    )
    (tmp_path / "key").write_bytes(data)
    with pytest.raises(RefusedError, match="contains a private key") as caught:
        read_ssh_key(tmp_path / "key")
    assert data.splitlines()[1].decode() not in str(caught.value)


@pytest.mark.long
@pytest.mark.parametrize("has_home", [True, False])
def test_command_starts_this_program_with_the_same_folders(tmp_path, has_home):
    folder = tmp_path / AWKWARD
    places = AppFolders.from_environment({"HOME": str(folder)})
    places = AppFolders.under(folder) if has_home else places
    places.journal_file.parent.mkdir(parents=True)
    places.journal_file.write_text("not a journal\n")
    command = serve_command(places, "carol", {})
    assert command[-4:] == ["executor", "serve", "--coordinator", "carol"]
    with pytest.raises(subprocess.CalledProcessError) as caught:
        run_as_sshd([*command[:-4], "journal", "verify"], tmp_path)
    assert "line 1" in (caught.value.stdout + caught.value.stderr).lower()


def test_installed_script_is_used_unless_it_depends_on_the_environment(tmp_path, monkeypatch):
    script = tmp_path / "approver-gui"
    script.touch(0o755)
    monkeypatch.setattr(sys, "argv", [str(script)])
    places = AppFolders.under(tmp_path)
    assert serve_command(places, "carol", {})[:3] == [str(script), "--home", str(tmp_path)]
    assert serve_command(places, "carol", {"PYTHONPATH": "/lib"})[1].endswith(":/lib")


@pytest.mark.parametrize(("name", "encoding"), [("a\nb", "utf-8"), ("\u00e4", "ascii")])
def test_path_that_the_line_cannot_contain_is_refused(name, encoding):
    with pytest.raises(RefusedError):
        authorized_line(["approver-gui", "--home", name], SSH_KEY, encoding)
