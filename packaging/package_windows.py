# SPDX-License-Identifier: Apache-2.0
"""Builds what is handed out for Windows, on Linux: a set-up and a folder that needs none.

Python itself is inside, in the way of its own embeddable package: ``python311._pth`` names all
that is looked for, so that no variable, no registry and no other Python of the machine reaches
the program. Like the Debian package it is chosen by rules: two builds are the same bytes.
"""

import hashlib
import os
import shutil
import struct
import subprocess
import sys
import tempfile
import zipfile
from argparse import ArgumentParser
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import conda_source
from conda_source import CondaPackage
from environment import base_interpreter
from machine import SetUpError, packages_of_missing_programs, require, tell
from package import facts, pack_python, sign
from package_bill import bill
from package_tree import compile_for, fetch, interpreters, lay, pinned
from pip_source import obtain
from processes import ROOT, clean
from windows_environment import Windows

DIST = ROOT / "dist-windows"
TEMPLATES = Path(__file__).with_name("windows")
PYTHON, LIBRARY = "3.11", "python311"
STARTERS: Mapping[str, Sequence[str]] = {
    "approver-gui.exe": (),
    "Approver GUI.exe": ("-mwindows", "-DWINDOWED"),
}
"""What is started, in a terminal and from the menu, and how each is compiled."""
_PROGRAMS = {
    "makensis": "nsis",
    "rsvg-convert": "librsvg2-bin",
    "x86_64-w64-mingw32-gcc": "gcc-mingw-w64-x86-64-win32",
}
_LEFT_OUT = ("jeepney", "pexpect", "ptyprocess", "pycparser", "pycryptodome", "secretstorage")
"""What serves other systems, or the coordinator alone."""
_QT = ("Core", "Gui", "PrintSupport", "Svg", "Widgets")
KEPT: Mapping[str, Sequence[str]] = {
    "PySide6": (
        *("__init__.py", "_config.py", "_git_pyside_version.py", "support/*.py"),
        *("pyside6.abi3.dll", "translations/qtbase_de.qm"),
        *(f"Qt{name}.pyd" for name in _QT),
        *(f"Qt6{name}.dll" for name in _QT),
        *("plugins/iconengines/qsvgicon.dll", "plugins/styles/*.dll"),
        *(f"plugins/imageformats/q{name}.dll" for name in ("jpeg", "svg", "webp")),
        *(f"plugins/platforms/q{name}.dll" for name in ("offscreen", "windows")),
    ),
    "shiboken6": ("*.py", "Shiboken.pyd", "shiboken6.abi3.dll"),
    "cffi": (),  # the compiler; what runs is _cffi_backend
}
"""What stays of a wheel's folder, where not all of it does."""
_FROM_CONDA = (
    *("python.exe", "pythonw.exe", "python3.dll", f"{LIBRARY}.dll", "zlib.dll"),
    *("vcruntime140.dll", "vcruntime140_1.dll"),
    *("msvcp140.dll", "msvcp140_1.dll", "msvcp140_2.dll"),
    *(f"Library/bin/{name}.dll" for name in ("ffi-8", "libbz2", "libexpat", "liblzma")),
    *(f"DLLs/_{name}.pyd" for name in ("bz2", "ctypes", "decimal", "elementtree", "lzma")),
    *(f"DLLs/_{name}.pyd" for name in ("queue", "socket", "uuid", "zoneinfo")),
    *(f"DLLs/{name}.pyd" for name in ("pyexpat", "select", "unicodedata")),
)
"""Of Python's own compiled modules all but those for TLS, databases, windows and tests."""
_NOT_OF_THE_LIBRARY = (
    *("__phello__", "asyncio", "curses", "dbm", "distutils", "ensurepip", "idlelib"),
    *("lib2to3", "msilib", "multiprocessing", "pydoc_data", "site-packages", "sqlite3"),
    *("test", "tkinter", "turtledemo", "unittest", "venv", "wsgiref", "xmlrpc"),
)
_ICON_SIZES = (16, 20, 24, 32, 40, 48, 64, 256)


