# SPDX-License-Identifier: Apache-2.0
"""A root CA's journey through the Certificates page, verified with OpenSSL."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding
from PySide6.QtWidgets import QApplication, QFileDialog, QTableView

from approver_gui import settings
from approver_gui.features.certificates.pki.orders import prepare
from approver_gui.features.certificates.root_ca import CertificateProfile
from approver_gui.features.certificates.ui.certificate_dialogs import (
    CreateRootDialog,
    IssueCertificateDialog,
    PublishCrlDialog,
)
from approver_gui.features.certificates.ui.certificate_view import CertificateDialog
from approver_gui.features.evidence.ui.evidence_page import ReceiptDialog
from approver_gui.ui.coordinator.controller import TEAM
from tests.features.certificates.ui.ca_operator import CaOperator, choose_key
from tests.flows.cluster_harness import USERS
from tests.journeys.review_drivers import (
    DAY_S,
    ApproverDriver,
)
from tests.pki.authority import CRL, LEAF, SoftwareCa
from tests.pki.foreign_drafts import STRANGER
from tests.ui.coordinator.stage import CoordinatorStage
from tests.ui.findings import visible_text
from tests.ui.late_results import close_early

pytestmark = pytest.mark.skipif(not shutil.which("openssl"), reason="needs OpenSSL")
NEW_KEY = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
CONFIG = """
[ca]
default_ca = issuing
[issuing]
database = index.txt
crlnumber = number.txt
default_md = sha256
crl_extensions = crl
[crl]
authorityKeyIdentifier = keyid
[leaf]
keyUsage = critical, digitalSignature
subjectAltName = DNS:www.example.com
authorityKeyIdentifier = keyid
"""


@pytest.fixture
def operator(qtbot, tmp_path, open_approver) -> Iterator[CaOperator]:
    stage = CoordinatorStage(qtbot, tmp_path)
    operator = CaOperator(stage)
    operator.people = [
        ApproverDriver(name, open_approver(name, stage.clock)) for name in USERS[1:]
    ]
    yield operator
    stage.close()


def create_root(operator: CaOperator, folder: Path) -> None:
    stage, page = operator.stage, operator.certificates()
    stage.choose(folder)
    operator.press(page.choose)
    operator.press(page.create_root)
    dialog = stage.dialog(CreateRootDialog)
    assert not dialog.primary.isEnabled()
    choose_key(dialog, "seal-key")
    dialog.common_name.setText("Example Root")
    dialog.organisation.setText("Example, Inc.")
    dialog.country.setText("de")
    dialog.years.setValue(4)
    operator.submit(dialog)

    operator.restart()
    stage.context.change_settings(settings.load(stage.places.settings_file).settings)
    operator.approve_and_execute()
    assert operator.page.outcome.save.text() == "Save certificate..."
    assert not operator.page.outcome.like.isVisible()
    page = operator.certificates()
    assert page.root.text().startswith("Example Root \u00b7 ")
    assert page.ca.subject.startswith("CN=Example Root,O=Example")
    assert "No CRL yet" in visible_text(page.crl)


def change_reason(operator: CaOperator) -> None:
    page = operator.certificates()
    page.issued.view.choose(0)
    operator.press(page.revoke)
    dialog = operator.stage.dialog(PublishCrlDialog)
    assert "already in the CRL, with the reason: Superseded" in visible_text(dialog)
    assert dialog.reason.findText("Superseded") == -1
    dialog.reason.choose("keyCompromise")
    operator.submit(dialog)
    operator.approve_and_execute()
    assert [row.reason for row in operator.certificates().ca.issued] == ["keyCompromise"]


def issue_intermediate(operator: CaOperator, folder: Path) -> None:
    stage = operator.stage
    operator.openssl(f"req -new {NEW_KEY} -keyout ca.key -subj /CN=Issuing -out ca.csr")
    operator.press(operator.certificates().issue)
    dialog = stage.dialog(IssueCertificateDialog)
    for name, expected in (("ca.key", "Cannot use this CSR"), ("ca.csr", "CN=Issuing")):
        stage.choose(stage.folder / name)
        operator.press(dialog.file.choose)
        assert expected in visible_text(dialog)
    assert (dialog.kind.current_value(), dialog.primary.isEnabled()) == (None, False)
    dialog.kind.choose(CertificateProfile.ISSUING_CA)
    assert "can issue certificates without approvals" in visible_text(dialog)
    assert dialog.days.value() == 4 * 365  # not the usual five years
    assert "seal-key" in dialog.key.currentText()

    files = set(folder.rglob("*"))
    dialog.crl_url.setText("pki.example.com")
    operator.press(dialog.primary)
    assert "CRL URL: pki.example.com is not a URL" in visible_text(dialog.message_bar)
    dialog.crl_url.setText("http://pki.example.com/root.crl")
    choose_key(dialog, "release-key")
    operator.press(dialog.primary)
    assert "is not the key of root.pem" in visible_text(dialog.message_bar)
    assert set(folder.rglob("*")) == files
    choose_key(dialog, "seal-key")
    operator.submit(dialog)
    operator.approve_and_execute()


def issue_leaf(operator: CaOperator) -> None:
    for name, text in (("ca.cnf", CONFIG), ("index.txt", ""), ("number.txt", "01\n")):
        (operator.stage.folder / name).write_text(text)
    operator.openssl(f"req -new {NEW_KEY} -keyout leaf.key -subj /CN=www -out leaf.csr")
    operator.openssl(
        "x509 -req -in leaf.csr -CA ca/issuing.pem -CAkey ca.key -set_serial 2 -days 30"
        " -extfile ca.cnf -extensions leaf -out leaf.pem"
    )
    operator.openssl(
        "ca -gencrl -config ca.cnf -cert ca/issuing.pem -keyfile ca.key -crldays 30"
        " -out issuing.crl"
    )


@pytest.mark.long
def test_root_issues_and_revokes_an_intermediate_that_openssl_verifies(operator, tmp_path):
    stage, folder = operator.stage, tmp_path / "ca"
    folder.mkdir()
    create_root(operator, folder)
    issue_intermediate(operator, folder)
    issue_leaf(operator)
    verify = "verify -x509_strict -no_check_time -CAfile ca/root.pem -untrusted ca/issuing.pem"
    assert operator.openssl(f"{verify} leaf.pem") == "leaf.pem: OK\n"

    operator.press(operator.certificates().publish)
    operator.submit(stage.dialog(PublishCrlDialog))
    operator.press(operator.certificates().publish)
    dialog = stage.dialog(PublishCrlDialog)
    assert "Another CRL is still under review" in visible_text(dialog)
    assert not dialog.primary.isEnabled()
    operator.press(dialog.cancel)
    operator.approve_and_execute()
    assert operator.page.outcome.save.text() == "Save CRL..."
    verify += " -crl_check_all -CRLfile issuing.crl -CRLfile"
    assert operator.openssl(f"{verify} ca/crl-1.crl leaf.pem") == "leaf.pem: OK\n"

    page = operator.certificates()
    assert "CRL 1 is current" in visible_text(page.crl)
    page.issued.view.choose(0)
    operator.press(page.revoke)
    dialog = stage.dialog(PublishCrlDialog)
    dialog.reason.choose("superseded")
    operator.submit(dialog)
    operator.approve_and_execute()
    assert "certificate revoked" in operator.openssl(f"{verify} ca/crl-2.crl leaf.pem")
    (row,) = operator.certificates().ca.issued
    assert row.is_revoked
    change_reason(operator)

    # The saved orders work with `prepare` and with the signing form.
    (order,) = folder.glob("orders/*-issuing.toml")
    assert prepare(order, stage.clock())
    stage.controller.new_operation()
    form = stage.controller.operation
    stage.choose(order)
    form.sign.from_order.trigger()
    operator.stage.settle()
    assert (form.sign.certificate.text(), form.review.isEnabled()) == ("root.pem", True)

    stage.select_page(TEAM)
    team = stage.controller.team
    team.quorums.choose([row.subject for row in team.quorums.rows.rows].index("seal-key"))
    stage.choose(tmp_path / "root.pub")
    operator.press(team.key_panel.save_key)
    public_key = operator.openssl("x509 -in ca/root.pem -noout -pubkey")
    assert (tmp_path / "root.pub").read_text() == public_key

    for days, status in ((160, "Due on"), (30, "Expired on")):
        stage.pass_time(days * DAY_S)
        operator.press(operator.certificates().refresh)
        assert status in visible_text(page.crl)


@pytest.mark.long
def test_crl_whose_number_is_used_meanwhile_is_saved_with_an_error(operator, tmp_path):
    stage, folder = operator.stage, tmp_path / "ca"
    folder.mkdir()
    create_root(operator, folder)
    page = operator.certificates()
    root, now = page.ca.root.certificate, stage.clock()
    operator.press(page.publish)
    operator.submit(stage.dialog(PublishCrlDialog))
    # The comparison of numbers does not verify signatures, so any key can sign this CRL.
    builder = x509.CertificateRevocationListBuilder(root.subject, now, now)
    theirs = builder.add_extension(x509.CRLNumber(1), False).sign(STRANGER, None)
    (folder / "theirs.crl").write_bytes(theirs.public_bytes(Encoding.PEM))
    operator.approve_and_execute()
    problem = "crl-1.crl and theirs.crl are different CRLs with the same number, 1."
    assert problem in visible_text(operator.page.message_bar)
    assert (folder / "crl-1.crl.receipt.json").exists()


@pytest.mark.long
def test_crl_saved_under_a_numbered_name_gets_advice(operator, tmp_path, monkeypatch):
    stage = operator.stage
    (tmp_path / "ca").mkdir()
    create_root(operator, tmp_path / "ca")
    operator.press(operator.certificates().publish)
    operator.submit(stage.dialog(PublishCrlDialog))
    operator.approve_and_execute()
    outcome = operator.page.outcome
    assert not outcome.advice.isVisible()
    monkeypatch.setattr(QFileDialog, "getSaveFileName", lambda *args, **_: (args[2], ""))
    for is_numbered in (False, True):
        outcome.save.trigger()
        stage.settle()
        assert outcome.advice.isVisible() is is_numbered
    assert "under its old name" in outcome.advice.text()


@pytest.mark.long
def test_lost_revocations_are_shown_next_to_the_crl_status_until_repeated(qtbot, tmp_path):
    stage = CoordinatorStage(qtbot, tmp_path)
    operator, ca = CaOperator(stage), SoftwareCa(tmp_path / "ca", now=stage.clock())
    revoke = [{"certificate": name} for name in ("a.pem", "b.pem")]
    serials = [ca.issue(entry["certificate"], LEAF).serial_number for entry in revoke]
    rivals = [
        ca.issue("../rival", CRL | {"first": True, "revoke": [entry]}) for entry in revoke
    ]
    ca.issue("1.crl", CRL | {"first": True})
    ca.issue("2.crl", CRL)
    page = operator.certificates()
    page.open_folder(ca.folder)
    operator.settle()
    assert page.lost_revocations.isHidden()

    for name, crl in zip(("a.crl", "b.crl"), rivals, strict=True):
        ca.save(name, crl)
    operator.press(page.refresh)
    assert "is current" not in visible_text(page.crl)
    stage.pass_time(31 * DAY_S)
    operator.press(page.refresh)
    assert "Expired on" in visible_text(page.crl)
    assert all(
        f"again: {serial:x}." in visible_text(page.lost_revocations) for serial in serials
    )

    ca.now = stage.clock()
    ca.issue("3.crl", CRL | {"revoke": revoke})
    operator.press(page.refresh)
    assert page.lost_revocations.isHidden()
    assert "CRL 3 is current" in visible_text(page.crl)
    stage.close()


@pytest.mark.long
def test_forms_list_the_requested_names_that_are_left_out(operator, tmp_path):
    stage, folder = operator.stage, tmp_path / "ca"
    folder.mkdir()
    create_root(operator, folder)
    operator.openssl(
        f"req -new {NEW_KEY} -keyout web.key -subj /CN=elm.example -out web.csr"
        " -addext subjectAltName=DNS:elm.example,DNS:www.elm.example,DNS:shop.elm.example"
    )
    operator.press(operator.certificates().issue)
    dialog = stage.dialog(IssueCertificateDialog)
    stage.choose(stage.folder / "web.csr")
    operator.press(dialog.file.choose)
    dialog.kind.choose(CertificateProfile.TLS_SERVER)
    assert not dialog.left_out.isVisible()
    dialog.names.setPlainText("elm.example")
    assert ": DNS:www.elm.example, DNS:shop.elm.example" in visible_text(dialog)
    dialog.names.setPlainText("elm.example, www.elm.example")
    operator.press(dialog.primary)
    form = stage.controller.operation.sign
    assert ": DNS:shop.elm.example" in visible_text(form)

    (order,) = folder.glob("orders/*-elm-example.toml")
    for path, choose in (
        (stage.folder / "web.csr", form.choose.click),
        (order, form.from_order.trigger),
    ):
        stage.choose(path)
        choose()
        stage.settle()
        assert form.order_warnings.isVisible() == (path == order)


VERIFY_SERVER = "verify -x509_strict -no_check_time -purpose sslserver -CAfile ca/root.pem"
REQUESTED = (
    "DNS:pay.example.com,DNS:*.api.example.com,IP:192.0.2.7,IP:2001:db8::7,"
    "email:ops@example.com,URI:spiffe://example.com/pay"
)


def open_csr(operator: CaOperator, name: str, names: str) -> IssueCertificateDialog:
    operator.openssl(
        f"req -new {NEW_KEY} -keyout {name}.key -subj /O=Example/CN={name}.example.com"
        f" -out {name}.csr -addext subjectAltName={names}"
    )
    operator.press(operator.certificates().issue)
    dialog = operator.stage.dialog(IssueCertificateDialog)
    operator.stage.choose(operator.stage.folder / f"{name}.csr")
    operator.press(dialog.file.choose)
    return dialog


@pytest.mark.long
def test_server_certificates_are_issued_exported_and_revoked_in_one_crl(operator, tmp_path):
    folder = tmp_path / "ca"
    folder.mkdir()
    create_root(operator, folder)
    for name, names in (
        ("pay", f"{REQUESTED},RID:1.2.3.4"),
        ("mail", "IP:192.0.2.8"),
        ("shop", "DNS:shop.example.com"),
    ):
        dialog = open_csr(operator, name, names)
        assert not dialog.primary.isEnabled()
        dialog.kind.choose(CertificateProfile.TLS_SERVER)
        assert ("certificate: RID:1.2.3.4." in visible_text(dialog)) == (name == "pay")
        operator.submit(dialog)
        assert f"Certificate for {name}.example.com" in visible_text(operator.page.request_view)
        operator.approve_and_execute()

    view_certificate(operator, folder)
    export_certificate(operator, folder)
    revoke_two_certificates(operator, folder)


def view_certificate(operator: CaOperator, folder: Path) -> None:
    stage, page, tmp_path = operator.stage, operator.certificates(), folder.parent
    (folder / "pay-example-com.pem").rename(folder / "renamed.pem")
    operator.press(page.refresh)
    page.issued.search.setText("192.0.2.7")
    operator.settle()
    assert page.card.title.text().replace("\u200b", "") == "pay.example.com"
    # This roster does not state the quorum, so it is taken from the journal.
    assert page.card.approvers.value.text() == "user2, user3"
    (sent,) = {p.name for p in tmp_path.rglob("key-usage-certificate-for-pay-example-com-*")}
    assert page.card.receipt.text() == f"Receipt for {sent[-8:]}"
    operator.press(page.card.receipt)
    shown = visible_text(stage.dialog(ReceiptDialog)).replace("\u200b", "")
    assert 'Sign "Certificate for pay.example.com" with' in shown
    assert "2 approved the whole operation (2 required)" in shown
    assert stage.dialog(ReceiptDialog).need.value() == 2
    stage.dialog(ReceiptDialog).need.setValue(0)
    operator.settle()
    shown = visible_text(stage.dialog(ReceiptDialog))
    assert "under Approvals needed" in shown
    assert "--need" not in shown
    assert "Verdict: Stop" not in shown
    operator.press(stage.dialog(ReceiptDialog).cancel)
    operator.press(page.card.view)
    models = [t.model() for t in stage.dialog(CertificateDialog).findChildren(QTableView)]
    values = [model.index(at, 1).data() for model in models for at in range(model.rowCount())]
    assert any("spiffe://example.com/pay" in value for value in values)
    operator.press(stage.dialog(CertificateDialog).cancel)


def export_certificate(operator: CaOperator, folder: Path) -> None:
    stage, page, tmp_path = operator.stage, operator.certificates(), folder.parent
    exports = ("pay.pem", "chain.pem", "pay.cer")
    for action, name in zip(page.card.formats.actions(), exports, strict=True):
        stage.choose(tmp_path / name)
        action.trigger()
        operator.settle()
    pem = (tmp_path / "pay.pem").read_text()
    assert operator.openssl("x509 -inform DER -in pay.cer") == pem
    assert (tmp_path / "chain.pem").read_text() == pem + (folder / "root.pem").read_text()
    operator.press(page.card.copy)
    assert QApplication.clipboard().text() == pem
    for identity in (
        *("-verify_hostname eu.api.example.com", "-verify_ip 192.0.2.7"),
        *("-verify_ip 2001:db8::7", "-verify_email ops@example.com"),
    ):
        assert operator.openssl(f"{VERIFY_SERVER} {identity} pay.pem") == "pay.pem: OK\n"
    extensions = operator.openssl("x509 -in pay.pem -noout -text")
    assert "URI:spiffe://example.com/pay" in extensions
    assert "CA:FALSE" in extensions


def revoke_two_certificates(operator: CaOperator, folder: Path) -> None:
    stage, page = operator.stage, operator.certificates()
    page.issued.search.clear()
    operator.settle()
    names = [row.name for row in page.issued.view.rows.rows]
    page.issued.view.choose(names.index("pay.example.com"))
    selection = page.issued.view.selectionModel()
    flags = selection.SelectionFlag
    mail = page.issued.view.rows.index(names.index("mail.example.com"), 0)
    selection.select(mail, flags.Select | flags.Rows)
    operator.press(page.revoke)
    dialog = stage.dialog(PublishCrlDialog)
    assert dialog.windowTitle() == "Revoke 2 certificates"
    dialog.reason.choose("keyCompromise")
    operator.submit(dialog)
    assert "Under review: CRL 1" in visible_text(operator.certificates())
    operator.approve_and_execute()
    verify = f"{VERIFY_SERVER} -crl_check -CRLfile ca/crl-1.crl"
    for path in ("pay.pem", "ca/mail-example-com.pem"):
        assert "certificate revoked" in operator.openssl(f"{verify} {path}")
    assert operator.openssl(f"{verify} ca/shop-example-com.pem").endswith(": OK\n")

    page = operator.certificates()
    assert "lists 2 revoked certificates" in visible_text(page.crl)
    page.issued.view.selectAll()
    operator.press(page.revoke)
    dialog = stage.dialog(PublishCrlDialog)
    assert dialog.windowTitle() == "Revoke a certificate"
    assert "Already revoked, and left unchanged" in visible_text(dialog)
    operator.press(dialog.cancel)
    operator.press(page.issued.revoked)
    assert {row.name for row in page.issued.selected} == {"pay.example.com", "mail.example.com"}

    for receipt in folder.glob("mail*.receipt.json"):
        receipt.unlink()
    page.issued.search.setText("mail.example")
    operator.settle()
    assert "no receipt" in page.card.approvers.value.text()
    assert not page.card.receipt.isVisible()


@pytest.mark.long
def test_names_of_one_csr_are_dropped_when_another_is_chosen(operator, tmp_path):
    (tmp_path / "ca").mkdir()
    create_root(operator, tmp_path / "ca")
    operator.openssl(f"req -new {NEW_KEY} -keyout b.key -subj /CN=b.example -out b.csr")
    dialog = open_csr(operator, "a", "DNS:a.example")
    dialog.kind.choose(CertificateProfile.TLS_SERVER)
    dialog.names.setPlainText("a.example, www.a.example")
    operator.stage.choose(tmp_path / "b.csr")
    operator.press(dialog.file.choose)
    assert dialog.names.toPlainText() == "DNS:b.example"


@pytest.mark.long
def test_newest_crl_is_exported_as_der(qtbot, tmp_path):
    stage = CoordinatorStage(qtbot, tmp_path)
    operator, ca = CaOperator(stage), SoftwareCa(tmp_path / "ca", now=stage.clock())
    page = operator.certificates()
    page.open_folder(ca.folder)
    operator.settle()
    assert page.export_crl.isHidden()
    ca.issue("1.crl", CRL | {"first": True})
    operator.press(page.refresh)
    newest = ca.issue("2.crl", CRL)  # by another coordinator, after the page was read

    stage.choose(ca.folder / "root.crl")
    operator.press(page.export_crl)

    assert (ca.folder / "root.crl").read_bytes() == newest.public_bytes(Encoding.DER)
    assert "under the name in your certificates" in visible_text(page.news)
    operator.press(page.refresh)  # the copy is not a second CRL with the same number
    assert "CRL 2 is current" in visible_text(page.crl)
    assert page.message_bar.isHidden()
    stage.close()


@pytest.mark.long
def test_issue_dialog_drops_the_csr_if_closed_early(operator, tmp_path):
    (tmp_path / "ca").mkdir()
    create_root(operator, tmp_path / "ca")
    dialog = open_csr(operator, "web", "DNS:web.example.com")
    dialog.file.take(operator.stage.folder / "web.csr")
    assert close_early(operator.stage, dialog) == []
