# SPDX-License-Identifier: Apache-2.0
"""Benchmarks Approver GUI against comparable tools in one run and prints ratios.

Run it with ``python packaging/bench/main.py [PART...]``. Background load varies, so runs of
both sides are interleaved and the best of each is used. The ratio is therefore more reliable
than either time.

``start`` ends once a window is usable: it is painted, idle and has no background work. Each
window is timed on its first start and for a returning user, who has a key, a saved connection
and a journal of 2,000 entries. On its first start, the coordinator's window shows the welcome
page before it loads its controller. The time includes that loading.

The other pages are built in short steps that begin 0.3 s after the start. These steps count
towards the longest pause.

``approval`` creates a key, approves a token and opens the journal.
"""

import argparse
import subprocess
import sys
import tempfile
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

from bench.approvals import measure_approvals, measure_batch, measure_folder
from bench.backup import measure_backup
from bench.batch_page import measure_batch_page
from bench.checksum import measure_checksum
from bench.cluster import BenchCluster, measure, measure_log
from bench.coins import measure_coins
from bench.corrections import measure_correction
from bench.crl import measure_crl
from bench.crowd import crowd
from bench.executor import measure_executor
from bench.figures import best_times, busy_cores, child, say
from bench.five_years import measure_five_years
from bench.idle import measure_idle
from bench.inbox import measure_inbox, measure_token
from bench.journal import journals, write_journal
from bench.merging import merging, stall
from bench.payments import measure_first_files, measure_payments
from bench.reviewed_batch import measure_reviewed_batch
from bench.year import measure_year
from cryptography.hazmat.primitives.asymmetric import padding
from cryptography.hazmat.primitives.asymmetric.utils import Prehashed
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from approver_gui.flows.cluster.cluster_connection import Local, to_text
from approver_gui.keys.store import KeyStore, Protection, no_keyring
from approver_gui.settings import AppFolders, Settings, save
from approver_gui.signing.checks import worst_verdict
from approver_gui.signing.messages import Secret
from approver_gui.tokens.codec import parse
from approver_gui.tokens.statements import check

ROOT = Path(__file__).resolve().parents[2]
STARTS = 15
JOURNEYS = 5
SIGNATURES = 1500
FILES = 10_000
RETURNING_ENTRIES = 2_000
"""The journal of an approver who has decided on two requests a day for a year."""
SAMPLE = ROOT / "resources" / "samples" / "user-service.unsigned.json"
ISSUED = datetime(2023, 2, 11, 2, 1, 2, tzinfo=UTC)
PASSPHRASE = Secret("bench: four unrelated words")


def main() -> int:
    """Run the chosen benchmarks, or all of them. A missed target is not a failure."""
    parts = {
        "start": _window_starts,
        "approval": _journey,
        "inbox": measure_inbox,
        "token": measure_token,
        "idle": measure_idle,
        "signing": _signing,
        "payments": measure_payments,
        "correction": measure_correction,
        "checksum": measure_checksum,
        "batch": measure_batch_page,
        "reviewed": measure_reviewed_batch,
        "year": measure_year,
        "history": measure_five_years,
        "journal": journals,
        "backup": measure_backup,
        "cluster": measure,
        "executor": measure_executor,
        "merging": _merging,
        "log": measure_log,
        "crowd": _crowd,
        "crl": measure_crl,
        "coins": measure_coins,
    }
    parser = argparse.ArgumentParser(prog="dev.py bench", description="Run the benchmarks.")
    parser.add_argument("parts", nargs="*", metavar="PART", help=", ".join(parts))
    chosen = parser.parse_args().parts
    if unknown := [name for name in chosen if name not in parts]:
        parser.error(f"unknown part {unknown[0]!r}; choose from {', '.join(parts)}")
    with tempfile.TemporaryDirectory(prefix="approver-gui-bench-") as folder:
        for name in dict.fromkeys(chosen or parts):
            home = Path(folder, name)
            home.mkdir()
            parts[name](home)
    return 0


