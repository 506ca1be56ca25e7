# SPDX-License-Identifier: Apache-2.0
"""Locate the resources folder and load the German translations, without Qt.

In a checkout the folder is next to the package. In a wheel it is inside the package, as
``_resources``.
"""

import re
from functools import cache
from pathlib import Path

_PACKAGE = Path(__file__).parent
_ESCAPED = (("lt", "<"), ("gt", ">"), ("quot", '"'), ("apos", "'"), ("amp", "&"))
"""The XML entities to unescape. ``amp`` must be last."""


def resources() -> Path:
    checkout = _PACKAGE.parent / "resources"
    return checkout if checkout.is_dir() else _PACKAGE / "_resources"


@cache
def german() -> dict[str, str]:
    return read_translations(resources() / "i18n" / "approver_gui_de.ts")


def read_translations(path: Path) -> dict[str, str]:
    """Return the finished translations in a Qt .ts file, keyed by their English text.

    The .ts file is read directly. A compiled file would have to be built for every installation
    method, and looking up messages in it would be slower than reading the .ts file.
    """
    pair = r"<source>([^<]*)</source>\s*<translation>([^<]*)</translation>"
    pairs = re.finditer(pair, path.read_text("utf-8"))  # findall would block other threads
    return {_unescaped(match[1]): _unescaped(match[2]) for match in pairs}


def _unescaped(text: str) -> str:
    if "&" in text:
        for name, letter in _ESCAPED:
            text = text.replace(f"&{name};", letter)
    return text
