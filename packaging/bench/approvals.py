# SPDX-License-Identifier: Apache-2.0
"""Benchmarks complete approvals of different tokens, with a new and with a long journal.

An approval includes reading, checking, signing, journalling, writing and reading back.

``signing`` opens, signs and saves 200 different tokens, and signs each with ``openssl`` and
``base64`` too. It does this for tokens on their own, and again for tokens with a sheet and a
payment file, which ``openssl`` does not check or sign. With the former, it continues to 2,000
approvals, and compares the median of 11 more with that of 11 first approvals in new journals.

It also times the ``sign`` command with 99 tokens and with one, and compares the work that
follows the passphrase in such a batch with ``openssl``. Last, it compares the CPU time for one
archive in a folder of 100 with that in a folder of 10.
"""

import gzip
import json
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime
from hashlib import sha256
from itertools import count, islice
from pathlib import Path
from statistics import median

from bench.figures import say
from tooling.sample_operation import signing_sheet, supplier_payment
from tooling.sample_transaction import write_token

from approver_gui.flows.approving.batch.batches import save_all, sign_all
from approver_gui.flows.approving.flow import ApproverFlow
from approver_gui.flows.approving.states import PendingSignature
from approver_gui.journal import Journal
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from approver_gui.settings import AppFolders
from approver_gui.signing.approval import Decision
from approver_gui.signing.messages import Secret
from approver_gui.tokens.operation_file import dump, new

TOKENS = 200
EARLIER = 2_000
SAMPLES = 11
BATCH = 99
_NOW = datetime(2026, 3, 2, 9, tzinfo=UTC)
_ROUNDS = 3
_ROOT = Path(__file__).resolve().parents[2]
_WORDS = "bench: four unrelated words"
_PASSPHRASE = Secret(_WORDS)
_DECISION = Decision("bench", "user2", "crypto-user", acknowledgement="bench")


def measure_approvals(
    home: Path, pem: bytes, tokens: int = TOKENS, earlier: int = EARLIER
) -> None:
    """Compare approvals with manual ``openssl`` signatures, and late approvals with the first.

    Both are measured for tokens on their own, which is all that ``openssl`` signs, and for
    tokens with a sheet and a payment file.
    """
    store = KeyStore(home / "keys", no_keyring, lambda: _NOW)
    store.import_pem("bench", pem, None, _PASSPHRASE, Protection.PASSPHRASE_ONLY)
    key = home / "key.pem"
    key.write_bytes(pem)
    for has_sheet in (False, True):
        work = home / ("sheets" if has_sheet else "tokens")
        paths = _write_tokens(work / "in", has_sheet=has_sheet)
        _approve(_new_flow(store, work / "warm-up"), next(paths))  # imports the readers
        flow = _new_flow(store, work / "approver")
        pairs = [(_approve(flow, p), _by_openssl(p, key)) for p in islice(paths, tokens)]
        ours_s, openssl_s = map(sum, zip(*pairs, strict=True))
        what = "tokens with sheets" if has_sheet else "tokens"
        goal = ">= 1" if has_sheet else ">= 1.5"
        say(f"{what}/s / manual openssl and base64", f"{openssl_s / ours_s:.2f}", goal)
        say("  openssl and base64, without checks or journal", f"{tokens / openssl_s:.0f} /s")
        if has_sheet:  # ``five_years`` measures a realistic history.
            break
        for path in islice(paths, max(earlier - tokens, 0)):
            _approve(flow, path)
        fresh = (_new_flow(store, work / f"first{number}") for number in range(SAMPLES))
        pairs = [(_approve(other, next(paths)), _approve(flow, next(paths))) for other in fresh]
        first_s, late_s = map(median, zip(*pairs, strict=True))
        say(f"  approval after {earlier:,} others / first", f"{late_s / first_s:.2f}", "<= 3")
        say("  first approval", f"{first_s * 1000:.1f} ms")


def measure_batch(home: Path, pem: bytes, tokens: int = BATCH) -> None:
    """Time a batch of bare tokens as a command, and after unlocking. Reports the best round."""
    store = KeyStore(AppFolders.under(home).keys_folder, no_keyring, lambda: _NOW)
    store.import_pem("bench", pem, None, _PASSPHRASE, Protection.PASSPHRASE_ONLY)
    key = home / "key.pem"
    key.write_bytes(pem)
    rounds = []
    for number in range(_ROUNDS):
        work = home / f"round{number}"
        now = datetime.now(UTC)
        one_s = _by_command(home, _write_batch(work / "one", 1, now))
        many_s = _by_command(home, _write_batch(work / "many", tokens, now))
        paths = _write_batch(work / "flow", tokens, _NOW)
        flow = _new_flow(store, work)
        items = [PendingSignature(flow.open(path), _DECISION, folder=work) for path in paths]
        begun = time.perf_counter()
        save_all(flow, sign_all(flow, items, None, keep_unlocked=True).signed, folder=work)
        flow_s = time.perf_counter() - begun
        rounds.append((one_s, many_s, flow_s, sum(_by_openssl(path, key) for path in paths)))
    one_s, many_s, flow_s, openssl_s = map(min, zip(*rounds, strict=True))
    say(f"sign with {tokens} tokens / with one", f"{many_s / one_s:.2f}", "<= 3")
    say("  tokens/s after unlocking / manual openssl", f"{openssl_s / flow_s:.2f}", ">= 2")


