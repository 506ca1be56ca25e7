# SPDX-License-Identifier: Apache-2.0
"""Visit every page, dialog and state of the approver's window."""

from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

from PySide6.QtCore import QCoreApplication
from PySide6.QtWidgets import QApplication, QDialog, QWidget
from pytestqt.qtbot import QtBot

from approver_gui.airgap import Airgap
from approver_gui.features.practice.ui.app import PracticeWindows
from approver_gui.features.practice.ui.guide import PracticeEndDialog
from approver_gui.flows.approving.own_keys.key_management import FirstSteps
from approver_gui.flows.approving.replies import signed_rejection
from approver_gui.flows.exchange.withdrawals import dump_notice
from approver_gui.flows.receipts.receipt_file import dump
from approver_gui.settings import Settings
from approver_gui.text import say
from approver_gui.tokens.codec import parse
from approver_gui.ui.approver.combine_page import SaveRejectedDialog
from approver_gui.ui.approver.inbox.dialogs import ReplyCodeDialog, UnlistedFilesDialog
from approver_gui.ui.approver.keys.dialogs import (
    BackupDialog,
    DriveDialog,
    NewKeyDialog,
    NewKeyStepsDialog,
)
from approver_gui.ui.approver.review.bytes_dialog import BytesDialog
from approver_gui.ui.approver.review.dialogs import (
    ApproveDialog,
    OldScansDialog,
    RejectDialog,
    SignBatchDialog,
    WithdrawAcceptanceDialog,
)
from approver_gui.ui.controls.batch_words import FileWordsDialog
from approver_gui.ui.controls.qr_codes import RejectionCodeDialog, WholeScreen, encode_grid
from approver_gui.ui.help.window import AboutDialog, HelpWindow
from approver_gui.ui.journal.page import ArchiveJournalDialog, SealDialog
from approver_gui.ui.shell.settings_dialog import SettingsDialog
from tests.builders import a_login_token, a_registration_token, a_service_token, an_approval
from tests.features.practice.ui.learner import Learner
from tests.flows.approving.operation import SALARIES, write_payload, write_token
from tests.flows.approving.receipts import a_receipt, write_request
from tests.flows.receipts.receipt_builders import a_rejection
from tests.hsm.approvers import key_of, public_pem
from tests.keys.stand_ins import PASSPHRASE
from tests.payloads.payments.accounts import numbered_iban
from tests.payloads.real_life import OTHER_IBAN, payments
from tests.ui.approver.requests import (
    ask_to_sign_batch,
    open_each_file,
    poll,
    send_request,
    send_token,
    sign_batch,
)
from tests.ui.base_driver import BaseDriver, type_twice
from tests.ui.stage import Stage, key_dialogs

Scene = tuple[str, QWidget]
LONG_NAME = "a-request-for-one-use-of-the-key-that-signs-releases-in-production.json"


def every_scene(bare: Stage, size: tuple[int, int] = (1024, 700)) -> Iterator[Scene]:
    """Show each window or dialog in turn and yield its name and the widget.

    The driver ``bare`` must have no keys, and its window must not be open yet.
    """
    before = _stray_windows()
    for name, window in _scenes(bare, size):
        assert _stray_windows() - before <= {bare.window, window}, name
        yield name, window


def dialogs_opened_by(stage: BaseDriver, *triggers: Callable[[], object]) -> Iterator[Scene]:
    """Call each trigger, yield the dialog that it opens, and close the dialog."""
    for trigger in triggers:
        before = set(stage.dialogs(QDialog))
        trigger()
        stage.settle()
        opened = set(stage.dialogs(QDialog)) - before
        assert len(opened) == 1, f"{trigger} opened {opened}"
        (dialog,) = opened
        yield f"{type(dialog).__name__} {dialog.windowTitle()!r}", dialog
        if dialog in stage.dialogs(QDialog):
            dialog.done(QDialog.DialogCode.Rejected)
        stage.settle()


