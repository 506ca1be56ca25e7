# SPDX-License-Identifier: Apache-2.0
"""Choose the file name of an approver's reply."""

import os
import re
from collections.abc import Callable
from functools import partial
from pathlib import Path

from approver_gui.flows.approving.sheet import sheet_path_for
from approver_gui.flows.exchange.operation_names import source_stem
from approver_gui.flows.files import numbered
from approver_gui.flows.folder_timeout import (
    SilentFolderError,
    ask_quickly,
    time_limited,
)

_UNSAFE_IN_NAME = re.compile(r"[^A-Za-z0-9_]")


def reply_stem(token_path: Path, username: str, kind: str) -> str:
    """Return ``<token>.<user>.<kind>``, by which a coordinator knows a reply's operation."""
    stem = source_stem(token_path)
    if username:
        stem += "." + _UNSAFE_IN_NAME.sub("_", username)
    return f"{stem}.{kind}"


def unused_reply_path(
    token_path: Path, username: str, kind: str, ending: str = ".json", *, may_wait: bool = True
) -> Path:
    """Return ``<token>.<user>.<kind><ending>`` next to the token, numbered if that is in use.

    If the folder does not respond, the name has no number. A window's thread must pass
    ``may_wait=False``.
    """
    stem = reply_stem(token_path, username, kind)

    def first_unused() -> Path:
        paths = (token_path.with_name(name) for name in numbered(stem, ending))
        return next(path for path in paths if not _is_in_use(path, username))

    unnumbered = token_path.with_name(stem + ending)
    if not may_wait:
        return ask_quickly(token_path.parent, first_unused, unnumbered)
    try:
        return time_limited(token_path.parent, first_unused)
    except SilentFolderError:
        return unnumbered


def public_key_path_for(reply: Path, username: str) -> Path:
    """Return the path of the public key that is saved with a signed registration."""
    stem = reply.name.removesuffix(".json").removesuffix(".signed").removesuffix(f".{username}")
    return reply.with_name(f"{stem}.{_UNSAFE_IN_NAME.sub('_', username)}.public.pem")


def reply_companions(username: str) -> tuple[Callable[[Path], Path], ...]:
    """Return functions that give the paths of the files that may be saved with a reply."""
    return sheet_path_for, partial(public_key_path_for, username=username)


def _is_in_use(path: Path, username: str) -> bool:
    companions = (path_for(path) for path_for in reply_companions(username))
    return any(map(os.path.lexists, (path, *companions)))
