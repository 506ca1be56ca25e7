# SPDX-License-Identifier: Apache-2.0
"""Runs a set-up and commands on a cluster with HSMs that do not respond."""

from functools import partial

from approver_gui.cli.coordinator import execute_command
from approver_gui.features.setup.planning.store import PlanStore, describe_at_aws
from approver_gui.features.setup.running import stops
from approver_gui.flows.cluster.cluster_selection import ClusterRecognition
from approver_gui.hsm.embedded.cluster import Cluster
from approver_gui.hsm.embedded.state import Fault, FaultKind
from tests.cli.console import run_directly
from tests.features.setup.runs import Run

ADMINS, MISSED_HSM = ("admin", "admin2"), "may have missed an HSM"


def disconnect_hsms(file, count):
    with Cluster.open(file) as cluster:
        cluster.set_fault(Fault(FaultKind.HSM_MISSING, count))


def finished_at_aws(folder, admins=()):
    """Return a finished set-up whose cluster is at a simulated AWS."""
    run = Run(folder, admins, at_aws=True)
    run.restart(rehearse=not admins)
    run.until(stops.FinishedStop)
    PlanStore(run.site.places).remember_aws(run.plan)
    return run


def execute_as_admin(run, *operation, pause=None):
    dependencies, connection = run.site.context().dependencies, run.plan.target.connection
    recognition = ClusterRecognition(dependencies.places, dependencies.clock)
    recognition.approach(connection)
    context = execute_command.ExecuteContext(
        *(partial(dependencies.open_hsm, connection), recognition.journal, dependencies.clock),
        *(dependencies.places.roster_file, pause),
        recognition=recognition,
        describe=partial(describe_at_aws, dependencies),
    )
    return run_directly(
        partial(execute_command.run, context=context),
        *("execute", "--connect", "local:", "--as", "admin", "--role", "admin"),
        *(
            *operation,
            "--out-token",
            run.backups / "t.json",
            "--watch",
            run.drive,
        ),
        typed=lambda _prompt: "password of admin",
    )
