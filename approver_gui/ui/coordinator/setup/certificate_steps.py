# SPDX-License-Identifier: Apache-2.0
"""The steps of the set-up with certificates, from the cluster's files to its initialisation."""

from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QPushButton, QWidget

from approver_gui.cluster.port import CertificateRole
from approver_gui.errors import ApproverError, WrongPassphraseError
from approver_gui.flows.setup import by_hand
from approver_gui.flows.setup.facts import (
    CertificateFile,
    ControlPlaneKind,
    Facts,
    InitialisationAttempt,
)
from approver_gui.flows.setup.flow import (
    FILE_NAMES,
    LEAST_WORDS,
    ROOT_FILE_NAMES,
    CaInfo,
    Root,
    SetupFlow,
)
from approver_gui.flows.setup.steps import SetupStep, StepStatus
from approver_gui.signing.approval import is_reason
from approver_gui.signing.checks import Verdict, worst_verdict
from approver_gui.text import safe_text, utc
from approver_gui.ui.coordinator.cluster_page import TitledTable
from approver_gui.ui.coordinator.setup.authority_dialogs import (
    AuthoritiesDialog,
    AuthorityContext,
    ImportDialog,
    MakeDialog,
)
from approver_gui.ui.coordinator.setup.fields import (
    ChecksTable,
    CommandLines,
    Fields,
    FilesDrop,
    Fingerprint,
    RequestKeyField,
    agreement,
)
from approver_gui.ui.coordinator.setup.step_panel import (
    FinalDialog,
    SetupController,
    SetupDialog,
    StepPanel,
)
from approver_gui.ui.dialogs import SecretField, ask_file, ask_files, ask_folder, ask_new_file
from approver_gui.ui.fields import ComboBox, FileField
from approver_gui.ui.layouts import FlowLayout, hbox, widget_of
from approver_gui.ui.panels import MessagePanel
from approver_gui.ui.password_fields import KeyringStatus
from approver_gui.ui.tables import Column
from approver_gui.ui.theme import fixed_font, tr, translate
from approver_gui.ui.widgets import Label, button, set_property, shortened

# --- Verify ------------------------------------------------------------------------------

UNKNOWN_ROOT = "C4"
"""The check that stops where a root is neither known nor compared by a person."""


