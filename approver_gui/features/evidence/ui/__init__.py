# SPDX-License-Identifier: Apache-2.0
"""The Evidence page, the HSMs' audit logs and the export for an auditor."""
