# SPDX-License-Identifier: Apache-2.0
"""Tests for the AWS control plane: requests, response parsing and failures.

Tests named ``..._moto`` run against moto's server. All others use a local fake server that
records each request.
"""

import json
import shlex
import ssl
import subprocess
import sys
from datetime import UTC, datetime
from itertools import cycle
from socket import create_server

import pytest
from botocore.exceptions import ParamValidationError
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from approver_gui.cluster.port import (
    AwsClusterState,
    CertificateRole,
    ClusterDescription,
    ControlPlaneRefusal,
    HsmDescription,
    NewCluster,
)
from approver_gui.errors import (
    ApproverError,
    HsmOutcomeUnknownError,
    HsmRefusedError,
    HsmUnreachableError,
    UnexpectedAnswerError,
)
from approver_gui.features.setup.cluster.aws_answers import cluster_of
from approver_gui.features.setup.cluster.control_plane import MAX_PAGES, AwsControlPlane
from tests.features.setup.cluster import certificate_builders
from tests.features.setup.cluster.aws_stand_in import (
    ACTIONS,
    ANCHOR,
    CHANGES,
    CLUSTER,
    HSM,
    KEY,
    KEY_ID,
    NEW_CLUSTER,
    REGION,
    SIGNED,
    a_cluster,
    answer,
    cut_off,
    denial,
    hang_up,
    plane_at,
    session,
)

pytestmark = pytest.mark.long


def refusal_of(call) -> HsmRefusedError:
    with pytest.raises(HsmRefusedError) as caught:
        call()
    return caught.value


# Against moto


def test_cluster_is_created_described_and_deleted_moto(moto_url):
    plane = plane_at(moto_url)

    created = plane.create(NEW_CLUSTER)

    assert (created.hsm_type, created.hsms, created.certificates) == ("hsm2m.medium", (), {})
    assert created.created_at is not None
    assert created.created_at.tzinfo is UTC
    assert plane.describe(created.cluster_id) == created
    assert created in plane.clusters()
    plane.delete_cluster(created.cluster_id)
    assert created not in plane.clusters()
    refusal = refusal_of(lambda: plane.delete_cluster(created.cluster_id))
    assert refusal.code == ControlPlaneRefusal.NOT_FOUND


# Value types of the port


def test_cluster_counts_as_initialised_if_its_state_or_its_certificate_shows_it():
    initialised_states = {
        AwsClusterState.INITIALIZED,
        AwsClusterState.ACTIVE,
        AwsClusterState.DEGRADED,
    }
    signed = {CertificateRole.CLUSTER: b"PEM"}
    for state in (*AwsClusterState, "NEWFANGLED"):
        assert ClusterDescription("cluster-a", state).is_initialised is (
            state in initialised_states
        )
        assert ClusterDescription("cluster-a", state, certificates=signed).is_initialised


@pytest.mark.parametrize(
    ("hsm_type", "mode", "why"),
    [
        ("hsm2m.medium", "FIPS", None),
        ("hsm2m.medium", "NON_FIPS", None),
        ("hsm1.medium", "FIPS", None),
        (
            "hsm1.medium",
            "NON_FIPS",
            "hsm1.medium does not support the mode NON_FIPS. It supports FIPS.",
        ),
        (
            "hsm2m.medium",
            "fips",
            "hsm2m.medium does not support the mode fips. It supports FIPS, NON_FIPS.",
        ),
        ("hsm9", "FIPS", "Unknown HSM type hsm9. The available types are"),
    ],
)
def test_new_cluster_validates_hsm_type_and_mode(hsm_type, mode, why):
    problem = NewCluster(hsm_type, ("subnet-1",), mode).problem()
    assert str(problem).startswith(str(why))


# Requests, as recorded by the fake server