class VerifyPanel(StepPanel):
    """Shows every check; a doubt is accepted by saying why, a stop never."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "Link by link: the HSM's certificate was made by genuine hardware, the hardware"
            " is vouched for by AWS and by its manufacturer, and the request has the HSM's"
            " own key. Do this before anything is initialised."
        )
        super().__init__(SetupStep.VERIFY, acts, tr("Verify that the HSM is genuine"), about)
        self.checks = ChecksTable()
        self.roots = {
            Root.AWS: Fingerprint(tr("Root certificate of AWS")),
            Root.MANUFACTURER: Fingerprint(tr("Root certificate of the manufacturer")),
        }
        self._unknown: dict[Root, CertificateFile] = {}
        self.other = button(tr("Another root of the manufacturer..."), self._on_other)
        self.reason = QLineEdit(maxLength=500)
        self.reason.setPlaceholderText(tr("such as: expired, and it was in force when made"))
        self.why = Fields(self.enable, self._press)
        self.why.add(tr("Why the doubts do not matter here"), self.reason)
        self.fill(
            *self.roots.values(), self.checks, self.why, widget_of(FlowLayout(self.other))
        )
        self.first = self.reason

    def draw(self, facts: Facts) -> None:
        self.checks.show_findings(facts.findings)
        is_unknown = any(one.check_id == UNKNOWN_ROOT for one in facts.stops)
        compared = {digits for _root, digits in facts.noted.confirmed_roots}
        self._unknown = {
            root: paper
            for root in self.roots
            if is_unknown
            and (paper := _paper(facts, root))
            and paper.fingerprint.hex() not in compared
        }
        for root, shown in self.roots.items():
            asked = self._unknown.get(root)
            shown.show_fingerprint(asked.fingerprint if asked else None)
        if self._unknown and all(one.check_id == UNKNOWN_ROOT for one in facts.stops):
            words = tr(
                "This program does not know the root certificates below. Compare"
                " their fingerprints with those that their owners publish"
                " elsewhere: every other check relies on them."
            )
            self.missing.tell(words, "stop")
        self.other.setVisible(is_unknown)
        self.why.setVisible(bool(facts.open_doubts) and not facts.stops)

    def is_open(self) -> bool:
        """Tell whether a root is to be compared, or doubts are to be accepted."""
        return super().is_open() or bool(self._unknown)

    def act_words(self) -> str:
        if Root.AWS in self._unknown:
            return tr("Compare the root of AWS...")
        if self._unknown:
            return tr("Compare the manufacturer's root...")
        doubts = len(self.acts.facts.open_doubts)
        if not doubts or self.acts.facts.stops:
            return ""
        return tr("Accept the doubts ({count})").format(count=doubts)

    def lacks(self) -> str:
        if not self.act_words() or self._unknown or is_reason(self.reason.text()):
            return ""
        return tr("Say why the doubts are acceptable: it stands in journal and report.")

    def act(self) -> None:
        if self._unknown:
            root, paper = next(iter(self._unknown.items()))
            RootDialog(self.acts, root, paper, self).open()
        else:
            reason = self.reason.text().strip()
            self.run(lambda flow: flow.accept_doubts(reason))

    def _on_other(self) -> None:
        if path := ask_file(self, tr("Root certificate (PEM)")):
            self.run(lambda flow: flow.take_root(Root.MANUFACTURER, path))


def _paper(facts: Facts, root: Root) -> CertificateFile | None:
    name = ROOT_FILE_NAMES[root]
    return next((one for one in facts.papers if one.file == name), None)


class RootDialog(SetupDialog):
    """Compares a root that is not known with a fingerprint out of another source."""

    is_complete = SetupDialog.is_filled_in

    def __init__(
        self, acts: SetupController, root: Root, paper: CertificateFile, parent: QWidget | None
    ) -> None:
        question = tr("Is this root certificate genuine?")
        act = tr("Trust this root certificate")
        super().__init__(acts, question, act, parent, role="stop")
        self._root, self._paper = root, paper
        words = tr(
            "This program does not know the root certificate {subject}. Get its SHA-256"
            " fingerprint from its owner by another route: their website, by telephone, on"
            " paper. Never take it from where the file came from."
        )
        self.note(words.format(subject=paper.subject))
        if acts.target and acts.target.is_rehearsal:
            words = tr(
                "This is a rehearsal, and nobody publishes its roots: type what is shown"
                " here, to learn how it is done."
            )
            self.note(words)
        self.shown = Fingerprint(tr("Fingerprint of the file"))
        self.shown.show_fingerprint(paper.fingerprint)
        self.put_above(self.shown)
        self.typed = self.field(
            tr("Fingerprint from the other source"), QLineEdit(maxLength=200)
        )
        set_property(self.typed, "fixed", value=True)
        self.agreement = Label(role="muted", wrap=True)
        self.put_below(self.agreement)
        self.typed.textChanged.connect(lambda _text: self._look())
        self._look()

    def _look(self) -> None:
        self.agreement.show_text(agreement(self.typed.text(), self._paper.fingerprint))

    def act(self) -> None:
        typed = self.typed.text()
        self.do(lambda flow: flow.confirm_root(self._root, typed))


# --- Certificate files -------------------------------------------------------------------

MAX_PASTED = 64 * 1024


class CertificateFilesPanel(StepPanel):
    """Takes the papers over; nothing is proven by it yet."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "The cluster's request, the certificates of its HSM and both roots, under the"
            " names that AWS gives them. Copies of them are kept beside the journal."
        )
        ask = tr("Get the request and the certificates")
        super().__init__(SetupStep.PAPERS, acts, ask, about)
        self.files = button(tr("Choose files..."), self._choose_files)
        self.folder = button(tr("Choose a folder..."), self._choose_folder)
        self.paste = button(tr("Paste text..."), lambda: PasteDialog(self.acts, self).open())
        words = tr("Drop the certificate files here, or their folder")
        self.drop = FilesDrop(words, self.files, self.folder, self.paste)
        self.drop.dropped.connect(self.take)
        self.lines = CommandLines()
        self.there = TitledTable[CertificateFile](
            tr("Taken over"),
            (
                Column(tr("file"), lambda one: one.file),
                Column(tr("of"), lambda one: one.subject),
                Column(tr("until"), _day),
                Column(
                    tr("SHA-256"), lambda one: one.fingerprint.hex()[:16], font=fixed_font()
                ),
            ),
            tr("Nothing yet."),
        )
        self.fill(self.lines, self.drop, self.there)
        self.first = self.files

    def draw(self, facts: Facts) -> None:
        is_by_hand = facts.way is ControlPlaneKind.BY_HAND
        here = by_hand.AwsLocation(self.acts.target.region if self.acts.target else "")
        lines = by_hand.fetch_papers(here, facts.cluster_id) if is_by_hand else None
        if lines and facts.is_initialised:
            lines = by_hand.fetch_cluster_certificate(here, facts.cluster_id)
        self.lines.show_instruction(lines)
        self.there.show_rows(facts.papers)
        self.drop.setVisible(bool(facts.missing) or is_by_hand)
        self.first = self.files if is_by_hand else self.primary

    def act_words(self) -> str:
        match self.acts.facts.way:
            case ControlPlaneKind.AWS:
                return tr("Fetch the certificates from AWS")
            case ControlPlaneKind.EMBEDDED:
                return tr("Fetch the certificates from the embedded cluster")
            case _:
                return ""

    def act(self) -> None:
        self.run(lambda flow: flow.fetch_papers())

    def take(self, paths: list[Path]) -> None:
        if paths and self.acts.flow:
            self.run(lambda flow: flow.take_files(paths))

    def _choose_files(self) -> None:
        self.take(ask_files(self, tr("Certificate files")))

    def _choose_folder(self) -> None:
        if chosen := ask_folder(self, tr("Folder with the certificate files")):
            self.take([chosen])


