# SPDX-License-Identifier: Apache-2.0
"""Tests for ``execute`` with mTLS, MFA, password and key attribute operations.

They also cover the sheets and receipts of these operations.
"""

import hashlib

import pytest

from approver_gui.errors import CertificateError, HsmRefusedError, RefusedError, UsageError
from approver_gui.hsm import requests
from approver_gui.hsm.embedded.state import Fault, FaultKind
from approver_gui.hsm.types import MtlsLevel, Role
from approver_gui.signing.messages import Secret
from approver_gui.tokens.statements import headline, sheet_statements
from tests.cli.codes import DONE
from tests.cli.execute_harness import (
    FIRST_CA,
    NEW_PASSWORD,
    SECOND_CA,
    THIRD_CA,
    AdminTerminal,
)
from tests.features.setup.cluster.certificate_builders import (
    Ca,
    certificates,
    der,
    of_length,
    pem,
    signed_by,
)
from tests.flows.cluster_harness import ADMINS


@pytest.fixture
def terminal(tmp_path) -> AdminTerminal:
    return AdminTerminal(tmp_path)


def test_sheet_identifies_the_trust_anchor_and_its_issuer(terminal):
    chain = certificates([FIRST_CA, SECOND_CA])
    path = terminal.anchor_file(b"a comment\n" + chain[1] + chain[0])

    sheet = terminal.execute("--register-trust-anchor", path)

    assert terminal.cluster.state.mtls.anchors[0].certificate == b"".join(chain)
    assert str(headline(sheet)) == "Register CN=First CA as an mTLS trust anchor?"
    shown = {
        str(row.label): "".join(map(str, row.values)).replace(" ", "")
        for row in sheet_statements(sheet)
    }
    assert shown["fingerprint"] == hashlib.sha256(der(chain[0])).hexdigest()
    assert shown["issuers"] == hashlib.sha256(der(chain[1])).hexdigest()


def test_deregistration_sheet_names_the_certificate(terminal):
    registered = terminal.register(FIRST_CA)
    sheet = terminal.execute("--deregister-trust-anchor", "0x1")
    assert sheet.argument("sha256") == registered.argument("sha256")
    assert str(headline(sheet)) == "Deregister the mTLS trust anchor 0x01 (CN=First CA)?"
    assert terminal.cluster.state.mtls.anchors == ()


def test_impossible_trust_anchor_change_is_refused_before_a_token_is_requested(terminal):
    terminal.register(FIRST_CA)
    terminal.register(SECOND_CA)
    for ca, message in (
        (FIRST_CA, "already registered as trust anchor 0x01"),
        (THIRD_CA, "two trust anchors"),
    ):
        with pytest.raises(RefusedError, match=message):
            terminal.register(ca)
    with pytest.raises(RefusedError, match="0x03 does not exist"):
        terminal.execute("--deregister-trust-anchor", "0x03")
    assert terminal.desk.asked_for(requests.GenerateToken) == 2


@pytest.mark.long
def test_enforcing_mtls_needs_a_trust_anchor_the_default_admin_and_an_mtls_connection(terminal):
    enforce = ("--set-mtls-enforcement", "cluster")
    with pytest.raises(RefusedError, match="no trust anchor"):
        terminal.execute(*enforce)
    terminal.register(FIRST_CA)
    with pytest.raises(HsmRefusedError, match="already uses it"):
        terminal.execute(*enforce)
    terminal.cluster.client_certificate = signed_by(FIRST_CA)
    terminal.execute(*enforce)
    assert terminal.cluster.state.mtls.level is MtlsLevel.CLUSTER
    with pytest.raises(RefusedError, match="only trust anchor"):
        terminal.execute("--deregister-trust-anchor", "0x01")
    terminal.password = ""
    with pytest.raises(RefusedError, match="named admin"):
        terminal.execute("--set-mtls-enforcement", "none", who=ADMINS[1])


def test_mtls_is_refused_on_hsm1(terminal):
    terminal.set_quorum_values(user=2, quorum=2)
    with pytest.raises(RefusedError, match="did not list its trust anchors"):
        terminal.register(FIRST_CA)


def test_unusable_certificate_files_are_refused_before_login(terminal):
    (first,), (second,) = certificates([FIRST_CA]), certificates([SECOND_CA])
    long_chain = [Ca(f"CA {number}", "P-256") for number in range(16)]
    for content, message in (
        (b"hello", "ca.pem"),
        (first + pem(b"secret", "PRIVATE KEY"), "private key"),
        (first + second, "up to the root"),
        (certificates(of_length(2, kind="P-256"))[0], "up to the root"),
        (certificates([FIRST_CA.but(is_ca=False)])[0], "not a CA"),
        (certificates([FIRST_CA.but(kind="K-256")])[0], "not supported"),
        (b"".join(certificates(long_chain)), "at most 6980"),
    ):
        with pytest.raises((RefusedError, CertificateError), match=message):
            terminal.execute("--register-trust-anchor", terminal.anchor_file(content))
    assert terminal.desk.sessions == []


@pytest.mark.parametrize(
    "options",
    [
        ("--deregister-trust-anchor", ""),
        ("--deregister-trust-anchor", "first"),
        ("--set-attribute", "label=x"),
        ("--set-attribute", "label", "--key", "seal-key"),
        ("--set-attribute", "extractable=true", "--key", "seal-key"),
        ("--remove-mfa", ""),
        ("--change-password", ""),
    ],
)
def test_invalid_options_are_refused_before_login(terminal, options):
    with pytest.raises((UsageError, RefusedError)):
        terminal.execute(*options)
    assert terminal.desk.sessions == []


def test_change_password_sets_the_new_password(terminal):
    terminal.execute("--change-password", "user2")
    terminal.cluster.session().ask(
        requests.LogIn("user2", Role.CRYPTO_USER, Secret(NEW_PASSWORD))
    )


def test_change_password_reports_a_removed_quorum_key(terminal):
    terminal.cluster.set_fault(Fault(FaultKind.PASSWORD_DROPS_KEY))
    approvals = [terminal.add_approvals(*ADMINS)]
    ended = terminal.run("--change-password", "user2", who="admin", meanwhile=approvals)
    assert ended.code == DONE
    assert "removed the quorum key of user2" in ended.out + ended.err


@pytest.mark.long
def test_remove_mfa_allows_login_with_only_the_new_password(terminal):
    with pytest.raises(RefusedError, match="only a password"):
        terminal.execute("--remove-mfa", "user2")
    terminal.give_mfa("crypto-user/user2")
    sheet = terminal.execute("--remove-mfa", "user2")
    assert "Remove MFA from the user user2" in str(headline(sheet))
    terminal.cluster.session().ask(
        requests.LogIn("user2", Role.CRYPTO_USER, Secret(NEW_PASSWORD))
    )


def test_remove_mfa_is_refused_if_too_few_admins_could_approve_afterwards(terminal):
    terminal.give_mfa(f"admin/{ADMINS[1]}")
    terminal.set_quorum_values(user=2, quorum=2, cluster=len(ADMINS))
    with pytest.raises(RefusedError, match="lock"):
        terminal.execute("--remove-mfa", ADMINS[1], "--new-role", "admin")


def test_set_attribute_keeps_equals_signs_in_the_value(terminal):
    options = ("--set-attribute", "label=a=b", "--key", "seal-key")
    assert (
        terminal.run(*options, meanwhile=[terminal.add_approvals("user1", "user2")]).code
        == DONE
    )
    assert "a=b" in {key.label for key in terminal.cluster.state.keys.values()}