def every_payment_scene(stage: Stage, size: tuple[int, int]) -> Iterator[Scene]:
    """Yield the review of a payment file with findings, its dialogs and its receipt."""
    stage.install_keys("user1")
    stage.open_window(size=size)
    stage.open_files(write_request(stage.drive / "request"))
    signed = stage.approve().signed
    stage.select_page(2)
    yield from dialogs_opened_by(stage, stage.controller.journal.show_pending.click)
    stage.open_files(
        stage.write_file(dump(a_receipt(signed.token, signed.sheet)), "receipt.json")
    )
    stage.select_page(0)
    yield "receipt", stage.window
    name = "Placeholder Maschinenbau und Anlagentechnik {} GmbH & Co. KG"
    rows = [
        (name.format(n), numbered_iban(n), f"{n}2500.00", "EUR", "Invoice") for n in range(1, 9)
    ]
    earlier = stage.write_file(payments(rows), "suppliers-of-the-north-east-2026-11.xml")
    rows[3] = (rows[3][0], OTHER_IBAN, "9425000.00", "EUR", "Invoice")  # two findings
    stage.open_files(
        write_payload(stage.drive / "suppliers", "suppliers-2026-12.xml", payments(rows))
    )
    review = stage.page.review
    yield "payments: no history", stage.window
    yield from dialogs_opened_by(stage, review.content.raw.click, review.card.profile.click)
    for scene, baseline in dialogs_opened_by(stage, review.load_baseline.click):
        listed = f"Supplier;IBAN\n{rows[0][0]};{rows[0][1]}\n{name.format(20)};\n"
        baseline.add(
            [earlier, stage.write_file(listed.encode(), "suppliers-of-the-north-east.csv")]
        )
        stage.settle()
        yield scene, baseline
        stage.click(baseline.primary)
    assert len(review.content.table.rows.marks(3)) > 1
    yield "payments: two findings in one row", stage.window
    review.content.table.selectRow(0)
    yield "payments: selected row", stage.window
    stage.click(review.card.details)
    yield "payments: technical details", stage.window
    for month, limit in enumerate((5000, 9000), 1):
        text = f"region = north-east\ncurrency = EUR\napprovers = 2\nlimit = {limit}\n".encode()
        stage.open_files(write_payload(stage.drive / f"limits-{month}", "limits.txt", text))
        if month == 1:
            stage.approve("Confirmed by phone")
    assert review.content.changes.isVisible()
    review.content.changes.click()
    yield "text: differences", stage.window
    yield from _checksum_scenes(stage)
    whole = WholeScreen([encode_grid("A QR CODE", 1)])
    whole.resize(*size)
    whole.show()
    yield "QR code: full screen", whole
    whole.close()
    stage.drives = [stage.drive]
    stage.click(stage.page.queue.back)
    poll(stage)
    yield "inbox: drive", stage.window
    window, file_name = stage.window, ("officer_of_the_north_east_1", ".pem")
    yield from dialogs_opened_by(
        stage,
        stage.page.inbox_steps.read_code,
        lambda: stage.page.inbox_steps.show_operation(stage.page.finder.inbox.rows[0]),
        lambda: UnlistedFilesDialog([say("This file is damaged.")] * 40, window).open(),
        lambda: PracticeEndDialog("", window).open(),
        stage.controller.keys.use_card,
        lambda: SealDialog(window).open(),
        lambda: RejectionCodeDialog(bytes(range(256)) * 2, "a.rejected", window).open(),
        lambda: ReplyCodeDialog(bytes(range(256)) * 2, window).open(),
        lambda: WithdrawAcceptanceDialog(LONG_NAME, window).open(),
        lambda: OldScansDialog([stage.drive / LONG_NAME] * 30, window).open(),
        lambda: DriveDialog(stage.context, "Save the key", file_name, print, window).open(),
    )


def _checksum_scenes(stage: Stage) -> Iterator[Scene]:
    """Yield the comparison for the open text file, and then for a binary file."""
    review = stage.page.review
    stage.click(review.content.compare)
    yield "text: checksum", stage.window
    for version in (1, 2):
        image = bytes(range(256)) * version
        stage.open_files(
            write_payload(stage.drive / f"image-{version}", f"{LONG_NAME}.bin", image)
        )
        if version == 1:
            stage.approve("Confirmed by phone")
    yield "binary: not compared", stage.window
    yield from dialogs_opened_by(
        stage, review.checksum.words.trigger, review.checksum.changes.trigger
    )
    review.compare_requested.emit("0" * 64)
    stage.settle()
    yield "binary: mismatch", stage.window


