# SPDX-License-Identifier: Apache-2.0
"""Tests for ``sign`` with several files."""

import shutil
from collections import Counter
from dataclasses import replace
from datetime import timedelta
from hashlib import sha256
from types import SimpleNamespace

import pytest

from approver_gui.flows.approving.files.folder_search import collect_related_files
from approver_gui.flows.approving.replies import signed_rejection
from approver_gui.flows.exchange.withdrawals import dump_notice
from approver_gui.journal import examine
from approver_gui.keys.team.roster import dump as dump_roster
from approver_gui.signing import parse
from approver_gui.text import first_words
from approver_gui.tokens import operation_file
from approver_gui.tokens.codec import batch_digest
from tests.builders import ISSUED_AT, a_file, a_login_token
from tests.cli.codes import DONE, FILE, LOCKED, REFUSED, USAGE
from tests.cli.console import AS_USER1, Console, everything_below, output_of
from tests.flows.approving.checksums import ARCHIVE, WRONG_CHECKSUM
from tests.flows.approving.operation import a_sheet, key_token, write_token
from tests.flows.approving.payment_attempts import NEW_AMOUNT, SALARIES, send_payments
from tests.flows.cluster_harness import a_roster
from tests.keys.stand_ins import OTHER_PASSPHRASE, PASSPHRASE, a_store, another_key
from tests.kill_points import killed_at_every_step


def write_tokens(folder, count=3):
    folder.mkdir()
    paths = [folder / f"token-{number}.json" for number in range(count)]
    for number, path in enumerate(paths):
        path.write_bytes(a_file(key_token(issued_at=ISSUED_AT + timedelta(seconds=number))))
    return paths


@pytest.fixture
def tokens(tmp_path):
    return write_tokens(tmp_path / "tokens")


@pytest.fixture
def out(tmp_path):
    return tmp_path / "replies"


@pytest.fixture
def send(keyed_console, tmp_path):
    """Return a function that writes a token or request for a payment run."""
    (drive := tmp_path / "drive").mkdir()
    approver = SimpleNamespace(clock=keyed_console.clock, drive=drive)
    return lambda rows, **options: send_payments(approver, rows, **options)


def sign(console, paths, out, *options, typed=(PASSPHRASE,)):
    """Run the command. Any prompt beyond ``typed`` makes it fail."""
    return console.run("sign", *paths, *AS_USER1, "--out", out, *options, typed=typed)


def digests_of(paths):
    return Counter(parse(path.read_bytes()).digest.hex() for path in paths)


def saved_approvals(console, out):
    """Verify the signed tokens in a folder, and count them by digest."""
    public = a_store(console.places.keys_folder.parent).key_info("mine").public
    paths = [*out.glob("*.user1.signed*.json")]
    paths = [path for path in paths if not path.name.endswith(".sheet.json")]
    for path in paths:
        token = parse(path.read_bytes())
        (approval,) = token.approvals
        assert approval.username == "user1"
        assert public.verify(token.digest, approval.signature)
    return digests_of(paths)


def recorded(console, event="token_signed"):
    """Verify the journal, and count its entries for an event by digest."""
    journal = examine(console.places.journal_file)
    assert journal.holds
    return Counter(it.texts("digests")[0] for it in journal.entries if it.event == event)


def test_batch_is_signed_with_one_unlocking(keyed_console, tokens, out):
    keyed_console.asked.clear()

    result = sign(keyed_console, [*tokens, tokens[0]], out)

    assert result.code == DONE, result.err
    assert len(keyed_console.asked) == 1
    assert sorted(everything_below(out)) == [f"token-{n}.user1.signed.json" for n in range(3)]
    assert saved_approvals(keyed_console, out) == recorded(keyed_console) == digests_of(tokens)
    assert "Signing 1 of" not in result.err  # Progress is only for a terminal.


def test_wrong_passphrase_signs_nothing(keyed_console, tokens, out):
    assert sign(keyed_console, tokens, out, typed=[OTHER_PASSPHRASE]).code == LOCKED
    assert not recorded(keyed_console, "approval_decided")
    assert not everything_below(out)


def test_first_batch_of_a_key_is_signed_completely_and_a_later_file_has_new_payees(
    keyed_console, send, out
):
    first = [send([row], name=row.payee) for row in SALARIES[:3]]
    assert sign(keyed_console, first, out).code == DONE
    assert saved_approvals(keyed_console, out) == digests_of(first)
    later = keyed_console.run("inspect", send([SALARIES[3]], name="later"))
    assert "new payee" in later.out


