# SPDX-License-Identifier: Apache-2.0
"""AWS CLI commands for manual set-up, for computers without boto3.

Each command is self-contained and can be copied separately, and every value is quoted for a
POSIX shell. Certificates are written with ``--output text``, which may omit the final newline.
The commands append one, because files without it break when concatenated. ``file://`` paths are
plain file names in the folder that the command changes to, because the CLI would expand ``$``
and ``~`` in longer paths. Commands that change something disable retries; by default the CLI
makes up to five attempts. A value that cannot be used in a command line raises RefusedError.

Source: AWS CLI Command Reference, "cloudhsmv2", "logs filter-log-events"; AWS CloudHSM User
Guide, "Initialize the cluster", "Deleting an AWS CloudHSM cluster".
"""

from approver_gui.cluster.port import BEFORE, CertificateRole
from approver_gui.features.setup.action_base import SIGNED
from approver_gui.features.setup.cluster.certificates import FILE_NAMES, ISSUER_FILE_NAME
from approver_gui.flows.cluster.aws_cli import (
    AwsLocation,
    Instruction,
    aws_line,
    checked_id,
    in_aws_folder,
)
from approver_gui.text import say


def describe_cluster(where: AwsLocation, cluster_id: str) -> Instruction:
    cluster = "Clusters[].[ClusterId,State,StateMessage]"
    hsms = "Clusters[].Hsms[].[HsmId,State,AvailabilityZone,EniIp]"
    return Instruction(
        say("Check the cluster's state"),
        tuple(describe_line(where, cluster_id, query) for query in (cluster, hsms)),
        say(
            "The first command prints the cluster's state. The second prints one line per HSM:"
            " ID, state, zone and IP address. configure-cli needs the IP address."
        ),
    )


def zones(where: AwsLocation, cluster_id: str) -> Instruction:
    return Instruction(
        say("Find the cluster's zones"),
        (describe_line(where, cluster_id, "Clusters[].keys(SubnetMapping)"),),
        say(
            "The command prints the zones in which the cluster has a subnet. Each HSM is"
            " created in one of them."
        ),
    )


def create_hsm(where: AwsLocation, cluster_id: str, zone: str) -> Instruction:
    args = ("--cluster-id", checked_id(cluster_id), "--availability-zone", zone)
    return Instruction(
        say("Add an HSM"),
        (change_line(where, "create-hsm", *args),),
        say(
            "Charges start now. Check the cluster's state until the HSM is ACTIVE (about ten"
            " minutes), and always check it before you run the command again. You can add a"
            " second HSM once the cluster's state is ACTIVE, which can take 15 minutes after"
            " activation."
        ),
    )


def configure_tool(line: str) -> Instruction:
    return Instruction(
        say("Configure cloudhsm-cli with all HSMs"),
        (line,),
        say(
            "The option -a takes the addresses of all active HSMs, separated by spaces. With"
            " only one address, cloudhsm-cli cannot connect after AWS replaces that HSM."
        ),
    )


def fetch_certificates(where: AwsLocation, cluster_id: str) -> Instruction:
    return Instruction(
        say("Fetch the cluster's certificates"),
        tuple(_fetch(where, cluster_id, part) for part in BEFORE),
        say(
            "The commands write four files with AWS's standard names. Run them before"
            " initialisation: afterwards the CSR and the manufacturer's certificate are no"
            " longer available. Then choose the files here."
        ),
    )


def fetch_cluster_certificate(where: AwsLocation, cluster_id: str) -> Instruction:
    return Instruction(
        say("Fetch the cluster certificate"),
        (_fetch(where, cluster_id, CertificateRole.CLUSTER),),
        say(
            "The certificate is available once the cluster is initialised. Fetch it, then"
            " choose the file here."
        ),
    )


def initialise(where: AwsLocation, cluster_id: str) -> Instruction:
    args = (
        *("--cluster-id", checked_id(cluster_id)),
        *("--signed-cert", f"file://{cluster_id}_{SIGNED}"),
        *("--trust-anchor", f"file://{ISSUER_FILE_NAME}"),
    )
    return Instruction(
        say("Initialise the cluster"),
        (in_aws_folder(where, change_line(where, "initialize-cluster", *args)),),
        say(
            "This cannot be undone. The command prints INITIALIZE_IN_PROGRESS. Check the"
            " cluster's state until it is INITIALIZED, and always check it before you run the"
            " command again."
        ),
    )


def _fetch(where: AwsLocation, cluster_id: str, part: CertificateRole) -> str:
    name = f"{cluster_id}_{FILE_NAMES[part]}"
    described = describe_line(where, cluster_id, f"Clusters[].Certificates.{part.value}")
    return in_aws_folder(where, f"{described} > {name} && echo >> {name}")


def describe_line(where: AwsLocation, cluster_id: str, query: str) -> str:
    filters = ("--filters", f"clusterIds={checked_id(cluster_id)}")
    return aws_line(where, "describe-clusters", *filters, "--query", query, "--output", "text")


def change_line(where: AwsLocation, *args: str) -> str:
    return f"AWS_MAX_ATTEMPTS=1 {aws_line(where, *args)}"
