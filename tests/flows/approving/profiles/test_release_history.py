# SPDX-License-Identifier: Apache-2.0
"""Tests for the history of a key that signs software releases."""

import gzip
import hashlib
import zlib
from dataclasses import replace
from itertools import permutations

import pytest

from approver_gui.flows.approving.history_types import ClusterKey
from approver_gui.flows.approving.profiles.earlier_payloads import EarlierPayloads
from approver_gui.flows.approving.profiles.options import ProfileChange
from approver_gui.flows.approving.profiles.setup_test_file import setup_test
from approver_gui.payloads.history.release_files import release_file
from approver_gui.payloads.preview import MAX_DRAWN_BYTES
from approver_gui.signing.checks import Verdict
from tests.builders import NOW
from tests.flows.approving.operation import (
    DESPITE_FINDINGS,
    KEY,
    MARCH,
    RSA_ARGUMENTS,
    Request,
    open_next,
    paying,
)
from tests.payloads.real_life import EVERY, SUPPLIERS


def archive(name="app-1.0.tar.gz", content=b"first"):
    return Request(gzip.compress(content, mtime=0), name, sheet={"arguments": RSA_ARGUMENTS})


def absent(request):
    return replace(request, tampered=lambda folder: (folder / request.name).unlink())


def checksums(request, name="hashes.txt"):
    digest = hashlib.sha256(request.payload).hexdigest()
    return Request(f"{digest}  {request.name}\n".encode(), name)


def approve(approver, *requests):
    for request in requests:
        approver.approve(open_next(approver, request), DESPITE_FINDINGS)


def history_findings(approver, request, mark="doubt"):
    findings = open_next(approver, request).findings
    return " ".join(str(it.words) for it in findings if (it.check_id, it.mark) == ("S10", mark))


SETUP_TEST = Request(*reversed(setup_test("cluster-abc234", NOW)))
ARCHIVE = archive()
CHANGED = archive(content=b"second")
PACKAGE = Request(EVERY["paygate-2.4.1.hdr"], "paygate-2.4.1.hdr")
TRANSFER = Request(
    b":20:REF1\n:32A:260330EUR98000,00\n:59:/DE89370400440532013000\nAcme GmbH\n", "order.txt"
)


@pytest.mark.parametrize("first", [ARCHIVE, absent(ARCHIVE), MARCH, checksums(ARCHIVE)])
def test_setup_test_is_not_an_earlier_payload(approver, first):
    approve(approver, SETUP_TEST)
    opened = open_next(approver, first)
    assert opened.verdict is Verdict.GOOD
    assert not {"S8", "S10", "S13"} & {finding.check_id for finding in opened.findings}


@pytest.mark.parametrize(
    ("first", "second"),
    [
        *permutations(
            (ARCHIVE, absent(archive("b.zip", b"b")), checksums(archive("c")), PACKAGE), 2
        )
    ],
)
def test_parts_of_a_release_belong_together(approver, first, second):
    approve(approver, first)
    assert not history_findings(approver, second)
    assert not history_findings(approver, second, "note")


def test_image_that_is_too_large_for_its_own_checksum_gets_no_warning(approver):
    small = EVERY["gateway-6.1.img"]
    approve(approver, Request(small, "gateway-6.1.img"))
    content = bytes(MAX_DRAWN_BYTES)
    header = bytearray(small[:64])
    header[4:8] = bytes(4)
    header[12:16] = len(content).to_bytes(4)
    header[24:28] = zlib.crc32(content).to_bytes(4)
    header[4:8] = zlib.crc32(header).to_bytes(4)
    opened = open_next(approver, Request(bytes(header) + content, "gateway-6.2.img"))
    assert "checksum" in {check.name for check in opened.attached_sheet.preview.unchecked}
    assert opened.verdict is Verdict.GOOD


def test_checksum_list_stored_as_plain_text_is_recognised(approver):
    approve(approver, checksums(ARCHIVE, "SHA256SUMS"))
    (path,) = approver.folder.rglob("history/*.jsonl")
    mark = b'"checksums",'
    assert mark in path.read_bytes()
    path.write_bytes(path.read_bytes().replace(mark, b" " * len(mark)))
    assert not history_findings(approver, ARCHIVE)


