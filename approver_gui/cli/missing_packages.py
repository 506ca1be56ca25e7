# SPDX-License-Identifier: Apache-2.0
"""Detect a missing display, library or Python package and suggest a fix.

The set-up script for a checkout also reads the library tables, using only the Python standard
library.
"""

import re
import sys
from collections.abc import Iterable, Mapping
from pathlib import Path

from approver_gui import system
from approver_gui.cli.terminal import Terminal
from approver_gui.errors import ApproverError, HsmUnreachableError, NotInstalledError
from approver_gui.text import Sentence, say, verbatim

# --- Shared libraries and their Debian packages ---


def _debian_packages(libraries: str) -> Mapping[str, str]:
    """Map each library to its Debian package.

    All but two package names can be derived from the library name.
    """
    named = {"libglib-2.0.so.0": "libglib2.0-0", "libz.so.1": "zlib1g"}
    for name in libraries.split():
        stem, _, version = name.lower().partition(".so.")
        named.setdefault(name, f"{stem}{'-' if stem[-1].isdigit() else ''}{version}")
    return {name: named[name] for name in libraries.split()}


# Libraries that PySide6 links against but does not bundle (from readelf -d).
QT_LIBRARIES = _debian_packages(
    "libEGL.so.1 libGL.so.1 libX11.so.6 libdbus-1.so.3 libfontconfig.so.1 libfreetype.so.6"
    " libglib-2.0.so.0 libstdc++.so.6 libxkbcommon.so.0 libz.so.1 libzstd.so.1"
)
# Libraries that the xcb and wayland platform plugins need to open a window.
X11_LIBRARIES = _debian_packages(
    "libX11-xcb.so.1 libxcb-cursor.so.0 libxcb-icccm.so.4 libxcb-image.so.0"
    " libxcb-keysyms.so.1 libxcb-randr.so.0 libxcb-render-util.so.0 libxcb-render.so.0"
    " libxcb-shape.so.0 libxcb-shm.so.0 libxcb-sync.so.1 libxcb-util.so.1 libxcb-xfixes.so.0"
    " libxcb-xkb.so.1 libxcb.so.1 libxkbcommon-x11.so.0"
)
WAYLAND_LIBRARIES = _debian_packages(
    "libwayland-client.so.0 libwayland-cursor.so.0 libwayland-egl.so.1"
)
LOADERS_LIST = Path("/etc/ld.so.cache")
RELEASE = system.OS_RELEASE
_NOT_FOUND = re.compile(r"(lib[\w.+-]+\.so(?:\.\d+)*): cannot open shared object file")
_ARCH_PACKAGES = {
    "libglvnd": ("libEGL", "libGL"),
    "libx11": ("libX11", "libX11-xcb"),
    "dbus": ("libdbus-1",),
    "fontconfig": ("libfontconfig",),
    "freetype2": ("libfreetype",),
    "glib2": ("libglib-2.0",),
    "gcc-libs": ("libstdc++",),
    "libxkbcommon": ("libxkbcommon",),
    "libxkbcommon-x11": ("libxkbcommon-x11",),
    "zlib": ("libz",),
    "zstd": ("libzstd",),
    "wayland": ("libwayland-client", "libwayland-cursor", "libwayland-egl"),
    "xcb-util": ("libxcb-util",),
    "xcb-util-cursor": ("libxcb-cursor",),
    "xcb-util-wm": ("libxcb-icccm",),
    "xcb-util-image": ("libxcb-image",),
    "xcb-util-keysyms": ("libxcb-keysyms",),
    "xcb-util-renderutil": ("libxcb-render-util",),
}
"""The Arch Linux packages of the libraries above. All other libraries are in libxcb."""
ALL_LIBRARIES = {**QT_LIBRARIES, **X11_LIBRARIES, **WAYLAND_LIBRARIES}


def named_missing(loader_message: str) -> str:
    match = _NOT_FOUND.search(loader_message)
    return match[1] if match else ""


def all_missing(named: str, loaders_list: Path = LOADERS_LIST) -> tuple[str, ...]:
    """Return all missing Qt libraries, because the loader reports only the first."""
    try:
        known = loaders_list.read_bytes()
    except OSError:
        return (named,)
    required = {**QT_LIBRARIES, **X11_LIBRARIES}
    # The cache lists each library by its bare name or at the end of a path.
    installed = {
        part.rpartition(b"/")[2].decode("ascii", "replace") for part in known.split(b"\0")
    }
    others = (name for name in required if name not in installed)
    return tuple(dict.fromkeys((named, *others)))


