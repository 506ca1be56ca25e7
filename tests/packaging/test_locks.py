# SPDX-License-Identifier: Apache-2.0
"""Tests that lock files pin hashes, name no host and agree with pyproject.toml."""

import re
import tomllib
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from release.tree import pinned
from tooling import chains_check, mutation_check, npm_source
from tooling.environment import LOCKS
from tooling.pki_check import PKILINT_LOCK
from windows import conda_source

ROOT = Path(__file__).parents[2]
PACKAGING = ROOT / "packaging/locks"
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text("utf-8"))
EXTRAS = PROJECT["project"]["optional-dependencies"]
RUN_TIME = [
    *PROJECT["project"]["dependencies"],
    *(line for extra in ("card", "codes", "coins", "coordinator") for line in EXTRAS[extra]),
]
PIN = re.compile(r"([a-z0-9-]+)==([0-9][0-9a-z.]*)(?: ; ([^\\]+?))? *(?:\\|$)")
HASH = re.compile(r"--hash=sha256:[0-9a-f]{64}")
MARKERS = {
    None,
    "sys_platform == 'linux'",
    "sys_platform == 'win32'",
    "platform_python_implementation != 'PyPy'",
    "implementation_name != 'PyPy' and platform_python_implementation != 'PyPy'",
}


def pins(part: str) -> dict[str, tuple[str, str | None, int]]:
    """Map each locked package to its version, environment marker and hash count."""
    text = (PACKAGING / LOCKS[part]).read_text("utf-8")
    lines = [line for line in text.splitlines() if not line.lstrip().startswith("#")]
    result = {}
    for requirement in re.split(r"\n(?=\S)", "\n".join(lines)):
        match = PIN.match(requirement)
        assert match, requirement
        result[match[1]] = (match[2], match[3], len(HASH.findall(requirement)))
    return result


def names(requirements: list[str]) -> set[str]:
    return {re.split(r"[<>=!~ ;\[]", line)[0].lower() for line in requirements}


@pytest.mark.parametrize("part", LOCKS)
def test_lock_pins_every_package_with_hashes_and_has_no_urls_or_options(part: str):
    for name, (version, marker, hashes) in pins(part).items():
        assert version, name
        assert hashes, name
        assert marker in MARKERS, name
    text = (PACKAGING / LOCKS[part]).read_text("utf-8")
    assert "://" not in text
    assert [line for line in text.splitlines() if line.startswith("-")] == []


@pytest.mark.parametrize(
    ("part", "requirements"),
    [
        ("run", RUN_TIME),
        ("aws", EXTRAS["aws"]),
        ("dev", PROJECT["dependency-groups"]["tools"]),
    ],
)
def test_each_lower_bound_is_the_locked_version(part, requirements):
    locked = pins(part)
    for requirement in map(Requirement, requirements):
        assert str(requirement.specifier) == f">={locked[requirement.name.lower()][0]}"


def test_run_and_aws_lock_files_together_contain_every_optional_dependency():
    requirements = [line for extra in EXTRAS.values() for line in extra]
    assert names(requirements) <= {*pins("run"), *pins("aws")}


def test_dev_dependency_group_has_the_tools_and_every_optional_dependency():
    included, *requirements = PROJECT["dependency-groups"]["dev"]
    assert included == {"include-group": "tools"}
    assert set(requirements) == {line for extra in EXTRAS.values() for line in extra}


def test_package_dependency_group_equals_the_build_requirements():
    assert PROJECT["dependency-groups"]["package"] == PROJECT["build-system"]["requires"]


def test_lock_files_pin_shared_packages_to_the_same_version():
    versions = {(name, pin[0]) for part in LOCKS for name, pin in pins(part).items()}
    assert len(versions) == len(dict(versions))


def test_shipped_lock_contains_no_development_or_aws_packages():
    tools = PROJECT["dependency-groups"]["tools"]
    assert not names([*tools, *EXTRAS["aws"]]) & set(pins("run"))


def test_pki_tools_are_pinned_by_hash_without_urls():
    pkilint, openssl = (
        lock.read_text("utf-8") for lock in (PKILINT_LOCK, conda_source.OPENSSL_LOCK)
    )
    assert re.search(r"^pkilint==\S+ \\\n +--hash=sha256:", pkilint, re.M)
    assert [package.name for package in conda_source.locked(openssl)] == ["openssl"]
    assert "://" not in pkilint + openssl


def test_mutmut_is_pinned_by_hash_without_urls():
    lock = mutation_check.LOCK.read_text("utf-8")
    assert re.search(r"^mutmut==\S+ \\\n +--hash=sha256:", lock, re.M)
    assert "://" not in lock


def test_blockchain_tools_are_pinned_by_hash_without_urls():
    tools, build, npm = (
        lock.read_text("utf-8")
        for lock in (chains_check.LOCK, chains_check.BUILD_LOCK, npm_source.LOCK)
    )
    for group, lock in (("chains", tools), ("chains-build", build)):
        versions = {package.name: package.version for package in pinned(lock, ())}
        assert len(versions) == len(re.findall(r"^\w", lock, re.M))
        for requirement in map(Requirement, PROJECT["dependency-groups"][group]):
            assert versions[requirement.name] in requirement.specifier, requirement
    assert [package.file for package in npm_source.locked(npm)] == [
        "foundry-rs-anvil-linux-amd64-1.7.1.tgz",
        "safe-global-safe-contracts-1.4.1.tgz",
        "safe-global-safe-deployments-1.37.63.tgz",
    ]
    assert "://" not in tools + build + npm


def test_blockchain_tools_are_not_installed_with_the_program():
    tools = names(PROJECT["dependency-groups"]["chains"])
    assert not tools & {name for part in LOCKS for name in pins(part)}


def test_plain_installation_on_linux_includes_the_coordinator_extra():
    on_linux = {f"{line}; sys_platform == 'linux'" for line in EXTRAS["coordinator"]}
    assert on_linux
    assert on_linux <= {*PROJECT["project"]["dependencies"]}
