# SPDX-License-Identifier: Apache-2.0
"""Software payloads: RPM packages and firmware images."""
