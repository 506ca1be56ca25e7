# SPDX-License-Identifier: Apache-2.0
"""Tests for the Debian package: contents, reproducibility, SBOM and manual."""

import hashlib
import json
import re
import shutil
import subprocess
import sys
from datetime import date
from pathlib import Path

import _cffi_backend
import Crypto
import PySide6
import pytest
from deb import interpreter
from deb.installed_check import SENDERS
from deb.manual import commands, completion, manual
from deb.package import TEMPLATES, TREE, About, add_manual, close, dress
from release import icu
from release.bill import bill
from release.package import facts, sign
from release.tree import _INCLUDED, is_kept, pinned
from windows.package import INCLUDED as INCLUDED_ON_WINDOWS

from approver_gui import __version__
from approver_gui.cli.command_line import COMMANDS, command_parser
from approver_gui.dependencies import RELEASED_AT
from tests.cli.console import Console

pytestmark = pytest.mark.long

ROOT = Path(__file__).parents[2]
ABOUT = About("1.2.3", "amd64", "Somebody <somebody@example.org>", 1_700_000_000)
needs_dpkg = pytest.mark.skipif(shutil.which("dpkg-deb") is None, reason="needs dpkg-deb")


# --- File selection ---


def test_pinned_requirements_do_not_depend_on_build_host():
    lock = (ROOT / "packaging/locks/requirements.lock").read_text("utf-8")
    packages = {package.name: package for package in pinned(lock)}
    assert {"pyside6-essentials", "secretstorage"} <= set(packages)
    assert not {"pycparser", "pywin32-ctypes"} & set(packages)
    for package in packages.values():
        assert re.fullmatch(r"\S+==\S+( --hash=sha256:[0-9a-f]{64})+", package.requirement())


def test_package_keeps_only_files_needed_at_run_time():
    included = (
        "PySide6/QtCore.abi3.so",
        "PySide6/Qt/lib/libQt6Widgets.so.6",
        "PySide6/Qt/plugins/platforms/libqxcb.so",
        "shiboken6/Shiboken.abi3.so",
        "_cffi_backend.cpython-311-x86_64-linux-gnu.so",
        "keyring/backends/SecretService.py",
        # keyring imports every backend and logs missing ones.
        "keyring/backends/macOS/__init__.py",
        "keyring-25.7.0.dist-info/entry_points.txt",
        "approver_gui/_resources/i18n/approver_gui_de.ts",
        "approver_gui/_resources/help/pictures/de/review.png",
    )
    gone = (
        "PySide6/QtNetwork.abi3.so",
        "PySide6/Qt/lib/libQt6Network.so.6",
        "PySide6/Qt/plugins/tls/libqopensslbackend.so",
        "PySide6/QtCore.pyi",
        "PySide6/Qt/lib/deeper/libQt6Core.so.6",
        "cffi/api.py",
        "keyring-25.7.0.dist-info/RECORD",
        "keyring-25.7.0.dist-info/direct_url.json",
    )
    assert [name for name in (*included, *gone) if is_kept(name)] == list(included)


def test_every_qt_keep_pattern_matches_a_file():
    (folder,) = PySide6.__path__
    assert [rule for rule in _INCLUDED["PySide6"] if not list(Path(folder).glob(rule))] == []


_USE_CRYPTO = """
import sys
sys.path[:0] = sys.argv[1:]
from approver_gui.coins.hashes import hash160, keccak256
from Crypto.Signature import eddsa
from approver_gui.keys import ed25519ph
public = eddsa.import_private_key(bytes(32)).public_key().export_key(format="raw")
print(keccak256(b"").hex()[:8], hash160(b"").hex()[:8])
print(ed25519ph.verifies(public, bytes(64), ed25519ph.sign(bytes(32), bytes(64))))
"""


@pytest.mark.parametrize(
    "included", [_INCLUDED, INCLUDED_ON_WINDOWS], ids=["Debian", "Windows"]
)
def test_packaged_pycryptodome_files_are_enough_for_transactions_and_ed25519ph(
    tmp_path, included
):
    packages = Path(Crypto.__file__).parents[1]
    for path in (*packages.glob("Crypto/**/*.*"), Path(_cffi_backend.__file__)):
        if is_kept(name := path.relative_to(packages).as_posix(), included):
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(path, tmp_path / name)
    command = [sys.executable, "-ISBc", _USE_CRYPTO, tmp_path, ROOT]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.stdout.split() == ["c5d24601", "b472a266", "True"], done.stderr
    assert not list(tmp_path.glob("Crypto/Cipher/*.so"))


