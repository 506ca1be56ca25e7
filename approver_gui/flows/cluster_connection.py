# SPDX-License-Identifier: Apache-2.0
"""The way to a cluster as text, for the command line and the settings, and as a tool to start.

``embedded:FILE``, ``local:`` or ``ssh:DESTINATION``; the last two may be followed by
``tool=PATH`` and ``cluster=ID``. What somebody gives names one destination (:func:`given`):
options of ssh can run programs, and a plan may come from anybody. What an older version
remembered may have them (:func:`parse`).
"""

import re
import shlex
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import ClassVar

from approver_gui.errors import ApproverError, FileAccessError, HsmRefusedError
from approver_gui.hsm import host as machine
from approver_gui.hsm.host import Host
from approver_gui.hsm.refusals import Refusal
from approver_gui.hsm.tool_host import TimeLimits, ToolCommandLine
from approver_gui.text import Sentence, say

TOOL = "/opt/cloudhsm/bin/cloudhsm-cli"  # where AWS's packages put it, by its User Guide


@dataclass(frozen=True, slots=True)
class Embedded:
    """An embedded cluster: a rehearsal, not an HSM."""

    state_file: Path

    def words(self) -> Sentence:
        return say("embedded cluster: a rehearsal, not an HSM")


@dataclass(frozen=True, slots=True)
class Local:
    """The tool on this machine."""

    prefix: ClassVar[tuple[str, ...]] = ()
    tool: str = TOOL
    cluster_id: str | None = None  # where several are configured

    def words(self) -> Sentence:
        if self.cluster_id is None:
            return say("cluster of this machine's tool")
        return say("cluster {cluster}").put(cluster=self.cluster_id)


@dataclass(frozen=True, slots=True)
class OverSsh:
    """The tool on another machine, reached by OpenSSH."""

    prefix: tuple[str, ...]  # such as ("ssh", "custodian@bastion")
    tool: str = TOOL
    cluster_id: str | None = None  # where several are configured

    def words(self) -> Sentence:
        words = say("cluster {cluster} by {host}")
        if self.cluster_id is None:
            words = say("cluster by {host}")
        return words.put(cluster=self.cluster_id, host=self.prefix[-1])


Connection = Embedded | Local | OverSsh


# --- The way as text, and as a tool to start ---

_EMBEDDED, _LOCAL, _SSH = "embedded", "local", "ssh"
_TOOL, _CLUSTER = "tool=", "cluster="
AWS_ID = re.compile(r"[A-Za-z0-9][A-Za-z0-9-]{0,63}")
"""An id that can name a folder, and stand in a line for a shell."""
_ONE_DESTINATION = say(
    "ssh takes one destination here, such as custodian@bastion or ssh://bastion:2222; its"
    " options belong in its own configuration, ~/.ssh/config"
)
_OUR_FOLDER = Path(__file__).parents[2]


def parse(text: str) -> Connection:
    """Return the connection that a text spells; raises ValueError."""
    kind, colon, rest = text.partition(":")
    if not colon or "\0" in text:
        raise ValueError("it begins with embedded:, local: or ssh:")
    if kind == _EMBEDDED:
        return embedded(rest)
    words = shlex.split(rest)
    tool = next((w.removeprefix(_TOOL) for w in words if w.startswith(_TOOL)), TOOL)
    cluster = next((w.removeprefix(_CLUSTER) for w in words if w.startswith(_CLUSTER)), "")
    others = [word for word in words if not word.startswith((_TOOL, _CLUSTER))]
    if kind == _SSH:
        return over_ssh(shlex.join(others), tool, cluster)
    if kind != _LOCAL or others:
        raise ValueError("it begins with embedded:, local: or ssh:")
    return local(tool, cluster)


def given(text: str) -> Connection:
    """Return the way that somebody gives: ssh has one destination alone; ValueError."""
    connection = parse(text)
    if isinstance(connection, OverSsh):
        trouble = destination_trouble(shlex.join(connection.prefix[1:]))
        if trouble:
            raise ValueError(str(trouble))
    return connection


