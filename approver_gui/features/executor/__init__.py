# SPDX-License-Identifier: Apache-2.0
"""The executor: it runs next to cloudhsm-cli and signs only what an approved sheet describes.

``installation`` installs it, ``serving`` runs a session, and ``readiness`` and ``signing``
contain checks E2 to E6.

To add a request or check, edit ``hsm/executor_protocol.py``, ``serving`` or ``signing``, the
client in ``hsm/executor_session.py`` and ``flows/ceremony/execution/via_executor.py``, then
``hsm/PROTOCOL.md`` and, for a check, ``executor.md``.
"""
