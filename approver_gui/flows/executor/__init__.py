# SPDX-License-Identifier: Apache-2.0
"""The executor: it runs next to cloudhsm-cli and signs only what an approved sheet describes.

``locking`` installs it, ``serving`` runs a session, and ``signing`` contains checks E2 to E6.
"""