ASKED = {
    "CreateCluster": (
        {
            "HsmType": "hsm2m.medium",
            "SubnetIds": ["subnet-1", "subnet-2"],
            "Mode": "NON_FIPS",
        },
        {"Cluster": a_cluster()},
    ),
    "CreateHsm": (
        {"ClusterId": CLUSTER, "AvailabilityZone": "eu-central-1a"},
        {"Hsm": {"HsmId": HSM, "State": "CREATE_IN_PROGRESS"}},
    ),
    "InitializeCluster": (
        {
            "ClusterId": CLUSTER,
            "SignedCert": SIGNED.decode(),
            "TrustAnchor": ANCHOR.decode(),
        },
        {"State": "INITIALIZE_IN_PROGRESS", "StateMessage": "Going on."},
    ),
    "DeleteHsm": ({"ClusterId": CLUSTER, "HsmId": HSM}, {"HsmId": HSM}),
    "DeleteCluster": ({"ClusterId": CLUSTER}, {"Cluster": a_cluster()}),
}


@pytest.mark.parametrize("action", CHANGES)
def test_each_cluster_change_sends_exactly_the_expected_aws_request(aws, plane, action):
    asked, response = ASKED[action]
    aws.will(answer(response))
    result = CHANGES[action](plane)
    assert [(request.action, request.asked) for request in aws.sent] == [(action, asked)]
    assert action != "CreateHsm" or result == HsmDescription(HSM, "CREATE_IN_PROGRESS")


# Responses


def test_cluster_description_has_all_fields_except_the_password(aws, plane):
    aws.will(answer({"Clusters": [a_cluster()]}))
    description = plane.describe(CLUSTER)
    assert description.state == "UNINITIALIZED"
    assert description.created_at == datetime(2026, 10, 26, 7, 33, 20, 500_000, UTC)
    assert description.hsms == (HsmDescription(HSM, "ACTIVE", "eu-central-1a", "10.0.1.7"),)
    assert description.certificates == {
        CertificateRole.CSR: b"-----BEGIN CERTIFICATE REQUEST-----\nMII\n"
    }
    assert description.zones == ("eu-central-1a", "eu-central-1b")
    assert not description.is_initialised
    assert "password" not in repr(description)


def test_description_accepts_missing_optional_fields_but_not_wrong_types():
    assert cluster_of({"ClusterId": CLUSTER, "State": "NEWFANGLED"}) == ClusterDescription(
        CLUSTER, "NEWFANGLED"
    )
    with pytest.raises(ValueError, match="str"):
        cluster_of({"ClusterId": CLUSTER, "State": "ACTIVE", "CreateTimestamp": "yesterday"})


def test_description_includes_the_security_group():
    response = {"ClusterId": CLUSTER, "State": "ACTIVE", "SecurityGroup": "sg-0abc1234"}
    assert cluster_of(response).security_group == "sg-0abc1234"


def test_cluster_list_reads_all_pages_and_omits_deleted_clusters(aws, plane):
    aws.will(
        answer({"Clusters": [a_cluster("cluster-one")], "NextToken": "more"}),
        answer({"Clusters": [a_cluster("cluster-two", State="DELETED")], "NextToken": "again"}),
        answer({"Clusters": [a_cluster("cluster-three")]}),
    )
    assert [cluster.cluster_id for cluster in plane.clusters()] == [
        "cluster-one",
        "cluster-three",
    ]
    assert [request.asked.get("NextToken") for request in aws.sent] == [None, "more", "again"]


def test_endless_cluster_list_stops_at_page_limit(aws, plane):
    aws.will(answer({"Clusters": [], "NextToken": "more"}))
    with pytest.raises(UnexpectedAnswerError, match="too many pages"):
        plane.clusters()
    assert len(aws.sent) == MAX_PAGES


def test_describe_reports_not_found_if_response_is_for_another_cluster(aws, plane):
    aws.will(answer({"Clusters": [a_cluster("cluster-other")]}))
    assert refusal_of(lambda: plane.describe(CLUSTER)).code == ControlPlaneRefusal.NOT_FOUND


