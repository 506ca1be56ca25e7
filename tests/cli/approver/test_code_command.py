# SPDX-License-Identifier: Apache-2.0
"""Tests for transferring a token and its approval with the ``code`` commands."""

import pytest

from approver_gui.flows.approving.batch.batches import save_all
from approver_gui.qr import parcel
from approver_gui.qr.pictures import MAX_PICTURE_BYTES
from approver_gui.qr.series import split
from tests.builders import a_file, a_login_token, a_service_token
from tests.cli.codes import DONE, FILE, REFUSED
from tests.flows.approving.inbox_harness import InboxHarness, open_transaction
from tests.flows.approving.operation import DESPITE_FINDINGS, SALARIES, write_token
from tests.flows.harness import pem_of
from tests.flows.receipts.receipt_builders import a_rejection
from tests.keys.stand_ins import PASSPHRASE, a_key

pytestmark = pytest.mark.long

WHO = ("--key", "mine", "--as", "user2", "--role", "crypto-user")


@pytest.fixture
def folders(tmp_path):
    """Return folders for the coordinator, the approver and the images."""
    paths = [tmp_path / name for name in ("here", "there", "pictures")]
    for path in paths:
        path.mkdir()
    return paths


def test_token_and_approval_make_round_trip_as_qr_code_images(keyed_console, folders, tmp_path):
    here, remote, pictures = folders
    token = write_token(here)
    sheet = here / "request.sheet.json"
    files = (token, sheet, token.with_name(SALARIES))

    def run(*args, typed=()):
        ended = keyed_console.run(*args, typed=typed)
        assert ended.code == DONE, ended.err
        return ended

    shown = run("code", "show", *files, "--out", pictures, "--json").json["files"]
    assert run("code", "read", *reversed(shown), "--out", remote)
    assert {path.name: path.read_bytes() for path in remote.iterdir()} == {
        path.name: path.read_bytes() for path in files
    }
    signed = remote / "signed.json"
    run("sign", remote / token.name, *WHO, "--out", signed, typed=(PASSPHRASE,))
    (answer,) = run("code", "show", signed, "--answer", "--out", pictures, "--json").json[
        "files"
    ]
    back = run("code", "read", answer, "--token", token, "--out", here, "--json").json["files"]
    assert len(back) == 2
    public = here / "user2.pem"
    run("keys", "export-public", "mine", "--out", public)
    (here / "roster.json").write_text('{"user2": "user2.pem"}')
    merged = tmp_path / "merged.json"
    roster = ("--roster", here / "roster.json", "--need", 1)
    assert "approved" in run("merge", token, *back, *roster, "--out", merged).out


@pytest.mark.parametrize(
    ("args", "code", "message"),
    [
        (("show", "token"), DONE, ""),
        (("show", "token", "--answer"), REFUSED, "The token has not been signed"),
        (("show", "large"), REFUSED, "Too much data for QR codes"),
        (("show", "login"), REFUSED, "Cannot show an MFA token as QR code"),
        (("show", "token", "key"), REFUSED, "Cannot show a private key as QR code"),
        (("read", "token", "--out", "."), FILE, "Unsupported image format"),
    ],
)
def test_code_command_explains_each_refusal(console, tmp_path, dice, args, code, message):
    paths = {
        "token": write_token(tmp_path),
        "large": tmp_path / "large",
        "login": tmp_path / "login",
    }
    paths["large"].write_bytes(dice.randbytes(100_000))
    paths["login"].write_bytes(a_file(a_login_token()))
    paths["key"] = tmp_path / "key"
    paths["key"].write_bytes(pem_of(a_key()))
    ended = console.run("code", *(paths.get(arg, arg) for arg in args))
    assert ended.code == code, ended.err
    assert message in ended.err
    assert bool(ended.out) is not bool(message)


@pytest.mark.parametrize(
    ("size", "options", "expected", "remark"),
    [
        (100, (), {"request.sheet.json", SALARIES}, "Added the payload salaries.csv"),
        (100_000, (), {"request.sheet.json"}, "does not fit in the QR codes: salaries.csv"),
        (0, (), {"request.sheet.json"}, "salaries.csv is not in the token's folder"),
        (100, ("--no-payload",), set(), ""),
    ],
)
def test_show_command_includes_the_payload_if_it_fits_in_the_qr_codes(
    console, folders, dice, size, options, expected, remark
):
    source, target, pictures = folders
    token = write_token(source, payload=dice.randbytes(size) or None)
    result = console.run("code", "show", token, *options, "--out", pictures, "--json")
    assert remark in result.err
    console.run("code", "read", *result.json["files"], "--out", target)
    assert {path.name for path in target.iterdir()} == {token.name, *expected}


@pytest.mark.parametrize("encoding", ["ascii", "utf-16"])
def test_read_accepts_a_hand_scanners_output(console, tmp_path, dice, encoding):
    payload = dice.randbytes(900)
    texts = split(parcel.pack({"payload": payload})).texts
    (typed := tmp_path / "scan.txt").write_text(
        "".join(f"]Q1{text}" for text in texts), encoding
    )
    assert console.run("code", "read", typed, "--out", tmp_path).code == DONE
    assert (tmp_path / "payload").read_bytes() == payload


def test_read_names_an_image_file_that_is_too_large(console, tmp_path):
    with (photo := tmp_path / "photo.jpg").open("wb") as file:
        file.write(b"\xff\xd8\xff")
        file.truncate(MAX_PICTURE_BYTES + 1)
    result = console.run("code", "read", photo, "--out", tmp_path)
    assert result.code == FILE
    assert "The image is too large" in result.err
    assert "photo.jpg" in result.err


