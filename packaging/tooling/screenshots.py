# SPDX-License-Identifier: Apache-2.0
"""Takes screenshots of both windows during a ceremony on the practice cluster.

Without --out, it replaces the guides' screenshots in every language. With --out, it saves
every screen as NAME-SIZE-SCHEME.png, in each of the given sizes and colour schemes.
"""

import argparse
import re
import secrets
import subprocess
import sys
import tempfile
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.asymmetric.padding import PKCS1v15
from cryptography.hazmat.primitives.asymmetric.utils import Prehashed
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from PySide6.QtGui import QImage, QImageWriter
from PySide6.QtWidgets import (
    QAbstractButton,
    QApplication,
    QDialog,
    QLabel,
    QMainWindow,
    QWidget,
)
from tooling.palette import with_small_palette
from tooling.sample_ca import write_ca_folder, write_csr
from tooling.sample_operation import add_token, supplier_payment, write_operation

from approver_gui import dependencies
from approver_gui.airgap import Airgap
from approver_gui.features.certificates.ui.certificate_dialogs import IssueCertificateDialog
from approver_gui.features.practice.cluster_session import ClusterPracticeSession
from approver_gui.features.practice.samples import SAMPLES, SampleFile
from approver_gui.features.practice.session import REQUESTER, PracticeStage, simulated_token
from approver_gui.features.practice.ui.coordinator import ClusterPracticeGuide
from approver_gui.features.rehearsal.ui.drivers import CoordinatorDriver
from approver_gui.features.rehearsal.ui.window_driver import (
    WindowDriver,
    dispose,
    offscreen_app,
)
from approver_gui.flows.approving.checks.token_opened import TokenOpened
from approver_gui.hsm.types import Role
from approver_gui.journal import Journal
from approver_gui.keys.store import KeyStore, no_keyring
from approver_gui.payloads.formats import Purpose
from approver_gui.settings import AppFolders, Settings
from approver_gui.signing.approval import Decision
from approver_gui.tokens.codec import digests, parse
from approver_gui.tokens.voters import CRYPTO_USER
from approver_gui.translations import resources
from approver_gui.ui.approver.context import ApproverContext
from approver_gui.ui.approver.keys.dialogs import NewKeyDialog, NewKeyStepsDialog
from approver_gui.ui.approver.review.dialogs import ApproveDialog
from approver_gui.ui.approver.window import ApproverController, MainWindow
from approver_gui.ui.controls.theme import (
    install_translations,
    set_appearance,
    set_text_size,
    translate,
)
from approver_gui.ui.coordinator.controller import CEREMONY, CERTIFICATES, SETUP, TEAM

PICTURES = Path(__file__).resolve().parents[2] / "resources" / "help" / "pictures"
LANGUAGES = ("en", "de")
DEFAULT_SIZE = (1120, 700)
GUIDE_WIDTH = 1100
GUIDE_HEIGHTS = {
    "token": 650,
    "combine": 650,
    "new-key": 0,
    "inbox": 720,
    "review": 690,
    "batch": 580,
    "confirmation": 650,
    "receipt": 520,
    "operation": 720,
    "request": 600,
    "ceremony": 720,
    "executed": 600,
    "issue-certificate": 0,
    "certificates": 670,
    "plan": 790,
    "progress": 760,
}
"""The screens that the guides show, each with its window's height. Dialogs keep their size."""
FOLDER_PREFIX = "approver-screenshots-"
SAMPLE_TIME = datetime(2023, 2, 11, 2, 3, 21, tzinfo=UTC)
"""Two minutes after the bundled sample token was issued."""
NOTES = {
    "en": "Payroll confirmed the bonus and the new employee by phone.",
    "de": "Die Personalabteilung hat den Bonus und die Neueinstellung telefonisch"
    " best\u00e4tigt.",
}

Size = tuple[int, int]


