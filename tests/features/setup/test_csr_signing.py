# SPDX-License-Identifier: Apache-2.0
"""Tests for the evidence that a CSR's key belongs to the HSM, on the CA's computer."""

from collections.abc import Iterator

import pytest

from approver_gui.cluster.port import RootOwner
from approver_gui.errors import RefusedError
from approver_gui.features.setup.authority_management import (
    AuthorityManager,
    record_csr_written,
)
from approver_gui.features.setup.cluster.certificates import TrustedRoots, fingerprint
from approver_gui.features.setup.cluster.chains import Proof
from approver_gui.features.setup.csr_signing import review_csr, sign_and_save
from tests.features.setup.harness import SetupHarness
from tests.keys.stand_ins import secret


class KnownRootsManager(AuthorityManager):
    """A manager for which the test cluster's roots are known, as AWS's are in production."""

    def judge_origin(self, csr_pem, certificates, trust):
        roots = TrustedRoots({root: fingerprint(certificates.root(root)) for root in RootOwner})
        return super().judge_origin(csr_pem, certificates, roots)


@pytest.fixture
def harness(tmp_path) -> Iterator[SetupHarness]:
    harness = SetupHarness(tmp_path)
    harness.chosen()
    (tmp_path / "drive").mkdir()
    harness.refreshed_flow().save_request(
        tmp_path / "drive/request.csr", with_certificates=True
    )
    yield harness
    harness.close()


def review(harness: SetupHarness, kind: type[AuthorityManager]):
    services = harness.services()
    manager = kind(services.authorities, services.journal)
    return manager, review_csr(manager, harness.folder / "drive/request.csr")


@pytest.mark.long
def test_csr_is_signed_without_comparison_if_its_certificates_prove_the_key(harness):
    manager, csr = review(harness, KnownRootsManager)
    sign_and_save(manager, csr, "ours", secret(), key_words="", path=csr.signed_path)
    assert harness.entries()[-1].text("key_proven_by") == Proof.PAPERS.value
    issuer = csr.signed_path.with_name("customerCA.crt")
    assert harness.refreshed_flow().take_signed(csr.signed_path, issuer).signed


def test_certificate_warning_requires_comparison_words(harness):
    harness.clock.move(days=365 * 11)
    manager, csr = review(harness, KnownRootsManager)
    assert {finding.check_id for finding in csr.findings} == {"C8"}
    with pytest.raises(RefusedError, match="words"):
        sign_and_save(manager, csr, "ours", secret(), key_words="", path=csr.signed_path)
    assert not csr.signed_path.exists()


def test_unknown_roots_prove_nothing_unless_the_csr_is_from_a_local_rehearsal(harness):
    _manager, csr = review(harness, AuthorityManager)
    assert csr.proof is None
    record_csr_written(harness.services().journal, harness.cluster_id, csr.pem)
    assert review(harness, AuthorityManager)[1].proof is Proof.REHEARSAL
