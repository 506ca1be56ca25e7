# SPDX-License-Identifier: Apache-2.0
"""The plans in the data folder, and set-ups that were started without a plan.

The current plan is stored so that its set-up continues after a restart. The last plan of each
cluster is also kept, so starting another set-up does not lose it. All are ordinary plan files.
"""

import hashlib
import os
import re
import shlex
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Protocol, runtime_checkable

from approver_gui.cluster.port import ClusterDescription
from approver_gui.errors import FileAccessError, RefusedError
from approver_gui.features.setup.flow import open_setup
from approver_gui.features.setup.plan import MAX_BYTES, SetupPlan, parse_plan
from approver_gui.features.setup.planning import review
from approver_gui.features.setup.planning.draft import PlanDraft, new_draft, plans_folder
from approver_gui.features.setup.planning.writer import write_plan
from approver_gui.filesystem import PRIVATE, locked, make_private_folder, write_atomically
from approver_gui.flows.cluster import setup_target as targets
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.cluster.setup_target import AwsChoice, PlaneChoice, SetupTarget
from approver_gui.flows.user_files import read_file, writing
from approver_gui.settings import AppFolders

_NAME_DIGITS = 16
_PLAIN = re.compile(r"[\w.:\\-]+")
"""A word that needs no quotes in a Windows shell."""


class PlanStore:
    """The stored plans of one user. Methods raise FileAccessError or RefusedError."""

    def __init__(self, places: AppFolders) -> None:
        self._places = places
        self._folder = plans_folder(places)
        self.current_file = self._folder / "current.toml"

    def load(self) -> SetupPlan | None:
        """Return the current plan, or None if there is none."""
        return self._read(self.current_file)

    def load_for(self, target: SetupTarget) -> SetupPlan | None:
        """Return the last plan that was saved for a cluster, or None if there is none."""
        file = self._file_for(target)
        if file and isinstance(target.connection, Embedded) and not file.exists():
            # The name is derived from the cluster's path, which a restore can change.
            for other in sorted(self._folder.glob("embedded-*.toml")):
                with suppress(FileAccessError, RefusedError):
                    if (
                        plan := self._read(other)
                    ) and plan.target.connection == target.connection:
                        return plan
        return self._read(file) if file else None

    def save(self, plan: SetupPlan) -> None:
        """Store a plan as the current one, and create its folders in the data folder."""
        data = write_plan(plan, self.current_file, is_own=True)
        connection = plan.target.connection
        cluster_folder = (
            connection.state_file.parent if isinstance(connection, Embedded) else None
        )
        with self._locked():
            for folder in (cluster_folder, plan.registrations, plan.certificate_files):
                if folder and Path(os.path.normpath(folder)).is_relative_to(self._folder):
                    make_private_folder(folder)
            # The current plan is written first because it is read first.
            for file in (self.current_file, self._file_for(plan.target)):
                if file:
                    write_atomically(file, data, replace=True, mode=PRIVATE)

    def plane_of(self, cluster_id: str) -> PlaneChoice | None:
        plan = self._read(self._folder / f"{cluster_id}.toml")
        return plan.target.plane if plan else None

    def remember_aws(self, plan: SetupPlan) -> None:
        """Try to keep a plan whose region or profile is new, for later changes of users."""
        plane = plan.target.plane
        file = self._file_for(plan.target)
        with suppress(FileAccessError, RefusedError):
            if file and isinstance(plane, AwsChoice) and plane != self.plane_of(file.stem):
                with self._locked():
                    data = write_plan(plan, file, is_own=True)
                    write_atomically(file, data, replace=True, mode=PRIVATE)

    def clear(self) -> None:
        """Leave no plan as the current one. The cluster's own copy is kept."""
        with self._locked():
            self.current_file.unlink(missing_ok=True)

    def command(self) -> str:
        """Return the shell command that continues the current plan."""
        home = self._places.data.parent
        has_home = self._places == AppFolders.under(home)
        options = ("--home", str(home.absolute())) if has_home else ()
        words = ["approver-gui", *options, "cluster", "setup", "--plan", str(self.current_file)]
        if os.name == "nt":
            return " ".join(word if _PLAIN.fullmatch(word) else f'"{word}"' for word in words)
        return shlex.join(words)

    def _file_for(self, target: SetupTarget) -> Path | None:
        """Return the file of a cluster's plan, or None if the cluster has no ID yet."""
        if isinstance(target.connection, Embedded):
            digest = hashlib.sha256(os.fsencode(target.connection.state_file)).hexdigest()
            return self._folder / f"embedded-{digest[:_NAME_DIGITS]}.toml"
        return self._folder / f"{target.cluster_id}.toml" if target.cluster_id else None

    def _read(self, file: Path) -> SetupPlan | None:
        if not os.path.lexists(file):
            return None
        return parse_plan(read_file(file, MAX_BYTES), file, is_own=True)

    @contextmanager
    def _locked(self) -> Iterator[None]:
        with writing(self.current_file):
            make_private_folder(self._folder)
            with locked(self._folder / ".lock"):
                yield


@runtime_checkable
class _RemotePlane(Protocol):
    """A control plane whose ordinary queries can prompt or take long."""

    def describe_briefly(self, cluster_id: str) -> ClusterDescription: ...


def describe_at_aws(
    dependencies: SetupDependencies, cluster_id: str, plane: PlaneChoice | None = None
) -> ClusterDescription | None:
    """Query AWS if ``plane``, by default that of the cluster's stored plan, uses its API.

    This makes one short attempt without prompting. Any failure raises ``ApproverError``.
    """
    plane = plane or PlanStore(dependencies.places).plane_of(cluster_id)
    if not isinstance(plane, AwsChoice):
        return None
    control_plane = dependencies.aws(plane)
    if isinstance(control_plane, _RemotePlane):
        return control_plane.describe_briefly(cluster_id)
    return control_plane.describe(cluster_id)


@dataclass(frozen=True, slots=True)
class RecoveredSetup:
    """A set-up that an earlier version started without a plan."""

    draft: PlanDraft
    plan: SetupPlan | None  # None if the user must first complete or confirm the draft


def recover_setup(saved_target: str, dependencies: SetupDependencies) -> RecoveredSetup | None:
    """Reconstruct a plan from the setting ``setup_target``, the cluster and its local files.

    This queries the cluster but does not change it or store the plan. Returns None if the
    setting is empty or invalid, its embedded cluster was deleted, or the cluster already has a
    stored plan.
    """
    try:
        target = targets.parse(saved_target)
    except ValueError:
        return None
    connection = target.connection
    is_deleted = isinstance(connection, Embedded) and not connection.state_file.exists()
    if is_deleted or PlanStore(dependencies.places).load_for(target):
        return None
    flow = open_setup(target, dependencies)
    blank = new_draft(dependencies.places, dependencies.clock(), flow.authorities())
    facts = flow.read_facts()
    draft = blank.with_target(target).prefilled(facts)
    saved = facts.cluster_config
    is_decided = bool(
        facts.is_initialised and saved.key and (saved.admin_quorum or saved.declined)
    )
    adds_cost = not target.is_rehearsal and draft.hsms > draft.existing_hsms
    if not is_decided or adds_cost or review.problems(draft):
        return RecoveredSetup(draft, None)
    return RecoveredSetup(draft, draft.plan())
