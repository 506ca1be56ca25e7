# SPDX-License-Identifier: Apache-2.0
"""Contract tests for the driver and the embedded cluster, using every request.

The cluster is a child process, driven like the real cloudhsm-cli, over OpenSSH if it is
available. The tests use only its responses. ``tests/hsm/embedded`` tests each rule.
"""

import base64
from contextlib import closing
from dataclasses import astuple, replace

import pytest

from approver_gui.hsm import requests as r
from approver_gui.hsm.answers import User, UserRef
from approver_gui.hsm.embedded import error_messages as messages
from approver_gui.hsm.types import Hash, KeyFilter, Mechanism, Role, Service, TokenScope
from approver_gui.signing.key_file import Secret
from tests.hsm.approvers import approved, public_pem, signed
from tests.hsm.console_variants import NEWEST
from tests.hsm.embedded_child import ChildCluster
from tests.hsm.harness import (
    PAYLOAD,
    a_name,
    activated,
    an_ec_key,
    an_ecdsa,
    as_admin,
    as_user,
    password,
    refusal_of,
    refuses,
    with_approvers,
    with_user,
)
from tests.hsm.ssh_server import why_no_ssh

pytestmark = pytest.mark.long

ADMIN, CU = Role.ADMIN, Role.CRYPTO_USER


@pytest.fixture(scope="module")
def cluster(request, tmp_path_factory):
    """A cluster shared by all tests, with the approvers user1, user2 and user3."""
    path = tmp_path_factory.mktemp("cluster") / "cluster.db"
    prefix = () if why_no_ssh() else request.getfixturevalue("terminal_server").prefix()
    with closing(ChildCluster(path, prefix, NEWEST)) as cluster:
        activated(cluster)
        with_approvers(cluster, "user1", "user2", "user3")
        yield cluster


@pytest.fixture
def quorum_cluster(cluster):
    yield cluster
    cluster.end_sessions()


def the_user(hsm, name):
    (match,) = (user for user in hsm.ask(r.ListUsers()) if user.username == name)
    return match


# --- Users ---


def test_logged_out_session_can_run_queries_but_cannot_make_changes(quorum_cluster):
    hsm = quorum_cluster.session()
    assert {user.username for user in hsm.ask(r.ListUsers())} >= {"admin", "app_user"}
    message = refusal_of(hsm, r.ListTimeouts())
    # removed in the latest cloudhsm-cli
    assert "unrecognized subcommand 'list-timeouts'" in message
    assert len({unit.serial_number for unit in hsm.ask(r.DescribeHsms())}) == 2
    assert dict(hsm.ask(r.ListQuorumValues())) == {"user": 1, "quorum": 1}
    refuses(hsm, r.SetQuorumValue(Service.QUORUM, 2), messages.NOT_LOGGED_IN)


def test_user_is_created_given_new_password_and_deleted(quorum_cluster):
    admin, hsm, name = as_admin(quorum_cluster), quorum_cluster.session(), a_name("Some_User")
    who, another = UserRef(name.lower(), "crypto-user"), Secret("another password")
    assert admin.ask(r.CreateUser(name, CU, password(name))) == who
    assert the_user(admin, who.username) == User(*astuple(who), False, False, (), "full")
    assert admin.ask(r.ChangePassword(name, CU, another)) == who
    refuses(hsm, r.LogIn(name, CU, password(name)), messages.LOGIN_FAILED)
    assert hsm.ask(r.LogIn(name, CU, another)) == who
    refuses(hsm, r.ChangePassword("admin", ADMIN, another), messages.WRONG_ROLE)
    assert admin.ask(r.DeleteUser(name, CU)) == who
    assert who.username not in {user.username for user in admin.ask(r.ListUsers())}


def test_mfa_is_registered_required_and_removed(quorum_cluster):
    name = with_user(quorum_cluster, a_name("user"))
    hsm, same, another = (
        as_user(quorum_cluster, name),
        password(name),
        Secret("another password"),
    )
    start = hsm.ask(r.StartMfa(name, CU, password=same))
    hsm.ask(r.FinishMfa(signed(start.file, "phone"), public_pem("phone")))
    hsm.ask(r.LogOut())

    refuses(hsm, r.LogIn(name, CU, same), messages.MFA_NEEDED)
    asked = hsm.ask(r.LogInWithMfa(name, CU, same))
    refuses(hsm, r.AnswerLogIn(signed(asked.file, "stranger")), messages.BAD_MFA)
    asked = hsm.ask(r.LogInWithMfa(name, CU, same))
    assert hsm.ask(r.AnswerLogIn(signed(asked.file, "phone"))).username == name

    hsm.ask(r.RemoveMfa(name, CU, password=another))
    hsm.ask(r.LogOut())
    hsm.ask(r.LogIn(name, CU, another))