def test_sample_transactions_have_the_senders_expected_by_the_installation_checks(tmp_path):
    script = ROOT / "packaging/tooling/sample_transaction.py"
    subprocess.run([sys.executable, script, tmp_path], env={"PYTHONPATH": ROOT}, check=True)
    for name, sender in SENDERS.items():
        ended = Console(tmp_path / "home").run("inspect", tmp_path / name / "1.json")
        assert f"From:{sender}" in "".join(ended.out.split())


def test_package_keeps_only_icu_data_that_qt_needs():
    included = ("coll/root.res", "uemoji.icu", "nfkc.nrm", "root.res", "zoneinfo64.res")
    gone = ("curr/de.res", "brkitr/root.res", "ibm-1047_P100-1995.cnv", "fr.res")
    assert [name for name in (*included, *gone) if icu.is_kept(name)] == list(included)


# --- Debian package ---


def make_package_root(folder: Path) -> Path:
    tree = folder / TREE
    icons = tree / "approver_gui/_resources/icons"
    icons.mkdir(parents=True)
    shutil.copyfile(ROOT / "resources/icons/app.svg", icons / "app.svg")
    dress(folder, ABOUT, {"usr/share/doc/approver-gui/made": "made\n"})
    add_manual(folder, manual(date(2026, 1, 1)))
    return folder


@needs_dpkg
def test_deb_is_reproducible_and_has_expected_control_fields(
    tmp_path: Path,
):
    packages = []
    for name in ("one", "other"):
        (tmp_path / name).mkdir()
        packages.append(
            close(make_package_root(tmp_path / name / "root"), ABOUT, tmp_path / name)
        )
    assert packages[0].read_bytes() == packages[1].read_bytes()
    asked = ("Package", "Version", "Architecture", "Maintainer")
    command = ["dpkg-deb", "-f", str(packages[0]), *asked]
    output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    values = ("approver-gui", "1.2.3", "amd64", ABOUT.maintainer)
    assert output.splitlines() == [
        f"{name}: {value}" for name, value in zip(asked, values, strict=True)
    ]


@needs_dpkg
def test_deb_installs_the_askpass_script_as_an_executable(tmp_path: Path):
    root = make_package_root(tmp_path / "root")
    script = root / TREE / "approver_gui/hsm/askpass.sh"
    script.parent.mkdir()
    shutil.copyfile(ROOT / "approver_gui/hsm/askpass.sh", script)  # without its mode
    command = ["dpkg-deb", "--contents", str(close(root, ABOUT, tmp_path))]
    listing = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    assert re.search(r"^-rwxr-xr-x .*/hsm/askpass\.sh$", listing, re.M)


def test_deb_templates_have_no_unfilled_placeholders(tmp_path: Path):
    root = make_package_root(tmp_path)
    files = (path for path in root.rglob("*") if path.is_file() and path.suffix != ".gz")
    texts = [path.read_bytes() for path in files]
    assert [text for text in texts if re.search(rb"@[A-Z]+@", text)] == []


def test_desktop_entry_and_mime_types_do_not_claim_all_json_files():
    menu = (TEMPLATES / "approver-gui.desktop").read_text("utf-8")
    types = (TEMPLATES / "mime.xml").read_text("utf-8")
    assert "application/json" not in menu
    weights = dict(re.findall(r'glob pattern="(.*?)"(?: weight="(.*?)")?', types))
    # application/json has the weight 50.
    assert weights == {"*.json": "10", "*.unsigned.json": "60", "*.signed.json": "60"}


def test_package_version_and_release_date_come_from_source():
    release = facts(ROOT / "approver_gui/__init__.py", ROOT / "approver_gui/dependencies.py")
    assert release == (__version__, int(RELEASED_AT.timestamp()))


# --- SBOM ---


def test_sbom_lists_every_package_and_library(tmp_path: Path):
    metadata = tmp_path / "one-2.0.dist-info/METADATA"
    metadata.parent.mkdir()
    metadata.write_text(
        "Metadata-Version: 2.4\nName: one\nVersion: 2.0\nLicense-Expression: MIT\n\n"
    )
    (tmp_path / "libown.so.1").write_bytes(b"own")
    (tmp_path / "libcopied.so.0").write_bytes(b"copied")
    origin = "pkg:deb/debian/libcopied0@1.5-2"
    sbom = json.loads(bill(tmp_path, {"libcopied.so.0": origin}, {}, "1.2.3", 0))
    package, copied, own = sbom["components"]
    assert (package["purl"], package["licenses"]) == (
        "pkg:pypi/one@2.0",
        [{"license": {"name": "MIT"}}],
    )
    assert (copied["purl"], copied["version"]) == (origin, "1.5-2")
    assert own["hashes"][0]["content"] == hashlib.sha256(b"own").hexdigest()
    assert "purl" not in own