@pytest.mark.parametrize(
    "other",
    [
        {"Certificates": {"ClusterCsr": "A" * 20_001}},
        {"Hsms": [{"HsmId": f"hsm-{n}"} for n in range(101)]},
        {"SubnetMapping": {f"zone-{n}": "subnet" for n in range(51)}},
        {"StateMessage": "x" * 1_001},
        {"ClusterId": ""},
        {"State": None},
        {"Hsms": [{"State": "ACTIVE"}]},
    ],
    ids=["certificate", "hsms", "zones", "message", "no id", "no state", "no hsm id"],
)
def test_response_with_oversized_or_missing_fields_is_rejected(aws, plane, other):
    aws.will(answer({"Clusters": [a_cluster(**other)]}))
    with pytest.raises(UnexpectedAnswerError):
        plane.describe(CLUSTER)


# Refusals: nothing was changed


@pytest.mark.parametrize(
    ("action", "code", "meant"),
    [
        (
            "DescribeClusters",
            "CloudHsmAccessDeniedException",
            ControlPlaneRefusal.ACCESS_DENIED,
        ),
        ("CreateCluster", "AccessDeniedException", ControlPlaneRefusal.ACCESS_DENIED),
        ("CreateHsm", "UnrecognizedClientException", ControlPlaneRefusal.ACCESS_DENIED),
        (
            "InitializeCluster",
            "CloudHsmInvalidRequestException",
            ControlPlaneRefusal.WRONG_STATE,
        ),
        ("DeleteHsm", "CloudHsmResourceNotFoundException", ControlPlaneRefusal.NOT_FOUND),
        ("DeleteCluster", "CloudHsmResourceLimitExceededException", ControlPlaneRefusal.LIMIT),
        ("DeleteHsm", "ThrottlingException", ControlPlaneRefusal.THROTTLED),
        ("DescribeClusters", "CloudHsmServiceException", ControlPlaneRefusal.SERVICE),
        ("DeleteHsm", "SomethingNewException", ControlPlaneRefusal.SERVICE),
        ("DeleteHsm", "CloudHsmInternalFailureException", ControlPlaneRefusal.SERVICE),
    ],
)
def test_aws_error_maps_to_refusal_code_with_escaped_message(
    aws, plane, action, code, meant, monkeypatch
):
    monkeypatch.setenv("AWS_MAX_ATTEMPTS", "5")
    status = 500 if "Internal" in code else 400  # AWS also documents this as a rejection
    aws.will(denial(code, "Cluster is in state ACTIVE \u202e\x1b[2J.", status))

    refusal = refusal_of(lambda: ACTIONS[action](plane))

    assert refusal.code == meant
    assert "Cluster is in state ACTIVE \\u{202e}\\u{1b}[2J." in str(refusal.detail)
    assert code in str(refusal.detail)
    assert refusal.sentence == "Cluster is in state ACTIVE \\u{202e}\\u{1b}[2J."
    assert aws.actions == [action]


def test_throttled_read_is_retried_a_limited_number_of_times(aws, plane):
    aws.will(denial("ThrottlingException", "Rate exceeded"), answer({"Clusters": []}))
    assert plane.clusters() == ()
    assert len(aws.sent) == 2
    aws.sent.clear()
    aws.will(denial("ThrottlingException", "Rate exceeded"))
    assert refusal_of(plane.clusters).code == ControlPlaneRefusal.THROTTLED
    assert len(aws.sent) == 3


def test_invalid_new_cluster_is_refused_without_sending_request(aws, plane):
    for subnets, mode, why in (
        ((), "FIPS", "Nothing was sent"),
        (("subnet-1",), "OTHER", "does not support the mode"),
    ):
        config = NewCluster("hsm2m.medium", subnets, mode)
        assert why in str(refusal_of(lambda config=config: plane.create(config)))
    assert aws.sent == []


# Importing boto3


def test_control_plane_interface_and_flows_do_not_import_boto3():
    source = (
        "import json, pkgutil, importlib, sys, approver_gui as ours\n"
        "found = pkgutil.walk_packages(ours.__path__, 'approver_gui.')\n"
        "names = [it.name for it in found if it.name.split('.')[1] in ('flows', 'features')]\n"
        "names = [it for it in names if not {'ui', 'control_plane'} & {*it.split('.')}]\n"
        "assert 'approver_gui.features.setup.cluster_actions' in names\n"
        "for name in names: importlib.import_module(name)\n"
        "print(json.dumps(sorted(sys.modules)))"
    )
    ran = subprocess.run([sys.executable, "-c", source], capture_output=True, check=True)
    loaded = {name.partition(".")[0] for name in json.loads(ran.stdout)}
    assert "approver_gui" in loaded
    assert not loaded & {"boto3", "botocore"}


