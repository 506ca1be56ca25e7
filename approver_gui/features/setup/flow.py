# SPDX-License-Identifier: Apache-2.0
"""The set-up of one cluster: its actions and the cluster state that they share.

1. The actions are grouped by subject in ``cluster_actions``, ``certificate_actions`` and
   ``config_actions``; shared code is in ``action_base``. Each action returns fresh facts, from
   which ``steps.views`` derives the status of each step. Progress is never stored.
2. Work that is already done is reported, not repeated. After an unknown outcome the cluster is
   queried, and a change is never resent automatically.
3. The journal is written before and after each action. If it cannot be written, the action does
   not run.

Only ``abort`` may be called while another thread is using the flow.
"""

from hashlib import sha256
from pathlib import Path

from approver_gui.cluster.port import ControlPlane, RootOwner
from approver_gui.features.evidence.report import Report
from approver_gui.features.setup import report as setup_report
from approver_gui.features.setup.action_base import SetupServices
from approver_gui.features.setup.authority_management import AuthorityManager
from approver_gui.features.setup.certificate_actions import CertificateActions
from approver_gui.features.setup.cluster.authority import (
    AuthorityInventory,
    CaInfo,
    CaStore,
    Subject,
)
from approver_gui.features.setup.cluster.certificates import FILE_NAMES, ROOT_FILE_NAMES
from approver_gui.features.setup.cluster.chains import LEAST_WORDS
from approver_gui.features.setup.cluster_actions import ClusterActions
from approver_gui.features.setup.config_actions import ConfigActions
from approver_gui.features.setup.host import HostPlan, host_of
from approver_gui.features.setup.hsm_commands import HsmCommands
from approver_gui.flows.ceremony.model import wrong_state_error
from approver_gui.flows.ceremony.operations.kinds import NewKeyConfig
from approver_gui.flows.ceremony.operations.signatures import SignatureStore
from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.flows.cluster.embedded_cluster import EmbeddedPlane
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.flows.cluster.setup_target import AwsChoice, SetupTarget
from approver_gui.flows.user_files import write_file
from approver_gui.journal import Journal, JournalEvent, summarise
from approver_gui.text import say

__all__ = [
    "FILE_NAMES",
    "LEAST_WORDS",
    "ROOT_FILE_NAMES",
    "AuthorityInventory",
    "CaInfo",
    "HostPlan",
    "RootOwner",
    "SetupDependencies",
    "SetupFlow",
    "Subject",
    "authority_manager",
    "open_setup",
]


class SetupFlow(ClusterActions, CertificateActions, ConfigActions):
    """The set-up of one cluster, created by :func:`open_setup`."""

    def report(self) -> Report:
        """Return the set-up report without querying the cluster. Call ``read_facts`` first."""
        if self.facts is None:
            raise wrong_state_error(
                say("The cluster has not been checked yet."), say("Check the cluster first.")
            )
        summary = summarise(self.services.journal.path)
        backups = AuthorityManager(
            self.services.authorities, self.services.journal
        ).last_backups()
        facts = self.read_local_facts()
        backup = backups.get(facts.issuer.name) if facts.issuer else None
        now = self.services.clock()
        backed_up_at = backup.at if backup else None
        return setup_report.of_setup(facts, self.target, summary, now, backed_up_at)

    def save_report(self, path: Path, html: str) -> None:
        data = html.encode()
        write_file(path, data)
        self.record(
            JournalEvent.SETUP_REPORT_SAVED, file=str(path), sha256=sha256(data).hexdigest()
        )


# --- Construction ---


def open_setup(
    target: SetupTarget,
    dependencies: SetupDependencies,
    *,
    planned_key: NewKeyConfig | None = None,
    has_executor: bool | None = False,  # if None, earlier connections decide
) -> SetupFlow:
    """Create the set-up flow for a target, without querying or writing anything."""
    places = dependencies.places
    clock = dependencies.clock
    connection = target.connection
    recognition = ClusterRecognition(places, clock)
    recognition.approach(connection)
    journal = recognition.journal
    roster_file = recognition.roster_file
    at_host = dependencies.elevate, dependencies.limits, target.region, dependencies.remark
    services = SetupServices(
        folders=places.clusters_folder,
        plane=_plane(target, dependencies),
        authorities=_authorities(dependencies),
        founding=HsmCommands(
            lambda: dependencies.open_hsm(connection),
            journal,
            clock,
            roster_file,
            recognition,
            store=SignatureStore(places.signatures_folder, reminds=False),
        ),
        host=lambda: host_of(connection, *at_host),
        journal=journal,
        roster_file=roster_file,
        clock=clock,
        recognition=recognition,
        planned_key=planned_key,
        has_executor=knows_executor(recognition) if has_executor is None else has_executor,
    )
    return SetupFlow(target, services)


def knows_executor(recognition: ClusterRecognition | None) -> bool:
    """Return whether this computer has reached the cluster through an executor."""
    cluster = recognition.known_cluster if recognition else None
    connections = cluster.valid_connections() if cluster else ()
    return any(isinstance(it, cluster_connection.ViaExecutor) for it in connections)


def authority_manager(dependencies: SetupDependencies) -> AuthorityManager:
    """Return the manager of this computer's issuing CAs, independent of any cluster."""
    journal = Journal(dependencies.places.journal_file, dependencies.clock)
    return AuthorityManager(_authorities(dependencies), journal)


def _authorities(dependencies: SetupDependencies) -> CaStore:
    folder = dependencies.places.authorities_folder
    return CaStore(
        folder,
        dependencies.store(folder),
        dependencies.clock,
        earliest=dependencies.released_at,
    )


def _plane(target: SetupTarget, dependencies: SetupDependencies) -> ControlPlane | None:
    match target.plane, target.connection:
        case _, Embedded(state_file):
            return EmbeddedPlane(state_file, clock=dependencies.clock)
        case AwsChoice() as choice, _:
            return dependencies.aws(choice)
        case _:
            return None
