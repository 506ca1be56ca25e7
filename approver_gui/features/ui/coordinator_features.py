# SPDX-License-Identifier: Apache-2.0
"""The pages, menu items and notices that the optional features add to the coordinator's window.

Each feature is imported on first use, or by the controller's preloader.
"""

from collections.abc import Iterator
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QMenu, QWidget

from approver_gui.flows.ceremony.model import CoordinatorState, Executed
from approver_gui.flows.ceremony.operations.signatures import OutputForm
from approver_gui.flows.cluster.cluster_connection import Connection
from approver_gui.ui.backup.banner import KeyRestore
from approver_gui.ui.controls.keyboard.secret_input import LostAccentsNotice
from approver_gui.ui.controls.panels import MessagePanel
from approver_gui.ui.controls.theme import tr, translate
from approver_gui.ui.controls.widgets import button
from approver_gui.ui.controls.worker import ignore
from approver_gui.ui.coordinator.context import FeatureCalls
from approver_gui.ui.coordinator.controller import (
    CERTIFICATES,
    EVIDENCE,
    SETUP,
    TEAM,
    CoordinatorController,
)
from approver_gui.ui.coordinator.window import ReminderNotice

if TYPE_CHECKING:
    from datetime import datetime

    from approver_gui.cluster.port import ClusterDescription
    from approver_gui.features.certificates.ui.certificates_page import CertificatesPage
    from approver_gui.features.evidence.ui.evidence_page import EvidencePage
    from approver_gui.features.setup.people.change import PeopleChange
    from approver_gui.features.setup.plan import SetupPlan
    from approver_gui.features.setup.ui.authority_dialogs import AuthoritiesDialog
    from approver_gui.features.setup.ui.page import SetupPage
    from approver_gui.features.setup.ui.people_changes import PeopleChanges
    from approver_gui.flows.ceremony.batch import Execution
    from approver_gui.flows.ceremony.operations.artefacts import PreparedDraft
    from approver_gui.flows.cluster.setup_dependencies import SetupDependencies
    from approver_gui.ui.coordinator.ceremony.page import CeremonyPage
    from approver_gui.ui.coordinator.people.team_page import TeamPage


def _describe_at_aws(setup: SetupDependencies, cluster_id: str) -> ClusterDescription | None:
    from approver_gui.features.setup.planning.store import describe_at_aws

    return describe_at_aws(setup, cluster_id)


def _ca_key_in(folder: Path) -> str:
    from approver_gui.features.certificates.root_ca import key_reference_in

    return key_reference_in(folder)


def _prepare_order(path: Path, now: datetime) -> PreparedDraft:
    from approver_gui.features.certificates.root_ca import prepare_file

    return prepare_file(path, now)


FEATURE_CALLS = FeatureCalls(_describe_at_aws, _ca_key_in, _prepare_order)


