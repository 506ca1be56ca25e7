# SPDX-License-Identifier: Apache-2.0
"""Builds a cluster's certificates from a control plane's description."""

from approver_gui.features.setup.cluster.certificates import ClusterCertificates, field_name


def certificates_of(parts, aws_root, manufacturer_root):
    named = {field_name(part): pem for part, pem in parts.items()}
    return ClusterCertificates(aws_root=aws_root, manufacturer_root=manufacturer_root, **named)
