# SPDX-License-Identifier: Apache-2.0
"""The Python names that ``python.md`` shows keep working.

Each line of ``data/documented-names.txt`` is one promise:

    module:name                   the name exists; ``f().x`` is a member of what ``f`` returns
    module:name(first, key=)      it takes ``first`` by position or name, and ``key`` by name
    module:name(_)                it takes one argument by position
    module:Enum.MEMBER = value    the member has this value
"""

import dataclasses
import importlib
import inspect
import re
import subprocess
import sys
import typing

import pytest

from approver_gui import errors
from tests.guides import ROOT, code_in, page_text, quoted_names

PROMISES = (ROOT / "tests/data/documented-names.txt").read_text("utf-8").splitlines()
PROMISE = re.compile(r"([\w.]+):((?:\w+(?:\(\))?\.)*\w+)(?:\((.*)\)| = (.+))?")
LINUX_ONLY = ("hsm.cloudhsm_cli", "hsm.executor_session", "flows.", "dependencies")


def class_in(hint):
    """Return the class in a hint such as ``tuple[Entry, ...]`` or ``Key | None``."""
    arguments = typing.get_args(hint)
    return class_in(arguments[0]) if arguments else hint


def member(owner, name):
    """Return an attribute, or the type of a field or of a function's result."""
    if name.endswith("()"):
        function = getattr(owner, name.removesuffix("()"))
        return class_in(typing.get_type_hints(function)["return"])
    if dataclasses.is_dataclass(owner) and name in owner.__dataclass_fields__:
        return class_in(typing.get_type_hints(owner)[name])
    if inspect.isclass(owner) and not hasattr(owner, name):
        assert re.search(rf"self\.{name}\b[^=\n]*= ", inspect.getsource(owner.__init__))
        return None
    return getattr(owner, name)


def assert_accepts(function, arguments):
    parameters = inspect.signature(function).parameters
    signature = inspect.Signature([it for it in parameters.values() if it.name != "self"])
    positional = [name for name in arguments if not name.endswith("=")]
    keywords = {name.removesuffix("="): None for name in arguments if name.endswith("=")}
    signature.bind(*positional, **keywords)
    for promised, actual in zip(positional, signature.parameters, strict=False):
        assert promised in ("_", actual)


@pytest.mark.parametrize("promise", PROMISES)
def test_documented_name_works_as_shown(promise):
    module, path, arguments, value = PROMISE.fullmatch(promise).groups()
    if sys.platform == "win32" and module.startswith(LINUX_ONLY):
        pytest.skip("the HSM adapter needs Linux")

    found = importlib.import_module(f"approver_gui.{module}")
    for name in path.split("."):
        found = member(found, name)

    if arguments is not None:
        assert_accepts(found, re.findall(r"\w+=?", arguments))
    if value is not None:
        assert found.value == value


def test_every_name_that_the_page_quotes_or_imports_is_promised():
    text = page_text("python.md")
    imported = re.findall(r"^from approver_gui(\S*) import (.+)", code_in(text), re.M)
    quoted = [name for name in quoted_names(text) if re.fullmatch(r"[\w.]+(\(.*\))?", name)]
    shown = set(re.findall(r"\w+", str([imported, quoted])))
    not_ours = {"approver_gui", "cryptography", "pexpect", "None", "ValueError"}

    assert shown - not_ours - set(re.findall(r"\w+", " ".join(PROMISES))) == set()


def test_unknown_outcome_is_an_approver_error():
    assert issubclass(errors.HsmOutcomeUnknownError, errors.ApproverError)


def test_importing_the_package_installs_no_import_hook():
    code = (
        "import sys; before = [*sys.meta_path]; import approver_gui.signing;"
        " assert sys.meta_path == before"
    )
    subprocess.run([sys.executable, "-c", code], cwd=ROOT, check=True)