@pytest.mark.parametrize("later", [ARCHIVE, absent(ARCHIVE)])
@pytest.mark.parametrize(
    "earlier",
    [
        (MARCH,),
        (MARCH, checksums(ARCHIVE)),
        (TRANSFER, checksums(ARCHIVE)),
        (MARCH, absent(archive("other.zip", b"other"))),
        (replace(MARCH, name=SETUP_TEST.name),),
        (replace(TRANSFER, name=SETUP_TEST.name),),
        (replace(TRANSFER, name="SHA256SUMS"),),
        (Request(b"Pay the rent.\n", "order.txt"),),
    ],
)
def test_archive_after_payments_warns(approver, earlier, later):
    approve(approver, *earlier)
    assert "cannot be shown" in history_findings(approver, later)


@pytest.mark.parametrize("earlier", [ARCHIVE, absent(ARCHIVE), checksums(ARCHIVE)])
@pytest.mark.parametrize("form", [replace, absent, checksums])
def test_only_the_same_version_with_other_content_warns(approver, earlier, form):
    approver.flow.profiles.set(ClusterKey("", KEY, "", ""), ProfileChange())
    approve(approver, earlier)
    assert "different hash" in history_findings(approver, form(CHANGED))
    assert not history_findings(approver, form(ARCHIVE))
    assert not history_findings(approver, form(replace(CHANGED, name="app-1.1.tar.gz")))


def test_changed_absent_file_is_a_warning_without_a_profile(approver):
    approve(approver, absent(ARCHIVE))
    assert open_next(approver, absent(CHANGED)).verdict is Verdict.DOUBT
    assert "different hash" in history_findings(approver, absent(CHANGED))


@pytest.mark.parametrize("earlier", [*permutations((MARCH, absent(MARCH)))])
def test_content_is_remembered_if_either_approval_had_the_file(approver, earlier):
    approve(approver, *earlier)
    swapped = paying((SUPPLIERS[0][0], "DE89370400440532013000", "5.00", "EUR", "April"))
    assert "has changed" in history_findings(approver, swapped)


@pytest.mark.parametrize(
    "name",
    [
        "tool-ubuntu-22.04.tar.gz",
        "tool_Ubuntu22.04_amd64.deb",
        "ubuntu-22.04/tool.tar.gz",
        "tool-macos-10.15.dmg",
        "tool.el8.4.x86_64.rpm",
        "tool-py3.11-cuda-12.1.zip",
        "tool-alpine3.19.tgz",
        "tool-net8.0.zip",
        "tool-win64.7z",
        "tool-armeabi-v7a.apk",
        "tool_linux_amd64_v3.tar.gz",
    ],
)
def test_number_of_a_platform_is_not_a_version(name):
    assert not release_file(name, "ab" * 32)


@pytest.mark.parametrize(
    "name",
    [
        "tool-1.2-ubuntu-22.04.tar.gz",
        "tool-ubuntu-22.04-v2.tar.gz",
        "tool-ubuntu-1.2.tar.gz",
        "tool-22.04.tar.gz",
        "tool-macos-12.1.3.dmg",
        "tool-linux-amd64-v1.2.tar.gz",
        "ubuntu-22.04.3-live-server-amd64.iso",
        "opencv-python-3.4.18.65.tar.gz",
        "numpy-2.1.0-cp311-cp311-manylinux_2_17_x86_64.whl",
        "curl_7.81.0-1ubuntu1.16_amd64.deb",
        "curl-7.76.1-26.el9.x86_64.rpm",
        "Tool Setup 1.2.exe",
        "tool-1.0.7z",
    ],
)
def test_version_is_found_next_to_a_platform(name):
    assert release_file(name, "ab" * 32)


@pytest.mark.parametrize(
    ("approved", "has_purpose"),
    [
        (SETUP_TEST, False),
        (Request(b"Release notes\n", "notes.txt"), True),
        (replace(MARCH, name=SETUP_TEST.name), True),
    ],
    ids=["set-up test", "other text", "payments with its name"],
)
def test_setup_test_is_recognised_by_both_kind_and_name(approver, approved, has_purpose):
    opened = open_next(approver, approved)
    approver.approve(opened, DESPITE_FINDINGS)
    sheet = opened.attached_sheet.file.sheet
    earlier = EarlierPayloads.beside(approver.journal.path)
    assert bool(earlier.purposes(ClusterKey.of(sheet, sheet.key))) is has_purpose