@dataclass(frozen=True)
class Release:
    """What the files say of themselves.

    Attributes:
        version: the program's.
        made_at: the time of every file, in seconds since 1970.
    """

    version: str
    made_at: int

    @property
    def name(self) -> str:
        """How the files that are handed out begin."""
        return f"approver-gui-{self.version}-windows-x64"

    def fill(self, template: str, **more: str) -> str:
        """Return a template of the folder ``windows`` with its values in it."""
        numbers = ".".join([*self.version.split("."), "0", "0", "0"][:4])
        values = {
            "VERSION": self.version,
            "NUMBERS": numbers,
            "LISTED_NUMBERS": numbers.replace(".", ","),
            "PYTHON": LIBRARY,
        }
        text = (TEMPLATES / template).read_text("utf-8")
        for name, value in {**values, **more}.items():
            text = text.replace(f"@{name}@", value)
        return text


def main(arguments: Sequence[str]) -> int:
    """Build everything into ``dist-windows``; return the exit status."""
    parser = ArgumentParser(prog="dev.py package --windows", allow_abbrev=False)
    parser.add_argument("--windows", action="store_true", help="what this is")
    parser.add_argument(
        "--sign", type=Path, metavar="KEY", help="sign each file with this Ed25519 key, in PEM"
    )
    parser.add_argument("--check", action="store_true", help="then try it inside Wine")
    asked = parser.parse_args(arguments)
    try:
        return _make(asked.sign, is_checked=asked.check)
    except SetUpError as error:
        tell(f"{error.happened}\n\n{error.remedy}")
        return 1


def _make(key: Path | None, *, is_checked: bool) -> int:
    made = build(DIST)
    if key:
        sign(made, key, DIST)
    for path in made:
        print(f"{path.stat().st_size:>12,}  {path.relative_to(ROOT)}")
    print("\nThe SHA-256 hashes, to hand out on paper:\n")
    for path in made[:2]:
        print(f"{path.name}\n    {' '.join(_in_groups(_sha256(path)))}", flush=True)
    return check(made[0]) if is_checked else 0


def build(dist: Path) -> tuple[Path, ...]:
    """Make every file that is handed out, set-up and folder first.

    Raises:
        SetUpError: something that it needs cannot be had.
    """
    require(packages_of_missing_programs(_PROGRAMS), "They make programs for Windows.")
    about = Release(
        *facts(ROOT / "approver_gui/__init__.py", ROOT / "approver_gui/dependencies.py")
    )
    shutil.rmtree(dist, ignore_errors=True)
    dist.mkdir(parents=True)
    (ROOT / "build").mkdir(exist_ok=True)
    pip = obtain(base_interpreter(), ROOT / "build")
    with tempfile.TemporaryDirectory(prefix="windows-", dir=ROOT / "build") as scratch:
        work = Path(scratch)
        (work / "python").mkdir()
        wheel, _source = pack_python(pip, work, work / "python", about.made_at)
        tell("fetching the locked packages for Windows")
        wanted = pinned((ROOT / "packaging/requirements.lock").read_text("utf-8"), _LEFT_OUT)
        wheels = fetch(pip, wanted, work / "wheels", (PYTHON,), ("win_amd64",))
        parts = conda_source.locked(conda_source.LOCK.read_text("utf-8"))
        conda_source.fetch(pip, parts, ROOT / "build/conda", work / "conda")
        tell("building the folder and the set-up")
        root = work / about.name
        stage((*wheels, wheel), parts, work, root, about)
        folder = pack_folder(root, dist / f"{about.name}.zip", about)
        setup = pack_setup(root, work, dist / f"{about.name}-setup.exe", about)
        bom = dist / f"{about.name}.cdx.json"
        shutil.copyfile(root / "sbom.cdx.json", bom)
    made = (setup, folder, bom)
    sums = dist / "SHA256SUMS"
    sums.write_text("".join(f"{_sha256(path)}  {path.name}\n" for path in made), "utf-8")
    return (*made, sums)