@dataclass(frozen=True, slots=True)
class Camera:
    """Saves screenshots. If ``out`` is None, it saves only those that the guides show."""

    driver: WindowDriver
    language: str
    out: Path | None
    sizes: Sequence[Size]
    schemes: Sequence[str]
    only: Sequence[str]  # the screens to save, or empty for all

    def take(self, name: str, window: QWidget) -> None:
        if self.only and name not in self.only:
            return
        if self.out is None:
            if name in GUIDE_HEIGHTS:
                self._save_for_guides(name, window)
            return
        for scheme in self.schemes:
            for width, height in self.sizes:
                image = self._grab(window, (width, height), scheme)
                _save(image, self.out / f"{name}-{width}x{height}-{scheme}.png")

    def _save_for_guides(self, name: str, window: QWidget) -> None:
        """Save a small image of a window without its menu bar."""
        image = self._grab(window, (GUIDE_WIDTH, GUIDE_HEIGHTS[name]), "light")
        if text := _temporary_path_in(window):
            sys.exit(f"The screen {name} shows a temporary path: {text}")
        if isinstance(window, QMainWindow):
            image = image.copy(image.rect().adjusted(0, window.menuBar().height(), 0, 0))
        _save(with_small_palette(image), PICTURES / self.language / f"{name}.png")

    def _grab(self, window: QWidget, size: Size, scheme: str) -> QImage:
        set_appearance(self.driver.app, scheme)
        if not isinstance(window, QDialog):
            window.resize(*size)
        if isinstance(focused := window.focusWidget(), QAbstractButton | QLabel):
            focused.clearFocus()
        self.driver.settle(window)
        self.driver.wait_for_painting()
        return window.grab().toImage()


def _save(image: QImage, path: Path) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    writer = QImageWriter(str(path))
    writer.setCompression(100)
    if not writer.write(image):
        sys.exit(f"Cannot write {path}: {writer.errorString()}")


def _temporary_path_in(window: QWidget) -> str | None:
    """Return the first visible text that names the temporary folder, or None."""
    visible = (widget for widget in window.findChildren(QWidget) if widget.isVisible())
    texts = (
        str(widget.property(name)) for widget in visible for name in ("text", "currentText")
    )
    parts = (FOLDER_PREFIX, tempfile.gettempdir())
    return next((text for text in texts if any(part in text for part in parts)), None)


class LockedKeyGuide(ClusterPracticeGuide):
    """A practice guide that leaves the key locked, as it is outside practice."""

    def _unlock(self) -> None:
        pass


def changed_salaries(today: date) -> SampleFile:
    """Return the sample salaries with one new payee and one amount multiplied by ten."""
    file = SAMPLES[0].build(today)
    text = file.data.decode()
    amount = Decimal(re.findall(r'Ccy="EUR">([\d.]+)<', text)[5])
    total = Decimal(re.findall(r"<CtrlSum>([\d.]+)<", text)[0])
    for old, new in (
        (f">{amount}<", f">{amount * 10}<"),
        (f">{total}<", f">{total + amount * 9}<"),
        (">Jon Placeholder<", ">Mira Newcomer<"),
        (re.findall(r"<IBAN>(\w+)<", text)[-1], "DE89370400440532013000"),
    ):
        text = text.replace(old, new)
    return replace(file, data=text.encode())


def _now() -> datetime:
    return datetime.now(UTC)


def _open_approver(context: ApproverContext) -> tuple[MainWindow, ApproverController]:
    window = MainWindow()
    controller = ApproverController(window, context, lambda: Airgap(()))
    window.show()
    return window, controller


def _open_new_home(
    name: str, session: ClusterPracticeSession, settings: Settings
) -> tuple[MainWindow, ApproverController]:
    """Open an approver's window that has the practice key, but no records."""
    places = AppFolders.under(session.folder / name)
    journal = Journal(places.journal_file, _now)
    context = ApproverContext(
        places=places, settings=settings, store=session.user.store, journal=journal, clock=_now
    )
    return _open_approver(context)


