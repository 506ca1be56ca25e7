# SPDX-License-Identifier: Apache-2.0
"""The steps at AWS by hand: exact lines for the AWS CLI, for machines without boto3.

Each line stands for itself and can be copied alone; every value in it is quoted for a POSIX
shell. Certificates are written by ``--output text``, which may leave out the last line end;
the lines add one, because files without it break when they are joined. Paths of ``file://``
are names in the folder that the line changes to: the CLI would expand ``$`` and ``~`` in
longer ones. A change is sent once: by itself the CLI would send it up to five times.

Source: AWS CLI Command Reference, "cloudhsmv2", "logs filter-log-events"; AWS CloudHSM User
Guide, "Initialize the cluster", "Deleting an AWS CloudHSM cluster".
"""

import shlex
from dataclasses import dataclass
from pathlib import Path

from approver_gui.cluster.certificates import FILE_NAMES
from approver_gui.cluster.port import BEFORE, CertificateRole, NewCluster
from approver_gui.errors import RefusedError
from approver_gui.flows.cluster_connection import AWS_ID
from approver_gui.flows.setup.cluster_info import ISSUER, SIGNED
from approver_gui.text import Sentence, say


@dataclass(frozen=True, slots=True)
class AwsLocation:
    """Where the lines are run; empty or None is what the CLI or the shell has."""

    region: str = ""
    profile: str = ""
    folder: Path | None = None


@dataclass(frozen=True, slots=True)
class Instruction:
    """One step by hand: lines for a shell, one command each, and what comes of them."""

    title: Sentence
    lines: tuple[str, ...]
    remark: Sentence


def create_cluster(where: AwsLocation, wish: NewCluster) -> Instruction:
    """Return how a cluster is created; refuses what cannot stand in a line, as all here."""
    if not wish.subnets:
        raise _refused(say("A cluster needs one subnet in each of its zones."))
    if why := wish.problem_at_aws():
        raise _refused(why)
    words = ("--hsm-type", wish.hsm_type, "--mode", wish.mode, "--subnet-ids", *wish.subnets)
    return Instruction(
        say("Create a cluster"),
        (_change(where, "create-cluster", *words, *_printed("Cluster.ClusterId")),),
        say(
            "It prints the cluster's id. A cluster without HSMs costs nothing. If the line ends"
            " with an error of the network, look at the list of clusters before running it"
            " again."
        ),
    )


def list_clusters(where: AwsLocation) -> Instruction:
    query = _printed("Clusters[].[ClusterId,State,CreateTimestamp]")
    return Instruction(
        say("List the clusters"),
        (_line(where, "describe-clusters", *query),),
        say("It prints id, state and time of creation, a cluster a line."),
    )


def look(where: AwsLocation, cluster_id: str) -> Instruction:
    cluster = "Clusters[].[ClusterId,State,StateMessage]"
    hsms = "Clusters[].Hsms[].[HsmId,State,AvailabilityZone,EniIp]"
    return Instruction(
        say("Look at the cluster"),
        tuple(_describe(where, cluster_id, query) for query in (cluster, hsms)),
        say(
            "The first prints the cluster's state; the second an HSM a line: id, state, zone"
            " and IP address, which configure-cli needs."
        ),
    )


def zones(where: AwsLocation, cluster_id: str) -> Instruction:
    return Instruction(
        say("Find the cluster's zones"),
        (_describe(where, cluster_id, "Clusters[].keys(SubnetMapping)"),),
        say("It prints the zones in which the cluster has a subnet; an HSM goes into one."),
    )


def create_hsm(where: AwsLocation, cluster_id: str, zone: str) -> Instruction:
    words = ("--cluster-id", _id(cluster_id), "--availability-zone", zone)
    return Instruction(
        say("Add an HSM"),
        (_change(where, "create-hsm", *words),),
        say(
            "It costs money from now on. Look at the cluster until the HSM is ACTIVE, some ten"
            " minutes, and before the line is ever run again. A second HSM can be added once"
            " the cluster is activated."
        ),
    )


def fetch_papers(where: AwsLocation, cluster_id: str) -> Instruction:
    return Instruction(
        say("Fetch the cluster's certificates"),
        tuple(_fetch(where, cluster_id, part) for part in BEFORE),
        say(
            "Four files with the names that AWS gives them. Do this before the initialisation;"
            " after it the request and the manufacturer's certificate are gone. Then choose the"
            " files here."
        ),
    )


