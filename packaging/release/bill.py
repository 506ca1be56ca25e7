# SPDX-License-Identifier: Apache-2.0
"""Creates a CycloneDX 1.5 bill of materials (SBOM) from a package's file tree.

Source: CycloneDX v1.5 JSON reference; Package URL specification.
"""

import hashlib
import json
from collections.abc import Iterator, Mapping
from datetime import UTC, datetime
from email.message import Message
from email.parser import HeaderParser
from pathlib import Path
from typing import Any
from uuid import NAMESPACE_URL, uuid5

OWN = "approver-gui"
_LIBRARIES = {".so", ".dll", ".pyd", ".exe"}
_FONTS = {
    "Inter-*.otf": ("The Inter Project Authors", "OFL-1.1"),
    "DejaVuSansMono.ttf": ("Bitstream, Inc. and the DejaVu authors", "Bitstream-Vera"),
}
"""The author and the SPDX licence of each bundled font."""


def bill(
    tree: Path,
    copied: Mapping[str, str],
    licences: Mapping[str, str],
    version: str,
    made_at: int,
) -> str:
    """Return the SBOM of a tree of packages as JSON.

    Args:
        tree: The folder into which the wheels were unpacked.
        copied: The package URL of each library that does not come from a wheel.
        licences: The licence of Python and of each of its libraries, by package URL.
        version: The program's version.
        made_at: The build time as a Unix timestamp.
    """
    components = [
        *_runtimes(licences),
        *_distributions(tree),
        *_libraries(tree, copied),
        *_fonts(tree),
    ]
    document = {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "serialNumber": f"urn:uuid:{uuid5(NAMESPACE_URL, json.dumps(components))}",
        "version": 1,
        "metadata": {
            "timestamp": f"{datetime.fromtimestamp(made_at, UTC):%Y-%m-%dT%H:%M:%SZ}",
            "component": {
                "type": "application",
                "bom-ref": OWN,
                "name": OWN,
                "version": version,
                "licenses": [{"license": {"id": "Apache-2.0"}}],
            },
        },
        "components": components,
    }
    return json.dumps(document, indent=1, ensure_ascii=False) + "\n"


def _runtimes(licences: Mapping[str, str]) -> Iterator[dict[str, Any]]:
    """Yield an SBOM component for Python and for each of its libraries."""
    for purl, licence in sorted(licences.items()):
        name, _at, version = purl.partition("?")[0].rpartition("/")[2].partition("@")
        yield {
            "type": "library",
            "bom-ref": purl,
            "name": name,
            "version": version,
            "purl": purl,
            "licenses": [{"license": {"name": licence}}],
        }


def _distributions(tree: Path) -> Iterator[dict[str, Any]]:
    """Yield an SBOM component for each wheel, based on its metadata."""
    for path in sorted(tree.rglob("*.dist-info/METADATA")):
        metadata = HeaderParser().parsestr(path.read_text("utf-8"))
        name = str(metadata["Name"])
        version = str(metadata["Version"])
        if name != OWN:
            purl = f"pkg:pypi/{name.lower().replace('_', '-')}@{version}"
            licence = (
                {"licenses": [{"license": {"name": _licence(metadata)}}]}
                if _licence(metadata)
                else {}
            )
            yield {
                "type": "library",
                "bom-ref": purl,
                "name": name,
                "version": version,
                "purl": purl,
                **licence,
            }


def _licence(metadata: Message) -> str:
    """Return a wheel's licence from its licence fields or its classifiers."""
    classes = (
        line.rpartition(" :: ")[2]
        for line in metadata.get_all("Classifier", [])
        if line.startswith("License :: ")
    )
    return str(
        metadata["License-Expression"]
        or ", ".join(classes)
        or str(metadata["License"] or "").split("\n")[0]
    )


def _fonts(tree: Path) -> Iterator[dict[str, Any]]:
    """Yield an SBOM component for each file of the bundled fonts, with its hash and licence."""
    files = ((path, *_FONTS[name]) for name in _FONTS for path in tree.rglob(f"fonts/{name}"))
    for path, author, licence in sorted(files):
        place = path.relative_to(tree).as_posix()
        yield {
            "type": "file",
            "bom-ref": place,
            "name": place,
            "author": author,
            "licenses": [{"license": {"id": licence}}],
            "hashes": [
                {"alg": "SHA-256", "content": hashlib.sha256(path.read_bytes()).hexdigest()}
            ],
        }


def _libraries(tree: Path, copied: Mapping[str, str]) -> Iterator[dict[str, Any]]:
    """Yield an SBOM component for each shared library, with its hash and origin."""
    for path in sorted(file for file in tree.rglob("*") if _LIBRARIES & set(file.suffixes)):
        place = str(path.relative_to(tree))
        purl = copied.get(path.name, "")
        version = purl.partition("?")[0].rpartition("@")[2]
        origin = {"version": version, "purl": purl} if purl else {}
        yield {
            "type": "file",
            "bom-ref": place,
            "name": place,
            "hashes": [
                {"alg": "SHA-256", "content": hashlib.sha256(path.read_bytes()).hexdigest()}
            ],
            **origin,
        }