def test_files_with_the_same_name_are_all_transferred(console, folders):
    *sources, pictures = folders
    paths = [folder / "reply.txt" for folder in sources]
    for path in paths:
        path.write_text(path.parent.name)
    shown = console.run("code", "show", *paths, *paths, "--out", pictures, "--json")
    console.run("code", "read", *shown.json["files"], "--out", pictures)
    assert sorted(path.read_text() for path in pictures.glob("*.txt")) == ["here", "there"]


def test_signed_tokens_of_one_transaction_are_one_reply(console, tmp_path):
    approver = InboxHarness(tmp_path)
    signed = approver.approve(open_transaction(approver), DESPITE_FINDINGS)
    save_all(approver.flow, [signed])
    paths = sorted(signed.opened.path.parent.glob("*.signed.json"))
    assert len(paths) > 1
    together = console.run("code", "show", "--answer", *paths)
    assert together.code == DONE
    assert together.out == console.run("code", "show", "--answer", paths[0]).out


TODAY = a_service_token()
OTHER = a_service_token(requester="user3")


def answer_to(token, username):
    return parcel.pack_answer(
        parcel.SignedAnswer(token.digest, username, "crypto-user", (bytes(range(256)),))
    )


@pytest.fixture
def read(console, tmp_path):
    """Return a function that reads parcels from ``0.txt`` and so on into the token's folder."""
    (token := tmp_path / "token.json").write_bytes(a_file(TODAY))

    def reading(*contents, is_cut=False):
        scans = [tmp_path / f"{at}.txt" for at in range(len(contents))]
        for scan, content in zip(scans, contents, strict=True):
            texts = split(content, 7).texts
            scan.write_text("\n".join(texts[1:] if is_cut and scan == scans[-1] else texts))
        return console.run("code", "read", *scans, "--token", token, "--out", tmp_path)

    return reading


@pytest.mark.parametrize(
    "earlier",
    [
        answer_to(OTHER, "ben"),
        answer_to(TODAY, "ann"),
        parcel.pack({"token.json": a_file(TODAY)}),
    ],
    ids=["other token", "saved reply", "the token"],
)
def test_read_names_an_unused_earlier_image_and_succeeds(read, tmp_path, earlier):
    read(answer_to(TODAY, "ann"))
    result = read(earlier, answer_to(TODAY, "ben"))
    assert result.code == DONE
    assert result.out.splitlines() == [str(tmp_path / "token.ben.signed.json")]
    assert "0.txt" in result.err


@pytest.mark.parametrize("is_cut", [False, True], ids=["other token", "incomplete"])
def test_read_saves_the_others_and_fails_if_the_last_reply_is_unusable(read, is_cut):
    last = answer_to(TODAY if is_cut else OTHER, "ben")
    result = read(parcel.pack({"a.json": b"a"}), last, is_cut=is_cut)
    assert result.code == REFUSED
    assert "1.txt" in result.err
    assert "a.json" in result.err


def test_read_keeps_the_file_name_of_the_last_image(read, tmp_path):
    read(*(parcel.pack({"a.json": data}) for data in (b"old", b"new")))
    assert (tmp_path / "a.json").read_bytes() == b"new"
    assert (tmp_path / "2-a.json").read_bytes() == b"old"


def test_read_lists_an_earlier_rejection_each_time_even_if_its_name_is_used(read, tmp_path):
    name = "token.rejected.json"
    (tmp_path / name).write_bytes(a_rejection(OTHER.digest).data)
    rejection = a_rejection(TODAY.digest).data
    for username in ("ann", "ben"):
        result = read(parcel.pack({name: rejection}), answer_to(TODAY, username))
        assert result.code == DONE
        assert f"2-{name}" in result.out
    assert (tmp_path / f"2-{name}").read_bytes() == rejection


def test_show_numbers_the_image_of_a_further_reply_if_its_name_is_used(console, tmp_path):
    paths = [tmp_path / "a.json", tmp_path / "b.json"]
    for path, token in zip(paths, (TODAY, OTHER), strict=True):
        path.write_bytes(a_rejection(token.digest).data)
    console.run("code", "show", "--answer", paths[1], "--out", tmp_path)
    result = console.run("code", "show", "--answer", *paths, "--out", tmp_path)
    assert result.code == DONE
    assert str(tmp_path / "a.code") in result.out
    assert str(tmp_path / "2-b.code") in result.out


@pytest.mark.parametrize("repeats_all", [False, True])
def test_incomplete_series_keeps_its_file_name_for_the_retry(
    console, folders, dice, repeats_all
):
    yesterday, today, out = folders
    series = []
    for day in (yesterday, today):
        (day / "payload.bin").write_bytes(dice.randbytes(1200))
        shown = console.run("code", "show", day / "payload.bin", "--out", day, "--json")
        series.append(shown.json["files"])
    old, new = series

    for _attempt in range(2):
        assert console.run("code", "read", *old, *new[:-1], "--out", out).code != DONE
        assert [path.name for path in out.iterdir()] == ["2-payload.bin"]

    retry = ("code", "read", *(old if repeats_all else ()), *new, "--out", out)
    assert console.run(*retry).code == DONE
    assert (out / "payload.bin").read_bytes() == (today / "payload.bin").read_bytes()
    assert console.run(*retry).code == FILE
    assert len([*out.iterdir()]) == 2