def _window_starts(home: Path) -> None:
    """Time both windows on their first start, and with the data of a returning user."""
    first = home / "first"
    returning = home / "returning"
    write_returning_home(returning)
    starts = {
        "blank window": ("blank", first),
        "approver, first start": ("approver", first),
        "approver with a key and a journal": ("approver", returning),
        "coordinator, first start": ("coordinator", first),
        "coordinator with a saved connection": ("coordinator", returning),
    }
    runs = [[child(*start) for start in starts.values()] for _ in range(STARTS)]
    for (what, (name, _)), results in zip(starts.items(), zip(*runs, strict=True), strict=True):
        elapsed, (peak_mib,) = min(results)
        goal = "" if name == "blank" else "<= 1000 ms"
        say(f"start-up time: {what}", f"{elapsed * 1000:.0f} ms", goal)
        say("  memory", f"{peak_mib:.0f} MiB")
        if name != "blank":
            ratio = elapsed / min(blank_s for (blank_s, _), *_ in runs)
            goal = "<= 3.0" if name == "approver" else ""
            say("  relative to a blank window", f"{ratio:.1f}", goal)
    measure_first_files(home, SAMPLE)


def write_returning_home(home: Path) -> None:
    """Write a key, a journal and a saved connection to a new home folder."""
    places = AppFolders.under(home)
    write_journal(places.journal_file, RETURNING_ENTRIES)
    _store(places.keys_folder).create("bench", PASSPHRASE, Protection.PASSPHRASE_ONLY)
    settings = Settings().with_connection(to_text(Local()))
    save(places.settings_file, settings)


def _signing(home: Path) -> None:
    _signatures(home)
    measure_approvals(home, _pem())
    measure_batch(home / "batch", _pem())
    measure_folder(home / "folder", _pem())
    _files()


def _crowd(home: Path) -> None:
    crowd(BenchCluster(home).file)


def _merging(home: Path) -> None:
    merging()
    stall(home)


def _journey(home: Path) -> None:
    runs = [child("journey", home / f"journey{number}")[1] for number in range(JOURNEYS)]
    stall_ms, peak_mib = (min(figures) for figures in zip(*runs, strict=True))
    _, (blank_mib,) = child("blank", home / "start")
    say("longest GUI thread stall during an approval", f"{stall_ms:.0f} ms", "<= 100 ms")
    with busy_cores():
        runs = [child("journey", home / f"crowded{number}")[1] for number in range(JOURNEYS)]
    say(
        "  the same approval with all CPU cores busy",
        f"{min(runs)[0]:.0f} ms",
    )
    say("memory after an approval / blank window", f"{peak_mib / blank_mib:.2f}")


def _signatures(home: Path) -> None:
    store = _store(home / "rates")
    store.create("bench", PASSPHRASE, Protection.PASSPHRASE_ONLY)
    ours = store.unlock("bench", PASSPHRASE)
    raw = load_pem_private_key(_pem(), None, unsafe_skip_rsa_key_validation=True)
    digest = bytes(range(32))
    scheme = (padding.PKCS1v15(), Prehashed(SHA256()))

    def sign_raw() -> None:
        raw.sign(digest, *scheme)  # type: ignore[union-attr,call-arg,arg-type]

    actions = {"ours": lambda: ours.sign(digest), "raw": sign_raw}
    ours_s, raw_s = best_times(actions, SIGNATURES // 5, 5)
    say("signatures/s / raw cryptography", f"{raw_s / ours_s:.2f}", ">= 0.9")
    say("  raw cryptography", f"{1 / raw_s:.0f} /s")


def _files() -> None:
    data = SAMPLE.read_bytes()
    now = ISSUED + timedelta(seconds=60)
    begun = time.perf_counter()
    for _ in range(FILES):
        worst_verdict(check(parse(data), now, lambda _digest, _signature: None))
    rate = FILES / (time.perf_counter() - begun)
    say("files parsed and checked per second", f"{rate:.0f} /s", ">= 2000 /s")


def _pem() -> bytes:
    command = ["openssl", "genpkey", "-algorithm", "RSA", "-pkeyopt", "rsa_keygen_bits:2048"]
    return subprocess.run(command, capture_output=True, check=True).stdout


def _store(folder: Path) -> KeyStore:
    return KeyStore(folder, no_keyring, lambda: datetime.now(UTC))


if __name__ == "__main__":
    sys.exit(main())