def measure_folder(home: Path, pem: bytes) -> None:
    """Compare the CPU time to open, sign and save an archive among 100 and among 10."""
    store = KeyStore(home / "keys", no_keyring, lambda: _NOW)
    store.import_pem("bench", pem, None, _PASSPHRASE, Protection.PASSPHRASE_ONLY)
    rounds = [
        [_seconds_per_archive(store, home / f"{size}-{number}", size) for size in (10, 100)]
        for number in range(_ROUNDS)
    ]
    few_s, many_s = map(min, zip(*rounds, strict=True))
    say("an archive among 100 / among 10, CPU time", f"{many_s / few_s:.2f}", "<= 1.5")
    say("  among 10", f"{few_s * 1000:.1f} ms")


def _seconds_per_archive(store: KeyStore, work: Path, archives: int) -> float:
    (work / "in").mkdir(parents=True)
    paths = [work / "in" / f"part-{number}.json" for number in range(archives)]
    for path in paths:
        digest = write_token(path, sha256(bytes(path)).digest()[:16], _NOW)
        _write_sheet(path, digest, f"{path.stem}.tar.gz", gzip.compress(digest * 100))
    flow = _new_flow(store, work)
    begun = time.process_time()
    items = [PendingSignature(flow.open(path), _DECISION, folder=work) for path in paths]
    save_all(flow, sign_all(flow, items, None, keep_unlocked=True).signed, folder=work)
    return (time.process_time() - begun) / archives


def _write_batch(folder: Path, tokens: int, now: datetime) -> list[Path]:
    folder.mkdir(parents=True)
    paths = [folder / f"token-{number}.json" for number in range(tokens)]
    for path in paths:
        write_token(path, sha256(bytes(path)).digest()[:16], now)
    return paths


def _by_command(home: Path, paths: list[Path]) -> float:
    """Sign tokens with the ``sign`` command, and return the elapsed seconds."""
    command: list[str | Path] = [
        sys.executable,
        "-m",
        "approver_gui",
        "--home",
        str(home),
        "sign",
        *paths,
    ]
    command += ["--key", "bench", "--as", "user2", "--role", "crypto-user"]
    command += ["--out", paths[0].with_name("out"), "--passphrase-fd", "0"]
    begun = time.perf_counter()
    subprocess.run(
        command, input=_WORDS.encode(), stdout=subprocess.DEVNULL, cwd=_ROOT, check=True
    )
    return time.perf_counter() - begun


def _new_flow(store: KeyStore, home: Path) -> ApproverFlow:
    journal = Journal(AppFolders.under(home).journal_file, lambda: _NOW)
    flow = ApproverFlow(store, journal, lambda: _NOW)
    flow.unlock("bench", _PASSPHRASE)
    return flow


def _approve(flow: ApproverFlow, path: Path) -> float:
    """Open, sign and save a token, and return the elapsed seconds."""
    begun = time.perf_counter()
    flow.save(flow.sign(flow.open(path), _DECISION), path.with_name("signed.json"))
    return time.perf_counter() - begun


def _by_openssl(path: Path, key: Path) -> float:
    """Sign a token as the AWS CloudHSM User Guide does, and return the elapsed seconds."""
    digest = path.with_name("digest.bin")
    signature = path.with_name("signature.bin")
    begun = time.perf_counter()
    encoded = json.loads(path.read_bytes())["token"].encode()
    decode = subprocess.run(["base64", "-d"], input=encoded, capture_output=True, check=True)
    digest.write_bytes(decode.stdout)
    sign = ["openssl", "pkeyutl", "-sign", "-inkey", str(key), "-pkeyopt", "digest:sha256"]
    subprocess.run([*sign, "-in", str(digest), "-out", str(signature)], check=True)
    subprocess.run(["base64", "-w0", str(signature)], capture_output=True, check=True)
    return time.perf_counter() - begun


def _write_tokens(folder: Path, *, has_sheet: bool) -> Iterator[Path]:
    """Yield the paths of different tokens, each written to its own folder."""
    for number in count():
        path = folder / str(number) / "token.json"
        path.parent.mkdir(parents=True)
        digest = write_token(path, number.to_bytes(16, "big"), _NOW)
        if has_sheet:
            _write_sheet(path, digest, "payments.csv", supplier_payment(number))
        yield path


def _write_sheet(token: Path, token_digest: bytes, name: str, payload: bytes) -> None:
    sheet = replace(signing_sheet(name, payload, _NOW), token=token_digest)
    token.with_suffix(".sheet.json").write_bytes(dump(new(sheet)))
    token.with_name(name).write_bytes(payload)
