# SPDX-License-Identifier: Apache-2.0
"""What other coordinators have left on the drives and in the watched folders.

A file there can add an objection or a verified row of the evidence. None can remove one.
"""
