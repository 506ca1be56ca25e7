# SPDX-License-Identifier: Apache-2.0
"""The embedded console, imitating the output of other cloudhsm-cli versions.

``python -m tests.hsm.console_variants LOOK [--bell FIFO] --state FILE interactive``

If a fault makes the console hang, the console opens the FIFO to notify the test. LOOK selects
the output style and changes nothing else, so every scenario can run with every style.
"""

from argparse import ArgumentParser
from pathlib import Path

from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.console import PROMPT, Console, LineTerminal
from approver_gui.keys.simulated_keys import ClusterKeys
from tests.keys.stand_ins import FAST_ARGON2

NEWEST = "newest"
"""Rejects removed commands, ends prompts with a newline and prints log lines."""
LOGGED = '2026-12-24T08:15:01.123456Z  WARN ThreadId(02) aws-cloudhsm > {1} HSM is "slow"\n'


class DressedTerminal(LineTerminal):
    """A terminal that changes the style of the console's output."""

    def __init__(self, look: str, bell: Path | None) -> None:
        super().__init__(0, 1)
        self._look, self._bell = look, bell

    def wait_for_end(self) -> None:
        if self._bell:
            self._bell.write_text("")  # blocks until the test reads the FIFO
        super().wait_for_end()

    def show(self, text: str) -> None:
        super().show(f"{LOGGED}{text}" if self._look == NEWEST else text)

    def ask(self, question: str, *, is_hidden: bool = False) -> bytes | None:
        if self._look == NEWEST:
            question += LOGGED if question == PROMPT else f"\n{LOGGED}"
        return super().ask(question, is_hidden=is_hidden)


def main() -> None:
    parser = ArgumentParser()
    parser.add_argument("look", choices=["plain", NEWEST])
    parser.add_argument("--bell", type=Path)
    parser.add_argument("--state", type=Path, required=True)
    parser.add_argument("mode", choices=["interactive"])
    given = parser.parse_args()
    with Cluster.open(given.state, safe=ClusterKeys(FAST_ARGON2)) as cluster:
        terminal = DressedTerminal(given.look, given.bell)
        Console(cluster, terminal, is_newest=given.look == NEWEST).converse()


if __name__ == "__main__":
    main()