def show_welcome(camera: Camera, folder: Path, settings: Settings) -> None:
    """Show the welcome page, a token that contradicts its metadata, and a new key."""
    places = AppFolders.under(folder / "newcomer")
    journal = Journal(places.journal_file, _now)
    store = KeyStore(places.keys_folder, no_keyring, _now)
    context = ApproverContext(
        places=places,
        settings=settings,
        store=store,
        journal=journal,
        clock=lambda: SAMPLE_TIME,
    )
    window, controller = _open_approver(context)
    camera.driver.wait(lambda: context.keys_known, "the list of keys")
    camera.take("welcome", window)
    sample = (resources() / "samples" / "user-service.unsigned.json").read_text("utf-8")
    edited = folder / "edited.json"
    edited.write_text(sample.replace('"service": "user"', '"service": "quorum"'), "utf-8")
    window.open_files([edited])
    camera.driver.wait(lambda: isinstance(controller.approve.state, TokenOpened), "the token")
    camera.take("stop", window)
    controller.at_keys().make_key()
    dialog = camera.driver.dialog(window, NewKeyDialog)
    passphrase = secrets.token_urlsafe()
    dialog.name.setText("alex")
    dialog.passphrase.first.setText(passphrase)
    dialog.passphrase.again.setText(passphrase)
    dialog.alone.setChecked(True)
    dialog.primary.click()
    steps = camera.driver.dialog(window, NewKeyStepsDialog)
    camera.take("new-key", steps)
    steps.close()
    dispose(window)


def show_bare_token(
    camera: Camera, session: ClusterPracticeSession, settings: Settings
) -> None:
    """Show a token without a sheet, then combine two signatures made as OpenSSL makes them."""
    window, controller = _open_new_home("plain", session, settings)
    (folder := session.folder / "mail").mkdir()
    (token := folder / "token.json").write_bytes(simulated_token(0x220D, _now()))
    (digest,) = digests(parse(token.read_bytes()))
    window.open_files([token])
    camera.driver.wait(lambda: isinstance(controller.approve.state, TokenOpened), "the token")
    camera.take("token", window)
    for name in ("alex", "robin"):
        key = rsa.generate_private_key(65537, 2048)
        public = key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)
        (folder / f"{name}.pub").write_bytes(public)
        (folder / f"{name}.sig").write_bytes(key.sign(digest, PKCS1v15(), Prehashed(SHA256())))
    page = controller.at_combine()
    page.add_files([token, *sorted(folder.glob("*.sig")), *sorted(folder.glob("*.pub"))])
    camera.driver.wait(page.save.isEnabled, "the combined signatures")
    camera.take("combine", window)
    dispose(window)


def show_batch(camera: Camera, session: ClusterPracticeSession, settings: Settings) -> None:
    """Show three requests that were sent together, after the first has been opened."""
    window, controller = _open_new_home("invoices", session, settings)
    now = _now().replace(microsecond=0)
    (folder := session.folder / "batch").mkdir()
    for number in (1, 2, 3):
        name = f"invoice-{number}.csv"
        request = write_operation(
            session.folder, name, supplier_payment(number), now, REQUESTER
        )
        for path in request.parent.iterdir():
            path.rename(folder / path.name)
    window.open_files([folder])
    page = controller.approve
    camera.driver.wait(lambda: page.batch, "the batch")
    camera.driver.settle(window)
    page.batch_steps.view.open.click()
    camera.driver.wait(page.review.isVisible, "the first file")
    camera.driver.settle(window)
    page.queue.back.click()
    camera.driver.wait(page.batch_steps.view.isVisible, "the batch")
    camera.take("batch", window)
    dispose(window)


def show_plan(camera: Camera, folder: Path, settings: Settings) -> None:
    """Plan a rehearsal with two admins and three crypto users, and run it to its first stop."""
    home = folder / "planner"
    app_dependencies = dependencies.setup_dependencies(
        AppFolders.under(home), replace(dependencies.real_dependencies(), open_box=no_keyring)
    )
    coordinator = CoordinatorDriver(
        camera.driver,
        home,
        open_hsm=app_dependencies.open_hsm,
        clock=_now,
        setup_dependencies=lambda: app_dependencies,
    )
    coordinator.context.settings = settings
    coordinator.controller.select_page(SETUP)
    setup = coordinator.features.setup
    camera.driver.wait(lambda: setup.stack.currentWidget() is setup.plan, "the Plan page")
    camera.driver.settle(coordinator.context)
    draft = setup.plan.draft.with_person("sam", Role.ADMIN).with_purpose(Purpose.PAYMENTS)
    for name in ("casey", "alex", "robin"):
        draft = draft.with_person(name, Role.CRYPTO_USER)
    setup.plan.show_draft(replace(draft, cluster_file="rehearsal.cluster"))
    camera.take("plan", coordinator.window)
    cluster_file = str(home / "rehearsal.cluster")
    setup.plan.started.emit(replace(draft, cluster_file=cluster_file).plan())
    camera.driver.wait(lambda: setup.controller.stop, "the first stop of the set-up")
    camera.driver.settle(coordinator.context)
    camera.take("progress", coordinator.window)
    coordinator.close()


