# SPDX-License-Identifier: Apache-2.0
"""Finds the translatable messages in the program's source."""

import ast
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from string import Formatter

SOURCE_FOLDER = Path(__file__).parents[1] / "approver_gui"


@cache
def calls_in(source: str) -> tuple[ast.Call, ...]:
    """Return every call in the source of the form ``name(...)``.

    The result is cached, because most tests scan all source files.
    """
    nodes = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call))
    return tuple(node for node in nodes if isinstance(node.func, ast.Name))


def source_files() -> Iterator[tuple[str, str]]:
    for path in sorted(SOURCE_FOLDER.rglob("*.py")):
        yield path.relative_to(SOURCE_FOLDER).as_posix(), path.read_text("utf-8")


def message_of(node: ast.AST) -> str:
    """Return the message of a ``tr`` or ``say`` call, or "" for any other node."""
    match node:
        case ast.Call(ast.Name("tr" | "say"), [ast.Constant(text), *_]):
            return str(text)
    return ""


def placeholders(sentence: str) -> list[str]:
    return sorted(name for _, name, _, _ in Formatter().parse(sentence) if name is not None)
