# SPDX-License-Identifier: Apache-2.0
"""``rehearse``: a set-up and a whole ceremony, unattended."""