class CeremonyTour:
    """Both windows, driven from the request to the receipt."""

    def __init__(
        self, camera: Camera, session: ClusterPracticeSession, settings: Settings
    ) -> None:
        self.camera = camera
        self.driver = camera.driver
        self.session = session
        user = session.user
        context = ApproverContext(
            places=user.places,
            settings=session.settings(settings),
            store=user.store,
            journal=user.journal,
            clock=_now,
        )
        self.context = context
        self.approver, controller = _open_approver(context)
        self.page = controller.approve
        self.passphrase = user.passphrase().reveal().decode()
        self.guide = LockedKeyGuide(session, self.approver, context, settings)
        self.coordinator = self.guide.coordinator
        for window in (self.approver, self.coordinator):
            self.driver.watch(window)
            window.show()

    def review(self) -> None:
        self.guide.start()
        self.driver.wait(lambda: isinstance(self.page.state, TokenOpened), "the request")
        self.camera.take("practice-approver", self.approver)
        self.camera.take("practice-coordinator", self.coordinator)
        for banner in self.guide.banners:
            banner.hide()
        self.camera.take("review", self.approver)
        self.camera.take("request", self.coordinator)
        content = self.page.review.content
        if content.table:
            content.table.rows.ticked = set(content.table.rows.row_flags.needs_tick)
            content.ticks_changed.emit()
        self.page.review.approve.click()
        dialog = self.driver.dialog(self.approver, ApproveDialog)
        dialog.own_note.setText(NOTES[self.camera.language])
        dialog.passphrase.setText(self.passphrase)
        self.camera.take("accept", dialog)
        dialog.primary.click()
        self._reach(PracticeStage.ACCEPTED)
        self.camera.take("accepted", self.approver)

    def confirm(self) -> None:
        self._click(self.guide.banners[0].step)
        self._wait(lambda: self.page.confirming)
        self.camera.take("confirmation", self.approver)
        self.camera.take("ceremony", self.coordinator)
        self.page.confirmation.passphrase.setText(self.passphrase)
        self._click(self.page.confirmation.approve)
        self._reach(PracticeStage.APPROVED)
        self.camera.take("approved", self.approver)
        self.camera.take("quorum", self.coordinator)

    def execute(self) -> None:
        self._click(self.guide.banners[1].step)
        self._reach(PracticeStage.FINISHED)
        self._wait(lambda: self.page.match)
        self.guide.stop()
        self.coordinator.statusBar().clearMessage()
        self.camera.take("executed", self.coordinator)
        self.camera.take("receipt", self.approver)

    def show_inbox(self) -> None:
        """Add a drive with operations at the other stages to the finished one."""
        drive = self.session.folder / "media" / "APPROVALS"
        now = _now().replace(microsecond=0)
        payloads = (
            (f"suppliers-{now:%Y-%m}.csv", supplier_payment(1)),
            (f"expenses-{now:%Y-%m}.csv", supplier_payment(2)),
            ("Certificate for Example Issuing CA.der", SAMPLES[4].build(now.date()).data),
            ("release-2.4.1.sha256", SAMPLES[1].build(now.date()).data),
        )
        accepted, _new, _certificate, approved = (
            write_operation(drive, name, data, now - timedelta(days=days), REQUESTER)
            for days, (name, data) in enumerate(payloads)
        )
        user = self.session.user
        flow = self.session.user.flow
        decision = Decision(user.name, user.name, CRYPTO_USER, NOTES[self.camera.language])
        for path in (add_token(approved, now), accepted):
            opened = flow.open(path)
            signed = flow.approve(opened, decision, user.passphrase(), keep_unlocked=False)
            flow.save(signed, flow.propose_path(opened, user.name))
        add_token(accepted, now)
        self.context.drives = lambda: (drive,)
        self._click(self.page.receipt.next)
        self._wait(lambda: len(self.page.blank.requests.rows) > len(payloads))
        self.camera.take("inbox", self.approver)

    def show_other_pages(self) -> None:
        controller = self.guide.controller
        file = changed_salaries(_now().date())
        controller.select_page(TEAM)
        self.camera.take("team", self.coordinator)
        payload = self.session.folder / file.name
        payload.write_bytes(file.data)
        controller.select_page(CEREMONY)
        controller.new_operation()
        controller.operation.take_files([payload])
        self.driver.settle(self.coordinator)
        self.camera.take("operation", self.coordinator)
        write_ca_folder(ca_folder := self.session.folder / "example-root-ca", _now())
        controller.select_page(CERTIFICATES)
        self.guide.features.certificates.open_folder(ca_folder)
        self._wait(lambda: self.guide.features.certificates.ca)
        self.guide.features.certificates.issued.view.choose(0)
        self.camera.take("certificates", self.coordinator)
        self._show_certificate_form()

    def _show_certificate_form(self) -> None:
        write_csr(csr := self.session.folder / "portal.example.com.csr")
        self._click(self.guide.features.certificates.issue)
        dialog = self.driver.dialog(self.coordinator, IssueCertificateDialog)
        dialog.key.setCurrentIndex(0)
        dialog.file.take(csr)
        self._wait(dialog.subject.text)
        dialog.kind.setCurrentIndex(0)
        dialog.crl_url.setText("http://pki.example.com/root.crl")
        self.camera.take("issue-certificate", dialog)
        dialog.done(QDialog.DialogCode.Rejected)

    def close(self) -> None:
        self.guide.stop()
        for window in (self.approver, self.coordinator):
            window.close()

    def _wait(self, condition: Callable[[], object]) -> None:
        self.driver.wait(condition, "the next screen")

    def _reach(self, stage: PracticeStage) -> None:
        self.driver.wait(lambda: self.guide.progress.stage is stage, f"the stage {stage.name}")

    def _click(self, button: QAbstractButton) -> None:
        self._wait(button.isEnabled)
        button.click()


