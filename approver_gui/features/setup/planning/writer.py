# SPDX-License-Identifier: Apache-2.0
"""Writing set-up plan files.

Optional settings are omitted if they have their default value, because earlier versions reject
settings that they do not know. Paths inside the file's folder are written as relative paths, so
the folder can be moved.
"""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from approver_gui.errors import RefusedError
from approver_gui.features.setup.plan import (
    DEFAULT_REGISTRATIONS,
    DEFAULT_YEARS,
    MAX_BYTES,
    VERSION,
    AuthorityConfig,
    SetupPlan,
    fault,
    parse_plan,
)
from approver_gui.filesystem import make_backup_copy, write_atomically
from approver_gui.flows.cluster import cluster_connection
from approver_gui.flows.cluster.cluster_connection import Embedded
from approver_gui.flows.cluster.setup_target import AwsChoice, ByHandChoice, EmbeddedChoice
from approver_gui.flows.user_files import read_file, write_file, writing
from approver_gui.keys.algorithms import ClusterMode
from approver_gui.parsing.toml import toml_lines, toml_value
from approver_gui.text import say

type _Value = str | int | bool | tuple[str, ...]
type _Settings = Mapping[str, _Value | None]
"""The settings of one table. A setting is omitted if its value is None."""

_PLANES = {EmbeddedChoice: "embedded", AwsChoice: "aws", ByHandChoice: "by-hand"}
_CLUSTER_HEADER = re.compile(rb"^[ \t]*\[cluster\][^\r\n]*(\r?\n)", re.MULTILINE)
_PERMISSIONS = 0o777


def write_plan(plan: SetupPlan, file: Path, *, is_own: bool = False) -> bytes:
    """Return the contents of a plan file that will be stored as ``file``.

    Raises RefusedError if :func:`parse_plan` would refuse the result, for example because a
    path contains a line break. ``is_own`` is passed to that function.
    """
    blocks = []
    for header, settings in _tables(plan, file.absolute().parent):
        if lines := toml_lines(settings):
            blocks.append(f"{header}\n{lines}" if header else lines)
    try:
        data = "\n".join(blocks).encode()
    except UnicodeEncodeError:
        raise fault(file.name, "", say("a name or path is not valid Unicode text")) from None
    parse_plan(data, file, is_own=is_own)
    return data


def open_plan(file: Path) -> SetupPlan:
    """Read a plan file. Raises FileAccessError or RefusedError."""
    return parse_plan(read_file(file, MAX_BYTES), file)


def save_plan(plan: SetupPlan, file: Path) -> None:
    """Write a plan to a new file. Raises FileAccessError or RefusedError."""
    write_file(file, write_plan(plan, file))


def add_cluster_id(file: Path, cluster_id: str, now: datetime) -> SetupPlan:
    """Add a new cluster's ID to a plan file, and return the updated plan.

    Comments and layout are kept. If the layout does not allow that, the file is rewritten and a
    backup is kept. Raises RefusedError if the file already names another cluster.
    """
    data = read_file(file, MAX_BYTES)
    before = parse_plan(data, file)
    plan = before.with_cluster(cluster_id)
    if plan == before:
        return plan
    if before.target.cluster_id:
        message = say("it names {named}, but the new cluster is {cluster}")
        message = message.format(named=before.target.cluster_id, cluster=cluster_id)
        raise fault(file.name, "cluster.id", message)
    line = f"id = {toml_value(plan.target.cluster_id)}".encode()
    edited = _CLUSTER_HEADER.sub(lambda header: header[0] + line + header[1], data, count=1)
    is_edited = False
    with suppress(RefusedError):
        is_edited = parse_plan(edited, file) == plan
    with writing(file):
        target = file.resolve()
        if not is_edited:
            edited = write_plan(plan, file)
            make_backup_copy(target, "replaced", now)
        mode = target.stat().st_mode & _PERMISSIONS
        write_atomically(target, edited, replace=True, mode=mode)
    return plan