def test_first_batch_is_not_signed_completely_if_a_payee_has_two_accounts(
    keyed_console, send, out
):
    other = SALARIES[0]._replace(account=9944, amount=77, reference="Expenses")
    result = sign(keyed_console, [send([SALARIES[0]]), send([other], name="other")], out)
    assert (result.code, saved_approvals(keyed_console, out).total()) == (REFUSED, 1)
    assert "account" in output_of(result)


def test_notices_receipts_and_rosters_are_skipped_unless_there_is_nothing_else(
    keyed_console, tokens, out, tmp_path
):
    others = {
        "old.withdrawn.txt": dump_notice("0a1b2c3d", ["00" * 32]),
        "policy-2.roster.json": dump_roster(a_roster()),
        "old.receipt.json": b'{"format": "approver-gui/receipt/1"}',
    }
    for name, data in others.items():
        (tmp_path / name).write_bytes(data)
    paths = [tmp_path / name for name in others]
    assert sign(keyed_console, paths, out, typed=()).code == REFUSED
    assert sign(keyed_console, [*paths, *tokens], out).code == DONE
    assert saved_approvals(keyed_console, out) == digests_of(tokens)


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (a_file(key_token(issued_at=ISSUED_AT - timedelta(hours=1))), "T6"),
        (a_file(key_token(requester=b"user 9")), "T8"),
        (a_file(a_login_token()), "must be signed on its own"),
        (b"{", "Invalid token file"),
    ],
    ids=["expired", "warning", "login", "damaged"],
)
def test_file_with_a_problem_is_left_out_and_the_others_are_signed(
    keyed_console, tokens, out, content, reason
):
    tokens[1].write_bytes(content)

    result = sign(keyed_console, tokens, out)

    assert result.code == REFUSED
    assert reason in result.out.partition(f"--- Left out: {tokens[1]}")[2]
    assert [path.name in result.err for path in tokens] == [False, True, False]
    expected = digests_of(tokens[::2])
    assert saved_approvals(keyed_console, out) == recorded(keyed_console) == expected


def test_passphrase_is_not_requested_if_every_file_is_left_out(keyed_console, tokens, out):
    keyed_console.clock.move(hours=1)
    assert sign(keyed_console, tokens, out, typed=()).code == REFUSED
    assert not out.exists()


def test_only_the_first_of_two_copies_of_a_payment_run_is_signed(keyed_console, send, out):
    first, copy = send(SALARIES), send(SALARIES[::-1], name="export-2")

    result = sign(keyed_console, [first, copy], out)

    assert result.code == REFUSED
    assert "Files to sign: 1. Left out: 1." in result.out  # known before the passphrase
    assert "shares a payment with it" in output_of(result)
    assert saved_approvals(keyed_console, out) == digests_of([first])
    (sheet,) = out.glob("*.sheet.json")
    assert len(operation_file.parse_operation(sheet.read_bytes()).signatures) == 1
    assert sign(keyed_console, [copy, first], out, typed=()).code == REFUSED
    assert recorded(keyed_console) == digests_of([first])


def test_payment_runs_that_share_some_payments_are_both_left_out(keyed_console, send, out):
    result = sign(keyed_console, [send(SALARIES), send(NEW_AMOUNT)], out, typed=())
    assert (result.code, result.out.count("--- Left out")) == (REFUSED, 2)
    assert not recorded(keyed_console)


@pytest.mark.parametrize(
    "option",
    [
        ("--acknowledge", "I asked her"),
        ("--overrule", "I asked her"),
        ("--note", "Checked"),
        ("--expect", "00" * 32),
        ("--payload", "pay.csv"),
        ("--signature-out", "signature.b64"),
        ("--replace",),
    ],
    ids=lambda option: option[0],
)
def test_option_for_one_file_is_refused(keyed_console, tokens, out, option):
    result = sign(keyed_console, tokens, out, *option)
    assert result.code == USAGE
    assert f"{option[0]} cannot be used with several files" in output_of(result)
    assert not out.exists()


# --- A checksum list ---


@pytest.fixture
def archives(tmp_path):
    """Write three archives with their tokens and sheets to one folder."""
    (folder := tmp_path / "drive" / "release").mkdir(parents=True)
    paths = []
    for number, name in enumerate(("app.zip", "docs.zip", "tools.zip")):
        token = key_token(issued_at=ISSUED_AT + timedelta(seconds=number))
        sheet = a_sheet(token, content := ARCHIVE + name.encode())
        sheet = replace(sheet, payload=replace(sheet.payload, name=name))
        paths.append(write_token(folder, token, sheet, content, name=f"part-{number}"))
    return paths


@pytest.fixture
def checksums(archives, tmp_path):
    files = sorted(archives[0].parent.glob("*.zip"))
    path = tmp_path / "SHA256SUMS"
    path.write_text(
        "".join(f"{sha256(it.read_bytes()).hexdigest()}  {it.name}\n" for it in files)
    )
    return path