def every_claim_scene(stage: Stage, size: tuple[int, int]) -> Iterator[Scene]:
    """Yield the inbox and the review of requests that were rejected or withdrawn."""
    stage.install_keys("user1")
    stage.drives = [stage.drive]
    stage.open_window(size=size)
    accepted, rejected = (send_request(stage, name) for name in ("march", LONG_NAME))
    stage.open_files(accepted)
    stage.approve("Confirmed by phone")
    request = parse(rejected.read_bytes())
    reason = "The supplier says that its bank account has not changed. " * 3
    reply = signed_rejection(key_of("user2"), request, "user2", reason.strip(), stage.clock())
    stage.write_file(reply, "user2.rejected.json")
    stage.open_files(rejected)
    yield "review: rejected by a colleague", stage.window
    digests = (parse(path.read_bytes()).digest.hex() for path in (accepted, rejected))
    stage.write_file(dump_notice("0123abcd", digests), "0123abcd.withdrawn.txt")
    stage.open_files(rejected)
    stage.activate()
    yield "review: rejected and withdrawn", stage.window
    yield from dialogs_opened_by(stage, stage.page.review.approve.click)
    stage.click(stage.page.queue.back)
    poll(stage)
    stage.click(stage.page.blank.requests.more_done)
    yield "inbox: withdrawn", stage.window


def every_practice_scene(
    bot: QtBot, folder: Path, size: tuple[int, int], *, is_alone: bool
) -> Iterator[Scene]:
    """Yield the practice windows at each step of the first lesson, then with a sample."""
    practice = PracticeWindows(
        folder,
        Settings(),
        lambda: datetime.now(UTC),
        lambda: Airgap(()),
        is_alone=is_alone,
        has_first_lesson=True,
    )
    try:
        yield "practice: preparing", practice.splash
        bot.waitUntil(lambda: practice.guide is not None, timeout=60_000)
        page = practice.guide.approver.controller.approve
        bot.waitUntil(page.review.isVisible, timeout=60_000)
        learner = Learner(bot, practice.first_lesson)
        learner.window.resize(*size)
        while not isinstance(learner.window, PracticeEndDialog):
            yield f"first lesson: click {learner.clicks + 1}", learner.window
            learner.advance()
        yield "first lesson: end", learner.window
        learner.window.samples[0].click()
        bot.waitUntil(page.review.isVisible, timeout=60_000)
        for window in practice.windows:
            window.resize(*size)
            yield f"practice: {type(window).__name__}", window
    finally:
        practice.close()


def _stray_windows() -> set[QWidget]:
    """Return the visible widgets without a parent. Each would keep the program running."""
    windows = QApplication.topLevelWidgets()
    return {window for window in windows if window.isVisible() and not window.parentWidget()}


def _scenes(bare: Stage, size: tuple[int, int]) -> Iterator[Scene]:
    bare.open_window(size=size)
    yield "No key yet", bare.window
    yield from _keys(bare)
    yield from _tokens(bare)
    yield from _sitting(bare)
    yield from _requests(bare)
    yield from _journal(bare)
    yield from _combining(bare)
    yield from _others(bare)


def _open(stage: Stage, kind: type[QDialog], trigger: Callable[[], object]) -> QDialog:
    trigger()
    stage.settle()
    dialog = stage.dialog(kind)
    dialog.activateWindow()
    stage.bot.waitUntil(dialog.isActiveWindow)
    QCoreApplication.sendPostedEvents()
    return dialog


def _close(stage: Stage, dialog: QDialog) -> None:
    dialog.close()
    stage.settle()
    stage.activate()


def _keys(stage: Stage) -> Iterator[Scene]:
    stage.select_page(1)
    yield "keys: none", stage.window
    page = stage.controller.keys
    asked = _open(stage, NewKeyDialog, page.make_key)
    yield "new key: empty", asked
    stage.keyring.is_broken = True
    asked.name.setText("user 1")
    stage.context.keyring.check()
    stage.settle()
    yield "new key: no keyring, no name", asked
    stage.keyring.is_broken = False
    asked.name.setText("user1")
    type_twice(asked.passphrase)
    asked.alone.setChecked(True)
    yield "new key: filled in", asked
    stage.click(asked.primary)
    steps = _open(stage, NewKeyStepsDialog, lambda: None)
    yield "key made", steps
    steps._take(FirstSteps(is_backed_up=True))
    yield "key made: backed up", steps
    _close(stage, steps)
    yield "keys: made one", stage.window
    (stage.places.keys_folder / "damaged.key.json").write_bytes(b"{}")
    stage.install_keys("user2")
    stage.context.look_for_keys()
    stage.settle()
    stage.activate()
    yield "keys: three files", stage.window
    yield from _care(stage)
    stage.select_page(0)
    yield "keys, no file", stage.window