def check(setup: Path) -> int:
    """Install, use, update and remove the program in the Windows of the tests.

    Returns:
        The exit status.

    Raises:
        SetUpError: there is no Wine and it cannot be had.
    """
    windows = Windows(ROOT / "build/windows")
    windows.prepare()
    tell("trying the set-up inside Wine")
    token = ROOT / "resources/samples/user-service.unsigned.json"
    words = [sys.executable, str(TEMPLATES / "installed_check.py"), str(setup), str(token)]
    wine = {"WINEPREFIX": str(windows.place / "wine"), "WINEDEBUG": "-all"}
    with windows.started() as display:
        there = {**clean(os.environ), **wine, **display}
        return subprocess.run(words, env=there, check=False).returncode


def stage(
    wheels: Sequence[Path],
    parts: Sequence[CondaPackage],
    work: Path,
    root: Path,
    about: Release,
) -> None:
    """Lay out the folder as it will be on a machine.

    Args:
        wheels: of the program and of all that it needs.
        parts: of conda-forge, unpacked below ``work``.
        work: for what is only needed meanwhile.
        root: the new folder.
        about: what it says of itself.
    """
    program = root / "program"
    packages = program / "packages"
    lay(wheels, packages, KEPT)
    origins = dict(_lay_python(parts, work / "conda", root))
    pythons = list(interpreters(os.environ, (PYTHON,)))
    library = work / "library"
    _take_library(work / "conda/python/Lib", library)
    compile_for(pythons, packages, "packages")
    _pack(sorted(_compiled(library, pythons)), library, program / f"{LIBRARY}.zip", about)
    names = (f"{LIBRARY}.zip", ".", "packages")
    (program / f"{LIBRARY}._pth").write_text("".join(f"{name}\n" for name in names), "utf-8")
    shutil.copyfile(TEMPLATES / "start.py", program / "start.py")
    shutil.copyfile(ROOT / "LICENSE", root / "LICENSE.txt")
    (work / "app.ico").write_bytes(icon(ROOT / "resources/icons/app.svg"))
    for name, how in STARTERS.items():
        compile_starter(root / name, how, work, about)
    told = bill(root, origins, about.version, about.made_at)
    (root / "sbom.cdx.json").write_text(told, "utf-8")
    for path in (root, *root.rglob("*")):
        os.utime(path, (about.made_at, about.made_at))


def _lay_python(
    parts: Sequence[CondaPackage], unpacked: Path, root: Path
) -> Iterator[tuple[str, str]]:
    """Lay Python's files side by side; yield the name of each, and its package's."""
    for name in _FROM_CONDA:
        (one,) = (part for part in parts if (unpacked / part.name / name).exists())
        target = root / "program" / Path(name).name
        shutil.copyfile(unpacked / one.name / name, target)
        yield target.name, one.purl
    for part in parts:
        for text in sorted((unpacked / part.name / "info/licenses").rglob("*")):
            if text.is_file() and text.suffix not in {".DOCX", ".RTF"}:  # the same once more
                (root / "licenses").mkdir(exist_ok=True)
                shutil.copyfile(text, root / "licenses" / f"{part.name}-{text.name}")


def _take_library(source: Path, target: Path) -> None:
    """Copy Python's own modules, without what the program never asks for."""
    shutil.copytree(
        source,
        target,
        ignore=lambda folder, names: [
            name
            for name in names
            if name == "__pycache__" or (Path(folder) == source and name in _NOT_OF_THE_LIBRARY)
        ],
    )


def _compiled(library: Path, pythons: Sequence[Path]) -> Iterator[Path]:
    """Yield Python's modules: compiled where that interpreter is here, else as they are."""
    for python in pythons:
        words = ("-m", "compileall", "-q", "-b", "--invalidation-mode", "unchecked-hash")
        subprocess.run(
            [python, "-ISB", *words, "-s", library, library],
            env={"PATH": os.defpath, "PYTHONHASHSEED": "0"},
            check=True,
        )
    return library.rglob("*.pyc" if pythons else "*.py")