class PasteDialog(SetupDialog):
    """Takes one paper over as pasted text."""

    def __init__(self, acts: SetupController, parent: QWidget | None) -> None:
        super().__init__(acts, tr("Paste a certificate"), tr("Take it over"), parent)
        self.note(tr("All of it, from the line BEGIN to the line END."))
        self._kinds: tuple[CertificateRole | Root, ...] = (*FILE_NAMES, *ROOT_FILE_NAMES)
        names = [*FILE_NAMES.values(), *ROOT_FILE_NAMES.values()]
        self.kind = self.field(tr("Which certificate"), ComboBox(items=names))
        self.text = self.field(tr("Its text (PEM)"), QPlainTextEdit(tabChangesFocus=True))
        set_property(self.text, "fixed", value=True)
        self.text.setMinimumHeight(220)
        self.text.textChanged.connect(self.refresh)

    def lacks(self) -> str:
        pasted = len(self.text.toPlainText().strip())
        if pasted > MAX_PASTED:
            return tr("This is too long for one certificate.")
        return "" if pasted else tr("Paste the text of the certificate.")

    def act(self) -> None:
        kind, text = self._kinds[self.kind.currentIndex()], self.text.toPlainText()
        self.do(lambda flow: flow.take_pasted(kind, text))


def _day(paper: CertificateFile) -> str:
    return utc(paper.valid_until)[:10] if paper.valid_until else ""


# --- Initialise --------------------------------------------------------------------------


