# SPDX-License-Identifier: Apache-2.0
"""A simulated cluster in a single file, for rehearsals. It is not an HSM.

``rules`` executes requests against an immutable ``state``, ``store`` saves the state in a file,
and ``cluster`` combines the two. ``console`` imitates the cloudhsm-cli interface on top of
them.

The cluster file has no passphrase of its own, because asking for one would add a prompt that
cloudhsm-cli does not have. Instead, each user's password encrypts the cluster's master key,
much as logging in to an HSM unlocks that user's keys. The file contains no unencrypted private
key. SoftHSM2 is not used because it would add a second store, with its own PIN, locks and
crashes, for keys that are only used in rehearsals.
"""

WHAT_IT_IS = "embedded cluster: a rehearsal, not an HSM"