# Failures: if a change was sent but its response is incomplete, the outcome is unknown


UNREADABLE = [
    b"<html>Please log in to this network</html>",
    b"[]",
    b'"text"',
    b"\xff\xfe{",
    b'{"Clusters": 5, "Cluster": 5, "Hsm": 5}',
    b'{"Clusters": [5], "Cluster": [5], "Hsm": []}',
    b'{"Clusters": [{"ClusterId": ["x"], "State": "ACTIVE"}], "State": {}, "HsmId": 5}',
    b"[" * 100_000,
    b"",
]


@pytest.mark.parametrize(
    ("action", "reply", "message"),
    [
        *((action, hang_up, "no complete response.* Check") for action in CHANGES),
        ("InitializeCluster", cut_off, "no complete response.* Check"),
        ("InitializeCluster", answer(b"<html>proxy</html>", 403), "403"),
        ("InitializeCluster", answer(b"<html>proxy</html>", 503), "503"),
        ("CreateHsm", denial("InternalFailure", "Unknown.", 500), "InternalFailure"),
        *(
            (action, answer(body), "no complete response.* Check")
            for action, body in zip(cycle(CHANGES), UNREADABLE, strict=False)
        ),
    ],
)
def test_outcome_of_a_cluster_change_is_unknown_if_the_aws_response_is_incomplete(
    aws, plane, action, reply, message
):
    aws.will(reply)
    with pytest.raises(HsmOutcomeUnknownError, match=message):
        CHANGES[action](plane)
    assert aws.actions == [action]


@pytest.mark.parametrize("body", UNREADABLE, ids=range(len(UNREADABLE)))
def test_unreadable_cluster_list_raises_unexpected_answer_error(aws, plane, body):
    aws.will(answer(body))
    with pytest.raises(UnexpectedAnswerError):
        plane.clusters()


def test_request_without_response_times_out(aws):
    aws.will(aws.say_nothing)
    plane = plane_at(aws.url, read_s=0.1)
    with pytest.raises(HsmOutcomeUnknownError):
        plane.delete_hsm(CLUSTER, HSM)
    assert aws.actions == ["DeleteHsm"]
    with pytest.raises(HsmUnreachableError, match="cannot be reached"):
        plane.describe(CLUSTER)


def test_captive_portal_page_is_not_mistaken_for_aws(aws, plane):
    aws.will(answer(b"<html>Log in</html>", 403))
    with pytest.raises(HsmUnreachableError, match="did not come from AWS"):
        plane.clusters()


def at_a_closed_port(_url: str) -> AwsControlPlane:
    with create_server(("127.0.0.1", 0)) as closed:
        return plane_at(f"http://127.0.0.1:{closed.getsockname()[1]}")


@pytest.mark.parametrize("action", ["DescribeClusters", "DeleteHsm"])
@pytest.mark.parametrize(
    ("plane_for", "message"),
    [
        (at_a_closed_port, "cannot be reached"),
        (
            lambda url: AwsControlPlane(environ={}, session=session(), endpoint=url),
            "with --region, in the AWS_REGION variable, or in the AWS profile",
        ),
        (
            lambda url: AwsControlPlane("no one", environ={}, session=session(), endpoint=url),
            "no one is not an AWS region",
        ),
        (
            lambda url: AwsControlPlane(REGION, "nobody", environ={}, endpoint=url),
            "no profile named nobody",
        ),
        (lambda url: AwsControlPlane(REGION, environ={}, endpoint=url), "NoCredentialsError"),
    ],
    ids=["closed port", "no region", "another region", "no profile", "no credentials"],
)
def test_connection_or_configuration_error_is_explained_before_anything_is_sent(
    aws, action, plane_for, message
):
    with pytest.raises(HsmUnreachableError, match=message):
        ACTIONS[action](plane_for(aws.url))
    assert aws.sent == []


