# SPDX-License-Identifier: Apache-2.0
"""What an approver knows of each HSM key: its profile, baseline and earlier payloads."""
