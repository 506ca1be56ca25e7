# SPDX-License-Identifier: Apache-2.0
"""Giving a stored plan another cluster ID, like editing it and adding ``--same-cluster``."""

from dataclasses import replace

from approver_gui.errors import RefusedError
from approver_gui.features.setup.plan import SetupPlan
from approver_gui.features.setup.planning.store import PlanStore
from approver_gui.features.setup.running.runner import SetupRunner
from approver_gui.flows.cluster.changed_id import CANNOT_CHANGE_ID, IdQuestion, former_cluster
from approver_gui.flows.cluster.cluster_connection import to_text, with_new_id
from approver_gui.flows.cluster.cluster_identity import KnownClusters
from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
from approver_gui.journal import JournalEvent
from approver_gui.text import say, verbatim
from approver_gui.tokens.cluster_ids import real_id


class PlanIdChange:
    """A change of a plan's cluster ID. Only :meth:`confirm` stores anything.

    ``runner`` has the changed plan. It must not query the cluster before the confirmation,
    because a connection with the new ID would then be recorded as a separate cluster.
    """

    def __init__(self, plan: SetupPlan, new_id: str, dependencies: SetupDependencies) -> None:
        self.former_id = plan.target.cluster_id
        self.new_id = new_id
        connection = with_new_id(plan.target.connection, self.former_id, new_id)
        target = replace(plan.target.with_cluster(new_id), connection=connection)
        self._store = PlanStore(dependencies.places)
        self._clusters = KnownClusters(dependencies.places.clusters_file)
        self.runner = SetupRunner(replace(plan, target=target), dependencies, self._store.save)

    def question(self) -> IdQuestion | None:
        """Return the question that :meth:`confirm` answers.

        Returns None if only the plan lacks the new ID. Raises RefusedError if the ID cannot be
        that of the host's cluster.
        """
        if self.new_id == self.former_id:
            raise self._same_id_error()
        if self._concerns_only_plan():
            return None
        former = former_cluster(self._clusters.all(), self.former_id, self.new_id)
        has_known_hsm = bool(former.hsms & self.runner.flow.reached_hsms())
        return IdQuestion(self.former_id, self.new_id, has_known_hsm, can_be_same=True)

    def confirm(self) -> None:
        """Record that it is the same cluster, and then store the changed plan."""
        if not self._concerns_only_plan():
            self.runner.confirm_same_cluster(self.former_id)
        self._store.save(self.runner.plan)

    def _concerns_only_plan(self) -> bool:
        """Return whether the cluster was never reached, or already has the new ID."""
        known = self._clusters.all()
        address = to_text(self.runner.plan.target.connection)
        cluster = next((it for it in known if it.cluster_id == self.new_id), None)
        if cluster is None:
            return not any(
                self.former_id in it.journal_ids or address in it.connections for it in known
            )
        if any(self.former_id in it.journal_ids for it in known):
            return self.former_id in cluster.journal_ids
        return address in cluster.connections

    def _same_id_error(self) -> RefusedError:
        hint = say("Enter the ID that the CloudHSM console shows for the restored cluster.")
        journal = self.runner.flow.services.journal
        for change in journal.find(JournalEvent.CLUSTER_ID_CHANGED, new=self.new_id)[-1:]:
            earlier_id = real_id(change.text("old"))
            if earlier_id and change.facts.get("restored") is False:
                command = f"{self._store.command()} --new-hsms --same-cluster {earlier_id}"
                hint = say(
                    "{hint} If you gave the cluster this ID while the host still reached the"
                    " original, configure the host and run: {command}"
                ).format(hint=hint, command=verbatim(command))
        detail = say("The cluster already has the ID {cluster}.").format(cluster=self.new_id)
        return RefusedError(CANNOT_CHANGE_ID, detail, hint)
