# SPDX-License-Identifier: Apache-2.0
"""AWS CLI commands that a user copies, quoted for a POSIX shell."""

import shlex
from dataclasses import dataclass
from pathlib import Path

from approver_gui.errors import RefusedError
from approver_gui.flows.cluster.cluster_connection import AWS_ID
from approver_gui.text import Sentence, say


@dataclass(frozen=True, slots=True)
class AwsLocation:
    """The region, profile and folder in which the AWS CLI commands run.

    An empty value or None selects the default of the CLI or the shell.
    """

    region: str = ""
    profile: str = ""
    folder: Path | None = None


@dataclass(frozen=True, slots=True)
class Instruction:
    """A manual step: shell commands, one per line, and a remark on their result."""

    title: Sentence
    lines: tuple[str, ...]
    remark: Sentence


def fetch_logs(where: AwsLocation, cluster_id: str) -> Instruction:
    # get-log-events would only return the latest 10,000 events or 1 MB, for a single HSM.
    args = ("--log-group-name", f"/aws/cloudhsm/{checked_id(cluster_id)}", "--output", "json")
    line = aws_line(where, "filter-log-events", *args, service="logs")
    return Instruction(
        say("Download the audit logs"),
        (in_aws_folder(where, f"{line} > {cluster_id}_log.json"),),
        say(
            "The command writes the logs of all HSMs to one file. Open that file here. Signing"
            " operations are not logged."
        ),
    )


def aws_line(where: AwsLocation, *args: str, service: str = "cloudhsmv2") -> str:
    region = ("--region", where.region) if where.region else ()
    profile = ("--profile", where.profile) if where.profile else ()
    return " ".join(map(quoted_value, ("aws", service, *args, *region, *profile)))


def in_aws_folder(where: AwsLocation, line: str) -> str:
    """Wrap a command so that it runs in the folder, in a subshell."""
    if where.folder is None:
        return line
    return f"(cd {quoted_value(str(where.folder.absolute()))} && {line})"


def quoted_value(value: str) -> str:
    if not value.isprintable():
        message = say("{value} contains a non-printable character.")
        raise cannot_build(message.format(value=value))
    return shlex.quote(value)


def checked_id(value: str) -> str:
    if not AWS_ID.fullmatch(value):
        raise cannot_build(say("{value} is not a valid AWS ID.").format(value=value))
    return value


def cannot_build(detail: Sentence) -> RefusedError:
    return RefusedError(
        say("Cannot build the command"), detail, say("Correct the value and try again.")
    )