def words_of(*paths):
    return first_words(
        batch_digest(collect_related_files(it).comparison_digest for it in paths)
    )


@pytest.mark.long
def test_each_file_that_matches_the_list_is_one_line(keyed_console, archives, checksums, out):
    result = sign(keyed_console, archives, out, "--checksum", checksums)

    assert result.code == DONE, result.err
    assert saved_approvals(keyed_console, out) == digests_of(archives)
    assert [line for line in result.out.splitlines() if "docs.zip" in line] == [
        f"  docs.zip: {words_of(archives[1])}"
    ]
    assert result.out.count("Requester") == 1
    assert f"Comparison words for 3 files: {words_of(*archives)}" in result.out


@pytest.mark.long
@pytest.mark.parametrize(
    ("line", "reason"),
    [("", "docs.zip is not listed"), (f"{WRONG_CHECKSUM}  docs.zip\n", "Does not match")],
    ids=["lacks", "contradicts"],
)
def test_file_that_the_list_lacks_or_contradicts_is_left_out(
    keyed_console, archives, checksums, out, line, reason
):
    options = (archives, out, "--checksum", checksums)
    assert sign(keyed_console, *options, typed=[OTHER_PASSPHRASE]).code == LOCKED  # All match.
    first, _second, third = checksums.read_text().splitlines(keepends=True)
    checksums.write_text(first + line + third)

    result = sign(keyed_console, *options)

    assert result.code == REFUSED
    assert reason in result.out.partition(f"--- Left out: {archives[1]}")[2]
    assert saved_approvals(keyed_console, out) == digests_of(archives[::2])
    assert f"Comparison words for 3 files: {words_of(*archives)}" in result.out


@pytest.mark.long
def test_checksum_list_is_signed_together_with_its_archives(
    keyed_console, archives, checksums, out
):
    token = key_token(issued_at=ISSUED_AT + timedelta(seconds=9))
    sheet = a_sheet(token, content := checksums.read_bytes())
    sheet = replace(sheet, payload=replace(sheet.payload, name=checksums.name))
    paths = [write_token(archives[0].parent, token, sheet, content, name="list"), *archives]

    result = sign(keyed_console, paths, out, "--checksum", checksums)

    assert result.code == DONE, result.out
    assert saved_approvals(keyed_console, out) == digests_of(paths)


def test_list_proves_nothing_if_it_came_with_the_files(keyed_console, archives, checksums, out):
    sent = checksums.rename(archives[0].with_name(checksums.name))
    result = sign(keyed_console, archives, out, "--checksum", sent, typed=())
    assert (result.code, result.out.count("--- Left out")) == (REFUSED, 3)


def test_single_hash_signs_nothing_and_is_no_mismatch(keyed_console, archives, out):
    result = sign(keyed_console, archives, out, "--checksum", WRONG_CHECKSUM, typed=())
    assert result.code == REFUSED
    assert "checksum_mismatched" not in keyed_console.event_names()


def test_token_without_a_sheet_is_left_out_if_there_is_a_list(
    keyed_console, tokens, checksums, out
):
    result = sign(keyed_console, tokens, out, "--checksum", checksums, typed=())
    assert (result.code, result.out.count("There is no sheet")) == (REFUSED, 3)


def test_missing_list_is_a_file_error(keyed_console, archives, out, tmp_path):
    options = ("--checksum", tmp_path / "SHA256SUMS")
    assert sign(keyed_console, archives, out, *options, typed=()).code == FILE


@pytest.mark.parametrize("count", [1, 3])
@pytest.mark.parametrize("claim", ["rejection", "withdrawal", "overwritten file"])
def test_claim_that_arrives_while_the_passphrase_is_typed_stops_the_signature(
    keyed_console, archives, checksums, out, claim, count
):
    token = parse(archives[0].read_bytes())
    (other := archives[0].with_name("notes.json")).write_text("{}")
    rejection = signed_rejection(another_key(), token, "ben", "Fraud", keyed_console.clock())
    name, data = {
        "rejection": ("part-0.ben.rejected.json", rejection),
        "withdrawal": ("part-0.withdrawn.txt", dump_notice("0123abcd", [token.digest.hex()])),
        "overwritten file": (other.name, rejection),
    }[claim]

    def typing():
        other.with_name(name).write_bytes(data)
        yield PASSPHRASE

    options = (f"{out}/", "--checksum", checksums)
    assert sign(keyed_console, archives[:count], *options, typed=typing()).code == REFUSED
    assert recorded(keyed_console) == digests_of(archives[1:count])


# --- One file and a folder ---