# --- Keys and signatures ---


def test_key_pair_is_listed_shared_renamed_and_deleted(quorum_cluster):
    label = a_name("key with spaces")
    key, hsm, other = (
        KeyFilter(label=label),
        as_user(quorum_cluster, "user1"),
        as_user(quorum_cluster, "user2"),
    )
    pair = hsm.ask(an_ec_key(label))
    assert hsm.ask(r.ListKeys(key)).keys == (pair.private,)
    assert (pair.private.owners, pair.private.is_extractable) == (("user1",), False)
    by_reference = r.ListKeys(KeyFilter(reference=pair.public.reference))
    assert other.ask(by_reference).keys == (pair.public,)

    assert hsm.ask(r.ShareKey(key, "user2")) == "Key shared successfully"
    assert other.ask(an_ecdsa(label)).signature
    refuses(other, r.DeleteKey(key), messages.NOT_OWNER)
    assert hsm.ask(r.UnshareKey(key, "user2"))
    refuses(other, an_ecdsa(label), messages.NO_KEY)
    old = KeyFilter(label=f"{label} (old)")
    assert hsm.ask(r.SetKeyAttribute(key, "label", old.label))
    assert hsm.ask(r.DeleteKey(old))
    assert not hsm.ask(r.ListKeys(old)).keys


def test_data_is_signed_and_verified(quorum_cluster):
    label, hsm = a_name("rsa"), as_user(quorum_cluster, "user1")
    hsm.ask(r.GenerateKeyPair(f"{label}_pub", label, rsa_bits=2048))
    private, public = KeyFilter(label=label), KeyFilter(label=f"{label}_pub")
    result = hsm.ask(r.Sign(Mechanism.RSA_PKCS, Hash.SHA256, private, PAYLOAD))
    check = r.Verify(Mechanism.RSA_PKCS, Hash.SHA256, public, PAYLOAD, result.signature)
    assert hsm.ask(check)
    refuses(hsm, replace(check, payload=PAYLOAD + b"!"), messages.NOT_VERIFIED)

    hsm.ask(an_ec_key(label := a_name("ec")))
    assert len(hsm.ask(an_ecdsa(label)).signature) == 64
    pem = hsm.ask(r.ExportPublicKey(KeyFilter(label=f"{label}_pub"))).decode("ascii")
    assert pem.startswith("-----BEGIN PUBLIC KEY-----\n")
    assert base64.b64decode("".join(pem.splitlines()[1:-1])).startswith(b"\x30\x59")


# --- Approvals ---


def test_tokens_are_listed_until_expired_or_deleted(quorum_cluster):
    label, hsm, admin = (
        a_name("key"),
        as_user(quorum_cluster, "user1"),
        as_admin(quorum_cluster),
    )
    pair = hsm.ask(an_ec_key(label, "user2", quorum=2))
    key = KeyFilter(label=label)
    ask = r.GenerateToken(Service.KEY_USAGE, key)
    admin.ask(r.DeleteTokens(TokenScope.ALL))
    hsm.ask(r.GenerateToken(Service.REGISTRATION))
    assert hsm.ask(an_ecdsa(label, approved(hsm.ask(ask), "user1", "user2"))).signature
    late = an_ecdsa(label, approved(hsm.ask(ask), "user1", "user2"))
    quorum_cluster.pass_time(100)
    hsm.ask(ask)

    registration, usages = as_user(quorum_cluster, "user2").ask(r.ListTokens())

    assert (registration.service, registration.approvals_required) == ("registration", 1)
    assert 450 < (registration.seconds_left or 0) <= 500
    assert (usages.service, usages.count) == ("key-usage", 2)
    assert usages.key_reference == pair.private.reference
    manage = hsm.ask(r.GenerateToken(Service.KEY_MANAGEMENT, key))
    assert hsm.ask(r.ShareKey(key, "user3", approved(manage, "user1", "user2")))
    quorum_cluster.pass_time(501)
    refuses(hsm, late, messages.BAD_APPROVAL)
    admin.ask(r.DeleteTokens(TokenScope.ALL))
    assert hsm.ask(r.ListTokens()) == ()
