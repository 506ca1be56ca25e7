# SPDX-License-Identifier: Apache-2.0
"""Practice: sample requests, temporary keys and a temporary embedded cluster.

To add a sample, add a row to ``SAMPLES`` in ``samples``.
"""
