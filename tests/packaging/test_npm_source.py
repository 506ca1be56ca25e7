# SPDX-License-Identifier: Apache-2.0
"""Tests downloads with the real npm, from a registry that runs on the loopback interface."""

import base64
import hashlib
import io
import json
import shutil
import tarfile
from dataclasses import replace
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

import pytest
from tooling import npm_source
from tooling.machine import SetUpError

pytestmark = [pytest.mark.linux_only("dev.py does not run on Windows"), pytest.mark.long]
needs_npm = pytest.mark.skipif(shutil.which("npm") is None, reason="needs npm")
MANIFEST = {"name": "sample", "version": "1.0.0"}


def write_package(folder) -> npm_source.NpmPackage:
    files = {"package/package.json": json.dumps(MANIFEST).encode(), "package/bin/tool": b"tool"}
    path = folder / "sample-1.0.0.tgz"
    with tarfile.open(path, "w:gz") as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))
    digest = base64.b64encode(hashlib.sha512(path.read_bytes()).digest()).decode()
    (package,) = npm_source.locked(f"# a comment\nsample@1.0.0 sha512-{digest}\n")
    return package


@pytest.fixture
def published(tmp_path, monkeypatch):
    """A package in the registry that npm is configured to use."""
    package, handler = write_package(tmp_path), SimpleHTTPRequestHandler
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(handler, directory=tmp_path)) as server:
        address = f"http://127.0.0.1:{server.server_port}/"
        version = {**MANIFEST, "dist": {"tarball": address + package.file}}
        index = {"name": "sample", "versions": {"1.0.0": version}}
        (tmp_path / "sample").write_text(json.dumps(index))
        monkeypatch.setenv("NPM_CONFIG_REGISTRY", address)
        monkeypatch.setenv("NPM_CONFIG_CACHE", str(tmp_path / "npm"))
        monkeypatch.setenv("NPM_CONFIG_NOPROXY", "127.0.0.1")
        Thread(target=server.serve_forever).start()
        yield package
        server.shutdown()


@needs_npm
def test_damaged_archive_is_downloaded_again_and_extracted(published, tmp_path):
    (cache := tmp_path / "with spaces").mkdir()
    (cache / published.file).write_bytes(b"truncated")
    npm_source.download([published], cache)
    npm_source.extract(cache / published.file, ["tool"], cache)
    assert sorted(path.name for path in cache.iterdir()) == [published.file, "tool"]
    assert (cache / "tool").read_bytes() == b"tool"


@needs_npm
def test_archive_with_another_hash_is_refused_and_deleted(published, tmp_path):
    with pytest.raises(SetUpError, match="does not match the hash"):
        npm_source.download([replace(published, integrity="sha512-AAAA")], tmp_path / "cache")
    assert list((tmp_path / "cache").iterdir()) == []


@needs_npm
def test_download_error_names_the_file_to_copy_into_the_cache_manually(published, tmp_path):
    with pytest.raises(SetUpError, match="Cannot download") as raised:
        npm_source.download([replace(published, version="2.0.0")], tmp_path / "cache")
    assert f"copy sample-2.0.0.tgz into {tmp_path / 'cache'}" in raised.value.remedy


def test_cached_archive_does_not_need_npm(tmp_path, monkeypatch):
    package = write_package(tmp_path)
    monkeypatch.setenv("PATH", str(tmp_path))
    npm_source.download([package], tmp_path)
    assert package.is_in(tmp_path)