def _care(stage: Stage) -> Iterator[Scene]:
    dialogs = {name: make(stage.window) for name, make in key_dialogs(stage).items()}
    for name in ("import", "restore", "passphrase", "test", "delete"):
        yield name, _open(stage, type(dialogs[name]), dialogs[name].open)
        _close(stage, dialogs[name])
    backup = dialogs["backup"]
    yield "back up", _open(stage, BackupDialog, backup.open)
    backup.passphrase.setText("wrong wrong wrong")
    stage.click(backup.primary)
    yield "back up: wrong passphrase", backup
    backup.passphrase.setText(PASSPHRASE)
    stage.click(backup.primary)
    yield "back up: the code", backup
    code = backup.code.text()
    backup.written.setText(code[::-1])
    yield "back up: a miscopied code", backup
    backup.written.setText(code)
    stage.click(backup.primary)
    stage.activate()
    yield "keys: backed up", stage.window


def _operation(stage: Stage) -> Iterator[Scene]:
    stage.open_files(write_token(stage.drive))
    stage.activate()
    yield "review: operation", stage.window
    rejecting = _open(stage, RejectDialog, stage.page.review.reject.click)
    yield "reject: operation", rejecting
    _close(stage, rejecting)
    (stage.drive / SALARIES).write_bytes(b"another content")
    stage.open_files(stage.drive / "request.token.json")
    yield "review: another payload", stage.window


def _tokens(stage: Stage) -> Iterator[Scene]:
    hostile = a_service_token(
        service="a service of a name that is quite long and was never published",
        key_reference="0x00000000deadbeef",
        approvals=[an_approval(f"user{n}") for n in range(20)],
    )
    stage.open(hostile, LONG_NAME)
    yield "review: stop", stage.window
    overrule = stage.ask_to_approve()
    yield "overrule", _open(stage, ApproveDialog, lambda: None)
    _close(stage, overrule)
    stage.open(a_login_token(), "login.json")
    yield "review: login", stage.window
    stage.page.review.bytes_button.click()
    shown = _open(stage, BytesDialog, lambda: None)
    yield "bytes", shown
    _close(stage, shown)
    stage.open(a_registration_token(), "registration.json")
    yield "review: registration", stage.window
    rejecting = _open(stage, RejectDialog, stage.page.review.reject.click)
    yield "reject", rejecting
    _close(stage, rejecting)
    stage.signs_as = "officer_of_the_north_east_1"
    stage.approve()
    stage.activate()  # a dialog was open
    yield "saved: registration", stage.window
    yield from _operation(stage)
    old = stage.clock.now - timedelta(days=3)
    stage.open(a_service_token(service="key-usage", issued_at=old), "old.json")
    yield "review: old", stage.window
    asked = stage.ask_to_approve()
    asked.reason.setText("The coordinator confirmed it by phone")
    asked.passphrase.setText("wrong wrong wrong")
    stage.click(asked.primary)
    yield "approve: wrong passphrase", asked
    asked.passphrase.setText(PASSPHRASE)
    asked.path.setText("/nowhere/at/all.json")
    stage.click(asked.primary)
    yield "signed, not saved", stage.window
    stage.choose(stage.drive / "elsewhere.json")
    stage.click(stage.page.done.save)
    yield "saved", stage.window


def _sitting(stage: Stage) -> Iterator[Scene]:
    names = ("first.json", LONG_NAME.replace("one", "another"), "third.json")
    paths = [
        stage.write_file(a_service_token(requester=f"user{n}"), x) for n, x in enumerate(names)
    ]
    paths.insert(0, stage.write_file(b"no token", "holiday picture.json"))
    stage.open_files(paths[0])
    yield "sitting: one cannot be read", stage.window
    stage.open_files(*paths[1:])
    yield "sitting: review", stage.window
    stage.click(stage.page.review.card.checks)
    stage.window.activateWindow()  # Only an active window shows the focus.
    stage.settle()
    yield "sitting: checks", stage.window
    stage.click(stage.page.review.card.checks)
    asked = stage.ask_to_approve()
    yield "approve: good", _open(stage, ApproveDialog, lambda: None)
    asked.keep.click()
    asked.passphrase.setText(PASSPHRASE)
    stage.click(asked.primary)
    yield "sitting: saved", stage.window
    stage.page.done.manual.link.click()
    yield "saved: JSON entry", stage.window
    stage.page.done.show_code.click()
    yield "saved: QR code", stage.window


