# SPDX-License-Identifier: Apache-2.0
"""Tests for choosing the user name and role from earlier signatures."""

import pytest

from approver_gui.flows.approving.signer import expected_user
from approver_gui.settings import Settings
from tests.builders import a_login_token, a_registration_token, a_service_token

KEY = bytes(32)
USE, ADMINISTER = a_service_token(service="key-usage"), a_service_token(service="user")
REGISTERED = ("ann", "crypto-user", "")
ON_A, ON_B = ("ann", "crypto-user", "a"), ("ann_b", "crypto-user", "b")
AS_ADMIN = ("ann_admin", "admin", "a")


@pytest.mark.parametrize(
    ("earlier", "token", "cluster", "expected"),
    [
        ((), USE, "a", (None, False)),
        ((REGISTERED,), USE, "a", ("ann", True)),
        ((REGISTERED,), a_registration_token(), "", ("ann", False)),
        ((ON_A,), USE, "", ("ann", True)),
        ((ON_A,), USE, "b", ("ann", False)),
        ((ON_A,), ADMINISTER, "a", ("ann", False)),
        ((ON_A, AS_ADMIN), USE, "a", ("ann", True)),
        ((AS_ADMIN, ON_A), ADMINISTER, "a", ("ann_admin", True)),
        ((ON_A, AS_ADMIN), a_login_token(), "", ("ann_admin", False)),
        ((ON_A, ON_B), USE, "a", ("ann", True)),
        ((ON_A, ON_B), USE, "", ("ann_b", False)),
        ((("typo", "crypto-user", ""), ON_A), USE, "a", ("ann", True)),
    ],
)
def test_user_is_certain_only_if_one_fits_role_and_cluster(earlier, token, cluster, expected):
    settings = Settings().with_user("ff" * 32, "other", "crypto-user", cluster)
    for user in earlier:
        settings = settings.with_user(KEY.hex(), *user)
    user, is_certain = expected_user(token, cluster, KEY, settings)
    assert (user and user.username, is_certain) == expected