def show_ceremony(camera: Camera, folder: Path, settings: Settings) -> None:
    samples = (replace(SAMPLES[0], build=changed_salaries), *SAMPLES[1:])
    session = ClusterPracticeSession(folder, _now, translate, samples)
    try:
        for _step in session.prepare():
            QApplication.processEvents()
        show_bare_token(camera, session, settings)
        show_batch(camera, session, settings)
        tour = CeremonyTour(camera, session, settings)
        try:
            tour.review()
            tour.confirm()
            tour.execute()
            tour.show_inbox()
            tour.show_other_pages()
        finally:
            tour.close()
    finally:
        session.close()


def window_size(text: str) -> Size:
    width, height = text.split("x")
    return int(width), int(height)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--out", type=Path, metavar="DIR", help="save every screen in DIR")
    parser.add_argument("--size", type=window_size, nargs="+", metavar="WIDTHxHEIGHT")
    parser.add_argument("--schemes", nargs="+", choices=("light", "dark"))
    parser.add_argument("--language", choices=LANGUAGES)
    parser.add_argument("--text-size", type=int, metavar="PERCENT")
    parser.add_argument("--only", nargs="+", default=(), metavar="NAME", help="screens to save")
    options = parser.parse_args()
    if not options.out:
        if options.size or options.schemes or options.text_size:
            parser.error("--size, --schemes and --text-size require --out")
        if not options.language:  # one process each, because the language is set at start-up
            command = (sys.executable, __file__, *sys.argv[1:], "--language")
            runs = (subprocess.run((*command, code), check=False) for code in LANGUAGES)
            return int(any(run.returncode for run in runs))
    settings = Settings(language=options.language or "en", text_size=options.text_size or 100)
    app = offscreen_app()
    install_translations(app, settings.language)
    set_text_size(app, settings.text_size)
    sizes = options.size or [DEFAULT_SIZE]
    schemes = options.schemes or ["light", "dark"]
    camera = Camera(
        WindowDriver(app), settings.language, options.out, sizes, schemes, options.only
    )
    with tempfile.TemporaryDirectory(prefix=FOLDER_PREFIX) as folder:
        show_welcome(camera, Path(folder), settings)
        show_plan(camera, Path(folder), settings)
        show_ceremony(camera, Path(folder), settings)
    print(f"Screenshots: {options.out or PICTURES / settings.language}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
