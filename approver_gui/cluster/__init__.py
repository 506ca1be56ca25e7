# SPDX-License-Identifier: Apache-2.0
"""The control plane's interface, and a strict parser for a cluster's certificates.

``certificates`` reads the certificates that prove an HSM is genuine and belongs to its owner.
``authority`` is the issuing CA that signs the cluster CSR. ``port`` defines the control plane
interface, and ``control_plane`` implements it for AWS. The approver's program never imports
this package.
"""