def library_package(library: str, manager: str) -> str:
    """Return the name under which a package manager installs a library, or "" if unknown."""
    if manager in ("dnf", "zypper"):
        return f"{library}()(64bit)"
    if library not in ALL_LIBRARIES:
        return ""
    if manager == "pacman":
        stem = library.partition(".so")[0]
        return next((name for name, stems in _ARCH_PACKAGES.items() if stem in stems), "libxcb")
    return ALL_LIBRARIES[library] if manager == "apt-get" else ""


def install_line(libraries: Iterable[str], release: Path = RELEASE) -> str:
    """Return the command that installs these libraries on this system, or "" if unknown."""
    manager = system.package_manager(release)
    packages = sorted({library_package(name, manager) for name in libraries} - {""})
    return system.install_command(manager, packages) if packages else ""


# --- Display and Python packages ---

_PACKAGES: Mapping[str, str] = {
    "PySide6": "PySide6-Essentials>=6.12.1",
    "shiboken6": "PySide6-Essentials>=6.12.1",
    "cryptography": "cryptography",
    "keyring": "keyring",
    "pexpect": "pexpect",
    "Crypto": "pycryptodome",
    "boto3": "boto3",
    "botocore": "boto3",
    "pkcs11": "python-pkcs11",
}
"""The pip requirement that provides each module."""
_SCREENS = ("DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM")


def has_screen(terminal: Terminal, environ: Mapping[str, str]) -> bool:
    """Return whether a display is available, and print a message if not.

    Without this check, Qt would abort the process.
    """
    if sys.platform != "linux" or any(environ.get(name) for name in _SCREENS):
        return True
    terminal.remark(
        "approver-gui: cannot open a window because no display is available.\n  Use a command"
        " instead; approver-gui --help lists them."
    )
    return False


def extra_missing(
    error: ImportError,
    *,
    is_packaged: bool = bool(sys.flags.no_site),  # the Debian package starts Python with -S
) -> ImportError | ApproverError:
    """Return the exception to raise for a failed import.

    If a known dependency is missing, this is an error that explains how to install it.
    Otherwise it is the original ImportError.
    """
    if library := named_missing(str(error)):
        return library_missing(library)
    if "DLL load failed" in str(error) or (is_packaged and system.IS_WINDOWS):
        return cannot_load(str(error))
    name = (error.name or "").partition(".")[0]
    if name not in _PACKAGES:
        return error
    return _package_missing(name, is_packaged=is_packaged)


def _package_missing(name: str, *, is_packaged: bool) -> ApproverError:
    command = pip_line(name)
    hint = say("Install it: {command}").format(command=command)
    if name == "pexpect":
        return HsmUnreachableError(
            say("Coordinator support is not installed"),
            say("The pexpect package, which is needed to run cloudhsm-cli, is missing."),
            hint,
        )
    if name in ("boto3", "botocore"):
        hint = say("Do these steps manually, or install the package: {command}").format(
            command=command
        )
        if is_packaged:
            hint = say(
                "Do these steps manually, or run Approver GUI from a Python environment."
            )
        return HsmUnreachableError(
            say("AWS support is not installed"),
            say("The boto3 package is not installed. Nothing was sent to AWS."),
            hint,
        )
    if name == "pkcs11":
        return NotInstalledError(
            say("Smart card support is not installed"),
            say("The python-pkcs11 package, which is needed for smart cards, is missing."),
            hint,
        )
    detail = say("The module {name} is not installed in this Python environment.").format(
        name=name
    )
    return NotInstalledError(say("A required package is missing"), detail, hint)


def cannot_load(cause: str) -> NotInstalledError:
    """Return the error for a library or module that Windows cannot load."""
    return NotInstalledError(
        say("Cannot load part of the program"),
        verbatim(cause),
        say("Install Approver GUI again. If that fails, check whether antivirus blocks it."),
    )


def library_missing(library: str) -> NotInstalledError:
    libraries = all_missing(library)
    line = install_line(libraries)
    return NotInstalledError(
        say("Qt cannot open a window"),
        say("These system libraries are missing: {names}.").format(
            names=Sentence(", ".join(libraries))
        ),
        say("Install them: {command}").format(command=verbatim(line))
        if line
        else say("Install them with this system's package manager."),
    )


def pip_line(module: str, prefix: str = sys.prefix) -> Sentence:
    return verbatim(system.pip_command(_PACKAGES[module], prefix))
