# SPDX-License-Identifier: Apache-2.0
"""Reads the contract addresses that Safe publishes for each chain."""

import json
import tarfile


def read_deployments(tools) -> dict[str, dict]:
    """Return Safe's lists of MultiSend deployments, by names such as ``v1.3.0/multi_send``."""
    with tarfile.open(tools / "safe-deployments.tgz") as archive:
        return {
            member.name.partition("/assets/")[2][:-5]: json.load(archive.extractfile(member))
            for member in archive
            if "/assets/" in member.name and "/multi_send" in member.name
        }
