# SPDX-License-Identifier: Apache-2.0
"""Tests for the warning about a private key in a registration's reply."""

import pytest

from approver_gui.flows.people.key_doubts import private_key_error
from tests.features.setup.cluster.certificate_builders import pem
from tests.keys.stand_ins import a_key, another_key

pytestmark = pytest.mark.linux_only("coordinators need Linux")

DIGEST = bytes(range(32))


@pytest.mark.parametrize(
    ("name", "key", "is_named"),
    [
        ("ben.key", another_key, True),
        ("laptop.key", a_key, True),
        ("customerCA.key", another_key, False),
    ],
)
def test_private_key_is_named_only_if_it_belongs_to_the_reply(name, key, is_named):
    key_file = (name, pem(key().der(), "PRIVATE KEY"))
    reply = ("reply.sig.bin", a_key().sign(DIGEST))
    error = private_key_error((key_file, reply), "ben", DIGEST)
    assert (error is not None and name in str(error.detail)) == is_named
    assert private_key_error((key_file,), "ben", DIGEST) is None
