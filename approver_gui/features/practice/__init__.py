# SPDX-License-Identifier: Apache-2.0
"""Practice: a first lesson, sample requests, temporary keys and an embedded cluster.

To add a sample, add a row to ``SAMPLES`` in ``samples``.
"""