def _tables(plan: SetupPlan, folder: Path) -> Iterator[tuple[str, _Settings]]:
    config = plan.cluster_config
    host = plan.host
    people: _Settings = {
        "leaving": plan.leaving or None,
        "staying": plan.staying or None,
        "acting_admin": plan.acting_admin or None,
        "executor": plan.has_executor,
    }
    yield "", {"version": VERSION, "rehearse": plan.rehearse or None, **people}
    yield "[cluster]", _cluster(plan, folder)
    yield "[authority]", _authority(plan.authority, folder)
    for root in plan.roots:
        fingerprint = root.fingerprint.hex() if root.fingerprint else None
        file = _path(root.file, folder)
        yield "[[roots]]", {"root": root.root.value, "file": file, "fingerprint": fingerprint}
    for check, reason in plan.accepted.items():
        yield "[[accept]]", {"check": check, "reason": reason}
    skip = host.skip or None
    prefix = host.prefix or None
    address = host.address or None
    yield "[host]", {"skip": skip, "prefix": prefix, "address": address}
    for user in config.users:
        name = user.username
        keys = {"key": plan.signers.get(name), "lost_key": plan.lost_keys.get(name)}
        keys["successor"] = plan.successors.get(name)
        yield "[[users]]", {"name": name, "role": user.role.value, **keys}
    declined = config.declined if config.admin_quorum is None else None
    yield "[quorum]", {"admins": config.admin_quorum, "declined": declined}
    yield "[key]", _key(plan)
    rules = ("requires_sheet", "excludes_requester", "rejection_blocks", "deputy")
    yield "[rules]", {name: getattr(plan, name) or None for name in rules}
    if plan.registrations != folder / DEFAULT_REGISTRATIONS:
        yield "[registrations]", {"folder": _path(plan.registrations, folder)}


def _cluster(plan: SetupPlan, folder: Path) -> _Settings:
    target = plan.target
    connect = cluster_connection.to_text(target.connection)
    if isinstance(target.connection, Embedded):
        connect = f"embedded:{_path(target.connection.state_file, folder)}"
    profile = target.plane.profile if isinstance(target.plane, AwsChoice) else ""
    return {
        "plane": _PLANES[type(target.plane)],
        "connect": connect,
        "region": target.region or None,
        "id": target.cluster_id or None,
        "profile": profile or None,
        "papers": _path(plan.certificate_files, folder),
        "hsms": plan.hsms,
        "subnets": plan.subnets or None,
        "mode": None if plan.mode is ClusterMode.FIPS else plan.mode.value,
    }


def _authority(config: AuthorityConfig, folder: Path) -> _Settings:
    if config.certificate is not None:
        certificate = _path(config.certificate, folder)
        signed = _path(config.signed, folder)
        return {"certificate": certificate, "signed": signed}
    return {
        "name": config.name,
        "common_name": config.common_name,
        "organisation": config.organisation or None,
        "country": config.country or None,
        "years": None if config.years == DEFAULT_YEARS else config.years,
        "keyring": config.needs_keyring or None,
    }


def _key(plan: SetupPlan) -> _Settings:
    key = plan.cluster_config.key
    if key is None:
        return {}
    return {
        "owner": key.owner,
        "label": key.label,
        "purpose": plan.purpose.value if plan.purpose else None,
        "kind": key.kind.value,
        "share_with": key.share_with or None,
        "manage": key.manage,
        "use": key.use,
        "destroyable": key.destroyable,
    }


def _path(path: Path | None, folder: Path) -> str | None:
    if path is None:
        return None
    path = path.absolute()
    text = (path.relative_to(folder) if path.is_relative_to(folder) else path).as_posix()
    # The parser expands ~, and strips white space from both ends of an embedded cluster's path.
    needs_dot = text[0].isspace() or text.partition("/")[0] == "~"
    return f"{'./' if needs_dot else ''}{text}{'/.' if text[-1].isspace() else ''}"
