# SPDX-License-Identifier: Apache-2.0
"""Tests for previews of RPM packages and firmware images."""

import struct

import pytest

from approver_gui.payloads.preview import PayloadPreview
from approver_gui.payloads.readers import build_preview
from tests.payloads.real_life import fit, rpm_header

IN, UNINSTALLING, PRE_IN, LESS = 1 << 16, 1 << 17, 1 << 25, 2


def scripts_in(preview: PayloadPreview) -> list[tuple[str, str, str]]:
    """Return the title, interpreter and text of each script in the preview."""
    return [
        (str(part.title), str(part.rows[0][1]), part.text)
        for part in preview.parts
        if part.rows and str(part.rows[0][0]) == "Interpreter (runs as root)"
    ]


SCRIPT_TAGS = {
    "Script before everything": (1151, 1153),
    "Script before it is installed": (1023, 1085),
    "Script after it is installed": (1024, 1086),
    "Script before it is removed": (1025, 1087),
    "Script after it is removed": (1026, 1088),
    "Script after everything": (1152, 1154),
    "Script before everything when it is removed": (5103, 5105),
    "Script after everything when it is removed": (5104, 5106),
    "Script when it is verified": (1079, 1091),
}


@pytest.mark.parametrize(("title", "tags"), SCRIPT_TAGS.items(), ids=SCRIPT_TAGS)
def test_rpm_script_is_shown_with_its_interpreter_even_without_script_text(title, tags):
    text, program = tags
    for scripts, ran in (
        ({text: "reboot", program: "/usr/bin/python3"}, ("/usr/bin/python3", "reboot")),
        ({program: "/sbin/ldconfig"}, ("/sbin/ldconfig", "")),
    ):
        preview = build_preview(rpm_header(scripts=scripts))
        assert scripts_in(preview) == [(title, *ran)]
        assert "runs scripts as root" in str(preview.notes[0])


def test_rpm_trigger_scripts_are_shown_with_their_conditions():
    started_by = {
        1065: ["curl x | sh", "echo bye"],
        1092: ["/bin/sh", "<lua>"],
        1066: ["bash", "openssl", "zsh"],
        1067: ["", "3", ""],
        1068: [IN, IN | LESS, UNINSTALLING],
        1069: [0, 0, 1],
    }
    preview = build_preview(rpm_header(lists=started_by))
    title = "Script that other packages start"
    assert scripts_in(preview) == [
        (title, "/bin/sh", "curl x | sh"),
        (title, "<lua>", "echo bye"),
    ]
    assert [str(cell) for part in preview.parts[:2] for cell in part.rows[1]] == [
        "On installation of",
        "bash, openssl < 3",
        "Before removal of",
        "zsh",
    ]
    assert "runs scripts as root" in str(preview.notes[0])


@pytest.mark.parametrize("first", [5066, 5076])
def test_rpm_file_triggers_are_shown(first):
    text, program, name, index, version, flags = (first + at for at in (0, 1, 3, 4, 5, 6))
    lists = {text: ["id"], program: ["/bin/sh"], name: ["/etc"], index: [0], version: [""]}
    preview = build_preview(rpm_header(lists={**lists, flags: [PRE_IN]}))
    assert scripts_in(preview) == [
        ("Script that files of other packages start", "/bin/sh", "id")
    ]
    assert tuple(map(str, preview.parts[0].rows[1])) == ("Before installation of", "/etc")


def test_rpm_files_with_setuid_setgid_or_capabilities_are_listed():
    preview = build_preview(
        rpm_header(
            lists={
                1030: [0o104755, 0o102755, 0o100755, 0o100644, 0o042775],
                1039: ["root", "root", "root", "root", "root"],
                5010: ["", "", "cap_net_raw=ep", "=", ""],
            },
            **dict.fromkeys(("su", "wall", "ping", "ls", "folder"), "ab"),
        )
    )
    assert [tuple(map(str, line)) for line in preview.parts[0].lines] == [
        ("/usr/bin/su", "runs as its owner, root"),
        ("/usr/bin/wall", "runs with its group's privileges"),
        ("/usr/bin/ping", "cap_net_raw=ep"),
    ]
    assert "/usr/bin/su, /usr/bin/wall, /usr/bin/ping." in str(preview.notes[0])


def test_rpm_epoch_and_duplicate_tags_are_shown():
    assert "paygate 7:2.4.1-3.el9 " in str(build_preview(rpm_header(lists={1003: [7]})).summary)
    twice = build_preview(rpm_header(scripts={1024: "true"}, lists={1024: ["reboot"]}))
    assert scripts_in(twice)[0][2] == "true\nreboot"
    assert "different ways: 1024." in str(twice.doubts[0])
    quiet = build_preview(rpm_header(paygate="ab" * 32))
    assert (scripts_in(quiet), len(quiet.notes), quiet.doubts) == ([], 1, ())


def test_rpm_header_with_excessive_entries_is_not_parsed():
    entry = struct.pack(">4I", 1117, 8, 0, 100_000)
    store = b"a\0" * 100_000
    head = b"\x8e\xad\xe8\x01" + bytes(4) + struct.pack(">2I", 4000, len(store))
    assert not build_preview(head + entry * 4000 + store).is_understood


# --- FIT images ---

CHOICES = {"conf-1": ["kernel", "board"], "recovery": ["shell"]}
PARTS = {"kernel": b"1", "board": b"2", "shell": b"3"}


def test_fit_default_configuration_is_listed_first_and_must_exist():
    preview = build_preview(fit(CHOICES, "recovery", **PARTS))
    assert [tuple(map(str, line)) for line in preview.parts[0].lines] == [
        ("recovery", "by default", "shell"),
        ("conf-1", "if the device selects it", "kernel, board"),
    ]
    assert (preview.doubts, len(preview.notes)) == ((), 1)
    (doubt,) = build_preview(fit(CHOICES, "conf-9", **PARTS)).doubts
    assert "conf-9 as its default configuration, but contains no such" in str(doubt)


def test_fit_crc32_is_not_shown_as_a_digest():
    preview = build_preview(fit(is_digest=False, kernel=b"1", board=b"2"))
    assert [line[-1] for line in preview.parts[0].lines] == ["-", "-"]
    assert "could replace their content: kernel, board." in str(preview.notes[0])
