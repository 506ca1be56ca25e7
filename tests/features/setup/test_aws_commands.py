# SPDX-License-Identifier: Apache-2.0
"""Tests that the AWS CLI commands pass the intended arguments through a shell.

A stub ``aws`` script logs its NUL-terminated arguments and prints a certificate without a
trailing newline.
"""

import os
import subprocess

import pytest

from approver_gui.errors import RefusedError
from approver_gui.features.setup import aws_commands
from approver_gui.flows.cluster.aws_cli import AwsLocation, fetch_logs

CLUSTER, HSM = "cluster-abc2345defg", "hsm-abc2345defg"
HERE = AwsLocation()
SHELL_METACHARACTERS = 'it\'s $HOME `id` "x" ; rm -rf * \\ ~'
PEM = b"-----BEGIN CERTIFICATE-----\nTUlJRA==\n-----END CERTIFICATE-----"
SCRIPT = """#!/bin/sh
printf '%s\\0' "$PWD" "${AWS_MAX_ATTEMPTS:-}" "$@" >> "$LOG"
printf '\\n' >> "$LOG"
printf '%s' "$ANSWER"
exit "${CODE:-0}"
"""


class Shell:
    def __init__(self, folder):
        self.start = folder / "start"
        self.start.mkdir()
        self.log = folder / "log"
        self.attempts = ""
        aws = folder / "bin" / "aws"
        aws.parent.mkdir()
        aws.write_text(SCRIPT)
        aws.chmod(0o755)
        self.environ = {
            "PATH": f"{aws.parent}{os.pathsep}{os.environ['PATH']}",
            "LOG": str(self.log),
            "ANSWER": PEM.decode(),
            "HOME": str(folder),
        }

    def run(self, line, **other):
        self.log.write_bytes(b"")
        done = subprocess.run(
            ["sh", "-c", line], cwd=self.start, env={**self.environ, **other}, check=False
        )
        folder, self.attempts, *args = self.log.read_bytes().decode().split("\0")
        return done.returncode, folder, args[:-1]


@pytest.fixture
def shell(tmp_path):
    return Shell(tmp_path)


@pytest.fixture
def unsafe_location(tmp_path):
    folder = tmp_path / SHELL_METACHARACTERS
    folder.mkdir()
    return AwsLocation("eu-central-1", SHELL_METACHARACTERS, folder)


def all_instructions(where):
    return [
        aws_commands.describe_cluster(where, CLUSTER),
        aws_commands.zones(where, CLUSTER),
        aws_commands.create_hsm(where, CLUSTER, "eu-central-1a"),
        aws_commands.fetch_certificates(where, CLUSTER),
        aws_commands.fetch_cluster_certificate(where, CLUSTER),
        aws_commands.initialise(where, CLUSTER),
    ]


def test_shell_metacharacters_are_passed_to_aws_literally(shell, unsafe_location):
    lines = [
        line for instruction in all_instructions(unsafe_location) for line in instruction.lines
    ]
    assert len(lines) == 10
    for line in lines:
        assert len(line.splitlines()) == 1
        code, _, args = shell.run(line)
        assert (code, args[0]) == (0, "cloudhsmv2")
        assert args[-4:] == ["--region", "eu-central-1", "--profile", SHELL_METACHARACTERS]


def test_commands_omit_unset_region_and_profile_and_have_descriptions(shell):
    for instruction in all_instructions(HERE):
        assert 0 < len(str(instruction.title).split()) <= 8
        assert str(instruction.remark).endswith(".")
        for line in instruction.lines:
            assert not {"--region", "--profile"} & set(shell.run(line)[2])


@pytest.mark.parametrize(
    ("instruction", "expected"),
    [
        (
            aws_commands.create_hsm(HERE, CLUSTER, "eu-central-1a"),
            f"create-hsm --cluster-id {CLUSTER} --availability-zone eu-central-1a",
        ),
        (
            aws_commands.initialise(HERE, CLUSTER),
            f"initialize-cluster --cluster-id {CLUSTER}"
            f" --signed-cert file://{CLUSTER}_CustomerHsmCertificate.crt"
            " --trust-anchor file://customerCA.crt",
        ),
    ],
    ids=["create-hsm", "initialize"],
)
def test_mutating_commands_match_aws_reference_and_disable_retries(
    shell, instruction, expected
):
    assert shell.run(instruction.lines[0])[2] == ["cloudhsmv2", *expected.split()]
    assert shell.attempts == "1"


def test_fetch_logs_command_writes_all_hsm_logs_to_one_file(shell, unsafe_location):
    (line,) = fetch_logs(unsafe_location, CLUSTER).lines
    code, folder, args = shell.run(line, ANSWER='{"events": []}')

    assert (code, folder) == (0, str(unsafe_location.folder))
    group = ["--log-group-name", f"/aws/cloudhsm/{CLUSTER}"]
    assert args[:6] == ["logs", "filter-log-events", *group, "--output", "json"]
    assert args[6:] == ["--region", "eu-central-1", "--profile", SHELL_METACHARACTERS]
    assert (unsafe_location.folder / f"{CLUSTER}_log.json").read_text() == '{"events": []}'


def test_describe_commands_query_state_and_addresses(shell):
    asked = [shell.run(line)[2] for line in aws_commands.describe_cluster(HERE, CLUSTER).lines]
    filters = ["cloudhsmv2", "describe-clusters", "--filters", f"clusterIds={CLUSTER}"]
    assert [args[:4] for args in asked] == [filters, filters]
    assert asked[0][5] == "Clusters[].[ClusterId,State,StateMessage]"
    assert asked[1][5] == "Clusters[].Hsms[].[HsmId,State,AvailabilityZone,EniIp]"


def test_fetch_commands_write_certificate_files_that_can_be_concatenated(
    shell, unsafe_location
):
    for line in aws_commands.fetch_certificates(unsafe_location, CLUSTER).lines:
        assert shell.run(line)[1] == str(unsafe_location.folder)
    kinds = ("AwsHardwareCertificate.crt", "ClusterCsr.csr", "HsmCertificate.crt")
    names = [*kinds, "ManufacturerHardwareCertificate.crt"]
    files = sorted(unsafe_location.folder.iterdir())
    assert [file.name for file in files] == [f"{CLUSTER}_{name}" for name in names]
    joined = b"".join(file.read_bytes() for file in files)
    assert joined == (PEM + b"\n") * 4
    assert shell.run(aws_commands.initialise(unsafe_location, CLUSTER).lines[0])[1] == str(
        unsafe_location.folder
    )
    assert list(shell.start.iterdir()) == []


def test_fetch_command_exits_with_aws_exit_code_on_failure(shell, unsafe_location):
    (line,) = aws_commands.fetch_cluster_certificate(unsafe_location, CLUSTER).lines
    assert shell.run(line, CODE="254", ANSWER="")[0] == 254
    (file,) = unsafe_location.folder.iterdir()
    assert file.read_bytes() == b""


@pytest.mark.parametrize(
    "build_command",
    [
        lambda: aws_commands.describe_cluster(AwsLocation("eu\ncentral"), CLUSTER),
        lambda: aws_commands.describe_cluster(AwsLocation(profile="a\u202eb"), CLUSTER),
        lambda: aws_commands.describe_cluster(HERE, "cluster-a; reboot"),
        lambda: aws_commands.fetch_certificates(HERE, "../../etc/cluster"),
    ],
    ids=["line end", "bidi", "blank", "path"],
)
def test_invalid_command_arguments_are_refused(build_command):
    with pytest.raises(RefusedError):
        build_command()
