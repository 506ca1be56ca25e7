# SPDX-License-Identifier: Apache-2.0
"""Tests for finished output in the coordinator's flow."""

from dataclasses import replace

import pytest
from cryptography import x509

from approver_gui.errors import RefusedError
from approver_gui.flows.ceremony.execution.outcomes import outcome
from approver_gui.flows.ceremony.operations.kinds import KeyName, SignPayload
from approver_gui.flows.ceremony.operations.payload import of_data
from approver_gui.flows.ceremony.operations.signatures import OutputForm, content, propose_name
from approver_gui.flows.ceremony.reviews.requests import RequestStore, ReviewRequests
from approver_gui.hsm.answers import Signature
from approver_gui.hsm.requests import GenerateKeyPair, GenerateToken, Sign
from approver_gui.hsm.types import Curve, Hash, Mechanism
from approver_gui.keys.algorithms import KeyKind
from tests.flows.cluster_harness import USERS, CoordinatorHarness, logged_in, public_key_of
from tests.pki.foreign_drafts import certificate_draft, certificate_of, crl_draft, csr_draft


@pytest.fixture
def harness(tmp_path):
    return CoordinatorHarness(tmp_path)


def signing(harness, data, label="release-key", algorithm=None, **options):
    payload = of_data("draft.der", data, *(algorithm or (Mechanism.ECDSA, Hash.SHA256)))
    return SignPayload(harness.key(label), payload, OutputForm.PEM, **options)


@pytest.mark.parametrize("step", ["request", "request_another", "ready", "create", "run"])
def test_every_entry_point_refuses_a_root_certificate_for_another_key(harness, tmp_path, step):
    harness.log_in()
    flow, state = harness.flow, harness.cluster.state
    own, free, other = (public_key_of(state, f"{n}-key") for n in ("release", "free", "seal"))
    good = signing(harness, certificate_draft(own))
    bad = signing(harness, certificate_draft(own, key=other))
    draft = certificate_draft(free, key=other, hash_name="sha384")
    direct = signing(harness, draft, "free-key", (Mechanism.ECDSA, Hash.SHA384))
    reviews = ReviewRequests(
        RequestStore(tmp_path / "requests"), harness.journal, harness.clock
    )
    first = harness.request(good)
    steps = {
        "request": lambda: flow.request(bad),
        "request_another": lambda: flow.request_another(first.id, bad),
        "ready": lambda: flow.with_bound_payload(bad, first.id),
        "create": lambda: reviews.create(flow, [good, bad]),
        "run": lambda: flow.run(direct),
    }
    with pytest.raises(RefusedError) as refusal:
        steps[step]()
    assert "K2" in str(refusal.value.detail)
    assert (harness.asked_for(GenerateToken), harness.asked_for(Sign)) == (1, 0)
    assert not reviews.open_requests(None).requests


def test_signature_is_kept_if_the_signed_crl_cannot_be_assembled(harness):
    harness.log_in()
    own = public_key_of(harness.cluster.state, "release-key")
    operation = signing(harness, crl_draft(own), certificate=certificate_of(own))
    forms = harness.execute(harness.ready(operation)).receipt.forms
    assert propose_name("ca.crl.der", OutputForm.PEM, artefact=forms.artefact) == "ca.crl"
    with pytest.raises(ValueError, match="cms"):
        content(forms, OutputForm.CMS)
    broken = replace(operation, certificate=b"")
    receipt = outcome(broken, own, Signature("0x1", forms.raw), harness.clock()).receipt
    assert receipt.finish_error
    assert receipt.wanted == content(forms, OutputForm.BASE64)
    assert "approver-gui finish" in str(receipt.message)


def make_pair(harness, label, **kind):
    quorum = {"share_with": USERS[1:], "manage_quorum": 2, "use_quorum": 2}
    request = GenerateKeyPair(f"{label}-public", label, **kind, **quorum)
    logged_in(harness.cluster, "user1").ask(request)
    return public_key_of(harness.cluster.state, f"{label}-public")


@pytest.mark.parametrize("kind", [{"rsa_bits": 2048}, {"curve": Curve.P256}])
def test_public_and_private_keys_with_different_labels_are_matched_by_key_material(
    harness, kind
):
    own = make_pair(harness, "ca", **kind)
    harness.log_in()
    assert harness.flow.export_public_key(harness.key("ca")) == own


def test_unmatched_public_key_is_found_from_the_draft_or_certificate(harness):
    harness.make_key("other", KeyKind.ML_DSA_44)
    other = public_key_of(harness.cluster.state, "other")
    make_pair(harness, "spare", mldsa="ML-DSA-44")
    own, algorithm = (
        make_pair(harness, "ca", mldsa="ML-DSA-44"),
        (Mechanism.ML_DSA, Hash.SHAKE256),
    )
    keys = harness.log_in().cluster_state.keys
    with pytest.raises(RefusedError) as refusal:
        harness.flow.export_public_key(harness.key("ca"))
    assert "ca-public" in str(refusal.value.hint)
    public = next(key for key in keys if key.label == "ca-public")
    assert harness.flow.export_public_key(KeyName(public.reference)) == own
    with pytest.raises(RefusedError):
        harness.request(signing(harness, certificate_draft(other), "ca", algorithm))
    csr = harness.execute(harness.ready(signing(harness, csr_draft(own), "ca", algorithm)))
    assert x509.load_pem_x509_csr(csr.receipt.wanted).is_signature_valid
    crl = signing(harness, crl_draft(own), "ca", algorithm, certificate=certificate_of(own))
    assert harness.execute(harness.ready(crl)).receipt.wanted.startswith(b"-----BEGIN X509 CRL")