class CoordinatorFeatures(QObject):
    """The Evidence, Set-up and Certificates tabs, changes of people, and the issuing CAs.

    The controller's ``WindowFeatures`` describes the methods that it calls.
    """

    changes: PeopleChanges  # exists once the Team page does

    def attach(self, controller: CoordinatorController) -> None:
        self.setParent(controller)
        self._controller = controller
        self._window = window = controller.window
        self._context = context = controller.context
        self._filed: set[str] = set()  # executions that were offered to a CA's folder
        self.reminder = ReminderNotice(
            lambda: self.setup.progress.side.cost.seen(),  # noqa: PLW0108  # the page is created lazily
            lambda: controller.select_page(SETUP),
        )
        show_people = button(tr("Show people"), lambda: controller.select_page(TEAM))
        self.unfinished = MessagePanel("doubt", buttons=(show_people,))
        window.above.addWidget(self.reminder)
        window.above.addWidget(self.unfinished)
        LostAccentsNotice(window, window.above, self._change_ca_passphrase)
        controller.welcome.set_up.clicked.connect(self._set_up_cluster)
        controller.connecting.setup_asked.connect(self._set_up_cluster)
        controller.connecting.restored.clicked.connect(self._ask_for_id)
        controller.team_opened.connect(lambda: self.unfinished.show_or_hide(""))
        context.change_asked.connect(self._begin_change)
        context.state_changed.connect(self._file_artefacts)

    def add_actions(self, menu: QMenu) -> None:
        self._controller.add_action(menu, tr("&Issuing CAs..."), self.open_authorities)
        self._controller.add_action(menu, tr("Si&gn a cluster CSR..."), self.sign_cluster_csr)

    def key_restore(self) -> KeyRestore:
        return KeyRestore(
            tr("Restore an issuing CA..."),
            lambda: not any(self._context.places.authorities_folder.glob("*.key.json")),
            self._restore_authority,
            check_certificate=self._check_backup_certificate,
        )

    def import_flows(self) -> None:
        import approver_gui.features.certificates.root_ca
        import approver_gui.features.evidence.hsm_log
        import approver_gui.features.evidence.report_html
        import approver_gui.features.setup.planning.store
        import approver_gui.features.setup.running.runner  # noqa: F401

    def preload_reminders(self) -> Iterator[object]:
        self._announce_unfinished_change()
        yield self.setup
        yield self.evidence

    def preload_steps(self) -> Iterator[object]:
        import approver_gui.features.evidence.ui.evidence_page

        yield None
        import approver_gui.features.setup.ui.page

        yield None
        yield self._setup_page
        yield self.setup
        self._announce_unfinished_change()
        yield from self._controller.preload_team()
        yield from self.setup.build_plan()
        import approver_gui.features.certificates.ui.certificates_page  # noqa: F401

        yield None
        yield self._certificates_page
        yield self.certificates
        # These are last, because they start to read the journal, which slows every later step.
        yield self._evidence_page
        yield self.evidence

    def page_at(self, index: int) -> QWidget:
        if index == EVIDENCE:
            return self.evidence
        return self.setup if index == SETUP else self.certificates

    def extend_team(self, page: TeamPage) -> None:
        from approver_gui.features.setup.ui.people_changes import PeopleChanges

        self.changes = PeopleChanges(page)

    def extend_ceremony(self, page: CeremonyPage) -> None:
        page.late.changed.connect(self._read_evidence)
        page.ending.report_asked.connect(self.show_report)

    def finish(self) -> list[QObject]:
        self._context.state_changed.disconnect(self._file_artefacts)
        if self._is_built("_setup_page"):  # avoid creating the page only to finish it
            self.setup.finish()
        if self._is_built("changes"):
            self.changes.controller.close()
        return [self._evidence_page] if self._is_built("_evidence_page") else []

    def _is_built(self, page: str) -> bool:
        return page in vars(self)

    def _announce_unfinished_change(self) -> None:
        """Show an unfinished change of people until the Team tab is opened."""
        from approver_gui.features.setup.people.change import (
            UnfinishedChange,
            unfinished_change,
        )

        def show(unfinished: UnfinishedChange | None) -> None:
            if unfinished and not self._controller.is_built("team"):
                title = translate(unfinished.change.title())
                self.unfinished.show_or_hide(
                    tr("Unfinished change: {change}").format(change=title)
                )

        context = self._context
        if context.recognition and (last := context.connection or context.settings.connection):
            job = partial(unfinished_change, context.places, context.clock, last)
            context.worker.run(job, show, ignore)  # the Team tab reports any error

    @cached_property
    def _evidence_page(self) -> EvidencePage:
        """The Evidence page, built but not yet added to the window."""
        from approver_gui.features.evidence.ui.evidence_page import EvidencePage

        page = EvidencePage(self._context)
        page.questions_found.connect(self._on_questions)
        page.done.signature_asked.connect(self._controller.save_stored_signature)
        return page

    @cached_property
    def evidence(self) -> EvidencePage:
        return self._controller.placed(EVIDENCE, self._evidence_page)

    @cached_property
    def _setup_page(self) -> SetupPage:
        """The Set-up page, built but not yet added to the window."""
        from approver_gui.features.setup.ui.page import SetupPage

        page = SetupPage(self._context)
        page.finished.connect(self._controller.use_cluster)
        page.controller.id_changed.connect(self._follow_new_id)
        page.controller.changed.connect(self._remember_open_setup)
        page.reminded.connect(self.reminder.show_message)
        return page

    @cached_property
    def setup(self) -> SetupPage:
        return self._controller.placed(SETUP, self._setup_page)

    @cached_property
    def _certificates_page(self) -> CertificatesPage:
        """The Certificates page, built but not yet added to the window."""
        from approver_gui.features.certificates.ui.certificates_page import CertificatesPage

        page = CertificatesPage(self._context)
        page.prepared.connect(self._controller.preview_draft)
        page.filed.connect(self._controller.ceremony_page.saver.mark_saved)
        page.login_asked.connect(self._controller.connect_again)
        page.requests_asked.connect(self._controller.show_ceremonies)
        return page

    @cached_property
    def certificates(self) -> CertificatesPage:
        return self._controller.placed(CERTIFICATES, self._certificates_page)

    def _read_evidence(self) -> None:
        if self._is_built("evidence"):
            self.evidence.read()

    def _begin_change(self, change: PeopleChange, connection: Connection) -> None:
        self._controller.select_page(TEAM)
        self.changes.begin(change, connection)

    def _remember_open_setup(self) -> None:
        """Store whether the set-up is open, which otherwise only the cluster can report."""
        from approver_gui.features.setup.running.stops import FinishedStop

        setup = self.setup.controller
        is_open = not (setup.deleted_id or isinstance(setup.stop, FinishedStop))
        if setup.progress and is_open != self._context.settings.has_open_setup:
            self._context.change_settings(
                self._context.settings.changed(has_open_setup=is_open)
            )

    def _set_up_cluster(self) -> None:
        self.setup.prefer_connected_cluster()
        self._controller.select_page(SETUP)

    def _follow_new_id(self, former_id: str, plan: SetupPlan) -> None:
        self._controller.connecting.follow_new_id(former_id, plan.target)
        if self._is_built("changes") and self.changes.controller.change:
            # Its connection may have the former ID. The journal lets the change continue.
            self.changes.controller.finish_asked.emit()

    def _ask_for_id(self) -> None:
        """Lead to the Set-up tab's question, because only a plan can record a restore."""
        from approver_gui.features.setup.planning.store import PlanStore

        context = self._context
        cluster = context.recognition.known_cluster if context.recognition else None

        def lead(plan: SetupPlan | None) -> None:
            if plan and cluster and plan.target.cluster_id in cluster.journal_ids:
                self._controller.select_page(SETUP)
                self.setup.ask_for_id(plan)
            else:
                self._controller.connecting.explain_missing_plan()

        context.worker.run(
            PlanStore(context.places).load, lead, self._controller.connecting.message_bar.fail
        )

    def _file_artefacts(self, state: CoordinatorState) -> None:
        """Save each new certificate or CRL in its CA's folder, if the settings list it."""
        if not self._context.settings.ca_folders:
            return
        executions: tuple[Execution, ...] = (*state.ceremonies, *state.runs)
        for execution in executions:
            stage = execution.stage
            is_pem = isinstance(stage, Executed) and stage.receipt.output is OutputForm.PEM
            if is_pem and execution.id not in self._filed:
                self._filed.add(execution.id)
                self.certificates.file_artefact(execution)

    def show_report(self, ceremony_id: str) -> None:
        self.evidence.show_ceremony(ceremony_id)
        self._controller.select_page(EVIDENCE)

    def open_authorities(self) -> AuthoritiesDialog | None:
        """Show all issuing CAs on this computer, regardless of the cluster being set up."""
        from approver_gui.features.setup.ui.authority_dialogs import AuthoritiesDialog

        if not (dependencies := self._context.setup_dependencies):
            return None
        changed = self.setup.controller.authorities_changed.emit
        dialog = AuthoritiesDialog(self._context, dependencies, changed, self._window)
        dialog.open()
        return dialog

    def _change_ca_passphrase(self, name: str) -> None:
        if dialog := self.open_authorities():
            dialog.change_passphrase(name)

    def _restore_authority(self, path: Path | None) -> None:
        if dialog := self.open_authorities():
            dialog.restore_ca(path)

    @staticmethod
    def _check_backup_certificate(backup: Path, spki: bytes) -> None:
        from approver_gui.features.setup.authority_management import check_backup_certificate

        check_backup_certificate(backup, spki)

    def sign_cluster_csr(self) -> None:
        from approver_gui.features.setup.flow import authority_manager
        from approver_gui.features.setup.ui.authority_dialogs import SignCsrDialog

        if dependencies := self._context.setup_dependencies:
            dialog = SignCsrDialog(
                self._context.worker, authority_manager(dependencies), self._window
            )
            dialog.saved.connect(self._controller.say)
            dialog.open()

    def _on_questions(self, count: int) -> None:
        label = tr("Evidence ({count} unresolved)") if count else tr("Evidence")
        self._window.tabs.setTabText(EVIDENCE, label.format(count=count))
