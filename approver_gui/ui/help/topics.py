# SPDX-License-Identifier: Apache-2.0
"""The section of the manual that F1 opens for each page, stage and dialog."""

from PySide6.QtWidgets import QWidget

from approver_gui.ui.controls.tables import Table

TOPICS: dict[str, str] = {
    "RecordsBackupDialog": "approver-reference#back-up-and-restore-your-records",
    "BackupTestDialog": "approver-reference#back-up-and-restore-your-records",
    "RestoreRecordsDialog": "approver-reference#back-up-and-restore-your-records",
    "RecordsRestoredDialog": "approver-reference#back-up-and-restore-your-records",
    # --- Approver ---
    "ExistingKeyDialog": "openssl#import-your-key",
    "ImportKeyDialog": "openssl#import-your-key",
    "NewKeyDialog": "approver#create-and-back-up-your-key",
    "BackupDialog": "approver#create-and-back-up-your-key",
    "NewKeyStepsDialog": "approver#register-your-key",
    "CardDialog": "cards#set-up-a-card",
    "KeyDialog": "approver-reference#key-protection",
    "KeyProfileDialog": "approver-reference#key-profiles-and-baselines",
    "BaselineDialog": "approver-reference#key-profiles-and-baselines",
    "WithdrawAcceptanceDialog": "approver-reference#withdraw-or-approve-again",
    "BatchReviewView": "approver-reference#batches",
    "SignBatchDialog": "approver-reference#batches",
    "FileWordsDialog": "approver-reference#batches",
    "UnlistedFilesDialog": "approver-reference#several-requests-and-other-files",
    "ReadCodeDialog": "approver-reference#qr-codes",
    "RejectionCodeDialog": "approver-reference#qr-codes",
    "SettingsDialog": "approver-reference#keyboard-and-accessibility",
    "CombinePage": "merging#combine-signatures",
    "ReceiptMatchView": "approver#check-the-receipt",
    "SavedView": "approver#return-your-reply",
    "ConfirmationView": "approver#approve-the-token",
    "ReviewView:sheet": "approver#review-an-operation",
    "ReviewView": "openssl#sign-a-token",
    "RequestList": "approver#review-an-operation",
    "ApprovePage": "approver#review-an-operation",
    "KeysPage": "approver#create-and-back-up-your-key",
    "SealDialog": "journal#detect-tampering",
    "PendingApprovalsDialog": "journal#list-approvals-without-a-receipt",
    "JournalPage": "journal#search-the-journal",
    "ChangeProgressPage": "coordinator-reference#managing-approvers",
    # --- Set-up ---
    "NewIdDialog": "recovery#restore-a-cluster-from-a-backup",
    "SameClusterDialog": "recovery#restore-a-cluster-from-a-backup",
    "SignElsewhereView": "setup#signing-the-csr-on-another-computer",
    "SignCsrDialog": "setup#signing-the-csr-on-another-computer",
    "ImportSignedDialog": "setup#signing-the-csr-on-another-computer",
    "RegistrationView": "setup#register-each-person",
    "VisitView": "setup#register-each-person",
    "PasswordView": "setup#register-each-person",
    "SkipBackupDialog": "setup#back-up-the-issuing-ca",
    "IssuerView": "setup#plan-the-set-up",
    "HostView": "setup#connecting-the-host-to-the-hsms",
    "UnknownRootView": "C4",
    "WarningsView": "certificates",
    "BackupView": "setup#back-up-the-issuing-ca",
    "RecoveryCodeView": "setup#back-up-the-issuing-ca",
    "PassphraseDialog": "tasks#change-your-passphrase",
    "AuthoritiesDialog": "setup#back-up-the-issuing-ca",
    "RequestCertificateDialog": "setup#using-a-ca-chain",
    "SignCaRequestDialog": "setup#using-a-ca-chain",
    "ImportCaCertificateDialog": "setup#using-a-ca-chain",
    "ProgressPage": "setup#run-the-set-up",
    "SetupPage": "setup#plan-the-set-up",
    # --- Coordinator ---
    "CreateRootDialog": "root-ca#create-the-root",
    "IssueCertificateDialog": "root-ca#issue-a-certificate",
    "PublishCrlDialog": "root-ca#publish-a-crl",
    "CertificateDialog": "root-ca#view-and-export-a-certificate",
    "CertificatesPage": "root-ca",
    "AddressDialog": "transactions#create-the-key-and-get-its-addresses",
    "TransactionForm": "transactions#sign-a-transaction",
    "TransactionView": "transactions#sign-a-transaction",
    "TransactionOutcomeView": "transactions#receipts",
    "SendCodeDialog": "coordinator-reference#qr-codes",
    "ReceiptCodeDialog": "coordinator-reference#qr-codes",
    "RegisterAnchorForm": "coordinator-reference#mutual-tls",
    "DeregisterAnchorForm": "coordinator-reference#mutual-tls",
    "EnforcementForm": "coordinator-reference#mutual-tls",
    "BatchView": "coordinator-reference#signing-several-files",
    "ConfirmExecutionDialog": "coordinator#sign-and-return-the-receipt",
    "OutcomeView": "coordinator#sign-and-return-the-receipt",
    "RequestTokenDialog": "coordinator#request-the-token-and-collect-approvals",
    "CeremonyView": "coordinator#request-the-token-and-collect-approvals",
    "RequestView": "coordinator#send-it-for-review",
    "OperationPage": "coordinator#prepare-the-operation",
    "ConnectPage": "coordinator#connect-and-log-in",
    "CoordinatorWelcome": "coordinator#set-up-the-cluster",
    "CeremonyPage": "coordinator#prepare-the-operation",
    "PolicyDialog": "sheets#approval-policy",
    "PolicyApprovalsDialog": "sheets#approval-policy",
    "PinnedRosterNote": "executor#change-approvers",
    "KeyPanel": "coordinator-reference#managing-keys",
    "TeamPage": "coordinator-reference#managing-approvers",
    "ReceiptDialog": "sheets#verify-a-receipt",
    "PublicKeysDialog": "openssl#coordinate-in-the-window",
    "RosterRepairDialog": "sheets#keep-rosters-current",
    "NoRosterDialog": "coordinator-reference#a-computer-without-a-roster",
    "ExportPeriodDialog": "coordinator-reference#export-for-an-auditor",
    "CloseWarningDialog": "coordinator-reference#rejections",
    "RecordOutcomeDialog": "coordinator-reference#unknown-outcomes",
    "HistoryView": "coordinator#answer-an-auditor",
    "EvidencePage": "coordinator-reference#comparing-the-audit-log",
}
"""Topics by the name of a widget's class. The first entry that is visible in a window applies.

Names are used because importing the classes would load every page of both windows. A name can
end with the value of the widget's ``help_state`` property.
"""


def current_topic(window: QWidget) -> str:
    """Return the topic for a window, or "" if there is none.

    A selected finding has priority. A dialog without a topic uses its parent window's.
    """
    focus = window.focusWidget()
    if isinstance(focus, Table) and (check_id := focus.current_check_id()):
        return check_id
    visible = {
        kind.__name__ + state
        for widget in (window, *window.findChildren(QWidget))
        if widget.isVisible() and widget.window() is window
        for kind in type(widget).__mro__
        for state in ("", widget.property("help_state") or "")
    }
    topic = next((topic for name, topic in TOPICS.items() if name in visible), "")
    parent = window.parentWidget()
    return current_topic(parent.window()) if parent and not topic else topic
