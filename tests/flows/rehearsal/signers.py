# SPDX-License-Identifier: Apache-2.0
"""Signs the registration tokens of a rehearsal's cluster with the test keys."""

from approver_gui.flows.rehearsal import rehearsal_cluster
from tests.hsm.approvers import key_of, public_pem


def registration_signer(name: str) -> rehearsal_cluster.Signed:
    return lambda file: (public_pem(name), rehearsal_cluster.signed_by(key_of(name).sign, file))
