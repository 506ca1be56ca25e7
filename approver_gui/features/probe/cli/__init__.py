# SPDX-License-Identifier: Apache-2.0
"""The ``hsm check --probe`` command."""
