# SPDX-License-Identifier: Apache-2.0
"""The target of a set-up: its control plane and its connection to cloudhsm-cli.

In the settings and on the command line, a target is written as two lines::

    embedded | aws:REGION[/CLUSTER] [profile=NAME] | hand:[REGION/]CLUSTER
    the connection, in the format of ``cluster_connection``
"""

import re
import shlex
from dataclasses import dataclass, replace

from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.cluster_connection import Connection, Embedded
from approver_gui.text import Sentence, say

_CLUSTER_ID = re.compile(r"cluster-[a-z0-9]{1,32}")
_REGION = re.compile(r"[a-z]{2}(-[a-z]{1,16}){1,3}-[0-9]{1,2}")
_PROFILE = re.compile(r"[A-Za-z0-9_.@+-]{1,64}")
_EMBEDDED = "embedded"
_AWS = "aws:"
_HAND = "hand:"
_PROFILE_WORD = "profile="


@dataclass(frozen=True, slots=True)
class EmbeddedChoice:
    """The choice of an embedded cluster as the control plane.

    The connection specifies which embedded cluster is used.
    """


@dataclass(frozen=True, slots=True)
class AwsChoice:
    """The choice of AWS as the control plane.

    ``cluster_id`` is empty until a cluster exists. An empty ``profile`` selects the default
    profile.
    """

    region: str
    cluster_id: str = ""
    profile: str = ""


@dataclass(frozen=True, slots=True)
class ByHandChoice:
    """The choice of manual set-up: the user runs AWS commands and transfers the files.

    If ``region`` is empty, the AWS CLI uses its default region.
    """

    cluster_id: str
    region: str = ""


PlaneChoice = EmbeddedChoice | AwsChoice | ByHandChoice


@dataclass(frozen=True, slots=True)
class SetupTarget:
    """The cluster to set up: its control plane and its connection to cloudhsm-cli."""

    plane: PlaneChoice
    connection: Connection

    def __post_init__(self) -> None:
        is_embedded = isinstance(self.connection, Embedded)
        if isinstance(self.plane, EmbeddedChoice) != is_embedded:
            raise ValueError(
                "the embedded control plane and an embedded connection must be used together"
            )

    @property
    def is_rehearsal(self) -> bool:
        return isinstance(self.plane, EmbeddedChoice)

    @property
    def cluster_id(self) -> str:
        """The cluster ID, or an empty string if the choice does not specify one."""
        return "" if isinstance(self.plane, EmbeddedChoice) else self.plane.cluster_id

    @property
    def region(self) -> str:
        """The AWS region, or an empty string if the choice does not specify one."""
        return "" if isinstance(self.plane, EmbeddedChoice) else self.plane.region

    def with_cluster(self, cluster_id: str) -> SetupTarget:
        if isinstance(self.plane, EmbeddedChoice):
            return self
        return replace(self, plane=replace(self.plane, cluster_id=cluster_id_of(cluster_id)))

    def label(self) -> Sentence:
        match self.plane:
            case EmbeddedChoice():
                return self.connection.label()
            case AwsChoice(region, ""):
                return say("a cluster in {region}, not yet chosen").format(region=region)
            case AwsChoice(region, cluster_id):
                template = say("{cluster} in {region}")
                return template.format(cluster=cluster_id, region=region)
            case ByHandChoice(cluster_id, ""):
                return say("{cluster}, files transferred manually").format(cluster=cluster_id)
            case ByHandChoice(cluster_id, region):
                template = say("{cluster} in {region}, files transferred manually")
                return template.format(cluster=cluster_id, region=region)


def aws(region: str, cluster_id: str = "", profile: str = "") -> AwsChoice:
    """Validate the arguments and return an ``AwsChoice``.

    Like the other parsing functions in this module, it raises ``ValueError`` for an invalid
    value.
    """
    valid_region = _region_of(region)
    named = profile.strip()
    if named and not _PROFILE.fullmatch(named):
        raise ValueError("this is not a valid profile name")
    known = cluster_id.strip()
    return AwsChoice(valid_region, cluster_id_of(known) if known else "", named)


def choice_by_hand(cluster_id: str, region: str = "") -> ByHandChoice:
    known = cluster_id_of(cluster_id)
    return ByHandChoice(known, _region_of(region) if region.strip() else "")


def _region_of(text: str) -> str:
    if not _REGION.fullmatch(text.strip()):
        raise ValueError("this is not a region such as eu-central-1")
    return text.strip()


def cluster_id_of(text: str) -> str:
    if not _CLUSTER_ID.fullmatch(text.strip()):
        raise ValueError("this is not a cluster ID such as cluster-abc234")
    return text.strip()


def parse(text: str) -> SetupTarget:
    plane, line_end, connection = text.partition("\n")
    if not line_end:
        raise ValueError("it must have two lines: the control plane and the connection")
    return SetupTarget(_plane(plane), cluster_connection.parse(connection))


def target_text(target: SetupTarget) -> str:
    return f"{_plane_text(target.plane)}\n{cluster_connection.to_text(target.connection)}"


def _plane_text(plane: PlaneChoice) -> str:
    match plane:
        case EmbeddedChoice():
            return _EMBEDDED
        case AwsChoice(region, cluster_id, profile):
            where = f"{region}/{cluster_id}" if cluster_id else region
            return shlex.join([_AWS + where, *([_PROFILE_WORD + profile] if profile else [])])
        case ByHandChoice(cluster_id, region):
            return _HAND + (f"{region}/{cluster_id}" if region else cluster_id)


def _plane(text: str) -> PlaneChoice:
    if text == _EMBEDDED:
        return EmbeddedChoice()
    if text.startswith(_HAND):
        region, slash, cluster_id = text.removeprefix(_HAND).rpartition("/")
        if slash and not region:
            raise ValueError("only a region may precede the cluster ID")
        return choice_by_hand(cluster_id, region)
    words = shlex.split(text)
    if not words or not words[0].startswith(_AWS) or len(words) > 2:  # noqa: PLR2004
        raise ValueError("it must start with embedded, aws: or hand:")
    region, _, cluster_id = words[0].removeprefix(_AWS).partition("/")
    profile = words[1] if len(words) > 1 else _PROFILE_WORD
    if not profile.startswith(_PROFILE_WORD):
        raise ValueError("only profile= may follow the cluster ID")
    return aws(region, cluster_id, profile.removeprefix(_PROFILE_WORD))