def _requests(stage: Stage) -> Iterator[Scene]:
    stage.context.lock()
    names = ("april", "march", "salaries-of-the-subsidiaries-in-the-second-quarter-" * 2)
    stage.open_files(*(send_request(stage, name) for name in names))
    stage.activate()  # a dialog was open
    yield "batch: nothing opened", stage.window
    view = stage.page.batch_steps.view
    yield "batch: each file's words", _open(stage, FileWordsDialog, view.words.each_file.click)
    stage.dialog(FileWordsDialog).reject()
    stage.click(view.open)
    stage.activate()
    yield "review: request", stage.window
    stage.click(stage.page.queue.back)
    stage.click(stage.page.queue.back)
    stage.settle()
    yield "requests: list", stage.window
    stage.open_files(*(stage.drive / f"{name}.request.json" for name in names))
    open_each_file(stage)
    sign_batch(stage)
    stage.activate()
    yield "saved: a batch", stage.window
    tokens = [send_token(stage, name) for name in names]
    stage.open_files(tokens[0])
    assert stage.page.confirming, stage.page.state.findings
    yield "confirmation", stage.window
    stage.open_files(*tokens)
    sign_batch(stage)
    stage.open_files(*(send_token(stage, name, f"{name}-2") for name in names))
    stage.activate()
    yield "batch: renewed tokens", stage.window
    dialog = _open(stage, SignBatchDialog, lambda: ask_to_sign_batch(stage))
    yield "sign batch", dialog
    dialog.repeat.click()
    stage.click(dialog.primary)


def _journal(stage: Stage) -> Iterator[Scene]:
    stage.select_page(2)
    stage.activate()  # a dialog was open
    yield "journal", stage.window
    stage.click(stage.controller.journal.all_entries)
    yield "journal: all entries", stage.window
    stage.controller.journal.filter.setText("no such thing")
    stage.settle()
    yield "journal: nothing found", stage.window
    stage.controller.journal.filter.clear()
    whole = stage.places.journal_file.read_bytes()
    stage.places.journal_file.write_bytes(whole.replace(b"good", b"stop", 1))
    stage.controller.journal.read()
    stage.settle()
    yield "journal: broken", stage.window
    aside = _open(stage, ArchiveJournalDialog, stage.controller.journal.aside.click)
    yield "set aside", aside
    _close(stage, aside)
    stage.places.journal_file.write_bytes(whole)


def _combining(stage: Stage) -> Iterator[Scene]:
    page, token = stage.controller.at_combine(), a_service_token(service="key-usage")
    yield "combine: empty", stage.window
    files = {
        LONG_NAME: token,
        "user1.pub": public_pem("user1"),
        "user1.sig": key_of("user1").sign(token.digest),
        "user2.sig": key_of("user2").sign(token.digest),
    }
    page.add_files([stage.write_file(content, name) for name, content in files.items()])
    stage.settle()
    stage.choose(stage.drive / f"approved-{LONG_NAME}")
    stage.click(page.save)
    stage.activate()
    yield "combine: saved", stage.window
    stage.write_file(public_pem("user2"), "user2.pub")
    roster = stage.write_file(b'{"user1": "user1.pub", "user2": "user2.pub"}', "keys.json")
    page.add_files(
        [roster, stage.write_file(a_rejection(token.digest, reason=LONG_NAME).data, "no.json")]
    )
    stage.settle()
    dialog = _open(stage, SaveRejectedDialog, page.save.click)
    yield "combine: rejected", dialog
    _close(stage, dialog)
    page.add_files([stage.write_file(a_service_token(), "another.json")])
    stage.settle()
    yield "combine: stop", stage.window
    page.add_files([stage.write_file(a_service_token(requester="ann"), f"2-{LONG_NAME}")])
    stage.settle()
    stage.click(page.other_tokens.links[-1])
    yield "combine: switched", stage.window
    stage.click(page.back)


def _others(stage: Stage) -> Iterator[Scene]:
    searched = HelpWindow("Q4", "de", stage.window)
    searched.search.setText("Zertifikat")
    parts: tuple[tuple[str, QDialog], ...] = (
        ("settings", SettingsDialog(stage.context, stage.window)),
        ("help", HelpWindow("approver", "en", stage.window)),
        ("checks", HelpWindow("checks", "de", stage.window)),
        ("help-search", searched),
        ("about", AboutDialog(stage.window)),
    )
    for name, dialog in parts:
        yield name, _open(stage, type(dialog), dialog.open)
        _close(stage, dialog)