def test_region_can_come_from_environment(aws):
    aws.will(answer({"Clusters": []}))
    environ = {"AWS_REGION": REGION}
    plane = AwsControlPlane(environ=environ, session=session(), endpoint=aws.url)
    assert plane.clusters() == ()


def test_errors_never_reveal_credentials_or_credential_process_output(
    aws, plane, monkeypatch, tmp_path
):
    shown = []

    def fail(plane, action="DescribeClusters"):
        with pytest.raises(ApproverError) as caught:
            ACTIONS[action](plane)
        cause = None if caught.value.__suppress_context__ else caught.value.__context__
        shown.append(f"{caught.value!r} {caught.value} {caught.value.__cause__!r} {cause!r}")

    for reply in (hang_up, denial("AccessDeniedException"), answer(b"", 503)):
        aws.will(reply)
        fail(plane)
        fail(plane, "DeleteHsm")
    monkeypatch.setenv("AWS_ACCESS_KEY_ID", KEY_ID)
    fail(AwsControlPlane(REGION, environ={}, endpoint=aws.url))
    assert "PartialCredentialsError" in shown[-1]
    monkeypatch.delenv("AWS_ACCESS_KEY_ID")
    credential_process = shlex.join((sys.executable, "-c", f"import sys; sys.exit('{KEY}')"))
    (tmp_path / "config").write_text(
        f"[profile p]\ncredential_process = {credential_process}\n"
    )
    monkeypatch.setenv("AWS_CONFIG_FILE", str(tmp_path / "config"))
    fail(AwsControlPlane(REGION, "p", environ={}, endpoint=aws.url))
    assert "CredentialRetrievalError" in shown[-1]
    assert not any(secret in "".join(shown) for secret in (KEY, KEY_ID))


def test_missing_credential_process_is_reported_as_missing_credentials(
    aws, monkeypatch, tmp_path
):
    config = tmp_path / "config"
    config.write_text(f"[profile p]\ncredential_process = {tmp_path / 'missing'}\n")
    monkeypatch.setenv("AWS_CONFIG_FILE", str(config))
    for action in ("DescribeClusters", "DeleteHsm"):
        with pytest.raises(ApproverError) as caught:
            ACTIONS[action](AwsControlPlane(REGION, "p", environ={}, endpoint=aws.url))
        assert "FileNotFoundError" in str(caught.value)


# TLS


@pytest.fixture
def impostor(aws, tmp_path):
    """Return the URL of the fake server, using an untrusted TLS certificate."""
    private = certificate_builders.key("impostor")
    name = certificate_builders.name({"CN": "127.0.0.1"})
    encoded = certificate_builders.certificate(
        subject=name, issuer=name, key=private, signer=private
    )
    pem = tmp_path / "impostor.pem"
    own = private.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    pem.write_bytes(certificate_builders.pem(encoded) + own)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pem)
    aws.over_tls(context)
    return aws.url.replace("http:", "https:")


@pytest.mark.parametrize("action", ["DescribeClusters", "DeleteHsm"])
def test_nothing_is_sent_to_server_with_untrusted_tls_certificate(aws, impostor, action):
    with pytest.raises(HsmUnreachableError, match="CERTIFICATE_VERIFY_FAILED"):
        ACTIONS[action](plane_at(impostor))
    assert aws.sent == []


def test_tls_protocol_error_during_a_change_makes_the_outcome_unknown(aws):
    https_url = aws.url.replace("http:", "https:")
    with pytest.raises(HsmOutcomeUnknownError):
        plane_at(https_url).delete_hsm(CLUSTER, HSM)


# Programming errors are not hidden


def test_programming_error_before_sending_is_not_an_unknown_outcome(aws, plane):
    with pytest.raises(ParamValidationError):
        plane.create_hsm(CLUSTER, 5)
    broken = AwsControlPlane(REGION, environ={}, session=object())
    with pytest.raises(AttributeError):
        broken.delete_hsm(CLUSTER, HSM)
    assert aws.sent == []
