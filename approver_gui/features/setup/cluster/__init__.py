# SPDX-License-Identifier: Apache-2.0
"""Cluster initialisation: certificate checks, the issuing CA and the AWS API."""