def icon(drawing: Path) -> bytes:
    """Return a drawing as an icon of Windows, in every size that it asks for.

    Source: Microsoft, "Icons" (ICONDIR, ICONDIRENTRY); pictures in PNG since Windows Vista.
    """
    pictures = [
        _said("rsvg-convert", "-w", str(size), "-h", str(size), str(drawing))
        for size in _ICON_SIZES
    ]
    head, place = struct.pack("<HHH", 0, 1, len(pictures)), 6 + 16 * len(pictures)
    for size, picture in zip(_ICON_SIZES, pictures, strict=True):
        head += struct.pack("<BBBBHHII", *(size % 256,) * 2, 0, 0, 1, 32, len(picture), place)
        place += len(picture)
    return head + b"".join(pictures)


def compile_starter(target: Path, how: Sequence[str], work: Path, about: Release) -> None:
    """Make a program for Windows that starts ours."""
    for name in ("start.c", "start.rc", "start.manifest"):
        (work / name).write_text(about.fill(name, FILE=target.name), "utf-8")
    _said("x86_64-w64-mingw32-windres", "start.rc", "resources.o", folder=work)
    words = ("-Os", "-s", "-municode", "-Wall", "-Werror", "-Wl,--no-insert-timestamp")
    compiler = ("x86_64-w64-mingw32-gcc", *words, *how)
    _said(*compiler, "start.c", "resources.o", "-o", str(target), folder=work)


def pack_folder(root: Path, target: Path, about: Release) -> Path:
    """Pack the folder for those who install nothing; return the archive."""
    files = sorted(path for path in root.rglob("*") if path.is_file())
    _pack(files, root.parent, target, about)
    return target


def _pack(files: Sequence[Path], root: Path, target: Path, about: Release) -> None:
    moment = datetime.fromtimestamp(about.made_at, UTC).timetuple()[:6]
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED, compresslevel=9) as archive:
        for path in files:
            entry = zipfile.ZipInfo(path.relative_to(root).as_posix(), moment)
            entry.compress_type, entry.create_system = zipfile.ZIP_DEFLATED, 0
            archive.writestr(entry, path.read_bytes())


def pack_setup(root: Path, work: Path, target: Path, about: Release) -> Path:
    """Make the set-up from the folder; return it."""
    sizes = [path.stat().st_size for path in root.rglob("*") if path.is_file()]
    (work / "files.nsh").write_text("".join(f"{line}\n" for line in file_lines(root)), "utf-8")
    script = about.fill("setup.nsi", SIZE=str(sum(-(-size // 1024) for size in sizes)))
    (work / "setup.nsi").write_text(script, "utf-8")
    words = ("-V2", "-WX", "-INPUTCHARSET", "UTF8", f"-DOUT={target}", "setup.nsi")
    _said("makensis", *words, folder=work, made_at=about.made_at)
    return target


def file_lines(root: Path) -> Iterator[str]:
    """Yield the set-up's lines for every file, in an order that no disk decides."""
    for folder in sorted({path.parent for path in root.rglob("*") if path.is_file()}):
        inside = "\\".join(("$INSTDIR", *folder.relative_to(root).parts))
        yield f'SetOutPath "{inside}"'
        for path in sorted(one for one in folder.iterdir() if one.is_file()):
            yield f'File "{path}"'


def _said(*words: str, folder: Path | None = None, made_at: int = 0) -> bytes:
    done = subprocess.run(
        words,
        cwd=folder,
        env={**os.environ, "SOURCE_DATE_EPOCH": str(made_at), "LC_ALL": "C.UTF-8"},
        capture_output=True,
        check=False,
    )
    if done.returncode:
        told = (done.stdout + done.stderr).decode(errors="replace")[-2000:]
        raise SetUpError(f"{words[0]} failed:\n{told}", "Put that right, then the same again.")
    return done.stdout


def _in_groups(text: str) -> Iterator[str]:
    """Yield a hash in pieces that an eye can follow."""
    return (text[start : start + 4] for start in range(0, len(text), 4))


def _sha256(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