def fetch_cluster_certificate(where: AwsLocation, cluster_id: str) -> Instruction:
    return Instruction(
        say("Read the cluster's certificate back"),
        (_fetch(where, cluster_id, CertificateRole.CLUSTER),),
        say("The cluster shows it once it is initialised. Then choose the file here."),
    )


def initialise(where: AwsLocation, cluster_id: str) -> Instruction:
    words = (
        *("--cluster-id", _id(cluster_id)),
        *("--signed-cert", f"file://{cluster_id}_{SIGNED}"),
        *("--trust-anchor", f"file://{ISSUER}"),
    )
    return Instruction(
        say("Initialise the cluster"),
        (_in_folder(where, _change(where, "initialize-cluster", *words)),),
        say(
            "This can't be undone. It prints INITIALIZE_IN_PROGRESS; look at the cluster until"
            " it is INITIALIZED, and before the line is ever run again."
        ),
    )


def fetch_logs(where: AwsLocation, cluster_id: str) -> Instruction:
    # get-log-events would give the latest 10,000 events of one HSM, or 1 MB
    words = ("--log-group-name", f"/aws/cloudhsm/{_id(cluster_id)}", "--output", "json")
    line = _line(where, "filter-log-events", *words, service="logs")
    return Instruction(
        say("Fetch the logs of the HSMs"),
        (_in_folder(where, f"{line} > {cluster_id}_log.json"),),
        say(
            "It writes the logs of all HSMs into one file; open that here. Signatures are not"
            " in them."
        ),
    )


def delete_hsm(where: AwsLocation, cluster_id: str, hsm_id: str) -> Instruction:
    words = ("--cluster-id", _id(cluster_id), "--hsm-id", _id(hsm_id))
    return Instruction(
        say("Delete an HSM"),
        (_change(where, "delete-hsm", *words),),
        say(
            "Look at the cluster until the HSM is gone: it costs money as long as it is there."
        ),
    )


def delete_cluster(where: AwsLocation, cluster_id: str) -> Instruction:
    backups = "Backups[].[BackupId,BackupState,CreateTimestamp]"
    return Instruction(
        say("Delete the cluster"),
        (
            _change(where, "delete-cluster", "--cluster-id", _id(cluster_id)),
            _describe(where, cluster_id, backups, "describe-backups"),
        ),
        say(
            "This can't be undone. All HSMs have to be gone first. The second line lists the"
            " backups, which stay."
        ),
    )


def _fetch(where: AwsLocation, cluster_id: str, part: CertificateRole) -> str:
    name = f"{cluster_id}_{FILE_NAMES[part]}"
    described = _describe(where, cluster_id, f"Clusters[].Certificates.{part.value}")
    return _in_folder(where, f"{described} > {name} && echo >> {name}")


def _describe(
    where: AwsLocation, cluster_id: str, query: str, command: str = "describe-clusters"
) -> str:
    filters = ("--filters", f"clusterIds={_id(cluster_id)}")
    return _line(where, command, *filters, *_printed(query))


def _printed(query: str) -> tuple[str, ...]:
    return ("--query", query, "--output", "text")


def _change(where: AwsLocation, *words: str) -> str:
    return f"AWS_MAX_ATTEMPTS=1 {_line(where, *words)}"


def _line(where: AwsLocation, *words: str, service: str = "cloudhsmv2") -> str:
    region = ("--region", where.region) if where.region else ()
    profile = ("--profile", where.profile) if where.profile else ()
    return " ".join(map(_quoted, ("aws", service, *words, *region, *profile)))


def _in_folder(where: AwsLocation, line: str) -> str:
    """Return a line that is run in the folder and leaves the shell where it was."""
    if where.folder is None:
        return line
    return f"(cd {_quoted(str(where.folder.absolute()))} && {line})"


def _quoted(value: str) -> str:
    if not value.isprintable():
        words = say("{value} has a character that cannot be typed.")
        raise _refused(words.put(value=value))
    return shlex.quote(value)


def _id(value: str) -> str:
    if not AWS_ID.fullmatch(value):
        raise _refused(say("{value} is not an id that AWS would give.").put(value=value))
    return value


def _refused(detail: Sentence) -> RefusedError:
    return RefusedError(
        say("No line can be made of this"), detail, say("Correct it, then ask for it again.")
    )
