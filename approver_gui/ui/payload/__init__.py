# SPDX-License-Identifier: Apache-2.0
"""The views of a payload, for the approver's review and the coordinator's preview."""
