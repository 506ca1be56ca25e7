# SPDX-License-Identifier: Apache-2.0
"""The optional query to AWS, with each kind of credentials."""

import json
import shlex
import sys
import threading

import pytest
from botocore import compat, credentials

from approver_gui.errors import ApproverError
from approver_gui.features.setup.cluster.control_plane import AwsControlPlane
from tests.features.setup.cluster.aws_stand_in import (
    ACTIONS,
    CLUSTER,
    KEY,
    KEY_ID,
    REGION,
    a_cluster,
    answer,
    hang_up,
    plane_at,
)

pytestmark = pytest.mark.linux_only("coordinators need Linux")
ROLE = "role_arn = arn:aws:iam::111122223333:role/hsm\n"
VIA_SOURCE = f"{ROLE}source_profile = source\n[profile source]\n"
MFA = (
    f"mfa_serial = arn:aws:iam::111122223333:mfa/me\n{VIA_SOURCE}"
    f"aws_access_key_id = {KEY_ID}\naws_secret_access_key = {KEY}\n"
)
SSO = (
    f"sso_start_url = http://127.0.0.1/start\nsso_region = {REGION}\n"
    "sso_account_id = 111122223333\nsso_role_name = hsm\n"
)
CREDENTIALS = {"Version": 1, "AccessKeyId": KEY_ID, "SecretAccessKey": KEY}
PAST = "2020-01-01T00:00:00Z"


def process(*command):
    return f"credential_process = {shlex.join(command)}\n"


@pytest.fixture
def plane_with(aws, monkeypatch, tmp_path):
    """Return a function that creates a control plane from the settings of a profile."""
    aws.will(answer({"Clusters": [a_cluster()]}))
    monkeypatch.setenv("AWS_ENDPOINT_URL", aws.url)
    monkeypatch.setenv("AWS_CONFIG_FILE", str(tmp_path / "config"))

    def create(settings, **options):
        (tmp_path / "config").write_text(f"[default]\n{settings}")
        return AwsControlPlane(REGION, **options)

    return create


@pytest.mark.parametrize(
    "settings",
    [
        "",
        "[broken",
        SSO,
        f"{ROLE}web_identity_token_file = /no/such/file\n",
        process("false"),
        process("echo", KEY),
        process("echo", "[]"),
        process("echo", json.dumps(CREDENTIALS | {"Expiration": PAST})),
    ],
)
def test_unusable_profile_is_reported_without_its_secrets(plane_with, settings):
    with pytest.raises(ApproverError) as caught:
        plane_with(settings).describe_briefly(CLUSTER)
    assert str(caught.value.title) == "No usable AWS credentials"
    assert KEY not in str(caught.value)


@pytest.mark.parametrize(
    "action",
    [
        lambda it: it.describe_briefly(CLUSTER),
        ACTIONS["DescribeClusters"],
        ACTIONS["DeleteHsm"],
    ],
)
def test_expired_variables_are_reported(plane_with, monkeypatch, action):
    for name in ("ACCESS_KEY_ID", "SECRET_ACCESS_KEY", "SESSION_TOKEN"):
        monkeypatch.setenv(f"AWS_{name}", "test")
    monkeypatch.setenv("AWS_CREDENTIAL_EXPIRATION", PAST)
    with pytest.raises(ApproverError, match="credential provider chain failed"):
        action(plane_with(""))


@pytest.mark.skipif(
    compat.HAS_CRT or not hasattr(credentials, "LoginProvider"),
    reason="needs a botocore that supports aws login, without awscrt",
)
@pytest.mark.parametrize("prefix", ["", VIA_SOURCE])
@pytest.mark.parametrize(
    "action",
    [
        lambda it: it.describe_briefly(CLUSTER),
        ACTIONS["DescribeClusters"],
        ACTIONS["DeleteHsm"],
    ],
)
def test_profile_from_aws_login_names_the_missing_package(plane_with, action, prefix):
    with pytest.raises(ApproverError, match="awscrt"):
        action(plane_with(f"{prefix}login_session = arn:aws:iam::111122223333:user/me\n"))


def test_mfa_code_is_not_requested(plane_with):
    with pytest.raises(ApproverError, match="never asks"):
        plane_with(MFA).describe_briefly(CLUSTER)


def test_credentials_of_an_ordinary_query_are_reused(plane_with, tmp_path):
    file = tmp_path / "credentials.json"
    file.write_text(json.dumps(CREDENTIALS))
    plane = plane_with(process("cat", str(file)))
    cluster = plane.describe(CLUSTER)
    file.unlink()
    assert plane.describe_briefly(CLUSTER) == cluster


def test_credential_process_that_needs_no_input_is_used(plane_with):
    plane = plane_with(process("echo", json.dumps(CREDENTIALS)))
    assert plane.describe_briefly(CLUSTER).cluster_id == CLUSTER


@pytest.mark.parametrize("prefix", ["", VIA_SOURCE])
def test_credential_process_cannot_prompt(plane_with, monkeypatch, tmp_path, prefix):
    monkeypatch.setenv("DISPLAY", "none")
    file = tmp_path / "seen"
    code = (
        "import os, sys; print(os.getsid(0) == os.getpid(), os.getenv('DISPLAY'),"
        " len(sys.stdin.read()), file=open(sys.argv[1], 'w'), flush=True)"
    )
    plane = plane_with(prefix + process(sys.executable, "-c", code, str(file)))
    with pytest.raises(ApproverError):
        plane.describe_briefly(CLUSTER)
    assert file.read_text() == "True None 0\n"


@pytest.mark.long
def test_hanging_credential_process_is_ended_with_its_children(plane_with):
    plane = plane_with(process("sh", "-c", "tail -f /dev/null | cat"), read_s=1)
    with pytest.raises(ApproverError, match="TimeoutError"):
        plane.describe_briefly(CLUSTER)
    for thread in threading.enumerate():
        if thread.name == "aws-query":
            thread.join(60)
            assert not thread.is_alive()


@pytest.mark.parametrize("reply", [hang_up, answer(b"", 503)])
def test_failed_query_is_not_repeated(aws, plane, reply):
    aws.will(reply)
    with pytest.raises(ApproverError):
        plane.describe_briefly(CLUSTER)
    assert aws.actions == ["DescribeClusters"]


def test_silent_endpoint_is_reported_as_unreachable(aws):
    aws.will(aws.say_nothing)
    with pytest.raises(ApproverError) as caught:
        plane_at(aws.url, read_s=0.3).describe_briefly(CLUSTER)
    assert str(caught.value.title) == "AWS CloudHSM cannot be reached"