def test_sbom_and_copyright_file_name_the_licence_of_each_bundled_font():
    fonts = json.loads(bill(ROOT / "resources", {}, {}, "1.2.3", 0))["components"]
    assert len(fonts) == len(list((ROOT / "resources/fonts").glob("*.?tf"))) > 0
    licences = [font["licenses"][0]["license"]["id"] for font in fonts]
    assert licences == ["Bitstream-Vera", "OFL-1.1", "OFL-1.1"]
    stated = (ROOT / "packaging/deb/copyright").read_text("utf-8")
    assert all(f"License: {licence}" in stated for licence in licences)


# --- Manual page and shell completion ---


def test_package_builder_imports_without_site_packages():
    bare = [sys.executable, "-S", "-c", "import release.package"]
    environment = {"PYTHONPATH": str(ROOT / "packaging")}
    subprocess.run(bare, check=True, env=environment)


def test_manual_page_lists_every_command():
    page = manual(date(2026, 1, 1))
    for command_path, _ in commands(command_parser()):
        assert " ".join(command_path).replace("-", "\\-") in page


@pytest.mark.skipif(shutil.which("man") is None, reason="needs man")
def test_manual_page_renders_without_warnings(tmp_path: Path):
    page = tmp_path / "page.1"
    page.write_text(manual(date(2026, 1, 1)), "utf-8")
    command = ["man", "--warnings", "-E", "UTF-8", "-l", "-Tutf8", "-Z", str(page)]
    assert subprocess.run(command, check=True, capture_output=True, text=True).stderr == ""


@pytest.mark.parametrize(
    ("typed", "offered"),
    [
        (("",), {command.name for command in COMMANDS if " " not in command.name}),
        (("keys", ""), {"create", "import", "list"}),
        (("--home", "sign", "keys", "create", "--pass"), {"--passphrase-fd"}),
        (("sign", "--role", ""), {"crypto-user", "admin"}),
    ],
    ids=["commands", "acts", "options", "choices"],
)
def test_bash_completion_offers_commands_options_and_choices(
    typed: tuple[str, ...], offered: set[str]
):
    script = f'{completion()}\nCOMP_WORDS=(approver-gui "$@"); COMP_CWORD=$#; _approver_gui'
    command = ["bash", "-ec", f'{script}\nprintf "%s\\n" "${{COMPREPLY[@]}}"', "bash", *typed]
    output = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    assert offered <= set(output.split())


# --- Release signatures ---


@pytest.mark.skipif(shutil.which("openssl") is None, reason="needs openssl")
def test_release_signature_verifies_with_openssl(tmp_path: Path):
    key, file = tmp_path / "release.key", tmp_path / "file"
    generate = ["openssl", "genpkey", "-algorithm", "ed25519", "-out", str(key)]
    subprocess.run(generate, check=True, capture_output=True)
    file.write_bytes(b"handed out")
    sign([file], key, tmp_path)
    verify = [
        "openssl",
        "pkeyutl",
        "-verify",
        "-pubin",
        "-inkey",
        str(tmp_path / "release.pem"),
    ]
    verify += ["-rawin", "-in", str(file), "-sigfile", f"{file}.sig"]
    assert subprocess.run(verify, check=False, capture_output=True).returncode == 0
    file.write_bytes(b"changed")
    assert subprocess.run(verify, check=False, capture_output=True).returncode != 0


def test_bill_lists_python_with_its_licence(tmp_path):
    (python,) = (package for package in interpreter.packages() if package.name == "python")
    licences = {python.purl("linux-64"): "Python-2.0"}

    (component,) = json.loads(bill(tmp_path, {}, licences, "1.2.3", 0))["components"]

    assert (component["name"], component["version"]) == ("python", python.version)
    assert component["licenses"] == [{"license": {"name": "Python-2.0"}}]


def test_launchers_use_the_bundled_python():
    first_line = f"#!/usr/lib/approver-gui/{interpreter.PROGRAM} -ISB\n"
    for name in ("deb/start", "live/test_console.py"):
        assert (ROOT / "packaging" / name).read_text("utf-8").startswith(first_line)
    assert "python3" not in (ROOT / "packaging/deb/control").read_text("utf-8")