@pytest.mark.parametrize("exists", [True, False])
def test_one_reply_is_saved_once_in_a_folder(keyed_console, tokens, out, exists):
    if exists:
        out.mkdir()
    folder = out if exists else f"{out}/"

    assert sign(keyed_console, tokens[:1], folder).code == DONE
    again = sign(keyed_console, tokens[:1], folder, "--acknowledge", "Once more", typed=())

    assert (again.code, again.out.count("Signed earlier")) == (DONE, 1)
    assert [*everything_below(out)] == ["token-0.user1.signed.json"]
    assert sign(keyed_console, tokens[:1], folder, "--expect", "00" * 32).code == REFUSED


# --- Reruns ---


def test_rerun_does_not_save_replies_to_namesakes_again(keyed_console, archives, out):
    paths = []
    for path in archives:
        folder = shutil.copytree(path.parent, path.parent.with_name(path.stem))
        paths.append((folder / path.name).rename(folder / "token.json"))
    assert sign(keyed_console, paths, out).code == DONE
    files = everything_below(out)

    assert sign(keyed_console, paths, out, typed=()).code == DONE

    assert everything_below(out) == files
    assert len(files) == 6


def test_full_home_is_a_file_error_and_a_rerun_finishes(
    keyed_console, tokens, out, fill_home, monkeypatch
):
    fill_home(keyed_console.places.journal_file, once=out / "token-0.user1.signed.json")
    assert sign(keyed_console, tokens, out).code == FILE
    monkeypatch.undo()

    assert sign(keyed_console, tokens, out, typed=()).code == DONE

    assert saved_approvals(keyed_console, out) == recorded(keyed_console) == digests_of(tokens)


@pytest.mark.long
@pytest.mark.parametrize(("is_saved", "code"), [(True, DONE), (False, REFUSED)])
def test_cut_reply_does_not_stop_the_remaining_files(
    keyed_console, archives, out, is_saved, code
):
    assert sign(keyed_console, archives[:1], f"{out}/").code == DONE
    (stored,) = keyed_console.places.journal_file.with_name("replies").iterdir()
    stored.write_bytes(stored.read_bytes()[:100])
    if not is_saved:
        shutil.rmtree(out)

    result = sign(keyed_console, archives, out)

    assert result.code == code
    assert ("no longer stored" in result.out) is not is_saved
    expected = archives if is_saved else archives[1:]
    assert saved_approvals(keyed_console, out) == digests_of(expected)
    options = (f"{out}/", "--acknowledge", "The reply was lost")
    assert sign(keyed_console, archives[:1], *options).code == DONE
    assert saved_approvals(keyed_console, out) == digests_of(archives)


def test_rerun_signs_only_the_remaining_tokens(keyed_console, tokens, out):
    assert sign(keyed_console, tokens[:2], out).code == DONE
    (out / "token-0.user1.signed.json").unlink()

    result = sign(keyed_console, tokens, out)

    assert (result.code, result.out.count("Signed earlier")) == (DONE, 2)
    files = everything_below(out)
    assert sign(keyed_console, tokens, out, typed=()).code == DONE
    assert everything_below(out) == files
    assert saved_approvals(keyed_console, out) == recorded(keyed_console) == digests_of(tokens)


def sign_in_child(folder, acknowledge):
    paths = sorted(folder.glob("drive/*/*token*.json"))
    acknowledge(int(sign(Console(folder / "home"), paths, folder / "replies").code))


@pytest.mark.long
@pytest.mark.linux_only("the process is forked and killed with a signal")
def test_kill_at_any_point_loses_no_record_and_a_rerun_finishes(tmp_path):
    template, folder = tmp_path / "template", tmp_path / "run"
    Console(template / "home").make_key()
    console, out = Console(folder / "home"), folder / "replies"
    (drive := template / "drive").mkdir()
    sender = SimpleNamespace(clock=Console(folder).clock, drive=drive)
    send_payments(sender, SALARIES)
    write_tokens(drive / "bare", 1)
    expected = digests_of(drive.glob("*/*token*.json"))
    assert len(expected) == 2

    def prepare():
        shutil.rmtree(folder, ignore_errors=True)
        shutil.copytree(template, folder)

    progress = set()
    for run in killed_at_every_step(sign_in_child, folder, prepare):
        assert run.killed or run.acknowledged == ("0",)
        saved, signed = saved_approvals(console, out), recorded(console)
        assert saved <= signed <= recorded(console, "approval_decided"), run.where
        progress.add((len(signed), len(saved)))

        result = sign(console, sorted(folder.glob("drive/*/*token*.json")), out)

        assert result.code == DONE, (run.where, result.out, result.err)
        assert saved_approvals(console, out) == recorded(console) == expected, run.where
        assert len([*out.glob("*.sheet.json")]) == 1, run.where
    assert progress == {(0, 0), (1, 0), (2, 0), (2, 1), (2, 2)}
