# SPDX-License-Identifier: Apache-2.0
"""The external dependencies of a set-up, which the coordinator's window holds."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from approver_gui.cluster.port import ControlPlane
from approver_gui.flows.cluster.cluster_connection import Connection
from approver_gui.flows.cluster.setup_target import AwsChoice
from approver_gui.flows.user_files import media
from approver_gui.hsm.port import HsmSession
from approver_gui.hsm.tool_host import TimeLimits
from approver_gui.keys.store import KeyStore
from approver_gui.settings import AppFolders
from approver_gui.text import Sentence


@dataclass(frozen=True, slots=True)
class SetupDependencies:
    """The external dependencies of a set-up."""

    places: AppFolders
    clock: Callable[[], datetime]
    open_hsm: Callable[[Connection], HsmSession]  # must not send anything yet
    store: Callable[[Path], KeyStore]  # opens the key store of the issuing CAs in a folder
    aws: Callable[[AwsChoice], ControlPlane]  # raises ``ApproverError`` on failure
    # For the cloudhsm-cli host: a command prefix such as sudo, the timeouts, and a callback
    # that reports progress during long waits.
    elevate: tuple[str, ...] = ()
    limits: TimeLimits | None = None
    released_at: datetime | None = None  # no CA is created if the clock is earlier than this
    remark: Callable[[Sentence], None] | None = None
    drives: Callable[[], tuple[Path, ...]] = media  # lists the connected removable drives
