# SPDX-License-Identifier: Apache-2.0
"""The types that GNOME gives to files once the Debian package is installed."""

import shutil
import subprocess
from pathlib import Path

import pytest

from tests.builders import a_file, a_login_token, a_registration_token, a_service_token
from tests.cli.console import bare_environment

TOKEN = "application/vnd.approver-gui.token+json"
JSON = "application/json"


@pytest.fixture(scope="module")
def environment(tmp_path_factory):
    home = tmp_path_factory.mktemp("types")
    packages = home / "mime/packages"
    packages.mkdir(parents=True)
    shutil.copy("/usr/share/mime/packages/freedesktop.org.xml", packages)
    ours = Path(__file__).parents[2] / "packaging/deb/mime.xml"
    shutil.copy(ours, packages / "approver-gui.xml")
    variables = bare_environment(home) | {
        "XDG_DATA_DIRS": str(home),
        "GIO_USE_VFS": "local",
        "PKGSYSTEM_ENABLE_FSYNC": "0",
    }
    subprocess.run(["update-mime-database", home / "mime"], env=variables, check=True)
    return variables


@pytest.mark.parametrize(
    ("name", "content", "expected"),
    [
        ("token.json", a_file(), TOKEN),
        ("b055a37e-token-1.json", a_file(), TOKEN),
        ("TOKEN (1).JSON", b"\xef\xbb\xbf" + a_file(), TOKEN),
        ("admin.token", a_file(), TOKEN),
        ("largest-cluster.json", a_file(a_service_token(hsms=28)), TOKEN),
        ("registration.json", a_file(a_registration_token()), TOKEN),
        ("login.json", a_file(a_login_token()), TOKEN),
        ("other.json", b'{"name": "other"}', JSON),
        ("token.json", b'{"token": "a", "refresh_token": "b"}', JSON),
        ("tokens.json", b'{"tokens": ["int", "unsigned"]}', JSON),
        ("invoice.json", b'{"approval_data": {"amount": 1}}', JSON),
    ],
    ids=lambda value: "" if isinstance(value, bytes) else value,
)
def test_only_tokens_open_in_the_approver(environment, tmp_path, name, content, expected):
    path = tmp_path / name
    path.write_bytes(content)
    command = ["gio", "info", "-a", "standard::content-type", path]
    assert subprocess.check_output(command, env=environment, text=True).split()[-1] == expected
