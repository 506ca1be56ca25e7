# SPDX-License-Identifier: Apache-2.0
"""Access to CloudHSM through cloudhsm-cli, and an embedded cluster for rehearsals.

``requests`` defines the requests, ``answers`` the responses and ``port`` the session interface.
``commands`` describes each cloudhsm-cli command. ``embedded`` simulates a cluster in a single
file; it accepts the same commands but is implemented independently of ``commands``. The
``audit_*`` modules read the HSM audit log.

The approver's code never imports this package, pexpect or sqlite3. The token parser therefore
cannot use this package's messages, and has its own for the faults that an embedded cluster
injects.

To add a command, edit ``requests``, ``commands``, ``answer_parser``, ``embedded`` and
``refusals``, then ``tests/hsm/test_contract.py``.
"""
