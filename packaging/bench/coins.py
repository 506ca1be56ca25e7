# SPDX-License-Identifier: Apache-2.0
"""Benchmarks the approver's review of a PSBT with 100 inputs, and therefore 100 tokens.

``coins`` opens a PSBT with 100 inputs and its 100 tokens and sheets in a new process, then
signs and saves them, without a window or a baseline. The review includes importing the readers.
``start`` fails if a window loads them or pycryptodome.
"""

import sys
from pathlib import Path

from bench.figures import child, say
from tooling.sample_transaction import write_bitcoin

INPUTS = 100
RUNS = 5


def measure_coins(folder: Path) -> None:
    """Print the best times of several approvals, each in a new process and home folder."""
    write_bitcoin(folder / "request", INPUTS)
    runs = [child("coins", folder / f"approver{run}")[1] for run in range(RUNS)]
    opening, signing, saving, tokens = map(min, zip(*runs, strict=True))
    if tokens != INPUTS:
        sys.exit(f"Only {tokens:.0f} of {INPUTS} tokens were signed")
    say(f"review a PSBT with {INPUTS} inputs", f"{opening * 1000:.0f} ms", "<= 1000 ms")
    say(f"  sign its {INPUTS} tokens and sheets", f"{signing * 1000:.0f} ms")
    say("  save them", f"{saving * 1000:.0f} ms")
