# SPDX-License-Identifier: Apache-2.0
"""The control plane's interface, and a strict parser for a cluster's certificates.

``port`` defines the interface, which ``features.setup.cluster`` implements for AWS. The
approver's program never imports this package.
"""