class InitialisePanel(StepPanel):
    """Shows what will be sent, and asks twice."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "The signed certificate and the issuing certificate are given to the cluster."
            " From then on it is yours, and no other certificate can ever take their place."
        )
        ask = tr("Initialise the cluster, once and for all")
        super().__init__(SetupStep.INITIALISE, acts, ask, about)
        self.signed = Fingerprint(tr("Signed certificate"))
        self.issuer = Fingerprint(tr("Issuing certificate"))
        self.lines = CommandLines()
        self.fill(self.signed, self.issuer, self.lines)
        self.add_look_again()

    def draw(self, facts: Facts) -> None:
        self.signed.show_fingerprint(facts.signed.fingerprint if facts.signed else None)
        paper = facts.issuer.paper if facts.issuer else None
        words = tr("Issuing certificate of {subject}")
        caption = words.format(subject=paper.subject) if paper else ""
        self.issuer.show_fingerprint(paper.fingerprint if paper else None, caption)
        flow, lines = self.acts.flow, None
        is_by_hand = facts.way is ControlPlaneKind.BY_HAND
        if flow and is_by_hand and facts.noted.attempt is not InitialisationAttempt.NONE:
            where = by_hand.AwsLocation(flow.target.region, folder=flow.folder)
            lines = by_hand.initialise(where, facts.cluster_id)
        self.lines.show_instruction(lines)
        self.again.setVisible(flow is not None and not facts.is_initialised)

    def act_words(self) -> str:
        words = tr("Initialise {cluster}...")
        if self.acts.facts.way is ControlPlaneKind.BY_HAND:
            words = tr("Initialise {cluster} by hand...")
        return words.format(cluster=self.acts.facts.cluster_id)

    def act(self) -> None:
        InitialiseDialog(self.acts, self).open()


class InitialiseDialog(FinalDialog):
    """Shows both fingerprints, and wants the cluster's id typed."""

    def __init__(self, acts: SetupController, parent: QWidget | None) -> None:
        facts = acts.facts
        self._by_hand = facts.way is ControlPlaneKind.BY_HAND
        question = tr("Initialise {cluster} for good?").format(cluster=facts.cluster_id)
        act = tr("Show the lines to run") if self._by_hand else tr("Initialise the cluster")
        super().__init__(acts, facts.cluster_id, question, act, parent)
        words = tr(
            "This can't be undone. First read the words of both fingerprints aloud and have the"
            " people responsible for these certificates confirm them."
        )
        self.note(words)
        for caption, paper in (
            (tr("Signed certificate"), facts.signed),
            (tr("Issuing certificate"), facts.issuer.paper if facts.issuer else None),
        ):
            shown = Fingerprint(caption)
            shown.show_fingerprint(paper.fingerprint if paper else None)
            self.put_above(shown)

    def act(self) -> None:
        typed = self.typed.text().strip()
        if self._by_hand:
            self.do(lambda flow: flow.begin_by_hand(typed))
        else:
            self.do(lambda flow: flow.initialise(typed))


# --- Signing on another machine ----------------------------------------------------------


class SignOnOtherMachineDialog(SetupDialog):
    """Saves the request, and takes over the signed and the issuing certificate.

    It can be closed in between: the request is signed elsewhere meanwhile.
    """

    def __init__(self, panel: StepPanel) -> None:
        question, acts = tr("Sign the request on another machine"), panel.acts
        super().__init__(acts, question, tr("Take both over"), panel)
        self._said = panel.said
        words = tr(
            "1. Save the request with the certificates that prove whose it is, and carry"
            " them to the machine that has the CA's key. There: approver-gui cluster"
            " sign-csr, or whatever your CA uses."
        )
        self.note(words)
        self.save = button(tr("Save the request..."), self._on_save)
        self.key = Fingerprint(tr("The request's key, to compare it there"), LEAST_WORDS)
        # Nobody may read out the key of a request that is not proven to be the HSM's.
        request = acts.facts.request if acts.facts.is_verified else None
        self.key.show_fingerprint(request.key_fingerprint if request else None)
        words = tr(
            "2. Bring back the signed certificate, and the issuing certificate with all above"
            " it, up to the root. They are checked against the request before they are taken"
            " over."
        )
        self.put_above(hbox(self.save, None), self.key, Label(words, wrap=True))
        self.signed = FileField(tr("Signed certificate"), self)
        self.issuer = FileField(tr("Issuing certificate (customerCA.crt)"), self)
        self.above = FileField(tr("Certificates above it, may be empty"), self)

    def lacks(self) -> str:
        return self.signed.lacks() or self.issuer.lacks()

    def act(self) -> None:
        signed, issuer = self.signed.path or Path(), self.issuer.path or Path()
        above = self.above.path
        self.do(lambda flow: flow.take_signed(signed, issuer, above))

    def _on_save(self) -> None:
        name = f"{self._acts.facts.cluster_id}_{FILE_NAMES[CertificateRole.CSR]}"
        if path := ask_new_file(self, tr("Where the request goes"), name):
            words = tr("The request and its proofs are in {path}").format(path=path.parent)
            save = partial(SetupFlow.save_request, path=path, with_papers=True)
            self.trouble.show_trouble(None)
            self._acts.do(save, lambda _none: self._said.emit(words), self.fail)


