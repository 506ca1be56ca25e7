# SPDX-License-Identifier: Apache-2.0
"""An embedded cluster in a child process, driven like the real cloudhsm-cli."""

import sys
from pathlib import Path

from approver_gui.hsm.cloudhsm_cli import CloudhsmCli
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.tool_host import ToolCommandLine
from tests.hsm.embedded.owned import owned_cluster
from tests.hsm.hostile import LONG_TIMEOUTS

ROOT = Path(__file__).parents[2]


def console_of(path: Path, look: str = "plain", prefix=()) -> ToolCommandLine:
    """Return the command line of the plain or restyled console for a cluster file."""
    plain = ("approver_gui.hsm.embedded",)
    module = plain if look == "plain" else ("tests.hsm.console_variants", look)
    argv = ("env", f"PYTHONPATH={ROOT}", sys.executable, "-m", *module, "--state", str(path))
    return ToolCommandLine(argv, prefix)


class ChildCluster:
    """A file-backed cluster of two HSMs that stops its own child processes."""

    def __init__(self, path: Path, prefix: tuple[str, ...] = (), look: str = "plain") -> None:
        owned_cluster(path)
        self.tool = console_of(path, look, prefix)
        self._cluster = Cluster.open(path)
        self.set_fault = self._cluster.set_fault
        self._skew_s = 0.0
        self._sessions: list[CloudhsmCli] = []

    def session(self, transcript=None) -> CloudhsmCli:
        self._sessions.append(CloudhsmCli(self.tool, LONG_TIMEOUTS, transcript))
        return self._sessions[-1]

    def pass_time(self, seconds: float) -> None:
        self._skew_s += seconds
        self.set_fault(Fault(FaultKind.CLOCK_SKEW, self._skew_s))

    def end_sessions(self) -> None:
        while self._sessions:
            self._sessions.pop().abort()

    def close(self) -> None:
        self.end_sessions()
        self._cluster.close()