def destination_trouble(text: str) -> Sentence | None:
    """Return why a text is not one destination for ssh, None where it is."""
    is_one = text.isprintable() and not text.startswith("-") and len(text.split()) == 1
    return None if is_one else _ONE_DESTINATION


def embedded(path: str) -> Embedded:
    """Return the way to an embedded cluster; raises ValueError where no file is named."""
    if not path.strip() or "\0" in path:
        raise ValueError("no file is named")
    return Embedded(Path(path.strip()).absolute())


def local(tool: str, cluster: str) -> Local:
    """Return the way to the tool on this machine; raises ValueError."""
    return Local(_tool_path(tool), _cluster_id(cluster))


def over_ssh(destination: str, tool: str, cluster: str) -> OverSsh:
    """Return the way over what is typed after ``ssh``, options first; raises ValueError."""
    words = shlex.split(destination)
    if words[:1] == ["ssh"]:
        words = words[1:]
    if not words or words[-1].startswith("-") or "\0" in destination:
        raise ValueError("there is no destination such as custodian@bastion")
    return OverSsh(("ssh", *words), _tool_path(tool), _cluster_id(cluster))


def to_text(connection: Connection) -> str:
    """Return the text that :func:`parse` understands as this connection."""
    if isinstance(connection, Embedded):
        return f"{_EMBEDDED}:{connection.state_file}"
    path = (f"{_TOOL}{connection.tool}",) if connection.tool != TOOL else ()
    cluster = (f"{_CLUSTER}{connection.cluster_id}",) if connection.cluster_id else ()
    kind = _SSH if isinstance(connection, OverSsh) else _LOCAL
    return f"{kind}:{shlex.join((*connection.prefix[1:], *path, *cluster))}"


def require_there(connection: Connection) -> None:
    """Raise FileAccessError for an embedded cluster that is not there: its tool makes it."""
    if isinstance(connection, Embedded) and not connection.state_file.exists():
        path = str(connection.state_file)
        raise FileAccessError(
            say("There is no such embedded cluster"),
            say("{path} is not there.").put(path=path),
            say("Choose the file of one, or make a new one."),
        )


def is_mfa_wanted(error: ApproverError) -> bool:
    """Tell whether a login was refused because it needs a second factor."""
    return isinstance(error, HsmRefusedError) and error.code == Refusal.MFA_NEEDED


def tool(connection: Connection) -> ToolCommandLine:
    if isinstance(connection, Embedded):
        # The driver keeps the environment from it, and this program need not be installed.
        ours = ("/usr/bin/env", f"PYTHONPATH={_OUR_FOLDER}", sys.executable)
        state = ("--state", str(connection.state_file))
        return ToolCommandLine(command=(*ours, "-m", "approver_gui.hsm.embedded", *state))
    return ToolCommandLine((connection.tool,), connection.prefix, connection.cluster_id)


def host(
    connection: Connection,
    elevate: tuple[str, ...] = (),
    limits: TimeLimits | None = None,
    region: str = "",
    remark: Callable[[Sentence], None] | None = None,
) -> Host:
    """Return the machine of the tool, where the issuing certificate has its place.

    ``elevate`` runs a program there with the rights it needs, such as ``("sudo", "-n")``; the
    region is needed where the tool knows several clusters.
    """
    if isinstance(connection, Embedded):
        return machine.of_embedded(connection.state_file, limits)
    return machine.of_tool(tool(connection), elevate, limits, region, remark)


def _tool_path(text: str) -> str:
    if not text.strip() or "\0" in text:
        raise ValueError("the tool has no path")
    return text.strip()


def _cluster_id(text: str) -> str | None:
    if text.strip() and not AWS_ID.fullmatch(text.strip()):
        raise ValueError("this is not a cluster id such as cluster-abc234")
    return text.strip() or None
