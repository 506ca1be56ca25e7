# SPDX-License-Identifier: Apache-2.0
"""Tests that ``--version --verbose`` compares the signing files with the release."""

import hashlib
import shutil
import subprocess
import sys
from datetime import UTC, datetime
from pathlib import Path
from types import ModuleType

import pytest

from approver_gui import __version__
from approver_gui.cli.command_line import parse_arguments
from approver_gui.cli.release import LIST, PACKAGE, report, sums
from approver_gui.dependencies import RELEASED_AT, Dependencies
from tests.cli.codes import DONE, REFUSED
from tests.cli.console import everything_below
from tests.keys.stand_ins import PASSPHRASE
from tests.systems import has_mode

ASKPASS = "approver_gui/hsm/askpass.sh"


@pytest.fixture
def release(tmp_path):
    """Return a copy of the package with its checksum list, as in a wheel."""
    shutil.copytree(PACKAGE / "signing", tmp_path / "signing")
    (tmp_path / LIST).write_text(sums(tmp_path), "utf-8")
    return tmp_path


def test_source_checkout_lists_signing_file_checksums_without_comparing_them():
    text, is_changed = report()
    assert (is_changed, "Nothing was compared" in text) == (False, True)
    assert text.startswith(f"approver-gui {__version__}\n")
    files = sorted((PACKAGE / "signing").glob("*.py"))
    assert len(files) > 5
    for path in files:
        assert f"{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.name}\n" in text
    assert hashlib.sha256(sums().encode()).hexdigest() in text


def test_release_files_match_checksum_list_and_sha256sum_accepts_it(release):
    (release / "signing" / "__pycache__").mkdir(exist_ok=True)
    (release / "signing" / "__pycache__" / "checks.pyc").write_bytes(b"1")
    text, is_changed = report(release)
    assert not is_changed
    assert (
        f"These files match the checksum list that was shipped with release {__version__}"
        in text
    )
    command = ["sha256sum", "--check", "--strict", "--quiet", f"../{LIST}"]
    assert subprocess.run(command, cwd=release / "signing", check=False).returncode == 0


@pytest.mark.parametrize("name", ["checks.py", "files.so", "inner/__init__.py"])
def test_changed_added_and_missing_files_are_reported(release, name):
    path = release / "signing" / name
    path.parent.mkdir(exist_ok=True)
    with path.open("ab") as file:
        file.write(b"#")
    text, is_changed = report(release)
    assert is_changed
    assert f"DIFFER from release {__version__}: {name}." in text
    (release / "signing" / "checks.py").unlink()
    assert "checks.py" in report(release).text


def test_verbose_prints_report_and_requires_version_option(capsys):
    for argv in (("--version", "--verbose"), ("--verbose", "--version")):
        with pytest.raises(SystemExit) as end:
            parse_arguments(argv)
        assert (end.value.code, capsys.readouterr().out) == (0, report().text)
    with pytest.raises(SystemExit) as end:
        parse_arguments(("--verbose",))
    assert end.value.code == 2
    assert "--verbose requires --version" in capsys.readouterr().err


@pytest.fixture
def wheel_hook(monkeypatch):
    class Hook:
        """Replaces hatchling's hook class, which is only installed during builds."""

        root = str(PACKAGE.parent)

    parts = ["hatchling", "builders", "hooks", "plugin", "interface"]
    for count in range(1, len(parts) + 1):
        name = ".".join(parts[:count])
        monkeypatch.setitem(sys.modules, name, ModuleType(name))
    sys.modules[".".join(parts)].BuildHookInterface = Hook
    monkeypatch.setattr(sys, "path", [*sys.path])
    from wheel_hook import ListWhatSigns  # needs the stub above

    return ListWhatSigns()


def test_checksum_list_is_added_to_wheel_but_not_editable_install(wheel_hook):
    hook, added = wheel_hook, {}
    hook.initialize("editable", {"force_include": added})
    assert added == {}
    hook.finalize("editable", {}, "")
    hook.initialize("standard", {"force_include": added})
    sources = {place: Path(source) for source, place in added.items()}
    assert sources.keys() == {f"approver_gui/{LIST}", ASKPASS}
    assert sources[f"approver_gui/{LIST}"].read_text("utf-8") == sums()
    hook.finalize("standard", {}, "")


def test_wheel_has_a_runnable_askpass_if_the_source_has_crlf_and_no_modes(wheel_hook, tmp_path):
    script = (PACKAGE.parent / ASKPASS).read_bytes()
    shutil.copytree(PACKAGE, tmp_path / "approver_gui", ignore=shutil.ignore_patterns("*.pyc"))
    (tmp_path / ASKPASS).write_bytes(script.replace(b"\n", b"\r\n"))
    (tmp_path / ASKPASS).chmod(0o644)
    wheel_hook.root = str(tmp_path)
    added = {}
    wheel_hook.initialize("standard", {"force_include": added})
    (packed,) = (Path(source) for source, place in added.items() if place == ASKPASS)
    assert packed.read_bytes() == script
    assert has_mode(packed, 0o755)
    wheel_hook.finalize("standard", {}, "")


def test_ca_creation_is_refused_if_clock_predates_release(console):
    make = ("cluster", "authority", "make", "ours", "--bits", "2048", "--passphrase-only")
    console.clock.now = datetime(1970, 1, 1, 0, 5, tzinfo=UTC)
    before = everything_below(console.places.authorities_folder)
    result = console.run(*make, typed=[PASSPHRASE, PASSPHRASE])
    assert result.code == REFUSED
    assert all(text in result.err for text in ("clock is wrong", "1970-01-01T00:05:00Z"))
    assert everything_below(console.places.authorities_folder) == before
    console.clock.now = console.released_at
    assert console.run(*make, typed=[PASSPHRASE, PASSPHRASE]).code == DONE
    assert Dependencies.__dataclass_fields__["released_at"].default == RELEASED_AT
    assert datetime(2026, 11, 25, tzinfo=UTC) < RELEASED_AT <= datetime.now(UTC)
