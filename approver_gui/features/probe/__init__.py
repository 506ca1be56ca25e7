# SPDX-License-Identifier: Apache-2.0
"""The probe, which tests on a disposable cluster the behaviour that AWS does not document."""
