# SPDX-License-Identifier: Apache-2.0
"""Tests for selecting a signing key by the purpose of the file."""

import pytest

from approver_gui.coins.secp256k1 import public_key_of
from approver_gui.coins.transactions import key_addresses
from approver_gui.flows.ceremony.operations.key_purposes import KeyPurposes
from approver_gui.flows.ceremony.operations.kinds import (
    GenerateKeyOperation,
    KeyKind,
    KeyName,
    NewKeyConfig,
)
from approver_gui.journal import JournalEvent
from approver_gui.payloads.formats import Purpose
from approver_gui.ui.coordinator.ceremony.operation_page import OperationPage
from approver_gui.ui.coordinator.cluster.address_dialog import AddressDialog
from tests.payloads.numbered import numbered_payments
from tests.ui.findings import visible_text

pytestmark = pytest.mark.long

SALARIES = numbered_payments(3, "x")


@pytest.fixture
def page(logged_in_ui):
    """The page of a cluster whose first key has signed a certificate with version 0.2.0."""
    for label in ("a-root", "pay"):
        config = NewKeyConfig("user1", label, KeyKind.P256, ("user2", "user3"), 2, 2)
        logged_in_ui.do(lambda flow, config=config: flow.run(GenerateKeyOperation(config)))
    page = logged_in_ui.controller.operation
    logged_in_ui.context.journal.record(
        JournalEvent.OPERATION_FIXED,
        key=key(page, "a-root").short,
        payload_kind="certificate to be issued",
    )
    return page


def key(page, label):
    return next(name for name in page.sign.key.names if name.label == label)


def take(stage, *files):
    stage.controller.new_operation()
    stage.controller.operation.sign.take_all(
        [stage.write_file(data, name) for name, data in files]
    )
    stage.settle()


def test_key_of_the_last_payment_file_is_preselected_after_a_restart(logged_in_ui, page):
    take(logged_in_ui, ("january.xml", SALARIES))
    assert (page.sign.key.name(), page.missing.text()) == (None, "Choose the key.")
    page.sign.key.choose(key(page, "pay"))
    logged_in_ui.settle()
    assert not page.approver_preview.preview.warnings
    logged_in_ui.press(page.review)
    form = logged_in_ui.show(OperationPage(logged_in_ui.context)).sign  # knows only the journal
    files = [
        logged_in_ui.write_file(SALARIES, "february.xml"),
        logged_in_ui.write_file(SALARIES + b" ", "march.xml"),
    ]
    form.take_all(files)
    logged_in_ui.settle()
    assert form.key.name().label == "pay"
    form.take_all([*files, logged_in_ui.write_file(b"Release notes", "notes.txt")])
    logged_in_ui.settle()
    assert form.key.name() is None


def test_form_says_why_the_suggested_key_is_not_selected_until_a_key_is_chosen(
    logged_in_ui, page
):
    take(logged_in_ui, ("notes.txt", b"Release notes"))
    page.sign.key.choose(key(page, "pay"))
    logged_in_ui.settle()
    logged_in_ui.press(page.ask)
    logged_in_ui.controller.sign_like(logged_in_ui.state.ceremonies[-1].operation)
    take(logged_in_ui, ("january.xml", SALARIES))
    assert (
        "pay was not selected automatically. So far, this key was for releases"
        in visible_text(page)
    )
    page.sign.key.choose(key(page, "pay"))
    logged_in_ui.settle()
    assert "not selected" not in visible_text(page)
    assert visible_text(page).count("its first request, even a cancelled one") == 1


def test_chosen_ca_key_stays_with_a_warning_but_never_becomes_the_default(logged_in_ui, page):
    page.sign.key.choose(key(page, "a-root"))
    take(logged_in_ui, ("january.xml", SALARIES))
    assert page.sign.key.name().label == "a-root"
    text = visible_text(page.approver_preview)
    assert "was for certificates and CRLs, but this request is for payment files" in text
    assert "signing adds this purpose" not in text
    logged_in_ui.press(page.review)
    take(logged_in_ui, ("february.xml", SALARIES))
    assert page.sign.key.name() is None


def test_suggested_ca_key_is_dropped_for_a_payment_file(logged_in_ui, page):
    page.sign.default_key.reset(key(page, "a-root"))
    assert page.sign.key.name().label == "a-root"
    take(logged_in_ui, ("january.xml", SALARIES))
    assert page.sign.key.name() is None


def test_new_transaction_key_shows_the_advice_and_its_addresses(logged_in_ui):
    page = logged_in_ui.controller.operation
    page.choose(page.new_key)
    assert not page.new_key.wallet_advice.isVisible()
    page.new_key.kind.choose(KeyKind.K256)
    page.new_key.label.setText("treasury")
    page.new_key.shares.tick("user2")
    assert page.new_key.wallet_advice.isVisible()
    logged_in_ui.press(page.ask)
    dialog, exported = logged_in_ui.dialog(AddressDialog), []
    page.choose(page.sign)
    logged_in_ui.do(lambda flow: flow.export_public_key(key(page, "treasury")), exported.append)
    expected = key_addresses(public_key_of(exported[0]), "bitcoin")["p2wpkh"]
    assert dialog.values[0].text.toPlainText() == expected
    assert "one cosigner" in visible_text(dialog)


def test_only_key_is_preselected_unless_it_has_another_purpose():
    only = KeyName("0x220d", "only")
    assert KeyPurposes().default_key([Purpose.PAYMENTS], [only]) == only
    of_ca = KeyPurposes(((only.number, Purpose.CERTIFICATES),))
    assert of_ca.default_key([Purpose.PAYMENTS], [only]) is None