def add_elsewhere(panel: StepPanel) -> QPushButton:
    words = tr("Sign elsewhere...")
    return panel.add_button(words, lambda: SignOnOtherMachineDialog(panel).open())


# --- The issuing certificate -------------------------------------------------------------


class AuthorityPanel(StepPanel):
    """Asks with whose certificate the cluster is made one's own."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "Whoever has this certificate's key signs for the cluster; every host that uses"
            " the cluster gets the certificate as customerCA.crt. It should hold for ten"
            " years, and its key be kept like an approver's."
        )
        super().__init__(SetupStep.AUTHORITY, acts, tr("Choose the issuing certificate"), about)
        self._cards: tuple[CaInfo, ...] = ()
        self._keyring = KeyringStatus(acts.context.worker, lambda: self._flow().keyring_name())
        self.choice = Fields(self.enable)
        self.which = self.choice.add(tr("CA on this machine"), ComboBox())
        self.warning = MessagePanel("doubt")
        self.shown = Fingerprint(tr("Issuing certificate"))
        self.all = button(tr("CAs on this machine..."), self._on_all)
        self.fill(self.choice, self.warning, self.shown, hbox(self.all, None))
        make, bring = tr("Make a CA..."), tr("Import one...")
        self.make = self.add_button(make, lambda: MakeDialog(self._context(), self).open())
        self.bring = self.add_button(bring, lambda: ImportDialog(self._context(), self).open())
        self.elsewhere = add_elsewhere(self)
        self.take = self.add_button(tr("Take over its certificate..."), self._on_take)
        self.first = self.which
        for changed in (acts.opened, acts.authorities_changed):
            changed.connect(self.look)
        self.look()

    def look(self) -> None:
        if self.acts.flow:
            self.acts.do(lambda flow: flow.authorities(), self._show_cards)

    def _show_cards(self, cards: tuple[CaInfo, ...]) -> None:
        self._cards = cards
        self.which.clear()
        for card in cards:
            subject, until = safe_text(card.subject), utc(card.valid_until)[:10]
            words = tr("{name}: {subject}, until {until}")
            words = words.format(name=card.name, subject=subject, until=until)
            self.which.addItem(shortened(words))
        if self.facts:
            self.draw(self.facts)
        self.enable()

    def draw(self, facts: Facts) -> None:
        can_choose = not facts.is_initialised
        self.choice.setVisible(bool(self._cards) and can_choose)
        set_property(self.make, "role", "" if self._cards or facts.issuer else "primary")
        for one in (self.make, self.bring, self.all, self.elsewhere):
            one.setVisible(can_choose)
        self.take.setVisible(facts.is_initialised and facts.issuer is None)
        issuer = facts.issuer
        caption = safe_text(issuer.paper.subject) if issuer else ""
        if issuer and issuer.above:
            above = ", ".join(safe_text(one.subject) for one in issuer.above)
            caption = tr("{subject}, issued by {above}").format(subject=caption, above=above)
        self.shown.show_fingerprint(issuer.paper.fingerprint if issuer else None, caption)
        self.warning.tell(translate(issuer.warning if issuer else None))

    def is_open(self) -> bool:
        """Tell whether an authority can be chosen: until the cluster is initialised."""
        return self.acts.flow is not None and not self.acts.facts.is_initialised

    def act_words(self) -> str:
        card = self._chosen()
        return tr("Choose {name}").format(name=shortened(card.name)) if card else ""

    def act(self) -> None:
        if card := self._chosen():
            self.run(lambda flow: flow.choose_authority(card.name))

    def _chosen(self) -> CaInfo | None:
        at = self.which.currentIndex()
        return self._cards[at] if 0 <= at < len(self._cards) else None

    def _context(self) -> AuthorityContext:
        flow = self._flow()
        return AuthorityContext(
            run=lambda job, done, failed: self.acts.do(lambda _flow: job(), done, failed),
            make=flow.make_authority,
            import_pair=flow.import_authority,
            is_chosen=True,
            keyring=self._keyring,
            names=tuple(card.name for card in self._cards),
            made=self.look,
        )

    def _on_all(self) -> None:
        if office := self.acts.context.office:
            changed = self.acts.authorities_changed.emit
            AuthoritiesDialog(self.acts.context, office, changed, self).open()

    def _flow(self) -> SetupFlow:
        if self.acts.flow is None:
            raise AssertionError("the buttons are there once a cluster was chosen")
        return self.acts.flow

    def _on_take(self) -> None:
        if path := ask_file(self, tr("Issuing certificate (customerCA.crt)")):
            self.run(lambda flow: flow.take_issuer(path))


# --- Sign --------------------------------------------------------------------------------


class SignPanel(StepPanel):
    """Signs the request; what comes of it is checked before it is kept."""

    def __init__(self, acts: SetupController) -> None:
        about = tr(
            "The CA's key is unlocked for this one signature. The certificate is checked"
            " against the request and the issuing certificate before it is kept."
        )
        super().__init__(SetupStep.SIGN, acts, tr("Sign the cluster's request"), about)
        self.fields = Fields(self.enable, self._press)
        self.passphrase = self.fields.add(tr("Passphrase of the CA"), SecretField())
        self.key = self.fields.add(tr("Key of the request"), RequestKeyField())
        self.checks = ChecksTable()
        self.shown = Fingerprint(tr("Signed certificate"))
        self.lost = MessagePanel("next")
        self.fill(self.fields, self.lost, self.checks, self.shown)
        self.elsewhere = add_elsewhere(self)
        self.carry = self.add_button(tr("Save both certificates..."), self._on_carry)
        self.first = self.passphrase

    def draw(self, facts: Facts) -> None:
        self.checks.show_findings(facts.signed_findings)
        self.shown.show_fingerprint(facts.signed.fingerprint if facts.signed else None)
        self.fields.setVisible(self._is_here() and self.is_open())
        self.fields.form.setRowVisible(self.key, facts.is_request_alone)
        self.elsewhere.setVisible(not facts.is_initialised and not facts.is_request_alone)
        is_by_hand = facts.way is ControlPlaneKind.BY_HAND and not facts.is_initialised
        is_made_here = self._is_here() and facts.signed is not None
        self.carry.setVisible(is_by_hand and is_made_here)

    def is_open(self) -> bool:
        """Tell whether it can be signed: it is not yet, or not as the issuer stands now."""
        facts, view = self.acts.facts, self.view
        if facts.is_initialised or (facts.signed_findings and not _is_stopped(facts)):
            return False
        is_reached = view is not None and view.standing is not StepStatus.LATER
        return is_reached or facts.is_request_alone

    def _is_here(self) -> bool:
        issuer = self.acts.facts.issuer
        return issuer is not None and bool(issuer.name)

    def act_words(self) -> str:
        issuer = self.acts.facts.issuer
        if issuer is None or not issuer.name:
            return ""
        words = tr("Sign the request with {name}")
        if self.acts.facts.signed:
            words = tr("Sign it again with {name}")
        return words.format(name=shortened(issuer.name))

    def lacks(self) -> str:
        if not self.passphrase.text():
            return tr("Type the CA's passphrase.")
        if self.acts.facts.is_request_alone and not self.key.text().strip():
            return tr("Type the request's key as the other machine shows it.")
        return ""

    def act(self) -> None:
        secret, key = self.passphrase.take(), self.key.text()
        self.lost.tell("")
        self.run(
            lambda flow: flow.sign_csr(secret, key), failed=self._on_failed, secrets=(secret,)
        )

    def _on_failed(self, error: ApproverError) -> None:
        """Tell who does not know the passphrase how to go on without it."""
        self.passphrase.setFocus()
        if isinstance(error, WrongPassphraseError):
            words = tr(
                "If nobody knows this passphrase, open the step before and make another CA:"
                " as long as the cluster is not initialised, it can have any."
            )
            self.lost.tell(words)

    def _on_carry(self) -> None:
        signed = self.acts.facts.signed
        name = signed.file if signed else ""
        if path := ask_new_file(self, tr("Where the signed certificate goes"), name):
            words = tr("Both certificates are in {path}").format(path=path.parent)
            self.run(lambda flow: flow.save_signed(path), lambda _: self.said.emit(words))


def _is_stopped(facts: Facts) -> bool:
    return worst_verdict(facts.signed_findings) is Verdict.STOP
